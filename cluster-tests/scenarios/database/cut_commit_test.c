/* The connection to PostgreSQL is cut after each byte of a flush in turn, in both directions: the flush
 * was committed or not, and the node cannot know. After every cut, the rows were committed exactly once,
 * and `flushed` was only answered for rows in the table. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/sql.h"
#include "flush/pg/test/pg_proxy.h"
#include "proto/base/clock.h"
#include "proto/slot.h"

enum {
    ROWS = 4,
    NAME_BYTES = 48,
    VALUE_BYTES = 48,
    WAIT_MS = 30000,
    DEADLINE_MS = 30000,
    UNCUT_ROUNDS = 7, /* which measure the number of bytes */
    SHOW_EVERY = 25,  /* rounds */
};

/* The number of bytes from one cut to the next; 0: it follows from --rounds. */
static unsigned cut_every;

struct row {
    char name[NAME_BYTES];
    char value[VALUE_BYTES];
    bool bad; /* PostgreSQL refuses it */
    uint64_t version;
};

struct cut {
    struct scenario *scenario;
    struct cluster *cluster; /* connected to PostgreSQL through the proxy */
    struct pg_proxy *proxy;
    PGconn *conn; /* direct */
    struct wbcache *cache;
    unsigned group;
    bool isolating;
    uint64_t round;
    uint16_t port;        /* of the group's flush connection; see find_port */
    uint64_t seen[2];     /* bytes of the last exchange, by enum pg_side */
    uint64_t length[2];   /* the median of those without a cut */
    uint64_t cuts, uncut; /* exchanges; the latter ended before their cut */
};

/* ---- The cluster ---- */

/* Start a cluster for its PostgreSQL alone, and another one that reaches it through the proxy. */
static void start_behind_a_proxy(struct cut *t, struct scenario *s, bool isolating)
{
    *t = (struct cut){.scenario = s, .cluster = &s->other, .isolating = isolating};
    cluster_start(&s->cluster, &(struct cluster_options){.no_wait = true});
    for (unsigned node = 1; node <= s->cluster.nodes; node++) {
        cluster_stop_node(&s->cluster, node);
    }
    PGconn *conn = sql_connect_or_fail(s->cluster.database);
    sql_run_or_fail(conn, "CREATE DATABASE behind");
    t->proxy = pg_proxy_start(NULL, (uint16_t)strtoul(PQport(conn), NULL, 10));
    assert_non_null(t->proxy);
    PQfinish(conn);
    char dsn[700];
    snprintf(dsn, sizeof dsn, "%s port=%u dbname=behind", s->cluster.database, pg_proxy_port(t->proxy));
    /* The flush of this test's writes is the only traffic: no fence heartbeat, no retries from quarantine. */
    cluster_start(
        &s->other, &(struct cluster_options){.database = dsn,
                       .settings = {"flush.age_ms=20", "flush.note_ms=60000", "flush.retry_min_ms=10",
                           "flush.retry_max_ms=100", "flush.quarantine_retry_min_ms=3600000",
                           "flush.quarantine_retry_max_ms=3600000", "raft.spread_stable_ms=0"}});
    char direct[700];
    sql_other_database(s->cluster.database, "behind", direct, sizeof direct);
    t->conn = sql_connect_or_fail(direct);
    /* Record each commit of a version, to find those that are committed twice. */
    sql_run_or_fail(t->conn,
        "CREATE TABLE public.written (key bytea, version bigint);"
        "CREATE INDEX ON public.written (version);"
        "CREATE FUNCTION public.count_it() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN"
        " INSERT INTO public.written VALUES (NEW.key, NEW.version); RETURN NULL; END$$;"
        "CREATE TRIGGER count_it AFTER INSERT OR UPDATE ON wb.entry"
        " FOR EACH ROW EXECUTE FUNCTION public.count_it();"
        "ALTER TABLE wb.entry ADD CONSTRAINT no_bad_values CHECK (pg_catalog.substr(value, 1, 3) <> 'bad')");
    t->cache = cluster_open_cache(t->cluster, DEADLINE_MS);
    t->group = slot_group(slot_of(bytes_from_text("{cut}")), t->cluster->groups);
}

