#include "node/latency/hot_sampler.h"

#include <string.h>

/* A gap is at most this part of the period's requests so far, so that no single sample makes a name hot. */
enum { GAP_DIVISOR = 256 };
enum { PART_BYTES = SLOW_LOG_KEY_BYTES, CLIENT_BYTES = 3 * PART_BYTES + 2 };

static void hot_names_add(struct hot_names *h, struct bytes name, uint64_t requests)
{
    uint64_t hash = bytes_hash(name, 0);
    unsigned slot = 0, coldest = 0;
    for (; slot < HOT_SLOTS && h->hashes[slot] != hash; slot++) {
        if (h->bounds[slot] < h->bounds[coldest]) {
            coldest = slot;
        }
    }
    if (slot == HOT_SLOTS) {
        slot = coldest;
        struct hot_name *fresh = &h->names[slot];
        h->hashes[slot] = hash;
        fresh->requests = 0;
        fresh->len = (uint8_t)(name.len < sizeof fresh->data ? name.len : sizeof fresh->data);
        if (fresh->len > 0) {
            memcpy(fresh->data, name.data, fresh->len);
        }
    }
    h->bounds[slot] += requests;
    h->names[slot].requests += requests;
}

/* snprintf would double the cost of a sample. */
static struct bytes spell_client(
    const char *peer, const char *user, const char *name, char room[CLIENT_BYTES])
{
    const char *colon = strrchr(peer, ':');
    size_t host_len = colon != NULL && colon - peer < PART_BYTES ? (size_t)(colon - peer) : 0;
    char *end = mempcpy(room, user, strnlen(user, PART_BYTES));
    *end++ = '@';
    end = mempcpy(end, peer, host_len);
    if (name[0] != '\0') {
        *end++ = '/';
        end = mempcpy(end, name, strnlen(name, PART_BYTES));
    }
    return bytes_of(room, (size_t)(end - room));
}

void hot_sampler_add(struct hot_sampler *s, const struct bytes *key, const char *peer, const char *user,
    const char *name, uint64_t now_us)
{
    uint64_t number = now_us / 1000 / HOT_PERIOD_MS, requests = s->passed;
    struct hot_period *period = &s->periods[number % 2];
    if (period->number < number) {
        *period = (struct hot_period){.number = number};
        requests = 1; /* the passed ones may be long ago */
    }
    if (key != NULL) {
        hot_names_add(&period->keys, *key, requests);
    }
    char room[CLIENT_BYTES];
    hot_names_add(&period->clients, spell_client(peer, user, name, room), requests);
    period->requests += requests;
    /* Gaps are random, or only one request of a repeated sequence might ever be sampled. */
    uint64_t gap_max = 1 + period->requests / GAP_DIVISOR;
    s->random = s->random * UINT64_C(6364136223846793005) + 1;
    s->gap = 1 + (uint32_t)((s->random >> 32) % gap_max);
    s->passed = 0;
    s->period_ends_us = (number + 1) * HOT_PERIOD_MS * 1000;
}

static void hot_names_report(
    const struct hot_names *h, uint64_t requests, struct arena *arena, Wbrpc__HotName ***list, size_t *n)
{
    Wbrpc__HotName **longer = arena_alloc(arena, (*n + HOT_SLOTS) * sizeof(Wbrpc__HotName *));
    for (size_t i = 0; i < *n; i++) {
        longer[i] = (*list)[i];
    }
    *list = longer;
    for (const struct hot_name *name = h->names; name < h->names + HOT_SLOTS; name++) {
        if (name->requests > 1 && name->requests * 100 >= requests) {
            Wbrpc__HotName *hot = longer[(*n)++] = arena_alloc(arena, sizeof *hot);
            wbrpc__hot_name__init(hot);
            hot->name = arena_alloc(arena, SLOW_LOG_KEY_TEXT_BYTES);
            slow_log_encode_key(bytes_of(name->data, name->len), hot->name);
            hot->per_second = (double)name->requests * 1000 / HOT_PERIOD_MS;
        }
    }
}

void hot_sampler_report(
    const struct hot_sampler *s, uint64_t now_ms, struct arena *arena, Wbrpc__StatusReply *out)
{
    uint64_t number = now_ms / HOT_PERIOD_MS - 1;
    const struct hot_period *period = &s->periods[number % 2];
    if (period->number == number) {
        hot_names_report(&period->keys, period->requests, arena, &out->hot_keys, &out->n_hot_keys);
        hot_names_report(&period->clients, period->requests, arena, &out->hot_clients, &out->n_hot_clients);
    }
}
