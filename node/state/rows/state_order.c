/* Records what each flush does to a mapped row (struct row_past), and decides from that record which rows
 * must wait after a rewind. state_order.h has the rules and the terms "rewrite" and "redelete". */
#include "node/state/rows/state_order.h"

#include "node/state/state_internal.h"
#include "proto/base/check.h"

/* Deletes stop waiting for a rewrite once the database has refused it this often, and this much time has
 * passed since the rewind. */
enum { REFUSED_ATTEMPTS = 4, REFUSED_AFTER_MS = 10000 };

bool state_order_matters(const struct state *s)
{
    bool starts = false, fears = false;
    for (uint32_t i = 0; s->level >= LEVEL_DELETE_ORDER && i < maps_count(s->maps); i++) {
        const struct map *map = &s->maps->all[i];
        if (map_starts_cascades(map)) {
            starts = true;
        }
        if (map->def->cascades && map->def->writes) {
            fears = true;
        }
    }
    return starts && fears;
}

bool state_row_deletes_again(const struct state_row *row)
{
    return (row->flags & PAST_DELETE_AGAIN) != 0 && row->entry->has_value && map_deletes_rows(row->map) &&
           row->map->def->creates;
}

/* A key with a newer delete is no redelete: it takes its place in the order as that delete. */
static bool row_is_redelete(const struct state_row *row)
{
    return state_row_deletes_again(row) && !state_row_follows_delete(row);
}

bool state_entry_fears_cascade(const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    return row != NULL && row->map->def->cascades &&
           (e->has_value || (row->last_copy != NULL && row->map->def->sql_deleted != NULL));
}

bool state_entry_may_move(const struct state_entry *e)
{
    if (!state_entry_fears_cascade(e) || e->pin->row->map->cascaded_bits == 0) {
        return false;
    }
    const struct state_row *row = e->pin->row;
    /* A row that is replaced or undeleted gets all of its columns anew. */
    const uint64_t resets = CHANGED_DELETES | (row->map->def->sql_deleted != NULL ? CHANGED_MADE : 0);
    return ((row->changed | row->batched) & (row->map->cascaded_bits | resets)) != 0;
}

bool state_entry_starts_cascade(const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    return row != NULL && (row->flags & PAST_DELETING) != 0 && !row_is_redelete(row) &&
           map_starts_cascades(row->map);
}

bool state_entry_sends_nothing(const struct state *s, const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    return s->level >= LEVEL_DELETE_ORDER && row != NULL &&
           (row->flags & (PAST_STORING | PAST_DELETING)) == 0;
}

bool state_entry_keeps_its_record(const struct state *s, const struct state_entry *e)
{
    return s->level >= LEVEL_STORED_ROWS && state_entry_sends_nothing(s, e) && e->pin->row->batched == 0 &&
           state_entry_flushed(e) != NULL && !state_entry_queued(e);
}

/* ---- The past of a row ---- */

static void row_unlist(struct state_row *row)
{
    if (row->extra != NULL) {
        list_remove(&row->extra->undone);
    }
}

void state_order_list(struct state *s, struct state_row *row)
{
    row_unlist(row);
    if ((row->flags & PAST_AWAITED) != 0) {
        struct list *list =
            (row->flags & PAST_DELETE_AGAIN) != 0 ? &s->rewinds.redeletes : &s->rewinds.rewrites;
        list_push_back(list, &state_row_extend(s, row)->undone);
    }
}

void state_order_forget(struct state_row *row)
{
    row->flags = row->flushed_in = row->nulls = 0;
    if (row->extra != NULL) {
        row->extra->past = (struct row_past){0};
    }
    row_unlist(row);
}

/* An unconditional write or delete after a flushed delete goes to whatever row has the key. So that row
 * counts as the current life, also if the key's earlier life has begun with CHANGED_NEW. */
