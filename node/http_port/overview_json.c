/* Writes the overview as the JSON that the page reads. The fields are listed one by one on purpose: a text
 * that is later added to the status must not reach a user who may not see it. */
#include <jansson.h>

#include "node/http_port/overview.h"
#include "proto/base/check.h"
#include "proto/base/utf8.h"
#include "proto/usage_json.h"

/* Make a JSON string from arbitrary bytes. Control characters, invalid UTF-8, and a '\' in a key become
 * \xHH. */
static json_t *shown_bytes(struct bytes b, bool is_key)
{
    struct buf text;
    buf_init(&text);
    for (size_t i = 0; i < b.len;) {
        size_t n = utf8_character_bytes(b.data + i, b.len - i);
        if (n == 0 || b.data[i] < ' ' || b.data[i] == 0x7f || (is_key && b.data[i] == '\\')) {
            buf_printf(&text, "\\x%02x", b.data[i++]);
        } else {
            buf_append(&text, b.data + i, n);
            i += n;
        }
    }
    json_t *string = json_stringn(text.len > 0 ? (const char *)text.data : "", text.len);
    buf_deinit(&text);
    return string;
}

static void show_text(json_t *object, const char *name, const char *text)
{
    if (text != NULL) {
        json_object_set_new(object, name, shown_bytes(bytes_from_text(text), false));
    }
}

static void show_number(json_t *object, const char *name, uint64_t number)
{
    json_object_set_new(object, name, json_integer((json_int_t)number));
}

#define SHOW_TEXT(object, from, field)   show_text(object, #field, (from)->field)
#define SHOW_NUMBER(object, from, field) show_number(object, #field, (uint64_t)(from)->field)

/* Round @rate. An absurd rate, which only a faulty peer can cause, becomes 0, because its conversion could
 * overflow. */
static json_int_t whole_rate(double rate)
{
    return rate < 1e15 ? (json_int_t)(rate + 0.5) : 0;
}

static void show_node_status(json_t *out, const Wbrpc__StatusReply *s)
{
    SHOW_TEXT(out, s, version);
    SHOW_NUMBER(out, s, uptime_ms);
    SHOW_NUMBER(out, s, n_groups);
    SHOW_NUMBER(out, s, memory_bytes);
    SHOW_NUMBER(out, s, cache_bytes);
    SHOW_NUMBER(out, s, memory_max_bytes);
    SHOW_NUMBER(out, s, dropped);
    SHOW_NUMBER(out, s, in_doubt);
    SHOW_NUMBER(out, s, folder_in_memory);
}

static json_t *shown_node(const struct overview_node *node, uint64_t now_ms)
{
    json_t *out = json_object();
    bool heard = overview_hears(node, now_ms);
    SHOW_NUMBER(out, node, id);
    SHOW_NUMBER(out, node, standby);
    show_text(out, "transit", node->transit);
    SHOW_TEXT(out, node, address);
    show_text(out, "state", heard ? "up" : "silent");
    if (heard) {
        show_number(out, "writes", (uint64_t)whole_rate(node->rates.writes));
        show_number(out, "reads", (uint64_t)whole_rate(node->rates.reads));
        show_node_status(out, node->status);
    } else if (node->status != NULL) {
        show_number(out, "silent_ms", now_ms - node->heard_ms);
    }
    return out;
}

static json_t *shown_group(const Wbrpc__GroupStatus *g)
{
    json_t *out = json_object();
    SHOW_NUMBER(out, g, group);
    SHOW_NUMBER(out, g, leader_id);
    SHOW_NUMBER(out, g, term);
    SHOW_NUMBER(out, g, entries);
    SHOW_NUMBER(out, g, dirty_entries);
    SHOW_NUMBER(out, g, dirty_bytes);
    SHOW_NUMBER(out, g, oldest_dirty_ms);
    SHOW_NUMBER(out, g, quarantined);
    SHOW_NUMBER(out, g, set_aside);
    SHOW_NUMBER(out, g, retention_covers_ms);
    show_number(out, "age_ms", g->flush_settings != NULL ? g->flush_settings->age_ms : 0);
    SHOW_NUMBER(out, g, writes_per_100_rows);
    SHOW_TEXT(out, g, flush_state);
    return out;
}

static json_t *integer_or_null(bool known, json_int_t number)
{
    return known ? json_integer(number) : json_null();
}

/* One array for each sample, the oldest first: [milliseconds ago, writes, reads, rows flushed, milliseconds
 * behind, refusals, hits in a thousand reads, p50 and p99 in microseconds]. */
static json_t *shown_history(const struct overview *o, uint64_t now_ms)
{
    json_t *out = json_array();
    for (uint64_t i = o->ticks > OVERVIEW_SAMPLES ? o->ticks - OVERVIEW_SAMPLES : 0; i < o->ticks; i++) {
        const struct overview_sample *s = &o->samples[i % OVERVIEW_SAMPLES];
        bool read = s->rates.reads > 0 && s->rates.reads >= s->rates.misses;
        json_int_t hits = read ? whole_rate(1000 * (1 - s->rates.misses / s->rates.reads)) : 0;
        json_array_append_new(
            out, json_pack("[IIIIIIooo]", (json_int_t)(now_ms - s->at_ms), whole_rate(s->rates.writes),
                     whole_rate(s->rates.reads), whole_rate(s->rates.flushed), (json_int_t)s->behind_ms,
                     whole_rate(s->refused), integer_or_null(read, hits),
                     integer_or_null(s->p50_us > 0, (json_int_t)s->p50_us),
                     integer_or_null(s->p99_us > 0, (json_int_t)s->p99_us)));
    }
    return out;
}

