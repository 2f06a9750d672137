/* Lets a request wait until its keys are loaded, and keeps the requests of a connection in order meanwhile.
 * Pure.
 *
 * Example: a connection sends GET a, then SET a. The GET misses and waits for the database. The SET has
 * nothing to wait for, but must not run first. These rules keep the order:
 *
 *   - A request waits for a load of its key if an earlier request of its connection waits for that load. That
 *     holds even for a blind write, and even if another connection has written the key meanwhile.
 *   - The first rule does not protect a request that waits for several keys: one of them may be loaded
 *     already, and a later request for that key would overtake. Nor does it protect a request that waits for
 *     the version of a pending write, one that waits or may wait for a cascade, or one that may add keys.
 *     Such a request is a *blocker*: all later requests of its connection wait behind it, whatever their keys
 *     are, and are blockers themselves.
 *   - A cascade ties different keys together: in HSET line, DEL order, the line must be logged first. So a
 *     delete that cascades waits for earlier requests for children, and a child for writes of parents. */
#ifndef WB_NODE_REQUEST_ORDER_H
#define WB_NODE_REQUEST_ORDER_H

#include "node/group/key_lookup.h"
#include "node/group/requests/queue/request_queue.h"

/* Blockers are hashed by connection, because every request searches for those of its own connection. */
enum { BLOCKER_LISTS = 256, FREED_VALUE_SLOTS = 2048 };

struct request_order {
    struct group_context *context;
    struct request_queue *queue;
    /* Of group_request.blocking, by the connection's id, and then by rising number. */
    struct list blockers[BLOCKER_LISTS];
    struct group_request place; /* marks where the evaluated request was a blocker, to save a search */
    /* Of group_request.related, likewise: requests that wait for a load without being blockers. The writes
     * of tables on which others depend, and the other requests for tables that depend on others. */
    struct list parents[BLOCKER_LISTS], children[BLOCKER_LISTS];
    struct list held_answers[BLOCKER_LISTS];  /* likewise: the logged requests with progress.holds_answer */
    uint64_t written_in_round[BLOCKER_LISTS]; /* the last ROUND_FLUSH that had begun at another write */
    uint16_t
        freed_in_round[FREED_VALUE_SLOTS]; /* its low bits, when a unique value with this hash was freed */
    uint64_t misses;                       /* requests that had to wait for a key */
};

void request_order_init(struct request_order *o, struct request_queue *queue);
/* Let @r hold up no other request, until it must wait again. */
void request_order_begin_evaluation(struct request_order *o, struct group_request *r);

/* Return false if @r can be evaluated now. Else @r waits for loads or for earlier requests of its connection,
 * or was refused because too many keys are loading. If @r has just one key, @only may be that key's lookup,
 * which saves a second one; else NULL. */
bool request_order_wait_for_keys(
    struct request_order *o, struct group_request *r, uint64_t stamp_ms, const struct key_lookup *only);
/* Must @r wait behind an earlier request of its connection? */
bool request_order_is_held_up(struct request_order *o, const struct group_request *r);
/* False if @r writes its @i'th key blindly. */
bool request_reads_key(const struct group_request *r, uint32_t i);
/* Does @r do nothing with its @i'th key, a row of @map, but add to it? */
bool request_only_adds(const struct group_request *r, uint32_t i, const struct map *map);
/* Must the row of @map be loaded before a request adds to it? Yes if the row may have expired. Also if @k has
 * a delete that an addition would undo, although it must not. */
bool addition_needs_row(const struct map *map, const struct key_lookup *k);
/* Can @r use its @i'th key, whose lookup is @k, without a load and without the delete of an expired value? */
bool request_order_key_is_ready(
    const struct group_context *g, const struct group_request *r, uint32_t i, const struct key_lookup *k);

/* @r is about to write or to delete a row of @map. Returns true if it waits instead, by the third rule. */
bool request_order_wait_for_related(
    struct request_order *o, struct group_request *r, const struct map *map, bool starts_cascade);

/* Let @r wait in @state and @list, to be evaluated anew later. Until then it is a blocker. */
void request_order_postpone(
    struct request_order *o, struct group_request *r, enum request_state state, struct list *list);

#endif
