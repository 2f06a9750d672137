#include "proto/maps/maps.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/decimal.h"
#include "proto/base/integer.h"
#include "proto/fields.h"
#include "proto/maps/map_types.h"
#include "proto/pb.h"

static bool constraints_are_valid(const Wbmap__Map *def)
{
    for (size_t i = 0; i < def->n_constraints; i++) {
        for (size_t k = 0; k < def->constraints[i]->n_fields; k++) {
            if (def->constraints[i]->fields[k] >= def->n_fields) {
                return false;
            }
        }
    }
    return true;
}

/* Set map_field.followed. Returns false if fields follow, but not exactly one is compared. */
static bool link_following_fields(struct map_field *fields, uint32_t n)
{
    const struct map_field *compared = NULL;
    uint32_t n_compared = 0;
    for (uint32_t i = 0; i < n; i++) {
        if (merge_compares(fields[i].merge)) {
            compared = &fields[i];
            n_compared++;
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        if (fields[i].merge->follows && n_compared != 1) {
            return false;
        }
        fields[i].followed = fields[i].merge->follows ? compared : NULL;
    }
    return true;
}

/* Fill in map->fields. Returns false if the definition is invalid: the key's columns must come first, all but
 * the last of them need a suffix, and no name may occur twice. */
static bool map_read_fields(struct map *map, struct arena *arena)
{
    struct map_field *fields = arena_alloc(arena, (map->def->n_fields + 1) * sizeof *fields);
    uint32_t written = 0;
    map->fields = fields;
    for (uint32_t i = 0; i < map->def->n_fields; i++) {
        const Wbmap__Field *def = map->def->fields[i];
        fields[i] = (struct map_field){.def = def,
            .merge = map_merge_of(def),
            .name = bytes_from_text(def->name),
            .suffix = bytes_from_text(def->suffix == NULL ? "" : def->suffix)};
        if (def->has_initial) {
            fields[i].initial = def->initial.len > 0 ? pb_bytes(def->initial) : bytes_from_text("");
        }
        if (fields[i].merge == NULL || map_find_field(map, fields[i].name) != NULL) {
            return false;
        }
        if (def->role == WBMAP__FIELD__ROLE__KEY) {
            if (map->n_keys++ != i || (i > 0 && fields[i - 1].suffix.len == 0) ||
                (unsigned)def->key_type > WBMAP__FIELD__KEY_TYPE__CITEXT) {
                return false;
            }
        } else if (def->role == WBMAP__FIELD__ROLE__WRITTEN) {
            if (written == MAP_WRITTEN_FIELDS_MAX) {
                return false;
            }
            fields[i].bit = CHANGED_FIRST_FIELD << written++;
            if (merge_has_sums(fields[i].merge)) {
                map->sum_bits |= fields[i].bit;
            }
            if (merge_needs_old_text(fields[i].merge)) {
                map->needs_old_texts = true;
            }
        }
        map->field_bits |= fields[i].bit;
        if (i < map->n_keys || def->has_initial) {
            map->added_bytes += fields[i].name.len + fields[i].initial.len + 2 * sizeof(uint32_t);
        }
        map->n_fields++;
    }
    if ((map->kind->appended ? map->sum_bits != 0 : map->n_keys == 0) || !constraints_are_valid(map->def) ||
        !link_following_fields(fields, map->n_fields)) {
        return false;
    }
    uint32_t n_min = map->n_keys + (map_value_field(map) != NULL ? 1 : 0);
    return map->n_keys <= MAP_KEY_FIELDS_MAX && map->n_fields >= n_min &&
           (map->kind->row_type != VALUE_STRING || map->n_fields == n_min);
}

/* Derive the pattern of the collections of @map from that of its rows. Returns false if the definition is
 * invalid. */
static bool map_read_collections(struct map *map, struct arena *arena)
{
    const Wbmap__Map *def = map->def;
    if (map->fields[map->n_keys - 1].suffix.len > 0) {
        return false;
    }
    struct map *outer = arena_alloc(arena, sizeof *outer);
    struct map_field *fields = arena_alloc(arena, map->n_keys * sizeof *fields);
    memcpy(fields, map->fields, map->n_keys * sizeof *fields);
    *outer = *map;
    outer->fields = fields;
    outer->n_fields = outer->n_keys = map->n_keys - 1;
    map->collections = outer;
    if (def->braced) {
        outer->prefix = bytes_of(map->prefix.data + 1, map->prefix.len - 1);
    }
    struct bytes *last = outer->n_keys > 0 ? &fields[outer->n_keys - 1].suffix : &outer->prefix;
    struct bytes joint = bytes_from_text(def->braced ? "}:" : ":");
    if (last->len < joint.len || (def->braced && map->prefix.data[0] != '{')) {
        return false;
    }
    last->len -= joint.len;
    return outer->prefix.len > 0 && bytes_equal(bytes_of(last->data + last->len, joint.len), joint);
}

static uint64_t map_hash_definition(const Wbmap__Map *def)
{
    struct buf encoded = {0};
    pb_pack(&def->base, &encoded);
    CHECK(!encoded.failed);
    uint64_t hash = bytes_hash(buf_bytes(&encoded), 0);
    buf_deinit(&encoded);
    return hash;
}

static bool map_is_written_child_of(const struct map *child, const struct map *parent)
{
    for (size_t i = 0; child->def->cascades && child->def->writes && i < child->def->n_references; i++) {
        if (child->def->references[i]->parent == parent->def->id) {
            return true;
        }
    }
    return false;
}

static bool map_column_rounds(const Wbmap__Field *def)
{
    return def->type_oid == MAP_TYPE_FLOAT4 || def->type_oid == MAP_TYPE_FLOAT8 ||
           (def->type_oid == MAP_TYPE_NUMERIC && def->has_typmod);
}

/* Is the table @from the table @to, or does it reach that by foreign keys? *@seen has a bit for each map. */
static bool table_reaches(const struct maps *maps, uint64_t from, uint64_t to, uint64_t *seen)
{
    for (uint32_t i = 0; i < maps->n && from != to; i++) {
        const Wbmap__Map *def = maps->all[i].def;
        const bool is_new = def->id == from && (*seen >> i & 1) == 0;
        *seen |= (uint64_t)is_new << i;
        for (size_t k = 0; is_new && k < def->n_references; k++) {
            if (table_reaches(maps, def->references[k]->parent, to, seen)) {
                return true;
            }
        }
    }
    return from == to;
}

static void maps_note_cascades(struct maps *maps, struct map *map)
{
    for (uint32_t i = 0; map_starts_cascades(map) && !map->has_children && i < maps->n; i++) {
        map->has_children = map_is_written_child_of(&maps->all[i], map);
    }
    for (size_t i = 0; i < map->def->n_references; i++) {
        const Wbmap__Reference *r = map->def->references[i];
        uint64_t seen = 0;
        map->references_itself = map->references_itself || r->parent == map->def->id;
        for (size_t k = 0, n = table_reaches(maps, r->parent, map->def->id, &seen) ? r->n_fields : 0; k < n;
            k++) {
            map->inserted_bits |= r->fields[k] < map->n_fields ? map->fields[r->fields[k]].bit : 0;
        }
    }
}

/* Note the columns whose writes do not simply replace each other. */
static void map_note_columns(struct map *map)
{
    map->computed_bits = map->def->expires_by_default ? CHANGED_EXPIRY : 0;
    for (const struct map_field *f = map->fields + map->n_keys; f < map->fields + map->n_fields; f++) {
        map->keeps_columns = map->keeps_columns || f->bit == 0 || f->merge->only_inserted;
        map->rounds = map->rounds || (f->bit != 0 && map_column_rounds(f->def));
        map->unique_bits |= f->def->is_unique ? f->bit : 0;
        map->cascaded_bits |= f->def->is_cascaded ? f->bit : 0;
        map->once_bits |= f->merge->only_inserted ? f->bit : 0;
        map->computed_bits |= f->def->sql_default != NULL && f->initial.data == NULL ? f->bit : 0;
        const bool has_default = f->def->sql_default != NULL || f->initial.data != NULL;
        map->nullable_defaults |= has_default && !f->def->not_null ? f->bit : 0;
        map->default_bounds |= merge_compares(f->merge) && f->initial.data != NULL ? f->bit : 0;
        map->insert_differs = (map->once_bits | map->computed_bits | map->default_bounds) != 0;
    }
    for (size_t i = 0; i < map->def->n_constraints; i++) {
        for (size_t k = 0; k < map->def->constraints[i]->n_fields; k++) {
            map->inserted_bits |= map->fields[map->def->constraints[i]->fields[k]].bit;
        }
    }
}

static void maps_note_sequences(struct maps *maps, const struct map *map)
{
    for (uint32_t i = 0; i < map->n_fields; i++) {
        if (map->fields[i].def->sequence != 0) {
            maps->any_sequences = true;
        }
    }
}

static bool maps_read(struct maps *maps)
{
    const Wbmap__Maps *message =
        (const Wbmap__Maps *)pb_unpack(&wbmap__maps__descriptor, maps->encoded, &maps->arena);
    if (message == NULL || message->n_maps > MAPS_MAX || (message->generation == 0 && message->n_maps > 0)) {
        return false;
    }
    struct map *all = arena_alloc(&maps->arena, (message->n_maps + 1) * sizeof *all);
    maps->generation = message->generation;
    maps->all = all;
    maps->n = (uint32_t)message->n_maps;
    for (uint32_t i = 0; i < maps->n; i++) {
        const Wbmap__Map *def = message->maps[i];
        all[i] = (struct map){.owner = maps,
            .def = def,
            .kind = map_kind_of(def),
            .index = i,
            .prefix = bytes_from_text(def->prefix),
            .hash = map_hash_definition(def)};
        if (all[i].kind == NULL || all[i].prefix.len == 0 || def->n_fields > MAP_FIELDS_MAX ||
            !map_read_fields(&all[i], &maps->arena) ||
            (def->collection != 0 && !map_read_collections(&all[i], &maps->arena))) {
            return false;
        }
        if (def->collection != 0) {
            maps->any_collections = true;
        }
        if (def->appends) {
            maps->any_appends = true;
        }
    }
    for (uint32_t i = 0; i < maps->n; i++) {
        maps_note_cascades(maps, &all[i]);
        map_note_columns(&all[i]);
        maps->any_ordered = maps->any_ordered || map_has_dependents(&all[i]) || all[i].unique_bits != 0 ||
                            map_revives_columns(&all[i]);
        maps->any_max_ages = maps->any_max_ages || map_has_max_age(&all[i]);
        maps->any_movable = maps->any_movable || all[i].cascaded_bits != 0;
        maps_note_sequences(maps, &all[i]);
    }
    return true;
}

struct maps *maps_decode(struct bytes encoded)
{
    if (encoded.len == 0 || encoded.len > MAPS_BYTES_MAX) {
        return NULL;
    }
    struct maps *maps = xcalloc(1, sizeof *maps);
    maps->refs = 1;
    arena_init(&maps->arena);
    void *copy = arena_alloc(&maps->arena, encoded.len);
    maps->encoded = bytes_of(memcpy(copy, encoded.data, encoded.len), encoded.len);
    if (!maps_read(maps)) {
        maps_unref(maps);
        return NULL;
    }
    return maps;
}

struct maps *maps_ref(struct maps *maps)
{
    if (maps != NULL) {
        maps->refs++;
    }
    return maps;
}

void maps_unref(struct maps *maps)
{
    if (maps != NULL && --maps->refs == 0) {
        arena_deinit(&maps->arena);
        free(maps);
    }
}

bool maps_equal(const struct maps *a, const struct maps *b)
{
    if (a == NULL || b == NULL) {
        return maps_generation(a) == maps_generation(b);
    }
    return bytes_equal(a->encoded, b->encoded);
}

/* ---- Values ---- */

/* Fields usually come in the mapping's order, so the search begins at @from and wraps around. */
static const struct map_field *map_find_field_from(const struct map *map, struct bytes name, uint32_t from)
{
    for (uint32_t i = from; i < from + map->n_fields; i++) {
        const struct map_field *field = &map->fields[i < map->n_fields ? i : i - map->n_fields];
        if (bytes_equal(field->name, name)) {
            return field;
        }
    }
    return NULL;
}

const struct map_field *map_find_field(const struct map *map, struct bytes name)
{
    return map_find_field_from(map, name, 0);
}

static bool map_key_is_collection(const struct map *map, struct bytes key)
{
    struct bytes collection, member;
    return map->collections != NULL && !map_split_member_key(map, key, &collection, &member);
}

const struct map_field *map_find_column(const struct map *map, struct bytes key, struct bytes name)
{
    if (map == NULL) {
        return NULL;
    }
    return map->def->is_string || map_key_is_collection(map, key) ? map_value_field(map)
                                                                  : map_find_field(map, name);
}

uint64_t map_following_bits(const struct map *map, uint64_t bits)
{
    uint64_t following = 0;
    for (uint32_t i = map->n_keys; map->needs_old_texts && i < map->n_fields; i++) {
        if (map->fields[i].followed != NULL && (map->fields[i].followed->bit & bits) != 0) {
            following |= map->fields[i].bit;
        }
    }
    return following;
}

bool map_compares_value(const struct map *map)
{
    const struct map_field *field = map != NULL ? map_value_field(map) : NULL;
    return field != NULL && merge_compares(field->merge);
}

bool map_initial_text(const struct map *map, struct bytes key, struct bytes name, struct bytes *text)
{
    const struct map_field *field = map_find_column(map, key, name);
    bool counts_from_zero = field == NULL || map_key_is_collection(map, key) ||
                            (map->def->is_string && !(map->def->creates && field->merge->adds));
    *text = counts_from_zero ? bytes_of(NULL, 0) : field->initial;
    return text->data != NULL;
}

bool map_parse_integer(const struct map_field *field, struct bytes text, int64_t *out)
{
    if (integer_parse(text, out)) {
        return true;
    }
    struct decimal number;
    switch (field == NULL ? 0 : field->def->type_oid) {
    case MAP_TYPE_INT2:
    case MAP_TYPE_INT4:
    case MAP_TYPE_INT8:
    case MAP_TYPE_FLOAT4:
    case MAP_TYPE_FLOAT8:
    case MAP_TYPE_NUMERIC:
        return decimal_parse(text, &number) && decimal_to_integer(&number, out);
    default:
        return false;
    }
}

struct bytes map_split_value(const struct map *map, struct bytes key, struct bytes value, struct bytes *texts)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX], unknown = {0};
    struct field given;
    uint32_t next = 0;
    memset(texts, 0, map->n_fields * sizeof *texts);
    if (map->def->is_string) {
        texts[map->n_keys] = value.data == NULL ? bytes_from_text("") : value;
    }
    for (size_t at = 0; !map->def->is_string && fields_next(value, &at, &given);) {
        const struct map_field *field = map_find_field_from(map, given.name, next);
        if (field == NULL) {
            if (unknown.data == NULL) {
                unknown = given.name;
            }
            continue;
        }
        next = (uint32_t)(field - map->fields);
        texts[next++] = given.value;
    }
    CHECK(map_split_key(map, key, parts));
    memcpy(texts, parts, map->n_keys * sizeof *texts);
    return unknown;
}

