/* cmsgpack: MessagePack (https://msgpack.org) without its types bin and ext, as Redis has it. */
#include <float.h>
#include <math.h>
#include <string.h>

#include "node/redis_port/scripts/engine.h"

enum {
    PACKED_DEPTH_MAX = 16, /* deeper tables become nil */
    UNPACKED_DEPTH_MAX = 1000,
};

/* The first byte of each type. A type with a size in its name is followed by its wider forms: MP_UINT8 + 1 is
 * uint16, MP_UINT8 + 2 is uint32, and so on. */
enum {
    MP_FIXMAP = 0x80,
    MP_FIXARRAY = 0x90,
    MP_FIXSTR = 0xa0,
    MP_NIL = 0xc0,
    MP_FALSE = 0xc2,
    MP_TRUE = 0xc3,
    MP_FLOAT32 = 0xca,
    MP_FLOAT64 = 0xcb,
    MP_UINT8 = 0xcc,
    MP_INT8 = 0xd0,
    MP_STR8 = 0xd9,
    MP_ARRAY16 = 0xdc,
    MP_MAP16 = 0xde,
    MP_NEGATIVE_FIXINT = 0xe0,
};

/* ---- Packing ---- */

/* Append @first, and the low @size bytes of @number. */
static void pack_head(struct script_engine *e, unsigned first, uint64_t number, unsigned size)
{
    uint8_t head[1 + sizeof number] = {(uint8_t)first};
    for (unsigned i = size; i > 0; i--, number >>= 8) {
        head[i] = (uint8_t)number;
    }
    engine_append(e, head, 1 + size);
}

/* Append @number in the narrowest form of a type, such as uint8 or uint16, that has room for all bits of
 * @range. @first is the first byte of the type's narrowest form, which has @size bytes. */
static void pack_smallest(
    struct script_engine *e, unsigned first, unsigned size, uint64_t number, uint64_t range)
{
    for (; size < sizeof range && range >> (8 * size) != 0; size *= 2) {
        first++;
    }
    pack_head(e, first, number, size);
}

static void pack_number(struct script_engine *e, double number)
{
    if (number >= -0x1p63 && number < 0x1p63 && number == floor(number)) {
        uint64_t bits = (uint64_t)(int64_t)number;
        if (number >= -32 && number < 128) {
            pack_head(e, bits & 0xff, 0, 0);
        } else if (number < 0) {
            /* A negative number needs as many bits as its complement, plus one for the sign. */
            pack_smallest(e, MP_INT8, 1, bits, ~bits << 1);
        } else {
            pack_smallest(e, MP_UINT8, 1, bits, bits);
        }
    } else if (isinf(number) || (fabs(number) <= FLT_MAX && (float)number == number)) {
        float single = (float)number;
        uint32_t bits;
        memcpy(&bits, &single, sizeof bits);
        pack_head(e, MP_FLOAT32, bits, sizeof bits);
    } else {
        uint64_t bits;
        memcpy(&bits, &number, sizeof bits);
        pack_head(e, MP_FLOAT64, bits, sizeof bits);
    }
}

static void pack_string(struct script_engine *e, struct bytes s)
{
    if (s.len < 32) {
        pack_head(e, MP_FIXSTR | (unsigned)s.len, 0, 0);
    } else {
        pack_smallest(e, MP_STR8, 1, s.len, s.len);
    }
    engine_append(e, s.data, s.len);
}

static void pack_top_value(lua_State *L, unsigned depth);

