/* SQL never sees a part of a Redis transaction. Clients write increasing numbers to pairs of keys: each
 * number to both keys of a pair in one transaction (MULTI, MSET, DEL), and some of them also to a hash
 * that all pairs of a slot share. Meanwhile all pairs are read with one SELECT, again and again: both
 * sides of each pair must be equal. The batches are so small that nearly every one would end within a
 * transaction. A leader is killed, and PostgreSQL crashes. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/clients/redis_call.h"
#include "cluster-tests/harness/sql.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/slot.h"

enum {
    SLOTS = 4,
    PAIRS_EACH = 6,
    PAIRS = SLOTS * PAIRS_EACH,
    PAIR_WRITERS = 6,   /* writer number w has each pair whose number is w, modulo this */
    DELETE_EVERY = 7,   /* numbers */
    SINGLE_WRITERS = 2, /* of single keys */
    SINGLE_KEYS = 200,  /* of a slot */
    SINGLE_PIPELINE = 8,
    CHANGES = 20, /* of each pair, which must be read before the next fault */
    AWAIT_MS = 60000,
    REPLY_MS = 15000,
    REST_MS = 5, /* after an error */
    KEY_BYTES = 32,
    NUMBER_BYTES = 24,
    STATEMENT_BYTES = 8192,
};

/* Group 0 has a slot of pairs, group 1 one of pairs with a shared hash, group 2 one of each. */
static const struct slot_kind {
    unsigned group;
    bool shares;
} slot_kinds[SLOTS] = {{0, false}, {1, true}, {2, false}, {2, true}};

struct pair {
    unsigned slot;
    char a[KEY_BYTES], b[KEY_BYTES];
    char shared[KEY_BYTES], field[KEY_BYTES]; /* "": none */
    bool strings; /* both sides are strings; else @b is a hash with the field `n` */
    atomic_uint_fast64_t sent, acknowledged; /* the newest numbers */
};

/* The readings; guarded by the mutex while the reader runs. */
struct seen {
    uint64_t readings, failures, batches;
    uint64_t number[PAIRS]; /* the newest */
    bool absent[PAIRS];     /* deleted after it */
    uint64_t changes[PAIRS], changed_ms[PAIRS];
    uint64_t longest_ms; /* without a change of a pair */
    char batch[KEY_BYTES];
    char problem[256], error[256]; /* the first problem, PostgreSQL's newest error */
};

struct writer {
    struct world *world;
    pthread_t thread;
    unsigned number;
    struct redis_client client;
    unsigned hint[SLOTS]; /* the last known leaders */
    struct buf out;
    unsigned replies; /* to the commands in out */
    uint64_t acknowledged, failed;
    char problem[256];
};

struct world {
    struct scenario *s;
    char dsn[512];
    char tags[SLOTS][KEY_BYTES];
    struct pair pairs[PAIRS];
    char statement[STATEMENT_BYTES];
    atomic_bool stopping;
    struct writer pair_writers[PAIR_WRITERS], single_writers[SINGLE_WRITERS];
    pthread_t reader;
    pthread_mutex_t mutex;
    pthread_cond_t read; /* after each reading */
    struct seen seen;
};

/* ---- Keys ---- */

static void make_tag(struct world *w, unsigned slot)
{
    char *tag = w->tags[slot];
    unsigned i = 0;
    do {
        snprintf(tag, KEY_BYTES, "{tx%u.%u}", slot, i++);
    } while (slot_group(slot_of(bytes_from_text(tag)), w->s->cluster.groups) != slot_kinds[slot].group);
}

static void make_pair(struct world *w, unsigned i)
{
    struct pair *p = &w->pairs[i];
    p->slot = i / PAIRS_EACH;
    const char *tag = w->tags[p->slot];
    CHECK(snprintf(p->a, KEY_BYTES, "%sa%u", tag, i) < KEY_BYTES);
    snprintf(p->b, KEY_BYTES, "%.24sb%u", tag, i);
    if (slot_kinds[p->slot].shares) {
        snprintf(p->shared, KEY_BYTES, "%.24sshared", tag);
        snprintf(p->field, KEY_BYTES, "p%u", i);
    }
    p->strings = p->shared[0] == '\0' && i % 2 == 0;
}

