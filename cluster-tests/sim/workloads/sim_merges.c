#include "cluster-tests/sim/workloads/sim_merges.h"

#include "proto/fields.h"
#include "proto/pb.h"

enum { EXPIRY_MAX_MS = 1500 };

static struct merged_mapping mapping_of(const struct sim_counters *c)
{
    return c->sim->db.content.table.catalog.merged;
}

/* ---- Commands ---- */

/* Bounds drift outwards, so that new ones keep replacing some of the old ones. */
static int64_t draw_merged_value(struct sim_counters *c, unsigned column, bool sets)
{
    struct sim_clock *clock = &c->sim->clock;
    switch (column) {
    case MERGED_COST:
        return ((int64_t)sim_random(clock, 4000) - 2000) * (sets ? 10 : 1);
    case MERGED_STOCK:
        return (int64_t)sim_random(clock, 20) - (sets ? 0 : 10);
    case MERGED_LAST:
        return (int64_t)(10 * (uint64_t)c->n_commands + sim_random(clock, 2000));
    case MERGED_LOW:
        return (int64_t)sim_random(clock, 1000) - 4 * (int64_t)c->n_commands;
    default:
        return (int64_t)sim_between(clock, 1, 1000000);
    }
}

/* A command that names one of the columns from @first on, and each other one of them by @permille. */
static struct counter_command draw_merged_columns(
    struct sim_counters *c, enum counter_act act, unsigned first, unsigned permille)
{
    struct sim_clock *clock = &c->sim->clock;
    struct counter_command command = {.act = act};
    uint64_t one = sim_between(clock, first, MERGED_COLUMNS - 1);
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        bool named = i == one || (i >= first && sim_chance(clock, permille));
        command.values[i] = named ? draw_merged_value(c, i, act == COUNTER_SET) : MERGED_NULL;
    }
    if (mapping_of(c).follows &&
        (command.values[MERGED_LAST] != MERGED_NULL || command.values[MERGED_LOW] != MERGED_NULL)) {
        command.values[MERGED_LAST] = draw_merged_value(c, MERGED_LAST, false) / 400 * 400; /* many tie */
    }
    return command;
}

static struct counter_command draw_on_column(struct sim_counters *c, enum counter_act act, unsigned column)
{
    struct counter_command command = {.act = act, .amount = draw_merged_value(c, column, false)};
    for (unsigned i = 0; i < MERGED_COLUMNS; i++) {
        command.values[i] = i == column ? command.amount : MERGED_NULL;
    }
    return command;
}

struct counter_command sim_merges_draw_command(struct sim_counters *c, unsigned id)
{
    /* An insert gives a column its DEFAULT instead of NULL, so only those without one are unset. */
    static const unsigned nullable[] = {MERGED_COST, MERGED_LAST, MERGED_ORIGIN};
    struct sim_clock *clock = &c->sim->clock;
    bool shared = id >= PAGES_UNSHARED;
    uint64_t die = sim_random(clock, shared ? 86 : 100);
    if (die < 50 || id >= PAGES_READ) {
        return draw_merged_columns(c, COUNTER_ADD, 0, 300);
    }
    if (die < 72 || (shared && c->removes)) {
        return draw_on_column(c, COUNTER_INCREMENT, sim_chance(clock, 500) ? MERGED_VISITS : MERGED_STOCK);
    }
    if (die < 86) {
        return draw_merged_columns(c, COUNTER_SET, shared ? MERGED_LAST : 0, 200);
    }
    if (die < 90) {
        struct counter_command unset = draw_on_column(c, COUNTER_UNSET, nullable[sim_random(clock, 3)]);
        if (mapping_of(c).follows) { /* a reading is only deleted as a whole */
            unset.values[MERGED_LOW] = unset.values[MERGED_LAST];
        }
        return unset;
    }
    if (!mapping_of(c).creates && sim_chance(clock, 900)) { /* a row that is gone stays so */
        return draw_merged_columns(c, COUNTER_ADD, 0, 1000);
    }
    struct counter_command command = draw_on_column(c, COUNTER_DELETE, MERGED_VISITS);
    if (die >= 93 && mapping_of(c).expires) {
        command.act = COUNTER_EXPIRE;
        command.amount = (int64_t)sim_between(clock, 1, EXPIRY_MAX_MS);
    }
    return command;
}

