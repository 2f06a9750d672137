#include "tools/wbclient/redis_probe.h"

#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "proto/address.h"
#include "proto/resolve/resolver.h"

enum { PROBE_RESOLVE_MS = 100 }; /* short, because the probe only improves an error message */

enum probe { PROBE_REFUSED, PROBE_SILENT, PROBE_REDIS, PROBE_OTHER };

static enum probe probe_socket(const struct addrinfo *a, struct bytes question, unsigned wait_ms)
{
    int fd = socket(a->ai_family, a->ai_socktype | SOCK_CLOEXEC, a->ai_protocol);
    if (fd < 0) {
        return PROBE_REFUSED;
    }
    struct timeval wait = {.tv_sec = wait_ms / 1000, .tv_usec = (long)(wait_ms % 1000) * 1000};
    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof wait); /* limits connect, too */
    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &wait, sizeof wait);
    enum probe result = PROBE_OTHER;
    char reply[128];
    if (connect(fd, a->ai_addr, a->ai_addrlen) != 0) {
        result = errno == ECONNREFUSED || errno == EADDRNOTAVAIL ? PROBE_REFUSED : PROBE_OTHER;
    } else if (send(fd, question.data, question.len, MSG_NOSIGNAL) <= 0 ||
               recv(fd, reply, sizeof reply, 0) <= 0) {
        result = PROBE_SILENT;
    } else if (reply[0] == '+' || reply[0] == '-') {
        result = PROBE_REDIS;
    }
    close(fd);
    return result;
}

static struct addrinfo *probe_resolve(const struct address *address)
{
    struct addrinfo *found, hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV};
    if (getaddrinfo(address->host, address->port, &hints, &found) == 0) {
        return found;
    }
    struct resolver *r = resolver_start(address->host, address->port, 0);
    found = NULL;
    if (r != NULL &&
        poll(&(struct pollfd){.fd = resolver_fd(r), .events = POLLIN}, 1, PROBE_RESOLVE_MS) > 0) {
        const char *error;
        found = resolver_take(r, &error);
    }
    resolver_destroy(r);
    return found;
}

static enum probe probe_address(struct bytes text, unsigned wait_ms)
{
    struct address address;
    if (address_parse(text, &address) != STATUS_OK) {
        return PROBE_OTHER;
    }
    struct addrinfo *found = probe_resolve(&address);
    if (found == NULL) {
        return PROBE_OTHER;
    }
    enum probe result = PROBE_REFUSED;
    for (const struct addrinfo *a = found; a != NULL && result == PROBE_REFUSED; a = a->ai_next) {
        /* First send a native request with only an id, which a client port answers and a Redis port does not.
         * Send PING only after silence, because a client port would log PING as a bad frame. */
        static const uint8_t empty_request[] = {0, 0, 0, 2, 8, 1};
        result = probe_socket(a, bytes_of(empty_request, sizeof empty_request), wait_ms);
        if (result == PROBE_SILENT) {
            result = probe_socket(a, bytes_from_text("PING\r\n"), wait_ms);
        }
    }
    freeaddrinfo(found);
    return result;
}

bool redis_probe(const char *cluster, unsigned wait_ms)
{
    struct bytes item, list = bytes_from_text(cluster);
    bool redis = false;
    while (address_list_next(&list, &item)) {
        enum probe result = probe_address(item, wait_ms);
        if (result == PROBE_OTHER || result == PROBE_SILENT) {
            return false;
        }
        if (result == PROBE_REDIS) {
            redis = true;
        }
    }
    return redis;
}
