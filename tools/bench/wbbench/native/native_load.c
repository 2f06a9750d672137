#include "tools/bench/wbbench/native/native_load.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/status.h"
#include "proto/pb.h"
#include "tools/bench/wbbench/native/route.h"
#include "tools/bench/wbbench/native/wire.h"

enum {
    RECONNECT_PAUSE_MS = 100, /* between two tries to connect to a node */
    REFUSED_PAUSE_MS = 50,    /* after an error, unless the node names a pause */
    TOPOLOGY_EVERY_MS = 50,   /* how often to ask for the topology while a leader is unknown */
    ANSWER_GRACE_MS = 1000,   /* a node sends TIMEOUT at the deadline; this much later we stop waiting */
    LOGIN_DELAY_MS = 1200,    /* how long a node may delay a login after wrong passwords */
    TOPOLOGY_ID = 1,
    LOGIN_ID = 2,
};

enum slot_state {
    SLOT_FREE,
    SLOT_SENT,
    SLOT_WAITING, /* the request will be sent again at due_ms */
    SLOT_PAUSED,  /* after a failure, or for the rate: the slot begins its next request at due_ms */
};

/* A place for one request in flight; each client has `pipeline` of them. Unrelated to the slots of keys. The
 * request's id is WIRE_ID_FIRST + the slot's index. */
struct slot {
    enum slot_state state;
    bool read;
    int node; /* where the request was sent */
    unsigned tries;
    uint32_t key;
    uint64_t start_ns; /* of the first try */
    uint64_t due_ms;
    struct list link; /* in native_load.waiting, or in session.sent */
    struct client *client;
    /* Of the last try: */
    struct native_session *session; /* NULL for a read, and without sessions */
    uint64_t session_id;            /* 0: the try opens the session, and the write follows */
    uint64_t sequence;
};

/* A client's session with one group. */
struct native_session {
    uint64_t id;       /* 0: not open */
    uint64_t sequence; /* of the latest write */
    struct list sent;  /* the slots that wait for an answer, oldest first */
};

struct client {
    struct native_load *native;
    struct link *links;                /* by node; owned by the load */
    uint64_t retry_at_ms[LIMIT_NODES]; /* no new connection to the node before this time */
    struct slot *slots;
    struct native_session *sessions[LIMIT_GROUPS]; /* NULL until the first write to the group */
};

struct native_load {
    struct load load; /* load.busy counts the slots that are not SLOT_FREE */
    const struct native_options *options;
    struct native_result *result;
    struct list waiting; /* slots in SLOT_WAITING or SLOT_PAUSED */
    struct route route;
    struct wire_template set;
    struct wire_template get;
    char key[LIMIT_KEY_BYTES]; /* the prefix, then the digits of the key that was formatted last */
    size_t key_len;
    struct keys keys;
    struct client *clients;
    uint64_t issued; /* requests begun so far */
    struct arena arena;
};

static struct native_load *native_load_of(struct load *load)
{
    return list_entry(load, struct native_load, load);
}

static uint64_t now_ms(const struct native_load *n)
{
    return uv_now(&n->load.loop);
}

static bool native_is_ending(const struct native_load *n)
{
    return n->load.stage >= LOAD_ENDING;
}

/* ---- the login ---- */

static void native_log_in(struct link *link, const struct client_access *access)
{
    wire_login_request(LOGIN_ID, access->user, access->password, link_output(link));
}

/* A node that is too old to have users answers INVALID, and serves us anyway. */
static bool is_accepted_login(const Wbrpc__Response *r)
{
    return r != NULL && r->id == LOGIN_ID && (r->status == STATUS_OK || r->status == STATUS_INVALID);
}

/* Returns why the node refuses this client, or NULL if @r is no such refusal. */
static const char *login_refusal(const Wbrpc__Response *r)
{
    if (r != NULL && r->topology != NULL && r->topology->login_needed) {
        return "it wants a user and a password: see --user and --password-file";
    }
    if (r != NULL && r->status == STATUS_WRONG_PASSWORD) {
        return "it refuses the user or the password";
    }
    if (r != NULL && r->status == STATUS_TLS_REFUSED) {
        return "it requires TLS: see --tls";
    }
    return NULL;
}

