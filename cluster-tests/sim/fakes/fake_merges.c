#include "cluster-tests/sim/fakes/fake_merges.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/level.h"
#include "proto/maps/map_types.h"
#include "proto/maps/sums.h"
#include "proto/pb.h"
#include "proto/test/maps_create.h"

#define FIRST_DAY   "1970-01-01 "
#define COST_TYPMOD ((18 << 16 | 2) + MAP_TYPMOD_OFFSET)

static struct column_definition {
    char name[8];
    uint32_t type_oid;
    bool adds;
    Wbmap__Field__Merge merge;
    char initial[8];
} definitions[MERGED_COLUMNS] = {
    [MERGED_VISITS] = {"visits", MAP_TYPE_INT8, true, WBMAP__FIELD__MERGE__PLAIN, "7"},
    [MERGED_COST] = {"cost", MAP_TYPE_NUMERIC, true, WBMAP__FIELD__MERGE__PLAIN, ""},
    [MERGED_STOCK] = {"stock", MAP_TYPE_INT8, true, WBMAP__FIELD__MERGE__NONNEGATIVE, "5"},
    [MERGED_LAST] = {"last", MAP_TYPE_TIMESTAMP, false, WBMAP__FIELD__MERGE__HIGHEST, ""},
    [MERGED_LOW] = {"low", MAP_TYPE_INT8, false, WBMAP__FIELD__MERGE__LOWEST, "9999"},
    [MERGED_ORIGIN] = {"origin", MAP_TYPE_INT8, false, WBMAP__FIELD__MERGE__ONCE, ""},
};

/* ---- Rows as hashes ---- */

static struct bytes merged_print(unsigned column, int64_t n, char room[MERGED_TEXT_BYTES])
{
    if (column == MERGED_COST) {
        snprintf(room, MERGED_TEXT_BYTES, "%.*f", n % 10 == 0 ? 2 : 3, (double)n / 1000);
    } else if (column == MERGED_LAST) {
        unsigned s = (unsigned)n % MERGED_SECONDS;
        snprintf(room, MERGED_TEXT_BYTES, FIRST_DAY "%02u:%02u:%02u", s / 3600, s / 60 % 60, s % 60);
    } else {
        snprintf(room, MERGED_TEXT_BYTES, "%" PRId64, n);
    }
    return bytes_from_text(room);
}

/* Aborts unless PostgreSQL would print the number as @text. */
static int64_t merged_parse(unsigned column, struct bytes text)
{
    char room[MERGED_TEXT_BYTES] = "", *at = room;
    CHECK(text.len < sizeof room);
    memcpy(room, text.data, text.len);
    int64_t n = strtoll(room, NULL, 10);
    if (column == MERGED_COST) {
        n = (int64_t)(strtod(room, NULL) * 1000 + (room[0] == '-' ? -0.5 : 0.5));
    } else if (column == MERGED_LAST) {
        n = 3600 * strtoll(room + strlen(FIRST_DAY), &at, 10);
        n += 60 * strtoll(at + 1, &at, 10);
        n += strtoll(at + 1, NULL, 10);
    }
    CHECK(bytes_equal(merged_print(column, n, room), text));
    return n;
}

bool merged_rows_look_equal(const struct merged_row *a, const struct merged_row *b)
{
    if (!merged_row_is_live(a) || !merged_row_is_live(b)) {
        return merged_row_is_live(a) == merged_row_is_live(b);
    }
    return memcmp(a->columns, b->columns, sizeof a->columns) == 0 && a->expires_ms == b->expires_ms;
}

struct merged_row merged_row_of_defaults(void)
{
    struct merged_row row = {.exists = true};
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        struct bytes initial = bytes_from_text(definitions[i].initial);
        row.columns[i] = initial.len > 0 ? merged_parse(i, initial) : MERGED_NULL;
    }
    return row;
}

struct merged_row merged_row_of_hash(struct bytes hash, uint64_t expires_ms)
{
    struct merged_row row = {.exists = hash.data != NULL, .expires_ms = expires_ms};
    for (unsigned i = 0; row.exists && i < MERGED_COLUMNS; i++) {
        struct bytes text;
        bool found = fields_find(hash, bytes_from_text(definitions[i].name), &text);
        row.columns[i] = found ? merged_parse(i, text) : MERGED_NULL;
    }
    return row;
}

