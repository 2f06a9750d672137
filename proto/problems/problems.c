/* The list of problems, and helpers that build the phrases of their texts. */
#include "proto/problems/problems.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/utf8.h"
#include "proto/problems/rules.h"

enum { NAMED_MAX = 5 };         /* more groups or nodes than this are only counted */
enum { REPEATED_MAX = 3 };      /* see problems_sum_up */
enum { RANGES_BYTES_MAX = 40 }; /* many nodes are named all the same if their ranges are this short */

static const struct {
    const char *word;
    enum problem_severity severity;
} kinds[PROBLEM_KINDS] = {
#define X(name, word, severity) {word, PROBLEM_##severity},
    PROBLEM_MAP(X)
#undef X
};

const char *problem_word(enum problem_kind kind)
{
    return kinds[kind].word;
}

enum problem_severity problem_severity(enum problem_kind kind)
{
    return kinds[kind].severity;
}

const char *problem_severity_name(enum problem_kind kind)
{
    static const char *const names[PROBLEM_SEVERITIES] = {"critical", "warning", "note"};
    return names[kinds[kind].severity];
}

bool problem_names_node(const struct problem *p, uint64_t id)
{
    for (unsigned i = 0; i < p->n_nodes; i++) {
        if (p->nodes[i] == id) {
            return true;
        }
    }
    return false;
}

/* ---- Phrases ---- */

struct phrase phrase_count(uint64_t n, const char *noun)
{
    struct phrase phrase;
    snprintf(phrase.s, sizeof phrase.s, "%" PRIu64 " %s%s", n, noun, n == 1 ? "" : "s");
    return phrase;
}

struct phrase phrase_duration(uint64_t ms)
{
    struct phrase phrase;
    uint64_t s = ms / 1000;
    if (s < 120) {
        snprintf(phrase.s, sizeof phrase.s, "%" PRIu64 " s", s);
    } else if (s < 7200) {
        snprintf(phrase.s, sizeof phrase.s, "%" PRIu64 " min", s / 60);
    } else {
        snprintf(phrase.s, sizeof phrase.s, "%" PRIu64 " h", s / 3600);
    }
    return phrase;
}

static struct phrase phrase_list(const char *noun, const uint64_t *numbers, unsigned n)
{
    if (n > NAMED_MAX) {
        return phrase_count(n, noun);
    }
    struct phrase phrase;
    int len = snprintf(phrase.s, sizeof phrase.s, "%s%s", noun, n == 1 ? "" : "s");
    for (unsigned i = 0; i < n; i++) {
        len += snprintf(
            phrase.s + len, sizeof phrase.s - (size_t)len, "%s %" PRIu64, i > 0 ? "," : "", numbers[i]);
    }
    return phrase;
}

void problem_write_ranges(const uint64_t *ids, size_t n, struct buf *out)
{
    for (size_t i = 0; i < n; i++) {
        buf_printf(out, "%s%" PRIu64, i > 0 ? ", " : "", ids[i]);
        size_t last = i;
        while (last + 1 < n && ids[last + 1] == ids[last] + 1) {
            last++;
        }
        if (last > i + 1) {
            buf_printf(out, "-%" PRIu64, ids[last]);
            i = last;
        }
    }
}

struct phrase problem_nodes(const struct problem *p)
{
    struct phrase phrase = phrase_list("node", p->nodes, p->n_nodes);
    struct buf ranges = {0};
    problem_write_ranges(p->nodes, p->n_nodes, &ranges);
    if (p->n_nodes > NAMED_MAX && ranges.len <= RANGES_BYTES_MAX) {
        snprintf(phrase.s, sizeof phrase.s, "%u nodes (%s)", p->n_nodes, (const char *)ranges.data);
    }
    buf_deinit(&ranges);
    return phrase;
}

void problem_set_nodes(struct problem *p, const struct survey *s, node_set nodes)
{
    p->n_nodes = 0;
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        if (nodes & node_bit(i)) {
            p->nodes[p->n_nodes++] = s->in->nodes[i].id;
        }
    }
}

struct phrase phrase_nodes(const struct survey *s, node_set nodes)
{
    struct problem p;
    problem_set_nodes(&p, s, nodes);
    return problem_nodes(&p);
}

