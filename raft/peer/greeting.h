/* The greeting: what a node tells a peer about itself, in each hello and in each ack (handshake.h). The
 * encoding is in proto/peer.proto. Pure. */
#ifndef WB_RAFT_GREETING_H
#define WB_RAFT_GREETING_H

#include "proto/cluster/cluster_nodes.h"
#include "proto/servers.h"
#include "raft/disk/folder_history.h"
#include "raft/disk/identity.h"

/* Room for the list of members, plus 8 KiB for the other fields, which need up to 7 KiB with 256 groups. */
enum { GREETING_BYTES_MAX = 8192 + NODES_ENCODED_BYTES_MAX };

/* The fields describe the sender, unless their comments name the receiver. */
struct greeting {
    uint64_t wall_ms; /* the wall clock; 0: not sent */
    uint64_t folder_id;
    uint64_t process_id; /* random, and new at each start; 0: not sent */
    enum standing standing;
    uint32_t level;                /* the highest feature level that a group has reached */
    uint32_t level_min, level_max; /* the feature levels that the sender can run */
    bool met_other_folder;         /* in an ack: the sender knows another folder of the receiver */
    bool disk_low;                 /* as a leader, the sender would refuse writes for lack of space */
    /* Some group cannot elect a leader, because too many of its voters have lost their folders. */
    bool group_emptied;
    bool supports_link;   /* see links.h; a peer without links is refused */
    bool supports_status; /* set by every roster; older peers ask for the status only if it is set */
    bool supports_parts;  /* the sender understands LINK_PART */
    bool opens_link;      /* in a hello: keep this connection as the link; otherwise it ends after the ack */
    bool supports_relay;  /* see relays.h */
    bool opens_relay;     /* in a hello, in place of opens_link: keep this connection as a relay connection */
    /* One term for each group. A sender that may vote sends its current term. A sender without a vote sends
     * the term up to which it ignores the receiver as the leader, and so asks the receiver to hand the group
     * over; 0 asks for nothing. */
    uint64_t terms[LIMIT_GROUPS];
    /* Each group's leader, if that is the sender or the sender hears from it; else 0. */
    uint64_t leaders[LIMIT_GROUPS];
    uint32_t prepared[LIMIT_GROUPS]; /* the lower half of each group's replica_ops.prepared_index */
    bool database_lost;              /* the last probe of the database has failed */
    uint64_t database_age_ms; /* in an ack: the time since the last probe began, if it succeeded; else 0 */
    struct folder_position position; /* of the sender's folder */
    uint64_t seen_folder_id;         /* the receiver's folder when the sender last saw it; 0: never */
    struct folder_position seen;     /* the position at which the sender last saw that folder */
    uint64_t cluster_tag;            /* see stored_nodes.h */
    struct servers servers;          /* PostgreSQL's, as far as the sender knows */
    bool list_confirmed;          /* in an ack: the sender leads group 0 under a lease, so no list is newer */
    struct cluster_nodes members; /* version 0: the sender has no list of members. Keep this field last */
};

void greeting_encode(const struct greeting *greeting, struct buf *out);
/* False: @input is not a greeting. */
bool greeting_parse(struct bytes input, struct greeting *out);

#endif
