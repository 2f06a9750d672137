#include "node/group/requests/rows/row_write.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "node/group/requests/rows/column_text.h"
#include "proto/base/check.h"
#include "proto/maps/key_spelling.h"
#include "proto/base/decimal.h"
#include "proto/fields.h"

enum { SHOWN_NAME_BYTES = 64 };

__attribute__((format(printf, 2, 3))) static bool row_refuse(struct row_write *w, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(w->refusal, sizeof w->refusal, format, args);
    va_end(args);
    value_unref(w->value);
    w->value = NULL;
    return false;
}

static bool row_refuse_unknown(struct row_write *w, struct bytes name)
{
    const struct map *map = w->map;
    const char *text = (const char *)name.data;
    int shown = name.len < SHOWN_NAME_BYTES ? (int)name.len : SHOWN_NAME_BYTES;
    for (uint32_t i = 0; i < map->n_fields; i++) {
        if (map->fields[i].name.len == name.len &&
            strncasecmp(map->fields[i].def->name, text, name.len) == 0) {
            return row_refuse(w, "no column of %s is mapped to the field \"%.*s\"; did you mean \"%s\"?",
                map->def->sql_table, shown, text, map->fields[i].def->name);
        }
    }
    return row_refuse(w, "no column of %s is mapped to the field \"%.*s\"; `wbclient maps` lists the fields",
        map->def->sql_table, shown, text);
}

static bool row_check_rights(struct row_write *w)
{
    const Wbmap__Map *def = w->map->def;
    if (map_allows(w->map, MAP_USE_EVENT)) {
        return row_refuse(w, "the key is a stream of rows for %s, and takes only XADD", def->sql_table);
    }
    if (!def->writes) {
        return row_refuse(w, "the key is a row of %s, which is mapped with writes => false", def->sql_table);
    }
    if (w->sets_expiry && def->sql_expires == NULL) {
        return row_refuse(
            w, "the key is a row of %s, and cannot expire: wb.map needs expires => 'column'", def->sql_table);
    }
    if (w->value == NULL) {
        if (def->deletes) {
            return true;
        }
        return row_refuse(w,
            "the key is a row of %s, which is mapped with deletes => false; WB.FORGET drops the copy",
            def->sql_table);
    }
    if (w->type != w->map->kind->row_type) {
        return row_refuse(w, "the key is a row of %s, and must be a %s", def->sql_table,
            value_type_name(w->map->kind->row_type));
    }
    if (!known_row_exists(&w->old) && !def->creates) {
        return row_refuse(w, "%s has no such row, and is mapped with creates => false", def->sql_table);
    }
    return true;
}

static bool row_refuse_key_field(struct row_write *w, const struct map_field *field)
{
    return row_refuse(w, "the field \"%s\" is part of the key of %s, and cannot be changed", field->def->name,
        w->map->def->sql_table);
}

static bool row_refuse_read_field(struct row_write *w, const struct map_field *field)
{
    return row_refuse(w, "the field \"%s\" of %s is mapped in reads, and cannot be written", field->def->name,
        w->map->def->sql_table);
}

/* A field that is part of the key, such as `id` of user:7, may be written only with its present value. So a
 * hash can be written back as it was read. @required: the field may not be missing either. */
static bool row_check_key_field(struct row_write *w, const struct map_field *field, bool required)
{
    struct bytes parts[MAP_KEY_FIELDS_MAX], text;
    map_split_key(w->map, w->key, parts);
    bool found = w->value != NULL && fields_find(value_bytes(w->value), field->name, &text);
    bool unchanged = found ? bytes_equal(text, parts[field - w->map->fields]) : !required;
    return unchanged || row_refuse_key_field(w, field);
}

static bool row_mark_changed_columns(struct row_write *w)
{
    const struct transaction_change *change = w->change;
    w->changed_columns = change->string ? w->map->field_bits : 0;
    unsigned checked_keys = 0;
    for (size_t i = 0; i < change->n_fields && w->map->kind->row_type == VALUE_HASH; i++) {
        const struct map_field *field = map_find_field(w->map, change->fields[i * change->step]);
        if (field == NULL) {
            continue; /* row_complete_value refuses an unknown field, unless it was only deleted */
        }
        if (field->def->role == WBMAP__FIELD__ROLE__READ) {
            return row_refuse_read_field(w, field);
        }
        unsigned key_bit = field->bit == 0 ? 1U << (field - w->map->fields) : 0;
        if ((key_bit & ~checked_keys) != 0 && !row_check_key_field(w, field, true)) {
            return false;
        }
        checked_keys |= key_bit;
        w->changed_columns |= field->bit;
    }
    return true;
}

