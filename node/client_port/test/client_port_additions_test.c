/* The client port with a real group: the requests add, append_row, members and replace_members. */
#include "node/client_port/test/client_port_test_help.h"

#include <string.h>

#include "proto/fields.h"
#include "proto/level.h"
#include "proto/test/maps_test_draft.h"

/* Start a bench on which k:<f0> is mapped with the fields f1 and f2: to append, or with the counter f1. */
static void bench_init_mapped(struct bench *b, bool appends)
{
    bench_init(b, 1);
    Wblog__Level level = WBLOG__LEVEL__INIT;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    level.level = LEVEL_ADDITIONS;
    entry.command_case = WBLOG__ENTRY__COMMAND_LEVEL;
    entry.level = &level;
    fixture_apply(&b->f, &entry);

    static struct draft d;
    struct buf maps = {0};
    draft_init(&d, 1, 2, 0);
    d.map.has_writes = d.map.writes = d.map.has_creates = d.map.creates = true;
    d.map.has_appends = d.map.appends = appends;
    d.fields[1].has_adds = d.fields[1].adds = !appends;
    pb_pack(&d.message.base, &maps);
    entry.command_case = WBLOG__ENTRY__COMMAND_MAPS;
    entry.maps = pb_borrow(buf_bytes(&maps));
    fixture_apply(&b->f, &entry);
    buf_deinit(&maps);
}

struct row_request {
    Wbrpc__Request msg;
    Wbrpc__RowWrite write;
    Wbrpc__Once once;
};

/* Make the first write of a new session: an append_row, or an add, of @list to k:1. */
static void row_request_init(struct row_request *r, struct bench *b, bool appends, struct bytes list)
{
    *r = (struct row_request){WBRPC__REQUEST__INIT, WBRPC__ROW_WRITE__INIT, WBRPC__ONCE__INIT};
    r->write.key = text("k:1");
    r->write.fields = pb_borrow(list);
    r->once.session = ASK(b, OPEN_SESSION, "", "")->session;
    r->once.sequence = r->once.first_awaited = 1;
    r->msg.op_case = appends ? WBRPC__REQUEST__OP_APPEND_ROW : WBRPC__REQUEST__OP_ADD;
    r->msg.add = &r->write; /* add and append_row share a union */
    r->msg.once = &r->once;
}

#define LIST(bytes) bytes_of(bytes, sizeof(bytes) - 1)
#define F1_IS_5     LIST("\1\0\0\0\2f1\0015")

static void copy_id(const Wbrpc__Result *result, char id[MAP_EVENT_ID_BYTES])
{
    assert_true(result->has_value);
    snprintf(id, MAP_EVENT_ID_BYTES, "%.*s", (int)result->value.len, (const char *)result->value.data);
}

CLIENT_PORT_TEST(add_loads_nothing_and_its_retry_writes_nothing)
{
    struct bench b;
    struct row_request r;
    bench_init_mapped(&b, false);
    row_request_init(&r, &b, false, F1_IS_5);
    const Wbrpc__Response *first = bench_ask(&b, &r.msg);
    const Wbrpc__Result *result = only_result(first, STATUS_OK);
    assert_true(result->found && result->has_version && !result->has_value && !result->has_number);
    uint64_t version = result->version, index = first->index;
    r.once.has_retry = r.once.retry = 1;
    const Wbrpc__Response *again = bench_ask(&b, &r.msg);
    assert_true(only_result(again, STATUS_OK)->version == version && again->index == index);
    assert_int_equal(state_find(group_state(b.f.group), bytes_from_text("k:1"))->version, version);
    assert_int_equal(b.f.loads, 0);
    bench_deinit(&b);
}

CLIENT_PORT_TEST(follower_redirects_a_stale_read_of_a_row_that_was_only_added_to)
{
    struct bench b;
    struct row_request r;
    bench_init_mapped(&b, false);
    row_request_init(&r, &b, false, F1_IS_5);
    only_result(bench_ask(&b, &r.msg), STATUS_OK);
    group_on_leader_ended(b.f.group);
    b.leader = "node2:7101";
    struct words w;
    WORDS(&w, EXISTS, "k:1", "");
    w.msg.has_stale = w.msg.stale = 1;
    const Wbrpc__Response *answer = bench_ask(&b, &w.msg);
    assert_int_equal(answer->status, STATUS_NOT_LEADER);
    assert_string_equal(answer->leader, "node2:7101");
    bench_deinit(&b);
}

CLIENT_PORT_TEST(repeated_append_row_returns_the_first_id)
{
    struct bench b;
    struct row_request r;
    char first[MAP_EVENT_ID_BYTES], second[MAP_EVENT_ID_BYTES];
    bench_init_mapped(&b, true);
    row_request_init(&r, &b, true, F1_IS_5);
    copy_id(only_result(bench_ask(&b, &r.msg), STATUS_OK), first);
    r.once.has_retry = r.once.retry = 1;
    assert_text(only_result(bench_ask(&b, &r.msg), STATUS_OK), first);
    assert_int_equal(state_unflushed_entries(group_state(b.f.group)), 1);
    r.once.sequence++;
    copy_id(only_result(bench_ask(&b, &r.msg), STATUS_OK), second);
    assert_string_not_equal(first, second);
    assert_int_equal(state_unflushed_entries(group_state(b.f.group)), 2);
    bench_deinit(&b);
}