static void past_adopt_for_unconditional_write(struct state *s, struct state_row *row, uint64_t batch)
{
    const bool is_unconditional = (row->changed & (CHANGED_MADE | CHANGED_BARE | CHANGED_DELETED)) != 0 &&
                                  (row->changed & CHANGED_NEW) == 0;
    if (s->level >= LEVEL_UNCONDITIONAL_LIVES && is_unconditional && (row->flags & PAST_EXCLUSIVE) != 0 &&
        (row->batched & CHANGED_NEW) == 0) {
        row_lives_adopt(&state_row_extend(s, row)->past.lives, &s->timeline, batch);
    }
}

void state_order_written(struct state *s, struct state_row *row, uint64_t changed_columns)
{
    INVARIANT(state_entry_dirty(row->entry));
    if (s->level < LEVEL_DELETE_ORDER) {
        return;
    }
    row->flags |= PAST_WRITTEN;
    if ((changed_columns & CHANGED_NEW) != 0) {
        row->flags |= PAST_EXCLUSIVE;
    }
    past_adopt_for_unconditional_write(s, row, s->flush.last_batch);
    row->flags &= ~(uint64_t)(PAST_EXPIRED | PAST_EXPIRY_RETURNED);
    if (row->extra != NULL) {
        row->extra->past.expired_in = 0;
    }
    if (s->level >= LEVEL_SOFT_EXPIRIES && map_expires_softly(row->map) && !row->entry->has_value &&
        (changed_columns & CHANGED_DELETES) == CHANGED_EXPIRED) {
        row->flags |= PAST_EXPIRED;
    }
}

void state_order_begun(struct state *s, struct state_row *row, uint64_t changed_columns)
{
    INVARIANT(state_entry_batch(row->entry) != NULL && row->changed == 0);
    uint64_t *flags = &row->flags;
    if (s->level < LEVEL_DELETE_ORDER) {
        return;
    }
    *flags &= ~(uint64_t)(PAST_DELETING | PAST_STORING | PAST_ENDING);
    if ((changed_columns & CHANGED_DELETES) != 0) {
        *flags |= PAST_DELETING;
    }
    if (row->entry->has_value && changed_columns != 0) {
        *flags |= PAST_STORING;
    }
    if (!row->entry->has_value && (row->batched & CHANGED_DELETES) != 0) {
        *flags |= PAST_ENDING;
    }
    INVARIANT((changed_columns != 0) == ((*flags & (PAST_STORING | PAST_DELETING)) != 0));
}

/* The time of the writes in @round (state_remake.h) of the batch that was flushed last. */
static uint64_t round_us(const struct state *s, uint32_t round)
{
    return s->flush.database_clock_us + 2 * (uint64_t)round;
}

/* Record what the batch of @row leaves in the database. */
static void past_record_batch(struct state *s, struct state_row *row)
{
    if (row->extra == NULL && (row->batched & CHANGED_NEW) == 0 && (row->flags & PAST_ENDING) == 0) {
        return; /* the key has had only its current life, which goes on */
    }
    struct row_past *past = &state_row_extend(s, row)->past;
    uint64_t batch = row->entry->pin->batch->id;
    if (past->lives.n == 0 && (row->batched & CHANGED_NEW) != 0) {
        row_lives_add(&past->lives, &s->timeline, 0, LIFE_NONE);
    }
    bool remade = past->remake.batched != 0 && past->remake.expired_by_ms == 0;
    bool ends = (row->flags & PAST_ENDING) != 0 || remade;
    if (ends && s->level >= LEVEL_REMAKES && (row->flags & PAST_EXCLUSIVE) == 0 &&
        (row->batched & (CHANGED_DELETED | CHANGED_NEW)) == CHANGED_DELETED) {
        row_lives_adopt(&past->lives, &s->timeline, batch);
        if (s->level >= LEVEL_UNSEEN_LIVES) {
            row_lives_adopt_abandoned(&past->lives, &s->timeline, batch);
        }
    }
    if (ends && row_lives_end(&past->lives)) {
        /* Add 1, so that the delete counts as later than the writes of its round. */
        past->deleted_us = round_us(s, past->remake.delete_round) + 1;
    }
    if ((row->flags & PAST_STORING) != 0) {
        row_lives_add(&past->lives, &s->timeline, batch, LIFE_CURRENT);
    } else if ((row->flags & PAST_ENDING) != 0 && (row->flags & PAST_DELETING) != 0) {
        row_lives_add(&past->lives, &s->timeline, batch, LIFE_NONE);
    }
    INVARIANT(
        (row->flags & PAST_STORING) == 0 || row_lives_at(&past->lives, &s->timeline, batch) == LIFE_CURRENT);
    INVARIANT(
        (row->flags & PAST_ENDING) == 0 || row_lives_at(&past->lives, &s->timeline, batch) != LIFE_CURRENT);
}

