/* A Lua state from its first script to its end: limits of memory and time, compiling, running. */
#include "node/redis_port/scripts/engine.h"

#include <stdlib.h>
#include <string.h>

#include "node/redis_port/commands/database.h"
#include "proto/base/alloc.h"

enum {
    POLL_STEPS = 1024,
    /* A single instruction can copy or compare the largest string, and a single call can move the largest
     * table. So the number of instructions between polls is lowered until they can touch at most this many
     * bytes. */
    POLL_BYTES = 1024 * 1024,
    HOOK_COUNT_OF_ARRAYS = 4,
    HOOK_COUNT_MAX = 256,
    ALLOCATION_STEPS = 4,
    SOURCE_PIECE_BYTES = 64,
    KEPT_BUFFER_BYTES = 64 * 1024,
};

/* ---- Limits ---- */

void engine_exit(struct script_engine *e, enum script_end end)
{
    e->end = end;
    longjmp(e->exit, 1);
}

void engine_poll(struct script_engine *e)
{
    e->credit = POLL_STEPS;
    if (!e->call->host->poll(e->call->data)) {
        engine_exit(e, SCRIPT_INTERRUPTED);
    }
}

void engine_walk_table(struct script_engine *e)
{
    engine_work(e, POLL_STEPS / (size_t)e->hook_count);
}

/* Lua calls this after hook_count instructions, and at each function call. Calls must count, because a C
 * function such as table.foreach can call other C functions without executing any instruction. A coroutine
 * has its own hook count, which engine_poll_more_often cannot lower, so that count is set to 1 at the
 * coroutine's first call. */
static void engine_hook(lua_State *L, lua_Debug *event)
{
    struct script_engine *e = engine_of(L);
    if (L != e->L && lua_gethookcount(L) != 1) {
        lua_sethook(L, engine_hook, LUA_MASKCOUNT | LUA_MASKCALL, 1);
    }
    if (event->event == LUA_HOOKCOUNT && L == e->L) {
        engine_poll(e);
    } else {
        engine_walk_table(e);
    }
}

/* Lower hook_count because a large block was allocated. @grows means a reallocation, so the block is usually
 * an array, and not a string. Large arrays are common and a poll at every instruction would make them slow,
 * so for them the count stays at least HOOK_COUNT_OF_ARRAYS. */
static void engine_poll_more_often(struct script_engine *e, size_t block_bytes, bool grows)
{
    int least = grows ? HOOK_COUNT_OF_ARRAYS : 1, count = (int)(POLL_BYTES / block_bytes);
    count = count > least ? count : least;
    if (count < e->hook_count) {
        e->hook_count = count;
        if (e->L != NULL) {
            lua_sethook(e->L, engine_hook, LUA_MASKCOUNT | LUA_MASKCALL, count);
        }
    }
}

/* Lua's allocator. At a limit it cuts the script off instead of returning NULL, because Lua 5.1 ends the
 * whole process if an allocation fails for a coroutine that is not running. */
static void *engine_allocate(void *data, void *block, size_t old_size, size_t size)
{
    struct script_engine *e = data;
    if (size > old_size) {
        if (size > e->block_bytes_max ||
            script_heap_bytes(&e->heap) + (size - old_size) > e->memory_bytes_max) {
            engine_exit(e, SCRIPT_NO_MEMORY);
        }
        if (size * (size_t)e->hook_count > POLL_BYTES) {
            engine_poll_more_often(e, size, block != NULL);
        }
    }
    engine_work(e, ALLOCATION_STEPS + size / ENGINE_STEP_BYTES);
    return script_heap_resize(&e->heap, block, old_size, size);
}

/* Lua calls this for an error outside of any pcall. The only known cause is a stack that cannot grow. */
static int engine_panic(lua_State *L)
{
    engine_exit(engine_of(L), SCRIPT_NO_MEMORY);
}

