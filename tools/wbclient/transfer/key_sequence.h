/* A key column whose values come from a sequence. An import writes keys without asking the sequence, so the
 * application's next INSERT can collide with an imported row. Pure. */
#ifndef WB_TOOLS_WBCLIENT_KEY_SEQUENCE_H
#define WB_TOOLS_WBCLIENT_KEY_SEQUENCE_H

#include "proto/maps/maps.h"

/* Does an INSERT take the key column @column from a sequence? */
bool key_sequence_exists(const Wbmap__Field *column);
/* Append to @out the statement that moves the sequence of such a @column past the rows of its @table, unless
 * it is past them already. False: the column's DEFAULT is an expression, whose inverse is not known. */
bool key_sequence_statement(const char *table, const Wbmap__Field *column, struct buf *out);

#endif
