#include "cluster-tests/sim/tables/table_events.h"

#include <stdlib.h>
#include <string.h>

#include "node/group/group_private.h"
#include "node/state/state_aside.h"
#include "proto/base/check.h"

static struct table_event *find_event(struct table_events *events, struct bytes key)
{
    uint64_t hash = bytes_hash(key, 0);
    for (unsigned i = events->n; i-- > 0;) {
        if (events->all[i].key_hash == hash) {
            return &events->all[i];
        }
    }
    return NULL;
}

/* Returns the id @text, which must be above that of the last event of @stream. */
static struct event_id check_event_id(struct table_events *events, unsigned stream, const char *text)
{
    char *dash;
    struct event_id id = {.ms = strtoull(text, &dash, 10)}, last = events->last_ids[stream];
    id.number = strtoull(dash + 1, NULL, 10);
    if (id.ms < last.ms || (id.ms == last.ms && id.number <= last.number)) {
        sim_history_fail(&events->sim->history, "%s:%s: the id is not above that of the event before",
            fake_row_owner_key(stream).data, text);
    }
    return id;
}

void table_events_check_leader(struct table_events *events, const struct sim_replica *s)
{
    struct group_context copy = s->group->context;
    char id[MAP_EVENT_ID_BYTES];
    if (copy.state.applied_index < events->sim->history.groups[s->index].newest) {
        return; /* it has a successor */
    }
    group_next_event_id(&copy, id);
    for (unsigned stream = 0; stream < FAKE_ROWS; stream++) {
        if (events->last_ids[stream].ms != 0 &&
            sim_group_of(events->sim, fake_row_owner_key(stream)) == s->index) {
            check_event_id(events, stream, id);
        }
    }
}

void table_events_add(struct table_events *events, struct bytes key, const struct fake_table *t,
    const struct table_command *c, bool in_transaction)
{
    CHECK(events->n < FAKE_EVENTS_MAX);
    struct table_event *event = &events->all[events->n++];
    *event = (struct table_event){.key_hash = bytes_hash(key, 0),
        .stream = c->row,
        .tuple = fake_tuple_of_defaults(t),
        .in_transaction = in_transaction,
        .is_excused = t->unmapped};
    for (unsigned column = 0; column < FAKE_COLUMNS; column++) {
        if ((c->columns >> column & 1) != 0) {
            event->tuple.cells[column] = c->values[column];
        }
    }
    if (in_transaction) {
        return; /* a slow script draws its ids while others go on */
    }
    char text[2 * MAP_EVENT_ID_BYTES];
    snprintf(text, sizeof text, "%.*s", (int)key.len, (const char *)key.data);
    events->last_ids[c->row] = check_event_id(events, c->row, strrchr(text, ':') + 1);
}

void table_events_excuse(struct table_events *events, struct bytes key)
{
    struct table_event *event = find_event(events, key);
    if (event != NULL) {
        event->is_excused = true;
    }
}

void table_events_excuse_table(struct table_events *events, unsigned table)
{
    for (struct table_event *event = events->all; event < events->all + events->n; event++) {
        event->is_excused = event->is_excused || fake_row_table(event->stream) == table;
    }
}

void table_events_note_delays(struct table_events *events, const struct state *state)
{
    list_for_each (it, next, &state->aside.all) {
        struct table_event *event =
            find_event(events, state_entry_key(list_entry(it, struct state_aside, link)->pin->entry));
        if (event != NULL) {
            event->was_aside = true;
        }
    }
    list_for_each (it, next, &state->quarantine.rows) {
        struct table_event *event =
            find_event(events, state_entry_key(list_entry(it, struct state_quarantine, link)->entry));
        if (event != NULL) {
            event->was_refused = true;
        }
    }
}

/* The exceptions of promises.md. */
static bool event_may_pass(
    const struct sim *sim, const struct table_event *later, const struct table_event *earlier)
{
    return earlier->was_refused || later->was_refused || earlier->is_excused ||
           (earlier->was_aside &&
               (earlier->in_transaction || later->in_transaction ||
                   (sim->history.travelled &&
                       fake_table_of(&sim->db.content.schema, earlier->stream)->link != LINK_NONE)));
}

static const char *judge_insert(
    struct table_events *events, const struct fake_flush *f, const struct flush_table_row *w)
{
    const struct table_event *event = find_event(events, w->row.key);
    const bool *has = events->sim->db.content.notes.has_event;
    if (event == NULL || has[event - events->all]) {
        return event == NULL ? "without a command" : "twice";
    }
    for (const struct table_event *later = event; later < events->all + events->n; later++) {
        if (has[later - events->all] && later->stream == event->stream &&
            !event_may_pass(events->sim, later, event)) {
            return "after a later event";
        }
    }
    const struct fake_tuple stored = fake_flush_event(f->schema, w);
    return fake_tuples_differ(&stored, &event->tuple) != 0 && !event->is_excused ? "with other values" : NULL;
}

/* Within a batch, the flush sorts the events by their versions. */
void table_events_check_commit(struct table_events *events, const struct fake_commit *commit)
{
    const struct fake_flush *f = commit->tables;
    for (const struct flush_table_row *w = f->writes; w < f->writes + f->n; w++) {
        const char *wrong = w->map->kind->appended ? judge_insert(events, f, w) : NULL;
        if (wrong != NULL) {
            sim_history_fail(&events->sim->history, "%.*s: it is inserted %s", (int)w->row.key.len,
                (const char *)w->row.key.data, wrong);
            return;
        }
    }
    for (const struct flush_table_row *w = f->writes; w < f->writes + f->n; w++) {
        if (w->map->kind->appended) {
            sim_trace(events->sim, "%.*s: inserted", (int)w->row.key.len, (const char *)w->row.key.data);
            events->sim->db.content.notes.has_event[find_event(events, w->row.key) - events->all] = true;
            events->sim->result->events_inserted++;
        }
    }
}

uint64_t table_events_count_missing(struct table_events *events)
{
    const struct fake_content *content = &events->sim->db.content;
    uint64_t missing = 0;
    for (unsigned i = 0; i < events->n; i++) {
        if (!content->notes.has_event[i] && !events->all[i].is_excused) {
            sim_trace(events->sim, "%s: the event %s is missing",
                fake_row_owner_key(events->all[i].stream).data,
                fake_tuple_describe(&events->all[i].tuple).chars);
            missing++;
        }
    }
    return missing;
}
