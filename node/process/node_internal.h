/* struct node, and what the files node*.c call in each other. Nothing outside this folder includes it. */
#ifndef WB_NODE_NODE_INTERNAL_H
#define WB_NODE_NODE_INTERNAL_H

#include "flush/pg/pg_dial.h"
#include "flush/pg/flush/pg_flusher.h"
#include "flush/pg/load/pg_loader.h"
#include "flush/pg/flush/pg_migrator.h"
#include "node/access/access.h"
#include "node/client_port/client_port.h"
#include "node/redis_port/redis_port.h"
#include "node/group/group_host.h"
#include "node/state/snapshots/snapshot_writer.h"
#include "node/process/client_watch.h"
#include "node/process/node.h"
#include "proto/cluster/placement.h"
#include "proto/slot.h"
#include "raft/peer/relays.h"
#include "raft/raft_host.h"
#include "rpc/server/port_tls.h"
#include "rpc/server/resp_server.h"
#include "rpc/server/rpc_server.h"

/* The values of a group at the last call of node_log_events, which logs only changes. */
struct logged_events {
    uint64_t rewinds, lost;
    uint64_t quarantined;      /* without the rows that wait to be discarded */
    uint64_t discarded;        /* orphans and duplicates together */
    uint64_t discarded_at_ms;  /* when discarded rows may be logged next */
    uint64_t quarantine_at_ms; /* when the quarantine may be logged next */
    uint64_t aside_at_ms;      /* when set-aside rows are logged next; 0: there are none */
    uint64_t compared_index;
    struct maps *maps; /* holds a reference */
    uint32_t level;
    bool recovering;
    bool flushes;
};

/* One group on this node, with its flusher and the node's bookkeeping for it. */
struct node_group {
    struct node *node;
    uint32_t index;
    struct group *group;
    struct pg_flusher *flusher;
    struct logged_events logged;
    uint64_t move_version, move_began_ms; /* of the group's row, while it is moving; else 0 */
    struct budget_use {
        uint64_t bytes, keys;
    } older_use, newer_use; /* at the beginning of the last two periods of the table_counts */
    /* Entries up to this index were already on disk when the node started, so the time of their writes is
     * unknown. */
    uint64_t replay_until;
    struct snapshot_writer snapshot; /* in use while a snapshot is being made */
};

/* The two ports for Redis clients, and what they report about the cluster. */
struct node_redis {
    /* A node without a listener has this too, because other nodes may relay commands to it. NULL until the
     * node has started. */
    struct redis_port *port;
    struct resp_server *servers[REDIS_LISTENERS]; /* NULL: not configured, or closed */
    struct redis_view_node nodes[LIMIT_NODES];    /* in the order of raft_host_node_order */
    uint64_t ids[LIMIT_NODES];                    /* of these nodes */
    unsigned n_nodes;
    uint32_t n_groups;             /* the groups that `nodes` and `leader` describe */
    unsigned n_homes;              /* without a placement, balancing gives group g to nodes[g % n_homes] */
    unsigned self;                 /* index into nodes */
    unsigned leader[LIMIT_GROUPS]; /* the last known leader of each group, as an index into nodes */
    bool leader_known[LIMIT_GROUPS];
    char plain_address[ADDRESS_TEXT_BYTES];
    uint64_t led_ms[LIMIT_NODES]; /* [i]: when nodes[i] was last heard as the leader of group i */
    char run_id[40 + 1];
    void (*closed)(void *node);           /* see node_close_redis */
    uint64_t resident_bytes, resident_ms; /* the process's memory, and when it was measured */
};

/* The SQL schema, as the leader of group 0 knows it. */
struct node_schema {
    struct pg_migrator *migrator;
    int version;    /* 0: not known */
    uint64_t epoch; /* the fence's epoch at which `version` was read */
    bool migrating;
    uint64_t retry_ms;        /* when a failed migration may be tried again */
    struct flush_error error; /* why the last migration failed; its message is "" otherwise */
};

/* The state of node_probe_database. */
struct node_probe {
    struct pg_connection *connection; /* NULL: no probe is under way */
    bool wanted;                      /* a flush or load has failed or stalled since the last probe began */
    struct pg_dial_memory memory;     /* lets a probe skip the wait for a database host that is down */
    uint64_t began_ms;                /* when the last probe began; 0: there was none */
    uint64_t look_ms;                 /* when to check next whether a probe is needed */
    int64_t fresh_us;                 /* the newest fresh_as_of of the groups that this node leads */
    uint64_t stall_ms;                /* when an unchanged fresh_us will count as a stall */
    unsigned answers;                 /* how many statements of the probe under way are answered */
    bool stuck;                       /* the last probe's answer to SCHEMA_PROBE_STUCK */
    bool commit_waits;                /* by the last probe, a COMMIT waits for a synchronous standby */
    bool room_asked;                  /* an operator waits for `room` */
    uint32_t room;                    /* StatusReply.database_room */
    uint64_t room_until_ms;           /* `room` is reported until then */
};

