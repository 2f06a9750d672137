#include "cluster-tests/sim/fakes/fake_flush.h"

#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/maps/sums.h"

static unsigned write_row(const struct flush_table_row *w)
{
    int row = fake_row_of_key(w->row.key);
    CHECK(row >= 0 && fake_row_table((unsigned)row) + 1 == w->map->def->id && w->map->def->broken == NULL);
    return (unsigned)row;
}

static struct fake_tuple write_copy(const struct flush_table_row *w)
{
    return fake_tuple_of_value(w->map, w->row.key, w->row.value, w->row.expires_at_ms);
}

static void write_sums(const struct flush_table_row *w, struct sums *sums)
{
    sums_init(sums);
    CHECK(sums_add_encoded(sums, w->sums) && (sums->counters & ~w->map->sum_bits) == 0);
}

int64_t fake_flush_added(const struct flush_table_row *w, unsigned column)
{
    struct sums sums;
    write_sums(w, &sums);
    for (uint32_t i = w->map->n_keys; i < w->map->n_fields; i++) {
        const struct sum *sum = sums_find(&sums, w->map->fields[i].bit);
        if (sum != NULL && fake_field_column(&w->map->fields[i]) == column) {
            return (int64_t)sum->added.whole;
        }
    }
    return 0;
}

/* Does the flush leave out the unchanged columns of @w? */
static bool write_withholds_copy(const struct flush_table_row *w, uint64_t changed)
{
    return (changed & CHANGED_BARE) != 0 &&
           (w->map->sum_bits == 0 || (w->blind && w->map->def->sql_deleted == NULL));
}

/* ---- Inserts and updates ---- */

/* The parameters of one row, as write_fill_values in table_write.c makes them. */
struct upsert {
    const struct fake_table *table;
    const struct map *map;
    uint64_t changed, nulls;
    bool bare, spares;
    struct fake_tuple sent;
    struct sums sums;
};

static void upsert_init(struct upsert *u, const struct fake_table *t, const struct flush_table_row *w)
{
    const struct map *map = u->map = w->map;
    u->table = t;
    u->changed = w->last_writes != 0 ? w->last_writes : w->changed_columns;
    u->bare = (u->changed & CHANGED_BARE) != 0;
    u->nulls = u->bare ? nulls_among(w->nulls, u->changed & map->field_bits) : w->nulls;
    u->sent = write_copy(w);
    write_sums(w, &u->sums);
    CHECK(u->changed != 0 && (u->changed & ~(map->field_bits | CHANGED_FLAGS)) == 0);
    CHECK((u->sums.counters & ~u->changed) == 0 && (w->row.deleted || w->row.type == map->kind->row_type));
    CHECK(u->sums.counters == 0 || (u->changed & CHANGED_DELETES) == 0);
    uint64_t incremented = 0;
    for (const struct map_field *f = map->fields + map->n_keys; f < map->fields + map->n_fields; f++) {
        if (write_withholds_copy(w, u->changed) && (u->changed & f->bit) == 0) {
            u->sent.cells[fake_field_column(f)] = FAKE_NULL;
        }
        if (f->merge->adds) {
            incremented |= u->sums.counters & f->bit;
        }
    }
    if (u->bare && (u->changed & CHANGED_EXPIRY) == 0) {
        u->sent.expires_ms = 0;
    }
    u->spares = u->bare || (incremented != 0 && (u->changed & map->field_bits) == incremented &&
                               !fake_table_has_members(t));
}

/* As table_value_of_text with the column's NOT NULL for or_default. */
static int64_t cell_or_needed_default(const struct upsert *u, unsigned column, int64_t cell)
{
    bool is_needed = cell == FAKE_NULL && u->table->columns[column].not_null;
    return is_needed ? fake_table_initial(u->table, column) : cell;
}

/* As put_summed and put_following_text. */
static int64_t cell_summed(const struct upsert *u, const struct map_field *f, int64_t old)
{
    const struct sum *sum = sums_find(&u->sums, f->bit);
    int64_t bound = (int64_t)sum->bound.whole;
    if (f->followed != NULL) {
        return cell_or_needed_default(u, fake_field_column(f), fake_cell_parse(sum->text));
    }
    if (f->merge->adds) {
        old = (old != FAKE_NULL ? old : 0) + (int64_t)sum->added.whole;
    }
    if (f->merge->bound == BOUND_NONE || sum->bound_kind == BOUND_NONE) {
        return old;
    }
    return old == FAKE_NULL || (f->merge->bound == BOUND_AT_LEAST ? bound > old : bound < old) ? bound : old;
}

