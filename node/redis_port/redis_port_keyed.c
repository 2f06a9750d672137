/* Commands with keys: finds the keys and their slot, and runs the command inside a transaction of the slot's
 * group. */
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/redis_port_internal.h"
#include "node/redis_port/commands/number.h"
#include "proto/fields.h"
#include "proto/limits.h"
#include "proto/slot.h"

static bool check_key(struct redis_dispatch *d, struct bytes key, bool first, uint16_t *slot)
{
    if (key.len > LIMIT_KEY_BYTES) {
        redis_reject_command(d, redis_error_long_key);
        return false;
    }
    uint16_t its = slot_of(key);
    if (!first && its != *slot) {
        redis_reject_command(d, redis_error_crossslot);
        return false;
    }
    *slot = its;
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
    if (n > LIMIT_REQUEST_KEYS) {
        redis_reject_command(d, "ERR too many keys: at most 4096 are possible in one command");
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

static int compare_uses(const void *a, const void *b)
{
    return bytes_compare(((const struct redis_key_use *)a)->key, ((const struct redis_key_use *)b)->key);
}

uint32_t redis_merge_keys(struct redis_key_use *uses, uint32_t n)
{
    if (n < 2) {
        return n;
    }
    uint32_t different = 1;
    qsort(uses, n, sizeof *uses, compare_uses);
    for (uint32_t i = 1; i < n; i++) {
        if (bytes_equal(uses[different - 1].key, uses[i].key)) {
            uses[different - 1].blind &= uses[i].blind; /* one of them reads the key */
        } else {
            uses[different++] = uses[i];
        }
    }
    return different;
}

void redis_set_keys(struct redis_pending *p, const struct redis_key_use *uses, uint32_t n)
{
    if (n == 1) {
        p->key = uses[0].key;
        p->blind = uses[0].blind;
        p->r.keys = &p->key;
        p->r.transaction.blind = p->blind ? &p->blind : NULL;
        p->r.n = 1;
        return;
    }
    struct bytes *keys = arena_alloc(&p->request->arena, n * sizeof *keys);
    bool *blind = arena_alloc(&p->request->arena, n * sizeof *blind);
    for (uint32_t i = 0; i < n; i++) {
        keys[i] = uses[i].key;
        blind[i] = uses[i].blind;
    }
    p->r.keys = keys;
    p->r.transaction.blind = blind;
    p->r.n = n;
}

enum status redis_run_keyed(struct redis_pending *p, const struct redis_command *command,
    const struct bytes *args, uint32_t n, struct transaction *t, struct resp_writer *w)
{
    struct redis_call call = {
        .command = command, .args = args, .n = n, .t = t, .out = w, .random = p->random};
    return redis_command_run(&call) ? STATUS_OK : STATUS_TOO_BIG;
}

static enum status evaluate_keyed_command(struct group_request *r, struct transaction *t)
{
    struct redis_pending *p = list_entry(r, struct redis_pending, r);
    struct resp_writer w = {.out = &p->request->reply, .protocol = p->protocol};
    buf_clear(w.out);
    if (p->conn->closed && r->transaction.read_only) {
        return redis_pending_count_reply(p, STATUS_OK); /* its client is gone */
    }
    enum status status = redis_run_keyed(p, p->command, p->request->args, p->request->n, t, &w);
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

void redis_dispatch_keyed(struct redis_dispatch *d)
{
    struct redis_key_use few[REDIS_FEW_KEYS], *uses = few;
    uint16_t slot = 0;
    uint32_t n = redis_find_key_uses(d, &uses, &slot);
    if (n == 0) {
        return;
    }
    struct redis_pending *p = redis_pending_create(d, slot, GROUP_TRANSACTION);
    p->r.transaction.evaluate = evaluate_keyed_command;
    p->r.transaction.read_only = (d->command->flags & REDIS_WRITE) == 0;
    redis_set_keys(p, uses, n);
    redis_pending_start(p);
}