void state_order_flushed(struct state *s, struct state_row *row)
{
    INVARIANT((row->flags & PAST_STORING) == 0 || (row->flags & PAST_ENDING) == 0);
    const struct state_pin *pin = row->entry->pin;
    if (s->level < LEVEL_DELETE_ORDER) {
        return;
    }
    past_record_batch(s, row);
    past_adopt_for_unconditional_write(s, row, pin->batch->id);
    if ((row->flags & PAST_EXPIRED) != 0 && state_row_past(row)->expired_in == 0 && row->last_copy != NULL &&
        (row->changed & CHANGED_DELETES) == 0) {
        state_row_extend(s, row)->past.expired_in = pin->batch->id;
    }
    if (!state_entry_keeps_its_record(s, row->entry)) {
        row->flushed_in = s->level >= LEVEL_STORED_ROWS ? pin->batch->id : 0;
    }
    if ((row->flags & PAST_WRITTEN) != 0 && row->map->def->cascades) {
        struct row_past *past = &state_row_extend(s, row)->past;
        past->previous_in = pin->flushed != NULL ? pin->flushed->id : 0;
        if ((row->flags & PAST_AWAITED) != 0) {
            past->previous_in = pin->batch->id; /* two flushes in one: the undone write, and a new one */
        }
        past->flushed_us = round_us(s, past->remake.write_round);
        past->since_us = 0;
    }
    row->flags &= PAST_EXCLUSIVE | PAST_WRITTEN | PAST_DELETE_ABORTED | PAST_EXPIRED | PAST_EXPIRY_RETURNED |
                  PAST_COMMANDED;
    if (row->changed == 0 && !state_row_has_open_addition(row)) {
        row->flags &= ~(uint64_t)(PAST_WRITTEN | PAST_COMMANDED);
    }
    row_unlist(row);
}

void state_order_trimmed(struct state_row *row)
{
    if ((row->flags & (PAST_AWAITED | PAST_DELETE_AGAIN)) != 0) {
        return;
    }
    row->flushed_in = 0;
    if (row->extra != NULL) {
        struct row_past *past = &row->extra->past;
        *past = (struct row_past){.remake = past->remake,
            .made_ms = past->made_ms,
            .replaced_in = past->replaced_in,
            .omitted = past->omitted,
            .unnamed = past->unnamed};
    }
}

void state_order_refused(struct state *s, struct state_row *row)
{
    INVARIANT(state_entry_quarantine(row->entry) != NULL);
    if (!state_row_is_awaited(row) || row->entry->pin->quarantine->attempts < REFUSED_ATTEMPTS ||
        s->stamp_ms < s->rewinds.stamp_ms + REFUSED_AFTER_MS) {
        return;
    }
    row->flags &= ~(uint64_t)PAST_AWAITED;
    row_unlist(row);
    if (row->entry->has_value) {
        state_count_lost(s, 1, LOSS_ORDER);
    }
}

/* Decide how @row is written to a database whose last batch is @batch. If the database has the key's current
 * life (row_lives.h), update the row. If it has an earlier life, delete that row first. If it may have no row
 * of ours, and the key is PAST_EXCLUSIVE, insert without touching another program's row. */