/* Join the sum of writing @text to the sum of @field. Each write is rounded by itself: else the result would
 * depend on which writes share a flush. */
static bool row_add_sum(struct row_write *w, const struct map_field *field, struct bytes text)
{
    const char *table = w->map->def->sql_table;
    struct sum sum;
    if (w->map->def->broken != NULL && !field->merge->adds) {
        return row_refuse(w, "the field \"%s\" cannot be compared while its mapping is broken: %s",
            field->def->name, w->map->def->broken);
    }
    bool parsed = sum_parse(field, text, w->wide_sums, &sum);
    if (!parsed || sum_is_rounded(field, text, &sum)) {
        *w->relies_on_type = true;
    }
    if (parsed) {
        sums_add(w->sums, field->bit, &sum);
        return true;
    }
    if (field->merge->adds) {
        return row_refuse(w, "an increment of \"%s\" in %s must be a number between -1e%d and 1e%d",
            field->def->name, table, SUM_INCREMENT_DIGITS, SUM_INCREMENT_DIGITS);
    }
    return row_refuse(w, "the field \"%s\" of %s is in %s, and takes %s", field->def->name, table,
        field->merge->name, sum.is_time ? "a time such as 2027-01-05T10:00:00Z" : "a finite number");
}

/* If the write increments a counter, the column is added to instead of changed. */
static bool row_mark_increment(struct row_write *w)
{
    if (w->change->increment.data == NULL) {
        return true;
    }
    if (w->old.hidden) {
        return row_refuse(w, "the row of %s is marked as deleted, and an increment does not bring it back",
            w->map->def->sql_table);
    }
    const struct map_field *field = w->map->fields, *end = field + w->map->n_fields;
    while (field < end && (field->bit & w->changed_columns) == 0) {
        field++;
    }
    if (field < end && merge_needs_old_text(field->merge)) {
        return row_refuse(w, "the field \"%s\" of %s is in %s, and cannot be incremented", field->def->name,
            w->map->def->sql_table, field->merge->name);
    }
    if (field == end || !field->merge->adds) {
        return true;
    }
    w->changed_columns &= ~field->bit;
    return row_add_sum(w, field, w->change->increment);
}

static bool row_mark_all_columns(struct row_write *w)
{
    w->changed_columns = w->map->field_bits;
    for (uint32_t i = 0; i < w->map->n_keys && w->type == VALUE_HASH; i++) {
        if (!row_check_key_field(w, &w->map->fields[i], false)) {
            return false;
        }
    }
    return true;
}

static bool row_check_size(struct row_write *w)
{
    return w->value->len <= LIMIT_VALUE_BYTES ||
           row_refuse(w, "a row of %s can have at most %d bytes", w->map->def->sql_table, LIMIT_VALUE_BYTES);
}

/* Check that the column of @field can hold @text. Anything passes if the mapping is broken: its types are not
 * known. */
static bool row_check_text(struct row_write *w, const struct map_field *field, struct bytes text)
{
    char needs[COLUMN_NEEDS_BYTES];
    if (w->map->def->broken != NULL || column_may_hold(field->def, text, needs)) {
        return true;
    }
    *w->relies_on_type = true;
    return row_refuse(w, "the %s \"%s\" of %s takes %s%s", field->bit == 0 ? "key's column" : "field",
        field->def->name, w->map->def->sql_table, needs,
        text.len == 0 && w->type == VALUE_HASH ? "; for NULL, delete the field" : "");
}

/* Check the @texts of the changed columns and, for a new row, those of the key. */
static bool row_check_texts(struct row_write *w, const struct bytes *texts)
{
    const struct map *map = w->map;
    char refusal[LIMIT_REFUSAL_BYTES + 1];
    bool makes_row = !known_row_exists(&w->old);
    if (makes_row && key_is_misleading(map->owner, map, w->key, refusal)) {
        return row_refuse(w, "%s", refusal);
    }
    for (uint32_t i = 0; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        bool checked = i < map->n_keys ? makes_row : (w->changed_columns & field->bit) != 0;
        if (checked && texts[i].data != NULL && !row_check_text(w, field, texts[i])) {
            return false;
        }
    }
    return true;
}

