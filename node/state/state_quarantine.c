/* The quarantine: rows that the database refuses. Each key waits here, with its newest value, until a retry
 * succeeds or an operator discards it. The flushed index has passed these writes, but they stay dirty: they
 * are never evicted, and they count against the limit of dirty bytes. */
#include <stdlib.h>
#include <string.h>

#include "node/state/state_dropped.h"
#include "node/state/state_internal.h"
#include "node/state/state_large.h"
#include "node/state/values/large_value.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/slot.h"

uint64_t state_quarantine_bytes(const struct state_quarantine *q)
{
    return state_alloc_bytes(sizeof *q + strlen(q->message) + 1);
}

static void quarantine_count(struct state *s, struct state_quarantine *q)
{
    s->quarantine.of_table[state_entry_table(q->entry)]++;
    q->discardable = state_refusal_is_discardable(s, q);
    if (q->discardable) {
        s->quarantine.to_discard++;
    }
}

void state_quarantine_recount(struct state *s)
{
    memset(s->quarantine.of_table, 0, sizeof s->quarantine.of_table);
    s->quarantine.to_discard = 0;
    list_for_each (link, tmp, &s->quarantine.rows) {
        quarantine_count(s, list_entry(link, struct state_quarantine, link));
    }
}

struct state_quarantine *state_quarantine_enter(struct state *s, struct state_entry *e, uint64_t first_dirty,
    uint64_t dirty_stamp_ms, const char *sqlstate, struct bytes message)
{
    CHECK(state_entry_quarantine(e) == NULL && first_dirty != 0);
    size_t len = message.len < STATE_FAULT_MESSAGE_MAX ? message.len : STATE_FAULT_MESSAGE_MAX;
    while (len > 0 && len < message.len && (message.data[len] & 0xc0) == 0x80) {
        len--; /* do not cut a UTF-8 character in half */
    }
    struct state_quarantine *q = xcalloc(1, sizeof *q + len + 1);
    q->entry = e;
    q->first_dirty = first_dirty;
    q->dirty_stamp_ms = dirty_stamp_ms;
    memcpy(q->sqlstate, sqlstate, strnlen(sqlstate, sizeof q->sqlstate - 1));
    if (len > 0) {
        memcpy(q->message, message.data, len);
    }
    if (!state_entry_dirty(e)) {
        state_add_dirty_bytes(s, e, state_entry_weight(e));
    }
    e->pin->quarantine = q;
    list_push_back(&s->quarantine.rows, &q->link);
    s->quarantine.n++;
    q->withheld = strcmp(q->sqlstate, SQLSTATE_WITHHELD) == 0 && strcmp(q->message, STATE_WITHHELD_TEXT) == 0;
    s->quarantine.withheld += q->withheld;
    quarantine_count(s, q);
    s->quarantine.changes++;
    s->memory.bytes += state_quarantine_bytes(q);
    return q;
}

void state_quarantine_leave(struct state *s, struct state_entry *e)
{
    struct state_quarantine *q = state_entry_quarantine(e);
    CHECK(q != NULL);
    s->memory.bytes -= state_quarantine_bytes(q);
    s->quarantine.n--;
    s->quarantine.withheld -= q->withheld;
    s->quarantine.of_table[state_entry_table(e)]--;
    if (q->discardable) {
        s->quarantine.to_discard--;
    }
    s->quarantine.changes++;
    list_remove(&q->link);
    if (q->holder != NULL) {
        *q->holder = NULL;
    }
    e->pin->quarantine = NULL;
    free(q);
    if (!state_entry_dirty(e)) {
        state_remove_dirty_bytes(s, e, state_entry_weight(e));
    }
}

bool state_apply_quarantine(
    struct state *s, uint64_t batch, struct bytes key, const char *sqlstate, const char *message)
{
    struct state_entry *e = state_find(s, key);
    if (e == NULL || state_entry_batch(e) == NULL || e->pin->batch->id != batch) {
        return false;
    }
    s->flush.steady_from = s->applied_index;
    bool written_since = state_entry_queued(e);
    struct dirty_place place = e->pin->batched;
    uint32_t attempts = 1;
    uint64_t first_dirty = place.first_dirty, stamp_ms = place.dirty_stamp_ms;
    struct state_quarantine *before = state_entry_quarantine(e);
    struct state_quarantine **holder = NULL;
    /* The entry is still in its batch here, so it stays dirty while its records are replaced. */
    if (state_entry_aside(e) != NULL) {
        first_dirty = e->pin->aside->first_dirty;
        stamp_ms = e->pin->aside->dirty_stamp_ms;
        state_aside_leave(s, e);
    }
    if (before != NULL) {
        attempts = before->attempts + 1;
        holder = before->holder;
        state_quarantine_leave(s, e);
    }
    struct state_quarantine *q =
        state_quarantine_enter(s, e, first_dirty, stamp_ms, sqlstate, bytes_of(message, strlen(message)));
    q->holder = holder;
    if (holder != NULL) {
        *holder = q;
    }
    q->attempts = attempts;
    q->refused_stamp_ms = s->stamp_ms;
    q->refused_version = written_since ? 0 : e->version;
    state_batch_leave(s, e);
    if (written_since) {
        state_unqueue(s, e); /* the newest value waits in the quarantine, and is retried next */
    }
    if (state_entry_row(e) != NULL) {
        state_order_refused(s, e->pin->row);
        state_last_copy_refused(s, e);
    }
    return true;
}