static void past_choose_write(struct state *s, struct state_row *row, uint64_t batch)
{
    const struct row_past *past = state_row_past(row);
    enum row_life life = row_lives_at(&past->lives, &s->timeline, batch);
    bool exclusive = (row->flags & PAST_EXCLUSIVE) != 0;
    row->flags &= ~(uint64_t)PAST_DELETE_AGAIN;
    /* The delete of a life that the database lacks is repeated, because that life may have begun with a row
     * of another program. And if the delete cascades, a child of that life is refused, and counted, instead
     * of joining the current life unnoticed. */
    bool repeats = s->level >= (map_starts_cascades(row->map) ? LEVEL_REMAKES : LEVEL_UNSEEN_LIVES);
    if (life == LIFE_NONE && !exclusive && repeats &&
        row_lives_ended_after(&past->lives, &s->timeline, batch)) {
        life = LIFE_EARLIER;
    }
    if (life == LIFE_CURRENT) {
        row->changed &= ~CHANGED_NEW;
    } else if (life == LIFE_EARLIER || (life == LIFE_FORGOTTEN && !exclusive)) {
        row->changed &= ~CHANGED_NEW;
        row->flags |= PAST_DELETE_AGAIN;
        if (!row->entry->has_value && (row->changed & CHANGED_EXPIRED) == 0) {
            row->changed |= CHANGED_DELETED;
        }
    } else if (exclusive) {
        row->changed |= CHANGED_NEW;
        if (life == LIFE_FORGOTTEN && (row->flags & PAST_DOUBTFUL) == 0) {
            row->flags |= PAST_DOUBTFUL;
            state_count_lost(s, 1, LOSS_ORDER);
        }
    }
    INVARIANT(((row->flags & PAST_DELETE_AGAIN) == 0 || (row->changed & CHANGED_NEW) == 0) &&
              "CHANGED_NEW would cancel the delete");
}

void state_order_rewound(struct state *s, struct state_row *row, uint64_t batch, bool undone)
{
    INVARIANT(state_entry_batch(row->entry) == NULL && row->batched == 0);
    if (s->level < LEVEL_DELETE_ORDER) {
        return;
    }
    if (state_row_past(row)->lives.n > 0) {
        past_choose_write(s, row, batch);
    }
    if (state_row_past(row)->replaced_in != 0 &&
        !timeline_has(&s->timeline, batch, state_row_past(row)->replaced_in)) {
        state_row_clear_omitted(row);
    }
    if (state_row_past(row)->expired_in != 0 && state_row_past(row)->expired_in <= batch &&
        !timeline_has(&s->timeline, s->flush.last_batch, batch)) {
        row->flags |= PAST_EXPIRY_RETURNED;
    }
    /* A row that an earlier rewind has undone, and that was not flushed since, still counts as undone. */
    if ((row->flags & (PAST_DELETE_AGAIN | PAST_AWAITED)) != 0) {
        undone = true;
    }
    if (undone && state_order_matters(s) && (row->map->def->cascades || row->map->def->deletes_cascade)) {
        if (row->map->def->cascades || (row->flags & PAST_DELETE_AGAIN) != 0) {
            row->flags |= PAST_AWAITED;
        }
        if (row->entry->pin->quarantine != NULL) {
            row->entry->pin->quarantine->attempts = 1; /* retry it soon: other rows may wait for it */
        }
        struct row_past *past = &state_row_extend(s, row)->past;
        if (past->previous_in > batch || past->flushed_us == 0) {
            past->since_us = 1; /* the time of its earliest undone flush is not known: assume the earliest */
        } else if (past->since_us == 0) {
            past->since_us = past->flushed_us;
        }
    }
    state_order_list(s, row);
}

void state_order_aborted(const struct state *s, struct state_row *row)
{
    if (s->level >= LEVEL_ABORTED_DELETES && (row->flags & PAST_DELETING) != 0 &&
        ((row->flags & PAST_EXCLUSIVE) != 0 || row->map->def->key_has_sequence)) {
        row->flags |= PAST_DELETE_ABORTED;
    }
}

