/* Which node SENTINEL names. cluster-tests/plain-port/sentinel.py has the cases that need sockets. */
#include "node/redis_port/parts.h"
#include "node/redis_port/test/relay_cluster.h"

#define ASK_MASTER "SENTINEL GET-MASTER-ADDR-BY-NAME wbcache"

static void announce_plain_ports(struct relay_cluster *c)
{
    static const char *const addresses[RELAY_NODES] = {"a:1", "b:1", "c:1"};
    for (unsigned i = 0; i < RELAY_NODES; i++) {
        struct redis_port *port = c->nodes[i].port;
        port->context.config.plain_address = addresses[i];
        redis_discovery_init(&port->discovery, &port->view, port->discovery.send, port);
        for (unsigned k = 1; k < RELAY_NODES; k++) {
            redis_discovery_greet(&port->discovery, 1 + (i + k) % RELAY_NODES);
        }
    }
    relay_cluster_settle(c);
}

TEST(a_node_names_itself_if_the_leader_has_given_up_its_plain_port)
{
    static struct relay_cluster c;
    relay_cluster_init(&c);
    announce_plain_ports(&c);
    relay_cluster_assert(&c, 1, ASK_MASTER, "*2\r\n$1\r\na\r\n");
    redis_port_on_relay_closed(c.nodes[1].port, 1, RELAY_BACK);
    relay_cluster_assert(&c, 1, ASK_MASTER, "*-1");
    relay_cluster_pass(&c, c.nodes[1].port->context.config.leader_wait_ms);
    relay_cluster_settle(&c);
    relay_cluster_assert(&c, 1, ASK_MASTER, "*2\r\n$1\r\nb\r\n");
    relay_cluster_deinit(&c);
}
