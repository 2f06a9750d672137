/* Tests commands of operators: when they are answered, and what is in the log if something fails halfway. */
#include "node/group/test/group_admin_test_help.h"

/* ---- Dropping quarantined keys ---- */

GROUP_TEST(a_drop_is_answered_with_its_count_when_it_has_applied)
{
    struct admin_ask x;
    struct ask w;
    quarantine_now(f, "a", "v");
    quarantine_now(f, "b", "v");
    ask_set(f, &w, "b", "newer", 1); /* before the drop, in the log */
    fixture_turn(f);
    struct bytes keys[] = {bytes_from_text("a"), bytes_from_text("healthy"), bytes_from_text("b")};
    ask_quarantine(f, &x, ADMIN_QUARANTINE_DROP, keys, 3);
    fixture_turn(f);
    assert_false(x.done);
    assert_int_equal(fixture_commit(f, 2), 2);
    assert_false(x.done);
    assert_int_equal(fixture_commit(f, 1), 1);
    assert_true(x.done);
    assert_int_equal(x.a.total, 1); /* a newer write is not dropped */
    assert_admin_done(&x, STATUS_OK);
    assert_false(key_status_of(f, "a").in_memory);
    assert_true(key_status_of(f, "b").quarantined);
    struct bytes healthy = bytes_from_text("healthy");
    ask_quarantine(f, &x, ADMIN_QUARANTINE_DROP, &healthy, 1);
    fixture_turn(f); /* nothing to propose */
    assert_int_equal(x.a.total, 0);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(a_drop_needs_keys)
{
    struct admin_ask x;
    struct bytes keys[ADMIN_DROP_KEYS_MAX + 1];
    for (unsigned i = 0; i < ADMIN_DROP_KEYS_MAX + 1; i++) {
        keys[i] = bytes_from_text("k");
    }
    ask_quarantine(f, &x, ADMIN_QUARANTINE_DROP, keys, 0);
    fixture_turn(f);
    assert_admin_done(&x, STATUS_INVALID);
    ask_quarantine(f, &x, ADMIN_QUARANTINE_DROP, keys, ADMIN_DROP_KEYS_MAX + 1);
    fixture_turn(f);
    assert_admin_done(&x, STATUS_INVALID);
    ask_quarantine(f, &x, ADMIN_QUARANTINE_DROP, keys, ADMIN_DROP_KEYS_MAX);
    fixture_turn(f);
    assert_admin_done(&x, STATUS_OK);
}

enum { MANY = 20 };

/* A drop of MANY keys, which is proposed in parts. */
static void drop_many(struct fixture *f, struct admin_ask *x, char names[MANY][16], struct bytes keys[MANY])
{
    for (int i = 0; i < MANY; i++) {
        snprintf(names[i], sizeof names[i], "q%02d", i);
        keys[i] = bytes_from_text(names[i]);
        quarantine_now(f, names[i], "v");
    }
    ask_quarantine(f, x, ADMIN_QUARANTINE_DROP, keys, MANY);
}

GROUP_TEST(a_long_drop_leaves_space_in_the_log)
{
    struct admin_ask x;
    char names[MANY][16];
    struct bytes keys[MANY];
    drop_many(f, &x, names, keys);
    uint64_t before = f->last_index;
    fixture_turn(f);
    assert_true(f->last_index - before <= 8);
    fixture_commit(f, UINT32_MAX);
    assert_int_equal(x.a.total, MANY);
    assert_admin_done(&x, STATUS_OK);
    assert_int_equal(group_state(f->group)->quarantine.n, 0);
}

TEST(a_drop_interrupted_by_the_end_of_leadership_is_unknown)
{
    /* number of applied entries before the interruption: in the log, between two parts, near the end */
    static const unsigned moments[] = {0, 1, 7, 8, 9, 16, 19};
    for (unsigned i = 0; i < sizeof moments / sizeof moments[0]; i++) {
        struct fixture f;
        struct admin_ask x;
        char names[MANY][16];
        struct bytes keys[MANY];
        fixture_init(&f, 0, false, true);
        drop_many(&f, &x, names, keys);
        fixture_turn(&f);
        fixture_commit(&f, moments[i]);
        assert_false(x.done);
        fixture_depose(&f);
        assert_admin_done(&x, STATUS_UNKNOWN);
        fixture_commit(&f, UINT32_MAX); /* the entries in the log apply anyway, and answer no request */
        fixture_deinit(&f);
    }
}

GROUP_TEST(a_command_that_cannot_be_proposed_is_not_executed)
{
    struct admin_ask x;
    quarantine_now(f, "a", "v");
    f->propose_status = STATUS_NOT_LEADER;
    struct bytes key = bytes_from_text("a");
    ask_quarantine(f, &x, ADMIN_QUARANTINE_DROP, &key, 1);
    fixture_turn(f);
    assert_admin_done(&x, STATUS_NOT_LEADER);
    /* a command of an operator is still accepted, as it may solve the problem */
    f->propose_status = STATUS_NO_SPACE;
    ask_quarantine(f, &x, ADMIN_QUARANTINE_DROP, &key, 1);
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    assert_int_equal(x.a.total, 1);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(a_drop_whose_second_part_cannot_be_proposed_is_unknown)
{
    struct admin_ask x;
    char names[MANY][16];
    struct bytes keys[MANY];
    drop_many(f, &x, names, keys);
    fixture_turn(f);
    f->propose_status = STATUS_NOT_LEADER;
    fixture_commit(f, UINT32_MAX);
    assert_admin_done(&x, STATUS_UNKNOWN);
}

/* ---- Flush settings ---- */

GROUP_TEST(settings_are_merged_and_can_be_reset)
{
    struct admin_ask x;
    ask_admin_init(&x, ADMIN_CONTROL);
    ask_admin(f, &x);
    fixture_turn(f);
    assert_int_equal(x.a.settings.batch_rows, 10);
    assert_int_equal(x.a.settings.age_ms, 100);
    assert_false(x.a.now.has_batch_rows || x.a.now.has_age_ms || x.a.now.paused);
    assert_admin_done(&x, STATUS_OK);

    ask_admin_init(&x, ADMIN_CONTROL);
    x.a.set = true;
    x.a.control = (struct state_control){
        .has_batch_rows = true, .batch_rows = 77, .has_rows_per_second = true, .rows_per_second = 5000};
    ask_admin(f, &x);
    fixture_turn(f);
    assert_false(x.done);
    fixture_commit(f, 1);
    assert_true(x.done);
    assert_int_equal(x.a.settings.batch_rows, 77);
    assert_int_equal(x.a.settings.batch_bytes, 1 << 20);
    assert_int_equal(x.a.rows_per_second, 5000);
    assert_true(x.a.now.has_batch_rows && x.a.now.has_rows_per_second && !x.a.now.has_batch_bytes);
    assert_admin_done(&x, STATUS_OK);

    ask_admin_init(&x, ADMIN_CONTROL);
    x.a.set = x.a.has_paused = true;
    x.a.control = (struct state_control){
        .paused = true, .has_age_ms = true, .age_ms = 0, .has_batch_bytes = true, .batch_bytes = 1024};
    ask_admin(f, &x);
    fixture_turn(f);
    fixture_commit(f, 1);
    assert_int_equal(x.a.settings.batch_rows, 77);
    assert_int_equal(x.a.settings.batch_bytes, 1024);
    assert_int_equal(x.a.settings.age_ms, 0);
    assert_true(x.a.now.paused);
    assert_admin_done(&x, STATUS_OK);

    ask_admin_init(&x, ADMIN_CONTROL);
    x.a.reset = x.a.set = true;
    x.a.control = (struct state_control){.has_age_ms = true, .age_ms = 7};
    ask_admin(f, &x);
    fixture_turn(f);
    fixture_commit(f, 1);
    assert_int_equal(x.a.settings.batch_rows, 10);
    assert_int_equal(x.a.settings.age_ms, 7);
    assert_false(x.a.now.paused || x.a.now.has_batch_bytes || x.a.now.has_rows_per_second);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(concurrent_setting_changes_do_not_undo_each_other)
{
    struct admin_ask pause, rows, age;
    ask_pause(f, &pause, true);
    ask_admin_init(&rows, ADMIN_CONTROL);
    rows.a.set = true;
    rows.a.control = (struct state_control){.has_batch_rows = true, .batch_rows = 3};
    ask_admin(f, &rows);
    fixture_turn(f);
    ask_admin_init(&age, ADMIN_CONTROL);
    age.a.set = true;
    age.a.control = (struct state_control){.has_age_ms = true, .age_ms = 9};
    ask_admin(f, &age);
    fixture_turn(f);
    pause.r.deadline_ms = f->now_ms; /* no request waits for it any more, but it is in the log */
    fixture_pass(f, 25);
    assert_admin_done(&pause, STATUS_UNKNOWN);
    fixture_commit(f, UINT32_MAX);
    assert_admin_done(&rows, STATUS_OK);
    assert_admin_done(&age, STATUS_OK);
    const struct state_control *c = &group_state(f->group)->control;
    assert_true(c->paused && c->has_batch_rows && c->has_age_ms);
}

GROUP_TEST(a_setting_change_of_an_old_term_does_not_block_new_ones)
{
    struct admin_ask lost, x;
    ask_pause(f, &lost, true);
    fixture_turn(f);
    fixture_depose(f);
    assert_admin_done(&lost, STATUS_UNKNOWN);
    fixture_forget_log(f); /* overwritten by another leader */
    fixture_elect(f, 3, 0);
    ask_admin_init(&x, ADMIN_CONTROL);
    x.a.reset = true;
    ask_admin(f, &x);
    fixture_turn(f);
    fixture_commit(f, 1);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(settings_outside_the_stated_bounds_are_rejected)
{
    const struct {
        struct state_control c;
        bool good;
    } rows[] = {
        {{.has_batch_rows = true, .batch_rows = 0}, false}, {{.has_batch_rows = true, .batch_rows = 1}, true},
        {{.has_batch_rows = true, .batch_rows = 65535}, true},
        {{.has_batch_rows = true, .batch_rows = 65536}, false},
        {{.has_batch_bytes = true, .batch_bytes = 1023}, false},
        {{.has_batch_bytes = true, .batch_bytes = 1024}, true},
        {{.has_batch_bytes = true, .batch_bytes = 64 << 20}, true},
        {{.has_batch_bytes = true, .batch_bytes = (64 << 20) + 1}, false},
        {{.has_batch_bytes = true, .batch_bytes = UINT64_MAX}, false},
        {{.has_age_ms = true, .age_ms = 0}, true}, {{.has_age_ms = true, .age_ms = 3600000}, true},
        {{.has_age_ms = true, .age_ms = 3600001}, false},
        {{.has_rows_per_second = true, .rows_per_second = 0}, true},
        {{.has_rows_per_second = true, .rows_per_second = UINT32_MAX}, true},
        {{.batch_rows = 0, .batch_bytes = 0, .age_ms = UINT32_MAX}, true}, /* a control without any setting */
    };
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct admin_ask x;
        ask_admin_init(&x, ADMIN_CONTROL);
        x.a.set = true;
        x.a.control = rows[i].c;
        ask_admin(f, &x);
        fixture_turn(f);
        assert_int_equal(x.done, !rows[i].good);
        fixture_commit(f, UINT32_MAX);
        if (!rows[i].good) {
            assert_true(x.had_message);
        }
        assert_admin_done(&x, rows[i].good ? STATUS_OK : STATUS_INVALID);
    }
}

/* The database goes back to a time before all writes, and no row is in memory any more. */
static void lose(struct fixture *f, const char *key)
{
    set_now(f, key, "v");
    flush_now(f);
    fixture_depose(f);
    Wblog__Rewind rewind = WBLOG__REWIND__INIT;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_REWIND;
    entry.rewind = &rewind;
    fixture_apply(f, &entry);
    assert_true(group_state(f->group)->lost.rows > 0);
    fixture_elect(f, 2, 0);
}

GROUP_TEST(a_loss_is_acknowledged_with_its_count)
{
    struct admin_ask x;
    ask_admin_init(&x, ADMIN_CONTROL);
    x.a.acknowledge_loss = true;
    ask_admin(f, &x);
    fixture_turn(f); /* there is no loss: nothing is proposed */
    assert_int_equal(x.a.acknowledged, 0);
    assert_admin_done(&x, STATUS_OK);
    retain(f, 0, 0);
    lose(f, "k");
    ask_admin_init(&x, ADMIN_CONTROL);
    x.a.acknowledge_loss = x.a.set = x.a.has_paused = true;
    x.a.control.paused = true;
    ask_admin(f, &x);
    fixture_turn(f);
    assert_int_equal(fixture_commit(f, 1), 1);
    assert_false(x.done);
    assert_int_equal(fixture_commit(f, 1), 1);
    assert_int_equal(x.a.acknowledged, 1);
    assert_true(x.a.now.paused);
    assert_admin_done(&x, STATUS_OK);
    assert_int_equal(group_state(f->group)->lost.rows, 0);
}

/* ---- Forgetting ---- */

GROUP_TEST(forget_spares_dirty_keys_and_other_versions)
{
    struct admin_ask x;
    retain(f, 60000, 1 << 20);
    set_now(f, "clean", "v");
    set_now(f, "other", "v");
    flush_now(f);
    set_now(f, "dirty", "v");
    struct bytes keys[] = {bytes_from_text("clean"), bytes_from_text("other"), bytes_from_text("dirty")};
    uint64_t versions[] = {key_status_of(f, "clean").version, 5, key_status_of(f, "dirty").version};
    ask_forget(f, &x, keys, versions, 3);
    fixture_turn(f);
    assert_false(x.done);
    fixture_commit(f, 1);
    assert_admin_done(&x, STATUS_OK);
    assert_false(key_status_of(f, "clean").in_memory);
    assert_true(key_status_of(f, "other").in_memory);
    assert_true(key_status_of(f, "dirty").in_memory);
    ask_forget(f, &x, NULL, NULL, 0);
    fixture_turn(f);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(many_keys_are_forgotten_in_several_entries)
{
    enum { N = LIMIT_REQUEST_KEYS };
    struct admin_ask x;
    char *names = calloc(N, LIMIT_KEY_BYTES);
    struct bytes *keys = calloc(N, sizeof *keys);
    uint64_t *versions = calloc(N, sizeof *versions);
    assert_true(names != NULL && keys != NULL && versions != NULL);
    for (int i = 0; i < N; i++) {
        char *name = names + (size_t)i * LIMIT_KEY_BYTES;
        memset(name, 'x', LIMIT_KEY_BYTES);
        snprintf(name, 16, "%06d", i);
        keys[i] = bytes_of(name, LIMIT_KEY_BYTES);
    }
    ask_forget(f, &x, keys, versions, N);
    fixture_turn(f);
    uint64_t first = f->last_index;
    list_for_each (it, next, &f->log) {
        assert_true(list_entry(it, struct logged, link)->raw.len < LIMIT_ENTRY_BYTES);
    }
    fixture_commit(f, UINT32_MAX);
    assert_true(f->last_index > first); /* not all at once */
    assert_admin_done(&x, STATUS_OK);
    free(names);
    free(keys);
    free(versions);
}

/* ---- Random arguments ---- */

static uint64_t some_number(uint32_t *seed)
{
    static const uint64_t edges[] = {0, 1, 2, 16, 999, 1000, 1001, 3000, 65535, 65536, UINT32_MAX, UINT64_MAX,
        UINT64_C(1) << 63, (UINT64_C(1) << 32) - 3};
    *seed = *seed * 1664525 + 1013904223;
    return edges[(*seed >> 8) % (sizeof edges / sizeof edges[0])];
}

GROUP_TEST(any_arguments_get_exactly_one_answer)
{
    uint32_t seed = 20240501;
    print_message("seed %u\n", seed);
    char names[MANY][16];
    struct bytes keys[MANY + 2];
    uint64_t versions[MANY + 2];
    for (int i = 0; i < MANY; i++) {
        snprintf(names[i], sizeof names[i], "k%02d", i);
        keys[i] = bytes_from_text(names[i]);
        if (i < MANY / 2) {
            quarantine_now(f, names[i], "v");
        } else {
            set_now(f, names[i], "v");
        }
    }
    keys[MANY] = bytes_of(NULL, 0);
    keys[MANY + 1] = bytes_from_text("nothing");
    for (int round = 0; round < 2000; round++) {
        struct admin_ask x;
        ask_admin_init(&x, (enum group_admin_kind)(some_number(&seed) % (ADMIN_FORGET + 1)));
        for (int i = 0; i < MANY + 2; i++) {
            versions[i] = some_number(&seed);
        }
        x.a.keys = keys;
        x.a.versions = versions;
        x.a.n = (uint32_t)(some_number(&seed) % (MANY + 3));
        x.a.skip = (uint32_t)some_number(&seed);
        x.a.count = (uint32_t)some_number(&seed);
        x.a.values = some_number(&seed) % 2;
        x.a.set = some_number(&seed) % 2;
        x.a.reset = some_number(&seed) % 2;
        x.a.acknowledge_loss = some_number(&seed) % 2;
        x.a.has_paused = some_number(&seed) % 2;
        x.a.control = (struct state_control){.paused = some_number(&seed) % 2,
            .has_age_ms = some_number(&seed) % 2,
            .age_ms = (uint32_t)some_number(&seed),
            .has_batch_rows = some_number(&seed) % 2,
            .batch_rows = (uint32_t)some_number(&seed),
            .has_batch_bytes = some_number(&seed) % 2,
            .batch_bytes = some_number(&seed),
            .has_rows_per_second = some_number(&seed) % 2,
            .rows_per_second = (uint32_t)some_number(&seed)};
        x.a.cursor = some_number(&seed);
        x.a.prefix = keys[some_number(&seed) % (MANY + 2)];
        x.a.one_in = (uint32_t)some_number(&seed);
        ask_admin(f, &x);
        fixture_pass(f, 1);
        fixture_commit(f, UINT32_MAX);
        if (!x.done && some_number(&seed) % 2 == 0) {
            loader_answer(f, NULL, NULL, group_state(f->group)->flush.last_batch);
        } else if (!x.done) {
            loader_fail(f, "away");
        }
        if (f->noting) {
            db_heartbeat_done(f);
        }
        settle_batches(f);
        assert_true(x.done);
        assert_true(
            x.r.status == STATUS_OK || x.r.status == STATUS_INVALID || x.r.status == STATUS_DATABASE_DOWN);
        group_admin_deinit(&x.a);
    }
}

GROUP_TEST(forget_key_also_drops_a_copy_that_it_did_not_know_of)
{
    struct admin_ask x;
    struct ask get;
    struct bytes key = bytes_from_text("k");
    ask_admin_init(&x, ADMIN_FORGET_KEY);
    x.a.keys = &key;
    x.a.n = 1;
    ask_admin(f, &x);
    ask_get(f, &get, "k", 1);
    fixture_turn(f);
    loader_answer(f, "k", "v", 0);
    fixture_turn(f);
    assert_got(&get, "v");
    assert_true(key_status_of(f, "k").version != 0);
    fixture_commit(f, 1);
    assert_false(x.a.stays);
    assert_admin_done(&x, STATUS_OK);
    assert_false(key_status_of(f, "k").in_memory);
}

static enum status refuse_with_a_sentence(struct group_request *r, struct transaction *t)
{
    group_explain_refusal(r, "no column %400s", "x");
    return STATUS_INVALID;
}

static void expect_the_sentence(struct group_request *r)
{
    assert_memory_equal(r->message, "no column", 9);
    assert_int_equal(strlen(r->message), LIMIT_REFUSAL_BYTES);
    list_entry(r, struct ask, r)->done = true;
}

GROUP_TEST(a_refusal_keeps_its_sentence_while_it_waits_for_the_lease)
{
    struct bytes key = bytes_from_text("k");
    struct ask a = {.r = {.op = GROUP_TRANSACTION,
                        .n = 1,
                        .keys = &key,
                        .transaction.evaluate = refuse_with_a_sentence,
                        .done = expect_the_sentence}};
    set_now(f, "k", "v");
    f->lease = false;
    group_submit(f->group, &a.r);
    fixture_turn(f);
    assert_false(a.done);
    group_on_barrier(f->group, f->barrier_token);
    fixture_turn(f);
    assert_done(&a, STATUS_INVALID);
}

/* ---- The list of nodes ---- */

static void ask_members(struct fixture *f, struct admin_ask *x, const struct cluster_nodes *next)
{
    ask_admin_init(x, ADMIN_NODES);
    x->a.members = next;
    ask_admin(f, x);
    fixture_turn(f);
}

GROUP_TEST(zones_and_placements_need_level_5)
{
    struct admin_ask x;
    static struct cluster_nodes zoned = {.version = 1}, placed = {.version = 1};
    cluster_nodes_insert(&zoned, 1, "a:1", "a:2", NULL)->zone[0] = 'z';
    cluster_nodes_insert(&placed, 1, "a:1", "a:2", NULL);
    placed.placement = (struct placement){.replicas = 3,
        .born = 1,
        .n_replica_sets = 1,
        .replica_sets = {{.nodes = {1}, .n_voters = 1, .n_nodes = 1}}};
    group_raise_level(f->group, LEVEL_NODES);
    assert_int_equal(fixture_commit(f, UINT32_MAX), 1);
    ask_members(f, &x, &zoned);
    assert_admin_done(&x, STATUS_UNAVAILABLE); /* the level of a new cluster is about to rise */
    ask_members(f, &x, &placed);
    assert_admin_done(&x, STATUS_UNAVAILABLE);

    group_raise_level(f->group, LEVEL_RELEASE_0_3);
    assert_int_equal(fixture_commit(f, UINT32_MAX), 1);
    ask_members(f, &x, &placed);
    assert_int_equal(fixture_commit(f, UINT32_MAX), 1);
    assert_admin_done(&x, STATUS_OK);
}

GROUP_TEST(the_level_does_not_rise_while_a_list_may_add_a_node)
{
    static struct cluster_nodes list = {.version = 1};
    cluster_nodes_insert(&list, 1, "a:1", "a:2", NULL);
    group_raise_level(f->group, LEVEL_NODES);
    assert_int_equal(fixture_commit(f, UINT32_MAX), 1);
    group_propose_nodes(f->group, &list);
    group_raise_level(f->group, LEVEL_RELEASE_0_3);
    assert_int_equal(fixture_commit(f, UINT32_MAX), 1);
    assert_int_equal(group_state(f->group)->level, LEVEL_NODES);
}

GROUP_TEST(of_two_lists_with_one_version_the_first_counts)
{
    struct admin_ask x, y;
    struct cluster_nodes first = {.version = 1}, second = {.version = 1};
    cluster_nodes_insert(&first, 1, "a:1", "a:2", NULL);
    cluster_nodes_insert(&second, 2, "b:1", "b:2", NULL);
    ask_members(f, &x, &first);
    group_propose_nodes(f->group, &first);
    assert_admin_done(&x, STATUS_UNAVAILABLE); /* the level of a new cluster is about to rise */
    group_raise_level(f->group, LEVEL_NODES);
    assert_int_equal(fixture_commit(f, UINT32_MAX), 1);

    ask_members(f, &x, &first);
    ask_members(f, &y, &second);
    group_propose_nodes(f->group, &second);
    assert_false(x.done);
    assert_int_equal(fixture_commit(f, UINT32_MAX), 2);
    assert_admin_done(&x, STATUS_OK);
    assert_admin_done(&y, STATUS_UNAVAILABLE);
    assert_non_null(cluster_nodes_find(group_state(f->group)->members, 1));
}
