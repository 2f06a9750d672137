/* Listing all keys of a group, in steps of bounded cost. There are two passes:
 *
 *   LISTING_MEMORY  the table, for recent entries: those that the database may have lacked when the listing
 *                   began. Left out if nothing was dirty then.
 *   LISTING_ROWS    the database, in the order of the primary key. What memory knows of a key overrides its
 *                   row. First wb.entry, then each mapped table that is listed.
 *
 * A key that exists throughout is listed: when the first pass comes to its place, it is dirty, and so recent,
 * or it has a row, which stays. The second pass leaves a key out only if the first one must have seen it: its
 * entry is recent, was written before the listing began, and has not left memory since. So a key comes twice
 * only if it is written meanwhile, or is recent and evicted meanwhile.
 *
 * The memory of a follower that is behind the database has keys and deletes that are long outdated. Each page
 * shows whether it is, so a follower asks for one before the first pass, too. */
#include <string.h>

#include "node/group/group_internal.h"
#include "proto/slot.h"

enum {
    PAGES_MAX = 8,          /* that the database is asked for at once: misses wait behind them */
    PIECE_PLACES = 50,      /* the table is walked in pieces, to stop when there are enough keys */
    PLACE_WORK_BYTES = 256, /* what a place of the table counts as, see transaction_work */
};

struct listing_step {
    const struct state *state;
    struct group_scan *scan;
    uint64_t stamp_ms;
    uint32_t maps_changes;
};

static struct listing_step listing_step_of(struct group *g, const struct group_request *r)
{
    return (struct listing_step){.state = &g->state,
        .scan = r->scan,
        .maps_changes = g->tables.changes,
        .stamp_ms = g->leader_ready ? group_stamp(g) : stamp_uncorrected(&g->stamps, g->now_ms)};
}

static void listing_begin(const struct listing_step *step)
{
    const struct state *s = step->state;
    bool dirty = state_unflushed_entries(s) + s->quarantined > 0;
    *step->scan->listing = (struct key_listing){.pass = dirty ? LISTING_MEMORY : LISTING_ROWS,
        .applied_index = s->applied_index,
        .flushed_index = state_flushed_index(s),
        .rewinds = s->rewinds,
        .maps_changes = step->maps_changes,
        .stamp_ms = step->stamp_ms};
}

/* A database that went back in time lacks rows that the first pass has counted on, and new mappings move
 * keys to other tables. */
static bool listing_is_void(const struct group *g, const struct key_listing *at)
{
    return at->rewinds != g->state.rewinds ||
           (at->maps_changes != g->tables.changes && (g->state.maps != NULL || at->table != 0));
}

static bool written_after(const struct state *s, const struct state_entry *e, uint64_t index)
{
    return (e->version - s->version_base) >> 16 > index;
}

static bool is_recent(const struct listing_step *step, const struct state_entry *e)
{
    return state_entry_dirty(e) ||
           (!e->loaded && written_after(step->state, e, step->scan->listing->flushed_index));
}

static void listing_offer_key(
    struct group_scan *scan, struct bytes key, uint8_t type, uint64_t expires_at_ms, uint64_t stamp_ms)
{
    if ((expires_at_ms == 0 || expires_at_ms > stamp_ms) && (scan->skipped_types >> type & 1) == 0) {
        group_scan_add(scan, key);
    }
}

static void listing_finish_step(struct group *g, struct group_request *r)
{
    r->age_ms = r->stale ? g->env.contact_age_ms(g->env.data) : 0;
    if (r->scan->keys.failed) {
        group_finish(g, r, STATUS_OVERLOADED, "there is no memory for the list of keys");
    } else {
        group_finish(g, r, STATUS_OK, NULL);
    }
}

/* ---- The first pass ---- */

static void listing_visit_entry(void *data, const struct state_entry *e)
{
    const struct listing_step *step = data;
    if (is_recent(step, e)) {
        listing_offer_key(
            step->scan, state_entry_key(e), e->type, state_entry_expires_at_ms(e), step->stamp_ms);
    }
}

