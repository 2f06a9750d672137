/* HTTP/1.0 and HTTP/1.1 for a server that serves only GET and HEAD without a body: parses requests, writes
 * replies. Pure. */
#ifndef WB_RPC_HTTP_MESSAGE_H
#define WB_RPC_HTTP_MESSAGE_H

#include "proto/base/buf.h"

enum { HTTP_HEAD_BYTES_MAX = 16 * 1024 };

/* How far the search for the end of a request has come. Zero it before each request. */
struct http_scan {
    size_t len;        /* bytes that have been examined */
    size_t line_start; /* offset of the line that is being examined */
    bool has_request_line;
    enum { HTTP_SCAN_MORE, HTTP_SCAN_WHOLE, HTTP_SCAN_MALFORMED, HTTP_SCAN_TOO_LONG } result;
};

/* Does @input begin with a whole request, or with enough of one to refuse it? Call again with the same @scan
 * when @input has grown: only the new bytes are examined, so a request that arrives byte by byte takes linear
 * time. @input may have moved in between. */
bool http_head_is_complete(struct http_scan *scan, struct bytes input);

/* The request line and the headers of a request. Borrows from the input; a part that was not sent is
 * empty. */
struct http_head {
    size_t len;        /* including the empty line at the end */
    struct bytes path; /* without the query */
    struct bytes host; /* from the Host header, without port and brackets */
    struct bytes authorization;
    bool head_only; /* the method is HEAD */
    bool keep_alive;
    unsigned refusal; /* if not 0: reply with this status code and close the connection */
    const char *why;  /* the body of that reply; a constant */
};

/* Parse the request at the front of @input. Returns false if more bytes are needed. */
bool http_head_parse(struct bytes input, struct http_head *out);

/* Decode the value of an Authorization header. @name and @password point into @room, which must have
 * HTTP_HEAD_BYTES_MAX bytes. Returns false unless the value is "Basic" and NAME:PASSWORD in base64. */
bool http_basic_decode(struct bytes authorization, uint8_t *room, struct bytes *name, struct bytes *password);

struct http_reply {
    unsigned code;
    const char *type;    /* NULL: plain text */
    const char *headers; /* additional headers, each ending in CRLF; may be NULL */
    struct bytes body;
};
void http_reply_write(const struct http_head *request, const struct http_reply *reply, struct buf *out);

#endif
