/* The private part of struct replica, shared by raft/replica/replica*.c and raft/libraft/replica*.c. */
#ifndef WB_RAFT_REPLICA_PRIVATE_H
#define WB_RAFT_REPLICA_PRIVATE_H

#include <limits.h>

#include "proto/base/list.h"
#include "proto/limits.h"
#include "raft/libraft/internals.h"
#include "raft/replica/replica.h"

/* As libraft's snapshot threshold, which counts entries: never reached. */
enum { REPLICA_SNAPSHOT_NEVER = INT_MAX };

/* See the drawing in replica.c. */
enum leadership { LEADERSHIP_NONE, LEADERSHIP_STARTING, LEADERSHIP_READY };
/* FINISHING: waiting for replica_ops.finish_requests. DRAINING: waiting for pending entries and for the
 * target to catch up. SENT: libraft runs the transfer. */
enum transfer { TRANSFER_NONE, TRANSFER_FINISHING, TRANSFER_DRAINING, TRANSFER_SENT };
enum inflight_kind { INFLIGHT_COMMAND, INFLIGHT_FIRST_BARRIER, INFLIGHT_BARRIER, INFLIGHT_LEASE };

/* An entry that this replica has proposed, and that has not been applied yet. */
struct inflight {
    struct list link;
    union {
        struct raft_apply apply;
        struct raft_barrier barrier;
    } req; /* libraft keeps this in a list of its own, until the entry is applied or leadership is lost */
    enum inflight_kind kind;
    uint64_t index;
    uint64_t proposed_ms;
    uint64_t token;
};

/* The progress of a replica that catches up without a vote. `leaders` lists the nodes that it may follow,
 * from replica_follow_after. */
struct catch_up {
    struct {
        uint64_t node_id;
        uint64_t after_term;
    } leaders[LIMIT_NODES];
    unsigned n_leaders;
    /* The replica has caught up when it has `index` from the leader of `term`; 0: not known yet. */
    uint64_t term, index;
    bool done;
};

/* Entries that libraft counts as applied, although the state has not seen them yet: see replica_fsm.c. */
struct replay {
    uint64_t last_index;  /* the last index of the log at the start */
    struct buf queue;     /* of struct replay_entry */
    size_t next;          /* the offset in `queue` of the first entry that still waits */
    uint64_t new_bytes;   /* the bytes of entries above last_index that were queued since the last poll */
    raft_time contact_ms; /* the last contact with a leader before the first entry had to wait; 0: unknown */
};

/* A snapshot that is being taken or restored in steps. The times are for the log. */
struct snapshot_job {
    enum { JOB_NONE, JOB_TAKING, JOB_RESTORING } kind;
    uint64_t began_ms;
    uint64_t stall_ms;       /* the longest time for which the job has held the loop */
    uint64_t waited_ms;      /* the longest time for which entries could not be applied */
    uint64_t waits_since_ms; /* 0: no entry waits for the job */
    /* taking: libraft's request to store the snapshot, which is passed on after the last step */
    struct raft_io_snapshot_put *put;
    const struct raft_snapshot *snapshot;
    unsigned trailing;
    /* restoring */
    struct raft_buffer received; /* owned */
    uint64_t old_index;          /* the index of the state that will be replaced */
};

/* What a leader needs to change the configuration (replica_nodes.c). Times are by the raft_io's clock. */
struct changes {
    struct configuration_target target;
    struct raft_change request;
    struct server_answer {
        uint64_t node_id;
        raft_time until_ms; /* the server counts as silent from this time on */
    } answers[LIMIT_REPLICAS];
    raft_time elected_ms;
    raft_time next_transfer_ms;
    /* True: the next poll plans a change of the configuration. Each tick sets this. It stays set while a
     * change is under way or a server catches up. */
    bool due;
};

struct replica_private {
    enum leadership leadership;
    uint64_t term; /* the term that this replica leads */
    bool lost;     /* libraft has lost leadership, and replica_end_leadership has not run yet */
    bool stepped;  /* libraft has handled an event since the last poll began */
    bool started;
    bool closing;
    bool disk_low;
    struct list inflight;

    enum transfer transfer;
    uint64_t target_id;
    uint64_t drain_until_ms;
    struct raft_transfer transfer_req;

