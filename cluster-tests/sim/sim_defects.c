/* Defects that are made by replacing functions of the product. The linker (option --wrap) turns each call of
 * a function F from another file into a call of __wrap_F, and gives us the original as __real_F. The wrappers
 * have the arguments of the original, so the active defect is a variable of this file. */
#include "cluster-tests/sim/sim_defects.h"

#include <string.h>

#include "cluster-tests/sim/tables/table_calls.h"
#include "flush/flush_error.h"
#include "node/group/admin/upgrade.h"
#include "node/group/requests/evaluator.h"
#include "node/group/requests/rounds/row_order.h"
#include "node/group/requests/transaction_internal.h"
#include "node/state/rows/state_collections.h"
#include "node/state/state_internal.h"
#include "node/state/rows/state_remake.h"
#include "node/state/state_split.h"
#include "proto/base/check.h"
#include "proto/cluster/placement.h"
#include "raft/replica/replica_private.h"
#include "raft/roster/move_end.h"
#include "raft/roster/roster_private.h"

static enum sim_defect active;
/* The request that is being evaluated. */
static struct evaluation {
    const struct open_entry *entry; /* NULL: there is none */
    const struct group_request *request;
    enum group_op op;
    unsigned writes; /* that it has added to the open entry */
} evaluation;
static bool base_was_missing;
static bool applying;          /* a log entry */
static bool rewinding;         /* ... which is a Rewind */
static bool choosing_replicas; /* a roster decides which to open */

