#include "node/group/database/reload.h"

#include "node/group/database/database_reads.h"
#include "node/group/requests/rows/revived_rows.h"
#include "node/state/rows/state_order.h"
#include "proto/base/check.h"
#include "proto/pb.h"

enum {
    RELOAD_EVERY_MS = 10,
    RELOADS_MAX = 2000, /* no reload starts while this many keys are loading: clients' misses come first */
    RELOAD_ENTRY_ROWS = 1000,
    FORGET_KEYS_MAX = 256,
};

void reloads_start(struct reloads *r)
{
    struct group_context *g = r->context;
    struct list *reloads = &g->state.reloads;
    if (!g->leader_ready || list_empty(reloads)) {
        return;
    }
    if (g->now_ms >= r->next_at_ms) {
        const struct list *last = reloads->prev, *link = NULL;
        r->next_at_ms = g->now_ms + RELOAD_EVERY_MS;
        for (int i = 0; i < RELOADS_MAX && g->loads.n < RELOADS_MAX && link != last; i++) {
            struct state_row *row = list_entry(list_pop_front(reloads), struct state_row, reload);
            link = &row->reload;
            /* The row stays in the list until its load has succeeded. Rows of a broken mapping leave it: the
             * repair of the mapping puts all of its rows back. */
            if (row->map->def->broken == NULL) {
                list_push_back(reloads, &row->reload);
            }
            if (!group_table_is_away(g, row->map)) {
                loads_start(&g->loads, state_entry_key(row->entry));
            }
        }
    }
    group_wake_at(g, r->next_at_ms);
}

void reload_reported_key(struct group_context *g, struct bytes key)
{
    const struct state_entry *e = g->leader_ready ? state_find(&g->state, key) : NULL;
    const struct state_row *row = state_entry_present(e) && e->maybe_changed ? state_entry_row(e) : NULL;
    if (row != NULL && row->map->insert_differs && row->map->kind->read_back && g->loads.n < RELOADS_MAX &&
        !group_table_is_away(g, row->map)) {
        loads_start(&g->loads, key);
    }
}

/* ---- Dirty copies ---- */

/* What the writes that a loaded row lacks do to it. */
struct unflushed {
    uint64_t changed_columns;
    uint64_t stale_fields; /* see state_row_stale_fields */
    bool hides_row;        /* some of the columns are stored already, and SQL may have changed them since */
    struct sums sums;
};

/* @row and @w are the key's dirty or retained row, and its newest pending write; each may be NULL. */
static void find_unflushed(const struct group_context *g, const struct state_row *row,
    const struct pending_write *w, uint64_t last_batch, struct unflushed *out)
{
    out->changed_columns = overlay_changed_columns(&g->overlay, w);
    out->hides_row = false;
    sums_init(&out->sums);
    bool applied_sums_count = overlay_add_pending_sums(&g->overlay, w, &out->sums);
    if (row == NULL) {
        return;
    }
    /* The load is usable, so no Flushed of the key has applied since it began. But the key's batch in flight
     * may have committed, and then inserts no row any more. */
    const struct state_batch *batch = state_entry_batch(row->entry);
    const bool has_batch = batch != NULL && batch->id <= last_batch;
    out->changed_columns |= row->changed | (row->batched & ~(has_batch ? CHANGED_MADE | CHANGED_BARE : 0));
    out->hides_row = has_batch && (row->batched & ~(CHANGED_MADE | CHANGED_BARE)) != 0;
    if (state_row_deletes_again(row)) {
        out->changed_columns |= CHANGED_DELETED; /* the database has gone back to a row that was deleted */
    }
    if (applied_sums_count) {
        struct sums due;
        state_row_due_sums(row, has_batch, &due);
        sums_add_earlier(&out->sums, &due);
    }
}

/* The own copy (state_own_copy.h) that @key will have once its pending writes have applied. The caller owns
 * its value, which is NULL if there is none. @row and @w are as above. */
