/* MULTI, EXEC, DISCARD, WATCH and UNWATCH. A transaction is one request to the group of its keys. Its
 * evaluation first compares the versions of the watched keys and then runs the queued commands one after
 * another. So all of it is one log entry, and no other command runs in between. WATCH is a request, too: it
 * reads the versions. */
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/redis_port_job.h"
#include "proto/base/alloc.h"
#include "proto/limits.h"
#include "proto/slot.h"

static void reply_ok(struct redis_dispatch *d)
{
    struct resp_writer w = redis_writer(d);
    resp_simple(&w, "OK");
    redis_reply(d);
}

/* ---- Queueing commands ---- */

void redis_release_multi_bytes(struct redis_port *port, struct redis_conn *c)
{
    port->multi_bytes -= c->multi_bytes;
    c->multi_bytes = 0;
}

void redis_update_multi_bytes(struct redis_port *port, struct redis_conn *c)
{
    size_t bytes = c->client->multi_arena.bytes + c->client->watch_arena.bytes;
    port->multi_bytes += bytes - c->multi_bytes;
    c->multi_bytes = bytes;
}

void redis_end_multi(struct redis_dispatch *d)
{
    redis_client_end_multi(d->conn->client);
    redis_update_multi_bytes(d->port, d->conn);
}

static void end_watches(struct redis_dispatch *d)
{
    d->conn->watch_epoch++;
    redis_client_unwatch(d->conn->client);
    redis_update_multi_bytes(d->port, d->conn);
}

/* End a transaction without running it. */
static void discard_transaction(struct redis_dispatch *d)
{
    redis_end_multi(d);
    end_watches(d);
}

void redis_dispatch_multi(struct redis_dispatch *d)
{
    if (d->conn->client->in_multi) {
        redis_reply_error(d, "ERR MULTI calls can not be nested");
        return;
    }
    d->conn->client->in_multi = true;
    reply_ok(d);
}

void redis_dispatch_discard(struct redis_dispatch *d)
{
    if (!d->conn->client->in_multi) {
        redis_reply_error(d, "ERR DISCARD without MULTI");
        return;
    }
    discard_transaction(d);
    reply_ok(d);
}

/* Check that this node serves the slot of the command's keys. If not, reject the command and return false. */
static bool check_keys_led_here(struct redis_dispatch *d)
{
    const struct redis_client *client = d->conn->client;
    uint32_t few[REDIS_FEW_KEYS];
    const uint32_t *at;
    uint16_t slot = 0;
    if (redis_command_keys(d->command, d->request->args, d->request->n, NULL, 0) == 0) {
        return true;
    }
    if (redis_find_keys(d, &at, few, &slot) == 0) {
        return false;
    }
    struct resp_writer w = redis_writer(d);
    bool may_be_stale = client->readonly && !redis_command_may_write(d->command);
    if (may_be_stale || !redis_write_moved(d->port, slot, &w)) {
        return true;
    }
    d->conn->client->multi_failed = true;
    redis_reply(d);
    return false;
}

/* Check that all connections together may queue and watch @bytes more. If not, reject the command and return
 * false. */
static bool multi_memory_fits(struct redis_dispatch *d, size_t bytes)
{
    if (d->port->multi_bytes + bytes > d->port->config.multi_bytes_max) {
        redis_reject_command(
            d, "OOM command not allowed: the transactions of all connections take too much memory");
        return false;
    }
    return true;
}

static bool queue_has_room(struct redis_dispatch *d)
{
    size_t bytes = sizeof(struct redis_queued) + d->request->n * sizeof(struct bytes);
    for (uint32_t i = 0; i < d->request->n; i++) {
        bytes += d->request->args[i].len;
    }
    if (d->conn->client->multi_arena.bytes + bytes > REDIS_MULTI_BYTES_MAX) {
        redis_reject_command(d, "ERR the transaction is too big: at most 4 MiB of commands are possible");
        return false;
    }
    return multi_memory_fits(d, bytes);
}

