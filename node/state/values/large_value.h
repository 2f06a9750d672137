/* How a *large value* is stored: a hash, a set, a sorted set or a list above LIMIT_VALUE_BYTES. It consists
 * of ordinary keys of one slot (proto/inner_key.h), so a write logs and flushes only those that it changes:
 *
 *   head      the value's own key. It has the expiry, and names the buckets. Each change writes it.
 *   buckets   inner keys with a few members each, as a flat value of the same type. An empty one is absent.
 *   anchor    an inner key that names the head's key. A blind SET or DEL writes only the head; the anchor
 *             then leads the sweep to the buckets that were left behind.
 *
 * A bucket has the members of a range of keys in the value's tree (value_form.h). The buckets of a list are
 * its stretches. Other types use linear hashing (Litwin, 1980) on member_name_hash. The number 1 stands for
 * all hashes, and the halves of the number k have the numbers 2k and 2k + 1. A value with n buckets has the
 * numbers from n up to 2n, and grows by splitting the first.
 *
 * A split deletes the old bucket instead of rewriting it, and buckets are never merged.
 *
 * The invariant: a value is *whole*. One head has its id, and the buckets that this head names have exactly
 * its count of members, its bytes and its checksum. In the database, a cut batch may leave these behind for a
 * moment, but takes away no member that still exists (state_large.h). Pure. */
#ifndef WB_NODE_LARGE_VALUE_H
#define WB_NODE_LARGE_VALUE_H

#include "node/state/values/value_form.h"

/* The numbers of buckets are below this. */
enum { LARGE_BUCKETS_MAX = 1 << 28 };

struct large_head {
    uint8_t type; /* VALUE_HASH to VALUE_LIST */
    struct large_id id;
    uint64_t serial;     /* not 0; different for each content that the id has had */
    uint32_t first, end; /* the numbers of its buckets */
    uint32_t members;
    uint64_t flat_bytes;
    uint32_t checksum; /* see large_buckets_checksum; not stored if `is_old` */
    bool is_old;       /* it has the form of level 6, where a value could be left incomplete */
};

/* Decode @value, whose @type is that of a head. False: the cache cannot have written it. */
bool large_head_decode(uint8_t type, const struct value *value, struct large_head *out);
/* The caller gets a reference. */
struct value *large_head_encode(const struct large_head *head);
/* Is @tree (may be NULL) the whole value of @head? */
bool large_head_has_tree(const struct large_head *head, const struct value *tree);
/* The length in the flat form of the value that @value (may be NULL) of any @type is, or is the head of. */
uint64_t large_flat_bytes(uint8_t type, const struct value *value);
/* Set the `first` and `end` of @head to the stretches of the tree @list. False: they have drifted out of the
 * numbers of buckets, or are mostly empty; then the list must be built anew. */
bool large_head_span_list(struct large_head *head, const struct value *list);

/* The number of the bucket that has the tree's key @key. */
uint32_t large_bucket_of(const struct large_head *head, double key);
/* The lowest key of the bucket @number, and that of the next bucket. */
double large_bucket_start(const struct large_head *head, uint32_t number);
double large_bucket_end(const struct large_head *head, uint32_t number);
/* Add the members of the @bucket with @number to @tree. A second call changes nothing. */
void large_bucket_add_to(
    const struct large_head *head, uint32_t number, const struct value *bucket, struct value *tree);
/* Does @tree have a member in the bucket @number? */
bool large_bucket_has_members(const struct large_head *head, uint32_t number, const struct value *tree);
/* The sum of a hash of each member that @tree has in the buckets from @first to @end. Heads store it, so the
 * function must never change. */
uint32_t large_buckets_checksum(
    const struct large_head *head, uint32_t first, uint32_t end, const struct value *tree);
/* About the length of what large_bucket_create would return. */
uint64_t large_bucket_bytes(const struct large_head *head, uint32_t number, const struct value *tree);
/* Create the bucket @number from the members of @tree. NULL: it has none. */
struct value *large_bucket_create(const struct large_head *head, uint32_t number, const struct value *tree);

/* The buckets from `first` to `end` may exist, and the key `owner` may have their head. The anchor of a
 * staged value that has no head yet names itself. */
struct large_anchor {
    uint32_t first, end;
    struct bytes owner;
};

/* The anchor for @head in the key @owner. It stays the same through many changes of the head. */
struct large_anchor large_anchor_of(const struct large_head *head, struct bytes owner);
/* The result is a string, to which the caller gets a reference. */
struct value *large_anchor_encode(struct large_anchor anchor);
/* *@out borrows from @encoded. False: the cache cannot have written it. */
bool large_anchor_decode(struct bytes encoded, struct large_anchor *out);

#endif
