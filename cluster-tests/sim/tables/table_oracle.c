#include "cluster-tests/sim/tables/table_oracle.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "node/state/rows/state_additions.h"
#include "node/state/state_split.h"
#include "proto/base/alloc.h"

enum { ALL_IDS = (1 << FAKE_IDS) - 1 };

uint32_t oracle_group_of(const struct table_oracle *o, unsigned row)
{
    return sim_group_of(o->sim, fake_row_owner_key(row));
}

const char *oracle_key(const struct table_oracle *o, unsigned row)
{
    return (const char *)fake_row_key(o->schema, row).data;
}

/* ---- The view ---- */

static bool statement_is_pending(const struct table_oracle *o, const struct logged_statement *s)
{
    return s->index > o->sim->db.content.notes.through[s->sql.row];
}

#define for_each_pending(s, o)                                                                               \
    for (struct logged_statement *s = (o)->statements + (o)->first_pending; s < (o)->statements + (o)->n;    \
        s++)                                                                                                 \
        if (statement_is_pending(o, s))

/* Let @v be @rows after the pending statements. With @ends, a row gets only those before its log index there,
 * and also the ones that were dropped later. */
static void fold_pending(
    const struct table_oracle *o, const struct fake_rows *rows, const uint64_t *ends, struct table_view *v)
{
    *v = (struct table_view){.rows = *rows};
    for_each_pending (s, o) {
        uint64_t end = ends != NULL ? ends[s->sql.row] : UINT64_MAX;
        if (s->sql.verb == SQL_UNKNOWN ||
            (s->index < end && (s->dropped_index == 0 || s->dropped_index > end))) {
            model_apply(v, o->schema, &s->sql);
        }
    }
}

static void await_clean_copy(struct oracle_row *r)
{
    if (r->copy == COPY_CERTAIN) {
        r->copy = COPY_AWAITS_CLEAN;
    }
}

/* without-postgresql.md lists this case: a row that is created, soft-deleted and written again before it is
 * in @rows is inserted as by its last write. So is one whose first insert was refused, as SQL would have
 * it. */
static bool first_life_may_be_skipped(
    const struct table_oracle *o, const struct fake_rows *rows, unsigned row)
{
    const bool is_refused = o->rows[row].refused_index > o->sim->db.content.notes.through[row];
    return !rows->all[row].exists && (o->sim->has_skipped_waits || is_refused);
}

static void note_view(struct table_oracle *o, unsigned ids)
{
    const struct table_view *v = &o->view;
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        bool lacks_columns =
            v->undeleted[row] && (v->violates[row] || o->rows[row].rewound ||
                                     first_life_may_be_skipped(o, &o->sim->db.content.tuples, row));
        if (v->unknown[row] != 0 || v->taken[row] || v->missed[row] || lacks_columns ||
            (v->violates[row] && fake_table_has_members(fake_table_of(o->schema, row)))) {
            await_clean_copy(&o->rows[row]);
        }
        if (v->violates[row] || v->unknown[row] != 0) {
            o->rows[row].troubled = true;
        }
    }
    if (o->view_changed != NULL) {
        o->view_changed(o, ids);
    }
}

static void update_view(struct table_oracle *o, const struct fake_rows *rows)
{
    while (o->first_pending < o->n && !statement_is_pending(o, &o->statements[o->first_pending])) {
        o->first_pending++;
    }
    fold_pending(o, rows, NULL, &o->view);
    note_view(o, ALL_IDS);
}

void oracle_init(struct table_oracle *o, struct sim *sim, const struct fake_schema *schema)
{
    *o = (struct table_oracle){.sim = sim, .schema = schema, .statements = xmalloc(sizeof *o->statements)};
    update_view(o, &sim->db.content.tuples);
}

void oracle_deinit(struct table_oracle *o)
{
    free(o->statements);
}

