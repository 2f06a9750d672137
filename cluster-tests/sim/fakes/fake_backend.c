/* The server processes of the fake database: each runs the statements of one connection, one after
 * another. */
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/fakes/fake_server.h"
#include "flush/flush_batch.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

struct statement *statement_create(enum statement_kind kind, const struct flush_identity *id)
{
    struct statement *st = xcalloc(1, sizeof *st);
    st->kind = kind;
    st->identity = *id;
    list_init(&st->link);
    flush_batch_init(&st->batch);
    return st;
}

void statement_free(struct fake_db *db, struct statement *st)
{
    sim_cancel(db->clock, &st->event);
    list_remove(&st->link);
    for (uint32_t i = 0; st->hashes != NULL && i < st->batch.upserts; i++) {
        buf_deinit(&st->hashes[i]);
    }
    free(st->hashes);
    flush_batch_deinit(&st->batch);
    fake_quarantine_free(st->copy, st->n_copy);
    free(st->writes);
    arena_deinit(&st->arena);
    maps_unref(st->maps);
    free(st->refused);
    fake_faults_free(st->faults, st->n_faults);
    free(st);
}

struct backend *backend_create(struct fake_flusher *client)
{
    struct backend *b = xcalloc(1, sizeof *b);
    b->db = client->db;
    b->client = client;
    b->last_arrival_us = b->db->clock->now_us + b->db->connect_us;
    list_init(&b->arriving);
    list_init(&b->queue);
    list_init(&b->wait_link);
    list_push_back(&b->db->backends, &b->link);
    return b;
}

/* ---- Locks ---- */

static void backend_begin(struct backend *b);
static void backend_work(struct backend *b);
static void backend_next(struct backend *b);

static struct fake_lock *backend_lock(struct backend *b)
{
    return &b->db->locks[b->current->identity.group];
}

/* Give @lock, which is free, to the next one that waits for it. */
static void lock_pass_on(struct fake_lock *lock)
{
    if (lock->foreign_waits) {
        lock->foreign_waits = false;
        lock->foreign = true;
        return;
    }
    struct list *first = list_pop_front(&lock->waiting);
    if (first != NULL) {
        backend_begin(list_entry(first, struct backend, wait_link));
    }
}

static void backend_unlock(struct backend *b)
{
    struct fake_lock *lock = backend_lock(b);
    if (lock->holder == b) {
        lock->holder = NULL;
        lock_pass_on(lock);
    }
}

void fake_db_lock_fence(struct fake_db *db, uint32_t group, bool lock)
{
    struct fake_lock *l = &db->locks[group];
    if (lock) {
        l->foreign_waits = l->holder != NULL;
        l->foreign = l->holder == NULL;
        return;
    }
    bool had = l->foreign;
    l->foreign = false;
    l->foreign_waits = false;
    if (had) {
        lock_pass_on(l);
    }
}

void fake_db_lock_rows(struct fake_db *db, bool lock)
{
    db->rows_locked = lock;
    db->n_locked_keys = 0;
    struct list *first;
    while (!lock && (first = list_pop_front(&db->row_waits)) != NULL) {
        backend_work(list_entry(first, struct backend, wait_link));
    }
}

void fake_db_lock_key(struct fake_db *db, struct bytes key)
{
    CHECK(db->n_locked_keys < FAKE_LOCKED_ROWS_MAX && key.len < FAKE_TEXT_BYTES);
    db->locked_keys[db->n_locked_keys] = (struct fake_text){""};
    memcpy(db->locked_keys[db->n_locked_keys++].chars, key.data, key.len);
}

/* ---- The end of a transaction, or of a process ---- */

static void backend_release_current(struct backend *b)
{
    if (b->current == NULL) {
        return;
    }
    struct statement *st = b->current;
    sim_cancel(b->db->clock, &b->work);
    sim_cancel(b->db->clock, &b->wait_timer);
    list_remove(&b->wait_link);
    backend_unlock(b);
    b->current = NULL;
    statement_free(b->db, st);
}

static void statements_free(struct fake_db *db, struct list *statements)
{
    while (!list_empty(statements)) {
        statement_free(db, list_entry(statements->next, struct statement, link));
    }
}

static void backend_free(struct backend *b)
{
    statements_free(b->db, &b->arriving);
    statements_free(b->db, &b->queue);
    backend_release_current(b);
    list_remove(&b->link);
    free(b);
}

static void backend_free_if_done(struct backend *b)
{
    if (b->client == NULL && b->current == NULL && list_empty(&b->arriving) && list_empty(&b->queue)) {
        backend_free(b);
    }
}

