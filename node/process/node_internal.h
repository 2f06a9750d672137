/* The struct behind node.h, for the files node*.c only. */
#ifndef WB_NODE_NODE_INTERNAL_H
#define WB_NODE_NODE_INTERNAL_H

#include "flush/pg/pg_dial.h"
#include "flush/pg/flush/pg_flusher.h"
#include "flush/pg/load/pg_loader.h"
#include "flush/pg/flush/pg_migrator.h"
#include "flush/pg/load/pg_watcher.h"
#include "node/access/access.h"
#include "node/client_port/client_port.h"
#include "node/redis_port/redis_port.h"
#include "node/group/group_host.h"
#include "node/state/snapshot_draft.h"
#include "node/process/node.h"
#include "raft/raft_host.h"
#include "rpc/server/port_tls.h"
#include "rpc/server/resp_server.h"
#include "rpc/server/rpc_server.h"

/* What the last log events said about a group, to log changes only. */
struct logged_events {
    uint64_t rewinds, lost, quarantined;
    uint64_t quarantine_at_ms; /* when the quarantine may be logged next */
    uint64_t aside_at_ms;      /* when rows that are set aside are logged next; 0: there are none */
    uint64_t compared_index;
    struct maps *maps; /* a reference */
    uint32_t level;
    bool recovering;
    bool flushes;
};

/* One group of this node with what connects it to the rest of the node. */
struct node_group {
    struct node *node;
    uint32_t index;
    struct group *group;
    struct pg_flusher *flusher;
    struct logged_events logged;
    /* Entries up to this index were on this node's disk at its start: their age is unknown. */
    uint64_t replay_until;
    struct snapshot_draft snapshot; /* while one is being made */
};

/* The Redis port, and what it reports about the cluster. */
struct node_redis {
    struct redis_port *port; /* NULL: the configuration has none */
    struct resp_server *server;
    struct redis_view_node nodes[LIMIT_NODES]; /* as raft_host_node_order has them */
    uint64_t ids[LIMIT_NODES];
    unsigned n_nodes, n_homes;
    unsigned self;                 /* index into nodes */
    unsigned leader[LIMIT_GROUPS]; /* of each group: index into nodes, the last leader known */
    bool leader_known[LIMIT_GROUPS];
    uint64_t
        led_ms[LIMIT_NODES]; /* when each node was last heard as the leader of the group with its index */
    char run_id[40 + 1];
    uint64_t resident_bytes, resident_ms; /* and when they were measured */
};

/* The SQL schema, as the leader of group 0 knows it. */
struct node_schema {
    struct pg_migrator *migrator;
    int version;    /* 0: not known */
    uint64_t epoch; /* of the fence when the version was read with it */
    bool migrating;
    uint64_t retry_ms;
    struct flush_error error; /* of the last migration; message "": none */
};

/* For node_probe_database. */
struct node_probe {
    struct pg_connection *connection; /* NULL: no probe is under way */
    bool wanted;                      /* a flush or load has been in trouble since the last probe began */
    struct pg_dial_memory memory;     /* so that no probe waits again for an address that is gone */
    uint64_t began_ms, look_ms;
    int64_t fresh_us;  /* the newest fresh_as_of of the groups that this node leads */
    uint64_t stall_ms; /* when that has stood still for too long */
};

/* For node_release_memory. */
struct node_quiet {
    uint64_t check_ms;        /* when to look next */
    uint64_t seconds;         /* without a write, a dirty key or a retained one */
    uint64_t writes;          /* applied, at the last look */
    uint64_t writes_released; /* ... and when memory was last released */
};

/* The counts of refusals, by status, at the last two runs of node_age_refusals. */
enum { NODE_REFUSAL_CAUSES = 64 };
struct node_refusals {
    uint64_t older[NODE_REFUSAL_CAUSES], newer[NODE_REFUSAL_CAUSES];
    uint64_t due_ms;
};

struct node {
    uv_loop_t *loop;
    const struct config *config;
    const struct logger *logger;
    struct node_group *groups;
    struct group_host host;
    uint32_t level; /* of group 0, when it last had a turn */
    struct raft_host *raft;
    struct members members; /* in force; `config` has those of the start */
    uint64_t survey_ms;     /* when node_advance_members looks next */
    struct pg_loader *loader;
    struct flush_slots slots;   /* the connections that the groups' flushers share */
    struct pg_watcher *watcher; /* NULL: not configured */
    bool watched;               /* the watcher is notified of changes by others */
    struct node_schema schema;
    struct node_probe probe;
    struct node_quiet quiet;
    struct node_refusals refusals;
    struct access *access;
    bool unprotected;            /* it listens beyond loopback, and needs no password */
    struct port_tls tls;         /* in force on all ports; with a reference to its context */
    struct peer_trust peers;     /* in force */
    int64_t certificate_event_s; /* wall time before which its expiry is not logged again */
    char reload_error[1024];     /* why the last reload failed; "": it did not */
    struct slow_log slow_log;
    struct rpc_server *server;
    struct client_port client_port;
    struct node_redis redis;
    struct node_http *http; /* NULL: closed */
    unsigned servers;       /* ports still to be closed */
    uv_prepare_t prepare;
    uv_timer_t timer;
    bool replaying; /* raft_host_start is applying the log on disk */
    bool stopping;
    bool hurried;
    unsigned closing; /* database handles and the node's own, still to be closed */
    uint64_t started_ms;
    uint64_t turned_ms;      /* the last turn */
    unsigned clocks_known;   /* of peers */
    uint64_t clock_event_ms; /* when clock-off may be logged next */
};

