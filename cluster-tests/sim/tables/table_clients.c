#include "cluster-tests/sim/tables/table_clients.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/tables/table_native.h"
#include "cluster-tests/sim/tables/table_resends.h"
#include "proto/base/alloc.h"

enum {
    DRAWS_MAX = 5,
    HANG_UP_PERMILLE = 3,
    HANG_UP_WITH_IDS_PERMILLE = 50,
    MOVE_PERMILLE = 20,
    READ_US = 20 * 1000 * 1000,
    SLOW_LOOPS = 20000
};

/* ---- Sending ---- */

static void on_table_reply(struct sim_resp *request, struct bytes reply)
{
    struct table_client *client = list_entry(request->connection, struct table_client, connection);
    if (request->data != NULL) {
        if (!table_resend_takes(client->all->calls, request->data, reply, &client->resends)) {
            table_calls_answered(client->all->calls, request->data, reply);
        }
        client->answered++;
        client->leaves = client->leaves || sim_reply_kind(reply) != SIM_REPLY_DONE;
    }
}

static struct sim_resp *request_of_line(struct table_client *client, struct bytes line)
{
    struct sim_resp *request = sim_resp_create(&client->connection);
    for (size_t start = 0, end = 0; end <= line.len; end++) {
        if (end == line.len || line.data[end] == ' ') {
            if (end > start) {
                sim_resp_add(request, bytes_of(line.data + start, end - start));
            }
            start = end + 1;
        }
    }
    return request;
}

/* Send the @n @requests. The reply of the last one is that of @call. */
static void send_call(
    struct table_client *client, struct table_call *call, struct sim_resp **requests, unsigned n)
{
    struct sim_resp *request = requests[n - 1];
    uint8_t *name = (uint8_t *)(uintptr_t)request->resp.args[0].data;
    for (size_t i = 0, bits = client->sent++; i < request->resp.args[0].len; i++) {
        if (isalpha(name[i])) {
            name[i] = (uint8_t)(bits % 2 != 0 ? tolower(name[i]) : name[i]);
            bits /= 2;
        }
    }
    request->data = call;
    table_calls_add(client->all->calls, call, client->connection.id, &request->resp);
    table_resend_draw(client->connection.sim, call, requests, n);
    for (unsigned i = 0; i < n; i++) {
        sim_resp_send(requests[i]);
    }
}

static struct bytes key_of_line(const struct buf *line)
{
    const char *key = strchr((const char *)line->data, ' ') + 1;
    return bytes_of(key, strcspn(key, " "));
}

/* The script may declare only its first key. */
static struct sim_resp *request_of_script(
    struct table_client *client, const struct buf *lines, unsigned n, unsigned loops)
{
    static const char source[] = "local results = {}\n"
                                 "for i = 2, #ARGV do\n"
                                 "  local words = {}\n"
                                 "  for word in ARGV[i]:gmatch('%S+') do words[#words + 1] = word end\n"
                                 "  results[i - 1] = redis.call(unpack(words))\n"
                                 "  for _ = 1, tonumber(ARGV[1]) do end\n"
                                 "end\n"
                                 "return results";
    struct sim_resp *request = request_of_line(client, bytes_from_text("EVAL"));
    unsigned declared = sim_chance(&client->connection.sim->clock, 500) ? n : 1;
    char number[16];
    sim_resp_add(request, bytes_from_text(source));
    sim_resp_add(request, bytes_of(number, (size_t)snprintf(number, sizeof number, "%u", declared)));
    for (unsigned i = 0; i < declared; i++) {
        sim_resp_add(request, key_of_line(&lines[i]));
    }
    sim_resp_add(request, bytes_of(number, (size_t)snprintf(number, sizeof number, "%u", loops)));
    for (unsigned i = 0; i < n; i++) {
        sim_resp_add(request, buf_bytes(&lines[i]));
    }
    return request;
}

static void send_lines(
    struct table_client *client, struct table_call *call, enum call_form form, struct buf *lines)
{
    static const char *const names[CALL_FORMS] = {"", "MULTI ", "EVAL ", "slow EVAL ", ""};
    for (unsigned i = 0; i < call->n; i++) {
        buf_printf(&lines[i], "%s", ""); /* for the terminating 0 */
        buf_printf(&call->text, "%s%s", i == 0 ? names[form] : "; ", lines[i].data);
    }
    call->is_transaction = form != FORM_SINGLE && form != FORM_FREE;
    call->is_script = form == FORM_SCRIPT || form == FORM_SLOW_SCRIPT;
    struct sim_resp *requests[CALL_REQUESTS_MAX];
    unsigned n = 0;
    if (!call->is_transaction) {
        requests[n++] = request_of_line(client, buf_bytes(lines));
    } else if (form == FORM_MULTI) {
        requests[n++] = request_of_line(client, bytes_from_text("MULTI"));
        for (unsigned i = 0; i < call->n; i++) {
            requests[n++] = request_of_line(client, buf_bytes(&lines[i]));
        }
        requests[n++] = request_of_line(client, bytes_from_text("EXEC"));
    } else {
        requests[n++] = request_of_script(client, lines, call->n, form == FORM_SCRIPT ? 0 : SLOW_LOOPS);
    }
    send_call(client, call, requests, n);
    for (unsigned i = 0; i < call->n; i++) {
        buf_deinit(&lines[i]);
    }
}

