#include "node/redis_port/relay/back.h"

#include <stdlib.h>
#include <string.h>

#include "node/redis_port/relay/envelope.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/prefetch.h"

enum {
    SPARE_REQUESTS_MAX = 1024,
    SPARE_KEEP_BYTES = 4096, /* of the arena and of the reply, in a request that is kept for reuse */
    BACK_SWEEP_MS = 1000,
    TIMEOUT_MS_MAX = 24 * 60 * 60 * 1000,
    ANSWER_HEAD_BYTES_MAX = 64 * 1024, /* with the versions of a WATCH */
};

/* A client of a front. It is kept for a moment after its last command, as the next one usually follows. */
struct back_client {
    struct hash_link in_table;
    struct list link;
    uint64_t node_id, id;
    struct redis_conn *conn;
    bool used; /* since the last sweep */
};

struct back_request {
    struct redis_envelope envelope; /* a question and a new session use only its reply, `once` and status */
    struct redis_back *back;
    struct list link; /* in one of the lists of redis_back */
    enum relay_kind kind;
    uint64_t node_id; /* 0: the connection has ended, and nobody gets the answer */
    uint64_t id;
    size_t bytes;           /* its share of redis_back.bytes */
    struct group_request r; /* of a question or a new session */
};

static struct redis_context *back_context(const struct redis_back *back)
{
    return back->dispatcher->context;
}

/* ---- Clients ---- */

/* Also the connection's id for the groups. Its lowest bits differ between fronts: see commit_delay.h. */
static uint64_t back_client_hash(uint64_t node_id, uint64_t id)
{
    return UINT64_C(3) << 62 | (id + node_id * (UINT64_C(1) << 44 | 21));
}

static struct back_client *find_back_client(const struct redis_back *back, uint64_t node_id, uint64_t id)
{
    struct hash_link *link = hash_table_first(&back->by_id, back_client_hash(node_id, id));
    for (; link != NULL; link = hash_table_next(link)) {
        struct back_client *client = list_entry(link, struct back_client, in_table);
        if (client->node_id == node_id && client->id == id) {
            return client;
        }
    }
    return NULL;
}

static struct redis_conn *use_back_client(struct redis_back *back, uint64_t node_id, uint64_t id)
{
    struct back_client *client = find_back_client(back, node_id, id);
    if (client == NULL) {
        client = xmalloc(sizeof *client);
        *client = (struct back_client){.node_id = node_id,
            .id = id,
            .conn = redis_conn_create(back->dispatcher->conns, id, "?:0", "?:0")};
        client->conn->group_conn = back_client_hash(node_id, id);
        client->conn->client->plain = client->conn->client->relayed = true;
        hash_table_insert(&back->by_id, &client->in_table, back_client_hash(node_id, id));
        list_push_back(&back->clients, &client->link);
    }
    client->used = true;
    return client->conn;
}

static void drop_back_client(struct redis_back *back, struct back_client *client)
{
    hash_table_remove(&back->by_id, &client->in_table);
    list_remove(&client->link);
    redis_dispatcher_on_close(back->dispatcher, client->conn);
    free(client);
}

static void drop_idle_clients(struct redis_back *back)
{
    list_for_each (it, next, &back->clients) {
        struct back_client *client = list_entry(it, struct back_client, link);
        if (!client->used && client->conn->refs == 1 && list_empty(&client->conn->held)) {
            drop_back_client(back, client);
        } else {
            client->used = false;
        }
    }
}

/* ---- Requests ---- */

/* Prefetch the memory of the first request in @requests, and the struct of the second. */
static void prefetch_back_requests(const struct list *requests)
{
    if (!list_empty(requests)) {
        const struct back_request *b = list_entry(requests->next, struct back_request, link);
        arena_prefetch(&b->envelope.request.arena);
        prefetch_bytes(b->envelope.request.reply.data, 1);
        prefetch_bytes(list_entry(b->link.next, struct back_request, link), offsetof(struct back_request, r));
    }
}

static void queue_back_answer(struct resp_request *request)
{
    struct back_request *b = list_entry(request, struct back_request, envelope.request);
    list_remove(&b->link);
    prefetch_back_requests(&b->back->running);
    list_push_back(b->envelope.wrote ? &b->back->written : &b->back->answered, &b->link);
}

static void renew_back_request(struct redis_envelope *envelope, uint64_t deadline_ms)
{
    const struct back_request *b = list_entry(envelope, struct back_request, envelope);
    envelope->deadline_ms = deadline_ms;
    if (b->node_id != 0) {
        b->back->answer(
            b->back->data, b->node_id, &(struct relay_message){.kind = RELAY_RENEWED, .id = b->id});
    }
}

