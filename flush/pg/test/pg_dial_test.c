/* Test the way to a server: several hosts, names, TLS. The linker gives our code the resolver below; libpq
 * keeps the system's, which does not know these names. */
#include <arpa/inet.h>
#include <linux/filter.h>
#include <netdb.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "flush/pg/pg_dial.h"
#include "flush/pg/test/connection_probe.h"
#include "flush/pg/test/pg_proxy.h"
#include "flush/pg/test/test_database.h"
#include "flush/pg/test/tls_proxy.h"
#include "proto/test/test.h"

static sem_t resolver_asked, resolver_may_answer;

int __real_getaddrinfo(
    const char *name, const char *port, const struct addrinfo *hints, struct addrinfo **out);
int __wrap_getaddrinfo(
    const char *name, const char *port, const struct addrinfo *hints, struct addrinfo **out);

int __wrap_getaddrinfo(
    const char *name, const char *port, const struct addrinfo *hints, struct addrinfo **out)
{
    if ((hints->ai_flags & AI_NUMERICHOST) != 0) {
        return __real_getaddrinfo(name, port, hints, out);
    }
    if (strcmp(name, "none.invalid") == 0) {
        return EAI_NONAME;
    }
    if (strcmp(name, "silent.invalid") == 0) {
        sem_post(&resolver_asked);
        sem_wait(&resolver_may_answer);
    }
    if (strcmp(name, "two.invalid") == 0 && __real_getaddrinfo("127.0.0.2", port, hints, out) == 0) {
        out = &(*out)->ai_next;
    }
    return __real_getaddrinfo("127.0.0.1", port, hints, out);
}

static void write_private_file(const char *name, const char *text)
{
    char path[128];
    snprintf(path, sizeof path, "%s/%s", server.dir, name);
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    fchmod(fileno(f), 0600);
    fputs(text, f);
    fclose(f);
}

static int start_server_with_password(void **state)
{
    signal(SIGPIPE, SIG_IGN);
    if (start_server(state) != 0) {
        return -1;
    }
    execute("CREATE ROLE alice LOGIN PASSWORD 'a ''b\\c'");
    pg_test_server_stop(&server);
    write_private_file("data/pg_hba.conf", "local all alice scram-sha-256\nlocal all all trust\n");
    return pg_test_server_restart(&server);
}

/* A socket on 127.0.0.2 that never answers. */
static int listen_silently(uint16_t port)
{
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    struct sockaddr_in address;
    uv_ip4_addr("127.0.0.2", port, &address);
    assert_int_equal(bind(fd, (struct sockaddr *)&address, sizeof address), 0);
    assert_int_equal(listen(fd, 8), 0);
    return fd;
}

TEST(a_silent_address_is_left_and_not_tried_first_again)
{
    static const char *const hosts[] = {"127.0.0.2,127.0.0.1", "two.invalid"};
    struct pg_proxy *proxy = pg_proxy_start(server.dir, 5432);
    int silent = listen_silently(pg_proxy_port(proxy));
    for (size_t i = 0; i < 2; i++) {
        char dsn[256];
        snprintf(dsn, sizeof dsn, "%s host=%s port=%u", server.dsn, hosts[i], pg_proxy_port(proxy));
        struct pg_dial_memory memory = {0};
        for (int again = 0; again < 2; again++) {
            struct client c;
            assert_true(
                client_connect(&c, (struct pg_connection_config){
                                       .dsn = dsn, .memory = &memory, .limits.connect_timeout_ms = 3000}));
            client_close(&c);
            int caller = accept(silent, NULL, NULL);
            assert_int_equal(caller >= 0, !again);
            if (caller >= 0) {
                close(caller);
            }
        }
    }
    close(silent);
    pg_proxy_stop(proxy);
}

TEST(a_host_that_fails_after_the_login_is_tried_last)
{
    struct pg_proxy *proxy = pg_proxy_start(server.dir, 5432);
    pg_proxy_arm_next(proxy,
        &(struct pg_fault){.place = PG_FAULT_AFTER_TAG, .from = PG_SERVER, .tag = "SELECT 1", .cut = true});
    char dsn[320];
    snprintf(
        dsn, sizeof dsn, "%s host=127.0.0.1,%s port=%u,5432", server.dsn, server.dir, pg_proxy_port(proxy));
    struct pg_dial_memory memory = {0};
    for (int again = 0; again < 2; again++) {
        struct client c;
        assert_int_equal(
            client_connect(&c, (struct pg_connection_config){.dsn = dsn, .memory = &memory}), again);
        client_close(&c);
    }
    assert_int_equal(pg_proxy_status(proxy).connections, 1);
    pg_proxy_stop(proxy);
}

TEST(a_silent_resolver_holds_up_neither_the_loop_nor_its_end)
{
    sem_init(&resolver_asked, 0, 0);
    sem_init(&resolver_may_answer, 0, 0);
    struct client c;
    client_open(&c, "host=silent.invalid", &client_events);
    while (sem_trywait(&resolver_asked) != 0) {
        uv_run(&c.loop, UV_RUN_NOWAIT);
        assert_false(c.lost);
    }
    client_close(&c);
    sem_post(&resolver_may_answer);
    client_open(&c, "host=none.invalid", &client_events);
    client_assert_lost(&c, FLUSH_ERROR_OUTAGE, "\"none.invalid\" cannot be resolved");
}

