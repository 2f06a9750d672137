/* Checks what the log says about the database against its content.
 *
 * The state says for each key which writes the database has: all before the oldest dirty one. That must be
 * true for the database that has the log's last batch; the flushed index follows from it. After time
 * travel the database may lack that batch, and nothing can be checked until the log has a REWIND. Rows
 * that are missing for good must be counted as lost. */
#include <inttypes.h>
#include <string.h>

#include "cluster-tests/sim/checks/sim_history.h"
#include "flush/flush_error.h"
#include "node/state/state_aside.h"
#include "proto/pb.h"
#include "proto/slot.h"

/* ---- The content ---- */

static const struct fake_fence *group_fence(const struct sim_history *h, uint32_t group)
{
    return h->db == NULL ? NULL : &h->db->content.fences[group];
}

static void check_written(
    struct sim_history *h, const struct fake_commit *commit, const struct fake_write *w, struct sim_key *key)
{
    const struct sim_record *expected = sim_history_newest_before(key, commit->batch);
    if (key->group != commit->group || expected == NULL) {
        sim_history_fail(
            h, "batch %" PRIu64 " has %s, which was not written before it", commit->batch, key->name);
        return;
    }
    bool equal = w->deleted ? expected->value == NULL
                            : expected->value != NULL && expected->version == w->version &&
                                  expected->type == w->type && expected->expires_at_ms == w->expires_at_ms &&
                                  value_same(w->type, value_bytes(expected->value), w->value);
    if (!equal) {
        sim_history_fail(h, "batch %" PRIu64 " does not have the value that %s had when it began",
            commit->batch, key->name);
    }
    if (expected->version < key->db_version) {
        sim_history_fail(h,
            "%s goes back in the database, from version %" PRIu64 " to %" PRIu64 " (batch %" PRIu64 ")",
            key->name, key->db_version, expected->version, commit->batch);
    }
    struct sim_group_history *g = &h->groups[commit->group];
    if (expected->version <= key->db_most && g->travel_index < g->newest) {
        /* Written again. The group is not `recovering` if older rows had held its flushed index back. */
        g->travel_index = g->newest;
    }
    key->repeated = key->repeated || expected->version <= key->db_most;
    key->db_version = expected->version;
    key->db_most = expected->version > key->db_most ? expected->version : key->db_most;
    key->batch = commit->batch;
    key->batch_stamp_ms = 0; /* until the log has FLUSHED */
}

void sim_history_check_commit(struct sim_history *h, const struct fake_commit *commit)
{
    for (size_t i = 0; i < commit->n; i++) {
        struct sim_key *key = sim_history_key(h, commit->writes[i].key);
        if (fake_db_key_is_of_large(commit->writes[i].key) || fake_db_key_is_mapped(commit->writes[i].key)) {
            continue;
        }
        if (key == NULL) {
            sim_history_fail(h, "batch %" PRIu64 " has a key that was never written", commit->batch);
            return;
        }
        check_written(h, commit, &commit->writes[i], key);
        h->flushed_rows++;
    }
    for (size_t i = 0; i < commit->n_refused; i++) {
        const struct sim_key *key = sim_history_key(h, commit->refused[i].key);
        if (key != NULL && key->refused_batch < commit->batch) {
            sim_history_fail(h,
                "batch %" PRIu64
                " commits without %s, which the database refused, but the log does not name the row",
                commit->batch, key->name);
        }
    }
}

void sim_history_copy_versions(const struct sim_history *h, uint64_t *versions)
{
    for (unsigned k = 0; k < h->n_keys; k++) {
        versions[k] = h->keys[k].db_version;
    }
}

static void excuse_if_counted(struct sim_key *key)
{
    if (key->counted > key->db_version && key->counted > key->excused) {
        key->excused = key->counted;
        key->lost = true;
    }
}

void sim_history_database_replaced(struct sim_history *h, const uint64_t *versions)
{
    h->travelled = true;
    for (unsigned k = 0; k < h->n_keys; k++) {
        h->keys[k].db_version = versions[k];
        excuse_if_counted(&h->keys[k]);
    }
    for (unsigned g = 0; h->db != NULL && g < SIM_GROUPS_MAX; g++) {
        h->groups[g].fresh_us = h->db->content.fences[g].fresh_as_of_us;
        h->groups[g].travel_index = h->groups[g].newest + 1;
    }
}

/* ---- fresh_as_of ---- */

