/* The clients of the mapped table: native operations and transactions, given to a group directly.
 *
 * The checks must know each command in the log, also if its client never gets an answer. So commands are
 * observed while they are evaluated, and are copied when their entry is proposed. Requests have no deadline,
 * which would take them out of their entry's list. */
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "cluster-tests/sim/workloads/sim_table.h"
#include "node/group/group_private.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/fields.h"

enum { PARTS_MAX = 3, PENDING_MAX = 40, FIRST_CONNECTION = 100, CONNECTIONS = 8, EXPIRE_MAX_MS = 1500 };

struct request_part {
    char key[FAKE_TEXT_BYTES];
    struct table_request *request;
    struct row_command command;
    struct buf fields;
    uint64_t acknowledged; /* of the row, when the request began */
    uint64_t proposal;     /* that was open at its evaluation */
};

struct table_request {
    struct group_request request;
    struct sim_table *table;
    struct group *group;
    bool reads_back;
    struct request_part parts[PARTS_MAX];
    struct bytes keys[PARTS_MAX];
    struct operation operations[PARTS_MAX];
    struct operation_result results[PARTS_MAX];
};

struct table_proposal {
    struct list link; /* in sim_table.proposals */
    uint32_t group;
    uint64_t index, term;
    struct row_command *commands;
    size_t n;
};

/* ---- Evaluation ---- */

static void observe_part(struct request_part *p, const struct map *map, const struct transaction_value *now,
    const struct operation_effect *effect)
{
    struct row_command *c = &p->command;
    const struct proposal *open = p->request->group->context.overlay.open;
    p->proposal = open != NULL ? open->seq : 0;
    c->position = open != NULL ? open->n_writes : 0;
    c->saw = user_of_value(now->value, now->expires_at_ms);
    c->wrote = effect->kind != EFFECT_NONE;
    c->deleted = effect->kind == EFFECT_DELETE;
    c->unmapped = 0;
    for (unsigned column = 0; map != NULL && column < COLUMN_EXPIRES; column++) {
        const struct map_field *field = fake_column_field(map, column);
        struct bytes text;
        /* To remove a field that has been renamed meanwhile is no error. */
        if (field == NULL ||
            (c->act == ROW_UNSET && !fields_find(buf_bytes(&p->fields), field->name, &text))) {
            c->unmapped |= 1U << column;
        }
    }
}

/* The linker puts this in the place of operation_evaluate: see sim_defects.c. Only native updates of mapped
 * keys have op->map. */
__typeof__(operation_evaluate) __real_operation_evaluate, __wrap_operation_evaluate;
enum status __wrap_operation_evaluate(const struct operation *op, const struct transaction_value *now,
    uint64_t stamp_ms, struct operation_effect *effect, struct operation_result *result)
{
    enum status status = __real_operation_evaluate(op, now, stamp_ms, effect, result);
    if (op->map != NULL && fake_user_id(op->key) >= 0) {
        observe_part(
            list_entry((void *)(uintptr_t)op->key.data, struct request_part, key), op->map, now, effect);
    }
    return status;
}

/* Do in a transaction what the native operation @op does. */
static void evaluate_part(struct request_part *p, const struct operation *op, struct transaction *tx)
{
    enum row_act act = p->command.act;
    struct transaction_value now;
    struct operation_effect effect = {.kind = EFFECT_NONE};
    struct operation_result result = {0};
    transaction_get(tx, op->key, &now);
    if (act != ROW_READ && (act != ROW_DELETE || now.value != NULL)) {
        CHECK(operation_evaluate(op, &now, transaction_now_ms(tx), &effect, &result) == STATUS_OK);
    }
    observe_part(p, transaction_map(tx, op->key), &now, &effect);
    struct bytes names[COLUMNS];
    struct transaction_change change = {.expiry = act == ROW_EXPIRE, .fields = names, .step = 1};
    for (size_t at = 0; operation_next_field(op, &at, &names[change.n_fields]);) {
        change.n_fields++;
    }
    if (effect.kind == EFFECT_DELETE) {
        transaction_delete(tx, op->key);
    } else if (effect.kind == EFFECT_WRITE) {
        transaction_update(
            tx, op->key, VALUE_HASH, effect.value, effect.expires_at_ms, act == ROW_REPLACE ? NULL : &change);
    }
}

static enum status evaluate_transaction(struct group_request *request, struct transaction *tx)
{
    struct table_request *r = list_entry(request, struct table_request, request);
    unsigned written = 0;
    for (uint32_t i = 0; i < request->n; i++) {
        evaluate_part(&r->parts[i], &r->operations[i], tx);
        written |= r->parts[i].command.wrote ? 1U << r->parts[i].command.id : 0;
    }
    for (uint32_t i = 0; i < request->n; i++) {
        r->parts[i].command.partners = written;
    }
    return STATUS_OK;
}