void state_quarantine_postpone(struct state *s, struct state_entry *e)
{
    struct state_quarantine *q = e->pin->quarantine;
    s->flush.steady_from = s->applied_index;
    q->refused_stamp_ms = s->stamp_ms;
    q->attempts++;
    q->postponed = true;
    list_remove(&q->link);
    list_push_back(&s->quarantine.rows, &q->link);
    s->quarantine.changes++;
    state_batch_leave(s, e);
    if (state_entry_queued(e)) {
        state_unqueue(s, e);
    }
}

struct state_entry *state_find_droppable(const struct state *s, struct bytes key, uint64_t version)
{
    struct state_entry *e = state_find(s, key);
    if (e == NULL || state_entry_quarantine(e) == NULL || state_entry_batch(e) != NULL ||
        e->version != version) {
        return NULL;
    }
    CHECK(!state_entry_queued(e) && "a quarantined key is queued only while it is in a batch");
    return e;
}

void state_forget_dirty(struct state *s, struct state_entry *e)
{
    if (state_entry_quarantine(e) != NULL) {
        state_quarantine_leave(s, e);
    } else {
        state_aside_leave(s, e);
        state_unqueue(s, e);
    }
    if (state_entry_flushed(e) != NULL) {
        state_unretain_lost(s, e); /* an older value was flushed, and is no longer in memory */
    }
    if (e->has_value) {
        state_clean_enter(s, e);
    }
    state_drop(s, e);
}

bool state_apply_quarantine_drop(struct state *s, struct bytes key, uint64_t version)
{
    struct state_entry *e = state_find_droppable(s, key, version);
    if (e == NULL) {
        return false;
    }
    state_give_up(s, e, DROP_ALL_COLUMNS, DROP_OPERATOR, state_entry_quarantine(e)->message);
    state_forget_dirty(s, e);
    return true;
}

/* The field @name of @e, if an unflushed write has changed that field and the value fits its mapping. Else
 * NULL. */
static const struct map_field *find_changed_field(const struct state_entry *e, struct bytes name)
{
    const struct state_row *row = state_entry_present(e) ? state_entry_row(e) : NULL;
    if (row == NULL || row->map->kind->row_type == VALUE_STRING || (row->changed & CHANGED_UNCHECKED) != 0) {
        return NULL;
    }
    const struct map_field *field = map_find_field(row->map, name);
    struct sums sums;
    state_row_sums(row, &sums);
    return field != NULL && ((row->changed | sums.counters) & field->bit) != 0 ? field : NULL;
}

bool state_apply_quarantine_drop_field(struct state *s, struct bytes key, uint64_t version, struct bytes name)
{
    struct state_entry *e = state_find_droppable(s, key, version);
    const struct map_field *field = find_changed_field(e, name);
    return field != NULL && state_quarantine_drop_fields(s, e, field->bit, DROP_OPERATOR);
}

bool state_quarantine_drop_fields(
    struct state *s, struct state_entry *e, uint64_t fields, enum drop_reason reason)
{
    /* Reset the fields to their defaults, because an insert would send the whole copy. If the row exists, the
     * reload brings the row's own values. */
    struct bytes key = state_entry_key(e);
    struct state_row *row = state_entry_row(e);
    struct bytes texts[MAP_FIELDS_MAX];
    struct buf value = {0};
    struct sums sums;
    state_row_sums(row, &sums);
    fields |= map_following_bits(row->map, fields) & (sums.counters | row->changed);
    map_split_value(row->map, key, value_bytes(state_entry_value(e)), texts);
    for (uint32_t i = row->map->n_keys; i < row->map->n_fields; i++) {
        if ((row->map->fields[i].bit & fields) != 0) {
            texts[i] = row->map->fields[i].initial;
        }
    }
    map_join_value(row->map, texts, &value);
    if (value.len > row->map->kind->row_bytes_max) {
        buf_deinit(&value);
        return false;
    }
    state_give_up(s, e, fields, reason, state_entry_quarantine(e)->message);
    if ((row->kept & fields) != 0) {
        state_count_trimmed(s, e->pin->flushed, 1,
            LOSS_DROPPED); /* a rewind cannot write the flushed value of this column again */
    }
    row->changed &= ~fields;
    row->kept &= ~fields;
    state_additions_drop_counter(s, row, fields);
    e->pin->quarantine->retry_now = true;
    bool blind = row->blind || (fields & row->map->sum_bits) != 0;
    state_apply_write(s, 0, key, e->type, value_create(buf_bytes(&value)), state_entry_expires_at_ms(e));
    state_row_request_reload(s, row, true);
    if (blind) {
        state_row_mark_blind(row);
    }
    buf_deinit(&value);
    return true;
}

const struct state_quarantine *state_next_refusal(
    const struct state *s, struct bytes key, const struct state_quarantine *after)
{
    const struct state_entry *e = state_find(s, key);
    const struct state_quarantine *own = e != NULL ? state_entry_quarantine(e) : NULL;
    if (after == NULL && own != NULL) {
        return own;
    }
    struct large_head head;
    if (e != NULL && (!state_entry_is_head(e) || !large_head_decode(e->type, state_entry_value(e), &head))) {
        return NULL;
    }
    for (const struct list *it = after == own ? s->quarantine.rows.next : after->link.next;
        it != &s->quarantine.rows; it = it->next) {
        const struct state_quarantine *q = list_entry(it, struct state_quarantine, link);
        const struct bytes part = state_entry_key(q->entry), owner = state_large_owner(s, part);
        const bool may_own = key_is_part(owner) ? slot_of(part) == slot_of(key) : bytes_equal(owner, key);
        if (key_is_part(part) && (e != NULL ? large_id_equal(inner_key_id(part), head.id) : may_own)) {
            return q;
        }
    }
    return NULL;
}
