/* Records as CSV. libcsv parses the file, and is fed one line at a time so that each record knows its line
 * number. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/fields.h"
#include "tools/wbclient/args.h"
#include "tools/wbclient/transfer/record.h"
#include "tools/wbclient/words.h"

enum { TITLES_MAX = 20, CELL_GROWTH_BYTES = 64 * 1024 };

/* ---- Writing ---- */

void record_write_csv_header(FILE *out)
{
    fputs("key,value,expires_at,key_hex,value_hex,escaped,error,fields,fields_hex,type\n", out);
}

/* Whether @cell must be protected by a leading apostrophe: a spreadsheet would run it as a formula, or it
 * begins with an apostrophe itself. Negative whole numbers need no protection. */
static bool cell_needs_apostrophe(struct bytes cell)
{
    uint64_t number;
    struct bytes text = words_trim(cell);
    if (cell.len > 0 && cell.data[0] == '\t') {
        return true;
    }
    if (text.len == 0 || strchr("=+-@'", text.data[0]) == NULL) {
        return false;
    }
    return text.data[0] != '-' || !args_number(bytes_of(text.data + 1, text.len - 1), UINT64_MAX, &number);
}

/* Write @cell in quotes. Returns whether an apostrophe was put before the text. */
static bool cell_write_text(FILE *out, struct bytes cell)
{
    bool escaped = cell_needs_apostrophe(cell);
    fputs(escaped ? "\"'" : "\"", out);
    for (size_t i = 0; i < cell.len; i++) {
        if (cell.data[i] == '"') {
            putc('"', out);
        }
        putc(cell.data[i], out);
    }
    putc('"', out);
    return escaped;
}

/* Write the cells fields and fields_hex. */
static void cells_write_fields(FILE *out, const struct record *record)
{
    bool hex;
    char *text = record_fields_text(record, RECORD_CSV, &hex);
    if (hex) {
        putc(',', out);
    }
    (void)cell_write_text(out, bytes_from_text(text));
    if (!hex) {
        putc(',', out);
    }
    free(text);
}

void record_write_csv(FILE *out, const struct record *record)
{
    const struct bytes cells[] = {
        record->key, record->type == VALUE_STRING ? record->value : bytes_from_text("")};
    bool hex[] = {record->key.len == 0, false}, escaped = false;
    for (size_t i = 0; i < 2; i++) {
        if (!words_is_utf8(cells[i]) || !words_harmless(cells[i])) {
            hex[i] = true;
        }
        if (!hex[i] && cell_write_text(out, cells[i])) {
            escaped = true;
        }
        putc(',', out);
    }
    if (record->expires_at_ms != 0) { /* as a date, because a spreadsheet would round a long number */
        struct args_text time = human_time(record->expires_at_ms);
        fprintf(out, "%.10sT%.12sZ", time.s, time.s + 11);
    }
    for (size_t i = 0; i < 2; i++) {
        putc(',', out);
        if (hex[i]) {
            fputs("\\x", out);
            record_write_hex(out, cells[i]);
        }
    }
    fprintf(out, ",%s,%s,", escaped ? "apostrophe" : "", record->error != NULL ? record->error : "");
    if (record->type == VALUE_STRING) {
        putc(',', out);
    } else {
        cells_write_fields(out, record);
    }
    char room[RECORD_TYPE_BYTES];
    fprintf(out, ",%s\n", record_type_text(record, room));
}

/* ---- The header ---- */

static int space_is_blank(unsigned char c)
{
    return c == ' ';
}

static int nothing_is_blank(unsigned char c)
{
    return 0;
}

static void header_on_cell(void *text, size_t len, void *data)
{
    struct record_reader *r = data;
    if (r->csv.n_columns == RECORD_COLUMNS_MAX) {
        record_refuse(r, "the header has more than %d columns", RECORD_COLUMNS_MAX);
        return;
    }
    struct bytes name = words_trim(bytes_of(text, len));
    enum record_field field = record_field_of(r, name);
    r->csv.columns[r->csv.n_columns++] = field;
    record_hash_add(&r->csv.names, name, bytes_of(NULL, 0));
    if (name.len > 0) {
        r->csv.n_needed = r->csv.n_columns;
    }
    if (field == FIELD_NONE && name.len > 0) {
        /* Collect the names of a table's columns for header_names_records; r->nulls is free for now. */
        record_hash_add(&r->nulls, name, bytes_of(NULL, 0));
    } else if (field < FIELD_NONE) {
        if (r->given[field]) {
            record_refuse(r, "the header has \"%.*s\" twice", (int)len, (const char *)text);
        }
        r->given[field] = true;
    }
}

/* Whether the line that header_on_cell has seen is a header: it names a key and a value, or the columns of a
 * table. */
