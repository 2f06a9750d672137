/* The masks of mapped rows, on their way from a write through a batch into retention. */
#include "node/state/state_rows.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/state/state_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* Of a row that is refused here, and not by the database. */
#define SQLSTATE_MISFIT "WB005"

void state_row_attach(struct state *s, struct state_entry *e)
{
    e->pin->row = xmalloc(sizeof *e->pin->row);
    *e->pin->row = (struct state_row){.entry = e, .map = maps_find(s->maps, state_entry_key(e))};
    CHECK(e->pin->row->map != NULL);
    list_init(&e->pin->row->reload);
    list_init(&e->pin->row->undone);
    s->bytes += STATE_ROW_BYTES;
}

void state_row_detach(struct state *s, struct state_entry *e)
{
    if (e->pin->row != NULL) {
        list_remove(&e->pin->row->reload);
        list_remove(&e->pin->row->undone);
        free(e->pin->row);
        e->pin->row = NULL;
        s->bytes -= STATE_ROW_BYTES;
    }
}

static void row_want_reload(struct state *s, struct state_row *row)
{
    if (list_empty(&row->reload)) {
        list_push_back(&s->reloads, &row->reload);
    }
}

void state_row_restate(struct state *s, struct state_row *row, bool incomplete)
{
    row->restated = true;
    row->incomplete = incomplete;
    row_want_reload(s, row);
}

void state_apply_named(struct state *s, struct bytes key, uint64_t named)
{
    struct state_entry *e = state_find(s, key);
    CHECK(e != NULL && state_entry_row(e) != NULL &&
          "a write is evaluated under the mappings with which it applies");
    struct state_row *row = state_entry_row(e);
    if ((named & NAMED_EXPIRED) != 0 && ((row->changed | row->batched) & NAMED_UNCHECKED) != 0) {
        /* What has expired was a key of the cache, and never this row. */
        row->changed = row->batched = 0;
        state_order_forget(row);
        state_row_restate(s, row, true);
        return;
    }
    row->changed = named_join(row->changed, named);
    state_order_written(s, row, named);
    /* The key keeps its old place in the queue, but a delete that overtook earlier writes could cascade to
     * their rows. */
    if ((named & NAMED_DELETED) != 0 && state_entry_queued(e) &&
        e->pin->queued.first_dirty < s->applied_index) {
        state_tie(s, e);
    }
}

void state_apply_row_gone(struct state *s, struct bytes key)
{
    const struct state_entry *e = state_find(s, key);
    if (!state_entry_present(e) || state_entry_row(e) == NULL) {
        return;
    }
    if (state_entry_flushed(e) != NULL && e->pin->row->kept != 0) {
        e->pin->flushed->trimmed++; /* a rewind cannot write these columns again */
    }
    e->pin->row->changed = e->pin->row->batched = e->pin->row->kept = 0;
    state_order_forget(e->pin->row);
}

uint64_t state_row_to_send(const struct state_entry *e)
{
    const struct map *map = e->pin->row->map;
    uint64_t named = e->pin->row->batched;
    uint64_t all = map->field_bits | (map->def->sql_expires != NULL ? NAMED_EXPIRY : 0);
    bool deleted = (named & (NAMED_DELETED | NAMED_EXPIRED)) != 0;
    if (state_row_is_remake(e->pin->row) && (named & NAMED_NEW) == 0) {
        return all | NAMED_MADE | NAMED_DELETED;
    }
    if (e->has_value) {
        /* The database never sees a delete that was followed by a write. */
        return (deleted ? named | all : named) & (all | NAMED_MADE | NAMED_NEW);
    }
    if (!deleted) {
        return 0; /* others have deleted the row, or the delete is older than the mapping */
    }
    if ((named & NAMED_NEW) != 0) {
        return 0; /* it was never inserted: a row with this key is another's */
    }
    /* The row's expiry cannot decide if the expiry that has passed never reached it. */
    if ((named & (NAMED_DELETED | NAMED_EXPIRY)) != 0) {
        return NAMED_DELETED;
    }
    return map->def->sql_expires != NULL ? NAMED_EXPIRED : 0;
}

