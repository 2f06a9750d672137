/* What the files redis_port*.c share. A command goes through these states:
 *
 *   command --> DISPATCH ---local or session command---------------------------------------> reply
 *                ^ |  \----must run after earlier ones---> HELD (conn.held)
 *                | |                                        |
 *                +-|--------- the earlier ones are done ----+
 *                  v
 *              SUBMITTED ----done by its group---------------------------------------------> reply
 *                ^ |  \-----rejected, another node leads-----------------------------------> MOVED
 *    this node   | v
 *    leads again +-- WAITING (waiting.list): rejected, and no node leads ---for too long---> CLUSTERDOWN
 *
 * A HELD command holds back all later ones of its connection. A WAITING command holds back later ones for the
 * same group. If a later one of its connection was executed all the same, a WAITING command fails instead of
 * being retried, because it would run out of order. */
#ifndef WB_NODE_REDIS_PORT_INTERNAL_H
#define WB_NODE_REDIS_PORT_INTERNAL_H

#include "node/group/requests/cursors.h"
#include "node/redis_port/redis_port.h"
#include "node/redis_port/commands/command.h"
#include "node/redis_port/commands/script_store.h"
#include "node/redis_port/commands/stats.h"

struct redis_job;
struct redis_pending;

/* Limits of what MULTI and WATCH keep for one connection. */
enum { REDIS_MULTI_BYTES_MAX = 4 * 1024 * 1024, REDIS_WATCHED_MAX = 1024 };

/* One connection. It lives until its client has disconnected and its pending requests have ended. */
struct redis_conn {
    struct redis_client *client; /* owned */
    unsigned refs;               /* the connection itself, and its pending requests */
    struct redis_login *login;   /* a password is being checked: later commands wait */
    bool closed;
    bool quitting;           /* after QUIT: later commands are not run */
    uint64_t group_conn;     /* its id for the groups */
    struct list pending;     /* of redis_pending.conn_link, oldest first, without those in flush_waits */
    struct list flush_waits; /* likewise, requests that only wait for the flush */
    /* Running EXECs with commands that read or change settings of the connection, WB.FORGET, and long
     * scripts without keys: later commands wait for them. */
    unsigned run_alone;
    unsigned jobs;        /* pending requests with scripts: its user must not change before they have run */
    bool script_failed;   /* its last long script */
    bool walking;         /* later commands wait for a walk, too: see redis_port_walk.h */
    uint64_t walk_end_ms; /* their timeouts count from then */
    unsigned watching;    /* WATCH commands without a reply yet, at most one */
    uint64_t watch_epoch; /* changes when the watched keys are dropped */
    size_t multi_bytes;   /* queued and watched, as counted in redis_port.multi_bytes */
    struct list held;     /* of struct held_request */
    struct list link;     /* in redis_port.held_conns while `held` is not empty */
    bool resume;          /* dispatch the held requests in the next turn */
    bool refused;         /* the server refused a command behind held ones */
};

/* The commands that wait until one group has a leader. */
struct redis_waiting {
    struct list list; /* of redis_pending.link, oldest first */
    uint64_t wake_ms; /* when to check them at the latest */
};

/* The last duration measured, which commands that were received at the same time may share. */
struct redis_reading {
    uint64_t received_us, duration_us;
    unsigned uses_left;
};

/* A wait of a command in the port, between two submissions to its group. */
struct redis_pause {
    uint64_t since_us;
    uint64_t *sum_us; /* the member of group_request.waits that it counts for; NULL: there is no pause */
};

/* See redis_port_job.h. */
struct redis_jobs {
    struct script_engine *engine; /* for quick runs */
    struct list queued, running;  /* of redis_job.link */
    unsigned running_n;
    uint64_t deadline_check_ms;
    uint64_t log_second_ms; /* since when log_lines are counted */
    unsigned log_lines;
};

enum { REDIS_RECENT_COMMANDS = 61 };

