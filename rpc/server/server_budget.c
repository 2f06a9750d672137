/* client_bytes_max: how much memory all connections together may hold.
 *
 * What counts: input that is not handled yet; pending requests, with everything decoded from them and what
 * the handler allocated in their arenas; answers that are not sent yet; the state of TLS. Buffers count
 * with their capacity.
 *
 * Over the limit,
 *   - a connection that holds less than its share is served as usual;
 *   - the others are not read, and requests and answers that are longer than the share become OVERLOADED.
 *     So the total exceeds the limit by at most one share and one TLS state per connection;
 *   - one connection at a time, the *finisher*, may receive the rest of its message, so that half-received
 *     messages do not block each other. The next one follows when that request is answered. So the total
 *     exceeds the limit by one message more;
 *   - connections that could make progress and do not (an unfinished message, an answer that the client
 *     does not read) are closed, the largest first. Otherwise many of them could keep all others at their
 *     share forever.
 *
 * A process with short_memory_bytes cannot afford a share and a TLS state for each connection. There,
 *   - the shares together may exceed the limit by a twentieth of that memory. Beyond that, only the finisher
 *     gets more memory, and the others wait;
 *   - the state of established TLS connections has a budget of its own, a sixth of that memory, so that idle
 *     connections do not keep the port over its limit. When that budget is used up, the port is full.
 *
 * The overload ends by itself as pending requests are answered and clients read their answers. */
#include <stdlib.h>

#include "proto/base/alloc.h"
#include "rpc/server/server_private.h"

enum { SHARES_DIVISOR = 20, TLS_DIVISOR = 6 };

void server_budget_set_tls_apart(struct server_conn *conn, size_t bytes)
{
    struct server *server = conn->server;
    if (server->limits.short_memory_bytes != 0) {
        server->tls_apart_bytes = server->tls_apart_bytes - conn->tls_apart_bytes + bytes;
        conn->tls_apart_bytes = bytes;
    }
}

bool server_budget_tls_is_full(const struct server *server)
{
    return server->tls_apart_bytes > server->limits.short_memory_bytes / TLS_DIVISOR;
}

/* The part of the connection's TLS state that counts against client_bytes_max. */
static size_t server_conn_tls_held(const struct server_conn *conn)
{
    return conn->tls_bytes > conn->tls_apart_bytes ? conn->tls_bytes - conn->tls_apart_bytes : 0;
}

void server_conn_recount(struct server_conn *conn)
{
    size_t held = conn->request_bytes + conn->codec_bytes;
    if (!conn->closed) {
        held += conn->in.buf.cap + conn->backlog.bytes.cap + conn->out.cap + conn->leaving.cap +
                conn->wire.cap + server_conn_tls_held(conn);
    }
    conn->server->held = conn->server->held - conn->held + held;
    conn->held = held;
}

bool server_conn_may_hold(const struct server_conn *conn, size_t more)
{
    const struct server_limits *limits = &conn->server->limits;
    if (limits->client_bytes_max == 0 || conn->server->held <= limits->client_bytes_max) {
        return true;
    }
    if (conn == conn->server->finisher && conn->server->finisher_reads) {
        return true;
    }
    /* OpenSSL's memory does not count against the share, because the connection cannot reduce it. */
    size_t own = conn->held - server_conn_tls_held(conn);
    if (limits->short_memory_bytes != 0 &&
        conn->server->held - limits->client_bytes_max > limits->short_memory_bytes / SHARES_DIVISOR) {
        return more == 0 && own <= CONN_INPUT_FIRST_BYTES; /* a small request that was read is handled */
    }
    size_t share = limits->client_bytes_max / (limits->connections_max > 0 ? limits->connections_max : 1);
    return own + more <= (share > SERVER_SHARE_MIN_BYTES ? share : SERVER_SHARE_MIN_BYTES);
}

void server_conn_wait_for_room(struct server_conn *conn)
{
    if (list_empty(&conn->waiting_link)) {
        conn->wait_begun_ms = uv_now(conn->server->loop);
        list_push_back(&conn->server->waiting, &conn->waiting_link);
    }
}

void server_budget_handled(struct server_conn *conn)
{
    struct server *server = conn->server;
    if (conn == server->finisher && server->finisher_reads) {
        server->finisher_reads = false;
        server->finished_ms = uv_now(server->loop);
    }
}

static bool server_conn_holds_only_input(const struct server_conn *conn)
{
    return conn->requests_pending == 0 && server_conn_unsent(conn) == 0;
}

