/* Counters and events, from a command to what waits for the flush, with a database that the test plays. */
#include "node/redis_port/test/relay_cluster.h"
#include "node/state/rows/state_additions.h"
#include "node/state/test/state_check.h"
#include "proto/fields.h"
#include "proto/maps/map_types.h"
#include "proto/pb.h"
#include "proto/test/maps_create.h"

#define TEXT(literal)     ((char *)(uintptr_t)(literal))
#define ASK(words, reply) assert_begins(redis_bench_ask(b, b->conn, words), reply)
/* Makes a script a long one, which runs until the test sets the wall clock. */
#define HOLD " while redis.call('time')[1] == '0' do end "

static struct redis_bench bench, *b;
static struct relay_cluster cluster;
static struct maps *maps;

/* ---- The mappings ---- */

struct table {
    Wbmap__Map map;
    Wbmap__Field fields[5], *list[5];
};

static Wbmap__Field *add_column(struct table *t, const char *name, uint32_t type_oid, bool adds)
{
    size_t i = t->map.n_fields++;
    Wbmap__Field *field = t->list[i] = &t->fields[i];
    wbmap__field__init(field);
    field->name = TEXT(name);
    field->role = i == 0 ? WBMAP__FIELD__ROLE__KEY : WBMAP__FIELD__ROLE__WRITTEN;
    field->has_number = field->has_type_oid = field->has_adds = 1;
    field->number = (uint32_t)i + 1;
    field->type_oid = type_oid;
    field->adds = adds;
    return field;
}

static Wbmap__Map *begin_table(struct table *t, uint64_t id, const char *prefix)
{
    Wbmap__Map *map = &t->map;
    wbmap__map__init(map);
    map->id = id;
    map->pattern = map->prefix = TEXT(prefix);
    map->sql_table = TEXT("t");
    map->fields = t->list;
    map->has_writes = map->has_creates = map->has_deletes = map->has_is_string = map->has_appends = 1;
    map->writes = map->creates = map->deletes = map->has_level = 1;
    map->level = LEVEL_ADDITIONS;
    Wbmap__Field *key = add_column(t, "id", MAP_TYPE_INT8, false);
    key->has_key_type = 1;
    key->key_type = WBMAP__FIELD__KEY_TYPE__INT8;
    return map;
}

/* page:N has the counters visits, cost, a numeric(20,2), and load, a float; hits:N is a numeric counter with
 * the default 10; views:N, and log:N in database 1, are streams. */
static struct maps *create_test_maps(void)
{
    struct table tables[4];
    Wbmap__Map *all[] = {begin_table(&tables[0], 1, "page:"), begin_table(&tables[1], 2, "hits:"),
        begin_table(&tables[2], 3, "views:"), begin_table(&tables[3], 4, "~db1:log:")};
    add_column(&tables[0], "title", 0, false);
    add_column(&tables[0], "visits", MAP_TYPE_INT8, true);
    Wbmap__Field *cost = add_column(&tables[0], "cost", MAP_TYPE_NUMERIC, true);
    cost->has_typmod = 1;
    cost->typmod = (20 << 16 | 2) + MAP_TYPMOD_OFFSET;
    add_column(&tables[0], "load", MAP_TYPE_FLOAT8, true);
    Wbmap__Field *hits = add_column(&tables[1], "hits", MAP_TYPE_NUMERIC, true);
    hits->has_initial = all[1]->is_string = 1;
    hits->initial = pb_borrow(bytes_from_text("10"));
    for (unsigned i = 2; i < 4; i++) {
        all[i]->appends = 1;
        all[i]->deletes = 0;
        add_column(&tables[i], "usr", MAP_TYPE_INT4, false);
        add_column(&tables[i], "path", 0, false);
    }
    Wbmap__Maps def = WBMAP__MAPS__INIT;
    def.generation = 1;
    def.maps = all;
    def.n_maps = 4;
    return maps_create(&def);
}