/* As table_value_of_new_row. */
static int64_t cell_of_new_row(const struct upsert *u, const struct map_field *f)
{
    unsigned c = fake_field_column(f);
    int64_t sent = u->sent.cells[c], initial = fake_table_initial(u->table, c);
    bool named = (u->changed & f->bit) != 0;
    const struct sum *sum = sums_find(&u->sums, f->bit);
    if (sum != NULL) {
        return sums_insert_default(&u->sums, f) ? initial
                                                : cell_summed(u, f, f->merge->adds ? initial : FAKE_NULL);
    }
    if (!named && (u->bare || f->merge->adds)) {
        return initial;
    }
    bool stays_null = (u->nulls & (f->bit | NULLS_ALL)) != 0 && !u->table->columns[c].not_null;
    return sent != FAKE_NULL || stays_null ? sent : initial;
}

/* As put_assignments. */
static int64_t cell_updated(const struct upsert *u, const struct map_field *f, const struct fake_tuple *old)
{
    unsigned c = fake_field_column(f);
    const struct sum *sum = sums_find(&u->sums, f->bit);
    bool named = (u->changed & f->bit) != 0;
    if (f->bit == 0 || f->merge->only_inserted) {
        return old->cells[c];
    }
    if (old->hidden && (merge_has_sums(f->merge) || (f->initial.data != NULL && u->bare && !named))) {
        return cell_of_new_row(u, f);
    }
    if (sum != NULL && f->followed != NULL) {
        int64_t lead = old->cells[fake_field_column(f->followed)], bound = (int64_t)sum->bound.whole;
        if (lead != FAKE_NULL &&
            (f->followed->merge->bound == BOUND_AT_LEAST ? lead > bound : lead < bound)) {
            return old->cells[c];
        }
    }
    if (sum != NULL) {
        return cell_summed(u, f, old->cells[c]);
    }
    return named || old->hidden ? cell_or_needed_default(u, c, u->sent.cells[c]) : old->cells[c];
}

static struct fake_tuple upsert_result(const struct upsert *u, const struct fake_tuple *old)
{
    struct fake_tuple new = old->exists ? *old : fake_tuple_of_defaults(u->table);
    for (uint32_t i = u->map->n_keys; i < u->map->n_fields; i++) {
        const struct map_field *f = &u->map->fields[i];
        new.cells[fake_field_column(f)] = old->exists ? cell_updated(u, f, old) : cell_of_new_row(u, f);
    }
    if (u->table->expires && (!fake_tuple_is_live(old) || (u->changed & CHANGED_EXPIRY) != 0)) {
        new.expires_ms = u->sent.expires_ms;
    }
    return new;
}

/* As table_write_sql. */
static struct fake_violation run_upsert(struct fake_flush *f, const struct flush_table_row *w)
{
    unsigned row = write_row(w);
    const struct fake_table *t = fake_table_of(f->schema, row);
    struct fake_tuple *tuple = &f->after.all[row];
    struct upsert u;
    upsert_init(&u, t, w);
    bool inserts = t->creates && (u.changed & CHANGED_MADE) != 0;
    bool counts_anew = t->expires && tuple->expires_ms != 0 && tuple->expires_ms <= f->now_ms &&
                       !(u.bare && w->spares_lapsed);
    if (!tuple->exists && !t->creates && w->awaits_row) {
        return (struct fake_violation){.sqlstate = SQLSTATE_MISSING};
    }
    if (!fake_tuple_is_live(tuple) && (!inserts || (tuple->hidden && u.spares && !counts_anew))) {
        return (struct fake_violation){0}; /* it goes to wb.dropped */
    }
    if (inserts && (u.changed & CHANGED_NEW) != 0 && fake_tuple_is_visible(t, tuple)) {
        return (struct fake_violation){.sqlstate = SQLSTATE_TAKEN};
    }
    *tuple = upsert_result(&u, tuple);
    tuple->hidden = w->hides_at_once && t->creates;
    return fake_rows_check(&f->after, f->schema, row, tuple);
}

struct fake_tuple fake_flush_event(const struct fake_schema *schema, const struct flush_table_row *w)
{
    struct upsert u;
    upsert_init(&u, fake_table_of(schema, write_row(w)), w);
    CHECK(u.changed == CHANGED_MADE);
    u.nulls = 0;
    return upsert_result(&u, &(struct fake_tuple){0});
}

static struct fake_violation run_append(struct fake_flush *f, const struct flush_table_row *w)
{
    struct fake_tuple event = fake_flush_event(f->schema, w), *stream = &f->after.all[write_row(w)];
    stream->exists = true;
    stream->cells[0]++;
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        stream->cells[1] += event.cells[c] != FAKE_NULL ? event.cells[c] : 0;
    }
    return fake_rows_check(&f->after, f->schema, write_row(w), &event);
}

