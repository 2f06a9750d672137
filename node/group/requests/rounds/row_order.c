#include "node/group/requests/rounds/row_order.h"

#include "node/group/requests/rows/deleted_parents.h"
#include "node/group/requests/rows/revived_rows.h"
#include "node/group/requests/transaction_internal.h"
#include "node/state/rows/state_remake.h"
#include "proto/base/check.h"

enum { EXPIRY_ROUND_MS = 500 }; /* a round flushes all keys, so expiries share few of them */

static bool group_orders_rows(const struct group_context *g)
{
    return maps_count(g->state.maps) > 0 && g->state.level >= LEVEL_CASCADE_WAITS;
}

static bool group_guards_cascades(const struct group_context *g)
{
    const struct maps *maps = g->state.maps;
    return g->state.level >= LEVEL_FLUSH_ROUNDS && maps != NULL && maps->any_movable && maps->any_ordered;
}

/* Let @r wait until all groups have flushed what was written before @r. A round that began after the arrival
 * of @r will do, if its connection has not written since, or if @r @commutes with all writes since. So a
 * pipeline of deletes shares one round. */
static bool wait_for_earlier_writes(struct flush_rounds *f, struct group_request *r, bool commutes)
{
    const struct flush_round *round = &f->of[ROUND_FLUSH];
    if (r->progress.round == 0) {
        bool shares = r->progress.number <= round->last_request &&
                      (commutes || f->order->written_in_round[r->conn_id % BLOCKER_LISTS] < round->begun);
        r->progress.round = shares ? round->begun : round->begun + 1;
    }
    return round->ended < r->progress.round && flush_rounds_wait(f, ROUND_FLUSH, r);
}

static bool *find_new_parent(struct flush_rounds *f, struct bytes key)
{
    return &f->new_parents[bytes_hash(key, 0) % NEW_PARENT_SLOTS];
}

/* Note @w if it may give refused children what they reference. */
static void note_new_parent(struct flush_rounds *f, struct transaction *t, const struct transaction_write *w)
{
    const struct map *map = transaction_map(t, w->key);
    if (map == NULL || !map->def->is_referenced || w->value == NULL) {
        return;
    }
    const bool may_insert = (w->changed_columns & CHANGED_BARE) != 0 &&
                            !state_entry_present(transaction_lookup(t, w->key)->entry);
    const uint64_t bits = CHANGED_MADE | (map->def->updates_cascade ? map->unique_bits : 0);
    bool *is_new = find_new_parent(f, w->key);
    *is_new = *is_new || may_insert || (w->changed_columns & bits) != 0;
    if (*is_new && w->expires_at_ms != 0 && w->expires_at_ms < group_stamp(t->context) + HOPEFUL_AGE_MS) {
        f->wants_thorough_round = true; /* the expiry may rely on the round of another command */
    }
}

/* The request of @t needs a round because of its @key. Give it a thorough one (round_work.h) if refused rows
 * may have overtaken that key's last write, or if that write is refused itself. */
static void demand_thorough_round(struct flush_rounds *f, struct transaction *t, struct bytes key)
{
    struct request_progress *p = &t->request->progress;
    const struct map *map = transaction_map(t, key);
    const struct state_entry *e = transaction_lookup(t, key)->entry;
    if (map != NULL && !p->has_thorough_round &&
        ((e != NULL && state_entry_quarantine(e) != NULL) ||
            (map->def->is_referenced && *find_new_parent(f, key)))) {
        p->has_thorough_round = f->wants_thorough_round = true;
        p->round = f->of[ROUND_FLUSH].begun + 1;
    }
}

/* Another client has made a row since the round of @r began. If that round has ended, take the next one. */
static bool renew_ended_round(const struct flush_rounds *f, struct group_request *r)
{
    const bool has_ended = r->progress.round != 0 && r->progress.round <= f->of[ROUND_FLUSH].ended;
    if (has_ended) {
        r->progress.round = f->of[ROUND_FLUSH].begun + 1;
    }
    return has_ended;
}

/* ---- Expiry ---- */

