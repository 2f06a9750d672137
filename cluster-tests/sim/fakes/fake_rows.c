#include "cluster-tests/sim/fakes/fake_rows.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/maps/map_types.h"

enum { FIELDS_MAX = 2 + FAKE_COLUMNS };

/* ---- Tuples ---- */

struct fake_tuple fake_tuple_of_defaults(const struct fake_table *t)
{
    struct fake_tuple tuple = {.exists = true};
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        tuple.cells[c] = fake_table_initial(t, c);
    }
    return tuple;
}

unsigned fake_tuples_differ(const struct fake_tuple *a, const struct fake_tuple *b)
{
    if (!a->exists || !b->exists) {
        return a->exists != b->exists ? PART_LIFE : 0;
    }
    unsigned parts = a->hidden != b->hidden || a->old != b->old ? PART_LIFE : 0;
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        if (a->cells[c] != b->cells[c]) {
            parts |= 1U << c;
        }
    }
    /* The expiry that hides a row may write the time of its flush. */
    return a->expires_ms != b->expires_ms && !a->hidden ? parts | PART_EXPIRY : parts;
}

struct fake_description fake_tuple_describe(const struct fake_tuple *tuple)
{
    struct buf text = {0};
    struct fake_description out = {"no row"};
    if (!tuple->exists) {
        return out;
    }
    buf_printf(&text, "(%s%s", tuple->old ? "old" : "new", tuple->hidden ? " hidden" : "");
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        if (tuple->cells[c] != FAKE_NULL) {
            buf_printf(&text, " %c=%" PRId64, 'a' + c, tuple->cells[c]);
        }
    }
    if (tuple->expires_ms != 0) {
        buf_printf(&text, " until %" PRIu64, tuple->expires_ms);
    }
    snprintf(out.chars, sizeof out.chars, "%s)", (const char *)text.data);
    buf_deinit(&text);
    return out;
}

/* ---- Tuples as the values of keys ---- */

int64_t fake_cell_parse(struct bytes text)
{
    int64_t cell;
    if (text.data == NULL) {
        return FAKE_NULL;
    }
    if (text.len > 3 && memcmp(text.data + text.len - 3, ".00", 3) == 0) {
        text.len -= 3;
    }
    return integer_parse(text, &cell) ? cell : FAKE_POISON;
}

struct bytes fake_cell_print(const struct map_field *field, int64_t cell, struct fake_text *room)
{
    if (cell == FAKE_NULL) {
        return bytes_of(NULL, 0);
    }
    snprintf(room->chars, sizeof room->chars, "%" PRId64 "%s", cell,
        field->def->type_oid == MAP_TYPE_NUMERIC ? ".00" : "");
    return bytes_from_text(room->chars);
}

struct fake_tuple fake_tuple_of_value(
    const struct map *map, struct bytes key, struct bytes value, uint64_t expires_ms)
{
    struct bytes texts[FIELDS_MAX];
    struct fake_tuple tuple = {.exists = true, .expires_ms = expires_ms};
    map_split_value(map, key, value, texts);
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        tuple.cells[c] = FAKE_NULL;
    }
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        tuple.cells[fake_field_column(&map->fields[i])] = fake_cell_parse(texts[i]);
    }
    return tuple;
}

void fake_tuple_load(const struct fake_tuple *tuple, const struct map *map, struct bytes key, struct buf *out)
{
    struct bytes texts[MAP_KEY_FIELDS_MAX + FAKE_COLUMNS];
    struct fake_text rooms[FIELDS_MAX];
    CHECK(map_split_key(map, key, texts));
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        texts[i] =
            fake_cell_print(&map->fields[i], tuple->cells[fake_field_column(&map->fields[i])], &rooms[i]);
    }
    map_join_value(map, texts, out);
}

