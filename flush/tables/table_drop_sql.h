/* The part of a statement (table_write_sql.h) that records in wb.dropped the rows which it has not written:
 * the row is gone, a trigger has skipped the write, or an event is a duplicate. The record commits, or is
 * rolled back, together with the other rows. Pure. */
#ifndef WB_FLUSH_TABLE_DROP_SQL_H
#define WB_FLUSH_TABLE_DROP_SQL_H

#include "proto/base/buf.h"
#include "proto/maps/maps.h"

/* Append " UNION ALL" and a query without rows. It reads the query `unwritten`, which has the columns of r,
 * and `reason`; a row whose reason is empty is not recorded. */
void table_drop_sql(struct buf *out, const struct map *map, const char *schema, bool deletes);

#endif
