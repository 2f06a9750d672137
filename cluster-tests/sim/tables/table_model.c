#include "cluster-tests/sim/tables/table_model.h"

#include <inttypes.h>
#include <string.h>

#include "proto/base/check.h"

/* ---- Statements ---- */

static bool value_wins(enum fake_role role, int64_t value, int64_t old)
{
    return old == FAKE_NULL || (role == ROLE_HIGHEST ? value >= old : value <= old);
}

/* The column @c after @s. @is_new: the row is inserted or undeleted, and @old has the defaults. */
static int64_t statement_cell(const struct fake_table *t, const struct row_statement *s, unsigned c,
    const struct fake_tuple *old, bool is_new)
{
    enum fake_role role = t->columns[c].role;
    int64_t value = s->values[c];
    if (role == ROLE_ONCE && old->exists) {
        return old->cells[c];
    }
    if (value == FAKE_NULL) {
        return t->columns[c].not_null || (s->is_whole && !old->exists) ? fake_table_initial(t, c) : FAKE_NULL;
    }
    if ((s->increments >> c & 1) != 0) {
        value += old->cells[c] != FAKE_NULL ? old->cells[c] : 0;
        return role == ROLE_NONNEGATIVE && value < 0 ? 0 : value;
    }
    if (role < ROLE_HIGHEST || is_new) {
        return value;
    }
    unsigned lead =
        role == ROLE_FOLLOWS ? (unsigned)__builtin_ctz(fake_table_columns(t, ROLE_HIGHEST, ROLE_LOWEST)) : c;
    return value_wins(t->columns[lead].role, s->values[lead], old->cells[lead]) ? value : old->cells[c];
}

static bool statement_finds_row(const struct row_statement *s, const struct fake_tuple *tuple)
{
    return fake_tuple_is_live(tuple) || (s->verb != SQL_UPDATE && (!tuple->hidden || s->undeletes));
}

static void statement_write(
    const struct fake_table *t, const struct row_statement *s, struct fake_tuple *tuple)
{
    bool is_new = !fake_tuple_is_live(tuple);
    for (unsigned c = 0; c < FAKE_COLUMNS && is_new; c++) {
        const struct fake_column *column = &t->columns[c];
        if (!tuple->exists || (column->role >= ROLE_FIELDS && column->role != ROLE_ONCE)) {
            bool stays_null = tuple->exists && column->computed && !column->not_null;
            tuple->cells[c] = stays_null ? FAKE_NULL : fake_table_initial(t, c);
        }
    }
    const struct fake_tuple old = *tuple;
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        if ((s->parts >> c & 1) != 0) {
            tuple->cells[c] = statement_cell(t, s, c, &old, is_new);
        }
    }
    if (is_new || (s->parts & PART_EXPIRY) != 0) {
        tuple->expires_ms = s->time_ms;
    }
    tuple->exists = true;
    tuple->hidden = false;
}

/* What @s makes of its row's @tuple, without regard to other rows. */
static struct fake_tuple statement_result(
    const struct fake_table *t, const struct row_statement *s, struct fake_tuple tuple)
{
    bool has_expired = tuple.expires_ms != 0 && tuple.expires_ms <= s->time_ms;
    if (s->verb == SQL_DELETE || (s->verb == SQL_DELETE_IF_EXPIRED && has_expired)) {
        tuple.hidden = true;
        return tuple.exists && t->hides ? tuple : (struct fake_tuple){0};
    }
    if (s->verb <= SQL_INSERT && statement_finds_row(s, &tuple)) {
        statement_write(t, s, &tuple);
    }
    return tuple;
}

bool model_statement_has_effect(
    const struct fake_schema *schema, const struct row_statement *s, const struct fake_tuple *tuple)
{
    struct fake_tuple after = statement_result(fake_table_of(schema, s->row), s, *tuple);
    return fake_tuples_differ(tuple, &after) != 0;
}

/* ---- Statements, and the exceptions of promises.md ---- */

/* Nobody knows whether @row is deleted, nor therefore what becomes of its children. */
static void view_doubt_row(struct table_view *v, const struct fake_schema *schema, unsigned row)
{
    v->unknown[row] = PART_ALL;
    for (unsigned child = 0; child < FAKE_ROWS && fake_row_table(row) == 0; child++) {
        if (fake_row_parent(schema, child, &v->rows.all[child]) == (int)row) {
            v->unknown[child] = PART_ALL;
        }
    }
}

