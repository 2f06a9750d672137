/* Operations on hashes. Fields are written as "name=value name=value". */
#include "node/group/requests/test/operation_test_help.h"
#include "proto/fields.h"
#include "proto/limits.h"

enum { VERSION = 7, LATER_MS = NOW_MS + 500 };

static struct value *fields_of(const char *text)
{
    struct buf list = {0};
    uint32_t n = 0;
    fields_begin(&list);
    for (; *text != '\0'; n++) {
        size_t name = strcspn(text, "="), all = strcspn(text, " ");
        fields_add(&list, bytes_of(text, name), bytes_of(text + name + 1, all - name - 1));
        text += all + (text[all] == ' ');
    }
    fields_end(&list, n);
    struct value *value = value_create(buf_bytes(&list));
    buf_deinit(&list);
    return value;
}

struct hash_row {
    const char *before; /* NULL: no key; else it has VERSION, and expires at LATER_MS */
    struct operation op;
    const char *fields;
    const char *after; /* NULL: nothing is written; "": the key is deleted */
    int64_t number;
    uint64_t expires_at_ms;
    enum status status;
    bool is_string;
};

static void check_hash_row(const struct hash_row *row)
{
    struct value *fields = fields_of(row->fields), *after = fields_of(row->after != NULL ? row->after : "");
    struct transaction_value now = {.value = row->before != NULL ? fields_of(row->before) : NULL,
        .type = row->is_string ? VALUE_STRING : VALUE_HASH,
        .version_known = true,
        .version = VERSION,
        .expires_at_ms = LATER_MS};
    struct operation op = row->op;
    op.kind = OPERATION_HASH;
    op.value = value_bytes(fields);
    struct operation_effect effect;
    struct operation_result result = {0};
    assert_int_equal(operation_evaluate(&op, &now, NOW_MS, &effect, &result), row->status);
    assert_int_equal(result.number, row->number);
    assert_int_equal(result.found, row->before != NULL || row->after != NULL);
    assert_int_equal(effect.kind, row->after == NULL      ? EFFECT_NONE
                                  : row->after[0] == '\0' ? EFFECT_DELETE
                                                          : EFFECT_WRITE);
    if (effect.kind == EFFECT_WRITE) {
        assert_true(bytes_equal(value_bytes(effect.value), value_bytes(after)));
        assert_int_equal(effect.type, VALUE_HASH);
        assert_int_equal(effect.expires_at_ms, row->expires_at_ms);
    }
    value_unref(effect.value);
    value_unref(now.value);
    value_unref(fields);
    value_unref(after);
}

TEST(each_operation_has_its_effect)
{
    const struct operation set = {.hash = HASH_SET}, replace = {.hash = HASH_REPLACE},
                           del = {.hash = HASH_DEL}, incr = {.hash = HASH_INCR, .delta = -5};
    const struct hash_row rows[] = {
        {NULL, set, "a=1 = a=2", "a=2 =", .number = 2},
        {"a=1 b=2", set, "c=3 a=4", "a=4 b=2 c=3", 1, .expires_at_ms = LATER_MS},
        {"a=1", {.expires = true, .expire_ms = NOW_MS + 1}, "a=2", "a=2", .expires_at_ms = NOW_MS + 1},
        {"a=1", {.expires = true, .expire_ms = NOW_MS}, "a=2", .after = ""},
        {"a=1", {.condition = CONDITION_VERSION, .if_version = VERSION}, "a=2", "a=2",
            .expires_at_ms = LATER_MS},
        {"a=1", {.condition = CONDITION_VERSION, .if_version = 1}, "a=2", .status = STATUS_CONDITION_FAILED},
        {"a=1", replace, "b=1 b=2", "b=2", .number = 1},
        {"a=1", replace, "b=2", "b=2", 1, .is_string = true},
        {"a=1", {.hash = HASH_REPLACE, .keep_expiry = true}, "b=2", "b=2", 1, .expires_at_ms = LATER_MS},
        {"a=1 b=2", del, "a= a= c=", "b=2", 1, .expires_at_ms = LATER_MS},
        {"a=1 b=2", del, "b= a=", "", .number = 2},
        {"a=1", del, "b=", .after = NULL},
        {NULL, del, "b=", .after = NULL},
        {NULL, incr, "n=", "n=-5", .number = -5},
        {"n=7 a=1", incr, "n=", "n=2 a=1", 2, .expires_at_ms = LATER_MS},
        {"n=", incr, "n=", .status = STATUS_NOT_A_NUMBER},
        {"n=-9223372036854775804", incr, "n=", .status = STATUS_OUT_OF_RANGE},
        {"a=1", set, "a=", .status = STATUS_WRONG_TYPE, .is_string = true},
        {"a=1", del, "a=", .status = STATUS_WRONG_TYPE, .is_string = true},
        {"a=1", incr, "a=", .status = STATUS_WRONG_TYPE, .is_string = true},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        check_hash_row(&rows[i]);
    }
}

TEST(only_a_whole_list_is_valid)
{
    static const uint8_t list[] = {2, 0, 0, 0, 1, 'a', 0, 1, 'b', 1, 'v', /* too much: */ 0, 0};
    for (size_t len = 0; len <= sizeof list; len++) {
        struct operation op = {.kind = OPERATION_HASH, .value = bytes_of(list, len)};
        assert_int_equal(operation_hash_valid(&op), len == 11);
        op.hash = HASH_INCR;
        assert_false(operation_hash_valid(&op));
    }
}

TEST(an_operation_tells_the_fields_that_it_names)
{
    struct value *fields = fields_of("a= b=");
    struct operation op = {.kind = OPERATION_HASH, .hash = HASH_DEL, .value = value_bytes(fields)};
    struct bytes name;
    size_t at = 0;
    assert_true(operation_next_field(&op, &at, &name) && bytes_equal(name, bytes_from_text("a")));
    assert_true(operation_next_field(&op, &at, &name) && bytes_equal(name, bytes_from_text("b")));
    assert_false(operation_next_field(&op, &at, &name));
    op.kind = OPERATION_EXPIRE;
    assert_false(operation_next_field(&op, &(size_t){0}, &name));
    value_unref(fields);
}
