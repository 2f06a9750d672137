/* Which refused writes are given up without an operator: those that their mapping's `discards` name, and
 * additions whose row has not come. node/group/database/quarantine_retry.c decides when.
 * An orphan is also given up with the cascading delete of its parent. */
#include <string.h>

#include "node/state/state_dropped.h"
#include "node/state/state_internal.h"
#include "proto/base/check.h"

static bool is_name_character(char c)
{
    return c == '_' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/* The first place in @message at which @name stands between quotation marks of any language, or NULL. */
static const char *find_quoted(const char *message, const char *name)
{
    for (const char *at = message; *at != '\0' && (at = strstr(at + 1, name)) != NULL;) {
        const char *before = at[-1] == ' ' && at - 1 > message ? at - 2 : at - 1;
        if ((at[-1] == '"' || (unsigned char)*before >= 0x80) && !is_name_character(at[strlen(name)])) {
            return at;
        }
    }
    return NULL;
}

/* The constraint of @map that PostgreSQL's @message names first, or NULL. */
static const Wbmap__Constraint *find_violated(const struct map *map, const char *message)
{
    const Wbmap__Constraint *violated = NULL;
    const char *first = NULL;
    for (size_t i = 0; i < map->def->n_constraints; i++) {
        const char *at = find_quoted(message, map->def->constraints[i]->name);
        if (at != NULL && (first == NULL || at < first)) {
            violated = map->def->constraints[i];
            first = at;
        }
    }
    return violated;
}

/* Has the client sent the value that the unique index @c refuses, and not a default or a sequence? */
static bool client_has_sent(const struct state_entry *e, const Wbmap__Constraint *c)
{
    const struct map *map = state_entry_row(e)->map;
    struct bytes texts[MAP_FIELDS_MAX];
    bool any = false;
    map_split_value(map, state_entry_key(e), value_bytes(state_entry_value(e)), texts);
    for (size_t i = 0; i < c->n_fields; i++) {
        const char *sql_default = map->fields[c->fields[i]].def->sql_default;
        if (texts[c->fields[i]].data != NULL) {
            any = true;
        } else if (sql_default != NULL && strstr(sql_default, "nextval(") != NULL) {
            return false;
        }
    }
    return any;
}

bool state_refusal_is_discardable(const struct state *s, const struct state_quarantine *q)
{
    const struct state_row *row = state_entry_present(q->entry) ? state_entry_row(q->entry) : NULL;
    if (row == NULL) {
        return false;
    }
    if (strcmp(q->sqlstate, SQLSTATE_DUPLICATE) != 0) {
        return strcmp(q->sqlstate, SQLSTATE_MISSING) == 0 ||
               (strcmp(q->sqlstate, SQLSTATE_ORPHAN) == 0 && row->map->def->discards_orphans);
    }
    if (s->level < LEVEL_NARROW_DISCARDS || !row->map->def->discards_duplicates) {
        return row->map->def->discards_duplicates;
    }
    const Wbmap__Constraint *violated = find_violated(row->map, q->message);
    return violated != NULL && q->entry->type == row->map->kind->row_type &&
           client_has_sent(q->entry, violated);
}

/* The fields for which @row is refused, if its other changes can be written without them. Else 0. */
static uint64_t find_fields_at_fault(const struct state *s, const struct state_row *row)
{
    const struct state_quarantine *q = row->entry->pin->quarantine;
    const Wbmap__Constraint *violated = find_violated(row->map, q->message);
    struct sums sums;
    state_row_sums(row, &sums);
    /* A rewind lets all rows insert themselves. */
    bool was_made = (row->changed & CHANGED_MADE) != 0 && state_entry_flushed(row->entry) == NULL &&
                    q->dirty_stamp_ms > s->rewinds.stamp_ms;
    bool is_new_row = was_made || (row->changed & CHANGED_NEW) != 0 || state_row_follows_delete(row) ||
                      row->map->kind->appended;
    if (violated == NULL || is_new_row || (row->changed & CHANGED_UNCHECKED) != 0 ||
        row->map->kind->row_type == VALUE_STRING) {
        return 0;
    }
    uint64_t changed = (row->changed | sums.counters) & (row->map->field_bits | CHANGED_EXPIRY), at_fault = 0;
    for (size_t i = 0; i < violated->n_fields; i++) {
        at_fault |= row->map->fields[violated->fields[i]].bit & changed;
    }
    return at_fault != changed ? at_fault : 0;
}

bool state_apply_discard(struct state *s, struct bytes key, uint64_t version)
{
    struct state_entry *e = state_find_droppable(s, key, version);
    if (e == NULL || !state_refusal_is_discardable(s, state_entry_quarantine(e))) {
        return false;
    }
    const struct state_quarantine *q = state_entry_quarantine(e);
    struct state_row *row = state_entry_row(e);
    enum drop_reason reason = DROP_MISSING;
    if (strcmp(q->sqlstate, SQLSTATE_ORPHAN) == 0) {
        reason = DROP_ORPHAN;
        s->discarded.orphans++;
    } else if (strcmp(q->sqlstate, SQLSTATE_DUPLICATE) == 0) {
        reason = DROP_DUPLICATE;
        s->discarded.duplicates++;
    }
    uint64_t fields = s->level >= LEVEL_NARROW_DISCARDS ? find_fields_at_fault(s, row) : 0;
    if (fields != 0 && state_quarantine_drop_fields(s, e, fields, reason)) {
        row->changed &= ~(CHANGED_MADE | CHANGED_BARE); /* a new row would be incomplete without the fields */
        return true;
    }
    state_give_up(s, e, DROP_ALL_COLUMNS, reason, q->message);
    state_forget_dirty(s, e);
    return true;
}

/* ---- The children of a parent that was never inserted ---- */

/* Is @e (may be NULL) a cascading delete in the batch @b, and the last write of its key? */
static bool entry_ends_parent(const struct state_entry *e, const struct state_batch *b)
{
    return e != NULL && state_entry_batch(e) == b && !state_entry_queued(e) &&
           state_entry_awaits_cascade(e) && state_entry_row(e)->map->has_children &&
           state_row_past(state_entry_row(e))->remake.batched != 0;
}

bool state_orphan_can_be_given_up(const struct map *map, size_t n, bool is_first_row)
{
    const Wbmap__Reference *reference = map->def->references[n];
    for (size_t i = 0; i < reference->n_fields; i++) {
        const uint32_t field = reference->fields[i];
        if (field >= map->n_keys && !(is_first_row && map->fields[field].def->not_null)) {
            return false;
        }
    }
    return map->def->cascades;
}

/* A transaction that makes the @parent and deletes it logs one write, in the place of the first. */
static bool child_precedes_delete(
    const struct state *s, const struct state_entry *child, const struct state_entry *parent)
{
    INVARIANT(child->has_value && !parent->has_value);
    const uint64_t version = state_row_version(state_entry_row(child));
    const uint64_t deleted = state_row_version(state_entry_row(parent));
    return version < deleted || (state_index_of_version(s, version) == state_index_of_version(s, deleted) &&
                                    parent->tied_batched &&
                                    (state_entry_row(parent)->batched & (CHANGED_MADE | CHANGED_BARE)) != 0);
}

static bool orphan_is_outlived(
    const struct state *s, const struct state_entry *e, const struct state_batch *b, struct buf *key)
{
    const struct state_row *row = state_entry_present(e) ? state_entry_row(e) : NULL;
    if (row == NULL || state_entry_batch(e) != NULL || (row->changed & CHANGED_UNCHECKED) != 0) {
        return false;
    }
    const bool had_row = state_entry_flushed(e) != NULL || (row->changed & CHANGED_DELETES) != 0;
    if (had_row && s->level < LEVEL_RETURNING_ORPHANS) {
        return false;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(row->map, state_entry_key(e), value_bytes(state_entry_value(e)), texts);
    for (size_t i = 0; i < row->map->def->n_references; i++) {
        const struct state_entry *parent =
            map_parent_key(row->map, i, texts, key) ? state_find(s, buf_bytes(key)) : NULL;
        if (entry_ends_parent(parent, b) && child_precedes_delete(s, e, parent) &&
            state_orphan_can_be_given_up(row->map, i, !had_row && (row->changed & CHANGED_MADE) != 0)) {
            return true;
        }
    }
    return false;
}

static bool batch_ends_parent(const struct state_batch *b)
{
    list_for_each (link, tmp, &b->places) {
        if (entry_ends_parent(state_batch_entry(link), b)) {
            return true;
        }
    }
    return false;
}

struct state_quarantine *state_next_outlived_orphan(
    const struct state *s, const struct state_batch *b, const struct state_quarantine *after)
{
    if (after == NULL && (s->level < LEVEL_DROP_RECORDS || s->quarantine.n == 0 || !batch_ends_parent(b))) {
        return NULL;
    }
    struct state_quarantine *found = NULL;
    struct buf key = {0};
    for (struct list *link = after != NULL ? after->link.next : s->quarantine.rows.next;
        found == NULL && link != &s->quarantine.rows; link = link->next) {
        struct state_quarantine *q = list_entry(link, struct state_quarantine, link);
        found =
            strcmp(q->sqlstate, SQLSTATE_ORPHAN) == 0 && orphan_is_outlived(s, q->entry, b, &key) ? q : NULL;
    }
    buf_deinit(&key);
    return found;
}

/* The copy stays, because a pending write may build on it. It has nothing to send, and its reload finds no
 * row. */
void state_cascade_to_orphans(struct state *s, struct state_batch *b)
{
    for (struct state_quarantine *q = NULL; (q = state_next_outlived_orphan(s, b, q)) != NULL;) {
        state_row_give_up(s, q->entry, "its parent was deleted");
        state_row_request_reload(s, state_entry_row(q->entry), true);
        q->refused_version = 0;
        s->quarantine.changes++;
        if (s->level >= LEVEL_ORPHANS_JOIN_BATCH) {
            state_batch_push(s, b, q->entry, q->first_dirty, q->dirty_stamp_ms);
        }
    }
}
