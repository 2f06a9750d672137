/* A listing of all keys of a group goes in steps of bounded cost. It has two passes:
 *
 *   LISTING_MEMORY  walks the hash table for *recent* entries: those that the database may have lacked when
 *                   the listing began. This pass is left out if nothing was dirty then.
 *   LISTING_ROWS    reads the database in the order of the primary key: first wb.entry, then each mapped
 *                   table that is `listed`. A key's entry in memory overrides its row.
 *
 * No key that exists during the whole listing is missed. When the first pass reaches its bucket, the key is
 * either dirty, and so listed as recent, or has a row, which the second pass finds. The second pass leaves a
 * key out only if the first pass must have seen it: its entry is recent, was written before the listing
 * began, and has not left memory since. So a key is listed twice only if it is written meanwhile, or is
 * recent and evicted meanwhile.
 *
 * A follower that lags behind the database must not list from its outdated memory. Each page of rows tells
 * whether the follower lags, so a follower reads one page before its first pass, only for that check. */
#include "node/group/requests/listing/scan.h"

#include <string.h>

#include "node/group/database/database_reads.h"
#include "node/group/key_lookup.h"
#include "proto/slot.h"

enum {
    PAGES_MAX = 8,          /* pages that are read at once; clients' misses wait behind them */
    PIECE_PLACES = 50,      /* steps of state_scan between two checks of the number of keys */
    PLACE_WORK_BYTES = 256, /* the work of one step: see transaction_work */
};

struct listing_step {
    const struct state *state;
    struct group_scan *scan;
    uint64_t stamp_ms;
    uint32_t maps_changes, cursor_epoch;
};

static struct listing_step listing_step_of(struct group_context *g, const struct group_request *r)
{
    return (struct listing_step){.state = &g->state,
        .scan = r->scan,
        .maps_changes = g->maps_changes,
        .cursor_epoch = g->cursor_epoch,
        .stamp_ms = g->leader_ready ? group_stamp(g) : stamp_peek(&g->stamps, g->now_ms, g->wall_ms)};
}

static void listing_begin(const struct listing_step *step)
{
    const struct state *s = step->state;
    bool dirty = state_unflushed_entries(s) + s->quarantine.n > 0;
    *step->scan->listing = (struct key_listing){.pass = dirty ? LISTING_MEMORY : LISTING_ROWS,
        .applied_index = s->applied_index,
        .flushed_index = state_flushed_index(s),
        .rewinds = s->rewinds.n,
        .maps_changes = step->maps_changes,
        .cursor_epoch = step->cursor_epoch,
        .stamp_ms = step->stamp_ms};
}

/* Must the listing begin again? A database that went back in time lacks rows that the first pass has relied
 * on, and new mappings move keys to other tables. */
static bool listing_is_void(const struct group_context *g, const struct key_listing *at)
{
    return at->rewinds != g->state.rewinds.n ||
           (at->maps_changes != g->maps_changes && (g->state.maps != NULL || at->table != 0));
}

/* Was @e written after the log entry @index? A version of an earlier cluster counts as later, too. */
static bool written_after(const struct state *s, const struct state_entry *e, uint64_t index)
{
    return e->version >= state_version(s, index + 1, 0) || e->version < s->version_base;
}

static bool is_recent(const struct listing_step *step, const struct state_entry *e)
{
    return state_entry_dirty(e) ||
           (!e->loaded && !e->absent && written_after(step->state, e, step->scan->listing->flushed_index));
}

static void listing_offer_key(
    struct group_scan *scan, struct bytes key, uint8_t type, uint64_t expires_at_ms, uint64_t stamp_ms)
{
    if ((expires_at_ms == 0 || expires_at_ms > stamp_ms) &&
        (scan->skipped_types >> value_type_seen(type) & 1) == 0) {
        group_scan_add(scan, key);
    }
}

static void listing_finish_step(struct group_context *g, struct group_request *r)
{
    r->age_ms = r->stale ? g->env.contact_age_ms(g->env.data) : 0;
    if (r->scan->keys.failed) {
        request_finish(r, STATUS_OVERLOADED, "there is no memory for the list of keys");
    } else {
        request_finish(r, STATUS_OK, NULL);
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
        at->cursor = state_scan_databases(
            step->state, scan->skipped_databases, at->cursor, places, listing_visit_entry, step);
        scan->examined += places;
    } while (at->cursor != 0 && scan->n < scan->looks && scan->examined < LIMIT_SCAN_LOOKS);
    at->pass = at->cursor == 0 ? LISTING_ROWS : LISTING_MEMORY;
}

/* ---- The second pass ---- */

