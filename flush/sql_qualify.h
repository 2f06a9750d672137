/* Make a statement independent of the search_path, in which others may be able to create functions and
 * operators that would then run with the nodes' rights. Pure.
 *
 * Sessions cannot simply use a path of their own: the planner reads the bodies of the application's SQL
 * functions in defaults and index expressions, and these, like its triggers, need the role's path.
 *
 * Statements must be written as PostgreSQL prints expressions, such as the defaults that they contain:
 *   - Keywords are in upper case. A function's name is not, and its parenthesis follows without a space.
 *     UNNEST of several arrays counts as a keyword.
 *   - Casts use `::`. Tables have their schema, and so has whatever is not in pg_catalog.
 *   - Qualified operators all have the same precedence: `a + b > c` stays right, `a > (b + c)` needs its
 *     parentheses.
 *   - Nothing implies an operator: IN, IS DISTINCT FROM, NULLIF, BETWEEN, LIKE, CASE x WHEN, JOIN USING.
 * pg/test/search_path_test.c finds what was missed. */
#ifndef WB_FLUSH_SQL_QUALIFY_H
#define WB_FLUSH_SQL_QUALIFY_H

/* Copy @sql, with pg_catalog as the schema of each operator, function, type and collation that has none.
 * Statements other than SELECT, WITH, INSERT, UPDATE and DELETE stay as they are. malloc'd for the caller.
 * Cannot fail. */
char *sql_qualify(const char *sql);

#endif