static void make_statement(struct world *w)
{
    size_t len = 0;
    char *out = w->statement;
    for (unsigned i = 0; i < PAIRS; i++) {
        const struct pair *p = &w->pairs[i];
        len += (size_t)snprintf(out + len, STATEMENT_BYTES - len,
            "%s(%u, '%s'::bytea, '%s'::bytea, '%s'::bytea, '%s')",
            i == 0 ? "SELECT convert_from(a.value, 'UTF8'), coalesce(convert_from(b.value, 'UTF8'), "
                     "b.fields->>'n'), shared.fields->>p.field, "
                     "(SELECT sum(last_batch) FROM wb.flush_state) FROM (VALUES "
                   : ", ",
            i, p->a, p->b, p->shared, p->field);
        CHECK(len < STATEMENT_BYTES);
    }
    len += (size_t)snprintf(out + len, STATEMENT_BYTES - len,
        ") AS p (i, a, b, shared, field) LEFT JOIN wb.entry AS a ON a.key = p.a LEFT JOIN wb.entry AS b "
        "ON b.key = p.b LEFT JOIN wb.entry AS shared ON shared.key = p.shared ORDER BY p.i");
    CHECK(len < STATEMENT_BYTES);
}

/* ---- Writers ---- */

static void clear_commands(struct writer *c)
{
    buf_clear(&c->out);
    c->replies = 0;
}

static void add_command(struct writer *c, const char *const *words)
{
    unsigned n = 0;
    while (words[n] != NULL) {
        n++;
    }
    redis_command(&c->out, words, n);
    c->replies++;
}
#define ADD(c, ...) add_command(c, (const char *const[]){__VA_ARGS__, NULL})

/* Return whether @reply acknowledges a command or a transaction. Notes errors within a transaction. */
static bool is_acknowledged(struct writer *c, const struct reply *reply)
{
    if (reply_is_error(reply) || reply->null) {
        return false;
    }
    struct bytes inside = reply->inside;
    for (uint32_t i = 0; reply->type == '*' && i < reply->children; i++) {
        struct reply child = reply_next(&inside);
        if (reply_is_error(&child) && c->problem[0] == '\0') {
            snprintf(c->problem, sizeof c->problem, "a command of a transaction: %.*s", (int)child.text.len,
                (const char *)child.text.data);
        }
    }
    return true;
}

/* Send the commands to the last known leader of @slot, without retries. Returns whether the last reply
 * acknowledges them. */
static bool send_commands(struct writer *c, unsigned slot)
{
    unsigned node = c->hint[slot];
    bool moved = false, done = false;
    struct reply reply;
    CHECK(!c->out.failed);
    if (!redis_client_connect(&c->client, node) || !redis_client_send(&c->client, node, buf_bytes(&c->out))) {
        c->hint[slot] = (node + 1) % c->client.nodes;
    }
    for (unsigned i = 0; i < c->replies; i++) {
        if (!redis_client_receive(&c->client, node, REPLY_MS, &reply)) {
            done = false;
            break;
        }
        int to = redis_client_moved_to(&c->client, &reply);
        if (to >= 0) {
            c->hint[slot] = (unsigned)to;
            moved = true;
        }
        done = is_acknowledged(c, &reply);
    }
    c->acknowledged += done;
    c->failed += !done;
    if (!done && !moved) {
        pass_ms(REST_MS);
    }
    return done;
}

static bool is_deletion(uint64_t number)
{
    return number % DELETE_EVERY == 0;
}

static void write_pair(struct writer *c, struct pair *p)
{
    uint64_t n = atomic_fetch_add(&p->sent, 1) + 1;
    char number[NUMBER_BYTES];
    snprintf(number, sizeof number, "%" PRIu64, n);
    clear_commands(c);
    if (p->strings && is_deletion(n)) {
        ADD(c, "DEL", p->a, p->b);
    } else if (p->strings) {
        ADD(c, "MSET", p->a, number, p->b, number);
    } else {
        ADD(c, "MULTI");
        if (is_deletion(n)) {
            ADD(c, "DEL", p->a);
            ADD(c, "DEL", p->b);
        } else {
            ADD(c, "SET", p->a, number);
            ADD(c, "HSET", p->b, "n", number);
        }
        if (p->shared[0] != '\0' && is_deletion(n)) {
            ADD(c, "HDEL", p->shared, p->field);
        } else if (p->shared[0] != '\0') {
            ADD(c, "HSET", p->shared, p->field, number);
        }
        ADD(c, "EXEC");
    }
    if (send_commands(c, p->slot)) {
        atomic_store(&p->acknowledged, n);
    }
}