void engine_append(struct script_engine *e, const void *data, size_t len)
{
    if (e->text.len + len > e->block_bytes_max) {
        engine_exit(e, SCRIPT_NO_MEMORY);
    }
    buf_append(&e->text, data, len);
    engine_work(e, 1 + len / ENGINE_STEP_BYTES);
}

void engine_push_text(lua_State *L)
{
    struct script_engine *e = engine_of(L);
    lua_push_bytes(L, buf_bytes(&e->text));
    buf_clear(&e->text);
}

/* ---- Compiling ---- */

/* Give the parser the source in small pieces, with a poll for each, because parsing takes quadratic time for
 * some sources. This function must not let Lua collect garbage, which would free the chunk's name while the
 * parser uses it. */
static const char *read_source_piece(lua_State *L, void *data, size_t *len)
{
    struct bytes *rest = data;
    const char *piece = (const char *)rest->data;
    *len = rest->len < SOURCE_PIECE_BYTES ? rest->len : SOURCE_PIECE_BYTES;
    if (*len > 0) {
        *rest = bytes_of(piece + *len, rest->len - *len);
        engine_poll(engine_of(L));
    }
    return piece;
}

int engine_compile(lua_State *L, struct bytes source, const char *name)
{
    if (source.len > 0 && source.data[0] == LUA_SIGNATURE[0]) {
        lua_pushliteral(L, "bytecode is not allowed");
        return LUA_ERRSYNTAX;
    }
    return lua_load(L, read_source_piece, &source, name);
}

/* Push the compiled function of the call's script, and compile it first if it is not cached. Returns false
 * after writing the error to the reply if the script does not compile. */
static bool push_script_function(struct script_engine *e)
{
    lua_State *L = e->L;
    const struct script *script = e->call->script;
    lua_rawgeti(L, LUA_REGISTRYINDEX, e->compiled);
    int compiled = lua_gettop(L);
    if (lua_push_raw_field(L, compiled, script->sha) == LUA_TNIL) {
        if (engine_compile(L, script->code, "@user_script") != 0) {
            resp_error_of(e->call->out, "ERR Error compiling script (new function): %s", lua_tostring(L, -1));
            return false;
        }
        lua_pushvalue(L, -1);
        lua_setfield(L, compiled, script->sha);
    }
    lua_replace(L, compiled);
    lua_settop(L, compiled);
    return true;
}

/* ---- Running ---- */

/* Push the text of the error at index 1. */
static void push_error_text(lua_State *L)
{
    if (lua_istable(L, 1)) {
        lua_push_raw_field(L, 1, "err");
        if (!lua_isstring(L, -1)) {
            lua_pushliteral(L, "ERR unknown error");
        }
    } else if (lua_isboolean(L, 1)) {
        lua_pushstring(L, lua_toboolean(L, 1) ? "ERR true" : "ERR false");
    } else {
        lua_pushfstring(L, "ERR %s", lua_isstring(L, 1) ? lua_tostring(L, 1) : luaL_typename(L, 1));
    }
}

/* The error handler of a script. It returns the text for the reply, which includes the line that raised the
 * error. */
static int locate_script_error(lua_State *L)
{
    lua_Debug where;
    bool found = false;
    for (int level = 1; !found && lua_getstack(L, level, &where); level++) {
        found = lua_getinfo(L, "Sl", &where) && strcmp(where.what, "C") != 0;
    }
    push_error_text(L);
    if (found) {
        lua_pushfstring(L, "%s script: %s, on %s:%d.", lua_tostring(L, -1), engine_of(L)->call->script->sha,
            where.source, where.currentline);
    }
    return 1;
}