static struct back_request *create_back_request(
    struct redis_back *back, uint64_t node_id, const struct relay_message *m)
{
    struct back_request *b;
    if (back->spare_n > 0) {
        back->spare_n--;
        b = list_entry(list_pop_front(&back->spare), struct back_request, link);
        prefetch_back_requests(&back->spare);
    } else {
        b = xcalloc(1, sizeof *b);
    }
    struct redis_envelope *e = &b->envelope;
    uint64_t now_us = redis_now_us(back_context(back));
    *e = (struct redis_envelope){.request = {.arena = e->request.arena,
                                     .reply = e->request.reply,
                                     .received_ms = now_us / 1000,
                                     .received_us = now_us,
                                     .on_reply = queue_back_answer},
        .protocol = (unsigned)m->protocol,
        .group = (uint32_t)m->group,
        .groups = (uint32_t)m->groups,
        .deadline_ms = now_us / 1000 + m->timeout_ms,
        .waited_ms = m->waited_ms,
        .patience_ms = (uint32_t)m->patience_ms,
        .renew = renew_back_request,
        .once = {m->session, m->sequence, m->first_awaited, &e->request.reply, m->kind == RELAY_QUESTION}};
    b->back = back;
    b->kind = (enum relay_kind)m->kind;
    b->node_id = node_id;
    b->id = m->id;
    b->bytes = 0;
    list_push_back(&back->running, &b->link);
    return b;
}

static void destroy_back_request(struct back_request *b)
{
    arena_deinit(&b->envelope.request.arena);
    buf_deinit(&b->envelope.request.reply);
    free(b);
}

static void release_back_request(struct redis_back *back, struct back_request *b)
{
    struct resp_request *request = &b->envelope.request;
    list_remove(&b->link);
    back->bytes -= b->bytes;
    arena_reset(&request->arena);
    if (back->spare_n == SPARE_REQUESTS_MAX || request->arena.bytes > SPARE_KEEP_BYTES ||
        request->reply.cap > SPARE_KEEP_BYTES) {
        destroy_back_request(b);
        return;
    }
    buf_clear(&request->reply);
    list_push_front(&back->spare, &b->link);
    back->spare_n++;
}

static void set_back_error(struct back_request *b, const char *error)
{
    struct resp_writer w = {.out = &b->envelope.request.reply, .protocol = 2};
    buf_deinit(w.out);
    resp_error(&w, error);
}

/* ---- Commands ---- */

static bool decode_back_commands(struct back_request *b, const struct relay_message *m)
{
    struct redis_envelope *e = &b->envelope;
    if (m->body.len == 0 || (m->protocol != 2 && m->protocol != 3)) {
        return false;
    }
    struct bytes body =
        bytes_of(memcpy(arena_alloc(&e->request.arena, m->body.len), m->body.data, m->body.len), m->body.len);
    if (!relay_commands_decode(body, &e->request.arena, &e->commands)) {
        return false;
    }
    e->request.args = e->commands.command.args;
    e->request.n = e->commands.command.n;
    return true;
}

/* A new flow has no round, and so defers commands until one opens a round. Otherwise a command could overtake
 * one that a dropped flow has deferred. */
static void join_round(struct redis_envelope *e, struct redis_flow *flow, size_t opened_bytes)
{
    if (opened_bytes != 0) {
        flow->round++;
        flow->round_bytes = opened_bytes;
        flow->reply_bytes = 0;
    }
    e->flow = flow;
    e->round = flow->round;
}

static void run_back_command(struct redis_back *back, struct back_request *b, const struct relay_message *m)
{
    const struct redis_port_config *config = &back_context(back)->config;
    struct resp_request *request = &b->envelope.request;
    struct redis_conn *c = use_back_client(back, b->node_id, m->client);
    if (m->patience_ms != 0) {
        join_round(&b->envelope, redis_conn_flow(c, b->envelope.group), m->round_bytes);
    }
    const char *error = NULL;
    if (b->node_id != config->node_id && back->bytes > config->client_bytes) {
        error = "OOM the leader's memory for clients is used up; nothing was done; try again later";
    } else if (!access_adopt_login(config->access, m->user, &b->envelope.login) ||
               (m->user_is_limited != 0 &&
                   !access_has_users(config->access))) { /* scripts and listings would see all keys */
        error = "NOPERM the leader does not know this user: give all nodes the same users";
    }
    if (error != NULL) {
        set_back_error(b, error);
        queue_back_answer(request);
        return;
    }
    if (b->node_id != config->node_id) { /* this node's own clients are counted by their server */
        b->bytes = sizeof *b + sizeof(struct redis_pending) + request->arena.bytes;
        back->bytes += b->bytes;
    }
    request->client = c;
    redis_dispatcher_on_request(back->dispatcher, request);
}

