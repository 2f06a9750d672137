#include <stdio.h>
#include <string.h>

#include "proto/test/test.h"
#include "raft/roster/cluster_clock.h"
#include "raft/peer/handshake.h"
#include "raft/replica/lease.h"
#include "raft/spread.h"

/* ---- lease ---- */

TEST(a_lease_lasts_an_election_timeout_less_a_tenth_from_the_proposal)
{
    struct lease l;
    lease_init(&l, 1000, 0);
    assert_false(lease_valid(&l, 1));
    lease_renew(&l, 5000);
    assert_true(lease_valid(&l, 5000));
    assert_true(lease_valid(&l, 5899));
    assert_false(lease_valid(&l, 5900));
}

TEST(an_older_entry_never_shortens_the_lease)
{
    struct lease l;
    lease_init(&l, 1000, 0);
    lease_renew(&l, 5000);
    lease_renew(&l, 4000);
    assert_true(lease_valid(&l, 5899));
}

TEST(a_void_lease_is_renewed_only_by_what_was_proposed_after)
{
    struct lease l;
    lease_init(&l, 1000, 0);
    lease_renew(&l, 5000);
    lease_void(&l, 5100);
    assert_false(lease_valid(&l, 5100));
    lease_renew(&l, 5050);
    lease_renew(&l, 5100);
    assert_false(lease_valid(&l, 5101));
    lease_renew(&l, 5101);
    assert_true(lease_valid(&l, 5101));
}

TEST(no_lease_soon_after_the_start)
{
    struct lease l;
    lease_init(&l, 1000, 7000);
    lease_renew(&l, 6500);
    assert_false(lease_valid(&l, 6999));
    assert_true(lease_valid(&l, 7000));
}

/* ---- handshake ---- */

static struct handshake_hello some_hello(void)
{
    struct handshake_hello h = {
        .cluster_hash = 0x1122334455667788,
        .sender_id = 2,
        .target_id = 1,
        .group_count = 3,
        .group = HANDSHAKE_NO_GROUP,
        .election_timeout_ms = 300,
        .greeting = {.folder_id = 77, .standing = STANDING_VOTER, .level = 1, .level_min = 1, .level_max = 2},
    };
    h.greeting.supports_link = true;
    h.greeting.terms[1] = 5;
    h.greeting.terms[LIMIT_GROUPS - 1] = UINT64_MAX;
    h.greeting.leaders[2] = 3;
    h.greeting.database_lost = true;
    h.greeting.database_age_ms = 8;
    h.greeting.position = (struct folder_position){.start_ms = 9, .entries = 10};
    h.greeting.seen_folder_id = 11;
    h.greeting.seen = (struct folder_position){.start_ms = 12, .entries = 13};
    strcpy(h.address, "b:2");
    return h;
}

static const struct handshake_node nodes[] = {{1, "a:1"}, {2, "b:2"}, {3, "c:3"}};

static const struct handshake_self self = {
    .cluster_hash = 0x1122334455667788,
    .node_id = 1,
    .group_count = 3,
    .election_timeout_ms = 300,
    .nodes = nodes,
    .n_nodes = 3,
};

static void assert_same_greeting(const struct greeting *a, const struct greeting *b)
{
    assert_memory_equal(a, b, offsetof(struct greeting, met_other_folder) + sizeof a->met_other_folder);
    assert_memory_equal(a->terms, b->terms, sizeof a->terms);
    assert_memory_equal(a->leaders, b->leaders, sizeof a->leaders);
    assert_true(a->database_lost == b->database_lost && a->database_age_ms == b->database_age_ms);
    assert_memory_equal(&a->position, &b->position, sizeof a->position);
    assert_int_equal(a->seen_folder_id, b->seen_folder_id);
    assert_memory_equal(&a->seen, &b->seen, sizeof a->seen);
}

