#include "node/process/service_manager.h"

#include <errno.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

/* sd_notify(3) only sends one datagram. Sending it here avoids a dependency on libsystemd. */
void service_manager_ready(const struct logger *logger)
{
    static const char message[] = "READY=1";
    const char *path = getenv("NOTIFY_SOCKET");
    if (path == NULL) {
        return;
    }
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    size_t len = strnlen(path, sizeof address.sun_path);
    memcpy(address.sun_path, path, len);
    if (path[0] == '@') { /* an abstract address */
        address.sun_path[0] = '\0';
    }
    socklen_t size = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + len);
    int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0 || sendto(fd, message, strlen(message), 0, (struct sockaddr *)&address, size) < 0) {
        log_warn(logger, "notify-failed", "socket=%s error=\"%s\"", path, strerror(errno));
    }
    if (fd >= 0) {
        close(fd);
    }
}
