/* Workarounds for libraft's faults when the configuration changes, one function for each fault. The simulator
 * switches them off one by one with the linker's --wrap (cluster-tests/sim/sim_defects.c). That works only as
 * long as their callers are in other files. */
#include "raft/replica/replica_private.h"

/* libraft records a configuration under the index of the first new entry in the message, even if the
 * configuration is a later entry. It then misses the commit of the configuration, and its snapshots keep the
 * old voters. So a message is split in front of each configuration. */
unsigned replica_piece_length(const struct raft_append_entries *append)
{
    unsigned n = 1;
    while (n < append->n_entries && append->entries[n].type != RAFT_CHANGE) {
        n++;
    }
    return n;
}

/* libraft remembers one committed and one uncommitted configuration. If a third arrives before libraft has
 * seen the commit of the second, it forgets the second, and a truncation then takes it back to the first. So
 * libraft gets an extra message here that commits the second configuration.
 *
 * That message is true, because a leader adds a configuration only when the previous one is committed. The
 * leader's own commit index may not say so, because it starts low again after each restart. libraft believes
 * the message only if the logs match. */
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

/* libraft votes only if it is a voter in its own configuration. But a candidate may know of a promotion that
 * this replica has missed, and may need its vote (Raft thesis, 4.1). So while libraft handles the request, we
 * present this replica as a voter. That is safe, because a candidate counts only the votes of the voters in
 * its own configuration. */
void replica_receive_as_voter(struct replica *r, struct raft_message *request)
{
    struct raft_configuration own = r->raft.configuration;
    struct raft_server voter = {.id = r->raft.id, .address = r->raft.address, .role = RAFT_VOTER};
    r->raft.configuration = (struct raft_configuration){.servers = &voter, .n = 1};
    r->p->recv(r->raft.io, request);
    r->raft.configuration = own;
}

/* libraft gives a snapshot the configuration that it believes to be committed. That one can be too new: after
 * a start it is the last but one in the log, however little of the log has been applied. It can be too old:
 * when several configurations are applied at once, libraft may take the snapshot before it has recorded the
 * last one. */
bool replica_configuration_fits_snapshot(const struct replica *r)
{
    raft_index uncommitted = r->raft.configuration_uncommitted_index;
    return r->raft.configuration_committed_index <= r->raft.last_applied &&
           (uncommitted == 0 || uncommitted > r->raft.last_applied);
}

/* libraft answers a result with more entries, even to a spare. But a server that is never a candidate must
 * not get a longer log than the candidates that still need its vote, or it would refuse them all. So results
 * are dropped in two cases: from a spare, which must not receive its own demotion yet (configuration_step.h),
 * and from a standby while the leader is not ready, because that leader may lack the standby's promotion. */
bool replica_takes_result_of(const struct replica *r, uint64_t node_id)
{
    enum configuration_role role = replica_role_of(r, node_id);
    return r->raft.state != RAFT_LEADER || role == CONFIG_VOTER ||
           (role == CONFIG_STANDBY && r->p->leadership == LEADERSHIP_READY);
}
