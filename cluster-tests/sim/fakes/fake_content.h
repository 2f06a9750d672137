/* What the fake database stores: rows, fence rows, mapped tables, and the quarantine copy. A plain value. */
#ifndef WB_SIM_FAKE_CONTENT_H
#define WB_SIM_FAKE_CONTENT_H

#include "cluster-tests/sim/fakes/fake_dropped.h"
#include "cluster-tests/sim/fakes/fake_flush.h"
#include "cluster-tests/sim/sim_net.h"
#include "flush/flush.h"

struct fake_row {
    struct buf key;
    struct buf value; /* of a hash: fields (see fields.h) */
    uint8_t type;     /* enum value_type */
    uint64_t version;
    uint64_t expires_at_ms;
};

/* A row of the table quarantine. */
struct fake_quarantine_row {
    uint32_t group;
    struct buf key;
    uint64_t version;
    uint32_t attempts;
    char sqlstate[6];
};

struct fake_fence {
    bool present;
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    uint32_t group_count;
    uint64_t term, epoch, last_batch;
    int64_t fresh_as_of_us; /* 0: NULL */
    uint64_t quarantined, lost;
    bool recovering;
    struct progress progress;
    /* For the checks, not a column: all batches that led to the present content, in their order. */
    uint64_t *batches;
    size_t n_batches, batches_capacity;
};

enum { FAKE_EVENTS_MAX = 1024 };

/* What the checks of tables/ note about the mapped rows. It goes back in time with them. */
struct fake_notes {
    uint64_t through[FAKE_ROWS];       /* the row has its commands up to this log index */
    uint32_t foreign_lives[FAKE_ROWS]; /* see oracle_row.foreign_life */
    int64_t added[FAKE_ROWS];          /* by batches and records; see oracle_row.added */
    bool has_event[FAKE_EVENTS_MAX];
    bool has_record[FAKE_RECORD_IDS];
};

struct fake_content {
    struct fake_row *rows;
    size_t n_rows, rows_capacity;
    struct fake_quarantine_row *quarantine;
    size_t n_quarantine;
    struct fake_fence fences[SIM_GROUPS_MAX];
    struct fake_schema schema;
    struct fake_rows tuples;
    struct fake_sequence sequence;
    struct fake_notes notes;
    uint64_t version_ceiling; /* above every version ever written */
};

/* An empty one is all zero. */
void fake_content_deinit(struct fake_content *c);
/* @to is empty, or deinited before. */
void fake_content_copy(struct fake_content *to, const struct fake_content *from);
/* NULL when there is no such row. */
struct fake_row *fake_content_find(const struct fake_content *c, struct bytes key);
/* Insert @row, or replace the row with its key. All is copied; @row->deleted is ignored. */
void fake_content_upsert(struct fake_content *c, const struct flush_row *row);
void fake_content_erase(struct fake_content *c, struct bytes key);
/* Note @batch as the newest one of @fence. */
void fake_fence_advance(struct fake_fence *fence, uint64_t batch);
/* The number of fence rows, but at least that of the groups at the birth of the cluster @id. */
uint32_t fake_content_fence_rows(const struct fake_content *c, const struct flush_identity *id);
/* The fence row of the group @id, or else that of its nearest ancestor. */
const struct fake_fence *fake_content_describing_fence(
    const struct fake_content *c, const struct flush_identity *id);
/* Make @to, which owns no memory, a copy of @from. */
void fake_fence_copy(struct fake_fence *to, const struct fake_fence *from);
/* Does the content include the batch @batch? True for 0. */
bool fake_fence_has(const struct fake_fence *fence, uint64_t batch);
/* Replace the group's quarantine copy by @rows (heap, taken over). */
void fake_content_set_quarantine(
    struct fake_content *c, uint32_t group, struct fake_quarantine_row *rows, size_t n);
void fake_quarantine_free(struct fake_quarantine_row *rows, size_t n);

#endif
