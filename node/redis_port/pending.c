#include "node/redis_port/pending.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/write_id.h"
#include "node/redis_port/relay/envelope.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* How soon to retry when this node leads the group but is not ready to serve yet. */
enum { RETRY_MS = 10 };
/* Shorter replies than this part of a round do not count: the limit on a connection's commands bounds
 * them. */
enum { ROUND_LARGE_REPLIES = 512 };

/* The commands that wait until one group has a leader. */
struct redis_waiting {
    struct list list; /* of redis_pending.link, oldest first */
    uint64_t wake_ms; /* when to check the commands at the latest */
};

static void pending_move(struct redis_pending *p, enum redis_pending_state from, enum redis_pending_state to)
{
    CHECK(p->state == from);
    p->state = to;
}

/* Must @p be routed anew, because its group has split? That goes for all relayed commands that the front has
 * routed before, whatever their keys are: otherwise SET a could overtake a refused MGET a b. */
static bool pending_is_misrouted(const struct redis_pending *p)
{
    if (p->d.conn->client->relayed) {
        return redis_group_has_split(p->d.context, p->group, p->front_groups);
    }
    return slot_map_group(redis_map_of_group(p->d.context, p->group), p->slot) != p->group;
}

/* ---- The end of a pending command ---- */

void redis_write_status_error(struct resp_writer *w, enum status status, const char *message)
{
    const char *text = status_text(status);
    const char *colon = message != NULL ? ": " : "";
    const char *detail = message != NULL ? message : "";
    if (status == STATUS_OVERLOADED) {
        /* Redis clients know the code OOM, but not OVERLOADED. */
        resp_error_of(w, "OOM command not allowed: %s%s%s", text, colon, detail);
    } else if (status == STATUS_INVALID && message != NULL) {
        resp_error_of(w, "ERR %s", message);
    } else if (status == STATUS_TIMEOUT) {
        resp_error_of(w, "TIMEOUT %s; nothing was done", message != NULL ? message : text);
    } else {
        char code[REDIS_ERROR_CODE_BYTES];
        redis_error_code(status, code);
        resp_error_of(w, "%s %s%s%s", code, text, colon, detail);
    }
}

/* Send the composed reply, which frees @p. */
static void finish_pending(struct redis_pending *p)
{
    struct redis_conn *c = p->d.conn;
    pending_move(p, REDIS_PENDING_IN_PORT, REDIS_PENDING_DONE);
    list_remove(&p->conn_link);
    p->all->reply_bytes -= p->reply_bytes;
    if (p->r.status == STATUS_OK) {
        c->served_ms = p->d.context->now_ms;
    }
    redis_conn_resume(c);
    struct redis_answered answered = {.request = p->d.request,
        .command = p->d.command,
        .client = c->client,
        .waits = &p->r.waits,
        .decided = p->r.status != STATUS_NOT_LEADER, /* not a redirect, or CLUSTERDOWN */
        .status = p->r.status,
        .keyed = p->r.op == GROUP_TRANSACTION && p->r.n > 0,
        .key = p->logged_key,
        .too_big = p->too_big};
    redis_meter_count(p->d.meter, &answered);
    struct redis_envelope *envelope = redis_envelope_of(&p->d);
    if (envelope != NULL) {
        envelope->decided = answered.decided;
        envelope->status = answered.decided ? p->r.status : STATUS_OK;
        envelope->wrote = p->r.op == GROUP_TRANSACTION && p->r.index != 0;
        envelope->begun = p->evaluated || p->leader_deadline_ms != 0 || answered.decided;
        envelope->adds_keys = c->adds_keys;
        envelope->too_big = p->too_big;
        envelope->waits = p->r.waits;
    }
    redis_send_reply(p->d.request, p->d.silent);
    redis_conn_unref(c);
}

/* Let the job and the creator of @p release what they hold, now that r.status is final. Returns whether the
 * reply is complete. If not, the reply is empty and the caller must write an error to @w. */
static bool release_pending(struct redis_pending *p, struct resp_writer *w)
{
    /* The job ends first, because a suspended script may be in the middle of writing the reply. */
    if (p->job != NULL) {
        p->job_events->ended(p->job);
    }
    if (p->r.status != STATUS_OK) {
        buf_clear(w->out);
    }
    if (p->end != NULL && p->end(p, w)) {
        return true;
    }
    return p->r.status == STATUS_OK;
}

