/* Local commands: transcripts of a Redis 7.0.15 in cluster mode, but for values of this node. Replies have |
 * for line ends. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/local/cluster_view.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/stats.h"
#include "proto/slot.h"
#include "proto/test/test.h"
#include "proto/value_type.h"

enum { KEYS_MAX = 256 };

struct fixture {
    struct redis_client *client, *other;
    struct redis_view_node nodes[3];
    unsigned leader[2];
    bool known[2];
    struct redis_node_view view;
    struct redis_plain_nodes plain_nodes;
    struct redis_stats stats;
    struct {
        char name[16];
        uint8_t type;
    } keys[KEYS_MAX];
    unsigned keys_n;
    uint64_t key_count;   /* the number to report, if not 0 */
    uint32_t looks_asked; /* by the last command in all */
    bool endless;         /* the table has only empty places, and no end */
    uint64_t random;
    struct buf reply;
    char text[64 * 1024];
};

static const struct user *user_at(void *data, unsigned index)
{
    return index == 0 ? &user_unrestricted : NULL;
}

static void tell_group(void *data, uint32_t group, struct redis_view_group *out)
{
    *out = (struct redis_view_group){.leads = group == 0,
        .serves = group == 0,
        .term = 4,
        .applied_index = 100 + group,
        .flushed_index = 90,
        .dirty_entries = 5 + group,
        .dirty_bytes = 500,
        .oldest_dirty_ms = 12,
        .expiring = 2,
        .flush_state = "running",
        .flush_error = group == 1 ? "first line\r\n# second line" : ""};
}

static void tell_clients(
    void *data, void (*visit)(void *visit_data, const struct redis_view_client *client), void *visit_data)
{
    struct fixture *f = data;
    struct redis_view_client client = {
        .client = f->client, .fd = 9, .age_s = 60, .idle_s = 1, .memory_bytes = 4096};
    visit(visit_data, &client);
    client = (struct redis_view_client){.client = f->other, .fd = 10};
    visit(visit_data, &client);
}

/* Like the real scan: a cursor is a place, 0 begins and ends, any other number is valid. */
static uint64_t scan(void *data, uint64_t cursor, uint32_t looks, bool all,
    void (*visit)(void *visit_data, struct bytes key, uint8_t type), void *visit_data)
{
    struct fixture *f = data;
    f->looks_asked += looks;
    if (f->endless) {
        return 1;
    }
    for (; cursor < f->keys_n; cursor++, looks--) {
        if (looks == 0) {
            return cursor;
        }
        if (f->keys[cursor].name[0] != 0) { /* not an empty place of the table */
            visit(visit_data, bytes_from_text(f->keys[cursor].name), f->keys[cursor].type);
        }
    }
    return 0;
}

static uint64_t key_count(void *data, bool all)
{
    struct fixture *f = data;
    return f->key_count != 0 ? f->key_count : f->keys_n;
}

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof(*f));
    f->client = redis_client_create(8, "10.1.1.1:5000", "10.0.0.1:7000");
    f->other = redis_client_create(9, "10.1.1.2:5001", "10.0.0.1:7000");
    for (unsigned i = 0; i < 3; i++) {
        cluster_view_node_id("test", i + 1, f->nodes[i].id);
        snprintf(f->nodes[i].host, sizeof(f->nodes[i].host), "10.0.0.%u", i + 1);
        f->nodes[i].port = 7000 + i;
        f->nodes[i].heard = true;
    }
    f->leader[1] = 1;
    f->view = (struct redis_node_view){.plain_nodes = &f->plain_nodes,
        .nodes = f->nodes,
        .user_at = user_at,
        .n_nodes = 3,
        .map = {2, 2},
        .leader = f->leader,
        .leader_known = f->known,
        .epoch = 7,
        .replicas_acknowledged = 1,
        .cluster_name = "test",
        .version = "0.1.0",
        .process_id = 77,
        .uptime_s = 90000,
        .now_us = 1700000000123456,
        .run_id = "0123",
        .connections_max = 1000,
        .memory_max_bytes = 1073741824,
        .port = 7000,
        .plain_port = 6379,
        .config_file = "/etc/wbnode.conf",
        .data_dir = "/var/lib/wbnode",
        .idle_timeout_s = 300,
        .stats = &f->stats,
        .data = f,
        .group = tell_group,
        .each_client = tell_clients,
        .scan = scan,
        .key_count = key_count};
    redis_stats_init(&f->stats, 10);
    buf_init(&f->reply);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    redis_client_free(f->client);
    redis_client_free(f->other);
    redis_stats_deinit(&f->stats);
    buf_deinit(&f->reply);
    free(f);
    return 0;
}