bool row_order_wait_before_expiry(struct flush_rounds *f, struct transaction *t)
{
    if (!group_orders_rows(t->context) || !t->context->state.maps->any_ordered || t->request->stale) {
        return false;
    }
    struct group_request *r = t->request;
    bool waits = false;
    r->progress.cascades = r->progress.moves = false;
    for (uint32_t i = 0; i < r->n; i++) {
        const struct map *map = transaction_map(t, request_key(r, i));
        if (map_has_dependents(map) && key_must_expire(transaction_lookup(t, request_key(r, i)))) {
            waits = true;
            demand_thorough_round(f, t, request_key(r, i));
            r->progress.cascades =
                r->progress.cascades || (group_guards_cascades(t->context) && map_starts_cascades(map));
        }
    }
    return waits && (wait_for_earlier_writes(f, r, false) || flush_rounds_wait_for_guards(f, r));
}

bool row_order_may_expire(struct flush_rounds *f, const struct state_entry *e, bool awaited)
{
    const struct group_context *g = f->order->context;
    struct flush_round *round = &f->of[ROUND_FLUSH];
    const struct map *map =
        e != NULL && group_orders_rows(g) ? maps_find(g->state.maps, state_entry_key(e)) : NULL;
    if (!map_has_dependents(map)) {
        return true;
    }
    const bool is_guarded = group_guards_cascades(g) && map_starts_cascades(map);
    const bool follows_round = state_entry_row_expires_at_ms(e) <= round->ended_stamp_ms;
    if ((follows_round && (!is_guarded || f->guards.permit.round != 0)) ||
        flush_rounds_are_skipped(f, ROUND_FLUSH)) {
        return true;
    }
    const bool is_backlog = follows_round && f->guards.expiry_has_used_permit;
    if (awaited || is_backlog || g->now_ms >= f->expiry_round_ms + EXPIRY_ROUND_MS) {
        f->expiry_round_ms = g->now_ms;
        f->guards.expiry_wants_permit = f->guards.expiry_wants_permit || is_guarded;
        round->wanted = round->wanted || round->begun == round->ended;
    }
    return false;
}

/* ---- After a delete ---- */

/* Is @key absent because of a delete whose cascade may be missing from the copies? */
static bool key_has_unreflected_delete(const struct flush_rounds *f, struct transaction *t, struct bytes key)
{
    const struct key_lookup *k = transaction_lookup(t, key);
    if (k->pending != NULL) {
        return k->pending->value == NULL && k->pending->changed_columns != 0;
    }
    return k->entry != NULL && !k->entry->has_value && state_entry_row(k->entry) != NULL &&
           state_entry_written(&t->context->state, k->entry) > f->of[ROUND_REFLECT].ended_index;
}

/* The table of @t, if @t has keys of only that table, and at most deletes them; else NULL. Such requests
 * commute, unless the rows of the table reference each other. */
static const struct map *find_only_deleted_table(const struct transaction *t)
{
    const struct map *map = t->request->n > 0 ? transaction_map(t, request_key(t->request, 0)) : NULL;
    for (uint32_t i = 1; map != NULL && i < t->request->n; i++) {
        map = transaction_map(t, request_key(t->request, i)) == map ? map : NULL;
    }
    for (uint32_t i = 0; map != NULL && i < t->writes.n; i++) {
        map = t->writes.all[i].value == NULL ? map : NULL;
    }
    return map != NULL && !map->references_itself ? map : NULL;
}

static bool connection_has_held_answer(const struct flush_rounds *f, const struct transaction *t)
{
    const struct list *held = &f->order->held_answers[t->request->conn_id % BLOCKER_LISTS];
    for (const struct list *it = held->prev; it != held; it = it->prev) {
        const struct group_request *other = list_entry(it, const struct group_request, related);
        if (other->conn_id == t->request->conn_id) {
            const struct map *map = find_only_deleted_table(t);
            return map == NULL || map->def->id != other->progress.deleted_table;
        }
    }
    return false;
}

static bool wait_for_held_writes(struct flush_rounds *f, struct transaction *t)
{
    bool waits = connection_has_held_answer(f, t);
    for (uint32_t i = 0; !waits && t->context->state.maps->any_ordered && i < t->request->n; i++) {
        struct bytes key = request_key(t->request, i);
        waits = map_has_dependents(transaction_map(t, key)) && key_has_unreflected_delete(f, t, key);
    }
    return waits && flush_rounds_wait(f, ROUND_REFLECT, t->request);
}

