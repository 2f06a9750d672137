#include "node/redis_port/test/redis_port_test_help.h"

#include <string.h>

#include "node/redis_port/parts.h"
#include "proto/base/alloc.h"

/* ---- A fake server ---- */

void resp_reply(struct resp_request *request)
{
    struct redis_call_of_test *call = list_entry(request, struct redis_call_of_test, request);
    assert_false(call->done); /* exactly once */
    call->done = true;
    call->close_after = request->close_after;
    buf_append_u8(&request->reply, 0);
    buf_move(&call->reply, &request->reply);
    arena_deinit(&request->arena); /* so that a later use of the request is detected */
}

void resp_server_each(const struct resp_server *server,
    void (*visit)(void *data, const struct resp_conn_info *info), void *data)
{
}

void resp_conn_push(struct resp_conn *conn, struct bytes frames)
{
    fail_msg("the bench has no sockets");
}

void resp_conn_close(struct resp_conn *conn, bool after_replies)
{
    CHECK(!"resp_server_each visits no connection");
}

/* ---- A fake node ---- */

static struct group *group_of(void *data, uint32_t group)
{
    const struct redis_bench *b = data;
    return group == 1 && b->offshoot != NULL ? b->offshoot->group : b->f.group;
}

static int leader_of(void *data, uint32_t group)
{
    const struct redis_bench *b = data;
    if (b->spread.groups > 0) {
        return b->spread.electing[group] ? -1 : (int)b->spread.leader[group];
    }
    return b->leader_known ? (int)b->leader : -1;
}

static uint64_t term_of(void *data, uint32_t group)
{
    return 1;
}

static uint64_t now_us(void *data)
{
    struct redis_bench *b = data;
    b->clock_readings++;
    return b->f.now_ms * 1000;
}

static uint64_t leader_id_of(void *data, uint32_t group)
{
    int leader = leader_of(data, group);
    return leader < 0 ? 0 : (uint64_t)leader + 1;
}

static enum relay_state relay_state_of(void *data, uint64_t node_id)
{
    return ((struct redis_bench *)data)->relay_states[node_id - 1];
}

static void relay_send(
    void *data, uint64_t node_id, enum relay_side side, struct bytes head, struct bytes body)
{
    struct redis_bench *b = data;
    struct bench_frame *frame = xmalloc(sizeof *frame + head.len + body.len);
    *frame = (struct bench_frame){.node_id = node_id, .side = side, .len = head.len + body.len};
    memcpy(frame->data, head.data, head.len);
    if (body.len > 0) {
        memcpy(frame->data + head.len, body.data, body.len);
    }
    list_push_back(&b->frames, &frame->link);
}

static size_t relay_unsent_bytes(void *data, uint64_t node_id, enum relay_side side)
{
    return ((struct redis_bench *)data)->unsent_bytes;
}

static bool client_has_room(void *data, const struct resp_request *request)
{
    return request->client == NULL || request->client != ((struct redis_bench *)data)->unread_conn;
}

static void view(void *data, struct redis_node_view *out)
{
    static unsigned leaders[4];
    static bool known[4];
    struct redis_bench *b = data;
    for (uint32_t i = 0; i < 4; i++) {
        leaders[i] = b->spread.groups > 0 ? b->spread.leader[i] : b->leader;
        known[i] = leader_of(b, i) >= 0;
    }
    uint32_t groups = b->spread.groups > 0 ? b->spread.groups : 1;
    *out = (struct redis_node_view){.nodes = b->nodes,
        .n_nodes = 3,
        .self = b->self,
        .map = b->offshoot != NULL ? b->port->context.map : (struct slot_map){groups, groups},
        .leader = leaders,
        .leader_known = known,
        .cluster_name = "test",
        .version = "1.2.3",
        .now_us = b->wall_ms * 1000,
        .commands_total = b->calls_n,
        .run_id = "",
        .config_file = "",
        .data_dir = ""};
}

static bool can_run_level(void *data, uint64_t node_id, uint32_t level)
{
    return !((const struct redis_bench *)data)->peers_are_old;
}

static const struct redis_port_ops ops = {.group = group_of,
    .view = view,
    .leader = leader_of,
    .term = term_of,
    .now_us = now_us,
    .leader_id = leader_id_of,
    .relay_state = relay_state_of,
    .relay_send = relay_send,
    .relay_unsent_bytes = relay_unsent_bytes,
    .client_has_room = client_has_room,
    .can_run_level = can_run_level};

void redis_bench_init(struct redis_bench *b, uint32_t group_count)
{
    redis_bench_init_node(b, group_count, 0);
}

void redis_bench_init_node(struct redis_bench *b, uint32_t group_count, unsigned self)
{
    *b = (struct redis_bench){.self = self, .leader_known = true, .answer_loads = true};
    for (unsigned i = 0; i < 3; i++) {
        b->nodes[i] = (struct redis_view_node){.port = 7001 + i, .heard = true};
        snprintf(b->nodes[i].host, sizeof b->nodes[i].host, "10.0.0.%u", i + 1);
    }
    list_init(&b->frames);
    b->slow_log =
        (struct slow_log){.map = {group_count, group_count}, .threshold_us = SLOWLOG_MS * UINT64_C(1000)};
    fixture_init(&b->f, 0, false, true);
    struct redis_port_config config = {.ops = &ops,
        .data = b,
        .node_id = self + 1,
        .group_count = group_count,
        .request_timeout_ms = TIMEOUT_MS,
        .leader_wait_ms = LEADER_WAIT_MS,
        .slowlog_ms = SLOWLOG_MS,
        .slow_log = &b->slow_log,
        .script_ms = SCRIPT_MS,
        .client_bytes = 16 * 1024,
        .round_bytes = REDIS_ROUND_BYTES,
        .random_seed = 42};
    b->port = redis_port_create(&config);
    b->conn = redis_bench_connect(b, 7);
    redis_bench_turn(b);
}

