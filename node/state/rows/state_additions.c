#include "node/state/rows/state_additions.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/state_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/fields.h"

/* The addition at @link in the list of @row; NULL at the list's head. */
static struct state_addition *addition_at(const struct state_row *row, struct list *link)
{
    return link == &row->additions ? NULL : list_entry(link, struct state_addition, link);
}

static struct state_addition *newest_addition(const struct state_row *row)
{
    return addition_at(row, row->additions.prev);
}

/* May @a be stored in @batch? The stored additions of a row come first, in the order of their batches. */
static bool addition_is_next_to_store(const struct state_addition *a, uint64_t batch)
{
    const struct state_addition *before = addition_at(a->row, a->link.prev);
    return before == NULL || (before->stored_in != 0 && before->stored_in <= batch);
}

/* ---- Memory ---- */

uint64_t state_addition_bytes(const struct state_addition *a)
{
    return state_alloc_bytes(sizeof *a + a->len);
}

uint64_t state_additions_dirty_bytes(const struct state_row *row)
{
    uint64_t bytes = 0;
    list_for_each (link, tmp, &row->additions) {
        const struct state_addition *a = list_entry(link, struct state_addition, link);
        if (a->stored_in == 0) {
            bytes += STATE_ADDITION_BYTES + a->len;
        }
    }
    return bytes;
}

/* Insert an open addition with the encoded @sums before @position, in the list of @row. */
static struct state_addition *addition_create(
    struct state *s, struct state_row *row, struct list *position, struct bytes sums)
{
    struct state_addition *a = sums.len <= STATE_SMALL_SUMS_BYTES ? pool_alloc(s->memory.small_additions)
                                                                  : xcalloc(1, sizeof *a + sums.len);
    *a = (struct state_addition){.mark = a->mark, .row = row, .len = (uint32_t)sums.len};
    if (sums.len > 0) {
        memcpy(a->sums, sums.data, sums.len);
    }
    list_init(&a->stored);
    list_insert_before(&a->link, position);
    state_add_dirty_bytes(s, row->entry, STATE_ADDITION_BYTES + a->len);
    s->memory.bytes += state_addition_bytes(a);
    return a;
}

/* Record that @batch has stored @a; 0: no batch has. */
static void addition_set_stored(struct state *s, struct state_addition *a, uint64_t batch)
{
    const uint64_t bytes = STATE_ADDITION_BYTES + a->len;
    if (a->stored_in != 0) {
        list_remove(&a->stored);
        s->retained.n_additions--;
        s->retained.bytes -= bytes;
    } else {
        state_remove_dirty_bytes(s, a->row->entry, bytes);
    }
    a->stored_in = batch;
    if (a->stored_in != 0) {
        list_push_back(&s->retained.additions, &a->stored);
        s->retained.n_additions++;
        s->retained.bytes += bytes;
    } else {
        state_add_dirty_bytes(s, a->row->entry, bytes);
    }
}

static void addition_free(struct state *s, struct state_addition *a)
{
    addition_set_stored(s, a, 0);
    state_remove_dirty_bytes(s, a->row->entry, STATE_ADDITION_BYTES + a->len);
    s->memory.bytes -= state_addition_bytes(a);
    list_remove(&a->link);
    state_addition_free_memory(a);
}

/* Replace the sums of @a, which may move. If it is stored, call state_additions_sort afterwards. */
static void addition_replace_sums(struct state *s, struct state_addition *a, const struct sums *sums)
{
    struct sums_room room;
    struct bytes encoded = sums_encode(sums, &room);
    if (encoded.len == a->len) {
        memcpy(a->sums, encoded.data, encoded.len);
    } else {
        struct state_addition *moved = addition_create(s, a->row, &a->link, encoded);
        moved->first_sent = a->first_sent;
        moved->set = a->set;
        moved->undone_in = a->undone_in;
        addition_set_stored(s, moved, a->stored_in);
        addition_free(s, a);
    }
    sums_room_deinit(&room);
}

static void addition_add(struct state *s, struct state_addition *a, struct bytes more)
{
    struct sums sums;
    sums_init(&sums);
    CHECK(sums_add_encoded(&sums, state_addition_sums(a)) && sums_add_encoded(&sums, more));
    addition_replace_sums(s, a, &sums);
}

struct state_addition *state_addition_append(
    struct state *s, struct state_row *row, struct bytes sums, uint64_t first_sent, uint64_t stored_in)
{
    struct state_addition *a = addition_create(s, row, &row->additions, sums);
    a->first_sent = first_sent;
    addition_set_stored(s, a, stored_in);
    return a;
}

