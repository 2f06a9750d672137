/* Replies of commands as Lua values, and the value of a script as its reply: by the rules of "Data type
 * conversion" in Redis' Lua API reference. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/redis_port/scripts/engine.h"

enum { REPLY_DEPTH_MAX = 1000, ELEMENT_STEPS = 8 };

/* ---- From a command to Lua ---- */

/* Replace the value on top by a table that has it as its field @name. */
static void wrap_in_table(lua_State *L, const char *name)
{
    lua_createtable(L, 0, 1);
    lua_insert(L, -2);
    lua_setfield(L, -2, name);
}

void script_push_error(lua_State *L, struct bytes text)
{
    while (text.len > 0 && (text.data[text.len - 1] == '\r' || text.data[text.len - 1] == '\n')) {
        text.len--;
    }
    lua_pushstring(L, memchr(text.data, ' ', text.len) == NULL ? "ERR " : "");
    lua_push_bytes(L, text);
    lua_concat(L, 2);
    wrap_in_table(L, "err");
}

static const char *push_reply_at(lua_State *L, const char *at);

/* Push a table with the @n elements at @at of an array, a map or a set. Returns their end. */
static const char *push_reply_elements(lua_State *L, char type, long long n, const char *at)
{
    lua_newtable(L);
    for (int i = 1; i <= n; i++) {
        at = push_reply_at(L, at);
        if (type == '*') {
            lua_rawseti(L, -2, i);
            continue;
        }
        if (type == '%') {
            at = push_reply_at(L, at);
        } else {
            lua_pushboolean(L, true);
        }
        lua_rawset(L, -3);
    }
    if (type != '*') {
        wrap_in_table(L, type == '%' ? "map" : "set");
    }
    return at;
}

/* Push the value of the reply at @at, and return the end of that reply. The reply comes from our own
 * commands, so it is complete and well-formed, and is not deeply nested. */
static const char *push_reply_at(lua_State *L, const char *at)
{
    char type = *at++;
    const char *line_end = rawmemchr(at, '\r'), *next = line_end + 2;
    long long number = 0;
    if (type != '+' && type != '-' && type != '_') {
        number = strtoll(at, NULL, 10);
    }
    luaL_checkstack(L, 4, "in the reply of a command");
    engine_work(engine_of(L), ELEMENT_STEPS);
    if (type == '+' || type == '-') {
        lua_pushlstring(L, at, (size_t)(line_end - at));
        wrap_in_table(L, type == '+' ? "ok" : "err");
    } else if (type == ':') {
        lua_pushnumber(L, (double)number);
    } else if (type == ',') {
        lua_pushnumber(L, strtod(at, NULL));
        wrap_in_table(L, "double");
    } else if (type == '_') {
        lua_pushnil(L);
    } else if (number < 0) {
        lua_pushboolean(L, false);
    } else if (type == '$') {
        lua_pushlstring(L, next, (size_t)number);
        next += number + 2;
    } else {
        next = push_reply_elements(L, type, number, next);
    }
    return next;
}

void script_push_reply(lua_State *L, struct bytes reply)
{
    push_reply_at(L, (const char *)reply.data);
}

/* ---- From Lua to the client ---- */

static void write_top_value(lua_State *L, struct resp_writer *w, unsigned depth);

/* Write a reply of one line. */
static void write_line_reply(struct resp_writer *w, char type, struct bytes text)
{
    buf_append_u8(w->out, (uint8_t)type);
    for (size_t i = 0; i < text.len; i++) {
        buf_append_u8(w->out, text.data[i] == '\r' || text.data[i] == '\n' ? ' ' : text.data[i]);
    }
    buf_append(w->out, "\r\n", 2);
}

/* Write a double or a big number. RESP2 has neither type, and gets a bulk string. */
static void write_number_reply(struct resp_writer *w, char type, struct bytes digits)
{
    if (w->protocol >= 3) {
        write_line_reply(w, type, digits);
    } else {
        resp_bulk(w, digits);
    }
}

/* Each of the following functions writes a reply from the table field on top of the stack. It returns false,
 * without writing, if the field is malformed. */

static bool write_error_field(lua_State *L, struct resp_writer *w, unsigned depth)
{
    resp_error(w, lua_tostring(L, -1));
    return true;
}

static bool write_status_field(lua_State *L, struct resp_writer *w, unsigned depth)
{
    write_line_reply(w, '+', bytes_from_text(lua_tostring(L, -1)));
    return true;
}

static bool write_double_field(lua_State *L, struct resp_writer *w, unsigned depth)
{
    char digits[32];
    snprintf(digits, sizeof digits, "%.17g", lua_tonumber(L, -1));
    write_number_reply(w, ',', bytes_from_text(digits));
    return true;
}

static bool write_big_number_field(lua_State *L, struct resp_writer *w, unsigned depth)
{
    luaL_gsub(L, luaL_gsub(L, lua_tostring(L, -1), "\r", " "), "\n", " ");
    write_number_reply(w, '(', lua_check_bytes(L, -1));
    return true;
}