const char *sim_defect_name(enum sim_defect defect)
{
    static const char *const names[SIM_DEFECTS] = {
        [SIM_NO_LEASE] = "lease",
        [SIM_SESSIONS_IGNORED] = "sessions-ignored",
        [SIM_REFUSALS_FORGOTTEN] = "refusals-forgotten",
        [SIM_LOCAL_EXPIRY] = "local-expiry",
        [SIM_LOADS_LIVE] = "loads-live",
        [SIM_CAPTURES_UNPROVED] = "captures-unproved",
        [SIM_REWIND_FORGETS] = "rewind-forgets",
        [SIM_TRIMS_AWAY] = "trims-away",
        [SIM_FRESH_UNPROVED] = "fresh-unproved",
        [SIM_TRANSACTIONS_SPLIT] = "transactions-split",
        [SIM_UNTIED] = "untied",
        [SIM_OVERTAKING] = "overtaking",
        [SIM_TOLD_REPLACED] = "told-replaced",
        [SIM_WIPED_VOTES] = "wiped-votes",
        [SIM_WIPED_FOLLOWS_ANY] = "wiped-follows-any",
        [SIM_LEVEL_WITHOUT_ALL] = "level-without-all",
        [SIM_BASE_UNGUARDED] = "base-unguarded",
        [SIM_LOCK_SPLITS] = "lock-splits",
        [SIM_RECORD_REPLACES] = "record-replaces",
        [SIM_NAMES_ALL] = "names-all",
        [SIM_ALWAYS_MADE] = "always-made",
        [SIM_ABORT_FORGETS] = "abort-forgets",
        [SIM_NOT_RESTATED] = "not-restated",
        [SIM_KEPT_NOT_REWOUND] = "kept-not-rewound",
        [SIM_IDS_TRUSTED] = "ids-trusted",
        [SIM_SURVIVOR_DOUBTED] = "survivor-doubted",
        [SIM_DROPS_UNRECORDED] = "drops-unrecorded",
        [SIM_DROPS_RECORDED_TWICE] = "drops-recorded-twice",
        [SIM_MERGES_OLD_ROW] = "merges-old-row",
        [SIM_GONE_STAYS_NAMED] = "gone-stays-named",
        [SIM_DELETE_FORGOTTEN] = "delete-forgotten",
        [SIM_CASCADE_UNAWAITED] = "cascade-unawaited",
        [SIM_DELETE_OVERTAKES] = "delete-overtakes",
        [SIM_MOVES_UNNOTICED] = "moves-unnoticed",
        [SIM_LAST_COPY_FORGOTTEN] = "last-copy-forgotten",
        [SIM_OWN_COPY_FORGOTTEN] = "own-copy-forgotten",
        [SIM_BUDGET_UNSHARED] = "budget-unshared",
        [SIM_REFUSALS_HOLD_UP] = "refusals-hold-up",
        [SIM_AGES_STAY] = "ages-stay",
        [SIM_YOUNG_COPIES_TRUSTED] = "young-copies-trusted",
        [SIM_GONE_TRIGGERS_TRUSTED] = "gone-triggers-trusted",
        [SIM_ABOVE_LAST_ID] = "above-last-id",
        [SIM_GAP_IGNORED] = "gap-ignored",
        [SIM_EPOCH_IGNORED] = "epoch-ignored",
        [SIM_PLAIN_RECV] = "plain-recv",
        [SIM_COMMIT_HIDDEN] = "commit-hidden",
        [SIM_STANDBY_NEVER_VOTES] = "standby-never-votes",
        [SIM_SNAPSHOT_ANY_TIME] = "snapshot-any-time",
        [SIM_SPARE_IS_FED] = "spare-is-fed",
        [SIM_KEYS_UNLOADED] = "keys-unloaded",
        [SIM_DRAFT_FORGETS] = "draft-forgets",
        [SIM_ADDITIONS_JOINED] = "additions-joined",
        [SIM_BATCHES_MERGED] = "batches-merged",
        [SIM_REWIND_TOO_FAR] = "rewind-too-far",
        [SIM_FORKS_IGNORED] = "forks-ignored",
        [SIM_SERVERS_FORGOTTEN] = "servers-forgotten",
        [SIM_SERVERS_UNLOGGED] = "servers-unlogged",
        [SIM_SET_KEPT] = "set-kept",
        [SIM_LOAD_ADDS_AGAIN] = "load-adds-again",
        [SIM_IDS_REPEATED] = "ids-repeated",
        [SIM_REWIND_REVIVES] = "rewind-revives",
        [SIM_FLOOR_ONCE] = "floor-once",
        [SIM_DIRTY_NOT_PATCHED] = "dirty-not-patched",
        [SIM_STALE_IGNORED] = "stale-ignored",
        [SIM_COPIES_REWOUND] = "copies-rewound",
        [SIM_COPIES_UNSWEPT] = "copies-unswept",
        [SIM_DROPS_UNFILTERED] = "drops-unfiltered",
        [SIM_RESTORE_FILTERED] = "restore-filtered",
        [SIM_REWIND_FILTERED] = "rewind-filtered",
        [SIM_HEADS_REWOUND] = "heads-rewound",
        [SIM_CUTS_UNORDERED] = "cuts-unordered",
        [SIM_OWNER_MISREAD] = "owner-misread",
        [SIM_REMOVAL_UNWRITTEN] = "removal-unwritten",
        [SIM_FENCE_UNWATCHED] = "fence-unwatched",
        [SIM_SILENT_IS_EMPTY] = "silent-is-empty",
        [SIM_SECOND_LOG_SEEDS] = "second-log-seeds",
        [SIM_LOG_NOT_APPLIED] = "log-not-applied",
        [SIM_OLD_SURVIVOR_KEPT] = "old-survivor-kept",
        [SIM_LATE_BATCH_IGNORED] = "late-batch-ignored",
        [SIM_MISSED_SPLIT_KEPT] = "missed-split-kept",
        [SIM_FLOOR_WITHOUT_GAP] = "floor-without-gap",
        [SIM_TERM_WITHOUT_GAP] = "term-without-gap",
        [SIM_FRESH_IGNORED] = "fresh-ignored",
        [SIM_EACH_NODE_DECIDES] = "each-node-decides",
        [SIM_LIST_WITHOUT_GAP] = "list-without-gap",
        [SIM_VOTES_IN_OLD_RECOVERY] = "votes-in-old-recovery",
        [SIM_EMPTIED_SEEDS] = "emptied-seeds",
        [SIM_MOVE_IGNORES_LISTS] = "move-ignores-lists",
        [SIM_MOVE_IGNORES_LOGS] = "move-ignores-logs",
        [SIM_NO_FLOOR] = "no-floor",
        [SIM_LIST_UNCONFIRMED] = "list-unconfirmed",
        [SIM_OFFSHOOT_UNSEEN] = "offshoot-unseen",
        [SIM_SPLITS_DIRTY] = "splits-dirty",
        [SIM_SEEDS_AGAIN] = "seeds-again",
        [SIM_SNAPSHOTS_NOT_HELD] = "snapshots-not-held",
        [SIM_OFFSHOOT_COUNTED_LAST] = "offshoot-counted-last",
        [SIM_KEYS_STAY_OWN] = "keys-stay-own",
        [SIM_SESSION_IDS_SHARED] = "session-ids-shared",
        [SIM_SPLIT_BLAMED] = "split-blamed",
        [SIM_WRITES_PASS_UNSEEN] = "writes-pass-unseen",
        [SIM_READS_PASS_UNSEEN] = "reads-pass-unseen",
        [SIM_DOUBTS_REPEATED] = "doubts-repeated",
        [SIM_IDS_IGNORED] = "ids-ignored",
    };
    return names[defect];
}

