/* Transactions whose function takes longer than a turn: their requests pause, and the function works on a
 * draft meanwhile. A draft locks nothing. It remembers what it has read, and is adopted only if all of that
 * is still so: then the function would have done the same in that evaluation. */
#include <stdlib.h>

#include "node/group/requests/transaction_internal.h"
#include "proto/base/alloc.h"

struct draft {
    struct transaction t;
    struct write_set reads;
    uint32_t maps_changes; /* group_tables.changes when it began */
};

/* ---- Pausing ---- */

const char group_paused_too_long[] = "a long script of this connection did not finish in time";

enum status transaction_pause(struct transaction *t)
{
    t->paused = true;
    return STATUS_AGAIN;
}

void group_resume(struct group_request *r)
{
    struct group *g = r->group;
    list_for_each (it, next, &g->paused) {
        struct group_request *paused = list_entry(it, struct group_request, link);
        if (paused->conn_id == r->conn_id) {
            group_move(paused, AT_READY, &g->ready);
        }
    }
    group_wake(g);
}

/* ---- Drafts ---- */

struct transaction *transaction_draft_create(struct group_request *r)
{
    struct group *g = r->group;
    struct draft *d = xmalloc(sizeof *d);
    transaction_begin(&d->t, g, r, r->stale ? g->state.stamp_ms : group_stamp(g));
    d->t.draft = d;
    write_set_init(&d->reads, g->config.hash_seed);
    d->maps_changes = g->tables.changes;
    return &d->t;
}

void transaction_draft_destroy(struct transaction *draft)
{
    if (draft != NULL) {
        write_set_deinit(&draft->writes);
        write_set_deinit(&draft->draft->reads);
        free(draft->draft);
    }
}

void transaction_draft_get(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    struct write_set *reads = &t->draft->reads;
    const struct transaction_write *read = write_set_find(reads, key);
    if (read == NULL) {
        struct transaction now; /* the draft itself must not point to proposals, which it outlives */
        transaction_begin(&now, t->group, t->request, t->stamp_ms);
        transaction_get(&now, key, out);
        write_set_deinit(&now.writes);
        struct value *value = out->value != NULL ? value_ref(out->value) : NULL;
        read = write_set_put(reads, key, value, out->type, out->expires_at_ms);
    }
    *out = (struct transaction_value){
        .value = read->value, .type = read->type, .expires_at_ms = read->expires_at_ms};
}

static bool draft_read_holds(struct transaction *t, const struct transaction_write *read)
{
    struct transaction_value now;
    transaction_get(t, read->key, &now);
    if (now.value == NULL || read->value == NULL) {
        return now.value == read->value;
    }
    return now.type == read->type && now.expires_at_ms == read->expires_at_ms &&
           (now.value == read->value || bytes_equal(value_bytes(now.value), value_bytes(read->value)));
}

bool transaction_adopt(struct transaction *t, const struct transaction *draft)
{
    const struct draft *d = draft->draft;
    if (d->maps_changes != t->group->tables.changes) {
        return false;
    }
    for (uint32_t i = 0; i < d->reads.n; i++) {
        if (!draft_read_holds(t, &d->reads.all[i])) {
            return false;
        }
    }
    for (uint32_t i = 0; i < draft->writes.n; i++) {
        const struct transaction_write *from = &draft->writes.all[i];
        struct value *value = from->value != NULL ? value_ref(from->value) : NULL;
        struct transaction_write *to =
            write_set_put(&t->writes, from->key, value, from->type, from->expires_at_ms);
        to->partial = from->partial;
        to->put = from->put;
        to->named = from->named;
    }
    t->refused = draft->refused;
    return true;
}
