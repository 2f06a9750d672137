/* The deletes that have just cascaded in the database. The node's copies of their children are wrong until
 * the watch has reported them, and a command must not build on such a copy: HSETNX would find its field,
 * and write nothing. So the deleted key is written again only once its cascade has *settled*
 * (requests/cascade_wait.h). One for each node. Pure.
 *
 * A cascade has settled when the groups that this node leads reflect it. If another node can lead a child,
 * the watch's promise must have passed, too. A watch that is late by seconds is not waited for. */
#ifndef WB_NODE_RECENT_CASCADES_H
#define WB_NODE_RECENT_CASCADES_H

#include "proto/base/bytes.h"

struct change_watch;
struct group_siblings;
struct state_batch;

enum { CASCADE_BUCKETS = 2048 };

struct recent_cascades {
    uint64_t flushed_ms[CASCADE_BUCKETS]; /* of the newest such delete, by the hash of its key */
    uint64_t newest_ms;
    uint64_t awaited_ms; /* the oldest for which a request waits; 0: there is none */
    uint64_t settled_ms; /* all up to this time have settled */
};

/* @batch is in the database. */
void recent_cascades_add(struct group_siblings *groups, const struct state_batch *batch);
/* Must a write of @key wait? Then the watch is hurried. */
bool recent_cascades_await(struct recent_cascades *c, struct bytes key);
static inline bool recent_cascades_are_awaited(const struct recent_cascades *c)
{
    return c->awaited_ms != 0;
}
/* Call after the turn of @watch. Returns whether requests that wait should be evaluated again. */
bool recent_cascades_turn(struct change_watch *watch);

#endif
