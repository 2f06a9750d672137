/* The table `cjson`, and its settings. */
#include "node/redis_port/scripts/engine.h"

/* The settings, each with the cjson function that sets it. A row without a function is a further argument of
 * the function above, as in encode_sparse_array(convert, ratio, safe). */
static const struct {
    const char *function;
    int initial, least, most;
    bool is_switch;
} settings[JSON_SETTINGS] = {
    [JSON_SPARSE_CONVERT] = {"encode_sparse_array", false, 0, 1, true},
    [JSON_SPARSE_RATIO] = {NULL, 2, 0, INT32_MAX, false},
    [JSON_SPARSE_SAFE] = {NULL, 10, 0, INT32_MAX, false},
    [JSON_ENCODE_DEPTH] = {"encode_max_depth", 1000, 1, INT32_MAX, false},
    [JSON_DECODE_DEPTH] = {"decode_max_depth", 1000, 1, INT32_MAX, false},
    [JSON_PRECISION] = {"encode_number_precision", 14, 1, 14, false},
    [JSON_KEEP_BUFFER] = {"encode_keep_buffer", true, 0, 1, true},
    [JSON_ENCODE_INVALID] = {"encode_invalid_numbers", false, 0, JSON_AS_NULL, true},
    [JSON_DECODE_INVALID] = {"decode_invalid_numbers", true, 0, 1, true},
};

void json_reset_settings(int values[JSON_SETTINGS])
{
    for (int i = 0; i < JSON_SETTINGS; i++) {
        values[i] = settings[i].initial;
    }
}

static int check_json_setting(lua_State *L, int argument, int setting)
{
    const char *const words[] = {"off", "on", settings[setting].most == JSON_AS_NULL ? "null" : NULL, NULL};
    if (settings[setting].is_switch) {
        if (lua_isboolean(L, argument)) {
            return lua_toboolean(L, argument);
        }
        return luaL_checkoption(L, argument, NULL, words);
    }
    lua_Integer value = luaL_checkinteger(L, argument);
    if (value < settings[setting].least || value > settings[setting].most) {
        luaL_argerror(L, argument,
            lua_pushfstring(
                L, "expected integer between %d and %d", settings[setting].least, settings[setting].most));
    }
    return (int)value;
}

/* Implements each function in `settings`; the upvalue is the index of the function's first setting. Changes
 * the settings for which an argument is given, and returns the values of all its settings. */
static int configure_json(lua_State *L)
{
    int first = (int)lua_tointeger(L, lua_upvalueindex(1)), n = first == JSON_SPARSE_CONVERT ? 3 : 1;
    int *values = engine_of(L)->json;
    luaL_argcheck(L, lua_gettop(L) <= n, n + 1, "found too many arguments");
    lua_settop(L, n);
    for (int i = first; i < first + n; i++) {
        if (!lua_isnil(L, 1 + i - first)) {
            values[i] = check_json_setting(L, 1 + i - first, i);
        }
        if (!settings[i].is_switch) {
            lua_pushinteger(L, values[i]);
        } else if (values[i] == JSON_AS_NULL) {
            lua_pushliteral(L, "null");
        } else {
            lua_pushboolean(L, values[i]);
        }
    }
    return n;
}

void script_open_json(lua_State *L)
{
    static const luaL_Reg functions[] = {
        {"encode", json_encode_for_lua}, {"decode", json_decode_for_lua}, {NULL, NULL}};
    luaL_register(L, NULL, functions);
    for (int i = 0; i < JSON_SETTINGS; i++) {
        if (settings[i].function != NULL) {
            lua_pushinteger(L, i);
            lua_pushcclosure(L, configure_json, 1);
            lua_setfield(L, -2, settings[i].function);
        }
    }
    lua_pushlightuserdata(L, NULL);
    lua_setfield(L, -2, "null");
}
