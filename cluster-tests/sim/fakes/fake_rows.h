/* The rows of the tables of fake_schema.h, with their constraints and cascades. Plain values. */
#ifndef WB_SIM_FAKE_ROWS_H
#define WB_SIM_FAKE_ROWS_H

#include "cluster-tests/sim/fakes/fake_schema.h"

/* The content of a row. The tuple of a stream has the count and the sum of the cells of its events. */
struct fake_tuple {
    bool exists;
    bool hidden; /* it is marked as deleted */
    bool old;    /* an unmapped column: false only within the transaction that inserts the row */
    int64_t cells[FAKE_COLUMNS];
    uint64_t expires_ms; /* 0: never */
};

/* A set of the parts of a tuple has a bit for each column, and these. */
enum {
    PART_COLUMNS = (1 << FAKE_COLUMNS) - 1,
    PART_EXPIRY = 1 << FAKE_COLUMNS,
    PART_LIFE = 2 << FAKE_COLUMNS, /* `exists`, `hidden` and `old` */
    PART_ALL = PART_COLUMNS | PART_EXPIRY | PART_LIFE,
};

struct fake_rows {
    struct fake_tuple all[FAKE_ROWS];
};

struct fake_violation {
    const char *sqlstate; /* NULL: there is none */
    struct fake_text constraint;
};

struct fake_description {
    char chars[128];
};

static inline bool fake_tuple_is_live(const struct fake_tuple *tuple)
{
    return tuple->exists && !tuple->hidden;
}

/* Has @tuple a key or a member for clients? */
static inline bool fake_tuple_is_visible(const struct fake_table *t, const struct fake_tuple *tuple)
{
    return fake_tuple_is_live(tuple) &&
           (t->kind != KIND_STRING || tuple->cells[FAKE_VALUE_COLUMN] != FAKE_NULL);
}

struct fake_tuple fake_tuple_of_defaults(const struct fake_table *t);
/* The parts in which @a and @b differ. */
unsigned fake_tuples_differ(const struct fake_tuple *a, const struct fake_tuple *b);
struct fake_description fake_tuple_describe(const struct fake_tuple *tuple);

/* Parse a cell. FAKE_POISON: @text is no number. */
int64_t fake_cell_parse(struct bytes text);
/* Print a cell of @field as PostgreSQL does. */
struct bytes fake_cell_print(const struct map_field *field, int64_t cell, struct fake_text *room);
/* The tuple whose key has @value. Its unmapped columns are NULL. */
struct fake_tuple fake_tuple_of_value(
    const struct map *map, struct bytes key, struct bytes value, uint64_t expires_ms);
/* Replace the content of @out by the value that a load of @key returns. */
void fake_tuple_load(
    const struct fake_tuple *tuple, const struct map *map, struct bytes key, struct buf *out);
/* Would a load return the texts of @value? */
bool fake_tuple_is_spelled(
    const struct fake_tuple *tuple, const struct map *map, struct bytes key, struct bytes value);

/* The row that @row references if it is @tuple; else -1. */
int fake_row_parent(const struct fake_schema *schema, unsigned row, const struct fake_tuple *tuple);
/* The constraint that keeps @row from being @tuple. */
struct fake_violation fake_rows_check(const struct fake_rows *rows, const struct fake_schema *schema,
    unsigned row, const struct fake_tuple *tuple);
/* Remove @row, also if that violates a constraint, and set @cascaded for the rows that change with it. */
struct fake_violation fake_rows_remove(
    struct fake_rows *rows, const struct fake_schema *schema, unsigned row, bool cascaded[FAKE_ROWS]);

#endif
