#include "cluster-tests/sim/fakes/fake_table.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/pb.h"
#include "proto/test/maps_create.h"

enum { FIRST_ATTNUM = 2 }; /* behind the id */

static const char *const field_names[COLUMNS][2] = {{"name", "name"}, {"city", "town"}, {"visits", "calls"},
    {"price", "cost"}, {"note", "remark"}, {"extra", "more"}, {"born", "since"}, {"expires", "expires"}};

/* ---- Texts and columns ---- */

struct fake_text fake_text_of(uint64_t number)
{
    struct fake_text text = {""};
    snprintf(text.chars, sizeof text.chars, "%" PRIu64, number);
    return text;
}

uint64_t fake_text_number(struct fake_text text)
{
    return strtoull(text.chars, NULL, 10);
}

bool fake_text_equal(struct fake_text a, struct fake_text b)
{
    return strcmp(a.chars, b.chars) == 0;
}

const char *fake_column_name(enum fake_column column)
{
    return field_names[column][0];
}

const struct map_field *fake_column_field(const struct map *map, enum fake_column column)
{
    for (uint32_t i = 0; i < map->n_fields; i++) {
        if (map->fields[i].def->number == column + FIRST_ATTNUM) {
            return &map->fields[i];
        }
    }
    return NULL;
}

struct fake_text fake_column_convert(enum fake_column column, struct fake_text text)
{
    uint64_t number = fake_text_number(text);
    if (column == COLUMN_PRICE && number != 0) {
        snprintf(text.chars, sizeof text.chars, "%" PRIu64 ".00", number);
    }
    return column == COLUMN_VISITS ? fake_text_of(number) : text;
}

/* ---- Rows as keys ---- */

struct bytes fake_user_key(unsigned id)
{
    static const char *const keys[FAKE_USERS] = {
        "user:0", "user:1", "user:2", "user:3", "user:4", "user:5", "user:6", "user:7", "user:8"};
    return bytes_from_text(keys[id]);
}

int fake_user_id(struct bytes key)
{
    unsigned id = key.len == 0 ? FAKE_USERS : (unsigned)(key.data[key.len - 1] - '0');
    return id < FAKE_USERS && bytes_equal(key, fake_user_key(id)) ? (int)id : -1;
}

struct fake_user fake_user_of_hash(struct bytes hash, uint64_t expires_at_ms)
{
    struct fake_user user = {.exists = true};
    struct field field;
    for (size_t at = 0; fields_next(hash, &at, &field);) {
        for (unsigned c = 0; c < COLUMN_EXPIRES; c++) {
            if (bytes_equal(field.name, bytes_from_text(field_names[c][0])) ||
                bytes_equal(field.name, bytes_from_text(field_names[c][1]))) {
                CHECK(field.value.len < FAKE_TEXT_BYTES && user.columns[c].chars[0] == '\0');
                memcpy(user.columns[c].chars, field.value.data, field.value.len);
            }
        }
    }
    if (expires_at_ms != 0) {
        user.columns[COLUMN_EXPIRES] = fake_text_of(expires_at_ms);
    }
    return user;
}

void fake_table_load(const struct fake_table *t, const struct map *map, unsigned id, struct buf *out)
{
    struct fake_text key = fake_text_of(id);
    struct bytes texts[COLUMNS] = {bytes_from_text(key.chars)};
    for (uint32_t i = 1; i < map->n_fields; i++) {
        const char *text = t->users[id].columns[map->fields[i].def->number - FIRST_ATTNUM].chars;
        texts[i] = text[0] != '\0' ? bytes_from_text(text) : bytes_of(NULL, 0);
    }
    map_join_value(map, texts, out);
}

static bool column_is_mapped(const struct fake_catalog *catalog, unsigned column)
{
    return column != COLUMN_EXTRA || catalog->maps_extra;
}

bool fake_table_has(const struct fake_table *t, unsigned id, const struct fake_user *copy)
{
    for (unsigned c = 0; c < COLUMNS; c++) {
        if (column_is_mapped(&t->catalog, c) && !fake_text_equal(t->users[id].columns[c], copy->columns[c])) {
            return false;
        }
    }
    return t->users[id].exists == copy->exists;
}

/* ---- The mapping ---- */

static char *borrow_text(const char *text)
{
    return (char *)(uintptr_t)text;
}

static Wbmap__Field *field_init(Wbmap__Field *f, const char *name, Wbmap__Field__Role role, uint32_t number)
{
    wbmap__field__init(f);
    f->name = borrow_text(name);
    f->role = role;
    f->has_number = true;
    f->number = number;
    return f;
}

