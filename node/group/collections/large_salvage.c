#include "node/group/collections/large_salvage.h"

#include <stdlib.h>

#include "node/group/requests/large_read.h"
#include "proto/base/alloc.h"

enum { STEP_BUCKETS = 512 };

struct large_salvage {
    struct large_head head;
    struct value *tree;
    bool has_anchor;
    uint32_t first, end;  /* the numbers of the buckets that are not read yet */
    struct bytes keys[2]; /* the head's, and that of the part for which this step waits */
    struct inner_key room;
};

struct large_salvage *large_salvage_create(struct bytes key, const struct state_entry *head)
{
    struct large_salvage *s = xcalloc(1, sizeof *s);
    s->keys[0] = key;
    if (large_head_decode(head->type, state_entry_value(head), &s->head)) {
        s->tree = value_create_empty_tree(s->head.type);
    } else {
        s->has_anchor = true;
    }
    return s;
}

void large_salvage_destroy(struct large_salvage *s)
{
    if (s != NULL) {
        value_unref(s->tree);
        free(s);
    }
}

static uint32_t first_bucket_of_step(const struct large_salvage *s)
{
    return s->end - s->first > STEP_BUCKETS ? s->end - STEP_BUCKETS : s->first;
}

void large_salvage_prepare(struct large_salvage *s, struct group_context *g, struct group_request *r)
{
    s->keys[1] = s->has_anchor ? inner_key_make(INNER_BUCKET, s->head.id, s->end - 1, &s->room)
                               : inner_key_make(INNER_ANCHOR, s->head.id, 0, &s->room);
    large_load_buckets(g, s->head.id, first_bucket_of_step(s), s->end);
    r->keys = s->keys;
    r->n = s->has_anchor && s->first == s->end ? 1 : 2;
}

static enum status salvage_anchor(struct large_salvage *s, struct transaction *t)
{
    struct transaction_value stored;
    struct large_anchor anchor;
    transaction_get(t, s->keys[1], &stored);
    if (stored.value == NULL || !large_anchor_decode(value_bytes(stored.value), &anchor) ||
        key_is_part(anchor.owner)) {
        return STATUS_CORRUPT;
    }
    s->has_anchor = true;
    s->first = anchor.first > 0 || s->head.type == VALUE_LIST ? anchor.first : 1;
    s->end = anchor.end;
    return STATUS_OK;
}

static void salvage_buckets(struct large_salvage *s, struct transaction *t)
{
    const uint32_t first = first_bucket_of_step(s);
    for (const struct value *bucket; s->end > first && large_read_bucket(t, &s->head, s->end - 1, &bucket);) {
        s->end--;
        if (bucket != NULL) {
            const struct large_head has_bucket = {.type = s->head.type, .first = s->end, .end = 2 * s->end};
            large_bucket_add_to(&has_bucket, s->end, bucket, s->tree);
        }
    }
}

enum status large_salvage_evaluate(struct large_salvage *s, struct transaction *t, uint64_t expires_at_ms)
{
    if (!s->has_anchor) {
        return salvage_anchor(s, t);
    }
    if (s->first < s->end) {
        salvage_buckets(s, t);
    } else if (value_count(s->tree) > 0) {
        transaction_put(t, s->keys[0], s->head.type, value_ref(s->tree), expires_at_ms);
    } else {
        return STATUS_CORRUPT;
    }
    return STATUS_OK;
}
