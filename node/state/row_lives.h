/* Which row a key has in a database that went back in time. A key that is deleted and made anew has several
 * lives. Depending on its last batch, the database has the row of an earlier life, which must be deleted
 * again; that of the current one; or none of ours, so that a row with this key is the application's. */
#ifndef WB_NODE_STATE_ROW_LIVES_H
#define WB_NODE_STATE_ROW_LIVES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { TIMELINE_FORKS_MAX = 32, ROW_LIVES_MAX = 8 };

/* The rewinds of a group, the oldest first. The batches after newest[i] continue from resumed[i], so their
 * database lacks the batches between the two. All zero: none. */
struct timeline {
    size_t n;
    uint64_t newest[TIMELINE_FORKS_MAX];
    uint64_t resumed[TIMELINE_FORKS_MAX];
};

/* Forgets the oldest fork if there is no room. */
void timeline_fork(struct timeline *t, uint64_t newest, uint64_t resumed);
/* Does a database whose last batch is @last have @batch, which was flushed once? */
bool timeline_has(const struct timeline *t, uint64_t last, uint64_t batch);

/* These numbers are in snapshots. */
enum row_life {
    LIFE_FORGOTTEN = 0, /* the key had more lives since than are remembered */
    LIFE_NONE = 1,
    LIFE_EARLIER = 2,
    LIFE_CURRENT = 3,
};

/* What batches have left in the database: each step is 4 * batch + enum row_life. The first has batch 0, and
 * stands for the time before the others. Without steps, the key has had only its current life. */
struct row_lives {
    size_t n;
    uint64_t steps[ROW_LIVES_MAX];
};

enum row_life row_lives_at(const struct row_lives *lives, const struct timeline *t, uint64_t last_batch);
/* Record that @batch, the newest, has left @life. Batch 0: the database had that before all batches. */
void row_lives_add(struct row_lives *lives, const struct timeline *t, uint64_t batch, enum row_life life);
/* The key was deleted: its current life becomes an earlier one. False: it had none. */
bool row_lives_end(struct row_lives *lives);

#endif
