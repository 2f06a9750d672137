/* The loaded mapped collections (docs/guides/collections.md). Only the rows of a collection's members are
 * replicated and flushed. A collection is local to one replica and can be dropped at any time: it is the
 * table's rows, with the unflushed ones laid over them. Pure.
 *
 * - Every command on a collection needs it loaded, and only a leader answers from it.
 * - A leader's collection has the newest proposed members. A reader waits until their log entry has applied.
 * - Collections end with leadership, a rewind, a change of their mapping, and when any row of their table may
 *   have changed.
 * - A follower has a collection only if it is about to become leader. That collection follows the applied
 *   log.
 *
 * The tree of a large value (large_trees.h) is a collection, too. It has no mapping, and its key is an inner
 * key of the kind INNER_TREE. */
#ifndef WB_NODE_COLLECTIONS_H
#define WB_NODE_COLLECTIONS_H

#include "node/group/collections/member_rows.h"
#include "node/group/database/loads.h"
#include "node/group/near_limits.h"
#include "node/group/requests/write_set.h"
#include "node/state/values/large_value.h"

enum collection_state {
    COLLECTION_PAGING,   /* the dirty rows are being gathered, and then the pages of the table are read */
    COLLECTION_PATCHING, /* the unflushed rows are being laid over them */
    COLLECTION_READY,
    COLLECTION_TOO_LARGE, /* remembered for a while, so that not every command loads it again */
};

/* What a collection has until it is ready. */
struct collection_load {
    struct write_set patch; /* the rows that were dirty when the load began, or have applied since */
    uint64_t steps_left;    /* of the walk that gathers the dirty rows */
    uint32_t patched;       /* how many of them are in the collection */
    struct buf after;       /* where the next page begins */
    uint32_t pages, attempts;
    uint32_t rows_max;        /* of a page, since the values of one were too large; else 0 */
    struct collection **slot; /* in its query, and cleared if it is dropped; or NULL */
};

struct collection_large {
    struct large_head head;  /* at the time when the collection was added */
    bool is_staged;          /* its buckets are written from its tree, and it has no head yet */
    struct list staged_link; /* in collections.staged, while is_staged */
    bool is_assembled;       /* from stored buckets: it is not a value that this leader has made */
    bool was_written;        /* since the collection was added */
    uint64_t request;        /* if staged: the number of the request that has begun it */
    struct buf owner;        /* the key that had its head last, or is to get it */
};

struct collection {
    struct hash_link in_table;
    /* COLLECTION_READY, COLLECTION_TOO_LARGE: in collections.ready. Else in a list of struct
     * collection_loads, or in none. */
    struct list link;
    struct list all;                /* in collections.all, or in collections.dropped */
    const struct map *map;          /* NULL: it is a large value */
    struct collection_large *large; /* owned; NULL: it is mapped */
    enum collection_state state;
    struct value *value; /* a reference; NULL: no members */
    uint64_t version;    /* rises with each change or load of any collection, so a reload aborts a WATCH */
    uint64_t seq;        /* proposals up to this one may have rows of the collection */
    /* If a follower has begun the load: the database's last batch at the first page, and UINT64_MAX until
     * then. The follower may apply the writes of such a batch only later, over what others have made of its
     * rows. */
    uint64_t ahead_batch;
    uint32_t changed_n;                   /* about how many reported rows wait for their correction */
    int64_t highest_member, highest_text; /* as ids, of all that it has had: for young_id_wait.h */
    uint64_t used_ms;
    uint64_t bytes;
    struct collection_load *load; /* owned; NULL once it is ready */
    /* If the open log entry has rows of the collection: the value without them, in case it is refused. */
    struct list changed; /* in collections.changed, or empty */
    struct value *before;
    bool before_known;
    struct bytes key;
    uint8_t key_data[];
};

struct collections {
    struct loads *loads;             /* requests wait for a collection as for any key */
    struct near_limits *near_limits; /* set by the owner; may be NULL */
    uint64_t hash_seed;
    uint64_t bytes_max;         /* the memory of one hash, set or sorted set */
    uint32_t flat_bytes;        /* a larger mapped collection is a tree */
    uint32_t line_bytes;        /* a larger value without a mapping is a large value */
    uint64_t last_large_number; /* see collections_next_number */
    uint64_t last_version;
    struct hash_table by_key;
    struct list all;
    struct list ready;           /* the least recently used first */
    struct list wanted;          /* large values on which no step works yet */
    struct list staged;          /* of collection_large.staged_link */
    struct list changed;         /* by the open log entry */
    struct list dropped;         /* their values are being freed */
    uint64_t bytes, ready_bytes; /* of all collections; of those that are not being loaded */
};