/* ---- Merges: see proto/maps/README.md ---- */

/* HDEL, or a whole value without the field, gives a NOT NULL column its DEFAULT. */
static bool row_reset_text(struct row_write *w, const struct map_field *field, struct bytes *text)
{
    if (field->initial.data == NULL && field->def->sql_default != NULL &&
        map_following_bits(w->map, field->bit) != 0) {
        return row_refuse(w,
            "the field \"%s\" of %s cannot be deleted, as its DEFAULT is no constant: use SQL",
            field->def->name, w->map->def->sql_table);
    }
    *text = field->initial;
    return true;
}

/* Turn the written *@text of @field into what the copy has after the write. @old is its text so far. */
static bool row_merge_text(struct row_write *w, const struct map_field *field, struct bytes old,
    struct bytes *text, char room[SUM_TEXT_BYTES])
{
    const struct map_merge *merge = field->merge;
    if (w->map->rounds && text->data != NULL && !merge_compares(merge)) {
        *text = map_round_text(field, *text, room);
        *w->relies_on_type = *w->relies_on_type || text->data == (const uint8_t *)room;
    }
    if (merge->only_inserted) {
        *text =
            text->data == NULL && w->old.copy == NULL ? field->initial : *text; /* a whole value lacks it */
        *text = w->old.copy != NULL && !map_insert_lacks_text(field, old) ? old : *text;
        return true;
    }
    if (text->data == NULL && (row_write_is_partial(w) || !merge_compares(merge)) && field->def->not_null &&
        !merge->follows) {
        return row_reset_text(w, field, text);
    }
    if (merge_compares(merge) && text->data != NULL) {
        w->changed_columns &= ~field->bit;
        if (!row_add_sum(w, field, *text)) {
            return false;
        }
        *text = sum_apply(field, old, sums_find(w->sums, field->bit), room);
    } else if (merge_compares(merge) && !row_write_is_partial(w)) {
        w->changed_columns &= ~field->bit; /* only HDEL and DEL reset such a column */
        *text = w->old.absence == ABSENT_ROW ? field->initial : old;
    }
    struct decimal number;
    if (merge->adds && merge->bound != BOUND_NONE && text->data != NULL && decimal_parse(*text, &number) &&
        number.negative && number.n > 0) {
        return row_refuse(w, "the field \"%s\" of %s is in nonnegative, and cannot be set below 0",
            field->def->name, w->map->def->sql_table);
    }
    return true;
}

/* The flush sets a deleted column without comparing. So HDEL takes a followed field and its followers only
 * together: a part of them would overwrite the others with the copy, or mix two readings. */
static bool row_check_deleted_followers(struct row_write *w, const struct bytes *texts)
{
    const struct map_field *followed = NULL;
    uint64_t deleted = 0;
    for (uint32_t i = w->map->n_keys; i < w->map->n_fields; i++) {
        const struct map_field *field = &w->map->fields[i];
        followed = field->followed != NULL ? field->followed : followed;
        deleted |= texts[i].data == NULL ? w->changed_columns & field->bit : 0;
    }
    if (followed == NULL) {
        return true;
    }
    uint64_t all = followed->bit | map_following_bits(w->map, followed->bit);
    return (deleted & all) == 0 || (deleted & all) == all ||
           row_refuse(w, "the field \"%s\" of %s and all fields in follows can only be deleted together",
               followed->def->name, w->map->def->sql_table);
}

