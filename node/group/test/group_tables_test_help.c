#include "node/group/test/group_tables_test_help.h"

#include <inttypes.h>

#include "node/group/group_private.h"
#include "node/state/snapshots/state_snapshot.h"
#include "node/state/test/state_check.h"
#include "proto/base/integer.h"
#include "proto/fields.h"

/* ---- Mappings ---- */

void tables_define(struct fixture *f, const struct test_table *tables)
{
    struct maps *old = f->db_maps;
    f->db_maps = test_tables_create(maps_generation(old) + 1, tables);
    maps_unref(old);
}

void tables_adopt(struct fixture *f)
{
    db_failed(f, FLUSH_ERROR_MAPS, "the mappings have changed");
    fixture_pass(f, 10);
    db_taken(f, group_state(f->group)->flush.last_batch);
    fixture_commit(f, UINT32_MAX);
    assert_true(maps_equal(group_state(f->group)->maps, f->db_maps));
}

void tables_begin(struct fixture *f, const struct test_table *tables)
{
    Wblog__Level level = WBLOG__LEVEL__INIT;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    level.level = LEVEL_REMAKES;
    entry.command_case = WBLOG__ENTRY__COMMAND_LEVEL;
    entry.level = &level;
    fixture_commit(f, UINT32_MAX);
    fixture_apply(f, &entry);
    retain(f, 3600000, 1 << 20);
    tables_define(f, tables);
    tables_adopt(f);
}

/* ---- Requests ---- */

/* Read the words at *@text, up to the end or a ";". */
static void read_step(const char **text, struct call_step *step)
{
    while (**text != '\0' && **text != ';') {
        size_t len = strcspn(*text, " ;");
        assert_true(step->n < CALL_WORDS_MAX);
        step->words[step->n++] = bytes_of(*text, len);
        *text += len + strspn(*text + len, " ");
    }
    *text += strspn(*text, "; ");
}

static bool step_is(const struct call_step *step, const char *verb)
{
    return bytes_equal(step->words[0], bytes_from_text(verb));
}

static struct operation operation_of_step(struct call_step *step)
{
    fields_begin(&step->fields);
    for (size_t i = 2; i < step->n; i += 2) {
        fields_add(&step->fields, step->words[i], step->words[i + 1]);
    }
    fields_end(&step->fields, (uint32_t)step->n / 2 - 1);
    struct operation op = {.kind = OPERATION_HASH, .key = step->words[1], .value = buf_bytes(&step->fields)};
    if (step_is(step, "add")) {
        op.kind = OPERATION_ADD;
    } else if (step_is(step, "xadd")) {
        op.kind = OPERATION_APPEND_ROW;
    } else if (step_is(step, "del")) {
        op.kind = OPERATION_DEL;
    } else if (step_is(step, "hdel") || step_is(step, "put")) {
        op.hash = step_is(step, "put") ? HASH_REPLACE : HASH_DEL;
    } else if (step_is(step, "incr")) {
        op.kind = step->words[2].data[0] == '-' ? OPERATION_INCR : OPERATION_HASH;
        op.hash = HASH_INCR;
        op.delta = strtoll((const char *)step->words[3].data, NULL, 10);
    }
    return op;
}

static void call_say(struct call *c, struct bytes text)
{
    snprintf(c->answer, sizeof c->answer, "%.*s", (int)text.len, (const char *)text.data);
}

static void call_on_done(struct group_request *r)
{
    struct call *c = list_entry(r, struct call, r);
    c->done = true;
    for (uint32_t i = 0; i < c->n_steps; i++) {
        if (c->results[i].value != NULL) {
            call_say(c, value_bytes(c->results[i].value));
        } else if (c->results[i].has_number) {
            snprintf(c->answer, sizeof c->answer, "%" PRId64, c->results[i].number);
        }
        operation_result_clear(&c->results[i]);
        buf_deinit(&c->steps[i].fields);
    }
    if (r->message != NULL) {
        call_say(c, bytes_from_text(r->message));
    }
}

void call_init_update(struct call *c, const char *text)
{
    *c = (struct call){.r = {.op = GROUP_UPDATE, .conn_id = 1, .done = call_on_done}};
    for (; *text != '\0'; c->n_steps++) {
        assert_true(c->n_steps < CALL_STEPS_MAX);
        read_step(&text, &c->steps[c->n_steps]);
        c->operations[c->n_steps] = operation_of_step(&c->steps[c->n_steps]);
    }
    c->r.n = c->n_steps;
    c->r.update.operations = c->operations;
    c->r.results = c->results;
}

