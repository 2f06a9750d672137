/* A key with its value and expiry, in the files of import and export (docs/guides/import-export.md). Pure.
 *
 *   record.c        the fields and their meaning, which both formats share
 *   record_json.c   JSON lines, and the JSON in `fields` of both formats
 *   record_csv.c    CSV
 *   record_redis.c  Redis commands
 *   record_row.c    rows of a table, whose cells are the fields of a hash */
#ifndef WB_TOOLS_WBCLIENT_RECORD_H
#define WB_TOOLS_WBCLIENT_RECORD_H

#include <stdio.h>

#include <csv.h>
#include <jansson.h>

#include "proto/base/buf.h"
#include "proto/value_type.h"

enum record_format { RECORD_DETECT, RECORD_JSON, RECORD_CSV, RECORD_REDIS /* only for writing */ };
/* A record has room for the largest string, even if each of its bytes is written as \u0000. */
enum { RECORD_COLUMNS_MAX = 1024, RECORD_BYTES_MAX = 100 * 1024 * 1024, RECORD_TYPE_BYTES = 48 };

struct record {
    struct bytes key, value;
    uint8_t type;                   /* enum value_type; a sorted set that was read may be in any order */
    uint64_t expires_at_ms, ttl_ms; /* 0: not given */
    const char *error; /* for writing only: marks a failed export; import refuses such a record */
    /* A large value has several records in a row (record_parts.h). The last one has the expiry. */
    uint32_t part; /* from 1; 0: the record has the whole value */
    bool continues;
    struct bytes nulls; /* the names of the fields that have no value, encoded as a hash; may be empty */
    /* For reading only: */
    bool is_row;            /* the record is a row of a table; if no cell has a value, `value` is empty */
    bool omits_expiry;      /* it is a row without an expiry column, so it may get a DEFAULT expiry */
    struct bytes key_cells; /* the cells that --pattern has put into the key, in order, encoded as a hash */
    char delimiter;         /* the delimiter of the CSV file; 0 for JSON */
};

/* The readable format called @name, or RECORD_DETECT if there is no such format. */
enum record_format record_format_of(struct bytes name);

/* Whether @pattern, such as user:<id>, has at least one placeholder, and no stray < or >. */
bool record_pattern_valid(const char *pattern);
/* Whether two names are equal, ignoring case, blanks, commas, apostrophes, _ and -. "First Name" matches
 * first_name. */
bool record_names_match(struct bytes a, struct bytes b);
/* Add a field to the encoded @hash. An empty buffer is started as a new hash. */
void record_hash_add(struct buf *hash, struct bytes name, struct bytes text);

/* ---- Writing; check ferror(@out) ---- */

void record_write_json(FILE *out, const struct record *record);
void record_write_csv_header(FILE *out);
void record_write_csv(FILE *out, const struct record *record);
/* *@selected is 1 + the database that the commands so far have selected, or 0 to select any. */
void record_write_redis(FILE *out, const struct record *record, unsigned *selected);
/* The text of the field `type`: "set", "set part 1", or for the last part "set part 3 of 3". It is empty for
 * a string and for a whole hash. */
const char *record_type_text(const struct record *record, char room[RECORD_TYPE_BYTES]);
/* Whether the @fields of a value of @type have a name or a value that cannot be written as text in
 * @format. */
bool record_fields_need_hex(uint8_t type, struct bytes fields, enum record_format format);
/* The JSON text of `fields`, or of `fields_hex` if *@hex is set. The caller frees it. */
char *record_fields_text(const struct record *record, enum record_format format, bool *hex);
/* The type of the fields that the library has returned with the type @name, which is NULL after HGETALL. */
uint8_t record_fields_type(const char *name);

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
    FIELD_NONE,     /* any other name: a cell in a row of a table, and ignored in other records */
    FIELD_LEFT_OUT, /* a name that is listed in --ignore */
};

enum record_result {
    RECORD_NONE,    /* a blank line, a header, or a record that continues on the next line */
    RECORD_READ,    /* see `record`, which is valid until the next line */
    RECORD_REFUSED, /* see `problem` */
    RECORD_FATAL,   /* see `problem`; later lines cannot be parsed either */
};

