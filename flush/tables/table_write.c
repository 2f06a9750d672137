#include "flush/tables/table_write.h"

#include <stdlib.h>
#include <string.h>

#include "flush/pg/pg_array.h"
#include "flush/pg/pg_time.h"
#include "flush/tables/table_value_sql.h"
#include "flush/tables/table_write_sql.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/base/utf8.h"
#include "proto/maps/sums.h"

/* Copy @from into the arena. The copy of an empty text stays distinct from SQL's NULL. */
static struct bytes write_copy(struct table_write *w, struct bytes from)
{
    if (from.len == 0) {
        return from.data == NULL ? from : bytes_from_text("");
    }
    return bytes_of(memcpy(arena_alloc(&w->arena, from.len), from.data, from.len), from.len);
}

/* Return @number as a big-endian integer of @len bytes in the arena. */
static struct bytes write_number(struct table_write *w, uint64_t number, size_t len)
{
    uint8_t *data = arena_alloc(&w->arena, 8);
    store_be32(data, (uint32_t)(number >> 32));
    store_be32(data + 4, (uint32_t)number);
    return bytes_of(data + 8 - len, len);
}

static struct table_part *write_add_part(struct table_write *w, const struct map *map, bool deletes)
{
    struct table_part *part = &w->parts[w->n_parts++];
    *part = (struct table_part){.map = map,
        .deletes = deletes,
        .types = arena_alloc(&w->arena, TABLE_WRITE_PARAMS_MAX * sizeof *part->types)};
    return part;
}

static struct table_write_row *write_add_row(struct table_write *w, const struct table_part *part)
{
    struct table_write_row *row = &w->rows[w->n_rows++];
    size_t size = part->n_params * sizeof *row->elements;
    *row = (struct table_write_row){.part = part, .elements = memset(arena_alloc(&w->arena, size), 0, size)};
    return row;
}

/* ---- Rows of table entry ---- */

/* Add a part for the upserts or the @deletes in table entry, by splitting the batch's arrays into their
 * elements again. */
static void write_add_entries(struct table_write *w, const struct flush_batch *b, bool deletes)
{
    const struct buf *arrays[] = {
        deletes ? &b->deleted : &b->keys, &b->values, &b->versions, &b->expires, &b->fields, &b->news};
    uint32_t n = deletes ? b->deletes : b->upserts;
    if (n == 0) {
        return;
    }
    struct table_part *part = write_add_part(w, NULL, deletes);
    struct table_write_row *rows = &w->rows[w->n_rows];
    uint32_t n_params = 1; /* how many of `arrays` the statement takes */
    if (!deletes && b->news.len > 0 && !b->isolate) {
        n_params = 6;
    } else if (!deletes) {
        n_params = b->hashes == 0 ? 4 : 5;
    }
    part->n_params = n_params;
    for (uint32_t i = 0; i < n; i++) {
        write_add_row(w, part);
    }
    for (uint32_t param = 0; param < n_params; param++) {
        const uint8_t *at = b->isolate ? write_copy(w, buf_bytes(arrays[param])).data : arrays[param]->data;
        part->types[param] = load_be32(at + 8); /* see pg_array_begin */
        if (arrays[param] == &b->fields && b->hashes == 0) {
            continue;
        }
        at += PG_ARRAY_HEADER_BYTES;
        for (uint32_t i = 0; i < n; i++) {
            uint32_t len = load_be32(at);
            if (len != UINT32_MAX) {
                rows[i].elements[param] = bytes_of(at + 4, len);
            }
            at += 4 + rows[i].elements[param].len;
            rows[i].key = rows[i].elements[0];
        }
    }
}

/* ---- Rows of mapped tables ---- */

enum { PARAM_PLACE, PARAM_CONDITION, PARAM_FIELDS }; /* see table_write_sql.h */

/* Added to the place of a row that must not be reported as stored exactly: the reader of the result ignores
 * so high a place. If a row has both a write and a delete, only the later one may report it. */
enum { PLACE_IGNORED = 1 << 30 };

/* The write or the delete of a row. Steps with the same `statement` form one part. */
struct step {
    uint64_t statement; /* a number that orders the statements */
    const struct flush_table_row *row;
    bool deletes;
};

uint32_t table_part_first_key(const struct table_part *part)
{
    return part->map != NULL && !part->map->kind->appended ? PARAM_FIELDS : 0;
}

static bool part_has_version(const struct table_part *part)
{
    return part->map->def->sql_version != NULL && (!part->deletes || part->map->def->sql_deleted != NULL);
}

