/* Keeps the memory that all groups hold for keys below memory_max. Each group evicts in proportion to the
 * bytes of its clean keys. The bytes of a group that another node leads count four times, because clients
 * rarely read them here. A mapped collection that is in use goes last, because it must be loaded again whole.
 *
 * When the node has become idle, it also releases the memory that only writes need, such as the Raft logs. */
#include <inttypes.h>
#include <malloc.h>
#include <unistd.h>

#include "node/process/node_internal.h"
#include "proto/cluster/mode.h"

/* One turn evicts at most this much, which takes several milliseconds. */
enum { EVICT_BYTES_MAX = 1024 * 1024, FOLLOWED_WEIGHT = 4 };
/* Releasing the logs takes a snapshot of each group, which is not worthwhile after fewer writes than this. */
enum { RELEASE_WRITES_MIN = 20000 };
/* Idle seconds until the logs are compacted, and until free pages are returned to the system. Pages are
 * returned twice, because a log is freed only when its snapshot is on disk, and the disk may be slow. */
enum { COMPACT_AFTER_S = 5, RETURN_AFTER_S = 7, RETURN_AGAIN_AFTER_S = 30 };
enum { LIST_SETTLES_MS = 15 * 1000 };
/* An eviction visits all groups, so it should not run in every turn. It therefore frees a little more than
 * needed: memory_max / SPARE_DIVISOR, but at most SPARE_BYTES_MAX. */
enum { SPARE_DIVISOR = 1024, SPARE_BYTES_MAX = 64 * 1024 };

uint64_t node_memory(const struct node *n)
{
    return n->host.memory + key_filter_bytes(&n->host.siblings.filter);
}

/* Free @bytes, of which each group gets a share by the size of its clean entries and collections. Returns the
 * size of all clean entries before. */
static uint64_t evict_in_shares(struct node *n, uint64_t bytes)
{
    uint64_t weights[LIMIT_GROUPS], sum = 0, clean_bytes = 0;
    for (uint32_t i = 0; i < n->slot_map.groups; i++) {
        struct group_info info;
        group_info(n->groups[i].group, 0, &info);
        weights[i] = (info.clean_bytes + info.collection_bytes) * (info.leader_ready ? 1 : FOLLOWED_WEIGHT);
        sum += weights[i];
        clean_bytes += info.clean_bytes;
    }
    for (uint32_t i = 0; i < n->slot_map.groups; i++) {
        if (weights[i] > 0) {
            group_evict(n->groups[i].group, (uint64_t)((double)bytes * (double)weights[i] / (double)sum) + 1);
        }
    }
    return clean_bytes;
}

/* Free @bytes of collections that are in use, in the group that has the most. */
static void evict_used_collections(struct node *n, uint64_t bytes)
{
    struct group *largest = NULL;
    uint64_t largest_bytes = 0;
    for (uint32_t i = 0; i < n->slot_map.groups; i++) {
        struct group_info info;
        group_info(n->groups[i].group, 0, &info);
        if (info.collection_bytes > largest_bytes) {
            largest = n->groups[i].group;
            largest_bytes = info.collection_bytes;
        }
    }
    if (largest != NULL) {
        group_evict_collections(largest, bytes);
    }
}

void node_note_long_entry(struct node *n, size_t bytes)
{
    enum { COPIES = 16, RESERVED_MS = 10000 };
    const uint64_t half = n->config->limits.memory_max / 2, now_ms = uv_now(n->loop);
    const uint64_t reserve = COPIES * bytes < half ? COPIES * bytes : half;
    if (bytes > LIMIT_SMALL_TRANSACTION_BYTES &&
        (reserve >= n->reserved_bytes / 2 || now_ms >= n->reserved_until_ms)) {
        n->reserved_bytes = reserve;
        n->reserved_until_ms = now_ms + RESERVED_MS;
    }
}

bool node_evict(struct node *n)
{
    const uint64_t reserved = uv_now(n->loop) < n->reserved_until_ms ? n->reserved_bytes : 0;
    uint64_t held = node_memory(n), max = n->config->limits.memory_max - reserved;
    if (held <= max) {
        return false;
    }
    uint64_t spare = max / SPARE_DIVISOR < SPARE_BYTES_MAX ? max / SPARE_DIVISOR : SPARE_BYTES_MAX;
    uint64_t over = held - max + spare;
    uint64_t bytes = over < EVICT_BYTES_MAX ? over : EVICT_BYTES_MAX;
    if (evict_in_shares(n, bytes) < bytes && node_memory(n) > max + reserved) {
        evict_used_collections(n, bytes);
    }
    /* If nothing was freed, no key is clean; dirty keys have a limit of their own. */
    return over > bytes && node_memory(n) < held;
}

/* A busy node frees its Raft log after each snapshot, and soon needs that memory again. So from some size on,
 * let malloc keep the free end of the heap, and take the buffers of batches from the heap, unless their
 * holes would matter. */
