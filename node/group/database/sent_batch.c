#include "node/group/database/sent_batch.h"

#include <stdlib.h>
#include <string.h>

#include "flush/flush_batch.h"
#include "node/group/database/heartbeat.h"
#include "node/state/rows/state_remake.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum { STEP_LINES = 4 }; /* a step encodes 4 MiB, in some 20 ms */

void sent_batch_deinit(struct sent_batch *b)
{
    if (b->rows != NULL) {
        for (uint32_t i = 0; i < b->n_values; i++) {
            value_unref(b->values[i]);
        }
        flush_batch_deinit(&b->encoded);
        free(b->encoding);
        free(b->rows);
        arena_deinit(&b->arena);
    }
    *b = (struct sent_batch){0};
}

static struct bytes copy_bytes(struct arena *arena, struct bytes from)
{
    if (from.len == 0) { /* an empty value stays different from none */
        return bytes_of(from.data != NULL ? "" : NULL, 0);
    }
    return bytes_of(memcpy(arena_alloc(arena, from.len), from.data, from.len), from.len);
}

/* Remove the state_row_stale_fields of @row from the value of @r. A bare insert ignores them anyway. */
static void withhold_stale_fields(
    const struct state *s, const struct state_row *row, struct flush_table_row *r, struct arena *arena)
{
    const uint64_t written = r->last_writes != 0 ? r->last_writes : r->changed_columns;
    const uint64_t nulls = nulls_among(row->nulls, r->map->field_bits);
    const uint64_t stale =
        state_row_stale_fields(s, r->map, row, written | nulls | (row->batched & CHANGED_UNCHECKED));
    if (stale == 0 || (written & CHANGED_BARE) != 0) {
        return;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(r->map, r->row.key, r->row.value, texts);
    for (uint32_t i = r->map->n_keys; i < r->map->n_fields; i++) {
        const struct map_field *field = &r->map->fields[i];
        if (field_is_stale(field, stale) && texts[i].data != NULL) {
            r->lacks_fields =
                r->lacks_fields || field->initial.data == NULL || !bytes_equal(texts[i], field->initial);
            texts[i] = bytes_of(NULL, 0);
        }
    }
    if (r->lacks_fields) {
        struct buf value = {0};
        map_join_value(r->map, texts, &value);
        r->row.value = copy_bytes(arena, buf_bytes(&value));
        buf_deinit(&value);
    }
}

static struct flush_table_row describe_row(
    const struct state *s, const struct state_entry *e, struct arena *arena)
{
    struct flush_table_row out = {
        .row = {
            .key = state_entry_key(e),
            .value = !e->has_value ? bytes_of(NULL, 0)
                                   : bytes_of(state_entry_value(e)->data, state_entry_value_len(e)),
            .type = e->type,
            .deleted = !e->has_value,
            .version = e->version,
            .expires_at_ms = state_entry_expires_at_ms(e),
        }};
    if (state_entry_row(e) != NULL) {
        const struct row_past *past = state_row_past(state_entry_row(e));
        out.map = state_entry_row(e)->map;
        out.changed_columns = state_row_to_send(e);
        out.nulls = state_entry_row(e)->nulls;
        out.marks_expiry = state_row_has_expired_softly(state_entry_row(e));
        out.blind = state_entry_row(e)->blind;
        out.awaits_row = out.blind && state_row_may_wait(s, out.map);
        out.delete_round = past->remake.delete_round;
        out.write_round = past->remake.write_round;
        /* Send the present time with a delete, or that of a blind SET. If the key has expired, the flush then
         * keeps a row whose expiry another program has extended beyond this time. */
        uint64_t set_at_ms = past->remake.expired_by_ms;
        out.expired_by_ms = set_at_ms != 0 ? set_at_ms : s->stamp_ms;
        /* The row may have been made long ago, and deleted by others since. */
        uint64_t made_ms = past->made_ms, dirty_ms = e->pin->batched.dirty_stamp_ms;
        out.made_ms = made_ms > dirty_ms ? made_ms : dirty_ms;
        out.last_writes = out.changed_columns != 0 ? state_row_last_writes(e) : 0;
        if (out.last_writes != 0) {
            out.row.value = copy_bytes(arena, value_bytes(state_entry_sent_value(e)));
            out.row.expires_at_ms = state_entry_row(e)->last_copy->expires_at_ms;
            out.spares_lapsed = (state_entry_row(e)->flags & PAST_EXPIRY_RETURNED) != 0;
            /* Under a unique index of only the live rows, a later row may have taken its value already. */
            const struct state_quarantine *q = state_entry_quarantine(e);
            out.hides_at_once = out.map->def->sql_deleted != NULL && q != NULL &&
                                strcmp(q->sqlstate, SQLSTATE_DUPLICATE) == 0;
        } else if (state_entry_row(e)->own_copy != NULL) {
            const struct row_copy own = state_row_copy_to_send(state_entry_row(e));
            out.row.value = copy_bytes(arena, value_bytes(own.value));
            out.row.expires_at_ms = own.expires_at_ms;
            value_unref(own.value);
        }
        withhold_stale_fields(s, state_entry_row(e), &out, arena);
        if ((e->has_value || out.last_writes != 0) && out.map->sum_bits != 0) {
            struct sums sums;
            struct sums_room room;
            state_row_sums(state_entry_row(e), &sums);
            out.sums = copy_bytes(arena, sums_encode(&sums, &room));
            sums_room_deinit(&room);
        }
    }
    return out;
}

/* Must @r come after a delete of its parent that is not flushed yet? See state_remake.h. */
static bool row_awaits_parent(const struct group_context *g, const struct flush_table_row *r, struct buf *key)
{
    if (r->row.deleted || r->map->def->n_references == 0) {
        return false;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    const struct state_entry *e = state_find(&g->state, r->row.key);
    const struct state_row *row = state_entry_row(e);
    bool inserts = (r->changed_columns & CHANGED_MADE) != 0 && !state_row_is_awaited(row);
    uint64_t version =
        row->commanded != 0 && row->commanded < r->row.version ? row->commanded : r->row.version;
    map_split_value(
        r->map, r->row.key, r->lacks_fields ? value_bytes(state_entry_value(e)) : r->row.value, texts);
    for (size_t i = 0; i < r->map->def->n_references; i++) {
        const struct group_context *owner =
            map_parent_key(r->map, i, texts, key) ? group_of_key(g, buf_bytes(key)) : NULL;
        const struct state_entry *parent = owner != NULL ? state_find(&owner->state, buf_bytes(key)) : NULL;
        /* The deletes of a transaction follow its writes, whichever key it has named first. */
        const bool ends_transaction =
            owner == g && state_entry_awaits_cascade(parent) && parent->tied_batched && e->tied_batched &&
            state_entry_written(&g->state, parent) == state_index_of_version(&g->state, version);
        /* Versions of two groups cannot be compared. If their clocks mislead, that is as in an outage. */
        const bool precedes_delete =
            owner != g && parent != NULL && g->state.level >= LEVEL_FLUSH_ROUNDS &&
            state_entry_awaits_cascade(parent) &&
            e->pin->batched.dirty_stamp_ms < state_row_extra(state_entry_row(parent))->deleted_stamp_ms;
        if (!ends_transaction && !precedes_delete &&
            state_remake_holds_child(parent, version, inserts, owner == g)) {
            return true;
        }
    }
    return false;
}

static void begin_encoding(struct sent_batch *b)
{
    uint32_t n = 0;
    b->encoding = xmalloc((b->n + 1) * sizeof *b->encoding);
    flush_batch_init(&b->encoded);
    for (uint32_t place = 0; place < b->n; place++) {
        if (key_is_inner_of(b->rows[place].row.key, INNER_DROPPED)) {
            flush_batch_add_dropped(&b->encoded, &b->rows[place].row);
        } else if (b->rows[place].map == NULL) {
            b->encoding[n++] = b->rows[place].row;
        }
    }
    flush_batch_begin(&b->encoded, b->encoding, n);
}

/* Returns the number of rows sent. A mapped row without changed columns is left out. */
static uint32_t send_rows(struct sent_batch *b, struct group_context *g)
{
    const uint32_t places = g->state.maps != NULL ? b->n : 0;
    struct flush_table_row *table_rows = xmalloc((places + 1) * sizeof *table_rows);
    struct flush_batch *sent = &b->encoded;
    struct buf key = {0};
    for (uint32_t place = 0; place < places; place++) {
        if (b->rows[place].map != NULL && b->rows[place].changed_columns != 0) {
            struct flush_table_row *row = &table_rows[sent->n_table_rows++];
            *row = b->rows[place];
            row->awaits_parent = row_awaits_parent(g, row, &key);
            row->place = place;
        }
    }
    buf_deinit(&key);
    free(b->encoding);
    b->encoding = NULL;
    const uint32_t n = sent->upserts + sent->deletes + sent->n_table_rows;
    sent->id = b->id;
    sent->predecessor = b->predecessor;
    sent->table_rows = table_rows;
    sent->heartbeat = heartbeat_make_for_batch(g, b->id);
    flush_session_send(&g->flush, sent);
    free(table_rows);
    flush_batch_deinit(sent);
    return n;
}

static size_t step_bytes(const struct group_context *g)
{
    return STEP_LINES * (size_t)g->collections.line_bytes;
}

static void announce_batch(const struct group_context *g)
{
    if (g->env.announce_work != NULL) {
        g->env.announce_work(g->env.data);
    }
}

void sent_batch_begin(struct sent_batch *b, struct group_context *g, struct state_batch *batch)
{
    sent_batch_deinit(b);
    if (batch == NULL || g->flush.state != FLUSH_ACTIVE) {
        (void)flush_session_begun(&g->flush, 0, false, &b->predecessor);
        return;
    }
    const bool keep = batch->bytes >= step_bytes(g) || g->flush.pacing.isolate;
    bool may_insert = g->flush.schema_version >= level_schema_version(LEVEL_CREATED_KEYS);
    b->rows = xmalloc((batch->rows + 1) * sizeof *b->rows);
    b->id = batch->id;
    b->retry = batch->retry;
    arena_init(&b->arena);
    b->values = keep ? arena_alloc(&b->arena, batch->rows * sizeof(struct value *)) : NULL;
    list_for_each (it, next, &batch->places) {
        const struct state_entry *e = state_batch_entry(it);
        state_entry_fetch_ahead(e);
        g->age.late_rows +=
            flush_age_row_is_late(e->pin->batched.first_dirty, state_entry_written(&g->state, e), batch->id);
        b->rows[b->n] = describe_row(&g->state, e, &b->arena);
        struct flush_row *row = &b->rows[b->n++].row;
        row->is_new = may_insert && e->pin->created && e->pin->had_no_row;
        if (keep) {
            row->key = copy_bytes(&b->arena, row->key);
            b->values[b->n_values++] = e->has_value ? value_ref(state_entry_value(e)) : NULL;
        }
    }
    g->age.rows += b->n;
    begin_encoding(b);
}

uint32_t sent_batch_step(struct sent_batch *b, struct group_context *g)
{
    if (b->encoding == NULL) {
        return 0;
    }
    if (!flush_batch_step(&b->encoded, b->values != NULL ? step_bytes(g) : SIZE_MAX)) {
        announce_batch(g); /* libpq copies the whole batch at the end */
        group_wake_at(g, g->now_ms);
        return 0;
    }
    b->sent_ms = g->now_ms;
    const bool sends = flush_session_begun(&g->flush, b->id, true, &b->predecessor), retry = b->retry;
    const bool keep = sends && flush_session_may_send_again(&g->flush);
    const uint32_t sent = sends ? send_rows(b, g) : 0;
    if (!keep) {
        sent_batch_deinit(b);
    }
    return retry ? 0 : sent;
}

void sent_batch_repeat(struct sent_batch *b, struct group_context *g, const struct state_batch *batch)
{
    CHECK(batch != NULL && b->rows != NULL);
    struct list *link = batch->places.next;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < b->n && link != &batch->places; i++) {
        if (bytes_equal(b->rows[i].row.key, state_entry_key(state_batch_entry(link)))) {
            b->rows[kept++] = b->rows[i];
            link = link->next;
        }
    }
    CHECK(kept == batch->rows);
    b->n = kept;
    if (batch->bytes >= step_bytes(g)) {
        announce_batch(g);
    }
    begin_encoding(b);
    flush_batch_step(&b->encoded, SIZE_MAX);
    send_rows(b, g);
}
