/* Replacements for the functions of `string` that could run for a long time without a poll: rep, and the
 * functions with patterns. */
#include <math.h>
#include <string.h>

#include "node/redis_port/scripts/pattern.h"

/* ---- Captures ---- */

/* Push the capture @i. If the pattern has no captures, the whole match counts as capture 0. */
static void push_capture(const struct pattern_match *m, unsigned i)
{
    struct pattern_capture whole = {.from = m->from, .to = m->to};
    const struct pattern_capture *c = m->n == 0 ? &whole : &m->captures[i];
    if (i > 0 && i >= m->n) {
        luaL_error(m->L, "invalid capture index");
    } else if ((m->open >> i & 1) != 0) {
        luaL_error(m->L, "unfinished capture");
    } else if (c->position) {
        lua_pushinteger(m->L, (lua_Integer)c->from + 1);
    } else {
        lua_push_bytes(m->L, bytes_of(m->subject.data + c->from, c->to - c->from));
        engine_work(engine_of(m->L), (c->to - c->from) / ENGINE_STEP_BYTES);
    }
}

static int push_captures(const struct pattern_match *m, unsigned at_least)
{
    unsigned n = m->n > at_least ? m->n : at_least;
    luaL_checkstack(m->L, (int)n, "too many captures");
    for (unsigned i = 0; i < n; i++) {
        push_capture(m, i);
    }
    return (int)n;
}

/* Take the subject and the pattern from the first two arguments. Returns whether the pattern is anchored. */
static bool begin_match(lua_State *L, struct pattern_match *m)
{
    m->L = L;
    m->subject = lua_check_bytes(L, 1);
    m->pattern = luaL_checkstring(L, 2);
    bool anchored = *m->pattern == '^';
    if (anchored) {
        m->pattern++;
    }
    return anchored;
}

/* Return where to search for the next match. After an empty match, one byte is skipped to make progress. */
static size_t offset_after_match(const struct pattern_match *m)
{
    return m->to == m->from ? m->to + 1 : m->to;
}

/* ---- find, match, gmatch ---- */

/* Convert the third argument, a position that counts from 1 or back from the end, to an offset within a
 * subject of @len bytes. */
static size_t start_offset(lua_State *L, size_t len)
{
    lua_Integer given = luaL_optinteger(L, 3, 1), size = (lua_Integer)len;
    if (given < 0) {
        return given < -size ? 0 : (size_t)(size + given);
    }
    if (given > size) {
        return len;
    }
    return given > 0 ? (size_t)(given - 1) : 0;
}

static bool find_plain_text(struct pattern_match *m, size_t from, struct bytes text)
{
    const uint8_t *found = memmem(m->subject.data + from, m->subject.len - from, text.data, text.len);
    m->n = 0;
    m->from = found != NULL ? (size_t)(found - m->subject.data) : 0;
    m->to = m->from + text.len;
    return found != NULL;
}

static int string_find(lua_State *L)
{
    struct pattern_match m;
    bool anchored = begin_match(L, &m);
    size_t from = start_offset(L, m.subject.len);
    bool plain = lua_toboolean(L, 4) || (!anchored && strpbrk(m.pattern, "^$*+?.([%-") == NULL);
    bool found;
    if (plain) {
        found = find_plain_text(&m, from, lua_check_bytes(L, 2));
    } else {
        found = pattern_find(&m, from, anchored);
    }
    if (!found) {
        lua_pushnil(L);
        return 1;
    }
    lua_pushinteger(L, (lua_Integer)m.from + 1);
    lua_pushinteger(L, (lua_Integer)m.to);
    return 2 + push_captures(&m, 0);
}

static int string_match(lua_State *L)
{
    struct pattern_match m;
    bool anchored = begin_match(L, &m);
    if (!pattern_find(&m, start_offset(L, m.subject.len), anchored)) {
        lua_pushnil(L);
        return 1;
    }
    return push_captures(&m, 1);
}

/* The iterator of gmatch. Its upvalues are the subject, the pattern, and the offset at which to continue. */
static int string_next_match(lua_State *L)
{
    struct pattern_match m;
    m.L = L;
    m.subject = lua_check_bytes(L, lua_upvalueindex(1));
    m.pattern = lua_tostring(L, lua_upvalueindex(2));
    if (!pattern_find(&m, (size_t)lua_tointeger(L, lua_upvalueindex(3)), false)) {
        return 0;
    }
    lua_pushinteger(L, (lua_Integer)offset_after_match(&m));
    lua_replace(L, lua_upvalueindex(3));
    return push_captures(&m, 1);
}

