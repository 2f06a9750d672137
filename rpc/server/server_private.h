/* What the files of the three ports share.
 *
 * A port is a codec on top of machinery that knows no protocol. The codec cuts the input into messages, and
 * writes the last words: what a client is told when its connection ends.
 *
 *   machinery     server_loop.c     the end of a loop turn, the periodic sweep of timeouts, closing
 *                 server_listen.c   accepting connections
 *                 server_conn.c     a connection's states, its input, and its time to log in
 *                 server_output.c   writing answers
 *                 server_budget.c   the memory of all connections together
 *                 server_tls.c      TLS, between the socket and the buffers
 *   client port   rpc_server.c
 *   Redis port    resp_server.c
 *   HTTP port     http_server.c */
#ifndef WB_RPC_SERVER_PRIVATE_H
#define WB_RPC_SERVER_PRIVATE_H

#include <uv.h>

#include "proto/base/arena.h"
#include "proto/base/buf.h"
#include "proto/base/list.h"
#include "proto/base/log.h"
#include "proto/tls/tls_stream.h"
#include "rpc/codec/conn_input.h"
#include "rpc/server/conn_gate.h"
#include "rpc/server/port_tls.h"
#include "rpc/server/server_info.h"

enum {
    SERVER_LINGER_MS = 1000, /* time that a refused client has to read why */
    SERVER_STALL_MS = 1000,  /* without progress for this long, a connection may be closed to free memory */
    SERVER_SWEEP_MS = 250,   /* between two checks of all connections */
    SERVER_FREE_REQUESTS = 1024, /* requests kept for reuse */
    SERVER_ARENA_KEEP_BYTES = 16 * 1024,
    SERVER_OUTPUT_KEEP_BYTES = 64 * 1024,
    SERVER_REQUEST_BYTES_MAX = 8 * 1024 * 1024, /* of unanswered requests' frames, per connection */
    SERVER_SHORT_ANSWER_BYTES = 4096, /* answers up to this size are queued whatever the memory limits */
    SERVER_ACCEPTS_PER_TURN_MAX = 16, /* further clients wait, so that connected ones are served */
    SERVER_REFUSALS_LOGGED = 8, /* most refusals logged per SERVER_SWEEP_MS; the rest are only counted */
    SERVER_CLOSES_PER_SWEEP_MAX = 20, /* each close stalls the loop for some 50 us */
    SERVER_SWEEP_AGAIN_MS = 25,       /* until the next sweep, if a sweep has closed that many */
    /* Running out of file descriptors is logged again only after this long without such a failure. */
    SERVER_NO_FILES_MS = 10 * 1000,
    SERVER_SHARE_MIN_BYTES = 32 * 1024, /* the least share of client_bytes_max that a connection gets */
    SERVER_DISCARD_BYTES = 16 * 1024,
    /* The input that one turn of the loop handles is limited, so that the node's other work is not delayed.
     * Each byte counts, and each request counts as SERVER_TURN_REQUEST_BYTES more. Once SERVER_TURN_BYTES are
     * used up, each connection still gets SERVER_TURN_SHARE_BYTES; the rest of its input waits for later
     * turns. */
    SERVER_TURN_BYTES = 1024 * 1024,
    SERVER_TURN_REQUEST_BYTES = 256,
    SERVER_TURN_SHARE_BYTES = 4 * 1024,
    SERVER_RECORDS_BYTES = 32 * 1024,   /* TLS records read at a time */
    SERVER_HANDSHAKE_MS = 10 * 1000,    /* time for a handshake if there is no frame_timeout_ms */
    SERVER_HANDSHAKE_TURN_US = 1000,    /* time for handshakes in one turn of the loop */
    SERVER_HANDSHAKES_OVER_BUDGET = 16, /* most open handshakes while client_bytes_max is exceeded */
};

struct server;
struct server_conn;
struct server_request;

/* What a protocol adds. A port's connection struct begins with a struct server_conn, its server struct with a
 * struct server; its request struct contains a struct server_request. A function below may close its
 * connection only if its comment says so. */
struct server_codec {
    const char *log_prefix; /* of log events: "", "redis-" or "http-" */
    bool in_order;          /* answers leave in the order of their requests */
    bool abandons_requests; /* close the connection of a client that has gone, even with requests pending */
    bool reads_ahead;       /* see server_backlog.c */
    size_t conn_bytes;      /* size of the port's connection struct */

