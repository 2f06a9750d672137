/* The ports for Redis clients: the cluster port and the plain port. Commands with keys become transactions of
 * their groups. This is the only header of the port that the node needs; README.md lists the parts behind
 * it. */
#ifndef WB_NODE_REDIS_PORT_H
#define WB_NODE_REDIS_PORT_H

#include "node/access/access.h"
#include "node/access/recent_clients.h"
#include "node/group/group.h"
#include "node/latency/outcomes.h"
#include "node/latency/slow_log.h"
#include "node/redis_port/commands/local/node_view.h"
#include "proto/relay_side.h"
#include "rpc/server/resp_server.h"

/* What the port needs from the node around it. */
struct redis_port_ops {
    struct group *(*group)(void *data, uint32_t group);
    /* Fill in *@out, except the functions, `data`, `stats`, `scripts`, `plain_nodes` and `slot_shift`, which
     * the port sets. Pointers stay valid until the next call. */
    void (*view)(void *data, struct redis_node_view *out);
    /* Return the current leader of @group as an index into the view's nodes, or -1 if it is unknown. This
     * must be cheap, because a client with an outdated slot map causes a call for each command. */
    int (*leader)(void *data, uint32_t group);
    /* Return the highest term of @group that this node knows. */
    uint64_t (*term)(void *data, uint32_t group);
    /* Return the current time, on the same clock as resp_request.received_us. */
    uint64_t (*now_us)(void *data);

    /* Return the id of the node that leads @group, or 0 if it is unknown. */
    uint64_t (*leader_id)(void *data, uint32_t group);
    /* The relay connections: see the functions with these names in raft/peer/relays.h. */
    enum relay_state (*relay_state)(void *data, uint64_t node_id);
    void (*relay_send)(
        void *data, uint64_t node_id, enum relay_side side, struct bytes head, struct bytes body);
    size_t (*relay_unsent_bytes)(void *data, uint64_t node_id, enum relay_side side);
    /* Asked only for commands of many megabytes, and with `plain_address`. */
    bool (*can_run_level)(void *data, uint64_t node_id, uint32_t level);
    /* See raft_host_announce_work. May be NULL. */
    void (*announce_work)(void *data);
    /* See resp_request_has_room. */
    bool (*client_has_room)(void *data, const struct resp_request *request);
};

struct redis_port;

/* The cluster port redirects clients to leaders; the plain port looks like one server. */
enum redis_listener { REDIS_CLUSTER_LISTENER, REDIS_PLAIN_LISTENER, REDIS_LISTENERS };

enum { REDIS_ROUND_BYTES = 2 * 1024 * 1024 };

struct redis_port_config {
    const struct redis_port_ops *ops;
    void *data;
    struct access *access; /* NULL: no users are configured */
    uint64_t node_id;
    uint32_t group_count;        /* at the cluster's birth */
    const char *plain_address;   /* HOST:PORT at which clients reach the plain port; borrowed; may be NULL */
    unsigned request_timeout_ms; /* a command without a result by then is answered with an error */
    /* how long a command waits while its group has no leader, before the reply CLUSTERDOWN */
    unsigned leader_wait_ms;
    unsigned slowlog_ms;         /* a command that takes this long is listed in SLOWLOG */
    struct slow_log *slow_log;   /* the node's log of slow requests, with its own threshold; borrowed */
    const struct logger *logger; /* for redis.log; may be NULL */
    unsigned script_ms;          /* the processor time after which a script is ended */
    /* limits.client_bytes, for each of these sums over all connections: queued commands and watched keys;
     * replies that wait for their group, or for other groups; the keys that unfinished SCAN and KEYS commands
     * have found; the commands that other nodes have relayed; the unsent bytes of each relay connection. */
    size_t client_bytes;
    /* Lower limits for a node with little memory, or 0: see struct config_bounds. */
    size_t reply_bytes_max, script_bytes_max, script_store_bytes;
    size_t round_bytes; /* the large replies of one round (relay/lane.h); not 0 */
    uint64_t random_seed;
    bool allow_flushdb, delete_on_refused_set;
};

