/* Tests what a retained row remembers, and what is sent for it after the database went back in time. */
#include "node/state/rows/state_doubt.h"
#include "node/state/test/state_test_help.h"
#include "proto/fields.h"
#include "proto/test/maps_create.h"

#define KEY     "order:1"
#define UPDATE  (CHANGED_FIRST_FIELD | CHANGED_MADE)
#define INSERT  (UPDATE | CHANGED_NEW)
#define REMAKE  (UPDATE | CHANGED_DELETED)
#define NOTHING 0

static void map_orders(struct state *s, bool listed)
{
    static char id[] = "id", note[] = "note", pattern[] = "order:<id>",
                prefix[] = "order:", table[] = "orders";
    Wbmap__Field fields[] = {WBMAP__FIELD__INIT, WBMAP__FIELD__INIT}, *list[] = {&fields[0], &fields[1]};
    fields[0].name = id;
    fields[0].role = WBMAP__FIELD__ROLE__KEY;
    fields[0].has_sequence = true;
    fields[0].sequence = 1;
    fields[1].name = note;
    fields[1].role = WBMAP__FIELD__ROLE__WRITTEN;
    Wbmap__Map def = WBMAP__MAP__INIT, *all = &def;
    def.id = 1;
    def.pattern = pattern;
    def.prefix = prefix;
    def.sql_table = table;
    def.n_fields = 2;
    def.fields = list;
    def.has_writes = def.writes = def.has_creates = def.creates = def.has_deletes = def.deletes = true;
    def.has_listed = def.listed = listed;
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = 1;
    message.n_maps = 1;
    message.maps = &all;
    state_apply_maps(s, maps_create(&message));
}

static void init(struct state *s)
{
    init_retaining(s);
    s->level = LEVEL_RELEASE_0_3;
    map_orders(s, false);
}

static void write_key(struct state *s, uint64_t changed_columns)
{
    struct buf hash = {0};
    fields_begin(&hash);
    fields_add(&hash, bytes_from_text("id"), bytes_from_text("1"));
    fields_end(&hash, 1);
    at(s, s->applied_index + 1);
    struct value *value = changed_columns == CHANGED_DELETED ? NULL : value_create(buf_bytes(&hash));
    state_apply_write(s, 0, bytes_from_text(KEY), VALUE_HASH, value, 0);
    state_apply_changed_columns(s, bytes_from_text(KEY), changed_columns);
    buf_deinit(&hash);
}

/* Flush the key, which must be sent as @expected. Returns the batch. */
static uint64_t flush_as(struct state *s, uint64_t expected)
{
    uint64_t batch = begin(s, s->applied_index + 1)->id;
    assert_int_equal(state_row_to_send(find(s, KEY)), expected);
    at(s, s->applied_index + 1);
    assert_true(state_apply_flushed(s, batch, s->flush.last_batch, bytes_from_text("\1")));
    state_check_invariants(s);
    return batch;
}

static uint64_t write_and_flush(struct state *s, uint64_t changed_columns)
{
    write_key(s, changed_columns);
    return flush_as(s, changed_columns);
}

/* The state passes through a snapshot before, as on a node that was restarted. */
static void go_back(struct state *s, uint64_t batch)
{
    struct buf snapshot = {0};
    state_snapshot(s, &snapshot);
    assert_int_equal(state_restore(s, buf_bytes(&snapshot)), STATUS_OK);
    buf_deinit(&snapshot);
    assert_true(rewind_to(s, s->applied_index + 1, batch));
}

/* Make and delete the key in turn, by @n flushed writes. batches[0] is the time before them. */
static void toggle(struct state *s, uint64_t make, size_t n, uint64_t *batches)
{
    init(s);
    batches[0] = 0;
    for (size_t i = 1; i <= n; i++) {
        batches[i] = write_and_flush(s, i % 2 == 1 ? make : CHANGED_DELETED);
    }
}

