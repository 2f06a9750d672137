/* The value of a hash; see fields.h for the format.
 *
 * Several changes are made in one pass over the old fields: each field is looked up in an index of the
 * changed names, which lives as long as the call. Unchanged fields are copied in runs.
 *
 * The index is a hash table. Clients choose the names, and can compute their hashes: the functions here are
 * pure and have no secret seed. A client could therefore send thousands of colliding names, and each look-up
 * would compare all of them. So the table has an allowance of probes (INDEX_PROBES for each look-up), which
 * names that do not collide on purpose hardly use. When the allowance is used up, the names are sorted and
 * found by binary search instead. The worst case is then O((fields + n) log n) comparisons.
 *
 * Without memory for the index, the process aborts (alloc.h). Without memory for the result, the result's
 * buffer is marked `failed`. */
#include "proto/fields.h"

#include <math.h>
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/varint.h"
#include "proto/scores.h"
#include "proto/value_type.h"

enum {
    FIELD_BYTES_MIN = 2,      /* the lengths of an empty name and an empty value */
    INDEX_DIRECT_MAX = 8,     /* up to this number, names are compared one by one, which is faster */
    INDEX_PROBES = 8,         /* slots that a look-up may probe beyond the first, on average */
    INDEX_PROBES_FREE = 1024, /* the initial allowance of probes */
};

/* ---- One field ---- */

/* Read a length and that many bytes: a name or a value. */
static bool fields_read_run(struct bytes in, size_t *at, struct bytes *out)
{
    struct bytes rest = bytes_of(in.data + *at, in.len - *at);
    uint64_t length;
    if (!varint_read_strict(&rest, &length) || length > UINT32_MAX || length > rest.len) {
        return false;
    }
    *out = bytes_of(rest.data, (size_t)length);
    *at = in.len - rest.len + (size_t)length;
    return true;
}

/* Read the field at *@at. Returns false at the end and for malformed bytes, so damaged input is never
 * overrun. */
static bool fields_read_field(struct bytes in, size_t *at, struct field *out)
{
    return fields_read_run(in, at, &out->name) && fields_read_run(in, at, &out->value);
}

static void fields_put_run(struct buf *out, struct bytes run)
{
    CHECK(run.len <= UINT32_MAX);
    uint8_t *at = buf_reserve(out, VARINT_BYTES_MAX + run.len);
    if (at == NULL) {
        return;
    }
    at = varint_write(at, run.len);
    if (run.len > 0) {
        memcpy(at, run.data, run.len);
    }
    out->len = (size_t)(at - out->data) + run.len;
}

/* ---- The index: from a name to its number, which is its position in the order of adding ---- */

#define NO_NAME UINT32_MAX

struct index_entry {
    struct bytes name;
    uint32_t number;
};

struct index_slot {
    uint32_t number_plus_1; /* 0: free */
    uint32_t tag;           /* the upper half of the name's hash; the lower half chose the slot */
};

struct names_index {
    uint32_t n;
    struct index_entry *entries; /* in the order of adding; once `sorted`, by name, then that order */
    uint32_t *first;             /* first[i]: the number of the first added name that equals name i */
    struct index_slot *slots;    /* the hash table; NULL if the names are few, or sorted */
    uint32_t mask;               /* number of slots - 1 */
    uint64_t allowance;          /* probes left before the index falls back to sorting */
    bool sorted;
    struct index_entry few_entries[INDEX_DIRECT_MAX];
    uint32_t few_first[INDEX_DIRECT_MAX];
};

/* Allocate room for @n_max names, which names_index_add adds. */
static void names_index_init(struct names_index *x, uint32_t n_max)
{
    *x = (struct names_index){.allowance = INDEX_PROBES_FREE};
    if (n_max <= INDEX_DIRECT_MAX) {
        x->entries = x->few_entries;
        x->first = x->few_first;
        return;
    }
    x->entries = xmalloc(n_max * sizeof *x->entries);
    x->first = xmalloc(n_max * sizeof *x->first);
}

static void names_index_deinit(struct names_index *x)
{
    if (x->entries != x->few_entries) {
        free(x->entries);
        free(x->first);
    }
    free(x->slots);
}

static void names_index_add(struct names_index *x, struct bytes name)
{
    x->entries[x->n] = (struct index_entry){.name = name, .number = x->n};
    x->n++;
}

