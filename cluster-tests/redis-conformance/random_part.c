#include "cluster-tests/redis-conformance/random_part.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/redis-conformance/exchange.h"
#include "cluster-tests/redis-conformance/generator.h"
#include "cluster-tests/redis-conformance/show.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"

enum {
    TAG_CHARS = 64,
    ATTEMPTS_MAX = 8,
    SHRINK_RUNS_MAX = 400,
    SIGNATURE_CHARS = 64,
    PROGRESS_MS = 10 * 1000
};

/* A difference that will be shrunk and shown. Two with the same signature count as one. */
struct found {
    uint64_t number;
    char signature[SIGNATURE_CHARS];
};

struct run {
    const struct random_part *part;
    /* `next` counts even and odd sequences apart */
    atomic_uint_fast64_t next[2], done, replies, restarts;
    atomic_bool stop;
    pthread_mutex_t mutex; /* protects the following members */
    unsigned n_found;
    struct found found[RANDOM_SHOWN_MAX];
    bool broken;
    char error[256];
};

/* One thread with its connections to the reference and to each of our nodes. */
struct lane {
    struct run *run;
    unsigned protocol;
    struct router router;
    struct exchange exchanges[ROUTER_NODES_MAX];
    unsigned opened; /* exchanges that are initialised */
    pthread_t thread;
};

/* ---- Lanes ---- */

static void lane_close(struct lane *lane)
{
    for (unsigned i = 0; i < lane->opened; i++) {
        exchange_close(&lane->exchanges[i]);
    }
    lane->opened = 0;
}

static bool lane_open(struct lane *lane, char *error, size_t error_len)
{
    const struct random_part *part = lane->run->part;
    if (!router_ask(&lane->router, part->ours, error, error_len)) {
        return false;
    }
    for (unsigned i = 0; i < lane->router.n; i++) {
        exchange_init(&lane->exchanges[i], part->reference, lane->router.addresses[i], lane->protocol,
            part->is_wbcache);
        lane->exchanges[i].tables = part->tables;
    }
    lane->opened = lane->router.n;
    return true;
}

static uint64_t lane_replies(const struct lane *lane)
{
    uint64_t replies = 0;
    for (unsigned i = 0; i < lane->opened; i++) {
        replies += lane->exchanges[i].replies;
    }
    return replies;
}

static unsigned sequence_options(const struct random_part *part)
{
    return (part->plain ? GENERATOR_PLAIN : 0) | (part->tables != NULL ? GENERATOR_MAPPED : 0);
}

/* Run one sequence, and again with other keys as long as its group has no stable leader. @kept tells for each
 * step whether it is run; NULL: all are. *@attempt numbers the keys. */
static enum exchange_result run_sequence(struct lane *lane, uint64_t number, unsigned *attempt,
    const bool *kept, struct steps *steps, struct exchange_difference *d)
{
    struct run *run = lane->run;
    enum exchange_result result = EXCHANGE_UNSETTLED;
    for (unsigned i = 0; i < ATTEMPTS_MAX && result == EXCHANGE_UNSETTLED; i++) {
        char tag[TAG_CHARS];
        const char *brackets = run->part->plain ? "()" : "{}";
        snprintf(tag, sizeof tag, "%c%08" PRIx32 ".%" PRIu64 ".%u%c", brackets[0], run->part->run_id, number,
            (*attempt)++, brackets[1]);
        *steps = (struct steps){.arena = steps->arena};
        generator_sequence(run->part->seed, number, tag, sequence_options(run->part), steps);
        uint32_t n = 0;
        for (uint32_t j = 0; j < steps->n; j++) {
            steps->list[j].wait = steps->list[j].wait || run->part->lockstep;
            if (kept == NULL || kept[j]) {
                steps->list[n++] = steps->list[j];
            }
        }
        steps->n = n;
        if (lane->opened == 0 && !lane_open(lane, d->error, sizeof d->error)) {
            return EXCHANGE_BROKEN;
        }
        unsigned node = router_node(&lane->router, bytes_from_text(tag));
        result = exchange_run(&lane->exchanges[node], steps->list, steps->n, d);
        if (result != EXCHANGE_SAME) {
            atomic_fetch_add(&run->replies, lane_replies(lane));
            lane_close(lane);
        }
        if (result == EXCHANGE_UNSETTLED) {
            atomic_fetch_add(&run->restarts, 1);
            /* one lane at a time, so that they do not overload a new leader */
            pthread_mutex_lock(&run->mutex);
            nanosleep(&(const struct timespec){.tv_nsec = 100 * 1000 * 1000}, NULL);
            pthread_mutex_unlock(&run->mutex);
        }
    }
    return result;
}

