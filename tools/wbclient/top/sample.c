#include "tools/wbclient/top/sample.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/usage_json.h"
#include "tools/wbclient/admin/node_view.h"
#include "tools/wbclient/output.h"
#include "tools/wbclient/top/tables.h"

/* The status of @node in the sample @before. Returns NULL if there is none, or if the node's uptime shows a
 * restart, which has reset its counters. */
static const struct wbcache_node_status *find_earlier(
    const struct top_sample *before, const struct wbcache_node_status *node)
{
    for (size_t i = 0; before != NULL && i < before->status->n_nodes; i++) {
        const struct wbcache_node_status *old = &before->status->nodes[i];
        if (old->code == WBCACHE_OK && old->node_id == node->node_id && old->uptime_ms < node->uptime_ms) {
            return old;
        }
    }
    return NULL;
}

static double counter_rate(uint64_t old, uint64_t now, uint64_t ms)
{
    return now > old ? (double)(now - old) * 1000 / (double)ms : 0;
}

static void add_rates(struct top_rates *sum, const struct top_rates *part)
{
    sum->known = true;
    sum->writes += part->writes;
    sum->reads += part->reads;
    sum->misses += part->misses;
    sum->rows_flushed += part->rows_flushed;
}

/* Add the rates of s->status->nodes[@at] to the totals of that node, of each group, and of the cluster. */
static void measure_node(struct top_sample *s, size_t at, const struct top_sample *before)
{
    const struct wbcache_node_status *node = &s->status->nodes[at], *earlier = find_earlier(before, node);
    for (uint32_t i = 0; earlier != NULL && i < s->group_count; i++) {
        const struct wbcache_group_details *details = status_replica(s->status, at, i);
        const struct wbcache_group_details *old_details =
            status_replica(before->status, (size_t)(earlier - before->status->nodes), i);
        if (details == NULL || old_details == NULL) {
            continue;
        }
        const struct wbcache_group_status *g = &node->groups[i], *old = &earlier->groups[i];
        struct top_group *group = &s->groups[i];
        uint64_t ms = node->uptime_ms - earlier->uptime_ms;
        struct top_rates rates = {
            .writes = counter_rate(old_details->table_writes, details->table_writes, ms),
            .reads = counter_rate(old->hits + old->misses, g->hits + g->misses, ms),
            .misses = counter_rate(old->misses, g->misses, ms),
            .rows_flushed = counter_rate(old->rows_flushed, g->rows_flushed, ms)};
        if (details->table_writes == 0 && group->leader.group == g) { /* a node before 0.6 lacks that count */
            rates.writes = counter_rate(old->writes_applied, g->writes_applied, ms);
        }
        add_rates(&group->rates, &rates);
        add_rates(&s->nodes[at].rates, &rates);
        add_rates(&s->rates, &rates);
    }
    if (earlier != NULL) {
        s->nodes[at].rates.known = true; /* also if it holds no group */
        struct arena arena;
        arena_init(&arena);
        traffic_add_between(&s->traffic,
            advice_reply(before->status, (size_t)(earlier - before->status->nodes), &arena),
            advice_reply(s->status, at, &arena));
        arena_deinit(&arena);
    }
}

double top_hit_rate(const struct top_rates *rates)
{
    return 1 - rates->misses / rates->reads;
}

static void add_up_groups(struct top_sample *s)
{
    for (uint32_t i = 0; i < s->group_count; i++) {
        struct view leader = s->groups[i].leader = status_leader(s->status, i);
        const struct wbcache_group_status *g = leader.group;
        if (g != NULL) {
            s->nodes[leader.node - s->status->nodes].leads++;
            if (g->ready) {
                s->groups_ready++;
            }
            if (g->oldest_dirty_ms > s->behind_ms) {
                s->behind_ms = g->oldest_dirty_ms;
            }
            s->dirty_entries += g->dirty_entries;
            s->dirty_bytes += g->dirty_bytes;
            s->set_aside += status_set_aside(s->status, i);
            s->quarantined += g->quarantined;
        }
    }
}

