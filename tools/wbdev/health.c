#include "tools/wbdev/health.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { ANSWER_PATIENCE_S = 4, CHECKS_MAX = 64 };

static struct sockaddr_un health_address(const struct settings *settings)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    snprintf(address.sun_path + 1, sizeof address.sun_path - 1, "wbdev %s:%u", settings->host,
        settings->ports[PORT_PLAIN]);
    return address;
}

bool health_listen(const struct settings *settings, int *listener)
{
    struct sockaddr_un address = health_address(settings);
    int fd = *listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    return (fd >= 0 && bind(fd, (struct sockaddr *)&address, sizeof address) == 0 &&
               listen(fd, CHECKS_MAX) == 0) ||
           complain("cannot make the socket for --health: %s", strerror(errno));
}

void health_answer(int listener, struct nodes *nodes)
{
    int checks[CHECKS_MAX], n = 0;
    while (n < CHECKS_MAX && (checks[n] = accept4(listener, NULL, NULL, SOCK_CLOEXEC)) >= 0) {
        n++;
    }
    bool healthy = n > 0 && nodes_have_leader(nodes);
    for (int i = 0; i < n; i++) {
        if (healthy) {
            send(checks[i], "y", 1, MSG_NOSIGNAL);
        }
        close(checks[i]);
    }
}

bool health_check(const struct settings *settings)
{
    struct sockaddr_un address = health_address(settings);
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const struct timeval patience = {.tv_sec = ANSWER_PATIENCE_S};
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience) != 0 ||
        setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience) != 0 ||
        connect(fd, (struct sockaddr *)&address, sizeof address) != 0) {
        return complain("no wbdev is ready at %s:%u. If one is starting, its output says what it waits for",
            settings->host, settings->ports[PORT_PLAIN]);
    }
    char answer;
    return recv(fd, &answer, 1, 0) == 1 ||
           complain("the wbdev at %s:%u is busy, or its nodes have no leader: see wbclient status",
               settings->host, settings->ports[PORT_PLAIN]);
}
