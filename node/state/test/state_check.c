/* Recomputes every count and sum of a state from its entries, and checks every list. The text in each CHECK
 * is the rule, and appears in the message when the rule is broken. */
#include "node/state/test/state_check.h"

#include <string.h>

#include "node/state/state_internal.h"
#include "node/state/state_table.h"
#include "proto/base/check.h"
#include "proto/fields.h"

/* Sums of a pass over the table, to compare with the state's own. */
struct totals {
    const struct state *s;
    uint64_t entries;
    uint64_t absences;
    uint64_t present;
    uint64_t unlisted;
    uint64_t listed_in[KEY_DATABASES], expiring_in[KEY_DATABASES];
    uint32_t quarantined_rows[STATE_TABLES];
    uint64_t queued;
    uint64_t tied;
    uint64_t batched;
    uint64_t bytes;
    uint64_t dirty_bytes;
    uint64_t clean_bytes;
    uint64_t expiring;
    uint64_t quarantined;
    uint64_t quarantine_bytes;
    uint64_t aside;
    uint32_t waiting_rows[STATE_TABLES];
    uint64_t table_places[STATE_TABLES], table_bytes[STATE_TABLES];
    uint64_t retained;
    uint64_t retained_bytes;
    uint64_t stored_additions;
    uint64_t oldest_dirty; /* 0: none */
};

static void sum_place(
    struct totals *totals, const struct dirty_place *place, bool holds_flushed_index, uint64_t *count)
{
    if (place->first_dirty == 0) {
        CHECK(place->dirty_stamp_ms == 0 && "a place without first_dirty has no stamp");
        CHECK(list_empty(&place->link) && "a place without first_dirty is in no list");
        return;
    }
    CHECK(!list_empty(&place->link) && "a place with first_dirty is in a list");
    CHECK(place->first_dirty <= totals->s->applied_index && "first_dirty is an index that has applied");
    *count += 1;
    if (holds_flushed_index && (totals->oldest_dirty == 0 || place->first_dirty < totals->oldest_dirty)) {
        totals->oldest_dirty = place->first_dirty;
    }
}

/* Check which lists @e is in. The eviction policy's lists are private, so for a clean entry this only checks
 * that it is linked. check_absences shows that the link is not in state.keys.absent. */
static void sum_links(struct totals *totals, const struct state_entry *e)
{
    CHECK((!e->tied || state_entry_queued(e)) && "a tied entry is queued");
    CHECK((!e->tied_batched || state_entry_batch(e) != NULL) && "an entry with tied_batched is in a batch");
    if (e->tied) {
        totals->tied++;
    }
    if (e->absent) {
        CHECK(!e->pinned && "an absence is never dirty");
        CHECK(!list_empty(&e->link) && "an absence is in the list of absences");
    } else if (e->pinned) {
        const struct state_pin *pin = e->pin;
        CHECK(pin->entry == e && "a pin names its entry");
        CHECK(!state_entry_evictable(e) && "only dirty and retained entries have a pin");
        sum_place(totals, &pin->queued, true, &totals->queued);
        sum_place(totals, &pin->batched, pin->batch == NULL || !pin->batch->retry, &totals->batched);
        totals->table_places[state_entry_table(e)] += (uint64_t)state_entry_queued(e) + (pin->batch != NULL);
        CHECK((pin->batch != NULL) == (pin->batched.first_dirty != 0) &&
              "an entry names its batch exactly while it is in one");
        CHECK((pin->flushed != NULL) == !list_empty(&pin->retained) &&
              "a retained entry is in a record's list");
        CHECK(
            (!pin->counted || (pin->created && !e->mapped)) && "only a new key without a mapping is counted");
        CHECK((pin->row == NULL || (e->mapped && pin->row->entry == e)) && "a row names its mapped entry");
    } else if (e->has_value) {
        CHECK(!list_empty(&e->link) && "a clean entry may be evicted");
        CHECK(e->link.next->prev == &e->link && e->link.prev->next == &e->link &&
              "a clean entry's links are consistent");
        totals->clean_bytes += state_entry_bytes(e);
    }
}

