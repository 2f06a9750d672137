/* Commands on the two ends of lists: those that push, pop and move items. They reply first, while the items
 * are still borrowed, and write afterwards. */
#include <stdlib.h>

#include "node/redis_port/commands/lists/lists_internal.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/alloc.h"

enum side { SIDE_LEFT, SIDE_RIGHT };

/* Returns false after replying with an error. */
static bool parse_list_side(struct redis_call *c, struct bytes word, enum side *out)
{
    if (!redis_word_is(word, "left") && !redis_word_is(word, "right")) {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    *out = redis_word_is(word, "left") ? SIDE_LEFT : SIDE_RIGHT;
    return true;
}

/* Find the @n outermost items on one @side of @list. */
static void find_at_side(
    struct redis_call *c, const struct value *list, enum side side, uint32_t n, struct value_cursor *out)
{
    items_seek(c, list, side == SIDE_LEFT ? 0 : value_count(list) - n, out);
}

/* ---- Push ---- */

/* Create a copy of @list to whose @side the @n @items were added, one after the other. */
static struct value *with_pushed_items(
    struct redis_call *c, const struct value *list, enum side side, const struct bytes *items, uint32_t n)
{
    struct value_cursor end;
    find_at_side(c, list, side, 0, &end);
    items_charge_handling(c, n);
    return list_replace(&end, 0, items, n, side == SIDE_LEFT);
}

static void push_items(struct redis_call *c, enum side side, bool creates)
{
    struct container list;
    if (!container_read(c, c->args[1], VALUE_LIST, &list)) {
        return;
    }
    if (list.value == NULL && !creates) {
        resp_integer(c->out, 0);
        return;
    }
    resp_integer(c->out, value_count(list.value) + (c->n - 2));
    container_write(c, &list, with_pushed_items(c, list.value, side, c->args + 2, c->n - 2));
}

void redis_lpush(struct redis_call *c)
{
    push_items(c, SIDE_LEFT, true);
}

void redis_rpush(struct redis_call *c)
{
    push_items(c, SIDE_RIGHT, true);
}

void redis_lpushx(struct redis_call *c)
{
    push_items(c, SIDE_LEFT, false);
}

void redis_rpushx(struct redis_call *c)
{
    push_items(c, SIDE_RIGHT, false);
}

/* ---- Pop ---- */

/* Return the number of items that a pop of @wanted items takes from @list. */
static uint32_t popped_count(const struct value *list, int64_t wanted)
{
    return wanted < value_count(list) ? (uint32_t)wanted : value_count(list);
}

/* Remove @n items, at least one, from one @side of @list, and reply with each, the outermost first. */
static void pop_items(struct redis_call *c, const struct container *list, enum side side, uint32_t n)
{
    struct value_cursor first;
    find_at_side(c, list->value, side, n, &first);
    struct value_cursor cursor = first;
    struct bytes *items = xmalloc(n * sizeof *items);
    for (uint32_t i = 0; i < n; i++) {
        items[side == SIDE_LEFT ? i : n - 1 - i] = value_next(&cursor).name;
    }
    for (uint32_t i = 0; i < n; i++) {
        resp_bulk(c->out, items[i]);
    }
    free(items);
    items_charge_handling(c, n);
    container_write(c, list, list_replace(&first, n, NULL, 0, false));
}

static void pop_one_item(struct redis_call *c, enum side side)
{
    struct container list;
    if (!container_read(c, c->args[1], VALUE_LIST, &list)) {
        return;
    }
    if (list.value == NULL) {
        resp_null(c->out);
    } else {
        pop_items(c, &list, side, 1);
    }
}

static void pop_counted_items(struct redis_call *c, enum side side)
{
    int64_t wanted;
    struct container list;
    if (!redis_parse_at_least(
            c->out, c->args[2], 0, "ERR value is out of range, must be positive", &wanted) ||
        !container_read(c, c->args[1], VALUE_LIST, &list)) {
        return;
    }
    if (list.value == NULL) {
        resp_null_array(c->out);
        return;
    }
    const uint32_t n = popped_count(list.value, wanted);
    if (!items_afford_removal(c, list.value, n)) {
        return;
    }
    resp_array(c->out, n);
    if (n > 0) {
        pop_items(c, &list, side, n);
    }
}

static void pop_from_side(struct redis_call *c, enum side side)
{
    if (c->n == 2) {
        pop_one_item(c, side);
    } else if (c->n == 3) {
        pop_counted_items(c, side);
    } else {
        redis_error_arity(c->out, c->command);
    }
}

void redis_lpop(struct redis_call *c)
{
    pop_from_side(c, SIDE_LEFT);
}

void redis_rpop(struct redis_call *c)
{
    pop_from_side(c, SIDE_RIGHT);
}

/* Parse the arguments of LMPOP. Returns false after replying with an error. */
static bool parse_lmpop(struct redis_call *c, int64_t *keys, enum side *side, int64_t *wanted)
{
    if (!redis_parse_at_least(c->out, c->args[1], 1, "ERR numkeys should be greater than 0", keys)) {
        return false;
    }
    if (*keys >= c->n - 2) {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    uint32_t at = 2 + (uint32_t)*keys;
    if (!parse_list_side(c, c->args[at++], side)) {
        return false;
    }
    *wanted = 1;
    if (at + 1 < c->n && redis_word_is(c->args[at], "count")) {
        if (!redis_parse_at_least(c->out, c->args[at + 1], 1, "ERR count should be greater than 0", wanted)) {
            return false;
        }
        at += 2;
    }
    if (at < c->n) {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    return true;
}

void redis_lmpop(struct redis_call *c)
{
    int64_t keys, wanted;
    enum side side;
    if (!parse_lmpop(c, &keys, &side, &wanted)) {
        return;
    }
    struct container list = {0};
    for (int64_t i = 0; i < keys && list.value == NULL; i++) {
        if (!container_read(c, c->args[2 + i], VALUE_LIST, &list)) {
            return;
        }
    }
    if (list.value == NULL) {
        resp_null_array(c->out);
        return;
    }
    const uint32_t n = popped_count(list.value, wanted);
    if (!items_afford_removal(c, list.value, n)) {
        return;
    }
    resp_array(c->out, 2);
    container_reply_key(c, list.key);
    resp_array(c->out, n);
    pop_items(c, &list, side, n);
}

/* ---- Move ---- */

static void move_item(struct redis_call *c, enum side from, enum side to)
{
    struct container source, target;
    if (!container_read(c, c->args[1], VALUE_LIST, &source)) {
        return;
    }
    if (source.value == NULL) {
        resp_null(c->out);
        return;
    }
    if (!container_read(c, c->args[2], VALUE_LIST, &target)) {
        return;
    }
    struct value_cursor place;
    find_at_side(c, source.value, from, 1, &place);
    struct value *rest = list_replace(&place, 1, NULL, 0, false);
    const struct bytes item = value_next(&place).name;
    resp_bulk(c->out, item);
    if (bytes_equal(source.key, target.key)) {
        container_write(c, &source, with_pushed_items(c, rest, to, &item, 1));
        value_unref(rest);
        return;
    }
    container_write(c, &target, with_pushed_items(c, target.value, to, &item, 1));
    container_write(c, &source, rest);
}

void redis_lmove(struct redis_call *c)
{
    enum side from, to;
    if (parse_list_side(c, c->args[3], &from) && parse_list_side(c, c->args[4], &to)) {
        move_item(c, from, to);
    }
}

void redis_rpoplpush(struct redis_call *c)
{
    move_item(c, SIDE_RIGHT, SIDE_LEFT);
}
