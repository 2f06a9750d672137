/* Requests of operators at the client port, with a fake group and a fake server: how a message becomes a
 * group request, how its result becomes a response, and what is rejected before it reaches the group. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/client_port/client_port.h"
#include "node/client_port/client_port_admin.h"
#include "node/group/admin/group_admin.h"
#include "proto/pb.h"
#include "proto/slot.h"
#include "proto/test/test.h"

enum { GROUPS = 3, TAG = 0xbeef, RECEIVED_MS = 1000 };

/* One pending request, with what rpc_reply and group_submit received. */
struct bench {
    struct client_port port;
    struct rpc_request rpc;
    Wbrpc__Response *answer;
    size_t answer_bytes;
    struct group_request *submitted;
    uint32_t group;
    unsigned connections;
};
static struct bench *bench; /* rpc_reply and group_submit have no parameter for the test's data */

void rpc_reply(struct rpc_request *request, Wbrpc__Response *response)
{
    struct buf packed;
    buf_init(&packed);
    assert_null(bench->answer); /* exactly once */
    response->id = request->msg->id;
    pb_pack(&response->base, &packed);
    arena_deinit(&request->arena);
    bench->answer_bytes = packed.len;
    bench->answer = wbrpc__response__unpack(NULL, packed.len, packed.data);
    assert_non_null(bench->answer);
    buf_deinit(&packed);
}

void group_submit(struct group *g, struct group_request *request)
{
    assert_null(bench->submitted);
    bench->submitted = request;
}

/* The real ones would link the whole group. */
bool group_leads(const struct group *g)
{
    return true;
}

uint32_t group_cursor_epoch(const struct group *g)
{
    return 0;
}

uint32_t group_groups_known(const struct group *g)
{
    return GROUPS;
}

bool group_identity(const struct group *g, struct flush_identity *out)
{
    return false;
}

void group_admin_init(struct group_admin *a)
{
    *a = (struct group_admin){.n = 0};
    buf_init(&a->names);
}

void group_admin_deinit(struct group_admin *a)
{
    for (uint32_t i = 0; i < a->n_results; i++) {
        free(a->results[i].message);
        value_unref(a->results[i].value);
    }
    free(a->results);
    free(a->differences);
    buf_deinit(&a->names);
}

static struct group *group_of(void *data, uint32_t group)
{
    ((struct bench *)data)->group = group;
    return NULL;
}

static const char *leader_of(void *data, uint32_t group)
{
    return group == 2 ? "h2:7101" : NULL;
}

static void set_connections(void *data, unsigned connections)
{
    ((struct bench *)data)->connections = connections;
}

static const struct client_port_ops ops = {
    .group = group_of, .leader_address = leader_of, .set_database_connections = set_connections};
static const struct client_port_ops ops_fixed = {.group = group_of, .leader_address = leader_of};

static void forget_answer(void)
{
    if (bench->answer != NULL) {
        wbrpc__response__free_unpacked(bench->answer, NULL);
    }
    bench->answer = NULL;
    bench->submitted = NULL;
}

static int set_up(void **state)
{
    static const struct slot_map map = {GROUPS, GROUPS};
    static const struct cluster_nodes none;
    bench = calloc(1, sizeof *bench);
    bench->port =
        (struct client_port){.ops = &ops, .data = bench, .slot_map = &map, .list = &none, .scan_tag = TAG};
    return 0;
}

static int tear_down(void **state)
{
    forget_answer();
    free(bench);
    return 0;
}

static void give(Wbrpc__Request__OpCase op, void *message)
{
    Wbrpc__Request request = WBRPC__REQUEST__INIT;
    struct buf packed;
    buf_init(&packed);
    forget_answer();
    request.id = 42;
    request.has_deadline_ms = 1;
    request.deadline_ms = 500;
    request.has_groups_known = 1;
    request.groups_known = GROUPS;
    request.op_case = op;
    request.get = message; /* the members of the union are all pointers */
    pb_pack(&request.base, &packed);
    bench->rpc = (struct rpc_request){.conn_id = 7, .received_ms = RECEIVED_MS};
    arena_init(&bench->rpc.arena);
    bench->rpc.msg =
        (const Wbrpc__Request *)pb_unpack(&wbrpc__request__descriptor, buf_bytes(&packed), &bench->rpc.arena);
    assert_non_null(bench->rpc.msg);
    buf_deinit(&packed);
    client_port_on_request(&bench->port, &bench->rpc);
}
#define GIVE(op, message) give(WBRPC__REQUEST__OP_##op, message)

