/* Requests of operators (group_admin.h). Queries are answered at once from what has applied. Commands are
 * proposed a few log entries at a time, and answered when the last one has applied. The comparison with the
 * database is in group_verify.c. */
#include "node/group/admin/group_admin.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/group_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/pb.h"

enum {
    /* Log entries of one command in flight: leave space for others. */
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

void group_admin_deinit(struct group_admin *a)
{
    for (uint32_t i = 0; i < a->n_results; i++) {
        free(a->results[i].message);
        value_unref(a->results[i].value);
    }
    free(a->results);
    free(a->differences);
    buf_deinit(&a->names);
    group_verify_free(a->verify);
    group_admin_init(a);
}

/* ---- Finishing ---- */

void group_admin_end(struct group *g, struct group_request *r, enum status status, const char *message)
{
    if (r->admin->logged) {
        group_finish(g, r, STATUS_UNKNOWN,
            "no quorum acknowledged the command in time; all or part of it may still be executed");
    } else if (status == STATUS_TIMEOUT && r->admin->token != 0) {
        group_finish(g, r, status, "the database did not answer in time");
    } else {
        group_finish(g, r, status, message);
    }
}

static enum evaluated admin_finish_ok(struct group *g, struct group_request *r)
{
    group_finish(g, r, STATUS_OK, NULL);
    return EVALUATED;
}

static enum evaluated admin_reject(
    struct group *g, struct group_request *r, enum status status, const char *message)
{
    group_finish(g, r, status, message);
    return EVALUATED;
}

/* ---- The state of a key ---- */

static uint64_t ms_between(uint64_t earlier, uint64_t now)
{
    return earlier < now ? now - earlier : 0;
}

static void describe_quarantined(
    struct group *g, const struct state_quarantine *q, uint64_t stamp_ms, struct admin_key *out)
{
    out->quarantined = true;
    out->deleted = !q->entry->has_value;
    out->refused_version = q->refused_version;
    out->since_ms = ms_between(q->dirty_stamp_ms, stamp_ms);
    out->refused_ms = ms_between(q->refused_stamp_ms, stamp_ms);
    out->retry_in_ms = group_retry_in_ms(g, q);
    out->attempts = q->attempts;
    memcpy(out->sqlstate, q->sqlstate, sizeof out->sqlstate);
    out->message = xstrdup(q->message);
}

/* Set the oldest write of @e that the database does not have. Each such write has a place in the queue, in a
 * batch or in the quarantine. */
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
    struct group *g, const struct state_entry *e, uint64_t stamp_ms, struct bytes key, struct admin_key *out)
{
    *out = (struct admin_key){.key = key};
    if (e == NULL || e->maybe_changed) {
        return; /* nothing is known about a stale one either: the database decides */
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
    if (state_entry_quarantine(e) != NULL) {
        describe_quarantined(g, state_entry_quarantine(e), stamp_ms, out);
    }
}

static enum evaluated eval_key_status(struct group *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    uint64_t stamp_ms = group_stamp(g);
    size_t bytes = 0;
    a->results = xcalloc((size_t)a->n + 1, sizeof *a->results);
    for (uint32_t i = 0; i < a->n; i++) {
        struct admin_key *out = &a->results[a->n_results++];
        describe_key(g, state_find(&g->state, a->keys[i]), stamp_ms, a->keys[i], out);
        bytes += STATE_FRAMING_BYTES;
        bytes += out->quarantined ? QUARANTINED_FRAMING_BYTES + out->key.len + strlen(out->message) : 0;
        if (bytes > ANSWER_BYTES) {
            return admin_reject(
                g, r, STATUS_TOO_BIG, "the answer is too big for one message; ask for fewer keys");
        }
    }
    return admin_finish_ok(g, r);
}

/* ---- The quarantine ---- */

static struct state_quarantine *quarantine_of(const struct group *g, struct bytes key)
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

/* Add @q to the list. False: the list is full. */
static bool listing_add(struct group *g, struct listing *l, const struct state_quarantine *q)
{
    struct group_admin *a = l->a;
    const struct state_entry *e = q->entry;
    if (l->skip > 0) {
        l->skip--;
        return true;
    }
    size_t bytes = QUARANTINED_FRAMING_BYTES + e->key_len + strlen(q->message);
    bytes += a->values && e->has_value ? state_entry_value(e)->len : 0;
    if (a->n_results == l->count || l->bytes + bytes > ANSWER_BYTES) {
        return false;
    }
    l->bytes += bytes;
    struct admin_key *out = &a->results[a->n_results++];
    describe_key(g, e, l->stamp_ms, state_entry_key(e), out);
    out->value = a->values && e->has_value ? value_ref(state_entry_value(e)) : NULL;
    buf_append(&a->names, e->key, e->key_len);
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

static enum evaluated eval_quarantine_list(struct group *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    struct listing l = {.a = a, .stamp_ms = group_stamp(g), .skip = a->skip, .count = a->count};
    if (l.count > ADMIN_LIST_COUNT_MAX) {
        l.count = ADMIN_LIST_COUNT_MAX;
    }
    a->total = g->state.quarantined;
    a->results = xcalloc((size_t)l.count + 1, sizeof *a->results);
    for (uint32_t i = 0; i < a->n; i++) {
        const struct state_quarantine *q = quarantine_of(g, a->keys[i]);
        if (q != NULL && !listing_add(g, &l, q)) {
            break;
        }
    }
    if (a->n == 0) {
        list_for_each (it, next, &g->state.quarantine) {
            if (!listing_add(g, &l, list_entry(it, struct state_quarantine, link))) {
                break;
            }
        }
    }
    set_result_keys(a);
    return admin_finish_ok(g, r);
}

/* Mark the keys for a retry; the flush, later in this turn, begins it. */
static enum evaluated eval_quarantine_retry(struct group *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    for (uint32_t i = 0; i < a->n; i++) {
        struct state_quarantine *q = quarantine_of(g, a->keys[i]);
        if (q != NULL) {
            q->retry_now = true;
            a->total++;
        }
    }
    group_retry_review(g);
    if (a->n == 0) {
        group_retry_all(g);
        a->total += g->state.quarantined;
    }
    return admin_finish_ok(g, r);
}

/* ---- Commands ---- */

/* Propose @entry. False: it was rejected, and @r is finished. */
static bool admin_propose(struct group *g, struct group_request *r, Wblog__Entry *entry, bool essential)
{
    struct group_admin *a = r->admin;
    uint64_t index;
    enum status status = group_propose_entry(g, entry, 0, essential, &index);
    if (status != STATUS_OK) {
        group_admin_end(g, r, status, NULL);
        return false;
    }
    a->first_index = a->first_index == 0 ? index : a->first_index;
    a->last_index = index;
    a->logged = true;
    return true;
}

/* Wait for the entries that were proposed, if there are any. */
static enum evaluated admin_wait_for_entries(struct group *g, struct group_request *r)
{
    if (r->admin->last_index == 0) {
        return admin_finish_ok(g, r); /* there was nothing to do */
    }
    group_move(r, AT_WAIT_ADMIN, &g->admin_waiters);
    return EVALUATED;
}

static enum evaluated eval_quarantine_drop(struct group *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    if (a->n == 0 || a->n > ADMIN_DROP_KEYS_MAX) {
        return admin_reject(g, r, STATUS_INVALID, "name the keys to drop, at most 256");
    }
    if (a->has_field && g->state.level < LEVEL_SHARED_TABLES) {
        return admin_reject(g, r, STATUS_INVALID,
            "dropping one field needs feature level 5: finish the upgrade (`wbclient upgrade`), or write "
            "another value to the field");
    }
    for (unsigned entries = 0; a->next < a->n && entries < ENTRIES_AT_ONCE; a->next++) {
        const struct state_quarantine *q = quarantine_of(g, a->keys[a->next]);
        /* A write of a mapped key counts on what earlier ones have named, so no drop may come between its
         * evaluation and its apply. */
        bool mapped = q != NULL && q->entry->mapped;
        if (q == NULL || (mapped && overlay_find(&g->overlay, a->keys[a->next]) != NULL)) {
            continue;
        }
        Wblog__QuarantineDrop drop = WBLOG__QUARANTINE_DROP__INIT;
        Wblog__Entry entry = WBLOG__ENTRY__INIT;
        drop.key = pb_borrow(a->keys[a->next]);
        drop.version = q->entry->version;
        drop.has_field = a->has_field;
        drop.field = pb_borrow(a->field);
        entry.command_case = WBLOG__ENTRY__COMMAND_QUARANTINE_DROP;
        entry.quarantine_drop = &drop;
        if (!admin_propose(g, r, &entry, true)) {
            return EVALUATED;
        }
        if (mapped) {
            g->tables.hold_index = a->last_index;
            g->tables.hold_term = g->term;
        }
        entries++;
    }
    return admin_wait_for_entries(g, r);
}

/* Propose one entry with the next keys. False: it was rejected, and @r is finished. */
static bool admin_propose_forget(struct group *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    enum { KEY_FRAMING_BYTES = 16, KEYS_MAX = 512 };
    Wblog__ForgetKey keys[KEYS_MAX];
    Wblog__ForgetKey *list[KEYS_MAX];
    Wblog__Forget forget = WBLOG__FORGET__INIT;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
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
    entry.command_case = WBLOG__ENTRY__COMMAND_FORGET;
    entry.forget = &forget;
    return admin_propose(g, r, &entry, false);
}

static enum evaluated eval_forget(struct group *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    for (unsigned entries = 0; a->next < a->n && entries < ENTRIES_AT_ONCE; entries++) {
        if (!admin_propose_forget(g, r)) {
            return EVALUATED;
        }
    }
    return admin_wait_for_entries(g, r);
}

/* The entry names the key twice. A retained copy is the same on all replicas, and goes by its version. Other
 * copies were loaded by each replica for itself, and may have any version. */
static enum evaluated eval_forget_key(struct group *g, struct group_request *r)
{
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
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_FORGET;
    entry.forget = &forget;
    return admin_propose(g, r, &entry, false) ? admin_wait_for_entries(g, r) : EVALUATED;
}

static enum evaluated eval_upgrade(struct group *g, struct group_request *r)
{
    Wblog__LevelHold hold = WBLOG__LEVEL_HOLD__INIT;
    hold.held = r->admin->hold;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_LEVEL_HOLD;
    entry.level_hold = &hold;
    if (!admin_propose(g, r, &entry, true)) {
        return EVALUATED;
    }
    if (!hold.held) {
        group_urge_upgrade(g);
    }
    return admin_wait_for_entries(g, r);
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

static bool propose_control(struct group *g, struct group_request *r)
{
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
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_FLUSH_CONTROL;
    entry.flush_control = &control;
    if (!admin_propose(g, r, &entry, true)) {
        return false;
    }
    g->control_index = r->admin->last_index;
    g->control_term = g->term;
    return true;
}

static bool propose_acknowledge(struct group *g, struct group_request *r)
{
    Wblog__LossAcknowledged acknowledged = WBLOG__LOSS_ACKNOWLEDGED__INIT;
    acknowledged.rows = g->state.lost;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    r->admin->acknowledged = g->state.lost;
    entry.command_case = WBLOG__ENTRY__COMMAND_LOSS_ACKNOWLEDGED;
    entry.loss_acknowledged = &acknowledged;
    return admin_propose(g, r, &entry, true);
}

static void report_control(struct group *g, struct group_admin *a)
{
    a->settings = group_flush_settings(g);
    a->now = g->state.control;
    a->rows_per_second = a->now.has_rows_per_second ? a->now.rows_per_second : 0;
}

/* Is a FlushControl in flight? Each one contains all settings, so the next one must be based on its result:
 * two at once would undo one of them. */
static bool control_in_flight(const struct group *g)
{
    return g->control_term == g->term && g->control_index > g->state.applied_index;
}

static enum evaluated eval_control(struct group *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    const char *reason = a->set ? control_invalid_reason(&a->control) : NULL;
    if (reason != NULL) {
        return admin_reject(g, r, STATUS_INVALID, reason);
    }
    bool change = a->set || a->reset;
    if (change && control_in_flight(g)) {
        a->blocked = true;
        group_move(r, AT_WAIT_ADMIN, &g->admin_waiters);
        return EVALUATED;
    }
    if ((change && !propose_control(g, r)) ||
        (a->acknowledge_loss && g->state.lost != 0 && !propose_acknowledge(g, r))) {
        return EVALUATED;
    }
    report_control(g, a);
    return admin_wait_for_entries(g, r);
}

/* ---- Applied commands ---- */

/* Continue or finish @r, whose last proposed entry has applied. */
static void admin_entries_applied(struct group *g, struct group_request *r, bool effect)
{
    struct group_admin *a = r->admin;
    a->first_index = 0;
    a->last_index = 0;
    if (a->kind == ADMIN_CONTROL) {
        report_control(g, a);
        admin_finish_ok(g, r);
    } else if (a->kind == ADMIN_FORGET_KEY) {
        a->stays = state_find(&g->state, a->keys[0]) != NULL || overlay_find(&g->overlay, a->keys[0]) != NULL;
        admin_finish_ok(g, r);
    } else if (a->kind == ADMIN_MEMBERS && !effect) {
        group_finish(g, r, STATUS_UNAVAILABLE, "the list of nodes has changed meanwhile; try again");
    } else if (a->next < a->n) {
        group_move(r, AT_READY, &g->ready); /* it may not propose from inside an apply */
    } else {
        admin_finish_ok(g, r);
    }
}

void group_admin_applied(struct group *g, uint64_t index, bool effect)
{
    list_for_each (it, next, &g->admin_waiters) {
        struct group_request *r = list_entry(it, struct group_request, link);
        struct group_admin *a = r->admin;
        if (a->blocked && !control_in_flight(g)) {
            a->blocked = false;
            group_move(r, AT_READY, &g->ready);
        } else if (a->last_index != 0 && index >= a->first_index && index <= a->last_index) {
            a->total += a->kind == ADMIN_QUARANTINE_DROP && effect ? 1 : 0;
            if (index == a->last_index) {
                admin_entries_applied(g, r, effect);
            }
        }
    }
}

enum evaluated group_eval_admin(struct group *g, struct group_request *r)
{
    struct group_admin *a = r->admin;
    /* A leader without a lease may have been replaced, and may not know the latest state. */
    if (!a->begun && !r->lease_proved && !group_lease_proves_reads(g)) {
        group_move(r, AT_WAIT_LEASE, &g->lease_next);
        return EVALUATED;
    }
    a->begun = true;
    switch (a->kind) {
    case ADMIN_KEY_STATUS:
        return eval_key_status(g, r);
    case ADMIN_QUARANTINE_LIST:
        return eval_quarantine_list(g, r);
    case ADMIN_QUARANTINE_RETRY:
        return eval_quarantine_retry(g, r);
    case ADMIN_QUARANTINE_DROP:
        return eval_quarantine_drop(g, r);
    case ADMIN_CONTROL:
        return eval_control(g, r);
    case ADMIN_VERIFY:
        return group_eval_verify(g, r);
    case ADMIN_FORGET:
        return eval_forget(g, r);
    case ADMIN_FORGET_KEY:
        return eval_forget_key(g, r);
    case ADMIN_UPGRADE:
        return eval_upgrade(g, r);
    case ADMIN_MEMBERS:
        return group_eval_members(g, r);
    }
    return EVALUATED;
}
