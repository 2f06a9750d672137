/* The leaf helpers: varints, decimal integers, the hash table. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/hash_table.h"
#include "proto/base/integer.h"
#include "proto/base/list.h"
#include "proto/base/varint.h"
#include "proto/test/test.h"

/* ---- Varints ---- */

static const struct {
    uint64_t value;
    const char *encoded;
} varints[] = {
    {0, "\x00"},
    {1, "\x01"},
    {127, "\x7f"},
    {128, "\x80\x01"},
    {300, "\xac\x02"},
    {150, "\x96\x01"},
    {16383, "\xff\x7f"},
    {16384, "\x80\x80\x01"},
    {UINT32_MAX, "\xff\xff\xff\xff\x0f"},
    {UINT64_MAX, "\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01"},
};
enum { VARINTS = sizeof varints / sizeof varints[0] };

TEST(varints_have_the_bytes_of_protobuf)
{
    for (size_t i = 0; i < VARINTS; i++) {
        uint8_t raw[VARINT_BYTES_MAX];
        size_t len = varint_size(varints[i].value);
        assert_ptr_equal(varint_write(raw, varints[i].value), raw + len);
        assert_int_equal(len, varints[i].value == 0 ? 1 : strlen(varints[i].encoded));
        assert_memory_equal(raw, varints[i].encoded, len);
    }
}

TEST(varints_are_read_exactly_and_not_when_cut_off)
{
    for (size_t i = 0; i < VARINTS; i++) {
        uint8_t raw[VARINT_BYTES_MAX + 1] = {0};
        size_t len = varint_size(varints[i].value);
        varint_write(raw, varints[i].value);
        for (int strict = 0; strict < 2; strict++) {
            bool (*read)(struct bytes *, uint64_t *) = strict ? varint_read_strict : varint_read;
            uint64_t value = 7;
            struct bytes in = bytes_of(raw, len + 1);
            assert_true(read(&in, &value));
            assert_true(value == varints[i].value);
            assert_true(in.data == raw + len && in.len == 1);
            for (size_t cut = 0; cut < len; cut++) {
                in = bytes_of(raw, cut);
                assert_false(read(&in, &value));
                assert_true(in.data == raw && in.len == cut);
            }
        }
    }
}

TEST(only_the_strict_reader_refuses_other_spellings)
{
    const struct {
        const char *encoded;
        size_t len;
        uint64_t value;
    } rows[] = {
        {"\x80\x00", 2, 0},
        {"\x81\x80\x00", 3, 1},
        {"\xff\xff\xff\xff\xff\xff\xff\xff\xff\x03", 10, UINT64_MAX}, /* a bit above the 64th */
        {"\x80\x80\x80\x80\x80\x80\x80\x80\x80\x02", 10, 0},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        uint64_t value = 7;
        struct bytes in = bytes_of(rows[i].encoded, rows[i].len);
        assert_false(varint_read_strict(&in, &value));
        assert_int_equal(in.len, rows[i].len);
        assert_int_equal(value, 7);
        assert_true(varint_read(&in, &value));
        assert_int_equal(in.len, 0);
        assert_true(value == rows[i].value);
    }
    uint64_t value;
    struct bytes endless = bytes_from_text("\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01");
    assert_false(varint_read(&endless, &value));
    assert_false(varint_read_strict(&endless, &value));
}

/* ---- Integers ---- */

TEST(integers_have_one_spelling)
{
    const struct {
        const char *text;
        int64_t number;
    } good[] = {{"0", 0}, {"7", 7}, {"-1", -1}, {"10", 10}, {"9223372036854775807", INT64_MAX},
        {"-9223372036854775808", INT64_MIN}, {"-9223372036854775807", -INT64_MAX}};
    const char *const bad[] = {"", "-", "-0", "00", "01", "-01", "+1", " 1", "1 ", "1.0", "0x1", "1a", "a",
        "--1", "9223372036854775808", "-9223372036854775809", "9999999999999999999", "18446744073709551616",
        "99999999999999999999", "100000000000000000000"};
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        int64_t number = 3;
        assert_true(integer_parse(bytes_from_text(good[i].text), &number));
        assert_true(number == good[i].number);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        int64_t number = 3;
        assert_false(integer_parse(bytes_from_text(bad[i]), &number));
        assert_int_equal(number, 3);
    }
    int64_t number;
    assert_false(integer_parse(bytes_of("1\0", 2), &number));
}