static void sum_expiry(struct totals *totals, const struct state_entry *e)
{
    const struct state *s = totals->s;
    if (e->expires) {
        const struct entry_expiry *expiry = entry_expiry_part(e);
        CHECK(expiry->at_ms != 0 && "an entry is in the heap while it has an expiry");
        CHECK(expiry->place < s->keys.expiring_n && s->keys.expiring[expiry->place] == e &&
              "an entry knows its place in the heap");
        totals->expiring++;
        totals->expiring_in[state_entry_database(e)]++;
    }
}

static void sum_quarantine(struct totals *totals, const struct state_entry *e)
{
    const struct state_quarantine *q = state_entry_quarantine(e);
    if (q == NULL) {
        CHECK((state_entry_batch(e) == NULL || !e->pin->batch->retry) &&
              "a batch of retries has keys in quarantine only");
        return;
    }
    CHECK(q->entry == e && "a quarantine record names its entry");
    CHECK(q->first_dirty != 0 && q->first_dirty <= totals->s->applied_index && q->attempts > 0 &&
          "a quarantine record has the index of a write, and attempts");
    CHECK((state_entry_batch(e) == NULL || e->pin->batch->retry) &&
          "a key in quarantine is in a batch of retries only");
    CHECK((state_entry_batch(e) != NULL || !state_entry_queued(e)) &&
          "a key in quarantine is queued only while it is tried");
    totals->quarantined++;
    totals->quarantine_bytes += state_quarantine_bytes(q);
}

static void sum_aside(struct totals *totals, const struct state_entry *e)
{
    const struct state_aside *a = state_entry_aside(e);
    if (a == NULL) {
        return;
    }
    CHECK(a->pin == e->pin && e->pin->quarantine == NULL && "a key that is set aside is not in quarantine");
    CHECK(state_entry_waiting(e) == (!state_entry_queued(e) && state_entry_batch(e) == NULL) &&
          "a key that is set aside waits exactly while it has no other place");
    totals->aside++;
    if (state_entry_waiting(e)) {
        totals->waiting_rows[state_entry_table(e)]++;
    }
    totals->bytes += STATE_ASIDE_BYTES;
    if (totals->oldest_dirty == 0 || a->first_dirty < totals->oldest_dirty) {
        totals->oldest_dirty = a->first_dirty;
    }
}

static void sum_retained(struct totals *totals, const struct state_entry *e)
{
    CHECK((!e->maybe_changed || (state_entry_flushed(e) != NULL && !state_entry_dirty(e))) &&
          "only retained entries that are not dirty are stale");
    if (state_entry_flushed(e) != NULL) {
        CHECK(!e->absent && e->version != 0 && "a retained entry has a version");
        totals->retained++;
        totals->retained_bytes += state_entry_weight(e) + STATE_RETAINED_BYTES;
    }
}

static void sum_additions(struct totals *totals, const struct state_row *row)
{
    const struct state_addition *before = NULL;
    CHECK((row->kept & row->map->sum_bits) == 0 && "a flushed set of a counter is in an addition");
    CHECK((!row->blind || row->incomplete) && "a blind copy is incomplete");
    CHECK((!map_allows(row->map, MAP_USE_EVENT) || (!row->needs_reload && list_empty(&row->reload))) &&
          "an event is never loaded");
    list_for_each (link, tmp, &row->additions) {
        const struct state_addition *a = list_entry(link, struct state_addition, link);
        CHECK((before == NULL || before->first_sent != 0) && "only the newest addition is open");
        CHECK(list_empty(&a->stored) == (a->stored_in == 0) && "stored additions are in the state's list");
        totals->bytes += state_addition_bytes(a);
        if (a->stored_in == 0) {
            CHECK(state_entry_dirty(row->entry) && "a row with a due addition is dirty");
            CHECK((a->set & CHANGED_FLAGS) == 0 && "a due addition has only the bits of omitted fields");
            totals->dirty_bytes += STATE_ADDITION_BYTES + a->len;
            totals->table_bytes[row->map->index] += STATE_ADDITION_BYTES + a->len;
        } else {
            CHECK((before == NULL || (before->stored_in != 0 && before->stored_in <= a->stored_in)) &&
                  "stored additions come first, in the order of their batches");
            CHECK(a->first_sent != 0 && a->first_sent <= a->stored_in &&
                  a->stored_in <= totals->s->flush.last_batch &&
                  "a stored addition was sent, and the database has its batch");
            totals->retained_bytes += STATE_ADDITION_BYTES + a->len;
            totals->stored_additions++;
        }
        before = a;
    }
}