void sim_defect_set(enum sim_defect defect)
{
    active = defect;
    base_was_missing = false;
}

bool sim_defect_is_on(enum sim_defect defect)
{
    return active == defect;
}

bool sim_defect_base_was_missing(void)
{
    return base_was_missing;
}

__typeof__(log_changes_note_proposed) __real_log_changes_note_proposed, __wrap_log_changes_note_proposed;
void __wrap_log_changes_note_proposed(struct log_changes *c, const Wblog__Entry *entry, uint64_t index)
{
    if (active != SIM_BASE_UNGUARDED) {
        __real_log_changes_note_proposed(c, entry, index);
    }
}

__typeof__(log_change_apply) __real_log_change_apply, __wrap_log_change_apply;
struct value *__wrap_log_change_apply(struct state *s, const Wblog__Write *w, struct value *proposed)
{
    struct value *value = __real_log_change_apply(s, w, proposed);
    base_was_missing = base_was_missing || value == NULL;
    return value != NULL ? value : value_create(bytes_of(NULL, 0));
}

__typeof__(loads_key_written) __real_loads_key_written, __wrap_loads_key_written;
void __wrap_loads_key_written(struct loads *l, struct bytes key)
{
    if (active != SIM_LOADS_LIVE) {
        __real_loads_key_written(l, key);
    }
}

__typeof__(evaluator_run) __real_evaluator_run, __wrap_evaluator_run;
enum evaluated __wrap_evaluator_run(struct evaluator *e, struct group_request *r)
{
    evaluation = (struct evaluation){.entry = e->entry, .op = r->op, .request = r};
    enum evaluated evaluated = __real_evaluator_run(e, r);
    evaluation.entry = NULL;
    table_calls_end_evaluation();
    return evaluated;
}

__typeof__(open_entry_expire_key) __real_open_entry_expire_key, __wrap_open_entry_expire_key;
bool __wrap_open_entry_expire_key(struct open_entry *e, struct bytes key)
{
    if (active == SIM_LOCAL_EXPIRY && evaluation.entry != NULL) {
        return true;
    }
    return __real_open_entry_expire_key(e, key);
}

__typeof__(request_answer) __real_request_answer, __wrap_request_answer;
void __wrap_request_answer(struct group_request *r, enum status status, struct proposal *seen)
{
    __real_request_answer(r, status, seen);
    if (active == SIM_CAPTURES_UNPROVED && seen != NULL) {
        r->progress.lease_proved = true; /* it is not finished yet: it waits in seen's list of readers */
    }
}

static void forget_batch(struct state *s, struct state_batch *b)
{
    list_for_each (link, tmp, &b->places) {
        struct state_entry *e = state_batch_entry(link);
        state_batch_leave(s, e);
        state_release_if_clean(s, e);
    }
}

__typeof__(state_apply_rewind) __real_state_apply_rewind, __wrap_state_apply_rewind;
bool __wrap_state_apply_rewind(struct state *s, uint64_t last_batch)
{
    if (active == SIM_REWIND_FORGETS && last_batch != s->flush.last_batch) {
        list_for_each (link, tmp, &s->flush.batches) {
            forget_batch(s, list_entry(link, struct state_batch, link));
        }
    }
    rewinding = applying;
    return __real_state_apply_rewind(s, last_batch);
}

__typeof__(state_apply_begin) __real_state_apply_begin, __wrap_state_apply_begin;
void __wrap_state_apply_begin(struct state *s, uint64_t index, uint64_t stamp_ms)
{
    __real_state_apply_begin(s, index, stamp_ms);
    if (active == SIM_TRIMS_AWAY && s->retained.has_limits) {
        state_trim(s);
    }
}

__typeof__(flush_session_turn) __real_flush_session_turn, __wrap_flush_session_turn;
uint64_t __wrap_flush_session_turn(struct flush_session *s, const struct flush_view *view, uint64_t now_ms)
{
    struct flush_view seen = *view;
    seen.lease_valid = seen.lease_valid || active == SIM_FRESH_UNPROVED;
    if (active == SIM_LOCK_SPLITS && strcmp(s->last_error.sqlstate, SQLSTATE_LOCKED) == 0) {
        s->limits.cut = true;
    }
    return __real_flush_session_turn(s, &seen, now_ms);
}

__typeof__(state_apply_tie) __real_state_apply_tie, __wrap_state_apply_tie;
void __wrap_state_apply_tie(struct state *s, struct bytes key)
{
    if (active != SIM_UNTIED) {
        __real_state_apply_tie(s, key);
    }
}

