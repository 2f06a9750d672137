/* Records as JSON lines. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/scores.h"
#include "proto/value_json.h"
#include "tools/wbclient/transfer/record.h"
#include "tools/wbclient/words.h"

static void write_member(FILE *out, const char *name, struct bytes b)
{
    json_t *text = json_stringn(b.len > 0 ? (const char *)b.data : "", b.len); /* NULL if not UTF-8 */
    if (text != NULL) {
        fprintf(out, "\"%s\":", name);
        (void)json_dumpf(text, out, JSON_ENCODE_ANY);
        json_decref(text);
    } else {
        fprintf(out, "\"%s_hex\":\"", name);
        record_write_hex(out, b);
        putc('"', out);
    }
}

bool record_fields_need_hex(uint8_t type, struct bytes fields, enum record_format format)
{
    struct field f;
    for (size_t at = 0; fields_next(fields, &at, &f);) {
        if (type == VALUE_ZSET) {
            f.value.len = 0;
        }
        /* Many JSON parsers, including ours, refuse a NUL byte in a name. */
        if (!words_is_utf8(f.name) || !words_is_utf8(f.value) || memchr(f.name.data, 0, f.name.len) != NULL ||
            (format == RECORD_CSV && !(words_harmless(f.name) && words_harmless(f.value)))) {
            return true;
        }
    }
    return false;
}

char *record_fields_text(const struct record *record, enum record_format format, bool *hex)
{
    *hex = record_fields_need_hex(record->type, record->value, format) ||
           record_fields_need_hex(VALUE_HASH, record->nulls, format);
    json_t *object = value_json(record->type, record->value, *hex);
    struct field f;
    for (size_t at = 0; fields_next(record->nulls, &at, &f);) {
        json_t *name = value_json(VALUE_STRING, f.name, *hex);
        CHECK(json_object_set_new(object, json_string_value(name), json_null()) == 0);
        json_decref(name);
    }
    char *text = json_dumps(object, JSON_COMPACT);
    CHECK(text != NULL);
    json_decref(object);
    return text;
}

void record_write_json(FILE *out, const struct record *record)
{
    putc('{', out);
    write_member(out, "key", record->key);
    putc(',', out);
    if (record->error != NULL) {
        write_member(out, "error", bytes_from_text(record->error));
    } else if (record->type != VALUE_STRING) {
        bool hex;
        char *text = record_fields_text(record, RECORD_JSON, &hex);
        char room[RECORD_TYPE_BYTES];
        const char *type = record_type_text(record, room);
        if (type[0] != '\0') {
            fprintf(out, "\"type\":\"%s\",", type);
        }
        fputs(hex ? "\"fields_hex\":" : "\"fields\":", out);
        fputs(text, out);
        free(text);
    } else {
        write_member(out, "value", record->value);
    }
    if (record->expires_at_ms != 0) {
        fprintf(out, ",\"expires_at_ms\":%" PRIu64, record->expires_at_ms);
    }
    fputs("}\n", out);
}

/* An object is parsed member by member, so that a number keeps its original text. If jansson parsed the whole
 * object and we printed the number again, 19.90 would become 19.899999999999999. */

static bool take_sign(struct bytes *rest, char sign)
{
    bool found = rest->len > 0 && rest->data[0] == sign;
    if (found) {
        *rest = words_trim(bytes_of(rest->data + 1, rest->len - 1));
    }
    return found;
}

/* Parse one JSON value from *@rest. For a string, *@text is its content, which belongs to the result. For any
 * other value, *@text is its source text. Returns NULL if the record is refused. */
