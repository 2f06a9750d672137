#include "rpc/codec/request_codec.h"

#include "proto/base/varint.h"
#include "proto/frame.h"
#include "proto/limits.h"
#include "proto/pb.h"

/* The format, from protobuf's page "Encoding": a field is a varint of number << 3 | wire type, followed by
 * a varint (0), 8 bytes (1), a length and that many bytes (2), or 4 bytes (5). */
enum wire { WIRE_VARINT = 0, WIRE_FIXED64 = 1, WIRE_BYTES = 2, WIRE_FIXED32 = 5 };
enum {
    FIELD_ID = 1,
    FIELD_DEADLINE_MS = 2,
    FIELD_ONCE = 3,
    FIELD_LEVEL = 4,
    FIELD_STALE = 5,
    FIELD_GROUPS_KNOWN = 6,
    FIELD_LARGE_ANSWER = 7,
    FIELD_NUMBER_MAX = (1 << 29) - 1,
};

enum {
    REQUEST_FIELDS_MAX = 64, /* id, deadline, operation, and what later versions may add */
    SMALL_FIELDS_MAX = 16,   /* of a message without lists */
    OPTION_FIELDS_MAX = 16,  /* fields that a message may have in addition to its list of keys */
};

struct field {
    uint64_t number;
    enum wire wire;
    uint64_t value;       /* of a varint */
    struct bytes content; /* of bytes */
};

static bool request_skip(struct bytes *in, uint64_t len)
{
    if (len > in->len) {
        return false;
    }
    *in = bytes_of(in->data + len, in->len - (size_t)len);
    return true;
}

static bool request_read_field(struct bytes *in, struct field *out)
{
    uint64_t tag;
    if (!varint_read(in, &tag) || tag >> 3 == 0 || tag >> 3 > FIELD_NUMBER_MAX) {
        return false;
    }
    out->number = tag >> 3;
    out->wire = tag & 7;
    switch (out->wire) {
    case WIRE_VARINT:
        return varint_read(in, &out->value);
    case WIRE_FIXED64:
        return request_skip(in, 8);
    case WIRE_FIXED32:
        return request_skip(in, 4);
    case WIRE_BYTES:
        if (!varint_read(in, &out->value)) {
            return false;
        }
        out->content = bytes_of(in->data, (size_t)out->value);
        return request_skip(in, out->value);
    default:
        return false;
    }
}

/* Check that @message has well-formed fields, and at most @max of them. */
static enum status request_check_flat(struct bytes message, unsigned max)
{
    struct field f;
    for (unsigned n = 0; message.len > 0; n++) {
        if (n == max) {
            return STATUS_TOO_BIG;
        }
        if (!request_read_field(&message, &f)) {
            return STATUS_INVALID;
        }
    }
    return STATUS_OK;
}

/* Like request_check_flat, for a message whose length-delimited fields are flat messages themselves. */
static enum status request_check_nested(struct bytes message, unsigned max)
{
    struct field f;
    for (unsigned n = 0; message.len > 0; n++) {
        if (n == max) {
            return STATUS_TOO_BIG;
        }
        if (!request_read_field(&message, &f)) {
            return STATUS_INVALID;
        }
        enum status s = f.wire == WIRE_BYTES ? request_check_flat(f.content, SMALL_FIELDS_MAX) : STATUS_OK;
        if (s != STATUS_OK) {
            return s;
        }
    }
    return STATUS_OK;
}

/* Check a length-delimited field of a request. Sets *@operation if the field is an operation; a request may
 * have only one. */
