/* The paths of the HTTP port, and who may ask for them (docs/operate/monitoring.md). Threading: the loop's
 * thread. */
#ifndef WB_NODE_HTTP_PORT_H
#define WB_NODE_HTTP_PORT_H

#include "node/access/access.h"
#include "node/http_port/overview.h"
#include "rpc/server/http_server.h"

enum { HTTP_PORT_ADDRESSES = 4 };

struct http_port_ops {
    bool (*ready)(void *data);
    /* If the result is false, the reason is appended to @why. The reason is shown without a login. */
    bool (*settled)(void *data, struct buf *why);
    bool (*caught_up)(void *data, struct buf *why);
    void (*write_metrics)(void *data, struct buf *out);
    void (*write_overview)(void *data, const struct overview_viewer *viewer, struct buf *out);
};

/* All pointers are borrowed. */
struct http_port {
    const struct http_port_ops *ops;
    void *data;
    struct access *access;
    const char *addresses[HTTP_PORT_ADDRESSES]; /* this node's own HOST:PORT, or NULL; see is_own_host */
};

/* The callbacks of struct http_server_config; @data is the struct http_port. */
void http_port_on_request(void *data, struct http_request *request);
void http_port_on_abandoned(void *data, struct http_request *request);

#endif