/* Like row_merge_text for the following field @i, once the followed field is merged. @old may be NULL. */
static bool row_merge_following(struct row_write *w, uint32_t i, const struct bytes *old, struct bytes *texts)
{
    const struct map_field *field = &w->map->fields[i];
    if (texts[i].data == NULL && row_write_is_partial(w)) {
        texts[i] = field->def->not_null ? field->initial : texts[i];
        return true;
    }
    const struct sum *lead = sums_find(w->sums, field->followed->bit);
    if (lead == NULL && texts[i].data != NULL) {
        return row_refuse(w, "the field \"%s\" of %s follows \"%s\": write both in one command",
            field->def->name, w->map->def->sql_table, field->followed->def->name);
    }
    if (texts[i].len > MAP_FOLLOWING_BYTES_MAX) {
        return row_refuse(w, "the field \"%s\" of %s is in follows, and can have at most %d bytes",
            field->def->name, w->map->def->sql_table, MAP_FOLLOWING_BYTES_MAX);
    }
    w->changed_columns &= ~field->bit;
    if (lead != NULL) {
        struct sum sum = sum_following(field, texts[i], lead);
        if (sum.text.data != NULL) {
            sum.text.data = memcpy(arena_alloc(w->arena, sum.text.len + 1), sum.text.data, sum.text.len);
        }
        sums_add(w->sums, field->bit, &sum);
    }
    if (old != NULL && (lead == NULL || !sum_wins(field, lead, old[field->followed - w->map->fields]))) {
        texts[i] = old[i];
    }
    return true;
}

/* A transaction that deletes a key and writes it again keeps the row, and so its columns of `once` and
 * `reads`. */
static void row_keep_first_texts(const struct row_write *w, struct bytes *texts)
{
    struct bytes first[MAP_FIELDS_MAX];
    map_split_value(w->map, w->key, value_bytes(w->old.replaced), first);
    for (uint32_t i = w->map->n_keys; i < w->map->n_fields; i++) {
        const struct map_field *field = &w->map->fields[i];
        if (field->bit == 0 || (field->merge->only_inserted && !map_insert_lacks_text(field, first[i]))) {
            texts[i] = first[i];
        }
    }
}

/* Merge the changed ones of @texts with w->old.copy. @rooms get new texts. */
static bool row_merge_texts(struct row_write *w, struct bytes *texts, char (*rooms)[SUM_TEXT_BYTES])
{
    const struct map *map = w->map;
    struct bytes old[MAP_FIELDS_MAX];
    if (map->needs_old_texts && row_write_is_partial(w) && !row_check_deleted_followers(w, texts)) {
        return false;
    }
    bool has_old = map->needs_old_texts && w->old.copy != NULL;
    if (has_old) {
        map_split_value(map, w->key, value_bytes(w->old.copy), old);
    }
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if ((w->changed_columns & field->bit) != 0 &&
            !row_merge_text(w, field, has_old ? old[i] : bytes_of(NULL, 0), &texts[i], *rooms++)) {
            return false;
        }
    }
    for (uint32_t i = map->n_keys; map->needs_old_texts && i < map->n_fields; i++) {
        if (map->fields[i].followed != NULL && (w->changed_columns & map->fields[i].bit) != 0 &&
            !row_merge_following(w, i, has_old ? old : NULL, texts)) {
            return false;
        }
    }
    if (map->keeps_columns && w->old.replaced != NULL) {
        row_keep_first_texts(w, texts);
    }
    return true;
}

/* Make w->value of @texts, which may point into it. */
static bool row_make_value(struct row_write *w, const struct bytes *texts)
{
    enum { USUAL_ROW_BYTES = 256 };
    struct buf value = {0};
    buf_reserve(&value, USUAL_ROW_BYTES);
    map_join_value(w->map, texts, &value);
    if (w->value == NULL || !bytes_equal(buf_bytes(&value), value_bytes(w->value))) {
        value_unref(w->value);
        w->value = value_create(buf_bytes(&value));
    }
    buf_deinit(&value);
    return w->map->kind->appended || row_check_size(w);
}

/* Give the value the form that a load would: for a hash the mapping's order, the key's fields and constant
 * defaults; and the results of merges. */