/* If the aborted batch has deleted the row, the application may have inserted its own since. */
void state_order_returned(struct state *s, struct state_row *row)
{
    if ((row->flags & PAST_DELETE_ABORTED) != 0) {
        row->flags |= PAST_EXCLUSIVE | PAST_DOUBTFUL;
        row_lives_add(
            &state_row_extend(s, row)->past.lives, &s->timeline, s->flush.last_batch, LIFE_FORGOTTEN);
        past_choose_write(s, row, s->flush.last_batch);
        state_order_list(s, row);
    }
}

/* ---- The order ---- */

static bool row_is_cascading_redelete(const struct state_row *row)
{
    return row_is_redelete(row) && map_starts_cascades(row->map);
}

static void lower(uint64_t *us, uint64_t to)
{
    *us = to < *us ? to : *us;
}

static void order_add_row(const struct state_row *row, struct state_order *order)
{
    INVARIANT((row->flags & PAST_AWAITED) != 0 && state_entry_dirty(row->entry));
    if (row_is_cascading_redelete(row)) {
        lower(&order->redeletes_us, state_row_past(row)->deleted_us);
    }
    if (state_entry_fears_cascade(row->entry) && !state_row_follows_delete(row)) {
        lower(&order->rewrites_us,
            row_is_cascading_redelete(row) ? state_row_past(row)->deleted_us : state_row_past(row)->since_us);
    }
}

void state_order_add(const struct state *s, bool exact, struct state_order *order)
{
    list_for_each (link, tmp, &s->rewinds.redeletes) {
        order_add_row(list_entry(link, struct row_extra, undone)->row, order);
    }
    list_for_each (link, tmp, &s->rewinds.rewrites) {
        if (!exact && order->rewrites_us != UINT64_MAX) {
            break;
        }
        order_add_row(list_entry(link, struct row_extra, undone)->row, order);
    }
}

/* Must @row, to which a delete could cascade, wait for the earliest redelete? @redeletes_us is the time of
 * that redelete's first delete. Also count the row in state.lost.rows if it was flushed both before and after
 * that delete. */
static bool write_waits(struct state *s, struct state_row *row, uint64_t redeletes_us)
{
    const struct row_past *past = state_row_past(row);
    bool awaited = state_row_is_awaited(row);
    uint64_t last_us = awaited && (row->flags & PAST_WRITTEN) == 0 ? past->flushed_us : UINT64_MAX - 1;
    if (redeletes_us != 0 && last_us < redeletes_us) {
        return false;
    }
    if (awaited && past->since_us < redeletes_us) {
        row->extra->past.since_us = last_us; /* the redelete need not wait for it any more */
        state_count_lost(s, 1, LOSS_ORDER);
    }
    return true;
}

static bool row_waits(struct state *s, struct state_entry *e, const void *data)
{
    const struct state_order *order = data;
    struct state_row *row = state_entry_row(e);
    if (row != NULL && row_is_cascading_redelete(row)) {
        return order->rewrites_us < state_row_past(row)->deleted_us ||
               order->redeletes_us < state_row_past(row)->deleted_us;
    }
    if (state_entry_starts_cascade(e) && order->rewrites_us != UINT64_MAX) {
        return true;
    }
    return state_entry_fears_cascade(e) && write_waits(s, row, order->redeletes_us);
}

static void untie_cascading_deletes(struct state *s, const struct state_batch *b)
{
    list_for_each (link, tmp, &b->places) {
        struct state_entry *e = state_batch_entry(link);
        if (state_entry_starts_cascade(e)) {
            state_before_change(s, e);
            e->tied_batched = false;
        }
    }
}

void state_apply_order(struct state *s, struct state_batch *b, const struct state_order *order)
{
    if (order->rewrites_us == ORDER_DELETES_WAIT_ALONE) {
        untie_cascading_deletes(s, b);
    }
    state_aside_hold_early_deletes(s, b);
    bool pending = order->rewrites_us != UINT64_MAX || order->redeletes_us != UINT64_MAX;
    if ((pending || s->aside.n > 0) &&
        (state_order_matters(s) || (s->maps != NULL && s->maps->any_appends))) {
        state_aside_select(s, b, row_waits, order, true);
    }
}
