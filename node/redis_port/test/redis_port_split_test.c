/* Both ports while the only group of a relay_cluster splits. Node 0 leads the origin and the offshoot; plain
 * clients are at node 1, which does not hold the offshoot. The keys b, c and f stay; a, d and e go to the
 * offshoot. The database has no rows, so the offshoot begins without keys. */
#include <string.h>

#include "node/group/group_private.h"
#include "node/redis_port/parts.h"
#include "node/redis_port/test/relay_cluster.h"

#define OK "+OK\r\n"

struct world {
    struct relay_cluster c;
    struct fixture absent[RELAY_NODES]; /* the offshoot on a node without its replica */
    struct fixture offshoot;
    struct redis_bench *leader, *front;
};

static void raise_level(struct redis_bench *b)
{
    group_raise_level(b->f.group, LEVEL_SPLITS);
    redis_bench_settle(b);
}

static void init_world(struct world *w)
{
    *w = (struct world){.leader = &w->c.nodes[0], .front = &w->c.nodes[1]};
    relay_cluster_init_prepared(&w->c, raise_level);
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        fixture_init(&w->absent[i], 0, false, false);
        group_set_held(w->absent[i].group, false);
        w->c.nodes[i].offshoot = &w->absent[i];
        w->c.nodes[i].spread.groups = 2;
        w->c.nodes[i].spread.electing[1] = true;
    }
    relay_cluster_assert(&w->c, 1, "DEL f", ":0"); /* opens the session */
}

static void deinit_world(struct world *w)
{
    relay_cluster_deinit(&w->c);
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        fixture_deinit(&w->absent[i]);
    }
    if (w->offshoot.group != NULL) {
        fixture_deinit(&w->offshoot);
    }
}

#define SPLIT_TEST(name)                                                                                     \
    static void name##_body(struct world *w);                                                                \
    TEST(name)                                                                                               \
    {                                                                                                        \
        static struct world w;                                                                               \
        init_world(&w);                                                                                      \
        name##_body(&w);                                                                                     \
        deinit_world(&w);                                                                                    \
    }                                                                                                        \
    static void name##_body(struct world *w)

static void store_batches(struct fixture *f)
{
    for (unsigned i = 0; i < f->sent_n; i++) {
        db_committed(f, f->sent[i].id);
        flush_batch_deinit(&f->sent[i]);
    }
    f->sent_n = 0;
}

/* Flush, and propose the split. The origin holds all requests from now on. */
static void propose_split(struct world *w)
{
    struct fixture *f = &w->leader->f;
    const struct group_context *g = &f->group->context;
    group_want_split(f->group, &(struct group_split){.offshoot = 1, .voters = {1}, .n_voters = 1});
    for (unsigned i = 0; !group_is_in_flight(g, g->split); i++) {
        assert_true(i < 100);
        relay_cluster_commit(&w->c, UINT32_MAX);
        if (f->db_call == DB_TAKE) {
            db_taken(f, g->state.flush.last_batch);
        }
        store_batches(f);
        fixture_turn(f);
    }
}

static void tell_of_split(struct redis_bench *b)
{
    redis_port_set_size(b->port, 2, RELAY_NODES);
}

/* Only the leader learns of the split. */
static void apply_split(struct world *w)
{
    relay_cluster_commit(&w->c, UINT32_MAX);
    assert_int_equal(group_groups_known(w->leader->f.group), 2);
    tell_of_split(w->leader);
}

static void elect_offshoot(struct world *w)
{
    fixture_init_offshoot(&w->offshoot, &w->leader->f);
    w->leader->offshoot = &w->offshoot;
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        w->c.nodes[i].spread.electing[1] = false;
    }
}

/* Let all nodes learn of the split that has applied, and of the offshoot's leader. */
static void complete_split(struct world *w)
{
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        tell_of_split(&w->c.nodes[i]);
    }
    relay_cluster_settle(&w->c);
    elect_offshoot(w);
    relay_cluster_settle(&w->c);
}

static void split_at_once(struct world *w)
{
    propose_split(w);
    apply_split(w);
    complete_split(w);
}

static const struct redis_call_of_test *send_plain(struct world *w, const char *words)
{
    return redis_bench_send(w->front, w->front->conn, words);
}

