/* The large values of a snapshot, by reference: see snapshot_draft.h. */
#include "node/state/snapshots/snapshot_draft.h"

#include <string.h>
#include <xxhash.h>

#include "proto/base/check.h"

struct draft_value {
    size_t offset; /* where the value belongs in the output, before any value is inserted */
    struct value *value;
};

static size_t draft_value_count(const struct snapshot_draft *draft)
{
    return draft->values.len / sizeof(struct draft_value);
}

static struct draft_value draft_value_at(const struct snapshot_draft *draft, size_t i)
{
    struct draft_value v;
    memcpy(&v, draft->values.data + i * sizeof v, sizeof v);
    return v;
}

void snapshot_draft_deinit(struct snapshot_draft *draft)
{
    for (size_t i = 0; i < draft_value_count(draft); i++) {
        value_unref(draft_value_at(draft, i).value);
    }
    buf_deinit(&draft->values);
}

void snapshot_draft_add_value(struct snapshot_draft *draft, const uint8_t *at, struct value *value)
{
    struct draft_value v = {(size_t)(at - draft->out->data), value_ref(value)};
    buf_append(&draft->values, &v, sizeof v);
    CHECK(!draft->values.failed);
    draft->value_bytes += value->len;
}

uint64_t snapshot_draft_hash(const struct snapshot_draft *draft)
{
    XXH3_state_t *hasher = XXH3_createState();
    CHECK(hasher != NULL);
    XXH3_64bits_reset(hasher);
    size_t done = 0;
    for (size_t i = 0; i < draft_value_count(draft); i++) {
        struct draft_value v = draft_value_at(draft, i);
        XXH3_64bits_update(hasher, draft->out->data + done, v.offset - done);
        XXH3_64bits_update(hasher, v.value->data, v.value->len);
        done = v.offset;
    }
    XXH3_64bits_update(hasher, draft->out->data + done, draft->out->len - done);
    uint64_t hash = XXH3_64bits_digest(hasher);
    XXH3_freeState(hasher);
    return hash;
}

void snapshot_draft_copy(const struct snapshot_draft *draft, uint8_t *to)
{
    size_t done = 0;
    for (size_t i = 0; i < draft_value_count(draft); i++) {
        struct draft_value v = draft_value_at(draft, i);
        memcpy(to, draft->out->data + done, v.offset - done);
        to += v.offset - done;
        memcpy(to, v.value->data, v.value->len);
        to += v.value->len;
        done = v.offset;
    }
    if (done < draft->out->len) {
        memcpy(to, draft->out->data + done, draft->out->len - done);
    }
}
