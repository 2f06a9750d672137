/* When refused rows of a mapped table are tried again, and dropping one field of such a row. Two groups of
 * one node write the table n(id, parent REFERENCES n, note) of a database that the test plays. In some
 * tests the table also has a counter. */
#include "node/group/group_host.h"
#include "node/group/test/group_admin_test_help.h"
#include "node/state/test/state_check.h"
#include "node/state/rows/state_rows.h"
#include "proto/pb.h"
#include "proto/slot.h"
#include "proto/maps/sums.h"
#include "proto/test/maps_test_draft.h"

enum { ROWS_MAX = 16384, BATCH_ROWS = 500, KEY_BYTES = 16, STEP_MS = 5, SECOND = 1000, HOUR = 3600 * SECOND };

struct bench {
    struct group_host host;
    struct fixture groups[2];
    struct maps *maps;
    unsigned parent[ROWS_MAX]; /* 0: NULL */
    bool stored[ROWS_MAX];
    unsigned n_stored;
    unsigned partitions_end; /* rows from this id on are refused */
    bool rows_missing;       /* additions find no row */
    bool untried;            /* a search refuses all rows of a batch, unless it is a retry */
    unsigned refusals;       /* in retries */
    unsigned retry_rows_max; /* of a batch */
};

static struct bytes key_of(unsigned id, char text[KEY_BYTES])
{
    snprintf(text, KEY_BYTES, "k:%u", id);
    return bytes_from_text(text);
}

static unsigned id_of(const struct state_entry *e)
{
    char text[KEY_BYTES] = "";
    memcpy(text, e->key, e->key_len);
    return (unsigned)strtoul(text + 2, NULL, 10);
}

static struct fixture *group_of(struct bench *b, unsigned id)
{
    char key[KEY_BYTES];
    return &b->groups[slot_group(slot_of(key_of(id, key)), 2)];
}

static const struct state_entry *entry_of(struct bench *b, unsigned id)
{
    char key[KEY_BYTES];
    return state_find(group_state(group_of(b, id)->group), key_of(id, key));
}

/* The text of the field f2. */
static struct bytes note_of(const struct state_entry *e)
{
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(state_entry_row(e)->map, state_entry_key(e), value_bytes(state_entry_value(e)), texts);
    return texts[2];
}

/* ---- The database ---- */

/* Why the row @e is refused if it is written together with the rows in b->stored; NULL: it is not. */
static const char *db_refusal(const struct bench *b, const struct state_entry *e, bool retry)
{
    unsigned id = id_of(e);
    if (bytes_equal(note_of(e), bytes_from_text("bad"))) {
        return "22P02";
    }
    if (b->rows_missing) {
        return SQLSTATE_MISSING;
    }
    if (id >= b->partitions_end) {
        return "23514";
    }
    return (b->parent[id] != 0 && !b->stored[b->parent[id]]) || (b->untried && !retry) ? "23503" : NULL;
}

/* Store as many rows of @batch as can be. Returns the number of the others. */
static uint32_t db_write(struct bench *b, const struct state_batch *batch, struct flush_fault *faults)
{
    list_for_each (it, next, &batch->places) {
        b->stored[id_of(state_batch_entry(it))] = true;
    }
    uint32_t n = 0;
    for (uint32_t before = UINT32_MAX; n != before;) {
        before = n;
        list_for_each (it, next, &batch->places) {
            const struct state_entry *e = state_batch_entry(it);
            const char *sqlstate = b->stored[id_of(e)] ? db_refusal(b, e, batch->retry) : NULL;
            if (sqlstate != NULL) {
                b->stored[id_of(e)] = false;
                faults[n] = (struct flush_fault){.key = state_entry_key(e), .message = "refused"};
                memcpy(faults[n++].sqlstate, sqlstate, sizeof faults->sqlstate);
            }
        }
    }
    return n;
}