void redis_queue_command(struct redis_dispatch *d)
{
    struct redis_client *client = d->conn->client;
    const struct resp_request *request = d->request;
    if (!check_keys_led_here(d) || !queue_has_room(d)) {
        return;
    }
    struct redis_queued *q = arena_alloc(&client->multi_arena, sizeof *q);
    *q = (struct redis_queued){.command = d->command, .n = request->n};
    q->args = arena_alloc(&client->multi_arena, request->n * sizeof *q->args);
    for (uint32_t i = 0; i < request->n; i++) {
        uint8_t *copy = arena_alloc(&client->multi_arena, request->args[i].len);
        if (request->args[i].len > 0) {
            memcpy(copy, request->args[i].data, request->args[i].len);
        }
        q->args[i] = bytes_of(copy, request->args[i].len);
    }
    if (client->queue_last == NULL) {
        client->queue = q;
    } else {
        client->queue_last->next = q;
    }
    client->queue_last = q;
    client->queued++;
    redis_update_multi_bytes(d->port, d->conn);
    struct resp_writer w = redis_writer(d);
    resp_simple(&w, "QUEUED");
    redis_send_reply(d->request, d->silent); /* it is counted when it has run */
}

/* ---- EXEC ---- */

/* The transaction of an EXEC, moved out of its client. */
struct exec {
    struct arena multi_arena, watch_arena;
    struct redis_queued *queue;
    uint32_t queued;
    struct redis_watched *watched;
    size_t bytes;   /* as counted in redis_port.multi_bytes */
    bool has_local; /* it has commands without keys */
    bool has_script;
    bool ran; /* in the last evaluation, no watched key had changed */
};

static void exec_take_queue(struct exec *e, struct redis_dispatch *d)
{
    struct redis_client *client = d->conn->client;
    *e = (struct exec){.multi_arena = client->multi_arena,
        .watch_arena = client->watch_arena,
        .queue = client->queue,
        .queued = client->queued,
        .watched = client->watched,
        .bytes = d->conn->multi_bytes,
        .ran = true};
    arena_init(&client->multi_arena);
    arena_init(&client->watch_arena);
    d->conn->multi_bytes = 0; /* the struct exec keeps it counted */
    discard_transaction(d);
}

static void exec_release(struct exec *e, struct redis_port *port)
{
    port->multi_bytes -= e->bytes;
    arena_deinit(&e->multi_arena);
    arena_deinit(&e->watch_arena);
}

/* Visiting a key without a group counts as this many bytes of work in a transaction. */
enum { LOCAL_WORK_BYTES = 1024 };

static void exec_local(
    struct redis_pending *p, const struct redis_queued *q, struct transaction *t, struct resp_writer *w)
{
    uint64_t before = p->port->local_work;
    struct redis_local_call call = {.command = q->command,
        .args = q->args,
        .n = q->n,
        .client = p->conn->client,
        .view = redis_view(p->port),
        .out = w,
        .random = p->random};
    redis_run_local(p->port, &call);
    w->protocol = p->conn->client->protocol; /* HELLO may have changed it */
    if (t != NULL) {
        transaction_add_work(t, (p->port->local_work - before) * LOCAL_WORK_BYTES);
    }
}

static enum status exec_command(
    struct redis_pending *p, const struct redis_queued *q, struct transaction *t, struct resp_writer *w)
{
    const struct redis_command *command = q->command;
    if (command->run != NULL) {
        return redis_run_keyed(p, command, q->args, q->n, t, w);
    }
    if (command->script != REDIS_NO_SCRIPT) {
        return redis_run_queued_script(p, q, t, w);
    }
    if (command->local == NULL) {
        resp_simple(w, "OK"); /* UNWATCH: EXEC has dropped the watched keys already */
        return STATUS_OK;
    }
    exec_local(p, q, t, w);
    return STATUS_OK;
}