/* ---- The hash table ---- */

struct element {
    struct hash_link in_table;
    unsigned number;
};

static struct element *find(const struct hash_table *t, uint64_t hash, unsigned number)
{
    for (struct hash_link *l = hash_table_first(t, hash); l != NULL; l = hash_table_next(l)) {
        struct element *e = list_entry(l, struct element, in_table);
        if (e->number == number) {
            return e;
        }
    }
    return NULL;
}

/* Spreads the numbers, and gives each hash to two of them. */
static uint64_t hash_of(unsigned number)
{
    return (number / 2 + UINT64_C(1)) * UINT64_C(0x9e3779b97f4a7c15) >> 7;
}

TEST(a_table_finds_what_is_in_it_while_it_grows_and_shrinks)
{
    enum { N = 20000 };
    struct hash_table t = {0};
    struct element *elements = calloc(N, sizeof *elements);
    assert_null(hash_table_first(&t, 0));
    for (unsigned i = 0; i < N; i++) {
        elements[i].number = i;
        hash_table_insert(&t, &elements[i].in_table, hash_of(i));
        if (i % 512 == 0) {
            hash_table_check(&t);
        }
    }
    for (unsigned i = 0; i < N; i++) {
        assert_ptr_equal(find(&t, hash_of(i), i), &elements[i]);
    }
    assert_null(find(&t, hash_of(N), N));
    assert_int_equal(t.links, N);
    for (unsigned n = 0; n < N; n++) {
        unsigned i = n * 7 % N; /* in another order */
        hash_table_remove(&t, &elements[i].in_table);
        assert_null(find(&t, hash_of(i), i));
        if (n % 512 == 0) {
            hash_table_check(&t);
        }
    }
    hash_table_check(&t);
    assert_int_equal(t.links, 0);
    assert_true(t.cap <= 4096); /* most of its memory has gone, too */
    hash_table_deinit(&t);
    free(elements);
}

TEST(an_element_can_take_the_place_of_another)
{
    struct hash_table t = {0};
    struct element elements[3] = {{.number = 0}, {.number = 1}, {.number = 2}}, new = {.number = 9};
    for (int i = 0; i < 3; i++) {
        hash_table_insert(&t, &elements[i].in_table, 5);
    }
    hash_table_replace(&t, &elements[1].in_table, &new.in_table);
    hash_table_check(&t);
    assert_null(find(&t, 5, 1));
    assert_ptr_equal(find(&t, 5, 9), &new);
    assert_ptr_equal(find(&t, 5, 0), &elements[0]);
    assert_ptr_equal(find(&t, 5, 2), &elements[2]);
    hash_table_deinit(&t);
}

TEST(digits_are_parsed_up_to_a_maximum)
{
    uint64_t n = 0;
    assert_true(integer_parse_digits(bytes_from_text("18446744073709551615"), UINT64_MAX, &n));
    assert_true(n == UINT64_MAX);
    assert_false(integer_parse_digits(bytes_from_text("18446744073709551616"), UINT64_MAX, &n));
    assert_true(integer_parse_digits(bytes_from_text("007"), 7, &n));
    const char *bad[] = {"", "8", "10", "+1", " 1", "1 ", "/", ":"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_false(integer_parse_digits(bytes_from_text(bad[i]), 7, &n));
    }
    assert_int_equal(n, 7);
}

TEST(a_printed_integer_is_parsed_as_itself)
{
    static const int64_t numbers[] = {0, 7, -1, 10, INT64_MAX, INT64_MIN};
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        char room[INTEGER_CHARS_MAX];
        int64_t parsed;
        assert_true(integer_parse(integer_print(numbers[i], room), &parsed));
        assert_true(parsed == numbers[i]);
    }
}

TEST(hex_has_two_lower_case_digits_for_each_byte)
{
    char hex[] = "???????";
    bytes_to_hex(bytes_of("\x00\x1f\xa9", 3), hex);
    assert_string_equal(hex, "001fa9");
}
