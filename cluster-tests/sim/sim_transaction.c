/* Transactions: they read and write one to four keys of a group atomically. Drawing them, and the function
 * that the group calls. */
#include <stdio.h>
#include <string.h>

#include "cluster-tests/sim/sim_internal.h"
#include "proto/base/check.h"
#include "proto/fields.h"

enum {
    AMOUNT_MAX = 5,
    EXPIRE_MAX_MS = 1500,
    FIELDS = 4,
    PAIR_PERMILLE = 400,
    WATCH_PERMILLE = 300,
    BLIND_PERMILLE = 600,
};

/* ---- Drawing ---- */

/* Draw up to @max @keys of one group, with a whole pair of accounts first if @pair. */
static unsigned draw_transaction_keys(struct sim *sim, bool pair, unsigned max, unsigned *keys)
{
    const struct sim_key *all = sim->history.keys;
    unsigned n = 0;
    keys[n++] = (unsigned)sim_random(&sim->clock, sim->n_keys);
    for (unsigned attempts = 0; pair && all[keys[0]].kind != SIM_ACCOUNT && attempts < sim->n_keys;
        attempts++) {
        keys[0] = (keys[0] + 1) % sim->n_keys;
    }
    if (pair && all[keys[0]].kind == SIM_ACCOUNT) {
        keys[0] &= ~1u;
        keys[n++] = sim_history_partner(&sim->history, keys[0]);
    }
    while (n < max) {
        unsigned key = (unsigned)sim_random(&sim->clock, sim->n_keys);
        bool usable = all[key].group == all[keys[0]].group;
        for (unsigned i = 0; i < n; i++) {
            usable = usable && keys[i] != key;
        }
        if (!usable) {
            break;
        }
        keys[n++] = key;
    }
    return n;
}

static void draw_text(struct sim_op *op, unsigned i, enum sim_key_kind kind)
{
    op->serials[i] = sim_history_serial(&op->sim->history);
    op->operations[i].value = bytes_of(op->texts[i], sim_value_text(kind, op->serials[i], op->texts[i]));
}

static enum sim_act draw_act(struct sim *sim, enum sim_key_kind kind)
{
    uint64_t die = sim_random(&sim->clock, 100);
    switch (kind) {
    case SIM_PLAIN:
    case SIM_EXPIRING:
        return die < 55 ? SIM_PUT : die < 75 ? SIM_REMOVE : SIM_READ;
    case SIM_COUNTER:
        return die < 75 ? SIM_ADD : SIM_READ;
    case SIM_LIST:
        return die < 60 ? SIM_APPEND : die < 75 ? SIM_REMOVE : SIM_READ;
    case SIM_HASH:
        return die < 60 ? SIM_SET_FIELD : die < 75 ? SIM_REMOVE_FIELD : die < 85 ? SIM_REMOVE : SIM_READ;
    case SIM_ACCOUNT:
        break;
    }
    return SIM_READ; /* a write outside of this transaction's move would break the pair */
}

static void draw_put(struct sim_op *op, unsigned i, enum sim_key_kind kind)
{
    struct sim_clock *c = &op->sim->clock;
    draw_text(op, i, kind == SIM_EXPIRING ? SIM_EXPIRING : SIM_PLAIN);
    op->blind[i] = !op->watches && sim_chance(c, BLIND_PERMILLE);
    if (kind == SIM_EXPIRING && sim_chance(c, 700)) {
        op->operations[i].expires = true;
        op->operations[i].expire_ms = sim_between(c, 1, EXPIRE_MAX_MS);
    }
}

/* Draw the write of key @i. The operation describes it for the checks of single keys. */
static void draw_write(struct sim_op *op, unsigned i)
{
    struct sim *sim = op->sim;
    struct operation *o = &op->operations[i];
    enum sim_key_kind kind = sim->history.keys[op->keys[i]].kind;
    o->key = op->names[i];
    switch (op->acts[i]) {
    case SIM_READ:
    case SIM_MOVE:
        return;
    case SIM_PUT:
        o->kind = OPERATION_SET;
        draw_put(op, i, kind);
        return;
    case SIM_REMOVE:
        o->kind = OPERATION_DEL;
        return;
    case SIM_ADD:
        o->kind = OPERATION_INCR;
        o->delta = (int64_t)sim_between(&sim->clock, 1, 2 * AMOUNT_MAX) - AMOUNT_MAX;
        return;
    case SIM_APPEND:
        o->kind = OPERATION_APPEND;
        draw_text(op, i, SIM_LIST);
        return;
    case SIM_SET_FIELD:
        o->delta = (int64_t)sim_random(&sim->clock, FIELDS);
        draw_text(op, i, SIM_HASH);
        return;
    case SIM_REMOVE_FIELD:
        o->kind = OPERATION_DEL; /* removing the last field deletes the hash */
        o->delta = (int64_t)sim_random(&sim->clock, FIELDS);
        return;
    }
}

