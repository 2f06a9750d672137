/* Answers a node's questions about changes by others (flush/changes.h), on the connection of the loader that
 * owns it. A shell. Threading: the loop's thread.
 *
 * A question takes these steps:
 *
 *     look at the triggers, and at the schema's version    every few seconds, and after a notified '*'
 *     renew the record's lease, and trim it                likewise, and while the database asks for it
 *     try the locks of wb.map                              if the key filter wants a lease
 *     read the record                                      if the node watches
 *
 * A node that watches also listens. Before schema 8 and level 6, and until wb.upgrade_triggers, triggers
 * notify instead of recording. Their keys wait here for the next answer. */
#ifndef WB_FLUSH_PG_WATCHER_H
#define WB_FLUSH_PG_WATCHER_H

#include "flush/changes.h"
#include "flush/pg/pg_connection.h"

struct pg_watcher;

struct pg_watcher_config {
    bool watches;
    bool entry_trigger_optional; /* do not warn if table entry lacks its trigger */
    unsigned check_ms;           /* the time between two looks at the triggers. 0: about 5,000 */
};

/* @schema is valid, and is copied. @logger may be NULL, and is borrowed. @answered gets either the answer or
 * an error, never inside a call; it may call any function here but pg_watcher_destroy. Heap object. */
struct pg_watcher *pg_watcher_create(const struct pg_watcher_config *config, const char *schema,
    const struct logger *logger,
    void (*answered)(void *data, const struct changes_answer *answer, const struct flush_error *error),
    void *data);
void pg_watcher_destroy(struct pg_watcher *w);

/* Set the question; it is copied. */
void pg_watcher_set_question(struct pg_watcher *w, const struct changes_question *question);
/* Send the question on @conn, which is ready, and stays the same until pg_watcher_disconnected. */
void pg_watcher_send(struct pg_watcher *w, struct pg_connection *conn);
/* The connection is closed. A question that was sent gets no answer, and may be sent again. */
void pg_watcher_disconnected(struct pg_watcher *w);
/* Log that the watch has ended with @error, unless that is known. */
void pg_watcher_log_failure(struct pg_watcher *w, const struct flush_error *error);
/* Pass on the connection's event `notified`. Returns whether the next answer has news. */
bool pg_watcher_on_notified(struct pg_watcher *w, const char *channel, const char *payload);

#endif
