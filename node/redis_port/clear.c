#include "node/redis_port/clear.h"

#include <string.h>

#include "node/redis_port/commands/local/cluster_view.h"
#include "node/redis_port/commands/database.h"
#include "node/redis_port/keyed.h"

enum { DELETE_KEYS_MAX = 512 }; /* so many keys of the maximum length fill half a log entry */

struct clearing {
    struct redis_walk walk;
    bool one_database; /* FLUSHDB of a plain client: the keys of other databases stay */
    unsigned database; /* 0 unless one_database */
    /* Offsets into walk.scan.keys. The keys before deleted_bytes are deleted; those from there to batch_end
     * are being deleted. */
    size_t deleted_bytes, batch_end;
    uint64_t memory_cursor;
    bool all_listed;     /* both the listing and the scan of memory of the current group are complete */
    uint32_t batch_keys; /* the size of the next batch: halved after a refusal, raised after a success */
    struct bytes keys[DELETE_KEYS_MAX];
    bool blind[DELETE_KEYS_MAX];
    struct group_set cleared;
    struct node_set moved_to; /* the other nodes that lead one of the walk's groups */
    uint32_t moved_group;     /* one of those groups */
};

static enum status evaluate_deletes(struct group_request *r, struct transaction *t)
{
    for (uint32_t i = 0; i < r->n; i++) {
        if (transaction_map(t, r->keys[i]) == NULL) { /* rows of mapped tables are never deleted */
            transaction_delete(t, r->keys[i]);
        }
    }
    return STATUS_OK;
}

/* A key that was listed before a split may be in another group now, which the walk visits later. */
static bool clear_wants_key(const struct clearing *c, struct bytes key)
{
    struct slot_map map = c->walk.d.context->map;
    return map.groups == map.born || slot_map_group(map, slot_of(key)) == c->walk.at.group;
}

/* Return the offset of the first key to delete in walk.scan.keys, from @at on; or the end. */
static size_t clear_skip_others(const struct clearing *c, size_t at)
{
    while (at < c->walk.scan.keys.len) {
        size_t next = at;
        if (clear_wants_key(c, group_scan_next_key(&c->walk.scan, &next))) {
            break;
        }
        at = next;
    }
    return at;
}

static void clear_delete_batch(struct clearing *c)
{
    struct redis_walk *w = &c->walk;
    const struct redis_context *context = w->d.context;
    /* Pause while the dirty budget is short, to leave the rest to other clients. Go on after half the request
     * timeout, in case those clients keep the budget short. */
    if (group_budget_is_short(redis_group_at(context, w->at.group)) &&
        context->now_ms < w->progress_ms + context->config.request_timeout_ms / 2) {
        redis_walk_pause(w);
        return;
    }
    struct redis_key_use uses[DELETE_KEYS_MAX];
    uint32_t n = 0;
    for (c->batch_end = c->deleted_bytes; n < c->batch_keys && c->batch_end < w->scan.keys.len; n++) {
        uses[n] = (struct redis_key_use){.key = group_scan_next_key(&w->scan, &c->batch_end)};
        c->batch_end = clear_skip_others(c, c->batch_end);
    }
    n = redis_merge_keys(uses, n);
    for (uint32_t i = 0; i < n; i++) {
        c->keys[i] = uses[i].key;
        c->blind[i] = true; /* a delete need not load the old value */
    }
    redis_walk_write(w, c->keys, c->blind, n, evaluate_deletes);
}

/* Reply OK, or with an error if a group was skipped because another node leads it now. That group may still
 * have its keys, even if the client has sent FLUSHDB to all masters. Also update the client's map, so that a
 * repeated FLUSHDB does not expect the group here and can succeed. */
static void clear_reply(struct clearing *c, const struct redis_node_view *view)
{
    struct resp_writer out = redis_writer(&c->walk.d);
    struct client_map *map = &c->walk.d.conn->client->map;
    uint16_t slot = (uint16_t)slot_map_range(view->map, c->moved_group).first;
    unsigned others = 0;
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        if (node_set_has(&c->moved_to, i)) {
            node_set_add(&map->masters, i);
            others++;
        }
    }
    map->here = c->cleared;
    map->groups = view->map.groups;
    if (others == 0) {
        resp_simple(&out, "OK");
    } else if (others > 1 || !redis_view_redirect(c->walk.d.view, slot, &out)) {
        resp_error(&out,
            "ERR not all keys were deleted, because leaders have changed: read CLUSTER SLOTS again, "
            "and repeat the command on all masters");
    }
    redis_walk_reply(&c->walk);
}

