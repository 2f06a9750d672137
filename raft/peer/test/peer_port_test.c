/* Who may talk to a node on its peer port, and what strangers can do there. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/test/test.h"
#include "proto/tls/test/certificates.h"
#include "raft/peer/handshake.h"
#include "raft/peer/peer_address.h"
#include "raft/peer/peer_port.h"
#include "raft/test/test_cluster.h"
#include "raft/peer/test/test_setups.h"

/* ---- A raw connection ---- */

struct stranger {
    uv_tcp_t tcp;
    uv_connect_t connect;
    uv_write_t write;
    struct bytes to_send;
    uint8_t received[256];
    size_t received_len;
    bool connected;
    bool ended; /* the node closed it */
    bool closed;
};

static void stranger_closed_cb(uv_handle_t *handle)
{
    ((struct stranger *)handle->data)->closed = true;
}

static void stranger_alloc_cb(uv_handle_t *handle, size_t suggested, uv_buf_t *buf)
{
    struct stranger *s = handle->data;
    *buf =
        uv_buf_init((char *)s->received + s->received_len, (unsigned)(sizeof s->received - s->received_len));
}

static void stranger_read_cb(uv_stream_t *stream, ssize_t n, const uv_buf_t *buf)
{
    struct stranger *s = stream->data;
    if (n < 0) {
        s->ended = true;
        uv_close((uv_handle_t *)stream, stranger_closed_cb);
        return;
    }
    s->received_len += (size_t)n;
}

static void stranger_connected_cb(uv_connect_t *req, int status)
{
    struct stranger *s = req->data;
    assert_int_equal(status, 0);
    s->connected = true;
    assert_int_equal(uv_read_start((uv_stream_t *)&s->tcp, stranger_alloc_cb, stranger_read_cb), 0);
    if (s->to_send.len > 0) {
        uv_buf_t buf = uv_buf_init((char *)(uintptr_t)s->to_send.data, (unsigned)s->to_send.len);
        assert_int_equal(uv_write(&s->write, (uv_stream_t *)&s->tcp, &buf, 1, NULL), 0);
    }
}

static void stranger_connect(struct stranger *s, struct test_node *n, struct bytes to_send)
{
    memset(s, 0, sizeof *s);
    struct address address;
    struct sockaddr_in to;
    assert_true(peer_address_parse(n->address, &address));
    assert_int_equal(uv_ip4_addr(address.host, atoi(address.port), &to), 0);
    assert_int_equal(uv_tcp_init(&n->cluster->loop, &s->tcp), 0);
    s->tcp.data = s;
    s->connect.data = s;
    s->to_send = to_send;
    assert_int_equal(uv_tcp_connect(&s->connect, &s->tcp, (struct sockaddr *)&to, stranger_connected_cb), 0);
}

/* A stranger is told the verdict, and nothing more. */
static enum handshake_verdict stranger_verdict(const struct stranger *s)
{
    struct handshake_ack ack;
    assert_int_equal(s->received_len, HANDSHAKE_ACK_HEAD_BYTES);
    handshake_ack_parse(bytes_of(s->received, s->received_len), &ack);
    return ack.verdict;
}

static struct test_node *wait_leader(struct test_cluster *c)
{
    TEST_WAIT(c, test_leader(c, 0) != NULL);
    return test_leader(c, 0);
}

/* ---- Strangers ---- */

TEST(garbage_is_closed_at_once_and_nobody_else_notices)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    struct test_node *leader = wait_leader(&c);
    static const char *const texts[] = {"GET / HTTP/1.1\r\n\r\n", "\x89WBPEER!", "x"};
    for (unsigned i = 0; i < 3; i++) {
        struct stranger s;
        stranger_connect(&s, leader, bytes_from_text(texts[i]));
        TEST_WAIT(&c, s.closed);
        assert_int_equal(s.received_len, 0);
    }
    assert_true(test_logged(leader, "peer-refused"));
    assert_true(test_logged(leader, "reason=GARBAGE"));
    test_propose(&c, 0, 20, 256);
    TEST_WAIT(&c, test_applied(&c, 0, 20));
    assert_int_equal(leader->groups[0].times_ended, 0);
    test_cluster_close(&c);
}

