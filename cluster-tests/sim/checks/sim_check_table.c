/* Checks the mapped table against the clients' commands, without the product's masks of columns.
 *
 * The table remembers the last batch that had each row, and takes that along when it goes back in time. The
 * commands between that batch and the next say what the next may change, and what it must. */
#include <inttypes.h>

#include "cluster-tests/sim/workloads/sim_table.h"
#include "node/state/state_split.h"
#include "proto/base/alloc.h"
#include "proto/pb.h"

static uint64_t later_of(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

void sim_table_trace_row(struct sim_table *t, const char *what, unsigned id, const struct fake_user *user)
{
    const struct fake_text *c = user->columns;
    if (!user->exists) {
        sim_trace(t->sim, "user:%u: %s no row", id, what);
        return;
    }
    sim_trace(t->sim, "user:%u: %s name=%s city=%s visits=%s price=%s note=%s extra=%s born=%s expires=%s",
        id, what, c[0].chars, c[1].chars, c[2].chars, c[3].chars, c[4].chars, c[5].chars, c[6].chars,
        c[7].chars);
}

/* Does only the cache change this column? */
static bool column_is_private(unsigned id, unsigned column)
{
    return row_kind_of(id) != ROW_SHARED &&
           (column == COLUMN_VISITS || column == COLUMN_PRICE || column == COLUMN_EXPIRES);
}

/* ---- What commands have asked for ---- */

static const struct row_wish *wish_at(const struct sim_row *row, uint64_t index)
{
    size_t i = row->n - 1;
    while (row->wishes[i].index > index) {
        i--;
    }
    return &row->wishes[i];
}

static struct row_wish *wish_add(struct sim_row *row, uint64_t index)
{
    if ((row->n & (row->n - 1)) == 0) {
        row->wishes = xrealloc(row->wishes, 2 * row->n * sizeof *row->wishes);
    }
    struct row_wish *w = &row->wishes[row->n++];
    *w = w[-1];
    w->index = index;
    return w;
}

static void wish_clear_columns(struct row_wish *w, unsigned unmapped)
{
    for (unsigned c = 0; c < COLUMNS; c++) {
        if (c != COLUMN_BORN) {
            w->texts[c] = (struct fake_text){""};
            w->named[c] = w->index;
            w->owed[c] = (unmapped >> c & 1) != 0 ? 0 : w->index;
        }
    }
}

static bool wish_is_met(const struct row_wish *w, const struct fake_user *user, unsigned column)
{
    return fake_text_equal(
        fake_column_convert(column, w->texts[column]), fake_column_convert(column, user->columns[column]));
}

/* A private column in which what @c saw is not what @w says. COLUMNS: there is none. */
static unsigned find_wrong_column(
    const struct sim_row *row, const struct row_wish *w, const struct row_command *c)
{
    unsigned column = 0;
    while (column < COLUMNS && (!column_is_private(c->id, column) || w->owed[column] <= row->excused ||
                                   wish_is_met(w, &c->saw, column))) {
        column++;
    }
    return column;
}

static bool deletes_are_kept(const struct sim_table *t, const struct sim_row *row)
{
    return t->sim->levels[row->group] >= LEVEL_REMAKES;
}

static void add_command(struct sim_table *t, uint64_t index, const struct row_command *c)
{
    static const char *const acts[] = {"read", "set", "unset", "increment", "expire", "replace", "delete"};
    struct sim_row *row = &t->rows[c->id];
    struct row_wish *w = wish_add(row, index);
    bool whole = c->act == ROW_REPLACE || c->deleted;
    unsigned wrong = whole ? COLUMNS : find_wrong_column(row, w, c);
    sim_trace(t->sim, "user:%u: at %" PRIu64 " %s, columns %#x%s", c->id, index, acts[c->act], c->columns,
        c->saw.exists ? "" : ", without a copy");
    t->sim->result->row_commands++;
    if (wrong != COLUMNS) {
        sim_history_fail(&t->sim->history, "user:%u: the command at %" PRIu64 " finds %s '%s', not '%s'",
            c->id, index, fake_column_name(wrong), c->saw.columns[wrong].chars, w->texts[wrong].chars);
    }
    if (whole) {
        wish_clear_columns(w, c->unmapped);
    }
    for (unsigned column = 0; column < COLUMNS && !c->deleted; column++) {
        if (((c->columns & ~c->unmapped) >> column & 1) != 0) {
            w->texts[column] = c->act == ROW_INCREMENT
                                   ? fake_text_of(fake_text_number(c->saw.columns[column]) + 1)
                                   : c->texts[column];
            w->named[column] = w->owed[column] = index;
        }
    }
    w->expiry_set = whole || c->act == ROW_EXPIRE ? index : w->expiry_set;
    w->gone = c->deleted;
    if (t->sim->levels[row->group] < LEVEL_TIES_ACROSS_SLOTS) {
        row->loosely_tied = index;
    }
    if (c->deleted) {
        row->still_new = 0; /* a delete is meant for the table's row */
        w->deleted = index;
        w->ended = deletes_are_kept(t, row) ? index : 0;
    } else if (whole || !c->saw.exists) {
        w->made = index;
    }
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        w->tied[id] = id != c->id && (c->partners >> id & 1) != 0 ? index : w->tied[id];
    }
}

