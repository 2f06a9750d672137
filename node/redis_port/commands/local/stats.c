/* Counters of commands and errors, the slow log, and latency events. */
#include "node/redis_port/commands/local/stats.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

void redis_stats_init(struct redis_stats *s, unsigned slow_ms)
{
    *s = (struct redis_stats){
        .slow_us = (uint64_t)slow_ms * 1000, .commands = xcalloc(redis_command_rows_n, sizeof *s->commands)};
    for (unsigned i = 0; i < REDIS_SLOWLOG_ENTRIES; i++) {
        buf_init(&s->slowlog[i]);
    }
}

void redis_stats_deinit(struct redis_stats *s)
{
    for (unsigned i = 0; i < REDIS_SLOWLOG_ENTRIES; i++) {
        buf_deinit(&s->slowlog[i]);
    }
    free(s->commands);
}

void redis_stats_reset(struct redis_stats *s, const struct redis_totals *now)
{
    memset(s->commands, 0, redis_command_rows_n * sizeof *s->commands);
    s->errors_n = 0;
    s->errors_total = 0;
    s->at_reset = *now;
}

void redis_stats_add_error(struct redis_stats *s, struct bytes reply)
{
    struct redis_error_stats error = {.count = 1};
    for (size_t i = 1; i < reply.len && i < sizeof error.code && reply.data[i] > ' '; i++) {
        error.code[i - 1] = (char)reply.data[i];
    }
    s->errors_total++;
    for (unsigned i = 0; i < s->errors_n; i++) {
        if (strcmp(s->errors[i].code, error.code) == 0) {
            s->errors[i].count++;
            return;
        }
    }
    if (s->errors_n < REDIS_ERROR_CODES_MAX) {
        s->errors[s->errors_n++] = error;
    }
}

static void sample_rate(struct redis_rate *rate, uint64_t total, uint64_t elapsed_ms)
{
    rate->per_s = (total - rate->total) * 1000 / elapsed_ms;
    rate->total = total;
}

void redis_stats_sample(struct redis_stats *s, const struct redis_node_view *view, uint64_t now_ms)
{
    sample_rate(&s->command_rate, view->commands_total, now_ms - s->sampled_ms);
    sample_rate(&s->input_rate, view->input_bytes_total, now_ms - s->sampled_ms);
    sample_rate(&s->output_rate, view->output_bytes_total, now_ms - s->sampled_ms);
    s->sampled_ms = now_ms;
}

/* ---- Slow commands ---- */

/* Return how many words of a command the slow log may show. Passwords appear not only in AUTH and HELLO, but
 * also in CONFIG SET, ACL SETUSER, COMMAND GETKEYS and others. So arguments are shown only for commands that
 * have keys or are read-only. */
static uint32_t public_words(const struct redis_slow_call *call)
{
    if (call->command->first_key > 0 || (call->command->flags & REDIS_READONLY) != 0) {
        return call->n;
    }
    return redis_command_is_sub(call->command) ? 2 : 1;
}

static void write_slow_argument(struct resp_writer *w, struct bytes arg)
{
    enum { KEPT = REDIS_SLOWLOG_ARG_BYTES_MAX };
    char cut[KEPT + 48];
    if (arg.len > KEPT) {
        memcpy(cut, arg.data, KEPT);
        int len = snprintf(cut + KEPT, sizeof cut - KEPT, "... (%zu more bytes)", arg.len - KEPT);
        arg = bytes_of(cut, KEPT + (size_t)len);
    }
    resp_bulk(w, arg);
}

static void write_slow_arguments(struct resp_writer *w, const struct redis_slow_call *call)
{
    bool cut = call->n > REDIS_SLOWLOG_ARGS_MAX;
    uint32_t kept = cut ? REDIS_SLOWLOG_ARGS_MAX - 1 : call->n, shown = public_words(call);
    resp_array(w, cut ? kept + 1 : kept);
    for (uint32_t i = 0; i < kept; i++) {
        write_slow_argument(w, i < shown ? call->args[i] : bytes_from_text("(redacted)"));
    }
    if (cut) {
        char rest[48];
        snprintf(rest, sizeof rest, "... (%" PRIu32 " more arguments)", call->n - kept);
        resp_text(w, rest);
    }
}

static void add_slowlog_entry(struct redis_stats *s, const struct redis_slow_call *call)
{
    uint64_t id = s->slowlog_next_id++;
    struct resp_writer w = {.out = &s->slowlog[id % REDIS_SLOWLOG_ENTRIES], .protocol = 2};
    if (s->slowlog_n < REDIS_SLOWLOG_ENTRIES) {
        s->slowlog_n++;
    }
    buf_clear(w.out);
    resp_array(&w, 6);
    resp_integer(&w, (int64_t)id);
    resp_integer(&w, (int64_t)call->time_s);
    resp_integer(&w, (int64_t)call->duration_us);
    write_slow_arguments(&w, call);
    resp_text(&w, call->client->peer);
    resp_text(&w, call->client->name != NULL ? call->client->name : "");
    CHECK(!w.out->failed && "out of memory");
}

static void add_latency_sample(struct redis_latency_event *e, uint64_t time_s, uint64_t duration_ms)
{
    if (e->n == 0 || e->samples[(e->n - 1) % REDIS_LATENCY_SAMPLES].time_s != time_s) {
        e->samples[e->n++ % REDIS_LATENCY_SAMPLES] = (struct redis_latency_sample){.time_s = time_s};
    }
    struct redis_latency_sample *last = &e->samples[(e->n - 1) % REDIS_LATENCY_SAMPLES];
    last->duration_ms = duration_ms > last->duration_ms ? duration_ms : last->duration_ms;
    e->max_ms = duration_ms > e->max_ms ? duration_ms : e->max_ms;
}

void redis_stats_add_slow(struct redis_stats *s, const struct redis_slow_call *call)
{
    unsigned event =
        (call->command->flags & REDIS_FAST) != 0 ? REDIS_EVENT_FAST_COMMAND : REDIS_EVENT_COMMAND;
    add_slowlog_entry(s, call);
    add_latency_sample(&s->events[event], call->time_s, call->duration_us / 1000);
}
