/* Runs the cases of scripts, each in RESP2 and in RESP3, and compares every reply. */
#ifndef WB_CLUSTER_TESTS_REDIS_SCRIPT_PART_H
#define WB_CLUSTER_TESTS_REDIS_SCRIPT_PART_H

#include "cluster-tests/redis-conformance/router.h"
#include "cluster-tests/redis-conformance/script.h"

struct script_part {
    /* Addresses of the reference, and of Valkey for commands that only it has. NULL: there is none. */
    const char *references[2];
    const char *ours; /* addresses, separated by commas */
    bool is_wbcache;  /* as in struct exchange */
    bool plain;       /* the servers have no cluster mode, and the keys no hash tags */
    uint32_t run_id;  /* so that runs on the same cluster have different tags */
};

struct script_result {
    unsigned cases, differences;
    unsigned left_out; /* cases that need Valkey, which is not there */
    unsigned broken;   /* cases in which a server did not answer; after three the rest is skipped */
    unsigned tags;     /* used so far: each try of a case has its own */
    uint64_t replies;
};

/* Run all cases of @s, show the differences, and add to @result. @name is the script's name for messages. */
void script_part_run(
    const struct script_part *part, const struct script *s, const char *name, struct script_result *result);
/* Show the commands and subcommands that @ours lists in COMMAND and that no script has. Returns their number,
 * or -1 if COMMAND failed. The commands wb.* are not counted, because no reference has them. */
int script_part_missing(const char *ours, const struct script *scripts, unsigned n);

#endif
