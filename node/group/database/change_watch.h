/* Learns what others change in the database, and invalidates the node's copies. One for each node. Pure.
 *
 * Triggers record each changed key with the id of its transaction (flush/sql/current/changes.sql). Ids commit
 * out of order, so "above the last id" would lose changes. The watch keeps the set of transactions that it
 * has seen, and asks for the changes of all others that have ended since.
 *
 * Any row counts as changed if the record may lack something:
 *   - its epoch differs: after a restart, a failover, or a time in which no node renewed its lease;
 *   - a transaction below `complete_from` has ended unseen: it was trimmed, or it ran without a lease.
 * A broken connection alone loses nothing.
 *
 * The promise: reads reflect each commit that is older than WATCH_PROMISE_MS. The watch has *heard* up to the
 * moment at which it sent the last question with a complete answer. The *lag* runs from there, or from before
 * a sweep, a refresh, a correction or an invalidated load that a leader has not finished. While the lag is
 * above the promise, the watch is *late*; reads go on, and the status tells.
 *
 * On a node that has had no request for some seconds, the watch *rests*: it asks once a second. The next
 * requests wait until it is within the promise again, but not for long. */
#ifndef WB_NODE_CHANGE_WATCH_H
#define WB_NODE_CHANGE_WATCH_H

#include "node/group/database/key_lease.h"

struct group_host;

enum { WATCH_PROMISE_MS = 100 };

enum watch_mode {
    WATCH_NOTHING, /* ask only for the key filter's lease */
    WATCH_UPGRADE, /* as the leader of group 0, also ask now and then, so that triggers stop notifying */
    WATCH_CHANGES,
};

/* What the watch does to the node's groups, which stand above it. */
struct change_watch_ops {
    void (*invalidate_key)(struct group_host *host, struct bytes key);
    void (*invalidate_table)(struct group_host *host, uint64_t map_id);
    void (*invalidate_all)(struct group_host *host);
    void (*doubt_copies)(struct group_host *host, uint32_t group);
    /* The earliest invalidation_heard_ms of the groups that the node leads; else UINT64_MAX. */
    uint64_t (*reflected_ms)(const struct group_host *host);
};

struct change_watch {
    struct group_siblings *groups;
    const struct change_watch_ops *ops;
    struct group_host *host;
    enum watch_mode mode;   /* set it before the first turn */
    uint32_t rows_max;      /* of one answer; likewise. 0: the default */
    uint32_t rest_after_ms; /* likewise */
    struct key_lease lease;
    uint64_t woken_ms; /* when a request has found it resting; 0: none has */

    bool asking, asked_lease, asked_with_old_nodes;
    uint32_t asked_rows;
    uint64_t asked_ms;
    uint64_t next_at_ms;

    struct change_triggers triggers; /* of the last answer */
    bool hears;                      /* the last question was answered, and triggers record or notify */
    uint64_t epoch;                  /* 0: `seen` says nothing about the record */
    struct xact_set seen;            /* owns `open` */
    uint32_t full_answers;           /* in a row */
    bool failed;                     /* the last question */
    bool any_undoubted;              /* a group has `owes_doubt` */

    uint64_t answered_ms; /* what siblings.heard_ms becomes in the next turn */
    uint64_t known_ms;    /* where the lag begins; 0: nothing is watched */
    uint64_t late_ms, counted_ms;
};

void change_watch_deinit(struct change_watch *w);
/* Returns when the next turn is due. */
uint64_t change_watch_turn(struct change_watch *w);
/* Has a request found the watch resting since its turn? */
bool change_watch_must_wake(const struct change_watch *w);
/* The answer to loader_ops.read_changes; NULL if it has failed. Do not call this inside a turn. */
void change_watch_on_answer(struct change_watch *w, const struct changes_answer *answer);
/* The loader has news. */
void change_watch_ask_soon(struct change_watch *w);
/* Ask without a pause, unless the last question was sent at @from_ms or later. */
void change_watch_ask_from(struct change_watch *w, uint64_t from_ms);
/* Call after group_on_leader_ready. A new leader doubts its copies (invalidation.h). While the database is
 * away it cannot load them, so it uses them until the next answer; the lag is then the clock's whole time. */
void change_watch_on_leader_ready(struct change_watch *w, uint32_t group);

/* Does the node hear of changes in all mapped tables? */
bool change_watch_hears_tables(const struct change_watch *w);
/* Does the node know that wb.upgrade_triggers has work to do? */
bool change_watch_sees_old_triggers(const struct change_watch *w);
/* The present lag, and for how long it has been above the promise since the node started. At rest the lag
 * is at most the promise. */
uint64_t change_watch_lag_ms(const struct change_watch *w, uint64_t now_ms);
uint64_t change_watch_late_ms(const struct change_watch *w, uint64_t now_ms);

#endif
