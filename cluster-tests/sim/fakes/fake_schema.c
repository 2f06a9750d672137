#include "cluster-tests/sim/fakes/fake_schema.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#include "proto/base/check.h"
#include "proto/level.h"
#include "proto/maps/map_types.h"
#include "proto/pb.h"
#include "proto/test/maps_create.h"

enum {
    OID_TEXT = 25,
    FIRST_ATTNUM = 3,
    OWNER_KEY_BYTES = 5,
    DECIMAL_TYPMOD = (18 << 16 | 2) + MAP_TYPMOD_OFFSET
};

/* ---- Columns ---- */

unsigned fake_table_columns(const struct fake_table *t, enum fake_role first, enum fake_role last)
{
    unsigned columns = 0;
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        if (t->columns[c].role >= first && t->columns[c].role <= last) {
            columns |= 1U << c;
        }
    }
    return columns;
}

unsigned fake_table_computed(const struct fake_table *t)
{
    unsigned columns = 0;
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        columns |= (unsigned)t->columns[c].computed << c;
    }
    return columns;
}

static bool column_is_value(const struct fake_table *t, unsigned column)
{
    return column == FAKE_VALUE_COLUMN && fake_table_has_value(t);
}

bool fake_table_has_fields(const struct fake_table *t)
{
    return fake_table_columns(t, ROLE_READS, ROLE_FOLLOWS) >> fake_table_has_value(t) != 0;
}

int64_t fake_table_initial(const struct fake_table *t, unsigned column)
{
    const struct fake_column *c = &t->columns[column];
    bool from_zero =
        (column_is_value(t, column) && fake_table_has_members(t)) || (c->not_null && c->initial == FAKE_NULL);
    return fake_role_counts(c->role) && from_zero ? 0 : c->initial;
}

const char *fake_field_name(const struct fake_table *t, unsigned column)
{
    static const char *const names[2][FAKE_COLUMNS] = {
        {"a", "b", "c", "d", "e", "f"}, {"a2", "b2", "c2", "d2", "e2", "f2"}};
    return names[t->columns[column].renamed][column];
}

unsigned fake_field_column(const struct map_field *field)
{
    return field->def->number - FIRST_ATTNUM;
}

/* The column at the place @i of the mapping of @t. A value comes first. */
static unsigned column_at(const struct fake_table *t, unsigned i)
{
    return fake_table_has_value(t) ? i : (t->first_field + i) % FAKE_COLUMNS;
}

/* ---- Keys ---- */

bool fake_row_is_possible(const struct fake_schema *schema, unsigned row)
{
    const struct fake_table *t = fake_table_of(schema, row);
    return fake_table_has_members(t) ||
           (row % FAKE_MEMBERS == 0 && (t->kind == KIND_HASH || t->kind == KIND_STRING));
}

static struct bytes key_of_row(unsigned row, bool with_member)
{
    static struct fake_text keys[2][FAKE_ROWS];
    char *key = keys[with_member][row].chars;
    if (key[0] == '\0') {
        snprintf(key, FAKE_TEXT_BYTES, "%c:{%u}:%c", 'p' + fake_row_table(row), fake_row_id(row),
            'w' + row % FAKE_MEMBERS);
        key[OWNER_KEY_BYTES] = with_member ? ':' : '\0';
    }
    return bytes_from_text(key);
}

struct bytes fake_row_key(const struct fake_schema *schema, unsigned row)
{
    return key_of_row(row, fake_table_has_members(fake_table_of(schema, row)));
}

struct bytes fake_row_owner_key(unsigned row)
{
    return key_of_row(row, false);
}

struct bytes fake_member_name(unsigned member)
{
    return bytes_of(&"wxyz"[member], 1);
}

int fake_row_of_key(struct bytes key)
{
    if (key.len < OWNER_KEY_BYTES || key.data[1] != ':' || key.data[2] != '{') {
        return -1;
    }
    unsigned member = key.len == OWNER_KEY_BYTES + 2 ? key.data[key.len - 1] - (unsigned)'w' : 0;
    unsigned row = fake_row_of(key.data[3] - (unsigned)'0', key.data[0] - (unsigned)'p', member);
    CHECK(row < FAKE_ROWS && member < FAKE_MEMBERS);
    return (int)row;
}

/* ---- The mappings, as flush/sql/current/maps/encode.sql makes them ---- */

#define PUT(message, field, value) ((message)->has_##field = true, (message)->field = (value))

