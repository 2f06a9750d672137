/* The checks of runs with large values: answers against the model, deletes of inner keys against the heads in
 * the log, and the rows of the database against both. */
#include <inttypes.h>

#include "cluster-tests/sim/workloads/sim_large.h"
#include "node/group/group_private.h"
#include "proto/base/alloc.h"
#include "proto/log_entry.h"
#include "proto/pb.h"
#include "proto/scores.h"

/* A transaction in an entry that was proposed. */
struct large_proposal {
    struct large_transaction transaction;
    struct large_client *client;
    uint32_t group;
    uint64_t number, index, term;
};

/* What the log says about the id of a large value. */
struct large_life {
    struct large_id id;
    bool has_anchor, had_head, was_renamed, expires;
    bool swept; /* an inner key was deleted while no key had the head */
};

/* ---- Answers ---- */

static void copy_content(struct large_content *to, const struct large_content *from, uint64_t now_ms)
{
    memcpy(to, from, offsetof(struct large_content, items) + from->n * sizeof *from->items);
    if (from->expires_at_ms != 0 && from->expires_at_ms <= now_ms) {
        to->n = 0;
    }
}

static bool contents_are_equal(const struct large_content *a, const struct large_content *b)
{
    return large_content_digest(a) == large_content_digest(b) &&
           (a->n == 0 || (a->type == b->type && a->expires_at_ms == b->expires_at_ms));
}

/* Run @t on the model at @moment, and leave its keys in @all. Returns the first command whose result differs,
 * or t->n. */
static unsigned run_on_model(
    const struct large_moment *moment, const struct large_transaction *t, struct large_content *all)
{
    unsigned wrong = t->n;
    for (unsigned key = 0; key < LARGE_KEYS; key++) {
        copy_content(&all[key], moment->all[key], t->now_ms);
    }
    for (unsigned i = 0; i < t->n; i++) {
        if (large_model_run(all, &t->commands[i], t->now_ms) != t->results[i] && wrong == t->n) {
            wrong = i;
        }
    }
    return wrong;
}

static void trace_large_transaction(struct sim_large *l, const struct large_transaction *t, const char *words)
{
    static const char *const acts[] = {"add", "remove", "trim", "insert", "store", "count", "has", "read",
        "set", "delete", "expire", "rename", "copy"};
    for (unsigned i = 0; i < t->n; i++) {
        const struct large_command *c = &t->commands[i];
        sim_trace(l->sim, "%s: %s, %u: %s %s, %u from %u, to %s, gives %" PRId64, large_key(c->key).data,
            words, i, acts[c->act], value_type_name(c->type), c->n, c->first, large_key(c->other).data,
            t->results[i]);
    }
}

static void add_large_moment(struct sim_large *l, const struct large_proposal *p)
{
    const struct large_transaction *t = &p->transaction;
    struct large_content all[LARGE_KEYS];
    unsigned wrong = run_on_model(&l->moments[l->newest], t, all);
    trace_large_transaction(l, t, "in the log");
    if (wrong < t->n && (t->keys & l->lost) == 0) {
        sim_history_fail(&l->sim->history,
            "%s: the reply to command %u at %" PRIu64 " differs from the model",
            large_key(t->commands[wrong].key).data, wrong, p->index);
    }
    l->moments = xrealloc(l->moments, (++l->newest + 1) * sizeof *l->moments);
    l->moments[l->newest] = l->moments[l->newest - 1];
    for (unsigned key = 0; key < LARGE_KEYS; key++) {
        if ((t->keys >> key & 1) != 0) {
            struct large_content *content = arena_alloc(&l->contents, sizeof *content);
            copy_content(content, &all[key], 0);
            l->moments[l->newest].all[key] = content;
            sim_whole_note_write(l, t, key, p->index);
        }
    }
    if (p->client->number == p->number) {
        p->client->logged = l->newest;
        l->sim->result->large_drafts += p->client->is_long;
    }
    l->sim->result->large_writes++;
}

void sim_large_proposed(const struct sim_replica *s, uint64_t index)
{
    struct sim_large *l = s->node->sim->large;
    struct proposal *open = s->group->context.overlay.open;
    if (l == NULL || open == NULL) {
        return;
    }
    list_for_each (it, next, &open->writers) {
        struct large_client *client = large_client_of(list_entry(it, struct group_request, link));
        if (client != NULL) {
            l->proposals = xrealloc(l->proposals, (l->n_proposals + 1) * sizeof *l->proposals);
            l->proposals[l->n_proposals++] = (struct large_proposal){
                client->sent, client, s->index, client->number, index, s->group->context.term};
        }
    }
}