TEST(a_hello_comes_back_as_it_was_and_every_truncation_wants_more)
{
    static const size_t lengths[] = {1, 3, HANDSHAKE_ADDRESS_BYTES_MAX};
    for (size_t i = 0; i < 3; i++) {
        struct handshake_hello in = some_hello();
        memset(in.address, 0, sizeof in.address);
        memset(in.address, 'x', lengths[i]);
        struct buf b;
        buf_init(&b);
        handshake_hello_encode(&in, &b);
        struct handshake_hello out;
        size_t size = 0;
        enum handshake_verdict verdict;
        for (size_t n = 0; n < b.len; n++) {
            assert_int_equal(handshake_hello_parse(bytes_of(b.data, n), &out, &size, &verdict), STATUS_AGAIN);
            assert_true(size > n && size <= b.len);
        }
        assert_int_equal(handshake_hello_parse(buf_bytes(&b), &out, &size, &verdict), STATUS_OK);
        assert_int_equal(size, b.len);
        assert_memory_equal(&in, &out, offsetof(struct handshake_hello, address) + sizeof in.address);
        assert_same_greeting(&in.greeting, &out.greeting);
        buf_deinit(&b);
    }
}

static enum handshake_verdict verdict_with_byte(size_t at, uint8_t value)
{
    struct handshake_hello in = some_hello();
    struct buf b;
    buf_init(&b);
    handshake_hello_encode(&in, &b);
    b.data[at] = value;
    struct handshake_hello out;
    size_t size = 0;
    enum handshake_verdict verdict = HANDSHAKE_ACCEPTED;
    enum status status = handshake_hello_parse(buf_bytes(&b), &out, &size, &verdict);
    assert_int_equal(status, STATUS_CORRUPT);
    buf_deinit(&b);
    return verdict;
}

TEST(strange_bytes_are_told_from_another_version)
{
    assert_int_equal(verdict_with_byte(0, 'G'), HANDSHAKE_GARBAGE);
    assert_int_equal(verdict_with_byte(7, 0), HANDSHAKE_GARBAGE);
    assert_int_equal(verdict_with_byte(9, 9), HANDSHAKE_VERSION);
    assert_int_equal(verdict_with_byte(11, 0), HANDSHAKE_GARBAGE); /* no address */
    assert_int_equal(verdict_with_byte(10, 2), HANDSHAKE_GARBAGE); /* an address of more than 512 bytes */
    assert_int_equal(verdict_with_byte(49, 3), HANDSHAKE_GARBAGE); /* a greeting of 192 KiB */
    assert_int_equal(verdict_with_byte(HANDSHAKE_HELLO_HEAD_BYTES + 4, 0), HANDSHAKE_GARBAGE); /* folder 0 */
    assert_int_equal(verdict_with_byte(HANDSHAKE_HELLO_HEAD_BYTES, 0), HANDSHAKE_GARBAGE);
    struct handshake_hello out;
    size_t size;
    enum handshake_verdict verdict;
    /* At the first bytes. */
    assert_int_equal(handshake_hello_parse(bytes_from_text("GET"), &out, &size, &verdict), STATUS_CORRUPT);
}

TEST(each_difference_is_refused_with_its_own_reason)
{
    struct handshake_hello h = some_hello();
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_ACCEPTED);
    h.cluster_hash++;
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_CLUSTER);
    h = some_hello();
    h.group_count = 4;
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_GROUP_COUNT);
    h = some_hello();
    h.greeting.supports_link = false;
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_VERSION);
    h.target_id = HANDSHAKE_ANY_NODE; /* a query for the list of members needs no link */
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_ACCEPTED);
    h = some_hello();
    h.group = 0;
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_GROUP);
    h = some_hello();
    h.sender_id = 9;
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_SENDER);
    h = some_hello();
    h.sender_id = 1;
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_SENDER);
    h = some_hello();
    h.target_id = 3;
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_TARGET);
    h = some_hello();
    strcpy(h.address, "b:3");
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_ADDRESS);
    h = some_hello();
    h.election_timeout_ms = 299;
    assert_int_equal(handshake_judge(&self, &h), HANDSHAKE_ELECTION_TIMEOUT);
}

