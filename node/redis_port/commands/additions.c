/* WB.ADD and XADD, which write to mapped tables without reading them. This file checks the arguments; the
 * transaction checks the key and the fields against the mapping. */
#include <string.h>

#include "node/redis_port/commands/command.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/integer.h"

void redis_wb_add(struct redis_call *c)
{
    if (c->n % 2 != 0) {
        redis_error_arity(c->out, c->command);
        return;
    }
    transaction_add(c->t, c->args[1], c->args + 2, (c->n - 2) / 2);
    resp_simple(c->out, "OK");
}

/* ---- XADD ---- */

static const char xadd_invalid_id[] = "ERR Invalid stream ID specified as stream command argument";

/* The options before the id. They are checked as in Redis. Only the producer has an effect (write_id.h): no
 * row is deleted, and a mapped stream exists as long as its table, so NOMKSTREAM never drops an event. */
struct xadd_options {
    struct redis_producer producer; /* its name is empty if there is none */
    uint32_t at;                    /* the next argument */
    bool trims, approximate, limited;
    int64_t limit;
};

static bool xadd_is_sign(struct bytes text, char sign)
{
    return text.len == 1 && text.data[0] == sign;
}

/* Is @text a number, or two numbers with a dash between them? */
static bool xadd_is_id(struct bytes text)
{
    uint64_t number;
    const uint8_t *dash = text.len > 0 ? memchr(text.data, '-', text.len) : NULL;
    size_t len = dash != NULL ? (size_t)(dash - text.data) : text.len;
    return integer_parse_digits(bytes_of(text.data, len), UINT64_MAX, &number) &&
           (dash == NULL ||
               integer_parse_digits(bytes_of(dash + 1, text.len - len - 1), UINT64_MAX, &number));
}

/* Parse @text into *@count. Returns NULL, or the error: @if_negative, for example. */
static const char *xadd_parse_count(struct bytes text, const char *if_negative, int64_t *count)
{
    if (!redis_parse_integer(text, count)) {
        return redis_error_integer;
    }
    return *count < 0 ? if_negative : NULL;
}

/* Take what follows MAXLEN or MINID. Returns NULL, or the error. */
static const char *xadd_take_threshold(const struct redis_call *c, struct xadd_options *o, bool is_length)
{
    if (o->trims) {
        return "ERR syntax error, MAXLEN and MINID options at the same time are not compatible";
    }
    o->trims = true;
    if (o->at + 1 < c->n && (xadd_is_sign(c->args[o->at], '~') || xadd_is_sign(c->args[o->at], '='))) {
        o->approximate = xadd_is_sign(c->args[o->at++], '~');
    }
    struct bytes threshold = c->args[o->at++];
    if (is_length) {
        int64_t length;
        return xadd_parse_count(threshold, "ERR The MAXLEN argument must be >= 0.", &length);
    }
    return xadd_is_id(threshold) ? NULL : xadd_invalid_id;
}

/* Take what follows IDMP or IDMPAUTO. Returns NULL, or the error. */
static const char *xadd_take_producer(const struct redis_call *c, struct xadd_options *o, bool is_automatic)
{
    if (o->producer.name.len > 0) {
        return "ERR syntax error, IDMP or IDMPAUTO can be given only once";
    }
    o->producer = (struct redis_producer){.name = c->args[o->at++], .is_automatic = is_automatic};
    if (!is_automatic && o->at < c->n) {
        o->producer.id = c->args[o->at++];
    }
    if (o->producer.name.len == 0 || (!is_automatic && o->producer.id.len == 0)) {
        return "ERR syntax error, the producer ID and the idempotent ID must not be empty";
    }
    return c->of_script ? "ERR a script cannot use IDMP: send the script with WB.ONCE" : NULL;
}

/* Take one option. Returns NULL, or the error. */
static const char *xadd_take_option(const struct redis_call *c, struct xadd_options *o)
{
    struct bytes word = c->args[o->at++];
    bool more = o->at < c->n;
    if (more && (redis_word_is(word, "maxlen") || redis_word_is(word, "minid"))) {
        return xadd_take_threshold(c, o, redis_word_is(word, "maxlen"));
    }
    if (more && redis_word_is(word, "limit")) {
        o->limited = true;
        return xadd_parse_count(c->args[o->at++], "ERR The LIMIT argument must be >= 0.", &o->limit);
    }
    if (more && (redis_word_is(word, "idmp") || redis_word_is(word, "idmpauto"))) {
        return xadd_take_producer(c, o, redis_word_is(word, "idmpauto"));
    }
    if (redis_word_is(word, "nomkstream")) {
        return NULL;
    }
    if (word.len > 2 && memcmp(word.data + word.len - 2, "-*", 2) == 0) {
        word.len -= 2; /* an id of which Redis would choose the second number */
    }
    return xadd_is_id(word) ? "ERR the id must be *: the cache gives each event its id" : xadd_invalid_id;
}

/* Take all options, up to the id. Returns NULL, or the error. */
static const char *xadd_take_options(const struct redis_call *c, struct xadd_options *o)
{
    while (o->at < c->n && !xadd_is_sign(c->args[o->at], '*')) {
        const char *error = xadd_take_option(c, o);
        if (error != NULL) {
            return error;
        }
    }
    if (o->limit > 0 && !o->trims) {
        return "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy";
    }
    if (o->limited && !o->approximate) {
        return "ERR syntax error, LIMIT cannot be used without the special ~ option";
    }
    return NULL;
}

static bool xadd_fields_are_pairs(uint32_t first, uint32_t n)
{
    return first < n && (n - first) % 2 == 0;
}

bool redis_xadd_find_producer(const struct bytes *args, uint32_t n, struct redis_producer *out)
{
    struct xadd_options options = {.at = 2};
    if (xadd_is_sign(args[2], '*') ||
        xadd_take_options(&(struct redis_call){.args = args, .n = n}, &options) != NULL) {
        return false;
    }
    *out = options.producer;
    out->first_field = options.at + 1;
    return out->name.len > 0 && xadd_fields_are_pairs(out->first_field, n);
}

void redis_xadd(struct redis_call *c)
{
    struct xadd_options options = {.at = 2};
    const char *error = xadd_take_options(c, &options);
    if (error != NULL) {
        resp_error(c->out, error);
        return;
    }
    uint32_t first = options.at + 1;
    if (!xadd_fields_are_pairs(first, c->n)) {
        redis_error_arity(c->out, c->command);
        return;
    }
    /* After a refusal the transaction ends with the reason, but a script still goes on with this reply. */
    char id[MAP_EVENT_ID_BYTES];
    bool accepted = transaction_append_row(c->t, c->args[1], c->args + first, (c->n - first) / 2, id);
    resp_text(c->out, accepted ? id : "0-0");
}