__typeof__(open_entry_add_write) __real_open_entry_add_write, __wrap_open_entry_add_write;
struct pending_write *__wrap_open_entry_add_write(struct open_entry *e, struct bytes key, uint8_t type,
    struct value *value, uint64_t expires_at_ms, uint64_t conn_id)
{
    if (active == SIM_TRANSACTIONS_SPLIT && evaluation.entry != NULL && evaluation.op == GROUP_TRANSACTION &&
        evaluation.writes++ > 0) {
        open_entry_propose(e);
    }
    return __real_open_entry_add_write(e, key, type, value, expires_at_ms, conn_id);
}

__typeof__(request_order_wait_for_keys) __real_request_order_wait_for_keys,
    __wrap_request_order_wait_for_keys;
bool __wrap_request_order_wait_for_keys(
    struct request_order *o, struct group_request *r, uint64_t stamp_ms, const struct key_lookup *only)
{
    if (active != SIM_OVERTAKING) {
        return __real_request_order_wait_for_keys(o, r, stamp_ms, only);
    }
    uint64_t conn_id = r->conn_id;
    r->conn_id = (UINT64_C(1) << 32) + r->progress.number; /* a connection with this request only */
    bool waits = __real_request_order_wait_for_keys(o, r, stamp_ms, only);
    r->conn_id = conn_id;
    return waits;
}

__typeof__(transaction_pin_version) __real_transaction_pin_version, __wrap_transaction_pin_version;
uint32_t __wrap_transaction_pin_version(struct transaction *t, struct bytes key)
{
    struct pending_write *w = overlay_find(&t->context->overlay, key);
    bool replaceable = w != NULL && w->replaceable;
    uint32_t ordinal = __real_transaction_pin_version(t, key);
    if (active == SIM_TOLD_REPLACED && replaceable && t->request->op == GROUP_READ) {
        w->replaceable = true;
    }
    return ordinal;
}

__typeof__(identity_met_other_folder) __real_identity_met_other_folder, __wrap_identity_met_other_folder;
bool __wrap_identity_met_other_folder(const struct identity *self, uint64_t node_id, uint64_t folder_id)
{
    return active != SIM_WIPED_VOTES && __real_identity_met_other_folder(self, node_id, folder_id);
}

__typeof__(replica_follow_after) __real_replica_follow_after, __wrap_replica_follow_after;
void __wrap_replica_follow_after(struct replica *r, uint64_t node_id, uint64_t term)
{
    __real_replica_follow_after(r, node_id, active == SIM_WIPED_FOLLOWS_ANY ? 0 : term);
}

__typeof__(upgrade_plan) __real_upgrade_plan, __wrap_upgrade_plan;
struct upgrade_plan __wrap_upgrade_plan(const struct upgrade_view *view)
{
    struct upgrade_view seen = *view;
    seen.n_nodes -= active == SIM_LEVEL_WITHOUT_ALL;
    return __real_upgrade_plan(&seen);
}

/* ---- Mapped rows ---- */

__typeof__(overlay_find) __real_overlay_find, __wrap_overlay_find;
struct pending_write *__wrap_overlay_find(const struct overlay *o, struct bytes key)
{
    bool mistakes = active == SIM_RECORD_REPLACES && evaluation.entry != NULL &&
                    key_is_inner_of(key, INNER_DROPPED) && evaluation.request->n == 1;
    return __real_overlay_find(o, mistakes ? request_key(evaluation.request, 0) : key);
}

__typeof__(state_apply_changed_columns) __real_state_apply_changed_columns,
    __wrap_state_apply_changed_columns;
void __wrap_state_apply_changed_columns(struct state *s, struct bytes key, uint64_t changed_columns)
{
    const struct map *map = maps_find(s->maps, key);
    if (map != NULL && active == SIM_NAMES_ALL) {
        changed_columns |= map->field_bits;
    } else if (map != NULL && active == SIM_ALWAYS_MADE) {
        changed_columns |= CHANGED_MADE;
    }
    __real_state_apply_changed_columns(s, key, changed_columns);
}

__typeof__(state_apply_flush_abort) __real_state_apply_flush_abort, __wrap_state_apply_flush_abort;
bool __wrap_state_apply_flush_abort(struct state *s, uint64_t from_batch)
{
    const struct state_batch *b = active == SIM_ABORT_FORGETS ? state_batch_find(s, from_batch) : NULL;
    if (b != NULL) {
        list_for_each (link, tmp, &b->places) {
            if (state_entry_row(state_batch_entry(link)) != NULL) {
                state_entry_row(state_batch_entry(link))->batched %= CHANGED_FIRST_FIELD;
            }
        }
    }
    return __real_state_apply_flush_abort(s, from_batch);
}

