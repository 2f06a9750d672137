/* What this replica knows about a key: the one place that decides whether a copy in memory may answer a
 * request. Pure. */
#ifndef WB_NODE_KEY_LOOKUP_H
#define WB_NODE_KEY_LOOKUP_H

#include "node/group/group_context.h"
#include "node/group/requests/transaction.h"

enum key_view {
    VIEW_NEWEST, /* the leader's view: the key's newest pending write, else as VIEW_APPLIED */
    /* Likewise. But an expired row whose value is NULL must be deleted, or the new value would expire with
     * it. For others, such a row is no key, and stays. */
    VIEW_WRITER,
    VIEW_APPLIED, /* the applied entry, unless the row in the database may differ from it */
    VIEW_STALE,   /* the applied entry, unless it is blind; an expired key is KEY_ABSENT */
};

enum key_state {
    KEY_PRESENT,
    KEY_ABSENT,
    /* The key has expired, and its delete must be logged before a client may see that it is gone. Otherwise a
     * later leader with a slower clock could show the key again. */
    KEY_EXPIRED,
    /* The copy of a mapped row has expired, but another program may have extended the row's expiry with SQL.
     * A request that reads the key must load it; a blind write treats it as KEY_EXPIRED. */
    KEY_MAYBE_EXPIRED,
    KEY_NOT_LOADED, /* only the database knows */
};

struct key_lookup {
    enum key_state state;
    struct transaction_value now;  /* `value` is set only for KEY_PRESENT */
    struct pending_write *pending; /* the newest pending write; NULL: `now` is from `entry` */
    struct state_entry *entry;     /* the applied entry, or NULL; set in every state */
    struct collection *collection; /* for a mapped collection that is loaded; else NULL */
};

/* Look up @key at the time @stamp_ms. The pointers in *@out are borrowed until the state or the overlay
 * changes. Streams and their events (proto/maps/maps.h) are always absent, and so is a key that neither
 * memory nor the key filter has. A mapped collection has only the leader's view. */
void key_lookup(const struct group_context *g, struct bytes key, enum key_view view, uint64_t stamp_ms,
    struct key_lookup *out);

static inline enum key_view key_view_of(const struct group_request *r)
{
    return r->stale ? VIEW_STALE : request_is_read_only(r) ? VIEW_NEWEST : VIEW_WRITER;
}

/* Must the key be loaded before a request may read it? */
static inline bool key_must_load(const struct key_lookup *k)
{
    return k->state == KEY_NOT_LOADED || k->state == KEY_MAYBE_EXPIRED;
}

/* Must a delete of the key be logged before a request may use it? */
static inline bool key_must_expire(const struct key_lookup *k)
{
    return k->state == KEY_EXPIRED || k->state == KEY_MAYBE_EXPIRED;
}

#endif