/* ---- one request ---- */

static void slot_begin(struct slot *s);

static void slot_wait(struct slot *s, enum slot_state state, uint64_t pause_ms)
{
    struct native_load *n = s->client->native;
    s->state = state;
    s->due_ms = now_ms(n) + pause_ms;
    list_remove(&s->link);
    list_push_back(&n->waiting, &s->link);
}

/* The slot's request is finished, successfully or not: begin the next request. */
static void slot_next(struct slot *s)
{
    s->state = SLOT_FREE;
    list_remove(&s->link);
    s->client->native->load.busy--;
    slot_begin(s);
}

static void slot_refused(struct slot *s, unsigned status, uint64_t pause_ms)
{
    struct native_load *n = s->client->native;
    n->result->errors[status < NATIVE_STATUSES ? status : NATIVE_STATUSES - 1]++;
    if (native_is_ending(n)) {
        slot_next(s);
    } else {
        slot_wait(s, SLOT_PAUSED, pause_ms);
    }
}

/* The request was not executed. Send it again after @pause_ms, unless its deadline or the run is over. */
static void slot_retry(struct slot *s, unsigned status, uint64_t pause_ms)
{
    struct native_load *n = s->client->native;
    s->tries++;
    if (native_is_ending(n)) {
        slot_next(s); /* counts neither as a success nor as an error */
        return;
    }
    if ((uv_hrtime() - s->start_ns) / 1000000 >= n->options->deadline_ms) {
        slot_refused(s, status, LOAD_TICK_MS);
        return;
    }
    n->result->retries++;
    slot_wait(s, SLOT_WAITING, pause_ms);
}

/* The result is valid until the next call. */
static struct bytes native_format_key(struct native_load *n, uint32_t key)
{
    load_write_digits(key, n->key + n->key_len - LOAD_KEY_DIGITS);
    return bytes_of(n->key, n->key_len);
}

/* Send the slot's write in the client's session with @group. If that session is not open, the first slot
 * opens it, and the others wait. A try is only repeated if it was not executed, so each try takes a new
 * sequence. */
static void slot_send_in_session(struct slot *s, uint32_t group, struct buf *out)
{
    struct native_load *n = s->client->native;
    struct native_session *session = s->client->sessions[group];
    if (session == NULL) {
        session = s->client->sessions[group] = xcalloc(1, sizeof *session);
        list_init(&session->sent);
    }
    uint32_t id = WIRE_ID_FIRST + (uint32_t)(s - s->client->slots);
    if (session->id == 0 && !list_empty(&session->sent)) {
        slot_wait(s, SLOT_WAITING, 0);
        return;
    }
    s->session = session;
    s->session_id = session->id;
    list_push_back(&session->sent, &s->link);
    if (session->id == 0) {
        wire_session_request(id, n->route.group_count, group, n->options->deadline_ms, out);
        return;
    }
    s->sequence = ++session->sequence;
    Wbrpc__Once once = WBRPC__ONCE__INIT;
    once.session = session->id;
    once.sequence = s->sequence;
    once.first_awaited = list_entry(session->sent.next, struct slot, link)->sequence;
    wire_request(&n->set, id, n->route.group_count, &once, n->key, out);
}