/* End @p with the result in r.status, for all outcomes but MOVED and CLUSTERDOWN. */
static void finish_with_result(struct redis_pending *p)
{
    const struct group_request *r = &p->r;
    if (r->status == STATUS_OK && p->job == NULL && p->end == NULL) {
        finish_pending(p); /* the common case, such as a GET: there is nothing to release or to compose */
        return;
    }
    struct resp_writer w = redis_pending_writer(p);
    const char *error = r->status == STATUS_TOO_BIG ? p->error : NULL;
    bool composed = release_pending(p, &w);
    if (!composed && error != NULL) {
        resp_error(&w, error);
    } else if (!composed && r->status == STATUS_OVERLOADED && p->no_reply_memory) {
        resp_error(
            &w, "OOM command not allowed: the replies that wait take too much memory; nothing was done");
    } else if (!composed) {
        const struct user *user = redis_user(p->d.context, p->d.conn->client);
        const char *message = r->status == STATUS_TOO_BIG && r->message == NULL ? p->exceeded : r->message;
        redis_write_status_error(&w, r->status, user_refusal_message(user, r->status, message));
    }
    finish_pending(p);
}

/* End @p, which has certainly not run, with CLUSTERDOWN. If this node is stopping, also close the connection,
 * so that the client turns to another node. A relayed command goes back to its front, unless this node leads
 * and could not serve it: another try would fare no better. */
static void finish_cluster_down(struct redis_pending *p)
{
    struct resp_writer w = redis_pending_writer(p);
    if (p->d.context->closing) {
        redis_conn_quit_after(p->d.conn, p->d.request);
    } else if (p->d.conn->client->relayed) {
        p->d.request->not_run = p->r.status != STATUS_UNAVAILABLE;
    }
    p->r.status = STATUS_NOT_LEADER;
    if (!release_pending(p, &w)) {
        resp_error(&w, redis_error_cluster_down);
    }
    finish_pending(p);
}

