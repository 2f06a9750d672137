#include "node/group/collections/collections.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/integer.h"

enum { DEFAULT_BYTES_MAX = 256 << 20, DEFAULT_FLAT_BYTES = 4096, FREED_IN_TURN_MAX = 1024 };

const char collections_limit_cause[] = ", an eighth of limits.memory_max";

void collections_init(struct collections *cs, struct loads *loads, uint64_t hash_seed, uint64_t bytes_max,
    uint32_t flat_bytes, uint32_t line_bytes)
{
    *cs = (struct collections){.loads = loads,
        .hash_seed = hash_seed,
        .bytes_max = bytes_max != 0 ? bytes_max : DEFAULT_BYTES_MAX,
        .flat_bytes = flat_bytes != 0 ? flat_bytes : DEFAULT_FLAT_BYTES,
        .line_bytes = line_bytes != 0 ? line_bytes : LIMIT_VALUE_BYTES};
    list_init(&cs->all);
    list_init(&cs->ready);
    list_init(&cs->wanted);
    list_init(&cs->staged);
    list_init(&cs->changed);
    list_init(&cs->dropped);
}

void collections_deinit(struct collections *cs)
{
    collections_drop_all(cs);
    while (collections_free_dropped(cs)) {
    }
    hash_table_deinit(&cs->by_key);
}

bool collections_free_dropped(struct collections *cs)
{
    for (int i = 0; i < FREED_IN_TURN_MAX && !list_empty(&cs->dropped); i++) {
        struct collection *c = list_entry(cs->dropped.next, struct collection, all);
        bool is_tree = value_is_tree(c->value);
        if (c->value != NULL && !value_unref_gradually(c->value)) {
            break;
        }
        list_pop_front(&cs->dropped);
        if (c->large != NULL) {
            buf_deinit(&c->large->owner);
        }
        free(c->large);
        free(c);
        if (is_tree) {
            break;
        }
    }
    return !list_empty(&cs->dropped);
}

/* ---- The table ---- */

struct collection *collections_find(const struct collections *cs, struct bytes key)
{
    uint64_t hash = bytes_hash(key, cs->hash_seed);
    for (struct hash_link *l = hash_table_first(&cs->by_key, hash); l != NULL; l = hash_table_next(l)) {
        struct collection *c = list_entry(l, struct collection, in_table);
        if (bytes_equal(c->key, key)) {
            return c;
        }
    }
    return NULL;
}

struct collection *collections_find_of_row(
    const struct collections *cs, const struct maps *maps, struct bytes key, struct bytes *member)
{
    struct bytes collection;
    if (list_empty(&cs->all) || !map_split_member_key(maps_find(maps, key), key, &collection, member)) {
        return NULL;
    }
    return collections_find(cs, collection);
}

static void collection_count_bytes(struct collections *cs, struct collection *c, uint64_t bytes)
{
    cs->bytes += bytes - c->bytes;
    if (c->load == NULL) {
        cs->ready_bytes += bytes - c->bytes;
    }
    c->bytes = bytes;
}

static void collection_note_size(struct collections *cs, const struct collection *c, struct bytes key)
{
    if (cs->near_limits != NULL) {
        near_limits_note(cs->near_limits, key, value_memory(c->value), cs->bytes_max);
    }
}

/* Give @c its next @value, without releasing the old one. */
static void collection_assign(struct collections *cs, struct collection *c, struct value *value)
{
    enum { OVERHEAD_BYTES = 48 }; /* of malloc and the hash table */
    c->value = value;
    c->version = ++cs->last_version;
    collection_count_bytes(cs, c, sizeof *c + OVERHEAD_BYTES + c->key.len + value_memory(value));
    if (c->map != NULL) {
        collection_note_size(cs, c, c->key);
    }
}

struct collection *collections_add(struct collections *cs, const struct map *map, struct bytes key)
{
    struct collection *c = xmalloc(sizeof *c + key.len);
    *c = (struct collection){.map = map, .state = COLLECTION_PAGING, .load = xcalloc(1, sizeof *c->load)};
    c->key = bytes_of(memcpy(c->key_data, key.data, key.len), key.len);
    write_set_init(&c->load->patch, cs->hash_seed);
    list_init(&c->link);
    list_init(&c->changed);
    list_push_back(&cs->all, &c->all);
    hash_table_insert(&cs->by_key, &c->in_table, bytes_hash(key, cs->hash_seed));
    collection_assign(cs, c, NULL);
    return c;
}

static void collection_set_owner(struct collection *c, struct bytes key)
{
    buf_clear(&c->large->owner);
    buf_append(&c->large->owner, key.data, key.len);
    CHECK(!c->large->owner.failed);
}

