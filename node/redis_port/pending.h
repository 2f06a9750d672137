/* A pending command: one that needs a group, from its start to its reply. If the group rejects the command
 * because this node does not lead it, the client is redirected, or the command waits here for a leader.
 *
 *              start, or retry                     rejected, and no other leader is known
 *   SUBMITTED <---------------- IN_PORT ----------------------------------------------------> WAITING
 *             ---------------->    |    <----------------------------------------------------
 *              the group is done   |     a leader is known, or the wait has lasted too long
 *                                  v
 *                                DONE: the reply is the result, MOVED, or CLUSTERDOWN
 *
 * The commands of a connection to one group must run in the order in which they were sent. So while any
 * command is WAITING, new commands for its group wait behind it. If a later command was already submitted and
 * does run, the WAITING command fails with CLUSTERDOWN instead of being retried.
 *
 * After a split, a command of the cluster port turns to the present group of its slot. A relayed command
 * runs only in the group that its front has chosen, because only that group can be asked about it. */
#ifndef WB_NODE_REDIS_PORT_PENDING_H
#define WB_NODE_REDIS_PORT_PENDING_H

#include "node/redis_port/reply.h"

struct redis_job;
struct redis_waiting;

/* What all pending commands share. */
struct redis_pendings {
    struct redis_context *context;
    struct redis_view *view;
    uint64_t sequence;             /* numbers the commands in the order of dispatch; the last one used */
    struct redis_waiting *waiting; /* one queue for each group */
    uint32_t waiting_n;            /* the commands in all these queues */
    size_t reply_bytes;            /* the memory of replies that are composed, but may not be sent yet */
};

enum redis_pending_state {
    REDIS_PENDING_IN_PORT, /* a long script without keys stays in this state while it runs */
    REDIS_PENDING_SUBMITTED,
    REDIS_PENDING_WAITING,
    REDIS_PENDING_DONE,
};

/* How a pending command tells its job (job.h) what happens. */
struct redis_job_events {
    void (*rejected)(struct redis_job *job); /* the group has not run the command: drop any work done */
    void (*ended)(struct redis_job *job);    /* the command is about to be answered: release the job */
};

/* Lives in the request's arena. */
struct redis_pending {
    struct group_request r;
    struct redis_dispatch d; /* holds a reference to d.conn */
    uint32_t group;
    uint16_t slot;
    uint8_t database; /* of the connection when the command was dispatched */
    uint64_t random;  /* a seed, the same in each evaluation of the command */

    /* The creator may set these. */
    void *data; /* the creator's state, for `end` and the evaluate function */
    /* Called once before the reply is sent, with the result in @p->r, to release `data`. Returns true if it
     * has composed the reply. Otherwise the reply is that of the last evaluation, or the usual error. */
    bool (*end)(struct redis_pending *p, struct resp_writer *w);
    const struct bytes *logged_key; /* see redis_answered.key */
    const char *error;              /* replaces the usual reply to STATUS_TOO_BIG */
    const char *exceeded;           /* explains that usual reply, unless the group does */
    uint32_t too_big;               /* see struct redis_answered */
    struct bytes key;               /* room for the key of a command that has only one */

    struct redis_job *job; /* NULL: the command runs no script */
    bool is_repeat;        /* the reply is that of an earlier try with the same id */

    /* private */
    struct redis_pendings *all;
    const struct redis_job_events *job_events;
    enum redis_pending_state state;
    uint8_t protocol;         /* of the connection when the command was dispatched */
    bool blind;               /* `key` is blind; see redis_key_use */
    uint32_t front_groups;    /* of a relayed command: redis_client.groups when it was dispatched */
    group_evaluate *evaluate; /* of a relayed command: the creator's function */
    bool evaluated;           /* of a relayed command: that function has run to its end */
    bool no_reply_memory;     /* the reply of the last evaluation was dropped for lack of memory */
    uint64_t sequence;
    uint64_t leader_deadline_ms; /* when the command stops waiting for a leader; 0: it has not waited yet */
    uint64_t retry_at_ms;        /* the earliest time to submit the command again */
    struct redis_pause pause;
    size_t reply_bytes;    /* this command's share of redis_pendings.reply_bytes */
    struct list conn_link; /* in redis_conn.pending or redis_conn.flush_waits */
    struct list link;      /* in the queue of its group while WAITING */
};

/* A key of a command. A blind key is written without being read, so its old value need not be loaded. */
struct redis_key_use {
    struct bytes key;
    bool blind;
};

