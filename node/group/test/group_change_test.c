/* Which writes are logged as changes. A follower, restored from a snapshot, must reach the leader's state. */
#include "node/group/group_private.h"
#include "node/group/test/group_fixture.h"
#include "node/state/test/state_check.h"
#include "proto/pb.h"

enum { LARGE_BYTES = 100000, RETENTION_MS = 60000 };

static const struct bytes key = {(const uint8_t *)"k", 1};

static void begin(struct fixture *f, uint32_t level, size_t len)
{
    char *text = calloc(len + 1, 1);
    assert_non_null(text);
    memset(text, 'x', len);
    fixture_init(f, 0, false, true);
    f->group->context.config.dirty_bytes_max = 1 << 30;
    state_apply_level(&f->group->context.state, level);
    state_apply_retention(&f->group->context.state, RETENTION_MS, 1 << 30);
    set_now(f, "k", text);
    free(text);
}

/* Commit the log. @want has a word for each entry of writes: c is a change, w a whole value. */
static void assert_commits(struct fixture *f, const char *want)
{
    struct fixture follower;
    struct buf snapshot = {0}, got = {0};
    struct arena arena;
    arena_init(&arena);
    fixture_init(&follower, 0, false, false);
    state_snapshot(group_state(f->group), &snapshot);
    assert_int_equal(group_on_restore(follower.group, buf_bytes(&snapshot)), STATUS_OK);
    for (fixture_turn(f); !list_empty(&f->log); fixture_commit(f, 1)) {
        const struct logged *l = list_entry(f->log.next, struct logged, link);
        Wblog__Entry *e;
        assert_in_range(l->raw.len, 0, LIMIT_ENTRY_BYTES);
        assert_int_equal(log_entry_decode(buf_bytes(&l->raw), &arena, &e), STATUS_OK);
        for (size_t i = 0; e->command_case == WBLOG__ENTRY__COMMAND_WRITES && i < e->writes->n_writes; i++) {
            if (i == 0 && got.len > 0) {
                buf_append_u8(&got, ' ');
            }
            buf_append_u8(&got, e->writes->writes[i]->has_change ? 'c' : 'w');
        }
        group_on_apply(follower.group, l->index, buf_bytes(&l->raw), f->now_ms);
        state_check_invariants(&follower.group->context.state);
    }
    buf_append_u8(&got, 0);
    assert_string_equal((char *)got.data, want);
    assert_int_equal(state_hash(&follower.group->context.state), state_hash(&f->group->context.state));
    buf_deinit(&got);
    buf_deinit(&snapshot);
    arena_deinit(&arena);
    fixture_deinit(&follower);
}

static void ask_append(struct fixture *f, struct ask *a)
{
    ask_update(f, a, &(struct operation){.kind = OPERATION_APPEND, .key = key, .value = key}, 1);
}

static void assert_appends(struct fixture *f, unsigned n, const char *want)
{
    struct ask asks[12];
    for (unsigned i = 0; i < n; i++) {
        ask_append(f, &asks[i]);
    }
    assert_commits(f, want);
    for (unsigned i = 0; i < n; i++) {
        assert_done(&asks[i], STATUS_OK);
    }
}

static uint64_t begin_batch(struct fixture *f)
{
    fixture_pass(f, 200);
    fixture_commit(f, UINT32_MAX);
    return f->group->context.state.flush.newest_batch;
}

static void propose_flushed(struct fixture *f, uint64_t batch)
{
    db_committed(f, batch);
    fixture_turn(f);
    assert_false(list_empty(&f->log));
}

static void propose(struct fixture *f, Wblog__Entry *entry)
{
    assert_int_equal(group_propose(&f->group->context, entry, LOG_ESSENTIAL, NULL), STATUS_OK);
}

TEST(only_large_values_at_level_3_become_changes)
{
    struct fixture f;
    begin(&f, LEVEL_STATE_CHECKS, LARGE_BYTES);
    assert_appends(&f, 2, "w w");
    fixture_deinit(&f);
    begin(&f, LEVEL_LOG_CHANGES, VALUE_TRAILER_FROM_BYTES - 2);
    assert_appends(&f, 2, "wc");
    fixture_deinit(&f);
}

TEST(a_base_may_be_applied_in_flight_or_in_the_same_entry)
{
    struct fixture f;
    struct ask a;
    begin(&f, LEVEL_LOG_CHANGES, LARGE_BYTES);
    assert_appends(&f, 12, "cccccccccc cc");
    ask_update(&f, &a,
        &(struct operation){.kind = OPERATION_EXPIRE,
            .key = key,
            .expires = true,
            .expire_ms = 5000,
            .expire_relative = true},
        1);
    assert_commits(&f, "c");
    fixture_deinit(&f);
}

