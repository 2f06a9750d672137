/* The two statements that write the rows of a mapped table (README.md, "Writing mapped tables"). Pure.
 *
 * Each parameter is an array with one element a row:
 *
 *   write     place int4, named int8, each field; if mapped, expiry timestamptz and version int8
 *   delete    place int4, expires before timestamptz (NULL: no condition), each field of the key; for a soft
 *             delete, if mapped, version int8
 *
 * Both return an int4[]: the places of the rows that are stored just as they were sent. Each
 * execution must follow SCHEMA_TABLE_SETTINGS. If the mapping has a time_zone, it leaves the transaction
 * in that zone. */
#ifndef WB_FLUSH_TABLE_WRITE_SQL_H
#define WB_FLUSH_TABLE_WRITE_SQL_H

#include "proto/maps.h"

enum { TABLE_WRITE_PARAMS_MAX = MAP_FIELDS_MAX + 4 };

/* In `named`: a field that is not named was sent as NULL, because it is no valid text. */
#define TABLE_WRITE_INCOMPLETE (UINT64_C(1) << 63)

/* The type in which @field is sent: int8 for an integer of the key, bytea, or text. */
uint32_t table_write_field_type(const struct map_field *field);

/* malloc'd for the caller. @schema is the quoted name of ours. */
char *table_write_sql(const struct map *map, const char *schema);
char *table_write_delete_sql(const struct map *map);

/* Lock the rows that exist, also those marked as deleted, without waiting; as for a DELETE if @deletes. The
 * parameters are place and each field of the key. Returns the places of the rows that others hold, or have
 * deleted at this moment. It follows SCHEMA_TABLE_SETTINGS, too. */
char *table_write_lock_sql(const struct map *map, bool deletes);

/* The parameter of SCHEMA_TABLE_SETTINGS. */
bool table_write_needs_bitmap_scan(const struct map *map);

#endif
