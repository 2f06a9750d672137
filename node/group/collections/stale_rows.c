#include "node/group/collections/stale_rows.h"

#include <stdlib.h>

#include "proto/base/alloc.h"

enum {
    STALE_BYTES_MAX = 32 << 20,
    /* A row that is loaded by key costs as much as this many in a page. So if more than this part of a copy
     * is stale, and more than a few rows, the copy is loaded again. */
    ROW_COST = 10,
    STALE_ROWS_FEW = 1000,
};

static uint32_t copy_count_members(const struct copy *c)
{
    if (c->map->def->collection != VALUE_HASH || c->value == NULL) {
        return set_count(c->value);
    }
    return fields_count(value_bytes(c->value));
}

void stale_rows_init(struct stale_rows *rows, struct copies *copies)
{
    *rows = (struct stale_rows){.copies = copies};
    list_init(&rows->due);
    list_init(&rows->waiting);
    list_init(&rows->later);
}

void stale_rows_remove(struct stale_rows *rows, struct stale_row *row)
{
    rows->bytes -= sizeof *row + row->key.len;
    hash_table_remove(&rows->by_key, &row->in_table);
    list_remove(&row->link);
    free(row);
}

static void stale_rows_clear(struct stale_rows *rows)
{
    list_splice_back(&rows->due, &rows->waiting);
    list_splice_back(&rows->due, &rows->later);
    list_for_each (it, next, &rows->due) {
        stale_rows_remove(rows, list_entry(it, struct stale_row, link));
    }
}

void stale_rows_deinit(struct stale_rows *rows)
{
    stale_rows_clear(rows);
    hash_table_deinit(&rows->by_key);
}

static struct stale_row *stale_rows_find(const struct stale_rows *rows, struct bytes key)
{
    uint64_t hash = bytes_hash(key, rows->copies->hash_seed);
    for (struct hash_link *l = hash_table_first(&rows->by_key, hash); l != NULL; l = hash_table_next(l)) {
        struct stale_row *row = list_entry(l, struct stale_row, in_table);
        if (bytes_equal(row->key, key)) {
            return row;
        }
    }
    return NULL;
}

void stale_rows_wake(struct stale_rows *rows, struct bytes key)
{
    struct stale_row *row = rows->bytes > 0 ? stale_rows_find(rows, key) : NULL;
    if (row != NULL) {
        list_remove(&row->link);
        list_push_front(&rows->due, &row->link);
    }
}

static void stale_rows_insert(
    struct stale_rows *rows, const struct maps *maps, struct bytes key, bool by_others)
{
    struct bytes member;
    struct copy *c = copies_find_of_row(rows->copies, maps, key, &member);
    if (c == NULL) {
        return;
    }
    if (stale_rows_find(rows, key) != NULL) {
        stale_rows_wake(rows, key);
        return;
    }
    if (rows->bytes > STALE_BYTES_MAX) {
        copies_drop_all(rows->copies);
        stale_rows_clear(rows);
        return;
    }
    if (by_others && c->state == COPY_READY &&
        ++c->stale > STALE_ROWS_FEW + copy_count_members(c) / ROW_COST) {
        copy_drop(rows->copies, c);
        return;
    }
    struct stale_row *row = xmalloc(sizeof *row + key.len);
    row->key = bytes_of(memcpy(row->key_data, key.data, key.len), key.len);
    rows->bytes += sizeof *row + key.len;
    hash_table_insert(&rows->by_key, &row->in_table, bytes_hash(key, rows->copies->hash_seed));
    list_push_back(&rows->due, &row->link);
}

void stale_rows_add(struct stale_rows *rows, const struct maps *maps, struct bytes key)
{
    stale_rows_insert(rows, maps, key, false);
}

void stale_rows_add_notified(struct stale_rows *rows, const struct maps *maps, struct bytes key)
{
    stale_rows_insert(rows, maps, key, true);
}
