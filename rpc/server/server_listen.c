/* The listening socket. We accept connections ourselves, because libuv's listener accepts all waiting clients
 * before it returns to the loop, and spins when there are no file descriptors left.
 *
 * Happy path: the socket is readable -> some connections are accepted, and each becomes a server_conn.
 * If the port is full, a client is told so, and its connection is closed. Without file descriptors (or
 * kernel memory) accepting pauses until the next sweep; new clients wait in the kernel's queue. */
#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "proto/address.h"
#include "proto/base/check.h"
#include "rpc/server/server_private.h"

enum { LISTEN_BACKLOG = 1024, DISCARDS_MAX = 8, FULL_REPORT_MS = 20 * 1000 };

static void server_on_acceptable(uv_poll_t *poll, int status, int events);

/* ---- Accepting ---- */

/* Tell the client why it is refused, if that can be written at once, and close the socket. */
static void server_refuse_socket(struct server *server, int fd)
{
    struct buf out;
    buf_init(&out);
    server->codec->write_refusal(&out);
    CHECK(!out.failed);
    if (send(fd, out.data, out.len, MSG_DONTWAIT | MSG_NOSIGNAL) >= 0) {
        shutdown(fd, SHUT_WR);
        /* Unread input would turn the close into a reset, which could destroy our answer. */
        for (int i = 0; i < DISCARDS_MAX; i++) {
            if (recv(fd, server->discard, sizeof server->discard, MSG_DONTWAIT) <= 0) {
                break;
            }
        }
    }
    close(fd);
    buf_deinit(&out);
}

static bool server_has_room(const struct server *server)
{
    return server->n_conns < server->limits.connections_max && !server_budget_tls_is_full(server);
}

static const char *server_why_full(const struct server *server)
{
    if (server->full_of_tls) {
        return "TLS connections have used up their part of the memory limit: raise that limit";
    }
    return server->limits.few_files ? "raise the hard limit of open files, and restart the node"
                                    : "the port is at its limit of connections";
}

void server_note_full(struct server *server)
{
    server->full_of_tls = server_budget_tls_is_full(server);
    if (!server->at_capacity) {
        server->at_capacity = true;
        server->refused = 0;
        server_log(server, LOG_WARN, "clients-at-capacity", "connections=%u detail=\"more are refused: %s\"",
            server->n_conns, server_why_full(server));
    }
    server->refused++;
    server->refused_total++;
    server->full_until_ms = uv_now(server->loop) + FULL_REPORT_MS;
}

static void server_accept_socket(struct server *server, int fd)
{
    if (server_has_room(server)) {
        server_conn_open(server, fd);
    } else {
        server_note_full(server);
        server_refuse_socket(server, fd);
    }
}

/* Does @error concern only the connection that was being accepted? (accept(2), "Error handling") */
static bool error_is_of_one_connection(int error)
{
    return error == EINTR || error == ECONNABORTED || error == EPROTO || error == ENETDOWN ||
           error == ENOPROTOOPT || error == EHOSTDOWN || error == ENONET || error == EHOSTUNREACH ||
           error == EOPNOTSUPP || error == ENETUNREACH;
}

static void server_pause_accepting(struct server *server, int error)
{
    uint64_t now_ms = uv_now(server->loop);
    bool log_it = server->out_of_files_ms == 0 || now_ms - server->out_of_files_ms >= SERVER_NO_FILES_MS;
    uv_poll_stop(&server->listener);
    if (!server->out_of_files && log_it) { /* log once, not for each failed accept */
        server_log(server, LOG_ERROR, "accept-failed",
            "error=\"%s\" connections=%u detail=\"new clients wait until it works again\"", strerror(error),
            server->n_conns);
        server->out_of_files_logged = true;
    }
    server->out_of_files = true;
    server->out_of_files_ms = now_ms;
}