bool oracle_row_is_certain(const struct table_oracle *o, unsigned row, uint64_t known_us)
{
    const struct oracle_row *r = &o->rows[row];
    return r->copy == COPY_CERTAIN && !o->view.cascaded[row] &&
           (r->changed_us == 0 || r->changed_us < known_us) && !(r->rewound && r->foreign_parts != 0);
}

uint64_t oracle_pending_since_us(const struct table_oracle *o, unsigned row)
{
    for_each_pending (s, o) {
        if (s->sql.row == row && s->sql.verb != SQL_UNKNOWN) {
            return s->logged_us;
        }
    }
    return UINT64_MAX;
}

int oracle_find_pending_insert(const struct table_oracle *o)
{
    for_each_pending (s, o) {
        if (s->sql.verb == SQL_UPSERT && !s->sql.was_live && s->dropped_index == 0) {
            return (int)s->sql.row;
        }
    }
    return -1;
}

void oracle_fail(struct table_oracle *o, unsigned row, const char *format, ...)
{
    struct oracle_row *r = &o->rows[row];
    char text[sizeof o->first_damage];
    size_t len = (size_t)snprintf(text, sizeof text, "%s: ", oracle_key(o, row));
    va_list args;
    va_start(args, format);
    vsnprintf(text + len, sizeof text - len, format, args);
    va_end(args);
    if (!r->rewound) {
        sim_history_fail(&o->sim->history, "%s", text);
        return;
    }
    sim_trace(o->sim, "damage: %s", text);
    if (!r->damaged && o->n_damaged++ == 0) {
        memcpy(o->first_damage, text, sizeof text);
    }
    r->damaged = r->troubled = true;
    await_clean_copy(r);
}

/* ---- Statements ---- */

static int64_t statement_added(const struct table_oracle *o, const struct row_statement *s, unsigned column)
{
    bool adds = fake_table_of(o->schema, s->row)->columns[column].role == ROLE_ADDS;
    return adds && (s->increments >> column & 1) != 0 ? s->values[column] : 0;
}

void oracle_add(struct table_oracle *o, struct logged_statement s)
{
    struct oracle_row *r = &o->rows[s.sql.row];
    if ((o->n & (o->n - 1)) == 0) {
        o->statements = xrealloc(o->statements, (2 * o->n + 1) * sizeof *o->statements);
    }
    s.logged_us = o->sim->clock.now_us;
    o->statements[o->n++] = s;
    r->newest_index = s.index > r->newest_index ? s.index : r->newest_index;
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        r->added += statement_added(o, &s.sql, c);
    }
    if (s.dropped_index == 0) {
        model_apply(&o->view, o->schema, &s.sql);
    }
    note_view(o, s.sql.verb <= SQL_INSERT ? 1U << fake_row_id(s.sql.row) : ALL_IDS);
}

void oracle_doubt(struct table_oracle *o, unsigned row, unsigned parts)
{
    uint64_t index = o->sim->history.groups[oracle_group_of(o, row)].newest + 1;
    uint64_t through = o->sim->db.content.notes.through[row];
    oracle_add(o, (struct logged_statement){.sql = {.verb = SQL_UNKNOWN, .row = row, .parts = parts},
                      .index = index > through ? index : through + 1});
}

void oracle_row_refused(struct table_oracle *o, unsigned row, uint64_t batch)
{
    o->rows[row].refused_index = batch;
    note_view(o, 1U << fake_row_id(row));
}