const char *state_row_misfit(const struct state_entry *e)
{
    const struct map *map = e->pin->row->map;
    struct bytes texts[MAP_FIELDS_MAX];
    if (!e->has_value) {
        return NULL;
    }
    if (e->type != map_value_type(map)) {
        return "the value has another type";
    }
    if (state_entry_expires_at_ms(e) != 0 && map->def->sql_expires == NULL) {
        return "there is no column for the expiry";
    }
    bool unknown =
        map_split_value(map, state_entry_key(e), value_bytes(state_entry_value(e)), texts).data != NULL;
    return unknown ? "there is no column for one of the fields" : NULL;
}

static const char *row_refusal(const struct state_entry *e, uint64_t named)
{
    const Wbmap__Map *def = e->pin->row->map->def;
    if (!def->writes || (!e->has_value && !def->deletes) || ((named & NAMED_MADE) != 0 && !def->creates)) {
        return "writes, creates or deletes is false";
    }
    if (e->has_value && (e->pin->row->batched & NAMED_REFUSED) != 0) {
        return "it meant another row, or has a field of reads; drop it from the quarantine";
    }
    return (e->pin->row->batched & NAMED_UNCHECKED) != 0 ? state_row_misfit(e) : NULL;
}

/* The messages are replicated state: they can change only with the feature level. */
static void row_begin_flush(struct state *s, struct state_entry *e)
{
    const Wbmap__Map *def = e->pin->row->map->def;
    e->pin->row->batched = e->pin->row->changed;
    e->pin->row->changed = 0;
    uint64_t named = state_row_to_send(e);
    state_order_begun(s, e->pin->row, named);
    const char *refusal = named == 0 ? NULL : row_refusal(e, named);
    if (named != 0 && def->broken != NULL) {
        state_apply_quarantine(s, e->pin->batch->id, state_entry_key(e),
            def->broken_sqlstate != NULL ? def->broken_sqlstate : SQLSTATE_MISFIT, def->broken);
    } else if (refusal != NULL) {
        char message[2 * STATE_FAULT_MESSAGE_MAX];
        snprintf(message, sizeof message,
            "the write is older than the mapping to %s, and does not fit it: %s", def->sql_table, refusal);
        state_apply_quarantine(s, e->pin->batch->id, state_entry_key(e), SQLSTATE_MISFIT, message);
    }
}

void state_rows_begin_flush(struct state *s, struct state_batch *b)
{
    if (b == NULL || maps_count(s->maps) == 0) {
        return;
    }
    list_for_each (link, tmp, &b->places) {
        if (state_entry_row(state_batch_entry(link)) != NULL) {
            row_begin_flush(s, state_batch_entry(link));
        }
    }
}

void state_row_flushed(struct state *s, struct state_row *row, bool exact)
{
    /* A new row that was deleted before its flush has left nothing that a rewind could undo. */
    bool sent = (row->batched & NAMED_NEW) == 0 || (row->past.flags & PAST_STORING) != 0;
    state_order_flushed(s, row);
    if (sent) {
        row->kept |= row->batched & ~(NAMED_UNCHECKED | NAMED_REFUSED | NAMED_MADE | NAMED_NEW);
    }
    row->batched = 0;
    if (!exact) {
        /* A key that is written all the time stays in use. The leader merges the row into it. */
        row->restated = row->restated || !state_entry_queued(row->entry);
        row_want_reload(s, row);
    }
}

void state_row_rewound(struct state_entry *e, bool undone)
{
    struct state_row *row = state_entry_row(e);
    if (row == NULL) {
        return;
    }
    if (undone) {
        row->changed = named_join(row->kept, row->changed);
        row->kept = 0;
    }
    if (e->has_value && row->map->def->creates) {
        row->changed |= NAMED_MADE; /* a missing row no longer means that others have deleted it */
    }
}

void state_apply_reload(struct state *s, struct bytes key, uint64_t old_version, struct value *value,
    uint64_t version, uint64_t expires_at_ms)
{
    struct state_entry *e = state_find(s, key);
    if (e == NULL || state_entry_row(e) == NULL || state_entry_dirty(e) || e->version != old_version ||
        (value == NULL && e->has_value)) {
        value_unref(value);
        state_apply_forget(s, key, old_version);
        return;
    }
    if (value != NULL && !e->has_value) {
        e->pin->row->kept = 0; /* our delete is not the last word on this row */
        state_order_forget(e->pin->row);
    }
    e = state_assign(
        s, e, value != NULL ? map_value_type(e->pin->row->map) : e->type, value, version, expires_at_ms);
    e->loaded = true;
    list_remove(&e->pin->row->reload);
}