    /* ---- A connection opens or closes. After the close, its requests may still be pending ---- */
    void (*conn_opened)(struct server_conn *conn);
    void (*conn_closed)(struct server_conn *conn);
    /* Both or neither; see server_conn_is_given_up. For how long the oldest pending request has waited; and
     * the notice that the connection is about to be closed for that reason. */
    uint64_t (*waited_ms)(const struct server_conn *conn);
    void (*conn_given_up)(struct server_conn *conn);

    /* ---- Input: server_conn.in ---- */
    /* Handle the next message, if it is complete, and return true. Return false when it is incomplete, or
     * after server_conn_refuse when the input is not the protocol. May end or close the connection. */
    bool (*handle_message)(struct server_conn *conn, uint64_t boot_ms);
    /* Has at least a part of the next message arrived (begun), or all of it (complete)? */
    bool (*message_begun)(const struct server_conn *conn);
    bool (*message_complete)(struct server_conn *conn);

    /* ---- Output ---- */
    /* Append the last words before the connection ends, if the protocol has any for @status. @words is
     * borrowed until return. */
    void (*write_last_words)(struct server_conn *conn, enum status status, const char *words);
    /* Append the refusal for a connection above connections_max. */
    void (*write_refusal)(struct buf *out);

    /* ---- Requests, which are kept in a free list ---- */
    struct server_request *(*request_create)(void);
    /* Drop the content, and free memory that is too big to be kept. */
    void (*request_reset)(struct server_request *request);
    void (*request_destroy)(struct server_request *request);
    /* The memory that @request holds now, including its struct. */
    size_t (*request_bytes)(const struct server_request *request);
    /* Call the port's handler. */
    void (*request_handle)(struct server_request *request);
};

/* struct rpc_server_config (rpc_server.h) explains these limits. */
struct server_limits {
    unsigned connections_max;
    unsigned requests_max;
    size_t output_max;
    size_t client_bytes_max;
    unsigned idle_timeout_ms;
    unsigned frame_timeout_ms;
    size_t message_bytes_max; /* of one message of the input */
    size_t short_memory_bytes;
    bool few_files;
    struct port_tls *tls;
};

struct server {
    const struct server_codec *codec;
    uv_loop_t *loop;
    struct server_limits limits;
    const struct logger *logger;
    struct gate_keeper keeper;
    int listen_fd;
    /* Watches listen_fd. libuv's own listener would accept every waiting client at once, and spin when file
     * descriptors run out. */
    uv_poll_t listener;
    /* Answers collect during a turn and are written in the next uv_prepare. The idle handle runs while some
     * are waiting, so that the loop does not sleep on an answer given after our prepare callback. */
    uv_prepare_t output_prepare;
    uv_idle_t awake;
    uv_timer_t sweeper;
    uv_timer_t grace;
    struct list conns;     /* server_conn.link, until the handle is closed */
    struct list scheduled; /* server_conn.scheduled_link: something to do at the end of this turn */
    struct list waiting;   /* server_conn.waiting_link: not read until the others hold less memory */
    /* Queues of server_conn.handshake_link: connections with input for the first step of their TLS handshake
     * (`hellos`), and for a later step (`handshakes`). */
    struct list hellos, handshakes;
    unsigned handshakes_open; /* handshakes that have begun and are not complete */
    struct port_tls no_tls;   /* limits.tls points here if the port has no TLS */
    struct list free_requests;
    unsigned n_free_requests;
    unsigned n_conns;
    unsigned port;
    unsigned handles_open; /* not counting the handles of connections */
    uint64_t next_conn_id;
    uint64_t requests_total;
    uint64_t input_bytes_total, output_bytes_total; /* of accepted requests; of answers */
    uint64_t refused_total;                         /* connections */
    uint64_t received_us; /* CLOCK_BOOTTIME when the handling of the current input began */
    uint64_t requests_live;
    size_t held;            /* the sum of server_conn.held */
    size_t tls_apart_bytes; /* the sum of server_conn.tls_apart_bytes */
    uint64_t turn;          /* the number of this turn of the loop, from 1 */
    size_t turn_bytes;      /* input handled in this turn */
    /* The connection that may finish its message although client_bytes_max is exceeded, or NULL. */
    struct server_conn *finisher;
    bool finisher_reads;  /* its message is not handled yet */
    uint64_t finished_ms; /* when the message of a finisher was last handled */
    /* The request whose handler is running; NULL once it is answered. */
    struct server_request *in_handler;
    /* These flags keep the log short: one line when a condition begins, and one when it ends. */
    bool out_of_files;
    bool out_of_files_logged; /* the beginning is logged, the end not yet */
    uint64_t out_of_files_ms; /* when files ran out last; 0: never */
    uint64_t full_until_ms;   /* for server_info.full */
    bool full_of_tls;         /* the cause of the last refusal */
    bool at_capacity;
    uint64_t refused; /* connections refused since at_capacity was set */
    bool over_budget;
    unsigned ends_swept;      /* connections ended in this sweep */
    unsigned refusals_logged; /* since refusals_since_ms */
    unsigned refusals_silent;
    uint64_t refusals_since_ms;
    bool closing;
    bool dismantled; /* the last handles are being closed */
    void (*close_cb)(void *data);
    void *close_data;
    char discard[SERVER_DISCARD_BYTES]; /* receives what lingering connections send */
    char records[SERVER_RECORDS_BYTES]; /* receives TLS records, which are decrypted at once */
};

