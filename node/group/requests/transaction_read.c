/* What a transaction reads: its own writes, else what its draft has read, else the group's newest value. */
#include "node/group/requests/rows/revived_rows.h"
#include "node/group/requests/transaction_internal.h"
#include "proto/base/check.h"

const struct key_lookup *transaction_lookup(struct transaction *t, struct bytes key)
{
    const bool is_only_key = transaction_is_only_key(t, key);
    if (!t->lookup_cached || !is_only_key) {
        key_lookup(t->context, key, key_view_of(t->request), t->stamp_ms, &t->lookup);
        t->lookup_cached = is_only_key;
    }
    return &t->lookup;
}

static void note_seen_proposal(struct transaction *t, struct proposal *p)
{
    if (p != NULL && (t->seen == NULL || p->seq > t->seen->seq)) {
        t->seen = p;
    }
}

void transaction_note_read(struct transaction *t, struct pending_write *w)
{
    if (w != NULL) {
        pending_write_show(w, t->request->conn_id);
        note_seen_proposal(t, w->proposal);
    }
}

/* A write that is not acknowledged yet need not be visible, except to a connection that has made it or seen
 * it. A read that leaves it out can be answered at once, instead of after the write has applied. */
bool transaction_may_skip_pending(const struct transaction *t, struct bytes key,
    const struct pending_write *w, struct transaction_value *applied)
{
    if (w->conn_id == t->request->conn_id || w->shared ||
        copy_ages_need_pending(t->context, transaction_map(t, key))) {
        return false;
    }
    struct key_lookup k;
    key_lookup(t->context, key, VIEW_APPLIED, t->stamp_ms, &k);
    *applied = k.now;
    /* The leader has only the newest tree of a large value. */
    return k.state != KEY_NOT_LOADED && !value_type_is_large(k.now.type) &&
           !state_entry_expired(k.entry, t->stamp_ms) && !state_entry_is_revived(k.entry);
}

/* Read @key from the group: from its newest pending write, or from the applied state. */
static void read_from_group(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    const struct key_lookup *k = transaction_lookup(t, key);
    if (k->collection != NULL && t->request->op != GROUP_TRANSACTION && value_type_is_set(k->now.type)) {
        transaction_refuse(t, "the key is a %s whose members are rows of %s: use Redis commands, or SQL",
            value_type_name(k->now.type), k->collection->map->def->sql_table);
        *out = (struct transaction_value){.version_known = true};
    } else if (k->collection != NULL) {
        note_seen_proposal(t, overlay_newest_upto(&t->context->overlay, k->collection->seq));
        *out = k->now;
    } else if (k->state == KEY_NOT_LOADED && k->entry != NULL) {
        /* Either the key is only written, or a script has just found it and will run again after the load.
         * Until then the outdated copy is the best guess. */
        struct key_lookup outdated;
        key_lookup(t->context, key, VIEW_STALE, t->stamp_ms, &outdated);
        *out = outdated.now;
    } else if (k->pending == NULL || t->sees_all_pending ||
               !transaction_may_skip_pending(t, key, k->pending, out)) {
        transaction_note_read(t, k->pending);
        *out = k->now;
    }
}

static struct transaction_value value_of_write(const struct transaction_write *w)
{
    return (struct transaction_value){
        .value = w->value, .type = w->type, .expires_at_ms = w->expires_at_ms, .null_row = w->null_row};
}

uint64_t transaction_unflushed_marks(struct transaction *t, struct bytes key)
{
    const struct key_lookup *k = transaction_lookup(t, key);
    const struct state_row *row = k->entry != NULL ? state_entry_row(k->entry) : NULL;
    const uint64_t marks = overlay_changed_columns(&t->context->overlay, k->pending);
    return row != NULL ? marks | row->changed | row->batched : marks;
}

/* Each addition has CHANGED_BARE, but most find the row that an earlier flush has left. */
bool transaction_row_is_unborn(struct transaction *t, struct bytes key)
{
    const uint64_t marks = transaction_unflushed_marks(t, key);
    const struct state_entry *e = transaction_lookup(t, key)->entry;
    const bool has_row = state_entry_present(e) && state_entry_row(e) != NULL &&
                         state_entry_flushed(e) != NULL && !e->pin->had_no_row &&
                         ((marks | state_entry_row(e)->kept) & CHANGED_DELETES) == 0;
    return (marks & CHANGED_MADE) != 0 || ((marks & CHANGED_BARE) != 0 && !has_row);
}

void transaction_need_stored_row(struct transaction *t, struct bytes key)
{
    struct request_progress *progress = &t->request->progress;
    const bool is_stuck = state_entry_is_stuck(transaction_lookup(t, key)->entry);
    const uint64_t making = transaction_map(t, key)->kind->row_type == VALUE_HASH ? CHANGED_MADE : 0;
    /* Each SET of a string and each WB.ADD may insert its row, so a busy key always looks unborn. Such a row
     * gets a few more flushes if a load has not helped. So does a row that was stuck during all loads. */
    const bool tries_again = progress->row_loads > 0 && progress->row_waits < ROW_WAITS_MAX &&
                             (progress->row_loads == ROW_LOADS_MAX || transaction_row_is_unborn(t, key));
    if (!is_stuck &&
        (tries_again || (transaction_unflushed_marks(t, key) & (making | CHANGED_DELETES)) != 0)) {
        progress->row_need = ROW_NEEDS_INSERT;
    } else if (progress->row_need == ROW_NEEDS_NOTHING) {
        progress->row_need = ROW_NEEDS_LOAD;
    }
}

