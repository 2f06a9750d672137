/* Brings rows of mapped tables back into copies that are replicated, when PostgreSQL stores a row otherwise
 * than it was sent: a converted text, a default, a trigger's work, columns that others wrote.
 *
 *   a retained copy   is replaced by a Reload in the log; requests for it wait meanwhile
 *   a dirty copy      gets the columns that no unflushed write has named, by a write that names nothing
 *
 * Without the second, a key that is written all the time would never show what others change. */
#include "node/group/group_internal.h"
#include "proto/pb.h"

enum {
    RELOAD_EVERY_MS = 10,
    RELOADS_MAX = 2000, /* above that many loads, clients' misses come first */
    RELOAD_ENTRY_ROWS = 1000,
};

void group_start_reloads(struct group *g)
{
    struct list *reloads = &g->state.reloads;
    if (!g->leader_ready || list_empty(reloads)) {
        return;
    }
    if (g->now_ms >= g->tables.reload_at_ms) {
        const struct list *last = reloads->prev, *link = NULL;
        g->tables.reload_at_ms = g->now_ms + RELOAD_EVERY_MS;
        for (int i = 0; i < RELOADS_MAX && g->loads.n < RELOADS_MAX && link != last; i++) {
            struct state_row *row = list_entry(list_pop_front(reloads), struct state_row, reload);
            link = &row->reload;
            if (row->map->def->broken == NULL) {       /* a repair restates all rows */
                list_push_back(reloads, &row->reload); /* until its load has succeeded */
            }
            if (!group_table_is_away(g, row->map)) {
                loads_start(&g->loads, state_entry_key(row->entry));
            }
        }
    }
    group_wake_at(g, g->tables.reload_at_ms);
}

/* Above the versions of the log. It changes whenever a client could see that the row has. */
uint64_t group_row_version(const struct load_row *row)
{
    return row->version != 0 ? row->version
                             : UINT64_C(1) << 62 | bytes_hash(row->value, row->expires_at_ms) >> 2;
}

/* ---- Dirty copies ---- */