__typeof__(state_row_flushed) __real_state_row_flushed, __wrap_state_row_flushed;
void __wrap_state_row_flushed(struct state *s, struct state_row *row, bool exact)
{
    __real_state_row_flushed(s, row, exact || active == SIM_NOT_RESTATED);
}

__typeof__(state_row_rewound) __real_state_row_rewound, __wrap_state_row_rewound;
void __wrap_state_row_rewound(struct state *s, struct state_entry *e, bool undone)
{
    if (active == SIM_KEPT_NOT_REWOUND && state_entry_row(e) != NULL) {
        state_entry_row(e)->kept = 0;
    }
    __real_state_row_rewound(s, e, undone);
    if (active == SIM_REWIND_REVIVES && state_entry_row(e) != NULL &&
        (state_entry_row(e)->changed & CHANGED_BARE) != 0) {
        state_entry_row(e)->changed |= CHANGED_MADE;
    }
}

__typeof__(loads_key_flushed) __real_loads_key_flushed, __wrap_loads_key_flushed;
void __wrap_loads_key_flushed(struct loads *l, struct bytes key)
{
    if (active != SIM_MERGES_OLD_ROW) {
        __real_loads_key_flushed(l, key);
    }
}

__typeof__(state_apply_row_gone) __real_state_apply_row_gone, __wrap_state_apply_row_gone;
void __wrap_state_apply_row_gone(struct state *s, struct bytes key)
{
    if (active != SIM_GONE_STAYS_NAMED) {
        __real_state_apply_row_gone(s, key);
    }
}

__typeof__(state_remake_begun) __real_state_remake_begun, __wrap_state_remake_begun;
void __wrap_state_remake_begun(struct state_row *row)
{
    if (active == SIM_DELETE_FORGOTTEN && row->extra != NULL) {
        row->extra->past.remake.deleted = 0;
    }
    __real_state_remake_begun(row);
}

__typeof__(row_order_wait_before_log) __real_row_order_wait_before_log, __wrap_row_order_wait_before_log;
bool __wrap_row_order_wait_before_log(struct flush_rounds *f, struct transaction *t)
{
    return active != SIM_CASCADE_UNAWAITED && __real_row_order_wait_before_log(f, t);
}

__typeof__(flush_rounds_wait) __real_flush_rounds_wait, __wrap_flush_rounds_wait;
bool __wrap_flush_rounds_wait(struct flush_rounds *f, enum round_kind kind, struct group_request *r)
{
    return active != SIM_CASCADE_UNAWAITED && (active != SIM_DELETE_OVERTAKES || kind != ROUND_FLUSH) &&
           __real_flush_rounds_wait(f, kind, r);
}

__typeof__(flush_rounds_wait_for_guards) __real_flush_rounds_wait_for_guards,
    __wrap_flush_rounds_wait_for_guards;
bool __wrap_flush_rounds_wait_for_guards(struct flush_rounds *f, struct group_request *r)
{
    return active != SIM_CASCADE_UNAWAITED && active != SIM_DELETE_OVERTAKES &&
           __real_flush_rounds_wait_for_guards(f, r);
}

__typeof__(state_entry_may_move) __real_state_entry_may_move, __wrap_state_entry_may_move;
bool __wrap_state_entry_may_move(const struct state_entry *e)
{
    return active != SIM_MOVES_UNNOTICED && __real_state_entry_may_move(e);
}

__typeof__(state_apply_last_copy) __real_state_apply_last_copy, __wrap_state_apply_last_copy;
void __wrap_state_apply_last_copy(struct state *s, struct bytes key, uint64_t delete_marks)
{
    if (active != SIM_LAST_COPY_FORGOTTEN) {
        __real_state_apply_last_copy(s, key, delete_marks);
    }
}

__typeof__(state_apply_own_copy) __real_state_apply_own_copy, __wrap_state_apply_own_copy;
void __wrap_state_apply_own_copy(struct state *s, struct bytes key)
{
    if (active != SIM_OWN_COPY_FORGOTTEN) {
        __real_state_apply_own_copy(s, key);
    }
}

/* The flush holds such a child back, too, but only on a node that has applied the parent's group. */
__typeof__(state_remake_holds_child) __real_state_remake_holds_child, __wrap_state_remake_holds_child;
bool __wrap_state_remake_holds_child(
    const struct state_entry *e, uint64_t version, bool inserts, bool same_group)
{
    return (active != SIM_CASCADE_UNAWAITED || same_group) &&
           __real_state_remake_holds_child(e, version, inserts, same_group);
}