static void sum_row(struct totals *totals, const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    const struct map *map = state_entry_evictable(e) ? NULL : maps_find(totals->s->maps, state_entry_key(e));
    CHECK((row == NULL ? NULL : row->map) == map && "a mapped entry has its masks while it is replicated");
    if (e->unlisted && e->has_value) {
        totals->unlisted++;
    } else if (e->has_value) {
        totals->listed_in[state_entry_database(e)]++;
    }
    if (row != NULL) {
        CHECK((row->batched == 0 || state_entry_batch(e) != NULL) &&
              (row->kept == 0 || state_entry_flushed(e) != NULL) &&
              "a mask ends with the place that it belongs to");
        CHECK((state_row_past(row)->remake.batched == 0 || state_entry_batch(e) != NULL) &&
              (state_row_past(row)->remake.deleted == 0 || state_entry_dirty(e)) &&
              "a delete waits only in a dirty row");
        CHECK(state_row_is_awaited(row) == ((row->flags & PAST_AWAITED) != 0) &&
              (!state_row_is_awaited(row) || state_entry_dirty(e)) && "others wait only for dirty rows");
        CHECK((row->last_copy == NULL ||
                  (!e->has_value && ((row->changed | row->batched | row->kept) & CHANGED_DELETES) != 0)) &&
              "a last copy belongs to a delete");
        CHECK((row->own_copy == NULL || e->has_value) && "an own copy belongs to a value");
        CHECK(row->extra == NULL || row->extra->row == row);
        totals->bytes += STATE_ROW_BYTES + row_copy_bytes(row->last_copy) + row_copy_bytes(row->own_copy);
        sum_additions(totals, row);
    }
    if (state_entry_quarantine(e) != NULL) {
        totals->quarantined_rows[state_entry_table(e)]++;
    }
}

static void sum_entry(void *data, struct state_entry *e)
{
    struct totals *totals = data;
    const struct state *s = totals->s;
    CHECK(e->hash == state_table_hash(s->table, state_entry_key(e)) && "an entry's hash is that of its key");
    CHECK(state_find(s, state_entry_key(e)) == e && "a key is found, and has one entry");
    CHECK(pool_record_bytes(e) == state_entry_size(e) && "an entry is in the pool of its size");
    CHECK((state_owns_key(s, state_entry_key(e)) || (s->has_foreign && !e->pinned)) &&
          "a key of the offshoot is only a clean copy, until the sweep has dropped it");
    totals->bytes += state_entry_bytes(e);
    if (e->absent) {
        totals->absences++;
    } else {
        totals->entries++;
    }
    if (e->has_value) {
        totals->present++;
    }
    sum_links(totals, e);
    sum_quarantine(totals, e);
    sum_aside(totals, e);
    sum_retained(totals, e);
    sum_row(totals, e);
    if (state_entry_dirty(e)) {
        totals->dirty_bytes += state_entry_weight(e);
        totals->table_bytes[state_entry_table(e)] += state_entry_weight(e);
        CHECK(!e->absent && "an absence is never dirty");
        CHECK(e->version != 0 && "a dirty entry has a version");
    } else {
        CHECK(
            (e->has_value || e->absent || state_entry_flushed(e) != NULL) && "a flushed tombstone is freed");
    }
    CHECK((!e->has_value || state_entry_value(e)->refs > 0) && "a value that is held has references");
    CHECK(state_entry_value_len(e) == (e->has_value ? state_entry_value(e)->len : 0) &&
          "an entry knows its value's length");
    CHECK((!e->has_value || e->type <= VALUE_HASH ||
              fields_valid_as(e->type, value_bytes(state_entry_value(e)))) &&
          "a set, a sorted set or a list has the encoding of its type");
    CHECK(!(e->absent && (e->has_value || e->version != 0)) && "an absence has no value and no version");
    CHECK(!(!e->has_value && e->expires) && "an entry without a value does not expire");
    sum_expiry(totals, e);
    if (state_entry_batch(e) != NULL && state_entry_queued(e)) {
        CHECK(e->pin->queued.first_dirty > e->pin->batch->id &&
              "a batched entry that is queued was written after the batch began");
    }
}

