/* Mappings say which keys are rows of the application's tables (docs/guides/tables.md). A struct maps is
 * immutable and reference-counted. Pure.
 *
 * A key belongs to a mapping if some row could have that key under the mapping's pattern. The key's value is
 * a hash with the mapping's fields in their order, beginning with the columns of the key; NULL columns are
 * left out. In a string mapping the value is the text of one column, and a row in which that column is NULL
 * has no key.
 *
 * A mapping that appends has streams and events instead. A stream is a key of the pattern, and never has a
 * value. Each of its events is a row to insert, under the key "{stream}:id", or "stream:id" if the stream has
 * a hash tag, so that both have one slot. The id is the time in milliseconds, "-", and a number.
 *
 * In a mapping of collections, a key of the pattern is a hash, a set or a sorted set, and is never written to
 * the log. Each of its members is an ordinary row, under the key "{collection}:member", or
 * "collection:member" if the pattern has a hash tag. */
#ifndef WB_PROTO_MAPS_H
#define WB_PROTO_MAPS_H

#include "proto/base/arena.h"
#include "proto/base/buf.h"
#include "proto/limits.h"
#include "proto/maps/map_kind.h"
#include "proto/maps/map_merge.h"
#include "proto/value_type.h"

enum {
    MAPS_MAX = 64,
    MAPS_BYTES_MAX = 1000 * 1000, /* encoded; all mappings must fit into one log entry */
    MAP_KEY_FIELDS_MAX = 8,
    MAP_WRITTEN_FIELDS_MAX = 56,
    MAP_FIELDS_MAX = 256,
    MAP_FOLLOWING_BYTES_MAX = 64 * 1024, /* of a text in `follows`, which is retained for each flush */
    MAP_EVENT_ID_BYTES = 42,             /* with a terminating 0 */
    MAP_STREAM_BYTES_MAX = 980,          /* leaves room in a key for "{}:" and an id */
    MAP_INET_BYTES = 52,                 /* the longest inet text, with its netmask and a terminating 0 */
    MAP_TYPMOD_OFFSET = 4, /* what the typmod of char, varchar and numeric adds to the declared size */
};

struct map_field {
    const Wbmap__Field *def;
    const struct map_merge *merge;
    const struct map_field *followed; /* with `follows`: the one field that is compared; else NULL */
    struct bytes name;
    struct bytes suffix;  /* of a key column: the literal that follows it in the pattern */
    struct bytes initial; /* the field's value in a new hash; data is NULL if it has none */
    uint64_t bit;         /* the field's bit among the changed columns; 0 unless its role is WRITTEN */
};

struct map {
    struct maps *owner;
    const Wbmap__Map *def;
    const struct map_kind *kind;
    uint32_t index; /* in owner->all */
    struct bytes prefix;
    const struct map_field *fields;
    uint32_t n_fields;
    uint32_t n_keys;      /* the first n_keys fields are the columns of the key */
    uint64_t field_bits;  /* the bits of all fields together */
    uint64_t sum_bits;    /* of the fields whose writes are sums (sums.h) */
    bool needs_old_texts; /* some field does: see merge_needs_old_text */
    bool has_children;    /* its deletes cascade to a mapping that is written, and that references it */
    bool references_itself;
    bool keeps_columns;     /* some field is only read, or only inserted, so no update sets it */
    bool insert_differs;    /* a later write must know whether an addition inserts its row */
    bool rounds;            /* the column of some written field rounds numbers */
    uint64_t unique_bits;   /* of the fields with wbmap.Field.is_unique */
    uint64_t cascaded_bits; /* likewise, with is_cascaded */
    uint64_t once_bits;     /* of the fields that only an insert sets */
    /* Of the fields whose later values an insert must not carry: those in the constraints that `discards`
     * covers, and those in a circle of foreign keys. */
    uint64_t inserted_bits;
    uint64_t computed_bits;     /* of the fields whose DEFAULT is no constant; also CHANGED_EXPIRY */
    uint64_t nullable_defaults; /* of the fields that an insert gives their DEFAULT, and an update NULL */
    uint64_t default_bounds;    /* of the compared fields whose DEFAULT is a constant */
    size_t added_bytes;         /* the most that key columns and initial values add to a new hash */
    uint64_t hash;              /* of `def` */
    /* Only in a mapping of collections: the pattern of their keys. It has no fields but those of the key. */
    const struct map *collections;
};

