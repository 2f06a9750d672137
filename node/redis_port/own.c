#include "node/redis_port/own.h"

#include "node/group/admin/group_admin.h"
#include "node/redis_port/relay/envelope.h"
#include "node/redis_port/keyed.h"
#include "node/state/rows/state_collections.h"
#include "node/state/state_large.h"
#include "proto/base/clock.h"

enum { WAIT_MS_MAX = 60 * 60 * 1000 };

static void reply_number_field(struct resp_writer *w, const char *name, uint64_t number)
{
    resp_text(w, name);
    resp_integer(w, number > INT64_MAX ? INT64_MAX : (int64_t)number);
}

static void reply_text_field(struct resp_writer *w, const char *name, const char *text)
{
    resp_text(w, name);
    if (text == NULL) {
        resp_null(w);
    } else {
        resp_text(w, text);
    }
}

static void group_info_of(const struct redis_pending *p, struct group_info *out)
{
    group_info(redis_group_at(p->d.context, p->group), clock_boot_ms(), out);
}

static const struct state *group_state_of(const struct redis_pending *p)
{
    return group_state(redis_group_at(p->d.context, p->group));
}

/* Find the command's only key, and its slot. Returns NULL after rejecting the command. */
static const struct bytes *find_only_key(struct redis_dispatch *d, uint16_t *slot)
{
    uint32_t few[REDIS_FEW_KEYS];
    const uint32_t *at;
    if (redis_find_keys(d, &at, few, slot) == 0) {
        return NULL;
    }
    return &d->request->args[at[0]];
}

/* Create an operator's request about the command's key, with its struct group_admin in `data`. A group
 * answers such a request only while it certainly leads, so the reply is current. Returns NULL after rejecting
 * the command. */
static struct redis_pending *create_admin_request(
    struct redis_pendings *pendings, struct redis_dispatch *d, enum group_admin_kind kind)
{
    uint16_t slot = 0;
    const struct bytes *key = find_only_key(d, &slot);
    if (key == NULL) {
        return NULL;
    }
    struct group_admin *admin = arena_alloc(&d->request->arena, sizeof *admin);
    group_admin_init(admin);
    admin->kind = kind;
    admin->keys = key;
    admin->n = 1;
    struct redis_pending *p = redis_pending_create_admin(pendings, d, slot, admin);
    p->data = admin;
    return p;
}

/* ---- WB.FLUSHED key ---- */

static bool end_flushed(struct redis_pending *p, struct resp_writer *w)
{
    struct group_admin *admin = p->data;
    bool answered = p->r.status == STATUS_OK;
    if (answered && maps_find_stream(group_state_of(p)->maps, admin->keys[0]) != NULL) {
        resp_error(
            w, "ERR the key is a stream: use WB.WAITFLUSH, or ask for the key of an event, {stream}:id");
    } else if (answered) {
        const struct admin_key *key = &admin->results[0];
        bool dirty = key->dirty_index != 0 || key->quarantined;
        struct group_info info;
        group_info_of(p, &info);
        resp_map(w, 9);
        reply_number_field(w, "version", key->version);
        reply_number_field(w, "dirty", dirty);
        reply_number_field(w, "dirty-ms", key->dirty_ms);
        reply_number_field(w, "dirty-index", key->dirty_index);
        reply_number_field(w, "in-flight", key->in_flight != 0);
        reply_number_field(w, "flushed-index", info.flushed_index);
        reply_number_field(w, "quarantined", key->quarantined);
        reply_text_field(w, "sqlstate", key->quarantined ? key->sqlstate : NULL);
        const struct user *user = redis_user(p->d.context, p->d.conn->client);
        reply_text_field(w, "message", key->quarantined ? user_database_error(user, key->message) : NULL);
    }
    group_admin_deinit(admin);
    return answered;
}

void redis_dispatch_flushed(struct redis_pendings *pendings, struct redis_dispatch *d)
{
    struct redis_pending *p = create_admin_request(pendings, d, ADMIN_KEY_STATUS);
    if (p != NULL) {
        p->end = end_flushed;
        redis_pending_start(p);
    }
}

/* ---- WB.FORGET key ---- */

static bool end_forget(struct redis_pending *p, struct resp_writer *w)
{
    p->d.conn->run_alone--;
    struct group_admin *admin = p->data;
    bool answered = p->r.status == STATUS_OK;
    if (answered) {
        resp_integer(w, !admin->stays);
    }
    group_admin_deinit(admin);
    return answered;
}

void redis_dispatch_forget(struct redis_pendings *pendings, struct redis_dispatch *d)
{
    struct redis_pending *p = create_admin_request(pendings, d, ADMIN_FORGET_KEY);
    if (p != NULL) {
        p->end = end_forget;
        d->conn->run_alone++; /* otherwise a later read could still find the copy */
        redis_pending_start(p);
    }
}

/* ---- WB.LAG key ---- */

