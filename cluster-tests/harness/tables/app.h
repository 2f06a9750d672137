/* An application that uses its tables through the cache and through SQL. The tests of a program share one
 * cluster; each begins without tables, mappings and keys, and reads as a transcript:
 *
 *     cache(a, "HINCRBY user:42 visits 1", "4");
 *     flushed(a, "user:42");
 *     sql(a, "SELECT name, visits FROM users WHERE id = 42", "Ann|4");
 *
 * What is expected is a pattern of fnmatch. Every call fails the running test if it sees something else.
 * Threading: the test's main thread. */
#ifndef WB_CLUSTER_TESTS_APP_H
#define WB_CLUSTER_TESTS_APP_H

#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/scenario.h"
#include "cluster-tests/harness/sql.h"

enum { APP_TEXT_BYTES = 2048, APP_WAIT_MS = 40000 };

struct app {
    /* Set before app_main. */
    bool unwatched;
    bool plain_role;    /* nodes and application are no superusers; PostgreSQL cannot be stopped */
    bool proxied;       /* the nodes reach PostgreSQL through `proxy`; needs `wbnode` */
    const char *wbnode; /* as in struct cluster_options; so is the next */
    const char *settings[6];

    struct scenario *scenario;
    struct cluster *cluster;
    struct redis_ask redis;
    struct wbcache *library;
    struct pg_proxy *proxy;
    PGconn *conn;
    char answer[APP_TEXT_BYTES];   /* of the last command or statement */
    char warnings[APP_TEXT_BYTES]; /* of the last call of app_change */
};

/* Define a test whose *state is the program's struct app. */
#define APP_TEST(name) TEST_WITH(name, app_setup, NULL)
int app_setup(void **state);
/* Do what scenario_main does, and then remove the cluster; after a failure its folder is kept. */
int app_main(struct app *a, int argc, char **argv);

/* Open a new SQL session, with TimeZone UTC. */
void app_reconnect(struct app *a);
/* Migrate the schema by hand with the program @wbnode. As the manual says, a lock timeout means to repeat. */
void app_migrate(struct app *a, const char *wbnode);
/* Wait until all groups flush under the present mappings and tables. Not while the flush is paused. */
void app_settle(struct app *a);
/* Run @statements, which change mappings or tables, and then app_settle. */
void app_change(struct app *a, const char *statements);
/* Create the table users, in which row 42 is Ann, Oslo, 3 visits, with the secret s. */
void app_create_users(struct app *a);
/* The same, and MAP_USERS(""). */
void app_map_users(struct app *a);
#define MAP_USERS(more)                                                                                      \
    "SELECT wb.map('user:<id>', 'users', fields => '{name, city, visits, price, mail}', "                    \
    "reads => '{created_at}'" more ")"
#define ANN_CREATED_AT "2020-01-02 03:04:05+00"
void app_pause_flush(struct app *a, bool paused);
unsigned app_group_of(struct app *a, const char *key);

/* ---- transcript.c ---- */

/* A formatted text that lives until the end of the block. */
#define TEXT(...) transcript_format((char[APP_TEXT_BYTES]){0}, __VA_ARGS__)
const char *transcript_format(char *out, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Send @command, split at blanks, to the Redis port. Elements of the reply are joined by blanks, a null is
 * "nil", and HGETALL gives "field=value" in alphabetical order. A command without a key goes over the
 * connection of the one before. */
void cache(struct app *a, const char *command, const char *expected);
/* Run @statements. The last one's columns are joined by "|", its rows by blanks, and a null is "NULL". A
 * failure is "ERROR sqlstate message". */
void sql(struct app *a, const char *statements, const char *expected);
/* Repeat it until the answer is as expected, and print how long that took. */
void cache_soon(struct app *a, const char *command, const char *expected);
void sql_soon(struct app *a, const char *statements, const char *expected);
/* cache_soon at @node, counted from 0, after READONLY. The node may redirect. */
void cache_from_node(struct app *a, unsigned node, const char *command, const char *expected);
/* The same at each node, of which none may redirect. */
void cache_on_each_node(struct app *a, const char *command, const char *expected);
/* Send @command to every leader, and expect the words of all replies in alphabetical order. SCAN needs no
 * cursor, and runs to its end; the counts of DBSIZE are added; nulls and OK are left out. */
void cache_on_leaders(struct app *a, const char *command, const char *expected);
/* Send MULTI, @commands and EXEC to the leader of @key. */
void transaction(struct app *a, const char *key, const char *const *commands, const char *expected);

/* Wait until WB.WAITFLUSH says 1. */
void flushed(struct app *a, const char *key);
/* Have all nodes drop their copies of the clean @key. */
void forgotten(struct app *a, const char *key);
/* Wait until @key is in quarantine with the error "sqlstate message". */
void quarantined(struct app *a, const char *key, const char *expected);
/* Wait until nothing is dirty or in quarantine. */
void all_flushed(struct app *a);
/* Read @key, so that there is something to compare, and wait until verify reports the keys @differing. */
void verified(struct app *a, const char *key, const char *differing);

#endif
