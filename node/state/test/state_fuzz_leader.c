/* Which log entries a leader can propose: see a_leader_proposes in state_fuzz_commands.h. */
#include "node/state/rows/state_additions.h"
#include "node/state/test/state_fuzz_commands.h"
#include "proto/fields.h"
#include "proto/pb.h"

struct value_base base_of_change(const struct state *s, struct bytes key)
{
    const struct state_entry *e = state_find(s, key);
    if (e == NULL || state_entry_evictable(e)) {
        return (struct value_base){0};
    }
    return (struct value_base){.value = state_entry_value(e), .version = e->version};
}

/* Version bases up to this one leave room for all versions of a cluster's lifetime. */
#define VERSION_BASE_MAX (UINT64_C(1) << 62)

static bool is_row_of(const struct map *map, struct bytes key, struct bytes value, uint64_t expires_at_ms)
{
    struct bytes texts[MAP_FIELDS_MAX];
    if (value.len > LIMIT_VALUE_BYTES || (expires_at_ms != 0 && map->def->sql_expires == NULL)) {
        return false;
    }
    return map->def->is_string ||
           (fields_valid(value) && map_split_value(map, key, value, texts).data == NULL);
}

static bool sums_are_valid(const Wblog__Write *w, const struct map *map)
{
    struct sums sums = {0};
    return w->has_value && map_allows(map, MAP_USE_ADD) && map->def->writes &&
           sums_add_encoded(&sums, pb_bytes(w->sums)) && (sums.counters & ~map->sum_bits) == 0;
}

/* An event is written once, under a new key. */
static bool event_is_valid(const Wblog__Write *w, const struct map *map, const struct state *s)
{
    struct bytes stream;
    uint64_t stamp_ms;
    const struct state_entry *e = state_find(s, pb_bytes(w->key));
    return w->has_value && w->has_changed_columns && (w->changed_columns & CHANGED_FLAGS) == CHANGED_MADE &&
           e == NULL && map_split_event_key(map, pb_bytes(w->key), &stream, &stamp_ms);
}

static bool row_write_is_valid(const Wblog__Write *w, const struct map *map, const struct state *s)
{
    const struct state_entry *e = state_find(s, pb_bytes(w->key));
    if (w->has_change || (map_allows(map, MAP_USE_EVENT) && !event_is_valid(w, map, s))) {
        return false;
    }
    if (w->has_value && (w->type != map->kind->row_type ||
                            !is_row_of(map, pb_bytes(w->key), pb_bytes(w->value), w->expires_at_ms))) {
        return false;
    }
    if (!w->has_changed_columns) { /* only a copy that is there can be refreshed */
        return w->has_sums || w->blind || (e != NULL && state_entry_row(e) != NULL);
    }
    if (!w->has_value) {
        return w->changed_columns == CHANGED_EXPIRED ||
               (w->changed_columns == CHANGED_DELETED && map->def->deletes);
    }
    uint64_t allowed = map->field_bits | CHANGED_EXPIRY;
    if (map->def->creates) {
        allowed |= CHANGED_MADE | CHANGED_BARE;
    }
    if ((w->changed_columns & CHANGED_MADE) != 0 && !state_entry_present(e) &&
        s->level >= LEVEL_EXCLUSIVE_INSERTS) {
        allowed |= CHANGED_NEW;
    }
    return map->def->writes && (w->changed_columns & ~allowed) == 0;
}

static bool write_is_valid(const Wblog__Write *w, const struct state *s)
{
    struct bytes key = pb_bytes(w->key);
    if (key.len > LIMIT_KEY_BYTES || w->value.len > LIMIT_VALUE_BYTES || !state_owns_key(s, key)) {
        return false;
    }
    const struct map *map = maps_find(s->maps, key);
    if ((w->has_sums || w->blind) && !sums_are_valid(w, map)) {
        return false;
    }
    if (map != NULL) {
        return row_write_is_valid(w, map, s);
    }
    if (w->has_changed_columns) {
        return false;
    }
    if (w->has_change) {
        struct value_change change;
        return s->level >= LEVEL_TABLES && !w->has_value && w->type == VALUE_STRING &&
               value_change_decode(base_of_change(s, key), pb_bytes(w->change), &change);
    }
    return !w->has_value || w->type == VALUE_STRING ||
           (w->type == VALUE_HASH && fields_valid(pb_bytes(w->value)));
}

