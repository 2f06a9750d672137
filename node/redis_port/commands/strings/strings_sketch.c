/* PFADD, PFCOUNT and PFMERGE, on the strings of hyperloglog.h. Unlike in Redis, PFCOUNT does not store its
 * result in the string: it would then be a write, with a log entry and a flush. */
#include "node/redis_port/commands/strings/hyperloglog.h"
#include "node/redis_port/commands/strings/strings_internal.h"

/* The most bytes that one command may decode, which takes about 50 ms. */
enum { MERGED_BYTES_MAX = 32 * 1024 * 1024 };

/* Like redis_get_string, for a string that must be a sketch. */
static bool get_sketch_text(struct redis_call *c, struct bytes key, struct transaction_value *out)
{
    if (!redis_get_string(c, key, out)) {
        return false;
    }
    if (out->value != NULL && !sketch_text_is_valid(value_bytes(out->value))) {
        resp_error(c->out, "WRONGTYPE Key is not a valid HyperLogLog string value.");
        return false;
    }
    return true;
}

/* Make @out the union of the first @n keys. Returns false after replying with an error. */
static bool merge_keys(struct redis_call *c, uint32_t n, struct sketch *out)
{
    size_t bytes = 0;
    *out = (struct sketch){0};
    transaction_add_work(c->t, sizeof *out);
    for (uint32_t i = 1; i <= n; i++) {
        struct transaction_value now;
        if (!get_sketch_text(c, c->args[i], &now)) {
            return false;
        }
        if (now.value == NULL) {
            continue;
        }
        bytes += now.value->len;
        if (bytes > MERGED_BYTES_MAX) {
            resp_error_of(c->out,
                "TOOBIG the first %u HyperLogLogs have %zu bytes: at most %d are possible in one command; "
                "use PFMERGE in steps",
                i, bytes, MERGED_BYTES_MAX);
            return false;
        }
        if (!sketch_merge(out, value_bytes(now.value))) {
            resp_error(c->out, "INVALIDOBJ Corrupted HLL object detected");
            return false;
        }
    }
    return true;
}

/* Write @s to the first key, which keeps its expiry. */
static void put_sketch(struct redis_call *c, const struct sketch *s)
{
    uint8_t room[SKETCH_DENSE_BYTES];
    struct transaction_value now;
    transaction_get(c->t, c->args[1], &now);
    transaction_update(c->t, c->args[1], VALUE_STRING, value_create(sketch_encode(s, room)),
        now.value != NULL ? now.expires_at_ms : 0, &(struct transaction_change){.string = true});
}

void redis_pfadd(struct redis_call *c)
{
    struct transaction_value now;
    struct sketch s;
    if (!get_sketch_text(c, c->args[1], &now)) {
        return;
    }
    if (now.value != NULL && sketch_text_covers(value_bytes(now.value), c->args + 2, c->n - 2)) {
        resp_integer(c->out, 0); /* the common case, once a sketch has many elements */
        return;
    }
    if (!merge_keys(c, 1, &s)) {
        return;
    }
    bool changed = now.value == NULL;
    for (uint32_t i = 2; i < c->n; i++) {
        if (sketch_add(&s, c->args[i])) {
            changed = true;
        }
    }
    if (changed) {
        put_sketch(c, &s);
    }
    resp_integer(c->out, changed);
}

void redis_pfcount(struct redis_call *c)
{
    struct transaction_value now;
    struct sketch s;
    int64_t count;
    if (!get_sketch_text(c, c->args[1], &now)) {
        return;
    }
    if (c->n == 2 && now.value != NULL && sketch_text_cached_count(value_bytes(now.value), &count)) {
        resp_integer(c->out, count);
    } else if (merge_keys(c, c->n - 1, &s)) {
        resp_integer(c->out, sketch_count(&s));
    }
}

void redis_pfmerge(struct redis_call *c)
{
    struct sketch s;
    if (merge_keys(c, c->n - 1, &s)) {
        put_sketch(c, &s);
        resp_simple(c->out, "OK");
    }
}