struct maps {
    uint32_t refs;
    uint64_t generation;
    const struct map *all;
    uint32_t n;
    bool any_appends, any_collections;
    bool any_ordered;     /* some mapping has dependents or unique columns, or revives columns */
    bool any_movable;     /* some mapping has cascaded_bits */
    bool any_sequences;   /* some field has a wbmap.Field.sequence */
    bool any_max_ages;    /* some mapping has a wbmap.Map.max_age_ms */
    struct bytes encoded; /* a wbmap.Maps */
    struct arena arena;
};

/* Create mappings from a copy of @encoded. Returns NULL if the mappings are invalid or exceed a limit. */
struct maps *maps_decode(struct bytes encoded);

/* In these functions, NULL stands for generation 0, which has no mappings. */
struct maps *maps_ref(struct maps *maps);
void maps_unref(struct maps *maps);
bool maps_equal(const struct maps *a, const struct maps *b);
static inline uint64_t maps_generation(const struct maps *maps)
{
    return maps == NULL ? 0 : maps->generation;
}
static inline uint32_t maps_count(const struct maps *maps)
{
    return maps == NULL ? 0 : maps->n;
}

static inline bool maps_have_sequence(const struct maps *maps)
{
    return maps != NULL && maps->any_sequences;
}
static inline bool maps_have_max_age(const struct maps *maps)
{
    return maps != NULL && maps->any_max_ages;
}
/* Do the copies of @map (may be NULL) have a maximum age, instead of triggers that report changes? */
static inline bool map_has_max_age(const struct map *map)
{
    return map != NULL && map->def->max_age_ms != 0;
}
/* The mapping of @key, or NULL. */
const struct map *maps_find(const struct maps *maps, struct bytes key);
/* Does the kind of @map allow @use? False if @map is NULL. */
static inline bool map_allows(const struct map *map, enum map_use use)
{
    return map != NULL && (map->kind->uses & use) != 0;
}
/* The bits of the fields that follow one of the fields @bits. */
uint64_t map_following_bits(const struct map *map, uint64_t bits);
/* Can a flush of @map go wrong if it is repeated? */
static inline bool map_has_additions(const struct map *map)
{
    return map->kind->appended || map->sum_bits != 0;
}
/* Could it do lasting harm if a valid write to @map reached its table after later ones? A delete could
 * cascade to a row that has moved away, the next owner of a unique value be discarded, or a swap be torn
 * apart. */
static inline bool map_rows_must_keep_order(const struct map *map)
{
    return !map->kind->appended && (map->cascaded_bits != 0 || map->def->discards_duplicates ||
                                       (map->unique_bits != 0 && map->def->deferrable));
}
/* What describes the keys that clients use: @map itself, or the pattern of its collections. */
static inline const struct map *map_pattern(const struct map *map)
{
    return map->collections != NULL ? map->collections : map;
}
/* The field with the value of a string, or with the value or score of a member; else NULL. */
static inline const struct map_field *map_value_field(const struct map *map)
{
    bool has_one = map->kind->columns == MAP_COLUMNS_VALUE || map->kind->columns == MAP_COLUMNS_SCORE;
    return has_one ? &map->fields[map->n_keys] : NULL;
}
/* Has a member of @map further fields? Only then is the key of its row written like a hash. */
static inline bool map_has_member_fields(const struct map *map)
{
    return map->collections != NULL && map->n_fields > map->n_keys + (map_value_field(map) != NULL ? 1 : 0);
}
/* Does a delete remove the row? A soft delete (sql_deleted) only sets a column, and cascades to nothing. */
static inline bool map_deletes_rows(const struct map *map)
{
    return map->def->deletes && map->def->sql_deleted == NULL;
}
static inline bool map_starts_cascades(const struct map *map)
{
    return map_deletes_rows(map) && map->def->deletes_cascade;
}