static void stop_behind_the_proxy(struct cut *t)
{
    wbcache_close(t->cache);
    PQfinish(t->conn);
    cluster_end(t->cluster, t->scenario->options.keep);
    pg_proxy_stop(t->proxy);
}

/* ---- Writes and expectations ---- */

/* Return whether wb.entry has exactly this row. */
static bool is_in_entry(struct cut *t, const struct row *r)
{
    return sql_number_or_fail(t->conn,
               "SELECT count(*) FROM wb.entry WHERE key = '%s' AND value = '%s' AND version = %" PRIu64,
               r->name, r->value, r->version) == 1;
}

/* Write @rows with level FLUSHED. When a write is answered, its row must be in the table, or in
 * quarantine. */
static void write_flushed(struct cut *t, struct row *rows, unsigned n)
{
    for (unsigned i = 0; i < n; i++) {
        const struct wbcache_op op = {.kind = WBCACHE_OP_SET,
            .key = rows[i].name,
            .key_len = strlen(rows[i].name),
            .value = rows[i].value,
            .value_len = strlen(rows[i].value),
            .level = WBCACHE_FLUSHED};
        assert_int_equal(wbcache_send(t->cache, &op, &rows[i]), WBCACHE_OK);
    }
    uint64_t until_ms = clock_boot_ms() + DEADLINE_MS + WAIT_MS;
    for (unsigned answered = 0; answered < n;) {
        struct wbcache_reply reply;
        assert_true(clock_boot_ms() < until_ms);
        if (wbcache_receive(t->cache, &reply, 100) != WBCACHE_OK) {
            continue;
        }
        struct row *r = reply.tag;
        int expected = r->bad ? WBCACHE_QUARANTINED : WBCACHE_OK;
        if (reply.result.code != expected) {
            fail_msg("round %" PRIu64 ": the result of the write of %s is %s, not %s", t->round, r->name,
                wbcache_code_name(reply.result.code), wbcache_code_name(expected));
        }
        r->version = reply.result.version;
        if (!r->bad && !is_in_entry(t, r)) {
            fail_msg("round %" PRIu64 ": %s was answered as flushed, but version %" PRIu64
                     " is not in the table",
                t->round, r->name, r->version);
        }
        answered++;
    }
}

static struct row good_row(const struct cut *t, unsigned i)
{
    struct row r = {.bad = false};
    snprintf(r.name, sizeof r.name, "{cut}:%u", i);
    snprintf(r.value, sizeof r.value, "round %" PRIu64 " row %u", t->round, i);
    return r;
}

static struct row bad_row(const struct cut *t, const char *what)
{
    struct row r = {.bad = true};
    snprintf(r.name, sizeof r.name, "{cut}:%s:%" PRIu64, what, t->round);
    snprintf(r.value, sizeof r.value, "bad in round %" PRIu64, t->round);
    return r;
}

/* Find the port of the group's flush connection. Returns false until it is idle. */
static bool find_port(struct cluster *c, void *data)
{
    (void)c;
    struct cut *t = data;
    t->port = (uint16_t)sql_number_or_fail(t->conn,
        "SELECT client_port FROM pg_stat_activity WHERE datname = 'behind' AND state = 'idle' AND"
        " application_name || ' ' LIKE '%%group=%u %%' ORDER BY backend_start DESC LIMIT 1",
        t->group);
    return t->port > 0;
}

struct in_quarantine {
    struct cut *cut;
    const struct row *row;
};

static bool is_in_quarantine(struct cluster *c, void *data)
{
    (void)c;
    const struct in_quarantine *q = data;
    return sql_number_or_fail(q->cut->conn,
               "SELECT count(*) FROM wb.quarantine WHERE key = '%s' AND value = '%s' AND version = %" PRIu64
               " AND sqlstate = '23514' AND message LIKE '%%no_bad_values%%'",
               q->row->name, q->row->value, q->row->version) == 1;
}

