/* Commands that need their group, from their start to their reply: see the drawing in redis_port_internal.h.
 * A request that the group rejected is redirected to the leader, or waits here until there is one. */
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/cluster_view.h"
#include "node/redis_port/redis_port_internal.h"
#include "proto/slot.h"

/* How soon to retry when the group leads but is not ready yet. */
enum { RETRY_MS = 10 };

const char redis_cluster_down[] = "CLUSTERDOWN The cluster is down";

void redis_error_code(enum status status, char code[REDIS_ERROR_CODE_BYTES])
{
    size_t n = 0;
    for (const char *c = status_name(status); *c != '\0' && n + 1 < REDIS_ERROR_CODE_BYTES; c++) {
        if (*c != '_') {
            code[n++] = *c;
        }
    }
    code[n] = '\0';
}

/* Write the error for @status. @message: the cause and the way out, or NULL. @no_reply_memory: see
 * redis_pending. */
static void write_status_error(
    struct resp_writer *w, enum status status, const char *message, bool no_reply_memory)
{
    char code[REDIS_ERROR_CODE_BYTES];
    redis_error_code(status, code);
    const char *text = status_text(status);
    if (status == STATUS_OVERLOADED && no_reply_memory) {
        resp_error(
            w, "OOM command not allowed: the replies that wait take too much memory; nothing was done");
    } else if (status == STATUS_OVERLOADED) {
        /* Redis' clients know this error code. */
        resp_error_of(w, "OOM command not allowed: %s%s%s", text, message != NULL ? ": " : "",
            message != NULL ? message : "");
    } else if (status == STATUS_INVALID && message != NULL) {
        resp_error_of(w, "ERR %s", message);
    } else if (status == STATUS_TIMEOUT) {
        resp_error_of(w, "TIMEOUT %s; nothing was done", message != NULL ? message : text);
    } else {
        resp_error_of(
            w, "%s %s%s%s", code, text, message != NULL ? ": " : "", message != NULL ? message : "");
    }
}

/* ---- The leader of a slot ---- */

struct group *redis_group_at(const struct redis_port *port, uint32_t group)
{
    return port->config.ops->group(port->config.data, group);
}

struct group *redis_group_of_slot(const struct redis_port *port, uint16_t slot)
{
    return redis_group_at(port, slot_group(slot, port->config.group_count));
}

/* Return the leader of @group if it is known and another node, else NULL. */
static const struct redis_view_node *other_leader(struct redis_port *port, uint32_t group)
{
    int leader = port->config.ops->leader(port->config.data, group);
    const struct redis_node_view *v = redis_view(port);
    bool seen =
        leader < 0 ? !v->leader_known[group] : v->leader_known[group] && v->leader[group] == (unsigned)leader;
    port->view_fresh = seen; /* the leader may change within a turn */
    return leader >= 0 && (unsigned)leader != v->self ? &v->nodes[leader] : NULL;
}

/* Some clients ignore the address in MOVED, and ask this node for the map instead. That must not send them
 * back here. */
static void disown_slot(struct redis_port *port, uint16_t slot)
{
    if (cluster_view_advance_slot(&port->view, port->view.self) == slot) {
        port->view.slot_shift = ++port->slot_shift;
    }
}

static void write_moved_error(struct resp_writer *w, uint16_t slot, const struct redis_view_node *to)
{
    resp_error_of(w, "MOVED %u %s:%u", slot, to->host, to->port);
}

bool redis_write_moved(struct redis_port *port, uint16_t slot, struct resp_writer *w)
{
    if (group_leads(redis_group_of_slot(port, slot))) {
        return false;
    }
    const struct redis_view_node *to = other_leader(port, slot_group(slot, port->config.group_count));
    if (to != NULL) {
        disown_slot(port, slot);
        write_moved_error(w, slot, to);
    }
    return to != NULL;
}

/* ---- End of a pending request ---- */

void redis_release_held(struct redis_port *port, struct redis_conn *c)
{
    if (!list_empty(&c->held)) {
        c->resume = port->resume = true;
    }
}

