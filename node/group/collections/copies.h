/* The copies of mapped collections (docs/guides/collections.md). Only the rows of a collection's members are
 * replicated and flushed. A copy is local to one replica and can be dropped at any time: it is the table's
 * rows, with the unflushed ones laid over them. Pure.
 *
 * - Every command on a collection needs its copy, and only a leader answers from one.
 * - A leader's copy has the newest proposed members. A reader waits until their log entry has applied.
 * - Copies end with leadership, a rewind, a change of their mapping, and when any row of their table may have
 *   changed.
 * - A follower has a copy only if it is about to become leader. That copy follows the applied log. */
#ifndef WB_NODE_COPIES_H
#define WB_NODE_COPIES_H

#include "node/group/collections/member_rows.h"
#include "node/group/database/loads.h"
#include "node/group/requests/write_set.h"

enum copy_state {
    COPY_PAGING,   /* the dirty rows are being gathered, and then the pages of the table are read */
    COPY_PATCHING, /* the unflushed rows are being laid over them */
    COPY_READY,
    COPY_TOO_LARGE, /* remembered for a while, so that not every command loads it again */
};

/* What a copy has until it is ready. */
struct copy_load {
    struct write_set patch; /* the rows that were dirty when the load began, or have applied since */
    uint64_t steps_left;    /* of the walk that gathers the dirty rows */
    uint32_t patched;       /* how many of them are in the copy */
    struct buf after;       /* where the next page begins */
    uint32_t pages, attempts;
    struct copy **slot; /* the pointer to the copy in its query, which is cleared if it is dropped; or NULL */
};

struct copy {
    struct hash_link in_table;
    /* COPY_READY, COPY_TOO_LARGE: in copies.ready. Else in a list of struct copy_loads, or in none. */
    struct list link;
    struct list all; /* in copies.all, or in copies.dropped */
    const struct map *map;
    enum copy_state state;
    struct value *value; /* a reference; NULL: no members */
    uint64_t version;    /* rises with each change of any copy */
    uint64_t seq;        /* proposals up to this one may have rows of the collection */
    /* If a follower has begun the load: the database's last batch at the first page, and UINT64_MAX until
     * then. The follower may apply the writes of such a batch only later, over what others have made of its
     * rows. */
    uint64_t ahead_batch;
    uint32_t stale; /* about how many notified rows wait for their correction */
    uint64_t used_ms;
    uint64_t bytes;
    struct copy_load *load; /* owned; NULL once it is ready */
    /* If the open log entry has rows of the collection: the value without them, in case it is refused. */
    struct list changed; /* in copies.changed, or empty */
    struct value *before;
    bool before_known;
    struct bytes key;
    uint8_t key_data[];
};

struct copies {
    struct loads *loads; /* requests wait for a copy as for any key */
    uint64_t hash_seed;
    uint64_t bytes_max;  /* of one set or sorted set */
    uint32_t flat_bytes; /* a larger set or sorted set is a tree */
    uint64_t last_version;
    struct hash_table by_key;
    struct list all;
    struct list ready;           /* the least recently used first */
    struct list changed;         /* by the open log entry */
    struct list dropped;         /* their values are being freed */
    uint64_t bytes, ready_bytes; /* of all copies; of those that are not being loaded */
};

/* @bytes_max and @flat_bytes: 0 for the default. */
void copies_init(
    struct copies *cs, struct loads *loads, uint64_t hash_seed, uint64_t bytes_max, uint32_t flat_bytes);
void copies_deinit(struct copies *cs);
/* Free a part of the dropped copies. True: more is left. */
bool copies_free_dropped(struct copies *cs);

struct copy *copies_find(const struct copies *cs, struct bytes key);
/* The copy of the collection that has the row @key, or NULL. Sets *@member, which borrows from @key. */
struct copy *copies_find_of_row(
    const struct copies *cs, const struct maps *maps, struct bytes key, struct bytes *member);
/* Add an empty copy in COPY_PAGING. */
struct copy *copies_add(struct copies *cs, const struct map *map, struct bytes key);
/* End the load of @c in @state: COPY_READY or COPY_TOO_LARGE. */
void copy_end_load(struct copies *cs, struct copy *c, enum copy_state state, uint64_t now_ms);
void copy_touch(struct copies *cs, struct copy *c, uint64_t now_ms);
/* Drop @c, or all copies. If requests wait for one, it is loaded again. */
void copy_drop(struct copies *cs, struct copy *c);
void copies_drop_all(struct copies *cs);
/* The mappings are about to become @maps. Only ready copies whose mapping stays as it is are kept. */
void copies_remap(struct copies *cs, const struct maps *maps);
/* Drop the least recently used copy, if it was not used after @used_ms. Returns the freed bytes. */
uint64_t copies_evict_one(struct copies *cs, uint64_t used_ms);

/* Give the collection @value (may be NULL) of @map the form that fits its size. Takes over the reference. */
struct value *copies_shape(const struct copies *cs, const struct map *map, struct value *value);
/* May a command turn the collection @old of @map into @value? Both may be NULL. */
bool copies_has_room(
    const struct copies *cs, const struct map *map, const struct value *old, const struct value *value);
/* May @value (may be NULL) be a copy of a collection of @map? */
bool copies_fit(const struct copies *cs, const struct map *map, const struct value *value);
/* What clients are told about a collection of @map that exceeds its limit. */
const char *copies_limit_text(const struct map *map);
/* Give the @n different @members of @c their texts (member_rows.h). */
void copy_put(struct copies *cs, struct copy *c, const struct field *members, uint32_t n);
/* A write of the row @key has applied; its @value (may be NULL) is borrowed. @proposed_here: by this leader,
 * which has already changed the copy if that is ready. */
void copies_on_row_applied(struct copies *cs, const struct maps *maps, struct bytes key, struct value *value,
    uint8_t type, bool proposed_here);

/* A transaction has put rows into the open proposal @seq that turn @c into @value, whose reference is taken
 * over. */
void copy_on_written(struct copies *cs, struct copy *c, struct value *value, uint64_t seq);
/* The log has accepted or refused the open proposal. */
void copies_on_proposed(struct copies *cs);
void copies_on_refused(struct copies *cs);

#endif
