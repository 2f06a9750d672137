#include "node/group/group_context.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/integer.h"

enum {
    /* libraft has at most 32 entries in flight to a follower, and slows down beyond that. Writes use only 8
     * of them, to leave room for barriers and for the flush's commands. */
    ENTRIES_IN_FLIGHT = 8,
};

static void context_on_entry_dropped(void *data, struct bytes key)
{
    group_filter_add(data, key);
}

void group_context_init(
    struct group_context *g, const struct group_config *config, const struct group_env *env)
{
    *g = (struct group_context){.config = *config, .env = *env, .held = true};
    if (config->entry_target_bytes == 0) {
        g->config.entry_target_bytes = LIMIT_ENTRY_TARGET_BYTES;
    }
    if (config->entries_in_flight == 0) {
        g->config.entries_in_flight = ENTRIES_IN_FLIGHT;
    }
    if (config->transaction_bytes_max == 0) {
        g->config.transaction_bytes_max = LIMIT_TRANSACTION_BYTES;
    }
    if (config->filler_bytes == 0) {
        g->config.filler_bytes = LIMIT_VALUE_BYTES;
    }
    state_init(&g->state, config->hash_seed);
    overlay_init(&g->overlay, config->hash_seed);
    list_init(&g->refreshes.all);
    list_init(&g->refreshes.firsts);
    loads_init(&g->loads, config->hash_seed);
    collections_init(&g->collections, &g->loads, config->hash_seed, config->collection_bytes_max,
        config->collection_flat_bytes, config->large_line_bytes);
    g->collections.near_limits = &g->near_limits;
    changed_members_init(&g->changed_members, &g->collections);
    flush_session_init(&g->flush, &config->flush, config->group, config->group_count, config->adopt,
        config->random_seed, env->flusher, env->flusher_data);
    log_changes_init(&g->changes, &g->state, &g->overlay, config->change_bytes_min);
    buf_init(&g->encode_buf);
    g->state.drops = (struct state_drops){.dropped = context_on_entry_dropped, .data = g};
    g->absence = xcalloc(1, sizeof *g->absence);
    g->absence->absent = true;
}

void group_context_deinit(struct group_context *g)
{
    flush_session_stop(&g->flush);
    flush_session_deinit(&g->flush);
    changed_members_deinit(&g->changed_members);
    collections_deinit(&g->collections);
    near_limits_deinit(&g->near_limits);
    loads_deinit(&g->loads);
    overlay_deinit(&g->overlay);
    state_deinit(&g->state);
    buf_deinit(&g->encode_buf);
    free(g->absence);
}

uint32_t group_siblings_held(const struct group_siblings *groups)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < groups->n; i++) {
        if (groups->all[i]->held) {
            n++;
        }
    }
    return n;
}

uint32_t group_siblings_group_of(const struct group_siblings *groups, struct bytes key)
{
    return slot_map_group((struct slot_map){groups->all[0]->config.group_count, groups->n}, slot_of(key));
}

const struct group_context *group_of_key(const struct group_context *g, struct bytes key)
{
    return g->siblings != NULL ? g->siblings->all[group_siblings_group_of(g->siblings, key)] : g;
}

/* ---- Time ---- */

void group_wake(struct group_context *g)
{
    struct group_siblings *siblings = g->siblings;
    if (siblings == NULL || !list_empty(&g->awake_link)) {
        return;
    }
    list_push_back(&siblings->awake, &g->awake_link);
    siblings->woken = true;
    /* Update the group's clocks, which stood still while it slept: the caller may compute a delay from
     * them. */
    g->now_ms = g->flush.now_ms = siblings->now_ms;
    g->wall_ms = siblings->wall_ms;
}

void group_wake_at(struct group_context *g, uint64_t at_ms)
{
    if (at_ms < g->wake_ms) {
        g->wake_ms = at_ms;
    }
}

uint64_t group_stamp(struct group_context *g)
{
    return stamp_now(&g->stamps, g->now_ms, g->wall_ms);
}

/* The number after the time contains the term: a new leader whose clock is behind repeats the last timestamp
 * of the old leader, and its event must not replace one of that leader. */
