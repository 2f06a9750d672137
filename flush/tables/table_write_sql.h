/* The statements that write the rows of a mapped table (README.md, "Writing mapped tables"). Pure.
 *
 * Each parameter is an array with one element for each row. For `place` and `changed_columns`, see struct
 * flush_table_row. A bound whose column is not among the changed ones applies only to an existing row: an
 * insert stores the DEFAULT, which beats it.
 *
 *   write     place int4, changed_columns int8, each field; if mapped, expiry timestamptz; for each field
 *             with sums, as texts (NULL: none), the amount if it adds, and the bound if it has one; if
 *             table_value_needs_nulls, nulls int8; with `created`, the time timestamptz; if mapped,
 *             version int8
 *   delete    place int4, expires before timestamptz (NULL: no condition; infinity: none either, and
 *             marks_expiry), each field of the key; for a soft delete, if mapped, version int8
 *   append    each field; the event's time, in table_write_stamp_type
 *
 * All return an int4[]: the places of the rows that are stored just as they were sent; for events, one
 * TABLE_WRITE_DUPLICATE for each that was skipped. Each
 * execution must follow SCHEMA_TABLE_SETTINGS. If the mapping has a time_zone, the statement leaves the
 * transaction in that zone. */
#ifndef WB_FLUSH_TABLE_WRITE_SQL_H
#define WB_FLUSH_TABLE_WRITE_SQL_H

#include "proto/maps/maps.h"

enum { TABLE_WRITE_PARAMS_MAX = MAP_FIELDS_MAX + 2 * MAP_WRITTEN_FIELDS_MAX + 6 };
enum { TABLE_WRITE_DUPLICATE = INT32_MAX };

/* A missing row with TABLE_WRITE_WAITS is an error. But while this setting is on, the statement succeeds, and
 * returns the row's place with the bit TABLE_WRITE_MISSING. */
#define TABLE_WRITE_ISOLATING    "wbcache.isolating"
#define TABLE_WRITE_MISSING_TEXT "the row is missing; the write waits for it"
enum { TABLE_WRITE_MISSING = 1 << 29 };

/* A flag in `changed_columns`: an unchanged field was sent as NULL because it is not valid text, so the row
 * can be updated but not inserted. This is the sign bit, so SQL tests for a complete row with m >= 0. */
#define TABLE_WRITE_INCOMPLETE (UINT64_C(1) << 63)
/* More flags, in the places of flags that the statements do not need. BARE without SPARES stands for
 * flush_table_row.spares_lapsed. */
#define TABLE_WRITE_BARE   CHANGED_UNCHECKED /* CHANGED_BARE */
#define TABLE_WRITE_ADDS   CHANGED_REFUSED   /* a sum is sure to change its column */
#define TABLE_WRITE_SPARES CHANGED_DELETED   /* a row that is marked as deleted stays as it is */
#define TABLE_WRITE_WAITS  CHANGED_EXPIRED   /* flush_table_row.awaits_row; only without `creates` */
#define TABLE_WRITE_HIDES  CHANGED_EXPIRED   /* flush_table_row.hides_at_once; only with `creates` */

/* The type in which @field is sent: int8 for an integer of the key, bytea, or text. */
uint32_t table_write_field_type(const struct map_field *field);
/* The type in which the time of an event is sent: int8 for milliseconds since 1970, or timestamptz. */
uint32_t table_write_stamp_type(const struct map *map);

/* The statements are malloc'd for the caller. @schema is the quoted name of the cache's own schema. */
char *table_write_sql(const struct map *map, const char *schema);
/* Like table_write_sql, but inserts nothing, and costs less: for rows without CHANGED_MADE, and for all rows
 * of a mapping without `creates`. */
char *table_write_update_sql(const struct map *map, const char *schema);
/* Like table_write_sql, but only inserts, without looking for the rows first. If a row exists, the statement
 * fails with 23505. */
char *table_write_insert_sql(const struct map *map, const char *schema);
/* Like table_write_sql, or unless it @creates like table_write_update_sql, for rows without CHANGED_NEW that
 * change nothing but the columns that they have sums for. It takes each field with
 * table_write_is_integer as an int8, and also its amount, whose text has at most so many bytes. */
enum { TABLE_WRITE_INT8_AMOUNT_BYTES = 18 };
char *table_write_sums_sql(const struct map *map, const char *schema, bool creates);
bool table_write_has_sums_sql(const struct map *map);
bool table_write_is_integer(const struct map_field *field);
char *table_write_delete_sql(const struct map *map, const char *schema);
char *table_write_append_sql(const struct map *map, const char *schema);

/* A statement that locks the existing rows, including rows marked as deleted, without waiting. With @deletes,
 * it takes the stronger lock that a DELETE needs. The parameters are place and each field of the key. It
 * returns the places of the rows that other transactions have locked or have just deleted. Each execution
 * must follow SCHEMA_TABLE_SETTINGS. */
char *table_write_lock_sql(const struct map *map, bool deletes);

/* A statement that returns the places of the rows whose parents are missing, for a mapping with
 * sql_is_orphan. The parameters are place and each field of the key, or each field of an event. Each
 * execution must follow SCHEMA_TABLE_SETTINGS. */
char *table_write_orphans_sql(const struct map *map);

/* Whether rows of @map must be found by a bitmap scan: the parameter of SCHEMA_TABLE_SETTINGS. */
bool table_write_needs_bitmap_scan(const struct map *map);

#endif