static void map_tables(struct redis_bench *node)
{
    node->answer_loads = false;
    group_raise_level(node->f.group, LEVEL_ADDITIONS);
    redis_bench_settle(node);
    node->f.db_maps = maps;
    db_failed(&node->f, FLUSH_ERROR_MAPS, "changed");
    while (node->f.db_call != DB_TAKE) {
        redis_bench_pass(node, 10);
    }
    db_taken(&node->f, 0);
    redis_bench_settle(node);
}

static int begin(void **state)
{
    maps = create_test_maps();
    b = &bench;
    redis_bench_init(b, 1);
    map_tables(b);
    return 0;
}

static int end(void **state)
{
    state_check_invariants(group_state(b->f.group));
    redis_bench_deinit(b);
    maps_unref(maps);
    return 0;
}

/* Three nodes; `b` is the follower whose plain port the test uses. */
static int begin_plain(void **state)
{
    maps = create_test_maps();
    relay_cluster_init_prepared(&cluster, map_tables);
    b = &cluster.nodes[1];
    return 0;
}

static int end_plain(void **state)
{
    relay_cluster_deinit(&cluster);
    maps_unref(maps);
    return 0;
}

/* ---- Helpers ---- */

static const struct state *state_now(void)
{
    return group_state((b == &bench ? b : &cluster.nodes[cluster.leader])->f.group);
}

/* Answer the newest load. The row @key has one @column with @text; NULL: there is no row. */
static void answer_load(const char *key, const char *column, const char *text)
{
    struct buf value = {0};
    if (key != NULL) {
        fields_begin(&value);
        fields_add(&value, bytes_from_text("id"), bytes_from_text(strchr(key, ':') + 1));
        fields_add(&value, bytes_from_text(column), bytes_from_text(text));
        fields_end(&value, 2);
    }
    struct load_row row = {
        .key = bytes_from_text(key != NULL ? key : ""), .value = buf_bytes(&value), .type = VALUE_HASH};
    struct load_result result = {.rows = &row, .n = key != NULL, .fence_found = true, .maps_generation = 1};
    group_loader_events.loaded(b->f.group, b->f.load_token, &result);
    buf_deinit(&value);
    redis_bench_settle(b);
}

/* Send a command that must load page:7 with @text in @column, or finds no row if @column is NULL. */
static void ask_with_load(const char *words, const char *column, const char *text, const char *reply)
{
    const struct redis_call_of_test *call = redis_bench_send(b, b->conn, words);
    redis_bench_settle(b);
    assert_false(call->done);
    answer_load(column != NULL ? "page:7" : NULL, column, text);
    assert_reply(call, reply);
}

static void assert_fields(struct bytes hash, const char *want)
{
    struct buf text = {0};
    struct field f;
    for (size_t at = 0; fields_next(hash, &at, &f);) {
        buf_printf(&text, "%s%.*s=%.*s", text.len > 0 ? " " : "", (int)f.name.len, (const char *)f.name.data,
            (int)f.value.len, (const char *)f.value.data);
    }
    buf_append_u8(&text, 0);
    assert_string_equal((const char *)text.data, want);
    buf_deinit(&text);
}

/* Check what the flush will add to the row @key, like "visits=3 cost=0.5". */
static void assert_sums(const char *key, const char *want)
{
    const struct state_entry *e = state_find(state_now(), bytes_from_text(key));
    struct sums sums;
    struct buf hash = {0};
    assert_non_null(e);
    state_row_sums(state_entry_row(e), &sums);
    sums_to_fields(&sums, maps_find(maps, bytes_from_text(key)), BOUND_NONE, &hash);
    assert_fields(buf_bytes(&hash), want);
    buf_deinit(&hash);
}

/* The key of the event of @stream whose id is the last string in @reply. Valid until the next call. */
static const char *event_key(const char *stream, const char *reply)
{
    static char key[128];
    char id[MAP_EVENT_ID_BYTES];
    assert_non_null(strrchr(reply, '$'));
    assert_int_equal(sscanf(strrchr(reply, '$'), "$%*d\r\n%41[-0-9]", id), 1);
    snprintf(key, sizeof key, "{%s}:%s", stream, id);
    return key;
}