static void keep_large_heap(struct node_quiet *q, uint64_t memory_max)
{
    enum { MIB = 1 << 20, LARGE_BYTES = 64 * MIB, GROWTH_BYTES = 4 * MIB };
    enum { BLOCK_BYTES_MAX = 24 * MIB, KEPT_BYTES_MAX = 256 * MIB };
    uintptr_t end = (uintptr_t)sbrk(0);
    if (q->large_heap_end == 0) {
        q->large_heap_end = end + LARGE_BYTES;
    } else if (end >= q->large_heap_end) {
        q->large_heap_end = UINTPTR_MAX;
        mallopt(M_TOP_PAD, GROWTH_BYTES);
        mallopt(
            M_MMAP_THRESHOLD, (int)(memory_max / 64 < BLOCK_BYTES_MAX ? memory_max / 64 : BLOCK_BYTES_MAX));
        mallopt(M_TRIM_THRESHOLD, KEPT_BYTES_MAX);
    }
}

/* With little memory, malloc must return large blocks at once. Otherwise the holes that a burst of large
 * values leaves in the heap would add to the next snapshot. Setting a threshold also keeps malloc from
 * raising it. */
void node_keep_small_heap(const struct config *config)
{
    if (config->bounds.memory_is_short) {
        mallopt(M_MMAP_THRESHOLD, (int)(4 * config->bounds.log_entry_bytes));
        mallopt(M_TRIM_THRESHOLD, (int)(64 * config->bounds.log_entry_bytes));
        mallopt(M_TOP_PAD, (int)(4 * config->bounds.log_entry_bytes));
    }
}

/* Small values that were evicted for large ones leave holes in the heap, which malloc does not use for the
 * large ones. Return the holes when the process nears its limit, and again whenever it has grown by a
 * twentieth. A node whose memory is steady thus pays nothing. */
static void return_holes(struct node_quiet *q, uint64_t trim_bytes, uint64_t now_ms)
{
    enum { CHECK_MS = 20, GROWTH_DIVISOR = 20 };
    if (trim_bytes == 0 || now_ms < q->holes_check_ms) {
        return;
    }
    q->holes_check_ms = now_ms + CHECK_MS;
    uint64_t bytes = node_resident_bytes();
    if (bytes < q->least_bytes) {
        q->least_bytes = bytes;
    } else if (bytes > trim_bytes && bytes - q->least_bytes > trim_bytes / GROWTH_DIVISOR) {
        malloc_trim(0);
        q->least_bytes = node_resident_bytes();
    }
}

/* When many nodes start or join, each has dozens of handshakes at once, and each handshake has room for two
 * lists of members. Return that memory when the list has stopped changing, and the node is idle. */
static void return_memory_of_greetings(struct node *n, uint64_t now_ms)
{
    struct node_quiet *q = &n->quiet;
    if (cluster_rules(&n->members)->relies_on_reports && q->list_version != n->members.version) {
        q->list_version = n->members.version;
        q->list_trim_ms = now_ms + LIST_SETTLES_MS;
    } else if (q->list_trim_ms != 0 && now_ms >= q->list_trim_ms && q->seconds > 0) {
        q->list_trim_ms = 0;
        malloc_trim(0);
    }
}

/* A burst of writes leaves holes where its dirty keys and its log were. Return them as soon as it has ended
 * and is flushed, and not only when its retention ends. After a short burst that is not worth the pause. */
static void return_memory_of_burst(struct node_quiet *q, uint64_t writes, uint64_t unflushed)
{
    enum { BURST_WRITES_MIN = 250000 };
    if (writes == q->writes && unflushed == 0 && writes - q->writes_trimmed >= BURST_WRITES_MIN) {
        q->writes_trimmed = writes;
        malloc_trim(0);
    }
}

void node_release_memory(struct node *n, uint64_t now_ms)
{
    struct node_quiet *q = &n->quiet;
    return_holes(q, n->config->bounds.trim_bytes, now_ms);
    if (now_ms < q->check_ms) {
        return;
    }
    q->check_ms = now_ms + 1000;
    if (!n->config->bounds.memory_is_short) {
        keep_large_heap(q, n->config->limits.memory_max);
    }
    uint64_t writes = 0, unflushed = 0, retained = 0;
    for (uint32_t i = 0; i < n->slot_map.groups; i++) {
        const struct state *s = group_state(n->groups[i].group);
        struct group_info info;
        group_info(n->groups[i].group, 0, &info);
        writes += info.writes_applied;
        unflushed += state_unflushed_entries(s);
        retained += s->retained.n;
    }
    return_memory_of_burst(q, writes, unflushed);
    if (unflushed + retained == 0 && writes == q->writes) {
        q->seconds++;
    } else {
        q->seconds = 0;
    }
    q->writes = writes;
    return_memory_of_greetings(n, now_ms);
    if (q->seconds == COMPACT_AFTER_S && writes - q->writes_released >= RELEASE_WRITES_MIN) {
        q->writes_released = writes;
        for (uint32_t i = 0; i < n->slot_map.groups; i++) {
            if (node_group_replica(&n->groups[i]) != NULL) {
                replica_compact(node_group_replica(&n->groups[i]));
            }
        }
    }
    if (writes > 0 && writes == q->writes_released &&
        (q->seconds == RETURN_AFTER_S || q->seconds == RETURN_AGAIN_AFTER_S)) {
        malloc_trim(0); /* free() returns only the end of the heap */
    }
}