static int compare_index_entries(const void *left, const void *right)
{
    const struct index_entry *a = left, *b = right;
    int order = bytes_compare(a->name, b->name);
    if (order != 0 || a->number == b->number) {
        return order;
    }
    return a->number < b->number ? -1 : 1;
}

static void names_index_sort(struct names_index *x)
{
    free(x->slots);
    x->slots = NULL;
    qsort(x->entries, x->n, sizeof *x->entries, compare_index_entries);
    x->sorted = true;
    for (uint32_t i = 0; i < x->n; i++) {
        bool again = i > 0 && bytes_equal(x->entries[i].name, x->entries[i - 1].name);
        x->first[x->entries[i].number] = again ? x->first[x->entries[i - 1].number] : x->entries[i].number;
    }
}

/* Find the slot of @name, or the free slot where @name belongs. Returns NULL if the allowance is used up. */
static struct index_slot *names_index_probe(struct names_index *x, struct bytes name, uint32_t *tag)
{
    uint64_t hash = bytes_hash(name, 0);
    *tag = (uint32_t)(hash >> 32);
    x->allowance += INDEX_PROBES;
    for (uint32_t at = (uint32_t)hash & x->mask; x->allowance > 0; at = (at + 1) & x->mask, x->allowance--) {
        struct index_slot *slot = &x->slots[at];
        if (slot->number_plus_1 == 0 ||
            (slot->tag == *tag && bytes_equal(x->entries[slot->number_plus_1 - 1].name, name))) {
            return slot;
        }
    }
    return NULL;
}

static uint32_t names_index_find_among_first(const struct names_index *x, uint32_t n, struct bytes name)
{
    for (uint32_t i = 0; i < n; i++) {
        if (bytes_equal(x->entries[i].name, name)) {
            return i;
        }
    }
    return NO_NAME;
}

/* Build the index when all names are added; then x->first and names_index_find can be used. */
static void names_index_build(struct names_index *x)
{
    if (x->n <= INDEX_DIRECT_MAX) {
        for (uint32_t i = 0; i < x->n; i++) {
            uint32_t earlier = names_index_find_among_first(x, i, x->entries[i].name);
            x->first[i] = earlier == NO_NAME ? i : earlier;
        }
        return;
    }
    uint64_t slots = 32; /* a power of two, at most half of it used */
    while (slots < 2 * (uint64_t)x->n) {
        slots *= 2;
    }
    CHECK(slots <= (uint64_t)UINT32_MAX + 1);
    x->slots = xcalloc(slots, sizeof *x->slots);
    x->mask = (uint32_t)(slots - 1);
    for (uint32_t i = 0; i < x->n; i++) {
        uint32_t tag;
        struct index_slot *slot = names_index_probe(x, x->entries[i].name, &tag);
        if (slot == NULL) {
            names_index_sort(x);
            return;
        }
        if (slot->number_plus_1 == 0) {
            *slot = (struct index_slot){.number_plus_1 = i + 1, .tag = tag};
        }
        x->first[i] = slot->number_plus_1 - 1;
    }
}