/* A copy expires even if the command that set its expiry was lost. Its row then stays. */
static void excuse_expiries(struct sim_row *row)
{
    for (const struct row_wish *w = wish_at(row, row->excused); w < row->wishes + row->n; w++) {
        if (w->gone && w->expired == w->index && row->excused != 0 && w->expiry_set <= row->excused) {
            row->excused = later_of(row->excused, w->index);
        }
    }
}

static void add_expiry(struct sim_table *t, unsigned id, uint64_t index, uint64_t stamp_ms)
{
    struct row_wish *w = wish_add(&t->rows[id], index);
    uint64_t expires_ms = fake_text_number(w->texts[COLUMN_EXPIRES]);
    if (column_is_private(id, COLUMN_EXPIRES) && w->owed[COLUMN_EXPIRES] > t->rows[id].excused &&
        (expires_ms == 0 || expires_ms > stamp_ms)) {
        sim_history_fail(&t->sim->history, "user:%u expires at %" PRIu64 ", before its time", id, index);
    }
    struct sim_row *row = &t->rows[id];
    uint64_t stored_in = t->sim->db.content.table.batches[id];
    if (row->created > later_of(w->deleted, stored_in) || row->still_new > stored_in) {
        row->excused = index; /* the value was never the table's row, so that row must stay */
        row->still_new = row->in_batch ? index : 0;
    }
    /* An expiry that the row has not got yet is as good as a delete. */
    w->deleted = later_of(w->deleted, w->expiry_set);
    w->deleted = later_of(w->deleted, w->expired); /* a key that is made again sets its expiry, to none */
    wish_clear_columns(w, 1U << COLUMN_EXTRA);
    w->expired = index;
    if (deletes_are_kept(t, &t->rows[id])) {
        w->ended = later_of(w->ended, w->expiry_set);
        w->ended_by_expiry = index;
    }
    w->gone = true;
    excuse_expiries(&t->rows[id]);
    t->sim->result->rows_expired++;
}

/* The leader says that the row is gone: changes of it that were not flushed have no effect. */
static void add_disappearance(struct sim_table *t, unsigned id, uint64_t index)
{
    struct sim_row *row = &t->rows[id];
    if (wish_at(row, index)->gone) {
        return; /* it confirms a delete after a change of the mapping */
    }
    if (row_kind_of(id) != ROW_SHARED) {
        sim_history_fail(
            &t->sim->history, "user:%u is gone at %" PRIu64 ", but nobody deleted it", id, index);
    }
    struct row_wish *w = wish_add(row, index);
    for (unsigned c = 0; c < COLUMNS; c++) {
        w->owed[c] = 0;
        w->named[c] = 0;
    }
    row->excused = index;
}

