#include "node/redis_port/scan.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/group/requests/listing/own_writes.h"
#include "node/redis_port/commands/database.h"
#include "node/redis_port/commands/glob.h"
#include "node/redis_port/commands/local/local.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/rights.h"
#include "node/redis_port/commands/scan_options.h"
#include "proto/base/alloc.h"

enum {
    REQUEST_LOOKS = 50,       /* a request to a group costs as much as examining this many keys */
    GLOB_STEPS_PER_KEY = 256, /* this many steps of matching are one unit of local_work */
    SCRIPT_COUNT_MIN = 1000,  /* each step is a query, and all steps of a script share one timeout */
};

struct key_search {
    struct redis_walk walk;
    struct scan_options options;
    bool whole;          /* KEYS: reply with all keys at once, and no cursor */
    struct bytes prefix; /* all keys that can match begin with this */
    uint64_t glob_steps; /* the steps of matching that are still allowed */
    uint64_t listed;     /* the keys that the groups have returned, before matching */
    uint64_t examined;   /* the sum of group_scan.examined, plus REQUEST_LOOKS for each request */
    /* Of a plain client, as they were when the command began. */
    unsigned database;
    uint32_t group;
};

/* ---- Cursors ---- */

/* A plain client's cursor tells its group. The cursor GROUP_START + g stands for the beginning of group g,
 * and is above the range of cursors.h. After a split it also has the number of groups, times LIMIT_GROUPS, so
 * that the scan does not end early at a node that has not heard of the split. The cursors of cursors.h have
 * the group in their lowest random bits, which follow the bits of the slot. */
#define GROUP_START (UINT64_C(3) << 48)

static bool cursor_starts_group(uint64_t cursor)
{
    return cursor >= GROUP_START && cursor < GROUP_START + (LIMIT_GROUPS + 1) * LIMIT_GROUPS;
}

uint32_t redis_scan_group(struct bytes cursor_argument, uint32_t group_count)
{
    uint64_t cursor, group = 0;
    if (!redis_parse_cursor(cursor_argument, &cursor)) {
        return 0;
    }
    if (cursor_starts_group(cursor)) {
        group = cursor % LIMIT_GROUPS;
    } else if (cursors_in_range(cursor)) {
        group = cursor / CURSORS_SLOTS % LIMIT_GROUPS;
    }
    return group < group_count ? (uint32_t)group : 0;
}

static uint64_t search_next_cursor(struct key_search *s)
{
    struct redis_walk *w = &s->walk;
    if (redis_walk_is_done(w)) {
        bool more = w->plain && s->group + 1 < w->at.n_groups;
        uint64_t groups = w->at.n_groups > w->d.context->map.born ? w->at.n_groups : 0;
        return more ? GROUP_START + groups * LIMIT_GROUPS + s->group + 1 : 0;
    }
    uint64_t random = redis_next_random(w->d.context);
    if (w->plain) {
        random = random * LIMIT_GROUPS + s->group;
    }
    size_t bytes = offsetof(struct walk_position, listing) + listing_bytes(&w->at.listing);
    return cursors_add(&w->all->cursors, bytes_of(&w->at, bytes), random);
}

/* Let the walk go on from @cursor. Returns false if the cursor is unknown. */
static bool search_use_cursor(struct key_search *s, struct cursors *cursors, uint64_t cursor, bool plain)
{
    if (cursor == 0) {
        return true;
    }
    if (plain && cursor_starts_group(cursor)) {
        s->walk.at.n_groups = (uint32_t)((cursor - GROUP_START) / LIMIT_GROUPS);
        return cursor % LIMIT_GROUPS == s->group;
    }
    s->walk.begun = true;
    return cursors_use(cursors, cursor, &s->walk.at) && (!plain || s->walk.at.group == s->group);
}

/* ---- The walk ---- */

static int compare_listed_keys(const void *a, const void *b)
{
    return bytes_compare(*(const struct bytes *)a, *(const struct bytes *)b);
}

/* Write the keys sorted and without duplicates: a listing can return a key twice, but KEYS must not. */
static void write_distinct_keys(struct resp_writer *out, const struct group_scan *found)
{
    struct bytes *keys = xcalloc((size_t)found->n + 1, sizeof *keys);
    size_t at = 0, n = 0;
    for (uint32_t i = 0; i < found->n; i++) {
        keys[i] = group_scan_next_key(found, &at);
    }
    qsort(keys, found->n, sizeof *keys, compare_listed_keys);
    for (uint32_t i = 0; i < found->n; i++) {
        if (n == 0 || !bytes_equal(keys[n - 1], keys[i])) {
            keys[n++] = keys[i];
        }
    }
    resp_array(out, n);
    for (size_t i = 0; i < n; i++) {
        resp_bulk(out, keys[i]);
    }
    free(keys);
}

