/* Make a statement independent of the search_path. Otherwise another role could create a function or operator
 * in a schema of that path, and the statement would run it with the nodes' rights. Pure.
 *
 * Setting a safe search_path for the session would not do: the application's triggers, and its SQL functions
 * in defaults and index expressions, need the role's usual search_path.
 *
 * This is not a full parser. Statements must follow the style in which PostgreSQL prints expressions:
 *   - Keywords are in upper case. A function's name is not, and its parenthesis follows without a space.
 *     UNNEST of several arrays counts as a keyword.
 *   - Casts use `::`. Tables have their schema, and so has every other object outside pg_catalog.
 *   - Qualified operators all have the same precedence, and bind from left to right: `a + b > c` works, but
 *     `a > b + c` must be written `a > (b + c)`.
 *   - Do not use syntax that implies an operator: IN, IS DISTINCT FROM, NULLIF, BETWEEN, LIKE, CASE x WHEN,
 *     JOIN USING.
 * pg/test/search_path_test.c finds statements that break these rules. */
#ifndef WB_FLUSH_SQL_QUALIFY_H
#define WB_FLUSH_SQL_QUALIFY_H

/* Copy @sql, with pg_catalog as the schema of each operator, function, type and collation that has none.
 * Statements other than SELECT, WITH, INSERT, UPDATE and DELETE stay as they are. malloc'd for the caller.
 * Cannot fail. */
char *sql_qualify(const char *sql);

#endif
