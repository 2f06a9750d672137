/* SLOWLOG and LATENCY: the durations that stats.h keeps. */
#include <inttypes.h>
#include <stdlib.h>

#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/local/stats.h"
#include "proto/base/alloc.h"

/* ---- SLOWLOG ---- */

void redis_local_slowlog_get(struct redis_local_call *c)
{
    const struct redis_stats *s = c->view->stats;
    int64_t count = 10;
    if (!local_words_fit(c, 3)) {
        return;
    }
    if (c->n == 3 && (!redis_parse_integer(c->args[2], &count) || count < -1)) {
        resp_error(c->out, "ERR count should be greater than or equal to -1");
        return;
    }
    unsigned n = count == -1 || count > s->slowlog_n ? s->slowlog_n : (unsigned)count;
    resp_array(c->out, n);
    for (unsigned i = 1; i <= n; i++) {
        const struct buf *entry = &s->slowlog[(s->slowlog_next_id - i) % REDIS_SLOWLOG_ENTRIES];
        buf_append(c->out->out, entry->data, entry->len);
    }
}

void redis_local_slowlog_len(struct redis_local_call *c)
{
    resp_integer(c->out, c->view->stats->slowlog_n);
}

void redis_local_slowlog_reset(struct redis_local_call *c)
{
    c->view->stats->slowlog_n = 0;
    resp_simple(c->out, "OK");
}

/* ---- Latency events ---- */

static const char *const event_names[REDIS_EVENTS] = {
    [REDIS_EVENT_COMMAND] = "command", [REDIS_EVENT_FAST_COMMAND] = "fast-command"};

static struct redis_latency_event *find_event(struct redis_stats *s, struct bytes name)
{
    for (unsigned i = 0; i < REDIS_EVENTS; i++) {
        if (bytes_equal(name, bytes_from_text(event_names[i]))) {
            return &s->events[i];
        }
    }
    return NULL;
}

static unsigned count_events(const struct redis_stats *s)
{
    unsigned n = 0;
    for (unsigned i = 0; i < REDIS_EVENTS; i++) {
        if (s->events[i].n > 0) {
            n++;
        }
    }
    return n;
}

static void reply_latency_sample(struct resp_writer *w, const struct redis_latency_event *e, uint64_t i)
{
    resp_integer(w, (int64_t)e->samples[i % REDIS_LATENCY_SAMPLES].time_s);
    resp_integer(w, (int64_t)e->samples[i % REDIS_LATENCY_SAMPLES].duration_ms);
}

void redis_local_latency_latest(struct redis_local_call *c)
{
    resp_array(c->out, count_events(c->view->stats));
    for (unsigned i = 0; i < REDIS_EVENTS; i++) {
        const struct redis_latency_event *e = &c->view->stats->events[i];
        if (e->n > 0) {
            resp_array(c->out, 4);
            resp_text(c->out, event_names[i]);
            reply_latency_sample(c->out, e, e->n - 1);
            resp_integer(c->out, (int64_t)e->max_ms);
        }
    }
}

void redis_local_latency_history(struct redis_local_call *c)
{
    const struct redis_latency_event *e = find_event(c->view->stats, c->args[2]);
    uint64_t end = e != NULL ? e->n : 0;
    uint64_t first = end > REDIS_LATENCY_SAMPLES ? end - REDIS_LATENCY_SAMPLES : 0;
    resp_array(c->out, end - first);
    for (uint64_t i = first; i < end; i++) {
        resp_array(c->out, 2);
        reply_latency_sample(c->out, e, i);
    }
}

void redis_local_latency_reset(struct redis_local_call *c)
{
    struct redis_stats *s = c->view->stats;
    unsigned before = count_events(s);
    for (unsigned i = 0; i < REDIS_EVENTS; i++) {
        bool named = c->n == 2;
        for (uint32_t a = 2; a < c->n; a++) {
            if (redis_word_is(c->args[a], event_names[i])) {
                named = true;
            }
        }
        if (named) {
            s->events[i].n = s->events[i].max_ms = 0;
        }
    }
    resp_integer(c->out, before - count_events(s));
}

void redis_local_latency_doctor(struct redis_local_call *c)
{
    const struct redis_stats *s = c->view->stats;
    struct buf text;
    buf_init(&text);
    buf_printf(&text, "%s %" PRIu64 " ms or longer.\n",
        count_events(s) > 0 ? "Some commands took" : "No command took", s->slow_us / 1000);
    for (unsigned i = 0; i < REDIS_EVENTS; i++) {
        if (s->events[i].n > 0) {
            buf_printf(&text,
                "%s: in %" PRIu64 " different seconds, at worst %" PRIu64 " ms. See SLOWLOG GET.\n",
                event_names[i], s->events[i].n, s->events[i].max_ms);
        }
    }
    resp_verbatim(c->out, buf_bytes(&text));
    buf_deinit(&text);
}

/* ---- LATENCY HISTOGRAM ---- */

/* As in Redis, the counts are cumulative, and empty buckets are left out. */
static void reply_histogram(struct resp_writer *w, const struct latency_histogram *s)
{
    uint64_t used = 0, calls = 0;
    for (unsigned i = 0; i < LATENCY_BUCKETS; i++) {
        if (s->buckets[i] > 0) {
            used++;
        }
    }
    resp_map(w, 2);
    resp_text(w, "calls");
    resp_integer(w, (int64_t)s->count);
    resp_text(w, "histogram_usec");
    resp_map(w, used);
    for (unsigned i = 0; i < LATENCY_BUCKETS; i++) {
        if (s->buckets[i] > 0) {
            calls += s->buckets[i];
            resp_integer(w, INT64_C(1) << i);
            resp_integer(w, (int64_t)calls);
        }
    }
}

void redis_local_latency_histogram(struct redis_local_call *c)
{
    const struct redis_command_stats *stats = c->view->stats->commands;
    uint32_t rows_n, n = 0;
    const struct redis_command *rows = redis_commands(&rows_n);
    bool *wanted = xcalloc(rows_n, sizeof *wanted), container_wanted = false;
    for (uint32_t a = 2; a < c->n; a++) {
        const struct redis_command *command = redis_command_named(c->args[a]);
        if (command != NULL) {
            wanted[command - rows] = true;
        }
    }
    for (uint32_t i = 0; i < rows_n; i++) {
        if (!redis_command_is_sub(&rows[i])) {
            container_wanted = wanted[i];
        }
        wanted[i] = (c->n == 2 || wanted[i] || container_wanted) && stats[i].calls.count > 0;
        if (wanted[i]) {
            n++;
        }
    }
    resp_map(c->out, n);
    for (uint32_t i = 0; i < rows_n; i++) {
        if (wanted[i]) {
            resp_text(c->out, rows[i].name);
            reply_histogram(c->out, &stats[i].calls);
        }
    }
    free(wanted);
}
