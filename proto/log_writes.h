/* A faster codec for log entries that contain only writes and their outcomes; used by log_entry.c. Nearly all
 * entries are of this kind, they can have thousands of writes, and every node decodes them. The bytes are the
 * same as those of protobuf-c, which handles all other entries; a test compares the two. */
#ifndef WB_PROTO_LOG_WRITES_H
#define WB_PROTO_LOG_WRITES_H

#include "proto/base/arena.h"
#include "proto/base/buf.h"
#include "proto/log.pb-c.h"

/* Append the message of @entry to @out. Returns false, and appends nothing, if the entry is another command,
 * or has opened sessions. */
bool log_writes_encode(const Wblog__Entry *entry, struct buf *out);

/* Decode a message into @arena; keys and values are borrowed from @raw. Returns NULL if the message is not in
 * the form that log_writes_encode writes. Such a message may still be valid: decode it with protobuf-c. */
Wblog__Entry *log_writes_decode(struct bytes raw, struct arena *arena);

#endif
