/* Each writer has rows of its own, and takes them in turn. So a row rests between its changes, and a change
 * that a node has missed is not hidden by the next one. */
#include "cluster-tests/harness/tables/staleness.h"

#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/postgres/sql_worker.h"
#include "cluster-tests/harness/random.h"
#include "cluster-tests/harness/tables/watch_status.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"

enum {
    WRITERS = 32,
    ROWS_OF_WRITER = 4,
    ROWS = WRITERS * ROWS_OF_WRITER,
    READERS = 2,
    HISTORY = 64,   /* commits of a row whose times are kept */
    REPLY_MS = 300, /* a read that waits for PostgreSQL must not keep the reader from the rows in memory */
    SAMPLE_MS = 25,
    AWAIT_MS = 90000,
};

struct row {
    int64_t committed;              /* the counter after the last COMMIT that has returned */
    uint64_t committed_ms[HISTORY]; /* by the counter's value */
    int64_t judged;                 /* the last value that counts in staleness.judged_commits */
};

struct read {
    unsigned row;
    int64_t value;
    int64_t due; /* the counter of the last commit that the promise covers */
    uint64_t began_ms, ended_ms, stale_ms;
};

struct writer {
    struct staleness *staleness;
    unsigned number, turn;
    uint64_t random;
    bool may_have_prepared;
    struct sql_worker worker;
};

struct reader {
    struct staleness *staleness;
    uint64_t random;
    struct redis_client client;
    unsigned node_of_row[ROWS];
    pthread_t thread;
};

struct node_record {
    struct buf reads; /* of struct read: those that wait for the next status */
    struct watch_status last;
    uint64_t punctual_from_ms; /* each status since has said that the node was not late */
};

struct staleness {
    struct cluster *cluster;
    char dsn[512];
    unsigned nodes;
    struct writer writers[WRITERS];
    struct reader readers[READERS];
    struct wbcache *statuses;
    pthread_t judge;
    atomic_bool stopping;
    uint64_t started_ms;

    pthread_mutex_t mutex; /* guards the rest */
    struct row rows[ROWS];
    struct node_record records[CLUSTER_NODES_MAX];
    uint64_t commits, prepared_commits, judged_commits, judged_reads, excused_reads;
    struct read stalest; /* of the judged reads */
    unsigned stalest_node;
    uint64_t excused_stale_ms; /* the largest */
    uint64_t late_ms;          /* the sum of all nodes */
};

/* ---- Writers ---- */

static bool run_sql(PGconn *conn, const char *statements)
{
    PGresult *result = PQexec(conn, statements);
    bool ok = PQresultStatus(result) == PGRES_COMMAND_OK;
    PQclear(result);
    return ok;
}

static bool run_for_prepared(const struct writer *w, PGconn *conn, const char *command)
{
    char statement[64];
    snprintf(statement, sizeof statement, "%s 'writer %u'", command, w->number);
    return run_sql(conn, statement);
}

/* Returns the new counter, or 0 after a failure. @before: statements that end with a semicolon. */
static int64_t raise_counter(PGconn *conn, const char *before, unsigned row)
{
    char statements[256];
    snprintf(statements, sizeof statements, "%s UPDATE counter SET n = n + 1 WHERE id = %u RETURNING n",
        before, row);
    PGresult *result = PQexec(conn, statements);
    int64_t value = PQntuples(result) == 1 ? strtoll(PQgetvalue(result, 0, 0), NULL, 10) : 0;
    PQclear(result);
    return value;
}

/* Lower values are those of commits whose outcome was unknown. */
static void note_commit(struct staleness *s, unsigned row, int64_t value, bool prepared)
{
    pthread_mutex_lock(&s->mutex);
    struct row *r = &s->rows[row];
    CHECK(value > r->committed); /* else PostgreSQL has lost a commit */
    while (r->committed < value) {
        r->committed_ms[++r->committed % HISTORY] = clock_boot_ms();
    }
    s->commits++;
    s->prepared_commits += prepared;
    pthread_mutex_unlock(&s->mutex);
}

static bool write_transaction(struct writer *w, PGconn *conn)
{
    static const char *const beginnings[] = {"BEGIN;", "BEGIN ISOLATION LEVEL REPEATABLE READ;",
        "BEGIN; SAVEPOINT a;", "BEGIN; SELECT pg_current_xact_id(); SAVEPOINT a; SAVEPOINT b;"};
    unsigned row = w->number * ROWS_OF_WRITER + w->turn++ % ROWS_OF_WRITER;
    unsigned ending = random_below(&w->random, 10);
    bool prepared = ending == 0;
    int64_t value = raise_counter(conn, beginnings[random_below(&w->random, 4)], row);
    if (value == 0 || (prepared && !run_for_prepared(w, conn, "PREPARE TRANSACTION"))) {
        return false;
    }
    sql_worker_sleep(&w->worker, random_below(&w->random, random_below(&w->random, 4) == 0 ? 500 : 60));
    if (ending == 1) {
        return run_sql(conn, "ROLLBACK");
    }
    if (ending == 2 && (raise_counter(conn, "SAVEPOINT c;", row) == 0 || !run_sql(conn, "ROLLBACK TO c"))) {
        return false;
    }
    if (prepared ? !run_for_prepared(w, conn, "COMMIT PREPARED") : !run_sql(conn, "COMMIT")) {
        return false;
    }
    note_commit(w->staleness, row, value, prepared);
    return true;
}