TEST(a_silent_connection_is_closed_by_its_timeout)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    struct stranger silent;
    struct stranger halfway;
    static const uint8_t some[] = {0x89, 'W', 'B', 'P', 'E', 'E', '\r', '\n', 0};
    stranger_connect(&silent, &c.nodes[0], bytes_of(NULL, 0));
    stranger_connect(&halfway, &c.nodes[0], bytes_of(some, sizeof some));
    TEST_WAIT(&c, silent.closed && halfway.closed);
    test_cluster_close(&c);
}

TEST(too_many_strangers_push_out_the_oldest)
{
    enum { MORE = 8, BURST = 64 };
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    wait_leader(&c);
    struct stranger *crowd = calloc(PEER_PORT_PENDING_MAX + MORE, sizeof *crowd);
    assert_non_null(crowd);
    for (unsigned i = 0; i < PEER_PORT_PENDING_MAX + MORE; i++) {
        stranger_connect(&crowd[i], &c.nodes[0], bytes_of(NULL, 0));
        /* With a wait after each, the first could time out on a busy machine before the last connects. */
        if (i % BURST == BURST - 1) {
            TEST_WAIT(&c, crowd[i].connected);
        }
    }
    TEST_WAIT(&c, crowd[MORE - 1].closed);
    assert_true(test_logged(&c.nodes[0], "peer-handshakes-dropped"));
    for (unsigned i = 0; i < PEER_PORT_PENDING_MAX + MORE; i++) {
        TEST_WAIT(&c, crowd[i].closed);
    }
    free(crowd);
    test_cluster_close(&c);
}

TEST(a_peer_of_another_version_gets_an_answer_that_says_so)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    struct handshake_hello hello = {.sender_id = 2, .target_id = 1, .group_count = 1, .address = "x:1"};
    struct buf bytes;
    buf_init(&bytes);
    handshake_hello_encode(&hello, &bytes);
    bytes.data[9]++;
    struct stranger s;
    stranger_connect(&s, &c.nodes[0], buf_bytes(&bytes));
    TEST_WAIT(&c, s.closed);
    assert_int_equal(stranger_verdict(&s), HANDSHAKE_VERSION);
    buf_deinit(&bytes);
    test_cluster_close(&c);
}

/* ---- Peers with another configuration ---- */

/* Nodes 1 and 2 form a majority; node 3 starts with @config and must be refused for @reason, on both sides.
 */
static void expect_refusal(struct test_cluster *c, const struct raft_host_config *config, const char *reason)
{
    test_cluster_open_nodes(c);
    test_node_close(&c->nodes[2]);
    test_node_wipe(&c->nodes[2]);
    wait_leader(c);
    test_node_open_as(&c->nodes[2], config);
    char here[64];
    snprintf(here, sizeof here, "reason=%s", reason);
    TEST_WAIT(c, test_logged(&c->nodes[2], "refused-by-peer") && test_logged(&c->nodes[2], here));
    TEST_WAIT(c, test_logged(&c->nodes[0], "peer-refused") && test_logged(&c->nodes[0], here));
    test_propose(c, 0, 10, 64);
    TEST_WAIT(c, c->nodes[0].groups[0].count == 10 && c->nodes[1].groups[0].count == 10);
    assert_int_equal(c->nodes[2].groups[0].count, 0);
    test_cluster_close(c);
}

TEST(another_cluster_name_is_refused_with_its_reason)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    struct raft_host_config config = c.config;
    config.cluster = "other";
    expect_refusal(&c, &config, "CLUSTER");
}

TEST(another_group_count_is_refused_with_its_reason)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    struct raft_host_config config = c.config;
    config.group_count = 2;
    expect_refusal(&c, &config, "GROUP_COUNT");
}

