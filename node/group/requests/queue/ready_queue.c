#include "node/group/requests/queue/ready_queue.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"

enum {
    /* This much work takes some milliseconds. For scale: walking the largest hash takes 0.5 ms. */
    TURN_WORK_MAX_BYTES = 8 * 1024 * 1024,
    EXPENSIVE_WORK_BYTES = 64 * 1024, /* a request with this much work marks its connection as expensive */
    EXPENSIVE_TURNS = 64,             /* after this many turns all connections count as cheap again */
};

void ready_queue_init(struct ready_queue *q)
{
    *q = (struct ready_queue){0};
    list_init(&q->requests);
    list_init(&q->expensive);
}

static struct group_request *request_of_link(const struct list *link)
{
    return list_entry((uintptr_t)link, struct group_request, link);
}

/* Return the word of expensive_connections, and in *@bit the bit, for the connection @conn_id. */
static uint64_t *expensive_word(struct ready_queue *q, uint64_t conn_id, uint64_t *bit)
{
    uint64_t hash = conn_id * UINT64_C(0x9e3779b97f4a7c15);
    *bit = UINT64_C(1) << (hash >> 58);
    return &q->expensive_connections[(hash >> 48) % READY_EXPENSIVE_WORDS];
}

static bool connection_is_expensive(struct ready_queue *q, uint64_t conn_id)
{
    uint64_t bit;
    const uint64_t *word = expensive_word(q, conn_id, &bit);
    return (*word & bit) != 0;
}

static void mark_connection_expensive(struct ready_queue *q, uint64_t conn_id)
{
    uint64_t bit;
    uint64_t *word = expensive_word(q, conn_id, &bit);
    *word |= bit;
}

/* ---- Requests that come back from a load ---- */

static int compare_request_numbers(const void *a, const void *b)
{
    uint64_t one = (*(const struct group_request *const *)a)->progress.number;
    uint64_t two = (*(const struct group_request *const *)b)->progress.number;
    return (one > two) - (one < two);
}

static void sort_by_arrival(struct list *requests)
{
    size_t n = 0;
    list_for_each (it, next, requests) {
        n++;
    }
    if (n < 2) {
        return;
    }
    struct group_request **sorted = xmalloc(n * sizeof(struct group_request *));
    for (size_t i = 0; i < n; i++) {
        sorted[i] = request_of_link(list_pop_front(requests));
    }
    qsort(sorted, n, sizeof(struct group_request *), compare_request_numbers);
    for (size_t i = 0; i < n; i++) {
        list_push_back(requests, &sorted[i]->link);
    }
    free(sorted);
}

void ready_queue_merge(struct ready_queue *q, struct list *requests)
{
    list_for_each (it, next, requests) {
        if (connection_is_expensive(q, request_of_link(it)->conn_id)) {
            list_splice_front(&q->requests, &q->expensive); /* its later requests may be in that list */
        }
    }
    sort_by_arrival(requests);
    struct list *place = q->requests.next;
    while (!list_empty(requests)) {
        struct group_request *r = request_of_link(list_pop_front(requests));
        while (place != &q->requests && request_of_link(place)->progress.number < r->progress.number) {
            place = place->next;
        }
        if (list_empty(&r->blocking)) {
            list_insert_before(&r->link, place);
        } else { /* a blocker goes last: later requests wait for it anyway, and earlier ones must run first */
            list_push_back(&q->requests, &r->link);
        }
    }
}

/* ---- One turn ---- */

struct ready_turn {
    struct ready_queue *queue;
    const struct state *state;
    ready_evaluate *evaluate;
    void *data;
    uint32_t prefetched; /* requests at the front of the list whose entries were prefetched */
};

/* Prefetch the key entries for the requests at the front of @requests. Returns how many requests that
 * covers. */
static uint32_t prefetch_keys(const struct state *state, const struct list *requests)
{
    struct bytes keys[STATE_FETCH_MAX];
    uint32_t n = 0, covered = 0;
    for (const struct list *it = requests->next; it != requests; it = it->next, covered++) {
        const struct group_request *r = request_of_link(it);
        bool has_keys = r->op == GROUP_READ || r->op == GROUP_UPDATE || r->op == GROUP_TRANSACTION;
        uint32_t asked = has_keys ? r->n : 0;
        if (n + asked > STATE_FETCH_MAX && covered > 0) {
            break;
        }
        for (uint32_t i = 0; i < asked && n < STATE_FETCH_MAX; i++) {
            keys[n++] = request_key(r, i);
        }
    }
    state_fetch(state, keys, n);
    return covered;
}

/* Evaluate the first of @requests. False: there was no room in the log, and it stays the first. */
static bool evaluate_first(struct ready_turn *turn, struct list *requests)
{
    struct ready_queue *q = turn->queue;
    if (turn->prefetched == 0) {
        turn->prefetched = prefetch_keys(turn->state, requests);
    }
    turn->prefetched--;
    struct group_request *r = request_of_link(list_pop_front(requests));
    uint64_t conn_id = r->conn_id; /* the evaluation may finish and free @r */
    uint64_t work_before = q->turn_work;
    if (turn->evaluate(turn->data, r) == NO_ROOM) {
        list_push_front(requests, &r->link);
        return false;
    }
    if (q->turn_work - work_before >= EXPENSIVE_WORK_BYTES) {
        mark_connection_expensive(q, conn_id);
    }
    return true;
}

void ready_queue_run(struct ready_queue *q, struct group_context *g, ready_evaluate *evaluate, void *data)
{
    q->turn_work = 0;
    if (!ready_queue_is_empty(q) && ++q->turns % EXPENSIVE_TURNS == 0) {
        memset(q->expensive_connections, 0, sizeof q->expensive_connections);
        list_splice_front(&q->requests, &q->expensive);
    }
    if (q->is_out_of_order) {
        q->is_out_of_order = false;
        sort_by_arrival(&q->requests);
    }
    /* A request that becomes ready during this turn is evaluated in the next one. */
    struct list now;
    list_init(&now);
    list_splice_back(&now, &q->requests);

    struct ready_turn turn = {.queue = q, .state = &g->state, .evaluate = evaluate, .data = data};
    bool room = true;
    while (room && q->turn_work < TURN_WORK_MAX_BYTES && !list_empty(&now)) {
        if (connection_is_expensive(q, request_of_link(now.next)->conn_id)) {
            list_push_back(&q->expensive, list_pop_front(&now));
        } else {
            room = evaluate_first(&turn, &now);
        }
    }
    /* At least one expensive request runs in each turn, however much work the cheap ones were. */
    turn.prefetched = 0;
    while (room && !list_empty(&q->expensive)) {
        room = evaluate_first(&turn, &q->expensive);
        if (q->turn_work >= TURN_WORK_MAX_BYTES) {
            break;
        }
    }
    if (q->turn_work >= TURN_WORK_MAX_BYTES && !(list_empty(&now) && list_empty(&q->expensive))) {
        group_wake_at(g, g->now_ms);
    }
    list_splice_front(&q->requests, &now);
}
