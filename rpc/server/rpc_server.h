/* The client port: accepts connections, decodes requests, sends answers. A shell on libuv. Threading: the
 * loop's thread. */
#ifndef WB_RPC_SERVER_H
#define WB_RPC_SERVER_H

#include <uv.h>

#include "proto/base/arena.h"
#include "proto/base/log.h"
#include "proto/base/status.h"
#include "proto/client.pb-c.h"
#include "rpc/server/conn_gate.h"
#include "rpc/server/server_info.h"

struct port_tls;
struct rpc_server;

/* One decoded request. It is valid until rpc_reply(), even if its connection closes before. msg->op_case is
 * never 0 (not set): the server itself answers an unknown operation with INVALID. */
struct rpc_request {
    const Wbrpc__Request *msg; /* in arena */
    struct arena arena;        /* free for the handler's own use until rpc_reply */
    uint64_t conn_id;          /* unique for the server's life; never reused */
    uint64_t received_ms;      /* by CLOCK_BOOTTIME */
    uint64_t received_us;      /* the same time; equal for requests taken from the input together */
    const void *context;       /* for the handler to pass something to on_reply; NULL at first */
    struct conn_gate *gate;
};

struct rpc_server_config {
    /* HOST:PORT to listen on, borrowed until rpc_server_start returns. An empty host: every address. Port
     * 0: the kernel chooses one. */
    const char *address;
    /* Further connections get an answer with id 0 and OVERLOADED, and are closed. */
    unsigned connections_max;
    /* The most unanswered requests of one connection. At this number, the server stops reading the socket. */
    unsigned requests_max;
    /* The most unsent bytes of one connection; above that, the server stops reading the socket. Above four
     * times this limit, answers of more than 4 KiB are replaced by OVERLOADED, or by UNKNOWN for a write. */
    size_t output_max;
    /* The memory of all connections together, for unfinished input, unanswered requests and unsent answers;
     * 0: no limit. A connection's share is client_bytes_max / connections_max, but at least 32 KiB. While the
     * limit is exceeded:
     * - a connection that holds more than its share is not read, except for one at a time, which may finish
     *   its message;
     * - a request that would exceed the share is refused with OVERLOADED, and an answer that would is
     *   replaced as described at output_max;
     * - connections that have stalled for a second within a message or an answer are closed, the largest
     *   first.
     * The total can exceed the limit by one share for each connection, and by one message. */
    size_t client_bytes_max;
    size_t request_bytes_max; /* a longer request is skipped, and answered with TOO_BIG; 0: no such limit */
    /* The memory limit of the process, if it is too small for a share and a TLS state for each connection;
     * else 0. It bounds their sums (see server_budget.c), and keeps the kernel's buffers small. */
    size_t short_memory_bytes;
    bool few_files; /* connections_max is what the limit of open files allows */
    /* Close a connection that has no pending request and has sent no complete message for this long; 0:
     * never. The client gets a goodbye, unless it has stopped reading its answers. */
    unsigned idle_timeout_ms;
    /* A connection with a message unfinished for this long gets an answer with id 0 and TIMEOUT, and is
     * closed; 0: never. */
    unsigned frame_timeout_ms;
    struct port_tls *tls; /* borrowed; NULL: no TLS */
    const struct logger *logger;
    struct gate_keeper keeper;
    /* A connection is closed. Its pending requests must still be answered. May be NULL. */
    void (*on_close)(void *data, struct conn_gate *gate);
    /* Called for each request, in order of arrival. May call rpc_reply at once. */
    void (*on_request)(void *data, struct rpc_request *request);
    /* Called by rpc_reply before it frees @request. May be NULL. */
    void (*on_reply)(void *data, const struct rpc_request *request, enum status status);
    /* Called when any answer other than OK is sent, including the server's own refusals. May be NULL. */
    void (*on_error)(
        void *data, const Wbrpc__Request *request /* may be NULL */, const Wbrpc__Response *response);
    void *data;
};

/* Create the server and start to listen. The process must ignore SIGPIPE. *@out is set on success only; on
 * failure @errmsg says why, and what to do where that is known. */
enum status rpc_server_start(uv_loop_t *loop, const struct rpc_server_config *config, struct rpc_server **out,
    char *errmsg, size_t errmsg_len);

/* Send @response, whose id is set here, and free @request. Answers of one turn of the loop are sent in one
 * write. If the connection is gone, only frees. An answer above its frame limit becomes TOO_BIG, or
 * UNKNOWN if it is to a write. Never calls the handler. */
void rpc_reply(struct rpc_request *request, Wbrpc__Response *response);

/* Call this when the users have changed. Connections whose login is no longer valid get their pending answers
 * and are closed. */
void rpc_server_recheck_logins(struct rpc_server *server);

/* Replies are written at the end of the loop's turn. Write them now instead, if they are all for one
 * connection, and it waits for no others. */
void rpc_server_write_early(struct rpc_server *server);

struct server_info rpc_server_info(const struct rpc_server *server);

/* Stop listening and accepting requests. Each connection gets its pending answers and a goodbye
 * (docs/reference/protocol.md), and is closed when its client closes, at the latest after @grace_ms (0: all
 * are closed at once, without a goodbye). @cb is called once, when every handle is closed; the server is
 * freed after it returns. Pending requests must still be answered before that. */
void rpc_server_close(struct rpc_server *server, unsigned grace_ms, void (*cb)(void *data), void *data);

#endif