/* As table_write_delete_sql. */
static struct fake_violation run_delete(struct fake_flush *f, const struct flush_table_row *w)
{
    unsigned row = write_row(w);
    const struct fake_table *t = fake_table_of(f->schema, row);
    struct fake_tuple *tuple = &f->after.all[row];
    bool is_certain = (w->changed_columns & CHANGED_DELETED) != 0;
    if (!tuple->exists || (!is_certain && (tuple->expires_ms == 0 || tuple->expires_ms > w->expired_by_ms))) {
        return (struct fake_violation){0};
    }
    if (!t->hides) {
        return fake_rows_remove(&f->after, f->schema, row, f->cascaded);
    }
    tuple->hidden = true;
    if (is_certain && w->marks_expiry && t->expires) {
        tuple->expires_ms = f->now_ms / 1000 * 1000;
    }
    return (struct fake_violation){0};
}

/* ---- The batch: see table_write.h for the order ---- */

struct flush_step {
    uint64_t rank;
    const struct flush_table_row *write;
    bool deletes;
};

static struct flush_step flush_step_of(
    const struct fake_flush *f, const struct flush_table_row *w, uint64_t round, bool deletes)
{
    unsigned row = write_row(w), table = fake_row_table(row);
    uint64_t statement = round * 2 * FAKE_TABLES + (deletes ? 2 * FAKE_TABLES - 1 - table : table);
    bool inserts = !f->before->all[row].exists || (flush_table_row_deletes(w) && w->last_writes == 0);
    return (struct flush_step){(2 * statement + inserts) * FAKE_ROWS + row, w, deletes};
}

static int compare_flush_steps(const void *a, const void *b)
{
    const struct flush_step *x = a, *y = b;
    if (x->rank != y->rank) {
        return x->rank < y->rank ? -1 : 1;
    }
    return x->write < y->write ? -1 : 1;
}

static struct fake_violation run_step(struct fake_flush *f, const struct flush_step *step)
{
    if (step->deletes) {
        return run_delete(f, step->write);
    }
    if (step->write->awaits_parent) {
        return (struct fake_violation){.sqlstate = SQLSTATE_ORPHAN};
    }
    return step->write->map->kind->appended ? run_append(f, step->write) : run_upsert(f, step->write);
}

bool fake_flush_try(struct fake_flush *f)
{
    struct flush_step *steps = xcalloc(2 * f->n + 1, sizeof *steps);
    size_t n = 0;
    for (const struct flush_table_row *w = f->writes; w < f->writes + f->n; w++) {
        if (flush_table_row_deletes(w)) {
            steps[n++] = flush_step_of(f, w, w->delete_round, true);
        }
        if (w->last_writes != 0) {
            steps[n++] = flush_step_of(f, w, w->write_round, false);
        } else if (!w->row.deleted) {
            steps[n++] = flush_step_of(f, w, flush_table_row_write_round(w), false);
        }
    }
    qsort(steps, n, sizeof *steps, compare_flush_steps);
    f->after = *f->before;
    f->violation.sqlstate = NULL;
    memset(f->cascaded, 0, sizeof f->cascaded);
    for (size_t i = 0; i < n && f->violation.sqlstate == NULL; i++) {
        f->violation = run_step(f, &steps[i]);
        f->refused = (size_t)(steps[i].write - f->writes);
    }
    free(steps);
    return f->violation.sqlstate == NULL;
}

bool fake_flush_is_exact(const struct fake_rows *rows, const struct flush_table_row *w)
{
    const struct fake_tuple *tuple = &rows->all[write_row(w)];
    if (w->row.deleted) {
        return w->map->def->sql_deleted != NULL ? tuple->hidden : !tuple->exists;
    }
    return !w->map->kind->appended && !w->lacks_fields && fake_tuple_is_live(tuple) &&
           !write_withholds_copy(w, w->changed_columns) && tuple->expires_ms == w->row.expires_at_ms &&
           fake_tuple_is_spelled(tuple, w->map, w->row.key, w->row.value);
}

bool fake_flush_locks(const struct fake_schema *schema, const struct fake_rows *rows,
    const struct flush_table_row *w, unsigned row)
{
    unsigned own = write_row(w);
    struct fake_tuple sent = w->row.deleted ? (struct fake_tuple){0} : write_copy(w);
    return row == own || fake_row_parent(schema, own, &sent) == (int)row ||
           (flush_table_row_deletes(w) && !fake_table_of(schema, own)->hides &&
               fake_row_parent(schema, row, &rows->all[row]) == (int)own);
}
