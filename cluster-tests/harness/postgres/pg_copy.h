/* Back up the private PostgreSQL's data folder under load, and put a backup in its place, as after a
 * restore or a failover to a standby that was behind. An error fails the running cmocka test. Threading:
 * the test's main thread. */
#ifndef WB_CLUSTER_TESTS_PG_COPY_H
#define WB_CLUSTER_TESTS_PG_COPY_H

#include "cluster-tests/harness/cluster.h"

/* The path of PostgreSQL's program @name, in the version of the server. */
void pg_copy_find_program(const char *name, char *out, size_t out_len);

/* Back up the running server's data, as of the end of this call, to the folder @name beside it. The backup
 * contains the WAL that it needs. */
void pg_copy_create(struct cluster *c, const char *name);

/* Rename the stopped server's data folder to @away, and the backup @name to the data folder. */
void pg_copy_swap(struct cluster *c, const char *away, const char *name);

/* Wait until every group's leader loads misses from the server again: after a failure its loader waits
 * before it reconnects, even if the flush is connected already. */
void pg_copy_wait_loads(struct cluster *c);

#endif
