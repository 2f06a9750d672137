/* The rows of collections that may have changed without a command: by another program, by a flush that stored
 * something else than it sent, or by an operator. corrections.h brings them into the collections. Pure. */
#ifndef WB_NODE_CHANGED_MEMBERS_H
#define WB_NODE_CHANGED_MEMBERS_H

#include "node/group/collections/collections.h"

struct changed_member {
    struct hash_link in_table;
    struct list link;   /* in one of the lists of struct changed_members */
    struct list report; /* in changed_members.reported, or empty */
    uint64_t heard_ms;  /* then: up to when the watch had heard before it reported the row */
    struct bytes key;
    uint8_t key_data[];
};

struct changed_members {
    struct collections *collections;
    struct hash_table by_key;
    struct list due;
    struct list waiting;  /* for the load of the row, or of its collection */
    struct list later;    /* corrected, but due again after the sweeps of invalidation.h */
    struct list reported; /* by the watch, and not yet corrected; the oldest first */
    uint64_t bytes;
};

void changed_members_init(struct changed_members *rows, struct collections *collections);
void changed_members_deinit(struct changed_members *rows);
/* Make @key due, if it is a row of a collection that is loaded. If too many rows have changed, all
 * collections are dropped instead. */
void changed_members_add(struct changed_members *rows, const struct maps *maps, struct bytes key);
/* The same for the watch's report. If others have changed a large part of the collection, it is dropped
 * instead. */
void changed_members_add_reported(
    struct changed_members *rows, const struct maps *maps, struct bytes key, uint64_t heard_ms);
/* Make all @rows due, as if they had been reported at @heard_ms. */
void changed_members_report_all(struct changed_members *rows, uint64_t heard_ms);
/* The earliest heard_ms of a reported row that its collection lacks; else UINT64_MAX. */
uint64_t changed_members_heard_ms(const struct changed_members *rows);
/* Make @key due, if it is among @rows. */
void changed_members_wake(struct changed_members *rows, struct bytes key);
void changed_members_remove(struct changed_members *rows, struct changed_member *row);
/* Does a collection still lack a change? */
static inline bool changed_members_are_pending(const struct changed_members *rows)
{
    return !list_empty(&rows->due) || !list_empty(&rows->waiting);
}

#endif