/* Return the request that was submitted, which must be of @kind. */
static struct group_admin *submitted(enum group_admin_kind kind)
{
    assert_null(bench->answer);
    assert_non_null(bench->submitted);
    const struct group_request *r = bench->submitted;
    assert_int_equal(r->op, GROUP_ADMIN);
    assert_true(r->conn_id == 7 && r->deadline_ms == RECEIVED_MS + 500 && r->n == 0 && !r->stale);
    assert_int_equal(r->admin->kind, kind);
    return r->admin;
}

static const Wbrpc__Response *finish(enum status status)
{
    bench->submitted->status = status;
    bench->submitted->done(bench->submitted);
    assert_non_null(bench->answer);
    assert_int_equal(bench->answer->status, status);
    assert_int_equal(bench->answer->group, bench->group);
    return bench->answer;
}

static void assert_refused(enum status status, const char *words)
{
    assert_null(bench->submitted);
    assert_non_null(bench->answer);
    assert_int_equal(bench->answer->status, status);
    assert_non_null(bench->answer->message);
    assert_non_null(strstr(bench->answer->message, words));
}

static ProtobufCBinaryData text(const char *s)
{
    return pb_borrow(bytes_from_text(s));
}

static uint32_t group_of_key(const char *key)
{
    return slot_group(slot_of(bytes_from_text(key)), GROUPS);
}

static bool is(ProtobufCBinaryData data, const char *want)
{
    return bytes_equal(pb_bytes(data), bytes_from_text(want));
}

/* ---- key_status ---- */

TEST_WITH(key_status_has_all_fields_or_only_that_the_key_is_not_in_memory, set_up, tear_down)
{
    ProtobufCBinaryData keys[] = {text("{t}1"), text("{t}2"), text("{t}3")};
    Wbrpc__Keys msg = WBRPC__KEYS__INIT;
    msg.keys = keys;
    msg.n_keys = 3;
    GIVE(KEY_STATUS, &msg);
    struct group_admin *a = submitted(ADMIN_KEY_STATUS);
    assert_int_equal(bench->group, group_of_key("{t}1"));
    assert_int_equal(a->n, 3);
    assert_true(bytes_equal(a->keys[2], bytes_from_text("{t}3")));
    a->n_results = 3;
    a->results = calloc(3, sizeof *a->results);
    a->results[0] = (struct admin_key){.key = a->keys[0],
        .in_memory = true,
        .present = true,
        .queued = true,
        .version = 9,
        .length = 4,
        .expires_at_ms = 5,
        .dirty_index = 6,
        .dirty_ms = 7,
        .in_flight = 8};
    a->results[1] = (struct admin_key){.key = a->keys[1],
        .in_memory = true,
        .quarantined = true,
        .deleted = true,
        .version = 3,
        .refused_version = 2,
        .attempts = 4,
        .since_ms = 50,
        .refused_ms = 40,
        .retry_in_ms = 30,
        .dirty_index = 1,
        .sqlstate = "23514",
        .message = strdup("no")};
    a->results[2] = (struct admin_key){.key = a->keys[2], .version = 1};
    const Wbrpc__Response *answer = finish(STATUS_OK);
    assert_int_equal(answer->n_key_states, 3);
    const Wbrpc__KeyState *k = answer->key_states[0];
    assert_true(k->in_memory && k->present && k->queued && k->version == 9 && k->length == 4);
    assert_true(k->expires_at_ms == 5 && k->dirty_index == 6 && k->dirty_ms == 7 && k->in_flight == 8);
    assert_true(k->has_evictable && !k->evictable && !k->has_flushed_in && k->quarantined == NULL);
    k = answer->key_states[1];
    assert_true(k->in_memory && k->has_present && !k->present && !k->has_in_flight);
    assert_non_null(k->quarantined);
    const Wbrpc__QuarantinedKey *q = k->quarantined;
    assert_true(is(q->key, "{t}2") && q->version == 3 && q->refused_version == 2 && q->attempts == 4);
    assert_true(q->since_ms == 50 && q->refused_ms == 40 && q->retry_in_ms == 30 && q->deleted);
    assert_string_equal(q->sqlstate, "23514");
    assert_string_equal(q->message, "no");
    k = answer->key_states[2];
    assert_false(k->in_memory || k->has_present || k->has_version || k->has_queued || k->has_evictable);
}