/* ---- Answers ---- */

static void check_answer(struct table_request *r, uint32_t i)
{
    struct sim_table *t = r->table;
    struct row_command *c = &r->parts[i].command;
    struct sim_row *row = &t->rows[c->id];
    if (r->request.op == GROUP_READ) {
        c->saw = user_of_value(r->results[i].value, r->results[i].expires_at_ms);
    }
    if (c->wrote && r->request.index > row->acknowledged) {
        row->acknowledged = r->request.index;
    }
    if (request_is_read_only(&r->request) && !r->request.stale) {
        sim_table_check_read(t, c, r->parts[i].acknowledged);
    }
    if (r->reads_back) {
        sim_table_check_copy(t, c->id, &c->saw);
    }
}

static bool refusal_has_reason(const struct group_request *r)
{
    if (r->status == STATUS_INVALID) {
        return r->message != NULL && strstr(r->message, "is mapped to the field") != NULL; /* renamed */
    }
    return r->status == STATUS_UNKNOWN || r->status == STATUS_NOT_LEADER || r->status == STATUS_UNAVAILABLE ||
           r->status == STATUS_OVERLOADED || r->status == STATUS_DATABASE_DOWN;
}

static void on_request_done(struct group_request *request)
{
    struct table_request *r = list_entry(request, struct table_request, request);
    /* Requests that wait for a resting watch are still there when their node stops. */
    bool stopped = request->status == STATUS_SHUTTING_DOWN && r->table->sim->watch != NULL;
    if (request->status != STATUS_OK && (r->reads_back || !(stopped || refusal_has_reason(request)))) {
        sim_history_fail(&r->table->sim->history, "a request for %s was answered with %s: %s",
            r->parts[0].key, status_name((int)request->status),
            request->message != NULL ? request->message : "");
    }
    for (uint32_t i = 0; i < request->n; i++) {
        if (request->status == STATUS_OK) {
            check_answer(r, i);
        }
        operation_result_clear(&r->results[i]);
        buf_deinit(&r->parts[i].fields);
    }
    r->table->pending--;
    free(r);
}

/* ---- Commands in the log ---- */

static void proposal_add_request(struct table_proposal *p, const struct table_request *r, uint64_t seq)
{
    p->commands = xrealloc(p->commands, (p->n + r->request.n) * sizeof *p->commands);
    for (uint32_t i = 0; i < r->request.n; i++) {
        const struct request_part *part = &r->parts[i];
        if (part->command.wrote) {
            p->commands[p->n] = part->command;
            p->commands[p->n++].position = part->proposal == seq ? part->command.position : 0;
        }
    }
}

static void proposal_free(struct table_proposal *p)
{
    list_remove(&p->link);
    free(p->commands);
    free(p);
}

void sim_table_proposed(const struct sim_replica *s, uint64_t index)
{
    struct sim_table *t = s->node->sim->table;
    struct proposal *open = s->group->context.overlay.open;
    if (t == NULL || open == NULL) {
        return;
    }
    struct table_proposal *p = xmalloc(sizeof *p);
    *p = (struct table_proposal){.group = s->index, .index = index, .term = s->group->context.term};
    list_push_back(&t->proposals, &p->link);
    list_for_each (it, next, &open->writers) {
        struct group_request *request = list_entry(it, struct group_request, link);
        if (request->done == on_request_done) {
            proposal_add_request(p, list_entry(request, struct table_request, request), open->seq);
        }
    }
}

void sim_table_applied(const struct sim_replica *s, uint64_t index, const Wblog__Entry *entry)
{
    struct sim_table *t = s->node->sim->table;
    if (t == NULL) {
        return;
    }
    list_for_each (it, next, &t->proposals) {
        struct table_proposal *p = list_entry(it, struct table_proposal, link);
        if (p->group != s->index || p->index > index) {
            continue;
        }
        if (p->index == index && p->term == entry->term &&
            entry->command_case == WBLOG__ENTRY__COMMAND_WRITES) {
            sim_table_check_writes(t, index, entry, p->commands, p->n);
        }
        proposal_free(p);
    }
    sim_table_check_state(t, s->index, entry, group_state(s->group));
}

/* ---- Requests ---- */