/* Does a write of a whole value take columns from the old row? */
static inline bool map_builds_on_row(const struct map *map)
{
    return map->needs_old_texts || map->keeps_columns;
}

/* Can a row of @map, which has members, be left out of its hash because its value is NULL? */
static inline bool map_value_is_nullable(const struct map *map)
{
    return map->kind->columns == MAP_COLUMNS_VALUE && !map_value_field(map)->def->not_null;
}

/* Can the delete of a row of @map (may be NULL) change other rows, or be refused because of them? */
static inline bool map_has_dependents(const struct map *map)
{
    return map != NULL && map_deletes_rows(map) && (map->def->deletes_cascade || map->def->is_referenced);
}

/* Do some columns of a row of @map outlast its delete? */
static inline bool map_keeps_deleted_columns(const struct map *map)
{
    return map->keeps_columns && map->def->sql_deleted != NULL;
}

/* Does a row of @map (may be NULL) that comes back have columns which its copy lacks until the flush? */
static inline bool map_revives_columns(const struct map *map)
{
    return map != NULL && map->keeps_columns && (map->def->sql_deleted != NULL || map->collections != NULL);
}

/* May a write to @map (may be NULL) find its row expired, and have to cascade its delete first? */
static inline bool map_expiry_cascades(const struct map *map)
{
    return map != NULL && map->def->sql_expires != NULL && map_starts_cascades(map);
}

/* Can a write to @map (may be NULL) that is no delete change other rows? */
static inline bool map_writes_cascade(const struct map *map)
{
    return map_expiry_cascades(map) || (map != NULL && map->def->updates_cascade);
}

/* Split @key into the texts of its columns; @parts borrow from @key. Returns false if @key is not of @map.
 * The columns of an event are those of its stream. Those of a collection have an empty member. */
bool map_split_key(const struct map *map, struct bytes key, struct bytes parts[MAP_KEY_FIELDS_MAX]);
/* Replace the content of @out by the key of the row whose key columns are @parts. Returns false if the row
 * has no key: the key would be too long, or would split differently, as "x:y" and "z" do under "{a}:{b}". */
bool map_join_key(const struct map *map, const struct bytes *parts, struct buf *out);
/* Replace the content of @key by the key of the parent that the @n'th reference of @map points to, for a row
 * whose fields have @texts. False: the reference names no key, for example because a field is NULL. */
bool map_parent_key(const struct map *map, size_t n, const struct bytes *texts, struct buf *key);
/* Write the key of the event @id of @stream into @room. Its data is NULL if it would be too long. */
struct bytes map_join_event_key(struct bytes stream, struct bytes id, uint8_t room[LIMIT_KEY_BYTES]);
/* The mapping of @key if the key is a stream, or else NULL. */
const struct map *maps_find_stream(const struct maps *maps, struct bytes key);
bool maps_is_stream_or_event(const struct maps *maps, struct bytes key);
/* Like maps_find, but quicker, for a @key that is known to be mapped. */
const struct map *maps_find_of_mapped(const struct maps *maps, struct bytes key);
/* Will @event, which map_join_event_key has made for @stream, be taken for that by every node? */
bool map_event_key_is_sound(const struct map *map, struct bytes stream, struct bytes event);
/* The time of the event with @key. */
uint64_t map_event_stamp_ms(struct bytes key);
/* Get the stream and the time of the event @key. Returns false if @key is not an event of @map. */
bool map_split_event_key(const struct map *map, struct bytes key, struct bytes *stream, uint64_t *stamp_ms);

/* The mapping of @key if the key is a collection, or else NULL. */
const struct map *maps_find_collection(const struct maps *maps, struct bytes key);
/* Can the rows of the @collection of @map have keys? Not if it has braces in a placeholder, for example. */
bool map_collection_is_sound(const struct map *map, struct bytes collection);
/* Write the key of the row of @member into @room. Its data is NULL if no row can have that member. */
struct bytes map_join_member_key(
    const struct map *map, struct bytes collection, struct bytes member, uint8_t room[LIMIT_KEY_BYTES]);
