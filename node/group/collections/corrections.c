#include "node/group/collections/corrections.h"

#include "node/group/key_lookup.h"
#include "proto/base/check.h"

enum {
    ROWS_IN_TURN = 512,
    RETRY_MS = 100,
    CORRECTION_LOADS_MAX = 2000, /* no load starts while this many keys are loading: misses come first */
};

/* Bring the row @key into its collection. False: that is not possible yet. */
static bool correct_member(struct group_context *g, struct bytes key)
{
    struct field member;
    struct collection *c = collections_find_of_row(&g->collections, g->state.maps, key, &member.name);
    if (c == NULL || c->state == COLLECTION_TOO_LARGE) {
        return true;
    }
    /* While the table is away, key_lookup accepts entries that are known to need a reload. */
    if (c->state != COLLECTION_READY || group_table_is_away(g, c->map)) {
        return false;
    }
    struct key_lookup k;
    key_lookup(g, key, VIEW_NEWEST, group_stamp(g), &k);
    if (key_must_load(&k)) {
        if (g->loads.n < CORRECTION_LOADS_MAX) {
            loads_start(&g->loads, key);
        }
        return false;
    }
    c->changed_n -= c->changed_n > 0 ? 1 : 0;
    member.value = member_text_of_row(c->map, k.now.value, k.now.type);
    /* If the log refuses a pending write of the row, the collection must not go back to the old member. */
    bool may_be_undone = k.pending != NULL && !list_empty(&c->changed);
    if (may_be_undone || !member_is_current(c->map, c->value, member)) {
        collection_put(&g->collections, c, &member, 1);
        INVARIANT(member_is_current(c->map, c->value, member));
        if (!collections_fit(&g->collections, c->value)) {
            collection_drop(&g->collections, c);
        }
    }
    return true;
}

void corrections_turn(struct corrections *c)
{
    struct group_context *g = c->context;
    struct changed_members *rows = &g->changed_members;
    if (rows->bytes == 0 || (!g->leader_ready && !list_empty(&g->collections.all))) {
        return; /* a follower cannot refresh retained entries */
    }
    /* Until the sweeps have ended, an entry in memory may be older than its row. */
    bool provisional = g->owes_doubt || c->invalidation->sweeping || c->invalidation->sweep_later;
    if (!provisional) {
        list_splice_back(&rows->due, &rows->later);
    }
    if (g->now_ms >= c->retry_at_ms && list_empty(&rows->due)) {
        list_splice_back(&rows->due, &rows->waiting);
        c->retry_at_ms = g->now_ms + RETRY_MS;
    }
    for (int i = 0; i < ROWS_IN_TURN && !list_empty(&rows->due); i++) {
        struct changed_member *row = list_entry(list_pop_front(&rows->due), struct changed_member, link);
        if (!correct_member(g, row->key)) {
            list_push_back(&rows->waiting, &row->link);
            continue;
        }
        if (!list_empty(&row->report)) { /* a write may have built on the outdated collection */
            refreshes_add(g, row->key, row->heard_ms);
            list_remove(&row->report);
        }
        if (provisional) {
            list_push_back(&rows->later, &row->link);
        } else {
            changed_members_remove(rows, row);
        }
    }
    if (!list_empty(&rows->due)) {
        group_wake_at(g, g->now_ms + 1);
    } else if (!list_empty(&rows->waiting)) {
        group_wake_at(g, c->retry_at_ms);
    }
}
