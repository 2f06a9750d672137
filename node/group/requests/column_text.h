/* Texts that a column can never hold, as far as its type tells without the database. What any supported
 * version of PostgreSQL accepts is never among them. Pure. */
#ifndef WB_NODE_COLUMN_TEXT_H
#define WB_NODE_COLUMN_TEXT_H

#include "proto/maps.h"

enum { COLUMN_NEEDS_BYTES = 80 };

/* False: the column of @field cannot hold @text; @needs is what it takes, such as "a number". */
bool column_may_hold(const Wbmap__Field *field, struct bytes text, char needs[COLUMN_NEEDS_BYTES]);

#endif
