#include "cluster-tests/history/linear.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/history/linear_search.h"
#include "cluster-tests/history/linear_words.h"
#include "proto/base/alloc.h"

enum {
    KEYS_EXPLAINED_MAX = 5,
    ORDER_SHOWN_MAX = 10, /* the last ones of an order */
    CONCURRENT_SHOWN_MAX = 20,
};

struct check {
    const struct linear_limits *limits;
    uint64_t zero_ns;
    struct linear_report *report;
};

/* ---- Explanations ---- */

static void explain_line(struct check *c, const struct linear_op *op)
{
    linear_words(&c->report->explanation, "    ");
    linear_words_op(&c->report->explanation, op->event, c->zero_ns);
    linear_words(&c->report->explanation, "\n");
}

static void explain_order(struct check *c, const struct linear_search *s)
{
    struct buf *out = &c->report->explanation;
    uint32_t from = s->longest_len > ORDER_SHOWN_MAX ? s->longest_len - ORDER_SHOWN_MAX : 0;
    linear_words(out, "  The longest order found has %" PRIu32 " operations%s", s->longest_len,
        s->longest_len == 0 ? ""
        : from > 0          ? ", and ends so:\n"
                            : ":\n");
    for (uint32_t i = from; i < s->longest_len; i++) {
        explain_line(c, &s->ops[s->longest[i]]);
    }
    linear_words(out, s->longest_len > 0 ? "  and leaves " : " and leaves ");
    linear_words_state(out, &s->values, &s->longest_end.state);
    linear_words(out, "\n");
}

/* List the other operations that could have taken effect before the end of @blocked. */
static void explain_concurrent(
    struct check *c, const struct linear_search *s, const struct linear_op *blocked)
{
    bool *in_order = xcalloc((size_t)s->n + 1, sizeof *in_order);
    for (uint32_t i = 0; i < s->longest_len; i++) {
        in_order[s->longest[i]] = true;
    }
    uint32_t shown = 0;
    for (uint32_t i = 0; i < s->n && shown <= CONCURRENT_SHOWN_MAX; i++) {
        const struct linear_op *op = &s->ops[i];
        if (op == blocked || in_order[i] || op->start_ns > blocked->end_ns) {
            continue;
        }
        if (shown++ == 0) {
            linear_words(&c->report->explanation, "  Also under way, and not in that order:\n");
        }
        if (shown > CONCURRENT_SHOWN_MAX) {
            linear_words(&c->report->explanation, "    and more\n");
        } else {
            explain_line(c, op);
        }
    }
    free(in_order);
}

static void explain_key(
    struct check *c, struct bytes key, enum linear_status status, const struct linear_search *s)
{
    struct buf *out = &c->report->explanation;
    linear_words(out, "key ");
    linear_words_bytes(out, key);
    if (status == LINEAR_TOO_HARD) {
        linear_words(out, " is too hard to check\n");
        return;
    }
    const struct linear_op *blocked = &s->ops[s->longest_end.blocker];
    linear_words(out, " is not linearizable\n  This operation has no place:\n");
    explain_line(c, blocked);
    explain_order(c, s);
    explain_concurrent(c, s, blocked);
}

/* ---- The check ---- */

/* After a wrong turn, a search tries all orders of the unknown operations before it goes back. Few of those
 * have usually happened. So short searches come first: a plain one, then some with few unknown operations.
 * They can only prove that there is an order. @search is the one that has decided; the caller releases it. */
static enum linear_status search_key(
    struct check *c, const struct history_event *const *events, size_t n, struct linear_search *search)
{
    enum { SHORT_SEARCH_SHARE = 256 };
    static const uint32_t UNKNOWN_MAX[] = {UINT32_MAX, 0, 1, 2, 3, 4, 5, 6, 8, 12};
    for (size_t i = 0; i < sizeof UNKNOWN_MAX / sizeof *UNKNOWN_MAX; i++) {
        linear_search_init(search, events, n, c->limits);
        search->steps_max /= SHORT_SEARCH_SHARE;
        search->unknown_max = UNKNOWN_MAX[i];
        if (linear_search_run(search) == LINEAR_LINEARIZABLE) {
            return LINEAR_LINEARIZABLE;
        }
        c->report->steps += search->steps;
        linear_search_deinit(search);
    }
    linear_search_init(search, events, n, c->limits);
    return linear_search_run(search);
}

static void check_key(struct check *c, const struct history_event *const *events, size_t n)
{
    struct linear_report *report = c->report;
    struct linear_search search;
    enum linear_status status = search_key(c, events, n, &search);
    if (status != LINEAR_LINEARIZABLE &&
        report->keys_not_linearizable + report->keys_too_hard < KEYS_EXPLAINED_MAX) {
        explain_key(c, events[0]->key, status, &search);
    }
    report->keys++;
    report->keys_not_linearizable += status == LINEAR_NOT_LINEARIZABLE;
    report->keys_too_hard += status == LINEAR_TOO_HARD;
    report->known += search.n_known;
    report->unknown += search.n - search.n_known;
    report->steps += search.steps;
    linear_search_deinit(&search);
}

static int compare_keys(const void *a, const void *b)
{
    const struct history_event *x = *(const struct history_event *const *)a;
    const struct history_event *y = *(const struct history_event *const *)b;
    int order = x->key.data == y->key.data ? 0 : bytes_compare(x->key, y->key);
    if (order != 0) {
        return order;
    }
    return x < y ? -1 : x > y;
}

enum linear_status linear_check(
    const struct history *h, const struct linear_limits *limits, struct linear_report *report)
{
    static const struct linear_limits defaults;
    *report = (struct linear_report){.status = LINEAR_LINEARIZABLE};
    struct check c = {.limits = limits != NULL ? limits : &defaults, .report = report, .zero_ns = UINT64_MAX};
    const struct history_event **events = xcalloc(h->n_events + 1, sizeof *events);
    size_t n = 0;
    for (size_t i = 0; i < h->n_events; i++) {
        if (history_event_live(h, i)) {
            events[n++] = &h->events[i];
            c.zero_ns = h->events[i].start_ns < c.zero_ns ? h->events[i].start_ns : c.zero_ns;
        }
    }
    qsort(events, n, sizeof *events, compare_keys);
    for (size_t from = 0, to; from < n; from = to) {
        for (to = from + 1; to < n && bytes_equal(events[to]->key, events[from]->key); to++) {
        }
        check_key(&c, events + from, to - from);
    }
    free(events);
    if (report->keys_too_hard > 0) {
        report->status = LINEAR_TOO_HARD;
    }
    if (report->keys_not_linearizable > 0) {
        report->status = LINEAR_NOT_LINEARIZABLE;
        linear_words(
            &report->explanation, "Times count from the start of the first operation of the history.\n");
    }
    return report->status;
}

void linear_report_deinit(struct linear_report *report)
{
    buf_deinit(&report->explanation);
}

const char *linear_status_text(enum linear_status status)
{
    switch (status) {
    case LINEAR_LINEARIZABLE:
        return "linearizable";
    case LINEAR_NOT_LINEARIZABLE:
        return "not linearizable";
    case LINEAR_TOO_HARD:
        return "too hard";
    }
    return "?";
}
