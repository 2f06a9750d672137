/* The grammar is that of RFC 9112, to which the section numbers refer. Requests come from unauthenticated
 * clients. To prevent request smuggling, we refuse whatever a proxy in front of us could parse differently: a
 * bare CR, a folded header, a blank before the colon, a second Host or Content-Length, and every body.
 *
 * Two rules of section 3.2 are relaxed on purpose. Host may be missing, as in many health checks. And the
 * host in an absolute target is ignored: Host serves only to detect DNS rebinding, and browsers always send
 * it. */
#include "rpc/codec/http_message.h"

#include <openssl/evp.h>
#include <string.h>
#include <strings.h>

#include "proto/base/integer.h"
#include "proto/base/scan.h"

#define HTTP_LETTERS   "abcdefghijklmnopqrstuvwxyz" /* scan.h matches either case */
#define HTTP_DIGITS    "0123456789"
#define HTTP_TOKEN     HTTP_LETTERS HTTP_DIGITS "!#$%&'*+-.^_`|~"
#define HTTP_AUTHORITY HTTP_LETTERS HTTP_DIGITS "-._~%!$&'()*+,;=:@[]"

struct http_request_line {
    struct bytes method, target;
    bool is_1_0;
};

/* The headers that we use. A value's data is NULL if the header was not sent. */
struct http_headers {
    struct bytes host, authorization, content_length;
    bool has_transfer_encoding;
    bool close, keep_alive; /* options of Connection */
};

static bool http_word_is(struct bytes text, const char *word)
{
    return text.len == strlen(word) && strncasecmp((const char *)text.data, word, text.len) == 0;
}

/* Remove the bytes before the first @separator from *@rest and return them; the separator is dropped. Without
 * a separator, take everything. */
static struct bytes http_take_until(struct bytes *rest, char separator)
{
    const uint8_t *found = memchr(rest->data, separator, rest->len);
    struct bytes taken = bytes_of(rest->data, found != NULL ? (size_t)(found - rest->data) : rest->len);
    size_t used = found != NULL ? taken.len + 1 : taken.len;
    *rest = bytes_of(rest->data + used, rest->len - used);
    return taken;
}

/* A line ends in CRLF or in a bare LF (2.2). */
static struct bytes http_take_line(struct bytes *rest)
{
    struct bytes line = http_take_until(rest, '\n');
    if (line.len > 0 && line.data[line.len - 1] == '\r') {
        line.len--;
    }
    return line;
}

/* ---- The request line ---- */

/* METHOD TARGET HTTP/1.x (3). A minor version above 1 counts as 1. */
static bool http_parse_request_line(struct bytes line, struct http_request_line *out)
{
    if (memchr(line.data, '\t', line.len) != NULL) {
        return false;
    }
    const uint8_t *start = line.data;
    out->method = bytes_of(start, scan_all_of(&line, HTTP_TOKEN));
    if (out->method.len == 0 || scan_all_of(&line, " ") == 0) {
        return false;
    }
    out->target = http_take_until(&line, ' ');
    scan_all_of(&line, " ");
    if (line.len != strlen("HTTP/1.x") || !bytes_begin_with(line, bytes_from_text("HTTP/1."))) {
        return false;
    }
    uint8_t minor = line.data[line.len - 1];
    out->is_1_0 = minor == '0';
    return minor >= '0' && minor <= '9';
}

/* Find the path in "/path?query" (3.2.1) or in "http://host/path?query" (3.2.2). */
static bool http_parse_target(struct bytes target, struct bytes *path)
{
    bool absolute = scan_all_of(&target, HTTP_LETTERS) > 0;
    if (absolute && (!scan_word(&target, "://") || scan_all_of(&target, HTTP_AUTHORITY) == 0)) {
        return false;
    }
    struct bytes before_query = http_take_until(&target, '?');
    *path = http_take_until(&before_query, '#');
    return path->len > 0 ? path->data[0] == '/' : absolute;
}

/* ---- Headers ---- */

static bool http_set_once(struct bytes *header, struct bytes value)
{
    if (header->data != NULL) {
        return false;
    }
    *header = value;
    return true;
}

