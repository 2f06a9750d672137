/* wbnode --rescue: when a cluster cannot run any more, write the unflushed keys in its data folders to
 * PostgreSQL. This needs no peers. See docs/operate/rescue.md. It blocks, and prints its report. */
#ifndef WB_NODE_RESCUE_H
#define WB_NODE_RESCUE_H

#include "flush/pg/flush/pg_flusher.h"
#include "node/group/group.h"

enum { RESCUE_EXIT_KEYS_LEFT = 4 };

struct rescue_config {
    char *const *folders; /* at least one, at most LIMIT_NODES */
    unsigned n_folders;
    bool dry_run;
    struct server_id use_server; /* write to this server, although the cluster has left it; all zero: none */
    struct group_config group;   /* as a node has it for group 0 */
    struct pg_flusher_config flusher; /* as a node has it for group 0, but with `slots` NULL */
    unsigned connections;
};

/* Run the rescue. Returns the exit status: 0, RESCUE_EXIT_KEYS_LEFT, or 1 if it was refused or is not
 * complete. */
int rescue_run(const struct rescue_config *config);

#endif