static bool row_complete_value(struct row_write *w)
{
    const struct map *map = w->map;
    bool is_partial = row_write_is_partial(w);
    struct bytes texts[MAP_FIELDS_MAX];
    struct bytes unknown = map_split_value(map, w->key, value_bytes(w->value), texts);
    if (unknown.data != NULL) {
        return row_refuse_unknown(w, unknown);
    }
    if (w->type != VALUE_HASH && map->sum_bits == 0 && !map->rounds) {
        return row_check_texts(w, texts);
    }
    /* SQL may delete even a cached row, so a whole value may be an insert: see row_past.replaced_in. */
    const bool updates = is_partial || w->old.own == OWN_INSERT || (w->changed_columns & CHANGED_MADE) == 0;
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        if (is_partial && w->old.value == NULL && texts[i].data == NULL) {
            texts[i] = field->initial;
        } else if (w->old.own == OWN_DELETE && field->bit != 0 && texts[i].data == NULL) {
            texts[i] = field->initial; /* as after DEL and HSET; the mark of the delete sends all columns */
            w->changed_columns &= ~field->bit;
        } else if (texts[i].data == NULL && (w->changed_columns & field->bit) != 0) {
            w->clears = w->clears || (updates && !field->def->not_null && !field->merge->only_inserted);
            w->omitted |= updates ? 0 : field->bit & map->nullable_defaults;
        } else if (!is_partial && field->bit == 0 &&
                   (w->old.value == NULL ||
                       !fields_find(value_bytes(w->old.value), field->name, &texts[i]))) {
            /* Ignore a read-only field that the client sent, so that a hash can be written back as read. */
            texts[i] = !known_row_exists(&w->old) ? field->initial : bytes_of(NULL, 0);
        }
    }
    char rooms[MAP_WRITTEN_FIELDS_MAX][SUM_TEXT_BYTES];
    return row_check_texts(w, texts) && row_merge_texts(w, texts, rooms) && row_make_value(w, texts);
}

/* Does the write only increment a counter that the copy has? Then there is nothing to complete. */
static bool row_keeps_form(const struct row_write *w)
{
    return w->old.fits && w->type == VALUE_HASH && w->sums->counters != 0 &&
           (w->changed_columns & w->map->field_bits) == 0 &&
           value_count(w->value) == value_count(w->old.value);
}

/* Before the flush, another program may insert the absent row and mark it as deleted. An increment must not
 * bring that row back, whatever else is sent with it. */
static bool row_must_spare_hidden_row(const struct row_write *w)
{
    return w->sums->counters != 0 && w->map->def->sql_deleted != NULL &&
           (!w->map->def->key_has_sequence || w->bare_may_be_new) && !map_allows(w->map, MAP_USE_MEMBERS);
}

/* What the state and the flush assume of a write that leaves a value. */
static void row_assert_marks(const struct row_write *w)
{
    const uint64_t marks = w->changed_columns;
    INVARIANT((marks & ~(w->map->field_bits | CHANGED_FLAGS)) == 0);
    INVARIANT((w->sums->counters & ~w->map->sum_bits) == 0);
    INVARIANT((marks & w->sums->counters) == 0 && "the flush ignores the sum of a column that is set");
    INVARIANT(w->map->def->creates || (marks & (CHANGED_MADE | CHANGED_BARE)) == 0);
    INVARIANT((marks & CHANGED_NEW) == 0 ||
              (w->old.absence == ABSENT_ROW && (marks & (CHANGED_MADE | CHANGED_BARE)) != 0));
}

bool row_write_check(struct row_write *w)
{
    bool is_partial = row_write_is_partial(w);
    if (!row_check_rights(w)) {
        return false;
    }
    bool accepted =
        is_partial ? row_mark_changed_columns(w) && row_mark_increment(w) : row_mark_all_columns(w);
    if (!accepted) {
        return false;
    }
    if (w->change == NULL || w->change->expiry) {
        w->changed_columns |= CHANGED_EXPIRY;
    }
    if (w->value == NULL) {
        w->changed_columns = map_marks(w->map, MAP_WRITE_DELETE);
        return true;
    }
    enum map_write write = MAP_WRITE_PUT;
    if (w->old.absence == ABSENT_ROW) {
        write = row_must_spare_hidden_row(w) ? MAP_WRITE_ADD : MAP_WRITE_CREATE;
        w->changed_columns |= map_marks(w->map, MAP_WRITE_CREATE) & CHANGED_NEW;
    } else if (w->old.value != NULL && is_partial) {
        write = MAP_WRITE_CHANGE;
    }
    w->changed_columns |= map_marks(w->map, write);
    accepted = row_keeps_form(w) ? row_check_size(w) : row_complete_value(w);
    w->omitted &= w->changed_columns; /* a whole value does not reset a compared column */
    if (accepted) {
        row_assert_marks(w);
    }
    return accepted;
}

/* ---- Writes that are made from a list of fields ---- */