/* Fetch a few quarantined rows. If that fails, for example because the user lacks the right, the page shows
 * only their number. */
static void fetch_refused(struct top_sample *s, struct wbcache *cache)
{
    for (uint32_t i = 0; i < s->group_count && s->refused_n < TOP_REFUSED_MAX; i++) {
        const struct wbcache_group_status *g = s->groups[i].leader.group;
        struct wbcache_quarantine list = {.count = TOP_REFUSED_MAX, .group = i};
        if (g != NULL && g->quarantined > 0 && wbcache_quarantine_list(cache, &list) != WBCACHE_OK) {
            return;
        }
        for (size_t j = 0; j < list.n && s->refused_n < TOP_REFUSED_MAX; j++) {
            const struct wbcache_quarantined *row = &list.rows[j];
            struct top_refused *copy = &s->refused[s->refused_n++];
            buf_init(&copy->key);
            buf_append(&copy->key, row->key, row->key_len);
            copy->sqlstate = xstrdup(row->sqlstate);
            copy->message = xstrdup(row->message);
            copy->since_ms = row->since_ms;
        }
    }
}

struct top_sample *top_sample_take(struct wbcache *cache, const struct top_sample *before)
{
    struct top_sample *s = xcalloc(1, sizeof *s);
    s->wall_ms = session_wall_ms();
    s->code = wbcache_status(cache, &s->status);
    CHECK(s->status != NULL && "out of memory");
    s->group_count =
        s->code != WBCACHE_OK && before != NULL ? before->group_count : status_group_count(s->status);
    s->nodes = xcalloc(s->status->n_nodes + 1, sizeof *s->nodes);
    add_up_groups(s);
    for (size_t i = 0; i < s->status->n_nodes; i++) {
        if (s->status->nodes[i].code == WBCACHE_OK) {
            s->nodes_up++;
            measure_node(s, i, before);
        }
    }
    fetch_refused(s, cache);
    arena_init(&s->arena);
    tables_add_up(s->status, &s->arena, &s->usage);
    advice_find(s->status, &s->problems);
    return s;
}

void top_sample_destroy(struct top_sample *s)
{
    if (s == NULL) {
        return;
    }
    for (unsigned i = 0; i < s->refused_n; i++) {
        buf_deinit(&s->refused[i].key);
        free(s->refused[i].sqlstate);
        free(s->refused[i].message);
    }
    wbcache_status_free(s->status);
    problems_deinit(&s->problems);
    arena_deinit(&s->arena);
    free(s->nodes);
    free(s);
}

/* ---- JSON ---- */

static json_t *number_or_null(bool known, double number)
{
    return known ? json_real(number) : json_null();
}

static json_t *rates_json(const struct top_rates *r)
{
    return json_pack("{s:o, s:o, s:o, s:o}", "writes_per_s", number_or_null(r->known, r->writes),
        "reads_per_s", number_or_null(r->known, r->reads), "misses_per_s",
        number_or_null(r->known, r->misses), "rows_flushed_per_s", number_or_null(r->known, r->rows_flushed));
}

static json_t *top_node_json(const struct top_sample *s, size_t at)
{
    const struct wbcache_node_status *node = &s->status->nodes[at];
    const struct top_node *measured = &s->nodes[at];
    json_t *o = rates_json(&measured->rates);
    json_set_u64(o, "node", node->node_id);
    output_set_bytes(o, "address", bytes_from_text(node->client_address));
    json_object_set_new(o, "up", json_boolean(node->code == WBCACHE_OK));
    if (node->code == WBCACHE_OK) {
        json_set_u64(o, "holds", status_groups_held(s->status, node));
        json_set_u64(o, "leads", measured->leads);
        json_set_u64(o, "memory_bytes", node->memory_bytes);
        json_set_u64(o, "cache_bytes", node->cache_bytes);
        json_set_u64(o, "memory_max_bytes", node->memory_max_bytes);
    }
    return o;
}

