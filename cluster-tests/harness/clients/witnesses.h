/* Clients of all kinds that work while a cluster scales, and can tell afterwards whether a write was lost or
 * doubled: writers with a ledger, callers with a history, and clients of the plain ports that increment
 * counters. Each call fails the running test when it does not succeed. Main thread only. */
#ifndef WB_CLUSTER_TESTS_WITNESSES_H
#define WB_CLUSTER_TESTS_WITNESSES_H

#include "cluster-tests/harness/scenario.h"

struct witnesses;

/* Start the clients, on a cluster that will have at most @groups groups. They use s->ledger and s->load. */
struct witnesses *witnesses_start(struct scenario *s, unsigned groups);
/* Wait for more writes in all slots, and print the longest time without one since the last call. */
void witnesses_await(struct witnesses *w);
/* Judge the history so far, and begin another with new keys. */
void witnesses_judge(struct witnesses *w);
/* How many commands on the plain ports have not been answered with a number so far. */
uint64_t witnesses_plain_failures(struct witnesses *w);
/* Stop the clients, judge all that they saw, compare it with PostgreSQL, and free @w. */
void witnesses_end(struct witnesses *w);

#endif
