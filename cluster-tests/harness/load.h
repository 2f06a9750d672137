/* Threads that write through libwbcache, each with its own handle, and record every outcome in a ledger.
 * Threading: call from one thread. */
#ifndef WB_CLUSTER_TESTS_LOAD_H
#define WB_CLUSTER_TESTS_LOAD_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster-tests/harness/ledger.h"

enum { LOAD_THREADS_MAX = 64, LOAD_GROUPS_MAX = 48 };

struct load_config {
    const char *cluster;   /* addresses; borrowed until load_stop */
    struct ledger *ledger; /* borrowed until load_stop */
    unsigned groups;       /* of the cluster; if it will scale, its final number */
    unsigned born; /* not 0: the groups at birth, so that the load numbers its groups as the cluster does */
    unsigned threads;  /* 0: 2 for each group */
    unsigned pipeline; /* writes in progress for each thread; 0 or 1: blocking calls */
    bool shared_keys;  /* each thread writes all keys; else thread t writes its share of group t % groups */
    unsigned value_bytes;       /* 0: LEDGER_VALUE_BYTES_MIN */
    unsigned deadline_ms;       /* of each write; 0: 3000 */
    unsigned writes_per_second; /* by all threads together; 0: as fast as possible */
    /* Borrowed until load_stop; may be NULL. */
    const struct wbcache_settings *settings;
};

struct load_numbers {
    uint64_t acknowledged;
    uint64_t unknown;
    uint64_t refused;
    uint64_t latency_max_ms; /* of an acknowledged write, since load_watch_gaps */
    char error[160];         /* of the newest write that failed */
};

struct load;

/* For writes_per_second, where the load only accompanies the faults: @full if WBCACHE_TEST_FULL_LOAD is set,
 * as in tools/check --long; else at most 400, which costs far less processor time. */
unsigned load_rate(unsigned full);

/* Start writing. Heap object; never NULL. */
struct load *load_start(const struct load_config *config);
/* Wait for the outcome of each write in progress, join the threads and free @l. NULL is allowed. */
struct load_numbers load_stop(struct load *l);

struct load_numbers load_numbers(struct load *l);
/* Wait until @n more writes are acknowledged, to @group or (@group < 0) to each group. False after
 * @timeout_ms. */
bool load_await(struct load *l, int group, uint64_t n, unsigned timeout_ms);

/* Measure from now on the longest time between two acknowledgements, for each group. */
void load_watch_gaps(struct load *l);
/* Return the longest gap of @group since load_watch_gaps, up to now. */
uint64_t load_gap_ms(struct load *l, unsigned group);
/* Return the longest gap of any group. */
uint64_t load_longest_gap_ms(struct load *l);

#endif
