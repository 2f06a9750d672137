#include "cluster-tests/sim/fakes/fake_collections.h"

#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/level.h"
#include "proto/maps/map_types.h"
#include "proto/pb.h"
#include "proto/maps/sums.h"
#include "proto/test/maps_create.h"

enum { FIELD_OWNER, FIELD_MEMBER, FIELD_VALUE, MEMBER_FIELDS };

static struct collection_table {
    char name[8], pattern[16], row_prefix[16];
    uint8_t type;
} collection_tables[COLLECTION_KINDS] = {
    [KIND_SET] = {"likes", "likes:{<id>}", "likes:{", VALUE_SET},
    [KIND_SORTED] = {"board", "board:<id>", "{board:", VALUE_ZSET},
    [KIND_ADDING] = {"points", "points:{<id>}", "points:{", VALUE_ZSET},
    [KIND_HASH] = {"cart", "cart:<id>", "{cart:", VALUE_HASH},
};
static char member_fields[MEMBER_FIELDS][8] = {"id", "member", "value"};
static char member_suffixes[FIELD_VALUE][4] = {"}:", ""};

/* ---- Content ---- */

void fake_collection_put(struct fake_collection *c, unsigned member, int32_t value)
{
    c->members |= 1U << member;
    c->values[member] = value;
}

void fake_collection_remove(struct fake_collection *c, unsigned member)
{
    c->members &= ~(1U << member);
    c->values[member] = 0;
}

unsigned fake_collections_differ(const struct fake_collection *a, const struct fake_collection *b)
{
    unsigned members = a->members ^ b->members;
    for (unsigned m = 0; m < COLLECTION_MEMBERS; m++) {
        if (a->values[m] != b->values[m]) {
            members |= 1U << m;
        }
    }
    return members;
}

/* ---- Keys ---- */

uint8_t collection_value_type(unsigned collection)
{
    return collection_tables[collection_kind_of(collection)].type;
}

static bool table_is_braced(const struct collection_table *table)
{
    return table->row_prefix[0] == '{';
}

struct fake_text collection_key(unsigned collection)
{
    const struct collection_table *table = &collection_tables[collection_kind_of(collection)];
    struct fake_text key = {""};
    snprintf(key.chars, sizeof key.chars, table_is_braced(table) ? "%.7s:%u" : "%.7s:{%u}", table->name,
        collection);
    return key;
}

struct fake_text member_row_key(unsigned row)
{
    unsigned collection = row / COLLECTION_MEMBERS;
    struct fake_text key = {""};
    snprintf(key.chars, sizeof key.chars, "%.8s%u}:%c",
        collection_tables[collection_kind_of(collection)].row_prefix, collection,
        member_name(row % COLLECTION_MEMBERS).data[0]);
    return key;
}

struct bytes member_name(unsigned member)
{
    return bytes_of(&"abcdefghijklmnopqrstuvwxyz"[member], 1);
}

int member_id(struct bytes name)
{
    unsigned member = name.len == 1 ? (unsigned)(name.data[0] - 'a') : COLLECTION_MEMBERS;
    return member < COLLECTION_MEMBERS ? (int)member : -1;
}

int collection_id(struct bytes key)
{
    for (unsigned id = 0; id < COLLECTIONS; id++) {
        struct fake_text name = collection_key(id);
        if (bytes_equal(key, bytes_from_text(name.chars))) {
            return (int)id;
        }
    }
    return -1;
}

int member_row_id(struct bytes key)
{
    enum { TAIL_BYTES = 4 }; /* as "7}:a" */
    for (unsigned kind = 0; kind < COLLECTION_KINDS; kind++) {
        struct bytes prefix = bytes_from_text(collection_tables[kind].row_prefix);
        if (key.len == prefix.len + TAIL_BYTES && bytes_begin_with(key, prefix)) {
            int member = member_id(bytes_of(key.data + key.len - 1, 1));
            CHECK(member >= 0);
            return (key.data[prefix.len] - '0') * COLLECTION_MEMBERS + member;
        }
    }
    return -1;
}

/* ---- The mappings ---- */

static void describe_member_fields(enum collection_kind kind, Wbmap__Field *fields, Wbmap__Field **list)
{
    for (unsigned f = 0; f < MEMBER_FIELDS; f++) {
        list[f] = &fields[f];
        wbmap__field__init(list[f]);
        fields[f].name = member_fields[f];
        fields[f].role = f == FIELD_VALUE ? WBMAP__FIELD__ROLE__WRITTEN : WBMAP__FIELD__ROLE__KEY;
        fields[f].suffix = f == FIELD_VALUE ? NULL : member_suffixes[f];
        fields[f].has_number = fields[f].has_not_null = fields[f].not_null = true;
        fields[f].number = f + 1;
        fields[f].has_type_oid = f != FIELD_MEMBER;
        fields[f].type_oid = MAP_TYPE_INT8;
    }
    fields[FIELD_OWNER].has_key_type = true;
    fields[FIELD_OWNER].key_type = WBMAP__FIELD__KEY_TYPE__INT8;
    Wbmap__Field *value = &fields[FIELD_VALUE];
    value->has_adds = value->adds = value->has_initial = kind == KIND_ADDING;
    value->initial = pb_borrow(bytes_from_text("0"));
}