/* The last three arguments: 0 for the default. */
void collections_init(struct collections *cs, struct loads *loads, uint64_t hash_seed, uint64_t bytes_max,
    uint32_t flat_bytes, uint32_t line_bytes);
void collections_deinit(struct collections *cs);
/* Free a part of the dropped collections. True: more is left. */
bool collections_free_dropped(struct collections *cs);

struct collection *collections_find(const struct collections *cs, struct bytes key);
/* The loaded collection that has the row @key, or NULL. Sets *@member, which borrows from @key. */
struct collection *collections_find_of_row(
    const struct collections *cs, const struct maps *maps, struct bytes key, struct bytes *member);
/* Add an empty collection in COLLECTION_PAGING. */
struct collection *collections_add(struct collections *cs, const struct map *map, struct bytes key);
/* The same for the large value with @head in the key @owner. Takes over the reference to @staged, the tree of
 * a staged value; NULL: the tree is to be assembled. */
struct collection *collections_add_large(
    struct collections *cs, const struct large_head *head, struct bytes owner, struct value *staged);
struct collection *collections_find_large(const struct collections *cs, struct large_id id);
/* The collection that has the whole value of @head, or NULL. */
struct collection *collections_find_tree(const struct collections *cs, const struct large_head *head);
/* No tree is assembled for a larger value. It is more than commands can make, as memory_max may be
 * lowered. */
uint64_t collections_tree_bytes_max(const struct collections *cs);
static inline struct bytes collection_owner(const struct collection *c)
{
    return buf_bytes(&c->large->owner);
}
/* A write of a head to @key has applied. */
void collections_on_head_applied(
    struct collections *cs, struct bytes key, uint8_t type, const struct value *value);
/* A number for the id or the serial of a large value. It rises with each call, and with @stamp_ms. */
uint64_t collections_next_number(struct collections *cs, uint64_t stamp_ms);
/* End the load of @c in @state: COLLECTION_READY or COLLECTION_TOO_LARGE. */
void collection_end_load(
    struct collections *cs, struct collection *c, enum collection_state state, uint64_t now_ms);
void collection_touch(struct collections *cs, struct collection *c, uint64_t now_ms);
/* Drop @c, or all collections. If requests wait for one, it is loaded again. */
void collection_drop(struct collections *cs, struct collection *c);
void collections_drop_all(struct collections *cs);
/* The same, but keep the finished trees of large values: their heads tell whether they still count. */
void collections_drop_copies_of_rows(struct collections *cs);
/* The mappings are about to become @maps. Only ready collections whose mapping stays as it is are kept. */
void collections_remap(struct collections *cs, const struct maps *maps);
/* Drop the least recently used collection, if it was not used after @used_ms. Returns the freed bytes. */
uint64_t collections_evict_one(struct collections *cs, uint64_t used_ms);

/* Give the collection @value (may be NULL) of @map the form that fits its size. Takes over the reference. */
struct value *collections_shape(const struct collections *cs, const struct map *map, struct value *value);
/* May a command turn a hash, a set or a sorted set of @old_bytes in the flat form into @value (may be
 * NULL)? */
bool collections_has_room(const struct collections *cs, uint64_t old_bytes, const struct value *value);
/* May @value (may be NULL) be the value of a mapped collection? */
bool collections_fit(const struct collections *cs, const struct value *value);
/* What clients are told after the number bytes_max. */
extern const char collections_limit_cause[];
/* Give @c the @value, whose reference is taken over, without a log entry. */
void collection_replace(struct collections *cs, struct collection *c, struct value *value);
/* Give the @n different @members of @c their texts (member_rows.h). */
void collection_put(struct collections *cs, struct collection *c, const struct field *members, uint32_t n);
/* A write of the row @key has applied; its @value (may be NULL) is borrowed. @proposed_here: by this leader,
 * which has already changed the collection if that is ready. */
void collections_on_row_applied(struct collections *cs, const struct maps *maps, struct bytes key,
    struct value *value, uint8_t type, bool proposed_here);

/* A transaction has put rows into the open proposal @seq that turn the collection @key into @value, whose
 * reference is taken over. Only a new large value has no collection yet. */
void collections_on_written(
    struct collections *cs, struct bytes key, struct value *value, uint64_t seq, uint64_t now_ms);
/* The log has accepted or refused the open proposal. */
void collections_on_proposed(struct collections *cs);
void collections_on_refused(struct collections *cs);

#endif
