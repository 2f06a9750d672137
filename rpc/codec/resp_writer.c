#include "rpc/codec/resp_writer.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/integer.h"

enum { NUMBER_BYTES = 24, ERROR_BYTES = 1024 };

/* ---- Pieces ---- */

/* Write a type's character, a number and the line's end, with one append. */
static void resp_put_header(struct resp_writer *w, char type, int64_t number)
{
    char line[NUMBER_BYTES + 3];
    char *end = line + sizeof line;
    *--end = '\n';
    *--end = '\r';
    char *begin = integer_print_before(end, number);
    *--begin = type;
    buf_append(w->out, begin, (size_t)(line + sizeof line - begin));
}

static void resp_put_raw(struct resp_writer *w, const char *text)
{
    buf_append(w->out, text, strlen(text));
}

/* Write "-" and @len bytes of @text. A line end would end the reply, so it becomes a blank. */
static void resp_put_error(struct resp_writer *w, const char *text, size_t len)
{
    while (len > 0 && (text[len - 1] == '\r' || text[len - 1] == '\n')) {
        len--;
    }
    uint8_t *at = buf_reserve(w->out, len + 3);
    if (at == NULL) {
        return;
    }
    *at++ = '-';
    for (size_t i = 0; i < len; i++) {
        *at++ = (uint8_t)(text[i] == '\r' || text[i] == '\n' ? ' ' : text[i]);
    }
    *at++ = '\r';
    *at = '\n';
    w->out->len += len + 3;
}

/* ---- Replies ---- */

void resp_simple(struct resp_writer *w, const char *text)
{
    size_t len = strlen(text);
    uint8_t *at = buf_reserve(w->out, len + 3);
    if (at == NULL) {
        return;
    }
    *at = '+';
    memcpy(at + 1, text, len);
    memcpy(at + 1 + len, "\r\n", 2);
    w->out->len += len + 3;
}

void resp_error(struct resp_writer *w, const char *text)
{
    resp_put_error(w, text, strlen(text));
}

void resp_error_of(struct resp_writer *w, const char *format, ...)
{
    char text[ERROR_BYTES + 1];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    resp_put_error(w, text, strlen(text));
}

void resp_integer(struct resp_writer *w, int64_t number)
{
    resp_put_header(w, ':', number);
}

/* Large replies consist of these, so the pieces are written in place and not appended one by one. */
void resp_bulk(struct resp_writer *w, struct bytes bytes)
{
    char digits[NUMBER_BYTES], *end = digits + sizeof digits;
    uint8_t *at = buf_reserve(w->out, NUMBER_BYTES + 3 + bytes.len + 2);
    if (at == NULL) {
        return;
    }
    *at++ = '$';
    for (const char *digit = integer_print_before(end, (int64_t)bytes.len); digit < end; digit++) {
        *at++ = (uint8_t)*digit;
    }
    *at++ = '\r';
    *at++ = '\n';
    if (bytes.len > 0) {
        memcpy(at, bytes.data, bytes.len);
        at += bytes.len;
    }
    *at++ = '\r';
    *at++ = '\n';
    w->out->len = (size_t)(at - w->out->data);
}

void resp_text(struct resp_writer *w, const char *text)
{
    resp_bulk(w, bytes_of(text, strlen(text)));
}

void resp_number_text(struct resp_writer *w, int64_t number)
{
    char text[NUMBER_BYTES];
    char *end = text + sizeof text;
    char *begin = integer_print_before(end, number);
    resp_bulk(w, bytes_of(begin, (size_t)(end - begin)));
}

void resp_double(struct resp_writer *w, struct bytes text)
{
    if (w->protocol < 3) {
        resp_bulk(w, text);
        return;
    }
    buf_append_u8(w->out, ',');
    buf_append(w->out, text.data, text.len);
    buf_append(w->out, "\r\n", 2);
}

void resp_null(struct resp_writer *w)
{
    resp_put_raw(w, w->protocol >= 3 ? "_\r\n" : "$-1\r\n");
}

void resp_null_array(struct resp_writer *w)
{
    resp_put_raw(w, w->protocol >= 3 ? "_\r\n" : "*-1\r\n");
}

void resp_array(struct resp_writer *w, size_t n)
{
    resp_put_header(w, '*', (int64_t)n);
}

void resp_map(struct resp_writer *w, size_t n)
{
    if (w->protocol >= 3) {
        resp_put_header(w, '%', (int64_t)n);
    } else {
        resp_put_header(w, '*', 2 * (int64_t)n);
    }
}

void resp_set(struct resp_writer *w, size_t n)
{
    resp_put_header(w, w->protocol >= 3 ? '~' : '*', (int64_t)n);
}

void resp_push(struct resp_writer *w, size_t n)
{
    resp_put_header(w, w->protocol >= 3 ? '>' : '*', (int64_t)n);
}

void resp_bool(struct resp_writer *w, bool value)
{
    if (w->protocol >= 3) {
        resp_put_raw(w, value ? "#t\r\n" : "#f\r\n");
    } else {
        resp_put_header(w, ':', value ? 1 : 0);
    }
}

void resp_verbatim(struct resp_writer *w, struct bytes text)
{
    if (w->protocol >= 3) {
        resp_put_header(w, '=', (int64_t)(strlen("txt:") + text.len));
        resp_put_raw(w, "txt:");
        buf_append(w->out, text.data, text.len);
        resp_put_raw(w, "\r\n");
    } else {
        resp_bulk(w, text);
    }
}
