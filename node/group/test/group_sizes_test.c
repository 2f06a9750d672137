/* The limits of a transaction at each feature level, and what a large one does to the log. */
#include "node/group/group_private.h"
#include "node/group/requests/transaction.h"
#include "node/group/test/group_fixture.h"
#include "proto/base/alloc.h"
#include "proto/fields.h"
#include "proto/level.h"

enum { MIB = 1024 * 1024, KEYS_MAX = LIMIT_TRANSACTION_KEYS + 1, KEY_BYTES = 4 };

/* A transaction that gives each of its keys a string of `bytes`. */
struct bulk {
    struct group_request r;
    size_t bytes;
    bool done;
    char message[LIMIT_REFUSAL_BYTES + 1];
};

static enum status write_all_keys(struct group_request *r, struct transaction *t)
{
    size_t bytes = list_entry(r, struct bulk, r)->bytes;
    uint8_t *zeros = xcalloc(bytes + 1, 1);
    for (uint32_t i = 0; i < r->n; i++) {
        transaction_put(t, r->keys[i], VALUE_STRING, value_create(bytes_of(zeros, bytes)), 0);
    }
    free(zeros);
    return STATUS_OK;
}

static void bulk_done(struct group_request *r)
{
    struct bulk *b = list_entry(r, struct bulk, r);
    snprintf(b->message, sizeof b->message, "%s", r->message != NULL ? r->message : "");
    b->done = true;
}

static void submit_bulk(struct fixture *f, struct bulk *b, uint32_t n, size_t bytes, uint32_t patience_ms)
{
    static uint8_t names[KEYS_MAX][KEY_BYTES];
    static struct bytes keys[KEYS_MAX];
    static bool blind[KEYS_MAX];
    for (uint32_t i = 0; i < n; i++) {
        store_be32(names[i], i);
        keys[i] = bytes_of(names[i], KEY_BYTES);
        blind[i] = true;
    }
    *b = (struct bulk){.bytes = bytes,
        .r = {.op = GROUP_TRANSACTION,
            .patience_ms = patience_ms,
            .deadline_ms = patience_ms != 0 ? f->group->context.now_ms + patience_ms : 0,
            .n = n,
            .keys = keys,
            .transaction = {.blind = blind, .evaluate = write_all_keys},
            .done = bulk_done}};
    group_submit(f->group, &b->r);
    fixture_turn(f);
}

/* @refusal is the end of the expected message; NULL: the writes succeed. */
static void assert_bulk(struct fixture *f, uint32_t n, size_t bytes, const char *refusal)
{
    struct bulk b;
    submit_bulk(f, &b, n, bytes, 0);
    assert_int_equal(b.done, refusal != NULL);
    fixture_commit(f, UINT32_MAX);
    assert_true(b.done);
    assert_int_equal(b.r.status, refusal != NULL ? STATUS_TOO_BIG : STATUS_OK);
    if (refusal != NULL) {
        assert_non_null(strstr(b.message, ": "));
        assert_string_equal(strstr(b.message, ": ") + 2, refusal);
    }
}

static void prepare_group(struct fixture *f, uint32_t level)
{
    f->group->context.config.dirty_bytes_max = 256 * MIB;
    f->group->context.config.dirty_entries_max = 1000000;
    f->wanted = false;
    group_raise_level(f->group, level);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_int_equal(group_state(f->group)->level, level);
}

#define BELOW_6 " below feature level 6: see `wbclient upgrade`"

GROUP_TEST(below_level_6_an_entry_stays_small_enough_for_older_nodes)
{
    prepare_group(f, LEVEL_RELEASE_0_3);
    assert_bulk(f, 1, MIB, NULL);
    assert_bulk(f, 1, MIB + 1, "1048577, and the limit is 1048576" BELOW_6);
    assert_bulk(f, 2, 526306, NULL);
    assert_bulk(f, 2, 526307, "1052674, and the limit is 1052672" BELOW_6);
    assert_bulk(f, 16385, 0, "16385, and the limit is 16384" BELOW_6);
}

GROUP_TEST(a_string_has_16_mib_and_a_transaction_20)
{
    prepare_group(f, LEVEL_LARGE_WRITES);
    assert_bulk(f, 1, 16 * MIB, NULL);
    assert_bulk(f, 1, 16 * MIB + 1, "16777217, and the limit is 16777216");
    assert_bulk(f, 2, 10 * MIB - 30, NULL);
    assert_bulk(f, 2, 10 * MIB - 29, "20971522, and the limit is 20971520");
}

