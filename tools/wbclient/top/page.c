#include "tools/wbclient/top/page.h"

#include <inttypes.h>
#include <string.h>

#include "tools/wbclient/args.h"
#include "tools/wbclient/admin/brief.h"
#include "tools/wbclient/admin/node_view.h"
#include "tools/wbclient/top/tables.h"
#include "tools/wbclient/words.h"

enum { CHART_ROWS = 3, CHART_STEPS = 8, CHART_LABEL_COLUMNS = 9, KEY_BYTES_SHOWN = 48, TABLES_SHOWN = 9 };

void top_page_advance(struct top_page *page, struct top_sample *sample)
{
    top_sample_destroy(page->sample);
    page->sample = sample;
    memmove(page->history + 1, page->history, sizeof page->history - sizeof *page->history);
    page->history[0] = (struct top_point){sample->groups_ready > 0, sample->behind_ms};
}

static struct args_text human_rate(const struct top_rates *rates, double rate)
{
    return rates->known ? human_count((uint64_t)(rate + 0.5)) : (struct args_text){"-"};
}

/* Write the line of hits, latency and refusals. It is written even without traffic, or the lines below it
 * would jump up and down. */
static void write_traffic(const struct top_sample *s, struct top_text *t)
{
    const struct traffic *traffic = &s->traffic;
    uint64_t p50_us = traffic_latency_us(traffic, 0.5), p99_us = traffic_latency_us(traffic, 0.99);
    char hits[16] = "-", latency[64] = "-";
    if (s->rates.reads > 0) {
        snprintf(hits, sizeof hits, "%.1f%%", 100 * top_hit_rate(&s->rates));
    }
    if (p50_us > 0) {
        snprintf(latency, sizeof latency, "p50 < %.2f ms, p99 < %.2f ms", (double)p50_us / 1000,
            (double)p99_us / 1000);
    }
    struct buf refused = {0};
    buf_printf(&refused, "%s refused/s", human_rate(&s->rates, traffic->refused).s);
    for (unsigned i = 0; i < traffic->n_causes; i++) {
        buf_printf(&refused, "%s %s %s", i == 0 ? ":" : ",", traffic->causes[i].word,
            human_rate(&s->rates, traffic->causes[i].refused).s);
    }
    top_text_paragraph(t, TOP_PLAIN, "hits %s   latency %s   %s", hits, latency, (const char *)refused.data);
    buf_deinit(&refused);
}

static void write_summary(const struct top_sample *s, struct top_text *t)
{
    const struct top_rates *r = &s->rates;
    top_text_line(t, TOP_HEADING, "wbcache  %.19s UTC  nodes up: %u/%zu  groups ready: %u/%u",
        human_time(s->wall_ms).s, s->nodes_up, s->status->n_nodes, s->groups_ready, s->group_count);
    top_text_paragraph(t, TOP_PLAIN, "%s writes/s   %s reads/s   %s misses/s   %s rows flushed/s",
        human_rate(r, r->writes).s, human_rate(r, r->reads).s, human_rate(r, r->misses).s,
        human_rate(r, r->rows_flushed).s);
    write_traffic(s, t);
    if (s->groups_ready == 0) {
        top_text_paragraph(t, TOP_PLAIN, "How far PostgreSQL is behind is not known");
        return;
    }
    char aside[80] = "";
    if (s->set_aside > 0) {
        snprintf(aside, sizeof aside, ", %s set aside for locks", human_count(s->set_aside).s);
    }
    top_text_paragraph(t, TOP_PLAIN, "PostgreSQL is %s%s behind: %s key%s to write%s",
        s->groups_ready < s->group_count ? "at least " : "", human_age(s->behind_ms).s,
        human_count(s->dirty_entries).s, s->dirty_entries == 1 ? "" : "s", aside);
}

/* ---- The chart ---- */

/* The top of the chart's scale: the smallest round time that covers the visible points. Round times keep the
 * scale from changing with every sample. */
static uint64_t chart_top_ms(const struct top_page *page, unsigned points)
{
    static const uint64_t steps_s[] = {1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600};
    uint64_t top_ms = 1000;
    for (size_t i = 0, step = 0; i < points; i++) {
        while (top_ms < page->history[i].behind_ms && top_ms < UINT64_MAX / 2) {
            step++;
            top_ms = step < sizeof steps_s / sizeof *steps_s ? steps_s[step] * 1000 : top_ms * 2;
        }
    }
    return top_ms;
}

/* The character for @point in @row of the chart; row 0 is at the bottom. A lag of zero is drawn as the lowest
 * bar, because a blank means that the lag is unknown. */
