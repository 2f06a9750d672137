/* The parts of the status that cover the last seconds: the row of each table, and how long the dirty budgets
 * last. */
#include <stdio.h>

#include "node/process/node_internal.h"
#include "node/state/state_backlog.h"
#include "proto/base/clock.h"

/* Count the time of running statements, which can be long. */
static void node_count_flush_time(const struct node *n)
{
    for (uint32_t g = 0; g < n->slot_map.groups; g++) {
        if (group_flushes(n->groups[g].group)) {
            pg_flusher_count_time(n->groups[g].flusher);
        }
    }
}

static Wbrpc__TableWork *pack_table_work(
    const struct table_work *now, const struct table_work *before, struct arena *arena)
{
    Wbrpc__TableWork *out = arena_alloc(arena, sizeof *out);
    wbrpc__table_work__init(out);
    out->writes = now->writes - before->writes;
    out->rows_written = now->rows_written - before->rows_written;
    out->hits = now->hits - before->hits;
    out->loads = now->loads - before->loads;
    out->flush_ms = (now->flush_us - before->flush_us) / 1000;
    return out;
}

static void name_table(
    const struct node *n, const struct map *map, struct arena *arena, Wbrpc__TableStatus *out)
{
    if (map != NULL) {
        out->table = map->def->sql_table;
        out->pattern = map->def->pattern;
        return;
    }
    size_t size = strlen(n->config->schema) + sizeof ".entry";
    out->table = arena_alloc(arena, size);
    snprintf(out->table, size, "%s.entry", n->config->schema);
}

/* Add what the last check has read in PostgreSQL. */
static void add_database_counts(const struct node *n, uint64_t map_id, Wbrpc__TableStatus *out)
{
    const struct pg_counts *counts = &n->site.counts;
    for (const struct pg_table_counts *t = counts->tables; t < counts->tables + counts->n_tables; t++) {
        if ((uint64_t)t->map_id == map_id) {
            out->dropped = (uint64_t)t->dropped;
            if (out->locked_key != NULL && t->locking_pids[0] != '\0' &&
                uv_now(n->loop) < counts->valid_until_ms) {
                out->locking_pids = (char *)(uintptr_t)t->locking_pids;
            }
        }
    }
}

static Wbrpc__TableStatus *pack_table_status(
    const struct node *n, const struct map *map, const struct table_backlog *backlog, struct arena *arena)
{
    const struct table_count *count = table_counts_of(n->site.tables, map);
    Wbrpc__TableStatus *out = arena_alloc(arena, sizeof *out);
    wbrpc__table_status__init(out);
    name_table(n, map, arena, out);
    out->total = pack_table_work(&count->total, &(struct table_work){0}, arena);
    out->recent = pack_table_work(&count->total, &count->older, arena);
    out->dirty_keys = backlog->dirty_keys;
    out->oldest_dirty_ms = backlog->oldest_dirty_ms;
    out->quarantined = backlog->quarantined;
    if (backlog->has_aside && clock_boot_ms() < count->locked_until_ms) {
        out->locked_key = arena_alloc(arena, SLOW_LOG_KEY_TEXT_BYTES);
        slow_log_encode_key(bytes_of(count->locked_key, count->locked_key_len), out->locked_key);
    }
    add_database_counts(n, count->map_id, out);
    return out;
}

static struct budget_use budget_use_of(const struct node_group *g)
{
    const struct state *s = group_state(g->group);
    return (struct budget_use){s->flush.dirty_bytes, state_unflushed_entries(s) + s->quarantine.n};
}

/* How long it takes from @now to @most, if it took @ms from @before to @now. */
static uint64_t ms_until_full(uint64_t before, uint64_t now, uint64_t most, uint64_t ms)
{
    if (now >= most) {
        return 1;
    }
    return now > before ? 1 + (most - now) * ms / (now - before) : UINT64_MAX;
}

static void forecast_budget(const struct node_group *g, uint64_t recent_ms, Wbrpc__GroupStatus *out)
{
    enum { OBSERVED_MIN_MS = 2000 };
    const struct budget_use before = g->older_use, now = budget_use_of(g);
    uint64_t ms = out->oldest_dirty_ms < recent_ms ? out->oldest_dirty_ms : recent_ms;
    uint64_t bytes_ms = ms_until_full(before.bytes, now.bytes, g->node->budgets.dirty_bytes_max, ms);
    uint64_t keys_ms = ms_until_full(before.keys, now.keys, g->node->budgets.dirty_entries_max, ms);
    out->has_budget_lasts_ms = ms >= OBSERVED_MIN_MS;
    out->budget_lasts_ms = bytes_ms < keys_ms ? bytes_ms : keys_ms;
}

void node_fill_tables_status(
    const struct node *n, const struct maps *maps, struct arena *arena, Wbrpc__StatusReply *out)
{
    struct table_backlog backlogs[STATE_TABLES] = {0};
    out->has_recent_ms = 1;
    out->recent_ms = clock_boot_ms() - n->site.tables->older_ms;
    for (size_t i = 0; i < out->n_groups; i++) {
        const struct node_group *g = &n->groups[out->groups[i]->group];
        if (group_leads(g->group)) {
            state_add_backlogs(group_state(g->group), out->groups[i]->oldest_dirty_ms, maps, backlogs);
            forecast_budget(g, out->recent_ms, out->groups[i]);
        }
    }
    node_count_flush_time(n);
    out->tables = arena_alloc(arena, STATE_TABLES * sizeof(Wbrpc__TableStatus *));
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        out->tables[out->n_tables++] = pack_table_status(n, &maps->all[i], &backlogs[i], arena);
    }
    out->tables[out->n_tables++] = pack_table_status(n, NULL, &backlogs[STATE_TABLE_ENTRY], arena);
}

void node_turn_table_counts(struct node *n, uint64_t now_ms)
{
    if (table_counts_period_is_over(n->site.tables, now_ms)) {
        node_count_flush_time(n);
        table_counts_begin_period(n->site.tables, now_ms);
        for (struct node_group *g = n->groups; g < n->groups + n->slot_map.groups; g++) {
            g->older_use = g->newer_use;
            g->newer_use = budget_use_of(g);
        }
    }
}
