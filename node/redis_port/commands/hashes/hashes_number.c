/* HINCRBY and HINCRBYFLOAT. They check for errors in the order of Redis. */
#include <math.h>
#include <stdio.h>

#include "node/redis_port/commands/hashes/hashes.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/integer.h"
#include "proto/maps/maps.h"

/* Find the current text of the field. If the key is a new row of a mapped table, that is the column's
 * default. */
static bool find_number(const struct redis_call *c, const struct hash *hash, struct bytes *text)
{
    transaction_await_fields(c->t, c->args[1], c->args + 2, 1, 1, true);
    if (hash->value == NULL) {
        return map_initial_text(transaction_map(c->t, c->args[1]), c->args[1], c->args[2], text);
    }
    return value_hash_find(hash->value, c->args[2], text);
}

static const struct map_field *find_column(const struct redis_call *c)
{
    return map_find_column(transaction_map(c->t, c->args[1]), c->args[1], c->args[2]);
}

void redis_hincrby(struct redis_call *c)
{
    int64_t number = 0, by;
    struct hash hash;
    struct bytes before;
    if (!redis_parse_integer(c->args[3], &by)) {
        resp_error(c->out, redis_error_integer);
        return;
    }
    if (!hash_read(c, &hash)) {
        return;
    }
    const struct map_field *field = find_column(c);
    if (find_number(c, &hash, &before) && !map_parse_integer(field, before, &number)) {
        resp_error(c->out, "ERR hash value is not an integer");
        return;
    }
    if ((by < 0 && number < INT64_MIN - by) || (by > 0 && number > INT64_MAX - by)) {
        resp_error(c->out, "ERR increment or decrement would overflow");
        return;
    }
    number = map_bound_integer(field, number + by);
    char room[INTEGER_CHARS_MAX];
    hash_write_field(c, &hash, integer_print(number, room), c->args[3]);
    resp_integer(c->out, number);
}

void redis_hincrbyfloat(struct redis_call *c)
{
    long double number = 0, by;
    struct hash hash;
    struct bytes before = {0};
    if (!redis_parse_float(c->args[3], &by)) {
        resp_error(c->out, redis_error_float);
        return;
    }
    if (isinf(by)) {
        resp_error(c->out, "ERR value is NaN or Infinity");
        return;
    }
    if (!hash_read(c, &hash)) {
        return;
    }
    if (find_number(c, &hash, &before) && !redis_parse_float(before, &number)) {
        resp_error(c->out, "ERR hash value is not a float");
        return;
    }
    char text[REDIS_FLOAT_CHARS];
    size_t len = redis_format_float(number + by, text);
    if (len == 0) {
        resp_error(c->out, "ERR increment would produce NaN or Infinity");
        return;
    }
    if (redis_format_counter(find_column(c), before, c->args[3], text, &len)) {
        transaction_rely_on_type(c->t);
    }
    hash_write_field(c, &hash, bytes_of(text, len), c->args[3]);
    resp_bulk(c->out, bytes_of(text, len));
}
