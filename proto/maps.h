/* Mappings: which keys are rows of the application's tables (docs/tables.md). Immutable, with a reference
 * count. Pure.
 *
 * A key belongs to a mapping if the mapping would print it for some row. Its value is a hash with the
 * mapping's fields in their order, the key's first, without those that are NULL; or, for a string mapping,
 * the text of one column, and a row in which that is NULL has no key. */
#ifndef WB_PROTO_MAPS_H
#define WB_PROTO_MAPS_H

#include "proto/base/arena.h"
#include "proto/base/buf.h"
#include "proto/maps.pb-c.h"
#include "proto/value_type.h"

enum {
    MAPS_MAX = 64,
    MAPS_BYTES_MAX = 1000 * 1000, /* encoded: they are one log entry */
    MAP_KEY_FIELDS_MAX = 8,
    MAP_WRITTEN_FIELDS_MAX = 56,
    MAP_FIELDS_MAX = 256,
    MAP_INET_BYTES = 52,   /* of the longest address, with its mask and a terminator */
    MAP_TYPMOD_OFFSET = 4, /* what the typmod of char, varchar and numeric adds to the declared size */
};

/* What the writes of a row have named: these flags, and the bits of fields. The masks of writes that
 * coalesce are joined by named_join. */
#define NAMED_EXPIRY      UINT64_C(1)
#define NAMED_MADE        UINT64_C(2)  /* insert the row if there is none */
#define NAMED_DELETED     UINT64_C(4)  /* by a command */
#define NAMED_EXPIRED     UINT64_C(8)  /* deleted because its time had come */
#define NAMED_UNCHECKED   UINT64_C(16) /* written under another mapping, or none: it may not fit */
#define NAMED_REFUSED     UINT64_C(32) /* the same, and it must not reach this table */
#define NAMED_NEW         UINT64_C(64) /* with MADE: a row that is there is another's, and must stay */
#define NAMED_FIRST_FIELD UINT64_C(128)

/* A row is new only if its first write says so: after a delete, it takes the place of whatever is there. */
static inline uint64_t named_join(uint64_t older, uint64_t newer)
{
    return older == 0 ? newer : older | (newer & ~NAMED_NEW);
}

struct map_field {
    const Wbmap__Field *def;
    struct bytes name;
    struct bytes suffix;
    struct bytes initial; /* of a new hash; data is NULL if there is none */
    uint64_t bit;         /* 0 unless the role is WRITTEN */
};

struct map {
    struct maps *owner;
    const Wbmap__Map *def;
    uint32_t index; /* in owner->all */
    struct bytes prefix;
    const struct map_field *fields;
    uint32_t n_fields;
    uint32_t n_keys;     /* the first fields */
    uint64_t field_bits; /* of all fields */
    size_t added_bytes;  /* at most, to a new hash: names of the key's fields, initial texts */
    uint64_t hash;       /* of `def` */
};

struct maps {
    uint32_t refs;
    uint64_t generation;
    const struct map *all;
    uint32_t n;
    struct bytes encoded; /* a wbmap.Maps */
    struct arena arena;
};

/* Create mappings from a copy of the argument. NULL: it is invalid, or beyond the limits. */
struct maps *maps_decode(struct bytes encoded);
struct maps *maps_create(const Wbmap__Maps *message);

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
/* The mapping of @key, or NULL. */
const struct map *maps_find(const struct maps *maps, struct bytes key);

/* Split @key into the texts of its columns, which borrow from it. False: it is no key of @map. */
bool map_split_key(const struct map *map, struct bytes key, struct bytes parts[MAP_KEY_FIELDS_MAX]);
/* Replace the content of @out by the key of a row. False: the row has no key, because that would be too long
 * or would not split into @parts again. */
bool map_join_key(const struct map *map, const struct bytes *parts, struct buf *out);

/* Whether @text can stand for the key's column @i. */
typedef bool map_key_fits(const struct map *map, uint32_t i, struct bytes text);
/* True for the one spelling of each value, whether or not it contains a literal of the pattern. */
bool map_is_key_text(const struct map *map, uint32_t i, struct bytes text);
/* In how many ways @key consists of the pattern's literals and of texts that @fits accepts: 0, 1, or 2 for
 * more. Unless 0, @parts gets the way in which the last texts are shortest. */
unsigned map_count_splits(
    const struct map *map, struct bytes key, map_key_fits *fits, struct bytes parts[MAP_KEY_FIELDS_MAX]);
/* Get the spelling that PostgreSQL prints for the address @text. False: it is none. */
bool map_spell_inet(struct bytes text, char out[MAP_INET_BYTES]);
/* @month is from 1 to 12. */
int map_days_of_month(int year, int month);

static inline uint8_t map_value_type(const struct map *map)
{
    return map->def->is_string ? VALUE_STRING : VALUE_HASH;
}
/* The field @name, or NULL. */
const struct map_field *map_find_field(const struct map *map, struct bytes name);
/* Get the text that the field @name has in a new hash of @map, which may be NULL. False: none. */
bool map_initial_text(const struct map *map, struct bytes name, struct bytes *text);
/* integer_parse, for an increment of the field @name or the string of @map, which may be NULL. In a column of
 * a number type, a whole number may have any decimal form: PostgreSQL prints 5.00 and 1e+06. */
bool map_parse_integer(const struct map *map, struct bytes name, struct bytes text, int64_t *out);
/* Get the text of each of the n_fields fields from the @value of @key; data is NULL where there is none. The
 * key's fields come from @key. Returns the name of a field that @map lacks; its data is NULL if there is
 * none. */
struct bytes map_split_value(
    const struct map *map, struct bytes key, struct bytes value, struct bytes *texts);
/* The reverse: replace the content of @out by the value. */
void map_join_value(const struct map *map, const struct bytes *texts, struct buf *out);

#endif
