#include "tools/wbclient/transfer/record.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>
#include <time.h>

#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/limits.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/words.h"

/* A time since 1970 is plausible as seconds up to this number (the year 5138), and as milliseconds from this
 * number on (the year 1973). */
#define YEAR_1973_MS UINT64_C(100000000000)
#define YEAR_9999_MS UINT64_C(253402300799999)

static const char *const field_names[FIELD_NONE] = {"key", "value", "key_hex", "value_hex", "fields",
    "fields_hex", "expires_at", "expires_at_ms", "ttl", "ttl_ms", "escaped", "error"};

enum record_format record_format_of(struct bytes name)
{
    if (args_is(name, "jsonl") || args_is(name, "json")) {
        return RECORD_JSON;
    }
    return args_is(name, "csv") ? RECORD_CSV : RECORD_DETECT;
}

enum record_result record_refuse(struct record_reader *r, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    if (r->problem[0] == '\0') {
        vsnprintf(r->problem, sizeof r->problem, format, args);
    }
    va_end(args);
    return RECORD_REFUSED;
}

static void record_refuse_field(struct record_reader *r, enum record_field field, const char *why)
{
    struct bytes text = buf_bytes(&r->fields[field]);
    record_refuse(
        r, "%s is \"%.*s\": %s", field_names[field], words_shown(text), (const char *)text.data, why);
}

/* Whether @name is a spelling of @field, as "Expires At" and "expiresAt" are of expires_at. */
static bool name_is_spelling_of(struct bytes name, const char *field)
{
    size_t i = 0;
    for (; *field != '\0' && i < name.len; field++) {
        if (*field == '_') {
            if (name.data[i] == '_' || name.data[i] == ' ' || name.data[i] == '-') {
                i++;
            }
        } else if ((name.data[i++] | 0x20) != *field) {
            return false;
        }
    }
    return *field == '\0' && i == name.len;
}

static enum record_field field_of_name(const struct record_reader *r, struct bytes name)
{
    if (record_is_left_out(r, name)) {
        return FIELD_LEFT_OUT;
    }
    if (r->expires_name != NULL && record_names_match(name, bytes_from_text(r->expires_name))) {
        return FIELD_EXPIRES_AT;
    }
    for (enum record_field field = FIELD_KEY; r->pattern == NULL && name.len > 0 && field < FIELD_NONE;
        field++) {
        const char *chosen = NULL;
        if (field == FIELD_KEY) {
            chosen = r->key_name;
        } else if (field == FIELD_VALUE) {
            chosen = r->value_name;
        }
        if (chosen != NULL ? args_is(name, chosen) : name_is_spelling_of(name, field_names[field])) {
            return field;
        }
    }
    return FIELD_NONE;
}

enum record_field record_field_of(struct record_reader *r, struct bytes name)
{
    enum record_field field = field_of_name(r, words_trim(name));
    if (field == FIELD_VALUE || field == FIELD_VALUE_HEX || field == FIELD_HASH || field == FIELD_HASH_HEX) {
        r->names_value = true;
    }
    return field;
}

/* The type of fields that come with the type @name: a hash, unless @name says otherwise. */
static uint8_t fields_type_of(struct bytes name)
{
    for (unsigned type = VALUE_SET; type <= VALUE_LIST; type++) {
        if (name_is_spelling_of(name, value_type_name(type))) {
            return (uint8_t)type;
        }
    }
    return VALUE_HASH;
}

uint8_t record_fields_type(const char *name)
{
    return name != NULL ? fields_type_of(bytes_from_text(name)) : VALUE_HASH;
}

const char *record_type_text(const struct record *record, char room[RECORD_TYPE_BYTES])
{
    const char *name = value_type_name(record->type);
    if (record->part == 0) {
        return value_type_has_members(record->type) ? name : "";
    }
    int len = snprintf(room, RECORD_TYPE_BYTES, "%s part %" PRIu32, name, record->part);
    if (!record->continues) {
        snprintf(room + len, RECORD_TYPE_BYTES - (size_t)len, " of %" PRIu32, record->part);
    }
    return room;
}

