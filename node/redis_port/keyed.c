#include "node/redis_port/keyed.h"

#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/write_id.h"
#include "proto/base/check.h"
#include "proto/limits.h"

const char *redis_slots_error(const struct redis_dispatch *d, uint16_t a, uint16_t b)
{
    const struct redis_client *client = d->conn->client;
    struct slot_map map = d->context->map;
    if (a == b || redis_any_keys_fit(d->context, client)) {
        return NULL;
    }
    if (!client->plain) {
        return redis_error_crossslot;
    }
    /* A piece of a split command has keys of many slots. The front has refused all other such commands, even
     * if their slots share a group: that would be luck, which passes an application's tests and fails
     * later. */
    if (client->relayed && slot_map_group(map, a) == slot_map_group(map, b)) {
        return NULL;
    }
    /* One mistake has two codes, and clients may rely on both, as both are released: CROSSSLOT in a cluster
     * that has been scaled, and ERR in one that was created with several groups. */
    if (map.groups > map.born) {
        return "CROSSSLOT the keys are in different slots, and this cluster has been scaled to several "
               "groups: give them a common hash tag, as in {user1}:a and {user1}:b";
    }
    return "ERR the keys are in different slots, and this cluster has several groups: give them a common "
           "hash tag, as in {user1}:a and {user1}:b, or use a cluster with groups = 1";
}

/* Check the length and slot of @key. If @first, set *@slot; otherwise the key must fit to *@slot. Returns
 * false after rejecting the command. */
static bool check_key(struct redis_dispatch *d, struct bytes key, bool first, uint16_t *slot)
{
    if (key.len > LIMIT_KEY_BYTES) {
        redis_reject_command(d, redis_error_with_size(&d->request->arena, redis_error_long_key, key.len));
        return false;
    }
    if (redis_any_keys_fit(d->context, d->conn->client)) {
        *slot = 0;
        return true;
    }
    uint16_t key_slot = slot_of(key);
    const char *error = first ? NULL : redis_slots_error(d, *slot, key_slot);
    if (error != NULL) {
        redis_reject_command(d, error);
        return false;
    }
    *slot = key_slot;
    return true;
}

uint32_t redis_find_keys(
    struct redis_dispatch *d, const uint32_t **at, uint32_t few[REDIS_FEW_KEYS], uint16_t *slot)
{
    const struct bytes *args = d->request->args;
    uint32_t n = redis_command_keys(d->command, args, d->request->n, few, REDIS_FEW_KEYS);
    *at = few;
    if (n == 0) {
        redis_reject_command(d, redis_error_syntax);
        return 0;
    }
    if (n > LIMIT_TRANSACTION_KEYS) {
        redis_reject_command(d, redis_error_with_size(&d->request->arena, redis_error_many_keys, n));
        return 0;
    }
    if (n > REDIS_FEW_KEYS) {
        uint32_t *all = arena_alloc(&d->request->arena, n * sizeof *all);
        redis_command_keys(d->command, args, d->request->n, all, n);
        *at = all;
    }
    for (uint32_t i = 0; i < n; i++) {
        if (!check_key(d, args[(*at)[i]], i == 0, slot)) {
            return 0;
        }
    }
    return n;
}

int redis_compare_key_uses(const void *a, const void *b)
{
    return bytes_compare(((const struct redis_key_use *)a)->key, ((const struct redis_key_use *)b)->key);
}

uint32_t redis_merge_keys(struct redis_key_use *uses, uint32_t n)
{
    if (n < 2) {
        return n;
    }
    uint32_t different = 1;
    qsort(uses, n, sizeof *uses, redis_compare_key_uses);
    for (uint32_t i = 1; i < n; i++) {
        if (!bytes_equal(uses[different - 1].key, uses[i].key)) {
            uses[different++] = uses[i];
        } else if (!uses[i].blind) {
            uses[different - 1].blind = false; /* a key is blind only if none of its uses reads it */
        }
    }
    return different;
}

