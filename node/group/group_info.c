/* What a group tells of itself: to the status, and to the other nodes. */
#include "flush/flush_error.h"
#include "node/group/group_private.h"
#include "node/state/rows/state_order.h"

/* How far back the retention reaches at @stamp_ms. This is measured, not projected from the bytes: keys that
 * are written again and again take no more of them. */
static uint64_t retention_reach_ms(const struct state *s, uint64_t stamp_ms)
{
    uint64_t since_cut_ms = stamp_ms > s->retained.cut_stamp_ms ? stamp_ms - s->retained.cut_stamp_ms : 0;
    if (s->retained.max_bytes == 0) {
        return 0;
    }
    return s->retained.cut_stamp_ms != 0 && since_cut_ms < s->retained.max_ms ? since_cut_ms
                                                                              : s->retained.max_ms;
}

void group_info(const struct group *group, uint64_t now_ms, struct group_info *out)
{
    const struct group_context *g = &group->context;
    const struct state *s = &g->state;
    uint64_t oldest = state_oldest_dirty_stamp_ms(s);
    /* The group's clocks stand still between its turns. */
    uint64_t wall_ms = g->wall_ms != 0 ? g->wall_ms + now_ms - g->now_ms : 0;
    uint64_t stamp = stamp_peek(&g->stamps, now_ms, wall_ms);
    const struct flush_error *error = &g->flush.last_error;
    *out = (struct group_info){
        .leader_ready = g->leader_ready,
        .born = s->born,
        .claimed = s->claimed,
        .applied_index = s->applied_index,
        .flushed_index = state_flushed_index(s),
        .last_batch = s->flush.last_batch,
        .dirty_entries = state_unflushed_entries(s),
        .dirty_bytes = s->flush.dirty_bytes,
        .oldest_dirty_ms = oldest == 0 || stamp < oldest ? 0 : stamp - oldest,
        .batches_in_flight = s->flush.batch_count,
        .entries = s->keys.entries,
        .bytes = s->memory.bytes + g->collections.bytes,
        .flush_state = flush_session_state_name(g->flush.state),
        .flush_error = error->message,
        .flush_error_class = "",
        .flush_error_sqlstate = "",
        .settings = group_flush_settings(g),
        .rows_per_second = s->control.has_rows_per_second ? s->control.rows_per_second : 0,
        .paused = s->control.paused,
        .recovering = state_recovering(s),
        .quarantined = s->quarantine.n,
        .quarantined_to_discard = s->quarantine.to_discard,
        .discarded_orphans = s->discarded.orphans,
        .discarded_duplicates = s->discarded.duplicates,
        .retained = s->retained.n,
        .retained_bytes = s->retained.bytes,
        .retained_batches = s->retained.n_batches,
        .retention_ms = s->retained.max_ms,
        .retention_covers_ms = retention_reach_ms(s, stamp),
        .rewinds = s->rewinds.n,
        .lost = s->lost.rows,
        .lost_ms = s->lost.rows == 0 || stamp < s->lost.stamp_ms ? 0 : stamp - s->lost.stamp_ms,
        .fresh_as_of_us = g->leader_ready ? g->flush.published.holds_us : 0,
        .rows_flushed = group->flush.rows_flushed,
        .batches_flushed = group->flush.batches_flushed,
        .writes_applied = group->writes_applied,
        .table_writes = g->table_writes,
        .skipped_waits = group->context.skipped_waits,
        .writes_per_100_rows = group->flush.coalescing.writes_per_100_rows,
        .loads = group->read_through.selects + group->collection_loads.selects,
        .hits = group->evaluator.hits,
        .misses = group->order.misses,
        .flush_failures = g->flush.failures,
        .fenced = g->flush.fenced_count,
        .epoch = g->flush.epoch,
        .evicted = group->evicted,
        .expired = group->entry.expired,
        .expiring = s->keys.expiring_n,
        .sessions = s->sessions.count,
        .session_results = s->sessions.result_count,
        .session_bytes = s->sessions.bytes,
        .write_ids = s->write_ids.n,
        .write_id_bytes = s->write_ids.bytes,
        .write_id_ms = s->write_ids.window_ms,
        .write_id_covers_ms = write_ids_cover_ms(&s->write_ids, stamp),
        .clean_bytes = s->memory.clean_bytes,
        .collection_bytes = g->collections.ready_bytes,
        .set_aside = s->aside.n,
        .clock_ahead_ms = stamp_ahead_ms(&g->stamps, now_ms, wall_ms),
        .key_filter = g->siblings != NULL && g->siblings->filter.covers[g->config.group],
        .incremented_fields = g->incremented_fields,
    };
    out->n_near_limits = near_limits_list(g, stamp_peek(&g->stamps, now_ms, wall_ms), out->near_limits);
    if (group_flush_error(g) != NULL) {
        out->flush_error_class = flush_error_class_name(error->class);
        out->flush_error_sqlstate = error->sqlstate;
        out->flush_error_ms = now_ms > g->flush.error_since_ms ? now_ms - g->flush.error_since_ms : 0;
    }
    if (flush_session_has_server(&g->flush)) {
        out->server = g->flush.server;
    }
    out->fresh_as_of_ms = out->fresh_as_of_us > 0 ? (uint64_t)out->fresh_as_of_us / 1000 : 0;
}

void group_report(const struct group *group, struct group_report *out)
{
    const struct group_context *g = &group->context;
    struct state_order order = {UINT64_MAX, UINT64_MAX};
    state_order_add(&g->state, true, &order);
    out->groups_known = group_groups_known(group);
    out->split_obstacle = g->leader_ready ? splitter_obstacle(&group->splitter) : SPLIT_POSSIBLE;
    out->fresh_as_of_ms =
        g->leader_ready && g->flush.published.holds_us > 0 ? (uint64_t)g->flush.published.holds_us / 1000 : 0;
    out->last_batch = aside_expected_batch(&g->state);
    out->rewrites_us = order.rewrites_us;
    out->redeletes_us = order.redeletes_us;
    out->settled_in = aside_settled_in(g);
}