struct collection *collections_add_large(
    struct collections *cs, const struct large_head *head, struct bytes owner, struct value *staged)
{
    struct inner_key room;
    struct collection *c = collections_add(cs, NULL, inner_key_make(INNER_TREE, head->id, 0, &room));
    struct value *tree = staged != NULL ? staged : value_create_empty_tree(head->type);
    value_trees(tree)->id = head->id;
    value_trees(tree)->serial = head->serial;
    collection_assign(cs, c, tree);
    c->large = xmalloc(sizeof *c->large);
    *c->large = (struct collection_large){.head = *head, .is_staged = staged != NULL};
    collection_set_owner(c, owner);
    list_init(&c->large->staged_link);
    if (staged != NULL) {
        list_push_back(&cs->staged, &c->large->staged_link);
    }
    list_push_back(&cs->wanted, &c->link);
    return c;
}

struct collection *collections_find_large(const struct collections *cs, struct large_id id)
{
    struct inner_key room;
    return collections_find(cs, inner_key_make(INNER_TREE, id, 0, &room));
}

struct collection *collections_find_tree(const struct collections *cs, const struct large_head *head)
{
    struct collection *c = collections_find_large(cs, head->id);
    return c != NULL && c->state == COLLECTION_READY && large_head_has_tree(head, c->value) ? c : NULL;
}

uint64_t collections_tree_bytes_max(const struct collections *cs)
{
    return 4 * cs->bytes_max > LIMIT_LARGE_VALUE_BYTES ? 4 * cs->bytes_max : LIMIT_LARGE_VALUE_BYTES;
}

void collections_on_head_applied(
    struct collections *cs, struct bytes key, uint8_t type, const struct value *value)
{
    struct large_head head;
    if (!list_empty(&cs->ready) && large_head_decode(type, value, &head)) {
        struct collection *c = collections_find_large(cs, head.id);
        if (c != NULL && c->state == COLLECTION_READY) {
            collection_set_owner(c, key);
        }
    }
}

uint64_t collections_next_number(struct collections *cs, uint64_t stamp_ms)
{
    enum { NUMBERS_IN_MS = 16384 };
    if (cs->last_large_number < stamp_ms * NUMBERS_IN_MS) {
        cs->last_large_number = stamp_ms * NUMBERS_IN_MS;
    }
    return ++cs->last_large_number;
}

static void collection_free_load(struct collections *cs, struct collection *c)
{
    if (c->load->slot != NULL) {
        *c->load->slot = NULL;
    }
    write_set_deinit(&c->load->patch);
    buf_deinit(&c->load->after);
    free(c->load);
    c->load = NULL;
    cs->ready_bytes += c->bytes;
}

void collection_touch(struct collections *cs, struct collection *c, uint64_t now_ms)
{
    c->used_ms = now_ms;
    list_remove(&c->link);
    list_push_back(&cs->ready, &c->link);
}

void collection_end_load(
    struct collections *cs, struct collection *c, enum collection_state state, uint64_t now_ms)
{
    c->state = state;
    if (c->large != NULL) {
        collection_note_size(cs, c, collection_owner(c));
    }
    collection_free_load(cs, c);
    collection_touch(cs, c, now_ms);
}

static void collection_forget_before(struct collection *c)
{
    value_unref(c->before);
    c->before = NULL;
    c->before_known = false;
}

void collection_drop(struct collections *cs, struct collection *c)
{
    struct load *load = loads_find(cs->loads, c->key);
    if (load != NULL && load->collects) {
        loads_restart(cs->loads, load);
    }
    if (c->load != NULL) {
        collection_free_load(cs, c);
    }
    if (c->large != NULL) {
        list_remove(&c->large->staged_link);
    }
    collection_count_bytes(cs, c, 0);
    collection_forget_before(c);
    hash_table_remove(&cs->by_key, &c->in_table);
    list_remove(&c->link);
    list_remove(&c->changed);
    list_remove(&c->all);
    list_push_back(&cs->dropped, &c->all);
}

void collections_drop_all(struct collections *cs)
{
    list_for_each (it, next, &cs->all) {
        collection_drop(cs, list_entry(it, struct collection, all));
    }
}

void collections_drop_copies_of_rows(struct collections *cs)
{
    list_for_each (it, next, &cs->all) {
        struct collection *c = list_entry(it, struct collection, all);
        if (c->large == NULL || c->large->is_staged || c->state != COLLECTION_READY) {
            collection_drop(cs, c);
        }
    }
}

/* The mapping among @maps that has the definition of @old, or NULL. A new generation may replace a mapping by
 * an equal one, to repair its triggers. */
static const struct map *find_unchanged_map(const struct maps *maps, const struct map *old)
{
    for (uint32_t i = 0; i < maps_count(maps) && maps->generation == old->owner->generation; i++) {
        if (maps->all[i].hash == old->hash) {
            return &maps->all[i];
        }
    }
    return NULL;
}