TEST(an_ack_carries_each_verdict_and_anything_else_is_garbage)
{
    for (int v = 0; v <= HANDSHAKE_VERDICTS; v++) {
        struct handshake_ack in = {(enum handshake_verdict)v, some_hello().greeting}, out = {0};
        in.greeting.met_other_folder = true;
        struct buf b;
        buf_init(&b);
        handshake_ack_encode(&in, &b);
        for (size_t n = 0; n < b.len; n++) {
            assert_in_range(handshake_ack_parse(bytes_of(b.data, n), &out), n + 1, b.len);
        }
        assert_int_equal(handshake_ack_parse(buf_bytes(&b), &out), b.len);
        assert_int_equal(out.verdict, v < HANDSHAKE_VERDICTS ? v : HANDSHAKE_GARBAGE);
        if (handshake_verdict_has_greeting(out.verdict)) {
            assert_same_greeting(&in.greeting, &out.greeting);
        }
        b.data[0] ^= 1;
        assert_int_equal(handshake_ack_parse(buf_bytes(&b), &out), HANDSHAKE_ACK_HEAD_BYTES);
        assert_int_equal(out.verdict, HANDSHAKE_GARBAGE);
        buf_deinit(&b);
    }
    assert_string_equal(handshake_verdict_name((enum handshake_verdict)99), "UNRECOGNISED");
}

/* ---- spread ---- */

enum { STABLE_MS = 1000, BREAK_MS = 300, COOLDOWN_MS = 600, GROUPS = 6 };

struct world {
    struct spread s;
    struct spread_view views[GROUPS];
    uint64_t now_ms;
};

/* Node 1 of {1, 2, 3} leads all groups, and has heard of nobody. */
static void world_init(struct world *w, uint32_t groups)
{
    static const uint64_t ids[] = {1, 2, 3};
    const struct spread_config config = {
        .self_id = 1,
        .group_count = groups,
        .stable_ms = STABLE_MS,
        .break_ms = BREAK_MS,
        .cooldown_ms = COOLDOWN_MS,
    };
    memset(w, 0, sizeof *w);
    spread_init(&w->s, &config, ids, 3);
    for (uint32_t g = 0; g < groups; g++) {
        w->views[g] = (struct spread_view){
            .leader_id = 1, .ours = true, .last_index = 1000, .match = {1000, 1000, 1000}};
        spread_led(&w->s, g, 5, 1);
    }
    w->now_ms = 1;
}

/* Time passes, and @ids (0-terminated) answer all the while. */
static void pass(struct world *w, uint64_t ms, uint64_t a, uint64_t b)
{
    for (uint64_t end_ms = w->now_ms + ms; w->now_ms < end_ms;) {
        w->now_ms += 50;
        spread_heard(&w->s, a, w->now_ms);
        spread_heard(&w->s, b, w->now_ms);
    }
}

static void give(struct world *w, uint32_t group, uint64_t target_id)
{
    w->views[group].leader_id = target_id;
    w->views[group].ours = false;
    spread_ended(&w->s, group, true, w->now_ms);
}

static void expect_move(const struct world *w, uint32_t group, uint64_t target_id)
{
    struct spread_move move = {.group = 99};
    assert_true(spread_plan(&w->s, w->views, w->now_ms, &move));
    assert_int_equal(move.group, group);
    assert_int_equal(move.target_id, target_id);
}

static void expect_rest(const struct world *w)
{
    struct spread_move move;
    assert_false(spread_plan(&w->s, w->views, w->now_ms, &move));
}

TEST(only_voters_are_given_groups)
{
    struct world w;
    world_init(&w, 3);
    pass(&w, STABLE_MS + 100, 2, 3);
    spread_set_nodes(&w.s, (const uint64_t[]){1, 3, 2}, 3, 2);
    expect_move(&w, 1, 3);
    w.views[1].standby[1] = true; /* not promoted yet */
    expect_rest(&w);
    assert_int_equal(spread_best_follower(&w.s, &w.views[1], w.now_ms), 2);
    pass(&w, STABLE_MS, 2, 0);
    expect_rest(&w);
}

TEST(groups_go_home_one_by_one_with_a_pause_between)
{
    struct world w;
    world_init(&w, 3);
    expect_rest(&w);
    pass(&w, STABLE_MS + 100, 2, 3);
    expect_move(&w, 1, 2);
    spread_tried(&w.s, w.now_ms);
    expect_rest(&w);
    give(&w, 1, 2);
    expect_rest(&w);
    pass(&w, COOLDOWN_MS, 2, 3);
    expect_move(&w, 2, 3);
    give(&w, 2, 3);
    pass(&w, (uint64_t)10 * COOLDOWN_MS, 2, 3);
    expect_rest(&w);
}