static struct row_copy find_own_copy(const struct overlay *o, const struct map *map, struct bytes key,
    const struct state_row *row, const struct pending_write *w)
{
    const uint64_t applied = row != NULL ? row->changed | row->batched : 0;
    const struct pending_write *before_reload = NULL;
    bool precedes_reload = false;
    for (; w != NULL && w->value != NULL; w = overlay_older(o, w)) {
        before_reload = precedes_reload ? w : before_reload;
        precedes_reload = pending_write_is_reload(w);
    }
    if (w == NULL && row != NULL && row->own_copy != NULL) {
        return (struct row_copy){row->own_copy->expires_at_ms, value_ref(row->own_copy->value)};
    }
    if (w == NULL && row != NULL && precedes_reload && row->entry->has_value &&
        own_copy_is_needed(map, applied)) {
        const struct row_copy copy = {state_entry_expires_at_ms(row->entry), state_entry_value(row->entry)};
        return own_copy_make(map, key, copy, applied);
    }
    if (before_reload == NULL) {
        return (struct row_copy){0};
    }
    const struct row_copy copy = {before_reload->expires_at_ms, before_reload->value};
    return own_copy_make(map, key, copy, applied | overlay_changed_columns(o, before_reload));
}

/* Set @texts to the row that the flush will write to, if the load has found none: the row that it inserts, or
 * the one whose value is NULL. False: there will be no row. */
static bool find_unloaded_row(const struct map *map, const struct load *load, const struct unflushed *u,
    const struct bytes *ours, struct bytes *texts)
{
    bool is_null = load->null_row && ((u->changed_columns | u->sums.counters) & map->field_bits) != 0;
    for (uint32_t i = 0; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        const struct sum *sum = sums_find(&u->sums, field->bit);
        /* The copy includes the increments, also those of a column that is no counter any more. */
        bool counts = field->merge->adds || (sum != NULL && sum_adds(sum));
        /* As in the flush, a bound replaces the copy, which may have that of a write that missed the row. */
        bool from_copy = (u->changed_columns & CHANGED_MADE) != 0 && !counts && sum == NULL &&
                         !field_is_stale(field, u->stale_fields);
        if (i < map->n_keys || from_copy) {
            texts[i] = ours[i];
        } else if (is_null || (merge_compares(field->merge) && sum != NULL && !counts &&
                                  !sums_insert_default(&u->sums, field))) {
            texts[i] = bytes_of(NULL, 0);
        } else {
            texts[i] = field->initial;
        }
    }
    if (load->absence == ABSENCE_HIDDEN) {
        return (u->changed_columns & CHANGED_MADE) != 0;
    }
    return is_null || (u->changed_columns & (CHANGED_MADE | CHANGED_BARE)) != 0;
}

/* Before the other sums, which change the followed column. @is_new: the flush inserts the row. */
static void apply_following_sums(
    const struct map *map, const struct sums *sums, bool is_new, struct bytes *texts)
{
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        const struct sum *sum = field->followed != NULL ? sums_find(sums, field->bit) : NULL;
        if (sum != NULL && !(is_new && sums_insert_default(sums, field)) &&
            sum_wins(field, sum, texts[field->followed - map->fields])) {
            texts[i] = sum->text;
        }
    }
}

/* Merge the row of @load into the copy *@now. The columns that unflushed writes have changed keep their
 * values, and all others take those of the row. */