static json_t *take_value(struct record_reader *r, struct bytes *rest, struct bytes *text)
{
    json_error_t error;
    json_t *value = json_loadb((const char *)rest->data, rest->len,
        JSON_DECODE_ANY | JSON_DISABLE_EOF_CHECK | JSON_ALLOW_NUL | JSON_DECODE_INT_AS_REAL, &error);
    if (value == NULL) {
        record_refuse(r, "this is not JSON: %s", error.text);
        return NULL;
    }
    size_t len = (size_t)error.position;
    *text = json_is_string(value) ? bytes_of(json_string_value(value), json_string_length(value))
                                  : bytes_of(rest->data, len);
    *rest = words_trim(bytes_of(rest->data + len, rest->len - len));
    return value;
}

typedef void on_member(struct record_reader *r, struct bytes name, struct bytes text);

/* Call @use for each member; for a null, text.data is NULL. Returns false unless @rest is exactly one object
 * with at least one member. */
static bool read_object(struct record_reader *r, struct bytes rest, on_member *use)
{
    bool good = take_sign(&rest, '{') && !take_sign(&rest, '}');
    for (bool more = good; more; more = good && take_sign(&rest, ',')) {
        struct bytes name_text = {0}, text = {0};
        json_t *name = take_value(r, &rest, &name_text);
        json_t *value = NULL;
        if (json_is_string(name) && take_sign(&rest, ':')) {
            value = take_value(r, &rest, &text);
        }
        good = value != NULL;
        if (r->decimal_comma && json_is_number(value) && memchr(text.data, '.', text.len) != NULL) {
            record_refuse(r, "the JSON number %.*s has a decimal point, which --decimal , would misread",
                words_shown(text), (const char *)text.data);
        }
        if (good) {
            use(r, name_text, json_is_null(value) ? bytes_of(NULL, 0) : text);
        }
        json_decref(name);
        json_decref(value);
    }
    return good && take_sign(&rest, '}') && rest.len == 0;
}

static void hash_on_hex_member(struct record_reader *r, struct bytes name, struct bytes text)
{
    struct buf own_name = {0}, own_text = {0};
    buf_append(&own_name, name.data, name.len);
    buf_append(&own_text, text.data, text.len);
    if (own_name.failed || own_text.failed) {
        r->hash.failed = true;
    }
    record_hash_add(text.data != NULL ? &r->hash : &r->nulls, record_decode_hex(r, FIELD_HASH_HEX, &own_name),
        record_decode_hex(r, FIELD_HASH_HEX, &own_text));
    buf_deinit(&own_name);
    buf_deinit(&own_text);
}

void record_read_hash(struct record_reader *r, struct bytes object, bool hex)
{
    buf_clear(&r->hash);
    buf_clear(&r->nulls);
    bool good = read_object(r, object, hex ? hash_on_hex_member : record_add_cell);
    if (r->hash.failed || r->nulls.failed) {
        record_refuse(r, "out of memory");
    } else if (object.len > 0 && object.data[0] == '[') {
        record_refuse(r, "an array in fields needs a type: set, zset or list");
    } else if (!good || r->hash.len == 0) {
        record_refuse(r, "fields must be a JSON object with at least one value, such as {\"city\":\"Oslo\"}");
    } else if (!fields_valid(buf_bytes(&r->hash))) {
        record_refuse(r, "a field of the hash is given twice");
    }
}

/* ---- Sets, sorted sets and lists ---- */

/* Add the member @name, unless @text is null. In a sorted set, @text is the score. */
static void members_on_plain(struct record_reader *r, struct bytes name, struct bytes text)
{
    uint8_t encoded[SCORE_BYTES];
    double score = 0;
    if (text.data == NULL) {
        return;
    }
    if (r->record.type == VALUE_ZSET && !score_parse(words_trim(text), &score)) {
        record_refuse(r, "the score \"%.*s\" is no number such as 1.5, -2e30 or Infinity", words_shown(text),
            (const char *)text.data);
    }
    score_store(encoded, score);
    record_hash_add(&r->hash, name, bytes_of(encoded, r->record.type == VALUE_ZSET ? SCORE_BYTES : 0));
}

