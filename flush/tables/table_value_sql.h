/* The expressions for the value of a column in the statements of table_write_sql.h. Pure.
 *
 * In the statements, t is the application's table and r is the set of rows that were sent. The columns of r
 * are: n, the row's place; m, the mask of changed columns; cN, the text of field N; sN, the amount or the
 * following text of its sum; bN, the bound of that sum; e, the expiry, or the time of an event; made, the
 * time for `created`; v, the version. Columns are qualified wherever t is visible, so that no column of the
 * application can be mistaken for a column of r. */
#ifndef WB_FLUSH_TABLE_VALUE_SQL_H
#define WB_FLUSH_TABLE_VALUE_SQL_H

#include "proto/base/buf.h"
#include "proto/maps/maps.h"

#define CREATED_AT "coalesce(r.made, now())"

/* The expression for the text of a field in r. */
struct sent {
    char text[96];
};

/* How the fields with table_write_is_integer, and their amounts, are sent, and what they are in r. */
enum integers { INTEGERS_TEXT, INTEGERS_INT8, INTEGERS_INT8_TO_TEXT };

enum exact_form {
    EXACT_TABLE,
    EXACT_RENAMED, /* t has the column names of r, and its key is already known to match */
    EXACT_INT8,    /* r has INTEGERS_INT8 */
};

struct sent table_value_sent(uint32_t i);
/* The text that a new row takes from the copy for field @i, which is not of the key. */
struct sent table_value_sent_for_new_row(const struct map *map, uint32_t i);
/* Append the condition that r has a sum for field @i. */
void table_value_has_sum(struct buf *out, const struct map *map, uint32_t i);
enum integers table_value_integers(const struct map_field *field, enum integers integers);
bool table_value_is_column(const Wbmap__Field *field, const char *column);
/* Append the value to store for the @text of field @i, which is not of the key; with @or_default, its default
 * replaces NULL. The cast is to the type without its length, because a cast to varchar(n) would truncate
 * silently. The assignment to the column then checks the length. */
void table_value_of_text(struct buf *out, const struct map *map, const char *schema, uint32_t i,
    const char *text, bool or_default);
/* Append the value of field @i of t after the sum that r has for it. */
void table_value_merged(
    struct buf *out, const struct map *map, const char *schema, uint32_t i, enum integers integers);
/* Can an insert of @map make either NULL or a default of an absent field? Then r has the column `nulls`. */
bool table_value_needs_nulls(const struct map *map);
/* Append the value of field @i in a row that is inserted or revived. A bound replaces the default. */
void table_value_of_new_row(struct buf *out, const struct map *map, const char *schema, uint32_t i);
/* Append the condition that row t is exactly what was sent in r. */
void table_value_is_exact(struct buf *out, const struct map *map, const char *schema, enum exact_form form);
/* A key without an expiry gets the column's DEFAULT. If that is a time to live, PERSIST overrides it. */
void table_value_of_expiry(struct buf *out, const struct map *map);
/* Append the condition that an update would not change the columns that r writes. */
void table_value_is_unchanged(struct buf *out, const struct map *map, const char *schema);

#endif