static void assert_fails(const struct redis_call_of_test *call, const char *beginning)
{
    assert_true(call->done);
    assert_begins((const char *)call->reply.data, beginning);
}

/* ---- The plain port ---- */

static const char *const pipeline[] = {"INCR a", ":1\r\n", "INCR b", ":1\r\n", "MGET a b d",
    "*3\r\n$1\r\n1\r\n$1\r\n1\r\n$-1\r\n", "INCR b", ":2\r\n", "MSET a 5 b 6 d 7", OK,
    "EVAL return(redis.call('incr',KEYS[1])) 1 a", ":6\r\n", "MULTI", OK, "INCR d", "+QUEUED\r\n", "EXEC",
    "*1\r\n:8\r\n", "DEL a b e", ":2\r\n", "EXISTS a b d d", ":2\r\n", "INCR b", ":1\r\n"};
enum { PIPELINE_N = sizeof pipeline / sizeof pipeline[0] / 2 };

/* The front learns of the split after @learns_at commands, and the origin has applied it after
 * @applied_at. */
static void run_pipeline(unsigned learns_at, unsigned applied_at)
{
    static struct world w;
    const struct redis_call_of_test *calls[PIPELINE_N];
    init_world(&w);
    propose_split(&w);
    for (size_t i = 0; i <= PIPELINE_N; i++) {
        if (i == applied_at) {
            apply_split(&w);
        }
        if (i == learns_at) {
            tell_of_split(w.front);
        }
        if (i < PIPELINE_N) {
            calls[i] = send_plain(&w, pipeline[2 * i]);
        }
        if (i % 3 == learns_at % 3) {
            relay_cluster_exchange(&w.c);
        }
    }
    complete_split(&w);
    for (size_t i = 0; i < PIPELINE_N; i++) {
        assert_reply(calls[i], pipeline[2 * i + 1]);
    }
    deinit_world(&w);
}

TEST(a_pipeline_keeps_its_order_whenever_the_front_learns_of_the_split)
{
    for (unsigned applied_at = 0; applied_at <= PIPELINE_N; applied_at++) {
        for (unsigned learns_at = applied_at; learns_at <= PIPELINE_N; learns_at++) {
            run_pipeline(learns_at, applied_at);
        }
    }
}

SPLIT_TEST(a_doubtful_write_is_asked_about_in_the_origin)
{
    const struct redis_call_of_test *ran = send_plain(w, "INCR a");
    relay_cluster_exchange(&w->c);
    const struct redis_call_of_test *lost = send_plain(w, "INCR d");
    relay_cluster_break(&w->c, 1, 0);
    propose_split(w);
    apply_split(w);
    elect_offshoot(w);
    tell_of_split(w->front);
    const struct redis_call_of_test *later = send_plain(w, "INCRBY d 10");
    redis_bench_turn(w->front);
    relay_cluster_reopen(&w->c, 1, 0);
    relay_cluster_settle(&w->c);
    assert_reply(ran, ":1\r\n");
    assert_reply(lost, ":1\r\n");
    assert_reply(later, ":11\r\n");
    assert_null(state_find(group_state(w->offshoot.group), bytes_from_text("a")));
}

SPLIT_TEST(a_read_that_loads_is_not_overtaken_by_a_script_on_another_key)
{
    relay_cluster_assert(&w->c, 1, "SET b 1", OK);
    w->leader->answer_loads = false;
    const struct redis_call_of_test *read = send_plain(w, "GET a"),
                                    *script = send_plain(w, "EVAL return(redis.call('incr',KEYS[1])) 1 b");
    relay_cluster_settle(&w->c);
    assert_reply(script, ":2\r\n");
    split_at_once(w);
    assert_reply(read, "$-1\r\n");
}

/* Send @first, whose commands change nothing, and @later, which writes. The last reply of @first waits for
 * the lease, while the group splits and the leader is lost. Returns the call that is left. */
