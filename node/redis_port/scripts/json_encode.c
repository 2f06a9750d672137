/* cjson.encode: composes the text in the engine's scratch buffer. */
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "node/redis_port/scripts/engine.h"

enum { NUMBER_STEPS = 32 };

static void append_json_word(struct script_engine *e, const char *word)
{
    engine_append(e, word, strlen(word));
}

static void refuse_to_encode(lua_State *L, int index, const char *why)
{
    luaL_error(L, "Cannot serialise %s: %s", luaL_typename(L, index), why);
}

static void encode_json_string(struct script_engine *e, struct bytes s)
{
    static const char special[] = "\"\\/\b\f\n\r\t", letters[] = "\"\\/bfnrt";
    size_t copied = 0;
    append_json_word(e, "\"");
    for (size_t i = 0; i < s.len; i++) {
        uint8_t c = s.data[i];
        if (c >= ' ' && c != 0x7f && c != '"' && c != '\\' && c != '/') {
            continue;
        }
        const char *known = memchr(special, c, sizeof special - 1);
        char escape[sizeof "\\u0000"] = {'\\', known != NULL ? letters[known - special] : '\0'};
        if (known == NULL) {
            snprintf(escape, sizeof escape, "\\u%04x", c);
        }
        engine_append(e, s.data + copied, i - copied);
        append_json_word(e, escape);
        copied = i + 1;
    }
    engine_append(e, s.data + copied, s.len - copied);
    append_json_word(e, "\"");
}

static void encode_json_number(lua_State *L, int index)
{
    struct script_engine *e = engine_of(L);
    double number = lua_tonumber(L, index);
    int invalid = e->json[JSON_ENCODE_INVALID];
    char digits[32];
    if (!isfinite(number) && !invalid) {
        refuse_to_encode(L, index, "must not be NaN or Inf");
    }
    if (!isfinite(number) && invalid == JSON_AS_NULL) {
        append_json_word(e, "null");
    } else if (isnan(number)) {
        append_json_word(e, "nan");
    } else {
        snprintf(digits, sizeof digits, "%.*g", e->json[JSON_PRECISION], number);
        append_json_word(e, digits);
    }
    engine_work(e, NUMBER_STEPS);
}

/* Return the highest index of the table on top of the stack, or 0 if the table must be encoded as an object:
 * it is empty, has a key that is not a positive integer, or is too sparse. */
static double json_array_length(lua_State *L)
{
    struct script_engine *e = engine_of(L);
    double n = 0, last = 0;
    engine_walk_table(e);
    for (lua_pushnil(L); lua_next(L, -2) != 0; n++) {
        double key = lua_type(L, -2) == LUA_TNUMBER ? lua_tonumber(L, -2) : 0;
        bool is_index = key >= 1 && key == floor(key);
        lua_pop(L, is_index ? 1 : 2);
        if (!is_index) {
            return 0;
        }
        last = fmax(last, key);
        engine_work(e, 2);
    }
    double ratio = e->json[JSON_SPARSE_RATIO];
    if (last > INT32_MAX || (ratio > 0 && last > n * ratio && last > e->json[JSON_SPARSE_SAFE])) {
        if (last <= INT32_MAX && !e->json[JSON_SPARSE_CONVERT]) {
            refuse_to_encode(L, -1, "excessively sparse array");
        }
        return 0;
    }
    return last;
}

static void encode_json_value(lua_State *L, int depth);

static void encode_json_object(lua_State *L, int depth)
{
    struct script_engine *e = engine_of(L);
    const char *separator = "";
    append_json_word(e, "{");
    for (lua_pushnil(L); lua_next(L, -2) != 0; separator = ",") {
        append_json_word(e, separator);
        if (lua_type(L, -2) == LUA_TSTRING) {
            encode_json_string(e, lua_check_bytes(L, -2));
        } else if (lua_type(L, -2) == LUA_TNUMBER) {
            append_json_word(e, "\"");
            encode_json_number(L, -2);
            append_json_word(e, "\"");
        } else {
            refuse_to_encode(L, -2, "table key must be a number or string");
        }
        append_json_word(e, ":");
        encode_json_value(L, depth);
    }
    append_json_word(e, "}");
}

static void encode_json_table(lua_State *L, int depth)
{
    struct script_engine *e = engine_of(L);
    if (depth > e->json[JSON_ENCODE_DEPTH] || !lua_checkstack(L, 4)) {
        luaL_error(L, "Cannot serialise, excessive nesting (%d)", depth);
    }
    int64_t length = (int64_t)json_array_length(L);
    if (length == 0) {
        encode_json_object(L, depth);
        return;
    }
    for (int64_t i = 1; i <= length; i++) {
        append_json_word(e, i == 1 ? "[" : ",");
        lua_rawgeti(L, -1, (int)i);
        encode_json_value(L, depth);
    }
    append_json_word(e, "]");
}

/* Pop the value on top of the stack, and append its JSON text. */
static void encode_json_value(lua_State *L, int depth)
{
    struct script_engine *e = engine_of(L);
    int type = lua_type(L, -1);
    if (type == LUA_TSTRING) {
        encode_json_string(e, lua_check_bytes(L, -1));
    } else if (type == LUA_TNUMBER) {
        encode_json_number(L, -1);
    } else if (type == LUA_TTABLE) {
        encode_json_table(L, depth + 1);
    } else if (type == LUA_TBOOLEAN) {
        append_json_word(e, lua_toboolean(L, -1) ? "true" : "false");
    } else if (type == LUA_TNIL || type == LUA_TLIGHTUSERDATA) {
        append_json_word(e, "null");
    } else {
        refuse_to_encode(L, -1, "type not supported");
    }
    lua_pop(L, 1);
}

int json_encode_for_lua(lua_State *L)
{
    luaL_argcheck(L, lua_gettop(L) == 1, 1, "expected 1 argument");
    buf_clear(&engine_of(L)->text);
    encode_json_value(L, 0);
    engine_push_text(L);
    return 1;
}