static void add_key(struct fixture *f, const char *name, uint8_t type)
{
    assert_true(f->keys_n < KEYS_MAX);
    snprintf(f->keys[f->keys_n].name, sizeof(f->keys[0].name), "%s", name);
    f->keys[f->keys_n++].type = type;
}

static const char *run_args(struct fixture *f, const struct bytes *args, uint32_t n)
{
    struct resp_writer writer = {&f->reply, f->client->protocol};
    const struct redis_command *command = redis_command_find(args[0]);
    assert_non_null(command);
    command = redis_command_sub(command, args, n);
    assert_non_null(command);
    assert_non_null(command->local);
    buf_clear(&f->reply);
    f->looks_asked = 0;
    if (redis_command_arity_fits(command, n)) {
        struct redis_local_call call = {.command = command,
            .args = args,
            .n = n,
            .client = f->client,
            .view = &f->view,
            .user = &user_unrestricted,
            .out = &writer,
            .random = f->random};
        f->client->last = command;
        redis_command_run_local(&call);
    } else {
        redis_error_arity(&writer, command);
    }
    size_t len = 0;
    for (size_t i = 0; i < f->reply.len; i++) {
        assert_true(len + 1 < sizeof(f->text));
        if (f->reply.data[i] != '\r') {
            f->text[len++] = (char)(f->reply.data[i] == '\n' ? '|' : f->reply.data[i]);
        }
    }
    f->text[len] = 0;
    return f->text;
}

/* Run the words of @line; _ is an empty one. */
static const char *run(struct fixture *f, const char *line)
{
    char words[256];
    struct bytes args[16] = {0};
    uint32_t n = 0;
    assert_true(strlen(line) < sizeof(words));
    strcpy(words, line);
    for (char *word = strtok(words, " "); word != NULL; word = strtok(NULL, " ")) {
        assert_true(n < 16);
        args[n++] = bytes_from_text(strcmp(word, "_") == 0 ? "" : word);
    }
    return run_args(f, args, n);
}

struct line {
    const char *sent, *reply;
};

static void transcript(struct fixture *f, const struct line *lines, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const char *reply = run(f, lines[i].sent);
        if (strcmp(reply, lines[i].reply) != 0) {
            print_error("%s\n", lines[i].sent);
        }
        assert_string_equal(reply, lines[i].reply);
    }
}

#define TRANSCRIPT(f, ...)                                                                                   \
    transcript(f, (const struct line[]){__VA_ARGS__},                                                        \
        sizeof((const struct line[]){__VA_ARGS__}) / sizeof(struct line))

#define HELLO2(role)                                                                                         \
    "*14|$6|server|$5|redis|$7|version|$6|7.0.15|$5|proto|:2|$2|id|:8|$4|mode|$7|cluster|$4|role|" role      \
    "$7|modules|*0|"
#define HELLO3                                                                                               \
    "%7|$6|server|$5|redis|$7|version|$6|7.0.15|$5|proto|:3|$2|id|:8|$4|mode|$7|cluster|$4|role|$6|master|$" \
    "7|modules|*0|"

TEST_WITH(hello_selects_the_protocol, set_up, tear_down)
{
    struct fixture *f = *state;
    TRANSCRIPT(f, {"hello", HELLO2("$6|master|")}, {"hello 2", HELLO2("$6|master|")}, {"HELLO 3", HELLO3},
        {"hello", HELLO3}, {"client getname", "_|"},
        /* A rejected command changes nothing. */
        {"hello 2 x", "-ERR Syntax error in HELLO option 'x'|"}, {"hello", HELLO3},
        {"hello 2 setname a auth default x", HELLO2("$6|master|")}, {"client getname", "$1|a|"});
    f->leader[0] = 2;
    assert_string_equal(run(f, "hello 2"), HELLO2("$7|replica|"));
}

