#include "node/state/rows/state_remake.h"

#include <stdlib.h>

#include "node/state/state_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

bool state_row_is_remake(const struct state_row *row)
{
    if (!row->entry->has_value || (row->batched & CHANGED_NEW) != 0) {
        return false; /* with CHANGED_NEW we never inserted a row, so an existing one is not ours to delete */
    }
    return state_row_past(row)->remake.batched != 0 || state_row_deletes_again(row);
}

bool state_entry_awaits_cascade(const struct state_entry *e)
{
    const struct state_row *row = e != NULL && !e->has_value ? state_entry_row(e) : NULL;
    return row != NULL && ((row->changed | row->batched) & CHANGED_DELETES) != 0 &&
           map_starts_cascades(row->map);
}

bool state_remake_holds_child(const struct state_entry *e, uint64_t version, bool inserts, bool same_group)
{
    if (state_entry_awaits_cascade(e)) {
        const struct row_remake *r =
            &state_row_past(state_entry_row(e))->remake; /* empty if a rewind repeats the delete */
        return inserts && (r->deleted | r->batched) != 0 &&
               (!same_group || state_row_version(state_entry_row(e)) < version);
    }
    const struct state_row *row = e != NULL ? state_entry_row(e) : NULL;
    if (row == NULL || !state_row_follows_delete(row) || (row->changed & CHANGED_NEW) != 0) {
        return false;
    }
    return !same_group ||
           (state_row_past(row)->remake.deleted != 0 && state_row_past(row)->remake.deleted < version);
}

/* ---- From a delete to its batch ---- */

void state_remake_put_back(struct state_row *row, uint64_t older)
{
    /* The database lacks the expiry by which the key has expired, so the delete cannot depend on it. A blind
     * SET does not know that the key has expired. */
    const struct row_remake *r = &state_row_past(row)->remake;
    if (r->deleted != 0 && r->expired_by_ms == 0 && (older & CHANGED_EXPIRY) != 0) {
        row->changed |= CHANGED_DELETED;
    }
    row->changed = changed_columns_join(older, row->changed);
    INVARIANT(((older & CHANGED_DELETES) == 0 || (row->changed & CHANGED_DELETES) != 0) &&
              "a delete is not forgotten");
}

void state_remake_written(struct state *s, struct state_row *row, uint64_t changed_columns)
{
    INVARIANT(state_entry_dirty(row->entry));
    bool blind = row->entry->has_value && (changed_columns & CHANGED_EXPIRED) != 0;
    if (s->level >= LEVEL_REMAKES && (blind || !row->entry->has_value)) {
        struct row_remake *r = &state_row_extend(s, row)->past.remake;
        r->deleted = row->entry->version;
        r->expired_by_ms = blind ? s->stamp_ms : 0;
        uint64_t older = row->changed;
        row->changed = changed_columns;
        state_remake_put_back(row, older);
    } else {
        row->changed = changed_columns_join(row->changed, changed_columns);
    }
    INVARIANT(state_row_past(row)->remake.deleted <= row->entry->version);
}

void state_remake_begun(struct state_row *row)
{
    INVARIANT(state_entry_batch(row->entry) != NULL && state_row_past(row)->remake.batched == 0);
    if (row->extra != NULL) {
        struct row_remake *r = &row->extra->past.remake;
        *r = (struct row_remake){.batched = r->deleted, .expired_by_ms = r->expired_by_ms};
    }
}

void state_remake_leave_batch(struct state_row *row)
{
    INVARIANT(state_row_past(row)->remake.deleted == 0 ||
              state_row_past(row)->remake.batched < state_row_past(row)->remake.deleted);
    if ((row->batched & (CHANGED_MADE | CHANGED_BARE)) != 0 &&
        state_row_past(row)->replaced_in == state_entry_batch(row->entry)->id) {
        state_row_clear_omitted(row);
    }
    state_remake_put_back(row, row->batched);
    row->batched = 0;
    if (row->extra != NULL) {
        struct row_remake *r = &row->extra->past.remake;
        *r = (struct row_remake){
            .deleted = r->deleted != 0 ? r->deleted : r->batched, .expired_by_ms = r->expired_by_ms};
    }
}

/* ---- Rounds ---- */

/* The delete or the write of a row in a batch. */
struct step {
    uint64_t version;
    struct state_row *row;
    uint32_t place;
    bool deletes;
};