bool row_order_hold_repeated_answer(struct flush_rounds *f, struct group_request *r, uint64_t index)
{
    const struct group_context *g = f->order->context;
    bool may_cascade = false;
    for (uint32_t i = 0; group_orders_rows(g) && i < maps_count(g->state.maps); i++) {
        may_cascade =
            may_cascade || (map_has_dependents(&g->state.maps->all[i]) && g->state.flush.tables[i].n > 0);
    }
    if (!may_cascade || r->status != STATUS_OK || index <= state_passed_index(&g->state) ||
        !flush_rounds_work(f, ROUND_REFLECT)) {
        return false;
    }
    r->progress.holds_answer = true;
    flush_rounds_hold_answer(f, r, index);
    return true;
}

/* ---- Values that only the database knows ---- */

static void check_revived_copies(struct transaction *t)
{
    for (uint32_t i = 0; t->context->state.maps->any_ordered && i < t->request->n; i++) {
        const struct bytes key = request_key(t->request, i);
        if (map_revives_columns(transaction_map(t, key)) &&
            lookup_shows_revived_copy(transaction_lookup(t, key))) {
            transaction_need_kept_columns(t, key);
        }
    }
}

static bool wait_for_stored_rows(struct flush_rounds *f, struct transaction *t)
{
    struct group_request *r = t->request;
    struct group_context *g = f->order->context;
    const enum row_need need = r->progress.row_need;
    const bool flushes = flush_rounds_work(f, ROUND_FLUSH),
               load_helps = flushes || r->progress.loads_without_flush;
    r->progress.row_need = ROW_NEEDS_NOTHING;
    r->progress.loads_without_flush = false;
    if (need == ROW_NEEDS_NOTHING) {
        return false;
    }
    if (need == ROW_NEEDS_INSERT && renew_ended_round(f, r)) {
        r->progress.row_loads = 0;
    }
    if (r->progress.row_loads == ROW_LOADS_MAX || !load_helps) {
        g->skipped_waits++;
        return false;
    }
    r->progress.row_waits++;
    for (uint32_t i = 0; i < r->n; i++) {
        demand_thorough_round(f, t, request_key(r, i));
    }
    if (!flushes || !wait_for_earlier_writes(f, r, false)) {
        r->progress.row_loads++;
        r->progress.loads_rows = true;
        request_order_postpone(f->order, r, REQUEST_READY, &f->order->queue->ready.requests);
        group_wake_at(g, g->now_ms);
    }
    return true;
}

bool row_order_wait_after_function(struct flush_rounds *f, struct transaction *t)
{
    if (!group_orders_rows(t->context) || t->request->stale) {
        return false;
    }
    if (t->unread_table != NULL && group_table_is_away(t->context, t->unread_table)) {
        request_finish(t->request, STATUS_DATABASE_DOWN,
            "the row was undeleted, and its columns in once and reads cannot be read from the table now: "
            "name only other fields, or try again later");
        return true;
    }
    if (t->unread_table != NULL) { /* the table may have been away when a draft asked for its columns */
        t->request->progress.loads_without_flush = true;
    }
    if (wait_for_held_writes(f, t)) {
        return true;
    }
    check_revived_copies(t);
    return wait_for_stored_rows(f, t);
}

/* ---- Writes that do not commute ---- */

static bool marks_have_delete(uint64_t marks)
{
    return (marks & CHANGED_DELETES) != 0;
}

/* The texts of a row's fields that a write changes. */
struct field_changes {
    uint32_t n;
    struct bytes before[MAP_FIELDS_MAX], after[MAP_FIELDS_MAX];
};