static void merge_row(
    const struct map *map, const struct load *load, const struct unflushed *u, struct transaction_value *now)
{
    const struct load_row *row = load->row;
    struct bytes ours[MAP_FIELDS_MAX], theirs[MAP_FIELDS_MAX];
    if (row == NULL && now->value == NULL) {
        return;
    }
    if (now->value != NULL) {
        map_split_value(map, load->key, value_bytes(now->value), ours);
    }
    if (row != NULL) {
        map_split_value(map, load->key, row->value, theirs);
    } else if (!find_unloaded_row(map, load, u, ours, theirs)) {
        value_unref(now->value);
        *now = (struct transaction_value){0};
        return;
    }
    if (now->value != NULL) {
        apply_following_sums(map, &u->sums, row == NULL && !load->null_row, theirs);
    }
    char rooms[MAP_WRITTEN_FIELDS_MAX][SUM_TEXT_BYTES];
    for (uint32_t i = 0, used = 0; now->value != NULL && i < map->n_fields; i++) {
        const struct sum *sum = sums_find(&u->sums, map->fields[i].bit);
        bool row_keeps_text = row != NULL && map->fields[i].merge->only_inserted;
        if ((u->changed_columns & map->fields[i].bit) != 0 && !row_keeps_text) {
            theirs[i] = ours[i];
        } else if (sum != NULL && sum->followed == 0) {
            theirs[i] = sum_apply(&map->fields[i], theirs[i], sum, rooms[used++]);
        }
    }
    if (row == NULL && load->hidden_value.data != NULL) {
        revived_row_keep_texts(map, load->key, load->hidden_value, theirs);
    }
    struct buf merged = {0};
    map_join_value(map, theirs, &merged);
    if (merged.len <= LIMIT_VALUE_BYTES) {
        if (row != NULL && (now->value == NULL || (u->changed_columns & CHANGED_EXPIRY) == 0)) {
            now->expires_at_ms = row->expires_at_ms;
        } else if (row == NULL && !load->null_row &&
                   (u->changed_columns & (CHANGED_MADE | CHANGED_EXPIRY)) == 0) {
            now->expires_at_ms = 0; /* it was that of the deleted row: WB.ADD inserts only what it names */
        }
        value_unref(now->value);
        now->value = value_create(buf_bytes(&merged));
        now->type = map->kind->row_type;
    }
    buf_deinit(&merged);
}

/* Writes with the @marks replace the row. Merge only the columns that a soft-deleted row keeps. */
static void merge_kept_columns(
    const struct map *map, const struct load *load, uint64_t marks, struct transaction_value *now)
{
    const struct bytes kept = load->row != NULL ? load->row->value : load->hidden_value;
    if (now->value == NULL || kept.data == NULL || (marks & CHANGED_UNCHECKED) != 0) {
        return;
    }
    struct value *merged = revived_row_with_columns(map, load->key, now->value, kept);
    if (merged != NULL) {
        value_unref(now->value);
        now->value = merged;
    }
}

static bool values_equal(const struct value *a, const struct value *b)
{
    return a == NULL || b == NULL ? a == b : bytes_equal(value_bytes(a), value_bytes(b));
}

/* Bring the row of @load into the key's newest pending write @w or, if that is NULL, into its dirty @row. */
static void reload_dirty(struct open_entry *entry, struct load *load, struct state_row *row,
    const struct pending_write *w, uint64_t last_batch)
{
    struct group_context *g = entry->context;
    struct transaction_value old = {.value = w != NULL ? w->value : state_entry_value(row->entry),
        .type = w != NULL ? w->type : row->entry->type,
        .expires_at_ms = w != NULL ? w->expires_at_ms : state_entry_expires_at_ms(row->entry)};
    struct transaction_value now = old;
    now.value = old.value != NULL ? value_ref(old.value) : NULL;
    struct unflushed unflushed;
    find_unflushed(g, row, w, last_batch, &unflushed);
    const struct map *map = maps_find(g->state.maps, load->key);
    const bool keeps_nulls = row != NULL && (overlay_changed_columns(&g->overlay, w) & CHANGED_MADE) == 0;
    const uint64_t nulls = keeps_nulls ? nulls_among(row->nulls, map->field_bits) : 0;
    unflushed.stale_fields = state_row_stale_fields(&g->state, map, row, unflushed.changed_columns | nulls);
    const struct row_copy own = find_own_copy(&g->overlay, map, load->key, row, w);
    if (load->row == NULL && own.value != NULL && own_copy_is_needed(map, unflushed.changed_columns)) {
        const struct row_copy inserted = own_copy_restore(
            map, load->key, own, (struct row_copy){old.expires_at_ms, old.value}, unflushed.changed_columns);
        value_unref(now.value);
        now.value = inserted.value;
        now.expires_at_ms = inserted.expires_at_ms;
    }
    value_unref(own.value);
    const bool blind = w != NULL ? w->blind : row->blind;
    /* A blind whole value deletes the row only if that has expired, and a load finds no such row. */
    const bool keeps_row = blind && map->keeps_columns && load->row != NULL &&
                           (unflushed.changed_columns & CHANGED_DELETES) == CHANGED_EXPIRED;
    if ((unflushed.changed_columns & (CHANGED_DELETES | CHANGED_UNCHECKED | CHANGED_NEW)) == 0) {
        merge_row(map, load, &unflushed, &now);
    } else if (g->state.level >= LEVEL_REVIVED_COPIES && (keeps_row || map_keeps_deleted_columns(map))) {
        merge_kept_columns(map, load, unflushed.changed_columns, &now);
    }
    if (blind && now.value == NULL && load->written) {
        return; /* load again: the row may have been inserted, and then added to, after it was looked for */
    }
    if (old.value != NULL && now.value == NULL && load->written && !load->confirms_delete) {
        /* The row may have been inserted before the newest write, so load it again. Writes wait meanwhile:
         * otherwise every load of a busy key would be in doubt, and a deleted row would stay readable. */
        load->confirms_delete = true;
        loads_restart(&g->loads, load);
        return;
    }
    if (blind && now.value == NULL && load->absence != ABSENCE_HIDDEN && state_row_may_wait(&g->state, map)) {
        if (w == NULL) {
            row->missing = true;
            list_remove(&row->reload);
            copy_ages_confirm(g, load);
        }
        return;
    }
    bool same = values_equal(old.value, now.value) && old.expires_at_ms == now.expires_at_ms;
    bool usable = (w == NULL || !w->blind) && (row == NULL || !row->needs_reload) &&
                  !(w != NULL ? w->revived : state_entry_is_revived(row->entry));
    size_t bytes = overlay_write_bytes(load->key.len, now.value != NULL ? now.value->len : 0);
    if (same && usable) {
        value_unref(now.value);
    } else if (open_entry_make_room(entry, (struct entry_need){.items = 1, .bytes = bytes})) {
        struct pending_write *merged =
            open_entry_add_write(entry, load->key, now.type, now.value, now.expires_at_ms, 0);
        if (load->row == NULL && now.value != NULL && g->state.level >= LEVEL_INSERTED_NULLS) {
            merged->changed_columns |= CHANGED_CLEARS;
        }
        refreshes_note_changed_member(g, load->key);
    } else {
        value_unref(now.value);
        return;
    }
    if (row != NULL) {
        list_remove(&row->reload);
    }
    refreshes_on_merged(g, load->key);
    if (!unflushed.hides_row) {
        copy_ages_confirm(g, load);
    }
}