static void await_in_quarantine(struct cut *t, const struct row *row)
{
    struct in_quarantine q = {.cut = t, .row = row};
    cluster_wait(t->cluster, "the refused row is in wb.quarantine", WAIT_MS, is_in_quarantine, &q);
    assert_int_equal(
        sql_number_or_fail(t->conn, "SELECT count(*) FROM wb.entry WHERE key = '%s'", row->name), 0);
}

static void expect_written_once(struct cut *t, const struct row *r)
{
    int64_t times = sql_number_or_fail(t->conn,
        "SELECT count(*) FROM public.written WHERE key = '%s' AND version = %" PRIu64, r->name, r->version);
    if (times != 1 || !is_in_entry(t, r)) {
        fail_msg("round %" PRIu64 ": version %" PRIu64 " of %s was committed %" PRId64 " times%s", t->round,
            r->version, r->name, times, is_in_entry(t, r) ? "" : ", and the row has another version");
    }
}

static void drop_from_quarantine(struct cut *t, const struct row *a, const struct row *b)
{
    const struct wbcache_key keys[] = {
        {.key = a->name, .key_len = strlen(a->name)},
        {.key = b->name, .key_len = strlen(b->name)},
    };
    uint64_t dropped = 0;
    int code = wbcache_quarantine_drop(t->cache, keys, 2, &dropped);
    if (code != WBCACHE_OK || dropped != 2) {
        fail_msg("round %" PRIu64 ": %" PRIu64 " of 2 keys were dropped from quarantine: %s", t->round,
            dropped, wbcache_code_name(code));
    }
}

/* Write rows, and cut the connection after @bytes from @from. */
static void run_round(struct cut *t, enum pg_side from, uint64_t bytes)
{
    t->round++;
    struct row first = bad_row(t, "first");
    if (t->isolating) { /* after a batch with a bad row, the next one isolates its rows at once */
        write_flushed(t, &first, 1);
        await_in_quarantine(t, &first);
    }
    cluster_wait(t->cluster, "the flush connection is idle", WAIT_MS, find_port, t);
    const struct pg_fault cut = {.place = PG_FAULT_AFTER_BYTES, .from = from, .position = bytes, .cut = true};
    pg_proxy_arm_port(t->proxy, t->port, &cut);
    struct row rows[ROWS];
    for (unsigned i = 0; i < ROWS; i++) {
        rows[i] = t->isolating && i == 1 ? bad_row(t, "bad") : good_row(t, i);
    }
    write_flushed(t, rows, ROWS);
    for (unsigned i = 0; i < ROWS; i++) {
        if (rows[i].bad) {
            await_in_quarantine(t, &rows[i]);
        } else {
            expect_written_once(t, &rows[i]);
        }
    }
    struct pg_proxy_status status = pg_proxy_status(t->proxy);
    memcpy(t->seen, status.bytes, sizeof t->seen);
    if (status.fired) {
        t->cuts++;
    } else {
        t->uncut++;
    }
    if (t->isolating) {
        drop_from_quarantine(t, &first, &rows[1]);
    }
}

/* ---- All cuts ---- */

static int compare_lengths(const void *a, const void *b)
{
    uint64_t left = *(const uint64_t *)a, right = *(const uint64_t *)b;
    return (left > right) - (left < right);
}

/* Take the median: an exchange is much longer if it prepares statements, or if its rows take two batches. */
static void measure_length(struct cut *t)
{
    uint64_t lengths[2][UNCUT_ROUNDS];
    for (unsigned i = 0; i < UNCUT_ROUNDS; i++) {
        run_round(t, PG_CLIENT, UINT64_MAX);
        lengths[PG_CLIENT][i] = t->seen[PG_CLIENT];
        lengths[PG_SERVER][i] = t->seen[PG_SERVER];
    }
    for (int side = 0; side < 2; side++) {
        qsort(lengths[side], UNCUT_ROUNDS, sizeof lengths[side][0], compare_lengths);
        assert_true(lengths[side][0] > 0);
        t->length[side] = lengths[side][UNCUT_ROUNDS / 2];
    }
    say("  the exchange of one %s flush of %d rows: %" PRIu64 " bytes from the node, %" PRIu64
        " from PostgreSQL",
        t->isolating ? "isolating" : "plain", ROWS, t->length[PG_CLIENT], t->length[PG_SERVER]);
    t->uncut = 0;
}