TEST(a_peer_that_breaks_off_has_to_be_stable_again)
{
    struct world w;
    world_init(&w, 3);
    pass(&w, STABLE_MS + 100, 2, 3);
    pass(&w, BREAK_MS + 100, 3, 0); /* node 2 is silent */
    assert_false(spread_answers(&w.s, 2, w.now_ms));
    assert_true(spread_answers(&w.s, 3, w.now_ms));
    pass(&w, STABLE_MS - 200, 2, 3);
    expect_move(&w, 2, 3); /* group 1 waits for its home */
    give(&w, 2, 3);
    pass(&w, COOLDOWN_MS, 2, 3);
    expect_move(&w, 1, 2);
}

TEST(a_peer_that_gets_a_snapshot_has_to_be_stable_again)
{
    struct world w;
    world_init(&w, 2);
    pass(&w, STABLE_MS + 100, 2, 3);
    spread_set_unstable(&w.s, 2);
    expect_rest(&w);
    pass(&w, STABLE_MS + 100, 2, 3);
    expect_move(&w, 1, 2);
}

TEST(a_target_that_lags_is_not_given_anything)
{
    struct world w;
    world_init(&w, 2);
    pass(&w, STABLE_MS + 100, 2, 3);
    w.views[1].match[1] = 1000 - SPREAD_LAG_MAX_ENTRIES - 1;
    expect_rest(&w);
    w.views[1].match[1]++;
    expect_move(&w, 1, 2);
}

TEST(the_groups_of_a_node_that_is_away_are_shared_evenly_and_then_rest)
{
    struct world w;
    world_init(&w, 6);
    unsigned moves = 0;
    struct spread_move move;
    for (unsigned i = 0; i < 50; i++) {
        pass(&w, COOLDOWN_MS, 2, 0); /* node 3 is away */
        if (spread_plan(&w.s, w.views, w.now_ms, &move)) {
            assert_int_equal(move.target_id, 2);
            give(&w, move.group, move.target_id);
            moves++;
        }
    }
    /* 1 and 4 went home; of 2 and 5, which have no home now, one stayed and one went. */
    assert_int_equal(moves, 3);
    assert_int_equal(w.views[0].leader_id, 1);
    assert_int_equal(w.views[3].leader_id, 1);
}

TEST(an_odd_group_without_a_home_stays_where_it_is)
{
    struct world w;
    world_init(&w, 3);
    give(&w, 1, 2);
    pass(&w, (uint64_t)3 * STABLE_MS, 2, 0);
    expect_rest(&w); /* loads 2 and 1: no better the other way round */
}

TEST(a_group_that_was_just_taken_over_is_not_given_away)
{
    struct world w;
    world_init(&w, 3);
    give(&w, 1, 2);
    give(&w, 2, 3);
    pass(&w, (uint64_t)3 * STABLE_MS, 2, 3);
    expect_rest(&w);
    /* Node 2 stops, and hands its group over: it answers still, and has for long. */
    w.views[1].leader_id = 1;
    w.views[1].ours = true;
    spread_led(&w.s, 1, 6, w.now_ms);
    for (unsigned ms = 0; ms + 50 < STABLE_MS; ms += 50) {
        expect_rest(&w);
        pass(&w, 50, 2, 3);
        spread_led(&w.s, 1, 6, w.now_ms);
    }
    pass(&w, 50, 2, 3);
    expect_move(&w, 1, 2); /* it went on after all */
    spread_led(&w.s, 1, 7, w.now_ms);
    expect_rest(&w); /* another term is another leadership */
}

