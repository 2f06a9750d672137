#include "node/group/requests/rows/revived_rows.h"

#include "proto/base/alloc.h"

bool lookup_may_hide_row(const struct map *map, const struct key_lookup *k)
{
    return map->def->sql_deleted != NULL && k->state == KEY_ABSENT &&
           (k->pending != NULL || !k->entry->absent || k->entry->type == ABSENCE_HIDDEN ||
               k->entry->type == ABSENCE_LAPSED);
}

bool lookup_shows_revived_copy(const struct key_lookup *k)
{
    return k->pending != NULL ? k->pending->revived : state_entry_is_revived(k->entry);
}

static bool field_is_kept(const struct map_field *field)
{
    return field->bit == 0 || field->merge->only_inserted;
}

void revived_row_keep_texts(const struct map *map, struct bytes key, struct bytes hidden, struct bytes *texts)
{
    struct bytes kept[MAP_FIELDS_MAX];
    map_split_value(map, key, hidden, kept);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        texts[i] = field_is_kept(&map->fields[i]) ? kept[i] : texts[i];
    }
}

struct value *revived_row_with_columns(
    const struct map *map, struct bytes key, const struct value *copy, struct bytes from)
{
    struct bytes texts[MAP_FIELDS_MAX];
    struct buf whole = {0};
    map_split_value(map, key, value_bytes(copy), texts);
    revived_row_keep_texts(map, key, from, texts);
    map_join_value(map, texts, &whole);
    const bool differs = whole.len <= LIMIT_VALUE_BYTES && !bytes_equal(buf_bytes(&whole), value_bytes(copy));
    struct value *value = differs ? value_create(buf_bytes(&whole)) : NULL;
    buf_deinit(&whole);
    return value;
}

static bool hidden_rows_are_full(const struct write_set *rows)
{
    return rows->value_bytes > LIMIT_TRANSACTION_WORK_BYTES;
}

static void write_take_kept_columns(struct transaction *t, struct transaction_write *w, struct bytes from)
{
    struct value *whole = revived_row_with_columns(transaction_map(t, w->key), w->key, w->value, from);
    if (whole != NULL) { /* an equal value must stay, because the command may have read it already */
        write_set_replace(&t->writes, w, whole, w->type);
    }
}

bool revived_row_complete(
    struct transaction *t, struct transaction_write *own, const struct key_lookup *k, bool was_absent)
{
    const struct map *map = transaction_map(t, own->key);
    const bool is_evicted = k->state != KEY_ABSENT && was_absent;
    if (own->value == NULL || own->blind || !(is_evicted || lookup_may_hide_row(map, k))) {
        return true;
    }
    struct request_progress *progress = &t->request->progress;
    if (progress->hidden_rows == NULL) {
        progress->hidden_rows = xmalloc(sizeof *progress->hidden_rows);
        write_set_init(progress->hidden_rows, t->context->config.hash_seed);
    }
    const struct transaction_write *hidden = write_set_find(progress->hidden_rows, own->key);
    if (hidden == NULL && hidden_rows_are_full(progress->hidden_rows)) {
        transaction_refuse_size(t, "the soft-deleted rows of the transaction have too many bytes",
            progress->hidden_rows->value_bytes, LIMIT_TRANSACTION_WORK_BYTES, "");
        return true;
    }
    if (hidden == NULL) {
        return false;
    }
    if (own->own_value.len == 0) {
        own->own_value = write_set_copy_key(&t->writes, value_bytes(own->value));
    }
    write_take_kept_columns(t, own, value_bytes(hidden->value));
    return true;
}

bool revived_names_have_kept_field(const struct map *map, const struct bytes *names, size_t n, size_t step)
{
    for (size_t i = 0; i < n; i++) {
        const struct map_field *field = map_find_field(map, names[i * step]);
        if (field != NULL && field >= map->fields + map->n_keys && field_is_kept(field)) {
            return true;
        }
    }
    return names == NULL;
}

void revived_rows_finish(struct transaction *t)
{
    for (uint32_t i = 0; t->request->progress.hidden_rows != NULL && i < t->writes.n; i++) {
        struct transaction_write *w = &t->writes.all[i];
        if (w->value != NULL && w->own_value.len > 0) {
            write_take_kept_columns(t, w, w->own_value);
        }
    }
}

static bool key_awaits_delete(const struct group_context *g, struct bytes key)
{
    const struct pending_write *w = overlay_find(&g->overlay, key);
    const struct state_entry *e = state_find(&g->state, key);
    return w != NULL ? w->value == NULL : e != NULL && state_entry_dirty(e) && !e->has_value;
}

void revived_rows_on_load(const struct group_context *g, const struct load *load)
{
    for (const struct list *it = load->waits.next; it != &load->waits; it = it->next) {
        struct write_set *rows =
            list_entry(it, const struct load_wait, of_load)->request->progress.hidden_rows;
        if (rows == NULL || hidden_rows_are_full(rows)) {
            continue;
        }
        const struct bytes hidden =
            load->row != NULL && key_awaits_delete(g, load->key) ? load->row->value : load->hidden_value;
        if (hidden.data != NULL) {
            write_set_put(rows, write_set_copy_key(rows, load->key), value_create(hidden), VALUE_HASH, 0);
        }
    }
}
