/* One group's part in a round (flush_rounds.h). Pure.
 *
 * The groups flush at the same time, so a row can be refused only because it has overtaken another: a child
 * its parent, or an insert the write that frees its unique value. A ROUND_FLUSH therefore has *passes*. In
 * the first, each group flushes. In each later one, it tries such rows once more.
 *
 * A stream of orphans must not slow all rounds, so a round normally leaves out the rows that an earlier round
 * has *settled*. But a settled row may depend on a pipelined command that reaches its group only later.
 * So a round is *thorough*, and tries the settled rows, too, if the wrong order could become final:
 *
 *   - A group has a refused change of a unique value or of a foreign key, in a row that may exist.
 *   - The waiting command uses a row in quarantine, or a new parent; or a new parent expires soon.
 *     row_order.c decides that. */
#ifndef WB_NODE_ROUND_WORK_H
#define WB_NODE_ROUND_WORK_H

#include "node/group/group_context.h"

struct change_watch;

enum { ROUND_LATE_MS = 3000 }; /* nothing waits for a round that has made no progress for this long */
/* A refused row is left to the periodic retries once it is this old, and was tried this often. */
enum { HOPEFUL_AGE_MS = 10000, HOPEFUL_ATTEMPTS = 3 };

enum round_answer {
    ROUND_NO_ANSWER,
    ROUND_DONE,
    ROUND_GOES_ON, /* only reports progress */
    ROUND_REFUSED, /* the pass is done, but has left rows that another pass may store */
    ROUND_STOPPED, /* counts as done, but a cascade could reach the group's unflushed rows */
    ROUND_HELD,    /* the same, and round_work_holds_move holds */
};

struct round_work {
    uint64_t begun_ms, stamp_ms; /* the second is the log's time then; begun_ms 0: not begun */
    uint64_t seq;                /* of the newest proposal that it must flush */
    uint64_t index;              /* the flushed index that it needs; 0: that proposal has not applied yet */
    uint64_t left;               /* a measure of what remains, which changes with each progress */
    uint64_t progress_ms;
    bool is_cut_short, is_thorough;
    bool awaits_deletes; /* also those that are set aside for their order, which may be a ROUND_FLUSH */
    struct round_pass {
        uint32_t number;        /* from 0 */
        uint64_t older_batch;   /* the newest batch when the pass began */
        uint64_t from_stamp_ms; /* a later refusal belongs to this pass; 0: older_batch is in flight */
        uint64_t seen_changes, seen_ms; /* state.quarantine.changes at the last look, and its time */
    } pass;
};

/* Is the flush paused, or has it been failing for a while? */
bool round_work_is_stopped(const struct group_context *g);

/* The work is to flush all that @g has accepted so far. */
struct round_work round_work_begin(struct group_context *g);
void round_work_begin_pass(const struct group_context *g, struct round_work *w, uint32_t number);
/* Go on with the present pass. The caller makes the writes up to w->index due. */
enum round_answer round_work_flush(struct group_context *g, struct round_work *w);
/* The ROUND_FLUSH of @w has ended in all groups. Settle the rows that it has left in quarantine. */
void round_work_settle(struct group_context *g, const struct round_work *w);
/* May a move of @g wait for a round, because its transaction has a delete that can cascade? */
bool round_work_holds_move(const struct group_context *g);
/* Are writes up to @index in quarantine that may only have overtaken another row? */
bool round_work_has_hopeful_rows(struct group_context *g, uint64_t index);
/* The rows of @w that are in quarantine because of other rows. */
uint32_t round_work_count_refused(const struct group_context *g, const struct round_work *w);
/* Go on until the copies reflect all commits from before @w. @watch may be NULL. */
enum round_answer round_work_reflect(
    struct group_context *g, struct round_work *w, struct change_watch *watch);

#endif