/* The place that was checked last, during the walk over all batches and then the queue. */
struct order {
    const struct state *s;
    uint64_t first_dirty;
    uint64_t stamp_ms;
};

static void check_order(struct order *order, const struct list *link, const struct dirty_place *place)
{
    CHECK(link->next->prev == link && link->prev->next == link && "a place's links are consistent");
    CHECK(place->first_dirty != 0 && "a place in a list has first_dirty");
    CHECK(
        place->first_dirty >= order->first_dirty && "batches and then the queue are ordered by first_dirty");
    CHECK(place->dirty_stamp_ms >= order->stamp_ms && place->dirty_stamp_ms <= order->s->stamp_ms &&
          "stamps rise with first_dirty, up to the newest");
    CHECK((place->first_dirty != order->first_dirty || place->dirty_stamp_ms == order->stamp_ms) &&
          "places of one log entry have its one stamp");
    order->first_dirty = place->first_dirty;
    order->stamp_ms = place->dirty_stamp_ms;
}

static uint64_t check_batch(struct order *order, struct state_batch *b)
{
    uint64_t rows = 0;
    list_for_each (link, tmp, &b->places) {
        struct state_entry *e = state_batch_entry(link);
        if (!b->retry) {
            check_order(order, link, &e->pin->batched);
        }
        CHECK(b->first_dirty <= e->pin->batched.first_dirty && "a batch knows its oldest write");
        CHECK(state_entry_batch(e) == b && "an entry in a batch's list names that batch");
        CHECK(e->pin->batched.first_dirty < b->id && "a batch holds writes from before it began");
        CHECK(state_find(order->s, state_entry_key(e)) == e && "an entry in a batch is in the table");
        rows++;
    }
    CHECK(b->first_dirty != 0 && b->first_dirty < b->id && "a batch had rows");
    CHECK(rows == b->rows && "a batch counts its rows");
    return rows;
}

static uint64_t check_batches(const struct state *s, struct order *order)
{
    uint64_t rows = 0;
    uint64_t count = 0;
    uint64_t id = s->flush.last_batch;
    list_for_each (link, tmp, &s->flush.batches) {
        struct state_batch *b = list_entry(link, struct state_batch, link);
        CHECK(link->next->prev == link && link->prev->next == link && "a batch's links are consistent");
        CHECK(b->id > id && b->id <= s->applied_index &&
              "batch ids rise, from last_batch up to the applied index");
        id = b->id;
        rows += check_batch(order, b);
        count++;
    }
    CHECK(id <= s->flush.newest_batch && "newest_batch is the newest");
    CHECK(count == s->flush.batch_count && "batch_count counts the batches in flight");
    return rows;
}

static uint64_t check_queue(const struct state *s, struct order *order)
{
    uint64_t count = 0;
    list_for_each (link, tmp, &s->flush.queue) {
        struct state_entry *e = state_queue_entry(link);
        check_order(order, link, &e->pin->queued);
        CHECK(state_find(s, state_entry_key(e)) == e && "an entry in the queue is in the table");
        count++;
    }
    return count;
}

static void check_quarantine(const struct state *s)
{
    uint64_t count = 0;
    list_for_each (link, tmp, &s->quarantine.rows) {
        struct state_quarantine *q = list_entry(link, struct state_quarantine, link);
        CHECK(link->next->prev == link && link->prev->next == link &&
              "a quarantine record's links are consistent");
        CHECK(state_entry_quarantine(q->entry) == q && "an entry names its quarantine record");
        CHECK(
            state_find(s, state_entry_key(q->entry)) == q->entry && "an entry in quarantine is in the table");
        count++;
    }
    CHECK(count == s->quarantine.n && "quarantined counts the quarantine");
}

