#include "cluster-tests/sim/tables/table_records.h"

#include <string.h>

#include "proto/pb.h"

static bool entry_writes_key(const Wblog__Entry *entry, struct bytes key)
{
    for (size_t i = 0; entry->command_case == WBLOG__ENTRY__COMMAND_WRITES && i < entry->writes->n_writes;
        i++) {
        if (bytes_equal(pb_bytes(entry->writes->writes[i]->key), key)) {
            return true;
        }
    }
    return false;
}

/* May the parent of the row of @s have been deleted with or after @s? */
static bool parent_delete_follows(const struct table_oracle *o, const struct logged_statement *s)
{
    bool moves = fake_table_of(o->schema, s->sql.row)->link == LINK_BY_COLUMN;
    for (const struct logged_statement *d = o->statements; d < o->statements + o->n; d++) {
        if (d->sql.verb >= SQL_DELETE && d->index >= s->index && fake_row_table(d->sql.row) == 0 &&
            (moves || fake_row_id(d->sql.row) == fake_row_id(s->sql.row))) {
            return true;
        }
    }
    return false;
}

/* What @record lacks of the statement @s; or NULL. */
static const char *find_lack(
    const struct table_oracle *o, const struct fake_record *record, const struct row_statement *s)
{
    const struct fake_table *t = fake_table_of(o->schema, s->row);
    if (s->verb == SQL_DELETE) {
        return record->deleted || t->hides ? NULL : "delete"; /* a new hidden row has only its writes */
    }
    if ((s->parts & PART_EXPIRY) != 0 && record->expires_ms != s->time_ms) {
        return "expiry";
    }
    for (unsigned c = 0; c < FAKE_COLUMNS; c++) {
        if ((s->parts >> c & 1) != 0 && t->columns[c].role == ROLE_FIELDS && s->values[c] != FAKE_NULL &&
            record->fields[c] != s->values[c]) {
            return "value";
        }
    }
    return NULL;
}

/* @record is the last one that the entry @index has made for its row. It must have the row's last write. */
static void check_last_record(struct table_oracle *o, const struct fake_record *record, uint64_t index)
{
    const unsigned row = (unsigned)record->row;
    const struct logged_statement *last = NULL;
    bool may_delete = false;
    for (const struct logged_statement *s = o->statements; s < o->statements + o->n; s++) {
        if (s->sql.row == row && s->index <= index) {
            may_delete = may_delete || s->sql.verb >= SQL_DELETE;
            last = s->sql.verb != SQL_UNKNOWN || s->sql.increments != 0 ? s : last; /* not an oracle_doubt */
        }
    }
    if (last == NULL || last->call == 0 || last->dropped_index != index || last->has_own_record ||
        last->index <= o->sim->db.content.notes.through[row] || o->rows[row].unmodelled ||
        o->rows[row].rewound) {
        return;
    }
    /* These reasons may give up single fields. */
    const bool is_partial = strstr("orphan duplicate mapping", record->reason) != NULL;
    const char *lack = is_partial ? NULL : find_lack(o, record, &last->sql);
    o->sim->result->records_judged++;
    if (lack != NULL) {
        oracle_fail(o, row, "its record lacks the %s of call %u", lack, last->call);
    } else if (record->deleted && !may_delete) {
        oracle_fail(o, row, "its record has a delete that nobody has sent");
    } else if (record->with_parent && !parent_delete_follows(o, last)) {
        oracle_fail(o, row, "call %u is given up with a parent that was not deleted since", last->call);
    }
}

/* The other records are of events, or of a whole collection that was written before its mapping. */
static bool record_is_of_row(const struct fake_schema *schema, const struct fake_record *record)
{
    return record->row >= 0 && fake_row_is_possible(schema, (unsigned)record->row) &&
           bytes_equal(bytes_from_text(record->key), fake_row_key(schema, (unsigned)record->row));
}

/* Does @entry move its group across a switchover, since which no id has been given out? Then each id in a
 * key has survived. Only a foreign key may name an id that does not exist yet. */