TEST(only_the_row_of_an_earlier_life_is_deleted)
{
    const struct {
        size_t writes, kept;
        uint64_t sent;
    } cases[] = {{1, 0, INSERT}, {2, 0, NOTHING}, {2, 1, CHANGED_DELETED}, {3, 0, INSERT}, {3, 1, REMAKE},
        {3, 2, INSERT}, {4, 1, CHANGED_DELETED}, {4, 2, NOTHING}, {4, 3, CHANGED_DELETED}, {5, 1, REMAKE},
        {5, 2, INSERT}, {5, 3, REMAKE}, {5, 4, INSERT}, {6, 2, NOTHING}, {6, 4, NOTHING}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct state s;
        uint64_t batches[7];
        toggle(&s, INSERT, cases[i].writes, batches);
        go_back(&s, batches[cases[i].kept]);
        flush_as(&s, cases[i].sent);
        assert_int_equal(s.lost.rows, 0);
        state_deinit(&s);
    }
}

/* SQL may have inserted a row after the delete, which the upsert has then updated. */
TEST(an_upsert_after_the_delete_of_a_conditional_insert_stays_an_upsert)
{
    enum { UNFLUSHED, BESIDE_THE_DELETE, FLUSHED, DELETED_AGAIN };
    for (int upsert = UNFLUSHED; upsert <= DELETED_AGAIN; upsert++) {
        struct state s;
        init(&s);
        s.level = LEVEL_UNCONDITIONAL_LIVES;
        write_and_flush(&s, INSERT);
        write_key(&s, CHANGED_DELETED);
        const uint64_t deleted = begin(&s, s.applied_index + 1)->id;
        if (upsert == BESIDE_THE_DELETE) {
            write_key(&s, UPDATE);
        }
        at(&s, s.applied_index + 1);
        assert_true(state_apply_flushed(&s, deleted, s.flush.last_batch, bytes_from_text("\1")));
        if (upsert == UNFLUSHED) { /* another key's batch is lost */
            put(&s, s.applied_index + 1, "other", "1");
            const uint64_t lost = begin(&s, s.applied_index + 1)->id;
            assert_true(flushed(&s, s.applied_index + 1, lost, deleted));
        }
        if (upsert != BESIDE_THE_DELETE) {
            write_key(&s, UPDATE);
        }
        if (upsert != UNFLUSHED) {
            flush_as(&s, UPDATE);
        }
        if (upsert == DELETED_AGAIN) {
            write_and_flush(&s, CHANGED_DELETED);
        }
        go_back(&s, deleted);
        flush_as(&s, upsert == DELETED_AGAIN ? CHANGED_DELETED : UPDATE);
        state_deinit(&s);
    }
}

/* A collection can show a row that SQL has inserted while the key's own delete is still retained. */
TEST(a_second_delete_after_a_conditional_insert_is_repeated)
{
    struct state s;
    init(&s);
    s.level = LEVEL_UNCONDITIONAL_LIVES;
    write_and_flush(&s, INSERT);
    const uint64_t deleted = write_and_flush(&s, CHANGED_DELETED);
    write_and_flush(&s, CHANGED_DELETED);
    go_back(&s, deleted);
    flush_as(&s, CHANGED_DELETED);
    state_deinit(&s);
}

/* SQL may have deleted the row. The database lacks no write of it, so it must stay deleted. */
TEST(a_row_that_only_a_reload_has_queued_is_not_inserted_again)
{
    struct state s;
    init(&s);
    s.level = LEVEL_RELOADS_STAY_UNSENT;
    const uint64_t kept = write_and_flush(&s, UPDATE);
    put(&s, s.applied_index + 1, "other", "1");
    const uint64_t lost = begin(&s, s.applied_index + 1)->id;
    assert_true(flushed(&s, s.applied_index + 1, lost, kept));
    write_key(&s, NOTHING);
    go_back(&s, kept);
    flush_as(&s, NOTHING);
    state_deinit(&s);
}

TEST(a_delete_that_was_not_needed_is_done_when_the_database_goes_back_further)
{
    struct state s;
    uint64_t batches[5];
    toggle(&s, INSERT, 4, batches);
    go_back(&s, batches[2]);
    flush_as(&s, NOTHING);
    go_back(&s, batches[1]);
    flush_as(&s, CHANGED_DELETED);
    state_deinit(&s);
}

static void count_key(void *data, struct bytes key)
{
    assert_true(bytes_equal(key, bytes_from_text(KEY)));
    ++*(int *)data;
}