static void slot_send(struct slot *s)
{
    struct client *c = s->client;
    struct native_load *n = c->native;
    uint32_t group = route_group(&n->route, native_format_key(n, s->key));
    int node = n->route.leaders[group];
    if (node == ROUTE_NONE) {
        slot_retry(s, STATUS_UNAVAILABLE, LOAD_TICK_MS);
        return;
    }
    struct link *l = &c->links[node];
    if (l->state == LINK_CLOSED) {
        if (now_ms(n) < c->retry_at_ms[node] || !load_resolve(&n->load, node)) {
            slot_retry(s, STATUS_UNAVAILABLE, LOAD_TICK_MS);
            return;
        }
        load_connect(&n->load, l, node, c);
    }
    if (l->state == LINK_CLOSING) {
        slot_retry(s, STATUS_UNAVAILABLE, LOAD_TICK_MS);
        return;
    }
    s->state = SLOT_SENT;
    s->node = node;
    s->session = NULL;
    if (s->read || n->options->no_sessions) {
        uint32_t id = WIRE_ID_FIRST + (uint32_t)(s - c->slots);
        wire_request(s->read ? &n->get : &n->set, id, n->route.group_count, NULL, n->key, link_output(l));
    } else {
        slot_send_in_session(s, group, link_output(l));
    }
}

static void slot_begin(struct slot *s)
{
    struct native_load *n = s->client->native;
    const struct native_options *o = n->options;
    if (native_is_ending(n) || (o->requests != 0 && n->issued >= o->requests)) {
        return;
    }
    n->load.busy++;
    if (!load_rate_allows(&n->load, n->issued + 1)) {
        slot_wait(s, SLOT_PAUSED, 0);
        return;
    }
    n->issued++;
    s->read = o->ratio > 0 && keys_random(&n->keys) < o->ratio;
    s->key = (uint32_t)keys_next(&n->keys);
    s->tries = 0;
    s->start_ns = uv_hrtime();
    slot_send(s);
}

static void slot_ok(struct slot *s, const struct wire_answer *a)
{
    struct native_load *n = s->client->native;
    if (s->session != NULL && s->session_id == 0) {
        s->session->id = a->session;
        list_remove(&s->link);
        slot_send(s);
        return;
    }
    uint64_t now = uv_hrtime();
    histogram_add(s->read ? &n->result->reads : &n->result->writes, now - s->start_ns);
    if (s->read && !a->found) {
        n->result->misses++;
    }
    load_note_ok(&n->load, now);
    slot_next(s);
}

static void slot_redirect(struct slot *s, const struct wire_answer *a)
{
    struct native_load *n = s->client->native;
    uint32_t group = route_group(&n->route, native_format_key(n, s->key));
    int node = node_list_add(&n->route.nodes, a->leader); /* ROUTE_NONE if no leader is named */
    n->result->redirects++;
    if (node != s->node && n->route.leaders[group] == s->node) {
        n->route.leaders[group] = (int8_t)node;
    }
    /* Follow a redirect of the first try at once. Later tries pause, because two nodes may each name the
     * other as the leader. */
    slot_retry(s, STATUS_NOT_LEADER, s->tries == 0 && node != ROUTE_NONE ? 0 : LOAD_TICK_MS);
}

static void slot_answer(struct slot *s, const struct wire_answer *a)
{
    struct native_load *n = s->client->native;
    route_grow(&n->route, a->group_count);
    if (a->status == STATUS_CROSS_GROUP) { /* the group of a new session has split */
        slot_retry(s, a->status, 0);
        return;
    }
    if (a->message.len > 0 && a->status != STATUS_NOT_LEADER) {
        snprintf(n->result->last_error, sizeof n->result->last_error, "%.*s", (int)a->message.len,
            (const char *)a->message.data);
    }
    switch (a->status) {
    case STATUS_NOT_FOUND:
    case STATUS_OK:
        slot_ok(s, a);
        break;
    case STATUS_NOT_LEADER:
        slot_redirect(s, a);
        break;
    case STATUS_UNAVAILABLE:
    case STATUS_SHUTTING_DOWN:
        slot_retry(s, a->status, a->retry_after_ms != 0 ? a->retry_after_ms : LOAD_TICK_MS);
        break;
    case STATUS_SESSION_EXPIRED:
        if (s->session != NULL && s->session->id == s->session_id) {
            s->session->id = 0;
        }
        slot_retry(s, a->status, 0);
        break;
    case STATUS_UNKNOWN:
        n->result->unknown++;
        slot_next(s);
        break;
    default:
        slot_refused(s, a->status, a->retry_after_ms != 0 ? a->retry_after_ms : REFUSED_PAUSE_MS);
        break;
    }
}

