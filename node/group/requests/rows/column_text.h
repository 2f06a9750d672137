/* Finds texts that a column can never hold, such as "abc" for an integer, from the column's type alone. A
 * text that any supported version of PostgreSQL accepts is never refused. Pure. */
#ifndef WB_NODE_COLUMN_TEXT_H
#define WB_NODE_COLUMN_TEXT_H

#include "proto/maps/maps.h"

enum { COLUMN_NEEDS_BYTES = 80 };

/* False: the column of @field cannot hold @text; @needs says what the column takes, such as "a number". */
bool column_may_hold(const Wbmap__Field *field, struct bytes text, char needs[COLUMN_NEEDS_BYTES]);

#endif
