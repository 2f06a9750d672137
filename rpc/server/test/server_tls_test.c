/* TLS under the client port: deadlines, budgets, a changing policy. */
#include <poll.h>
#include <unistd.h>

#include "proto/tls/test/certificates.h"
#include "proto/tls/tls_stream.h"
#include "rpc/client/wbcache.h"
#include "rpc/server/port_tls.h"
#include "rpc/server/test/server_test_help.h"

static struct tls_context *node_context, *client_context;
static struct port_tls port;

struct client {
    int fd;
    struct tls_stream *tls;
    struct buf plain, wire;
};

static struct fixture *start(struct fixture *f, enum tls_mode mode, struct rpc_server_config config)
{
    port = (struct port_tls){.policy = {.mode = mode, .context = node_context}};
    config.tls = &port;
    fixture_start(f, &config);
    return f;
}

static void stop(struct fixture *f)
{
    fixture_await_bytes_at_most(f, 0);
    fixture_stop(f);
    assert_int_equal(port.plain_connections, 0);
    assert_int_equal(port.tls_connections, 0);
}

static void dial(struct client *c, struct fixture *f)
{
    *c = (struct client){.fd = client_dial(f)};
    c->tls = tls_stream_connect(client_context, "localhost", &c->wire);
}

static void flush(struct client *c)
{
    client_send(c->fd, c->wire.data, c->wire.len);
    buf_clear(&c->wire);
}

static enum status receive(struct client *c)
{
    uint8_t records[TLS_RECORD_BYTES];
    ssize_t n = client_read(c->fd, records, sizeof records);
    return n > 0 ? tls_stream_receive(c->tls, bytes_of(records, (size_t)n), &c->plain, &c->wire) : STATUS_IO;
}

/* Put a get into `wire`; the first time behind the end of the handshake. */
static void put_get(struct client *c, uint64_t id)
{
    while (!tls_stream_established(c->tls)) {
        flush(c);
        assert_int_equal(receive(c), STATUS_OK);
    }
    struct buf request = {0};
    client_put_get(&request, id);
    assert_int_equal(tls_stream_send(c->tls, buf_bytes(&request), &c->wire), STATUS_OK);
    buf_deinit(&request);
}

static void expect(struct client *c, uint64_t id, enum status status)
{
    struct bytes payload;
    size_t len;
    flush(c);
    while (frame_parse(buf_bytes(&c->plain), LIMIT_FRAME_BYTES, &payload, &len) != STATUS_OK) {
        assert_int_not_equal(receive(c), STATUS_IO);
    }
    Wbrpc__Response *response = wbrpc__response__unpack(NULL, payload.len, payload.data);
    assert_int_equal(response->id, id);
    assert_int_equal(response->status, status);
    wbrpc__response__free_unpacked(response, NULL);
    buf_consume(&c->plain, len);
}

static void hang_up(struct client *c)
{
    close(c->fd);
    tls_stream_destroy(c->tls);
    buf_deinit(&c->plain);
    buf_deinit(&c->wire);
}

TEST(a_slow_reader_gets_all_answers_after_it_has_ended_its_side)
{
    enum { GETS = 40, ANSWER_BYTES = 300 * 1000 };
    struct fixture *f =
        start(fixture_create(false, ANSWER_BYTES), TLS_REQUIRED, (struct rpc_server_config){0});
    struct client c;
    dial(&c, f);
    for (uint64_t id = 1; id <= GETS; id++) {
        put_get(&c, id);
    }
    tls_stream_shutdown(c.tls, &c.wire);
    flush(&c);
    fixture_await_bytes_at_least(f, ANSWER_BYTES);
    enum status status;
    while ((status = receive(&c)) == STATUS_OK) {
    }
    assert_int_equal(status, STATUS_CLOSED);
    for (uint64_t id = 1; id <= GETS; id++) {
        expect(&c, id, STATUS_OK);
    }
    hang_up(&c);
    stop(f);
}

TEST(a_stricter_policy_ends_connections_after_their_answers)
{
    struct fixture *f = start(fixture_create(true, 1), TLS_OPTIONAL, (struct rpc_server_config){0});
    struct client c;
    int plain = client_dial(f);
    client_send_get(plain, 1);
    dial(&c, f);
    put_get(&c, 2);
    flush(&c);
    fixture_await_handled(f, 2);
    fixture_pause(f);
    assert_true(port.plain_connections == 1 && port.tls_connections == 1);
    port.policy.mode = port.policy.client_certificates = TLS_REQUIRED;
    fixture_resume(f);
    fixture_release(f);
    client_expect(plain, 1, STATUS_OK);
    client_expect_goodbye(plain);
    expect(&c, 2, STATUS_OK);
    expect(&c, 0, STATUS_SHUTTING_DOWN);
    hang_up(&c);
    stop(f);
}

