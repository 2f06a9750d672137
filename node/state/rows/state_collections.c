#include "node/state/rows/state_collections.h"

#include <stdlib.h>

#include "node/state/state_internal.h"
#include "node/state/state_table.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* The rows of all collections whose keys have one hash. Never empty. */
struct sibling_rows {
    struct hash_link in_table; /* of state.collections */
    struct list link;          /* in state.sibling_rows */
    struct list rows;          /* of row_extra.siblings; a walk moves each row from the front to the back */
    uint64_t n;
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
    INVARIANT(state_row_extra(row)->siblings_of == NULL);
    struct bytes key;
    if (!row_collection(row, &key)) {
        return;
    }
    uint64_t hash = bytes_hash(key, s->table->seed);
    struct sibling_rows *siblings = siblings_find(s, hash);
    if (siblings == NULL) {
        siblings = xmalloc(sizeof *siblings);
        siblings->n = 0;
        list_init(&siblings->rows);
        list_push_back(&s->sibling_rows, &siblings->link);
        hash_table_insert(&s->collections, &siblings->in_table, hash);
    }
    struct row_extra *extra = state_row_extend(s, row);
    list_push_back(&siblings->rows, &extra->siblings);
    extra->siblings_of = siblings;
    siblings->n++;
}

void state_collection_remove_row(struct state *s, struct state_row *row)
{
    struct sibling_rows *siblings = state_row_extra(row)->siblings_of;
    if (siblings == NULL) {
        return;
    }
    list_remove(&row->extra->siblings);
    row->extra->siblings_of = NULL;
    if (--siblings->n == 0) {
        INVARIANT(list_empty(&siblings->rows));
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

uint64_t state_collection_steps(const struct state *s, struct bytes key)
{
    const struct sibling_rows *siblings = siblings_find(s, bytes_hash(key, s->table->seed));
    return siblings != NULL ? siblings->n : 0;
}

void state_collection_visit(struct state *s, struct bytes key, uint64_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data)
{
    struct sibling_rows *siblings = siblings_find(s, bytes_hash(key, s->table->seed));
    for (uint64_t i = 0; siblings != NULL && i < steps && i < siblings->n; i++) {
        struct state_row *row = list_entry(list_pop_front(&siblings->rows), struct row_extra, siblings)->row;
        list_push_back(&siblings->rows, &row->extra->siblings);
        struct bytes collection;
        if (state_entry_dirty(row->entry) && row_collection(row, &collection) &&
            bytes_equal(collection, key)) {
            visit(data, row->entry);
        }
    }
}
