/* The application's table in the fake database, and its mapping to the keys "user:<id>". A plain value. */
#ifndef WB_SIM_FAKE_TABLE_H
#define WB_SIM_FAKE_TABLE_H

#include "flush/flush.h"

enum { FAKE_USERS = 9, FAKE_TEXT_BYTES = 24 };

enum fake_column {
    COLUMN_NAME, /* NOT NULL */
    COLUMN_CITY,
    COLUMN_VISITS, /* NOT NULL DEFAULT 0 */
    COLUMN_PRICE,  /* numeric: "3" is stored as "3.00" */
    COLUMN_NOTE,
    COLUMN_EXTRA,   /* not mapped at first */
    COLUMN_BORN,    /* mapped in `reads`; its default is different each time */
    COLUMN_EXPIRES, /* in milliseconds; it is no field */
    COLUMNS
};

struct fake_text {
    char chars[FAKE_TEXT_BYTES]; /* empty: NULL */
};

struct fake_user {
    bool exists;
    struct fake_text columns[COLUMNS];
    uint64_t inserted_in; /* for the checks: the batch that has inserted it, or 0 */
};

/* The options of the mapping of fake_merges.h. */
struct merged_mapping {
    bool creates, expires, discards;
    bool hides;   /* deletes are soft */
    bool follows; /* MERGED_LOW is in follows, and not in lowest */
};

struct fake_catalog {
    uint64_t generation; /* 0: the table is not mapped */
    uint64_t facts;
    bool broken;
    unsigned first_column; /* the fields are in the columns' order, from this one on */
    unsigned renamed;      /* a bit for each column whose field has its second name */
    bool maps_extra;
    bool is_shop;         /* the tables of fake_shop.h are mapped instead */
    bool has_sequence;    /* it numbers their orders */
    bool has_counters;    /* the tables of fake_counters.h are mapped instead */
    bool has_collections; /* those of fake_collections.h, in the order from first_column on */
    bool has_accounts;    /* the table of fake_accounts.h is mapped instead */
    bool has_merges;      /* with has_counters: the pages are those of fake_merges.h */
    struct merged_mapping merged;
};

struct fake_table {
    struct fake_catalog catalog;
    struct fake_user users[FAKE_USERS];
    uint64_t batches[FAKE_USERS]; /* for the checks: the last batch that had the row */
};

/* A flush_table_row that borrows nothing. */
struct fake_user_write {
    unsigned id;
    struct fake_user sent;
    unsigned changed_columns; /* a bit for each column */
    bool made, is_new, deletes;
    uint64_t expired_ms; /* not 0: delete the row only if it has expired by then */
    uint32_t place;
};

struct fake_text fake_text_of(uint64_t number);
uint64_t fake_text_number(struct fake_text text);
bool fake_text_equal(struct fake_text a, struct fake_text b);

const char *fake_column_name(enum fake_column column);
/* The field of @column in @map, or NULL. */
const struct map_field *fake_column_field(const struct map *map, enum fake_column column);
/* What @column holds when it is set to @text. */
struct fake_text fake_column_convert(enum fake_column column, struct fake_text text);

struct bytes fake_user_key(unsigned id);
/* -1: @key is no row of the table. */
int fake_user_id(struct bytes key);
/* The row that has the fields of @hash, under any of their names. */
struct fake_user fake_user_of_hash(struct bytes hash, uint64_t expires_at_ms);
/* Replace the content of @out by the hash that a load through @map returns. */
void fake_table_load(const struct fake_table *t, const struct map *map, unsigned id, struct buf *out);
/* Would a load return @copy? */
bool fake_table_has(const struct fake_table *t, unsigned id, const struct fake_user *copy);

/* The caller owns the reference. NULL: generation 0. */
struct maps *fake_catalog_maps(const struct fake_catalog *catalog);

/* Aborts if @row breaks the contract of flush.h. */
struct fake_user_write fake_user_write_of(const struct flush_table_row *row);
/* Apply @w of @batch to @user. Returns NULL, or the SQLSTATE of a refusal, after which @user is undefined. */
const char *fake_user_apply(struct fake_user *user, const struct fake_user_write *w, uint64_t batch);

#endif
