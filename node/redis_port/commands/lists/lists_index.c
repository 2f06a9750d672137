/* Commands that name the items of a list by their index: LLEN, LINDEX, LSET, LRANGE and LTRIM. A negative
 * index counts from the end. */
#include "node/redis_port/commands/lists/lists_internal.h"

void redis_llen(struct redis_call *c)
{
    struct container list;
    if (container_read(c, c->args[1], VALUE_LIST, &list)) {
        resp_integer(c->out, items_count(list.value));
    }
}

/* Find the item at @index. Returns false if there is none. */
static bool find_indexed_item(
    struct redis_call *c, const struct value *list, int64_t index, struct item_span *out)
{
    const int64_t count = items_count(list);
    if (index < -count || index >= count) {
        return false;
    }
    *out = items_find(c, list, (uint32_t)(index < 0 ? index + count : index), 1);
    return true;
}

void redis_lindex(struct redis_call *c)
{
    struct container list;
    int64_t index;
    struct item_span span;
    if (!container_read(c, c->args[1], VALUE_LIST, &list)) {
        return;
    }
    if (list.value == NULL) { /* Redis does not look at the index then */
        resp_null(c->out);
        return;
    }
    if (!redis_parse_argument(c->out, c->args[2], &index)) {
        return;
    }
    if (find_indexed_item(c, list.value, index, &span)) {
        resp_bulk(c->out, items_next(list.value, &span.from));
    } else {
        resp_null(c->out);
    }
}

void redis_lset(struct redis_call *c)
{
    struct container list;
    int64_t index;
    struct item_span span;
    if (!container_read(c, c->args[1], VALUE_LIST, &list)) {
        return;
    }
    if (list.value == NULL) {
        resp_error(c->out, "ERR no such key");
        return;
    }
    if (!redis_parse_argument(c->out, c->args[2], &index)) {
        return;
    }
    if (!find_indexed_item(c, list.value, index, &span)) {
        resp_error(c->out, "ERR index out of range");
    } else if (container_write(c, &list, items_replace(list.value, span, &c->args[3], 1))) {
        resp_simple(c->out, "OK");
    }
}

/* Read the list args[1], and find its items from the index args[2] to the index args[3]. Returns false after
 * replying with an error. */
static bool read_item_range(struct redis_call *c, struct container *list, struct item_span *span)
{
    int64_t first, last;
    if (!redis_parse_argument(c->out, c->args[2], &first) ||
        !redis_parse_argument(c->out, c->args[3], &last) ||
        !container_read(c, c->args[1], VALUE_LIST, list)) {
        return false;
    }
    const int64_t count = items_count(list->value);
    if (first < 0) {
        first = first < -count ? 0 : first + count;
    }
    if (last < 0) {
        last += count;
    } else if (last >= count) {
        last = count - 1;
    }
    *span = (struct item_span){0};
    if (first <= last) {
        *span = items_find(c, list->value, (uint32_t)first, (uint32_t)(last - first + 1));
    }
    return true;
}

void redis_lrange(struct redis_call *c)
{
    struct container list;
    struct item_span span;
    if (!read_item_range(c, &list, &span)) {
        return;
    }
    items_charge_handling(c, span.n);
    resp_array(c->out, span.n);
    for (size_t at = span.from; at < span.to;) {
        resp_bulk(c->out, items_next(list.value, &at));
    }
}

/* A list that loses no item is written too, because WATCH notices that in Redis. */
void redis_ltrim(struct redis_call *c)
{
    struct container list;
    struct item_span kept;
    if (!read_item_range(c, &list, &kept)) {
        return;
    }
    if (list.value != NULL) {
        struct bytes encoded = bytes_of(list.value->data + kept.from, kept.to - kept.from);
        bool whole = kept.n == items_count(list.value);
        container_write(c, &list, whole ? value_ref(list.value) : items_create(encoded, kept.n));
    }
    resp_simple(c->out, "OK");
}
