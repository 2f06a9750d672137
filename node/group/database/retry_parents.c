/* Finds the parents for which a row of the quarantine waits. */
#include <stdlib.h>
#include <string.h>

#include "node/group/database/retry_plan.h"
#include "proto/base/alloc.h"

/* Longer cycles of references are not noticed, and wait like rows whose parent never arrives. */
enum { CYCLE_ROWS_MAX = 8 };

struct bytes retry_parent_key(const struct parent *p)
{
    return bytes_of(p->key, p->key_len);
}

struct list *retry_parent_bucket(const struct quarantine_retries *rs, struct bytes key)
{
    return &rs->plan->parents[bytes_hash(key, rs->context->config.random_seed) % PARENT_BUCKETS];
}

const struct state_entry *retry_missing_parent(const struct retry *r)
{
    for (const struct parent *p = r->parents; p != NULL; p = p->next) {
        const struct state_entry *e = list_empty(&p->link) ? NULL : state_find(p->state, retry_parent_key(p));
        if (e != NULL && state_entry_is_to_be_inserted(e)) {
            const struct retry *other = retry_of(state_entry_quarantine(e));
            if (other == NULL || !other->chosen) {
                return e;
            }
        }
    }
    return NULL;
}

void retry_check_parents(struct retry *r)
{
    const struct state_entry *parent = retry_missing_parent(r), *e = parent;
    for (int i = 1; i < CYCLE_ROWS_MAX && e != NULL && e != r->q->entry; i++) {
        const struct retry *ancestor = retry_of(state_entry_quarantine(e));
        e = ancestor == NULL ? NULL : retry_missing_parent(ancestor);
    }
    r->in_cycle = e == r->q->entry;
    r->waits = parent != NULL && !r->in_cycle;
}

void retry_free_parents(struct retry *r)
{
    while (r->parents != NULL) {
        struct parent *p = r->parents;
        r->parents = p->next;
        list_remove(&p->link);
        free(p);
    }
}

static void retry_add_parent(struct quarantine_retries *rs, struct retry *r, struct bytes key)
{
    /* A group that this node does not hold is empty, so its rows count as parents that may be missing. */
    const struct group_context *owner = group_of_key(rs->context, key);
    const struct state_entry *e = state_find(&owner->state, key);
    if (e == r->q->entry || (state_entry_present(e) && !state_entry_is_to_be_inserted(e))) {
        return;
    }
    struct parent *p = xmalloc(sizeof *p + key.len);
    *p = (struct parent){.next = r->parents, .child = r, .state = &owner->state, .key_len = key.len};
    memcpy(p->key, key.data, key.len);
    list_push_back(retry_parent_bucket(rs, key), &p->link);
    r->parents = p;
}

bool quarantine_is_orphan(const struct state_quarantine *q)
{
    return state_entry_row(q->entry) != NULL && strcmp(q->sqlstate, SQLSTATE_ORPHAN) == 0;
}

void retry_find_parents(struct quarantine_retries *rs, struct retry *r)
{
    const struct state_entry *e = r->q->entry;
    if (!quarantine_is_orphan(r->q) || state_entry_sent_value(e) == NULL ||
        (e->has_value && e->type != state_entry_row(e)->map->kind->row_type)) {
        return;
    }
    const struct map *map = state_entry_row(e)->map;
    struct bytes texts[MAP_FIELDS_MAX];
    struct buf key = {0};
    bool references = false;
    map_split_value(map, state_entry_key(e), value_bytes(state_entry_sent_value(e)), texts);
    for (size_t i = 0; i < map->def->n_references; i++) {
        if (map_parent_key(map, i, texts, &key)) {
            references = true;
            retry_add_parent(rs, r, buf_bytes(&key));
        }
    }
    buf_deinit(&key);
    /* All parents exist by now. They were flushed during the row's first attempt, or the search for bad rows
     * gave up before it tried this row. So the row is retried at once. */
    if (references && r->parents == NULL && r->q->attempts == 1) {
        r->woken = true;
    }
}