static void part_set_types(struct table_part *part)
{
    const struct map *map = part->map;
    if (map->kind->appended) {
        for (uint32_t i = 0; i < map->n_fields; i++) {
            part->types[part->n_params++] = table_write_field_type(&map->fields[i]);
        }
        part->types[part->n_params++] = table_write_stamp_type(map);
        return;
    }
    part->types[part->n_params++] = PG_OID_INT4;
    part->types[part->n_params++] = part->deletes ? PG_OID_TIMESTAMPTZ : PG_OID_INT8;
    for (uint32_t i = 0; i < (part->deletes ? map->n_keys : map->n_fields); i++) {
        part->types[part->n_params++] = table_write_field_type(&map->fields[i]);
    }
    if (map->def->sql_expires != NULL && !part->deletes) {
        part->types[part->n_params++] = PG_OID_TIMESTAMPTZ;
    }
    for (uint32_t i = map->n_keys; !part->deletes && i < map->n_fields; i++) {
        if (merge_sends_operand(map->fields[i].merge)) {
            part->types[part->n_params++] = table_write_field_type(&map->fields[i]);
        }
        if (merge_sends_bound(map->fields[i].merge)) {
            part->types[part->n_params++] = PG_OID_TEXT;
        }
    }
    part->has_nulls = !part->deletes && table_value_needs_nulls(map);
    if (part->has_nulls) {
        part->types[part->n_params++] = PG_OID_INT8;
    }
    if (map->def->sql_created != NULL && !part->deletes) {
        part->types[part->n_params++] = PG_OID_TIMESTAMPTZ;
    }
    if (part_has_version(part)) {
        part->types[part->n_params++] = PG_OID_INT8;
    }
}

static bool text_is_valid(struct bytes text)
{
    for (size_t at = 0, n; at < text.len; at += n) {
        n = utf8_character_bytes(text.data + at, text.len - at);
        if (n == 0 || text.data[at] == 0) {
            return false;
        }
    }
    return true;
}

/* Set the elements from *@at on to the operand and the bound that @field takes of @sum, which may be NULL. */
static void write_fill_sum(
    struct table_write *w, const struct map_field *field, const struct sum *sum, struct bytes **at)
{
    char room[SUM_TEXT_BYTES];
    if (field->merge->adds) {
        *(*at)++ = sum != NULL ? write_copy(w, amount_print(sum->added, 0, room)) : bytes_of(NULL, 0);
    } else if (field->merge->follows) {
        *(*at)++ = sum != NULL && sum->text.data != NULL ? write_copy(w, sum->text) : bytes_of(NULL, 0);
    }
    if (merge_sends_bound(field->merge)) {
        bool bounded = sum != NULL && sum->bound_kind != BOUND_NONE;
        *(*at)++ = bounded ? write_copy(w, sum_print_bound(field, sum, room)) : bytes_of(NULL, 0);
    }
}

/* Set the elements from *@at on to the sums of @from, and *@summed to their columns. Returns
 * @changed_columns with what follows from the sums. */
static uint64_t write_fill_sums(struct table_write *w, const struct flush_table_row *from,
    uint64_t changed_columns, struct bytes **at, uint64_t *summed)
{
    const struct map *map = from->map;
    struct sums sums;
    sums_init(&sums);
    CHECK(sums_add_encoded(&sums, from->sums) && (sums.counters & ~map->sum_bits) == 0);
    /* Isolation could accept the second statement of such a row and refuse the first, and would add twice. */
    CHECK(sums.counters == 0 || !flush_table_row_deletes(from));
    *summed = sums.counters;
    uint64_t incremented = 0;
    for (uint32_t i = map->n_keys; map->sum_bits != 0 && i < map->n_fields; i++) {
        const struct sum *sum = sums_find(&sums, map->fields[i].bit);
        write_fill_sum(w, &map->fields[i], sum, at);
        if (sums_insert_default(&sums, &map->fields[i])) {
            changed_columns &= ~map->fields[i].bit;
        } else if (sum != NULL && map->fields[i].merge->adds) {
            int sign = amount_compare(sum->added, (struct amount){0});
            incremented |= map->fields[i].bit;
            if (sign > 0 || (sign < 0 && sum->bound_kind == BOUND_NONE)) {
                changed_columns |= TABLE_WRITE_ADDS;
            }
        }
    }
    /* ZINCRBY and HINCRBY do add a member again that was removed. */
    if (incremented != 0 && (from->changed_columns & map->field_bits) == incremented &&
        !map_allows(map, MAP_USE_MEMBERS)) {
        changed_columns |= TABLE_WRITE_SPARES;
    }
    return changed_columns;
}

