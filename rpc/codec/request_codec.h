/* Encode and decode requests. Pure.
 *
 * Decoding counts the fields before it unpacks the message. A small frame can hold so many empty fields that
 * the unpacked message is many times larger, and the memory that a client can make us allocate must be
 * bounded.
 *
 * Encoding has two steps: the operation is packed once, and each attempt prepends its own id and deadline. */
#ifndef WB_RPC_REQUEST_CODEC_H
#define WB_RPC_REQUEST_CODEC_H

#include "proto/base/arena.h"
#include "proto/base/buf.h"
#include "proto/base/status.h"
#include "proto/client.pb-c.h"

/* Decode @payload into @arena.
 *
 *   OK       *@out is the message; its operation may be one that this version does not know (op_case 0)
 *   TOO_BIG  more fields than any request needs (above LIMIT_REQUEST_KEYS keys)
 *   INVALID  not a request, or one with several operations
 *
 * *@out is set on OK only. *@id is always set: the request's id, or 0 when it was not found. */
enum status request_decode(
    struct bytes payload, struct arena *arena, const Wbrpc__Request **out, uint64_t *id);

enum { REQUEST_ACTION_WITH_ZONE = 256 }; /* see NodeChange.action */

/* Does @msg write keys? */
bool request_is_write(const Wbrpc__Request *msg);

/* Append the operation @op with its @message to @body. The value of @op is the operation's field number. */
void request_body(struct buf *body, Wbrpc__Request__OpCase op, const ProtobufCMessage *message);
/* Append the option `level` or `stale` to @body. Options are the same in every attempt. */
void request_body_level(struct buf *body, Wbrpc__Level level);
void request_body_stale(struct buf *body);

/* Identifies a write within its session: see Once in client.proto. */
struct request_once {
    uint64_t session;
    uint64_t sequence;
    uint64_t first_awaited;
    bool retry;
};
/* Append a complete frame: the fields of Request (@once may be NULL), and a @body made by request_body. */
void request_frame(struct buf *out, uint64_t id, uint32_t deadline_ms, uint32_t groups_known,
    const struct request_once *once, struct bytes body);

#endif
