/* The internals of libwbcache: a handle, its connections, its calls. Not installed.
 *
 *   wbcache.c             opening and closing a handle, error messages
 *   wbcache_settings.c    the settings of wbcache_open_with
 *   wbcache_op.c          operations on one key, blocking and pipelined
 *   wbcache_hash.c        operations with fields: on hashes, counters and events
 *   wbcache_many.c        mget, mset, mdel: calls split by group
 *   wbcache_wait.c        flush and wait
 *   wbcache_scan.c        scans
 *   wbcache_status.c      status
 *   wbcache_admin.c       for operators: key status, flush control, forget
 *   wbcache_quarantine.c  for operators: refused rows
 *   wbcache_verify.c      for operators: memory compared with PostgreSQL
 *   client_call.c         the states of a call: sending, retrying, ending
 *   client_conn.c         the states of a connection: connecting, input, output
 *   client_tls.c          TLS on a connection
 *   client_access.c       reading the user, the password and the TLS files
 *   client_login.c        the login on a connection
 *   client_session.c      sessions, and the sequence number of each write
 *   client_loop.c         the loop that drives them: poll(2), deadlines, looking for leaders */
#ifndef WB_RPC_CLIENT_H
#define WB_RPC_CLIENT_H

#include <netdb.h>
#include <poll.h>
#include <signal.h>

#include "proto/base/list.h"
#include "proto/limits.h"
#include "proto/resolve/resolver.h"
#include "proto/tls/tls_stream.h"
#include "rpc/client/client_access.h"
#include "rpc/client/cluster_map.h"
#include "rpc/codec/conn_input.h"
#include "rpc/codec/request_codec.h"
#include "rpc/client/wbcache.h"

enum {
    CLIENT_DEADLINE_MS = 5000,
    CLIENT_CONNECT_TIMEOUT_MS = 1000,
    CLIENT_PIPELINE_MAX = 1024,
    /* A connection that is silent for this long (a quarter of the deadline, if that is less) is suspect: it
     * gets no new calls. */
    CLIENT_SUSPECT_MS = 400,
    CLIENT_SUSPECT_MIN_MS = 50,
    /* If a new connection to a leader is not ready after this time, ask other nodes who leads. */
    CLIENT_HELLO_LATE_MS = 100,
    /* The kernel buffers at most this much unsent output. With a small buffer, progress in sending shows that
     * the node is alive. */
    CLIENT_UNSENT_BYTES = 16 * 1024,
    CLIENT_STALE_MS = 5, /* after this idle time, check whether the peer has closed before sending */
    CLIENT_RECONNECT_MIN_MS = 10,
    CLIENT_RECONNECT_MAX_MS = 200,
    CLIENT_GOODBYE_MS = 50, /* pause before reconnecting to a node that said goodbye with calls pending */
    /* While a leader is unknown, the pause between Topology requests is 50 to 100 % of this. */
    CLIENT_TOPOLOGY_MAX_MS = 30,
    CLIENT_TOPOLOGY_WAIT_MS = 100, /* how long to wait for a Topology answer before asking another node too */
    CLIENT_TOPOLOGY_DEADLINE_MS = 2000,
    /* How often a busy handle asks for the topology although it knows all leaders. */
    CLIENT_REFRESH_MS = 5000,
    CLIENT_REFRESH_WAIT_MS = 1000, /* the most that client_refresh_topology waits */
    CLIENT_RETRY_MIN_MS = 10,
    /* The longest pause between retries during an election. It delays the first write after a failover. */
    CLIENT_ELECTION_RETRY_MAX_MS = 50,
    CLIENT_RETRY_MAX_MS = 100,
    CLIENT_REDIRECTS_MAX = 3,      /* redirects that are followed without a pause */
    CLIENT_SEND_BYTES = 32 * 1024, /* pipelined calls are sent when this much has collected */
    /* The request id of a login. No call has this id: see call.generation, which begins at 1. */
    CLIENT_LOGIN_ID = 1,
    CLIENT_LOGIN_MS = 1200, /* extra time for a login, which a node delays after wrong passwords */
    CLIENT_MESSAGE_BYTES = LIMIT_REFUSAL_BYTES + 1,
};

struct client_conn;