struct redis_port {
    struct redis_port_config config;
    const struct resp_server *server;
    bool closing;
    bool resume; /* a connection has `resume` set */
    uint64_t now_ms;
    uint64_t random;
    uint64_t sequence;             /* of the newest pending request */
    struct redis_waiting *waiting; /* of each group */
    uint32_t waiting_n;
    size_t multi_bytes;  /* queued and watched by all connections */
    size_t reply_bytes;  /* of composed replies that may not be sent yet */
    uint64_t local_work; /* keys visited in this turn by commands without a group, roughly */
    struct list held_conns;
    struct list walks; /* of redis_walk.link */
    size_t walk_bytes; /* of the keys that walks have found */
    struct cursors cursors;
    const struct user *caller; /* of the local command that runs */
    bool caller_readonly;      /* the client of the local command that runs has sent READONLY */
    unsigned slot_shift;       /* see redis_node_view */
    struct redis_node_view view;
    bool view_fresh;                                           /* `view` was filled in this turn */
    const struct redis_command *recent[REDIS_RECENT_COMMANDS]; /* by a hash of the name; NULL: none yet */
    struct redis_reading reading;
    struct redis_stats stats;
    struct outcomes outcomes;
    struct script_store scripts;
    struct redis_jobs jobs;
};

/* One command while it is dispatched. */
struct redis_dispatch {
    struct redis_port *port;
    struct redis_conn *conn;
    struct resp_request *request;
    const struct redis_command *command; /* or the subcommand */
    bool silent;                         /* CLIENT REPLY: send no reply */
    bool rejected;                       /* it is answered without being run */
    const struct latency_waits *waits;   /* NULL: it has not waited for a group */
    const struct group_request *result;  /* of its redis_pending, once that has ended; else NULL */
    const struct bytes *key;             /* for the log, if its arguments have none */
};

enum redis_pending_state { REDIS_SUBMITTED, REDIS_WAITING };

/* A command that needs its group, until its reply; in the request's arena. */
struct redis_pending {
    struct group_request r;
    struct redis_port *port;
    struct redis_conn *conn; /* counted in refs */
    struct resp_request *request;
    const struct redis_command *command;
    uint32_t group;
    uint16_t slot;
    uint8_t protocol;
    bool silent;
    enum redis_pending_state state;
    uint64_t sequence;
    uint64_t random;
    uint64_t leader_deadline_ms; /* when it stops waiting for a leader; 0: it has not waited yet */
    uint64_t retry_at_ms;        /* the earliest time to submit it again */
    struct redis_pause pause;
    const struct bytes *logged_key; /* see redis_dispatch.key */
    size_t reply_bytes;             /* as counted in redis_port.reply_bytes */
    bool no_reply_memory;           /* the last evaluation had no memory for its reply */
    struct list conn_link;          /* in conn->pending or conn->flush_waits */
    struct list link;               /* in redis_waiting.list */
    /* Compose the reply to the result in @p->r and release `data`. Returns false to leave the reply to the
     * common code. NULL for ordinary commands. */
    bool (*end)(struct redis_pending *p, struct resp_writer *w);
    void *data;            /* for `end` and r.evaluate */
    struct redis_job *job; /* NULL: it runs no script */
    const char *error;     /* replaces the common reply to TOO_BIG */
    struct bytes key;
    bool blind;
};

/* A key of a command. blind: it is written without being read before. */
struct redis_key_use {
    struct bytes key;
    bool blind;
};

/* ---- redis_port.c: connections, dispatch, replies ---- */

