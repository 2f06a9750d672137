/* The loader of a simulated node: it reads from the fake database. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/fakes/fake_server.h"
#include "flush/flush_error.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/inner_key.h"

struct load {
    struct sim_event event;
    struct list link;
    struct fake_loader *loader;
    uint64_t token;
    struct flush_identity identity;
    struct buf keys;       /* length and bytes of each, native order */
    const struct map *map; /* with a reference; NULL: wb.entry */
    /* the result, read at one moment at the server */
    bool failed, broken, fence_found, in_recovery;
    struct server_id server;
    uint64_t last_batch, maps_generation, switches;
    struct load_row *rows;
    struct buf *copies; /* key and value of each row */
    uint32_t n;
    size_t value_bytes;
    struct bytes *later; /* borrowed from keys */
    uint32_t later_n;
    struct load_row hidden[FAKE_ROWS]; /* load_result.null_rows */
    struct arena arena;                /* for the values of mapped rows */
    uint32_t hidden_n;
    uint32_t list_max;    /* of a listing, whose first key is `keys` */
    struct buf list_last; /* empty: it has no last key */
    bool lists;
    uint64_t last_batches[SIM_GROUPS_MAX];
    uint32_t n_last_batches;
    /* of load_members */
    struct load_page pages[FAKE_IDS];
    uint32_t n_pages, page_rows_max; /* page_rows_max is 0 for other loads */
    unsigned first_member;
    struct field members[FAKE_IDS][FAKE_MEMBERS];
    struct fake_text member_texts[FAKE_IDS][FAKE_MEMBERS];
    /* of read_changes */
    bool reads_record;
    struct changes_question question; /* `seen.open` is in `keys` */
    struct changes_answer changes;
};

static void load_free(struct load *load)
{
    sim_cancel(load->loader->db->clock, &load->event);
    list_remove(&load->link);
    buf_deinit(&load->keys);
    buf_deinit(&load->list_last);
    for (uint32_t i = 0; i < load->n; i++) {
        buf_deinit(&load->copies[2 * i]);
        buf_deinit(&load->copies[2 * i + 1]);
    }
    maps_unref(load->map != NULL ? load->map->owner : NULL);
    arena_deinit(&load->arena);
    free(load->copies);
    free(load->rows);
    free(load->later);
    free((void *)(uintptr_t)load->changes.ended.open);
    free((void *)(uintptr_t)load->changes.recorded);
    free(load);
}

static void load_answered(struct sim_event *event)
{
    struct load *load = list_entry(event, struct load, event);
    struct fake_loader *l = load->loader;
    struct flush_error error;
    if (load->failed) {
        fake_error(&error, FLUSH_ERROR_OUTAGE, "", "could not connect to server");
        l->events->load_failed(l->events_data, load->token, &error);
    } else if (l->servers != NULL && !servers_allow_loads(l->servers, load->server)) {
        flush_error_other_server(&error, l->servers, load->server);
        l->events->load_failed(l->events_data, load->token, &error);
    } else if (load->broken) {
        fake_error(&error, FLUSH_ERROR_MAPS, "42703", "a column does not exist");
        l->events->load_failed(l->events_data, load->token, &error);
    } else {
        load->changes.maps_generation = load->maps_generation;
        load->changes.maps_unlocked = true;
        if (load->switches > l->switches) {
            l->switches = load->switches;
            load->changes.missed = true;
        }
        struct load_result result = {.rows = load->rows,
            .n = load->n,
            .later = load->later,
            .later_n = load->later_n,
            .null_rows = load->hidden,
            .null_rows_n = load->hidden_n,
            .fence_found = load->fence_found,
            .in_recovery = load->in_recovery,
            .last_batch = load->last_batch,
            .last_batches = load->last_batches,
            .n_last_batches = load->n_last_batches,
            .pages = load->page_rows_max > 0 ? load->pages : NULL,
            .changes = &load->changes,
            .maps_generation = load->maps_generation};
        l->events->loaded(l->events_data, load->token, &result);
    }
    load_free(load);
}

