/* Leaders are killed while they search for a refused row among a thousand, at moments that the test
 * chooses: in one of the tries, or before the quarantine is committed; then all nodes at once. In the end
 * the good rows are in PostgreSQL and the bad one is in quarantine. */
#include "cluster-tests/harness/scenario.h"

#include <inttypes.h>
#include <stdio.h>

#include "cluster-tests/harness/postgres/bad_rows.h"
#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/program.h"
#include "cluster-tests/harness/sql.h"
#include "cluster-tests/harness/verify.h"
#include "proto/slot.h"

enum {
    BATCH = 1000,
    ROUNDS_MAX = 1000,
    MOMENTS = 10, /* the least number of tries that find one row of a thousand */
    WAIT_MS = 40000,
};

/* All keys are in one group, so that one call makes one batch. */
#define PREFIX "{kill}"

struct kills {
    struct scenario *scenario;
    PGconn *conn;
    PGconn *trap;
    unsigned group;
    unsigned rounds; /* so far; each wrote one bad row */
};

static bool trap_holds_a_flush(struct cluster *c, void *data)
{
    (void)c;
    return bad_rows_is_blocked(data);
}

/* Return whether, in one snapshot, the good rows of all rounds are in the table, and exactly the bad ones
 * in wb.quarantine. */
static bool rows_are_separated(struct cluster *c, void *data)
{
    (void)c;
    const struct kills *k = data;
    return sql_number_or_fail(k->conn,
               "SELECT ((SELECT count(*) FROM wb.entry WHERE key LIKE '" PREFIX ":%%') = %u"
               " AND (SELECT count(*) FROM wb.quarantine JOIN bad_rows.named USING (key)"
               "       WHERE sqlstate = '" BAD_ROWS_SQLSTATE "' AND message LIKE '%%" BAD_ROWS_MESSAGE
               "%%') = %u"
               " AND (SELECT count(*) FROM wb.quarantine) = %u)::int",
               k->rounds * (BATCH - 1), k->rounds, k->rounds) != 0;
}

/* Write a batch with one bad row, and wait until the trap holds the flush. Returns the leader. */
static unsigned write_and_trap(struct kills *k, int64_t moment, bool copy)
{
    struct scenario *s = k->scenario;
    struct cluster *c = &s->cluster;
    uint32_t first = k->rounds * BATCH;
    char name[LEDGER_KEY_BYTES];
    ledger_key(s->ledger, first + scenario_random(s, BATCH), name);
    bad_rows_add_key(k->conn, name);
    unsigned leader = cluster_leader(c, k->group);
    bad_rows_block_try(k->trap, copy ? 0 : bad_rows_tries(k->conn) + moment, copy);
    bad_rows_write(c, s->ledger, first, BATCH);
    k->rounds++;
    cluster_wait(c, "the trap holds the search", WAIT_MS, trap_holds_a_flush, k->conn);
    return leader;
}

static void expect_rows_separated(struct kills *k)
{
    struct cluster *c = &k->scenario->cluster;
    cluster_wait(
        c, "the good rows are there, and the bad ones in quarantine", WAIT_MS, rows_are_separated, k);
    group_sums_wait_quarantined(c, k->rounds, WAIT_MS);
    assert_true(rows_are_separated(c, k));
    say("  %u good rows are in PostgreSQL and %u bad ones in quarantine", k->rounds * (BATCH - 1), k->rounds);
}

static void leader_round(struct kills *k)
{
    struct cluster *c = &k->scenario->cluster;
    bool copy = k->rounds % 4 == 1;
    int64_t moment = 1 + scenario_random(k->scenario, MOMENTS);
    if (copy) {
        say("round %u: the leader is killed before it commits the quarantine", k->rounds + 1);
    } else {
        say("round %u: the leader is killed in try %" PRId64, k->rounds + 1, moment);
    }
    unsigned leader = write_and_trap(k, moment, copy);
    cluster_kill(c, leader);
    bad_rows_disarm(k->trap);
    unsigned next = cluster_other_leader(c, k->group, leader);
    say("  node %u was killed; node %u leads. The old transaction is still held", leader, next);
    expect_rows_separated(k);
    bad_rows_unblock(k->trap);
    cluster_restart(c, leader);
    cluster_wait_caught_up(c, leader);
}

static void all_nodes_round(struct kills *k)
{
    struct cluster *c = &k->scenario->cluster;
    int64_t moment = 1 + scenario_random(k->scenario, MOMENTS);
    say("round %u: all nodes are killed in try %" PRId64, k->rounds + 1, moment);
    unsigned leader = write_and_trap(k, moment, false);
    cluster_kill(c, leader);
    for (unsigned node = 1; node <= c->nodes; node++) {
        if (node != leader) {
            cluster_kill(c, node);
        }
    }
    bad_rows_disarm(k->trap);
    cluster_start_again(c, NULL);
    expect_rows_separated(k);
    bad_rows_unblock(k->trap);
}

SCENARIO_DEFAULTS(.rounds = 4, .elections = true);

SCENARIO(no_row_is_lost_when_nodes_die_during_the_search)
{
    struct scenario *s = *state;
    struct cluster *c = &s->cluster;
    unsigned rounds = s->options.rounds < ROUNDS_MAX ? s->options.rounds : ROUNDS_MAX;
    /* No retries from quarantine: every try is part of the search. */
    cluster_start(
        c, &(struct cluster_options){
               .settings = {"raft.spread_stable_ms=0", "flush.lock_timeout_ms=3000",
                   "flush.quarantine_retry_min_ms=600000", "flush.quarantine_retry_max_ms=600000"}});
    s->ledger = ledger_create(PREFIX, (rounds + 1) * BATCH);
    struct kills k = {.scenario = s,
        .conn = sql_connect_or_fail(c->database),
        .trap = sql_connect_or_fail(c->database),
        .group = slot_group(slot_of(bytes_from_text(PREFIX)), c->groups)};
    bad_rows_install(k.conn);
    for (unsigned round = 0; round < rounds; round++) {
        leader_round(&k);
    }
    all_nodes_round(&k);

    say("the constraint is dropped, and all are tried again");
    bad_rows_drop_constraint(k.conn);
    char output[8192];
    program_wbclient_or_fail(
        c, (const char *const[]){"quarantine", "retry", "--all", NULL}, output, sizeof output);
    group_sums_wait_quarantined(c, 0, WAIT_MS);
    verify_all(c, s->ledger);
    PQfinish(k.trap);
    PQfinish(k.conn);
    s->passed = true;
}
