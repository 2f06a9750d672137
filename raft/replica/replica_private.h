/* What the files replica*.c share. */
#ifndef WB_RAFT_REPLICA_PRIVATE_H
#define WB_RAFT_REPLICA_PRIVATE_H

#include <limits.h>

#include "proto/base/list.h"
#include "proto/limits.h"
#include "raft/replica/replica.h"

enum { REPLICA_SNAPSHOT_NEVER = INT_MAX }; /* the library's threshold in entries; ours is in bytes */

enum leadership { LEADERSHIP_NONE, LEADERSHIP_STARTING, LEADERSHIP_READY };
enum transfer { TRANSFER_NONE, TRANSFER_DRAINING, TRANSFER_SENT };
enum inflight_kind { INFLIGHT_COMMAND, INFLIGHT_FIRST_BARRIER, INFLIGHT_BARRIER };

struct inflight {
    struct list link;
    union {
        struct raft_apply apply;
        struct raft_barrier barrier;
    } req; /* the library links it in its own list until the index applied or leadership is lost */
    enum inflight_kind kind;
    uint64_t index;
    uint64_t proposed_ms;
    uint64_t token;
};

/* How a replica without a vote gets up to date. */
struct catch_up {
    struct {
        uint64_t node_id;
        uint64_t after_term;
    } leaders[LIMIT_NODES];
    unsigned n_leaders;
    uint64_t term, index; /* it is done when it has this index from the leader of this term; 0: not known */
    bool done;
};

/* Entries that libraft counts as applied, and the state has not seen yet: see replica_fsm.c. */
struct replay {
    uint64_t last_index; /* of the log at the start */
    struct buf queue;    /* of struct replay_entry */
    size_t next;         /* offset of the first that waits */
    uint64_t new_bytes;  /* of entries above last_index that were queued since the last poll */
};

/* For the member step. Times are the library's. */
struct changes {
    struct member_target target;
    struct raft_change request;
    struct server_answer {
        uint64_t node_id;
        raft_time until_ms; /* from then on it counts as silent */
    } answers[LIMIT_NODES];
    raft_time elected_ms;
    raft_time next_transfer_ms;
    bool due; /* after each tick, and in each poll while the next change may be near */
};

struct replica_private {
    enum leadership leadership;
    uint64_t term; /* that it leads */
    bool lost;     /* leadership was lost in some step since the last poll */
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
    uint64_t log_bytes;      /* of commands applied since the last snapshot */
    uint64_t snapshot_index; /* of the last snapshot taken or restored */
    uint64_t snapshot_bytes; /* its size */
    bool restored;           /* snapshot_index is to be taken from last_applied */
    bool compacting;         /* the next snapshot keeps as few entries as it may */
    struct buf snapshot_buf; /* read by a thread of the pool until finalize */
    struct raft_buffer snapshot_view;

    int seen_state;
    uint64_t seen_term;
    uint64_t seen_leader;

    raft_time contact_ms; /* the library's time when a leader was heard last; 0: never */
    struct {
        raft_index index;
        raft_term term; /* this replica's, when it had committed `index`: no entry up to there is newer */
    } committed;
    raft_index leader_commit; /* the highest commit index that a leader has told */
    raft_time start_ms;       /* the same clock at the start */
    int (*io_start)(struct raft_io *io, unsigned msecs, raft_io_tick_cb tick, raft_io_recv_cb recv);
    raft_io_recv_cb recv; /* the library's: we listen before it */
    raft_io_tick_cb tick;
    enum replica_vote vote;
    struct catch_up catch_up;
    void (*close_cb)(struct replica *r);
    char restore_errmsg[256];
    char errmsg[768];
};

/* An error of the library's after which it must not take another step. */
_Noreturn void replica_fatal(struct replica *r, const char *what, int rv);
uint64_t replica_now_ms(const struct replica *r);

/* End leadership, if there is one: void the lease, free what is in flight, call leader_ended. */
void replica_end_leadership(struct replica *r);
/* libraft's step callback: remembers that leadership was lost. */
void replica_step_cb(struct raft *raft);

/* Put replica_recv.c between the raft_io and the library. Call it before raft_start. */
void replica_intercept_io(struct replica *r);
/* Only for a follower. */
void replica_forget_leader(struct replica *r);

/* The library has just handled an AppendEntries result of @node_id. */
void replica_note_answer(struct replica *r, uint64_t node_id);
/* As leader, take the next member step. */
void replica_members_poll(struct replica *r);

/* How many entries of @append, which has some, the library may get in one message. */
unsigned replica_piece_length(const struct raft_append_entries *append);
/* Call it before the library gets @piece, which begins with a configuration. */
void replica_commit_previous_change(struct replica *r, const struct raft_message *piece);
/* Give the library of a replica that is no voter a RequestVote. */
void replica_receive_as_voter(struct replica *r, struct raft_message *request);
/* Would a snapshot that is taken now have the configuration of its index? */
bool replica_configuration_fits_snapshot(const struct replica *r);
/* May the library get an AppendEntries result of @node_id? */
bool replica_takes_result_of(const struct replica *r, uint64_t node_id);

/* Set in @fsm what libraft calls. */
void replica_fsm_init(struct replica *r, struct raft_fsm *fsm);
/* Apply about @bytes of the entries that wait. */
void replica_replay(struct replica *r, uint64_t bytes);
/* The index up to which the state has seen the log. */
uint64_t replica_applied_index(struct replica *r);
/* Have a snapshot taken soon if the log has grown enough. */
void replica_snapshot_check_due(struct replica *r);

#endif
