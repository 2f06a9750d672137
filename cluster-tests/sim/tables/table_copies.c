#include "cluster-tests/sim/tables/table_copies.h"

#include <math.h>

#include "cluster-tests/sim/tables/table_ages.h"
#include "node/group/group_private.h"
#include "node/state/values/value_hash.h"
#include "node/state/values/value_set.h"

/* The member @row in the copy of its collection. */
static unsigned read_member(const struct group_context *g, unsigned row, struct fake_tuple *out)
{
    struct key_lookup k;
    struct bytes name = fake_member_name(row % FAKE_MEMBERS), text;
    key_lookup(g, fake_row_owner_key(row), VIEW_NEWEST, 0, &k);
    *out = (struct fake_tuple){0};
    if (k.state == KEY_PRESENT && k.now.type == VALUE_HASH) {
        out->exists = value_hash_find(k.now.value, name, &text);
        out->cells[FAKE_VALUE_COLUMN] = out->exists ? fake_cell_parse(text) : 0;
    } else if (k.state == KEY_PRESENT) {
        double score = set_find(k.now.value, name);
        out->exists = !isnan(score);
        out->cells[FAKE_VALUE_COLUMN] = out->exists ? (int64_t)score : 0;
    }
    return key_must_load(&k) ? 0 : k.now.type == VALUE_SET ? PART_LIFE : PART_LIFE | 1U << FAKE_VALUE_COLUMN;
}

/* The key of @row itself. */
static unsigned read_row(const struct group_context *g, struct bytes key, struct fake_tuple *out)
{
    const struct map *map = maps_find(g->state.maps, key);
    struct key_lookup k;
    key_lookup(g, key, VIEW_NEWEST, 0, &k);
    *out = (struct fake_tuple){0};
    if (k.state == KEY_PRESENT && k.now.type == map->kind->row_type) {
        *out = fake_tuple_of_value(map, key, value_bytes(k.now.value), k.now.expires_at_ms);
    }
    return key_must_load(&k) ? 0 : PART_ALL;
}

unsigned table_copy_read(
    const struct group_context *g, const struct fake_schema *schema, unsigned row, struct fake_tuple *out)
{
    const struct fake_table *t = fake_table_of(schema, row);
    struct fake_tuple whole;
    if (maps_find(g->state.maps, fake_row_key(schema, row)) == NULL) {
        return 0;
    }
    unsigned parts = fake_table_has_members(t) ? read_member(g, row, out) : 0;
    if (read_row(g, fake_row_key(schema, row), &whole) != 0 &&
        (parts == 0 || (fake_tuples_differ(out, &whole) & parts) == 0)) {
        *out = whole;
        return PART_ALL;
    }
    return parts;
}

bool table_copies_disagree(const struct group_context *g, const struct fake_schema *schema, unsigned row)
{
    struct fake_tuple member, whole;
    return maps_find_collection(g->state.maps, fake_row_owner_key(row)) != NULL &&
           read_member(g, row, &member) != 0 && read_row(g, fake_row_key(schema, row), &whole) != 0 &&
           member.exists != whole.exists;
}

/* Does the leader @s know the database's mappings and last batch, and has it acted on all that it has
 * heard? */
static bool leader_is_informed(const struct table_oracle *o, const struct sim_replica *s)
{
    const struct group_context *g = &s->group->context;
    const struct invalidation *invalidation = &s->group->invalidation;
    return o->has_fence[s->index] && g->state.applied_index == o->sim->history.groups[s->index].newest &&
           maps_generation(g->state.maps) == o->schema->generation &&
           g->state.flush.last_batch == o->sim->db.content.fences[s->index].last_batch && g->loads.n == 0 &&
           list_empty(&g->loads.invalidated) && invalidation->n == 0 && !invalidation->sweeping &&
           !invalidation->sweep_later && g->changed_members.bytes == 0;
}

static void check_clean_copy(struct table_oracle *o, const struct group_context *g, unsigned row)
{
    const struct fake_table *t = fake_table_of(o->schema, row);
    struct fake_tuple copy, stored = o->sim->db.content.tuples.all[row];
    unsigned parts = table_copy_read(g, o->schema, row, &copy) & ~fake_table_columns(t, 0, ROLE_UNMAPPED);
    stored.exists = fake_tuple_is_visible(t, &stored);
    stored.old = false;
    o->sim->result->copies_compared += parts != 0;
    if (parts != 0 && (fake_tuples_differ(&copy, &stored) & parts) != 0) {
        sim_history_fail(&o->sim->history, "%s: the copy %s differs from the row %s", oracle_key(o, row),
            fake_tuple_describe(&copy).chars, fake_tuple_describe(&stored).chars);
    }
}

bool table_copies_check(struct table_oracle *o, unsigned id)
{
    const struct sim_replica *s = sim_ready_leader(o->sim, oracle_group_of(o, fake_row_of(id, 0, 0)));
    if (s == NULL || !leader_is_informed(o, s)) {
        return false;
    }
    const struct group_context *g = &s->group->context;
    oracle_check_state(o, s->index, &g->state);
    for (unsigned row = fake_row_of(id, 0, 0); row < fake_row_of(id + 1, 0, 0); row++) {
        struct oracle_row *r = &o->rows[row];
        const struct fake_table *t = fake_table_of(o->schema, row);
        struct key_lookup k;
        if (!fake_row_is_possible(o->schema, row) || t->broken || t->unmapped ||
            r->copy == COPY_AWAITS_FLUSH ||
            (r->changed_us != 0 && r->changed_us >= table_ages_known_us(s, row, o->sim->clock.now_us))) {
            continue;
        }
        key_lookup(g, fake_row_key(o->schema, row), VIEW_NEWEST, 0, &k);
        if (k.pending != NULL ||
            (k.entry != NULL && (state_entry_dirty(k.entry) || state_entry_needs_reload(k.entry)))) {
            continue;
        }
        if (!table_ages_copy_is_old(g, row)) {
            check_clean_copy(o, g, row);
        }
        /* SQL has hidden the row before a new expiry reached it. The cache has seen the other order. */
        const struct fake_tuple *stored = &o->sim->db.content.tuples.all[row];
        const bool seems_expired = (r->foreign_parts & PART_LIFE) != 0 && stored->hidden &&
                                   stored->expires_ms == 0 && k.entry != NULL &&
                                   state_entry_row(k.entry) != NULL &&
                                   state_row_has_expired_softly(state_entry_row(k.entry));
        if (o->view.unknown[row] == 0 && r->newest_index <= o->sim->db.content.notes.through[row] &&
            !seems_expired) {
            r->copy = COPY_CERTAIN;
        }
    }
    return true;
}
