#include "node/redis_port/multi.h"

#include <string.h>

#include "node/redis_port/commands/database.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/relay/envelope.h"
#include "node/redis_port/keyed.h"
#include "node/redis_port/script.h"
#include "proto/base/check.h"
#include "proto/limits.h"

/* ---- Queueing commands ---- */

static void end_watches(struct redis_conn *c)
{
    c->watch_epoch++;
    redis_client_unwatch(c->client);
    redis_conn_update_multi_bytes(c);
}

void redis_discard_transaction(struct redis_conn *c)
{
    if (c->client->in_multi) {
        c->client->database = c->database_before_multi;
    }
    redis_client_end_multi(c->client);
    end_watches(c);
}

void redis_dispatch_multi(struct redis_dispatch *d)
{
    if (d->conn->client->in_multi) {
        redis_reply_error(d, "ERR MULTI calls can not be nested");
        return;
    }
    redis_client_begin_multi(d->conn->client);
    d->conn->database_before_multi = d->conn->client->database;
    redis_reply_ok(d);
}

void redis_dispatch_discard(struct redis_dispatch *d)
{
    if (!d->conn->client->in_multi) {
        redis_reply_error(d, "ERR DISCARD without MULTI");
        return;
    }
    redis_discard_transaction(d->conn);
    redis_reply_ok(d);
}

/* Before queueing a command, check its keys. If they are invalid, or the client must be redirected to another
 * node, reply with the error, make EXEC fail, and return false. */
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
    bool may_be_stale = client->readonly && !redis_command_may_write(d->command) &&
                        group_is_held(redis_group_at(d->context, slot_map_group(d->context->map, slot)));
    if (client->plain || may_be_stale || !redis_view_redirect(d->view, slot, &w)) {
        return true;
    }
    redis_client_fail_multi(d->conn->client);
    redis_reply(d);
    return false;
}

/* Check that all connections together may queue and watch @bytes more. If not, reject the command and return
 * false. */
static bool multi_memory_fits(struct redis_dispatch *d, size_t bytes)
{
    if (d->conn->all->multi_bytes + bytes > d->context->config.client_bytes) {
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
    if (d->has_id) {
        bytes += REDIS_ID_ARGS * sizeof(struct bytes) + d->request->args[-2].len + d->request->args[-1].len;
    }
    const struct redis_client *client = d->conn->client;
    size_t size = client->multi_arena.bytes + bytes;
    const char *error = "ERR the transaction is too big: at most 33554432 bytes of commands are possible";
    if (client->queued == REDIS_MULTI_COMMANDS_MAX) {
        error = "ERR the transaction is too big: at most 131072 commands are possible";
        size = client->queued + 1;
    } else if (size <= REDIS_MULTI_BYTES_MAX) {
        return multi_memory_fits(d, bytes);
    }
    redis_reject_command(d, redis_error_with_size(&d->request->arena, error, size));
    return false;
}

void redis_queue_command(struct redis_dispatch *d)
{
    if (!check_keys_led_here(d) || !queue_has_room(d)) {
        return;
    }
    const uint32_t id_args = d->has_id ? REDIS_ID_ARGS : 0;
    redis_client_queue(d->conn->client, d->command, d->request->args - id_args, d->request->n + id_args);
    struct redis_queued *q = d->conn->client->queue_last;
    q->has_id = d->has_id;
    q->args += id_args;
    q->n -= id_args;
    if (d->command->local != NULL && (d->command->flags & REDIS_READONLY) != 0) {
        d->conn->client->multi_lists_keys = true;
    }
    redis_conn_update_multi_bytes(d->conn);
    unsigned database;
    if (d->conn->client->plain && d->command->local == redis_local_select &&
        redis_database_parse(d->request->args[1], &database) == NULL) {
        d->conn->client->database = database; /* for the keys of the commands that are queued next */
    }
    struct resp_writer w = redis_writer(d);
    resp_simple(&w, "QUEUED");
    redis_send_reply(d->request, d->silent); /* the command is counted when EXEC has run it */
}

/* ---- EXEC ---- */

/* The transaction of a pending EXEC. It is moved out of the client, which may begin the next one at once. */
struct exec {
    struct arena multi_arena, watch_arena;
    struct redis_queued *queue;
    uint32_t queued;
    struct redis_watched *watched;
    size_t bytes;   /* its share of redis_conns.multi_bytes */
    bool has_local; /* the queue has local commands */
    bool has_script;
    bool lists_keys;   /* a local command needs the keys in the leader's memory */
    unsigned database; /* of the client once the queue has run */
    bool ran;          /* in the last evaluation, no watched key had changed */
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
        .database = client->database,
        .ran = true};
    arena_init(&client->multi_arena);
    arena_init(&client->watch_arena);
    d->conn->multi_bytes = 0; /* the bytes stay in the total until exec_release */
    redis_discard_transaction(d->conn);
}