/* The states of a call. Only call_move() in client_call.c changes them.
 *
 *             +-----------------------------------------------+
 *             |   certainly not done, a read, or a write      |
 *             |   in its session: retry                       |
 *             v                                               |
 *   ----> WAITING -----------------> ON_CONN -----------------+---> DONE
 *             |   leader known,       (in a connection's         answer, unknown, deadline
 *             |   its connection      output, or sent)
 *             |   ready, pause over
 *             +----------------------------------------------------> DONE
 *                 deadline; or the one node that it is for cannot be reached
 *
 * Invariant: a WAITING call is in wbcache.waiting; an ON_CONN call is in its connection's calls, and has an
 * id by which its answer finds it; a DONE call is in wbcache.done if it is pipelined, else in no list.
 * Until DONE it is in wbcache.by_deadline. */
enum call_state { CALL_IDLE, CALL_WAITING, CALL_ON_CONN, CALL_DONE };
enum call_kind {
    CALL_READ,
    CALL_WRITE,
    CALL_WAIT,
    CALL_SCAN,
    CALL_SESSION,
    CALL_TOPOLOGY,
    CALL_STATUS,
    CALL_ADMIN,     /* an operator's request that is harmless to execute twice */
    CALL_ADMIN_ONCE /* an operator's request that must not be repeated: UNKNOWN if its answer is lost */
};
enum call_owner {
    CALL_OF_BLOCKING, /* the blocking function that began it frees it when DONE */
    CALL_PIPELINED,   /* moves to wbcache.done */
    CALL_INTERNAL,    /* the library's own request; freed when DONE */
};

struct call {
    struct list link;          /* waiting, conn.calls, done, or free_calls */
    struct list deadline_link; /* by_deadline */
    enum call_state state;
    enum call_kind kind;
    enum call_owner owner;
    bool patient;  /* the request waits for a flush, so the node may hold it until the deadline */
    bool stale;    /* any node may answer */
    bool by_group; /* route by `group`, not by `slot` */
    uint16_t slot;
    uint32_t group;   /* when by_group */
    int node;         /* only this node may answer; CLUSTER_MAP_NO_NODE: the leader */
    size_t n_results; /* the number of results that an OK answer must have */
    struct buf body;  /* the packed operation */
    uint64_t deadline_ms;
    uint64_t topologies_before; /* the value of wbcache.topologies when the call began */
    uint64_t due_ms;            /* WAITING: do not send before this time */
    /* ON_CONN */
    struct client_conn *conn;
    uint32_t groups_known; /* as last sent */
    uint64_t end_offset;   /* where the request ends in the connection's output stream */
    /* The request id is generation << 24 | place. `place` is the index in wbcache.places. Each attempt gets a
     * new generation, so that a late answer to an earlier attempt is ignored. */
    uint32_t place;
    uint64_t generation;
    unsigned attempts;  /* retries after a pause so far, for the back-off */
    unsigned redirects; /* since the last pause */
    int refusal;        /* the result code that says why the call waits; reported at the deadline */
    bool port_full;     /* it is UNAVAILABLE because its node has refused the connection */
    bool seeks_leader;  /* WAITING: the pause ends as soon as another leader is known */
    int refused_by;     /* the node whose answer, or lost connection, set `refusal` */
    /* a write in a session */
    uint64_t session; /* 0: the write has no sequence number yet */
    /* The index of that session in wbcache.sessions. After a split it can be the origin of the call's group:
     * the offshoot has inherited the session. */
    uint32_t session_group;
    uint64_t sequence;
    uint64_t first_awaited;   /* the session's lowest pending sequence number, as last sent */
    bool perhaps_done;        /* an attempt may have been executed */
    bool renumbered;          /* the write has already moved from an expired session to a new one */
    struct list session_link; /* in client_session.calls, until DONE */
    /* A NOT_FLUSHED answer, or NULL. It becomes the result unless a retry gets OK or QUARANTINED. */
    Wbrpc__Response *replicated;
    /* DONE */
    int code;
    Wbrpc__Response *response; /* malloc'd; NULL unless a node answered */
    char message[CLIENT_MESSAGE_BYTES];
    enum wbcache_op_kind op; /* for an operation on one key */
    void *tag;               /* pipelined: the caller's */
    size_t first, n;         /* wbcache_many.c: the call's range of the sorted items */
    uint32_t groups_sorted;  /* and the number of groups when they were sorted */
};

