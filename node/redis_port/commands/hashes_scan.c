/* HSCAN and HRANDFIELD.
 *
 * HSCAN returns a hash of at most HSCAN_WHOLE_MAX fields in one step, as Redis does with small ones. In a
 * larger one, a field's position cannot be the cursor, because positions change when a field is removed. So
 * field names are hashed into HSCAN_BUCKETS buckets, and a cursor is the first bucket that was not scanned.
 * One step returns whole buckets, until it has at least COUNT fields.
 *
 * So a field that exists during the whole scan is returned exactly once, whatever else is added or removed,
 * and whichever nodes run the steps. A field that is added or removed meanwhile is returned once or not at
 * all. (If so many are removed that the rest is returned in one step, fields that were returned before come
 * again.)
 *
 * Each step reads the whole value. To keep the cost of a scan linear, COUNT is raised so that the scan takes
 * at most about HSCAN_STEPS_MAX steps. Even if all names fall into one bucket, the reply of a step is not
 * longer than the value. */
#include <stdlib.h>

#include "node/redis_port/commands/glob.h"
#include "node/redis_port/commands/hashes.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/limits.h"

enum {
    HSCAN_WHOLE_MAX = 512,
    HSCAN_BUCKETS = 4096,
    HSCAN_STEPS_MAX = 64,
    HSCAN_COUNT = 10,            /* the default, as in Redis */
    PATTERN_BYTES_MAX = 4 * 1024 /* a longer pattern could take seconds, see glob.h */
};

struct hscan {
    uint64_t cursor;
    int64_t count;
    struct bytes pattern;
    bool all; /* no pattern, or "*" */
};

/* Parse the options behind the cursor. Returns false after replying with an error. */
static bool parse_hscan_options(struct redis_call *c, struct hscan *scan)
{
    for (uint32_t i = 3; i < c->n; i += 2) {
        bool has_value = i + 1 < c->n;
        if (has_value && redis_word_is(c->args[i], "count")) {
            if (!redis_parse_integer(c->args[i + 1], &scan->count)) {
                resp_error(c->out, redis_error_integer);
                return false;
            }
            if (scan->count < 1) {
                resp_error(c->out, redis_error_syntax);
                return false;
            }
        } else if (has_value && redis_word_is(c->args[i], "match")) {
            scan->pattern = c->args[i + 1];
            scan->all = bytes_equal(scan->pattern, bytes_from_text("*"));
        } else {
            resp_error(c->out, redis_error_syntax);
            return false;
        }
    }
    if (scan->pattern.len > PATTERN_BYTES_MAX) {
        resp_error_of(c->out, "ERR pattern is too long: at most %d bytes", (int)PATTERN_BYTES_MAX);
        return false;
    }
    return true;
}

static uint32_t hscan_bucket(struct bytes name)
{
    return (uint32_t)(bytes_hash(name, 0) >> 52);
}
_Static_assert(HSCAN_BUCKETS == 1 << (64 - 52), "the uppermost bits of a hash are its bucket");

/* Return the end of the step that begins at the bucket @from, which is the first bucket of the next step. */
static uint32_t step_end(struct bytes fields, uint32_t from, int64_t count)
{
    uint32_t in_bucket[HSCAN_BUCKETS] = {0};
    struct field field;
    for (size_t at = 0; fields_next(fields, &at, &field);) {
        in_bucket[hscan_bucket(field.name)]++;
    }
    int64_t least = fields_count(fields) / HSCAN_STEPS_MAX, returned = 0;
    uint32_t end = from;
    while (end < HSCAN_BUCKETS && returned < (count > least ? count : least)) {
        returned += in_bucket[end++];
    }
    while (end < HSCAN_BUCKETS && in_bucket[end] == 0) {
        end++; /* skip empty buckets, so that the last step is not empty */
    }
    return end;
}

void redis_hscan(struct redis_call *c)
{
    struct hscan scan = {.count = HSCAN_COUNT, .all = true};
    struct hash hash;
    if (!redis_parse_cursor(c->args[2], &scan.cursor)) {
        resp_error(c->out, "ERR invalid cursor");
        return;
    }
    if (!hash_read(c, &hash)) {
        return;
    }
    if (hash.fields.len > 0 && !parse_hscan_options(c, &scan)) {
        return; /* Redis ignores the options if there is no key */
    }
    bool whole = fields_count(hash.fields) <= HSCAN_WHOLE_MAX;
    uint32_t from = scan.cursor < HSCAN_BUCKETS ? (uint32_t)scan.cursor : HSCAN_BUCKETS;
    uint32_t end = whole ? HSCAN_BUCKETS : step_end(hash.fields, from, scan.count);

    struct buf found; /* the matches are collected first, because the reply begins with their number */
    struct resp_writer w = {.out = &found, .protocol = c->out->protocol};
    struct field field;
    size_t n = 0;
    uint64_t steps = REDIS_GLOB_STEPS_MAX;
    buf_init(&found);
    for (size_t at = 0; fields_next(hash.fields, &at, &field);) {
        uint32_t bucket = whole ? from : hscan_bucket(field.name);
        if ((whole || (bucket >= from && bucket < end)) &&
            (scan.all || redis_glob_within(scan.pattern, field.name, &steps))) {
            resp_bulk(&w, field.name);
            resp_bulk(&w, field.value);
            n += 2;
        }
    }
    if (steps == 0) {
        resp_error(c->out, redis_error_glob);
        buf_deinit(&found);
        return;
    }
    resp_array(c->out, 2);
    resp_number_text(c->out, end == HSCAN_BUCKETS ? 0 : end);
    resp_array(c->out, n);
    buf_append(c->out->out, found.data, found.len);
    if (found.failed) {
        c->out->out->failed = true;
    }
    buf_deinit(&found);
}