GROUP_TEST(each_of_65536_writes_gets_a_version_of_its_entry)
{
    prepare_group(f, LEVEL_LARGE_WRITES);
    assert_bulk(f, 65537, 0, "65537, and the limit is 65536");
    assert_bulk(f, 65536, 0, NULL);
    const struct state *s = group_state(f->group);
    assert_int_equal(state_find(s, bytes_of("\0\0\xff\xff", KEY_BYTES))->version,
        state_find(s, bytes_of("\0\0\0\0", KEY_BYTES))->version + 65535);
}

GROUP_TEST(a_write_that_no_flush_can_make_room_for_is_too_big)
{
    prepare_group(f, LEVEL_LARGE_WRITES);
    f->group->context.config.dirty_bytes_max = 2 * MIB;
    f->group->context.config.dirty_entries_max = 5000;
    assert_bulk(f, 1, 2 * MIB, "2097156, and the limit is 2097152: raise limits.dirty_bytes");
    assert_bulk(f, 5001, 0, "5001, and the limit is 5000: raise limits.dirty_entries");
}

GROUP_TEST(large_entries_are_far_apart_and_only_one_is_in_flight)
{
    struct bulk first, second;
    prepare_group(f, LEVEL_LARGE_WRITES);
    uint64_t before = f->last_index;
    submit_bulk(f, &first, 1, 16 * MIB, 0);
    submit_bulk(f, &second, 3, 5 * MIB, 0);
    struct ask small;
    ask_set(f, &small, "k", "v", 2);
    fixture_turn(f);
    assert_int_equal(f->last_index, before + 16);
    fixture_commit(f, UINT32_MAX);
    assert_true(first.done && second.done && small.done);
}

GROUP_TEST(large_writes_wait_for_the_flush_beyond_a_quarter_of_the_budget)
{
    struct bulk writes[3];
    prepare_group(f, LEVEL_LARGE_WRITES);
    f->group->context.config.dirty_bytes_max = 20 * MIB;
    for (unsigned i = 0; i < 3; i++) {
        submit_bulk(f, &writes[i], 1, 2 * MIB, 60000);
        fixture_commit(f, UINT32_MAX);
        assert_int_equal(writes[i].done, i < 2);
    }
    for (const struct state *s = group_state(f->group); !writes[2].done; fixture_commit(f, UINT32_MAX)) {
        fixture_pass(f, 100);
        fixture_commit(f, UINT32_MAX);
        assert_true(s->flush.newest_batch > s->flush.last_batch);
        db_committed(f, s->flush.newest_batch);
    }
    assert_int_equal(writes[2].r.status, STATUS_OK);
}

GROUP_TEST(a_load_from_before_a_rewind_is_repeated)
{
    struct ask get;
    ask_get(f, &get, "head", 1);
    fixture_turn(f);
    f->group->context.state.rewinds.n++;
    loader_answer(f, "head", "lost", 0);
    fixture_pass(f, 100);
    assert_false(get.done);
    loader_answer(f, "head", "restored", 0);
    assert_got(&get, "restored");
}

static unsigned announcements;

static void count_announcement(void *data)
{
    announcements++;
}

/* The list is just above the line, so only its conversion is much work. */
static enum status write_long_list(struct group_request *r, struct transaction *t)
{
    struct buf list = {0};
    fields_begin(&list);
    for (unsigned i = 0; i < MIB / 16; i++) {
        fields_add(&list, bytes_from_text("fifteen letters"), bytes_of(NULL, 0));
    }
    fields_end(&list, MIB / 16);
    transaction_put(t, r->keys[0], VALUE_LIST, value_create(buf_bytes(&list)), 0);
    buf_deinit(&list);
    return STATUS_OK;
}

GROUP_TEST(the_conversion_to_a_large_value_is_announced)
{
    prepare_group(f, LEVEL_LARGE_VALUES);
    f->group->context.env.announce_work = count_announcement;
    struct bytes key = bytes_from_text("list");
    struct bulk b = {.r = {.op = GROUP_TRANSACTION,
                         .n = 1,
                         .keys = &key,
                         .transaction = {.blind = (const bool[]){true}, .evaluate = write_long_list},
                         .done = bulk_done}};
    group_submit(f->group, &b.r);
    fixture_turn(f);
    const unsigned announced = announcements;
    fixture_commit(f, UINT32_MAX);
    assert_true(b.done && b.r.status == STATUS_OK);
    assert_true(announced > 0);
}
