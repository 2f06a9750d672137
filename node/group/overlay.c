#include "node/group/overlay.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { WRITE_FRAMING_BYTES = 26, OUTCOME_FRAMING_BYTES = 40 };

size_t overlay_write_bytes(size_t key_len, size_t value_len)
{
    return key_len + value_len + WRITE_FRAMING_BYTES;
}

void overlay_init(struct overlay *o, uint64_t hash_seed)
{
    *o = (struct overlay){.hash_seed = hash_seed};
    list_init(&o->in_flight);
}

void overlay_deinit(struct overlay *o)
{
    CHECK(
        o->open == NULL && o->in_flight_count == 0 && o->newest_writes.links == 0 && o->outcomes.links == 0);
    hash_table_deinit(&o->newest_writes);
    hash_table_deinit(&o->outcomes);
}

static struct pending_write *find_newest_write(const struct overlay *o, struct bytes key, uint64_t hash)
{
    for (struct hash_link *l = hash_table_first(&o->newest_writes, hash); l != NULL; l = hash_table_next(l)) {
        struct pending_write *w = list_entry(l, struct pending_write, in_table);
        if (bytes_equal(w->key, key)) {
            return w;
        }
    }
    return NULL;
}

struct pending_write *overlay_find(const struct overlay *o, struct bytes key)
{
    if (o->newest_writes.links == 0) {
        return NULL;
    }
    return find_newest_write(o, key, bytes_hash(key, o->hash_seed));
}

const struct pending_write *overlay_older(const struct overlay *o, const struct pending_write *w)
{
    return w->older_seq > o->applied_seq ? w->older : NULL;
}

uint64_t overlay_changed_columns(const struct overlay *o, const struct pending_write *w)
{
    uint64_t changed_columns = 0;
    for (; w != NULL; w = overlay_older(o, w)) {
        changed_columns |= w->changed_columns;
    }
    return changed_columns;
}

bool pending_write_is_reload(const struct pending_write *w)
{
    return (w->changed_columns & ~CHANGED_CLEARS) == 0 && w->sums.len == 0;
}

bool overlay_only_updates_row(const struct overlay *o, const struct pending_write *w)
{
    for (; w != NULL; w = overlay_older(o, w)) {
        if (pending_write_is_reload(w) ||
            (w->changed_columns & (CHANGED_MADE | CHANGED_DELETED | CHANGED_EXPIRED)) != 0) {
            return false;
        }
    }
    return true;
}

bool overlay_add_pending_sums(const struct overlay *o, const struct pending_write *w, struct sums *sums)
{
    for (; w != NULL && w->value != NULL; w = overlay_older(o, w)) {
        struct sums earlier;
        sums_init(&earlier);
        CHECK(sums_add_encoded(&earlier, w->sums));
        sums_add_earlier(sums, &earlier);
    }
    return w == NULL;
}

struct proposal *overlay_newest_upto(const struct overlay *o, uint64_t seq)
{
    if (overlay_has_open_entry(o) && o->open->seq <= seq) {
        return o->open;
    }
    for (struct list *it = o->in_flight.prev; it != &o->in_flight; it = it->prev) {
        if (list_entry(it, struct proposal, link)->seq <= seq) {
            return list_entry(it, struct proposal, link);
        }
    }
    return NULL;
}

bool overlay_may_have_client(const struct overlay *o, uint64_t conn_id)
{
    uint64_t clients = o->open != NULL ? o->open->clients : 0;
    for (const struct list *it = o->in_flight.next; it != &o->in_flight; it = it->next) {
        clients |= list_entry(it, const struct proposal, link)->clients;
    }
    return (clients & commit_delay_client_bit(conn_id)) != 0;
}

struct proposal *overlay_open(struct overlay *o)
{
    if (o->open == NULL) {
        struct proposal *p = xcalloc(1, sizeof *p);
        p->seq = ++o->last_seq;
        arena_init(&p->arena);
        list_init(&p->link);
        list_init(&p->writers);
        list_init(&p->readers);
        o->open = p;
    }
    return o->open;
}