void redis_bench_deinit(struct redis_bench *b)
{
    redis_port_stop(b->port);
    redis_bench_disconnect(b, b->conn);
    fixture_depose(&b->f);
    redis_bench_forget(b);
    redis_port_destroy(b->port);
    fixture_deinit(&b->f);
    list_for_each (it, next, &b->frames) {
        free(list_entry(it, struct bench_frame, link));
    }
}

void *redis_bench_connect(struct redis_bench *b, uint64_t id)
{
    return redis_port_on_open(b->port, NULL, id, "127.0.0.1:5000", "127.0.0.1:7001");
}

void redis_bench_disconnect(struct redis_bench *b, void *conn)
{
    for (unsigned i = 0; i < b->calls_n; i++) {
        if (!b->calls[i]->done && b->calls[i]->request.client == conn) {
            b->calls[i]->request.client = NULL;
        }
    }
    redis_port_on_close(b->port, conn);
}

/* ---- Sending commands ---- */

struct redis_call_of_test *redis_bench_send_args(
    struct redis_bench *b, void *conn, const struct bytes *args, uint32_t n)
{
    assert_true(b->calls_n < CALLS_MAX);
    struct redis_call_of_test *call = b->calls[b->calls_n++] = xcalloc(1, sizeof *call);
    struct resp_request *request = &call->request;
    arena_init(&request->arena);
    buf_init(&request->reply);
    request->n = n;
    request->args = arena_alloc(&request->arena, n * sizeof *request->args);
    for (uint32_t i = 0; i < n; i++) {
        uint8_t *copy = arena_alloc(&request->arena, args[i].len + 1);
        memcpy(copy, args[i].data, args[i].len);
        request->args[i] = bytes_of(copy, args[i].len);
    }
    request->client = conn;
    request->gate = &call->gate;
    request->received_ms = b->f.now_ms;
    request->received_us = (b->f.now_ms - b->age_ms) * 1000;
    redis_port_on_request(b->port, request);
    return call;
}

struct redis_call_of_test *redis_bench_send(struct redis_bench *b, void *conn, const char *words)
{
    struct bytes args[32];
    uint32_t n = 0;
    for (const char *at = words; at != NULL; n++) {
        const char *space = strchr(at, ' ');
        assert_true(n < 32);
        args[n] = bytes_of(at, space == NULL ? strlen(at) : (size_t)(space - at));
        at = space == NULL ? NULL : space + 1;
    }
    return redis_bench_send_args(b, conn, args, n);
}

static void answer_loads(struct fixture *f, unsigned loads_before)
{
    uint64_t last_batch = group_state(f->group)->flush.last_batch;
    if (f->loads > loads_before) {
        loader_answer(f, NULL, NULL, last_batch);
    }
    loader_answer_pages(f, &(struct load_result){.fence_found = true, .last_batch = last_batch});
}

/* A turn as in node.c, followed by the results of the loads. */
void redis_bench_turn(struct redis_bench *b)
{
    unsigned loads = b->f.loads;
    redis_port_answer_early(b->port);
    redis_port_turn(b->port, b->f.now_ms);
    fixture_turn(&b->f);
    if (b->offshoot != NULL) {
        unsigned offshoot_loads = b->offshoot->loads;
        fixture_pass(b->offshoot, b->f.now_ms - b->offshoot->now_ms);
        fixture_commit(b->offshoot, UINT32_MAX);
        answer_loads(b->offshoot, offshoot_loads);
    }
    redis_port_end_turn(b->port);
    if (b->answer_loads) {
        answer_loads(&b->f, loads);
    }
}

void redis_bench_settle(struct redis_bench *b)
{
    for (int i = 0; i < 6; i++) {
        redis_bench_turn(b);
        fixture_commit(&b->f, UINT32_MAX);
    }
}

void redis_bench_pass(struct redis_bench *b, uint64_t ms)
{
    b->f.now_ms += ms;
    redis_bench_turn(b);
}

void redis_bench_forget(struct redis_bench *b)
{
    for (unsigned i = 0; i < b->calls_n; i++) {
        struct redis_call_of_test *call = b->calls[i];
        assert_true(call->done);
        buf_deinit(&call->reply);
        free(call);
    }
    b->calls_n = 0;
}

const char *redis_bench_ask(struct redis_bench *b, void *conn, const char *words)
{
    const struct redis_call_of_test *call = redis_bench_send(b, conn, words);
    redis_bench_settle(b);
    if (!call->done) {
        fail_msg("no reply to: %s", words);
    }
    return (const char *)call->reply.data;
}

void assert_asked(struct redis_bench *b, const char *words, const char *reply)
{
    const char *got = redis_bench_ask(b, b->conn, words);
    if (strcmp(got, reply) != 0) {
        fail_msg("%s: got \"%s\", not \"%s\"", words, got, reply);
    }
}

void assert_transcript(struct redis_bench *b, const char *const *lines)
{
    for (; *lines != NULL; lines += 2) {
        assert_asked(b, lines[0], lines[1]);
    }
}

void assert_reply(const struct redis_call_of_test *call, const char *reply)
{
    assert_true(call->done);
    assert_string_equal((const char *)call->reply.data, reply);
}

void assert_begins(const char *reply, const char *with)
{
    if (strncmp(reply, with, strlen(with)) != 0) {
        fail_msg("\"%s\" does not begin with \"%s\"", reply, with);
    }
}
