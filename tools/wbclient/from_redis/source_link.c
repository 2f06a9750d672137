#include "tools/wbclient/from_redis/source_link.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdarg.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/check.h"
#include "proto/resolve/resolver.h"

/* Reads are small, because hiredis moves the rest of its buffer after each KiB that it has parsed. */
enum { LINK_READ_BYTES = 16 * 1024, LINK_POLL_MS = 200 };

bool source_link_fail(struct source_link *link, int code, const char *format, ...)
{
    struct source_access *a = link->access;
    int used =
        snprintf(a->problem, sizeof a->problem, "Redis at %s:%s: ", link->address.host, link->address.port);
    va_list args;
    va_start(args, format);
    vsnprintf(a->problem + used, sizeof a->problem - (size_t)used, format, args);
    va_end(args);
    a->code = code;
    return false;
}

bool source_reply_is(const redisReply *reply, const char *word)
{
    return reply->type == REDIS_REPLY_ERROR && strncmp(reply->str, word, strlen(word)) == 0;
}

bool source_link_reject(struct source_link *link, const redisReply *reply, const char *command)
{
    if (reply->type != REDIS_REPLY_ERROR) {
        return source_link_fail(link, WBCACHE_INVALID, "the reply to %s is not that of a Redis", command);
    }
    if (source_reply_is(reply, "NOAUTH")) {
        return source_link_fail(
            link, WBCACHE_NO_AUTH, "it wants a password: give --from-password-file, or set REDISCLI_AUTH");
    }
    if (source_reply_is(reply, "NOPERM")) {
        return source_link_fail(link, WBCACHE_NO_PERMISSION,
            "%.200s; the user needs +@read +select +info, and in a cluster +cluster|slots +cluster|nodes",
            reply->str);
    }
    if (source_reply_is(reply, "MOVED") || source_reply_is(reply, "ASK")) {
        return source_link_fail(link, WBCACHE_UNAVAILABLE,
            "the cluster moves slots, or has a new master (%.200s): repeat the import afterwards",
            reply->str);
    }
    return source_link_fail(link, WBCACHE_UNAVAILABLE, "it refuses %s: %.400s", command, reply->str);
}

/* ---- The socket ---- */

/* Fail because of @why. Before the first reply, the likely cause is the wrong scheme. */
static bool link_lose(struct source_link *link, int code, const char *why)
{
    const char *advice = "";
    if (!link->has_answered) {
        advice = link->tls != NULL ? "; without TLS, the URL begins with redis://"
                                   : "; for TLS, the URL begins with rediss://";
    }
    return source_link_fail(link, code, "%s%s", why, advice);
}

/* Wait for @events on @fd. Returns those that have happened, or 0 after a signal or the deadline. */
static short link_wait(const struct source_link *link, int fd, short events)
{
    const struct session *s = link->access->s;
    struct pollfd p = {.fd = fd, .events = events};
    for (uint64_t until_ms = session_now_ms() + s->deadline_ms;
        s->signal == 0 && session_now_ms() < until_ms;) {
        if (poll(&p, 1, LINK_POLL_MS) > 0) {
            return p.revents;
        }
    }
    return 0;
}

/* Returns 0, or an errno. */
static int link_connect_to(struct source_link *link, const struct addrinfo *a)
{
    int fd = socket(a->ai_family, a->ai_socktype | SOCK_CLOEXEC | SOCK_NONBLOCK, a->ai_protocol);
    if (fd < 0) {
        return errno;
    }
    int error = connect(fd, a->ai_addr, a->ai_addrlen) == 0 ? 0 : errno;
    if (error == EINPROGRESS) {
        error = ETIMEDOUT;
        if (link_wait(link, fd, POLLOUT) != 0) {
            getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error});
        }
    }
    if (error != 0) {
        close(fd);
        return error;
    }
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    link->fd = fd;
    return 0;
}

static bool link_connect(struct source_link *link)
{
    struct resolver *resolver = resolver_start(link->address.host, link->address.port, 0);
    struct addrinfo *found = NULL;
    const char *why = "no answer";
    if (resolver != NULL && link_wait(link, resolver_fd(resolver), POLLIN) != 0) {
        found = resolver_take(resolver, &why);
    }
    resolver_destroy(resolver);
    if (found == NULL) {
        return source_link_fail(link, WBCACHE_UNAVAILABLE, "the name cannot be resolved: %s", why);
    }
    int error = EHOSTUNREACH;
    for (const struct addrinfo *a = found; a != NULL && error != 0; a = a->ai_next) {
        error = link_connect_to(link, a);
    }
    freeaddrinfo(found);
    return error == 0 || source_link_fail(link, WBCACHE_UNAVAILABLE, "cannot connect: %s", strerror(error));
}

static bool link_fail_tls(struct source_link *link)
{
    return source_link_fail(link, WBCACHE_TLS_REFUSED, "%s; see the options --from-tls-* in `help import`",
        tls_stream_error(link->tls));
}

