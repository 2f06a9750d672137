/* The parts that the statements of table_write_sql.h share. table_value_sql.h explains the names t and r. */
#ifndef WB_FLUSH_TABLE_STATEMENT_H
#define WB_FLUSH_TABLE_STATEMENT_H

#include "flush/tables/table_value_sql.h"
#include "flush/tables/table_write_sql.h"

#define EXACT_ROWS         "SELECT n FROM done WHERE exact"
#define SOME_ROWS_NOT_DONE "(SELECT pg_catalog.count(*) FROM done) < pg_catalog.cardinality($1)"

/* Each item of a list is written with ", " after it. Remove that separator after the last item. */
void statement_end_list(struct buf *out);
/* Append the columns of r for the first @n fields, whose arrays begin at parameter @param. Returns the number
 * of the next parameter. */
uint32_t statement_field_arrays(
    struct buf *out, const struct map *map, uint32_t n, uint32_t param, enum integers integers);
/* Append the query for the sent rows, in parentheses. unnest is cheaper in the select list than in FROM,
 * where it first copies the elements. */
void statement_sent_rows(struct buf *out, const struct map *map, bool deletes, enum integers integers);
/* Begin a statement with the definition of r. */
void statement_rows(struct buf *out, const struct map *map, bool deletes, enum integers integers);
/* Append the condition that t has the key of r. Even with sequential scans off, the planner would read a
 * whole index for a merge join if it believes the table tiny; "= ANY" rules out a merge join. But with
 * several key columns, ANY may use only the first column of the index. Such keys get a bitmap scan instead,
 * which never reads a whole index, and costs a tenth more. */
void statement_key_matches(struct buf *out, const struct map *map);
/* Append the condition that t has the key of r and is not marked as deleted. In all statements, coalesce
 * around a condition keeps the planner from choosing another index for it. */
void statement_live_row_matches(struct buf *out, const struct map *map);
/* Append the assignments that every update makes: the version, counters that grow by one, and clocks. */
void statement_version_and_bumps(struct buf *out, const Wbmap__Map *def);
/* Begin the statement's final SELECT. Before it runs any WITH query, this SELECT undoes
 * SCHEMA_TABLE_SETTINGS, and sets @time_zone unless that is NULL. The statement itself is already planned by
 * then, but the queries of triggers and foreign keys are planned with the normal settings. */
void statement_result_begin(struct buf *out, const char *time_zone, const char *select);
char *statement_result_end(struct buf *out);

#endif
