/* Patterns of KEYS, SCAN and HSCAN: * ? [abc] [^a] [a-z], and \ before a character that stands for itself.
 * Pure. */
#ifndef WB_NODE_REDIS_GLOB_H
#define WB_NODE_REDIS_GLOB_H

#include "proto/base/bytes.h"

/* Return whether all of @text matches @pattern, exactly as Redis' stringmatchlen does. Takes at most about
 * pattern.len * text.len steps. */
bool redis_glob(struct bytes pattern, struct bytes text);
/* Like redis_glob, but subtract the steps taken from *@steps, and give up with false when none are left. */
bool redis_glob_within(struct bytes pattern, struct bytes text, uint64_t *steps);
/* The limit for one command: some tens of milliseconds. */
enum { REDIS_GLOB_STEPS_MAX = 50 * 1000 * 1000 };
extern const char redis_error_glob[]; /* the reply when the limit is reached */
/* Write the literal prefix of @pattern, with which every matching text begins: "user:" for "user:*". Writes
 * at most @max bytes, and returns the length. */
size_t redis_glob_prefix(struct bytes pattern, uint8_t *out, size_t max);

#endif
