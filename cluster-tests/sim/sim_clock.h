/* Virtual time: one queue of events for everything, ordered by time and sequence, and random numbers.
 * Nothing in the simulator uses a real clock or random source, so a seed always gives the same run.
 *
 * Each source file draws from a random stream of its own, so a new draw in one file shifts no other file's.
 * Each stream begins anew at each instant, so an event that is left out shifts no later event's draws.
 *
 * A sim_process is one operating system process. While it is paused its events wait, in their order. */
#ifndef WB_SIM_CLOCK_H
#define WB_SIM_CLOCK_H

#include "proto/base/check.h"
#include "proto/base/list.h"
#include <stdint.h>

struct sim_process {
    bool paused;
    struct list stalled; /* of sim_event.link: due, but the process is stopped */
    void *owner;         /* for the caller of sim_step: which process ran */
};

/* Embedded in its owner's struct. Idle when zeroed. */
struct sim_event {
    uint64_t at_us;
    uint64_t sequence;
    struct sim_process *process;           /* NULL: none */
    void (*fire)(struct sim_event *event); /* called when the event is idle again; may free it */
    size_t position;                       /* in the heap, from 1; 0: none */
    struct list link;                      /* in process->stalled; next is NULL when not there */
};

enum { SIM_STREAMS = 251, SIM_WEIGHT_UNIT = 4 };

struct sim_stream {
    const char *file; /* NULL: the place is free */
    uint64_t seed, state;
    uint64_t begun_us;
};

struct sim_clock {
    uint64_t now_us;
    uint64_t sequence;
    uint64_t seed;
    struct sim_stream streams[SIM_STREAMS];
    uint64_t event_state; /* see sim_clock_seed_event; 0: none */
    struct sim_event **heap;
    size_t n, capacity;
};

void sim_clock_init(struct sim_clock *c, uint64_t seed);
/* Scheduled events are forgotten; their owners free them. */
void sim_clock_deinit(struct sim_clock *c);

void sim_process_init(struct sim_process *g, void *owner);
void sim_process_pause(struct sim_process *g);
/* Events that waited are due now, in their order. */
void sim_process_resume(struct sim_clock *c, struct sim_process *g);

/* @event must be idle. */
void sim_schedule(struct sim_clock *c, struct sim_event *event, struct sim_process *process,
    uint64_t delay_us, void (*fire)(struct sim_event *event));
/* Cancel @event, if it is scheduled. */
void sim_cancel(struct sim_clock *c, struct sim_event *event);
static inline bool sim_scheduled(const struct sim_event *event)
{
    return event->position != 0 || event->link.next != NULL;
}

/* Fire the next event. False when there is none. *@process gets the process that ran, or NULL; no process
 * runs when the event only joined those that wait for a paused one. */
bool sim_step(struct sim_clock *c, struct sim_process **process);

/* ---- Random numbers ---- */

/* Begin the streams of all files anew. */
void sim_clock_reseed(struct sim_clock *c, uint64_t seed);
/* Until the current event ends, let all draws come from a stream with @seed. */
void sim_clock_seed_event(struct sim_clock *c, uint64_t seed);
/* Uniform in [0, n). The address of @file names the stream. */
uint64_t sim_draw(struct sim_clock *c, const char *file, uint64_t n);

/* Uniform in [0, n). */
static inline uint64_t sim_random(struct sim_clock *c, uint64_t n)
{
    static const char file[] = __BASE_FILE__;
    return sim_draw(c, file, n);
}

/* Uniform in [low, high]. */
static inline uint64_t sim_between(struct sim_clock *c, uint64_t low, uint64_t high)
{
    CHECK(low <= high);
    return low + sim_random(c, high - low + 1);
}

static inline bool sim_chance(struct sim_clock *c, unsigned permille)
{
    return sim_random(c, 1000) < permille;
}

/* A weight for this run: often 0, and else from a quarter to four times @usual * SIM_WEIGHT_UNIT. */
static inline unsigned sim_weight(struct sim_clock *c, unsigned usual)
{
    uint64_t die = sim_random(c, 8);
    return die < 5 ? usual << die : 0;
}

/* Draw an index by the @n @weights, which are not all 0. */
static inline unsigned sim_pick(struct sim_clock *c, const unsigned *weights, unsigned n)
{
    uint64_t sum = 0;
    unsigned i = 0;
    for (unsigned k = 0; k < n; k++) {
        sum += weights[k];
    }
    for (uint64_t die = sim_random(c, sum); i + 1 < n && die >= weights[i]; i++) {
        die -= weights[i];
    }
    return i;
}

#endif
