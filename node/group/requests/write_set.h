/* The writes of a transaction, in the order in which their keys were first written. A later write of a key
 * replaces the earlier one, unless that is pinned. Pure. */
#ifndef WB_NODE_WRITE_SET_H
#define WB_NODE_WRITE_SET_H

#include "node/state/values/value.h"
#include "proto/base/arena.h"

enum { WRITE_SET_FEW = 8 }; /* up to this many writes need no allocation and no hash table */

struct transaction_write {
    struct bytes key;    /* borrowed from the request; that of an event or a member is in write_set.arena */
    struct value *value; /* a reference; NULL: deleted */
    uint8_t type;
    bool partial;      /* its last command changed a part of the value */
    bool put;          /* a command gave the key a value, even if a later one deleted it */
    bool made;         /* its first command made a mapped row of a key that was known not to exist */
    bool revives;      /* a command brought back a row that was marked as deleted */
    bool pinned;       /* no later write replaces it: a client gets its version, or a soft delete follows */
    bool blind;        /* see state_row.blind */
    bool counted;      /* see state_pin.counted */
    bool revived_copy; /* see state_row.revived; set just before the write is logged */
    bool null_row;     /* only in what a draft has read: see transaction_value */
    bool is_copy;      /* likewise: the draft has built on the copy, without reading the key */
    uint8_t row_state; /* likewise: see transaction_row_state */
    struct bytes sums; /* what it adds to counters (proto/maps/sums.h); in write_set.arena */
    struct bytes own_value; /* before revived_row_complete has changed it, or empty; in write_set.arena */
    uint64_t expires_at_ms;
    uint64_t changed_columns; /* of a mapped row: CHANGED_* and field bits (proto/maps/maps.h) */
    uint64_t omitted;         /* see row_write.omitted; the key's later writes inherit it */
    uint32_t work;            /* only in transaction.views */
    uint32_t next;            /* in its bucket: index + 1; 0: none */
};

/* It points into itself, so it must not be moved. */
struct write_set {
    struct transaction_write *all; /* `few`, or in `arena` */
    uint32_t n, cap;
    uint64_t value_bytes;
    uint32_t *buckets; /* `cap` of them in `arena`: index + 1; NULL while there are few writes */
    uint64_t hash_seed;
    struct arena arena;
    struct arena_room room;
    struct transaction_write few[WRITE_SET_FEW];
};

void write_set_init(struct write_set *s, uint64_t hash_seed);
void write_set_deinit(struct write_set *s);
void write_set_destroy(struct write_set *s); /* also frees @s, which may be NULL */
/* Remove all writes. */
void write_set_clear(struct write_set *s);
/* Remove the deletes for which @unwanted returns true. Do not call write_set_put or write_set_find
 * afterwards. */
void write_set_remove_if(
    struct write_set *s, bool (*unwanted)(void *data, const struct transaction_write *w), void *data);
/* The newest write of @key, or NULL. */
struct transaction_write *write_set_find(const struct write_set *s, struct bytes key);
/* A copy of @key that lasts as long as the writes. */
struct bytes write_set_copy_key(struct write_set *s, struct bytes key);
/* Takes over the reference to @value. The result is valid until the next call. */
struct transaction_write *write_set_put(
    struct write_set *s, struct bytes key, struct value *value, uint8_t type, uint64_t expires_at_ms);
/* Give @w another value, like write_set_put. */
void write_set_replace(struct write_set *s, struct transaction_write *w, struct value *value, uint8_t type);

#endif