static void check_flushed(const struct state *s)
{
    uint64_t records = 0, retained = 0, id = 0;
    bool before_trimming = s->retained.trimming != NULL;
    list_for_each (link, tmp, &s->retained.batches) {
        struct retained_batch *f = list_entry(link, struct retained_batch, link);
        CHECK(link->next->prev == link && link->prev->next == link && "a record's links are consistent");
        CHECK(f->id > id && f->id <= s->flush.newest_batch && f->first_dirty != 0 && f->first_dirty < f->id &&
              "records are ordered by id, up to the newest batch");
        CHECK((f->undone || f->id <= s->flush.last_batch) && "a record later than the last batch is undone");
        CHECK((!f->undone || list_empty(&f->places)) && "an undone record has no places");
        id = f->id;
        before_trimming = before_trimming && s->retained.trimming != f;
        CHECK((!before_trimming || list_empty(&f->places)) && "records are trimmed in order");
        list_for_each (place, tmp2, &f->places) {
            struct state_entry *e = state_retained_entry(place);
            CHECK(state_entry_flushed(e) == f && "an entry in a record's list names that record");
            CHECK(state_find(s, state_entry_key(e)) == e && "a retained entry is in the table");
            retained++;
        }
        records++;
    }
    CHECK(!before_trimming && "trimming is one of the records");
    CHECK(records == s->retained.n_batches && "flushed_count counts the records");
    CHECK(retained == s->retained.n && "retained counts the records' entries");
}

static void check_stored_additions(const struct state *s)
{
    uint64_t count = 0, batch = 0;
    struct list *record = s->retained.batches.next;
    list_for_each (link, tmp, &s->retained.additions) {
        const struct state_addition *a = list_entry(link, struct state_addition, stored);
        CHECK(a->stored_in >= batch && "stored additions are ordered by their batch");
        batch = a->stored_in;
        while (
            record != &s->retained.batches && list_entry(record, struct retained_batch, link)->id < batch) {
            record = record->next;
        }
        CHECK(record != &s->retained.batches && !list_entry(record, struct retained_batch, link)->undone &&
              "a stored addition has a record that is not undone");
        CHECK((s->retained.trimming == NULL ||
                  s->retained.trimming->id <= list_entry(record, struct retained_batch, link)->id) &&
              "additions are trimmed in order");
        count++;
    }
    CHECK(count == s->retained.n_additions && "stored_additions counts the list of additions");
}

static void check_absences(const struct state *s)
{
    uint64_t count = 0;
    list_for_each (link, tmp, &s->keys.absent) {
        struct state_entry *e = list_entry(link, struct state_entry, link);
        CHECK(link->next->prev == link && link->prev->next == link && "an absence's links are consistent");
        CHECK(e->absent && "the list of absences has absences only");
        CHECK(state_find(s, state_entry_key(e)) == e && "an absence in the list is in the table");
        count++;
    }
    CHECK(count == s->keys.absences && "absences counts the list of absences");
    CHECK(count <= STATE_ABSENCES_MAX && "absences are at most STATE_ABSENCES_MAX");
}

static void check_heap(const struct state *s)
{
    CHECK(s->keys.expiring_n <= s->keys.expiring_cap &&
          (s->keys.expiring_cap == 0) == (s->keys.expiring == NULL) && "the heap fits its capacity");
    for (uint32_t i = 1; i < s->keys.expiring_n; i++) {
        CHECK(state_entry_expires_at_ms(s->keys.expiring[(i - 1) / 2]) <=
                  state_entry_expires_at_ms(s->keys.expiring[i]) &&
              "the heap is ordered by expiry");
    }
}

