/* SET and its older variants, and GETEX: strings with conditions and expiries.
 *
 * To report the same error as Redis if there are several, SET checks its options, then the time, then the
 * key's type. GETEX checks its options, then the type, then the time. */
#include "node/redis_port/commands/expiry.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/strings/strings_internal.h"

/* The options of SET or GETEX. */
struct options {
    bool only_absent, only_present; /* NX, XX */
    bool get;
    bool keep_expiry; /* KEEPTTL */
    bool persist;
    const struct bytes *expiry; /* NULL: none */
    struct redis_expiry_unit unit;
};

static const struct expiry_word {
    const char *word;
    struct redis_expiry_unit unit;
} expiry_words[] = {
    {"ex", {.seconds = true, .relative = true}},
    {"px", {.seconds = false, .relative = true}},
    {"exat", {.seconds = true, .relative = false}},
    {"pxat", {.seconds = false, .relative = false}},
};

/* Parse EX, PX, EXAT or PXAT, with the @number after it (NULL: missing). These options exclude each other,
 * but the same option may be repeated, and then the last one counts. */
static bool parse_expiry_option(struct options *o, struct bytes word, const struct bytes *number)
{
    for (size_t i = 0; i < sizeof expiry_words / sizeof expiry_words[0]; i++) {
        const struct redis_expiry_unit unit = expiry_words[i].unit;
        if (!redis_word_is(word, expiry_words[i].word)) {
            continue;
        }
        bool other =
            o->expiry != NULL && (o->unit.seconds != unit.seconds || o->unit.relative != unit.relative);
        if (other || o->keep_expiry || o->persist || number == NULL) {
            return false;
        }
        o->expiry = number;
        o->unit = unit;
        return true;
    }
    return false;
}

static bool parse_set_option(struct options *o, struct bytes word)
{
    if (redis_word_is(word, "nx") && !o->only_present) {
        o->only_absent = true;
    } else if (redis_word_is(word, "xx") && !o->only_absent) {
        o->only_present = true;
    } else if (redis_word_is(word, "get")) {
        o->get = true;
    } else if (redis_word_is(word, "keepttl") && o->expiry == NULL) {
        o->keep_expiry = true;
    } else {
        return false;
    }
    return true;
}

static bool parse_getex_option(struct options *o, struct bytes word)
{
    if (redis_word_is(word, "persist") && o->expiry == NULL) {
        o->persist = true;
        return true;
    }
    return false;
}

/* Parse the options from args[@from] on. Returns false after replying with a syntax error. */
static bool parse_string_options(struct redis_call *c, uint32_t from,
    bool (*parse_option)(struct options *o, struct bytes word), struct options *out)
{
    struct options o = {0};
    for (uint32_t i = from; i < c->n; i++) {
        if (parse_option(&o, c->args[i])) {
            continue;
        }
        if (!parse_expiry_option(&o, c->args[i], i + 1 < c->n ? &c->args[i + 1] : NULL)) {
            resp_error(c->out, redis_error_syntax);
            return false;
        }
        i++;
    }
    *out = o;
    return true;
}

/* Parse an expiry, which must be above 0. Returns false after replying with an error. */
static bool parse_expiry_time(
    struct redis_call *c, struct bytes text, struct redis_expiry_unit unit, uint64_t *expires_at_ms)
{
    int64_t number, at_ms;
    if (!redis_parse_integer(text, &number)) {
        resp_error(c->out, redis_error_integer);
        return false;
    }
    if (number <= 0 || !redis_expiry_at(number, unit, transaction_now_ms(c->t), &at_ms)) {
        redis_error_expiry(c);
        return false;
    }
    *expires_at_ms = redis_expiry_stored(at_ms);
    return true;
}

static void put_string(struct redis_call *c, struct bytes content, uint64_t expires_at_ms)
{
    transaction_put(c->t, c->args[1], VALUE_STRING, value_create(content), expires_at_ms);
}

