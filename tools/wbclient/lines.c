#include "tools/wbclient/lines.h"

#include <errno.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

enum { WAIT_MS = 1000, READ_BYTES = 64 * 1024, LINE_BYTES_MAX = 128 * 1024 * 1024 };

bool lines_set_encoding(struct lines *l, const char *encoding)
{
    if (l->decoder != NULL) {
        iconv_close(l->decoder);
    }
    iconv_t decoder = iconv_open("UTF-8", encoding);
    l->decoder = (intptr_t)decoder == -1 ? NULL : decoder;
    return l->decoder != NULL;
}

void lines_deinit(struct lines *l)
{
    if (l->decoder != NULL) {
        iconv_close(l->decoder);
    }
    buf_deinit(&l->raw);
    buf_deinit(&l->text);
}

static bool lines_skip_mark(struct lines *l, const char *mark)
{
    bool found = l->raw.len >= strlen(mark) && memcmp(l->raw.data, mark, strlen(mark)) == 0;
    if (found) {
        buf_consume(&l->raw, strlen(mark));
    }
    return found;
}

static void lines_begin(struct lines *l)
{
    const char *encoding = NULL;
    if (lines_skip_mark(l, "\xef\xbb\xbf")) {
        encoding = "UTF-8";
    } else if (lines_skip_mark(l, "\xff\xfe")) {
        encoding = "UTF-16LE";
    } else if (lines_skip_mark(l, "\xfe\xff")) {
        encoding = "UTF-16BE";
    }
    if (encoding != NULL && !lines_set_encoding(l, encoding)) {
        l->problem = "this system cannot convert UTF-16: save the file as UTF-8";
    }
    l->begun = true;
}

static void lines_decode(struct lines *l)
{
    if (l->decoder == NULL) {
        buf_append(&l->text, l->raw.data, l->raw.len);
        buf_clear(&l->raw);
        return;
    }
    size_t left = l->raw.len, room = 4 * left + 4;
    char *from = (char *)l->raw.data, *to = (char *)buf_reserve(&l->text, room);
    if (to == NULL) {
        return;
    }
    /* EINVAL means that the input ends within a character. That is an error only at the end of the file. */
    if (iconv(l->decoder, &from, &left, &to, &room) == (size_t)-1 && (errno != EINVAL || l->ended)) {
        l->problem = "a character is not valid in the file's encoding";
    }
    l->text.len = (size_t)(to - (char *)l->text.data);
    buf_consume(&l->raw, l->raw.len - left);
}

static void lines_read(struct lines *l)
{
    if (l->begin > 0) {
        buf_consume(&l->text, l->begin);
        l->searched -= l->begin;
        l->begin = 0;
    }
    if (l->text.len > LINE_BYTES_MAX) {
        l->problem = "the line is longer than 128 MiB";
        return;
    }
    uint8_t *at = buf_reserve(&l->raw, READ_BYTES);
    ssize_t got = -1;
    if (at != NULL) {
        got = read(l->fd, at, READ_BYTES);
    }
    if (got < 0) {
        l->problem = strerror(errno);
        return;
    }
    l->raw.len += (size_t)got;
    l->ended = got == 0;
    /* Look for a byte-order mark as soon as that can be decided: a mark has up to three bytes, and its first
     * byte is at least 0xef. */
    if (!l->begun && (l->ended || l->raw.len >= 3 || l->raw.data[0] < 0xef)) {
        lines_begin(l);
    }
    if (l->begun && l->problem == NULL) {
        lines_decode(l);
    }
    if (l->text.failed) {
        l->problem = "out of memory";
    }
}

/* Advance `searched` to the end of the next line. Returns false if that line is not complete yet. */
static bool lines_find_end(struct lines *l)
{
    while (l->searched < l->text.len) {
        const uint8_t *at = l->text.data + l->searched;
        bool cr = *at == '\r' && l->cr_ends_line, last = l->searched + 1 == l->text.len;
        if (cr && last && !l->ended) {
            return false; /* a line feed may still follow */
        }
        l->searched++;
        if (*at == '\n' || (cr && (last || at[1] != '\n'))) {
            return true;
        }
    }
    return l->ended && l->problem == NULL && l->searched > l->begin;
}

enum lines_result lines_next(struct lines *l, bool wait, struct bytes *line)
{
    while (!lines_find_end(l)) {
        if (l->problem != NULL || l->ended) {
            return l->problem != NULL ? LINES_FAILED : LINES_END;
        }
        if (poll(&(struct pollfd){.fd = l->fd, .events = POLLIN}, 1, wait ? WAIT_MS : 0) <= 0) {
            return LINES_NOT_YET;
        }
        lines_read(l);
    }
    *line = bytes_of(l->text.data + l->begin, l->searched - l->begin);
    l->begin = l->searched;
    l->number++;
    return LINES_LINE;
}
