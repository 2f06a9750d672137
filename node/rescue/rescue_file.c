/* Writes dirty keys as JSON lines. Bytes that are not text are written in hexadecimal, in a member
 * NAME_hex. */
#include "node/rescue/rescue_file.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "node/state/state_aside.h"
#include "node/state/state_rows.h"
#include "proto/base/alloc.h"
#include "proto/fields.h"

/* Make a JSON string of @b, in hexadecimal if @hex. NULL: @hex is false, and @b is not text. */
static json_t *file_string(struct bytes b, bool hex)
{
    if (b.len == 0) {
        return json_string("");
    }
    if (!hex) {
        return memchr(b.data, 0, b.len) == NULL ? json_stringn((const char *)b.data, b.len) : NULL;
    }
    char *digits = xmalloc(2 * b.len + 1);
    bytes_to_hex(b, digits);
    json_t *string = json_stringn(digits, 2 * b.len);
    free(digits);
    return string;
}

/* Make a JSON object of the fields of @hash. NULL: @hex is false, and a name or value is not text. */
static json_t *file_hash(struct bytes hash, bool hex)
{
    json_t *object = json_object();
    struct field field;
    for (size_t at = 0; object != NULL && fields_next(hash, &at, &field);) {
        json_t *name = file_string(field.name, hex);
        if (name == NULL ||
            json_object_set_new(object, json_string_value(name), file_string(field.value, hex)) != 0) {
            json_decref(object);
            object = NULL;
        }
        json_decref(name);
    }
    return object;
}

/* Add @b to @record as the member @name, or as NAME_hex if @b is not text. */
static void file_set_member(
    json_t *record, const char *name, json_t *(*make)(struct bytes b, bool hex), struct bytes b)
{
    if (json_object_set_new(record, name, make(b, false)) != 0) {
        char hex_name[16];
        snprintf(hex_name, sizeof hex_name, "%s_hex", name);
        json_object_set_new(record, hex_name, make(b, true));
    }
}

static void file_add_key(FILE *out, const struct state_entry *e, const char *reason)
{
    json_t *record = json_object();
    file_set_member(record, "key", file_string, state_entry_key(e));
    if (!e->has_value) {
        json_object_set_new(record, "error", json_string("the key was deleted, or has expired"));
    } else if (e->type == VALUE_HASH) {
        file_set_member(record, "fields", file_hash, value_bytes(state_entry_value(e)));
    } else {
        file_set_member(record, "value", file_string, value_bytes(state_entry_value(e)));
    }
    if (e->has_value && state_entry_expires_at_ms(e) != 0) {
        json_object_set_new(record, "expires_at_ms", json_integer((json_int_t)state_entry_expires_at_ms(e)));
    }
    if (reason == NULL) {
        const struct state_quarantine *q = state_entry_quarantine(e);
        reason = q != NULL ? q->message : "the rescue was not complete";
    }
    file_set_member(record, "reason", file_string, bytes_from_text(reason));
    (void)json_dumpf(record, out, JSON_COMPACT);
    putc('\n', out);
    json_decref(record);
}

struct dirty_keys {
    FILE *out;
    const char *reason;
    uint64_t n;
};

static void file_visit_key(struct dirty_keys *keys, const struct state_entry *e)
{
    const struct state_row *row = state_entry_row(e);
    if (!e->has_value && row != NULL && ((row->changed | row->batched) & CHANGED_DELETED) == 0) {
        return; /* skip a tombstone that is no client's delete: the next cluster checks the row's expiry */
    }
    keys->n++;
    if (keys->out != NULL) {
        file_add_key(keys->out, e, keys->reason);
    }
}

uint64_t rescue_file_add_dirty_keys(FILE *out, const struct state *state, const char *reason)
{
    struct dirty_keys keys = {.out = out, .reason = reason};
    /* A key in a batch can also be in one of the other lists, and is then visited there. */
    list_for_each (it, next, &state->batches) {
        list_for_each (place, next_place, &list_entry(it, struct state_batch, link)->places) {
            const struct state_entry *e = state_batch_entry(place);
            if (!state_entry_queued(e) && state_entry_quarantine(e) == NULL && !state_entry_waiting(e)) {
                file_visit_key(&keys, e);
            }
        }
    }
    list_for_each (it, next, &state->queue) {
        file_visit_key(&keys, state_queue_entry(it));
    }
    list_for_each (it, next, &state->waiting) {
        file_visit_key(&keys, list_entry(it, struct state_aside, waiting)->pin->entry);
    }
    list_for_each (it, next, &state->quarantine) {
        const struct state_entry *e = list_entry(it, struct state_quarantine, link)->entry;
        if (!state_entry_queued(e)) { /* a key that was written during its retry was visited in the queue */
            file_visit_key(&keys, e);
        }
    }
    return keys.n;
}
