/* The flusher of a simulated node: it writes to the fake database. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/fakes/fake_server.h"
#include "flush/flush_batch.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* ---- Connections, of which a node has a limited number ---- */

/* This long after its first batch on a connection, a group must give way to a group that waits. */
enum { HOLD_MAX_US = 1000 * 1000 };

void fake_slots_init(struct fake_slots *slots, unsigned connections)
{
    slots->free = connections;
    list_init(&slots->waiting);
}

static void connect_with(struct fake_flusher *f, struct statement *first)
{
    f->backend = backend_create(f);
    backend_send(f->backend, first);
}

static void release_slot(struct fake_flusher *f)
{
    struct fake_slots *slots = f->slots;
    list_remove(&f->slot_link);
    if (!f->has_slot) {
        return;
    }
    f->has_slot = false;
    struct list *first = list_pop_front(&slots->waiting);
    if (first == NULL) {
        slots->free++;
        return;
    }
    struct fake_flusher *other = list_entry(first, struct fake_flusher, slot_link);
    struct statement *st = other->pending;
    other->pending = NULL;
    other->has_slot = true;
    connect_with(other, st);
}

static void forget_answers(struct fake_flusher *f)
{
    while (!list_empty(&f->answers)) {
        struct answer *a = list_entry(f->answers.next, struct answer, link);
        sim_cancel(f->db->clock, &a->event);
        list_remove(&a->link);
        fake_faults_free(a->faults, a->n_faults);
        free(a);
    }
}

static void flusher_disconnect(void *flusher)
{
    struct fake_flusher *f = flusher;
    forget_answers(f);
    f->epoch = 0;
    f->under_way = 0;
    f->heartbeat_sent = false;
    f->first_batch_us = 0;
    f->must_release = false;
    f->isolating = FAKE_NOT_ISOLATING;
    if (f->pending != NULL) {
        statement_free(f->db, f->pending);
        f->pending = NULL;
    }
    if (f->backend != NULL) {
        struct backend *b = f->backend;
        f->backend = NULL;
        backend_detach(b);
    }
    release_slot(f);
}

static void flusher_release(void *flusher)
{
    struct fake_flusher *f = flusher;
    CHECK(f->under_way == 0);
    flusher_disconnect(f);
}

static bool flusher_wanted(void *flusher)
{
    struct fake_flusher *f = flusher;
    bool wanted = f->slots != NULL && !list_empty(&f->slots->waiting);
    f->must_release = f->must_release && wanted;
    return wanted;
}

/* Call it for each new batch. One late batch is allowed, because its BEGIN may have waited for a slow log. */
static void check_connection_is_shared(struct fake_flusher *f)
{
    CHECK(!f->must_release && "another group has waited for this connection since the batch before");
    if (f->first_batch_us == 0) {
        f->first_batch_us = f->db->clock->now_us;
    }
    f->must_release = flusher_wanted(f) && f->db->clock->now_us >= f->first_batch_us + HOLD_MAX_US;
}

static void reconnect(struct fake_flusher *f, struct statement *first)
{
    flusher_disconnect(f);
    f->under_way = 1;
    if (f->slots == NULL) {
        connect_with(f, first);
    } else if (f->slots->free > 0) {
        f->slots->free--;
        f->has_slot = true;
        connect_with(f, first);
    } else {
        f->db->slot_waits++;
        f->pending = first;
        list_push_back(&f->slots->waiting, &f->slot_link);
    }
}

/* ---- Answers ---- */

void fake_faults_free(struct fake_fault *faults, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        buf_deinit(&faults[i].key);
    }
    free(faults);
}

static void on_isolated(struct fake_flusher *f, const struct answer *a)
{
    struct flush_fault *faults = xcalloc(a->n_faults + 1, sizeof *faults);
    for (size_t i = 0; i < a->n_faults; i++) {
        faults[i].key = buf_bytes(&a->faults[i].key);
        memcpy(faults[i].sqlstate, a->faults[i].sqlstate, sizeof faults[i].sqlstate);
        faults[i].message = a->faults[i].message;
    }
    CHECK(f->isolating == FAKE_ISOLATING);
    f->isolating = FAKE_ISOLATED;
    f->events->isolated(f->events_data, a->batch, faults, (uint32_t)a->n_faults);
    free(faults);
}

