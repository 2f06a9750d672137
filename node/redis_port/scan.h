/* SCAN and KEYS: walks that list all keys, including the keys that are only in the database. */
#ifndef WB_NODE_REDIS_PORT_SCAN_H
#define WB_NODE_REDIS_PORT_SCAN_H

#include "node/redis_port/walk.h"

void redis_dispatch_scan(struct redis_walks *walks, struct redis_dispatch *d);
void redis_dispatch_keys(struct redis_walks *walks, struct redis_dispatch *d);
/* Return the group whose leader must run a plain client's SCAN with this cursor; 0 for an invalid cursor. Any
 * node can tell. When a group is done, its leader returns a cursor for the beginning of the next group. */
uint32_t redis_scan_group(struct bytes cursor_argument, uint32_t group_count);

/* A SCAN or KEYS of a script. It is a walk of the script's connection, with a request of its own. */
struct redis_script_listing {
    struct resp_request request; /* has the reply, once `done`; empty if the client has gone */
    bool done;
    /* private */
    uint64_t *due_ms; /* NULL: it was released */
    const struct transaction *t;
};

/* Start a copy of @command for the script @d, whose connection must not be walking.
 * The reply follows the writes of @t, which may be NULL. *@due_ms becomes 0 when the reply is there. */
struct redis_script_listing *redis_script_listing_start(struct redis_walks *walks,
    const struct redis_dispatch *d, const struct redis_queued *command, const struct transaction *t,
    uint64_t *due_ms);
/* May be called before the listing is done. */
void redis_script_listing_release(struct redis_script_listing *listing);

#endif