static void load_read_row(struct load *load, struct bytes key)
{
    const struct fake_row *row = fake_db_find(load->loader->db, key);
    if (row == NULL) {
        return;
    }
    if (load->n > 0 && load->value_bytes + row->value.len > load->loader->db->load_bytes_max) {
        load->later[load->later_n++] = key;
        return;
    }
    load->value_bytes += row->value.len;
    load->loader->db->buckets_loaded += key_is_inner_of(key, INNER_BUCKET);
    struct buf *copy = &load->copies[2 * (size_t)load->n];
    buf_append(&copy[0], row->key.data, row->key.len);
    buf_append(&copy[1], row->value.data, row->value.len);
    load->rows[load->n++] = (struct load_row){.key = buf_bytes(&copy[0]),
        .value = buf_bytes(&copy[1]),
        .type = row->type,
        .version = row->version,
        .expires_at_ms = row->expires_at_ms};
}

static void load_read_tuple(struct load *load, struct bytes key)
{
    const struct fake_db *db = load->loader->db;
    const struct map *map = load->map;
    int at = fake_row_of_key(key);
    CHECK(at >= 0 && !map->kind->appended);
    const struct fake_tuple *tuple = &db->content.tuples.all[at];
    struct load_row row = {
        .key = key, .type = map->kind->row_type, .expires_at_ms = tuple->expires_ms, .hidden = tuple->hidden};
    bool is_null = row.type == VALUE_STRING && tuple->cells[FAKE_VALUE_COLUMN] == FAKE_NULL;
    if (!tuple->exists) {
        return;
    }
    if (!is_null && (!row.hidden || map->keeps_columns)) {
        struct buf value = {0};
        fake_tuple_load(tuple, map, key, &value);
        row.value = bytes_of(memcpy(arena_alloc(&load->arena, value.len), value.data, value.len), value.len);
        buf_deinit(&value);
    }
    if (is_null || row.hidden) {
        load->hidden[load->hidden_n++] = row;
    } else if (load->n > 0 && sim_chance(db->clock, 200)) {
        load->later[load->later_n++] = key;
    } else {
        load->rows[load->n++] = row;
    }
}

static void load_read_members(struct load *load, struct bytes key)
{
    int first = fake_row_of_key(key);
    CHECK(first >= 0 && load->n_pages < FAKE_IDS);
    const struct fake_tuple *tuples = &load->loader->db->content.tuples.all[first];
    const struct map_field *value = map_value_field(load->map);
    uint32_t i = load->n_pages++, rows = 0;
    struct load_page *page = &load->pages[i];
    page->members = load->members[i];
    for (unsigned m = load->first_member; m < FAKE_MEMBERS && page->after.data == NULL; m++) {
        if (fake_tuple_is_live(&tuples[m])) {
            load->members[i][page->n++] = (struct field){.name = fake_member_name(m),
                .value = value == NULL ? bytes_from_text("")
                                       : fake_cell_print(value, tuples[m].cells[FAKE_VALUE_COLUMN],
                                             &load->member_texts[i][m])};
        }
        if (tuples[m].exists && ++rows == load->page_rows_max) {
            page->after = fake_member_name(m);
        }
    }
    load->loader->db->member_pages++;
}

static void load_read_key(struct load *load, struct bytes key)
{
    if (load->map == NULL) {
        load_read_row(load, key);
    } else if (load->page_rows_max > 0) {
        load_read_members(load, key);
    } else {
        load_read_tuple(load, key);
    }
}

