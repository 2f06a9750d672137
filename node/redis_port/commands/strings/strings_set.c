/* SET and its variants, GETEX, DELEX and DELIFEQ: strings with conditions and expiries.
 *
 * To report the same error as Redis if there are several, SET checks its options, then the time, then the
 * key's type. GETEX checks its options, then the type, then the time. */
#include "node/redis_port/commands/expiry.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/strings/strings_internal.h"

enum set_condition { SET_ALWAYS, SET_IF_ABSENT, SET_IF_PRESENT, SET_IF_EQUAL, SET_IF_DIFFERENT };

/* The options of SET, MSETEX or GETEX. */
struct options {
    enum set_condition condition; /* NX, XX, IFEQ, IFNE */
    const struct bytes *compared; /* the string behind IFEQ or IFNE */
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

static enum set_condition parse_condition(struct bytes word)
{
    if (word.len == 2 && redis_word_is(word, "nx")) {
        return SET_IF_ABSENT;
    }
    if (word.len == 2 && redis_word_is(word, "xx")) {
        return SET_IF_PRESENT;
    }
    if (word.len == 4 && redis_word_is(word, "ifeq")) {
        return SET_IF_EQUAL;
    }
    return word.len == 4 && redis_word_is(word, "ifne") ? SET_IF_DIFFERENT : SET_ALWAYS;
}

static bool condition_compares(enum set_condition condition)
{
    return condition == SET_IF_EQUAL || condition == SET_IF_DIFFERENT;
}

/* If the condition compares, @now must be a string or not exist. */
static bool condition_holds(const struct options *o, const struct transaction_value *now)
{
    if (condition_compares(o->condition)) {
        bool equal = now->value != NULL && bytes_equal(value_bytes(now->value), *o->compared);
        return equal == (o->condition == SET_IF_EQUAL);
    }
    return o->condition == SET_ALWAYS || (now->value != NULL) == (o->condition == SET_IF_PRESENT);
}

/* Conditions exclude each other, but one may be repeated. */
static bool parse_set_option(struct options *o, struct bytes word)
{
    enum set_condition condition = parse_condition(word);
    if (condition != SET_ALWAYS && (o->condition == SET_ALWAYS || o->condition == condition)) {
        o->condition = condition;
    } else if (redis_word_is(word, "get")) {
        o->get = true;
    } else if (redis_word_is(word, "keepttl") && o->expiry == NULL) {
        o->keep_expiry = true;
    } else {
        return false;
    }
    return true;
}

static bool parse_msetex_option(struct options *o, struct bytes word)
{
    return parse_set_option(o, word) && !o->get && !condition_compares(o->condition);
}

static bool parse_getex_option(struct options *o, struct bytes word)
{
    if (redis_word_is(word, "persist") && o->expiry == NULL) {
        o->persist = true;
        return true;
    }
    return false;
}

/* Reply to a @word that is no valid option, with @error unless the word asks for a digest. */
static void refuse_option(struct redis_call *c, struct bytes word, const char *error)
{
    bool digest = redis_word_is(word, "ifdeq") || redis_word_is(word, "ifdne");
    resp_error(c->out, digest ? "ERR syntax error: there are no digests; use IFEQ or IFNE" : error);
}

/* Parse the options from args[@from] on. Returns false after replying with a syntax error. */
static bool parse_string_options(struct redis_call *c, uint32_t from,
    bool (*parse_option)(struct options *o, struct bytes word), struct options *out)
{
    struct options o = {0};
    for (uint32_t i = from; i < c->n; i++) {
        struct bytes word = c->args[i];
        const struct bytes *next = i + 1 < c->n ? &c->args[i + 1] : NULL;
        bool known = parse_option(&o, word);
        if (known && !condition_compares(parse_condition(word))) {
            continue;
        }
        if (known && next != NULL) {
            o.compared = next;
        } else if (!parse_expiry_option(&o, word, next)) {
            refuse_option(c, word, redis_error_syntax);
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

/* Write the key and the value in @pair. @now is the key's state, unless no option needs that. */
static void put_with_options(struct redis_call *c, const struct bytes *pair, const struct options *o,
    const struct transaction_value *now, uint64_t expires_at_ms)
{
    if (o->keep_expiry) {
        transaction_update(c->t, pair[0], VALUE_STRING, value_create(pair[1]),
            now->value != NULL ? now->expires_at_ms : 0, &(struct transaction_change){.string = true});
    } else {
        transaction_put(c->t, pair[0], VALUE_STRING, value_create(pair[1]), expires_at_ms);
    }
    if (o->condition != SET_ALWAYS && now->value == NULL) {
        transaction_expect_absent(c->t, pair[0]);
    }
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
    struct transaction_value now = {0};
    if (o.get || condition_compares(o.condition)) {
        if (!redis_get_string(c, c->args[1], &now)) {
            return;
        }
    } else if (o.condition != SET_ALWAYS || o.keep_expiry) {
        transaction_get(c->t, c->args[1], &now);
    }
    bool holds = condition_holds(&o, &now);
    if (o.get && now.value != NULL) {
        resp_bulk(c->out, value_bytes(now.value));
    } else if (o.get || !holds) {
        resp_null(c->out);
    } else {
        resp_simple(c->out, "OK");
    }
    if (holds) {
        put_with_options(c, c->args + 1, &o, &now, expires_at_ms);
    }
}

bool redis_set_reads(const struct bytes *args, uint32_t n)
{
    for (uint32_t i = 3; i < n; i++) {
        if (redis_word_is(args[i], "get") || condition_compares(parse_condition(args[i]))) {
            return true;
        }
    }
    return false;
}

/* Does none of the options from @args[@from] on need the key's present state? */
static bool options_are_blind(const struct bytes *args, uint32_t from, uint32_t n)
{
    /* This loop also looks at the value after EX or PX. That is harmless: "EX nx" fails anyway. */
    for (uint32_t i = from; i < n; i++) {
        if (parse_condition(args[i]) != SET_ALWAYS || redis_word_is(args[i], "get") ||
            redis_word_is(args[i], "keepttl")) {
            return false;
        }
    }
    return true;
}

bool redis_set_blind(const struct bytes *args, uint32_t n)
{
    return options_are_blind(args, 3, n);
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
    if (o.persist) {
        transaction_await_expiry(c->t, c->args[1], &now);
    }
    if (o.expiry != NULL || (o.persist && now.expires_at_ms != 0)) {
        transaction_update(c->t, c->args[1], VALUE_STRING, value_ref(now.value), expires_at_ms,
            &(struct transaction_change){.expiry = true});
    }
}

/* ---- MSETEX ---- */

/* Get the index of the first argument behind the pairs. Returns NULL, or the error to reply with. */
static const char *find_end_of_pairs(const struct bytes *args, uint32_t n, uint32_t *end)
{
    int64_t pairs;
    if (!redis_parse_integer(args[1], &pairs) || pairs < 1 || pairs > INT32_MAX) {
        return "ERR invalid numkeys value";
    }
    if (pairs > (n - 2) / 2) {
        return "ERR wrong number of key-value pairs";
    }
    *end = 2 + 2 * (uint32_t)pairs;
    return NULL;
}

bool redis_msetex_blind(const struct bytes *args, uint32_t n)
{
    uint32_t end;
    return find_end_of_pairs(args, n, &end) != NULL || options_are_blind(args, end, n);
}

void redis_msetex(struct redis_call *c)
{
    struct options o;
    uint32_t end;
    uint64_t expires_at_ms = 0;
    const char *error = find_end_of_pairs(c->args, c->n, &end);
    if (error != NULL) {
        resp_error(c->out, error);
        return;
    }
    if (!parse_string_options(c, end, parse_msetex_option, &o) ||
        (o.expiry != NULL && !parse_expiry_time(c, *o.expiry, o.unit, &expires_at_ms))) {
        return;
    }
    struct transaction_value now = {0};
    bool holds = true;
    for (uint32_t i = 2; i < end; i += 2) {
        if (!redis_string_fits_key(c, c->args[i], c->args[i + 1].len)) {
            return;
        }
        if (holds && o.condition != SET_ALWAYS) {
            transaction_get(c->t, c->args[i], &now);
            holds = condition_holds(&o, &now);
        }
    }
    for (uint32_t i = 2; holds && i < end; i += 2) {
        if (o.condition != SET_ALWAYS || o.keep_expiry) {
            transaction_get(c->t, c->args[i], &now);
        }
        put_with_options(c, c->args + i, &o, &now, expires_at_ms);
    }
    resp_integer(c->out, holds);
}

/* ---- Conditional deletes ---- */

/* @now is the first key's state: a string, or none. */
static void delete_if(struct redis_call *c, const struct options *o, const struct transaction_value *now)
{
    bool holds = now->value != NULL && condition_holds(o, now);
    if (holds) {
        transaction_delete(c->t, c->args[1]);
    }
    resp_integer(c->out, holds);
}

void redis_delifeq(struct redis_call *c)
{
    struct transaction_value now;
    if (redis_get_string(c, c->args[1], &now)) {
        delete_if(c, &(struct options){.condition = SET_IF_EQUAL, .compared = &c->args[2]}, &now);
    }
}

void redis_delex(struct redis_call *c)
{
    if (c->n == 2) {
        redis_del(c);
        return;
    }
    if (c->n != 4) {
        redis_error_arity(c->out, c->command);
        return;
    }
    struct options o = {.condition = parse_condition(c->args[2]), .compared = &c->args[3]};
    struct transaction_value now;
    transaction_get(c->t, c->args[1], &now);
    if (now.value != NULL && now.type != VALUE_STRING) {
        resp_error(c->out, "ERR Key should be of string type if conditions are specified");
    } else if (now.value != NULL && !condition_compares(o.condition)) {
        refuse_option(c, c->args[2], "ERR Invalid condition. Use IFEQ or IFNE");
    } else {
        delete_if(c, &o, &now);
    }
}

/* ---- What a refused SET leaves behind ---- */

bool redis_command_overwrites(const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    redis_keyed_function *run = command->run;
    for (uint32_t i = 3; run == redis_set && i < n; i++) {
        enum set_condition condition = parse_condition(args[i]);
        if (condition != SET_ALWAYS && condition != SET_IF_PRESENT) {
            return false;
        }
    }
    return (run == redis_set || run == redis_setex || run == redis_psetex || run == redis_mset) &&
           redis_command_arity_fits(command, n);
}

void redis_unset_keys(struct redis_call *c)
{
    uint32_t keys = redis_command_keys(c->command, c->args, c->n, NULL, 0);
    for (uint32_t i = 0; i < keys; i++) {
        struct bytes key = c->args[redis_command_key_at(c->command, i)];
        if (transaction_map(c->t, key) == NULL) {
            transaction_delete(c->t, key);
        }
    }
}

void redis_wb_unset(struct redis_call *c)
{
    redis_unset_keys(c);
    resp_simple(c->out, "OK");
}
