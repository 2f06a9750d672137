/* Parsing has two steps. resp_scan() reads each byte once, and finds out when a command is complete and where
 * its arguments are. resp_parse() then returns them. In between, the command can stay in the input.
 *
 *   BEGIN --+--> INLINE ------------------------------> ready
 *           +--> COUNT --> HEADER <--> BODY ----------> ready
 *
 * A command above the limit goes the same way, with `skipping` set: its arguments are consumed as they
 * arrive, and its headers are still checked, so that the next command is found. */
#include "rpc/codec/resp_parser.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/integer.h"

enum stage { BEGIN, INLINE, COUNT, HEADER, BODY };

enum {
    LINE_END_BYTES = 2,
    ARG_BYTES_MIN = 6,   /* "$0\r\n\r\n" */
    SPANS_KEEP = 1024,   /* a larger `spans` array is freed after its command */
    FAST_DIGITS_MAX = 9, /* a number of this length cannot overflow */
};

/* ---- Init and deinit ---- */

static void resp_parser_reset(struct resp_parser *p)
{
    if (p->cap > SPANS_KEEP) {
        free(p->spans);
        p->spans = p->few;
        p->cap = RESP_SPANS_FEW;
    }
    if (p->skipping) {
        buf_deinit(&p->kept);
        p->kept_n = 0;
    }
    p->stage = BEGIN;
    p->ready = RESP_MORE;
    p->skipping = false;
    p->at = p->seen = 0;
    p->hidden = false;
    p->n = 0;
    p->name_len = 0;
}

void resp_parser_init(struct resp_parser *p, size_t command_bytes_max)
{
    memset(p, 0, sizeof *p);
    p->command_bytes_max = command_bytes_max;
    p->spans = p->few;
    p->cap = RESP_SPANS_FEW;
    resp_parser_reset(p);
}

void resp_parser_deinit(struct resp_parser *p)
{
    if (p->spans != p->few) {
        free(p->spans);
    }
    p->spans = p->few;
    p->cap = RESP_SPANS_FEW;
    p->n = 0;
    buf_deinit(&p->kept);
}

size_t resp_parser_bytes(const struct resp_parser *p)
{
    return p->kept.cap + (p->spans == p->few ? 0 : p->cap * sizeof *p->spans);
}

static void resp_parser_fail(struct resp_parser *p, const char *error)
{
    p->error = error;
    p->ready = RESP_BROKEN;
}

/* ---- Lines ---- */

enum found { FOUND, NOT_YET, TOO_LONG };

/* Search the current line for the character @end, and set *@index to its offset in the line. After a NUL the
 * end is never found, as in Redis, which searches with strchr. */
static enum found resp_find_line_end(struct resp_parser *p, struct bytes input, int end, size_t *index)
{
    const uint8_t *line = input.data + p->at;
    size_t there = input.len - p->at;
    size_t limit = there <= RESP_INLINE_BYTES_MAX ? there : RESP_INLINE_BYTES_MAX + 1;
    if (!p->hidden && p->seen < limit) {
        const uint8_t *from = line + p->seen;
        const uint8_t *hit = memchr(from, end, limit - p->seen);
        size_t before = hit == NULL ? limit - p->seen : (size_t)(hit - from);
        p->hidden = memchr(from, 0, before) != NULL;
        p->seen += before;
        if (hit != NULL && !p->hidden) {
            *index = p->seen;
            return FOUND;
        }
    }
    return there > RESP_INLINE_BYTES_MAX ? TOO_LONG : NOT_YET;
}

/* The fast path for the usual count or length: the character @first, a few digits, CRLF. If it returns false,
 * the caller falls back to resp_parse_line. */