static void assert_event(const char *stream, const char *reply, const char *want)
{
    const struct state_entry *e = state_find(state_now(), bytes_from_text(event_key(stream, reply)));
    assert_true(e != NULL && state_entry_dirty(e));
    assert_fields(value_bytes(state_entry_value(e)), want);
}

static void assert_dirty_keys(uint64_t n)
{
    assert_int_equal(state_unflushed_entries(state_now()), n);
}

/* Ask with @key in place of the %s of @format. */
static void ask_about(const char *key, const char *format, const char *reply)
{
    char words[256];
    const char *at = strstr(format, "%s");
    snprintf(words, sizeof words, "%.*s%s%s", (int)(at - format), format, key, at + 2);
    const char *got = redis_bench_ask(b, b->conn, words);
    if (strncmp(got, reply, strlen(reply)) != 0) {
        fail_msg("%s: got \"%s\", not \"%s\"", words, got, reply);
    }
}

static const struct redis_call_of_test *send_eval(const char *command, const char *code, const char *key)
{
    struct bytes args[] = {
        bytes_from_text(command), bytes_from_text(code), bytes_from_text("1"), bytes_from_text(key)};
    const struct redis_call_of_test *call = redis_bench_send_args(b, b->conn, args, 4);
    redis_bench_settle(b);
    return call;
}

/* Run turns until @call is done. Each load finds page:7 with 40 visits. */
static const char *await_script(const struct redis_call_of_test *call)
{
    for (unsigned answered = 0; !call->done; redis_bench_settle(b)) {
        if (b->f.loads > answered) {
            answered = b->f.loads;
            answer_load("page:7", "visits", "40");
        }
        redis_bench_pass(b, 1);
    }
    return (const char *)call->reply.data;
}

/* ---- Increments ---- */

TEST_WITH(increments_of_a_hash_become_sums, begin, end)
{
    ask_with_load("HINCRBY page:7 visits 2", "visits", "40", ":42\r\n");
    ASK("HINCRBY page:7 visits -5", ":37\r\n");
    ASK("HINCRBYFLOAT page:7 visits 1e3", "$4\r\n1037\r\n");
    ASK("HINCRBYFLOAT page:7 cost .25", "$4\r\n0.25\r\n");
    ASK("HINCRBY page:7 title 1", ":1\r\n");
    assert_sums("page:7", "visits=997 cost=0.25");
    ASK("HSETNX page:7 load 5", ":1\r\n");
    ASK("HSET page:7 visits 1", ":0\r\n");
    assert_sums("page:7", "cost=0.25");
}

TEST_WITH(an_increment_is_rounded_as_its_column_rounds, begin, end)
{
    ask_with_load("HINCRBY page:7 visits 1", "visits", "40", ":41\r\n");
    ASK("HINCRBYFLOAT page:7 visits 0.5", "$2\r\n42\r\n");
    ASK("HINCRBYFLOAT page:7 cost 59.970000000000006", "$5\r\n59.97\r\n");
    ASK("HINCRBYFLOAT page:7 load 0x10", "-ERR an increment of \"load\"");
    ASK("HINCRBYFLOAT page:7 cost 1e20", "-ERR an increment of \"cost\"");
    ASK("HINCRBY page:7 visits 9223372036854775807", "-ERR increment or decrement would overflow");
    assert_sums("page:7", "visits=2 cost=59.97");
}

TEST_WITH(a_counter_has_the_digits_of_its_column, begin, end)
{
    ask_with_load("HINCRBYFLOAT page:7 cost 0.1", "cost", "1234567.10", "$10\r\n1234567.20\r\n");
    ASK("HGET page:7 cost", "$10\r\n1234567.20\r\n");
    ASK("HINCRBYFLOAT page:7 load 1234567.1", "$9\r\n1234567.1\r\n");
    ASK("HINCRBYFLOAT page:7 title 1234567.5", "$9\r\n1234567.5\r\n"); /* no counter */
    ask_with_load("INCRBYFLOAT hits:1 1234567.1", NULL, NULL, "$9\r\n1234577.1\r\n");
    ASK("GET hits:1", "$9\r\n1234577.1\r\n");
    assert_sums("hits:1", "hits=1234567.1");
}

