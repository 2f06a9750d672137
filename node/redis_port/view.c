#include "node/redis_port/view.h"

#include "node/redis_port/commands/local/cluster_view.h"
#include "proto/base/clock.h"

/* ---- Groups ---- */

enum { ALL_DATABASES = KEY_DATABASES };

/* Estimate the mean expiry time in @database from samples spread evenly over the heap of expiring keys.
 * Returns 0 if no sample is in the database. */
static uint64_t mean_expiry_ms(const struct state *s, unsigned database)
{
    enum { SAMPLES_MAX = 128 };
    uint64_t n = s->keys.expiring_n < SAMPLES_MAX ? s->keys.expiring_n : SAMPLES_MAX, sum = 0, found = 0;
    for (uint64_t i = 0; i < n; i++) {
        const struct state_entry *e = s->keys.expiring[(2 * i + 1) * s->keys.expiring_n / (2 * n)];
        if (database == ALL_DATABASES || state_entry_database(e) == database) {
            sum += state_entry_expires_at_ms(e);
            found++;
        }
    }
    return found > 0 ? sum / found : 0;
}

static void view_database(void *data, unsigned database, struct redis_view_database *out)
{
    const struct redis_view *view = data;
    double sum_ms = 0, weight = 0;
    *out = (struct redis_view_database){0};
    for (uint32_t i = 0; i < view->context->map.groups; i++) {
        const struct state *s = group_state(redis_group_at(view->context, i));
        uint64_t expiring = s->keys.expiring_in[database];
        uint64_t mean_ms = expiring > 0 ? mean_expiry_ms(s, database) : 0;
        out->keys += s->keys.listed_in[database];
        out->expiring += expiring;
        if (mean_ms != 0) {
            sum_ms += (double)mean_ms * (double)expiring;
            weight += (double)expiring;
        }
    }
    if (weight > 0) {
        out->mean_expiry_ms = (uint64_t)(sum_ms / weight);
    }
}

static void view_group(void *data, uint32_t group, struct redis_view_group *out)
{
    const struct redis_view *view = data;
    struct group_info info;
    group_info(redis_group_at(view->context, group), clock_boot_ms(), &info);
    *out = (struct redis_view_group){
        .leads = info.leader_ready,
        .serves = info.leader_ready && info.born && info.claimed,
        .term = view->context->config.ops->term(view->context->config.data, group),
        .applied_index = info.applied_index,
        .flushed_index = info.flushed_index,
        .dirty_entries = info.dirty_entries,
        .dirty_bytes = info.dirty_bytes,
        .oldest_dirty_ms = info.oldest_dirty_ms,
        .quarantined = info.quarantined,
        .lost = info.lost,
        .entries = info.entries,
        .memory_bytes = info.bytes,
        .rows_flushed = info.rows_flushed,
        .expiring = info.expiring,
        .mean_expiry_ms = mean_expiry_ms(group_state(redis_group_at(view->context, group)), ALL_DATABASES),
        .hits = info.hits,
        .misses = info.misses,
        .evicted = info.evicted,
        .expired = info.expired,
        .writes = info.writes_applied,
        .loads = info.loads,
        .paused = info.paused,
        .recovering = info.recovering,
        .flush_state = info.flush_state,
        .flush_error = user_flush_error(view->caller, info.flush_error),
        .fresh_as_of_us = info.fresh_as_of_us,
    };
}

/* ---- Clients ---- */

struct client_visit {
    const struct redis_context *context;
    void (*visit)(void *visit_data, const struct redis_view_client *client);
    void *visit_data;
    uint64_t now_ms;
    uint64_t n;
};

static uint64_t seconds_since(uint64_t now_ms, uint64_t then_ms)
{
    return now_ms > then_ms ? (now_ms - then_ms) / 1000 : 0;
}

