/* What the files of list commands share. A list is one flat value (see value_type.h), so finding an item
 * takes a walk from the first one, and each change makes a copy. Pure. */
#ifndef WB_NODE_REDIS_LISTS_INTERNAL_H
#define WB_NODE_REDIS_LISTS_INTERNAL_H

#include "node/redis_port/commands/sets/container.h"
#include "proto/base/varint.h"
#include "proto/fields.h"

/* In all functions, a @list that is NULL has no items. */
static inline uint32_t items_count(const struct value *list)
{
    return list != NULL ? fields_count(value_bytes(list)) : 0;
}

/* Return the item at the offset *@at of @list, and move *@at to the next item. The first item is at
 * FIELDS_HEADER_BYTES. This is several times faster than fields_next, because it trusts the encoding. */
static inline struct bytes items_next(const struct value *list, size_t *at)
{
    struct bytes rest = bytes_of(list->data + *at + 1, list->len - *at - 1);
    uint64_t len = list->data[*at];
    if (len >= 0x80) {
        rest = bytes_of(list->data + *at, list->len - *at);
        (void)varint_read(&rest, &len);
    }
    *at = (size_t)(rest.data - list->data) + len + 1; /* the 1 is the length of the field's empty value */
    return bytes_of(rest.data, len);
}

/* Consecutive items of a list, or with n 0 a place between two items. */
struct item_span {
    uint32_t n;
    size_t from, to; /* offsets in the value */
};

enum side { SIDE_LEFT, SIDE_RIGHT };

/* Count the work of adding or returning @n items, or of only walking over them. */
void items_charge_handling(struct redis_call *c, uint32_t n);
void items_charge_walk(struct redis_call *c, uint32_t n);
/* Find the @n items of @list from the index @first on. They must exist. */
struct item_span items_find(struct redis_call *c, const struct value *list, uint32_t first, uint32_t n);
/* Create a copy of @list that has the @n @items in place of @span. Returns NULL if no item is left. */
struct value *items_replace(
    const struct value *list, struct item_span span, const struct bytes *items, uint32_t n);
/* Create a copy of @list to whose @side the @n @items were added, one after the other. */
struct value *items_push(const struct value *list, enum side side, const struct bytes *items, uint32_t n);
/* Create a list of the @n items whose encoding is @encoded. Returns NULL if @n is 0. */
struct value *items_create(struct bytes encoded, uint32_t n);

#endif
