/* Load over wbcache's client protocol, on the loop of load.h.
 *
 * Each client keeps `pipeline` requests in flight and has its own connection to each node that it needs. A
 * request goes to the leader of its key's group, and follows redirects. After NOT_LEADER, UNAVAILABLE or
 * SHUTTING_DOWN, the request is retried until its deadline; its latency counts from the first try.
 *
 * Like a handle of libwbcache with its defaults, each client opens a session with each group, and numbers its
 * writes, so the nodes do the work of "exactly once". Unlike libwbcache, a client does not repeat a write
 * whose connection broke. Such a write is counted as unknown. */
#ifndef WB_TOOLS_WBBENCH_NATIVE_LOAD_H
#define WB_TOOLS_WBBENCH_NATIVE_LOAD_H

#include "tools/bench/wbbench/histogram.h"
#include "tools/bench/wbbench/keys.h"
#include "tools/bench/wbbench/load.h"

enum { NATIVE_STATUSES = 32 };

struct native_options {
    struct load_options common;
    double ratio; /* the share of reads, 0 to 1 */
    enum keys_distribution distribution;
    double theta;      /* the skew of KEYS_ZIPF */
    unsigned seconds;  /* stop after this time; 0: no limit */
    uint64_t requests; /* stop after this many requests; 0: no limit */
    unsigned deadline_ms;
    unsigned expire_ms; /* of the keys that are written; 0: never */
    bool no_sessions;
};

struct native_result {
    uint64_t elapsed_ns; /* from the first request to the last OK; at least `seconds` if that time ran out */
    struct histogram reads;  /* latencies in ns of successful reads, including misses */
    struct histogram writes; /* latencies in ns of successful writes */
    uint64_t misses;         /* reads that found no key */
    uint64_t unknown;        /* writes that were answered UNKNOWN, or whose connection broke */
    /* reads whose connection broke, and requests with no answer long after the deadline. */
    uint64_t unanswered;
    /* Failed requests by status; the last element also counts all higher statuses. A request that was retried
     * until its deadline counts under the status of its last try. */
    uint64_t errors[NATIVE_STATUSES];
    uint64_t redirects;
    uint64_t retries;
    uint64_t reconnects;       /* connections that broke */
    uint64_t longest_pause_ns; /* between two successful answers */
    char last_error[256];      /* the text of the last error from a node, or "" */
};

/* Run the load and overwrite @out. Blocks. Returns false, with @errmsg, if the leaders were not found. */
bool native_load_run(
    const struct native_options *options, struct native_result *out, char *errmsg, size_t errmsg_len);

#endif