/* The newest write that a client saw before @time_us, or NULL. */
static const struct sim_record *newest_known_before(const struct sim_key *key, int64_t time_us)
{
    for (size_t i = key->n; i > 0; i--) {
        const struct sim_record *r = &key->records[i - 1];
        if (r->known_us != 0 && r->known_us < time_us) {
            return r;
        }
    }
    return NULL;
}

static struct bytes database_value(const struct sim_key *key)
{
    const struct sim_record *r = sim_history_version(key, key->db_version);
    return r == NULL || r->value == NULL ? bytes_of(NULL, 0) : value_bytes(r->value);
}

/* The log index of the version of @key that is in the database. */
static uint64_t database_index(const struct sim_key *key)
{
    const struct sim_record *r = sim_history_version(key, key->db_version);
    return r == NULL ? 0 : r->index;
}

/* True also if both are of one entry: after half of a move was dropped, their sum is no longer zero. */
static bool pair_is_whole(const struct sim_key *key, const struct sim_key *partner)
{
    return database_index(key) == database_index(partner) ||
           sim_accounts_match(database_value(key), database_value(partner));
}

/* May the database have half of the move that wrote the newer of the two? It may, if one of them was in
 * quarantine then or later, if the database still lacks a write of it that was counted as lost, or if a batch
 * was allowed to take only one of them. */
static bool pair_may_be_torn(
    const struct sim_group_history *g, const struct sim_key *key, const struct sim_key *partner)
{
    uint64_t one = database_index(key), two = database_index(partner), move = one > two ? one : two;
    return key->quarantine_index >= move || partner->quarantine_index >= move ||
           (key->lost && key->db_version < key->excused) ||
           (partner->lost && partner->db_version < partner->excused) || g->travel_index >= key->whole_index ||
           one < key->cut_index || two < key->cut_index;
}

unsigned sim_history_check_pairs(struct sim_history *h, const struct fake_commit *commit)
{
    const struct sim_group_history *g = &h->groups[commit->group];
    unsigned torn = 0;
    for (unsigned k = 0; k + 1 < h->n_keys; k += 2) {
        struct sim_key *key = &h->keys[k];
        if (key->kind != SIM_ACCOUNT || key->group != commit->group) {
            continue;
        }
        const struct sim_key *partner = &h->keys[sim_history_partner(h, k)];
        if (pair_is_whole(key, partner)) {
            key->whole_index = g->newest;
            continue;
        }
        torn++;
        if (!pair_may_be_torn(g, key, partner)) {
            sim_history_fail(h, "batch %" PRIu64 " commits half of a move between %s and %s", commit->batch,
                key->name, partner->name);
        }
    }
    return torn;
}

/* While a group has no fence row, that of its origin speaks for its keys. */
static const struct fake_fence *fence_of_key(const struct sim_history *h, const struct sim_key *key)
{
    uint32_t group = key->group;
    while (group >= h->n_born && !group_fence(h, group)->present) {
        group = slot_origin(h->n_born, group);
    }
    return group_fence(h, group);
}

void sim_history_check_fence(struct sim_history *h, uint32_t group)
{
    const struct fake_fence *fence = group_fence(h, group);
    struct sim_group_history *g = &h->groups[group];
    uint64_t missing = 0;
    if (fence->fresh_as_of_us < g->fresh_us) {
        sim_history_fail(h, "group %" PRIu32 ": fresh_as_of goes back, from %" PRId64 " to %" PRId64, group,
            g->fresh_us, fence->fresh_as_of_us);
    }
    g->fresh_us = fence->fresh_as_of_us;
    if (fence->fresh_as_of_us > fake_db_clock_us(h->db)) {
        sim_history_fail(h, "group %" PRIu32 ": fresh_as_of is in the future", group);
    }
    for (unsigned k = 0; k < h->n_keys && !fence->recovering; k++) {
        const struct sim_key *key = &h->keys[k];
        const struct sim_record *r =
            fence_of_key(h, key) == fence ? newest_known_before(key, fence->fresh_as_of_us) : NULL;
        if (r == NULL || key->db_version >= r->version || key->excused >= r->version) {
            continue;
        }
        if (!key->quarantined) {
            sim_history_fail(h,
                "%s: fresh_as_of is %" PRId64 ", but version %" PRIu64 ", which a client saw at %" PRId64
                ", is not in the database, which has version %" PRIu64,
                key->name, fence->fresh_as_of_us, r->version, r->known_us, key->db_version);
        }
        missing++;
    }
    if (missing > fence->quarantined) {
        sim_history_fail(h,
            "group %" PRIu32 ": the database says that %" PRIu64
            " rows are in quarantine, but it lacks %" PRIu64,
            group, fence->quarantined, missing);
    }
}

/* ---- What the log says ---- */