void map_join_value(const struct map *map, const struct bytes *texts, struct buf *out)
{
    buf_clear(out);
    if (map->def->is_string) {
        buf_append(out, texts[map->n_keys].data, texts[map->n_keys].len);
    } else {
        uint32_t count = 0;
        fields_begin(out);
        for (uint32_t i = 0; i < map->n_fields; i++) {
            if (texts[i].data != NULL) {
                fields_add(out, map->fields[i].name, texts[i]);
                count++;
            }
        }
        fields_end(out, count);
    }
    CHECK(!out->failed);
}

bool map_parent_key(const struct map *map, size_t n, const struct bytes *texts, struct buf *key)
{
    const Wbmap__Reference *reference = map->def->references[n];
    const struct map *parent = NULL;
    for (uint32_t i = 0; i < map->owner->n; i++) {
        if (map->owner->all[i].def->id == reference->parent) {
            parent = &map->owner->all[i];
        }
    }
    if (parent == NULL || reference->n_fields != parent->n_keys) {
        return false;
    }
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    for (uint32_t i = 0; i < parent->n_keys; i++) {
        if (reference->fields[i] >= map->n_fields || texts[reference->fields[i]].data == NULL) {
            return false;
        }
        parts[i] = texts[reference->fields[i]];
    }
    return map_join_key(parent, parts, key);
}