/* Of a write's mask, this uses only the reason that the leader gives for a write of its own. */
void sim_table_check_writes(struct sim_table *t, uint64_t index, const Wblog__Entry *entry,
    const struct row_command *commands, size_t n)
{
    size_t next = 0;
    for (size_t i = 0; i < entry->writes->n_writes; i++) {
        const Wblog__Write *w = entry->writes->writes[i];
        int id = fake_user_id(pb_bytes(w->key));
        for (; next < n && commands[next].position <= i; next++) {
            add_command(t, index, &commands[next]);
        }
        if (id >= 0 && w->changed_columns == CHANGED_NEW) {
            t->rows[id].created = index;
        }
        if (id >= 0 && w->has_value && (w->changed_columns & CHANGED_EXPIRED) != 0) {
            sim_trace(t->sim, "user:%d: at %" PRIu64 " written without a look at its expiry", id, index);
            struct row_wish *wish = wish_add(&t->rows[id], index);
            wish->blind = index;
            wish->blind_ms = entry->stamp_ms;
        }
        if (id < 0 || (w->changed_columns != 0 && w->changed_columns != CHANGED_EXPIRED)) {
            continue;
        }
        bool has_value = w->has_value || w->has_change; /* a change: the key is not mapped now */
        sim_trace(t->sim, "user:%d: at %" PRIu64 " %s", id, index,
            has_value                 ? "merged"
            : w->changed_columns != 0 ? "expired"
                                      : "disappeared");
        if (has_value) {
            t->sim->result->rows_merged++;
        } else if (w->changed_columns == CHANGED_EXPIRED) {
            add_expiry(t, (unsigned)id, index, entry->stamp_ms);
        } else {
            add_disappearance(t, (unsigned)id, index);
        }
    }
    for (; next < n; next++) {
        add_command(t, index, &commands[next]);
    }
}

void sim_table_check_read(struct sim_table *t, const struct row_command *read, uint64_t acknowledged)
{
    struct sim_row *row = &t->rows[read->id];
    for (const struct row_wish *w = wish_at(row, acknowledged); w < row->wishes + row->n; w++) {
        if (find_wrong_column(row, w, read) == COLUMNS) {
            row->acknowledged = later_of(row->acknowledged, w->index);
            t->sim->result->row_reads++;
            return;
        }
    }
    sim_table_trace_row(t, "a read returns", read->id, &read->saw);
    sim_history_fail(&t->sim->history, "user:%u: a read returns what it has not been since %" PRIu64,
        read->id, acknowledged);
}

/* ---- What the state says ---- */

void sim_table_check_copy(struct sim_table *t, unsigned id, const struct fake_user *copy)
{
    const struct fake_table *table = &t->sim->db.content.table;
    t->sim->result->copies_compared++;
    if (!fake_table_has(table, id, copy)) {
        sim_table_trace_row(t, "the cache has", id, copy);
        sim_table_trace_row(t, "the database has", id, &table->users[id]);
        sim_history_fail(&t->sim->history, "user:%u: the copy differs from the row", id);
    }
}

void sim_table_excuse_losses(struct sim_table *t, uint32_t group)
{
    for (struct sim_row *row = t->rows; row < t->rows + FAKE_USERS; row++) {
        if (row->group == group) {
            row->excused =
                later_of(later_of(row->excused, row->superseded), t->lossy[group] ? row->unretained : 0);
            excuse_expiries(row);
        }
    }
}

static void check_flushed(struct sim_table *t, unsigned id, uint64_t flushed_index)
{
    const struct sim_row *row = &t->rows[id];
    const struct row_wish *w = wish_at(row, flushed_index);
    for (unsigned c = 0; c < COLUMNS; c++) {
        if (w->owed[c] > later_of(row->excused, t->sim->db.content.table.batches[id])) {
            sim_history_fail(&t->sim->history,
                "user:%u: all up to %" PRIu64
                " is said to be flushed, but no batch had the command at %" PRIu64,
                id, flushed_index, w->owed[c]);
        }
    }
}

