/* Group commit: the writes of many requests are collected in one log entry, the *open entry* (overlay.open).
 * This part makes room in it, proposes it, and answers its requests when it has applied. While an entry is in
 * flight, the next one fills. Pure. */
#ifndef WB_NODE_OPEN_ENTRY_H
#define WB_NODE_OPEN_ENTRY_H

#include "node/group/requests/commit_delay.h"
#include "node/group/requests/rounds/flush_rounds.h"
#include "node/group/requests/queue/request_order.h"

struct open_entry {
    struct group_context *context;
    struct request_order *order;
    struct flush_waiters *flush_waiters;
    struct flush_rounds *rounds;
    struct commit_delay delay;
    uint64_t expired; /* keys whose delete was added because they had expired */
};

/* What is about to be added to the open entry. */
struct entry_need {
    uint32_t items;      /* writes, outcomes and new sessions */
    size_t bytes;        /* if all values are logged whole */
    size_t spared_bytes; /* the part of `bytes` that changes (log_change.h) will probably leave out */
};

/* Make room for @need, if necessary by proposing the open entry. False: too many entries are in flight, or
 * the log has refused the open entry. The caller must then discard what it has read: those pending writes may
 * have been undone. */
bool open_entry_make_room(struct open_entry *e, struct entry_need need);
/* Add a write, and mark a load of @key as outdated. Takes over the reference to @value (NULL: delete). The
 * caller has made room. */
struct pending_write *open_entry_add_write(struct open_entry *e, struct bytes key, uint8_t type,
    struct value *value, uint64_t expires_at_ms, uint64_t conn_id);
/* Make room for a delete of @key, which has expired, and add it. False as for open_entry_make_room. */
bool open_entry_expire_key(struct open_entry *e, struct bytes key);
/* Evaluate @r, a GROUP_OPEN_SESSION. */
enum evaluated open_entry_add_session(struct open_entry *e, struct group_request *r);

/* Give the open entry to the log, unless it is empty or another entry is in flight. False: the log has
 * refused it, and its writes are undone. */
bool open_entry_propose(struct open_entry *e);
/* Like open_entry_propose, but the entry may first wait a moment for more writes (commit_delay.h). */
void open_entry_propose_when_due(struct open_entry *e);
/* The entry @p has applied at @index. Answer the requests that wait for it, and free it. */
void open_entry_on_applied(struct open_entry *e, struct proposal *p, uint64_t index);

#endif
