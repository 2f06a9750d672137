/* cjson.decode: a recursive descent parser that builds the values on the Lua stack. As in lua-cjson, a NUL
 * ends the text. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/redis_port/scripts/engine.h"

enum { TOKEN_STEPS = 16 };

struct json_reader {
    lua_State *L;
    struct script_engine *engine;
    const char *text, *at;
    /* the newest token */
    const char *token;
    const char *found; /* the token's name for error messages */
    /* The kind of token: the character itself for "{}[]:,", 's' for a string, 'v' for another value, NUL for
     * the end, and '?' for an invalid token. Strings and values have been pushed on the Lua stack. */
    char kind;
};

static void set_json_token(struct json_reader *r, char kind, const char *found)
{
    r->kind = kind;
    r->found = found;
}

static void refuse_json_token(const struct json_reader *r, const char *expected)
{
    luaL_error(
        r->L, "Expected %s but found %s at character %d", expected, r->found, (int)(r->token - r->text) + 1);
}

/* ---- Strings ---- */

/* Return the number of the escape \uXXXX at @at, or -1. */
static long read_utf16_unit(const char *at)
{
    char digits[5] = "";
    if (at[0] != '\\' || at[1] != 'u') {
        return -1;
    }
    for (int i = 0; i < 4; i++) {
        if (!isxdigit((uint8_t)at[2 + i])) {
            return -1;
        }
        digits[i] = at[2 + i];
    }
    return strtol(digits, NULL, 16);
}

/* Append the escape \uXXXX at r->at, or a surrogate pair of two such escapes, as UTF-8. Returns false if the
 * escape is invalid. */
static bool read_unicode_escape(struct json_reader *r)
{
    enum { ESCAPE_CHARS = 6, HIGH_SURROGATE = 0xd800, LOW_SURROGATE = 0xdc00, SURROGATES = 0x400 };
    long code = read_utf16_unit(r->at);
    bool pair = code >= HIGH_SURROGATE && code < LOW_SURROGATE + SURROGATES;
    if (code < 0 || (pair && code >= LOW_SURROGATE)) {
        return false;
    }
    if (pair) {
        long low = read_utf16_unit(r->at + ESCAPE_CHARS) - LOW_SURROGATE;
        if (low < 0 || low >= SURROGATES) {
            return false;
        }
        code = 0x10000 + (code - HIGH_SURROGATE) * SURROGATES + low;
        r->at += ESCAPE_CHARS;
    }
    r->at += ESCAPE_CHARS;
    static const uint8_t leads[] = {0, 0xc0, 0xe0, 0xf0};
    uint8_t utf8[4];
    size_t more = (code >= 0x80) + (code >= 0x800) + (code >= 0x10000); /* continuation bytes */
    for (size_t i = more; i > 0; i--, code >>= 6) {
        utf8[i] = (uint8_t)(0x80 | (code & 0x3f));
    }
    utf8[0] = (uint8_t)(leads[more] | code);
    engine_append(r->engine, utf8, 1 + more);
    return true;
}

/* Read and push a string, and return NULL. If it is invalid, return the reason, with r->at at the fault. */
static const char *read_json_string(struct json_reader *r)
{
    static const char letters[] = "\"\\/bfnrt", meanings[] = "\"\\/\b\f\n\r\t";
    buf_clear(&r->engine->text);
    for (r->at++;;) {
        size_t plain = strcspn(r->at, "\"\\");
        engine_append(r->engine, r->at, plain);
        r->at += plain;
        if (*r->at != '\\') {
            break;
        }
        const char *known = memchr(letters, r->at[1], sizeof letters - 1);
        if (known != NULL) {
            engine_append(r->engine, &meanings[known - letters], 1);
            r->at += 2;
        } else if (!read_unicode_escape(r)) {
            return r->at[1] == 'u' ? "invalid unicode escape code" : "invalid escape code";
        }
    }
    if (*r->at == '\0') {
        return "unexpected end of string";
    }
    r->at++;
    engine_push_text(r->L);
    return NULL;
}

/* ---- Tokens ---- */

/* Return whether @at begins a number that strtod accepts but JSON forbids, such as 0x10, 007, +1 or inf. */
static bool is_foreign_number(const char *at)
{
    const char *digits = at + (*at == '-');
    return *at == '+' || strncasecmp(digits, "inf", 3) == 0 || strncasecmp(digits, "nan", 3) == 0 ||
           (digits[0] == '0' && (isdigit((uint8_t)digits[1]) || tolower((uint8_t)digits[1]) == 'x'));
}

