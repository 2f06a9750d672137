/* Hashes and lists as trees, compared with their flat forms; and the buckets of large values. */
#include "node/state/values/large_value.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/state/values/value_hash.h"
#include "node/state/values/value_list.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

enum { NAMES = 3000, TEXT_BYTES_MAX = 20000, BATCH_MAX = 60, BUCKETS_MAX = 4096 };

static unsigned seed;

static uint32_t draw(uint32_t below)
{
    return (uint32_t)rand_r(&seed) % below;
}

static int draw_seed(void **state)
{
    seed = (unsigned)test_seed();
    return 0;
}

static struct bytes name_of(uint32_t number)
{
    static char names[NAMES][8];
    snprintf(names[number], sizeof names[number], "%u", number);
    return bytes_from_text(names[number]);
}

/* Now and then a text is longer than a leaf. */
static struct bytes draw_text(void)
{
    static uint8_t letters[2 * TEXT_BYTES_MAX];
    for (size_t i = 0; letters[sizeof letters - 1] == 0; i++) {
        letters[i] = (uint8_t)('a' + i * i % 23);
    }
    return bytes_of(letters + draw(TEXT_BYTES_MAX), draw(200) == 0 ? draw(TEXT_BYTES_MAX) : draw(12));
}

/* A value in both forms. */
struct twins {
    uint8_t type;
    struct value *flat, *tree;
};

static struct value *changed_hash(struct value *hash, unsigned draws, bool grows)
{
    struct field fields[BATCH_MAX];
    struct bytes names[BATCH_MAX];
    seed = draws;
    uint32_t n = 1 + draw(draw(2) == 0 ? 2 : BATCH_MAX), count;
    for (uint32_t i = 0; i < n; i++) {
        names[i] = name_of(draw(NAMES));
        fields[i] = (struct field){.name = names[i], .value = draw_text()};
    }
    bool sets = draw(10) < (grows ? 8 : 1);
    struct value *result =
        sets ? value_hash_set(hash, fields, n, &count) : value_hash_remove(hash, names, n, &count);
    assert_int_equal(value_count(result), sets ? value_count(hash) + count : value_count(hash) - count);
    return result;
}

static struct value *changed_list(struct value *list, unsigned draws, bool grows)
{
    struct bytes items[BATCH_MAX];
    uint32_t indexes[BATCH_MAX];
    seed = draws;
    const uint32_t count = value_count(list), places[] = {0, count, count / 2, draw(count + 1)};
    const uint32_t index = places[draw(4)], most = count - index < BATCH_MAX ? count - index : BATCH_MAX;
    struct value_cursor place;
    value_seek(list, index, &place);
    if (!grows && draw(30) == 0) {
        return list_keep(&place, draw(count - index + 1));
    }
    if (draw(8) == 0 && most > 0) {
        uint32_t n = 1 + draw(most);
        for (uint32_t i = 0; i < n; i++) {
            indexes[i] = index + i * ((count - index) / n);
        }
        return list_remove_items(list, indexes, n);
    }
    uint32_t n = draw(grows ? BATCH_MAX : 3), removed = draw(grows ? 4 : 1) == 0 ? draw(most + 1) : 0;
    for (uint32_t i = 0; i < n; i++) {
        items[i] = draw_text();
    }
    return list_replace(&place, removed, items, n, draw(2) == 0);
}

static void assert_same_members(uint8_t type, struct value *tree, struct value *flat)
{
    assert_int_equal(value_count(tree), value_count(flat));
    assert_int_equal(value_flat_bytes(tree), value_flat_bytes(flat));
    if (flat != NULL) {
        tree_check(&value_trees(tree)->by_hash);
        struct value *again = value_to_flat(tree, type);
        assert_true(value_same(type, value_bytes(again), value_bytes(flat)));
        value_unref(again);
    }
}

static void change_twins(struct twins *t, bool grows)
{
    struct value *(*change)(struct value *, unsigned, bool) =
        t->type == VALUE_HASH ? changed_hash : changed_list;
    const unsigned draws = draw(UINT32_MAX);
    struct value *old_tree = t->tree != NULL ? t->tree : value_create_empty_tree(t->type);
    struct value *flat = change(t->flat, draws, grows), *tree = change(old_tree, draws, grows);
    if (t->tree != NULL && draw(10) == 0) {
        assert_same_members(t->type, old_tree, t->flat);
    }
    value_unref(old_tree);
    value_unref(t->flat);
    t->flat = flat;
    t->tree = tree;
}

/* The stored buckets, which get only what tree_compare reports. */
struct store {
    struct large_head head;
    const struct value *tree;
    struct value *buckets[BUCKETS_MAX]; /* by their numbers, modulo BUCKETS_MAX */
};

static void store_bucket_of_key(void *data, double key)
{
    struct store *s = data;
    uint32_t number = large_bucket_of(&s->head, key);
    value_unref(s->buckets[number % BUCKETS_MAX]);
    s->buckets[number % BUCKETS_MAX] = large_bucket_create(&s->head, number, s->tree);
}