TEST_WITH(a_string_counts_from_its_default, begin, end)
{
    ask_with_load("INCR hits:1", NULL, NULL, ":11\r\n");
    ASK("INCRBY hits:1 100", ":111\r\n");
    ASK("DECR hits:1", ":110\r\n");
    ASK("DECRBY hits:1 -7", ":117\r\n");
    ASK("DECRBY hits:1 20", ":97\r\n");
    ASK("DECRBY hits:1 -9223372036854775808", "-ERR decrement would overflow");
    ASK("WB.ADD hits:1 hits 3", "+OK");
    assert_sums("hits:1", "hits=90");
    ASK("INCRBY hits:1 -9223372036854775808", ":-9223372036854775708\r\n");
    assert_sums("hits:1", "hits=-9223372036854775718");
    ASK("APPEND hits:1 0", ":21\r\n"); /* sets the counter */
    assert_sums("hits:1", "");
}

/* ---- WB.ADD ---- */

TEST_WITH(wb_add_loads_nothing_until_the_row_is_read, begin, end)
{
    ASK("WB.ADD page:7 visits 1 title Home visits 2", "+OK\r\n");
    ASK("WB.ADD page:7 cost 0.5", "+OK\r\n");
    ASK("WB.FORGET page:7", ":0\r\n");
    assert_int_equal(b->f.loads, 0);
    ask_with_load("HMGET page:7 visits title", "visits", "40", "*2\r\n$2\r\n43\r\n$4\r\nHome\r\n");
    assert_sums("page:7", "visits=3 cost=0.5");
}

TEST_WITH(wb_add_is_refused_with_the_reason, begin, end)
{
    ASK("WB.ADD page:7 visits", "-ERR wrong number of arguments for 'wb.add'");
    ASK("WB.ADD page:7 visits 1 cost", "-ERR wrong number of arguments for 'wb.add'");
    ASK("WB.ADD page:7 visits x", "-ERR an increment of \"visits\"");
    ASK("WB.ADD page:7 visits 1 likes 1", "-ERR ");
    ASK("WB.ADD views:3 usr 1", "-ERR the key is not a row with counters");
    assert_dirty_keys(0);
}

TEST_WITH(commands_on_a_blind_row_see_the_loaded_row, begin, end)
{
    static const char *const lines[][3] = {{"page:0", "EXISTS page:0", ":1\r\n"},
        {"page:1", "TYPE page:1", "+hash\r\n"}, {"page:2", "DEL page:2", ":1\r\n"},
        {"page:3", "WATCH page:3", "+OK\r\n"}, {"page:4", "HINCRBY page:4 visits 1", ":42\r\n"},
        {"page:5", "COPY page:5 {page:5}x REPLACE", ":1\r\n"},
        {"page:6", "RENAME page:6 {page:6}x", "+OK\r\n"}};
    ASK("SET {page:5}x 1", "+OK");
    ASK("SET {page:6}x 1", "+OK");
    for (unsigned i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        ask_about(lines[i][0], "WB.ADD %s visits 1", "+OK");
        const struct redis_call_of_test *call = redis_bench_send(b, b->conn, lines[i][1]);
        redis_bench_settle(b);
        answer_load(lines[i][0], "visits", "40");
        assert_reply(call, lines[i][2]);
    }
    ASK("HGET {page:5}x visits", "$2\r\n41\r\n");
    ASK("HGET {page:6}x visits", "$2\r\n41\r\n");
    ASK("WB.ADD page:3 visits 1", "+OK");
    assert_transcript(b, (const char *[]){"MULTI", "+OK\r\n", "EXEC", "*-1\r\n", NULL});
}

