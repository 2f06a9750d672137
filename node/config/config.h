/* The configuration file of a node, read at its start and by a reload. wbnode.conf.example explains every
 * option; the format is that of libconfuse. Environment variables can take the place of the file. */
#ifndef WB_NODE_CONFIG_H
#define WB_NODE_CONFIG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "node/access/user.h"
#include "proto/base/log.h"
#include "proto/base/status.h"
#include "proto/address.h"
#include "proto/cluster/cluster_nodes.h"
#include "proto/tls/tls_context.h"
#include "raft/peer/peer_trust.h"

enum config_port { CONFIG_PEER, CONFIG_CLIENT, CONFIG_REDIS, CONFIG_REDIS_PLAIN, CONFIG_HTTP, CONFIG_PORTS };

/* A node, with the addresses that it announces to other nodes and to clients. */
struct config_node {
    uint64_t id;
    char *peer;   /* HOST:PORT, an IPv6 host in brackets */
    char *client; /* HOST:PORT */
    char *redis;  /* HOST:PORT; NULL if no node has a Redis port */
};

struct config_raft {
    unsigned election_timeout_ms;
    unsigned heartbeat_ms;
    uint64_t snapshot_log_bytes;
    unsigned snapshot_trailing; /* log entries */
    unsigned spread_stable_ms;  /* 0: no leader balancing */
    unsigned upgrade_wait_ms;
    /* The longest group-commit delay. */
    unsigned gather_ms;
    unsigned state_check_ms; /* 0: never */
};

struct config_flush {
    unsigned age_ms;
    unsigned age_max_ms;
    unsigned batch_rows;
    unsigned table_batch_rows; /* 0: not set; batches size themselves */
    uint64_t batch_bytes;
    unsigned in_flight;
    unsigned retry_min_ms;
    unsigned retry_max_ms;
    unsigned connect_timeout_ms;
    /* How long a statement waits for a lock. This also limits how long an old leader's session may keep the
     * fence row locked. 0 means 5,000. */
    unsigned lock_timeout_ms;
    unsigned statement_timeout_ms; /* 0 means 30,000 */
    unsigned expiry_sweep_ms;      /* 0: never */
    /* The interval of an idle group's fence heartbeat, which also publishes how fresh the database is. */
    unsigned note_ms;
    uint64_t retention_bytes; /* of each group */
    unsigned retention_s;     /* 0: flushed keys are not kept */
    unsigned connections;     /* shared by the flushes of all groups of this node */
    unsigned quarantine_retry_min_ms;
    unsigned quarantine_retry_max_ms;
};

struct config_redis {
    unsigned request_timeout_ms; /* a command without a result by then is answered with an error */
    unsigned leader_wait_ms;     /* how long a command waits while its group has no leader */
    unsigned slowlog_ms;         /* a command that takes this long is slow */
    unsigned script_ms;          /* the processor time after which a script is ended */
};

struct config_limits {
    uint64_t memory_max;    /* bytes: keys, values and their overhead, in all groups */
    uint64_t dirty_bytes;   /* of each group */
    uint64_t dirty_entries; /* of each group */
    uint64_t sessions;      /* of each group */
    uint64_t session_bytes; /* of each group */
    uint64_t write_id_s;
    uint64_t write_id_bytes; /* of each group */
    unsigned nodes_in_cgroup;
    unsigned connections;
    unsigned requests_per_connection;
    uint64_t output_bytes;     /* of each connection */
    uint64_t client_bytes;     /* of all connections together */
    unsigned idle_timeout_ms;  /* 0: never */
    unsigned frame_timeout_ms; /* 0: never */
    uint64_t disk_free_min_bytes;
};

/* Limits without a setting. They follow the limit of a small cgroup: see derive_buffers. */
struct config_bounds {
    bool memory_is_short;        /* false: all the following are 0, and each module has its usual limit */
    uint64_t limit_bytes;        /* the cgroup's */
    uint64_t request_bytes;      /* of one request, and of what it writes */
    uint64_t reply_bytes;        /* of one reply; 0: the usual limit */
    uint64_t script_bytes;       /* the memory of one running script */
    uint64_t script_store_bytes; /* see SCRIPT_STORE_BYTES */
    uint64_t log_entry_bytes;    /* see propose_fillers */
    uint64_t trim_bytes; /* above this resident memory, the holes in the heap are returned to the system */
};

/* An option that the file sets. A reload compares the hashes to find what has changed. */
struct config_key {
    char name[128]; /* KEY, SECTION.KEY or SECTION.TITLE.KEY */
    uint64_t hash;  /* of its value */
};

/* A printf format. Its argument is the reason that peer_trust_accepts_itself gives. */
#define CONFIG_PEERS_REFUSE                                                                                  \
    "the other nodes would refuse the certificate of this node: %s (docs/operate/peers.md)"

enum { CONFIG_ADVICE_MAX = 8 };

