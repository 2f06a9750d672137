#include "node/group/database/heartbeat.h"

#include <string.h>

#include "node/group/collections/large_trees.h"
#include "node/state/state_progress.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    TRIM_ROWS_MAX = 32768, /* keys whose retention one Trim ends: a few milliseconds on every replica */
    /* A quarantine of up to this size is copied to the database after each change. A larger one is copied
     * with pauses between the copies. */
    SMALL_COPY_ROWS = 64,
};

struct flush_heartbeat heartbeat_make(struct group_context *g)
{
    const struct state *s = &g->state;
    uint64_t flushed_index = state_flushed_index_after_batches(s);
    return (struct flush_heartbeat){
        .fresh_as_of_us = flush_session_fresh(&g->flush, flushed_index),
        .quarantined = s->quarantine.n - state_retried(s),
        .lost = s->lost.rows,
        .recovering = flushed_index < s->rewinds.recover_index || s->quarantine.withheld > 0,
    };
}

struct flush_heartbeat heartbeat_make_for_batch(struct group_context *g, uint64_t id)
{
    struct flush_heartbeat heartbeat = heartbeat_make(g);
    const struct state_batch *batch = state_batch_find(&g->state, id);
    CHECK(batch != NULL);
    if (batch->term != 0 && g->flush.schema_version >= level_schema_version(LEVEL_FLUSH_PROGRESS)) {
        state_progress_make(&g->state, batch, &heartbeat.progress);
    }
    return heartbeat;
}

static struct bytes keep_in_arena(struct arena *arena, const struct buf *b)
{
    return b->len == 0 ? bytes_of(NULL, 0)
                       : bytes_of(memcpy(arena_alloc(arena, b->len), b->data, b->len), b->len);
}

/* Add the sums of @e to its @row. Of a blind copy, only the fields that were set are known. */
static void copy_additions(const struct state_entry *e, struct flush_quarantined *row, struct arena *arena)
{
    struct buf hash = {0};
    state_describe_sums(e, BOUND_NONE, &hash);
    row->sums = keep_in_arena(arena, &hash);
    if (e->has_value && state_entry_blind(e)) {
        state_describe_changes(state_entry_row(e), &hash);
        row->value = keep_in_arena(arena, &hash);
        row->type = VALUE_HASH;
    }
    buf_deinit(&hash);
}

/* Copy the quarantine into @arena, except the keys that are in a batch. A large value gets one row. */
static struct flush_quarantine copy_quarantine(struct group_context *g, struct arena *arena)
{
    const struct state *s = &g->state;
    uint64_t room = s->quarantine.n < FLUSH_QUARANTINE_ROWS_MAX ? s->quarantine.n : FLUSH_QUARANTINE_ROWS_MAX;
    struct flush_quarantined *rows = arena_alloc(arena, (room + 1) * sizeof *rows);
    uint32_t n = 0;
    struct write_set named;
    write_set_init(&named, g->config.hash_seed);
    list_for_each (it, next, &s->quarantine.rows) {
        const struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        const struct state_entry *e = q->entry;
        if (n == room) {
            break;
        }
        const struct bytes key = large_trees_owner(g, state_entry_key(e));
        if (state_entry_batch(e) != NULL || write_set_find(&named, key) != NULL) {
            continue;
        }
        write_set_put(&named, key, NULL, VALUE_STRING, 0);
        rows[n] = (struct flush_quarantined){
            .key = key,
            .value = !e->has_value ? bytes_of(NULL, 0) : value_bytes(state_entry_value(e)),
            .type = e->type,
            .deleted = !e->has_value,
            .version = e->version,
            .since_ms = q->dirty_stamp_ms,
            .refused_ms = q->refused_stamp_ms,
            .attempts = q->attempts,
            .sqlstate = q->sqlstate,
            .message = q->message,
        };
        copy_additions(e, &rows[n++], arena);
    }
    write_set_deinit(&named);
    return (struct flush_quarantine){.rows = rows, .n = n};
}

