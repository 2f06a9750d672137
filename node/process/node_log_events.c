/* Logs what operators should know about a group: the database went back in time, rows were lost, rows are in
 * quarantine or were discarded. Groups are pure and do not log, so their counters are compared after each
 * turn. */
#include <inttypes.h>
#include <string.h>

#include "flush/flush_error.h"
#include "node/latency/slow_log.h"
#include "node/process/node_internal.h"
#include "node/state/state_aside.h"
#include "node/state/rows/state_rows.h"
#include "node/state/state_recovery.h"

/* The quarantine may change with every batch. It is logged at most this often. */
enum { QUARANTINE_EVENT_MS = 1000 };
enum { DISCARDED_EVENT_MS = 60000 }; /* the same limit for discards, which are routine */
/* Short locks are routine. So set-aside rows are logged only once there have been some for
 * ASIDE_FIRST_EVENT_MS, and from then on every ASIDE_EVENT_MS. */
enum { ASIDE_FIRST_EVENT_MS = 5000, ASIDE_EVENT_MS = 60000 };

static void log_rewind(const struct node *n, const struct node_group *g, const struct state *now)
{
    if (now->rewinds.n > g->logged.rewinds) {
        log_warn(n->logger, "database-back-in-time",
            "group=%" PRIu32 " last_batch=%" PRIu64 " write_again=%" PRIu64
            " detail=\"the database is older than what was written to it: what memory kept is written "
            "again\"",
            g->index, now->flush.last_batch, now->flush.queued);
    }
    if (g->logged.recovering && !state_recovering(now)) {
        log_info(n->logger, "database-recovered", "group=%" PRIu32 " flushed=%" PRIu64, g->index,
            state_flushed_index(now));
    }
}

/* Every node logs a loss, because the leader that noticed the loss may crash before it has written its own
 * line. */
static void log_loss(const struct node *n, const struct node_group *g, const struct state *now)
{
    if (now->lost.rows > g->logged.lost) {
        struct buf causes = {0};
        loss_explain(state_loss_causes(now), &causes);
        log_error(n->logger, "rows-lost",
            "group=%" PRIu32 " at_most=%" PRIu64 " detail=\"%.*s `wbclient status` says what to do.\"",
            g->index, now->lost.rows, (int)causes.len, (const char *)causes.data);
        buf_deinit(&causes);
    }
}

void node_log_incomplete(const struct node_group *g)
{
    const struct state *s = group_state(g->group);
    char key[SLOW_LOG_KEY_TEXT_BYTES];
    slow_log_encode_key(bytes_of(s->lost.incomplete.key, s->lost.incomplete.key_len), key);
    log_error(g->node->logger, "value-incomplete",
        "group=%" PRIu32 " key=\"%s\" detail=\"this value has lost members: see wb.dropped\"", g->index, key);
}

static uint64_t count_rows_to_repair(const struct state *s)
{
    return s->quarantine.n - s->quarantine.to_discard;
}

/* Of the rows that do not wait to be discarded, the one that was refused last. There must be one. */
static const struct state_quarantine *newest_row_to_repair(const struct state *s)
{
    const struct list *it = s->quarantine.rows.prev;
    while (list_entry(it, struct state_quarantine, link)->discardable) {
        it = it->prev;
    }
    return list_entry(it, struct state_quarantine, link);
}

static void log_quarantine(
    const struct node *n, struct node_group *g, const struct state *now, uint64_t now_ms)
{
    uint64_t rows = count_rows_to_repair(now);
    if (rows == g->logged.quarantined || now_ms < g->logged.quarantine_at_ms) {
        return;
    }
    if (rows > g->logged.quarantined) {
        const struct state_quarantine *newest = newest_row_to_repair(now);
        char key[SLOW_LOG_KEY_TEXT_BYTES], summary[FLUSH_SUMMARY_BYTES];
        slow_log_encode_key(state_entry_key(newest->entry), key);
        flush_error_summary_of(newest->sqlstate, newest->message, summary);
        log_warn(n->logger, "quarantine",
            "group=%" PRIu32 " rows=%" PRIu64 " sqlstate=%s message=\"%s\" detail=\"the database refuses "
            "these rows; see `wbclient quarantine list`\" key=\"%s\"",
            g->index, rows, newest->sqlstate, summary, key);
    } else {
        log_info(n->logger, "quarantine", "group=%" PRIu32 " rows=%" PRIu64, g->index, rows);
    }
    g->logged.quarantined = rows;
    g->logged.quarantine_at_ms = now_ms + QUARANTINE_EVENT_MS;
}

static uint64_t count_discarded(const struct state *s)
{
    return s->discarded.orphans + s->discarded.duplicates;
}

