/* Many commands in pipelines, at the plain port of node 1. Threading: the test's main thread. */
#ifndef WB_CLUSTER_TESTS_REDIS_BULK_H
#define WB_CLUSTER_TESTS_REDIS_BULK_H

#include "cluster-tests/harness/cluster.h"

/* Send @command @n times, with the numbers from @first on in the place of each '#'. An error reply fails the
 * running test. */
void redis_bulk(struct cluster *c, const char *command, unsigned first, unsigned n);

#endif
