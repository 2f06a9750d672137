#include "cluster-tests/sim/fakes/fake_dropped.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "proto/base/check.h"

static void parse_columns(json_t *object, int64_t cells[FAKE_COLUMNS])
{
    if (json_is_string(object)) { /* of a key that was first written before its mapping */
        cells[FAKE_VALUE_COLUMN] = strtoll(json_string_value(object), NULL, 10);
    }
    for (void *it = json_object_iter(object); it != NULL; it = json_object_iter_next(object, it)) {
        unsigned column = (unsigned)(json_object_iter_key(it)[0] - 'a');
        if (column < FAKE_COLUMNS && json_is_string(json_object_iter_value(it))) {
            cells[column] = strtoll(json_string_value(json_object_iter_value(it)), NULL, 10);
        }
    }
}

struct fake_record fake_record_parse(struct bytes json)
{
    struct fake_record record = {0};
    json_t *object = json_loadb((const char *)json.data, json.len, 0, NULL);
    const char *key, *reason, *detail = "";
    CHECK(json_unpack(object, "{s:s, s:s, s?s}", "key", &key, "reason", &reason, "detail", &detail) == 0);
    snprintf(record.key, sizeof record.key, "%s", key);
    snprintf(record.reason, sizeof record.reason, "%s", reason);
    record.id =
        bytes_hash(bytes_from_text(json_string_value(json_object_get(object, "id"))), 0) % FAKE_RECORD_IDS;
    record.row = fake_row_of_key(bytes_from_text(key));
    parse_columns(json_object_get(object, "sums"), record.sums);
    parse_columns(json_object_get(object, "fields"), record.fields);
    record.expires_ms = (uint64_t)json_integer_value(json_object_get(object, "expires_at"));
    record.deleted = json_is_true(json_object_get(object, "deleted"));
    record.with_parent = strcmp(detail, "its parent was deleted") == 0;
    json_decref(object);
    return record;
}

void fake_sequence_mark(struct fake_sequence *s, uint64_t incarnation)
{
    if (load_be64(s->marks) != incarnation) {
        s->marks_len = s->marks_len < sizeof s->marks ? s->marks_len + FAKE_MARK_BYTES : s->marks_len;
        memmove(s->marks + FAKE_MARK_BYTES, s->marks, s->marks_len - FAKE_MARK_BYTES);
    }
    const uint64_t numbers[] = {incarnation, incarnation, FAKE_SEQUENCE, s->next - 1, FAKE_IDS};
    for (size_t i = 0; i < FAKE_MARK_BYTES / 8; i++) {
        store_be32(s->marks + 8 * i + 4, (uint32_t)numbers[i]);
    }
}

bool fake_sequence_mark_fork(struct fake_sequence *s, uint64_t incarnation)
{
    if (load_be64(s->marks) != incarnation) {
        return false;
    }
    fake_sequence_mark(s, incarnation);
    return true;
}