/* A message Map with all that it points to, except texts. */
struct map_message {
    struct arena *texts;
    Wbmap__Map def;
    Wbmap__Field fields[2 + FAKE_COLUMNS], *field_list[2 + FAKE_COLUMNS];
    Wbmap__Constraint constraints[1 + FAKE_COLUMNS], *constraint_list[1 + FAKE_COLUMNS];
    Wbmap__Reference reference, *reference_list;
    uint32_t places[2 + FAKE_COLUMNS]; /* each is its own index */
};

__attribute__((format(printf, 2, 3))) static char *message_text(
    struct map_message *m, const char *format, ...)
{
    char *text = arena_alloc(m->texts, FAKE_TEXT_BYTES);
    va_list args;
    va_start(args, format);
    vsnprintf(text, FAKE_TEXT_BYTES, format, args);
    va_end(args);
    return text;
}

static Wbmap__Field *message_add_field(
    struct map_message *m, const char *name, Wbmap__Field__Role role, uint32_t number)
{
    size_t i = m->def.n_fields++;
    Wbmap__Field *f = m->field_list[i] = &m->fields[i];
    m->places[i] = (uint32_t)i;
    wbmap__field__init(f);
    f->name = message_text(m, "%s", name);
    f->sql_column = message_text(m, "%.*s", number < FIRST_ATTNUM ? FAKE_TEXT_BYTES : 1, name);
    f->role = role;
    PUT(f, number, number);
    PUT(f, type_oid, MAP_TYPE_INT8);
    PUT(f, not_null, role == WBMAP__FIELD__ROLE__KEY);
    return f;
}

/* Add the constraint @name on the last field. */
static void message_add_constraint(struct map_message *m, char *name)
{
    if (m->def.discards_orphans) {
        size_t i = m->def.n_constraints++;
        Wbmap__Constraint *c = m->constraint_list[i] = &m->constraints[i];
        wbmap__constraint__init(c);
        c->name = name;
        c->n_fields = 1;
        c->fields = &m->places[m->def.n_fields - 1];
    }
}

/* Let the last field reference the parent. */
static void message_add_reference(struct map_message *m, const struct fake_schema *schema)
{
    size_t last = m->def.n_fields - 1;
    wbmap__reference__init(&m->reference);
    m->reference.parent = 1;
    m->reference.n_fields = 1;
    m->reference.fields = &m->places[last];
    m->reference_list = &m->reference;
    m->def.references = &m->reference_list;
    m->def.n_references = !schema->tables[0].unmapped && m->def.broken == NULL;
    m->fields[last].has_sequence = schema->has_sequence;
    m->fields[last].sequence = FAKE_SEQUENCE;
    message_add_constraint(m, message_text(m, "%c_link", m->def.prefix[0]));
}

static void message_add_key(struct map_message *m, const struct fake_schema *schema, unsigned table)
{
    static const uint32_t types[] = {
        [KIND_SET] = VALUE_SET, [KIND_ZSET] = VALUE_ZSET, [KIND_MAP] = VALUE_HASH};
    const struct fake_table *t = &schema->tables[table];
    Wbmap__Field *id = message_add_field(m, "id", WBMAP__FIELD__ROLE__KEY, 1);
    id->suffix = message_text(m, fake_table_has_members(t) ? "}:" : "}");
    PUT(id, key_type, WBMAP__FIELD__KEY_TYPE__INT8);
    if (table == 0 && schema->has_sequence) {
        PUT(id, sequence, FAKE_SEQUENCE);
        PUT(&m->def, key_has_sequence, true);
    }
    if (t->link == LINK_BY_KEY) {
        message_add_reference(m, schema);
    }
    if (fake_table_has_members(t)) {
        Wbmap__Field *member = message_add_field(m, "member", WBMAP__FIELD__ROLE__KEY, 2);
        member->suffix = message_text(m, "%s", "");
        member->type_oid = OID_TEXT;
        PUT(&m->def, collection, types[t->kind]);
    }
}