static void listing_walk_memory(struct listing_step *step)
{
    struct group_scan *scan = step->scan;
    struct key_listing *at = scan->listing;
    do {
        uint32_t wanted = scan->looks - scan->n, places = wanted < PIECE_PLACES ? wanted : PIECE_PLACES;
        at->cursor = state_scan(step->state, at->cursor, places, listing_visit_entry, step);
        scan->examined += places;
    } while (at->cursor != 0 && scan->n < scan->looks && scan->examined < LIMIT_SCAN_LOOKS);
    at->pass = at->cursor == 0 ? LISTING_ROWS : LISTING_MEMORY;
}

/* ---- The second pass ---- */

/* The table has the rows of all groups, and only a key's hash tells them apart. */
static uint32_t page_rows(const struct group *g, const struct group_scan *scan)
{
    uint32_t rows = scan->looks * g->config.group_count;
    return rows < LIMIT_SCAN_LOOKS ? rows : LIMIT_SCAN_LOOKS;
}

static const struct map *listing_map(const struct group *g, const struct key_listing *at)
{
    return at->table == 0 ? NULL : &g->state.maps->all[at->table - 1];
}

static void listing_next_table(const struct group *g, const struct group_scan *scan)
{
    struct key_listing *at = scan->listing;
    at->from_len = 0;
    while (!scan->without_tables && at->table < maps_count(g->state.maps)) {
        const struct map *map = &g->state.maps->all[at->table++];
        size_t common = map->prefix.len < scan->prefix.len ? map->prefix.len : scan->prefix.len;
        if (map->def->listed &&
            bytes_equal(bytes_of(map->prefix.data, common), bytes_of(scan->prefix.data, common))) {
            return;
        }
    }
    at->pass = LISTING_DONE;
}

static void listing_ask_page(struct group *g, struct group_request *r, const struct flush_identity *id)
{
    struct group_scan *scan = r->scan;
    const struct map *map = listing_map(g, scan->listing);
    if (map != NULL && map->def->broken != NULL) {
        group_finish(g, r, STATUS_DATABASE_DOWN, map->def->broken);
        return;
    }
    if (g->pages >= PAGES_MAX) {
        group_finish(g, r, STATUS_UNAVAILABLE, "too many listings wait for the database already; try again");
        return;
    }
    uint8_t last[LIMIT_KEY_BYTES];
    memset(last, 0xff, sizeof last);
    if (scan->prefix.len > 0) {
        memcpy(last, scan->prefix.data, scan->prefix.len);
    }
    struct bytes from = bytes_of(scan->listing->from, scan->listing->from_len);
    const struct load_range range = {.first = bytes_compare(from, scan->prefix) < 0 ? scan->prefix : from,
        .last = bytes_of(last, sizeof last),
        .rows_max = page_rows(g, scan)};
    scan->token = LISTING_TOKEN | ++g->page_token;
    scan->last_batch = g->state.last_batch;
    scan->flushed_index = state_flushed_index(&g->state);
    g->pages++;
    group_move(r, AT_WAIT_LOAD, &g->listing);
    if (map == NULL) {
        g->env.loader->list(g->env.loader_data, scan->token, id, &range);
    } else {
        g->env.loader->list_table(g->env.loader_data, scan->token, id, map, from, range.rows_max);
    }
}

