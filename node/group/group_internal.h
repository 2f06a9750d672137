/* Shared by group*.c only. */
#ifndef WB_NODE_GROUP_INTERNAL_H
#define WB_NODE_GROUP_INTERNAL_H

#include "node/group/group.h"
#include "node/group/admin/group_admin.h"
#include "node/group/database/group_aside.h"
#include "node/group/database/group_batch.h"
#include "node/group/group_host.h"
#include "node/group/database/group_retry.h"
#include "node/group/database/loads.h"
#include "node/group/overlay.h"
#include "node/group/stamp.h"
#include "node/group/requests/transaction.h"
#include "node/state/state_aside.h"
#include "node/state/state_rows.h"
#include "proto/base/arena.h"
#include "proto/log_entry.h"

/* The state of a request: see group.h. Each state has a list. */
enum request_where {
    AT_READY,        /* group.ready */
    AT_WAIT_OVERLAY, /* proposal.readers */
    AT_WAIT_APPLY,   /* proposal.writers: its writes may be in the log */
    AT_WAIT_LOAD,    /* group.loading or listing */
    AT_WAIT_LEASE,   /* group.lease_next or lease_now */
    AT_WAIT_FLUSH,   /* group.flush_waiters */
    AT_WAIT_ADMIN,   /* group.admin_waiters */
    AT_PAUSED,       /* group.paused */
};

/* Invalidations that could not be completed at once: see group_invalidate.c. */
struct invalidation {
    bool sweeping; /* a sweep over all keys is under way, some in each turn, from @cursor on */
    bool again;    /* start another sweep after this one */
    uint64_t cursor;
    bool sweep_later; /* start a sweep when F has reached @later_index */
    uint64_t later_index;
    struct deferred_key *first, *last; /* keys that were in a batch in flight when they were invalidated */
    uint32_t n;
};

/* See group_compare.c. */
struct state_checks {
    uint64_t due_ms;        /* of the next StateCheck; 0: not set yet */
    uint64_t index, digest; /* of the last StateCheck at which a digest was computed */
    uint64_t not_before_ms; /* no digest is computed before */
    bool digest_due;        /* this node proposed that StateCheck, and has not proposed its digest */
    struct group_comparison last;
};

/* See group_maps.c and group_reload.c. */
struct group_tables {
    uint64_t hold_index, hold_term; /* see group_writes_are_held */
    uint32_t changes;               /* how often the mappings have changed on this replica */
    bool sweeping;                  /* outdated copies are being dropped, from @cursor on */
    uint64_t cursor;
    uint64_t reload_at_ms;
    uint64_t resume_loads_at_ms;      /* see loads_postpone */
    uint64_t away_until_ms[MAPS_MAX]; /* a load from the table has failed */
};

/* See group_waits.c. */
struct stopwatches {
    struct latency_waits elapsed;
    struct group_log_progress seen; /* when they were last advanced */
    bool fresh;                     /* no turn has begun or ended since */
};

/* Each request searches for earlier ones of its connection: a single list would be long with many clients. */
enum { GROUP_BLOCKER_LISTS = 256 };

enum { GROUP_EXPENSIVE_WORDS = 64 };

struct group {
    struct group_config config;
    struct group_env env;
    struct stopwatches stopwatches;
    struct group_host *host; /* NULL: it is in none */
    struct list awake_link;  /* in host->awake, unless it sleeps */
    uint64_t memory_counted; /* in host->memory */
    struct state state;
    struct overlay overlay;
    struct gather gather;
    struct loads loads;
    struct invalidation invalidation;
    struct flush_session session;
    struct stamp_clock stamps;
    struct arena apply_arena;
    struct buf encode_buf;
    struct buf outcome_buf;

    bool leader_ready;
    bool limits_proposed; /* in this term */
    uint64_t term;        /* of the leader that is ready */
    uint64_t now_ms, wall_ms;