/* ---- Differences found ---- */

/* Make a signature of the command's name and the beginnings of both replies. */
static void make_signature(
    char out[SIGNATURE_CHARS], const struct step *step, const struct exchange_difference *d)
{
    size_t expected = d->expected.len < 12 ? d->expected.len : 12, got = d->got.len < 12 ? d->got.len : 12;
    snprintf(out, SIGNATURE_CHARS, "%.*s %.*s %.*s", (int)(step->args[0].len < 14 ? step->args[0].len : 14),
        (const char *)step->args[0].data, (int)expected, (const char *)d->expected.data, (int)got,
        (const char *)d->got.data);
}

static void record_difference(
    struct run *run, uint64_t number, const struct step *step, const struct exchange_difference *d)
{
    char signature[SIGNATURE_CHARS];
    make_signature(signature, step, d);
    pthread_mutex_lock(&run->mutex);
    bool known = run->n_found >= run->part->shown_max;
    for (unsigned i = 0; i < run->n_found && !known; i++) {
        known = strcmp(run->found[i].signature, signature) == 0;
    }
    if (!known) {
        struct found *f = &run->found[run->n_found++];
        f->number = number;
        memcpy(f->signature, signature, sizeof signature);
        if (run->n_found == run->part->shown_max) {
            atomic_store(&run->stop, true);
        }
    }
    pthread_mutex_unlock(&run->mutex);
}

static void record_failure(
    struct run *run, uint64_t number, const struct steps *steps, const struct exchange_difference *d)
{
    pthread_mutex_lock(&run->mutex);
    if (!run->broken) {
        run->broken = true;
        snprintf(run->error, sizeof run->error, "sequence %" PRIu64 ": %s", number,
            d->error[0] == '\0' ? "its group has no stable leader" : d->error);
        show("%s", run->error);
        show_conversation(steps, d->step);
        if (d->expected.len > 0) {
            show_reply("the reference said", buf_bytes(&d->expected));
        }
    }
    pthread_mutex_unlock(&run->mutex);
    atomic_store(&run->stop, true);
}

/* Get the next sequence with this lane's protocol. Returns false if there is none. */
static bool next_sequence(struct lane *lane, uint64_t *number)
{
    const struct random_part *part = lane->run->part;
    unsigned parity = lane->protocol == generator_protocol(0) ? 0 : 1;
    uint64_t first = part->first + (part->first % 2 != parity);
    *number = first + 2 * atomic_fetch_add(&lane->run->next[parity], 1);
    return *number < part->first + part->count && !atomic_load(&lane->run->stop);
}

static void *lane_main(void *data)
{
    struct lane *lane = data;
    struct arena arena;
    arena_init(&arena);
    uint64_t number;
    while (next_sequence(lane, &number)) {
        struct exchange_difference d;
        exchange_difference_init(&d);
        struct steps steps = {.arena = &arena};
        unsigned attempt = 0;
        enum exchange_result result = run_sequence(lane, number, &attempt, NULL, &steps, &d);
        if (result == EXCHANGE_DIFFERS) {
            record_difference(lane->run, number, &steps.list[d.step], &d);
        } else if (result != EXCHANGE_SAME) {
            record_failure(lane->run, number, &steps, &d);
        }
        atomic_fetch_add(&lane->run->done, 1);
        exchange_difference_deinit(&d);
        arena_reset(&arena);
    }
    atomic_fetch_add(&lane->run->replies, lane_replies(lane));
    lane_close(lane);
    arena_deinit(&arena);
    return NULL;
}

/* ---- Shrinking a difference ---- */

/* Return whether the sequence still differs with only the steps in @kept. The last steps always run, to
 * delete the keys. */
static bool still_differs(struct lane *lane, uint64_t number, unsigned *attempt, const bool *kept)
{
    struct arena arena;
    arena_init(&arena);
    struct steps steps = {.arena = &arena};
    struct exchange_difference d;
    exchange_difference_init(&d);
    enum exchange_result result = run_sequence(lane, number, attempt, kept, &steps, &d);
    exchange_difference_deinit(&d);
    arena_deinit(&arena);
    return result == EXCHANGE_DIFFERS;
}

