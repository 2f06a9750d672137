/* Encodes and decodes the frames of a link (links.h). Pure: it uses libraft's structs, but no function of it.
 *
 *   frame      length of the body (4 bytes), group (2), kind (1), body
 *   MESSAGE    libraft's type (1), then its fields as link_codec.c lists them, and
 *              AppendEntries:    count (4); for each entry term (8), type (1), length (4); the entries' bytes
 *              InstallSnapshot:  size (8), count (1); for each server id (8), role (1), length (2), address
 *   PIECE      the next bytes of the last InstallSnapshot; other frames may come between its pieces
 *   PART       a part of a large AppendEntries with one entry: the body's size (4), an offset (4), the bytes.
 *              Each group has its own sequence of parts; offset 0 abandons an unfinished one
 *   STATUS     the answer to a STATUS_REQUEST, whose bytes this module does not interpret
 *   REPORT     a report (proto/cluster/report.h), which this module does not interpret either
 *   ROUND      likewise, a message of node/group/requests/rounds/flush_rounds.h
 *
 * The other kinds have no body. Numbers are big endian. A new kind must be negotiated in the greeting. */
#ifndef WB_RAFT_LINK_CODEC_H
#define WB_RAFT_LINK_CODEC_H

#include <raft.h>

#include "proto/base/buf.h"
#include "proto/base/status.h"
#include "proto/limits.h"

enum {
    LINK_HEAD_BYTES = 7,
    /* A message has one large entry (link_queue.h), or from older nodes up to 32 small ones. */
    LINK_BODY_BYTES_MAX = 34 * LIMIT_SMALL_TRANSACTION_BYTES,
    LINK_PIECE_BYTES = 64 * 1024, /* what is sent in one PIECE or PART */
    LINK_PARTS_BYTES_MAX = LIMIT_ENTRY_BYTES + 64,
    LINK_STATUS_BYTES_MAX = 512 * 1024,
};

_Static_assert(LINK_PARTS_BYTES_MAX <= LINK_BODY_BYTES_MAX, "the largest entry must fit into a message");

enum link_kind {
    LINK_MESSAGE,
    LINK_PIECE,
    LINK_PIECE_ACK,
    LINK_SNAPSHOT_ACK, /* the receiver of a snapshot has installed it, or dropped it */
    LINK_RESTORING,    /* the sender is getting a snapshot from some node */
    LINK_PING,
    LINK_STATUS_REQUEST,
    LINK_STATUS,
    LINK_PART,   /* only to a peer with greeting.supports_parts */
    LINK_REPORT, /* only to a node that can run a feature level that has it */
    LINK_BUSY,   /* likewise; see raft_host_announce_work */
    LINK_ROUND,  /* likewise */
};

struct link_frame {
    enum link_kind kind;
    uint32_t group;
    bool has_message; /* `message` is set; for one sent in pieces or parts, only with the last frame */
    /* server_id and server_address are not set. The payload is from malloc, like libraft's own memory. Pass
     * the message to libraft, or to link_message_release. */
    struct raft_message message;
    struct bytes status; /* the body of a STATUS, REPORT or ROUND, borrowed from the input */
};

/* Set the first two fields, and zero the rest. */
struct link_decoder {
    uint32_t group_count;
    uint64_t snapshot_bytes_max;
    /* If has_message is set: an InstallSnapshot whose pieces are still arriving. */
    struct link_frame snapshot;
    size_t snapshot_filled;
    /* For each group, the parts that have arrived of an unfinished message. */
    struct buf parts[LIMIT_GROUPS];
};

/* Append a MESSAGE frame to @out. The data of an InstallSnapshot, which must be at least one byte, is not
 * included: send it with link_encode_piece. */
void link_encode_message(uint32_t group, const struct raft_message *message, struct buf *out);
/* Append a PIECE frame with the first bytes of @rest, and advance @rest. */
void link_encode_piece(uint32_t group, struct bytes *rest, struct buf *out);
/* Append the next part of the MESSAGE @frame, and advance @offset, which begins at 0. True: that was the last
 * part. */
bool link_encode_part(struct bytes frame, size_t *offset, struct buf *out);
/* Append a frame without a body. */
void link_encode_signal(uint32_t group, enum link_kind kind, struct buf *out);
void link_encode_status(struct bytes status, struct buf *out);
/* Append a REPORT or a ROUND. */
void link_encode_opaque(enum link_kind kind, struct bytes body, struct buf *out);

/* Take a frame from the front of @input. AGAIN: the frame is not complete yet. CORRUPT: the frame is
 * malformed, or exceeds a limit. NOMEM: there is no memory for a message that comes in pieces or parts. */
enum status link_decode(struct link_decoder *d, struct bytes *input, struct link_frame *out);
void link_decoder_deinit(struct link_decoder *d);

/* Free the payload of a received message. */
void link_message_release(struct raft_message *message);

#endif