/* No answer will come, because the connection broke (@broken) or the node stayed silent. */
static void slot_lost(struct slot *s, bool broken)
{
    struct native_load *n = s->client->native;
    if (broken && !s->read) {
        n->result->unknown++;
    } else {
        n->result->unanswered++;
    }
    if (native_is_ending(n)) {
        slot_next(s);
    } else {
        slot_wait(s, SLOT_PAUSED, LOAD_TICK_MS);
    }
}

/* ---- clients' connections ---- */

static bool is_goodbye(const Wbrpc__Response *r)
{
    return r != NULL && r->id == 0 && r->status == STATUS_SHUTTING_DOWN;
}

/* The node is shutting down. Its goodbye promises that it has not executed the unanswered requests, so retry
 * them. */
static void take_goodbye(struct link *l)
{
    struct client *c = l->data;
    struct native_load *n = c->native;
    int node = (int)(l - c->links);
    link_close(l); /* before the retries, so that they do not use this connection */
    c->retry_at_ms[node] = now_ms(n) + RECONNECT_PAUSE_MS;
    route_forget_node(&n->route, node);
    for (unsigned i = 0; i < n->options->common.pipeline; i++) {
        struct slot *s = &c->slots[i];
        if (s->state == SLOT_SENT && s->node == node) {
            slot_retry(s, STATUS_SHUTTING_DOWN, LOAD_TICK_MS);
        }
    }
}

/* Handle a frame that answers no slot's request. The login's answer and a node's goodbye are expected; after
 * any other frame, close the link. */
static void on_client_strange_frame(struct link *l, struct bytes payload)
{
    struct native_load *n = ((struct client *)l->data)->native;
    const Wbrpc__Response *r = (Wbrpc__Response *)pb_unpack(&wbrpc__response__descriptor, payload, &n->arena);
    if (is_goodbye(r)) {
        take_goodbye(l);
    } else if (!is_accepted_login(r)) {
        if (login_refusal(r) != NULL) {
            snprintf(n->result->last_error, sizeof n->result->last_error, "a node: %s", login_refusal(r));
        }
        link_close(l);
    }
    arena_reset(&n->arena);
}

static void on_client_frame(struct link *l, struct bytes payload)
{
    struct client *c = l->data;
    struct wire_answer a;
    if (!wire_answer_parse(payload, &a) || a.id < WIRE_ID_FIRST ||
        a.id - WIRE_ID_FIRST >= c->native->options->common.pipeline) {
        on_client_strange_frame(l, payload);
        return;
    }
    struct slot *s = &c->slots[a.id - WIRE_ID_FIRST];
    if (s->state != SLOT_SENT || s->node != (int)(l - c->links)) {
        link_close(l);
        return;
    }
    slot_answer(s, &a);
}

static void on_client_closed(struct link *l, bool was_open)
{
    struct client *c = l->data;
    struct native_load *n = c->native;
    int node = (int)(l - c->links);
    if (l->tls_error != NULL) {
        snprintf(n->result->last_error, sizeof n->result->last_error, "%s", l->tls_error);
    }
    if (was_open) {
        if (n->load.stage != LOAD_CLOSING) {
            n->result->reconnects++;
        }
    } else {
        c->retry_at_ms[node] = now_ms(n) + RECONNECT_PAUSE_MS;
        route_forget_node(&n->route, node);
    }
    for (unsigned i = 0; i < n->options->common.pipeline; i++) {
        struct slot *s = &c->slots[i];
        if (s->state != SLOT_SENT || s->node != node) {
            continue;
        }
        if (was_open) {
            slot_lost(s, true);
        } else {
            slot_retry(s, STATUS_UNAVAILABLE, LOAD_TICK_MS); /* the request was never sent */
        }
    }
}

/* ---- the topology ---- */