static void search_reply(struct key_search *s)
{
    struct redis_walk *w = &s->walk;
    struct resp_writer out = redis_writer(&w->d);
    if (!s->whole) {
        char text[24];
        snprintf(text, sizeof text, "%" PRIu64, search_next_cursor(s));
        resp_array(&out, 2);
        resp_text(&out, text);
    }
    write_distinct_keys(&out, &w->found);
    w->d.context->local_work += w->found.n;
    redis_walk_reply(w);
}

static void search_step(struct redis_walk *w)
{
    struct key_search *s = list_entry(w, struct key_search, walk);
    if (redis_walk_is_done(w)) {
        search_reply(s);
        return;
    }
    redis_walk_list(w, (struct group_scan){.listing = &w->at.listing,
                           .prefix = s->prefix,
                           .skipped_databases = w->plain ? key_databases_except(s->database) : 0,
                           .skipped_types = s->options.skipped_types,
                           .looks = s->whole ? LIMIT_SCAN_LOOKS : s->options.count - (uint32_t)s->listed});
}

/* The transaction of the script that has started @w, or NULL. */
static const struct transaction *search_transaction(const struct redis_walk *w)
{
    return w->d.of_script ? list_entry(w->d.request, struct redis_script_listing, request)->t : NULL;
}

/* Keep the keys of the last step that match. Returns NULL, or the error to reply with. */
static const char *search_collect(struct key_search *s)
{
    struct redis_walk *w = &s->walk;
    size_t at = 0, others_bytes = w->all->found_bytes - w->found.keys.len;
    const struct user *user = redis_user(w->d.context, w->d.conn->client);
    if (user == NULL) { /* a reload has ended the login */
        return redis_error_noauth;
    }
    const struct transaction *t = search_transaction(w);
    if (t != NULL && s->options.cursor == 0 && s->examined == 0) {
        own_writes_list(t, &w->scan);
    }
    uint64_t steps_before = s->glob_steps;
    for (uint32_t i = 0; i < w->scan.n; i++) {
        struct bytes stored = group_scan_next_key(&w->scan, &at);
        if ((w->plain && key_database(stored) != s->database) ||
            (t != NULL && own_writes_delete(t, stored))) {
            continue;
        }
        struct bytes key = w->plain ? redis_database_strip(stored) : stored;
        if (user_has_key(user, stored) &&
            (s->options.pattern == NULL || redis_glob_within(*s->options.pattern, key, &s->glob_steps))) {
            group_scan_add(&w->found, key);
        }
    }
    w->all->found_bytes = others_bytes + w->found.keys.len;
    w->d.context->local_work += w->scan.n + (steps_before - s->glob_steps) / GLOB_STEPS_PER_KEY;
    s->listed += w->scan.n;
    s->examined += w->scan.examined + REQUEST_LOOKS;
    if (s->glob_steps == 0) {
        return redis_error_glob;
    }
    if (w->found.n > REDIS_LISTED_KEYS_MAX || w->found.keys.len > REDIS_REPLY_BYTES_MAX) {
        return "ERR the reply would be too long: use SCAN";
    }
    if (w->found.keys.failed || others_bytes > w->d.context->config.client_bytes) {
        return "OOM command not allowed: unfinished lists of keys take too much memory; try again";
    }
    return NULL;
}

static void search_result(struct redis_walk *w)
{
    struct key_search *s = list_entry(w, struct key_search, walk);
    if (w->r.status != STATUS_OK) {
        redis_walk_fail(w);
        return;
    }
    const char *error = search_collect(s);
    if (error != NULL) {
        redis_walk_refuse(w, error);
        return;
    }
    if (w->at.listing.pass == LISTING_DONE) {
        redis_walk_next_group(w);
    }
    /* While the listing is paging through the database (from_len > 0), half of COUNT is enough. A page has
     * only roughly COUNT keys of this group, and a few missing keys are not worth another query. */
    uint32_t enough = w->at.listing.from_len > 0 ? (s->options.count + 1) / 2 : s->options.count;
    if (!s->whole && (s->listed >= enough || s->examined >= LIMIT_SCAN_LOOKS)) {
        search_reply(s);
    } else {
        search_step(w);
    }
}