static void load_list_keys(struct load *load)
{
    const struct fake_content *content = &load->loader->db->content;
    while (load->n < load->list_max) {
        struct bytes lowest = bytes_of(NULL, 0);
        bool found = false;
        for (size_t i = 0; i < content->n_rows; i++) {
            struct bytes key = buf_bytes(&content->rows[i].key);
            bool follows = load->n == 0 ? bytes_compare(key, buf_bytes(&load->keys)) >= 0
                                        : bytes_compare(key, load->rows[load->n - 1].key) > 0;
            if (follows && (!found || bytes_compare(key, lowest) < 0)) {
                lowest = key;
                found = true;
            }
        }
        if (!found || (load->list_last.len > 0 && bytes_compare(lowest, buf_bytes(&load->list_last)) > 0)) {
            break;
        }
        struct buf *copy = &load->copies[2 * (size_t)load->n];
        buf_append(copy, lowest.data, lowest.len);
        const struct fake_row *row = fake_db_find(load->loader->db, lowest);
        load->rows[load->n++] =
            (struct load_row){.key = buf_bytes(copy), .type = row->type, .expires_at_ms = row->expires_at_ms};
    }
    load->n_last_batches = fake_content_fence_rows(content, &load->identity);
    for (uint32_t g = 0; g < load->n_last_batches; g++) {
        load->last_batches[g] = content->fences[g].last_batch;
    }
}

static void load_read_record(struct load *load)
{
    struct fake_db *db = load->loader->db;
    if (db->standby) {
        load->failed = true; /* a standby cannot read an unlogged table */
        return;
    }
    if (sim_chance(db->clock, 100)) { /* else another node holds the lock of wb.change_keep */
        fake_changes_keep(&db->changes);
    }
    load->changes = fake_changes_read(&db->changes, &load->question);
    load->switches = db->changes.switches;
}

static void load_arrived(struct sim_event *event)
{
    struct load *load = list_entry(event, struct load, event);
    struct fake_loader *l = load->loader;
    struct fake_db *db = l->db;
    load->failed = db->down || sim_chance(db->clock, db->cut_permille);
    load->in_recovery = db->standby;
    load->server = db->id;
    load->broken = load->map != NULL && db->content.schema.tables[load->map->def->id - 1].broken;
    load->maps_generation = db->content.schema.generation;
    if (!load->failed && load->reads_record) {
        load_read_record(load);
    } else if (!load->failed) {
        if (load->lists) {
            load_list_keys(load);
        }
        for (size_t at = 0; !load->lists && at < load->keys.len;) {
            uint32_t len = load_le32(load->keys.data + at);
            load_read_key(load, bytes_of(load->keys.data + at + 4, len));
            at += 4 + (size_t)len;
        }
        const struct fake_fence *fence = fake_content_describing_fence(&db->content, &load->identity);
        load->fence_found = fence->present && fence->group_count == load->identity.group_count &&
                            memcmp(fence->cluster_id, load->identity.cluster_id, CLUSTER_ID_BYTES) == 0;
        load->last_batch = fence->last_batch;
    }
    uint64_t delay_us = fake_db_latency(db);
    if (sim_chance(db->clock, db->slow_permille)) {
        delay_us = sim_between(db->clock, delay_us, db->slow_max_us);
    }
    sim_schedule(db->clock, &load->event, l->process, delay_us, load_answered);
}

static struct load *load_send(
    struct fake_loader *l, uint64_t token, const struct flush_identity *id, uint32_t rows_max)
{
    struct load *load = xcalloc(1, sizeof *load);
    load->loader = l;
    load->token = token;
    load->identity = *id;
    load->rows = xcalloc(rows_max + 1, sizeof *load->rows);
    load->copies = xcalloc(2 * (size_t)rows_max + 1, sizeof *load->copies);
    load->later = xcalloc(rows_max + 1, sizeof *load->later);
    list_push_back(&l->loads, &load->link);
    sim_schedule(l->db->clock, &load->event, NULL, fake_db_latency(l->db), load_arrived);
    return load;
}

static void loader_list(
    void *loader, uint64_t token, const struct flush_identity *id, const struct load_range *range)
{
    struct load *load = load_send(loader, token, id, range->rows_max);
    load->lists = true;
    load->list_max = range->rows_max;
    buf_append(&load->keys, range->first.data, range->first.len);
    buf_append(&load->list_last, range->last.data, range->last.len);
}

