/* The invariants of a list of nodes, and the allowed steps from one list to the next. Nodes delete replicas
 * and forget votes by the list, so a wrong one can lose acknowledged writes. Pure. */
#ifndef WB_PROTO_LIST_CHECK_H
#define WB_PROTO_LIST_CHECK_H

#include "proto/cluster/cluster_nodes.h"

/* Only a recovery may give a group a new log on other nodes, and skip versions. */
enum list_step { LIST_STEP_ORDINARY, LIST_STEP_RECOVERY };

/* Both return the rule that is broken, or NULL. The second also applies the first to @next. */
const char *list_broken_invariant(const struct cluster_nodes *m);
const char *list_broken_step(
    const struct cluster_nodes *before, const struct cluster_nodes *next, enum list_step step);

/* Abort if @next, which this process has just made from @before, breaks a rule. @before is input: if it
 * breaks an invariant itself, the fault is not this process's, and nothing is checked. */
void list_check_step(
    const struct cluster_nodes *before, const struct cluster_nodes *next, enum list_step step);

#endif
