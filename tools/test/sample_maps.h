/* Mappings for the tests of import: user:<id> to a table with columns of many types, day:<day>:<tag> to one
 * that has only its key and a note, the strings price:<id>, and the streams views:<site>. */
#ifndef WB_TOOLS_TEST_SAMPLE_MAPS_H
#define WB_TOOLS_TEST_SAMPLE_MAPS_H

#include "proto/maps/map_types.h"
#include "proto/maps/maps.h"
#include "proto/test/maps_create.h"

/* Messages of protobuf-c have no constant texts. */
static inline char *sample_text(const char *text)
{
    return (char *)(uintptr_t)text;
}

/* The caller calls maps_unref. */
static inline struct maps *sample_maps(void)
{
    enum { N_MAPS = 4, N_FIELDS = 16 };
    static const struct {
        size_t map;
        const char *name, *column, *type;
        uint32_t oid;
        Wbmap__Field__KeyType key_type;
        const char *suffix; /* NULL: it is no field of the key */
        const char *sql_default;
        bool not_null, read;
    } rows[N_FIELDS] = {
        {0, "id", "id", "bigint", MAP_TYPE_INT8, WBMAP__FIELD__KEY_TYPE__INT8, .suffix = ""},
        {0, "name", "name", "text", 25, .not_null = true},
        {0, "city", "\"Home Town\"", "text", .oid = 25},
        {0, "visits", "visits", "integer", MAP_TYPE_INT4, .sql_default = "0", .not_null = true},
        {0, "sum", "sum", "numeric", .oid = MAP_TYPE_NUMERIC},
        {0, "born", "born", "date", .oid = MAP_TYPE_DATE},
        {0, "seen", "seen", "timestamptz", MAP_TYPE_TIMESTAMPTZ, .sql_default = "now()"},
        {0, "photo", "photo", "bytea", .oid = MAP_TYPE_BYTEA},
        {0, "made", "made", "date", MAP_TYPE_DATE, .read = true},
        {1, "day", "day", "date", MAP_TYPE_DATE, WBMAP__FIELD__KEY_TYPE__DATE, .suffix = ":"},
        {1, "tag", "tag", "public.citext", 0, WBMAP__FIELD__KEY_TYPE__CITEXT, .suffix = ""},
        {1, "note", "note", "text", .oid = 25},
        {2, "id", "id", "integer", MAP_TYPE_INT4, WBMAP__FIELD__KEY_TYPE__INT4, .suffix = ""},
        {2, "price", "price", "numeric", .oid = MAP_TYPE_NUMERIC},
        {3, "site", "site", "integer", MAP_TYPE_INT4, WBMAP__FIELD__KEY_TYPE__INT4, .suffix = ""},
        {3, "path", "path", "text", .oid = 25},
    };
    static const char *const prefixes[] = {"user:", "day:", "price:", "views:"};
    static const char *const tables[] = {"users", "days", "prices", "views"};
    Wbmap__Map maps[N_MAPS], *map_list[N_MAPS];
    Wbmap__Field fields[N_FIELDS], *field_lists[N_MAPS][N_FIELDS];
    for (size_t i = 0; i < N_MAPS; i++) {
        maps[i] = (Wbmap__Map)WBMAP__MAP__INIT;
        maps[i].id = i + 1;
        maps[i].pattern = maps[i].prefix = sample_text(prefixes[i]);
        maps[i].sql_table = sample_text(tables[i]);
        maps[i].has_appends = maps[i].appends = i == 3;
        maps[i].has_writes = maps[i].writes = maps[i].has_creates = maps[i].creates = maps[i].appends;
        maps[i].sql_expires = maps[i].appends ? NULL : sample_text("until");
        maps[i].has_is_string = maps[i].is_string = i == 2;
        maps[i].fields = field_lists[i];
        map_list[i] = &maps[i];
    }
    for (size_t i = 0; i < N_FIELDS; i++) {
        Wbmap__Field *f = &fields[i];
        *f = (Wbmap__Field)WBMAP__FIELD__INIT;
        f->name = sample_text(rows[i].name);
        f->role = rows[i].suffix != NULL ? WBMAP__FIELD__ROLE__KEY
                  : rows[i].read         ? WBMAP__FIELD__ROLE__READ
                                         : WBMAP__FIELD__ROLE__WRITTEN;
        f->has_key_type = f->has_type_oid = f->has_not_null = true;
        f->key_type = rows[i].key_type;
        f->type_oid = rows[i].oid;
        f->not_null = rows[i].not_null;
        f->suffix = sample_text(rows[i].suffix);
        f->sql_column = sample_text(rows[i].column);
        f->sql_type = sample_text(rows[i].type);
        f->sql_default = sample_text(rows[i].sql_default);
        Wbmap__Map *map = &maps[rows[i].map];
        map->fields[map->n_fields++] = f;
    }
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = 1;
    message.maps = map_list;
    message.n_maps = N_MAPS;
    return maps_create(&message);
}

#endif