static bool header_names_records(struct record_reader *r)
{
    CHECK(!r->csv.names.failed && !r->nulls.failed);
    struct bytes cells = buf_bytes(&r->nulls);
    r->csv.has_rows = record_is_row(r, cells.len > 0);
    if (!r->csv.has_rows) {
        return (r->given[FIELD_KEY] || r->given[FIELD_KEY_HEX]) && r->names_value;
    }
    if (cells.len > 0 && !fields_valid(cells)) {
        record_refuse(r, "the header has a name twice");
    }
    return r->pattern == NULL || record_pattern_fits(r->pattern, cells);
}

/* Refuse the file if --ignore names a column that the header lacks. Otherwise a typing mistake would import a
 * column, such as a password, that was meant to be left out. */
static void header_check_left_out(struct record_reader *r)
{
    struct bytes list = r->ignore != NULL ? bytes_from_text(r->ignore) : bytes_of(NULL, 0);
    for (struct bytes item; words_next_item(&list, &item);) {
        bool found = false;
        struct field column;
        for (size_t at = 0; !found && fields_next(buf_bytes(&r->csv.names), &at, &column);) {
            found = record_names_match(item, column.name);
        }
        if (!found && item.len > 0) {
            record_refuse(r, "the header has no column \"%.*s\" for --ignore", words_shown(item),
                (const char *)item.data);
        }
    }
}

/* Whether @line is a header when split at @delimiter. If so, the parser is prepared for the rows. */
static bool header_try(struct record_reader *r, struct bytes line, unsigned char delimiter)
{
    struct csv_parser *parser = &r->csv.parser;
    record_begin(r);
    buf_clear(&r->csv.names);
    r->csv.n_columns = r->csv.n_needed = 0;
    csv_init(parser, 0);
    csv_set_delim(parser, delimiter);
    csv_set_blk_size(parser, CELL_GROWTH_BYTES);
    csv_set_space_func(parser, space_is_blank);
    csv_parse(parser, line.data, line.len, header_on_cell, NULL, r);
    csv_fini(parser, header_on_cell, NULL, r);
    r->csv.ready = header_names_records(r);
    if (!r->csv.ready) {
        r->problem[0] = '\0';
        csv_free(parser);
        return false;
    }
    if (r->expires_name != NULL && !r->given[FIELD_EXPIRES_AT]) {
        record_refuse(r, "the header has no column \"%.64s\" for --expires", r->expires_name);
    }
    header_check_left_out(r);
    if (!r->csv.has_rows) {
        record_note_ignored(r, buf_bytes(&r->csv.names));
    }
    /* Blanks around a cell are part of its value, unless the header's cells are padded with blanks too. */
    const unsigned char padded[] = {' ', delimiter, ' '};
    if (memmem(line.data, line.len, padded, 2) == NULL &&
        memmem(line.data, line.len, padded + 1, 2) == NULL && memmem(line.data, line.len, " \n", 2) == NULL &&
        memmem(line.data, line.len, " \r", 2) == NULL) {
        csv_set_space_func(parser, nothing_is_blank);
    }
    csv_set_opts(parser, CSV_STRICT | CSV_EMPTY_IS_NULL);
    return true;
}

static enum record_result header_missing(struct record_reader *r)
{
    r->first_line = 1;
    if (r->pattern != NULL) {
        record_refuse(r,
            "no header names the columns of the pattern \"%.100s\": put the header's names between < and >; "
            "for a file without a header give --columns id,name,...",
            r->pattern);
        return RECORD_FATAL;
    }
    record_refuse(r,
        "no header names the columns \"%.40s\" and \"%.40s\". For a table with columns such as id,name,city "
        "give --pattern 'user:<id>': each row becomes a hash. For whole keys and their strings under other "
        "names give --key NAME --value NAME, for a file without a header --columns key,value",
        r->key_name != NULL ? r->key_name : "key", r->value_name != NULL ? r->value_name : "value");
    return RECORD_FATAL;
}

static enum record_result header_read(struct record_reader *r, struct bytes line)
{
    for (const char *delimiter = ",;\t|"; *delimiter != '\0'; delimiter++) {
        if (header_try(r, line, (unsigned char)*delimiter)) {
            r->format = RECORD_CSV;
            buf_append(&r->csv.header, line.data, line.len);
            CHECK(!r->csv.header.failed);
            return r->problem[0] == '\0' ? RECORD_NONE : RECORD_FATAL;
        }
    }
    if (r->columns != NULL) {
        return header_missing(r);
    }
    r->titles++;
    if (r->titles > TITLES_MAX) {
        return header_missing(r);
    }
    return RECORD_NONE;
}

/* ---- Rows ---- */

/* As in PostgreSQL's COPY, an empty cell is NULL, and "" is the empty string. Exception: if the header is
 * quoted and --null is not given, "" is NULL too, because such a file has every cell in quotes. */
