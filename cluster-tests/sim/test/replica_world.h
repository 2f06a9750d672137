/* Bare replicas of one group on sim_io, for tests. Nodes are named by their ids, from 1 on. Each step checks
 * that all apply the same entries, and that a replica with a lease has all of them. */
#ifndef WB_SIM_REPLICA_WORLD_H
#define WB_SIM_REPLICA_WORLD_H

#include "cluster-tests/sim/sim_io.h"
#include "proto/test/test.h"
#include "raft/replica/replica.h"

enum { WORLD_ELECTION_MS = 300, WORLD_WRITES_MAX = 8192 };

struct server {
    struct world *world;
    struct sim_process process;
    struct sim_disk disk;
    struct sim_io io;
    struct replica replica;
    uint64_t applied; /* its state: the number of writes */
    bool runs, leads, restored, closed;
    bool slow; /* set at any time: no snapshot or restore ends, and entries wait for it */
    uint64_t barriers_done, snapshots_given_up;
};

struct world {
    /* set before world_begin */
    uint64_t seed;
    uint64_t snapshot_log_bytes; /* 0: snapshots only by replica_compact */
    /* set at any time */
    bool writes; /* leaders propose every few milliseconds */

    struct sim_clock clock;
    struct sim_net net;
    struct server servers[SIM_NODES_MAX + 1]; /* by id */
    struct configuration_target target;
    uint64_t ledger[WORLD_WRITES_MAX]; /* the writes that have applied anywhere */
    uint64_t n_writes, next_write_ms;
};

/* Start the nodes 1 to @n_nodes, of which the first @n_founders bootstrap. */
void world_begin(struct world *w, unsigned n_founders, unsigned n_nodes);
void world_end(struct world *w);
void world_start(struct world *w, unsigned id);
void world_kill(struct world *w, unsigned id);
void world_cut_off(struct world *w, unsigned id);

uint64_t world_now_ms(void *world);
/* Fails the test after 30 s of virtual time. */
void world_step(struct world *w);
void world_run_for(struct world *w, uint64_t ms);
/* A ready leader, or 0. */
unsigned world_leader(const struct world *w);
/* Run until @id leads. */
void world_elect(struct world *w, unsigned id);

/* Roles are letters by id: Voter, standby, (s)pare as p, and - for absent. "V-VVs": 1, 3 and 4 vote. */
void world_set_target(struct world *w, const char *roles);
/* The configuration of @id, until the next call. */
const char *world_roles(struct world *w, unsigned id);
/* Run until every running node of the target has committed it. */
void world_settle(struct world *w);

#endif