static void search_start(
    struct redis_walks *walks, struct redis_dispatch *d, const struct scan_options *options, bool whole)
{
    static const struct redis_walk_ops ops = {.step = search_step,
        .result = search_result,
        .unfinished = "the keys cannot be listed now",
        .needs_client = true};
    struct key_search *s = arena_alloc(&d->request->arena, sizeof *s);
    *s = (struct key_search){.options = *options, .whole = whole, .glob_steps = REDIS_GLOB_STEPS_MAX};
    if (d->of_script && s->options.count < SCRIPT_COUNT_MIN) {
        s->options.count = SCRIPT_COUNT_MIN;
    }
    s->database = d->conn->client->database;
    s->group = d->conn->client->group;
    if (!search_use_cursor(s, &walks->cursors, options->cursor, d->conn->client->plain)) {
        redis_reply_error(d,
            "ERR invalid cursor: it is from another node, from before this one started, or too "
            "old; begin again with 0");
        return;
    }
    if (options->pattern != NULL) {
        uint8_t *prefix = arena_alloc(&d->request->arena, LIMIT_KEY_BYTES);
        s->prefix = bytes_of(prefix, redis_glob_prefix(*options->pattern, prefix, LIMIT_KEY_BYTES));
    }
    s->prefix = redis_database_stored_name(s->database, s->prefix, &d->request->arena);
    s->prefix = user_listing_prefix(redis_user(d->context, d->conn->client), s->prefix, &d->request->arena);
    redis_walk_start(walks, &s->walk, d, &ops);
}

void redis_dispatch_scan(struct redis_walks *walks, struct redis_dispatch *d)
{
    struct scan_options options;
    const char *error = redis_parse_scan(d->request->args, d->request->n, &options);
    /* With several groups, the plain port has no SCAN inside MULTI. */
    bool always_walks = d->of_script || (d->conn->client->plain && d->context->map.groups > 1);
    if (error != NULL) {
        redis_reply_error(d, error);
    } else if (options.cursor == 0 || cursors_in_range(options.cursor) || always_walks) {
        search_start(walks, d, &options, false);
    } else {
        redis_dispatch_local(d); /* the cursor is from a SCAN inside MULTI, which scans only memory */
    }
}

void redis_dispatch_keys(struct redis_walks *walks, struct redis_dispatch *d)
{
    search_start(walks, d, &(struct scan_options){.pattern = redis_key_pattern(&d->request->args[1])}, true);
}

/* ---- For scripts ---- */

static void script_listing_destroy(struct redis_script_listing *listing)
{
    arena_deinit(&listing->request.arena);
    buf_deinit(&listing->request.reply);
    free(listing);
}

static void script_listing_on_reply(struct resp_request *request)
{
    struct redis_script_listing *listing = list_entry(request, struct redis_script_listing, request);
    if (listing->due_ms == NULL) {
        script_listing_destroy(listing);
        return;
    }
    listing->done = true;
    *listing->due_ms = 0;
}

struct redis_script_listing *redis_script_listing_start(struct redis_walks *walks,
    const struct redis_dispatch *d, const struct redis_queued *command, const struct transaction *t,
    uint64_t *due_ms)
{
    struct redis_script_listing *listing = xmalloc(sizeof *listing);
    *listing = (struct redis_script_listing){
        .request = {.n = command->n, .on_reply = script_listing_on_reply}, .t = t};
    listing->due_ms = due_ms;
    struct resp_request *request = &listing->request;
    request->args = arena_alloc(&request->arena, command->n * sizeof *request->args);
    for (uint32_t i = 0; i < command->n; i++) {
        struct bytes arg = command->args[i];
        request->args[i] =
            bytes_of(memcpy(arena_alloc(&request->arena, arg.len + 1), arg.data, arg.len), arg.len);
    }
    struct redis_dispatch step = {.context = d->context,
        .view = d->view,
        .meter = d->meter,
        .conn = d->conn,
        .request = request,
        .command = command->command,
        .of_script = true};
    unsigned database = d->conn->client->database;
    d->conn->client->database = command->database;
    if (command->command->local == redis_local_scan) {
        redis_dispatch_scan(walks, &step);
    } else {
        redis_dispatch_keys(walks, &step);
    }
    d->conn->client->database = database;
    return listing;
}

void redis_script_listing_release(struct redis_script_listing *listing)
{
    listing->due_ms = NULL;
    listing->t = NULL;
    if (listing->done) {
        script_listing_destroy(listing);
    }
}