static void set_global_list(
    lua_State *L, const char *name, const struct bytes *list, uint32_t n, bool strip_database)
{
    lua_createtable(L, (int)n, 0);
    for (uint32_t i = 0; i < n; i++) {
        lua_push_bytes(L, strip_database ? redis_database_strip(list[i]) : list[i]);
        lua_rawseti(L, -2, (int)i + 1);
        engine_work(engine_of(L), 1 + list[i].len / ENGINE_STEP_BYTES);
    }
    lua_setfield(L, -2, name);
}

static void engine_open_state(struct script_engine *e)
{
    e->hook_count = HOOK_COUNT_MAX;
    lua_State *L = lua_newstate(engine_allocate, e);
    lua_atpanic(L, engine_panic);
    script_open_globals(L);
    e->globals = luaL_ref(L, LUA_REGISTRYINDEX);
    lua_newtable(L);
    e->compiled = luaL_ref(L, LUA_REGISTRYINDEX);
    lua_pushcfunction(L, locate_script_error); /* the error handler stays at stack index 1 */
    e->L = L;
}

static enum script_end engine_run_script(struct script_engine *e)
{
    const struct script_call *call = e->call;
    if (e->L == NULL) {
        e->credit = INT64_MAX; /* no polls: opening the state is not the script's work */
        engine_open_state(e);
    }
    lua_State *L = e->L;
    e->credit = POLL_STEPS;
    lua_settop(L, 1);
    lua_sethook(L, engine_hook, LUA_MASKCOUNT | LUA_MASKCALL, e->hook_count);
    if (!push_script_function(e)) {
        return SCRIPT_INVALID;
    }
    if (call->compile_only) {
        resp_text(call->out, call->script->sha);
        return SCRIPT_DONE;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, e->globals);
    set_global_list(L, "KEYS", call->keys, call->n_keys, call->plain);
    set_global_list(L, "ARGV", call->argv, call->n_argv, false);
    lua_pop(L, 1);
    e->protocol = 2;
    e->database = call->database;
    json_reset_settings(e->json);
    script_seed_random(e, (uint32_t)call->random);
    e->command_random = call->random;
    if (lua_pcall(L, 0, 1, 1) == 0) {
        script_write_value(L, call->out);
    } else {
        resp_error(call->out, lua_tostring(L, -1));
    }
    return SCRIPT_DONE;
}

/* Free the memory of the state without lua_close, which is unsafe after a longjmp. Nothing in the state has a
 * finalizer. */
static void engine_drop_state(struct script_engine *e)
{
    e->L = NULL;
    script_heap_deinit(&e->heap);
    script_heap_init(&e->heap);
}

static void trim_engine_buffer(struct buf *b)
{
    if (b->cap > KEPT_BUFFER_BYTES) {
        buf_deinit(b);
    }
}

enum script_end script_run(struct script_engine *e, const struct script_call *call)
{
    e->call = call;
    if (setjmp(e->exit) == 0) {
        e->end = engine_run_script(e);
    }
    /* A script that was cut off leaves the state unusable. A half-full state is dropped too, so that the
     * garbage of earlier scripts cannot make the next script run out of memory. */
    if (e->end > SCRIPT_INVALID || script_heap_bytes(&e->heap) > e->memory_bytes_max / 2) {
        engine_drop_state(e);
    }
    arena_reset(&e->stored_keys);
    trim_engine_buffer(&e->arguments);
    trim_engine_buffer(&e->reply);
    trim_engine_buffer(&e->text);
    return e->end;
}

struct script_engine *script_engine_create(size_t memory_bytes, size_t block_bytes)
{
    struct script_engine *e = xcalloc(1, sizeof *e);
    script_heap_init(&e->heap);
    e->memory_bytes_max = memory_bytes;
    e->block_bytes_max = block_bytes;
    return e;
}

void script_engine_destroy(struct script_engine *e)
{
    if (e != NULL) {
        script_heap_deinit(&e->heap);
        arena_deinit(&e->stored_keys);
        buf_deinit(&e->arguments);
        buf_deinit(&e->reply);
        buf_deinit(&e->text);
        free(e);
    }
}
