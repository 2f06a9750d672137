/* The parser of HOST:PORT, [IPV6]:PORT, and lists of such addresses. Pure: proto/resolve looks names up. */
#ifndef WB_PROTO_ADDRESS_H
#define WB_PROTO_ADDRESS_H

#include "proto/base/bytes.h"
#include "proto/base/status.h"

enum { ADDRESS_HOST_BYTES = 256, ADDRESS_PORT_BYTES = 6, ADDRESS_TEXT_BYTES = 272 };

struct address {
    char host[ADDRESS_HOST_BYTES]; /* a name or an IP address, without brackets; "" for ":7101" */
    char port[ADDRESS_PORT_BYTES]; /* the digits as they were written, for getaddrinfo */
    uint16_t port_number;
};

/* Cut @text at its last colon, and remove the brackets around the host, if any. Checks nothing else; @host
 * and @port borrow from @text. Returns false if there is no colon. */
bool address_split(struct bytes text, struct bytes *host, struct bytes *port);

/* Split and check @text. Returns INVALID, and leaves *@out unchanged, for: no port, a port that is not a
 * number from 0 to 65535, an IPv6 address without brackets, empty or unclosed brackets, a blank or control
 * character, a host of ADDRESS_HOST_BYTES or more.
 *
 * Do not make this function stricter: node_address_is_valid() calls it while log entries apply, and every
 * release must accept the same addresses there. */
enum status address_parse(struct bytes text, struct address *out);

/* Remove the next item from the front of the comma-separated @list, and strip the blanks around the item.
 * Returns false at the end of the list. An empty item is returned too, so that address_parse can refuse
 * it. */
bool address_list_next(struct bytes *list, struct bytes *item);

#endif
