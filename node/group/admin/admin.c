#include "node/group/admin/admin.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/collections/large_trees.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/pb.h"

enum {
    /* Log entries that one request has in flight at most, so that clients' writes get through. */
    ENTRIES_AT_ONCE = 8,
    /* Upper bounds of what a key takes in a reply, in addition to its key, message and value. */
    STATE_FRAMING_BYTES = 128,
    QUARANTINED_FRAMING_BYTES = 160,
    /* A reply contains more than keys, so they may not fill the whole frame. */
    ANSWER_BYTES = LIMIT_FRAME_BYTES - 4096,
};

void group_admin_init(struct group_admin *a)
{
    *a = (struct group_admin){0};
    buf_init(&a->names);
}

static void admin_key_deinit(struct admin_key *key)
{
    free(key->message);
    value_unref(key->value);
    buf_deinit(&key->sums);
    buf_deinit(&key->at_least);
    buf_deinit(&key->at_most);
}

void group_admin_deinit(struct group_admin *a)
{
    for (uint32_t i = 0; i < a->n_results; i++) {
        admin_key_deinit(&a->results[i]);
    }
    free(a->results);
    free(a->differences);
    buf_deinit(&a->names);
    verify_free(a->verify);
    group_admin_init(a);
}

/* ---- The state of a key ---- */

static uint64_t ms_between(uint64_t earlier, uint64_t now)
{
    return earlier < now ? now - earlier : 0;
}

static void describe_quarantined(
    struct admin *ad, const struct state_quarantine *q, uint64_t stamp_ms, struct admin_key *out)
{
    out->quarantined = true;
    out->deleted = !q->entry->has_value;
    out->type = q->entry->type;
    out->refused_version = q->refused_version;
    out->since_ms = ms_between(q->dirty_stamp_ms, stamp_ms);
    out->refused_ms = ms_between(q->refused_stamp_ms, stamp_ms);
    out->retry_in_ms = quarantine_retry_in_ms(ad->retries, q);
    out->attempts = q->attempts;
    memcpy(out->sqlstate, q->sqlstate, sizeof out->sqlstate);
    out->message = xstrdup(q->message);
    out->to_discard = q->discardable;
    state_describe_sums(q->entry, BOUND_NONE, &out->sums);
    state_describe_sums(q->entry, BOUND_AT_LEAST, &out->at_least);
    state_describe_sums(q->entry, BOUND_AT_MOST, &out->at_most);
}

/* Report in @out the oldest write of @e that the database lacks. It is recorded in the queue, in a batch, in
 * the quarantine, or where the key is set aside. */
static void describe_dirty(const struct state_entry *e, uint64_t stamp_ms, struct admin_key *out)
{
    uint64_t stamp = 0;
    if (state_entry_quarantine(e) != NULL) {
        out->dirty_index = state_entry_quarantine(e)->first_dirty;
        stamp = state_entry_quarantine(e)->dirty_stamp_ms;
    }
    if (state_entry_aside(e) != NULL) {
        out->dirty_index = state_entry_aside(e)->first_dirty;
        stamp = state_entry_aside(e)->dirty_stamp_ms;
    }
    const struct dirty_place *places[] = {&state_entry_pin(e)->batched, &state_entry_pin(e)->queued};
    for (int i = 0; i < 2; i++) {
        uint64_t first = places[i]->first_dirty;
        if (first != 0 && (out->dirty_index == 0 || first < out->dirty_index)) {
            out->dirty_index = first;
            stamp = places[i]->dirty_stamp_ms;
        }
    }
    out->dirty_ms = out->dirty_index == 0 ? 0 : ms_between(stamp, stamp_ms);
}