static bool entry_follows_switchover(
    const struct sim *sim, const Wblog__Entry *entry, const struct state *state)
{
    const struct sim_switchover *s = &sim->switchover;
    return entry->command_case == WBLOG__ENTRY__COMMAND_ID_MARKS && s->incarnation != 0 &&
           s->next_id == sim->db.content.sequence.next && state->id_marks.incarnation == s->incarnation + 1 &&
           state->id_marks.n_earlier > 0 && state->id_marks.earlier[0] == s->incarnation;
}

static bool entry_has_made_record(
    const Wblog__Entry *entry, const struct state *state, const struct state_entry *e)
{
    return e->version == state_version(state, state->applied_index, 0) && e->has_value &&
           key_is_inner_of(state_entry_key(e), INNER_DROPPED) && !entry_writes_key(entry, state_entry_key(e));
}

/* A client may still use an id that an earlier database has given out. */
static bool record_has_future_id(const struct sim *sim, const struct fake_record *r)
{
    const bool is_keyed_by_parent =
        r->row >= 0 && (fake_row_table((unsigned)r->row) == 0 ||
                           fake_table_of(&sim->db.content.schema, (unsigned)r->row)->link == LINK_BY_KEY);
    return r->fields[FAKE_LINK_COLUMN] >= sim->switchover.next_id ||
           (is_keyed_by_parent && fake_row_id((unsigned)r->row) >= sim->switchover.next_id);
}

/* A key can have two records, of which one has the foreign key. */
static bool key_is_recorded_with_future_id(
    const struct sim *sim, const Wblog__Entry *entry, const struct state *state, const char *key)
{
    list_for_each (it, next, &state->flush.queue) {
        if (entry_has_made_record(entry, state, state_queue_entry(it))) {
            const struct fake_record r =
                fake_record_parse(value_bytes(state_entry_value(state_queue_entry(it))));
            if (strcmp(r.key, key) == 0 && record_has_future_id(sim, &r)) {
                return true;
            }
        }
    }
    return false;
}

static void check_switchover(struct sim *sim, const Wblog__Entry *entry, const struct state *state)
{
    sim->result->switchovers_judged += !list_empty(&state->flush.queue);
    list_for_each (it, next, &state->flush.queue) {
        if (entry_has_made_record(entry, state, state_queue_entry(it))) {
            const struct fake_record r =
                fake_record_parse(value_bytes(state_entry_value(state_queue_entry(it))));
            if (!key_is_recorded_with_future_id(sim, entry, state, r.key)) {
                sim_history_fail(&sim->history, "%s: it is given up after a switchover", r.key);
            }
        }
    }
}

void table_records_check(
    struct table_oracle *o, struct table_events *events, const Wblog__Entry *entry, const struct state *state)
{
    struct fake_record last = {.row = -1};
    if (entry_follows_switchover(o->sim, entry, state)) {
        check_switchover(o->sim, entry, state);
    }
    list_for_each (it, next, &state->flush.queue) {
        const struct state_entry *e = state_queue_entry(it);
        if (!entry_has_made_record(entry, state, e)) {
            continue;
        }
        const struct fake_record record = fake_record_parse(value_bytes(state_entry_value(e)));
        o->sim->result->writes_recorded++;
        o->sim->result->writes_in_doubt += strcmp(record.reason, "in doubt") == 0;
        bool is_discarded = strcmp(record.reason, "orphan") == 0 || strcmp(record.reason, "duplicate") == 0;
        if (is_discarded && !fake_table_of(o->schema, (unsigned)record.row)->discards) {
            sim_history_fail(&o->sim->history, "%s: it is given up as %s, but its mapping has no discards",
                record.key, record.reason);
        }
        if (record_is_of_row(o->schema, &record)) {
            if (last.row >= 0 && last.row != record.row) {
                check_last_record(o, &last, state->applied_index);
            }
            last = record;
            oracle_row_dropped(o, (unsigned)record.row, state->applied_index, record.reason);
        } else {
            table_events_excuse(events, bytes_from_text(record.key));
        }
    }
    if (last.row >= 0) {
        check_last_record(o, &last, state->applied_index);
    }
}