static void *run_pair_writer(void *arg)
{
    struct writer *c = arg;
    for (unsigned i = c->number; !atomic_load(&c->world->stopping); i = (i + PAIR_WRITERS) % PAIRS) {
        write_pair(c, &c->world->pairs[i]);
    }
    return NULL;
}

static void *run_single_writer(void *arg)
{
    struct writer *c = arg;
    char key[2 * KEY_BYTES], value[NUMBER_BYTES];
    for (unsigned i = 0, turn = c->number; !atomic_load(&c->world->stopping); turn++) {
        unsigned slot = turn % SLOTS;
        clear_commands(c);
        for (unsigned k = 0; k < SINGLE_PIPELINE; k++, i++) {
            snprintf(key, sizeof key, "%ssingle%u.%u", c->world->tags[slot], c->number, i % SINGLE_KEYS);
            snprintf(value, sizeof value, "%u", i);
            ADD(c, "SET", key, value);
        }
        send_commands(c, slot);
    }
    return NULL;
}

/* ---- The reader ---- */

/* Return the number in a column; NULL: absent. */
static const char *pair_side(const PGresult *result, unsigned pair, int column)
{
    return PQgetisnull(result, (int)pair, column) ? NULL : PQgetvalue(result, (int)pair, column);
}

static bool same_number(const char *x, const char *y)
{
    return x == NULL || y == NULL ? x == y : strcmp(x, y) == 0;
}

#define OR_ABSENT(x) ((x) == NULL ? "absent" : (x))

/* Judge one row of a reading. False: the reason is in @why. */
static bool judge_pair(struct world *w, unsigned i, const PGresult *result, char *why, size_t why_len)
{
    struct pair *p = &w->pairs[i];
    const char *a = pair_side(result, i, 0), *b = pair_side(result, i, 1), *shared = pair_side(result, i, 2);
    if (!same_number(a, b)) {
        snprintf(why, why_len, "a part of a transaction in one SELECT: %s is %s, %s is %s", p->a,
            OR_ABSENT(a), p->b, OR_ABSENT(b));
        return false;
    }
    if (p->shared[0] != '\0' && !same_number(a, shared)) {
        snprintf(why, why_len, "a part of a transaction in one SELECT: %s is %s, field %s of %s is %s", p->a,
            OR_ABSENT(a), p->field, p->shared, OR_ABSENT(shared));
        return false;
    }
    uint64_t number = a == NULL ? 0 : strtoull(a, NULL, 10);
    if (a != NULL && (number < w->seen.number[i] || number > atomic_load(&p->sent))) {
        snprintf(why, why_len, "%s is %s after %" PRIu64 ", and %" PRIu64 " was the last one sent", p->a, a,
            w->seen.number[i], (uint64_t)atomic_load(&p->sent));
        return false;
    }
    return true;
}

static void note_pair(struct seen *seen, unsigned i, const char *a, uint64_t now_ms)
{
    uint64_t number = a == NULL ? seen->number[i] : strtoull(a, NULL, 10);
    if (seen->readings > 1 && number == seen->number[i] && (a == NULL) == seen->absent[i]) {
        return;
    }
    uint64_t unchanged_ms = seen->readings > 1 ? now_ms - seen->changed_ms[i] : 0;
    seen->longest_ms = unchanged_ms > seen->longest_ms ? unchanged_ms : seen->longest_ms;
    seen->changes[i] += seen->readings > 1;
    seen->changed_ms[i] = now_ms;
    seen->number[i] = number;
    seen->absent[i] = a == NULL;
}

/* Read and judge all pairs. False: the query failed. */
static bool read_pairs(struct world *w, PGconn *conn)
{
    struct seen *seen = &w->seen;
    PGresult *result = PQexec(conn, w->statement);
    bool came = PQresultStatus(result) == PGRES_TUPLES_OK && PQntuples(result) == PAIRS;
    uint64_t now_ms = clock_boot_ms();
    pthread_mutex_lock(&w->mutex);
    if (came) {
        seen->readings++;
        for (unsigned i = 0; i < PAIRS && seen->problem[0] == '\0'; i++) {
            if (judge_pair(w, i, result, seen->problem, sizeof seen->problem)) {
                note_pair(seen, i, pair_side(result, i, 0), now_ms);
            }
        }
        const char *batch = PQgetvalue(result, 0, 3);
        seen->batches += strcmp(seen->batch, batch) != 0;
        snprintf(seen->batch, sizeof seen->batch, "%s", batch);
    } else {
        seen->failures++;
        snprintf(seen->error, sizeof seen->error, "%s", PQerrorMessage(conn));
    }
    pthread_cond_signal(&w->read);
    pthread_mutex_unlock(&w->mutex);
    PQclear(result);
    return came;
}

