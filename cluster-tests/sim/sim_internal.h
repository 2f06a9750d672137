/* What the files of the simulator share: nodes, clients, operations, and the functions of each file. */
#ifndef WB_SIM_INTERNAL_H
#define WB_SIM_INTERNAL_H

#include "cluster-tests/history/history.h"
#include "cluster-tests/sim/sim.h"
#include "cluster-tests/sim/checks/sim_history.h"
#include "cluster-tests/sim/sim_io.h"
#include "node/group/group_host.h"
#include "node/group/requests/transaction.h"
#include "node/state/snapshots/snapshot_writer.h"
#include "proto/cluster/placement.h"
#include "raft/roster/roster.h"

enum { SIM_CLIENTS_MAX = 6, SIM_OP_KEYS_MAX = 4, SIM_BURST_MAX = 6, SIM_COPIES = 8, SIM_DONE_MAX = 128 };

struct sim;
struct sim_node;

struct sim_replica {
    struct sim_node *node;
    uint32_t index; /* of the group */
    struct sim_disk disk;
    struct sim_io io;
    struct replica replica;
    struct group *group;
    struct fake_flusher flusher;
    struct fake_loader loader;
    struct snapshot_writer snapshot;
    uint64_t snapshot_hash; /* of the state when that snapshot began */
    bool held;              /* `replica` is open, or was when the process crashed */
    bool closed;            /* else it is open, or still closing */
    bool starting;
    bool kept_unopened;               /* the folder of an uncounted offshoot, from before the node's start */
    bool compacts;                    /* it asks for a snapshot after this turn */
    uint64_t ready_term;              /* the term in which it is a ready leader; 0: it is none */
    uint64_t led_us;                  /* when it was last seen as ready leader, or started */
    uint64_t wiped_index, wiped_term; /* of the newest applied entry when its folder was last wiped */
    uint64_t compared_index;          /* of its last state check */
    uint64_t change_index;            /* of its uncommitted configuration in the last turn */
    uint64_t checked_us;              /* io.stored_us when its configuration was last checked */
};

struct sim_node {
    struct sim *sim;
    unsigned index;
    struct sim_process process;
    bool alive;          /* its process runs */
    bool crashing;       /* it has crashed, and its memory is being released */
    bool exited;         /* its last process was refused, and ended itself */
    uint64_t process_id; /* a new one after each start */
    uint64_t boot_offset_ms;
    int64_t wall_offset_ms;
    struct identity identity;                      /* on its disk */
    struct folder_history folder_history;          /* likewise */
    struct folder_sighting sightings[LIMIT_NODES]; /* likewise */
    struct stored_nodes copy;                      /* likewise */
    bool wiped;                                    /* its next process finds empty disks */
    unsigned clocks_known;                         /* of its peers */
    uint32_t level_max;                            /* of its release */
    uint32_t level_offered;                        /* the highest that it has ever told another node */
    struct roster roster;
    struct sim_replica replicas[SIM_GROUPS_MAX];
    uint32_t n_groups; /* that its process knows of: these have a `group` */
    struct placement_pace pace;
    struct group_host host;
    struct fake_slots slots;               /* the database connections that its flushers share */
    struct sim_event turn, wake, recovery; /* recovery: restart after a crash, or resume after a pause */
};

enum sim_op_kind { SIM_GET, SIM_EXISTS, SIM_SCAN, SIM_UPDATE, SIM_WAIT, SIM_OPEN, SIM_TRANSACTION };

/* What a transaction does with one of its keys. */
enum sim_act {
    SIM_READ,
    SIM_PUT,
    SIM_REMOVE,
    SIM_ADD,          /* counters */
    SIM_APPEND,       /* lists */
    SIM_SET_FIELD,    /* hashes */
    SIM_REMOVE_FIELD, /* hashes */
    SIM_MOVE,         /* accounts: move an amount between this one and its partner, the key beside it */
};

/* A key as a transaction found it, and as it left it. Values are references. */
struct sim_seen {
    bool was_read; /* else it was written only */
    bool known;    /* `version` is known */
    uint64_t version;
    struct value *before, *after; /* NULL: absent */
    bool wrote;
    bool expired; /* `after` has expired while a long script ran, so readers see the write as a delete */
};