/* ---- Retained copies ---- */

/* Propose @command, which replaces or removes the copies of the keys of @loads. Their requests wait until it
 * has applied, or fail if the log refuses it. */
static void propose_and_hold(
    struct request_queue *queue, Wblog__Entry *command, struct load *const *loads, uint32_t n)
{
    struct log_mark mark = {0};
    enum status status = group_propose(queue->context, command, LOG_ESSENTIAL, &mark);
    for (uint32_t i = 0; i < n; i++) {
        if (status == STATUS_OK) {
            loads[i]->held_for_index = mark.index;
            loads_hold(&queue->context->loads, loads[i]);
        } else {
            request_queue_fail_load(queue, loads[i], status, NULL);
        }
    }
}

/* A Reload that is being filled. */
struct reload_entry {
    struct request_queue *queue;
    Wblog__ReloadedRow rows[RELOAD_ENTRY_ROWS];
    struct load *loads[RELOAD_ENTRY_ROWS];
    uint32_t n;
    size_t bytes;
};

static void propose_reload(struct reload_entry *pending)
{
    Wblog__ReloadedRow *list[RELOAD_ENTRY_ROWS];
    for (uint32_t i = 0; i < pending->n; i++) {
        list[i] = &pending->rows[i];
    }
    Wblog__Reload reload = WBLOG__RELOAD__INIT;
    reload.n_rows = pending->n;
    reload.rows = list;
    if (pending->n > 0) {
        propose_and_hold(pending->queue, LOG_COMMAND(RELOAD, reload, &reload), pending->loads, pending->n);
    }
    pending->n = 0;
    pending->bytes = 0;
}

/* With soft deletes, a tombstone stands for a row that is marked as deleted, by DEL or by its expiry.
 * Others may remove that row, or change its expiry. */
static bool tombstone_may_mislead(const struct state_row *row, const struct load *load)
{
    const bool has_expired =
        state_row_has_expired_softly(row) || (row->kept & CHANGED_DELETES) == CHANGED_EXPIRED;
    const bool differs =
        (row->kept & CHANGED_DELETES) != 0 && (load->absence == ABSENCE_HIDDEN) == has_expired;
    return row->map->def->sql_deleted != NULL && (row->kept == 0 || differs);
}