/* Return whether a watched key was written since its WATCH. A version that is still unknown belongs to a
 * newer write. */
static bool watched_key_changed(const struct exec *e, struct transaction *t)
{
    bool changed = false;
    for (const struct redis_watched *w = e->watched; w != NULL; w = w->next) {
        struct transaction_value v;
        transaction_get(t, w->key, &v);
        changed |= !v.version_known || v.version != w->version;
    }
    return changed;
}

/* Run all commands of @e. @t may be NULL if none has a key. */
static enum status exec_all(struct redis_pending *p, struct transaction *t)
{
    struct exec *e = p->data;
    struct resp_writer w = {.out = &p->request->reply, .protocol = p->protocol};
    enum status status = STATUS_OK;
    uint64_t local_work = 0;
    buf_clear(w.out);
    resp_array(&w, e->queued);
    for (struct redis_queued *q = e->queue; q != NULL && status == STATUS_OK; q = q->next) {
        q->reply_at = w.out->len;
        uint64_t work = t != NULL ? transaction_work(t) : local_work * LOCAL_WORK_BYTES;
        uint64_t before = p->port->local_work;
        bool too_big = w.out->len > REDIS_REPLY_BYTES_MAX || work > REDIS_WORK_MAX_BYTES;
        status = too_big ? STATUS_TOO_BIG : exec_command(p, q, t, &w);
        local_work += q->command->local != NULL ? p->port->local_work - before : 0;
    }
    for (const struct redis_watched *k = e->watched; t != NULL && k != NULL; k = k->next) {
        transaction_expect_absent(t, k->key);
    }
    return status;
}

static enum status evaluate_exec(struct group_request *r, struct transaction *t)
{
    struct redis_pending *p = list_entry(r, struct redis_pending, r);
    struct exec *e = p->data;
    e->ran = !watched_key_changed(e, t);
    if (e->ran) {
        return p->job != NULL ? redis_job_evaluate(r, t) : redis_pending_count_reply(p, exec_all(p, t));
    }
    if (p->job != NULL) {
        redis_job_reset(p->job);
    }
    buf_clear(&p->request->reply);
    resp_null_array(&(struct resp_writer){.out = &p->request->reply, .protocol = p->protocol});
    return redis_pending_count_reply(p, STATUS_OK);
}

/* Count the commands of @e, each with the duration of the whole. It may have been evaluated several times. */
static void exec_count(struct redis_pending *p, const struct exec *e, enum status status)
{
    if (status != STATUS_OK || !e->ran) {
        return;
    }
    const struct buf *reply = &p->request->reply;
    uint64_t duration_us = redis_elapsed_us(p->port, p->request);
    for (const struct redis_queued *q = e->queue; q != NULL; q = q->next) {
        redis_count_call(
            p->port, q->command, bytes_of(reply->data + q->reply_at, reply->len - q->reply_at), duration_us);
    }
}

/* The keys are released with the queued commands, before EXEC is measured. */
static void keep_key_for_log(struct redis_pending *p)
{
    struct bytes key = p->r.keys[0];
    struct bytes *copy = arena_alloc(&p->request->arena, sizeof *copy + key.len);
    *copy = bytes_of(memcpy(copy + 1, key.data, key.len), key.len);
    p->logged_key = copy;
}

static bool end_exec(struct redis_pending *p, struct resp_writer *w)
{
    struct exec *e = p->data;
    p->conn->run_alone -= e->has_local;
    exec_count(p, e, p->r.status);
    if (p->r.n > 0) {
        keep_key_for_log(p);
    }
    exec_release(e, p->port);
    return false;
}

/* Collect the keys of all commands, merged, in *@uses. Returns their number, or UINT32_MAX if their slots
 * differ. */
