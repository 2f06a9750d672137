/* What the tests of commands that wait for a flush share. */
#ifndef WB_NODE_ROW_ORDER_TEST_HELP_H
#define WB_NODE_ROW_ORDER_TEST_HELP_H

#include "node/group/group_private.h"
#include "node/group/test/group_tables_test_help.h"

#define USERS .prefix = "user:", .fields = "name2 +visits3"
#define POSTS .prefix = "post:", .fields = "user2", .has_parent = true

#define CASCADE_TEST(name) TABLES_TEST(name, {USERS}, {POSTS})

/* Let the group do all that needs no answer of the database. */
static inline void run(struct fixture *f)
{
    for (int i = 0; i < 3; i++) {
        if (f->noting) {
            db_heartbeat_done(f);
        }
        fixture_pass(f, 1);
        fixture_commit(f, UINT32_MAX);
    }
}

/* A batch with @rows must be sent long before the flush is due. It commits. */
static inline void assert_flushes_at_once(struct fixture *f, const char *rows)
{
    run(f);
    assert_int_equal(f->sent_n, 1);
    assert_string_equal(f->sent_rows, rows);
    settle_batches(f);
    run(f);
}

static inline void answer_load(struct fixture *f, const char *fields)
{
    loader_answer_row(f, fields, group_state(f->group)->flush.last_batch);
    run(f);
}

/* The database refuses @key in the batch in flight. */
static inline void refuse_row(struct fixture *f, const char *key, const char *sqlstate)
{
    assert_int_equal(f->sent_n, 1);
    if (!f->sent[0].isolate) {
        fail_batch(f, FLUSH_ERROR_ROW);
        run(f);
        assert_true(f->sent_n == 1 && f->sent[0].isolate);
    }
    struct flush_fault fault = {.key = bytes_from_text(key), .message = "no"};
    snprintf(fault.sqlstate, sizeof fault.sqlstate, "%s", sqlstate);
    db_isolated(f, f->sent[0].id, &fault, 1);
    fixture_commit(f, UINT32_MAX);
    db_committed(f, f->sent[0].id);
    flush_batch_deinit(&f->sent[--f->sent_n]);
    fixture_commit(f, UINT32_MAX);
}

static inline void refuse_orphan(struct fixture *f, const char *key)
{
    refuse_row(f, key, SQLSTATE_ORPHAN);
}

static inline void change_leader(struct fixture *f)
{
    fixture_depose(f);
    while (f->sent_n > 0) {
        flush_batch_deinit(&f->sent[--f->sent_n]);
    }
    fixture_elect(f, 2, group_state(f->group)->flush.last_batch);
}

#endif
