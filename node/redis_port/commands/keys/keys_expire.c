/* EXPIRE, TTL, PERSIST and their variants. Setting an expiry that has passed deletes the key. */
#include "node/redis_port/commands/expiry.h"
#include "node/redis_port/commands/number.h"

enum condition { HAS_NONE = 1 << 0, HAS_ONE = 1 << 1, LATER = 1 << 2, EARLIER = 1 << 3 };

/* Parse the conditions from args[3] on. Returns false after replying with an error. */
static bool parse_conditions(struct redis_call *c, unsigned *out)
{
    static const struct {
        const char *word;
        unsigned condition;
    } words[] = {{"nx", HAS_NONE}, {"xx", HAS_ONE}, {"gt", LATER}, {"lt", EARLIER}};
    unsigned found = 0;
    for (uint32_t i = 3; i < c->n; i++) {
        unsigned one = 0;
        for (size_t w = 0; w < sizeof words / sizeof words[0]; w++) {
            if (redis_word_is(c->args[i], words[w].word)) {
                one = words[w].condition;
            }
        }
        if (one == 0) {
            redis_error_option(c->out, c->args[i]);
            return false;
        }
        found |= one;
    }
    if ((found & HAS_NONE) && (found & ~(unsigned)HAS_NONE)) {
        resp_error(c->out, "ERR NX and XX, GT or LT options at the same time are not compatible");
        return false;
    }
    if ((found & LATER) && (found & EARLIER)) {
        resp_error(c->out, "ERR GT and LT options at the same time are not compatible");
        return false;
    }
    *out = found;
    return true;
}

/* Return whether the new expiry may replace the current one, @old_ms (0: none). A key without an expiry lives
 * for ever, which is later than any time. */
static bool conditions_hold(unsigned conditions, uint64_t old_ms, int64_t new_ms)
{
    if ((conditions & HAS_NONE) && old_ms != 0) {
        return false;
    }
    if ((conditions & HAS_ONE) && old_ms == 0) {
        return false;
    }
    /* Compare the times as they would be stored: all times beyond the largest one are equal. */
    uint64_t stored_ms = new_ms > 0 ? redis_expiry_stored(new_ms) : 0;
    if ((conditions & LATER) && (old_ms == 0 || stored_ms <= old_ms)) {
        return false;
    }
    return !((conditions & EARLIER) && old_ms != 0 && stored_ms >= old_ms);
}

static void set_key_expiry(struct redis_call *c, struct redis_expiry_unit unit)
{
    unsigned conditions;
    int64_t number, at_ms;
    const uint64_t now_ms = transaction_now_ms(c->t);
    if (!parse_conditions(c, &conditions)) {
        return;
    }
    if (!redis_parse_integer(c->args[2], &number)) {
        resp_error(c->out, redis_error_integer);
        return;
    }
    if (!redis_expiry_at(number, unit, now_ms, &at_ms)) {
        redis_error_expiry(c);
        return;
    }
    struct transaction_value now;
    transaction_get(c->t, c->args[1], &now);
    if (conditions != 0) {
        transaction_await_expiry(c->t, c->args[1], &now);
    }
    if (now.value == NULL || !conditions_hold(conditions, now.expires_at_ms, at_ms)) {
        resp_integer(c->out, 0);
        return;
    }
    /* A time in the past, which may be negative, is passed as 1. That deletes the key; 0 would mean never. */
    uint64_t expires_at_ms = at_ms <= (int64_t)now_ms ? 1 : redis_expiry_stored(at_ms);
    transaction_update(c->t, c->args[1], now.type, value_ref(now.value), expires_at_ms,
        &(struct transaction_change){.expiry = true});
    resp_integer(c->out, 1);
}

void redis_expire(struct redis_call *c)
{
    set_key_expiry(c, (struct redis_expiry_unit){.seconds = true, .relative = true});
}

void redis_pexpire(struct redis_call *c)
{
    set_key_expiry(c, (struct redis_expiry_unit){.seconds = false, .relative = true});
}

void redis_expireat(struct redis_call *c)
{
    set_key_expiry(c, (struct redis_expiry_unit){.seconds = true, .relative = false});
}

void redis_pexpireat(struct redis_call *c)
{
    set_key_expiry(c, (struct redis_expiry_unit){.seconds = false, .relative = false});
}

/* Reply with the expiry; seconds are rounded to the nearest. */
static void reply_expiry(struct redis_call *c, struct redis_expiry_unit unit)
{
    struct transaction_value now;
    transaction_get(c->t, c->args[1], &now);
    if (now.value == NULL) {
        resp_integer(c->out, -2);
        return;
    }
    if (now.expires_at_ms == 0) {
        resp_integer(c->out, -1);
        return;
    }
    /* The difference cannot be negative: an expired key would have been deleted. */
    uint64_t ms = now.expires_at_ms - (unit.relative ? transaction_now_ms(c->t) : 0);
    resp_integer(c->out, (int64_t)(unit.seconds ? (ms + 500) / 1000 : ms));
}

void redis_ttl(struct redis_call *c)
{
    reply_expiry(c, (struct redis_expiry_unit){.seconds = true, .relative = true});
}

void redis_pttl(struct redis_call *c)
{
    reply_expiry(c, (struct redis_expiry_unit){.seconds = false, .relative = true});
}

void redis_expiretime(struct redis_call *c)
{
    reply_expiry(c, (struct redis_expiry_unit){.seconds = true, .relative = false});
}

void redis_pexpiretime(struct redis_call *c)
{
    reply_expiry(c, (struct redis_expiry_unit){.seconds = false, .relative = false});
}

void redis_persist(struct redis_call *c)
{
    struct transaction_value now;
    transaction_get(c->t, c->args[1], &now);
    transaction_await_expiry(c->t, c->args[1], &now);
    bool has_one = now.value != NULL && now.expires_at_ms != 0;
    if (has_one) {
        transaction_update(c->t, c->args[1], now.type, value_ref(now.value), 0,
            &(struct transaction_change){.expiry = true});
    }
    resp_integer(c->out, has_one);
}