static json_t *top_group_json(const struct top_group *group, uint32_t index)
{
    const struct wbcache_group_status *g = group->leader.group;
    json_t *o = rates_json(&group->rates);
    json_set_u64(o, "group", index);
    json_object_set_new(o, "leader", json_null());
    if (g != NULL) {
        json_set_u64(o, "leader", group->leader.node->node_id);
        json_set_u64(o, "oldest_dirty_ms", g->oldest_dirty_ms);
        json_set_u64(o, "dirty_entries", g->dirty_entries);
        json_set_u64(o, "quarantined", g->quarantined);
        output_set_bytes(o, "flush_state", bytes_from_text(g->flush_state));
    }
    return o;
}

static json_t *top_refused_json(const struct top_refused *row)
{
    json_t *o = json_object();
    output_set_bytes(o, "key", buf_bytes(&row->key));
    output_set_bytes(o, "sqlstate", bytes_from_text(row->sqlstate));
    output_set_bytes(o, "message", bytes_from_text(row->message));
    json_set_u64(o, "since_ms", row->since_ms);
    return o;
}

/* The field "advice": each problem as one paragraph. The field "problems" has the same content, with more
 * structure; "advice" stays for existing scripts. */
static json_t *paragraphs_json(const struct problems *problems)
{
    static const char *const levels[PROBLEM_SEVERITIES] = {"urgent", "warning", "note"};
    json_t *all = json_array();
    for (size_t i = 0; i < problems->n; i++) {
        struct buf text = {0};
        advice_write(&problems->items[i], " ", &text);
        json_array_append_new(
            all, json_pack("{s:s, s:s}", "level", levels[problem_severity(problems->items[i].kind)], "text",
                     (const char *)text.data));
        buf_deinit(&text);
    }
    return all;
}

static void add_traffic_json(json_t *o, const struct top_sample *s)
{
    json_t *causes = json_object();
    for (unsigned i = 0; i < s->traffic.n_causes; i++) {
        json_object_set_new(causes, s->traffic.causes[i].word, json_real(s->traffic.causes[i].refused));
    }
    uint64_t p50 = traffic_latency_us(&s->traffic, 0.5), p99 = traffic_latency_us(&s->traffic, 0.99);
    json_object_set_new(o, "refusals_per_s", causes);
    json_object_set_new(o, "latency_p50_us", number_or_null(p50 > 0, (double)p50));
    json_object_set_new(o, "latency_p99_us", number_or_null(p99 > 0, (double)p99));
    json_object_set_new(o, "hit_rate", s->rates.reads > 0 ? json_real(top_hit_rate(&s->rates)) : json_null());
}

json_t *top_sample_json(const struct top_sample *s)
{
    json_t *o = rates_json(&s->rates), *nodes = json_array(), *groups = json_array(), *refused = json_array();
    json_set_u64(o, "time_ms", s->wall_ms);
    json_set_u64(o, "groups_ready", s->groups_ready);
    json_set_u64(o, "oldest_dirty_ms", s->behind_ms);
    json_set_u64(o, "dirty_entries", s->dirty_entries);
    json_set_u64(o, "dirty_bytes", s->dirty_bytes);
    json_set_u64(o, "set_aside", s->set_aside);
    json_set_u64(o, "quarantined", s->quarantined);
    add_traffic_json(o, s);
    usage_add_json(&s->usage, true, o);
    for (size_t i = 0; i < s->status->n_nodes; i++) {
        json_t *node = top_node_json(s, i);
        json_object_set_new(
            node, "role", json_string(node_view_role(s->status, s->status->nodes[i].node_id)));
        json_array_append_new(nodes, node);
    }
    for (uint32_t i = 0; i < s->group_count; i++) {
        json_array_append_new(groups, top_group_json(&s->groups[i], i));
    }
    for (unsigned i = 0; i < s->refused_n; i++) {
        json_array_append_new(refused, top_refused_json(&s->refused[i]));
    }
    json_object_set_new(o, "advice", paragraphs_json(&s->problems));
    json_object_set_new(o, "problems", advice_json(s->status));
    json_object_set_new(o, "quarantine", refused);
    json_object_set_new(o, "nodes", nodes);
    json_object_set_new(o, "groups", groups);
    return o;
}
