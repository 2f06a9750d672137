/* Keys that a transaction's function finds while it runs. They join the keys of its request, which then
 * waits for their loads like any other. */
#include <stdlib.h>
#include <string.h>

#include "node/group/requests/transaction_internal.h"
#include "proto/base/alloc.h"

/* Of all requests of a group: a short script can make up megabytes of keys. */
enum { ADDED_KEYS_BYTES_MAX = 32 * 1024 * 1024, ADDED_KEY_OVERHEAD_BYTES = 64 };

/* The request's `keys` and `blind` point to these arrays. */
struct added_keys {
    struct bytes *keys;
    bool *blind;
    uint32_t cap;
    size_t bytes; /* as counted in group.added_keys_bytes */
    struct arena arena;
    /* as submitted */
    const struct bytes *given_keys;
    const bool *given_blind;
    uint32_t given_n;
};

/* Return the index of @key in the sorted keys of @r, or where it belongs. */
static uint32_t find_key_index(const struct group_request *r, struct bytes key, bool *found)
{
    uint32_t from = 0, to = r->n;
    *found = false;
    while (from < to) {
        uint32_t middle = (from + to) / 2;
        int order = bytes_compare(key, r->keys[middle]);
        if (order == 0) {
            *found = true;
            return middle;
        }
        if (order < 0) {
            to = middle;
        } else {
            from = middle + 1;
        }
    }
    return from;
}

/* Give @r arrays of keys that can be changed, with room for one more. */
static struct added_keys *make_room_for_key(struct group_request *r)
{
    struct added_keys *a = r->added;
    if (a == NULL) {
        a = r->added = xmalloc(sizeof *a);
        *a = (struct added_keys){.given_keys = r->keys, .given_blind = r->blind, .given_n = r->n};
        arena_init(&a->arena);
    }
    if (r->n >= a->cap) {
        a->cap = 2 * r->n + 2;
        a->keys = memcpy(arena_alloc(&a->arena, a->cap * sizeof *a->keys), r->keys, r->n * sizeof *a->keys);
        a->blind = arena_alloc(&a->arena, a->cap * sizeof *a->blind);
        for (uint32_t i = 0; i < r->n; i++) {
            a->blind[i] = r->blind != NULL && r->blind[i];
        }
        r->keys = a->keys;
        r->blind = a->blind;
    }
    return a;
}

static bool insert_request_key(struct group_request *r, uint32_t at, struct bytes key)
{
    size_t bytes = key.len + ADDED_KEY_OVERHEAD_BYTES;
    if (r->n == LIMIT_REQUEST_KEYS || r->group->added_keys_bytes + bytes > ADDED_KEYS_BYTES_MAX) {
        return false;
    }
    struct added_keys *a = make_room_for_key(r);
    memmove(&a->keys[at + 1], &a->keys[at], (r->n - at) * sizeof *a->keys);
    memmove(&a->blind[at + 1], &a->blind[at], (r->n - at) * sizeof *a->blind);
    a->keys[at] = bytes_of(memcpy(arena_alloc(&a->arena, key.len + 1), key.data, key.len), key.len);
    a->blind[at] = true;
    a->bytes += bytes;
    r->group->added_keys_bytes += bytes;
    r->n++;
    return true;
}

bool transaction_use_key(struct transaction *t, struct bytes *key, bool blind)
{
    struct group_request *r = t->request;
    bool found;
    uint32_t at = find_key_index(r, *key, &found);
    if (!found && !insert_request_key(r, at, *key)) {
        return false;
    }
    if (!found || (!blind && r->blind != NULL && r->blind[at])) {
        make_room_for_key(r)->blind[at] = blind;
        /* A draft need not care: its keys are loaded before it is adopted, and compared then. */
        t->lacks_keys |= t->draft == NULL && !group_key_is_ready(t->group, r, at, t->stamp_ms);
    }
    *key = r->keys[at];
    return true;
}

bool transaction_lacks_keys(const struct transaction *t)
{
    return t->lacks_keys;
}

void group_drop_added_keys(struct group *g, struct group_request *r)
{
    struct added_keys *a = r->added;
    if (a != NULL) {
        r->keys = a->given_keys;
        r->blind = a->given_blind;
        r->n = a->given_n;
        r->added = NULL;
        g->added_keys_bytes -= a->bytes;
        arena_deinit(&a->arena);
        free(a);
    }
}
