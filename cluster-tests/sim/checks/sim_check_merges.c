/* Checks batches, answers and the table of fake_merges.h against a model that executes each command as one
 * SQL statement. The model knows nothing of sums, copies or marks. After a group has counted a loss, its
 * pages are compared only with their copies. */
#include <inttypes.h>
#include <string.h>

#include "cluster-tests/sim/workloads/sim_merges.h"

/* ---- The model ---- */

static bool row_has_expired(const struct merged_row *row, uint64_t stamp_ms)
{
    return row->exists && row->expires_ms != 0 && row->expires_ms <= stamp_ms;
}

/* The column after a command has written @value to it. @old may be NULL. */
static int64_t model_merge(unsigned column, int64_t old, int64_t value, bool sets, bool inserts)
{
    int64_t base = sets || old == MERGED_NULL ? 0 : old;
    switch (column) {
    case MERGED_VISITS:
        return base + value;
    case MERGED_COST:
        return base + (value + (value < 0 ? -5 : 5)) / 10 * 10;
    case MERGED_STOCK:
        return base + value > 0 ? base + value : 0;
    case MERGED_LAST:
        return inserts || old == MERGED_NULL || value > old ? value : old;
    case MERGED_LOW:
        return inserts || old == MERGED_NULL || value < old ? value : old;
    default:
        return inserts ? value : old;
    }
}

static void model_write(
    const struct counter_command *command, bool follows, bool inserts, struct merged_row *row)
{
    bool wins = command->values[MERGED_LAST] >= row->columns[MERGED_LAST]; /* NULL is the lowest number */
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        if (command->values[i] == MERGED_NULL) {
            continue;
        }
        if (i == MERGED_LOW && follows && command->act != COUNTER_UNSET) {
            row->columns[i] = wins ? command->values[i] : row->columns[i];
        } else if (command->act != COUNTER_UNSET) {
            row->columns[i] =
                model_merge(i, row->columns[i], command->values[i], command->act == COUNTER_SET, inserts);
        } else if (i != MERGED_ORIGIN) {
            row->columns[i] = MERGED_NULL;
        }
    }
}

void sim_merges_execute(
    const struct sim_counters *c, const struct counter_command *command, struct merged_row *row)
{
    struct merged_mapping mapping = c->sim->db.content.table.catalog.merged;
    if (row_has_expired(row, command->stamp_ms)) {
        *row = (struct merged_row){0};
    }
    const struct merged_row old = *row;
    if (command->act == COUNTER_DELETE) {
        row->exists = row->hidden = row->exists && mapping.hides;
    } else if (command->act == COUNTER_EXPIRE) {
        row->expires_ms = command->stamp_ms + (uint64_t)command->amount;
    } else if (merged_row_is_live(row)) {
        model_write(command, mapping.follows, false, row);
    } else if (mapping.creates && command->act != COUNTER_UNSET &&
               (!old.hidden || command->act == COUNTER_SET)) {
        *row = merged_row_of_defaults();
        model_write(command, mapping.follows, true, row);
        if (old.hidden) {
            row->columns[MERGED_ORIGIN] = old.columns[MERGED_ORIGIN];
        }
    }
}

/* ---- The log ---- */

struct row_text {
    char chars[SIM_TRACE_BYTES];
};

static struct row_text describe_columns(const int64_t columns[MERGED_COLUMNS])
{
    struct row_text text = {""};
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        size_t len = strlen(text.chars);
        snprintf(text.chars + len, sizeof text.chars - len, columns[i] == MERGED_NULL ? " _" : " %" PRId64,
            columns[i]);
    }
    return text;
}

static struct row_text describe_row(const struct merged_row *row)
{
    if (!row->exists) {
        return (struct row_text){" no row"};
    }
    struct row_text text = describe_columns(row->columns);
    size_t len = strlen(text.chars);
    if (row->hidden) {
        const struct row_text columns = text;
        snprintf(text.chars, sizeof text.chars, " a hidden row of%.*s", (int)sizeof text.chars - 20,
            columns.chars);
    } else if (row->expires_ms != 0) {
        snprintf(text.chars + len, sizeof text.chars - len, " until %" PRIu64, row->expires_ms);
    }
    return text;
}

static const struct counter_command *logged_at(const struct sim_counters *c, unsigned id, uint32_t position)
{
    return &c->commands[c->logs[id].commands[position]];
}

static bool group_has_lost(const struct sim_counters *c, unsigned id)
{
    return c->lost_before[c->logs[id].group] + c->sim->history.groups[c->logs[id].group].lost > 0;
}

