/* Defects that are made by replacing functions of the product. The linker (option --wrap) turns each call of
 * a function F from another file into a call of __wrap_F, and gives us the original as __real_F. The wrappers
 * have the arguments of the original, so the active defect is a variable of this file. */
#include "cluster-tests/sim/sim_defects.h"

#include <string.h>

#include "flush/flush_error.h"
#include "node/group/requests/transaction_internal.h"
#include "node/group/admin/upgrade.h"
#include "node/state/state_internal.h"
#include "proto/base/check.h"
#include "raft/replica/replica_private.h"
#include "raft/members/roster.h"

static enum sim_defect active;
/* 1 + the writes so far of the transaction that is being evaluated; 0: there is none. */
static unsigned split_writes;
static bool base_was_missing;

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
        [SIM_NAMES_ALL] = "names-all",
        [SIM_ALWAYS_MADE] = "always-made",
        [SIM_ABORT_FORGETS] = "abort-forgets",
        [SIM_NOT_RESTATED] = "not-restated",
        [SIM_KEPT_NOT_REWOUND] = "kept-not-rewound",
        [SIM_MERGES_OLD_ROW] = "merges-old-row",
        [SIM_GONE_STAYS_NAMED] = "gone-stays-named",
        [SIM_PLAIN_RECV] = "plain-recv",
        [SIM_COMMIT_HIDDEN] = "commit-hidden",
        [SIM_STANDBY_NEVER_VOTES] = "standby-never-votes",
        [SIM_SNAPSHOT_ANY_TIME] = "snapshot-any-time",
        [SIM_SPARE_IS_FED] = "spare-is-fed",
        [SIM_KEYS_UNLOADED] = "keys-unloaded",
        [SIM_DRAFT_FORGETS] = "draft-forgets",
    };
    return names[defect];
}

void sim_defect_set(enum sim_defect defect)
{
    active = defect;
    base_was_missing = false;
}

bool sim_defect_base_was_missing(void)
{
    return base_was_missing;
}

void __real_group_change_note_proposed(struct group *g, const Wblog__Entry *entry, uint64_t index);
void __wrap_group_change_note_proposed(struct group *g, const Wblog__Entry *entry, uint64_t index);
void __wrap_group_change_note_proposed(struct group *g, const Wblog__Entry *entry, uint64_t index)
{
    if (active != SIM_BASE_UNGUARDED) {
        __real_group_change_note_proposed(g, entry, index);
    }
}

struct value *__real_group_change_apply(struct state *s, const Wblog__Write *w, struct value *proposed);
struct value *__wrap_group_change_apply(struct state *s, const Wblog__Write *w, struct value *proposed);
struct value *__wrap_group_change_apply(struct state *s, const Wblog__Write *w, struct value *proposed)
{
    struct value *value = __real_group_change_apply(s, w, proposed);
    base_was_missing = base_was_missing || value == NULL;
    return value != NULL ? value : value_create(bytes_of(NULL, 0));
}

void __real_loads_key_written(struct loads *l, struct bytes key);
void __wrap_loads_key_written(struct loads *l, struct bytes key);
void __wrap_loads_key_written(struct loads *l, struct bytes key)
{
    if (active != SIM_LOADS_LIVE) {
        __real_loads_key_written(l, key);
    }
}

enum evaluated __real_group_expire_if_due(struct group *g, struct bytes key, uint64_t stamp_ms);
enum evaluated __wrap_group_expire_if_due(struct group *g, struct bytes key, uint64_t stamp_ms);
enum evaluated __wrap_group_expire_if_due(struct group *g, struct bytes key, uint64_t stamp_ms)
{
    return active == SIM_LOCAL_EXPIRY ? EVALUATED : __real_group_expire_if_due(g, key, stamp_ms);
}