static void cut_everywhere(struct cut *t)
{
    uint64_t all = t->length[PG_CLIENT] + t->length[PG_SERVER];
    unsigned rounds = t->scenario->options.rounds == 0 ? 1 : t->scenario->options.rounds;
    uint64_t every = cut_every > 0 ? cut_every : (all + rounds - 1) / rounds;
    for (int side = 0; side < 2; side++) {
        uint64_t first = scenario_random(t->scenario, (unsigned)every);
        say("the connection is cut after byte %" PRIu64 " of what %s sends, and then every %" PRIu64, first,
            side == PG_CLIENT ? "the node" : "PostgreSQL", every);
        for (uint64_t at = first; at < t->length[side]; at += every) {
            run_round(t, (enum pg_side)side, at);
            if ((t->cuts + t->uncut) % SHOW_EVERY == 0) {
                say("  %" PRIu64 " cuts", t->cuts);
            }
        }
    }
    say("  %" PRIu64 " cuts; %" PRIu64 " exchanges ended before their cut", t->cuts, t->uncut);
    assert_true(t->cuts > 0 && t->cuts > t->uncut);
}

/* Expect that database, cache and fence agree, and that no version was committed twice. */
static void expect_agreement(struct cut *t)
{
    cluster_wait_clean(t->cluster, WAIT_MS);
    assert_int_equal(sql_number_or_fail(t->conn, "SELECT count(*) FROM (SELECT FROM public.written"
                                                 " GROUP BY key, version HAVING count(*) > 1) AS doubled"),
        0);
    for (unsigned i = 0; i < ROWS; i++) {
        struct row r = good_row(t, i);
        void *value;
        size_t value_len;
        int code = wbcache_get(t->cache, r.name, strlen(r.name), &value, &value_len, &r.version);
        if (code == WBCACHE_NOT_FOUND) { /* it was always a bad row */
            assert_int_equal(
                sql_number_or_fail(t->conn, "SELECT count(*) FROM wb.entry WHERE key = '%s'", r.name), 0);
            continue;
        }
        assert_int_equal(code, WBCACHE_OK);
        assert_true(value_len < sizeof r.value);
        snprintf(r.value, sizeof r.value, "%s", (const char *)value);
        free(value);
        assert_true(is_in_entry(t, &r));
    }
    char output[4096];
    program_wbclient_or_fail(t->cluster, (const char *const[]){"verify", NULL}, output, sizeof output);
    struct wbcache_status *status = cluster_status(t->cluster);
    assert_non_null(status);
    const struct wbcache_group_status *g = cluster_leader_of(status, t->group, NULL);
    assert_non_null(g);
    assert_int_equal(g->last_batch,
        sql_number_or_fail(t->conn, "SELECT last_batch FROM wb.flush_state WHERE group_id = %u", t->group));
    say("  database, cache and fence agree; no version was committed twice; %" PRIu64
        " failures were counted by the leader",
        g->flush_failures);
    wbcache_status_free(status);
}

static void run_cuts(struct scenario *s, bool isolating)
{
    struct cut t;
    start_behind_a_proxy(&t, s, isolating);
    measure_length(&t);
    cut_everywhere(&t);
    expect_agreement(&t);
    stop_behind_the_proxy(&t);
    s->passed = true;
}

SCENARIO_DEFAULTS(.rounds = 120);

SCENARIO(a_flush_cut_at_any_byte_is_committed_once)
{
    run_cuts(*state, false);
}

SCENARIO(an_isolating_flush_cut_at_any_byte_is_committed_once)
{
    run_cuts(*state, true);
}

int main(int argc, char **argv)
{
    const char *every = scenario_take_option(&argc, argv, "--every");
    cut_every = every == NULL ? 0 : (unsigned)strtoul(every, NULL, 10);
    return scenario_main(argc, argv);
}