/* Find what @w changes in the fields @bits of an existing row. False: that is not known without a copy. */
static bool find_field_changes(struct transaction *t, const struct map *map,
    const struct transaction_write *w, uint64_t bits, struct field_changes *out)
{
    out->n = 0;
    if (bits == 0 || ((w->changed_columns & (bits | CHANGED_DELETED)) == 0 && (bits & map->sum_bits) == 0)) {
        return true;
    }
    const struct key_lookup *k = transaction_lookup(t, w->key);
    const struct value *old = k->pending != NULL ? k->pending->value : NULL;
    if (k->pending == NULL && state_entry_present(k->entry) && k->entry->type == map->kind->row_type) {
        old = state_entry_value(k->entry);
    }
    if (old == NULL) {
        return !key_must_load(k);
    }
    map_split_value(map, w->key, value_bytes(old), out->before);
    if (w->value != NULL) {
        map_split_value(map, w->key, value_bytes(w->value), out->after);
    }
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct bytes before = out->before[i],
                           after = w->value != NULL ? out->after[i] : bytes_of(NULL, 0);
        if ((map->fields[i].bit & bits) != 0 &&
            ((before.data == NULL) != (after.data == NULL) || !bytes_equal(before, after))) {
            out->before[out->n] = before;
            out->after[out->n++] = after;
        }
    }
    return true;
}

static bool write_changes_fields(struct transaction *t, const struct map *map,
    const struct transaction_write *w, uint64_t bits, bool if_unknown)
{
    struct field_changes changes;
    return find_field_changes(t, map, w, bits, &changes) ? changes.n > 0 : if_unknown;
}

static uint16_t *find_freeing_round(struct flush_rounds *f, struct bytes text)
{
    return &f->order->freed_in_round[bytes_hash(text, 0) % FREED_VALUE_SLOTS];
}

static void note_freed_values(
    struct flush_rounds *f, struct transaction *t, const struct transaction_write *w)
{
    const struct map *map = transaction_map(t, w->key);
    struct field_changes changes;
    find_field_changes(t, map, w, map != NULL ? map->unique_bits : 0, &changes);
    for (uint32_t i = 0; i < changes.n; i++) {
        if (changes.before[i].data != NULL) {
            *find_freeing_round(f, changes.before[i]) = (uint16_t)f->of[ROUND_FLUSH].begun;
        }
    }
}

/* Is @w the first unflushed change of its row's unique values, and were the new ones free when the last round
 * began? The second is a guess. If it is wrong, the row is refused, and its retry succeeds: rows that each
 * change once cannot block each other in a circle. */
static bool write_takes_free_values(
    struct flush_rounds *f, struct transaction *t, const struct map *map, const struct transaction_write *w)
{
    struct field_changes changes;
    if (t->writes.n > 1 || w->revives || (map->unique_bits & map->sum_bits) != 0 ||
        (transaction_unflushed_marks(t, w->key) & (map->unique_bits | CHANGED_FLAGS)) != 0 ||
        !find_field_changes(t, map, w, map->unique_bits, &changes)) {
        return false;
    }
    for (uint32_t i = 0; i < changes.n; i++) {
        if (changes.after[i].data != NULL &&
            *find_freeing_round(f, changes.after[i]) == (uint16_t)f->of[ROUND_FLUSH].begun) {
            return false;
        }
    }
    return changes.n > 0 && (w->changed_columns & CHANGED_DELETES) == 0;
}

/* A row that gives up a unique value must do so before another row takes it. An insert gives up nothing: if
 * it comes too early, its retry succeeds. But see map.inserted_bits. */
static bool write_reorders_values(
    struct transaction *t, const struct map *map, const struct transaction_write *w)
{
    if ((map->unique_bits | map->inserted_bits | map->computed_bits) == 0) {
        return false;
    }
    const uint64_t marks = transaction_unflushed_marks(t, w->key);
    if (w->value != NULL && (w->changed_columns & CHANGED_DELETED) != 0 && map->computed_bits != 0 &&
        marks != 0) {
        return true; /* a transaction replaces the row by an UPDATE, which computes no DEFAULT */
    }
    if (w->value == NULL) { /* a soft delete sends the row's writes, too */
        return map->def->sql_deleted != NULL && (marks & map->unique_bits) != 0;
    }
    if (map->unique_bits != 0 && (marks_have_delete(marks) || w->revives)) {
        return true;
    }
    const uint64_t bits = map->unique_bits | (transaction_row_is_unborn(t, w->key) ? map->inserted_bits : 0);
    /* A row without a copy has no unflushed value that @w could skip. */
    return write_changes_fields(t, map, w, bits, map->def->updates_cascade);
}

