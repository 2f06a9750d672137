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

#include "node/redis_port/commands/hashes/hashes.h"
#include "node/redis_port/commands/sets/members.h"
#include "proto/base/alloc.h"
#include "proto/limits.h"

enum { HSCAN_WHOLE_MAX = 512, HSCAN_BUCKETS = 4096, HSCAN_STEPS_MAX = 64 };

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
    struct member_scan scan;
    struct hash hash;
    if (!member_scan_begin(c, &scan) || !hash_read(c, &hash) ||
        (hash.value != NULL && !member_scan_parse(c, &scan))) {
        return;
    }
    bool whole = fields_count(hash.fields) <= HSCAN_WHOLE_MAX;
    uint32_t from = scan.cursor < HSCAN_BUCKETS ? (uint32_t)scan.cursor : HSCAN_BUCKETS;
    uint32_t end = whole ? HSCAN_BUCKETS : step_end(hash.fields, from, scan.count);
    struct field field;
    for (size_t at = 0; fields_next(hash.fields, &at, &field);) {
        uint32_t bucket = whole ? from : hscan_bucket(field.name);
        if ((whole || (bucket >= from && bucket < end)) && member_scan_matches(&scan, field.name)) {
            member_scan_add(&scan, field.name);
            if (!scan.no_values) {
                member_scan_add(&scan, field.value);
            }
        }
    }
    member_scan_end(c, &scan, end == HSCAN_BUCKETS ? 0 : end);
}

/* ---- HRANDFIELD ---- */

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
    uint64_t state = member_draw_begin(c), skip = member_draw_below(&state, fields_count(fields));
    struct field field;
    for (size_t at = 0; fields_next(fields, &at, &field) && skip > 0; skip--) {
    }
    resp_bulk(c->out, field.name);
}

/* Reply with @n different fields, each set of them equally likely, in the order of the hash as Redis does for
 * small ones. (Knuth, The Art of Computer Programming, 3.4.2, algorithm S.) */
static void reply_sample(struct redis_call *c, struct bytes fields, uint64_t n, bool with_values)
{
    uint64_t state = member_draw_begin(c), left = fields_count(fields), wanted = n < left ? n : left;
    struct field field;
    reply_length(c, wanted, with_values);
    for (size_t at = 0; wanted > 0 && fields_next(fields, &at, &field); left--) {
        if (member_draw_below(&state, left) < wanted) {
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
    uint64_t state = member_draw_begin(c);
    uint32_t count = fields_count(fields);
    size_t begin = c->out->out->len;
    struct field *all = xmalloc(count * sizeof *all);
    for (size_t at = 0, i = 0; i < count && fields_next(fields, &at, &all[i]); i++) {
    }
    reply_length(c, n, with_values);
    while (n > 0 && c->out->out->len - begin <= HASH_REPLY_BYTES_MAX) {
        reply_field(c, &all[member_draw_below(&state, count)], with_values);
        n--;
    }
    free(all);
    if (n > 0) {
        c->out->out->len = begin;
        hash_reply_too_long(c);
    }
}

void redis_hrandfield(struct redis_call *c)
{
    int64_t count = 1;
    bool with_values = false, counted = c->n > 2;
    struct hash hash;
    if ((counted && !member_draw_parse(c, "withvalues", &count, &with_values)) || !hash_read(c, &hash)) {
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
