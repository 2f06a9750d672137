/* The memory of one key. Most keys are clean, so an entry has only what a clean key needs, in one allocation:
 *
 *     struct state_entry | key | entry_expiry, if it expires | a small value, or entry_outside
 *
 * The layout is tight: a 16-byte key with a 100-byte value has 168 bytes, in the pool for that size. A dirty
 * or retained key also has a state_pin, which is allocated separately.
 *
 * An entry moves when its size changes, or its pool is compacted: keep no pointer to it, or to its key,
 * across a change of the state. A reference to its value stays valid. */
#ifndef WB_NODE_STATE_ENTRY_H
#define WB_NODE_STATE_ENTRY_H

#include <stddef.h>

#include "node/state/pool.h"
#include "node/state/values/value.h"
#include "proto/base/list.h"
#include "proto/key_database.h"
#include "proto/limits.h"

/* A value is stored in its entry's allocation if neither the value nor the key is longer than this. */
enum { STATE_INSIDE_BYTES_MAX = 256 };
/* A walk over a list prefetches the entry that is this many steps ahead. */
enum { STATE_AHEAD = 8 };

/* One key's place in the queue or in a batch. */
struct dirty_place {
    struct list link;        /* in state.flush.queue or state_batch.places */
    uint64_t first_dirty;    /* index of its oldest write that PostgreSQL lacks; 0: not in a list */
    uint64_t dirty_stamp_ms; /* log timestamp of that write */
};

/* The extra fields of a dirty or retained entry. Only such entries have a pin, and they cannot be evicted.
 * Unlike entries, pins never move in memory. */
struct state_pin {
    struct pool_mark mark;
    /* An unflushed write has found the key absent while it had no mapping. That says nothing about the table
     * of a mapping that the leader did not know yet. */
    bool created;
    bool counted;     /* with `created`: all its writes were increments, so its numbers are their sums */
    bool spans_slots; /* an unflushed write may be tied to keys of other slots */
    bool had_no_row;  /* local, and only a hint: with `created`, no older row awaits its delete */
    struct state_entry *entry;
    struct dirty_place queued;
    struct state_quarantine *quarantine; /* owned; NULL: not in quarantine */
    struct state_aside *aside;           /* owned; see state_aside.h */
    struct state_row *row;               /* owned; see state_rows.h */
    struct retained_batch *flushed;      /* the newest batch in the database that wrote it, if remembered */
    struct state_batch *batch;           /* the batch in flight that has the key; NULL: none */
    /* The addresses of the pin and the entry that were queued STATE_AHEAD steps after this one; 0: none. They
     * are only prefetched, never dereferenced, because they may be out of date. */
    uintptr_t pin_ahead, entry_ahead;
    struct dirty_place batched;
    struct list retained; /* in flushed->places */
};

enum { KEY_LEN_BITS = 11, MAPS_EPOCH_BITS = 11, DOUBT_EPOCH_BITS = 2 };
_Static_assert(LIMIT_KEY_BYTES < 1 << KEY_LEN_BITS, "key_len holds every length");

enum {
    ABSENCE_HIDDEN = 1, /* the row exists, but is marked as deleted */
    ABSENCE_LAPSED = 2, /* likewise, by its expiry */
};

