/* A private PostgreSQL for tests, also for those of other modules. It has a folder of its own under /tmp,
 * with a unix socket, and no TCP port. initdb refuses root, so as root everything runs as the user
 * postgres. The programs are those in the folder $WBCACHE_PG_BINDIR, or else those that the build has found.
 * All calls block. Threading: one thread.
 *
 *     struct pg_test_server server;
 *     assert_int_equal(pg_test_server_start(&server), 0);
 *     ... connect to server.dsn ...
 *     pg_test_server_destroy(&server); */
#ifndef WB_FLUSH_PG_TEST_SERVER_H
#define WB_FLUSH_PG_TEST_SERVER_H

#include <stdint.h>
#include <sys/types.h>

struct pg_test_server {
    char dir[64];  /* contains data/, the log and the socket */
    char dsn[160]; /* "host=DIR port=5432 user=postgres dbname=postgres" */
    pid_t pid;     /* of the postmaster; 0 when stopped */
};

/* Create a data folder, start the server, and wait until it accepts connections. Returns 0, or -1 with a
 * message on stderr. The server ends with this process. */
int pg_test_server_start(struct pg_test_server *s);
/* Stop the server (a fast shutdown, which ends all sessions), and wait for its end. */
void pg_test_server_stop(struct pg_test_server *s);
/* Stop it as a crash would, without a checkpoint, and wait for its end. */
void pg_test_server_kill(struct pg_test_server *s);
/* Start it again with the same data. Returns 0 or -1. */
int pg_test_server_restart(struct pg_test_server *s);
/* Stop it, and remove its folder. */
void pg_test_server_destroy(struct pg_test_server *s);

/* Start another program as the server's user, in its folder and with its log. It ends with this process.
 * A name without a folder is that of one of PostgreSQL's programs. */
pid_t pg_test_server_spawn(const struct pg_test_server *s, const char *const argv[]);

#endif