/* Return the heartbeats of the node's resting groups, for @g to send with its own; NULL: none is due. */
static struct flush_shared *collect_resting_groups(struct group_context *g)
{
    struct group_siblings *siblings = g->siblings;
    struct flush_shared *shared = &g->flush.shared;
    *shared = (struct flush_shared){.rows = shared->rows};
    if (siblings == NULL || g->now_ms < siblings->heartbeat_at_ms) {
        return NULL;
    }
    siblings->heartbeat_at_ms = g->now_ms + g->config.flush.note_ms;
    shared->rows = xrealloc(shared->rows, siblings->n * sizeof *shared->rows);
    for (uint32_t i = 0; i < siblings->n; i++) {
        struct group_context *other = siblings->all[i];
        if (!other->leader_ready || other->flush.state != FLUSH_RESTING) {
            continue;
        }
        group_wake(other);
        if (flush_session_join(&other->flush, &g->flush, heartbeat_make(other),
                other->state.quarantine.changes, &shared->rows[shared->n])) {
            shared->n++;
        }
    }
    return shared->n > 0 ? shared : NULL;
}

void heartbeat_send_if_due(struct group_context *g, const struct flush_view *view)
{
    bool finishes_batch = flush_session_finish_due(&g->flush);
    if (!finishes_batch && !flush_session_heartbeat_due(&g->flush, view)) {
        return;
    }
    uint64_t changes = g->state.quarantine.changes;
    struct flush_heartbeat heartbeat =
        finishes_batch ? heartbeat_make_for_batch(g, g->flush.isolation.batch) : heartbeat_make(g);
    if (!finishes_batch) {
        heartbeat.shared = collect_resting_groups(g);
    }
    struct flush_quarantine copy = {0}, *with_copy = NULL;
    struct arena arena;
    arena_init(&arena);
    if (flush_session_copy_outdated(&g->flush, changes) &&
        (g->state.quarantine.n <= SMALL_COPY_ROWS || g->now_ms >= g->flush.heartbeat.copy_after_ms)) {
        copy = copy_quarantine(g, &arena);
        with_copy = &copy;
    }
    if (finishes_batch) {
        flush_session_finish(&g->flush, &heartbeat, with_copy, changes);
    } else {
        flush_session_heartbeat(&g->flush, &heartbeat, with_copy, changes);
    }
    arena_deinit(&arena);
}

/* Each flushed batch ends the retention of old keys. A group without batches does that by a Trim after a
 * heartbeat, which has shown that the database still has the last batch. A refused Trim is repeated after the
 * next heartbeat. */
static void propose_trim(struct group_context *g)
{
    const struct state *s = &g->state;
    if (s->level < LEVEL_IDLE_TRIM || s->flush.queued + s->flush.batched > 0 ||
        !state_trim_due(s, group_stamp(g))) {
        return;
    }
    Wblog__Trim trim = WBLOG__TRIM__INIT;
    trim.last_batch = s->flush.last_batch;
    trim.rows_max = TRIM_ROWS_MAX;
    (void)group_propose(g, LOG_COMMAND(TRIM, trim, &trim), LOG_ESSENTIAL, NULL);
}

void heartbeat_handle_answer(struct group_context *g)
{
    if (g->flush.heartbeat.answered) {
        g->flush.heartbeat.answered = false;
        propose_trim(g);
    }
    /* The answer has the database's clock. Pass it on to the resting groups whose heartbeats were sent
     * along. */
    struct flush_shared *shared = &g->flush.shared;
    while (shared->clock_us != 0 && shared->n > 0) {
        const struct flush_resting *row = &shared->rows[--shared->n];
        struct group_context *other = g->siblings->all[row->group];
        group_wake(other);
        flush_session_joined(&other->flush, shared, row);
    }
}
