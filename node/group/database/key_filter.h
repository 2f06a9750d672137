/* The key filter tells which keys table wb.entry certainly lacks, so that a new key needs no load. All groups
 * of a node share one filter, which key_scan.h builds. Pure.
 *
 * The rule: while the filter covers a group, each row of that group has its key in the filter, or an entry in
 * the group's state. So a key is added
 *   - when the scan finds its row;
 *   - when its entry leaves the state, unless the entry was a delete that has been flushed;
 *   - when the watch or an operator names it.
 * A write adds nothing, so a key that is created and deleted while it is in memory never takes room.
 *
 * The rule fails if rows appear in any other way. Therefore the filter needs `sole_writer` or the watch, and
 * stops covering a group after a restored snapshot, a rewind, a change of the mappings, and changes that the
 * watch has missed. */
#ifndef WB_NODE_KEY_FILTER_H
#define WB_NODE_KEY_FILTER_H

#include "node/group/database/bloom.h"
#include "proto/limits.h"

struct key_filter {
    struct bloom keys;
    struct bloom next_keys;         /* of the scan under way */
    bool covers[LIMIT_GROUPS];      /* the rule holds for `keys` */
    bool next_covers[LIMIT_GROUPS]; /* the rule holds for `next_keys`, as far as the scan has come */
    /* The node watches, and wb.entry had its trigger at the last answer: other programs are expected to write
     * there, whatever `sole_writer` says. */
    bool watched;
    /* The lease: see key_lease.h. */
    uint64_t lease_until_ms;
    bool wanted;        /* the filter lacked a key since the last turn, so the lease should be renewed */
    bool database_away; /* no lease can be had */
};

static inline void key_filter_add(struct key_filter *f, struct bytes key)
{
    bloom_add(&f->keys, key);
    bloom_add(&f->next_keys, key);
}

static inline void key_filter_uncover(struct key_filter *f, uint32_t group)
{
    f->covers[group] = f->next_covers[group] = false;
}

static inline uint64_t key_filter_bytes(const struct key_filter *f)
{
    return f->keys.bytes + f->next_keys.bytes;
}

#endif