/* Does the result of the write @s depend on the time of the flush, or on what the cache knew of the row? */
static bool write_has_no_promise(
    const struct table_view *v, const struct fake_table *t, const struct row_statement *s)
{
    const struct fake_tuple *tuple = &v->rows.all[s->row];
    bool may_have_lapsed = tuple->hidden && tuple->expires_ms != 0; /* by the database's clock */
    bool has_null_value =
        fake_tuple_is_live(tuple) && fake_table_has_value(t) && tuple->cells[FAKE_VALUE_COLUMN] == FAKE_NULL;
    /* The flush joins the writes to a row that SQL has deleted with those that insert it again. */
    bool joins_missed = v->missed[s->row] && statement_finds_row(s, tuple);
    bool may_insert_child =
        (fake_table_has_members(t) || t->link != LINK_NONE) && s->was_live && !fake_tuple_is_live(tuple);
    return may_insert_child || may_have_lapsed || has_null_value || joins_missed || v->cascaded[s->row];
}

/* other-writers.md: @s inserts its row, but its command has met a row that SQL has deleted since. */
static unsigned columns_of_outdated_copy(const struct fake_table *t, const struct row_statement *s)
{
    unsigned columns = fake_table_columns(t, ROLE_ONCE, ROLE_ONCE);
    const unsigned unnamed_bounds = fake_table_columns(t, ROLE_HIGHEST, ROLE_LOWEST) & ~s->parts;
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        if ((unnamed_bounds >> c & 1) != 0 && t->columns[c].initial != FAKE_NULL) {
            columns |= 1U << c | fake_table_columns(t, ROLE_FOLLOWS, ROLE_FOLLOWS);
        }
    }
    return columns;
}

static void view_write(struct table_view *v, const struct fake_schema *schema, const struct row_statement *s)
{
    const struct fake_table *t = fake_table_of(schema, s->row);
    struct fake_tuple *tuple = &v->rows.all[s->row];
    if (write_has_no_promise(v, t, s)) {
        view_doubt_row(v, schema, s->row);
    }
    /* The writes before an expiry may count as earlier than SQL's delete. Then they leave no row behind. */
    const bool may_be_free = v->outlived[s->row] && v->reinserted[s->row];
    if (s->verb == SQL_INSERT && fake_tuple_is_visible(t, tuple) && !may_be_free) {
        v->taken[s->row] = v->violates[s->row] = true;
        return;
    }
    if (!statement_finds_row(s, tuple)) {
        v->missed[s->row] = v->missed[s->row] || !s->finds_no_row;
        return;
    }
    if (v->outlived[s->row] && !s->was_live) { /* map-times.md: the new life overwrites the row */
        v->unknown[s->row] |= PART_COLUMNS | PART_EXPIRY;
    }
    if ((s->was_live || s->finds_no_row) && !tuple->exists) {
        v->unknown[s->row] |= (uint8_t)columns_of_outdated_copy(t, s);
    }
    if (!tuple->exists) {
        v->reinserted[s->row] = s->was_live;
    }
    v->overwritten[s->row] |= (uint8_t)(s->was_live ? s->parts & ~s->increments : PART_ALL);
    v->undeleted[s->row] = v->undeleted[s->row] || tuple->hidden;
    statement_write(t, s, tuple);
    int parent = fake_row_parent(schema, s->row, tuple);
    if (fake_rows_check(&v->rows, schema, s->row, tuple).sqlstate != NULL) {
        v->violates[s->row] = true;
    }
    if (parent >= 0 && (!v->rows.all[parent].exists || v->unknown[parent] == PART_ALL)) {
        v->unknown[s->row] = PART_ALL; /* an orphan may reach the parent's last life, or any later one */
    }
}

static void view_delete(struct table_view *v, const struct fake_schema *schema, const struct row_statement *s)
{
    struct fake_tuple *tuple = &v->rows.all[s->row];
    struct fake_tuple after = statement_result(fake_table_of(schema, s->row), s, *tuple);
    bool may_expire_later = s->was_live && fake_tuple_is_live(&after); /* SQL has extended its time */
    /* Had the expiry been flushed before SQL hid the row, an addition would bring the row back. */
    bool may_lapse = s->verb == SQL_DELETE_IF_EXPIRED && tuple->hidden && v->missed[s->row];
    if (may_expire_later || may_lapse || v->violates[s->row] || (v->unknown[s->row] & PART_EXPIRY) != 0) {
        view_doubt_row(v, schema, s->row);
    }
    v->outlived[s->row] = fake_tuple_is_live(&after);
    if (after.exists || !tuple->exists) {
        *tuple = after;
    } else if (fake_rows_remove(&v->rows, schema, s->row, v->cascaded).sqlstate != NULL) {
        v->violates[s->row] = true;
    }
}