/* ---- Writes ---- */

static size_t pending_write_bytes(const struct pending_write *w)
{
    return overlay_write_bytes(w->key.len, w->value == NULL ? 0 : w->value->len) + w->sums.len;
}

struct pending_write *overlay_add(struct overlay *o, struct bytes key, uint8_t type, struct value *value,
    uint64_t expires_at_ms, uint64_t conn_id)
{
    struct proposal *p = overlay_open(o);
    struct pending_write *w = arena_alloc(&p->arena, sizeof *w + key.len);
    uint8_t *copy = (uint8_t *)(w + 1);
    if (key.len > 0) {
        memcpy(copy, key.data, key.len);
    }
    *w = (struct pending_write){.key = bytes_of(copy, key.len),
        .value = value,
        .expires_at_ms = value == NULL ? 0 : expires_at_ms,
        .type = type,
        .ordinal = p->n_writes,
        .conn_id = conn_id,
        .proposal = p};
    if (p->last == NULL) {
        p->first = w;
    } else {
        p->last->next = w;
    }
    p->last = w;
    p->n_writes++;
    p->clients |= commit_delay_client_bit(conn_id);
    size_t bytes = pending_write_bytes(w);
    p->bytes += bytes;
    o->bytes += bytes;

    uint64_t hash = bytes_hash(w->key, o->hash_seed);
    struct pending_write *hidden = find_newest_write(o, w->key, hash);
    if (hidden != NULL) {
        w->older = hidden;
        w->older_seq = hidden->proposal->seq;
        w->shared = hidden->shared || hidden->conn_id != conn_id;
        hash_table_replace(&o->newest_writes, &hidden->in_table, &w->in_table);
    } else {
        hash_table_insert(&o->newest_writes, &w->in_table, hash);
    }
    return w;
}

void overlay_replace(struct overlay *o, struct pending_write *w, uint8_t type, struct value *value,
    uint64_t expires_at_ms, uint64_t conn_id)
{
    CHECK(w->replaceable && w->proposal == o->open);
    size_t before = pending_write_bytes(w);
    value_unref(w->value);
    w->value = value;
    w->type = type;
    w->expires_at_ms = value == NULL ? 0 : expires_at_ms;
    pending_write_show(w, conn_id);
    w->conn_id = conn_id;
    w->proposal->clients |= commit_delay_client_bit(conn_id);
    size_t after = pending_write_bytes(w);
    w->proposal->bytes = w->proposal->bytes - before + after;
    o->bytes = o->bytes - before + after;
}

void overlay_join_sums(struct overlay *o, struct pending_write *w, struct bytes sums)
{
    size_t before = w->sums.len;
    sums_join(&w->sums, sums, &w->proposal->arena);
    w->proposal->bytes = w->proposal->bytes - before + w->sums.len;
    o->bytes = o->bytes - before + w->sums.len;
}

void overlay_proposed(struct overlay *o, uint64_t index)
{
    o->open->index = index;
    list_push_back(&o->in_flight, &o->open->link);
    o->in_flight_count++;
    o->open = NULL;
}

/* Remove @w from the table, if it is the newest write of its key. If @w was refused, the write that it hid is
 * the newest again, unless that has applied. If @w has applied, all older writes of its key have applied,
 * too. */
static void unhide_older_write(struct overlay *o, struct pending_write *w, bool refused)
{
    if (find_newest_write(o, w->key, w->in_table.hash) != w) {
        return; /* a newer one hides it */
    }
    if (refused && w->older != NULL && w->older_seq > o->applied_seq) {
        hash_table_replace(&o->newest_writes, &w->in_table, &w->older->in_table);
    } else {
        hash_table_remove(&o->newest_writes, &w->in_table);
    }
}

static struct pending_write *reverse_writes(struct pending_write *first)
{
    struct pending_write *reversed = NULL;
    for (struct pending_write *w = first, *next; w != NULL; w = next) {
        next = w->next;
        w->next = reversed;
        reversed = w;
    }
    return reversed;
}