CLIENT_PORT_TEST(an_event_has_at_most_one_mebibyte_of_values)
{
    static const struct {
        size_t name_len, value_len;
        enum status status;
    } rows[] = {
        {2, LIMIT_VALUE_BYTES - 1, STATUS_OVERLOADED}, /* valid, but above this group's dirty budget */
        {2, LIMIT_VALUE_BYTES, STATUS_TOO_BIG},
        {LIMIT_EVENT_BYTES, 0, STATUS_TOO_BIG},
    };
    uint8_t *bytes = memset(malloc(LIMIT_EVENT_BYTES), 'x', LIMIT_EVENT_BYTES);
    bytes[0] = 'f';
    bytes[1] = '2';
    struct bench b;
    bench_init_mapped(&b, true);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct row_request r;
        struct buf list = {0};
        fields_begin(&list);
        fields_add(&list, bytes_from_text("f1"), bytes_from_text("5"));
        fields_add(&list, bytes_of(bytes, rows[i].name_len), bytes_of(bytes, rows[i].value_len));
        fields_end(&list, 2);
        row_request_init(&r, &b, true, buf_bytes(&list));
        assert_int_equal(bench_ask(&b, &r.msg)->status, rows[i].status);
        buf_deinit(&list);
    }
    free(bytes);
    bench_deinit(&b);
}

CLIENT_PORT_TEST(malformed_lists_and_unknown_fields_are_refused)
{
    const struct bytes malformed[] = {LIST(""), LIST("\1\0"), LIST("\0\0\0\0"), LIST("\1\0\0\0"),
        LIST("\1\0\0\0\2f1"), LIST("\1\0\0\0\2f1\0025"), LIST("\2\0\0\0\2f1\0015"), LIST("\0\0\0\0\2f1\0015"),
        LIST("\1\0\0\0\2f1\0015\0")};
    for (int appends = 0; appends < 2; appends++) {
        struct bench b;
        struct row_request r;
        bench_init_mapped(&b, appends);
        for (size_t i = 0; i < sizeof malformed / sizeof malformed[0]; i++) {
            row_request_init(&r, &b, appends, malformed[i]);
            const Wbrpc__Response *answer = bench_ask(&b, &r.msg);
            assert_true(answer->status == STATUS_INVALID && !answer->has_group);
        }
        row_request_init(&r, &b, appends, LIST("\1\0\0\0\2f9\0015"));
        const Wbrpc__Response *answer = bench_ask(&b, &r.msg);
        assert_int_equal(answer->status, STATUS_INVALID);
        assert_true(answer->has_group); /* else the library would take the node for an old one */
        assert_int_equal(state_unflushed_entries(group_state(b.f.group)), 0);
        bench_deinit(&b);
    }
}

#define SCORE(top) "\10\0\0\0\0\0\0" top

CLIENT_PORT_TEST(replace_members_stores_only_valid_values_of_its_type)
{
    const struct {
        uint32_t type;
        struct bytes sent, stored; /* nothing is stored if the request is INVALID */
    } rows[] = {
        {VALUE_LIST, LIST("\2\0\0\0\1a\0\1a\0"), LIST("\2\0\0\0\1a\0\1a\0")},
        {VALUE_SET, LIST("\2\0\0\0\1a\0\1a\0"), LIST("\1\0\0\0\1a\0")},
        {VALUE_ZSET, LIST("\3\0\0\0\1a" SCORE("\0\0") "\1b" SCORE("\0\0") "\1a" SCORE("\0\x40")),
            LIST("\2\0\0\0\1b" SCORE("\0\0") "\1a" SCORE("\0\x40"))},
        {VALUE_ZSET, LIST("\1\0\0\0\1a" SCORE("\xf8\x7f")), {0}}, /* NaN */
        {VALUE_ZSET, F1_IS_5, {0}},
        {VALUE_SET, F1_IS_5, {0}},
        {VALUE_LIST, LIST("\0\0\0\0"), {0}},
        {VALUE_LIST, LIST("\2\0\0\0\1a\0"), {0}},
        {VALUE_HASH, LIST("\1\0\0\0\1a\0"), {0}},
        {256 + VALUE_SET, LIST("\1\0\0\0\1a\0"), {0}},
    };
    struct bench b;
    bench_init_mapped(&b, false);
    Wbrpc__Request msg = WBRPC__REQUEST__INIT;
    Wbrpc__HashWrite write = WBRPC__HASH_WRITE__INIT;
    Wbrpc__MembersRead read = WBRPC__MEMBERS_READ__INIT;
    write.key = read.key = text("unmapped");
    write.has_type = 1;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        write.type = rows[i].type;
        write.fields = pb_borrow(rows[i].sent);
        msg.op_case = WBRPC__REQUEST__OP_REPLACE_MEMBERS;
        msg.replace_members = &write;
        assert_int_equal(bench_ask(&b, &msg)->status, rows[i].stored.len > 0 ? STATUS_OK : STATUS_INVALID);
        if (rows[i].stored.len > 0) {
            msg.op_case = WBRPC__REQUEST__OP_MEMBERS;
            msg.members = &read;
            const Wbrpc__Result *result = only_result(bench_ask(&b, &msg), STATUS_OK);
            assert_true(result->type == rows[i].type && bytes_equal(pb_bytes(result->value), rows[i].stored));
        }
    }
    write.key = text("k:1"); /* a row of a table */
    write.type = VALUE_SET;
    msg.op_case = WBRPC__REQUEST__OP_REPLACE_MEMBERS;
    msg.replace_members = &write;
    assert_int_equal(bench_ask(&b, &msg)->status, STATUS_INVALID);
    bench_deinit(&b);
}
