/* The peer of `wbbench flush`: the code that a good engineer would write by hand to put the same rows into
 * the same PostgreSQL. Each transaction is one prepared upsert of a batch, sorted by key and sent as binary
 * arrays. The next batch is sent before the previous batch is answered. There is a connection and a thread
 * for each group. Unlike the cluster's flush, the peer checks no fence and records no log index. Its tables
 * are in a schema of their own. */
#ifndef WB_TOOLS_WBBENCH_FLUSH_PEER_H
#define WB_TOOLS_WBBENCH_FLUSH_PEER_H

#include <libpq-fe.h>

#include "proto/limits.h"
#include "tools/bench/wbbench/flush/flush_rows.h"

#define FLUSH_PEER_SCHEMA  "wbbench_peer"
#define FLUSH_PEER_TABLE   FLUSH_PEER_SCHEMA ".entry"
#define FLUSH_PEER_USERS   FLUSH_PEER_SCHEMA ".users"
#define FLUSH_MAPPED_USERS FLUSH_PEER_SCHEMA ".mapped_users" /* written by the cluster */

struct flush_peer {
    unsigned groups;
    PGconn *conns[LIMIT_GROUPS];
    char errmsg[512];
};

/* Open one connection for each group. The peer's tables must exist. Returns false with the cause in `errmsg`.
 * Call flush_peer_close even after a failure. */
bool flush_peer_open(struct flush_peer *p, const char *dsn, unsigned groups);
void flush_peer_close(struct flush_peer *p);
/* Upsert all @rows in their write order, in batches of @batch_rows, each group on its own connection.
 * *@seconds is the time from the common start until the last COMMIT is answered. */
bool flush_peer_run(struct flush_peer *p, const struct flush_rows *rows, struct bytes value, uint64_t version,
    uint32_t batch_rows, double *seconds);

#endif
