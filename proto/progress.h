/* How far the flush of a group has come with one batch. From level 6 on, each batch stores this record in the
 * fence row. A log that ends before that batch, or during it, can then tell which of its unflushed writes the
 * database has: see node/state/state_progress.h. Pure. */
#ifndef WB_PROTO_PROGRESS_H
#define WB_PROTO_PROGRESS_H

#include "proto/base/bytes.h"

enum { PROGRESS_SKIPPED_MAX = 64 };
/* A batch that is further than this beyond a log is that of a rescue or a recovery, whose indexes jump. Their
 * log may have lacked writes of this one, so the batch's record tells nothing about those. */
#define PROGRESS_INDEX_DISTANCE_MAX (UINT64_C(1) << 31)

/* The oldest write of a key that the database lacks. With its stamp, the place is the same only in logs that
 * have the same entry at that index. */
struct progress_place {
    uint64_t key_hash; /* 0: no key */
    uint64_t first_dirty, dirty_stamp_ms;
};

struct progress {
    uint64_t batch; /* 0: there is no record */
    uint64_t term;  /* in which the batch began */
    uint64_t rows;  /* that it has written */
    /* A hash of what reorders the queue: rewinds, mappings, splits and cut batches. Places of two states can
     * be compared only if this is equal. */
    uint64_t basis;
    /* The batches of this term from this index on were committed with all the rows that they began with. */
    uint64_t steady_from;
    /* The head of the queue. Batches have taken all places before it, and no others. */
    struct progress_place next;
    /* The keys that were taken and not written, because they are in quarantine or set aside. If there are
     * more than PROGRESS_SKIPPED_MAX, only that many are listed. */
    uint64_t n_skipped;
    struct progress_place skipped[PROGRESS_SKIPPED_MAX];
};

enum { PROGRESS_BYTES_MAX = sizeof(struct progress) };

static inline size_t progress_listed(const struct progress *p)
{
    return p->n_skipped < PROGRESS_SKIPPED_MAX ? p->n_skipped : PROGRESS_SKIPPED_MAX;
}

/* The encoding is the fields in their order, each in 8 little-endian bytes. The result is in @room. */
struct bytes progress_encode(const struct progress *p, uint8_t room[PROGRESS_BYTES_MAX]);
/* Read the record of @batch. If @encoded is damaged, or is that of an earlier batch because an older release
 * has written since, the result is false, and *@out all zero. */
bool progress_decode(struct bytes encoded, uint64_t batch, struct progress *out);

#endif