static void reload_retained(struct state_entry *e, struct load *load, struct reload_entry *pending)
{
    INVARIANT(!state_entry_dirty(e) && overlay_find(&pending->queue->context->overlay, load->key) == NULL);
    const struct load_row *row = load->row;
    if (!e->has_value &&
        (load_found_null_value(load) || (row == NULL && tombstone_may_mislead(state_entry_row(e), load)))) {
        /* Have the retained delete (tombstone) forgotten. It cannot record whether the row exists, with a
         * NULL value or marked as deleted; the entry that the next load makes can. */
        e->maybe_changed = load->differs = true;
        load->old_version = e->version;
        return;
    }
    bool same = database_row_equals_entry(row, e);
    if (same && !state_entry_row(e)->needs_reload) {
        e->maybe_changed = false;
        list_remove(&state_entry_row(e)->reload);
        return;
    }
    size_t bytes = overlay_write_bytes(e->key_len, row != NULL ? row->value.len : 0);
    if (pending->n == RELOAD_ENTRY_ROWS || pending->bytes + bytes > LIMIT_VALUE_BYTES / 2) {
        propose_reload(pending);
    }
    Wblog__ReloadedRow *reloaded = &pending->rows[pending->n];
    wblog__reloaded_row__init(reloaded);
    reloaded->key = pb_borrow(load->key);
    reloaded->old_version = load->old_version = e->version;
    reloaded->version = same || row == NULL ? e->version : database_row_version(row);
    if (row != NULL) {
        reloaded->has_value = 1;
        reloaded->value = pb_borrow(row->value);
        reloaded->expires_at_ms = row->expires_at_ms;
    }
    e->maybe_changed = true; /* until the Reload applies, no write may build on this copy */
    load->reloads = true;
    pending->loads[pending->n++] = load;
    pending->bytes += bytes;
}

void reload_rows(struct open_entry *entry, struct load_batch *batch, uint64_t last_batch)
{
    struct group_context *g = entry->context;
    struct reload_entry pending; /* large, so it is not set to zero */
    pending.queue = entry->order->queue;
    pending.n = 0;
    pending.bytes = 0;
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        struct state_entry *e = state_find(&g->state, load->key);
        struct state_row *row = e != NULL ? state_entry_row(e) : NULL;
        const struct pending_write *w = overlay_find(&g->overlay, load->key);
        const bool completes_write = w != NULL && (w->blind || !load->dead);
        if (load->unusable || (row == NULL && !completes_write)) {
            continue;
        }
        if (w != NULL || state_entry_dirty(e)) {
            reload_dirty(entry, load, row, w, last_batch);
        } else if (!load->dead) {
            copy_ages_confirm(g, load);
            reload_retained(e, load, &pending);
        }
    }
    propose_reload(&pending);
}

/* ---- Retained copies that are removed ---- */

/* Propose that all replicas forget their retained copies of the keys of @loads, and hold the loads. */
static void propose_forget_retained(struct request_queue *queue, struct load *const *loads, uint32_t n)
{
    Wblog__ForgetKey keys[FORGET_KEYS_MAX], *list[FORGET_KEYS_MAX];
    for (uint32_t i = 0; i < n; i++) {
        wblog__forget_key__init(&keys[i]);
        keys[i].key = pb_borrow(loads[i]->key);
        keys[i].version = loads[i]->old_version;
        list[i] = &keys[i];
    }
    Wblog__Forget forget = WBLOG__FORGET__INIT;
    forget.n_keys = n;
    forget.keys = list;
    propose_and_hold(queue, LOG_COMMAND(FORGET, forget, &forget), loads, n);
}

void reload_forget_differing(struct request_queue *queue, struct load_batch *batch)
{
    struct load *loads[FORGET_KEYS_MAX];
    uint32_t n = 0;
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        if (load->differs && !load->dead) {
            loads[n++] = load;
        }
        if (n == FORGET_KEYS_MAX) {
            propose_forget_retained(queue, loads, n);
            n = 0;
        }
    }
    if (n > 0) {
        propose_forget_retained(queue, loads, n);
    }
}
