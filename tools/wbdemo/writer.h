/* The demonstration's load: pipelined writes through libwbcache, with each outcome recorded in the ledger.
 * Halfway, it runs a shell command, which tools/quickstart uses to kill a leader. */
#ifndef WB_TOOLS_WBDEMO_WRITER_H
#define WB_TOOLS_WBDEMO_WRITER_H

#include <stddef.h>

#include "proto/limits.h"
#include "rpc/client/wbcache.h"
#include "tools/wbdemo/ledger.h"

struct writer_options {
    const char *cluster;
    uint64_t writes;
    const char *at_half; /* the shell command, or NULL; $WBDEMO_NODE is the leader of group 0 */
};

struct writer_report {
    uint64_t acknowledged;
    uint64_t unknown;
    uint64_t refused; /* writes that were certainly not executed */
    uint64_t elapsed_ms;
    uint32_t group_count;
    uint64_t node;          /* the command's $WBDEMO_NODE; 0 if no command was run */
    bool led[LIMIT_GROUPS]; /* the groups that this node led at that time */
    /* each group's longest gap between acknowledgements after the command */
    uint64_t pause_ms[LIMIT_GROUPS];
    int command_status;     /* from waitpid; -1 if the command could not be started */
    char last_refusal[256]; /* "" when none */
};

/* Do all writes and record them in @ledger. Blocks. Returns false, with @errmsg, if the cluster cannot be
 * used at all. */
bool writer_run(const struct writer_options *options, struct ledger *ledger, struct writer_report *out,
    char *errmsg, size_t errmsg_len);

#endif