void oracle_row_dropped(struct table_oracle *o, unsigned row, uint64_t index, const char *reason)
{
    struct oracle_row *r = &o->rows[row];
    const struct fake_tuple before = o->view.rows.all[row];
    bool lacks_row = strcmp(reason, "deleted") == 0 || strcmp(reason, "missing") == 0;
    bool has_last_copy = before.hidden; /* which a new mapping may give up: see state_last_copy.h */
    sim_trace(o->sim, "%s: at %" PRIu64 " recorded in wb.dropped: %s", oracle_key(o, row), index, reason);
    for (struct logged_statement *s = o->statements; s < o->statements + o->n; s++) {
        if (s->sql.row == row && s->index < index && s->dropped_index == 0) {
            has_last_copy =
                has_last_copy || (s->sql.verb == SQL_DELETE_IF_EXPIRED && statement_is_pending(o, s));
            s->dropped_index = index;
            lacks_row =
                lacks_row && (s->sql.verb <= SQL_INSERT || !statement_is_pending(o, s)); /* a delete stays */
        }
    }
    r->dropped_index = index;
    update_view(o, &o->sim->db.content.tuples);
    bool has_cause = r->unmodelled || r->rewound || r->troubled || r->refused_index != 0 ||
                     (r->foreign_parts & PART_LIFE) != 0 || (has_last_copy && strcmp(reason, "mapping") == 0);
    if (!has_cause && fake_tuples_differ(&before, &o->view.rows.all[row]) != 0) {
        oracle_fail(o, row, "its writes are given up as %s, without a cause", reason);
    }
    await_clean_copy(r);
    if (!lacks_row || r->rewound || r->newest_index >= index) { /* the record may have only some of them */
        oracle_doubt(o, row, PART_ALL);
    }
}

/* ---- Other writers, and time travel ---- */

static void note_foreign_change(struct table_oracle *o, unsigned row, unsigned parts)
{
    struct oracle_row *r = &o->rows[row];
    r->changed_us = o->sim->clock.now_us;
    if ((parts & (PART_LIFE | 1U << FAKE_LINK_COLUMN)) != 0) {
        r->linked_us = r->changed_us;
    }
    r->foreign_parts |= (parts & PART_LIFE) != 0 ? PART_ALL : parts;
    if (!o->sim->db.changes.has_triggers && fake_table_of(o->schema, row)->max_age_ms == 0) {
        r->copy = COPY_AWAITS_FLUSH;
    }
    if ((parts & (PART_LIFE | PART_EXPIRY)) == 0) {
        return;
    }
    o->sim->db.content.notes.foreign_lives[row] = r->foreign_life = ++o->lives;
    if (r->newest_index > o->sim->db.content.notes.through[row]) {
        await_clean_copy(r);
    }
    bool expires = false;
    for_each_pending (s, o) {
        expires = expires || (s->sql.row == row && s->sql.verb == SQL_DELETE_IF_EXPIRED);
    }
    /* map-restore.md: the cache may overwrite the row, or insert it from memory. An expiry that is under way
     * goes by the time of its flush. */
    if (r->rewound || (parts == PART_EXPIRY && (expires || !fake_tuple_is_live(&o->view.rows.all[row])))) {
        oracle_doubt(o, row, PART_ALL);
    }
}

void oracle_others_wrote(struct table_oracle *o, const struct fake_rows *before)
{
    const struct fake_rows *rows = &o->sim->db.content.tuples;
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        unsigned parts = fake_tuples_differ(&before->all[row], &rows->all[row]);
        if (parts != 0 && fake_row_is_possible(o->schema, row)) {
            note_foreign_change(o, row, parts);
        }
    }
    update_view(o, rows);
}

/* backup.md: the @group has never reached the database @unseen, so it cannot protect the ids that only this
 * one has issued. */
static void forget_owners_of_unseen_database(
    struct table_oracle *o, uint32_t group, const struct fake_content *unseen)
{
    for (struct logged_statement *s = o->statements; s < o->statements + o->n; s++) {
        if (oracle_group_of(o, s->sql.row) == group &&
            s->owner == unseen->sequence.owners[fake_row_id(s->sql.row)] && s->sent_us >= o->replaced_us) {
            s->owner = 0;
        }
    }
}

