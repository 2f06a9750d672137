/* Operations on values, at their limits, as tables: the operation, the present value, the result. */
#include "node/group/requests/test/operation_test_help.h"

#include "proto/limits.h"

TEST(a_set_replaces_any_value)
{
    static const struct row rows[] = {
        {.op = {.value = TEXT("new")}, .effect = {EFFECT_WRITE, "new", 0}, .result = {.found = true}},
        {.op = {.value = TEXT("")}, .effect = {EFFECT_WRITE, "", 0}, .result = {.found = true}},
        {.op = {.value = TEXT("new")},
            .now = {.value = "old", .version = 7, .expires_at_ms = NOW_MS + 5},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true}},
        {.op = {.value = TEXT("new")},
            .now = {.value = "old", .type = OTHER_TYPE, .unapplied = true},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true}},
        {.op = {.value = TEXT("new"), .return_old = true},
            .now = {.value = "old", .version = 7},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true},
            .old = "old"},
        {.op = {.value = TEXT("new"), .return_old = true},
            .now = {.value = "", .version = 7},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true},
            .old = ""},
        {.op = {.value = TEXT("new"), .return_old = true},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true}},
    };
    check_rows(rows);
}

TEST(a_set_obeys_its_condition)
{
    static const struct row rows[] = {
        {.op = {.value = TEXT("new"), .condition = CONDITION_ABSENT},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true}},
        {.op = {.value = TEXT("new"), .condition = CONDITION_ABSENT},
            .now = {.value = "", .version = 7},
            .status = STATUS_CONDITION_FAILED,
            .result = {.found = true, .version = 7}},
        {.op = {.value = TEXT("new"), .condition = CONDITION_ABSENT, .return_old = true},
            .now = {.value = "old", .unapplied = true, .version = 3},
            .status = STATUS_CONDITION_FAILED,
            .result = {.found = true, .version = 0},
            .old = "old"},
        {.op = {.value = TEXT("new"), .condition = CONDITION_PRESENT},
            .now = {.value = "old", .unapplied = true},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true}},
        {.op = {.value = TEXT("new"), .condition = CONDITION_PRESENT, .return_old = true},
            .status = STATUS_CONDITION_FAILED},
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION, .if_version = 7},
            .now = {.value = "old", .version = 7},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true}},
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION, .if_version = 6, .return_old = true},
            .now = {.value = "old", .version = 7},
            .status = STATUS_CONDITION_FAILED,
            .result = {.found = true, .version = 7},
            .old = "old"},
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION, .if_version = 7},
            .status = STATUS_CONDITION_FAILED},
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION, .if_version = UINT64_MAX},
            .now = {.value = "old", .version = UINT64_MAX},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true}},
        /* version 0: the key must not exist, which is known before the version is */
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true}},
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION},
            .now = {.unapplied = true, .version = 5},
            .effect = {EFFECT_WRITE, "new", 0},
            .result = {.found = true}},
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION},
            .now = {.value = "old", .version = 7},
            .status = STATUS_CONDITION_FAILED,
            .result = {.found = true, .version = 7}},
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION},
            .now = {.value = "old", .unapplied = true},
            .status = STATUS_CONDITION_FAILED,
            .result = {.found = true}},
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION, .if_version = 7},
            .now = {.unapplied = true}, /* a delete in flight */
            .status = STATUS_CONDITION_FAILED},
        /* ... but another version must be waited for */
        {.op = {.value = TEXT("new"), .condition = CONDITION_VERSION, .if_version = 7, .return_old = true},
            .now = {.value = "old", .unapplied = true, .version = 7},
            .status = STATUS_AGAIN},
    };
    check_rows(rows);
}