static uint64_t min_nonzero(uint64_t a, uint64_t b)
{
    return b != 0 && b < a ? b : a;
}

/* The newest write of @key that the database should have by the state, but has not. NULL: none. */
static const struct sim_record *find_missing(const struct sim_key *key, const struct state *state)
{
    const struct state_entry *e = state_find(state, bytes_from_text(key->name));
    uint64_t first_dirty = UINT64_MAX;
    if (e != NULL && state_entry_quarantine(e) != NULL) {
        return NULL; /* the key is listed as missing */
    }
    if (e != NULL) {
        first_dirty = min_nonzero(min_nonzero(first_dirty, state_entry_pin(e)->queued.first_dirty),
            state_entry_pin(e)->batched.first_dirty);
    }
    if (e != NULL && state_entry_aside(e) != NULL) {
        first_dirty = min_nonzero(first_dirty, state_entry_aside(e)->first_dirty);
    }
    const struct sim_record *r = sim_history_newest_before(key, first_dirty);
    return r != NULL && r->version > key->db_version && r->version > key->excused ? r : NULL;
}

static void check_keys(struct sim_history *h, uint32_t group, const struct state *state)
{
    uint64_t flushed_index = state_flushed_index(state);
    for (unsigned k = 0; k < h->n_keys; k++) {
        const struct sim_key *key = &h->keys[k];
        const struct sim_record *r = key->group == group ? find_missing(key, state) : NULL;
        if (r != NULL) {
            sim_history_fail(h,
                "group %" PRIu32 " says that all of %s up to %" PRIu64 " is flushed, and F is %" PRIu64
                ", but it was written at %" PRIu64 " as version %" PRIu64
                " and the database has version %" PRIu64,
                group, key->name, r->index, flushed_index, r->index, r->version, key->db_version);
        }
        r = key->group == group && !key->quarantined ? sim_history_newest_before(key, flushed_index + 1)
                                                     : NULL;
        if (r != NULL && r->version > key->db_version && r->version > key->excused) {
            sim_history_fail(h,
                "group %" PRIu32 " says that all up to %" PRIu64 " is flushed, but %s was written at %" PRIu64
                " as version %" PRIu64 " and the database has version %" PRIu64,
                group, flushed_index, key->name, r->index, r->version, key->db_version);
        }
    }
}

/* Note which keys are in quarantine. Those that a drop removed from it without writing them are lost. */
static void update_quarantine(struct sim_history *h, uint32_t group, uint64_t index,
    const Wblog__Entry *entry, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    for (unsigned k = 0; k < h->n_keys; k++) {
        struct sim_key *key = &h->keys[k];
        if (key->group != group) {
            continue;
        }
        const struct state_entry *e = state_find(state, bytes_from_text(key->name));
        bool now = e != NULL && state_entry_quarantine(e) != NULL;
        bool dropped = key->quarantined && !now &&
                       entry->command_case == WBLOG__ENTRY__COMMAND_QUARANTINE_DROP &&
                       bytes_equal(pb_bytes(entry->quarantine_drop->key), bytes_from_text(key->name));
        if (dropped) {
            key->excused = sim_history_newest_before(key, UINT64_MAX)->version;
            key->lost = true;
            key->dropped_index = index;
            g->drops++;
        }
        if (now && !key->quarantined && !g->begun_at_old_level &&
            strcmp(state_entry_quarantine(e)->sqlstate, SQLSTATE_LOCKED) == 0) {
            sim_history_fail(h, "%s is put in quarantine at %" PRIu64 " for a lock", key->name, index);
        }
        g->quarantines += now && !key->quarantined;
        key->quarantine_index = now || key->quarantined ? index : key->quarantine_index;
        key->quarantined = now;
    }
}

unsigned sim_history_quarantine_size(const struct sim_history *h, uint32_t group)
{
    unsigned n = 0;
    for (unsigned k = 0; k < h->n_keys; k++) {
        n += h->keys[k].group == group && h->keys[k].quarantined;
    }
    return n;
}

static void note_refused_rows(struct sim_history *h, const Wblog__Quarantine *quarantine)
{
    for (size_t i = 0; i < quarantine->n_faults; i++) {
        const struct bytes name = pb_bytes(quarantine->faults[i]->key);
        struct sim_key *key = sim_history_key(h, name);
        if (fake_db_key_is_mapped(name) || fake_db_key_is_of_large(name)) {
            continue;
        }
        if (key == NULL) {
            sim_history_fail(h, "a key is put in quarantine that was never written");
        } else if (quarantine->batch > key->refused_batch) {
            key->refused_batch = quarantine->batch;
        }
    }
}

