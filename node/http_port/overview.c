#include "node/http_port/overview.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/pb.h"

/* Right after its start, a node has only loaded its snapshots, whose dirty keys may have been flushed long
 * ago. For this many ticks, only a ready leader's oldest_dirty_ms is therefore believed. */
enum { STARTING_TICKS = 5 };

void overview_deinit(struct overview *o)
{
    for (unsigned i = 0; i < o->n_nodes; i++) {
        arena_deinit(&o->nodes[i].arena);
    }
    free(o->nodes);
}

void overview_set_nodes(struct overview *o, const struct cluster_nodes *list, uint64_t self_id)
{
    struct overview_node *nodes = xcalloc(list->n_nodes, sizeof *nodes);
    for (unsigned i = 0; i < o->n_nodes; i++) {
        const struct cluster_node *stays = cluster_nodes_find(list, o->nodes[i].id);
        if (stays != NULL) {
            nodes[stays - list->nodes] = o->nodes[i];
        } else {
            arena_deinit(&o->nodes[i].arena);
        }
    }
    /* Ask a new node soon. Besides, the statuses of a small cluster expire before a rare round. */
    if (list->n_nodes > o->n_nodes && o->watched_until_tick < o->ticks + STARTING_TICKS) {
        o->watched_until_tick = o->ticks + STARTING_TICKS;
    }
    free(o->nodes);
    o->nodes = nodes;
    o->list = list;
    o->n_nodes = list->n_nodes;
    for (unsigned i = 0; i < list->n_nodes; i++) {
        o->nodes[i].id = list->nodes[i].id;
        o->nodes[i].address = list->nodes[i].client;
        o->nodes[i].standby = !list->nodes[i].voter;
        o->nodes[i].transit =
            list->nodes[i].state != NODE_UP ? cluster_node_state_name(list->nodes[i].state) : NULL;
    }
    o->self = (unsigned)(cluster_nodes_find(list, self_id) - list->nodes);
    o->nodes[o->self].link = OVERVIEW_LINKED;
}

bool overview_hears(const struct overview_node *node, uint64_t now_ms)
{
    return node->link == OVERVIEW_LINKED && node->status != NULL && now_ms < node->expires_ms;
}

static bool replica_knows_more(const Wbrpc__GroupStatus *replica, const Wbrpc__GroupStatus *other)
{
    return replica->term >= other->term &&
           (strcmp(replica->role, "leader") == 0 || (other->leader_id == 0 && replica->leader_id != 0));
}

void overview_groups(const struct overview *o, uint64_t now_ms, const Wbrpc__GroupStatus *out[LIMIT_GROUPS])
{
    for (uint32_t g = 0; g < o->group_count; g++) {
        out[g] = status_reply_group(o->nodes[o->self].status, g);
    }
    for (const struct overview_node *node = o->nodes; node < o->nodes + o->n_nodes; node++) {
        for (size_t i = 0; overview_hears(node, now_ms) && i < node->status->n_groups; i++) {
            const Wbrpc__GroupStatus *replica = node->status->groups[i];
            uint32_t g = replica->group;
            if (g < o->group_count && (out[g] == NULL || replica_knows_more(replica, out[g]))) {
                out[g] = replica;
            }
        }
    }
}

const struct maps *overview_maps(const struct overview *o)
{
    const struct maps *newest = NULL;
    for (uint32_t g = 0; g < o->group_count; g++) {
        if (newest == NULL || maps_generation(o->states[g]->maps) > maps_generation(newest)) {
            newest = o->states[g]->maps;
        }
    }
    return newest;
}

void overview_traffic(const struct overview *o, uint64_t now_ms, struct traffic *out)
{
    *out = (struct traffic){0};
    for (unsigned i = 0; i < o->n_nodes; i++) {
        if (overview_hears(&o->nodes[i], now_ms)) {
            traffic_add(out, &o->nodes[i].traffic);
        }
    }
}

void overview_problems(const struct overview *o, uint64_t now_ms, struct problems *out)
{
    struct problems_input in = {.n_nodes = o->n_nodes,
        .asker_id = o->nodes[o->self].id,
        .members = o->list,
        .maps = overview_maps(o)};
    for (unsigned i = 0; i < o->n_nodes; i++) {
        const struct overview_node *node = &o->nodes[i];
        in.nodes[i] = (struct problems_node){.id = node->id, .address = node->address};
        if (overview_hears(node, now_ms)) {
            in.nodes[i].status = node->status;
            in.nodes[i].disk_low = node->disk_low; /* from the greeting: older statuses lack it */
        } else {
            in.nodes[i].code = STATUS_UNAVAILABLE;
        }
    }
    problems_find(&in, out);
}

void overview_write_problem_metrics(const struct overview *o, uint64_t now_ms, struct buf *out)
{
    struct problems problems;
    overview_problems(o, now_ms, &problems);
    buf_printf(out, "# HELP wbcache_problem 1 for each problem that this node sees in the cluster.\n"
                    "# TYPE wbcache_problem gauge\n");
    for (size_t i = 0; i < problems.n; i++) {
        enum problem_kind kind = problems.items[i].kind;
        if (i == 0 || kind != problems.items[i - 1].kind) {
            buf_printf(out, "wbcache_problem{problem=\"%s\",severity=\"%s\"} 1\n", problem_word(kind),
                problem_severity_name(kind));
        }
    }
    problems_deinit(&problems);
}