TEST_WITH(hello_has_the_errors_of_redis, set_up, tear_down)
{
    TRANSCRIPT(*state, {"hello 4", "-NOPROTO unsupported protocol version|"},
        {"hello 1", "-NOPROTO unsupported protocol version|"},
        {"hello x", "-ERR Protocol version is not an integer or out of range|"},
        {"hello _", "-ERR Protocol version is not an integer or out of range|"},
        {"hello 3 setname", "-ERR Syntax error in HELLO option 'setname'|"},
        {"hello 3 auth a", "-ERR Syntax error in HELLO option 'auth'|"},
        {"hello 3 auth nobody x", "-WRONGPASS invalid username-password pair or user is disabled.|"},
        {"hello 3 setname \x01",
            "-ERR Client names cannot contain spaces, newlines or special characters.|"});
    struct fixture *f = *state;
    assert_int_equal(f->client->protocol, 2);
    assert_null(f->client->name);
}

TEST_WITH(default_user_can_log_in_with_any_password, set_up, tear_down)
{
    TRANSCRIPT(*state, {"auth x", "+OK|"}, {"auth default x", "+OK|"},
        {"auth x y", "-WRONGPASS invalid username-password pair or user is disabled.|"},
        {"auth x y z", "-ERR syntax error|"}, {"auth", "-ERR wrong number of arguments for 'auth' command|"});
}

TEST_WITH(ping_echo_select_and_the_like_reply, set_up, tear_down)
{
    struct fixture *f = *state;
    TRANSCRIPT(f, {"ping", "+PONG|"}, {"ping a", "$1|a|"},
        {"ping a b", "-ERR wrong number of arguments for 'ping' command|"}, {"echo _", "$0||"},
        {"time", "*2|$10|1700000000|$6|123456|"}, {"select 0", "+OK|"},
        {"select 1", "-ERR SELECT is not allowed in cluster mode|"},
        {"select -1", "-ERR SELECT is not allowed in cluster mode|"},
        {"select x", "-ERR value is not an integer or out of range|"},
        {"select 2147483648", "-ERR value is out of range, value must between -2147483648 and 2147483647|"},
        {"readonly", "+OK|"});
    assert_true(f->client->readonly);
    assert_string_equal(run(f, "readwrite"), "+OK|");
    assert_false(f->client->readonly);
    assert_string_equal(run(f, "asking"), "+OK|");
    assert_true(f->client->asking);
}

TEST_WITH(wait_returns_at_once, set_up, tear_down)
{
    TRANSCRIPT(*state, {"wait 0 0", ":1|"}, {"wait 5 1000", ":1|"},
        {"wait x 0", "-ERR value is not an integer or out of range|"},
        {"wait 0 x", "-ERR timeout is not an integer or out of range|"},
        {"wait 0 -1", "-ERR timeout is negative|"}, {"waitaof 1 1 0", "*2|:1|:1|"},
        {"waitaof 0 9 0", "*2|:1|:1|"},
        {"waitaof 2 0 0", "-ERR value is out of range, value must between 0 and 1|"},
        {"waitaof x 0 0", "-ERR value is not an integer or out of range|"},
        {"waitaof 0 -1 0", "-ERR value is out of range, must be positive|"},
        {"waitaof 0 x 0", "-ERR value is out of range, must be positive|"},
        {"waitaof 0 0 x", "-ERR timeout is not an integer or out of range|"},
        {"waitaof 0 0 -1", "-ERR timeout is negative|"});
}

TEST_WITH(client_can_set_its_name, set_up, tear_down)
{
    struct fixture *f = *state;
    TRANSCRIPT(f, {"client getname", "$-1|"}, {"client setname ok!~", "+OK|"}, {"client getname", "$4|ok!~|"},
        {"client setname _", "+OK|"}, {"client getname", "$-1|"}, {"client id", ":8|"},
        {"client setinfo lib-name redis-py", "+OK|"}, {"client setinfo LIB-VER 1.0", "+OK|"},
        {"client setinfo foo 1", "-ERR Unrecognized option 'foo'|"},
        {"client setname", "-ERR wrong number of arguments for 'client|setname' command|"});
    struct bytes args[] = {bytes_from_text("client"), bytes_from_text("setname"), bytes_from_text("a b")};
    static const char error[] = "-ERR Client names cannot contain spaces, newlines or special characters.|";
    assert_string_equal(run_args(f, args, 3), error);
    args[2] = bytes_from_text("\x7f");
    assert_string_equal(run_args(f, args, 3), error);
    args[2] = bytes_of("a\0b", 3);
    assert_string_equal(run_args(f, args, 3), error);
    struct bytes info[] = {bytes_from_text("client"), bytes_from_text("setinfo"), bytes_from_text("LIB-ver"),
        bytes_from_text("a\n")};
    assert_string_equal(
        run_args(f, info, 4), "-ERR LIB-ver cannot contain spaces, newlines or special characters.|");
}

