/* The proxy by itself: the test is both the clients and the server. */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "flush/pg/test/pg_proxy.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

enum { CONNECTIONS = 2 };

struct bench {
    struct pg_proxy *proxy;
    int listener;
    int client[CONNECTIONS];
    int server[CONNECTIONS];
    uint16_t client_port[CONNECTIONS];
};

static struct sockaddr_in on_loopback(uint16_t port)
{
    return (struct sockaddr_in){
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

static void send_bytes(int fd, const char *bytes, size_t len)
{
    assert_int_equal(send(fd, bytes, len, MSG_NOSIGNAL), len);
}

static void expect_bytes(int fd, const char *bytes, size_t len)
{
    char got[64];
    assert_true(len <= sizeof got);
    assert_int_equal(recv(fd, got, len, MSG_WAITALL), len);
    assert_memory_equal(got, bytes, len);
}

/* The end of a connection, or a reset where bytes were under way. */
static void expect_end(int fd)
{
    char byte;
    assert_true(recv(fd, &byte, 1, 0) <= 0);
}

/* Messages: a StartupMessage and an SSLRequest, which have no type, and a Query and a CommandComplete. */
#define STARTUP     "\0\0\0\x08\0\x03\0\0", 8
#define SSL_REQUEST "\0\0\0\x08\x04\xd2\x16\x2f", 8
#define QUERY       "Q\0\0\0\010ask", 9
#define ANSWER      "C\0\0\0\011told", 10

static int open_bench(void **state)
{
    struct bench *b = xcalloc(1, sizeof *b);
    b->listener = socket(AF_INET, SOCK_STREAM, 0);
    struct sockaddr_in address = on_loopback(0);
    socklen_t len = sizeof address;
    assert_int_equal(bind(b->listener, (struct sockaddr *)&address, sizeof address), 0);
    assert_int_equal(listen(b->listener, 8), 0);
    assert_int_equal(getsockname(b->listener, (struct sockaddr *)&address, &len), 0);
    b->proxy = pg_proxy_start(NULL, ntohs(address.sin_port));
    assert_non_null(b->proxy);
    for (int i = 0; i < CONNECTIONS; i++) {
        address = on_loopback(pg_proxy_port(b->proxy));
        b->client[i] = socket(AF_INET, SOCK_STREAM, 0);
        assert_int_equal(connect(b->client[i], (struct sockaddr *)&address, sizeof address), 0);
        len = sizeof address;
        b->server[i] = accept(b->listener, (struct sockaddr *)&address, &len);
        assert_true(b->server[i] >= 0);
        b->client_port[i] = ntohs(address.sin_port);
        send_bytes(b->client[i], STARTUP);
        expect_bytes(b->server[i], STARTUP);
    }
    *state = b;
    return 0;
}

static int close_bench(void **state)
{
    struct bench *b = *state;
    pg_proxy_stop(b->proxy);
    for (int i = 0; i < CONNECTIONS; i++) {
        close(b->client[i]);
        close(b->server[i]);
    }
    close(b->listener);
    free(b);
    return 0;
}

TEST_WITH(messages_pass_both_ways_and_are_counted_on_the_chosen_connection, open_bench, close_bench)
{
    struct bench *b = *state;
    const struct pg_fault count_only = {.place = PG_FAULT_NOWHERE};
    pg_proxy_arm_port(b->proxy, b->client_port[0], &count_only);
    for (int i = 0; i < CONNECTIONS; i++) {
        send_bytes(b->client[i], QUERY);
        expect_bytes(b->server[i], QUERY);
        send_bytes(b->server[i], ANSWER);
        expect_bytes(b->client[i], ANSWER);
    }
    struct pg_proxy_status status = pg_proxy_status(b->proxy);
    assert_int_equal(status.connections, CONNECTIONS);
    assert_int_equal(status.bytes[PG_CLIENT], 9);
    assert_int_equal(status.bytes[PG_SERVER], 10);
    assert_int_equal(status.messages[PG_CLIENT], 1);
    assert_int_equal(status.messages[PG_SERVER], 1);
    assert_false(status.fired);
}

TEST_WITH(encryption_is_refused, open_bench, close_bench)
{
    struct bench *b = *state;
    int client = socket(AF_INET, SOCK_STREAM, 0);
    struct sockaddr_in address = on_loopback(pg_proxy_port(b->proxy));
    assert_int_equal(connect(client, (struct sockaddr *)&address, sizeof address), 0);
    send_bytes(client, SSL_REQUEST);
    expect_bytes(client, "N", 1);
    close(client);
}

TEST_WITH(a_query_is_cut_after_a_chosen_byte, open_bench, close_bench)
{
    struct bench *b = *state;
    const struct pg_fault cut = {
        .place = PG_FAULT_AFTER_BYTES, .from = PG_CLIENT, .position = 9 + 5, .cut = true};
    pg_proxy_arm_port(b->proxy, b->client_port[0], &cut);
    send_bytes(b->client[0], QUERY);
    expect_bytes(b->server[0], QUERY);
    assert_false(pg_proxy_status(b->proxy).fired);
    send_bytes(b->client[0], QUERY);
    expect_bytes(b->server[0], "Q\0\0\0\010", 5);
    expect_end(b->server[0]);
    expect_end(b->client[0]);
    struct pg_proxy_status status = pg_proxy_status(b->proxy);
    assert_true(status.fired);
    assert_int_equal(status.bytes[PG_CLIENT], 9 + 5);
    send_bytes(b->client[1], QUERY);
    expect_bytes(b->server[1], QUERY);
}

TEST_WITH(an_answer_is_cut_before_its_first_byte, open_bench, close_bench)
{
    struct bench *b = *state;
    const struct pg_fault cut = {.place = PG_FAULT_AFTER_BYTES, .from = PG_SERVER, .cut = true};
    pg_proxy_arm_port(b->proxy, b->client_port[1], &cut);
    send_bytes(b->client[1], QUERY);
    expect_bytes(b->server[1], QUERY);
    send_bytes(b->server[1], ANSWER);
    expect_end(b->client[1]);
    struct pg_proxy_status status = pg_proxy_status(b->proxy);
    assert_true(status.fired);
    assert_int_equal(status.bytes[PG_SERVER], 0);
}

static void await_held(struct pg_proxy *p, uint64_t bytes)
{
    while (pg_proxy_status(p).held_bytes < bytes) {
        poll(NULL, 0, 1);
    }
}

TEST_WITH(a_held_connection_delays_what_its_client_sends, open_bench, close_bench)
{
    struct bench *b = *state;
    pg_proxy_hold(b->proxy, b->client_port[0]);
    send_bytes(b->client[0], QUERY);
    await_held(b->proxy, 9);
    send_bytes(b->client[1], QUERY); /* other clients are not delayed */
    expect_bytes(b->server[1], QUERY);
    send_bytes(b->server[0], ANSWER); /* nor is the server */
    expect_bytes(b->client[0], ANSWER);
    struct pollfd p = {.fd = b->server[0], .events = POLLIN};
    assert_int_equal(poll(&p, 1, 0), 0);
    send_bytes(b->client[0], QUERY);
    await_held(b->proxy, 18);
    pg_proxy_release(b->proxy);
    expect_bytes(b->server[0], QUERY);
    expect_bytes(b->server[0], QUERY);
    send_bytes(b->client[0], QUERY);
    expect_bytes(b->server[0], QUERY);
}

TEST_WITH(closing_one_end_closes_the_other, open_bench, close_bench)
{
    struct bench *b = *state;
    shutdown(b->client[0], SHUT_RDWR);
    expect_end(b->server[0]);
    shutdown(b->server[1], SHUT_RDWR);
    expect_end(b->client[1]);
}