/* Send the composed reply of @p and free it. */
static void finish_pending(struct redis_pending *p)
{
    struct redis_port *port = p->port;
    struct redis_conn *c = p->conn;
    struct resp_request *request = p->request;
    bool silent = p->silent;
    list_remove(&p->conn_link);
    port->reply_bytes -= p->reply_bytes;
    redis_release_held(port, c);
    redis_count_request(&(struct redis_dispatch){.port = port,
        .conn = c,
        .request = request,
        .command = p->command,
        .waits = &p->r.waits,
        .result = &p->r,
        .key = p->logged_key});
    redis_send_reply(request, silent);
    redis_conn_unref(c);
}

/* End @p with its r.status, which is not a rejection. */
static void finish_with_result(struct redis_pending *p)
{
    const struct group_request *r = &p->r;
    struct resp_writer w = {.out = &p->request->reply, .protocol = p->protocol};
    const char *error = r->status == STATUS_TOO_BIG ? p->error : NULL;
    if (p->job != NULL) {
        redis_job_end(p->job); /* first: it may be in the middle of the reply */
    }
    if (r->status != STATUS_OK) {
        buf_clear(&p->request->reply);
    }
    bool composed = (p->end != NULL && p->end(p, &w)) || r->status == STATUS_OK;
    if (!composed && error != NULL) {
        resp_error(&w, error);
    } else if (!composed) {
        const struct user *user = redis_user(p->port, p->conn->client);
        write_status_error(
            &w, r->status, user_refusal_message(user, r->status, r->message), p->no_reply_memory);
    }
    finish_pending(p);
}

enum status redis_pending_count_reply(struct redis_pending *p, enum status status)
{
    enum { SMALL_BYTES = 1024 }; /* replies up to this size are always allowed */
    struct redis_port *port = p->port;
    struct buf *reply = &p->request->reply;
    port->reply_bytes -= p->reply_bytes; /* then only other requests are counted */
    p->reply_bytes = 0;
    p->no_reply_memory = false;
    if (status == STATUS_OK && reply->len > SMALL_BYTES && port->reply_bytes > port->config.multi_bytes_max) {
        buf_deinit(reply);
        p->no_reply_memory = true;
        return STATUS_OVERLOADED;
    }
    p->reply_bytes = reply->cap;
    port->reply_bytes += p->reply_bytes;
    return status;
}

/* End @p with @status. The reply is @error, unless @p composes its own. */
static void finish_with_error(struct redis_pending *p, enum status status, const char *error)
{
    struct resp_writer w = {.out = &p->request->reply, .protocol = p->protocol};
    p->r.status = status;
    if (p->job != NULL) {
        redis_job_end(p->job);
    }
    buf_clear(&p->request->reply);
    if ((p->end == NULL || !p->end(p, &w)) && error != NULL) {
        resp_error(&w, error);
    }
    finish_pending(p);
}

static void finish_moved(struct redis_pending *p, const struct redis_view_node *to)
{
    char error[sizeof "MOVED 16383 :65535" + sizeof to->host];
    snprintf(error, sizeof error, "MOVED %u %s:%u", p->slot, to->host, to->port);
    disown_slot(p->port, p->slot);
    p->conn->client->map.masters |= 1U << (to - p->port->view.nodes);
    finish_with_error(p, STATUS_NOT_LEADER, error);
}

/* End @p, which has certainly not run, with CLUSTERDOWN. If this node stops, its client must reconnect to
 * another one, so the later commands of the connection are not run either. */
static void finish_cluster_down(struct redis_pending *p)
{
    if (p->port->closing) {
        p->request->close_after = true;
        p->conn->quitting = true;
    }
    finish_with_error(p, STATUS_NOT_LEADER, redis_cluster_down);
}

/* ---- Waiting for a leader ---- */

static void stop_waiting(struct redis_pending *p)
{
    list_remove(&p->link);
    redis_pause_end(p->port, &p->pause);
    p->port->waiting_n--;
}

