/* promises_test through the Redis port: clients in several roles use strings, hashes and transactions of a
 * few hot and some cold keys while leaders are killed, stopped and restarted, and PostgreSQL is stopped at
 * times. Their history must be linearizable for each object. Errors that state that nothing was executed
 * must be true, and so must the replies to READONLY clients.
 *
 *     redis_promises_test --rounds 1000 --seed 1 --history all.jsonl
 *
 * Round n has the seed S + n: `--seed S+n --rounds 1` repeats its operations and faults, but not their
 * exact timing. --history FILE writes the histories of all rounds, for wbcheck. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/faults.h"
#include "cluster-tests/harness/round_judge.h"
#include "cluster-tests/harness/clients/redis_ask.h"
#include "cluster-tests/harness/clients/redis_callers.h"
#include "cluster-tests/harness/clients/redis_rows.h"
#include "cluster-tests/harness/sql.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/slot.h"

enum {
    PATIENT = 3,
    HASTY = 2,
    PIPING = 3,
    CHANGING = 3,
    FLOODING = 1,
    STALE = 2,
    FLOOD = 240, /* counters; three times the dirty budget of a group */
    PAUSE_MEAN_MS = 12,
    PATIENCE_MS = 20000,
    FAULTS_MS = 2000,
    FLOOD_MS = 250,
    FLOODS_MAX = 8, /* times FLOOD_MS */
    AWAY_EVERY = 3, /* rounds: PostgreSQL is stopped in every third */
    HISTORY_BYTES_MAX = 64 * 1024 * 1024,
    READER = 1000, /* in the history, the client that reads all objects after a round */
    READER_MS = 30000,
    COMPARE_MS = 10000,
    SAY_EVERY = 5,
    ROUNDS_FOR_ALL = 6, /* with fewer, not every kind of reply must occur */
};

static const char *history_path; /* --history */

/* The number of objects of each kind, and how many of them are hot. */
static const struct {
    const char *word;
    unsigned n, hot;
} kinds[REDIS_KINDS] = {
    [REDIS_COUNTER] = {"counter", 4, 2},
    [REDIS_TEXT] = {"text", 6, 2},
    [REDIS_FIELD_COUNTER] = {"field-counter", 3, 1},
    [REDIS_FIELD] = {"field", 5, 1},
    [REDIS_FAMILY] = {"family", 4, 1},
    [REDIS_RECORD] = {"record", 4, 1},
};

struct redis_promises {
    struct scenario *s;
    char addresses[REDIS_ASK_ADDRESSES_BYTES];
    struct redis_callers *callers;
    struct redis_caller reader;
    struct redis_pipeline piece; /* the reader's */
    struct faults faults;
    PGconn *conn;
    struct round_judge judge;
    struct redis_world world;
    struct redis_found found[REDIS_OBJECTS_MAX]; /* after the round */
    char seed_text[24];                          /* the round's seed, in all of its keys */
    uint64_t away;                               /* rounds in which PostgreSQL was stopped */
    struct redis_rows_count rows;
};

/* ---- The objects ---- */

static unsigned add_object(struct redis_promises *p, enum redis_kind kind, const char *word)
{
    struct redis_world *w = &p->world;
    struct redis_object *o = &w->objects[w->n];
    *o = (struct redis_object){.kind = kind};
    snprintf(o->name, sizeof o->name, "%s-%u-%s", word, w->n, p->seed_text);
    return w->n++;
}

static void make_world(struct redis_promises *p, uint64_t seed)
{
    struct redis_world *w = &p->world;
    p->judge.seed = seed;
    snprintf(p->seed_text, sizeof p->seed_text, "%016" PRIx64, seed);
    w->n = w->n_hot = w->n_cold = w->n_own = 0;
    for (unsigned kind = 0; kind < REDIS_KINDS; kind++) {
        for (unsigned i = 0; i < kinds[kind].n; i++) {
            unsigned object = add_object(p, (enum redis_kind)kind, kinds[kind].word);
            if (i < kinds[kind].hot) {
                w->hot[w->n_hot++] = object;
            } else {
                w->cold[w->n_cold++] = object;
            }
        }
    }
    for (unsigned i = 0; i < PIPING; i++) {
        w->own[w->n_own++] = add_object(p, i % 2 == 0 ? REDIS_TEXT : REDIS_FIELD, "own");
    }
    w->flood = w->n;
    for (w->n_flood = 0; w->n_flood < FLOOD; w->n_flood++) {
        add_object(p, REDIS_COUNTER, "flood");
    }
}