bool fake_tuple_is_spelled(
    const struct fake_tuple *tuple, const struct map *map, struct bytes key, struct bytes value)
{
    struct bytes texts[FIELDS_MAX];
    bool is_score = map->kind->columns == MAP_COLUMNS_SCORE && !map_has_member_fields(map);
    map_split_value(map, key, value, texts);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        struct fake_text room;
        int64_t cell = tuple->cells[fake_field_column(&map->fields[i])];
        if (is_score ? fake_cell_parse(texts[i]) != cell
                     : !bytes_equal(texts[i], fake_cell_print(&map->fields[i], cell, &room))) {
            return false;
        }
    }
    return true;
}

/* ---- Constraints ---- */

int fake_row_parent(const struct fake_schema *schema, unsigned row, const struct fake_tuple *tuple)
{
    const struct fake_table *t = fake_table_of(schema, row);
    int64_t id = t->link == LINK_BY_KEY ? fake_row_id(row) : tuple->cells[FAKE_LINK_COLUMN];
    return tuple->exists && t->link != LINK_NONE && id >= 0 && id < FAKE_IDS
               ? (int)fake_row_of((unsigned)id, 0, 0)
               : -1;
}

static struct fake_violation violation_of_link(unsigned child)
{
    return (struct fake_violation){"23503", {{(char)('p' + fake_row_table(child)), '_', 'l', 'i', 'n', 'k'}}};
}

static bool cell_is_taken(const struct fake_rows *rows, unsigned row, unsigned column, int64_t cell)
{
    for (unsigned other = 0; other < FAKE_ROWS && cell != FAKE_NULL; other++) {
        if (other != row && fake_row_table(other) == fake_row_table(row) && rows->all[other].exists &&
            rows->all[other].cells[column] == cell) {
            return true;
        }
    }
    return false;
}

struct fake_violation fake_rows_check(const struct fake_rows *rows, const struct fake_schema *schema,
    unsigned row, const struct fake_tuple *tuple)
{
    const struct fake_table *t = fake_table_of(schema, row);
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        if (tuple->cells[c] == FAKE_POISON || (tuple->cells[c] == FAKE_NULL && t->columns[c].not_null)) {
            return (struct fake_violation){.sqlstate = tuple->cells[c] == FAKE_POISON ? "23514" : "23502"};
        }
    }
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        if (t->columns[c].unique && cell_is_taken(rows, row, c, tuple->cells[c])) {
            struct fake_violation taken = {.sqlstate = "23505"};
            snprintf(
                taken.constraint.chars, FAKE_TEXT_BYTES, "%c_%c_key", 'p' + fake_row_table(row), 'a' + c);
            return taken;
        }
    }
    int parent = fake_row_parent(schema, row, tuple);
    bool references =
        t->link == LINK_BY_KEY || (t->link == LINK_BY_COLUMN && tuple->cells[FAKE_LINK_COLUMN] != FAKE_NULL);
    if (references && (parent < 0 || !rows->all[parent].exists)) {
        return violation_of_link(row);
    }
    return (struct fake_violation){0};
}

struct fake_violation fake_rows_remove(
    struct fake_rows *rows, const struct fake_schema *schema, unsigned row, bool cascaded[FAKE_ROWS])
{
    struct fake_violation violation = {0};
    rows->all[row] = (struct fake_tuple){0};
    for (unsigned child = 0; child < FAKE_ROWS && fake_row_table(row) == 0; child++) {
        if (!rows->all[child].exists || fake_row_parent(schema, child, &rows->all[child]) != (int)row) {
            continue;
        }
        switch (fake_table_of(schema, child)->on_delete) {
        case ON_DELETE_RESTRICT:
            violation = violation_of_link(child);
            continue;
        case ON_DELETE_CASCADE:
            rows->all[child] = (struct fake_tuple){0};
            break;
        case ON_DELETE_SET_NULL:
            rows->all[child].cells[FAKE_LINK_COLUMN] = FAKE_NULL;
            break;
        }
        cascaded[child] = true;
    }
    return violation;
}
