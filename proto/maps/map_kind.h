/* The kinds of mappings. The table in map_kind.c says for each kind what a command may do, which marks a
 * write sets, and what the flush sends. Code outside this folder asks map->kind for a property, and never
 * tests which kind it is. Pure. */
#ifndef WB_PROTO_MAP_KIND_H
#define WB_PROTO_MAP_KIND_H

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include "proto/maps.pb-c.h"

struct map;

/* The changed columns of a row are a mask of these marks, and of one bit for each written field
 * (map_field.bit). node/state/rows/README.md follows them from the write to the flush. */
#define CHANGED_EXPIRY      UINT64_C(1)
#define CHANGED_MADE        UINT64_C(2)  /* insert the row if it does not exist */
#define CHANGED_DELETED     UINT64_C(4)  /* deleted by a command */
#define CHANGED_EXPIRED     UINT64_C(8)  /* deleted by its expiry */
#define CHANGED_UNCHECKED   UINT64_C(16) /* written before the mapping existed; may not fit the table */
#define CHANGED_REFUSED     UINT64_C(32) /* with UNCHECKED: the write must not reach this table */
#define CHANGED_NEW         UINT64_C(64) /* with MADE or BARE: an existing row is somebody else's */
#define CHANGED_FIRST_FIELD UINT64_C(128)
#define CHANGED_BARE        (UINT64_C(1) << 63) /* insert a missing row, but only with the changed columns */
#define CHANGED_DELETES     (CHANGED_DELETED | CHANGED_EXPIRED)
#define CHANGED_FLAGS       (CHANGED_BARE | (CHANGED_FIRST_FIELD - 1))
/* Only in the log, which never has CHANGED_REFUSED. With the bits of fields: HDEL or a whole value has
 * removed some of them. Alone: a load of the dirty key has found no row. */
#define CHANGED_CLEARS CHANGED_REFUSED
/* Only in the log, for a key without a mapping: see state_pin.counted. */
#define CHANGED_COUNTED CHANGED_MADE

/* A field that a copy lacks is inserted with its DEFAULT, unless it is in the row's mask of nulls. That mask
 * has the bits of fields, or this one for all fields. */
#define NULLS_ALL UINT64_C(1)
/* A command has removed the expiry of the row, so the column must not get its DEFAULT. */
#define NULLS_EXPIRY UINT64_C(2)

static inline uint64_t nulls_among(uint64_t nulls, uint64_t field_bits)
{
    return (nulls & NULLS_ALL) != 0 ? field_bits : nulls & field_bits;
}

/* The errors of rows that a mapping's `discards` can give up. */
#define SQLSTATE_ORPHAN    "23503"
#define SQLSTATE_DUPLICATE "23505"
/* What ON DELETE RESTRICT raises from PostgreSQL 18 on, instead of SQLSTATE_ORPHAN. */
#define SQLSTATE_RESTRICT "23001"
/* An addition waits for its row, which the mapping may not create. */
#define SQLSTATE_MISSING "WB008"
/* A search has given up on the table before it came to the row, which may be valid. */
#define SQLSTATE_UNTRIED "WB010"

/* Whether @sqlstate is the violation of a foreign key, a unique constraint or an exclusion constraint. */
static inline bool sqlstate_concerns_another_row(const char *sqlstate)
{
    return strcmp(sqlstate, SQLSTATE_ORPHAN) == 0 || strcmp(sqlstate, SQLSTATE_DUPLICATE) == 0 ||
           strcmp(sqlstate, SQLSTATE_RESTRICT) == 0 || strcmp(sqlstate, "23P01") == 0;
}

/* Combine the masks of two writes of one key that are flushed as one row. CHANGED_NEW is kept only from the
 * first write: a row that was deleted and then created again must replace the row that is still in the
 * table. */
static inline uint64_t changed_columns_join(uint64_t older, uint64_t newer)
{
    return older == 0 ? newer : older | (newer & ~CHANGED_NEW);
}

/* What a client can do with a key of the pattern. */
enum map_use {
    MAP_USE_VALUE = 1,   /* read the row, and write or delete it: GET, SET, HSET, DEL */
    MAP_USE_ADD = 2,     /* WB.ADD; of a collection, only the keys of its members take it */
    MAP_USE_EVENT = 4,   /* XADD */
    MAP_USE_MEMBERS = 8, /* read members, and change them one by one: SADD, ZADD, HSET */
    MAP_USE_IMPORT = 16, /* `wbclient import`, and the `moves` of wb.map */
};

/* What a command does to one row. */
enum map_write {
    MAP_WRITE_CHANGE, /* changes a part of a row that is in memory */
    MAP_WRITE_PUT,    /* gives the whole value, or a part of a row that the cache does not have */
    MAP_WRITE_CREATE, /* like PUT, but the table is known to lack the row */
    MAP_WRITE_DELETE,
    MAP_WRITE_ADD, /* WB.ADD, which need not know the row */
    MAP_WRITE_COUNT,
};

/* The columns of a row beside those of its key. A member may have further fields. */
enum map_columns {
    MAP_COLUMNS_FIELDS, /* any number; commands name them */
    MAP_COLUMNS_VALUE,  /* one, for the value of a string or of a hash's field */
    MAP_COLUMNS_SCORE,  /* one, which is compared as a double */
    MAP_COLUMNS_NONE,
};

struct map_kind {
    const char *name, *plural; /* of a key of the pattern, for people */
    const char *json_name;
    uint8_t key_type; /* enum value_type of a key of the pattern; a stream never has a value */
    uint8_t
        row_type; /* of a row's value: VALUE_STRING is the text of its one column, and NULL hides the key */
    enum map_columns columns;
    uint32_t row_bytes_max;

    unsigned uses;                   /* a set of enum map_use */
    uint64_t marks[MAP_WRITE_COUNT]; /* CHANGED_*; ask map_marks, which knows the options, too */

    /* Each row is an addition (state_additions.h): the flush appends it exactly once, in the order of the
     * writes, and never looks for an existing row. */
    bool appended;
    bool read_back;        /* rows are loaded, reloaded after an inexact flush, and watched */
    bool counts_from_zero; /* the value field of an inserted row ignores its DEFAULT, as in Redis */
};

/* The kind that @def describes; NULL if it describes none, or several. */
const struct map_kind *map_kind_of(const Wbmap__Map *def);

/* The marks that @write sets on a row of @map. */
uint64_t map_marks(const struct map *map, enum map_write write);
/* If the table lacks a row that is sent with @marks, does the flush insert it? */
bool map_flush_may_insert(const struct map *map, uint64_t marks);
/* May the flush send such a row as a plain INSERT, without looking for it first? */
bool map_flush_only_inserts(const struct map *map, uint64_t marks);

#endif
