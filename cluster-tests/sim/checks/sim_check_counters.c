/* Checks batches, answers and the tables of fake_counters.h against the clients' commands. It uses neither
 * the sums in the log nor the additions of the state. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/workloads/sim_merges.h"
#include "node/group/group_private.h"
#include "proto/pb.h"

enum { GAPS_MAX = 3 };

static const struct counter_command *command_at(const struct sim_counters *c, unsigned id, uint32_t position)
{
    return &c->commands[c->logs[id].commands[position]];
}

static bool *database_has(const struct sim_counters *c, unsigned id, uint32_t position)
{
    return &c->sim->db.content.counters.has[c->logs[id].commands[position]];
}

static bool command_resets(const struct counter_command *command)
{
    return command->act == COUNTER_SET || command->act == COUNTER_DELETE;
}

static uint64_t lost_in_group_of(const struct sim_counters *c, unsigned id)
{
    return c->lost_before[c->logs[id].group] + c->sim->history.groups[c->logs[id].group].lost;
}

/* The part of the counter that the cache has made. A missing row counts as the default. */
static int64_t own_visits(struct fake_page page)
{
    return page.exists ? page.visits % FOREIGN_VISITS : PAGE_DEFAULT_VISITS;
}

/* Is @page as it should be after @command? Other programs may have inserted it, and added to it. */
static bool page_is_after(struct fake_page page, const struct counter_command *command)
{
    return own_visits(page) == own_visits(command->after) && page.mark == command->after.mark &&
           (page.exists == command->after.exists || page.visits >= FOREIGN_VISITS);
}

/* ---- The log ---- */

void sim_counters_log(struct sim_counters *c, uint32_t number, uint64_t index)
{
    static const char *const verbs[] = {[COUNTER_ADD] = "adds",
        [COUNTER_INCREMENT] = "increments by",
        [COUNTER_SET] = "sets",
        [COUNTER_DELETE] = "deletes",
        [COUNTER_EVENT] = "appends"};
    struct counter_command *command = &c->commands[number];
    struct counter_log *log = &c->logs[command->id];
    if (command->position != 0) {
        return;
    }
    command->after = command_at(c, command->id, log->newest)->after;
    fake_page_apply(&command->after, &(struct counter_write){.sent = {true, command->amount, number},
                                         .sets_visits = command->act == COUNTER_SET,
                                         .sets_mark = command->marks,
                                         .deletes = command->act == COUNTER_DELETE,
                                         .inserts = command->act != COUNTER_DELETE,
                                         .bare = true,
                                         .sum = command->amount});
    command->index = index;
    command->position = ++log->newest;
    log->commands[log->newest] = number;
    sim_trace(c->sim, "%s: at %" PRIu64 " of group %u, command %u %s %" PRId64 ": %" PRId64 ", mark %u",
        counter_key(command->id).chars, index, log->group, number, verbs[command->act], command->amount,
        command->after.visits, command->after.mark);
}

void sim_counters_check_ids(struct sim_counters *c, const Wblog__Writes *writes)
{
    for (size_t i = 0; i < writes->n_writes; i++) {
        struct bytes key = pb_bytes(writes->writes[i]->key);
        unsigned id = (unsigned)counter_id(key);
        if (key_is_inner(key) || !counter_is_stream(id)) {
            continue;
        }
        char text[COUNTER_KEY_BYTES], *dash;
        snprintf(text, sizeof text, "%.*s", (int)key.len, (const char *)key.data);
        uint64_t ms = strtoull(strrchr(text, ':') + 1, &dash, 10), number = strtoull(dash + 1, NULL, 10);
        struct counter_log *log = &c->logs[id];
        if (ms < log->id_ms || (ms == log->id_ms && number <= log->id_number)) {
            sim_history_fail(&c->sim->history, "%s: the id is not above that of the event before", text);
        }
        log->id_ms = ms;
        log->id_number = number;
    }
}

/* ---- Answers ---- */

static void note_known(struct counter_log *log, uint32_t position)
{
    if (position > log->known) {
        log->known = position;
    }
}