TEST_WITH(only_the_leader_reads_a_blind_row, begin, end)
{
    ASK("WB.ADD page:7 visits 1", "+OK");
    ASK("READONLY", "+OK");
    fixture_depose(&b->f);
    b->leader = 1;
    ASK("HGET page:7 visits", "-MOVED ");
    assert_transcript(b, (const char *[]){"MULTI", "+OK\r\n", "EXISTS page:7", "+QUEUED\r\n", NULL});
    ASK("EXEC", "-MOVED ");
    const char *code = "return redis.call('hget', 'page:7', 'visits')";
    assert_begins(await_script(send_eval("eval_ro", code, "page:7")), "-MOVED ");
    assert_int_equal(b->f.loads, 0);
    b->leader = 0;
    fixture_elect(&b->f, 2, 0);
    ask_with_load("HGET page:7 visits", "visits", "40", "$2\r\n41\r\n");
}

TEST_WITH(a_script_at_a_follower_is_moved_when_it_finds_a_blind_row, begin, end)
{
    ASK("WB.ADD page:7 visits 1", "+OK");
    ASK("SET {page:7}x 1", "+OK");
    ASK("READONLY", "+OK");
    fixture_depose(&b->f);
    b->leader = 1;
    const char *code = HOLD "return redis.call('hget', 'page:7', 'visits')";
    const struct redis_call_of_test *call = send_eval("eval_ro", code, "{page:7}x");
    b->wall_ms = 1000;
    assert_begins(await_script(call), "-MOVED ");
    assert_begins(await_script(send_eval("eval_ro", code, "{page:7}x")), "-MOVED ");
}

/* ---- XADD ---- */

TEST_WITH(each_xadd_is_an_event_whatever_its_options, begin, end)
{
    static const char *const commands[] = {"XADD views:3 * path /a usr 7",
        "xadd views:3 nomkstream * usr 7 path /a", "XADD views:3 MAXLEN 0 * usr 7 path /a",
        "XADD views:3 MAXLEN = 1 * usr 7 path /a id 3",
        "XADD views:3 MINID ~ 99999999999999-0 LIMIT 5 NOMKSTREAM * usr 7 path /a"};
    for (unsigned i = 0; i < 5; i++) {
        assert_event("views:3", redis_bench_ask(b, b->conn, commands[i]), "id=3 usr=7 path=/a");
    }
    assert_dirty_keys(5);
    assert_int_equal(b->f.loads, 0);
}

TEST_WITH(xadd_is_refused_with_the_reason, begin, end)
{
    ASK("XADD views:3 5-1 usr 7", "-ERR the id must be *");
    ASK("XADD views:3 5-* usr 7", "-ERR the id must be *");
    ASK("XADD views:3 MAXLEN 5 * usr", "-ERR wrong number of arguments for 'xadd'");
    ASK("XADD views:3 * usr x", "-ERR ");
    ASK("XADD views:3 * id 4", "-ERR the field \"id\" is part of the key");
    ASK("XADD views:3 * usr 1 usr 2", "-ERR the field \"usr\" is given twice");
    /* The load looks for a mapping that is newer than those of the group. */
    ask_with_load("XADD page:7 NOMKSTREAM * visits 1", NULL, NULL,
        "-ERR the key is not a stream of a table: wb.map needs appends => '{column}'\r\n");
    assert_non_null(strstr(redis_bench_ask(b, b->conn, "XRANGE views:3 - +"), "use SQL"));
    assert_dirty_keys(0);
}