/* ---- Questions and sessions ---- */

static void back_request_done(struct group_request *r)
{
    struct back_request *b = list_entry(r, struct back_request, r);
    b->envelope.decided = r->status != STATUS_NOT_LEADER;
    b->envelope.status = b->envelope.decided ? r->status : STATUS_OK;
    queue_back_answer(&b->envelope.request);
}

static void submit_back_request(struct redis_back *back, struct back_request *b)
{
    b->r = (struct group_request){
        .op = GROUP_OPEN_SESSION, .deadline_ms = b->envelope.deadline_ms, .done = back_request_done};
    if (b->kind == RELAY_QUESTION) {
        b->r.op = GROUP_TRANSACTION;
        b->r.transaction.once = &b->envelope.once;
    }
    group_submit(redis_group_at(back_context(back), b->envelope.group), &b->r);
}

/* ---- Answers ---- */

static enum relay_kind judge_command(const struct back_request *b)
{
    const struct redis_envelope *e = &b->envelope;
    if (e->status == STATUS_UNKNOWN) {
        return RELAY_IN_DOUBT;
    }
    /* The reply is empty if the command was dropped because its client has gone, or this node is stopping. */
    if (e->request.not_run || e->request.reply.len == 0 || e->status == STATUS_CONDITION_FAILED ||
        e->status == STATUS_SESSION_EXPIRED) {
        return RELAY_NOT_RUN;
    }
    return RELAY_DONE;
}

static enum relay_kind judge_question(struct back_request *b)
{
    struct redis_envelope *e = &b->envelope;
    if (e->status == STATUS_CONDITION_FAILED) {
        return RELAY_NOT_RUN;
    }
    if (e->status == STATUS_SESSION_EXPIRED) {
        set_back_error(
            b, "UNKNOWN the answer was lost, and the leader no longer knows whether the write was executed");
    } else if (!e->decided || e->status != STATUS_OK) {
        return RELAY_IN_DOUBT;
    } else if (e->request.reply.len == 0) {
        e->status = STATUS_UNKNOWN;
        set_back_error(b, "UNKNOWN the write was executed, but its reply was lost, and was too long to keep");
    }
    e->wrote = true;
    return RELAY_DONE;
}

static enum relay_kind judge_session(struct back_request *b, struct relay_message *answer)
{
    if (!b->envelope.decided) {
        return RELAY_NOT_RUN;
    }
    switch (b->envelope.status) {
    case STATUS_OK:
        answer->session = b->r.index;
        return RELAY_DONE;
    case STATUS_UNAVAILABLE:
    case STATUS_UNKNOWN:
    case STATUS_TIMEOUT:
    case STATUS_SHUTTING_DOWN:
        return RELAY_NOT_RUN;
    default:
        redis_write_status_error(&(struct resp_writer){.out = &b->envelope.request.reply, .protocol = 2},
            b->envelope.status, NULL);
        return RELAY_DONE;
    }
}

uint64_t redis_session_results_max(const struct group *group)
{
    const struct sessions *sessions = &group_state(group)->sessions;
    if (sessions->result_count == 0) {
        return 0;
    }
    uint64_t result_bytes = (sessions->bytes - sessions->count * SESSION_BYTES) / sessions->result_count;
    uint64_t results = sessions->bytes_max / 4 / result_bytes;
    return results > 0 ? results : 1;
}

/* Replace a long reply by an error if the front does not read as fast as replies arise. */
static void limit_back_reply(struct redis_back *back, struct back_request *b)
{
    const struct redis_port_config *config = &back_context(back)->config;
    const struct resp_request *request = &b->envelope.request;
    if (request->reply.len <= GROUP_KEPT_REPLY_BYTES_MAX || b->node_id == config->node_id) {
        return;
    }
    if (request->reply.len > RELAY_BACK_FRAME_BYTES_MAX - ANSWER_HEAD_BYTES_MAX ||
        config->ops->relay_unsent_bytes(config->data, b->node_id, RELAY_BACK) > config->client_bytes) {
        b->envelope.decided = false;
        b->envelope.status = STATUS_OK;
        set_back_error(
            b, b->envelope.wrote
                   ? "UNKNOWN the write was executed, but the leader has no room for so long a reply"
                   : "OOM the leader's memory for clients has no room for so long a reply");
    }
}

