/* Hostile clients of one node, which leads a group: half frames, frames of 4 GiB, junk on both ports, more
 * connections than allowed. The other clients of this group do not notice them, and the node's memory
 * grows by little more than what they sent. */
#include "cluster-tests/harness/attackers/siege.h"

#include <inttypes.h>

#include "proto/base/status.h"

enum {
    HALF_FRAMES = 5000,
    FRAME_BYTES = 8000, /* announced by each; half of it is sent */
    FRAME_TIMEOUT_MS = 3000,
    CONNECTIONS_MAX = 5500,
    MANY_CONNECTIONS = CONNECTIONS_MAX + 500,
    OTHER_CONNECTIONS = 100, /* connections that the steady clients and the test have */
    LARGE = 100,
    LARGE_SENT_BYTES = 64 * 1024, /* after the header that announces 4 GiB */
    NOISY = 200,
    TURNS_PER_SECOND = 1000,
    AWAIT_MS = 30000,
    LOG_GROWTH_MAX_BYTES = 4 * 1024 * 1024,
    /* What a connection costs a node beside what it sent: its struct, the buffer for its first bytes, and
     * what malloc adds. The kernel's own buffers are not the process's. */
    CONNECTION_BYTES_MAX = 4 * 1024,
    /* What grows anyway while the steady clients write: the log in memory, malloc's pools. */
    SLACK_BYTES = 16 * 1024 * 1024,
};

static bool all_ended(const struct attack_report *r, void *data)
{
    (void)data;
    return r->ended == r->opened;
}

struct goodbyes_wanted {
    enum status status;
    uint64_t n;
};

static bool goodbyes_came(const struct attack_report *r, void *data)
{
    const struct goodbyes_wanted *w = data;
    return r->goodbyes[w->status] >= w->n;
}

static void expect_growth(const struct siege *g, uint64_t sent_bytes, uint64_t connections)
{
    uint64_t growth = siege_growth_bytes(g);
    uint64_t most = sent_bytes + connections * CONNECTION_BYTES_MAX + SLACK_BYTES;
    say("  the node grew by %" PRIu64 " KiB, %" PRIu64 " bytes for each connection, which sent %" PRIu64
        "; allowed: %" PRIu64 " KiB",
        growth / 1024, growth / connections, sent_bytes / connections, most / 1024);
    assert_true(growth <= most);
}

/* ---- Half frames ---- */

/* Returns whether the steady clients did not notice. */
static bool attack_with_half_frames(struct siege *g, struct bytes half)
{
    siege_window_begin(g);
    struct attacker *a = siege_attack(g, &(struct attack){.connections = HALF_FRAMES, .payload = half});
    siege_window_pass(g, FRAME_TIMEOUT_MS / 2);
    struct attack_report r = attacker_report(a);
    bool steady = siege_window_end(g, "while half frames wait for their rest");
    expect_growth(g, r.sent_bytes, HALF_FRAMES);
    siege_window_begin(g);
    siege_await(g, a, "the node closes every connection", FRAME_TIMEOUT_MS + AWAIT_MS, all_ended, NULL);
    steady = siege_window_end(g, "while their connections are closed") && steady;
    r = attacker_report(a);
    siege_say_report(&r);
    say("  the connections lived %" PRIu64 " to %" PRIu64 " ms", r.shortest_life_ms, r.longest_life_ms);
    attacker_stop(a);
    assert_int_equal(r.goodbyes[STATUS_TIMEOUT], HALF_FRAMES);
    assert_true(r.shortest_life_ms >= FRAME_TIMEOUT_MS);
    siege_wait_alone(g);
    return steady;
}

static void half_frames_time_out(struct siege *g)
{
    say("%d connections send half of a frame, and stop; frame_timeout_ms is %d", HALF_FRAMES,
        FRAME_TIMEOUT_MS);
    struct buf half;
    buf_init(&half);
    payload_add_frame(&half, FRAME_BYTES, FRAME_BYTES / 2);
    for (unsigned tries = 0; !attack_with_half_frames(g, buf_bytes(&half));) {
        scenario_measure_again(&tries, "the calls of the steady clients beside half frames");
    }
    buf_deinit(&half);
}

/* ---- Frames of 4 GiB ---- */