/* Read the words of record_type_text that follow the type's name in *@text, and cut them off. */
static void record_read_part(struct record_reader *r, struct bytes *text)
{
    static const char part[] = " part ", of[] = " of ";
    const uint8_t *at = text->len > 0 ? memmem(text->data, text->len, part, strlen(part)) : NULL;
    if (at == NULL) {
        return;
    }
    const uint8_t *begin = at + strlen(part), *end = text->data + text->len;
    const uint8_t *middle = memmem(begin, (size_t)(end - begin), of, strlen(of));
    struct bytes number = bytes_of(begin, (size_t)((middle != NULL ? middle : end) - begin)), all = number;
    if (middle != NULL) {
        all = bytes_of(middle + strlen(of), (size_t)(end - middle) - strlen(of));
    }
    uint64_t n = 0;
    if (!args_number(number, UINT32_MAX - 1, &n) || n == 0 || !bytes_equal(number, all)) {
        record_refuse(r, "the type of a part is like \"set part 1\", and of the last \"set part 3 of 3\"");
    }
    r->record.part = (uint32_t)n;
    r->record.continues = middle == NULL;
    text->len = (size_t)(at - text->data);
}

void record_note_type(struct record_reader *r, struct bytes name, struct bytes text)
{
    if (name_is_spelling_of(name, "type")) {
        buf_append(&r->type, text.data, text.len);
        CHECK(!r->type.failed);
    }
}

static void record_note_ignored_name(struct record_reader *r, struct bytes name)
{
    char quoted[WORDS_SHOWN_BYTES + 4];
    size_t used = strlen(r->ignored);
    snprintf(quoted, sizeof quoted, " \"%.*s\"", words_shown(name), (const char *)name.data);
    if (strstr(r->ignored, quoted) == NULL && used + strlen(quoted) < sizeof r->ignored) {
        memcpy(r->ignored + used, quoted, strlen(quoted) + 1);
    }
}

void record_note_ignored(struct record_reader *r, struct bytes hash)
{
    bool has_fields = r->given[FIELD_HASH] || r->given[FIELD_HASH_HEX];
    struct field f;
    for (size_t at = 0; fields_next(hash, &at, &f);) {
        if (f.name.len > 0 && field_of_name(r, f.name) == FIELD_NONE &&
            !(has_fields && name_is_spelling_of(f.name, "type"))) {
            record_note_ignored_name(r, f.name);
        }
    }
}

/* Without a pattern, a record is a row only if it has a column "key" and no value. A column named by --key
 * does not make a row: with --key id, a table would be imported under the keys "1", "2" and so on, where the
 * user needs a pattern such as user:<id>. */
bool record_is_row(const struct record_reader *r, bool has_cells)
{
    return r->pattern != NULL || (has_cells && r->given[FIELD_KEY] && !r->names_value &&
                                     r->key_name == NULL && r->value_name == NULL);
}

void record_begin(struct record_reader *r)
{
    for (size_t i = 0; i < FIELD_NONE; i++) {
        buf_clear(&r->fields[i]);
        r->given[i] = false;
    }
    r->names_value = false;
    buf_clear(&r->hash);
    buf_clear(&r->nulls);
    buf_clear(&r->type);
    r->record = (struct record){0};
    r->problem[0] = '\0';
    r->first_line = r->lines;
}

/* ---- Keys and values ---- */

void record_write_hex(FILE *out, struct bytes b)
{
    static const char digits[] = "0123456789abcdef";
    for (size_t i = 0; i < b.len; i++) {
        putc(digits[b.data[i] >> 4], out);
        putc(digits[b.data[i] & 15], out);
    }
}

struct bytes record_decode_hex(struct record_reader *r, enum record_field field, struct buf *b)
{
    struct bytes hex = words_trim(buf_bytes(b));
    size_t len = 0;
    for (size_t i = hex.len >= 2 && memcmp(hex.data, "\\x", 2) == 0 ? 2 : 0; i < hex.len; i += 2) {
        int high = words_hex_digit(hex.data[i]),
            low = i + 1 < hex.len ? words_hex_digit(hex.data[i + 1]) : -1;
        if (high < 0 || low < 0) {
            record_refuse(r, "%s must have two hexadecimal digits for each byte", field_names[field]);
            break;
        }
        b->data[len++] = (uint8_t)(high << 4 | low);
    }
    return bytes_of(b->data, len);
}