static void describe_key(
    struct admin *ad, const struct state_entry *e, uint64_t stamp_ms, struct bytes key, struct admin_key *out)
{
    *out = (struct admin_key){.key = key};
    const struct state_quarantine *q = state_next_refusal(&ad->context->state, key, NULL);
    if (e == NULL || e->maybe_changed) { /* an invalidated copy counts as not in memory */
        e = q != NULL ? q->entry : NULL; /* a refused part stands for its large value */
    }
    if (e == NULL) {
        return;
    }
    bool expired = state_entry_expired(e, stamp_ms);
    out->in_memory = true;
    out->present = e->has_value && !expired;
    out->version = e->version;
    out->length = state_entry_value_len(e);
    out->expires_at_ms = state_entry_expires_at_ms(e);
    out->queued = state_entry_queued(e) || state_entry_waiting(e);
    out->in_flight = state_entry_batch(e) == NULL ? 0 : state_entry_batch(e)->id;
    out->flushed_in = state_entry_flushed(e) == NULL ? 0 : state_entry_flushed(e)->id;
    out->evictable = state_entry_evictable(e);
    describe_dirty(e, stamp_ms, out);
    if (q != NULL && q->entry != e) {
        describe_dirty(q->entry, stamp_ms, out);
    }
    if (q != NULL) {
        describe_quarantined(ad, q, stamp_ms, out);
    }
}

static void eval_key_status(struct admin *ad, struct group_request *r)
{
    struct group_context *g = ad->context;
    struct group_admin *a = r->admin;
    uint64_t stamp_ms = group_stamp(g);
    size_t bytes = 0;
    a->results = xcalloc((size_t)a->n + 1, sizeof *a->results);
    for (uint32_t i = 0; i < a->n; i++) {
        if (maps_find_stream(g->state.maps, a->keys[i]) != NULL) {
            request_finish(r, STATUS_INVALID, "the key is a stream: ask for one of its events, {stream}:id");
            return;
        }
        if (maps_find_collection(g->state.maps, a->keys[i]) != NULL &&
            state_find(&g->state, a->keys[i]) == NULL) {
            request_finish(r, STATUS_INVALID,
                "the key is a mapped collection: ask for the row of a member, {key}:member");
            return;
        }
        struct admin_key *out = &a->results[a->n_results++];
        describe_key(ad, state_find(&g->state, a->keys[i]), stamp_ms, a->keys[i], out);
        bytes += STATE_FRAMING_BYTES;
        if (out->quarantined) {
            bytes +=
                QUARANTINED_FRAMING_BYTES + out->key.len + strlen(out->message) + admin_key_sums_bytes(out);
        }
        if (bytes > ANSWER_BYTES) {
            request_finish(r, STATUS_TOO_BIG, "the answer is too big for one message; ask for fewer keys");
            return;
        }
    }
    request_finish(r, STATUS_OK, NULL);
}

/* ---- The quarantine ---- */

static struct state_quarantine *quarantine_of(const struct group_context *g, struct bytes key)
{
    const struct state_entry *e = state_find(&g->state, key);
    return e == NULL ? NULL : state_entry_quarantine(e);
}

/* A list of quarantined keys under construction. */
struct listing {
    struct group_admin *a;
    uint64_t stamp_ms;
    uint32_t skip, count;
    size_t bytes;
};

/* A reference to the value of @e, or to what is known of it if @e is a blind copy. */
static struct value *refused_value(const struct state_entry *e)
{
    if (!state_entry_blind(e)) {
        return value_ref(state_entry_value(e));
    }
    struct buf known = {0};
    state_describe_changes(state_entry_row(e), &known);
    struct value *value = value_create(buf_bytes(&known));
    buf_deinit(&known);
    return value;
}

/* Add @q to the list. False: the list is full. */
static bool listing_add(struct admin *ad, struct listing *l, const struct state_quarantine *q)
{
    struct group_admin *a = l->a;
    const struct state_entry *e = q->entry;
    if (l->skip > 0) {
        l->skip--;
        return true;
    }
    if (a->n_results == l->count) {
        return false;
    }
    struct admin_key *out = &a->results[a->n_results];
    describe_key(ad, e, l->stamp_ms, state_entry_key(e), out);
    out->key = large_trees_owner(ad->context, out->key);
    l->bytes += QUARANTINED_FRAMING_BYTES + out->key.len + strlen(q->message) + admin_key_sums_bytes(out);
    if (a->values && e->has_value) {
        out->value = refused_value(e);
        l->bytes += out->value->len;
    }
    if (l->bytes > ANSWER_BYTES && a->n_results > 0) { /* a large value is listed alone */
        admin_key_deinit(out);
        return false;
    }
    a->n_results++;
    buf_append(&a->names, out->key.data, out->key.len);
    return true;
}