static void budget_choose_finisher(struct server *server)
{
    const struct server_conn *last = server->finisher;
    if (last != NULL && last->state == CONN_SERVING &&
        (server->finisher_reads || last->requests_pending > 0)) {
        return;
    }
    server->finisher = NULL;
    list_for_each (it, tmp, &server->waiting) {
        struct server_conn *conn = list_entry(it, struct server_conn, waiting_link);
        if (conn->frame_begun_ms != 0 && server_conn_holds_only_input(conn)) {
            server->finisher = conn;
            server->finisher_reads = true;
            conn->received_ms = uv_now(server->loop); /* the wait was not the client's fault */
            list_remove(it);
            server_conn_schedule(conn);
            return;
        }
    }
}

void server_budget_turn(struct server *server)
{
    size_t max = server->limits.client_bytes_max;
    size_t held = server->held; /* grows by what each resumed connection may read */
    while (held <= max && !list_empty(&server->waiting)) {
        struct list *first = list_pop_front(&server->waiting);
        server_conn_schedule(list_entry(first, struct server_conn, waiting_link));
        held += CONN_INPUT_KEEP_BYTES;
    }
    if (server->held > max) {
        budget_choose_finisher(server);
    }
}

/* ---- Closing connections that make no progress ---- */

struct candidate {
    struct server_conn *conn;
    size_t gain; /* the memory that closing frees; pending requests stay with the handler */
};

static bool server_conn_is_stalled(const struct server_conn *conn, uint64_t now_ms)
{
    /* `in_frame` also covers a connection that we have stopped reading for lack of memory. That happens only
     * to one that would exceed its share. It may wait for its turn while others finish their messages. */
    bool in_line = !list_empty(&conn->waiting_link) && now_ms - conn->server->finished_ms < SERVER_STALL_MS;
    bool in_frame = conn->frame_begun_ms != 0 && now_ms - conn->received_ms >= SERVER_STALL_MS && !in_line;
    bool in_answer = server_conn_unsent(conn) > 0 && now_ms - conn->sent_ms >= SERVER_STALL_MS;
    return conn->state < CONN_CLOSING && (in_frame || in_answer);
}

static int compare_largest_first(const void *a, const void *b)
{
    size_t x = ((const struct candidate *)a)->gain, y = ((const struct candidate *)b)->gain;
    if (x == y) {
        return 0;
    }
    return x < y ? 1 : -1;
}

static size_t budget_find_candidates(struct server *server, uint64_t now_ms, struct candidate *out)
{
    size_t n = 0;
    list_for_each (it, tmp, &server->conns) {
        struct server_conn *conn = list_entry(it, struct server_conn, link);
        size_t gain = conn->held - conn->request_bytes;
        if (gain > 0 && server_conn_is_stalled(conn, now_ms)) {
            out[n++] = (struct candidate){.conn = conn, .gain = gain};
        }
    }
    return n;
}

static void budget_close_stalled(struct server_conn *conn)
{
    if (conn->state == CONN_SERVING && server_conn_unsent(conn) == 0) {
        server_conn_refuse(conn, STATUS_OVERLOADED,
            "the node's memory for clients is used up, and the rest of a request has not arrived in time; "
            "the connection will be closed");
    } else {
        server_conn_close(conn); /* the client does not read, so a message would not reach it */
    }
}

void server_budget_sweep(struct server *server, uint64_t now_ms)
{
    size_t max = server->limits.client_bytes_max;
    if (max == 0 || server->held <= max) {
        server->over_budget = false;
        return;
    }
    struct candidate *candidates = xmalloc((server->n_conns + (size_t)1) * sizeof *candidates);
    size_t n = budget_find_candidates(server, now_ms, candidates);
    qsort(candidates, n, sizeof *candidates, compare_largest_first);
    size_t held = server->held, dropped = 0, gain = 0;
    for (size_t i = 0; i < n; i++) {
        gain += candidates[i].gain;
    }
    /* Close none if even closing all candidates would not get below the limit, as when pending requests hold
     * the memory. */
    bool helps = held - gain <= max;
    while (helps && dropped < n && held > max) {
        held -= candidates[dropped].gain;
        budget_close_stalled(candidates[dropped++].conn);
    }
    free(candidates);
    if (!server->over_budget || dropped > 0) {
        server_log(server, LOG_WARN, "clients-over-budget",
            "held_bytes=%zu client_bytes=%zu connections=%u closed=%zu", server->held, max, server->n_conns,
            dropped);
    }
    server->over_budget = true;
}
