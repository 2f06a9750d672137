/* Chooses the clean entry to evict next. Pure, and local to this replica.
 *
 * The policy is S3-FIFO: an entry stays for long only if it is used again soon after it was loaded, or loaded
 * again soon after it was evicted. So a scan, or a stream of writes that nobody reads, evicts little of what
 * is in use.
 *
 * The policy knows clean entries only, from evict_add to evict_remove: an entry that becomes dirty is
 * removed, and added again when it is clean; its number of uses is kept meanwhile. The policy uses these
 * fields of an entry: link, evict_hits, evict_queue, hash. */
#ifndef WB_NODE_EVICT_H
#define WB_NODE_EVICT_H

#include <stdint.h>

#include "proto/base/list.h"

struct state_entry;

struct evict; /* private */

enum {
    /* One evict_choose examines at most this many entries, and evicts the last of them even if it was used.
     * Without this limit, a call would stall the event loop when millions of entries have all been used. */
    EVICT_EXAMINED_MAX = 64,
    /* The policy takes at most this much memory for each entry that it holds, in addition to struct evict. */
    EVICT_ENTRY_BYTES_MAX = 8,
};

/* Create an empty policy; never NULL. */
struct evict *evict_create(void);
void evict_destroy(struct evict *v); /* leaves the entries as they are */
/* Add @e, which became clean. It is borrowed until evict_remove. @bytes is its size in memory, which must not
 * change until then. In a new entry evict_hits and evict_queue are 0. */
void evict_add(struct evict *v, struct state_entry *e, uint64_t bytes);
/* Remove @e, which becomes dirty or is freed. Pass the same @bytes as to evict_add. */
void evict_remove(struct evict *v, struct state_entry *e, uint64_t bytes);
/* Choose the entry to evict next; NULL: there is none. The caller must call evict_remove and free the entry
 * at once: the policy may already have recorded its hash, to recognise it if it is loaded again.
 * @bytes_of_entry returns the size that was passed to evict_add. O(1). */
struct state_entry *evict_choose(struct evict *v, uint64_t (*bytes_of_entry)(const struct state_entry *e));
/* Memory of the policy, without the entries. Changes with evict_choose and evict_remove. */
uint64_t evict_bytes(const struct evict *v);
/* Count a use of @e, clean or dirty: a read hit or a write. Do not count what brought it into memory (its
 * first write, or the read that loaded it): that would make every entry look used. */
void evict_touch(struct state_entry *e);

#endif
