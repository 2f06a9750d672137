/* Parse commands in the Redis protocol: arrays of bulk strings, or inline text. Pure.
 *
 * The parser remembers how far it has come, so a command that arrives in a thousand pieces costs no more
 * than one that arrives at once.
 *
 * The parser accepts what Redis 7.0.15 accepts, as found by experiment, and has the same error texts. Like
 * Redis, it does not check the byte after a carriage return or the two bytes after a bulk string, and it
 * never finds the end of a line that contains a NUL. The one difference: we always refuse a line above the
 * limit, whereas in Redis that depends on how the line is split over reads. */
#ifndef WB_RPC_RESP_PARSER_H
#define WB_RPC_RESP_PARSER_H

#include "proto/base/arena.h"
#include "proto/base/buf.h"

enum {
    RESP_INLINE_BYTES_MAX = 64 * 1024,       /* of any line: an inline command, a count, a length */
    RESP_ARGS_MAX = INT32_MAX,               /* more is a protocol error */
    RESP_BULK_BYTES_MAX = 512 * 1024 * 1024, /* a longer string is a protocol error */
    RESP_COMMAND_ARGS_MAX = 1000 * 1000, /* a command with more is too big, like one with too many bytes */
    RESP_SPANS_FEW = 8,                  /* arguments for which the parser needs no extra memory */
    RESP_NAME_BYTES = 128,               /* how much of its name is kept when a command is too big */
    /* What else is kept of such a command: the keys of SET and MSET, which are the arguments 1, 3 and so on,
     * and other arguments that are short enough to be options. */
    RESP_KEPT_KEY_BYTES = 1024,
    RESP_KEPT_WORD_BYTES = 16,
    RESP_KEPT_BYTES_MAX = 4 * 1024 * 1024,
    RESP_ERROR_BYTES = 64,
};

enum resp_parsed {
    RESP_MORE,    /* the command is incomplete */
    RESP_COMMAND, /* a complete command */
    RESP_EMPTY,   /* an empty line or array, which gets no answer */
    /* A complete command above command_bytes_max, which was skipped. Its first argument is returned cut at
     * RESP_NAME_BYTES. Others that were not kept have the data NULL, and the last ones may be missing. */
    RESP_TOO_BIG,
    /* Not the protocol: reply with `error` ("ERR Protocol error: ..."), and close the connection. */
    RESP_BROKEN,
};

/* Where an argument is, counted from the beginning of the command. */
struct resp_span {
    size_t at, len;
};

struct resp_parser {
    /* Limit for a command in array form, with its headers. Inline commands have RESP_INLINE_BYTES_MAX. */
    size_t command_bytes_max;
    const char *error; /* RESP_BROKEN: lives as long as the parser */
    bool skipping;     /* in the middle of a command that is too big; parts of it may be consumed already */
    size_t skipped;    /* the bytes of the last such command so far */
    /* private from here on */
    int stage;
    enum resp_parsed ready;  /* what the next resp_parse returns; RESP_MORE: not known yet */
    size_t at;               /* how far the input is parsed */
    size_t seen;             /* how far the line at `at` was searched for its end */
    bool hidden;             /* that line has a NUL, so its end will never be found */
    size_t args_left;        /* arguments of the array that are not parsed yet */
    size_t body_left;        /* BODY: bytes left of a bulk string, with its line end */
    size_t n, cap;           /* the number of arguments so far, and the capacity of `spans` */
    struct resp_span *spans; /* points to `few`, or to the heap */
    struct resp_span few[RESP_SPANS_FEW];
    size_t name_len;
    uint8_t name[RESP_NAME_BYTES];
    /* While skipping: for each later argument its length (4 bytes) and its bytes, or only UINT32_MAX. */
    struct buf kept;
    uint32_t kept_n;
    bool keeps; /* BODY: the bytes of this argument go into `kept` */
    char error_text[RESP_ERROR_BYTES];
};

/* A parser must not be moved in memory until its deinit. */
void resp_parser_init(struct resp_parser *p, size_t command_bytes_max);
void resp_parser_deinit(struct resp_parser *p);

/* Parse @input, which must begin after the last consumed byte, and must still contain the unconsumed bytes of
 * the previous call.
 *
 * Always sets *@consumed to the number of bytes that are done with: 0 with RESP_MORE, unless a command that
 * is too big is being skipped. RESP_COMMAND: *@args (in @arena) are the *@n arguments, at least one,
 * borrowed from @input, or from @arena where an inline command had quotes. RESP_TOO_BIG: *@args are
 * in @arena. After RESP_BROKEN every call returns RESP_BROKEN. */
enum resp_parsed resp_parse(struct resp_parser *p, struct bytes input, struct arena *arena, size_t *consumed,
    struct bytes **args, uint32_t *n);
/* Would resp_parse return anything but RESP_MORE? The progress is saved, so resp_parse need not rescan. */
bool resp_parser_whole(struct resp_parser *p, struct bytes input);
/* Memory that the parser uses, beyond the struct itself. */
size_t resp_parser_bytes(const struct resp_parser *p);

#endif