static int compare_steps(const void *a, const void *b)
{
    const struct step *x = a, *y = b;
    if (x->version != y->version) {
        return x->version < y->version ? -1 : 1;
    }
    return x->place < y->place ? -1 : 1;
}

/* Is the delete of @row in its batch a soft one, which a write follows? */
static bool row_is_soft_remake(const struct state *s, const struct state_row *row)
{
    return row->entry->has_value && row->map->def->sql_deleted != NULL && s->level >= LEVEL_LAST_COPIES;
}

/* Fill @steps with those of @b, in the order of the log. Returns their number. */
static uint32_t list_steps(const struct state *s, const struct state_batch *b, struct step *steps)
{
    uint32_t n = 0;
    list_for_each (link, tmp, &b->places) {
        const struct state_entry *e = state_batch_entry(link);
        struct state_row *row = state_entry_row(e);
        if (row != NULL && row->last_copy != NULL) {
            steps[n] = (struct step){.version = state_row_version(row), .row = row, .place = n};
            n++;
        }
        if (row != NULL && (row->flags & PAST_DELETING) != 0) {
            uint64_t version = e->has_value ? state_row_past(row)->remake.batched : state_row_version(row);
            if (row_is_soft_remake(s, row)) {
                version = 0; /* no child hinders a soft delete, and all may need the insert */
            }
            steps[n] = (struct step){.version = version, .row = row, .place = n, .deletes = true};
            n++;
        }
        if (row != NULL && (row->flags & PAST_STORING) != 0) {
            steps[n] = (struct step){.version = state_row_version(row), .row = row, .place = n};
            n++;
        }
    }
    CHECK(n <= 2 * (size_t)b->rows);
    qsort(steps, n, sizeof *steps, compare_steps);
    return n;
}

static void raise_round(uint32_t *round, uint32_t to)
{
    *round = to > *round ? to : *round;
}

/* Raise the round of @child to those that its parents in the same batch have so far. */
static void follow_parents(struct state *s, struct state_row *child, struct buf *key)
{
    const struct state_entry *e = child->entry;
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(child->map, state_entry_key(e), value_bytes(state_entry_sent_value(e)), texts);
    for (size_t i = 0; i < child->map->def->n_references; i++) {
        const struct state_entry *parent =
            map_parent_key(child->map, i, texts, key) ? state_find(s, buf_bytes(key)) : NULL;
        if (parent != NULL && state_entry_row(parent) != NULL && parent->pin->batch == e->pin->batch) {
            raise_round(&state_row_extend(s, child)->past.remake.write_round,
                state_row_past(parent->pin->row)->remake.write_round);
        }
    }
}

static bool batch_has_remake(const struct state_batch *b)
{
    list_for_each (link, tmp, &b->places) {
        const struct state_row *row = state_entry_row(state_batch_entry(link));
        if (row != NULL && state_row_follows_delete(row)) {
            return true;
        }
    }
    return false;
}

void state_remake_assign_rounds(struct state *s, struct state_batch *b)
{
    if (!batch_has_remake(b)) {
        return;
    }
    struct step *steps = xmalloc(2 * (size_t)b->rows * sizeof *steps);
    struct buf key = {0};
    uint32_t n = list_steps(s, b, steps), children_round = 0, events_round[MAPS_MAX] = {0};
    for (uint32_t i = 0; i < n; i++) {
        struct state_row *row = steps[i].row;
        if (!steps[i].deletes && row->map->def->n_references == 0) {
            continue;
        }
        struct row_remake *r = &state_row_extend(s, row)->past.remake;
        if (steps[i].deletes && row_is_soft_remake(s, row)) {
            r->write_round = 1;
            /* The row may have moved away from a parent before its newest write. */
            raise_round(&children_round, row->map->def->n_references > 0 ? 1 : 0);
        } else if (steps[i].deletes) {
            r->delete_round = children_round;
            r->write_round = row->entry->has_value ? children_round + 1 : r->write_round;
        } else {
            follow_parents(s, row, &key);
            if (row->map->kind->appended) { /* events keep their order */
                raise_round(&r->write_round, events_round[row->map->index]);
                events_round[row->map->index] = r->write_round;
            }
            raise_round(&children_round, r->write_round);
        }
        INVARIANT(!steps[i].deletes || (row->entry->has_value ? r->delete_round < r->write_round
                                                              : r->write_round <= r->delete_round));
    }
    buf_deinit(&key);
    free(steps);
}