/* ---- One round ---- */

/* Flood under faults until this many more increments were executed, and refused with OOM. */
static void flood(struct redis_promises *p, uint64_t answered_more, uint64_t refused_more)
{
    uint64_t answered, refused, answered_before, refused_before;
    redis_callers_flooded(p->callers, &answered_before, &refused_before);
    redis_callers_flood(p->callers, true);
    for (unsigned i = 0; i < FLOODS_MAX; i++) {
        faults_run(&p->faults, p->judge.seed + (answered_more + i) * (UINT64_MAX / 5), FLOOD_MS);
        redis_callers_flooded(p->callers, &answered, &refused);
        if (answered - answered_before >= answered_more && refused - refused_before >= refused_more) {
            break;
        }
    }
    redis_callers_flood(p->callers, false);
}

static void cause_faults(struct redis_promises *p)
{
    if (p->judge.seed % AWAY_EVERY != 0) {
        faults_run(&p->faults, p->judge.seed, FAULTS_MS);
        return;
    }
    /* First, get all counters into memory and PostgreSQL. Then they can be incremented without it, until
     * the dirty budget is full. */
    flood(p, 4 * FLOOD, 0);
    faults_run(&p->faults, p->judge.seed, FLOOD_MS);
    cluster_pg_stop(&p->s->cluster, p->judge.seed % 2 == 0);
    flood(p, 0, FLOOD);
    cluster_pg_start(&p->s->cluster);
    p->away++;
    faults_run(&p->faults, p->judge.seed + UINT64_MAX / 3, FAULTS_MS / 2);
}

/* Read object number @i, with all of its fields, as one more client of the history. */
static void read_object(struct redis_promises *p, unsigned i)
{
    struct redis_caller *reader = &p->reader;
    const struct redis_object *o = &p->world.objects[i];
    uint64_t until_ms = clock_boot_ms() + READER_MS;
    enum redis_answer answer;
    do {
        redis_pipeline_clear(&p->piece);
        redis_caller_add(
            reader, &p->piece, o, redis_object_fields(o) > 0 ? REDIS_FORM_READ_ALL : REDIS_FORM_READ);
        answer = redis_caller_do(reader, &p->piece);
    } while (answer != REDIS_ANSWER_RESULT && answer != REDIS_ANSWER_WRONG && clock_boot_ms() < until_ms);
    if (answer != REDIS_ANSWER_RESULT) {
        char why[400];
        snprintf(why, sizeof why, "%s cannot be read after the round: %s: %s", o->name,
            redis_answer_words(answer), reader->numbers.error);
        round_judge_fail(&p->judge, &reader->history, why);
    }
    const struct history_result *result = &reader->history.events[reader->history.n_events - 1].result;
    p->found[i] = (struct redis_found){.found = result->found, .value = result->value};
}

static void read_all(struct redis_promises *p)
{
    for (unsigned i = 0; i < p->world.n; i++) {
        read_object(p, i);
    }
}

static void judge_counter(struct redis_promises *p, const struct history *h, unsigned i)
{
    int64_t value = p->found[i].found ? redis_number(p->found[i].value) : 0;
    round_judge_counter(&p->judge, h, p->world.objects[i].name, value);
}

/* ---- PostgreSQL ---- */

/* Wait until PostgreSQL has all writes to the group of object number @i. */
static bool wait_flush(struct redis_promises *p, unsigned i)
{
    struct redis_client *client = &p->reader.client;
    const char *const words[] = {"WB.WAITFLUSH", p->world.objects[i].name, "5000"};
    unsigned node = p->reader.hint[i];
    struct buf out;
    struct reply reply;
    int64_t flushed = 0;
    buf_init(&out);
    redis_command(&out, words, 3);
    bool replied = redis_client_connect(client, node) && redis_client_send(client, node, buf_bytes(&out)) &&
                   redis_client_receive(client, node, READER_MS, &reply);
    buf_deinit(&out);
    return replied && reply.type == ':' && reply_number(&reply, &flushed) && flushed == 1;
}

