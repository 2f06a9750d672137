/* The relay connections between hosts with real folders and sockets. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "proto/test/test.h"
#include "proto/tls/test/certificates.h"
#include "raft/peer/test/test_setups.h"
#include "raft/raft_host_private.h"
#include "raft/test/test_cluster.h"

enum { MIB = 1024 * 1024, IDS = 8 };

/* A node's user of the relays. The arrays are indexed by the peer's id, and by the side. */
struct user {
    struct test_node *node;
    struct relays *relays;
    unsigned opened[IDS], closed[IDS][2];
    unsigned frames;
    struct buf received; /* all frames, one after another */
};

static struct test_cluster c;
static struct user users[TEST_NODES + 1]; /* by id */
static struct user *const one = &users[1], *const two = &users[2], *const three = &users[3];

/* ---- Spies ---- */

static uint64_t old_id; /* this node behaves like a release that knows neither flag of the greeting */
static unsigned relay_hellos[IDS]; /* by target */
static size_t writes, written_bytes;

__typeof__(handshake_hello_encode) __real_handshake_hello_encode, __wrap_handshake_hello_encode;
void __wrap_handshake_hello_encode(const struct handshake_hello *hello, struct buf *out)
{
    struct handshake_hello seen = *hello;
    if (hello->greeting.opens_relay) {
        relay_hellos[hello->target_id]++;
    }
    if (hello->target_id == old_id) {
        seen.greeting.opens_relay = false;
    }
    __real_handshake_hello_encode(&seen, out);
}

__typeof__(handshake_ack_encode) __real_handshake_ack_encode, __wrap_handshake_ack_encode;
void __wrap_handshake_ack_encode(const struct handshake_ack *ack, struct buf *out)
{
    struct handshake_ack seen = *ack;
    if (old_id != 0 && ack->greeting.process_id == c.nodes[old_id - 1].host->roster.config.process_id) {
        seen.greeting.supports_relay = false;
    }
    __real_handshake_ack_encode(&seen, out);
}

__typeof__(uv_try_write) __real_uv_try_write, __wrap_uv_try_write;
int __wrap_uv_try_write(uv_stream_t *stream, const uv_buf_t bufs[], unsigned n)
{
    writes++;
    written_bytes += bufs[0].len;
    return __real_uv_try_write(stream, bufs, n);
}

/* ---- The users ---- */

static void user_on_opened(void *data, uint64_t node_id)
{
    struct user *u = data;
    assert_int_equal(u->opened[node_id]++, u->closed[node_id][RELAY_FRONT]);
    assert_int_equal(relays_state(u->relays, node_id), RELAY_OPEN);
}

static bool user_on_frame(void *data, uint64_t node_id, enum relay_side side, struct bytes frame)
{
    struct user *u = data;
    u->frames++;
    buf_append(&u->received, frame.data, frame.len);
    return !bytes_equal(frame, bytes_from_text("bad"));
}

static void user_on_closed(void *data, uint64_t node_id, enum relay_side side)
{
    struct user *u = data;
    assert_false(u->node->host->closing);
    u->closed[node_id][side]++;
}

static void user_serve(struct user *u, bool dials)
{
    static const struct relays_ops ops = {user_on_opened, user_on_frame, user_on_closed};
    u->relays = raft_host_relays(u->node->host);
    relays_serve(u->relays, dials, &ops, u);
}

static void user_send(struct user *u, uint64_t node_id, enum relay_side side, const char *text)
{
    relays_send(u->relays, node_id, side, bytes_from_text(text), bytes_of(NULL, 0));
}

static bool user_has(const struct user *u, const char *text)
{
    return bytes_equal(buf_bytes(&u->received), bytes_from_text(text));
}

static bool is_open(const struct user *u, uint64_t node_id)
{
    return relays_state(u->relays, node_id) == RELAY_OPEN;
}

static void prepare_cluster(void)
{
    test_cluster_open(&c, 1);
    old_id = 0;
    for (unsigned id = 1; id <= TEST_NODES; id++) {
        users[id] = (struct user){.node = &c.nodes[id - 1]};
        relay_hellos[id] = 0;
    }
}