/* The states of a connection.
 *
 *   DOWN --> CONNECTING --> HELLO --> READY
 *    ^            |           |         |
 *    +------------+-----------+---------+   lost, refused, or too late
 *
 * CONNECTING begins by resolving the node's host name, if it has one. If the look-up outlasts the attempt,
 * the next attempt waits for the same resolver instead of starting another thread.
 *
 * In HELLO the login, if any, and a Topology request are sent, and the first answer makes the connection
 * READY. Connecting alone proves nothing: the kernel accepts connections even for a stopped process, and a
 * write sent there would have an unknown outcome. Only a READY connection accepts calls, and only if it is
 * not suspect: silent for too long although answers are pending. */
enum conn_phase { CONN_DOWN, CONN_CONNECTING, CONN_HELLO, CONN_READY };

struct client_conn {
    enum conn_phase phase;
    int node; /* index in the map, and in wbcache.conns */
    int fd;
    struct resolver *resolver; /* not NULL while the host name is being looked up */
    struct addrinfo *addresses;
    struct addrinfo *trying; /* the element of `addresses` that is being connected to */
    uint64_t phase_since_ms;
    uint64_t retry_at_ms; /* DOWN: when the next attempt may begin */
    unsigned failures;    /* in a row */
    struct buf out;
    size_t out_sent;        /* bytes at the front of `out` that are sent */
    uint64_t stream_sent;   /* bytes passed to the kernel, or to TLS, since the connection was opened */
    uint64_t stream_queued; /* bytes appended to `out` since the connection was opened */
    struct tls_stream *tls; /* NULL without TLS */
    struct buf wire;        /* TLS records that the kernel has not accepted yet */
    char tls_refusal[CLIENT_MESSAGE_BYTES]; /* "", or why the last attempt failed, if TLS was the cause */
    struct conn_input in;
    struct list calls; /* in the order sent */
    bool blocked;      /* the kernel did not accept all output the last time */
    bool asking;       /* a Topology request is pending */
    bool suspect;
    bool port_full; /* the node has refused this connection, and is about to close it */
    bool goodbye;   /* the node said goodbye: requests without an answer were not executed */
    /* Since when an answer has been pending without any sign of life from the node; 0 if none is pending.
     * Signs of life are input, and progress of output that was blocked. */
    uint64_t silent_since_ms;
    uint64_t last_io_ms;
    char error[128]; /* why the connection was last lost */
};

/* This handle's session with one group. */
struct client_session {
    uint64_t id;          /* 0: none */
    uint64_t sequence;    /* the last one assigned */
    struct list calls;    /* the calls of this session that are not DONE, by sequence number */
    struct call *opening; /* the pending request to open the session, or NULL */
};

struct wbcache {
    struct wbcache_options options; /* with the defaults filled in */
    struct cluster_map map;
    struct client_conn conns[CLUSTER_MAP_NODES_MAX]; /* by map index; the first n_conns are initialised */
    unsigned n_conns;
    struct list waiting;     /* in the order in which they began to wait */
    struct list by_deadline; /* earliest first */
    struct list done;        /* pipelined calls whose replies are not received yet */
    struct list free_calls;
    struct call **places; /* by call.place; NULL: free */
    uint32_t n_places;
    uint32_t *free_places;
    uint32_t n_free_places;
    uint64_t generation;
    size_t blocking;    /* calls of blocking functions that are not DONE */
    size_t pipelined;   /* pipelined calls whose replies the application has not fetched */
    struct call *shown; /* owns the memory that the last result points into */
    struct client_session sessions[LIMIT_GROUPS];
    struct wbcache_key *scan_keys; /* returned by the last step of a scan */
    void *shown_rows;              /* the array that the last admin function returned: see client_show_rows */
    /* The number of groups that the application last got, from wbcache_group_count or by opening the handle.
     * A group that the application names includes what has split off since. */
    uint32_t groups_told;
    bool wants_topology;    /* see client_refresh_topology */
    bool leader_missed;     /* some call cannot be sent because its leader is not known */
    uint64_t ask_at_ms;     /* when to send the next Topology request */
    unsigned ask_turn;      /* index of the next node to ask */
    uint64_t refresh_at_ms; /* when a busy handle next asks for the topology anyway */
    uint64_t topologies;    /* how many Topology answers have been received */
    struct client_access access;
    unsigned stale_turn; /* the next node to answer a stale read */
    uint64_t random;
    volatile sig_atomic_t interrupted;
    struct buf login; /* the packed Auth request; empty: none is sent */
    int denied;       /* NO_AUTH or WRONG_PASSWORD, if that is why no topology is known yet */
    char errmsg[512];
};

