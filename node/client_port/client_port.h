/* The client port: turns requests of the client library into group requests, and their results into
 * responses. */
#ifndef WB_NODE_CLIENT_PORT_H
#define WB_NODE_CLIENT_PORT_H

#include "node/access/access.h"
#include "node/access/recent_clients.h"
#include "node/group/requests/listing/cursors.h"
#include "node/group/group.h"
#include "node/latency/hot_sampler.h"
#include "node/latency/outcomes.h"
#include "node/latency/size_log.h"
#include "node/latency/slow_log.h"
#include "proto/cluster/recovery.h"
#include "proto/slot.h"
#include "rpc/server/rpc_server.h"

/* What the port needs from the node around it. */
struct client_port_ops {
    /* Return the group with this index (below slot_map->groups). */
    struct group *(*group)(void *data, uint32_t group);
    /* Return HOST:PORT of @group's leader for clients, or NULL if it is unknown or this node. */
    const char *(*leader_address)(void *data, uint32_t group);
    /* Fill in a reply about the cluster, or about this node. Pointers must stay valid until the response is
     * packed. */
    void (*topology)(void *data, struct arena *arena, Wbrpc__TopologyReply *out);
    void (*status)(void *data, struct arena *arena, Wbrpc__StatusReply *out);
    /* Set how many database connections the flushes of this node share. NULL: they cannot be changed. */
    void (*set_database_connections)(void *data, unsigned connections);
    /* Measure StatusReply.database_room anew. May be NULL. */
    void (*probe_database)(void *data);
    /* Let the cluster return to the PostgreSQL server @id. Returns NULL, or a constant refusal. */
    const char *(*use_server)(void *data, const char *id);
    /* Decide on @change: call cluster_nodes_change with the current list of nodes and the groups'
     * configurations. Called only on the leader of group 0. */
    enum cluster_nodes_verdict (*change_nodes)(void *data, const struct cluster_nodes_change *change,
        struct cluster_nodes *next, char why[LIMIT_REFUSAL_BYTES]);
    /* Call recovery_plan with what the node knows. With @accept_loss, put a list that restarts group 0 in
     * force; the port proposes any other list. */
    enum cluster_nodes_verdict (*recover)(
        void *data, const struct node_ids *lost, bool accept_loss, struct recovery *out);
    /* Describe the database's owner in @out, and take the database over if the owner is @cluster_id, which
     * may be NULL. Called only on the leader of group 0. */
    enum cluster_nodes_verdict (*begin_again)(void *data, const uint8_t *cluster_id, struct arena *arena,
        Wbrpc__BeginAgainReply *out, char why[LIMIT_REFUSAL_BYTES]);
    /* Report a request that has taken client_port.slow_us or longer. */
    void (*slow)(void *data, const struct slow_request *request);
};

enum { CLIENT_PORT_OPERATIONS = 64 }; /* above the number of every operation in client.proto */

struct client_port {
    const struct client_port_ops *ops;
    void *data;
    struct access *access; /* NULL: no users */
    uint64_t node_id;
    const struct slot_map *slot_map;   /* the node's */
    const struct cluster_nodes *list;  /* the node's list of nodes */
    struct recent_clients old_clients; /* that have sent a request without groups_known */
    uint16_t scan_tag;                 /* random; marks the cursors of this process's scans */
    struct cursors cursors;            /* the positions of scan_all; the owner calls cursors_deinit */
    uint64_t cursor_serial; /* a counter that makes scan_all cursors unique; starts at a random value */
    bool closing;           /* reject new requests with SHUTTING_DOWN */
    uint64_t slow_us;       /* the threshold for ops->slow */
    struct latency_histogram latencies[CLIENT_PORT_OPERATIONS]; /* by operation */
    struct outcomes outcomes;
    struct size_log size_log;
    struct hot_sampler hot;
};

/* The callbacks of struct rpc_server_config; @data is the struct client_port. */
void client_port_on_request(void *data, struct rpc_request *request);
void client_port_on_close(void *data, struct conn_gate *gate);
void client_port_on_reply(void *data, const struct rpc_request *rpc, enum status status);
void client_port_on_error(void *data, const Wbrpc__Request *request, const Wbrpc__Response *response);

/* Call @visit for each operation that has run at least once. */
void client_port_visit_latencies(const struct client_port *port, latency_visit *visit, void *data);

/* Pack the flush settings of a group, for the response to flush_control and for the node's status. */
Wbrpc__FlushSettings *client_port_pack_flush_settings(
    struct arena *arena, const struct flush_settings *settings, bool paused, uint64_t rows_per_second);

/* Set @status->old_clients, in @arena, and @status->old_client_refusals. */
void client_port_list_old_clients(
    const struct client_port *port, uint64_t now_ms, struct arena *arena, Wbrpc__StatusReply *status);

#endif