/* The states of a connection. Only server_conn_move() changes them.
 *
 *   SERVING --+--> ENDING --+--> LINGERING ----> CLOSING --> (freed when its last request is answered)
 *     |       |      |      |      ^   |            ^
 *     |       |      |      +------+   +------------+
 *     +-------+------+------------------------------+
 *
 *   SERVING     reads requests (unless a limit is reached) and answers them.
 *   ENDING      reads no more; pending answers are written first. Begins after the peer's end of file, after
 *               a malformed or unfinished message, when the connection was idle, or when the server closes.
 *               Except after an end of file, last words follow the answers if the protocol has any: the
 *               reason, or the goodbye, which says that no request without an answer was executed.
 *   LINGERING   has shut down its writing side, and discards input. Closing with unread input would make the
 *               kernel reset the connection before the peer has read the last words. This state is skipped
 *               after the peer's end of file.
 *   CLOSING     uv_close was called. */
enum conn_state { CONN_SERVING, CONN_ENDING, CONN_LINGERING, CONN_CLOSING };

/* UNKNOWN until the first byte arrives. Then either PLAIN, or HANDSHAKE followed by TLS. During the
 * handshake, `in` holds TLS records. */
enum conn_transport { TRANSPORT_UNKNOWN, TRANSPORT_PLAIN, TRANSPORT_HANDSHAKE, TRANSPORT_TLS };

struct server_conn {
    uv_tcp_t tcp;
    uv_write_t write;
    uv_shutdown_t shutdown;
    struct server *server;
    struct list link;
    struct list scheduled_link;
    struct list waiting_link;
    uint64_t id;
    enum conn_state state;
    bool reading;
    bool peer_ended;    /* end of file was received */
    bool omits_answers; /* a request has ended without an answer, so the client may not wait for any */
    bool writing;       /* `leaving` belongs to a uv_write */
    bool closed;        /* the handle is closed; only pending requests keep the struct */
    /* ENDING: the message to write after all pending answers; NULL once written. The text must stay valid as
     * long as the connection. */
    const char *last_words;
    enum status last_status;
    struct conn_gate gate;
    /* Start of the login timeout: the accept, or the last sweep that found the client authenticated. */
    uint64_t admitted_ms;
    struct conn_input in;
    struct server_backlog {
        struct buf bytes;
        size_t taken;
        bool filling; /* from the socket; only while the connection is not `reading` */
    } backlog;
    struct buf out;     /* answers of this turn */
    struct buf leaving; /* output that libuv is still writing */
    enum conn_transport transport;
    struct list handshake_link;
    struct tls_stream *tls; /* from the first step of the handshake on */
    size_t tls_bytes;       /* the memory that `tls` holds */
    size_t tls_apart_bytes; /* of them, those that have a budget of their own: see server_budget.c */
    struct buf wire;        /* TLS records to send: `out` is encrypted into this buffer */
    size_t requests_pending;
    size_t frame_bytes;   /* input that the pending requests came from */
    size_t request_bytes; /* memory of the pending requests */
    size_t codec_bytes;   /* memory that the codec holds for the connection, beyond its struct */
    size_t queued_bytes;  /* size of the answers that wait for earlier answers (codec.in_order) */
    size_t held;          /* what client_bytes_max counts: buffers, pending requests, codec_bytes */
    /* Times of the loop's clock. */
    uint64_t last_frame_ms;  /* the last complete message, or progress in writing */
    uint64_t received_ms;    /* the last received bytes */
    uint64_t frame_begun_ms; /* start of an unfinished message, or 0: see server_conn_watch_frame */
    uint64_t sent_ms;        /* when output last made progress or was empty */
    uint64_t linger_until_ms;
    uint64_t wait_begun_ms; /* when the connection entered server.waiting */
    uint64_t answer_bytes;  /* all bytes ever queued for sending, including the overhead of TLS */
    uint64_t sent_at_sweep; /* how many of answer_bytes had been sent at the last sweep */
    uint64_t turn;          /* the turn that turn_bytes belongs to */
    size_t turn_bytes;      /* this connection's part of server.turn_bytes */
    bool yielded;           /* has used its share of the turn, and is scheduled to continue in the next */
    bool refusing;          /* set while messages that have waited too long for memory are refused */
};