static void http_read_connection_options(struct bytes list, struct http_headers *headers)
{
    while (list.len > 0) {
        struct bytes option = scan_trim(http_take_until(&list, ','));
        if (http_word_is(option, "close")) {
            headers->close = true;
        } else if (http_word_is(option, "keep-alive")) {
            headers->keep_alive = true;
        }
    }
}

/* NAME: VALUE (5). A folded line (5.2) begins with a blank, and fails here for lack of a name. */
static bool http_parse_header(struct bytes line, struct http_headers *headers)
{
    const uint8_t *start = line.data;
    struct bytes name = bytes_of(start, scan_all_of(&line, HTTP_TOKEN));
    if (name.len == 0 || !scan_one_of(&line, ":")) {
        return false;
    }
    struct bytes value = scan_trim(line);
    if (http_word_is(name, "host")) {
        return http_set_once(&headers->host, value);
    }
    if (http_word_is(name, "authorization")) {
        return http_set_once(&headers->authorization, value);
    }
    if (http_word_is(name, "content-length")) {
        return http_set_once(&headers->content_length, value);
    }
    if (http_word_is(name, "transfer-encoding")) {
        headers->has_transfer_encoding = true;
    } else if (http_word_is(name, "connection") || http_word_is(name, "proxy-connection")) {
        http_read_connection_options(value, headers);
    }
    return true;
}

/* "db:80" gives "db", and "[::1]:80" gives "::1". */
static struct bytes host_without_port(struct bytes host)
{
    if (host.len == 0) {
        return host;
    }
    if (host.data[0] != '[') {
        return http_take_until(&host, ':');
    }
    const uint8_t *end = memchr(host.data, ']', host.len);
    return end == NULL ? host : bytes_of(host.data + 1, (size_t)(end - host.data) - 1);
}

/* ---- The request ---- */

/* The request line is checked as soon as it ends, so that a client of another protocol gets its refusal
 * without waiting for a timeout. Empty lines before the request line are ignored (2.2). */
static void http_scan_line(struct http_scan *scan, struct bytes line)
{
    struct http_request_line request;
    if (scan->has_request_line) {
        if (line.len == 0) {
            scan->result = HTTP_SCAN_WHOLE;
        }
    } else if (line.len > 0) {
        scan->has_request_line = true;
        if (!http_parse_request_line(line, &request)) {
            scan->result = HTTP_SCAN_MALFORMED;
        }
    }
}

bool http_head_is_complete(struct http_scan *scan, struct bytes input)
{
    while (scan->result == HTTP_SCAN_MORE && scan->len < input.len) {
        bool after_cr = scan->len > 0 && input.data[scan->len - 1] == '\r';
        uint8_t c = input.data[scan->len++];
        if (c == '\n') {
            struct bytes line = bytes_of(input.data + scan->line_start, scan->len - scan->line_start);
            scan->line_start = scan->len;
            http_scan_line(scan, http_take_line(&line));
        } else if (after_cr || c == 0x7f || (c < ' ' && c != '\t' && c != '\r')) {
            scan->result = HTTP_SCAN_MALFORMED;
        }
        if (scan->result == HTTP_SCAN_MORE && scan->len == HTTP_HEAD_BYTES_MAX) {
            scan->result = HTTP_SCAN_TOO_LONG;
        }
    }
    return scan->result != HTTP_SCAN_MORE;
}

/* Parse a request that the scan found whole. Returns 0, or the status code that refuses the request. */
static unsigned http_parse_whole_head(struct bytes rest, struct http_head *out)
{
    struct http_request_line request;
    scan_all_of(&rest, "\r\n");
    if (!http_parse_request_line(http_take_line(&rest), &request)) {
        return 400;
    }
    out->head_only = bytes_equal(request.method, bytes_from_text("HEAD"));
    struct http_headers headers = {0};
    for (struct bytes line = http_take_line(&rest); line.len > 0; line = http_take_line(&rest)) {
        if (!http_parse_header(line, &headers)) {
            return 400;
        }
    }
    uint64_t body_len = 0;
    if (headers.content_length.data != NULL && /* 6.3: invalid, or in conflict with Transfer-Encoding */
        (headers.has_transfer_encoding ||
            !integer_parse_digits(headers.content_length, UINT64_MAX, &body_len))) {
        return 400;
    }
    if (!out->head_only && !bytes_equal(request.method, bytes_from_text("GET"))) {
        return 405;
    }
    if (headers.has_transfer_encoding || body_len > 0) {
        return 413;
    }
    if (!http_parse_target(request.target, &out->path)) {
        return 400;
    }
    out->host = host_without_port(headers.host);
    out->authorization = headers.authorization;
    out->keep_alive = !headers.close && (!request.is_1_0 || headers.keep_alive); /* 9.3 */
    return 0;
}

