/* The copies of mapped collections: their loads, writes, corrections and versions, and the preload. */
#include "node/group/group_private.h"
#include "node/group/test/row_order_test_help.h"
#include "node/state/state_dropped.h"
#include "proto/base/alloc.h"
#include "proto/pb.h"

#define HASHES      {.prefix = "h{", .fields = "name2 v3", .collection = VALUE_HASH}
#define SORTED_SETS {.prefix = "z{", .fields = "name2 v3", .collection = VALUE_ZSET}

enum { NAME_BYTES = 16, TREE_MEMBERS = 500, THIS_NODE = 1, OTHER_NODE = 3 };

static struct collection *copy_of(struct fixture *f, const char *key)
{
    return collections_find(&f->group->context.collections, bytes_from_text(key));
}

/* ---- Commands ---- */

/* A command that reads a collection, and may change one member. */
struct command {
    struct group_request r;
    struct bytes key;
    struct field member; /* see member_rows.h; a read has no name */
    struct transaction *draft;
    unsigned runs;
    char seen[TEST_HASH_TEXT_BYTES]; /* a hash, as the last run found it */
    uint64_t version;
    bool done;
};

static enum status command_evaluate(struct group_request *r, struct transaction *t)
{
    struct command *c = list_entry(r, struct command, r);
    const struct map *map = transaction_map(t, c->key);
    struct transaction_value now;
    transaction_get(t, c->key, &now);
    c->runs++;
    c->version = now.version;
    if (now.value != NULL && now.type == VALUE_HASH) {
        test_hash_print(value_bytes(now.value), c->seen);
    }
    if (c->member.name.data != NULL) {
        struct value *value =
            members_put(map, now.value != NULL ? value_ref(now.value) : NULL, &c->member, 1);
        struct transaction_change change = {.fields = &c->member.name, .n_fields = 1, .step = 1};
        assert_true(transaction_update(t, c->key, (uint8_t)map->def->collection, value, 0, &change));
    }
    return STATUS_OK;
}

/* Like a long script: it pauses after each run on a draft. */
static enum status command_evaluate_in_draft(struct group_request *r, struct transaction *t)
{
    struct command *c = list_entry(r, struct command, r);
    bool adopted = c->draft != NULL && transaction_adopt(t, c->draft);
    transaction_draft_destroy(c->draft);
    c->draft = NULL;
    if (adopted) {
        return STATUS_OK;
    }
    c->draft = transaction_draft_create(r);
    command_evaluate(r, c->draft);
    return transaction_pause(t);
}

static void command_on_done(struct group_request *r)
{
    list_entry(r, struct command, r)->done = true;
}

/* @change: "a=1" sets a member, "a" removes it, NULL only reads. Each command has its own connection. */
static void command_init(struct command *c, const char *key, const char *change)
{
    static uint64_t last_conn_id;
    *c = (struct command){.key = bytes_from_text(key),
        .r = {.op = GROUP_TRANSACTION,
            .conn_id = ++last_conn_id,
            .n = 1,
            .keys = &c->key,
            .transaction = {.evaluate = command_evaluate, .read_only = change == NULL},
            .done = command_on_done}};
    if (change != NULL) {
        size_t len = strcspn(change, "=");
        c->member.name = bytes_of(change, len);
        c->member.value = change[len] == '=' ? bytes_from_text(change + len + 1) : bytes_of(NULL, 0);
    }
}

static void command_begin(struct fixture *f, struct command *c, const char *key, const char *change)
{
    command_init(c, key, change);
    group_submit(f->group, &c->r);
    fixture_turn(f);
}

static void script_begin(struct fixture *f, struct command *c, const char *key, const char *change)
{
    command_init(c, key, change);
    c->r.transaction.evaluate = command_evaluate_in_draft;
    c->r.transaction.open_keys = true;
    group_submit(f->group, &c->r);
    fixture_turn(f);
}

static void script_resume(struct fixture *f, struct command *c)
{
    group_resume(&c->r);
    fixture_turn(f);
}

