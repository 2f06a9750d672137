#include "raft/peer/link_codec.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/libraft/configuration_entry.h"

enum { ENTRY_HEAD_BYTES = 13, PART_HEAD_BYTES = 8, FIELDS_MAX = 7 };

enum field_type { FIELD_END, FIELD_FLAG, FIELD_U8, FIELD_U16, FIELD_U64 };

/* A scalar field of struct raft_message. message_fields lists these for each type of message, in the order in
 * which they are sent. The encoder and the decoder both walk that list. */
struct message_field {
    enum field_type type;
    size_t offset;
};

/* clang-format off */
#define F(member) {                                                                                     \
    _Generic(((struct raft_message *)NULL)->member, bool: FIELD_FLAG, unsigned char: FIELD_U8,          \
        unsigned short: FIELD_U16, unsigned long long: FIELD_U64),                                      \
    offsetof(struct raft_message, member)}
/* clang-format on */
static const struct message_field message_fields[][FIELDS_MAX + 1] = {
    [RAFT_APPEND_ENTRIES] = {F(append_entries.version), F(append_entries.term),
        F(append_entries.prev_log_index), F(append_entries.prev_log_term), F(append_entries.leader_commit)},
    [RAFT_APPEND_ENTRIES_RESULT] = {F(append_entries_result.version), F(append_entries_result.term),
        F(append_entries_result.rejected), F(append_entries_result.last_log_index),
        F(append_entries_result.features), F(append_entries_result.capacity)},
    [RAFT_REQUEST_VOTE] = {F(request_vote.version), F(request_vote.term), F(request_vote.candidate_id),
        F(request_vote.last_log_index), F(request_vote.last_log_term), F(request_vote.disrupt_leader),
        F(request_vote.pre_vote)},
    [RAFT_REQUEST_VOTE_RESULT] = {F(request_vote_result.version), F(request_vote_result.term),
        F(request_vote_result.vote_granted), F(request_vote_result.pre_vote), F(request_vote_result.features),
        F(request_vote_result.capacity)},
    [RAFT_INSTALL_SNAPSHOT] = {F(install_snapshot.version), F(install_snapshot.term),
        F(install_snapshot.last_index), F(install_snapshot.last_term), F(install_snapshot.conf_index)},
    [RAFT_TIMEOUT_NOW] = {F(timeout_now.version), F(timeout_now.term), F(timeout_now.last_log_index),
        F(timeout_now.last_log_term)},
};
#undef F

/* ---- Encoding ---- */

static void encode_frame_head(uint32_t group, enum link_kind kind, size_t body_len, struct buf *out)
{
    buf_append_be32(out, (uint32_t)body_len);
    buf_append_be16(out, (uint16_t)group);
    buf_append_u8(out, (uint8_t)kind);
}

static void encode_message_fields(const struct raft_message *message, struct buf *out)
{
    buf_append_u8(out, (uint8_t)message->type);
    for (const struct message_field *f = message_fields[message->type]; f->type != FIELD_END; f++) {
        const void *at = (const char *)message + f->offset;
        if (f->type == FIELD_U64) {
            buf_append_be64(out, *(const unsigned long long *)at);
        } else if (f->type == FIELD_U16) {
            buf_append_be16(out, *(const unsigned short *)at);
        } else {
            buf_append(out, at, 1);
        }
    }
}

static void encode_log_entries(const struct raft_append_entries *a, struct buf *out)
{
    buf_append_be32(out, a->n_entries);
    for (unsigned i = 0; i < a->n_entries; i++) {
        buf_append_be64(out, a->entries[i].term);
        buf_append_u8(out, (uint8_t)a->entries[i].type);
        buf_append_be32(out, (uint32_t)a->entries[i].buf.len);
    }
    for (unsigned i = 0; i < a->n_entries; i++) {
        buf_append(out, a->entries[i].buf.base, a->entries[i].buf.len);
    }
}

