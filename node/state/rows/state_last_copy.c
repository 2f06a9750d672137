#include "node/state/rows/state_last_copy.h"

#include "node/state/state_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* Writes that may only have overtaken another row are given up after both of these. */
enum { REFUSALS_MAX = 3, REFUSED_AGE_MS = 5000 };

const struct value *state_entry_sent_value(const struct state_entry *e)
{
    const struct row_copy *last = state_entry_row(e)->last_copy;
    return last != NULL ? last->value : state_entry_value(e);
}

/* Set the last copy of @row to @last, which may be NULL, and count its bytes. */
static void row_set_last_copy(struct state *s, struct state_row *row, struct row_copy *last)
{
    const uint64_t old_weight = state_entry_weight(row->entry);
    s->memory.bytes -= row_copy_bytes(row->last_copy);
    row->last_copy = last;
    s->memory.bytes += row_copy_bytes(row->last_copy);
    const uint64_t heavier = state_entry_weight(row->entry) - old_weight; /* may wrap */
    state_add_dirty_bytes(s, row->entry, state_entry_dirty(row->entry) ? heavier : 0);
    s->retained.bytes += state_entry_flushed(row->entry) != NULL ? heavier : 0;
}

void state_last_copy_keep(struct state *s, struct state_row *row, struct row_copy copy)
{
    INVARIANT(row->last_copy == NULL);
    struct row_copy *last = xmalloc(sizeof *last);
    *last = copy;
    row_set_last_copy(s, row, last);
}

void state_last_copy_end(struct state *s, struct state_row *row)
{
    struct row_copy *last = row->last_copy;
    if (last == NULL) {
        return;
    }
    row_set_last_copy(s, row, NULL);
    row_copy_destroy(last);
    row->nulls = 0; /* they and the omitted fields were those of the last copy */
    state_row_forget_omitted(row);
    /* Like any delete, this one now sets the counters if the key is written again. */
    row->changed |= (row->changed & CHANGED_DELETES) != 0 ? row->map->sum_bits : 0;
    row->batched |= (row->batched & CHANGED_DELETES) != 0 ? row->map->sum_bits : 0;
    list_for_each (link, tmp, &row->additions) {
        struct state_addition *a = list_entry(link, struct state_addition, link);
        a->set = (a->set & CHANGED_DELETES) != 0 ? (a->set & ~CHANGED_DELETES) | row->map->sum_bits : a->set;
    }
}

void state_last_copy_end_if_hard(struct state *s, struct state_row *row)
{
    if (row->map->def->sql_deleted == NULL) {
        state_last_copy_end(s, row);
    }
}

void state_last_copy_give_up(
    struct state *s, struct state_row *row, enum drop_reason reason, const char *detail)
{
    INVARIANT(row->last_copy == NULL || !row->entry->has_value);
    const struct row_copy *last = row->last_copy;
    if (last == NULL) {
        return;
    }
    struct dropped_write w = {.reason = reason,
        .detail = detail,
        .key = state_entry_key(row->entry),
        .map = row->map,
        .type = row->map->kind->row_type,
        .value = last->value,
        .expires_at_ms = last->expires_at_ms,
        .row = s->level >= LEVEL_RECORD_EVIDENCE ? row : NULL,
        .earlier_ms = s->stamp_ms > 0 ? 1 : 0, /* than a record of the delete */
        .changed_columns = (row->changed | row->batched) & ~CHANGED_DELETES};
    state_row_sums(row, &w.sums);
    if (((w.changed_columns & (row->map->field_bits | CHANGED_MADE)) | w.sums.counters) != 0) {
        state_add_record(s, &w, row->entry->version + 1 + (s->applied_index << 32));
    }
    state_last_copy_end(s, row);
}

static bool refusal_is_final(const struct state_row *row, const struct state_quarantine *q)
{
    const bool is_hopeless =
        q->attempts > REFUSALS_MAX && q->refused_stamp_ms > q->dirty_stamp_ms + REFUSED_AGE_MS;
    return row->map->def->broken == NULL && (!sqlstate_concerns_another_row(q->sqlstate) || is_hopeless);
}

void state_last_copy_refused(struct state *s, struct state_entry *e)
{
    struct state_quarantine *q = e->pin->quarantine;
    struct state_row *row = e->pin->row;
    const bool only_deletes = (row->changed & ~CHANGED_DELETES) == 0 && !state_row_has_due_addition(row);
    if (row->last_copy != NULL && !only_deletes && refusal_is_final(row, q)) {
        state_last_copy_give_up(s, row, DROP_DELETED, q->message);
        q->refused_version = 0; /* as if the key was written since: it is retried soon */
    }
}

bool state_row_lacks_last_copy(const struct state *s, const struct state_row *row)
{
    if (row == NULL || s->level < LEVEL_LAST_COPIES || row->entry->has_value || row->last_copy != NULL ||
        row->map->def->sql_deleted == NULL ||
        ((row->kept | row->changed | row->batched) & CHANGED_DELETES) == 0) {
        return false;
    }
    bool written = (row->kept & row->map->field_bits) != 0;
    for (const struct list *it = row->additions.next; it != &row->additions; it = it->next) {
        written = written || list_entry(it, const struct state_addition, link)->len > 0;
    }
    return written;
}

/* May the table's row outlive the hard delete of @row, and then lack writes? See state_row_to_send. */
static bool row_may_outlive_delete(const struct state_row *row, uint64_t delete_marks)
{
    return delete_marks == CHANGED_EXPIRED && row->map->def->sql_expires != NULL &&
           state_entry_dirty(row->entry) && state_entry_quarantine(row->entry) == NULL &&
           (row->changed & CHANGED_EXPIRY) == 0 &&
           ((row->changed | row->batched) & (CHANGED_DELETES | CHANGED_NEW)) == 0;
}

void state_apply_last_copy(struct state *s, struct bytes key, uint64_t delete_marks)
{
    struct state_entry *e = s->level >= LEVEL_LAST_COPIES ? state_find(s, key) : NULL;
    struct state_row *row = state_entry_present(e) ? state_entry_row(e) : NULL;
    if (row == NULL || (row->map->def->sql_deleted == NULL && !row_may_outlive_delete(row, delete_marks))) {
        return;
    }
    if (((row->changed | row->batched) & CHANGED_UNCHECKED) != 0) {
        state_give_up(
            s, e, DROP_ALL_COLUMNS, DROP_MAPPING, "the key was written before the mapping, and then deleted");
        return;
    }
    /* If the key was written again after an earlier delete, that write has set all columns. */
    const uint64_t columns = state_row_columns_of_new_life(e) & ~row->map->sum_bits;
    state_before_change(s, e);
    if ((row->batched & CHANGED_DELETES) != 0 &&
        (row->changed & (CHANGED_DELETES | CHANGED_MADE | CHANGED_BARE)) == 0) {
        row->batched |= columns & ~row->changed; /* they are due again only if that batch fails */
    } else if (((row->changed | row->batched) & CHANGED_DELETES) != 0) {
        row->changed = (row->changed & ~CHANGED_EXPIRY) | columns;
    }
    if ((row->kept & CHANGED_DELETES) != 0 && row->map->def->sql_deleted != NULL) {
        row->kept |= columns;
    }
    state_last_copy_keep(s, row, state_row_copy_to_send(row));
}
