#include "tools/bench/wbbench/load.h"

#include <stdio.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { SCRATCH_BYTES = 256 * 1024 };

/* ---- connections ---- */

static void load_each_link(struct load *l, void (*visit)(struct link *link))
{
    for (unsigned client = 0; client < l->options->clients; client++) {
        for (unsigned node = 0; node < l->nodes->n; node++) {
            visit(&load_links(l, client)[node]);
        }
    }
    visit(&l->control);
}

struct link *load_links(const struct load *l, unsigned client)
{
    return &l->links[(size_t)client * LIMIT_NODES];
}

bool load_resolve(struct load *l, int node)
{
    if (!l->is_resolved[node]) {
        l->is_resolved[node] =
            link_resolve(l->nodes->addresses[node], &l->resolved[node], l->error, sizeof l->error);
    }
    return l->is_resolved[node];
}

void load_connect(struct load *l, struct link *link, int node, void *data)
{
    const struct client_access *access = &l->options->access;
    if (link->events == NULL) {
        link_init(link, &l->protocol->client_events, data, &l->dirty, bytes_of(l->scratch, SCRATCH_BYTES));
    }
    link_connect(link, &l->loop, &l->resolved[node]);
    link_use_tls(link, access, l->nodes->addresses[node]);
    if (access->logs_in) {
        l->protocol->log_in(link, access);
    }
}

bool load_may_ask(const struct load *l)
{
    return l->asked_ms == 0 && uv_now(&l->loop) >= l->next_ask_ms;
}

struct buf *load_ask(struct load *l, uint64_t pause_ms)
{
    if (l->control.state == LINK_CLOSING) {
        return NULL;
    }
    l->next_ask_ms = uv_now(&l->loop) + pause_ms;
    if (l->control.state == LINK_CLOSED) {
        if (!load_resolve(l, (int)l->control_node)) {
            l->control_node = (l->control_node + 1) % l->nodes->n;
            return NULL;
        }
        load_connect(l, &l->control, (int)l->control_node, l);
    }
    l->asked_ms = uv_now(&l->loop);
    return link_output(&l->control);
}

void load_on_control_closed(struct link *link, bool was_open)
{
    struct load *l = link->data;
    const char *address = l->nodes->addresses[l->control_node];
    if (!was_open) {
        snprintf(l->error, sizeof l->error, "%.100s: cannot connect", address);
    } else if (link->tls_error != NULL) {
        snprintf(l->error, sizeof l->error, "%.100s: %.300s", address, link->tls_error);
        if (link->tls_refused) {
            l->denied = true;
        }
    }
    l->asked_ms = 0;
    l->control_node = (l->control_node + 1) % l->nodes->n;
}

/* ---- stages ---- */

static void load_begin_measuring(struct load *l)
{
    if (l->protocol->measuring_begins != NULL) {
        l->protocol->measuring_begins(l);
    }
    l->stage = LOAD_MEASURING;
    l->start_ns = uv_hrtime();
    l->last_ok_ns = l->start_ns;
}

void load_start(struct load *l)
{
    CHECK(l->stage == LOAD_LOOKING);
    l->started = true;
    l->stage = LOAD_WARMING;
    l->stage_ns = uv_hrtime();
    if (l->warm_up_ms == 0) {
        load_begin_measuring(l);
    }
    for (unsigned i = 0; i < l->options->clients; i++) {
        l->protocol->start_client(l, i);
    }
}

void load_end(struct load *l)
{
    if (l->stage == LOAD_MEASURING) {
        l->end_ns = uv_hrtime();
        if (l->protocol->measuring_ends != NULL) {
            l->protocol->measuring_ends(l);
        }
    }
    if (l->stage < LOAD_ENDING) {
        l->stage = LOAD_ENDING;
    }
}

void load_close(struct load *l)
{
    CHECK(l->stage != LOAD_CLOSING);
    l->stage = LOAD_CLOSING;
    load_each_link(l, link_close);
    uv_close((uv_handle_t *)&l->tick, NULL);
    uv_close((uv_handle_t *)&l->prepare, NULL);
}

bool load_rate_allows(const struct load *l, uint64_t requests)
{
    return l->options->rate == 0 ||
           requests <= (uv_hrtime() - l->stage_ns) / 1000000 * l->options->rate / 1000;
}

void load_note_ok(struct load *l, uint64_t now_ns)
{
    if (now_ns - l->last_ok_ns > l->longest_pause_ns) {
        l->longest_pause_ns = now_ns - l->last_ok_ns;
    }
    l->last_ok_ns = now_ns;
}

/* ---- the loop ---- */

static uint64_t load_ms_since(uint64_t since_ns)
{
    return (uv_hrtime() - since_ns) / 1000000;
}

static void load_on_tick(uv_timer_t *timer)
{
    struct load *l = timer->data;
    if (l->stage == LOAD_LOOKING) {
        if (l->denied || load_ms_since(l->stage_ns) >= LOAD_PATIENCE_MS) {
            load_close(l);
        } else {
            l->protocol->look(l);
        }
        return;
    }
    if (l->stage == LOAD_WARMING && load_ms_since(l->stage_ns) >= l->warm_up_ms) {
        load_begin_measuring(l);
    } else if (l->stage == LOAD_MEASURING && load_ms_since(l->start_ns) >= l->measured_ms) {
        load_end(l);
    }
    l->protocol->tick(l);
}

/* Runs before the loop waits, so that all requests of one turn leave in one write for each connection. */
static void load_on_prepare(uv_prepare_t *prepare)
{
    struct load *l = prepare->data;
    if (l->started && l->busy == 0) {
        load_close(l);
        return;
    }
    struct list *node;
    while ((node = list_pop_front(&l->dirty)) != NULL) {
        link_flush(list_entry(node, struct link, dirty_node));
    }
}

void load_init(struct load *l, const struct load_protocol *protocol, const struct load_options *options,
    const struct node_list *nodes)
{
    *l = (struct load){.protocol = protocol, .options = options, .nodes = nodes};
    int rc = uv_loop_init(&l->loop);
    CHECK(rc == 0);
    list_init(&l->dirty);
    l->scratch = xmalloc(SCRATCH_BYTES);
    struct bytes scratch = bytes_of(l->scratch, SCRATCH_BYTES);
    l->links = xcalloc((size_t)options->clients * LIMIT_NODES, sizeof *l->links);
    link_init(&l->control, &protocol->control_events, l, &l->dirty, scratch);
}

bool load_run(struct load *l)
{
    l->stage_ns = uv_hrtime();
    uv_prepare_init(&l->loop, &l->prepare);
    uv_timer_init(&l->loop, &l->tick);
    l->prepare.data = l;
    l->tick.data = l;
    uv_prepare_start(&l->prepare, load_on_prepare);
    uv_timer_start(&l->tick, load_on_tick, 0, LOAD_TICK_MS);
    uv_run(&l->loop, UV_RUN_DEFAULT);
    int rc = uv_loop_close(&l->loop);
    CHECK(rc == 0);
    load_each_link(l, link_deinit);
    free(l->links);
    free(l->scratch);
    return l->started;
}

/* ---- keys and values ---- */

void load_write_digits(uint32_t key, char *out)
{
    for (int i = LOAD_KEY_DIGITS - 1; i >= 0; i--) {
        out[i] = (char)('0' + key % 10);
        key /= 10;
    }
}

char *load_make_value(const struct load_options *options)
{
    char *value = xmalloc((size_t)options->value_bytes + 1);
    for (unsigned i = 0; i < options->value_bytes; i++) {
        value[i] = (char)('a' + i * 7 % 26);
    }
    return value;
}
