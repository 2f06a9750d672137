#include "node/group/requests/evaluator.h"

#include "node/group/dirty_budget.h"
#include "node/group/requests/large_write.h"
#include "node/group/requests/native/native.h"
#include "node/group/requests/rows/revived_rows.h"
#include "node/group/requests/rounds/row_order.h"
#include "node/group/requests/transaction_internal.h"
#include "proto/base/check.h"

void evaluator_init(struct evaluator *e, struct open_entry *entry)
{
    *e = (struct evaluator){.context = entry->context, .order = entry->order, .entry = entry};
    e->age_wait.order = entry->order;
    e->budget_wait.order = entry->order;
    e->type_wait.order = entry->order;
    e->watch_wait.order = entry->order;
    e->young_id_wait.order = entry->order;
    e->retries = (struct retries){.context = entry->context, .entry = entry};
}

void evaluator_deinit(struct evaluator *e)
{
    buf_deinit(&e->retries.outcome_buf);
}

/* ---- Room in the dirty budget ---- */

static size_t write_value_bytes(const struct transaction_write *w)
{
    return w->value != NULL ? w->value->len : 0;
}

struct growth {
    uint64_t bytes, entries;
};

/* What @w adds to the dirty budget. A write of a key that is dirty already counts only as far as the value
 * grows, or if it opens an addition. */
static struct growth measure_growth(struct transaction *t, const struct transaction_write *w)
{
    struct growth more = {0};
    const struct state_entry *old = transaction_lookup(t, w->key)->entry;
    if (old == NULL || !state_entry_dirty(old)) {
        more = (struct growth){.bytes = w->key.len + write_value_bytes(w), .entries = 1};
    } else if (write_value_bytes(w) > state_entry_value_len(old)) {
        more.bytes = write_value_bytes(w) - state_entry_value_len(old);
    }
    const struct state_row *row = old != NULL && w->sums.len > 0 ? state_entry_row(old) : NULL;
    if (row != NULL && !state_row_has_open_addition(row)) {
        more.bytes += STATE_ADDITION_BYTES;
    }
    return more;
}

/* Find a table that @t makes grow, and that has no room for the growth of @all writes of @t. *@map is NULL
 * for wb.entry. */
static bool find_full_table(struct transaction *t, struct growth all, const struct map **map)
{
    if (!dirty_budget_is_nearly_full(t->context, all.bytes, all.entries)) {
        return false;
    }
    for (const struct transaction_write *w = t->writes.all; w < t->writes.all + t->writes.n; w++) {
        const struct growth own = measure_growth(t, w);
        *map = transaction_map(t, w->key);
        if (own.bytes + own.entries > 0 && !dirty_budget_has_room(t->context, dirty_budget_table_of(*map),
                                               all.bytes, own.entries > 0 ? all.entries : 0)) {
            return true;
        }
    }
    return false;
}

/* Say why the table of @map (NULL: wb.entry) has no room for @r. */
static const char *explain_full_table(
    const struct group_context *g, const struct map *map, struct group_request *r)
{
    const struct state *s = &g->state;
    const char *error = group_flush_error(g);
    if (maps_count(s->maps) == 0) {
        return error;
    }
    if (map == NULL || !dirty_budget_table_is_stuck(g, map)) {
        group_explain_refusal(r, "no room for more unflushed writes of %s: %s",
            map != NULL ? map->def->sql_table : "unmapped keys",
            error != NULL ? error : "see `wbclient status`");
    } else if (s->aside.waiting_rows[map->index] > s->quarantine.of_table[map->index]) {
        group_explain_refusal(
            r, "too many rows of %s wait for locks that others hold: see pg_locks", map->def->sql_table);
    } else {
        group_explain_refusal(r, "too many rows of %s are in quarantine: %s", map->def->sql_table,
            map->def->broken != NULL ? map->def->broken : "see `wbclient quarantine list`");
    }
    return r->progress.refusal;
}

/* Refuse @t if it is large, and its @bytes or @entries alone exceed the dirty budget: no retry would help. */
static bool refuse_if_budget_is_too_small(struct transaction *t, uint64_t bytes, uint64_t entries)
{
    const struct group_config *config = &t->context->config;
    if (bytes > config->dirty_bytes_max && bytes > LIMIT_SMALL_TRANSACTION_BYTES) {
        transaction_refuse_size(t, "the command or transaction writes too many bytes", bytes,
            config->dirty_bytes_max, ": raise limits.dirty_bytes");
    } else if (entries > config->dirty_entries_max && entries > LIMIT_REQUEST_KEYS) {
        transaction_refuse_size(t, "the command or transaction writes too many keys", entries,
            config->dirty_entries_max, ": raise limits.dirty_entries");
    } else {
        return false;
    }
    return true;
}

