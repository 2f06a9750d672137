#include "node/group/requests/added_keys.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/requests/queue/request_queue.h"
#include "proto/base/alloc.h"
#include "proto/base/arena.h"
#include "proto/base/hash_table.h"

/* The limit is for all requests of a group together: a short script can compute megabytes of keys. */
enum { ADDED_KEYS_BYTES_MAX = 32 * 1024 * 1024, ADDED_KEY_OVERHEAD_BYTES = 64 };

struct added_place {
    struct hash_link link;
    uint32_t at; /* in the request's keys */
};

/* The request's `keys` and `blind` point to these arrays. The given keys come first, and are sorted. */
struct added_keys {
    struct bytes *keys;
    bool *blind;
    uint32_t cap;
    size_t bytes; /* this request's part of the group's total */
    struct arena arena;
    struct hash_table places; /* of the keys that were added */
    /* what the request was submitted with */
    const struct bytes *given_keys;
    const bool *given_blind;
    uint32_t given_n;
};

static uint64_t added_key_hash(const struct group_request *r, struct bytes key)
{
    return bytes_hash(key, r->progress.queue->context->config.hash_seed);
}

/* Return the index of @key in the keys of @r, or r->n. */
static uint32_t find_key_index(const struct group_request *r, struct bytes key)
{
    const struct added_keys *a = r->progress.added;
    uint32_t from = 0, to = a != NULL ? a->given_n : r->n;
    while (from < to) {
        uint32_t middle = (from + to) / 2;
        int order = bytes_compare(key, r->keys[middle]);
        if (order == 0) {
            return middle;
        }
        if (order < 0) {
            to = middle;
        } else {
            from = middle + 1;
        }
    }
    struct hash_link *link = a != NULL ? hash_table_first(&a->places, added_key_hash(r, key)) : NULL;
    for (; link != NULL; link = hash_table_next(link)) {
        uint32_t at = list_entry(link, struct added_place, link)->at;
        if (bytes_equal(key, r->keys[at])) {
            return at;
        }
    }
    return r->n;
}

/* Give @r arrays of keys that can be changed, with room for one more. */
static struct added_keys *make_room_for_key(struct group_request *r)
{
    struct added_keys *a = r->progress.added;
    if (a == NULL) {
        a = r->progress.added = xmalloc(sizeof *a);
        *a = (struct added_keys){.given_keys = r->keys, .given_blind = r->transaction.blind, .given_n = r->n};
        arena_init(&a->arena);
    }
    if (r->n >= a->cap) {
        a->cap = 2 * r->n + 2;
        a->keys = memcpy(arena_alloc(&a->arena, a->cap * sizeof *a->keys), r->keys, r->n * sizeof *a->keys);
        a->blind = arena_alloc(&a->arena, a->cap * sizeof *a->blind);
        for (uint32_t i = 0; i < r->n; i++) {
            a->blind[i] = r->transaction.blind != NULL && r->transaction.blind[i];
        }
        r->keys = a->keys;
        r->transaction.blind = a->blind;
    }
    return a;
}

static bool append_request_key(struct group_request *r, struct bytes key, size_t *group_bytes)
{
    size_t bytes = key.len + ADDED_KEY_OVERHEAD_BYTES;
    if (r->n == LIMIT_TRANSACTION_KEYS || *group_bytes + bytes > ADDED_KEYS_BYTES_MAX) {
        return false;
    }
    struct added_keys *a = make_room_for_key(r);
    struct added_place *place = arena_alloc(&a->arena, sizeof *place + key.len);
    place->at = r->n;
    hash_table_insert(&a->places, &place->link, added_key_hash(r, key));
    a->keys[r->n] = bytes_of(memcpy(place + 1, key.data, key.len), key.len);
    a->blind[r->n] = true;
    a->bytes += bytes;
    *group_bytes += bytes;
    r->n++;
    return true;
}

enum added_key added_keys_use(
    struct group_request *r, struct bytes key, bool blind, size_t *group_bytes, uint32_t *at)
{
    *at = find_key_index(r, key);
    bool found = *at < r->n;
    if (!found && !append_request_key(r, key, group_bytes)) {
        return ADDED_KEY_REFUSED;
    }
    bool was_blind = r->transaction.blind != NULL && r->transaction.blind[*at];
    if (found && (blind || !was_blind)) {
        return ADDED_KEY_KNOWN;
    }
    make_room_for_key(r)->blind[*at] = blind;
    return ADDED_KEY_NEW;
}

void added_keys_drop(struct group_request *r, size_t *group_bytes)
{
    struct added_keys *a = r->progress.added;
    if (a != NULL) {
        r->keys = a->given_keys;
        r->transaction.blind = a->given_blind;
        r->n = a->given_n;
        r->progress.added = NULL;
        *group_bytes -= a->bytes;
        hash_table_deinit(&a->places);
        arena_deinit(&a->arena);
        free(a);
    }
}
