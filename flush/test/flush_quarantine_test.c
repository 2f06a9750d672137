#include <stdlib.h>
#include <string.h>

#include "flush/flush_quarantine.h"
#include "flush/pg/pg_time.h"
#include "flush/test/array_reader.h"
#include "proto/base/alloc.h"
#include "proto/fields.h"
#include "proto/test/test.h"

TEST(rows_become_arrays_of_their_columns)
{
    const struct flush_quarantined rows[] = {
        {.key = bytes_from_text("a"),
            .value = bytes_from_text("one"),
            .version = 7,
            .since_ms = PG_TIME_EPOCH_MS + 5,
            .refused_ms = PG_TIME_EPOCH_MS + 6,
            .attempts = 3,
            .sqlstate = "23514",
            .message = "no"},
        {.key = bytes_from_text("b"),
            .deleted = true,
            .version = 8,
            .since_ms = 1,
            .refused_ms = 2,
            .attempts = UINT32_MAX,
            .sqlstate = "P0001",
            .message = ""},
    };
    struct flush_quarantine_arrays a;
    struct array_reader r;
    bool nulls;
    flush_quarantine_init(&a, &(struct flush_quarantine){.rows = rows, .n = 2});
    assert_int_equal(array_read_header(&r, &a.keys, 17, &nulls), 2);
    assert_false(nulls);
    assert_true(bytes_equal(array_read_element(&r), bytes_from_text("a")));
    assert_true(bytes_equal(array_read_element(&r), bytes_from_text("b")));
    assert_int_equal(r.left, 0);
    assert_int_equal(array_read_header(&r, &a.values, 17, &nulls), 2);
    assert_true(nulls);
    assert_true(bytes_equal(array_read_element(&r), bytes_from_text("one")));
    assert_null(array_read_element(&r).data);
    assert_int_equal(array_read_header(&r, &a.value_bytes, 23, &nulls), 2);
    assert_true(nulls);
    assert_int_equal(load_be32(array_read_element(&r).data), 3);
    assert_null(array_read_element(&r).data);
    assert_int_equal(array_read_header(&r, &a.deleted, 16, &nulls), 2);
    assert_int_equal(array_read_element(&r).data[0], 0);
    assert_int_equal(array_read_element(&r).data[0], 1);
    assert_int_equal(array_read_header(&r, &a.versions, 20, &nulls), 2);
    assert_int_equal(load_be64(array_read_element(&r).data), 7);
    assert_int_equal(array_read_header(&r, &a.sqlstates, 25, &nulls), 2);
    assert_true(bytes_equal(array_read_element(&r), bytes_from_text("23514")));
    assert_int_equal(array_read_header(&r, &a.messages, 25, &nulls), 2);
    assert_true(bytes_equal(array_read_element(&r), bytes_from_text("no")));
    assert_int_equal(array_read_header(&r, &a.attempts, 23, &nulls), 2);
    assert_int_equal(load_be32(array_read_element(&r).data), 3);
    assert_int_equal(load_be32(array_read_element(&r).data), INT32_MAX);
    assert_int_equal(array_read_header(&r, &a.since, 1184, &nulls), 2);
    assert_int_equal(load_be64(array_read_element(&r).data), 5000);
    assert_int_equal(array_read_header(&r, &a.refused_at, 1184, &nulls), 2);
    assert_int_equal(load_be64(array_read_element(&r).data), 6000);
    flush_quarantine_deinit(&a);
}

/* Encode a hash with one field, whose value is @value. */
static void make_hash(struct buf *out, struct bytes value)
{
    buf_init(out);
    fields_begin(out);
    fields_add(out, bytes_from_text("f"), value);
    fields_end(out, 1);
}

TEST(a_hash_is_copied_as_its_fields)
{
    struct buf hash;
    make_hash(&hash, bytes_from_text("\xff"));
    const struct flush_quarantined rows[] = {
        {.key = bytes_from_text("a"), .value = bytes_from_text("one"), .sqlstate = "", .message = ""},
        {.key = bytes_from_text("b"),
            .value = buf_bytes(&hash),
            .type = VALUE_HASH,
            .sqlstate = "",
            .message = ""},
        {.key = bytes_from_text("c"), .type = VALUE_HASH, .deleted = true, .sqlstate = "", .message = ""},
    };
    for (uint32_t first = 0; first < 2; first++) {
        struct flush_quarantine_arrays a;
        struct array_reader r;
        bool nulls;
        flush_quarantine_init(&a, &(struct flush_quarantine){.rows = rows + first, .n = first == 0 ? 3 : 1});
        assert_int_equal(array_read_header(&r, &a.fields, 17, &nulls), first == 0 ? 3 : 1);
        assert_true(nulls == (first == 0));
        if (first == 0) {
            assert_null(array_read_element(&r).data);
        }
        assert_true(bytes_equal(array_read_element(&r), bytes_from_text("{\"f\":\"\\\\xff\"}")));
        if (first == 0) {
            assert_null(array_read_element(&r).data);
        }
        assert_int_equal(r.left, 0);
        assert_int_equal(array_read_header(&r, &a.values, 17, &nulls), first == 0 ? 3 : 1);
        assert_true(nulls);
        assert_int_equal(array_read_header(&r, &a.value_bytes, 23, &nulls), first == 0 ? 3 : 1);
        if (first == 0) {
            assert_int_equal(load_be32(array_read_element(&r).data), 3);
        }
        assert_int_equal(load_be32(array_read_element(&r).data), hash.len);
        flush_quarantine_deinit(&a);
    }
    buf_deinit(&hash);
}