void sim_large_applying(const struct sim_replica *s, uint64_t index, struct bytes raw)
{
    struct sim_large *l = s->node->sim->large;
    if (l == NULL) {
        return;
    }
    struct arena arena;
    Wblog__Entry *entry;
    arena_init(&arena);
    CHECK(log_entry_decode(raw, &arena, &entry) == STATUS_OK);
    size_t kept = 0;
    for (size_t i = 0; i < l->n_proposals; i++) {
        const struct large_proposal *p = &l->proposals[i];
        if (p->group != s->index || p->index > index) {
            l->proposals[kept++] = *p;
        } else if (p->index == index && p->term == entry->term && entry->proposal != 0 &&
                   entry->command_case == WBLOG__ENTRY__COMMAND_WRITES) { /* a filler is no proposal */
            add_large_moment(l, p);
        }
    }
    l->n_proposals = kept;
    arena_deinit(&arena);
}

/* Has @t, which is not in the log, the results of the model at @moment, and no effect there? */
static bool fits_moment(const struct large_moment *moment, const struct large_transaction *t)
{
    struct large_content all[LARGE_KEYS], before;
    bool fits = run_on_model(moment, t, all) == t->n;
    for (unsigned key = 0; key < LARGE_KEYS && fits; key++) {
        copy_content(&before, moment->all[key], t->now_ms);
        fits = contents_are_equal(&before, &all[key]);
    }
    return fits;
}

void sim_large_check_answer(const struct large_client *client)
{
    struct sim_large *l = client->large;
    const struct large_transaction *t = &client->sent;
    if ((t->keys & l->lost) != 0) {
        return;
    }
    uint32_t seen = client->logged;
    if (seen == 0) {
        for (seen = client->is_last ? l->newest : client->known;
            seen <= l->newest && !fits_moment(&l->moments[seen], t); seen++) {
        }
        l->sim->result->large_reads++;
    }
    if (seen > l->newest) {
        trace_large_transaction(l, t, client->stale ? "stale" : "not in the log");
        sim_history_fail(&l->sim->history, "%s: an answer differs from the model at every possible moment",
            client->keys[0].data);
    }
    for (unsigned key = 0; key < LARGE_KEYS && !client->stale; key++) {
        if ((t->keys >> key & 1) != 0 && seen > l->known[key]) {
            l->known[key] = seen;
        }
    }
}

/* ---- Heads and inner keys in the log ---- */

static struct large_life *life_of(struct sim_large *l, struct large_id id)
{
    for (size_t i = l->n_lives; i-- > 0;) {
        if (large_id_equal(l->lives[i].id, id)) {
            return &l->lives[i];
        }
    }
    l->lives = xrealloc(l->lives, (l->n_lives + 1) * sizeof *l->lives);
    l->lives[l->n_lives] = (struct large_life){.id = id};
    return &l->lives[l->n_lives++];
}

/* `serial` is 0 if the row of @key is no head. */
static struct large_head stored_head(const struct sim_large *l, unsigned key)
{
    const struct fake_row *row = fake_db_find(&l->sim->db, large_key(key));
    struct large_head head = {0};
    if (row != NULL && value_type_is_large(row->type)) {
        struct value *value = value_create(buf_bytes(&row->value));
        CHECK(large_head_decode(row->type, value, &head));
        value_unref(value);
    }
    return head;
}

/* The key among @heads that has @id, or LARGE_KEYS. */
static unsigned find_owner(const struct large_head *heads, struct large_id id)
{
    unsigned key = 0;
    while (key < LARGE_KEYS && (heads[key].serial == 0 || !large_id_equal(heads[key].id, id))) {
        key++;
    }
    return key;
}