/* Draw a move between the first two keys, which are a pair, or the deletion of both. */
static void draw_move(struct sim_op *op)
{
    struct sim_clock *c = &op->sim->clock;
    bool close = sim_chance(c, 80);
    int64_t amount = (int64_t)sim_between(c, 1, 2 * AMOUNT_MAX) - AMOUNT_MAX;
    for (unsigned i = 0; i < 2; i++) {
        op->acts[i] = close ? SIM_REMOVE : SIM_MOVE;
        op->operations[i] = (struct operation){.kind = close ? OPERATION_DEL : OPERATION_SET,
            .key = op->names[i],
            .delta = i == 0 ? -amount : amount};
        op->serials[i] = close ? 0 : sim_history_serial(&op->sim->history);
    }
}

static void draw_watch(struct sim_client *c, struct sim_op *op)
{
    op->watches = sim_chance(&c->sim->clock, WATCH_PERMILLE);
    for (unsigned i = 0; i < op->n; i++) {
        op->watches = op->watches && c->has_noted[op->keys[i]];
        op->noted[i] = c->noted[op->keys[i]];
    }
}

struct sim_op *sim_transaction_draw_read(struct sim *sim, const unsigned *keys, unsigned n)
{
    struct sim_op *op = sim_op_create(sim, SIM_TRANSACTION, keys, n);
    for (unsigned i = 0; i < n; i++) {
        op->operations[i] = (struct operation){.key = op->names[i]};
    }
    return op;
}

struct sim_op *sim_transaction_draw(struct sim_client *c, bool writes)
{
    struct sim *sim = c->sim;
    unsigned keys[SIM_OP_KEYS_MAX];
    bool pair = sim_chance(&sim->clock, PAIR_PERMILLE);
    unsigned n =
        draw_transaction_keys(sim, pair, (unsigned)sim_between(&sim->clock, 1, SIM_OP_KEYS_MAX), keys);
    struct sim_op *op = sim_transaction_draw_read(sim, keys, n);
    pair = pair && n > 1 && sim->history.keys[keys[0]].kind == SIM_ACCOUNT;
    if (!writes) {
        return op;
    }
    draw_watch(c, op);
    if (pair) {
        draw_move(op);
    }
    for (unsigned i = pair ? 2 : 0; i < n; i++) {
        op->acts[i] = draw_act(sim, sim->history.keys[keys[i]].kind);
        draw_write(op, i);
    }
    return op;
}

/* ---- Evaluation ---- */

void sim_transaction_clear(struct sim_attempt *t)
{
    for (unsigned i = 0; i < t->op->n && t->op->kind == SIM_TRANSACTION; i++) {
        value_unref(t->seen[i].before);
        value_unref(t->seen[i].after);
        t->seen[i] = (struct sim_seen){0};
        operation_result_clear(&t->results[i]);
    }
}

void sim_transaction_note_read(struct sim_attempt *t, unsigned i, const struct transaction_value *found)
{
    struct sim_seen *seen = &t->seen[i];
    seen->was_read = true;
    seen->known = found->version_known;
    seen->version = found->version;
    seen->before = found->value == NULL ? NULL : value_ref(found->value);
    t->results[i].found = found->value != NULL;
    if (t->op->acts[i] == SIM_READ && found->value != NULL) {
        t->results[i].value = value_ref(found->value);
        t->results[i].version = found->version_known ? found->version : 0;
    }
}

/* Write @value, whose reference is taken over. */
static void write_value(struct sim_attempt *t, unsigned i, struct transaction *tx, uint8_t type,
    struct value *value, uint64_t expires_at_ms)
{
    struct sim_seen *seen = &t->seen[i];
    seen->after = value_ref(value);
    seen->wrote = true;
    transaction_put(tx, t->op->names[i], type, value, expires_at_ms);
}

static void delete_key(struct sim_attempt *t, unsigned i, struct transaction *tx)
{
    t->seen[i].wrote = t->seen[i].before != NULL; /* else nothing changes */
    transaction_delete(tx, t->op->names[i]);
}