static bool key_is_in_batch(const struct state *state, const struct sim_key *key, uint64_t batch)
{
    const struct state_entry *e = state_find(state, bytes_from_text(key->name));
    return e != NULL && state_entry_batch(e) != NULL && state_entry_batch(e)->id == batch;
}

/* From level 5 on, only the search for a refused row is a reason to split transactions. */
static void note_cut_batch(struct sim_history *h, uint32_t group, uint64_t index, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    g->cut_at_old_level = g->cut_at_old_level || state->level < LEVEL_SET_ASIDE;
    if (!g->cut_at_old_level && !h->forces_cuts && !h->db->hid_refusal[group]) {
        return;
    }
    g->cut_batch = index;
    for (unsigned k = 0; k + 1 < h->n_keys; k += 2) {
        struct sim_key *key = &h->keys[k];
        if (key->kind != SIM_ACCOUNT || key->group != group) {
            continue;
        }
        const struct sim_key *partner = &h->keys[sim_history_partner(h, k)];
        bool taken = key_is_in_batch(state, key, index);
        if (taken != key_is_in_batch(state, partner, index)) {
            key->cut_index = sim_history_newest_before(taken ? key : partner, UINT64_MAX)->index;
        }
    }
}

static void note_flushed_batch(
    struct sim_history *h, uint32_t group, const Wblog__Entry *entry, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    if (state->flush.last_batch == g->last_batch) {
        return; /* the entry was ignored */
    }
    g->batch_stamp_ms = state->stamp_ms;
    for (unsigned k = 0; k < h->n_keys; k++) {
        struct sim_key *key = &h->keys[k];
        if (key->group == group && key->batch == entry->flushed->batch) {
            key->batch_stamp_ms = state->stamp_ms;
        }
    }
}

static bool each_was_written_once(const struct sim_history *h, uint32_t group)
{
    for (unsigned k = 0; k < h->n_keys; k++) {
        if (h->keys[k].group == group && (h->keys[k].n > 1 || h->keys[k].repeated)) {
            return false;
        }
    }
    return true;
}

/* Check that a write that is not repeated after time travel had been flushed for longer than the
 * retention. */
static void check_forgotten(struct sim_history *h, const struct sim_key *key, const struct state *state)
{
    const struct sim_group_history *g = &h->groups[key->group];
    if (h->retention_is_by_time && state->retained.has_limits && key->batch_stamp_ms != 0 &&
        key->batch_stamp_ms + state->retained.max_ms >= g->batch_stamp_ms) {
        sim_history_fail(h,
            "%s: the database went back, and it is not written again, though it was flushed at %" PRIu64
            ", the last batch at %" PRIu64 ", and %" PRIu64 " ms are remembered",
            key->name, key->batch_stamp_ms, g->batch_stamp_ms, state->retained.max_ms);
    }
}

/* The newest write of @key, if a rewind undid its batch, it is not written again, and that is news. */
static const struct sim_record *find_forgotten(const struct sim_key *key, const struct state *state)
{
    const struct state_entry *e = state_find(state, bytes_from_text(key->name));
    const struct sim_record *r = sim_history_newest_before(key, UINT64_MAX);
    bool forgotten = key->batch > state->flush.last_batch && (e == NULL || !state_entry_dirty(e));
    return forgotten && r != NULL && r->version > key->counted && r->version > key->excused ? r : NULL;
}

/* Assign what is left of the count to forgotten rows. A row is counted once, when its last batch is undone,
 * but may go missing later: this database may have it from an earlier batch, or be another one already. */
static void note_counted(struct sim_history *h, uint32_t group, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    for (unsigned k = 0; k < h->n_keys && g->lost_unchecked > 0; k++) {
        struct sim_key *key = &h->keys[k];
        const struct sim_record *r = key->group == group ? find_forgotten(key, state) : NULL;
        if (r != NULL) {
            check_forgotten(h, key, state);
            key->counted = r->version;
            excuse_if_counted(key);
            g->lost_unchecked--;
        }
    }
}

/* Check that all rows that are missing for good are counted. @first: nothing was repeated yet, so that the
 * count is exact. */
