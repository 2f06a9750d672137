#include "proto/log_writes.h"

#include <string.h>

#include "proto/base/varint.h"
#include "proto/pb.h"

/* If one of these assertions fails, a field was added to the message. Either handle the field here, or leave
 * entries that have it to protobuf-c. */
_Static_assert(sizeof(Wblog__Write) == sizeof(ProtobufCMessage) + 4 * sizeof(ProtobufCBinaryData) + 8 + 8 +
                                           8 + 16 + 8 + 16 + 8 + 8 + 8 + 8,
    "wblog.Write has fields that this file does not know");
_Static_assert(sizeof(Wblog__Writes) == sizeof(ProtobufCMessage) + 4 * sizeof(size_t) + 8,
    "wblog.Writes has fields that this file does not know");
_Static_assert(
    sizeof(Wblog__Outcome) == sizeof(ProtobufCMessage) + 3 * 8 + 8 + 8 + sizeof(ProtobufCBinaryData),
    "wblog.Outcome has fields that this file does not know");

/* protobuf tags: field number << 3 | wire type. The types are 0 varint, 1 eight bytes, 2 length-delimited. */
enum {
    NODE_ID = 1 << 3 | 0,
    TERM = 2 << 3 | 0,
    PROPOSAL = 3 << 3 | 0,
    STAMP_MS = 4 << 3 | 1,
    WRITES = 10 << 3 | 2,
    WRITES_WRITE = 1 << 3 | 2,
    WRITE_KEY = 1 << 3 | 2,
    WRITE_VALUE = 2 << 3 | 2,
    WRITE_TYPE = 3 << 3 | 0,
    WRITE_EXPIRES = 4 << 3 | 1,
    WRITE_TIED = 5 << 3 | 0,
    WRITE_CHANGED_COLUMNS = 6 << 3 | 0,
    WRITE_CHANGE = 7 << 3 | 2,
    WRITE_SUMS = 8 << 3 | 2,
    WRITE_BLIND = 9 << 3 | 0,
    WRITE_SPANS_SLOTS = 10 << 3 | 0,
    WRITE_REVIVED = 11 << 3 | 0,
    WRITES_OUTCOME = 2 << 3 | 2,
    OUTCOME_SESSION = 1 << 3 | 0,
    OUTCOME_SEQUENCE = 2 << 3 | 0,
    OUTCOME_FIRST_AWAITED = 3 << 3 | 0,
    OUTCOME_STATUS = 4 << 3 | 0,
    OUTCOME_RESULTS = 5 << 3 | 2,
};

/* ---- Encoding ---- */

static uint8_t *log_put_number(uint8_t *at, uint8_t tag, uint64_t v)
{
    *at++ = tag;
    return varint_write(at, v);
}

static uint8_t *log_put_fixed64(uint8_t *at, uint8_t tag, uint64_t v)
{
    *at++ = tag;
    store_le64(at, v);
    return at + 8;
}

static uint8_t *log_put_bytes(uint8_t *at, uint8_t tag, ProtobufCBinaryData b)
{
    at = log_put_number(at, tag, b.len);
    if (b.len > 0) {
        memcpy(at, b.data, b.len);
    }
    return at + b.len;
}

static size_t log_bytes_size(size_t len)
{
    return 1 + varint_size(len) + len;
}

static size_t log_write_size(const Wblog__Write *w)
{
    size_t size = log_bytes_size(w->key.len);
    if (w->has_value) {
        size += log_bytes_size(w->value.len);
    }
    if (w->has_type) {
        size += 1 + varint_size(w->type);
    }
    if (w->has_expires_at_ms) {
        size += 1 + 8;
    }
    if (w->has_tied) {
        size += 1 + 1;
    }
    if (w->has_changed_columns) {
        size += 1 + varint_size(w->changed_columns);
    }
    if (w->has_change) {
        size += log_bytes_size(w->change.len);
    }
    if (w->has_sums) {
        size += log_bytes_size(w->sums.len);
    }
    if (w->has_blind) {
        size += 1 + 1;
    }
    if (w->has_spans_slots) {
        size += 1 + 1;
    }
    if (w->has_revived) {
        size += 1 + 1;
    }
    return size;
}