TEST(a_del_deletes_an_existing_key)
{
    static const struct row rows[] = {
        {.op = {.kind = OPERATION_DEL}},
        {.op = {.kind = OPERATION_DEL, .return_old = true}},
        {.op = {.kind = OPERATION_DEL},
            .now = {.value = "old", .type = OTHER_TYPE, .unapplied = true},
            .effect = {.kind = EFFECT_DELETE},
            .result = {.found = true}},
        {.op = {.kind = OPERATION_DEL, .return_old = true},
            .now = {.value = "old", .version = 7},
            .effect = {.kind = EFFECT_DELETE},
            .result = {.found = true},
            .old = "old"},
        {.op = {.kind = OPERATION_DEL, .condition = CONDITION_PRESENT}, .status = STATUS_CONDITION_FAILED},
        {.op = {.kind = OPERATION_DEL, .condition = CONDITION_PRESENT},
            .now = {.value = "old", .version = 7},
            .effect = {.kind = EFFECT_DELETE},
            .result = {.found = true}},
        {.op = {.kind = OPERATION_DEL, .condition = CONDITION_VERSION, .if_version = 7},
            .status = STATUS_CONDITION_FAILED},
        {.op = {.kind = OPERATION_DEL, .condition = CONDITION_VERSION, .if_version = 7},
            .now = {.value = "old", .version = 7},
            .effect = {.kind = EFFECT_DELETE},
            .result = {.found = true}},
        {.op = {.kind = OPERATION_DEL, .condition = CONDITION_VERSION, .if_version = 8, .return_old = true},
            .now = {.value = "old", .version = 7},
            .status = STATUS_CONDITION_FAILED,
            .result = {.found = true, .version = 7},
            .old = "old"},
        {.op = {.kind = OPERATION_DEL, .condition = CONDITION_VERSION, .if_version = 8},
            .now = {.value = "old", .unapplied = true},
            .status = STATUS_AGAIN},
        {.op = {.kind = OPERATION_DEL, .condition = CONDITION_VERSION}},
        {.op = {.kind = OPERATION_DEL, .condition = CONDITION_VERSION},
            .now = {.value = "old", .version = 7},
            .status = STATUS_CONDITION_FAILED,
            .result = {.found = true, .version = 7}},
    };
    check_rows(rows);
}

TEST(an_incr_adds_to_a_number)
{
#define SUM(n) .result = {.found = true, .has_number = true, .number = (n)}
    static const struct row rows[] = {
        {.op = {.kind = OPERATION_INCR, .delta = 1}, .effect = {EFFECT_WRITE, "1", 0}, SUM(1)},
        {.op = {.kind = OPERATION_INCR, .delta = 0}, .effect = {EFFECT_WRITE, "0", 0}, SUM(0)},
        {.op = {.kind = OPERATION_INCR, .delta = INT64_MIN},
            .effect = {EFFECT_WRITE, "-9223372036854775808", 0},
            SUM(INT64_MIN)},
        {.op = {.kind = OPERATION_INCR, .delta = INT64_MAX},
            .effect = {EFFECT_WRITE, "9223372036854775807", 0},
            SUM(INT64_MAX)},
        {.op = {.kind = OPERATION_INCR, .delta = -3},
            .now = {.value = "1", .version = 7, .expires_at_ms = NOW_MS + 5}, /* which stays */
            .effect = {EFFECT_WRITE, "-2", NOW_MS + 5},
            SUM(-2)},
        {.op = {.kind = OPERATION_INCR, .delta = 2},
            .now = {.value = "-1", .unapplied = true},
            .effect = {EFFECT_WRITE, "1", 0},
            SUM(1)},
        {.op = {.kind = OPERATION_INCR, .delta = 1},
            .now = {.value = "9223372036854775806"},
            .effect = {EFFECT_WRITE, "9223372036854775807", 0},
            SUM(INT64_MAX)},
        {.op = {.kind = OPERATION_INCR, .delta = -1},
            .now = {.value = "-9223372036854775807"},
            .effect = {EFFECT_WRITE, "-9223372036854775808", 0},
            SUM(INT64_MIN)},
        {.op = {.kind = OPERATION_INCR, .delta = INT64_MIN},
            .now = {.value = "9223372036854775807"},
            .effect = {EFFECT_WRITE, "-1", 0},
            SUM(-1)},
        {.op = {.kind = OPERATION_INCR, .delta = INT64_MAX},
            .now = {.value = "-9223372036854775808"},
            .effect = {EFFECT_WRITE, "-1", 0},
            SUM(-1)},
        {.op = {.kind = OPERATION_INCR, .delta = INT64_MIN},
            .now = {.value = "0"},
            .effect = {EFFECT_WRITE, "-9223372036854775808", 0},
            SUM(INT64_MIN)},
    };
#undef SUM
    check_rows(rows);
}