static void frames_of_four_gibibytes_are_refused_at_once(struct siege *g)
{
    say("%d connections announce a frame of 4 GiB and begin to send it; when closed, again", LARGE);
    struct buf large;
    buf_init(&large);
    payload_add_frame(&large, UINT32_MAX, LARGE_SENT_BYTES);
    struct attacker *a = siege_attack(
        g, &(struct attack){
               .connections = LARGE, .payload = buf_bytes(&large), .turns_per_second = TURNS_PER_SECOND});
    siege_expect_steady(g, "with frames of 4 GiB", FRAME_TIMEOUT_MS / 2);
    struct attack_report before = attacker_report(a);
    siege_await(g, a, "the frames of 4 GiB are refused", AWAIT_MS, goodbyes_came,
        &(struct goodbyes_wanted){STATUS_TOO_BIG, before.goodbyes[STATUS_TOO_BIG] + LARGE});
    struct attack_report r = attacker_report(a);
    siege_say_report(&r);
    say("  at most %" PRIu64 " bytes of one were accepted; the connections lived %" PRIu64 " to %" PRIu64
        " ms",
        r.sent_bytes_max, r.shortest_life_ms, r.longest_life_ms);
    attacker_stop(a);
    buf_deinit(&large);
    expect_growth(g, 0, LARGE);
    /* Each was refused before any timeout, except those that were just being opened. */
    assert_true(r.longest_life_ms < FRAME_TIMEOUT_MS);
    assert_true(r.goodbyes[STATUS_TOO_BIG] + LARGE >= r.opened);
    siege_wait_alone(g);
}

/* ---- Junk ---- */

static void junk_on_both_ports_is_refused(struct siege *g)
{
    unsigned seconds = g->scenario->options.seconds;
    say("%d connections to both ports send junk for %u s", NOISY, seconds);
    struct attacker *a = siege_attack(g, &(struct attack){.addresses = {g->client, g->peer},
                                             .n_addresses = 2,
                                             .connections = NOISY,
                                             .add_more = payload_add_junk,
                                             .window = 1,
                                             .turns_per_second = TURNS_PER_SECOND});
    siege_expect_steady(g, "with junk", seconds * 1000);
    struct attack_report r = attacker_report(a);
    siege_say_report(&r);
    attacker_stop(a);
    expect_growth(g, 0, NOISY);
    assert_true(r.opened > NOISY);
    siege_wait_alone(g);
}

/* ---- Too many connections ---- */

static bool surplus_is_closed(const struct attack_report *r, void *data)
{
    (void)data;
    return r->ended + CONNECTIONS_MAX >= MANY_CONNECTIONS;
}

static void connections_beyond_the_limit_are_closed(struct siege *g)
{
    say("%d connections at a node that allows %d", MANY_CONNECTIONS, CONNECTIONS_MAX);
    long place = cluster_log_place(&g->scenario->cluster, g->node);
    struct attacker *a = siege_attack(g, &(struct attack){.connections = MANY_CONNECTIONS});
    siege_await(g, a, "the connections beyond the limit are closed", AWAIT_MS, surplus_is_closed, NULL);
    siege_expect_steady(g, "with too many connections", FRAME_TIMEOUT_MS / 2);
    struct attack_report r = attacker_report(a);
    siege_say_report(&r);
    expect_growth(g, 0, MANY_CONNECTIONS);
    assert_int_equal(r.goodbyes[STATUS_OVERLOADED], r.ended);
    assert_true(r.ended < MANY_CONNECTIONS - CONNECTIONS_MAX + OTHER_CONNECTIONS);
    attacker_stop(a);
    siege_wait_alone(g);
    assert_true(cluster_log_find(&g->scenario->cluster, g->node, place,
                    (const char *const[]){"clients-at-capacity", NULL}) >= 0);
}

SCENARIO_DEFAULTS(.seconds = 5, .groups = "3", .elections = true);

SCENARIO(hostile_clients_disturb_no_others)
{
    struct siege g;
    const char *const settings[] = {"limits.frame_timeout_ms=3000", "limits.connections=5500", NULL};
    siege_begin(&g, *state, settings);
    frames_of_four_gibibytes_are_refused_at_once(&g);
    junk_on_both_ports_is_refused(&g);
    half_frames_time_out(&g);
    connections_beyond_the_limit_are_closed(&g);
    siege_expect_steady(&g, "after all attacks", FRAME_TIMEOUT_MS / 2);
    siege_end(&g);
    siege_expect_same_leaders(&g);
    siege_expect_same_nodes(
        &g, HALF_FRAMES * (uint64_t)(CONNECTION_BYTES_MAX + FRAME_BYTES) + SLACK_BYTES, LOG_GROWTH_MAX_BYTES);
    g.scenario->passed = true;
}