static void on_answer(struct sim_event *event)
{
    struct answer a = *list_entry(event, struct answer, event);
    struct fake_flusher *f = a.client;
    struct answer *heap = list_entry(event, struct answer, event);
    list_remove(&heap->link);
    free(heap);
    f->under_way -= a.kind != ANSWER_FAILED;
    if (f->slots != NULL && (a.kind == ANSWER_INSPECTED || a.kind == ANSWER_CLAIMED)) {
        flusher_disconnect(f); /* as pg_flusher.c does: group 0 may need the slot for its claim */
    }
    switch (a.kind) {
    case ANSWER_INSPECTED:
        f->events->inspected(f->events_data, &a.inspected);
        break;
    case ANSWER_CLAIMED:
        f->events->claimed(f->events_data);
        break;
    case ANSWER_ACQUIRED:
        f->epoch = a.row.epoch;
        f->lock_timed_out = false;
        f->generation = a.schema.generation;
        a.row.last_batches = a.last_batches;
        a.row.n_last_batches = a.n_last_batches;
        a.row.ids = (struct id_survey){
            a.row.incarnation, a.row.incarnation, bytes_of(a.sequence.marks, a.sequence.marks_len)};
        a.row.maps = fake_schema_maps(&a.schema, f->db->defect == FAKE_DB_CASCADES_UNORDERED);
        f->events->acquired(f->events_data, &a.row);
        maps_unref(a.row.maps);
        break;
    case ANSWER_COMMITTED:
        f->isolating = FAKE_NOT_ISOLATING;
        if (a.has_exact) {
            f->events->stored(
                f->events_data, a.batch, (struct flush_outcome){.exact = bytes_of(a.exact, sizeof a.exact)});
        }
        f->events->committed(f->events_data, a.batch, a.clock_us);
        break;
    case ANSWER_ISOLATED:
        on_isolated(f, &a);
        break;
    case ANSWER_HEARTBEAT:
        f->heartbeat_sent = false;
        f->events->heartbeat_done(f->events_data, a.clock_us);
        break;
    case ANSWER_FAILED:
        flusher_disconnect(f);
        f->lock_timed_out = a.lock_timeout;
        f->events->failed(f->events_data, &a.error);
        break;
    }
    fake_faults_free(a.faults, a.n_faults);
}

void fake_flusher_answer(struct fake_flusher *client, const struct answer *content)
{
    struct sim_clock *clock = client->db->clock;
    struct answer *a = xmalloc(sizeof *a);
    *a = *content;
    memset(&a->event, 0, sizeof a->event);
    a->client = client;
    list_push_back(&client->answers, &a->link);
    uint64_t at_us = clock->now_us + fake_db_latency(client->db);
    if (at_us <= client->last_answer_us) {
        at_us = client->last_answer_us + 1;
    }
    client->last_answer_us = at_us;
    sim_schedule(clock, &a->event, client->process, at_us - clock->now_us, on_answer);
}

/* ---- Calls ---- */

static void flusher_inspect(void *flusher, const uint8_t cluster_id[CLUSTER_ID_BYTES])
{
    struct flush_identity asked = {0};
    memcpy(asked.cluster_id, cluster_id, CLUSTER_ID_BYTES);
    reconnect(flusher, statement_create(STATEMENT_INSPECT, &asked));
}

static void flusher_claim(
    void *flusher, const struct flush_identity *id, const struct flush_inspected *expected)
{
    struct statement *st = statement_create(STATEMENT_CLAIM, id);
    st->expected = *expected;
    reconnect(flusher, st);
}

static void flusher_acquire(void *flusher, const struct flush_identity *id, uint64_t term)
{
    struct fake_flusher *f = flusher;
    struct statement *st = statement_create(STATEMENT_ACQUIRE, id);
    st->term = term;
    st->terminate = f->lock_timed_out;
    f->identity = *id;
    reconnect(f, st);
}

/* Send @st on the present connection. If that is broken, the answer that says so is on its way. */
static void send_statement(struct fake_flusher *f, struct statement *st)
{
    f->under_way++;
    st->generation = f->generation;
    if (f->backend == NULL) {
        CHECK(!list_empty(&f->answers));
        statement_free(f->db, st);
    } else {
        backend_send(f->backend, st);
    }
}

static struct bytes statement_keep(struct statement *st, struct bytes borrowed)
{
    if (borrowed.len == 0) {
        return borrowed.data == NULL ? borrowed : bytes_from_text("");
    }
    return bytes_of(memcpy(arena_alloc(&st->arena, borrowed.len), borrowed.data, borrowed.len), borrowed.len);
}