TEST(a_refused_write_is_no_base)
{
    struct fixture f;
    struct ask a;
    begin(&f, LEVEL_LOG_CHANGES, LARGE_BYTES);
    f.propose_status = STATUS_OVERLOADED;
    ask_append(&f, &a);
    fixture_turn(&f);
    assert_done(&a, STATUS_OVERLOADED);
    f.propose_status = STATUS_OK;
    assert_appends(&f, 1, "c");
    fixture_deinit(&f);
}

TEST(a_retained_value_is_a_base_and_a_clean_one_is_not)
{
    for (unsigned retained = 0; retained <= 1; retained++) {
        struct fixture f;
        begin(&f, LEVEL_LOG_CHANGES, LARGE_BYTES);
        state_apply_retention(&f.group->context.state, RETENTION_MS, retained << 30);
        propose_flushed(&f, begin_batch(&f));
        fixture_commit(&f, UINT32_MAX);
        assert_appends(&f, 2, retained ? "cc" : "wc");
        fixture_deinit(&f);
    }
}

TEST(behind_a_flushed_only_a_queued_value_is_a_base)
{
    for (unsigned queued = 0; queued <= 1; queued++) {
        struct fixture f;
        begin(&f, LEVEL_LOG_CHANGES, LARGE_BYTES);
        state_apply_retention(&f.group->context.state, 0, 0);
        uint64_t batch = begin_batch(&f);
        assert_appends(&f, queued, queued ? "c" : "");
        propose_flushed(&f, batch);
        assert_appends(&f, 2, queued ? "cc" : "wc");
        fixture_deinit(&f);
    }
}

TEST(a_value_that_is_being_forgotten_is_no_base)
{
    struct fixture f;
    begin(&f, LEVEL_LOG_CHANGES, LARGE_BYTES);
    propose_flushed(&f, begin_batch(&f));
    fixture_commit(&f, UINT32_MAX);
    Wblog__ForgetKey one = WBLOG__FORGET_KEY__INIT, *keys = &one;
    one.key = pb_borrow(key);
    one.version = state_find(&f.group->context.state, key)->version;
    Wblog__Forget forget = WBLOG__FORGET__INIT;
    forget.n_keys = 1;
    forget.keys = &keys;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_FORGET;
    entry.forget = &forget;
    propose(&f, &entry);
    assert_appends(&f, 2, "wc");
    fixture_deinit(&f);
}

TEST(behind_a_quarantine_drop_all_is_whole_and_fits_its_entry)
{
    struct fixture f;
    begin(&f, LEVEL_LOG_CHANGES, LARGE_BYTES);
    assert_true(state_apply_quarantine(&f.group->context.state, begin_batch(&f), key, "23514", "refused"));
    Wblog__QuarantineDrop drop = WBLOG__QUARANTINE_DROP__INIT;
    drop.key = pb_borrow(key);
    drop.version = state_find(&f.group->context.state, key)->version;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_QUARANTINE_DROP;
    entry.quarantine_drop = &drop;
    propose(&f, &entry);
    assert_appends(&f, 12, "wwwwwwwwww cc");
    fixture_deinit(&f);
}

static enum status append_in_transaction(struct group_request *r, struct transaction *t)
{
    struct transaction_value now;
    transaction_get(t, key, &now);
    transaction_update(t, key, VALUE_STRING, value_create_joined(value_bytes(now.value), key), 0,
        &(struct transaction_change){.string = true});
    return STATUS_OK;
}

static void assert_request_ok(struct group_request *r)
{
    assert_int_equal(r->status, STATUS_OK);
}

TEST(many_transactions_on_one_value_make_one_change)
{
    enum { N = 30 };
    struct fixture f;
    struct group_request requests[N];
    begin(&f, LEVEL_LOG_CHANGES, LARGE_BYTES);
    for (unsigned i = 0; i < N; i++) {
        requests[i] = (struct group_request){.op = GROUP_TRANSACTION,
            .conn_id = i,
            .n = 1,
            .keys = &key,
            .transaction.evaluate = append_in_transaction,
            .done = assert_request_ok};
        group_submit(f.group, &requests[i]);
    }
    assert_commits(&f, "c");
    assert_int_equal(state_entry_value_len(state_find(&f.group->context.state, key)), LARGE_BYTES + N);
    fixture_deinit(&f);
}
