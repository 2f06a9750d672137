/* Asks other nodes for the list of members, before this node starts. It changes nothing there. */
#ifndef WB_RAFT_MEMBERS_QUERY_H
#define WB_RAFT_MEMBERS_QUERY_H

#include "raft/members/members_copy.h"
#include "raft/peer/peer_connect.h"

enum { MEMBERS_QUERY_ADDRESSES_MAX = LIMIT_NODES + 1 };

struct members_query {
    /* Set by the caller; pointers are borrowed. */
    struct handshake_self self; /* without nodes */
    const struct peer_trust *trust;
    const char *addresses[MEMBERS_QUERY_ADDRESSES_MAX]; /* of peer ports, whichever nodes have them */
    unsigned n_addresses;
    struct members_copy *copy; /* what is known; gets a newer list, or the news of this node's removal */

    /* What came of the first address: why it was not reached, or else "" and its answer. */
    char error[PEER_OPENING_DETAIL_BYTES];
    enum handshake_verdict verdict;
};

/* Ask all at once, and run @loop until they have answered or failed. Once one has answered, the others get
 * only a moment more. */
void members_query_run(struct members_query *query, uv_loop_t *loop);

#endif