/* A long script of an attempt: see sim_script.c. */
struct sim_script {
    bool is_long;
    struct transaction *draft;
    struct fiber *fiber; /* NULL: it has not begun, or has returned */
    struct sim_event slice;
};

/* One attempt of an operation: a request on its way to a node, there, or on its way back. */
struct sim_attempt {
    struct list link; /* in op->attempts */
    struct sim_op *op;
    unsigned node;
    uint32_t group; /* to which the node has routed it */
    struct group_request request;
    struct operation_result results[SIM_OP_KEYS_MAX];
    struct sim_seen seen[SIM_OP_KEYS_MAX]; /* of a transaction */
    uint64_t number;                       /* rises with each request that reaches a node */
    struct group_scan scan;
    struct key_listing listing;
    const char *prefix; /* of a scan */
    uint32_t given;     /* keys that a scan returned, as bits */
    struct sim_script script;
    struct sim_event travel;
    uint64_t
        deposed_term; /* in which its node still led when it arrived, although a successor had committed */
    bool submitted;   /* the group has the request */
    bool late;        /* delayed for so long that its retries may overtake it */
};

/* The result of a request with a session. Every attempt must get the same one. */
struct sim_answer {
    bool received;
    enum status status;
    uint64_t versions[SIM_OP_KEYS_MAX]; /* 0: nothing was written */
};

/* An operation of a client. It lives until the client has its result or gives up, and no attempt is under
 * way. */
struct sim_op {
    struct list link; /* in sim->ops */
    struct sim *sim;
    struct sim_client *client; /* NULL: no client waits for it */
    enum sim_op_kind kind;
    uint32_t group;
    uint32_t n_groups; /* when it began */
    unsigned n;
    unsigned keys[SIM_OP_KEYS_MAX];
    uint64_t serials[SIM_OP_KEYS_MAX];
    struct sim_before befores[SIM_KEYS_MAX]; /* of the op's keys; of a wait and a scan: of all keys */
    char texts[SIM_OP_KEYS_MAX][SIM_VALUE_BYTES];
    struct bytes names[SIM_OP_KEYS_MAX];
    struct operation operations[SIM_OP_KEYS_MAX];
    bool stale, inspect, flushed;
    /* of a transaction */
    enum sim_act acts[SIM_OP_KEYS_MAX];
    bool blind[SIM_OP_KEYS_MAX]; /* written without being read */
    bool watches;                /* it writes only if all keys still have the versions `noted` */
    uint64_t noted[SIM_OP_KEYS_MAX];
    uint64_t wait_index;
    struct sim_scan *scan;
    /* attempts */
    struct list attempts;
    struct sim_attempt *current; /* the client waits for this one's answer */
    unsigned attempts_left;
    struct sim_event timer;     /* the timeout of the current attempt, or the pause before the next one */
    bool uncertain;             /* an attempt may have been executed, or may still be */
    bool resolved;              /* the client has its result, or gave up */
    uint64_t session, sequence; /* 0: none */
    struct list of_session;     /* in sim_session.awaited until resolved */
    bool forgotten;             /* the answer was SESSION_EXPIRED */
    struct sim_answer answer;
    size_t events[SIM_OP_KEYS_MAX]; /* in sim->client_history */
};

/* A scan, from its first request to its last. */
struct sim_scan {
    unsigned node;
    uint64_t process_id; /* of the node: another process does not know the cursor */
    uint32_t group;
    uint32_t n_groups; /* when it began */
    bool stale;
    const char *prefix;
    uint32_t looks;
    uint64_t cursor;
    bool lists; /* all keys, and not only those in memory */
    struct key_listing listing;
    struct sim_before befores[SIM_KEYS_MAX]; /* of the first request of a listing */
    uint32_t present; /* keys, as bits, that were in the node's memory at every request so far */
    uint32_t given;   /* keys, as bits, that were returned */
};

/* A session of one client with one group. */
struct sim_session {
    uint64_t id; /* 0: none */
    bool opening;
    uint64_t sequence;   /* the last one used */
    struct list awaited; /* of sim_op, by sequence */
};

