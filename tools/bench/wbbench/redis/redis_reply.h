/* A parser for the replies of a Redis server (RESP2). Pure. Source: the RESP protocol specification. */
#ifndef WB_TOOLS_WBBENCH_REDIS_REPLY_H
#define WB_TOOLS_WBBENCH_REDIS_REPLY_H

#include "proto/base/bytes.h"
#include "proto/base/status.h"

enum redis_reply_kind {
    REDIS_STATUS,  /* "+OK": text */
    REDIS_ERROR,   /* "-ERR ...": text, without the minus */
    REDIS_INTEGER, /* number */
    REDIS_BULK,    /* text */
    REDIS_NULL,    /* a null bulk string or a null array */
    REDIS_ARRAY,   /* number: the count of elements; text: their bytes, to be parsed in turn */
};

struct redis_reply {
    enum redis_reply_kind kind;
    int64_t number;
    struct bytes text; /* borrows from the input */
};

/* Parse the reply at the start of @input, and set *@consumed to its length. Returns STATUS_AGAIN if the reply
 * is incomplete, and STATUS_CORRUPT if it is malformed or has arrays nested more than 8 deep. */
enum status redis_reply_parse(struct bytes input, struct redis_reply *out, size_t *consumed);

/* Copy the first word of an error's text, cut at @out_len - 1 bytes. Anything but letters, digits and _
 * becomes '?', so that a server cannot send control sequences to the terminal. */
void redis_error_word(struct bytes text, char *out, size_t out_len);
/* Whether @reply reports success for WAITAOF 1 1: an array of two integers that are both at least 1. */
bool redis_reply_is_synced(const struct redis_reply *reply);

#endif