struct maps *fake_catalog_maps(const struct fake_catalog *catalog)
{
    if (catalog->generation == 0) {
        return NULL;
    }
    Wbmap__Field id, fields[COLUMNS], *list[COLUMNS];
    Wbmap__Map map = WBMAP__MAP__INIT, *all = &map;
    list[map.n_fields++] = field_init(&id, "id", WBMAP__FIELD__ROLE__KEY, 1);
    for (unsigned i = 0; i < COLUMN_EXPIRES; i++) {
        unsigned c = (catalog->first_column + i) % COLUMN_EXPIRES;
        if (column_is_mapped(catalog, c)) {
            list[map.n_fields++] = field_init(&fields[c], field_names[c][catalog->renamed >> c & 1],
                c == COLUMN_BORN ? WBMAP__FIELD__ROLE__READ : WBMAP__FIELD__ROLE__WRITTEN, c + FIRST_ATTNUM);
        }
    }
    fields[COLUMN_VISITS].has_initial = !catalog->broken;
    fields[COLUMN_VISITS].initial = pb_borrow(bytes_from_text("0"));
    map.id = 1;
    map.pattern = borrow_text("user:<id>");
    map.prefix = borrow_text("user:");
    map.sql_table = borrow_text("public.users");
    map.sql_expires = borrow_text("expires");
    map.fields = list;
    map.has_writes = map.writes = map.has_creates = map.creates = map.has_deletes = map.deletes = true;
    map.broken = catalog->broken ? borrow_text("a mapped column was renamed") : NULL;
    map.has_facts = true;
    map.facts = catalog->facts;
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = catalog->generation;
    message.n_maps = 1;
    message.maps = &all;
    struct maps *maps = maps_create(&message);
    CHECK(maps != NULL);
    return maps;
}

/* ---- Writes ---- */

struct fake_user_write fake_user_write_of(const struct flush_table_row *row)
{
    int id = fake_user_id(row->row.key);
    CHECK(id >= 0 && row->changed_columns != 0 && row->map->def->broken == NULL);
    struct fake_user_write w = {
        .id = (unsigned)id, .deletes = flush_table_row_deletes(row), .place = row->place};
    w.expired_ms = (row->changed_columns & CHANGED_EXPIRED) != 0 ? row->expired_by_ms : 0;
    if (row->row.deleted) {
        CHECK(row->changed_columns == CHANGED_DELETED || row->changed_columns == CHANGED_EXPIRED);
        return w;
    }
    struct bytes texts[COLUMNS];
    CHECK((row->changed_columns & ~(row->map->field_bits | CHANGED_EXPIRY | CHANGED_MADE | CHANGED_NEW |
                                      CHANGED_DELETED | CHANGED_EXPIRED)) == 0);
    CHECK(row->row.type == VALUE_HASH);
    CHECK(map_split_value(row->map, row->row.key, row->row.value, texts).data == NULL);
    w.sent = fake_user_of_hash(row->row.value, row->row.expires_at_ms);
    w.made = (row->changed_columns & CHANGED_MADE) != 0;
    w.is_new = (row->changed_columns & CHANGED_NEW) != 0;
    w.changed_columns = (row->changed_columns & CHANGED_EXPIRY) != 0 ? 1U << COLUMN_EXPIRES : 0;
    for (uint32_t i = 1; i < row->map->n_fields; i++) {
        const struct map_field *field = &row->map->fields[i];
        w.changed_columns |=
            (row->changed_columns & field->bit) != 0 ? 1U << (field->def->number - FIRST_ATTNUM) : 0;
    }
    return w;
}

const char *fake_user_apply(struct fake_user *user, const struct fake_user_write *w, uint64_t batch)
{
    uint64_t expires_ms = fake_text_number(user->columns[COLUMN_EXPIRES]);
    if (w->deletes && (w->expired_ms == 0 || (expires_ms != 0 && expires_ms <= w->expired_ms))) {
        *user = (struct fake_user){0};
    }
    if (!w->sent.exists) {
        return NULL;
    }
    if (user->exists && w->is_new) {
        return SQLSTATE_TAKEN;
    }
    if (!user->exists && !w->made) {
        return NULL;
    }
    for (unsigned c = 0; c < COLUMNS; c++) {
        if (!user->exists || (w->changed_columns >> c & 1) != 0) {
            user->columns[c] = fake_column_convert(c, w->sent.columns[c]);
        }
    }
    if (!user->exists && user->columns[COLUMN_BORN].chars[0] == '\0') {
        user->columns[COLUMN_BORN] = fake_text_of(batch);
    }
    if (!user->exists) {
        user->inserted_in = batch;
    }
    user->exists = true;
    if (user->columns[COLUMN_PRICE].chars[0] != '\0' && fake_text_number(user->columns[COLUMN_PRICE]) == 0) {
        return "22P02";
    }
    return user->columns[COLUMN_NAME].chars[0] == '\0' ? "23502" : NULL;
}