static struct slot_range listed_slots(const struct group_context *g)
{
    return slot_map_range(
        (struct slot_map){g->config.group_count, state_groups_known(&g->state)}, g->config.group);
}

/* The rows to read for one step: more than `looks`, because a table has the rows of all groups, and SQL
 * cannot select those of one group. */
static uint32_t page_rows(const struct group_context *g, const struct group_scan *scan)
{
    struct slot_range slots = listed_slots(g);
    uint32_t n = slots.end - slots.first;
    uint32_t rows =
        scan->looks * (state_has_split(&g->state) ? (SLOT_COUNT + n / 2) / n : g->config.group_count);
    return rows < LIMIT_SCAN_LOOKS ? rows : LIMIT_SCAN_LOOKS;
}

static const struct map *listing_map(const struct group_context *g, const struct key_listing *at)
{
    return at->table == 0 ? NULL : &g->state.maps->all[at->table - 1];
}

static void listing_next_table(const struct group_context *g, const struct group_scan *scan)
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

static void listing_ask_page(struct scans *s, struct group_request *r, const struct flush_identity *id)
{
    struct group_context *g = s->context;
    struct group_scan *scan = r->scan;
    const struct map *map = listing_map(g, scan->listing);
    if (map != NULL && map->def->broken != NULL) {
        request_finish(r, STATUS_DATABASE_DOWN, map->def->broken);
        return;
    }
    if (s->pages >= PAGES_MAX) {
        request_finish(r, STATUS_UNAVAILABLE, "too many listings wait for the database already; try again");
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
    scan->token = LISTING_TOKEN | ++s->last_token;
    scan->last_batch = g->state.flush.last_batch;
    scan->flushed_index = state_flushed_index(&g->state);
    s->pages++;
    request_move(r, REQUEST_WAIT_LOAD, &s->queue->listing);
    if (map == NULL) {
        g->env.loader->list(g->env.loader_data, scan->token, id, &range);
    } else {
        g->env.loader->list_table(g->env.loader_data, scan->token, id, map, from, range.rows_max);
    }
}

static bool is_in_skipped_database(const struct group_scan *scan, struct bytes key)
{
    return (scan->skipped_databases >> key_database(key) & 1) != 0;
}

/* Let the next page of wb.entry begin behind @last, the key in `from`; or behind the database of @last, if
 * that is skipped. The keys of each database but 0 are one range: those that begin with "~dbN:". So are the
 * buckets of a large value. */
static void listing_pass_key(const struct group_scan *scan, struct bytes last)
{
    struct key_listing *at = scan->listing;
    if (key_is_inner(last)) {
        at->from_len = INNER_KEY_NUMBER_AT;
        at->from[at->from_len - 1]++;
    } else if (key_database(last) != 0 && is_in_skipped_database(scan, last)) {
        uint8_t *colon = memchr(at->from, ':', at->from_len);
        (*colon)++;
        at->from_len = (uint32_t)(colon + 1 - at->from);
    } else {
        at->from[at->from_len++] = 0; /* the smallest key after the last one */
    }
}

static void listing_read_page(
    struct group_context *g, struct group_request *r, const struct load_result *page)
{
    const struct listing_step step = listing_step_of(g, r);
    struct group_scan *scan = r->scan;
    struct key_listing *at = scan->listing;
    /* The page is outdated if a batch was flushed after the page was read. That batch's entries may have left
     * memory, and then no longer correct the page's rows. The batch may have deleted rows: if it can hold
     * writes from before the listing, drop the page, and the next step reads it again. The batch may also
     * have extended expiries: so check the rows' expiries against the listing's start, not against now. */
    bool outdated = page->last_batch < g->state.flush.last_batch;
    scan->examined = page->n;
    if (listing_is_void(g, at) || (outdated && scan->flushed_index < at->applied_index)) {
        return;
    }
    struct slot_range slots = listed_slots(g);
    for (uint32_t i = 0; i < page->n; i++) {
        const struct load_row *row = &page->rows[i];
        uint16_t slot = slot_of(row->key);
        if (slot < slots.first || slot >= slots.end || is_in_skipped_database(scan, row->key) ||
            key_is_inner(row->key) || maps_find(g->state.maps, row->key) != listing_map(g, at)) {
            continue;
        }
        struct key_lookup k;
        key_lookup(g, row->key, VIEW_APPLIED, step.stamp_ms, &k);
        const struct state_entry *e = k.entry;
        if (k.state == KEY_NOT_LOADED || (map_has_max_age(listing_map(g, at)) && !is_recent(&step, e))) {
            listing_offer_key(
                scan, row->key, row->type, row->expires_at_ms, outdated ? at->stamp_ms : step.stamp_ms);
        } else if (e->has_value && (!is_recent(&step, e) || written_after(&g->state, e, at->applied_index))) {
            listing_offer_key(scan, row->key, e->type, state_entry_expires_at_ms(e), step.stamp_ms);
        }
    }
    /* For a mapped table, the loader reports where the next page begins. */
    bool table_ends = at->table == 0 ? page->n < page_rows(g, scan) : page->later_n == 0;
    if (table_ends) {
        listing_next_table(g, scan);
        return;
    }
    struct bytes last = at->table == 0 ? page->rows[page->n - 1].key : page->later[0];
    memcpy(at->from, last.data, last.len);
    at->from_len = (uint32_t)last.len;
    if (at->table == 0) {
        listing_pass_key(scan, last);
    }
}

/* Count the page of @token as answered. Returns its request, or NULL if that has finished. */
static struct group_request *listing_page_answered(struct scans *s, uint64_t token)
{
    s->pages--;
    list_for_each (it, next, &s->queue->listing) {
        struct group_request *r = list_entry(it, struct group_request, link);
        if (r->scan->token == token) {
            return r;
        }
    }
    return NULL;
}

void scans_on_page(struct scans *s, uint64_t token, const struct load_result *result)
{
    struct group_context *g = s->context;
    struct group_request *r = listing_page_answered(s, token);
    if (r == NULL) {
        return;
    }
    const char *unusable = database_check_result(g, result, r->scan->last_batch);
    if (unusable != NULL) {
        request_finish(r, STATUS_DATABASE_DOWN, unusable);
        return;
    }
    if (!g->leader_ready && result->last_batch > g->state.applied_index) {
        request_finish(r, STATUS_UNAVAILABLE, "this replica is behind the database; ask the leader");
        return;
    }
    if (!database_check_maps(g, result, g->maps_changes)) {
        request_finish(r, STATUS_UNAVAILABLE, "the mappings are changing; try again");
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

void scans_on_page_failed(struct scans *s, uint64_t token, const struct flush_error *error)
{
    struct group_request *r = listing_page_answered(s, token);
    if (r != NULL) {
        request_finish(r, STATUS_DATABASE_DOWN, error->message);
    }
}

static void evaluate_listing(struct scans *s, struct group_request *r)
{
    struct group_context *g = s->context;
    struct flush_identity id;
    if (!group_claimed_identity(g, &id)) {
        request_finish(r, STATUS_UNAVAILABLE, "this replica knows nothing yet");
        return;
    }
    struct listing_step step = listing_step_of(g, r);
    struct key_listing *at = r->scan->listing;
    if (at->pass != LISTING_NEW && at->cursor_epoch != g->cursor_epoch) {
        request_finish(r, STATUS_INVALID, "invalid cursor: its group has split or moved; start again");
        return;
    }
    /* A follower begins a new listing only after its first page: see the top of this file. */
    bool begins = at->pass == LISTING_NEW ? g->leader_ready : listing_is_void(g, at);
    if (begins) {
        listing_begin(&step);
    }
    if (r->scan->prefix.len > LIMIT_KEY_BYTES) {
        at->pass = LISTING_DONE;
    } else if (at->pass == LISTING_MEMORY) {
        listing_walk_memory(&step);
        s->queue->ready.turn_work += (uint64_t)r->scan->examined * PLACE_WORK_BYTES;
    } else {
        listing_ask_page(s, r, &id);
        return;
    }
    listing_finish_step(g, r);
}

/* ---- Scans of memory only ---- */

static void scan_visit_entry(void *data, const struct state_entry *e)
{
    const struct listing_step *step = data;
    if (!e->maybe_changed && !state_entry_expired(e, step->stamp_ms)) {
        group_scan_add(step->scan, state_entry_key(e));
    }
}

void scans_evaluate(struct scans *s, struct group_request *r)
{
    struct group_context *g = s->context;
    /* Unlike a read, a scan waits for the lease first: its answer is too large to be kept meanwhile. */
    if (!r->stale && request_wait_for_lease(r)) {
        return;
    }
    if (r->scan->listing != NULL) {
        evaluate_listing(s, r);
        return;
    }
    /* The leader's state lags behind the committed log while a snapshot is taken, and so does its stamp. */
    struct listing_step step = {.scan = r->scan, .stamp_ms = r->stale ? g->state.stamp_ms : group_stamp(g)};
    r->scan->cursor = state_scan_databases(
        &g->state, r->scan->skipped_databases, r->scan->cursor, r->scan->looks, scan_visit_entry, &step);
    r->age_ms = r->stale ? g->env.contact_age_ms(g->env.data) : 0;
    request_finish(r, STATUS_OK, NULL);
}
