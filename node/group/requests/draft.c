/* Drafts. A function that takes longer than a turn pauses its request, and works on a draft meanwhile. This
 * is optimistic concurrency: a draft locks nothing, and remembers what it has read. Its writes are committed
 * (adopted) only if none of those values has changed. The result is then the same as if the function had run
 * in one step. */
#include <stdlib.h>

#include "node/group/requests/queue/request_order.h"
#include "node/group/requests/transaction_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

struct draft {
    struct transaction t;
    struct write_set reads;
    uint32_t maps_changes;   /* group_context.maps_changes when the draft began */
    uint32_t row_waits;      /* likewise, of its request */
    uint64_t switching_maps; /* of other mappings, the draft has not noted whether it goes by their copies */
};

enum status transaction_pause(struct transaction *t)
{
    t->paused = true;
    return STATUS_AGAIN;
}

struct transaction *transaction_draft_create(struct group_request *r)
{
    CHECK(request_has_open_keys(r));
    struct draft *d = xmalloc(sizeof *d);
    transaction_begin(&d->t, r);
    write_set_init(&d->reads, d->t.context->config.hash_seed);
    d->t.reads = &d->reads;
    d->maps_changes = d->t.context->maps_changes;
    d->row_waits = r->progress.row_waits;
    d->switching_maps = copy_ages_switching_maps(d->t.context);
    return &d->t;
}

void transaction_draft_destroy(struct transaction *draft)
{
    if (draft != NULL) {
        transaction_deinit(draft);
        write_set_deinit(draft->reads);
        free(list_entry(draft, struct draft, t));
    }
}

bool transaction_draft_lacks_rows(struct transaction *draft)
{
    const struct group_request *r = draft->request;
    for (uint32_t i = 0; i < r->n; i++) {
        const struct transaction_write *read = write_set_find(draft->reads, r->keys[i]);
        if (read == NULL || read->row_state != ROW_UNKNOWN) {
            continue;
        }
        const struct key_lookup *k = transaction_lookup(draft, read->key);
        if (!key_must_load(k) || !request_order_key_is_ready(draft->context, r, i, k)) {
            return true;
        }
    }
    return draft->lacks_keys;
}

/* Does @t see the key of @read as the draft saw it? */
static bool draft_read_holds(struct transaction *t, const struct transaction_write *read)
{
    struct transaction_value now;
    if (!read->is_copy) {
        transaction_get(t, read->key, &now);
    } else if (transaction_find_copy(t, read->key, &now) == read->blind) {
        return false;
    }
    if (now.value == NULL || read->value == NULL) {
        return now.value == read->value && transaction_row_state(t, read->key) == read->row_state;
    }
    if (now.type != read->type || now.expires_at_ms != read->expires_at_ms) {
        return false;
    }
    return now.value == read->value || (!value_is_tree(now.value) && !value_is_tree(read->value) &&
                                           bytes_equal(value_bytes(now.value), value_bytes(read->value)));
}

bool transaction_adopt(struct transaction *t, const struct transaction *draft)
{
    const struct draft *d = list_entry((uintptr_t)draft, struct draft, t);
    if (d->maps_changes != t->context->maps_changes || d->row_waits != t->request->progress.row_waits ||
        (copy_ages_switching_maps(t->context) & ~d->switching_maps) != 0 || draft->lacks_keys) {
        return false;
    }
    for (uint32_t i = 0; i < d->reads.n; i++) {
        if (!draft_read_holds(t, &d->reads.all[i])) {
            return false;
        }
    }
    for (uint32_t i = 0; i < draft->writes.n; i++) {
        const struct transaction_write *from = &draft->writes.all[i];
        struct value *value = from->value != NULL ? value_ref(from->value) : NULL;
        struct bytes key = from->key;
        const struct map *map = transaction_map(t, key);
        if (map != NULL && !map_allows(map, MAP_USE_VALUE)) {
            key = write_set_copy_key(&t->writes, key); /* it is not one of the request's keys */
        }
        struct transaction_write *to = write_set_put(&t->writes, key, value, from->type, from->expires_at_ms);
        to->partial = from->partial;
        to->put = from->put;
        to->made = from->made;
        to->revives = from->revives;
        to->pinned = from->pinned;
        to->blind = from->blind;
        to->counted = from->counted;
        to->changed_columns = from->changed_columns;
        to->omitted = from->omitted;
        if (from->own_value.len > 0) {
            to->own_value = write_set_copy_key(&t->writes, from->own_value);
        }
        sums_join(&to->sums, from->sums, &t->writes.arena);
    }
    for (const struct transaction_write *w = draft->collections.all;
        w < draft->collections.all + draft->collections.n; w++) {
        write_set_put(&t->collections, w->key, w->value != NULL ? value_ref(w->value) : NULL, w->type, 0);
    }
    t->has_trees = draft->has_trees;
    t->refused = draft->refused;
    t->too_big = draft->too_big;
    t->unread_table = draft->unread_table;
    return true;
}