/* Returns whether the row changes nothing but the columns that it has sums for. */
static bool write_fill_values(
    struct table_write *w, struct table_write_row *row, const struct flush_table_row *from, bool copy)
{
    const struct map *map = row->part->map;
    struct bytes *texts = &row->elements[PARAM_FIELDS], *rest = &texts[map->n_fields];
    uint64_t changed_columns = from->changed_columns & ~(CHANGED_BARE | TABLE_WRITE_BARE | TABLE_WRITE_ADDS |
                                                           TABLE_WRITE_SPARES | TABLE_WRITE_WAITS);
    if (from->awaits_row) {
        changed_columns |= TABLE_WRITE_WAITS;
        row->awaits_row = true;
    }
    changed_columns |= from->hides_at_once && map->def->creates ? TABLE_WRITE_HIDES : 0;
    bool bare = (from->changed_columns & CHANGED_BARE) != 0;
    /* The statement of a mapping without counters knows no bare rows: it just gets no unchanged columns. */
    bool only_changed = bare && map->sum_bits == 0;
    /* A blind copy is needed only to revive a row. */
    only_changed = only_changed || (bare && from->blind && map->def->sql_deleted == NULL);
    bool withheld = only_changed;
    map_split_value(map, row->key, copy ? write_copy(w, from->row.value) : from->row.value, texts);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        /* The server validates every text parameter, even for a column that the update does not change. So
         * send an invalid text of an unchanged column as NULL. */
        if ((changed_columns & map->fields[i].bit) == 0 &&
            (only_changed ||
                (row->part->types[PARAM_FIELDS + i] == PG_OID_TEXT && !text_is_valid(texts[i])))) {
            texts[i] = bytes_of(NULL, 0);
            withheld = true;
        }
    }
    if (map->def->sql_expires != NULL) {
        if (from->row.expires_at_ms != 0 && (!only_changed || (changed_columns & CHANGED_EXPIRY) != 0)) {
            *rest = write_number(w, (uint64_t)pg_time_from_unix_ms(from->row.expires_at_ms), 8);
        }
        rest++;
    }
    uint64_t summed;
    changed_columns = write_fill_sums(w, from, changed_columns, &rest, &summed);
    if (row->part->has_nulls) {
        uint64_t changed_nulls = nulls_among(from->nulls, from->changed_columns & map->field_bits);
        *rest++ = write_number(w, bare ? changed_nulls : from->nulls, 8);
    }
    if (map->def->sql_created != NULL && from->made_ms != 0) {
        *rest = write_number(w, (uint64_t)pg_time_from_unix_ms(from->made_ms), 8);
    }
    if (bare) {
        changed_columns &= ~TABLE_WRITE_SPARES;
        changed_columns |= TABLE_WRITE_BARE | (from->spares_lapsed ? 0 : TABLE_WRITE_SPARES);
    }
    if ((withheld && bare) || from->lacks_fields) { /* an insert does not need these columns */
        row->elements[PARAM_PLACE] = write_number(w, from->place + PLACE_IGNORED, 4);
    }
    if (withheld && !bare) {
        changed_columns |= TABLE_WRITE_INCOMPLETE;
    }
    row->elements[PARAM_CONDITION] = write_number(w, changed_columns, 8);
    return summed != 0 && (from->changed_columns & ~(CHANGED_MADE | CHANGED_BARE)) == summed;
}

static void write_fill_delete(
    struct table_write *w, struct table_write_row *row, const struct flush_table_row *from)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX];
    CHECK(map_split_key(row->part->map, row->key, parts));
    memcpy(&row->elements[PARAM_FIELDS], parts, row->part->map->n_keys * sizeof *parts);
    if ((from->changed_columns & CHANGED_DELETED) == 0) {
        /* Delete only if the row expires before this time. Add 1 ms, as a load rounds the expiry down. */
        int64_t before = pg_time_from_unix_ms(from->expired_by_ms + 1);
        row->elements[PARAM_CONDITION] = write_number(w, (uint64_t)before, 8);
    } else if (from->marks_expiry) {
        row->elements[PARAM_CONDITION] = write_number(w, INT64_MAX, 8); /* infinity */
    }
}