/* The state of node_release_memory, which checks once a second whether the node is idle. */
struct node_quiet {
    uintptr_t large_heap_end; /* see keep_large_heap */
    uint64_t check_ms;        /* when to check next */
    uint64_t seconds;         /* checks in a row without a write, a dirty key or a retained key */
    uint64_t writes;          /* the count of applied writes at the last check */
    uint64_t writes_released; /* the count of applied writes when memory was last released */
    uint64_t writes_trimmed;  /* see return_memory_of_burst */
    uint64_t list_version;    /* of the list of members at the last check */
    uint64_t list_trim_ms;    /* see return_memory_of_greetings; 0: nothing is due */
    uint64_t holes_check_ms;  /* see return_holes: when to check next */
    uint64_t least_bytes;     /* the least resident memory since the holes were last returned */
};

/* The counts of refusals, by status, at the last two runs of node_age_refusals. */
enum { NODE_REFUSAL_CAUSES = 64 };
struct node_refusals {
    uint64_t older[NODE_REFUSAL_CAUSES], newer[NODE_REFUSAL_CAUSES];
    uint64_t due_ms;
};

/* The state of node_recover.c. */
struct node_recovery {
    struct fence_reading *reading; /* NULL: no recovery has been asked for */
    uint64_t seeded_version;       /* a list by which this node has nothing more to seed */
};

/* The state of node_note_adopt_flag. */
struct node_flag_note {
    struct pg_connection *connection; /* NULL: no attempt is under way */
    bool done;
    bool lacked_column; /* the schema was too old */
    uint64_t retry_ms;
};

struct node {
    uv_loop_t *loop;
    const struct config *config;
    const struct logger *logger;
    /* The groups that this node knows to exist. Their number rises only in node_follow_nodes, which comes
     * before the turns of ports and groups. */
    struct slot_map slot_map;
    struct node_group *groups; /* slot_map.groups of them, held or not; they never move */
    struct group_host host;
    uint32_t level; /* the feature level of group 0 after its last turn */
    struct raft_host *raft;
    struct cluster_nodes members; /* the list in force; version 0 is the list from the configuration file */
    bool adopt;                   /* see group_config */
    const uint8_t *new_cluster_id;
    struct group_config budgets; /* of each group, as they are in force; see group_set_budgets */
    struct placement_pace pace;
    uint64_t resting_version;     /* a list that the planner has nothing to do for */
    struct node_group *splitting; /* was told to split in the last turn; NULL: none */
    uint64_t survey_ms;           /* when node_advance_nodes checks next */
    struct pg_site site;
    struct pg_loader *loader;
    struct flush_slots slots; /* the connections that the groups' flushers share */
    struct pg_cluster_size database_size;
    bool holds_nothing; /* no group is here, so no connection is kept */
    struct node_schema schema;
    struct node_probe probe;
    uint64_t servers_changes; /* of node_servers, at the last node_follow_servers */
    struct node_recovery recovery;
    struct node_flag_note flag_note;
    struct node_quiet quiet;
    uint64_t reserved_bytes, reserved_until_ms; /* see node_note_long_entry */
    struct node_refusals refusals;
    struct client_watch clients;
    struct access *access;
    bool folder_in_memory;
    bool unprotected;            /* the node listens beyond loopback, and needs no password */
    struct port_tls tls;         /* the TLS settings in force; holds a reference to their context */
    struct peer_trust peers;     /* the section `peers` that is in force */
    int64_t certificate_event_s; /* wall time before which the certificate's expiry is not logged again */
    char reload_error[1024];     /* why the last reload failed; "": it did not */
    struct slow_log slow_log;
    struct rpc_server *server;
    struct client_port client_port;
    struct node_redis redis;
    struct node_http *http; /* NULL: closed */
    unsigned servers;       /* during a stop: how many ports are still closing; else 0 */
    uv_prepare_t prepare;
    uv_timer_t timer;
    bool replaying; /* raft_host_start is applying the log on disk */
    bool stopping;
    bool hurried;     /* close the ports without waiting for clients */
    unsigned closing; /* database connections and libuv handles that must close before the node is freed */
    uint64_t started_ms;
    uint64_t turned_ms;      /* when the last turn began */
    unsigned clocks_known;   /* how many peers' clocks were known at the last turn */
    uint64_t wall_offset_ms; /* the clock of most nodes minus the monotonic one, at the last look; or 0 */
    uint64_t clock_event_ms; /* when clock-off may be logged next */
};