/* redis_command_run for an XADD with a producer. */
static bool run_xadd_once(struct redis_call *call, struct group_event_id *event)
{
    struct buf *out = call->out->out;
    const size_t at = out->len;
    if (event->reply_len > 0) {
        buf_append(out, event->reply, event->reply_len);
        return true;
    }
    const bool fits = redis_command_run(call);
    if (out->len > at && out->data[at] == '$') {
        CHECK(out->len - at <= sizeof event->reply);
        event->is_new = true;
        event->reply_len = (uint8_t)(out->len - at);
        memcpy(event->reply, out->data + at, event->reply_len);
    }
    return fits;
}

enum status redis_run_keyed(struct redis_pending *p, const struct redis_command *command,
    const struct bytes *args, uint32_t n, struct transaction *t, struct resp_writer *w)
{
    struct redis_call call = {.command = command,
        .args = args,
        .n = n,
        .t = t,
        .out = w,
        .random = p->random,
        .reply_bytes_max = p->d.context->config.reply_bytes_max,
        .plain = p->d.conn->client->plain,
        .deletes_refused = p->d.context->config.delete_on_refused_set};
    struct group_event_id *event =
        command->run == redis_xadd ? redis_find_event_id(p->r.transaction.write_ids, args, n) : NULL;
    if (!(event != NULL ? run_xadd_once(&call, event) : redis_command_run(&call))) {
        return redis_pending_reply_exceeds(p, call.reply_bytes);
    }
    return STATUS_OK;
}

/* For delete_on_refused_set: a SET or MSET may pass its own checks, and yet be too big for its group. */
static void unset_if_too_big(struct redis_pending *p, struct transaction *t, struct resp_writer *w)
{
    struct redis_call call = {
        .command = p->d.command, .args = p->d.request->args, .n = p->d.request->n, .t = t};
    bool small = transaction_written_bytes(t) < LIMIT_VALUE_BYTES / 2 && call.n <= REDIS_FEW_KEYS;
    if (small || !redis_command_overwrites(call.command, call.args, call.n)) {
        return;
    }
    const char *why = transaction_undo_if_too_big(t);
    if (why != NULL) {
        buf_clear(w->out);
        redis_write_status_error(w, STATUS_TOO_BIG, why);
        redis_unset_keys(&call);
    }
}

static enum status evaluate_keyed_command(struct group_request *r, struct transaction *t)
{
    struct redis_pending *p = redis_pending_of(r);
    struct resp_writer w = redis_pending_writer(p);
    buf_clear(w.out);
    if (p->d.conn->closed && r->transaction.read_only) {
        return redis_pending_count_reply(p, STATUS_OK); /* nobody would read the reply */
    }
    enum status status = redis_run_keyed(p, p->d.command, p->d.request->args, p->d.request->n, t, &w);
    if (p->d.context->config.delete_on_refused_set) {
        unset_if_too_big(p, t, &w);
    }
    return redis_pending_count_reply(p, status);
}

uint32_t redis_find_key_uses(struct redis_dispatch *d, struct redis_key_use **uses, uint16_t *slot)
{
    const struct bytes *args = d->request->args;
    uint32_t few[REDIS_FEW_KEYS];
    const uint32_t *at;
    uint32_t n = redis_find_keys(d, &at, few, slot);
    if (n == 0) {
        return 0;
    }
    if (n > REDIS_FEW_KEYS) {
        *uses = arena_alloc(&d->request->arena, n * sizeof **uses);
    }
    bool blind = d->command->blind != NULL && d->command->blind(args, d->request->n);
    for (uint32_t i = 0; i < n; i++) {
        (*uses)[i] = (struct redis_key_use){.key = args[at[i]], .blind = blind};
    }
    return redis_merge_keys(*uses, n);
}

void redis_dispatch_keyed(struct redis_pendings *pendings, struct redis_dispatch *d)
{
    struct redis_key_use few[REDIS_FEW_KEYS], *uses = few;
    uint16_t slot = 0;
    uint32_t n = redis_find_key_uses(d, &uses, &slot);
    if (n == 0) {
        return;
    }
    bool read_only = (d->command->flags & REDIS_WRITE) == 0;
    struct redis_pending *p =
        redis_pending_create_transaction(pendings, d, slot, evaluate_keyed_command, read_only);
    redis_pending_set_keys(p, uses, n);
    if (!redis_may_have_write_id(d->command, d->has_id) || redis_pending_set_write_ids(p, NULL)) {
        redis_pending_start(p);
    }
}
