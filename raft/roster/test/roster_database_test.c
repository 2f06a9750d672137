/* When a peer is proven to reach the database while this node does not. Times are milliseconds. */
#include "proto/test/test.h"
#include "raft/roster/roster_private.h"

static struct roster r;
static struct roster_peer *const peer = &r.peers[0];

static void probe(enum roster_probe result, uint64_t began_ms)
{
    roster_note_probe(&r, result, began_ms, began_ms + 10);
}

/* The peer says at @now_ms that its probe of @began_ms has succeeded; 0: it says nothing, as release 0.2. */
static void hear(uint64_t began_ms, uint64_t now_ms)
{
    const struct greeting answer = {.database_age_ms = began_ms == 0 ? 0 : now_ms - began_ms};
    peer->heard_ms = peer->answers_since_ms = now_ms;
    roster_note_peer_probe(&r, peer, &answer, now_ms - 1, now_ms);
}

static bool proven(uint64_t now_ms)
{
    return roster_only_peer_reaches_database(&r, peer, now_ms);
}

static int lose_the_database_at_1000(void **state)
{
    r = (struct roster){.n_peers = 1};
    probe(ROSTER_PROBE_FAILED, 1000);
    return 0;
}

TEST_WITH(a_success_of_the_peer_between_two_failures_is_proof_while_it_lasts, lose_the_database_at_1000, NULL)
{
    hear(1100, 2000);
    assert_false(proven(2000));
    probe(ROSTER_PROBE_FAILED, 3000);
    hear(3100, 4000);
    assert_true(proven(4000));
    assert_false(proven(8000)); /* the peer is silent */
    hear(3100, 14000);
    assert_false(proven(14000)); /* it has not probed again */
}

TEST_WITH(the_beginning_of_an_outage_is_no_proof, lose_the_database_at_1000, NULL)
{
    hear(900, 2000);
    probe(ROSTER_PROBE_FAILED, 3000);
    assert_false(proven(3100));
}

TEST_WITH(the_end_of_an_outage_is_no_proof_also_not_for_the_next_outage, lose_the_database_at_1000, NULL)
{
    hear(3100, 3200);
    roster_note_probe(&r, ROSTER_PROBE_FAILED, 3000, 4000); /* it began before the end */
    assert_false(proven(4000));
    probe(ROSTER_PROBE_REACHED, 5000);
    assert_false(proven(5100));
    probe(ROSTER_PROBE_FAILED, 5200);
    probe(ROSTER_PROBE_FAILED, 5400);
    assert_false(proven(5500));
}

TEST_WITH(a_peer_that_tells_nothing_is_no_proof, lose_the_database_at_1000, NULL)
{
    hear(0, 2000);
    probe(ROSTER_PROBE_FAILED, 3000);
    assert_false(proven(3100));
}

TEST_WITH(
    probes_go_on_only_while_this_node_or_a_leading_peer_lacks_the_database, lose_the_database_at_1000, NULL)
{
    assert_true(roster_wants_probe(&r, 2000));
    probe(ROSTER_PROBE_UNDECIDED, 3000);
    hear(0, 4000);
    peer->database_lost = true;
    assert_false(roster_wants_probe(&r, 4000));
    peer->leads = true;
    assert_true(roster_wants_probe(&r, 4000));
    assert_false(roster_wants_probe(&r, 9000));
}
