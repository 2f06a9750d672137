#include "cluster-tests/sim/fakes/fake_shop.h"

#include <stdio.h>
#include <string.h>

#include "flush/flush_error.h"
#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/fields.h"
#include "proto/test/maps_create.h"

enum shop_table { FOLDERS, DOCS, ORDERS, TABLES };
enum shop_field { FIELD_ID, FIELD_LIFE, FIELD_VALUE, FIELDS };
#define CHANGED_BOTH_FIELDS (3 * CHANGED_FIRST_FIELD)

static char prefixes[TABLES][8] = {"folder:", "doc:", "order:"};
static char patterns[TABLES][12] = {"folder:<id>", "doc:<id>", "order:<id>"};
static char sql_tables[TABLES][16] = {"public.folders", "public.docs", "public.orders"};
static char field_names[FIELDS][8] = {"id", "life", "value"};

/* ---- Rows as keys ---- */

static enum shop_table table_of(unsigned id)
{
    if (id < SHOP_FIRST_DOC) {
        return FOLDERS;
    }
    return shop_is_doc(id) ? DOCS : ORDERS;
}

struct fake_text shop_key(unsigned id)
{
    struct fake_text key = {""};
    snprintf(key.chars, sizeof key.chars, "%.8s%u", prefixes[table_of(id)], id);
    return key;
}

int shop_id(struct bytes key)
{
    for (unsigned t = 0; t < TABLES; t++) {
        size_t len = strlen(prefixes[t]);
        int64_t id;
        if (key.len > len && memcmp(key.data, prefixes[t], len) == 0 &&
            integer_parse(bytes_of(key.data + len, key.len - len), &id)) {
            CHECK(id >= 0 && id < SHOP_ROWS && table_of((unsigned)id) == t);
            return (int)id;
        }
    }
    return -1;
}

static uint32_t hash_number(struct bytes hash, enum shop_field field)
{
    struct bytes text;
    int64_t number;
    CHECK(fields_find(hash, bytes_from_text(field_names[field]), &text) && integer_parse(text, &number));
    return (uint32_t)number;
}

struct shop_row shop_row_of_hash(struct bytes hash)
{
    return (struct shop_row){.life = hash_number(hash, FIELD_LIFE), .value = hash_number(hash, FIELD_VALUE)};
}

void shop_hash_of_row(unsigned id, struct shop_row row, struct buf *out)
{
    const uint32_t numbers[FIELDS] = {id, row.life, row.value};
    fields_begin(out);
    for (unsigned f = 0; f < FIELDS; f++) {
        struct fake_text text = fake_text_of(numbers[f]);
        fields_add(out, bytes_from_text(field_names[f]), bytes_from_text(text.chars));
    }
    fields_end(out, FIELDS);
}

/* ---- The mappings ---- */

struct maps *fake_shop_maps(const struct fake_catalog *catalog, bool hides_cascade)
{
    Wbmap__Field fields[FIELDS], *list[FIELDS];
    for (unsigned f = 0; f < FIELDS; f++) {
        list[f] = &fields[f];
        wbmap__field__init(list[f]);
        fields[f].name = field_names[f];
        fields[f].role = f == FIELD_ID ? WBMAP__FIELD__ROLE__KEY : WBMAP__FIELD__ROLE__WRITTEN;
        fields[f].has_number = true;
        fields[f].number = f + 1;
    }
    Wbmap__Map defs[TABLES], *all[TABLES];
    for (unsigned t = 0; t < TABLES; t++) {
        Wbmap__Map *def = all[t] = &defs[t];
        wbmap__map__init(def);
        def->id = t + 1;
        def->pattern = patterns[t];
        def->prefix = prefixes[t];
        def->sql_table = sql_tables[t];
        def->n_fields = FIELDS;
        def->fields = list;
        def->has_writes = def->writes = def->has_creates = def->creates = true;
        def->has_deletes = def->deletes = true;
    }
    uint32_t referencing = FIELD_VALUE;
    Wbmap__Reference reference = WBMAP__REFERENCE__INIT, *references = &reference;
    reference.parent = defs[FOLDERS].id;
    reference.n_fields = 1;
    reference.fields = &referencing;
    Wbmap__Field folder = fields[FIELD_VALUE],
                 *doc_fields[FIELDS] = {list[FIELD_ID], list[FIELD_LIFE], &folder};
    folder.has_is_cascaded = folder.is_cascaded = true;
    defs[DOCS].fields = doc_fields;
    defs[DOCS].n_references = 1;
    defs[DOCS].references = &references;
    defs[DOCS].has_cascades = defs[DOCS].cascades = true;
    defs[FOLDERS].has_deletes_cascade = defs[FOLDERS].deletes_cascade = !hides_cascade;
    defs[ORDERS].has_key_has_sequence = defs[ORDERS].key_has_sequence = catalog->has_sequence;
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = catalog->generation;
    message.n_maps = TABLES;
    message.maps = all;
    struct maps *maps = maps_create(&message);
    CHECK(maps != NULL);
    return maps;
}

