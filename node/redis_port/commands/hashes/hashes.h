/* What the files of hash commands share. Pure. */
#ifndef WB_NODE_REDIS_HASHES_H
#define WB_NODE_REDIS_HASHES_H

#include "node/redis_port/commands/command.h"
#include "proto/fields.h"

/* The hash at a key, before the command. */
struct hash {
    struct value *value;    /* NULL if the key does not exist; borrowed until the key is written */
    uint64_t expires_at_ms; /* 0: never; writing a field keeps the expiry */
};

/* Read the hash at the command's key. Returns false after replying with an error if the key has another
 * type. */
bool hash_read(struct redis_call *c, struct hash *out);
/* Set the field that the command names to @text. @increment is that of transaction_change; HSETNX
 * has none. */
void hash_write_field(
    struct redis_call *c, const struct hash *before, struct bytes text, struct bytes increment);

enum { HASH_FIELD_WORK_BYTES = 64 }; /* of returning a field of a tree: see transaction_work */

/* The approximate limit for the reply of one command, which may ask for the same large field many times.
 * Above the limit, reply with hash_reply_too_long. */
enum { HASH_REPLY_BYTES_MAX = LIMIT_READ_BYTES };
void hash_reply_too_long(struct redis_call *c);
/* If the reply from the offset @begin on is above that limit, replace it by the error, and return true. */
bool hash_reply_overflows(struct redis_call *c, size_t begin);

#endif