void backend_detach(struct backend *b)
{
    b->client = NULL;
    if (sim_chance(b->db->clock, 400)) {
        statements_free(b->db, &b->arriving); /* lost with the connection */
    }
    if (sim_chance(b->db->clock, 300)) {
        statements_free(b->db, &b->queue); /* the server noticed before it ran them */
    }
    bool open = b->current != NULL && b->current->isolated && !sim_scheduled(&b->work);
    if (open && list_empty(&b->arriving) && list_empty(&b->queue) && sim_chance(b->db->clock, 700)) {
        backend_release_current(b); /* noticed; else it waits for a client that has disconnected */
    }
    backend_free_if_done(b);
}

/* Report a broken connection to the client, after the answers that it was sent before. */
static void backend_break_connection(struct backend *b)
{
    if (b->client == NULL) {
        return;
    }
    struct answer gone = {.kind = ANSWER_FAILED};
    fake_error(&gone.error, FLUSH_ERROR_OUTAGE, "", "server closed the connection unexpectedly");
    fake_flusher_answer(b->client, &gone);
    b->client->backend = NULL;
    b->client = NULL;
}

void backend_die(struct backend *b)
{
    backend_break_connection(b);
    backend_free(b);
}

/* Refuse the current transaction. The statements behind it in the pipeline fail as well, as the client
 * disconnects. */
static void backend_refuse(
    struct backend *b, enum flush_error_class class, const char *sqlstate, const char *message)
{
    transaction_fail(b, class, sqlstate, message);
    backend_release_current(b);
    backend_next(b);
}

/* ---- A transaction ---- */

static void on_lock_timeout(struct sim_event *event)
{
    struct backend *b = list_entry(event, struct backend, wait_timer);
    b->db->lock_timeouts++;
    backend_refuse(b, FLUSH_ERROR_TRANSIENT, "55P03", "canceling statement due to lock timeout");
}

static void on_client_idle(struct sim_event *event)
{
    backend_die(list_entry(event, struct backend, wait_timer));
}

static void backend_wait(struct backend *b, struct list *queue)
{
    list_push_back(queue, &b->wait_link);
    sim_schedule(b->db->clock, &b->wait_timer, NULL, b->db->lock_timeout_us, on_lock_timeout);
}

static void on_transaction_end(struct sim_event *event)
{
    struct backend *b = list_entry(event, struct backend, work);
    struct fake_db *db = b->db;
    if (b->doomed) {
        backend_die(b);
        return;
    }
    /* The COMMIT takes effect, but its answer is lost: the connection breaks just before. */
    if (b->client != NULL && sim_chance(db->clock, db->cut_permille)) {
        db->lost_answers++;
        backend_break_connection(b);
    }
    transaction_end(b);
    if (b->current->isolated) {
        if (!list_empty(&b->queue)) {
            backend_next(b);
        } else if (b->client == NULL && list_empty(&b->arriving)) {
            backend_free(b);
        } else {
            sim_schedule(db->clock, &b->wait_timer, NULL, db->idle_timeout_us, on_client_idle);
        }
        return;
    }
    backend_release_current(b);
    backend_next(b);
}

static bool backend_wants_lock(const struct backend *b)
{
    return b->current->kind == STATEMENT_ACQUIRE || b->current->kind == STATEMENT_BATCH ||
           b->current->kind == STATEMENT_HEARTBEAT;
}

/* Work until the COMMIT: all locks are held. */
static void backend_work(struct backend *b)
{
    struct fake_db *db = b->db;
    sim_cancel(db->clock, &b->wait_timer);
    uint64_t work_us = sim_between(db->clock, db->work_min_us, db->work_max_us);
    b->doomed = sim_chance(db->clock, db->cut_permille);
    if (sim_chance(db->clock, db->slow_permille)) {
        work_us = sim_between(db->clock, work_us, db->slow_max_us);
        b->doomed = b->doomed || sim_chance(db->clock, 300);
    }
    sim_schedule(db->clock, &b->work, NULL, work_us, on_transaction_end);
}

/* Check the current transaction, which has its lock, and let it work. */
static void backend_begin(struct backend *b)
{
    struct fake_db *db = b->db;
    sim_cancel(db->clock, &b->wait_timer);
    if (backend_wants_lock(b) && backend_lock(b)->holder == NULL) {
        backend_lock(b)->holder = b;
    }
    if (!transaction_permitted(b)) {
        backend_release_current(b);
        backend_next(b);
        return;
    }
    if (sim_chance(db->clock, db->transient_permille)) {
        bool deadlock = sim_chance(db->clock, 500);
        backend_refuse(b, FLUSH_ERROR_TRANSIENT, deadlock ? "40P01" : "57014",
            deadlock ? "deadlock detected" : "canceling statement due to statement timeout");
        return;
    }
    if (b->current->kind == STATEMENT_BATCH && !b->current->batch.yields && transaction_meets_lock(b)) {
        backend_wait(b, &db->row_waits);
        return;
    }
    backend_work(b);
}