static void message_add_column(
    struct map_message *m, const struct fake_schema *schema, const struct fake_table *t, unsigned column)
{
    static const Wbmap__Field__Merge merges[] = {[ROLE_ONCE] = WBMAP__FIELD__MERGE__ONCE,
        [ROLE_NONNEGATIVE] = WBMAP__FIELD__MERGE__NONNEGATIVE,
        [ROLE_HIGHEST] = WBMAP__FIELD__MERGE__HIGHEST,
        [ROLE_LOWEST] = WBMAP__FIELD__MERGE__LOWEST,
        [ROLE_FOLLOWS] = WBMAP__FIELD__MERGE__FOLLOWS};
    const struct fake_column *c = &t->columns[column];
    Wbmap__Field *f = message_add_field(m, fake_field_name(t, column),
        c->role == ROLE_READS ? WBMAP__FIELD__ROLE__READ : WBMAP__FIELD__ROLE__WRITTEN,
        column + FIRST_ATTNUM);
    PUT(f, adds, fake_role_counts(c->role));
    PUT(f, merge, merges[c->role]);
    if (t->link == LINK_BY_COLUMN && column == FAKE_LINK_COLUMN) {
        PUT(f, is_cascaded, m->def.cascades && !t->broken);
        message_add_reference(m, schema);
    }
    if (t->broken) {
        f->has_type_oid = false;
        return;
    }
    f->not_null = c->not_null;
    if (c->decimal) {
        f->type_oid = MAP_TYPE_NUMERIC;
        PUT(f, typmod, DECIMAL_TYPMOD);
    }
    int64_t initial = fake_table_initial(t, column);
    bool is_members_value = column_is_value(t, column) && fake_table_has_members(t);
    bool is_declared = c->initial != FAKE_NULL && !(is_members_value && f->adds);
    char *text = message_text(m, "%" PRId64 "%s", initial, c->decimal && is_declared ? ".00" : "");
    f->sql_default = is_declared || (is_members_value && f->adds) ? text : NULL;
    if (initial != FAKE_NULL && !c->computed && (!is_members_value || fake_table_has_fields(t))) {
        PUT(f, initial, pb_borrow(bytes_from_text(text)));
    }
    if (c->unique) {
        PUT(f, is_unique, true);
        message_add_constraint(m, message_text(m, "%c_%c_key", m->def.prefix[0], 'a' + column));
    }
}

static bool table_is_cascaded(const struct fake_table *t)
{
    return t->link != LINK_NONE && t->on_delete != ON_DELETE_RESTRICT;
}

static void message_fill(struct map_message *m, const struct fake_schema *schema, unsigned table)
{
    const struct fake_table *t = &schema->tables[table];
    Wbmap__Map *def = &m->def;
    wbmap__map__init(def);
    def->id = table + 1;
    def->pattern = message_text(m, "%c:{<id>}", 'p' + table);
    def->prefix = message_text(m, "%c:{", 'p' + table);
    def->sql_table = message_text(m, "public.%c", 'p' + table);
    def->sql_expires = t->expires ? message_text(m, "expires") : NULL;
    def->sql_deleted = t->hides ? message_text(m, "deleted") : NULL;
    def->broken = t->broken ? message_text(m, "a column was renamed") : NULL;
    def->fields = m->field_list;
    def->constraints = m->constraint_list;
    PUT(def, writes, true);
    PUT(def, creates, t->creates);
    PUT(def, deletes, t->kind != KIND_STREAM && !t->forbids_deletes);
    PUT(def, is_string, t->kind == KIND_STRING);
    PUT(def, appends, t->kind == KIND_STREAM);
    PUT(def, discards_orphans, t->discards);
    PUT(def, discards_duplicates, t->discards);
    PUT(def, records_drops, true);
    PUT(def, cascades, table_is_cascaded(t));
    PUT(def, level, t->max_age_ms != 0 ? LEVEL_MAX_AGES : LEVEL_FOLLOWS);
    PUT(def, max_age_ms, t->max_age_ms);
    PUT(def, facts, t->facts);
    for (unsigned child = 1; table == 0 && child < FAKE_TABLES; child++) {
        PUT(def, is_referenced, def->is_referenced || schema->tables[child].link != LINK_NONE);
        PUT(def, deletes_cascade, def->deletes_cascade || table_is_cascaded(&schema->tables[child]));
    }
    message_add_key(m, schema, table);
    for (unsigned i = 0; i < FAKE_COLUMNS; i++) {
        if (t->columns[column_at(t, i)].role != ROLE_UNMAPPED) {
            message_add_column(m, schema, t, column_at(t, i));
        }
    }
}

struct maps *fake_schema_maps(const struct fake_schema *schema, bool hides_cascades)
{
    if (schema->generation == 0) {
        return NULL;
    }
    struct arena texts;
    struct map_message messages[FAKE_TABLES];
    Wbmap__Map *list[FAKE_TABLES];
    Wbmap__Maps all = WBMAP__MAPS__INIT;
    arena_init(&texts);
    all.generation = schema->generation;
    all.maps = list;
    for (unsigned table = 0; table < FAKE_TABLES; table++) {
        struct map_message *m = &messages[table];
        if (schema->tables[table].kind != KIND_NONE && !schema->tables[table].unmapped) {
            m->texts = &texts;
            message_fill(m, schema, table);
            m->def.deletes_cascade = m->def.deletes_cascade && !hides_cascades;
            list[all.n_maps++] = &m->def;
        }
    }
    struct maps *maps = maps_create(&all);
    CHECK(maps != NULL);
    arena_deinit(&texts);
    return maps;
}