void collections_remap(struct collections *cs, const struct maps *maps)
{
    list_for_each (it, next, &cs->all) {
        struct collection *c = list_entry(it, struct collection, all);
        if (c->large != NULL) {
            continue;
        }
        c->map = find_unchanged_map(maps, c->map);
        if (c->map == NULL || c->state != COLLECTION_READY) {
            collection_drop(cs, c);
        }
    }
}

uint64_t collections_evict_one(struct collections *cs, uint64_t used_ms)
{
    if (list_empty(&cs->ready)) {
        return 0;
    }
    struct collection *c = list_entry(cs->ready.next, struct collection, link);
    uint64_t bytes = c->used_ms <= used_ms ? c->bytes : 0;
    if (bytes > 0) {
        collection_drop(cs, c);
    }
    return bytes;
}

/* ---- Changes ---- */

struct value *collections_shape(const struct collections *cs, const struct map *map, struct value *value)
{
    if (value == NULL || value_is_tree(value) || value->len <= cs->flat_bytes) {
        return value;
    }
    struct value *tree = value_to_tree(value, map->kind->key_type);
    value_unref(value);
    return tree;
}

bool collections_fit(const struct collections *cs, const struct value *value)
{
    /* Allow more than commands can make: the same members take more memory if they come in another order. */
    return value_memory(value) <= cs->bytes_max + cs->bytes_max / 2;
}

bool collections_has_room(const struct collections *cs, uint64_t old_bytes, const struct value *value)
{
    return value_flat_bytes(value) <= old_bytes || value_memory(value) <= cs->bytes_max;
}

void collection_replace(struct collections *cs, struct collection *c, struct value *value)
{
    value_unref(c->value);
    collection_assign(cs, c, value);
}

/* A text that is no integer may be an id as only PostgreSQL reads it, such as "007". */
static void raise_to_id(int64_t *highest, struct bytes text)
{
    int64_t id;
    if (!integer_parse(text, &id)) {
        id = INT64_MAX;
    }
    *highest = id > *highest ? id : *highest;
}

static void collection_note_ids(struct collection *c, struct field member)
{
    if (member.value.data != NULL) {
        raise_to_id(&c->highest_member, member.name);
    }
    if (member.value.len > 0) {
        raise_to_id(&c->highest_text, member.value);
    }
}

void collection_put(struct collections *cs, struct collection *c, const struct field *members, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        collection_note_ids(c, members[i]);
    }
    collection_forget_before(c); /* it lacks this change */
    collection_assign(cs, c, collections_shape(cs, c->map, members_put(c->map, c->value, members, n)));
}

void collections_on_row_applied(struct collections *cs, const struct maps *maps, struct bytes key,
    struct value *value, uint8_t type, bool proposed_here)
{
    struct field member;
    struct collection *c = collections_find_of_row(cs, maps, key, &member.name);
    if (c == NULL) {
        return;
    }
    if (c->load != NULL) {
        struct write_set *patch = &c->load->patch;
        struct bytes kept = write_set_find(patch, key) != NULL ? key : write_set_copy_key(patch, key);
        write_set_put(patch, kept, value != NULL ? value_ref(value) : NULL, type, 0);
    }
    member.value = member_text_of_row(c->map, value, type);
    if (c->state == COLLECTION_PATCHING || (c->state == COLLECTION_READY && !proposed_here)) {
        collection_put(cs, c, &member, 1);
    } else {
        collection_note_ids(c, member);
    }
}

void collections_on_written(
    struct collections *cs, struct bytes key, struct value *value, uint64_t seq, uint64_t now_ms)
{
    struct collection *c = collections_find(cs, key);
    if (c == NULL) {
        c = collections_add_large(cs, &(struct large_head){.id = inner_key_id(key)}, bytes_of(NULL, 0), NULL);
        collection_end_load(cs, c, COLLECTION_READY, now_ms);
    }
    CHECK(c->state == COLLECTION_READY);
    if (c->large != NULL) {
        c->large->is_staged = false;
        list_remove(&c->large->staged_link);
        c->large->was_written = true;
    }
    if (list_empty(&c->changed)) {
        list_push_back(&cs->changed, &c->changed);
        c->before = c->value;
        c->before_known = true;
    } else {
        value_unref(c->value);
    }
    c->seq = seq;
    collection_assign(cs, c, value);
}

void collections_on_proposed(struct collections *cs)
{
    for (struct list *link; (link = list_pop_front(&cs->changed)) != NULL;) {
        collection_forget_before(list_entry(link, struct collection, changed));
    }
}

void collections_on_refused(struct collections *cs)
{
    for (struct list *link; (link = list_pop_front(&cs->changed)) != NULL;) {
        struct collection *c = list_entry(link, struct collection, changed);
        if (!c->before_known) {
            collection_drop(cs, c);
            continue;
        }
        value_unref(c->value);
        collection_assign(cs, c, c->before);
        c->before = NULL;
    }
}