/* Must @t leave the room in the dirty budget to an older request, which waits for it? */
static bool competes_with_waiter(const struct evaluator *e, struct transaction *t)
{
    const struct group_request *first = budget_wait_preferred(&e->budget_wait);
    if (first == NULL || first->progress.number > t->request->progress.number) {
        return false;
    }
    for (const struct transaction_write *w = t->writes.all; w < t->writes.all + t->writes.n; w++) {
        if (!first->progress.exceeds_share ||
            first->progress.full_table == dirty_budget_table_of(transaction_map(t, w->key))) {
            return true;
        }
    }
    return false;
}

/* Let the request of @t wait, or refuse it, if its writes do not fit into the dirty budget. */
static bool stop_if_over_budget(struct evaluator *e, struct transaction *t)
{
    const struct group_context *g = t->context;
    struct group_request *r = t->request;
    struct growth more = {0};
    for (uint32_t i = 0; i < t->writes.n; i++) {
        const struct growth own = measure_growth(t, &t->writes.all[i]);
        more.bytes += own.bytes;
        more.entries += own.entries;
    }
    /* Withheld rows may have taken the whole budget, and leave only through large_repair.h. */
    if (more.bytes + more.entries == 0 ||
        (g->state.quarantine.withheld > 0 && r->own &&
            (r->patience_ms == 0 || state_unflushed_entries(&g->state) == 0))) {
        return false;
    }
    const struct map *map = NULL;
    r->progress.exceeds_share = false;
    if (!find_full_table(t, more, &map)) {
        return competes_with_waiter(e, t) && budget_wait_yield(&e->budget_wait, r);
    }
    if (refuse_if_budget_is_too_small(t, more.bytes, more.entries)) {
        request_finish(r, STATUS_TOO_BIG, t->too_big);
        return true;
    }
    r->progress.full_table = (uint8_t)dirty_budget_table_of(map);
    r->progress.exceeds_share = !group_over_budget(g, more.bytes, more.entries);
    const char *why = explain_full_table(g, map, r);
    if ((map != NULL && dirty_budget_table_is_stuck(g, map)) || !budget_wait_begin(&e->budget_wait, r)) {
        request_finish(r, STATUS_OVERLOADED, why);
    }
    return true;
}

/* ---- Room in the log entry ---- */

/* Return the write in the open entry that @w will replace, or NULL. Writes of one key are coalesced in this
 * way, except those whose version is returned to a client. Writes of mapped rows are not coalesced with or
 * across the delete of a mapped row: the flush must know what came after that delete (state_remake.h). */
static struct pending_write *find_replaced(struct transaction *t, const struct transaction_write *w)
{
    if (w->pinned || w->omitted != 0) { /* the state must see whether an earlier write inserts the row */
        return NULL;
    }
    struct pending_write *newest = t->lookup_cached && transaction_is_only_key(t, w->key)
                                       ? t->lookup.pending
                                       : overlay_find(&t->context->overlay, w->key);
    if (newest == NULL || !newest->replaceable || newest->proposal != t->context->overlay.open) {
        return NULL;
    }
    if ((w->changed_columns & ~newest->changed_columns & CHANGED_CLEARS) != 0 &&
        (newest->changed_columns & CHANGED_MADE) != 0) {
        return NULL; /* the mark would also clear the fields that a whole value has omitted */
    }
    bool crosses_delete = w->value == NULL || newest->ordinal < newest->proposal->rows_sealed;
    return crosses_delete && transaction_map(t, w->key) != NULL ? NULL : newest;
}

/* What @t adds to the open entry at most. */
static struct entry_need measure_need(const struct transaction *t, struct kept_replies *kept)
{
    struct entry_need need = {.items = t->writes.n};
    for (uint32_t i = 0; i < t->writes.n; i++) {
        const struct transaction_write *w = &t->writes.all[i];
        need.bytes += overlay_write_bytes(w->key.len, write_value_bytes(w)) + w->sums.len;
    }
    *kept = retries_add_need(t->request, transaction_bytes_max(t), &need);
    return need;
}

