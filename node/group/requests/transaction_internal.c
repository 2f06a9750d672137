/* What the reads and the writes of a transaction share: its mappings, its work, and its refusal. */
#include "node/group/requests/transaction_internal.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

void transaction_announce_work(const struct transaction *t)
{
    if (t->context->env.announce_work != NULL) {
        t->context->env.announce_work(t->context->env.data);
    }
}

const struct map *transaction_map(const struct transaction *t, struct bytes key)
{
    return transaction_is_only_key(t, key) ? t->only_map : maps_find(t->context->state.maps, key);
}

bool transaction_may_go_by_copies(const struct transaction *t)
{
    return copy_ages_apply(t->context) && !request_is_read_only(t->request);
}

void transaction_go_by_copy(struct transaction *t, struct bytes key)
{
    if (transaction_may_go_by_copies(t) && copy_ages_apply_to(t->context, transaction_map(t, key))) {
        t->request->progress.goes_by_aged_copy = true;
    }
}

void transaction_rely_on_copy(struct transaction *t, struct bytes key)
{
    const struct map *map = transaction_map(t, key);
    transaction_go_by_copy(t, key);
    if (map != NULL && map->kind->read_back && !map_has_max_age(map)) {
        t->request->progress.relies_on_copy = true;
    }
}

uint32_t transaction_writes_made(const struct transaction *t)
{
    return t->request->progress.writes_made;
}

void transaction_add_work(struct transaction *t, uint64_t bytes)
{
    enum { LONG_WORK_BYTES = 4 * LIMIT_VALUE_BYTES }; /* a power of two; each multiple is announced */
    t->work += bytes;
    if ((t->work ^ (t->work - bytes)) >= LONG_WORK_BYTES) {
        transaction_announce_work(t);
    }
}

bool transaction_check_written_bytes(struct transaction *t)
{
    if (t->writes.value_bytes <= transaction_bytes_max(t)) {
        return true;
    }
    transaction_refuse_size(t, "the command or transaction writes too many bytes", t->writes.value_bytes,
        transaction_bytes_max(t), transaction_bytes_cause(t));
    return false;
}

const char *transaction_string_limit_cause(const struct transaction *t, struct bytes key)
{
    return transaction_map(t, key) != NULL ? " for a mapped row" : transaction_level_cause(t);
}

bool transaction_is_refused(const struct transaction *t)
{
    return t->refused || t->too_big != NULL;
}

void transaction_refuse(struct transaction *t, const char *format, ...)
{
    if (!t->refused) {
        char why[LIMIT_REFUSAL_BYTES + 1];
        va_list args;
        va_start(args, format);
        vsnprintf(why, sizeof why, format, args);
        va_end(args);
        group_explain_refusal(t->request, "%s", why);
    }
    t->refused = true;
}

void transaction_refuse_size(
    struct transaction *t, const char *what, uint64_t size, uint64_t limit, const char *cause)
{
    if (t->refused || t->too_big != NULL) {
        return;
    }
    group_explain_refusal(
        t->request, "%s: %" PRIu64 ", and the limit is %" PRIu64 "%s", what, size, limit, cause);
    t->too_big = t->request->progress.refusal;
}

size_t transaction_bytes_max(const struct transaction *t)
{
    return transaction_may_be_large(t) ? t->context->config.transaction_bytes_max
                                       : LIMIT_SMALL_TRANSACTION_BYTES;
}

const char *transaction_bytes_cause(const struct transaction *t)
{
    if (transaction_may_be_large(t) && transaction_bytes_max(t) < LIMIT_TRANSACTION_BYTES) {
        return ", by limits.client_bytes, which follows the node's memory";
    }
    return transaction_level_cause(t);
}

/* Is a delete of @parent retained that was flushed after the last known flush of its @child (may be NULL)?
 * With the watch, that counts only if the parent is back: else the child's write has overlapped with the
 * delete, and its reply says that it came first. */
