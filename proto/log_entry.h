/* The bytes of a Raft log entry:
 *
 *   1 byte    format (1)
 *   3 bytes   zero
 *   4 bytes   length of the message, little endian
 *   ...       the message, a wblog.Entry
 *   ...       zeros up to a multiple of 8 bytes, which libraft requires */
#ifndef WB_PROTO_LOG_ENTRY_H
#define WB_PROTO_LOG_ENTRY_H

#include "proto/base/arena.h"
#include "proto/base/buf.h"
#include "proto/base/status.h"
#include "proto/log.pb-c.h"

enum { LOG_ENTRY_HEADER_BYTES = 8, LOG_ENTRY_FORMAT = 1 };

/* Append @entry, with header and padding, to the empty @out. */
void log_entry_encode(const Wblog__Entry *entry, struct buf *out);

/* Decode into @arena; keys and values may be borrowed from @raw. Returns CORRUPT, and leaves *@out unset, if
 * @raw is not an entry of a known format. */
enum status log_entry_decode(struct bytes raw, struct arena *arena, Wblog__Entry **out);

#endif