/* ---- Writes ---- */

struct shop_write shop_write_of(const struct flush_table_row *row)
{
    int id = shop_id(row->row.key);
    CHECK(id >= 0 && row->map->index == table_of((unsigned)id) && row->changed_columns != 0);
    struct shop_write w = {.key = shop_key((unsigned)id),
        .id = (unsigned)id,
        .changed_columns = row->changed_columns,
        .place = row->place,
        .delete_round = row->delete_round,
        .write_round = flush_table_row_write_round(row),
        .awaits_parent = row->awaits_parent};
    if (row->row.deleted) {
        CHECK(row->changed_columns == CHANGED_DELETED);
    } else {
        CHECK((row->changed_columns &
                  ~(CHANGED_BOTH_FIELDS | CHANGED_MADE | CHANGED_NEW | CHANGED_BARE | CHANGED_DELETED)) == 0);
        w.sent = shop_row_of_hash(row->row.value);
    }
    return w;
}

static bool is_child(const struct fake_shop *shop, unsigned id, unsigned parent)
{
    return shop_is_doc(id) && shop->rows[id].life != 0 && shop->rows[id].value == parent;
}

bool fake_shop_locks(const struct fake_shop *shop, const struct shop_write *w, unsigned id)
{
    return id == w->id || (shop_is_doc(w->id) && w->sent.life != 0 && id == w->sent.value) ||
           ((w->changed_columns & CHANGED_DELETED) != 0 && is_child(shop, id, w->id));
}

static void delete_row(struct fake_shop *shop, unsigned id)
{
    shop->rows[id] = (struct shop_row){0};
    for (unsigned child = SHOP_FIRST_DOC; child < SHOP_FIRST_ORDER; child++) {
        if (is_child(shop, child, id)) {
            shop->rows[child] = (struct shop_row){0};
        }
    }
}

static const char *write_row(struct fake_shop *shop, const struct shop_write *w, uint64_t now_us)
{
    struct shop_row *row = &shop->rows[w->id];
    if (w->awaits_parent) {
        return "23503";
    }
    if (row->life == 0 && (w->changed_columns & CHANGED_MADE) == 0) {
        return NULL;
    }
    if (row->life == 0) {
        *row = (struct shop_row){w->sent.life, w->sent.value, w->sent.life, now_us};
    } else if ((w->changed_columns & CHANGED_NEW) != 0) {
        return SQLSTATE_TAKEN;
    }
    row->life = (w->changed_columns & CHANGED_FIRST_FIELD) != 0 ? w->sent.life : row->life;
    row->value = (w->changed_columns & CHANGED_FIRST_FIELD << 1) != 0 ? w->sent.value : row->value;
    return shop_is_doc(w->id) && shop->rows[row->value].life == 0 ? "23503" : NULL;
}

/* Write the rows of @round, parents first. */
static const char *write_rows(struct fake_shop *shop, const struct shop_write *writes, size_t n,
    uint32_t round, uint64_t now_us, size_t *at)
{
    for (unsigned t = 0; t < TABLES; t++) {
        for (*at = 0; *at < n; ++*at) {
            const struct shop_write *w = &writes[*at];
            bool due = table_of(w->id) == t && w->sent.life != 0 && w->write_round == round;
            const char *sqlstate = due ? write_row(shop, w, now_us) : NULL;
            if (sqlstate != NULL) {
                return sqlstate;
            }
        }
    }
    return NULL;
}

const char *fake_shop_apply(
    struct fake_shop *shop, const struct shop_write *writes, size_t n, uint64_t now_us, size_t *refused)
{
    for (uint32_t round = 0, last = 0; round <= last; round++) {
        const char *sqlstate = write_rows(shop, writes, n, round, now_us, refused);
        if (sqlstate != NULL) {
            return sqlstate;
        }
        for (size_t i = 0; i < n; i++) {
            if ((writes[i].changed_columns & CHANGED_DELETED) != 0 && writes[i].delete_round == round) {
                delete_row(shop, writes[i].id);
            }
            if (writes[i].write_round > last) {
                last = writes[i].write_round;
            }
        }
    }
    return NULL;
}