void oracle_database_replaced(struct table_oracle *o, const struct fake_content *before)
{
    struct sim *sim = o->sim;
    const struct fake_content *now = &sim->db.content;
    for (uint32_t g = 0; g < SIM_GROUPS_MAX; g++) {
        const struct flush_identity id = {.group = g, .group_count = sim->n_born};
        uint64_t batch = fake_content_describing_fence(now, &id)->last_batch;
        const bool returns = !fake_fence_has(fake_content_describing_fence(before, &id), batch);
        if (returns && !o->has_fence[g]) {
            forget_owners_of_unseen_database(o, g, before);
        }
        o->has_fence[g] = false;
        if (returns && batch > o->returned_batch[g]) {
            o->returned_batch[g] = batch;
            o->has_returned = true;
            sim->result->databases_returned++;
        }
    }
    o->replaced_us = sim->clock.now_us;
    bool has_drop[FAKE_ROWS] = {false};
    o->first_pending = 0;
    for_each_pending (s, o) {
        has_drop[s->sql.row] = has_drop[s->sql.row] || s->dropped_index != 0;
        if (s->sql.verb == SQL_DELETE_IF_EXPIRED && s->sql.was_live &&
            now->notes.foreign_lives[s->sql.row] != o->rows[s->sql.row].foreign_life) {
            /* An expiry that a lost SQL write has prevented is not repeated, nor is its cascade. */
            s->sql = (struct row_statement){.verb = SQL_UNKNOWN, .row = s->sql.row, .parts = PART_ALL};
        }
    }
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        struct oracle_row *r = &o->rows[row];
        if (!fake_row_is_possible(o->schema, row)) {
            continue;
        }
        r->rewound = true;
        if (r->foreign_parts != 0) {
            note_foreign_change(o, row, 0);
        }
        if (has_drop[row] || now->notes.foreign_lives[row] != r->foreign_life) {
            oracle_doubt(o, row, PART_ALL);
        }
    }
    update_view(o, &now->tuples);
}

/* ---- Batches ---- */

/* The parts of @row that may differ from the view. map-restore.md: what is written again is the copy, even if
 * other programs have changed its columns. */
static unsigned parts_without_promise(const struct table_oracle *o, const struct table_view *v, unsigned row)
{
    unsigned counters = fake_table_columns(fake_table_of(o->schema, row), ROLE_ADDS, ROLE_NONNEGATIVE);
    const struct oracle_row *r = &o->rows[row];
    if (r->rewound && v->missed[row] && (r->foreign_parts & PART_LIFE) != 0) {
        return PART_ALL; /* the cache takes a row that others have deleted for a lost one, and inserts it */
    }
    if (r->rewound && v->outlived[row] && v->unknown[row] != 0) {
        return PART_ALL; /* an expiry before a new life is repeated as a plain delete */
    }
    if (o->has_returned) {
        counters = 0; /* a set that was repeated for one database is repeated for the one that returns */
    }
    return v->unknown[row] |
           (r->rewound ? r->foreign_parts & ~((counters & ~v->overwritten[row]) | PART_LIFE) : 0);
}

