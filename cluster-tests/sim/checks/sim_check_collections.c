/* Checks what transactions find in mapped collections against the transactions before them in the log. It
 * does not use the rows in the log. */
#include <inttypes.h>

#include "cluster-tests/sim/workloads/sim_collections.h"
#include "node/group/group_private.h"
#include "node/state/values/value_set.h"
#include "proto/base/check.h"
#include "proto/base/integer.h"
#include "proto/log_entry.h"
#include "proto/pb.h"

/* ---- Contents ---- */

struct content_text {
    char chars[SIM_TRACE_BYTES];
};

static struct content_text content_print(const struct fake_collection *content, unsigned members)
{
    struct content_text text = {" nothing"};
    size_t len = 0;
    for (unsigned m = 0; m < COLLECTION_MEMBERS; m++) {
        if (((content->members & members) >> m & 1) != 0) {
            len += (size_t)snprintf(text.chars + len, sizeof text.chars - len, " %c=%" PRId32,
                member_name(m).data[0], content->values[m]);
        }
    }
    return text;
}

void sim_collections_trace(
    struct sim_collections *c, unsigned id, const char *words, const struct fake_collection *content)
{
    sim_trace(
        c->sim, "%s: %s:%s", collection_key(id).chars, words, content_print(content, ALL_MEMBERS).chars);
}

void sim_collections_expect(struct sim_collections *c, unsigned id, unsigned members,
    const struct fake_collection *found, const struct fake_collection *expected, const char *words)
{
    unsigned wrong = fake_collections_differ(found, expected) & members;
    if (wrong != 0) {
        sim_history_fail(&c->sim->history, "%s: %s%s instead of%s", collection_key(id).chars, words,
            content_print(found, wrong).chars, content_print(expected, wrong).chars);
    }
}

static bool content_add(struct fake_collection *content, struct bytes name, int64_t value)
{
    int member = member_id(name);
    if (member < 0 || fake_collection_has(content, (unsigned)member)) {
        return false;
    }
    fake_collection_put(content, (unsigned)member, (int32_t)value);
    return true;
}

static bool content_of_hash(struct value *hash, struct fake_collection *out)
{
    struct value_cursor cursor;
    for (value_seek(hash, 0, &cursor); cursor.index < value_count(hash);) {
        const struct field field = value_next(&cursor);
        int64_t value;
        if (!integer_parse(field.value, &value) || !content_add(out, field.name, value)) {
            return false;
        }
    }
    return true;
}

static bool content_of_set(struct value *set, uint8_t type, struct fake_collection *out)
{
    struct set_member all[COLLECTION_MEMBERS];
    uint32_t n = set_count(set);
    if (n > COLLECTION_MEMBERS) {
        return false;
    }
    set_range(set, 0, n, all);
    for (uint32_t i = 0; i < n; i++) {
        bool in_order = type != VALUE_ZSET || i == 0 || set_member_compare(all[i - 1], all[i]) < 0;
        if (!in_order || set_find(set, all[i].name) != all[i].score ||
            !content_add(out, all[i].name, (int64_t)all[i].score)) {
            return false;
        }
    }
    return true;
}

struct fake_collection sim_collections_decode(
    struct sim_collections *c, unsigned id, uint8_t type, struct value *value)
{
    struct fake_collection content = {0};
    if (value == NULL) {
        return content;
    }
    bool sound =
        type == collection_value_type(id) &&
        (type == VALUE_HASH ? content_of_hash(value, &content) : content_of_set(value, type, &content));
    if (!sound || content.members == 0) {
        sim_history_fail(&c->sim->history, "%s: its value is malformed", collection_key(id).chars);
    }
    if (value_is_tree(value)) {
        c->sim->result->trees_read++;
    }
    return content;
}

/* ---- The log ---- */

static void add_moment(struct sim_collections *c, const struct collection_proposal *p)
{
    struct collection_moment *moment = &c->moments[c->newest + 1];
    *moment = c->moments[c->newest++];
    for (unsigned i = 0; i < p->effect.n; i++) {
        unsigned id = p->effect.ids[i];
        char words[SIM_TRACE_BYTES];
        snprintf(words, sizeof words, "at %" PRIu64 " of group %u", p->index, c->facts[id].group);
        sim_collections_trace(c, id, words, &p->effect.after[i]);
        sim_collections_expect(c, id, c->facts[id].predictable, &p->effect.before[i], &moment->all[id],
            "not linearizable: a write has found");
        moment->all[id] = p->effect.after[i];
    }
    if (p->effect.refused || !p->effect.wrote) {
        sim_history_fail(&c->sim->history, "a transaction that is refused, or only reads, is in the log");
    }
    if (p->client->number == p->number) {
        p->client->logged = c->newest;
    }
    c->sim->result->collection_writes++;
}

void sim_collections_applying(const struct sim_replica *s, uint64_t index, struct bytes raw)
{
    struct sim_collections *c = s->node->sim->collections;
    if (c == NULL) {
        return;
    }
    struct arena arena;
    Wblog__Entry *entry;
    arena_init(&arena);
    CHECK(log_entry_decode(raw, &arena, &entry) == STATUS_OK);
    size_t kept = 0;
    for (size_t i = 0; i < c->n_proposals; i++) {
        const struct collection_proposal *p = &c->proposals[i];
        if (p->group != s->index || p->index > index) {
            c->proposals[kept++] = *p;
        } else if (p->index == index && p->term == entry->term &&
                   entry->command_case == WBLOG__ENTRY__COMMAND_WRITES) {
            add_moment(c, p);
        }
    }
    c->n_proposals = kept;
    arena_deinit(&arena);
}

