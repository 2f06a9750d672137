/* Transactions: the requester's function reads and writes keys, and its writes go into the log as one.
 *
 * Happy path:
 *   1. All keys that the function may look at are known, and those that have expired are deleted.
 *   2. The function runs. Its writes are collected here.
 *   3. There is room for them: they become pending writes of the open log entry, whose apply answers the
 *      request. A request that writes nothing is answered once the writes that it saw have applied.
 *
 * When the result cannot be proposed as it is (no room now, the entry was refused, a version is not known
 * yet), it is dropped, and the function runs again later. */
#include "node/group/requests/key_spelling.h"
#include "node/group/requests/row_write.h"
#include "node/group/requests/transaction_internal.h"
#include "proto/base/check.h"

enum { ENTRY_SLACK_BYTES = 1024 }; /* for the header of a log entry */

/* ---- Writes ---- */

const struct map *transaction_map(const struct transaction *t, struct bytes key)
{
    return maps_find(t->group->state.maps, key);
}

static void transaction_refuse(struct transaction *t, const char *why)
{
    if (!t->refused) {
        group_explain_refusal(t->request, "%s", why);
    }
    t->refused = true;
}

/* Whether @key, which has no mapping, may get a value. */
static bool transaction_check_unmapped(struct transaction *t, struct bytes key)
{
    char refusal[LIMIT_REFUSAL_BYTES + 1];
    struct transaction_value now;
    if (!key_is_misleading(t->group->state.maps, NULL, key, refusal)) {
        return true;
    }
    transaction_get(t, key, &now);
    if (now.value == NULL) {
        transaction_refuse(t, refusal);
    }
    return now.value != NULL;
}

static bool transaction_check_row(struct transaction *t, struct row_write *row)
{
    const struct transaction_write *own = write_set_find(&t->writes, row->key);
    struct group_current c;
    bool known = group_current(t->group, row->key, t->stamp_ms, &c);
    if (t->draft != NULL) {
        transaction_draft_get(t, row->key, &c.now);
    } else {
        group_saw(t->request, c.pending, &t->seen);
    }
    row->old = own != NULL ? own->value : c.now.value;
    row->absent = known && own == NULL && row->old == NULL && t->group->state.level >= LEVEL_SHARED_TABLES;
    row->null_row = own == NULL && c.entry != NULL && c.entry->absent && c.entry->null_row;
    if (row_write_check(row)) {
        return true;
    }
    transaction_refuse(t, row->refusal);
    return false;
}

void transaction_update(struct transaction *t, struct bytes key, uint8_t type, struct value *value,
    uint64_t expires_at_ms, const struct transaction_change *change)
{
    CHECK(!t->request->read_only && !t->stale);
    CHECK(value == NULL || value->len <= LIMIT_VALUE_BYTES);
    const struct map *map = transaction_map(t, key);
    bool put = value != NULL, absent = false;
    uint64_t named = 0;
    t->work += put ? value->len : 0;
    if (map != NULL) {
        struct row_write row = {.map = map,
            .key = key,
            .change = change,
            .type = type,
            .expires = expires_at_ms != 0,
            .value = value};
        if (!transaction_check_row(t, &row)) {
            return;
        }
        value = row.value;
        named = row.named;
        absent = row.absent;
    }
    if (expires_at_ms > OPERATION_EXPIRES_AT_MAX_MS) {
        expires_at_ms = OPERATION_EXPIRES_AT_MAX_MS;
    }
    if (!put || (expires_at_ms != 0 && expires_at_ms <= t->stamp_ms)) {
        value_unref(value);
        value = NULL;
        type = VALUE_STRING;
        expires_at_ms = 0;
        named = map != NULL ? NAMED_DELETED : 0;
    } else if (map == NULL && !transaction_check_unmapped(t, key)) {
        value_unref(value);
        return;
    }
    struct transaction_write *w = write_set_put(&t->writes, key, value, type, expires_at_ms);
    w->put = w->put || put;
    w->partial = change != NULL;
    w->made = w->made || (absent && (named & NAMED_MADE) != 0);
    w->named = named_join(w->named, named);
}

void transaction_expect_absent(struct transaction *t, struct bytes key)
{
    struct transaction_write *w = write_set_find(&t->writes, key);
    if (w != NULL && w->made) {
        w->named |= NAMED_NEW;
    }
}