/* ---- Drawing ---- */

static unsigned draw_id(const struct table_clients *c)
{
    struct sim *sim = c->calls->oracle->sim;
    if (!c->calls->oracle->schema->has_sequence) {
        return (unsigned)sim_random(&sim->clock, c->habits->ids);
    }
    unsigned next = sim->db.content.sequence.next;
    return next - 1 - (unsigned)sim_random(&sim->clock, c->habits->ids) % next;
}

static unsigned draw_row_of_family(const struct table_clients *c, unsigned id)
{
    const struct table_oracle *o = c->calls->oracle;
    unsigned table;
    do {
        table = (unsigned)sim_random(&o->sim->clock, FAKE_TABLES);
    } while (o->schema->tables[table].kind == KIND_NONE);
    unsigned members = fake_table_has_members(&o->schema->tables[table]) ? c->habits->members : 1;
    return fake_row_of(id, table, (unsigned)sim_random(&o->sim->clock, members));
}

/* Would PostgreSQL refuse @command now? */
static bool command_violates(const struct table_oracle *o, const struct table_command *command)
{
    unsigned parent = fake_row_of(fake_row_id(command->row), 0, 0);
    if (command->verb == VERB_APPEND) {
        return fake_table_of(o->schema, command->row)->link != LINK_NONE && !o->view.rows.all[parent].exists;
    }
    struct table_view view = {.rows = o->view.rows};
    struct model_call model = {.schema = o->schema, .commands = command, .n = 1};
    memcpy(model.family, &view.rows.all[parent], sizeof model.family);
    model_run_call(&model);
    buf_deinit(&model.reply);
    for (unsigned i = 0; i < model.n_statements; i++) {
        model_apply(&view, o->schema, &model.statements[i]);
    }
    return view.violates[command->row];
}

static struct table_command draw_command(
    struct table_clients *c, unsigned row, enum call_form form, struct buf *line)
{
    const struct table_oracle *o = c->calls->oracle;
    for (unsigned draws = 0; draws < DRAWS_MAX; draws++) {
        struct table_command command = table_command_draw(&o->sim->clock, c->habits, o->schema, row, line);
        bool appends = command.verb == VERB_APPEND;
        /* The time of a slow script is that of its start, which the checks do not learn. */
        bool is_possible = (form != FORM_SLOW_SCRIPT || command.ttl_ms == 0) &&
                           (!appends || c->events_sent < FAKE_EVENTS_MAX);
        if (is_possible && !((c->is_careful || appends) && command_violates(o, &command))) {
            c->events_sent += appends;
            return command;
        }
        buf_clear(line);
    }
    return table_command_read(o->schema, fake_row_of(fake_row_id(row), 0, 0), line);
}

static void send_drawn_call(struct table_client *client, unsigned row)
{
    struct table_clients *c = client->all;
    struct sim_clock *clock = &client->connection.sim->clock;
    enum call_form form = sim_pick(clock, c->forms, CALL_FORMS);
    struct table_call *call = xcalloc(1, sizeof *call);
    struct buf lines[CALL_COMMANDS_MAX] = {0};
    call->n =
        form == FORM_SINGLE || form >= FORM_FREE ? 1 : (unsigned)sim_between(clock, 2, CALL_COMMANDS_MAX);
    for (unsigned i = 0; i < call->n; i++) {
        call->commands[i] = form == FORM_FREE ? table_command_draw_free(clock, c->habits, lines)
                                              : draw_command(c, row, form, &lines[i]);
        row = draw_row_of_family(c, fake_row_id(row));
    }
    if (form == FORM_NATIVE && table_native_send(c->calls, call, buf_bytes(lines))) {
        buf_deinit(lines);
    } else {
        send_lines(client, call, form == FORM_NATIVE ? FORM_SINGLE : form, lines);
    }
}

/* Delete a parent from which a child has moved away, but not yet in the database. Chance seldom does that. */
static void delete_left_parent(struct table_client *client)
{
    const struct table_oracle *o = client->all->calls->oracle;
    for (unsigned row = 0; row < FAKE_ROWS && client->sent - client->answered < CALLS_PER_CONNECTION;
        row += FAKE_MEMBERS) {
        int left = fake_row_parent(o->schema, row, &o->sim->db.content.tuples.all[row]);
        int next = fake_row_parent(o->schema, row, &o->view.rows.all[row]);
        if (left >= 0 && next >= 0 && left != next &&
            fake_table_of(o->schema, row)->on_delete != ON_DELETE_RESTRICT &&
            sim_chance(&o->sim->clock, 300)) {
            struct table_call *call = xcalloc(1, sizeof *call);
            struct buf line = {0};
            call->commands[call->n++] =
                (struct table_command){.verb = VERB_DELETE, .form = KIND_HASH, .row = (unsigned)left};
            buf_printf(&line, "DEL %s", oracle_key(o, (unsigned)left));
            send_lines(client, call, FORM_SINGLE, &line);
        }
    }
}

