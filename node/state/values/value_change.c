/* A change is found by comparing the two values, not by recording what commands did. Only bytes that compare
 * equal are kept, so the change is correct for any two values. The values' type only helps to make the change
 * small. */
#include "node/state/values/value_change.h"

#include <string.h>

#include "node/state/values/value_hash.h"
#include "node/state/values/value_set_flat.h"
#include "proto/base/varint.h"
#include "proto/limits.h"

enum {
    CHANGE_HEADER_BYTES = 16,
    SPLICE_HEADER_BYTES_MAX = 12, /* three varints below 2^28 */
    CHECKED_MARGIN_BYTES = 32,
    STRING_STEP_BYTES = 32, /* strings are compared in pieces of this size */
    ALLOWED_BYTES = 64,     /* a change may have half the size of the value, plus this */
};
_Static_assert(LIMIT_LARGE_VALUE_BYTES < 1 << 28, "SPLICE_HEADER_BYTES_MAX is too small");

static size_t smaller(size_t a, size_t b)
{
    return a < b ? a : b;
}

static uint64_t change_checksum(const struct value_change *change, const struct value *base)
{
    uint64_t sum = base->len;
    for (size_t i = 0; i < change->n; i++) {
        const struct splice *s = &change->splices[i];
        size_t from = s->at - smaller(s->at, CHECKED_MARGIN_BYTES);
        size_t to = smaller(s->at + s->removed + CHECKED_MARGIN_BYTES, base->len);
        sum = bytes_hash(bytes_of(base->data + from, to - from), sum);
    }
    return sum;
}

/* ---- Comparing ---- */

struct comparison {
    struct bytes old, new;
    size_t old_at, new_at; /* `change` covers all bytes before these */
    struct value_change *change;
    size_t bytes; /* an upper bound of the size of the encoded change */
    bool too_large;
    int64_t steps_left; /* for the search in lists */
};

static size_t comparison_left(const struct comparison *c)
{
    return smaller(c->old.len - c->old_at, c->new.len - c->new_at);
}

/* Count how many bytes from @a and @b on are equal, up to @max. memcmp is fast but does not say where two
 * ranges differ, so compare ever smaller pieces. */
static size_t count_equal_from(const uint8_t *a, const uint8_t *b, size_t max)
{
    size_t equal = 0;
    for (size_t step = 4096; step > 0; step /= 8) {
        while (step <= max - equal && memcmp(a + equal, b + equal, step) == 0) {
            equal += step;
        }
    }
    return equal;
}

/* The same for the bytes before @a and @b. */
static size_t count_equal_before(const uint8_t *a, const uint8_t *b, size_t max)
{
    size_t equal = 0;
    for (size_t step = 4096; step > 0; step /= 8) {
        while (step <= max - equal && memcmp(a - equal - step, b - equal - step, step) == 0) {
            equal += step;
        }
    }
    return equal;
}

static size_t comparison_count_equal(const struct comparison *c)
{
    return count_equal_from(c->old.data + c->old_at, c->new.data + c->new_at, comparison_left(c));
}

static void comparison_keep(struct comparison *c, size_t len)
{
    c->old_at += len;
    c->new_at += len;
}

/* Replace the next @removed bytes of the old value by the next @inserted bytes of the new one. */
static void comparison_replace(struct comparison *c, size_t removed, size_t inserted)
{
    if (removed + inserted == 0) {
        return;
    }
    struct splice *last = c->change->n > 0 ? &c->change->splices[c->change->n - 1] : NULL;
    if (last == NULL || last->at + last->removed < c->old_at) {
        if (c->change->n == VALUE_CHANGE_SPLICES_MAX) {
            c->too_large = true;
            return;
        }
        last = &c->change->splices[c->change->n++];
        *last = (struct splice){.at = c->old_at, .inserted.data = c->new.data + c->new_at};
        c->bytes += SPLICE_HEADER_BYTES_MAX;
    }
    last->removed += removed;
    last->inserted.len += inserted;
    c->old_at += removed;
    c->new_at += inserted;
    c->bytes += inserted;
    if (c->bytes > c->new.len / 2 + ALLOWED_BYTES) {
        c->too_large = true;
    }
}

/* No command shifts the bytes of a string, so it is enough to compare bytes at equal offsets. */
static void compare_strings(struct comparison *c)
{
    comparison_keep(c, comparison_count_equal(c));
    while (!c->too_large && comparison_left(c) >= STRING_STEP_BYTES) {
        if (memcmp(c->old.data + c->old_at, c->new.data + c->new_at, STRING_STEP_BYTES) == 0) {
            comparison_keep(c, comparison_count_equal(c));
        } else {
            comparison_replace(c, STRING_STEP_BYTES, STRING_STEP_BYTES);
        }
    }
}

/* The fields of a hash or a set keep their order, and new ones are appended. So where the old and the new
 * name differ, the old field was removed. In a sorted set, the field that comes first in the order is missing
 * from the other value. */