/* Commit the log. @c must then be done, with @status, and must have @seen this hash, unless that is NULL. */
static void command_end(struct fixture *f, struct command *c, enum status status, const char *seen)
{
    fixture_commit(f, UINT32_MAX);
    fixture_turn(f);
    assert_true(c->done);
    assert_string_equal(status_name(c->r.status), status_name(status));
    if (seen != NULL) {
        assert_string_equal(c->seen, seen);
    }
}

static void change_now(struct fixture *f, const char *key, const char *change)
{
    struct command c;
    command_begin(f, &c, key, change);
    command_end(f, &c, STATUS_OK, NULL);
}

/* Read h{1}, which needs no load, and must have the @fields. Returns its version. */
static uint64_t assert_hash(struct fixture *f, const char *fields)
{
    struct command c;
    command_begin(f, &c, "h{1}", NULL);
    command_end(f, &c, STATUS_OK, fields);
    return c.version;
}

/* ---- The database ---- */

/* Answer the newest load, of one collection, with its only page. */
static void answer_page(struct fixture *f, const struct field *members, uint32_t n, uint64_t last_batch)
{
    struct load_result result = {.fence_found = true,
        .last_batch = last_batch,
        .maps_generation = maps_generation(f->db_maps),
        .pages = &(struct load_page){.members = members, .n = n}};
    assert_int_not_equal(f->members_token, 0);
    group_loader_events.loaded(f->group, f->members_token, &result);
    f->members_token = 0;
    fixture_turn(f); /* the copy gets its patch */
    fixture_turn(f); /* the requests that waited run */
}

/* The page has the one member "a", with @text. */
static void answer_member(struct fixture *f, const char *text, uint64_t last_batch)
{
    answer_page(f, &(struct field){bytes_from_text("a"), bytes_from_text(text)}, 1, last_batch);
}

/* The page has the @n members "0", "1", ... with the score 1. */
static void answer_numbered(struct fixture *f, uint32_t n)
{
    struct field *members = xcalloc(n, sizeof *members);
    char(*names)[NAME_BYTES] = xcalloc(n, sizeof *names);
    for (uint32_t i = 0; i < n; i++) {
        snprintf(names[i], NAME_BYTES, "%u", i);
        members[i] = (struct field){bytes_from_text(names[i]), bytes_from_text("1")};
    }
    answer_page(f, members, n, group_state(f->group)->flush.last_batch);
    free(names);
    free(members);
}

/* Read h{1}, which needs a load. The table has only the member "a", with @text. Returns the version. */
static uint64_t load_hash(struct fixture *f, const char *text, const char *fields)
{
    struct command c;
    command_begin(f, &c, "h{1}", NULL);
    answer_member(f, text, 0);
    command_end(f, &c, STATUS_OK, fields);
    return c.version;
}

/* ---- The log of another leader ---- */

static uint64_t follow_preload(struct fixture *f, uint64_t node_id, const char *key)
{
    ProtobufCBinaryData name = pb_borrow(bytes_from_text(key));
    Wblog__Preload preload = WBLOG__PRELOAD__INIT;
    preload.node_id = node_id;
    preload.n_keys = 1;
    preload.keys = &name;
    fixture_apply(f, LOG_COMMAND(PRELOAD, preload, &preload));
    fixture_turn(f);
    return f->last_index;
}

static void follow_write(struct fixture *f, const char *row_key, const char *text)
{
    struct bytes key = bytes_from_text(row_key);
    const struct map *map = maps_find(f->db_maps, key);
    struct value *row = member_make_row(map, key, NULL, bytes_from_text(text));
    Wblog__Write write = WBLOG__WRITE__INIT, *list = &write;
    write.key = pb_borrow(key);
    write.has_value = write.has_type = write.has_changed_columns = true;
    write.value = pb_borrow(value_bytes(row));
    write.type = VALUE_HASH;
    write.changed_columns = CHANGED_MADE | map->field_bits;
    Wblog__Writes writes = WBLOG__WRITES__INIT;
    writes.n_writes = 1;
    writes.writes = &list;
    fixture_apply(f, LOG_COMMAND(WRITES, writes, &writes));
    value_unref(row);
}