/* To begin, zero it and set the fields above "results" as needed. */
struct record_reader {
    enum record_format format;
    const char *key_name, *value_name; /* from --key and --value: other names for "key" and "value" */
    const char *columns;               /* the header of a CSV file that has none */
    const char *pattern;               /* if set, every record is a row; must pass record_pattern_valid */
    const char *expires_name;          /* from --expires: the name of the expiry's column or member */
    const char *ignore;                /* names to leave out, separated by commas */
    const char *null_text;             /* in a CSV row, a cell with this text has no value */
    bool decimal_comma;                /* --decimal , was given, so a JSON number with a point is refused */
    /* results */
    struct record record;
    uint64_t first_line; /* the line on which the record or the problem begins */
    char problem[400];
    char ignored[200]; /* for a note: the first few names that were ignored */
    unsigned titles;   /* the number of lines that were skipped above the CSV header */
    /* private */
    uint64_t lines;
    struct buf fields[FIELD_NONE];
    bool given[FIELD_NONE];
    bool names_value;  /* the record has a member or column for its value, even if that is null */
    bool names_expiry; /* the JSON object has `expires_name` or else any expiry, even if that is null */
    struct buf hash, nulls, key_cells;
    struct buf type; /* the text of a member or column `type`, which counts only beside fields */
    struct {
        struct csv_parser parser;
        bool ready;        /* the header has been found, and the parser is initialised */
        struct buf header; /* the header's line */
        enum record_field columns[RECORD_COLUMNS_MAX];
        struct buf names; /* the columns' names, encoded as a hash */
        size_t names_at;  /* the offset in `names` of the next cell's name */
        size_t n_needed;  /* the number of columns up to the last one that has a name */
        bool has_rows;    /* the header shows that the records are rows of a table */
        size_t n_columns, n_cells, row_bytes;
        size_t unnamed; /* the position, from 1, of a nameless column that has a value in this row; or 0 */
        const char *null_word; /* a cell "NULL" or "\\N" in this row, if --null is not given; or NULL */
        bool row_ended, row_filled, row_too_wide;
    } csv;
};

/* Parse the file's next line, which includes its line end. */
enum record_result record_read(struct record_reader *r, struct bytes line);
/* Call at the end of the file. Returns RECORD_NONE or RECORD_FATAL. */
enum record_result record_read_end(struct record_reader *r);
void record_reader_deinit(struct record_reader *r);

/* ---- Private to the files that read records ---- */

enum record_result record_read_json(struct record_reader *r, struct bytes line);
enum record_result record_read_csv(struct record_reader *r, struct bytes line);
/* Clear the state of the previous record. The next record begins on the current line. */
void record_begin(struct record_reader *r);
enum record_field record_field_of(struct record_reader *r, struct bytes name);
/* Keep @text if @name, which is no known field, is `type`. A table's row may have a cell of that name. */
void record_note_type(struct record_reader *r, struct bytes name, struct bytes text);
/* Add each name in @hash that is no known field (FIELD_NONE) to r->ignored. */
void record_note_ignored(struct record_reader *r, struct bytes hash);
/* Whether the names seen so far make the record a row of a table. @has_cells: at least one name is no known
 * field (FIELD_NONE). */
bool record_is_row(const struct record_reader *r, bool has_cells);
/* Build r->record from r->fields and, if @is_row, from the cells. */
enum record_result record_finish(struct record_reader *r, bool is_row);
bool record_is_left_out(const struct record_reader *r, struct bytes name);
/* Whether the hash @names has a field for each placeholder of @pattern. */
bool record_pattern_fits(const char *pattern, struct bytes names);
/* Add a cell to r->hash, or to r->nulls if text.data is NULL. */
void record_add_cell(struct record_reader *r, struct bytes name, struct bytes text);
/* Build the record's value from the cells, and with a pattern also its key. May refuse the record. */
void record_finish_row(struct record_reader *r);
/* Set r->problem, unless the record already has a problem. Returns RECORD_REFUSED. */
enum record_result record_refuse(struct record_reader *r, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Parse the JSON @object into r->hash and r->nulls. May refuse the record. */
void record_read_hash(struct record_reader *r, struct bytes object, bool hex);
/* Parse the array or object @json into r->hash, as members of r->record.type. May refuse the record. */
void record_read_members(struct record_reader *r, struct bytes json, bool hex);
/* Decode the hexadecimal digits in @b in place. Invalid digits refuse the record, with @field in the
 * message. */
struct bytes record_decode_hex(struct record_reader *r, enum record_field field, struct buf *b);
void record_write_hex(FILE *out, struct bytes b);

#endif
