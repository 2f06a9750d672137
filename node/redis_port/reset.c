#include "node/redis_port/reset.h"

#include <string.h>

#include "node/group/admin/group_admin.h"
#include "node/state/state_table.h"
#include "proto/base/check.h"

enum {
    RESET_KEYS_MAX = 4096, /* of one request */
    RESET_SCAN_STEPS = RESET_KEYS_MAX / 2,
    RESET_WAITS_MIN = 4, /* for the flush, however long the other steps have taken */
    RESET_TIMEOUTS_MAX =
        6, /* a flush that is only slow, as on a busy test machine, gets this many timeouts */
};

/* The keys of a request are in walk.scan.keys, which the walk frees. */
struct reset {
    struct redis_walk walk;
    struct group_admin admin; /* its kinds allocate nothing */
    struct bytes keys[RESET_KEYS_MAX];
    uint64_t versions[RESET_KEYS_MAX];
    uint64_t started_ms;
    unsigned flush_waits;
    bool has_retried; /* the quarantine */
    uint64_t cursor;  /* of the scan of memory, as far as its keys are forgotten */
    uint64_t next_cursor;
    bool scanned_all; /* since the last wait for the flush */
};

static struct group *reset_group(const struct reset *reset)
{
    return redis_group_at(reset->walk.d.context, reset->walk.at.group);
}

static void reset_begin_request(struct reset *reset, enum group_admin_kind kind)
{
    reset->admin = (struct group_admin){.kind = kind, .keys = reset->keys, .versions = reset->versions};
    buf_clear(&reset->walk.scan.keys);
}

static void reset_add_key(void *data, const struct state_entry *e)
{
    struct reset *reset = data;
    CHECK(reset->admin.n < RESET_KEYS_MAX);
    buf_append(&reset->walk.scan.keys, e->key, e->key_len);
    reset->keys[reset->admin.n].len = e->key_len;
    reset->versions[reset->admin.n++] = state_entry_evictable(e) ? FORGET_ANY_VERSION : e->version;
}

static void reset_submit_request(struct reset *reset)
{
    struct buf *keys = &reset->walk.scan.keys;
    buf_append_u8(keys, 0); /* the only key may be empty */
    CHECK(!keys->failed);
    for (size_t i = 0, at = 0; i < reset->admin.n; at += reset->keys[i++].len) {
        reset->keys[i].data = keys->data + at;
    }
    redis_walk_submit(&reset->walk, (struct group_request){.op = GROUP_ADMIN, .admin = &reset->admin});
}

static void reset_drop_quarantined(struct reset *reset, const struct state *s)
{
    reset_begin_request(reset, ADMIN_QUARANTINE_DROP);
    for (const struct list *it = s->quarantine.rows.next;
        it != &s->quarantine.rows && reset->admin.n < ADMIN_DROP_KEYS_MAX; it = it->next) {
        reset_add_key(reset, list_entry(it, const struct state_quarantine, link)->entry);
    }
    reset_submit_request(reset);
}

static void reset_forget_copies(struct reset *reset, const struct state *s)
{
    reset_begin_request(reset, ADMIN_FORGET);
    reset->admin.write_ids = s->write_ids.n > 0;
    reset->next_cursor = state_table_scan(s->table, reset->cursor, RESET_SCAN_STEPS, reset_add_key, reset);
    reset_submit_request(reset);
}

/* Has PostgreSQL taken or refused every write, also in the retries that were asked for? */
static bool all_writes_are_tried(const struct state *s)
{
    for (const struct list *it = s->quarantine.rows.next; it != &s->quarantine.rows; it = it->next) {
        if (list_entry(it, const struct state_quarantine, link)->retry_now) {
            return false;
        }
    }
    return state_is_flushed(s);
}

