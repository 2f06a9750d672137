/* The tables of the mapped collections that random sequences use. */
#ifndef WB_CLUSTER_TESTS_REDIS_MAPPED_TABLES_H
#define WB_CLUSTER_TESTS_REDIS_MAPPED_TABLES_H

#include <pthread.h>

#include "cluster-tests/harness/cluster.h"
#include "cluster-tests/harness/sql.h"
#include "cluster-tests/redis-conformance/reply.h"
#include "proto/base/buf.h"

struct mapped_tables {
    pthread_mutex_t mutex; /* protects the other members */
    PGconn *conn;
    uint64_t small, large; /* collections read so far, whose members had up to 4 KiB, or more */
};

/* Create and map the tables, and wait until all groups use them. Fails the running test otherwise. */
void mapped_tables_init(struct mapped_tables *t, struct cluster *cluster, bool plain);
void mapped_tables_deinit(struct mapped_tables *t);

/* Append the rows of the collection @key to @out, a line for each, in a fixed order; or the error of the
 * query. Any thread. */
void mapped_tables_read(struct mapped_tables *t, struct bytes key, struct buf *out);
/* Append the same lines for @reply, which has all of @key, with its scores or values. */
void mapped_tables_expect(struct bytes key, const struct reply *reply, struct buf *out);

#endif