static void loader_list_keys(
    void *loader, uint64_t token, const struct flush_identity *id, struct bytes first, uint32_t rows_max)
{
    loader_list(loader, token, id, &(struct load_range){.first = first, .rows_max = rows_max});
}

static void loader_read_changes(void *loader, uint64_t token, const struct changes_question *question)
{
    struct load *load = load_send(loader, token, &(struct flush_identity){.group_count = 1}, 0);
    load->reads_record = load->loader->db->changes.has_triggers;
    load->question = *question;
    buf_append(&load->keys, question->seen.open, question->seen.n_open * sizeof *question->seen.open);
    load->question.seen.open = (const uint64_t *)(const void *)load->keys.data;
}

static void load_set_keys(struct load *load, const struct map *map, const struct bytes *keys, uint32_t n)
{
    load->map = map;
    if (map != NULL) {
        CHECK(map->def->broken == NULL);
        maps_ref(map->owner);
    }
    buf_init(&load->keys);
    for (uint32_t i = 0; i < n; i++) {
        uint8_t len[4];
        store_le32(len, (uint32_t)keys[i].len);
        buf_append(&load->keys, len, sizeof len);
        buf_append(&load->keys, keys[i].data, keys[i].len);
    }
}

static void loader_load_table(void *loader, uint64_t token, const struct flush_identity *id,
    const struct map *map, const struct bytes *keys, uint32_t n)
{
    load_set_keys(load_send(loader, token, id, n), map, keys, n);
}

static void loader_load_members(void *loader, uint64_t token, const struct flush_identity *id,
    const struct map *map, const struct bytes *keys, uint32_t n, struct bytes after, uint32_t rows_max)
{
    CHECK(rows_max > 0 && (after.data == NULL || (n == 1 && after.len == 1)));
    struct load *load = load_send(loader, token, id, 0);
    load_set_keys(load, map, keys, n);
    load->page_rows_max = rows_max;
    load->first_member = after.data != NULL ? after.data[0] - (unsigned)'w' + 1 : 0;
}

static void loader_load(
    void *loader, uint64_t token, const struct flush_identity *id, const struct bytes *keys, uint32_t n)
{
    loader_load_table(loader, token, id, NULL, keys, n);
}

/* A search for expired rows. */
struct search {
    struct sim_event event;
    struct list link;
    struct fake_loader *loader;
    uint64_t token, before_ms;
    uint32_t keys_max;
    uint64_t map_id;    /* 0: wb.entry */
    struct bytes *keys; /* the answer; each is malloc'd */
    uint32_t n;
};

static void search_free(struct search *search)
{
    sim_cancel(search->loader->db->clock, &search->event);
    list_remove(&search->link);
    for (uint32_t i = 0; i < search->n; i++) {
        free((void *)(uintptr_t)search->keys[i].data);
    }
    free(search->keys);
    free(search);
}

static void search_answered(struct sim_event *event)
{
    struct search *search = list_entry(event, struct search, event);
    struct fake_loader *l = search->loader;
    l->events->expired_found(l->events_data, search->token, search->keys, search->n);
    search_free(search);
}

static const struct fake_row **row_at(const void *element)
{
    return (const struct fake_row **)(uintptr_t)element;
}

static int compare_expiries(const void *a, const void *b)
{
    uint64_t left = (*row_at(a))->expires_at_ms, right = (*row_at(b))->expires_at_ms;
    return left < right ? -1 : left > right;
}

