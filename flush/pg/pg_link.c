#include "flush/pg/pg_link.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

enum { UNANSWERED_MIN = 2 }; /* one packet may be lost, or still be on its way */

unsigned pg_link_take_timeout(int fd)
{
    unsigned timeout_ms = 0, off = 0;
    socklen_t len = sizeof timeout_ms;
    if (getsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &timeout_ms, &len) != 0 ||
        setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &off, sizeof off) != 0) {
        return 0;
    }
    return timeout_ms;
}

/* tcpi_probes counts the probes of a closed window and of keepalive since the last acknowledgement. */
bool pg_link_is_dead(int fd, unsigned timeout_ms)
{
    struct tcp_info info = {0};
    socklen_t len = sizeof info;
    if (timeout_ms == 0 || getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &len) != 0) {
        return false;
    }
    return (info.tcpi_retransmits >= UNANSWERED_MIN || info.tcpi_probes >= UNANSWERED_MIN) &&
           info.tcpi_last_ack_recv >= timeout_ms && info.tcpi_last_data_recv >= timeout_ms;
}
