#include "proto/maps/map_kind.h"

#include "proto/maps/maps.h"

/* ---- Kinds whose keys are rows ----
 *
 * A CHANGE has no mark, so it is only an UPDATE: it must not bring back a row that another program has
 * deleted. */
#define KEY_IS_ROW                                                                                           \
    .uses = MAP_USE_VALUE | MAP_USE_ADD | MAP_USE_IMPORT, .read_back = true,                                 \
    .row_bytes_max = LIMIT_VALUE_BYTES,                                                                      \
    .marks = {[MAP_WRITE_PUT] = CHANGED_MADE,                                                                \
        [MAP_WRITE_CREATE] = CHANGED_MADE | CHANGED_NEW,                                                     \
        [MAP_WRITE_DELETE] = CHANGED_DELETED,                                                                \
        [MAP_WRITE_ADD] = CHANGED_BARE}

static const struct map_kind hashes = {KEY_IS_ROW, .name = "hash", .plural = "hashes", .json_name = "hash",
    .key_type = VALUE_HASH, .row_type = VALUE_HASH, .columns = MAP_COLUMNS_FIELDS};

static const struct map_kind strings = {KEY_IS_ROW, .name = "string", .plural = "strings",
    .json_name = "string", .key_type = VALUE_STRING, .row_type = VALUE_STRING, .columns = MAP_COLUMNS_VALUE};

/* ---- Streams, whose events are rows ---- */

static const struct map_kind streams = {.name = "stream",
    .plural = "streams",
    .json_name = "stream",
    .uses = MAP_USE_EVENT, /* an import may be repeated, and would insert each event twice */
    .marks = {[MAP_WRITE_PUT] = CHANGED_MADE},
    .appended = true,
    .row_type = VALUE_HASH,
    .columns = MAP_COLUMNS_FIELDS,
    .row_bytes_max = LIMIT_EVENT_BYTES};

/* ---- Collections, whose members are rows ----
 *
 * A new member is a PUT: if another program has inserted the same member, the flush updates that row. */
#define MEMBERS_ARE_ROWS                                                                                     \
    .uses = MAP_USE_MEMBERS | MAP_USE_ADD, .read_back = true, .counts_from_zero = true,                      \
    .row_type = VALUE_HASH, .row_bytes_max = LIMIT_VALUE_BYTES,                                              \
    .marks = {[MAP_WRITE_PUT] = CHANGED_MADE,                                                                \
        [MAP_WRITE_CREATE] = CHANGED_MADE,                                                                   \
        [MAP_WRITE_DELETE] = CHANGED_DELETED,                                                                \
        [MAP_WRITE_ADD] = CHANGED_BARE}

static const struct map_kind member_hashes = {MEMBERS_ARE_ROWS, .name = "hash", .plural = "hashes",
    .json_name = "hash", .key_type = VALUE_HASH, .columns = MAP_COLUMNS_VALUE};

static const struct map_kind sets = {MEMBERS_ARE_ROWS, .name = "set", .plural = "sets", .json_name = "set",
    .key_type = VALUE_SET, .columns = MAP_COLUMNS_NONE};

static const struct map_kind sorted_sets = {MEMBERS_ARE_ROWS, .name = "sorted set", .plural = "sorted sets",
    .json_name = "zset", .key_type = VALUE_ZSET, .columns = MAP_COLUMNS_SCORE};

const struct map_kind *map_kind_of(const Wbmap__Map *def)
{
    if (def->appends) {
        return def->is_string || def->collection != 0 ? NULL : &streams;
    }
    if (def->is_string) {
        return def->collection != 0 ? NULL : &strings;
    }
    switch (def->collection) {
    case 0:
        return &hashes;
    case VALUE_HASH:
        return &member_hashes;
    case VALUE_SET:
        return &sets;
    case VALUE_ZSET:
        return &sorted_sets;
    default:
        return NULL;
    }
}

/* ---- What the options of wb.map change ---- */

uint64_t map_marks(const struct map *map, enum map_write write)
{
    uint64_t marks = map->kind->marks[write];
    if (!map->def->creates && !map->kind->appended) {
        marks &= ~(CHANGED_MADE | CHANGED_NEW | CHANGED_BARE);
    }
    /* Only with a sequence would the application's INSERT of the same key mean another thing than ours. A
     * conditional write gets CHANGED_NEW without one: see transaction_expect_absent. */
    if (!map->def->key_has_sequence) {
        marks &= ~CHANGED_NEW;
    }
    return marks;
}

bool map_flush_may_insert(const struct map *map, uint64_t marks)
{
    return map->def->creates && (marks & (CHANGED_MADE | CHANGED_NEW)) != 0;
}

bool map_flush_only_inserts(const struct map *map, uint64_t marks)
{
    /* A new row may have to replace one that is marked as deleted, or whose string is NULL. */
    bool has_hidden_rows = map->def->sql_deleted != NULL || map->kind->row_type == VALUE_STRING;
    return map->def->creates && !has_hidden_rows && (~marks & (CHANGED_MADE | CHANGED_NEW)) == 0;
}