/* Can @client send now? A client that has had an error first ends its pipeline, and connects anew. */
static bool client_is_ready(struct table_client *client, bool moves)
{
    struct sim_connection *connection = &client->connection;
    if (sim_connection_is_usable(connection) && client->sent == client->answered &&
        (client->leaves || moves)) {
        sim_connection_close(connection);
    }
    if (connection->node == NULL) {
        client->leaves = false;
        sim_connection_open(connection);
    }
    return sim_connection_is_usable(connection) && !client->leaves;
}

static void on_clients_think(struct sim_event *event)
{
    struct table_clients *c = list_entry(event, struct table_clients, think);
    struct sim *sim = c->calls->oracle->sim;
    struct sim_clock *clock = &sim->clock;
    if (sim->faults_over) {
        for (unsigned i = 0; i < c->n; i++) {
            table_resends_give_up(c->calls, &c->all[i].resends);
        }
        return;
    }
    bool may_end_pipeline = sim_act_begins(sim, ACT_COMMANDS);
    sim_schedule(clock, event, NULL, sim_between(clock, 100, c->think_max_us), on_clients_think);
    struct table_client *client = &c->all[sim_random(clock, c->n)];
    uint64_t left = sim_between(clock, 1, c->pipeline_max);
    unsigned row = draw_row_of_family(c, draw_id(c));
    bool hangs_up = sim_chance(clock, sim->config->ids ? HANG_UP_WITH_IDS_PERMILLE : HANG_UP_PERMILLE);
    bool is_ready =
        sim->db.content.schema.generation != 0 && client_is_ready(client, sim_chance(clock, MOVE_PERMILLE));
    while (
        is_ready && !list_empty(&client->resends) && client->sent - client->answered < CALLS_PER_CONNECTION) {
        client->sent++;
        table_resend_send(&client->resends, &client->connection);
    }
    for (; left > 0; left--) {
        bool acts = sim_act_begins(sim, ACT_COMMANDS);
        if (sim_chance(clock, 500)) {
            row = draw_row_of_family(c, sim_chance(clock, 600) ? fake_row_id(row) : draw_id(c));
        }
        if (acts && is_ready && client->sent - client->answered < CALLS_PER_CONNECTION) {
            send_drawn_call(client, row);
        }
    }
    if (may_end_pipeline && is_ready) {
        delete_left_parent(client);
        if (hangs_up) {
            sim_connection_close(&client->connection);
        }
    }
}

/* ---- The run ---- */

void table_clients_start(
    struct table_clients *c, struct table_calls *calls, const struct table_habits *habits)
{
    static const unsigned usual[CALL_FORMS] = {
        [FORM_MULTI] = 2, [FORM_SCRIPT] = 1, [FORM_SLOW_SCRIPT] = 1, [FORM_FREE] = 2, [FORM_NATIVE] = 3};
    struct sim *sim = calls->oracle->sim;
    *c = (struct table_clients){.calls = calls, .habits = habits};
    for (unsigned form = 0; form < CALL_FORMS; form++) {
        c->forms[form] = sim_chance(&sim->clock, 700) ? sim_weight(&sim->clock, usual[form]) : 0;
    }
    c->forms[FORM_SINGLE] = 10 * SIM_WEIGHT_UNIT;
    c->n = (unsigned)sim_between(&sim->clock, 1, TABLE_CLIENTS);
    c->pipeline_max = (unsigned)sim_between(&sim->clock, 1, CALLS_PER_CONNECTION);
    c->think_max_us = 1000 * sim_between(&sim->clock, 4, 25) * (c->pipeline_max + 1);
    c->is_careful = sim_chance(&sim->clock, 700) && habits->bad_permille == 0;
    for (unsigned i = 0; i < c->n; i++) {
        c->all[i].all = c;
        list_init(&c->all[i].resends);
        sim_connection_init(&c->all[i].connection, sim, on_table_reply);
    }
    sim_schedule(&sim->clock, &c->think, NULL, c->think_max_us, on_clients_think);
}

bool table_clients_are_idle(const struct table_clients *c)
{
    return list_empty(&c->calls->open);
}

void table_clients_read(struct table_clients *c, unsigned row)
{
    const struct table_oracle *o = c->calls->oracle;
    struct sim *sim = o->sim;
    struct table_client *client = c->all;
    bool was_sent = false;
    for (uint64_t end_us = sim->clock.now_us + READ_US; sim->clock.now_us < end_us && !sim->history.failed;) {
        if (table_clients_are_idle(c) && was_sent && !client->leaves) {
            return;
        }
        was_sent = was_sent && !table_clients_are_idle(c);
        if (!was_sent && client_is_ready(client, false)) {
            struct table_call *call = xcalloc(1, sizeof *call);
            struct buf line = {0};
            call->commands[call->n++] = table_command_read(o->schema, row, &line);
            send_lines(client, call, FORM_SINGLE, &line);
            was_sent = true;
        }
        sim_run_until(sim, sim->clock.heap[0]->at_us);
    }
    sim_history_fail(&sim->history, "%s: it cannot be read long after the last fault", oracle_key(o, row));
}