/* ---- client_loop.c ---- */

uint64_t client_now_ms(void);
uint64_t client_random(struct wbcache *cache);
/* Run the loop once: send waiting calls, wait at most @wait_ms for events, handle them. */
void client_turn(struct wbcache *cache, uint64_t wait_ms);
/* Run the loop until no blocking call is left. */
void client_run_blocking(struct wbcache *cache);
/* How long a connection may be silent before it is suspect. */
uint64_t client_suspect_ms(const struct wbcache *cache);
/* Make a connection for each node of the map. */
void client_sync_conns(struct wbcache *cache);

/* ---- client_call.c ---- */

/* Create a call with an empty body; NULL: no memory. Free it with client_call_free when it is DONE, or was
 * not begun. */
struct call *client_call_new(struct wbcache *cache, enum call_kind kind, enum call_owner owner);
void client_call_free(struct wbcache *cache, struct call *call);
/* Begin @call, whose deadline_ms must be set. Returns OK, or NOMEM if the call was not begun. */
int client_call_begin(struct wbcache *cache, struct call *call, uint64_t now_ms);
/* Send the waiting calls that can be sent. Sets leader_missed. */
void client_calls_dispatch(struct wbcache *cache, uint64_t now_ms);
/* End the calls whose deadlines have passed. */
void client_calls_expire(struct wbcache *cache, uint64_t now_ms);
/* When the next pause or deadline of a call ends; UINT64_MAX: there is none. */
uint64_t client_calls_next_ms(const struct wbcache *cache, uint64_t now_ms);
/* End @call with @code; @message may be NULL. */
void client_call_finish(struct wbcache *cache, struct call *call, int code, const char *message);
/* Send a Topology request to @conn (HELLO or READY), unless one is pending. */
void client_ask_topology(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms);
/* @conn is being closed because of conn->error. Each call on it is ended, or waits to be retried. With
 * @failed, waiting calls that only this node could answer are ended too. */
void client_calls_lost(struct wbcache *cache, struct client_conn *conn, bool failed, uint64_t now_ms);
/* @conn is suspect: let the calls that may be retried wait for another node. */
void client_calls_recall(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms);
/* Handle a received frame: an answer, a goodbye, a demand for TLS, or something invalid. After all but an
 * answer the connection must be closed. */
enum client_frame { CLIENT_FRAME_ANSWER, CLIENT_FRAME_GOODBYE, CLIENT_FRAME_NEEDS_TLS, CLIENT_FRAME_INVALID };
enum client_frame client_call_answered(
    struct wbcache *cache, struct client_conn *conn, struct bytes payload, uint64_t now_ms);
/* Free every call, DONE or not. */
void client_calls_drop(struct wbcache *cache);
/* The group that @call goes to. */
uint32_t client_call_group(const struct wbcache *cache, const struct call *call);
/* The connection on which to send @call, in whatever state it is; NULL: the leader is not known. */
struct client_conn *client_call_route(struct wbcache *cache, const struct call *call);

/* ---- client_login.c ---- */

/* Read @settings into `access`, and pack `login`. Returns a result code, with the message set. */
int client_login_init(struct wbcache *cache, const struct wbcache_settings *settings);
void client_login_deinit(struct wbcache *cache);
/* Call this first for each response. Returns false if the node refuses our login; @conn is then closed. */
bool client_login_check(
    struct wbcache *cache, struct client_conn *conn, const Wbrpc__Response *response, uint64_t now_ms);

/* ---- client_session.c ---- */

void client_sessions_init(struct wbcache *cache);
/* Does the session allow @call to be sent now? Assigns a write its sequence number. If the group has no
 * session yet, this starts opening one. The write then waits, and so do later calls, to keep their order. */