    struct list live;            /* all requests */
    struct list ready;           /* to be evaluated in the next turn */
    struct list ready_expensive; /* ... after those: see "Fairness between clients" in group_request.c */
    struct list loading;
    struct list paused;      /* transactions, and behind each the later requests of its connection */
    size_t added_keys_bytes; /* see group_keys.c */
    struct list listing;     /* scans that wait for a page of rows */
    uint64_t page_token;     /* of the newest page */
    uint32_t pages;          /* asked for and not answered */
    /* Requests that later ones of their connection must not overtake, by connection: see group_request.c. */
    struct list blockers[GROUP_BLOCKER_LISTS];
    uint64_t turn_work; /* of this turn: see transaction_work */
    uint64_t turns;     /* turns in which requests were evaluated */
    /* A bit for each connection, which some share. */
    uint64_t expensive_connections[GROUP_EXPENSIVE_WORDS];
    uint64_t last_number;   /* number of the newest request */
    struct list lease_next; /* answers that wait for the next barrier */
    struct list lease_now;  /* answers that wait for the barrier under way */
    uint64_t barrier_token; /* of the newest barrier proposed */
    bool barrier_pending;
    /* the flush needs a proof that we still lead, to use a reading of the database's clock */
    bool barrier_wanted;
    struct list flush_waiters;
    /* GROUP_ADMIN: they wait for their command to apply, or for the database's answer */
    struct list admin_waiters;
    uint64_t admin_token;                 /* of their newest load */
    uint64_t control_index, control_term; /* of the newest FlushControl that was proposed: one at a time */
    uint64_t flush_upto;                  /* the highest index that a request waits for */
    uint64_t deadline_check_at_ms;        /* when deadlines are checked next */
    uint64_t due_counted_ms;
    uint64_t wake_ms; /* when the next turn is due; collected during a turn */

    /* commands of the flush session that were proposed in this term and have not applied */
    uint32_t flush_pending;
    struct group_aside aside;
    struct group_batch batch;
    struct retry_plan *retry_plan; /* of a leader with keys in quarantine; else NULL */
    double flush_tokens;           /* rows that the rate limit allows now */
    uint64_t tokens_ms;            /* when that was computed */

    /* The newest proposed commands that may remove the base of a change: see group_change.c. */
    uint64_t unqueued_unsafe_index, all_unsafe_index;

    struct group_tables tables;
    struct state_checks checks;
    uint64_t level_index, level_term;     /* of the newest Level that was proposed */
    uint64_t members_index, members_term; /* of the newest list of nodes that was proposed */
    uint64_t upgrade_urgent_until_ms;

    uint64_t expire_at_ms; /* when expired keys in memory are deleted next */

    uint64_t rows_flushed, batches_flushed, writes_applied, load_selects, hits, misses, evicted, expired;
};

/* ---- group.c ---- */
/* Finish @r; every request ends here. Its results are kept if @status is one that has results. */
void group_finish(struct group *g, struct group_request *r, enum status status, const char *message);
void group_move(struct group_request *r, enum request_where where, struct list *list);
uint64_t group_stamp(struct group *g);
/* Propose a command at once. Any status but OK: it was not proposed. */
enum status group_propose_entry(
    struct group *g, Wblog__Entry *entry, uint64_t seq, bool essential, uint64_t *index);
/* Let @r wait until F is at least @index. */
void group_wait_flush(struct group *g, struct group_request *r, uint64_t index);
static inline bool group_lease_proves_reads(const struct group *g)
{
    return !g->config.quorum_reads && g->env.lease_valid(g->env.data);
}
/* Ask for a turn at @at_ms at the latest. */
void group_wake_at(struct group *g, uint64_t at_ms);

/* ---- group_host.c ---- */

/* Have the host visit @g. Every call and event from outside that may cause work begins with this. */
void group_wake(struct group *g);
/* Bring its part of group_host.memory up to date. */
void group_count_memory(struct group *g);

/* ---- group_resting.c ---- */

/* Return what the resting groups add to the heartbeat that @g is about to send, or NULL. */
struct flush_shared *group_collect_resting(struct group *g);
/* Give them the result, if it has arrived. */
void group_answer_resting(struct group *g);

/* ---- group_request.c ---- */

/* The result of evaluating one request. */
enum evaluated {
    EVALUATED, /* it was answered, or waits for something */
    NO_ROOM,   /* it must be evaluated again: it and all requests behind it stay ready */
};

/* Evaluate the requests that are ready. Their writes are added to the open log entry. */
void group_evaluate_ready(struct group *g);
static inline bool group_has_ready(const struct group *g)
{
    return !list_empty(&g->ready) || !list_empty(&g->ready_expensive);
}
/* Was a request of its connection expensive a short time ago? Then others of them can be in
 * ready_expensive. */
bool group_is_of_expensive_connection(struct group *g, const struct group_request *r);
/* Give the open entry to the log, unless another one is in flight. */
void group_propose_open(struct group *g);
/* Can this node answer requests as the group's leader? If not, *@status and *@message say why. */
bool group_serves(const struct group *g, enum status *status, const char **message);
/* Make room for @writes more writes of @bytes in the open entry, if need be by proposing it. False: too
 * many entries are in flight, or the log has refused the entry. Then what the caller has read from it is
 * wrong, and it must evaluate again. */
