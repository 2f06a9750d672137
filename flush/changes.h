/* What a node asks the database about changes by others, and the answer (loader_ops.read_changes). The
 * database's side is in sql/current/changes.sql, the node's in node/group/database/change_watch.h. */
#ifndef WB_FLUSH_CHANGES_H
#define WB_FLUSH_CHANGES_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/base/bytes.h"

/* A set of PostgreSQL's transactions, like a snapshot: all ids below `next`, except those in `open`. */
struct xact_set {
    uint64_t next;
    const uint64_t *open; /* rising, and below `next` */
    uint32_t n_open;
};

struct change {
    uint64_t xact;
    uint64_t map_id;  /* 0: table entry. Not known for a key that was notified */
    struct bytes key; /* data is NULL: any row of the table. Not longer than LIMIT_KEY_BYTES */
};

struct changes_question {
    bool old_nodes; /* nodes of release 0.3 may run, so triggers must go on notifying */
    bool lease;     /* the key filter wants a lease */
    struct xact_set seen;
    uint32_t rows_max;
};

/* Which tables report their changes. The loader looks every few seconds, and at once after wb.map or
 * wb.watch. Only `outdated` is set if the node does not watch. */
struct change_triggers {
    bool on_entry;
    bool on_tables; /* on at least one mapped table */
    bool lacking;   /* on a mapped table that should have them */
    bool outdated;  /* wb.upgrade_triggers has work to do */
};

/* Everything is borrowed until the event returns. */
struct changes_answer {
    uint64_t maps_generation; /* only if a lease was wanted */
    bool maps_unlocked;       /* likewise: no wb.map is under way, and the next one will wait for leases */
    struct change_triggers triggers;
    bool missed;    /* any row may have changed: triggers were missing, or notifications were lost */
    bool ask_again; /* the database is about to begin its record, or has more to trim */

    /* What triggers of earlier releases, or for them, have notified since the last answer. */
    const struct change *notified;
    uint32_t n_notified;
    bool notifies; /* all triggers do that */

    /* The record. */
    uint64_t epoch;         /* differs after a gap; 0: nothing is recorded now */
    uint64_t complete_from; /* the changes of earlier transactions may be missing */
    struct xact_set ended;  /* at the moment of the answer */
    /* The first rows_max changes of transactions that are in `ended` and not in `seen`, by rising ids. */
    const struct change *recorded;
    uint32_t n_recorded;
};

#endif