/* ---- quarantine ---- */

TEST_WITH(quarantine_list_ends_before_the_frame_is_full, set_up, tear_down)
{
    enum { ROWS = 10, VALUE = 1024 * 1024 };
    static char big[VALUE];
    Wbrpc__Quarantine msg = WBRPC__QUARANTINE__INIT;
    msg.group = 1;
    msg.has_skip = msg.has_values = msg.values = msg.has_count = 1;
    msg.skip = 20;
    msg.count = 5000;
    GIVE(QUARANTINE, &msg);
    struct group_admin *a = submitted(ADMIN_QUARANTINE_LIST);
    assert_true(a->skip == 20 && a->count == 1000 && a->values && a->n == 0 && bench->group == 1);
    a->total = 77;
    a->n_results = ROWS;
    a->results = calloc(ROWS, sizeof *a->results);
    for (unsigned i = 0; i < ROWS; i++) {
        a->results[i] = (struct admin_key){.key = bytes_of(big, LIMIT_KEY_BYTES),
            .in_memory = true,
            .present = true,
            .quarantined = true,
            .sqlstate = "22003",
            .message = strdup("out of range"),
            .value = value_create(bytes_of(big, VALUE))};
    }
    const Wbrpc__Response *answer = finish(STATUS_OK);
    assert_int_equal(answer->quarantine->total, 77);
    assert_int_equal(answer->quarantine->n_keys, 3);
    assert_true(bench->answer_bytes <= LIMIT_FRAME_BYTES);
    assert_int_equal(answer->quarantine->keys[0]->value.len, VALUE);
    assert_false(answer->quarantine->keys[0]->deleted);
}

TEST_WITH(quarantine_retry_and_drop_return_the_number_of_keys, set_up, tear_down)
{
    ProtobufCBinaryData keys[] = {text("{t}1"), text("{t}2")};
    Wbrpc__Quarantine msg = WBRPC__QUARANTINE__INIT;
    msg.group = group_of_key("{t}1");
    msg.has_action = 1;
    msg.keys = keys;
    msg.n_keys = 2;
    Wbrpc__QuarantineAction actions[] = {WBRPC__QUARANTINE_ACTION__RETRY, WBRPC__QUARANTINE_ACTION__DROP};
    enum group_admin_kind kinds[] = {ADMIN_QUARANTINE_RETRY, ADMIN_QUARANTINE_DROP};
    for (int i = 0; i < 2; i++) {
        msg.action = actions[i];
        GIVE(QUARANTINE, &msg);
        struct group_admin *a = submitted(kinds[i]);
        assert_true(a->n == 2 && bytes_equal(a->keys[1], bytes_from_text("{t}2")));
        a->total = 2;
        const Wbrpc__Response *answer = finish(STATUS_OK);
        assert_true(answer->quarantine->total == 2 && answer->quarantine->n_keys == 0);
    }
    msg.n_keys = 0; /* all of them */
    msg.action = WBRPC__QUARANTINE_ACTION__RETRY;
    GIVE(QUARANTINE, &msg);
    assert_int_equal(submitted(ADMIN_QUARANTINE_RETRY)->n, 0);
    finish(STATUS_OK);
}

