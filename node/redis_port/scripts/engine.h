/* The engine's state and helpers, which all files of this folder share.
 *
 * A script is cut off by a longjmp from wherever it is, even from inside Lua's allocator, and the Lua state
 * is then freed without being used again. So no pcall, error handler or coroutine can keep a script alive.
 * The price is that a C function called by Lua must not own any resource outside the Lua state and the
 * engine, because the longjmp would leak it. */
#ifndef WB_NODE_SCRIPT_ENGINE_H
#define WB_NODE_SCRIPT_ENGINE_H

#include <setjmp.h>

#include <lauxlib.h>
#include <lua.h>

#include "node/redis_port/scripts/heap.h"
#include "node/redis_port/scripts/json.h"
#include "node/redis_port/scripts/script.h"

struct script_engine {
    lua_State *L; /* NULL: the next run opens one */
    struct script_heap heap;
    size_t memory_bytes_max, block_bytes_max;
    int hook_count; /* instructions between two polls: fewer when there are large strings or tables */
    int64_t credit; /* steps until the next poll; see engine_work */
    int globals;    /* a reference in the registry to the real table behind _G */
    int compiled;   /* a reference to the table of compiled scripts, by SHA-1 */
    /* The current run. */
    const struct script_call *call;
    jmp_buf exit;
    enum script_end end;
    int json[JSON_SETTINGS];
    unsigned protocol;           /* the RESP version set by redis.setresp */
    unsigned database;           /* changed by SELECT */
    unsigned short random[3];    /* the state of math.random */
    uint64_t command_random;     /* gives each command its redis_call.random */
    struct buf arguments, reply; /* of the command that the script is calling */
    struct arena stored_keys;    /* the stored names of that command's keys */
    struct buf text;             /* scratch space for a result string; not safe across calls into Lua */
};

/* ---- engine.c ---- */

static inline struct script_engine *engine_of(lua_State *L)
{
    void *e;
    lua_getallocf(L, &e);
    return e;
}

/* Cut the script off, and make script_run return @end. */
_Noreturn void engine_exit(struct script_engine *e, enum script_end end);
/* Ask the host whether the script may go on, and cut it off if not. */
void engine_poll(struct script_engine *e);

/* Count work that is done in C, and poll the host when enough has added up. A step is about one Lua
 * instruction, or copying ENGINE_STEP_BYTES. */
enum { ENGINE_STEP_BYTES = 32 };
static inline void engine_work(struct script_engine *e, size_t steps)
{
    e->credit -= (int64_t)steps;
    if (e->credit < 0) {
        engine_poll(e);
    }
}

/* Count the work of one traversal of a table. Counting its elements is not enough, because a traversal also
 * passes the table's empty buckets. So the cost is estimated from the largest allocation so far. */
void engine_walk_table(struct script_engine *e);

/* Append to e->text, and cut the script off if the text becomes longer than a string may be. */
void engine_append(struct script_engine *e, const void *data, size_t len);
/* Push e->text as a string, and empty it. */
void engine_push_text(lua_State *L);

/* Compile source code; bytecode is refused. The results are those of lua_load. */
int engine_compile(lua_State *L, struct bytes source, const char *name);

static inline struct bytes lua_check_bytes(lua_State *L, int index)
{
    size_t len;
    const char *data = luaL_checklstring(L, index, &len);
    return bytes_of(data, len);
}

static inline void lua_push_bytes(lua_State *L, struct bytes b)
{
    lua_pushlstring(L, b.len > 0 ? (const char *)b.data : "", b.len);
}

/* Push the field @name of the table at the absolute @index, without metamethods. Returns its type. */
static inline int lua_push_raw_field(lua_State *L, int index, const char *name)
{
    lua_pushstring(L, name);
    lua_rawget(L, index);
    return lua_type(L, -1);
}

/* Replace the function @name of the table on top by @wrapper, which can call it with lua_call_wrapped. */
static inline void lua_wrap_function(lua_State *L, const char *name, lua_CFunction wrapper)
{
    lua_getfield(L, -1, name);
    lua_pushcclosure(L, wrapper, 1);
    lua_setfield(L, -2, name);
}

/* Call the function that lua_wrap_function has replaced. It runs in the wrapper's own Lua call frame, so that
 * its errors name the right function and caller. */
static inline int lua_call_wrapped(lua_State *L)
{
    return lua_tocfunction(L, lua_upvalueindex(1))(L);
}

/* ---- globals.c ---- */

/* Give @L its read-only globals, and push the real table behind them. */
void script_open_globals(lua_State *L);
/* Raise an error if the value at @index is one of the read-only tables. */
void script_check_writable(lua_State *L, int index);

/* ---- lib_*.c: each adds its functions to the table on top of the stack ---- */

void script_open_base(lua_State *L);
void script_open_table(lua_State *L);
void script_open_math(lua_State *L);
void script_open_bit(lua_State *L);
void script_open_string(lua_State *L);
void script_open_json(lua_State *L);
void script_open_msgpack(lua_State *L);
void script_open_struct(lua_State *L);
void script_open_redis(lua_State *L);

void script_seed_random(struct script_engine *e, uint32_t seed);

/* ---- dispatch.c ---- */

/* Return the row that @args name, or NULL. */
const struct redis_command *script_find_command(const struct bytes *args, uint32_t n);
/* For a plain client, replace the keys among @args by their stored names, which are valid until the next
 * call. Returns NULL, or the error. */
const char *script_use_database(
    struct script_engine *e, const struct redis_command *command, struct bytes *args, uint32_t n);
/* Run a command of the script, and compose its reply in e->reply. */
void script_dispatch(struct script_engine *e, struct bytes *args, uint32_t n);

/* ---- convert.c ---- */

/* Push the Lua value for the @reply of a command. */
void script_push_reply(lua_State *L, struct bytes reply);
/* Push {err = @text}, with the code ERR if @text is a single word. */
void script_push_error(lua_State *L, struct bytes text);
/* Pop a value, and write it as the script's reply. */
void script_write_value(lua_State *L, struct resp_writer *w);

#endif
