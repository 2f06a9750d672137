/* Lets clients of the plain port find a node, as with Redis Sentinel: chooses the node that SENTINEL names
 * (the *master*), and tells subscribers when that changes. Each node learns the address of another node's
 * plain port from the first message on that node's relay connection.
 *
 * Any node can serve any key, so a wrong choice only costs a hop. But clients ask several nodes, and close
 * their connections when the answers differ. So all nodes name the leader of group 0. */
#ifndef WB_NODE_REDIS_PORT_DISCOVERY_H
#define WB_NODE_REDIS_PORT_DISCOVERY_H

#include "node/redis_port/relay/message.h"
#include "node/redis_port/view.h"

struct redis_discovery {
    struct redis_view *view;
    struct redis_plain_nodes nodes;
    struct redis_plain_node announced; /* the master of the last announcement; its id is 0 before the first */
};

void redis_discovery_init(struct redis_discovery *d, struct redis_view *view);
/* Set *@out to the message for a relay connection that was opened to @node_id. False: there is none. */
bool redis_discovery_greeting(const struct redis_discovery *d, uint64_t node_id, struct relay_message *out);
/* Take the RELAY_PLAIN_ADDRESS of @node_id. False: it is malformed. */
bool redis_discovery_receive(struct redis_discovery *d, uint64_t node_id, const struct relay_message *m);
/* The relay connection from @node_id has ended. */
void redis_discovery_on_closed(struct redis_discovery *d, uint64_t node_id);
/* The list of nodes has changed: forget the nodes that are down, as they may have left. */
void redis_discovery_forget_down(struct redis_discovery *d);
/* Choose the master anew, and announce a change. */
void redis_discovery_update(struct redis_discovery *d);

#endif