TEST(another_election_timeout_is_refused_with_its_reason)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    struct raft_host_config config = c.config;
    config.election_timeout_ms = 400; /* not the 500 of the others */
    expect_refusal(&c, &config, "ELECTION_TIMEOUT");
}

static unsigned count_of(const char *text, const char *what)
{
    unsigned n = 0;
    for (const char *at = strstr(text, what); at != NULL; at = strstr(at + 1, what)) {
        n++;
    }
    return n;
}

TEST(a_refused_peer_that_keeps_trying_does_not_flood_the_log)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    struct raft_host_config config = c.config;
    config.cluster = "other";
    test_node_open(&c.nodes[0]);
    test_node_open_as(&c.nodes[2], &config);
    TEST_WAIT(&c, test_logged(&c.nodes[0], "peer-refused"));
    /* Three strangers of the same kind make three more refusals, for sure. */
    struct handshake_hello hello = {.cluster_hash = handshake_cluster_hash("other"),
        .sender_id = 3,
        .target_id = 1,
        .group_count = 1,
        .greeting = {
            .folder_id = 77, .standing = STANDING_VOTER, .level = 1, .level_min = 1, .level_max = 2}};
    snprintf(hello.address, sizeof hello.address, "%s", c.nodes[2].address);
    struct buf bytes;
    buf_init(&bytes);
    handshake_hello_encode(&hello, &bytes);
    for (unsigned i = 0; i < 3; i++) {
        struct stranger s;
        stranger_connect(&s, &c.nodes[0], buf_bytes(&bytes));
        TEST_WAIT(&c, s.closed);
        assert_int_equal(stranger_verdict(&s), HANDSHAKE_CLUSTER);
    }
    buf_deinit(&bytes);
    assert_int_equal(count_of(c.nodes[0].log_text, "peer-refused"), 1);
    test_cluster_close(&c);
}

/* ---- Names ---- */

TEST(peers_are_found_by_name_too)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    for (unsigned i = 0; i < TEST_NODES; i++) {
        struct address address;
        assert_true(peer_address_parse(c.nodes[i].address, &address));
        snprintf(c.nodes[i].address, sizeof c.nodes[i].address, "localhost:%s", address.port);
    }
    test_cluster_open_nodes(&c);
    wait_leader(&c);
    test_propose(&c, 0, 10, 64);
    TEST_WAIT(&c, test_applied(&c, 0, 10));
    test_cluster_close(&c);
}

TEST(addresses_are_host_and_port_with_ipv6_in_brackets)
{
    struct address a;
    assert_true(peer_address_parse("10.0.0.1:9000", &a));
    assert_string_equal(a.host, "10.0.0.1");
    assert_string_equal(a.port, "9000");
    assert_true(peer_address_parse("[fe80::1]:65535", &a));
    assert_string_equal(a.host, "fe80::1");
    assert_true(peer_address_parse("node-1.example:1", &a));
    static const char *const wrong[] = {"", ":", "host", "host:", ":1", "host:0", "host:65536", "host:1x",
        "fe80::1:9000", "[]:1", "host:123456", "host:-1"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        assert_false(peer_address_parse(wrong[i], &a));
    }
}

/* ---- Proofs ---- */

/* A hello to node 1 from one that knows all about node 3 but its secret. Returns when it is answered. */
static void pose_as_node_3(
    struct test_cluster *c, struct stranger *s, uint32_t group, struct greeting greeting)
{
    struct handshake_hello hello = {.cluster_hash = handshake_cluster_hash(c->config.cluster),
        .sender_id = 3,
        .target_id = 1,
        .group_count = 1,
        .group = group,
        .election_timeout_ms = c->config.election_timeout_ms,
        .greeting = greeting};
    snprintf(hello.address, sizeof hello.address, "%s", c->nodes[2].address);
    struct buf bytes = {0};
    handshake_hello_encode(&hello, &bytes);
    stranger_connect(s, &c->nodes[0], buf_bytes(&bytes));
    TEST_WAIT(c, s->received_len > 0);
    buf_deinit(&bytes);
}

