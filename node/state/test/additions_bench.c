#include "node/state/test/additions_bench.h"

#include "node/state/rows/state_remake.h"
#include "proto/base/alloc.h"

const char *bench_key(unsigned key)
{
    static char text[32];
    snprintf(text, sizeof text, key < BENCH_ROWS ? "k:%u" : "{log:1}:1-%u", key);
    return text;
}

static struct bytes bench_key_bytes(unsigned key)
{
    return bytes_from_text(bench_key(key));
}

struct state_entry *bench_entry(const struct bench *b, unsigned key)
{
    return find(b->s, bench_key(key));
}

const struct map_field *bench_field(const struct bench *b, unsigned counter)
{
    const struct map *map = maps_find(b->s->maps, bytes_from_text("k:0"));
    for (uint32_t i = 0; map != NULL && i < map->n_fields; i++) {
        if (map->fields[i].def->number == BENCH_FIRST_COLUMN + counter) {
            return &map->fields[i];
        }
    }
    return NULL;
}

struct bench_database *bench_database(const struct bench *b)
{
    return &b->history[b->present];
}

void bench_init(struct bench *b)
{
    *b = (struct bench){.s = b->replicas, .history = xcalloc(1, sizeof *b->history), .n_history = 1};
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        init_retaining(s);
        s->level = LEVEL_LOSS_CAUSES;
    }
    bench_map_fields(b, BENCH_FIELDS);
}

void bench_deinit(struct bench *b)
{
    bench_restart(b);
    bench_check(b);
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        state_deinit(s);
    }
    free(b->history);
}

void bench_check(struct bench *b)
{
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        state_check_invariants(s);
    }
    assert_int_equal(state_hash(&b->replicas[0]), state_hash(&b->replicas[1]));
    assert_int_equal(b->replicas[0].flush.dirty_bytes, b->replicas[1].flush.dirty_bytes);
    assert_int_equal(b->replicas[0].retained.bytes, b->replicas[1].retained.bytes);
}

void bench_restart(struct bench *b)
{
    struct buf snapshot = {0};
    assert_int_equal(state_hash(&b->replicas[0]), state_hash(&b->replicas[1]));
    state_snapshot(b->s, &snapshot);
    assert_int_equal(state_restore(&b->replicas[1], buf_bytes(&snapshot)), STATUS_OK);
    buf_deinit(&snapshot);
}

void bench_next_entry(struct bench *b)
{
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        at(s, s->applied_index + 1);
    }
}

/* ---- Writes ---- */

/* The value of @counter in the copy @e; 0 for NULL. */
static __int128 copy_value(const struct bench *b, const struct state_entry *e, unsigned counter)
{
    const struct map *map = state_entry_row(e)->map;
    const struct map_field *field = bench_field(b, counter);
    struct bytes texts[MAP_FIELDS_MAX];
    __int128 value = 0;
    if (e->has_value && field != NULL) {
        map_split_value(map, state_entry_key(e), value_bytes(state_entry_value(e)), texts);
        for (size_t i = 0; i < texts[field - map->fields].len; i++) {
            value = value * 10 + (texts[field - map->fields].data[i] - '0');
        }
    }
    return value;
}

/* Get the counters on which a write of @row builds. Returns whether there is such a row. */
static bool find_counters(const struct bench *b, unsigned row, bool loads, __int128 values[BENCH_COUNTERS])
{
    const struct state_entry *e = bench_entry(b, row);
    bool has_copy = e != NULL && state_entry_row(e) != NULL;
    for (unsigned c = 0; c < BENCH_COUNTERS; c++) {
        values[c] = 0;
        if (has_copy) {
            values[c] = copy_value(b, e, c);
        } else if (loads) {
            values[c] = bench_database(b)->counters[row][c].value;
        }
    }
    return has_copy ? e->has_value : loads && bench_database(b)->exists[row];
}

/* Apply a write of @key. @values NULL: it has no counters. */
static void write_row(struct bench *b, unsigned key, const __int128 *values, uint64_t changed_columns)
{
    const struct map *map = maps_find(b->s->maps, bench_key_bytes(key));
    struct bytes texts[MAP_FIELDS_MAX] = {0};
    char rooms[BENCH_COUNTERS][SUM_TEXT_BYTES];
    struct buf hash = {0};
    assert_true(map_split_key(map, bench_key_bytes(key), texts));
    texts[map_find_field(map, bytes_from_text("title")) - map->fields] = bytes_from_text("t");
    for (unsigned c = 0; values != NULL && c < BENCH_COUNTERS; c++) {
        texts[bench_field(b, c) - map->fields] =
            amount_print((struct amount){.whole = values[c]}, 0, rooms[c]);
    }
    map_join_value(map, texts, &hash);
    bench_next_entry(b);
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        struct value *value = changed_columns == CHANGED_DELETED ? NULL : value_create(buf_bytes(&hash));
        state_apply_write(s, 0, bench_key_bytes(key), VALUE_HASH, value, 0);
        if (changed_columns != 0) {
            state_apply_changed_columns(s, bench_key_bytes(key), changed_columns);
        }
    }
    buf_deinit(&hash);
}

