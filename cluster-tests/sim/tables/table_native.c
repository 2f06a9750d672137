#include "cluster-tests/sim/tables/table_native.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/group/requests/native/native.h"
#include "proto/base/alloc.h"

enum { DEADLINE_MS = 1500 };

struct native_call {
    struct group_request request;
    struct operation operation;
    struct operation_result result;
    struct table_calls *calls;
    struct table_call *call;
    struct sim_replica *leader;
    struct buf value, reply;
};

/* ---- Results ---- */

static void put_bulk(struct buf *out, struct bytes text)
{
    buf_printf(out, "$%zu\r\n", text.len);
    buf_append(out, text.data, text.len);
    buf_printf(out, "\r\n");
}

static void put_result(const struct table_command *c, const struct operation_result *result, struct buf *out)
{
    const struct bytes value = result->value != NULL ? value_bytes(result->value) : bytes_of(NULL, 0);
    if (c->verb == VERB_READ && c->form == KIND_HASH) {
        struct field field;
        buf_printf(out, "*%u\r\n", result->found ? 2 * fields_count(value) : 0);
        for (size_t at = 0; result->found && fields_next(value, &at, &field);) {
            put_bulk(out, field.name);
            put_bulk(out, field.value);
        }
    } else if (result->value != NULL) {
        put_bulk(out, value);
    } else if (c->verb == VERB_READ) {
        buf_printf(out, "$-1\r\n");
    } else if (c->verb == VERB_ADD || (c->verb == VERB_SET && c->form == KIND_STRING) || c->is_whole) {
        buf_printf(out, "+OK\r\n");
    } else {
        buf_printf(out, ":%" PRId64 "\r\n", result->has_number ? result->number : result->found);
    }
}

static void compose_reply(struct native_call *n, enum status status)
{
    buf_clear(&n->reply);
    if (status == STATUS_OK) {
        put_result(n->call->commands, &n->result, &n->reply);
    } else if (status == STATUS_CONDITION_FAILED) {
        buf_printf(&n->reply, ":0\r\n");
    } else if (status != STATUS_UNKNOWN) {
        bool is_final =
            status == STATUS_INVALID || status == STATUS_WRONG_TYPE || status == STATUS_NOT_A_NUMBER;
        buf_printf(&n->reply, "-%s %s\r\n", is_final ? "ERR" : "TRYAGAIN", status_name((int)status));
    }
}

static void on_native_done(struct group_request *r)
{
    struct native_call *n = list_entry(r, struct native_call, request);
    compose_reply(n, sim_node_runs(n->leader->node) ? r->status : STATUS_UNKNOWN);
    table_calls_answered(n->calls, n->call, buf_bytes(&n->reply));
    operation_result_clear(&n->result);
    buf_deinit(&n->value);
    buf_deinit(&n->reply);
    free(n);
}

static enum status note_native_evaluation(struct group_request *r, enum status status)
{
    if (r->done == on_native_done) {
        struct native_call *n = list_entry(r, struct native_call, request);
        compose_reply(n, status);
        table_calls_evaluated(n->calls, n->call, n->leader, r, &n->reply);
    }
    return status;
}

/* The linker puts these two in the place of the product's: see sim_defects.c. */
__typeof__(native_read) __real_native_read, __wrap_native_read, __real_native_update, __wrap_native_update;
enum status __wrap_native_read(struct group_request *r, struct transaction *t)
{
    return note_native_evaluation(r, __real_native_read(r, t));
}

enum status __wrap_native_update(struct group_request *r, struct transaction *t)
{
    return note_native_evaluation(r, __real_native_update(r, t));
}

/* ---- Requests ---- */

static bool command_is_native(const struct table_command *c)
{
    const unsigned verbs = 1 << VERB_READ | 1 << VERB_SET | 1 << VERB_CLEAR | 1 << VERB_INCREMENT |
                           1 << VERB_ADD | 1 << VERB_DELETE | 1 << VERB_EXPIRE | 1 << VERB_APPEND;
    return (c->form < KIND_SET && (verbs >> c->verb & 1) != 0) ||
           (c->form == KIND_STRING && c->verb == VERB_SET_IF_ABSENT);
}

/* Turn the HSET @c into the write of a whole hash, which omits the other columns of @t. Not if one of them
 * is needed, or follows a named one. Nor if a new row would get a DEFAULT that the model expects to be read
 * at once. */
