#include "node/state/state_collections.h"

#include <stdlib.h>

#include "node/state/state_table.h"
#include "proto/base/alloc.h"

/* The rows of all collections whose keys have one hash. Never empty. */
struct sibling_rows {
    struct hash_link in_table; /* of state.collections */
    struct list link;          /* in state.sibling_rows */
    struct list rows;          /* of state_row.siblings */
};

static struct sibling_rows *siblings_find(const struct state *s, uint64_t hash)
{
    struct hash_link *found = hash_table_first(&s->collections, hash);
    return found != NULL ? list_entry(found, struct sibling_rows, in_table) : NULL;
}

static bool row_collection(const struct state_row *row, struct bytes *key)
{
    struct bytes member;
    return map_split_member_key(row->map, state_entry_key(row->entry), key, &member);
}

void state_collection_add_row(struct state *s, struct state_row *row)
{
    struct bytes key;
    if (!row_collection(row, &key)) {
        return;
    }
    uint64_t hash = bytes_hash(key, s->table->seed);
    struct sibling_rows *siblings = siblings_find(s, hash);
    if (siblings == NULL) {
        siblings = xmalloc(sizeof *siblings);
        list_init(&siblings->rows);
        list_push_back(&s->sibling_rows, &siblings->link);
        hash_table_insert(&s->collections, &siblings->in_table, hash);
    }
    list_push_back(&siblings->rows, &row->siblings);
}

void state_collection_remove_row(struct state *s, struct state_row *row)
{
    if (list_empty(&row->siblings)) {
        return;
    }
    struct list *next = row->siblings.next;
    list_remove(&row->siblings);
    if (list_empty(next)) { /* only the head is left */
        struct sibling_rows *siblings = list_entry(next, struct sibling_rows, rows);
        hash_table_remove(&s->collections, &siblings->in_table);
        list_remove(&siblings->link);
        free(siblings);
    }
}

void state_collections_free_all(struct state *s)
{
    list_for_each (it, next, &s->sibling_rows) {
        free(list_entry(it, struct sibling_rows, link));
    }
    hash_table_deinit(&s->collections);
}

void state_collection_visit(const struct state *s, struct bytes key,
    void (*visit)(void *data, const struct state_entry *e), void *data)
{
    struct sibling_rows *siblings = siblings_find(s, bytes_hash(key, s->table->seed));
    if (siblings == NULL) {
        return;
    }
    list_for_each (it, next, &siblings->rows) {
        const struct state_row *row = list_entry(it, struct state_row, siblings);
        struct bytes collection;
        if (state_entry_dirty(row->entry) && row_collection(row, &collection) &&
            bytes_equal(collection, key)) {
            visit(data, row->entry);
        }
    }
}