struct server_request {
    struct list link; /* in server.free_requests */
    struct server *server;
    struct server_conn *conn;
    size_t frame_bytes;
    size_t memory_bytes; /* its part of server_conn.request_bytes */
};

/* ---- server_loop.c ---- */

struct server_info server_get_info(const struct server *server);
/* Listen on @address. @server must be zeroed heap memory. It is freed here on failure, and otherwise at the
 * end of server_close. */
enum status server_start(struct server *server, uv_loop_t *loop, const struct server_codec *codec,
    const struct server_limits *limits, const struct logger *logger, const char *address, char *errmsg,
    size_t errmsg_len);
/* See rpc_server_close. */
void server_close(struct server *server, unsigned grace_ms, void (*cb)(void *data), void *data);
/* Write a log line whose event has the port's prefix; see log_line. */
void server_log(const struct server *server, enum log_level level, const char *event, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Call server_conn_turn for @conn at the end of this turn. */
void server_conn_schedule(struct server_conn *conn);
/* If only one connection is scheduled, and it has all its answers, write them now. It stays scheduled. */
void server_write_early(struct server *server);
/* A request for @conn, from the free list if possible. */
struct server_request *server_request_new(struct server_conn *conn);
/* Return a request to the free list. */
void server_request_free(struct server_request *request);
/* Close the last handles if the server is closing and nothing else is left. */
void server_maybe_dismantle(struct server *server);

/* ---- server_listen.c ---- */

/* Open the listening socket. OK: server->listener is initialised and accepts, and server->port is set. */
enum status server_listen(struct server *server, const char *address, char *errmsg, size_t errmsg_len);
/* Count and log that a connection is refused because the port is full. */
void server_note_full(struct server *server);
/* Accept again if file descriptors had run out; log when connections are no longer refused. */
void server_listen_sweep(struct server *server);
void server_listen_close(struct server *server, uv_close_cb cb);

/* ---- server_conn.c ---- */

/* Serve the accepted socket @fd, which belongs to the connection from now on. */
void server_conn_open(struct server *server, int fd);
/* Have all connections together used up this turn of the loop? */
bool server_turn_is_full(const struct server *server);
/* Write the collected answers, resume reading if the limits allow it, and finish an ending connection once no
 * answer is pending. */
void server_conn_turn(struct server_conn *conn);
/* Check the timeouts; free memory that is not needed. */
void server_conn_sweep(struct server_conn *conn, uint64_t now_ms);
/* May this sweep end one more connection? The rest are left to the next sweep. */
bool server_may_end_another(struct server *server);
void server_conn_set_reading(struct server_conn *conn, bool reading);
bool server_conn_peer_has_ended(const struct server_conn *conn);
/* Accept no more requests; write the pending answers and a goodbye, then close. */
void server_conn_end_with_goodbye(struct server_conn *conn);
/* Like server_conn_end_with_goodbye, but the last words are @status and @words, and the refusal is logged.
 * @words must stay valid as long as the connection. Only for a connection that is SERVING. */
void server_conn_refuse(struct server_conn *conn, enum status status, const char *words);
/* Accept no more requests; write the pending answers, then close without last words. */
void server_conn_finish(struct server_conn *conn);
/* Close now, without writing pending answers. */
void server_conn_close(struct server_conn *conn);
/* Free @conn if it is closed and has no pending request. */
void server_conn_free_if_done(struct server_conn *conn);

/* May @conn hold @bytes more? Frees its empty buffers if that helps. */
bool server_conn_has_room(struct server_conn *conn, size_t bytes);
/* May a decoded request of @request_bytes go to the handler? If not, it must be refused as OVERLOADED. */
bool server_conn_may_start(struct server_conn *conn, size_t request_bytes);
/* Count @request, which came from @frame_bytes of input, as pending, and call its handler. */
void server_conn_start_request(struct server_conn *conn, struct server_request *request, size_t frame_bytes);
/* Measure the memory of the pending @request again, and count it against @conn. */
void server_conn_charge(struct server_conn *conn, struct server_request *request);
/* Free @request, which is answered. Its connection may be freed as well. */
void server_conn_release(struct server_request *request);

/* Write an address as HOST:PORT, without the IPv6 prefix of a mapped IPv4 address. Writes "?:0" if @rc, the
 * result of the call that got @name, is not 0. */
void server_address_text(const struct sockaddr_storage *name, int rc, char *out, size_t len);
/* See rpc_server_recheck_logins. */
void server_recheck_logins(struct server *server);

/* ---- server_output.c ---- */

/* Bytes of answers that are not sent yet. */
size_t server_conn_unsent(const struct server_conn *conn);
/* Call these before and after appending an answer to `out`; @bytes is its size. */
void server_output_begin(struct server_conn *conn);
void server_output_added(struct server_conn *conn, size_t bytes);
/* Is there room for an answer of @size bytes? Writes collected answers first if that can help, which closes
 * the connection when it turns out to be broken. */
bool server_output_has_room(struct server_conn *conn, size_t size);
/* Write collected answers; what the kernel does not accept at once is left to the loop, and later answers
 * collect meanwhile. Closes the connection when it is broken. */
void server_output_write(struct server_conn *conn);

/* ---- server_tls.c ---- */

/* @len bytes were read: into server.records if the transport is TLS, else into `in`. May end the
 * connection. */
void server_tls_received(struct server_conn *conn, size_t len);
/* At the end of a turn: continue queued handshakes for a limited time. */
void server_tls_turn(struct server *server);
/* Are there handshakes that could be continued now? */
bool server_tls_has_work(const struct server *server);
/* Append the records for `out` to `wire`. Closes the connection when it is broken. */
void server_tls_encrypt(struct server_conn *conn);
/* End @conn if its handshake is late, or if the policy no longer allows it. */
void server_tls_sweep(struct server_conn *conn, uint64_t now_ms);
void server_tls_deinit(struct server_conn *conn);

/* ---- server_budget.c ---- */

/* Update how much memory @conn holds. Call it after each change of its buffers or requests. */
void server_conn_recount(struct server_conn *conn);
/* May @conn hold @more bytes? False only when all connections together hold too much already, and @conn would
 * hold more than its share: client_bytes_max / connections_max, or SERVER_SHARE_MIN_BYTES if that is more.
 * With short_memory_bytes, the shares can be used up, too. */
bool server_conn_may_hold(const struct server_conn *conn, size_t more);
/* With short_memory_bytes: count @bytes of @conn's TLS state against the budget for TLS from now on. */
void server_budget_set_tls_apart(struct server_conn *conn, size_t bytes);
bool server_budget_tls_is_full(const struct server *server);
/* @conn has had a message handled. */
void server_budget_handled(struct server_conn *conn);
/* Queue @conn, which may not hold more memory, to be read again when other connections hold less. */
void server_conn_wait_for_room(struct server_conn *conn);
/* At the end of a turn: let waiting connections continue, as many as there is room for. */
void server_budget_turn(struct server *server);
/* If client_bytes_max is exceeded, close stalled connections, the largest first, until the limit is kept. */
void server_budget_sweep(struct server *server, uint64_t now_ms);

/* ---- server_backlog.c ---- */

/* Begin to fill the backlog if the client has read nothing for a while. */
void server_backlog_sweep(struct server_conn *conn, uint64_t now_ms);
void server_backlog_stop(struct server_conn *conn);
void server_backlog_drop(struct server_conn *conn);
/* Move the oldest bytes to @to, and return their number. */
size_t server_backlog_take(struct server_conn *conn, uv_buf_t to);

#endif