#define FIRST_LINE(flags, args)                                                                              \
    "id=8 addr=10.1.1.1:5000 laddr=10.0.0.1:7000 fd=9 name=me age=60 idle=1 flags=" flags                    \
    " db=0 sub=0 psub=0 ssub=0 multi=-1 qbuf=0 qbuf-free=0 argv-mem=" args                                   \
    " multi-mem=0 rbs=0 rbp=0 obl=0 oll=0 "                                                                  \
    "omem=0 tot-mem=4096 events=r "
#define SECOND_LINE                                                                                          \
    "id=9 addr=10.1.1.2:5001 laddr=10.0.0.1:7000 fd=10 name= age=0 idle=0 flags=N db=0 sub=0 psub=0 ssub=0 " \
    "multi=-1 qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=0 rbp=0 obl=0 oll=0 omem=0 tot-mem=0 events=r "  \
    "cmd=NULL user=default redir=-1 resp=2 lib-name= lib-ver=|"

/* Return the reply without the length before it. */
static const char *text_of(const char *reply)
{
    assert_true(reply[0] == '$' || reply[0] == '=');
    return strchr(reply, '|') + 1;
}

TEST_WITH(client_list_shows_connections, set_up, tear_down)
{
    struct fixture *f = *state;
    run(f, "client setname me");
    assert_string_equal(text_of(run(f, "client list")),
        FIRST_LINE("N", "10") "cmd=client|list user=default redir=-1 resp=2 lib-name= lib-ver=|" SECOND_LINE
                              "|");
    assert_string_equal(text_of(run(f, "client list type NORMAL")),
        FIRST_LINE("N", "20") "cmd=client|list user=default redir=-1 resp=2 lib-name= lib-ver=|" SECOND_LINE
                              "|");
    assert_string_equal(text_of(run(f, "client list id 9 9 7")), SECOND_LINE "|");
    run(f, "readonly");
    run(f, "client no-evict on");
    run(f, "client no-touch ON");
    run(f, "hello 3");
    assert_string_equal(text_of(run(f, "client info")),
        "txt:" FIRST_LINE("reT", "10") "cmd=client|info user=default redir=-1 resp=3 lib-name= lib-ver=||");
    f->client->in_multi = true;
    f->client->queued = 3;
    assert_non_null(strstr(run(f, "client info"), " flags=xreT "));
    assert_non_null(strstr(run(f, "client info"), " multi=3 "));
}

TEST_WITH(client_list_has_the_errors_of_redis, set_up, tear_down)
{
    TRANSCRIPT(*state, {"client list type replica", "$0||"}, {"client list type pubsub", "$0||"},
        {"client list type nosuch", "-ERR Unknown client type 'nosuch'|"},
        {"client list type", "-ERR syntax error|"}, {"client list id", "-ERR syntax error|"},
        {"client list id x", "-ERR Invalid client ID|"}, {"client list id 1 x", "-ERR Invalid client ID|"},
        {"client list foo", "-ERR syntax error|"}, {"client list type normal id 1", "-ERR syntax error|"},
        {"client no-evict x", "-ERR syntax error|"});
}

TEST_WITH(unsupported_subcommands_get_the_reason, set_up, tear_down)
{
    TRANSCRIPT(*state, {"client pause 1", "-ERR CLIENT PAUSE is not supported: clients are never paused|"},
        {"client pause", "-ERR wrong number of arguments for 'client|pause' command|"},
        {"config set a b",
            "-ERR CONFIG SET is not supported: the configuration is a file: see docs/operate/operations.md|"},
        {"cluster set-config-epoch 1", "-ERR CLUSTER SET-CONFIG-EPOCH is not supported: nodes and slots are "
                                       "managed with wbclient: see docs/operate/scaling.md|"});
}