/* write_is_valid judges a change, a new row and an event by the state before the entry. That is right only if
 * no earlier write of the entry has the same key. */
static bool builds_on_earlier_write(const Wblog__Writes *writes, size_t i, const struct state *s)
{
    const Wblog__Write *w = writes->writes[i];
    for (size_t k = 0; k < i; k++) {
        if (bytes_equal(pb_bytes(writes->writes[k]->key), pb_bytes(w->key))) {
            return w->has_change || (w->changed_columns & CHANGED_NEW) != 0 ||
                   map_allows(maps_find(s->maps, pb_bytes(w->key)), MAP_USE_EVENT);
        }
    }
    return false;
}

/* A leader checks before it proposes: no sequence is recorded twice. */
static bool outcomes_are_new(const Wblog__Writes *writes, const struct state *s)
{
    for (size_t i = 0; i < writes->n_outcomes; i++) {
        const Wblog__Outcome *o = writes->outcomes[i];
        const struct session_result *known;
        if (sessions_look(&s->sessions, o->session, o->sequence, &known) == SESSION_DONE) {
            return false;
        }
        for (size_t k = 0; k < i; k++) {
            if (writes->outcomes[k]->session == o->session && writes->outcomes[k]->sequence == o->sequence) {
                return false;
            }
        }
    }
    return true;
}

static bool writes_are_valid(const Wblog__Writes *writes, const struct state *s)
{
    for (size_t i = 0; i < writes->n_writes; i++) {
        if (!write_is_valid(writes->writes[i], s) || builds_on_earlier_write(writes, i, s)) {
            return false;
        }
    }
    uint32_t sessions_max = state_has_split(s) ? STATE_SPLIT_SESSIONS_MAX : LIMIT_ENTRY_WRITES;
    return s->born && writes->sessions_opened <= sessions_max && outcomes_are_new(writes, s);
}

/* With more groups, some keys would not belong to this one. */
static bool genesis_is_valid(const Wblog__Genesis *genesis)
{
    return genesis->cluster_id.len == CLUSTER_ID_BYTES && genesis->group_count == 1 &&
           genesis->version_base < VERSION_BASE_MAX && genesis->level <= level_max();
}

static bool maps_are_valid(struct bytes encoded, const struct state *s)
{
    struct maps *maps = maps_decode(encoded);
    bool valid = maps != NULL || encoded.len == 0;
    for (uint32_t i = 0; i < maps_count(maps) && s->level < LEVEL_ADDITIONS; i++) {
        valid = valid && !map_has_additions(&maps->all[i]);
    }
    /* Only wb.map gives a mapping another pattern, and that raises the generation. */
    bool is_alike =
        maps_generation(maps) == maps_generation(s->maps) && maps_count(maps) == maps_count(s->maps);
    for (uint32_t i = 0; is_alike && i < maps_count(maps); i++) {
        valid = valid && bytes_equal(maps->all[i].prefix, s->maps->all[i].prefix);
    }
    maps_unref(maps);
    return valid;
}

static bool reload_is_valid(const Wblog__Reload *reload, const struct state *s)
{
    for (size_t i = 0; i < reload->n_rows; i++) {
        const Wblog__ReloadedRow *row = reload->rows[i];
        const struct map *map = maps_find(s->maps, pb_bytes(row->key));
        if (map == NULL || map_allows(map, MAP_USE_EVENT) || row->version == 0 ||
            (row->has_value &&
                !is_row_of(map, pb_bytes(row->key), pb_bytes(row->value), row->expires_at_ms))) {
            return false;
        }
    }
    return true;
}

