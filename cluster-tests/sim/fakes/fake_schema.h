/* The application's tables in the fake database, and their mappings: what CREATE TABLE and wb.map have said.
 * Plain values.
 *
 * The tables are p, q, r and s. Table p is the *parent*, which the others may reference. Each has the key
 * column `id`, and the columns a to f, which hold whole numbers. A table of members also has the key column
 * `member`, from "w" to "z". So the keys are like q:{3} and q:{3}:w.
 *
 * Each possible row has a number. The rows of all tables with one id are a *family*: their numbers follow
 * each other, and their keys have one slot. */
#ifndef WB_SIM_FAKE_SCHEMA_H
#define WB_SIM_FAKE_SCHEMA_H

#include "proto/maps/maps.h"

#define FAKE_NULL INT64_MIN
enum {
    FAKE_TABLES = 4,
    FAKE_IDS = 8,
    FAKE_MEMBERS = 4,
    FAKE_FAMILY = FAKE_TABLES * FAKE_MEMBERS,
    FAKE_ROWS = FAKE_IDS * FAKE_FAMILY,
    FAKE_COLUMNS = 6,
    FAKE_VALUE_COLUMN = 0,               /* of a string or a member */
    FAKE_LINK_COLUMN = FAKE_COLUMNS - 1, /* with LINK_BY_COLUMN */
    FAKE_POISON = -999999,               /* each column has CHECK (column <> FAKE_POISON) */
    FAKE_SEQUENCE = 77,                  /* wbmap.Field.sequence */
    FAKE_TEXT_BYTES = 24,
};

/* The argument of wb.map that names a column. */
enum fake_role {
    ROLE_UNMAPPED,
    ROLE_READS,
    ROLE_FIELDS, /* from here on, the cache writes the column */
    ROLE_ONCE,
    ROLE_ADDS, /* from here on, with sums */
    ROLE_NONNEGATIVE,
    ROLE_HIGHEST,
    ROLE_LOWEST,
    ROLE_FOLLOWS,
};

struct fake_column {
    enum fake_role role;
    int64_t initial; /* the DEFAULT, or FAKE_NULL */
    bool computed;   /* the DEFAULT is a call, whose result the nodes do not know */
    bool not_null, unique;
    bool decimal; /* numeric(18,2) instead of bigint: 3 is stored as 3.00 */
    bool renamed; /* the field of column a is a2 */
};

enum fake_kind { KIND_NONE, KIND_HASH, KIND_STRING, KIND_STREAM, KIND_SET, KIND_ZSET, KIND_MAP, FAKE_KINDS };

struct fake_table {
    enum fake_kind kind; /* KIND_MAP: the rows are the fields of hashes */
    struct fake_column columns[FAKE_COLUMNS];
    enum { LINK_NONE, LINK_BY_KEY, LINK_BY_COLUMN } link; /* the foreign key to the parent */
    enum { ON_DELETE_CASCADE, ON_DELETE_RESTRICT, ON_DELETE_SET_NULL } on_delete;
    bool creates, expires, discards;
    bool forbids_deletes;
    uint32_t max_age_ms;   /* 0: it has triggers */
    bool hides;            /* deletes are soft */
    bool unmapped, broken; /* by wb.unmap; by ALTER TABLE */
    unsigned first_field;  /* the mapping lists the columns from this one on */
    uint64_t facts;        /* changes with the table or its mapping */
};

struct fake_schema {
    uint64_t generation; /* 0: nothing is mapped */
    bool has_sequence;   /* for the ids of the parent */
    struct fake_table tables[FAKE_TABLES];
};

struct fake_text {
    char chars[FAKE_TEXT_BYTES];
};

static inline unsigned fake_row_of(unsigned id, unsigned table, unsigned member)
{
    return id * FAKE_FAMILY + table * FAKE_MEMBERS + member;
}

static inline unsigned fake_row_id(unsigned row)
{
    return row / FAKE_FAMILY;
}

static inline unsigned fake_row_table(unsigned row)
{
    return row % FAKE_FAMILY / FAKE_MEMBERS;
}

static inline const struct fake_table *fake_table_of(const struct fake_schema *schema, unsigned row)
{
    return &schema->tables[fake_row_table(row)];
}

static inline bool fake_table_has_members(const struct fake_table *t)
{
    return t->kind >= KIND_SET;
}

static inline bool fake_table_has_value(const struct fake_table *t)
{
    return t->kind == KIND_STRING || t->kind == KIND_ZSET || t->kind == KIND_MAP;
}

static inline bool fake_role_counts(enum fake_role role)
{
    return role == ROLE_ADDS || role == ROLE_NONNEGATIVE;
}

static inline bool fake_role_compares(enum fake_role role)
{
    return role == ROLE_HIGHEST || role == ROLE_LOWEST;
}

/* The columns of @t whose role is from @first to @last, as bits. */
unsigned fake_table_columns(const struct fake_table *t, enum fake_role first, enum fake_role last);
/* Likewise, those with a computed DEFAULT. */
unsigned fake_table_computed(const struct fake_table *t);
/* Is the key of a row of @t a hash that clients write? */
bool fake_table_has_fields(const struct fake_table *t);
/* What the flush inserts into @column if it has no value. */
int64_t fake_table_initial(const struct fake_table *t, unsigned column);
const char *fake_field_name(const struct fake_table *t, unsigned column);
/* The column of @field, which is not of the key. */
unsigned fake_field_column(const struct map_field *field);

/* Can a table have the row @row? Streams have none. */
bool fake_row_is_possible(const struct fake_schema *schema, unsigned row);
/* The key of @row; that of its collection or stream. Both live for ever, and end with a 0. */
struct bytes fake_row_key(const struct fake_schema *schema, unsigned row);
struct bytes fake_row_owner_key(unsigned row);
struct bytes fake_member_name(unsigned member);
/* The row of @key, or the first one of a collection, a stream or an event. -1: @key is of no table. */
int fake_row_of_key(struct bytes key);

/* The mappings as nodes read them. The caller owns the reference. NULL: generation 0. @hides_cascades is a
 * planted defect. */
struct maps *fake_schema_maps(const struct fake_schema *schema, bool hides_cascades);
/* Append CREATE TABLE for the table @table; the call of wb.map. */
void fake_schema_table_sql(const struct fake_schema *schema, unsigned table, struct buf *out);
void fake_schema_map_sql(const struct fake_schema *schema, unsigned table, struct buf *out);

#endif