/* Point the results to their keys, now that the buffer with the keys no longer moves. */
static void set_result_keys(struct group_admin *a)
{
    CHECK(!a->names.failed);
    size_t at = 0;
    for (uint32_t i = 0; i < a->n_results; i++) {
        a->results[i].key.data = a->names.data + at;
        at += a->results[i].key.len;
    }
}

/* A retry moves its row to the end of the quarantine, so a cursor cannot count rows. It follows the hashes of
 * their keys, which are the same for every leader, and after a split. */
struct hashed_row {
    uint64_t hash; /* 1 to HASH_MAX */
    const struct state_quarantine *q;
};
#define HASH_MAX (UINT64_C(1) << 62)

static int compare_hashed_rows(const void *a, const void *b)
{
    const struct hashed_row *x = a, *y = b;
    return (x->hash > y->hash) - (x->hash < y->hash);
}

static void listing_add_after_cursor(struct admin *ad, struct listing *l)
{
    struct group_admin *a = l->a;
    /* Only a range of hashes is sorted, which has about twice the rows that are wanted. */
    uint64_t wanted = 2 * (uint64_t)l->count + 64, last = HASH_MAX;
    if (a->total > wanted && a->cursor < HASH_MAX) {
        last = a->cursor + HASH_MAX / a->total * wanted;
    }
    struct hashed_row *rows = xmalloc((a->total + 1) * sizeof *rows);
    size_t n = 0, i = 0;
    list_for_each (it, next, &ad->context->state.quarantine.rows) {
        const struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        uint64_t hash = bytes_hash(state_entry_key(q->entry), 0) % HASH_MAX + 1;
        if (hash > a->cursor && hash <= last) {
            rows[n++] = (struct hashed_row){hash, q};
        }
    }
    qsort(rows, n, sizeof *rows, compare_hashed_rows);
    for (; i < n && listing_add(ad, l, rows[i].q); i++) {
        a->cursor = a->results[i].cursor = rows[i].hash;
    }
    if (i == n) {
        a->cursor = last < HASH_MAX ? last : 0;
    }
    free(rows);
}

static void eval_quarantine_list(struct admin *ad, struct group_request *r)
{
    struct group_context *g = ad->context;
    struct group_admin *a = r->admin;
    struct listing l = {.a = a, .stamp_ms = group_stamp(g), .skip = a->skip, .count = a->count};
    if (l.count > ADMIN_LIST_COUNT_MAX) {
        l.count = ADMIN_LIST_COUNT_MAX;
    }
    a->total = g->state.quarantine.n;
    a->results = xcalloc((size_t)l.count + 1, sizeof *a->results);
    for (uint32_t i = 0; i < a->n; i++) {
        const struct state_quarantine *q = state_next_refusal(&g->state, a->keys[i], NULL);
        if (q != NULL && !listing_add(ad, &l, q)) {
            break;
        }
    }
    if (a->by_cursor) {
        CHECK(a->n == 0 && a->skip == 0);
        listing_add_after_cursor(ad, &l);
    } else if (a->n == 0) {
        list_for_each (it, next, &g->state.quarantine.rows) {
            if (!listing_add(ad, &l, list_entry(it, struct state_quarantine, link))) {
                break;
            }
        }
    }
    set_result_keys(a);
    request_finish(r, STATUS_OK, NULL);
}

/* Mark the keys for a retry; the flush, later in this turn, begins it. */
static void eval_quarantine_retry(struct admin *ad, struct group_request *r)
{
    struct group_context *g = ad->context;
    struct group_admin *a = r->admin;
    for (uint32_t i = 0; i < a->n; i++) {
        const struct state_quarantine *q = state_next_refusal(&g->state, a->keys[i], NULL);
        a->total += q != NULL;
        for (; q != NULL; q = state_next_refusal(&g->state, a->keys[i], q)) {
            state_entry_quarantine(q->entry)->retry_now = !q->withheld;
        }
    }
    quarantine_retries_review(ad->retries);
    if (a->n == 0) {
        quarantine_retries_force(ad->retries);
        a->total += g->state.quarantine.n;
    }
    request_finish(r, STATUS_OK, NULL);
}

/* ---- Commands ---- */

