#include "node/group/database/reload.h"

#include "node/group/database/database_reads.h"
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

/* ---- Dirty copies ---- */

/* Merge @row (NULL: there is none) into the copy *@now. @changed_columns are the columns that unflushed
 * writes have changed: these keep their values, and all others take those of @row. */
static void merge_row(const struct map *map, struct bytes key, uint64_t changed_columns,
    const struct load_row *row, struct transaction_value *now)
{
    struct bytes ours[MAP_FIELDS_MAX], theirs[MAP_FIELDS_MAX];
    if ((changed_columns & (CHANGED_DELETED | CHANGED_EXPIRED | CHANGED_UNCHECKED | CHANGED_NEW)) != 0 ||
        (row == NULL && (changed_columns & CHANGED_MADE) != 0)) {
        return;
    }
    if (row == NULL) {
        value_unref(now->value);
        *now = (struct transaction_value){0};
        return;
    }
    map_split_value(map, key, row->value, theirs);
    if (now->value != NULL) {
        map_split_value(map, key, value_bytes(now->value), ours);
        for (uint32_t i = 0; i < map->n_fields; i++) {
            if ((changed_columns & map->fields[i].bit) != 0) {
                theirs[i] = ours[i];
            }
        }
    }
    struct buf merged = {0};
    map_join_value(map, theirs, &merged);
    if (merged.len <= LIMIT_VALUE_BYTES) {
        if (now->value == NULL || (changed_columns & CHANGED_EXPIRY) == 0) {
            now->expires_at_ms = row->expires_at_ms;
        }
        value_unref(now->value);
        now->value = value_create(buf_bytes(&merged));
        now->type = row->type;
    }
    buf_deinit(&merged);
}

static bool values_equal(const struct value *a, const struct value *b)
{
    return a == NULL || b == NULL ? a == b : bytes_equal(value_bytes(a), value_bytes(b));
}

static void reload_dirty(struct open_entry *entry, struct state_entry *e, const struct load *load)
{
    struct group_context *g = entry->context;
    struct bytes key = state_entry_key(e);
    const struct pending_write *w = overlay_find(&g->overlay, key);
    struct transaction_value old = {.value = w != NULL ? w->value : state_entry_value(e),
        .type = w != NULL ? w->type : e->type,
        .expires_at_ms = w != NULL ? w->expires_at_ms : state_entry_expires_at_ms(e)};
    struct transaction_value now = old;
    now.value = old.value != NULL ? value_ref(old.value) : NULL;
    const struct map *map = state_entry_row(e)->map;
    uint64_t changed_columns =
        state_entry_row(e)->changed | state_entry_row(e)->batched | overlay_changed_columns(&g->overlay, w);
    /* A row whose value is NULL does not delete the copy while a write of the value is still to be
     * flushed. */
    if (!load->null_row || (changed_columns & map->field_bits) == 0) {
        merge_row(map, key, changed_columns, load->row, &now);
    }
    bool same = values_equal(old.value, now.value) && old.expires_at_ms == now.expires_at_ms;
    size_t bytes = overlay_write_bytes(key.len, now.value != NULL ? now.value->len : 0);
    if (same && !state_entry_row(e)->needs_reload) {
        list_remove(&state_entry_row(e)->reload);
    } else if (open_entry_make_room(entry, (struct entry_need){.items = 1, .bytes = bytes})) {
        open_entry_add_write(entry, key, now.type, now.value, now.expires_at_ms, 0);
        list_remove(&state_entry_row(e)->reload);
        return;
    }
    value_unref(now.value);
}

/* ---- Retained copies ---- */

/* Propose @command, which replaces or removes the copies of the keys of @loads. Their requests wait until it
 * has applied, or fail if the log refuses it. */
static void propose_and_hold(
    struct request_queue *queue, Wblog__Entry *command, struct load *const *loads, uint32_t n)
{
    enum status status = group_propose(queue->context, command, LOG_ESSENTIAL, NULL);
    for (uint32_t i = 0; i < n; i++) {
        if (status == STATUS_OK) {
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

static void reload_retained(struct state_entry *e, struct load *load, struct reload_entry *pending)
{
    const struct load_row *row = load->row;
    if (load->null_row && !e->has_value) {
        /* Have the retained delete (tombstone) forgotten. It cannot record that the row exists with a NULL
         * value; the entry that the next load makes (state_put_absent) can. */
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

void reload_rows(struct open_entry *entry, struct load_batch *batch)
{
    struct group_context *g = entry->context;
    struct reload_entry pending; /* large, so it is not set to zero */
    pending.queue = entry->order->queue;
    pending.n = 0;
    pending.bytes = 0;
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        struct state_entry *e = state_find(&g->state, load->key);
        if (e == NULL || state_entry_row(e) == NULL || load->unusable) {
            continue;
        }
        if (state_entry_dirty(e) || overlay_find(&g->overlay, load->key) != NULL) {
            reload_dirty(entry, e, load);
        } else if (!load->dead) {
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