static void compare_fields(struct comparison *c, struct value *base, bool sorted)
{
    comparison_replace(c, FIELDS_HEADER_BYTES, FIELDS_HEADER_BYTES);
    while (!c->too_large) {
        size_t start = value_hash_field_start(base, c->old_at, c->old_at + comparison_count_equal(c));
        comparison_keep(c, start - c->old_at);
        struct field old, new;
        size_t old_end = c->old_at, new_end = c->new_at;
        if (!fields_next(c->old, &old_end, &old) || !fields_next(c->new, &new_end, &new)) {
            return;
        }
        if (bytes_equal(old.name, new.name)) {
            comparison_replace(c, old_end - c->old_at, new_end - c->new_at);
        } else if (sorted && set_member_compare(flat_set_member(old), flat_set_member(new)) > 0) {
            comparison_replace(c, 0, new_end - c->new_at);
        } else {
            comparison_replace(c, old_end - c->old_at, 0);
        }
    }
}

/* ---- Comparing lists ----
 *
 * Items are inserted and removed anywhere, and may repeat, so the first difference does not tell what
 * happened. Instead, take a few bytes from the middle of the new list, the probe, and look for them in the
 * old list. Keep the longest run of equal bytes around a match, and compare what is before and behind that
 * run in the same way. The bounds of items do not matter.
 *
 * The result need not be the smallest change. Where long stretches of a list repeat, and several items are
 * inserted or removed in the middle at once, the longest run may be at a wrong place. */

enum {
    PROBE_BYTES = 16,
    NEAR_BYTES = 256,    /* before a search goes further, it makes sure that there is a match */
    SEARCH_BYTES = 4096, /* how far a search goes on behind its first match */
    /* These limit the time for two lists to a few milliseconds. What is left then counts as different. */
    STEPS_PER_BYTE = 4,
    STEPS_MAX = 512 * 1024,
    COMPARED_BYTES_A_STEP = 32,
    COMPARISON_STEPS = 32, /* the fixed cost of measuring a run */
};

/* Parts of the old and the new list, and the best run that was found in them. */
struct run_search {
    struct bytes old, new;
    size_t probe;         /* its offset in `new` */
    size_t match;         /* its offset in `old`, for the run */
    size_t before, after; /* the run's bytes before the probe, and from the probe on */
    size_t gain;          /* 0: there is no run */
};

/* If the probe is also at the offset @match of s->old, can the run around it be longer than the best? */
static bool run_may_be_longer(const struct run_search *s, size_t match)
{
    const uint8_t *old = s->old.data + match, *new = s->new.data + s->probe;
    return s->gain == 0 ||
           (s->before < smaller(match, s->probe) && *(old - s->before - 1) == *(new - s->before - 1)) ||
           (s->after < smaller(s->old.len - match, s->new.len - s->probe) && old[s->after] == new[s->after]);
}

static void run_measure(struct comparison *c, struct run_search *s, size_t match)
{
    const uint8_t *old = s->old.data + match, *new = s->new.data + s->probe;
    size_t old_rest = s->old.len - match, new_rest = s->new.len - s->probe;
    size_t before = count_equal_before(old, new, smaller(match, s->probe));
    size_t after = count_equal_from(old, new, smaller(old_rest, new_rest));
    c->steps_left -= (int64_t)(COMPARISON_STEPS + (before + after) / COMPARED_BYTES_A_STEP);
    /* Keeping a distant run loses bytes: on one side of it, the old part is too short for the new one. */
    size_t lost = smaller(s->old.len, s->new.len) - smaller(match, s->probe) - smaller(old_rest, new_rest);
    if (before + after > lost / 4 + s->gain) {
        s->match = match;
        s->before = before;
        s->after = after;
        s->gain = before + after - lost / 4;
    }
}

static inline void run_try(struct comparison *c, struct run_search *s, size_t match)
{
    if (match <= s->old.len - PROBE_BYTES &&
        memcmp(s->old.data + match, s->new.data + s->probe, PROBE_BYTES) == 0 &&
        run_may_be_longer(s, match)) {
        run_measure(c, s, match);
    }
}

static bool probe_occurs(struct comparison *c, const struct run_search *s)
{
    c->steps_left -= (int64_t)(s->old.len / COMPARED_BYTES_A_STEP);
    return memmem(s->old.data, s->old.len, s->new.data + s->probe, PROBE_BYTES) != NULL;
}

/* Look for the probe, nearest first, around the two offsets that it has if nothing before it changed, or
 * nothing behind it. Offsets that wrap around are out of range, and so are not tried. */
static void run_find(struct comparison *c, struct run_search *s)
{
    size_t from_start = s->probe, from_end = s->probe + s->old.len - s->new.len;
    size_t end = s->old.len > s->new.len ? s->old.len : s->new.len;
    for (size_t distance = 0; distance < end && s->gain < s->new.len / 2 && c->steps_left-- > 0; distance++) {
        run_try(c, s, from_start + distance);
        run_try(c, s, from_start - distance);
        if (from_end != from_start) {
            run_try(c, s, from_end + distance);
            run_try(c, s, from_end - distance);
        }
        if (s->gain > 0) {
            end = smaller(end, distance + SEARCH_BYTES);
        } else if (distance == NEAR_BYTES && !probe_occurs(c, s)) {
            return;
        }
    }
}