TEST_WITH(streams_and_events_are_absent_and_cannot_be_written, begin, end)
{
    static const char stream_only[] = "-ERR the key is a stream";
    static const char *const lines[][2] = {{"EXISTS %s", ":0"}, {"TYPE %s", "+none"}, {"HGETALL %s", "*0"},
        {"GET %s", "$-1"}, {"TTL %s", ":-2"}, {"EXPIRE %s 1", ":0"}, {"DEL %s", ":0"}, {"HDEL %s usr", ":0"},
        {"MEMORY USAGE %s", "$-1"}, {"RENAME %s {views:3}x", "-ERR no such key"},
        {"COPY %s {views:3}x", ":0"}, {"RENAME {views:3}x %s", stream_only},
        {"COPY {views:3}x %s", stream_only}, {"SET %s 1", stream_only}, {"HSET %s usr 1", stream_only},
        {"INCR %s", stream_only}, {"WB.ADD %s usr 1", "-ERR "}, {"WB.FORGET %s", ":"}, {"WATCH %s", "+OK"}};
    const char *id = redis_bench_ask(b, b->conn, "XADD views:3 * usr 7");
    ASK("SET {views:3}x 1", "+OK");
    for (unsigned i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        ask_about("views:3", lines[i][0], lines[i][1]);
        ask_about(event_key("views:3", id), lines[i][0], lines[i][1]);
    }
    ask_about(event_key("views:3", id), "XADD %s * usr 8", "-ERR ");
    ASK("DBSIZE", ":1\r\n");
    assert_transcript(b, (const char *[]){"MULTI", "+OK\r\n", "KEYS *", "+QUEUED\r\n", NULL});
    ASK("EXEC", "*1\r\n*1\r\n$10\r\n{views:3}x\r\n");
    assert_event("views:3", id, "id=3 usr=7");
    assert_dirty_keys(2);
}

/* Run turns until the flush has sent its batch number @n, counted from 1. Returns the id of that batch. */
static uint64_t await_batch(unsigned n)
{
    for (unsigned i = 0; b->f.sent_n < n; i++) {
        assert_true(i < 100);
        if (b->f.noting) {
            db_heartbeat_done(&b->f);
        }
        redis_bench_pass(b, 10);
        redis_bench_settle(b);
    }
    return b->f.sent[n - 1].id;
}

TEST_WITH(waiting_for_a_stream_reports_its_refused_event, begin, end)
{
    const char *id = redis_bench_ask(b, b->conn, "XADD views:3 * usr 7");
    ASK("WB.FLUSHED views:3", "-ERR the key is a stream");
    const struct redis_call_of_test *wait = redis_bench_send(b, b->conn, "WB.WAITFLUSH views:3 0");
    await_batch(1);
    db_failed(&b->f, FLUSH_ERROR_ROW, "no");
    db_taken(&b->f, 0);
    uint64_t search = await_batch(2);
    struct flush_fault fault = {
        .key = bytes_from_text(event_key("views:3", id)), .sqlstate = "23514", .message = "no"};
    db_isolated(&b->f, search, &fault, 1);
    redis_bench_settle(b);
    db_committed(&b->f, search);
    redis_bench_settle(b);
    assert_reply(wait, "-QUARANTINED the database refuses the row: 23514 no\r\n");
    ASK("WB.WAITFLUSH views:4 0", ":1\r\n");
    ask_about(event_key("views:3", id), "WB.WAITFLUSH %s 0", "-QUARANTINED ");
}

/* ---- Transactions and scripts ---- */

TEST_WITH(a_transaction_adds_all_or_nothing, begin, end)
{
    assert_transcript(b, (const char *[]){"MULTI", "+OK\r\n", "XADD views:3 * usr 7", "+QUEUED\r\n",
                             "XADD views:3 * usr x", "+QUEUED\r\n", NULL});
    ASK("EXEC", "-ERR ");
    assert_dirty_keys(0);
    assert_transcript(
        b, (const char *[]){"MULTI", "+OK\r\n", "WB.ADD page:7 visits 1", "+QUEUED\r\n",
               "HINCRBY page:7 visits 1", "+QUEUED\r\n", "WB.ADD page:7 visits 5", "+QUEUED\r\n", NULL});
    ask_with_load("EXEC", "visits", "40", "*3\r\n+OK\r\n:42\r\n+OK\r\n");
    assert_sums("page:7", "visits=7");
}