static void listing_read_page(struct group *g, struct group_request *r, const struct load_result *page)
{
    const struct listing_step step = listing_step_of(g, r);
    struct group_scan *scan = r->scan;
    struct key_listing *at = scan->listing;
    /* The entries of a batch flushed after the page was read may have left memory, and then no longer
     * override their rows. If it may have had deletes from before the listing, the next step reads the page
     * again. It may also have extended expiries that have passed since the listing began. */
    bool outdated = page->last_batch < g->state.last_batch;
    scan->examined = page->n;
    if (listing_is_void(g, at) || (outdated && scan->flushed_index < at->applied_index)) {
        return;
    }
    for (uint32_t i = 0; i < page->n; i++) {
        const struct load_row *row = &page->rows[i];
        if (slot_group(slot_of(row->key), g->config.group_count) != g->config.group ||
            maps_find(g->state.maps, row->key) != listing_map(g, at)) {
            continue;
        }
        const struct state_entry *e = group_find_fresh(g, row->key);
        if (e == NULL) {
            listing_offer_key(
                scan, row->key, row->type, row->expires_at_ms, outdated ? at->stamp_ms : step.stamp_ms);
        } else if (e->has_value && (!is_recent(&step, e) || written_after(&g->state, e, at->applied_index))) {
            listing_offer_key(scan, row->key, e->type, state_entry_expires_at_ms(e), step.stamp_ms);
        }
    }
    if (at->table == 0 ? page->n < page_rows(g, scan) : page->later_n == 0) {
        listing_next_table(g, scan);
        return;
    }
    struct bytes last = at->table == 0 ? page->rows[page->n - 1].key : page->later[0];
    memcpy(at->from, last.data, last.len);
    at->from[last.len] = 0; /* the smallest key after it */
    at->from_len = (uint32_t)last.len + (at->table == 0);
}

/* Count the page of @token as answered. Returns its request, or NULL if that has finished. */
static struct group_request *listing_page_answered(struct group *g, uint64_t token)
{
    g->pages--;
    list_for_each (it, next, &g->listing) {
        struct group_request *r = list_entry(it, struct group_request, link);
        if (r->scan->token == token) {
            return r;
        }
    }
    return NULL;
}

void group_listing_loaded(struct group *g, uint64_t token, const struct load_result *result)
{
    struct group_request *r = listing_page_answered(g, token);
    if (r == NULL) {
        return;
    }
    const char *unusable = group_check_database(g, result, r->scan->last_batch);
    if (unusable != NULL) {
        group_finish(g, r, STATUS_DATABASE_DOWN, unusable);
        return;
    }
    if (!g->leader_ready && result->last_batch > g->state.applied_index) {
        group_finish(g, r, STATUS_UNAVAILABLE, "this replica is behind the database; ask the leader");
        return;
    }
    if (!group_maps_fit_result(g, result, g->tables.changes)) {
        group_finish(g, r, STATUS_UNAVAILABLE, "the mappings are changing; try again");
        return;
    }
    if (r->scan->listing->pass == LISTING_NEW) {
        const struct listing_step step = listing_step_of(g, r);
        listing_begin(&step);
    } else {
        listing_read_page(g, r, result);
    }
    listing_finish_step(g, r);
}

void group_listing_load_failed(struct group *g, uint64_t token, const struct flush_error *error)
{
    struct group_request *r = listing_page_answered(g, token);
    if (r != NULL) {
        group_finish(g, r, STATUS_DATABASE_DOWN, error->message);
    }
}

void group_eval_listing(struct group *g, struct group_request *r)
{
    struct flush_identity id;
    if (!group_identity(g, &id)) {
        group_finish(g, r, STATUS_UNAVAILABLE, "this replica knows nothing yet");
        return;
    }
    struct listing_step step = listing_step_of(g, r);
    struct key_listing *at = r->scan->listing;
    if (at->pass == LISTING_NEW ? g->leader_ready : listing_is_void(g, at)) {
        listing_begin(&step);
    }
    if (r->scan->prefix.len > LIMIT_KEY_BYTES) {
        at->pass = LISTING_DONE;
    } else if (at->pass == LISTING_MEMORY) {
        listing_walk_memory(&step);
        g->turn_work += (uint64_t)r->scan->examined * PLACE_WORK_BYTES;
    } else {
        listing_ask_page(g, r, &id);
        return;
    }
    listing_finish_step(g, r);
}
