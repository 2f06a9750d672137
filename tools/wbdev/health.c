#include "tools/wbdev/health.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>

static struct sockaddr_un health_address(const struct settings *settings)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    snprintf(address.sun_path + 1, sizeof address.sun_path - 1, "wbdev %s:%u", settings->host,
        settings->ports[PORT_PLAIN]);
    return address;
}

bool health_declare(const struct settings *settings)
{
    struct sockaddr_un address = health_address(settings);
    int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    return (fd >= 0 && bind(fd, (struct sockaddr *)&address, sizeof address) == 0) ||
           complain("cannot make the socket for --health: %s", strerror(errno));
}

bool health_check(const struct settings *settings)
{
    struct sockaddr_un address = health_address(settings);
    int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    return (fd >= 0 && connect(fd, (struct sockaddr *)&address, sizeof address) == 0) ||
           complain("no wbdev is ready at %s:%u. If one is starting, its output says what it waits for",
               settings->host, settings->ports[PORT_PLAIN]);
}
