/* A change is found by comparing the two values, not by recording what commands did. Only bytes that compare
 * equal are kept, so the change is correct for any two values. The values' type only helps to make the change
 * small. */
#include "node/state/value_change.h"

#include <string.h>

#include "node/state/value_hash.h"
#include "proto/base/varint.h"
#include "proto/limits.h"

enum {
    CHANGE_HEADER_BYTES = 16,
    SPLICE_HEADER_BYTES_MAX = 9, /* three varints below 2^21 */
    CHECKED_MARGIN_BYTES = 32,
    STRING_STEP_BYTES = 32, /* strings are compared in pieces of this size */
    ALLOWED_BYTES = 64,     /* a change may have half the size of the value, plus this */
};
_Static_assert(LIMIT_VALUE_BYTES < 1 << 21, "SPLICE_HEADER_BYTES_MAX is too small");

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
};

static size_t comparison_left(const struct comparison *c)
{
    return smaller(c->old.len - c->old_at, c->new.len - c->new_at);
}

/* Count how many of the next bytes are equal. memcmp is fast but does not say where two ranges differ, so
 * compare ever smaller pieces. */
static size_t comparison_count_equal(const struct comparison *c)
{
    const uint8_t *old = c->old.data + c->old_at, *new = c->new.data + c->new_at;
    size_t equal = 0, left = comparison_left(c);
    for (size_t step = 4096; step > 0; step /= 8) {
        while (step <= left - equal && memcmp(old + equal, new + equal, step) == 0) {
            equal += step;
        }
    }
    return equal;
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

/* The fields of a hash keep their order, and new ones are appended. So where the old and the new name differ,
 * the old field was removed. */
static void compare_hashes(struct comparison *c, struct value *base)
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
        comparison_replace(c, old_end - c->old_at, bytes_equal(old.name, new.name) ? new_end - c->new_at : 0);
    }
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
    } else if (type == VALUE_HASH && comparison_left(&c) >= FIELDS_HEADER_BYTES) {
        compare_hashes(&c, base.value);
    } else {
        compare_strings(&c);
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
    return len <= LIMIT_VALUE_BYTES && load_le64(encoded.data + 8) == change_checksum(out, base.value);
}
