/* Connects one group of a simulated node to its replica of the log, as node/process/node_group.c does in the
 * product. Each log entry and snapshot passes the checks here. */
#ifndef WB_SIM_REPLICA_H
#define WB_SIM_REPLICA_H

#include "cluster-tests/sim/sim_internal.h"

struct group_env sim_replica_env(struct sim_replica *s);
/* Their data is a struct sim_replica. @in_steps: a snapshot takes several turns. */
const struct replica_ops *sim_replica_ops(bool in_steps);

#endif