static void *run_reader(void *arg)
{
    struct world *w = arg;
    PGconn *conn = NULL;
    while (!atomic_load(&w->stopping)) {
        if (conn == NULL && (conn = sql_connect(w->dsn)) == NULL) {
            pass_ms(REST_MS);
        } else if (!read_pairs(w, conn)) {
            PQfinish(conn);
            conn = NULL;
        }
    }
    PQfinish(conn);
    return NULL;
}

/* ---- All threads ---- */

static struct world *create(struct scenario *s)
{
    struct world *w = xcalloc(1, sizeof *w);
    char addresses[REDIS_ASK_ADDRESSES_BYTES];
    w->s = s;
    snprintf(w->dsn, sizeof w->dsn, "%s", s->cluster.database);
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        make_tag(w, slot);
    }
    for (unsigned i = 0; i < PAIRS; i++) {
        make_pair(w, i);
    }
    make_statement(w);
    redis_ask_addresses(&s->cluster, addresses);
    for (unsigned i = 0; i < PAIR_WRITERS + SINGLE_WRITERS; i++) {
        struct writer *c = i < PAIR_WRITERS ? &w->pair_writers[i] : &w->single_writers[i - PAIR_WRITERS];
        c->world = w;
        c->number = i < PAIR_WRITERS ? i : i - PAIR_WRITERS;
        redis_client_init(&c->client, addresses, false);
        buf_init(&c->out);
    }
    pthread_mutex_init(&w->mutex, NULL);
    pthread_condattr_t monotonic;
    pthread_condattr_init(&monotonic);
    pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
    pthread_cond_init(&w->read, &monotonic);
    pthread_condattr_destroy(&monotonic);
    return w;
}

static void start(struct world *w)
{
    CHECK(pthread_create(&w->reader, NULL, run_reader, w) == 0);
    for (unsigned i = 0; i < PAIR_WRITERS; i++) {
        CHECK(pthread_create(&w->pair_writers[i].thread, NULL, run_pair_writer, &w->pair_writers[i]) == 0);
    }
    for (unsigned i = 0; i < SINGLE_WRITERS; i++) {
        CHECK(pthread_create(&w->single_writers[i].thread, NULL, run_single_writer, &w->single_writers[i]) ==
              0);
    }
}

static void stop(struct world *w)
{
    atomic_store(&w->stopping, true);
    pthread_join(w->reader, NULL);
    for (unsigned i = 0; i < PAIR_WRITERS; i++) {
        pthread_join(w->pair_writers[i].thread, NULL);
    }
    for (unsigned i = 0; i < SINGLE_WRITERS; i++) {
        pthread_join(w->single_writers[i].thread, NULL);
    }
}

static void destroy(struct world *w)
{
    for (unsigned i = 0; i < PAIR_WRITERS + SINGLE_WRITERS; i++) {
        struct writer *c = i < PAIR_WRITERS ? &w->pair_writers[i] : &w->single_writers[i - PAIR_WRITERS];
        redis_client_deinit(&c->client);
        buf_deinit(&c->out);
    }
    pthread_cond_destroy(&w->read);
    pthread_mutex_destroy(&w->mutex);
    free(w);
}

static void say_numbers(const struct world *w)
{
    uint64_t done = 0, failed = 0, single = 0, changes = 0;
    for (unsigned i = 0; i < PAIR_WRITERS; i++) {
        done += w->pair_writers[i].acknowledged;
        failed += w->pair_writers[i].failed;
    }
    for (unsigned i = 0; i < SINGLE_WRITERS; i++) {
        single += SINGLE_PIPELINE * w->single_writers[i].acknowledged;
    }
    for (unsigned i = 0; i < PAIRS; i++) {
        changes += w->seen.changes[i];
    }
    say("  %" PRIu64 " readings (%" PRIu64 " failed) saw %" PRIu64 " changes of %d pairs in %" PRIu64
        " batches or more; %" PRIu64 " transactions (%" PRIu64 " more unknown or refused) beside %" PRIu64
        " single writes; the longest time without a change of a pair was %" PRIu64 " ms",
        w->seen.readings, w->seen.failures, changes, PAIRS, w->seen.batches, done, failed, single,
        w->seen.longest_ms);
}