static inline bool node_ports_are_closing(const struct node *n)
{
    return n->servers > 0;
}

/* ---- node_group.c: connects groups with their replicas and the database ---- */

/* Create the loader, and a node_group with its flusher for every group. Returns false if the schema's name is
 * not valid. */
bool node_create_groups(struct node *n);
/* Create the groups below @groups that do not exist yet, as not held. */
void node_grow_groups(struct node *n, uint32_t groups);
/* See raft_host_config.group_data and group_dropped. */
void *node_on_replica_opens(void *node, uint32_t group);
void node_on_replica_dropped(void *node, uint32_t group);
/* Divide the node's budgets among as many groups as any node holds by node.members. */
void node_share_budgets(struct node *n);
/* Return the time limits of this node's sessions in the database. */
struct pg_limits node_database_limits(const struct config *config);
/* NULL: this node does not hold the group. */
struct replica *node_group_replica(const struct node_group *g);
/* Return the group with this index. Both ports use it as a callback: @node is their data, a struct node. */
struct group *node_group_at(void *node, uint32_t group);
extern const struct replica_ops node_group_replica_ops; /* data: the node_group */
/* Return the wall clock that most nodes agree on (see cluster_clock_wall_ms), and warn if this node's own
 * clock is off. */
uint64_t node_wall_ms(struct node *n);

/* ---- node_list.c: the list of members ---- */

/* Adopt a newer list of members, if there is one. Ends the process if this node was removed. Call it in each
 * turn. */
void node_follow_nodes(struct node *n, uint64_t now_ms);
/* See client_port_ops.change_nodes. */
enum cluster_nodes_verdict node_change_nodes(void *data, const struct cluster_nodes_change *change,
    struct cluster_nodes *next, char why[LIMIT_REFUSAL_BYTES]);
/* Have the group split that the list names, if this node leads it. Call it before the groups' turn. */
void node_drive_split(struct node *n);
/* As the leader of group 0, complete joins and removals, and plan the placement. Call it after the groups'
 * turn. */
void node_advance_nodes(struct node *n, uint64_t now_ms);
/* Add the list of members to @out, and each group's voters and standbys to @out->groups. */
void node_fill_nodes_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out);

/* ---- node_recover.c: groups that have lost their majority ---- */

/* See client_port_ops.recover. */
enum cluster_nodes_verdict node_recover(
    void *data, const struct node_ids *lost, bool accept_loss, struct recovery *out);
/* Seed the groups whose rows name this node as their seeder. Call it in each turn, outside libraft. */
void node_seed_recovered(struct node *n);
void node_close_recovery(struct node *n);
/* Watch the fence rows of any cluster. With NODES_UNCHANGED, no leader writes to them, and *@out has them
 * until the loop goes on. Otherwise @why is set. */
struct fence_survey;
enum cluster_nodes_verdict node_await_silence(
    struct node *n, const struct fence_survey **out, char why[LIMIT_REFUSAL_BYTES]);

/* ---- node_takeover.c ---- */

/* See client_port_ops.begin_again. */
enum cluster_nodes_verdict node_begin_again(void *data, const uint8_t *cluster_id, struct arena *arena,
    Wbrpc__BeginAgainReply *out, char why[LIMIT_REFUSAL_BYTES]);
/* Tell the database, once after each start, whether this node runs with --adopt. Call it in each turn. */
void node_note_adopt_flag(struct node *n, uint64_t now_ms);
void node_cancel_flag_note(struct node *n);

/* ---- node_settings.c: the settings that a reload can change ---- */

/* Each applies its part of @config, also to open connections. @config is borrowed until return. The ports
 * must be listening. */
void node_set_users(struct node *n, const struct config *config);
void node_set_peers(struct node *n, const struct config *config);
void node_set_slow_thresholds(struct node *n, const struct config *config);
/* Make @policy the node's TLS settings. @policy is borrowed until return. */
void node_set_tls(struct node *n, const struct tls_policy *policy);
/* Return the callback with which a server asks whether a connection is unauthenticated. */
struct gate_keeper node_gate_keeper(const struct node *n);
/* Log once a day if the certificate expires soon. */
void node_check_certificate(struct node *n);
void node_fill_tls_status(const struct node *n, Wbrpc__StatusReply *out);

/* ---- node_memory.c: memory_max ---- */

/* Return the bytes that all groups hold in memory for keys. */
uint64_t node_memory(const struct node *n);
/* Call this at the start, before the logs are read. */
void node_keep_small_heap(const struct config *config);
/* Evict clean keys while the groups hold more than memory_max, as far as one turn of the loop allows. Returns
 * true if there is more to evict. */