TEST(silence_and_unfinished_handshakes_and_records_have_a_deadline)
{
    struct fixture *f =
        start(fixture_create(false, 1), TLS_REQUIRED, (struct rpc_server_config){.frame_timeout_ms = 2000});
    int silent = client_dial(f), begun = client_dial(f);
    client_send(begun, "\x16\x03", 2);
    struct client c;
    dial(&c, f);
    put_get(&c, 1);
    c.wire.len--;
    expect(&c, 0, STATUS_TIMEOUT);
    client_expect(silent, 0, STATUS_TIMEOUT);
    client_expect_end(silent);
    client_expect_end(begun);
    hang_up(&c);
    stop(f);
}

enum { CROWD = 200 };

/* The server finds all hellos in one turn. Returns the number of turns before it. */
static unsigned crowd_says_hello(struct client *crowd, struct fixture *f)
{
    for (unsigned i = 0; i < CROWD; i++) {
        dial(&crowd[i], f);
    }
    fixture_await_connections(f, CROWD);
    fixture_pause(f);
    for (unsigned i = 0; i < CROWD; i++) {
        flush(&crowd[i]);
    }
    unsigned turns = fixture_turns(f);
    fixture_resume(f);
    return turns;
}

TEST(many_handshakes_are_spread_over_turns)
{
    struct fixture *f =
        start(fixture_create(false, 1), TLS_REQUIRED, (struct rpc_server_config){.connections_max = CROWD});
    struct client crowd[CROWD];
    unsigned before = crowd_says_hello(crowd, f);
    for (unsigned i = 0; i < CROWD; i++) {
        assert_int_equal(poll(&(struct pollfd){.fd = crowd[i].fd, .events = POLLIN}, 1, 60 * 1000), 1);
    }
    assert_true(fixture_turns(f) - before >= 8); /* a slower machine needs more */
    for (unsigned i = 0; i < CROWD; i++) {
        hang_up(&crowd[i]);
    }
    stop(f);
}

TEST(handshakes_wait_for_memory)
{
    enum { MIB = 1024 * 1024 };
    struct fixture *f = fixture_create(false, 1);
    fixture_watch_log(f);
    start(f, TLS_REQUIRED, (struct rpc_server_config){.connections_max = CROWD, .client_bytes_max = MIB});
    struct client crowd[CROWD];
    crowd_says_hello(crowd, f);
    fixture_await_log(f, "status=OVERLOADED", NULL); /* one that has stalled makes room */
    assert_in_range(fixture_bytes_max(f), MIB, 3 * MIB);
    for (unsigned i = 0; i < CROWD; i++) {
        hang_up(&crowd[i]);
    }
    stop(f);
}

TEST(with_short_memory_idle_connections_fill_the_port_and_not_client_bytes)
{
    enum { N = 4, STATE_BYTES = 16 * 1024 };
    struct fixture *f = fixture_create(false, 1);
    fixture_watch_log(f);
    start(f, TLS_REQUIRED, (struct rpc_server_config){.short_memory_bytes = (size_t)6 * N * STATE_BYTES - 6});
    struct client clients[N], early, late;
    dial(&early, f);
    for (unsigned i = 0; i < N; i++) {
        dial(&clients[i], f);
        put_get(&clients[i], 1);
        expect(&clients[i], 1, STATUS_OK);
    }
    fixture_await_bytes_at_most(f, 0);
    flush(&early);
    assert_int_equal(receive(&early), STATUS_IO);
    fixture_await_log(f, "TLS connections have used up", NULL);
    int refused = client_dial(f);
    client_expect(refused, 0, STATUS_OVERLOADED);
    close(refused);
    hang_up(&early);
    hang_up(&clients[0]);
    fixture_await_log(f, "clients-below-capacity", NULL);
    dial(&late, f);
    put_get(&late, 1);
    expect(&late, 1, STATUS_OK);
    hang_up(&late);
    for (unsigned i = 1; i < N; i++) {
        hang_up(&clients[i]);
    }
    fixture_await_connections(f, 0);
    stop(f);
}

TEST(a_full_node_is_not_taken_for_one_without_tls)
{
    struct fixture *f =
        start(fixture_create(false, 1), TLS_OPTIONAL, (struct rpc_server_config){.connections_max = 1});
    int first = client_dial(f);
    char address[32];
    snprintf(address, sizeof address, "127.0.0.1:%u", f->port);
    struct wbcache *cache;
    struct wbcache_settings *settings = wbcache_settings_create();
    wbcache_settings_set_tls(settings, true);
    int code = wbcache_open_with(&cache, address, &(struct wbcache_options){.deadline_ms = 200}, settings);
    assert_int_equal(code, WBCACHE_UNAVAILABLE);
    wbcache_close(cache);
    wbcache_settings_destroy(settings);
    close(first);
    stop(f);
}

int main(void)
{
    signal(SIGPIPE, SIG_IGN);
    char *dir = test_certificates_create();
    node_context = test_certificate_context(dir, "node", "ca");
    client_context = test_certificate_context(dir, NULL, "ca");
    test_certificates_destroy(dir);
    int failed = test_run_all(NULL, NULL);
    tls_context_unref(node_context);
    tls_context_unref(client_context);
    return failed;
}