static void finish_moved(struct redis_pending *p, const struct redis_view_node *to)
{
    if (p->d.conn->client->relayed) {
        p->r.status = STATUS_NOT_LEADER;
        finish_cluster_down(p);
        return;
    }
    struct resp_writer w = redis_pending_writer(p);
    node_set_add(&p->d.conn->client->map.masters, (unsigned)(to - p->d.view->node.nodes));
    p->r.status = STATUS_NOT_LEADER;
    if (!release_pending(p, &w)) {
        redis_view_write_moved(p->d.view, p->slot, to, &w);
    }
    finish_pending(p);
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

enum status redis_pending_exceeds(struct redis_pending *p, const char *what, uint64_t size, uint64_t limit)
{
    char *text = arena_alloc(&p->d.request->arena, LIMIT_REFUSAL_BYTES);
    snprintf(text, LIMIT_REFUSAL_BYTES, "%s %" PRIu64 " bytes or more, and the limit is %" PRIu64, what, size,
        limit);
    p->exceeded = text;
    return STATUS_TOO_BIG;
}

size_t redis_pending_reply_max(const struct redis_pending *p)
{
    const size_t most = p->d.context->config.reply_bytes_max;
    return most > 0 ? most : REDIS_REPLY_BYTES_MAX;
}

enum status redis_pending_reply_exceeds(struct redis_pending *p, uint64_t size)
{
    const size_t most = redis_pending_reply_max(p);
    return redis_pending_exceeds(p,
        most < REDIS_REPLY_BYTES_MAX ? "the reply must fit into limits.client_bytes: it has"
                                     : "the reply has",
        size, most);
}

enum status redis_pending_refuse(struct redis_pending *p, struct bytes reply)
{
    const struct bytes text = redis_error_text(reply);
    char *error = memcpy(arena_alloc(&p->d.request->arena, text.len + 1), text.data, text.len);
    error[text.len] = '\0';
    p->error = error;
    return STATUS_TOO_BIG;
}

/* After NOSCRIPT, or after an EXEC whose watched keys have changed, a client tries again with the same id. */
static bool reply_asks_for_another_try(const struct redis_pending *p)
{
    const struct bytes reply = buf_bytes(&p->d.request->reply);
    if (p->d.command->script != REDIS_NO_SCRIPT) {
        return bytes_begin_with(reply, bytes_from_text("-NOSCRIPT "));
    }
    return p->d.command->run == NULL &&
           bytes_equal(reply, bytes_from_text(p->protocol == 3 ? "_\r\n" : "*-1\r\n"));
}

enum status redis_pending_count_reply(struct redis_pending *p, enum status status)
{
    enum { SMALL_BYTES = 1024 }; /* replies up to this size are always allowed */
    struct redis_pendings *all = p->all;
    struct buf *reply = &p->d.request->reply;
    if (p->r.transaction.write_ids != NULL) {
        p->r.transaction.write_ids->stay_free = reply_asks_for_another_try(p);
    }
    all->reply_bytes -= p->reply_bytes; /* first drop this command's share from an earlier evaluation */
    p->reply_bytes = 0;
    p->no_reply_memory = false;
    const size_t len = reply->len, most = all->context->config.reply_bytes_max;
    if (status == STATUS_OK && most > 0 && len > most) {
        buf_deinit(reply);
        return redis_pending_reply_exceeds(p, len);
    }
    if (status == STATUS_OK && reply->len > SMALL_BYTES &&
        all->reply_bytes > all->context->config.client_bytes) {
        buf_deinit(reply);
        p->no_reply_memory = true;
        return STATUS_OVERLOADED;
    }
    p->reply_bytes = reply->cap;
    all->reply_bytes += p->reply_bytes;
    return status;
}

/* ---- Waiting for a leader ---- */

static void stop_waiting(struct redis_pending *p)
{
    pending_move(p, REDIS_PENDING_WAITING, REDIS_PENDING_IN_PORT);
    list_remove(&p->link);
    redis_pause_end(p->d.context, &p->pause);
    p->all->waiting_n--;
}

/* Put @p, which has not run, into the queue of its group, in the order of dispatch. */
static void wait_for_leader(struct redis_pending *p)
{
    const struct redis_context *context = p->d.context;
    struct redis_waiting *w = &p->all->waiting[p->group];
    pending_move(p, REDIS_PENDING_IN_PORT, REDIS_PENDING_WAITING);
    p->pause = redis_pause_begin(context, group_leads(redis_group_at(context, p->group)), &p->r.waits);
    if (p->leader_deadline_ms == 0) {
        p->leader_deadline_ms = context->now_ms + context->config.leader_wait_ms;
        if (p->d.conn->client->relayed && p->r.deadline_ms < p->leader_deadline_ms) {
            p->leader_deadline_ms = p->r.deadline_ms; /* the front waits no longer */
        }
    }
    if (list_empty(&w->list)) {
        w->wake_ms = UINT64_MAX;
    }
    struct list *behind = w->list.prev;
    while (behind != &w->list && list_entry(behind, struct redis_pending, link)->sequence > p->sequence) {
        behind = behind->prev;
    }
    list_push_front(behind, &p->link);
    p->all->waiting_n++;
    uint64_t wake_ms = p->leader_deadline_ms;
    if (p->retry_at_ms > context->now_ms && p->retry_at_ms < wake_ms) {
        wake_ms = p->retry_at_ms;
    }
    if (wake_ms < w->wake_ms) {
        w->wake_ms = wake_ms;
    }
}

/* @p has run. Fail the earlier commands of its connection that still wait for the same group, because a retry
 * would run them out of order. */
static void fail_overtaken(struct redis_pending *p)
{
    list_for_each (it, next, &p->all->waiting[p->group].list) {
        struct redis_pending *earlier = list_entry(it, struct redis_pending, link);
        if (earlier->d.conn == p->d.conn && earlier->sequence < p->sequence &&
            !pending_is_misrouted(earlier)) {
            stop_waiting(earlier);
            finish_cluster_down(earlier);
        }
    }
}

/* Return whether a later command of the same connection is under way in the group. That command may still
 * run, so the waiting @p must not be retried before its result is known. */
static bool is_overtaken(const struct redis_pending *p)
{
    if (p->r.op == GROUP_WAIT) {
        return false; /* later commands may overtake WB.WAITFLUSH */
    }
    for (const struct list *it = p->conn_link.next; it != &p->d.conn->pending; it = it->next) {
        const struct redis_pending *later = list_entry(it, struct redis_pending, conn_link);
        if (later->group == p->group && later->state != REDIS_PENDING_WAITING && !later->r.stale) {
            return true;
        }
    }
    return false;
}

/* Return whether a later command ended while the waiting @p was still in its group, and may have a key of @p.
 * That takes a @p that was evaluated and so has a reply: a GET whose answer waited for the turn in which the
 * leadership ended. */
static bool was_overtaken_in_group(const struct redis_pending *p)
{
    return p->r.op == GROUP_TRANSACTION && p->d.request->reply.len > 0 && p->sequence < p->d.conn->last_run;
}

/* ---- Submitting to the group ---- */

static void submit_pending(struct redis_pending *p, struct group *g)
{
    pending_move(p, REDIS_PENDING_IN_PORT, REDIS_PENDING_SUBMITTED);
    group_submit(g, &p->r);
}

/* Handle a command that the group has rejected without running it. */
static void handle_rejected(struct redis_pending *p)
{
    const struct redis_context *context = p->d.context;
    if (p->job != NULL) {
        p->job_events->rejected(p->job);
    }
    bool relayed = p->d.conn->client->relayed;
    if (context->closing && relayed) {
        finish_cluster_down(p); /* without asking for the leader: the node's replicas may be closed already */
        return;
    }
    if (relayed && redis_envelope_of(&p->d)->deferred) {
        /* Before a wait for the leader, a later command on its keys may have been evaluated. That one is not
         * deferred, so the front must check the order, as after any command that has not run. */
        redis_envelope_of(&p->d)->deferred = p->leader_deadline_ms == 0;
        p->r.status = STATUS_NOT_LEADER;
        finish_cluster_down(p);
        return;
    }
    bool misrouted = pending_is_misrouted(p);
    if (misrouted) {
        p->r.status = STATUS_NOT_LEADER;
        if (relayed) {
            finish_cluster_down(p);
            return;
        }
        p->group = slot_map_group(context->map, p->slot);
    }
    /* Redirect to the leader if this node is not the leader, or could not answer a read after READONLY. */
    const struct redis_view_node *to = NULL;
    if (p->r.status == STATUS_NOT_LEADER || p->r.stale) {
        to = redis_view_other_leader(p->d.view, p->group);
    }
    /* A replica that is new, or gone, says nothing about the group's health: wait for the leader. */
    if (misrouted || p->group >= context->map.born || !group_is_held(redis_group_at(context, p->group))) {
        p->r.stale = false;
    }
    if (to != NULL) {
        finish_moved(p, to);
    } else if (context->closing || p->r.stale || p->r.status == STATUS_SHUTTING_DOWN) {
        finish_cluster_down(p);
    } else {
        p->retry_at_ms = p->r.status == STATUS_UNAVAILABLE ? context->now_ms + RETRY_MS : 0;
        wait_for_leader(p);
    }
}

static void redis_request_done(struct group_request *r)
{
    struct redis_pending *p = redis_pending_of(r);
    pending_move(p, REDIS_PENDING_SUBMITTED, REDIS_PENDING_IN_PORT);
    if (r->status == STATUS_NOT_LEADER || r->status == STATUS_UNAVAILABLE ||
        r->status == STATUS_SHUTTING_DOWN ||
        (r->op == GROUP_WAIT && r->status == STATUS_OK && pending_is_misrouted(p))) {
        handle_rejected(p); /* after a split, only the key's new group knows whether it is in quarantine */
        return;
    }
    if (r->op == GROUP_TRANSACTION && !r->stale && p->sequence > p->d.conn->last_run) {
        p->d.conn->last_run = p->sequence;
    }
    if (p->all->waiting_n > 0 && !r->stale) {
        fail_overtaken(p);
    }
    finish_with_result(p);
}

void redis_pending_start(struct redis_pending *p)
{
    struct group *g = redis_group_at(p->d.context, p->group);
    bool leads = group_leads(g);
    bool is_transaction = p->r.op == GROUP_TRANSACTION;
    p->d.request->read_only = !is_transaction || p->r.transaction.read_only;
    p->r.stale = is_transaction && p->r.transaction.read_only && p->d.conn->client->readonly && !leads &&
                 group_is_held(g);
    if (p->d.context->closing) {
        const struct redis_view_node *to = leads ? NULL : redis_view_other_leader(p->d.view, p->group);
        if (to != NULL) {
            finish_moved(p, to);
        } else {
            finish_cluster_down(p);
        }
    } else if (!p->r.stale && !list_empty(&p->all->waiting[p->group].list)) {
        wait_for_leader(p);
    } else if (p->r.stale || leads) {
        submit_pending(p, g);
    } else {
        p->r.status = STATUS_NOT_LEADER;
        handle_rejected(p);
    }
}

/* ---- Filling in the request to the group ---- */

uint64_t redis_deadline_ms(const struct redis_dispatch *d)
{
    if (d->conn->client->relayed) {
        return redis_envelope_of(d)->deadline_ms;
    }
    uint64_t received_ms = d->request->received_ms, served_ms = d->conn->served_ms;
    return (received_ms > served_ms ? received_ms : served_ms) + d->context->config.request_timeout_ms;
}

/* Tell the front of a relayed command. The dispatcher then renews the commands that are held behind it. */
static void redis_request_renewed(struct group_request *r)
{
    const struct redis_dispatch *d = &redis_pending_of(r)->d;
    struct redis_envelope *envelope = redis_envelope_of(d);
    if (envelope != NULL) {
        envelope->renew(envelope, r->deadline_ms);
        d->conn->served_ms = d->context->now_ms;
        redis_conn_resume(d->conn);
    }
}

static struct redis_pending *create_pending(
    struct redis_pendings *all, const struct redis_dispatch *d, uint16_t slot, enum group_op op)
{
    struct redis_context *context = all->context;
    struct redis_conn *c = d->conn;
    struct redis_pending *p = arena_alloc(&d->request->arena, sizeof *p);
    memset(p, 0, sizeof *p);
    p->all = all;
    p->d = *d;
    c->refs++;
    d->request->read_only = (d->command->flags & REDIS_READONLY) != 0;
    p->slot = slot;
    p->group = c->client->relayed ? c->client->group : slot_map_group(context->map, slot);
    p->front_groups = c->client->groups;
    p->protocol = (uint8_t)c->client->protocol;
    p->database = (uint8_t)c->client->database;
    p->sequence = ++all->sequence;
    p->random = redis_next_random(context);
    list_init(&p->link);
    list_push_back(op == GROUP_WAIT ? &c->flush_waits : &c->pending, &p->conn_link);

    p->r.op = op;
    p->r.conn_id = c->group_conn;
    p->r.deadline_ms = redis_deadline_ms(d);
    p->r.done = redis_request_done;
    return p;
}

bool redis_defer_if_round_is_over(const struct redis_dispatch *d)
{
    struct redis_envelope *envelope = redis_envelope_of(d);
    const struct redis_flow *flow = envelope != NULL ? envelope->flow : NULL;
    if (flow == NULL || (envelope->round == flow->round && flow->reply_bytes < flow->round_bytes)) {
        return false;
    }
    envelope->deferred = true;
    return true;
}

static enum status evaluate_relayed(struct group_request *r, struct transaction *t)
{
    struct redis_pending *p = redis_pending_of(r);
    if (pending_is_misrouted(p)) {
        return STATUS_NOT_LEADER;
    }
    /* A command that was evaluated once is never deferred, because later ones may have run on its keys. */
    if (!p->evaluated && redis_defer_if_round_is_over(&p->d)) {
        return STATUS_NOT_LEADER;
    }
    struct redis_flow *flow = p->evaluated ? NULL : redis_envelope_of(&p->d)->flow;
    enum status status = p->evaluate(r, t);
    if (status != STATUS_AGAIN && !transaction_lacks_keys(t)) {
        p->evaluated = true;
        size_t len = p->d.request->reply.len;
        if (flow != NULL && len > flow->round_bytes / ROUND_LARGE_REPLIES) {
            flow->reply_bytes += len;
        }
    }
    return status;
}

struct redis_pending *redis_pending_create_transaction(struct redis_pendings *all,
    const struct redis_dispatch *d, uint16_t slot, group_evaluate *evaluate, bool read_only)
{
    struct redis_pending *p = create_pending(all, d, slot, GROUP_TRANSACTION);
    p->r.transaction.evaluate = evaluate;
    p->r.transaction.read_only = read_only;
    p->r.patience_ms = d->context->config.request_timeout_ms;
    p->r.renewed = redis_request_renewed;
    const struct redis_envelope *envelope = redis_envelope_of(d);
    if (envelope != NULL) {
        p->r.patience_ms = envelope->patience_ms;
        p->evaluate = evaluate;
        p->r.transaction.evaluate = evaluate_relayed;
    }
    if (envelope != NULL && envelope->once.session != 0 && !read_only) {
        p->r.transaction.once = &envelope->once;
    }
    return p;
}

struct redis_pending *redis_pending_create_admin(
    struct redis_pendings *all, const struct redis_dispatch *d, uint16_t slot, struct group_admin *admin)
{
    struct redis_pending *p = create_pending(all, d, slot, GROUP_ADMIN);
    p->r.admin = admin;
    return p;
}

struct redis_pending *redis_pending_create_flush_wait(
    struct redis_pendings *all, const struct redis_dispatch *d, uint16_t slot, uint64_t timeout_ms)
{
    struct redis_pending *p = create_pending(all, d, slot, GROUP_WAIT);
    p->r.deadline_ms = redis_dispatch_ms(d) + timeout_ms;
    return p;
}

void redis_pending_set_keys(struct redis_pending *p, const struct redis_key_use *uses, uint32_t n)
{
    if (n == 1) {
        p->key = uses[0].key;
        p->blind = uses[0].blind;
        p->r.keys = &p->key;
        p->r.transaction.blind = p->blind ? &p->blind : NULL;
        p->r.n = 1;
        return;
    }
    struct bytes *keys = arena_alloc(&p->d.request->arena, n * sizeof *keys);
    bool *blind = arena_alloc(&p->d.request->arena, n * sizeof *blind);
    for (uint32_t i = 0; i < n; i++) {
        keys[i] = uses[i].key;
        blind[i] = uses[i].blind;
    }
    p->r.keys = keys;
    p->r.transaction.blind = blind;
    p->r.n = n;
}

static void answer_repeated_command(struct group_request *r, const struct write_id_record *first)
{
    struct redis_pending *p = redis_pending_of(r);
    struct resp_writer w = redis_pending_writer(p);
    if (p->job != NULL) {
        p->job_events->rejected(p->job); /* a suspended script may be in the middle of writing the reply */
    }
    p->is_repeat = true;
    buf_clear(w.out);
    redis_write_repeated_reply(&w, r->transaction.write_ids->fingerprint, first);
}

bool redis_pending_set_write_ids(struct redis_pending *p, struct redis_queued *queue)
{
    struct resp_request *request = p->d.request;
    const struct user *user = redis_user(p->d.context, p->d.conn->client);
    const struct redis_queued first = {.command = p->d.command,
        .args = request->args,
        .n = request->n,
        .database = p->database,
        .has_id = p->d.has_id,
        .next = queue};
    CHECK(user != NULL && "the command was admitted");
    struct group_write_ids *ids = arena_alloc(&request->arena, sizeof *ids);
    *ids = (struct group_write_ids){.reply = &request->reply, .repeat = answer_repeated_command};
    const char *error = redis_find_write_ids(&first, user->name, p->protocol, &request->arena, ids);
    if (error != NULL) {
        redis_pending_finish(p, STATUS_INVALID, error);
    } else if (ids->n + ids->n_events > 0 && !p->r.transaction.read_only) {
        p->r.transaction.write_ids = ids;
    }
    return error == NULL;
}

void redis_pending_set_job(
    struct redis_pending *p, struct redis_job *job, const struct redis_job_events *events)
{
    p->job = job;
    p->job_events = events;
    p->r.transaction.open_keys = true;
}

/* ---- The turn ---- */

/* This node leads the group now. Submit the waiting commands in order, until one must wait longer. */
static void resubmit_waiting(struct redis_pendings *all, struct redis_waiting *w)
{
    while (!list_empty(&w->list)) {
        struct redis_pending *p = list_entry(w->list.next, struct redis_pending, link);
        if (p->retry_at_ms > all->context->now_ms || is_overtaken(p)) {
            w->wake_ms = all->context->now_ms + RETRY_MS;
            return;
        }
        stop_waiting(p);
        if (was_overtaken_in_group(p)) {
            finish_cluster_down(p);
        } else {
            submit_pending(p, redis_group_at(all->context, p->group));
        }
    }
}

/* Fail the commands that have waited too long, or whose client has gone. */
static void fail_late_waiting(struct redis_pendings *all, struct redis_waiting *w)
{
    w->wake_ms = UINT64_MAX;
    list_for_each (it, next, &w->list) {
        struct redis_pending *p = list_entry(it, struct redis_pending, link);
        if (p->d.conn->closed || p->leader_deadline_ms <= all->context->now_ms) {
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

static void process_waiting(struct redis_pendings *all, uint32_t group)
{
    struct redis_waiting *w = &all->waiting[group];
    if (list_empty(&w->list)) {
        return;
    }
    bool leads = group_leads(redis_group_at(all->context, group));
    const struct redis_view_node *to = leads ? NULL : redis_view_other_leader(all->view, group);
    if (to != NULL) {
        redirect_waiting(w, to);
        return;
    }
    if (w->wake_ms <= all->context->now_ms) {
        fail_late_waiting(all, w);
    }
    if (leads) {
        resubmit_waiting(all, w);
    }
}

void redis_pendings_turn(struct redis_pendings *all)
{
    for (uint32_t i = 0; all->waiting_n > 0 && i < all->context->map.groups; i++) {
        process_waiting(all, i);
    }
}

uint64_t redis_pendings_wake_ms(const struct redis_pendings *all)
{
    uint64_t wake_ms = UINT64_MAX;
    for (uint32_t i = 0; all->waiting_n > 0 && i < all->context->map.groups; i++) {
        const struct redis_waiting *w = &all->waiting[i];
        if (!list_empty(&w->list) && w->wake_ms < wake_ms) {
            wake_ms = w->wake_ms;
        }
    }
    return wake_ms;
}

void redis_pendings_on_split(struct redis_pendings *all)
{
    struct slot_map map = all->context->map;
    uint32_t offshoot = map.groups - 1;
    list_for_each (it, next, &all->waiting[slot_origin(map.born, offshoot)].list) {
        struct redis_pending *p = list_entry(it, struct redis_pending, link);
        if (!p->d.conn->client->relayed && slot_map_group(map, p->slot) == offshoot) {
            stop_waiting(p);
            p->group = offshoot;
            wait_for_leader(p);
        }
    }
}

void redis_pendings_stop(struct redis_pendings *all)
{
    for (uint32_t i = 0; i < all->context->map.groups; i++) {
        struct redis_waiting *w = &all->waiting[i];
        while (!list_empty(&w->list)) {
            struct redis_pending *p = list_entry(w->list.next, struct redis_pending, link);
            stop_waiting(p);
            finish_cluster_down(p);
        }
    }
}

void redis_pendings_cancel_flush_waits(struct redis_pendings *all, struct redis_conn *c)
{
    /* A request cannot be withdrawn from its group, so move its deadline to now: the group then ends it. */
    list_for_each (it, next, &c->flush_waits) {
        list_entry(it, struct redis_pending, conn_link)->r.deadline_ms = all->context->now_ms;
    }
}

void redis_pendings_withdraw(struct redis_conn *c)
{
    list_for_each (it, next, &c->pending) {
        list_entry(it, struct redis_pending, conn_link)->r.is_withdrawn = true;
    }
}

void redis_pendings_init(struct redis_pendings *all, struct redis_context *context, struct redis_view *view)
{
    *all = (struct redis_pendings){.context = context, .view = view};
    all->waiting = xcalloc(LIMIT_GROUPS, sizeof *all->waiting);
    for (uint32_t i = 0; i < LIMIT_GROUPS; i++) {
        list_init(&all->waiting[i].list);
        all->waiting[i].wake_ms = UINT64_MAX;
    }
}

void redis_pendings_deinit(struct redis_pendings *all)
{
    CHECK(all->waiting_n == 0);
    free(all->waiting);
}