static void admin_note_proposed(struct group_admin *a, uint64_t index)
{
    if (a->first_index == 0) {
        a->first_index = index;
    }
    a->last_index = index;
    a->logged = true;
}

/* Propose @entry for @r. False: the log has refused it, and @r is finished. */
static bool admin_propose(
    struct group_context *g, struct group_request *r, Wblog__Entry *entry, enum log_priority priority)
{
    struct log_mark mark;
    enum status status = group_propose(g, entry, priority, &mark);
    if (status != STATUS_OK) {
        request_abort(r, status, NULL);
        return false;
    }
    admin_note_proposed(r->admin, mark.index);
    return true;
}

/* Wait for the entries that were proposed, if there are any. */
static void admin_wait_for_entries(struct admin *ad, struct group_request *r)
{
    if (r->admin->last_index == 0) {
        request_finish(r, STATUS_OK, NULL); /* there was nothing to do */
    } else {
        request_move(r, REQUEST_WAIT_ADMIN, &ad->queue->admin);
    }
}

/* The other rows of a large value are flushed, and no longer fit the one that PostgreSQL has. */
static bool drop_would_break_large_value(const struct group_context *g, const struct group_admin *a)
{
    for (uint32_t i = a->next; i < a->n; i++) {
        const struct state_quarantine *q = state_next_refusal(&g->state, a->keys[i], NULL);
        if (q != NULL && (key_is_inner(state_entry_key(q->entry)) ||
                             (state_entry_is_head(q->entry) && !q->entry->mapped))) {
            return true;
        }
    }
    return false;
}

static void eval_quarantine_drop(struct admin *ad, struct group_request *r)
{
    struct group_context *g = ad->context;
    struct group_admin *a = r->admin;
    if (a->n == 0 || a->n > ADMIN_DROP_KEYS_MAX) {
        request_finish(r, STATUS_INVALID, "name the keys to drop, at most 256");
        return;
    }
    if (a->has_field && g->state.level < LEVEL_FIELD_DROPS) {
        request_finish(r, STATUS_INVALID,
            "dropping one field needs feature level 5: finish the upgrade (`wbclient upgrade`), or write "
            "another value to the field");
        return;
    }
    if (drop_would_break_large_value(g, a)) {
        request_finish(r, STATUS_INVALID,
            "dropping a row of a value above 1 MiB would lose other members: remove the refused member, or "
            "delete the value");
        return;
    }
    for (unsigned entries = 0; a->next < a->n && entries < ENTRIES_AT_ONCE; a->next++) {
        const struct state_quarantine *q = quarantine_of(g, a->keys[a->next]);
        /* A write of a mapped key builds on the columns that earlier writes have changed. So a key with a
         * pending write is not dropped, and no request is evaluated while the drop is in flight. */
        bool mapped = q != NULL && q->entry->mapped;
        if (q == NULL || (mapped && overlay_find(&g->overlay, a->keys[a->next]) != NULL)) {
            continue;
        }
        Wblog__QuarantineDrop drop = WBLOG__QUARANTINE_DROP__INIT;
        drop.key = pb_borrow(a->keys[a->next]);
        drop.version = q->entry->version;
        drop.has_field = a->has_field;
        drop.field = pb_borrow(a->field);
        Wblog__Entry *entry = LOG_COMMAND(QUARANTINE_DROP, quarantine_drop, &drop);
        if (!admin_propose(g, r, entry, LOG_ESSENTIAL)) {
            return;
        }
        if (mapped) {
            g->hold = (struct log_mark){.index = a->last_index, .term = g->term};
        }
        entries++;
    }
    admin_wait_for_entries(ad, r);
}

static void eval_erase_records(struct admin *ad, struct group_request *r)
{
    if (ad->context->state.level < LEVEL_ERASURES) {
        request_finish(
            r, STATUS_INVALID, "erasing needs feature level 8: finish the upgrade (`wbclient upgrade`)");
        return;
    }
    Wblog__QuarantineDrop drop = WBLOG__QUARANTINE_DROP__INIT;
    drop.key = pb_borrow(r->admin->keys[r->admin->next++]);
    drop.has_erases_records = drop.erases_records = 1;
    if (admin_propose(ad->context, r, LOG_COMMAND(QUARANTINE_DROP, quarantine_drop, &drop), LOG_ORDINARY)) {
        admin_wait_for_entries(ad, r);
    }
}

