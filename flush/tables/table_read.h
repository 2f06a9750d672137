/* The statements that read a mapped table. Pure.
 *
 * Each statement is malloc'd for the caller. @map is not broken. @fence is the text of SCHEMA_LOAD_FENCE: its
 * three parameters and three columns come first. If no row of the table follows, there is one row in which
 * the other columns are NULL. The types and collations of all columns are fixed, so that a prepared statement
 * survives ALTER TABLE. */
#ifndef WB_FLUSH_TABLE_READ_H
#define WB_FLUSH_TABLE_READ_H

#include "proto/maps.h"

/* The columns of loads and lists. */
enum {
    /* Int8, from 1: the position of the key in the request, or of the row in the page. */
    TABLE_READ_NUMBER = 3,
    TABLE_READ_VERSION, /* int8 */
    TABLE_READ_EXPIRES, /* timestamptz */
    TABLE_READ_USABLE,  /* bool; in a load: the texts are within the size limit; in a list: the key exists */
    TABLE_READ_TEXTS    /* a column for each field that is not in the key (load), or that is (list) */
};

/* Load rows by key. $4 int4: the most bytes of a row's texts; then a text[] for each column of the key. */
char *table_read_load_sql(const struct map *map, const char *fence);

/* List a page of rows. $4 int8: rows_max; then, if @after, a text for each column of the key to continue
 * after. Rows that are marked as deleted count towards rows_max, so that a page has a bounded cost. Rows
 * without a key do not count, because a listing could not continue after them. One operator compares all
 * columns of the key; that is why wb.map allows a citext to be listed only if it is the whole key. */
char *table_read_list_sql(const struct map *map, const char *fence, bool after);

/* Find expired rows; the mapping must have an expiry column.
 * $1 timestamptz: expired before, $2 int8: rows_max
 * -> in_recovery bool, a text for each column of the key */
char *table_read_expired_sql(const struct map *map);

#endif
