/* The leader's part in keys that are set aside (node/state/state_aside.h): when they are resumed, and what
 * the other groups must write first after a rewind (state_order.h). Pure. */
#ifndef WB_NODE_GROUP_ASIDE_H
#define WB_NODE_GROUP_ASIDE_H

#include "node/group/group.h"
#include "node/state/state_order.h"

struct aside_table {
    uint64_t resume_at_ms; /* 0: at once */
    uint32_t waited;       /* keys, when some were resumed last; 0: that is accounted for */
    bool locked;           /* a row was found locked again since */
};

struct group_aside {
    struct aside_table tables[STATE_TABLES];
    uint64_t resume_index, resume_term; /* of the last Resume */
    /* Of every group, before this one last began to acquire its fence; UINT64_MAX: not known. Owned. */
    uint64_t *last_batches;
    uint64_t acquisitions; /* flush_session.acquisitions at that time */
    uint64_t refresh_at_ms;
};

/* Propose that keys are resumed, if that is due. */
void group_drive_aside(struct group *g, const struct flush_view *view);
/* The log index of the last Resume of this leader, or 0. Its keys have waited enough, and are due at once. */
uint64_t group_resumed_index(const struct group *g);
/* Call this after each turn of the flush session. */
void group_note_acquisition(struct group *g);
/* What all groups must still write again, as far as this node knows. */
struct state_order group_find_order(const struct group *g);
/* @key, of the batch that was sent @took_ms ago, is about to be set aside for a lock. */
void group_note_locked(struct group *g, struct bytes key, uint64_t took_ms);

#endif
