#include "node/group/collections/large_salvage.h"

#include <stdlib.h>

#include "node/group/requests/large_read.h"
#include "proto/base/alloc.h"

enum { STEP_BUCKETS = 512 };

struct large_salvage {
    struct large_head head;
    struct value *tree;
    uint32_t next,
        end;          /* the numbers of the buckets that are not read yet; `end` is 0 before the anchor is */
    uint32_t n_parts; /* of this step */
    struct bytes keys[1 + STEP_BUCKETS];
    struct inner_key rooms[STEP_BUCKETS];
};

struct large_salvage *large_salvage_create(struct bytes key, const struct state_entry *head)
{
    struct large_salvage *s = xcalloc(1, sizeof *s);
    s->keys[0] = key;
    if (large_head_decode(head->type, state_entry_value(head), &s->head)) {
        s->tree = value_create_empty_tree(s->head.type);
    } else {
        s->next = s->end = 1;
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

void large_salvage_set_keys(struct large_salvage *s, struct group_request *r)
{
    const uint32_t left = s->end != 0 ? s->end - s->next : 1;
    s->n_parts = left < STEP_BUCKETS ? left : STEP_BUCKETS;
    for (uint32_t i = 0; i < s->n_parts; i++) {
        s->keys[1 + i] =
            inner_key_make(s->end != 0 ? INNER_BUCKET : INNER_ANCHOR, s->head.id, s->next + i, &s->rooms[i]);
    }
    r->keys = s->keys;
    r->n = 1 + s->n_parts;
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
    s->next = anchor.first > 0 || s->head.type == VALUE_LIST ? anchor.first : 1;
    s->end = anchor.end;
    return STATUS_OK;
}

static void salvage_bucket(struct large_salvage *s, struct transaction *t, struct bytes key)
{
    const uint32_t number = inner_key_number(key);
    const struct large_head has_bucket = {.type = s->head.type, .first = number, .end = 2 * number};
    struct transaction_value bucket;
    transaction_get(t, key, &bucket);
    if (bucket.value != NULL && bucket.type == s->head.type) {
        transaction_add_work(t, (uint64_t)value_count(bucket.value) * LARGE_CONVERSION_WORK_BYTES);
        large_bucket_add_to(&has_bucket, number, bucket.value, s->tree);
    }
    s->next = number + 1;
}

enum status large_salvage_evaluate(struct large_salvage *s, struct transaction *t, uint64_t expires_at_ms)
{
    if (s->n_parts == 0 && value_count(s->tree) == 0) {
        return STATUS_CORRUPT;
    }
    if (s->n_parts == 0) {
        transaction_put(t, s->keys[0], s->head.type, value_ref(s->tree), expires_at_ms);
    } else if (key_is_inner_of(s->keys[1], INNER_ANCHOR)) {
        return salvage_anchor(s, t);
    }
    for (uint32_t i = 0; i < s->n_parts; i++) {
        salvage_bucket(s, t, s->keys[1 + i]);
    }
    return STATUS_OK;
}