static uint8_t *log_put_write(uint8_t *at, const Wblog__Write *w)
{
    at = log_put_number(at, WRITES_WRITE, log_write_size(w));
    at = log_put_bytes(at, WRITE_KEY, w->key);
    if (w->has_value) {
        at = log_put_bytes(at, WRITE_VALUE, w->value);
    }
    if (w->has_type) {
        at = log_put_number(at, WRITE_TYPE, w->type);
    }
    if (w->has_expires_at_ms) {
        at = log_put_fixed64(at, WRITE_EXPIRES, w->expires_at_ms);
    }
    if (w->has_tied) {
        at = log_put_number(at, WRITE_TIED, w->tied != 0);
    }
    if (w->has_changed_columns) {
        at = log_put_number(at, WRITE_CHANGED_COLUMNS, w->changed_columns);
    }
    if (w->has_change) {
        at = log_put_bytes(at, WRITE_CHANGE, w->change);
    }
    if (w->has_sums) {
        at = log_put_bytes(at, WRITE_SUMS, w->sums);
    }
    if (w->has_blind) {
        at = log_put_number(at, WRITE_BLIND, w->blind != 0);
    }
    if (w->has_spans_slots) {
        at = log_put_number(at, WRITE_SPANS_SLOTS, w->spans_slots != 0);
    }
    if (w->has_revived) {
        at = log_put_number(at, WRITE_REVIVED, w->revived != 0);
    }
    return at;
}

static size_t log_outcome_size(const Wblog__Outcome *o)
{
    size_t size = 3 + varint_size(o->session) + varint_size(o->sequence) + varint_size(o->first_awaited);
    if (o->has_status) {
        size += 1 + varint_size(o->status);
    }
    if (o->has_results) {
        size += log_bytes_size(o->results.len);
    }
    return size;
}

static uint8_t *log_put_outcome(uint8_t *at, const Wblog__Outcome *o)
{
    at = log_put_number(at, WRITES_OUTCOME, log_outcome_size(o));
    at = log_put_number(at, OUTCOME_SESSION, o->session);
    at = log_put_number(at, OUTCOME_SEQUENCE, o->sequence);
    at = log_put_number(at, OUTCOME_FIRST_AWAITED, o->first_awaited);
    if (o->has_status) {
        at = log_put_number(at, OUTCOME_STATUS, o->status);
    }
    if (o->has_results) {
        at = log_put_bytes(at, OUTCOME_RESULTS, o->results);
    }
    return at;
}

bool log_writes_encode(const Wblog__Entry *entry, struct buf *out)
{
    if (entry->command_case != WBLOG__ENTRY__COMMAND_WRITES || entry->writes->has_sessions_opened) {
        return false;
    }
    const Wblog__Writes *writes = entry->writes;
    size_t body = 0;
    for (size_t i = 0; i < writes->n_writes; i++) {
        body += log_bytes_size(log_write_size(writes->writes[i]));
    }
    for (size_t i = 0; i < writes->n_outcomes; i++) {
        body += log_bytes_size(log_outcome_size(writes->outcomes[i]));
    }
    uint8_t *at = buf_reserve(out, 5 * (1 + VARINT_BYTES_MAX) + body);
    if (at == NULL) {
        return true; /* out of memory: the caller sees @out->failed */
    }
    at = log_put_number(at, NODE_ID, entry->node_id);
    at = log_put_number(at, TERM, entry->term);
    at = log_put_number(at, PROPOSAL, entry->proposal);
    at = log_put_fixed64(at, STAMP_MS, entry->stamp_ms);
    at = log_put_number(at, WRITES, body);
    for (size_t i = 0; i < writes->n_writes; i++) {
        at = log_put_write(at, writes->writes[i]);
    }
    for (size_t i = 0; i < writes->n_outcomes; i++) {
        at = log_put_outcome(at, writes->outcomes[i]);
    }
    out->len = (size_t)(at - out->data);
    return true;
}

