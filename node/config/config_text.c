/* Converts a configuration file to UTF-8, and scans it before libconfuse does: see config_text.h. The scanner
 * must divide the text into the same tokens as libconfuse. */
#include "node/config/config_text.h"

#include <iconv.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"

#define BLANKS    " \t\r"
#define WORD_ENDS BLANKS "\n#\"'={}()+,*"
#define NO_VALUE  "the value behind = is missing"
#define UTF8_MARK "\xef\xbb\xbf"

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

bool config_begins_with_typographic_quote(const char *text)
{
    const uint8_t *c = (const uint8_t *)text;
    return (begins_with(text, "\xe2\x80") && c[2] >= 0x98 && c[2] <= 0x9f) || /* U+2018 to U+201F */
           begins_with(text, "\xc2\xab") || begins_with(text, "\xc2\xbb") ||  /* guillemets */
           c[0] == 0x84 || (c[0] >= 0x91 && c[0] <= 0x94);                    /* Windows-1252 */
}

/* ---- Encodings ---- */

/* The name of the encoding if @text is UTF-16, else NULL. A configuration begins with a byte-order mark or
 * with an ASCII character, which in UTF-16 has one zero byte. */
static const char *utf16_name(const struct buf *text)
{
    if (text->len < 2) {
        return NULL;
    }
    if (memcmp(text->data, "\xff\xfe", 2) == 0 || text->data[1] == 0) {
        return "UTF-16LE";
    }
    return memcmp(text->data, "\xfe\xff", 2) == 0 || text->data[0] == 0 ? "UTF-16BE" : NULL;
}

static bool convert_to_utf8(struct buf *text, const char *encoding)
{
    iconv_t converter = iconv_open("UTF-8", encoding);
    if ((intptr_t)converter == -1) {
        return false;
    }
    struct buf utf8 = {0};
    size_t left = text->len, room = 2 * text->len;
    char *from = (char *)text->data, *to = (char *)buf_reserve(&utf8, room);
    CHECK(to != NULL);
    bool converted = iconv(converter, &from, &left, &to, &room) != (size_t)-1;
    iconv_close(converter);
    utf8.len = (size_t)(to - (char *)utf8.data);
    buf_deinit(text);
    buf_move(text, &utf8);
    return converted;
}

bool config_text_decode(struct buf *text)
{
    const char *encoding = utf16_name(text);
    if (encoding != NULL && !convert_to_utf8(text, encoding)) {
        return false;
    }
    buf_append_u8(text, '\0');
    CHECK(!text->failed);
    char *chars = (char *)text->data;
    if (begins_with(chars, UTF8_MARK)) {
        buf_consume(text, strlen(UTF8_MARK));
    }
    if (strchr(chars, '\n') == NULL) { /* if lines end with \r alone, a comment would hide the whole file */
        for (char *c = strchr(chars, '\r'); c != NULL; c = strchr(c, '\r')) {
            *c = '\n';
        }
    }
    text->len--;
    return strlen(chars) == text->len;
}

const char *config_text_trim_secret(struct buf *text)
{
    if (!config_text_decode(text)) {
        return "it is no text in UTF-8 or UTF-16";
    }
    char *chars = (char *)text->data;
    while (text->len > 0 && strchr(BLANKS "\n", chars[text->len - 1]) != NULL) {
        chars[--text->len] = '\0';
    }
    size_t blanks = strspn(chars, BLANKS "\n");
    text->len -= blanks;
    memmove(chars, chars + blanks, text->len + 1);
    if (text->len == 0) {
        return "it is empty";
    }
    return strpbrk(chars, "\r\n") != NULL ? "it has more than one line" : NULL;
}

/* ---- Tokens, as libconfuse divides them ---- */

struct scanner {
    const char *text;
    char *at;
    int line;
    int token_line;   /* of the token before the one at hand */
    bool is_value;    /* the token at hand follows a '=' */
    bool is_database; /* the option being read is `database` */
    bool is_password;
    char *(*lookup)(const char *name);
    struct config_findings *out;
};