TEST_WITH(a_script_reads_what_it_has_added_and_adds_once, begin, end)
{
    ASK("SET {page:7}x 1", "+OK");
    const char *code =
        "redis.call('wb.add', 'page:7', 'visits', 1)" HOLD "return redis.call('hget', 'page:7', 'visits')";
    b->wall_ms = 1000;
    assert_string_equal(await_script(send_eval("eval", code, "{page:7}x")), "$2\r\n41\r\n");
    b->wall_ms = 0;
    const struct redis_call_of_test *call = send_eval("eval", code, "{page:7}x");
    void *other = redis_bench_connect(b, 8);
    assert_string_equal(redis_bench_ask(b, other, "WB.ADD page:7 visits 10"), "+OK\r\n");
    redis_bench_disconnect(b, other);
    b->wall_ms = 1000;
    assert_string_equal(await_script(call), "$2\r\n52\r\n");
    assert_sums("page:7", "visits=12");
}

TEST_WITH(a_long_script_adds_to_a_row_that_is_not_in_memory, begin, end)
{
    ASK("SET {page:7}x 1", "+OK");
    const struct redis_call_of_test *call =
        send_eval("eval", HOLD "return redis.call('wb.add', 'page:7', 'visits', 1)", "{page:7}x");
    b->wall_ms = 1000;
    assert_string_equal(await_script(call), "+OK\r\n");
    ASK("HGET page:7 visits", "$2\r\n41\r\n");
    assert_sums("page:7", "visits=1");
}

TEST_WITH(a_long_script_appends_its_events_once, begin, end)
{
    const struct redis_call_of_test *call = send_eval("eval",
        "redis.call('xadd', KEYS[1], '*', 'usr', 1)" HOLD "return redis.call('xadd', KEYS[1], '*', 'usr', 2)",
        "views:3");
    assert_dirty_keys(0);
    b->wall_ms = 1000;
    assert_event("views:3", await_script(call), "id=3 usr=2");
    assert_dirty_keys(2);
}

TEST_WITH(a_script_cannot_hide_a_refused_event, begin, end)
{
    const char *code =
        "redis.call('xadd', KEYS[1], '*', 'usr', 1) redis.pcall('xadd', KEYS[1], '*', 'usr', 'x')" HOLD;
    const struct redis_call_of_test *call = send_eval("eval", code, "views:3");
    b->wall_ms = 1000;
    assert_non_null(strstr(await_script(call), "\"usr\""));
    assert_non_null(strstr(await_script(send_eval("eval", code, "views:3")), "\"usr\""));
    code = "return redis.pcall('xadd', KEYS[1], '1-1', 'usr', 1).err";
    assert_non_null(strstr(await_script(send_eval("eval", code, "views:3")), "\r\nERR the id must be *"));
    code = "return redis.call('xadd', KEYS[1], '*', 'usr', 1)";
    assert_begins(await_script(send_eval("eval_ro", code, "views:3")), "-ERR Write commands are not allowed");
    assert_dirty_keys(0);
}

/* ---- The plain port ---- */

/* Node 0 proposes the additions, its answers are lost, and node 2 is elected with @survivors entries. */
static void add_during_failover(unsigned survivors)
{
    relay_cluster_assert(&cluster, 1, "WB.ADD page:7 visits 1", "+OK"); /* opens the session */
    const struct redis_call_of_test *add = redis_bench_send(b, b->conn, "WB.ADD page:7 visits 2"),
                                    *event = redis_bench_send(b, b->conn, "XADD views:3 * usr 7");
    while (relay_cluster_deliver(&cluster, 1, 0, RELAY_FRONT)) {
    }
    redis_bench_turn(&cluster.nodes[0]);
    assert_false(list_empty(&cluster.nodes[0].f.log));
    relay_cluster_break(&cluster, 1, 0);
    relay_cluster_elect(&cluster, 2, survivors);
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        relay_cluster_inform(&cluster, i);
    }
    relay_cluster_settle(&cluster);
    assert_reply(add, "+OK\r\n");
    assert_true(event->done);
    assert_event("views:3", (const char *)event->reply.data, "id=3 usr=7");
    assert_sums("page:7", "visits=3");
    assert_dirty_keys(2);
}

TEST_WITH(committed_additions_are_not_repeated_after_a_failover, begin_plain, end_plain)
{
    add_during_failover(1);
}

TEST_WITH(lost_additions_are_repeated_after_a_failover, begin_plain, end_plain)
{
    add_during_failover(0);
}