static void make_command_whole(const struct fake_table *t, struct table_command *c)
{
    const unsigned all = fake_table_columns(t, ROLE_FIELDS, ROLE_NONNEGATIVE) | c->columns;
    const unsigned followers = fake_table_columns(t, ROLE_FOLLOWS, ROLE_FOLLOWS);
    const bool names_lead = (c->columns & fake_table_columns(t, ROLE_HIGHEST, ROLE_LOWEST)) != 0;
    bool is_possible =
        c->verb == VERB_SET && t->kind == KIND_HASH && (!names_lead || (followers & ~c->columns) == 0);
    for (unsigned i = 0; i < FAKE_COLUMNS; i++) {
        const struct fake_column *column = &t->columns[i];
        const bool has_constant = column->initial != FAKE_NULL && !column->computed;
        const bool is_needed = column->not_null && column->initial == FAKE_NULL;
        if (((all & ~c->columns) >> i & 1) != 0 &&
            (is_needed || (has_constant && !column->not_null && column->role != ROLE_ONCE))) {
            is_possible = false;
        }
    }
    for (unsigned i = 0; is_possible && i < FAKE_COLUMNS; i++) {
        c->values[i] = (c->columns >> i & 1) != 0 ? c->values[i] : FAKE_NULL;
    }
    c->columns = is_possible ? all : c->columns;
    c->is_whole = is_possible;
}

/* @value gets the bytes of the result's `value`. */
static struct operation operation_of_command(
    const struct fake_schema *schema, const struct table_command *c, struct buf *value)
{
    static const enum operation_kind kinds[TABLE_VERBS] = {[VERB_SET] = OPERATION_SET,
        [VERB_SET_IF_ABSENT] = OPERATION_SET,
        [VERB_INCREMENT] = OPERATION_INCR,
        [VERB_ADD] = OPERATION_ADD,
        [VERB_DELETE] = OPERATION_DEL,
        [VERB_EXPIRE] = OPERATION_EXPIRE,
        [VERB_APPEND] = OPERATION_APPEND_ROW};
    struct operation op = {
        .kind = c->form == KIND_HASH && c->verb < VERB_ADD ? OPERATION_HASH : kinds[c->verb],
        .hash = c->verb == VERB_CLEAR       ? HASH_DEL
                : c->verb == VERB_INCREMENT ? HASH_INCR
                : c->is_whole               ? HASH_REPLACE
                                            : HASH_SET,
        .key = fake_row_key(schema, c->row),
        .condition = c->verb == VERB_SET_IF_ABSENT ? CONDITION_ABSENT : CONDITION_NONE,
        .expires = c->ttl_ms != 0,
        .expire_ms = c->ttl_ms,
        .expire_relative = true};
    const struct fake_table *t = fake_table_of(schema, c->row);
    uint32_t n = 0;
    fields_begin(value);
    for (unsigned column = 0; column < FAKE_COLUMNS; column++) {
        struct fake_text text;
        if ((c->columns >> column & 1) != 0 && !(c->is_whole && c->values[column] == FAKE_NULL)) {
            n++;
            op.delta = c->values[column];
            snprintf(text.chars, sizeof text.chars, "%" PRId64, op.delta);
            fields_add(value, bytes_from_text(fake_field_name(t, column)), bytes_from_text(text.chars));
        }
    }
    fields_end(value, n);
    if (op.kind == OPERATION_SET) {
        buf_clear(value);
        buf_printf(value, "%" PRId64, op.delta);
    }
    op.value = buf_bytes(value);
    return op;
}

bool table_native_send(struct table_calls *calls, struct table_call *call, struct bytes line)
{
    const struct table_oracle *o = calls->oracle;
    struct table_command *c = call->commands;
    struct sim_replica *leader = sim_ready_leader(o->sim, oracle_group_of(o, c->row));
    if (!command_is_native(c) || leader == NULL || leader->node->process.paused) {
        return false;
    }
    if (calls->n % 2 == 0) {
        make_command_whole(fake_table_of(o->schema, c->row), c);
    }
    struct native_call *n = xmalloc(sizeof *n);
    *n = (struct native_call){.calls = calls, .call = call, .leader = leader};
    n->operation = operation_of_command(o->schema, c, &n->value);
    n->request = (struct group_request){.op = c->verb == VERB_READ ? GROUP_READ : GROUP_UPDATE,
        .conn_id = UINT32_MAX - calls->n,
        .deadline_ms = sim_node_now_ms(leader->node) + DEADLINE_MS,
        .n = 1,
        .keys = &n->operation.key,
        .results = &n->result,
        .done = on_native_done};
    if (c->verb == VERB_READ) {
        n->request.read = (struct group_read){.type = c->form == KIND_HASH ? VALUE_HASH : VALUE_STRING};
    } else {
        n->request.update = (struct group_update){.operations = &n->operation};
    }
    buf_printf(&call->text, "native %s%.*s", c->is_whole ? "whole value for " : "", (int)line.len,
        (const char *)line.data);
    table_calls_add(calls, call, n->request.conn_id, NULL);
    group_submit(leader->group, &n->request);
    sim_node_schedule_turn(leader->node);
    o->sim->result->native_calls++;
    return true;
}