static void clear_next_group(struct clearing *c)
{
    c->deleted_bytes = c->walk.scan.keys.len;
    c->memory_cursor = 0;
    c->all_listed = false;
    redis_walk_next_group(&c->walk);
}

static void clear_step(struct redis_walk *w)
{
    struct clearing *c = list_entry(w, struct clearing, walk);
    const struct redis_node_view *view = redis_view_get(w->d.view);
    c->deleted_bytes = clear_skip_others(c, c->deleted_bytes);
    if (c->all_listed && c->deleted_bytes == w->scan.keys.len) {
        group_set_add(&c->cleared, w->at.group);
        clear_next_group(c);
    }
    while (!w->plain && !redis_walk_is_done(w) && view->leader[w->at.group] != view->self) {
        node_set_add(&c->moved_to, view->leader[w->at.group]);
        c->moved_group = w->at.group;
        clear_next_group(c);
    }
    if (redis_walk_is_done(w)) {
        clear_reply(c, view);
    } else if (c->deleted_bytes < w->scan.keys.len) {
        clear_delete_batch(c);
    } else {
        c->deleted_bytes = 0;
        redis_walk_list(w, (struct group_scan){.looks = LIMIT_SCAN_LOOKS,
                               .prefix = redis_database_prefix(c->database),
                               .skipped_databases = c->one_database ? key_databases_except(c->database) : 0,
                               .without_tables = true,
                               .listing = w->at.listing.pass != LISTING_DONE ? &w->at.listing : NULL,
                               .cursor = c->memory_cursor});
    }
}

static void clear_result(struct redis_walk *w)
{
    struct clearing *c = list_entry(w, struct clearing, walk);
    const struct redis_context *context = w->d.context;
    bool deletes = w->r.op == GROUP_TRANSACTION;
    if (deletes && (w->r.status == STATUS_OVERLOADED || w->r.status == STATUS_UNKNOWN) &&
        context->now_ms < w->progress_ms + context->config.request_timeout_ms) {
        c->batch_keys = (w->r.n + 1) / 2; /* the whole dirty budget may be smaller than the batch */
        redis_walk_pause(w);
        return;
    }
    if (w->r.status != STATUS_OK) {
        redis_walk_fail(w);
        return;
    }
    if (deletes) {
        c->deleted_bytes = c->batch_end;
        if (c->batch_keys < DELETE_KEYS_MAX) {
            c->batch_keys++;
        }
    } else if (w->scan.listing == NULL) {
        c->memory_cursor = w->scan.cursor;
        c->all_listed = c->memory_cursor == 0;
    }
    clear_step(w);
}

void redis_dispatch_flushdb(struct redis_walks *walks, struct redis_dispatch *d)
{
    static const struct redis_walk_ops ops = {.step = clear_step,
        .result = clear_result,
        .unfinished = "not all keys were deleted, repeat the command later",
        .reports_moves = true};
    const struct bytes *args = d->request->args;
    uint32_t n = d->request->n;
    const struct redis_node_view *view = redis_view_get(d->view);
    if (!d->context->config.allow_flushdb) {
        redis_reply_error(d,
            "ERR FLUSHDB and FLUSHALL are switched off, because they delete the keys' rows in "
            "PostgreSQL, too: set allow_flushdb = true in the configuration of all nodes");
    } else if (n > 2 || (n == 2 && !redis_word_is(args[1], "sync") && !redis_word_is(args[1], "async"))) {
        redis_reply_error(d, redis_error_syntax);
    } else if (!d->conn->client->plain && cluster_view_master(view, view->self) != view->self) {
        redis_reply_error(d, "READONLY You can't write against a read only replica.");
    } else {
        struct clearing *c = arena_alloc(&d->request->arena, sizeof *c);
        *c = (struct clearing){.batch_keys = DELETE_KEYS_MAX};
        if (d->conn->client->plain && strcmp(d->command->name, "flushdb") == 0) {
            c->one_database = true;
            c->database = d->conn->client->database;
        }
        redis_walk_start(walks, &c->walk, d, &ops);
    }
}