/* Compare the next @old_len and @new_len bytes of two lists. */
static void compare_list_parts(struct comparison *c, size_t old_len, size_t new_len)
{
    static const uint8_t probe_eighths[] = {4, 2, 6, 1, 7}; /* a probe may hit bytes that are new */
    const uint8_t *old = c->old.data + c->old_at, *new = c->new.data + c->new_at;
    size_t shorter = smaller(old_len, new_len), head = count_equal_from(old, new, shorter);
    size_t tail = count_equal_before(old + old_len, new + new_len, shorter - head);
    struct run_search s = {.old = bytes_of(old + head, old_len - head - tail),
        .new = bytes_of(new + head, new_len - head - tail)};
    bool searchable = shorter - head - tail >= PROBE_BYTES && !c->too_large;
    for (size_t i = 0; searchable && s.gain == 0 && i < sizeof probe_eighths; i++) {
        s.probe = (s.new.len - PROBE_BYTES) * probe_eighths[i] / 8;
        run_find(c, &s);
    }
    comparison_keep(c, head);
    if (s.gain == 0) {
        comparison_replace(c, s.old.len, s.new.len);
    } else {
        compare_list_parts(c, s.match - s.before, s.probe - s.before);
        comparison_keep(c, s.before + s.after);
        compare_list_parts(c, s.old.len - s.match - s.after, s.new.len - s.probe - s.after);
    }
    comparison_keep(c, tail);
}

static void compare_lists(struct comparison *c)
{
    comparison_replace(c, FIELDS_HEADER_BYTES, FIELDS_HEADER_BYTES);
    c->steps_left = (int64_t)smaller(STEPS_PER_BYTE * (c->old.len + c->new.len), STEPS_MAX);
    compare_list_parts(c, c->old.len - c->old_at, c->new.len - c->new_at);
}

/* ---- The encoding ---- */

static struct bytes change_write(const struct value_change *change, struct value_base base, uint8_t *out)
{
    store_le64(out, base.version);
    store_le64(out + 8, change_checksum(change, base.value));
    uint8_t *at = out + CHANGE_HEADER_BYTES;
    for (size_t i = 0, passed = 0; i < change->n; i++) {
        const struct splice *s = &change->splices[i];
        at = varint_write(at, s->at - passed);
        at = varint_write(at, s->removed);
        at = varint_write(at, s->inserted.len);
        memcpy(at, s->inserted.data, s->inserted.len);
        at += s->inserted.len;
        passed = s->at + s->removed;
    }
    return bytes_of(out, (size_t)(at - out));
}

bool value_change_encode(
    struct value_base base, const struct value *value, uint8_t type, struct arena *arena, struct bytes *out)
{
    struct value_change change;
    change.n = 0;
    struct comparison c = {.old = value_bytes(base.value),
        .new = value_bytes(value),
        .change = &change,
        .bytes = CHANGE_HEADER_BYTES};
    if (value == base.value) {
        comparison_keep(&c, value->len); /* only the expiry is new */
    } else if (type == VALUE_STRING || comparison_left(&c) < FIELDS_HEADER_BYTES) {
        compare_strings(&c);
    } else if (type == VALUE_LIST) {
        compare_lists(&c);
    } else {
        compare_fields(&c, base.value, type == VALUE_ZSET);
    }
    comparison_replace(&c, c.old.len - c.old_at, c.new.len - c.new_at);
    if (c.too_large) {
        return false;
    }
    *out = change_write(&change, base, arena_alloc(arena, c.bytes));
    return true;
}

bool value_change_decode(struct value_base base, struct bytes encoded, struct value_change *out)
{
    if (base.value == NULL || encoded.len < CHANGE_HEADER_BYTES || load_le64(encoded.data) != base.version) {
        return false;
    }
    struct bytes in = bytes_of(encoded.data + CHANGE_HEADER_BYTES, encoded.len - CHANGE_HEADER_BYTES);
    size_t passed = 0, len = base.value->len;
    for (out->n = 0; in.len > 0; out->n++) {
        uint64_t kept, removed, inserted, left = base.value->len - passed;
        if (out->n == VALUE_CHANGE_SPLICES_MAX || !varint_read(&in, &kept) || !varint_read(&in, &removed) ||
            !varint_read(&in, &inserted) || kept > left || removed > left - kept || inserted > in.len) {
            return false;
        }
        out->splices[out->n] =
            (struct splice){.at = passed + kept, .removed = removed, .inserted = bytes_of(in.data, inserted)};
        in = bytes_of(in.data + inserted, in.len - inserted);
        passed += kept + removed;
        len = len - removed + inserted;
    }
    return len <= LIMIT_LARGE_VALUE_BYTES && load_le64(encoded.data + 8) == change_checksum(out, base.value);
}