void model_apply(struct table_view *v, const struct fake_schema *schema, const struct row_statement *s)
{
    if (s->verb == SQL_UNKNOWN && (s->parts & PART_LIFE) != 0) {
        view_doubt_row(v, schema, s->row);
    } else if (s->verb == SQL_UNKNOWN) {
        v->unknown[s->row] |= (uint8_t)s->parts;
    } else if (v->taken[s->row]) {
        v->taken[s->row] = s->verb <= SQL_INSERT; /* a delete ends the refused row, and not that of others */
    } else if (s->verb <= SQL_INSERT) {
        view_write(v, schema, s);
    } else {
        view_delete(v, schema, s);
    }
}

/* ---- Commands ---- */

struct fake_tuple model_readable(const struct fake_table *t, const struct fake_tuple *tuple)
{
    struct fake_tuple read = *tuple;
    read.old = false;
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        const struct fake_column *column = &t->columns[c];
        if (column->role == ROLE_UNMAPPED || (column->computed && read.cells[c] == column->initial)) {
            read.cells[c] = FAKE_NULL;
        }
    }
    return fake_tuple_is_visible(t, tuple) ? read : (struct fake_tuple){0};
}

unsigned model_command_rows(const struct table_command *c)
{
    bool is_whole = c->verb == VERB_READ || c->verb == VERB_DELETE_MEMBERS || c->verb == VERB_OTHER;
    if (c->form >= KIND_SET && is_whole) {
        return ((1U << FAKE_MEMBERS) - 1) << fake_row_table(c->row) * FAKE_MEMBERS;
    }
    return c->form == KIND_STREAM || c->form == KIND_NONE ? 0 : 1U << c->row % FAKE_FAMILY;
}

/* One command of a call. */
struct model_step {
    struct model_call *call;
    const struct table_command *command;
    const struct fake_table *table;
    struct fake_tuple *tuple;
    bool found;
    unsigned present; /* the named columns that the key has */
};

static void step_run(struct model_step *step, struct row_statement s)
{
    struct model_call *call = step->call;
    struct fake_tuple *tuple = &call->family[s.row % FAKE_FAMILY];
    s.was_live = fake_tuple_is_live(tuple);
    s.finds_no_row = s.verb <= SQL_INSERT && !statement_finds_row(&s, tuple);
    *tuple = statement_result(step->table, &s, *tuple);
    CHECK(call->n_statements < CALL_STATEMENTS_MAX);
    call->statements[call->n_statements++] = s;
}

static void step_reply(struct model_step *step, int64_t number)
{
    buf_printf(&step->call->reply, "%" PRId64, number);
}

/* The statement that writes the command's values, to a new row if there is none. */
static struct row_statement step_statement(const struct model_step *step)
{
    const struct table_command *c = step->command;
    struct row_statement s = {.verb = SQL_UPDATE, .row = c->row, .parts = c->columns, .undeletes = true};
    memcpy(s.values, c->values, sizeof s.values);
    if (!step->found && step->table->creates) {
        bool is_exclusive = (c->verb == VERB_SET_IF_ABSENT && c->form < KIND_SET) ||
                            (fake_row_table(c->row) == 0 && step->call->schema->has_sequence);
        s.verb = is_exclusive ? SQL_INSERT : SQL_UPSERT;
    }
    s.time_ms = c->ttl_ms != 0 ? step->call->stamp_ms + c->ttl_ms : 0;
    return s;
}

static void step_read(struct model_step *step)
{
    struct buf *out = &step->call->reply;
    const struct table_command *c = step->command;
    const struct fake_tuple read = model_readable(step->table, step->tuple);
    if (c->form == KIND_STRING) {
        buf_printf(out, step->found ? "%" PRId64 : "nil", read.cells[FAKE_VALUE_COLUMN]);
        return;
    }
    buf_printf(out, c->form == KIND_HASH && step->found ? "[row" : "[");
    for (unsigned column = 0; c->form == KIND_HASH && step->found && column < FAKE_COLUMNS; column++) {
        if (read.cells[column] != FAKE_NULL) {
            buf_printf(out, " %c=%" PRId64, 'a' + column, read.cells[column]);
        }
    }
    for (unsigned m = 0; c->form >= KIND_SET && m < FAKE_MEMBERS; m++) {
        const struct fake_tuple *member = step->tuple - c->row % FAKE_MEMBERS + m;
        if (fake_tuple_is_live(member)) {
            buf_printf(
                out, " %c=%" PRId64, 'w' + m, c->form == KIND_SET ? 0 : member->cells[FAKE_VALUE_COLUMN]);
        }
    }
    buf_printf(out, "]");
}

