#include "tools/wbclient/from_redis/source_url.h"

#include <stdio.h>
#include <string.h>

#include "tools/wbclient/args.h"
#include "tools/wbclient/words.h"

/* Cut *@text at @mark, which points into it, and return what follows the mark. */
static struct bytes url_cut(struct bytes *text, const uint8_t *mark)
{
    size_t before = (size_t)(mark - text->data);
    struct bytes rest = bytes_of(mark + 1, text->len - before - 1);
    text->len = before;
    return rest;
}

static bool url_take_scheme(struct bytes *text, bool *tls)
{
    static const char *const schemes[] = {"redis://", "rediss://", "valkey://", "valkeys://"};
    for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++) {
        size_t len = strlen(schemes[i]);
        if (text->len >= len && args_is(bytes_of(text->data, len), schemes[i])) {
            *text = bytes_of(text->data + len, text->len - len);
            *tls = i % 2 == 1;
            return true;
        }
    }
    return false;
}

bool source_url_has_scheme(struct bytes text)
{
    bool tls;
    return url_take_scheme(&text, &tls);
}

/* Undo the percent-encoding (RFC 3986, 2.1). */
static bool url_decode(struct bytes text, char out[SOURCE_LOGIN_BYTES])
{
    size_t len = 0;
    for (size_t i = 0; i < text.len; i++) {
        int c = text.data[i];
        if (c == '%') {
            int high = i + 2 < text.len ? words_hex_digit(text.data[i + 1]) : -1;
            int low = i + 2 < text.len ? words_hex_digit(text.data[i + 2]) : -1;
            if (high < 0 || low < 0) {
                return false;
            }
            c = high << 4 | low;
            i += 2;
        }
        if (c == 0 || len + 1 == SOURCE_LOGIN_BYTES) {
            return false;
        }
        out[len++] = (char)c;
    }
    out[len] = '\0';
    return true;
}

static bool url_parse_login(struct bytes login, struct source_url *out)
{
    const uint8_t *colon = memchr(login.data, ':', login.len);
    if (colon == NULL) {
        out->may_be_user = true;
        return url_decode(login, out->password);
    }
    struct bytes password = url_cut(&login, colon);
    return url_decode(login, out->user) && url_decode(password, out->password);
}

static bool url_parse_address(struct bytes text, struct address *out)
{
    char whole[ADDRESS_TEXT_BYTES + sizeof ":6379"];
    if (text.len == 0 || text.len >= ADDRESS_TEXT_BYTES || memchr(text.data, 0, text.len) != NULL) {
        return false;
    }
    bool has_port = text.data[text.len - 1] != ']' && memchr(text.data, ':', text.len) != NULL;
    snprintf(whole, sizeof whole, "%.*s%s", (int)text.len, (const char *)text.data, has_port ? "" : ":6379");
    return address_parse(bytes_from_text(whole), out) == STATUS_OK && out->host[0] != '\0' &&
           out->port_number != 0;
}

const char *source_url_parse(struct bytes text, struct source_url *out)
{
    *out = (struct source_url){.database = SOURCE_ALL_DATABASES};
    if (!url_take_scheme(&text, &out->tls)) {
        return "it must begin with redis://, or with rediss:// for TLS";
    }
    /* The last @ counts, because people do not encode the @, / and ? of their passwords. */
    const uint8_t *mark = memrchr(text.data, '@', text.len);
    if (mark != NULL) {
        struct bytes login = text;
        text = url_cut(&login, mark);
        if (!url_parse_login(login, out)) {
            return "write a % in the user or the password as %25; each has at most 4095 bytes, and no NUL";
        }
    }
    if (memchr(text.data, '?', text.len) != NULL) {
        return "leave out the ? and what follows it; `help import` lists the options";
    }
    mark = memchr(text.data, '/', text.len);
    struct bytes path = mark != NULL ? url_cut(&text, mark) : bytes_of(NULL, 0);
    uint64_t database;
    if (path.len > 0) {
        if (!args_number(path, INT32_MAX, &database)) {
            return "only the number of a database may follow the host, as in redis://HOST/3";
        }
        out->database = (int)database;
    }
    return url_parse_address(text, &out->address) ? NULL : "it needs one HOST, HOST:PORT or [IPV6]:PORT";
}
