#include "node/redis_port/commands/sets/members.h"

#include <stdlib.h>

#include "node/redis_port/commands/glob.h"
#include "node/redis_port/commands/number.h"
#include "proto/base/alloc.h"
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

static bool member_scan_parse(struct redis_call *c, struct member_scan *scan)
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
        resp_error_of(c->out, "ERR pattern is too long: at most %d bytes, not %zu", (int)PATTERN_BYTES_MAX,
            scan->pattern.len);
        return false;
    }
    return true;
}

bool member_scan_read(struct redis_call *c, uint8_t type, uint64_t from, struct member_scan *scan)
{
    uint8_t found_type;
    struct transaction_value page;
    if (transaction_count_members(c->t, c->args[1], &found_type) == 0) {
        return true; /* as in Redis, the options are then ignored */
    }
    if (found_type != type) {
        resp_error(c->out, redis_error_wrongtype);
        return false;
    }
    if (!member_scan_parse(c, scan)) {
        return false;
    }
    const uint32_t members = scan->count < LIMIT_SCAN_LOOKS ? (uint32_t)scan->count : LIMIT_SCAN_LOOKS;
    scan->page_end = transaction_get_page(c->t, c->args[1], from, members, &page);
    scan->value = page.value;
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

/* Add @rank to a hash table with @mask + 1 slots, in which 0 is an empty slot. False: it was there. */
static bool add_drawn_rank(uint32_t *slots, uint32_t mask, uint32_t rank)
{
    uint32_t at = (uint32_t)(rank * 0x9e3779b97f4a7c15u >> 32) & mask;
    for (; slots[at] != 0; at = (at + 1) & mask) {
        if (slots[at] == rank + 1) {
            return false;
        }
    }
    slots[at] = rank + 1;
    return true;
}

/* Draw @n different ranks below @count, each set of them equally likely, in O(n). (Floyd's algorithm;
 * Bentley, Programming Pearls: A Sample of Brilliance, 1987.) */
static void draw_distinct_ranks(uint64_t *state, uint32_t count, uint32_t n, uint32_t *ranks)
{
    uint32_t size = 2;
    while (size < 2 * n) {
        size *= 2;
    }
    uint32_t *slots = xcalloc(size, sizeof *slots);
    for (uint32_t i = 0, last = count - n; i < n; i++, last++) {
        ranks[i] = (uint32_t)member_draw_below(state, last + 1);
        if (!add_drawn_rank(slots, size - 1, ranks[i])) {
            ranks[i] = last;
            add_drawn_rank(slots, size - 1, last);
        }
    }
    free(slots);
}

uint32_t *member_draw_ranks(const struct redis_call *c, uint32_t count, uint32_t n, bool distinct)
{
    uint64_t state = member_draw_begin(c);
    uint32_t *ranks = xmalloc((n + (size_t)1) * sizeof *ranks);
    if (distinct) {
        draw_distinct_ranks(&state, count, n, ranks);
    }
    for (uint32_t i = 0; !distinct && i < n; i++) {
        ranks[i] = (uint32_t)member_draw_below(&state, count);
    }
    return ranks;
}
