/* The rows of collections that may have changed without a command: by another program, by a flush that stored
 * something else than it sent, or by an operator. corrections.h brings them into the copies. Pure. */
#ifndef WB_NODE_STALE_ROWS_H
#define WB_NODE_STALE_ROWS_H

#include "node/group/collections/copies.h"

struct stale_row {
    struct hash_link in_table;
    struct list link; /* in one of the lists of struct stale_rows */
    struct bytes key;
    uint8_t key_data[];
};

struct stale_rows {
    struct copies *copies;
    struct hash_table by_key;
    struct list due;
    struct list waiting; /* for the load of the row, or of its copy */
    struct list later;   /* corrected, but due again after the sweeps of invalidation.h */
    uint64_t bytes;
};

void stale_rows_init(struct stale_rows *rows, struct copies *copies);
void stale_rows_deinit(struct stale_rows *rows);
/* Make @key due, if it is a row of a collection that has a copy. If too many rows are stale, all copies are
 * dropped instead. */
void stale_rows_add(struct stale_rows *rows, const struct maps *maps, struct bytes key);
/* The same after a notification. If others have changed a large part of the copy, it is dropped instead. */
void stale_rows_add_notified(struct stale_rows *rows, const struct maps *maps, struct bytes key);
/* Make @key due, if it is stale. */
void stale_rows_wake(struct stale_rows *rows, struct bytes key);
void stale_rows_remove(struct stale_rows *rows, struct stale_row *row);

#endif