/* Give the members @first to @end - 1 of z{1} the @score. */
static void follow_numbered(struct fixture *f, uint32_t first, uint32_t end, const char *score)
{
    for (uint32_t i = first; i < end; i++) {
        char key[NAME_BYTES];
        snprintf(key, sizeof key, "z{1}:%u", i);
        follow_write(f, key, score);
    }
}

/* The oldest @rows dirty rows are stored exactly as they were sent. The batch's id is the next log index. */
static void follow_flush(struct fixture *f, uint32_t rows)
{
    uint8_t exact[1024];
    memset(exact, 0xff, sizeof exact);
    Wblog__FlushBegin begin = WBLOG__FLUSH_BEGIN__INIT;
    begin.rows_max = rows;
    begin.bytes_max = UINT32_MAX;
    fixture_apply(f, LOG_COMMAND(FLUSH_BEGIN, flush_begin, &begin));
    Wblog__Flushed flushed = WBLOG__FLUSHED__INIT;
    flushed.batch = f->last_index;
    flushed.predecessor = group_state(f->group)->flush.last_batch;
    flushed.has_exact = true;
    flushed.exact = pb_borrow(bytes_of(exact, (rows + 7) / 8));
    fixture_apply(f, LOG_COMMAND(FLUSHED, flushed, &flushed));
    assert_int_equal(group_state(f->group)->flush.last_batch, flushed.batch);
}

/* ---- Writes ---- */

TABLES_TEST(a_refused_entry_leaves_no_trace_and_causes_no_load, HASHES)
{
    struct command sent, first, second, reader;
    load_hash(f, "1", "a=1");
    command_begin(f, &sent, "h{1}", "b=2");
    command_begin(f, &first, "h{1}", "a"); /* waits in the open entry, like the next */
    command_begin(f, &second, "h{1}", "c=3");
    command_begin(f, &reader, "h{1}", NULL);
    assert_string_equal(reader.seen, "b=2 c=3");
    f->propose_status = STATUS_NO_SPACE;
    command_end(f, &sent, STATUS_OK, NULL);
    command_end(f, &first, STATUS_NO_SPACE, NULL);
    command_end(f, &second, STATUS_NO_SPACE, NULL);
    command_end(f, &reader, STATUS_OK, "a=1 b=2");
    assert_int_equal(f->member_loads, 1);
    assert_int_equal(f->loads, 0);
}

TABLES_TEST(a_reader_of_a_pending_member_waits_for_the_apply, HASHES)
{
    struct command writer, reader;
    load_hash(f, "1", "a=1");
    command_begin(f, &writer, "h{1}", "a=2");
    command_begin(f, &reader, "h{1}", NULL);
    fixture_turn(f);
    assert_false(reader.done);
    command_end(f, &reader, STATUS_OK, "a=2");
}

TABLES_TEST(a_new_copy_waits_for_the_write_to_the_dropped_one, HASHES)
{
    struct command writer, reader;
    load_hash(f, "1", "a=1");
    command_begin(f, &writer, "h{1}", "b=2");
    group_invalidate_key(f->group, bytes_from_text("h{1}"));
    command_begin(f, &reader, "h{1}", NULL);
    answer_member(f, "1", 0);
    assert_int_equal(copy_of(f, "h{1}")->state, COLLECTION_PATCHING);
    assert_int_equal(reader.runs, 0);
    command_end(f, &reader, STATUS_OK, "a=1 b=2");
}

TABLES_TEST(a_refused_entry_does_not_bring_back_a_stale_member, HASHES)
{
    struct command sent, refused;
    load_hash(f, "1", "a=1");
    command_begin(f, &sent, "h{1}", "b=2");
    command_begin(f, &refused, "h{1}", "a=5");
    group_invalidate_key(f->group, bytes_from_text("h{1}:a")); /* another program has written 9 */
    fixture_turn(f);
    f->propose_status = STATUS_NO_SPACE;
    command_end(f, &refused, STATUS_NO_SPACE, NULL);
    load_hash(f, "9", "a=9 b=2");
}