static void db_answer_batch(struct bench *b, struct fixture *f)
{
    struct flush_batch sent = f->sent[--f->sent_n];
    const struct state_batch *batch = state_batch_find(group_state(f->group), sent.id);
    struct flush_fault faults[BATCH_ROWS];
    uint32_t n = db_write(b, batch, faults);
    if (batch->retry) {
        b->refusals += n;
        b->retry_rows_max = batch->rows > b->retry_rows_max ? batch->rows : b->retry_rows_max;
    }
    if (n > 0 && !sent.isolate) {
        list_for_each (it, next, &batch->places) {
            b->stored[id_of(state_batch_entry(it))] = false;
        }
        db_failed(f, FLUSH_ERROR_ROW, "refused");
    } else {
        b->n_stored += batch->rows - n;
        if (sent.isolate) {
            db_isolated(f, sent.id, faults, n);
            fixture_commit(f, UINT32_MAX);
        }
        db_committed(f, sent.id);
    }
    flush_batch_deinit(&sent);
}

/* Let @ms pass. Then each group can write one batch. */
static void step(struct bench *b, uint64_t ms)
{
    for (int i = 0; i < 2; i++) {
        struct fixture *f = &b->groups[i];
        fixture_pass(f, ms);
        if (f->db_call == DB_TAKE) {
            db_taken(f, group_state(f->group)->flush.last_batch);
        }
        if (f->noting) {
            db_heartbeat_done(f);
        }
        if (f->sent_n > 0) {
            db_answer_batch(b, f);
        }
        while (f->sent_n == 0 && fixture_commit(f, 1) > 0) {
        }
    }
}

static void pass(struct bench *b, uint64_t ms)
{
    for (uint64_t passed = 0; passed < ms; passed += STEP_MS) {
        step(b, STEP_MS);
    }
}

static void assert_stored_within(struct bench *b, unsigned rows, uint64_t ms)
{
    for (uint64_t passed = 0; passed < ms && b->n_stored < rows; passed += STEP_MS) {
        step(b, STEP_MS);
    }
    assert_int_equal(b->n_stored, rows);
}

/* ---- Clients and operators ---- */

/* Apply @entry as if another leader had proposed it. */
static void apply(struct fixture *f, Wblog__Entry *entry)
{
    fixture_commit(f, UINT32_MAX);
    fixture_apply(f, entry);
}

/* Apply @write with the key @id and these fields. The copy of a counter says 1. */
static void write_row(struct bench *b, Wblog__Write write, unsigned id, unsigned parent, const char *note)
{
    char key[KEY_BYTES], parent_key[KEY_BYTES];
    key_of(id, key);
    key_of(parent, parent_key);
    struct bytes texts[] = {bytes_from_text(key + 2),
        parent == 0 ? bytes_of(NULL, 0) : bytes_from_text(parent_key + 2), bytes_from_text(note),
        bytes_from_text("1")};
    struct buf value = {0};
    map_join_value(&b->maps->all[0], texts, &value);
    Wblog__Write *list = &write;
    write.key = pb_borrow(bytes_from_text(key));
    write.has_value = write.has_type = write.has_changed_columns = 1;
    write.value = pb_borrow(buf_bytes(&value));
    write.type = VALUE_HASH;
    Wblog__Writes writes = WBLOG__WRITES__INIT;
    writes.n_writes = 1;
    writes.writes = &list;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_WRITES;
    entry.writes = &writes;
    apply(group_of(b, id), &entry);
    buf_deinit(&value);
    b->parent[id] = parent;
}

static void insert(struct bench *b, unsigned id, unsigned parent, const char *note)
{
    Wblog__Write write = WBLOG__WRITE__INIT;
    write.changed_columns = CHANGED_MADE | b->maps->all[0].field_bits;
    write_row(b, write, id, parent, note);
}

/* Add 1 to the counter without knowing the row, as WB.ADD does. */
static void add_blindly(struct bench *b, unsigned id)
{
    struct sums sums = {0};
    struct sums_room room;
    sums_add(&sums, b->maps->all[0].sum_bits, &(struct sum){.added.whole = 1});
    Wblog__Write write = WBLOG__WRITE__INIT;
    write.changed_columns = CHANGED_BARE;
    write.has_sums = write.has_blind = write.blind = 1;
    write.sums = pb_borrow(sums_encode(&sums, &room));
    write_row(b, write, id, 0, "");
}