struct sim_client {
    struct sim *sim;
    unsigned index;
    bool reader;       /* it only reads, often and at every node, to find leaders that were replaced */
    bool has_sessions; /* its updates have sessions */
    unsigned waiting;  /* operations that are not resolved */
    unsigned leader[SIM_GROUPS_MAX];
    struct sim_session sessions[SIM_GROUPS_MAX];
    bool has_noted[SIM_KEYS_MAX];
    uint64_t noted[SIM_KEYS_MAX]; /* the version that its last transaction found; 0: absent */
    struct sim_scan *scan;        /* the current one, or NULL */
    bool scanning;                /* a request of the scan is under way */
    struct sim_event think;
};

/* Which rows of a key the database refuses: see sim_rows.c. */
struct sim_rule {
    uint64_t until_us;
    bool all; /* else only some of its values */
    struct fake_refusal why;
};

/* A finished transaction, to check the order of those of one connection. */
struct sim_done {
    unsigned node;
    uint32_t group;
    uint64_t connection, number, index;
    unsigned n;
    unsigned keys[SIM_OP_KEYS_MAX];
    uint64_t wrote[SIM_OP_KEYS_MAX];    /* serial; 0: nothing, or a value without one */
    uint64_t saw[SIM_OP_KEYS_MAX];      /* likewise */
    uint64_t versions[SIM_OP_KEYS_MAX]; /* that it saw; 0: unknown, or absent */
};

/* A copy of the database. */
struct sim_copy {
    bool made;
    uint64_t made_us;
    struct fake_content content;
    uint64_t versions[SIM_KEYS_MAX]; /* of the history's keys */
};

/* The last replacement of the database, if that was a switchover from a server with a sequence mark. */
struct sim_switchover {
    uint64_t incarnation; /* of that server; 0: there is none */
    unsigned next_id;     /* of the sequence, at that time */
};

enum { SIM_SERVERS_MAX = 256 };

/* The servers of a run in which they tell their ids: see sim_travel.c. They are numbered as they appear. */
struct sim_servers {
    unsigned n; /* 0: another run */
    struct server_id ids[SIM_SERVERS_MAX];
    unsigned answering, parked; /* which of them has fake_db.content, and which has sim.primary */
    bool parked_is_up;
    /* What a group has abandoned may be restored, or be put back with the same id or by an operator. */
    bool abandoned_return;
    bool overruled; /* an operator has chosen a server */
    bool unlogged;  /* the last batch came before LEVEL_SERVERS, so no log may name its server */
    bool reached[SIM_SERVERS_MAX];              /* some node has connected, so its groups may have rewound */
    bool used[SIM_SERVERS_MAX];                 /* some group has written to it */
    unsigned written[SIM_GROUPS_MAX];           /* the server of each group's last batch */
    bool left[SIM_GROUPS_MAX][SIM_SERVERS_MAX]; /* the group has written to another server since */
    struct sim_event exchange;
};

/* The moments at which a fault may strike, beside those that it is scheduled for. */
enum sim_moment { AT_WRITE, AT_COMMIT, AT_QUARANTINE, AT_REWIND, AT_MAPPING, AT_SPLIT, SIM_MOMENTS };

struct sim {
    const struct sim_config *config;
    struct sim_result *result;
    struct sim_clock clock;
    struct sim_net net;
    struct fake_db db;
    struct sim_history history;    /* what the cluster has promised, with the checks */
    struct history client_history; /* what the clients saw, for the linearizability checker */
    unsigned n_nodes, n_groups, n_clients, n_keys;
    uint32_t n_born;               /* n_groups at first */
    unsigned n_founders;           /* n_nodes at first */
    struct script_engine *scripts; /* NULL: none has run yet */
    struct group_config group_config;
    struct replica_config replica_config;
    struct sim_node nodes[SIM_NODES_MAX];
    struct sim_client clients[SIM_CLIENTS_MAX];
    struct sim_tables *tables;   /* NULL: the run has none */
    struct table_watch *watch;   /* likewise */
    struct sim_large *large;     /* likewise */
    struct sim_members *members; /* NULL: they never change */
    struct sim_scale *scale;     /* NULL: the cluster never gets a placement */
    struct sim_relay *relay;     /* NULL: the nodes have no Redis port */
    struct sim_recover *recover; /* NULL: no majority is lost on purpose */
    struct list ops;
    struct list greetings, rounds;
    uint32_t levels[SIM_GROUPS_MAX]; /* in force, by the log */
    bool level_held;
    bool has_skipped_waits;      /* a command has gone on without the flush that it needs, as in an outage */
    unsigned evict_permille;     /* the chance of an eviction in a turn of the loop */
    uint64_t group_memory_bytes; /* the limit of a group, as far as it has clean entries to evict */
    uint64_t late_attempts, processes_started, arrivals;
    struct sim_done done[SIM_DONE_MAX]; /* a ring */
    unsigned done_next;

