/* The leader's read lease: a time until which no other node can be the leader, so that this node may answer
 * reads without asking the others. Pure.
 *
 * Each entry that is proposed and committed in the current term renews the lease:
 *
 *   end of the lease = time just before the proposal + election timeout - margin
 *
 * This holds because every later leader must have that entry. Such a node received the entry after the
 * proposal, and does not start an election for an election timeout after that. A leadership transfer skips
 * this timeout. So the lease is voided just before a transfer, and only entries that are proposed afterwards
 * renew it.
 *
 * This reasoning does not depend on who votes, so it also holds while the voters change: every later leader
 * has every committed entry, and a standby's election timer runs like a voter's. A standby's answer commits
 * nothing, and so renews nothing. */
#ifndef WB_RAFT_LEASE_H
#define WB_RAFT_LEASE_H

#include <stdbool.h>
#include <stdint.h>

struct lease {
    uint64_t duration_ms;   /* election timeout less a margin of 10 % */
    uint64_t not_before_ms; /* no lease until one election timeout after the process start */
    uint64_t until_ms;      /* the end of the lease; 0: there is none */
    uint64_t void_since_ms; /* entries that were proposed at or before this time do not renew the lease */
};

void lease_init(struct lease *l, unsigned election_timeout_ms, uint64_t not_before_ms);
/* An entry that was proposed at @proposed_ms has been committed, and both happened in the current term. */
void lease_renew(struct lease *l, uint64_t proposed_ms);
/* Leadership is lost or about to be handed over. */
void lease_void(struct lease *l, uint64_t now_ms);
bool lease_valid(const struct lease *l, uint64_t now_ms);

#endif