static void copy_table_rows(
    const struct fake_flusher *f, const struct flush_batch *batch, struct statement *st)
{
    st->n_table_rows = batch->n_table_rows;
    st->table_rows = arena_alloc(&st->arena, (st->n_table_rows + 1) * sizeof *st->table_rows);
    st->maps = st->n_table_rows > 0 ? maps_ref(batch->table_rows[0].map->owner) : NULL;
    for (size_t i = 0; i < st->n_table_rows; i++) {
        struct flush_table_row *w = &st->table_rows[i];
        *w = batch->table_rows[i];
        CHECK(w->map->owner == st->maps && st->maps->generation == f->generation);
        w->row.key = statement_keep(st, w->row.key);
        w->row.value = statement_keep(st, w->row.value);
        w->sums = statement_keep(st, w->sums);
        if (f->db->defect == FAKE_DB_NEW_OVERWRITES) {
            w->changed_columns &= ~CHANGED_NEW;
        } else if (f->db->defect == FAKE_DB_DELETE_JOINED && !w->row.deleted) {
            w->changed_columns &= ~CHANGED_DELETED;
        }
    }
}

static void flusher_send(void *flusher, struct flush_batch *batch)
{
    struct fake_flusher *f = flusher;
    CHECK(f->epoch != 0 && "only after taken");
    CHECK(!batch->isolate || f->under_way == 0);
    struct statement *st = statement_create(STATEMENT_BATCH, &f->identity);
    st->again = f->isolating != FAKE_NOT_ISOLATING;
    CHECK(!st->again || (f->isolating == FAKE_ISOLATED && batch->isolate && batch->id == f->yielding_batch));
    if (!st->again) {
        check_connection_is_shared(f);
    }
    f->yielding_batch = batch->yields ? batch->id : 0;
    st->epoch = f->epoch;
    st->batch = *batch;
    copy_table_rows(f, batch, st);
    flush_batch_init(batch);
    statement_decode_batch(st);
    f->isolating = st->batch.isolate ? FAKE_ISOLATING : FAKE_NOT_ISOLATING;
    send_statement(f, st);
}

static void copy_quarantine(struct statement *st, const struct flush_quarantine *copy)
{
    if (copy == NULL) {
        return;
    }
    st->has_copy = true;
    st->n_copy = copy->n;
    st->copy = xcalloc((size_t)copy->n + 1, sizeof *st->copy);
    for (uint32_t i = 0; i < copy->n; i++) {
        const struct flush_quarantined *row = &copy->rows[i];
        struct fake_quarantine_row *shown = &st->copy[i];
        CHECK(row->sqlstate != NULL && row->message != NULL);
        shown->group = st->identity.group;
        buf_append(&shown->key, row->key.data, row->key.len);
        shown->version = row->version;
        shown->attempts = row->attempts;
        strncpy(shown->sqlstate, row->sqlstate, sizeof shown->sqlstate - 1);
    }
}

static void flusher_finish(
    void *flusher, const struct flush_heartbeat *heartbeat, const struct flush_quarantine *copy)
{
    struct fake_flusher *f = flusher;
    CHECK(f->isolating == FAKE_ISOLATED);
    f->isolating = FAKE_FINISHING;
    struct statement *st = statement_create(STATEMENT_FINISH, &f->identity);
    st->heartbeat = *heartbeat;
    copy_quarantine(st, copy);
    send_statement(f, st);
}

static void flusher_heartbeat(void *flusher, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t last_batch)
{
    struct fake_flusher *f = flusher;
    CHECK(f->epoch != 0 && !f->heartbeat_sent && f->isolating == FAKE_NOT_ISOLATING);
    f->heartbeat_sent = true;
    struct statement *st = statement_create(STATEMENT_HEARTBEAT, &f->identity);
    st->epoch = f->epoch;
    st->heartbeat = *heartbeat;
    st->last_batch = last_batch;
    copy_quarantine(st, copy);
    send_statement(f, st);
}

const struct flusher_ops fake_flusher_ops = {
    .inspect = flusher_inspect,
    .claim = flusher_claim,
    .acquire = flusher_acquire,
    .send = flusher_send,
    .finish = flusher_finish,
    .heartbeat = flusher_heartbeat,
    .disconnect = flusher_disconnect,
    .release = flusher_release,
    .wanted = flusher_wanted,
};

void fake_flusher_init(struct fake_flusher *f, struct fake_db *db, struct fake_slots *slots,
    struct sim_process *process, const struct flusher_events *events, void *events_data)
{
    *f = (struct fake_flusher){
        .db = db, .slots = slots, .process = process, .events = events, .events_data = events_data};
    list_init(&f->answers);
    list_init(&f->slot_link);
}

void fake_flusher_deinit(struct fake_flusher *f)
{
    flusher_disconnect(f);
}
