/* What the files of string commands share. */
#ifndef WB_NODE_REDIS_STRINGS_INTERNAL_H
#define WB_NODE_REDIS_STRINGS_INTERNAL_H

#include "node/redis_port/commands/command.h"

/* Read the string at @key; out->value is NULL if the key does not exist. Returns false after replying with an
 * error if the key has another type. */
bool redis_get_string(struct redis_call *c, struct bytes key, struct transaction_value *out);
/* Check the length of a string for @key, or for the first argument. Returns false after replying with an
 * error. */
bool redis_string_fits_key(struct redis_call *c, struct bytes key, uint64_t bytes);
bool redis_string_fits(struct redis_call *c, uint64_t bytes);
/* Like redis_get_string, but also reply with the string, or with null if the key does not exist. */
bool redis_reply_string(struct redis_call *c, struct bytes key, struct transaction_value *out);

#endif