/* ---- HRANDFIELD ---- */

/* Return the random state for a command. The request's seed is mixed once, so that similar seeds give
 * unrelated sequences. */
static uint64_t random_begin(const struct redis_call *c)
{
    uint64_t state = ~c->random;
    return redis_random_next(&state);
}

/* Return a uniform random number below @n. Draws from the top of the range, above the last whole multiple of
 * @n, would favour small results, and are repeated. */
static uint64_t random_below(uint64_t *state, uint64_t n)
{
    CHECK(n > 0);
    uint64_t rest = (UINT64_MAX % n + 1) % n, drawn;
    do {
        drawn = redis_random_next(state);
    } while (drawn > UINT64_MAX - rest);
    return drawn % n;
}

static void reply_field(struct redis_call *c, const struct field *field, bool with_value)
{
    if (with_value && c->out->protocol > 2) {
        resp_array(c->out, 2);
    }
    resp_bulk(c->out, field->name);
    if (with_value) {
        resp_bulk(c->out, field->value);
    }
}

static void reply_length(struct redis_call *c, uint64_t n, bool with_values)
{
    resp_array(c->out, with_values && c->out->protocol == 2 ? 2 * n : n);
}

static void reply_one(struct redis_call *c, struct bytes fields)
{
    uint64_t state = random_begin(c), skip = random_below(&state, fields_count(fields));
    struct field field;
    for (size_t at = 0; fields_next(fields, &at, &field) && skip > 0; skip--) {
    }
    resp_bulk(c->out, field.name);
}

/* Reply with @n different fields, each set of them equally likely, in the order of the hash as Redis does for
 * small ones. (Knuth, The Art of Computer Programming, 3.4.2, algorithm S.) */
static void reply_sample(struct redis_call *c, struct bytes fields, uint64_t n, bool with_values)
{
    uint64_t state = random_begin(c), left = fields_count(fields), wanted = n < left ? n : left;
    struct field field;
    reply_length(c, wanted, with_values);
    for (size_t at = 0; wanted > 0 && fields_next(fields, &at, &field); left--) {
        if (random_below(&state, left) < wanted) {
            reply_field(c, &field, with_values);
            wanted--;
        }
    }
}

/* Reply with @n fields that are drawn independently, so a field may appear several times. */
static void reply_draws(struct redis_call *c, struct bytes fields, uint64_t n, bool with_values)
{
    enum { REPLY_BYTES_MIN = 6 }; /* the size of an empty name in the reply */
    if (n > HASH_REPLY_BYTES_MAX / REPLY_BYTES_MIN) {
        hash_reply_too_long(c);
        return;
    }
    uint64_t state = random_begin(c);
    uint32_t count = fields_count(fields);
    size_t begin = c->out->out->len;
    struct field *all = xmalloc(count * sizeof *all);
    for (size_t at = 0, i = 0; i < count && fields_next(fields, &at, &all[i]); i++) {
    }
    reply_length(c, n, with_values);
    while (n > 0 && c->out->out->len - begin <= HASH_REPLY_BYTES_MAX) {
        reply_field(c, &all[random_below(&state, count)], with_values);
        n--;
    }
    free(all);
    if (n > 0) {
        c->out->out->len = begin;
        hash_reply_too_long(c);
    }
}

/* Parse COUNT and WITHVALUES. Returns false after replying with an error. */
static bool parse_hrandfield(struct redis_call *c, int64_t *count, bool *with_values)
{
    if (!redis_parse_integer(c->args[2], count)) {
        resp_error(c->out, redis_error_integer);
        return false;
    }
    if (*count == INT64_MIN) {
        resp_error_of(c->out, "ERR value is out of range, value must between %lld and %lld",
            -(long long)INT64_MAX, (long long)INT64_MAX);
        return false;
    }
    if (c->n > 4 || (c->n == 4 && !redis_word_is(c->args[3], "withvalues"))) {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    *with_values = c->n == 4;
    if (*with_values && (*count < -(INT64_MAX / 2) || *count > INT64_MAX / 2)) {
        resp_error(c->out, "ERR value is out of range");
        return false;
    }
    return true;
}

void redis_hrandfield(struct redis_call *c)
{
    int64_t count = 1;
    bool with_values = false, counted = c->n > 2;
    struct hash hash;
    if ((counted && !parse_hrandfield(c, &count, &with_values)) || !hash_read(c, &hash)) {
        return;
    }
    if (!counted) {
        if (hash.fields.len == 0) {
            resp_null(c->out);
        } else {
            reply_one(c, hash.fields);
        }
    } else if (hash.fields.len == 0 || count == 0) {
        resp_array(c->out, 0);
    } else if (count > 0) {
        reply_sample(c, hash.fields, (uint64_t)count, with_values);
    } else {
        reply_draws(c, hash.fields, (uint64_t)-count, with_values);
    }
}