TEST(no_kind_of_hello_changes_anything_without_a_proof)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    const struct peer_trust trust = test_secrets("a");
    c.config.trust = &trust;
    test_cluster_open_nodes(&c);
    const struct roster *roster = raft_host_roster(c.nodes[0].host);
    uint64_t folder_id = raft_host_roster(c.nodes[2].host)->identity.folder_id;
    for (unsigned i = 0; i < 3; i++) {            /* a connection for one group, a link, a greeting */
        struct greeting greeting = test_greeting; /* of another folder, which would replace the real one */
        greeting.standing = STANDING_VOTER;
        greeting.opens_link = greeting.supports_link = i == 1;
        struct stranger s;
        pose_as_node_3(&c, &s, i == 0 ? 0 : HANDSHAKE_NO_GROUP, greeting);
        TEST_WAIT(&c, s.closed);
        assert_int_equal(stranger_verdict(&s), HANDSHAKE_PROOF);
        assert_false(identity_met_other_folder(&roster->identity, 3, folder_id));
    }
    assert_int_equal(count_of(c.nodes[0].log_text, "reason=PROOF"), 1);
    test_cluster_close(&c);
}

TEST(a_peer_without_links_is_refused_with_its_reason)
{
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_node_open(&c.nodes[0]);
    struct stranger s;
    struct greeting greeting = test_greeting;
    pose_as_node_3(&c, &s, HANDSHAKE_NO_GROUP, greeting);
    TEST_WAIT(&c, s.closed);
    assert_int_equal(stranger_verdict(&s), HANDSHAKE_VERSION);
    assert_true(test_logged(&c.nodes[0], "reason=VERSION"));
    greeting.supports_link = true;
    pose_as_node_3(&c, &s, 0, greeting); /* a connection for one group */
    TEST_WAIT(&c, s.closed);
    assert_int_equal(stranger_verdict(&s), HANDSHAKE_GROUP);
    test_cluster_close(&c);
}

/* Has @n a link to @peer_id, whose line in the log goes on with @how? */
static bool is_linked(const struct test_node *n, unsigned peer_id, const char *how)
{
    char words[64];
    int len = snprintf(words, sizeof words, "connected peer=%u ", peer_id);
    const char *last = NULL;
    for (const char *at = n->log_text; (at = strstr(at, words)) != NULL; at++) {
        last = at;
    }
    return last != NULL && strncmp(last + len, how, strlen(how)) == 0;
}

TEST(links_follow_the_trust_and_end_with_their_secret)
{
    char *dir = test_certificates_create();
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    struct peer_trust trust = test_secrets("a");
    trust.requires_proof = false;
    raft_host_set_trust(c.nodes[1].host, &trust);
    trust.tls = test_certificate_context(dir, "node", "ca");
    raft_host_set_trust(c.nodes[0].host, &trust);
    TEST_WAIT(&c,
        is_linked(&c.nodes[0], 2, "tls=no proof=secret") && is_linked(&c.nodes[0], 3, "tls=no proof=none"));
    TEST_WAIT(&c, test_logged(&c.nodes[0], "peer-without-tls"));
    trust.requires_proof = true;
    raft_host_set_trust(c.nodes[2].host, &trust);
    TEST_WAIT(&c, is_linked(&c.nodes[2], 1, "tls=yes proof=secret") &&
                      is_linked(&c.nodes[2], 2, "tls=no proof=secret"));
    trust.keys[0][0]++;
    raft_host_set_trust(c.nodes[2].host, &trust);
    TEST_WAIT(&c, !is_linked(&c.nodes[2], 1, "tls") && !is_linked(&c.nodes[2], 2, "tls"));
    TEST_WAIT(&c, test_logged(&c.nodes[2], "no secret of this node"));
    test_cluster_close(&c);
    peer_trust_deinit(&trust);
    test_certificates_destroy(dir);
}