static void exec_release(struct exec *e, struct redis_conns *conns)
{
    conns->multi_bytes -= e->bytes;
    arena_deinit(&e->multi_arena);
    arena_deinit(&e->watch_arena);
}

/* One unit of redis_context.local_work counts as this many bytes of transaction_work. */
enum { LOCAL_WORK_BYTES = 1024 };

static void exec_local(
    struct redis_pending *p, const struct redis_queued *q, struct transaction *t, struct resp_writer *w)
{
    uint64_t before = p->d.context->local_work;
    p->d.conn->client->database = q->database;
    struct redis_local_call call = {.command = q->command,
        .args = q->args,
        .n = q->n,
        .client = p->d.conn->client,
        .view = redis_view_get(p->d.view),
        .out = w,
        .random = p->random};
    redis_view_run_local(p->d.view, &call);
    w->protocol = p->d.conn->client->protocol; /* the command may have been HELLO */
    if (t != NULL) {
        transaction_add_work(t, (p->d.context->local_work - before) * LOCAL_WORK_BYTES);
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

/* Return whether a watched key was written since its WATCH. A write has no version until it has a log index.
 * WATCH waits for such writes, so a write without a version came after the WATCH. */
static bool watched_key_changed(const struct exec *e, struct transaction *t)
{
    bool changed = false;
    for (const struct redis_watched *w = e->watched; w != NULL; w = w->next) {
        struct transaction_value v;
        transaction_get(t, w->key, &v);
        if (!v.version_known || v.version != w->version) {
            changed = true;
        }
    }
    return changed;
}

/* The number of members that @q names by their ranks in a mapped sorted set, if they all exist now. */
static uint64_t ranks_to_remove(const struct redis_queued *q, struct transaction *t)
{
    int64_t first, last;
    if (q->command->run != redis_zremrangebyrank || transaction_map(t, q->args[1]) == NULL ||
        !redis_parse_integer(q->args[2], &first) || !redis_parse_integer(q->args[3], &last) || first < 0 ||
        last < first) {
        return 0;
    }
    struct transaction_value set;
    transaction_get(t, q->args[1], &set);
    bool exist = set.value != NULL && set.type == VALUE_ZSET && last < set_count(set.value);
    return exist ? (uint64_t)(last - first + 1) : 0;
}

/* A few short commands can remove very many members by rank. Count these members beforehand, each command for
 * the set as it is before the transaction, so that the refusal does not come after all the work. */
static bool exec_ranks_fit(const struct exec *e, struct transaction *t)
{
    uint64_t members = 0;
    for (const struct redis_queued *q = e->queue; q != NULL; q = q->next) {
        members += ranks_to_remove(q, t);
    }
    return transaction_check_members(t, members);
}

/* Run all queued commands. @t is NULL if the transaction has no keys. */
static enum status exec_all(struct redis_pending *p, struct transaction *t)
{
    struct exec *e = p->data;
    struct resp_writer w = redis_pending_writer(p);
    enum status status = STATUS_OK;
    uint64_t local_work = 0;
    buf_clear(w.out);
    p->error = NULL;
    if (t != NULL && !exec_ranks_fit(e, t)) {
        return STATUS_TOO_BIG;
    }
    resp_array(&w, e->queued);
    for (struct redis_queued *q = e->queue; q != NULL && status == STATUS_OK; q = q->next) {
        q->reply_at = w.out->len;
        uint64_t work = t != NULL ? transaction_work(t) : local_work * LOCAL_WORK_BYTES;
        if (w.out->len > redis_pending_reply_max(p)) {
            return redis_pending_reply_exceeds(p, w.out->len);
        }
        if (work > REDIS_WORK_MAX_BYTES) {
            return redis_pending_exceeds(p, "the transaction reads and writes", work, REDIS_WORK_MAX_BYTES);
        }
        uint64_t before = p->d.context->local_work;
        status = exec_command(p, q, t, &w);
        if (status == STATUS_OK && t != NULL && transaction_is_refused(t)) {
            status = STATUS_TOO_BIG; /* the group replaces it by the status of the refusal */
        }
        const struct bytes reply = bytes_of(w.out->data + q->reply_at, w.out->len - q->reply_at);
        if (status == STATUS_OK && t != NULL && q->command->script == REDIS_NO_SCRIPT &&
            redis_command_refuses_all(
                t, q->command, q->args, q->n, reply, p->d.context->config.delete_on_refused_set)) {
            status = redis_pending_refuse(p, reply);
            redis_meter_log_refused(p->d.meter, q->command, q->args, q->n, reply);
        }
        if (q->command->local != NULL) {
            local_work += p->d.context->local_work - before;
        }
    }
    if (status != STATUS_OK || t == NULL) {
        return status; /* do not touch @t: after a cut-off script, it may be the draft of an ended request */
    }
    /* Treat writes of watched keys as conditional, like SET NX: if one has created a mapped row, the flush
     * must not overwrite a row that another program inserts meanwhile. */
    for (const struct redis_watched *k = e->watched; k != NULL; k = k->next) {
        transaction_expect_absent(t, k->key);
    }
    return status;
}

static enum status evaluate_exec(struct group_request *r, struct transaction *t)
{
    struct redis_pending *p = redis_pending_of(r);
    struct exec *e = p->data;
    e->ran = !watched_key_changed(e, t);
    for (const struct redis_watched *k = e->watched; e->ran && k != NULL; k = k->next) {
        transaction_go_by_copy(t, k->key);
    }
    if (e->ran && p->job != NULL) {
        return redis_job_evaluate(r, t);
    }
    if (e->ran) {
        return redis_pending_count_reply(p, exec_all(p, t));
    }
    if (p->job != NULL) {
        redis_job_reset(p->job);
    }
    struct resp_writer w = redis_pending_writer(p);
    buf_clear(w.out);
    resp_null_array(&w);
    return redis_pending_count_reply(p, STATUS_OK);
}

/* Count the queued commands, each with the duration of the whole EXEC. This is done at the end, because the
 * transaction may be evaluated several times. */
static void exec_count(struct redis_pending *p, const struct exec *e, enum status status)
{
    if (status != STATUS_OK || !e->ran || p->is_repeat) {
        return;
    }
    const struct buf *reply = &p->d.request->reply;
    uint64_t duration_us = redis_now_us(p->d.context) - p->d.request->received_us;
    for (const struct redis_queued *q = e->queue; q != NULL; q = q->next) {
        struct bytes own = bytes_of(reply->data + q->reply_at, reply->len - q->reply_at);
        redis_meter_count_call(p->d.meter, q->command, own, duration_us);
        if (q->command->script == REDIS_NO_SCRIPT && /* the job counts for scripts */
            redis_meter_log_refused(p->d.meter, q->command, q->args, q->n, own)) {
            p->too_big++;
        }
    }
}

/* Copy the first key for the slow log. The original is freed with the queue, before the EXEC is timed. */
static void keep_key_for_log(struct redis_pending *p)
{
    struct bytes key = p->r.keys[0];
    struct bytes *copy = arena_alloc(&p->d.request->arena, sizeof *copy + key.len);
    *copy = bytes_of(memcpy(copy + 1, key.data, key.len), key.len);
    p->logged_key = copy;
}

static bool end_exec(struct redis_pending *p, struct resp_writer *w)
{
    struct exec *e = p->data;
    if (e->has_local) {
        p->d.conn->run_alone--;
    }
    exec_count(p, e, p->r.status);
    if (redis_pending_key_count(p) > 0) {
        keep_key_for_log(p);
    }
    exec_release(e, p->d.conn->all);
    return false;
}

/* Collect the keys of all queued commands and the watched keys in *@uses, sorted and distinct, and set the
 * flags of @e. Returns the number of keys. Sets *@error if their slots do not fit together. */
static uint32_t exec_keys(
    struct redis_dispatch *d, struct exec *e, struct redis_key_use **uses, uint16_t *slot, const char **error)
{
    uint32_t n = 0;
    for (const struct redis_queued *q = e->queue; q != NULL; q = q->next) {
        if (q->command->local != NULL) {
            e->has_local = true;
        }
        if (q->command->script != REDIS_NO_SCRIPT) {
            e->has_script = true;
        }
        n += redis_command_keys(q->command, q->args, q->n, NULL, 0);
    }
    for (const struct redis_watched *w = e->watched; w != NULL; w = w->next) {
        n++;
    }
    struct redis_key_use *all = *uses = arena_alloc(&d->request->arena, (n + 1) * sizeof *all);
    uint32_t *at = arena_alloc(&d->request->arena, (n + 1) * sizeof *at);
    n = 0;
    for (const struct redis_queued *q = e->queue; q != NULL; q = q->next) {
        uint32_t its_keys = redis_command_keys(q->command, q->args, q->n, at, UINT32_MAX);
        bool blind = q->command->blind != NULL && q->command->blind(q->args, q->n);
        for (uint32_t i = 0; i < its_keys; i++) {
            all[n++] = (struct redis_key_use){.key = q->args[at[i]], .blind = blind};
        }
    }
    for (const struct redis_watched *w = e->watched; w != NULL; w = w->next) {
        all[n++] = (struct redis_key_use){.key = w->key};
    }
    for (uint32_t i = 0; i < n && *error == NULL; i++) {
        uint16_t key_slot = slot_of(all[i].key);
        if (i > 0) {
            *error = redis_slots_error(d, *slot, key_slot);
        }
        *slot = key_slot;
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

static void start_exec(struct redis_pending *p, struct redis_jobs *jobs, struct exec *e,
    const struct redis_key_use *uses, uint32_t n)
{
    p->data = e;
    p->end = end_exec;
    if (e->has_local) {
        p->d.conn->run_alone++;
    }
    if (n > 0) {
        redis_pending_set_keys(p, uses, n);
    }
    if (!redis_pending_set_write_ids(p, e->queue)) {
        return;
    }
    if (e->has_script) {
        redis_job_start(jobs, p, exec_all);
    } else if (n > 0) {
        redis_pending_start(p);
    } else {
        redis_pending_finish(p, exec_all(p, NULL), NULL);
    }
}

static void end_relayed_exec(struct redis_relay *relay, const struct relay_message *answer)
{
    struct exec *e = relay->data;
    bool ran = bytes_begin_with(answer->body, bytes_from_text("*")) &&
               !bytes_begin_with(answer->body, bytes_from_text("*-1"));
    if (ran && e->has_local) {
        relay->d.conn->client->database = e->database;
    }
    exec_release(e, relay->d.conn->all);
}

static void relay_exec(struct redis_relay *relay, struct exec *e)
{
    relay->leg.kind = exec_reads_only(e) ? REDIS_LEG_READ : REDIS_LEG_WRITE;
    relay->leg.commands.queue = e->queue;
    relay->leg.commands.watched = e->watched;
    relay->leg.has_script = e->has_script;
    relay->runs_alone = e->has_local;
    relay->data = e;
    relay->end = end_relayed_exec;
    if (e->lists_keys) {
        redis_relay_note_cross_slot(relay);
    }
    redis_relay_start(relay);
}

void redis_dispatch_exec(struct redis_pendings *pendings, struct redis_jobs *jobs, struct redis_front *front,
    struct redis_dispatch *d)
{
    struct redis_client *client = d->conn->client;
    if (!client->in_multi) {
        redis_reply_error(d, "ERR EXEC without MULTI");
        return;
    }
    bool failed = client->multi_failed, lists_keys = client->multi_lists_keys;
    struct exec *e = arena_alloc(&d->request->arena, sizeof *e);
    struct redis_key_use *uses;
    uint16_t slot = 0;
    exec_take_queue(e, d);
    e->lists_keys = lists_keys;
    const char *error = NULL;
    uint32_t n = exec_keys(d, e, &uses, &slot, &error);
    if (error == NULL && failed) {
        error = "EXECABORT Transaction discarded because of previous errors.";
    } else if (error == NULL && n > LIMIT_TRANSACTION_KEYS) {
        error = redis_error_with_size(
            &d->request->arena, "ERR too many keys: at most 65536 are possible in one transaction", n);
    } else if (error == NULL && client->relayed && n == 0 && !group_leads(redis_group_at(d->context, 0))) {
        d->request->not_run = true; /* without keys no group would notice that this node does not lead */
        error = redis_error_cluster_down;
    }
    if (error != NULL) {
        exec_release(e, d->conn->all);
        redis_reply_error(d, error);
        return;
    }
    uint32_t groups = d->context->map.groups;
    if (redis_is_at_front(d) && (n > 0 || e->lists_keys || (e->has_script && groups == 1))) {
        relay_exec(redis_relay_create(front, d, slot_map_group(front->lanes.map, slot), uses, n), e);
        return;
    }
    struct redis_pending *p =
        redis_pending_create_transaction(pendings, d, slot, evaluate_exec, exec_reads_only(e));
    start_exec(p, jobs, e, uses, n);
}

void redis_abort_exec(struct redis_dispatch *d, const char *why)
{
    struct resp_writer w = redis_writer(d);
    d->rejected = true;
    redis_discard_transaction(d->conn);
    resp_error_of(&w, "EXECABORT Transaction discarded because of: %s", why);
    redis_reply(d);
}

/* ---- WATCH ---- */

enum { VERSION_BYTES = 8 };

struct watch {
    uint64_t epoch; /* redis_conn.watch_epoch when the WATCH was dispatched */
    const struct redis_key_use *keys;
    uint32_t n;
    uint8_t *versions; /* of `keys`, as in relay_message.versions */
};

static enum status evaluate_watch(struct group_request *r, struct transaction *t)
{
    struct redis_pending *p = redis_pending_of(r);
    struct resp_writer w = redis_pending_writer(p);
    struct watch *watch = p->data;
    for (uint32_t i = 0; i < r->n; i++) {
        struct transaction_value v;
        transaction_get(t, r->keys[i], &v);
        if (!v.version_known) {
            return STATUS_AGAIN;
        }
        store_le64(watch->versions + (size_t)i * VERSION_BYTES, v.version);
    }
    buf_clear(w.out);
    resp_simple(&w, "OK");
    return STATUS_OK;
}

/* Begin to watch the keys at @versions, which is empty if the WATCH has failed. */
static void finish_watch(struct redis_conn *c, const struct watch *watch, struct bytes versions)
{
    CHECK(c->watching);
    c->watching = false;
    /* Only the front keeps versions. A new epoch means that UNWATCH, DISCARD or RESET has cancelled this
     * WATCH. */
    if (c->closed || c->client->relayed || watch->epoch != c->watch_epoch) {
        return;
    }
    if (versions.len != (size_t)watch->n * VERSION_BYTES) {
        /* The client may have sent MULTI before it had this reply. Then EXEC must fail, because the keys are
         * not watched. */
        redis_client_fail_multi(c->client);
        return;
    }
    for (uint32_t i = 0; i < watch->n; i++) {
        redis_client_watch(
            c->client, watch->keys[i].key, load_le64(versions.data + (size_t)i * VERSION_BYTES));
    }
    redis_conn_update_multi_bytes(c);
}

static bool end_watch(struct redis_pending *p, struct resp_writer *w)
{
    const struct watch *watch = p->data;
    struct bytes versions =
        bytes_of(watch->versions, p->r.status == STATUS_OK ? watch->n * VERSION_BYTES : 0);
    if (p->d.conn->client->relayed) {
        redis_envelope_of(&p->d)->versions = versions;
    }
    finish_watch(p->d.conn, watch, versions);
    return false;
}

static void end_relayed_watch(struct redis_relay *relay, const struct relay_message *answer)
{
    finish_watch(relay->d.conn, relay->data, answer->versions);
}

void redis_dispatch_watch(
    struct redis_pendings *pendings, struct redis_front *front, struct redis_dispatch *d)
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
        redis_reply_error(d, redis_error_with_size(&d->request->arena,
                                 "ERR too many keys: at most 1024 can be watched", c->client->watched_n + n));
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
    struct watch *watch = arena_alloc(&d->request->arena, sizeof *watch);
    *watch = (struct watch){.epoch = c->watch_epoch, .keys = uses, .n = redis_merge_keys(uses, n)};
    CHECK(!c->watching);
    c->watching = true;
    if (redis_is_at_front(d)) {
        uint32_t group = slot_map_group(front->lanes.map, slot);
        struct redis_relay *relay = redis_relay_create(front, d, group, uses, watch->n);
        relay->data = watch;
        relay->end = end_relayed_watch;
        redis_relay_start(relay);
        return;
    }
    watch->versions = arena_alloc(&d->request->arena, (size_t)n * VERSION_BYTES);
    struct redis_pending *p = redis_pending_create_transaction(pendings, d, slot, evaluate_watch, true);
    p->data = watch;
    p->end = end_watch;
    redis_pending_set_keys(p, uses, watch->n);
    redis_pending_start(p);
}

void redis_dispatch_unwatch(struct redis_dispatch *d)
{
    end_watches(d->conn);
    redis_reply_ok(d);
}