static bool parent_was_deleted(
    const struct group_context *g, struct bytes parent, const struct state_entry *child)
{
    const struct state_entry *e = state_find(&group_of_key(g, parent)->state, parent);
    uint64_t child_us = child != NULL && state_entry_row(child) != NULL
                            ? state_row_past(state_entry_row(child))->flushed_us
                            : 0;
    const bool watches = g->siblings != NULL && g->siblings->heard_ms != 0;
    return e != NULL && (e->has_value || !watches) && state_entry_row(e) != NULL &&
           state_row_past(state_entry_row(e))->deleted_us > child_us &&
           map_starts_cascades(state_entry_row(e)->map);
}

bool transaction_row_follows_cascade(
    const struct transaction *t, const struct map *map, struct bytes key, const struct bytes *texts)
{
    struct buf parent = {0};
    bool follows = false;
    for (size_t i = 0; i < map->def->n_references && !follows; i++) {
        follows = map_parent_key(map, i, texts, &parent) &&
                  parent_was_deleted(t->context, buf_bytes(&parent), state_find(&t->context->state, key));
    }
    buf_deinit(&parent);
    return follows;
}

/* Does @w give a value to one of the fields in @bits, of a row whose copy may be older than the cascade of
 * its parent's delete? Then @w must insert the row if it is missing, as it would without the copy. */
static bool write_follows_cascade(
    const struct transaction *t, const struct transaction_write *w, uint64_t bits)
{
    const struct map *map = transaction_map(t, w->key);
    if (map == NULL || map->def->n_references == 0 || !map->def->cascades || !map->def->creates) {
        return false;
    }
    struct bytes texts[MAP_FIELDS_MAX];
    bool gives_value = false;
    map_split_value(map, w->key, value_bytes(w->value), texts);
    for (uint32_t i = map->n_keys; i < map->n_fields && !gives_value; i++) {
        gives_value = (map->fields[i].bit & bits) != 0 && texts[i].data != NULL;
    }
    return gives_value && transaction_row_follows_cascade(t, map, w->key, texts);
}

bool transaction_keep_before_delete(struct transaction *t, const struct map *map, struct bytes key)
{
    struct transaction_write *own = write_set_find(&t->writes, key);
    if (own == NULL || own->value == NULL || map->def->sql_deleted == NULL ||
        t->context->state.level < LEVEL_LAST_COPIES) {
        return false;
    }
    own->pinned = true;
    return true;
}

uint64_t transaction_join_marks(
    struct transaction *t, struct transaction_write *w, uint64_t changed_columns, uint64_t summed)
{
    uint64_t bits = changed_columns | summed;
    bool only_updates = bits != 0 && w->value != NULL && (bits & (CHANGED_MADE | CHANGED_BARE)) == 0;
    if (only_updates && t->context->state.level >= LEVEL_CASCADE_WAITS && write_follows_cascade(t, w, bits)) {
        changed_columns |= CHANGED_BARE;
    }
    t->request->progress.writes_made++;
    w->changed_columns = changed_columns_join(w->changed_columns, changed_columns);
    return changed_columns;
}

uint64_t lookup_marks(const struct transaction *t, const struct key_lookup *k)
{
    const struct state_row *row = k->entry != NULL ? state_entry_row(k->entry) : NULL;
    uint64_t marks = overlay_changed_columns(&t->context->overlay, k->pending);
    return row != NULL ? marks | row->changed | row->batched | row->kept : marks;
}

/* Is the newest write of the absent key of @k its expiry? Only for a mapping with soft deletes. */
static bool lookup_shows_soft_expiry(const struct transaction *t, const struct key_lookup *k)
{
    if (k->pending != NULL) {
        return k->pending->changed_columns == CHANGED_EXPIRED &&
               t->context->state.level >= LEVEL_SOFT_EXPIRIES;
    }
    return state_entry_row(k->entry) != NULL && state_row_has_expired_softly(state_entry_row(k->entry));
}

bool lookup_shows_hidden_row(const struct transaction *t, const struct map *map, const struct key_lookup *k)
{
    if (map->def->sql_deleted == NULL || k->state != KEY_ABSENT) {
        return false;
    }
    if (k->pending == NULL && k->entry->absent) {
        return k->entry->type == ABSENCE_HIDDEN;
    }
    return !lookup_shows_soft_expiry(t, k) && (lookup_marks(t, k) & CHANGED_DELETES) != CHANGED_EXPIRED;
}