/* Node 1 has dialed the two others, which do not dial. */
static void open_relays(const struct peer_trust *trust)
{
    prepare_cluster();
    c.config.trust = trust;
    test_cluster_open_nodes(&c);
    user_serve(one, true);
    user_serve(two, false);
    user_serve(three, false);
    TEST_WAIT(&c, is_open(one, 2) && is_open(one, 3));
}

static void close_cluster(void)
{
    old_id = 0;
    test_cluster_close(&c);
    for (unsigned id = 1; id <= TEST_NODES; id++) {
        buf_deinit(&users[id].received);
    }
}

/* ---- Frames ---- */

TEST(small_frames_leave_in_one_write_and_arrive_in_order)
{
    open_relays(NULL);
    struct buf sent = {0};
    for (unsigned i = 0; i < 1000; i++) {
        size_t begin = sent.len;
        buf_printf(&sent, "<%u", i);
        relays_send(
            one->relays, 2, RELAY_FRONT, bytes_of(sent.data + begin, sent.len - begin), bytes_of(">", 1));
        buf_append_u8(&sent, '>');
    }
    assert_int_equal(relays_unsent_bytes(one->relays, 2, RELAY_FRONT), sent.len + 4000);
    writes = 0;
    relays_flush(one->relays);
    assert_int_equal(writes, 1);
    TEST_WAIT(&c, two->frames == 1000);
    assert_true(bytes_equal(buf_bytes(&two->received), buf_bytes(&sent)));
    assert_int_equal(relays_unsent_bytes(one->relays, 2, RELAY_FRONT), 0);

    user_send(two, 1, RELAY_FRONT, "dropped, because node 2 does not dial");
    user_send(two, 9, RELAY_BACK, "dropped, because there is no such node");
    user_send(two, 1, RELAY_BACK, "without a flush");
    assert_int_equal(uv_backend_timeout(&c.loop), 0);
    TEST_WAIT(&c, user_has(one, "without a flush"));
    buf_deinit(&sent);
    close_cluster();
}

/* Send a frame of @len bytes between two small ones. */
static void pass_large_frame(struct user *from, enum relay_side side, struct user *to, size_t len)
{
    uint8_t *large = xmalloc(len);
    for (size_t at = 0; at < len; at += 8) {
        store_le64(large + at, at);
    }
    user_send(from, to->node->id, side, "<");
    relays_send(from->relays, to->node->id, side, bytes_of(large, 5), bytes_of(large + 5, len - 5));
    written_bytes = 0;
    relays_flush(from->relays);
    assert_in_range(written_bytes, 1, 2 * MIB);
    assert_in_range(relays_unsent_bytes(from->relays, to->node->id, side), len - written_bytes, len);
    user_send(from, to->node->id, side, ">");
    TEST_WAIT(&c, to->frames == 3);
    assert_int_equal(to->received.len, len + 2);
    assert_true(to->received.data[0] == '<' && to->received.data[len + 1] == '>');
    assert_true(memcmp(to->received.data + 1, large, len) == 0);
    free(large);
}

TEST(the_largest_frames_pass_in_slices_and_a_larger_one_closes_the_connection)
{
    open_relays(NULL);
    pass_large_frame(one, RELAY_FRONT, two, RELAY_FRONT_FRAME_BYTES_MAX);
    pass_large_frame(two, RELAY_BACK, one, RELAY_BACK_FRAME_BYTES_MAX);
    relays_send(one->relays, 2, RELAY_FRONT, bytes_of("x", 1),
        bytes_of(one->received.data, RELAY_FRONT_FRAME_BYTES_MAX));
    user_send(one, 2, RELAY_FRONT, "must not overtake");
    relays_flush(one->relays);
    assert_int_equal(one->closed[2][RELAY_FRONT], 0);
    TEST_WAIT(&c, one->opened[2] == 2);
    assert_true(test_logged(one->node, "message too long"));
    assert_int_equal(two->frames, 3);
    close_cluster();
}

TEST(a_malformed_frame_closes_only_its_connection_which_is_dialed_again)
{
    open_relays(NULL);
    for (unsigned i = 1; i <= 3; i++) {
        user_send(one, 2, RELAY_FRONT, "bad");
        user_send(one, 2, RELAY_FRONT, "never received");
        TEST_WAIT(&c, one->opened[2] == i + 1);
        assert_int_equal(two->closed[1][RELAY_BACK], i);
    }
    assert_true(user_has(two, "badbadbad"));
    const char *line =
        strstr(two->node->log_text, "relay-broken peer=1 dialer=peer reason=\"the peer sent a mal");
    assert_non_null(line);
    assert_null(strstr(line + 1, "relay-broken"));
    assert_int_equal(one->opened[3], 1);
    close_cluster();
}