static void overview_update_sample(struct overview *o, uint64_t now_ms)
{
    struct overview_sample *sample = &o->samples[(o->ticks - 1) % OVERVIEW_SAMPLES];
    *sample = (struct overview_sample){.at_ms = sample->at_ms};
    for (unsigned i = 0; i < o->n_nodes; i++) {
        if (overview_hears(&o->nodes[i], now_ms)) {
            sample->rates.writes += o->nodes[i].rates.writes;
            sample->rates.reads += o->nodes[i].rates.reads;
            sample->rates.misses += o->nodes[i].rates.misses;
            sample->rates.flushed += o->nodes[i].rates.flushed;
        }
    }
    struct traffic traffic;
    overview_traffic(o, now_ms, &traffic);
    sample->refused = traffic.refused;
    sample->p50_us = traffic_latency_us(&traffic, 0.5);
    sample->p99_us = traffic_latency_us(&traffic, 0.99);
    const Wbrpc__GroupStatus *groups[LIMIT_GROUPS];
    overview_groups(o, now_ms, groups);
    for (uint32_t g = 0; g < o->group_count; g++) {
        const Wbrpc__GroupStatus *group = groups[g];
        if (group != NULL && (group->ready || o->ticks > STARTING_TICKS) &&
            group->oldest_dirty_ms > sample->behind_ms) {
            sample->behind_ms = group->oldest_dirty_ms;
        }
    }
}

/* How many ticks lie between the last round of questions and the next. */
static uint64_t ticks_between_rounds(const struct overview *o)
{
    bool often = o->n_nodes <= LIMIT_REPLICAS || o->asked_tick < o->watched_until_tick;
    return often ? 1 : OVERVIEW_RARE_TICKS;
}

bool overview_tick(struct overview *o, uint64_t now_ms)
{
    o->samples[o->ticks++ % OVERVIEW_SAMPLES] = (struct overview_sample){.at_ms = now_ms};
    overview_update_sample(o, now_ms);
    if (o->ticks - o->asked_tick < ticks_between_rounds(o)) {
        return false;
    }
    o->rounds_in_row = o->ticks == o->asked_tick + 1 ? o->rounds_in_row + 1 : 1;
    o->asked_tick = o->ticks;
    return true;
}

bool overview_watch(struct overview *o)
{
    o->watched_until_tick = o->ticks + OVERVIEW_WATCH_TICKS;
    return o->n_nodes <= LIMIT_REPLICAS || (o->asked_tick == o->ticks && o->rounds_in_row > 1);
}

static double counter_growth(uint64_t before, uint64_t now)
{
    return now > before ? (double)(now - before) : 0;
}

static struct overview_rates rates_between(const Wbrpc__StatusReply *before, const Wbrpc__StatusReply *now)
{
    struct overview_rates rates = {0};
    if (before == NULL || now->uptime_ms <= before->uptime_ms) {
        return rates;
    }
    double seconds = (double)(now->uptime_ms - before->uptime_ms) / 1000;
    for (size_t g = 0; g < now->n_groups; g++) {
        const Wbrpc__GroupStatus *b = now->groups[g], *a = status_reply_group(before, b->group);
        if (a == NULL) {
            continue;
        }
        if (b->has_table_writes) {
            rates.writes += counter_growth(a->table_writes, b->table_writes) / seconds;
        } else if (a->ready) {
            /* A node before 0.6 tells only what it has applied, as every replica does. It must have led at
             * the earlier status already, or the writes that it applied while catching up would count. */
            rates.writes += counter_growth(a->writes_applied, b->writes_applied) / seconds;
        }
        rates.reads += counter_growth(a->hits + a->misses, b->hits + b->misses) / seconds;
        rates.misses += counter_growth(a->misses, b->misses) / seconds;
        rates.flushed += counter_growth(a->rows_flushed, b->rows_flushed) / seconds;
    }
    return rates;
}

void overview_on_status(struct overview *o, uint64_t node_id, struct bytes packed, uint64_t now_ms)
{
    struct overview_node *node = NULL;
    for (unsigned i = 0; i < o->n_nodes; i++) {
        if (o->nodes[i].id == node_id) {
            node = &o->nodes[i];
        }
    }
    struct arena arena;
    arena_init(&arena);
    const Wbrpc__StatusReply *status =
        (const Wbrpc__StatusReply *)pb_unpack(&wbrpc__status_reply__descriptor, packed, &arena);
    if (node == NULL || status == NULL || status->n_groups > LIMIT_GROUPS) {
        arena_deinit(&arena);
        return;
    }
    node->rates = rates_between(node->status, status);
    node->traffic = (struct traffic){0};
    traffic_add_between(&node->traffic, node->status, status);
    arena_deinit(&node->arena);
    node->arena = arena;
    node->status = status;
    node->heard_ms = now_ms;
    node->expires_ms = now_ms + ticks_between_rounds(o) * OVERVIEW_TICK_MS + OVERVIEW_SILENCE_MS;
    overview_update_sample(o, now_ms);
}