/* Replace the texts of the key's integers by their binary form. */
static void write_encode_key(struct table_write *w, struct table_write_row *row)
{
    const struct table_part *part = row->part;
    uint32_t first = table_part_first_key(part);
    for (uint32_t i = first; i < first + part->map->n_keys; i++) {
        if (part->types[i] == PG_OID_INT8) {
            int64_t number;
            CHECK(integer_parse(row->elements[i], &number));
            row->elements[i] = write_number(w, (uint64_t)number, 8);
        }
    }
}

static void write_add_event(
    struct table_write *w, const struct table_part *part, const struct flush_table_row *from, bool copy)
{
    const struct map *map = part->map;
    struct table_write_row *row = write_add_row(w, part);
    uint64_t stamp = map_event_stamp_ms(from->row.key);
    row->key = copy ? write_copy(w, from->row.key) : from->row.key;
    row->rank = from->row.version;
    CHECK(!part->deletes);
    map_split_value(map, row->key, copy ? write_copy(w, from->row.value) : from->row.value, row->elements);
    write_encode_key(w, row);
    if (part->types[map->n_fields] == PG_OID_TIMESTAMPTZ) {
        stamp = (uint64_t)pg_time_from_unix_ms(stamp);
    }
    row->elements[map->n_fields] = write_number(w, stamp, 8);
}

static void write_add_table_row(
    struct table_write *w, struct table_part *part, const struct flush_table_row *from, bool copy)
{
    struct table_write_row *row = write_add_row(w, part);
    row->key = copy ? write_copy(w, from->row.key) : from->row.key;
    row->place = from->place;
    const bool is_last_step = part->deletes ? from->row.deleted : from->last_writes == 0;
    uint32_t place = is_last_step ? from->place : from->place + PLACE_IGNORED;
    row->elements[PARAM_PLACE] = write_number(w, place, 4);
    if (from->place >= w->places) {
        w->places = from->place + 1;
    }
    if (part->deletes) {
        write_fill_delete(w, row, from);
    } else if (!write_fill_values(w, row, from, copy)) {
        part->only_sums = false;
    }
    write_encode_key(w, row);
    if (part->types[PARAM_FIELDS] == PG_OID_INT8) {
        row->rank = load_be64(row->elements[PARAM_FIELDS].data) ^ UINT64_C(1) << 63;
    }
    if (part_has_version(part)) {
        row->elements[part->n_params - 1] = write_number(w, from->row.version, 8);
    }
}

/* List the parameters of @part that table_write_sums_sql takes as integers. Returns their number. */
static uint32_t part_integer_params(const struct table_part *part, uint32_t params[TABLE_WRITE_PARAMS_MAX])
{
    const struct map *map = part->map;
    uint32_t n = 0, sum_param = PARAM_FIELDS + map->n_fields + (map->def->sql_expires != NULL);
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if (table_write_is_integer(field)) {
            params[n++] = PARAM_FIELDS + i;
        }
        if (table_write_is_integer(field) && field->merge->adds) {
            params[n++] = sum_param;
        }
        sum_param += (uint32_t)merge_sends_operand(field->merge) + merge_sends_bound(field->merge);
    }
    return n;
}

/* Replace the texts of integers in the @n @rows of @part by their binary form. False, and nothing has
 * changed: a text is not how PostgreSQL prints an integer, or is so long that a sum might overflow int8. */
static bool write_encode_integers(
    struct table_write *w, struct table_part *part, struct table_write_row *rows, uint32_t n)
{
    uint32_t params[TABLE_WRITE_PARAMS_MAX], n_params = part_integer_params(part, params);
    uint8_t *numbers = arena_alloc(&w->arena, (size_t)n * n_params * 8 + 1);
    for (size_t i = 0, at = 0; i < n; i++) {
        for (uint32_t k = 0; k < n_params; k++, at += 8) {
            struct bytes text = rows[i].elements[params[k]];
            bool is_amount = params[k] >= PARAM_FIELDS + part->map->n_fields;
            int64_t number = 0;
            if (text.data != NULL &&
                ((is_amount && text.len > TABLE_WRITE_INT8_AMOUNT_BYTES) || !integer_parse(text, &number))) {
                return false;
            }
            store_be32(numbers + at, (uint32_t)((uint64_t)number >> 32));
            store_be32(numbers + at + 4, (uint32_t)number);
        }
    }
    for (size_t i = 0, at = 0; i < n; i++) {
        for (uint32_t k = 0; k < n_params; k++, at += 8) {
            if (rows[i].elements[params[k]].data != NULL) {
                rows[i].elements[params[k]] = bytes_of(numbers + at, 8);
            }
            part->types[params[k]] = PG_OID_INT8;
        }
    }
    return true;
}