TEST(an_incr_beyond_64_bits_changes_nothing)
{
#define REFUSED .status = STATUS_OUT_OF_RANGE, .result = {.found = true, .version = 7}
    static const struct row rows[] = {
        {.op = {.kind = OPERATION_INCR, .delta = 1},
            .now = {.value = "9223372036854775807", .version = 7, .expires_at_ms = NOW_MS + 5},
            REFUSED},
        {.op = {.kind = OPERATION_INCR, .delta = INT64_MAX}, .now = {.value = "1", .version = 7}, REFUSED},
        {.op = {.kind = OPERATION_INCR, .delta = -1},
            .now = {.value = "-9223372036854775808", .version = 7},
            REFUSED},
        {.op = {.kind = OPERATION_INCR, .delta = INT64_MIN}, .now = {.value = "-1", .version = 7}, REFUSED},
        {.op = {.kind = OPERATION_INCR, .delta = INT64_MIN},
            .now = {.value = "-9223372036854775808", .version = 7},
            REFUSED},
    };
#undef REFUSED
    check_rows(rows);
}

/* What an incr of @text by 0 comes to. */
static enum status number_status(struct bytes text, int64_t *number)
{
    const struct operation op = {.kind = OPERATION_INCR};
    struct value *value = value_create(text);
    const struct transaction_value now = {.value = value, .version_known = true, .version = 7};
    struct operation_effect effect;
    struct operation_result result = {0};
    enum status status = operation_evaluate(&op, &now, NOW_MS, &effect, &result);
    *number = result.number;
    if (status == STATUS_OK) { /* one spelling: the sum with 0 is the same bytes */
        assert_true(bytes_equal(value_bytes(effect.value), text));
    } else {
        assert_int_equal(effect.kind, EFFECT_NONE);
        assert_true(result.found && !result.has_number);
        assert_int_equal(result.version, 7);
    }
    value_unref(effect.value);
    operation_result_clear(&result);
    value_unref(value);
    return status;
}

TEST(a_number_has_one_spelling)
{
    static const struct {
        const char *text;
        int64_t number;
    } good[] = {{"0", 0}, {"1", 1}, {"9", 9}, {"-1", -1}, {"10", 10}, {"-10", -10},
        {"1000000000000000000", INT64_C(1000000000000000000)}, {"9223372036854775807", INT64_MAX},
        {"-9223372036854775807", -INT64_MAX}, {"-9223372036854775808", INT64_MIN}};
    static const struct bytes bad[] = {TEXT(""), TEXT("-"), TEXT("--1"), TEXT("-0"), TEXT("+1"), TEXT("+0"),
        TEXT("01"), TEXT("00"), TEXT("-01"), TEXT("-00"), TEXT(" 1"), TEXT("1 "), TEXT("1\n"), TEXT("1-"),
        TEXT("1 2"), TEXT("\0"), TEXT("1\0"), TEXT("\0001"), TEXT("1\0002"), TEXT("1.0"), TEXT("1e3"),
        TEXT("0x1"), TEXT("a"), TEXT("/"), TEXT(":"), TEXT("1/"), TEXT("1:"), TEXT("\xff"), TEXT("1\x80"),
        TEXT("9223372036854775808"), TEXT("-9223372036854775809"), TEXT("9223372036854775810"),
        TEXT("9999999999999999999"), TEXT("10000000000000000000"), TEXT("-9999999999999999999"),
        TEXT("18446744073709551616"), TEXT("18446744073709551617"), TEXT("-18446744073709551615"),
        TEXT("99999999999999999999"), TEXT("00000000000000000001"), TEXT("000000000000000000001"),
        TEXT("-00000000000000000001")};
    int64_t number;
    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        assert_int_equal(number_status(bytes_from_text(good[i].text), &number), STATUS_OK);
        assert_true(number == good[i].number);
    }
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        if (number_status(bad[i], &number) != STATUS_NOT_A_NUMBER) {
            fail_msg("'%.*s' was accepted as a number", (int)bad[i].len, (const char *)bad[i].data);
        }
    }
}