/* No loss excuses an increment that arrives twice, or an increment that a stranger's row gets. */
static void check_additions(
    struct table_oracle *o, const struct fake_commit *commit, const struct flush_table_row *w)
{
    unsigned row = (unsigned)fake_row_of_key(w->row.key);
    const struct fake_content *content = &o->sim->db.content;
    int64_t sent = 0, pending = 0, own = 0, due = 0;
    bool resets = (w->changed_columns & CHANGED_DELETES) != 0;
    for (unsigned c = 0; c < FAKE_COLUMNS && !o->rows[row].unmodelled; c++) {
        if (fake_table_of(o->schema, row)->columns[c].role != ROLE_ADDS) {
            continue;
        }
        sent += fake_flush_added(w, c);
        /* A rewind may have repeated a set, which the database that has returned knows. */
        resets = resets || (o->has_returned && fake_flush_added(w, c) == 0 &&
                               (w->changed_columns &
                                   map_find_field(w->map, bytes_from_text(fake_field_name(
                                                              fake_table_of(commit->tables->schema, row), c)))
                                       ->bit) != 0);
        bool is_hidden = commit->tables->before->all[row].hidden; /* so increments miss the row */
        for_each_pending (s, o) {
            if (s->sql.row != row || s->index >= commit->batch) {
                continue;
            }
            is_hidden = is_hidden && !s->sql.undeletes;
            int64_t added = statement_added(o, &s->sql, c);
            pending += added;
            own += s->owner == 0 || s->owner == content->sequence.owners[fake_row_id(row)] ? added : 0;
            due += !is_hidden && s->index > o->returned_batch[commit->group] ? added : 0;
            resets = resets || s->sql.verb >= SQL_DELETE || s->dropped_index != 0 ||
                     ((s->sql.parts & ~s->sql.increments) >> c & 1) != 0;
        }
    }
    o->sim->db.content.notes.added[row] += sent;
    /* Joined additions count as lost together if the database that has returned may have the first. */
    const bool may_be_joined = o->has_returned && state_unstored_max() < STATE_UNSTORED_MAX;
    const char *wrong = NULL;
    if (sent > pending) {
        wrong = "an increment arrives twice";
    } else if (sent > own && content->tuples.all[row].exists &&
               content->sequence.owners[fake_row_id(row)] != 0) {
        wrong = "the row gets an increment of a stranger";
    } else if (sent < due && !resets && !may_be_joined && sim_retains_all(o->sim) &&
               o->rows[row].foreign_parts == 0 && !o->rows[row].troubled && !o->rows[row].forgotten &&
               fake_tuple_is_live(&commit->tables->after.all[row])) {
        wrong = "it lacks an increment that was certainly due";
    }
    if (wrong != NULL) {
        sim_history_fail(&o->sim->history, "%s: batch %" PRIu64 " adds %" PRId64 " of %" PRId64 ": %s",
            oracle_key(o, row), commit->batch, sent, pending, wrong);
    }
}

/* Nor does anything excuse increments that bring a soft-deleted row back. */
static void check_undelete(struct table_oracle *o, const struct fake_flush *f, unsigned row)
{
    const struct fake_table *t = fake_table_of(o->schema, row);
    unsigned counters = fake_table_columns(t, ROLE_ADDS, ROLE_NONNEGATIVE), added = 0;
    if (!f->before->all[row].hidden || !fake_tuple_is_live(&f->after.all[row]) || t->expires ||
        fake_table_has_members(t) || o->has_returned || o->rows[row].unmodelled) {
        return;
    }
    for_each_pending (s, o) {
        if (s->sql.row != row || (s->sql.verb == SQL_UNKNOWN && s->sql.increments == 0)) {
            continue;
        }
        if (s->sql.verb > SQL_INSERT || (s->sql.parts & ~(s->sql.increments & counters)) != 0) {
            return;
        }
        added |= s->sql.parts;
    }
    if (added != 0) {
        sim_history_fail(&o->sim->history, "%s: increments undelete it", oracle_key(o, row));
    }
}

static bool row_may_be_torn(const struct table_oracle *o, const struct logged_statement *s, uint32_t group)
{
    const struct oracle_row *r = &o->rows[s->sql.row];
    return r->rewound || r->refused_index >= s->index || r->copy != COPY_CERTAIN || s->dropped_index != 0 ||
           o->sim->history.groups[group].cut_batch > s->index || r->changed_us != 0;
}

/* Check that the batch has all rows of its transactions. @ends is as in fold_pending. */
static void check_transactions(struct table_oracle *o, const struct fake_commit *commit, const uint64_t *ends)
{
    for_each_pending (s, o) {
        const struct logged_statement *next = s + 1;
        if (next == o->statements + o->n || s->call == 0 || next->call != s->call ||
            s->index >= commit->batch || !statement_is_pending(o, next) ||
            row_may_be_torn(o, s, commit->group) || row_may_be_torn(o, next, commit->group) ||
            ends[s->sql.row] == ends[next->sql.row]) {
            continue;
        }
        const struct logged_statement *in = ends[s->sql.row] != UINT64_MAX ? s : next,
                                      *out = in == s ? next : s;
        const struct fake_tuple *stored = o->sim->db.content.tuples.all;
        if (o->rows[out->sql.row].newest_index == out->index &&
            o->rows[in->sql.row].newest_index == in->index && in->sql.increments != 0 &&
            out->sql.increments != 0 &&
            fake_tuples_differ(&stored[out->sql.row], &o->view.rows.all[out->sql.row]) != 0) {
            oracle_fail(o, out->sql.row, "batch %" PRIu64 " lacks it, but has %s of the same transaction",
                commit->batch, oracle_key(o, in->sql.row));
        }
    }
}

