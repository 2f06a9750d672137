/* Expressions that the statements for a mapped table share (table_read.h, table_write_sql.h). Pure.
 *
 * Each function appends to @out. A @column is one of the row t; a @text is an expression for the part of a
 * key, as clients spell it. */
#ifndef WB_FLUSH_TABLE_SQL_H
#define WB_FLUSH_TABLE_SQL_H

#include "proto/maps.h"

void table_sql_literal(struct buf *out, const char *text);

/* The key's part for @column, in the one spelling that proto/map_key.c accepts. */
void table_sql_key_text(struct buf *out, const Wbmap__Field *key, const char *column);

/* The two sides and the operator of a comparison that the key's index serves. */
void table_sql_key_column(struct buf *out, const Wbmap__Field *key, const char *column);
void table_sql_key_value(struct buf *out, const Wbmap__Field *key, const char *text);
void table_sql_key_operator(struct buf *out, const Wbmap__Field *key, const char *name);

/* Whether the key's column has the value that @text spells. With @any, the operator is "= ANY". */
void table_sql_key_matches(struct buf *out, const Wbmap__Field *key, const char *text, bool any);

/* Whether the @text of a citext is in lower case. Nodes can check only A to Z: the other letters depend on
 * the database's locale. */
void table_sql_is_lower_case(struct buf *out, const char *text);

/* The expiry that @column has, as a timestamptz. For milliseconds that mean no expiry, it is NULL. */
void table_sql_expiry(struct buf *out, const Wbmap__Map *def, const char *column);
/* The reverse: the value of that column for the timestamptz @time, which may be NULL or infinity. */
void table_sql_expiry_value(struct buf *out, const Wbmap__Map *def, const char *time);
/* Whether the row expires before the timestamptz @time, in a form that an index of the column serves. */
void table_sql_expires_before(struct buf *out, const Wbmap__Map *def, const char *time);

#endif