/* Put @p, which has not run, at its place among the requests that wait. */
static void wait_for_leader(struct redis_pending *p, uint64_t now_ms)
{
    struct redis_port *port = p->port;
    struct redis_waiting *w = &port->waiting[p->group];
    p->state = REDIS_WAITING;
    p->pause = redis_pause_begin(port, group_leads(redis_group_at(port, p->group)), &p->r);
    if (p->leader_deadline_ms == 0) {
        p->leader_deadline_ms = now_ms + port->config.leader_wait_ms;
    }
    if (list_empty(&w->list)) {
        w->wake_ms = UINT64_MAX;
    }
    struct list *behind = w->list.prev;
    while (behind != &w->list && list_entry(behind, struct redis_pending, link)->sequence > p->sequence) {
        behind = behind->prev;
    }
    list_push_front(behind, &p->link);
    port->waiting_n++;
    uint64_t wake_ms = p->retry_at_ms > now_ms && p->retry_at_ms < p->leader_deadline_ms
                           ? p->retry_at_ms
                           : p->leader_deadline_ms;
    w->wake_ms = wake_ms < w->wake_ms ? wake_ms : w->wake_ms;
}

/* @p has run. Fail earlier requests of its connection to the same group that still wait: they would run out
 * of order. */
static void fail_overtaken(struct redis_pending *p)
{
    list_for_each (it, next, &p->port->waiting[p->group].list) {
        struct redis_pending *earlier = list_entry(it, struct redis_pending, link);
        if (earlier->conn == p->conn && earlier->sequence < p->sequence) {
            stop_waiting(earlier);
            finish_cluster_down(earlier);
        }
    }
}

/* Return whether the group has a later request of the same connection. That one may run, so @p must wait for
 * its result. */
static bool is_overtaken(const struct redis_pending *p)
{
    if (p->r.op == GROUP_WAIT) {
        return false; /* its order does not matter */
    }
    for (const struct list *it = p->conn_link.next; it != &p->conn->pending; it = it->next) {
        const struct redis_pending *later = list_entry(it, struct redis_pending, conn_link);
        if (later->group == p->group && later->state == REDIS_SUBMITTED && !later->r.stale) {
            return true;
        }
    }
    return false;
}

static void submit_pending(struct redis_pending *p)
{
    p->state = REDIS_SUBMITTED;
    group_submit(redis_group_at(p->port, p->group), &p->r);
}

/* Handle a request that the group rejected without running it. */
static void handle_rejected(struct redis_pending *p)
{
    struct redis_port *port = p->port;
    if (p->job != NULL) {
        redis_job_reset(p->job);
    }
    /* a stale read: this follower cannot answer it */
    bool elsewhere = p->r.status == STATUS_NOT_LEADER || p->r.stale;
    const struct redis_view_node *to = elsewhere ? other_leader(port, p->group) : NULL;
    if (to != NULL) {
        finish_moved(p, to);
    } else if (port->closing || p->r.stale || p->r.status == STATUS_SHUTTING_DOWN) {
        finish_cluster_down(p);
    } else {
        p->retry_at_ms = p->r.status == STATUS_UNAVAILABLE ? port->now_ms + RETRY_MS : 0;
        wait_for_leader(p, port->now_ms);
    }
}

static void redis_request_done(struct group_request *r)
{
    struct redis_pending *p = list_entry(r, struct redis_pending, r);
    if (r->status == STATUS_NOT_LEADER || r->status == STATUS_UNAVAILABLE ||
        r->status == STATUS_SHUTTING_DOWN) {
        handle_rejected(p);
        return;
    }
    if (p->port->waiting_n > 0 && !r->stale) {
        fail_overtaken(p);
    }
    finish_with_result(p);
}

void redis_pending_finish(struct redis_pending *p, enum status status, const char *message)
{
    p->r.status = status;
    p->r.message = message;
    if (status == STATUS_SHUTTING_DOWN) {
        finish_cluster_down(p);
    } else {
        finish_with_result(p);
    }
}

/* ---- Start of a pending request ---- */

struct redis_pending *redis_pending_create(struct redis_dispatch *d, uint16_t slot, enum group_op kind)
{
    struct redis_port *port = d->port;
    struct redis_pending *p = arena_alloc(&d->request->arena, sizeof *p);
    memset(p, 0, sizeof *p);
    p->port = port;
    p->conn = d->conn;
    p->conn->refs++;
    p->request = d->request;
    p->request->read_only = (d->command->flags & REDIS_READONLY) != 0;
    p->command = d->command;
    p->slot = slot;
    p->group = slot_group(slot, port->config.group_count);
    p->protocol = (uint8_t)d->conn->client->protocol;
    p->silent = d->silent;
    p->sequence = ++port->sequence;
    p->random = redis_next_random(port);
    p->r.op = kind;
    p->r.conn_id = d->conn->group_conn;
    uint64_t received_ms = d->request->received_ms, walk_end_ms = d->conn->walk_end_ms;
    p->r.deadline_ms =
        (received_ms > walk_end_ms ? received_ms : walk_end_ms) + port->config.request_timeout_ms;
    p->r.done = redis_request_done;
    list_init(&p->link);
    list_push_back(kind == GROUP_WAIT ? &d->conn->flush_waits : &d->conn->pending, &p->conn_link);
    return p;
}