static json_t *shown_quarantine(const struct overview *o, const struct overview_viewer *viewer)
{
    json_t *out = json_array();
    for (uint32_t g = 0; g < o->group_count; g++) { /* only groups that this node holds have rows */
        unsigned looks = OVERVIEW_QUARANTINE_LOOKS / o->group_count;
        list_for_each (it, next, &o->states[g]->quarantine.rows) {
            const struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
            if (looks-- == 0 || json_array_size(out) == OVERVIEW_QUARANTINE_ROWS) {
                break;
            }
            if (viewer->sees_key(viewer->user, state_entry_key(q->entry))) {
                json_t *row = json_pack("{so}", "key", shown_bytes(state_entry_key(q->entry), true));
                show_number(row, "group", g);
                SHOW_NUMBER(row, q, attempts);
                SHOW_NUMBER(row, q, dirty_stamp_ms);
                SHOW_TEXT(row, q, sqlstate);
                show_text(row, "message", viewer->sees_messages ? q->message : NULL);
                json_array_append_new(out, row);
            }
        }
    }
    return out;
}

/* The problems for the page. A quotation that only admins may read is always left out, even for an admin. */
static json_t *shown_problems(const struct overview *o, const struct overview_viewer *viewer, uint64_t now_ms)
{
    struct problems problems;
    overview_problems(o, now_ms, &problems);
    json_t *out = json_array();
    for (size_t i = 0; i < problems.n; i++) {
        const struct problem *p = &problems.items[i];
        if (p->hidden) {
            continue;
        }
        json_t *nodes = json_array(), *groups = json_array();
        for (unsigned k = 0; k < p->n_nodes; k++) {
            json_array_append_new(nodes, json_integer((json_int_t)p->nodes[k]));
        }
        for (uint32_t g = 0; g < o->group_count; g++) {
            if (p->groups[g]) {
                json_array_append_new(groups, json_integer(g));
            }
        }
        bool quotes = p->quote_readers == PROBLEM_FOR_ALL ||
                      (p->quote_readers == PROBLEM_FOR_READERS_OF_ALL_ROWS && viewer->sees_messages);
        json_array_append_new(
            out, json_pack("{ss ss so so ss ss ss ss}", "problem", problem_word(p->kind), "severity",
                     problem_severity_name(p->kind), "nodes", nodes, "groups", groups, "title",
                     (const char *)p->title.data, "text", (const char *)p->text.data, "quote",
                     quotes ? (const char *)p->quote.data : "", "todo", (const char *)p->todo.data));
    }
    problems_deinit(&problems);
    return out;
}

/* [[cause, refusals a second], ...] */
static json_t *shown_refusals(const struct overview *o, uint64_t now_ms)
{
    struct traffic traffic;
    overview_traffic(o, now_ms, &traffic);
    json_t *out = json_array();
    for (unsigned i = 0; i < traffic.n_causes; i++) {
        json_array_append_new(
            out, json_pack("[oI]", shown_bytes(bytes_from_text(traffic.causes[i].word), false),
                     whole_rate(traffic.causes[i].refused)));
    }
    return out;
}

static int overview_append_json(const char *text, size_t len, void *out)
{
    buf_append(out, text, len);
    return 0;
}

void overview_write_json(
    const struct overview *o, const struct overview_viewer *viewer, uint64_t now_ms, struct buf *out)
{
    json_t *nodes = json_array(), *groups = json_array();
    struct usage usage = {0};
    for (unsigned i = 0; i < o->n_nodes; i++) {
        json_array_append_new(nodes, shown_node(&o->nodes[i], now_ms));
        if (overview_hears(&o->nodes[i], now_ms)) {
            usage_add(&usage, o->nodes[i].status);
        }
    }
    const Wbrpc__GroupStatus *best[LIMIT_GROUPS];
    overview_groups(o, now_ms, best);
    for (uint32_t g = 0; g < o->group_count; g++) {
        Wbrpc__GroupStatus unheard = WBRPC__GROUP_STATUS__INIT;
        unheard.group = g;
        unheard.flush_state = (char *)(uintptr_t)"off";
        json_array_append_new(groups, shown_group(best[g] != NULL ? best[g] : &unheard));
    }
    json_t *all = json_pack("{so so so so so so}", "nodes", nodes, "groups", groups, "history",
        shown_history(o, now_ms), "quarantine", shown_quarantine(o, viewer), "problems",
        shown_problems(o, viewer, now_ms), "refusals", shown_refusals(o, now_ms));
    usage_rank(&usage);
    usage_add_json(&usage, viewer->sees_messages, all);
    SHOW_TEXT(all, o, cluster);
    SHOW_NUMBER(all, o->nodes[o->self].status, dirty_bytes_max);
    SHOW_NUMBER(all, o->nodes[o->self].status, dirty_entries_max);
    show_number(all, "placed", cluster_nodes_are_placed(o->list));
    show_number(all, "self", o->nodes[o->self].id);
    CHECK(json_dump_callback(all, overview_append_json, out, JSON_COMPACT) == 0);
    json_decref(all);
}