static void encode_snapshot_head(const struct raft_install_snapshot *s, struct buf *out)
{
    buf_append_be64(out, s->data.len);
    buf_append_u8(out, (uint8_t)s->conf.n);
    for (unsigned i = 0; i < s->conf.n; i++) {
        const struct raft_server *server = &s->conf.servers[i];
        buf_append_be64(out, server->id);
        buf_append_u8(out, (uint8_t)server->role);
        buf_append_be16(out, (uint16_t)strlen(server->address));
        buf_append(out, server->address, strlen(server->address));
    }
}

void link_encode_message(uint32_t group, const struct raft_message *message, struct buf *out)
{
    size_t start = out->len;
    encode_frame_head(group, LINK_MESSAGE, 0, out);
    encode_message_fields(message, out);
    if (message->type == RAFT_APPEND_ENTRIES) {
        encode_log_entries(&message->append_entries, out);
    } else if (message->type == RAFT_INSTALL_SNAPSHOT) {
        encode_snapshot_head(&message->install_snapshot, out);
    }
    size_t body_len = out->len - start - LINK_HEAD_BYTES;
    CHECK(!out->failed && body_len <= LINK_BODY_BYTES_MAX);
    store_be32(out->data + start, (uint32_t)body_len);
}

void link_encode_piece(uint32_t group, struct bytes *rest, struct buf *out)
{
    size_t len = rest->len < LINK_PIECE_BYTES ? rest->len : LINK_PIECE_BYTES;
    encode_frame_head(group, LINK_PIECE, len, out);
    buf_append(out, rest->data, len);
    *rest = bytes_of(rest->data + len, rest->len - len);
}

bool link_encode_part(struct bytes frame, size_t *offset, struct buf *out)
{
    struct bytes body = bytes_of(frame.data + LINK_HEAD_BYTES, frame.len - LINK_HEAD_BYTES);
    size_t len = body.len - *offset < LINK_PIECE_BYTES ? body.len - *offset : LINK_PIECE_BYTES;
    uint32_t group = frame.data[4] * 256u + frame.data[5];
    encode_frame_head(group, LINK_PART, PART_HEAD_BYTES + len, out);
    buf_append_be32(out, (uint32_t)body.len);
    buf_append_be32(out, (uint32_t)*offset);
    buf_append(out, body.data + *offset, len);
    *offset += len;
    return *offset == body.len;
}

void link_encode_signal(uint32_t group, enum link_kind kind, struct buf *out)
{
    encode_frame_head(group, kind, 0, out);
}

void link_encode_status(struct bytes status, struct buf *out)
{
    encode_frame_head(0, LINK_STATUS, status.len, out);
    buf_append(out, status.data, status.len);
}

void link_encode_opaque(enum link_kind kind, struct bytes body, struct buf *out)
{
    encode_frame_head(0, kind, body.len, out);
    buf_append(out, body.data, body.len);
}

/* ---- Decoding ---- */

/* Reads from a frame. After the first failure, every read returns no bytes, or the number 0. */
struct link_reader {
    struct bytes rest;
    bool failed;
};

static struct bytes link_read_bytes(struct link_reader *r, size_t len)
{
    if (len > r->rest.len) {
        r->failed = true;
    }
    struct bytes taken = bytes_of(r->rest.data, r->failed ? 0 : len);
    r->rest = bytes_of(r->rest.data + taken.len, r->rest.len - taken.len);
    return taken;
}

/* Read a big-endian number of @len bytes. The reader fails if the number is outside @min to @max. */
static uint64_t link_read_number(struct link_reader *r, size_t len, uint64_t min, uint64_t max)
{
    struct bytes taken = link_read_bytes(r, len);
    uint64_t value = 0;
    for (size_t i = 0; i < taken.len; i++) {
        value = value << 8 | taken.data[i];
    }
    if (value < min || value > max) {
        r->failed = true;
    }
    return r->failed ? 0 : value;
}