static struct table_request *request_create(struct sim_table *t, struct sim_replica *s, enum group_op op)
{
    struct table_request *r = xcalloc(1, sizeof *r);
    r->table = t;
    r->group = s->group;
    r->request = (struct group_request){.op = op,
        .conn_id = FIRST_CONNECTION + sim_random(&t->sim->clock, CONNECTIONS),
        .keys = r->keys,
        .results = op == GROUP_TRANSACTION ? NULL : r->results,
        .done = on_request_done};
    if (op == GROUP_READ) {
        r->request.read.type = VALUE_HASH;
    } else if (op == GROUP_UPDATE) {
        r->request.update.operations = r->operations;
    } else {
        r->request.transaction =
            (struct group_transaction){.evaluate = evaluate_transaction, .read_only = true};
    }
    return r;
}

static void encode_fields(const struct row_command *c, const struct map *map, struct buf *out)
{
    uint32_t n = 0;
    fields_begin(out);
    for (unsigned column = 0; column < COLUMN_EXPIRES; column++) {
        if ((c->columns >> column & 1) != 0) {
            const struct map_field *field = map != NULL ? fake_column_field(map, column) : NULL;
            fields_add(out, field != NULL ? field->name : bytes_from_text(fake_column_name(column)),
                bytes_from_text(c->texts[column].chars));
            n++;
        }
    }
    fields_end(out, n);
}

static void request_add(struct table_request *r, struct row_command c)
{
    static const struct operation operations[] = {
        [ROW_SET] = {.kind = OPERATION_HASH, .hash = HASH_SET},
        [ROW_UNSET] = {.kind = OPERATION_HASH, .hash = HASH_DEL},
        [ROW_INCREMENT] = {.kind = OPERATION_HASH, .hash = HASH_INCR, .delta = 1},
        [ROW_EXPIRE] = {.kind = OPERATION_EXPIRE},
        [ROW_REPLACE] = {.kind = OPERATION_HASH, .hash = HASH_REPLACE},
        [ROW_DELETE] = {.kind = OPERATION_DEL},
    };
    uint32_t i = r->request.n++;
    struct request_part *p = &r->parts[i];
    struct operation *op = &r->operations[i];
    struct bytes key = fake_user_key(c.id);
    *p = (struct request_part){.request = r, .command = c, .acknowledged = r->table->rows[c.id].acknowledged};
    *op = operations[c.act];
    op->key = r->keys[i] = bytes_of(memcpy(p->key, key.data, key.len), key.len);
    op->expire_ms = fake_text_number(c.texts[COLUMN_EXPIRES]);
    op->expires = op->expire_ms != 0;
    if (op->kind == OPERATION_HASH) {
        encode_fields(&c, maps_find(group_state(r->group)->maps, key), &p->fields);
        op->value = buf_bytes(&p->fields);
    }
    if (r->request.op == GROUP_TRANSACTION && c.act != ROW_READ) {
        r->request.transaction.read_only = false;
    }
}

static void request_submit(struct table_request *r, struct sim_replica *s)
{
    r->table->pending++;
    group_submit(s->group, &r->request);
    sim_node_schedule_turn(s->node);
}

void sim_table_read_back(struct sim_table *t, unsigned id, struct sim_replica *leader)
{
    struct table_request *r = request_create(t, leader, GROUP_READ);
    r->reads_back = true;
    request_add(r, (struct row_command){.id = id, .act = ROW_READ});
    request_submit(r, leader);
}

/* ---- Drawing ---- */

static struct row_command command_with_texts(
    struct sim_table *t, unsigned id, enum row_act act, unsigned columns)
{
    struct row_command c = {.id = id, .act = act, .columns = columns};
    for (unsigned column = 0; column < COLUMNS; column++) {
        if ((columns >> column & 1) != 0) {
            c.texts[column] = fake_text_of(++t->serial);
        }
    }
    return c;
}

static struct row_command draw_write(struct sim_table *t, unsigned id)
{
    static const enum fake_column nullable[] = {
        COLUMN_CITY, COLUMN_CITY, COLUMN_PRICE, COLUMN_PRICE, COLUMN_EXTRA};
    struct sim_clock *clock = &t->sim->clock;
    unsigned one = 1U << nullable[sim_random(clock, sizeof nullable / sizeof *nullable)];
    uint64_t die = sim_random(clock, row_kind_of(id) == ROW_PERMANENT ? 85 : 100);
    struct row_command c = {.id = id, .act = ROW_DELETE};
    if (die < 45) {
        c = command_with_texts(t, id, ROW_SET, die < 25 ? one | 1U << COLUMN_NAME : one);
        if (die == 0 && one == 1U << COLUMN_PRICE) {
            c.texts[COLUMN_PRICE] = (struct fake_text){"dear"};
        }
    } else if (die < 75) {
        c.act = ROW_INCREMENT;
        c.columns = 1U << COLUMN_VISITS;
    } else if (die < 85) {
        c.act = ROW_UNSET;
        c.columns = sim_chance(clock, 30) ? 1U << COLUMN_NAME : one;
    } else if (die < 92) {
        uint64_t now_ms = t->sim->history.groups[t->rows[id].group].stamp_ms;
        c.act = ROW_EXPIRE;
        c.columns = 1U << COLUMN_EXPIRES;
        if (die < 90) {
            c.texts[COLUMN_EXPIRES] = fake_text_of(now_ms + sim_between(clock, 1, EXPIRE_MAX_MS));
        }
    } else if (die < 97) {
        c = command_with_texts(t, id, ROW_REPLACE, one | 1U << COLUMN_NAME);
    }
    return c;
}