static void row_add_cell(struct record_reader *r, struct bytes name, struct bytes text)
{
    if (name.len == 0) {
        if (text.len > 0) {
            r->csv.unnamed = r->csv.n_cells;
        }
        return;
    }
    if (r->null_text == NULL &&
        (bytes_equal(text, bytes_from_text("NULL")) || bytes_equal(text, bytes_from_text("\\N")))) {
        r->csv.null_word = text.data[0] == 'N' ? "NULL" : "\\N";
    }
    bool null = r->null_text != NULL ? text.len > 0 && bytes_equal(text, bytes_from_text(r->null_text))
                                     : text.len == 0 && r->csv.header.data[0] == '"';
    bool copy_text =
        r->null_text != NULL && strcmp(r->null_text, "\\N") == 0 && csv_get_delim(&r->csv.parser) == '\t';
    if (copy_text && !null && text.len > 0 && memchr(text.data, '\\', text.len) != NULL) {
        record_refuse(
            r, "a backslash may be an escape of COPY's text format: dump the table with CSV HEADER");
    }
    record_add_cell(r, name, null ? bytes_of(NULL, 0) : text);
}

static void row_on_cell(void *text, size_t len, void *data)
{
    struct record_reader *r = data;
    size_t column = r->csv.n_cells++;
    if (len > 0) {
        r->csv.row_filled = true;
    }
    if (column >= r->csv.n_columns) {
        if (len > 0) {
            r->csv.row_too_wide = true;
        }
        return;
    }
    struct field named;
    CHECK(fields_next(buf_bytes(&r->csv.names), &r->csv.names_at, &named));
    if (r->csv.columns[column] == FIELD_NONE && r->csv.has_rows) {
        row_add_cell(r, named.name, bytes_of(text, len));
    } else if (r->csv.columns[column] == FIELD_NONE) {
        record_note_type(r, named.name, bytes_of(text, len));
    } else if (r->csv.columns[column] < FIELD_NONE) {
        r->given[r->csv.columns[column]] = true;
        buf_append(&r->fields[r->csv.columns[column]], text, len);
    }
}

static void row_on_end(int terminator, void *data)
{
    ((struct record_reader *)data)->csv.row_ended = true;
}

static bool row_parse(struct record_reader *r, struct bytes text)
{
    return csv_parse(&r->csv.parser, text.data, text.len, row_on_cell, row_on_end, r) == text.len;
}

enum record_result record_read_csv(struct record_reader *r, struct bytes line)
{
    if (!r->csv.ready) {
        enum record_result result = header_read(r, r->columns != NULL ? bytes_from_text(r->columns) : line);
        if (r->columns == NULL || result != RECORD_NONE) {
            return result;
        }
        record_begin(r);
    }
    if (r->csv.row_bytes == 0) {
        if (bytes_equal(words_trim(line), words_trim(buf_bytes(&r->csv.header)))) {
            return RECORD_NONE; /* the header again: several files were concatenated */
        }
        r->csv.n_cells = r->csv.names_at = r->csv.unnamed = 0;
        r->csv.null_word = NULL;
        r->csv.row_ended = r->csv.row_filled = r->csv.row_too_wide = false;
    }
    bool has_end = line.data[line.len - 1] == '\n' || line.data[line.len - 1] == '\r';
    if (!row_parse(r, line) || (!has_end && !row_parse(r, bytes_from_text("\n")))) {
        record_refuse(r, "a quote is out of place: put the whole cell in quotes, and double those inside it");
        return RECORD_FATAL; /* we cannot tell where the next row begins */
    }
    r->csv.row_bytes = r->csv.row_ended ? 0 : r->csv.row_bytes + line.len;
    if (!r->csv.row_ended || !r->csv.row_filled) {
        return RECORD_NONE;
    }
    if (r->csv.row_too_wide || r->csv.n_cells < (r->csv.has_rows ? r->csv.n_needed : 2)) {
        return record_refuse(r,
            "the header has %zu cells, this row %zu: separate cells by '%c', and quote those that contain it",
            r->csv.n_columns, r->csv.n_cells, csv_get_delim(&r->csv.parser));
    }
    if (r->csv.unnamed != 0) {
        return record_refuse(
            r, "column %zu has no name in the header: name it, or give --ignore ''", r->csv.unnamed);
    }
    if (r->csv.null_word != NULL) {
        return record_refuse(r,
            "%s can mean no value (--null '%s') or be a text (--null ''): give one of these options",
            r->csv.null_word, r->csv.null_word);
    }
    r->record.delimiter = (char)csv_get_delim(&r->csv.parser);
    return record_finish(r, r->csv.has_rows);
}

enum record_result record_read_end(struct record_reader *r)
{
    if (r->csv.row_bytes > 0) {
        record_refuse(r, "a quote is not closed by the end of the file");
        return RECORD_FATAL;
    }
    if (r->titles > 0 && !r->csv.ready && r->format != RECORD_JSON) {
        return header_missing(r);
    }
    return RECORD_NONE;
}