/* ---- A dialer that writes raw bytes ---- */

struct raw {
    bool done;
    struct peer_socket socket; /* without a stream if the dial has failed */
};

static void raw_dialed_cb(void *data, struct peer_socket *socket, const struct greeting *greeting)
{
    *(struct raw *)data =
        (struct raw){.done = true, .socket = socket != NULL ? *socket : (struct peer_socket){0}};
}

/* Dial node 2 as node 3. Is the connection accepted? */
static bool raw_dial(struct raw *raw)
{
    *raw = (struct raw){0};
    peer_port_dial_relay(three->node->host->port, 2, raw_dialed_cb, raw);
    TEST_WAIT(&c, raw->done);
    return raw->socket.stream != NULL;
}

static void raw_open(struct raw *raw)
{
    const struct roster *roster = raft_host_roster(two->node->host);
    TEST_WAIT(&c, roster_is_at_address(roster, 3, three->node->host->roster.config.process_id));
    assert_true(raw_dial(raw));
}

static void raw_write(struct raw *raw, const char *data, size_t len)
{
    uv_os_fd_t fd;
    assert_int_equal(uv_fileno((uv_handle_t *)raw->socket.stream, &fd), 0);
    assert_int_equal(write(fd, data, len), len);
}

TEST(a_new_connection_replaces_the_old_one_and_garbage_closes_it)
{
    open_relays(NULL);
    struct raw old, fresh;
    raw_open(&old);
    raw_write(&old, "\0\0\0\1a\0\0\0\2b", 10);
    TEST_WAIT(&c, user_has(two, "a"));
    assert_true(raw_dial(&fresh));
    assert_int_equal(two->closed[3][RELAY_BACK], 1);
    raw_write(&old, "b", 1);
    raw_write(&fresh, "\0\0\0\0\0\0\0\1c", 9);
    TEST_WAIT(&c, user_has(two, "ac"));
    raw_write(&fresh, "\2\200\0\1", 4); /* one byte above the limit of a front */
    TEST_WAIT(&c, two->closed[3][RELAY_BACK] == 2);
    assert_true(test_logged(two->node, "too large a frame"));
    assert_int_equal(two->frames, 2);
    assert_int_equal(two->closed[1][RELAY_BACK], 0);
    peer_socket_close(&old.socket);
    peer_socket_close(&fresh.socket);
    close_cluster();
}

TEST(a_silent_connection_is_closed_and_an_idle_one_stays)
{
    open_relays(NULL);
    struct raw raw;
    raw_open(&raw);
    uint64_t begin_ms = uv_now(&c.loop);
    TEST_WAIT(&c, two->closed[3][RELAY_BACK] == 1);
    assert_true(uv_now(&c.loop) - begin_ms > c.config.election_timeout_ms);
    assert_true(test_logged(two->node, "relay-broken peer=3 dialer=peer reason=\"the peer is silent\""));
    assert_int_equal(one->closed[2][RELAY_FRONT] + two->closed[1][RELAY_BACK], 0);
    assert_int_equal(one->frames + two->frames, 0);
    peer_socket_close(&raw.socket);
    close_cluster();
}

/* ---- Trust ---- */

TEST(connections_have_the_tls_and_the_proof_of_links_and_end_with_the_trust)
{
    char *dir = test_certificates_create();
    struct peer_trust trust = test_secrets("a");
    trust.tls = test_certificate_context(dir, "node", "ca");
    open_relays(&trust);
    pass_large_frame(two, RELAY_BACK, one, (size_t)32 * MIB);
    struct raw raw;
    raw_open(&raw);
    assert_non_null(raw.socket.tls);
    raw_write(&raw, "\0\0\0\1a and not encrypted", 23);
    TEST_WAIT(&c, two->closed[3][RELAY_BACK] == 1);
    assert_int_equal(two->frames, 0);
    peer_socket_close(&raw.socket);

    raft_host_set_trust(three->node->host, &(struct peer_trust){0});
    assert_int_equal(three->closed[1][RELAY_BACK], 1);
    assert_false(raw_dial(&raw));
    assert_true(test_logged(two->node, "reason=PROOF"));

    peer_trust_add_secret(&trust, bytes_from_text("b"));
    raft_host_set_trust(one->node->host, &trust);
    assert_false(is_open(one, 2));
    TEST_WAIT(&c, one->opened[2] == 2);
    assert_false(is_open(one, 3));
    close_cluster();
    peer_trust_deinit(&trust);
    test_certificates_destroy(dir);
}