TABLES_TEST(a_refused_member_that_goes_with_its_parent_is_corrected_at_once, {USERS},
    {.prefix = "h{", .fields = "name2 v3", .collection = VALUE_HASH, .has_parent = true})
{
    struct call c;
    f->group->context.state.level = LEVEL_ORPHANS_JOIN_BATCH;
    load_row(f, "user:1", NULL);
    load_row(f, "h{1}:1", NULL);
    load_hash(f, "1", "a=1");
    call_begin(f, &c, "set user:1 name Ann; add h{1}:1 v 5; del user:1");
    run(f);
    refuse_orphan(f, "h{1}:1");
    assert_int_equal(group_state(f->group)->quarantine.n, 0);
    assert_int_not_equal(f->group->context.changed_members.bytes, 0);
    run(f);
    call_end(f, &c, STATUS_OK, NULL);
}

/* ---- Versions ---- */

TABLES_TEST(a_write_a_correction_and_a_reload_change_the_version, HASHES)
{
    uint64_t loaded = load_hash(f, "1", "a=1");
    group_invalidate_key(f->group, bytes_from_text("h{1}"));
    uint64_t reloaded = load_hash(f, "2", "a=2");
    assert_true(reloaded > loaded);

    change_now(f, "h{1}", "b=3");
    uint64_t written = assert_hash(f, "a=2 b=3");
    assert_true(written > reloaded);

    group_invalidate_key(f->group, bytes_from_text("h{1}:a"));
    fixture_turn(f);
    loader_answer_row(f, "v 9", 0);
    assert_true(assert_hash(f, "a=9 b=3") > written);
}

TABLES_TEST(the_lag_of_the_watch_lasts_until_the_correction, HASHES)
{
    load_hash(f, "1", "a=1");
    group_invalidate_key(f->group, bytes_from_text("h{1}:a"));
    fixture_turn(f);
    assert_true(invalidation_heard_ms(&f->group->invalidation) != UINT64_MAX);
    loader_answer_row(f, "v 9", 0);
    assert_hash(f, "a=9");
    assert_true(invalidation_heard_ms(&f->group->invalidation) == UINT64_MAX);
}

TABLES_TEST(an_addition_to_a_hidden_member_is_not_shown,
    {.prefix = "z{", .fields = "name2 #v3", .collection = VALUE_ZSET, .deletes_softly = true})
{
    struct call add;
    struct state *s = &f->group->context.state;
    call_update(f, &add, "add z{1}:b v 5");
    loader_answer_null(f, true);
    fixture_turn(f);
    fixture_turn(f);
    state_forget(s, state_find(s, bytes_from_text("z{1}:b"))); /* during the load of the collection */
    answer_page(f, NULL, 0, 0);
    assert_null(copy_of(f, "z{1}")->value);
    fixture_turn(f);
    fixture_turn(f);
    loader_answer_null(f, true);
    call_end(f, &add, STATUS_OK, NULL);
    assert_null(copy_of(f, "z{1}")->value);
}

TABLES_TEST(a_write_between_a_report_and_its_correction_is_refreshed, HASHES)
{
    struct group_context *g = &f->group->context;
    struct command c;
    load_hash(f, "1", "a=1");
    changed_members_add_reported(&g->changed_members, g->state.maps, bytes_from_text("h{1}:a"), 7);
    fixture_turn(f);
    command_begin(f, &c, "h{1}", "a=2");
    command_end(f, &c, STATUS_OK, NULL);
    loader_answer_row(f, "v 9", 0);
    fixture_turn(f);
    assert_int_equal(refreshes_heard_ms(&g->refreshes), 7);
}

