/* Why rows are counted as lost. A set of these bits is in snapshots and in the status. Pure. */
#ifndef WB_PROTO_LOSS_H
#define WB_PROTO_LOSS_H

#include "proto/base/buf.h"

enum loss_cause {
    LOSS_RETENTION = 1,   /* the rows were flushed longer ago than the retention reaches */
    LOSS_DROPPED = 2,     /* their retained copies were dropped early */
    LOSS_ORDER = 4,       /* a rewind could not repeat deletes and inserts in their order (state_order.h) */
    LOSS_RETURNED = 8,    /* a database came back with writes that the cluster had taken for undone */
    LOSS_MAPPING = 16,    /* a new mapping has no counter for their unflushed sums */
    LOSS_INCOMPLETE = 32, /* a large value lacks members; it counts as one row */
    LOSS_UNCOUNTED = 256, /* only in the status: more rows may be lost than were counted */
};

/* Append a sentence for each of @causes. 0: they were not recorded. */
void loss_explain(uint32_t causes, struct buf *out);

#endif