/* ---- The same as SQL ---- */

void fake_schema_table_sql(const struct fake_schema *schema, unsigned table, struct buf *out)
{
    static const char *const actions[] = {"CASCADE", "RESTRICT", "SET NULL"};
    const struct fake_table *t = &schema->tables[table];
    buf_printf(out, "CREATE TABLE %c (id %s, member text", 'p' + table,
        table == 0 && schema->has_sequence ? "bigserial" : "bigint");
    for (const struct fake_column *c = t->columns; c < t->columns + FAKE_COLUMNS; c++) {
        buf_printf(out, ", %c %s%s%s", (int)('a' + (c - t->columns)), c->decimal ? "numeric(18,2)" : "bigint",
            c->not_null ? " NOT NULL" : "", c->unique ? " UNIQUE" : "");
        if (c->initial != FAKE_NULL) {
            buf_printf(out, c->computed ? " DEFAULT abs(%" PRId64 ")" : " DEFAULT %" PRId64, c->initial);
        }
    }
    buf_printf(out, ", expires bigint, deleted timestamptz, old bool, CHECK (%d NOT IN (a, b, c, d, e, f))",
        FAKE_POISON);
    if (t->link != LINK_NONE) {
        buf_printf(out, ", CONSTRAINT %c_link FOREIGN KEY (%s) REFERENCES p ON DELETE %s", 'p' + table,
            t->link == LINK_BY_KEY ? "id" : "f", actions[t->on_delete]);
    }
    if (t->kind != KIND_STREAM) {
        buf_printf(out, ", PRIMARY KEY (id%s)", fake_table_has_members(t) ? ", member" : "");
    }
    buf_printf(out, ");");
}

/* Append the argument of wb.map that lists the columns of @role. `fields` has all that are written. */
static void put_role_argument(const struct fake_table *t, enum fake_role role, struct buf *out)
{
    static const char *const names[] = {
        "", "reads", "fields", "once", "adds", "nonnegative", "highest", "lowest", "follows"};
    unsigned columns = fake_table_columns(t, role, role == ROLE_FIELDS ? ROLE_FOLLOWS : role);
    if (role == ROLE_FIELDS && fake_table_has_value(t)) {
        columns &= ~(1U << FAKE_VALUE_COLUMN);
    }
    if (columns == 0) {
        return;
    }
    buf_printf(out, ", %s => '", t->kind == KIND_STREAM ? "appends" : names[role]);
    for (unsigned i = 0, n = 0; i < FAKE_COLUMNS; i++) {
        unsigned c = column_at(t, i);
        if ((columns >> c & 1) != 0) {
            buf_printf(out, n++ == 0 ? "{" : ",");
            if (t->columns[c].renamed && role <= ROLE_FIELDS) {
                buf_printf(out, "%s=", fake_field_name(t, c));
            }
            buf_printf(out, "%c", 'a' + c);
        }
    }
    buf_printf(out, "}'");
}

void fake_schema_map_sql(const struct fake_schema *schema, unsigned table, struct buf *out)
{
    const struct fake_table *t = &schema->tables[table];
    buf_printf(out, "SELECT wb.map('%c:{<id>}', '%c'%s", 'p' + table, 'p' + table,
        fake_table_has_members(t) ? ", members => 'member'" : "");
    if (fake_table_has_value(t)) {
        buf_printf(out, ", %s => 'a'", t->kind == KIND_ZSET ? "score" : "value");
    }
    for (enum fake_role role = ROLE_READS; role <= ROLE_FOLLOWS; role++) {
        put_role_argument(t, role, out);
    }
    if (t->max_age_ms != 0) {
        buf_printf(out, ", max_age => %g", t->max_age_ms / 1000.0);
    }
    buf_printf(out, "%s%s%s%s%s);", t->creates ? "" : ", creates => false",
        t->forbids_deletes ? ", deletes => false" : "", t->expires ? ", expires => 'expires'" : "",
        t->hides ? ", deletes => 'deleted'" : "", t->discards ? ", discards => '{orphans,duplicates}'" : "");
}