/* Three nodes that hear each other while they run, each with its own planner; node @away has left. */
static unsigned moves_of_two(unsigned away, const uint64_t leaders[3])
{
    static const uint64_t ids[] = {1, 2, 3};
    struct spread planners[4];
    uint64_t led_by[3] = {leaders[0], leaders[1], leaders[2]};
    uint64_t terms[3] = {1, 1, 1};
    unsigned moves = 0;
    for (uint64_t id = 1; id <= 3; id++) {
        spread_init(&planners[id],
            &(struct spread_config){.self_id = id,
                .group_count = 3,
                .stable_ms = STABLE_MS,
                .break_ms = BREAK_MS,
                .cooldown_ms = COOLDOWN_MS},
            ids, 3);
    }
    for (uint64_t now_ms = 50; now_ms < (uint64_t)20 * STABLE_MS; now_ms += 50) {
        for (uint64_t id = 1; id <= 3; id++) {
            struct spread_view views[3];
            struct spread_move move;
            for (uint64_t other = 1; other <= 3; other++) {
                bool there = other != away || now_ms <= STABLE_MS / 2;
                spread_heard(&planners[id], other, other != id && there ? now_ms : 0);
            }
            for (uint32_t g = 0; g < 3; g++) {
                views[g] = (struct spread_view){.leader_id = led_by[g], .ours = led_by[g] == id};
                if (views[g].ours) {
                    spread_led(&planners[id], g, terms[g], now_ms);
                }
            }
            if (id != away && spread_plan(&planners[id], views, now_ms, &move)) {
                moves++;
                led_by[move.group] = move.target_id;
                terms[move.group]++;
                spread_ended(&planners[id], move.group, true, now_ms);
            }
        }
    }
    return moves;
}

TEST(two_remaining_nodes_do_not_swap_groups_for_nothing)
{
    const struct {
        unsigned away;
        uint64_t leaders[3];
        unsigned moves;
    } rows[] = {
        {1, {2, 2, 3}, 0}, {1, {3, 2, 3}, 0}, {2, {1, 1, 3}, 0}, {2, {1, 3, 3}, 0}, {3, {1, 2, 1}, 0},
        {3, {1, 2, 2}, 0}, {1, {2, 3, 3}, 1}, /* group 1 goes home, and group 0 stays where it is */
        {1, {3, 3, 3}, 1},                    /* so it does when all were with one */
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_int_equal(moves_of_two(rows[i].away, rows[i].leaders), rows[i].moves);
    }
}

TEST(a_leader_that_does_not_answer_is_old_news)
{
    struct world w;
    world_init(&w, 3);
    give(&w, 1, 2);
    w.views[2].ours = false;
    w.views[2].leader_id = 3; /* it is gone, and who leads the group instead is not known here yet */
    pass(&w, (uint64_t)3 * STABLE_MS, 2, 0);
    expect_rest(&w);
    world_init(&w, 6);
    give(&w, 1, 2);
    give(&w, 4, 2);
    w.views[4].leader_id = 3;
    pass(&w, (uint64_t)3 * STABLE_MS, 2, 0);
    expect_rest(&w); /* by loads of 4, 1 and 1 node 2 would be given one */
}

TEST(no_load_is_compared_while_a_leader_is_not_known)
{
    struct world w;
    world_init(&w, 6);
    give(&w, 1, 2);
    give(&w, 4, 2);
    w.views[4].leader_id = 0;
    pass(&w, (uint64_t)3 * STABLE_MS, 2, 0);
    expect_rest(&w);
    w.views[4].leader_id = 2;
    expect_move(&w, 2, 2);
}

TEST(a_failed_transfer_waits_longer_each_time)
{
    struct world w;
    world_init(&w, 2);
    pass(&w, STABLE_MS + 100, 2, 3);
    uint64_t waited_before_ms = 0;
    for (unsigned i = 0; i < 4; i++) {
        expect_move(&w, 1, 2);
        spread_tried(&w.s, w.now_ms);
        spread_ended(&w.s, 1, false, w.now_ms);
        uint64_t failed_ms = w.now_ms;
        struct spread_move move;
        while (!spread_plan(&w.s, w.views, w.now_ms, &move)) {
            pass(&w, 50, 2, 3);
        }
        assert_true(w.now_ms - failed_ms > waited_before_ms + COOLDOWN_MS);
        waited_before_ms = w.now_ms - failed_ms;
    }
}

TEST(handing_over_prefers_the_follower_with_most_of_the_log)
{
    struct world w;
    world_init(&w, 1);
    assert_int_equal(spread_best_follower(&w.s, &w.views[0], w.now_ms), 0);
    pass(&w, 100, 2, 3);
    w.views[0].match[1] = 10;
    assert_int_equal(spread_best_follower(&w.s, &w.views[0], w.now_ms), 3);
    w.views[0].tried_id = 3;
    assert_int_equal(spread_best_follower(&w.s, &w.views[0], w.now_ms), 2);
    w.views[0].tried_id = 2;
    pass(&w, (uint64_t)2 * BREAK_MS, 2, 0);
    assert_int_equal(spread_best_follower(&w.s, &w.views[0], w.now_ms), 2);
}

