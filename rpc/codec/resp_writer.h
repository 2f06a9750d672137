/* Write replies in the Redis serialization protocol, versions 2 and 3. Where version 2 has no such type,
 * the writer uses the same substitute as Redis (for a map an array of twice the length, for a boolean a
 * number). Pure. The functions return no errors: a failed allocation sets out->failed. Source: the RESP
 * protocol specification of Redis and Valkey. */
#ifndef WB_RPC_RESP_WRITER_H
#define WB_RPC_RESP_WRITER_H

#include "proto/base/buf.h"

struct resp_writer {
    struct buf *out;   /* borrowed; replies are appended */
    unsigned protocol; /* 2 or 3 */
};

/* "+OK". @text is a literal without line ends. */
void resp_simple(struct resp_writer *w, const char *text);
/* @text begins with the error's code, without the minus: "ERR what is wrong". Line ends in it become
 * spaces, and are dropped at its end, as in Redis. */
void resp_error(struct resp_writer *w, const char *text);
/* Like resp_error, with a printf format. The text is truncated at 1 KiB. */
void resp_error_of(struct resp_writer *w, const char *format, ...) __attribute__((format(printf, 2, 3)));
void resp_integer(struct resp_writer *w, int64_t number);
void resp_bulk(struct resp_writer *w, struct bytes bytes);
void resp_text(struct resp_writer *w, const char *text); /* a bulk string */
/* A bulk string with a decimal number. */
void resp_number_text(struct resp_writer *w, int64_t number);
/* A double, already printed. Version 2: a bulk string. */
void resp_double(struct resp_writer *w, struct bytes text);
void resp_null(struct resp_writer *w);       /* version 2: a null bulk string */
void resp_null_array(struct resp_writer *w); /* version 2: a null array; version 3: the same null */
/* Begin an array, a map or a set. The next @n replies are its elements; a map takes the next 2 * @n. */
void resp_array(struct resp_writer *w, size_t n);
void resp_map(struct resp_writer *w, size_t n);
void resp_set(struct resp_writer *w, size_t n);
void resp_push(struct resp_writer *w, size_t n);
void resp_bool(struct resp_writer *w, bool value);
/* Text for people to read; version 2: a bulk string. */
void resp_verbatim(struct resp_writer *w, struct bytes text);

#endif