static const char *http_refusal_text(unsigned code)
{
    switch (code) {
    case 405:
        return "only GET and HEAD are served\n";
    case 413:
        return "a request must have no body\n";
    case 431:
        return "a request with its headers must not be longer than 16 KiB\n";
    default:
        return "this is no request of HTTP/1.0 or HTTP/1.1\n";
    }
}

bool http_head_parse(struct bytes input, struct http_head *out)
{
    *out = (struct http_head){0};
    struct http_scan scan = {0};
    if (!http_head_is_complete(&scan, input)) {
        return false;
    }
    out->len = scan.len;
    if (scan.result == HTTP_SCAN_WHOLE) {
        out->refusal = http_parse_whole_head(bytes_of(input.data, scan.len), out);
    } else {
        out->refusal = scan.result == HTTP_SCAN_TOO_LONG ? 431 : 400;
    }
    if (out->refusal != 0) {
        out->why = http_refusal_text(out->refusal);
    }
    return true;
}

bool http_basic_decode(struct bytes authorization, uint8_t *room, struct bytes *name, struct bytes *password)
{
    const size_t scheme = strlen("Basic ");
    if (authorization.len < scheme + 4 || !http_word_is(bytes_of(authorization.data, scheme), "Basic ")) {
        return false;
    }
    const uint8_t *end = authorization.data + authorization.len;
    int len = EVP_DecodeBlock(room, authorization.data + scheme, (int)(authorization.len - scheme));
    for (int i = 1; i <= 2; i++) {
        if (end[-i] == '=') { /* OpenSSL counts the padding as decoded bytes */
            len--;
        }
    }
    const uint8_t *colon = len > 0 ? memchr(room, ':', (size_t)len) : NULL;
    if (colon == NULL) {
        return false;
    }
    *name = bytes_of(room, (size_t)(colon - room));
    *password = bytes_of(colon + 1, (size_t)len - name->len - 1);
    return true;
}

/* ---- Replies ---- */

static const char *http_reason_phrase(unsigned code)
{
    static const struct {
        unsigned code;
        const char *phrase;
    } rows[] = {
        {200, "OK"},
        {400, "Bad Request"},
        {401, "Unauthorized"},
        {403, "Forbidden"},
        {404, "Not Found"},
        {405, "Method Not Allowed"},
        {408, "Request Timeout"},
        {413, "Payload Too Large"},
        {431, "Request Header Fields Too Large"},
        {503, "Service Unavailable"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (rows[i].code == code) {
            return rows[i].phrase;
        }
    }
    return ""; /* the phrase is optional (4) */
}

void http_reply_write(const struct http_head *request, const struct http_reply *reply, struct buf *out)
{
    buf_printf(out,
        "HTTP/1.1 %u %s\r\nContent-Type: %s\r\nContent-Length: %zu\r\nConnection: %s\r\n"
        "Cache-Control: no-store\r\nX-Content-Type-Options: nosniff\r\n"
        "Cross-Origin-Resource-Policy: same-origin\r\n%s%s\r\n",
        reply->code, http_reason_phrase(reply->code),
        reply->type != NULL ? reply->type : "text/plain; charset=utf-8", reply->body.len,
        request->keep_alive ? "keep-alive" : "close", reply->code == 405 ? "Allow: GET, HEAD\r\n" : "",
        reply->headers != NULL ? reply->headers : "");
    if (!request->head_only) {
        buf_append(out, reply->body.data, reply->body.len);
    }
}
