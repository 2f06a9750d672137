/* Checks the promise of the watch. 32 threads raise counters in SQL, in transactions of random length; others
 * read the counters through the cluster port.
 *
 * A read's staleness is the time from the first COMMIT that it does not show to the read's beginning. A read
 * is judged if its node's status, before and after it, says that the node was not late. So a slow machine has
 * fewer reads judged, and none judged wrongly.
 *
 * PostgreSQL must allow a prepared transaction for each writer, and must lose no commit. Threading: call from
 * the test's main thread. */
#ifndef WB_CLUSTER_TESTS_STALENESS_H
#define WB_CLUSTER_TESTS_STALENESS_H

#include "cluster-tests/harness/tables/app.h"

/* Create and map the table counter, and start the threads. */
struct staleness *staleness_start(struct app *a);
/* Wait until reads of @commits more commits have been judged, each more than 100 ms after its commit. Fails
 * the test if that takes too long, or if a judged read was staler than the promise. */
void staleness_await(struct staleness *s, unsigned commits);
/* Stop the threads, and print the figures. Frees @s. */
void staleness_stop(struct staleness *s);

#endif