static int compare_stored_in(const void *a, const void *b)
{
    uint64_t x = (*(struct state_addition *const *)a)->stored_in;
    uint64_t y = (*(struct state_addition *const *)b)->stored_in;
    return (x > y) - (x < y);
}

void state_additions_sort(struct state *s)
{
    struct state_addition **all = xmalloc((s->retained.n_additions + 1) * sizeof(struct state_addition *));
    for (size_t i = 0; i < s->retained.n_additions; i++) {
        all[i] = list_entry(list_pop_front(&s->retained.additions), struct state_addition, stored);
    }
    qsort(all, s->retained.n_additions, sizeof(struct state_addition *), compare_stored_in);
    for (size_t i = 0; i < s->retained.n_additions; i++) {
        list_push_back(&s->retained.additions, &all[i]->stored);
    }
    free(all);
}

/* ---- Queries ---- */

bool state_row_has_open_addition(const struct state_row *row)
{
    return newest_addition(row) != NULL && newest_addition(row)->first_sent == 0;
}

bool state_row_has_due_addition(const struct state_row *row)
{
    return newest_addition(row) != NULL && newest_addition(row)->stored_in == 0;
}

/* The link of the oldest addition of @row that is not stored, or else the list's head. */
static struct list *first_due_link(const struct state_row *row)
{
    struct list *link = row->additions.prev;
    while (link != &row->additions && addition_at(row, link)->stored_in == 0) {
        link = link->prev;
    }
    return link->next;
}

void state_row_due_sums(const struct state_row *row, bool has_batch, struct sums *sums)
{
    sums_init(sums);
    for (struct list *link = first_due_link(row); link != &row->additions; link = link->next) {
        if (!has_batch || addition_at(row, link)->first_sent == 0) {
            CHECK(sums_add_encoded(sums, state_addition_sums(addition_at(row, link))));
        }
    }
}

void state_row_sent_sums(const struct state_row *row, struct sums *sums)
{
    sums_init(sums);
    for (struct list *link = first_due_link(row); link != &row->additions; link = link->next) {
        if (addition_at(row, link)->first_sent != 0) {
            CHECK(sums_add_encoded(sums, state_addition_sums(addition_at(row, link))));
        }
    }
}

void state_row_sums(const struct state_row *row, struct sums *sums)
{
    state_row_due_sums(row, false, sums);
    sums->counters &= ~(row->changed | row->batched);
}

uint64_t state_additions_oldest_batch(const struct state *s)
{
    if (list_empty(&s->retained.additions)) {
        return UINT64_MAX;
    }
    return list_entry(s->retained.additions.next, struct state_addition, stored)->stored_in;
}

/* ---- From a write to the database ---- */

void state_apply_sums(struct state *s, struct bytes key, struct bytes sums, bool blind)
{
    struct state_entry *e = state_find(s, key);
    CHECK(state_entry_present(e) && state_entry_row(e) != NULL);
    struct state_row *row = state_entry_row(e);
    if (sums.len > 0 && state_row_has_open_addition(row)) {
        addition_add(s, newest_addition(row), sums);
    } else if (sums.len > 0) {
        state_addition_append(s, row, sums, 0, 0);
    }
    if (sums.len > 0) {
        state_row_note_command(s, row);
    }
    state_order_written(s, row, 0);
    if (blind) {
        state_row_mark_blind(row);
    }
}

/* Those of the @columns that an insert of @row would leave to their DEFAULT: see state_additions.h. */
static uint64_t row_omitted_fields(const struct state *s, const struct state_row *row, uint64_t columns)
{
    const struct map *map = row->map;
    columns &= map->computed_bits | map->nullable_defaults;
    if (columns == 0 || map->kind->appended || s->level < LEVEL_DEFAULTS_AFTER_DELETES) {
        return 0;
    }
    return state_row_lacking_fields(row, columns & ~nulls_among(row->nulls, map->nullable_defaults));
}

void state_additions_note_omitted(struct state *s, struct state_row *row, uint64_t columns)
{
    const uint64_t omitted = row_omitted_fields(s, row, columns);
    if (omitted == 0) {
        return;
    }
    if (!state_row_has_open_addition(row)) {
        state_addition_append(s, row, bytes_of(NULL, 0), 0, 0);
    }
    newest_addition(row)->set |= omitted;
}

