/* A change: a new value, described by how it differs from the key's previous value, its base.
 *
 *   version of the base    8 bytes, little endian
 *   checksum               8 bytes: of the base's length, and of its bytes in and around each splice
 *   for each splice        varints: bytes kept before it, bytes removed, bytes inserted; the inserted bytes
 *
 * The rest of the base is kept. A change describes only bytes, so a replica applies it without knowing types
 * or commands. The checksum leaves out most of the base: hashing all of it would take as long as copying it.
 * Pure. */
#ifndef WB_NODE_VALUE_CHANGE_H
#define WB_NODE_VALUE_CHANGE_H

#include "node/state/values/value.h"
#include "proto/base/arena.h"

enum { VALUE_CHANGE_SPLICES_MAX = 1024 };

struct value_base {
    struct value *value; /* borrowed; NULL: there is none */
    uint64_t version;
};

/* Encode into @arena how @value, of @type, differs from @base. False: they differ in more than about half of
 * the bytes, or in too many places. */
bool value_change_encode(
    struct value_base base, const struct value *value, uint8_t type, struct arena *arena, struct bytes *out);

/* A decoded change, for value_splice. */
struct value_change {
    struct splice splices[VALUE_CHANGE_SPLICES_MAX];
    size_t n;
};

/* *@out borrows from @encoded. False: it is damaged, it is not a change of @base, or its result would exceed
 * LIMIT_LARGE_VALUE_BYTES. */
bool value_change_decode(struct value_base base, struct bytes encoded, struct value_change *out);

#endif