void sim_merges_prepare_operation(struct counter_client *client)
{
    static const struct operation operations[] = {
        [COUNTER_ADD] = {.kind = OPERATION_ADD},
        [COUNTER_INCREMENT] = {.kind = OPERATION_HASH, .hash = HASH_INCR, .keep_expiry = true},
        [COUNTER_SET] = {.kind = OPERATION_HASH, .hash = HASH_SET, .keep_expiry = true},
        [COUNTER_UNSET] = {.kind = OPERATION_HASH, .hash = HASH_DEL, .keep_expiry = true},
        [COUNTER_DELETE] = {.kind = OPERATION_DEL},
        [COUNTER_EXPIRE] = {.kind = OPERATION_EXPIRE, .expires = true, .expire_relative = true},
    };
    const struct counter_command *command = &client->counters->commands[client->command];
    buf_clear(&client->fields);
    fields_begin(&client->fields);
    fields_end(&client->fields, merged_add_fields(command->values, &client->fields));
    client->operation = operations[command->act];
    client->operation.key = client->keys[0];
    client->operation.delta = command->amount;
    if (command->act == COUNTER_EXPIRE) {
        client->operation.expire_ms = (uint64_t)command->amount;
    } else if (command->act != COUNTER_DELETE) {
        client->operation.value = buf_bytes(&client->fields);
    }
}

/* ---- Commands that may have no effect ---- */

void sim_merges_note_return(struct sim_counters *c, unsigned id)
{
    for (uint32_t number = 1; c->removes && id >= PAGES_UNSHARED && number < c->n_commands; number++) {
        if (c->commands[number].id == id) {
            c->commands[number].may_vanish = true;
        }
    }
}

void sim_merges_note_discard(struct sim_counters *c, const Wblog__Discard *discard)
{
    for (size_t i = 0; i < discard->n_keys; i++) {
        const struct counter_log *log = &c->logs[counter_id(pb_bytes(discard->keys[i]->key))];
        for (uint32_t position = 1; position <= log->newest; position++) {
            c->commands[log->commands[position]].may_vanish = true;
        }
        sim_trace(c->sim, "page:{%u}: is discarded", (unsigned)(log - c->logs));
        c->sim->result->orphans_discarded++;
    }
}

/* ---- The application ---- */

static void remove_or_restore(struct sim_counters *c, unsigned id, struct merged_row *row)
{
    if (merged_row_is_live(row)) {
        row->exists = row->hidden = mapping_of(c).hides;
    } else {
        *row = row->exists ? *row : merged_row_of_defaults();
        row->hidden = false;
        sim_merges_note_return(c, id);
    }
    sim_trace(
        c->sim, "page:{%u}: the application %s it", id, merged_row_is_live(row) ? "restores" : "deletes");
    c->sim->result->foreign_removals++;
}

/* Time travel can undo an insert. That is like a delete, with which increments of the loaded row are rightly
 * discarded. So the application then inserts only where it also deletes. */
bool sim_merges_write_in_sql(struct sim_counters *c, unsigned id)
{
    struct sim *sim = c->sim;
    struct merged_row *row = &sim->db.content.counters.merged[id];
    if (id < PAGES_UNSHARED || !fake_db_table_is_free(&sim->db)) {
        return false;
    }
    if (c->removes && (row->exists || !mapping_of(c).creates) && sim_chance(&sim->clock, 300)) {
        remove_or_restore(c, id, row);
        return true;
    }
    if (!row->exists && sim->travels) {
        return false;
    }
    struct counter_command statement = draw_merged_columns(c, COUNTER_ADD, 0, 300);
    sim_merges_execute(c, &statement, row);
    sim_trace(sim, "page:{%u}: the application merges into it", id);
    return true;
}

/* ---- The run ---- */

void sim_merges_start(struct sim_counters *c)
{
    struct sim *sim = c->sim;
    struct sim_clock *clock = &sim->clock;
    struct merged_mapping *mapping = &sim->db.content.table.catalog.merged;
    sim->db.content.table.catalog.has_merges = true;
    mapping->follows = sim->config->follows;
    sim->group_config.genesis_level = mapping->follows ? LEVEL_FOLLOWS : LEVEL_MERGES;
    mapping->creates = sim_chance(clock, 650);
    mapping->expires = sim_chance(clock, 350);
    mapping->hides = !mapping->expires && sim_chance(clock, 450);
    mapping->discards = sim_chance(clock, 300);
    c->removes = (mapping->hides || !mapping->creates) && sim_chance(clock, 500);
    for (unsigned id = 0; id < COUNTER_PAGES; id++) {
        /* A row that is deleted before its first flush leaves no row that is marked as deleted. */
        bool exists =
            (mapping->hides && id < PAGES_UNSHARED) || sim_chance(clock, mapping->creates ? 500 : 850);
        if (exists) {
            sim->db.content.counters.merged[id] = c->commands[c->logs[id].commands[0]].row =
                merged_row_of_defaults();
        }
    }
    sim_trace(sim, "the mapping: creates %d, expires %d, soft deletes %d, discards %d; the application %s",
        mapping->creates, mapping->expires, mapping->hides, mapping->discards,
        c->removes ? "deletes" : "does not delete");
}