void state_additions_close(struct state *s, struct state_row *row)
{
    if (state_row_has_open_addition(row)) {
        newest_addition(row)->first_sent = row->entry->pin->batch->id;
    }
    struct list *last_stored = first_due_link(row)->prev;
    size_t due = 0;
    for (struct list *link = last_stored->next; link != &row->additions; link = link->next) {
        due++;
    }
    for (; due > state_unstored_max(); due--) {
        struct state_addition *second = addition_at(row, last_stored->next->next);
        CHECK(second->first_sent != 0 && second->stored_in == 0);
        addition_at(row, last_stored->next)->undone_in = 0;
        addition_at(row, last_stored->next)->set |= second->set;
        addition_add(s, addition_at(row, last_stored->next), state_addition_sums(second));
        addition_free(s, second);
    }
}

void state_additions_note_set(struct state *s, struct state_row *row, uint64_t counters, uint64_t batch)
{
    if (counters == 0) {
        return;
    }
    struct list *position = first_due_link(row);
    struct state_addition *a = addition_at(row, position->prev);
    if (position->prev == &row->additions || a->stored_in != batch) {
        a = addition_create(s, row, position, bytes_of(NULL, 0));
        a->first_sent = batch;
        addition_set_stored(s, a, batch);
    }
    a->set |= counters;
}

void state_additions_store(struct state *s, struct state_row *row)
{
    uint64_t batch = row->entry->pin->batch->id;
    CHECK(batch > s->flush.last_batch && "a batch is stored once");
    for (struct list *link = first_due_link(row); link != &row->additions; link = link->next) {
        struct state_addition *a = addition_at(row, link);
        if (a->first_sent != 0) {
            CHECK(addition_is_next_to_store(a, batch));
            addition_set_stored(s, a, batch);
            row->kept &= ~a->set;
        } else {
            CHECK(a == newest_addition(row) && "only the newest addition is open");
        }
    }
    uint64_t revival = state_row_guards_revival(s, row) ? CHANGED_MADE : 0;
    uint64_t deletes = row->last_copy != NULL && row->map->sum_bits != 0 ? CHANGED_DELETES : 0;
    state_additions_note_set(s, row, row->batched & (row->map->sum_bits | revival | deletes), batch);
}

/* ---- Rewinds ---- */

/* Has @a only bounds, which a database may get twice? */
static bool addition_may_repeat(const struct state_addition *a)
{
    const struct map *map = a->row->map;
    struct sums sums;
    sums_init(&sums);
    CHECK(sums_add_encoded(&sums, state_addition_sums(a)));
    uint64_t others = sums.counters;
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        if (merge_compares(map->fields[i].merge) || map->fields[i].merge->follows) {
            others &= ~map->fields[i].bit;
        }
    }
    return !map->kind->appended && others == 0;
}

/* Store @a again if the database, whose last batch is @batch, has the undone batch that once stored it. */
static bool addition_return(struct state *s, struct state_addition *a, uint64_t batch)
{
    if (a->undone_in == 0 || !timeline_surely_has(&s->timeline, batch, a->undone_in) ||
        !addition_is_next_to_store(a, a->undone_in)) {
        return false;
    }
    addition_set_stored(s, a, a->undone_in);
    s->retained.trimming = NULL; /* its record may have been passed */
    return true;
}

/* The database has an addition of @row again, and so the write that has made the row. It may also have the
 * soft delete. Making the row once more would then reset the counters that the flush does not set. */
static void row_keep_returned_counters(struct state_row *row)
{
    if (row->last_copy != NULL && (row->changed & CHANGED_MADE) != 0 &&
        (row->map->sum_bits & ~row->changed) != 0) {
        row->changed = (row->changed & ~(CHANGED_MADE | CHANGED_NEW)) | CHANGED_BARE;
    }
}

void state_additions_rewind(struct state *s, struct state_row *row, uint64_t batch, bool is_ancestor)
{
    bool follows_forks = s->level >= LEVEL_ADDITIONS_FOLLOW_FORKS, has_returned = false;
    uint64_t omitted = 0, still_omitted = 0;
    list_for_each (link, tmp, &row->additions) {
        struct state_addition *a = addition_at(row, link);
        if (a->stored_in != 0 && a->stored_in <= batch &&
            (is_ancestor || !follows_forks || timeline_surely_has(&s->timeline, batch, a->stored_in))) {
            continue;
        }
        if (follows_forks && a->undone_in == 0) {
            a->undone_in = a->stored_in;
        }
        row->changed |= a->set; /* a set may be repeated */
        a->set = row_omitted_fields(s, row, a->set);
        omitted |= a->set;
        addition_set_stored(s, a, 0);
        const bool may_be_there = a->first_sent != 0 && a->first_sent <= batch && !is_ancestor;
        if (a->len == 0 && a->set == 0 && !row->map->kind->appended) {
            addition_free(s, a);
        } else if (!may_be_there) {
            still_omitted |= a->set;
        } else if (addition_return(s, a, batch)) {
            has_returned = true;
        } else if (!addition_may_repeat(a)) {
            addition_free(s, a);
            state_count_lost(s, 1, LOSS_RETURNED);
        } else if (a->set != 0) {
            a->set = 0;
            state_count_lost(s, 1, LOSS_RETURNED);
        }
    }
    row->changed &= ~(omitted & ~still_omitted); /* the database may have their DEFAULTs */
    if (has_returned) {
        row_keep_returned_counters(row);
    }
}