static bool write_verbatim_field(lua_State *L, struct resp_writer *w, unsigned depth)
{
    int field = lua_gettop(L);
    if (lua_push_raw_field(L, field, "format") != LUA_TSTRING ||
        lua_push_raw_field(L, field, "string") != LUA_TSTRING) {
        return false;
    }
    struct bytes text = lua_check_bytes(L, -1);
    if (w->protocol < 3) {
        resp_bulk(w, text);
        return true;
    }
    buf_printf(w->out, "=%zu\r\n%-3.3s:", text.len + 4, lua_tostring(L, -2));
    buf_append(w->out, text.data, text.len);
    buf_append(w->out, "\r\n", 2);
    return true;
}

static size_t count_table_pairs(lua_State *L)
{
    size_t n = 0;
    engine_walk_table(engine_of(L));
    for (lua_pushnil(L); lua_next(L, -2) != 0; n++) {
        lua_pop(L, 1);
        engine_work(engine_of(L), 2);
    }
    return n;
}

static bool write_map_field(lua_State *L, struct resp_writer *w, unsigned depth)
{
    resp_map(w, count_table_pairs(L));
    for (lua_pushnil(L); lua_next(L, -2) != 0;) {
        lua_pushvalue(L, -2);
        write_top_value(L, w, depth + 1);
        write_top_value(L, w, depth + 1);
    }
    return true;
}

static bool write_set_field(lua_State *L, struct resp_writer *w, unsigned depth)
{
    resp_set(w, count_table_pairs(L));
    for (lua_pushnil(L); lua_next(L, -2) != 0;) {
        lua_pop(L, 1);
        lua_pushvalue(L, -1);
        write_top_value(L, w, depth + 1);
    }
    return true;
}

/* A table with one of these fields becomes a reply of that type. Any other table becomes an array. */
static const struct {
    const char *name;
    int type;
    bool (*write)(lua_State *L, struct resp_writer *w, unsigned depth);
} reply_fields[] = {
    {"err", LUA_TSTRING, write_error_field},
    {"ok", LUA_TSTRING, write_status_field},
    {"double", LUA_TNUMBER, write_double_field},
    {"big_number", LUA_TSTRING, write_big_number_field},
    {"verbatim_string", LUA_TTABLE, write_verbatim_field},
    {"map", LUA_TTABLE, write_map_field},
    {"set", LUA_TTABLE, write_set_field},
};

static void write_table_reply(lua_State *L, struct resp_writer *w, unsigned depth)
{
    int table = lua_gettop(L), n = 0;
    for (size_t i = 0; i < sizeof reply_fields / sizeof reply_fields[0]; i++) {
        bool written = lua_push_raw_field(L, table, reply_fields[i].name) == reply_fields[i].type &&
                       reply_fields[i].write(L, w, depth);
        lua_settop(L, table);
        if (written) {
            return;
        }
    }
    for (;; n++) { /* the array ends at the first nil */
        lua_rawgeti(L, table, n + 1);
        bool is_end = lua_isnil(L, -1);
        lua_pop(L, 1);
        engine_work(engine_of(L), 1);
        if (is_end) {
            break;
        }
    }
    resp_array(w, (size_t)n);
    for (int i = 1; i <= n; i++) {
        lua_rawgeti(L, table, i);
        write_top_value(L, w, depth + 1);
    }
}

/* Pop the value on top of the stack, and write it as a reply. */
static void write_top_value(lua_State *L, struct resp_writer *w, unsigned depth)
{
    struct script_engine *e = engine_of(L);
    size_t before = w->out->len;
    int type = lua_type(L, -1);
    if (depth > REPLY_DEPTH_MAX || before > REDIS_REPLY_BYTES_MAX || !lua_checkstack(L, LUA_MINSTACK)) {
        engine_exit(e, SCRIPT_TOO_BIG);
    }
    if (type == LUA_TSTRING) {
        resp_bulk(w, lua_check_bytes(L, -1));
    } else if (type == LUA_TNUMBER) {
        double number = lua_tonumber(L, -1);
        resp_integer(w, number >= -0x1p63 && number < 0x1p63 ? (int64_t)number : INT64_MIN);
    } else if (type == LUA_TTABLE) {
        write_table_reply(L, w, depth);
    } else if (type == LUA_TBOOLEAN && e->protocol == 3) {
        resp_bool(w, lua_toboolean(L, -1));
    } else if (type == LUA_TBOOLEAN && lua_toboolean(L, -1)) {
        resp_integer(w, 1);
    } else {
        resp_null(w);
    }
    lua_pop(L, 1);
    engine_work(e, ELEMENT_STEPS + (w->out->len - before) / ENGINE_STEP_BYTES);
}

void script_write_value(lua_State *L, struct resp_writer *w)
{
    write_top_value(L, w, 0);
}