/* After a loss a page may lack commands. Unless it is set or deleted, it still cannot have too many. */
static void check_page_after_loss(struct sim_counters *c, unsigned id, struct fake_page page)
{
    if (id >= PAGES_RESET && own_visits(page) > own_visits(command_at(c, id, c->logs[id].newest)->after)) {
        sim_history_fail(&c->sim->history, "page:{%u}: an answer has %" PRId64 ", more than all increments",
            id, own_visits(page));
    }
}

static void check_page_read(const struct counter_client *client)
{
    struct sim_counters *c = client->counters;
    struct counter_log *log = &c->logs[client->id];
    struct fake_page page = {0};
    if (client->result.value != NULL) {
        page = fake_page_of_hash(value_bytes(client->result.value));
    }
    c->sim->result->counter_reads++;
    if (lost_in_group_of(c, client->id) > 0) {
        check_page_after_loss(c, client->id, page);
        return;
    }
    for (uint32_t position = client->known; position <= log->newest; position++) {
        if (page_is_after(page, command_at(c, client->id, position))) {
            note_known(log, client->stale ? 0 : position);
            return;
        }
    }
    sim_history_fail(&c->sim->history,
        "page:{%u}: a %sread returns %" PRId64 " and mark %u, which it never had from command %u on",
        client->id, client->stale ? "stale " : "", own_visits(page), page.mark, log->commands[client->known]);
}

void sim_counters_check_answer(const struct counter_client *client)
{
    struct sim_counters *c = client->counters;
    const struct counter_command *command = &c->commands[client->command];
    if (client->command == 0) {
        check_page_read(client);
        return;
    }
    if (command->position == 0 && command->act != COUNTER_DELETE) {
        sim_history_fail(&c->sim->history, "command %u is acknowledged, but not in the log", client->command);
        return;
    }
    note_known(&c->logs[client->id], command->position);
    if (command->act != COUNTER_INCREMENT) {
        return;
    }
    struct fake_page answer = {.exists = true, .visits = client->result.number};
    if (lost_in_group_of(c, client->id) > 0) {
        check_page_after_loss(c, client->id, answer);
    } else if (own_visits(answer) != command->after.visits) {
        sim_history_fail(&c->sim->history,
            "page:{%u}: command %u returns %" PRId64 ", which it never had there", client->id,
            client->command, own_visits(answer));
    }
}

/* ---- Batches ---- */

static bool event_may_pass(
    const struct sim_counters *c, const struct counter_command *later, const struct counter_command *earlier)
{
    return earlier->was_refused || later->was_refused ||
           (earlier->was_aside &&
               (earlier->partner != 0 || later->partner != 0 || c->sim->history.travelled));
}

static void check_event_insert(struct sim_counters *c, const struct counter_write *w)
{
    const struct counter_command *event = &c->commands[w->sent.mark];
    if (event->position == 0 || event->id != w->id || *database_has(c, w->id, event->position)) {
        sim_history_fail(&c->sim->history, "%s: command %u is in the database twice, or not in the log",
            w->key, w->sent.mark);
        return;
    }
    for (uint32_t later = event->position; later <= c->logs[w->id].newest; later++) {
        if (*database_has(c, w->id, later) && !event_may_pass(c, command_at(c, w->id, later), event)) {
            sim_history_fail(&c->sim->history, "%s: command %u is inserted after the later command %u",
                w->key, w->sent.mark, c->logs[w->id].commands[later]);
        }
    }
    *database_has(c, w->id, event->position) = true;
    c->sim->result->events_inserted++;
    if (event->was_refused || event->was_aside) {
        c->sim->result->events_delayed++;
    }
}

/* Find increments up to @position whose amounts make up @rest, and note that the database has them. These are
 * the newest ones, but for @gaps ranges that were dropped when an abandoned database returned. */