bool group_make_room(struct group *g, size_t bytes, uint32_t writes);
/* Would @bytes and @entries more exceed the dirty budget? */
bool group_over_budget(const struct group *g, uint64_t bytes, uint64_t entries);

/* The present state of a key, with what is proposed. */
struct group_current {
    struct transaction_value now;
    struct pending_write *pending; /* the write that it is from; NULL: it has applied */
    struct state_entry *entry;     /* the entry that it is from, or NULL */
    /* It has expired, but by no committed stamp: see group_expire_if_due. `now` says that it does not
     * exist. */
    bool due;
};
/* False: neither a pending write nor the applied state says whether the key exists. */
bool group_current(struct group *g, struct bytes key, uint64_t stamp_ms, struct group_current *out);
/* Add a delete of @key, which has expired, to the open entry. */
enum evaluated group_expire_key(struct group *g, struct bytes key);
/* The same if @key has expired, else nothing. Call it for all keys of a request before you read any: it
 * may propose the open entry. */
enum evaluated group_expire_if_due(struct group *g, struct bytes key, uint64_t stamp_ms);
/* Release what the results hold, and set them to zero. */
void group_clear_results(struct group_request *r);

/* Let @r wait for the load of @key. False: too many keys are loading, and @r was refused. */
bool group_wait_load(struct group *g, struct group_request *r, struct bytes key);
/* Let @r wait until all keys are loaded that it must know, and behind earlier requests of its connection
 * that wait likewise, so that they keep their order. True: it waits, or was refused. */
bool group_wait_misses(struct group *g, struct group_request *r);
/* The usual case, in one lookup: @r has a single key, which is in memory, has no pending write and needs no
 * expiry, and no earlier request is in its way. Returns the key's entry, else NULL. */
struct state_entry *group_find_settled(struct group *g, const struct group_request *r);
/* Evaluate @r again when @p has applied, as it must know a version that @p will have. Later requests of its
 * connection wait behind it. */
void group_wait_again(struct group *g, struct group_request *r, struct proposal *p);
/* Evaluate @r again in the next turn, or if it is @paused, after group_resume. Nothing overtakes it. */
void group_postpone(struct group *g, struct group_request *r, bool paused);
/* Let the stale @r wait if an earlier stale request of its connection was postponed. */
bool group_wait_behind_script(struct group *g, struct group_request *r);
/* Could @r be evaluated with its @i'th key at once, without a load or the delete of an expired value? */
bool group_key_is_ready(struct group *g, const struct group_request *r, uint32_t i, uint64_t stamp_ms);
/* Add to *@bytes and *@entries what a write of @len bytes (0: a delete) to @key can add to the dirty
 * budget. */
void group_dirty_growth(
    const struct group *g, struct bytes key, size_t len, uint64_t *bytes, uint64_t *entries);
/* What a request adds at most. */
struct group_room {
    uint32_t writes;
    size_t entry_bytes;  /* if all values are logged whole */
    size_t spared_bytes; /* the part of these that changes will probably leave out */
    uint64_t dirty_bytes, dirty_entries;
};
/* Is there room in the dirty budget and in the log? If not, @r was refused, or *@out is NO_ROOM. */
bool group_find_room(
    struct group *g, struct group_request *r, const struct group_room *need, enum evaluated *out);
/* Answer @r, which writes nothing, with @status and its results: once @seen, the newest proposal that it
 * has read from (NULL: none), has applied, and under the lease. */
void group_answer(struct group *g, struct group_request *r, enum status status, struct proposal *seen);
/* Finish an answered request under the lease, or else let it wait for a barrier. */
void group_finish_under_lease(struct group *g, struct group_request *r);
/* Note that @r has read from the pending write @w (NULL: none): later requests of its connection must see it,
 * too. *@seen is the newest proposal that @r has read from (NULL: none). */
void group_saw(const struct group_request *r, struct pending_write *w, struct proposal **seen);