static void visit_conn(void *data, const struct resp_conn_info *info)
{
    struct client_visit *v = data;
    v->n++;
    const struct redis_conn *c = info->client;
    const struct redis_view_client client = {
        .conn = info->client,
        .client = c->client,
        .user = redis_user(v->context, c->client),
        .fd = info->fd,
        .age_s = seconds_since(v->now_ms, info->opened_ms),
        .idle_s = seconds_since(v->now_ms, info->active_ms),
        .input_bytes = info->input_bytes,
        .input_free_bytes = info->input_free_bytes,
        .output_bytes = info->output_bytes,
        .output_buffer_bytes = info->output_buffer_bytes,
        .memory_bytes = info->memory_bytes,
        .blocked = !list_empty(&c->flush_waits),
    };
    v->visit(v->visit_data, &client);
}

static void visit_clients(
    void *data, void (*visit)(void *visit_data, const struct redis_view_client *client), void *visit_data)
{
    enum { KEYS_PER_CLIENT = 4 }; /* a line of CLIENT LIST costs as much as visiting this many keys */
    struct redis_view *view = data;
    struct client_visit v = {
        .context = view->context, .visit = visit, .visit_data = visit_data, .now_ms = clock_boot_ms()};
    for (enum redis_listener i = 0; i < REDIS_LISTENERS; i++) {
        if (view->conns->servers[i] != NULL) {
            resp_server_each(view->conns->servers[i], visit_conn, &v);
        }
    }
    view->context->local_work += v.n * KEYS_PER_CLIENT;
}

static void view_kill_client(void *data, void *conn)
{
    const struct redis_view *view = data;
    struct redis_conn *c = conn;
    c->quitting = true;
    resp_conn_close(c->socket, c->client == view->client);
}

static const struct user *view_user_at(void *data, unsigned index)
{
    return access_user_at(((const struct redis_view *)data)->context->config.access, index);
}

/* ---- Keys ---- */

/* The cursor of scan_keys is (cursor of state_scan >> CUT_BITS) << GROUP_BITS | (group + 1). The cut loses
 * nothing: state_scan uses only its upper bits, one for each doubling of the hash table. The result has 49
 * bits, because some clients store cursors as doubles, which are exact only up to 53 bits. */
enum { GROUP_BITS = 9, CUT_BITS = 24 };

struct key_visit {
    void (*visit)(void *visit_data, struct bytes key, uint8_t type);
    void *visit_data;
    uint64_t stamp_ms; /* the group's log timestamp, by which keys expire */
    uint64_t looked;
};

static void visit_entry(void *data, const struct state_entry *e)
{
    struct key_visit *v = data;
    v->looked++;
    if (!e->maybe_changed && !state_entry_expired(e, v->stamp_ms)) {
        v->visit(v->visit_data, state_entry_key(e), value_type_seen(e->type));
    }
}

/* Return whether the running command should see the keys of @group. */
static bool is_shown(const struct redis_view *view, uint32_t group, bool all)
{
    if (all) {
        return true;
    }
    if (view->client->plain) {
        return group == view->client->group;
    }
    return cluster_view_shows(&view->node, group, view->client->readonly);
}

/* Return the database whose keys the running command counts, or ALL_DATABASES. */
static unsigned shown_database(const struct redis_view *view, bool all)
{
    return !all && view->client->plain ? view->client->database : ALL_DATABASES;
}

static uint64_t keys_in_database(const struct state *s, unsigned database)
{
    return database == ALL_DATABASES ? state_listed_keys(s) : s->keys.listed_in[database];
}