static void assert_store_has(struct store *s, const struct twins *t)
{
    struct buf joined = {0};
    uint32_t count = 0;
    fields_begin(&joined);
    if (t->type == VALUE_LIST) {
        large_head_span_list(&s->head, t->tree);
        assert_true(s->head.end - s->head.first <= BUCKETS_MAX);
    }
    for (uint32_t number = s->head.first; number < s->head.end; number++) {
        const struct value *bucket = s->buckets[number % BUCKETS_MAX];
        assert_int_equal(bucket != NULL, large_bucket_has_members(&s->head, number, t->tree));
        if (bucket != NULL) {
            buf_append(&joined, bucket->data + FIELDS_HEADER_BYTES, bucket->len - FIELDS_HEADER_BYTES);
            count += value_count(bucket);
        }
    }
    fields_end(&joined, count);
    assert_true(value_same(t->type, buf_bytes(&joined), value_bytes(t->flat)));
    buf_deinit(&joined);
}

static void grow_and_shrink(uint8_t type)
{
    struct twins t = {.type = type};
    struct store *s = calloc(1, sizeof *s);
    struct value *empty = value_create_empty_tree(type);
    s->head = (struct large_head){.type = type, .first = 1 + draw(300)};
    s->head.end = 2 * s->head.first;
    for (int round = 0; round < 600; round++) {
        struct value *old = value_ref(t.tree != NULL ? t.tree : empty);
        change_twins(&t, round % 300 < 150);
        s->tree = t.tree != NULL ? t.tree : empty;
        tree_compare(&value_trees(old)->by_hash, &value_trees(s->tree)->by_hash, store_bucket_of_key, s);
        value_unref(old);
        if (t.tree != NULL && round % 10 == 0) {
            assert_same_members(type, t.tree, t.flat);
            assert_store_has(s, &t);
        }
    }
    for (size_t i = 0; i < BUCKETS_MAX; i++) {
        value_unref(s->buckets[i]);
    }
    free(s);
    value_unref(empty);
    value_unref(t.flat);
    value_unref(t.tree);
}

TEST_WITH(a_hash_is_the_same_when_flat_as_a_tree_and_in_buckets, draw_seed, NULL)
{
    grow_and_shrink(VALUE_HASH);
}

TEST_WITH(a_list_is_the_same_when_flat_as_a_tree_and_in_buckets, draw_seed, NULL)
{
    grow_and_shrink(VALUE_LIST);
}

static struct value *numbered_hash(uint32_t n)
{
    struct value *hash = NULL;
    for (uint32_t i = 0, added; i < n; i++) {
        struct value *before = hash;
        hash = value_hash_set(before, &(struct field){name_of(i), name_of(i)}, 1, &added);
        value_unref(before);
    }
    return hash;
}

static void count_visit(void *data, struct field field)
{
    char text[8] = {0};
    memcpy(text, field.name.data, field.name.len);
    ((unsigned *)data)[strtoul(text, NULL, 10)]++;
}

TEST_WITH(a_scan_misses_no_field_while_the_hash_changes_its_form, draw_seed, NULL)
{
    static unsigned visits[NAMES];
    struct value *forms[2] = {numbered_hash(NAMES)};
    forms[1] = value_to_tree(forms[0], VALUE_HASH);
    uint64_t cursor = 0;
    do {
        cursor = value_hash_scan(forms[draw(2)], cursor, draw(20), count_visit, visits);
    } while (cursor != 0);
    for (uint32_t i = 0; i < NAMES; i++) {
        assert_true(visits[i] > 0);
    }
    value_unref(forms[0]);
    value_unref(forms[1]);
}

/* These numbers are stored: a change would hide the members of existing values. */
TEST(the_buckets_of_members_never_change)
{
    const struct large_head head = {.type = VALUE_SET, .first = 5000, .end = 10000};
    assert_int_equal(large_bucket_of(&head, member_name_hash(bytes_from_text("ann"))), 5250);
    assert_int_equal(large_bucket_of(&head, member_name_hash(bytes_from_text("member:0000042"))), 6478);
}

TEST(a_head_is_read_as_it_was_written_and_a_damaged_one_is_refused)
{
    const struct large_head head = {.type = VALUE_LIST,
        .id = large_id_make(0x3fab, 7, UINT64_MAX),
        .serial = INT64_MAX,
        .first = 7,
        .end = LARGE_BUCKETS_MAX,
        .members = UINT32_MAX,
        .flat_bytes = 9};
    struct large_head read;
    struct value *encoded = large_head_encode(&head);
    assert_true(large_head_decode(VALUE_LARGE_LIST, encoded, &read) && large_id_equal(read.id, head.id));
    assert_true(
        read.serial == head.serial && read.first == 7 && read.end == head.end && read.flat_bytes == 9);
    assert_int_equal(large_id_slot(read.id), 0x3fab);
    assert_false(large_head_decode(VALUE_LARGE_SET, encoded, &read)); /* its end is not twice its first */
    static const char *const damages[][2] = {
        {"~id", "3fff"}, {"~serial", "0"}, {"~end", "7"}, {"~end", "268435457"}};
    for (size_t i = 0; i < sizeof damages / sizeof damages[0]; i++) {
        uint32_t added;
        const struct field field = {bytes_from_text(damages[i][0]), bytes_from_text(damages[i][1])};
        struct value *damaged = value_hash_set(encoded, &field, 1, &added);
        assert_false(large_head_decode(VALUE_LARGE_LIST, damaged, &read));
        value_unref(damaged);
    }
    value_unref(encoded);
}
