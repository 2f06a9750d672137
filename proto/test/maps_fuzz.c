/* A libFuzzer target for mappings and their keys. Build and run with tools/fuzz.
 *
 * The input is decoded as it is. Its first bytes also describe a valid mapping, and a byte to change in the
 * encoding of that; the rest is a key. Keys and values that are split and joined must stay the same. */
#include <string.h>

#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/limits.h"
#include "proto/slot.h"
#include "proto/test/maps_test_draft.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { KEYS_MAX = 3, HEADER_BYTES = 3 + 3 * KEYS_MAX };

static void check_key(const struct map *map, struct bytes key)
{
    struct bytes texts[MAP_FIELDS_MAX] = {0}, again[MAP_FIELDS_MAX];
    struct buf joined = {0};
    CHECK(map_split_key(map, key, texts));
    CHECK(map_join_key(map, texts, &joined) == (key.len <= LIMIT_KEY_BYTES));
    CHECK(bytes_equal(buf_bytes(&joined), key));
    CHECK(key.len > LIMIT_KEY_BYTES || map_count_splits(map, key, map_is_key_text, again) > 0);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        uint8_t choice = key.data[key.len - 1 - i % key.len];
        if (map->def->is_string || choice % 3 != 0) {
            texts[i] = bytes_of(key.data, choice % key.len);
        }
    }
    map_join_value(map, texts, &joined);
    CHECK(map->def->is_string || fields_valid(buf_bytes(&joined)));
    CHECK(map_split_value(map, key, buf_bytes(&joined), again).data == NULL);
    for (uint32_t i = 0; i < map->n_fields; i++) {
        CHECK((texts[i].data == NULL) == (again[i].data == NULL) && bytes_equal(texts[i], again[i]));
    }
    buf_deinit(&joined);
}

/* An event has the slot of its stream, and a stream finds its events again, unless it has stray braces. */
static void check_events(const struct map *map, struct bytes key)
{
    struct bytes stream, again, parts[MAP_KEY_FIELDS_MAX];
    uint64_t stamp_ms;
    uint8_t room[LIMIT_KEY_BYTES];
    if (map_split_event_key(map, key, &stream, &stamp_ms)) {
        CHECK(slot_of(key) == slot_of(stream) && map_split_key(map, stream, parts));
        return;
    }
    check_key(map, key);
    struct bytes event = map_join_event_key(key, bytes_from_text("12-34"), room);
    CHECK(event.data != NULL || key.len > MAP_STREAM_BYTES_MAX);
    if (event.data != NULL && memchr(key.data, '{', key.len) == NULL &&
        memchr(key.data, '}', key.len) == NULL) {
        CHECK(
            map_split_event_key(map, event, &again, &stamp_ms) && stamp_ms == 12 && bytes_equal(again, key));
    }
}

static void check_encoded(struct bytes encoded, struct bytes key)
{
    struct maps *maps = maps_decode(encoded);
    const struct map *map = maps_find(maps, key);
    if (map_allows(map, MAP_USE_EVENT)) {
        check_events(map, key);
    } else if (map != NULL) {
        check_key(map, key);
    }
    maps_unref(maps);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct draft d;
    static char *labels[] = {d.names[0], d.prefix, d.suffixes[0]};
    check_encoded(bytes_of(data, size), bytes_from_text("k:1"));
    if (size < HEADER_BYTES) {
        return 0;
    }
    bool is_string = data[0] >= 128, appends = data[0] / 64 == 1;
    unsigned keys = appends ? data[0] % (KEYS_MAX + 1U) : 1 + data[0] % (unsigned)KEYS_MAX;
    draft_init(&d, keys, 1, is_string ? 0 : 2);
    d.map.is_string = is_string;
    d.map.has_appends = d.map.appends = appends;
    for (size_t i = 0; i < keys; i++) {
        d.fields[i].key_type = (Wbmap__Field__KeyType)(data[3 + 3 * i] % 14);
        d.fields[i].has_typmod = data[3 + 3 * i] >= 14;
        d.fields[i].typmod = data[3 + 3 * i] / 14U - 1;
        d.fields[i].labels = labels;
        d.fields[i].n_labels = data[3 + 3 * i] / 14U % 4;
        memcpy(d.suffixes[i], data + 4 + 3 * i, 2);
    }
    struct maps *maps = maps_create(&d.message);
    if (maps != NULL) {
        struct bytes key = bytes_of(data + HEADER_BYTES, size - HEADER_BYTES);
        struct buf changed = {0};
        check_encoded(maps->encoded, key);
        buf_append(&changed, maps->encoded.data, maps->encoded.len);
        changed.data[data[1] % changed.len] = data[2];
        check_encoded(buf_bytes(&changed), key);
        buf_deinit(&changed);
    }
    maps_unref(maps);
    return 0;
}