/* The key is forgotten, so only the record tells of the row that the old primary has. */
TEST(a_delete_in_doubt_is_recorded_although_the_database_lacks_the_insert)
{
    enum { INSERT_UNANSWERED, INSERT_FLUSHED, DELETE_FLUSHED };
    for (int stage = INSERT_UNANSWERED; stage <= DELETE_FLUSHED; stage++) {
        struct state s;
        int given_up = 0;
        init(&s);
        s.level = LEVEL_CANCELLED_DELETE_RECORDS;
        write_key(&s, INSERT);
        if (stage == INSERT_UNANSWERED) {
            state_apply_flush_abort(&s, begin(&s, s.applied_index + 1)->id);
        } else {
            flush_as(&s, INSERT);
        }
        write_key(&s, CHANGED_DELETED);
        if (stage == DELETE_FLUSHED) {
            flush_as(&s, CHANGED_DELETED);
        }
        if (stage != INSERT_UNANSWERED) {
            go_back(&s, 0);
        }
        state_apply_doubt(&s, ID_DOUBT_NEW_ROWS, 0, count_key, &given_up);
        assert_int_equal(given_up, 1);
        assert_int_equal(s.records_made, 1);
        struct bytes record = value_bytes(state_entry_value(state_queue_entry(s.flush.queue.next)));
        assert_non_null(memmem(record.data, record.len, "\"deleted\":true", strlen("\"deleted\":true")));
        state_deinit(&s);
    }
}

TEST(a_row_in_doubt_stays_only_if_its_first_write_is_fresh)
{
    for (uint64_t fresh = 0; fresh <= 1; fresh++) {
        struct state s;
        int given_up = 0;
        init(&s);
        at(&s, s.applied_index + 2);
        write_key(&s, INSERT);
        const uint64_t first = s.applied_index;
        write_key(&s, INSERT);
        state_apply_doubt(&s, ID_DOUBT_NEW_ROWS, first - fresh, count_key, &given_up);
        assert_int_equal(given_up, 1 - fresh);
        state_deinit(&s);
    }
}

TEST(an_abandoned_database_has_only_its_own_batches)
{
    struct state s;
    uint64_t batches[4];
    toggle(&s, INSERT, 3, batches);
    go_back(&s, batches[1]);
    uint64_t remade = flush_as(&s, REMAKE);
    go_back(&s, batches[3]);
    flush_as(&s, UPDATE);
    go_back(&s, batches[2]);
    flush_as(&s, INSERT);
    go_back(&s, remade);
    flush_as(&s, UPDATE);
    state_deinit(&s);
}

TEST(an_insert_whose_aborted_batch_a_returned_database_has_is_counted)
{
    struct state s;
    init(&s);
    s.level = LEVEL_LOSS_CAUSES;
    write_key(&s, INSERT);
    uint64_t unanswered = begin(&s, s.applied_index + 1)->id;
    state_apply_flush_abort(&s, unanswered);
    flush_as(&s, INSERT);
    go_back(&s, 0);
    assert_int_equal(s.lost.rows, 0);
    go_back(&s, unanswered);
    assert_int_equal(s.lost.rows, 1);
    assert_int_equal(s.lost.causes, LOSS_RETURNED);
    state_deinit(&s);
}

TEST(a_delete_is_not_repeated_where_its_aborted_batch_has_committed)
{
    for (int flushed_elsewhere = 0; flushed_elsewhere <= 1; flushed_elsewhere++) {
        struct state s;
        init(&s);
        s.level = LEVEL_ABORTED_DELETES;
        uint64_t inserted = write_and_flush(&s, INSERT);
        write_key(&s, CHANGED_DELETED);
        uint64_t unanswered = begin(&s, s.applied_index + 1)->id;
        state_apply_flush_abort(&s, unanswered);
        if (flushed_elsewhere) {
            flush_as(&s, CHANGED_DELETED);
        }
        go_back(&s, unanswered);
        assert_int_equal(s.lost.rows, 1);
        uint64_t spared = flush_as(&s, NOTHING);
        write_and_flush(&s, INSERT);
        go_back(&s, spared);
        flush_as(&s, INSERT);
        go_back(&s, inserted);
        flush_as(&s, REMAKE);
        state_deinit(&s);
    }
}

