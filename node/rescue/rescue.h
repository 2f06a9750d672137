/* wbnode --rescue: write to PostgreSQL what the data folders of a cluster that cannot run any more have, and
 * PostgreSQL lacks. It needs no peers. See docs/rescue.md. A shell: it blocks, and prints. */
#ifndef WB_NODE_RESCUE_H
#define WB_NODE_RESCUE_H

#include "flush/pg/flush/pg_flusher.h"
#include "node/group/group.h"

enum { RESCUE_EXIT_KEYS_LEFT = 4 };

struct rescue_config {
    char *const *folders; /* at least one, at most LIMIT_NODES */
    unsigned n_folders;
    bool dry_run;
    struct group_config group;        /* as a node has it for group 0 */
    struct pg_flusher_config flusher; /* likewise, without slots */
    unsigned connections;
};

/* Returns the exit status. */
int rescue_run(const struct rescue_config *config);

#endif