/* ---- Decoding: each function reads from the front of @in ---- */

static bool log_next_is(struct bytes in, uint8_t tag)
{
    return in.len > 0 && in.data[0] == tag;
}

static bool log_read_tag(struct bytes *in, uint8_t tag)
{
    if (!log_next_is(*in, tag)) {
        return false;
    }
    *in = bytes_of(in->data + 1, in->len - 1);
    return true;
}

static inline bool log_read_number(struct bytes *in, uint8_t tag, uint64_t *out)
{
    return log_read_tag(in, tag) && varint_read(in, out);
}

static bool log_read_fixed64(struct bytes *in, uint8_t tag, uint64_t *out)
{
    if (!log_read_tag(in, tag) || in->len < 8) {
        return false;
    }
    *out = load_le64(in->data);
    *in = bytes_of(in->data + 8, in->len - 8);
    return true;
}

static bool log_read_bytes(struct bytes *in, uint8_t tag, struct bytes *out)
{
    uint64_t len;
    if (!log_read_number(in, tag, &len) || len > in->len) {
        return false;
    }
    *out = bytes_of(in->data, (size_t)len);
    *in = bytes_of(in->data + len, in->len - (size_t)len);
    return true;
}

static bool log_decode_write(struct bytes in, Wblog__Write *w)
{
    struct bytes content;
    uint64_t v;
    wblog__write__init(w);
    if (!log_read_bytes(&in, WRITE_KEY, &content)) {
        return false;
    }
    w->key = pb_borrow(content);
    if (log_next_is(in, WRITE_VALUE)) {
        if (!log_read_bytes(&in, WRITE_VALUE, &content)) {
            return false;
        }
        w->has_value = 1;
        w->value = pb_borrow(content);
    }
    if (log_next_is(in, WRITE_TYPE)) {
        if (!log_read_number(&in, WRITE_TYPE, &v) || v > UINT32_MAX) {
            return false;
        }
        w->has_type = 1;
        w->type = (uint32_t)v;
    }
    if (log_next_is(in, WRITE_EXPIRES)) {
        if (!log_read_fixed64(&in, WRITE_EXPIRES, &w->expires_at_ms)) {
            return false;
        }
        w->has_expires_at_ms = 1;
    }
    if (log_next_is(in, WRITE_TIED)) {
        if (!log_read_number(&in, WRITE_TIED, &v)) {
            return false;
        }
        w->has_tied = 1;
        w->tied = v != 0;
    }
    w->has_changed_columns = log_next_is(in, WRITE_CHANGED_COLUMNS);
    if (w->has_changed_columns && !log_read_number(&in, WRITE_CHANGED_COLUMNS, &w->changed_columns)) {
        return false;
    }
    if (log_next_is(in, WRITE_CHANGE)) {
        if (!log_read_bytes(&in, WRITE_CHANGE, &content)) {
            return false;
        }
        w->has_change = 1;
        w->change = pb_borrow(content);
    }
    if (log_next_is(in, WRITE_SUMS)) {
        if (!log_read_bytes(&in, WRITE_SUMS, &content)) {
            return false;
        }
        w->has_sums = 1;
        w->sums = pb_borrow(content);
    }
    if (log_next_is(in, WRITE_BLIND)) {
        if (!log_read_number(&in, WRITE_BLIND, &v)) {
            return false;
        }
        w->has_blind = 1;
        w->blind = v != 0;
    }
    if (log_next_is(in, WRITE_SPANS_SLOTS)) {
        if (!log_read_number(&in, WRITE_SPANS_SLOTS, &v)) {
            return false;
        }
        w->has_spans_slots = 1;
        w->spans_slots = v != 0;
    }
    if (log_next_is(in, WRITE_REVIVED)) {
        if (!log_read_number(&in, WRITE_REVIVED, &v)) {
            return false;
        }
        w->has_revived = 1;
        w->revived = v != 0;
    }
    return in.len == 0;
}

