/* CLUSTER: the view of cluster_view.h in the formats of its subcommands. */
#include <inttypes.h>
#include <stdio.h>

#include "node/redis_port/commands/local/cluster_view.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/number.h"
#include "proto/slot.h"

/* Return whether CLUSTER SLOTS offers @node to clients as a replica of @master. An unreachable replica is
 * left out, whereas an unreachable master is listed, because its slots have no other node yet. The replicas
 * of a master that leads several groups are left out too: if one group moved to such a replica, redis-py
 * would take the MOVED for a failover of all slots, and stop asking the master. */
static bool is_offered_replica(
    const struct redis_node_view *view, const struct cluster_roles *roles, unsigned node, unsigned master)
{
    return node != master && !view->nodes[node].in_transit && roles->master[node] == master &&
           roles->led[master] == 1 && (node == view->self || view->nodes[node].heard);
}

static void reply_slots_node(struct redis_local_call *c, const struct redis_view_node *node)
{
    resp_array(c->out, 4);
    resp_text(c->out, node->host);
    resp_integer(c->out, node->port);
    resp_text(c->out, node->id);
    resp_map(c->out, 0);
}

void redis_local_cluster_slots(struct redis_local_call *c)
{
    c->client->map = cluster_view_client_map(c->view);
    struct cluster_range ranges[CLUSTER_RANGES_MAX];
    const struct redis_node_view *view = c->view;
    struct cluster_roles roles;
    cluster_view_roles(view, &roles);
    unsigned n = cluster_view_ranges(view, ranges);
    resp_array(c->out, n);
    for (unsigned r = 0; r < n; r++) {
        unsigned master = ranges[r].master, replicas = 0;
        for (unsigned i = 0; i < view->n_nodes; i++) {
            if (is_offered_replica(view, &roles, i, master)) {
                replicas++;
            }
        }
        resp_array(c->out, 3 + replicas);
        resp_integer(c->out, ranges[r].first);
        resp_integer(c->out, ranges[r].last);
        reply_slots_node(c, &view->nodes[master]);
        for (unsigned i = 0; i < view->n_nodes; i++) {
            if (is_offered_replica(view, &roles, i, master)) {
                reply_slots_node(c, &view->nodes[i]);
            }
        }
    }
}

static void reply_shard_node(struct redis_local_call *c, unsigned i, bool master)
{
    const struct redis_view_node *node = &c->view->nodes[i];
    resp_map(c->out, c->view->tls ? 8 : 7);
    resp_text(c->out, "id");
    resp_text(c->out, node->id);
    resp_text(c->out, "port");
    resp_integer(c->out, node->port);
    if (c->view->tls) {
        resp_text(c->out, "tls-port");
        resp_integer(c->out, node->port);
    }
    resp_text(c->out, "ip");
    resp_text(c->out, node->host);
    resp_text(c->out, "endpoint");
    resp_text(c->out, node->host);
    resp_text(c->out, "role");
    resp_text(c->out, master ? "master" : "replica");
    resp_text(c->out, "replication-offset");
    resp_integer(c->out, local_offset(c->view, i));
    resp_text(c->out, "health");
    resp_text(c->out, i == c->view->self || node->heard ? "online" : "fail");
}

static void reply_shard(struct redis_local_call *c, const struct cluster_roles *roles, unsigned master,
    const struct cluster_range *ranges, unsigned ranges_n)
{
    unsigned own = 0, nodes = 0;
    for (unsigned r = 0; r < ranges_n; r++) {
        if (ranges[r].master == master) {
            own++;
        }
    }
    for (unsigned i = 0; i < c->view->n_nodes; i++) {
        if (roles->master[i] == master) {
            nodes++;
        }
    }
    resp_map(c->out, 2);
    resp_text(c->out, "slots");
    resp_array(c->out, 2 * (size_t)own);
    for (unsigned r = 0; r < ranges_n; r++) {
        if (ranges[r].master == master) {
            resp_integer(c->out, ranges[r].first);
            resp_integer(c->out, ranges[r].last);
        }
    }
    resp_text(c->out, "nodes");
    resp_array(c->out, nodes);
    reply_shard_node(c, master, true);
    for (unsigned i = 0; i < c->view->n_nodes; i++) {
        if (i != master && roles->master[i] == master) {
            reply_shard_node(c, i, false);
        }
    }
}

static unsigned count_slot_masters(const struct redis_node_view *view)
{
    struct cluster_roles roles;
    cluster_view_roles(view, &roles);
    unsigned n = 0;
    for (unsigned i = 0; i < view->n_nodes; i++) {
        if (roles.has_slots[i]) {
            n++;
        }
    }
    return n;
}

void redis_local_cluster_shards(struct redis_local_call *c)
{
    c->client->map = cluster_view_client_map(c->view);
    struct cluster_range ranges[CLUSTER_RANGES_MAX];
    unsigned ranges_n = cluster_view_ranges(c->view, ranges);
    struct cluster_roles roles;
    cluster_view_roles(c->view, &roles);
    unsigned masters = 0;
    for (unsigned i = 0; i < c->view->n_nodes; i++) {
        if (roles.master[i] == i) {
            masters++;
        }
    }
    resp_array(c->out, masters);
    for (unsigned i = 0; i < c->view->n_nodes; i++) {
        if (roles.master[i] == i) {
            reply_shard(c, &roles, i, ranges, ranges_n);
        }
    }
}

