#include "node/process/listen.h"

#include <errno.h>
#include <netdb.h>
#include <string.h>
#include <unistd.h>

#include "node/config/config_values.h"
#include "proto/address.h"
#include "proto/base/check.h"

int listen_probe_address(const struct sockaddr *address, socklen_t len)
{
    int fd = socket(address->sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int error = fd < 0 || bind(fd, address, len) != 0 ? errno : 0;
    if (fd >= 0) {
        close(fd);
    }
    return error;
}

/* Return why no socket can be bound to @host, or NULL. */
static const char *bind_error(const char *host)
{
    struct addrinfo *found;
    int rc = getaddrinfo(host, "0", &(struct addrinfo){.ai_socktype = SOCK_STREAM}, &found);
    if (rc != 0) {
        return gai_strerror(rc);
    }
    int error = EADDRNOTAVAIL;
    for (const struct addrinfo *a = found; a != NULL && error != 0; a = a->ai_next) {
        error = listen_probe_address(a->ai_addr, a->ai_addrlen);
    }
    freeaddrinfo(found);
    return error == 0 ? NULL : strerror(error);
}

bool listen_check(const struct config *config, enum config_port port, char *errmsg, size_t len)
{
    const char *text = config_listen_address(config, port);
    if (text == NULL || (config->listen[port] == NULL && config_host_kind(text) == HOST_NAME)) {
        return true;
    }
    struct address address;
    CHECK(address_parse(bytes_from_text(text), &address) == STATUS_OK);
    const char *error = bind_error(address.host);
    if (error != NULL) {
        snprintf(errmsg, len,
            "this machine cannot listen on %s (%s): set %s_listen to an address that it has", text, error,
            config_port_name(port));
    }
    return error == NULL;
}

static bool all_announce_loopback(const struct config *config, enum config_port port)
{
    for (unsigned i = 0; i < config->n_nodes; i++) {
        if (config_host_kind(config_announced(&config->nodes[i], port)) != HOST_LOOPBACK) {
            return false;
        }
    }
    return true;
}

static bool bound_address(int fd, char bound[ADDRESS_TEXT_BYTES])
{
    struct sockaddr_storage raw = {0};
    socklen_t len = sizeof raw;
    struct address address;
    if (getsockname(fd, (struct sockaddr *)&raw, &len) != 0 ||
        getnameinfo((struct sockaddr *)&raw, len, address.host, sizeof address.host, address.port,
            sizeof address.port, NI_NUMERICHOST | NI_NUMERICSERV) != 0) {
        return false;
    }
    snprintf(bound, ADDRESS_TEXT_BYTES, raw.ss_family == AF_INET6 ? "[%s]:%s" : "%s:%s", address.host,
        address.port);
    return true;
}

bool listen_is_loopback(int fd)
{
    char bound[ADDRESS_TEXT_BYTES];
    return bound_address(fd, bound) && config_host_kind(bound) == HOST_LOOPBACK;
}

bool listen_address_is_lost(int fd, char bound[ADDRESS_TEXT_BYTES])
{
    union {
        struct sockaddr any;
        struct sockaddr_in v4;
        struct sockaddr_in6 v6;
    } address = {0};
    socklen_t len = sizeof address;
    if (getsockname(fd, &address.any, &len) != 0) {
        return false;
    }
    *(address.any.sa_family == AF_INET6 ? &address.v6.sin6_port : &address.v4.sin_port) = 0;
    return listen_probe_address(&address.any, len) == EADDRNOTAVAIL && bound_address(fd, bound);
}

void listen_log(const struct config *config, enum config_port port, int fd, const struct logger *logger)
{
    char bound[ADDRESS_TEXT_BYTES];
    if (!bound_address(fd, bound)) {
        return;
    }
    const char *name = config_port_name(port);
    const char *announced = config_announced(config_self(config), port);
    if (announced == NULL) {
        log_info(logger, "listening", "port=%s bound=%s", name, bound);
        return;
    }
    log_info(logger, "listening", "port=%s bound=%s announced=%s", name, bound, announced);
    if (config_host_kind(bound) == HOST_LOOPBACK && !all_announce_loopback(config, port)) {
        log_warn(logger, "loopback-only",
            "port=%s bound=%s announced=%s detail=\"no other machine can reach this address (is it from "
            "/etc/hosts?): set %s_listen, for example to 0.0.0.0:%s\"",
            name, bound, announced, name, strrchr(bound, ':') + 1);
    }
}