static uint64_t scan_keys(void *data, uint64_t cursor, uint32_t looks, bool all,
    void (*visit)(void *visit_data, struct bytes key, uint8_t type), void *visit_data)
{
    enum { PLACES_PER_KEY = 64 }; /* passing this many empty buckets costs as much as visiting one key */
    struct redis_view *view = data;
    uint64_t tag = cursor & ((1 << GROUP_BITS) - 1);
    uint64_t group = tag == 0 ? 0 : tag - 1;
    uint64_t at = cursor >> GROUP_BITS << CUT_BITS;
    for (; group < view->context->map.groups && !is_shown(view, (uint32_t)group, all); group++) {
        at = 0;
    }
    if (group >= view->context->map.groups) {
        return 0;
    }
    const struct state *s = group_state(redis_group_at(view->context, (uint32_t)group));
    struct key_visit v = {.visit = visit, .visit_data = visit_data, .stamp_ms = s->stamp_ms};
    at = state_scan(s, at, looks, visit_entry, &v);
    view->context->local_work += v.looked + looks / PLACES_PER_KEY;
    if (at == 0) {
        do {
            group++;
        } while (group < view->context->map.groups && !is_shown(view, (uint32_t)group, all));
        if (group >= view->context->map.groups) {
            return 0;
        }
    }
    return at >> CUT_BITS << GROUP_BITS | (group + 1);
}

static uint64_t count_keys(void *data, bool all)
{
    const struct redis_view *view = data;
    uint64_t n = 0;
    for (uint32_t i = 0; i < view->context->map.groups; i++) {
        if (is_shown(view, i, all)) {
            n += keys_in_database(group_state(redis_group_at(view->context, i)), shown_database(view, all));
        }
    }
    return n;
}

/* ---- A random key ---- */

struct key_pick {
    struct redis_context *context;
    unsigned database; /* or ALL_DATABASES */
    struct bytes key;
    uint64_t seen;
    bool gave_up;
};

/* Reservoir sampling: the n-th key replaces the choice with probability 1/n, so all are equally likely. */
static void pick_key(void *data, struct bytes key, uint8_t type)
{
    struct key_pick *pick = data;
    if (redis_next_random(pick->context) % ++pick->seen == 0) {
        pick->key = key;
    }
}

static void ignore_entry(void *data, const struct state_entry *e)
{
}

/* Probe the hash table at random until a probe finds a key. After TRIES probes, as in a table of mostly
 * deleted keys, scan on sequentially, until the end of the table was reached twice. That scan is the last
 * resort, because it favours the keys behind long gaps. A small database can be hidden among millions of
 * other keys, so the search in one database gives up after TRIES_MAX steps. */
static void pick_in_group(struct key_pick *pick, const struct state *s)
{
    enum { NARROW_TRIES = 512, TRIES = 4096, TRIES_MAX = 8192, WIDE_PLACES = 64, PLACES_PER_KEY = 4 };
    struct key_visit v = {.visit = pick_key, .visit_data = pick, .stamp_ms = s->stamp_ms};
    uint32_t skipped = pick->database == ALL_DATABASES ? 0 : key_databases_except(pick->database);
    uint64_t at = 0;
    for (unsigned i = 0, ends = 0; keys_in_database(s, pick->database) > 0 && pick->seen == 0 && ends < 2;
        i++) {
        if (i == TRIES_MAX && pick->database != ALL_DATABASES) {
            pick->gave_up = true;
            return;
        }
        uint32_t places = i < NARROW_TRIES ? 1 : WIDE_PLACES;
        if (i < TRIES) {
            /* A scan from a random cursor skips part of its first bucket, so move to the next bucket. */
            at = state_scan_databases(s, skipped, redis_next_random(pick->context), 1, ignore_entry, NULL);
        }
        at = state_scan_databases(s, skipped, at, places, visit_entry, &v);
        if (i >= TRIES && at == 0) {
            ends++;
        }
        pick->context->local_work += 1 + places / PLACES_PER_KEY;
    }
}

