/* Keeps the memory that all groups hold for keys below memory_max. Each group evicts clean keys in proportion
 * to what it has of them; those of groups that another node leads count four times, because no client reads
 * them here. Also releases memory that only writes need. */
#include <inttypes.h>
#include <malloc.h>

#include "node/process/node_internal.h"

/* One turn evicts at most this much, which takes several milliseconds. */
enum { EVICT_BYTES_MAX = 1024 * 1024, FOLLOWED_WEIGHT = 4 };
/* Fewer writes are not worth a snapshot. */
enum { RELEASE_WRITES_MIN = 20000 };
/* Quiet seconds until the logs are cut, and until free pages are returned. The latter happens twice, because
 * a log is freed only when its snapshot is on the disk, which may be slow. */
enum { COMPACT_AFTER_S = 5, RETURN_AFTER_S = 7, RETURN_AGAIN_AFTER_S = 30 };
/* Eviction visits all groups. It frees this part of memory_max more, so that few turns need it. */
enum { SPARE_DIVISOR = 1024, SPARE_BYTES_MAX = 64 * 1024 };

uint64_t node_memory(const struct node *n)
{
    return n->host.memory;
}

static uint64_t eviction_weight(const struct node_group *g)
{
    struct group_info info;
    group_info(g->group, 0, &info);
    return info.clean_bytes * (info.leader_ready ? 1 : FOLLOWED_WEIGHT);
}

bool node_evict(struct node *n)
{
    uint64_t held = node_memory(n), max = n->config->limits.memory_max;
    if (held <= max) {
        return false;
    }
    uint64_t spare = max / SPARE_DIVISOR < SPARE_BYTES_MAX ? max / SPARE_DIVISOR : SPARE_BYTES_MAX;
    uint64_t over = held - max + spare;
    uint64_t bytes = over < EVICT_BYTES_MAX ? over : EVICT_BYTES_MAX;
    uint64_t weights = 0;
    for (uint32_t i = 0; i < n->config->groups; i++) {
        weights += eviction_weight(&n->groups[i]);
    }
    if (weights == 0) {
        return false; /* the rest is dirty, and has a limit of its own */
    }
    for (uint32_t i = 0; i < n->config->groups; i++) {
        uint64_t weight = eviction_weight(&n->groups[i]);
        if (weight > 0) {
            group_evict(n->groups[i].group, (uint64_t)((double)bytes * (double)weight / (double)weights) + 1);
        }
    }
    return over > bytes;
}

void node_release_memory(struct node *n, uint64_t now_ms)
{
    struct node_quiet *q = &n->quiet;
    if (now_ms < q->check_ms) {
        return;
    }
    q->check_ms = now_ms + 1000;
    uint64_t writes = 0, pinned = 0;
    for (uint32_t i = 0; i < n->config->groups; i++) {
        const struct state *s = group_state(n->groups[i].group);
        struct group_info info;
        group_info(n->groups[i].group, 0, &info);
        writes += info.writes_applied;
        pinned += state_unflushed_entries(s) + s->retained;
    }
    q->seconds = pinned == 0 && writes == q->writes ? q->seconds + 1 : 0;
    q->writes = writes;
    if (q->seconds == COMPACT_AFTER_S && writes - q->writes_released >= RELEASE_WRITES_MIN) {
        q->writes_released = writes;
        for (uint32_t i = 0; i < n->config->groups; i++) {
            replica_compact(node_group_replica(&n->groups[i]));
        }
    }
    if (writes > 0 && writes == q->writes_released &&
        (q->seconds == RETURN_AFTER_S || q->seconds == RETURN_AGAIN_AFTER_S)) {
        malloc_trim(0); /* free() returns only the end of the heap */
    }
}