static void read_json_number(struct json_reader *r)
{
    bool usual = *r->at == '-' || isdigit((uint8_t)*r->at), foreign = is_foreign_number(r->at);
    bool allowed = foreign ? r->engine->json[JSON_DECODE_INVALID] : usual;
    char *end = NULL;
    double number = 0;
    if (allowed) {
        number = strtod(r->at, &end);
    }
    if (!allowed || end == r->at) {
        set_json_token(r, '?', allowed || usual ? "invalid number" : "invalid token");
        return;
    }
    r->at = end;
    lua_pushnumber(r->L, number);
    set_json_token(r, 'v', "T_NUMBER");
}

static bool skip_json_word(struct json_reader *r, const char *word)
{
    if (strncmp(r->at, word, strlen(word)) != 0) {
        return false;
    }
    r->at += strlen(word);
    return true;
}

static void read_json_token(struct json_reader *r)
{
    static const char marks[] = "{}[]:,";
    static const char *const names[sizeof marks] = {
        "T_OBJ_BEGIN", "T_OBJ_END", "T_ARR_BEGIN", "T_ARR_END", "T_COLON", "T_COMMA", "T_END"};
    engine_work(r->engine, TOKEN_STEPS);
    r->at += strspn(r->at, " \t\r\n");
    r->token = r->at;
    const char *mark = strchr(marks, *r->at);
    if (mark != NULL) {
        set_json_token(r, *mark, names[mark - marks]);
        if (*mark != '\0') {
            r->at++;
        }
    } else if (*r->at == '"') {
        const char *wrong = read_json_string(r);
        if (wrong != NULL) {
            r->token = r->at;
            set_json_token(r, '?', wrong);
        } else {
            set_json_token(r, 's', "T_STRING");
        }
    } else if (skip_json_word(r, "true") || skip_json_word(r, "false")) {
        lua_pushboolean(r->L, *r->token == 't');
        set_json_token(r, 'v', "T_BOOLEAN");
    } else if (skip_json_word(r, "null")) {
        lua_pushlightuserdata(r->L, NULL);
        set_json_token(r, 'v', "T_NULL");
    } else {
        read_json_number(r);
    }
}

/* ---- Values ---- */

static void finish_json_value(struct json_reader *r, int depth);

/* Read one member of an object, whose key is the newest token, and store it in the table below the key on the
 * stack. */
static void read_json_member(struct json_reader *r, int depth)
{
    if (r->kind != 's') {
        refuse_json_token(r, "object key string");
    }
    read_json_token(r);
    if (r->kind != ':') {
        refuse_json_token(r, "colon");
    }
    read_json_token(r);
    finish_json_value(r, depth);
    lua_rawset(r->L, -3);
}

static void read_json_table(struct json_reader *r, int depth)
{
    char closing = r->kind == '{' ? '}' : ']';
    if (depth > r->engine->json[JSON_DECODE_DEPTH] || !lua_checkstack(r->L, 4)) {
        luaL_error(r->L, "Found too many nested data structures (%d) at character %d", depth,
            (int)(r->at - r->text));
    }
    lua_newtable(r->L);
    read_json_token(r);
    for (int i = 1; i > 1 || r->kind != closing; i++) {
        if (closing == '}') {
            read_json_member(r, depth);
        } else {
            finish_json_value(r, depth);
            lua_rawseti(r->L, -2, i);
        }
        read_json_token(r);
        if (r->kind == closing) {
            return;
        }
        if (r->kind != ',') {
            refuse_json_token(r, closing == '}' ? "comma or object end" : "comma or array end");
        }
        read_json_token(r);
    }
}

/* Leave the value that begins with the newest token on the stack. */
static void finish_json_value(struct json_reader *r, int depth)
{
    if (r->kind == '{' || r->kind == '[') {
        read_json_table(r, depth + 1);
    } else if (r->kind != 's' && r->kind != 'v') {
        refuse_json_token(r, "value");
    }
}

int json_decode_for_lua(lua_State *L)
{
    luaL_argcheck(L, lua_gettop(L) == 1, 1, "expected 1 argument");
    struct bytes text = lua_check_bytes(L, 1);
    if (text.len >= 2 && (text.data[0] == '\0' || text.data[1] == '\0')) {
        return luaL_error(L, "JSON parser does not support UTF-16 or UTF-32");
    }
    struct json_reader r = {.L = L, .engine = engine_of(L), .text = (const char *)text.data};
    r.at = r.text;
    read_json_token(&r);
    finish_json_value(&r, 0);
    read_json_token(&r);
    if (r.kind != '\0') {
        refuse_json_token(&r, "the end");
    }
    return 1;
}