__typeof__(replica_piece_length) __real_replica_piece_length, __wrap_replica_piece_length;
unsigned __wrap_replica_piece_length(const struct raft_append_entries *append)
{
    return active == SIM_PLAIN_RECV ? append->n_entries : __real_replica_piece_length(append);
}

__typeof__(replica_commit_previous_change) __real_replica_commit_previous_change,
    __wrap_replica_commit_previous_change;
void __wrap_replica_commit_previous_change(struct replica *r, const struct raft_message *piece)
{
    if (active != SIM_COMMIT_HIDDEN) {
        __real_replica_commit_previous_change(r, piece);
    }
}

__typeof__(replica_receive_as_voter) __real_replica_receive_as_voter, __wrap_replica_receive_as_voter;
void __wrap_replica_receive_as_voter(struct replica *r, struct raft_message *request)
{
    if (active == SIM_STANDBY_NEVER_VOTES) {
        r->p->recv(r->raft.io, request);
    } else {
        __real_replica_receive_as_voter(r, request);
    }
}

__typeof__(replica_configuration_fits_snapshot) __real_replica_configuration_fits_snapshot,
    __wrap_replica_configuration_fits_snapshot;
bool __wrap_replica_configuration_fits_snapshot(const struct replica *r)
{
    return active == SIM_SNAPSHOT_ANY_TIME || __real_replica_configuration_fits_snapshot(r);
}

__typeof__(replica_takes_result_of) __real_replica_takes_result_of, __wrap_replica_takes_result_of;
bool __wrap_replica_takes_result_of(const struct replica *r, uint64_t node_id)
{
    return active == SIM_SPARE_IS_FED || __real_replica_takes_result_of(r, node_id);
}

__typeof__(request_order_key_is_ready) __real_request_order_key_is_ready, __wrap_request_order_key_is_ready;
bool __wrap_request_order_key_is_ready(
    const struct group_context *g, const struct group_request *r, uint32_t i, const struct key_lookup *k)
{
    return active == SIM_KEYS_UNLOADED || __real_request_order_key_is_ready(g, r, i, k);
}

__typeof__(transaction_adopt) __real_transaction_adopt, __wrap_transaction_adopt;
bool __wrap_transaction_adopt(struct transaction *t, const struct transaction *draft)
{
    uint32_t reads = draft->reads->n;
    if (active == SIM_DRAFT_FORGETS) {
        draft->reads->n = 0;
    }
    bool adopted = __real_transaction_adopt(t, draft);
    draft->reads->n = reads;
    return adopted;
}

/* ---- Counters and events ---- */

__typeof__(state_additions_close) __real_state_additions_close, __wrap_state_additions_close;
void __wrap_state_additions_close(struct state *s, struct state_row *row)
{
    __real_state_additions_close(s, row);
    uint64_t first_sent = 0;
    list_for_each (link, tmp, &row->additions) {
        struct state_addition *a = list_entry(link, struct state_addition, link);
        if (active == SIM_ADDITIONS_JOINED && a->stored_in == 0) {
            first_sent = a->first_sent = first_sent != 0 ? first_sent : a->first_sent;
        }
    }
}

__typeof__(state_additions_store) __real_state_additions_store, __wrap_state_additions_store;
void __wrap_state_additions_store(struct state *s, struct state_row *row)
{
    __real_state_additions_store(s, row);
    list_for_each (link, tmp, &row->additions) {
        struct state_addition *a = list_entry(link, struct state_addition, link);
        if (active == SIM_BATCHES_MERGED && a->stored_in != 0) {
            a->stored_in = state_entry_batch(row->entry)->id;
            list_remove(&a->stored);
            list_push_back(&s->retained.additions, &a->stored);
        }
    }
}

__typeof__(state_additions_rewind) __real_state_additions_rewind, __wrap_state_additions_rewind;
void __wrap_state_additions_rewind(struct state *s, struct state_row *row, uint64_t batch, bool is_ancestor)
{
    list_for_each (link, tmp, &row->additions) {
        if (active == SIM_SET_KEPT) {
            row->changed |= list_entry(link, struct state_addition, link)->set;
        }
    }
    if (active == SIM_REWIND_TOO_FAR && batch > 0) {
        batch--;
    }
    __real_state_additions_rewind(s, row, batch, is_ancestor || active == SIM_FORKS_IGNORED);
}

__typeof__(servers_judge) __real_servers_judge, __wrap_servers_judge;
enum server_verdict __wrap_servers_judge(const struct servers *servers, struct server_id id)
{
    enum server_verdict verdict = __real_servers_judge(servers, id);
    return active == SIM_SERVERS_FORGOTTEN && verdict == SERVER_LEFT ? SERVER_NEW : verdict;
}