/* The bytes of the key or the value, from either its @plain or its @hex field. May refuse the record. */
static struct bytes record_bytes(
    struct record_reader *r, enum record_field plain, enum record_field hex, size_t max)
{
    const char *name = field_names[plain];
    struct bytes b = buf_bytes(&r->fields[plain]);
    if (!r->given[plain] && !r->given[hex]) {
        record_refuse(r,
            "the %s is missing or null; if it has another name, give --%s NAME. To make hashes of rows such "
            "as {\"id\":1,\"name\":\"Ann\"}, give --pattern 'user:<id>'",
            name, name);
    } else if (r->fields[hex].len > 0 && b.len > 0) {
        record_refuse(r, "give %s or %s, not both", name, field_names[hex]);
    } else if (r->fields[hex].len > 0) {
        b = record_decode_hex(r, hex, &r->fields[hex]);
    } else if (b.len > 0 && b.data[0] == '\'' &&
               args_is(words_trim(buf_bytes(&r->fields[FIELD_ESCAPED])), "apostrophe")) {
        b = bytes_of(b.data + 1, b.len - 1);
    }
    if (b.len > max) {
        record_refuse(r, "the %s has %zu bytes; the limit is %zu", name, b.len, max);
    }
    return b;
}

static bool text_is_null(struct bytes text)
{
    return text.len == 0 || args_is(text, "null") || args_is(text, "\\N");
}

static void record_read_value(struct record_reader *r)
{
    struct bytes type_name = words_trim(buf_bytes(&r->type));
    for (enum record_field field = FIELD_HASH; field <= FIELD_HASH_HEX; field++) {
        struct bytes text = words_trim(buf_bytes(&r->fields[field]));
        if (text_is_null(text)) {
            continue;
        }
        if (r->record.type != VALUE_STRING || !text_is_null(buf_bytes(&r->fields[FIELD_VALUE])) ||
            !text_is_null(buf_bytes(&r->fields[FIELD_VALUE_HEX]))) {
            record_refuse(r, "give only one of value, value_hex, fields and fields_hex");
        }
        record_read_part(r, &type_name);
        r->record.type = fields_type_of(type_name);
        if (r->record.type != VALUE_HASH) {
            record_read_members(r, text, field == FIELD_HASH_HEX);
        } else {
            record_read_hash(r, text, field == FIELD_HASH_HEX);
        }
    }
    if (!text_is_null(type_name) && !name_is_spelling_of(type_name, value_type_name(r->record.type))) {
        record_note_ignored_name(r, bytes_from_text("type"));
    }
    if (r->record.type != VALUE_STRING) {
        r->record.value = buf_bytes(&r->hash);
    } else {
        r->record.value = record_bytes(r, FIELD_VALUE, FIELD_VALUE_HEX, LIMIT_LARGE_VALUE_BYTES);
    }
}

/* ---- Expiry ---- */

/* Parse a time of ISO 8601 with its zone, also as PostgreSQL and human_time write it. */
static bool parse_time(struct bytes b, uint64_t *out_ms)
{
    char text[64] = "";
    if (b.len >= sizeof text || b.len < sizeof "2000-01-01" || b.data[4] != '-') {
        return false;
    }
    memcpy(text, b.data, b.len);
    struct tm t = {0}, zone = {0};
    const char *at = strptime(text, text[10] == 'T' ? "%Y-%m-%dT%H:%M" : "%Y-%m-%d %H:%M", &t);
    if (at != NULL && *at == ':') {
        at = strptime(at, ":%S", &t);
    }
    if (at == NULL) {
        return false;
    }
    int64_t ms = 0;
    if (*at == '.') {
        at++;
        for (int64_t scale = 100; *at >= '0' && *at <= '9'; scale /= 10) {
            ms += (*at++ - '0') * scale;
        }
    }
    at = strptime(at, strcmp(at, " UTC") == 0 ? " UTC" : "%z", &zone);
    int day = t.tm_mday; /* to detect February 30, which timegm changes to a day in March */
    ms += ((int64_t)timegm(&t) - zone.tm_gmtoff) * 1000;
    *out_ms = ms > 0 ? (uint64_t)ms : 1;
    return at == text + b.len && t.tm_mday == day;
}

/* Parse a whole number. A final ".0" is allowed, because data frames write 60 as 60.0 in a column that has
 * empty cells. */
static bool parse_whole(struct bytes b, uint64_t min, uint64_t max, uint64_t *out)
{
    if (b.len > 2 && memcmp(b.data + b.len - 2, ".0", 2) == 0) {
        b.len -= 2;
    }
    return args_number(b, max, out) && *out >= min;
}