TABLES_TEST(a_refreshed_member_stays_in_the_lag_until_its_collection_has_it,
    {.prefix = "h{", .fields = "name2 +v3", .collection = VALUE_HASH})
{
    struct group_context *g = &f->group->context;
    struct call add;
    load_hash(f, "1", "a=1");
    load_row(f, "h{1}:a", "v 1");
    call_update(f, &add, "add h{1}:a v 5");
    fixture_pass(f, 2);
    call_end(f, &add, STATUS_OK, NULL);
    refreshes_add(g, bytes_from_text("h{1}:a"), 7);
    fixture_pass(f, 10);
    g->table_away_until_ms[0] = UINT64_MAX; /* the correction must wait */
    loader_answer_row(f, "v 9", 0);
    fixture_commit(f, UINT32_MAX);
    fixture_pass(f, 10);
    assert_true(refreshes_heard_ms(&g->refreshes) == UINT64_MAX);
    assert_int_equal(invalidation_heard_ms(&f->group->invalidation), 7);
}

TABLES_TEST(a_dirty_member_that_is_flushed_before_its_sweep_stays_in_the_lag, HASHES)
{
    struct group_context *g = &f->group->context;
    struct command c;
    load_hash(f, "1", "a=1");
    command_begin(f, &c, "h{1}", "a=2");
    command_end(f, &c, STATUS_OK, NULL);
    group_drop_copy(g, bytes_from_text("h{1}"));
    f->group->invalidation.sweeping = true;
    f->group->invalidation.heard_ms = 7;
    collection_loads_begin(&f->group->collection_loads, bytes_from_text("h{1}"));
    collection_loads_turn(&f->group->collection_loads);
    f->group->invalidation.sweeping = false;
    assert_sends(f, "h{1}:a v=2;");
    settle_batches(f);
    fixture_pass(f, 10);
    assert_int_equal(changed_members_heard_ms(&g->changed_members), 7);
}

TABLES_TEST(a_key_from_before_its_mapping_does_not_stay_in_the_lag, {.prefix = "other:", .fields = "v2"})
{
    set_now(f, "h{1}", "text");
    tables_define(f, (struct test_table[]){HASHES, {0}});
    tables_adopt(f);
    refreshes_add(&f->group->context, bytes_from_text("h{1}"), 7);
    assert_true(invalidation_heard_ms(&f->group->invalidation) == UINT64_MAX);
}

TABLES_TEST(a_new_leader_has_its_lag_counted_again, HASHES)
{
    static struct group_siblings siblings;
    f->group->context.siblings = &siblings;
    invalidation_doubt_all(&f->group->invalidation);
    f->group->context.siblings = NULL;
    assert_true(siblings.lag_grew);
}

TABLES_TEST(a_blind_member_of_a_set_is_given_up_with_a_record,
    {.prefix = "s{", .fields = "name2 note3 =slug4", .collection = VALUE_SET, .deletes_softly = true})
{
    struct state *s = &f->group->context.state;
    struct command c;
    s->level = LEVEL_MEMBER_RECORDS;
    command_begin(f, &c, "s{1}", "b=0");
    answer_page(f, NULL, 0, 0);
    command_end(f, &c, STATUS_OK, NULL);
    const struct state_entry *e = state_find(s, bytes_from_text("s{1}:b"));
    assert_true(state_entry_blind(e));
    state_give_up(s, e, DROP_ALL_COLUMNS, DROP_OPERATOR, NULL);
    assert_int_equal(s->records_made, 1);
}

TABLES_TEST(a_member_that_sql_has_deleted_gets_no_old_fields,
    {.prefix = "z{", .fields = "name2 v3 note4", .collection = VALUE_ZSET})
{
    struct command c;
    load_row(f, "z{1}:b", "v 1 note old");
    command_begin(f, &c, "z{1}", "b=3");
    answer_page(f, &(struct field){bytes_from_text("b"), bytes_from_text("1")}, 1, 0);
    command_end(f, &c, STATUS_OK, NULL);
    uint64_t batch = assert_sends(f, "z{1}:b v=3;");
    settle_batches(f);
    group_invalidate_key(f->group, bytes_from_text("z{1}"));
    group_invalidate_key(f->group, bytes_from_text("z{1}:b"));
    command_begin(f, &c, "z{1}", "b=2");
    answer_member(f, "1", batch);
    command_end(f, &c, STATUS_OK, NULL);
    assert_row(f, "z{1}:b", "id=1 name=b v=2");
}