void redis_conn_unref(struct redis_conn *c);
uint64_t redis_next_random(struct redis_port *port);
bool redis_turn_work_is_spent(const struct redis_port *port);
void redis_dispatch_local(struct redis_dispatch *d);
/* Send the reply that was composed; if @silent, none. */
void redis_send_reply(struct resp_request *request, bool silent);
struct resp_writer redis_writer(const struct redis_dispatch *d);
/* Run a local command and count its work. */
void redis_run_local(struct redis_port *port, struct redis_local_call *call);
/* Count a command that needs no group, and send its composed reply. */
void redis_reply(struct redis_dispatch *d);
void redis_reply_error(struct redis_dispatch *d, const char *error);
/* The same for a command that cannot be queued, which also makes EXEC fail. */
void redis_reject_command(struct redis_dispatch *d, const char *error);

/* ---- redis_port_access.c ---- */

/* NULL: a stranger. A reload can change it while a command is pending. */
const struct user *redis_user(const struct redis_port *port, struct redis_client *client);
/* Return whether to dispatch the command. If not, it was rejected, or is handled as a login. */
bool redis_admit(struct redis_dispatch *d);
/* Tell the server that the client's login has changed. */
void redis_update_gate(struct redis_dispatch *d);
void redis_cancel_login(struct redis_conn *c);

/* ---- redis_port_pending.c: requests that need a group ---- */

extern const char redis_cluster_down[];
/* Write the first word of the error for @status. */
enum { REDIS_ERROR_CODE_BYTES = 32 };
void redis_error_code(enum status status, char code[REDIS_ERROR_CODE_BYTES]);
/* Let the next turn dispatch the held requests of @c. */
void redis_release_held(struct redis_port *port, struct redis_conn *c);
/* Create the pending request of a command for the group of @slot, with the fields that all have. The caller
 * sets the others in `r`. */
struct redis_pending *redis_pending_create(struct redis_dispatch *d, uint16_t slot, enum group_op kind);
/* Submit it to its group, let it wait for a leader, or redirect the client. */
void redis_pending_start(struct redis_pending *p);
/* End a request that turned out to need no group. With OK, its reply has been composed. @message may be
 * NULL. */
void redis_pending_finish(struct redis_pending *p, enum status status, const char *message);
/* Call this at the end of each evaluation with its @status. It counts the composed reply, which is kept until
 * the group allows to send it, and returns OVERLOADED if such replies take too much memory. */
enum status redis_pending_count_reply(struct redis_pending *p, enum status status);
/* If another node is known to lead the group of @slot, compose the reply MOVED and return true. (The caller
 * decides whether READONLY applies.) */
bool redis_write_moved(struct redis_port *port, uint16_t slot, struct resp_writer *w);
/* Return the group with this index, or that of a slot. */
struct group *redis_group_at(const struct redis_port *port, uint32_t group);
struct group *redis_group_of_slot(const struct redis_port *port, uint16_t slot);

/* For the commands that wait for @group's leader: retry or end them in each turn; return when that is due;
 * end all. */
void redis_process_waiting(struct redis_port *port, uint32_t group);
uint64_t redis_waiting_wake_ms(const struct redis_port *port);
void redis_end_waiting(struct redis_port *port);

/* ---- redis_port_keyed.c ---- */

/* Up to this many keys of a command need no memory from the arena. */
enum { REDIS_FEW_KEYS = 8 };
/* Find the keys of a command and their common slot. Returns their number; *@at gets their indexes in the
 * arguments, in the arena or in @few. Returns 0 if the command was rejected. */
uint32_t redis_find_keys(
    struct redis_dispatch *d, const uint32_t **at, uint32_t few[REDIS_FEW_KEYS], uint16_t *slot);
/* The same, as merged uses. *@uses has room for REDIS_FEW_KEYS, and is replaced if they are more. */
uint32_t redis_find_key_uses(struct redis_dispatch *d, struct redis_key_use **uses, uint16_t *slot);
/* Sort @uses and merge equal keys. Returns how many are left. */
uint32_t redis_merge_keys(struct redis_key_use *uses, uint32_t n);
/* Set the keys of @p from merged @uses. */
void redis_set_keys(struct redis_pending *p, const struct redis_key_use *uses, uint32_t n);
/* Run one command with keys. Returns TOO_BIG if its reply would be too large. */
enum status redis_run_keyed(struct redis_pending *p, const struct redis_command *command,
    const struct bytes *args, uint32_t n, struct transaction *t, struct resp_writer *w);
