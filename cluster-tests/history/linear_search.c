/* Wing and Gong's search with Lowe's memory: add one operation after another to an order, go back when
 * none can come next, and visit no place twice. A place is the set of operations done, and the state that
 * they left.
 *
 * An operation can come next if it started before the end of all that remain. To keep the search short:
 *   - It leaves a place where a remaining operation has a version that the writes have passed.
 *   - An operation that can come next without changing the state comes next, and nothing else is tried: in
 *     any order that continues from here, it could be moved to the front.
 *   - Of unknown operations with equal requests, the one that started first comes first: in any order, two
 *     of them could change places. */
#include "cluster-tests/history/linear_search.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* ---- Preparation ---- */

static int compare_numbers(uint64_t a, uint64_t b)
{
    return a < b ? -1 : a > b;
}

static int compare_requests(const struct history_event *a, const struct history_event *b)
{
    int order = compare_numbers(a->op, b->op);
    order = order != 0 ? order : compare_numbers((uint64_t)a->arg.delta, (uint64_t)b->arg.delta);
    order = order != 0 ? order : compare_numbers(a->arg.condition, b->arg.condition);
    order = order != 0 ? order : compare_numbers(a->arg.if_version, b->arg.if_version);
    return order != 0 ? order : bytes_compare(a->arg.value, b->arg.value);
}

static int compare_ops(const void *a, const void *b)
{
    const struct linear_op *x = a, *y = b;
    if (x->known != y->known) {
        return x->known ? -1 : 1;
    }
    int order = x->known ? 0 : compare_requests(x->event, y->event);
    order = order != 0 ? order : compare_numbers(x->start_ns, y->start_ns);
    return order != 0 ? order : compare_numbers(x->end_ns, y->end_ns);
}

void linear_search_init(struct linear_search *s, const struct history_event *const *events, size_t n,
    const struct linear_limits *limits)
{
    CHECK(n <= INT32_MAX);
    *s = (struct linear_search){.n = (uint32_t)n, .unknown_max = UINT32_MAX, .at.state.exact = true};
    s->steps_max = limits->steps_max != 0 ? limits->steps_max : LINEAR_STEPS_MAX;
    size_t memory = limits->memory_bytes_max != 0 ? limits->memory_bytes_max : LINEAR_MEMORY_BYTES_MAX;
    linear_values_init(&s->values);
    linear_cache_init(&s->visited, memory);
    s->ops = xcalloc(n + 1, sizeof *s->ops);
    s->done = xcalloc(n + 1, sizeof *s->done);
    s->frames = xcalloc(n + 1, sizeof *s->frames);
    s->longest = xcalloc(n + 1, sizeof *s->longest);
    for (size_t i = 0; i < n; i++) {
        s->ops[i] = linear_op_of(events[i], &s->values);
        s->n_known += s->ops[i].known;
    }
    qsort(s->ops, n, sizeof *s->ops, compare_ops);
}

void linear_search_deinit(struct linear_search *s)
{
    linear_values_deinit(&s->values);
    linear_cache_deinit(&s->visited);
    free(s->ops);
    free(s->done);
    free(s->frames);
    free(s->longest);
    *s = (struct linear_search){0};
}

/* ---- Moving ---- */

/* Add operation @i to the set of those done, or remove it. The set's hash is the exclusive or of 128 random
 * bits for each of its operations (Zobrist, 1970): a place costs the same however long the history is. */
static void toggle_done(struct linear_search *s, uint32_t i)
{
    s->done[i] = !s->done[i];
    if (i < s->n_known) {
        s->known_left += s->done[i] ? UINT32_MAX : 1;
    }
    for (uint64_t half = 0; half < 2; half++) {
        s->done_hash[half] ^= bytes_hash(bytes_of(&i, sizeof i), half + 1);
    }
}

/* Find out which known operations can come next. False: a remaining one can no longer happen, and is the
 * blocker. */
static bool find_candidates(struct linear_search *s)
{
    struct linear_position *at = &s->at;
    while (at->first < s->n_known && s->done[at->first]) {
        at->first++;
    }
    at->blocker = at->first;
    uint32_t i = at->first;
    for (; i < s->n_known && s->ops[i].start_ns <= s->ops[at->blocker].end_ns; i++) {
        if (!s->done[i] && linear_is_too_late(&at->state, &s->ops[i])) {
            at->blocker = i;
            return false;
        }
        if (!s->done[i] && s->ops[i].end_ns < s->ops[at->blocker].end_ns) {
            at->blocker = i;
        }
    }
    at->end = i;
    return true;
}