/* Print one line of CLUSTER NODES or CLUSTER REPLICAS, without the newline. @master is the master of the
 * node @i, and the @n @ranges include those of that node. */
static void print_node(struct buf *out, const struct redis_node_view *view, unsigned i, unsigned master,
    const struct cluster_range *ranges, unsigned n)
{
    const struct redis_view_node *node = &view->nodes[i];
    bool self = i == view->self, heard = self || node->heard;
    buf_printf(out, "%s %s:%u@%u %s%s%s %s 0 %" PRIu64 " %" PRIu64 " %s", node->id, node->host, node->port,
        node->peer_port, self ? "myself," : "", master == i ? "master" : "slave", heard ? "" : ",fail?",
        master == i ? "-" : view->nodes[master].id, self || !heard ? 0 : view->now_us / 1000, view->epoch,
        heard ? "connected" : "disconnected");
    for (unsigned r = 0; r < n; r++) {
        if (ranges[r].master != i) {
            continue;
        }
        if (ranges[r].first == ranges[r].last) {
            buf_printf(out, " %u", ranges[r].first);
        } else {
            buf_printf(out, " %u-%u", ranges[r].first, ranges[r].last);
        }
    }
}

void redis_local_cluster_nodes(struct redis_local_call *c)
{
    c->client->map = cluster_view_client_map(c->view);
    struct cluster_range ranges[CLUSTER_RANGES_MAX];
    unsigned n = cluster_view_ranges(c->view, ranges);
    struct cluster_roles roles;
    cluster_view_roles(c->view, &roles);
    struct buf text;
    buf_init(&text);
    for (unsigned i = 0; i < c->view->n_nodes; i++) {
        print_node(&text, c->view, i, roles.master[i], ranges, n);
        buf_printf(&text, "\n");
    }
    resp_verbatim(c->out, buf_bytes(&text));
    buf_deinit(&text);
}

void redis_local_cluster_info(struct redis_local_call *c)
{
    struct buf text;
    struct cluster_range ranges[CLUSTER_RANGES_MAX];
    unsigned n = cluster_view_ranges(c->view, ranges), slots_silent = 0;
    for (unsigned r = 0; r < n; r++) {
        unsigned master = ranges[r].master;
        if (master != c->view->self && !c->view->nodes[master].heard) {
            slots_silent += ranges[r].last - ranges[r].first + 1U;
        }
    }
    buf_init(&text);
    buf_printf(&text, "cluster_state:%s\r\n", cluster_view_majority(c->view) ? "ok" : "fail");
    buf_printf(
        &text, "cluster_slots_assigned:%d\r\ncluster_slots_ok:%u\r\n", SLOT_COUNT, SLOT_COUNT - slots_silent);
    buf_printf(&text, "cluster_slots_pfail:%u\r\ncluster_slots_fail:0\r\n", slots_silent);
    buf_printf(&text, "cluster_known_nodes:%u\r\ncluster_size:%u\r\n", c->view->n_nodes,
        count_slot_masters(c->view));
    buf_printf(&text, "cluster_current_epoch:%" PRIu64 "\r\ncluster_my_epoch:%" PRIu64 "\r\n", c->view->epoch,
        c->view->epoch);
    buf_printf(&text, "cluster_stats_messages_sent:0\r\ncluster_stats_messages_received:0\r\n");
    buf_printf(&text, "total_cluster_links_buffer_limit_exceeded:0\r\n");
    resp_verbatim(c->out, buf_bytes(&text));
    buf_deinit(&text);
}

void redis_local_cluster_myid(struct redis_local_call *c)
{
    resp_text(c->out, c->view->nodes[c->view->self].id);
}

void redis_local_cluster_myshardid(struct redis_local_call *c)
{
    resp_text(c->out, c->view->nodes[cluster_view_master(c->view, c->view->self)].id);
}

void redis_local_cluster_keyslot(struct redis_local_call *c)
{
    resp_integer(c->out, slot_of(c->args[2]));
}

void redis_local_cluster_links(struct redis_local_call *c)
{
    resp_array(c->out, 0);
}

/* Return the node that args[2] names, or n_nodes after replying with an error. */
static unsigned named_node(struct redis_local_call *c)
{
    unsigned node = cluster_view_find(c->view, c->args[2]);
    if (node == c->view->n_nodes) {
        local_error_with(c->out, "ERR Unknown node ", c->args[2], "");
    }
    return node;
}

void redis_local_cluster_count_failure_reports(struct redis_local_call *c)
{
    if (named_node(c) != c->view->n_nodes) {
        resp_integer(c->out, 0);
    }
}

void redis_local_cluster_replicas(struct redis_local_call *c)
{
    unsigned master = named_node(c), n = 0;
    if (master == c->view->n_nodes) {
        return;
    }
    struct cluster_roles roles;
    cluster_view_roles(c->view, &roles);
    if (roles.master[master] != master) {
        resp_error(c->out, "ERR The specified node is not a master");
        return;
    }
    for (unsigned i = 0; i < c->view->n_nodes; i++) {
        if (i != master && roles.master[i] == master) {
            n++;
        }
    }
    resp_array(c->out, n);
    for (unsigned i = 0; i < c->view->n_nodes; i++) {
        if (i != master && roles.master[i] == master) {
            struct buf line;
            buf_init(&line);
            print_node(&line, c->view, i, master, NULL, 0);
            resp_bulk(c->out, buf_bytes(&line));
            buf_deinit(&line);
        }
    }
}
