/* The table `redis`, which is also `server`: see the Lua API references of Redis and Valkey. */
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "node/redis_port/commands/local/local_util.h"
#include "node/redis_port/commands/rights.h"
#include "node/redis_port/scripts/engine.h"

enum { REPL_ALL = 3, LOG_LINE_BYTES = 1024 };
enum { VERSION_NUMBER = 0x07000f }; /* LOCAL_REDIS_VERSION, a byte for each part */

static int raise_redis_error(lua_State *L, const char *text)
{
    script_push_error(L, bytes_from_text(text));
    return lua_error(L);
}

/* ---- Commands ---- */

/* Replace the number at @index by its text. Lua's own conversion keeps only 14 digits, and so writes large
 * integers with an exponent. */
static void number_to_argument(lua_State *L, int index)
{
    double number = lua_tonumber(L, index);
    char text[32];
    if (fabs(number) < 1e15 && number == floor(number) && !signbit(number)) {
        snprintf(text, sizeof text, "%lld", (long long)number); /* much faster */
    } else {
        snprintf(text, sizeof text, "%.17g", number);
    }
    lua_pushstring(L, text);
    lua_replace(L, index);
}

/* Convert the arguments of the Lua call to those of a command. Returns NULL after pushing an error. */
static struct bytes *collect_command_arguments(lua_State *L)
{
    struct script_engine *e = engine_of(L);
    size_t bytes = 0;
    int n = lua_gettop(L);
    if (n == 0) {
        script_push_error(
            L, bytes_from_text("ERR Please specify at least one argument for this redis lib call"));
        return NULL;
    }
    struct bytes *args = (void *)buf_reserve(&e->arguments, (size_t)n * sizeof *args);
    for (int i = 1; i <= n; i++) {
        if (lua_type(L, i) == LUA_TNUMBER) {
            number_to_argument(L, i);
        } else if (lua_type(L, i) != LUA_TSTRING) {
            script_push_error(
                L, bytes_from_text("ERR Lua redis lib command arguments must be strings or integers"));
            return NULL;
        }
        args[i - 1] = lua_check_bytes(L, i);
        bytes += args[i - 1].len;
    }
    if (bytes > e->block_bytes_max) { /* one string can be passed thousands of times */
        engine_exit(e, SCRIPT_NO_MEMORY);
    }
    engine_work(e, bytes / ENGINE_STEP_BYTES);
    return args;
}

/* Run the command and push its reply. Returns false if the reply is an error. */
static bool push_command_reply(lua_State *L)
{
    struct script_engine *e = engine_of(L);
    struct bytes *args = collect_command_arguments(L);
    if (args == NULL) {
        return false;
    }
    script_dispatch(e, args, (uint32_t)lua_gettop(L));
    if (e->reply.failed) {
        engine_exit(e, SCRIPT_NO_MEMORY);
    }
    lua_settop(L, 0); /* the arguments may have filled the stack */
    script_push_reply(L, buf_bytes(&e->reply));
    return e->reply.data[0] != '-';
}

static int lua_redis_call(lua_State *L)
{
    if (!push_command_reply(L)) {
        return lua_error(L);
    }
    return 1;
}

static int lua_redis_pcall(lua_State *L)
{
    push_command_reply(L);
    return 1;
}

static int lua_redis_acl_check_cmd(lua_State *L)
{
    const struct script_call *call = engine_of(L)->call;
    uint32_t n = (uint32_t)lua_gettop(L);
    struct bytes *args = collect_command_arguments(L);
    if (args == NULL) {
        return lua_error(L);
    }
    const struct redis_command *command = script_find_command(args, n);
    if (command == NULL) {
        return raise_redis_error(L, "ERR Invalid command passed to redis.acl_check_cmd()");
    }
    const struct user *user = call->host->user(call->data);
    bool named = script_use_database(engine_of(L), command, args, n) == NULL;
    lua_pushboolean(L, named && redis_may_run(user, command, args, n) &&
                           redis_forbidden_key(user, command, args, n) == NULL);
    return 1;
}

static int lua_redis_setresp(lua_State *L)
{
    double version = trunc(lua_tonumber(L, 1));
    if (lua_gettop(L) != 1) {
        return raise_redis_error(L, "ERR redis.setresp() requires one argument.");
    }
    if (version != 2 && version != 3) {
        return raise_redis_error(L, "ERR RESP version must be 2 or 3.");
    }
    engine_of(L)->protocol = (unsigned)version;
    return 0;
}

/* ---- Replies ---- */

static bool has_one_string_argument(lua_State *L)
{
    if (lua_gettop(L) == 1 && lua_type(L, 1) == LUA_TSTRING) {
        return true;
    }
    script_push_error(L, bytes_from_text("ERR wrong number or type of arguments"));
    return false;
}

