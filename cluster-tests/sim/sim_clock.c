#include "cluster-tests/sim/sim_clock.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/bytes.h"

void sim_clock_init(struct sim_clock *c, uint64_t seed)
{
    *c = (struct sim_clock){.seed = seed};
}

void sim_clock_deinit(struct sim_clock *c)
{
    free(c->heap);
}

void sim_process_init(struct sim_process *g, void *owner)
{
    g->paused = false;
    g->owner = owner;
    list_init(&g->stalled);
}

void sim_process_pause(struct sim_process *g)
{
    g->paused = true;
}

static bool event_is_before(const struct sim_event *a, const struct sim_event *b)
{
    return a->at_us != b->at_us ? a->at_us < b->at_us : a->sequence < b->sequence;
}

static void heap_place(struct sim_clock *c, struct sim_event *event, size_t position)
{
    c->heap[position - 1] = event;
    event->position = position;
}

static void heap_rise(struct sim_clock *c, struct sim_event *event, size_t position)
{
    while (position > 1 && event_is_before(event, c->heap[position / 2 - 1])) {
        heap_place(c, c->heap[position / 2 - 1], position);
        position /= 2;
    }
    heap_place(c, event, position);
}

static void heap_sink(struct sim_clock *c, struct sim_event *event, size_t position)
{
    for (size_t child; (child = 2 * position) <= c->n; position = child) {
        if (child < c->n && event_is_before(c->heap[child], c->heap[child - 1])) {
            child++;
        }
        if (event_is_before(event, c->heap[child - 1])) {
            break;
        }
        heap_place(c, c->heap[child - 1], position);
    }
    heap_place(c, event, position);
}

static void heap_insert(struct sim_clock *c, struct sim_event *event)
{
    if (c->n == c->capacity) {
        c->capacity = c->capacity == 0 ? 256 : 2 * c->capacity;
        c->heap = xrealloc(c->heap, c->capacity * sizeof *c->heap);
    }
    c->n++;
    heap_rise(c, event, c->n);
}

static void heap_remove(struct sim_clock *c, struct sim_event *event)
{
    size_t position = event->position;
    struct sim_event *last = c->heap[--c->n];
    event->position = 0;
    if (last == event) {
        return;
    }
    if (position > 1 && event_is_before(last, c->heap[position / 2 - 1])) {
        heap_rise(c, last, position);
    } else {
        heap_sink(c, last, position);
    }
}

void sim_process_resume(struct sim_clock *c, struct sim_process *g)
{
    g->paused = false;
    for (struct list *link; (link = list_pop_front(&g->stalled)) != NULL;) {
        struct sim_event *event = list_entry(link, struct sim_event, link);
        link->next = NULL;
        event->at_us = c->now_us;
        event->sequence = c->sequence++;
        heap_insert(c, event);
    }
}

void sim_schedule(struct sim_clock *c, struct sim_event *event, struct sim_process *process,
    uint64_t delay_us, void (*fire)(struct sim_event *event))
{
    CHECK(!sim_scheduled(event));
    event->at_us = c->now_us + delay_us;
    event->sequence = c->sequence++;
    event->process = process;
    event->fire = fire;
    heap_insert(c, event);
}

void sim_cancel(struct sim_clock *c, struct sim_event *event)
{
    if (event->position != 0) {
        heap_remove(c, event);
    } else if (event->link.next != NULL) {
        list_remove(&event->link);
        event->link.next = NULL;
    }
}

bool sim_step(struct sim_clock *c, struct sim_process **process)
{
    *process = NULL;
    if (c->n == 0) {
        return false;
    }
    struct sim_event *event = c->heap[0];
    heap_remove(c, event);
    CHECK(event->at_us >= c->now_us);
    c->now_us = event->at_us;
    if (event->process != NULL && event->process->paused) {
        list_push_back(&event->process->stalled, &event->link);
        return true;
    }
    *process = event->process;
    event->fire(event);
    c->event_state = 0;
    return true;
}

/* splitmix64. Source: Steele, Lea, Flood, "Fast splittable pseudorandom number generators", 2014. */
static uint64_t stream_next(uint64_t *state)
{
    uint64_t z = (*state += 0x9e3779b97f4a7c15u);
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9u;
    z = (z ^ (z >> 27)) * 0x94d049bb133111ebu;
    return z ^ (z >> 31);
}

void sim_clock_reseed(struct sim_clock *c, uint64_t seed)
{
    c->seed = seed;
    c->event_state = 0;
    memset(c->streams, 0, sizeof c->streams);
}

void sim_clock_seed_event(struct sim_clock *c, uint64_t seed)
{
    c->event_state = stream_next(&seed) | 1;
}

static uint64_t *stream_of_file(struct sim_clock *c, const char *file)
{
    size_t at = (uintptr_t)file % SIM_STREAMS;
    CHECK(file != NULL);
    while (c->streams[at].file != file && c->streams[at].file != NULL) {
        at = (at + 1) % SIM_STREAMS;
    }
    struct sim_stream *stream = &c->streams[at];
    if (stream->file == NULL) {
        uint64_t seed = c->seed;
        seed = bytes_hash(bytes_from_text(strrchr(file, '/')), stream_next(&seed));
        *stream = (struct sim_stream){.file = file, .seed = seed, .state = seed};
    }
    if (stream->begun_us != c->now_us) {
        uint64_t instant = stream->begun_us = c->now_us;
        stream->state = stream->seed ^ stream_next(&instant);
    }
    return &stream->state;
}

uint64_t sim_draw(struct sim_clock *c, const char *file, uint64_t n)
{
    CHECK(n > 0);
    return stream_next(c->event_state != 0 ? &c->event_state : stream_of_file(c, file)) % n;
}