static bool wait_all_flushed(struct redis_promises *p)
{
    for (unsigned group = 0; group < p->s->cluster.groups; group++) {
        unsigned i = 0;
        while (i < p->world.n && slot_group(slot_of(bytes_from_text(p->world.objects[i].name)),
                                     p->s->cluster.groups) != group) {
            i++;
        }
        assert_true(i < p->world.n);
        if (!wait_flush(p, i)) {
            return false;
        }
    }
    return true;
}

/* Connect to PostgreSQL, unless there is a connection that works. */
static bool connect_database(struct redis_promises *p)
{
    if (p->conn != NULL && PQstatus(p->conn) != CONNECTION_OK) {
        PQfinish(p->conn);
        p->conn = NULL;
    }
    if (p->conn == NULL) {
        p->conn = sql_connect(p->s->cluster.database);
    }
    return p->conn != NULL;
}

/* Expect that PostgreSQL equals the cache. This is tried for a while, because an operation of unknown
 * outcome may still be executed. */
static void compare_with_database(struct redis_promises *p, const struct history *h)
{
    uint64_t until_ms = clock_boot_ms() + COMPARE_MS;
    struct redis_rows_count count;
    char why[256] = "the cache is not flushed to PostgreSQL";
    while (!wait_all_flushed(p) || !connect_database(p) ||
           !redis_rows_equal(
               p->conn, p->seed_text, p->world.objects, p->found, p->world.n, &count, why, sizeof why)) {
        if (clock_boot_ms() >= until_ms) {
            round_judge_fail(&p->judge, h, why);
        }
        pass_ms(100);
        read_all(p);
    }
    p->rows.strings += count.strings;
    p->rows.fields += count.fields;
}

/* ---- Rounds ---- */

static void begin_reading(struct redis_promises *p)
{
    history_deinit(&p->reader.history);
    history_init(&p->reader.history, HISTORY_BYTES_MAX);
    redis_caller_objects(&p->reader, p->world.objects, p->world.n, p->judge.seed);
}

static void run_round(struct redis_promises *p, uint64_t seed)
{
    struct history h;
    history_init(&h, 2 * (size_t)HISTORY_BYTES_MAX);
    make_world(p, seed);
    begin_reading(p);
    redis_callers_start(p->callers, seed, &p->world);
    cause_faults(p);
    faults_heal(&p->faults);
    enum status status = redis_callers_stop(p->callers, &h);
    struct redis_callers_numbers n = redis_callers_numbers(p->callers);
    if (status != STATUS_OK || n.callers.error[0] != '\0') {
        round_judge_fail(&p->judge, &h, n.callers.error[0] != '\0' ? n.callers.error : "a history is full");
    }
    read_all(p);
    for (unsigned i = 0; i < p->world.n; i++) {
        if (redis_kind_is_counter(p->world.objects[i].kind)) {
            judge_counter(p, &h, i);
        }
    }
    assert_int_equal(history_merge(&h, &p->reader.history), STATUS_OK);
    round_judge_history(&p->judge, &h);
    compare_with_database(p, &h);
    history_deinit(&h);
}

static void say_numbers(const struct redis_promises *p, unsigned rounds)
{
    struct redis_callers_numbers n = redis_callers_numbers(p->callers);
    say("  %u rounds: %" PRIu64 " operations judged, %" PRIu64
        " of them unknown; a patient client waited %" PRIu64 " ms at most",
        rounds, p->judge.operations, p->judge.unknown, n.callers.slowest_ms);
    say("    %" PRIu64 " kills, %" PRIu64 " pauses, %" PRIu64 " hand-overs, %" PRIu64
        " times without a quorum, %" PRIu64 " times without PostgreSQL",
        p->faults.kills, p->faults.pauses, p->faults.hand_overs, p->faults.no_quorum, p->away);
    say("    %" PRIu64 " of %" PRIu64 " counters are exactly the acknowledged sum; %" PRIu64
        " rows and %" PRIu64 " fields in PostgreSQL are what the cache has",
        p->judge.counters_exact, p->judge.counters, p->rows.strings, p->rows.fields);
}

static void say_answers(const struct redis_caller_numbers *n)
{
    for (unsigned answer = 0; answer < REDIS_ANSWERS; answer++) {
        say("  %s: %" PRIu64 " (%" PRIu64 " of them to single increments)",
            redis_answer_words((enum redis_answer)answer), n->answers[answer], n->add_answers[answer]);
    }
}