void sim_table_check_state(
    struct sim_table *t, uint32_t group, const Wblog__Entry *entry, const struct state *state)
{
    uint64_t index = state->applied_index;
    if (entry->command_case == WBLOG__ENTRY__COMMAND_REWIND) {
        t->rewound[group] = index;
        t->lossy[group] = t->lossy[group] || state->lost.rows > 0;
        t->doubtful[group] = t->doubtful[group] || (state->lost.causes & LOSS_RETURNED) != 0;
        sim_table_excuse_losses(t, group);
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_MAPS) {
        sim_trace(
            t->sim, "group %u: at %" PRIu64 " MAPS %" PRIu64, group, index, maps_generation(state->maps));
    }
    for (size_t i = 0; entry->command_case == WBLOG__ENTRY__COMMAND_RELOAD && i < entry->reload->n_rows;
        i++) {
        sim_trace(t->sim, "user:%d: at %" PRIu64 " reloaded",
            fake_user_id(pb_bytes(entry->reload->rows[i]->key)), index);
        t->sim->result->rows_reloaded++;
    }
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        struct sim_row *row = &t->rows[id];
        if (row->group != group || !state_owns_key(state, fake_user_key(id))) {
            continue; /* the entry may be the Split that gives the row away */
        }
        const struct state_entry *e = state_find(state, fake_user_key(id));
        bool was_in_quarantine = row->in_quarantine;
        row->in_quarantine = e != NULL && state_entry_quarantine(e) != NULL;
        row->in_batch = e != NULL && state_entry_batch(e) != NULL;
        row->quarantined = was_in_quarantine || row->in_quarantine ? index : row->quarantined;
        row->set_aside = e != NULL && state_entry_aside(e) != NULL ? index : row->set_aside;
        row->unretained = e == NULL || state_entry_flushed(e) == NULL ? index : row->unretained;
        if (row->in_quarantine && !was_in_quarantine) {
            sim_trace(t->sim, "user:%u: at %" PRIu64 " in quarantine, %s", id, index,
                state_entry_quarantine(e)->sqlstate);
            t->sim->result->rows_refused++;
        }
        if (was_in_quarantine && e == NULL && entry->command_case == WBLOG__ENTRY__COMMAND_QUARANTINE_DROP) {
            sim_trace(t->sim, "user:%u: at %" PRIu64 " dropped", id, index);
            row->excused = index;
        }
        if (!row->in_quarantine &&
            fake_fence_has(&t->sim->db.content.fences[group], state->flush.last_batch)) {
            check_flushed(t, id, state_flushed_index(state));
        }
    }
}

/* ---- What a batch does ---- */

struct row_commit {
    unsigned id;
    const struct fake_user *before, *after;
    const struct row_wish *wish;
    bool rewound;       /* since the last batch that had the row */
    bool remade;        /* the key was deleted since that batch, and the row may be inserted again */
    uint64_t may, must; /* commands behind these log indexes may take effect, and must */
    uint64_t created, superseded; /* see struct sim_row */
    bool may_stay; /* the row, although the key was deleted: see is_foreign_row, and backup.md */
    uint64_t batch, stamp_ms;
};

/* Had @user expired when the last blind write of @w came, if that is behind the index @after? */
static bool expired_before_blind_write(const struct row_wish *w, const struct fake_user *user, uint64_t after)
{
    uint64_t expires_ms = fake_text_number(user->columns[COLUMN_EXPIRES]);
    return w->blind > after && expires_ms != 0 && expires_ms <= w->blind_ms;
}

static const char *judge_existence(const struct row_commit *r)
{
    const struct row_wish *w = r->wish;
    uint64_t expires_ms = fake_text_number(r->before->columns[COLUMN_EXPIRES]);
    bool expired = w->expired > r->may && expires_ms != 0 && expires_ms <= r->stamp_ms;
    if (r->after->exists && !r->before->exists && !r->rewound && (w->gone || w->made <= r->may)) {
        return "inserts it, but no command made it";
    }
    if (r->before->exists && !r->after->exists && !(w->gone && (w->deleted > r->may || expired))) {
        return "deletes it without a reason";
    }
    if (r->after->exists && w->gone && w->deleted > r->must) {
        return "does not delete it";
    }
    bool ends = w->ended > r->must || (w->ended_by_expiry > later_of(r->must, r->superseded) && expired) ||
                (!r->rewound && expired_before_blind_write(w, r->before, r->must));
    if (r->after->exists && r->after->inserted_in != r->batch && ends && !r->may_stay) {
        return "keeps the row that the key had before its delete";
    }
    if (!r->after->exists && !w->gone && row_kind_of(r->id) != ROW_SHARED) {
        return "has a write of it, which reaches no row"; /* no loss of earlier commands excuses that */
    }
    if (r->before->exists && r->created > r->must && w->deleted < r->created && w->expired < r->created) {
        return "replaces it by a key that was taken for new";
    }
    return !r->after->exists && !w->gone && w->made > r->must ? "does not insert it" : NULL;
}

static const char *judge_column(const struct row_commit *r, unsigned c)
{
    const struct row_wish *w = r->wish;
    if (r->before->exists && !r->remade && w->named[c] <= r->may &&
        !fake_text_equal(r->before->columns[c], r->after->columns[c])) {
        return "changes a column that no command has named";
    }
    /* What is written again is the copy, which may have got a newer text from another program. */
    bool certain = !r->rewound || column_is_private(r->id, c);
    return certain && !w->gone && w->owed[c] > r->must && !wish_is_met(w, r->after, c)
               ? "does not store what a command has written"
               : NULL;
}

