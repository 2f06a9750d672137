/* Turns a command's change of a mapped collection into writes of its members' rows, which go into the log.
 * The collection's new value stays in transaction.copies. */
#include <stdlib.h>

#include "node/group/requests/row_write.h"
#include "node/group/requests/transaction_internal.h"
#include "proto/base/alloc.h"
#include "proto/maps/map_types.h"

enum { CHANGED_MEMBERS_MAX = 4000, ROW_WORK_BYTES = 2048 /* see transaction_work */ };

/* One command's change of a collection. */
struct member_write {
    struct transaction *t;
    const struct map *map;
    struct bytes key;
    struct value *old, *new;
    struct bytes increment;
    uint32_t rows; /* written so far */
};

static bool refuse_member_name(struct member_write *w, struct bytes name)
{
    const Wbmap__Field *column = w->map->fields[w->map->n_keys - 1].def;
    size_t len_max = LIMIT_KEY_BYTES - w->key.len - strlen(w->map->def->braced ? "{}:" : ":");
    if (name.len > len_max) {
        transaction_refuse(w->t, "a member of this mapped collection can have at most %zu bytes", len_max);
    } else {
        transaction_refuse(w->t,
            "a member must be a value of the column \"%s\" of %s (%s), spelled as PostgreSQL prints it",
            column->name, w->map->def->sql_table,
            column->sql_type != NULL ? column->sql_type : "a key's type");
    }
    return false;
}

/* Write the row of the member @name. @text: see member_rows.h. */
static bool write_member_row(struct member_write *w, struct bytes name, struct bytes text, bool existed)
{
    const struct map *map = w->map;
    uint8_t room[LIMIT_KEY_BYTES];
    struct bytes key = map_join_member_key(map, w->key, name, room);
    if (key.data == NULL) {
        return refuse_member_name(w, name);
    }
    const struct transaction_change change = {.fields = &map->fields[map->n_fields - 1].name,
        .n_fields = map->n_fields - map->n_keys,
        .step = 1,
        .increment = w->increment};
    if (text.data == NULL ? !map->def->deletes : !existed && !map->def->creates) {
        transaction_refuse(w->t, "the members are rows of %s, which is mapped with %s => false",
            map->def->sql_table, text.data == NULL ? "deletes" : "creates");
        return false;
    }
    struct sums sums;
    sums.counters = 0;
    struct row_write row = {.map = map,
        .key = key,
        .change = text.data != NULL ? &change : NULL,
        .type = VALUE_HASH,
        .value = text.data != NULL ? member_make_row(map, key, text) : NULL,
        .sums = &sums};
    row.old = existed ? row.value : NULL; /* for a partial change it matters only whether there is one */
    if (!row_write_check(&row)) {
        transaction_refuse(w->t, "%s", row.refusal);
        return false;
    }
    struct write_set *writes = &w->t->writes;
    if (write_set_find(writes, key) == NULL) {
        key = write_set_copy_key(writes, key);
    }
    struct transaction_write *written =
        write_set_put(writes, key, row.value, row.value != NULL ? VALUE_HASH : VALUE_STRING, 0);
    written->put = true; /* also a delete is logged, whatever an entry of the row says */
    transaction_join_changes(w->t, written, row.changed_columns, &sums);
    w->t->work += ROW_WORK_BYTES + text.len;
    w->rows++;
    return true;
}

static bool write_set_member(struct member_write *w, struct bytes name, double before, double score)
{
    if ((before == score && w->increment.data == NULL) || (isnan(before) && isnan(score))) {
        return true;
    }
    char room[SCORE_TEXT_BYTES];
    struct bytes text = isnan(score) ? bytes_of(NULL, 0) : bytes_from_text("");
    if (!isnan(score) && w->map->kind->columns == MAP_COLUMNS_SCORE) {
        const Wbmap__Field *column = w->map->fields[w->map->n_keys].def;
        bool is_integer = column->type_oid == MAP_TYPE_INT2 || column->type_oid == MAP_TYPE_INT4 ||
                          column->type_oid == MAP_TYPE_INT8;
        if (is_integer && !score_is_exact_integer(score)) {
            transaction_refuse(w->t, "a score for the column \"%s\" of %s must be a whole number up to 2^53",
                column->name, w->map->def->sql_table);
            return false;
        }
        text = score_print(is_integer ? score + 0.0 : score, room); /* adding 0 turns -0 into 0 */
    }
    return write_member_row(w, name, text, !isnan(before));
}

static bool write_set_members(struct member_write *w, const struct bytes *names, uint32_t n)
{
    double *before = xmalloc(2 * (size_t)n * sizeof *before), *scores = before + n;
    set_find_all(w->old, names, n, before);
    set_find_all(w->new, names, n, scores);
    bool accepted = true;
    for (uint32_t i = 0; accepted && i < n; i++) {
        accepted = write_set_member(w, names[i], before[i], scores[i]);
    }
    free(before);
    return accepted;
}