static void server_on_acceptable(uv_poll_t *poll, int status, int events)
{
    struct server *server = poll->data;
    (void)status; /* if the socket has an error, accept4 reports it below */
    (void)events;
    for (unsigned i = 0; i < SERVER_ACCEPTS_PER_TURN_MAX; i++) {
        int fd = accept4(server->listen_fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (fd < 0 && !error_is_of_one_connection(errno)) {
            if (errno != EAGAIN) {
                server_pause_accepting(server, errno);
            }
            return;
        }
        if (fd >= 0) {
            server->out_of_files = false;
            if (server->out_of_files_logged) {
                server->out_of_files_logged = false;
                server_log(server, LOG_INFO, "accept-again", "connections=%u", server->n_conns);
            }
            server_accept_socket(server, fd);
        }
    }
}

void server_listen_sweep(struct server *server)
{
    if (server->closing) {
        return;
    }
    if (server->out_of_files) {
        uv_poll_start(&server->listener, UV_READABLE, server_on_acceptable);
    }
    if (server->at_capacity && server_has_room(server)) {
        server->at_capacity = false;
        server_log(server, LOG_INFO, "clients-below-capacity", "connections=%u refused=%llu", server->n_conns,
            (unsigned long long)server->refused);
    }
}

void server_listen_close(struct server *server, uv_close_cb cb)
{
    uv_poll_stop(&server->listener);
    uv_close((uv_handle_t *)&server->listener, cb);
    close(server->listen_fd);
}

/* ---- Listening ---- */

static unsigned socket_port(int fd)
{
    union {
        struct sockaddr any;
        struct sockaddr_in ipv4;
        struct sockaddr_in6 ipv6;
    } name = {0};
    socklen_t len = sizeof name;
    if (getsockname(fd, &name.any, &len) != 0) {
        return 0;
    }
    return ntohs(name.any.sa_family == AF_INET6 ? name.ipv6.sin6_port : name.ipv4.sin_port);
}

/* Returns a listening socket, or a negated errno. */
static int listener_open(const struct addrinfo *a)
{
    int fd = socket(a->ai_family, a->ai_socktype | SOCK_NONBLOCK | SOCK_CLOEXEC, a->ai_protocol);
    if (fd < 0) {
        return -errno;
    }
    int on = 1;
    int off = 0;
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (a->ai_family == AF_INET6) {
        setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
    }
    if (bind(fd, a->ai_addr, a->ai_addrlen) != 0 || listen(fd, LISTEN_BACKLOG) != 0) {
        int error = -errno;
        close(fd);
        return error;
    }
    return fd;
}

/* Listen on the first of @addresses that works. With @any_host, try IPv6 first, because that socket accepts
 * IPv4 too. */
static int listener_open_any(const struct addrinfo *addresses, bool any_host)
{
    int fd = -EADDRNOTAVAIL;
    for (int pass = any_host ? 0 : 1; pass < 2; pass++) {
        for (const struct addrinfo *a = addresses; a != NULL; a = a->ai_next) {
            if (pass == 0 && a->ai_family != AF_INET6) {
                continue;
            }
            fd = listener_open(a);
            if (fd >= 0) {
                return fd;
            }
        }
    }
    return fd;
}

static int listener_open_at(const char *text, char *errmsg, size_t errmsg_len)
{
    struct address address;
    if (address_parse(bytes_of(text, strlen(text)), &address) != STATUS_OK) {
        snprintf(errmsg, errmsg_len, "'%s' is no address to listen on: write HOST:PORT or [IPV6]:PORT", text);
        return -EINVAL;
    }
    bool any_host = address.host[0] == '\0';
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_PASSIVE | AI_NUMERICSERV};
    struct addrinfo *found;
    int rc = getaddrinfo(any_host ? NULL : address.host, address.port, &hints, &found);
    if (rc != 0) {
        snprintf(
            errmsg, errmsg_len, "cannot listen on %s: the host is not known: %s", text, gai_strerror(rc));
        return -EADDRNOTAVAIL;
    }
    int fd = listener_open_any(found, any_host);
    freeaddrinfo(found);
    if (fd < 0) {
        snprintf(errmsg, errmsg_len, "cannot listen on %s: %s%s", text, strerror(-fd),
            fd == -EADDRINUSE ? " (is another node, or another program, running there?)" : "");
    }
    return fd;
}

enum status server_listen(struct server *server, const char *address, char *errmsg, size_t errmsg_len)
{
    int fd = listener_open_at(address, errmsg, errmsg_len);
    if (fd < 0) {
        return fd == -EINVAL ? STATUS_INVALID : STATUS_IO;
    }
    server->listen_fd = fd;
    server->port = socket_port(fd);
    int rc = uv_poll_init_socket(server->loop, &server->listener, fd);
    CHECK(rc == 0); /* cannot fail for a socket that we have just opened */
    server->listener.data = server;
    rc = uv_poll_start(&server->listener, UV_READABLE, server_on_acceptable);
    CHECK(rc == 0);
    return STATUS_OK;
}