bool node_evict(struct node *n);
/* A log entry of @bytes applies. For a while, clean keys make room for the copies that such writes take. */
void node_note_long_entry(struct node *n, size_t bytes);
/* Once the node is idle and has no dirty or retained keys, compact the Raft logs and return free memory to
 * the system. */
void node_release_memory(struct node *n, uint64_t now_ms);

/* ---- node_database.c: the server and the probe ---- */

/* The PostgreSQL servers that this node knows of. */
struct servers *node_servers(struct node *n);
/* Move the loader to the current server. Call it in each turn. */
void node_follow_servers(struct node *n);
/* See client_port_ops.use_server. */
const char *node_use_server(void *node, const char *text);
/* Begin a probe of the database if one is due. Call it in each turn. */
void node_probe_database(struct node *n, uint64_t now_ms);
void node_cancel_probe(struct node *n);
/* How many connections PostgreSQL allows; 0 unless this node flushes, as the number may have changed. */
void node_fill_database_status(const struct node *n, Wbrpc__StatusReply *out);
/* For client_port_ops. */
void node_measure_database_room(void *node);
/* Start to listen for changes by other programs, if the configuration says so. Call it after
 * node_create_groups. */

/* ---- node_upgrade.c: the feature level, and the SQL schema that it needs ---- */

void node_create_migrator(struct node *n);
/* Migrate the schema and raise the level when they are due. Call it right after the groups' turns. */
void node_drive_upgrade(struct node *n, uint64_t now_ms);
/* Raise the feature level of @g to that of group 0; for group 0 itself, wake the other groups when its level
 * has changed. Call it right after the turn of @g. */
void node_follow_level(const struct node_group *g);
/* Returns NULL unless this node leads group 0. */
Wbrpc__UpgradeStatus *node_pack_upgrade_status(const struct node *n, struct arena *arena);

/* ---- node_log_events.c ---- */

/* Log what has changed in @g since the last call. */
void node_log_events(struct node_group *g, uint64_t now_ms);
/* Log state.lost.incomplete, whose entry has just applied. */
void node_log_incomplete(const struct node_group *g);

/* ---- node_status.c ---- */

extern const struct client_port_ops node_client_port_ops; /* data: the node */
/* Return the resident memory of this process. */
uint64_t node_resident_bytes(void);
/* Note which moves have begun, for GroupStatus.moving_ms. Call it when node.members or node.slot_map has
 * changed. */
void node_note_moves(struct node *n, uint64_t now_ms);
/* Drop old refusals from StatusReply.recent_refusals. Call it in each turn. */
void node_age_refusals(struct node *n, uint64_t now_ms);
/* Fill in the status except for the hashes of the states, which take milliseconds to compute. */
void node_fill_cheap_status(const struct node *n, struct arena *arena, Wbrpc__StatusReply *out);
/* The cluster's id in hex. Returns false, and leaves @out as it is, if no group of this node knows it yet. */
bool node_cluster_id(const struct node *n, char out[2 * CLUSTER_ID_BYTES + 1]);
/* Return a port's refusals and latencies. A connection that the port has refused at limits.connections counts
 * as one OVERLOADED. */
struct outcomes node_client_outcomes(const struct node *n);
struct outcomes node_redis_outcomes(const struct node *n);

/* ---- node_tables.c ---- */

/* Add a row for each of @maps (may be NULL), and one for all other keys. @out has its groups already. */
void node_fill_tables_status(
    const struct node *n, const struct maps *maps, struct arena *arena, Wbrpc__StatusReply *out);
/* Call this in each turn. */
void node_turn_table_counts(struct node *n, uint64_t now_ms);

/* ---- node_http.c ---- */

/* Begin to answer the peers' requests for this node's status, and start the HTTP port if the configuration
 * has one. */
enum status node_start_http(struct node *n, char *errmsg, size_t len);
/* The next three functions require that node.http is not NULL. */
void node_http_follow_nodes(struct node *n);
int node_http_listener(const struct node *n);
void node_close_http(struct node *n, void (*cb)(void *node));

/* ---- node_redis.c ---- */

/* Start the Redis port, and the listeners that the configuration has. */
enum status node_start_redis(struct node *n, char *errmsg, size_t len);
/* Close the listeners. @cb is called once for each; their number is returned. */
unsigned node_close_redis(struct node *n, unsigned grace_ms, void (*cb)(void *node));
/* The sums over both listeners. */
struct server_counts node_redis_totals(const struct node *n);
enum config_port node_redis_config_port(enum redis_listener listener);
/* Call it when node.members has changed. */
void node_redis_follow_nodes(struct node *n);
/* Follow node.slot_map, and update node_redis.led_ms. Call it in each turn, before redis_port_turn. */
void node_redis_note_leaders(struct node *n, uint64_t now_ms);

#endif