/* Remove ranges of steps, each half as long as the last, as long as the others still differ. A random reply
 * is compared with the reply before it, so both steps are removed together. */
static void shrink(struct lane *lane, uint64_t number, unsigned *attempt, const struct steps *all, bool *kept)
{
    const uint32_t n = all->n - generator_tail();
    unsigned runs = 0;
    for (uint32_t size = n / 2 > 0 ? n / 2 : 1; size > 0; size = size == 1 ? 0 : size / 2) {
        for (uint32_t from = 0; from < n && runs < SHRINK_RUNS_MAX; from += size) {
            bool before[256];
            uint32_t to = from + size < n ? from + size : n;
            memcpy(before, kept, all->n * sizeof *kept);
            bool changed = false;
            for (uint32_t i = from; i < to; i++) {
                changed = changed || kept[i];
                kept[i] = false;
                if (i + 1 < n && all->list[i + 1].compare == COMPARE_DRAWN) {
                    kept[i + 1] = false;
                }
            }
            if (changed) {
                runs++;
                if (!still_differs(lane, number, attempt, kept)) {
                    memcpy(kept, before, all->n * sizeof *kept);
                }
            }
        }
    }
}

static void show_difference(struct run *run, const struct found *f)
{
    struct lane lane = {.run = run, .protocol = generator_protocol(f->number)};
    struct arena arena;
    arena_init(&arena);
    struct steps all = {.arena = &arena}, steps = {.arena = &arena};
    generator_sequence(run->part->seed, f->number, "{t}", sequence_options(run->part), &all);
    bool kept[256];
    CHECK(all.n <= sizeof kept);
    memset(kept, true, sizeof kept);
    unsigned attempt = 1000; /* for new keys, in case old ones were left behind */
    if (still_differs(&lane, f->number, &attempt, kept)) {
        shrink(&lane, f->number, &attempt, &all, kept);
    } else {
        show("sequence %" PRIu64 " differed once, but not when it was repeated", f->number);
    }
    struct exchange_difference d;
    exchange_difference_init(&d);
    enum exchange_result result = run_sequence(&lane, f->number, &attempt, kept, &steps, &d);
    show("DIFFERENT in RESP%u: sequence %" PRIu64 "; again with: %s%s --seed %" PRIu64 " --sequence %" PRIu64,
        lane.protocol, f->number, run->part->replay, run->part->lockstep ? " --lockstep" : "",
        run->part->seed, f->number);
    if (result == EXCHANGE_DIFFERS) {
        show_conversation(&steps, d.step);
        show_reply("expected", buf_bytes(&d.expected));
        show_reply("got     ", buf_bytes(&d.got));
    } else {
        show("  first seen as: %s", f->signature);
    }
    lane_close(&lane);
    exchange_difference_deinit(&d);
    arena_deinit(&arena);
}

/* ---- Running all sequences ---- */

static void watch_progress(struct run *run, struct lane *lanes)
{
    /* While one lane is joined, print how far all are. */
    for (unsigned i = 0; i < run->part->lanes; i++) {
        for (;;) {
            struct timespec until;
            clock_gettime(CLOCK_REALTIME, &until);
            until.tv_sec += PROGRESS_MS / 1000;
            if (pthread_timedjoin_np(lanes[i].thread, NULL, &until) == 0) {
                break;
            }
            show("  %" PRIu64 " sequences", (uint64_t)atomic_load(&run->done));
        }
    }
}

struct random_result random_part_run(const struct random_part *part)
{
    struct run *run = xcalloc(1, sizeof *run);
    run->part = part;
    pthread_mutex_init(&run->mutex, NULL);
    struct lane *lanes = xcalloc(part->lanes, sizeof *lanes);
    for (unsigned i = 0; i < part->lanes; i++) {
        lanes[i].run = run;
        lanes[i].protocol = generator_protocol(part->first + i);
        CHECK(pthread_create(&lanes[i].thread, NULL, lane_main, &lanes[i]) == 0);
    }
    watch_progress(run, lanes);
    for (unsigned i = 0; i < run->n_found && !run->broken; i++) {
        show_difference(run, &run->found[i]);
    }
    struct random_result result = {
        .sequences = atomic_load(&run->done),
        .replies = atomic_load(&run->replies),
        .restarts = atomic_load(&run->restarts),
        .differences = run->n_found,
        .broken = run->broken,
    };
    pthread_mutex_destroy(&run->mutex);
    free(lanes);
    free(run);
    return result;
}