/* ---- node_group.c: connects groups with their replicas and the database ---- */

/* Create the loader, and a node_group with its flusher for every group. Returns false if the schema's name is
 * not valid. */
bool node_create_groups(struct node *n, bool adopt);
/* Return the time limits of this node's sessions in the database. */
struct pg_limits node_database_limits(const struct config *config);
struct replica *node_group_replica(const struct node_group *g);
/* Return the group with this index. Both ports use it as a callback: @node is their data, a struct node. */
struct group *node_group_at(void *node, uint32_t group);
extern const struct replica_ops node_group_replica_ops; /* data: the node_group */

/* ---- node_member_changes.c ---- */

/* See client_port_ops. */
enum members_verdict node_change_members(
    void *data, const struct members_change *change, struct members *next, char why[LIMIT_REFUSAL_BYTES]);
/* As the leader of group 0, complete joins and removals. Call it after the groups' turn. */
void node_advance_members(struct node *n, uint64_t now_ms);
/* Add the list to @out, and to each of its groups who votes. */
void node_fill_members_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out);

/* ---- node_members.c ---- */

/* The list in force; of version 0 if it is the file's. */
const struct members *node_members(const struct node *n);
/* Call it in each turn. It ends the process if this node was removed. */
void node_follow_members(struct node *n, uint64_t now_ms);

/* ---- node_peers.c ---- */

void node_set_peers(struct node *n, const struct config *config);

/* ---- node_access.c ---- */

struct gate_keeper node_gate_keeper(const struct node *n);
/* Put the users of @config in force, also for open connections. The ports must be listening. */
void node_set_users(struct node *n, const struct config *config);

/* ---- node_tls.c ---- */

/* Put @policy, which is borrowed until return, in force. */
void node_set_tls(struct node *n, const struct tls_policy *policy);
/* Log once a day if the certificate expires soon. */
void node_check_certificate(struct node *n);
void node_fill_tls_status(const struct node *n, Wbrpc__StatusReply *out);

/* ---- node_clock.c ---- */

/* See cluster_clock_wall_ms. */
uint64_t node_wall_ms(struct node *n);
/* Bring the time of a group that this node begins to lead up to it. */
void node_set_leader_clock(const struct node_group *g);

/* ---- node_memory.c: memory_max ---- */

/* Return the bytes that all groups hold in memory for keys. */
uint64_t node_memory(const struct node *n);
/* Evict clean keys while the groups hold more than memory_max, as far as one turn of the loop allows. Returns
 * true if there is more to evict. */
bool node_evict(struct node *n);
/* When writes and their retention have ended, give the memory that they needed back to the system. */
void node_release_memory(struct node *n, uint64_t now_ms);

/* ---- node_database_probe.c: can this node connect to the database? ---- */

/* Call it in each turn. */
void node_probe_database(struct node *n, uint64_t now_ms);
void node_cancel_probe(struct node *n);

/* ---- node_database_watch.c: changes by other programs ---- */

/* Start to listen for changes by other programs, if the configuration says so. Call it after
 * node_create_groups. */
void node_database_watch(struct node *n);

/* ---- node_upgrade.c: the feature level, and the SQL schema that it needs ---- */

void node_create_migrator(struct node *n);
/* Migrate the schema and raise the level when they are due. Call it right after the groups' turns. */
void node_drive_upgrade(struct node *n, uint64_t now_ms);
/* Let @g follow the level of group 0. Call it right after its turn. */
void node_follow_level(const struct node_group *g);
/* NULL unless this node leads group 0. */
Wbrpc__UpgradeStatus *node_pack_upgrade_status(const struct node *n, struct arena *arena);

/* ---- node_slow.c ---- */

/* Call it when the ports exist, and with each reload. */
void node_set_slow_thresholds(struct node *n, const struct config *config);
void node_on_slow_client_request(void *node, const struct slow_request *request);

/* ---- node_log_events.c ---- */

/* Log what has changed in @g since the last call. */
void node_log_events(struct node_group *g, uint64_t now_ms);

/* ---- node_status.c ---- */

extern const struct client_port_ops node_client_port_ops; /* data: the node */
/* Return the resident memory of this process. */
uint64_t node_resident_bytes(void);
/* Call it in each turn: old refusals leave StatusReply.recent_refusals. */
void node_age_refusals(struct node *n, uint64_t now_ms);
/* The status without the hashes of the states, which take milliseconds. */
void node_fill_cheap_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out);

/* ---- node_outcomes.c ---- */

/* A connection that a port has turned away at its limit counts as one OVERLOADED. */
struct outcomes node_client_outcomes(const struct node *n);
struct outcomes node_redis_outcomes(const struct node *n);
/* Fill in latency_buckets, and those refusals that have happened. */
void node_fill_outcomes_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out);

/* ---- node_http.c ---- */

/* Tell peers the status from now on, and start the HTTP port if the configuration has one. */
enum status node_start_http(struct node *n, char *errmsg, size_t len);
/* These three need node.http. */
void node_http_follow_members(struct node *n);
int node_http_listener(const struct node *n);
void node_close_http(struct node *n, void (*cb)(void *node));

/* ---- node_redis.c ---- */

/* Start the Redis port, if the configuration has one. */
enum status node_start_redis(struct node *n, char *errmsg, size_t len);
/* The list of members has changed. */
void node_redis_follow_members(struct node *n);
/* Call this in each turn, if there is a Redis port. */
void node_redis_note_leaders(struct node *n, uint64_t now_ms);

#endif