static enum status request_check_content(const struct field *f, bool *operation)
{
    *operation = true;
    switch (f->number) {
    case WBRPC__REQUEST__OP_SET:
        return request_check_nested(f->content, LIMIT_REQUEST_KEYS + OPTION_FIELDS_MAX);
    case WBRPC__REQUEST__OP_GET:
    case WBRPC__REQUEST__OP_EXISTS:
    case WBRPC__REQUEST__OP_INSPECT:
    case WBRPC__REQUEST__OP_KEY_STATUS:
        return request_check_flat(f->content, LIMIT_REQUEST_KEYS);
    case WBRPC__REQUEST__OP_DEL:
    case WBRPC__REQUEST__OP_EXPIRE:
    case WBRPC__REQUEST__OP_QUARANTINE:
        return request_check_flat(f->content, LIMIT_REQUEST_KEYS + OPTION_FIELDS_MAX);
    case WBRPC__REQUEST__OP_FORGET: /* each key has its version */
        return request_check_flat(f->content, 2 * LIMIT_REQUEST_KEYS + OPTION_FIELDS_MAX);
    case WBRPC__REQUEST__OP_FLUSH_CONTROL:
        return request_check_nested(f->content, SMALL_FIELDS_MAX);
    case WBRPC__REQUEST__OP_INCR:
    case WBRPC__REQUEST__OP_APPEND:
    case WBRPC__REQUEST__OP_HGET:
    case WBRPC__REQUEST__OP_MEMBERS:
    case WBRPC__REQUEST__OP_PAGE:
    case WBRPC__REQUEST__OP_HSET:
    case WBRPC__REQUEST__OP_HREPLACE:
    case WBRPC__REQUEST__OP_REPLACE_MEMBERS:
    case WBRPC__REQUEST__OP_ADD_MEMBERS:
    case WBRPC__REQUEST__OP_HDEL:
    case WBRPC__REQUEST__OP_HINCR:
    case WBRPC__REQUEST__OP_ADD:
    case WBRPC__REQUEST__OP_APPEND_ROW:
    case WBRPC__REQUEST__OP_FORGET_KEY:
    case WBRPC__REQUEST__OP_FLUSH:
    case WBRPC__REQUEST__OP_WAIT:
    case WBRPC__REQUEST__OP_SCAN:
    case WBRPC__REQUEST__OP_SCAN_ALL:
    case WBRPC__REQUEST__OP_OPEN_SESSION:
    case WBRPC__REQUEST__OP_TOPOLOGY:
    case WBRPC__REQUEST__OP_STATUS:
    case WBRPC__REQUEST__OP_VERIFY:
    case WBRPC__REQUEST__OP_NODE_CONTROL:
    case WBRPC__REQUEST__OP_UPGRADE:
    case WBRPC__REQUEST__OP_NODE_CHANGE:
    case WBRPC__REQUEST__OP_RECOVER:
    case WBRPC__REQUEST__OP_BEGIN_AGAIN:
    case WBRPC__REQUEST__OP_AUTH:
        return request_check_flat(f->content, SMALL_FIELDS_MAX);
    case FIELD_ONCE:
        *operation = false;
        return request_check_flat(f->content, SMALL_FIELDS_MAX);
    default:
        *operation = false;
        return STATUS_OK; /* not checked: protobuf-c does not look inside a field that it does not know */
    }
}

static enum status request_check(struct bytes message, uint64_t *id)
{
    struct field f;
    bool seen = false;
    for (unsigned n = 0; message.len > 0; n++) {
        if (n == REQUEST_FIELDS_MAX) {
            return STATUS_TOO_BIG;
        }
        if (!request_read_field(&message, &f)) {
            return STATUS_INVALID;
        }
        if (f.number == FIELD_ID && f.wire == WIRE_VARINT) {
            *id = f.value;
        }
        bool operation = false;
        enum status s = f.wire == WIRE_BYTES ? request_check_content(&f, &operation) : STATUS_OK;
        if (s != STATUS_OK) {
            return s;
        }
        if (operation && seen) {
            return STATUS_INVALID; /* protobuf-c would unpack every operation, and use only the last */
        }
        seen = seen || operation;
    }
    return STATUS_OK;
}