/* Does @need, that of @t, fit into one log entry? If not, @t is refused. */
static bool need_is_within_limits(struct transaction *t, struct entry_need need)
{
    uint32_t writes_max =
        transaction_may_be_large(t) ? LIMIT_TRANSACTION_KEYS : LIMIT_SMALL_TRANSACTION_WRITES;
    if (t->writes.n > writes_max) {
        transaction_refuse_size(t, "the command or transaction writes too many keys and members", t->writes.n,
            writes_max, transaction_level_cause(t));
    } else if (need.bytes > transaction_bytes_max(t)) {
        transaction_refuse_size(t, "the command or transaction writes too many bytes", need.bytes,
            transaction_bytes_max(t), transaction_bytes_cause(t));
    } else {
        return true;
    }
    return false;
}

/* If @w changes a part of a large value, it will probably be logged as a small change (log_change.h).
 * Discount the unchanged bytes in @need, so that many such writes fit into one entry. */
static void discount_kept_bytes(
    struct transaction *t, const struct transaction_write *w, struct entry_need *need)
{
    if (!w->partial || !log_changes_may_encode(&t->context->changes, w->key, w->value)) {
        return;
    }
    const struct value *old = transaction_lookup(t, w->key)->now.value;
    if (old == NULL) {
        return;
    }
    size_t kept = old->len < w->value->len ? old->len : w->value->len;
    if (find_replaced(t, w) != NULL) {
        need->bytes -= kept; /* the entry counts them already, for the write that is replaced */
    } else {
        need->spared_bytes += kept;
    }
}

/* The open entry @sent was just proposed to make room for @r, but the results of @r still hold ordinals
 * (positions) in @sent. An ordinal of another request's write becomes a version. The writes of @r itself go
 * into the next entry, so their ordinals are counted from 0 again. */
static void rebase_ordinals(const struct state *s, struct group_request *r, const struct proposal *sent)
{
    for (uint32_t i = 0; r->results != NULL && i < r->n; i++) {
        struct operation_result *result = &r->results[i];
        if (!result->written) {
            continue;
        }
        if (result->version < sent->n_writes) {
            result->written = false;
            result->version = state_version(s, sent->index, (uint32_t)result->version);
        } else {
            result->version -= sent->n_writes;
        }
    }
}

/* False: the log has no room for @t now. */
static bool make_room_in_log(struct evaluator *e, struct transaction *t, struct entry_need need)
{
    for (uint32_t i = 0; i < t->writes.n; i++) {
        discount_kept_bytes(t, &t->writes.all[i], &need);
    }
    const struct proposal *open = e->context->overlay.open;
    if (!open_entry_make_room(e->entry, need)) {
        return false;
    }
    if (open != NULL && open->index != 0) {
        rebase_ordinals(&e->context->state, t->request, open);
    }
    return true;
}

/* ---- The result of the function ---- */

static void log_write(
    struct evaluator *e, struct transaction *t, struct transaction_write *w, bool spans_slots)
{
    uint64_t conn_id = t->request->conn_id;
    struct pending_write *pending = find_replaced(t, w);
    if (pending != NULL) {
        overlay_replace(&e->context->overlay, pending, w->type, w->value, w->expires_at_ms, conn_id);
        loads_key_written(&e->context->loads, w->key);
    } else {
        pending = open_entry_add_write(e->entry, w->key, w->type, w->value, w->expires_at_ms, conn_id);
        pending->replaceable = !w->pinned;
    }
    t->lookup_cached = false;
    if (w->value == NULL && w->changed_columns != 0) {
        pending->proposal->rows_sealed = pending->proposal->n_writes;
    }
    w->value = NULL; /* the overlay has taken the reference */
    pending->changed_columns = changed_columns_join(pending->changed_columns, w->changed_columns);
    pending->blind = w->blind;
    pending->counted = w->counted;
    pending->revived = w->revived_copy;
    overlay_join_sums(&e->context->overlay, pending, w->sums);
    /* Only Redis transactions promise that their keys reach the database in one batch. A head and its buckets
     * are one value. */
    if ((t->request->op == GROUP_TRANSACTION || t->has_trees) && t->writes.n > 1) {
        pending->tied = true;
        pending->spans_slots = pending->spans_slots || spans_slots;
    }
}