/* The limit counts what is sent: two digits for each byte. */
TEST(hashes_beyond_the_size_limit_are_left_out)
{
    enum { BIG = 1024 * 1024 - 64, FIT = FLUSH_QUARANTINE_VALUE_BYTES_MAX / (2 * BIG) };
    struct flush_quarantined rows[FIT + 2];
    uint8_t *value = xcalloc(1, BIG);
    struct buf hash;
    make_hash(&hash, bytes_of(value, BIG));
    for (uint32_t i = 0; i < FIT + 2; i++) {
        rows[i] = (struct flush_quarantined){.key = bytes_from_text("k"), .sqlstate = "", .message = ""};
        rows[i].value = i <= FIT ? buf_bytes(&hash) : bytes_from_text("a string");
        rows[i].type = i <= FIT ? VALUE_HASH : VALUE_STRING;
    }
    struct flush_quarantine_arrays a;
    struct array_reader fields, values;
    bool nulls;
    flush_quarantine_init(&a, &(struct flush_quarantine){.rows = rows, .n = FIT + 2});
    assert_int_equal(array_read_header(&fields, &a.fields, 17, &nulls), FIT + 2);
    assert_int_equal(array_read_header(&values, &a.values, 17, &nulls), FIT + 2);
    for (uint32_t i = 0; i < FIT + 2; i++) {
        assert_true((array_read_element(&fields).data != NULL) == (i < FIT));
        assert_true((array_read_element(&values).data != NULL) == (i == FIT + 1));
    }
    flush_quarantine_deinit(&a);
    buf_deinit(&hash);
    free(value);
}

TEST(an_empty_quarantine_is_arrays_without_elements)
{
    struct flush_quarantine_arrays a;
    struct array_reader r;
    bool nulls;
    flush_quarantine_init(&a, &(struct flush_quarantine){.n = 0});
    assert_int_equal(array_read_header(&r, &a.keys, 17, &nulls), 0);
    assert_int_equal(array_read_header(&r, &a.messages, 25, &nulls), 0);
    flush_quarantine_deinit(&a);
}

/* One statement has a limited number of rows and of bytes. */
TEST(values_beyond_the_size_limit_are_left_out)
{
    enum {
        N = FLUSH_QUARANTINE_ROWS_MAX + 1,
        BIG = 1024 * 1024,
        FIT = FLUSH_QUARANTINE_VALUE_BYTES_MAX / BIG
    };
    struct flush_quarantined *rows = xcalloc(N, sizeof *rows);
    uint8_t *value = xcalloc(1, BIG);
    for (uint32_t i = 0; i < N; i++) {
        rows[i] = (struct flush_quarantined){.key = bytes_from_text("k"), .sqlstate = "", .message = ""};
        rows[i].value = bytes_of(value, i <= FIT ? BIG : 0);
    }
    struct flush_quarantine_arrays a;
    struct array_reader r;
    bool nulls;
    flush_quarantine_init(&a, &(struct flush_quarantine){.rows = rows, .n = N});
    assert_int_equal(array_read_header(&r, &a.keys, 17, &nulls), FLUSH_QUARANTINE_ROWS_MAX);
    assert_int_equal(array_read_header(&r, &a.values, 17, &nulls), FLUSH_QUARANTINE_ROWS_MAX);
    assert_true(nulls);
    for (uint32_t i = 0; i < FLUSH_QUARANTINE_ROWS_MAX; i++) {
        struct bytes element = array_read_element(&r);
        assert_int_equal(element.len, i < FIT ? BIG : 0);
        assert_int_equal(element.data == NULL, i == FIT);
    }
    assert_int_equal(array_read_header(&r, &a.value_bytes, 23, &nulls), FLUSH_QUARANTINE_ROWS_MAX);
    assert_false(nulls);
    for (uint32_t i = 0; i <= FIT; i++) {
        assert_int_equal(load_be32(array_read_element(&r).data), BIG);
    }
    flush_quarantine_deinit(&a);
    free(value);
    free(rows);
}

TEST(bytes_that_are_not_utf8_are_replaced)
{
    static const struct {
        const char *text, *expected;
    } cases[] = {
        {"plain", "plain"},
        {"\xc3\xa9 \xe2\x82\xac \xf0\x9f\x98\x80", "\xc3\xa9 \xe2\x82\xac \xf0\x9f\x98\x80"},
        {"cut \xe2\x82", "cut ??"},
        {"\xf0\x9f\x98x", "???x"},
        {"\x80\xbf\xff\xfe", "????"},
        {"\xc0\xaf long", "?? long"},
        {"\xe0\x9f\xbf \xf0\x8f\xbf\xbf", "??? ????"},
        {"\xed\xa0\x80 surrogate", "??? surrogate"},
        {"\xed\x9f\xbf \xee\x80\x80", "\xed\x9f\xbf \xee\x80\x80"},
        {"\xf4\x90\x80\x80 \xf5\x80\x80\x80", "???? ????"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct flush_quarantined row = {
            .key = bytes_from_text("k"), .sqlstate = "22021", .message = cases[i].text};
        struct flush_quarantine_arrays a;
        struct array_reader r;
        bool nulls;
        flush_quarantine_init(&a, &(struct flush_quarantine){.rows = &row, .n = 1});
        assert_int_equal(array_read_header(&r, &a.messages, 25, &nulls), 1);
        struct bytes got = array_read_element(&r);
        if (!bytes_equal(got, bytes_from_text(cases[i].expected))) {
            fail_msg("case %zu: %.*s", i, (int)got.len, (const char *)got.data);
        }
        flush_quarantine_deinit(&a);
    }
}
