/* Expressions that the statements for a mapped table share (table_read.h, table_write_sql.h). Pure.
 *
 * Each function appends to @out. A @column belongs to the row with the alias t; a @text is an SQL expression
 * for one column's part of a key, such as the "42" of "user:42". */
#ifndef WB_FLUSH_TABLE_SQL_H
#define WB_FLUSH_TABLE_SQL_H

#include "proto/maps/maps.h"

void table_sql_literal(struct buf *out, const char *text);

/* Append the text that @column contributes to a key, in the one spelling that proto/maps/map_key.c
 * accepts. */
void table_sql_key_text(struct buf *out, const Wbmap__Field *key, const char *column);

/* The left side, the right side and the operator of a comparison that can use the key's index. */
void table_sql_key_column(struct buf *out, const Wbmap__Field *key, const char *column);
void table_sql_key_value(struct buf *out, const Wbmap__Field *key, const char *text);
void table_sql_key_operator(struct buf *out, const Wbmap__Field *key, const char *name);

/* Append the condition that the key's column has the value that @text spells. With @any, write
 * "= ANY (ARRAY[value])" instead of "= value", to steer the planner. */
void table_sql_key_matches(struct buf *out, const Wbmap__Field *key, const char *text, bool any);

/* Append the condition that @text, a citext part of a key, is in lower case. Nodes can check only A to Z
 * themselves: the other letters depend on the database's locale. */
void table_sql_is_lower_case(struct buf *out, const char *text);

/* Append the condition that @column has the score that @text spells. Clients never see the text of a score,
 * so 10.00 is 10. */
void table_sql_same_score(struct buf *out, const Wbmap__Field *score, const char *column, const char *text);

/* Append the expiry in @column as a timestamptz. If the column holds milliseconds outside the valid range,
 * such as 0, the result is NULL: no expiry. */
void table_sql_expiry(struct buf *out, const Wbmap__Map *def, const char *column);
/* Append the value to store in the expiry column for the timestamptz @time, which may be NULL or infinity. */
void table_sql_expiry_value(struct buf *out, const Wbmap__Map *def, const char *time);
/* Append the condition that the row expires before the timestamptz @time, in a form that can use an index on
 * the expiry column. */
void table_sql_expires_before(struct buf *out, const Wbmap__Map *def, const char *time);

#endif