/* ---- The end of additions ---- */

uint64_t state_additions_trim_batch(struct state *s)
{
    uint64_t batch = state_additions_oldest_batch(s), n = 0;
    for (; !list_empty(&s->retained.additions) && state_additions_oldest_batch(s) == batch; n++) {
        struct state_addition *a = list_entry(s->retained.additions.next, struct state_addition, stored);
        CHECK(a->stored_in != 0 && a->stored_in <= s->flush.last_batch && "the database has what is trimmed");
        state_before_change(s, a->row->entry);
        addition_free(s, a);
    }
    return n;
}

void state_additions_release_stored(struct state *s, struct state_row *row)
{
    list_for_each (link, tmp, &row->additions) {
        if (addition_at(row, link)->stored_in != 0) {
            addition_free(s, addition_at(row, link));
        }
    }
}

void state_additions_give_up(struct state *s, struct state_row *row)
{
    const struct state_addition *stored = addition_at(row, first_due_link(row)->prev);
    if (stored != NULL) {
        state_flushed_count_trimmed(s, stored->stored_in);
    }
    list_for_each (link, tmp, &row->additions) {
        addition_free(s, addition_at(row, link));
    }
}

void state_additions_drop_counter(struct state *s, struct state_row *row, uint64_t bit)
{
    list_for_each (link, tmp, &row->additions) {
        struct state_addition *a = addition_at(row, link);
        if ((a->set & bit) != 0 && a->stored_in != 0) {
            state_flushed_count_trimmed(s, a->stored_in);
        }
        a->set &= ~bit; /* the copy will no longer have the value to set again */
        if (a->stored_in == 0) {
            struct sums sums;
            sums_init(&sums);
            CHECK(sums_add_encoded(&sums, state_addition_sums(a)));
            sums.counters &= ~bit;
            addition_replace_sums(s, a, &sums);
        }
    }
}

/* ---- New mappings ---- */

/* Does the new field of @change follow the column that the old one has followed? */
static bool follows_same_column(struct field_change change)
{
    const struct map_field *from = change.from->followed, *to = change.to->followed;
    return from != NULL && to != NULL &&
           (bytes_equal(from->name, to->name) ||
               (from->def->number != 0 && from->def->number == to->def->number));
}

/* Is @sum of `highest`, `lowest` or `follows`, and does the new field of @change not compare in that way? A
 * field that follows takes no other sums either. */
static bool sum_is_foreign_bound(struct field_change change, const struct sum *sum)
{
    if (sum->followed != 0 || change.to->followed != NULL) {
        return !follows_same_column(change) || !sum_bound_fits(change.to, sum);
    }
    return sum->bound_kind != BOUND_NONE && merge_compares(change.from->merge) &&
           (change.to->merge->adds || !sum_bound_fits(change.to, sum));
}

bool state_field_change_keeps(struct field_change change, const struct sum *due)
{
    if (change.to == NULL || change.to->bit == 0 ||
        (change.from->merge->only_inserted && change.to->merge->follows)) {
        return false;
    }
    /* The copy's text of a following field may have lost against the row, so it cannot be set instead. */
    return due == NULL || !sum_is_foreign_bound(change, due) ||
           (!merge_has_sums(change.to->merge) && due->followed == 0);
}

bool state_field_change_drops_floor(struct field_change change, const struct sum *sum)
{
    return change.to != NULL && change.from->merge->adds && change.to->merge != change.from->merge &&
           sum->bound_kind != BOUND_NONE && amount_compare(sum->bound, sum->added) > 0;
}