/* The batch cascades to @row. No client may have moved it away before another one sent the delete. */
static void check_cascade(struct table_oracle *o, const struct fake_flush *f, unsigned row)
{
    int parent = fake_row_parent(o->schema, row, &f->before->all[row]);
    uint64_t moved_us = UINT64_MAX;
    if (o->rows[row].refused_index != 0 || o->view.unknown[row] != 0 || o->view.cascaded[row]) {
        return;
    }
    for_each_pending (s, o) {
        if (s->sql.row == row && s->sql.verb <= SQL_INSERT && s->dropped_index == 0 &&
            fake_table_of(o->schema, row)->link == LINK_BY_COLUMN &&
            (s->sql.parts >> FAKE_LINK_COLUMN & 1) != 0) {
            moved_us = s->sql.values[FAKE_LINK_COLUMN] != f->before->all[row].cells[FAKE_LINK_COLUMN]
                           ? s->logged_us
                           : UINT64_MAX;
        } else if ((int)s->sql.row == parent && s->sql.verb >= SQL_DELETE) {
            if (moved_us < s->sent_us && o->view.rows.all[row].old && !f->after.all[row].old) {
                oracle_fail(o, row, "the delete of call %u overtakes its move", s->call);
            }
            return;
        }
    }
}

/* The batch cascades to @row, but does not write it. If the delete was sent before the pending statements of
 * @row were logged, the delete may count as the earlier one. */
static bool cascade_may_come_first(const struct table_oracle *o, const struct fake_flush *f, unsigned row)
{
    const int parent = fake_row_parent(o->schema, row, &f->before->all[row]);
    const uint64_t since_us = oracle_pending_since_us(o, row);
    for_each_pending (s, o) {
        if ((int)s->sql.row == parent && s->sql.verb >= SQL_DELETE) {
            return s->sent_us < since_us && since_us <= s->logged_us;
        }
    }
    return false;
}

/* A lost delete counts as one loss, that of the @parent, however many children it would have removed. */
static void blame_lost_delete(struct table_oracle *o, unsigned child, int parent)
{
    if (parent >= 0 && o->rows[parent].rewound && o->rows[child].rewound) {
        oracle_fail(o, (unsigned)parent, "its delete does not reach %s", oracle_key(o, child));
        o->rows[child].damaged = true;
    }
}

/* Has @f inserted the child @row, or moved it to another parent? */
static bool flush_sets_parent(const struct table_oracle *o, const struct fake_flush *f, unsigned row)
{
    const struct fake_tuple *before = &f->before->all[row], *after = &f->after.all[row];
    return !before->exists || (after->exists && fake_row_parent(o->schema, row, after) !=
                                                    fake_row_parent(o->schema, row, before));
}