/* Replace in *@now what @named leaves open by the content of @row (NULL: there is none). */
static void merge_row(const struct map *map, struct bytes key, uint64_t named, const struct load_row *row,
    struct transaction_value *now)
{
    struct bytes ours[MAP_FIELDS_MAX], theirs[MAP_FIELDS_MAX];
    if ((named & (NAMED_DELETED | NAMED_EXPIRED | NAMED_UNCHECKED | NAMED_NEW)) != 0 ||
        (row == NULL && (named & NAMED_MADE) != 0)) {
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
            theirs[i] = (named & map->fields[i].bit) != 0 ? ours[i] : theirs[i];
        }
    }
    struct buf merged = {0};
    map_join_value(map, theirs, &merged);
    if (merged.len <= LIMIT_VALUE_BYTES) {
        if (now->value == NULL || (named & NAMED_EXPIRY) == 0) {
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

static void reload_dirty(struct group *g, struct state_entry *e, const struct load *load)
{
    struct bytes key = state_entry_key(e);
    const struct pending_write *w = overlay_find(&g->overlay, key);
    struct transaction_value old = {.value = w != NULL ? w->value : state_entry_value(e),
        .type = w != NULL ? w->type : e->type,
        .expires_at_ms = w != NULL ? w->expires_at_ms : state_entry_expires_at_ms(e)};
    struct transaction_value now = old;
    now.value = old.value != NULL ? value_ref(old.value) : NULL;
    const struct map *map = state_entry_row(e)->map;
    uint64_t named =
        state_entry_row(e)->changed | state_entry_row(e)->batched | overlay_named(&g->overlay, w);
    if (!load->null_row || (named & map->field_bits) == 0) { /* else the row still waits for its value */
        merge_row(map, key, named, load->row, &now);
    }
    bool same = values_equal(old.value, now.value) && old.expires_at_ms == now.expires_at_ms;
    if (same && !state_entry_row(e)->restated) {
        list_remove(&state_entry_row(e)->reload);
    } else if (group_make_room(g, overlay_write_bytes(key.len, now.value != NULL ? now.value->len : 0), 1)) {
        overlay_add(&g->overlay, key, now.type, now.value, now.expires_at_ms, 0);
        loads_key_written(&g->loads, key);
        list_remove(&state_entry_row(e)->reload);
        return;
    }
    value_unref(now.value);
}

/* ---- Retained copies ---- */

struct reload_entry {
    Wblog__ReloadedRow rows[RELOAD_ENTRY_ROWS];
    struct load *loads[RELOAD_ENTRY_ROWS];
    uint32_t n;
    size_t bytes;
};

static void propose_reload(struct group *g, struct reload_entry *pending)
{
    Wblog__ReloadedRow *list[RELOAD_ENTRY_ROWS];
    for (uint32_t i = 0; i < pending->n; i++) {
        list[i] = &pending->rows[i];
    }
    Wblog__Reload reload = WBLOG__RELOAD__INIT;
    reload.n_rows = pending->n;
    reload.rows = list;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_RELOAD;
    entry.reload = &reload;
    uint64_t index;
    if (pending->n > 0) {
        group_hold_loads(g, pending->loads, pending->n, group_propose_entry(g, &entry, 0, true, &index));
    }
    pending->n = 0;
    pending->bytes = 0;
}

static void reload_retained(
    struct group *g, struct state_entry *e, struct load *load, struct reload_entry *pending)
{
    const struct load_row *row = load->row;
    if (load->null_row && !e->has_value) { /* only an absence can say so: the tombstone is forgotten */
        e->maybe_changed = load->differs = true;
        load->old_version = e->version;
        return;
    }
    bool same = group_entry_equals_row(e, row);
    if (same && !state_entry_row(e)->restated) {
        e->maybe_changed = false;
        list_remove(&state_entry_row(e)->reload);
        return;
    }
    size_t bytes = overlay_write_bytes(e->key_len, row != NULL ? row->value.len : 0);
    if (pending->n == RELOAD_ENTRY_ROWS || pending->bytes + bytes > LIMIT_VALUE_BYTES / 2) {
        propose_reload(g, pending);
    }
    Wblog__ReloadedRow *reloaded = &pending->rows[pending->n];
    wblog__reloaded_row__init(reloaded);
    reloaded->key = pb_borrow(load->key);
    reloaded->old_version = load->old_version = e->version;
    reloaded->version = same || row == NULL ? e->version : group_row_version(row);
    if (row != NULL) {
        reloaded->has_value = 1;
        reloaded->value = pb_borrow(row->value);
        reloaded->expires_at_ms = row->expires_at_ms;
    }
    e->maybe_changed = true; /* no write may build on it now, whatever becomes of the database */
    load->reloads = true;
    pending->loads[pending->n++] = load;
    pending->bytes += bytes;
}

void group_reload_rows(struct group *g, struct load_batch *batch)
{
    struct reload_entry pending;
    pending.n = 0;
    pending.bytes = 0;
    list_for_each (it, next, &batch->loads) {
        struct load *load = list_entry(it, struct load, link);
        struct state_entry *e = state_find(&g->state, load->key);
        if (e == NULL || state_entry_row(e) == NULL || load->unusable) {
            continue;
        }
        if (state_entry_dirty(e) || overlay_find(&g->overlay, load->key) != NULL) {
            reload_dirty(g, e, load);
        } else if (!load->dead) {
            reload_retained(g, e, load, &pending);
        }
    }
    propose_reload(g, &pending);
}

void group_apply_reload(struct group *g, const Wblog__Reload *reload)
{
    for (size_t i = 0; i < reload->n_rows; i++) {
        const Wblog__ReloadedRow *row = reload->rows[i];
        state_apply_reload(&g->state, pb_bytes(row->key), row->old_version,
            row->has_value ? value_create(pb_bytes(row->value)) : NULL, row->version, row->expires_at_ms);
        loads_key_written(&g->loads, pb_bytes(row->key));
    }
}