static bool log_decode_outcome(struct bytes in, Wblog__Outcome *o)
{
    struct bytes content;
    uint64_t status;
    wblog__outcome__init(o);
    if (!log_read_number(&in, OUTCOME_SESSION, &o->session) ||
        !log_read_number(&in, OUTCOME_SEQUENCE, &o->sequence) ||
        !log_read_number(&in, OUTCOME_FIRST_AWAITED, &o->first_awaited)) {
        return false;
    }
    if (log_next_is(in, OUTCOME_STATUS)) {
        if (!log_read_number(&in, OUTCOME_STATUS, &status) || status > UINT32_MAX) {
            return false;
        }
        o->has_status = 1;
        o->status = (uint32_t)status;
    }
    if (log_next_is(in, OUTCOME_RESULTS)) {
        if (!log_read_bytes(&in, OUTCOME_RESULTS, &content)) {
            return false;
        }
        o->has_results = 1;
        o->results = pb_borrow(content);
    }
    return in.len == 0;
}

/* Count the fields with @tag at the front of @in, and remove them. */
static bool log_count_fields(struct bytes *in, uint8_t tag, size_t *n)
{
    struct bytes content;
    for (*n = 0; log_next_is(*in, tag); ++*n) {
        if (!log_read_bytes(in, tag, &content)) {
            return false;
        }
    }
    return true;
}

/* Returns false if @body contains anything but writes, followed by outcomes. */
static bool log_decode_body(struct bytes body, struct arena *arena, Wblog__Writes *out)
{
    struct bytes rest = body, content;
    wblog__writes__init(out);
    if (!log_count_fields(&rest, WRITES_WRITE, &out->n_writes) ||
        !log_count_fields(&rest, WRITES_OUTCOME, &out->n_outcomes) || rest.len != 0) {
        return false;
    }
    out->writes = arena_alloc(arena, (out->n_writes + 1) * sizeof *out->writes);
    Wblog__Write *writes = arena_alloc(arena, (out->n_writes + 1) * sizeof *writes);
    for (size_t i = 0; i < out->n_writes; i++) {
        out->writes[i] = &writes[i];
        if (!log_read_bytes(&body, WRITES_WRITE, &content) || !log_decode_write(content, &writes[i])) {
            return false;
        }
    }
    out->outcomes = arena_alloc(arena, (out->n_outcomes + 1) * sizeof *out->outcomes);
    Wblog__Outcome *outcomes = arena_alloc(arena, (out->n_outcomes + 1) * sizeof *outcomes);
    for (size_t i = 0; i < out->n_outcomes; i++) {
        out->outcomes[i] = &outcomes[i];
        if (!log_read_bytes(&body, WRITES_OUTCOME, &content) || !log_decode_outcome(content, &outcomes[i])) {
            return false;
        }
    }
    return true;
}

Wblog__Entry *log_writes_decode(struct bytes raw, struct arena *arena)
{
    struct bytes body;
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    if (!log_read_number(&raw, NODE_ID, &entry.node_id) || !log_read_number(&raw, TERM, &entry.term) ||
        !log_read_number(&raw, PROPOSAL, &entry.proposal) ||
        !log_read_fixed64(&raw, STAMP_MS, &entry.stamp_ms) || !log_read_bytes(&raw, WRITES, &body) ||
        raw.len != 0) {
        return NULL;
    }
    Wblog__Entry *out = arena_alloc(arena, sizeof *out);
    Wblog__Writes *writes = arena_alloc(arena, sizeof *writes);
    if (!log_decode_body(body, arena, writes)) {
        return NULL;
    }
    entry.command_case = WBLOG__ENTRY__COMMAND_WRITES;
    entry.writes = writes;
    *out = entry;
    return out;
}
