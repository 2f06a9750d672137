/* Mapped tables and their twins. The test gives each write as a command and as the SQL statement that a
 * program without the cache would run. The mapped table gets one of the two; the twin, a table of the same
 * name in the schema `twin`, gets the statement. Both tables must end with the same rows.
 *
 * The twins are filled from a journal before each comparison, so PostgreSQL may go back in time. The journal
 * is also in the cluster's folder, as twin.sql, with the commands as comments. Every call fails the running
 * test if a write is refused. Threading: the test's main thread. */
#ifndef WB_CLUSTER_TESTS_TWINS_H
#define WB_CLUSTER_TESTS_TWINS_H

#include "cluster-tests/harness/tables/app.h"

enum twins_sql {
    TWINS_SQL_WRITES,
    TWINS_SQL_RESTS, /* all writes go through the cache */
    TWINS_SQL_LOST,  /* PostgreSQL will lose what SQL writes now, so the twins do not get it */
};

struct twins {
    struct app *app;
    enum twins_sql sql;
    struct redis_client plain;
    struct buf journal;
    bool queues; /* commands wait for their transaction */
    struct buf queued_commands, queued_statements;
    unsigned queued_slot;
};

/* Create the tables with twins_by_sql. */
void twins_init(struct twins *t, struct app *a);
void twins_deinit(struct twins *t);

/* Send @command, split at blanks, through the cluster port, a plain port or the library, at random. While the
 * twin runs @statement, the setting twin.during is the command's time: an int8range of milliseconds. */
void twins_by_cache(struct twins *t, const char *command, const char *statement);
void twins_by_sql(struct twins *t, const char *statement);
/* One of the two, at random. */
void twins_by_either(struct twins *t, const char *command, const char *statement);
/* While @on, consecutive commands for one slot are sent as one MULTI. */
void twins_use_transactions(struct twins *t, bool on);

/* Run the statements that the twins lack. */
void twins_replay(struct twins *t);
/* Print the rows of @query that only one of the schemas has, and return their number. */
unsigned twins_count_differences(struct twins *t, const char *query);
/* On the twins, @query gives commands and their replies. Wait until the cache gives each reply. */
void twins_expect_reads(struct twins *t, const char *query);

#endif