/* ---- group_change.c ---- */
/* The log has accepted @entry as @index. */
void group_change_note_proposed(struct group *g, const Wblog__Entry *entry, uint64_t index);
/* Estimate what the log is spared if a write to @key changes a part of @old (may be NULL). */
size_t group_change_spared_bytes(const struct group *g, struct bytes key, const struct value *old);
/* Encode @w, whose entry is the next to be proposed, into that entry's arena. False: it must be whole. */
bool group_change_encode(const struct group *g, const struct pending_write *w, struct bytes *out);
/* Return a reference to the value that the change @w makes, which must go to state_apply_write at once.
 * @proposed is that value if this node has it, else NULL. Returns NULL if the state lacks the base. */
struct value *group_change_apply(struct state *s, const Wblog__Write *w, struct value *proposed);

/* ---- group_transaction.c ---- */
enum evaluated group_eval_transaction(struct group *g, struct group_request *r);

/* ---- group_read.c ---- */
/* The applied entry of @key, if it answers @r although the write @w (NULL: none) is pending; else NULL. */
const struct state_entry *group_applied_will_do(const struct group *g, const struct group_request *r,
    struct bytes key, const struct pending_write *w, uint64_t stamp_ms);
/* Must @r see the pending write of any of its keys? Then it sees those of all keys, or it could see a half of
 * another request. */
bool group_must_see_flight(struct group *g, const struct group_request *r, uint64_t stamp_ms);
/* Let a stale read wait for the keys that this replica does not have. True: @r waits, or was refused. */
bool group_wait_unknown(struct group *g, struct group_request *r);
/* Count the use of the @i'th key for the eviction. The read that loaded a key does not count. */
void group_touch(struct group *g, const struct group_request *r, uint32_t i);
enum evaluated group_eval_read(struct group *g, struct group_request *r);
enum evaluated group_eval_stale(struct group *g, struct group_request *r);
enum evaluated group_eval_scan(struct group *g, struct group_request *r);
enum evaluated group_eval_wait(struct group *g, struct group_request *r);

/* ---- group_keys.c ---- */
/* Give @r the keys back that it was submitted with. */
void group_drop_added_keys(struct group *g, struct group_request *r);

/* ---- group_list.c ---- */
void group_eval_listing(struct group *g, struct group_request *r);
/* The database's answer for a listing, whose token has LISTING_TOKEN set. */
#define LISTING_TOKEN (UINT64_C(1) << 46)
void group_listing_loaded(struct group *g, uint64_t token, const struct load_result *result);
void group_listing_load_failed(struct group *g, uint64_t token, const struct flush_error *error);

/* ---- group_update.c ---- */
enum evaluated group_eval_update(struct group *g, struct group_request *r);
enum evaluated group_eval_open_session(struct group *g, struct group_request *r);
/* Our proposal @p has applied as entry @index: answer the requests that wait for it. */
void group_answer_proposal(struct group *g, struct proposal *p, uint64_t index);

/* ---- group_expiry.c ---- */
/* Can a request be evaluated with the applied entry of @key? Not if it is a mapped row's copy that has
 * expired: the application may have prolonged the row. */
bool group_entry_is_usable(struct group *g, struct bytes key);
/* Delete those expired copies that the rows of the answered @batch confirm. */
void group_expire_loaded(struct group *g, const struct load_batch *batch);
/* Delete expired keys in memory, and search the database for expired rows. */
void group_drive_expiry(struct group *g);
/* Search the database for expired rows of all groups, if that is due. Returns when it is due next. */
uint64_t group_host_sweep_expired(struct group_host *host);
/* See loader_events. */
void group_expired_found(void *data, uint64_t token, const struct bytes *keys, uint32_t n);

/* ---- group_members.c ---- */
enum evaluated group_eval_members(struct group *g, struct group_request *r);

/* ---- group_level.c ---- */
/* Make group_upgrade_is_urgent true for some seconds. */
void group_urge_upgrade(struct group *g);

/* ---- group_compare.c ---- */
void group_drive_state_check(struct group *g);
/* @ours: this leader proposed it. @now_ms as in group_on_apply. */
void group_apply_state_check(struct group *g, bool ours, uint64_t now_ms);
void group_apply_state_digest(struct group *g, const Wblog__Entry *entry);

/* ---- group_maps.c ---- */
/* Is a command on its way that changes what writes of mapped keys build on: Maps, or the QuarantineDrop of
 * such a key? No request is evaluated until it has applied. */
