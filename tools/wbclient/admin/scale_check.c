#include "tools/wbclient/admin/scale_check.h"

#include <inttypes.h>
#include <string.h>

#include "proto/base/check.h"
#include "proto/level.h"
#include "tools/wbclient/admin/advice.h"
#include "tools/wbclient/admin/node_view.h"

enum { CLIENTS_NAMED_MAX = 8 };

/* Does node @id still have to measure, and can it? */
static bool room_is_awaited(const struct wbcache_status *status, uint64_t id)
{
    bool awaited = false;
    struct arena arena;
    arena_init(&arena);
    for (size_t i = 0; i < status->n_nodes; i++) {
        const Wbrpc__StatusReply *reply = advice_reply(status, i, &arena);
        if (reply != NULL && reply->node_id == id) {
            awaited = !reply->has_database_room && !reply->database_unreachable;
        }
    }
    arena_deinit(&arena);
    return awaited;
}

/* Ask one node to measure, because each probe takes a connection. Returns its id, or 0: nodes before release
 * 0.4 refuse. */
static uint64_t ask_for_room(struct session *s)
{
    struct wbcache_status *status;
    uint64_t asked = 0;
    if (wbcache_status(s->cache, &status) != WBCACHE_OK) {
        return 0;
    }
    for (size_t i = 0; asked == 0 && i < status->n_nodes; i++) {
        uint64_t id = status->nodes[i].node_id;
        if (node_view_answer(status, id) != NULL && wbcache_probe_database(s->cache, id) == WBCACHE_OK) {
            asked = id;
        }
    }
    wbcache_status_free(status);
    return asked;
}

void scale_check_measure_room(struct session *s)
{
    enum { POLL_MS = 50, PATIENCE_MS = 6000 };
    uint64_t id = ask_for_room(s), until_ms = session_now_ms() + PATIENCE_MS;
    for (bool awaited = id != 0; awaited && session_now_ms() < until_ms;) {
        struct wbcache_status *status;
        session_sleep_ms(POLL_MS);
        awaited = wbcache_status(s->cache, &status) == WBCACHE_OK && room_is_awaited(status, id);
        wbcache_status_free(status);
    }
}

struct scale_connections scale_check_connections(
    const struct wbcache_status *status, uint32_t groups, unsigned new_nodes)
{
    uint32_t nodes = new_nodes, for_each_node = 1, flushes_of_a_node = 1;
    struct scale_connections c = {0};
    for (size_t i = 0; wbcache_member(status, i) != NULL; i++) {
        nodes++;
    }
    struct arena arena;
    arena_init(&arena);
    for (size_t i = 0; i < status->n_nodes; i++) {
        const Wbrpc__StatusReply *reply = advice_reply(status, i, &arena);
        if (reply == NULL) {
            continue;
        }
        if (reply->watch && !reply->has_watch_lag_ms) { /* up to release 0.3 */
            for_each_node = 2;
        }
        if (reply->database_connections > flushes_of_a_node) {
            flushes_of_a_node = reply->database_connections;
        }
        if (reply->database_max_connections > c.allowed) {
            c.allowed = reply->database_max_connections;
        }
        if (reply->has_database_room && (!c.room_known || reply->database_room < c.room)) {
            c.room_known = true;
            c.room = reply->database_room;
        }
    }
    arena_deinit(&arena);
    uint32_t flushes = groups < nodes * flushes_of_a_node ? groups : nodes * flushes_of_a_node;
    c.needed = flushes + nodes * for_each_node;
    return c;
}

bool scale_check_lacks_connections(struct scale_connections c, char why[SCALE_LACK_BYTES])
{
    if (c.allowed != 0 && c.needed > c.allowed) {
        snprintf(why, SCALE_LACK_BYTES, "PostgreSQL allows %" PRIu32, c.allowed);
    } else if (c.room_known && c.room == 0) {
        snprintf(why, SCALE_LACK_BYTES, "PostgreSQL has no free connection");
    } else if (c.room_known && c.needed > c.room) {
        snprintf(why, SCALE_LACK_BYTES, "other programs leave it only %" PRIu32 " in PostgreSQL", c.room);
    } else {
        return false;
    }
    return true;
}

/* Add the sentence "@before@names@after" to @reasons, unless @names is empty. Frees @names. */
static void add_reason(json_t *reasons, const char *before, struct buf *names, const char *after)
{
    CHECK(!names->failed);
    if (names->len > 0) {
        json_array_append_new(
            reasons, json_sprintf("%s%.*s%s", before, (int)names->len, (const char *)names->data, after));
    }
    buf_deinit(names);
}

static void check_level(const struct wbcache_status *status, json_t *reasons)
{
    const struct wbcache_group_details *leader = node_view_leader(status, 0);
    if (leader == NULL) {
        json_array_append_new(reasons, json_string("group 0 has no ready leader: see `wbclient status`"));
        return;
    }
    if (leader->level >= LEVEL_SCALING) {
        return;
    }
    struct buf old = {0};
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_details *node = wbcache_node_details(status, i);
        if (node != NULL && node->level_max < LEVEL_SCALING) {
            buf_printf(&old, "%s%" PRIu64, old.len > 0 ? ", " : "", status->nodes[i].node_id);
        }
    }
    if (old.len == 0) {
        json_array_append_new(
            reasons, json_string("scaling needs feature level 5: run `wbclient upgrade go`"));
    }
    add_reason(
        reasons, "scaling needs feature level 5, which these nodes cannot run: ", &old, ". Upgrade them");
}

