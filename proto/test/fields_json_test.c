#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "proto/fields_json.h"
#include "proto/base/alloc.h"
#include "proto/limits.h"
#include "proto/scores.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

/* Encode a hash with one field. */
static void make_one(struct buf *out, struct bytes name, struct bytes value)
{
    buf_init(out);
    fields_begin(out);
    fields_add(out, name, value);
    fields_end(out, 1);
    assert_false(out->failed);
}

static void assert_json(struct bytes encoded, const char *expected)
{
    struct buf json;
    buf_init(&json);
    fields_json_append(VALUE_HASH, encoded, &json);
    buf_append_u8(&json, '\0');
    assert_string_equal((const char *)json.data, expected);
    buf_deinit(&json);
}

/* A search for the fewest digits would take several times as long, for each member in each flush. */
TEST(a_score_without_a_short_fixed_form_has_17_digits)
{
    static const struct {
        double score;
        const char *json;
    } rows[] = {{0.1, "{\"a\":\"0.1\"}"}, {1e-5, "{\"a\":\"1.0000000000000001e-05\"}"},
        {1798236000123457024.0, "{\"a\":\"1.798236000123457e+18\"}"}, {-INFINITY, "{\"a\":\"-Infinity\"}"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        uint8_t score[SCORE_BYTES];
        struct buf set, json = {0};
        score_store(score, rows[i].score);
        make_one(&set, bytes_from_text("a"), bytes_of(score, sizeof score));
        fields_json_append(VALUE_ZSET, buf_bytes(&set), &json);
        buf_append_u8(&json, '\0');
        assert_string_equal((const char *)json.data, rows[i].json);
        buf_deinit(&json);
        buf_deinit(&set);
    }
}

TEST(text_is_written_as_it_is_and_other_bytes_in_hex)
{
    static const struct {
        const char *value;
        size_t len;
        const char *json; /* between the quotes */
    } rows[] = {
        {"", 0, ""},
        {"plain text, 42", 14, "plain text, 42"},
        {"a\"b\\c", 5, "a\\\"b\\\\c"},
        {"\n\x1f\x7f", 3, "\\u000a\\u001f\x7f"},
        {"/", 1, "/"},
        {"\xc3\xa9 \xe2\x82\xac \xf0\x9f\x98\x80", 11, "\xc3\xa9 \xe2\x82\xac \xf0\x9f\x98\x80"},
        {"\xef\xbf\xbf", 3, "\xef\xbf\xbf"},         /* U+FFFF is a character to PostgreSQL */
        {"\xf4\x8f\xbf\xbf", 4, "\xf4\x8f\xbf\xbf"}, /* the last one */
        {"\0", 1, "\\\\x00"},
        {"a\0b", 3, "\\\\x610062"},
        {"\x80", 1, "\\\\x80"},
        {"\xff\xfe", 2, "\\\\xfffe"},
        {"abc\xc3", 4, "\\\\x616263c3"},          /* incomplete */
        {"\xc0\xaf", 2, "\\\\xc0af"},             /* overlong */
        {"\xed\xa0\x80", 3, "\\\\xeda080"},       /* a surrogate */
        {"\xf4\x90\x80\x80", 4, "\\\\xf4908080"}, /* above U+10FFFF */
        {"\\x", 2, "\\\\x5c78"},
        {"\\x41", 4, "\\\\x5c783431"},
        {"\\X41", 4, "\\\\X41"},
        {"\\", 1, "\\\\"},
        {" \\x41", 5, " \\\\x41"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct bytes text = bytes_of(rows[i].value, rows[i].len);
        struct buf hash;
        char expected[128];
        make_one(&hash, bytes_from_text("f"), text);
        snprintf(expected, sizeof expected, "{\"f\":\"%s\"}", rows[i].json);
        assert_json(buf_bytes(&hash), expected);
        buf_deinit(&hash);
        make_one(&hash, text, bytes_from_text("v")); /* the same for names */
        snprintf(expected, sizeof expected, "{\"%s\":\"v\"}", rows[i].json);
        assert_json(buf_bytes(&hash), expected);
        buf_deinit(&hash);
    }
}

TEST(fields_keep_their_order)
{
    const struct field fields[] = {{bytes_from_text("b"), bytes_from_text("1")},
        {bytes_from_text("a"), bytes_from_text("")}, {bytes_from_text(""), bytes_from_text("3")}};
    struct buf hash;
    buf_init(&hash);
    fields_set(bytes_of(NULL, 0), fields, 3, &hash);
    assert_json(buf_bytes(&hash), "{\"b\":\"1\",\"a\":\"\",\"\":\"3\"}");
    buf_deinit(&hash);
}

/* Read a field whose text is @text. Its value must be @expected. */
static void assert_read(const char *text, const void *expected, size_t len)
{
    const struct bytes texts[] = {bytes_from_text("f"), bytes_from_text(text)};
    struct buf hash;
    struct bytes value;
    buf_init(&hash);
    assert_true(fields_json_read(VALUE_HASH, texts, 1, &hash));
    assert_true(fields_valid(buf_bytes(&hash)));
    assert_true(fields_find(buf_bytes(&hash), bytes_from_text("f"), &value));
    assert_true(bytes_equal(value, bytes_of(expected, len)));
    buf_deinit(&hash);
}

TEST(hex_texts_are_decoded_and_others_kept_as_they_are)
{
    assert_read("", "", 0);
    assert_read("12.5", "12.5", 4);
    assert_read("\\x00fF", "\0\xff", 2);
    assert_read("\\xABCDEF", "\xab\xcd\xef", 3);
    assert_read("\\x41", "A", 1);
    assert_read("\\x", "", 0);
    assert_read("\\x0", "\\x0", 3);
    assert_read("\\x0g", "\\x0g", 4);
    assert_read("\\x00 ", "\\x00 ", 5);
    assert_read("\\xg0", "\\xg0", 4);
    assert_read("\\X00", "\\X00", 4);
    assert_read("\\x@@", "\\x@@", 4); /* next to the digits in ASCII */
    assert_read("\\x`G", "\\x`G", 4);
    assert_read("\\x:/", "\\x:/", 4);
}

TEST(objects_that_the_cache_cannot_have_written_are_refused)
{
    struct buf hash;
    buf_init(&hash);
    assert_false(fields_json_read(VALUE_HASH, NULL, 0, &hash));
    buf_clear(&hash);
    /* One name, spelled in two ways. */
    const struct bytes twice[] = {
        bytes_from_text("a"), bytes_from_text("1"), bytes_from_text("\\x61"), bytes_from_text("2")};
    assert_false(fields_json_read(VALUE_HASH, twice, 2, &hash));
    buf_clear(&hash);
    const struct bytes cases[] = {
        bytes_from_text("\\xff"), bytes_from_text("1"), bytes_from_text("\\xFF"), bytes_from_text("2")};
    assert_false(fields_json_read(VALUE_HASH, cases, 2, &hash));
    buf_clear(&hash);
    const struct bytes apart[] = {
        bytes_from_text("\\x62"), bytes_from_text("1"), bytes_from_text("a"), bytes_from_text("2")};
    assert_true(fields_json_read(VALUE_HASH, apart, 2, &hash));
    buf_deinit(&hash);
}

/* 4 bytes of count, 1 + 1 of the name, 3 of the value's length. */
enum { LONGEST_VALUE = LIMIT_LARGE_VALUE_BYTES - 4 - 2 - 4 };

TEST(a_hash_of_the_maximum_length_is_read_and_a_longer_one_refused)
{
    uint8_t *text = xmalloc(2 + 2 * (size_t)(LONGEST_VALUE + 1));
    memset(text, 'f', 2 + 2 * (size_t)(LONGEST_VALUE + 1));
    struct bytes texts[] = {bytes_from_text("n"), bytes_of(text, LONGEST_VALUE)};
    struct buf hash;
    buf_init(&hash);
    for (int in_digits = 0; in_digits < 2; in_digits++) {
        buf_clear(&hash);
        assert_true(fields_json_read(VALUE_HASH, texts, 1, &hash));
        assert_int_equal(hash.len, LIMIT_LARGE_VALUE_BYTES);
        texts[1].len += in_digits ? 2 : 1;
        buf_clear(&hash);
        assert_false(fields_json_read(VALUE_HASH, texts, 1, &hash));
        memcpy(text, "\\x", 2);
        texts[1].len = 2 + 2 * (size_t)LONGEST_VALUE;
    }
    buf_deinit(&hash);
    free(text);
}

/* ---- Round trip, through another JSON library ---- */

static uint64_t random_state;

static uint32_t next_random(uint32_t below)
{
    random_state = random_state * UINT64_C(6364136223846793005) + 1442695040888963407u;
    return (uint32_t)(random_state >> 33) % below;
}

/* Text, invalid text and other bytes, often with characters that need escapes. */
static size_t random_bytes(uint8_t *out, size_t max)
{
    static const char *const pieces[] = {"\\x", "\\", "\"", "\n", "\xc3\xa9", "\xf0\x9f\x98\x80",
        "\xed\xa0\x80", "abc", "00", "\x01", "\x7f", "/"};
    size_t n = 0;
    for (uint32_t parts = next_random(5); parts > 0; parts--) {
        const char *piece = pieces[next_random(sizeof pieces / sizeof pieces[0])];
        size_t len = strlen(piece);
        if (next_random(8) == 0 && n < max) {
            out[n++] = (uint8_t)next_random(256);
        } else if (n + len <= max) {
            memcpy(out + n, piece, len);
            n += len;
        }
    }
    return n;
}

static void random_hash(struct buf *out)
{
    struct field fields[12];
    uint8_t bytes[24][32];
    uint32_t n = 1 + next_random(12);
    for (uint32_t i = 0; i < n; i++) {
        fields[i].name = bytes_of(bytes[2 * i], random_bytes(bytes[2 * i], 32));
        fields[i].value = bytes_of(bytes[2 * i + 1], random_bytes(bytes[2 * i + 1], 32));
    }
    buf_init(out);
    fields_set(bytes_of(NULL, 0), fields, n, out);
}

static void read_with_jansson(const struct buf *json, struct buf *out)
{
    json_error_t error;
    json_t *object = json_loadb((const char *)json->data, json->len, JSON_REJECT_DUPLICATES, &error), *value;
    if (object == NULL) {
        fail_msg("%s in %.*s", error.text, (int)json->len, (const char *)json->data);
    }
    struct bytes texts[24];
    uint32_t n = 0;
    for (void *it = json_object_iter(object); it != NULL; it = json_object_iter_next(object, it)) {
        value = json_object_iter_value(it);
        assert_true(json_is_string(value));
        texts[2 * n] = bytes_from_text(json_object_iter_key(it)); /* which contains no NUL */
        texts[2 * n + 1] = bytes_of(json_string_value(value), json_string_length(value));
        n++;
    }
    buf_init(out);
    assert_true(fields_json_read(VALUE_HASH, texts, n, out));
    json_decref(object);
}

TEST(random_hashes_go_to_json_and_back)
{
    uint64_t first = test_seed();
    for (uint64_t i = 0; i < 3000; i++) {
        random_state = first + i;
        struct buf hash, json, back;
        random_hash(&hash);
        buf_init(&json);
        fields_json_append(VALUE_HASH, buf_bytes(&hash), &json);
        assert_true(json.len <= FIELDS_JSON_GROWTH_MAX * hash.len);
        read_with_jansson(&json, &back);
        if (!fields_equal(buf_bytes(&hash), buf_bytes(&back))) {
            fail_msg("WBCACHE_TEST_SEED=%llu: %.*s", (unsigned long long)(first + i), (int)json.len,
                (const char *)json.data);
        }
        buf_deinit(&back);
        buf_deinit(&json);
        buf_deinit(&hash);
    }
}