TEST_WITH(invalid_quarantine_requests_are_rejected, set_up, tear_down)
{
    static ProtobufCBinaryData keys[LIMIT_REQUEST_KEYS + 1];
    Wbrpc__Quarantine msg = WBRPC__QUARANTINE__INIT;
    msg.has_action = 1;
    msg.action = WBRPC__QUARANTINE_ACTION__DROP;
    GIVE(QUARANTINE, &msg);
    assert_refused(STATUS_INVALID, "1 to 256 keys");
    for (unsigned i = 0; i <= LIMIT_REQUEST_KEYS; i++) {
        keys[i] = text("{t}1");
    }
    msg.group = group_of_key("{t}1");
    msg.keys = keys;
    msg.n_keys = 257;
    GIVE(QUARANTINE, &msg);
    assert_refused(STATUS_INVALID, "1 to 256 keys");
    msg.n_keys = 256;
    GIVE(QUARANTINE, &msg);
    submitted(ADMIN_QUARANTINE_DROP);
    finish(STATUS_OK);
    msg.action = WBRPC__QUARANTINE_ACTION__LIST;
    msg.n_keys = LIMIT_REQUEST_KEYS + 1;
    GIVE(QUARANTINE, &msg);
    assert_refused(STATUS_INVALID, "1 to 4096");
    msg.n_keys = 1;
    msg.group = (msg.group + 1) % GROUPS;
    GIVE(QUARANTINE, &msg);
    assert_refused(STATUS_CROSS_GROUP, "another group");
    msg.group = GROUPS;
    GIVE(QUARANTINE, &msg);
    assert_refused(STATUS_INVALID, "no such group");
    msg.group = 0;
    msg.action = (Wbrpc__QuarantineAction)99;
    GIVE(QUARANTINE, &msg);
    assert_refused(STATUS_INVALID, "no such action");
}

/* ---- flush_control ---- */

TEST_WITH(flush_settings_can_be_set_separately, set_up, tear_down)
{
    Wbrpc__FlushSettings set = WBRPC__FLUSH_SETTINGS__INIT;
    Wbrpc__FlushControl msg = WBRPC__FLUSH_CONTROL__INIT;
    msg.group = 2;
    GIVE(FLUSH_CONTROL, &msg);
    struct group_admin *a = submitted(ADMIN_CONTROL);
    assert_false(a->set || a->reset || a->acknowledge_loss || a->has_paused);
    finish(STATUS_OK);

    msg.set = &set;
    msg.has_reset = msg.reset = msg.has_acknowledge_loss = msg.acknowledge_loss = 1;
    set.has_batch_bytes = set.has_rows_per_second = 1;
    set.batch_bytes = UINT64_C(1) << 40;
    GIVE(FLUSH_CONTROL, &msg);
    a = submitted(ADMIN_CONTROL);
    assert_true(a->set && a->reset && a->acknowledge_loss && !a->has_paused);
    assert_true(a->control.has_batch_bytes && a->control.batch_bytes == UINT64_C(1) << 40);
    assert_true(a->control.has_rows_per_second && a->control.rows_per_second == 0);
    assert_false(a->control.has_batch_rows || a->control.has_age_ms);
    a->settings = (struct flush_settings){.age_ms = 500, .batch_rows = 100, .batch_bytes = 4096};
    a->rows_per_second = 12;
    a->now = (struct state_control){.paused = true, .has_age_ms = true, .age_ms = 500};
    a->acknowledged = 31;
    const Wbrpc__FlushControlReply *reply = finish(STATUS_OK)->flush_control;
    const Wbrpc__FlushSettings *now = reply->settings;
    assert_true(now->has_paused && now->paused && now->age_ms == 500 && now->batch_rows == 100);
    assert_true(now->batch_bytes == 4096 && now->rows_per_second == 12 && now->has_rows_per_second);
    assert_true(reply->set->has_age_ms && reply->set->age_ms == 500 && !reply->set->has_batch_rows);
    assert_true(reply->set->paused && !reply->set->has_rows_per_second && !reply->set->has_batch_bytes);
    assert_int_equal(reply->acknowledged, 31);

    set = (Wbrpc__FlushSettings)WBRPC__FLUSH_SETTINGS__INIT;
    set.has_paused = set.has_batch_rows = set.has_age_ms = 1;
    set.batch_rows = 7;
    GIVE(FLUSH_CONTROL, &msg);
    a = submitted(ADMIN_CONTROL);
    assert_true(a->has_paused && !a->control.paused && a->control.batch_rows == 7 && a->control.has_age_ms);
    const Wbrpc__Response *answer = finish(STATUS_INVALID);
    assert_true(answer->flush_control == NULL);
    msg.group = GROUPS;
    GIVE(FLUSH_CONTROL, &msg);
    assert_refused(STATUS_INVALID, "no such group");
}

