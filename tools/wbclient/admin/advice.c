#include "tools/wbclient/admin/advice.h"

#include <ctype.h>
#include <stdio.h>

#include "proto/pb.h"
#include "tools/wbclient/maps.h"

const Wbrpc__StatusReply *advice_reply(const struct wbcache_status *status, size_t node, struct arena *arena)
{
    const struct wbcache_node_details *details = wbcache_node_details(status, node);
    if (details == NULL) {
        return NULL;
    }
    return (const Wbrpc__StatusReply *)pb_unpack(
        &wbrpc__status_reply__descriptor, bytes_of(details->encoded, details->encoded_len), arena);
}

void advice_find(const struct wbcache_status *status, struct problems *out)
{
    struct arena arena;
    arena_init(&arena);
    struct cluster_nodes *list = arena_alloc(&arena, sizeof *list);
    struct maps *maps = maps_from_status(status);
    struct problems_input in = {.maps = maps};
    for (size_t i = 0; i < status->n_nodes && i < LIMIT_NODES; i++) {
        const struct wbcache_node_status *node = &status->nodes[i];
        in.nodes[in.n_nodes++] = (struct problems_node){.id = node->node_id,
            .address = node->client_address,
            .status = advice_reply(status, i, &arena),
            .code = node->code};
    }
    size_t len;
    const void *encoded = wbcache_members_encoded(status, &len);
    if (len > 0 && cluster_nodes_decode(bytes_of(encoded, len), list)) {
        in.members = list;
    }
    problems_find(&in, out);
    maps_unref(maps);
    arena_deinit(&arena);
}

static const char *text_of(const struct buf *text)
{
    return (const char *)text->data;
}

void advice_write(const struct problem *p, const char *separator, struct buf *out)
{
    for (const char *c = problem_word(p->kind); *c != '\0'; c++) {
        buf_printf(out, "%c", *c == '-' ? ' ' : toupper((unsigned char)*c));
    }
    buf_printf(out, ": %s.", text_of(&p->title));
    if (p->text.len > 0) {
        buf_printf(out, "%s%s", separator, text_of(&p->text));
    }
    if (p->quote.len > 0) {
        buf_printf(out, "%s[%s]", separator, text_of(&p->quote));
    }
    if (p->todo.len > 0) {
        buf_printf(out, "%s%s", separator, text_of(&p->todo));
    }
}

void advice_print(const struct wbcache_status *status)
{
    struct problems problems;
    advice_find(status, &problems);
    for (size_t i = 0; i < problems.n; i++) {
        if (problems.items[i].hidden) {
            continue;
        }
        struct buf text = {0};
        advice_write(&problems.items[i], "\n  ", &text);
        printf("\n%s\n", text_of(&text));
        buf_deinit(&text);
    }
    problems_deinit(&problems);
}

int advice_report_failure(struct session *s, int code)
{
    struct buf message = {0}, advice = {0};
    buf_printf(&message, "%s", wbcache_errmsg(s->cache));
    struct wbcache_status *status = NULL;
    if (session_exit_code(code) == EXIT_FAILED && s->signal == 0 &&
        wbcache_status(s->cache, &status) == WBCACHE_OK) {
        struct problems problems;
        advice_find(status, &problems);
        for (size_t i = 0; i < problems.n; i++) {
            if (problems.items[i].kind == PROBLEM_NO_LEADER && !problems.items[i].hidden) {
                advice_write(&problems.items[i], " ", &advice);
            }
        }
        problems_deinit(&problems);
    }
    wbcache_status_free(status);
    int result = session_report_with_advice(s, code, text_of(&message), text_of(&advice));
    s->last_hint = NULL; /* it may point into `advice` */
    buf_deinit(&message);
    buf_deinit(&advice);
    return result;
}

static json_t *problem_json(const struct problem *p)
{
    json_t *nodes = json_array(), *groups = json_array();
    for (unsigned i = 0; i < p->n_nodes; i++) {
        json_array_append_new(nodes, json_integer((json_int_t)p->nodes[i]));
    }
    for (unsigned group = 0; group < LIMIT_GROUPS; group++) {
        if (p->groups[group]) {
            json_array_append_new(groups, json_integer(group));
        }
    }
    return json_pack("{s:s, s:s, s:o, s:o, s:s, s:s, s:s, s:s, s:s?}", "problem", problem_word(p->kind),
        "severity", problem_severity_name(p->kind), "nodes", nodes, "groups", groups, "title",
        text_of(&p->title), "text", text_of(&p->text), "quote", text_of(&p->quote), "todo", text_of(&p->todo),
        "follows_from", p->cause != NULL ? problem_word(p->cause->kind) : NULL);
}

json_t *advice_json(const struct wbcache_status *status)
{
    struct problems problems;
    advice_find(status, &problems);
    json_t *all = json_array();
    for (size_t i = 0; i < problems.n; i++) {
        json_array_append_new(all, problem_json(&problems.items[i]));
    }
    problems_deinit(&problems);
    return all;
}