void bench_add(struct bench *b, unsigned row, unsigned counter, __int128 amount, bool blind)
{
    __int128 values[BENCH_COUNTERS];
    uint64_t changed_columns = find_counters(b, row, !blind, values) ? 0 : CHANGED_MADE;
    values[counter] += amount;
    write_row(b, row, values, blind ? CHANGED_BARE : changed_columns);
    struct sums sums;
    struct sums_room room;
    sums_init(&sums);
    sums_add(&sums, bench_field(b, counter)->bit, &(struct sum){.added.whole = amount});
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        state_apply_sums(s, bench_key_bytes(row), sums_encode(&sums, &room), blind);
    }
    b->acknowledged[row][counter].value += amount;
}

static void acknowledge_set(struct bench_counter *counter)
{
    counter->value = 0;
    counter->sets++;
}

void bench_set(struct bench *b, unsigned row, unsigned counter)
{
    __int128 values[BENCH_COUNTERS];
    uint64_t made = find_counters(b, row, true, values) ? 0 : CHANGED_MADE;
    values[counter] = 0;
    write_row(b, row, values, bench_field(b, counter)->bit | made);
    acknowledge_set(&b->acknowledged[row][counter]);
}

void bench_delete(struct bench *b, unsigned row)
{
    write_row(b, row, NULL, CHANGED_DELETED);
    for (unsigned c = 0; c < BENCH_COUNTERS; c++) {
        acknowledge_set(&b->acknowledged[row][c]);
    }
}

unsigned bench_append(struct bench *b)
{
    assert_true(b->n_events < BENCH_EVENTS);
    unsigned key = BENCH_ROWS + b->n_events++;
    write_row(b, key, NULL, CHANGED_MADE | CHANGED_FIRST_FIELD);
    return key;
}

/* ---- The flush ---- */

static bool key_is_in(const struct bench *b, unsigned key, const struct state_batch *batch)
{
    return batch != NULL && bench_entry(b, key) != NULL && state_entry_batch(bench_entry(b, key)) == batch;
}

static void send_key(struct bench *b, unsigned key)
{
    const struct state_entry *e = bench_entry(b, key);
    struct bench_sent *sent = &b->sent[key];
    *sent = (struct bench_sent){.has_value = e->has_value};
    if (state_entry_row(e) == NULL) {
        return;
    }
    struct sums sums;
    state_row_sums(state_entry_row(e), &sums);
    sent->changed_columns = state_row_to_send(e);
    for (unsigned c = 0; key < BENCH_ROWS && c < BENCH_COUNTERS && bench_field(b, c) != NULL; c++) {
        const struct sum *sum = sums_find(&sums, bench_field(b, c)->bit);
        sent->counters[c].sets = b->acknowledged[key][c].sets;
        if ((sent->changed_columns & bench_field(b, c)->bit) != 0) {
            sent->is_set[c] = sum == NULL;
            sent->counters[c].value = sum != NULL ? sum->added.whole : copy_value(b, e, c);
        }
    }
    if (key < BENCH_ROWS && state_row_is_remake(state_entry_row(e))) {
        b->remade[key] = true;
    }
}

static void send_new_batch(struct bench *b)
{
    for (unsigned key = 0; key < BENCH_ROWS + b->n_events; key++) {
        if (key_is_in(b, key, state_batch_find(b->s, b->s->applied_index))) {
            send_key(b, key);
        }
    }
}

void bench_begin(struct bench *b, uint32_t rows_max)
{
    bench_next_entry(b);
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        state_apply_flush_begin(s, rows_max, UINT64_MAX);
    }
    send_new_batch(b);
}

void bench_retry(struct bench *b, unsigned key)
{
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        retry(s, s->applied_index + 1, bench_key(key));
    }
    send_new_batch(b);
}

struct state_batch *bench_uncommitted(const struct bench *b)
{
    list_for_each (link, tmp, &b->s->flush.batches) {
        if (list_entry(link, struct state_batch, link)->id > bench_database(b)->last_batch) {
            return list_entry(link, struct state_batch, link);
        }
    }
    return NULL;
}

void bench_refuse(struct bench *b, unsigned key)
{
    uint64_t batch = bench_uncommitted(b) != NULL ? bench_uncommitted(b)->id : 0;
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        refuse(s, s->applied_index + 1, batch, bench_key(key));
    }
}