void group_next_event_id(struct group_context *g, char id[MAP_EVENT_ID_BYTES])
{
    enum { EVENTS_IN_MS_MAX = 1000000 };
    uint64_t stamp_ms = group_stamp(g);
    if (stamp_ms > g->event_ms || g->events_in_ms == EVENTS_IN_MS_MAX) {
        g->event_ms = stamp_ms > g->event_ms ? stamp_ms : g->event_ms + 1;
        g->events_in_ms = 0;
    }
    char room[MAP_EVENT_ID_BYTES], *end = room + sizeof room;
    char *begin = integer_print_before(end, (int64_t)(g->term * EVENTS_IN_MS_MAX + g->events_in_ms++));
    *--begin = '-';
    begin = integer_print_before(begin, (int64_t)g->event_ms);
    memcpy(id, begin, (size_t)(end - begin));
    id[end - begin] = '\0';
}

/* ---- Proposing ---- */

/* libraft counts entries, not bytes: it keeps 64 of them in memory behind a snapshot, and sends 32 at a time.
 * So a large entry, of @bytes, is preceded by empty entries, about one for each filler_bytes. */
static enum status propose_fillers(struct group_context *g, size_t bytes, enum log_priority priority)
{
    enum { FILLERS_MAX = 15 }; /* fewer than 32 entries may be in flight */
    Wblog__Writes nothing = WBLOG__WRITES__INIT;
    Wblog__Entry *filler = LOG_COMMAND(WRITES, writes, &nothing);
    filler->node_id = g->config.node_id;
    filler->term = g->term;
    filler->stamp_ms = group_stamp(g);
    struct buf encoded = {0};
    log_entry_encode(filler, &encoded);
    enum status status = STATUS_OK;
    uint64_t index;
    for (size_t i = 0; i < bytes / g->config.filler_bytes && i < FILLERS_MAX && status == STATUS_OK; i++) {
        status = g->env.propose(g->env.data, buf_bytes(&encoded), priority == LOG_ESSENTIAL, &index);
    }
    buf_deinit(&encoded);
    return status;
}

enum status group_propose(
    struct group_context *g, Wblog__Entry *entry, enum log_priority priority, struct log_mark *mark)
{
    entry->node_id = g->config.node_id;
    entry->term = g->term;
    entry->stamp_ms = group_stamp(g);
    buf_clear(&g->encode_buf);
    log_entry_encode(entry, &g->encode_buf);
    uint64_t index;
    bool is_large = g->encode_buf.len >= 2 * g->config.filler_bytes;
    enum status status = is_large ? propose_fillers(g, g->encode_buf.len, priority) : STATUS_OK;
    if (status == STATUS_OK) {
        status = g->env.propose(g->env.data, buf_bytes(&g->encode_buf), priority == LOG_ESSENTIAL, &index);
    }
    if (g->encode_buf.cap > 4 * LIMIT_ENTRY_TARGET_BYTES) {
        buf_deinit(&g->encode_buf);
    }
    if (status != STATUS_OK) {
        return status;
    }
    log_changes_note_proposed(&g->changes, entry, index);
    if (is_large) {
        g->large = (struct log_mark){.index = index, .term = g->term};
    }
    if (mark != NULL) {
        *mark = (struct log_mark){.index = index, .term = g->term};
    }
    return STATUS_OK;
}

bool group_is_in_flight(const struct group_context *g, struct log_mark mark)
{
    return mark.term == g->term && mark.index > g->state.applied_index;
}

/* ---- What the leader may do now ---- */

bool group_rewind_holds_requests(const struct group_context *g)
{
    return maps_count(g->state.maps) > 0 || g->state.level >= LEVEL_WHOLE_VALUES;
}

bool group_requests_are_held(const struct group_context *g)
{
    const struct flush_command *next = flush_session_command(&g->flush);
    bool outdates =
        next != NULL && (next->kind == FLUSH_COMMAND_MAPS ||
                            ((next->kind == FLUSH_COMMAND_REWIND || next->kind == FLUSH_COMMAND_ID_MARKS) &&
                                group_rewind_holds_requests(g)));
    return g->leader_ready &&
           (outdates || group_is_in_flight(g, g->hold) || g->drains || group_is_in_flight(g, g->split));
}