TEST_WITH(config_get_finds_names_and_patterns, set_up, tear_down)
{
    struct fixture *f = *state;
    TRANSCRIPT(f, {"config get save", "*2|$4|save|$0||"}, {"config get SAVE", "*2|$4|SAVE|$0||"},
        {"config get SAVE save s[a]ve", "*2|$4|SAVE|$0||"}, {"config get nosuch", "*0|"},
        {"config get append*", "*4|$11|appendfsync|$6|always|$10|appendonly|$3|yes|"},
        {"config get MAXMEMORY*", "*4|$9|maxmemory|$10|1073741824|$16|maxmemory-policy|$10|noeviction|"},
        {"config get timeout port", "*4|$4|port|$4|7000|$7|timeout|$3|300|"},
        {"config get dir bind", "*4|$4|bind|$8|10.0.0.1|$3|dir|$15|/var/lib/wbnode|"},
        {"config get min-replicas-to-write", "*2|$21|min-replicas-to-write|$1|1|"},
        {"config get", "-ERR wrong number of arguments for 'config|get' command|"}, {"hello 3", HELLO3},
        {"config get save", "%1|$4|save|$0||"}, {"config get nosuch", "%0|"});
    char longest[300];
    memset(longest, '*', sizeof(longest));
    struct bytes args[] = {
        bytes_from_text("config"), bytes_from_text("get"), bytes_of(longest, sizeof(longest))};
    assert_string_equal(run_args(f, args, 3), "%0|");
}

TEST_WITH(info_returns_the_requested_sections, set_up, tear_down)
{
    struct fixture *f = *state;
    TRANSCRIPT(f, {"info nosuch", "$0||"}, {"info cluster", "$30|# Cluster|cluster_enabled:1||"},
        {"info CLUSTER nosuch cluster", "$30|# Cluster|cluster_enabled:1||"},
        {"info cluster modules", "$43|# Modules||# Cluster|cluster_enabled:1||"},
        {"info keyspace", "$12|# Keyspace||"});
    add_key(f, "k", VALUE_STRING);
    assert_string_equal(run(f, "info keyspace"), "$44|# Keyspace|db0:keys=1,expires=2,avg_ttl=0||");
    char all[sizeof(f->text)];
    strcpy(all, run(f, "info"));
    assert_string_equal(run(f, "info default"), all);
    assert_null(strstr(all, "# Commandstats"));
    strcpy(all, run(f, "info default commandstats"));
    assert_string_equal(run(f, "info everything"), all);
    assert_string_equal(run(f, "info all"), all);
    static const char *const parts[] = {
        "# Server|redis_version:7.0.15|wbcache_version:0.1.0|redis_mode:cluster|",
        "|uptime_in_seconds:90000|uptime_in_days:1|", "|# Clients|", "|# Memory|", "|maxmemory_human:1.00G|",
        "|# Persistence|loading:0|", "|# Stats|",
        "|# Replication|role:master|connected_slaves:1|slave0:ip=10.0.0.3,", "|# CPU|",
        "|# Cluster|cluster_enabled:1|", "|# WriteBehind|cluster_name:test|groups:2|groups_led:1|"};
    for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++) {
        assert_non_null(strstr(all, parts[i]));
    }
    run(f, "hello 3");
    assert_string_equal(run(f, "info cluster"), "=34|txt:# Cluster|cluster_enabled:1||");
}

TEST_WITH(info_names_the_master_of_a_replica, set_up, tear_down)
{
    struct fixture *f = *state;
    f->leader[0] = f->leader[1] = 2;
    assert_string_equal(text_of(run(f, "info replication")),
        "# "
        "Replication|role:slave|master_host:10.0.0.3|master_port:7002|master_link_status:up|"
        "slave_repl_offset:201|slave_read_only:1|"
        "connected_slaves:0|master_repl_offset:201||");
    assert_string_equal(run(f, "role"), "*5|$5|slave|$8|10.0.0.3|:7002|$9|connected|:201|");
}

TEST_WITH(info_role_and_shards_agree_on_offsets, set_up, tear_down)
{
    struct fixture *f = *state;
    f->leader[1] = 0;
    f->nodes[1].heard = false;
    f->nodes[2].behind = 11;
    assert_non_null(strstr(run(f, "info"), "port=7002,state=online,offset=190|master_repl_offset:201|"));
    assert_string_equal(run(f, "role"), "*3|$6|master|:201|*1|*3|$8|10.0.0.3|$4|7002|$3|190|");
    assert_non_null(strstr(run(f, "cluster shards"), "master|$18|replication-offset|:201|"));
    assert_non_null(strstr(run(f, "cluster shards"), "replica|$18|replication-offset|:190|"));
}

TEST_WITH(lastsave_is_the_time_of_the_oldest_dirty_write, set_up, tear_down)
{
    struct fixture *f = *state;
    f->view.now_us = 1700000000011000;
    assert_string_equal(run(f, "lastsave"), ":1699999999|");
    assert_non_null(strstr(run(f, "info"), "|rdb_last_save_time:1699999999|"));
}