/* Propose one Forget with the next keys of @r. False: it was rejected, and @r is finished. */
static bool admin_propose_forget(struct group_context *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    enum { KEY_FRAMING_BYTES = 16, KEYS_MAX = 512 };
    Wblog__ForgetKey keys[KEYS_MAX];
    Wblog__ForgetKey *list[KEYS_MAX];
    Wblog__Forget forget = WBLOG__FORGET__INIT;
    for (size_t bytes = 0; a->next < a->n && forget.n_keys < KEYS_MAX && bytes < g->config.entry_target_bytes;
        a->next++) {
        Wblog__ForgetKey *key = &keys[forget.n_keys];
        wblog__forget_key__init(key);
        key->key = pb_borrow(a->keys[a->next]);
        key->version = a->versions[a->next];
        list[forget.n_keys++] = key;
        bytes += a->keys[a->next].len + KEY_FRAMING_BYTES;
    }
    forget.keys = list;
    forget.has_write_ids = forget.write_ids = a->write_ids;
    a->write_ids = false;
    Wblog__Entry *entry = LOG_COMMAND(FORGET, forget, &forget);
    return admin_propose(g, r, entry, LOG_ORDINARY);
}

static void eval_forget(struct admin *ad, struct group_request *r)
{
    struct group_context *g = ad->context;
    struct group_admin *a = r->admin;
    for (unsigned entries = 0; (a->next < a->n || a->write_ids) && entries < ENTRIES_AT_ONCE; entries++) {
        if (!admin_propose_forget(g, r)) {
            return;
        }
    }
    admin_wait_for_entries(ad, r);
}

/* The Forget lists the key twice. A retained copy is the same on all replicas, and is removed by its version.
 * A clean copy was loaded by each replica for itself, and is removed by FORGET_ANY_VERSION. */
static void eval_forget_key(struct admin *ad, struct group_request *r)
{
    struct group_context *g = ad->context;
    struct bytes key = r->admin->keys[0];
    const struct state_entry *e = state_find(&g->state, key);
    Wblog__ForgetKey ours = WBLOG__FORGET_KEY__INIT, any = WBLOG__FORGET_KEY__INIT;
    Wblog__ForgetKey *list[] = {&ours, &any};
    ours.key = any.key = pb_borrow(key);
    ours.version = e != NULL ? e->version : 0;
    any.version = FORGET_ANY_VERSION;
    Wblog__Forget forget = WBLOG__FORGET__INIT;
    forget.n_keys = 2;
    forget.keys = list;
    Wblog__Entry *entry = LOG_COMMAND(FORGET, forget, &forget);
    if (admin_propose(g, r, entry, LOG_ORDINARY)) {
        admin_wait_for_entries(ad, r);
    }
}

static void eval_upgrade(struct admin *ad, struct group_request *r)
{
    struct group_context *g = ad->context;
    Wblog__LevelHold hold = WBLOG__LEVEL_HOLD__INIT;
    hold.held = r->admin->hold;
    Wblog__Entry *entry = LOG_COMMAND(LEVEL_HOLD, level_hold, &hold);
    if (!admin_propose(g, r, entry, LOG_ESSENTIAL)) {
        return;
    }
    if (!hold.held) {
        cluster_commands_urge_upgrade(ad->cluster);
    }
    admin_wait_for_entries(ad, r);
}

/* Has @m a placement or a zone? A release of level 4 would drop both from the list. */
static bool uses_scaling(const struct cluster_nodes *m)
{
    for (unsigned i = 0; i < m->n_nodes; i++) {
        if (m->nodes[i].zone[0] != '\0') {
            return true;
        }
    }
    return cluster_nodes_are_placed(m);
}