    /* drawn from the seed, for the whole run */
    bool sessions_are_few; /* the limit of sessions is so low that some are forgotten */
    bool written_once;     /* every key is written at most once */
    struct sim_switchover switchover;
    bool travels;  /* the database may go back in time */
    bool operated; /* operators do things */
    bool mixed;    /* the cluster is born at the first level, and nodes change their releases */
    uint64_t upgrade_wait_ms;

    /* phases */
    bool fault_free;  /* a period without faults, in which clients go on */
    bool faults_over; /* the end of the run: no more faults, no more writes */
    uint64_t writes_logged;
    bool repaired;           /* no row is refused any more */
    bool trace_off;          /* everything is being released */
    int64_t faults_over_us;  /* the time at which the end began, by the database's clock */
    unsigned next_unwritten; /* the next key to write, if written_once */

    /* faults (sim_faults.c) */
    unsigned faults_left;
    unsigned fault_weights[SIM_FAULTS];
    uint64_t fault_every_max_us;
    unsigned strike_permille[SIM_MOMENTS], log_full_permille;
    struct sim_event strike;
    uint32_t struck_group; /* the group that the next fault is aimed at */
    struct sim_event fault, healing, lag, wiping;
    unsigned left_behind;       /* the node that misses the writes before that wipe */
    bool lagged;                /* a node receives its messages late: */
    unsigned lagging, lag_step; /* which one, and how far that has gone */
    struct sim_node *turned;    /* the node whose turn was the last step */
    struct sim_node *exited;    /* the node that ended itself in the last step */
    struct sim_rule rules[SIM_KEYS_MAX];
    struct sim_copy copies[SIM_COPIES], primary;
    struct sim_servers servers;
    struct list commands; /* of operators */
    struct sim_event copying, operator_, adversary, fault_free_end;
    uint64_t fault_free_us; /* when the period without faults began */
    unsigned saved_cut_permille, saved_transient_permille, saved_slow_permille; /* from before that period */
    uint64_t saved_connect_us;
};