/* Like qsort, for elements that are often in order already. */
static void sort_if_needed(
    void *elements, size_t n, size_t size, int (*compare)(const void *a, const void *b))
{
    for (const char *at = elements; at + size < (char *)elements + n * size; at += size) {
        if (compare(at, at + size) > 0) {
            qsort(elements, n, size, compare);
            return;
        }
    }
}

/* Order rows by their key columns. Integers are compared by value, because a careful application locks rows
 * in that order, too. */
static int write_compare_rows(const void *a, const void *b)
{
    const struct table_write_row *x = a, *y = b;
    if (x->rank != y->rank) {
        return x->rank < y->rank ? -1 : 1;
    }
    for (uint32_t i = PARAM_FIELDS; i < PARAM_FIELDS + x->part->map->n_keys; i++) {
        int order = bytes_compare(x->elements[i], y->elements[i]);
        if (order != 0) {
            bool signs_differ = x->part->types[i] == PG_OID_INT8 &&
                                ((x->elements[i].data[0] ^ y->elements[i].data[0]) & 0x80) != 0;
            return (order < 0) != signs_differ ? -1 : 1;
        }
    }
    return 0;
}

static int write_compare_events(const void *a, const void *b)
{
    const struct table_write_row *x = a, *y = b;
    return (x->rank > y->rank) - (x->rank < y->rank);
}

static void write_add_table(struct table_write *w, const struct flush_batch *b, const struct map *map,
    const struct step *steps, uint32_t n)
{
    struct table_part *part = write_add_part(w, map, steps[0].deletes);
    uint32_t first = w->n_rows;
    part_set_types(part);
    /* Isolation needs the general statement, because that tells why an existing row is refused. */
    part->all_new = !b->isolate;
    part->only_sums = !b->isolate && !part->deletes && table_write_has_sums_sql(map);
    for (uint32_t i = 0; i < n; i++) {
        const struct flush_table_row *row = steps[i].row;
        if (map->kind->appended) {
            write_add_event(w, part, row, b->isolate);
        } else {
            write_add_table_row(w, part, row, b->isolate);
        }
        w->rows[w->n_rows - 1].awaits_parent = row->awaits_parent && !part->deletes;
        if (map_flush_may_insert(map, row->changed_columns)) {
            part->creates = true;
        }
        if (!map_flush_only_inserts(map, row->changed_columns)) {
            part->all_new = false;
        }
    }
    part->only_sums = part->only_sums && write_encode_integers(w, part, &w->rows[first], n);
    sort_if_needed(&w->rows[first], w->n_rows - first, sizeof *w->rows,
        map->kind->appended ? write_compare_events : write_compare_rows);
}

/* ---- The batch ---- */

static void write_list_table(struct table_write *w, const struct map *map)
{
    uint32_t at = w->n_tables++;
    for (; at > 0 && w->tables[at - 1]->def->table_oid > map->def->table_oid; at--) {
        w->tables[at] = w->tables[at - 1];
    }
    w->tables[at] = map;
    if (map->def->deferrable) {
        w->deferrable = true;
    }
}

/* Set table_part.final. An AFTER trigger may change any table, as late as at COMMIT, so with such a trigger
 * no part is final. A cascading foreign key may change written rows, but cannot bring a deleted row back. */
static void write_mark_final_parts(struct table_write *w)
{
    bool triggers = false, later = false;
    for (uint32_t i = 0; i < w->n_tables; i++) {
        if (w->tables[i]->def->after_triggers) {
            triggers = true;
        }
    }
    for (uint32_t i = w->n_parts; i-- > 0;) {
        struct table_part *part = &w->parts[i];
        if (part->map != NULL) {
            bool cascades = part->map->def->cascades_itself || (part->map->def->cascades && later);
            part->final = !triggers && (part->deletes || !cascades);
        }
        if (part->map != NULL || part->deletes) {
            later = true; /* for the parts before this one: a statement follows that may cascade */
        }
    }
}

static struct step step_of(const struct flush_table_row *row, bool deletes)
{
    uint64_t round = deletes ? row->delete_round : flush_table_row_write_round(row);
    uint32_t in_round = deletes ? 2 * MAPS_MAX - 1 - row->map->index : row->map->index;
    return (struct step){.statement = round * 2 * MAPS_MAX + in_round, .row = row, .deletes = deletes};
}