TEST(certificate_and_password_file_are_matched_with_the_name)
{
    struct tls_proxy *proxy = tls_proxy_start(server.dir, "db.invalid");
    write_private_file("pgpass", "127.0.0.1:*:*:*:wrong\ndb.invalid:*:*:alice:a 'b\\\\c\n");
    char dsn[512];
    snprintf(dsn, sizeof dsn,
        "user=alice dbname=postgres port=%u sslmode=verify-full channel_binding=disable"
        " sslrootcert=%s/proxy.crt passfile=%s/pgpass",
        tls_proxy_port(proxy), server.dir, server.dir);
    struct client c;
    setenv("PGHOST", "none.invalid,db.invalid", 1);
    client_open_ready(&c, dsn);
    client_close(&c);
    setenv("PGHOST", "other.invalid", 1);
    client_open(&c, dsn, &client_events);
    client_assert_lost(&c, FLUSH_ERROR_OUTAGE, "does not match host name");
    unsetenv("PGHOST");
    tls_proxy_stop(proxy);
}

TEST(a_password_with_quotes_reaches_the_server)
{
    char dsn[256];
    snprintf(dsn, sizeof dsn, "postgres://alice:a%%20'b%%5Cc@/postgres?host=%s", server.dir);
    struct client c;
    client_open_ready(&c, dsn);
    client_close(&c);
}

TEST(large_tls_records_are_read_to_their_end)
{
    struct tls_proxy *proxy = tls_proxy_start(server.dir, "db.invalid");
    char dsn[256];
    snprintf(dsn, sizeof dsn, "%s host=127.0.0.1 port=%u sslmode=require", server.dsn, tls_proxy_port(proxy));
    struct client c;
    client_open_ready(&c, dsn);
    for (int bytes = 1000; bytes <= 8000; bytes += 100) {
        char sql[64];
        snprintf(sql, sizeof sql, "SELECT repeat('x', %d) FROM generate_series(1, 7)", bytes);
        client_run(&c, sql);
        assert_int_equal(PQgetlength(c.result, 6, 0), bytes);
    }
    client_close(&c);
    tls_proxy_stop(proxy);
}

/* Connect by TCP with a timeout of 500 ms for the link. */
static void open_impatiently(struct client *c, const struct pg_proxy *proxy)
{
    char dsn[256];
    snprintf(
        dsn, sizeof dsn, "%s host=127.0.0.1 port=%u tcp_user_timeout=500", server.dsn, pg_proxy_port(proxy));
    client_open_ready(c, dsn);
}

/* Send @sql, and behind it more bytes than the sockets hold. */
static void send_with_backlog(struct client *c, const char *sql)
{
    enum { BYTES = 16 << 20 };
    uint8_t *zeros = calloc(BYTES, 1);
    struct pg_params ps = {.n = 0};
    pg_params_bytes(&ps, PG_OID_BYTEA, bytes_of(zeros, BYTES / 64));
    pg_connection_query(c->conn, sql, NULL);
    for (int i = 0; i < 64; i++) {
        pg_connection_query(c->conn, "SELECT pg_catalog.length($1)", &ps);
    }
    pg_connection_sync(c->conn);
    free(zeros);
}

TEST(a_busy_server_that_reads_nothing_is_not_taken_for_dead)
{
    struct pg_proxy *proxy = pg_proxy_start(server.dir, 5432);
    struct client c;
    open_impatiently(&c, proxy);
    send_with_backlog(&c, "SELECT pg_catalog.pg_sleep(4)");
    while (c.synced == 0 && !c.lost) {
        client_turn(&c);
    }
    assert_string_equal(c.error.message, "");
    client_close(&c);
    pg_proxy_stop(proxy);
}

/* For uv_walk: let the connection's socket drop all packets that arrive. */
static void cut_link(uv_handle_t *handle, void *data)
{
    struct sock_filter drop = BPF_STMT(BPF_RET | BPF_K, 0);
    const struct sock_fprog program = {.len = 1, .filter = &drop};
    int fd;
    (void)data;
    if (handle->type == UV_POLL && uv_fileno(handle, &fd) == 0) {
        assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program), 0);
    }
}

static void stop_loop(uv_timer_t *timer)
{
    uv_stop(timer->loop);
}

TEST(a_cut_link_is_noticed_whether_the_window_is_open_or_closed)
{
    for (int closed = 0; closed < 2; closed++) {
        struct pg_proxy *proxy = pg_proxy_start(server.dir, 5432);
        struct client c;
        uv_timer_t filled;
        open_impatiently(&c, proxy);
        if (closed) {
            pg_proxy_arm(proxy, &(struct pg_fault){.place = PG_FAULT_AFTER_MESSAGE,
                                    .from = PG_CLIENT,
                                    .position = 1,
                                    .ignore_client = true});
            send_with_backlog(&c, "SELECT 1");
            uv_timer_init(&c.loop, &filled);
            uv_timer_start(&filled, stop_loop, 300, 0);
            client_turn(&c);
            uv_close((uv_handle_t *)&filled, NULL);
        }
        uv_walk(&c.loop, cut_link, NULL);
        pg_connection_query(c.conn, "SELECT 1", NULL);
        pg_connection_sync(c.conn);
        client_assert_lost(&c, FLUSH_ERROR_OUTAGE, "acknowledged nothing for 500 ms");
        pg_proxy_stop(proxy);
    }
}

int main(void)
{
    return test_run_all(start_server_with_password, destroy_server);
}