TEST_WITH(a_stream_can_belong_to_a_database, begin_plain, end_plain)
{
    relay_cluster_assert(&cluster, 1, "XADD ~db1:log:3 * usr 7", "-ERR keys that begin with ~db1:");
    relay_cluster_assert(&cluster, 1, "SELECT 1", "+OK");
    relay_cluster_assert(&cluster, 1, "XADD log:3 * usr 7", "$");
    assert_event("~db1:log:3", (const char *)b->calls[b->calls_n - 1]->reply.data, "id=3 usr=7");
    relay_cluster_assert(&cluster, 1, "DBSIZE", ":0");
    assert_dirty_keys(1);
}

TEST_WITH(a_producer_adds_each_event_once, begin, end)
{
    group_raise_level(b->f.group, LEVEL_WRITE_IDS);
    redis_bench_settle(b);
    const char *first = redis_bench_ask(b, b->conn, "XADD views:3 IDMP p 1 * usr 7");
    assert_event("views:3", first, "id=3 usr=7");
    ASK("XADD views:3 MAXLEN 5 IDMP p 1 * usr 8", first);
    first = redis_bench_ask(b, b->conn, "XADD views:3 IDMPAUTO p * usr 7 path /a");
    ASK("XADD views:3 IDMPAUTO p * path /a usr 7", first);
    assert_dirty_keys(2);
    ASK("XADD views:3 IDMP p 2 * usr", "-ERR wrong number");
    ASK("XADD views:3 IDMP p 2 * nothing 1", "-ERR");
    ASK("XADD views:3 IDMP p 2 * usr 7", "$");
    ASK("XADD views:3 IDMP q 1 * usr 7", "$");
    ASK("XADD views:4 IDMP p 1 * usr 7", "$");
    ASK("XADD views:3 IDMPAUTO p * usr 8 path /a", "$");
    assert_dirty_keys(6);
    ASK("XADD views:3 IDMP p 3 IDMPAUTO p * usr 7", "-ERR syntax error");
    ASK("EVAL return(redis.call('xadd',KEYS[1],'idmp','p',3,'*','usr',7)) 1 views:3", "-ERR a script cannot");
}

/* Returns the reply of a transaction with these commands. */
static const char *exec_three(const char *first, const char *second, const char *third)
{
    ASK("MULTI", "+OK");
    ASK(first, "+QUEUED");
    ASK(second, "+QUEUED");
    ASK(third, "+QUEUED");
    return redis_bench_ask(b, b->conn, "EXEC");
}

TEST_WITH(in_a_transaction_the_id_of_a_producer_stands_only_for_its_event, begin, end)
{
    static const char one[] = "XADD views:3 IDMP p 1 * usr 7", two[] = "XADD views:3 IDMP p 2 * usr 7",
                      three[] = "XADD views:3 IDMP p 3 * usr 7";
    char want[256];
    group_raise_level(b->f.group, LEVEL_WRITE_IDS);
    redis_bench_settle(b);
    ASK("SET {views:3}n 0", "+OK");
    const char *batch = exec_three(one, two, "INCR {views:3}n");
    const char *first = redis_bench_ask(b, b->conn, one), *second = redis_bench_ask(b, b->conn, two);
    snprintf(want, sizeof want, "*3\r\n%s%s:1\r\n", first, second);
    assert_string_equal(batch, want);
    snprintf(want, sizeof want, "*3\r\n%s%s:2\r\n", first, second);
    assert_string_equal(exec_three(one, two, "INCR {views:3}n"), want);
    assert_dirty_keys(3);
    batch = exec_three(three, two, three);
    const char *third = redis_bench_ask(b, b->conn, three);
    snprintf(want, sizeof want, "*3\r\n%s%s%s", third, second, third);
    assert_string_equal(batch, want);
    ASK("WB.ONCE a XADD views:3 IDMP p 3 * usr 8", third);
    assert_dirty_keys(4);
    assert_begins(exec_three(one, two, "EVAL return(1) 0"), "-ERR a transaction with a script");
}