static void decode_message_fields(struct link_reader *r, struct raft_message *message)
{
    message->type = (enum raft_message_type)link_read_number(r, 1, RAFT_APPEND_ENTRIES, RAFT_TIMEOUT_NOW);
    for (const struct message_field *f = message_fields[message->type]; f->type != FIELD_END; f++) {
        void *at = (char *)message + f->offset;
        if (f->type == FIELD_U64) {
            *(unsigned long long *)at = link_read_number(r, 8, 0, UINT64_MAX);
        } else if (f->type == FIELD_U16) {
            *(unsigned short *)at = (unsigned short)link_read_number(r, 2, 0, UINT16_MAX);
        } else {
            *(uint8_t *)at = (uint8_t)link_read_number(r, 1, 0, f->type == FIELD_FLAG ? 1 : UINT8_MAX);
        }
    }
}

/* The entries' bytes are copied into one block, the batch, which libraft frees with the message. */
static void decode_log_entries(struct link_reader *r, struct raft_append_entries *a)
{
    a->n_entries = (unsigned)link_read_number(r, 4, 0, r->rest.len / ENTRY_HEAD_BYTES);
    if (a->n_entries == 0) {
        return;
    }
    a->entries = xcalloc(a->n_entries, sizeof *a->entries);
    uint8_t *batch = xmalloc(r->rest.len);
    for (unsigned i = 0; i < a->n_entries; i++) {
        struct raft_entry *entry = &a->entries[i];
        entry->batch = batch;
        entry->term = link_read_number(r, 8, 1, UINT64_MAX);
        entry->type = (enum raft_entry_type)link_read_number(r, 1, RAFT_COMMAND, RAFT_CHANGE);
        entry->buf.len = link_read_number(r, 4, 1, LIMIT_ENTRY_BYTES);
        if (entry->buf.len % 8 != 0) { /* libraft cannot store such an entry */
            r->failed = true;
        }
    }
    for (unsigned i = 0; i < a->n_entries; i++) {
        struct bytes content = link_read_bytes(r, a->entries[i].buf.len);
        a->entries[i].buf.base = memcpy(batch, content.data, content.len);
        batch += content.len;
        if (a->entries[i].type == RAFT_CHANGE && !configuration_entry_is_valid(content)) {
            r->failed = true;
        }
    }
}

static void decode_snapshot_head(struct link_reader *r, uint64_t bytes_max, struct raft_install_snapshot *s)
{
    s->data.len = link_read_number(r, 8, 1, bytes_max);
    s->conf.n = (unsigned)link_read_number(r, 1, 1, LIMIT_REPLICAS);
    s->conf.servers = xcalloc(LIMIT_REPLICAS, sizeof *s->conf.servers);
    for (unsigned i = 0; i < s->conf.n; i++) {
        struct raft_server *server = &s->conf.servers[i];
        server->id = link_read_number(r, 8, 1, UINT64_MAX);
        server->role = (int)link_read_number(r, 1, RAFT_STANDBY, RAFT_SPARE);
        struct bytes address = link_read_bytes(r, link_read_number(r, 2, 1, LIMIT_ADDRESS_BYTES));
        server->address = memcpy(xcalloc(1, address.len + 1), address.data, address.len);
        if (strlen(server->address) != address.len) {
            r->failed = true;
        }
    }
}

static enum status decode_raft_message(struct link_decoder *d, struct bytes body, struct link_frame *out)
{
    struct link_reader r = {.rest = body};
    struct raft_message *message = &out->message;
    decode_message_fields(&r, message);
    bool is_snapshot = message->type == RAFT_INSTALL_SNAPSHOT;
    if (message->type == RAFT_APPEND_ENTRIES) {
        decode_log_entries(&r, &message->append_entries);
    } else if (is_snapshot) {
        decode_snapshot_head(&r, d->snapshot_bytes_max, &message->install_snapshot);
    }
    if (r.failed || r.rest.len != 0 || (is_snapshot && d->snapshot.has_message)) {
        link_message_release(message);
        return STATUS_CORRUPT;
    }
    if (!is_snapshot) {
        out->has_message = true;
        return STATUS_OK;
    }
    message->install_snapshot.data.base = malloc(message->install_snapshot.data.len);
    if (message->install_snapshot.data.base == NULL) {
        link_message_release(message);
        return STATUS_NOMEM;
    }
    d->snapshot = *out;
    d->snapshot.has_message = true;
    d->snapshot_filled = 0;
    return STATUS_OK;
}

