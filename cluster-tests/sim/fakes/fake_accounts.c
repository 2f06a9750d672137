#include "cluster-tests/sim/fakes/fake_accounts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/maps/map_types.h"
#include "proto/maps/sums.h"
#include "proto/test/maps_create.h"

enum { ACCOUNT_SEQUENCE = 77 };
#define ACCOUNT_PREFIX "account:"

struct fake_text account_key(unsigned id)
{
    struct fake_text key;
    snprintf(key.chars, sizeof key.chars, ACCOUNT_PREFIX "%u", id);
    return key;
}

int account_id(struct bytes key)
{
    const struct bytes prefix = bytes_from_text(ACCOUNT_PREFIX);
    int64_t id = -1;
    if (bytes_begin_with(key, prefix)) {
        CHECK(integer_parse(bytes_of(key.data + prefix.len, key.len - prefix.len), &id) && id < ACCOUNTS_MAX);
    }
    return (int)id;
}

struct maps *fake_accounts_maps(const struct fake_catalog *catalog)
{
    Wbmap__Field id = WBMAP__FIELD__INIT, visits = WBMAP__FIELD__INIT, *fields[] = {&id, &visits};
    id.name = (char[]){"id"};
    id.role = WBMAP__FIELD__ROLE__KEY;
    id.has_key_type = id.has_sequence = true;
    id.key_type = WBMAP__FIELD__KEY_TYPE__INT8;
    id.sequence = ACCOUNT_SEQUENCE;
    visits.name = (char[]){"visits"};
    visits.role = WBMAP__FIELD__ROLE__WRITTEN;
    visits.has_adds = visits.adds = visits.has_type_oid = true;
    visits.type_oid = MAP_TYPE_INT8;
    Wbmap__Map def = WBMAP__MAP__INIT, *all = &def;
    def.id = 1;
    def.pattern = (char[]){ACCOUNT_PREFIX "<id>"};
    def.prefix = (char[]){ACCOUNT_PREFIX};
    def.sql_table = (char[]){"public.accounts"};
    def.n_fields = 2;
    def.fields = fields;
    def.has_writes = def.writes = true;
    Wbmap__Maps message = WBMAP__MAPS__INIT;
    message.generation = catalog->generation;
    message.n_maps = 1;
    message.maps = &all;
    struct maps *maps = maps_create(&message);
    CHECK(maps != NULL);
    return maps;
}

struct counter_write account_write_of(const struct flush_table_row *row)
{
    struct sums sums = {0};
    CHECK(sums_add_encoded(&sums, row->sums) && sums.counters == row->changed_columns);
    struct counter_write w = {.id = (unsigned)account_id(row->row.key),
        .sent = fake_page_of_hash(row->row.value),
        .awaits_row = row->awaits_row,
        .sum = (int64_t)sums_find(&sums, sums.counters)->added.whole,
        .place = row->place};
    memcpy(w.key, row->row.key.data, row->row.key.len);
    return w;
}

void fake_accounts_apply(struct fake_accounts *a, const struct counter_write *w)
{
    if (a->all[w->id].life == ACCOUNT_LIVE) {
        a->all[w->id].visits += w->sum;
    } else {
        a->all[w->id].recorded += w->sum;
        a->dropped_by_batch++;
    }
}

static int64_t number_behind(const char *json, const char *words)
{
    const char *at = strstr(json, words);
    CHECK(at != NULL);
    return strtoll(at + strlen(words), NULL, 10);
}

void fake_accounts_record(struct fake_accounts *a, struct bytes json)
{
    char text[512];
    snprintf(text, sizeof text, "%.*s", (int)json.len, (const char *)json.data);
    a->all[number_behind(text, "\"key\":\"" ACCOUNT_PREFIX)].recorded +=
        number_behind(text, "\"sums\":{\"visits\":\"");
    if (strstr(text, "\"in doubt\"") != NULL) {
        a->doubted++;
    } else {
        a->missed++;
    }
}

void fake_accounts_mark(struct fake_accounts *a, uint64_t incarnation)
{
    struct fake_marks *m = &a->marks;
    if (load_be64(m->rows) != incarnation) {
        m->len = m->len < sizeof m->rows ? m->len + ACCOUNT_MARK_BYTES : m->len;
        memmove(m->rows + ACCOUNT_MARK_BYTES, m->rows, m->len - ACCOUNT_MARK_BYTES);
    }
    const uint64_t numbers[] = {incarnation, incarnation, ACCOUNT_SEQUENCE, a->sequence, ACCOUNTS_MAX};
    for (size_t i = 0; i < ACCOUNT_MARK_BYTES / 8; i++) {
        store_be32(m->rows + 8 * i + 4, (uint32_t)numbers[i]);
    }
}