TEST_WITH(latency_keeps_the_worst_of_each_of_the_last_seconds, set_up, tear_down)
{
    struct fixture *f = *state;
    struct bytes name = bytes_from_text("ping");
    struct redis_slow_call call = {
        .command = redis_command_find(name), .args = &name, .n = 1, .client = f->client};
    for (uint64_t i = 0; i < 400; i++) {
        call.time_s = i / 2;
        call.duration_us = (1000 - i) * 1000;
        redis_stats_add_slow(&f->stats, &call);
    }
    assert_non_null(strstr(run(f, "latency history fast-command"), "*160|*2|:40|:920|*2|:41|:918|"));
    assert_non_null(strstr(run(f, "latency doctor"), "in 200 different seconds, at worst 1000 ms"));
    TRANSCRIPT(f, {"latency reset command", ":0|"},
        {"latency latest", "*1|*4|$12|fast-command|:199|:602|:1000|"}, {"latency reset", ":1|"},
        {"latency latest", "*0|"});
}

TEST_WITH(write_behind_section_sums_the_groups_led_by_this_node, set_up, tear_down)
{
    struct fixture *f = *state;
    const char *text = run(f, "info writebehind");
    assert_non_null(strstr(text, "|dirty_entries:5|dirty_bytes:500|oldest_dirty_ms:12|"));
    assert_non_null(strstr(text, "|group0:role=leader,serves=1,term=4,applied_index=100,flushed_index=90,"));
    assert_non_null(strstr(text, "|group1:role=follower,serves=0,"));
    /* Line ends in an error of PostgreSQL are replaced. */
    assert_non_null(strstr(text, "|group1_flush_error:first line  # second line|"));
}

TEST_WITH(scan_returns_the_keys_in_steps, set_up, tear_down)
{
    struct fixture *f = *state;
    add_key(f, "a1", VALUE_STRING);
    add_key(f, "a2", VALUE_HASH);
    add_key(f, "b1", VALUE_STRING);
    TRANSCRIPT(f, {"scan 0", "*2|$1|0|*3|$2|a1|$2|a2|$2|b1|"}, {"scan 0 count 2", "*2|$1|2|*2|$2|a1|$2|a2|"},
        {"scan 2 count 2", "*2|$1|0|*1|$2|b1|"}, {"scan 0 match a*", "*2|$1|0|*2|$2|a1|$2|a2|"},
        {"scan 0 type hash", "*2|$1|0|*1|$2|a2|"}, {"scan 0 TYPE String match *1", "*2|$1|0|*2|$2|a1|$2|b1|"},
        {"scan 0 type list", "*2|$1|0|*0|"}, {"scan 0 match x match b*", "*2|$1|0|*1|$2|b1|"},
        {"scan 99", "*2|$1|0|*0|"}, {"scan -1", "*2|$1|0|*0|"}, {"scan _", "*2|$1|0|*3|$2|a1|$2|a2|$2|b1|"},
        {"scan +2", "*2|$1|0|*1|$2|b1|"}, {"scan 18446744073709551615", "*2|$1|0|*0|"});
}

TEST_WITH(scan_has_the_errors_of_redis, set_up, tear_down)
{
    TRANSCRIPT(*state, {"scan x", "-ERR invalid cursor|"}, {"scan 0x", "-ERR invalid cursor|"},
        {"scan -", "-ERR invalid cursor|"}, {"scan 18446744073709551616", "-ERR invalid cursor|"},
        {"scan x foo bar", "-ERR invalid cursor|"}, {"scan 0 foo bar", "-ERR syntax error|"},
        {"scan 0 count", "-ERR syntax error|"}, {"scan 0 count 0", "-ERR syntax error|"},
        {"scan 0 count x", "-ERR value is not an integer or out of range|"},
        {"scan 0 match", "-ERR syntax error|"}, {"scan 0 type", "-ERR syntax error|"});
}

TEST_WITH(scan_step_is_limited_for_any_count, set_up, tear_down)
{
    struct fixture *f = *state;
    run(f, "scan 0");
    assert_int_equal(f->looks_asked, 10);
    run(f, "scan 0 count 9223372036854775807");
    assert_int_equal(f->looks_asked, LIMIT_SCAN_LOOKS);
    f->endless = true;
    assert_string_equal(run(f, "scan 0"), "*2|$1|1|*0|");
    assert_int_equal(f->looks_asked, LIMIT_SCAN_LOOKS);
}