void redis_pendings_init(struct redis_pendings *all, struct redis_context *context, struct redis_view *view);
void redis_pendings_deinit(struct redis_pendings *all);
/* Retry, redirect or fail the WAITING commands. */
void redis_pendings_turn(struct redis_pendings *all);
/* Return when the next turn is due, or UINT64_MAX. */
uint64_t redis_pendings_wake_ms(const struct redis_pendings *all);
/* The slot map has got one more group: let the WAITING commands of its slots wait for that group. */
void redis_pendings_on_split(struct redis_pendings *all);
/* Fail all WAITING commands, because the node is stopping. */
void redis_pendings_stop(struct redis_pendings *all);
/* Let the WB.WAITFLUSH commands of @c time out, because the connection has closed. */
void redis_pendings_cancel_flush_waits(struct redis_pendings *all, struct redis_conn *c);
/* Let the groups begin no pending command of @c. */
void redis_pendings_withdraw(struct redis_conn *c);

/* Create a pending command for the group of @slot: a transaction, whose keys are set afterwards; an
 * operator's request; or a wait until everything that is applied now has been flushed. */
struct redis_pending *redis_pending_create_transaction(struct redis_pendings *all,
    const struct redis_dispatch *d, uint16_t slot, group_evaluate *evaluate, bool read_only);
struct redis_pending *redis_pending_create_admin(
    struct redis_pendings *all, const struct redis_dispatch *d, uint16_t slot, struct group_admin *admin);
struct redis_pending *redis_pending_create_flush_wait(
    struct redis_pendings *all, const struct redis_dispatch *d, uint16_t slot, uint64_t timeout_ms);
/* Set the keys of a transaction. @uses are sorted and distinct, and need not outlive the call. */
void redis_pending_set_keys(struct redis_pending *p, const struct redis_key_use *uses, uint32_t n);
/* Give a transaction the write ids of its command, and of the @queue (may be NULL) of an EXEC. Returns false
 * after ending @p with an error. */
bool redis_pending_set_write_ids(struct redis_pending *p, struct redis_queued *queue);
/* Attach @job to a transaction, which may then use keys that it has not declared. */
void redis_pending_set_job(
    struct redis_pending *p, struct redis_job *job, const struct redis_job_events *events);
/* Submit @p to its group, let it wait for a leader, or redirect the client. @p may be freed on return. */
void redis_pending_start(struct redis_pending *p);
/* End a command that was never started because it needs no group. With STATUS_OK, its reply must have been
 * composed. @message may be NULL. */
void redis_pending_finish(struct redis_pending *p, enum status status, const char *message);

/* Count the memory of the composed reply, which is kept until the group is done. Call this at the end of each
 * evaluation, and return its result to the group. Returns @status, or STATUS_OVERLOADED after dropping the
 * reply if the kept replies take too much memory. */
enum status redis_pending_count_reply(struct redis_pending *p, enum status status);

/* Explain that the @size bytes of @what, such as "the reply has", exceed @limit. Returns STATUS_TOO_BIG. */
enum status redis_pending_exceeds(struct redis_pending *p, const char *what, uint64_t size, uint64_t limit);
/* The limit of a reply's size, and redis_pending_exceeds for it. */
size_t redis_pending_reply_max(const struct redis_pending *p);
enum status redis_pending_reply_exceeds(struct redis_pending *p, uint64_t size);
/* Let the error @reply of one command be that of all. Returns STATUS_TOO_BIG. */
enum status redis_pending_refuse(struct redis_pending *p, struct bytes reply);

/* Return when the command @d times out. */
uint64_t redis_deadline_ms(const struct redis_dispatch *d);
/* True: @d is relayed, and must not run, because its round has no room for more replies. */
bool redis_defer_if_round_is_over(const struct redis_dispatch *d);
/* Write the error for @status. @message is the group's explanation, or NULL. */
void redis_write_status_error(struct resp_writer *w, enum status status, const char *message);

static inline struct redis_pending *redis_pending_of(struct group_request *r)
{
    return list_entry(r, struct redis_pending, r);
}

/* Return a writer that appends to the reply of @p. */
static inline struct resp_writer redis_pending_writer(const struct redis_pending *p)
{
    return (struct resp_writer){.out = &p->d.request->reply, .protocol = p->protocol};
}

/* Return the number of keys of a transaction, including those that its scripts have added. */
static inline uint32_t redis_pending_key_count(const struct redis_pending *p)
{
    return p->r.n;
}

#endif