/* The switch has no default, so that a new command does not compile until it is listed. */
bool a_leader_proposes(const Wblog__Entry *entry, const struct state *s)
{
    struct cluster_nodes members;
    switch (entry->command_case) {
    case WBLOG__ENTRY__COMMAND_WRITES:
        return writes_are_valid(entry->writes, s);
    case WBLOG__ENTRY__COMMAND_GENESIS:
        return genesis_is_valid(entry->genesis);
    case WBLOG__ENTRY__COMMAND_CLAIMED:
    case WBLOG__ENTRY__COMMAND_LEVEL_HOLD:
        return s->born;
    case WBLOG__ENTRY__COMMAND_LEVEL:
        return s->born && entry->level->level <= level_max();
    case WBLOG__ENTRY__COMMAND_FLUSH_BEGIN:
    case WBLOG__ENTRY__COMMAND_FLUSHED:
    case WBLOG__ENTRY__COMMAND_FLUSH_ABORT:
    case WBLOG__ENTRY__COMMAND_LIMITS:
    case WBLOG__ENTRY__COMMAND_QUARANTINE:
    case WBLOG__ENTRY__COMMAND_FLUSH_CONTROL:
    case WBLOG__ENTRY__COMMAND_LOSS_ACKNOWLEDGED:
    case WBLOG__ENTRY__COMMAND_FORGET:
        return true;
    case WBLOG__ENTRY__COMMAND_QUARANTINE_DROP:
        return !entry->quarantine_drop->has_field || s->level >= LEVEL_FIELD_DROPS;
    case WBLOG__ENTRY__COMMAND_STATE_CHECK:
    case WBLOG__ENTRY__COMMAND_STATE_DIGEST:
        return s->level >= LEVEL_STATE_CHECKS;
    case WBLOG__ENTRY__COMMAND_MAPS:
        return s->level >= LEVEL_TABLES && s->flush.batch_count == 0 &&
               maps_are_valid(pb_bytes(entry->maps), s);
    case WBLOG__ENTRY__COMMAND_RELOAD:
        return reload_is_valid(entry->reload, s) && s->level >= LEVEL_TABLES;
    case WBLOG__ENTRY__COMMAND_REWIND:
        return entry->rewind->id_marks == NULL && entry->rewind->n_heads == 0;
    case WBLOG__ENTRY__COMMAND_INCOMPLETE:
        return s->level >= LEVEL_WHOLE_VALUES && entry->incomplete->key.len <= LIMIT_KEY_BYTES &&
               state_owns_key(s, pb_bytes(entry->incomplete->key));
    case WBLOG__ENTRY__COMMAND_RELEASE:
        return s->level >= LEVEL_WHOLE_VALUES;
    case WBLOG__ENTRY__COMMAND_ID_MARKS:
        return s->level >= LEVEL_ID_DOUBTS && s->flush.batch_count == 0 &&
               id_marks_decode(pb_bytes(entry->id_marks->marks), &(struct id_marks){0});
    case WBLOG__ENTRY__COMMAND_DISCARD:
        return s->level >= LEVEL_MERGES;
    case WBLOG__ENTRY__COMMAND_TRIM:
        return s->level >= LEVEL_TABLES;
    case WBLOG__ENTRY__COMMAND_MEMBERS:
        return s->level >= LEVEL_NODES && cluster_nodes_decode(pb_bytes(entry->members), &members);
    case WBLOG__ENTRY__COMMAND_SERVERS:
        return s->level >= LEVEL_SERVERS &&
               servers_merge_encoded(&(struct servers){0}, pb_bytes(entry->servers));
    case WBLOG__ENTRY__COMMAND_SET_ASIDE:
    case WBLOG__ENTRY__COMMAND_RESUME:
    case WBLOG__ENTRY__COMMAND_PRELOAD:
    case WBLOG__ENTRY__COMMAND_SPLIT:
        return s->level >= LEVEL_RELEASE_0_3;
    case WBLOG__ENTRY__COMMAND__NOT_SET:
    case _WBLOG__ENTRY__COMMAND__CASE_IS_INT_SIZE:
        break;
    }
    return false;
}