static void call_run_steps(struct call *c, struct transaction *t)
{
    for (const struct call_step *step = c->steps; step < c->steps + c->n_steps; step++) {
        struct bytes key = step->words[1];
        struct transaction_value now;
        if (step_is(step, "add")) {
            transaction_add(t, key, step->words + 2, step->n / 2 - 1);
        } else if (step_is(step, "xadd")) {
            transaction_append_row(t, key, step->words + 2, step->n / 2 - 1, c->answer);
        } else if (step_is(step, "set")) {
            transaction_put(t, key, VALUE_HASH, value_create(buf_bytes(&step->fields)), 0);
        } else if (step_is(step, "del")) {
            transaction_delete(t, key);
        } else if (step_is(step, "hdel")) {
            const struct transaction_change change = {.fields = step->words + 2, .n_fields = 1, .step = 1};
            uint32_t removed;
            transaction_go_by_copy(t, key);
            transaction_get(t, key, &now);
            transaction_update(
                t, key, VALUE_HASH, value_hash_remove(now.value, change.fields, 1, &removed), 0, &change);
        } else {
            assert_true(step_is(step, "get"));
            transaction_get(t, key, &now);
            if (now.value != NULL && now.type == VALUE_HASH) {
                test_hash_print(value_bytes(now.value), c->answer);
            } else {
                call_say(c, now.value != NULL ? value_bytes(now.value) : bytes_from_text("-"));
            }
        }
    }
}

static enum status call_evaluate(struct group_request *r, struct transaction *t)
{
    call_run_steps(list_entry(r, struct call, r), t);
    return STATUS_OK;
}

void call_init_transaction(struct call *c, const char *text)
{
    call_init_update(c, text);
    c->r = (struct group_request){.op = GROUP_TRANSACTION,
        .conn_id = 1,
        .done = call_on_done,
        .keys = c->keys,
        .transaction = {.evaluate = call_evaluate, .blind = c->blind, .read_only = true}};
    for (const struct call_step *step = c->steps; step < c->steps + c->n_steps; step++) {
        if (c->r.n == 0 || !bytes_equal(c->keys[c->r.n - 1], step->words[1])) {
            c->blind[c->r.n] = true;
            c->keys[c->r.n++] = step->words[1];
        }
        if (step_is(step, "get") || step_is(step, "del")) {
            c->blind[c->r.n - 1] = false;
        }
        if (!step_is(step, "get")) {
            c->r.transaction.read_only = false;
        }
    }
}

void call_submit(struct fixture *f, struct call *c)
{
    group_submit(f->group, &c->r);
    fixture_turn(f);
}

void call_begin(struct fixture *f, struct call *c, const char *text)
{
    call_init_transaction(c, text);
    call_submit(f, c);
}

static enum status call_evaluate_in_draft(struct group_request *r, struct transaction *t)
{
    struct call *c = list_entry(r, struct call, r);
    bool adopted = c->draft != NULL && transaction_adopt(t, c->draft);
    transaction_draft_destroy(c->draft);
    c->draft = NULL;
    if (adopted) {
        return STATUS_OK;
    }
    c->draft = transaction_draft_create(r);
    call_run_steps(c, c->draft);
    return transaction_pause(t);
}

void call_begin_draft(struct fixture *f, struct call *c, const char *text)
{
    call_init_transaction(c, text);
    c->r.transaction.evaluate = call_evaluate_in_draft;
    c->r.transaction.open_keys = true;
    call_submit(f, c);
}

void call_end(struct fixture *f, struct call *c, enum status status, const char *answer)
{
    fixture_turn(f);
    fixture_commit(f, UINT32_MAX);
    fixture_turn(f);
    assert_true(c->done);
    assert_string_equal(status_name(c->r.status), status_name(status));
    if (answer != NULL && (status == STATUS_OK || strstr(c->answer, answer) == NULL)) {
        assert_string_equal(c->answer, answer);
    }
}

void call_update(struct fixture *f, struct call *c, const char *text)
{
    call_init_update(c, text);
    call_submit(f, c);
    fixture_commit(f, UINT32_MAX);
}

void update_now(struct fixture *f, const char *text, enum status status, const char *answer)
{
    struct call c;
    call_init_update(&c, text);
    call_submit(f, &c);
    call_end(f, &c, status, answer);
}

void assert_row(struct fixture *f, const char *key, const char *expected)
{
    struct call c;
    char text[64];
    snprintf(text, sizeof text, "get %s", key);
    call_begin(f, &c, text);
    call_end(f, &c, STATUS_OK, expected);
}