/* A node that was added and not started yet has no clients, and is given no group. */
static void check_answers(const struct wbcache_status *status, json_t *reasons)
{
    struct buf silent = {0};
    const struct wbcache_member *m;
    for (size_t i = 0; (m = wbcache_member(status, i)) != NULL; i++) {
        if (node_view_answer(status, m->id) == NULL && !node_view_is_joining(status, m->id)) {
            buf_printf(&silent, "%s%" PRIu64, silent.len > 0 ? ", " : "", m->id);
        }
    }
    add_reason(reasons, "these nodes do not answer: ", &silent, ". Start or replace them, or give --force");
}

/* Clients choose their own names, so only printable ASCII is passed on to the terminal. */
static void append_client_name(struct buf *out, const char *name)
{
    for (const char *c = name; *c != '\0'; c++) {
        buf_append_u8(out, *c >= ' ' && *c <= '~' ? (uint8_t)*c : '?');
    }
}

/* Join the old clients of all nodes, or with @cross_slot those with transactions over several slots. */
static struct buf name_clients(const struct wbcache_status *status, bool cross_slot)
{
    struct buf names = {0};
    const char *named[CLIENTS_NAMED_MAX];
    unsigned n_named = 0;
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_details *node = wbcache_node_details(status, i);
        if (node == NULL) {
            continue;
        }
        struct wbcache_texts clients = cross_slot ? node->cross_slot_clients : node->old_clients;
        for (size_t j = 0; j < clients.n; j++) {
            bool is_new = true;
            for (unsigned k = 0; k < n_named; k++) {
                is_new = is_new && strcmp(named[k], clients.texts[j]) != 0;
            }
            if (!is_new) {
                continue;
            }
            if (n_named == CLIENTS_NAMED_MAX) {
                buf_printf(&names, ", and more");
                return names;
            }
            buf_printf(&names, "%s", n_named > 0 ? ", " : "");
            append_client_name(&names, clients.texts[j]);
            named[n_named++] = clients.texts[j];
        }
    }
    return names;
}

/* Nodes remember their clients across restarts, but not those from before an upgrade to this release. */
static void check_watch(const struct wbcache_status *status, json_t *reasons)
{
    struct buf nodes = {0};
    uint64_t longest_ms = 0;
    struct arena arena;
    arena_init(&arena);
    for (size_t i = 0; i < status->n_nodes; i++) {
        const Wbrpc__StatusReply *reply = advice_reply(status, i, &arena);
        if (reply != NULL && reply->clients_unwatched_ms > 0) {
            buf_printf(&nodes, "%s%" PRIu64, nodes.len > 0 ? ", " : "", reply->node_id);
            longest_ms = reply->clients_unwatched_ms > longest_ms ? reply->clients_unwatched_ms : longest_ms;
        }
    }
    arena_deinit(&arena);
    char advice[64];
    snprintf(advice, sizeof advice, ". Wait %" PRIu64 " min, or give --force", (longest_ms + 59999) / 60000);
    add_reason(reasons,
        "these nodes have watched their clients for less than ten minutes, and may not know all that scaling "
        "would break: ",
        &nodes, advice);
}

static void check_clients(const struct wbcache_status *status, uint32_t groups, json_t *reasons)
{
    const struct wbcache_placement *placement = wbcache_placement(status);
    if (placement == NULL) {
        struct buf names = name_clients(status, false);
        add_reason(reasons,
            "in the last ten minutes these clients used an old libwbcache, which will be refused: ", &names,
            ". Upgrade their library, or give --force");
    }
    uint32_t now = status_group_count(status);
    bool ends_one_group = now == 1 && groups > 1;
    if (placement == NULL || ends_one_group) {
        check_watch(status, reasons);
    }
    if (ends_one_group) {
        struct buf names = name_clients(status, true);
        add_reason(reasons,
            "in the last ten minutes these clients ran transactions over several slots, which end with "
            "the first split: ",
            &names, ". Give the keys of each transaction a common {tag}, or give --force");
    }
}

json_t *scale_check(const struct wbcache_status *status, uint32_t groups, unsigned new_nodes, bool force)
{
    json_t *reasons = json_array();
    check_level(status, reasons);
    if (force) {
        return reasons;
    }
    check_answers(status, reasons);
    check_clients(status, groups, reasons);
    struct scale_connections c = scale_check_connections(status, groups, new_nodes);
    char why[SCALE_LACK_BYTES];
    if (scale_check_lacks_connections(c, why)) {
        json_array_append_new(
            reasons, json_sprintf("the cluster will need %" PRIu32
                                  " connections, and %s. Raise max_connections, or the "
                                  "CONNECTION LIMIT of the role or database, or give --force",
                         c.needed, why));
    }
    return reasons;
}

int scale_check_report(struct session *s, const json_t *reasons)
{
    if (json_array_size(reasons) == 0) {
        return EXIT_DONE;
    }
    struct buf text = {0};
    for (size_t i = 0; i < json_array_size(reasons); i++) {
        buf_printf(&text, "%s%s", i > 0 ? ". Also, " : "", json_string_value(json_array_get(reasons, i)));
    }
    CHECK(!text.failed);
    int result = session_fail(s, WBCACHE_INVALID, "%.*s", (int)text.len, (const char *)text.data);
    buf_deinit(&text);
    return result;
}