__typeof__(servers_merge) __real_servers_merge, __wrap_servers_merge;
void __wrap_servers_merge(struct servers *into, const struct servers *from)
{
    if (active != SIM_SERVERS_UNLOGGED) {
        __real_servers_merge(into, from);
    }
}

__typeof__(state_row_due_sums) __real_state_row_due_sums, __wrap_state_row_due_sums;
void __wrap_state_row_due_sums(const struct state_row *row, bool has_batch, struct sums *sums)
{
    __real_state_row_due_sums(row, has_batch && active != SIM_LOAD_ADDS_AGAIN, sums);
}

__typeof__(group_next_event_id) __real_group_next_event_id, __wrap_group_next_event_id;
void __wrap_group_next_event_id(struct group_context *g, char id[MAP_EVENT_ID_BYTES])
{
    uint64_t term = g->term;
    if (active == SIM_IDS_REPEATED) {
        g->term = 0;
    }
    __real_group_next_event_id(g, id);
    g->term = term;
}

/* ---- Merges ---- */

__typeof__(state_row_sums) __real_state_row_sums, __wrap_state_row_sums;
void __wrap_state_row_sums(const struct state_row *row, struct sums *sums)
{
    __real_state_row_sums(row, sums);
    for (uint32_t i = 0; active == SIM_FLOOR_ONCE && i < row->map->n_fields; i++) {
        const struct map_field *field = &row->map->fields[i];
        if (field->merge->adds && sums_find(sums, field->bit) != NULL) {
            sums->of[__builtin_ctzll(field->bit)].bound = (struct amount){0};
        }
    }
}

/* ---- Ids in doubt, and records ---- */

__typeof__(id_marks_doubt) __real_id_marks_doubt, __wrap_id_marks_doubt;
bool __wrap_id_marks_doubt(const struct id_marks *marks, uint64_t sequence, int64_t id)
{
    return active != SIM_IDS_TRUSTED &&
           __real_id_marks_doubt(marks, sequence, active == SIM_SURVIVOR_DOUBTED ? id + 1 : id);
}

__typeof__(state_give_up) __real_state_give_up, __wrap_state_give_up;
void __wrap_state_give_up(struct state *s, const struct state_entry *e, uint64_t columns,
    enum drop_reason reason, const char *detail)
{
    if (active != SIM_DROPS_UNRECORDED) {
        __real_state_give_up(s, e, columns, reason, detail);
    }
}

__typeof__(state_dropped_flushed) __real_state_dropped_flushed, __wrap_state_dropped_flushed;
void __wrap_state_dropped_flushed(struct state *s, const struct state_entry *e)
{
    if (active != SIM_DROPS_RECORDED_TWICE) {
        __real_state_dropped_flushed(s, e);
    }
}

/* ---- Collections ---- */

__typeof__(state_collection_visit) __real_state_collection_visit, __wrap_state_collection_visit;
void __wrap_state_collection_visit(struct state *s, struct bytes key, uint64_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data)
{
    if (active != SIM_DIRTY_NOT_PATCHED) {
        __real_state_collection_visit(s, key, steps, visit, data);
    }
}

__typeof__(changed_members_add) __real_changed_members_add, __wrap_changed_members_add;
void __wrap_changed_members_add(struct changed_members *rows, const struct maps *maps, struct bytes key)
{
    if (active != SIM_STALE_IGNORED) {
        __real_changed_members_add(rows, maps, key);
    }
}

__typeof__(collections_drop_copies_of_rows) __real_collections_drop_copies_of_rows,
    __wrap_collections_drop_copies_of_rows;
void __wrap_collections_drop_copies_of_rows(struct collections *cs)
{
    if (active != SIM_COPIES_REWOUND || !rewinding) {
        __real_collections_drop_copies_of_rows(cs);
    }
}

__typeof__(group_invalidate_table) __real_group_invalidate_table, __wrap_group_invalidate_table;
void __wrap_group_invalidate_table(struct group *group, uint64_t map_id)
{
    __real_group_invalidate_table(group, active == SIM_COPIES_UNSWEPT ? 0 : map_id);
}

/* ---- The key filter ---- */

__typeof__(state_evict) __real_state_evict, __wrap_state_evict;
uint64_t __wrap_state_evict(struct state *s, uint64_t bytes)
{
    if (active == SIM_DROPS_UNFILTERED) {
        s->drops.dropped = NULL;
    }
    return __real_state_evict(s, bytes);
}

