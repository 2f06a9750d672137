/* INCR, INCRBYFLOAT and their variants. A missing key counts as 0, or as the default of a counter's column.
 * The expiry is kept. */
#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/strings/strings_internal.h"
#include "proto/base/integer.h"
#include "proto/maps/maps.h"

/* Get the text to which the increment is added; its data is NULL if there is none. */
static struct bytes find_number_text(
    const struct map *map, struct bytes key, const struct transaction_value *now)
{
    struct bytes text = {0};
    if (now->value != NULL) {
        return value_bytes(now->value);
    }
    if (!now->null_row) {
        map_initial_text(map, key, (struct bytes){0}, &text);
    }
    return text;
}

static void put_number_text(
    struct redis_call *c, struct bytes text, const struct transaction_value *before, struct bytes increment)
{
    transaction_update(c->t, c->args[1], VALUE_STRING, value_create(text),
        before->value != NULL ? before->expires_at_ms : 0,
        &(struct transaction_change){.string = true, .increment = increment});
}

/* @increment is the text of @delta. */
static void add_to_integer(struct redis_call *c, int64_t delta, struct bytes increment)
{
    struct transaction_value now;
    int64_t number = 0;
    if (!redis_get_string(c, c->args[1], &now)) {
        return;
    }
    const struct map *map = transaction_map(c->t, c->args[1]);
    struct bytes before = find_number_text(map, c->args[1], &now);
    const struct map_field *field = map_find_column(map, c->args[1], (struct bytes){0});
    if (before.data != NULL && !map_parse_integer(field, before, &number)) {
        resp_error(c->out, redis_error_integer);
        return;
    }
    if ((delta < 0 && number < INT64_MIN - delta) || (delta > 0 && number > INT64_MAX - delta)) {
        resp_error(c->out, "ERR increment or decrement would overflow");
        return;
    }
    number = map_bound_integer(field, number + delta);
    char room[INTEGER_CHARS_MAX];
    put_number_text(c, integer_print(number, room), &now, increment);
    resp_integer(c->out, number);
}

/* Parse args[2]. Returns false after replying with an error. */
static bool parse_delta(struct redis_call *c, int64_t *delta)
{
    if (!redis_parse_integer(c->args[2], delta)) {
        resp_error(c->out, redis_error_integer);
        return false;
    }
    return true;
}

void redis_incr(struct redis_call *c)
{
    add_to_integer(c, 1, bytes_from_text("1"));
}

void redis_decr(struct redis_call *c)
{
    add_to_integer(c, -1, bytes_from_text("-1"));
}

void redis_incrby(struct redis_call *c)
{
    int64_t delta;
    if (parse_delta(c, &delta)) {
        add_to_integer(c, delta, c->args[2]);
    }
}

void redis_decrby(struct redis_call *c)
{
    int64_t delta;
    if (!parse_delta(c, &delta)) {
        return;
    }
    if (delta == INT64_MIN) { /* this number cannot be negated */
        resp_error(c->out, "ERR decrement would overflow");
        return;
    }
    char increment[32];
    snprintf(increment, sizeof increment, "%" PRId64, -delta);
    add_to_integer(c, -delta, bytes_from_text(increment));
}

void redis_incrbyfloat(struct redis_call *c)
{
    struct transaction_value now;
    long double number = 0, delta;
    if (!redis_get_string(c, c->args[1], &now)) {
        return;
    }
    const struct map *map = transaction_map(c->t, c->args[1]);
    struct bytes before = find_number_text(map, c->args[1], &now);
    if ((before.data != NULL && !redis_parse_float(before, &number)) ||
        !redis_parse_float(c->args[2], &delta)) {
        resp_error(c->out, redis_error_float);
        return;
    }
    char text[REDIS_FLOAT_CHARS];
    size_t len = redis_format_float(number + delta, text);
    if (len == 0) {
        resp_error(c->out, "ERR increment would produce NaN or Infinity");
        return;
    }
    if (redis_format_counter(
            map_find_column(map, c->args[1], (struct bytes){0}), before, c->args[2], text, &len)) {
        transaction_rely_on_type(c->t);
    }
    put_number_text(c, bytes_of(text, len), &now, c->args[2]);
    resp_bulk(c->out, bytes_of(text, len));
}
