/* What the commands of sim_large.h do, on plain arrays. It shares no code with the product. */
#include <stdlib.h>

#include "cluster-tests/sim/workloads/sim_large.h"

/* Three keys share a slot, so do two others, and one is alone. The names are sorted. */
struct bytes large_key(unsigned key)
{
    static const char *const names[LARGE_KEYS] = {
        "large0{a}", "large1{a}", "large2{a}", "large3{b}", "large4{b}", "large5{c}"};
    return bytes_from_text(names[key]);
}

/* Names have different lengths, and are sorted like their numbers. */
struct bytes large_name(unsigned name, char room[LARGE_TEXT_BYTES])
{
    snprintf(room, LARGE_TEXT_BYTES, "%03u%.*s", name, (int)(name * 7 % 26), "abcdefghijklmnopqrstuvwxyz");
    return bytes_from_text(room);
}

/* Replace @removed items from the rank @at on by @item; NULL: by nothing. */
static void splice_items(
    struct large_content *c, uint32_t at, uint32_t removed, const struct large_item *item)
{
    uint32_t added = item != NULL ? 1 : 0;
    CHECK(at + removed <= c->n && c->n + added <= LARGE_ITEMS_MAX);
    memmove(c->items + at + added, c->items + at + removed, (c->n - at - removed) * sizeof *c->items);
    c->n = c->n - removed + added;
    if (item != NULL) {
        c->items[at] = *item;
    }
}

void large_content_append(struct large_content *content, struct bytes name, unsigned value)
{
    char room[LARGE_TEXT_BYTES];
    struct large_item item = {(uint16_t)sim_history_number(name), (uint16_t)value};
    if (!bytes_equal(name, large_name(item.name, room))) {
        item.name = LARGE_NAMES;
    }
    splice_items(content, content->n, 0, &item);
}

static int compare_item_names(const void *a, const void *b)
{
    return ((const struct large_item *)a)->name - ((const struct large_item *)b)->name;
}

static int compare_item_scores(const void *a, const void *b)
{
    int order = ((const struct large_item *)a)->value - ((const struct large_item *)b)->value;
    return order != 0 ? order : compare_item_names(a, b);
}

void large_content_sort(struct large_content *content)
{
    if (content->type != VALUE_LIST) {
        qsort(content->items, content->n, sizeof *content->items,
            content->type == VALUE_ZSET ? compare_item_scores : compare_item_names);
    }
}

int64_t large_content_digest(const struct large_content *content)
{
    const struct bytes items = bytes_of(content->items, content->n * sizeof *content->items);
    return content->n == 0 ? 0 : (int64_t)(bytes_hash(items, 0) >> 1);
}

/* The rank of the first item with @name; c->n if there is none. */
static uint32_t find_item(const struct large_content *c, unsigned name)
{
    uint32_t at = 0;
    while (at < c->n && c->items[at].name != name) {
        at++;
    }
    return at;
}

static int64_t model_add(struct large_content *c, const struct large_command *command)
{
    const uint32_t before = c->n;
    const bool has_values = c->type == VALUE_HASH || c->type == VALUE_ZSET;
    for (unsigned i = 0; i < command->n; i++) {
        struct large_item item = {(command->first + i) % LARGE_NAMES, has_values ? command->value : 0};
        uint32_t at = find_item(c, item.name);
        if (c->type == VALUE_LIST) {
            splice_items(c, command->left ? 0 : c->n, 0, &item);
        } else {
            splice_items(c, at, at < c->n ? 1 : 0, &item);
        }
    }
    large_content_sort(c);
    return c->type == VALUE_LIST ? c->n : c->n - before;
}

static int64_t model_remove(struct large_content *c, const struct large_command *command)
{
    struct large_content removed;
    removed.n = 0;
    for (unsigned i = 0; i < command->n && c->n > 0; i++) {
        uint32_t at = command->left ? 0 : c->n - 1;
        if (c->type != VALUE_LIST) {
            at = find_item(c, (command->first + i) % LARGE_NAMES);
        }
        if (at < c->n) {
            removed.items[removed.n++] = c->items[at];
            splice_items(c, at, 1, NULL);
        }
    }
    return c->type == VALUE_LIST ? large_content_digest(&removed) : removed.n;
}

static int64_t model_trim(struct large_content *c, const struct large_command *command)
{
    const uint32_t first = command->first < c->n ? command->first : c->n;
    const uint32_t n = command->n < c->n - first ? command->n : c->n - first;
    if (c->type == VALUE_ZSET) {
        splice_items(c, first, n, NULL);
        return n;
    }
    c->n = first + n;
    splice_items(c, 0, first, NULL);
    return 0;
}

static int64_t model_insert(struct large_content *c, const struct large_command *command)
{
    const uint32_t at = find_item(c, command->value);
    if (at == c->n) {
        return c->n == 0 ? 0 : -1;
    }
    splice_items(c, at, 0, &(struct large_item){.name = command->first});
    return c->n;
}

/* ZUNIONSTORE also takes a set, whose members have the score 1. */
static int64_t model_store(const struct large_content *c, uint8_t type, struct large_content *to)
{
    *to = *c;
    to->type = type;
    to->expires_at_ms = 0;
    for (uint32_t i = 0; i < c->n && c->type != type; i++) {
        to->items[i].value = 1;
    }
    return c->n;
}

int64_t large_model_run(struct large_content *all, const struct large_command *command, uint64_t now_ms)
{
    struct large_content *c = &all[command->key], *other = &all[command->other];
    const bool existed = c->n > 0;
    const bool takes_set = command->act == LARGE_STORE && c->type == VALUE_SET;
    if (!existed) {
        c->type = command->type;
        c->expires_at_ms = 0;
    } else if (command->act < LARGE_SET && c->type != command->type && !takes_set) {
        return LARGE_ERROR;
    }
    switch (command->act) {
    case LARGE_ADD:
        return model_add(c, command);
    case LARGE_REMOVE:
        return model_remove(c, command);
    case LARGE_TRIM:
        return model_trim(c, command);
    case LARGE_INSERT:
        return model_insert(c, command);
    case LARGE_STORE:
        return model_store(c, command->type, other);
    case LARGE_COUNT:
        return c->n;
    case LARGE_HAS:
        return find_item(c, command->first) < c->n;
    case LARGE_READ:
        return large_content_digest(c);
    case LARGE_SET:
        *c = (struct large_content){.type = VALUE_STRING, .n = 1, .items = {{.name = command->first}}};
        return 0;
    case LARGE_DELETE:
        c->n = 0;
        break;
    case LARGE_EXPIRE:
        c->expires_at_ms = command->at_ms;
        c->n = command->at_ms > now_ms ? c->n : 0;
        break;
    case LARGE_RENAME:
        *other = existed ? *c : *other;
        c->n = 0;
        return existed ? 0 : LARGE_ERROR;
    case LARGE_COPY:
        *other = existed ? *c : *other;
        break;
    }
    return existed ? 1 : 0;
}