struct phrase problem_groups(const struct problem *p, const struct survey *s)
{
    uint64_t groups[LIMIT_GROUPS];
    unsigned n = 0;
    for (uint32_t group = 0; group < s->group_count; group++) {
        if (p->groups[group]) {
            groups[n++] = group;
        }
    }
    return n > 1 && n == s->group_count ? (struct phrase){"all groups"} : phrase_list("group", groups, n);
}

void problem_quote(struct problem *p, enum problem_readers readers, const char *words)
{
    p->quote_readers = readers;
    buf_printf(&p->quote, "%s", words != NULL ? words : "");
}

/* ---- The list ---- */

struct problem *problem_add(
    struct problems *out, enum problem_kind kind, const struct survey *s, node_set nodes)
{
    out->items = xrealloc(out->items, (out->n + 1) * sizeof *out->items);
    size_t at = out->n++;
    for (; at > 0 && out->items[at - 1].kind > kind; at--) {
        out->items[at] = out->items[at - 1];
    }
    struct problem *p = &out->items[at];
    *p = (struct problem){.kind = kind};
    problem_set_nodes(p, s, nodes);
    return p;
}

static void problem_deinit(struct problem *p)
{
    buf_deinit(&p->title);
    buf_deinit(&p->text);
    buf_deinit(&p->quote);
    buf_deinit(&p->todo);
}

struct problem *problems_sum_up(struct problems *out, enum problem_kind kind, const struct survey *s)
{
    size_t first = 0, end = 0;
    for (; end < out->n && out->items[end].kind <= kind; end++) {
        if (out->items[end].kind < kind) {
            first = end + 1;
        }
    }
    if (end - first <= REPEATED_MAX) {
        return NULL;
    }
    struct problem sum = {.kind = kind};
    problem_quote(&sum, out->items[first].quote_readers, (const char *)out->items[first].quote.data);
    node_set nodes = 0;
    for (struct problem *p = &out->items[first]; p < &out->items[end]; p++) {
        nodes |= survey_nodes(s, p->nodes, p->n_nodes);
        for (uint32_t group = 0; group < s->group_count; group++) {
            sum.groups[group] = sum.groups[group] || p->groups[group];
        }
        problem_deinit(p);
    }
    problem_set_nodes(&sum, s, nodes);
    out->items[first] = sum;
    memmove(&out->items[first + 1], &out->items[end], (out->n - end) * sizeof *out->items);
    out->n -= end - first - 1;
    return &out->items[first];
}

void problem_make_printable(struct buf *text)
{
    struct buf line = {0};
    for (size_t i = 0; i < text->len;) {
        const uint8_t *c = text->data + i;
        size_t n = utf8_character_bytes(c, text->len - i);
        if (*c == ' ' || *c == '\n' || *c == '\t') {
            bool follows_word = line.len > 0 && line.data[line.len - 1] != ' ';
            buf_printf(&line, "%s", follows_word ? " " : "");
            i++;
        } else if (n == 0 || *c < ' ' || *c == 0x7f || (*c == 0xc2 && c[1] < 0xa0)) {
            buf_printf(&line, "\\x%02x", *c);
            i++;
        } else {
            buf_append(&line, c, n);
            i += n;
        }
    }
    buf_printf(&line, "%s", ""); /* ensures the terminating 0 */
    CHECK(!line.failed);
    buf_deinit(text);
    *text = line;
}

void problems_find(const struct problems_input *in, struct problems *out)
{
    struct survey survey;
    survey_take(in, &survey);
    *out = (struct problems){0};
    node_rules_apply(&survey, out);
    group_rules_apply(&survey, out);
    if (survey.placement != NULL) {
        placement_rules_apply(&survey, out);
    }
    causes_apply(&survey, out);
    survey_deinit(&survey);
    for (size_t i = 0; i < out->n; i++) {
        problem_make_printable(&out->items[i].title);
        problem_make_printable(&out->items[i].text);
        problem_make_printable(&out->items[i].quote);
        problem_make_printable(&out->items[i].todo);
    }
}

void problems_deinit(struct problems *problems)
{
    for (size_t i = 0; i < problems->n; i++) {
        problem_deinit(&problems->items[i]);
    }
    free(problems->items);
}