struct maps *fake_collections_maps(const struct fake_catalog *catalog)
{
    Wbmap__Field fields[COLLECTION_KINDS][MEMBER_FIELDS], *lists[COLLECTION_KINDS][MEMBER_FIELDS];
    Wbmap__Map defs[COLLECTION_KINDS], *all[COLLECTION_KINDS];
    for (unsigned place = 0; place < COLLECTION_KINDS; place++) {
        unsigned kind = (place + catalog->first_column) % COLLECTION_KINDS;
        struct collection_table *table = &collection_tables[kind];
        Wbmap__Map *def = all[place] = &defs[place];
        describe_member_fields((enum collection_kind)kind, fields[place], lists[place]);
        wbmap__map__init(def);
        def->id = kind + 1;
        def->pattern = table->pattern;
        def->prefix = table->row_prefix;
        def->sql_table = table->name;
        def->n_fields = kind == KIND_SET ? FIELD_VALUE : MEMBER_FIELDS;
        def->fields = lists[place];
        def->has_writes = def->writes = def->has_creates = def->creates = true;
        def->has_deletes = def->deletes = def->has_level = def->has_collection = def->has_braced = true;
        def->has_facts = true;
        def->facts = catalog->facts;
        def->level = LEVEL_COLLECTIONS;
        def->collection = table->type;
        def->braced = table_is_braced(table);
    }
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = catalog->generation;
    message.n_maps = COLLECTION_KINDS;
    message.maps = all;
    struct maps *maps = maps_create(&message);
    CHECK(maps != NULL);
    return maps;
}

/* ---- Rows ---- */

void fake_member_load(const struct fake_collection *all, const struct map *map, unsigned row, struct buf *out)
{
    unsigned collection = row / COLLECTION_MEMBERS, member = row % COLLECTION_MEMBERS;
    struct fake_text owner = fake_text_of(collection);
    struct fake_text value = fake_text_of((uint64_t)all[collection].values[member]);
    const struct bytes texts[MEMBER_FIELDS] = {
        bytes_from_text(owner.chars), member_name(member), bytes_from_text(value.chars)};
    map_join_value(map, texts, out);
}

struct counter_write member_write_of(const struct flush_table_row *row)
{
    uint64_t changed = row->changed_columns, bits = row->map->field_bits;
    int id = member_row_id(row->row.key);
    struct sums sums;
    sums.counters = 0;
    CHECK(id >= 0 && changed != 0 && sums_add_encoded(&sums, row->sums));
    CHECK((changed & ~(bits | CHANGED_MADE | CHANGED_BARE | CHANGED_DELETED)) == 0);
    CHECK((sums.counters & ~(changed & row->map->sum_bits)) == 0);
    CHECK(!row->row.deleted || changed == CHANGED_DELETED);
    struct counter_write w = {.id = (unsigned)id,
        .sent.exists = !row->row.deleted,
        .sets_visits = (changed & ~sums.counters & bits) != 0,
        .deletes = (changed & CHANGED_DELETED) != 0,
        .inserts = (changed & CHANGED_MADE) != 0,
        .version = row->row.version,
        .place = row->place};
    memcpy(w.key, row->row.key.data, row->row.key.len);
    if (!row->row.deleted) {
        struct bytes texts[MEMBER_FIELDS];
        CHECK(map_split_value(row->map, row->row.key, row->row.value, texts).data == NULL);
        CHECK(bits == 0 || integer_parse(texts[FIELD_VALUE], &w.sent.visits));
    }
    if (sums.counters != 0) {
        w.sum = (int64_t)sums_find(&sums, bits)->added.whole;
    }
    return w;
}

void fake_member_apply(struct fake_collection *all, const struct counter_write *w)
{
    unsigned collection = w->id / COLLECTION_MEMBERS, member = w->id % COLLECTION_MEMBERS;
    struct fake_collection *c = &all[collection];
    if (w->deletes) {
        fake_collection_remove(c, member);
    }
    bool exists = fake_collection_has(c, member);
    if (!exists && !w->inserts) {
        return;
    }
    bool sets = w->sets_visits || (!exists && collection_kind_of(collection) != KIND_ADDING);
    int64_t value = sets ? w->sent.visits : c->values[member] + w->sum;
    fake_collection_put(c, member, (int32_t)(member == ROUNDED_MEMBER ? value - value % 2 : value));
}

bool fake_member_is_exact(const struct fake_collection *all, const struct counter_write *w)
{
    const struct fake_collection *c = &all[w->id / COLLECTION_MEMBERS];
    unsigned member = w->id % COLLECTION_MEMBERS;
    return fake_collection_has(c, member) == w->sent.exists && c->values[member] == w->sent.visits;
}
