/* The files of import and export: any bytes can be read and fitted to mapped tables, and any key and value
 * come back as written. */
#include <math.h>
#include <stdlib.h>

#include "proto/base/check.h"
#include "proto/fields.h"
#include "proto/scores.h"
#include "tools/test/sample_maps.h"
#include "tools/wbclient/transfer/table_row.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_fitted(struct table_row *row, struct record record)
{
    row->problem[0] = '\0';
    if (table_row_fit(row, &record) != RECORD_READ) {
        CHECK(row->problem[0] != '\0');
        return;
    }
    CHECK(record.type == VALUE_STRING || record.type == VALUE_LIST || fields_valid(record.value));
    CHECK(row->map == NULL || maps_find(row->maps, record.key) == row->map);
}

/* What a cell is converted to has one reading, which is itself. */
static void check_cell(const struct map *map, struct cell_style style, struct bytes text)
{
    struct buf once = {0}, twice = {0};
    char why[CELL_WHY_BYTES];
    const struct cell_style plain = {.decimal = '.'};
    for (uint32_t i = 0; i < map->n_fields; i++) {
        if (cell_convert(&style, map->fields[i].def, text, &once, why)) {
            CHECK(cell_convert(&plain, map->fields[i].def, buf_bytes(&once), &twice, why));
            CHECK(bytes_equal(buf_bytes(&once), buf_bytes(&twice)));
        }
    }
    buf_deinit(&once);
    buf_deinit(&twice);
}

/* Returns the result of the last line. @row may be NULL. */
static enum record_result read_file(struct record_reader *r, struct table_row *row, struct bytes file)
{
    enum record_result result = RECORD_NONE;
    for (size_t begin = 0, i = 0; i < file.len && result != RECORD_FATAL; i++) {
        if (file.data[i] == '\n' || file.data[i] == '\r' || i + 1 == file.len) {
            result = record_read(r, bytes_of(file.data + begin, i + 1 - begin));
            CHECK((result >= RECORD_REFUSED) == (r->problem[0] != '\0'));
            if (result == RECORD_READ && row != NULL) {
                check_fitted(row, r->record);
            }
            begin = i + 1;
        }
    }
    return record_read_end(r) == RECORD_NONE ? result : RECORD_FATAL;
}

static void check_round_trip(const struct record *record, enum record_format format)
{
    char *text;
    size_t len;
    FILE *out = open_memstream(&text, &len);
    if (format == RECORD_CSV) {
        record_write_csv_header(out);
        record_write_csv(out, record);
    } else {
        record_write_json(out, record);
    }
    fclose(out);
    struct record_reader r = {0};
    CHECK(read_file(&r, NULL, bytes_of(text, len)) == RECORD_READ);
    CHECK(bytes_equal(r.record.key, record->key) && bytes_equal(r.record.value, record->value));
    CHECK(r.record.expires_at_ms == record->expires_at_ms && r.record.type == record->type);
    record_reader_deinit(&r);
    free(text);
}

static void read_in_all_ways(struct bytes file)
{
    static const char *const ways[][2] = {{NULL, NULL}, {"key,value,expires_at,ttl,value_hex", NULL},
        {"key\tfields\tfields_hex", NULL}, {"key,name", NULL}, {"key|type|fields", NULL}, {NULL, "user:<a>"},
        {"id;sum;born;city;photo", "user:<id>"}, {"day,tag", "day:<day>:<tag>"}, {"id|price", "price:<id>"}};
    struct maps *maps = sample_maps();
    struct cell_style style = {.decimal = ".,"[file.len % 3],
        .date_order = (enum cell_date_order)(file.len / 3 % 3),
        .of_row = true};
    struct table_row row = {.maps = maps, .style = style};
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        struct record_reader r = {.columns = ways[i][0], .pattern = ways[i][1]};
        (void)read_file(&r, &row, file);
        record_reader_deinit(&r);
    }
    check_cell(&maps->all[0], style, file);
    table_row_deinit(&row);
    maps_unref(maps);
}

/* Write and read a value of @type whose members and scores come from @input, and read @input as its JSON. */
static void check_members(struct bytes key, uint8_t type, struct bytes input)
{
    uint8_t score[SCORE_BYTES];
    double number = input.len >= SCORE_BYTES ? score_load(input.data) : INFINITY;
    score_store(score, isnan(number) ? -0.0 : number);
    struct bytes value = bytes_of(score, type == VALUE_ZSET ? SCORE_BYTES : 0);
    struct buf members = {0};
    fields_set(bytes_of(NULL, 0), (const struct field[]){{key, value}, {input, value}}, 2, &members);
    struct record record = {.key = key, .type = type, .value = buf_bytes(&members)};
    check_round_trip(&record, RECORD_JSON);
    check_round_trip(&record, RECORD_CSV);
    buf_deinit(&members);
    for (int hex = 0; hex < 2; hex++) {
        struct record_reader r = {.record.type = type};
        record_read_members(&r, input, hex);
        if (r.problem[0] == '\0' && type == VALUE_ZSET) {
            fields_sort_by_score(&r.hash);
        }
        CHECK(r.problem[0] != '\0' || fields_valid_as(type, buf_bytes(&r.hash)));
        record_reader_deinit(&r);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    read_in_all_ways(bytes_of(data, size));
    size_t key_len = size / 2 % 16;
    struct record record = {.key = bytes_of(data, key_len),
        .value = bytes_of(data + key_len, size - key_len),
        .expires_at_ms = (UINT64_C(1) << 40) + (bytes_hash(bytes_of(data, size), 0) >> 17)};
    check_round_trip(&record, RECORD_JSON);
    check_round_trip(&record, RECORD_CSV);

    const struct field fields[] = {{record.key, record.value}, {bytes_of(data, key_len / 2), record.key}};
    struct buf hash = {0};
    fields_set(bytes_of(NULL, 0), fields, 2, &hash);
    record.value = buf_bytes(&hash);
    record.type = VALUE_HASH;
    check_round_trip(&record, RECORD_JSON);
    check_round_trip(&record, RECORD_CSV);
    buf_deinit(&hash);
    for (uint8_t type = VALUE_SET; type <= (uint8_t)VALUE_LIST; type++) {
        check_members(record.key, type, bytes_of(data, size));
    }
    for (int hex = 0; hex < 2; hex++) {
        struct record_reader r = {0};
        record_read_hash(&r, bytes_of(data, size), hex);
        record_reader_deinit(&r);
    }
    return 0;
}
