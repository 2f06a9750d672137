#include "node/redis_port/commands/sets/members.h"

#include "node/redis_port/commands/glob.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/check.h"

enum {
    SCAN_COUNT = 10,             /* the default, as in Redis */
    PATTERN_BYTES_MAX = 4 * 1024 /* a longer pattern could take seconds, see glob.h */
};

/* ---- Scans ---- */

bool member_scan_begin(struct redis_call *c, struct member_scan *scan)
{
    *scan = (struct member_scan){.count = SCAN_COUNT, .all = true, .glob_steps = REDIS_GLOB_STEPS_MAX};
    buf_init(&scan->found);
    if (!redis_parse_cursor(c->args[2], &scan->cursor)) {
        resp_error(c->out, "ERR invalid cursor");
        return false;
    }
    return true;
}

bool member_scan_parse(struct redis_call *c, struct member_scan *scan)
{
    for (uint32_t i = 3; i < c->n; i++) {
        bool has_value = i + 1 < c->n;
        if (has_value && redis_word_is(c->args[i], "count")) {
            if (!redis_parse_integer(c->args[++i], &scan->count)) {
                resp_error(c->out, redis_error_integer);
                return false;
            }
            if (scan->count < 1) {
                resp_error(c->out, redis_error_syntax);
                return false;
            }
        } else if (has_value && redis_word_is(c->args[i], "match")) {
            scan->pattern = c->args[++i];
            scan->all = bytes_equal(scan->pattern, bytes_from_text("*"));
        } else if (redis_word_is(c->args[i], "novalues") && redis_word_is(c->args[0], "hscan")) {
            scan->no_values = true;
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

bool member_scan_matches(struct member_scan *scan, struct bytes name)
{
    return scan->all || redis_glob_within(scan->pattern, name, &scan->glob_steps);
}

void member_scan_add(struct member_scan *scan, struct bytes text)
{
    resp_bulk(&(struct resp_writer){.out = &scan->found, .protocol = 2}, text); /* the same in RESP3 */
    scan->n_found++;
}

void member_scan_end(struct redis_call *c, struct member_scan *scan, uint64_t next)
{
    if (scan->glob_steps == 0) {
        resp_error(c->out, redis_error_glob);
    } else {
        resp_array(c->out, 2);
        resp_number_text(c->out, (int64_t)next);
        resp_array(c->out, scan->n_found);
        buf_append(c->out->out, scan->found.data, scan->found.len);
    }
    if (scan->found.failed) {
        c->out->out->failed = true;
    }
    buf_deinit(&scan->found);
}

/* ---- Random members ---- */

bool member_draw_parse(struct redis_call *c, const char *with, int64_t *count, bool *has_with)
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
    if (c->n > 4 || (c->n == 4 && !redis_word_is(c->args[3], with))) {
        resp_error(c->out, redis_error_syntax);
        return false;
    }
    *has_with = c->n == 4;
    if (*has_with && (*count < -(INT64_MAX / 2) || *count > INT64_MAX / 2)) {
        resp_error(c->out, "ERR value is out of range");
        return false;
    }
    return true;
}

/* The request's seed is mixed once, so that similar seeds give unrelated sequences. */
uint64_t member_draw_begin(const struct redis_call *c)
{
    uint64_t state = ~c->random;
    return redis_random_next(&state);
}

/* Draws from the top of the range, above the last whole multiple of @n, would favour small results, and are
 * repeated. */
uint64_t member_draw_below(uint64_t *state, uint64_t n)
{
    CHECK(n > 0);
    uint64_t rest = (UINT64_MAX % n + 1) % n, drawn;
    do {
        drawn = redis_random_next(state);
    } while (drawn > UINT64_MAX - rest);
    return drawn % n;
}