void state_check_invariants(const struct state *s)
{
    sessions_check(&s->sessions);
    struct order order = {.s = s};
    uint64_t batched = check_batches(s, &order);
    uint64_t queued = check_queue(s, &order);
    check_absences(s);
    check_quarantine(s);
    check_flushed(s);
    check_stored_additions(s);
    struct totals totals = {.s = s};
    state_table_each(s->table, sum_entry, &totals);

    CHECK(queued == s->flush.queued && totals.queued == queued && "queued_entries counts the queue");
    for (uint32_t table = 0; table < STATE_TABLES; table++) {
        CHECK(totals.table_places[table] == s->flush.tables[table].n && "places are counted by table");
    }
    CHECK(totals.tied == s->flush.tied && "tied counts the tied entries of the queue");
    CHECK(batched == s->flush.batched && totals.batched == batched &&
          "batched_entries counts the batches' places");
    CHECK(totals.entries == s->keys.entries && "entries counts keys and tombstones");
    CHECK(totals.present == s->keys.present && "present counts those that have a value");
    CHECK(totals.unlisted == s->keys.unlisted && "unlisted counts the unlisted keys");
    CHECK(memcmp(totals.listed_in, s->keys.listed_in, sizeof s->keys.listed_in) == 0 &&
          "listed_in counts by database");
    CHECK(memcmp(totals.expiring_in, s->keys.expiring_in, sizeof s->keys.expiring_in) == 0 &&
          "expiring_in counts by database");
    CHECK(memcmp(totals.quarantined_rows, s->quarantine.of_table, sizeof s->quarantine.of_table) == 0 &&
          "quarantined_rows counts by mapping");
    CHECK(totals.absences == s->keys.absences && "absences counts absences");
    size_t linked = s->table->main.used + s->table->old.used;
    for (unsigned i = 0; s->table->others != NULL && i < KEY_DATABASES - 1; i++) {
        linked += s->table->others[i].main.used + s->table->others[i].old.used;
    }
    CHECK(totals.entries + totals.absences == linked && "the table counts its entries");
    CHECK(totals.dirty_bytes == s->flush.dirty_bytes &&
          "dirty_bytes counts each dirty entry once, at its current size");
    CHECK(memcmp(totals.table_bytes, s->flush.table_bytes, sizeof totals.table_bytes) == 0 &&
          "dirty bytes are counted by table");
    CHECK(totals.clean_bytes == s->memory.clean_bytes &&
          "clean_bytes counts the clean entries, at their current size");
    CHECK(totals.quarantined == s->quarantine.n && "each quarantine record belongs to an entry");
    CHECK(totals.aside == s->aside.n &&
          memcmp(totals.waiting_rows, s->aside.waiting_rows, sizeof s->aside.waiting_rows) == 0 &&
          "keys that are set aside are counted");
    CHECK(totals.retained == s->retained.n && totals.retained_bytes == s->retained.bytes &&
          "retained_bytes counts retained entries, at their current size");
    CHECK(totals.stored_additions == s->retained.n_additions && "each stored addition belongs to a row");
    CHECK(totals.expiring == s->keys.expiring_n && "the heap has only entries of the table");
    check_heap(s);
    CHECK(totals.bytes + state_table_bytes(s->table) + s->flush.batch_count * STATE_BATCH_BYTES +
                  s->retained.n_batches * STATE_FLUSHED_BYTES + totals.quarantine_bytes +
                  state_expiring_bytes(s) + evict_bytes(s->memory.evict) + pool_bytes(s->memory.pins) +
                  pool_bytes(s->memory.row_extras) ==
              s->memory.bytes &&
          "bytes counts entries, values, pins, batches, the table, the heap and the policy's own");
    CHECK(s->flush.last_batch <= s->flush.newest_batch && s->flush.newest_batch <= s->applied_index &&
          "last_batch is one of those begun");
    CHECK((s->born || !s->claimed) && "Claimed applies only after Genesis");
    uint64_t flushed = totals.oldest_dirty != 0 ? totals.oldest_dirty - 1 : s->applied_index;
    CHECK(flushed == state_flushed_index(s) && "F is the oldest unflushed write's index less one");
}