void oracle_check_commit(struct table_oracle *o, const struct fake_commit *commit)
{
    const struct fake_flush *f = commit->tables;
    struct table_view wanted, got;
    uint64_t ends[FAKE_ROWS];
    memset(ends, 0xff, sizeof ends);
    for (const struct flush_table_row *w = f->writes; w < f->writes + f->n; w++) {
        unsigned row = (unsigned)fake_row_of_key(w->row.key);
        if (!w->map->kind->appended) {
            sim_trace(o->sim, "%s: batch %" PRIu64 " (mask %" PRIx64 ") leaves %s", oracle_key(o, row),
                commit->batch, w->changed_columns, fake_tuple_describe(&f->after.all[row]).chars);
            ends[row] = commit->batch;
            check_additions(o, commit, w);
            check_undelete(o, f, row);
        }
    }
    check_transactions(o, commit, ends);
    bool follows_cascade[FAKE_ROWS] = {false};
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        if (f->cascaded[row]) {
            check_cascade(o, f, row);
            follows_cascade[row] = ends[row] == UINT64_MAX && cascade_may_come_first(o, f, row);
        }
    }
    fold_pending(o, f->before, ends, &wanted);
    bool skips_life[FAKE_ROWS];
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        skips_life[row] = wanted.undeleted[row] && first_life_may_be_skipped(o, f->before, row);
        uint64_t *through = &o->sim->db.content.notes.through[row];
        if (ends[row] != UINT64_MAX && ends[row] > *through) {
            *through = ends[row];
        }
    }
    fold_pending(o, &f->after, ends, &got);
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        unsigned free_parts = parts_without_promise(o, &wanted, row) | got.unknown[row];
        if (!fake_row_is_possible(o->schema, row)) {
            continue;
        }
        if (skips_life[row]) {
            const struct fake_table *t = fake_table_of(o->schema, row);
            free_parts |= fake_table_computed(t) | fake_table_columns(t, ROLE_ONCE, ROLE_ONCE);
        }
        if (o->rows[row].rewound && (o->rows[row].foreign_parts & PART_LIFE) != 0 &&
            !wanted.rows.all[row].exists && got.rows.all[row].hidden) {
            free_parts = PART_ALL; /* map-restore.md: a missing row is inserted before its soft delete */
        }
        const bool is_linked_by_sql = (o->rows[row].foreign_parts >> FAKE_LINK_COLUMN & 1) != 0;
        if (is_linked_by_sql && o->rows[row].rewound && got.cascaded[row] && !wanted.cascaded[row] &&
            flush_sets_parent(o, f, row)) {
            free_parts = PART_ALL; /* it is written from memory, with the parent that SQL had given it */
        }
        /* flush.md, "When the wait ends early": the delete overtakes a write that knows of no parent. */
        if (is_linked_by_sql && o->sim->has_skipped_waits && f->cascaded[row] && ends[row] == UINT64_MAX &&
            got.rows.all[row].exists && fake_row_parent(o->schema, row, &got.rows.all[row]) < 0) {
            free_parts = PART_ALL;
        }
        /* A command is no move if the row has got its parent only later. */
        if (follows_cascade[row] &&
            (!wanted.rows.all[row].exists || o->rows[row].linked_us > oracle_pending_since_us(o, row))) {
            free_parts = PART_ALL; /* its own batch, which may insert it again, is judged later */
        }
        if (f->cascaded[row] && o->rows[row].refused_index > o->sim->db.content.notes.through[row]) {
            free_parts = PART_ALL; /* PostgreSQL has not accepted the write that moves it away */
        }
        if ((fake_tuples_differ(&wanted.rows.all[row], &got.rows.all[row]) & ~free_parts) != 0) {
            if (wanted.cascaded[row] && !f->cascaded[row] && !got.cascaded[row]) {
                blame_lost_delete(o, row, fake_row_parent(o->schema, row, &f->before->all[row]));
            }
            oracle_fail(o, row, "batch %" PRIu64 " makes %s of %s, but single statements make %s",
                commit->batch, fake_tuple_describe(&got.rows.all[row]).chars,
                fake_tuple_describe(&f->before->all[row]).chars,
                fake_tuple_describe(&wanted.rows.all[row]).chars);
        }
        if (ends[row] != UINT64_MAX) {
            o->sim->result->rows_judged += free_parts != PART_ALL;
            o->sim->result->rows_unjudged += free_parts == PART_ALL;
            o->sim->result->rows_rewound += free_parts != PART_ALL && o->rows[row].rewound;
        }
        if (ends[row] != UINT64_MAX && o->rows[row].copy == COPY_AWAITS_FLUSH &&
            (f->after.all[row].exists || !fake_table_of(o->schema, row)->hides)) {
            o->rows[row].copy = COPY_AWAITS_CLEAN;
        }
        if (f->cascaded[row]) {
            sim_trace(o->sim, "%s: a cascade changes it", oracle_key(o, row));
            o->sim->result->rows_cascaded++;
            note_foreign_change(o, row, PART_LIFE);
        }
    }
    got.rows = f->after;
    for (struct fake_tuple *tuple = got.rows.all; tuple < got.rows.all + FAKE_ROWS; tuple++) {
        tuple->old = tuple->exists; /* as the COMMIT leaves it */
    }
    update_view(o, &got.rows);
}

