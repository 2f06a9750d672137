#include "node/state/rows/state_doubt.h"

#include <stdio.h>

#include "node/state/state_dropped.h"
#include "node/state/state_internal.h"
#include "proto/base/check.h"
#include "proto/base/integer.h"

bool state_guards_ids(const struct state *s, const struct maps *next)
{
    return s->level >= LEVEL_ID_DOUBTS &&
           (s->id_marks.incarnation != 0 || maps_have_sequence(s->maps) || maps_have_sequence(next));
}

/* A reference may be spelled as only PostgreSQL reads it, such as "007". */
static bool id_is_in_doubt(const struct state *s, const struct map_field *field, struct bytes text)
{
    int64_t id;
    return !integer_parse(text, &id) || id_marks_doubt(&s->id_marks, field->def->sequence, id);
}

/* A text that has lost against the copy may win against a row that has gone back in time. */
static bool following_id_is_in_doubt(
    const struct state *s, const struct state_row *row, const struct map_field *field)
{
    struct sums sums;
    state_row_sums(row, &sums);
    const struct sum *sum = sums_find(&sums, field->bit);
    return sum != NULL && sum->text.data != NULL && id_is_in_doubt(s, field, sum->text);
}

/* The field of the dirty entry @e that has an id in doubt, or NULL. */
static const struct map_field *find_doubtful_field(
    const struct state *s, const struct state_entry *e, enum id_doubt doubt)
{
    const struct state_row *row = state_entry_row(e);
    if (row == NULL || maps_find_collection(s->maps, state_entry_key(e)) != NULL) {
        return NULL;
    }
    const struct map *map = row->map;
    bool has_fields = e->has_value ? e->type == map->kind->row_type : row->last_copy != NULL;
    bool key_has_survived =
        doubt == ID_DOUBT_NEW_ROWS && state_entry_flushed(e) != NULL &&
        row_lives_at(&state_row_past(row)->lives, &s->timeline, s->flush.last_batch) == LIFE_CURRENT;
    struct bytes texts[MAP_FIELDS_MAX];
    map_split_value(map, state_entry_key(e),
        has_fields ? value_bytes(state_entry_sent_value(e)) : bytes_of(NULL, 0), texts);
    for (uint32_t i = key_has_survived ? map->n_keys : 0; i < map->n_fields; i++) {
        const struct map_field *field = &map->fields[i];
        bool is_sent = i < map->n_keys || (row->changed & (field->bit | CHANGED_MADE)) != 0 ||
                       (field->bit & map->sum_bits) != 0;
        if (field->def->sequence != 0 && is_sent && texts[i].data != NULL &&
            id_is_in_doubt(s, field, texts[i])) {
            return field;
        }
        if (field->def->sequence != 0 && field->followed != NULL && following_id_is_in_doubt(s, row, field)) {
            return field;
        }
    }
    return NULL;
}

struct doubting {
    enum id_doubt doubt;
    void (*given_up)(void *data, struct bytes key);
    void *data;
};

static void give_up_if_doubtful(struct state *s, struct state_entry *e, const struct doubting *d)
{
    const struct map_field *field = find_doubtful_field(s, e, d->doubt);
    if (field != NULL) {
        char detail[STATE_FAULT_MESSAGE_MAX];
        snprintf(detail, sizeof detail,
            "sent before the failover: this is for the row that its %s meant then%s", field->def->name,
            s->level >= LEVEL_FRESH_IDS ? ", unless the old server still ran after the promotion" : "");
        if (!e->has_value && field >= state_entry_row(e)->map->fields + state_entry_row(e)->map->n_keys) {
            state_before_change(s, e);
            state_last_copy_give_up(s, state_entry_row(e), DROP_IN_DOUBT, detail); /* the delete stays */
            return;
        }
        state_give_up(s, e, DROP_ALL_COLUMNS, DROP_IN_DOUBT, detail);
        if (state_row_extra(state_entry_row(e))->overwritten_at == s->applied_index) {
            state_count_lost(s, 1, LOSS_DROPPED); /* the new value may be another owner's */
        }
        d->given_up(d->data, state_entry_key(e));
        state_forget_dirty(s, e);
    }
}

static bool doubts_only_fresh_rows(struct state *s, enum id_doubt doubt, uint64_t fresh_after)
{
    list_for_each (link, tmp, &s->flush.queue) {
        const struct state_entry *e = state_queue_entry(link);
        if (e->pin->queued.first_dirty <= fresh_after && find_doubtful_field(s, e, doubt) != NULL) {
            return false;
        }
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        if (find_doubtful_field(s, list_entry(link, struct state_quarantine, link)->entry, doubt) != NULL) {
            return false;
        }
    }
    return true;
}

void state_apply_doubt(struct state *s, enum id_doubt doubt, uint64_t fresh_after,
    void (*given_up)(void *data, struct bytes key), void *data)
{
    CHECK(s->flush.batch_count == 0 && "ids are doubted when the fence has settled all batches");
    const struct doubting d = {.doubt = doubt, .given_up = given_up, .data = data};
    state_aside_resume_all(s);
    if (fresh_after != 0 && doubts_only_fresh_rows(s, doubt, fresh_after)) {
        return;
    }
    list_for_each (link, tmp, &s->flush.queue) {
        give_up_if_doubtful(s, state_queue_entry(link), &d);
    }
    list_for_each (link, tmp, &s->quarantine.rows) {
        give_up_if_doubtful(s, list_entry(link, struct state_quarantine, link)->entry, &d);
    }
}