TEST(an_append_extends_the_value)
{
#define LENGTH(n) .result = {.found = true, .has_length = true, .length = (n)}
    static const struct row rows[] = {
        {.op = {.kind = OPERATION_APPEND, .value = TEXT("b")}, .effect = {EFFECT_WRITE, "b", 0}, LENGTH(1)},
        {.op = {.kind = OPERATION_APPEND}, .effect = {EFFECT_WRITE, "", 0}, LENGTH(0)},
        {.op = {.kind = OPERATION_APPEND, .value = TEXT("bc")},
            .now = {.value = "a", .unapplied = true, .expires_at_ms = NOW_MS + 5},
            .effect = {EFFECT_WRITE, "abc", NOW_MS + 5},
            LENGTH(3)},
        {.op = {.kind = OPERATION_APPEND},
            .now = {.value = "a"},
            .effect = {EFFECT_WRITE, "a", 0},
            LENGTH(1)},
        {.op = {.kind = OPERATION_APPEND, .value = TEXT("b")},
            .now = {.value = ""},
            .effect = {EFFECT_WRITE, "b", 0},
            LENGTH(1)},
    };
#undef LENGTH
    check_rows(rows);
}

TEST(operations_on_strings_refuse_other_types)
{
#define REFUSED                                                                                              \
    .now = {.value = "1", .type = OTHER_TYPE, .version = 7}, .status = STATUS_WRONG_TYPE,                    \
    .result = {.found = true, .version = 7}
    static const struct row rows[] = {
        {.op = {.kind = OPERATION_INCR, .delta = 1}, REFUSED},
        {.op = {.kind = OPERATION_APPEND, .value = TEXT("b")}, REFUSED},
        /* without a value the type does not matter */
        {.op = {.kind = OPERATION_INCR, .delta = 1},
            .now = {.type = OTHER_TYPE},
            .effect = {EFFECT_WRITE, "1", 0},
            .result = {.found = true, .has_number = true, .number = 1}},
    };
#undef REFUSED
    check_rows(rows);
}

TEST(only_a_plain_set_is_blind)
{
    static const struct {
        struct operation op;
        bool needs;
    } rows[] = {
        {{.kind = OPERATION_SET}, false},
        {{.kind = OPERATION_SET, .expires = true, .expire_ms = 5}, false},
        {{.kind = OPERATION_SET, .expires = true, .expire_relative = true}, false},
        {{.kind = OPERATION_SET, .condition = CONDITION_ABSENT}, true},
        {{.kind = OPERATION_SET, .condition = CONDITION_PRESENT}, true},
        {{.kind = OPERATION_SET, .condition = CONDITION_VERSION}, true},
        {{.kind = OPERATION_SET, .return_old = true}, true},
        {{.kind = OPERATION_SET, .keep_expiry = true}, true},
        {{.kind = OPERATION_DEL}, true},
        {{.kind = OPERATION_INCR}, true},
        {{.kind = OPERATION_APPEND}, true},
        {{.kind = OPERATION_EXPIRE}, true},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_int_equal(operation_needs_current(&rows[i].op), rows[i].needs);
    }
}