static bool all_led(const struct native_load *n)
{
    for (uint32_t i = 0; i < n->route.group_count; i++) {
        if (n->route.leaders[i] == ROUTE_NONE) {
            return false;
        }
    }
    return n->route.group_count > 0;
}

static void on_control_frame(struct link *l, struct bytes payload)
{
    struct load *load = l->data;
    struct native_load *n = native_load_of(load);
    const char *address = n->route.nodes.addresses[load->control_node];
    Wbrpc__Response *r = (Wbrpc__Response *)pb_unpack(&wbrpc__response__descriptor, payload, &n->arena);
    if (is_accepted_login(r)) {
        arena_reset(&n->arena);
        return;
    }
    load->asked_ms = 0;
    if (is_goodbye(r)) {
        link_close(l); /* the next question goes to another node */
    } else if (login_refusal(r) != NULL) {
        snprintf(load->error, sizeof load->error, "%.100s: %s", address, login_refusal(r));
        load->denied = true;
        link_close(l);
    } else if (r == NULL || r->topology == NULL || !route_learn(&n->route, r->topology)) {
        snprintf(load->error, sizeof load->error, "%.100s: not a wbcache node of this cluster", address);
        link_close(l);
    } else if (!load->started && all_led(n)) {
        load_start(load);
    } else if (!load->started) {
        snprintf(load->error, sizeof load->error, "a group has no leader");
    }
    arena_reset(&n->arena);
}

/* Ask for the topology while some group's leader is unknown. Each question goes to another node, because a
 * node that is cut off from the others never learns of a new leader. */
static void ask_topology(struct load *load)
{
    uint64_t patience_ms = ANSWER_GRACE_MS;
    if (load->options->access.logs_in) {
        patience_ms += LOGIN_DELAY_MS;
    }
    if (load->asked_ms != 0 && uv_now(&load->loop) - load->asked_ms > patience_ms) {
        link_close(&load->control);
        return;
    }
    if (!load_may_ask(load) || all_led(native_load_of(load))) {
        return;
    }
    if (load->control.state == LINK_OPEN && load->nodes->n > 1) {
        link_close(&load->control);
        return;
    }
    struct buf *out = load_ask(load, TOPOLOGY_EVERY_MS);
    if (out != NULL) {
        wire_topology_request(TOPOLOGY_ID, out);
    }
}

/* ---- the run ---- */

/* Close each connection on which a request is still unanswered long after its deadline. */
static void give_up_silent(struct native_load *n)
{
    uint64_t limit_ns = ((uint64_t)n->options->deadline_ms + ANSWER_GRACE_MS) * 1000000U;
    uint64_t now = uv_hrtime();
    for (unsigned i = 0; i < n->options->common.clients; i++) {
        struct client *c = &n->clients[i];
        for (unsigned j = 0; j < n->options->common.pipeline; j++) {
            struct slot *s = &c->slots[j];
            if (s->state == SLOT_SENT && now - s->start_ns > limit_ns) {
                struct link *l = &c->links[s->node];
                slot_lost(s, false);
                route_forget_node(&n->route, s->node); /* another node may be the leader by now */
                link_close(l);
            }
        }
    }
}

/* Continue the slots whose pause is over. When the run is ending, free all waiting slots instead. */
static void wake_slots(struct native_load *n)
{
    struct list due;
    list_init(&due);
    list_splice_back(&due, &n->waiting);
    struct list *node;
    while ((node = list_pop_front(&due)) != NULL) {
        struct slot *s = list_entry(node, struct slot, link);
        if (native_is_ending(n)) {
            slot_next(s);
        } else if (now_ms(n) < s->due_ms) {
            list_push_back(&n->waiting, node);
        } else if (s->state == SLOT_PAUSED) {
            slot_next(s);
        } else {
            slot_send(s);
        }
    }
}

static void native_on_tick(struct load *load)
{
    struct native_load *n = native_load_of(load);
    wake_slots(n);
    give_up_silent(n);
    if (!native_is_ending(n)) {
        ask_topology(load);
    }
}

