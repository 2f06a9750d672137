/* The port's view of the node and the cluster. The node fills in struct redis_node_view, which is cached
 * until redis_view_invalidate; this part adds the functions that show connections and keys. It also runs
 * local commands, which see nothing but that view, and finds the target of a MOVED redirect. */
#ifndef WB_NODE_REDIS_PORT_VIEW_H
#define WB_NODE_REDIS_PORT_VIEW_H

#include "node/redis_port/commands/command.h"
#include "node/redis_port/conn.h"
#include "node/redis_port/context.h"

struct redis_view {
    /* Set by the owner. */
    struct redis_context *context;
    const struct redis_conns *conns;
    struct redis_stats *stats;
    struct redis_plain_nodes *plain_nodes;
    bool (*kill_scripts)(void *data); /* for SCRIPT KILL; see redis_node_view */
    void *kill_data;

    struct redis_node_view node;
    bool fresh;                        /* `node` is up to date */
    unsigned slot_shift;               /* see redis_node_view */
    const struct user *caller;         /* the user of the local command that is running */
    const struct redis_client *client; /* the client of that command */
};

/* Return the node's view, after filling it in again if it was invalidated. */
const struct redis_node_view *redis_view_get(struct redis_view *view);
void redis_view_invalidate(struct redis_view *view);

/* Run a local command as the current user of its client, and add its work to the turn's budget. */
void redis_view_run_local(struct redis_view *view, struct redis_local_call *call);

/* Return the leader of @group if it is known and is another node, else NULL. */
const struct redis_view_node *redis_view_other_leader(struct redis_view *view, uint32_t group);
/* Compose the error MOVED, which sends a command for @slot to @to, a result of redis_view_other_leader. */
void redis_view_write_moved(
    struct redis_view *view, uint16_t slot, const struct redis_view_node *to, struct resp_writer *w);
/* If another node is known to lead the group of @slot, compose MOVED and return true. The caller must have
 * checked that READONLY does not allow this node to answer. */
bool redis_view_redirect(struct redis_view *view, uint16_t slot, struct resp_writer *w);

#endif