void __real_group_answer(struct group *g, struct group_request *r, enum status status, struct proposal *seen);
void __wrap_group_answer(struct group *g, struct group_request *r, enum status status, struct proposal *seen);
void __wrap_group_answer(struct group *g, struct group_request *r, enum status status, struct proposal *seen)
{
    __real_group_answer(g, r, status, seen);
    if (active == SIM_CAPTURES_UNPROVED && seen != NULL) {
        r->lease_proved = true; /* it is not finished yet: it waits in seen's list of readers */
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

bool __real_state_apply_rewind(struct state *s, uint64_t last_batch);
bool __wrap_state_apply_rewind(struct state *s, uint64_t last_batch);
bool __wrap_state_apply_rewind(struct state *s, uint64_t last_batch)
{
    if (active == SIM_REWIND_FORGETS && last_batch != s->last_batch) {
        list_for_each (link, tmp, &s->batches) {
            forget_batch(s, list_entry(link, struct state_batch, link));
        }
    }
    return __real_state_apply_rewind(s, last_batch);
}

void __real_state_apply_begin(struct state *s, uint64_t index, uint64_t stamp_ms);
void __wrap_state_apply_begin(struct state *s, uint64_t index, uint64_t stamp_ms);
void __wrap_state_apply_begin(struct state *s, uint64_t index, uint64_t stamp_ms)
{
    __real_state_apply_begin(s, index, stamp_ms);
    if (active == SIM_TRIMS_AWAY && s->retention_set) {
        state_trim(s);
    }
}

uint64_t __real_flush_session_turn(struct flush_session *s, const struct flush_view *view, uint64_t now_ms);
uint64_t __wrap_flush_session_turn(struct flush_session *s, const struct flush_view *view, uint64_t now_ms);
uint64_t __wrap_flush_session_turn(struct flush_session *s, const struct flush_view *view, uint64_t now_ms)
{
    struct flush_view seen = *view;
    seen.lease_valid = seen.lease_valid || active == SIM_FRESH_UNPROVED;
    if (active == SIM_LOCK_SPLITS && strcmp(s->last_error.sqlstate, SQLSTATE_LOCKED) == 0) {
        s->limits.cut = true;
    }
    return __real_flush_session_turn(s, &seen, now_ms);
}

void __real_state_apply_tie(struct state *s, struct bytes key);
void __wrap_state_apply_tie(struct state *s, struct bytes key);
void __wrap_state_apply_tie(struct state *s, struct bytes key)
{
    if (active != SIM_UNTIED) {
        __real_state_apply_tie(s, key);
    }
}

enum evaluated __real_group_eval_transaction(struct group *g, struct group_request *r);
enum evaluated __wrap_group_eval_transaction(struct group *g, struct group_request *r);
enum evaluated __wrap_group_eval_transaction(struct group *g, struct group_request *r)
{
    split_writes = 1;
    enum evaluated evaluated = __real_group_eval_transaction(g, r);
    split_writes = 0;
    return evaluated;
}

struct pending_write *__real_overlay_add(struct overlay *o, struct bytes key, uint8_t type,
    struct value *value, uint64_t expires_at_ms, uint64_t conn_id);
struct pending_write *__wrap_overlay_add(struct overlay *o, struct bytes key, uint8_t type,
    struct value *value, uint64_t expires_at_ms, uint64_t conn_id);
struct pending_write *__wrap_overlay_add(struct overlay *o, struct bytes key, uint8_t type,
    struct value *value, uint64_t expires_at_ms, uint64_t conn_id)
{
    if (active == SIM_TRANSACTIONS_SPLIT && split_writes != 0 && split_writes++ > 1) {
        group_propose_open(list_entry(o, struct group, overlay));
    }
    return __real_overlay_add(o, key, type, value, expires_at_ms, conn_id);
}

bool __real_group_wait_misses(struct group *g, struct group_request *r);
bool __wrap_group_wait_misses(struct group *g, struct group_request *r);
bool __wrap_group_wait_misses(struct group *g, struct group_request *r)
{
    const uint64_t lone = UINT64_C(1) << 32; /* from here on, a connection with this request only */
    uint64_t conn_id = r->conn_id;
    r->conn_id = active == SIM_OVERTAKING ? lone + r->number : conn_id;
    bool waits = __real_group_wait_misses(g, r);
    r->conn_id = conn_id;
    return waits;
}

enum evaluated __real_group_eval_read(struct group *g, struct group_request *r);
enum evaluated __wrap_group_eval_read(struct group *g, struct group_request *r);
enum evaluated __wrap_group_eval_read(struct group *g, struct group_request *r)
{
    struct pending_write *replaceable[LIMIT_REQUEST_KEYS];
    uint32_t n = 0;
    for (uint32_t i = 0; i < r->n && active == SIM_TOLD_REPLACED; i++) {
        struct pending_write *w = overlay_find(&g->overlay, r->keys[i]);
        if (w != NULL && w->replaceable && w->proposal == g->overlay.open) {
            replaceable[n++] = w;
        }
    }
    const struct proposal *open = g->overlay.open;
    enum evaluated evaluated = __real_group_eval_read(g, r);
    for (uint32_t i = 0; i < n && g->overlay.open == open; i++) {
        replaceable[i]->replaceable = true;
    }
    return evaluated;
}

bool __real_identity_met_other_folder(const struct identity *self, uint64_t node_id, uint64_t folder_id);
bool __wrap_identity_met_other_folder(const struct identity *self, uint64_t node_id, uint64_t folder_id);
bool __wrap_identity_met_other_folder(const struct identity *self, uint64_t node_id, uint64_t folder_id)
{
    return active != SIM_WIPED_VOTES && __real_identity_met_other_folder(self, node_id, folder_id);
}

void __real_replica_follow_after(struct replica *r, uint64_t node_id, uint64_t term);
void __wrap_replica_follow_after(struct replica *r, uint64_t node_id, uint64_t term);
void __wrap_replica_follow_after(struct replica *r, uint64_t node_id, uint64_t term)
{
    __real_replica_follow_after(r, node_id, active == SIM_WIPED_FOLLOWS_ANY ? 0 : term);
}

struct upgrade_plan __real_upgrade_plan(const struct upgrade_view *view);
struct upgrade_plan __wrap_upgrade_plan(const struct upgrade_view *view);
struct upgrade_plan __wrap_upgrade_plan(const struct upgrade_view *view)
{
    struct upgrade_view seen = *view;
    seen.n_nodes -= active == SIM_LEVEL_WITHOUT_ALL;
    return __real_upgrade_plan(&seen);
}

/* ---- Mapped rows ---- */

void __real_state_apply_named(struct state *s, struct bytes key, uint64_t named);
void __wrap_state_apply_named(struct state *s, struct bytes key, uint64_t named);
void __wrap_state_apply_named(struct state *s, struct bytes key, uint64_t named)
{
    named |= active == SIM_NAMES_ALL ? maps_find(s->maps, key)->field_bits : 0;
    named |= active == SIM_ALWAYS_MADE ? NAMED_MADE : 0;
    __real_state_apply_named(s, key, named);
}

bool __real_state_apply_flush_abort(struct state *s, uint64_t from_batch);
bool __wrap_state_apply_flush_abort(struct state *s, uint64_t from_batch);
bool __wrap_state_apply_flush_abort(struct state *s, uint64_t from_batch)
{
    const struct state_batch *b = active == SIM_ABORT_FORGETS ? state_batch_find(s, from_batch) : NULL;
    if (b != NULL) {
        list_for_each (link, tmp, &b->places) {
            if (state_entry_row(state_batch_entry(link)) != NULL) {
                state_entry_row(state_batch_entry(link))->batched %= NAMED_FIRST_FIELD;
            }
        }
    }
    return __real_state_apply_flush_abort(s, from_batch);
}

void __real_state_row_flushed(struct state *s, struct state_row *row, bool exact);
void __wrap_state_row_flushed(struct state *s, struct state_row *row, bool exact);
void __wrap_state_row_flushed(struct state *s, struct state_row *row, bool exact)
{
    __real_state_row_flushed(s, row, exact || active == SIM_NOT_RESTATED);
}

void __real_state_row_rewound(struct state_entry *e, bool undone);
void __wrap_state_row_rewound(struct state_entry *e, bool undone);
void __wrap_state_row_rewound(struct state_entry *e, bool undone)
{
    if (active == SIM_KEPT_NOT_REWOUND && state_entry_row(e) != NULL) {
        state_entry_row(e)->kept = 0;
    }
    __real_state_row_rewound(e, undone);
}

void __real_loads_key_flushed(struct loads *l, struct bytes key);
void __wrap_loads_key_flushed(struct loads *l, struct bytes key);
void __wrap_loads_key_flushed(struct loads *l, struct bytes key)
{
    if (active != SIM_MERGES_OLD_ROW) {
        __real_loads_key_flushed(l, key);
    }
}

void __real_state_apply_row_gone(struct state *s, struct bytes key);
void __wrap_state_apply_row_gone(struct state *s, struct bytes key);
void __wrap_state_apply_row_gone(struct state *s, struct bytes key)
{
    if (active != SIM_GONE_STAYS_NAMED) {
        __real_state_apply_row_gone(s, key);
    }
}

unsigned __real_replica_piece_length(const struct raft_append_entries *append);
unsigned __wrap_replica_piece_length(const struct raft_append_entries *append);
unsigned __wrap_replica_piece_length(const struct raft_append_entries *append)
{
    return active == SIM_PLAIN_RECV ? append->n_entries : __real_replica_piece_length(append);
}

void __real_replica_commit_previous_change(struct replica *r, const struct raft_message *piece);
void __wrap_replica_commit_previous_change(struct replica *r, const struct raft_message *piece);
void __wrap_replica_commit_previous_change(struct replica *r, const struct raft_message *piece)
{
    if (active != SIM_COMMIT_HIDDEN) {
        __real_replica_commit_previous_change(r, piece);
    }
}

void __real_replica_receive_as_voter(struct replica *r, struct raft_message *request);
void __wrap_replica_receive_as_voter(struct replica *r, struct raft_message *request);
void __wrap_replica_receive_as_voter(struct replica *r, struct raft_message *request)
{
    if (active == SIM_STANDBY_NEVER_VOTES) {
        r->p->recv(r->raft.io, request);
    } else {
        __real_replica_receive_as_voter(r, request);
    }
}

bool __real_replica_configuration_fits_snapshot(const struct replica *r);
bool __wrap_replica_configuration_fits_snapshot(const struct replica *r);
bool __wrap_replica_configuration_fits_snapshot(const struct replica *r)
{
    return active == SIM_SNAPSHOT_ANY_TIME || __real_replica_configuration_fits_snapshot(r);
}

bool __real_replica_takes_result_of(const struct replica *r, uint64_t node_id);
bool __wrap_replica_takes_result_of(const struct replica *r, uint64_t node_id);
bool __wrap_replica_takes_result_of(const struct replica *r, uint64_t node_id)
{
    return active == SIM_SPARE_IS_FED || __real_replica_takes_result_of(r, node_id);
}

bool __real_group_key_is_ready(struct group *g, const struct group_request *r, uint32_t i, uint64_t stamp_ms);
bool __wrap_group_key_is_ready(struct group *g, const struct group_request *r, uint32_t i, uint64_t stamp_ms);
bool __wrap_group_key_is_ready(struct group *g, const struct group_request *r, uint32_t i, uint64_t stamp_ms)
{
    return active == SIM_KEYS_UNLOADED || __real_group_key_is_ready(g, r, i, stamp_ms);
}

void __real_transaction_draft_get(struct transaction *t, struct bytes key, struct transaction_value *out);
void __wrap_transaction_draft_get(struct transaction *t, struct bytes key, struct transaction_value *out);
void __wrap_transaction_draft_get(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    if (active != SIM_DRAFT_FORGETS) {
        __real_transaction_draft_get(t, key, out);
        return;
    }
    struct group_current c;
    group_current(t->group, key, t->stamp_ms, &c);
    *out = c.now;
}
