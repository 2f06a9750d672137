#include "node/group/collections/member_rows.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/maps/map_types.h"

struct bytes member_text_of_row(const struct map *map, const struct value *value, uint8_t type)
{
    struct bytes text = bytes_from_text("");
    if (value == NULL || type != VALUE_HASH ||
        (map_value_field(map) != NULL &&
            !fields_find(value_bytes(value), map->fields[map->n_keys].name, &text))) {
        return bytes_of(NULL, 0);
    }
    return text;
}

struct bytes member_text_of_score(const struct map *map, double score, char room[SCORE_TEXT_BYTES])
{
    if (isnan(score)) {
        return bytes_of(NULL, 0);
    }
    if (map->kind->columns == MAP_COLUMNS_NONE) {
        return bytes_from_text("");
    }
    uint32_t type = map_value_field(map)->def->type_oid;
    bool is_float = type == MAP_TYPE_FLOAT4 || type == MAP_TYPE_FLOAT8;
    return score_print(is_float ? score : score + 0.0, room); /* adding 0 turns -0 into 0 */
}

struct value *member_make_row(
    const struct map *map, struct bytes key, const struct value *copy, struct bytes text)
{
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(map, key, copy != NULL ? value_bytes(copy) : bytes_of(NULL, 0), texts);
    if (map_value_field(map) != NULL) {
        texts[map->n_keys] = text;
    }
    struct buf encoded = {0};
    map_join_value(map, texts, &encoded);
    struct value *row = value_create(buf_bytes(&encoded));
    buf_deinit(&encoded);
    return row;
}

/* A row whose score is NaN is no member. */
static double member_score(const struct map *map, struct bytes text)
{
    double score = 0;
    bool is_member =
        text.data != NULL && (map->kind->columns == MAP_COLUMNS_NONE || score_parse(text, &score));
    return is_member ? score : SET_ABSENT;
}

static struct value *members_put_in_set(
    const struct map *map, struct value *set, const struct field *members, uint32_t n)
{
    struct set_member *changes = xmalloc(n * sizeof *changes);
    for (uint32_t i = 0; i < n; i++) {
        changes[i] =
            (struct set_member){.name = members[i].name, .score = member_score(map, members[i].value)};
    }
    set = set_change_owned(set, map->kind->key_type, changes, n);
    free(changes);
    return set;
}

static struct value *members_put_in_hash(struct value *hash, const struct field *members, uint32_t n)
{
    struct field *present = xmalloc(n * sizeof *present);
    struct bytes *absent = xmalloc(n * sizeof *absent);
    uint32_t n_present = 0, n_absent = 0, changed;
    for (uint32_t i = 0; i < n; i++) {
        if (members[i].value.data != NULL) {
            present[n_present++] = members[i];
        } else {
            absent[n_absent++] = members[i].name;
        }
    }
    if (n_present > 0) {
        struct value *before = hash;
        hash = value_hash_set(before, present, n_present, &changed);
        value_unref(before);
    }
    if (n_absent > 0) {
        struct value *before = hash;
        hash = value_hash_remove(before, absent, n_absent, &changed);
        value_unref(before);
    }
    free(present);
    free(absent);
    return hash;
}

struct value *members_put(
    const struct map *map, struct value *collection, const struct field *members, uint32_t n)
{
    if (n == 0) {
        return collection;
    }
    return map->kind->key_type == VALUE_HASH ? members_put_in_hash(collection, members, n)
                                             : members_put_in_set(map, collection, members, n);
}

bool member_is_current(const struct map *map, struct value *collection, struct field member)
{
    if (map->kind->key_type != VALUE_HASH) {
        double has = set_find(collection, member.name), wanted = member_score(map, member.value);
        return has == wanted || (isnan(has) && isnan(wanted));
    }
    struct bytes text;
    if (!value_hash_find(collection, member.name, &text)) {
        return member.value.data == NULL;
    }
    return member.value.data != NULL && bytes_equal(text, member.value);
}