static void check_losses(struct sim_history *h, uint32_t group, const struct state *state, bool first)
{
    struct sim_group_history *g = &h->groups[group];
    uint64_t counted = g->lost_unchecked, gone = 0, undone_records = 0;
    for (unsigned k = 0; k < h->n_keys; k++) {
        struct sim_key *key = &h->keys[k];
        const struct sim_record *r = key->group == group ? find_missing(key, state) : NULL;
        if (r != NULL) {
            check_forgotten(h, key, state);
            key->excused = r->version;
            key->lost = true;
            gone++;
        }
        undone_records += key->group == group && key->dropped_index > state->flush.last_batch;
    }
    /* The record in wb.dropped of a discarded write is a row, too, and can be lost. */
    if (counted < gone ||
        (first && counted > gone + undone_records && !g->has_split && each_was_written_once(h, group))) {
        sim_history_fail(h,
            "group %" PRIu32 ": the database went back to batch %" PRIu64 "; %" PRIu64
            " rows are counted as lost, but %" PRIu64 " are",
            group, state->flush.last_batch, counted, gone);
    }
    g->lost_unchecked = counted > gone ? counted - gone : 0;
    note_counted(h, group, state);
    g->losses += gone;
    g->lost_unchecked = 0;
    g->check_losses_later = false;
}

/* Handle a REWIND. If the database was replaced again in the meantime, perhaps by a standby, the losses
 * are checked when it has the last batch again. */
static void handle_rewind(struct sim_history *h, uint32_t group, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    const struct fake_fence *fence = group_fence(h, group);
    if (!h->travelled) {
        sim_history_fail(h,
            "group %" PRIu32 ": the log says that the database is at batch %" PRIu64
            " after all, but it never went back",
            group, state->flush.last_batch);
    }
    g->lost_unchecked += state->lost.rows - g->lost;
    g->check_losses_later = fence == NULL || !fake_fence_has(fence, state->flush.last_batch);
    if (g->check_losses_later) {
        note_counted(h, group, state);
    } else {
        /* After the first rewind some rows were written twice. */
        check_losses(
            h, group, state, !g->rewound && !h->has_table && fence->last_batch == state->flush.last_batch);
    }
    g->rewound = true;
}

void sim_history_check_late_losses(struct sim_history *h, uint32_t group, const struct state *state)
{
    const struct sim_group_history *g = &h->groups[group];
    if (!g->check_losses_later || state->applied_index < g->newest) {
        return;
    }
    const struct fake_fence *fence = group_fence(h, group);
    if (fence != NULL && fake_fence_has(fence, state->flush.last_batch)) {
        check_losses(h, group, state, false);
    }
}

/* Check that the flushed index goes back only after time travel. */
static void check_flushed_index(
    struct sim_history *h, uint32_t group, uint64_t index, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    uint64_t flushed_index = state_flushed_index(state);
    if (flushed_index < g->flushed_index && state->rewinds.n == g->rewinds) {
        sim_history_fail(h,
            "group %" PRIu32 ": the flushed index went back from %" PRIu64 " to %" PRIu64 " at %" PRIu64,
            group, g->flushed_index, flushed_index, index);
    }
    if (flushed_index < g->flushed_index && !state_recovering(state)) {
        sim_history_fail(h,
            "group %" PRIu32 ": the flushed index went back from %" PRIu64 " to %" PRIu64 " at %" PRIu64
            ", and it does not say that it is recovering",
            group, g->flushed_index, flushed_index, index);
    }
    g->flushed_index = flushed_index;
}

void sim_history_check_database(struct sim_history *h, uint32_t group, uint64_t index,
    const Wblog__Entry *entry, const struct state *state)
{
    struct sim_group_history *g = &h->groups[group];
    const struct fake_fence *fence = group_fence(h, group);
    update_quarantine(h, group, index, entry, state);
    if (state_recovering(state)) {
        g->travel_index = index;
    }
    if (entry->command_case == WBLOG__ENTRY__COMMAND_QUARANTINE) {
        note_refused_rows(h, entry->quarantine);
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_FLUSHED) {
        note_flushed_batch(h, group, entry, state);
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_TRIM) {
        g->batch_stamp_ms = state->stamp_ms; /* it ends retention as a batch does */
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_FLUSH_BEGIN) {
        g->begun_at_old_level = g->level_at_begin < LEVEL_SET_ASIDE;
        g->level_at_begin = state->level;
        if (entry->flush_begin->cut) {
            note_cut_batch(h, group, index, state);
        }
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_REWIND &&
               state->flush.last_batch != g->last_batch) {
        handle_rewind(h, group, state);
    }
    check_flushed_index(h, group, index, state);
    g->last_batch = state->flush.last_batch;
    g->rewinds = state->rewinds.n;
    g->lost = state->lost.rows;
    sim_history_check_late_losses(h, group, state);
    if (fence == NULL || fake_fence_has(fence, state->flush.last_batch)) {
        check_keys(h, group, state);
    }
}
