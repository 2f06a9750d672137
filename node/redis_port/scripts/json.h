/* Our own cjson, with the results and errors of lua-cjson 2.1. That library cannot be used: it holds memory
 * outside the Lua state, which would leak when a script is cut off, and a short text can keep it busy for
 * seconds. */
#ifndef WB_NODE_SCRIPT_JSON_H
#define WB_NODE_SCRIPT_JSON_H

#include <lua.h>

/* The settings that a script can change. They are reset for each run. */
enum json_setting {
    JSON_SPARSE_CONVERT,
    JSON_SPARSE_RATIO,
    JSON_SPARSE_SAFE,
    JSON_ENCODE_DEPTH,
    JSON_DECODE_DEPTH,
    JSON_PRECISION,
    JSON_KEEP_BUFFER,    /* without effect */
    JSON_ENCODE_INVALID, /* for NaN and infinity: 0 fails, 1 writes them, JSON_AS_NULL writes null */
    JSON_DECODE_INVALID, /* accept numbers that JSON forbids, such as 0x10, +1 and inf */
    JSON_SETTINGS
};
enum { JSON_AS_NULL = 2 };

void json_reset_settings(int settings[JSON_SETTINGS]);
/* cjson.encode and cjson.decode */
int json_encode_for_lua(lua_State *L);
int json_decode_for_lua(lua_State *L);

#endif