/* A transaction writes each row once. So a condition also covers an earlier command that creates it. */
static void step_make_insert_exclusive(struct model_step *step)
{
    for (struct row_statement *s = step->call->statements;
        s < step->call->statements + step->call->n_statements; s++) {
        if (s->row == step->command->row && s->verb == SQL_UPSERT && !s->was_live && !s->finds_no_row &&
            !s->is_addition) {
            s->verb = SQL_INSERT;
        }
    }
}

static void step_set(struct model_step *step)
{
    const struct table_command *c = step->command;
    struct row_statement s = step_statement(step);
    bool is_there = c->form == KIND_HASH ? step->present != 0 : step->found;
    /* A member that has the value already is not written, so the command is over at once. */
    const bool has_value = c->form > KIND_SET &&
                           step->table->columns[FAKE_VALUE_COLUMN].role < ROLE_HIGHEST &&
                           c->values[FAKE_VALUE_COLUMN] == step->tuple->cells[FAKE_VALUE_COLUMN];
    /* After a delete of its parent, such a member is written all the same: a cascade may have removed it. */
    const bool is_sent =
        step->table->link != LINK_NONE && (step->call->logged_rows >> c->row % FAKE_FAMILY & 1) != 0;
    if (is_there && (c->verb == VERB_SET_IF_ABSENT || ((c->form == KIND_SET || has_value) && !is_sent))) {
        step_reply(step, 0);
        return;
    }
    if (c->verb == VERB_SET_IF_ABSENT && c->form == KIND_HASH) {
        step_make_insert_exclusive(step);
    }
    if ((c->form == KIND_STRING && c->verb == VERB_SET) || c->is_whole) {
        s.is_whole = c->is_whole;
        if (!c->is_whole || step->found) { /* else it is an insert, which spares a row with its serial id */
            s.verb = step->table->creates ? SQL_UPSERT : SQL_UPDATE;
        }
        s.parts |= PART_EXPIRY;
        buf_printf(&step->call->reply, "OK");
    } else {
        step_reply(step, c->form == KIND_HASH ? __builtin_popcount(c->columns & ~step->present) : !is_there);
    }
    step_run(step, s);
}

/* Only a counter is added to. For another column, the cache writes its total. */
static void step_increment(struct model_step *step)
{
    const struct table_command *c = step->command;
    unsigned column = (unsigned)__builtin_ctz(c->columns);
    struct row_statement s = step_statement(step);
    if (fake_role_counts(step->table->columns[column].role)) {
        s.increments = c->columns;
        s.undeletes = fake_table_has_members(step->table);
    } else if (step->found || c->form == KIND_HASH) {
        const struct fake_column *def = &step->table->columns[column];
        int64_t old = step->found ? step->tuple->cells[column] : def->computed ? 0 : def->initial;
        s.values[column] += old != FAKE_NULL ? old : 0;
    }
    step_run(step, s);
    step_reply(step, step->tuple->cells[column]);
}

static void step_add(struct model_step *step)
{
    struct row_statement s = step_statement(step);
    s.verb = step->table->creates ? SQL_UPSERT : SQL_UPDATE;
    s.increments = s.parts & fake_table_columns(step->table, ROLE_ADDS, ROLE_NONNEGATIVE);
    s.undeletes = false;
    s.is_addition = true;
    step_run(step, s);
    buf_printf(&step->call->reply, "OK");
}

static void step_delete(struct model_step *step)
{
    unsigned first = step->command->row - step->command->row % FAKE_FAMILY;
    bool any = false;
    for (unsigned place = 0; place < FAKE_FAMILY; place++) {
        if ((model_command_rows(step->command) >> place & 1) != 0 &&
            fake_tuple_is_visible(step->table, &step->call->family[place])) {
            step_run(step, (struct row_statement){.verb = SQL_DELETE, .row = first + place});
            any = true;
        }
    }
    step_reply(step, any);
}

static void step_set_expiry(struct model_step *step)
{
    struct row_statement s = step_statement(step);
    bool changes = step->found && (s.time_ms != 0 || step->tuple->expires_ms != 0);
    s.parts = PART_EXPIRY;
    if (changes) {
        step_run(step, s);
    }
    step_reply(step, changes);
}