static const struct redis_call_of_test *overtake_and_split(
    struct world *w, const char *const *first, const char *later)
{
    const struct redis_call_of_test *call = NULL;
    relay_cluster_assert(&w->c, 1, "SET c 1", OK);
    w->leader->f.lease = false;
    for (; *first != NULL; first++) {
        call = send_plain(w, *first);
    }
    relay_cluster_assert(&w->c, 1, later, "");
    w->leader->f.lease = true;
    propose_split(w);
    apply_split(w);
    w->leader->spread.leader[0] = 2;
    relay_cluster_elect(&w->c, 2, 0);
    relay_cluster_inform(&w->c, 0);
    redis_bench_turn(w->leader);
    assert_false(call->done);
    return call;
}

static void follow_new_leader(struct world *w)
{
    while (relay_cluster_deliver(&w->c, 0, 1, RELAY_BACK)) {
    }
    w->front->spread.leader[0] = w->c.nodes[2].spread.leader[0] = 2;
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        tell_of_split(&w->c.nodes[i]);
    }
    relay_cluster_settle(&w->c);
}

TEST(what_has_changed_nothing_is_not_repeated_behind_a_later_write_after_a_split)
{
    static const struct {
        const char *first[4], *later, *check, *reply;
    } cases[] = {
        {{"DEL b"}, "SET b 2", "GET b", "$1\r\n2\r\n"},
        {{"GET c"}, "SET c 2", "GET c", "$1\r\n2\r\n"},
        {{"SET c 3 NX"}, "DEL c", "EXISTS c", ":0"},
        {{"SET b 3 XX"}, "SET b 2", "GET b", "$1\r\n2\r\n"},
        {{"EXPIRE b 100"}, "SET b 2", "TTL b", ":-1"},
        {{"MULTI", "DEL b", "EXEC"}, "SET b 2", "EXISTS b", ":1"},
        {{"EVAL return(redis.call('del','b')) 1 c"}, "SET b 2", "EXISTS b", ":1"},
        {{"GET b"}, "EVAL return(redis.call('incr','b')) 1 c", "GET b", "$1\r\n1\r\n"},
    };
    static struct world w;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        init_world(&w);
        const struct redis_call_of_test *call = overtake_and_split(&w, cases[i].first, cases[i].later);
        follow_new_leader(&w);
        assert_fails(call, "-TRYAGAIN ");
        relay_cluster_assert(&w.c, 1, cases[i].check, cases[i].reply);
        deinit_world(&w);
    }
}

/* Take the only frame of the leader. *@out does not borrow from the frame. */
static void take_refusal(struct world *w, struct relay_message *out)
{
    struct bench_frame *frame = list_entry(list_pop_front(&w->leader->frames), struct bench_frame, link);
    assert_true(relay_message_decode(bytes_of(frame->data, frame->len), out));
    assert_int_equal(out->kind, RELAY_NOT_RUN);
    out->user = out->versions = out->body = (struct bytes){0};
    free(frame);
}

SPLIT_TEST(a_front_of_release_0_3_is_not_told_that_the_split_has_refused_a_begun_command)
{
    overtake_and_split(w, (const char *[]){"DEL b", NULL}, "SET b 2");
    struct relay_message answer;
    take_refusal(w, &answer);
    assert_int_equal(answer.groups, 0);
    follow_new_leader(w);
}

SPLIT_TEST(a_back_of_release_0_3_is_not_believed_that_the_split_has_refused_a_command)
{
    const struct redis_call_of_test *del = overtake_and_split(w, (const char *[]){"DEL b", NULL}, "SET b 2");
    struct relay_message answer;
    take_refusal(w, &answer);
    answer.groups = 2;
    redis_lanes_on_answer(&w->front->port->front.lanes, 1, &answer);
    follow_new_leader(w);
    assert_fails(del, "-TRYAGAIN ");
}

SPLIT_TEST(a_back_that_does_not_know_the_offshoot_yet_is_a_pause)
{
    split_at_once(w);
    w->front->spread.leader[1] = 2;
    w->c.nodes[2].port->context.map.groups = w->c.nodes[2].port->front.lanes.map.groups = 1;
    const struct redis_call_of_test *read = send_plain(w, "GET a"), *write = send_plain(w, "INCR a");
    relay_cluster_settle(&w->c);
    assert_false(read->done || write->done);
    w->front->spread.leader[1] = 0;
    relay_cluster_settle(&w->c);
    assert_reply(read, "$-1\r\n");
    assert_reply(write, ":1\r\n");
}

