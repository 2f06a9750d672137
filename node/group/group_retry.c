/* When the keys of the quarantine are tried again. */
#include <string.h>

#include "node/group/group_internal.h"
#include "proto/pb.h"

/* How long after the refusal a row is tried again if it was written since. */
enum { REWRITTEN_RETRY_MS = 250 };
enum { QUARANTINE_RETRY_MIN_MS = 1000, QUARANTINE_RETRY_MAX_MS = 300000 };
/* How often a row is retried after REWRITTEN_RETRY_MS if a foreign key refuses it: its parent may be on its
 * way through another group. */
enum { FOREIGN_KEY_ATTEMPTS = 8 };
#define FOREIGN_KEY_VIOLATION "23503"
/* In one batch, at most. */
enum { RETRY_KEYS_MAX = 256 };

static uint64_t group_retry_delay_ms(const struct group *g, uint32_t attempts)
{
    uint64_t min = g->config.quarantine_retry_min_ms, max = g->config.quarantine_retry_max_ms;
    min = min == 0 ? QUARANTINE_RETRY_MIN_MS : min;
    max = max == 0 ? QUARANTINE_RETRY_MAX_MS : max;
    uint64_t ms = min;
    for (uint32_t i = 1; i < attempts && ms < max; i++) {
        ms *= 2;
    }
    return ms < max ? ms : max;
}

bool group_retry_due(struct group *g, const struct state_quarantine *q, uint64_t *in_ms)
{
    bool rewritten = q->refused_version != q->entry->version;
    bool orphan = state_entry_row(q->entry) != NULL && strcmp(q->sqlstate, FOREIGN_KEY_VIOLATION) == 0;
    uint32_t early = orphan ? FOREIGN_KEY_ATTEMPTS : 0;
    uint64_t at = q->refused_stamp_ms + (rewritten || q->attempts <= early
                                                ? REWRITTEN_RETRY_MS
                                                : group_retry_delay_ms(g, q->attempts - early));
    uint64_t stamp = group_stamp(g);
    bool due = q->retry_now || stamp >= at;
    if (in_ms != NULL) {
        *in_ms = due ? 0 : at - stamp;
    }
    return due;
}

/* Find quarantined keys that are due for a retry: up to @max, with up to @bytes_max of keys and values,
 * but at least one if there is one. Returns their number. *@next_ms is when the next one becomes due. */
static uint32_t group_find_retries(
    struct group *g, uint32_t max, uint64_t bytes_max, struct bytes *keys, uint64_t *next_ms)
{
    uint32_t n = 0;
    uint64_t bytes = 0;
    *next_ms = UINT64_MAX;
    list_for_each (it, next, &g->state.quarantine) {
        const struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        const struct state_entry *e = q->entry;
        uint64_t in_ms;
        if (state_entry_batch(e) != NULL) {
            continue;
        }
        if (!group_retry_due(g, q, &in_ms)) {
            *next_ms = g->now_ms + in_ms < *next_ms ? g->now_ms + in_ms : *next_ms;
            continue;
        }
        bytes += (uint64_t)e->key_len + state_entry_value_len(e);
        if (n > 0 && bytes > bytes_max) {
            break;
        }
        keys[n++] = state_entry_key(e);
        if (n == max) {
            break;
        }
    }
    return n;
}

/* The result is cached, because every turn asks, and the quarantine may be large. */
bool group_any_retry_due(struct group *g)
{
    struct retries *r = &g->retries;
    if (!r->known || r->changes != g->state.quarantine_changes || (!r->due && g->now_ms >= r->next_ms)) {
        struct bytes key;
        r->due = group_find_retries(g, 1, 0, &key, &r->next_ms) > 0;
        r->changes = g->state.quarantine_changes;
        r->known = true;
    }
    if (!r->due) {
        group_wake_at(g, r->next_ms);
    }
    return r->due;
}

/* Choose the keys now: others may be due than when the session decided. */
bool group_propose_retry(struct group *g, uint32_t rows_max)
{
    struct bytes keys[RETRY_KEYS_MAX];
    ProtobufCBinaryData borrowed[RETRY_KEYS_MAX];
    uint64_t next_ms;
    uint32_t n = group_find_retries(g, rows_max < RETRY_KEYS_MAX ? rows_max : RETRY_KEYS_MAX,
        g->session.settings.batch_bytes, keys, &next_ms);
    g->retries.known = false;
    for (uint32_t i = 0; i < n; i++) {
        borrowed[i] = pb_borrow(keys[i]);
    }
    Wblog__FlushBegin begin = WBLOG__FLUSH_BEGIN__INIT;
    begin.n_quarantined = n;
    begin.quarantined = borrowed;
    return group_propose_begin(g, &begin) == STATUS_OK;
}