/* Does the mapping forbid the command? That refuses its whole call. */
static bool step_is_forbidden(const struct model_step *step)
{
    const struct table_command *c = step->command;
    bool creates = c->verb == VERB_SET || c->verb == VERB_SET_IF_ABSENT || c->verb == VERB_INCREMENT;
    bool deletes = c->verb == VERB_DELETE || c->verb == VERB_DELETE_MEMBERS;
    for (unsigned column = 0; column < FAKE_COLUMNS && c->verb == VERB_SET; column++) {
        if ((c->columns >> column & 1) != 0 && step->table->columns[column].role == ROLE_NONNEGATIVE &&
            c->values[column] < 0 && c->values[column] != FAKE_NULL) {
            return true;
        }
    }
    for (unsigned place = 0; place < FAKE_FAMILY && deletes && step->table->forbids_deletes; place++) {
        if ((model_command_rows(c) >> place & 1) != 0 &&
            fake_tuple_is_visible(step->table, &step->call->family[place])) {
            return true;
        }
    }
    return (creates && !fake_tuple_is_live(step->tuple) && !step->table->creates) ||
           (c->verb == VERB_INCREMENT && step->tuple->hidden && c->form < KIND_SET);
}

static void step_execute(struct model_step *step)
{
    switch (step->command->verb) {
    case VERB_READ:
        step_read(step);
        break;
    case VERB_EXPIRY_TIME:
        step_reply(step, !step->found                   ? -2
                         : step->tuple->expires_ms == 0 ? -1
                                                        : (int64_t)step->tuple->expires_ms);
        break;
    case VERB_SET:
    case VERB_SET_IF_ABSENT:
        step_set(step);
        break;
    case VERB_CLEAR:
        if (step->found) {
            step_run(step, step_statement(step));
        }
        step_reply(step, __builtin_popcount(step->present));
        break;
    case VERB_INCREMENT:
        step_increment(step);
        break;
    case VERB_ADD:
        step_add(step);
        break;
    case VERB_DELETE:
    case VERB_DELETE_MEMBERS:
        step_delete(step);
        break;
    case VERB_EXPIRE:
    case VERB_PERSIST:
        step_set_expiry(step);
        break;
    case VERB_APPEND:
        buf_printf(&step->call->reply, "id");
        break;
    default:
        step->call->reply_is_unknown = true;
        break;
    }
}

/* A transaction writes each row once. Whether a delete and a write then replace the row or update it is left
 * to cluster-tests/twin. */
static bool step_is_beyond_model(const struct model_step *step)
{
    for (unsigned i = 0; i < step->call->n_statements; i++) {
        const struct row_statement *s = &step->call->statements[i];
        unsigned computed = fake_table_computed(step->table);
        if (fake_row_table(s->row) == fake_row_table(step->command->row) && step->command->form > KIND_SET &&
            s->verb <= SQL_INSERT &&
            step->call->family[s->row % FAKE_FAMILY].cells[FAKE_VALUE_COLUMN] == FAKE_NULL) {
            return true; /* PostgreSQL refuses a member without its value */
        }
        if (s->row == step->command->row && step->command->verb >= VERB_SET &&
            (s->verb == SQL_DELETE || (step->command->columns & computed) != 0)) {
            return true;
        }
    }
    return step->command->verb >= VERB_SET && step->tuple->exists && !step->found &&
           (!step->tuple->hidden || step->tuple->expires_ms != 0); /* see write_has_no_promise */
}

/* A transaction deletes last, so it does not see its own cascades. */
static void call_delete_parent_last(struct model_call *call)
{
    for (unsigned i = 0; i + 1 < call->n_statements; i++) {
        struct row_statement s = call->statements[i];
        if (s.verb == SQL_DELETE && fake_row_table(s.row) == 0) {
            call->statements[i] = call->statements[i + 1];
            call->statements[i + 1] = s;
        }
    }
}

void model_run_call(struct model_call *call)
{
    for (const struct table_command *c = call->commands; c < call->commands + call->n; c++) {
        struct model_step step = {.call = call,
            .command = c,
            .table = fake_table_of(call->schema, c->row),
            .tuple = &call->family[c->row % FAKE_FAMILY]};
        step.found = fake_tuple_is_visible(step.table, step.tuple);
        for (unsigned column = 0; column < FAKE_COLUMNS && step.found; column++) {
            if (step.tuple->cells[column] != FAKE_NULL) {
                step.present |= c->columns & 1U << column;
            }
        }
        call->reply_is_unknown = call->reply_is_unknown || step_is_beyond_model(&step);
        if (step_is_forbidden(&step)) {
            buf_clear(&call->reply);
            buf_printf(&call->reply, "ERR");
            call->n_statements = 0;
            return;
        }
        buf_printf(&call->reply, "%s", c > call->commands ? "; " : "");
        step_execute(&step);
    }
    call_delete_parent_last(call);
}