SPLIT_TEST(commands_over_several_slots_end_with_the_split)
{
    relay_cluster_assert(&w->c, 1, "MSETNX b 1 c 1", ":1");
    propose_split(w);
    const struct redis_call_of_test *rename = send_plain(w, "RENAME b c");
    send_plain(w, "MULTI");
    send_plain(w, "INCR b");
    send_plain(w, "INCR a");
    const struct redis_call_of_test *exec = send_plain(w, "EXEC");
    relay_cluster_exchange(&w->c);
    apply_split(w);
    complete_split(w);
    assert_fails(rename, "-CROSSSLOT ");
    assert_fails(exec, "-CROSSSLOT ");
    assert_non_null(strstr((const char *)exec->reply.data, "hash tag"));
    relay_cluster_assert(&w->c, 1, "WATCH b c", "-CROSSSLOT ");
    relay_cluster_assert(&w->c, 1, "MGET a b", "*2\r\n$-1\r\n$1\r\n1\r\n");
    relay_cluster_assert(&w->c, 1, "MSETNX {a}1 1 {a}2 1", ":1");
    relay_cluster_assert(&w->c, 1, "EVAL return(redis.call('get','b')) 1 a", "-ERR ");
    relay_cluster_assert(&w->c, 1, "EVAL return(redis.call('get','b')) 0", "-ERR ");
    relay_cluster_assert(&w->c, 1, "INCRBY a x", "-ERR ");
    assert_int_equal(redis_port_cross_slot_clients(w->front->port)->refusals, 5);
}

SPLIT_TEST(a_long_delete_follows_the_split_between_its_pieces)
{
    enum { N = 2 * LIMIT_REQUEST_KEYS + 1 };
    static struct bytes args[1 + N];
    for (unsigned i = 0; i <= N; i++) {
        args[i] = bytes_from_text(i == 0 ? "DEL" : i < N ? "b" : "a");
    }
    propose_split(w);
    apply_split(w);
    elect_offshoot(w);
    relay_cluster_assert(&w->c, 0, "MSET a 1 b 1", OK);
    const struct redis_call_of_test *del = redis_bench_send_args(w->front, w->front->conn, args, 1 + N);
    tell_of_split(w->front);
    relay_cluster_settle(&w->c);
    assert_reply(del, ":2\r\n");
}

/* Send @words at a front that has not heard of the split, while a is in the offshoot and b in the origin. */
static const struct redis_call_of_test *ask_outdated_front(struct world *w, const char *words)
{
    propose_split(w);
    apply_split(w);
    elect_offshoot(w);
    relay_cluster_assert(&w->c, 0, "MSET a 1 b 1", OK);
    const struct redis_call_of_test *call = send_plain(w, words);
    relay_cluster_settle(&w->c);
    assert_false(call->done);
    tell_of_split(w->front);
    relay_cluster_settle(&w->c);
    return call;
}

SPLIT_TEST(keys_covers_the_offshoot)
{
    assert_reply(ask_outdated_front(w, "KEYS *"), "*2\r\n$1\r\nb\r\n$1\r\na\r\n");
}

SPLIT_TEST(dbsize_covers_the_offshoot)
{
    assert_reply(ask_outdated_front(w, "DBSIZE"), ":2\r\n");
}

SPLIT_TEST(flushdb_covers_the_offshoot)
{
    assert_reply(ask_outdated_front(w, "FLUSHDB"), OK);
    relay_cluster_assert(&w->c, 1, "EXISTS a b", ":0");
}

SPLIT_TEST(waitflush_waits_for_the_offshoot)
{
    const struct redis_call_of_test *wait = ask_outdated_front(w, "WB.WAITFLUSH a 4000");
    assert_false(wait->done);
    store_batches(&w->offshoot);
    relay_cluster_settle(&w->c);
    assert_reply(wait, ":1\r\n");
}