static const char *chart_cell(struct top_point point, uint64_t top_ms, int row, bool utf8)
{
    static const char *const blocks[] = {" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    static const char *const ascii[] = {" ", "_", ".", ".", ":", ":", ":", "#", "#"};
    int height = 1 + (int)((double)point.behind_ms / (double)top_ms * (CHART_ROWS * CHART_STEPS - 1) + 0.5);
    int steps = point.known ? height - row * CHART_STEPS : 0;
    if (steps < 0) {
        steps = 0;
    } else if (steps > CHART_STEPS) {
        steps = CHART_STEPS;
    }
    return utf8 ? blocks[steps] : ascii[steps];
}

static void write_chart(const struct top_page *page, struct top_text *t)
{
    unsigned points = t->columns - CHART_LABEL_COLUMNS;
    uint64_t top_ms = chart_top_ms(page, points);
    struct args_text top = human_age(top_ms);
    for (int row = CHART_ROWS - 1; row >= 0; row--) {
        char cells[TOP_COLUMNS_MAX * sizeof "█"] = "", *end = cells;
        for (unsigned i = points; i-- > 0;) {
            end = stpcpy(end, chart_cell(page->history[i], top_ms, row, t->utf8));
        }
        const char *label = row == 0 ? "0" : "";
        top_text_line(t, TOP_CHART, "%7s |%s", row == CHART_ROWS - 1 ? top.s : label, cells);
    }
}

/* ---- What needs attention ---- */

static void write_advice(const struct top_sample *s, struct top_text *t)
{
    static const enum top_style styles[PROBLEM_SEVERITIES] = {TOP_BAD, TOP_WARNING, TOP_PLAIN};
    if (s->problems.n == 0) {
        top_text_line(t, TOP_GOOD, "Nothing to do.");
    }
    for (size_t i = 0; i < s->problems.n; i++) {
        const struct problem *p = &s->problems.items[i];
        if (p->hidden) {
            continue;
        }
        struct buf text = {0};
        advice_write(p, " ", &text);
        top_text_paragraph(t, styles[problem_severity(p->kind)], "%s", (const char *)text.data);
        buf_deinit(&text);
    }
}

static void write_quarantine(const struct top_sample *s, struct top_text *t)
{
    if (s->refused_n > 0) {
        top_text_line(t, TOP_HEADING, "quarantine: %u of %s", s->refused_n, human_count(s->quarantined).s);
    }
    for (unsigned i = 0; i < s->refused_n; i++) {
        const struct top_refused *row = &s->refused[i];
        bool cut = row->key.len > KEY_BYTES_SHOWN;
        struct buf key;
        buf_init(&key);
        words_quote(&key, bytes_of(row->key.data, cut ? KEY_BYTES_SHOWN : row->key.len));
        top_text_paragraph(t, TOP_PLAIN, "%.*s%s for %s: %s %.*s", (int)key.len, (const char *)key.data,
            cut ? "..." : "", human_age(row->since_ms).s, row->sqlstate, (int)strcspn(row->message, "\n"),
            row->message);
        buf_deinit(&key);
    }
}

/* ---- The tables ---- */

static void write_mappings(const struct usage *u, bool all, struct top_text *t)
{
    bool cut = !all && u->n_tables > TABLES_SHOWN + 1;
    tables_write(u, cut ? TABLES_SHOWN : u->n_tables, TABLES_RATES, t);
    if (cut) {
        top_text_line(t, TOP_PLAIN, "%u more tables: see top --all", u->n_tables - TABLES_SHOWN);
    }
}

static void write_ranking(const char *heading, const struct usage_ranking *r, struct top_text *t)
{
    if (r->n > 0) {
        top_text_line(t, TOP_HEADING, "requests/s  %s", heading);
    }
    for (unsigned i = 0; i < r->n; i++) {
        top_text_line(t, TOP_PLAIN, "%10.1f  %s", r->all[i].per_second, r->all[i].name);
    }
}

static void write_nodes(const struct top_sample *s, const struct brief *brief, struct top_text *t)
{
    top_text_line(t, TOP_HEADING, "%-5s %6s %9s %9s %10s %5s %7s  %s", "node", "leads", "writes/s", "reads/s",
        "memory", "cache", "uptime", "address");
    for (size_t i = 0; i < s->status->n_nodes; i++) {
        if (brief_hides_node(brief, i)) {
            continue;
        }
        const struct wbcache_node_status *n = &s->status->nodes[i];
        const struct top_rates *r = &s->nodes[i].rates;
        if (n->code != WBCACHE_OK) {
            top_text_line(t, TOP_BAD, "%-5" PRIu64 "  no answer: %-39s  %s", n->node_id,
                wbcache_code_name(n->code), n->client_address);
            continue;
        }
        uint64_t percent = n->memory_max_bytes == 0 ? 0 : 100 * n->cache_bytes / n->memory_max_bytes;
        bool standby = status_groups_held(s->status, n) > 0 && node_view_votes(s->status, n->node_id) == 0;
        top_text_line(t, TOP_PLAIN, "%-4" PRIu64 " %7s %9s %9s %10s %4" PRIu64 "%% %7s  %s", n->node_id,
            standby ? "standby" : human_count(s->nodes[i].leads).s, human_rate(r, r->writes).s,
            human_rate(r, r->reads).s, human_bytes(n->memory_bytes).s, percent, human_age(n->uptime_ms).s,
            n->client_address);
    }
}

static enum top_style group_style(const struct wbcache_group_status *g)
{
    if (g == NULL || !g->ready || g->lost > 0) {
        return TOP_BAD;
    }
    bool troubled = g->flush_error[0] != '\0' || g->quarantined > 0 || g->settings.paused || g->recovering;
    return troubled ? TOP_WARNING : TOP_PLAIN;
}

static void write_group(const struct top_group *group, uint32_t index, struct top_text *t)
{
    const struct wbcache_group_status *g = group->leader.group;
    const struct top_rates *r = &group->rates;
    if (g == NULL) {
        top_text_line(t, TOP_BAD, "%-5u %6s", index, "none");
        return;
    }
    top_text_line(t, group_style(g), "%-5u %6" PRIu64 " %9s %9s %10s %8s %11s  %s", index,
        group->leader.node->node_id, human_rate(r, r->writes).s, human_rate(r, r->reads).s,
        human_count(g->dirty_entries).s, human_ms(g->oldest_dirty_ms).s, human_count(g->quarantined).s,
        g->settings.paused ? "paused" : g->flush_state);
}

static void write_groups(const struct top_sample *s, const struct brief *brief, struct top_text *t)
{
    static const enum top_style order[] = {TOP_BAD, TOP_WARNING, TOP_PLAIN};
    top_text_line(t, TOP_HEADING, "%-5s %6s %9s %9s %10s %8s %11s  %s", "group", "leader", "writes/s",
        "reads/s", "dirty", "behind", "quarantined", "flush");
    for (size_t rank = 0; rank < sizeof order / sizeof *order; rank++) {
        for (uint32_t i = 0; i < s->group_count; i++) {
            if (!brief_hides_group(brief, i) && group_style(s->groups[i].leader.group) == order[rank]) {
                write_group(&s->groups[i], i, t);
            }
        }
    }
}

/* ---- The sums of the brief form ---- */

static double requests_of(const struct top_rates *rates)
{
    return rates->writes + rates->reads;
}

/* A hot key shows as a node that is much busier than the others. */
static void write_busiest_node(const struct top_sample *s, struct top_text *t)
{
    size_t busiest = 0;
    for (size_t i = 1; i < s->status->n_nodes; i++) {
        if (requests_of(&s->nodes[i].rates) > requests_of(&s->nodes[busiest].rates)) {
            busiest = i;
        }
    }
    const struct top_rates *r = &s->nodes[busiest].rates;
    if (requests_of(r) > 0) {
        top_text_paragraph(t, TOP_PLAIN, "The busiest is node %" PRIu64 ", with %s writes/s and %s reads/s",
            s->status->nodes[busiest].node_id, human_rate(r, r->writes).s, human_rate(r, r->reads).s);
    }
}

static void write_sums(const struct top_sample *s, const struct brief *brief, struct top_text *t)
{
    top_text_line(t, TOP_HEADING, "in sum (top --all lists every node and group)");
    struct buf text = {0};
    if (brief->hidden_nodes > 0) {
        brief_write_nodes(brief, s->status, &text);
        top_text_paragraph(t, TOP_PLAIN, "%s", (const char *)text.data);
        buf_clear(&text);
    }
    if (brief->hidden_groups > 0) {
        brief_write_groups(brief, s->status, &text);
        top_text_paragraph(t, TOP_PLAIN, "%s", (const char *)text.data);
    }
    buf_deinit(&text);
    write_busiest_node(s, t);
}

void top_page_write(const struct top_page *page, struct top_text *t)
{
    const struct top_sample *s = page->sample;
    struct brief brief = {0};
    if (!page->all && brief_suits(s->status)) {
        brief_choose(s->status, &s->problems, &brief);
    }
    write_summary(s, t);
    write_chart(page, t);
    write_advice(s, t);
    write_mappings(&s->usage, page->all, t);
    if (brief.hidden_nodes == 0 || brief.hidden_nodes < s->status->n_nodes) {
        write_nodes(s, &brief, t);
    }
    write_quarantine(s, t);
    if (brief.hidden_groups == 0 || brief.hidden_groups < s->group_count) {
        write_groups(s, &brief, t);
    }
    if (brief.hidden_nodes + brief.hidden_groups > 0) {
        write_sums(s, &brief, t);
    }
    write_ranking("hottest keys", &s->usage.keys, t);
    write_ranking("busiest clients", &s->usage.clients, t);
}