/* ---- Peers come and go ---- */

TEST(a_peer_that_does_not_serve_yet_refuses_without_a_trace)
{
    prepare_cluster();
    test_cluster_open_nodes(&c);
    user_serve(one, true);
    TEST_WAIT(&c, relay_hellos[2] >= 3);
    assert_int_equal(one->opened[2], 0);
    assert_int_equal(relays_state(one->relays, 2), RELAY_CLOSED);
    assert_string_equal(peer_port_failure(one->node->host->port, 2)->text, "");
    assert_false(test_logged(one->node, "refused-by-peer") || test_logged(two->node, "peer-refused"));
    user_serve(two, true);
    TEST_WAIT(&c, is_open(one, 2) && is_open(two, 1));
    close_cluster();
}

TEST(an_older_peer_is_dialed_once_and_again_after_its_upgrade)
{
    prepare_cluster();
    test_cluster_open_nodes(&c);
    old_id = 2;
    user_serve(one, true);
    TEST_WAIT(&c, relays_state(one->relays, 2) == RELAY_UNSUPPORTED);
    unsigned hellos = relay_hellos[2], hellos_to_3 = relay_hellos[3];
    size_t logged = two->node->log_len;
    TEST_WAIT(
        &c, relay_hellos[3] >= hellos_to_3 + 3); /* node 3 does not serve, and is dialed at each pause */
    assert_int_equal(relay_hellos[2], hellos);
    assert_int_equal(one->opened[2], 0);
    assert_null(strstr(two->node->log_text + logged, "peer-refused"));
    old_id = 0;
    test_node_close(two->node);
    test_node_open(two->node);
    user_serve(two, false);
    TEST_WAIT(&c, is_open(one, 2));
    close_cluster();
}

TEST(a_node_that_stops_writes_its_last_frames_and_is_dialed_when_it_returns)
{
    open_relays(NULL);
    user_send(two, 1, RELAY_BACK, "last");
    test_node_close(two->node);
    TEST_WAIT(&c, one->closed[2][RELAY_FRONT] == 1 && links_peer_process(one->node->host->links, 2) == 0);
    assert_true(user_has(one, "last"));
    assert_int_equal(relays_state(one->relays, 2), RELAY_CLOSED);
    test_node_open(two->node);
    user_serve(two, false);
    TEST_WAIT(&c, one->opened[2] == 2);
    close_cluster();
}

TEST(connections_follow_the_list_of_members)
{
    open_relays(NULL);
    struct stored_nodes copy = {.members.version = 1};
    for (unsigned i = 0; i < TEST_NODES; i++) {
        cluster_nodes_insert(&copy.members, c.nodes[i].id, c.nodes[i].address, "client:1", NULL);
    }
    cluster_nodes_erase(&copy.members, 3);
    struct cluster_node *added =
        cluster_nodes_insert(&copy.members, 7, three->node->address, "client:1", NULL);
    added->state = NODE_JOINING;
    added->voter = false;
    roster_set_nodes(raft_host_roster(one->node->host), &copy.members, clock_boot_ms());
    assert_int_equal(one->closed[3][RELAY_FRONT], 1);
    assert_true(is_open(one, 2));

    test_node_close(three->node);
    test_node_wipe(three->node);
    three->node->id = c.peers[2].id = 7;
    struct raft_host_config config = c.config;
    config.copy = &copy;
    test_node_open_as(three->node, &config);
    user_serve(three, false);
    TEST_WAIT(&c, is_open(one, 7));
    user_send(one, 7, RELAY_FRONT, "welcome");
    TEST_WAIT(&c, user_has(three, "welcome"));
    close_cluster();
}