static void eval_members(struct admin *ad, struct group_request *r)
{
    const struct state *s = &ad->context->state;
    if (s->level < LEVEL_NODES) {
        bool rises_soon = cluster_commands_upgrade_is_urgent(ad->cluster) && !s->level_held;
        request_finish(r, rises_soon ? STATUS_UNAVAILABLE : STATUS_INVALID,
            "nodes can be changed from feature level 4 on: see `wbclient upgrade status`");
        return;
    }
    if (r->admin->members != NULL && s->level < LEVEL_SCALING && uses_scaling(r->admin->members)) {
        bool rises_soon = cluster_commands_upgrade_is_urgent(ad->cluster) && !s->level_held;
        request_finish(r, rises_soon ? STATUS_UNAVAILABLE : STATUS_INVALID,
            "scaling and zones need feature level 5: `wbclient upgrade status` names the nodes that lack it");
        return;
    }
    if (r->admin->members != NULL) {
        enum status status = cluster_commands_propose_nodes(ad->cluster, r->admin->members);
        if (status != STATUS_OK) {
            request_finish(r, status, NULL);
            return;
        }
        admin_note_proposed(r->admin, ad->cluster->members.index);
    }
    admin_wait_for_entries(ad, r);
}

/* ---- Flush settings ---- */

static const char *control_invalid_reason(const struct state_control *c)
{
    if (c->has_batch_rows && (c->batch_rows < 1 || c->batch_rows > ADMIN_BATCH_ROWS_MAX)) {
        return "batch rows must be between 1 and 65535";
    }
    if (c->has_batch_bytes &&
        (c->batch_bytes < ADMIN_BATCH_BYTES_MIN || c->batch_bytes > ADMIN_BATCH_BYTES_MAX)) {
        return "batch bytes must be between 1 KiB and 64 MiB";
    }
    if (c->has_age_ms && c->age_ms > ADMIN_AGE_MS_MAX) {
        return "the flush age must be at most 1 hour";
    }
    return NULL;
}

static void control_merge(struct state_control *now, const struct group_admin *a)
{
    const struct state_control *c = &a->control;
    if (a->has_paused) {
        now->paused = c->paused;
    }
    if (c->has_rows_per_second) {
        now->has_rows_per_second = true;
        now->rows_per_second = c->rows_per_second;
    }
    if (c->has_batch_rows) {
        now->has_batch_rows = true;
        now->batch_rows = c->batch_rows;
    }
    if (c->has_batch_bytes) {
        now->has_batch_bytes = true;
        now->batch_bytes = c->batch_bytes;
    }
    if (c->has_age_ms) {
        now->has_age_ms = true;
        now->age_ms = c->age_ms;
    }
}

static bool propose_control(struct admin *ad, struct group_request *r)
{
    struct group_context *g = ad->context;
    struct state_control c = r->admin->reset ? (struct state_control){0} : g->state.control;
    if (r->admin->set) {
        control_merge(&c, r->admin);
    }
    Wblog__FlushControl control = WBLOG__FLUSH_CONTROL__INIT;
    control.has_paused = c.paused;
    control.paused = c.paused;
    control.has_rows_per_second = c.has_rows_per_second;
    control.rows_per_second = c.rows_per_second;
    control.has_batch_rows = c.has_batch_rows;
    control.batch_rows = c.batch_rows;
    control.has_batch_bytes = c.has_batch_bytes;
    control.batch_bytes = c.batch_bytes;
    control.has_age_ms = c.has_age_ms;
    control.age_ms = c.age_ms;
    Wblog__Entry *entry = LOG_COMMAND(FLUSH_CONTROL, flush_control, &control);
    if (!admin_propose(g, r, entry, LOG_ESSENTIAL)) {
        return false;
    }
    ad->control = (struct log_mark){.index = r->admin->last_index, .term = g->term};
    return true;
}

static bool propose_acknowledge(struct group_context *g, struct group_request *r)
{
    Wblog__LossAcknowledged acknowledged = WBLOG__LOSS_ACKNOWLEDGED__INIT;
    acknowledged.rows = g->state.lost.rows;
    r->admin->acknowledged = g->state.lost.rows;
    Wblog__Entry *entry = LOG_COMMAND(LOSS_ACKNOWLEDGED, loss_acknowledged, &acknowledged);
    return admin_propose(g, r, entry, LOG_ESSENTIAL);
}

static void report_control(struct group_context *g, struct group_admin *a)
{
    a->settings = group_flush_settings(g);
    a->now = g->state.control;
    a->rows_per_second = a->now.has_rows_per_second ? a->now.rows_per_second : 0;
}