/* Before a group has the mapping, clients write only when the database has it: so the keys are still dirty
 * when they become rows. */
static void draw_request(struct sim_table *t, unsigned id, struct sim_replica *s)
{
    struct sim_clock *clock = &t->sim->clock;
    bool mapped = group_state(s->group)->maps != NULL;
    bool writes = t->mapped.generation != 0 && s->ready_term != 0 && sim_chance(clock, 700);
    bool native = mapped && sim_chance(clock, 600);
    struct table_request *r = request_create(t, s,
        !native  ? GROUP_TRANSACTION
        : writes ? GROUP_UPDATE
                 : GROUP_READ);
    r->request.stale = s->ready_term == 0;
    unsigned used = 0;
    do {
        used |= 1U << id;
        if (!writes) {
            request_add(r, (struct row_command){.id = id, .act = ROW_READ});
        } else {
            request_add(
                r, mapped ? draw_write(t, id) : command_with_texts(t, id, ROW_SET, 1U << COLUMN_NAME));
        }
        id = (unsigned)sim_random(clock, FAKE_USERS);
    } while (r->request.n < PARTS_MAX && t->rows[id].group == s->index && (used >> id & 1) == 0 &&
             sim_chance(clock, 300));
    request_submit(r, s);
}

static void mend_row(struct sim_table *t, unsigned id, struct sim_replica *s)
{
    const struct state_entry *e = state_find(group_state(s->group), fake_user_key(id));
    if (e != NULL && state_entry_quarantine(e) != NULL &&
        strcmp(state_entry_quarantine(e)->sqlstate, SQLSTATE_TAKEN) == 0) {
        sim_operator_drop(s, fake_user_key(id));
        return;
    }
    struct table_request *r = request_create(t, s, GROUP_UPDATE);
    request_add(r, command_with_texts(t, id, ROW_SET, 1U << COLUMN_NAME | 1U << COLUMN_PRICE));
    request_submit(r, s);
}

static void send_request(struct sim_table *t)
{
    struct sim *sim = t->sim;
    unsigned id = sim_chance(&sim->clock, 600) ? t->hot_row : (unsigned)sim_random(&sim->clock, FAKE_USERS);
    struct sim_replica *s = sim_ready_leader(sim, t->rows[id].group);
    if (sim_chance(&sim->clock, 150)) {
        s = &sim->nodes[sim_random(&sim->clock, sim->n_nodes)].replicas[t->rows[id].group];
    }
    if (s == NULL || !sim_replica_has_group(s) || s->node->process.paused || t->pending >= PENDING_MAX) {
        return;
    }
    if (!sim->faults_over) {
        draw_request(t, id, s);
    } else if (t->rows[id].in_quarantine && s->ready_term != 0 && t->pending == 0) {
        mend_row(t, id, s);
    }
}

static void on_think(struct sim_event *event)
{
    struct sim_table *t = list_entry(event, struct sim_table, think);
    struct sim_clock *clock = &t->sim->clock;
    sim_table_check_copies(t);
    if (t->sim->faults_over) {
        t->sim->group_memory_bytes = UINT64_MAX; /* a request ends only when its keys fit in together */
    }
    if (sim_chance(clock, 20)) {
        t->hot_row = (unsigned)sim_random(clock, FAKE_USERS);
    }
    for (uint64_t n = sim_between(clock, 1, 3); n > 0; n--) {
        send_request(t);
    }
    sim_schedule(clock, event, NULL, sim_between(clock, 100, t->think_max_us), on_think);
}

void sim_table_clients_start(struct sim_table *t)
{
    list_init(&t->proposals);
    t->think_max_us = sim_chance(&t->sim->clock, 600) ? 12 * 1000 : 80 * 1000;
    sim_schedule(&t->sim->clock, &t->think, NULL, t->think_max_us, on_think);
}

void sim_table_clients_deinit(struct sim_table *t)
{
    CHECK(t->pending == 0);
    sim_cancel(&t->sim->clock, &t->think);
    list_for_each (it, next, &t->proposals) {
        proposal_free(list_entry(it, struct table_proposal, link));
    }
}