uint32_t merged_add_fields(const int64_t columns[MERGED_COLUMNS], struct buf *out)
{
    uint32_t n = 0;
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        char room[MERGED_TEXT_BYTES];
        if (columns[i] != MERGED_NULL) {
            fields_add(out, bytes_from_text(definitions[i].name), merged_print(i, columns[i], room));
            n++;
        }
    }
    return n;
}

void merged_row_load(unsigned id, const struct merged_row *row, struct buf *out)
{
    struct fake_text text = fake_text_of(id);
    fields_begin(out);
    fields_add(out, bytes_from_text("id"), bytes_from_text(text.chars));
    fields_end(out, 1 + merged_add_fields(row->columns, out));
}

/* ---- The mapping ---- */

static void define_merged_field(unsigned column, Wbmap__Field *field)
{
    struct column_definition *def = &definitions[column];
    wbmap__field__init(field);
    field->name = def->name;
    field->role = WBMAP__FIELD__ROLE__WRITTEN;
    field->has_number = field->has_type_oid = field->has_adds = field->has_merge = true;
    field->number = column + 2;
    field->type_oid = def->type_oid;
    field->adds = def->adds;
    field->merge = def->merge;
    field->has_typmod = column == MERGED_COST;
    field->typmod = COST_TYPMOD;
    field->has_initial = def->initial[0] != '\0';
    field->initial = pb_borrow(bytes_from_text(def->initial));
}

struct maps *fake_merges_maps(const struct fake_catalog *catalog)
{
    static char id[] = "id", prefix[] = "page:{", suffix[] = "}", pattern[] = "page:{<id>}";
    static char table[] = "public.pages", expires[] = "expires", deleted[] = "deleted";
    Wbmap__Field key = WBMAP__FIELD__INIT, fields[MERGED_COLUMNS], *list[1 + MERGED_COLUMNS] = {&key};
    key.name = id;
    key.role = WBMAP__FIELD__ROLE__KEY;
    key.suffix = suffix;
    key.has_number = key.has_type_oid = key.has_key_type = true;
    key.number = 1;
    key.type_oid = MAP_TYPE_INT8;
    key.key_type = WBMAP__FIELD__KEY_TYPE__INT8;
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        list[1 + i] = &fields[i];
        define_merged_field(i, &fields[i]);
    }
    Wbmap__Map def = WBMAP__MAP__INIT, *all = &def;
    def.id = 1;
    def.pattern = pattern;
    def.prefix = prefix;
    def.sql_table = table;
    def.n_fields = 1 + MERGED_COLUMNS;
    def.fields = list;
    def.has_writes = def.writes = def.has_deletes = def.deletes = true;
    def.has_creates = def.has_level = def.has_discards_orphans = true;
    def.level = LEVEL_MERGES;
    if (catalog->merged.follows) {
        def.level = LEVEL_FOLLOWS;
        fields[MERGED_LOW].merge = WBMAP__FIELD__MERGE__FOLLOWS;
    }
    def.creates = catalog->merged.creates;
    def.discards_orphans = catalog->merged.discards;
    def.sql_expires = catalog->merged.expires ? expires : NULL;
    def.sql_deleted = catalog->merged.hides ? deleted : NULL;
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = catalog->generation;
    message.n_maps = 1;
    message.maps = &all;
    struct maps *maps = maps_create(&message);
    CHECK(maps != NULL);
    return maps;
}

/* ---- Writes ---- */

static int64_t merged_of_amount(unsigned column, struct amount a)
{
    uint64_t scale = column == MERGED_COST ? 1000 : 1;
    CHECK(a.fraction % (AMOUNT_ONE / scale) == 0 && a.finer == 0);
    return (int64_t)a.whole * (int64_t)scale + (int64_t)(a.fraction / (AMOUNT_ONE / scale));
}

struct merged_write merged_write_of(const struct flush_table_row *row)
{
    struct merged_write w = {
        .changed_columns = row->last_writes != 0 ? row->last_writes : row->changed_columns,
        .later_delete = row->last_writes != 0 ? row->changed_columns : 0,
        .expired_by_ms = row->expired_by_ms,
        .sent = merged_row_of_hash(row->row.value, row->row.expires_at_ms)};
    struct sums sums;
    sums.counters = 0;
    CHECK(w.changed_columns != 0 && sums_add_encoded(&sums, row->sums));
    CHECK((sums.counters & ~(w.changed_columns & row->map->sum_bits)) == 0);
    CHECK(sums.counters == 0 || (w.changed_columns & CHANGED_DELETES) == 0);
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        const struct sum *sum = sums_find(&sums, CHANGED_FIRST_FIELD << i);
        bool bounded = sum != NULL && sum->bound_kind != BOUND_NONE;
        w.added[i] = sum != NULL && definitions[i].adds ? merged_of_amount(i, sum->added) : MERGED_NULL;
        w.bounds[i] = bounded ? merged_of_amount(i, sum->bound) : MERGED_NULL;
        if (sum != NULL && sum->followed != 0) {
            w.follows = true;
            w.following = merged_parse(i, sum->text);
        }
    }
    return w;
}