static uint32_t exec_keys(
    struct redis_dispatch *d, struct exec *e, struct redis_key_use **uses, uint16_t *slot)
{
    uint32_t n = 0;
    for (const struct redis_queued *q = e->queue; q != NULL; q = q->next) {
        e->has_local |= q->command->local != NULL;
        e->has_script |= q->command->script != REDIS_NO_SCRIPT;
        n += redis_command_keys(q->command, q->args, q->n, NULL, 0);
    }
    for (const struct redis_watched *w = e->watched; w != NULL; w = w->next) {
        n++;
    }
    struct redis_key_use *all = *uses = arena_alloc(&d->request->arena, (n + 1) * sizeof *all);
    uint32_t *at = arena_alloc(&d->request->arena, (n + 1) * sizeof *at);
    n = 0;
    for (const struct redis_queued *q = e->queue; q != NULL; q = q->next) {
        uint32_t its = redis_command_keys(q->command, q->args, q->n, at, UINT32_MAX);
        bool blind = q->command->blind != NULL && q->command->blind(q->args, q->n);
        for (uint32_t i = 0; i < its; i++) {
            all[n++] = (struct redis_key_use){.key = q->args[at[i]], .blind = blind};
        }
    }
    for (const struct redis_watched *w = e->watched; w != NULL; w = w->next) {
        all[n++] = (struct redis_key_use){.key = w->key};
    }
    for (uint32_t i = 0; i < n; i++) {
        uint16_t its = slot_of(all[i].key);
        if (i > 0 && its != *slot) {
            return UINT32_MAX;
        }
        *slot = its;
    }
    return redis_merge_keys(all, n);
}

static bool exec_reads_only(const struct exec *e)
{
    for (const struct redis_queued *q = e->queue; q != NULL; q = q->next) {
        if (q->command->local == NULL && redis_command_may_write(q->command)) {
            return false;
        }
    }
    return true;
}

static void start_exec(
    struct redis_dispatch *d, struct exec *e, const struct redis_key_use *uses, uint32_t n, uint16_t slot)
{
    struct redis_pending *p = redis_pending_create(d, slot, GROUP_TRANSACTION);
    p->data = e;
    p->end = end_exec;
    p->r.transaction.evaluate = evaluate_exec;
    p->r.transaction.read_only = exec_reads_only(e);
    d->conn->run_alone += e->has_local;
    if (n > 0) {
        redis_set_keys(p, uses, n);
    }
    if (e->has_script) {
        redis_job_start(p, exec_all);
    } else if (n > 0) {
        redis_pending_start(p);
    } else {
        redis_pending_finish(p, exec_all(p, NULL), NULL);
    }
}

void redis_dispatch_exec(struct redis_dispatch *d)
{
    struct redis_client *client = d->conn->client;
    if (!client->in_multi) {
        redis_reply_error(d, "ERR EXEC without MULTI");
        return;
    }
    bool failed = client->multi_failed;
    struct exec *e = arena_alloc(&d->request->arena, sizeof *e);
    struct redis_key_use *uses;
    uint16_t slot = 0;
    exec_take_queue(e, d);
    uint32_t n = exec_keys(d, e, &uses, &slot);
    if (n <= LIMIT_REQUEST_KEYS && !failed) {
        start_exec(d, e, uses, n, slot);
    } else {
        exec_release(e, d->port);
        redis_reply_error(d, n == UINT32_MAX ? redis_error_crossslot
                             : failed        ? "EXECABORT Transaction discarded because of previous errors."
                                      : "ERR too many keys: at most 4096 are possible in one transaction");
    }
}

void redis_abort_exec(struct redis_dispatch *d, const char *why)
{
    struct resp_writer w = redis_writer(d);
    d->rejected = true;
    discard_transaction(d);
    resp_error_of(&w, "EXECABORT Transaction discarded because of: %s", why);
    redis_reply(d);
}

/* ---- WATCH ---- */

struct watch {
    uint64_t epoch;
    uint64_t *versions; /* of the request's keys */
};