/* Stop the threads and fail the test, unless @problem is empty. */
static void fail_on_problem(struct world *w, const char *problem)
{
    if (problem[0] == '\0') {
        return;
    }
    char why[256];
    snprintf(why, sizeof why, "%s", problem);
    stop(w);
    say_numbers(w);
    destroy(w);
    fail_msg("%s", why);
}

static bool have_changed(const struct world *w, const uint64_t *before)
{
    for (unsigned i = 0; i < PAIRS; i++) {
        if (w->seen.changes[i] < before[i] + CHANGES) {
            return false;
        }
    }
    return true;
}

/* Wait until each pair has changed CHANGES times in the readings. */
static void await_changes(struct world *w)
{
    struct seen *seen = &w->seen;
    uint64_t before[PAIRS];
    char problem[sizeof seen->problem];
    struct timespec until;
    clock_gettime(CLOCK_MONOTONIC, &until);
    until.tv_sec += AWAIT_MS / 1000;
    pthread_mutex_lock(&w->mutex);
    memcpy(before, seen->changes, sizeof before);
    int rc = 0;
    while (seen->problem[0] == '\0' && !have_changed(w, before) && rc == 0) {
        rc = pthread_cond_timedwait(&w->read, &w->mutex, &until);
    }
    snprintf(problem, sizeof problem, "%s", seen->problem);
    if (problem[0] == '\0' && !have_changed(w, before)) {
        snprintf(problem, sizeof problem, "some pair does not change in PostgreSQL; its last error: %.180s",
            seen->error);
    }
    pthread_mutex_unlock(&w->mutex);
    fail_on_problem(w, problem);
}

/* Everything is flushed: expect that each pair has the last acknowledged number, or one that was sent
 * later. */
static void expect_the_last_numbers(struct world *w)
{
    PGconn *conn = sql_connect_or_fail(w->dsn);
    assert_true(read_pairs(w, conn));
    PQfinish(conn);
    if (w->seen.problem[0] != '\0') {
        fail_msg("%s", w->seen.problem);
    }
    for (unsigned i = 0; i < PAIRS; i++) {
        struct pair *p = &w->pairs[i];
        bool possible = false;
        for (uint64_t n = p->acknowledged; n <= p->sent; n++) {
            possible =
                possible || (w->seen.absent[i] ? is_deletion(n) : !is_deletion(n) && n == w->seen.number[i]);
        }
        if (!possible) {
            fail_msg("%s and %s are %s%" PRIu64 " at the end; %" PRIu64 " is acknowledged, %" PRIu64
                     " was sent",
                p->a, p->b, w->seen.absent[i] ? "absent after " : "", w->seen.number[i],
                (uint64_t)p->acknowledged, (uint64_t)p->sent);
        }
    }
}

static void kill_a_leader_and_crash_the_database(struct cluster *c, struct world *w)
{
    unsigned group = scenario_random(w->s, c->groups), leader = cluster_leader(c, group);
    say("node %u is killed, which leads group %u", leader, group);
    cluster_kill(c, leader);
    await_changes(w);
    say("it is started again");
    cluster_restart(c, leader);
    await_changes(w);
    say("PostgreSQL crashes and is started again");
    cluster_pg_restart(c, true);
    await_changes(w);
}

SCENARIO_DEFAULTS(.rounds = 1, .groups = "3");

SCENARIO(sql_never_sees_a_part_of_a_transaction)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){.settings = {"raft.spread_stable_ms=0", "flush.batch_rows=3",
                                                   "flush.age_ms=5", "flush.age_max_ms=10"}});
    struct world *w = create(s);
    say("%d clients write %d pairs, %d write single keys, and one reads all pairs", PAIR_WRITERS, PAIRS,
        SINGLE_WRITERS);
    start(w);
    await_changes(w);
    for (unsigned round = 0; round < s->options.rounds; round++) {
        kill_a_leader_and_crash_the_database(c, w);
    }
    stop(w);
    for (unsigned i = 0; i < PAIR_WRITERS; i++) {
        if (w->pair_writers[i].problem[0] != '\0') {
            fail_msg("%s", w->pair_writers[i].problem);
        }
    }
    cluster_wait_clean(c, AWAIT_MS);
    expect_the_last_numbers(w);
    say_numbers(w);
    assert_true(w->seen.failures >= s->options.rounds); /* PostgreSQL was away */
    destroy(w);
    s->passed = true;
}