/* ---- The database ---- */

static struct bytes key_of_load(const struct fixture *f)
{
    assert_int_equal(f->load_keys, 1);
    return bytes_of(f->load_asked.data + 4, f->load_asked.len - 4);
}

static void deliver_rows(struct fixture *f, struct load_result *result)
{
    result->fence_found = true;
    result->maps_generation = maps_generation(f->db_maps);
    group_loader_events.loaded(f->group, f->load_token, result);
    fixture_turn(f);
}

void loader_answer_row(struct fixture *f, const char *fields, uint64_t last_batch)
{
    struct load_row row = {.key = key_of_load(f)};
    struct buf value = {0};
    if (fields != NULL) {
        const struct map *map = maps_find(f->db_maps, row.key);
        struct bytes texts[MAP_FIELDS_MAX] = {0};
        struct call_step step = {0};
        read_step(&fields, &step);
        assert_true(map_split_key(map, row.key, texts));
        for (size_t i = 0; i < step.n; i += 2) {
            if (bytes_equal(step.words[i], bytes_from_text("ttl"))) {
                assert_true(integer_parse_digits(step.words[i + 1], UINT32_MAX, &row.expires_at_ms));
                row.expires_at_ms += group_stamp(&f->group->context);
            } else if (bytes_equal(step.words[i], bytes_from_text("hidden"))) {
                row.hidden = true;
            } else {
                texts[map_find_field(map, step.words[i]) - map->fields] = step.words[i + 1];
            }
        }
        map_join_value(map, texts, &value);
        row.type = map->kind->row_type;
        row.value = buf_bytes(&value);
    }
    deliver_rows(f, &(struct load_result){.rows = &row,
                        .n = fields != NULL && !row.hidden ? 1 : 0,
                        .null_rows = &row,
                        .null_rows_n = row.hidden ? 1 : 0,
                        .last_batch = last_batch});
    buf_deinit(&value);
}

void loader_answer_null(struct fixture *f, bool hidden)
{
    struct load_row row = {.key = key_of_load(f), .hidden = hidden};
    deliver_rows(
        f, &(struct load_result){
               .null_rows = &row, .null_rows_n = 1, .last_batch = group_state(f->group)->flush.last_batch});
}

void load_row(struct fixture *f, const char *key, const char *fields)
{
    struct call c;
    char text[32];
    snprintf(text, sizeof text, "get %s", key);
    call_begin(f, &c, text);
    loader_answer_row(f, fields, group_state(f->group)->flush.last_batch);
    call_end(f, &c, STATUS_OK, NULL);
}

void mark_exact(struct fixture *f, uint64_t batch)
{
    group_flusher_events()->stored(
        group_flusher_events_data(f->group), batch, (struct flush_outcome){.exact = bytes_from_text("\xff")});
}

void pass_through_snapshot(struct fixture *f)
{
    struct buf snapshot = {0};
    state_snapshot(group_state(f->group), &snapshot);
    assert_int_equal(state_restore(&f->group->context.state, buf_bytes(&snapshot)), STATUS_OK);
    buf_deinit(&snapshot);
    state_check_invariants(group_state(f->group));
}

static void await_reconnect(struct fixture *f)
{
    for (int i = 0; i < 1000 && f->db_call == DB_NONE; i++) { /* the pause grows with each failure */
        fixture_pass(f, 10);
    }
}

void fail_batch(struct fixture *f, enum flush_error_class class)
{
    flush_batch_deinit(&f->sent[--f->sent_n]);
    db_failed(f, class, "failed");
    fixture_pass(f, 20);
    await_reconnect(f);
    db_taken(f, group_state(f->group)->flush.last_batch);
}

uint64_t assert_sends(struct fixture *f, const char *rows)
{
    unsigned before = f->sent_n;
    if (f->noting) {
        db_heartbeat_done(f);
    }
    fixture_pass(f, 100);
    fixture_commit(f, UINT32_MAX);
    assert_int_equal(f->sent_n, before + 1);
    assert_string_equal(f->sent_rows, rows);
    return f->sent[before].id;
}

void rewind_group(struct fixture *f, uint64_t batch)
{
    db_failed(f, FLUSH_ERROR_OUTAGE, "connection refused");
    await_reconnect(f);
    db_taken(f, batch);
    fixture_commit(f, 1);
    assert_int_equal(group_state(f->group)->flush.last_batch, batch);
}
