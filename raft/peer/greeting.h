/* What a node tells another one about itself, in each hello and in each ack (proto/peer.proto). Pure. */
#ifndef WB_RAFT_GREETING_H
#define WB_RAFT_GREETING_H

#include "proto/members.h"
#include "raft/disk/folder_history.h"
#include "raft/disk/identity.h"

/* Beside the list, more than the 5.3 KiB that this version can need with 256 groups. */
enum { GREETING_BYTES_MAX = 8192 + MEMBERS_ENCODED_BYTES_MAX };

struct greeting {
    uint64_t wall_ms; /* its wall clock; 0: not told */
    uint64_t folder_id;
    uint64_t process_id; /* random, new at each start; 0: not told */
    enum standing standing;
    uint32_t level;                /* the highest feature level that its groups have reached */
    uint32_t level_min, level_max; /* what it can run */
    bool met_other_folder;         /* in an ack: it knows of another folder of the receiver */
    bool disk_low;                 /* it would refuse writes as a leader */
    bool group_emptied;            /* a group has no leader, and by its log no majority with folders */
    bool supports_link;            /* see links.h */
    bool supports_status;          /* it understands LINK_STATUS_REQUEST */
    bool supports_parts;           /* it understands LINK_PART */
    bool opens_link;               /* in a hello: keep this connection as the link, if you support it */
    /* For each group. From a voter: its current term. From another node: it does not follow the receiver
     * in this term or an earlier one, and asks for another leader; 0: it asks for nothing. */
    uint64_t terms[LIMIT_GROUPS];
    uint64_t leaders[LIMIT_GROUPS];  /* of each group, if the sender is it or hears from it; else 0 */
    bool database_lost;              /* its last probe of the database has failed */
    uint64_t database_age_ms;        /* in an ack: since its last probe began, if that succeeded; else 0 */
    struct folder_position position; /* of its folder */
    uint64_t seen_folder_id;         /* the receiver's folder when the sender last saw it; 0: never */
    struct folder_position seen;     /* the position of that folder */
    uint64_t cluster_tag;            /* see members_copy.h */
    struct members members;          /* version 0: it has no list */
};

void greeting_encode(const struct greeting *greeting, struct buf *out);
/* False: @input is not a greeting. */
bool greeting_parse(struct bytes input, struct greeting *out);

#endif
