/* Turns a command's change of a mapped collection into writes of its members' rows, which go into the log.
 * The collection's new value stays in transaction.collections. A write of a member's own key goes the other
 * way: the collection follows the row. */
#include <stdlib.h>

#include "node/group/requests/rows/row_write.h"
#include "node/group/requests/transaction_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/maps/map_types.h"

enum {
    SMALL_CHANGED_MEMBERS_MAX = 4000, /* below LEVEL_LARGE_WRITES */
    ROW_WORK_BYTES = 1024,            /* see transaction_work */
};

/* One command's change of a collection. */
struct member_write {
    struct transaction *t;
    const struct map *map;
    struct bytes key;
    struct value *old, *new;
    struct bytes increment;
    uint32_t rows;        /* written so far */
    struct value *merged; /* `new` with the results of merges; a reference, or NULL */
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

/* Like transaction_find_logged_copy. A draft is then checked by that copy. */
static bool read_logged_row(struct transaction *t, struct bytes key, struct transaction_value *out)
{
    const bool known = transaction_find_logged_copy(t, key, out);
    if (t->reads != NULL && write_set_find(t->reads, key) == NULL) {
        struct value *value = out->value != NULL ? value_ref(out->value) : NULL;
        struct transaction_write *read =
            write_set_put(t->reads, write_set_copy_key(t->reads, key), value, out->type, 0);
        read->is_copy = true;
        read->row_state = transaction_row_state(t, key);
        read->blind = !known;
    }
    return known;
}

/* See row_write.replaced. */
static const struct value *find_replaced_row(const struct member_write *w, struct bytes key)
{
    const struct transaction_write *own = w->map->keeps_columns ? write_set_find(&w->t->writes, key) : NULL;
    struct transaction_value old;
    return own != NULL && own->value == NULL && read_logged_row(w->t, key, &old) && old.type == VALUE_HASH
               ? old.value
               : NULL;
}

/* The collection lacks the member of the row @key. Is a copy then that of a row that others have deleted? */
static bool copy_has_lost_its_row(struct transaction *t, const struct map *map, struct bytes key)
{
    return !map_value_is_nullable(map) && write_set_find(&t->writes, key) == NULL &&
           transaction_unflushed_marks(t, key) == 0;
}

/* Get the copy of the row @key, for the fields that its collection does not have. Returns whether these are
 * known. @existed: the collection has had the member. */
static bool find_member_fields(
    struct member_write *w, struct bytes key, bool existed, const struct value **copy)
{
    struct transaction *t = w->t;
    struct transaction_value now;
    *copy = NULL;
    if (!map_has_member_fields(w->map)) {
        return true;
    }
    bool known = write_set_find(&t->writes, key) != NULL ? transaction_find_copy(t, key, &now)
                                                         : read_logged_row(t, key, &now);
    *copy = now.type == VALUE_HASH ? now.value : NULL;
    /* If only the row's copy has the member, then others have changed the row between the two loads. */
    const bool disagrees = !existed && member_text_of_row(w->map, *copy, VALUE_HASH).data != NULL;
    if (known && !disagrees) {
        return *copy != NULL || !existed;
    }
    if (!existed && copy_has_lost_its_row(t, w->map, key)) {
        *copy = NULL;
    }
    /* A row that is no member has no fields to keep, unless only its value is NULL, or it is hidden. */
    return !known && !existed && *copy == NULL && w->map->kind->columns != MAP_COLUMNS_VALUE &&
           !(w->map->def->sql_deleted != NULL && w->map->keeps_columns);
}

/* If a merge or rounding has given the member @name another text in its @row, follow the row. */
static void note_merged_text(
    struct member_write *w, struct bytes name, struct bytes text, const struct value *row)
{
    struct field member = {.name = name, .value = member_text_of_row(w->map, row, VALUE_HASH)};
    if (row != NULL && (w->map->needs_old_texts || w->map->rounds) && !bytes_equal(member.value, text)) {
        w->merged = members_put(w->map, w->merged != NULL ? w->merged : value_ref(w->new), &member, 1);
    }
}

/* May a cascade have deleted the member @name, although the collection has it? */
static bool member_follows_cascade(const struct member_write *w, struct bytes name)
{
    if (!map_may_reinsert_members(w->map) || w->t->context->state.level < LEVEL_CASCADE_WAITS) {
        return false;
    }
    uint8_t room[LIMIT_KEY_BYTES];
    struct bytes key = map_join_member_key(w->map, w->key, name, room), texts[MAP_FIELDS_MAX] = {0};
    return key.data != NULL && map_split_key(w->map, key, texts) &&
           transaction_row_follows_cascade(w->t, w->map, key, texts);
}

/* Write the row of the member @name, which had the text @before. For texts, see member_rows.h. */
static bool write_member_row(
    struct member_write *w, struct bytes name, struct bytes before, struct bytes text)
{
    const struct map *map = w->map;
    const struct map_field *field = map_value_field(map);
    uint8_t room[LIMIT_KEY_BYTES];
    struct bytes key = map_join_member_key(map, w->key, name, room);
    if (key.data == NULL) {
        return refuse_member_name(w, name);
    }
    const struct transaction_change change = {.fields = field != NULL ? &field->name : NULL,
        .n_fields = field != NULL ? 1 : 0,
        .step = 1,
        .increment = w->increment};
    bool existed = before.data != NULL;
    if (text.data == NULL ? !map->def->deletes : !existed && !map->def->creates) {
        transaction_refuse(w->t, "the members are rows of %s, which is mapped with %s => false",
            map->def->sql_table, text.data == NULL ? "deletes" : "creates");
        return false;
    }
    const struct value *copy = NULL;
    bool blind = text.data != NULL && !find_member_fields(w, key, existed, &copy);
    struct value *old = existed && map->needs_old_texts ? member_make_row(map, key, copy, before) : NULL;
    struct sums sums;
    sums_init(&sums);
    struct row_write row = {.map = map,
        .key = key,
        .old = {.copy = old, .replaced = find_replaced_row(w, key)},
        .change = text.data != NULL ? &change : NULL,
        .type = VALUE_HASH,
        .value = text.data != NULL ? member_make_row(map, key, copy, text) : NULL,
        .wide_sums = w->t->context->state.level >= LEVEL_WIDE_SUMS,
        .arena = &w->t->writes.arena,
        .relies_on_type = &w->t->request->progress.relies_on_type,
        .sums = &sums};
    const bool has_null_row = copy != NULL && !blind && map->kind->columns == MAP_COLUMNS_VALUE;
    /* For a partial change it matters only whether there is an old row. */
    row.old.value = existed || has_null_row ? row.value : NULL;
    bool accepted = row_write_check(&row);
    value_unref(old);
    if (!accepted) {
        transaction_refuse(w->t, "%s", row.refusal);
        return false;
    }
    if (field == NULL && existed && text.data != NULL) {
        row.changed_columns |= CHANGED_BARE; /* member_follows_cascade; a set has no column to change */
    }
    note_merged_text(w, name, text, row.value);
    struct write_set *writes = &w->t->writes;
    if (write_set_find(writes, key) == NULL || write_set_find(writes, key)->pinned ||
        (row.value == NULL && transaction_keep_before_delete(w->t, map, key))) {
        key = write_set_copy_key(writes, key);
    }
    struct transaction_write *written =
        write_set_put(writes, key, row.value, row.value != NULL ? VALUE_HASH : VALUE_STRING, 0);
    written->put = true; /* also a delete is logged, whatever an entry of the row says */
    written->blind = blind;
    written->revives = row.value != NULL && map->def->sql_deleted != NULL &&
                       lookup_shows_hidden_row(w->t, map, transaction_lookup(w->t, key));
    transaction_join_changes(w->t, written, row.changed_columns, &sums);
    transaction_add_work(w->t, ROW_WORK_BYTES + text.len);
    w->rows++;
    return true;
}

/* Would the column of the score get a rounded number, when it goes from @before to @score? From 2^53 on, a
 * double stands for several whole numbers. */
static bool score_is_rounded(const struct member_write *w, double before, double score)
{
    const struct map_field *field = map_value_field(w->map);
    uint32_t type = field->def->type_oid;
    bool is_integer = type == MAP_TYPE_INT2 || type == MAP_TYPE_INT4 || type == MAP_TYPE_INT8;
    bool increments = w->increment.data != NULL;
    if (is_integer && !score_is_exact_integer(score)) {
        return true;
    }
    if (increments && field->merge->adds) {
        return false;
    }
    return (is_integer || (type == MAP_TYPE_NUMERIC && increments)) &&
           (fabs(score) >= 0x1p53 || (increments && fabs(before) >= 0x1p53));
}

static bool write_set_member(struct member_write *w, struct bytes name, double before, double score)
{
    bool writes_equal = w->increment.data != NULL || map_compares_value(w->map);
    if ((before == score && !writes_equal && !member_follows_cascade(w, name)) ||
        (isnan(before) && isnan(score))) {
        return true;
    }
    if (!isnan(score) && w->map->kind->columns == MAP_COLUMNS_SCORE && score_is_rounded(w, before, score)) {
        w->t->request->progress.relies_on_type = true;
        transaction_refuse(w->t, "a score for the column \"%s\" of %s must be a whole number below 2^53",
            map_value_field(w->map)->def->name, w->map->def->sql_table);
        return false;
    }
    char old_room[SCORE_TEXT_BYTES], room[SCORE_TEXT_BYTES];
    struct bytes old = isnan(before) ? bytes_of(NULL, 0) : bytes_from_text("");
    if (w->map->needs_old_texts) {
        old = member_text_of_score(w->map, before, old_room);
    }
    return write_member_row(w, name, old, member_text_of_score(w->map, score, room));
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
        if ((before[i].data != NULL) != (texts[i].data != NULL) || !bytes_equal(before[i], texts[i]) ||
            (w->increment.data != NULL && w->map->sum_bits != 0) ||
            (texts[i].data != NULL && (map_compares_value(w->map) || member_follows_cascade(w, names[i])))) {
            accepted = write_member_row(w, names[i], before[i], texts[i]);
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
        struct value_cursor cursor;
        for (value_seek(w->old, 0, &cursor); cursor.index < n;) {
            *names++ = value_next(&cursor).name;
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

bool transaction_check_members(struct transaction *t, uint64_t n)
{
    uint32_t most = transaction_may_be_large(t) ? LIMIT_TRANSACTION_KEYS : SMALL_CHANGED_MEMBERS_MAX;
    if (n > most) {
        transaction_refuse_size(t,
            "the command or transaction changes too many members of mapped collections (change them in "
            "steps, or with SQL)",
            n, most, transaction_level_cause(t));
    }
    return n <= most;
}

static bool write_members(struct member_write *w, const struct transaction_change *change)
{
    bool is_hash = w->map->kind->key_type == VALUE_HASH;
    size_t n = change != NULL ? change->n_fields : value_count(w->old);
    if (!transaction_check_members(w->t, n + w->t->writes.n)) {
        return false;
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
        transaction_refuse(w->t,
            "the key is a member's row in %s, and is written through its %s, or by WB.ADD; "
            "HSET needs a mapping with fields",
            def->sql_table, type);
    } else if (refusal != NULL) {
        transaction_refuse(
            w->t, "the key is a %s whose members are rows of %s: %s", type, def->sql_table, refusal);
    }
    return !w->t->refused;
}

/* Make @value, whose reference is taken over, the collection @key of @t, which was @old. */
static bool put_collection(struct transaction *t, const struct map *map, struct bytes key,
    const struct value *old, struct value *value)
{
    const struct collections *collections = &t->context->collections;
    value = collections_shape(collections, map, value);
    if (!collections_has_room(collections, value_flat_bytes(old), value)) {
        transaction_refuse_size(t, "the mapped collection takes too many bytes of memory",
            value_memory(value), collections->bytes_max, collections_limit_cause);
        value_unref(value);
        return false;
    }
    write_set_put(&t->collections, key, value, map->kind->key_type, 0);
    return true;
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
    bool accepted = check_collection_change(&w, to, change) && write_members(&w, change);
    if (change == NULL || w.rows < change->n_fields) {
        transaction_rely_on_copy(t, key);
    }
    if (w.merged != NULL) {
        value_unref(w.new);
        w.new = w.merged;
    }
    if (!accepted || w.rows == 0) {
        value_unref(w.new);
        return accepted;
    }
    return put_collection(t, map, key, w.old, w.new);
}

/* ---- The keys of members ---- */

/* The collection of the row @key, or NULL if it is empty. Sets its key, and the name of the row's member. If
 * the collection is not loaded, the request waits for it (request_order.c), and runs again. */
static struct value *find_collection_of_row(struct transaction *t, const struct map *map, struct bytes key,
    struct bytes *collection, struct bytes *name)
{
    CHECK(map_split_member_key(map, key, collection, name));
    struct key_lookup k;
    t->request->progress.writes_member = true;
    if (t->reads != NULL || write_set_find(&t->collections, *collection) != NULL) {
        transaction_get(t, *collection, &k.now);
    } else {
        key_lookup(t->context, *collection, VIEW_NEWEST, t->stamp_ms, &k);
        t->lacks_keys = t->lacks_keys || k.state == KEY_NOT_LOADED;
    }
    return k.now.value;
}

bool transaction_follow_member(
    struct transaction *t, const struct map *map, struct bytes key, const struct value *row)
{
    struct bytes collection;
    struct field member = {.value = member_text_of_row(map, row, VALUE_HASH)};
    struct value *old = find_collection_of_row(t, map, key, &collection, &member.name);
    if (member_is_current(map, old, member)) {
        return true;
    }
    return put_collection(
        t, map, collection, old, members_put(map, old != NULL ? value_ref(old) : NULL, &member, 1));
}

struct value *transaction_member_row(
    struct transaction *t, const struct map *map, struct bytes key, const struct value *copy)
{
    struct bytes collection, name, text = {0};
    struct value *value = find_collection_of_row(t, map, key, &collection, &name);
    char room[SCORE_TEXT_BYTES];
    if (map->kind->key_type != VALUE_HASH) {
        text = member_text_of_score(map, set_find(value, name), room);
    } else if (!value_hash_find(value, name, &text)) {
        return copy != NULL && !copy_has_lost_its_row(t, map, key)
                   ? member_make_row(map, key, copy, bytes_of(NULL, 0))
                   : NULL;
    }
    return text.data != NULL ? member_make_row(map, key, copy, text) : NULL;
}