static int lua_redis_error_reply(lua_State *L)
{
    if (has_one_string_argument(L)) {
        const char *text = lua_tostring(L, 1);
        script_push_error(L, bytes_from_text(text[0] == '-' ? text + 1 : text));
    }
    return 1;
}

static int lua_redis_status_reply(lua_State *L)
{
    if (has_one_string_argument(L)) {
        lua_createtable(L, 0, 1);
        lua_insert(L, 1);
        lua_setfield(L, 1, "ok");
    }
    return 1;
}

/* ---- Others ---- */

static int lua_redis_sha1hex(lua_State *L)
{
    if (lua_gettop(L) != 1) {
        return raise_redis_error(L, "ERR wrong number of arguments");
    }
    char sha[SCRIPT_SHA_CHARS + 1];
    script_sha(lua_isstring(L, 1) ? lua_check_bytes(L, 1) : bytes_from_text(""), sha);
    lua_pushstring(L, sha);
    return 1;
}

static int lua_redis_log(lua_State *L)
{
    struct script_engine *e = engine_of(L);
    double level = trunc(lua_tonumber(L, 1));
    if (lua_gettop(L) < 2) {
        return raise_redis_error(L, "ERR redis.log() requires two arguments or more.");
    }
    if (!lua_isnumber(L, 1)) {
        return raise_redis_error(L, "ERR First argument must be a number (log level).");
    }
    if (!(level >= SCRIPT_LOG_DEBUG && level <= SCRIPT_LOG_WARNING)) {
        return raise_redis_error(L, "ERR Invalid debug level.");
    }
    buf_clear(&e->text);
    for (int i = 2; i <= lua_gettop(L) && e->text.len < LOG_LINE_BYTES; i++) {
        if (lua_isstring(L, i)) {
            buf_printf(
                &e->text, "%s%.*s", i > 2 ? " " : "", LOG_LINE_BYTES - (int)e->text.len, lua_tostring(L, i));
        }
    }
    e->call->host->log(e->call->data, (enum script_log_level)level, buf_bytes(&e->text));
    return 0;
}

/* redis.set_repl only checks its argument, because all writes are always replicated. */
static int lua_redis_set_repl(lua_State *L)
{
    double flags = trunc(lua_tonumber(L, 1));
    if (lua_gettop(L) != 1) {
        return raise_redis_error(L, "ERR redis.set_repl() requires two arguments.");
    }
    if (!(flags >= 0 && flags <= REPL_ALL)) {
        return raise_redis_error(
            L, "ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
    }
    return 0;
}

static int lua_redis_replicate_commands(lua_State *L)
{
    lua_pushboolean(L, true);
    return 1;
}

/* redis.breakpoint and redis.debug are for Redis' debugger, and do nothing without one. */
static int lua_redis_breakpoint(lua_State *L)
{
    lua_pushboolean(L, false);
    return 1;
}

static int lua_redis_debug(lua_State *L)
{
    return 0;
}

void script_open_redis(lua_State *L)
{
    static const luaL_Reg functions[] = {{"call", lua_redis_call}, {"pcall", lua_redis_pcall},
        {"acl_check_cmd", lua_redis_acl_check_cmd}, {"setresp", lua_redis_setresp},
        {"error_reply", lua_redis_error_reply}, {"status_reply", lua_redis_status_reply},
        {"sha1hex", lua_redis_sha1hex}, {"log", lua_redis_log}, {"set_repl", lua_redis_set_repl},
        {"replicate_commands", lua_redis_replicate_commands}, {"breakpoint", lua_redis_breakpoint},
        {"debug", lua_redis_debug}, {NULL, NULL}};
    static const struct {
        const char *name;
        int value;
    } constants[] = {{"LOG_DEBUG", SCRIPT_LOG_DEBUG}, {"LOG_VERBOSE", SCRIPT_LOG_VERBOSE},
        {"LOG_NOTICE", SCRIPT_LOG_NOTICE}, {"LOG_WARNING", SCRIPT_LOG_WARNING}, {"REPL_NONE", 0},
        {"REPL_AOF", 1}, {"REPL_SLAVE", 2}, {"REPL_REPLICA", 2}, {"REPL_ALL", REPL_ALL},
        {"REDIS_VERSION_NUM", VERSION_NUMBER}, {"VALKEY_VERSION_NUM", VERSION_NUMBER}};
    luaL_register(L, NULL, functions);
    for (size_t i = 0; i < sizeof constants / sizeof constants[0]; i++) {
        lua_pushinteger(L, constants[i].value);
        lua_setfield(L, -2, constants[i].name);
    }
    lua_pushliteral(L, LOCAL_REDIS_VERSION);
    lua_setfield(L, -2, "REDIS_VERSION");
    lua_pushliteral(L, LOCAL_REDIS_VERSION);
    lua_setfield(L, -2, "VALKEY_VERSION");
    lua_pushliteral(L, "wbcache");
    lua_setfield(L, -2, "SERVER_NAME");
}
