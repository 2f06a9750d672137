/* The connections of the HTTP port, on the machinery of server_private.h. A connection has one request at a
 * time. Threading: the loop's thread. */
#ifndef WB_RPC_HTTP_SERVER_H
#define WB_RPC_HTTP_SERVER_H

#include <uv.h>

#include "proto/base/log.h"
#include "proto/base/status.h"
#include "rpc/codec/http_message.h"
#include "rpc/server/port_tls.h"

/* Near this limit each new connection closes the oldest one, so that idle clients cannot lock a health check
 * out. */
enum { HTTP_CONNECTIONS_MAX = 128 };

struct http_server;

/* A request. It is valid until http_server_reply. */
struct http_request {
    struct http_head head; /* its bytes are valid only during on_request */
    const char *peer;      /* HOST:PORT */
    void *context;         /* for the handler's own use */
};

struct http_server_config {
    const char *address;  /* as in struct rpc_server_config */
    struct port_tls *tls; /* as in struct rpc_server_config */
    const struct logger *logger;
    /* May call http_server_reply at once. */
    void (*on_request)(void *data, struct http_request *request);
    /* The connection has closed before @request was answered. The request is freed after this call. */
    void (*on_abandoned)(void *data, struct http_request *request);
    void *data;
};

enum status http_server_start(uv_loop_t *loop, const struct http_server_config *config,
    struct http_server **out, char *errmsg, size_t errmsg_len);
/* Send @reply, which is borrowed until return, and free @request. */
void http_server_reply(struct http_request *request, const struct http_reply *reply);
int http_server_listener(const struct http_server *server); /* the socket, borrowed */
/* Close all connections at once. @cb is called when they are closed; afterwards the server is freed. */
void http_server_close(struct http_server *server, void (*cb)(void *data), void *data);

#endif