static bool resp_parse_short_number(struct resp_parser *p, struct bytes input, char first, int64_t *out)
{
    const uint8_t *line = input.data + p->at;
    size_t there = input.len - p->at;
    size_t limit =
        there < 1 + FAST_DIGITS_MAX + LINE_END_BYTES ? there : 1 + FAST_DIGITS_MAX + LINE_END_BYTES;
    if (limit < 4 || line[0] != first || line[1] < '0' || line[1] > '9') {
        return false;
    }
    int64_t number = line[1] - '0';
    size_t i = 2;
    while (i + 1 < limit && line[i] >= '0' && line[i] <= '9') {
        number = number * 10 + (line[i++] - '0');
    }
    if (i + 1 >= limit || line[i] != '\r' || (line[1] == '0' && i > 2)) {
        return false;
    }
    *out = number;
    p->at += i + LINE_END_BYTES;
    p->seen = 0;
    return true;
}

/* Parse the line of a count or a length. FOUND: *@text is what follows its first character. */
static enum found resp_parse_line(struct resp_parser *p, struct bytes input, struct bytes *text)
{
    size_t index = 0;
    enum found found = resp_find_line_end(p, input, '\r', &index);
    if (found != FOUND) {
        return found;
    }
    if (input.len - p->at < index + LINE_END_BYTES) {
        return NOT_YET; /* the LF is missing; the next search resumes at the CR */
    }
    *text = index == 0 ? bytes_of(NULL, 0) : bytes_of(input.data + p->at + 1, index - 1);
    p->at += index + LINE_END_BYTES;
    p->seen = 0;
    return FOUND;
}

/* ---- Arrays ---- */

static void resp_keep_name(struct resp_parser *p, const uint8_t *data, size_t len)
{
    size_t room = sizeof p->name - p->name_len;
    size_t n = len < room ? len : room;
    if (n > 0) {
        memcpy(p->name + p->name_len, data, n);
        p->name_len += n;
    }
}

/* Note the argument @index of a skipped command, which has @len bytes. True: append these to `kept`. */
static bool resp_keep_argument(struct resp_parser *p, size_t index, size_t len)
{
    if (p->kept.len > RESP_KEPT_BYTES_MAX - RESP_KEPT_KEY_BYTES - sizeof(uint32_t)) {
        return false;
    }
    bool keeps = len <= (index % 2 == 1 ? RESP_KEPT_KEY_BYTES : RESP_KEPT_WORD_BYTES);
    uint8_t head[sizeof(uint32_t)];
    store_le32(head, keeps ? (uint32_t)len : UINT32_MAX);
    buf_append(&p->kept, head, sizeof head);
    p->kept_n++;
    return keeps;
}

static void resp_begin_skipping(struct resp_parser *p, struct bytes input)
{
    p->skipping = true;
    p->skipped = 0;
    if (p->n > 0) {
        resp_keep_name(p, input.data + p->spans[0].at, p->spans[0].len);
    }
    for (size_t i = 1; i < p->n; i++) {
        if (resp_keep_argument(p, i, p->spans[i].len)) {
            buf_append(&p->kept, input.data + p->spans[i].at, p->spans[i].len);
        }
    }
}

/* Start skipping if the command exceeds the limit, counting the @more bytes that are certain to follow. */
static inline void resp_check_size(struct resp_parser *p, struct bytes input, size_t more)
{
    if (!p->skipping && (p->at + more > p->command_bytes_max || p->args_left > RESP_COMMAND_ARGS_MAX)) {
        resp_begin_skipping(p, input);
    }
}

static void resp_scan_count(struct resp_parser *p, struct bytes input, bool *more)
{
    int64_t count;
    if (!resp_parse_short_number(p, input, '*', &count)) {
        struct bytes text;
        enum found found = resp_parse_line(p, input, &text);
        if (found == NOT_YET) {
            *more = false;
            return;
        }
        if (found == TOO_LONG) {
            resp_parser_fail(p, "ERR Protocol error: too big mbulk count string");
            return;
        }
        if (!integer_parse(text, &count) || count > RESP_ARGS_MAX) {
            resp_parser_fail(p, "ERR Protocol error: invalid multibulk length");
            return;
        }
    }
    if (count <= 0) {
        p->ready = RESP_EMPTY;
        return;
    }
    p->args_left = (size_t)count;
    p->stage = HEADER;
    resp_check_size(p, input, p->args_left * ARG_BYTES_MIN);
}