void redis_set(struct redis_call *c)
{
    struct options o;
    uint64_t expires_at_ms = 0;
    if (!parse_string_options(c, 3, parse_set_option, &o) ||
        (o.expiry != NULL && !parse_expiry_time(c, *o.expiry, o.unit, &expires_at_ms)) ||
        !redis_string_fits(c, c->args[2].len)) {
        return;
    }
    /* Read the key only if an option needs it: see redis_set_blind. */
    bool skip = false;
    if (o.only_absent || o.only_present || o.get || o.keep_expiry) {
        struct transaction_value now;
        if (o.get) {
            if (!redis_reply_string(c, c->args[1], &now)) {
                return;
            }
        } else {
            transaction_get(c->t, c->args[1], &now);
        }
        skip = now.value != NULL ? o.only_absent : o.only_present;
        if (o.keep_expiry && now.value != NULL) {
            expires_at_ms = now.expires_at_ms;
        }
    }
    if (!skip && o.keep_expiry) {
        transaction_update(c->t, c->args[1], VALUE_STRING, value_create(c->args[2]), expires_at_ms,
            &(struct transaction_change){.string = true});
    } else if (!skip) {
        put_string(c, c->args[2], expires_at_ms);
    }
    if (!skip && o.only_absent) {
        transaction_expect_absent(c->t, c->args[1]);
    }
    if (!o.get) {
        if (skip) {
            resp_null(c->out);
        } else {
            resp_simple(c->out, "OK");
        }
    }
}

bool redis_set_blind(const struct bytes *args, uint32_t n)
{
    /* This loop also looks at the value after EX or PX. That is harmless: "EX nx" fails anyway. */
    for (uint32_t i = 3; i < n; i++) {
        if (redis_word_is(args[i], "nx") || redis_word_is(args[i], "xx") || redis_word_is(args[i], "get") ||
            redis_word_is(args[i], "keepttl")) {
            return false;
        }
    }
    return true;
}

bool redis_always_blind(const struct bytes *args, uint32_t n)
{
    return true;
}

static void set_with_expiry(struct redis_call *c, struct redis_expiry_unit unit)
{
    uint64_t expires_at_ms;
    if (parse_expiry_time(c, c->args[2], unit, &expires_at_ms) && redis_string_fits(c, c->args[3].len)) {
        put_string(c, c->args[3], expires_at_ms);
        resp_simple(c->out, "OK");
    }
}

void redis_setex(struct redis_call *c)
{
    set_with_expiry(c, (struct redis_expiry_unit){.seconds = true, .relative = true});
}

void redis_psetex(struct redis_call *c)
{
    set_with_expiry(c, (struct redis_expiry_unit){.seconds = false, .relative = true});
}

void redis_setnx(struct redis_call *c)
{
    struct transaction_value now;
    if (!redis_string_fits(c, c->args[2].len)) {
        return;
    }
    transaction_get(c->t, c->args[1], &now);
    if (now.value == NULL) {
        put_string(c, c->args[2], 0);
        transaction_expect_absent(c->t, c->args[1]);
    }
    resp_integer(c->out, now.value == NULL);
}

void redis_getset(struct redis_call *c)
{
    struct transaction_value now;
    if (redis_string_fits(c, c->args[2].len) && redis_reply_string(c, c->args[1], &now)) {
        put_string(c, c->args[2], 0);
    }
}

void redis_getex(struct redis_call *c)
{
    struct options o;
    struct transaction_value now;
    if (!parse_string_options(c, 2, parse_getex_option, &o)) {
        return;
    }
    if (!redis_get_string(c, c->args[1], &now)) {
        return;
    }
    if (now.value == NULL) {
        resp_null(c->out); /* even if the time is invalid, as in Redis */
        return;
    }
    uint64_t expires_at_ms = 0;
    if (o.expiry != NULL && !parse_expiry_time(c, *o.expiry, o.unit, &expires_at_ms)) {
        return;
    }
    resp_bulk(c->out, value_bytes(now.value));
    if (o.expiry != NULL || (o.persist && now.expires_at_ms != 0)) {
        transaction_update(c->t, c->args[1], VALUE_STRING, value_ref(now.value), expires_at_ms,
            &(struct transaction_change){.expiry = true});
    }
}