/* A prepared transaction from before a failure would keep its row locked. False: one may still exist, as on a
 * standby, which refuses the command. */
static bool commit_leftover(const struct writer *w, PGconn *conn)
{
    char statement[64];
    snprintf(statement, sizeof statement, "COMMIT PREPARED 'writer %u'", w->number);
    PGresult *result = PQexec(conn, statement);
    const char *sqlstate = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    bool has_none = sqlstate != NULL && strcmp(sqlstate, "42704") == 0; /* undefined_object */
    bool ok = has_none || PQresultStatus(result) == PGRES_COMMAND_OK;
    PQclear(result);
    return ok;
}

static bool writer_step(void *data, PGconn *conn)
{
    struct writer *w = data;
    bool ok = (!w->may_have_prepared || commit_leftover(w, conn)) && write_transaction(w, conn);
    w->may_have_prepared = !ok;
    if (!ok) {
        sql_worker_sleep(&w->worker, 100 + random_below(&w->random, 300));
    }
    return ok;
}

/* ---- Readers ---- */

static uint64_t age_ms(const struct row *r, int64_t value, uint64_t at_ms)
{
    int64_t oldest = r->committed - HISTORY + 1;
    uint64_t committed_ms = r->committed_ms[(value > oldest ? value : oldest) % HISTORY];
    return at_ms > committed_ms ? at_ms - committed_ms : 0;
}

static void note_read(struct staleness *s, unsigned node, struct read read)
{
    pthread_mutex_lock(&s->mutex);
    const struct row *r = &s->rows[read.row];
    if (read.value < r->committed) {
        read.stale_ms = age_ms(r, read.value + 1, read.began_ms);
    }
    read.due = r->committed;
    while (read.due > 0 && age_ms(r, read.due, read.began_ms) <= WATCH_STATUS_PROMISE_MS) {
        read.due--;
    }
    buf_append(&s->records[node].reads, &read, sizeof read);
    CHECK(!s->records[node].reads.failed);
    pthread_mutex_unlock(&s->mutex);
}

static void read_row(struct reader *r, unsigned row)
{
    unsigned node = r->node_of_row[row];
    char command[32];
    snprintf(command, sizeof command, "GET counter:%u\r\n", row);
    struct read read = {.row = row, .value = -1, .began_ms = clock_boot_ms()};
    struct reply reply;
    if (!redis_client_connect(&r->client, node) ||
        !redis_client_send(&r->client, node, bytes_from_text(command)) ||
        !redis_client_receive(&r->client, node, REPLY_MS, &reply)) {
        r->node_of_row[row] = (node + 1) % r->client.nodes;
        return;
    }
    read.ended_ms = clock_boot_ms();
    int moved_to = redis_client_moved_to(&r->client, &reply);
    if (moved_to >= 0) {
        r->node_of_row[row] = (unsigned)moved_to;
    } else if (!reply_is_error(&reply)) {
        CHECK(reply_number(&reply, &read.value));
        note_read(r->staleness, node, read);
    }
}

static void *reader_run(void *data)
{
    struct reader *r = data;
    while (!r->staleness->stopping) {
        read_row(r, random_below(&r->random, ROWS));
        pass_ms(1);
    }
    return NULL;
}

/* ---- The judge ---- */

static void judge_read(struct staleness *s, unsigned node, const struct read *read)
{
    if (read->began_ms <= s->records[node].punctual_from_ms) {
        s->excused_reads++;
        if (read->stale_ms > s->excused_stale_ms) {
            s->excused_stale_ms = read->stale_ms;
        }
        return;
    }
    s->judged_reads++;
    if (read->due > s->rows[read->row].judged) {
        s->rows[read->row].judged = read->due;
        s->judged_commits++;
    }
    if (read->stale_ms > s->stalest.stale_ms) {
        s->stalest = *read;
        s->stalest_node = node + 1;
    }
}

/* @now was asked for at @asked_ms. */
static void judge_node(struct staleness *s, unsigned node, struct watch_status now, uint64_t asked_ms)
{
    struct node_record *record = &s->records[node];
    if (!now.tables || !record->last.tables || now.late_ms != record->last.late_ms) {
        record->punctual_from_ms = clock_boot_ms();
    }
    if (now.late_ms > record->last.late_ms && record->last.lag_ms > 0) {
        s->late_ms += now.late_ms - record->last.late_ms;
    }
    record->last = now;
    struct read *reads = (struct read *)(void *)record->reads.data;
    size_t kept = 0;
    for (size_t i = 0; i < record->reads.len / sizeof *reads; i++) {
        if (reads[i].ended_ms < asked_ms) {
            judge_read(s, node, &reads[i]);
        } else {
            reads[kept++] = reads[i];
        }
    }
    record->reads.len = kept * sizeof *reads;
}

