/* A flat set is a hash, so value_hash.c finds its members. A change becomes a list of splices, and the value
 * is copied once. A member whose score changes is removed, and inserted at its new place. */
#include "node/state/values/value_set_flat.h"

#include <math.h>
#include <stdlib.h>

#include "node/state/values/value_hash.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/varint.h"

enum {
    SCAN_WHOLE_MAX = 512, /* a scan visits up to this many members in one call */
    SCAN_CALLS_MAX = 64,  /* each call reads the whole value, so a scan must not take many more */
};

/* The score in the @value of a field; NaN if there is no field. */
static double flat_score(struct bytes value)
{
    if (value.data == NULL) {
        return NAN;
    }
    return value.len == SCORE_BYTES ? score_load(value.data) : 0;
}

struct set_member flat_set_member(struct field field)
{
    return (struct set_member){.name = field.name, .score = flat_score(field.value)};
}

void flat_set_add(struct buf *out, uint8_t type, struct set_member m)
{
    uint8_t score[SCORE_BYTES];
    score_store(score, m.score);
    fields_add(out, m.name, bytes_of(score, type == VALUE_ZSET ? SCORE_BYTES : 0));
}

size_t flat_set_member_bytes(uint8_t type, struct bytes name)
{
    return varint_size(name.len) + name.len + 1 + (type == VALUE_ZSET ? SCORE_BYTES : 0);
}

/* ---- Reading ---- */

double flat_set_find(struct value *set, struct bytes name)
{
    struct bytes value;
    return value_hash_find(set, name, &value) ? flat_score(value) : NAN;
}

void flat_set_find_all(struct value *set, const struct bytes *names, uint32_t n, double *scores)
{
    struct bytes *values = xmalloc((n + (size_t)1) * sizeof *values);
    value_hash_find_all(set, names, n, values);
    for (uint32_t i = 0; i < n; i++) {
        scores[i] = flat_score(values[i]);
    }
    free(values);
}

struct flat_bound {
    struct set_member m;
    bool inclusive, by_name;
};

static bool is_before_bound(const void *target, struct field_place place, struct field field)
{
    (void)place;
    const struct flat_bound *bound = target;
    double score = flat_score(field.value);
    if (score != bound->m.score) {
        return score < bound->m.score;
    }
    int order = bound->by_name ? bytes_compare(field.name, bound->m.name) : 0;
    return order < 0 || (order == 0 && bound->inclusive);
}

uint32_t flat_set_rank(struct value *set, struct set_member m, bool inclusive)
{
    struct flat_bound bound = {.m = m, .inclusive = inclusive, .by_name = m.name.data != NULL};
    return value_hash_seek(set, FIELD_PLACE_FIRST, is_before_bound, &bound).rank;
}

static bool is_before_rank(const void *target, struct field_place place, struct field field)
{
    (void)field;
    return place.rank < *(const uint32_t *)target;
}

void flat_set_range(struct value *set, uint32_t first, uint32_t n, struct set_member *out)
{
    size_t at = value_hash_seek(set, FIELD_PLACE_FIRST, is_before_rank, &first).at;
    struct field field;
    for (uint32_t i = 0; i < n && fields_next(value_bytes(set), &at, &field); i++) {
        out[i] = flat_set_member(field);
    }
}

uint64_t flat_set_scan(struct value *set, uint32_t cursor, uint32_t steps,
    void (*visit)(void *data, struct set_member m), void *data)
{
    const uint64_t hashes = (uint64_t)UINT32_MAX + 1;
    uint32_t count = fields_count(value_bytes(set)), least = count / SCAN_CALLS_MAX;
    bool whole = count <= SCAN_WHOLE_MAX;
    uint64_t end = whole ? hashes : cursor + (hashes / count + 1) * (steps > least ? steps : least);
    struct field field;
    for (size_t at = 0; fields_next(value_bytes(set), &at, &field);) {
        uint32_t hash = whole ? cursor : member_name_hash(field.name);
        if (hash >= cursor && hash < end) {
            visit(data, flat_set_member(field));
        }
    }
    return end < hashes ? end : 0;
}

/* ---- Writing ---- */

struct flat_edit {
    uint8_t type;
    struct set_member *members; /* the changes, each name once; later only the members to insert */
    uint32_t n_members;
    struct splice *removals; /* by offset */
    uint32_t n_removals;
    struct buf names; /* `members` may borrow from this */
};