__typeof__(group_filter_uncover) __real_group_filter_uncover, __wrap_group_filter_uncover;
void __wrap_group_filter_uncover(struct group_context *g)
{
    if (active != (applying ? SIM_REWIND_FILTERED : SIM_RESTORE_FILTERED)) {
        __real_group_filter_uncover(g);
    }
}

__typeof__(group_on_apply) __real_group_on_apply, __wrap_group_on_apply;
void __wrap_group_on_apply(struct group *group, uint64_t index, struct bytes entry, uint64_t now_ms)
{
    applying = true;
    __real_group_on_apply(group, index, entry, now_ms);
    applying = rewinding = false;
}

/* ---- Placements and splits ---- */

__typeof__(move_may_end) __real_move_may_end, __wrap_move_may_end;
bool __wrap_move_may_end(
    const struct replica_set *set, const struct group_report *leader, const struct surveyed_replica *replicas)
{
    struct surveyed_replica seen[LIMIT_REPLICAS];
    for (unsigned i = 0; i < set->n_nodes; i++) {
        seen[i] = replicas[i];
        if (active == SIM_MOVE_IGNORES_LISTS) {
            seen[i].list_version = UINT64_MAX;
        }
        if (active == SIM_MOVE_IGNORES_LOGS) {
            seen[i].report = *leader;
        }
    }
    return __real_move_may_end(set, leader, seen);
}

__typeof__(replica_set_floor) __real_replica_set_floor, __wrap_replica_set_floor;
void __wrap_replica_set_floor(struct replica *r, struct log_floor floor)
{
    if (active != SIM_NO_FLOOR) {
        __real_replica_set_floor(r, floor);
    }
}

__typeof__(roster_knows_its_groups) __real_roster_knows_its_groups, __wrap_roster_knows_its_groups;
bool __wrap_roster_knows_its_groups(const struct roster *r)
{
    return active == SIM_LIST_UNCONFIRMED ? r->holds_all_due : __real_roster_knows_its_groups(r);
}

__typeof__(roster_poll_groups) __real_roster_poll_groups, __wrap_roster_poll_groups;
void __wrap_roster_poll_groups(struct roster *r)
{
    choosing_replicas = true;
    __real_roster_poll_groups(r);
    choosing_replicas = false;
}

__typeof__(group_report) __real_group_report, __wrap_group_report;
void __wrap_group_report(const struct group *group, struct group_report *out)
{
    __real_group_report(group, out);
    if (active == SIM_OFFSHOOT_UNSEEN && choosing_replicas) {
        out->groups_known = 0;
    }
}

__typeof__(state_may_split) __real_state_may_split, __wrap_state_may_split;
bool __wrap_state_may_split(const struct state *s, uint32_t group, uint32_t offshoot)
{
    if (active == SIM_SPLITS_DIRTY && s->flush.batch_count == 0) {
        return s->claimed && offshoot == state_next_offshoot(s, group);
    }
    return __real_state_may_split(s, group, offshoot);
}

__typeof__(replica_hold_snapshots) __real_replica_hold_snapshots, __wrap_replica_hold_snapshots;
void __wrap_replica_hold_snapshots(struct replica *r, bool hold)
{
    __real_replica_hold_snapshots(r, hold && active != SIM_SNAPSHOTS_NOT_HELD);
}

__typeof__(placement_advance) __real_placement_advance, __wrap_placement_advance;
bool __wrap_placement_advance(const struct cluster_nodes *m, const struct cluster_nodes_view *view,
    struct placement_pace *pace, uint64_t now_ms, struct cluster_nodes *next)
{
    if (active == SIM_OFFSHOOT_COUNTED_LAST && cluster_nodes_are_placed(m)) {
        struct cluster_nodes_view blind = *view;
        blind.groups_known = m->placement.n_replica_sets;
        if (__real_placement_advance(m, &blind, pace, now_ms, next)) {
            return true;
        }
        for (uint32_t g = 0; g < m->placement.n_replica_sets; g++) {
            if (m->placement.replica_sets[g].moving) {
                return false;
            }
        }
    }
    return __real_placement_advance(m, view, pace, now_ms, next);
}

__typeof__(state_owns_key) __real_state_owns_key, __wrap_state_owns_key;
bool __wrap_state_owns_key(const struct state *s, struct bytes key)
{
    return active == SIM_KEYS_STAY_OWN || __real_state_owns_key(s, key);
}

__typeof__(state_session_ordinal) __real_state_session_ordinal, __wrap_state_session_ordinal;
uint32_t __wrap_state_session_ordinal(const struct state *s, uint32_t ordinal)
{
    return active == SIM_SESSION_IDS_SHARED ? ordinal : __real_state_session_ordinal(s, ordinal);
}