TEST_WITH(scan_step_skips_empty_places, set_up, tear_down)
{
    struct fixture *f = *state;
    for (unsigned i = 0; i < 100; i++) {
        add_key(f, "", VALUE_STRING);
    }
    add_key(f, "a", VALUE_STRING);
    add_key(f, "b", VALUE_HASH);
    add_key(f, "c", VALUE_STRING);
    TRANSCRIPT(f, {"scan 0 count 2", "*2|$3|102|*2|$1|a|$1|b|"}, {"scan 0", "*2|$1|0|*3|$1|a|$1|b|$1|c|"},
        /* Keys of other types count as visited. */
        {"scan 0 count 2 type hash", "*2|$3|102|*1|$1|b|"});
}

TEST_WITH(keys_and_dbsize_see_all, set_up, tear_down)
{
    struct fixture *f = *state;
    TRANSCRIPT(f, {"keys *", "*0|"}, {"dbsize", ":0|"});
    add_key(f, "a1", VALUE_STRING);
    add_key(f, "b1", VALUE_HASH);
    TRANSCRIPT(f, {"keys *", "*2|$2|a1|$2|b1|"}, {"keys ?1", "*2|$2|a1|$2|b1|"}, {"keys a*", "*1|$2|a1|"},
        {"keys nosuch", "*0|"}, {"dbsize", ":2|"});
    f->key_count = 200001;
    TRANSCRIPT(f,
        {"keys *", "-ERR too many keys to look at all of them at once (more than 200000): use SCAN|"},
        {"cluster countkeysinslot 1",
            "-ERR too many keys to look at all of them at once (more than 200000): use SCAN|"},
        {"dbsize", ":200001|"});
}

TEST_WITH(keys_of_a_slot_are_counted_and_returned, set_up, tear_down)
{
    struct fixture *f = *state;
    add_key(f, "a", VALUE_STRING); /* of slot 15495 */
    add_key(f, "b", VALUE_STRING);
    add_key(f, "{a}2", VALUE_HASH);
    TRANSCRIPT(f, {"cluster keyslot a", ":15495|"}, {"cluster keyslot {a}2", ":15495|"},
        {"cluster countkeysinslot 15495", ":2|"}, {"cluster countkeysinslot 0", ":0|"},
        {"cluster getkeysinslot 15495 10", "*2|$1|a|$4|{a}2|"}, {"cluster getkeysinslot 15495 1", "*1|$1|a|"},
        {"cluster getkeysinslot 15495 0", "*0|"}, {"cluster countkeysinslot 16384", "-ERR Invalid slot|"},
        {"cluster countkeysinslot -1", "-ERR Invalid slot|"},
        {"cluster countkeysinslot x", "-ERR value is not an integer or out of range|"},
        {"cluster getkeysinslot 16384 1", "-ERR Invalid slot or number of keys|"},
        {"cluster getkeysinslot 1 -1", "-ERR Invalid slot or number of keys|"},
        {"cluster getkeysinslot 1 x", "-ERR value is not an integer or out of range|"});
}

TEST_WITH(other_local_commands_reply, set_up, tear_down)
{
    struct fixture *f = *state;
    TRANSCRIPT(f, {"client getredir", ":-1|"},
        {"client trackinginfo", "*6|$5|flags|*1|$3|off|$8|redirect|:-1|$8|prefixes|*0|"},
        {"cluster links", "*0|"}, {"cluster count-failure-reports x", "-ERR Unknown node x|"},
        {"hello 3", HELLO3},
        {"client trackinginfo", "%3|$5|flags|~1|$3|off|$8|redirect|:-1|$8|prefixes|*0|"});
    assert_memory_equal(run(f, "object help"), "*11|+OBJECT <subcommand>", 24);
    assert_non_null(strstr(run(f, "object help"), "|+HELP|+    List the subcommands.|"));
}

TEST_WITH(reset_client_is_like_a_new_one, set_up, tear_down)
{
    struct fixture *f = *state;
    run(f, "hello 3 setname a");
    run(f, "readonly");
    run(f, "client no-evict on");
    f->client->in_multi = true;
    f->client->queued = 1;
    redis_client_reset(f->client);
    assert_int_equal(f->client->protocol, 2);
    assert_int_equal(f->client->id, 8);
    assert_null(f->client->name);
    assert_false(f->client->readonly || f->client->no_evict || f->client->in_multi);
    assert_int_equal(f->client->queued, 0);
}