/* ---- Outcomes ---- */

/* Consecutive sequences get neighbouring buckets, in runs of 64. */
static uint64_t hash_request(const struct overlay *o, uint64_t session, uint64_t sequence)
{
    uint64_t pair[2] = {session, sequence / 64};
    return bytes_hash(bytes_of(pair, sizeof pair), o->hash_seed) + sequence % 64;
}

void overlay_add_outcome(struct overlay *o, uint64_t session, uint64_t sequence, uint64_t first_awaited,
    enum status status, struct bytes results)
{
    struct proposal *p = overlay_open(o);
    struct pending_outcome *out = arena_alloc(&p->arena, sizeof *out + results.len);
    *out = (struct pending_outcome){.session = session,
        .sequence = sequence,
        .first_awaited = first_awaited,
        .status = status,
        .results = bytes_of(out + 1, results.len),
        .proposal = p};
    if (results.len > 0) {
        memcpy(out + 1, results.data, results.len);
    }
    if (p->last_outcome == NULL) {
        p->first_outcome = out;
    } else {
        p->last_outcome->next = out;
    }
    p->last_outcome = out;
    p->n_outcomes++;
    p->bytes += OUTCOME_FRAMING_BYTES + results.len;
    o->bytes += OUTCOME_FRAMING_BYTES + results.len;
    CHECK(overlay_find_outcome(o, session, sequence) == NULL && "a retry joins its first try");
    hash_table_insert(&o->outcomes, &out->in_table, hash_request(o, session, sequence));
}

struct pending_outcome *overlay_find_outcome(const struct overlay *o, uint64_t session, uint64_t sequence)
{
    if (o->outcomes.links == 0) {
        return NULL;
    }
    uint64_t hash = hash_request(o, session, sequence);
    for (struct hash_link *l = hash_table_first(&o->outcomes, hash); l != NULL; l = hash_table_next(l)) {
        struct pending_outcome *out = list_entry(l, struct pending_outcome, in_table);
        if (out->session == session && out->sequence == sequence) {
            return out;
        }
    }
    return NULL;
}

/* ---- The end of a proposal ---- */

static void remove_proposal(struct overlay *o, struct proposal *p, bool refused)
{
    /* Undo the writes newest first: removing a key's second write can uncover its first. */
    struct pending_write *reversed = reverse_writes(p->first);
    p->first = NULL;
    for (struct pending_write *w = reversed, *next; w != NULL; w = next) {
        next = w->next;
        unhide_older_write(o, w, refused);
        w->next = p->first;
        p->first = w;
    }
    for (struct pending_outcome *out = p->first_outcome; out != NULL; out = out->next) {
        hash_table_remove(&o->outcomes, &out->in_table);
    }
    o->bytes -= p->bytes;
}

struct proposal *overlay_refused(struct overlay *o)
{
    struct proposal *p = o->open;
    o->open = NULL;
    remove_proposal(o, p, true);
    return p;
}

struct proposal *overlay_applied(struct overlay *o, uint64_t seq)
{
    if (list_empty(&o->in_flight)) {
        return NULL;
    }
    struct proposal *p = list_entry(o->in_flight.next, struct proposal, link);
    if (p->seq != seq) {
        return NULL;
    }
    list_remove(&p->link);
    o->in_flight_count--;
    o->applied_seq = seq;
    remove_proposal(o, p, false);
    return p;
}

struct proposal *overlay_abandon(struct overlay *o)
{
    if (o->in_flight_count > 0) {
        struct proposal *p = list_entry(o->in_flight.next, struct proposal, link);
        return overlay_applied(o, p->seq);
    }
    return o->open == NULL ? NULL : overlay_refused(o);
}

void proposal_destroy(struct proposal *p)
{
    CHECK(list_empty(&p->writers) && list_empty(&p->readers));
    for (struct pending_write *w = p->first; w != NULL; w = w->next) {
        value_unref(w->value);
    }
    arena_deinit(&p->arena);
    free(p);
}