void transaction_need_kept_columns(struct transaction *t, struct bytes key)
{
    transaction_need_stored_row(t, key);
    if (!group_table_is_away(t->context, transaction_map(t, key))) {
        t->request->progress.loads_without_flush = true;
    }
}

enum row_state transaction_row_state(struct transaction *t, struct bytes key)
{
    const struct map *map = transaction_map(t, key);
    if (map == NULL) {
        return ROW_ORDINARY;
    }
    const struct key_lookup *k = transaction_lookup(t, key);
    if (key_must_load(k)) {
        return ROW_UNKNOWN;
    }
    if (k->now.null_row) {
        return ROW_WITH_NULL;
    }
    return lookup_shows_hidden_row(t, map, k) ? ROW_HIDDEN : ROW_ORDINARY;
}

void transaction_read_in_draft(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    struct transaction_write *read = write_set_find(t->reads, key);
    if (read == NULL) {
        read_from_group(t, key, out);
        t->seen = NULL; /* keep no pointer to the proposal: it may be freed before the draft ends */
        struct value *value = out->value != NULL ? value_ref(out->value) : NULL;
        read = write_set_put(t->reads, key, value, out->type, out->expires_at_ms);
        read->null_row = out->null_row;
        read->row_state = transaction_row_state(t, key);
    }
    *out = value_of_write(read);
}

const struct transaction_write *transaction_known_read(const struct transaction *t, struct bytes key)
{
    const struct transaction_write *read = t->reads != NULL ? write_set_find(t->reads, key) : NULL;
    return read != NULL && read->row_state != ROW_UNKNOWN ? read : NULL;
}

bool transaction_found_absent(struct transaction *t, struct bytes key)
{
    const struct transaction_write *read = transaction_known_read(t, key);
    return read != NULL ? read->value == NULL : transaction_lookup(t, key)->state == KEY_ABSENT;
}

void transaction_get(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    /* To walk over a hash takes several times longer than to copy a string. */
    enum { COPIES_PER_WALK = 4 };
    t->n_reads++;
    struct transaction_write *own = write_set_find(&t->writes, key);
    if (own != NULL && map_revives_columns(transaction_map(t, key)) &&
        !revived_row_complete(t, own, transaction_lookup(t, key), transaction_found_absent(t, key))) {
        transaction_need_kept_columns(t, key);
    }
    if (own == NULL && t->collections.n > 0) {
        own = write_set_find(&t->collections, key);
    }
    if (own != NULL) {
        /* A key that is read was loaded. So a blind write of it adds to a row that the load has not found. */
        *out = own->blind ? (struct transaction_value){0} : value_of_write(own);
        out->own = true;
    } else if (t->reads != NULL) {
        transaction_read_in_draft(t, key, out);
    } else {
        read_from_group(t, key, out);
    }
    if (out->value != NULL) {
        transaction_add_work(
            t, out->type != VALUE_STRING ? out->value->len : out->value->len / COPIES_PER_WALK);
    }
}

void transaction_show_fields(
    struct transaction *t, struct bytes key, const struct bytes *names, size_t n, size_t step)
{
    const struct map *map = transaction_map(t, key);
    if (!map_revives_columns(map) || !revived_names_have_kept_field(map, names, n, step)) {
        return;
    }
    struct transaction_write *own = write_set_find(&t->writes, key);
    const bool was_absent = transaction_found_absent(t, key);
    const struct key_lookup *k = transaction_lookup(t, key);
    const bool lacks_columns =
        lookup_shows_revived_copy(k) || (own != NULL && !revived_row_complete(t, own, k, was_absent));
    if (lacks_columns && (own == NULL || own->value != NULL) &&
        (t->unread_table == NULL || group_table_is_away(t->context, map))) {
        t->unread_table = map;
    }
}

bool transaction_find_copy(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    const struct transaction_write *own = write_set_find(&t->writes, key);
    if (own != NULL) {
        *out = (struct transaction_value){
            .value = own->value, .type = own->type, .expires_at_ms = own->expires_at_ms, .own = true};
        return !own->blind;
    }
    return transaction_find_logged_copy(t, key, out);
}

bool transaction_find_logged_copy(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    const struct transaction_write *read = transaction_known_read(t, key);
    if (read != NULL) {
        *out = value_of_write(read);
        return true;
    }
    const struct key_lookup *k = transaction_lookup(t, key);
    *out = k->now;
    if (k->state != KEY_NOT_LOADED) {
        return true;
    }
    if (k->pending != NULL) {
        *out = (struct transaction_value){.value = k->pending->value, .type = k->pending->type};
    } else if (k->entry != NULL && state_entry_row(k->entry) != NULL) {
        /* An outdated copy still has the fields that the flush, or a rewind, must write. */
        *out = (struct transaction_value){.value = state_entry_value(k->entry), .type = k->entry->type};
    }
    return false;
}

bool transaction_row_has_defaults(struct transaction *t, struct bytes key)
{
    const struct key_lookup *k = transaction_lookup(t, key);
    return !t->request->stale && k->entry != NULL && state_entry_has_defaults(k->entry) &&
           overlay_only_updates_row(&t->context->overlay, k->pending);
}

uint32_t transaction_pin_version(struct transaction *t, struct bytes key)
{
    const struct proposal *open = t->context->overlay.open;
    struct transaction_write *own = write_set_find(&t->writes, key);
    if (own != NULL) {
        own->pinned = true;
        return (open != NULL ? open->n_writes : 0) + (uint32_t)(own - t->writes.all);
    }
    struct pending_write *w = transaction_lookup(t, key)->pending;
    CHECK(w != NULL && w->proposal == open);
    w->replaceable = false;
    return w->ordinal;
}