/* ---- verify ---- */

TEST_WITH(verify_accepts_only_cursors_of_this_node, set_up, tear_down)
{
    Wbrpc__Verify msg = WBRPC__VERIFY__INIT;
    msg.group = 1;
    msg.has_count = msg.has_one_in = msg.has_prefix = 1;
    msg.count = UINT32_MAX;
    msg.prefix = text("p");
    GIVE(VERIFY, &msg);
    struct group_admin *a = submitted(ADMIN_VERIFY);
    assert_true(a->cursor == 0 && a->count == LIMIT_SCAN_LOOKS && a->one_in == 1);
    assert_true(bytes_equal(a->prefix, bytes_from_text("p")));
    a->cursor = UINT64_C(5) << 16;
    a->looked = 40;
    a->compared = 30;
    a->dirty = 9;
    buf_append(&a->names, "abcde", 5);
    a->n_differences = 2;
    a->differences = calloc(2, sizeof *a->differences);
    a->differences[0] =
        (struct admin_difference){.key_at = 0, .key_len = 2, .kind = DIFFERENCE_MISSING, .version = 4};
    a->differences[1] =
        (struct admin_difference){.key_at = 2, .key_len = 3, .kind = DIFFERENCE_UNEXPECTED, .row_version = 8};
    const Wbrpc__VerifyReply *reply = finish(STATUS_OK)->verify;
    assert_true(reply->looked == 40 && reply->compared == 30 && reply->dirty == 9);
    assert_int_equal(reply->n_differences, 2);
    assert_true(is(reply->differences[0]->key, "ab") && is(reply->differences[1]->key, "cde"));
    assert_true(reply->differences[0]->kind == WBRPC__DIFFERENCE_KIND__MISSING &&
                reply->differences[0]->version == 4 && !reply->differences[0]->has_row_version);
    assert_true(reply->differences[1]->kind == WBRPC__DIFFERENCE_KIND__UNEXPECTED &&
                reply->differences[1]->version == 0 && reply->differences[1]->row_version == 8);
    uint64_t cursor = reply->cursor;
    assert_true(cursor != 0 && cursor != UINT64_C(5) << 16);

    msg.cursor = cursor;
    msg.count = 0;
    msg.one_in = 0;
    msg.has_prefix = 0;
    GIVE(VERIFY, &msg);
    a = submitted(ADMIN_VERIFY);
    assert_true(a->cursor == UINT64_C(5) << 16 && a->count == 1 && a->one_in == 1 && a->prefix.len == 0);
    a->cursor = 0;
    assert_int_equal(finish(STATUS_OK)->verify->cursor, 0);
    msg.group = 2; /* the cursor is of group 1 */
    GIVE(VERIFY, &msg);
    assert_refused(STATUS_INVALID, "the scan was begun at another node");
    msg.group = 1;
    bench->port.scan_tag = 0x1234; /* a cursor of another process */
    GIVE(VERIFY, &msg);
    assert_refused(STATUS_INVALID, "the scan was begun at another node");
}

/* ---- forget, node_control, and all requests ---- */

TEST_WITH(forget_needs_a_version_for_each_key, set_up, tear_down)
{
    ProtobufCBinaryData keys[] = {text("{t}1"), text("{t}2")};
    uint64_t versions[] = {5, 0};
    Wbrpc__Forget msg = WBRPC__FORGET__INIT;
    msg.keys = keys;
    msg.versions = versions;
    msg.n_keys = msg.n_versions = 2;
    GIVE(FORGET, &msg);
    struct group_admin *a = submitted(ADMIN_FORGET);
    assert_true(a->n == 2 && a->versions[0] == 5 && a->versions[1] == 0);
    assert_int_equal(bench->group, group_of_key("{t}1"));
    finish(STATUS_OK);
    msg.n_versions = 1;
    GIVE(FORGET, &msg);
    assert_refused(STATUS_INVALID, "version");
    msg.n_keys = 0;
    GIVE(FORGET, &msg);
    assert_refused(STATUS_INVALID, "1 to 4096");
    char other[16];
    for (unsigned i = 0; msg.n_keys != 2; i++) {
        snprintf(other, sizeof other, "k%u", i);
        msg.n_keys = group_of_key(other) != group_of_key("{t}1") ? 2 : 0;
    }
    msg.n_versions = 2;
    keys[1] = text(other);
    GIVE(FORGET, &msg);
    assert_null(bench->submitted);
    assert_int_equal(bench->answer->status, STATUS_CROSS_GROUP);
}

