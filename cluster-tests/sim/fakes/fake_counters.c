#include "cluster-tests/sim/fakes/fake_counters.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/fields.h"
#include "proto/level.h"
#include "proto/maps/map_types.h"
#include "proto/pb.h"
#include "proto/slot.h"
#include "proto/maps/sums.h"
#include "proto/test/maps_create.h"

enum { MAP_PAGES, MAP_VIEWS, COUNTER_MAPS };
enum { PAGE_ID, PAGE_MARK, PAGE_VISITS, PAGE_FIELDS }; /* an event has the first two */
#define CHANGED_MARK   CHANGED_FIRST_FIELD
#define CHANGED_VISITS (CHANGED_FIRST_FIELD << 1)

static char counter_prefixes[COUNTER_MAPS][8] = {"page:{", "views:{"};
static char counter_patterns[COUNTER_MAPS][16] = {"page:{<id>}", "views:{<id>}"};
static char counter_tables[COUNTER_MAPS][16] = {"public.pages", "public.views"};
static char key_suffix[] = "}";
static char page_fields[PAGE_FIELDS][8] = {"id", "mark", "visits"};

/* ---- Rows as keys ---- */

struct fake_text counter_key(unsigned id)
{
    struct fake_text key = {""};
    unsigned tag = counter_is_stream(id) ? (id - COUNTER_PAGES) * PAGES_PER_STREAM : id;
    snprintf(key.chars, sizeof key.chars, "%.8s%u}", counter_prefixes[counter_is_stream(id)], tag);
    return key;
}

int counter_id(struct bytes key)
{
    for (unsigned m = 0; m < COUNTER_MAPS; m++) {
        int64_t tag;
        if (bytes_begin_with(key, bytes_from_text(counter_prefixes[m]))) {
            CHECK(integer_parse(slot_hashed_part(key), &tag) && tag >= 0 && tag < COUNTER_PAGES);
            return (int)(m == MAP_PAGES ? tag : COUNTER_PAGES + tag / PAGES_PER_STREAM);
        }
    }
    return -1;
}

static int64_t page_number(struct bytes hash, unsigned field)
{
    struct bytes text;
    int64_t number = 0;
    if (fields_find(hash, bytes_from_text(page_fields[field]), &text)) {
        CHECK(integer_parse(text, &number));
    }
    return number;
}

struct fake_page fake_page_of_hash(struct bytes hash)
{
    if (hash.data == NULL) {
        return (struct fake_page){0};
    }
    return (struct fake_page){.exists = true,
        .visits = page_number(hash, PAGE_VISITS),
        .mark = (uint32_t)page_number(hash, PAGE_MARK)};
}

void fake_page_load(unsigned id, struct fake_page page, struct buf *out)
{
    const uint64_t numbers[PAGE_FIELDS] = {id, page.mark, (uint64_t)page.visits};
    uint32_t n = 0;
    fields_begin(out);
    for (unsigned f = 0; f < PAGE_FIELDS; f++) {
        struct fake_text text = fake_text_of(numbers[f]);
        if (f != PAGE_MARK || page.mark != 0) {
            fields_add(out, bytes_from_text(page_fields[f]), bytes_from_text(text.chars));
            n++;
        }
    }
    fields_end(out, n);
}

/* ---- The mappings ---- */

