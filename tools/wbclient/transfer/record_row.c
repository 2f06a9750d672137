/* Records that are rows of a table. With the pattern user:<id>, the cell "id" goes into the key, and the
 * other cells become the fields of a hash. */
#include <string.h>

#include "proto/base/scan.h"
#include "proto/fields.h"
#include "proto/limits.h"
#include "tools/wbclient/transfer/record.h"
#include "tools/wbclient/words.h"

bool record_names_match(struct bytes a, struct bytes b)
{
    for (;;) {
        scan_all_of(&a, " _-',");
        scan_all_of(&b, " _-',");
        if (a.len == 0 || b.len == 0 || scan_lower(a.data[0]) != scan_lower(b.data[0])) {
            return a.len == 0 && b.len == 0;
        }
        a = bytes_of(a.data + 1, a.len - 1);
        b = bytes_of(b.data + 1, b.len - 1);
    }
}

/* ---- The pattern ---- */

/* Take the next placeholder from *@pattern, and the literal text before it. Returns false if no placeholder
 * is left. */
static bool pattern_next(const char **pattern, struct bytes *literal, struct bytes *name)
{
    const char *open = strchr(*pattern, '<'), *close = open != NULL ? strchr(open, '>') : NULL;
    if (close == NULL) {
        return false;
    }
    *literal = bytes_of(*pattern, (size_t)(open - *pattern));
    *name = bytes_of(open + 1, (size_t)(close - open - 1));
    *pattern = close + 1;
    return true;
}

bool record_pattern_valid(const char *pattern)
{
    size_t n = 0;
    for (struct bytes literal, name; pattern_next(&pattern, &literal, &name); n++) {
        if (name.len == 0 || memchr(name.data, '<', name.len) != NULL ||
            memchr(literal.data, '>', literal.len) != NULL) {
            return false;
        }
    }
    return n > 0 && strpbrk(pattern, "<>") == NULL;
}

/* Find the field of @hash for the placeholder @name. An exact match is preferred to one by
 * record_names_match. */
static bool placeholder_find(struct bytes hash, struct bytes name, struct field *out)
{
    out->name = name;
    if (fields_find(hash, name, &out->value)) {
        return true;
    }
    for (size_t at = 0; fields_next(hash, &at, out);) {
        if (record_names_match(out->name, name)) {
            return true;
        }
    }
    return false;
}

bool record_pattern_fits(const char *pattern, struct bytes names)
{
    struct field found;
    for (struct bytes literal, name; pattern_next(&pattern, &literal, &name);) {
        if (!placeholder_find(names, name, &found)) {
            return false;
        }
    }
    return true;
}

/* Build the key from r->pattern, and move the cells that it uses from r->hash to r->key_cells. */
static void row_make_key(struct record_reader *r)
{
    struct buf *key = &r->fields[FIELD_KEY];
    struct buf others = {0};
    buf_clear(&r->key_cells);
    const char *pattern = r->pattern;
    for (struct bytes literal, name; pattern_next(&pattern, &literal, &name);) {
        struct field cell;
        if (!placeholder_find(buf_bytes(&r->hash), name, &cell) || words_trim(cell.value).len == 0) {
            record_refuse(r, "\"%.*s\" is empty or missing, and the key needs it", words_shown(name),
                (const char *)name.data);
            break;
        }
        buf_append(key, literal.data, literal.len);
        buf_append(key, cell.value.data, cell.value.len);
        record_hash_add(&r->key_cells, cell.name, cell.value);
    }
    buf_append(key, pattern, strlen(pattern));
    r->given[FIELD_KEY] = true;
    struct field cell;
    struct bytes text;
    r->record.key_cells = buf_bytes(&r->key_cells);
    for (size_t at = 0; fields_next(buf_bytes(&r->hash), &at, &cell);) {
        if (!fields_find(r->record.key_cells, cell.name, &text)) {
            record_hash_add(&others, cell.name, cell.value);
        }
    }
    if (r->key_cells.failed || others.failed || key->failed) {
        record_refuse(r, "out of memory");
    }
    buf_deinit(&r->hash);
    buf_move(&r->hash, &others);
}

/* ---- Cells ---- */

void record_hash_add(struct buf *hash, struct bytes name, struct bytes text)
{
    if (hash->len == 0) {
        fields_begin(hash);
    }
    fields_add(hash, name, text);
    if (!hash->failed) {
        fields_end(hash, fields_count(buf_bytes(hash)) + 1);
    }
}

bool record_is_left_out(const struct record_reader *r, struct bytes name)
{
    struct bytes list = r->ignore != NULL ? bytes_from_text(r->ignore) : bytes_of(NULL, 0);
    for (struct bytes item; words_next_item(&list, &item);) {
        if (record_names_match(item, name)) {
            return true;
        }
    }
    return false;
}

void record_add_cell(struct record_reader *r, struct bytes name, struct bytes text)
{
    record_hash_add(text.data != NULL ? &r->hash : &r->nulls, name, text);
}

void record_finish_row(struct record_reader *r)
{
    if (r->hash.failed || r->nulls.failed) {
        record_refuse(r, "out of memory");
        return;
    }
    if ((r->hash.len > 0 && !fields_valid(buf_bytes(&r->hash))) ||
        (r->nulls.len > 0 && !fields_valid(buf_bytes(&r->nulls)))) {
        record_refuse(r, "a field is given twice");
        return;
    }
    if (r->pattern != NULL) {
        row_make_key(r);
    }
    if (r->hash.len > LIMIT_VALUE_BYTES) {
        record_refuse(r, "the hash has %zu bytes; the limit is %d", r->hash.len, LIMIT_VALUE_BYTES);
    }
    r->record.type = VALUE_HASH;
    r->record.is_row = true;
    r->record.value = buf_bytes(&r->hash);
}