bool client_session_ready(struct wbcache *cache, struct call *call, uint64_t now_ms);
/* Put the session and the sequence number of @call into @once, for the next attempt. Returns false if the
 * call has no sequence number. */
bool client_session_once(struct wbcache *cache, struct call *call, struct request_once *once);
/* The request to open a session has ended; @response may be NULL. */
void client_session_opened(
    struct wbcache *cache, struct call *opening, int code, const Wbrpc__Response *response);
/* @call's session has expired, and @call was not executed: let it get a new number. */
void client_session_expired(struct wbcache *cache, struct call *call);

/* ---- client_tls.c ---- */

/* If the handle uses TLS, put the ClientHello for @host into conn->wire. False: no memory. */
bool client_tls_begin(struct wbcache *cache, struct client_conn *conn, const char *host);
void client_tls_end(struct client_conn *conn);
/* Decrypt @records into conn->in. Closes the connection if TLS fails. */
void client_tls_received(
    struct wbcache *cache, struct client_conn *conn, struct bytes records, uint64_t now_ms);
/* Encrypt a first part of @text into conn->wire. Returns the length of that part, or 0 if TLS has failed. */
size_t client_tls_encrypt(struct client_conn *conn, struct bytes text);
/* Close the connection because of a TLS error that a retry would only repeat, such as a refused
 * certificate. */
void client_tls_refused(struct wbcache *cache, struct client_conn *conn, const char *why, uint64_t now_ms);
/* If connecting has failed for every known node, and for at least one because TLS was refused, return that
 * node's tls_refusal; else NULL. */
const char *client_tls_refusal_of_cluster(const struct wbcache *cache);

/* ---- client_conn.c ---- */

void client_conn_init(struct client_conn *conn, int node);
void client_conn_deinit(struct client_conn *conn);
/* Begin to connect if the connection is DOWN and its pause is over. */
void client_conn_start(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms);
/* Can calls be sent on @conn now? */
bool client_conn_usable(const struct client_conn *conn);
/* What to poll for; no events when DOWN. */
struct pollfd client_conn_events(const struct client_conn *conn);
void client_conn_on_events(struct wbcache *cache, struct client_conn *conn, short revents, uint64_t now_ms);
/* Append a request to the output. False: no memory. */
bool client_conn_queue(struct client_conn *conn, uint64_t id, uint32_t deadline_ms, uint32_t groups_known,
    const struct request_once *once, struct bytes body, uint64_t now_ms);
/* Pass as much output to the kernel as it accepts. */
void client_conn_flush(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms);
/* Before sending on a connection that was idle, check whether the node has closed it or said goodbye. A write
 * sent on a closed connection would have an unknown outcome. */
void client_conn_check_rested(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms);
/* Say why @conn is not usable. Returns the text @silence if there has been no error, only no answer yet. */
const char *client_conn_trouble(const struct client_conn *conn, const char *silence);
/* Check the timeouts for connecting, hello and silence. */
void client_conn_tick(struct wbcache *cache, struct client_conn *conn, uint64_t now_ms);
uint64_t client_conn_next_ms(const struct wbcache *cache, const struct client_conn *conn, uint64_t now_ms);
/* Close the connection. With @failed the node is at fault, and the next attempt waits for a back-off. */
void client_conn_lose(
    struct wbcache *cache, struct client_conn *conn, const char *why, bool failed, uint64_t now_ms);

/* ---- wbcache.c ---- */

