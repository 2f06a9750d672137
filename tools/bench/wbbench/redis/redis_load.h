/* Load for any server that speaks the Redis protocol (RESP2), on the loop of load.h.
 *
 * A client sends a burst of `pipeline` commands in one write, and the next burst when all commands have been
 * answered, as the benchmarks of Redis and Valkey do. Against a cluster, the clients are assigned to the
 * masters round robin, and each client draws only keys of its master's slots. A MOVED error is counted and
 * followed, and the load asks for the slots again. Any other error is counted. A broken connection ends the
 * run, because this benchmark is meant for healthy servers. */
#ifndef WB_TOOLS_WBBENCH_REDIS_LOAD_H
#define WB_TOOLS_WBBENCH_REDIS_LOAD_H

#include "tools/bench/wbbench/histogram.h"
#include "tools/bench/wbbench/load.h"

enum redis_command { REDIS_SET, REDIS_GET, REDIS_EVAL, REDIS_SEND };

/* Whether and when to send WAITAOF 1 1. With WAITAOF, a SET counts as done when the WAITAOF is answered. */
enum redis_wait {
    REDIS_WAIT_NONE,
    REDIS_WAIT_EACH,  /* after each SET, in the same write */
    REDIS_WAIT_BURST, /* once after all SETs of a burst, in the same write */
    REDIS_WAIT_AFTER, /* once for a burst, in a separate write when all its SETs are answered */
};

enum { REDIS_KINDS = 8, REDIS_KIND_PIDS = LIMIT_NODES, REDIS_WORDS = 16, REDIS_WORD_BYTES = 32 };

/* One --cpu option: processes whose processor time, with their children's, is reported under one name. */
struct redis_kind {
    char name[REDIS_WORD_BYTES];
    int pids[REDIS_KIND_PIDS];
    unsigned n;
};

struct redis_options {
    struct load_options common; /* without `cluster`, common.nodes must name exactly one server */
    bool cluster;
    enum redis_command command;
    const char *send;     /* the words of REDIS_SEND; exactly one of them is <key> */
    enum redis_wait wait; /* only for writes, and not with `cluster` */
    bool each_key_once;   /* use each key once, instead of random keys for some time; nothing is timed */
    bool distinct;        /* scatter the keys, and repeat none before all have been used */
    uint64_t requests;    /* if not 0, this many operations instead of the next two times */
    unsigned warm_up_seconds;
    unsigned seconds;
    struct redis_kind kinds[REDIS_KINDS];
    unsigned n_kinds;
};

struct redis_word {
    char word[REDIS_WORD_BYTES];
    uint64_t count;
};

struct redis_result {
    unsigned masters; /* how many servers shared the load at the end */
    /* Of the whole run, including the warm-up: */
    uint64_t total;  /* successful operations */
    uint64_t misses; /* replies that were null or an empty array; they are part of the total */
    uint64_t moved;
    /* Errors, counted by the first word of their text. Failures that wbbench detects itself have a name in
     * parentheses. An empty word ends the list. The last element, "(others)", counts all further words. */
    struct redis_word errors[REDIS_WORDS];
    char last_error[256];
    /* Of the measured time only: */
    uint64_t elapsed_ns;
    struct histogram ok;       /* latencies in ns, from sending a burst to each operation's answer */
    uint64_t longest_pause_ns; /* between two successful answers */
    /* Processor seconds of wbbench itself and of each --cpu option; negative if unknown. */
    double generator_seconds;
    double kind_seconds[REDIS_KINDS];
};

/* Run the load and overwrite @out. Blocks. Returns false, with @errmsg, if the clients were never started. */
bool redis_load_run(
    const struct redis_options *options, struct redis_result *out, char *errmsg, size_t errmsg_len);
/* Return the next word of *@text, and move *@text behind it. Blanks separate words. Empty at the end. */
struct bytes redis_next_word(const char **text);
/* Whether any error was counted. */
bool redis_result_failed(const struct redis_result *r);

#endif
