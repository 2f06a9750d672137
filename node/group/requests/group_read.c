/* Requests that write nothing: reads, stale reads, scans, waiting for the flush. */
#include <string.h>

#include "node/group/group_internal.h"
#include "proto/base/check.h"

/* The size of a result in an answer, without its value. */
enum { ANSWER_FRAMING_BYTES = 64 };

static void fill_read_result(struct operation_result *result, bool inspect, struct value *value, uint8_t type,
    uint64_t version, uint64_t expires_at_ms)
{
    result->found = true;
    result->version = version;
    result->expires_at_ms = expires_at_ms;
    if (inspect) {
        result->has_length = true;
        result->type = type;
        result->length = value->len;
    } else {
        result->value = value_ref(value);
    }
}

void group_touch(struct group *g, const struct group_request *r, uint32_t i)
{
    struct state_entry *e = r->loaded ? NULL : state_find(&g->state, r->keys[i]);
    if (state_entry_present(e)) {
        state_touch(e);
    }
}

/* Do the values of @r together still fit in one answer? If not, it is refused. */
static bool read_answer_fits(struct group *g, struct group_request *r, size_t *bytes, uint32_t value_len)
{
    *bytes += value_len + ANSWER_FRAMING_BYTES;
    g->turn_work += value_len; /* it is copied into the answer, and sent */
    if (*bytes <= LIMIT_FRAME_BYTES) {
        return true;
    }
    group_clear_results(r);
    group_finish(g, r, STATUS_TOO_BIG, "the answer is too big for one message; ask for fewer keys");
    return false;
}

/* ---- Reads by the leader ---- */

/* A pending write need not be seen before it is acknowledged, but by its own connection. */
const struct state_entry *group_applied_will_do(const struct group *g, const struct group_request *r,
    struct bytes key, const struct pending_write *w, uint64_t stamp_ms)
{
    if (w == NULL || w->conn_id == r->conn_id || w->many) {
        return NULL;
    }
    const struct state_entry *e = group_find_fresh(g, key);
    return e != NULL && !state_entry_expired(e, stamp_ms) ? e : NULL;
}

bool group_must_see_flight(struct group *g, const struct group_request *r, uint64_t stamp_ms)
{
    for (uint32_t i = 0; i < r->n; i++) {
        const struct pending_write *w = overlay_find(&g->overlay, r->keys[i]);
        if (w != NULL && group_applied_will_do(g, r, r->keys[i], w, stamp_ms) == NULL) {
            return true;
        }
    }
    return false;
}

static bool is_readable(const struct group_request *r, uint8_t type)
{
    return r->inspect || type == r->type;
}

/* Read the @i'th key: with @flight, always from its pending write if there is one. False: @r was refused. */
static bool read_native_key(struct group *g, struct group_request *r, uint32_t i, bool flight,
    uint64_t stamp_ms, struct proposal **seen, size_t *bytes)
{
    struct operation_result *result = &r->results[i];
    struct group_current c;
    group_current(g, r->keys[i], stamp_ms, &c);
    const struct state_entry *e =
        flight ? NULL : group_applied_will_do(g, r, r->keys[i], c.pending, stamp_ms);
    if (e != NULL) {
        c.now = (struct transaction_value){.value = state_entry_value(e),
            .type = e->type,
            .version_known = true,
            .version = e->version,
            .expires_at_ms = state_entry_expires_at_ms(e)};
    } else {
        group_saw(r, c.pending, seen);
    }
    if (c.now.value != NULL && !is_readable(r, c.now.type)) {
        group_clear_results(r);
        group_answer(g, r, STATUS_WRONG_TYPE, *seen);
        return false;
    }
    if (c.now.value != NULL) {
        fill_read_result(result, r->inspect, c.now.value, c.now.type, c.now.version, c.now.expires_at_ms);
        if (!c.now.version_known) { /* in the open entry, the newest of all: its index is the version's */
            CHECK(c.pending != NULL);
            result->written = true;
            result->version = c.pending->ordinal;
            c.pending->replaceable = false; /* the client gets its version */
        }
    }
    return read_answer_fits(g, r, bytes, result->value == NULL ? 0 : result->value->len);
}

/* The values that are found now are the answer, whatever is written until it is sent: a write that it did not
 * see was not acknowledged before this request came. */