static void members_on_hex(struct record_reader *r, struct bytes name, struct bytes text)
{
    struct buf own = {0};
    buf_append(&own, name.data, name.len);
    CHECK(!own.failed);
    members_on_plain(r, record_decode_hex(r, FIELD_HASH_HEX, &own), text);
    buf_deinit(&own);
}

/* Take one element of an array from *@rest: a member, or for a sorted set a pair of member and score. */
static bool members_take_element(struct record_reader *r, struct bytes *rest, on_member *use)
{
    bool pair = r->record.type == VALUE_ZSET;
    if (pair && !take_sign(rest, '[')) {
        return false;
    }
    struct bytes name_text = {0}, score_text = bytes_from_text("");
    json_t *name = take_value(r, rest, &name_text), *score = NULL;
    if (name != NULL && pair && take_sign(rest, ',')) {
        score = take_value(r, rest, &score_text);
    }
    bool good = name != NULL && (!pair || (score != NULL && take_sign(rest, ']')));
    if (good && !json_is_null(name) && !json_is_null(score)) {
        use(r, name_text, score_text);
    }
    json_decref(name);
    json_decref(score);
    return good;
}

void record_read_members(struct record_reader *r, struct bytes json, bool hex)
{
    uint8_t type = r->record.type;
    on_member *use = hex ? members_on_hex : members_on_plain;
    bool good;
    buf_clear(&r->hash);
    if (take_sign(&json, '[')) {
        good = !take_sign(&json, ']') && members_take_element(r, &json, use);
        while (good && take_sign(&json, ',')) {
            good = members_take_element(r, &json, use);
        }
        good = good && take_sign(&json, ']') && json.len == 0;
    } else {
        good = type != VALUE_LIST && read_object(r, json, use);
    }
    if (r->hash.failed) {
        record_refuse(r, "out of memory");
    } else if (!good || r->hash.len == 0) {
        record_refuse(r, "the fields of a %s must be a JSON array with at least one member, such as %s",
            value_type_name(type), type == VALUE_ZSET ? "[[\"ann\",10]]" : "[\"red\"]");
    } else if (type != VALUE_LIST && !fields_valid(buf_bytes(&r->hash))) {
        record_refuse(r, "a member of the %s is given twice", value_type_name(type));
    }
}

/* ---- A line ---- */

static void record_on_member(struct record_reader *r, struct bytes name, struct bytes text)
{
    enum record_field field = record_field_of(r, name);
    r->names_expiry = r->names_expiry || field == FIELD_EXPIRES_AT ||
                      (r->expires_name == NULL && field > FIELD_EXPIRES_AT && field <= FIELD_TTL_MS);
    if (field == FIELD_NONE) {
        record_note_type(r, words_trim(name), text);
        record_add_cell(r, words_trim(name), text);
    } else if (field != FIELD_LEFT_OUT && text.data != NULL) {
        if (r->given[field]) {
            record_refuse(r, "\"%.*s\" is given twice", (int)name.len, (const char *)name.data);
        }
        r->given[field] = true;
        buf_append(&r->fields[field], text.data, text.len);
    }
}

enum record_result record_read_json(struct record_reader *r, struct bytes line)
{
    if (line.data[0] == '[' || (line.data[0] == '{' && line.len == 1)) {
        record_refuse(r, "each line must be one whole object: convert the file with jq -c '%s'",
            line.data[0] == '[' ? ".[]" : ".");
        return RECORD_FATAL;
    }
    r->names_expiry = false;
    if (!read_object(r, line, record_on_member)) {
        return record_refuse(r, "this is not one JSON object, such as {\"key\":\"a\",\"value\":\"1\"}");
    }
    if (r->expires_name != NULL && !r->names_expiry) {
        return record_refuse(r, "\"%.64s\" of --expires is missing: null means no expiry", r->expires_name);
    }
    bool is_row = record_is_row(r, r->hash.len > 0 || r->nulls.len > 0);
    if (!is_row) {
        record_note_ignored(r, buf_bytes(&r->hash));
    }
    return record_finish(r, is_row);
}