/* Set the handle's message and return @code. */
int client_fail(struct wbcache *cache, int code, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
static inline int client_no_memory(struct wbcache *cache, const char *what)
{
    client_fail(cache, WBCACHE_NOMEM, "%s: out of memory", what);
    return WBCACHE_NOMEM;
}
/* Return @call's result code for the public function @what, and set the handle's message. */
int client_outcome(struct wbcache *cache, const char *what, const struct call *call);
/* Begin a public function: drop the last message and the last result. */
void client_enter(struct wbcache *cache);
/* Check a key or a value for the public function @what. */
int client_check_key(struct wbcache *cache, const char *what, const void *key, size_t key_len);
int client_check_value(struct wbcache *cache, const char *what, const void *value, size_t value_len);
/* Wait until the group count is known. Fails with UNAVAILABLE at @deadline_ms, or when TLS or the login is
 * refused. */
int client_need_topology(struct wbcache *cache, uint64_t deadline_ms);
/* Ask for the topology, and wait a short time for an answer. Ask again meanwhile if the cluster's groups can
 * split, and there are still fewer than @groups: a node learns of a split a moment after the leader. */
void client_refresh_topology(struct wbcache *cache, uint64_t groups);

/* ---- wbcache_hash.c ---- */

static inline bool client_op_is_row_write(enum wbcache_op_kind kind)
{
    return kind == WBCACHE_OP_ADD || kind == WBCACHE_OP_APPEND_ROW;
}
/* The row writes, and the operations on members, count as operations on hashes. */
static inline bool client_op_is_on_hash(enum wbcache_op_kind kind)
{
    return kind >= WBCACHE_OP_HGET && kind <= WBCACHE_OP_RPUSH;
}
/* Check that the @n @fields suit @op, which need not be an operation on a hash. */
int client_check_fields(struct wbcache *cache, const char *what, const struct wbcache_op *op,
    const struct wbcache_field *fields, size_t n);
/* Append the hash operation @op, which has been checked, to @body. Out of memory sets body->failed. */
void client_pack_hash_op(
    struct buf *body, const struct wbcache_op *op, const struct wbcache_field *fields, size_t n);

/* ---- wbcache_scan.c ---- */

/* Was @call refused because its cursor is from another node, or from before a restart of this node? The scan
 * of that group must then begin again. */
bool client_cursor_is_unknown(const struct call *call);

/* ---- wbcache_admin.c ---- */

/* Send a request to the leader of @group, and wait for the answer. OK: *@out is valid until the next
 * request or the next public call. @what is the name of the public function. */
int client_ask_group(struct wbcache *cache, const char *what, enum call_kind kind, uint32_t group,
    Wbrpc__Request__OpCase op, const ProtobufCMessage *message, const Wbrpc__Response **out);
/* The same, for a request with keys: send it to the leader of the group of @key. */
int client_ask_key(struct wbcache *cache, const char *what, enum call_kind kind, struct bytes key,
    Wbrpc__Request__OpCase op, const ProtobufCMessage *message, const Wbrpc__Response **out);
/* Report that a node answered OK without the requested data. */
int client_misfit(struct wbcache *cache, const char *what);
/* Check that @group exists. OK: the topology is known as well. */
int client_check_group(struct wbcache *cache, const char *what, unsigned group);
/* Allocate @n rows of @size, which are returned to the user and valid until the next public call. NULL: no
 * memory. */
void *client_show_rows(struct wbcache *cache, size_t n, size_t size);

/* Splits many keys into pieces, each for one request: keys of one group, at most keys_max. */
struct client_pieces {
    const struct wbcache_key *keys;
    size_t n;
    uint32_t *groups;     /* of each key; malloc'd */
    uint32_t group_count; /* when `groups` was computed */
    size_t next;          /* index in `keys` at which the search for keys of `group` goes on */
    size_t keys_max;      /* of a piece */
    ProtobufCBinaryData at[LIMIT_REQUEST_KEYS]; /* the keys of the current piece */
    size_t items[LIMIT_REQUEST_KEYS];           /* the indexes of its keys in `keys` */
    size_t n_at;
    uint32_t group; /* of the piece */
};
/* Check the keys and find their groups. OK: free *@out with client_pieces_free. */
int client_pieces_begin(struct wbcache *cache, const char *what, const struct wbcache_key *keys, size_t n,
    size_t keys_max, struct client_pieces **out);
/* Prepare the next piece. False: there is none. */
bool client_pieces_next(struct wbcache *cache, struct client_pieces *p);
/* Pass the result of the current piece. If a split has divided the piece, its keys are put into later pieces,
 * and OK is returned; else @code. */
int client_pieces_end(struct wbcache *cache, struct client_pieces *p, int code);
void client_pieces_free(struct client_pieces *p);
/* Convert flush settings to the public struct. If @from is NULL, no has_... flag is set. */
struct wbcache_flush_settings client_settings(const Wbrpc__FlushSettings *from);
/* Convert a quarantined row for the user. */
void client_show_quarantined(
    const Wbrpc__QuarantinedKey *from, uint32_t group, struct wbcache_quarantined *to);

#endif