static enum status evaluate_watch(struct group_request *r, struct transaction *t)
{
    struct redis_pending *p = list_entry(r, struct redis_pending, r);
    struct resp_writer w = {.out = &p->request->reply, .protocol = p->protocol};
    struct watch *watch = p->data;
    for (uint32_t i = 0; i < r->n; i++) {
        struct transaction_value v;
        transaction_get(t, r->keys[i], &v);
        if (!v.version_known) {
            return STATUS_AGAIN;
        }
        watch->versions[i] = v.version;
    }
    buf_clear(w.out);
    resp_simple(&w, "OK");
    return STATUS_OK;
}

static bool is_watched(const struct redis_client *client, struct bytes key)
{
    for (const struct redis_watched *w = client->watched; w != NULL; w = w->next) {
        if (bytes_equal(w->key, key)) {
            return true;
        }
    }
    return false;
}

/* If a key is watched twice, its first version counts. */
static void add_watched(struct redis_client *client, struct bytes key, uint64_t version)
{
    if (is_watched(client, key)) {
        return;
    }
    struct redis_watched *w = arena_alloc(&client->watch_arena, sizeof *w);
    uint8_t *copy = arena_alloc(&client->watch_arena, key.len);
    if (key.len > 0) {
        memcpy(copy, key.data, key.len);
    }
    *w = (struct redis_watched){.key = bytes_of(copy, key.len), .version = version, .next = client->watched};
    client->watched = w;
    client->watched_n++;
}

static bool end_watch(struct redis_pending *p, struct resp_writer *w)
{
    if (p->conn->closed) {
        return false;
    }
    struct redis_conn *c = p->conn;
    const struct watch *watch = p->data;
    c->watching--;
    if (p->r.status != STATUS_OK) {
        /* The client may have started MULTI before it had this reply: EXEC must fail then, as the keys are
         * not watched. */
        c->client->multi_failed |= c->client->in_multi && watch->epoch == c->watch_epoch;
    } else if (watch->epoch == c->watch_epoch) {
        for (uint32_t i = 0; i < p->r.n; i++) {
            add_watched(c->client, p->r.keys[i], watch->versions[i]);
        }
        redis_update_multi_bytes(p->port, c);
    }
    return false;
}

void redis_dispatch_watch(struct redis_dispatch *d)
{
    struct redis_conn *c = d->conn;
    uint32_t few[REDIS_FEW_KEYS];
    const uint32_t *at;
    uint16_t slot = 0;
    if (c->client->in_multi) {
        redis_reply_error(d, "ERR WATCH inside MULTI is not allowed");
        return;
    }
    uint32_t n = redis_find_keys(d, &at, few, &slot);
    if (n == 0) {
        return;
    }
    if (c->client->watched_n + n > REDIS_WATCHED_MAX) {
        redis_reply_error(d, "ERR too many keys: at most 1024 can be watched");
        return;
    }
    struct redis_key_use *uses = arena_alloc(&d->request->arena, n * sizeof *uses);
    size_t bytes = n * sizeof(struct redis_watched);
    for (uint32_t i = 0; i < n; i++) {
        uses[i] = (struct redis_key_use){.key = d->request->args[at[i]]};
        bytes += uses[i].key.len;
    }
    if (!multi_memory_fits(d, bytes)) {
        return;
    }
    struct redis_pending *p = redis_pending_create(d, slot, GROUP_TRANSACTION);
    struct watch *watch = arena_alloc(&d->request->arena, sizeof *watch);
    *watch = (struct watch){
        .epoch = c->watch_epoch, .versions = arena_alloc(&d->request->arena, n * sizeof *watch->versions)};
    p->data = watch;
    p->end = end_watch;
    p->r.transaction.evaluate = evaluate_watch;
    p->r.transaction.read_only = true;
    redis_set_keys(p, uses, redis_merge_keys(uses, n));
    c->watching++;
    redis_pending_start(p);
}

void redis_dispatch_unwatch(struct redis_dispatch *d)
{
    end_watches(d);
    reply_ok(d);
}