/* Continue a scan on @conn of @b from *@cursor, and add the one-letter keys to @found. */
static void scan_step(struct world *w, struct redis_bench *b, void *conn, uint64_t *cursor, char *found)
{
    char words[64];
    snprintf(words, sizeof words, "SCAN %llu COUNT 1", (unsigned long long)*cursor);
    const struct redis_call_of_test *call = redis_bench_send(b, conn, words);
    relay_cluster_settle(&w->c);
    assert_fails(call, "*2\r\n$");
    char *at = strchr(strchr((char *)call->reply.data, '$'), '\n');
    *cursor = strtoull(at + 1, &at, 10);
    while ((at = strstr(at + 1, "$1\r\n")) != NULL) {
        found[at[4] - 'a'] = at[4];
    }
}

static void scan_across_split(struct world *w, struct redis_bench *b, void *conn)
{
    char found[] = "......";
    uint64_t cursor = 0;
    relay_cluster_assert(&w->c, 1, "MSET b 1 c 1 f 1", OK);
    scan_step(w, b, conn, &cursor, found);
    assert_int_not_equal(cursor, 0);
    split_at_once(w);
    relay_cluster_assert(&w->c, 1, "MSET a 1 b 2 c 2 d 1 e 1 f 2", OK); /* in place of the database's rows */
    while (cursor != 0) {
        scan_step(w, b, conn, &cursor, found);
    }
    assert_string_equal(found, "abcdef");
}

SPLIT_TEST(a_plain_scan_goes_on_into_the_offshoot)
{
    scan_across_split(w, w->front, w->front->conn);
}

SPLIT_TEST(a_front_without_the_group_learns_how_many_results_a_session_may_keep)
{
    split_at_once(w);
    const struct redis_call_of_test *incr = send_plain(w, "INCR a");
    uint64_t told = 0;
    for (unsigned i = 0; i < 20 && !incr->done; i++) {
        redis_bench_turn(w->front);
        while (relay_cluster_deliver(&w->c, 1, 0, RELAY_FRONT)) {
        }
        redis_bench_turn(w->leader);
        if (!list_empty(&w->leader->frames)) {
            const struct bench_frame *frame = list_entry(w->leader->frames.next, struct bench_frame, link);
            struct relay_message answer;
            assert_true(relay_message_decode(bytes_of(frame->data, frame->len), &answer));
            told = answer.results_max;
            relay_cluster_deliver(&w->c, 0, 1, RELAY_BACK);
        }
    }
    assert_reply(incr, ":1\r\n");
    assert_int_not_equal(told, 0);
    assert_int_equal(told, redis_session_results_max(w->offshoot.group));
}

/* ---- Clients that a split would break ---- */

static unsigned list_clients(struct world *w, uint64_t later_ms, const char *first)
{
    struct arena arena;
    char *texts[RECENT_CLIENTS_MAX];
    arena_init(&arena);
    unsigned n = recent_clients_list(
        redis_port_cross_slot_clients(w->front->port), w->front->f.now_ms + later_ms, &arena, texts);
    if (first != NULL) {
        assert_string_equal(texts[0], first);
    }
    arena_deinit(&arena);
    return n;
}

SPLIT_TEST(only_commands_that_need_one_group_name_their_client)
{
    static const char *const harmless[] = {"MSET a 1 b 1", "MGET a b", "DEL a b", "MSETNX {a}1 1 {a}2 1",
        "EVAL return(redis.call('get','{a}1')) 1 a", "EVAL return(1) 0"};
    static const char *const broken[] = {"MSETNX a 1 b 1", "WATCH a b", "SUNIONSTORE s t",
        "EVAL return(redis.call('get','b')) 1 a", "EVAL return(redis.call('get','b')) 0"};
    for (size_t i = 0; i < sizeof harmless / sizeof harmless[0]; i++) {
        relay_cluster_assert(&w->c, 1, harmless[i], "");
    }
    assert_int_equal(list_clients(w, 0, NULL), 0);
    for (unsigned i = 0; i < 2 * RECENT_CLIENTS_MAX; i++) {
        char words[32];
        snprintf(words, sizeof words, "CLIENT SETNAME n%u", i);
        relay_cluster_assert(&w->c, 1, words, OK);
        relay_cluster_assert(&w->c, 1, broken[i % 5], "");
        relay_cluster_assert(&w->c, 1, broken[i % 5], "");
        if (i < RECENT_CLIENTS_MAX) {
            assert_int_equal(list_clients(w, 0, "127.0.0.1 (user default, name n0)"), i + 1);
        }
    }
    assert_int_equal(list_clients(w, 0, "127.0.0.1 (user default, name n8)"), RECENT_CLIENTS_MAX);
    assert_int_equal(list_clients(w, RECENT_CLIENT_MS, NULL), 0);
}

