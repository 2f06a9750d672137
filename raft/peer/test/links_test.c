/* The links between hosts with real folders and sockets. */
#include <semaphore.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "proto/base/check.h"
#include "proto/test/test.h"
#include "raft/peer/links.h"
#include "raft/raft_host_private.h"
#include "raft/test/test_cluster.h"

/* ---- Host names ---- */

static struct sockaddr_in silent_address;
static atomic_uint questions; /* for the name "silent" */
static sem_t may_answer;

/* "localhost" has the silent address before the real one. */
__typeof__(getaddrinfo) __real_getaddrinfo, __wrap_getaddrinfo;
int __wrap_getaddrinfo(
    const char *host, const char *port, const struct addrinfo *hints, struct addrinfo **out)
{
    if (strcmp(host, "silent") == 0) {
        questions++;
        sem_wait(&may_answer);
        return EAI_AGAIN;
    }
    int code = __real_getaddrinfo(host, port, hints, out);
    if (code == 0 && strcmp(host, "localhost") == 0 && (hints->ai_flags & AI_PASSIVE) == 0) {
        struct addrinfo *found = *out;
        CHECK(__real_getaddrinfo("127.0.0.1", "1", &(struct addrinfo){.ai_socktype = SOCK_STREAM}, out) == 0);
        memcpy((*out)->ai_addr, &silent_address, sizeof silent_address);
        (*out)->ai_next = found;
    }
    return code;
}

static void count_failed_dial(void *data, struct peer_socket *socket, const struct greeting *greeting)
{
    *(unsigned *)data += socket == NULL;
}

TEST(a_silent_name_server_delays_neither_a_write_nor_the_close)
{
    enum { DIALS = 40 }; /* more than libuv's pool has threads */
    assert_int_equal(sem_init(&may_answer, 0, 0), 0);
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    unsigned failed = 0;
    for (unsigned i = 0; i < DIALS; i++) {
        peer_port_dial(
            c.nodes[0].host->port, &(struct replica_peer){2, "silent:1"}, count_failed_dial, &failed);
    }
    TEST_WAIT(&c, questions == DIALS);
    test_propose(&c, 0, 1, 64);
    TEST_WAIT(&c, test_applied(&c, 0, 1));
    test_cluster_close(&c);
    assert_int_equal(failed, DIALS);
    for (unsigned i = 0; i < DIALS; i++) {
        sem_post(&may_answer);
    }
}

/* The first connection gets into the backlog and no answer; later ones do not even connect. */
TEST(a_silent_first_address_does_not_hide_the_second)
{
    silent_address = (struct sockaddr_in){.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof silent_address;
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(bind(fd, (struct sockaddr *)&silent_address, len), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&silent_address, &len), 0);
    assert_int_equal(listen(fd, 0), 0);
    struct test_cluster c;
    test_cluster_open(&c, 1);
    for (unsigned i = 0; i < TEST_NODES; i++) {
        memcpy(c.nodes[i].address, "localhost:", strlen("127.0.0.1:"));
    }
    test_cluster_open_nodes(&c);
    TEST_WAIT(&c, test_leader(&c, 0) != NULL);
    test_cluster_close(&c);
    close(fd);
}

/* ---- Connections ---- */

static void count_socket(uv_handle_t *handle, void *count)
{
    *(unsigned *)count += handle->type == UV_TCP;
}

static unsigned connection_ends(struct test_cluster *c)
{
    unsigned sockets = 0;
    uv_walk(&c->loop, count_socket, &sockets);
    return sockets - TEST_NODES;
}

TEST(a_pair_has_one_connection_for_all_groups_also_after_a_restart)
{
    struct test_cluster c;
    test_cluster_open(&c, 3);
    test_cluster_open_nodes(&c);
    for (unsigned i = 0; i < TEST_NODES; i++) {
        test_node_close(&c.nodes[i]);
        test_node_open(&c.nodes[i]);
        test_propose(&c, i, 1, 64);
        TEST_WAIT(&c, test_applied(&c, i, 1) && connection_ends(&c) == 6);
    }
    test_cluster_close(&c);
}

/* Returns a follower. */
static struct test_node *open_with_one_entry(struct test_cluster *c)
{
    test_cluster_open(c, 1);
    test_cluster_open_nodes(c);
    test_propose(c, 0, 1, 64);
    TEST_WAIT(c, test_applied(c, 0, 1) && test_leader(c, 0) != NULL);
    return test_other(c, test_leader(c, 0));
}

static unsigned disconnections(const struct test_node *n)
{
    unsigned count = 0;
    for (const char *at = n->log_text; (at = strstr(at, "peer-disconnected")) != NULL; at++) {
        count++;
    }
    return count;
}

