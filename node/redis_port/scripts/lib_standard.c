/* Replacements for functions of Lua's standard libraries and of `bit`. The originals would run without a
 * poll, leave state behind for the next script, or overflow. */
#include <math.h>
#include <stdlib.h>

#include "node/redis_port/scripts/engine.h"

/* ---- The base library ---- */

/* As in Redis 7.0, pcall returns the error of a command as a string, not as a table with the field `err`. */
static int base_pcall(lua_State *L)
{
    lua_settop(L, lua_gettop(L) > 0 ? lua_gettop(L) : 1);
    bool done = lua_pcall(L, lua_gettop(L) - 1, LUA_MULTRET, 0) == 0;
    if (!done && lua_istable(L, 1)) {
        lua_getfield(L, 1, "err");
        lua_remove(L, lua_toboolean(L, 2) ? 1 : 2);
    }
    lua_pushboolean(L, done);
    lua_insert(L, 1);
    return lua_gettop(L);
}

static int compile_chunk(lua_State *L, struct bytes source, const char *name)
{
    if (engine_compile(L, source, name) == 0) {
        return 1;
    }
    lua_pushnil(L);
    lua_insert(L, -2);
    return 2;
}

static int base_loadstring(lua_State *L)
{
    struct bytes source = lua_check_bytes(L, 1);
    return compile_chunk(L, source, luaL_optstring(L, 2, (const char *)source.data));
}

/* load collects all pieces before it compiles, because no Lua code may run inside the parser. */
static int base_load(lua_State *L)
{
    const char *name = luaL_optstring(L, 2, "=(load)");
    luaL_checktype(L, 1, LUA_TFUNCTION);
    luaL_Buffer source;
    luaL_buffinit(L, &source);
    for (;;) {
        lua_pushvalue(L, 1);
        lua_call(L, 0, 1);
        if (!lua_isstring(L, -1) || lua_objlen(L, -1) == 0) {
            break;
        }
        luaL_addvalue(&source);
    }
    lua_pop(L, 1);
    luaL_pushresult(&source);
    return compile_chunk(L, lua_check_bytes(L, -1), name);
}

/* A script may collect garbage, but the options that change the collector's settings do nothing. */
static int base_collectgarbage(lua_State *L)
{
    static const char *const options[] = {
        "collect", "step", "count", "stop", "restart", "setpause", "setstepmul", NULL};
    enum { COLLECT, STEP, COUNT };
    int option = luaL_checkoption(L, 1, "collect", options);
    if (option == STEP) {
        lua_pushboolean(L, lua_gc(L, LUA_GCSTEP, 0));
        return 1;
    }
    /* Finish two cycles, because the cycle under way may have marked objects that have become garbage
     * since. */
    for (int cycles = 0; option == COLLECT && cycles < 2;) {
        engine_poll(engine_of(L));
        if (lua_gc(L, LUA_GCSTEP, 0) != 0) {
            cycles++;
        }
    }
    double kib = 0;
    if (option == COUNT) {
        kib = lua_gc(L, LUA_GCCOUNT, 0) + lua_gc(L, LUA_GCCOUNTB, 0) / 1024.0;
    }
    lua_pushnumber(L, kib);
    return 1;
}

/* Check the range first, because Lua's own check overflows for a huge range. */
static int base_unpack(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    int64_t first = luaL_optint(L, 2, 1), last = luaL_optint(L, 3, (lua_Integer)lua_objlen(L, 1));
    if (last - first >= LUAI_MAXCSTACK) {
        return luaL_error(L, "too many results to unpack");
    }
    return lua_call_wrapped(L);
}

void script_open_base(lua_State *L)
{
    static const luaL_Reg functions[] = {{"pcall", base_pcall}, {"loadstring", base_loadstring},
        {"load", base_load}, {"collectgarbage", base_collectgarbage}, {NULL, NULL}};
    luaL_register(L, NULL, functions);
    lua_wrap_function(L, "unpack", base_unpack);
}

/* ---- table ---- */