static void eval_control(struct admin *ad, struct group_request *r)
{
    struct group_context *g = ad->context;
    struct group_admin *a = r->admin;
    const char *reason = a->set ? control_invalid_reason(&a->control) : NULL;
    if (reason != NULL) {
        request_finish(r, STATUS_INVALID, reason);
        return;
    }
    bool change = a->set || a->reset;
    /* Each FlushControl contains all settings, so it must be based on the result of the previous one. */
    if (change && group_is_in_flight(g, ad->control)) {
        a->blocked = true;
        request_move(r, REQUEST_WAIT_ADMIN, &ad->queue->admin);
        return;
    }
    if ((change && !propose_control(ad, r)) ||
        (a->acknowledge_loss && g->state.lost.rows != 0 && !propose_acknowledge(g, r))) {
        return;
    }
    report_control(g, a);
    admin_wait_for_entries(ad, r);
}

/* ---- Applied commands ---- */

/* Continue or finish @r, whose last proposed entry has applied. */
static void admin_entries_applied(struct group_context *g, struct group_request *r, bool effect)
{
    struct group_admin *a = r->admin;
    a->first_index = 0;
    a->last_index = 0;
    if (a->kind == ADMIN_CONTROL) {
        report_control(g, a);
        request_finish(r, STATUS_OK, NULL);
    } else if (a->kind == ADMIN_FORGET_KEY) {
        a->stays = state_find(&g->state, a->keys[0]) != NULL || overlay_find(&g->overlay, a->keys[0]) != NULL;
        request_finish(r, STATUS_OK, NULL);
    } else if (a->kind == ADMIN_NODES && !effect) {
        request_finish(r, STATUS_UNAVAILABLE, "the list of nodes has changed meanwhile; try again");
    } else if (a->kind == ADMIN_ERASE_RECORDS && !effect) {
        request_finish(r, STATUS_UNAVAILABLE, "the group has split meanwhile; try again");
    } else if (a->next < a->n) {
        request_make_ready(r); /* its next entries must not be proposed from inside an apply */
    } else {
        request_finish(r, STATUS_OK, NULL);
    }
}

void admin_on_applied(struct admin *ad, uint64_t index, bool effect)
{
    struct group_context *g = ad->context;
    list_for_each (it, next, &ad->queue->admin) {
        struct group_request *r = list_entry(it, struct group_request, link);
        struct group_admin *a = r->admin;
        if (a->blocked && !group_is_in_flight(g, ad->control)) {
            a->blocked = false;
            request_make_ready(r);
        } else if (a->last_index != 0 && index >= a->first_index && index <= a->last_index) {
            if (a->kind == ADMIN_QUARANTINE_DROP && effect) {
                a->total++;
            }
            if (index == a->last_index) {
                admin_entries_applied(g, r, effect);
            }
        }
    }
}

void admin_evaluate(struct admin *ad, struct group_request *r)
{
    struct group_admin *a = r->admin;
    /* Wait for the lease first: without it, this leader may have been replaced, and its state be old. */
    if (!a->begun && request_wait_for_lease(r)) {
        return;
    }
    a->begun = true;
    switch (a->kind) {
    case ADMIN_KEY_STATUS:
        eval_key_status(ad, r);
        break;
    case ADMIN_QUARANTINE_LIST:
        eval_quarantine_list(ad, r);
        break;
    case ADMIN_QUARANTINE_RETRY:
        eval_quarantine_retry(ad, r);
        break;
    case ADMIN_QUARANTINE_DROP:
        eval_quarantine_drop(ad, r);
        break;
    case ADMIN_ERASE_RECORDS:
        eval_erase_records(ad, r);
        break;
    case ADMIN_CONTROL:
        eval_control(ad, r);
        break;
    case ADMIN_VERIFY:
        verifier_evaluate(&ad->verifier, r);
        break;
    case ADMIN_FORGET:
        eval_forget(ad, r);
        break;
    case ADMIN_FORGET_KEY:
        eval_forget_key(ad, r);
        break;
    case ADMIN_UPGRADE:
        eval_upgrade(ad, r);
        break;
    case ADMIN_NODES:
        eval_members(ad, r);
        break;
    }
}