static bool take_increments(
    struct sim_counters *c, unsigned id, uint32_t position, int64_t rest, unsigned gaps)
{
    const struct counter_command *command = command_at(c, id, position);
    if (rest <= 0 || position == 0 || command_resets(command)) {
        return rest == 0;
    }
    if (take_increments(c, id, position - 1, rest - command->amount, gaps)) {
        if (*database_has(c, id, position)) {
            sim_history_fail(&c->sim->history, "page:{%u}: command %u is in the database twice", id,
                c->logs[id].commands[position]);
        }
        *database_has(c, id, position) = true;
        c->sim->result->increments_added++;
        return true;
    }
    if (gaps == 0 || !command->ends_batch || command->index > c->doubted[c->logs[id].group]) {
        return false;
    }
    while (--position > 0) {
        if (command_at(c, id, position)->ends_batch && take_increments(c, id, position, rest, gaps - 1)) {
            return true;
        }
    }
    return false;
}

static void check_sum(struct sim_counters *c, const struct counter_write *w, uint32_t position)
{
    for (unsigned gaps = 0; gaps <= GAPS_MAX; gaps++) {
        if (take_increments(c, w->id, position, w->sum, gaps)) {
            return;
        }
    }
    sim_history_fail(
        &c->sim->history, "%s: %" PRId64 " is not a sum of its newest increments", w->key, w->sum);
}

/* A set or a delete replaces the counts of others, so a command that the database lacks must ask for it. It
 * may be repeated only in an abandoned database. */
static void check_reset(struct sim_counters *c, const struct counter_write *w, uint32_t position)
{
    bool due = w->id < PAGES_RESET && c->doubted[c->logs[w->id].group] != 0;
    for (uint32_t p = 1; p <= position; p++) {
        due = due || (command_resets(command_at(c, w->id, p)) && !*database_has(c, w->id, p));
        *database_has(c, w->id, p) = true;
    }
    if (!due) {
        sim_history_fail(
            &c->sim->history, "%s: a batch overwrites the counts of others for no command", w->key);
    }
    struct fake_page wish = command_at(c, w->id, position)->after;
    if (lost_in_group_of(c, w->id) == 0 && own_visits(w->sent) != own_visits(wish)) {
        sim_history_fail(&c->sim->history, "%s: a batch sets it to %" PRId64 ", not to %" PRId64, w->key,
            own_visits(w->sent), own_visits(wish));
    }
    c->sim->result->counters_set++;
}

static void check_page_write(struct sim_counters *c, const struct counter_write *w, uint64_t batch)
{
    uint32_t position = c->logs[w->id].newest;
    while (command_at(c, w->id, position)->index > batch) {
        position--;
    }
    if (w->sets_visits || w->deletes) {
        check_reset(c, w, position);
    } else {
        check_sum(c, w, position);
    }
}

/* Only a refused row or time travel splits a transaction. */
static void check_transactions_are_whole(struct sim_counters *c)
{
    const bool *has = c->sim->db.content.counters.has;
    for (uint32_t number = 1; number < c->n_commands && !c->sim->history.travelled; number++) {
        const struct counter_command *one = &c->commands[number], *other = &c->commands[one->partner];
        if (one->partner != 0 && has[number] && !has[one->partner] && !c->logs[one->id].was_quarantined &&
            !c->logs[other->id].was_quarantined) {
            sim_history_fail(&c->sim->history,
                "the database has command %u without command %u of its transaction", number, one->partner);
        }
    }
}

void sim_counters_check_commit(struct sim *sim, const struct fake_commit *commit)
{
    if (sim->counters == NULL) {
        return;
    }
    if (sim->counters->merges) {
        sim_merges_check_commit(sim->counters, commit);
        return;
    }
    for (size_t i = 0; i < commit->n_counter_writes; i++) {
        const struct counter_write *w = &commit->counter_writes[i];
        sim_trace(sim, "%s: the batch adds %" PRId64 "%s%s%s; the copy has %" PRId64 ", mark %u", w->key,
            w->sum, w->deletes ? ", deletes" : "", w->sets_visits ? ", sets" : "",
            w->inserts ? ", may insert" : "", own_visits(w->sent), w->sent.mark);
        if (counter_is_stream(w->id)) {
            check_event_insert(sim->counters, w);
        } else {
            check_page_write(sim->counters, w, commit->batch);
        }
    }
    check_transactions_are_whole(sim->counters);
}

/* ---- The end of the run ---- */