static bool writes_span_slots(const struct transaction *t)
{
    if (t->writes.n < 2 || t->has_one_key || t->context->state.level < LEVEL_TIES_ACROSS_SLOTS) {
        return false;
    }
    uint16_t slot = slot_of(t->writes.all[0].key);
    for (uint32_t i = 1; i < t->writes.n; i++) {
        if (slot_of(t->writes.all[i].key) != slot) {
            return true;
        }
    }
    return false;
}

/* Give the collections of @t their new values. Their rows or buckets are in the open entry. */
static void update_copies(struct evaluator *e, struct transaction *t)
{
    struct group_context *g = e->context;
    for (struct transaction_write *w = t->collections.all; w < t->collections.all + t->collections.n; w++) {
        collections_on_written(&g->collections, w->key, w->value, g->overlay.open->seq, g->now_ms);
        w->value = NULL;
    }
}

/* Is @w a delete of a key that is known not to exist? A key that was put and deleted again is written all the
 * same, so that clients that WATCH it notice. */
static bool write_changes_nothing(void *data, const struct transaction_write *w)
{
    struct transaction *t = data;
    if (w->value != NULL || w->put || w->pinned) {
        return false;
    }
    const struct key_lookup *k = transaction_lookup(t, w->key);
    if (k->state == KEY_PRESENT || k->state == KEY_NOT_LOADED) {
        return false;
    }
    transaction_note_read(t, k->pending); /* a pending delete must apply before the answer is sent */
    return true;
}

/* Drop the writes of @t, which has failed with @status. */
static void discard_writes(struct transaction *t, enum status status)
{
    write_set_clear(&t->writes);
    write_set_clear(&t->collections);
    if (status == STATUS_INVALID || status == STATUS_TOO_BIG) {
        request_clear_results(t->request); /* they may describe the writes, or be too large for the log */
    }
}

const char *transaction_undo_if_too_big(struct transaction *t)
{
    if (t->refused) {
        return NULL;
    }
    struct entry_need need = measure_need(t, &(struct kept_replies){0});
    if (t->too_big == NULL && need_is_within_limits(t, need) &&
        !refuse_if_budget_is_too_small(t, need.bytes, t->writes.n)) {
        return NULL;
    }
    const char *why = t->too_big;
    t->too_big = NULL;
    discard_writes(t, STATUS_TOO_BIG);
    return why;
}

static bool transaction_needs_log(const struct transaction *t, enum status status)
{
    return t->writes.n > 0 || retries_need_log(t->request, status);
}

/* The head and the buckets of a large value count as one write. */
static void count_writes(struct group_context *g, const struct transaction *t)
{
    g->writes_accepted += t->writes.n;
    if (t->has_one_key && t->writes.n == 1 && !t->request->own) {
        group_table_work(g, t->only_map)->writes++;
        g->table_writes++;
        return;
    }
    for (uint32_t i = 0; i < t->writes.n; i++) {
        if (!key_is_inner(t->writes.all[i].key)) {
            group_table_work(g, maps_find(g->state.maps, t->writes.all[i].key))->writes++;
            g->table_writes++;
        }
    }
}

/* Log the writes of @t, whose function has returned @status, or answer its request. */
static enum evaluated commit_or_answer(struct evaluator *e, struct transaction *t, enum status status)
{
    struct group_request *r = t->request;
    if (t->refused) {
        status = STATUS_INVALID;
    } else if (t->too_big != NULL) {
        status = STATUS_TOO_BIG;
        r->message = t->too_big;
    }
    if (status == STATUS_OK) {
        write_set_remove_if(&t->writes, write_changes_nothing, t);
    } else {
        discard_writes(t, status);
    }
    struct entry_need need = {0};
    struct kept_replies kept = {0};
    if (transaction_needs_log(t, status)) {
        need = measure_need(t, &kept);
    }
    if (!need_is_within_limits(t, need)) {
        status = STATUS_TOO_BIG;
        r->message = t->too_big;
        discard_writes(t, status);
        need = measure_need(t, &kept);
    }
    if (!transaction_needs_log(t, status)) {
        request_answer(r, status, t->seen);
        return EVALUATED;
    }
    const bool is_large =
        need.bytes > LIMIT_SMALL_TRANSACTION_BYTES && (t->writes.n != 1 || !t->writes.all[0].partial);
    if (row_order_wait_before_log(e->entry->rounds, t) || stop_if_over_budget(e, t) ||
        (is_large && budget_wait_large(&e->budget_wait, r, need.bytes))) {
        return EVALUATED;
    }
    if (!make_room_in_log(e, t, need)) {
        return NO_ROOM;
    }
    if (e->context->state.maps != NULL) {
        row_order_note_writes(e->entry->rounds, t);
    }
    const bool spans_slots = writes_span_slots(t);
    for (uint32_t i = 0; i < t->writes.n; i++) {
        log_write(e, t, &t->writes.all[i], spans_slots);
    }
    if (is_large) {
        budget_wait_note_large(&e->budget_wait, need.bytes);
    }
    count_writes(e->context, t);
    update_copies(e, t);
    r->status = status;
    retries_log(&e->retries, r, kept);
    request_move(r, REQUEST_WAIT_APPLY, &e->context->overlay.open->writers);
    return EVALUATED;
}

