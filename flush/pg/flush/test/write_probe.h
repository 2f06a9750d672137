/* For tests: write batches with rows of mapped tables, through one flusher at a time. */
#ifndef WB_FLUSH_WRITE_PROBE_H
#define WB_FLUSH_WRITE_PROBE_H

#include "flush/pg/test/flusher_probe.h"
#include "proto/test/test.h"

extern struct probe writer;
extern unsigned write_search_ms; /* see flush_batch; 0 at the start of each test */

/* Setup of the group: a server with schema wb and a role `node`. */
int write_setup(void **state);
/* A test, after which the flusher is closed, and schema public is empty and has no mappings. */
#define WRITE_TEST(name) TEST_WITH(name, NULL, write_teardown)
int write_teardown(void **state);

/* Run @sql, and acquire the fence on a new connection, whose settings are odd. */
void write_open(const char *sql);
void write_open_as(const char *role, const struct pg_limits *limits, const char *sql);
const struct maps *write_maps(void);

/* Add a row to the next batch; a copy is returned, which may be changed. */
struct flush_table_row *write_add(struct bytes key, struct bytes value, uint64_t changed_columns);
/* The same with @fields as in "a=1|~b=2|c": a is named, b is there but not named, c is named and deleted.
 * For a string, or a key of table entry, it is the value. */
struct flush_table_row *write_update(const char *key, const char *fields);
struct flush_table_row *write_make(const char *key, const char *fields);
struct flush_table_row *write_delete(const char *key);
/* Give @row the @sums, as in "a=1|b=-0.5". Returns @row. */
struct flush_table_row *write_sums(struct flush_table_row *row, const char *sums);
/* A row with CHANGED_BARE, whose copy has @fields. */
struct flush_table_row *write_bare(const char *key, const char *fields, const char *sums);
/* An event of @stream, at WRITE_STAMP_MS; its version is @version. */
void write_event(const char *stream, uint64_t version, const char *fields);
#define WRITE_STAMP_MS "1782864000123" /* 2026-07-01 00:00:00.123 UTC */

/* Send the rows, and keep them. */
void write_send(bool isolate);
/* Commit them. @exact has 1 or 0 for each row of a table; NULL: any. */
void write_commit(const char *exact);
/* Check that they fail, and acquire the fence again. They are kept. */
void write_fail(enum flush_error_class class, const char *sqlstate);
/* Send them as an isolating batch. @faults is as in "KEY SQLSTATE,KEY SQLSTATE"; NULL: any. */
void write_isolate(const char *faults);
/* The same as a contended batch. */
void write_contend(const char *faults);
/* Send that batch again in its transaction, without the rows that were reported. */
void write_again(const char *faults);
void write_finish(void);
/* All three: fail for a row, isolate, finish. */
void write_refuse(const char *faults);
void write_heartbeat(void);

/* Check the rows of @select, sorted, as in "(1,a) (2,)". */
void assert_rows(const char *select, const char *expected);

#endif