static void *judge_run(void *data)
{
    struct staleness *s = data;
    while (!s->stopping) {
        uint64_t asked_ms = clock_boot_ms();
        struct wbcache_status *status = NULL;
        bool answered = wbcache_status(s->statuses, &status) == WBCACHE_OK;
        pthread_mutex_lock(&s->mutex);
        for (unsigned node = 0; node < s->nodes; node++) {
            judge_node(s, node, watch_status_of(answered ? status : NULL, node + 1), asked_ms);
        }
        pthread_mutex_unlock(&s->mutex);
        wbcache_status_free(status);
        pass_ms(SAMPLE_MS);
    }
    return NULL;
}

/* ---- The test's calls ---- */

struct staleness *staleness_start(struct app *a)
{
    app_change(a, TEXT("CREATE TABLE counter (id int PRIMARY KEY, n bigint NOT NULL); "
                       "INSERT INTO counter SELECT generate_series(0, %d), 0; "
                       "SELECT wb.map('counter:<id>', 'counter', value => 'n')",
                      ROWS - 1));
    watch_status_wait_heard(a->cluster);
    char addresses[REDIS_ASK_ADDRESSES_BYTES];
    redis_ask_addresses(a->cluster, addresses);
    struct staleness *s = xmalloc(sizeof *s);
    *s = (struct staleness){.cluster = a->cluster,
        .nodes = a->cluster->nodes,
        .statuses = cluster_open_cache(a->cluster, 2000),
        .started_ms = clock_boot_ms()};
    snprintf(s->dsn, sizeof s->dsn, "%s", a->cluster->database);
    pthread_mutex_init(&s->mutex, NULL);
    CHECK(pthread_create(&s->judge, NULL, judge_run, s) == 0);
    uint64_t seed = a->scenario->options.seed;
    for (unsigned i = 0; i < WRITERS; i++) {
        s->writers[i] = (struct writer){.staleness = s, .number = i, .random = random_state(seed, i)};
        sql_worker_start(&s->writers[i].worker, s->dsn, writer_step, &s->writers[i]);
    }
    for (unsigned i = 0; i < READERS; i++) {
        struct reader *r = &s->readers[i];
        *r = (struct reader){.staleness = s, .random = random_state(seed, WRITERS + i)};
        redis_client_init(&r->client, addresses, false);
        CHECK(pthread_create(&r->thread, NULL, reader_run, r) == 0);
    }
    return s;
}

/* Returns the number of judged commits. */
static uint64_t expect_promise_kept(struct staleness *s)
{
    pthread_mutex_lock(&s->mutex);
    struct read read = s->stalest;
    unsigned node = s->stalest_node;
    uint64_t judged = s->judged_commits;
    pthread_mutex_unlock(&s->mutex);
    if (read.stale_ms > WATCH_STATUS_PROMISE_MS) {
        s->stopping = true;
        fail_msg("%" PRIu64 " ms ago, node %u was not late, but read counter:%u as %" PRId64 ", %" PRIu64
                 " ms after the next commit",
            clock_boot_ms() - read.began_ms, node, read.row, read.value, read.stale_ms);
    }
    return judged;
}

struct goal {
    struct staleness *staleness;
    uint64_t judged_commits;
};

static bool goal_is_reached(struct cluster *c, void *data)
{
    (void)c;
    const struct goal *goal = data;
    return expect_promise_kept(goal->staleness) >= goal->judged_commits;
}

void staleness_await(struct staleness *s, unsigned commits)
{
    struct goal goal = {s, expect_promise_kept(s) + commits};
    cluster_wait(
        s->cluster, "enough reads are answered by nodes that are not late", AWAIT_MS, goal_is_reached, &goal);
}

void staleness_stop(struct staleness *s)
{
    uint64_t took_ms = clock_boot_ms() - s->started_ms;
    s->stopping = true;
    for (struct reader *r = s->readers; r < s->readers + READERS; r++) {
        pthread_join(r->thread, NULL);
        redis_client_deinit(&r->client);
    }
    pthread_join(s->judge, NULL);
    for (unsigned i = 0; i < WRITERS; i++) {
        sql_worker_stop(&s->writers[i].worker);
    }
    expect_promise_kept(s);
    say("%" PRIu64 " commits, %" PRIu64 " of them prepared; %" PRIu64 " were read by a judged read",
        s->commits, s->prepared_commits, s->judged_commits);
    say("%" PRIu64 " reads were judged; largest staleness %" PRIu64 " ms", s->judged_reads,
        s->stalest.stale_ms);
    say("%" PRIu64 " reads were at late nodes; largest staleness %" PRIu64 " ms", s->excused_reads,
        s->excused_stale_ms);
    say("a node was late for %.1f %% of the time", 100.0 * (double)s->late_ms / (double)(took_ms * s->nodes));
    assert_true(s->prepared_commits > 0);
    for (unsigned node = 0; node < s->nodes; node++) {
        buf_deinit(&s->records[node].reads);
    }
    wbcache_close(s->statuses);
    pthread_mutex_destroy(&s->mutex);
    free(s);
}
