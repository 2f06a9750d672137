#include "node/group/database/loads.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/maps/maps.h"

void loads_init(struct loads *l, uint64_t hash_seed)
{
    *l = (struct loads){.hash_seed = hash_seed};
    list_init(&l->fresh);
    list_init(&l->sent);
    list_init(&l->held);
    list_init(&l->postponed);
    list_init(&l->collecting);
    list_init(&l->invalidated);
}

void loads_deinit(struct loads *l)
{
    loads_cancel_all(l);
    hash_table_deinit(&l->by_key);
}

static struct load *loads_find_hashed(const struct loads *l, struct bytes key, uint64_t hash)
{
    for (struct hash_link *it = hash_table_first(&l->by_key, hash); it != NULL; it = hash_table_next(it)) {
        struct load *load = list_entry(it, struct load, in_table);
        if (bytes_equal(load->key, key)) {
            return load;
        }
    }
    return NULL;
}

struct load *loads_find(const struct loads *l, struct bytes key)
{
    return l->n == 0 ? NULL : loads_find_hashed(l, key, bytes_hash(key, l->hash_seed));
}

static struct load *loads_find_or_start(struct loads *l, struct bytes key)
{
    uint64_t hash = bytes_hash(key, l->hash_seed);
    struct load *load = loads_find_hashed(l, key, hash);
    if (load != NULL) {
        return load;
    }
    load = xmalloc(sizeof *load + key.len);
    *load = (struct load){0};
    if (key.len > 0) {
        memcpy(load->key_data, key.data, key.len);
    }
    load->key = bytes_of(load->key_data, key.len);
    list_init(&load->waits);
    list_push_back(&l->fresh, &load->link);
    l->fresh_n++;
    hash_table_insert(&l->by_key, &load->in_table, hash);
    l->n++;
    return load;
}

void loads_start(struct loads *l, struct bytes key)
{
    loads_find_or_start(l, key);
}

void loads_wait(struct loads *l, struct bytes key, struct group_request *request)
{
    struct load_wait *wait = xmalloc(sizeof *wait);
    wait->request = request;
    wait->load = loads_find_or_start(l, key);
    list_push_back(&wait->load->waits, &wait->of_load);
    list_push_back(&request->load_waits, &wait->of_request);
}

static void load_wait_free(struct load_wait *wait)
{
    list_remove(&wait->of_load);
    list_remove(&wait->of_request);
    free(wait);
}

void loads_forget_request(struct group_request *request)
{
    list_for_each (it, next, &request->load_waits) {
        load_wait_free(list_entry(it, struct load_wait, of_request));
    }
}

void loads_key_written(struct loads *l, struct bytes key)
{
    struct load *load = loads_find(l, key);
    if (load != NULL) {
        load->dead = load->written = true;
    }
}

void loads_key_flushed(struct loads *l, struct bytes key)
{
    struct load *load = loads_find(l, key);
    if (load != NULL) {
        load->dead = load->unusable = true;
    }
}

static void load_invalidate(struct load *load, uint64_t heard_ms)
{
    if (!load->invalidated) {
        load->invalidated = true;
        load->heard_ms = heard_ms;
    }
}

void loads_invalidate_key(struct loads *l, struct bytes key, uint64_t heard_ms)
{
    struct load *load = loads_find(l, key);
    if (load != NULL) {
        load_invalidate(load, heard_ms);
    }
}

void loads_invalidate_all(struct loads *l, uint64_t heard_ms)
{
    list_for_each (batch, next_batch, &l->sent) {
        list_for_each (it, next, &list_entry(batch, struct load_batch, link)->loads) {
            load_invalidate(list_entry(it, struct load, link), heard_ms);
        }
    }
    list_for_each (it, next, &l->held) {
        struct load *load = list_entry(it, struct load, link);
        if (load->reloads) {
            load_invalidate(load, heard_ms);
        }
    }
}

static uint64_t earliest_heard_ms(const struct list *loads, uint64_t heard_ms)
{
    list_for_each (it, next, loads) {
        const struct load *load = list_entry(it, struct load, link);
        if (load->invalidated && load->heard_ms < heard_ms) {
            heard_ms = load->heard_ms;
        }
    }
    return heard_ms;
}

uint64_t loads_heard_ms(const struct loads *l)
{
    uint64_t heard_ms = earliest_heard_ms(&l->held, earliest_heard_ms(&l->invalidated, UINT64_MAX));
    list_for_each (batch, next, &l->sent) {
        heard_ms = earliest_heard_ms(&list_entry(batch, struct load_batch, link)->loads, heard_ms);
    }
    return heard_ms;
}