/* A table is packed as an array if its keys are exactly 1 to n, and otherwise as a map. */
static void pack_table(lua_State *L, unsigned depth)
{
    struct script_engine *e = engine_of(L);
    unsigned n = 0;
    double last = 0;
    luaL_checkstack(L, 4, "in cmsgpack.pack");
    engine_walk_table(e);
    for (lua_pushnil(L); lua_next(L, -2) != 0; n++) {
        lua_pop(L, 1);
        double key = lua_type(L, -1) == LUA_TNUMBER ? lua_tonumber(L, -1) : 0;
        last = fmax(last, key >= 1 && key == floor(key) ? key : INFINITY);
        engine_work(e, 4);
    }
    bool array = last == n;
    if (n < 16) {
        pack_head(e, (array ? MP_FIXARRAY : MP_FIXMAP) | n, 0, 0);
    } else {
        pack_smallest(e, array ? MP_ARRAY16 : MP_MAP16, 2, n, n);
    }
    if (array) {
        for (int i = 1; i <= (int)n; i++) {
            lua_rawgeti(L, -1, i);
            pack_top_value(L, depth + 1);
        }
        return;
    }
    for (lua_pushnil(L); lua_next(L, -2) != 0;) {
        lua_pushvalue(L, -2);
        pack_top_value(L, depth + 1);
        pack_top_value(L, depth + 1);
    }
}

/* Pop the value on top of the stack, and append its packed form. */
static void pack_top_value(lua_State *L, unsigned depth)
{
    struct script_engine *e = engine_of(L);
    int type = lua_type(L, -1);
    if (type == LUA_TSTRING) {
        pack_string(e, lua_check_bytes(L, -1));
    } else if (type == LUA_TNUMBER) {
        pack_number(e, lua_tonumber(L, -1));
    } else if (type == LUA_TTABLE && depth < PACKED_DEPTH_MAX) {
        pack_table(L, depth);
    } else if (type == LUA_TBOOLEAN) {
        pack_head(e, lua_toboolean(L, -1) ? MP_TRUE : MP_FALSE, 0, 0);
    } else {
        pack_head(e, MP_NIL, 0, 0);
    }
    lua_pop(L, 1);
}

static int msgpack_pack(lua_State *L)
{
    int n = lua_gettop(L);
    luaL_argcheck(L, n > 0, 0, "MessagePack pack needs input.");
    buf_clear(&engine_of(L)->text);
    for (int i = 1; i <= n; i++) {
        lua_pushvalue(L, i);
        pack_top_value(L, 0);
    }
    engine_push_text(L);
    return 1;
}

/* ---- Unpacking ---- */

static struct bytes unpack_bytes(lua_State *L, struct bytes *rest, uint64_t len)
{
    if (len > rest->len) {
        luaL_error(L, "Missing bytes in input.");
    }
    struct bytes taken = bytes_of(rest->data, len);
    *rest = bytes_of(rest->data + len, rest->len - len);
    return taken;
}

static uint64_t unpack_unsigned(lua_State *L, struct bytes *rest, unsigned size)
{
    struct bytes b = unpack_bytes(L, rest, size);
    uint64_t number = 0;
    for (size_t i = 0; i < b.len; i++) {
        number = number << 8 | b.data[i];
    }
    return number;
}

static double unpack_number(lua_State *L, struct bytes *rest, unsigned first)
{
    if (first == MP_FLOAT32) {
        uint32_t bits = (uint32_t)unpack_unsigned(L, rest, sizeof bits);
        float single;
        memcpy(&single, &bits, sizeof single);
        return single;
    }
    static const uint64_t signs[] = {0x80, 0x8000, 0x80000000, 0x8000000000000000};
    uint64_t bits = unpack_unsigned(L, rest, 1U << (first & 3)), sign = signs[first & 3];
    if (first == MP_FLOAT64) {
        double number;
        memcpy(&number, &bits, sizeof number);
        return number;
    }
    if (first < MP_INT8) {
        return (double)bits;
    }
    return (double)(int64_t)((bits ^ sign) - sign); /* extends the sign */
}

static void unpack_next_value(lua_State *L, struct bytes *rest, unsigned depth);

