#include "node/group/requests/rows/deleted_parents.h"

static bool write_deletes_parent(const struct transaction *t, const struct transaction_write *w)
{
    const struct map *map = w != NULL && w->value == NULL && w->put ? transaction_map(t, w->key) : NULL;
    return map != NULL && map_starts_cascades(map);
}

/* Does @t free a unique value of the row that it deletes by @w, for a new parent of that row's children? The
 * new parent would be refused, and the children would be deleted. */
static bool delete_hides_hand_over(const struct transaction *t, const struct transaction_write *w)
{
    const struct map *map = transaction_map(t, w->key);
    if (!t->request->progress.moves || w->made || (w->changed_columns & map->unique_bits) == 0) {
        return false;
    }
    for (const struct transaction_write *other = t->writes.all; other < t->writes.all + t->writes.n;
        other++) {
        if (other->value != NULL && transaction_map(t, other->key) == map) {
            return true;
        }
    }
    return false;
}

static bool write_makes_first_row(struct transaction *t, const struct transaction_write *w)
{
    const struct key_lookup *k = transaction_lookup(t, w->key);
    return (w->changed_columns & (CHANGED_MADE | CHANGED_DELETES)) == CHANGED_MADE &&
           k->state == KEY_ABSENT && k->pending == NULL && state_entry_row(k->entry) == NULL;
}

/* Does @child refer to a parent that is never inserted, so that it would miss the cascade? */
static bool child_misses_cascade(
    struct transaction *t, const struct transaction_write *child, struct buf *key)
{
    const struct map *map = child->value != NULL ? transaction_map(t, child->key) : NULL;
    if (map == NULL || !map->def->cascades) {
        return false;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(map, child->key, value_bytes(child->value), texts);
    for (size_t i = 0; i < map->def->n_references; i++) {
        const struct transaction_write *parent =
            map_parent_key(map, i, texts, key) ? write_set_find(&t->writes, buf_bytes(key)) : NULL;
        if (write_deletes_parent(t, parent) && transaction_lookup(t, parent->key)->state == KEY_ABSENT &&
            !state_orphan_can_be_given_up(map, i, write_makes_first_row(t, child))) {
            return true;
        }
    }
    return false;
}

static bool refuse_transaction(struct transaction *t, const char *what, struct bytes parent)
{
    group_explain_refusal(t->request,
        "a transaction cannot %s a row of %s, write children, and delete that row: "
        "send the delete after the transaction",
        what, transaction_map(t, parent)->def->sql_table);
    request_finish(t->request, STATUS_INVALID, NULL);
    return true;
}

bool deleted_parents_refuse(struct transaction *t)
{
    bool deletes_parent = false, refused = false;
    for (const struct transaction_write *w = t->writes.all; w < t->writes.all + t->writes.n; w++) {
        if (write_deletes_parent(t, w) && delete_hides_hand_over(t, w)) {
            return refuse_transaction(t, "change a unique column of", w->key);
        }
        deletes_parent = deletes_parent || write_deletes_parent(t, w);
    }
    struct buf parent = {0};
    for (uint32_t i = 0; deletes_parent && !refused && i < t->writes.n; i++) {
        refused = child_misses_cascade(t, &t->writes.all[i], &parent) &&
                  refuse_transaction(t, "create", buf_bytes(&parent));
    }
    buf_deinit(&parent);
    return refused;
}