void transaction_put(
    struct transaction *t, struct bytes key, uint8_t type, struct value *value, uint64_t expires_at_ms)
{
    CHECK(value != NULL);
    transaction_update(t, key, type, value, expires_at_ms, NULL);
}

void transaction_delete(struct transaction *t, struct bytes key)
{
    transaction_update(t, key, VALUE_STRING, NULL, 0, NULL);
}

uint64_t transaction_now_ms(const struct transaction *t)
{
    return t->stamp_ms;
}

uint64_t transaction_entry_bytes(struct bytes key, const struct value *value)
{
    return state_memory_of_key(key.len, value != NULL, value != NULL ? value->len : 0);
}

uint64_t transaction_work(const struct transaction *t)
{
    return t->work;
}

uint64_t transaction_written_bytes(const struct transaction *t)
{
    return t->writes.value_bytes;
}

void transaction_add_work(struct transaction *t, uint64_t bytes)
{
    t->work += bytes;
}

/* ---- Reads ---- */

/* To walk over a hash takes several times longer than to copy a string. */
static void transaction_count_work(struct transaction *t, const struct transaction_value *v)
{
    enum { COPY_PER_WALK = 4 };
    if (v->value != NULL) {
        t->work += v->type == VALUE_HASH ? v->value->len : v->value->len / COPY_PER_WALK;
    }
}

static void show_entry(
    const struct transaction *t, const struct state_entry *e, struct transaction_value *out)
{
    out->version_known = true;
    out->version = e == NULL ? 0 : e->version;
    if (e != NULL && e->has_value && !state_entry_expired(e, t->stamp_ms)) {
        out->value = state_entry_value(e);
        out->type = e->type;
        out->expires_at_ms = state_entry_expires_at_ms(e);
    }
}

static void show_pending(struct transaction *t, struct pending_write *w, struct transaction_value *out)
{
    uint64_t index = w->proposal->index;
    group_saw(t->request, w, &t->seen);
    out->version_known = index != 0;
    out->version = index == 0 ? 0 : t->group->state.version_base + (index << 16 | w->ordinal);
    if (index == 0) {
        t->again = w->proposal;
    }
    if (w->value != NULL && (w->expires_at_ms == 0 || w->expires_at_ms > t->stamp_ms)) {
        out->value = w->value;
        out->type = w->type;
        out->expires_at_ms = w->expires_at_ms;
    }
}

void transaction_get(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    struct group *g = t->group;
    *out = (struct transaction_value){0};
    const struct transaction_write *own = write_set_find(&t->writes, key);
    if (own != NULL) {
        out->value = own->value;
        out->type = own->type;
        out->expires_at_ms = own->expires_at_ms;
        transaction_count_work(t, out);
        return;
    }
    if (t->draft != NULL) {
        transaction_draft_get(t, key, out);
        transaction_count_work(t, out);
        return;
    }
    struct pending_write *w = t->stale || t->settled != NULL ? NULL : overlay_find(&g->overlay, key);
    const struct state_entry *e =
        t->flight || w == NULL ? NULL : group_applied_will_do(g, t->request, key, w, t->stamp_ms);
    if (w != NULL && e == NULL) {
        show_pending(t, w, out);
    } else {
        show_entry(t, t->settled != NULL ? t->settled : state_find(&g->state, key), out);
    }
    transaction_count_work(t, out);
}

/* ---- The end of a transaction ---- */

void transaction_begin(struct transaction *t, struct group *g, struct group_request *r, uint64_t stamp_ms)
{
    t->group = g;
    t->request = r;
    t->stamp_ms = stamp_ms;
    t->stale = r->stale;
    t->flight = !r->read_only || r->open_keys;
    t->seen = t->again = NULL;
    t->settled = NULL;
    t->refused = t->lacks_keys = t->paused = false;
    t->work = 0;
    t->draft = NULL;
    write_set_init(&t->writes, g->config.hash_seed);
}

static void transaction_end(struct transaction *t)
{
    t->group->turn_work += t->work;
    write_set_deinit(&t->writes);
}

/* Is @w a delete of a key that is known not to exist? If a pending delete says so, the answer must wait
 * for it. A key that was put and deleted again is written, so that clients who watch it notice. */
static bool changes_nothing(struct transaction *t, const struct transaction_write *w)
{
    struct group_current c;
    if (w->value != NULL || w->put || !group_current(t->group, w->key, t->stamp_ms, &c) ||
        c.now.value != NULL) {
        return false;
    }
    group_saw(t->request, c.pending, &t->seen);
    return true;
}