/* ---- Running the function ---- */

/* Add deletes of those keys of @t that have expired. False: the log has no room. */
static bool expire_keys(struct evaluator *e, struct transaction *t)
{
    for (uint32_t i = 0; i < t->request->n; i++) {
        struct bytes key = request_key(t->request, i);
        if (!key_must_expire(transaction_lookup(t, key))) {
            continue;
        }
        t->lookup_cached = false;
        if (!open_entry_expire_key(e->entry, key)) {
            return false;
        }
    }
    return true;
}

/* Must the read @t see the pending write of any of its keys? Then it must see the pending writes of all its
 * keys, or it could see only some writes of an atomic request. The same holds after a pending write of its
 * connection, which may have read one of these keys, and built on any earlier write. */
static bool read_must_see_pending(const struct transaction *t)
{
    if (overlay_may_have_client(&t->context->overlay, t->request->conn_id)) {
        return true;
    }
    for (uint32_t i = 0; i < t->request->n; i++) {
        struct bytes key = request_key(t->request, i);
        const struct pending_write *w = overlay_find(&t->context->overlay, key);
        struct transaction_value applied;
        if (maps_find_collection(t->context->state.maps, key) != NULL ||
            (w != NULL && !transaction_may_skip_pending(t, key, w, &applied))) {
            return true;
        }
    }
    return false;
}

static enum status call_function(struct transaction *t)
{
    struct group_request *r = t->request;
    if (!t->sees_all_pending && !t->has_one_key && !r->stale) {
        t->sees_all_pending = read_must_see_pending(t);
    }
    r->stamp_ms = t->stamp_ms;
    switch (r->op) {
    case GROUP_READ:
        return native_read(r, t);
    case GROUP_UPDATE:
        return native_update(r, t);
    default:
        CHECK(r->op == GROUP_TRANSACTION);
        retries_before_function(r);
        return r->transaction.evaluate(r, t);
    }
}

/* Count each key that @t reads once, as a hit or a load of its table. A script adds keys while it runs. */
static void count_new_keys(struct transaction *t)
{
    struct group_context *g = t->context;
    struct group_request *r = t->request;
    while (r->progress.keys_counted < r->n && !r->own) {
        uint32_t i = r->progress.keys_counted++;
        const struct map *map = transaction_map(t, request_key(r, i));
        if (map == NULL && !request_reads_key(r, i)) {
            continue;
        }
        const struct key_lookup *k = transaction_lookup(t, request_key(r, i));
        if (!key_must_load(k)) {
            group_table_work(g, map)->hits++;
        } else if (!request_order_key_is_ready(g, r, i, k)) {
            group_table_work(g, map)->loads++;
        }
    }
}

/* Count the use of the keys of @t, for the eviction and the hit rate. The read that loaded a key does not
 * count for the eviction: a key that is read only once is evicted first. */
static void count_use(struct evaluator *e, struct transaction *t)
{
    const struct group_request *r = t->request;
    for (uint32_t i = 0; i < r->n && r->progress.loads == 0; i++) {
        const struct key_lookup *k = transaction_lookup(t, request_key(r, i));
        if (k->collection != NULL) {
            collection_touch(&e->context->collections, k->collection, e->context->now_ms);
        } else if (state_entry_present(k->entry)) {
            state_touch(k->entry);
        }
    }
    if (request_is_read_only(r) && !r->progress.missed) {
        e->hits++;
    }
    count_new_keys(t);
}

