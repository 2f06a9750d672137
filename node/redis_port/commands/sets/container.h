/* What the commands on sets, sorted sets and lists share. Pure. */
#ifndef WB_NODE_REDIS_CONTAINER_H
#define WB_NODE_REDIS_CONTAINER_H

#include "node/redis_port/commands/command.h"

/* Call this before reading or returning @members members in all. @bytes is the size of their names, or 0
 * while that is not known; then call it again when it is, with @members 0. Counts the work. Returns false
 * after replying with an error if a limit is exceeded. The error ends with @advice, such as "use SSCAN". */
bool container_afford(struct redis_call *c, uint64_t members, uint64_t bytes, const char *advice);
/* The same, with more work, before combining @members members. */
bool container_afford_lookups(struct redis_call *c, uint64_t members, const char *advice);
/* The same, with LIMIT_CHANGED_MEMBERS, for members that are named, drawn, stored or removed. */
bool container_afford_changes(struct redis_call *c, uint64_t members, const char *advice);
/* Like container_afford_changes, for a result whose work is counted already. */
bool container_may_store(struct redis_call *c, uint64_t members);

/* A key as a command has read it. */
struct container {
    struct bytes key;
    uint8_t type;        /* enum value_type */
    struct value *value; /* borrowed until the key is written; NULL: the key does not exist */
    uint64_t expires_at_ms;
};

/* Read @key. Returns false after replying with WRONGTYPE if it exists with another type than @type. */
bool container_read(struct redis_call *c, struct bytes key, uint8_t type, struct container *out);
/* The same for the command's key, if only the members that follow it matter: see transaction_get_named. */
bool container_read_named(struct redis_call *c, uint8_t type, struct container *out);
/* Reply with the number of members in the command's key, or with WRONGTYPE. */
void container_reply_count(struct redis_call *c, uint8_t type);
/* Write @value, a changed form of what @before has, and take over its reference; NULL deletes the key. The
 * expiry stays. A value that is too large refuses the whole transaction, whatever the command replies. */
void container_write(struct redis_call *c, const struct container *before, struct value *value);
/* Apply the @n @changes (see set_change) to the set or sorted set @before, and write it like
 * container_write. Pass only changes that make a difference: with none, nothing is written. @increment is
 * the number that the one change has added to the score; its data is NULL for other commands. */
void container_change(struct redis_call *c, const struct container *before, const struct set_member *changes,
    uint32_t n, struct bytes increment);
/* Replace @key, whatever it has, by @value without an expiry, as the STORE commands do. @value is as in
 * container_write, and the result as in container_store_nothing. */
bool container_store(struct redis_call *c, struct bytes key, uint8_t type, struct value *value);
/* Delete @key, because a command's result of @type is empty. Returns false after replying with an error if a
 * mapping would refuse any other result: the command must not delete rows that it cannot write. */
bool container_store_nothing(struct redis_call *c, struct bytes key, uint8_t type);

/* ---- collection_reply.c ---- */

/* Reply with a double, or with nil for SET_ABSENT. */
void container_reply_score(struct resp_writer *out, double score);
/* Reply with an array of the names. In RESP3, a name and its score are an array of their own. */
void container_reply_members(
    struct redis_call *c, const struct set_member *members, uint32_t n, bool with_scores);
/* Reply with the name that the client has for @key, which is one of the arguments. */
void container_reply_key(struct redis_call *c, struct bytes key);

#endif