TABLES_TEST(nor_does_an_addition_take_it_for_a_member_without_a_value,
    {.prefix = "h{", .fields = "name2 v3 +n4", .initial = "0", .not_null = true, .collection = VALUE_HASH})
{
    struct command c;
    struct call add;
    command_begin(f, &c, "h{1}", "b=3");
    answer_page(f, NULL, 0, 0);
    command_end(f, &c, STATUS_OK, NULL);
    uint64_t batch = assert_sends(f, "h{1}:b made v=3;");
    settle_batches(f);
    group_invalidate_key(f->group, bytes_from_text("h{1}"));
    group_invalidate_key(f->group, bytes_from_text("h{1}:b"));
    command_begin(f, &c, "h{1}", "c=1");
    answer_page(f, NULL, 0, batch);
    command_end(f, &c, STATUS_OK, NULL);
    call_begin(f, &add, "add h{1}:b n 2; get h{1}");
    call_end(f, &add, STATUS_OK, "c=1 b=0");
}

TABLES_TEST(a_member_that_only_an_old_copy_has_is_inserted,
    {.prefix = "h{", .fields = "name2 v3 note4", .collection = VALUE_HASH})
{
    struct command c;
    load_row(f, "h{1}:b", "v 1 note old");
    command_begin(f, &c, "h{1}", "b=2");
    answer_member(f, "1", 0);
    command_end(f, &c, STATUS_OK, NULL);
    assert_sends(f, "h{1}:b made v=2;");
}

TABLES_TEST(a_stop_ends_a_script_that_has_just_been_resumed, HASHES)
{
    struct command c;
    load_hash(f, "1", "a=1");
    script_begin(f, &c, "h{1}", NULL);
    group_resume(&c.r);
    assert_int_equal(c.r.progress.state, REQUEST_READY);
    request_queue_deinit(c.r.progress.queue);
    transaction_draft_destroy(c.draft);
    command_end(f, &c, STATUS_SHUTTING_DOWN, NULL);
}

TABLES_TEST(what_changes_nothing_keeps_the_version_and_is_not_logged, HASHES)
{
    uint64_t version = load_hash(f, "1", "a=1");
    unsigned proposals = f->proposals;
    change_now(f, "h{1}", "missing");
    change_now(f, "h{1}", "a=1");
    group_invalidate_key(f->group, bytes_from_text("h{1}:a"));
    fixture_turn(f);
    loader_answer_row(f, "v 1", 0);
    assert_int_equal(assert_hash(f, "a=1"), version);
    assert_int_equal(f->proposals, proposals);
}

/* ---- Long scripts ---- */

static double score_of(struct fixture *f, const char *name)
{
    return set_find(copy_of(f, "z{1}")->value, bytes_from_text(name));
}

/* Begin a script that sets the score of "0" to 7. It pauses after its first run. */
static void begin_script_on_tree(struct fixture *f, struct command *script)
{
    script_begin(f, script, "z{1}", "0=7");
    answer_numbered(f, TREE_MEMBERS);
    assert_true(value_is_tree(copy_of(f, "z{1}")->value));
    assert_int_equal(script->runs, 1);
    assert_true(score_of(f, "0") == 1);
}

static void end_script(struct fixture *f, struct command *script, unsigned runs)
{
    script_resume(f, script);
    command_end(f, script, STATUS_OK, NULL);
    assert_int_equal(script->runs, runs);
    assert_true(score_of(f, "0") == 7);
    assert_true(key_status_of(f, "z{1}:0").queued);
}

TABLES_TEST(a_draft_on_an_unchanged_tree_is_adopted, SORTED_SETS)
{
    struct command script;
    begin_script_on_tree(f, &script);
    end_script(f, &script, 1);
}

TABLES_TEST(a_draft_on_a_changed_tree_runs_again, SORTED_SETS)
{
    struct command script;
    begin_script_on_tree(f, &script);
    change_now(f, "z{1}", "1=8");
    script_resume(f, &script);
    end_script(f, &script, 2);
    assert_true(score_of(f, "1") == 8);
}