/* ---- What the state says ---- */

/* The cache has nothing to flush for @row, so its pending statements must have no effect. */
static void retire_statements(struct table_oracle *o, unsigned row, uint64_t index)
{
    struct fake_content *content = &o->sim->db.content;
    struct table_view before, after;
    fold_pending(o, &content->tuples, NULL, &before);
    content->notes.through[row] = index;
    fold_pending(o, &content->tuples, NULL, &after);
    /* An operator or a doubt may end an expiry without a record. The row then expires again. */
    uint64_t expires_ms = after.rows.all[row].expires_ms;
    if (expires_ms != 0 && expires_ms <= o->sim->history.groups[oracle_group_of(o, row)].stamp_ms &&
        !fake_tuple_is_live(&before.rows.all[row]) &&
        (o->rows[row].refused_index != 0 || o->rows[row].rewound)) {
        await_clean_copy(&o->rows[row]);
    } else if ((fake_tuples_differ(&before.rows.all[row], &after.rows.all[row]) &
                   ~parts_without_promise(o, &before, row)) != 0) {
        oracle_fail(o, row, "it counts as flushed at %" PRIu64 " and is %s, but single statements make %s",
            index, fake_tuple_describe(&after.rows.all[row]).chars,
            fake_tuple_describe(&before.rows.all[row]).chars);
    }
    for (unsigned child = 0; child < FAKE_ROWS; child++) {
        if (before.cascaded[child] != after.cascaded[child] && fake_row_is_possible(o->schema, child)) {
            await_clean_copy(&o->rows[child]);
            o->rows[child].troubled = true;
        }
    }
    update_view(o, &content->tuples);
}

static bool some_parent_is_rewound(const struct table_oracle *o)
{
    for (unsigned id = 0; id < FAKE_IDS; id++) {
        if (o->rows[fake_row_of(id, 0, 0)].rewound) {
            return true;
        }
    }
    return false;
}

void oracle_check_state(struct table_oracle *o, uint32_t group, const struct state *state)
{
    struct fake_content *content = &o->sim->db.content;
    bool knows_database = o->has_fence[group] &&
                          content->fences[group].last_batch == state->flush.last_batch &&
                          maps_generation(state->maps) == o->schema->generation;
    for (unsigned row = 0; row < FAKE_ROWS; row++) {
        struct oracle_row *r = &o->rows[row];
        bool has_pending = r->newest_index > content->notes.through[row];
        if ((!has_pending && !r->rewound) || oracle_group_of(o, row) != group ||
            !state_owns_key(state, fake_row_owner_key(row))) {
            continue;
        }
        const struct state_entry *e = state_find(state, fake_row_key(o->schema, row));
        if (e != NULL && state_entry_quarantine(e) != NULL) {
            r->refused_index = state->applied_index;
        }
        if (!knows_database || (e != NULL && state_entry_dirty(e)) ||
            r->newest_index > state->applied_index) {
            continue;
        }
        if (has_pending) {
            retire_statements(o, row, state->applied_index);
        }
        if (r->rewound && (fake_table_of(o->schema, row)->link == LINK_NONE || !some_parent_is_rewound(o))) {
            r->rewound = false;
            r->restored_us = o->sim->clock.now_us;
            r->foreign_life = content->notes.foreign_lives[row];
            await_clean_copy(r);
            note_view(o, ALL_IDS);
        }
    }
}