TEST_WITH(client_names_have_a_maximum_length, set_up, tear_down)
{
    static char name[1025];
    struct fixture *f = *state;
    struct bytes args[] = {bytes_from_text("CLIENT"), bytes_from_text("SETNAME"), bytes_of(name, 1024)};
    struct bytes info[] = {bytes_from_text("CLIENT"), bytes_from_text("SETINFO"), bytes_from_text("lib-ver"),
        bytes_of(name, 1025)};
    memset(name, 'n', sizeof(name));
    assert_string_equal(run_args(f, args, 3), "+OK|");
    args[2].len = 1025;
    assert_string_equal(run_args(f, args, 3), "-ERR Client names cannot be longer than 1024 bytes|");
    assert_string_equal(run_args(f, info, 4), "-ERR lib-ver cannot be longer than 1024 bytes|");
    assert_int_equal(strlen(f->client->name), 1024);
}

TEST_WITH(too_expensive_pattern_is_an_error, set_up, tear_down)
{
    static char pattern[4 * 1024 * 1024];
    struct fixture *f = *state;
    struct bytes keys[] = {bytes_from_text("KEYS"), bytes_of(pattern, sizeof(pattern))};
    struct bytes scan[] = {bytes_from_text("SCAN"), bytes_from_text("0"), bytes_from_text("MATCH"),
        bytes_of(pattern, sizeof(pattern))};
    memset(pattern, 'x', sizeof(pattern));
    memcpy(pattern, "*[", 2);
    memcpy(pattern + sizeof(pattern) - 2, "]b", 2);
    f->keys_n = 8;
    for (unsigned i = 0; i < f->keys_n; i++) {
        snprintf(f->keys[i].name, sizeof(f->keys[i].name), "key-%u", i);
    }
    const char *refused = "-ERR the pattern takes too long to compare: use a simpler one|";
    assert_string_equal(run_args(f, keys, 2), refused);
    assert_string_equal(run_args(f, scan, 4), refused);
}

/* ---- The plain port: transcripts of a Redis 7.0.15 without cluster mode ---- */

TEST_WITH(follower_is_one_server_for_a_plain_client, set_up, tear_down)
{
    struct fixture *f = *state;
    f->client->plain = true;
    f->leader[0] = 1;
    TRANSCRIPT(f, {"role", "*3|$6|master|:201|*0|"}, {"wait 2 0", ":1|"},
        {"config get databases port cluster-enabled",
            "*6|$15|cluster-enabled|$2|no|$9|databases|$2|16|$4|port|$4|6379|"});
    assert_non_null(strstr(run(f, "hello"), "|mode|$10|standalone|$4|role|$6|master|"));
    assert_non_null(strstr(run(f, "info server"), "|redis_mode:standalone|"));
    assert_non_null(strstr(run(f, "info server"), "|tcp_port:6379|"));
    assert_non_null(strstr(run(f, "info cluster"), "|cluster_enabled:0|"));
    assert_non_null(
        strstr(run(f, "info replication"), "|role:master|connected_slaves:0|master_repl_offset:"));
    assert_non_null(strstr(run(f, "info persistence"), "|rdb_changes_since_last_save:11|"));
}

TEST_WITH(plain_client_has_no_cluster_commands, set_up, tear_down)
{
    struct fixture *f = *state;
    const char *refused = "-ERR This instance has cluster support disabled|";
    f->client->plain = true;
    TRANSCRIPT(f, {"cluster slots", refused}, {"cluster help", refused}, {"cluster keyslot a", refused},
        {"cluster meet a 1", refused}, {"readonly", refused}, {"readwrite", refused}, {"asking", refused},
        {"cluster keyslot", "-ERR wrong number of arguments for 'cluster|keyslot' command|"});
    assert_false(f->client->readonly);
}

TEST_WITH(plain_client_selects_among_16_databases, set_up, tear_down)
{
    struct fixture *f = *state;
    f->client->plain = true;
    TRANSCRIPT(f, {"select 15", "+OK|"}, {"select 16", "-ERR DB index is out of range|"},
        {"select -1", "-ERR DB index is out of range|"},
        {"select a", "-ERR value is not an integer or out of range|"});
    assert_non_null(strstr(run(f, "client info"), " db=15 "));
}