static enum status decode_piece(struct link_decoder *d, struct bytes body, struct link_frame *out)
{
    struct raft_buffer *data = &d->snapshot.message.install_snapshot.data;
    if (!d->snapshot.has_message || out->group != d->snapshot.group ||
        body.len > data->len - d->snapshot_filled) {
        return STATUS_CORRUPT;
    }
    memcpy((uint8_t *)data->base + d->snapshot_filled, body.data, body.len);
    d->snapshot_filled += body.len;
    if (d->snapshot_filled == data->len) {
        out->has_message = true;
        out->message = d->snapshot.message;
        d->snapshot.has_message = false;
    }
    return STATUS_OK;
}

static enum status decode_part(struct link_decoder *d, struct bytes body, struct link_frame *out)
{
    struct buf *parts = &d->parts[out->group];
    struct link_reader r = {.rest = body};
    size_t size = link_read_number(&r, 4, 1, LINK_PARTS_BYTES_MAX);
    size_t offset = link_read_number(&r, 4, 0, size);
    if (offset == 0) {
        buf_clear(parts);
    }
    if (r.failed || offset != parts->len || r.rest.len > size - offset) {
        return STATUS_CORRUPT;
    }
    if (buf_reserve(parts, size - offset) == NULL) {
        return STATUS_NOMEM;
    }
    buf_append(parts, r.rest.data, r.rest.len);
    if (parts->len < size) {
        return STATUS_OK;
    }
    enum status status = STATUS_CORRUPT;
    if (parts->data[0] == RAFT_APPEND_ENTRIES) {
        status = decode_raft_message(d, buf_bytes(parts), out);
    }
    buf_deinit(parts);
    return status;
}

enum status link_decode(struct link_decoder *d, struct bytes *input, struct link_frame *out)
{
    if (input->len < LINK_HEAD_BYTES) {
        return STATUS_AGAIN;
    }
    struct link_reader r = {.rest = *input};
    size_t body_len = link_read_number(&r, 4, 0, LINK_BODY_BYTES_MAX);
    memset(out, 0, sizeof *out);
    out->group = (uint32_t)link_read_number(&r, 2, 0, d->group_count - 1);
    out->kind = (enum link_kind)link_read_number(&r, 1, LINK_MESSAGE, LINK_ROUND);
    if (r.failed) {
        return STATUS_CORRUPT;
    }
    struct bytes body = link_read_bytes(&r, body_len);
    if (r.failed) {
        return STATUS_AGAIN;
    }
    *input = r.rest;
    switch (out->kind) {
    case LINK_MESSAGE:
        return decode_raft_message(d, body, out);
    case LINK_PIECE:
        return decode_piece(d, body, out);
    case LINK_PART:
        return decode_part(d, body, out);
    case LINK_STATUS:
    case LINK_REPORT:
    case LINK_ROUND:
        out->status = body;
        return body.len <= LINK_STATUS_BYTES_MAX ? STATUS_OK : STATUS_CORRUPT;
    default:
        return body.len == 0 ? STATUS_OK : STATUS_CORRUPT;
    }
}

void link_decoder_deinit(struct link_decoder *d)
{
    for (uint32_t group = 0; group < d->group_count; group++) {
        buf_deinit(&d->parts[group]);
    }
    if (d->snapshot.has_message) {
        link_message_release(&d->snapshot.message);
        d->snapshot.has_message = false;
    }
}

void link_message_release(struct raft_message *message)
{
    if (message->type == RAFT_APPEND_ENTRIES && message->append_entries.n_entries > 0) {
        free(message->append_entries.entries[0].batch);
        free(message->append_entries.entries);
    } else if (message->type == RAFT_INSTALL_SNAPSHOT) {
        struct raft_install_snapshot *s = &message->install_snapshot;
        for (unsigned i = 0; i < s->conf.n; i++) {
            free(s->conf.servers[i].address);
        }
        free(s->conf.servers);
        free(s->data.base);
    }
}