void bench_set_aside(struct bench *b, unsigned key)
{
    uint64_t batch = bench_uncommitted(b) != NULL ? bench_uncommitted(b)->id : 0;
    struct bytes text = bench_key_bytes(key);
    bench_next_entry(b);
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        state_apply_set_aside(s, batch, &text, 1);
    }
}

static void store_row(struct bench *b, unsigned row)
{
    struct bench_database *db = bench_database(b);
    const struct bench_sent *sent = &b->sent[row];
    bool deletes = (sent->changed_columns & CHANGED_DELETED) != 0;
    db->exists[row] = (db->exists[row] && !deletes) || (sent->changed_columns & CHANGED_MADE) != 0;
    for (unsigned c = 0; c < BENCH_COUNTERS; c++) {
        struct bench_counter *counter = &db->counters[row][c];
        if (sent->is_set[c] && counter->sets == sent->counters[c].sets) {
            b->set_repeated[row] = true;
        }
        if (deletes || (sent->is_set[c] && db->exists[row])) {
            *counter = sent->counters[c];
        } else if (db->exists[row]) {
            counter->value += sent->counters[c].value;
        }
    }
}

void bench_commit(struct bench *b)
{
    const struct state_batch *batch = bench_uncommitted(b);
    if (batch == NULL) {
        return;
    }
    if ((b->n_history & (b->n_history - 1)) == 0) {
        b->history = xrealloc(b->history, 2 * b->n_history * sizeof *b->history);
    }
    b->history[b->n_history] = *bench_database(b);
    b->history[b->n_history].parent = b->present;
    b->present = b->n_history++;
    bench_database(b)->last_batch = batch->id;
    for (unsigned key = 0; key < BENCH_ROWS + b->n_events; key++) {
        if (!key_is_in(b, key, batch) || b->sent[key].changed_columns == 0) {
            continue;
        }
        if (key < BENCH_ROWS) {
            store_row(b, key);
        } else {
            bench_database(b)->inserts[key - BENCH_ROWS]++;
        }
    }
}

void bench_confirm(struct bench *b)
{
    if (b->s->flush.last_batch == bench_database(b)->last_batch) {
        return;
    }
    uint64_t batch = list_entry(b->s->flush.batches.next, struct state_batch, link)->id;
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        assert_true(flushed(s, s->applied_index + 1, batch, s->flush.last_batch));
    }
}

void bench_settle(struct bench *b)
{
    uint64_t fence = bench_database(b)->last_batch;
    while (state_batch_find(b->s, fence) != NULL) {
        bench_confirm(b);
    }
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        if (fence == s->flush.last_batch) {
            flush_abort(s, s->applied_index + 1, 0);
        } else {
            assert_true(rewind_to(s, s->applied_index + 1, fence));
        }
    }
}

void bench_restore_database(struct bench *b, size_t to)
{
    b->present = to;
    bench_settle(b);
}

size_t bench_flush(struct bench *b)
{
    bench_settle(b);
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        state_aside_resume_all(s);
    }
    bench_begin(b, UINT32_MAX);
    for (unsigned key = 0; b->s->quarantine.n > 0 && key < BENCH_ROWS + b->n_events; key++) {
        bench_retry(b, key);
    }
    while (b->s->flush.batch_count > 0) {
        bench_commit(b);
        bench_confirm(b);
    }
    return b->present;
}

/* ---- What operators do ---- */

void bench_map(struct bench *b, const struct test_table *tables)
{
    bench_settle(b);
    bench_next_entry(b);
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        state_apply_maps(s, test_tables_create(s->applied_index, tables));
    }
}

void bench_map_fields(struct bench *b, const char *fields)
{
    const char *event_fields = strncmp(fields, "title", 5) == 0 ? "title2" : "title2 more3";
    bench_map(b, (struct test_table[]){{.prefix = "k:", .fields = fields},
                     {.prefix = "log:", .fields = event_fields, .appends = true}, {0}});
}

bool bench_drop(struct bench *b, unsigned key, const char *field)
{
    uint64_t version = bench_entry(b, key) != NULL ? bench_entry(b, key)->version : 0;
    bool dropped = false;
    bench_next_entry(b);
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        dropped = field == NULL ? state_apply_quarantine_drop(s, bench_key_bytes(key), version)
                                : state_apply_quarantine_drop_field(
                                      s, bench_key_bytes(key), version, bytes_from_text(field));
    }
    return dropped;
}

void bench_retain(struct bench *b, uint64_t ms, uint64_t bytes, uint32_t rows_max)
{
    bench_next_entry(b);
    for (struct state *s = b->replicas; s < b->replicas + BENCH_REPLICAS; s++) {
        state_apply_retention(s, ms, bytes);
        state_apply_trim(s, s->flush.last_batch, rows_max);
    }
}