void redis_pending_start(struct redis_pending *p)
{
    struct redis_port *port = p->port;
    struct group *g = redis_group_at(port, p->group);
    bool leads = group_leads(g);
    p->request->read_only = p->r.op != GROUP_TRANSACTION || p->r.transaction.read_only;
    p->r.stale =
        p->r.op == GROUP_TRANSACTION && p->r.transaction.read_only && p->conn->client->readonly && !leads;
    if (port->closing) {
        const struct redis_view_node *to = leads ? NULL : other_leader(port, p->group);
        if (to != NULL) {
            finish_moved(p, to);
        } else {
            finish_cluster_down(p);
        }
    } else if (p->r.stale) {
        submit_pending(p);
    } else if (!list_empty(&port->waiting[p->group].list)) {
        wait_for_leader(p, port->now_ms);
    } else if (leads) {
        submit_pending(p);
    } else {
        p->r.status = STATUS_NOT_LEADER;
        handle_rejected(p);
    }
}

/* ---- The turn ---- */

/* This node leads the group: submit the waiting requests in order, until one must wait longer. */
static void resubmit_waiting(struct redis_port *port, struct redis_waiting *w)
{
    while (!list_empty(&w->list)) {
        struct redis_pending *p = list_entry(w->list.next, struct redis_pending, link);
        if (p->retry_at_ms > port->now_ms || is_overtaken(p)) {
            w->wake_ms = port->now_ms + RETRY_MS;
            return;
        }
        stop_waiting(p);
        submit_pending(p);
    }
}

static void fail_late_waiting(struct redis_port *port, struct redis_waiting *w)
{
    w->wake_ms = UINT64_MAX;
    list_for_each (it, next, &w->list) {
        struct redis_pending *p = list_entry(it, struct redis_pending, link);
        if (p->conn->closed || p->leader_deadline_ms <= port->now_ms) {
            stop_waiting(p);
            finish_cluster_down(p);
        } else if (p->leader_deadline_ms < w->wake_ms) {
            w->wake_ms = p->leader_deadline_ms;
        }
    }
}

static void redirect_waiting(struct redis_waiting *w, const struct redis_view_node *to)
{
    list_for_each (it, next, &w->list) {
        struct redis_pending *p = list_entry(it, struct redis_pending, link);
        stop_waiting(p);
        finish_moved(p, to);
    }
    w->wake_ms = UINT64_MAX;
}

void redis_process_waiting(struct redis_port *port, uint32_t group)
{
    struct redis_waiting *w = &port->waiting[group];
    if (list_empty(&w->list)) {
        return;
    }
    bool leads = group_leads(redis_group_at(port, group));
    const struct redis_view_node *to = leads ? NULL : other_leader(port, group);
    if (to != NULL) {
        redirect_waiting(w, to);
        return;
    }
    if (w->wake_ms <= port->now_ms) {
        fail_late_waiting(port, w);
    }
    if (leads) {
        resubmit_waiting(port, w);
    }
}

uint64_t redis_waiting_wake_ms(const struct redis_port *port)
{
    uint64_t wake_ms = UINT64_MAX;
    for (uint32_t i = 0; port->waiting_n > 0 && i < port->config.group_count; i++) {
        const struct redis_waiting *w = &port->waiting[i];
        if (!list_empty(&w->list) && w->wake_ms < wake_ms) {
            wake_ms = w->wake_ms;
        }
    }
    return wake_ms;
}

void redis_end_waiting(struct redis_port *port)
{
    for (uint32_t i = 0; i < port->config.group_count; i++) {
        struct redis_waiting *w = &port->waiting[i];
        while (!list_empty(&w->list)) {
            struct redis_pending *p = list_entry(w->list.next, struct redis_pending, link);
            stop_waiting(p);
            finish_cluster_down(p);
        }
    }
}
