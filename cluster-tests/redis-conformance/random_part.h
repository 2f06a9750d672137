/* Runs many random sequences in parallel and compares every reply. Differences are shrunk to few steps and
 * shown. */
#ifndef WB_CLUSTER_TESTS_REDIS_RANDOM_PART_H
#define WB_CLUSTER_TESTS_REDIS_RANDOM_PART_H

#include "cluster-tests/redis-conformance/router.h"

enum { RANDOM_SHOWN_MAX = 100 };

struct random_part {
    const char *reference;        /* its address */
    const char *ours;             /* addresses, separated by commas */
    bool is_wbcache;              /* as in struct exchange */
    bool plain;                   /* the servers have no cluster mode, and the keys no hash tags */
    struct mapped_tables *tables; /* if not NULL, the sequences are on their keys */
    uint32_t run_id;              /* so that runs on the same cluster have different tags */
    uint64_t seed;
    uint64_t first, count; /* numbers of the sequences */
    unsigned lanes;        /* threads, each running one sequence at a time */
    /* one command at a time instead of pipelines: shows whether a difference is due to ordering */
    bool lockstep;
    unsigned shown_max; /* stop after this many kinds of differences, at most RANDOM_SHOWN_MAX */
    const char *replay; /* the command that replays a sequence, without "--seed S --sequence N" */
};

struct random_result {
    uint64_t sequences, replies, restarts; /* restarts: restarts because of a lost leader */
    unsigned differences;                  /* kinds of differences shown */
    bool broken;                           /* a server did not answer; the cause was shown */
};

/* Run the sequences. Prints progress and differences to standard output. */
struct random_result random_part_run(const struct random_part *part);

#endif