static void resp_fail_expected_dollar(struct resp_parser *p, uint8_t got)
{
    snprintf(p->error_text, sizeof p->error_text, "ERR Protocol error: expected '$', got '%c'",
        got == '\r' || got == '\n' ? ' ' : got);
    resp_parser_fail(p, p->error_text);
}

static void resp_add_span(struct resp_parser *p, size_t at, size_t len)
{
    if (p->n == p->cap) {
        size_t cap = p->cap * 2;
        if (p->spans == p->few) {
            p->spans = xmalloc(cap * sizeof *p->spans);
            memcpy(p->spans, p->few, sizeof p->few);
        } else {
            p->spans = xrealloc(p->spans, cap * sizeof *p->spans);
        }
        p->cap = cap;
    }
    p->spans[p->n++] = (struct resp_span){.at = at, .len = len};
}

static void resp_scan_header(struct resp_parser *p, struct bytes input, bool *more)
{
    int64_t len;
    size_t line = p->at;
    if (!resp_parse_short_number(p, input, '$', &len)) {
        struct bytes text;
        enum found found = resp_parse_line(p, input, &text);
        if (found == NOT_YET) {
            *more = false;
            return;
        }
        if (found == TOO_LONG) {
            resp_parser_fail(p, "ERR Protocol error: too big bulk count string");
            return;
        }
        if (input.data[line] != '$') {
            resp_fail_expected_dollar(p, input.data[line]);
            return;
        }
        if (!integer_parse(text, &len) || len < 0) {
            resp_parser_fail(p, "ERR Protocol error: invalid bulk length");
            return;
        }
    }
    if (len > RESP_BULK_BYTES_MAX) {
        resp_parser_fail(p, "ERR Protocol error: invalid bulk length");
        return;
    }
    p->body_left = (size_t)len + LINE_END_BYTES;
    p->stage = BODY;
    resp_check_size(p, input, p->body_left + (p->args_left - 1) * ARG_BYTES_MIN);
    if (p->skipping) {
        p->keeps = p->n > 0 && resp_keep_argument(p, p->n, (size_t)len);
    }
}

/* Parse a bulk string. When the command is skipped, consume what has arrived of it. */
static void resp_scan_body(struct resp_parser *p, struct bytes input, bool *more)
{
    size_t there = input.len - p->at;
    if (there < p->body_left) {
        *more = false;
        if (!p->skipping) {
            return;
        }
    }
    size_t taken = there < p->body_left ? there : p->body_left;
    if (!p->skipping) {
        resp_add_span(p, p->at, taken - LINE_END_BYTES);
    } else if (p->body_left > LINE_END_BYTES) { /* keep the text without its line end */
        size_t text_left = p->body_left - LINE_END_BYTES, len = text_left < taken ? text_left : taken;
        if (p->n == 0) {
            resp_keep_name(p, input.data + p->at, len);
        } else if (p->keeps) {
            buf_append(&p->kept, input.data + p->at, len);
        }
    }
    p->at += taken;
    p->body_left -= taken;
    if (p->body_left > 0) {
        return;
    }
    if (p->skipping) {
        p->n++; /* otherwise resp_add_span has counted the argument */
    }
    p->args_left--;
    p->stage = HEADER;
    if (p->args_left == 0) {
        p->ready = p->skipping ? RESP_TOO_BIG : RESP_COMMAND;
    }
}

/* ---- Inline commands ---- */

