/* A key with its value and expiry, in the files of import and export (docs/import-export.md). Pure.
 *
 *   record.c        the fields and their meaning, which both formats share
 *   record_json.c   JSON lines, and the JSON object that is a hash in both formats
 *   record_csv.c    CSV
 *   record_row.c    rows of a table, whose cells are the fields of a hash */
#ifndef WB_TOOLS_WBCLIENT_RECORD_H
#define WB_TOOLS_WBCLIENT_RECORD_H

#include <stdio.h>

#include <csv.h>
#include <jansson.h>

#include "proto/base/buf.h"

enum record_format { RECORD_DETECT, RECORD_JSON, RECORD_CSV };
enum { RECORD_COLUMNS_MAX = 1024, RECORD_BYTES_MAX = 8 * 1024 * 1024 };

struct record {
    struct bytes key, value;
    bool is_hash;                   /* the value is one of proto/fields.h */
    uint64_t expires_at_ms, ttl_ms; /* 0: not given */
    const char *error;              /* writing: why there is no value; import refuses such a record */
    /* reading */
    struct bytes nulls;     /* of a hash: a hash with the names that have no value; or no bytes */
    bool is_row;            /* the hash is made of cells; `value` has no bytes if all are empty */
    struct bytes key_cells; /* a hash with the cells that a pattern has put into the key, in their order */
    char delimiter;         /* 0: JSON */
};

/* The format called @name; DETECT: there is none. */
enum record_format record_format_of(struct bytes name);

/* Has @pattern, such as user:<id>, a placeholder, and no stray < or >? */
bool record_pattern_valid(const char *pattern);
/* Are the names equal, apart from case, blanks, commas, apostrophes, _ and -? */
bool record_names_match(struct bytes a, struct bytes b);
/* Add a field to @hash, which may have no bytes yet. */
void record_hash_add(struct buf *hash, struct bytes name, struct bytes text);

/* ---- Writing; check ferror(@out) ---- */

void record_write_json(FILE *out, const struct record *record);
void record_write_csv_header(FILE *out);
void record_write_csv(FILE *out, const struct record *record);
/* Has @hash a name or a value that cannot be text in @format? */
bool record_hash_needs_hex(struct bytes hash, enum record_format format);
/* @hash as a new object; with @hex, all its names and values are hexadecimal. */
json_t *record_hash_json(struct bytes hash, bool hex);

/* ---- Reading ---- */

enum record_field {
    FIELD_KEY,
    FIELD_VALUE,
    FIELD_KEY_HEX,
    FIELD_VALUE_HEX,
    FIELD_HASH,
    FIELD_HASH_HEX,
    FIELD_EXPIRES_AT,
    FIELD_EXPIRES_AT_MS,
    FIELD_TTL,
    FIELD_TTL_MS,
    FIELD_ESCAPED,
    FIELD_ERROR,
    FIELD_NONE,     /* a cell of a row; other records ignore it */
    FIELD_LEFT_OUT, /* as the user has said */
};

enum record_result {
    RECORD_NONE,    /* a blank line, a header, or the beginning of a record */
    RECORD_READ,    /* see `record`, which is valid until the next line */
    RECORD_REFUSED, /* see `problem` */
    RECORD_FATAL,   /* the same, and later lines cannot be understood */
};

/* To begin, zero it and set the first fields as needed. */
struct record_reader {
    enum record_format format;
    const char *key_name, *value_name; /* in place of "key" and "value" */
    const char *columns;               /* the header of a CSV file that has none */
    const char *pattern;               /* makes rows of all records; record_pattern_valid */
    const char *expires_name;          /* in place of "expires_at", also with a pattern */
    const char *ignore;                /* names to leave out, separated by commas */
    const char *null_text;             /* a row of CSV has no value where a cell is this */
    bool decimal_comma;                /* a point will be read as the separator of thousands */
    /* results */
    struct record record;
    uint64_t first_line; /* of the record or the problem */
    char problem[400];
    char ignored[200]; /* the first names that mean nothing to us */
    unsigned titles;   /* lines above the header */
    /* its own */
    uint64_t lines;
    struct buf fields[FIELD_NONE];
    bool given[FIELD_NONE];
    bool names_value;  /* value, fields or the like, even as null */
    bool names_expiry; /* in JSON: expires_at or expires_name, even as null */
    struct buf hash, nulls, key_cells;
    struct {
        struct csv_parser parser;
        bool ready;        /* the parser is */
        struct buf header; /* its line */
        enum record_field columns[RECORD_COLUMNS_MAX];
        struct buf names; /* of the columns, as those of a hash's fields */
        size_t names_at;  /* of the next cell */
        size_t n_needed;  /* columns up to the last that has a name */
        bool has_rows;    /* the records are rows */
        size_t n_columns, n_cells, row_bytes;
        size_t unnamed;        /* the number of a column without a name that this row fills, or 0 */
        const char *null_word; /* a cell of this row that may mean no value, or NULL */
        bool row_ended, row_filled, row_too_wide;
    } csv;
};

/* Read the file's next line, with its end. */
enum record_result record_read(struct record_reader *r, struct bytes line);
/* The file has ended. NONE or FATAL. */
enum record_result record_read_end(struct record_reader *r);
void record_reader_deinit(struct record_reader *r);

/* ---- Between the four files ---- */

enum record_result record_read_json(struct record_reader *r, struct bytes line);
enum record_result record_read_csv(struct record_reader *r, struct bytes line);
/* Forget the fields; the next record begins in this line. */
void record_begin(struct record_reader *r);
enum record_field record_field_of(struct record_reader *r, struct bytes name);
/* Add the names of @hash that have the field NONE to r->ignored. */
void record_note_ignored(struct record_reader *r, struct bytes hash);
/* Is a record with the names seen so far a row? @has_cells: some have the field NONE. */
bool record_is_row(const struct record_reader *r, bool has_cells);
/* Make r->record of the fields and, if it @is_row, of the cells. */
enum record_result record_finish(struct record_reader *r, bool is_row);
bool record_is_left_out(const struct record_reader *r, struct bytes name);
/* Has the hash @names a name for each placeholder of @pattern? */
bool record_pattern_fits(const char *pattern, struct bytes names);
/* Add to r->hash; to r->nulls if the data of @text is NULL. */
void record_add_cell(struct record_reader *r, struct bytes name, struct bytes text);
/* Make the record's value, and with a pattern its field KEY, of the cells; or refuse the record. */
void record_finish_row(struct record_reader *r);
/* Set r->problem, unless the record has one. Returns REFUSED. */
enum record_result record_refuse(struct record_reader *r, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Make r->hash and r->nulls of the JSON @object, or refuse the record. */
void record_read_hash(struct record_reader *r, struct bytes object, bool hex);
/* Decode @b, which is @field or a part of it, in place; or refuse the record. */
struct bytes record_decode_hex(struct record_reader *r, enum record_field field, struct buf *b);
void record_write_hex(FILE *out, struct bytes b);

#endif