struct state_entry {
    struct pool_mark mark;
    bool pinned : 1;
    bool expires : 1;
    bool has_value : 1; /* false: a tombstone, or absent */
    bool value_inside : 1;
    bool absent : 1;
    /* Only in an absence: the row of a string mapping exists, but its value column is NULL. The entry has
     * that row's entry_expiry, but is not in state.keys.expiring. */
    bool null_row : 1;
    /* local: another program may have changed the row. Set only in retained entries that are not dirty. */
    bool maybe_changed : 1;
    bool tied : 1;            /* queued, and written by a transaction that also wrote other keys */
    bool tied_batched : 1;    /* in a batch, and was tied when the batch began */
    bool loaded : 1;          /* local: its value came from the database, not from the log */
    bool mapped : 1;          /* its key belongs to a mapping */
    bool unlisted : 1;        /* it is an inner key, or its mapping leaves its keys out of listings */
    unsigned evict_hits : 2;  /* private to evict.c */
    unsigned evict_queue : 2; /* private to evict.c */
    uint32_t hash;
    union {
        struct state_pin *pin; /* if `pinned`; owned */
        struct list link;      /* unless `pinned`: in a queue of evict.c, or in state.keys.absent */
    };
    uint64_t version;                   /* 0 when absent */
    struct state_entry *next_in_bucket; /* private to state_table.c */
    unsigned key_len : KEY_LEN_BITS;
    unsigned maps_epoch : MAPS_EPOCH_BITS; /* local: state.maps_epoch when `mapped` and `unlisted` were set */
    /* local: state.doubt_epoch when the entry was last written or loaded */
    unsigned doubt_epoch : DOUBT_EPOCH_BITS;
    uint8_t type; /* enum value_type; in an absence, ABSENCE_* or 0 */
    uint8_t key[];
};

/* ---- The parts behind the key; for node/state only. They reuse the same bytes, hence may_alias. ---- */

struct __attribute__((packed, may_alias)) entry_expiry {
    uint64_t at_ms;
    uint32_t place; /* its index in state.keys.expiring */
};

struct __attribute__((packed, may_alias)) entry_outside {
    struct value *value;
    /* A copy of value->len. Walks need the length of every entry, and reading it from the value would cost a
     * cache miss. Also, state_assign needs the old length after value_splice has changed a value in place. */
    uint32_t len;
};

/* No entry is larger than one with the longest key, an expiry and a value outside. */
enum {
    STATE_ENTRY_BYTES_MAX = sizeof(struct state_entry) + LIMIT_KEY_BYTES + sizeof(struct entry_expiry) +
                            sizeof(struct entry_outside),
    STATE_ENTRY_SIZES = STATE_ENTRY_BYTES_MAX / POOL_ALIGN + 1,
};

static inline size_t entry_expiry_offset(size_t key_len)
{
    return (offsetof(struct state_entry, key) + key_len + VALUE_ALIGN - 1) / VALUE_ALIGN * VALUE_ALIGN;
}
static inline size_t entry_value_offset(size_t key_len, bool expires)
{
    return entry_expiry_offset(key_len) + (expires ? sizeof(struct entry_expiry) : 0);
}
static inline struct entry_expiry *entry_expiry_part(const struct state_entry *e)
{
    return (struct entry_expiry *)((uintptr_t)e + entry_expiry_offset(e->key_len));
}
static inline void *entry_value_part(const struct state_entry *e)
{
    return (void *)((uintptr_t)e + entry_value_offset(e->key_len, e->expires));
}

/* ---- Content ---- */

static inline struct bytes state_entry_key(const struct state_entry *e)
{
    return bytes_of(e->key, e->key_len);
}
static inline unsigned state_entry_database(const struct state_entry *e)
{
    return key_database(state_entry_key(e));
}
static inline bool state_entry_present(const struct state_entry *e)
{
    return e != NULL && e->has_value;
}
/* The value of @e, borrowed. NULL: @e is a tombstone or an absence. */
static inline struct value *state_entry_value(const struct state_entry *e)
{
    if (!e->has_value) {
        return NULL;
    }
    void *part = entry_value_part(e);
    return e->value_inside ? part : ((struct entry_outside *)part)->value;
}
/* The length of the value of @e; 0 if it has none. */
static inline uint32_t state_entry_value_len(const struct state_entry *e)
{
    if (!e->has_value) {
        return 0;
    }
    void *part = entry_value_part(e);
    return e->value_inside ? ((struct value *)part)->len : ((struct entry_outside *)part)->len;
}
/* Is @e the head of a large value (values/large_value.h)? */
static inline bool state_entry_is_head(const struct state_entry *e)
{
    return e->has_value && value_type_is_large(e->type);
}
/* When @e expires; 0: never. */
static inline uint64_t state_entry_expires_at_ms(const struct state_entry *e)
{
    return e->expires ? entry_expiry_part(e)->at_ms : 0;
}
/* Likewise, but also for a `null_row`. */
static inline uint64_t state_entry_row_expires_at_ms(const struct state_entry *e)
{
    return e->expires || e->null_row ? entry_expiry_part(e)->at_ms : 0;
}
static inline bool state_entry_expired(const struct state_entry *e, uint64_t stamp_ms)
{
    return e->expires && entry_expiry_part(e)->at_ms <= stamp_ms;
}