struct config {
    char *path; /* of the configuration file; or "environment" */
    bool from_environment;
    bool is_instance; /* the file is that of another node on this machine: see config_load_instance */
    /* NULL, or "FILE:LINE: ..." of a mistake that --check and a reload refuse. A starting node only logs it,
     * because a cluster may already be running with this file. */
    char *warning;
    /* "FILE:LINE: ..." of settings that may be intended, but are risky. They are reported, and the file is
     * accepted. */
    char *advice[CONFIG_ADVICE_MAX];
    unsigned n_advice;
    int variable_line; /* of the first ${NAME}; 0: the file has none */
    /* If the default of memory_max was lowered to fit the available memory: that memory. Else 0. */
    uint64_t memory_bytes;
    char *cluster;
    char *redis_plain_announce; /* "": see config_plain_address */
    uint64_t node_id;           /* 0: not given; allowed only in a file without node sections */
    bool ordinal;               /* node_id follows from the host name */
    char *join;                 /* a member's peer address, or NULL */
    /* The peer addresses of the node sections, if an ordinal node has no section: it joins through them. */
    char *founders[LIMIT_REPLICAS];
    unsigned n_founders;
    char *data_dir;
    unsigned groups;
    char *database; /* a connection string for libpq */
    char *schema;   /* a plain SQL identifier: lower case, needs no quotes */
    enum log_level log_level;
    unsigned slow_request_ms; /* 0: none is logged */
    unsigned name_wait_ms;    /* how long a start waits for this node's own names to resolve */
    bool allow_flushdb;
    bool delete_on_refused_set;
    bool allow_few_nodes;
    bool quorum_reads;
    bool sole_writer;                      /* no other program writes to wb.entry */
    bool watch;                            /* listen for rows that other programs change */
    struct config_node nodes[LIMIT_NODES]; /* in the order of the file; one of them is node_id's */
    unsigned n_nodes;                      /* may be 0, until config_set_nodes */
    char *listen[CONFIG_PORTS];            /* NULL: not given; see config_listen_address */
    struct user *users;
    unsigned n_users;
    struct config_key *keys;
    unsigned n_keys;
    struct peer_trust peers;
    struct tls_policy tls; /* with a reference to its context */
    struct config_raft raft;
    struct config_flush flush;
    struct config_redis redis;
    struct config_limits limits;
    struct config_bounds bounds;
    bool few_files; /* limits.connections was lowered to fit the limit of open files */
};

/* Read and check the file at @path. Returns OK with *@out set, which owns its strings until config_deinit.
 * Otherwise *@out is unchanged and @errmsg (@len bytes) has the reason: INVALID, "FILE:LINE: ..." for an
 * error in the file; IO, without a line, if it cannot be read. One thread at a time: libconfuse's scanner has
 * global state. */
enum status config_load(const char *path, struct config *out, char *errmsg, size_t len);
/* The memory that a process may use. */
struct config_memory {
    uint64_t bytes;  /* UINT64_MAX: not known */
    bool is_limited; /* by a cgroup, to less than the machine has */
};
/* Like config_load, for a process that has @memory. */
enum status config_load_for_memory(
    const char *path, struct config_memory memory, struct config *out, char *errmsg, size_t len);
/* Like config_load, from the variables WBNODE_* of @environment, which has the form of `environ`. Messages
 * begin with "VARIABLE: " instead of "FILE:LINE: ". */
enum status config_load_environment(char *const *environment, struct config *out, char *errmsg, size_t len);
/* Like config_load, for a further node on this machine. If @path is "wbnode.conf", read "wbnode-@name.conf".
 * If that does not exist and @name is a node id, take the settings of @path with this id, the folder
 * "data_dir-@name", the ports that the list of members announces, the HTTP port plus the id, and no plain
 * port. */
enum status config_load_instance(
    const char *path, const char *name, struct config *out, char *errmsg, size_t len);
/* The size of the longest Redis command. */
size_t config_command_bytes(const struct config *c);
/* For a reload: like config_load, from the file of @old, or from this process's environment. */
enum status config_load_again(const struct config *old, struct config *out, char *errmsg, size_t len);
/* The least of the machine's memory and the limits of this process's cgroups. /proc and /sys are
 * looked for in @root, which is "" outside of tests. */
struct config_memory config_available_memory(const char *root);
/* Log each advice as the event config-advice. */
void config_log_advice(const struct config *config, const struct logger *logger);
/* Free the strings of a loaded configuration. */
void config_deinit(struct config *config);

/* Return the entry of the node with this id, borrowed from @config, or NULL. */
const struct config_node *config_find_node(const struct config *config, uint64_t id);
/* Return the entry of this node (node_id), borrowed from @config; NULL without nodes. */
const struct config_node *config_self(const struct config *config);

/* Get the nodes of the file as a list of members with version 0. */
void config_nodes(const struct config *config, struct cluster_nodes *out);
/* Do @node and @member have the same addresses? False if @member is NULL. */
bool config_node_equals(const struct config_node *node, const struct cluster_node *member);
/* Replace the nodes by those of @list. Returns true if @config had nodes, and they differed from @list. */
bool config_set_nodes(struct config *config, const struct cluster_nodes *list);

/* Find the option @name; NULL if the file does not set it. */
const struct config_key *config_find_key(const struct config *config, const char *name);

/* The address at which clients reach the plain port, in @room. NULL: the port is closed. */
const char *config_plain_address(const struct config *config, char room[ADDRESS_TEXT_BYTES]);
/* "peer", "client", "redis", "redis_plain" or "http". */
const char *config_port_name(enum config_port port);
/* The address at which others reach @port of @node. Borrowed; NULL: the port is closed. The HTTP port is
 * never announced. */
const char *config_announced(const struct config_node *node, enum config_port port);
/* The address on which this node listens for @port. Borrowed; NULL: the port is closed. */
const char *config_listen_address(const struct config *config, enum config_port port);

/* The part of @memory that the logs of @groups groups get by default. */
uint64_t config_log_budget(uint64_t memory, uint32_t groups);

#endif