/* Copy @changes to edit->members, but of several changes of one name only the last. */
static void flat_edit_take_changes(struct flat_edit *edit, const struct set_member *changes, uint32_t n)
{
    if (n == 1) {
        edit->members[edit->n_members++] = changes[0];
        return;
    }
    struct field *fields = xmalloc(n * sizeof *fields), field;
    for (uint32_t i = 0; i < n; i++) {
        fields[i] = (struct field){changes[i].name, bytes_of(&changes[i].score, sizeof(double))};
    }
    fields_set(bytes_of(NULL, 0), fields, n, &edit->names);
    CHECK(!edit->names.failed);
    free(fields);
    for (size_t at = 0; fields_next(buf_bytes(&edit->names), &at, &field);) {
        struct set_member *m = &edit->members[edit->n_members++];
        m->name = field.name;
        memcpy(&m->score, field.value.data, sizeof m->score);
    }
}

static int compare_splice_offsets(const void *left, const void *right)
{
    const struct splice *a = left, *b = right;
    return (a->at > b->at) - (a->at < b->at);
}

static int compare_set_members(const void *left, const void *right)
{
    return set_member_compare(*(const struct set_member *)left, *(const struct set_member *)right);
}

/* Look up edit->members in @set, note the fields to remove, and keep only the members to insert. */
static void flat_edit_compare(struct flat_edit *edit, struct value *set)
{
    uint32_t n = edit->n_members;
    struct bytes *names = xmalloc((size_t)2 * n * sizeof *names), *values = names + n;
    for (uint32_t i = 0; i < n; i++) {
        names[i] = edit->members[i].name;
    }
    value_hash_prepare_write(set, n);
    value_hash_find_all(set, names, n, values);
    edit->n_members = 0;
    for (uint32_t i = 0; i < n; i++) {
        struct set_member m = edit->members[i];
        double old = flat_score(values[i]);
        if (!isnan(old) && !isnan(m.score) && (edit->type == VALUE_SET || score_is_same(old, m.score))) {
            continue;
        }
        if (!isnan(old)) {
            size_t len = flat_set_member_bytes(edit->type, m.name);
            size_t end = (size_t)(values[i].data - set->data) + values[i].len;
            edit->removals[edit->n_removals++] = (struct splice){.at = end - len, .removed = len};
        }
        if (!isnan(m.score)) {
            edit->members[edit->n_members++] = m;
        }
    }
    free(names);
    qsort(edit->removals, edit->n_removals, sizeof *edit->removals, compare_splice_offsets);
    if (edit->type == VALUE_ZSET) {
        qsort(edit->members, edit->n_members, sizeof *edit->members, compare_set_members);
    }
}

static struct value *flat_edit_apply(const struct flat_edit *edit, struct value *set)
{
    struct buf fields = {0};
    for (uint32_t i = 0; i < edit->n_members; i++) {
        flat_set_add(&fields, edit->type, edit->members[i]);
    }
    CHECK(!fields.failed);
    struct splice *splices = xmalloc(((size_t)edit->n_members + edit->n_removals) * sizeof *splices);
    struct field_place place = FIELD_PLACE_FIRST;
    size_t n = 0, removed = 0, inserted_bytes = 0;
    for (uint32_t i = 0; i < edit->n_members; i++) {
        struct flat_bound bound = {.m = edit->members[i], .by_name = true};
        if (edit->type == VALUE_ZSET) {
            place = value_hash_seek(set, place, is_before_bound, &bound);
        } else if (set != NULL) {
            place.at = set->len;
        }
        while (removed < edit->n_removals && edit->removals[removed].at < place.at) {
            splices[n++] = edit->removals[removed++];
        }
        size_t len = flat_set_member_bytes(edit->type, bound.m.name);
        splices[n++] =
            (struct splice){.at = place.at, .inserted = bytes_of(fields.data + inserted_bytes, len)};
        inserted_bytes += len;
    }
    while (removed < edit->n_removals) {
        splices[n++] = edit->removals[removed++];
    }
    uint32_t count = set != NULL ? fields_count(value_bytes(set)) : 0;
    struct value *result = value_hash_splice(set, splices, n, count + edit->n_members - edit->n_removals);
    free(splices);
    buf_deinit(&fields);
    return result;
}

struct value *flat_set_change(struct value *set, uint8_t type, const struct set_member *changes, uint32_t n)
{
    struct flat_edit edit = {.type = type};
    if (n > 0) {
        edit.members = xmalloc(n * sizeof *edit.members);
        edit.removals = xmalloc(n * sizeof *edit.removals);
        flat_edit_take_changes(&edit, changes, n);
        flat_edit_compare(&edit, set);
    }
    struct value *result = NULL;
    if (edit.n_members > 0 || edit.n_removals > 0) {
        result = flat_edit_apply(&edit, set);
    } else if (set != NULL) {
        result = value_ref(set);
    }
    free(edit.members);
    free(edit.removals);
    buf_deinit(&edit.names);
    return result;
}