/* Add @sum to @sums as far as the new field of @change takes it. False: the sum is lost. */
static bool sum_convert(
    struct state_row *row, struct field_change change, struct sum sum, bool is_due, struct sums *sums)
{
    const struct map_field *field = change.to;
    if (!state_field_change_keeps(change, &sum) || (!is_due && sum_is_foreign_bound(change, &sum))) {
        return false;
    }
    if (sum_is_foreign_bound(change, &sum)) {
        row->changed |= field->bit; /* a column that is set from now on gets the merged text of the copy */
        return true;
    }
    if (field->followed != NULL) { /* no sums_add: the bound of the followed field is not an earlier write */
        sums->of[__builtin_ctzll(field->bit)] = sum_following(field, sum.text, &sum);
        sums->counters |= field->bit;
        return true;
    }
    if (sum.bound_kind != BOUND_NONE && !merge_compares(change.from->merge) &&
        (!field->merge->adds || !sum_bound_fits(field, &sum))) {
        sum = (struct sum){.added = sum.added}; /* the counter may fall below 0 now */
    }
    sums_add(sums, field->bit, &sum);
    return true;
}

/* Convert @inserted (see struct sums) to the mapping @to. The write has named no field that is new. */
static uint64_t inserted_convert(
    const struct map *to, uint64_t inserted, const struct field_change changes[SUMS_BITS])
{
    uint64_t left = to->default_bounds;
    for (const struct field_change *c = changes; c < changes + SUMS_BITS; c++) {
        left &= c->to != NULL && (inserted & c->from->bit) == 0 ? ~c->to->bit : UINT64_MAX;
    }
    return inserted != 0 && to->default_bounds != 0 ? CHANGED_MADE | left : 0;
}

/* Move the sums of @a to their new fields; @a may move. Returns false if one is dropped. */
static bool addition_convert(
    struct state *s, struct state_addition *a, const struct field_change changes[SUMS_BITS])
{
    struct sums before, after;
    uint64_t set = a->set & CHANGED_FLAGS;
    bool whole = true;
    sums_init(&before);
    sums_init(&after);
    CHECK(sums_add_encoded(&before, state_addition_sums(a)));
    after.inserted = inserted_convert(a->row->map, before.inserted, changes);
    for (uint64_t rest = before.counters | (a->set & ~CHANGED_FLAGS); rest != 0; rest &= rest - 1) {
        struct field_change change = changes[__builtin_ctzll(rest)];
        const struct sum *sum = sums_find(&before, rest & -rest);
        if ((a->set & rest & -rest) != 0 && change.to != NULL && change.to->bit != 0) {
            set |= change.to->bit;
        } else if ((a->set & rest & -rest) != 0 && s->level >= LEVEL_DROP_RECORDS) {
            whole = false;
        }
        bool unfit = sum != NULL && a->stored_in != 0 && s->level >= LEVEL_DROP_RECORDS &&
                     state_field_change_drops_floor(change, sum);
        if (unfit || (sum != NULL && !sum_convert(a->row, change, *sum, a->stored_in == 0, &after))) {
            whole = false;
        }
    }
    a->set = set;
    addition_replace_sums(s, a, &after);
    return whole;
}

void state_additions_convert(
    struct state *s, struct state_row *row, const struct field_change changes[SUMS_BITS])
{
    uint64_t dropped_in = 0;
    bool due_dropped = false;
    list_for_each (link, tmp, &row->additions) {
        uint64_t stored_in = addition_at(row, link)->stored_in;
        if (addition_convert(s, addition_at(row, link), changes)) {
            continue;
        }
        if (stored_in != 0) {
            dropped_in = stored_in;
        } else {
            due_dropped = true;
        }
    }
    if (dropped_in != 0) {
        state_flushed_count_trimmed(s, dropped_in);
    }
    if (due_dropped && s->level < LEVEL_DROP_RECORDS) {
        state_count_lost(s, 1, LOSS_MAPPING);
    }
}

/* ---- For operators ---- */

void state_describe_sums(const struct state_entry *e, enum bound_kind part, struct buf *out)
{
    buf_clear(out);
    if (state_entry_row(e) != NULL) {
        struct sums sums;
        state_row_sums(state_entry_row(e), &sums);
        sums_to_fields(&sums, state_entry_row(e)->map, part, out);
    }
}

uint64_t state_describe_changes(const struct state_row *row, struct buf *out)
{
    const struct map *map = row->map;
    uint64_t changed = row->changed | row->batched;
    if ((changed & CHANGED_DELETES) != 0) {
        changed |= map->field_bits & ~map->sum_bits;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    uint32_t count = 0;
    map_split_value(map, state_entry_key(row->entry), value_bytes(state_entry_value(row->entry)), texts);
    buf_clear(out);
    fields_begin(out);
    for (uint32_t i = 0; i < map->n_fields; i++) {
        if (texts[i].data != NULL && (i < map->n_keys || (changed & map->fields[i].bit) != 0)) {
            fields_add(out, map->fields[i].name, texts[i]);
            count++;
        }
    }
    fields_end(out, count);
    CHECK(!out->failed);
    return changed & map->field_bits;
}