static void check_partners(struct sim_table *t, const struct fake_commit *commit, const struct row_commit *r)
{
    uint64_t torn = later_of(t->rewound[commit->group], t->sim->history.groups[commit->group].cut_batch);
    torn = later_of(torn, later_of(r->must, t->rows[r->id].quarantined));
    for (unsigned id = 0; id < FAKE_USERS; id++) {
        uint64_t tied = r->wish->tied[id];
        if (tied <= later_of(torn, later_of(t->rows[id].quarantined, t->rows[id].excused))) {
            continue;
        }
        bool was_aside = tied <= later_of(t->rows[id].set_aside, t->rows[r->id].set_aside);
        if (was_aside && tied <= t->rows[id].loosely_tied) {
            continue;
        }
        t->sim->result->rows_tied++;
        if (commit->table->batches[id] < tied) {
            sim_history_fail(&t->sim->history,
                "user:%u: batch %" PRIu64 " lacks user:%u of the transaction at %" PRIu64, r->id,
                commit->batch, id, tied);
        }
    }
}

static bool may_be_remade(const struct sim_table *t, uint32_t group, unsigned id, const struct row_wish *w)
{
    const struct fake_table *table = &t->sim->db.content.table;
    uint64_t batch = table->batches[id];
    bool rewound = t->rewound[group] > batch;
    if (rewound && t->doubtful[group] && later_of(w->ended, w->ended_by_expiry) != 0) {
        return true; /* the delete is repeated, and counted as lost: see backup.md */
    }
    if (expired_before_blind_write(w, &table->users[id], batch)) {
        return true;
    }
    return (rewound || later_of(w->ended, w->ended_by_expiry) > batch) &&
           later_of(w->deleted, w->expired) > batch;
}

/* May the database have a row that the key did not have before its delete? Another program has inserted one
 * since, or the key was created without a row, and this database has no batch that inserted it. */
static bool is_foreign_row(const struct sim_table *t, unsigned id, const struct row_wish *w)
{
    const struct sim_row *row = &t->rows[id];
    return row->superseded >= later_of(w->ended, w->ended_by_expiry) ||
           row->created > t->sim->db.content.table.batches[id];
}

static void check_row_commit(struct sim_table *t, const struct fake_commit *commit, unsigned id)
{
    struct sim_history *h = &t->sim->history;
    const struct fake_table *before = &t->sim->db.content.table;
    bool rewound = t->rewound[commit->group] > before->batches[id];
    const struct row_wish *wish = wish_at(&t->rows[id], commit->batch);
    const struct row_commit r = {.id = id,
        .before = &before->users[id],
        .after = &commit->table->users[id],
        .wish = wish,
        .rewound = rewound,
        .remade = may_be_remade(t, commit->group, id, wish),
        .may_stay = rewound && (t->doubtful[commit->group] || is_foreign_row(t, id, wish)),
        .may = rewound ? 0 : before->batches[id],
        .must = later_of(before->batches[id], t->rows[id].excused),
        .created = rewound ? 0 : t->rows[id].created,
        .superseded = t->rows[id].superseded,
        .batch = commit->batch,
        .stamp_ms = h->groups[commit->group].stamp_ms};
    sim_table_trace_row(t, "the batch leaves", id, r.after);
    const char *wrong = judge_existence(&r);
    if (wrong != NULL) {
        sim_history_fail(h, "user:%u: batch %" PRIu64 " %s", id, commit->batch, wrong);
    }
    for (unsigned c = 0; c < COLUMNS && r.after->exists; c++) {
        wrong = judge_column(&r, c);
        if (wrong != NULL) {
            sim_history_fail(h, "user:%u: batch %" PRIu64 " %s: %s was '%s', and is '%s'", id, commit->batch,
                wrong, fake_column_name(c), r.before->columns[c].chars, r.after->columns[c].chars);
        }
    }
    check_partners(t, commit, &r);
    t->rows[id].changed_by_others = false;
    t->sim->result->rows_rewound += rewound;
    if (!rewound && r.before->exists && r.after->inserted_in == commit->batch) {
        t->sim->result->rows_replaced++;
    }
}

void sim_table_check_commit(struct sim *sim, const struct fake_commit *commit)
{
    for (unsigned id = 0; sim->table != NULL && id < FAKE_USERS; id++) {
        if (commit->table->batches[id] != sim->db.content.table.batches[id]) {
            check_row_commit(sim->table, commit, id);
        }
    }
}