    struct changes changes;
    struct replay replay;
    uint64_t log_bytes;      /* the bytes of the commands applied since the last snapshot */
    uint64_t snapshot_index; /* of the last snapshot taken or restored */
    uint64_t snapshot_bytes; /* the size of that snapshot */
    bool restored;           /* a snapshot was restored: the next poll sets snapshot_index */
    bool compacting;         /* the next snapshot keeps as few entries as it may */
    struct buf snapshot_buf; /* threads of the pool use it until libraft calls snapshot_finalize */
    struct raft_buffer snapshot_view;
    struct snapshot_job job;
    int (*io_snapshot_put)(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *req,
        const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb cb);

    /* The role, term and leader in the last log line "role". */
    int seen_state;
    uint64_t seen_term;
    uint64_t seen_leader;

    raft_time contact_ms; /* when a leader was last heard, by the raft_io's clock; 0: never */
    struct {
        raft_index index;
        /* The current term when `index` was seen committed; no entry up to `index` has a higher one. */
        raft_term term;
    } committed;
    raft_index leader_commit; /* the highest commit index that a leader has sent */
    raft_time start_ms;       /* when the replica started, by the raft_io's clock */
    int (*io_start)(struct raft_io *io, unsigned msecs, raft_io_tick_cb tick, raft_io_recv_cb recv);
    raft_io_recv_cb recv; /* libraft's own callback; replica_recv.c sees each message before it */
    raft_io_tick_cb tick;
    enum replica_vote vote;
    struct catch_up catch_up;
    struct log_floor floor;
    bool snapshots_held;
    bool patient;
    unsigned eager_ticks; /* for so many more ticks, a replica without a leader asks for votes at each tick */
    void (*close_cb)(struct replica *r);
    char restore_errmsg[256];
    char errmsg[768];
};

/* Log and abort, for an error after which libraft must not take another step. */
_Noreturn void replica_fatal(struct replica *r, const char *what, int rv);
uint64_t replica_now_ms(const struct replica *r);

/* End leadership, if there is any: void the lease, free the entries in flight, and call leader_ended. */
void replica_end_leadership(struct replica *r);
/* libraft's step callback: remembers that leadership was lost. */
void replica_step_cb(struct raft *raft);

/* Put replica_recv.c between the raft_io and libraft. Call this before raft_start. */
void replica_intercept_io(struct replica *r);
/* Make @configuration the first entry of an empty log, although libraft has started already. */
void replica_store_first_configuration(struct replica *r, const struct raft_configuration *configuration);

/* Write what stands in a configuration in place of the address of @node_id, which the list @version adds. */
enum { REPLICA_LABEL_BYTES = 64 };
void replica_print_label(uint64_t version, uint64_t node_id, char out[REPLICA_LABEL_BYTES]);
/* Record that @node_id answers. Call this after libraft has handled its AppendEntries result. */
void replica_note_answer(struct replica *r, uint64_t node_id);
/* If this replica leads, make the next change of the configuration. */
void replica_nodes_poll(struct replica *r);

/* How many of the first entries of @append to pass to libraft in one message: all up to the next
 * configuration, which must begin a message. @append has at least one entry. */
unsigned replica_piece_length(const struct raft_append_entries *append);
/* Tell libraft that its previous configuration is committed. Call this before libraft gets @piece, an
 * AppendEntries whose first entry is the next configuration. */
void replica_commit_previous_change(struct replica *r, const struct raft_message *piece);
/* Pass a RequestVote to libraft on a replica that is no voter in its own configuration. */
void replica_receive_as_voter(struct replica *r, struct raft_message *request);
/* Would a snapshot that is taken now get the configuration that was in force at its index? */
bool replica_configuration_fits_snapshot(const struct replica *r);
/* Should an AppendEntries result from @node_id be passed to libraft? False: drop it. */
bool replica_takes_result_of(const struct replica *r, uint64_t node_id);

/* Fill @fsm with the functions of replica_fsm.c. */
void replica_fsm_init(struct replica *r, struct raft_fsm *fsm);
/* Put replica_fsm.c in front of the raft_io's snapshot_put. Call this before raft_start. */
void replica_fsm_start(struct replica *r);
/* Give up a snapshot that is being taken or restored. Call this right after raft_close. */
void replica_fsm_close(struct replica *r);
/* Apply about @bytes of the entries that wait in struct replay. */
void replica_replay(struct replica *r, uint64_t bytes);
/* The index up to which the state has seen the log. */
uint64_t replica_applied_index(struct replica *r);
/* Have a snapshot taken soon if the log has grown enough. */
void replica_snapshot_check_due(struct replica *r);

#endif