/* Each move is counted as work: for a sparse table with 30 elements, Lua's # can be a billion, and
 * table.insert then makes that many moves. */
static void move_table_element(lua_State *L, struct script_engine *e, int64_t from, int64_t to)
{
    lua_rawgeti(L, 1, (int)from);
    lua_rawseti(L, 1, (int)to);
    engine_work(e, 2);
}

static int table_insert(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    script_check_writable(L, 1);
    if (lua_gettop(L) != 2 && lua_gettop(L) != 3) {
        return luaL_error(L, "wrong number of arguments to 'insert'");
    }
    int64_t end = (int64_t)lua_objlen(L, 1) + 1, at = lua_gettop(L) == 3 ? luaL_checkint(L, 2) : end;
    struct script_engine *e = engine_of(L);
    for (int64_t i = end; i > at; i--) {
        move_table_element(L, e, i - 1, i);
    }
    lua_rawseti(L, 1, (int)at);
    return 0;
}

static int table_remove(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    int last = (int)lua_objlen(L, 1), at = luaL_optint(L, 2, last);
    if (at < 1 || at > last) {
        return 0;
    }
    struct script_engine *e = engine_of(L);
    lua_rawgeti(L, 1, at);
    for (int i = at; i < last; i++) {
        move_table_element(L, e, i + 1, i);
    }
    lua_pushnil(L);
    lua_rawseti(L, 1, last);
    return 1;
}

static int table_less_than(lua_State *L)
{
    lua_pushboolean(L, lua_lessthan(L, 1, 2));
    return 1;
}

/* Supply a comparison function if the script gives none. Each call runs engine_hook, so the sort is
 * polled. */
static int table_sort(lua_State *L)
{
    if (lua_istable(L, 1) && lua_isnoneornil(L, 2)) {
        lua_settop(L, 1);
        lua_pushcfunction(L, table_less_than);
    }
    return lua_call_wrapped(L);
}

void script_open_table(lua_State *L)
{
    static const luaL_Reg functions[] = {{"insert", table_insert}, {"remove", table_remove}, {NULL, NULL}};
    luaL_register(L, NULL, functions);
    lua_wrap_function(L, "sort", table_sort);
}

/* ---- math: the generator of lrand48, as in Redis, but with a new state for each run ---- */

void script_seed_random(struct script_engine *e, uint32_t seed)
{
    e->random[0] = 0x330e;
    e->random[1] = (unsigned short)seed;
    e->random[2] = (unsigned short)(seed >> 16);
}

static int math_randomseed(lua_State *L)
{
    script_seed_random(engine_of(L), (uint32_t)luaL_checkinteger(L, 1));
    return 0;
}

static int math_random(lua_State *L)
{
    double fraction = (double)(nrand48(engine_of(L)->random) % INT32_MAX) / INT32_MAX;
    int n = lua_gettop(L);
    if (n > 2) {
        return luaL_error(L, "wrong number of arguments");
    }
    if (n > 0) {
        double low = n == 2 ? luaL_checkint(L, 1) : 1, high = luaL_checkint(L, n);
        luaL_argcheck(L, low <= high, n, "interval is empty");
        fraction = low + floor(fraction * (high - low + 1));
    }
    lua_pushnumber(L, fraction);
    return 1;
}

void script_open_math(lua_State *L)
{
    static const luaL_Reg functions[] = {
        {"random", math_random}, {"randomseed", math_randomseed}, {NULL, NULL}};
    luaL_register(L, NULL, functions);
}

/* ---- bit ---- */

/* Limit the number of digits to 8 first. The library writes outside its buffer if that number, cut to 32
 * bits, is -2^31. */
static int bit_tohex(lua_State *L)
{
    if (!lua_isnone(L, 2)) {
        lua_pushnumber(L, fmax(-8, fmin(8, luaL_checknumber(L, 2))));
        lua_replace(L, 2);
    }
    return lua_call_wrapped(L);
}

void script_open_bit(lua_State *L)
{
    lua_wrap_function(L, "tohex", bit_tohex);
}