TEST_WITH(database_connections_can_be_changed_within_limits, set_up, tear_down)
{
    Wbrpc__NodeControl msg = WBRPC__NODE_CONTROL__INIT;
    GIVE(NODE_CONTROL, &msg);
    assert_refused(STATUS_INVALID, "nothing");
    msg.has_database_connections = 1;
    GIVE(NODE_CONTROL, &msg);
    assert_refused(STATUS_INVALID, "1 to 256");
    msg.database_connections = 257;
    GIVE(NODE_CONTROL, &msg);
    assert_refused(STATUS_INVALID, "1 to 256");
    assert_int_equal(bench->connections, 0);
    msg.database_connections = 256;
    GIVE(NODE_CONTROL, &msg);
    assert_int_equal(bench->answer->status, STATUS_OK);
    assert_int_equal(bench->connections, 256);
    bench->port.ops = &ops_fixed;
    GIVE(NODE_CONTROL, &msg);
    assert_refused(STATUS_INVALID, "flush.connections");
}

/* Only OK has results in its response, whatever the group left in the request. All of that is freed. */
TEST_WITH(failed_request_names_the_leader_or_a_time_to_retry, set_up, tear_down)
{
    ProtobufCBinaryData key = text("x");
    Wbrpc__FlushControl msg = WBRPC__FLUSH_CONTROL__INIT;
    Wbrpc__Keys keys = WBRPC__KEYS__INIT;
    msg.group = 2;
    GIVE(FLUSH_CONTROL, &msg);
    bench->submitted->message = "look elsewhere";
    const Wbrpc__Response *answer = finish(STATUS_NOT_LEADER);
    assert_string_equal(answer->leader, "h2:7101");
    assert_string_equal(answer->message, "look elsewhere");
    assert_null(answer->flush_control);
    keys.keys = &key;
    keys.n_keys = 1;
    GIVE(KEY_STATUS, &keys);
    struct group_admin *a = submitted(ADMIN_KEY_STATUS);
    a->n_results = 1;
    a->results = calloc(1, sizeof *a->results);
    a->results[0].message = strdup("freed");
    bench->submitted->retry_after_ms = 50;
    answer = finish(STATUS_UNAVAILABLE);
    assert_int_equal(answer->retry_after_ms, 50);
    assert_int_equal(answer->n_key_states, 0);
}

TEST_WITH(operators_requests_cannot_be_stale_or_in_a_session_and_fail_while_stopping, set_up, tear_down)
{
    Wbrpc__Request__OpCase cases[] = {WBRPC__REQUEST__OP_KEY_STATUS, WBRPC__REQUEST__OP_QUARANTINE,
        WBRPC__REQUEST__OP_FLUSH_CONTROL, WBRPC__REQUEST__OP_VERIFY, WBRPC__REQUEST__OP_FORGET,
        WBRPC__REQUEST__OP_NODE_CONTROL};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_true(client_port_is_admin_request(cases[i]));
        for (int what = 0; what < 3; what++) {
            Wbrpc__Once once = WBRPC__ONCE__INIT;
            Wbrpc__Request request = WBRPC__REQUEST__INIT;
            once.session = once.sequence = once.first_awaited = 1;
            request.id = 42;
            request.op_case = cases[i];
            request.has_groups_known = 1;
            request.stale = what == 0;
            request.once = what == 1 ? &once : NULL;
            bench->port.closing = what == 2;
            forget_answer();
            bench->rpc = (struct rpc_request){.msg = &request};
            arena_init(&bench->rpc.arena);
            client_port_on_request(&bench->port, &bench->rpc);
            assert_null(bench->submitted);
            assert_int_equal(bench->answer->status, what == 2 ? STATUS_SHUTTING_DOWN : STATUS_INVALID);
        }
    }
    assert_false(client_port_is_admin_request(WBRPC__REQUEST__OP_GET));
    assert_false(client_port_is_admin_request(WBRPC__REQUEST__OP_STATUS));
}