enum evaluated group_eval_read(struct group *g, struct group_request *r)
{
    struct proposal *seen = NULL;
    size_t bytes = 0;
    uint64_t stamp_ms = group_stamp(g);
    if (group_wait_misses(g, r)) {
        return EVALUATED;
    }
    for (uint32_t i = 0; i < r->n; i++) {
        if (group_expire_if_due(g, r->keys[i], stamp_ms) == NO_ROOM) {
            return NO_ROOM;
        }
    }
    bool flight = group_must_see_flight(g, r, stamp_ms);
    for (uint32_t i = 0; i < r->n; i++) {
        if (!read_native_key(g, r, i, flight, stamp_ms, &seen, &bytes)) {
            return EVALUATED;
        }
        group_touch(g, r, i);
    }
    g->hits += !r->missed;
    r->stamp_ms = stamp_ms;
    group_answer(g, r, STATUS_OK, seen);
    return EVALUATED;
}

/* ---- Stale reads, by any replica ---- */

/* A copy that others may have changed in the database counts as known: only the leader can replace it. */
bool group_wait_unknown(struct group *g, struct group_request *r)
{
    bool missing = false;
    for (uint32_t i = 0; i < r->n; i++) {
        if (state_find(&g->state, r->keys[i]) == NULL) {
            if (!group_wait_load(g, r, r->keys[i])) {
                return true;
            }
            missing = true;
        }
    }
    if (missing) {
        r->loaded = true;
        g->misses += !r->missed;
        r->missed = true;
        group_move(r, AT_WAIT_LOAD, &g->loading);
    }
    return missing;
}

enum evaluated group_eval_stale(struct group *g, struct group_request *r)
{
    size_t bytes = 0;
    if (!g->state.claimed) {
        group_finish(g, r, STATUS_UNAVAILABLE, "this replica knows nothing yet");
        return EVALUATED;
    }
    if (group_wait_unknown(g, r)) {
        return EVALUATED;
    }
    for (uint32_t i = 0; i < r->n; i++) {
        const struct state_entry *e = state_find(&g->state, r->keys[i]);
        group_touch(g, r, i);
        if (e->has_value && !state_entry_expired(e, g->state.stamp_ms)) {
            if (!is_readable(r, e->type)) {
                group_finish(g, r, STATUS_WRONG_TYPE, NULL);
                return EVALUATED;
            }
            fill_read_result(&r->results[i], r->inspect, state_entry_value(e), e->type, e->version,
                state_entry_expires_at_ms(e));
        }
        if (!read_answer_fits(g, r, &bytes, r->results[i].value == NULL ? 0 : r->results[i].value->len)) {
            return EVALUATED;
        }
    }
    g->hits += !r->missed;
    r->stamp_ms = g->state.stamp_ms;
    r->age_ms = g->env.contact_age_ms(g->env.data);
    group_finish(g, r, STATUS_OK, NULL);
    return EVALUATED;
}

/* ---- Scans ---- */

struct scan_visit {
    struct group_scan *scan;
    uint64_t stamp_ms;
};

void group_scan_add(struct group_scan *scan, struct bytes key)
{
    struct bytes prefix = scan->prefix;
    if (key.len < prefix.len || (prefix.len > 0 && memcmp(key.data, prefix.data, prefix.len) != 0)) {
        return;
    }
    uint8_t len[4];
    store_le32(len, (uint32_t)key.len);
    buf_append(&scan->keys, len, sizeof len);
    buf_append(&scan->keys, key.data, key.len);
    scan->n++;
}

static void scan_visit_key(void *data, const struct state_entry *e)
{
    const struct scan_visit *v = data;
    if (!e->maybe_changed && !state_entry_expired(e, v->stamp_ms)) {
        group_scan_add(v->scan, state_entry_key(e));
    }
}

enum evaluated group_eval_scan(struct group *g, struct group_request *r)
{
    /* Wait for the lease first: the keys that a scan finds are too many to be kept meanwhile. */
    if (!r->stale && !r->lease_proved && !group_lease_proves_reads(g)) {
        group_move(r, AT_WAIT_LEASE, &g->lease_next);
        return EVALUATED;
    }
    if (r->scan->listing != NULL) {
        group_eval_listing(g, r);
        return EVALUATED;
    }
    struct scan_visit v = {.scan = r->scan, .stamp_ms = g->state.stamp_ms};
    r->scan->cursor = state_scan(&g->state, r->scan->cursor, r->scan->looks, scan_visit_key, &v);
    r->age_ms = r->stale ? g->env.contact_age_ms(g->env.data) : 0;
    group_finish(g, r, STATUS_OK, NULL);
    return EVALUATED;
}

/* ---- Waiting for the flush ---- */

enum evaluated group_eval_wait(struct group *g, struct group_request *r)
{
    /* A deposed leader does not know which writes were acknowledged since. */
    if (!r->lease_proved && !group_lease_proves_reads(g)) {
        group_move(r, AT_WAIT_LEASE, &g->lease_next);
        return EVALUATED;
    }
    group_wait_flush(g, r, r->wait_index != 0 ? r->wait_index : g->state.applied_index);
    return EVALUATED;
}
