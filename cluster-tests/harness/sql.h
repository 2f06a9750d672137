/* PostgreSQL as a user of the tables sees it. The functions that end in _or_fail fail the running cmocka
 * test: call them from the test's main thread. The others: any thread, one at a time for each connection. */
#ifndef WB_CLUSTER_TESTS_SQL_H
#define WB_CLUSTER_TESTS_SQL_H

#include <libpq-fe.h>

#include "proto/base/bytes.h"

/* Connect, or return NULL. Close it with PQfinish. */
PGconn *sql_connect(const char *dsn);
PGconn *sql_connect_or_fail(const char *dsn);
/* Write @dsn with another database name to @out. */
void sql_other_database(const char *dsn, const char *database, char *out, size_t out_len);

/* Run commands, and ignore their rows. */
void sql_run_or_fail(PGconn *conn, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Return the first value of the first row as a number; 0 for NULL and for no row. */
int64_t sql_number_or_fail(PGconn *conn, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Write the same as text to @out; "" for NULL and for no row. */
void sql_text_or_fail(PGconn *conn, char *out, size_t out_len, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Let every writer of @table wait up to @ms for a locked row, also the flush: a lock then holds a leader
 * inside its transaction. */
void sql_make_writers_patient(PGconn *conn, const char *table, unsigned ms);

/* One row of wb.entry; borrowed until @each returns. */
struct sql_entry {
    struct bytes key;
    struct bytes value;
    uint64_t version;
};
/* Read all rows of wb.entry in one snapshot. A missing table has no rows. Returns false when the query
 * fails. */
bool sql_entries(PGconn *conn, void (*each)(void *data, const struct sql_entry *entry), void *data);

#endif