static void raise_level(struct fixture *f, uint32_t to)
{
    Wblog__Level level = WBLOG__LEVEL__INIT;
    level.level = to;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_LEVEL;
    entry.level = &level;
    apply(f, &entry);
}

/* Returns whether it was dropped. */
static bool drop_field(struct bench *b, unsigned id, const char *field, enum status expected)
{
    char text[KEY_BYTES];
    struct bytes key = key_of(id, text);
    struct fixture *f = group_of(b, id);
    struct admin_ask drop;
    ask_admin_init(&drop, ADMIN_QUARANTINE_DROP);
    drop.a.keys = &key;
    drop.a.n = 1;
    drop.a.has_field = true;
    drop.a.field = bytes_from_text(field);
    ask_admin(f, &drop);
    fixture_turn(f);
    fixture_commit(f, 1);
    bool dropped = drop.a.total == 1;
    assert_admin_done(&drop, expected);
    state_check_invariants(group_state(f->group));
    return dropped;
}

static struct maps *describe_table(bool counts, bool discards, bool cascades)
{
    static struct draft d;
    static uint32_t parent_field = 1;
    static Wbmap__Reference reference = WBMAP__REFERENCE__INIT, *list = &reference;
    draft_init(&d, 1, counts ? 3 : 2, 0);
    d.fields[3].has_adds = d.fields[3].adds = counts;
    d.map.has_discards_orphans = d.map.discards_orphans = discards;
    d.map.has_writes = d.map.writes = d.map.has_creates = d.map.creates = true;
    d.map.has_deletes = d.map.deletes = d.map.has_cascades = d.map.cascades = cascades;
    d.map.has_deletes_cascade = d.map.deletes_cascade = cascades;
    reference.parent = d.map.id = 7;
    reference.n_fields = d.map.n_references = 1;
    reference.fields = &parent_field;
    d.map.references = &list;
    return maps_create(&d.message);
}

static int set_up_bench(void **state, uint32_t level)
{
    struct bench *b = *state = test_calloc(1, sizeof *b);
    b->partitions_end = ROWS_MAX;
    b->maps = describe_table(level >= LEVEL_ADDITIONS, level >= LEVEL_MERGES, level >= LEVEL_FLUSH_ROUNDS);
    fixture_init(&b->groups[0], 0, false, true);
    fixture_init(&b->groups[1], 1, false, false);
    b->groups[1].group0_known = group_identity(b->groups[0].group, &b->groups[1].group0);
    b->groups[1].group0.group_count = 2;
    fixture_make_ready(&b->groups[1]);
    group_host_init(&b->host, NULL, NULL);
    for (int i = 0; i < 2; i++) {
        struct fixture *f = &b->groups[i];
        Wblog__FlushControl control = WBLOG__FLUSH_CONTROL__INIT;
        control.has_batch_rows = true;
        control.batch_rows = BATCH_ROWS;
        Wblog__Entry entry = WBLOG__ENTRY__INIT;
        entry.command_case = WBLOG__ENTRY__COMMAND_FLUSH_CONTROL;
        entry.flush_control = &control;
        apply(f, &entry);
        raise_level(f, level);
        retain(f, HOUR, 1 << 20);
        group_host_add(&b->host, f->group);
        f->db_maps = b->maps;
        db_failed(f, FLUSH_ERROR_MAPS, "changed");
    }
    pass(b, 100);
    return 0;
}

static int setup(void **state)
{
    return set_up_bench(state, LEVEL_TABLES);
}

static int setup_counters(void **state)
{
    return set_up_bench(state, LEVEL_ADDITIONS);
}

static int setup_discards(void **state)
{
    return set_up_bench(state, LEVEL_MERGES);
}

static int setup_cascades(void **state)
{
    return set_up_bench(state, LEVEL_FLUSH_ROUNDS);
}

static int teardown(void **state)
{
    struct bench *b = *state;
    fixture_depose(&b->groups[0]);
    fixture_depose(&b->groups[1]);
    fixture_deinit(&b->groups[0]);
    fixture_deinit(&b->groups[1]);
    maps_unref(b->maps);
    test_free(b);
    return 0;
}