static void send_back_answer(struct redis_back *back, struct back_request *b)
{
    const struct redis_envelope *e = &b->envelope;
    struct relay_message answer = {.id = b->id};
    if (b->kind == RELAY_RUN) {
        answer.kind = judge_command(b);
    } else if (b->kind == RELAY_QUESTION) {
        answer.kind = judge_question(b);
    } else {
        answer.kind = judge_session(b, &answer);
    }
    if (answer.kind == RELAY_DONE) {
        limit_back_reply(back, b);
        answer.body = buf_bytes(&e->request.reply);
    }
    const struct redis_context *context = back_context(back);
    answer.wrote = e->wrote;
    if (answer.kind == RELAY_NOT_RUN && b->kind == RELAY_RUN && !e->begun && e->group < context->map.groups &&
        redis_group_has_split(context, e->group, e->groups)) {
        answer.groups = redis_map_of_group(context, e->group).groups;
        answer.refused_by_split = true;
    }
    if (e->wrote) {
        answer.results_max = redis_session_results_max(redis_group_at(context, e->group));
    }
    answer.deferred = e->deferred;
    answer.cross_slot = e->cross_slot;
    answer.adds_keys = e->adds_keys;
    answer.too_big = e->too_big;
    answer.decided = e->decided;
    answer.status = e->status;
    answer.disk_us = e->waits.disk_us;
    answer.quorum_us = e->waits.quorum_us;
    answer.database_us = e->waits.database_us;
    answer.versions = e->versions;
    back->answer(back->data, b->node_id, &answer);
}

void redis_back_send_answers(struct redis_back *back)
{
    list_splice_back(&back->answered, &back->written);
    while (!list_empty(&back->answered)) {
        struct back_request *b = list_entry(back->answered.next, struct back_request, link);
        if (b->node_id != 0) {
            send_back_answer(back, b);
        }
        release_back_request(back, b);
    }
    if (back_context(back)->now_ms >= back->sweep_ms) {
        back->sweep_ms = back_context(back)->now_ms + BACK_SWEEP_MS;
        drop_idle_clients(back);
    }
}

/* ---- Events ---- */

bool redis_back_receive(struct redis_back *back, uint64_t node_id, const struct relay_message *m)
{
    if (m->kind == RELAY_CLIENT_GONE) {
        struct back_client *client = find_back_client(back, node_id, m->client);
        if (client != NULL && m->is_abandoned != 0) {
            redis_pendings_withdraw(client->conn);
        }
        if (client != NULL) {
            drop_back_client(back, client);
        }
        return true;
    }
    const struct redis_context *context = back_context(back);
    if (m->groups < context->map.born || m->groups > LIMIT_GROUPS || m->group >= m->groups ||
        m->timeout_ms > TIMEOUT_MS_MAX || m->patience_ms > TIMEOUT_MS_MAX) {
        return false;
    }
    struct back_request *b = create_back_request(back, node_id, m);
    if (m->kind == RELAY_RUN && !decode_back_commands(b, m)) {
        release_back_request(back, b);
        return false;
    }
    if (context->closing || m->group >= context->map.groups) {
        queue_back_answer(&b->envelope.request);
    } else if (m->kind == RELAY_RUN) {
        run_back_command(back, b, m);
    } else {
        submit_back_request(back, b);
    }
    return true;
}

static void orphan_back_requests(struct list *requests, uint64_t node_id)
{
    list_for_each (it, next, requests) {
        struct back_request *b = list_entry(it, struct back_request, link);
        if (b->node_id == node_id) {
            b->node_id = 0;
        }
    }
}

void redis_back_on_closed(struct redis_back *back, uint64_t node_id)
{
    orphan_back_requests(&back->running, node_id);
    orphan_back_requests(&back->answered, node_id);
    orphan_back_requests(&back->written, node_id);
    list_for_each (it, next, &back->clients) {
        struct back_client *client = list_entry(it, struct back_client, link);
        if (client->node_id == node_id) {
            /* The front will ask. If it has died, its clients resend. */
            redis_pendings_withdraw(client->conn);
            drop_back_client(back, client);
        }
    }
}

void redis_back_init(struct redis_back *back, struct redis_dispatcher *dispatcher)
{
    *back = (struct redis_back){.dispatcher = dispatcher};
    list_init(&back->clients);
    list_init(&back->running);
    list_init(&back->answered);
    list_init(&back->written);
    list_init(&back->spare);
}

void redis_back_deinit(struct redis_back *back)
{
    list_for_each (it, next, &back->clients) {
        drop_back_client(back, list_entry(it, struct back_client, link));
    }
    CHECK(list_empty(&back->running));
    list_splice_back(&back->spare, &back->answered);
    list_splice_back(&back->spare, &back->written);
    list_for_each (it, next, &back->spare) {
        destroy_back_request(list_entry(it, struct back_request, link));
    }
    hash_table_deinit(&back->by_id);
}