static bool write_hash_members(struct member_write *w, const struct bytes *names, uint32_t n)
{
    struct bytes *before = xmalloc(2 * (size_t)n * sizeof *before), *texts = before + n;
    value_hash_find_all(w->old, names, n, before);
    value_hash_find_all(w->new, names, n, texts);
    bool accepted = true;
    for (uint32_t i = 0; accepted && i < n; i++) {
        bool existed = before[i].data != NULL;
        if (existed != (texts[i].data != NULL) || !bytes_equal(before[i], texts[i])) {
            accepted = write_member_row(w, names[i], texts[i], existed);
        }
    }
    free(before);
    return accepted;
}

/* Get the @n names that @change has, or without @change the names of all members. */
static void gather_names(
    const struct member_write *w, const struct transaction_change *change, struct bytes *names, uint32_t n)
{
    if (change != NULL) {
        for (uint32_t i = 0; i < n; i++) {
            names[i] = change->fields[i * change->step];
        }
    } else if (w->map->kind->key_type == VALUE_HASH) {
        struct field field;
        for (size_t at = 0; fields_next(value_bytes(w->old), &at, &field);) {
            *names++ = field.name;
        }
    } else {
        struct set_member *members = xmalloc(n * sizeof *members);
        set_range(w->old, 0, n, members);
        for (uint32_t i = 0; i < n; i++) {
            names[i] = members[i].name;
        }
        free(members);
    }
}

static bool refuse_as_too_big(struct transaction *t, const char *message)
{
    t->too_big = message;
    return false;
}

static bool write_members(struct member_write *w, const struct transaction_change *change)
{
    bool is_hash = w->map->kind->key_type == VALUE_HASH;
    size_t n = 0;
    if (change != NULL) {
        n = change->n_fields;
    } else if (w->old != NULL) {
        n = is_hash ? fields_count(value_bytes(w->old)) : set_count(w->old);
    }
    if (n + w->t->writes.n > CHANGED_MEMBERS_MAX) {
        return refuse_as_too_big(w->t,
            "a command or a transaction can change at most 4,000 members of mapped "
            "collections: change them in steps, or with SQL");
    }
    if (n == 0) {
        return true;
    }
    struct bytes *names = xmalloc(n * sizeof *names);
    gather_names(w, change, names, (uint32_t)n);
    bool accepted =
        is_hash ? write_hash_members(w, names, (uint32_t)n) : write_set_members(w, names, (uint32_t)n);
    free(names);
    return accepted;
}

/* Why the mapping forbids to turn the collection into @to, whatever the members are; or NULL. */
static const char *collection_refusal(
    const struct member_write *w, const struct transaction_value *to, const struct transaction_change *change)
{
    const Wbmap__Map *def = w->map->def;
    if (!def->writes) {
        return "it is mapped with writes => false";
    }
    if (w->t->request->op != GROUP_TRANSACTION) {
        return "write it with Redis commands";
    }
    if (to->expires_at_ms != 0) {
        return "it cannot expire";
    }
    if (to->value != NULL && to->type != w->map->kind->key_type) {
        return "it cannot get another type";
    }
    return to->value != NULL && change == NULL ? "it cannot be replaced, only changed member by member"
                                               : NULL;
}

static bool check_collection_change(
    struct member_write *w, const struct transaction_value *to, const struct transaction_change *change)
{
    const Wbmap__Map *def = w->map->def;
    const char *type = w->map->kind->name;
    const char *refusal = collection_refusal(w, to, change);
    struct bytes collection, member;
    if (map_split_member_key(w->map, w->key, &collection, &member)) {
        transaction_refuse(w->t, "the key is a member's row in %s, and is written only through its %s",
            def->sql_table, type);
    } else if (refusal != NULL) {
        transaction_refuse(
            w->t, "the key is a %s whose members are rows of %s: %s", type, def->sql_table, refusal);
    }
    return !w->t->refused;
}

bool transaction_update_collection(struct transaction *t, const struct map *map, struct bytes key,
    struct value *old, const struct transaction_value *to, const struct transaction_change *change)
{
    struct member_write w = {.t = t, .map = map, .key = key, .old = old, .new = to->value};
    if (!transaction_change_is_partial(change)) {
        change = NULL;
    } else {
        w.increment = change->increment;
    }
    if (!check_collection_change(&w, to, change) || !write_members(&w, change)) {
        value_unref(w.new);
        return false;
    }
    if (w.rows == 0) {
        value_unref(w.new);
        return true;
    }
    const struct collections *collections = &t->context->collections;
    w.new = collections_shape(collections, map, w.new);
    if (!collections_has_room(collections, map, w.old, w.new)) {
        value_unref(w.new);
        return refuse_as_too_big(t, collections_limit_text(map));
    }
    write_set_put(&t->collections, key, w.new, map->kind->key_type, 0);
    return true;
}