static void unpack_table(lua_State *L, struct bytes *rest, unsigned depth, bool array, uint64_t n)
{
    if (depth == UNPACKED_DEPTH_MAX) {
        luaL_error(L, "Too many nested tables in input.");
    }
    lua_newtable(L);
    for (uint64_t i = 1; i <= n; i++) {
        if (array) {
            lua_pushnumber(L, (double)i);
        } else {
            unpack_next_value(L, rest, depth + 1);
        }
        unpack_next_value(L, rest, depth + 1);
        lua_rawset(L, -3);
    }
}

static void unpack_next_value(lua_State *L, struct bytes *rest, unsigned depth)
{
    unsigned first = (unsigned)unpack_unsigned(L, rest, 1);
    luaL_checkstack(L, 2, "too many return values at once; use unpack_one or unpack_limit instead.");
    engine_work(engine_of(L), 4);
    if (first < MP_FIXMAP || first >= MP_NEGATIVE_FIXINT) {
        lua_pushinteger(L, (int8_t)first);
    } else if (first < MP_FIXSTR) {
        unpack_table(L, rest, depth, first >= MP_FIXARRAY, first & 0xf);
    } else if (first < MP_NIL) {
        lua_push_bytes(L, unpack_bytes(L, rest, first & 0x1f));
    } else if (first == MP_NIL) {
        lua_pushnil(L);
    } else if (first == MP_FALSE || first == MP_TRUE) {
        lua_pushboolean(L, first == MP_TRUE);
    } else if (first >= MP_FLOAT32 && first < MP_INT8 + 4) {
        lua_pushnumber(L, unpack_number(L, rest, first));
    } else if (first >= MP_ARRAY16) {
        unpack_table(L, rest, depth, first < MP_MAP16, unpack_unsigned(L, rest, 2U << (first & 1)));
    } else if (first >= MP_STR8) {
        lua_push_bytes(L, unpack_bytes(L, rest, unpack_unsigned(L, rest, 1U << (first - MP_STR8))));
    } else {
        luaL_error(L, "Bad data format in input.");
    }
}

/* Return to Lua the offset of the next value (-1 at the end), followed by up to @limit values from @offset
 * on. If @limit and @offset are both 0, return all values and no offset. */
static int unpack_values(lua_State *L, lua_Integer limit, lua_Integer offset)
{
    struct bytes all = lua_check_bytes(L, 1), rest = all;
    bool everything = limit == 0 && offset == 0;
    if (offset < 0 || limit < 0) {
        return luaL_error(
            L, "Invalid request to unpack with offset of %d and limit of %d.", (int)offset, (int)limit);
    }
    if ((size_t)offset > all.len) {
        return luaL_error(L, "Start offset %d greater than input length %d.", (int)offset, (int)all.len);
    }
    lua_settop(L, 1);
    unpack_bytes(L, &rest, (uint64_t)offset);
    while (rest.len > 0 && (everything || lua_gettop(L) - 1 < limit)) {
        unpack_next_value(L, &rest, 0);
    }
    if (!everything) {
        lua_pushinteger(L, rest.len == 0 ? -1 : (lua_Integer)(all.len - rest.len));
        lua_insert(L, 2);
    }
    return lua_gettop(L) - 1;
}

static int msgpack_unpack(lua_State *L)
{
    return unpack_values(L, 0, 0);
}

static int msgpack_unpack_one(lua_State *L)
{
    return unpack_values(L, 1, luaL_optinteger(L, 2, 0));
}

static int msgpack_unpack_limit(lua_State *L)
{
    lua_Integer limit = luaL_checkinteger(L, 2);
    return unpack_values(L, limit, luaL_optinteger(L, 3, 0));
}

void script_open_msgpack(lua_State *L)
{
    static const luaL_Reg functions[] = {{"pack", msgpack_pack}, {"unpack", msgpack_unpack},
        {"unpack_one", msgpack_unpack_one}, {"unpack_limit", msgpack_unpack_limit}, {NULL, NULL}};
    luaL_register(L, NULL, functions);
}