TEST_WITH(an_addition_is_retried_when_the_watch_reports_its_missing_row, setup_counters, teardown)
{
    struct bench *b = *state;
    char key[KEY_BYTES];
    b->rows_missing = true;
    add_blindly(b, 1);
    for (unsigned steps = 0; b->refusals < 2; steps++) {
        assert_in_range(steps, 0, HOUR / STEP_MS);
        step(b, STEP_MS);
    }
    pass(b, 2 * STEP_MS);
    b->rows_missing = false;
    group_host_invalidate_key(&b->host, key_of(1, key));
    assert_stored_within(b, 1, 4 * STEP_MS);
}

/* ---- Parents ---- */

TEST_WITH(a_chain_arrives_without_a_pause_or_a_refused_retry, setup, teardown)
{
    struct bench *b = *state;
    for (unsigned id = 1; id <= 400; id++) {
        insert(b, id, id - 1, "");
    }
    assert_stored_within(b, 400, 400 * STEP_MS);
    assert_int_equal(b->refusals, 0);
}

TEST_WITH(a_late_parent_wakes_a_chain_that_came_children_first, setup, teardown)
{
    struct bench *b = *state;
    for (unsigned id = 100; id > 1; id--) {
        insert(b, id, id - 1, "");
        pass(b, 20);
    }
    for (int i = 0; i < 100; i++) {
        step(b, 10 * SECOND); /* the pauses grow */
    }
    pass(b, SECOND);
    insert(b, 1, 0, "");
    assert_stored_within(b, 100, SECOND);
}

/* Write a chain of @rows in group 0, whose first row references @parent. Returns the last row. */
static unsigned insert_chain_in_one_group(struct bench *b, unsigned rows, unsigned parent)
{
    for (unsigned id = 2; rows > 0; id++) {
        if (group_of(b, id) == &b->groups[0]) {
            insert(b, id, parent, "");
            parent = id;
            rows--;
        }
    }
    return parent;
}

TEST_WITH(descendants_go_along_only_when_the_parent_has_arrived, setup, teardown)
{
    struct bench *b = *state;
    insert_chain_in_one_group(b, 200, 1);
    pass(b, 4 * SECOND);
    assert_int_equal(b->retry_rows_max, 1);
    insert(b, 1, 0, "");
    assert_stored_within(b, 201, SECOND);
    assert_int_equal(b->retry_rows_max, 200);
}

TEST_WITH(rows_that_reference_each_other_are_tried_together, setup, teardown)
{
    struct bench *b = *state;
    unsigned last = ROWS_MAX - 1;
    while (group_of(b, last) != &b->groups[0]) {
        last--;
    }
    unsigned before = insert_chain_in_one_group(b, 2, last);
    pass(b, 4 * SECOND);
    insert(b, last, before, "");
    assert_stored_within(b, 3, SECOND);
}

TEST_WITH(a_child_does_not_wait_for_ever_for_a_parent_that_others_insert, setup, teardown)
{
    struct bench *b = *state;
    insert(b, 1, 0, "bad");
    insert(b, 2, 1, "");
    pass(b, SECOND);
    b->stored[1] = true;
    step(b, HOUR);
    assert_stored_within(b, 1, SECOND);
}

/* Deletes wait for such a child until it has been refused four times. */
TEST_WITH(after_a_rewind_a_child_is_tried_although_its_parent_is_refused, setup_cascades, teardown)
{
    struct bench *b = *state;
    insert(b, 1, 0, "");
    insert(b, 2, 1, "");
    pass(b, 2 * SECOND);
    insert(b, 1, 0, "bad");
    b->stored[1] = b->stored[2] = false;
    for (int i = 0; i < 2; i++) {
        db_failed(&b->groups[i], FLUSH_ERROR_OUTAGE, "restored");
        fixture_pass(&b->groups[i], 100);
        db_taken(&b->groups[i], 0);
        fixture_commit(&b->groups[i], UINT32_MAX);
    }
    pass(b, 5 * SECOND);
    assert_true(state_row_is_awaited(state_entry_row(entry_of(b, 2))));
    pass(b, 8 * SECOND);
    assert_false(state_row_is_awaited(state_entry_row(entry_of(b, 2))));
}

