/* Finds and replaces items in the flat form of a list. */
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/lists/lists_internal.h"
#include "proto/base/alloc.h"

void items_charge_handling(struct redis_call *c, uint32_t n)
{
    enum { ITEM_WORK_BYTES = 64 };
    transaction_add_work(c->t, (uint64_t)n * ITEM_WORK_BYTES);
}

void items_charge_walk(struct redis_call *c, uint32_t n)
{
    enum { STEP_WORK_BYTES = 16 }; /* see transaction_work */
    transaction_add_work(c->t, (uint64_t)n * STEP_WORK_BYTES);
}

/* Return the offset of the item @index, which is not before the item @known at the offset @at. */
static size_t offset_of_item(
    struct redis_call *c, const struct value *list, uint32_t index, uint32_t known, size_t at)
{
    if (list != NULL && index == items_count(list)) {
        return list->len;
    }
    for (uint32_t i = known; list != NULL && i < index; i++) {
        items_next(list, &at);
    }
    items_charge_walk(c, index - known);
    return at;
}

struct item_span items_find(struct redis_call *c, const struct value *list, uint32_t first, uint32_t n)
{
    size_t from = offset_of_item(c, list, first, 0, FIELDS_HEADER_BYTES);
    return (struct item_span){.n = n, .from = from, .to = offset_of_item(c, list, first + n, first, from)};
}

/* Encode the @n @items into new memory, which the caller frees, and set *@len. */
static uint8_t *encode_items(const struct bytes *items, uint32_t n, bool reversed, size_t *len)
{
    *len = 0;
    for (uint32_t i = 0; i < n; i++) {
        *len += varint_size(items[i].len) + items[i].len + 1;
    }
    uint8_t *encoded = xmalloc(*len + 1), *at = encoded;
    for (uint32_t i = 0; i < n; i++) {
        const struct bytes item = items[reversed ? n - 1 - i : i];
        at = varint_write(at, item.len);
        if (item.len > 0) {
            memcpy(at, item.data, item.len);
        }
        at += item.len;
        *at++ = 0;
    }
    return encoded;
}

static struct value *splice_items(
    const struct value *list, struct item_span span, const struct bytes *items, uint32_t n, bool reversed)
{
    const uint32_t count = items_count(list) - span.n + n;
    if (count == 0) {
        return NULL;
    }
    uint8_t header[FIELDS_HEADER_BYTES];
    store_le32(header, count);
    size_t len;
    uint8_t *encoded = encode_items(items, n, reversed, &len);
    const struct splice splices[] = {
        {.at = 0, .removed = sizeof header, .inserted = bytes_of(header, sizeof header)},
        {.at = span.from, .removed = span.to - span.from, .inserted = bytes_of(encoded, len)},
    };
    struct bytes old = list != NULL ? value_bytes(list) : bytes_of(header, sizeof header);
    struct value *changed = value_create_spliced(old, splices, 2);
    free(encoded);
    return changed;
}

struct value *items_replace(
    const struct value *list, struct item_span span, const struct bytes *items, uint32_t n)
{
    return splice_items(list, span, items, n, false);
}

struct value *items_push(const struct value *list, enum side side, const struct bytes *items, uint32_t n)
{
    const size_t at = side == SIDE_RIGHT && list != NULL ? list->len : FIELDS_HEADER_BYTES;
    return splice_items(list, (struct item_span){.from = at, .to = at}, items, n, side == SIDE_LEFT);
}

struct value *items_create(struct bytes encoded, uint32_t n)
{
    uint8_t header[FIELDS_HEADER_BYTES];
    store_le32(header, n);
    return n > 0 ? value_create_joined(bytes_of(header, sizeof header), encoded) : NULL;
}
