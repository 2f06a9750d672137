#include "node/group/requests/write_set.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"

void write_set_init(struct write_set *s, uint64_t hash_seed)
{
    /* Set each member instead of zeroing the struct: `few` is large, and mostly unused. */
    s->all = s->few;
    s->n = 0;
    s->cap = WRITE_SET_FEW;
    s->value_bytes = 0;
    s->buckets = NULL;
    s->hash_seed = hash_seed;
    arena_init_in(&s->arena, &s->room);
}

void write_set_deinit(struct write_set *s)
{
    for (uint32_t i = 0; i < s->n; i++) {
        value_unref(s->all[i].value);
    }
    arena_deinit(&s->arena);
}

void write_set_destroy(struct write_set *s)
{
    if (s != NULL) {
        write_set_deinit(s);
        free(s);
    }
}

void write_set_clear(struct write_set *s)
{
    write_set_deinit(s);
    write_set_init(s, s->hash_seed);
}

void write_set_remove_if(
    struct write_set *s, bool (*unwanted)(void *data, const struct transaction_write *w), void *data)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < s->n; i++) {
        if (!unwanted(data, &s->all[i])) {
            s->all[kept++] = s->all[i];
        } else {
            INVARIANT(s->all[i].value == NULL && s->all[i].sums.len == 0);
        }
    }
    s->n = kept;
    s->buckets = NULL;
}

static uint32_t *write_set_bucket(const struct write_set *s, struct bytes key)
{
    return &s->buckets[bytes_hash(key, s->hash_seed) & (s->cap - 1)];
}

struct transaction_write *write_set_find(const struct write_set *s, struct bytes key)
{
    if (s->buckets == NULL) {
        for (uint32_t i = s->n; i-- > 0;) {
            if (bytes_equal(s->all[i].key, key)) {
                return &s->all[i];
            }
        }
        return NULL;
    }
    for (uint32_t at = *write_set_bucket(s, key); at != 0; at = s->all[at - 1].next) {
        if (bytes_equal(s->all[at - 1].key, key)) {
            return &s->all[at - 1];
        }
    }
    return NULL;
}

static void write_set_link(struct write_set *s, uint32_t i)
{
    uint32_t *bucket = write_set_bucket(s, s->all[i].key);
    s->all[i].next = *bucket;
    *bucket = i + 1;
}

static void write_set_grow(struct write_set *s)
{
    s->cap *= 2;
    s->all = memcpy(arena_alloc(&s->arena, s->cap * sizeof *s->all), s->all, s->n * sizeof *s->all);
    s->buckets = memset(arena_alloc(&s->arena, s->cap * sizeof *s->buckets), 0, s->cap * sizeof *s->buckets);
    for (uint32_t i = 0; i < s->n; i++) {
        write_set_link(s, i);
    }
}

struct bytes write_set_copy_key(struct write_set *s, struct bytes key)
{
    return bytes_of(memcpy(arena_alloc(&s->arena, key.len), key.data, key.len), key.len);
}

void write_set_replace(struct write_set *s, struct transaction_write *w, struct value *value, uint8_t type)
{
    if (value != NULL) {
        s->value_bytes += value->len;
    } else {
        w->expires_at_ms = 0;
    }
    if (w->value != NULL) {
        s->value_bytes -= w->value->len;
    }
    value_unref(w->value);
    w->value = value;
    w->type = type;
}

struct transaction_write *write_set_put(
    struct write_set *s, struct bytes key, struct value *value, uint8_t type, uint64_t expires_at_ms)
{
    struct transaction_write *w = write_set_find(s, key);
    if (w == NULL || w->pinned) {
        const struct bytes own_value = w != NULL ? w->own_value : bytes_of(NULL, 0);
        const uint64_t omitted = w != NULL ? w->omitted : 0;
        if (s->n == s->cap) {
            write_set_grow(s);
        }
        w = &s->all[s->n++];
        *w = (struct transaction_write){.key = key, .own_value = own_value, .omitted = omitted};
        if (s->buckets != NULL) {
            write_set_link(s, s->n - 1);
        }
    }
    w->expires_at_ms = expires_at_ms;
    w->counted = false;
    write_set_replace(s, w, value, type);
    return w;
}