static void drop_what_changes_nothing(struct transaction *t)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < t->writes.n; i++) {
        if (!changes_nothing(t, &t->writes.all[i])) {
            t->writes.all[kept++] = t->writes.all[i];
        }
    }
    t->writes.n = kept;
    t->writes.buckets = NULL; /* not looked at any more */
}

/* The write of @key in the open entry, if the next one takes its place; else NULL. */
static struct pending_write *find_replaceable(const struct overlay *o, struct bytes key)
{
    struct pending_write *newest = overlay_find(o, key);
    return newest != NULL && newest->replaceable && newest->proposal == o->open ? newest : NULL;
}

/* Take out of @need what @w keeps of a large value, so that many changes of it share one entry. */
static void discount_kept_bytes(
    struct transaction *t, const struct transaction_write *w, struct group_room *need)
{
    struct group *g = t->group;
    size_t most = w->partial ? group_change_spared_bytes(g, w->key, w->value) : 0;
    struct group_current c;
    if (most == 0 || !group_current(g, w->key, t->stamp_ms, &c) || c.now.value == NULL) {
        return;
    }
    size_t kept = c.now.value->len < most ? c.now.value->len : most;
    if (find_replaceable(&g->overlay, w->key) != NULL) {
        need->entry_bytes -= kept; /* the entry counts them already */
    } else {
        need->spared_bytes += kept;
    }
}

/* Is there room for the writes of @t? If not, the request was answered, or *@out is NO_ROOM. */
static bool transaction_has_room(struct transaction *t, enum evaluated *out)
{
    struct group *g = t->group;
    struct group_room need = {.writes = t->writes.n};
    *out = EVALUATED;
    for (uint32_t i = 0; i < t->writes.n; i++) {
        size_t len = t->writes.all[i].value == NULL ? 0 : t->writes.all[i].value->len;
        need.entry_bytes += overlay_write_bytes(t->writes.all[i].key.len, len);
        group_dirty_growth(g, t->writes.all[i].key, len, &need.dirty_bytes, &need.dirty_entries);
        if (group_refuse_if_table_is_full(g, t->request, t->writes.all[i].key, len)) {
            return false;
        }
    }
    if (need.entry_bytes > LIMIT_ENTRY_BYTES - ENTRY_SLACK_BYTES || t->writes.n > LIMIT_ENTRY_WRITES) {
        group_answer(g, t->request, STATUS_TOO_BIG, t->seen); /* it may depend on present values */
        return false;
    }
    for (uint32_t i = 0; i < t->writes.n; i++) {
        discount_kept_bytes(t, &t->writes.all[i], &need);
    }
    return group_find_room(g, t->request, &need, out);
}

/* A key that many transactions write is in the open entry once, unless a client got the version. */
static void put_into_overlay(struct transaction *t, const struct transaction_write *w)
{
    struct overlay *o = &t->group->overlay;
    struct pending_write *newest = t->settled != NULL ? NULL : find_replaceable(o, w->key);
    if (newest != NULL) {
        overlay_replace(o, newest, w->type, w->value, w->expires_at_ms, t->request->conn_id);
    } else {
        newest = overlay_add(o, w->key, w->type, w->value, w->expires_at_ms, t->request->conn_id);
        newest->replaceable = true;
    }
    newest->named = named_join(newest->named, w->named);
    newest->tied = newest->tied || t->writes.n > 1;
}

static void transaction_log(struct transaction *t)
{
    struct group *g = t->group;
    for (uint32_t i = 0; i < t->writes.n; i++) {
        struct transaction_write *w = &t->writes.all[i];
        put_into_overlay(t, w);
        w->value = NULL; /* the overlay's now */
        loads_key_written(&g->loads, w->key);
    }
    t->request->status = STATUS_OK;
    group_move(t->request, AT_WAIT_APPLY, &g->overlay.open->writers);
}

/* If the function is to run again because it has paused or lacked keys, see to that and return true. */
static bool transaction_is_postponed(struct transaction *t)
{
    if (t->lacks_keys || t->paused) {
        group_postpone(t->group, t->request, !t->lacks_keys);
    }
    return t->lacks_keys || t->paused;
}

