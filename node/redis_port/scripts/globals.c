/* The globals of scripts. All scripts of an engine share the globals, so they must be read-only. A script
 * sees each global table through a proxy: an empty table whose hidden metatable forwards reads and refuses
 * writes. */
#include <lua.h> /* lua-bitop.h needs this first */

#include <lua-bitop.h>
#include <lualib.h>

#include "node/redis_port/scripts/engine.h"

/* The address of this variable is the key under which a proxy's metatable stores the real table. */
static const char real_table_key;

static const char read_only_error[] = "Attempt to modify a readonly table";

/* ---- Proxies ---- */

/* If the value at @index is a proxy, push its real table and return true. */
static bool push_real_table(lua_State *L, int index)
{
    if (!lua_istable(L, index) || !lua_getmetatable(L, index)) {
        return false;
    }
    lua_pushlightuserdata(L, (void *)(uintptr_t)&real_table_key);
    lua_rawget(L, -2);
    lua_remove(L, -2);
    if (lua_isnil(L, -1)) {
        lua_pop(L, 1);
        return false;
    }
    return true;
}

void script_check_writable(lua_State *L, int index)
{
    if (push_real_table(L, index)) {
        lua_pushstring(L, read_only_error);
        lua_error(L);
    }
}

static int refuse_assignment(lua_State *L)
{
    return luaL_error(L, "%s", read_only_error);
}

/* Replace the table on top of the stack by a proxy. For the proxy, getmetatable will return the value at the
 * index @shown, or the proxy itself if @shown is 0. */
static void make_proxy(lua_State *L, int shown)
{
    int real = lua_gettop(L);
    lua_newtable(L);
    lua_createtable(L, 0, 4);
    lua_pushvalue(L, real);
    lua_setfield(L, -2, "__index");
    lua_pushcfunction(L, refuse_assignment);
    lua_setfield(L, -2, "__newindex");
    lua_pushvalue(L, shown != 0 ? shown : real + 1);
    lua_setfield(L, -2, "__metatable");
    lua_pushlightuserdata(L, (void *)(uintptr_t)&real_table_key);
    lua_pushvalue(L, real);
    lua_rawset(L, -3);
    lua_setmetatable(L, -2);
    lua_replace(L, real);
}

/* ---- Functions that bypass metatables ---- */

static int read_through_proxy(lua_State *L)
{
    if (push_real_table(L, 1)) {
        lua_replace(L, 1);
    }
    return lua_call_wrapped(L);
}

static int write_unless_proxy(lua_State *L)
{
    script_check_writable(L, 1);
    return lua_call_wrapped(L);
}

static int pairs_through_proxy(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_pushvalue(L, 1);
    lua_pushnil(L);
    return 3;
}

static int refuse_unknown_global(lua_State *L)
{
    const char *name = lua_isstring(L, 2) ? lua_tostring(L, 2) : luaL_typename(L, 2);
    return luaL_error(L, "Script attempted to access nonexistent global variable '%s'", name);
}

/* ---- The globals ---- */

/* The names that are taken from Lua's base library. Left out are functions that reach files, print or change
 * environments, and newproxy, whose finalizers would run during another script. */
static const char *const base_names[] = {"_VERSION", "assert", "error", "gcinfo", "getmetatable", "ipairs",
    "next", "rawequal", "rawget", "rawset", "select", "setmetatable", "tonumber", "tostring", "type",
    "unpack", "xpcall"};

static const struct {
    const char *name;
    lua_CFunction open;        /* creates a global of this name; NULL: start with an empty table */
    void (*add)(lua_State *L); /* adds or replaces functions; may be NULL */
} libraries[] = {
    {"coroutine", luaopen_base, NULL},
    {"table", luaopen_table, script_open_table},
    {"string", luaopen_string, script_open_string},
    {"math", luaopen_math, script_open_math},
    {"bit", luaopen_bit, script_open_bit},
    {"cjson", NULL, script_open_json},
    {"cmsgpack", NULL, script_open_msgpack},
    {"struct", NULL, script_open_struct},
    {"redis", NULL, script_open_redis},
};

static void open_libraries(lua_State *L, int globals, int empty)
{
    for (size_t i = 0; i < sizeof libraries / sizeof libraries[0]; i++) {
        if (libraries[i].open != NULL) {
            lua_pushcfunction(L, libraries[i].open);
            lua_call(L, 0, 0);
            lua_getglobal(L, libraries[i].name);
        } else {
            lua_newtable(L);
        }
        if (libraries[i].add != NULL) {
            libraries[i].add(L);
        }
        make_proxy(L, empty);
        lua_setfield(L, globals, libraries[i].name);
    }
}

/* All strings share one metatable. Make getmetatable("") return a read-only proxy instead of that table. */
static void protect_string_metatable(lua_State *L, int globals, int empty)
{
    lua_pushliteral(L, "");
    lua_getmetatable(L, -1);
    lua_newtable(L);
    lua_getfield(L, globals, "string");
    lua_setfield(L, -2, "__index");
    make_proxy(L, empty);
    lua_setfield(L, -2, "__metatable");
    lua_pop(L, 2);
}

void script_open_globals(lua_State *L)
{
    lua_newtable(L);
    make_proxy(L, 0);
    int empty = lua_gettop(L), globals = empty + 1;
    lua_newtable(L);
    open_libraries(L, globals, empty);
    lua_getfield(L, globals, "redis");
    lua_setfield(L, globals, "server"); /* Valkey's name for the same table */
    protect_string_metatable(L, globals, empty);
    for (size_t i = 0; i < sizeof base_names / sizeof base_names[0]; i++) {
        lua_getglobal(L, base_names[i]);
        lua_setfield(L, globals, base_names[i]);
    }
    script_open_base(L);
    lua_wrap_function(L, "rawget", read_through_proxy);
    lua_wrap_function(L, "next", read_through_proxy);
    lua_getfield(L, globals, "next");
    lua_pushcclosure(L, pairs_through_proxy, 1);
    lua_setfield(L, globals, "pairs");
    lua_wrap_function(L, "rawset", write_unless_proxy);
    lua_wrap_function(L, "setmetatable", write_unless_proxy);
    lua_newtable(L);
    lua_pushcfunction(L, refuse_unknown_global);
    lua_setfield(L, -2, "__index");
    lua_setmetatable(L, globals);
    lua_pushvalue(L, globals);
    make_proxy(L, empty);
    lua_pushvalue(L, -1);
    lua_setfield(L, globals, "_G");
    lua_replace(L, LUA_GLOBALSINDEX);
    lua_remove(L, empty);
}