/* Expect that all kinds of faults and errors occurred; else the test proves nothing. */
static void expect_trouble(
    const struct redis_promises *p, const struct redis_caller_numbers *n, unsigned rounds)
{
    assert_true(p->faults.kills + p->faults.pauses + p->faults.hand_overs >= rounds);
    assert_true(n->slow > 0);
    assert_true(n->answers[REDIS_ANSWER_MOVED] > 0);
    assert_true(n->answers[REDIS_ANSWER_CONFLICT] > 0);
    assert_true(n->answers[REDIS_ANSWER_UNKNOWN] + n->answers[REDIS_ANSWER_CLOSED] > 0);
    assert_true(p->away > 0 && n->add_answers[REDIS_ANSWER_OOM] > 0);
}

static void expect_enough_happened(const struct redis_promises *p, unsigned rounds)
{
    struct redis_callers_numbers n = redis_callers_numbers(p->callers);
    for (unsigned form = 0; form < REDIS_FORMS; form++) {
        say("  %s: %" PRIu64, redis_form_words((enum redis_form)form), n.callers.asked[form]);
        assert_true(n.callers.asked[form] > 0);
    }
    say_answers(&n.callers);
    say("  %" PRIu64 " replies in pipelines were not older than an earlier one; %" PRIu64
        " steps of the checker",
        n.callers.ordered, p->judge.steps);
    assert_true(n.callers.ordered > 0);
    for (unsigned node = 0; node < p->s->cluster.nodes; node++) {
        say("  node %u returned %" PRIu64 " values to READONLY clients", node + 1, n.stale_reads[node]);
        assert_true(n.stale_reads[node] > 0);
    }
    say("  %" PRIu64 " of these were older than an earlier one on the same connection", n.stale_gone_back);
    if (rounds >= ROUNDS_FOR_ALL) {
        expect_trouble(p, &n.callers, rounds);
    }
    /* Clients retry for longer than every fault. */
    assert_int_equal(n.callers.given_up, 0);
}

static void run_rounds(struct redis_promises *p)
{
    const struct scenario_options *options = &p->s->options;
    round_judge_open(&p->judge, &p->s->cluster, history_path);
    say("%u rounds of faults for %d ms", options->rounds, FAULTS_MS);
    for (unsigned round = 0; round < options->rounds; round++) {
        run_round(p, options->seed + round);
        if ((round + 1) % SAY_EVERY == 0 || round + 1 == options->rounds) {
            say_numbers(p, round + 1);
        }
    }
    expect_enough_happened(p, options->rounds);
}

SCENARIO_DEFAULTS(.rounds = 12, .groups = "3", .elections = true);

SCENARIO(redis_objects_are_linearizable_under_faults)
{
    struct scenario *s = *state;
    /* The first four as in promises_test. The small dirty budget and the short timeouts cause all kinds of
     * errors. */
    cluster_start(
        &s->cluster, &(struct cluster_options){
                         .settings = {"raft.snapshot_log_bytes=262144", "raft.snapshot_trailing=64",
                             "raft.spread_stable_ms=1000", "flush.age_ms=50", "limits.dirty_entries=80",
                             "redis.request_timeout_ms=800", "redis.leader_wait_ms=400"}});
    struct redis_promises *p = xcalloc(1, sizeof *p);
    p->s = s;
    redis_ask_addresses(&s->cluster, p->addresses);
    faults_init(&p->faults, &s->cluster);
    redis_caller_init(&p->reader, p->addresses, READER, HISTORY_BYTES_MAX);
    p->reader.patience_ms = p->reader.reply_ms = READER_MS;
    p->callers = redis_callers_create(&(struct redis_callers_config){.addresses = p->addresses,
        .n = {[REDIS_PATIENT] = PATIENT,
            [REDIS_HASTY] = HASTY,
            [REDIS_PIPING] = PIPING,
            [REDIS_CHANGING] = CHANGING,
            [REDIS_FLOODING] = FLOODING,
            [REDIS_STALE] = STALE},
        .patience_ms = PATIENCE_MS,
        .pause_mean_ms = PAUSE_MEAN_MS,
        .history_bytes_max = HISTORY_BYTES_MAX});
    run_rounds(p);
    redis_callers_destroy(p->callers);
    redis_caller_deinit(&p->reader);
    PQfinish(p->conn);
    round_judge_close(&p->judge);
    free(p);
    s->passed = true;
}

int main(int argc, char **argv)
{
    history_path = scenario_take_option(&argc, argv, "--history");
    return scenario_main(argc, argv);
}