static void native_start_client(struct load *load, unsigned client)
{
    struct client *c = &native_load_of(load)->clients[client];
    for (unsigned i = 0; i < load->options->pipeline; i++) {
        slot_begin(&c->slots[i]);
    }
}

static const struct load_protocol native_protocol = {
    .client_events = {.frame = on_client_frame, .closed = on_client_closed},
    .control_events = {.frame = on_control_frame, .closed = load_on_control_closed},
    .log_in = native_log_in,
    .look = ask_topology,
    .start_client = native_start_client,
    .tick = native_on_tick,
};

static void native_init_clients(struct native_load *n)
{
    const struct load_options *o = &n->options->common;
    n->clients = xcalloc(o->clients, sizeof *n->clients);
    for (unsigned i = 0; i < o->clients; i++) {
        struct client *c = &n->clients[i];
        c->native = n;
        c->links = load_links(&n->load, i);
        c->slots = xcalloc(o->pipeline, sizeof *c->slots);
        for (unsigned j = 0; j < o->pipeline; j++) {
            c->slots[j].client = c;
            list_init(&c->slots[j].link);
        }
    }
}

static void native_init_requests(struct native_load *n)
{
    const struct native_options *o = n->options;
    size_t prefix_len = strlen(o->common.key_prefix);
    n->key_len = prefix_len + LOAD_KEY_DIGITS;
    CHECK(n->key_len <= sizeof n->key);
    memcpy(n->key, o->common.key_prefix, prefix_len);
    char *value = load_make_value(&o->common);
    wire_template_set(
        &n->set, n->key_len, bytes_of(value, o->common.value_bytes), o->expire_ms, o->deadline_ms);
    wire_template_get(&n->get, n->key_len, o->deadline_ms);
    free(value);
    keys_init(&n->keys, o->common.keys, o->distribution, o->theta, o->common.seed);
}

static void native_load_destroy(struct native_load *n)
{
    for (unsigned i = 0; i < n->options->common.clients; i++) {
        free(n->clients[i].slots);
        for (uint32_t g = 0; g < n->route.group_count; g++) {
            free(n->clients[i].sessions[g]);
        }
    }
    free(n->clients);
    wire_template_deinit(&n->set);
    wire_template_deinit(&n->get);
    arena_deinit(&n->arena);
    free(n);
}

static uint64_t native_elapsed_ns(const struct load *load)
{
    uint64_t elapsed_ns = load->last_ok_ns - load->start_ns;
    bool time_ran_out = load->end_ns != 0;
    if (time_ran_out && elapsed_ns < load->measured_ms * 1000000) {
        return load->measured_ms * 1000000;
    }
    return elapsed_ns;
}

bool native_load_run(
    const struct native_options *options, struct native_result *out, char *errmsg, size_t errmsg_len)
{
    memset(out, 0, sizeof *out);
    histogram_init(&out->reads);
    histogram_init(&out->writes);
    struct native_load *n = xcalloc(1, sizeof *n);
    n->options = options;
    n->result = out;
    if (!route_init(&n->route, options->common.nodes)) {
        snprintf(errmsg, errmsg_len, "'%s' is not HOST:PORT,HOST:PORT,...", options->common.nodes);
        free(n);
        return false;
    }
    list_init(&n->waiting);
    arena_init(&n->arena);
    native_init_requests(n);
    load_init(&n->load, &native_protocol, &options->common, &n->route.nodes);
    n->load.measured_ms = options->seconds != 0 ? options->seconds * UINT64_C(1000) : LOAD_FOREVER_MS;
    native_init_clients(n);
    bool ok = load_run(&n->load);
    if (ok) {
        out->elapsed_ns = native_elapsed_ns(&n->load);
        out->longest_pause_ns = n->load.longest_pause_ns;
    } else {
        snprintf(errmsg, errmsg_len, "%s", n->load.error);
    }
    native_load_destroy(n);
    return ok;
}