bool group_over_budget(const struct group_context *g, uint64_t bytes, uint64_t entries)
{
    const struct state *s = &g->state;
    /* A quarantined key that is being retried is also in a batch, and counts once. */
    uint64_t dirty_entries =
        state_unflushed_entries(s) + s->quarantine.n - state_retried(s) + g->overlay.newest_writes.links;
    return s->flush.dirty_bytes + g->overlay.bytes + bytes > g->config.dirty_bytes_max ||
           dirty_entries + entries > g->config.dirty_entries_max;
}

/* ---- The database ---- */

bool group_claimed_identity(const struct group_context *g, struct flush_identity *out)
{
    const struct state *s = &g->state;
    if (!s->born || !s->claimed) {
        return false;
    }
    out->group = g->config.group;
    out->group_count = s->group_count;
    out->version_base = s->version_base;
    memcpy(out->cluster_id, s->cluster_id, CLUSTER_ID_BYTES);
    return true;
}

void group_share_servers(struct group_context *g)
{
    if (g->siblings != NULL) {
        servers_merge(&g->siblings->servers, &g->state.servers);
    }
}

struct flush_settings group_flush_settings(const struct group_context *g)
{
    const struct state_control *c = &g->state.control;
    struct flush_settings settings = g->config.flush;
    if (c->has_batch_rows) {
        settings.batch_rows = c->batch_rows;
    }
    if (c->has_batch_bytes) {
        settings.batch_bytes = c->batch_bytes;
    }
    settings.age_ms = c->has_age_ms ? c->age_ms : flush_age_ms(&g->age, &g->config.flush);
    return settings;
}

const char *group_flush_error(const struct group_context *g)
{
    return g->flush.last_error.message[0] != '\0' ? g->flush.last_error.message : NULL;
}

struct group_context *group_siblings_claimed(const struct group_siblings *groups)
{
    for (uint32_t i = 0; i < groups->n; i++) {
        if (groups->all[i]->state.claimed) {
            return groups->all[i];
        }
    }
    return NULL;
}

void group_siblings_uncover(struct group_siblings *groups)
{
    for (uint32_t i = 0; i < groups->n; i++) {
        key_filter_uncover(&groups->filter, i);
    }
}

void group_siblings_uncover_other_maps(struct group_siblings *groups, uint64_t generation)
{
    for (uint32_t i = 0; i < groups->n; i++) {
        if (generation != maps_generation(groups->all[i]->state.maps)) {
            key_filter_uncover(&groups->filter, i);
        }
    }
}

bool group_is_sole_writer(const struct group_context *g)
{
    return g->config.sole_writer && (g->siblings == NULL || !g->siblings->filter.watched);
}

bool group_filter_lacks(const struct group_context *g, struct bytes key)
{
    if (g->siblings == NULL) {
        return false;
    }
    struct key_filter *f = &g->siblings->filter;
    if (!f->covers[g->config.group] || maps_find(g->state.maps, key) != NULL ||
        bloom_may_have(&f->keys, key)) {
        return false;
    }
    f->wanted = true;
    return g->now_ms < f->lease_until_ms || (f->database_away && group_is_sole_writer(g));
}

void group_filter_note_outage(struct group_context *g)
{
    if (g->siblings != NULL) {
        g->siblings->filter.database_away = true;
    }
}

void group_filter_add(struct group_context *g, struct bytes key)
{
    if (g->siblings != NULL) {
        key_filter_add(&g->siblings->filter, key);
    }
}

void group_filter_uncover(struct group_context *g)
{
    if (g->siblings != NULL) {
        key_filter_uncover(&g->siblings->filter, g->config.group);
    }
}

bool group_entry_is_swept(const struct group_context *g, const struct state_entry *e)
{
    return !group_is_sole_writer(g) || e->mapped || e->absent;
}

void group_drop_copy(struct group_context *g, struct bytes key)
{
    struct collection *c = list_empty(&g->collections.all) ? NULL : collections_find(&g->collections, key);
    if (c != NULL) {
        collection_drop(&g->collections, c);
    }
}

bool group_table_is_away(const struct group_context *g, const struct map *map)
{
    bool outage = group_flush_error(g) != NULL && g->flush.last_error.class == FLUSH_ERROR_OUTAGE;
    return outage || map->def->broken != NULL || g->now_ms < g->table_away_until_ms[map->index];
}