/* ---- Dirty and retained entries ---- */

/* The pin of @e; all zero if it has none. */
static inline const struct state_pin *state_entry_pin(const struct state_entry *e)
{
    static const struct state_pin none;
    return e->pinned ? e->pin : &none;
}
static inline bool state_entry_queued(const struct state_entry *e)
{
    return e->pinned && e->pin->queued.first_dirty != 0;
}
static inline struct state_batch *state_entry_batch(const struct state_entry *e)
{
    return e->pinned ? e->pin->batch : NULL;
}
static inline struct state_quarantine *state_entry_quarantine(const struct state_entry *e)
{
    return e->pinned ? e->pin->quarantine : NULL;
}
static inline struct state_aside *state_entry_aside(const struct state_entry *e)
{
    return e->pinned ? e->pin->aside : NULL;
}
static inline struct retained_batch *state_entry_flushed(const struct state_entry *e)
{
    return e->pinned ? e->pin->flushed : NULL;
}
/* The state_row of @e, or NULL. Every read calls this. `mapped` is tested first, so that unmapped keys do not
 * pay the cache miss of their pin. */
static inline struct state_row *state_entry_row(const struct state_entry *e)
{
    return e->mapped && e->pinned ? e->pin->row : NULL;
}
static inline bool state_entry_dirty(const struct state_entry *e)
{
    return state_entry_queued(e) || state_entry_batch(e) != NULL || state_entry_quarantine(e) != NULL ||
           state_entry_aside(e) != NULL;
}
/* May the entry be dropped from memory at any time? */
static inline bool state_entry_evictable(const struct state_entry *e)
{
    return !state_entry_dirty(e) && state_entry_flushed(e) == NULL;
}

/* The entry of a link in state.flush.queue, in state_batch.places, and in retained_batch.places. */
static inline struct state_entry *state_queue_entry(struct list *link)
{
    return list_entry(link, struct state_pin, queued.link)->entry;
}
static inline struct state_entry *state_batch_entry(struct list *link)
{
    return list_entry(link, struct state_pin, batched.link)->entry;
}
static inline struct state_entry *state_retained_entry(struct list *link)
{
    return list_entry(link, struct state_pin, retained)->entry;
}

/* Prefetch the @len bytes at @address, which need not be valid. */
static inline void state_prefetch(uintptr_t address, size_t len)
{
    enum { LINE_BYTES = 64 };
    for (size_t at = 0; at < len - 1; at += LINE_BYTES) {
        __builtin_prefetch((const void *)(address + at));
    }
    __builtin_prefetch((const void *)(address + len - 1));
    __asm__ volatile(""); /* else GCC drops calls of functions that only prefetch, as having no effect */
}
/* How many bytes of an entry are prefetched. HEAD: through the value's header, with a typical key. WHOLE:
 * through a value of typical size. */
enum { STATE_FETCH_HEAD_BYTES = 80, STATE_FETCH_WHOLE_BYTES = 168 };
/* A walk over the queue, a batch or retained keys jumps through memory, and would stall on a cache miss at
 * every entry. Call this at each entry @e to prefetch the entry that comes some steps later. */
static inline void state_entry_fetch_ahead(const struct state_entry *e)
{
    state_prefetch(e->pin->pin_ahead, sizeof *e->pin);
    state_prefetch(e->pin->entry_ahead, STATE_FETCH_HEAD_BYTES);
}

#endif
