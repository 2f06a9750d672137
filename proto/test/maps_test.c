/* Test mappings: their limits, keys and values. pg_load_table_test.c compares spellings with a server. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/fields.h"
#include "proto/limits.h"
#include "proto/test/maps_test_draft.h"
#include "proto/test/test.h"

static struct draft d;

static bool draft_is_valid(void)
{
    struct maps *maps = maps_create(&d.message);
    bool valid = maps != NULL;
    maps_unref(maps);
    return valid;
}

static void assert_bytes(struct bytes bytes, const char *text)
{
    assert_non_null(bytes.data);
    assert_true(bytes_equal(bytes, bytes_from_text(text)));
}

TEST(limits_are_exact)
{
    static const unsigned cases[][4] = {{0, 1, 0, false}, {1, 0, 0, true}, {8, 56, 192, true},
        {9, 0, 0, false}, {1, 57, 0, false}, {1, 0, 256, false}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        draft_init(&d, cases[i][0], cases[i][1], cases[i][2]);
        assert_int_equal(draft_is_valid(), cases[i][3]);
    }
    draft_init(&d, 1, 1, 0);
    d.message.n_maps = MAPS_MAX;
    assert_true(draft_is_valid());
    d.message.n_maps++;
    assert_false(draft_is_valid());
}

TEST(invalid_mappings_are_refused)
{
    draft_init(&d, 2, 2, 0);
    d.message.generation = 0;
    assert_false(draft_is_valid());
    draft_init(&d, 2, 2, 0);
    d.prefix[0] = '\0';
    assert_false(draft_is_valid());
    draft_init(&d, 2, 2, 0);
    d.suffixes[0][0] = '\0';
    assert_false(draft_is_valid());
    draft_init(&d, 2, 2, 0);
    d.fields[3].name = d.names[0];
    assert_false(draft_is_valid());
    draft_init(&d, 2, 2, 0);
    d.fields[3].role = WBMAP__FIELD__ROLE__KEY;
    assert_false(draft_is_valid());
    draft_init(&d, 2, 2, 0);
    d.map.is_string = true;
    assert_false(draft_is_valid());
    draft_init(&d, 2, 2, 0);
    d.fields[1].key_type = WBMAP__FIELD__KEY_TYPE__CITEXT + 1;
    assert_false(draft_is_valid());
}

TEST(the_encoding_decides_what_is_equal)
{
    draft_init(&d, 1, MAP_WRITTEN_FIELDS_MAX, 1);
    struct maps *a = maps_create(&d.message), *same = maps_decode(a->encoded);
    d.map.has_facts = true;
    struct maps *other = maps_create(&d.message);
    assert_true(maps_equal(a, same) && a->all->hash == same->all->hash);
    assert_false(maps_equal(a, other) || a->all->hash == other->all->hash || maps_equal(a, NULL));
    assert_int_equal(a->all->field_bits, (UINT64_C(1) << 63) - CHANGED_FIRST_FIELD);
    for (size_t len = 3; len < a->encoded.len; len++) { /* the first two bytes are the generation */
        assert_null(maps_decode(bytes_of(a->encoded.data, len)));
    }
    maps_unref(a);
    maps_unref(same);
    maps_unref(other);
}

TEST(a_text_ends_at_its_suffix)
{
    static const char *const cases[][3] = {{"k:a::b}", "a", "b"}, {"k:::}", "", ""},
        {"k:a:::b::}}", "a", ":b::}"}, {"k:ä:::€}", "ä", ":€"}, {""}, {"k:"}, {"k:a:b}"}, {"k:a::b"},
        {"K:a::b}"}, {"k:\xff::}"}, {"k:::\xc3}"}};
    draft_init(&d, 2, 0, 0);
    d.suffixes[0][1] = ':';
    d.suffixes[1][0] = '}';
    struct maps *maps = maps_create(&d.message);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct bytes parts[MAP_KEY_FIELDS_MAX];
        bool split = map_split_key(maps->all, bytes_from_text(cases[i][0]), parts);
        assert_int_equal(split, cases[i][1] != NULL);
        for (int k = 0; split && k < 2; k++) {
            assert_bytes(parts[k], cases[i][1 + k]);
        }
    }
    assert_null(maps_find(maps, bytes_of("k:\0::}", 6)));
    maps_unref(maps);
}

TEST(an_address_may_contain_its_suffix)
{
    static const char *const cases[][4] = {{"k:10.0.0.1:80:a:b", "10.0.0.1", "80", "a:b"},
        {"k:::1:80:x", "::1", "80", "x"}, {"k::::80:", "::", "80", ""}, {"k:f::1:2:3:4", "f::1:2", "3", "4"},
        {"k:fe80::1/64:80:1:x", "fe80::1/64", "80", "1:x"}, {"k:::1:80"}, {"k:::01:80:x"}};
    draft_init(&d, 3, 0, 0);
    d.fields[0].key_type = WBMAP__FIELD__KEY_TYPE__INET;
    d.fields[1].key_type = WBMAP__FIELD__KEY_TYPE__INT4;
    struct maps *maps = maps_create(&d.message);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct bytes parts[MAP_KEY_FIELDS_MAX];
        bool split = map_split_key(maps->all, bytes_from_text(cases[i][0]), parts);
        assert_int_equal(split, cases[i][1] != NULL);
        for (int k = 0; split && k < 3; k++) {
            assert_bytes(parts[k], cases[i][1 + k]);
        }
    }
    maps_unref(maps);
}

TEST(a_row_has_no_key_that_is_too_long_or_of_another_row)
{
    char text[LIMIT_KEY_BYTES];
    memset(text, 'x', sizeof text);
    struct bytes parts[] = {bytes_of("a:", 1), bytes_of(text, LIMIT_KEY_BYTES - strlen("k:a:"))};
    struct buf key = {0};
    draft_init(&d, 2, 0, 0);
    struct maps *maps = maps_create(&d.message);
    assert_true(map_join_key(maps->all, parts, &key));
    parts[1].len++;
    assert_false(map_join_key(maps->all, parts, &key));
    parts[0].len = parts[1].len = 2;
    assert_false(map_join_key(maps->all, parts, &key));
    buf_deinit(&key);
    maps_unref(maps);
}

TEST(values_tell_empty_texts_from_null)
{
    struct bytes key = bytes_from_text("k:7"), texts[3] = {bytes_from_text("8"), {0}, bytes_from_text("")};
    struct buf value = {0};
    draft_init(&d, 1, 1, 1);
    struct maps *hash = maps_create(&d.message);
    map_join_value(hash->all, texts, &value);
    assert_int_equal(fields_count(buf_bytes(&value)), 2);
    assert_null(map_split_value(hash->all, key, buf_bytes(&value), texts).data);
    assert_bytes(texts[0], "7");
    assert_null(texts[1].data);
    assert_bytes(texts[2], "");

    draft_init(&d, 1, 1, 0);
    struct maps *fewer = maps_create(&d.message);
    assert_bytes(map_split_value(fewer->all, key, buf_bytes(&value), texts), "f2");

    d.map.is_string = true;
    struct maps *string = maps_create(&d.message);
    map_split_value(string->all, key, (struct bytes){0}, texts);
    assert_bytes(texts[1], "");
    buf_deinit(&value);
    maps_unref(hash);
    maps_unref(fewer);
    maps_unref(string);
}
