/* PostgreSQL goes back further in time than flushed rows are retained: the loss is reported with its exact
 * count until an operator acknowledges it, and `verify --repair` writes again what is still in memory. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cluster-tests/harness/postgres/bad_rows.h"
#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/postgres/pg_copy.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/sql.h"
#include "cluster-tests/harness/verify.h"

enum {
    IN_THE_COPY = 500,
    LOST = 1000, /* flushed after the copy, and not retained for long enough */
    PIECES = 40, /* written one after another, so that the rows before them are no longer retained */
    PIECE = 25,
    KEYS = IN_THE_COPY + LOST + PIECES * PIECE,
    PIECE_MS = 100,
    WAIT_MS = 40000,
    OUTPUT_BYTES = 16384,
    EXIT_DIFFERENT = 8, /* wbclient verify: memory and database differ */
};

static int64_t rows_of(PGconn *conn)
{
    return sql_number_or_fail(conn, "SELECT count(*) FROM wb.entry WHERE key LIKE 'loss:%%'");
}

struct row_count {
    struct ledger *ledger;
    int64_t rows;
};

static void judge_row(void *data, const struct sql_entry *entry)
{
    struct row_count *r = data;
    int64_t key = ledger_key_number(r->ledger, entry->key);
    struct mark mark;
    r->rows += key >= 0 && ledger_value_mark(r->ledger, (uint32_t)key, entry->value, &mark);
}

/* Return the number of rows with the value that was written to their key. Each key was written once. */
static int64_t right_rows_of(PGconn *conn, struct ledger *l)
{
    struct row_count right = {.ledger = l};
    assert_true(sql_entries(conn, judge_row, &right));
    return right.rows;
}

/* Write every key once, and copy the data in between: each lost row is then a missing key. */
static void write_around_a_copy(struct scenario *s)
{
    struct cluster *c = &s->cluster;
    bad_rows_write(c, s->ledger, 0, IN_THE_COPY);
    cluster_wait_clean(c, WAIT_MS);
    pg_copy_create(c, "copy");
    bad_rows_write(c, s->ledger, IN_THE_COPY, LOST);
    cluster_wait_clean(c, WAIT_MS);
    for (uint32_t i = 0; i < PIECES; i++) {
        bad_rows_write(c, s->ledger, IN_THE_COPY + LOST + i * PIECE, PIECE);
        pass_ms(PIECE_MS);
    }
    cluster_wait_clean(c, WAIT_MS);
}

/* Expect the loss in the logs of the leaders, and in their answers to a wait. */
static void expect_loss_at_leaders(struct cluster *c)
{
    struct wbcache_status *status = cluster_status(c);
    assert_non_null(status);
    for (unsigned group = 0; group < c->groups; group++) {
        unsigned node = 0;
        const struct wbcache_group_status *g = cluster_leader_of(status, group, &node);
        assert_non_null(g);
        if (g->lost > 0) {
            char name[32];
            char count[32];
            snprintf(name, sizeof name, "group=%u ", group);
            snprintf(count, sizeof count, "at_most=%" PRIu64 " ", g->lost);
            assert_true(
                cluster_log_find(c, node, 0, (const char *const[]){"rows-lost", name, count, NULL}) >= 0);
            char number[16], index[24], output[OUTPUT_BYTES];
            snprintf(number, sizeof number, "%u", group);
            snprintf(index, sizeof index, "%" PRIu64, g->flushed_index / 2);
            assert_int_not_equal(
                program_wbclient(c, WORDS("--json", "wait", number, index), output, sizeof output), 0);
            assert_non_null(strstr(output, "LOST"));
        }
    }
    wbcache_status_free(status);
}

static bool no_loss_is_shown(struct cluster *c, void *data)
{
    struct group_sums sums;
    return group_sums(c, &sums) && sums.lost == 0 &&
           sql_number_or_fail(data, "SELECT lost FROM wb.freshness") == 0;
}

static void expect_loss_and_repair(struct scenario *s, PGconn *conn)
{
    struct cluster *c = &s->cluster;
    int64_t missing = KEYS - rows_of(conn);
    struct group_sums sums;
    group_sums_wait(c, &sums);
    say("  %" PRId64 " of %d rows are missing; the cluster reports %" PRIu64 " as lost", missing, KEYS,
        sums.lost);
    assert_true(missing > 0);
    assert_int_equal(sums.lost, missing);
    assert_int_equal(sql_number_or_fail(conn, "SELECT lost FROM wb.freshness"), missing);
    expect_loss_at_leaders(c);
    char output[OUTPUT_BYTES];
    program_wbclient_wait(c, "status", WORDS("LOST"));

    say("the operator acknowledges the loss, and repairs it from memory");
    program_wbclient_or_fail(
        c, (const char *const[]){"flush", "acknowledge-loss", NULL}, output, sizeof output);
    cluster_wait(c, "the loss is no longer shown", WAIT_MS, no_loss_is_shown, conn);
    assert_int_equal(KEYS - rows_of(conn), missing);
    pg_copy_wait_loads(c);
    int code = program_wbclient(c, (const char *const[]){"verify", NULL}, output, sizeof output);
    assert_int_equal(code, EXIT_DIFFERENT);
    program_wbclient_or_fail(c, (const char *const[]){"verify", "--repair", NULL}, output, sizeof output);
    cluster_wait_clean(c, WAIT_MS);
    assert_int_equal(rows_of(conn), KEYS);
    assert_int_equal(right_rows_of(conn, s->ledger), KEYS);
    program_wbclient_or_fail(c, (const char *const[]){"verify", NULL}, output, sizeof output);
}

static void lose_and_repair(struct scenario *s, const char *retention)
{
    struct cluster *c = &s->cluster;
    cluster_start(c, &(struct cluster_options){.settings = {"raft.spread_stable_ms=0", retention}});
    s->ledger = ledger_create("loss", KEYS);
    write_around_a_copy(s);
    struct group_sums before;
    group_sums_wait(c, &before);
    say("PostgreSQL starts with an older copy (%s)", retention);
    cluster_pg_stop(c, true);
    pg_copy_swap(c, "newest", "copy");
    cluster_pg_start(c);
    group_sums_wait_rewound(c, &before, WAIT_MS);
    group_sums_wait_recovered(c, WAIT_MS);
    cluster_wait_clean(c, WAIT_MS);
    PGconn *conn = sql_connect_or_fail(c->database);
    expect_loss_and_repair(s, conn);
    PQfinish(conn);
    s->passed = true;
}

SCENARIO(a_loss_by_a_short_retention_time_is_reported_and_repaired)
{
    lose_and_repair(*state, "flush.retention_s=2");
}

SCENARIO(a_loss_by_a_small_retention_memory_is_reported_and_repaired)
{
    lose_and_repair(*state, "flush.retention_bytes=64KiB");
}
