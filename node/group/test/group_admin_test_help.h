/* Helpers for tests of GROUP_ADMIN: requests, and functions that bring keys into a given state. */
#ifndef WB_NODE_GROUP_ADMIN_TEST_HELP_H
#define WB_NODE_GROUP_ADMIN_TEST_HELP_H

#include "node/group/admin/group_admin.h"
#include "node/group/test/group_fixture.h"

struct admin_ask {
    struct group_request r;
    struct group_admin a;
    bool done;
    bool had_message;
};

/* Initialise a request of @kind; set its fields, then submit it with ask_admin. */
void ask_admin_init(struct admin_ask *x, enum group_admin_kind kind);
void ask_admin(struct fixture *f, struct admin_ask *x);
/* Assert that @x has finished with @status, and free its results. */
void assert_admin_done(struct admin_ask *x, enum status status);

/* Initialise and submit a request of one kind; @keys are borrowed. */
void ask_key_status(struct fixture *f, struct admin_ask *x, const struct bytes *keys, uint32_t n);
void ask_quarantine(
    struct fixture *f, struct admin_ask *x, enum group_admin_kind kind, const struct bytes *keys, uint32_t n);
void ask_pause(struct fixture *f, struct admin_ask *x, bool paused);
void ask_forget(
    struct fixture *f, struct admin_ask *x, const struct bytes *keys, const uint64_t *versions, uint32_t n);

/* Get the state of the key @text, without its message. */
struct admin_key key_status_of(struct fixture *f, const char *text);

/* Apply limits with this retention. */
void retain(struct fixture *f, uint64_t ms, uint64_t bytes);
/* Bring @key with @value into quarantine, by log entries of another leader that this group follows. Nothing
 * else may be dirty. */
void quarantine_now(struct fixture *f, const char *key, const char *value);
/* Let time pass until everything dirty is flushed. */
void flush_now(struct fixture *f);
/* Let the database commit the oldest batch that was sent, or all of them. */
void settle_batch(struct fixture *f);
void settle_batches(struct fixture *f);
/* Remove the entries that wait in the log: they never commit. */
void fixture_forget_log(struct fixture *f);

#endif