/* Run the function of @t, and set *@status to its result. False: the log has no room for the deletes of
 * expired keys. */
static bool expire_and_call(struct evaluator *e, struct transaction *t, enum status *status)
{
    if (!t->request->stale && !expire_keys(e, t)) {
        return false;
    }
    *status = call_function(t);
    return true;
}

static void transaction_end(struct evaluator *e, struct transaction *t)
{
    e->order->queue->ready.turn_work += t->work;
    transaction_deinit(t);
}

/* Let the request of @t wait if its function must run again. @status is what the function has returned. */
static bool postpone_if_incomplete(struct evaluator *e, struct transaction *t, enum status status)
{
    struct request_queue *queue = e->order->queue;
    if (t->lacks_keys) {
        request_order_postpone(e->order, t->request, REQUEST_READY, &queue->ready.requests);
        group_wake_at(e->context, e->context->now_ms);
    } else if (t->paused) {
        request_order_postpone(e->order, t->request, REQUEST_PAUSED, &queue->paused);
    } else if (status == STATUS_AGAIN) { /* it needs the version of a write in the open entry */
        CHECK(t->seen != NULL && t->seen == e->context->overlay.open);
        request_order_postpone(e->order, t->request, REQUEST_WAIT_OVERLAY, &t->seen->readers);
    } else if (!type_wait_if_needed(&e->type_wait, t->request)) {
        return row_order_wait_after_function(e->entry->rounds, t) || age_wait_if_needed(&e->age_wait, t) ||
               (!transaction_is_refused(t) && young_id_wait_if_needed(&e->young_id_wait, t)) ||
               watch_wait_if_needed(&e->watch_wait, t->request);
    }
    return true;
}

static enum evaluated evaluate_transaction(struct evaluator *e, struct transaction *t)
{
    struct group_context *g = e->context;
    struct group_request *r = t->request;
    const struct key_lookup *only = t->has_one_key ? transaction_lookup(t, request_key(r, 0)) : NULL;
    count_new_keys(t);
    age_wait_start_loads(&e->age_wait, t);
    if (request_order_wait_for_keys(e->order, r, t->stamp_ms, only) ||
        row_order_wait_before_expiry(e->entry->rounds, t)) {
        return EVALUATED;
    }
    enum status status;
    if (!expire_and_call(e, t, &status)) {
        return NO_ROOM;
    }
    if (status == STATUS_AGAIN && !t->paused && g->overlay.in_flight_count == 0) {
        /* Propose the open entry, which gives its writes their versions. Merely waiting could take forever
         * with a hot key, as each later entry may have a write of the key, too. */
        if (!open_entry_propose(e->entry)) {
            /* Begin anew in the next turn: the keys may have been known only by the refused writes. */
            request_order_postpone(e->order, r, REQUEST_READY, &e->order->queue->ready.requests);
            return EVALUATED;
        }
        transaction_end(e, t);
        request_clear_results(r);
        transaction_begin(t, r);
        if (!expire_and_call(e, t, &status)) {
            return NO_ROOM;
        }
    }
    if (t->has_trees && status == STATUS_OK && !t->lacks_keys && !transaction_is_refused(t)) {
        large_writes_finish(t);
    }
    if (postpone_if_incomplete(e, t, status)) {
        return EVALUATED;
    }
    count_use(e, t);
    if (r->stale) {
        r->age_ms = g->env.contact_age_ms(g->env.data);
        request_finish(r, status, r->message);
        return EVALUATED;
    }
    revived_rows_finish(t);
    return commit_or_answer(e, t, status);
}

enum evaluated evaluator_run(struct evaluator *e, struct group_request *r)
{
    CHECK(!r->stale || request_is_read_only(r));
    if (r->stale && !e->context->state.claimed) {
        request_finish(r, STATUS_UNAVAILABLE, "this replica knows nothing yet");
        return EVALUATED;
    }
    request_clear_results(r); /* an earlier evaluation may have left results that were dropped */
    r->message = NULL;
    enum evaluated evaluated;
    if (retries_answer(&e->retries, r, &evaluated)) {
        return evaluated;
    }
    struct transaction t;
    transaction_begin(&t, r);
    evaluated = evaluate_transaction(e, &t);
    transaction_end(e, &t);
    return evaluated;
}