/* Keep the order that led here, if it is the longest one, for the explanation. */
static void note_dead_end(struct linear_search *s)
{
    if (s->depth <= s->longest_len) {
        return;
    }
    for (uint32_t i = 0; i < s->depth; i++) {
        s->longest[i] = s->frames[i].op;
    }
    s->longest_len = s->depth;
    s->longest_end = s->at;
}

static void undo_last(struct linear_search *s)
{
    const struct linear_frame *f = &s->frames[--s->depth];
    toggle_done(s, f->op);
    s->at = f->before;
}

static bool is_new_place(struct linear_search *s)
{
    struct linear_place place = {
        .done = {s->done_hash[0] | 1, s->done_hash[1]}, /* not 0, see linear_cache.h */
        .version = s->at.state.version,
        .value = s->at.state.value,
        .exact = s->at.state.exact};
    enum linear_cache_answer answer = linear_cache_add(&s->visited, &place);
    s->full = s->full || answer == LINEAR_CACHE_FULL;
    return answer == LINEAR_CACHE_ADDED;
}

/* Do operation @i, which leaves @after. False: that leads nowhere, or to a place visited before, and is
 * undone. */
static bool do_next(struct linear_search *s, uint32_t i, bool no_choice, const struct linear_state *after)
{
    s->frames[s->depth++] = (struct linear_frame){.op = i, .no_choice = no_choice, .before = s->at};
    toggle_done(s, i);
    s->at.state = *after;
    if (!find_candidates(s)) {
        note_dead_end(s);
    } else if (is_new_place(s)) {
        return true;
    }
    undo_last(s);
    return false;
}

/* Can operation @i come next? Then it leaves @after. */
static bool can_be_next(struct linear_search *s, uint32_t i, struct linear_state *after)
{
    const struct linear_op *op = &s->ops[i];
    if (s->done[i] || op->start_ns > s->ops[s->at.blocker].end_ns) {
        return false;
    }
    uint32_t unknown_done = s->depth - (s->n_known - s->known_left);
    if (!op->known && unknown_done >= s->unknown_max) {
        return false;
    }
    if (i > s->n_known && !s->done[i - 1] && compare_requests(s->ops[i - 1].event, op->event) == 0) {
        return false; /* the one that started first comes first */
    }
    s->steps++;
    return linear_step(&s->values, &s->at.state, op, after);
}

/* Find a known operation that can come next without changing the state. None: s->n. */
static uint32_t find_free(struct linear_search *s)
{
    const struct linear_state *now = &s->at.state;
    for (uint32_t i = s->at.first; i < s->at.end; i++) {
        struct linear_state after;
        if (can_be_next(s, i, &after) && after.value == now->value && after.exact == now->exact &&
            after.version == now->version) {
            return i;
        }
    }
    return s->n;
}

/* Behind the known candidates come the unknown operations. */
static uint32_t skip_to_candidate(const struct linear_search *s, uint32_t i)
{
    return i == s->at.end ? s->n_known : i;
}

/* Do one of the candidates from number @from on. */
static bool do_any(struct linear_search *s, uint32_t from)
{
    for (uint32_t i = skip_to_candidate(s, from); i < s->n; i = skip_to_candidate(s, i + 1)) {
        struct linear_state after;
        if (can_be_next(s, i, &after) && do_next(s, i, false, &after)) {
            return true;
        }
    }
    return false;
}

static bool go_forward(struct linear_search *s)
{
    uint32_t free_op = find_free(s);
    if (free_op < s->n) {
        return do_next(s, free_op, true, &s->at.state);
    }
    return do_any(s, s->at.first);
}

/* Go back to the last place where another operation can come next, and do that one. */
static bool go_back(struct linear_search *s)
{
    note_dead_end(s);
    while (s->depth > 0 && !s->full) {
        struct linear_frame last = s->frames[s->depth - 1];
        undo_last(s);
        if (!last.no_choice && do_any(s, last.op + 1)) {
            return true;
        }
    }
    return false;
}

enum linear_status linear_search_run(struct linear_search *s)
{
    s->known_left = s->n_known;
    bool possible = find_candidates(s);
    s->longest_end = s->at;
    while (possible && s->known_left > 0) {
        possible = go_forward(s) || go_back(s);
        if (s->full || s->steps > s->steps_max) {
            return LINEAR_TOO_HARD;
        }
    }
    return possible ? LINEAR_LINEARIZABLE : LINEAR_NOT_LINEARIZABLE;
}