static bool write_has_sum(const struct merged_write *w, unsigned column)
{
    return (definitions[column].adds ? w->added[column] : w->bounds[column]) != MERGED_NULL;
}

static bool write_names(const struct merged_write *w, unsigned column)
{
    return (w->changed_columns & CHANGED_FIRST_FIELD << column) != 0;
}

/* As put_summed. */
static int64_t write_summed(const struct merged_write *w, unsigned column, int64_t old)
{
    int64_t bound = w->bounds[column];
    if (column == MERGED_LOW && w->follows) {
        return w->following;
    }
    if (definitions[column].adds) {
        old = (old != MERGED_NULL ? old : 0) + w->added[column];
    }
    bool is_beyond = column == MERGED_LOW ? bound < old : bound > old;
    return old == MERGED_NULL || is_beyond ? bound : old;
}

/* As table_value_of_new_row. */
static struct merged_row write_new_row(const struct merged_write *w, bool follows)
{
    struct merged_row row = merged_row_of_defaults();
    bool bare = (w->changed_columns & CHANGED_BARE) != 0;
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        bool from_copy = write_names(w, i) || (!bare && !definitions[i].adds);
        if (write_has_sum(w, i)) {
            row.columns[i] = write_summed(w, i, definitions[i].adds ? row.columns[i] : MERGED_NULL);
        } else if ((from_copy && w->sent.columns[i] != MERGED_NULL) ||
                   (follows && i == MERGED_LOW && write_names(w, i))) {
            row.columns[i] = w->sent.columns[i];
        }
    }
    row.expires_ms = !bare || (w->changed_columns & CHANGED_EXPIRY) != 0 ? w->sent.expires_ms : 0;
    return row;
}

/* As TABLE_WRITE_SPARES. */
static bool write_spares_hidden_row(const struct merged_write *w)
{
    bool increments = false, does_more = false;
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        increments = increments || w->added[i] != MERGED_NULL;
        does_more = does_more || (write_names(w, i) && w->added[i] == MERGED_NULL);
    }
    return (w->changed_columns & CHANGED_BARE) != 0 || (increments && !does_more);
}

/* As put_assignments. */
static void write_update(const struct merged_write *w, struct merged_row *row)
{
    bool loses = w->follows && row->columns[MERGED_LAST] > w->bounds[MERGED_LOW];
    for (unsigned i = 0; i < (loses ? MERGED_LOW : MERGED_ORIGIN); i++) {
        if (write_has_sum(w, i)) {
            row->columns[i] = write_summed(w, i, row->columns[i]);
        } else if (write_names(w, i)) {
            row->columns[i] = w->sent.columns[i];
        }
    }
    if ((w->changed_columns & CHANGED_EXPIRY) != 0) {
        row->expires_ms = w->sent.expires_ms;
    }
}

static void write_delete(
    const struct merged_write *w, uint64_t marks, struct merged_mapping mapping, struct merged_row *row)
{
    bool has_expired = row->expires_ms != 0 && row->expires_ms <= w->expired_by_ms;
    if ((marks & CHANGED_DELETED) != 0 || ((marks & CHANGED_EXPIRED) != 0 && has_expired)) {
        row->exists = row->hidden = row->exists && mapping.hides;
    }
}

void merged_write_apply(const struct merged_write *w, struct merged_mapping mapping, struct merged_row *row)
{
    write_delete(w, w->changed_columns, mapping, row);
    if (!w->sent.exists) {
        return;
    }
    bool inserts = (w->changed_columns & CHANGED_MADE) != 0;
    if (merged_row_is_live(row)) {
        write_update(w, row);
    } else if (inserts && !row->exists) {
        *row = write_new_row(w, mapping.follows);
    } else if (inserts && !write_spares_hidden_row(w)) {
        int64_t origin = row->columns[MERGED_ORIGIN];
        *row = write_new_row(w, mapping.follows);
        row->columns[MERGED_ORIGIN] = origin;
    }
    write_delete(w, w->later_delete, mapping, row);
}