struct redis_port *redis_port_create(const struct redis_port_config *config);
/* All connections must be closed. */
void redis_port_destroy(struct redis_port *port);

/* The callbacks of struct resp_server_config; their data is the port. */
void *redis_port_on_open(
    void *data, struct resp_conn *conn, uint64_t id, const char *peer, const char *local);
void *redis_port_on_open_plain(
    void *data, struct resp_conn *conn, uint64_t id, const char *peer, const char *local);
void redis_port_on_request(void *data, struct resp_request *request);
void redis_port_on_refused(void *data, void *client);
void redis_port_on_too_big(void *data, struct resp_request *request);
void redis_port_on_error(void *data, struct bytes reply);
void redis_port_on_abandoned(void *data, void *client);
void redis_port_on_close(void *data, void *client);
/* The callbacks of struct relays_ops; their data is the port. */
void redis_port_on_relay_opened(void *data, uint64_t node_id);
bool redis_port_on_relay_frame(void *data, uint64_t node_id, enum relay_side side, struct bytes frame);
void redis_port_on_relay_closed(void *data, uint64_t node_id, enum relay_side side);
/* Set a server whose connections CLIENT LIST shows; NULL once it has closed. */
void redis_port_set_server(
    struct redis_port *port, enum redis_listener listener, const struct resp_server *server);
/* Call this when the node begins to stop. Fails the commands that wait in the port. From now on, a command
 * that needs a group gets MOVED or CLUSTERDOWN, or on the plain port goes to the next leader. */
void redis_port_stop(struct redis_port *port);
/* Call this when the servers begin to close. Relayed commands that still wait at @end_ms get an error. */
void redis_port_end_relays(struct redis_port *port, uint64_t end_ms);
/* Say how many groups and nodes the cluster has now. Call this before redis_port_turn. @groups never
 * falls. */
void redis_port_set_size(struct redis_port *port, uint32_t groups, unsigned nodes);
/* Pass on the answers to relayed writes, if no other relayed command runs. Otherwise they wait for
 * redis_port_end_turn. May be called before redis_port_turn. */
void redis_port_answer_early(struct redis_port *port);
/* Call this in each turn of the loop, before the groups' turns: it continues held commands, commands that
 * wait for a leader, walks and long scripts. */
void redis_port_turn(struct redis_port *port, uint64_t now_ms);
/* Call this after the groups' turns. */
void redis_port_end_turn(struct redis_port *port);
/* Return when the next turn is due, or UINT64_MAX. Call it after the groups' turns. */
uint64_t redis_port_wake_ms(const struct redis_port *port);

void redis_port_set_slowlog_us(struct redis_port *port, uint64_t threshold_us);
/* Show a request of the client port in SLOWLOG, if it has reached the threshold of SLOWLOG. */
void redis_port_add_slow(struct redis_port *port, const struct slow_request *request);
/* Visit the histogram of each command that has been called. CONFIG RESETSTAT empties the histograms. */
void redis_port_visit_latencies(const struct redis_port *port, latency_visit *visit, void *data);
/* Return the counters for the metrics, which CONFIG RESETSTAT does not reset. Valid as long as the port. */
const struct outcomes *redis_port_outcomes(const struct redis_port *port);
/* Both are valid as long as the port. */
const struct hot_sampler *redis_port_hot_sampler(const struct redis_port *port);
struct recent_clients *redis_port_cross_slot_clients(struct redis_port *port);

/* Call this when the list of nodes in the view has changed. @new_index[i] is the new index of the node
 * that had the index i, or LIMIT_NODES if that node has left. */
void redis_port_renumber_nodes(struct redis_port *port, unsigned new_index[LIMIT_NODES]);

#endif