bool group_writes_are_held(const struct group *g);
/* Propose those of the flush session. False: try again later. */
bool group_propose_maps(struct group *g);
void group_apply_maps(struct group *g, struct bytes encoded);
/* Drop some of the clean copies that were made under earlier mappings. */
void group_drop_outdated(struct group *g);
/* Is a load from the table of @map expected to fail? Then restated copies are used as they are. */
bool group_table_is_away(const struct group *g, const struct map *map);
/* Would one more refused row of @map, of @bytes, crowd out other keys? */
bool group_table_is_full(const struct group *g, const struct map *map, size_t bytes);
/* Refuse @r, which writes @len bytes to @key, if its table is full. */
bool group_refuse_if_table_is_full(struct group *g, struct group_request *r, struct bytes key, size_t len);

/* ---- group_reload.c ---- */
void group_start_reloads(struct group *g);
/* The version of @row, or one derived from its content. */
uint64_t group_row_version(const struct load_row *row);
/* As leader, bring the rows of the answered @batch into dirty and retained copies. */
void group_reload_rows(struct group *g, struct load_batch *batch);
void group_apply_reload(struct group *g, const Wblog__Reload *reload);

/* ---- group_load.c ---- */
/* Ask the loader for @keys of @map (NULL: of wb.entry). */
void group_load_keys(
    struct group *g, uint64_t token, const struct map *map, const struct bytes *keys, uint32_t n);
/* @row NULL: there is none. */
bool group_entry_equals_row(const struct state_entry *e, const struct load_row *row);
/* Hold @loads until the entry that replaces their copies has applied, or fail them if it was @proposed with
 * another status than OK. */
void group_hold_loads(struct group *g, struct load *const *loads, uint32_t n, enum status proposed);
/* Was @result read under the present mappings? @changes is group_tables.changes when it was asked for. */
bool group_maps_fit_result(struct group *g, const struct load_result *result, uint32_t changes);
void group_send_loads(struct group *g);
/* Cancel all loads, and fail the requests that wait for them: leadership begins or ends, or the state was
 * replaced. */
void group_cancel_loads(struct group *g);
/* Check that @result comes from this cluster's database, and that it has the batch @last_batch. Returns NULL,
 * or why the rows cannot be used; a leader's flush session then examines the database itself. */
const char *group_check_database(struct group *g, const struct load_result *result, uint64_t last_batch);

/* ---- group_invalidate.c ---- */
/* Find the entry of @key. NULL also if it is stale, because the row may differ from it. */
struct state_entry *group_find_fresh(const struct group *g, struct bytes key);
/* Continue invalidations that could not be completed at once. */
void group_drive_invalidation(struct group *g);
void group_invalidation_deinit(struct group *g);

/* ---- group_admin.c ---- */
enum evaluated group_eval_admin(struct group *g, struct group_request *r);
/* In a Forget: any copy that the replica could evict. Those are no replicated state, so this needs no feature
 * level; a release that does not know it finds no such version. */
#define FORGET_ANY_VERSION UINT64_MAX
/* Handle a QuarantineDrop, FlushControl, LossAcknowledged or Forget of this leadership that has applied as
 * @index. @effect: it changed the state. */
void group_admin_applied(struct group *g, uint64_t index, bool effect);
/* Fail @r, of GROUP_ADMIN, in any of its states, because leadership ends or its deadline has passed: with
 * UNKNOWN if a part of it is in the log, else with @status. */
void group_admin_end(struct group *g, struct group_request *r, enum status status, const char *message);

/* ---- group_verify.c ---- */
enum evaluated group_eval_verify(struct group *g, struct group_request *r);
void group_verify_free(struct verify *v); /* NULL is allowed */
/* The database's answer to a load for an admin request, whose token has ADMIN_TOKEN set. The request may have
 * finished already. (A node whose groups share a loader uses the bits above this one.) */
#define ADMIN_TOKEN (UINT64_C(1) << 47)
void group_admin_loaded(struct group *g, uint64_t token, const struct load_result *result);
void group_admin_load_failed(struct group *g, uint64_t token, const struct flush_error *error);

/* ---- group_flush.c ---- */
/* The flush settings in force: those of operators, else those of the configuration. */
struct flush_settings group_flush_settings(const struct group *g);
void group_drive_flush(struct group *g);
/* Complete @begin by what must be written first, and propose it. */
enum status group_propose_begin(struct group *g, Wblog__FlushBegin *begin);
/* What will be true once every batch in flight is in the database. */
struct flush_heartbeat group_make_heartbeat(struct group *g);

/* ---- group_waits.c ---- */

/* Change the state of @r, but not its list. */
void group_set_where(struct group_request *r, enum request_where where);
void group_stopwatches_end_turn(struct group *g);

#endif