void sim_merges_log(struct sim_counters *c, const struct counter_proposal *proposal)
{
    static const char *const verbs[] = {[COUNTER_ADD] = "WB.ADD",
        [COUNTER_INCREMENT] = "HINCRBY",
        [COUNTER_SET] = "HSET",
        [COUNTER_UNSET] = "HDEL",
        [COUNTER_DELETE] = "DEL",
        [COUNTER_EXPIRE] = "PEXPIRE"};
    struct counter_command *command = &c->commands[proposal->command];
    struct counter_log *log = &c->logs[command->id];
    if (command->position != 0) {
        return;
    }
    command->stamp_ms = proposal->stamp_ms;
    command->row = logged_at(c, command->id, log->newest)->row;
    sim_merges_execute(c, command, &command->row);
    command->index = proposal->index;
    command->level = c->sim->levels[log->group];
    command->position = ++log->newest;
    log->commands[log->newest] = proposal->command;
    sim_trace(c->sim, "page:{%u}: at %" PRIu64 " of group %u, command %u %s%s; clients have made%s",
        command->id, command->index, log->group, proposal->command, verbs[command->act],
        describe_columns(command->values).chars, describe_row(&command->row).chars);
}

/* ---- Answers ---- */

/* Can @client, whose request has written nothing, have got its answer when the page was @row? */
static bool answer_fits(const struct counter_client *client, struct merged_row row)
{
    const struct sim_counters *c = client->counters;
    struct merged_mapping mapping = c->sim->db.content.table.catalog.merged;
    if (row_has_expired(&row, client->request.stamp_ms)) {
        row = (struct merged_row){0};
    }
    if (client->command != 0) {
        struct counter_command command = c->commands[client->command];
        struct merged_row after = row;
        command.stamp_ms = client->request.stamp_ms;
        sim_merges_execute(c, &command, &after);
        return merged_rows_look_equal(&row, &after) || row_has_expired(&row, c->logs[client->id].stamp_ms);
    }
    if (client->result.value == NULL) {
        return !merged_row_is_live(&row) || row_has_expired(&row, c->logs[client->id].stamp_ms);
    }
    struct merged_row read =
        merged_row_of_hash(value_bytes(client->result.value), client->result.expires_at_ms);
    if (mapping.hides) { /* until its flush, a revived row is taken for a new one */
        read.columns[MERGED_ORIGIN] = row.columns[MERGED_ORIGIN];
    }
    return merged_rows_look_equal(&row, &read);
}

static void note_seen(struct counter_log *log, uint32_t position)
{
    log->known = position > log->known ? position : log->known;
}

static void check_answer_without_write(const struct counter_client *client)
{
    struct sim_counters *c = client->counters;
    struct counter_log *log = &c->logs[client->id];
    for (uint32_t position = client->known; position <= log->newest; position++) {
        if (answer_fits(client, logged_at(c, client->id, position)->row)) {
            note_seen(log, client->stale ? 0 : position);
            c->sim->result->merged_answers++;
            return;
        }
    }
    if (client->command != 0) {
        sim_history_fail(&c->sim->history, "page:{%u}: command %u has no effect, unlike its single statement",
            client->id, client->command);
        return;
    }
    struct merged_row read = {0};
    if (client->result.value != NULL) {
        read = merged_row_of_hash(value_bytes(client->result.value), client->result.expires_at_ms);
    }
    sim_history_fail(&c->sim->history, "page:{%u}: a %sread returns%s, which it never had from command %u on",
        client->id, client->stale ? "stale " : "", describe_row(&read).chars, log->commands[client->known]);
}

void sim_merges_check_answer(const struct counter_client *client)
{
    struct sim_counters *c = client->counters;
    const struct counter_command *command = &c->commands[client->command];
    if (client->id >= PAGES_UNSHARED && command->act == COUNTER_ADD && command->position == 0) {
        sim_history_fail(
            &c->sim->history, "page:{%u}: command %u is not in the log", client->id, client->command);
    }
    if (client->id >= PAGES_UNSHARED || group_has_lost(c, client->id)) {
        return;
    }
    if (command->position == 0) {
        check_answer_without_write(client);
        return;
    }
    note_seen(&c->logs[client->id], command->position);
    unsigned column = command->values[MERGED_VISITS] != MERGED_NULL ? MERGED_VISITS : MERGED_STOCK;
    if (command->act == COUNTER_INCREMENT &&
        (!merged_row_is_live(&command->row) || client->result.number != command->row.columns[column])) {
        sim_history_fail(&c->sim->history, "page:{%u}: command %u returns %" PRId64 ", but has made%s",
            client->id, client->command, client->result.number, describe_row(&command->row).chars);
    }
}

/* ---- The table ---- */