enum status request_decode(
    struct bytes payload, struct arena *arena, const Wbrpc__Request **out, uint64_t *id)
{
    *id = 0;
    enum status s = request_check(payload, id);
    if (s != STATUS_OK) {
        return s;
    }
    ProtobufCMessage *message = pb_unpack(&wbrpc__request__descriptor, payload, arena);
    if (message == NULL) {
        return STATUS_INVALID;
    }
    *out = (const Wbrpc__Request *)message;
    *id = (*out)->id;
    return STATUS_OK;
}

bool request_is_write(const Wbrpc__Request *msg)
{
    switch (msg->op_case) {
    case WBRPC__REQUEST__OP_SET:
    case WBRPC__REQUEST__OP_DEL:
    case WBRPC__REQUEST__OP_INCR:
    case WBRPC__REQUEST__OP_APPEND:
    case WBRPC__REQUEST__OP_EXPIRE:
    case WBRPC__REQUEST__OP_HSET:
    case WBRPC__REQUEST__OP_HREPLACE:
    case WBRPC__REQUEST__OP_REPLACE_MEMBERS:
    case WBRPC__REQUEST__OP_ADD_MEMBERS:
    case WBRPC__REQUEST__OP_HDEL:
    case WBRPC__REQUEST__OP_HINCR:
    case WBRPC__REQUEST__OP_ADD:
    case WBRPC__REQUEST__OP_APPEND_ROW:
        return true;
    default:
        return false;
    }
}

void request_body(struct buf *body, Wbrpc__Request__OpCase op, const ProtobufCMessage *message)
{
    uint8_t head[2 * VARINT_BYTES_MAX];
    uint8_t *end = varint_write(head, (uint64_t)op << 3 | WIRE_BYTES);
    end = varint_write(end, protobuf_c_message_get_packed_size(message));
    buf_append(body, head, (size_t)(end - head));
    pb_pack(message, body);
}

static uint8_t *request_put_number(uint8_t *at, unsigned field, uint64_t value)
{
    return varint_write(varint_write(at, (uint64_t)field << 3 | WIRE_VARINT), value);
}

static void request_append_option(struct buf *body, unsigned field, uint64_t value)
{
    uint8_t option[2 * VARINT_BYTES_MAX];
    buf_append(body, option, (size_t)(request_put_number(option, field, value) - option));
}

void request_body_level(struct buf *body, Wbrpc__Level level)
{
    request_append_option(body, FIELD_LEVEL, (uint64_t)level);
}

void request_body_stale(struct buf *body)
{
    request_append_option(body, FIELD_STALE, 1);
}

static uint8_t *request_put_once(uint8_t *at, const struct request_once *once)
{
    Wbrpc__Once message = WBRPC__ONCE__INIT;
    message.session = once->session;
    message.sequence = once->sequence;
    message.first_awaited = once->first_awaited;
    message.has_retry = once->retry;
    message.retry = once->retry;
    at = varint_write(at, FIELD_ONCE << 3 | WIRE_BYTES);
    at = varint_write(at, wbrpc__once__get_packed_size(&message));
    return at + wbrpc__once__pack(&message, at);
}

void request_frame(struct buf *out, uint64_t id, uint32_t deadline_ms, uint32_t groups_known,
    const struct request_once *once, struct bytes body)
{
    enum { ONCE_BYTES_MAX = 2 * VARINT_BYTES_MAX + 4 * (1 + VARINT_BYTES_MAX) };
    uint8_t head[5 + 3 * VARINT_BYTES_MAX + ONCE_BYTES_MAX];
    uint8_t *end = request_put_number(head, FIELD_ID, id);
    end = request_put_number(end, FIELD_DEADLINE_MS, deadline_ms);
    end = request_put_number(end, FIELD_GROUPS_KNOWN, groups_known);
    end = request_put_number(end, FIELD_LARGE_ANSWER, 1);
    if (once != NULL) {
        end = request_put_once(end, once);
    }
    size_t len = (size_t)(end - head);
    frame_begin(out, len + body.len);
    buf_append(out, head, len);
    buf_append(out, body.data, body.len);
}
