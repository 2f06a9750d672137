/* Leads the groups of a rescue on an event loop of its own, so that the ordinary flush writes their keys. It
 * ends when nothing is left to write, when the flush halts, or after a minute without progress. */
#include "node/rescue/rescue_flush.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/load/pg_loader.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"

enum { TICK_MS = 20, PAUSE_PER_CHECK = 10, PROGRESS_LINE_MS = 5000, PATIENCE_MS = 60 * 1000 };

struct rescue_flush {
    struct rescue_log **logs;
    uint32_t n;
    uv_loop_t loop;
    uv_timer_t timer;
    struct group_host *host;
    struct flush_slots slots;
    struct pg_flusher *flushers[LIMIT_GROUPS]; /* NULL: the group has nothing to flush */
    struct pg_loader *loaders[LIMIT_GROUPS];   /* likewise; they connect only for withheld large values */
    bool settled[LIMIT_GROUPS];                /* the group has compared its log with the fence */
    uint64_t refused;                          /* keys in quarantine when they were last retried */
    uint64_t progress, progress_ms;            /* a number that changes with any progress, and when it did */
    uint64_t line_ms;                          /* when the next line of progress is due */
    char *errmsg;
    size_t len;
};

/* The sums over all groups that have a flusher. */
struct flush_totals {
    uint64_t unflushed, set_aside, written, quarantined;
    uint64_t untried; /* quarantined keys whose retry in this round has not begun */
    uint32_t unsettled;
    const char *error; /* the error of a flush that keeps trying; NULL: none */
    const char *halt;  /* the error of a halted flush, which the sums leave out; NULL: none */
};

bool rescue_flush_is_needed(const struct rescue_log *log, const struct fence_survey *survey)
{
    const struct state *state = group_state(log->group);
    return log->verdict >= RESCUE_FITS &&
           (state_unflushed_entries(state) + state->quarantine.n > 0 ||
               state->flush.last_batch != survey->groups[log->index].last_batch);
}

static void add_group_totals(struct rescue_flush *f, uint32_t i, uint64_t now_ms, struct flush_totals *t)
{
    const struct group *g = f->logs[i]->group;
    const struct state *state = group_state(g);
    struct group_info info;
    group_info(g, now_ms, &info);
    bool halted =
        strcmp(info.flush_error_class, "halt") == 0 || strcmp(info.flush_error_class, "fenced") == 0;
    if (halted) {
        t->halt = info.flush_error;
        return;
    }
    if (info.flush_error[0] != '\0') {
        t->error = info.flush_error;
    }
    if (group_flushes(g) || strcmp(info.flush_state, "resting") == 0) {
        f->settled[i] = true;
    }
    if (!f->settled[i]) {
        t->unsettled++;
    }
    t->unflushed += info.dirty_entries + info.batches_in_flight + state->quarantine.withheld;
    t->set_aside += state->aside.n_waiting;
    t->written += info.rows_flushed;
    t->quarantined += info.quarantined;
    list_for_each (it, next, &state->quarantine.rows) {
        if (list_entry(it, struct state_quarantine, link)->retry_now) {
            t->untried++;
        }
    }
}

static const char *describe_obstacle(const struct flush_totals *t)
{
    if (t->error != NULL) {
        return t->error;
    }
    if (t->halt != NULL) {
        return t->halt;
    }
    return t->set_aside > 0 ? "Rows are set aside: end the transactions that have locked them." : "";
}

/* Print the progress, and return whether to go on. The keys in quarantine are retried in rounds, until a
 * round leaves no fewer of them: a row that a foreign key refused can pass once its parent row is written. */
static bool rescue_check_progress(struct rescue_flush *f, uint64_t now_ms)
{
    struct flush_totals t = {0};
    for (uint32_t i = 0; i < f->n; i++) {
        if (f->flushers[i] != NULL) {
            add_group_totals(f, i, now_ms, &t);
        }
    }
    if (f->progress != t.written + t.quarantined - t.untried) {
        f->progress = t.written + t.quarantined - t.untried;
        f->progress_ms = now_ms;
    }
    if (now_ms > f->progress_ms + PATIENCE_MS) {
        snprintf(f->errmsg, f->len, "no row was written for a minute. %s", describe_obstacle(&t));
        return false;
    }
    if (now_ms >= f->line_ms) {
        f->line_ms = now_ms + PROGRESS_LINE_MS;
        fprintf(stderr, "%" PRIu64 " rows are written, about %" PRIu64 " wait. %s\n", t.written,
            t.unflushed + t.untried, describe_obstacle(&t));
    }
    if (t.unflushed + t.untried + t.unsettled > 0) {
        return true;
    }
    if (t.halt != NULL) {
        snprintf(f->errmsg, f->len, "%s", t.halt);
        return false;
    }
    if (t.quarantined == 0 || t.quarantined >= f->refused) {
        return false;
    }
    f->refused = t.quarantined;
    for (uint32_t i = 0; i < f->n; i++) {
        group_retry_all(f->logs[i]->group);
    }
    return true;
}