/* Put the @n fields of @pairs into @texts, which has the key's columns. Increments go into w->sums. */
static bool row_take_pairs(struct row_write *w, const struct bytes *pairs, size_t n, struct bytes *texts)
{
    const struct map *map = w->map;
    for (size_t i = 0; i < n; i++) {
        const struct map_field *field = map_find_field(map, pairs[2 * i]);
        struct bytes text = pairs[2 * i + 1].len > 0 ? pairs[2 * i + 1] : bytes_from_text("");
        if (field == NULL) {
            return row_refuse_unknown(w, pairs[2 * i]);
        }
        if (field->def->role == WBMAP__FIELD__ROLE__READ) {
            return row_refuse_read_field(w, field);
        }
        if (field->def->role == WBMAP__FIELD__ROLE__KEY) {
            if (!bytes_equal(text, texts[field - map->fields])) {
                return row_refuse_key_field(w, field);
            }
        } else if (field->merge->adds) {
            if (!row_add_sum(w, field, text)) {
                return false;
            }
        } else if ((w->changed_columns & field->bit) != 0) {
            return row_refuse(w, "the field \"%s\" is given twice", field->def->name);
        } else {
            texts[field - map->fields] = text;
            w->changed_columns |= field->bit;
        }
    }
    return true;
}

bool row_write_add(struct row_write *w, const struct bytes *pairs, size_t n)
{
    const struct map *map = w->map;
    struct bytes texts[MAP_FIELDS_MAX];
    struct bytes old = w->old.value != NULL ? value_bytes(w->old.value) : bytes_of(NULL, 0);
    if (!map->def->writes || w->type != map->kind->row_type ||
        map_split_value(map, w->key, old, texts).data != NULL) {
        return row_refuse(w, "the key is a row of %s, which %s", map->def->sql_table,
            map->def->writes ? "its earlier value does not fit: see `wbclient quarantine list`"
                             : "is mapped with writes => false");
    }
    for (uint32_t i = map->n_keys; w->old.value == NULL && i < map->n_fields; i++) {
        texts[i] = w->old.absence == ABSENT_VALUE ? bytes_of(NULL, 0) : map->fields[i].initial;
    }
    char rooms[MAP_WRITTEN_FIELDS_MAX][SUM_TEXT_BYTES], sum_rooms[MAP_WRITTEN_FIELDS_MAX][SUM_TEXT_BYTES];
    w->old.copy = w->old.value;
    if (!row_take_pairs(w, pairs, n, texts) || !row_check_texts(w, texts) ||
        !row_merge_texts(w, texts, rooms)) {
        return false;
    }
    for (uint32_t i = map->n_keys, used = 0; i < map->n_fields; i++) {
        const struct sum *sum = sums_find(w->sums, map->fields[i].bit);
        if (sum != NULL && map->fields[i].merge->adds) {
            texts[i] = sum_apply(&map->fields[i], texts[i], sum, sum_rooms[used++]);
        }
    }
    if (w->type == VALUE_STRING && (w->changed_columns | w->sums->counters) == 0) {
        return row_refuse(w, "the key is a string in %s: name its field \"%s\"", map->def->sql_table,
            map_value_field(map)->def->name);
    }
    w->changed_columns |= map_marks(map, MAP_WRITE_ADD);
    row_assert_marks(w);
    return row_make_value(w, texts);
}

bool row_write_event(struct row_write *w, const struct bytes *pairs, size_t n)
{
    const struct map *map = w->map;
    struct bytes texts[MAP_FIELDS_MAX];
    size_t bytes = 0;
    map_split_value(map, w->key, bytes_of(NULL, 0), texts);
    if (!row_take_pairs(w, pairs, n, texts)) {
        return false;
    }
    for (uint32_t i = map->n_keys; i < map->n_fields; i++) {
        bytes += texts[i].len;
    }
    if (bytes <= LIMIT_VALUE_BYTES) {
        row_make_value(w, texts);
    }
    if (w->value == NULL || w->value->len > LIMIT_EVENT_BYTES) {
        return row_refuse(w,
            "an event can have at most %d bytes of values, and %d with its names and its key",
            LIMIT_VALUE_BYTES, LIMIT_EVENT_BYTES);
    }
    w->changed_columns |= map_marks(map, MAP_WRITE_PUT);
    return row_check_texts(w, texts);
}
