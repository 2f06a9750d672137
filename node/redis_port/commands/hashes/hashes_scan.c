/* HSCAN and HRANDFIELD. */
#include <stdlib.h>

#include "node/redis_port/commands/hashes/hashes.h"
#include "node/redis_port/commands/sets/container.h"
#include "node/redis_port/commands/sets/members.h"
#include "proto/base/alloc.h"

static void scan_field(void *data, struct field field)
{
    struct member_scan *scan = data;
    if (member_scan_matches(scan, field.name)) {
        member_scan_add(scan, field.name);
        if (!scan->no_values) {
            member_scan_add(scan, field.value);
        }
    }
}

void redis_hscan(struct redis_call *c)
{
    struct member_scan scan;
    if (!member_scan_begin(c, &scan) ||
        !member_scan_read(c, VALUE_HASH, value_hash_scan_start(scan.cursor), &scan)) {
        return;
    }
    uint32_t steps = scan.count < UINT32_MAX ? (uint32_t)scan.count : UINT32_MAX;
    if (value_is_tree(scan.value)) {
        steps = steps < LIMIT_SCAN_LOOKS ? steps : LIMIT_SCAN_LOOKS;
        transaction_add_work(c->t, (uint64_t)steps * HASH_FIELD_WORK_BYTES);
    }
    const uint64_t next = value_hash_scan(scan.value, scan.cursor, steps, scan_field, &scan);
    member_scan_end(c, &scan, next != 0 ? next : value_hash_scan_cursor(scan.page_end));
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

static struct field field_at(const struct value *hash, uint64_t rank)
{
    struct value_cursor cursor;
    value_seek(hash, (uint32_t)rank, &cursor);
    return value_next(&cursor);
}

/* Reply with @n fields of a tree. If they are @distinct, there are no more than it has. */
static void reply_tree_draws(
    struct redis_call *c, const struct value *hash, uint64_t n, bool distinct, bool with_values)
{
    const uint32_t count = value_count(hash);
    n = distinct && n > count ? count : n;
    if (!container_afford_changes(c, n, "draw fewer at a time")) {
        return;
    }
    const size_t begin = c->out->out->len;
    uint32_t *ranks = member_draw_ranks(c, count, (uint32_t)n, distinct);
    reply_length(c, n, with_values);
    for (uint32_t i = 0; i < n && !hash_reply_overflows(c, begin); i++) {
        const struct field field = field_at(hash, ranks[i]);
        reply_field(c, &field, with_values);
    }
    free(ranks);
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
    transaction_show_fields(c->t, c->args[1], NULL, 0, 0);
    const uint64_t n = count < 0 ? (uint64_t)-count : (uint64_t)count;
    if (!counted && hash.value == NULL) {
        resp_null(c->out);
    } else if (!counted) {
        uint64_t state = member_draw_begin(c);
        resp_bulk(c->out, field_at(hash.value, member_draw_below(&state, value_count(hash.value))).name);
    } else if (hash.value == NULL || count == 0) {
        resp_array(c->out, 0);
    } else if (value_is_tree(hash.value)) {
        reply_tree_draws(c, hash.value, n, count > 0, with_values);
    } else if (count > 0) {
        reply_sample(c, value_bytes(hash.value), n, with_values);
    } else {
        reply_draws(c, value_bytes(hash.value), n, with_values);
    }
}