/* Note that the log has written @key, which is now as in @e. */
static void note_head(struct sim_large *l, unsigned key, const struct state_entry *e)
{
    struct sim_result *counts = l->sim->result;
    const struct large_head old = l->heads[key];
    struct large_head *head = &l->heads[key];
    *head = (struct large_head){0};
    l->expiries_ms[key] = state_entry_expires_at_ms(e);
    if (!e->has_value || !value_type_is_large(e->type)) {
        counts->made_flat += old.serial != 0 && e->has_value && e->type == old.type;
        return;
    }
    CHECK(large_head_decode(e->type, state_entry_value(e), head));
    struct large_life *life = life_of(l, head->id);
    if (old.serial != 0 && large_id_equal(old.id, head->id)) {
        counts->buckets_split += head->type != VALUE_LIST && head->end > old.end;
    } else if (life->had_head) {
        counts->heads_renamed++;
        life->was_renamed = true;
    } else if (life->has_anchor) {
        counts->copies_staged++;
    } else {
        counts->made_large++;
    }
    life->had_head = true;
    life->expires = life->expires || e->expires;
    if (life->swept && (l->lost >> key & 1) == 0) {
        sim_history_fail(&l->sim->history, "%s gets a head whose buckets were swept", large_key(key).data);
    }
}

/* Only a write of its head may delete a bucket of a live value. @written: the keys of the entry, as bits. */
static void check_inner_write(struct sim_large *l, const Wblog__Write *w, unsigned written)
{
    const struct large_id id = inner_key_id(pb_bytes(w->key));
    const bool is_anchor = key_is_inner_of(pb_bytes(w->key), INNER_ANCHOR);
    const unsigned owner = find_owner(l->heads, id);
    if (w->has_value || w->has_change) {
        life_of(l, id)->has_anchor = life_of(l, id)->has_anchor || is_anchor;
    } else if (owner == LARGE_KEYS) {
        life_of(l, id)->swept = true;
        for (unsigned key = 0; key < LARGE_KEYS && !l->sim->travels && !life_of(l, id)->was_renamed; key++) {
            const struct large_head stored = stored_head(l, key);
            if (stored.serial != 0 && large_id_equal(stored.id, id) && (written >> key & 1) == 0 &&
                !life_of(l, id)->expires) {
                sim_history_fail(&l->sim->history,
                    "%s: the sweep deletes parts whose head is in the database", large_key(key).data);
            }
        }
        l->sim->result->values_swept += is_anchor;
    } else if ((is_anchor || (written >> owner & 1) == 0) && (l->lost >> owner & 1) == 0) {
        sim_history_fail(
            &l->sim->history, "%s: the sweep deletes parts of a live value", large_key(owner).data);
    }
}

static void note_flush_command(struct sim_large *l, const struct sim_replica *s, const Wblog__Entry *entry)
{
    const struct state *state = group_state(s->group);
    if (entry->command_case == WBLOG__ENTRY__COMMAND_FLUSH_BEGIN) {
        sim_whole_note_batch(l, s->index, state);
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_SET_ASIDE) {
        for (struct whole_batch *b = l->whole.batches; b < l->whole.batches + WHOLE_BATCHES; b++) {
            b->has_refusals = b->has_refusals || (b->group == s->index && b->id > state->flush.last_batch);
        }
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_REWIND) {
        l->sim->result->values_withheld += state->quarantine.withheld > 0;
    } else if (entry->command_case == WBLOG__ENTRY__COMMAND_INCOMPLETE) {
        l->sim->result->values_given_up += entry->incomplete->version != 0;
        if (l->lost == 0 || (entry->incomplete->version == 0 && !l->whole.was_torn)) {
            sim_history_fail(
                &l->sim->history, "without a reason, a value is not whole: %s", entry->incomplete->detail);
        }
    }
}

void sim_large_applied(const struct sim_replica *s, const Wblog__Entry *entry)
{
    struct sim_large *l = s->node->sim->large;
    const struct state *state = group_state(s->group);
    const size_t n = entry->command_case == WBLOG__ENTRY__COMMAND_WRITES ? entry->writes->n_writes : 0;
    unsigned written = 0;
    if (l != NULL) {
        note_flush_command(l, s, entry);
    }
    for (unsigned key = 0; l != NULL && key < LARGE_KEYS; key++) {
        if (state->lost.rows > 0 && sim_group_of(l->sim, large_key(key)) == s->index) {
            l->lost |= 1U << key;
        }
        for (size_t i = 0; i < n && (written >> key & 1) == 0; i++) {
            if (bytes_equal(pb_bytes(entry->writes->writes[i]->key), large_key(key))) {
                written |= 1U << key;
                note_head(l, key, state_find(state, large_key(key)));
            }
        }
        if (sim_group_of(l->sim, large_key(key)) == s->index && l->expiries_ms[key] != 0 &&
            l->expiries_ms[key] <= state->stamp_ms) {
            l->heads[key].serial = 0; /* the sweep need not wait for the delete: stamps never go back */
        }
    }
    for (size_t i = 0; l != NULL && i < n; i++) {
        if (key_is_inner(pb_bytes(entry->writes->writes[i]->key))) {
            check_inner_write(l, entry->writes->writes[i], written);
        }
    }
}