void redis_dispatch_keyed(struct redis_dispatch *d);

/* ---- redis_port_multi.c ---- */

void redis_dispatch_multi(struct redis_dispatch *d);
void redis_dispatch_exec(struct redis_dispatch *d);
void redis_dispatch_discard(struct redis_dispatch *d);
void redis_dispatch_watch(struct redis_dispatch *d);
void redis_dispatch_unwatch(struct redis_dispatch *d);
/* Reject EXEC, and discard its transaction. */
void redis_abort_exec(struct redis_dispatch *d, const char *why);
/* Queue a command inside MULTI. */
void redis_queue_command(struct redis_dispatch *d);
void redis_end_multi(struct redis_dispatch *d);
/* Count again what the connection queues and watches; or stop counting it. */
void redis_update_multi_bytes(struct redis_port *port, struct redis_conn *c);
void redis_release_multi_bytes(struct redis_port *port, struct redis_conn *c);

/* ---- redis_port_script.c, redis_port_job.c: commands with scripts ---- */

void redis_dispatch_script(struct redis_dispatch *d);
void redis_jobs_init(struct redis_jobs *jobs);
void redis_jobs_deinit(struct redis_jobs *jobs);
/* Drop what @job has done so far; also release it, as its request ends. */
void redis_job_reset(struct redis_job *job);
void redis_job_end(struct redis_job *job);
/* Continue the long jobs in each turn; return when that is due; end all; SCRIPT KILL. */
void redis_process_jobs(struct redis_port *port);
uint64_t redis_jobs_wake_ms(const struct redis_port *port);
void redis_end_jobs(struct redis_port *port);
bool redis_kill_jobs(void *port);

/* ---- redis_port_walk.c, redis_port_scan.c, redis_port_clear.c: commands on all keys ---- */

void redis_dispatch_scan(struct redis_dispatch *d);
void redis_dispatch_keys(struct redis_dispatch *d);
void redis_dispatch_flushdb(struct redis_dispatch *d);
/* Continue them in each turn; return when that is due; end all. */
void redis_process_walks(struct redis_port *port);
uint64_t redis_walks_wake_ms(const struct redis_port *port);
void redis_end_walks(struct redis_port *port);

/* ---- redis_port_own.c: WB.* ---- */

void redis_dispatch_flushed(struct redis_dispatch *d);
void redis_dispatch_waitflush(struct redis_dispatch *d);
void redis_dispatch_forget(struct redis_dispatch *d);
void redis_dispatch_lag(struct redis_dispatch *d);

/* ---- redis_port_stats.c ---- */

/* Measure and count a request whose reply is composed. */
void redis_count_request(const struct redis_dispatch *d);
/* Begin a pause of @r. If its group is @led, the database is the cause; else an election is. */
struct redis_pause redis_pause_begin(const struct redis_port *port, bool led, struct group_request *r);
void redis_pause_end(const struct redis_port *port, struct redis_pause *pause);
/* Count a command that was not run. @command is NULL if it is unknown. */
void redis_count_rejected(struct redis_port *port, const struct redis_command *command, struct bytes reply);
/* Count a command that has run. Only the beginning of @reply matters. */
void redis_count_call(
    struct redis_port *port, const struct redis_command *command, struct bytes reply, uint64_t duration_us);
/* Read the clock, and return the time since @request was received. */
uint64_t redis_elapsed_us(const struct redis_port *port, const struct resp_request *request);

/* ---- redis_port_view.c ---- */

/* Return what local commands can see of the node in this turn of the loop. */
const struct redis_node_view *redis_view(struct redis_port *port);

#endif