struct load_batch *loads_next_batch(struct loads *l, uint32_t max, const struct maps *maps)
{
    if (l->fresh_n == 0) {
        return NULL;
    }
    struct load_batch *batch = xcalloc(1, sizeof *batch);
    batch->token = ++l->last_token;
    batch->map = maps_find(maps, list_entry(l->fresh.next, struct load, link)->key);
    list_init(&batch->loads);
    list_for_each (it, next, &l->fresh) {
        if (maps_find(maps, list_entry(it, struct load, link)->key) != batch->map) {
            continue;
        }
        list_remove(it);
        list_push_back(&batch->loads, it);
        l->fresh_n--;
        if (++batch->n == max) {
            break;
        }
    }
    list_push_back(&l->sent, &batch->link);
    return batch;
}

bool loads_last_batch_is_pending(const struct loads *l)
{
    return !list_empty(&l->sent) && list_entry(l->sent.prev, struct load_batch, link)->token == l->last_token;
}

bool loads_table_is_pending(const struct loads *l, const struct map *map)
{
    list_for_each (it, next, &l->sent) {
        if (list_entry(it, struct load_batch, link)->map == map) {
            return true;
        }
    }
    return false;
}

struct load_batch *loads_remove_batch(struct loads *l, uint64_t token)
{
    list_for_each (it, next, &l->sent) {
        struct load_batch *batch = list_entry(it, struct load_batch, link);
        if (batch->token == token) {
            list_remove(it);
            return batch;
        }
    }
    return NULL;
}

static void loads_unlink(struct loads *l, struct load *load)
{
    hash_table_remove(&l->by_key, &load->in_table);
    l->n--;
    list_remove(&load->link);
}

void loads_finish(struct loads *l, struct load *load, struct list *ready)
{
    list_for_each (it, next, &load->waits) {
        struct load_wait *wait = list_entry(it, struct load_wait, of_load);
        struct group_request *request = wait->request;
        load_wait_free(wait);
        if (load->unusable && request->progress.row_loads > 0) {
            request->progress.row_loads--;
        }
        if (list_empty(&request->load_waits)) {
            list_remove(&request->link);
            list_push_back(ready, &request->link);
        }
    }
    loads_unlink(l, load);
    if (load->invalidated) { /* also a dead one: its row may have been merged into a dirty copy */
        list_push_back(&l->invalidated, &load->link);
    } else {
        free(load);
    }
}

void loads_hold(struct loads *l, struct load *load)
{
    list_remove(&load->link);
    list_push_back(&l->held, &load->link);
}

void loads_collect(struct loads *l, struct load *load)
{
    list_remove(&load->link);
    list_push_back(&l->collecting, &load->link);
    l->fresh_n--;
    load->collects = true;
}

struct load *loads_next_invalidated(struct loads *l)
{
    struct list *node = list_pop_front(&l->invalidated);
    return node == NULL ? NULL : list_entry(node, struct load, link);
}

void loads_restart(struct loads *l, struct load *load)
{
    list_remove(&load->link);
    load->invalidated = false; /* it is read again */
    load->collects = false;
    list_push_back(&l->fresh, &load->link);
    l->fresh_n++;
}

void loads_postpone(struct loads *l, struct load *load)
{
    list_remove(&load->link);
    list_push_back(&l->postponed, &load->link);
    load->postponed++;
}

void loads_resume(struct loads *l)
{
    list_for_each (it, next, &l->postponed) {
        loads_restart(l, list_entry(it, struct load, link));
    }
}

void loads_batch_free(struct load_batch *batch)
{
    CHECK(list_empty(&batch->loads));
    list_remove(&batch->link);
    free(batch);
}

static void loads_cancel_list(struct loads *l, struct list *loads)
{
    list_for_each (it, next, loads) {
        struct load *load = list_entry(it, struct load, link);
        CHECK(list_empty(&load->waits));
        loads_unlink(l, load);
        free(load);
    }
}

void loads_cancel_all(struct loads *l)
{
    loads_cancel_list(l, &l->fresh);
    l->fresh_n = 0;
    loads_cancel_list(l, &l->held);
    loads_cancel_list(l, &l->postponed);
    loads_cancel_list(l, &l->collecting);
    for (struct load *load; (load = loads_next_invalidated(l)) != NULL;) {
        free(load);
    }
    list_for_each (it, next, &l->sent) {
        struct load_batch *batch = list_entry(it, struct load_batch, link);
        loads_cancel_list(l, &batch->loads);
        loads_batch_free(batch);
    }
}