static void reset_wait_for_flush(struct reset *reset, const struct state *s)
{
    struct redis_walk *w = &reset->walk;
    uint64_t timeout_ms = w->d.context->config.request_timeout_ms;
    uint64_t waited_ms = w->d.context->now_ms - reset->started_ms;
    bool is_stuck = (s->aside.n > 0 || s->control.paused) && waited_ms >= timeout_ms;
    if (is_stuck || (reset->flush_waits >= RESET_WAITS_MIN && waited_ms >= RESET_TIMEOUTS_MAX * timeout_ms)) {
        redis_walk_refuse(w,
            "ERR the cache was not reset, because writes stay unflushed: end the transactions that lock "
            "their rows, stop other clients, and see whether `wbclient status` shows a fault or a pause");
    } else {
        redis_walk_submit(w, (struct group_request){.op = GROUP_WAIT});
    }
}

static void reset_step(struct redis_walk *w)
{
    struct reset *reset = list_entry(w, struct reset, walk);
    const struct state *s = group_state(reset_group(reset));
    if (reset->flush_waits == 0 || !all_writes_are_tried(s)) {
        reset_wait_for_flush(reset, s);
    } else if (s->quarantine.n > 0 && !reset->has_retried) {
        reset_begin_request(reset, ADMIN_QUARANTINE_RETRY);
        reset_submit_request(reset);
    } else if (s->quarantine.n > 0) {
        reset_drop_quarantined(reset, s); /* which makes records for wb.dropped, to be flushed */
    } else if (!reset->scanned_all || s->retained.n > 0) { /* a reload may have changed a version meanwhile */
        reset_forget_copies(reset, s);
    } else {
        group_invalidate_all(reset_group(reset)); /* for collections, and loads that are under way */
        struct resp_writer out = redis_writer(&w->d);
        resp_simple(&out, "OK");
        redis_walk_reply(w);
    }
}

static void reset_result(struct redis_walk *w)
{
    struct reset *reset = list_entry(w, struct reset, walk);
    if (w->r.op == GROUP_WAIT && (w->r.status == STATUS_NOT_FLUSHED || w->r.status == STATUS_TIMEOUT)) {
        reset->flush_waits++;
        reset_wait_for_flush(reset, group_state(reset_group(reset)));
        return;
    }
    if (w->r.status != STATUS_OK) {
        redis_walk_fail(w);
        return;
    }
    if (w->r.op == GROUP_WAIT) {
        reset->flush_waits++;
        reset->cursor = 0;
        reset->scanned_all = false;
    } else if (reset->admin.kind == ADMIN_FORGET) {
        reset->cursor = reset->next_cursor;
        reset->scanned_all = reset->cursor == 0;
    } else if (reset->admin.kind == ADMIN_QUARANTINE_RETRY) {
        reset->has_retried = true;
    } else if (reset->admin.total > 0 && group_state(reset_group(reset))->quarantine.n > 0) {
        reset_drop_quarantined(reset, group_state(reset_group(reset)));
        return;
    }
    if (w->r.op == GROUP_WAIT && !all_writes_are_tried(group_state(reset_group(reset)))) {
        redis_walk_pause(w); /* the wait does not cover a retry of the quarantine */
    } else {
        reset_step(w);
    }
}

void redis_dispatch_wb_reset(struct redis_walks *walks, struct redis_dispatch *d)
{
    static const struct redis_walk_ops ops = {
        .step = reset_step, .result = reset_result, .unfinished = "the cache was not reset"};
    if (!d->context->config.allow_flushdb) {
        redis_reply_error(d,
            "ERR WB.RESET is for tests, and gives up writes that PostgreSQL refuses: it needs "
            "allow_flushdb = true in the configuration of all nodes");
    } else if (!d->conn->client->plain) {
        redis_reply_error(d, "ERR send WB.RESET to the plain port, which reaches all groups");
    } else {
        struct reset *reset = arena_alloc(&d->request->arena, sizeof *reset);
        memset(reset, 0, sizeof *reset);
        reset->started_ms = d->context->now_ms;
        redis_walk_start(walks, &reset->walk, d, &ops);
    }
}