static void set_finding(struct config_finding *finding, int line, const char *message)
{
    if (finding->line == 0) {
        finding->line = line;
        snprintf(finding->message, sizeof finding->message, "%s", message);
    }
}

static void scanner_skip(struct scanner *s, size_t len)
{
    for (; len > 0 && *s->at != '\0'; len--) {
        if (*s->at == '\n') {
            s->line++;
        }
        s->at++;
    }
}

static bool begins_comment(const char *at)
{
    return *at == '#' || begins_with(at, "//") || begins_with(at, "/*");
}

/* Whether the line or the section ends at @at. */
static bool nothing_follows(const char *at)
{
    at += strspn(at, BLANKS);
    return strchr("\n}", *at) != NULL || begins_comment(at);
}

/* Whether @text has `user NAME {`, `tls {` or `peers {`. */
static bool opens_protecting_section(const char *text)
{
    struct bytes last = {0}, before = {0};
    while (*text != '\0') {
        if (*text == '{' &&
            (bytes_equal(before, bytes_from_text("user")) || bytes_equal(last, bytes_from_text("tls")) ||
                bytes_equal(last, bytes_from_text("peers")))) {
            return true;
        }
        size_t len = strcspn(text, WORD_ENDS);
        if (len > 0) {
            before = last;
            last = bytes_of(text, len);
            text += len;
        } else if (*text == '#') {
            text += strcspn(text, "\n");
        } else {
            text++;
        }
    }
    return false;
}

static void scan_comment(struct scanner *s)
{
    bool block = begins_with(s->at, "/*");
    const char *end = block ? strstr(s->at + 2, "*/") : strchrnul(s->at, '\n');
    if (end == NULL) {
        static const char message[] = "this comment is not closed: */ is missing";
        set_finding(&s->out->syntax, s->line, message);
        set_finding(&s->out->ignored, s->line, message);
        s->out->lost_protection_line = opens_protecting_section(s->at) ? s->line : 0;
        end = s->at + strlen(s->at);
    } else if (block) {
        end += 2;
    }
    for (; s->at < end; scanner_skip(s, 1)) {
        if (*s->at != '\n') {
            *s->at = ' ';
        }
    }
}

static bool begins_variable(const char *at)
{
    return begins_with(at, "${") && strchr(at, '}') != NULL;
}

/* Report the unset variable @name. A password may contain "${...}" by chance, so the name is shown only if it
 * looks like that of a variable. */