/* Parse @text into the expiry of @record. Returns NULL, or a sentence that says what @field accepts. */
static const char *record_parse_expiry(struct record *record, enum record_field field, struct bytes text)
{
    if (field == FIELD_EXPIRES_AT_MS) {
        if (!parse_whole(text, YEAR_1973_MS, YEAR_9999_MS, &record->expires_at_ms)) {
            return "give milliseconds since 1970 in digits, or nothing; seconds belong in expires_at";
        }
        return NULL;
    }
    if (field == FIELD_EXPIRES_AT) {
        if (parse_whole(text, YEAR_1973_MS / 1000, YEAR_1973_MS, &record->expires_at_ms)) {
            record->expires_at_ms *= 1000;
            return NULL;
        }
        if (!parse_time(text, &record->expires_at_ms)) {
            return "give a time with its zone, like 2030-01-31T12:00:00Z, seconds since 1970, or nothing";
        }
        return NULL;
    }
    uint64_t scale = field == FIELD_TTL ? 1000 : 1;
    if (!parse_whole(text, 1, YEAR_9999_MS / scale, &record->ttl_ms)) {
        return "give a whole number above 0 in digits; nothing or -1 for no expiry";
    }
    record->ttl_ms *= scale;
    return NULL;
}

static void record_read_expiry(struct record_reader *r, bool is_row)
{
    bool seen = false;
    r->record.omits_expiry = is_row && !r->names_expiry;
    for (enum record_field field = FIELD_EXPIRES_AT; field <= FIELD_TTL_MS; field++) {
        r->record.omits_expiry = r->record.omits_expiry && !r->given[field];
        struct bytes text = words_trim(buf_bytes(&r->fields[field]));
        if (text_is_null(text) || args_is(text, "-1") || args_is(text, "infinity")) {
            continue;
        }
        const char *why = "give only one expiry";
        if (!seen) {
            why = record_parse_expiry(&r->record, field, text);
        }
        if (why != NULL) {
            record_refuse_field(r, field, why);
        }
        seen = true;
    }
}

/* ---- Records ---- */

enum record_result record_finish(struct record_reader *r, bool is_row)
{
    for (size_t i = 0; i < FIELD_NONE; i++) {
        if (r->fields[i].failed) {
            return record_refuse(r, "out of memory");
        }
    }
    if (words_trim(buf_bytes(&r->fields[FIELD_ERROR])).len > 0) {
        record_refuse_field(r, FIELD_ERROR, "the file is not complete");
    }
    if (is_row) {
        record_finish_row(r);
    }
    if (r->format == RECORD_CSV && r->fields[FIELD_KEY].len == 0 && r->fields[FIELD_KEY_HEX].len == 0) {
        record_refuse(r, "the key is empty; if that is meant, write \\x in a column key_hex");
    }
    r->record.key = record_bytes(r, FIELD_KEY, FIELD_KEY_HEX, LIMIT_KEY_BYTES);
    if (!is_row) {
        record_read_value(r);
    }
    r->record.nulls = r->record.type == VALUE_HASH ? buf_bytes(&r->nulls) : bytes_of(NULL, 0);
    record_read_expiry(r, is_row);
    return r->problem[0] == '\0' ? RECORD_READ : RECORD_REFUSED;
}

enum record_result record_read(struct record_reader *r, struct bytes line)
{
    struct bytes text = words_trim(line);
    r->lines++;
    if (r->csv.row_bytes == 0) {
        record_begin(r);
        if (text.len == 0) {
            return RECORD_NONE;
        }
    }
    if (r->format == RECORD_DETECT && r->columns == NULL && (text.data[0] == '{' || text.data[0] == '[')) {
        r->format = RECORD_JSON; /* any other line is tried as a CSV header, or skipped as a title */
    }
    if (r->csv.row_bytes + line.len > RECORD_BYTES_MAX) {
        record_refuse(r, "the record is longer than 100 MiB: is a closing quote or a line end missing?");
    } else if (memchr(line.data, 0, line.len) != NULL) {
        record_refuse(
            r, "this is not text: unpack it, or save it as CSV; for UTF-16 give --encoding UTF-16LE");
    } else if (!words_is_utf8(line)) {
        record_refuse(r, "this is not UTF-8: name the file's encoding, such as --encoding windows-1252");
    } else if (r->format == RECORD_JSON) {
        return record_read_json(r, text);
    } else {
        return record_read_csv(r, line);
    }
    return RECORD_FATAL;
}

void record_reader_deinit(struct record_reader *r)
{
    for (size_t i = 0; i < FIELD_NONE; i++) {
        buf_deinit(&r->fields[i]);
    }
    buf_deinit(&r->hash);
    buf_deinit(&r->nulls);
    buf_deinit(&r->type);
    buf_deinit(&r->key_cells);
    buf_deinit(&r->csv.names);
    buf_deinit(&r->csv.header);
    if (r->csv.ready) {
        csv_free(&r->csv.parser);
    }
}