/* End the isolating batch that is waiting for its client, as @st says. */
static void backend_finish_isolated(struct backend *b, struct statement *st)
{
    struct statement *open = b->current;
    open->heartbeat = st->heartbeat;
    open->has_copy = st->has_copy;
    open->copy = st->copy;
    open->n_copy = st->n_copy;
    st->copy = NULL;
    st->n_copy = 0;
    statement_free(b->db, st);
    backend_work(b);
}

/* Undo the rows of the isolating batch that is waiting for its client, and write those of @st. */
static void backend_replace_isolated(struct backend *b, struct statement *st)
{
    struct statement *open = b->current;
    st->committed = open->committed;
    st->clock_us = open->clock_us;
    b->current = st;
    b->db->sent_again++;
    statement_free(b->db, open);
    backend_work(b);
}

/* Terminate the processes that hold or wait for the fence lock that @b wants. They belong to older
 * leaders: an acquisition with an older term than that in the row terminates nobody. */
static void backend_terminate_others(struct backend *b)
{
    const struct statement *take = b->current;
    const struct fake_fence *fence = &b->db->content.fences[take->identity.group];
    if (fence->term > take->term) {
        return;
    }
    list_for_each (it, tmp, &b->db->backends) {
        struct backend *other = list_entry(it, struct backend, link);
        if (other != b && other->current != NULL && backend_wants_lock(other) &&
            other->current->identity.group == take->identity.group) {
            b->db->terminated++;
            /* The lock passes to a backend that is terminated as well, or to a client outside the cluster. */
            list_remove(&other->wait_link);
            backend_die(other);
            tmp = b->db->backends.next; /* the list may have changed */
        }
    }
}

static void backend_next(struct backend *b)
{
    bool open = b->current != NULL && b->current->isolated;
    struct list *first = b->current == NULL || open ? list_pop_front(&b->queue) : NULL;
    if (first == NULL) {
        backend_free_if_done(b);
        return;
    }
    struct statement *st = list_entry(first, struct statement, link);
    if (open != (st->kind == STATEMENT_FINISH || st->again)) {
        CHECK(!open);              /* no other statement follows an open transaction */
        statement_free(b->db, st); /* its batch was refused, or has ended */
        backend_next(b);
        return;
    }
    if (sim_chance(b->db->clock, b->db->cut_permille)) {
        statement_free(b->db, st);
        backend_die(b);
        return;
    }
    if (open) {
        (st->again ? backend_replace_isolated : backend_finish_isolated)(b, st);
        return;
    }
    b->current = st;
    if (st->kind == STATEMENT_ACQUIRE && st->terminate) {
        backend_terminate_others(b);
    }
    struct fake_lock *lock = backend_lock(b);
    if (backend_wants_lock(b) && (lock->holder != NULL || lock->foreign)) {
        bool take = st->kind == STATEMENT_ACQUIRE;
        b->db->fence_waits += take;
        if (!take || b->db->defect != FAKE_DB_ACQUIRE_SKIPS_LOCK) {
            backend_wait(b, &lock->waiting);
            return;
        }
    }
    backend_begin(b);
}

static void on_statement_arrived(struct sim_event *event)
{
    struct statement *st = list_entry(event, struct statement, event);
    struct backend *b = st->backend;
    if (b->db->down) {
        backend_die(b);
        return;
    }
    list_remove(&st->link);
    list_push_back(&b->queue, &st->link);
    bool open = b->current != NULL && b->current->isolated && !sim_scheduled(&b->work);
    if (b->current == NULL || open) {
        backend_next(b);
    }
}

void backend_send(struct backend *b, struct statement *statement)
{
    struct sim_clock *clock = b->db->clock;
    uint64_t at_us = clock->now_us + fake_db_latency(b->db);
    if (sim_chance(clock, b->db->slow_permille)) {
        at_us += sim_random(clock, b->db->slow_max_us); /* lost, and sent again by TCP */
    }
    if (at_us <= b->last_arrival_us) {
        at_us = b->last_arrival_us + 1;
    }
    b->last_arrival_us = at_us;
    statement->backend = b;
    list_push_back(&b->arriving, &statement->link);
    sim_schedule(clock, &statement->event, NULL, at_us - clock->now_us, on_statement_arrived);
}