static void find_unset_variable(struct scanner *s, const char *name)
{
    bool plain = name[strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_")] == '\0' && s->at > s->text &&
                 strchr(BLANKS "\"'=:@/-.", s->at[-1]) != NULL;
    char message[sizeof s->out->ignored.message];
    snprintf(message, sizeof message,
        "the environment variable ${%.100s} is not set: set it, give a default as in ${NAME:-default}, or "
        "write \\$ for a plain $",
        plain ? name : "...");
    set_finding(&s->out->ignored, s->line, message);
}

static void scan_variable(struct scanner *s)
{
    char *name = s->at + 2;
    size_t len = strcspn(name, "}");
    name[len] = '\0';
    if (s->out->variable_line == 0) {
        s->out->variable_line = s->line;
    }
    bool has_default = begins_with(strchrnul(name, ':'), ":-");
    if (has_default && s->is_value && s->is_password) {
        s->out->plain_password_line = s->line;
    }
    if (strpbrk(name, has_default ? "\n" : "\n\"") != NULL) {
        set_finding(&s->out->syntax, s->line, "a ${ is not closed: add }, or write \\$ for a plain $");
    } else if (!has_default && s->lookup(name) == NULL) {
        find_unset_variable(s, name);
    }
    name[len] = '}';
    scanner_skip(s, len + 3);
}

/* Scan a quoted text, which may span lines. If its closing quote is missing, the text seems to end at the
 * opening quote of the next text. So a closing quote with a word directly behind it is reported. */
static void scan_quoted(struct scanner *s)
{
    int line = s->line;
    char quote = *s->at++;
    while (*s->at != quote && *s->at != '\0') {
        if (quote == '"' && begins_variable(s->at)) {
            scan_variable(s);
        } else {
            scanner_skip(s, *s->at == '\\' ? 2 : 1);
        }
    }
    bool closed = *s->at == quote;
    scanner_skip(s, 1);
    if (!closed || (!nothing_follows(s->at) && strchr(BLANKS "{=,;", *s->at) == NULL)) {
        set_finding(&s->out->syntax, line,
            closed && s->line == line ? "a quote is missing, or one inside a text has no \\ before it"
                                      : "a quote is not closed");
    }
}

/* Does a value without quotes continue behind its first word, which ends at @end? Example: `data_dir = my
 * data`. Another option on the same line does not count. */
static bool value_goes_on(const char *end)
{
    if (nothing_follows(end) || *end == ',') {
        return false;
    }
    const char *next = end + strspn(end, BLANKS);
    size_t len = strcspn(next, WORD_ENDS);
    return len == 0 || nothing_follows(next + len);
}

static void scan_word(struct scanner *s)
{
    size_t len = strcspn(s->at, WORD_ENDS);
    struct config_finding *syntax = &s->out->syntax;
    if (config_begins_with_typographic_quote(s->at)) {
        set_finding(syntax, s->line, "these are typographic quotes: write plain ones (\")");
    } else if (memmem(s->at, len, "\xc2\xa0", 2) != NULL || memmem(s->at, len, "\xe2\x80\x8b", 3) != NULL ||
               memmem(s->at, len, UTF8_MARK, 3) != NULL) {
        set_finding(syntax, s->line,
            "this line has an invisible character (a no-break or zero-width space): type it again");
    } else if (s->is_value && value_goes_on(s->at + len)) {
        set_finding(syntax, s->token_line,
            s->token_line < s->line ? NO_VALUE : "a value with blanks or = needs quotes at both ends");
    }
    if (!s->is_value) {
        s->is_password = len == strlen("password") && begins_with(s->at, "password");
        s->is_database = len == strlen("database") && begins_with(s->at, "database");
    }
    scanner_skip(s, len);
}

static void scan_token(struct scanner *s)
{
    int line = s->line;
    char first = *s->at;
    const char *content = first == '"' ? s->at + 1 : s->at;
    if (s->is_value && s->is_password && !begins_variable(content)) {
        s->out->plain_password_line = line;
    }
    if (first == '"' || first == '\'') {
        scan_quoted(s);
    } else if (begins_variable(s->at)) {
        scan_variable(s);
    } else if (strchr(WORD_ENDS, first) == NULL) {
        scan_word(s);
    } else if (first == '}' && s->is_value) {
        set_finding(&s->out->syntax, s->token_line, NO_VALUE);
        scanner_skip(s, 1);
    } else {
        scanner_skip(s, 1);
    }
    if (strchr(",;", s->at[-1]) != NULL && nothing_follows(s->at)) {
        set_finding(&s->out->syntax, s->line, "an option ends without , or ;");
    }
    if (s->is_value && s->is_database && s->out->secret_first_line == 0) {
        s->out->secret_first_line = line;
        s->out->secret_last_line = s->line;
    }
    s->token_line = line;
    s->is_value = first == '=';
}

void config_text_scan(char *text, char *(*lookup)(const char *name), struct config_findings *out)
{
    struct scanner s = {.text = text, .at = text, .line = 1, .lookup = lookup, .out = out};
    *out = (struct config_findings){0};
    while (*s.at != '\0') {
        if (strchr(BLANKS "\n", *s.at) != NULL) {
            scanner_skip(&s, 1);
        } else if (begins_comment(s.at)) {
            scan_comment(&s);
        } else {
            scan_token(&s);
        }
    }
    if (s.is_value) {
        set_finding(&out->syntax, s.token_line, NO_VALUE);
    }
}
