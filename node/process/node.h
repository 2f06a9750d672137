/* One node on one loop: its groups and their replicas, the ports for clients, the database connections. */
#ifndef WB_NODE_NODE_H
#define WB_NODE_NODE_H

#include <uv.h>

#include "node/config/config.h"
#include "proto/base/log.h"
#include "proto/base/status.h"
#include "proto/limits.h"
#include "proto/servers.h"

struct stored_nodes;
struct node;

/* See wbnode --help. */
struct node_flags {
    bool adopt;      /* the bare flag */
    bool adopts_one; /* --adopt=ID */
    uint8_t adopt_id[CLUSTER_ID_BYTES];
    const uint8_t *new_cluster_id; /* as in struct group_config */
    bool accept_loss;
    const struct stored_nodes *copy; /* the list of members from join.h; borrowed during the start */
};

/* Start a node on @loop. On return the node accepts clients, but may not lead any group yet. @config and
 * @logger are borrowed until the node is freed. On failure, @errmsg has the cause and what to do; the caller
 * must then run the loop once more, to close the remaining handles. */
enum status node_start(uv_loop_t *loop, const struct config *config, struct node_flags flags,
    const struct logger *logger, struct node **out, char *errmsg, size_t len);

/* Run wbnode --rescue on @folders, or on the data folder if there are none. Returns the exit status. */
int node_rescue(const struct config *config, char *const *folders, unsigned n_folders, bool dry_run,
    struct server_id use_server);

/* Say that this node was removed from the cluster, and end the process with status 3. */
_Noreturn void node_exit_removed(const struct logger *logger);

/* Read the configuration file again, and log the result. Must not be called after node_stop. */
void node_reload(struct node *node);

/* Hand leadership over, answer pending requests, close everything and free the node; then nothing keeps the
 * loop running. After a second call, ports that are not closing yet will close without waiting for clients to
 * read their replies. */
void node_stop(struct node *node);

#endif