/* Add a line to the trace. */
void sim_trace(struct sim *sim, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* ---- sim_node.c: a node, as node/process/node.c is in the product ---- */

void sim_node_init(struct sim *sim, unsigned index);
void sim_node_boot(struct sim_node *n);
void sim_node_crash(struct sim_node *n);
/* End the process from inside a callback: it stores, sends and applies nothing more, and crashes after
 * this step. */
void sim_node_exit(struct sim_node *n);
/* Does it have a process, paused or not? */
bool sim_node_runs(const struct sim_node *n);
void sim_node_pause(struct sim_node *n);
void sim_node_resume(struct sim_node *n);
/* Schedule a turn of the node's loop, as something has happened in its process. */
void sim_node_schedule_turn(struct sim_node *n);
void sim_node_deinit(struct sim_node *n);
/* roster_ops.open_replica and drop_replica; @node is a sim_node. */
struct replica *sim_node_open_replica(void *node, uint32_t group);
void sim_node_drop_replica(void *node, uint32_t group);
/* Does the process of @s know its group? Else there is no `group` to give a request to. */
bool sim_replica_has_group(const struct sim_replica *s);
uint64_t sim_node_now_ms(const struct sim_node *n);
/* The wall clock of most nodes, as in node/process/node_group.c. */
uint64_t sim_node_wall_ms(struct sim_node *n);
/* The time of day on a clock that is @offset_ms ahead. */
uint64_t sim_wall_ms(const struct sim *sim, int64_t offset_ms);

/* ---- sim_rounds.c ---- */

/* group_env.send_round. */
void sim_rounds_send(void *replica, uint64_t node_id, struct bytes message);
void sim_rounds_deinit(struct sim *sim);

/* ---- sim_roster.c: greetings, and lost folders ---- */

/* Call it between replica_init and replica_start. */
void sim_roster_start(struct sim_node *n, const struct replica_peer *nodes, unsigned n_nodes);
/* Empty the folder of @n, which has crashed. */
void sim_roster_wipe(struct sim_node *n);
/* NULL: all members vote. */
struct sim_node *sim_roster_find_without_vote(struct sim *sim);
void sim_roster_check_all_vote(struct sim *sim);
/* Check the replicas that have caught up, and so vote before their node does. */
void sim_roster_check_early_votes(const struct sim_node *n);
void sim_greetings_deinit(struct sim *sim);

/* ---- sim_level.c: mixed releases ---- */

/* Set level_max for the next process of @n. */
void sim_level_draw_release(struct sim_node *n);
void sim_level_note_offer(struct sim_node *n, uint32_t level);
/* Raise the levels of the groups that @n leads, when it is time. */
void sim_level_drive(struct sim_node *n, uint64_t now_ms);
/* Check an entry that @s was the first to apply. */
void sim_level_check_entry(const struct sim_replica *s, uint64_t index, const Wblog__Entry *entry);
/* Check @s after each entry and snapshot. */
void sim_level_check_replica(struct sim_replica *s);

/* ---- sim_client.c: when clients send ---- */

void sim_client_init(struct sim *sim, unsigned index);
void sim_client_deinit(struct sim_client *c);
/* For the clients of large values: draw a replica of @group, which is mostly its leader unless @any is set.
 * NULL: it cannot take a request now. */
struct sim_replica *sim_client_draw_replica(struct sim *sim, uint32_t group, bool any);

/* ---- sim_request.c: what clients send ---- */

/* Draw the next operation of @c, and the *@node to send it to. NULL: none just now. */
struct sim_op *sim_request_draw(struct sim_client *c, unsigned *node);

/* ---- sim_op.c: attempts and retries of an operation ---- */

struct sim_op *sim_op_create(struct sim *sim, enum sim_op_kind kind, const unsigned *keys, unsigned n);
/* Send the prepared @op to @node for the first time. It frees itself. */
void sim_op_start(struct sim_op *op, struct sim_client *client, unsigned node);
/* Read @key at @node without a client; the history checks the result. */
void sim_read(struct sim *sim, unsigned key, unsigned node);
void sim_ops_deinit(struct sim *sim);

/* ---- sim_answer.c: results ---- */

/* Check an answer, also if no client waits for it any more. */
void sim_answer_check(struct sim_attempt *t);
/* Record the events of @op in the clients' history: its start, ... */
void sim_answer_begin(struct sim_op *op);
/* ... and its end. @t: the answer that ended it; NULL: the outcome is unknown. @done: it took effect; else it
 * certainly did not, and never will. */
void sim_answer_record(struct sim_op *op, const struct sim_attempt *t, bool done);

/* ---- sim_transaction.c ---- */

/* Draw a transaction, which may write if @writes. */
struct sim_op *sim_transaction_draw(struct sim_client *c, bool writes);
/* A transaction that only reads @keys. */
struct sim_op *sim_transaction_draw_read(struct sim *sim, const unsigned *keys, unsigned n);
/* group_request.evaluate of an attempt. */
enum status sim_transaction_evaluate(struct group_request *request, struct transaction *t);
/* Release what an evaluation found. */
void sim_transaction_clear(struct sim_attempt *t);
/* Note that it has @found its @i'th key. */
void sim_transaction_note_read(struct sim_attempt *t, unsigned i, const struct transaction_value *found);

/* ---- sim_script.c ---- */

/* Perhaps make the new attempt @t a script; release that when the group is done with it. */
void sim_script_choose(struct sim_attempt *t);
void sim_script_end(struct sim_attempt *t);
void sim_scripts_deinit(struct sim *sim);

/* ---- sim_check_transaction.c ---- */

/* Check a transaction that was answered with OK, or with CONDITION_FAILED because a watched key had
 * changed. */
void sim_transaction_check(struct sim_attempt *t);
/* Note the deletes of a transaction that the group has finished. */
void sim_transaction_note_deletes(struct sim_attempt *t);

/* ---- sim_scan.c: scans, which are several requests to one node ---- */

/* The next request of the client's scan, or the first of a new one at *@node. NULL: one is under way. */
struct sim_op *sim_scan_step(struct sim_client *c, unsigned *node);
/* Note which keys the group has in memory while it answers. */
void sim_scan_note_present(struct sim_attempt *t);
/* Check the keys that a request returned, and return them as bits. */
uint32_t sim_scan_check(struct sim_attempt *t);
/* Go on with the scan after the answer @t. NULL: end it. */
void sim_scan_answered(struct sim_op *op, const struct sim_attempt *t);

/* ---- sim_rows.c: rows that the database refuses ---- */

/* fake_db.refuses; @data is the sim. */
bool sim_rows_refused(void *data, const struct fake_write *write, struct fake_refusal *out);
/* Refuse rows of some keys from now on. */
void sim_rows_refuse(struct sim *sim);
/* Refuse none any more. */
void sim_rows_repair(struct sim *sim);

/* ---- sim_travel.c: the database goes back in time ---- */

void sim_travel_start(struct sim *sim);
/* Check that no batch goes to a server that its group has left, and that no group counts a loss for that. */
void sim_travel_check_commit(struct sim *sim, uint32_t group);
/* Put another copy in the place of the database, as a @standby at first. False: there is no copy. */
bool sim_travel(struct sim *sim, bool standby);
/* Promote the standby, or let the primary return. */
void sim_travel_end_standby(struct sim *sim);
void sim_travel_stop(struct sim *sim);
void sim_travel_deinit(struct sim *sim);

/* ---- sim_operator.c: what operators do ---- */

void sim_operators_start(struct sim *sim);
/* Is the flush running, with the settings of the configuration? */
bool sim_operators_settings_are_default(const struct state *state);
/* Ask the leader to drop @key from its quarantine. */
void sim_operator_drop(struct sim *sim, struct bytes key);
void sim_operators_deinit(struct sim *sim);

/* ---- sim_faults.c: what fails, and when ---- */

/* Draw the weights of the faults. Call it before the workloads start. */
void sim_faults_draw(struct sim *sim);
void sim_faults_start(struct sim *sim);
/* Draw the chance, below @most_permille, of the lasting @fault; 0 if the run lacks that fault. */
unsigned sim_faults_chance(struct sim *sim, enum sim_fault fault, unsigned most_permille);
/* Perhaps let a fault strike @group, which has reached @moment; or has applied @entry for the first time. */
void sim_faults_strike(struct sim *sim, enum sim_moment moment, uint32_t group);
void sim_faults_applied(const struct sim_replica *s, const Wblog__Entry *entry);
bool sim_faults_log_is_full(struct sim *sim);
/* Crash @n, if it is up, and start it again later. */
void sim_faults_crash(struct sim *sim, struct sim_node *n);
/* Crash @n and wipe its folder, unless a group would lose its majority. */
void sim_faults_wipe(struct sim *sim, struct sim_node *n);
/* Lock some rows from outside the cluster. */
void sim_faults_lock_rows(struct sim *sim);
/* A command has moved the row of @key to another parent. Perhaps lock the row, for longer than a delete of
 * the old parent waits. */
void sim_faults_lock_moved_row(struct sim *sim, struct bytes key);
/* Start @n, which is down, after @delay_us. */
void sim_faults_start_later(struct sim_node *n, uint64_t delay_us);
/* Draw the next fault after a period without any. */
void sim_faults_continue(struct sim *sim);
/* End all faults, and start and resume all nodes. */
void sim_faults_heal(struct sim *sim);
/* Heal for the rest of the run. */
void sim_faults_stop(struct sim *sim);

/* ---- sim_fault_free.c ---- */

/* Begin a period without faults. At its end the flush must have caught up. */
void sim_fault_free_begin(struct sim *sim);

/* ---- sim_end.c: the end of a run ---- */

/* The replica that is the ready leader of @group, or NULL. */
struct sim_replica *sim_ready_leader(struct sim *sim, uint32_t group);
/* Run until everything is flushed and all replicas agree. False: it does not settle. */
bool sim_settle(struct sim *sim);
/* Compare the replicas, the database, and the clients' results. */
void sim_compare(struct sim *sim);

/* ---- sim.c ---- */

/* Begin the next act of @kind. The rest of the current event draws from the act's own random stream. False:
 * the act is left out. */
bool sim_act_begins(struct sim *sim, enum sim_act_kind kind);
/* Does the retention never end? */
bool sim_retains_all(const struct sim *sim);
/* The group of @key after all splits so far. */
uint32_t sim_group_of(const struct sim *sim, struct bytes key);
/* Run until the virtual time @until_us. False: a check has failed. */
bool sim_run_until(struct sim *sim, uint64_t until_us);

#endif
