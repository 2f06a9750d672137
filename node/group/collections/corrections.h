/* Brings changed members (changed_members.h) into the loaded collections. The leader reads each row like any
 * mapped key: from memory, or by a load. No request waits for this; it only takes a reported change a moment
 * longer to show. Pure. */
#ifndef WB_NODE_CORRECTIONS_H
#define WB_NODE_CORRECTIONS_H

#include "node/group/database/invalidation.h"

struct corrections {
    struct group_context *context;
    const struct invalidation *invalidation;
    uint64_t retry_at_ms; /* when the waiting rows are due again */
};

void corrections_turn(struct corrections *c);

#endif