TEST(beyond_the_remembered_lives_a_row_stays_and_is_counted)
{
    struct state s;
    uint64_t batches[2 * ROW_LIVES_MAX + 1];
    toggle(&s, INSERT, 2 * ROW_LIVES_MAX, batches);
    go_back(&s, batches[1]);
    flush_as(&s, NOTHING);
    assert_int_equal(s.lost.rows, 1);
    state_deinit(&s);
}

TEST(a_key_that_is_always_an_upsert_is_deleted_again_also_beyond_them)
{
    struct state s;
    uint64_t batches[2 * ROW_LIVES_MAX + 2];
    toggle(&s, UPDATE, 2 * ROW_LIVES_MAX + 1, batches);
    go_back(&s, batches[2 * ROW_LIVES_MAX]);
    flush_as(&s, UPDATE);
    go_back(&s, batches[1]);
    flush_as(&s, REMAKE);
    assert_int_equal(s.lost.rows, 0);
    state_deinit(&s);
}

/* The upsert may have met a row of the application, which the delete then meant. */
TEST(the_delete_of_such_a_key_is_always_sent_again)
{
    struct state s;
    uint64_t batches[5];
    toggle(&s, UPDATE, 4, batches);
    go_back(&s, batches[2]);
    flush_as(&s, CHANGED_DELETED);
    state_deinit(&s);
}

TEST(a_timeline_lacks_what_each_fork_has_abandoned)
{
    struct timeline t = {0};
    timeline_fork(&t, 30, 10); /* 40 and 50 continue from 10 */
    timeline_fork(&t, 50, 40);
    timeline_fork(&t, 50, 20); /* 60 continues from 20 */
    const char *const has[] = {"x.....", "xx....", "xxx...", "x..x..", "x..xx.", "xx...x"};
    for (uint64_t last = 1; last <= 6; last++) {
        for (uint64_t batch = 1; batch <= 6; batch++) {
            assert_int_equal(timeline_has(&t, 10 * last, 10 * batch), has[last - 1][batch - 1] == 'x');
        }
    }
    for (uint64_t i = 0; i < 2 * TIMELINE_FORKS_MAX; i++) {
        timeline_fork(&t, 100 + 10 * i, 95 + 10 * i);
        assert_false(timeline_has(&t, 101 + 10 * i, 100 + 10 * i));
        assert_true(timeline_has(&t, 101 + 10 * i, 95 + 10 * i));
    }
}

TEST(a_new_mapping_does_not_end_the_doubt_about_a_retained_copy)
{
    struct state s;
    init(&s);
    write_and_flush(&s, INSERT);
    find(&s, KEY)->maybe_changed = true;
    s.doubt_epoch++;
    map_orders(&s, true);
    assert_true(state_entry_needs_reload(find(&s, KEY)));
    assert_true(find(&s, KEY)->maybe_changed);
    assert_int_not_equal(find(&s, KEY)->doubt_epoch, s.doubt_epoch);
    state_deinit(&s);
}

TEST(known_nulls_outlast_hdel_beside_an_addition_and_a_snapshot)
{
    struct state s;
    init(&s);
    s.level = LEVEL_INSERTED_NULLS;
    write_and_flush(&s, UPDATE);
    write_key(&s, CHANGED_BARE);
    write_key(&s, CHANGED_FIRST_FIELD | CHANGED_CLEARS);
    go_back(&s, 0);
    assert_int_equal(state_entry_row(find(&s, KEY))->nulls, NULLS_ALL | CHANGED_FIRST_FIELD);
    state_deinit(&s);
}

TEST(a_row_that_is_only_updated_has_no_extra_fields)
{
    struct state s;
    init(&s);
    s.level = LEVEL_RELEASE_0_6;
    uint64_t batch = write_and_flush(&s, UPDATE);
    write_and_flush(&s, UPDATE);
    go_back(&s, batch);
    flush_as(&s, UPDATE);
    assert_null(state_entry_row(find(&s, KEY))->extra);
    write_and_flush(&s, CHANGED_DELETED);
    assert_non_null(state_entry_row(find(&s, KEY))->extra);
    state_deinit(&s);
}