TEST_WITH(an_untried_row_whose_parent_is_there_goes_before_the_orphans, setup, teardown)
{
    struct bench *b = *state;
    insert(b, 1, 0, "");
    assert_stored_within(b, 1, SECOND);
    b->untried = true;
    for (unsigned id = 10; id < 4000; id++) {
        insert(b, id, 9, "");
    }
    insert(b, 3, 1, "");
    assert_stored_within(b, 2, SECOND);
}

/* ---- A table that refuses all rows ---- */

enum { REFUSED_ROWS = 2000 };

static void insert_rows_without_a_partition(struct bench *b)
{
    b->partitions_end = 100;
    for (unsigned id = 100; id < 100 + REFUSED_ROWS; id++) {
        insert(b, id, 0, "");
    }
}

TEST_WITH(such_rows_are_tried_in_samples_and_arrive_soon_after_the_repair, setup, teardown)
{
    struct bench *b = *state;
    insert_rows_without_a_partition(b);
    pass(b, 20 * SECOND);
    assert_in_range(b->refusals, REFUSED_ROWS, REFUSED_ROWS + 400);
    assert_int_equal(b->retry_rows_max, 32);
    for (int i = 0; i < 2000; i++) {
        step(b, SECOND);
    }
    b->partitions_end = ROWS_MAX;
    assert_stored_within(b, REFUSED_ROWS, 3 * SECOND);
}

TEST_WITH(an_untried_good_row_among_them_does_not_starve, setup, teardown)
{
    struct bench *b = *state;
    b->untried = true;
    insert_rows_without_a_partition(b);
    insert(b, 1, 0, "");
    assert_stored_within(b, 1, 5 * SECOND);
}

TEST_WITH(an_operator_or_a_write_does_not_wait_for_a_sample, setup, teardown)
{
    struct bench *b = *state;
    char text[KEY_BYTES];
    struct bytes key = key_of(2000, text);
    struct admin_ask retry;
    insert_rows_without_a_partition(b);
    pass(b, 500);
    ask_quarantine(group_of(b, 2000), &retry, ADMIN_QUARANTINE_RETRY, &key, 1);
    insert(b, 2001, 0, "again");
    pass(b, 100);
    assert_admin_done(&retry, STATUS_OK);
    assert_int_equal(state_entry_quarantine(entry_of(b, 2000))->attempts, 2);
    assert_int_equal(state_entry_quarantine(entry_of(b, 2001))->attempts, 2);
    assert_int_equal(state_entry_quarantine(entry_of(b, 2002))->attempts, 1);
}

/* ---- Dropping a field ---- */

TEST_WITH(a_row_is_tried_at_once_without_the_dropped_field, setup, teardown)
{
    struct bench *b = *state;
    b->stored[1] = true;
    insert(b, 2, 1, "bad");
    pass(b, 500);
    assert_false(drop_field(b, 2, "f2", STATUS_INVALID));
    raise_level(group_of(b, 2), LEVEL_RELEASE_0_3);
    assert_false(drop_field(b, 2, "f0", STATUS_OK)); /* of the key */
    assert_false(drop_field(b, 2, "unknown", STATUS_OK));
    assert_true(drop_field(b, 2, "f2", STATUS_OK));
    assert_true(state_entry_row(entry_of(b, 2))->incomplete);
    assert_null(note_of(entry_of(b, 2)).data);
    assert_stored_within(b, 1, 4 * STEP_MS);
    assert_string_equal(group_of(b, 2)->sent_rows, "k:2 made f1=1;");
}