static bool resp_is_blank(uint8_t c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

static int resp_hex_digit(uint8_t c)
{
    if (c >= '0' && c <= '9') {
        return c - '0';
    }
    c |= 0x20;
    return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

static uint8_t resp_unescape(uint8_t c)
{
    switch (c) {
    case 'n':
        return '\n';
    case 'r':
        return '\r';
    case 't':
        return '\t';
    case 'b':
        return '\b';
    case 'a':
        return '\a';
    default:
        return c;
    }
}

/* Reads the words of an inline command. Unquoting never makes a word longer, so one allocation of the length
 * of the rest of the line has room for all quoted words. */
struct reader {
    const uint8_t *at, *end;
    uint8_t *spare; /* where the next quoted word is stored; NULL before the first one */
    uint8_t *out;   /* the current word, in `spare`; NULL if it has no quotes and is borrowed */
    size_t len;     /* of the word so far */
};

static void word_put(struct reader *r, uint8_t c)
{
    r->out[r->len++] = c;
}

/* Read a word in double quotes, with escapes; `at` is behind the first quote. False: the closing quote is
 * missing. */
static bool word_read_double_quoted(struct reader *r)
{
    while (r->at < r->end && *r->at != '"') {
        size_t left = (size_t)(r->end - r->at);
        if (*r->at == '\\' && left >= 4 && r->at[1] == 'x' && resp_hex_digit(r->at[2]) >= 0 &&
            resp_hex_digit(r->at[3]) >= 0) {
            word_put(r, (uint8_t)(resp_hex_digit(r->at[2]) * 16 + resp_hex_digit(r->at[3])));
            r->at += 4;
        } else if (*r->at == '\\' && left >= 2) {
            word_put(r, resp_unescape(r->at[1]));
            r->at += 2;
        } else {
            word_put(r, *r->at++);
        }
    }
    return r->at < r->end;
}

/* Read a word in single quotes, in which only a single quote can be escaped. */
static bool word_read_single_quoted(struct reader *r)
{
    while (r->at < r->end && *r->at != '\'') {
        if (*r->at == '\\' && r->end - r->at >= 2 && r->at[1] == '\'') {
            r->at++;
        }
        word_put(r, *r->at++);
    }
    return r->at < r->end;
}

/* Read the word at `at`. False: a quote is not closed, or something else than a blank follows the closing
 * quote. */
static bool word_read(struct reader *r, struct arena *arena, struct bytes *word)
{
    const uint8_t *start = r->at;
    r->out = NULL;
    r->len = 0;
    while (r->at < r->end && *r->at != ' ' && *r->at != '\t' && *r->at != '\r' && *r->at != '\n') {
        uint8_t c = *r->at;
        if (c != '"' && c != '\'') {
            r->len++; /* no quote so far: the word is borrowed */
            r->at++;
            continue;
        }
        r->out = r->spare != NULL ? r->spare : arena_alloc(arena, (size_t)(r->end - start));
        memcpy(r->out, start, r->len);
        r->at++;
        bool closed;
        if (c == '"') {
            closed = word_read_double_quoted(r);
        } else {
            closed = word_read_single_quoted(r);
        }
        if (!closed || (++r->at < r->end && !resp_is_blank(*r->at))) {
            return false;
        }
        r->spare = r->out + r->len;
        break;
    }
    *word = bytes_of(r->out != NULL ? r->out : start, r->len);
    return true;
}

static const uint8_t *resp_skip_blanks(const uint8_t *at, const uint8_t *end)
{
    while (at < end && resp_is_blank(*at)) {
        at++;
    }
    return at;
}

/* An upper bound of the number of words: each word begins at the start of the line or after a blank. */
static size_t resp_count_words_max(struct bytes line)
{
    size_t n = 0;
    for (size_t i = 0; i < line.len; i++) {
        if (!resp_is_blank(line.data[i]) && (i == 0 || resp_is_blank(line.data[i - 1]))) {
            n++;
        }
    }
    return n;
}

static enum resp_parsed resp_split_inline(
    struct resp_parser *p, struct bytes line, struct arena *arena, struct bytes **args, uint32_t *n)
{
    size_t most = resp_count_words_max(line);
    if (most == 0) {
        return RESP_EMPTY;
    }
    struct bytes *words = arena_alloc(arena, most * sizeof *words);
    struct reader r = {.at = line.data, .end = line.data + line.len};
    uint32_t count = 0;
    while ((r.at = resp_skip_blanks(r.at, r.end)) < r.end) {
        CHECK(count < most);
        if (!word_read(&r, arena, &words[count++])) {
            resp_parser_fail(p, "ERR Protocol error: unbalanced quotes in request");
            return RESP_BROKEN;
        }
    }
    *args = words;
    *n = count;
    return RESP_COMMAND;
}

static void resp_scan_inline(struct resp_parser *p, struct bytes input, bool *more)
{
    size_t index = 0;
    switch (resp_find_line_end(p, input, '\n', &index)) {
    case FOUND:
        p->at = index + 1;
        p->ready = RESP_COMMAND;
        break;
    case NOT_YET:
        *more = false;
        break;
    case TOO_LONG:
        resp_parser_fail(p, "ERR Protocol error: too big inline request");
        break;
    }
}

/* ---- The interface ---- */

static void resp_scan(struct resp_parser *p, struct bytes input)
{
    bool more = true;
    while (more && p->ready == RESP_MORE && p->at < input.len) {
        switch ((enum stage)p->stage) {
        case BEGIN:
            p->stage = input.data[0] == '*' ? COUNT : INLINE;
            break;
        case INLINE:
            resp_scan_inline(p, input, &more);
            break;
        case COUNT:
            resp_scan_count(p, input, &more);
            break;
        case HEADER:
            resp_scan_header(p, input, &more);
            break;
        case BODY:
            resp_scan_body(p, input, &more);
            break;
        }
    }
}

bool resp_parser_whole(struct resp_parser *p, struct bytes input)
{
    resp_scan(p, input);
    return p->ready != RESP_MORE;
}

static enum resp_parsed resp_give_inline(
    struct resp_parser *p, struct bytes input, struct arena *arena, struct bytes **args, uint32_t *n)
{
    size_t len = p->at - 1;
    if (len > 0 && input.data[len - 1] == '\r') {
        len--;
    }
    return resp_split_inline(p, bytes_of(input.data, len), arena, args, n);
}

static void resp_give_array(
    struct resp_parser *p, struct bytes input, struct arena *arena, struct bytes **args, uint32_t *n)
{
    struct bytes *out = arena_alloc(arena, p->n * sizeof *out);
    for (size_t i = 0; i < p->n; i++) {
        out[i] = bytes_of(input.data + p->spans[i].at, p->spans[i].len);
    }
    *args = out;
    *n = (uint32_t)p->n;
}

static void resp_give_kept(struct resp_parser *p, struct arena *arena, struct bytes **args, uint32_t *n)
{
    *n = p->kept.failed ? 1 : 1 + p->kept_n;
    struct bytes *out = arena_alloc(arena, *n * sizeof *out + p->name_len + p->kept.len);
    uint8_t *name = memcpy(out + *n, p->name, p->name_len), *at = name + p->name_len;
    out[0] = bytes_of(name, p->name_len);
    if (*n > 1) {
        memcpy(at, p->kept.data, p->kept.len);
    }
    for (uint32_t i = 1; i < *n; i++) {
        uint32_t len = load_le32(at);
        at += sizeof len;
        out[i] = len == UINT32_MAX ? bytes_of(NULL, 0) : bytes_of(at, len);
        at += out[i].len;
    }
    *args = out;
}

enum resp_parsed resp_parse(struct resp_parser *p, struct bytes input, struct arena *arena, size_t *consumed,
    struct bytes **args, uint32_t *n)
{
    *consumed = 0;
    if (p->ready == RESP_MORE) {
        resp_scan(p, input);
    }
    enum resp_parsed result = p->ready;
    if (result == RESP_COMMAND && p->stage == INLINE) {
        result = resp_give_inline(p, input, arena, args, n);
    } else if (result == RESP_COMMAND) {
        resp_give_array(p, input, arena, args, n);
    } else if (result == RESP_TOO_BIG) {
        resp_give_kept(p, arena, args, n);
    }
    if (result == RESP_BROKEN) {
        return result;
    }
    if (result == RESP_MORE) {
        *consumed = p->skipping ? p->at : 0;
        p->at -= *consumed;
        p->skipped += *consumed;
        return result;
    }
    if (result == RESP_TOO_BIG) {
        p->skipped += p->at;
    }
    *consumed = p->at;
    resp_parser_reset(p);
    return result;
}