TEST(a_voters_folder_at_another_address_gets_no_entries)
{
    struct test_cluster c;
    struct test_node *n = open_with_one_entry(&c);
    test_node_close(n);
    test_propose(&c, 0, 1, 64);
    char elsewhere[64];
    snprintf(elsewhere, sizeof elsewhere, "127.0.0.2:%s", n->address + strlen("127.0.0.1:"));
    c.config.listen_address = elsewhere;
    unsigned before = disconnections(n);
    test_node_open(n);
    TEST_WAIT(&c, disconnections(n) > before + 10 || n->groups[0].count == 2);
    assert_true(n->groups[0].count < 2);
    test_cluster_close(&c);
}

TEST(a_node_that_has_lost_its_address_gives_way_to_its_replacement)
{
    struct test_cluster c;
    struct test_node *old = open_with_one_entry(&c);
    int quiet_fd = eventfd(0, 0); /* it stops listening, and keeps its connections */
    assert_true(dup2(quiet_fd, peer_port_listener(old->host->port)) >= 0);
    close(quiet_fd);
    struct test_node fresh = {.cluster = &c, .id = old->id, .logger = old->logger};
    snprintf(fresh.dir, sizeof fresh.dir, "%s/fresh", c.dir);
    test_node_open(&fresh);
    TEST_WAIT(&c, (raft_host_poll(fresh.host), test_standing(&fresh) == STANDING_VOTER));
    test_node_close(&fresh);
    test_cluster_close(&c);
}

TEST(a_link_ends_when_its_folder_is_replaced)
{
    struct test_cluster c;
    struct test_node *n = open_with_one_entry(&c), *leader = test_leader(&c, 0);
    unsigned before = disconnections(leader);
    assert_true(roster_on_message(&leader->host->roster, n->id, 12345));
    TEST_WAIT(&c, disconnections(leader) > before);
    test_cluster_close(&c);
}

TEST(the_pause_grows_with_the_absence_up_to_a_limit)
{
    assert_int_equal(links_pause_ms(0), 100);
    assert_int_equal(links_pause_ms(8000), 1100);
    assert_int_equal(links_pause_ms(UINT64_MAX), 3000);
}

static void write_own_address(void *data, struct buf *out)
{
    buf_printf(out, "%s", ((struct test_node *)data)->address);
}

static void keep_status(void *data, uint64_t node_id, struct bytes status)
{
    assert_int_equal(node_id, 2);
    buf_append(data, status.data, status.len);
}

TEST(a_peer_tells_its_status)
{
    static const struct links_status_ops ops = {.write = write_own_address, .receive = keep_status};
    struct test_cluster c;
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    struct buf got = {0};
    struct links *asker = raft_host_links(c.nodes[0].host);
    links_serve_status(asker, &ops, &got);
    links_serve_status(raft_host_links(c.nodes[1].host), &ops, &c.nodes[1]);
    TEST_WAIT(&c, got.len > 0 || (links_request_status(asker, 2), false));
    assert_memory_equal(got.data, c.nodes[1].address, strlen(c.nodes[1].address));
    test_cluster_close(&c);
    buf_deinit(&got);
}

/* Node 2 keeps the connection of node 1, and closes its own. */
TEST(a_crossing_dial_does_not_replace_the_one_that_has_won)
{
    struct test_cluster c;
    open_with_one_entry(&c);
    struct test_node *n = &c.nodes[0];
    test_node_close(&c.nodes[2]);
    uv_timer_stop(&c.nodes[1].host->tick_timer); /* it does not dial */
    test_node_close(n);
    TEST_WAIT(&c, connection_ends(&c) + TEST_NODES == 1); /* its listener alone */
    size_t place = n->log_len;
    uint64_t dial_ms = uv_now(&c.loop);
    test_node_open(n);
    /* Nor does it dial back, if it knows the process. */
    c.nodes[1].host->roster.peers[0].process_id = n->host->roster.config.process_id;
    TEST_WAIT(&c, strstr(n->log_text + place, "peer-connected") != NULL);
    unsigned before = disconnections(n);
    struct handshake_hello hello = {.sender_id = 2};
    roster_greeting(&c.nodes[1].host->roster, 1, &hello.greeting);
    uv_tcp_t *tcp = malloc(sizeof *tcp);
    assert_int_equal(uv_tcp_init(&c.loop, tcp), 0);
    c.loop.time = dial_ms; /* at once, however slow the machine is */
    links_on_accepted(n->host->links, &hello, &(struct peer_socket){.stream = (uv_stream_t *)tcp});
    uv_update_time(&c.loop);
    assert_int_equal(disconnections(n), before);
    test_cluster_close(&c);
}