/* May @w, which is no delete, bring back a row that is marked as deleted? */
static bool write_may_revive(struct transaction *t, const struct map *map, const struct transaction_write *w)
{
    if (map->def->sql_deleted == NULL) {
        return false;
    }
    const struct key_lookup *k = transaction_lookup(t, w->key); /* `revives` leaves out an expired row */
    return w->revives || (k->state == KEY_ABSENT &&
                             (k->pending != NULL || !k->entry->absent || k->entry->type == ABSENCE_LAPSED));
}

/* Is the answer to @w held back? The copy of a row that comes back lacks the columns that stay. */
static bool write_needs_its_flush(
    struct transaction *t, const struct map *map, const struct transaction_write *w)
{
    if (w->value == NULL) {
        return map_has_dependents(map);
    }
    if (map->collections != NULL && map->once_bits != 0 && marks_have_delete(w->changed_columns)) {
        return true; /* the transaction has removed and added a member */
    }
    return (map->keeps_columns || map->computed_bits != 0) && write_may_revive(t, map, w);
}

static bool write_leaves_revived_copy(struct transaction *t, const struct transaction_write *w)
{
    const struct map *map = transaction_map(t, w->key);
    return w->value != NULL && map_revives_columns(map) && t->context->state.level >= LEVEL_REVIVED_COPIES &&
           (write_needs_its_flush(t, map, w) || lookup_shows_revived_copy(transaction_lookup(t, w->key)));
}

/* Why the delete @e will not be flushed soon; or NULL. */
static const char *find_flush_obstacle(const struct flush_rounds *f, const struct state_entry *e)
{
    const struct group_context *g = f->order->context;
    const struct state_quarantine *q = state_entry_quarantine(e);
    if (q != NULL && q->refused_version == e->version && state_entry_batch(e) == NULL) {
        return "the delete is in quarantine: see `wbclient quarantine list`";
    }
    if (g->state.control.paused) {
        return "the flush is paused: `wbclient flush resume` continues it";
    }
    if (group_table_is_away(g, state_entry_row(e)->map)) {
        return "the table cannot be written now: see `wbclient status`";
    }
    if (g->cascades_wait && f->ended_with_stop) {
        return "the flush of another group has stopped, or waits for a lock: see `wbclient status`";
    }
    return NULL;
}

/* Let the request of @t wait for the flush of the delete of @key, however long that takes, or refuse it. */
static void wait_for_own_delete(struct flush_rounds *f, struct transaction *t, struct bytes key)
{
    struct request_order *o = f->order;
    struct group_request *r = t->request;
    const struct key_lookup *k = transaction_lookup(t, key);
    const struct state_entry *e = k->entry;
    if (k->pending != NULL) {
        request_order_postpone(o, r, REQUEST_WAIT_OVERLAY, &k->pending->proposal->readers);
        return;
    }
    INVARIANT(state_entry_dirty(e) && !e->has_value && "else nothing would end the wait");
    const char *obstacle = find_flush_obstacle(f, e);
    if (obstacle != NULL) {
        group_explain_refusal(r,
            "a delete in %s can change other rows, so a new write of its key needs the flush, but %s",
            state_entry_row(e)->map->def->sql_table, obstacle);
        request_finish(r, STATUS_DATABASE_DOWN, r->progress.refusal);
        return;
    }
    if (state_entry_queued(e) && e->pin->queued.first_dirty > o->queue->urgent_index) {
        o->queue->urgent_index = e->pin->queued.first_dirty;
    }
    r->progress.follows_cascade = true;
    request_order_postpone(o, r, REQUEST_WAIT_DATABASE, &o->queue->database_waits);
}

static bool write_precedes_cascade(
    struct transaction *t, const struct map *map, const struct transaction_write *w)
{
    if (w->value == NULL || !map_starts_cascades(map)) {
        return false;
    }
    const struct key_lookup *k = transaction_lookup(t, w->key);
    return k->pending != NULL ? k->pending->value == NULL : state_entry_awaits_cascade(k->entry);
}

/* Would @w bring back a row whose insert is unflushed? The flush would then insert the row of @w instead. */
static bool write_revives_unborn_row(
    struct transaction *t, const struct map *map, const struct transaction_write *w)
{
    const struct state_entry *e = transaction_lookup(t, w->key)->entry;
    return w->value != NULL && write_may_revive(t, map, w) && !state_entry_is_stuck(e) &&
           (transaction_unflushed_marks(t, w->key) & (CHANGED_MADE | CHANGED_BARE)) != 0;
}

