/* The Redis port: accepts connections, parses commands, sends replies in the order of the commands. A shell
 * on libuv, with the same limits as the client port (rpc_server.h). Threading: the loop's thread.
 *
 * The handler answers every command exactly once with resp_reply, in any order. */
#ifndef WB_RPC_RESP_SERVER_H
#define WB_RPC_RESP_SERVER_H

#include <uv.h>

#include "proto/base/arena.h"
#include "proto/base/buf.h"
#include "proto/base/log.h"
#include "proto/base/status.h"
#include "rpc/server/conn_gate.h"
#include "rpc/server/server_info.h"

enum { RESP_REPLY_BYTES_MAX = 512 * 1024 * 1024 };

struct port_tls;
struct resp_server;
struct resp_conn; /* one client's connection */

/* One command. It is valid until resp_reply, even if its connection closes before. */
struct resp_request {
    struct bytes *args; /* n of them, at least one; valid until resp_reply */
    uint32_t n;
    struct arena arena; /* free for the handler's own use until resp_reply */
    struct buf reply;   /* the handler writes the reply here; if it stays empty, nothing is sent */
    /* Set by the handler: close the connection after this reply, and drop the replies to later commands. */
    bool close_after;
    /* Set by the handler if the command changed nothing. If there is no room for the reply, the client then
     * gets "-OOM ..." instead of "-UNKNOWN ...". */
    bool read_only;
    /* Only for a request that the handler has made itself, from a relayed command. `on_reply` takes the place
     * of resp_reply. `not_run` says that the reply is void, and that the command may go to the leader. */
    void (*on_reply)(struct resp_request *request);
    bool not_run;
    uint64_t received_ms;   /* by CLOCK_BOOTTIME */
    uint64_t received_us;   /* the same time; equal for commands taken from the input together */
    struct resp_conn *conn; /* NULL once the connection is gone */
    void *client;           /* what on_open returned; NULL once the connection is gone */
    struct conn_gate *gate;
    struct resp_server *server;
};

/* Fields without a comment are explained at struct rpc_server_config. */
struct resp_server_config {
    const char *address;      /* HOST:PORT */
    unsigned connections_max; /* further clients read "-ERR max number of clients reached" */
    unsigned requests_max;
    size_t output_max;
    size_t client_bytes_max;
    size_t command_bytes_max; /* with its headers; a longer command is skipped, and answered "-ERR ..." */
    size_t short_memory_bytes;
    bool few_files;
    unsigned idle_timeout_ms;
    /* As in rpc_server_config. Also: a client that has closed its side while commands are pending is
     * disconnected after this long without progress. */
    unsigned frame_timeout_ms;
    struct port_tls *tls; /* borrowed; NULL: no TLS */
    const struct logger *logger;
    struct gate_keeper keeper;
    /* A connection was accepted. Returns the `client` of its requests. @peer and @local are HOST:PORT. */
    void *(*on_open)(void *data, struct resp_conn *conn, uint64_t id, const char *peer, const char *local);
    /* Called for each command, in order of arrival. May call resp_reply at once. */
    void (*on_request)(void *data, struct resp_request *request);
    /* The server refused a command, because it was longer than command_bytes_max or there was no memory for
     * it. on_request is not called for it. Called in order of arrival, so that a transaction with this
     * command can be discarded. May be NULL. */
    void (*on_refused)(void *data, void *client);
    /* Called after on_refused, and in place of on_error, for a command above command_bytes_max. @request has
     * the arguments of RESP_TOO_BIG and the error as its reply, and must be answered. May be NULL. */
    void (*on_too_big)(void *data, struct resp_request *request);
    /* The server replies with an error of its own. @reply is borrowed until return. May be NULL. */
    void (*on_error)(void *data, struct bytes reply);
    /* The client has waited for a reply for half a second or more, and has then closed its side. on_close
     * follows. May be NULL. */
    void (*on_abandoned)(void *data, void *client);
    /* The connection is closed; resp_request.conn and .client of its requests are NULL already. Pending
     * requests must still be answered. */
    void (*on_close)(void *data, void *client);
    void *data;
};

enum status resp_server_start(uv_loop_t *loop, const struct resp_server_config *config,
    struct resp_server **out, char *errmsg, size_t errmsg_len);

/* Send the reply of @request, and free @request. The replies of one turn of the loop are sent in one write.
 * Never calls on_request.
 *
 * A reply is replaced by an error ("OOM ..." if the request is read_only, else "UNKNOWN ...") in two cases:
 * it exceeds RESP_REPLY_BYTES_MAX; or it has more than 4 KiB while client_bytes_max is exceeded and this
 * connection would hold more than its share. */
void resp_reply(struct resp_request *request);

/* Has the client of @request read enough for more replies: are at most output_max bytes unsent? Replies that
 * wait for earlier ones count, unless they wait for @request. True if the connection is gone. */
bool resp_request_has_room(const struct resp_request *request);

/* What CLIENT LIST shows of a connection. */
struct resp_conn_info {
    uint64_t id;
    void *client;
    int fd;
    uint64_t opened_ms, active_ms; /* CLOCK_BOOTTIME at the accept, and at the last command */
    /* Input not parsed or answered yet; free space in the input buffer. */
    size_t input_bytes, input_free_bytes;
    size_t output_bytes; /* not sent yet */
    size_t output_buffer_bytes;
    size_t memory_bytes;
};
void resp_conn_info(const struct resp_conn *conn, struct resp_conn_info *out);
/* Call @visit for each connection, the oldest first, except those that only wait for the client to close.
 * @visit may call resp_conn_close. */
void resp_server_each(const struct resp_server *server,
    void (*visit)(void *data, const struct resp_conn_info *info), void *data);

/* Send @frames, which answer no command, at once. Closes a connection that does not read. on_close is never
 * called from here. */
void resp_conn_push(struct resp_conn *conn, struct bytes frames);

/* Read no further command of @conn, and close it: at once, or @after_replies to its pending commands.
 * on_close is never called from here. */
void resp_conn_close(struct resp_conn *conn, bool after_replies);

/* As rpc_server_recheck_logins. */
void resp_server_recheck_logins(struct resp_server *server);

/* Replies are written at the end of the loop's turn. Write them now instead, if they are all for one
 * connection, and it waits for no others. */
void resp_server_write_early(struct resp_server *server);

struct server_info resp_server_info(const struct resp_server *server);

/* Stop listening and accepting commands. Each connection is closed when its pending replies are sent, at
 * the latest after @grace_ms (0: at once). @cb is called once, when every handle is closed; the server is
 * freed after it returns. Pending commands must still be answered before that. */
void resp_server_close(struct resp_server *server, unsigned grace_ms, void (*cb)(void *data), void *data);

#endif