/* The copy lacks the field until it is loaded: a rewind must not write that as NULL. */
TEST_WITH(a_rewind_does_not_write_a_dropped_field, setup, teardown)
{
    struct bench *b = *state;
    struct fixture *f = group_of(b, 2);
    raise_level(f, LEVEL_RELEASE_0_3);
    insert(b, 2, 0, "good");
    pass(b, 500);
    insert(b, 2, 0, "bad");
    pass(b, 500);
    assert_true(drop_field(b, 2, "f2", STATUS_OK));
    pass(b, 100);
    db_failed(f, FLUSH_ERROR_OUTAGE, "restored");
    fixture_pass(f, 100);
    db_taken(f, 0);
    fixture_commit(f, UINT32_MAX);
    f->sent_rows[0] = '\0';
    pass(b, 500);
    assert_null(strstr(f->sent_rows, "f2"));
    assert_int_equal(group_state(f->group)->rewinds.n, 1);
    assert_int_equal(group_state(f->group)->lost.rows, 1);
}

/* ---- Counters ---- */

TEST_WITH(a_parent_that_an_addition_inserts_wakes_its_child, setup_counters, teardown)
{
    struct bench *b = *state;
    insert(b, 2, 1, "");
    pass(b, 40 * SECOND);
    add_blindly(b, 1);
    assert_stored_within(b, 2, SECOND);
}

TEST_WITH(a_busy_parent_does_not_keep_waking_its_refused_child, setup_counters, teardown)
{
    struct bench *b = *state;
    insert(b, 2, 1, "");
    for (int i = 0; i < 200; i++) {
        add_blindly(b, 1);
        b->parent[2] = 3; /* as if a second foreign key were violated */
        pass(b, 100);
    }
    assert_in_range(state_entry_quarantine(entry_of(b, 2))->attempts, 2, 16);
}

TEST_WITH(busy_counters_without_a_partition_are_tried_in_samples_until_the_repair, setup_counters, teardown)
{
    enum { ROWS = 1000 };
    struct bench *b = *state;
    b->partitions_end = 100;
    for (int round = 0; round < 4; round++) {
        for (unsigned id = 100; id < 100 + ROWS; id++) {
            add_blindly(b, id);
        }
        if (round < 3) {
            pass(b, 500);
        }
    }
    assert_int_equal(b->retry_rows_max, 32);
    b->partitions_end = ROWS_MAX;
    assert_stored_within(b, ROWS, SECOND / 2);
}

/* ---- Discards ---- */

static void assert_orphans(struct bench *b, uint64_t discarded, uint64_t waiting, uint64_t quarantined)
{
    const struct state *x = group_state(b->groups[0].group), *y = group_state(b->groups[1].group);
    assert_int_equal(x->discarded.orphans + y->discarded.orphans, discarded);
    assert_int_equal(x->quarantine.to_discard + y->quarantine.to_discard, waiting);
    assert_int_equal(x->quarantine.n + y->quarantine.n, quarantined);
    state_check_invariants(x);
    state_check_invariants(y);
}

TEST_WITH(an_orphan_is_given_up_only_if_it_is_still_refused_after_its_wait, setup_discards, teardown)
{
    struct bench *b = *state;
    insert(b, 1, 100, "");
    insert(b, 2, 200, "");
    insert(b, 3, 0, "bad");
    insert(b, 4, 3, "");
    pass(b, 29 * SECOND);
    assert_orphans(b, 0, 3, 4);
    b->stored[200] = true; /* by SQL, so that nothing tells the cache */
    pass(b, 2 * SECOND);
    assert_true(b->stored[2]);
    assert_null(entry_of(b, 1));
    assert_orphans(b, 1, 1, 2);
    pass(b, 600 * SECOND); /* row 4 waits for a parent that can still be mended */
    insert(b, 3, 0, "");
    assert_stored_within(b, 3, SECOND);
    assert_orphans(b, 1, 0, 0);
}

TEST_WITH(a_flood_of_orphans_takes_only_its_share_of_the_budget, setup_discards, teardown)
{
    enum { ROWS = 12000, SHARE = 2500 };
    struct bench *b = *state;
    for (unsigned id = 1; id <= ROWS; id++) {
        insert(b, id, ROWS_MAX - 1, "");
        if (id % 200 == 0) {
            pass(b, 50);
            assert_in_range(group_state(b->groups[0].group)->quarantine.n, 0, SHARE + BATCH_ROWS);
        }
    }
    pass(b, 32 * SECOND);
    assert_orphans(b, ROWS, 0, 0);
}