static enum redis_random_key random_key(void *data, struct bytes *out)
{
    struct redis_view *view = data;
    struct key_pick pick = {.context = view->context, .database = shown_database(view, false)};
    uint32_t groups = view->context->map.groups;
    uint64_t total = count_keys(view, false), passed = 0;
    uint64_t chosen = total == 0 ? 0 : redis_next_random(view->context) % total;
    /* Start at a group chosen in proportion to its number of keys. If all its keys have expired, try the
     * following groups, wrapping around once. */
    for (uint32_t i = 0; i < 2 * groups && pick.seen == 0; i++) {
        if (is_shown(view, i % groups, false)) {
            const struct state *s = group_state(redis_group_at(view->context, i % groups));
            passed += keys_in_database(s, pick.database);
            if (passed > chosen && passed <= chosen + total) {
                pick_in_group(&pick, s);
            }
        }
    }
    *out = pick.key;
    if (pick.seen > 0) {
        return REDIS_KEY_FOUND;
    }
    return pick.gave_up ? REDIS_KEY_TOO_RARE : REDIS_KEY_NONE;
}

/* ---- The view ---- */

static bool view_kill_scripts(void *data)
{
    const struct redis_view *view = data;
    return view->kill_scripts(view->kill_data);
}

const struct redis_node_view *redis_view_get(struct redis_view *view)
{
    struct redis_node_view *node = &view->node;
    if (!view->fresh) {
        view->fresh = true;
        view->context->config.ops->view(view->context->config.data, node);
        node->stats = view->stats;
        node->plain_nodes = view->plain_nodes;
        node->scripts = &view->context->scripts;
        node->slot_shift = view->slot_shift;
        node->data = view;
        node->group = view_group;
        node->database = view_database;
        node->each_client = visit_clients;
        node->kill_client = view_kill_client;
        node->user_at = view_user_at;
        node->scan = scan_keys;
        node->key_count = count_keys;
        node->random_key = random_key;
        node->kill_scripts = view_kill_scripts;
    }
    return node;
}

void redis_view_invalidate(struct redis_view *view)
{
    view->fresh = false;
}

void redis_view_run_local(struct redis_view *view, struct redis_local_call *call)
{
    enum { BYTES_PER_KEY = 16 }; /* this much of a reply costs as much as visiting one key */
    size_t before = call->out->out->len;
    call->user = redis_user(view->context, call->client);
    /* The rights were checked before, but a reload may have changed them while an EXEC was pending. */
    if (!user_may(call->user, call->command->rights)) {
        resp_error(call->out, "NOPERM the user's rights have changed since the transaction began");
        return;
    }
    view->caller = call->user;
    view->client = call->client;
    redis_command_run_local(call);
    view->caller = NULL;
    view->client = NULL;
    view->context->local_work += (call->out->out->len - before) / BYTES_PER_KEY;
}

/* ---- Redirects ---- */

const struct redis_view_node *redis_view_other_leader(struct redis_view *view, uint32_t group)
{
    const struct redis_port_config *config = &view->context->config;
    int leader = config->ops->leader(config->data, group);
    const struct redis_node_view *node = redis_view_get(view);
    int leader_in_view = node->leader_known[group] ? (int)node->leader[group] : -1;
    if (leader != leader_in_view) {
        redis_view_invalidate(view); /* the leader has changed during this turn */
    }
    return leader >= 0 && (unsigned)leader != node->self ? &node->nodes[leader] : NULL;
}

void redis_view_write_moved(
    struct redis_view *view, uint16_t slot, const struct redis_view_node *to, struct resp_writer *w)
{
    /* If @slot is this node's advance slot (see cluster_view.h), choose another advance slot. Some clients
     * ignore the address in MOVED and ask this node for the slot map, which would send them back here. */
    if (cluster_view_advance_slot(&view->node, view->node.self) == slot) {
        view->node.slot_shift = ++view->slot_shift;
    }
    resp_error_of(w, "MOVED %u %s:%u", slot, to->host, to->port);
}

bool redis_view_redirect(struct redis_view *view, uint16_t slot, struct resp_writer *w)
{
    uint32_t group = slot_map_group(view->context->map, slot);
    if (group_leads(redis_group_at(view->context, group))) {
        return false;
    }
    const struct redis_view_node *to = redis_view_other_leader(view, group);
    if (to == NULL) {
        return false;
    }
    redis_view_write_moved(view, slot, to, w);
    return true;
}
