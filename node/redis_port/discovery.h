/* Lets clients of the plain port find a node, as with Redis Sentinel: chooses the node that SENTINEL names
 * (the *master*), and tells subscribers when that changes. Each node learns the address of another node's
 * plain port from the first message on that node's relay connection.
 *
 * Any node can serve any key, so a wrong choice only costs a hop. But clients ask several nodes, and close
 * their connections when the answers differ. So all nodes name the leader of group 0.
 *
 * Some clients ask again only when their connection ends. So a node that has lost all leaders closes its
 * connections once, and refuses HELLO. It does so only in a cluster whose clients use Sentinel. */
#ifndef WB_NODE_REDIS_PORT_DISCOVERY_H
#define WB_NODE_REDIS_PORT_DISCOVERY_H

#include "node/redis_port/relay/message.h"
#include "node/redis_port/view.h"

struct redis_discovery {
    struct redis_view *view;
    relay_send_function *send; /* to the back of a node */
    void *data;
    struct redis_plain_nodes nodes;
    bool has_told_use;                 /* the other nodes know of nodes.is_used */
    uint64_t dismissal_ms;             /* when the connections are closed; 0: a leader is known */
    struct redis_plain_node announced; /* the master of the last announcement; its id is 0 before the first */
};

void redis_discovery_init(
    struct redis_discovery *d, struct redis_view *view, relay_send_function *send, void *data);
/* Send this node's address to @node_id, to which a relay connection is open. */
void redis_discovery_greet(const struct redis_discovery *d, uint64_t node_id);
/* Take the RELAY_PLAIN_ADDRESS of @node_id. False: it is malformed. */
bool redis_discovery_receive(struct redis_discovery *d, uint64_t node_id, const struct relay_message *m);
/* The relay connection from @node_id has ended. */
void redis_discovery_on_closed(struct redis_discovery *d, uint64_t node_id);
/* The list of nodes has changed: forget the nodes that are down, as they may have left. */
void redis_discovery_forget_down(struct redis_discovery *d);
/* Choose the master anew, and announce a change. */
void redis_discovery_update(struct redis_discovery *d);

#endif