/* Feed what the socket has to the reader, and add its size to *@fed. */
static bool link_read(struct source_link *link, size_t *fed)
{
    uint8_t room[LINK_READ_BYTES];
    ssize_t n = recv(link->fd, room, sizeof room, 0);
    if (n < 0 && (errno == EAGAIN || errno == EINTR)) {
        return true;
    }
    if (n <= 0) {
        return link_lose(
            link, WBCACHE_UNAVAILABLE, n == 0 ? "it has closed the connection" : strerror(errno));
    }
    struct bytes text = bytes_of(room, (size_t)n);
    struct buf plain = {0};
    enum status status = STATUS_OK;
    if (link->tls != NULL) {
        status = tls_stream_receive(link->tls, text, &plain, &link->wire);
        text = buf_bytes(&plain);
    }
    CHECK(!plain.failed && redisReaderFeed(link->reader, (const char *)text.data, text.len) == REDIS_OK);
    *fed += text.len;
    buf_deinit(&plain);
    return status == STATUS_OK || status == STATUS_CLOSED || link_fail_tls(link);
}

/* Wait for the socket once; send and receive what it allows. */
static bool link_exchange(struct source_link *link, size_t *fed)
{
    if (link->out.len > 0 && link->tls == NULL) {
        buf_append(&link->wire, link->out.data, link->out.len);
        buf_clear(&link->out);
    } else if (link->out.len > 0 && tls_stream_established(link->tls)) {
        if (tls_stream_send(link->tls, buf_bytes(&link->out), &link->wire) != STATUS_OK) {
            return link_fail_tls(link);
        }
        buf_clear(&link->out);
    }
    CHECK(!link->out.failed && !link->wire.failed);
    short events = link_wait(link, link->fd, link->wire.len > 0 ? POLLIN | POLLOUT : POLLIN);
    if (events == 0) {
        return link_lose(link, WBCACHE_TIMEOUT, "no answer within the --deadline");
    }
    if ((events & POLLOUT) != 0) {
        ssize_t n = send(link->fd, link->wire.data, link->wire.len, MSG_NOSIGNAL);
        if (n > 0) { /* a read reports a broken connection, after any words that the server has sent */
            buf_consume(&link->wire, (size_t)n);
        }
    }
    return events == POLLOUT || link_read(link, fed);
}

/* ---- Commands ---- */

static void link_queue(struct source_link *link, char *command, int len)
{
    CHECK(len > 0);
    buf_append(&link->out, command, (size_t)len);
    redisFreeCommand(command);
}

void source_link_send(struct source_link *link, const char *format, ...)
{
    char *command;
    va_list args;
    va_start(args, format);
    int len = redisvFormatCommand(&command, format, args);
    va_end(args);
    link_queue(link, command, len);
}

void source_link_send_words(struct source_link *link, const char **words, const size_t *lens, size_t n)
{
    char *command;
    int len = redisFormatCommandArgv(&command, (int)n, words, lens);
    link_queue(link, command, len);
}

redisReply *source_link_receive(struct source_link *link)
{
    for (size_t fed = 0; fed <= SOURCE_REPLY_BYTES_MAX;) {
        void *reply = NULL;
        if (redisReaderGetReply(link->reader, &reply) != REDIS_OK) {
            source_link_fail(link, WBCACHE_INVALID, "this is no Redis: %s", link->reader->errstr);
            return NULL;
        }
        if (reply != NULL) {
            link->has_answered = true;
            return reply;
        }
        if (!link_exchange(link, &fed)) {
            return NULL;
        }
    }
    link->overrun = true;
    source_link_fail(link, WBCACHE_TOO_BIG, "a reply has more than %d MiB", SOURCE_REPLY_BYTES_MAX >> 20);
    return NULL;
}

redisReply *source_link_expect(struct source_link *link, int type, const char *command)
{
    redisReply *reply = source_link_receive(link);
    if (reply != NULL && reply->type != type) {
        source_link_reject(link, reply, command);
        freeReplyObject(reply);
        return NULL;
    }
    return reply;
}

/* ---- Opening and closing ---- */

static bool link_log_in(struct source_link *link)
{
    const struct source_url *url = &link->access->url;
    if (url->user[0] != '\0') {
        source_link_send(link, "AUTH %s %s", url->user, url->password);
    } else if (url->password[0] != '\0') {
        source_link_send(link, "AUTH %s", url->password);
    } else {
        return true;
    }
    redisReply *reply = source_link_receive(link);
    bool accepted = reply != NULL && reply->type == REDIS_REPLY_STATUS;
    if (reply != NULL && !accepted) {
        /* A server without AUTH repeats the arguments in its error. */
        const char *why = source_reply_is(reply, "ERR unknown") ? "it has no AUTH" : reply->str;
        source_link_fail(
            link, WBCACHE_WRONG_PASSWORD, "it refuses the login: %.400s", why != NULL ? why : "");
    }
    freeReplyObject(reply);
    return accepted;
}

bool source_link_open(struct source_link *link)
{
    const struct source_access *a = link->access;
    CHECK(!source_link_is_open(link));
    if (!link_connect(link)) {
        return false;
    }
    link->reader = redisReaderCreate();
    CHECK(link->reader != NULL);
    if (a->tls != NULL) {
        const char *name = a->server_name != NULL ? a->server_name : link->address.host;
        link->tls = tls_stream_connect(a->tls, name, &link->wire);
        if (link->tls == NULL) {
            return source_link_fail(link, WBCACHE_INVALID, "the server name for TLS has 1 to 255 bytes");
        }
    }
    return link_log_in(link);
}

void source_link_close(struct source_link *link)
{
    if (source_link_is_open(link)) {
        redisReaderFree(link->reader);
        close(link->fd);
    }
    tls_stream_destroy(link->tls);
    buf_deinit(&link->out);
    buf_deinit(&link->wire);
    *link = (struct source_link){.access = link->access, .address = link->address};
}