TABLES_TEST(a_draft_on_a_dropped_tree_runs_again, SORTED_SETS)
{
    struct command script;
    begin_script_on_tree(f, &script);
    group_invalidate_key(f->group, bytes_from_text("z{1}"));
    script_resume(f, &script);
    answer_numbered(f, TREE_MEMBERS + 1);
    end_script(f, &script, 2);
    assert_int_equal(set_count(copy_of(f, "z{1}")->value), TREE_MEMBERS + 1);
}

/* ---- The preload ---- */

TABLES_TEST(only_the_named_node_preloads_and_it_reports_the_end, HASHES)
{
    fixture_depose(f);
    follow_preload(f, OTHER_NODE, "h{1}");
    assert_int_equal(f->member_loads, 0);
    assert_int_equal(group_prepared_index(f->group), 0);

    uint64_t index = follow_preload(f, THIS_NODE, "h{1}");
    assert_int_equal(group_prepared_index(f->group), 0);
    answer_member(f, "1", 0);
    assert_int_equal(group_prepared_index(f->group), index);

    index = follow_preload(f, THIS_NODE, "h{2}");
    assert_int_equal(group_prepared_index(f->group), 0);
    group_loader_events.load_failed(
        f->group, f->members_token, &(struct flush_error){.class = FLUSH_ERROR_OUTAGE, .message = "down"});
    assert_int_equal(group_prepared_index(f->group), index);
}

TABLES_TEST(a_preloaded_copy_ends_after_a_minute_without_leadership, HASHES)
{
    fixture_depose(f);
    follow_preload(f, THIS_NODE, "h{1}");
    answer_member(f, "1", 0);
    fixture_pass(f, 1);
    follow_preload(f, THIS_NODE, "h{2}");
    answer_member(f, "1", 0);
    fixture_pass(f, 59999);
    assert_null(copy_of(f, "h{1}"));
    fixture_elect(f, 2, 0);
    fixture_pass(f, 60000);
    assert_non_null(copy_of(f, "h{2}"));
}

TABLES_TEST(a_preloaded_copy_keeps_what_others_wrote_after_a_flush, HASHES)
{
    fixture_depose(f);
    follow_preload(f, THIS_NODE, "h{1}");
    /* The database is ahead: it has the batch of the next write, and another program's 9 on top. */
    uint64_t batch = f->last_index + 2;
    answer_member(f, "9", batch);
    follow_write(f, "h{1}:a", "1");
    follow_flush(f, 1);
    group_doubt_copies(f->group); /* as the node does when it becomes leader */
    fixture_elect(f, 2, batch);
    loader_answer_row(f, "v 9", batch);
    fixture_commit(f, UINT32_MAX); /* a retained row is reloaded through the log */
    assert_hash(f, "a=9");
}

TABLES_TEST(also_if_the_watch_has_no_answer_when_the_node_becomes_leader, HASHES)
{
    struct group_context *g = &f->group->context;
    fixture_depose(f);
    follow_preload(f, THIS_NODE, "h{1}");
    const uint64_t batch = f->last_index + 2;
    answer_member(f, "9", batch);
    follow_write(f, "h{1}:a", "1");
    follow_flush(f, 1);
    g->owes_doubt = true;
    fixture_elect(f, 2, batch);
    fixture_pass(f, 100);
    group_doubt_copies(f->group);
    g->owes_doubt = false;
    fixture_pass(f, 10);
    assert_int_equal(g->loads.n, 1);
    loader_answer_row(f, "v 9", batch);
    fixture_commit(f, UINT32_MAX);
    assert_hash(f, "a=9");
}