static enum evaluated transaction_conclude(struct transaction *t, enum status status)
{
    struct group *g = t->group;
    enum evaluated refused = EVALUATED;
    if (transaction_is_postponed(t)) {
        return EVALUATED;
    }
    if (status == STATUS_AGAIN) {
        CHECK(t->again != NULL);
        group_wait_again(t->group, t->request, t->again);
        return EVALUATED;
    }
    if (t->refused) {
        status = STATUS_INVALID;
    } else if (status == STATUS_OK) {
        drop_what_changes_nothing(t);
    }
    if (status != STATUS_OK || t->writes.n == 0) {
        group_answer(g, t->request, status, t->seen);
    } else if (transaction_has_room(t, &refused)) {
        transaction_log(t);
    }
    return refused;
}

/* ---- Evaluating ---- */

static enum evaluated evaluate_stale(struct group *g, struct group_request *r)
{
    if (!g->state.claimed) {
        group_finish(g, r, STATUS_UNAVAILABLE, "this replica knows nothing yet");
        return EVALUATED;
    }
    if (group_wait_behind_script(g, r) || group_wait_unknown(g, r)) {
        return EVALUATED;
    }
    struct transaction t;
    transaction_begin(&t, g, r, g->state.stamp_ms);
    enum status status = r->evaluate(r, &t);
    transaction_end(&t);
    if (transaction_is_postponed(&t)) {
        return EVALUATED;
    }
    g->hits += !r->missed;
    r->stamp_ms = g->state.stamp_ms;
    r->age_ms = g->env.contact_age_ms(g->env.data);
    group_finish(g, r, status, NULL);
    return EVALUATED;
}

static enum status transaction_run(
    struct transaction *t, struct group *g, struct group_request *r, uint64_t stamp_ms)
{
    transaction_begin(t, g, r, stamp_ms);
    if (!t->flight) {
        t->flight = group_must_see_flight(g, r, stamp_ms);
    }
    return r->evaluate(r, t);
}

/* Delete the keys that have expired, and run the function. NO_ROOM: it did not run. */
static enum evaluated expire_and_run(
    struct transaction *t, struct group *g, struct group_request *r, enum status *status)
{
    uint64_t stamp_ms = group_stamp(g);
    for (uint32_t i = 0; i < r->n; i++) {
        if (group_expire_if_due(g, r->keys[i], stamp_ms) == NO_ROOM) {
            return NO_ROOM;
        }
    }
    *status = transaction_run(t, g, r, stamp_ms);
    return EVALUATED;
}

static enum evaluated evaluate_settled(struct group *g, struct group_request *r, struct state_entry *e)
{
    struct transaction t;
    transaction_begin(&t, g, r, group_stamp(g));
    t.settled = e;
    if (state_entry_present(e)) {
        state_touch(e);
    }
    g->hits += r->read_only && !r->missed;
    enum evaluated evaluated = transaction_conclude(&t, r->evaluate(r, &t));
    transaction_end(&t);
    return evaluated;
}

enum evaluated group_eval_transaction(struct group *g, struct group_request *r)
{
    CHECK(r->read_only || !r->stale);
    if (r->stale) {
        return evaluate_stale(g, r);
    }
    struct state_entry *settled = r->open_keys ? NULL : group_find_settled(g, r);
    if (settled != NULL) {
        return evaluate_settled(g, r, settled);
    }
    if (group_wait_misses(g, r)) {
        return EVALUATED;
    }
    struct transaction t;
    enum status status;
    enum evaluated evaluated = expire_and_run(&t, g, r, &status);
    if (evaluated == EVALUATED && status == STATUS_AGAIN && !t.paused && g->overlay.in_flight_count == 0) {
        /* Propose the open entry, which gives its writes their versions. To wait for that could take
         * forever with a hot key, as the next entry may have a write of it, too. The log may refuse the
         * entry, and the deletes of expired keys with it: so these are repeated. */
        transaction_end(&t);
        group_propose_open(g);
        evaluated = expire_and_run(&t, g, r, &status);
    }
    if (evaluated == NO_ROOM) {
        return NO_ROOM;
    }
    for (uint32_t i = 0; i < r->n; i++) {
        group_touch(g, r, i);
    }
    g->hits += r->read_only && !r->missed && !t.paused && !t.lacks_keys;
    evaluated = transaction_conclude(&t, status);
    transaction_end(&t);
    return evaluated;
}