static struct bytes value_before(const struct sim_attempt *t, unsigned i)
{
    const struct value *v = t->seen[i].before;
    return v == NULL ? bytes_of(NULL, 0) : value_bytes(v);
}

static struct bytes field_name(const struct sim_op *op, unsigned i, char *text)
{
    return bytes_of(text, (size_t)snprintf(text, SIM_VALUE_BYTES, "field%d", (int)op->operations[i].delta));
}

static void change_field(struct sim_attempt *t, unsigned i, struct transaction *tx, uint64_t expires_at_ms)
{
    struct sim_op *op = t->op;
    char text[SIM_VALUE_BYTES];
    struct field field = {.name = field_name(op, i, text), .value = op->operations[i].value};
    struct buf after;
    uint32_t changed = 1;
    buf_init(&after);
    if (op->acts[i] == SIM_SET_FIELD) {
        fields_set(value_before(t, i), &field, 1, &after);
    } else if (t->seen[i].before != NULL) {
        changed = fields_remove(value_before(t, i), &field.name, 1, &after);
    }
    CHECK(!after.failed);
    if (after.len > 0 && changed > 0) {
        write_value(t, i, tx, VALUE_HASH, value_create(buf_bytes(&after)), expires_at_ms);
    } else if (changed > 0) {
        delete_key(t, i, tx);
    }
    buf_deinit(&after);
}

static void put_text(
    struct sim_attempt *t, unsigned i, struct transaction *tx, struct bytes text, uint64_t expires_at_ms)
{
    write_value(t, i, tx, VALUE_STRING, value_create_joined(text, bytes_of(NULL, 0)), expires_at_ms);
}

static void apply_act(struct sim_attempt *t, unsigned i, struct transaction *tx, uint64_t expires_at_ms)
{
    struct sim_op *op = t->op;
    const struct operation *o = &op->operations[i];
    struct operation_result *result = &t->results[i];
    struct bytes before = value_before(t, i);
    char text[SIM_VALUE_BYTES];
    switch (op->acts[i]) {
    case SIM_READ:
        return;
    case SIM_PUT:
        put_text(t, i, tx, o->value, o->expires ? transaction_now_ms(tx) + o->expire_ms : 0);
        return;
    case SIM_REMOVE:
        delete_key(t, i, tx);
        return;
    case SIM_ADD:
        result->has_number = true;
        result->number = (before.len == 0 ? 0 : sim_history_number(before)) + o->delta;
        put_text(t, i, tx,
            bytes_of(text, (size_t)snprintf(text, sizeof text, "%lld", (long long)result->number)),
            expires_at_ms);
        return;
    case SIM_APPEND:
        result->has_length = true;
        result->length = (uint32_t)(before.len + o->value.len);
        write_value(t, i, tx, VALUE_STRING, value_create_joined(before, o->value), expires_at_ms);
        return;
    case SIM_SET_FIELD:
    case SIM_REMOVE_FIELD:
        change_field(t, i, tx, expires_at_ms);
        return;
    case SIM_MOVE:
        put_text(t, i, tx,
            bytes_of(
                text, sim_account_text(sim_account_read(before).amount + o->delta, op->serials[i], text)),
            0);
        return;
    }
}

enum status sim_transaction_evaluate(struct group_request *request, struct transaction *tx)
{
    struct sim_attempt *t = list_entry(request, struct sim_attempt, request);
    struct sim_op *op = t->op;
    uint64_t expires_at_ms[SIM_OP_KEYS_MAX] = {0};
    bool known = true, changed = false;
    sim_transaction_clear(t); /* release the results of an earlier call */
    for (unsigned i = 0; i < op->n; i++) {
        if (!op->blind[i]) {
            struct transaction_value found;
            transaction_get(tx, op->names[i], &found);
            sim_transaction_note_read(t, i, &found);
            expires_at_ms[i] = found.expires_at_ms;
            known = known && t->seen[i].known;
            changed = changed || (t->seen[i].known && t->seen[i].version != op->noted[i]);
        }
    }
    if (op->watches && changed) {
        return STATUS_CONDITION_FAILED;
    }
    if (op->watches && !known) {
        return STATUS_AGAIN;
    }
    for (unsigned i = 0; i < op->n; i++) {
        apply_act(t, i, tx, expires_at_ms[i]);
    }
    return STATUS_OK;
}