static bool end_lag(struct redis_pending *p, struct resp_writer *w)
{
    struct group_admin *admin = p->data;
    bool answered = p->r.status == STATUS_OK;
    if (answered) {
        struct group_info info;
        group_info_of(p, &info);
        resp_map(w, 10);
        reply_number_field(w, "group", p->group);
        reply_number_field(w, "dirty-entries", info.dirty_entries);
        reply_number_field(w, "dirty-bytes", info.dirty_bytes);
        reply_number_field(w, "oldest-dirty-ms", info.oldest_dirty_ms);
        reply_number_field(w, "applied-index", info.applied_index);
        reply_number_field(w, "flushed-index", info.flushed_index);
        reply_number_field(w, "fresh-as-of-us", info.fresh_as_of_us > 0 ? (uint64_t)info.fresh_as_of_us : 0);
        reply_number_field(w, "quarantined", info.quarantined);
        reply_text_field(w, "flush-state", info.flush_state);
        const char *error = user_flush_error(redis_user(p->d.context, p->d.conn->client), info.flush_error);
        reply_text_field(w, "flush-error", error[0] != '\0' ? error : NULL);
    }
    group_admin_deinit(admin);
    return answered;
}

void redis_dispatch_lag(struct redis_pendings *pendings, struct redis_dispatch *d)
{
    struct redis_pending *p = create_admin_request(pendings, d, ADMIN_KEY_STATUS);
    if (p != NULL) {
        ((struct group_admin *)p->data)->n = 0; /* the key only chooses the group */
        p->end = end_lag;
        redis_pending_start(p);
    }
}

/* ---- WB.WAITFLUSH key timeout-ms ---- */

/* Is @row an event of the stream @key of @map, or a member of that collection? */
static bool row_belongs_to(const struct map *map, struct bytes row, struct bytes key)
{
    struct bytes outer, member;
    uint64_t stamp_ms;
    return (map_split_event_key(map, row, &outer, &stamp_ms) ||
               map_split_member_key(map, row, &outer, &member)) &&
           bytes_equal(outer, key);
}

/* Find why @key, or the oldest refused row of the stream or collection @key, is in quarantine. NULL: none
 * is. */
static const struct state_quarantine *find_key_refusal(const struct state *s, struct bytes key)
{
    const struct map *map = maps_find_stream(s->maps, key);
    if (map == NULL) {
        map = maps_find_collection(s->maps, key);
    }
    if (map == NULL) {
        return state_next_refusal(s, key, NULL);
    }
    if (s->quarantine.of_table[map->index] == 0) {
        return NULL;
    }
    for (const struct list *it = s->quarantine.rows.next; it != &s->quarantine.rows; it = it->next) {
        const struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        if (row_belongs_to(map, state_entry_key(q->entry), key)) {
            return q;
        }
    }
    return NULL;
}

/* Is an event of the stream @key of @map among the newest retained rows? */
static bool stream_is_retained(const struct state *s, const struct map *map, struct bytes key)
{
    enum { ROWS_MAX = 100000 };
    unsigned rows = 0;
    for (struct list *at = s->retained.batches.prev; at != &s->retained.batches && rows++ < ROWS_MAX;
        at = at->prev) {
        list_for_each (it, next, &list_entry(at, struct retained_batch, link)->places) {
            if (row_belongs_to(map, state_entry_key(state_retained_entry(it)), key)) {
                return true;
            }
            rows++;
        }
    }
    return false;
}

/* May the last write of @key be among the rows that its group reports as lost? Not if it is dirty or
 * retained: a rewind writes such rows again. */
static bool key_may_be_lost(const struct state *s, struct bytes key)
{
    if (s->lost.rows == 0) {
        return false;
    }
    if (maps_find_stream(s->maps, key) != NULL) {
        return !stream_is_retained(s, maps_find_stream(s->maps, key), key);
    }
    if (maps_find_collection(s->maps, key) != NULL) {
        return state_collection_steps(s, key) == 0;
    }
    const struct state_entry *e = state_find(s, key);
    return e == NULL || state_entry_evictable(e) || state_large_may_be_salvaged(s, e);
}

static bool end_waitflush(struct redis_pending *p, struct resp_writer *w)
{
    if (p->r.status == STATUS_OK) {
        const struct state_quarantine *q = find_key_refusal(group_state_of(p), p->key);
        if (q != NULL) {
            const struct user *user = redis_user(p->d.context, p->d.conn->client);
            resp_error_of(w, "QUARANTINED the database refuses the row: %s %s", q->sqlstate,
                user_database_error(user, q->message));
        } else if (key_may_be_lost(group_state_of(p), p->key)) {
            resp_error(w, "LOST the database has lost rows, perhaps of this key: see `wbclient status`");
        } else {
            resp_integer(w, 1);
        }
        return true;
    }
    if (p->r.status == STATUS_NOT_FLUSHED || p->r.status == STATUS_TIMEOUT) {
        resp_integer(w, 0);
        return true;
    }
    return false;
}

void redis_dispatch_waitflush(struct redis_pendings *pendings, struct redis_dispatch *d)
{
    int64_t timeout_ms;
    struct resp_writer w = redis_writer(d);
    if (!redis_parse_timeout(&w, d->request->args[2], &timeout_ms)) {
        redis_reply(d);
        return;
    }
    if (timeout_ms == 0 || timeout_ms > WAIT_MS_MAX) {
        timeout_ms = WAIT_MS_MAX;
    }
    if (d->conn->client->relayed) { /* the wait may have begun under another leader */
        uint64_t waited_ms = redis_envelope_of(d)->waited_ms;
        timeout_ms = waited_ms < (uint64_t)timeout_ms ? timeout_ms - (int64_t)waited_ms : 1;
    }
    uint16_t slot = 0;
    const struct bytes *key = find_only_key(d, &slot);
    if (key != NULL) {
        struct redis_pending *p = redis_pending_create_flush_wait(pendings, d, slot, (uint64_t)timeout_ms);
        p->key = *key;
        p->end = end_waitflush;
        redis_pending_start(p);
    }
}
