#include "node/state/test/state_test_tables.h"

#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/level.h"
#include "proto/maps/map_types.h"
#include "proto/pb.h"
#include "proto/test/maps_create.h"

enum { TEST_TABLES_MAX = 8, TEST_FIELDS_MAX = 8 };

struct table_message {
    Wbmap__Map def;
    Wbmap__Field fields[TEST_FIELDS_MAX], *list[TEST_FIELDS_MAX];
    char words[64];
    Wbmap__Reference reference, *references;
    uint32_t referencing;
};

static void describe_test_field(Wbmap__Field *field, char *word, const char *initial)
{
    char sign = word[0], *number = word + strlen(word) - 1;
    field->has_number = field->has_type_oid = true;
    field->number = (uint32_t)(*number - '0');
    *number = '\0';
    field->name = word + strspn(word, "+$=#!~^@>");
    field->role = sign == '=' ? WBMAP__FIELD__ROLE__READ : WBMAP__FIELD__ROLE__WRITTEN;
    field->has_adds = field->adds = sign == '+' || sign == '$';
    field->has_is_unique = field->is_unique = sign == '!';
    field->sql_default = sign == '~' ? (char *)"draw()" : NULL;
    if (sign == '^' || sign == '@') {
        field->has_merge = true;
        field->merge = sign == '^' ? WBMAP__FIELD__MERGE__HIGHEST : WBMAP__FIELD__MERGE__ONCE;
    }
    if (sign == '>') {
        field->has_merge = true;
        field->merge = WBMAP__FIELD__MERGE__FOLLOWS;
    }
    if (strchr("+#~^", sign) != NULL) {
        field->type_oid = MAP_TYPE_INT8;
    } else if (sign == '$') {
        field->type_oid = MAP_TYPE_NUMERIC;
        field->has_typmod = true;
        field->typmod = (9 << 16 | 2) + MAP_TYPMOD_OFFSET;
    }
    if (initial != NULL && sign != '=') {
        field->has_initial = true;
        field->initial = pb_borrow(bytes_from_text(initial));
    }
}

static void describe_test_table(struct table_message *m, const struct test_table *table)
{
    Wbmap__Map *def = &m->def;
    wbmap__map__init(def);
    def->pattern = def->prefix = (char *)table->prefix;
    def->sql_table = (char *)(table->table != NULL ? table->table : table->prefix);
    def->id = bytes_hash(bytes_from_text(def->sql_table), 0);
    def->has_writes = def->writes = def->has_level = true;
    def->level = LEVEL_RELEASE_0_3;
    def->has_creates = def->creates = !table->without_creates;
    def->has_deletes = def->deletes = !table->appends;
    def->has_appends = def->appends = table->appends;
    def->has_is_string = def->is_string = table->is_string;
    def->sql_expires = table->expires ? (char *)"expires" : NULL;
    def->has_cascades = def->cascades = def->has_deletes_cascade = def->deletes_cascade = table->cascades;
    def->sql_deleted = table->deletes_softly ? (char *)"deleted_at" : NULL;
    def->has_is_referenced = def->is_referenced = table->is_referenced;
    def->has_listed = def->listed = table->listed;
    def->has_max_age_ms = table->max_age_ms != 0;
    def->max_age_ms = table->max_age_ms;
    def->fields = m->list;
    snprintf(m->words, sizeof m->words, "id1 %s", table->fields);
    for (char *rest = m->words, *word; (word = strsep(&rest, " ")) != NULL; def->n_fields++) {
        CHECK(def->n_fields < TEST_FIELDS_MAX);
        Wbmap__Field *field = m->list[def->n_fields] = &m->fields[def->n_fields];
        wbmap__field__init(field);
        describe_test_field(field, word, def->n_fields > 0 ? table->initial : NULL);
        field->has_not_null = field->not_null = table->not_null;
    }
    m->fields[0].role = WBMAP__FIELD__ROLE__KEY;
    if (table->collection != 0) {
        def->has_collection = true;
        def->collection = table->collection;
        m->fields[0].suffix = (char *)"}:";
        m->fields[1].role = WBMAP__FIELD__ROLE__KEY;
    }
}

static void describe_reference(struct table_message *child, Wbmap__Map *parent, bool cascades)
{
    wbmap__reference__init(&child->reference);
    child->referencing = 1;
    child->fields[1].has_is_cascaded = child->fields[1].is_cascaded = cascades;
    child->reference.parent = parent->id;
    child->reference.n_fields = 1;
    child->reference.fields = &child->referencing;
    child->references = &child->reference;
    child->def.n_references = 1;
    child->def.references = &child->references;
    child->def.has_cascades = child->def.cascades = parent->has_deletes_cascade = parent->deletes_cascade =
        cascades;
}

struct maps *test_tables_create(uint64_t generation, const struct test_table *tables)
{
    struct table_message all[TEST_TABLES_MAX];
    Wbmap__Map *list[TEST_TABLES_MAX];
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = generation;
    message.maps = list;
    for (size_t i = 0; tables[i].prefix != NULL; i++) {
        CHECK(i < TEST_TABLES_MAX);
        describe_test_table(&all[i], &tables[i]);
        if (tables[i].has_parent) {
            describe_reference(&all[i], &all[0].def, !tables[i].restricts);
        }
        list[message.n_maps++] = &all[i].def;
    }
    struct maps *maps = maps_create(&message);
    CHECK(maps != NULL);
    return maps;
}

const char *test_hash_print(struct bytes value, char room[TEST_HASH_TEXT_BYTES])
{
    size_t at = 0, len = 0;
    room[0] = '\0';
    for (struct field f; fields_next(value, &at, &f); len = strlen(room)) {
        snprintf(room + len, TEST_HASH_TEXT_BYTES - len, "%s%.*s=%.*s", len > 0 ? " " : "", (int)f.name.len,
            (const char *)f.name.data, (int)f.value.len, (const char *)f.value.data);
    }
    return room;
}