static int write_compare_steps(const void *a, const void *b)
{
    const struct step *x = a, *y = b;
    return (x->statement > y->statement) - (x->statement < y->statement);
}

/* The write that precedes the delete @row. */
static const struct flush_table_row *write_of_last_copy(
    struct table_write *w, const struct flush_table_row *row)
{
    struct flush_table_row *write = arena_alloc(&w->arena, sizeof *write);
    *write = *row;
    write->row.deleted = false;
    write->changed_columns = row->last_writes;
    return write;
}

/* Fill @steps with those of @batch, in their order, and list the tables. Returns the number of steps. */
static uint32_t write_list_steps(
    struct table_write *w, const struct flush_batch *batch, const struct maps *maps, struct step *steps)
{
    bool listed[MAPS_MAX] = {false};
    uint32_t n = 0;
    for (const struct flush_table_row *row = batch->table_rows; row < batch->table_rows + batch->n_table_rows;
        row++) {
        const struct map *map = row->map;
        CHECK(map->index < maps_count(maps) && maps->all[map->index].hash == map->hash);
        CHECK(map->def->broken == NULL);
        if (!listed[map->index]) {
            listed[map->index] = true;
            write_list_table(w, &maps->all[map->index]);
        }
        if (row->last_writes != 0) {
            steps[n++] = step_of(write_of_last_copy(w, row), false);
        }
        if (flush_table_row_deletes(row)) {
            steps[n++] = step_of(row, true);
        }
        if (!row->row.deleted) {
            steps[n++] = step_of(row, false);
        }
    }
    sort_if_needed(steps, n, sizeof *steps, write_compare_steps);
    return n;
}

/* Add a part for each statement of the @n @steps. */
static void write_add_tables(struct table_write *w, const struct flush_batch *batch, const struct maps *maps,
    const struct step *steps, uint32_t n)
{
    for (uint32_t first = 0, i = 1; i <= n; i++) {
        if (i == n || steps[i].statement != steps[first].statement) {
            write_add_table(w, batch, &maps->all[steps[first].row->map->index], &steps[first], i - first);
            first = i;
        }
    }
}

static void write_link_followers(struct table_write *w)
{
    uint32_t *later =
        xcalloc((size_t)w->places + 1, sizeof *later); /* by place: the index of its next step */
    w->followers = arena_alloc(&w->arena, ((size_t)w->n_rows + 1) * sizeof *w->followers);
    for (uint32_t i = w->n_rows; i-- > 0;) {
        const struct table_write_row *row = &w->rows[i];
        w->followers[i] = 0;
        if (row->part->map != NULL && !row->part->map->kind->appended) {
            w->followers[i] = later[row->place];
            later[row->place] = i;
        }
    }
    free(later);
}

void table_write_init(struct table_write *w, const struct flush_batch *batch, const struct maps *maps)
{
    *w = (struct table_write){.n_rows = 0};
    arena_init(&w->arena);
    struct step *steps = xmalloc((2 * (size_t)batch->n_table_rows + 1) * sizeof *steps);
    uint32_t n = write_list_steps(w, batch, maps, steps), first_writes = 0;
    size_t n_parts = 2; /* of table entry */
    for (uint32_t i = 0; i < n; i++) {
        if (i == 0 || steps[i].statement != steps[i - 1].statement) {
            n_parts++;
        }
        if (steps[i].statement < MAPS_MAX) {
            first_writes++;
        }
    }
    w->rows = arena_alloc(&w->arena, ((size_t)batch->upserts + batch->deletes + n + 1) * sizeof *w->rows);
    w->parts = arena_alloc(&w->arena, n_parts * sizeof *w->parts);
    write_add_tables(w, batch, maps, steps, first_writes);
    write_add_entries(w, batch, false);
    write_add_entries(w, batch, true);
    write_add_tables(w, batch, maps, steps + first_writes, n - first_writes);
    free(steps);
    write_link_followers(w);
    write_mark_final_parts(w);
}

void table_write_deinit(struct table_write *w)
{
    arena_deinit(&w->arena);
}

void table_write_param(
    const struct table_write *w, const uint32_t *rows, uint32_t n, uint32_t param, struct buf *out)
{
    pg_array_begin(out, w->rows[rows[0]].part->types[param], n, true);
    for (uint32_t i = 0; i < n; i++) {
        struct bytes element = w->rows[rows[i]].elements[param];
        if (element.data == NULL) {
            pg_array_null(out);
        } else {
            pg_array_bytes(out, element);
        }
    }
    CHECK(!out->failed);
}
