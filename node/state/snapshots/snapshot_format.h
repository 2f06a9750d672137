/* Snapshots: the replicated part of a state, as one wbsnap.Snapshot behind a header of 24 bytes:
 *
 *     0   "WBSNAP\0" and the number of the format: the feature level + 2
 *     8   length of the message, little endian
 *     16  XXH3-64 of the message, little endian: the state's hash
 *
 * The bytes are the same as if protobuf-c had packed the whole message, but without a second copy of
 * everything in memory. Equal states give equal bytes, so a restore can verify its result: the new state must
 * encode to the same bytes. */
#ifndef WB_NODE_SNAPSHOT_FORMAT_H
#define WB_NODE_SNAPSHOT_FORMAT_H

#include <stdint.h>

enum { HEADER_BYTES = 24, FORMAT_AT = 7, LENGTH_AT = 8, HASH_AT = 16, FORMAT_ABOVE_LEVEL = 2 };
static const uint8_t snapshot_magic[FORMAT_AT] = {'W', 'B', 'S', 'N', 'A', 'P', 0};

#endif