struct maps *fake_counters_maps(const struct fake_catalog *catalog)
{
    if (catalog->has_merges) {
        return fake_merges_maps(catalog);
    }
    Wbmap__Field fields[PAGE_FIELDS], *list[PAGE_FIELDS];
    for (unsigned f = 0; f < PAGE_FIELDS; f++) {
        list[f] = &fields[f];
        wbmap__field__init(list[f]);
        fields[f].name = page_fields[f];
        fields[f].role = f == PAGE_ID ? WBMAP__FIELD__ROLE__KEY : WBMAP__FIELD__ROLE__WRITTEN;
        fields[f].has_number = fields[f].has_type_oid = true;
        fields[f].number = f + 1;
        fields[f].type_oid = MAP_TYPE_INT8;
    }
    fields[PAGE_ID].suffix = key_suffix;
    fields[PAGE_ID].has_key_type = true;
    fields[PAGE_ID].key_type = WBMAP__FIELD__KEY_TYPE__INT8;
    struct fake_text initial = fake_text_of(PAGE_DEFAULT_VISITS);
    fields[PAGE_VISITS].has_adds = fields[PAGE_VISITS].adds = fields[PAGE_VISITS].has_initial = true;
    fields[PAGE_VISITS].initial = pb_borrow(bytes_from_text(initial.chars));
    Wbmap__Map defs[COUNTER_MAPS], *all[COUNTER_MAPS];
    for (unsigned m = 0; m < COUNTER_MAPS; m++) {
        Wbmap__Map *def = all[m] = &defs[m];
        wbmap__map__init(def);
        def->id = m + 1;
        def->pattern = counter_patterns[m];
        def->prefix = counter_prefixes[m];
        def->sql_table = counter_tables[m];
        def->n_fields = m == MAP_PAGES ? PAGE_FIELDS : PAGE_VISITS;
        def->fields = list;
        def->has_writes = def->writes = def->has_creates = def->creates = def->has_level = true;
        def->level = LEVEL_ADDITIONS;
    }
    defs[MAP_PAGES].has_deletes = defs[MAP_PAGES].deletes = true;
    defs[MAP_VIEWS].has_appends = defs[MAP_VIEWS].appends = true;
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = catalog->generation;
    message.n_maps = COUNTER_MAPS;
    message.maps = all;
    struct maps *maps = maps_create(&message);
    CHECK(maps != NULL);
    return maps;
}

/* ---- Writes ---- */

struct counter_write counter_write_of(const struct fake_catalog *catalog, const struct flush_table_row *row)
{
    uint64_t changed = row->changed_columns;
    int id = counter_id(row->row.key);
    struct counter_write w = {.id = (unsigned)id, .version = row->row.version, .place = row->place};
    CHECK(id >= 0 && row->row.key.len < sizeof w.key);
    memcpy(w.key, row->row.key.data, row->row.key.len);
    if (catalog->has_merges) {
        w.merged = merged_write_of(row);
        return w;
    }
    struct sums sums;
    sums.counters = 0;
    CHECK(changed != 0 && sums_add_encoded(&sums, row->sums));
    CHECK((changed & ~(CHANGED_MARK | CHANGED_VISITS | CHANGED_MADE | CHANGED_BARE | CHANGED_DELETED)) == 0);
    CHECK((sums.counters & ~(changed & CHANGED_VISITS)) == 0);
    CHECK(!map_allows(row->map, MAP_USE_EVENT) || changed == CHANGED_MADE);
    CHECK(!row->row.deleted || changed == CHANGED_DELETED);
    w.sets_visits = (changed & ~sums.counters & CHANGED_VISITS) != 0;
    w.sets_mark = (changed & CHANGED_MARK) != 0;
    w.deletes = (changed & CHANGED_DELETED) != 0;
    w.inserts = (changed & CHANGED_MADE) != 0;
    w.bare = (changed & CHANGED_BARE) != 0;
    if (!row->row.deleted) {
        w.sent = fake_page_of_hash(row->row.value);
    }
    if (sums.counters != 0) {
        w.sum = (int64_t)sums_find(&sums, CHANGED_VISITS)->added.whole;
    }
    return w;
}

static int compare_write_versions(const void *a, const void *b)
{
    const struct counter_write *x = a, *y = b;
    if (x->version != y->version) {
        return x->version < y->version ? -1 : 1;
    }
    return strcmp(x->key, y->key);
}

void counter_writes_sort(struct counter_write *writes, size_t n)
{
    qsort(writes, n, sizeof *writes, compare_write_versions);
}

void fake_page_apply(struct fake_page *page, const struct counter_write *w)
{
    if (w->deletes) {
        *page = (struct fake_page){0};
    }
    if (!page->exists && w->inserts) {
        *page = (struct fake_page){.exists = true, .visits = PAGE_DEFAULT_VISITS};
        page->mark = w->bare ? 0 : w->sent.mark;
    }
    if (!page->exists) {
        return;
    }
    page->visits = w->sets_visits ? w->sent.visits : page->visits + w->sum;
    if (w->sets_mark) {
        page->mark = w->sent.mark;
    }
}