static uint32_t names_index_bisect(const struct names_index *x, struct bytes name)
{
    uint32_t low = 0, high = x->n; /* before low: smaller names; from high on: not smaller */
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (bytes_compare(x->entries[middle].name, name) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < x->n && bytes_equal(x->entries[low].name, name) ? x->entries[low].number : NO_NAME;
}

/* Return the number that @name got when it was first added, or NO_NAME. */
static uint32_t names_index_find(struct names_index *x, struct bytes name)
{
    if (x->slots != NULL) {
        uint32_t tag;
        const struct index_slot *slot = names_index_probe(x, name, &tag);
        if (slot != NULL) {
            return slot->number_plus_1 == 0 ? NO_NAME : slot->number_plus_1 - 1;
        }
        names_index_sort(x);
    }
    if (x->sorted) {
        return names_index_bisect(x, name);
    }
    return names_index_find_among_first(x, x->n, name);
}

/* ---- Reading ---- */

uint32_t fields_count(struct bytes encoded)
{
    return encoded.len < FIELDS_HEADER_BYTES ? 0 : load_le32(encoded.data);
}

bool fields_next(struct bytes encoded, size_t *at, struct field *out)
{
    size_t from = *at == 0 ? FIELDS_HEADER_BYTES : *at;
    if (from >= encoded.len || !fields_read_field(encoded, &from, out)) {
        return false;
    }
    *at = from;
    return true;
}

bool fields_valid(struct bytes encoded)
{
    uint32_t count = fields_count(encoded);
    if (count == 0 || count > (encoded.len - FIELDS_HEADER_BYTES) / FIELD_BYTES_MIN) {
        return false;
    }
    struct names_index names;
    struct field field;
    size_t at = 0;
    names_index_init(&names, count);
    while (names.n < count && fields_next(encoded, &at, &field)) {
        names_index_add(&names, field.name);
    }
    bool valid = names.n == count && at == encoded.len;
    if (valid) {
        names_index_build(&names);
        for (uint32_t i = 0; valid && i < count; i++) {
            valid = names.first[i] == i;
        }
    }
    names_index_deinit(&names);
    return valid;
}

static bool fields_have_no_values(struct bytes encoded)
{
    struct field field;
    size_t at = 0;
    uint32_t n = 0;
    for (; fields_next(encoded, &at, &field); n++) {
        if (field.value.len > 0) {
            return false;
        }
    }
    return n > 0 && n == fields_count(encoded) && at == encoded.len;
}

static bool fields_have_ordered_scores(struct bytes encoded)
{
    struct field field;
    struct set_member before = {.score = -INFINITY};
    for (size_t at = 0; fields_next(encoded, &at, &field);) {
        if (field.value.len != SCORE_BYTES) {
            return false;
        }
        struct set_member member = {.name = field.name, .score = score_load(field.value.data)};
        if (isnan(member.score) || set_member_compare(before, member) > 0) {
            return false;
        }
        before = member;
    }
    return true;
}

bool fields_valid_as(uint8_t type, struct bytes encoded)
{
    switch (type) {
    case VALUE_HASH:
    case VALUE_LARGE_HASH:
    case VALUE_LARGE_SET:
    case VALUE_LARGE_ZSET:
    case VALUE_LARGE_LIST:
        return fields_valid(encoded);
    case VALUE_SET:
        return fields_have_no_values(encoded) && fields_valid(encoded);
    case VALUE_ZSET:
        return fields_have_ordered_scores(encoded) && fields_valid(encoded);
    case VALUE_LIST:
        return fields_have_no_values(encoded);
    default:
        return false;
    }
}

bool fields_find(struct bytes encoded, struct bytes name, struct bytes *value)
{
    struct field field;
    for (size_t at = 0; fields_next(encoded, &at, &field);) {
        if (bytes_equal(field.name, name)) {
            *value = field.value;
            return true;
        }
    }
    return false;
}

void fields_find_all(struct bytes encoded, const struct bytes *names, uint32_t n, struct bytes *values)
{
    struct names_index index;
    struct field field;
    names_index_init(&index, n);
    for (uint32_t i = 0; i < n; i++) {
        names_index_add(&index, names[i]);
        values[i] = bytes_of(NULL, 0);
    }
    names_index_build(&index);
    for (size_t at = 0; fields_next(encoded, &at, &field);) {
        uint32_t number = names_index_find(&index, field.name);
        if (number != NO_NAME) {
            values[number] = field.value;
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        values[i] = values[index.first[i]];
    }
    names_index_deinit(&index);
}

bool fields_equal(struct bytes a, struct bytes b)
{
    uint32_t count = fields_count(a);
    if (a.len != b.len || count != fields_count(b)) {
        return false; /* equal hashes have equal lengths, whatever the order of their fields */
    }
    if (bytes_equal(a, b)) {
        return true;
    }
    struct names_index names;
    struct field field;
    struct bytes *values = xmalloc((count + (size_t)1) * sizeof *values);
    names_index_init(&names, count);
    for (size_t at = 0; names.n < count && fields_next(a, &at, &field);) {
        values[names.n] = field.value;
        names_index_add(&names, field.name);
    }
    names_index_build(&names);
    bool equal = true;
    for (size_t at = 0; equal && fields_next(b, &at, &field);) {
        uint32_t number = names_index_find(&names, field.name);
        equal = number != NO_NAME && bytes_equal(values[number], field.value);
    }
    names_index_deinit(&names);
    free(values);
    return equal;
}

/* ---- Writing ---- */

void fields_begin(struct buf *out)
{
    static const uint8_t count_to_come[FIELDS_HEADER_BYTES];
    buf_append(out, count_to_come, sizeof count_to_come);
}

void fields_add(struct buf *out, struct bytes name, struct bytes value)
{
    fields_put_run(out, name);
    fields_put_run(out, value);
}

void fields_end(struct buf *out, uint32_t count)
{
    if (!out->failed) {
        store_le32(out->data, count);
    }
}

/* Like fields_end, but leave @out empty if there are no fields. */
static void fields_end_or_clear(struct buf *out, uint32_t count)
{
    if (count == 0) {
        out->len = 0;
    } else {
        fields_end(out, count);
    }
}

/* Append the bytes of @old from @from to @to. */
static void fields_copy_range(struct buf *out, struct bytes old, size_t from, size_t to)
{
    if (to > from) {
        buf_append(out, old.data + from, to - from);
    }
}

static int fields_compare_members(const void *a, const void *b)
{
    return set_member_compare(*(const struct set_member *)a, *(const struct set_member *)b);
}

void fields_sort_by_score(struct buf *encoded)
{
    struct set_member *members = xmalloc((fields_count(buf_bytes(encoded)) + (size_t)1) * sizeof *members);
    struct field field;
    uint32_t n = 0;
    for (size_t at = 0; fields_next(buf_bytes(encoded), &at, &field);) {
        members[n++] = (struct set_member){.name = field.name, .score = score_load(field.value.data)};
    }
    qsort(members, n, sizeof *members, fields_compare_members);
    struct buf sorted = {0};
    buf_reserve(&sorted, encoded->len);
    fields_begin(&sorted);
    for (uint32_t i = 0; i < n; i++) {
        uint8_t score[SCORE_BYTES];
        score_store(score, members[i].score);
        fields_add(&sorted, members[i].name, bytes_of(score, sizeof score));
    }
    fields_end(&sorted, n);
    free(members);
    buf_deinit(encoded);
    *encoded = sorted;
}

/* What fields_set does with one name, which may occur in several of the changes. */
struct change {
    uint32_t last; /* the last change with this name, whose value wins */
    bool done;     /* the name was found in the old hash */
};

uint32_t fields_set(struct bytes old, const struct field *changes, uint32_t n, struct buf *out)
{
    struct names_index names;
    struct change few[INDEX_DIRECT_MAX], *change = n <= INDEX_DIRECT_MAX ? few : xmalloc(n * sizeof *change);
    names_index_init(&names, n);
    for (uint32_t i = 0; i < n; i++) {
        names_index_add(&names, changes[i].name);
    }
    names_index_build(&names);
    for (uint32_t i = 0; i < n; i++) {
        change[i].done = false;
        change[names.first[i]].last = i;
    }

    size_t kept_from = FIELDS_HEADER_BYTES, at = FIELDS_HEADER_BYTES;
    struct field field;
    fields_begin(out);
    for (size_t begin = at; fields_next(old, &at, &field); begin = at) {
        uint32_t number = names_index_find(&names, field.name);
        if (number != NO_NAME) {
            fields_copy_range(out, old, kept_from, begin);
            fields_add(out, field.name, changes[change[number].last].value);
            change[number].done = true;
            kept_from = at;
        }
    }
    fields_copy_range(out, old, kept_from, at);

    uint32_t added = 0;
    for (uint32_t i = 0; i < n; i++) {
        if (names.first[i] == i && !change[i].done) {
            fields_add(out, changes[i].name, changes[change[i].last].value);
            added++;
        }
    }
    fields_end_or_clear(out, fields_count(old) + added);
    names_index_deinit(&names);
    if (change != few) {
        free(change);
    }
    return added;
}

uint32_t fields_remove(struct bytes old, const struct bytes *names, uint32_t n, struct buf *out)
{
    struct names_index index;
    names_index_init(&index, n);
    for (uint32_t i = 0; i < n; i++) {
        names_index_add(&index, names[i]);
    }
    names_index_build(&index);

    size_t kept_from = FIELDS_HEADER_BYTES, at = FIELDS_HEADER_BYTES;
    uint32_t removed = 0;
    struct field field;
    fields_begin(out);
    for (size_t begin = at; fields_next(old, &at, &field); begin = at) {
        if (names_index_find(&index, field.name) != NO_NAME) {
            fields_copy_range(out, old, kept_from, begin);
            kept_from = at;
            removed++;
        }
    }
    fields_copy_range(out, old, kept_from, at);
    names_index_deinit(&index);
    fields_end_or_clear(out, fields_count(old) - removed);
    return removed;
}