static void keep_bounds_beyond(struct merged_row *row, const struct merged_row *stored)
{
    for (unsigned i = MERGED_LAST; i <= MERGED_LOW; i++) {
        if (stored->columns[i] != MERGED_NULL) {
            row->columns[i] = model_merge(i, row->columns[i], stored->columns[i], false, false);
        }
    }
}

/* A row that is marked as deleted has the writes before its delete, unless the database has refused them. */
static bool hidden_row_lacks_writes(struct sim_counters *c, unsigned id, uint32_t first, uint32_t last,
    const struct merged_row *row, const struct merged_row *stored)
{
    bool must_have = row->hidden && id < PAGES_UNSHARED && c->logs[id].refused_until_us == 0;
    for (uint32_t position = first; must_have && position <= last; position++) {
        must_have = logged_at(c, id, position)->level >= LEVEL_LAST_COPIES;
    }
    c->sim->result->hidden_rows_compared += must_have && first < last;
    return must_have && memcmp(row->columns, stored->columns, MERGED_ORIGIN * sizeof *row->columns) != 0;
}

/* Check that the page @id becomes @stored by the commands up to @last that the database lacks. Some of the
 * first ones may have vanished. */
static void check_page_becomes(
    struct sim_counters *c, unsigned id, uint32_t last, const struct merged_row *stored)
{
    const struct fake_counters *table = &c->sim->db.content.counters;
    struct merged_row expected = {0};
    for (uint32_t first = table->positions[id] + 1;; first++) {
        struct merged_row row = table->merged[id];
        for (uint32_t position = first; position <= last; position++) {
            sim_merges_execute(c, logged_at(c, id, position), &row);
        }
        if (id >= PAGES_UNSHARED && !table->merged[id].exists && c->sim->history.travelled) {
            /* An insert that is repeated keeps the bounds that the copy had learned from the application. */
            keep_bounds_beyond(&row, stored);
        }
        if (!stored->exists && row_has_expired(&row, c->logs[id].stamp_ms)) {
            c->sim->result->merged_rows_expired++;
            return;
        }
        if (merged_rows_look_equal(&row, stored) &&
            !hidden_row_lacks_writes(c, id, first, last, &row, stored)) {
            c->sim->result->merged_rows++;
            return;
        }
        if (first == table->positions[id] + 1) {
            expected = row;
        }
        if (first > last || !logged_at(c, id, first)->may_vanish) {
            break;
        }
    }
    sim_history_fail(&c->sim->history, "page:{%u}: the table has%s, but single statements make%s", id,
        describe_row(stored).chars, describe_row(&expected).chars);
}

void sim_merges_check_commit(struct sim_counters *c, const struct fake_commit *commit)
{
    struct fake_content *content = &c->sim->db.content;
    for (size_t i = 0; i < commit->n_counter_writes; i++) {
        const struct counter_write *w = &commit->counter_writes[i];
        const struct merged_row *old = &content->counters.merged[w->id];
        struct merged_row stored = *old;
        merged_write_apply(&w->merged, content->table.catalog.merged, &stored);
        sim_trace(c->sim, "%s: the batch has the mask %" PRIx64 ", adds%s, bounds%s; the copy has%s", w->key,
            w->merged.changed_columns, describe_columns(w->merged.added).chars,
            describe_columns(w->merged.bounds).chars, describe_row(&w->merged.sent).chars);
        sim_trace(c->sim, "%s: the table had%s, as of command %u", w->key, describe_row(old).chars,
            c->logs[w->id].commands[content->counters.positions[w->id]]);
        uint32_t last = c->logs[w->id].newest;
        while (logged_at(c, w->id, last)->index > commit->batch) {
            last--;
        }
        if (!group_has_lost(c, w->id)) {
            check_page_becomes(c, w->id, last, &stored);
        }
        content->counters.positions[w->id] = last;
    }
}

void sim_merges_compare(struct sim_counters *c)
{
    const struct fake_content *content = &c->sim->db.content;
    struct merged_mapping mapping = content->table.catalog.merged;
    /* A copy is dropped when its row turns out to be missing, or is discarded. A rewind counts it as lost. */
    bool may_lose = !c->retains_all || c->removes || !mapping.creates || mapping.discards;
    for (unsigned id = 0; mapping.hides && id < COUNTER_PAGES; id++) {
        may_lose = may_lose || c->logs[id].refused_until_us != 0; /* so is a last copy that is refused */
    }
    for (unsigned id = 0; id < COUNTER_PAGES; id++) {
        uint32_t group = c->logs[id].group;
        if (!group_has_lost(c, id)) {
            check_page_becomes(c, id, c->logs[id].newest, &content->counters.merged[id]);
        } else if (!may_lose && c->doubted[group] == 0) {
            sim_history_fail(&c->sim->history, "group %u counts a loss without a cause", group);
        }
    }
}
