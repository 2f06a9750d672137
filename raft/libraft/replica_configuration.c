/* What libraft gets wrong when the configuration changes, one function for each fault. The tests and the
 * simulator take them away one by one (cluster-tests/sim/sim_defects.c). */
#include "raft/replica/replica_private.h"

/* The library notes a configuration under the index of the first new entry of its message. It then misses
 * the commit, and its snapshots keep the old voters. */
unsigned replica_piece_length(const struct raft_append_entries *append)
{
    unsigned n = 1;
    while (n < append->n_entries && append->entries[n].type != RAFT_CHANGE) {
        n++;
    }
    return n;
}

/* The library has one committed and one uncommitted configuration. If the next one arrives before it has
 * seen the commit, it forgets the one in between, and a truncation takes it back by two.
 *
 * A configuration in the log proves that the one before it is committed. The leader's commit index may not
 * say so: it begins anew with each start. The library believes this message only if the logs match. */
void replica_commit_previous_change(struct replica *r, const struct raft_message *piece)
{
    raft_index previous = r->raft.configuration_uncommitted_index;
    if (previous != 0 && previous <= piece->append_entries.prev_log_index) {
        struct raft_message commit = *piece;
        commit.append_entries.entries = NULL;
        commit.append_entries.n_entries = 0;
        commit.append_entries.leader_commit = previous;
        r->p->recv(r->raft.io, &commit);
    }
}

/* The library votes only if its own configuration says so. But a candidate may know of a promotion that this
 * replica has missed, and need its vote (Raft thesis, 4.1). A candidate counts only its own voters. */
void replica_receive_as_voter(struct replica *r, struct raft_message *request)
{
    struct raft_configuration own = r->raft.configuration;
    struct raft_server voter = {.id = r->raft.id, .address = r->raft.address, .role = RAFT_VOTER};
    r->raft.configuration = (struct raft_configuration){.servers = &voter, .n = 1};
    r->p->recv(r->raft.io, request);
    r->raft.configuration = own;
}

/* The library gives a snapshot the configuration that it holds for committed. After a start that is the last
 * but one of the log, however far the log has applied; and when several apply at once, it may take the
 * snapshot before it has noted the last. */
bool replica_configuration_fits_snapshot(const struct replica *r)
{
    raft_index uncommitted = r->raft.configuration_uncommitted_index;
    return r->raft.configuration_committed_index <= r->raft.last_applied &&
           (uncommitted == 0 || uncommitted > r->raft.last_applied);
}

/* The library answers a result with more entries, even to a spare. But a server that is never a candidate
 * must not get ahead of candidates that still need its vote: not by its own demotion (configuration_step.h),
 * and not by the first entries of a leader that lacks its promotion. */
bool replica_takes_result_of(const struct replica *r, uint64_t node_id)
{
    enum member_role role = replica_role_of(r, node_id);
    return r->raft.state != RAFT_LEADER || role == MEMBER_VOTER ||
           (role == MEMBER_STANDBY && r->p->leadership == LEADERSHIP_READY);
}
