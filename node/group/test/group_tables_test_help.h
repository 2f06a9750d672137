/* Helpers for tests of counters and events: a group with mappings, and requests that are written as text. */
#ifndef WB_NODE_GROUP_TABLES_TEST_HELP_H
#define WB_NODE_GROUP_TABLES_TEST_HELP_H

#include "node/group/test/group_admin_test_help.h"
#include "node/state/test/state_test_tables.h"

/* A test whose group has the mappings that follow the name: initialisers of struct test_table. */
#define TABLES_TEST(name, ...)                                                                               \
    static void name##_mapped(struct fixture *f);                                                            \
    GROUP_TEST(name)                                                                                         \
    {                                                                                                        \
        tables_begin(f, (struct test_table[]){__VA_ARGS__, {0}});                                            \
        name##_mapped(f);                                                                                    \
        maps_unref(f->db_maps);                                                                              \
    }                                                                                                        \
    static void name##_mapped(struct fixture *f)

/* Raise the level, retain flushed rows, and map the @tables. */
void tables_begin(struct fixture *f, const struct test_table *tables);
/* Change the mappings in the database; let the group learn of that. */
void tables_define(struct fixture *f, const struct test_table *tables);
void tables_adopt(struct fixture *f);

enum { CALL_STEPS_MAX = 4, CALL_WORDS_MAX = 8 };

/* A request of up to CALL_STEPS_MAX steps, which are separated by ";":
 *
 *   add KEY NAME TEXT ...     WB.ADD               incr KEY NAME NUMBER    HINCRBY; INCRBY if NAME is "-"
 *   xadd KEY NAME TEXT ...    XADD                 set KEY NAME TEXT ...   HSET
 *   del KEY                                        get KEY                 only in a transaction
 *   hdel KEY NAME -           HDEL                 put KEY NAME TEXT ...   a whole value, in an update */
struct call {
    struct group_request r;
    struct operation operations[CALL_STEPS_MAX];
    struct operation_result results[CALL_STEPS_MAX];
    struct bytes keys[CALL_STEPS_MAX];
    bool blind[CALL_STEPS_MAX];
    struct call_step {
        struct bytes words[CALL_WORDS_MAX];
        size_t n;
        struct buf fields;
    } steps[CALL_STEPS_MAX];
    uint32_t n_steps;
    struct transaction *draft;
    bool done;
    /* The value of the last get ("-": none), the number of an incr, the id of an event, or the refusal. */
    char answer[TEST_HASH_TEXT_BYTES];
};

/* Prepare an update of the native protocol, or a transaction, from @text, which must stay valid. */
void call_init_update(struct call *c, const char *text);
void call_init_transaction(struct call *c, const char *text);
/* Submit @c, and take a turn. */
void call_submit(struct fixture *f, struct call *c);
/* Submit an update, take a turn, and commit the log. */
void call_update(struct fixture *f, struct call *c, const char *text);
/* Submit a transaction, and take a turn. */
void call_begin(struct fixture *f, struct call *c, const char *text);
/* The same for a transaction that works on a draft, and pauses until group_resume after each draft. */
void call_begin_draft(struct fixture *f, struct call *c, const char *text);
/* Commit the log. @c must then be done, with @status, and with @answer unless that is NULL. Of a refusal, a
 * part is enough. */
void call_end(struct fixture *f, struct call *c, enum status status, const char *answer);
/* Run an update that needs no load, and check it like call_end. */
void update_now(struct fixture *f, const char *text, enum status status, const char *answer);
/* Read @key, which needs no load. */
void assert_row(struct fixture *f, const char *key, const char *expected);

/* Answer the newest load, of one key, with the @fields ("views 5 title x") of its row; NULL: there is
 * none. The field "ttl" is its time to live in milliseconds, and "hidden yes" marks it as deleted. */
void loader_answer_row(struct fixture *f, const char *fields, uint64_t last_batch);
/* Answer it with a row whose value is NULL, or that a soft delete has @hidden. */
void loader_answer_null(struct fixture *f, bool hidden);
/* Read @key into memory. The database has its @fields. */
void load_row(struct fixture *f, const char *key, const char *fields);
/* The batch in flight fails with @class, and the flush connects again. */
void fail_batch(struct fixture *f, enum flush_error_class class);
/* The database has stored the first eight rows of @batch just as they were sent. */
void mark_exact(struct fixture *f, uint64_t batch);
void pass_through_snapshot(struct fixture *f);
/* Let the next batch be sent, which must have the @rows (see fixture.sent_rows). Returns its id. */
uint64_t assert_sends(struct fixture *f, const char *rows);
/* Let the database go back to @batch, and apply the Rewind. */
void rewind_group(struct fixture *f, uint64_t batch);

#endif