/* After a loss or a drop from the quarantine, members have what the table has, from some time on. */
void sim_collections_applied(const struct sim_replica *s, const Wblog__Entry *entry)
{
    struct sim_collections *c = s->node->sim->collections;
    if (c == NULL) {
        return;
    }
    if (entry->command_case == WBLOG__ENTRY__COMMAND_QUARANTINE_DROP) {
        unsigned row = (unsigned)member_row_id(pb_bytes(entry->quarantine_drop->key));
        c->facts[row / COLLECTION_MEMBERS].predictable &= ~(1U << row % COLLECTION_MEMBERS);
        c->sim->result->members_dropped++;
        sim_trace(c->sim, "%s: dropped from the quarantine", c->row_keys[row].chars);
    }
    for (unsigned id = 0; id < COLLECTIONS && group_state(s->group)->lost.rows > 0; id++) {
        if (c->facts[id].group == s->index) {
            c->facts[id].predictable = 0;
        }
    }
}

/* ---- Answers ---- */

static bool moment_explains(
    const struct sim_collections *c, uint32_t moment, const struct collection_effect *effect)
{
    for (unsigned i = 0; i < effect->n; i++) {
        unsigned id = effect->ids[i];
        unsigned wrong = fake_collections_differ(&effect->before[i], &c->moments[moment].all[id]);
        if ((wrong & c->facts[id].predictable) != 0) {
            return false;
        }
    }
    return true;
}

/* The first moment that has what @client has read, and was not past when its request began. */
static uint32_t find_moment_of_read(const struct collection_client *client)
{
    struct sim_collections *c = client->collections;
    const struct collection_effect *effect = &client->effect;
    for (uint32_t moment = client->known; moment <= c->newest; moment++) {
        if (moment_explains(c, moment, effect)) {
            return moment;
        }
    }
    for (unsigned i = 0; i < effect->n; i++) {
        unsigned id = effect->ids[i];
        sim_collections_expect(c, id, c->facts[id].predictable, &effect->before[i],
            &c->moments[c->newest].all[id], "not linearizable: a read returns");
    }
    return c->newest;
}

/* WATCH relies on this. */
static void check_version_has_one_content(struct sim_collections *c, const struct collection_effect *effect)
{
    for (unsigned i = 0; i < effect->n; i++) {
        struct collection_facts *facts = &c->facts[effect->ids[i]];
        if (effect->versions[i] == 0) {
            continue;
        }
        if (effect->versions[i] == facts->seen_version) {
            sim_collections_expect(
                c, effect->ids[i], ALL_MEMBERS, &effect->before[i], &facts->seen, "the same version now has");
        }
        facts->seen_version = effect->versions[i];
        facts->seen = effect->before[i];
    }
}

void sim_collections_check_answer(const struct collection_client *client)
{
    struct sim_collections *c = client->collections;
    const struct collection_effect *effect = &client->effect;
    unsigned id = effect->ids[0];
    uint32_t moment = effect->wrote ? client->logged : find_moment_of_read(client);
    if (effect->wrote && moment == 0) {
        sim_history_fail(
            &c->sim->history, "%s: a write is acknowledged, but not in the log", client->names[0].chars);
    }
    if (!client->stale && moment > c->known[c->facts[id].group]) {
        c->known[c->facts[id].group] = moment;
    }
    if (!effect->wrote && c->facts[id].predictable != 0) {
        c->sim->result->collection_reads++;
    }
    check_version_has_one_content(c, effect);
    if (client->is_last) {
        sim_collections_expect(c, id, ALL_MEMBERS, &effect->before[0], &c->sim->db.content.collections[id],
            "differs from its table: the last read returns");
    }
}

/* ---- Copies ---- */

/* The members of the collection @id that have no write on its way to the table. */
static unsigned find_clean_members(
    const struct sim_collections *c, const struct group_context *g, unsigned id)
{
    unsigned clean = 0;
    for (unsigned m = 0; m < COLLECTION_MEMBERS; m++) {
        struct bytes key = bytes_from_text(c->row_keys[id * COLLECTION_MEMBERS + m].chars);
        const struct state_entry *e = state_find(&g->state, key);
        if (overlay_find(&g->overlay, key) == NULL && (e == NULL || !state_entry_dirty(e))) {
            clean |= 1U << m;
        }
    }
    return clean;
}

void sim_collections_check_copy(struct sim_collections *c, unsigned id)
{
    const struct sim_replica *s = sim_ready_leader(c->sim, c->facts[id].group);
    if (s == NULL || c->unnotified_tables[s->node->index] != 0 || !sim_leader_is_informed(s)) {
        return;
    }
    const struct group_context *g = &s->group->context;
    struct fake_text key = collection_key(id);
    struct key_lookup k;
    key_lookup(g, bytes_from_text(key.chars), VIEW_NEWEST, 0, &k);
    if (k.state != KEY_NOT_LOADED) {
        struct fake_collection copy = sim_collections_decode(c, id, k.now.type, k.now.value);
        sim_collections_expect(c, id, find_clean_members(c, g, id) & ~c->facts[id].unnotified[s->node->index],
            &copy, &c->sim->db.content.collections[id], "differs from its table: the leader's copy has");
        c->sim->result->collections_compared++;
    }
}