/* Else the next leader would show an older member than the last one, until it has loaded the row. */
TABLES_TEST(a_preloaded_copy_takes_the_rows_that_the_leader_reloads, HASHES)
{
    const struct bytes key = bytes_from_text("h{1}:a");
    fixture_depose(f);
    follow_preload(f, THIS_NODE, "h{1}");
    answer_member(f, "0", 0);
    follow_write(f, "h{1}:a", "1");
    follow_flush(f, 1);
    struct value *stored = member_make_row(maps_find(f->db_maps, key), key, NULL, bytes_from_text("9"));
    Wblog__ReloadedRow row = WBLOG__RELOADED_ROW__INIT, *list = &row;
    row.key = pb_borrow(key);
    row.has_value = true;
    row.value = pb_borrow(value_bytes(stored));
    Wblog__Reload reload = WBLOG__RELOAD__INIT;
    reload.n_rows = 1;
    reload.rows = &list;
    for (int is_current = 0; is_current <= 1; is_current++) {
        char seen[TEST_HASH_TEXT_BYTES];
        row.version = row.old_version = is_current ? state_find(group_state(f->group), key)->version : 1;
        fixture_apply(f, LOG_COMMAND(RELOAD, reload, &reload));
        test_hash_print(value_bytes(copy_of(f, "h{1}")->value), seen);
        assert_string_equal(seen, is_current ? "a=9" : "a=1");
    }
    value_unref(stored);
}

TABLES_TEST(a_member_that_a_new_leader_must_correct_is_in_the_lag, HASHES)
{
    struct group_context *g = &f->group->context;
    fixture_depose(f);
    follow_preload(f, THIS_NODE, "h{1}");
    const uint64_t batch = f->last_index + 2;
    answer_member(f, "9", batch);
    follow_write(f, "h{1}:a", "1");
    follow_flush(f, 1);
    group_doubt_copies(f->group);
    fixture_elect(f, 2, batch);
    assert_int_equal(changed_members_heard_ms(&g->changed_members), 1);
    loader_answer_row(f, "v 9", batch);
    fixture_commit(f, UINT32_MAX);
    fixture_pass(f, 10);
    assert_true(changed_members_heard_ms(&g->changed_members) == UINT64_MAX);
}

TABLES_TEST(dirty_rows_are_gathered_over_several_turns, SORTED_SETS)
{
    enum { DIRTY = 9000, FLUSHED = 4500, ADDED = 100 }; /* one turn gathers 4,096 */
    retain(f, 0, 0);
    fixture_depose(f);
    follow_numbered(f, 0, DIRTY, "1");
    follow_preload(f, THIS_NODE, "z{1}");
    follow_flush(f, FLUSHED); /* rows that the walk has passed, and others */
    follow_write(f, "z{1}:0", "2");
    follow_write(f, "z{1}:8999", "2");
    follow_numbered(f, DIRTY, DIRTY + ADDED, "1");
    fixture_turn(f);
    assert_int_equal(f->member_loads, 0);
    fixture_turn(f);
    answer_numbered(f, FLUSHED);
    fixture_turn(f); /* the patch takes three turns, too */
    assert_int_equal(copy_of(f, "z{1}")->state, COLLECTION_READY);
    assert_int_equal(set_count(copy_of(f, "z{1}")->value), DIRTY + ADDED);
    assert_true(score_of(f, "0") == 2 && score_of(f, "8999") == 2);
}

/* ---- A new mapping ---- */

TABLES_TEST(a_dirty_key_that_becomes_a_collection_is_quarantined, SORTED_SETS)
{
    struct call call;
    call_init_update(&call, "set h{1} v 1"); /* would fit as a row of the table */
    call_submit(f, &call);
    loader_answer_row(f, NULL, 0);
    call_end(f, &call, STATUS_OK, NULL);
    unsigned loads = f->loads;
    tables_define(f, (struct test_table[]){HASHES, {0}});
    tables_adopt(f);
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    settle_batches(f);
    fixture_pass(f, 1000);
    assert_true(key_status_of(f, "h{1}").quarantined);
    assert_int_equal(f->loads, loads);
    assert_int_equal(f->member_loads, 0);
}

TABLES_TEST(a_page_that_names_an_unknown_batch_is_loaded_again, HASHES)
{
    struct command c;
    command_begin(f, &c, "h{1}", NULL);
    answer_member(f, "9", 2);
    fixture_pass(f, 20);
    answer_member(f, "1", 0);
    command_end(f, &c, STATUS_OK, "a=1");
}