static const char *find_unsettled_key(struct sim_counters *c, unsigned id)
{
    const struct sim_replica *leader = sim_ready_leader(c->sim, c->logs[id].group);
    if (leader == NULL || group_state(leader->group)->quarantine.n > 0) {
        return "is in a group without a leader, or with rows in quarantine";
    }
    if (counter_is_stream(id)) {
        return NULL;
    }
    for (unsigned i = 0; i < c->sim->n_nodes; i++) {
        if (c->unnotified[i][id]) {
            return "has a notification under way";
        }
    }
    struct fake_text key = counter_key(id);
    struct key_lookup k;
    key_lookup(&leader->group->context, bytes_from_text(key.chars), VIEW_APPLIED, 0, &k);
    const struct fake_counters *table = &c->sim->db.content.counters;
    struct bytes hash = k.state == KEY_PRESENT ? value_bytes(k.now.value) : bytes_of(NULL, 0);
    bool equal;
    if (c->merges) {
        struct merged_row copy = merged_row_of_hash(hash, k.now.expires_at_ms);
        equal = merged_rows_look_equal(&copy, &table->merged[id]);
    } else {
        equal = fake_pages_equal(fake_page_of_hash(hash), table->pages[id]);
    }
    return equal || k.state == KEY_NOT_LOADED ? NULL : "differs from its copy";
}

const char *sim_counters_find_unsettled(struct sim *sim)
{
    struct sim_counters *c = sim->counters;
    if (c == NULL) {
        return NULL;
    }
    for (unsigned id = 0; id < COUNTER_KEYS; id++) {
        const char *wrong = find_unsettled_key(c, id);
        if (wrong != NULL) {
            snprintf(c->unsettled, sizeof c->unsettled, "%s %s", counter_key(id).chars, wrong);
            return c->unsettled;
        }
    }
    for (unsigned i = 0; i < COUNTER_CLIENTS; i++) {
        if (c->clients[i].step != CLIENT_IDLE) {
            return "a client of counters still waits";
        }
    }
    return NULL;
}

/* How many rows of the key @id are missing or wrong: the page, or each event. */
static uint64_t count_missing_rows(struct sim_counters *c, unsigned id)
{
    const struct counter_log *log = &c->logs[id];
    uint64_t missing = 0;
    for (uint32_t position = 1; position <= log->newest; position++) {
        const struct counter_command *command = command_at(c, id, position);
        if (*database_has(c, id, position) || command->act == COUNTER_DELETE) {
            continue; /* the delete may have found no row */
        }
        missing++;
        if (c->retains_all && command->index > c->doubted[log->group]) {
            sim_history_fail(&c->sim->history, "%s: command %u is missing, although it was certainly due",
                counter_key(id).chars, log->commands[position]);
        }
    }
    if (counter_is_stream(id)) {
        return missing;
    }
    struct fake_page page = c->sim->db.content.counters.pages[id];
    if (page_is_after(page, command_at(c, id, log->newest))) {
        return 0;
    }
    sim_trace(c->sim, "page:{%u}: ends with %" PRId64 ", mark %u", id, own_visits(page), page.mark);
    return 1;
}

void sim_counters_compare(struct sim *sim)
{
    struct sim_counters *c = sim->counters;
    if (c == NULL) {
        return;
    }
    if (c->merges) {
        sim_merges_compare(c);
        return;
    }
    uint64_t missing[SIM_GROUPS_MAX] = {0};
    for (unsigned id = 0; id < COUNTER_KEYS; id++) {
        missing[c->logs[id].group] += count_missing_rows(c, id);
        if (id >= PAGES_READ && sim->db.counter_loads[id] > 0) {
            sim_history_fail(
                &sim->history, "%s was loaded, although nobody has read it", counter_key(id).chars);
        }
    }
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        uint64_t counted = sim->history.groups[g].lost, lost = c->lost_before[g] + counted;
        if (lost < missing[g] || (counted > 0 && c->retains_all && c->doubted[g] == 0)) {
            sim_history_fail(&sim->history,
                "group %u counts %" PRIu64 " losses, but %" PRIu64 " pages and events are missing or wrong",
                g, lost, missing[g]);
        }
        sim->result->additions_lost += missing[g];
        if (sim->history.groups[g].rewinds > 1 && lost == 0) {
            sim->result->exact_after_rewinds++;
        }
    }
}