static void log_discards(const struct node *n, struct node_group *g, const struct state *now, uint64_t now_ms)
{
    if (count_discarded(now) != g->logged.discarded && now_ms >= g->logged.discarded_at_ms) {
        log_info(n->logger, "rows-discarded", "group=%" PRIu32 " orphans=%" PRIu64 " duplicates=%" PRIu64,
            g->index, now->discarded.orphans, now->discarded.duplicates);
        g->logged.discarded = count_discarded(now);
        g->logged.discarded_at_ms = now_ms + DISCARDED_EVENT_MS;
    }
}

static void log_aside(const struct node *n, struct node_group *g, const struct state *now, uint64_t now_ms)
{
    if (now->aside.n == 0) {
        g->logged.aside_at_ms = 0;
    } else if (g->logged.aside_at_ms == 0) {
        g->logged.aside_at_ms = now_ms + ASIDE_FIRST_EVENT_MS;
    } else if (now_ms >= g->logged.aside_at_ms) {
        const struct state_row *row = list_entry(now->aside.all.next, struct state_aside, link)->pin->row;
        log_warn(n->logger, "rows-set-aside",
            "group=%" PRIu32 " rows=%" PRIu64
            " table=\"%s\" detail=\"they wait for locks of others (see pg_locks), or for "
            "another group: `wbclient status` says which\"",
            g->index, now->aside.n, row != NULL ? row->map->def->sql_table : "entry");
        g->logged.aside_at_ms = now_ms + ASIDE_EVENT_MS;
    }
}

static void log_comparison(const struct node *n, struct node_group *g)
{
    const struct group_comparison *c = group_comparison(g->group);
    if (c->index != g->logged.compared_index && c->digest != c->leader_digest) {
        log_error(n->logger, "replicas-differ",
            "group=%" PRIu32 " index=%" PRIu64 " digest=%016" PRIx64 " leader=%" PRIu64
            " leader_digest=%016" PRIx64
            " action=\"`wbclient status` names the node that differs from the others: stop it, move its "
            "data folder aside, start it, then run `wbclient verify`; see docs/operate/data-folder.md\"",
            g->index, c->index, c->digest, c->leader_id, c->leader_digest);
    }
    g->logged.compared_index = c->index;
}

static void log_feature_level(const struct node *n, struct node_group *g, const struct state *now)
{
    if (now->born && now->level != g->logged.level) {
        log_info(n->logger, "level", "group=%" PRIu32 " level=%" PRIu32, g->index, now->level);
        g->logged.level = now->level;
    }
}

/* Return why the mapping @id is broken in @maps, or NULL if it is not. */
static const char *broken_reason(const struct maps *maps, uint64_t id)
{
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        if (maps->all[i].def->id == id) {
            return maps->all[i].def->broken;
        }
    }
    return NULL;
}

static void log_mappings(const struct node *n, struct node_group *g, struct maps *maps)
{
    log_info(n->logger, "mappings", "group=%" PRIu32 " generation=%" PRIu64 " tables=%" PRIu32, g->index,
        maps_generation(maps), maps_count(maps));
    for (uint32_t i = 0; i < maps_count(maps); i++) {
        const Wbmap__Map *def = maps->all[i].def;
        const char *before = broken_reason(g->logged.maps, def->id);
        if (def->broken != NULL && (before == NULL || strcmp(before, def->broken) != 0)) {
            log_error(n->logger, "mapping-broken",
                "group=%" PRIu32 " table=\"%s\" message=\"%s\" detail=\"its loads fail, and its writes wait "
                "in quarantine; see `wbclient status`\"",
                g->index, def->sql_table, def->broken);
        } else if (def->broken == NULL && before != NULL) {
            log_info(
                n->logger, "mapping-repaired", "group=%" PRIu32 " table=\"%s\"", g->index, def->sql_table);
        }
    }
    maps_unref(g->logged.maps);
    g->logged.maps = maps_ref(maps);
}

void node_log_events(struct node_group *g, uint64_t now_ms)
{
    if (node_group_replica(g) == NULL) {
        maps_unref(g->logged.maps);
        g->logged = (struct logged_events){0};
        return;
    }
    const struct node *n = g->node;
    const struct state *now = group_state(g->group);
    bool leads = group_leads(g->group);
    log_loss(n, g, now);
    log_comparison(n, g);
    log_feature_level(n, g, now);
    if (now->maps != g->logged.maps) {
        log_mappings(n, g, now->maps);
    }
    if (leads) {
        log_rewind(n, g, now);
        log_quarantine(n, g, now, now_ms);
        log_discards(n, g, now, now_ms);
        log_aside(n, g, now, now_ms);
    } else {
        g->logged.quarantined = count_rows_to_repair(now);
        g->logged.discarded = count_discarded(now);
    }
    g->logged.rewinds = now->rewinds.n;
    g->logged.lost = now->lost.rows;
    g->logged.recovering = state_recovering(now);
    bool flushes = group_flushes(g->group);
    if (flushes && !g->logged.flushes && n->loader != NULL) {
        /* The flush has reached the database, so failed loads need not wait for the end of their back-off. */
        pg_loader_wake(n->loader);
    }
    g->logged.flushes = flushes;
}