static bool report_journal_error(const struct rescue_flush *f, const struct rescue_log *log)
{
    snprintf(f->errmsg, f->len,
        "cannot write to %s: %s. If that cannot be repaired, use a copy of the folder", log->folder,
        strerror(errno));
    return false;
}

static void rescue_on_timer(uv_timer_t *timer)
{
    /* It only wakes the loop. */
}

/* No key expires during a rescue, so the groups need no wall clock. */
static void rescue_run_loop(struct rescue_flush *f)
{
    for (uint64_t check_ms = 0;;) {
        uint64_t now_ms = clock_boot_ms();
        uint64_t wake_ms = group_host_turn(f->host, now_ms, 0);
        bool proposed = false;
        for (uint32_t i = 0; i < f->n; i++) {
            if (f->logs[i]->proposed.len > 0) {
                proposed = true;
            }
            if (!rescue_log_commit(f->logs[i])) {
                report_journal_error(f, f->logs[i]);
                return;
            }
        }
        if (now_ms >= check_ms) {
            uint64_t began_ms = clock_boot_ms();
            if (!rescue_check_progress(f, now_ms)) {
                return;
            }
            /* Pause for ten times as long as the check took: it walks the quarantine, which can be large. */
            check_ms = began_ms + TICK_MS + PAUSE_PER_CHECK * (clock_boot_ms() - began_ms);
        }
        wake_ms = wake_ms < check_ms ? wake_ms : check_ms;
        uv_update_time(&f->loop);
        uv_timer_start(&f->timer, rescue_on_timer, wake_ms > now_ms ? wake_ms - now_ms : 1, TICK_MS);
        uv_run(&f->loop, proposed ? UV_RUN_NOWAIT : UV_RUN_ONCE);
    }
}

static bool rescue_lead_groups(
    struct rescue_flush *f, const struct fence_survey *survey, struct pg_flusher_config config)
{
    config.slots = &f->slots;
    config.servers = &f->host->siblings.servers;
    const struct pg_loader_config loader = {.dsn = config.dsn,
        .schema = config.schema,
        .site = config.site,
        .node_id = config.node_id,
        .limits = config.limits,
        .servers = config.servers};
    for (uint32_t i = 0; i < f->n; i++) {
        struct group *g = f->logs[i]->group;
        if (!rescue_flush_is_needed(f->logs[i], survey)) {
            continue;
        }
        config.group = i;
        f->flushers[i] =
            pg_flusher_create(&f->loop, &config, group_flusher_events(), group_flusher_events_data(g));
        CHECK(f->flushers[i] != NULL); /* only a bad schema name fails, and the survey has accepted it */
        group_set_flusher(g, f->flushers[i]);
        f->loaders[i] = pg_loader_create(&f->loop, &loader, &group_loader_events, g);
        group_set_loader(g, f->loaders[i]);
        if (!rescue_log_open_journal(f->logs[i], &survey->groups[i])) {
            return report_journal_error(f, f->logs[i]);
        }
        group_on_leader_ready(g, f->logs[i]->term, clock_boot_ms());
    }
    return true;
}

static void rescue_on_closed(void *data)
{
    /* The loop ends when all handles are closed. */
}

static void rescue_close_flushers(struct rescue_flush *f)
{
    for (uint32_t i = 0; i < f->n; i++) {
        group_on_leader_ended(f->logs[i]->group);
    }
    group_host_turn(f->host, clock_boot_ms(), 0); /* stops the flush sessions */
    for (uint32_t i = 0; i < f->n; i++) {
        if (f->flushers[i] != NULL) {
            pg_flusher_close(f->flushers[i], rescue_on_closed, NULL);
            pg_loader_close(f->loaders[i], rescue_on_closed, NULL);
        }
    }
    uv_close((uv_handle_t *)&f->timer, NULL);
    uv_run(&f->loop, UV_RUN_DEFAULT);
    CHECK(uv_loop_close(&f->loop) == 0);
}

bool rescue_flush(struct group_host *host, struct rescue_log **logs, uint32_t n,
    const struct fence_survey *survey, struct pg_flusher_config flusher, unsigned connections, char *errmsg,
    size_t len)
{
    uint64_t now_ms = clock_boot_ms();
    struct rescue_flush *f = xmalloc(sizeof *f);
    *f = (struct rescue_flush){.host = host,
        .logs = logs,
        .n = n,
        .refused = UINT64_MAX,
        .progress_ms = now_ms,
        .line_ms = now_ms + PROGRESS_LINE_MS,
        .errmsg = errmsg,
        .len = len};
    errmsg[0] = '\0';
    CHECK(uv_loop_init(&f->loop) == 0);
    uv_timer_init(&f->loop, &f->timer);
    flush_slots_init(&f->slots, connections);
    for (uint32_t i = 0; i < n; i++) {
        group_host_add(f->host, logs[i]->group);
    }
    if (rescue_lead_groups(f, survey, flusher)) {
        rescue_run_loop(f);
    }
    rescue_close_flushers(f);
    free(f);
    return errmsg[0] == '\0';
}
