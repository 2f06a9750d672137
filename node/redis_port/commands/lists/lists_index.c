/* Commands that name the items of a list by their index: LLEN, LINDEX, LSET, LRANGE and LTRIM. A negative
 * index counts from the end. */
#include "node/redis_port/commands/lists/lists_internal.h"

void redis_llen(struct redis_call *c)
{
    container_reply_count(c, VALUE_LIST);
}

/* Find the item at @index. Returns false if there is none. */
static bool find_indexed_item(
    struct redis_call *c, const struct value *list, int64_t index, struct value_cursor *out)
{
    const int64_t count = value_count(list);
    if (index < -count || index >= count) {
        return false;
    }
    items_seek(c, list, (uint32_t)(index < 0 ? index + count : index), out);
    return true;
}

void redis_lindex(struct redis_call *c)
{
    struct container list;
    int64_t index;
    struct value_cursor place;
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
    if (find_indexed_item(c, list.value, index, &place)) {
        resp_bulk(c->out, value_next(&place).name);
    } else {
        resp_null(c->out);
    }
}

void redis_lset(struct redis_call *c)
{
    struct container list;
    int64_t index;
    struct value_cursor place;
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
    if (!find_indexed_item(c, list.value, index, &place)) {
        resp_error(c->out, "ERR index out of range");
    } else {
        container_write(c, &list, list_replace(&place, 1, &c->args[3], 1, false));
        resp_simple(c->out, "OK");
    }
}

/* Read the list args[1], and find its *@n items from the index args[2] to the index args[3]. Returns false
 * after replying with an error. */
static bool read_item_range(
    struct redis_call *c, struct container *list, struct value_cursor *place, uint32_t *n)
{
    int64_t first, last;
    if (!redis_parse_argument(c->out, c->args[2], &first) ||
        !redis_parse_argument(c->out, c->args[3], &last) ||
        !container_read(c, c->args[1], VALUE_LIST, list)) {
        return false;
    }
    const int64_t count = value_count(list->value);
    if (first < 0) {
        first = first < -count ? 0 : first + count;
    }
    if (last < 0) {
        last += count;
    } else if (last >= count) {
        last = count - 1;
    }
    *n = first <= last ? (uint32_t)(last - first + 1) : 0;
    items_seek(c, list->value, *n > 0 ? (uint32_t)first : 0, place);
    return true;
}

void redis_lrange(struct redis_call *c)
{
    struct container list;
    struct value_cursor place;
    uint32_t n;
    if (!read_item_range(c, &list, &place, &n)) {
        return;
    }
    items_charge_handling(c, n);
    resp_array(c->out, n);
    for (uint32_t i = 0; i < n; i++) {
        resp_bulk(c->out, value_next(&place).name);
    }
}

/* A list that loses no item is written too, because WATCH notices that in Redis. */
void redis_ltrim(struct redis_call *c)
{
    struct container list;
    struct value_cursor place;
    uint32_t kept;
    if (!read_item_range(c, &list, &place, &kept)) {
        return;
    }
    const uint32_t removed = value_count(list.value) - kept;
    if (!items_afford_removal(c, list.value, kept < removed ? kept : removed)) {
        return;
    }
    if (list.value != NULL) {
        items_charge_walk(c, value_is_tree(list.value) ? 0 : kept);
        container_write(c, &list, removed == 0 ? value_ref(list.value) : list_keep(&place, kept));
    }
    resp_simple(c->out, "OK");
}