static int string_gmatch(lua_State *L)
{
    luaL_checkstring(L, 1);
    luaL_checkstring(L, 2);
    lua_settop(L, 2);
    lua_pushinteger(L, 0);
    lua_pushcclosure(L, string_next_match, 3);
    return 1;
}

/* ---- gsub ---- */

static void add_subject_part(luaL_Buffer *out, const struct pattern_match *m, size_t from, size_t to)
{
    luaL_addlstring(out, (const char *)m->subject.data + from, to - from);
}

/* The replacement is a text with %0 to %9 in it. */
static void add_replacement_text(luaL_Buffer *out, const struct pattern_match *m)
{
    struct bytes text = lua_check_bytes(m->L, 3);
    struct script_engine *e = engine_of(m->L);
    for (size_t i = 0; i < text.len; i++) {
        bool escaped = text.data[i] == '%';
        if (escaped) {
            i++; /* safe after a final %, because a Lua string ends with a NUL */
        }
        uint8_t c = text.data[i];
        engine_work(e, 2);
        if (!escaped || c < '0' || c > '9') {
            luaL_addchar(out, c);
        } else if (c == '0') {
            add_subject_part(out, m, m->from, m->to);
        } else {
            push_capture(m, (unsigned)(c - '1'));
            luaL_addvalue(out);
        }
    }
}

/* The replacement comes from a function or a table. */
static void add_replacement_value(luaL_Buffer *out, const struct pattern_match *m)
{
    lua_State *L = m->L;
    if (lua_istable(L, 3)) {
        push_capture(m, 0);
        lua_gettable(L, 3);
    } else {
        lua_pushvalue(L, 3);
        lua_call(L, push_captures(m, 1), 1);
    }
    if (lua_isstring(L, -1)) {
        luaL_addvalue(out);
    } else if (lua_toboolean(L, -1)) {
        luaL_error(L, "invalid replacement value (a %s)", luaL_typename(L, -1));
    } else {
        lua_pop(L, 1);
        add_subject_part(out, m, m->from, m->to);
    }
}

static int string_gsub(lua_State *L)
{
    struct pattern_match m;
    bool anchored = begin_match(L, &m), text = lua_isstring(L, 3);
    int most = luaL_optint(L, 4, INT32_MAX), n = 0;
    luaL_argcheck(L, text || lua_istable(L, 3) || lua_isfunction(L, 3), 3, "string/function/table expected");
    luaL_Buffer out;
    luaL_buffinit(L, &out);
    size_t copied = 0, next = 0;
    while (n < most && !(anchored && n > 0) && pattern_find(&m, next, anchored)) {
        add_subject_part(&out, &m, copied, m.from);
        if (text) {
            add_replacement_text(&out, &m);
        } else {
            add_replacement_value(&out, &m);
        }
        copied = m.to;
        next = offset_after_match(&m);
        n++;
    }
    add_subject_part(&out, &m, copied, m.subject.len);
    luaL_pushresult(&out);
    lua_pushinteger(L, n);
    return 2;
}

/* ---- rep ---- */

static int string_rep(lua_State *L)
{
    struct script_engine *e = engine_of(L);
    struct bytes piece = lua_check_bytes(L, 1);
    double times = trunc(luaL_checknumber(L, 2));
    if (times * (double)piece.len > (double)e->block_bytes_max) {
        engine_exit(e, SCRIPT_NO_MEMORY);
    }
    size_t len = piece.len > 0 && times > 0 ? (size_t)times * piece.len : 0;
    buf_clear(&e->text);
    buf_reserve(&e->text, len); /* the buffer must not move while it is appended to itself */
    engine_append(e, piece.data, len > 0 ? piece.len : 0);
    while (e->text.len < len) {
        size_t missing = len - e->text.len;
        engine_append(e, e->text.data, missing < e->text.len ? missing : e->text.len);
    }
    engine_push_text(L);
    return 1;
}

void script_open_string(lua_State *L)
{
    static const luaL_Reg functions[] = {{"find", string_find}, {"match", string_match},
        {"gmatch", string_gmatch}, {"gfind", string_gmatch}, {"gsub", string_gsub}, {"rep", string_rep},
        {NULL, NULL}};
    luaL_register(L, NULL, functions);
}