/* The reverse; both results borrow from @key. False: @key is not a row of a collection of @map (may be
 * NULL). */
bool map_split_member_key(
    const struct map *map, struct bytes key, struct bytes *collection, struct bytes *member);

/* Whether @text can stand for the key's column @i. */
typedef bool map_key_fits(const struct map *map, uint32_t i, struct bytes text);
/* A map_key_fits: is @text a value of key column @i, spelled as PostgreSQL prints it? The value may contain
 * the column's suffix. */
bool map_is_key_text(const struct map *map, uint32_t i, struct bytes text);
/* Count the ways to split @key into the pattern's literals and column texts that @fits accepts. Returns 0, 1,
 * or 2 for several. Unless the result is 0, @parts gets the split in which the last columns are shortest. */
unsigned map_count_splits(
    const struct map *map, struct bytes key, map_key_fits *fits, struct bytes parts[MAP_KEY_FIELDS_MAX]);
/* Write the address @text as PostgreSQL prints an inet. Returns false if @text is not an address. */
bool map_spell_inet(struct bytes text, char out[MAP_INET_BYTES]);
/* @month is from 1 to 12. */
int map_days_of_month(int year, int month);

/* The scale of a numeric column that has a typmod; negative from PostgreSQL 15 on. */
static inline int map_numeric_scale(const Wbmap__Field *field)
{
    return (int)(((field->typmod - MAP_TYPMOD_OFFSET) & 0x7ff) ^ 1024) - 1024;
}
/* The field @name, or NULL. */
const struct map_field *map_find_field(const struct map *map, struct bytes name);
/* The field whose column gets what a command on @key writes under @name: the field @name of a row, but the
 * value field of a string or a collection. NULL: there is none, or @map is NULL. */
const struct map_field *map_find_column(const struct map *map, struct bytes key, struct bytes name);
/* Is the score or value of @map (may be NULL) in highest or lowest? Then a write must reach the table even if
 * it equals the copy: the row may have another value by then. */
bool map_compares_value(const struct map *map);
/* Must a command pass on members of @map (may be NULL) that the copy has? A cascade may have deleted them. */
static inline bool map_may_reinsert_members(const struct map *map)
{
    return map != NULL && map->def->cascades && map->def->writes && map->def->creates;
}
/* Get the text from which an increment of that column counts if @key has no row. Returns false if there is
 * none. Without `creates` there is none: the increment then needs a row whose value is NULL. */
bool map_initial_text(const struct map *map, struct bytes key, struct bytes name, struct bytes *text);
/* Parse @text for an increment of @field. If that is NULL, this is integer_parse. A numeric column may also
 * hold a whole number in any decimal form, because PostgreSQL prints 5.00 and 1e+06. */
bool map_parse_integer(const struct map_field *field, struct bytes text, int64_t *out);
/* What @field (may be NULL) has after an increment whose sum is @number. */
static inline int64_t map_bound_integer(const struct map_field *field, int64_t number)
{
    return field != NULL && field->merge->adds && field->merge->bound != BOUND_NONE && number < 0 ? 0
                                                                                                  : number;
}
/* Split the @value of @key into @texts, one for each of the n_fields fields; data is NULL for a missing
 * field. The key's columns are taken from @key. Returns the name of the first field in @value that @map does
 * not have; data is NULL if all are known. */
struct bytes map_split_value(
    const struct map *map, struct bytes key, struct bytes value, struct bytes *texts);
/* The reverse of map_split_value: replace the content of @out by the value. */
void map_join_value(const struct map *map, const struct bytes *texts, struct buf *out);

/* Does an expiry mark a row of @map as deleted, instead of removing it? */
static inline bool map_expires_softly(const struct map *map)
{
    return map->def->sql_expires != NULL && map->def->sql_deleted != NULL;
}

/* Does an insert need a value for @field, and @text is none? Such an insert has not happened yet, so a later
 * command can still set a column of `once`. */
static inline bool map_insert_lacks_text(const struct map_field *field, struct bytes text)
{
    return text.data == NULL && field->def->not_null && field->def->sql_default == NULL;
}

#endif