/* ---- The database ---- */

/* Append the members of @row, which may be NULL. */
static void append_row(struct large_content *content, const struct fake_row *row)
{
    struct field field;
    if (row != NULL && row->type == VALUE_STRING) {
        large_content_append(content, buf_bytes(&row->value), 0);
        return;
    }
    for (size_t at = 0; row != NULL && fields_next(buf_bytes(&row->value), &at, &field);) {
        large_content_append(content, field.name,
            row->type == VALUE_ZSET ? (unsigned)score_load(field.value.data)
                                    : (unsigned)sim_history_number(field.value));
    }
}

struct large_head sim_large_read_rows(const struct sim_large *l, unsigned key, struct large_content *out)
{
    const struct fake_db *db = &l->sim->db;
    const struct fake_row *row = fake_db_find(db, large_key(key));
    const struct large_head head = stored_head(l, key);
    struct inner_key room;
    *out = (struct large_content){0};
    if (row != NULL) {
        out->type = value_type_seen(row->type);
        out->expires_at_ms = row->expires_at_ms;
        append_row(out, head.serial == 0 ? row : NULL);
    }
    for (uint32_t number = head.first; number < head.end; number++) {
        append_row(out, fake_db_find(db, inner_key_make(INNER_BUCKET, head.id, number, &room)));
    }
    return head;
}

void sim_large_check_rows(struct sim_large *l, unsigned key)
{
    const struct fake_db *db = &l->sim->db;
    struct large_content stored, expected;
    const struct large_head head = sim_large_read_rows(l, key, &stored);
    struct inner_key room;
    large_content_sort(&stored);
    const struct large_transaction *last = &l->clients[key].sent;
    copy_content(&expected, l->moments[l->newest].all[key], last->now_ms);
    const char *fault = NULL;
    if ((l->lost >> key & 1) != 0) {
        /* The leader may keep a lost flat value, but no lost head: its buckets would be missing. */
        const struct sim_replica *leader = sim_ready_leader(l->sim, sim_group_of(l->sim, large_key(key)));
        const struct state_entry *e = state_find(group_state(leader->group), large_key(key));
        bool differs =
            e != NULL && value_type_is_large(e->type) && large_content_digest(&stored) != last->results[0];
        fault = differs ? "differ from the last read, after a loss" : NULL;
    } else if (!contents_are_equal(&stored, &expected)) {
        fault = "differ from the model";
    } else if (head.serial != 0 && head.members != stored.n) {
        fault = "differ from the number in their head";
    } else if (head.serial != 0 &&
               fake_db_find(db, inner_key_make(INNER_ANCHOR, head.id, 0, &room)) == NULL) {
        fault = "lack an anchor";
    }
    if (fault != NULL) {
        sim_history_fail(
            &l->sim->history, "%s: the %u members in the database %s", large_key(key).data, stored.n, fault);
    }
}

const struct fake_row *sim_large_find_orphan(const struct sim_large *l)
{
    const struct fake_content *content = &l->sim->db.content;
    struct large_head heads[LARGE_KEYS];
    uint64_t lost_groups = 0;
    for (unsigned key = 0; key < LARGE_KEYS; key++) {
        heads[key] = stored_head(l, key);
        lost_groups |= (uint64_t)(l->lost >> key & 1) << sim_group_of(l->sim, large_key(key));
    }
    for (const struct fake_row *row = content->rows; row < content->rows + content->n_rows; row++) {
        const struct bytes key = buf_bytes(&row->key);
        if (!key_is_inner(key)) {
            continue;
        }
        struct inner_key room;
        const bool has_anchor =
            fake_db_find(&l->sim->db, inner_key_make(INNER_ANCHOR, inner_key_id(key), 0, &room)) != NULL;
        if ((l->whole.was_torn || l->whole.had_refusals) && !has_anchor &&
            (lost_groups >> sim_group_of(l->sim, key) & 1) != 0) {
            continue;
        }
        const unsigned owner = find_owner(heads, inner_key_id(key));
        const uint32_t number = inner_key_number(key);
        if (owner == LARGE_KEYS || (key_is_inner_of(key, INNER_BUCKET) &&
                                       (number < heads[owner].first || number >= heads[owner].end))) {
            return row;
        }
    }
    return NULL;
}
