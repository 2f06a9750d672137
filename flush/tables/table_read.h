/* The statements that read a mapped table. Pure.
 *
 * Each statement is malloc'd for the caller. @map is not broken. @fence is the text of SCHEMA_LOAD_FENCE,
 * which takes the parameters $1 to $3 and gives the first three columns of each result row. If the table has
 * no matching row, the result is one row whose other columns are NULL. The types and collations of all
 * columns are fixed, so that a prepared statement survives ALTER TABLE.
 *
 * With @single, the arrays of keys have at most one element. PostgreSQL then knows the key when the statement
 * starts, and opens only the partition of that key. Otherwise it opens all partitions for each execution. */
#ifndef WB_FLUSH_TABLE_READ_H
#define WB_FLUSH_TABLE_READ_H

#include "proto/maps/maps.h"

/* The columns of loads and lists. */
enum {
    /* Int8, from 1: the position of the key in the request, or of the row in the page. */
    TABLE_READ_NUMBER = 3,
    TABLE_READ_VERSION, /* int8 */
    TABLE_READ_EXPIRES, /* timestamptz */
    TABLE_READ_USABLE,  /* bool; in a load: the texts are within the size limit; in a list: the key exists */
    TABLE_READ_TEXTS    /* from here, a column for each non-key field (load) or key field (list) */
};

/* Load rows by key. The last column says whether the row is marked as deleted; its texts are then NULL.
 * $4 int4: the most bytes of a row's texts; then a text[] for each column of the key. */
char *table_read_load_sql(const struct map *map, const char *fence, bool single);
/* A cheaper form of that, for mappings with simple types. It has the key's text as one more column, and no
 * position in TABLE_READ_NUMBER. Not for a partitioned table: each partition is searched for each key. */
bool table_read_has_flat_load(const struct map *map);
char *table_read_flat_load_sql(const struct map *map, const char *fence);

/* List a page of rows. $4 int8: rows_max; then, if @after, a text for each column of the key to continue
 * after. Rows that are marked as deleted count towards rows_max, so that a page has a bounded cost. Rows
 * whose columns form no valid key do not count, because a listing could not continue after them. One operator
 * compares all columns of the key, and citext needs its own operator; so wb.map allows listing a citext only
 * if it is the whole key. */
char *table_read_list_sql(const struct map *map, const char *fence, bool after);

/* The columns of a load of members, after TABLE_READ_NUMBER. It has one row for each collection. */
enum {
    TABLE_MEMBERS_FIT = TABLE_READ_NUMBER + 1, /* bool; false: the values are too long, and were not read */
    TABLE_MEMBERS_NAMES,                       /* text[]; NULL if there are no rows */
    /* text[] or bytea[], with NULL for a row that is no member. NULL itself if all texts would be empty. */
    TABLE_MEMBERS_TEXTS
};

/* Load a page of rows of each of several collections, in the order of the index. $4 int4: rows_max, $5 int4:
 * the most bytes of the values in one page of a hash; then a text[] for each placeholder, or without one a
 * text[] with any text for the one collection; then, if @after, a text: the member to continue after. Members
 * that are longer than LIMIT_KEY_BYTES are skipped; all other rows count towards rows_max. */
char *table_read_members_sql(const struct map *map, const char *fence, bool after, bool single);
/* The number of those arrays. */
static inline uint32_t table_read_members_arrays(const struct map *map)
{
    return map->n_keys > 1 ? map->n_keys - 1 : 1;
}

/* Find expired rows; the mapping must have an expiry column. Unless @reads_ctid, all rows have the same ctid,
 * so a search that goes on passes over the other rows with the last row's expiry.
 * $1 timestamptz: expired before, $2 int8: rows_max; if @after, $3 timestamptz and $4 tid: the last row
 * -> in_recovery bool, a text for each column of the key, the expiry timestamptz, ctid tid */
char *table_read_expired_sql(const struct map *map, bool after, bool reads_ctid);

#endif
