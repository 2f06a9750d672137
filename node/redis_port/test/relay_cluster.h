/* Three Redis ports with one real group, for tests of the relay. The test plays the network and Raft: it
 * decides when frames arrive, when entries commit, who leads, and who knows that. Nodes are numbered from
 * 0. */
#ifndef WB_NODE_RELAY_CLUSTER_H
#define WB_NODE_RELAY_CLUSTER_H

#include "node/redis_port/test/redis_port_test_help.h"

enum { RELAY_NODES = 3, RELAY_LOG_MAX = 4096 };

struct relay_cluster {
    struct redis_bench nodes[RELAY_NODES]; /* each `conn` is one of the plain port */
    unsigned leader;                       /* the true one */
    uint64_t term;
    struct logged *log[RELAY_LOG_MAX]; /* the committed entries */
    unsigned log_n, applied[RELAY_NODES];
    bool outdated[RELAY_NODES]; /* the node takes itself for the leader, and has no lease */
};

/* Node 0 leads, all nodes know it, and all relay connections are open. */
void relay_cluster_init(struct relay_cluster *c);
/* The same, after @prepare has been called for each node while that node leads alone. */
void relay_cluster_init_prepared(struct relay_cluster *c, void (*prepare)(struct redis_bench *b));
void relay_cluster_deinit(struct relay_cluster *c);
void *relay_cluster_connect(struct relay_cluster *c, unsigned node);

/* Deliver the oldest frame that @from has sent to @to as @side. False: there is none. */
bool relay_cluster_deliver(struct relay_cluster *c, unsigned from, unsigned to, enum relay_side side);
/* Commit the leader's @n oldest entries. Only the leader applies them. */
void relay_cluster_commit(struct relay_cluster *c, unsigned n);
/* Let the follower @node apply what is committed. */
void relay_cluster_catch_up(struct relay_cluster *c, unsigned node);
/* Elect @node. The @survivors oldest entries in flight are committed, and the others are lost. Until
 * relay_cluster_inform, no other node knows of the election. */
void relay_cluster_elect(struct relay_cluster *c, unsigned node, unsigned survivors);
void relay_cluster_inform(struct relay_cluster *c, unsigned node);
/* The front sees its connection to the back end. Its frames can still arrive until relay_cluster_reopen. */
void relay_cluster_break(struct relay_cluster *c, unsigned front, unsigned back);
void relay_cluster_reopen(struct relay_cluster *c, unsigned front, unsigned back);

/* Let @ms pass on all nodes, without a turn. */
void relay_cluster_pass(struct relay_cluster *c, uint64_t ms);
/* Run turns and deliver frames, without a commit; the same with commits, and while some time passes. */
void relay_cluster_exchange(struct relay_cluster *c);
void relay_cluster_settle(struct relay_cluster *c);
/* Send a command at @node, settle, and check the reply. */
void relay_cluster_assert(struct relay_cluster *c, unsigned node, const char *words, const char *reply);

#endif
