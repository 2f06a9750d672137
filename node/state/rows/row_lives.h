/* A key that is deleted and created again has several lives. This tells which of them a database has that
 * went back in time. Depending on its last batch, the database has one of three things: the row of an earlier
 * life, which must be deleted again; the row of the current life; or no row of ours, so that a row with this
 * key belongs to the application. */
#ifndef WB_NODE_STATE_ROW_LIVES_H
#define WB_NODE_STATE_ROW_LIVES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { TIMELINE_FORKS_MAX = 32, ROW_LIVES_MAX = 8 };

/* The rewinds of a group, the oldest first. At rewind i, the newest batch was newest[i], and the database
 * went back to resumed[i]. For example, after a rewind from batch 30 to batch 10, a database whose last batch
 * is 40 lacks the batches 11 to 30. All zero: there was no rewind. */
struct timeline {
    size_t n;
    uint64_t newest[TIMELINE_FORKS_MAX];
    uint64_t resumed[TIMELINE_FORKS_MAX];
};

/* Record a rewind. Forgets the oldest one if there is no room. */
void timeline_fork(struct timeline *t, uint64_t newest, uint64_t resumed);
/* @batch was flushed at some time. Is it in a database whose last batch is @last? */
bool timeline_has(const struct timeline *t, uint64_t last, uint64_t batch);
/* The same, but false if the answer may depend on a rewind that was forgotten. */
bool timeline_surely_has(const struct timeline *t, uint64_t last, uint64_t batch);

/* These numbers are in snapshots. */
enum row_life {
    LIFE_FORGOTTEN = 0, /* unknown: the step was dropped for lack of room, or its batch was aborted */
    LIFE_NONE = 1,
    LIFE_EARLIER = 2,
    LIFE_CURRENT = 3,
};

/* The history of a key in the database. A step says which life the database has from a batch on, and is
 * encoded as 4 * batch + enum row_life. The first step has batch 0, and stands for the time before the other
 * steps. A key without steps has had only its current life. */
struct row_lives {
    size_t n;
    uint64_t steps[ROW_LIVES_MAX];
};

/* Which life of the key a database has whose last batch is @last_batch. */
enum row_life row_lives_at(const struct row_lives *lives, const struct timeline *t, uint64_t last_batch);
/* Has a life begun and ended that such a database has not seen? */
bool row_lives_ended_after(const struct row_lives *lives, const struct timeline *t, uint64_t last_batch);
/* Record that the newest batch, @batch, has left @life in the database. @batch 0 stands for the time before
 * all batches. */
void row_lives_add(struct row_lives *lives, const struct timeline *t, uint64_t batch, enum row_life life);
/* The newest batch, @batch, deletes whatever row has the key. If that is no row of ours, count it as the
 * current life from now on, so that a rewind repeats its delete. */
void row_lives_adopt(struct row_lives *lives, const struct timeline *t, uint64_t batch);
/* The same for the databases that a rewind has abandoned. They lack that delete, and may come back. */
void row_lives_adopt_abandoned(struct row_lives *lives, const struct timeline *t, uint64_t batch);
/* The key was deleted: its current life becomes an earlier one. False: it had no current life. */
bool row_lives_end(struct row_lives *lives);

#endif