/* ---- The cluster port ---- */

SPLIT_TEST(held_commands_wait_for_the_leader_of_the_offshoot)
{
    void *conn = redis_bench_connect(w->leader, 9);
    propose_split(w);
    const struct redis_call_of_test *first = redis_bench_send(w->leader, conn, "INCR a"),
                                    *stays = redis_bench_send(w->leader, conn, "SET b 1");
    redis_bench_turn(w->leader);
    apply_split(w);
    const struct redis_call_of_test *second = redis_bench_send(w->leader, conn, "INCR a");
    relay_cluster_settle(&w->c);
    assert_reply(stays, OK);
    assert_false(first->done || second->done);
    elect_offshoot(w);
    relay_cluster_settle(&w->c);
    assert_reply(first, ":1\r\n");
    assert_reply(second, ":2\r\n");
    redis_bench_disconnect(w->leader, conn);
}

SPLIT_TEST(a_held_command_is_redirected_to_the_leader_of_the_offshoot)
{
    void *conn = redis_bench_connect(w->leader, 9);
    propose_split(w);
    const struct redis_call_of_test *get = redis_bench_send(w->leader, conn, "GET a");
    redis_bench_turn(w->leader);
    apply_split(w);
    w->leader->spread.electing[1] = false;
    w->leader->spread.leader[1] = 2;
    redis_bench_turn(w->leader);
    assert_reply(get, "-MOVED 15495 10.0.0.3:7003\r\n");
    redis_bench_disconnect(w->leader, conn);
}

SPLIT_TEST(a_node_without_the_group_redirects_reads_and_ends_listings)
{
    w->front->spread.leader[0] = 1; /* the client connects while it takes this node for the master */
    redis_bench_turn(w->front);
    void *conn = redis_bench_connect(w->front, 9);
    w->front->spread.leader[0] = 0;
    propose_split(w);
    apply_split(w);
    tell_of_split(w->front);
    relay_cluster_catch_up(&w->c, 1);
    assert_string_equal(redis_bench_ask(w->front, conn, "READONLY"), OK);
    const struct redis_call_of_test *get = redis_bench_send(w->front, conn, "GET a");
    redis_bench_settle(w->front);
    assert_false(get->done);
    w->front->spread.electing[1] = false;
    redis_bench_turn(w->front);
    assert_reply(get, "-MOVED 15495 10.0.0.1:7001\r\n");
    w->front->spread.leader[1] = 2;
    const struct redis_call_of_test *keys = redis_bench_send(w->front, conn, "KEYS *");
    relay_cluster_settle(&w->c);
    assert_fails(keys, "-ERR some keys have moved to another node");
    redis_bench_disconnect(w->front, conn);
}

SPLIT_TEST(a_scan_of_the_cluster_port_goes_on_into_the_offshoot)
{
    void *conn = redis_bench_connect(w->leader, 9);
    scan_across_split(w, w->leader, conn);
    redis_bench_disconnect(w->leader, conn);
}

SPLIT_TEST(flushdb_of_the_cluster_port_reports_an_offshoot_on_another_node)
{
    void *conn = redis_bench_connect(w->leader, 9);
    relay_cluster_assert(&w->c, 1, "MSET a 1 b 1", OK);
    const struct redis_call_of_test *flush = redis_bench_send(w->leader, conn, "FLUSHDB");
    redis_bench_turn(w->leader); /* lists the keys */
    propose_split(w);
    redis_bench_turn(w->leader);
    apply_split(w);
    w->leader->spread.electing[1] = false;
    w->leader->spread.leader[1] = 2;
    relay_cluster_settle(&w->c);
    assert_reply(flush, "-MOVED 8192 10.0.0.3:7003\r\n");
    assert_string_equal(redis_bench_ask(w->leader, conn, "EXISTS b"), ":0\r\n");
    redis_bench_disconnect(w->leader, conn);
}
