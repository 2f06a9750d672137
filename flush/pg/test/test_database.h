/* For cmocka tests: one private PostgreSQL for all tests of a program, and SQL in it. An error of SQL
 * fails the running test. Threading: the test's thread. */
#ifndef WB_FLUSH_PG_TEST_DATABASE_H
#define WB_FLUSH_PG_TEST_DATABASE_H

#include <stdint.h>

#include "flush/pg/test/pg_test_server.h"

extern struct pg_test_server server;

/* Setup and teardown of the group of tests. */
int start_server(void **state);
int destroy_server(void **state);

/* Run @sql (one or more statements) as the superuser on a new connection. */
void execute(const char *sql);
/* The same. Returns the first column of the first row as text, malloc'd for the caller: "" if there is
 * none, or NULL. */
char *query(const char *sql);
char *query_in(const char *database, const char *sql);
/* The same for a number. */
int64_t number(const char *sql);
void assert_text(const char *sql, const char *expected);
/* End the backends whose application_name is LIKE @pattern, and wait until they are gone. Returns their
 * number. */
int64_t end_backends(const char *pattern);

#endif
