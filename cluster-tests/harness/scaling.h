/* What the scenarios of scaling share: leaders that die at a chosen step, and checks of the placement. Each
 * call fails the running test when it does not succeed. Main thread only. */
#ifndef WB_CLUSTER_TESTS_SCALING_H
#define WB_CLUSTER_TESTS_SCALING_H

#include "cluster-tests/harness/members.h"

/* Start three nodes of dying_leader.c in three zones, with @groups groups and the highest feature level. */
void scaling_start(struct cluster *c, const char *groups);
/* Let the next leader that reaches @step of dying_leader.c die there; with @all, the other nodes, too. */
void scaling_doom_leader(struct cluster *c, const char *step, bool all);
/* Wait until that has happened. Returns a node that has died. */
unsigned scaling_await_death(struct cluster *c);
/* Wait until no split or move is left, each replica has exactly the voters of its row, and no node that runs
 * has the folder of a group that it does not hold. */
void scaling_await_rest(struct cluster *c);
/* Wait until each node that is up holds @holds groups, and the slots that two such nodes lead differ by no
 * more than the smallest group has. */
void scaling_await_shares(struct cluster *c, unsigned holds);
uint64_t scaling_list_version(struct cluster *c);

#endif