/* ---- cluster_clock ---- */

TEST(the_time_is_that_of_most_clocks_and_of_two_the_earlier)
{
    static const struct {
        uint64_t own_s, peers_s[4], expected_s;
    } cases[] = {
        {500, {0}, 0},
        {900, {500}, 500},
        {500, {900}, 500},
        {900, {500, 500}, 500},
        {100, {500, 500}, 500},
        {500, {100, 500}, 500},
        {501, {500, 500}, 501},
        {900, {900, 500, 100, 500}, 500},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct cluster_clock c = {0};
        for (unsigned p = 0; p < 4 && cases[i].peers_s[p] != 0; p++) {
            cluster_clock_sample(&c, p + 2, 7, 1000, 1000); /* replaced by the next */
            cluster_clock_sample(&c, p + 2, cases[i].peers_s[p] * 1000 - 8000, 1999, 2000);
            cluster_clock_sample(&c, p + 2, 7, 3000, 9000); /* delayed */
        }
        assert_int_equal(cluster_clock_wall_ms(&c, cases[i].own_s * 1000, 10000), cases[i].expected_s * 1000);
    }
}

/* ---- spread with low disks ---- */

TEST(a_low_disk_gives_groups_away_at_once_but_only_to_a_peer_with_room)
{
    struct world w;
    world_init(&w, 2);
    pass(&w, 50, 2, 3);
    for (uint64_t id = 1; id <= 3; id++) {
        spread_set_disk_low(&w.s, id, true);
    }
    expect_rest(&w);
    spread_set_disk_low(&w.s, 3, false);
    assert_int_equal(spread_best_follower(&w.s, &w.views[0], w.now_ms), 3);
    expect_move(&w, 0, 3);
    give(&w, 0, 3);
    expect_move(&w, 1, 3);
    spread_ended(&w.s, 1, false, w.now_ms);
    expect_rest(&w);
}

TEST(a_home_with_a_low_disk_is_away_until_it_has_had_room_for_a_while)
{
    struct world w;
    world_init(&w, 2);
    spread_set_disk_low(&w.s, 2, true);
    pass(&w, 2 * STABLE_MS, 2, 3);
    expect_move(&w, 1, 3);
    spread_set_disk_low(&w.s, 2, false);
    expect_rest(&w);
    pass(&w, STABLE_MS, 2, 3);
    expect_move(&w, 1, 2);
}

/* ---- spread without the database ---- */

TEST(without_the_database_groups_go_only_to_a_peer_that_is_proven_to_reach_it)
{
    struct world w;
    world_init(&w, 2);
    spread_set_database(&w.s, 1, SPREAD_DATABASE_LOST);
    pass(&w, 2 * STABLE_MS, 2, 3);
    expect_rest(&w);
    spread_set_database(&w.s, 3, SPREAD_DATABASE_PROVEN);
    spread_set_disk_low(&w.s, 3, true);
    expect_rest(&w);
    spread_set_disk_low(&w.s, 3, false);
    expect_move(&w, 0, 3);
}

TEST(a_home_without_the_database_is_away_but_better_than_a_low_disk)
{
    struct world w;
    world_init(&w, 2);
    spread_set_database(&w.s, 2, SPREAD_DATABASE_LOST);
    pass(&w, 2 * STABLE_MS, 2, 3);
    expect_move(&w, 1, 3);
    assert_int_equal(spread_best_follower(&w.s, &w.views[0], w.now_ms), 3);
    spread_set_disk_low(&w.s, 1, true);
    expect_move(&w, 0, 3);
    spread_set_disk_low(&w.s, 3, true);
    expect_move(&w, 0, 2);
    spread_set_disk_low(&w.s, 1, false);
    spread_set_database(&w.s, 2, SPREAD_DATABASE_PRESUMED);
    expect_rest(&w);
    pass(&w, STABLE_MS, 2, 3);
    expect_move(&w, 1, 2);
}