static bool write_must_wait(struct flush_rounds *f, struct transaction *t, const struct transaction_write *w)
{
    struct group_request *r = t->request;
    const struct map *map = transaction_map(t, w->key);
    if (map == NULL) {
        return false;
    }
    const bool reorders = write_reorders_values(t, map, w);
    const bool needs_its_flush = write_needs_its_flush(t, map, w) || (reorders && map->def->updates_cascade);
    if (needs_its_flush && write_revives_unborn_row(t, map, w)) {
        renew_ended_round(f, r);
    }
    if (needs_its_flush || reorders) {
        demand_thorough_round(f, t, w->key);
    }
    if (request_order_wait_for_related(f->order, r, map, needs_its_flush) ||
        ((needs_its_flush || reorders) &&
            wait_for_earlier_writes(f, r, !needs_its_flush && write_takes_free_values(f, t, map, w)))) {
        return true;
    }
    if (write_precedes_cascade(t, map, w)) {
        wait_for_own_delete(f, t, w->key);
        return true;
    }
    r->progress.holds_answer = r->progress.holds_answer || needs_its_flush;
    return false;
}

/* A row that comes back moves, too: its mapped foreign keys are set anew. */
static bool write_moves_row(struct transaction *t, const struct map *map, const struct transaction_write *w)
{
    return map->cascaded_bits != 0 &&
           (write_may_revive(t, map, w) || write_changes_fields(t, map, w, map->cascaded_bits, true));
}

static void note_cascades_and_moves(struct transaction *t)
{
    struct request_progress *p = &t->request->progress;
    for (const struct transaction_write *w = t->writes.all; w < t->writes.all + t->writes.n; w++) {
        const struct map *map = transaction_map(t, w->key);
        if (map != NULL && w->value == NULL) {
            p->cascades = p->cascades || map_starts_cascades(map);
        } else if (map != NULL) {
            p->cascades = p->cascades || (map->def->updates_cascade && write_reorders_values(t, map, w));
            p->moves = p->moves || write_moves_row(t, map, w);
        }
    }
}

bool row_order_wait_before_log(struct flush_rounds *f, struct transaction *t)
{
    struct request_progress *p = &t->request->progress;
    p->holds_answer = p->cascades = p->moves = false;
    if (group_guards_cascades(t->context)) {
        note_cascades_and_moves(t);
    }
    if (t->writes.n > 1 && group_orders_rows(t->context) && deleted_parents_refuse(t)) {
        return true;
    }
    for (uint32_t i = 0; i < t->writes.n && group_orders_rows(t->context); i++) {
        if (write_must_wait(f, t, &t->writes.all[i])) {
            return true;
        }
    }
    return flush_rounds_wait_for_guards(f, t->request);
}

void row_order_note_writes(struct flush_rounds *f, struct transaction *t)
{
    struct group_request *r = t->request;
    const struct map *only_deleted = r->progress.holds_answer ? find_only_deleted_table(t) : NULL;
    if (only_deleted == NULL) {
        f->order->written_in_round[r->conn_id % BLOCKER_LISTS] = f->of[ROUND_FLUSH].begun;
    }
    for (uint32_t i = 0; t->context->state.maps->any_ordered && i < t->writes.n; i++) {
        note_freed_values(f, t, &t->writes.all[i]);
        note_new_parent(f, t, &t->writes.all[i]);
        t->writes.all[i].revived_copy = write_leaves_revived_copy(t, &t->writes.all[i]);
    }
    INVARIANT(
        !r->progress.cascades || f->guards.permit.round != 0 || flush_rounds_are_skipped(f, ROUND_FLUSH));
    INVARIANT(!r->progress.moves || r->progress.cascades || !cascade_guards_hold(&f->guards, 0));
    f->guards.permit.is_used = f->guards.permit.is_used || r->progress.cascades;
    if (r->progress.holds_answer) {
        r->progress.deleted_table = only_deleted != NULL ? only_deleted->def->id : UINT64_MAX;
        list_push_back(&f->order->held_answers[r->conn_id % BLOCKER_LISTS], &r->related);
    }
}