static void search_table(struct search *search)
{
    const struct fake_db *db = search->loader->db;
    const struct fake_row **found = xcalloc(db->content.n_rows + 1, sizeof *found);
    size_t n = 0;
    for (size_t i = 0; i < db->content.n_rows; i++) {
        if (db->content.rows[i].expires_at_ms != 0 && db->content.rows[i].expires_at_ms < search->before_ms) {
            found[n++] = &db->content.rows[i];
        }
    }
    qsort((void *)(uintptr_t)found, n, sizeof *found, compare_expiries);
    search->n = n < search->keys_max ? (uint32_t)n : search->keys_max;
    search->keys = xcalloc((size_t)search->n + 1, sizeof *search->keys);
    for (uint32_t i = 0; i < search->n; i++) {
        struct bytes key = buf_bytes(&found[i]->key);
        uint8_t *copy = xmalloc(key.len + 1);
        if (key.len > 0) {
            memcpy(copy, key.data, key.len);
        }
        search->keys[i] = bytes_of(copy, key.len);
    }
    free((void *)(uintptr_t)found);
}

static void search_tuples(struct search *search)
{
    const struct fake_content *content = &search->loader->db->content;
    search->keys = xcalloc(FAKE_IDS, sizeof *search->keys);
    for (unsigned id = 0; id < FAKE_IDS && search->n < search->keys_max; id++) {
        unsigned row = fake_row_of(id, (unsigned)search->map_id - 1, 0);
        const struct fake_tuple *tuple = &content->tuples.all[row];
        struct bytes key = fake_row_key(&content->schema, row);
        if (fake_tuple_is_visible(fake_table_of(&content->schema, row), tuple) && tuple->expires_ms != 0 &&
            tuple->expires_ms < search->before_ms) {
            search->keys[search->n++] = bytes_of(memcpy(xmalloc(key.len), key.data, key.len), key.len);
        }
    }
}

/* A search that fails finds no expired rows. */
static void search_arrived(struct sim_event *event)
{
    struct search *search = list_entry(event, struct search, event);
    struct fake_loader *l = search->loader;
    struct fake_db *db = l->db;
    if (!db->down && !db->standby && !sim_chance(db->clock, db->cut_permille)) {
        (search->map_id != 0 ? search_tuples : search_table)(search);
    }
    uint64_t delay_us = fake_db_latency(db);
    if (sim_chance(db->clock, db->slow_permille)) {
        delay_us = sim_between(db->clock, delay_us, db->slow_max_us);
    }
    sim_schedule(db->clock, &search->event, l->process, delay_us, search_answered);
}

static void loader_find_expired_in_table(
    void *loader, uint64_t token, const struct map *map, struct expired_page page)
{
    struct fake_loader *l = loader;
    struct search *search = xcalloc(1, sizeof *search);
    search->loader = l;
    search->token = token;
    search->map_id = map != NULL ? map->def->id : 0;
    search->before_ms = page.before_ms;
    search->keys_max = page.keys_max;
    list_push_back(&l->searches, &search->link);
    sim_schedule(l->db->clock, &search->event, NULL, fake_db_latency(l->db), search_arrived);
}

static void loader_find_expired(void *loader, uint64_t token, struct expired_page page)
{
    loader_find_expired_in_table(loader, token, NULL, page);
}

const struct loader_ops fake_loader_ops = {.load = loader_load,
    .find_expired = loader_find_expired,
    .list = loader_list,
    .list_keys = loader_list_keys,
    .read_changes = loader_read_changes,
    .load_table = loader_load_table,
    .load_members = loader_load_members,
    .find_expired_in_table = loader_find_expired_in_table};

void fake_loader_init(struct fake_loader *l, struct fake_db *db, struct sim_process *process,
    const struct loader_events *events, void *events_data)
{
    *l = (struct fake_loader){.db = db, .process = process, .events = events, .events_data = events_data};
    list_init(&l->loads);
    list_init(&l->searches);
}

void fake_loader_deinit(struct fake_loader *l)
{
    while (!list_empty(&l->loads)) {
        load_free(list_entry(l->loads.next, struct load, link));
    }
    while (!list_empty(&l->searches)) {
        search_free(list_entry(l->searches.next, struct search, link));
    }
}
