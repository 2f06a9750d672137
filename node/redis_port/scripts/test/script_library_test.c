/* Our patterns and our cjson give the results and errors of Lua's own and of lua-cjson, on random texts.
 * Usage: script_library_test [SEED] */
#include <stdlib.h>
#include <string.h>

#include <lauxlib.h>
#include <lua-cjson.h>
#include <lualib.h>

#include "node/redis_port/commands/number.h"
#include "node/redis_port/scripts/test/script_test_help.h"
#include "proto/test/test.h"

enum { ROUNDS = 40000, TEXTS = 4 };

static uint64_t seed = 1;

/* How an argument of the script is drawn: from `least` to `most` pieces. An empty piece is a NUL. */
struct recipe {
    const char *const *pieces;
    size_t n;
    unsigned least, most;
};
#define RECIPE(pieces, least, most) {pieces, sizeof pieces / sizeof pieces[0], least, most}

#define SCRIPT(body)                                                                                         \
    "local out = {} local function add(...) "                                                                \
    "for i = 1, select('#', ...) do out[#out + 1] = tostring((select(i, ...))) end end " body                \
    " return table.concat(out, '|')"

static struct bytes draw_text(uint64_t *random, const struct recipe *r, struct buf *out)
{
    buf_clear(out);
    buf_reserve(out, 1);
    for (uint64_t i = r->least + redis_random_next(random) % (r->most - r->least + 1); i > 0; i--) {
        const char *piece = r->pieces[redis_random_next(random) % r->n];
        buf_append(out, piece, *piece != '\0' ? strlen(piece) : 1);
    }
    return buf_bytes(out);
}

/* Compose the reply of the function at index 1, with the original libraries. */
static void run_with_originals(lua_State *L, const struct bytes *argv, struct buf *reply)
{
    lua_newtable(L);
    for (int i = 0; i < TEXTS; i++) {
        lua_pushlstring(L, (const char *)argv[i].data, argv[i].len);
        lua_rawseti(L, -2, i + 1);
    }
    lua_setglobal(L, "ARGV");
    lua_pushvalue(L, 1);
    lua_call(L, 0, 1);
    size_t len;
    const char *text = lua_tolstring(L, -1, &len);
    buf_clear(reply);
    resp_bulk(&(struct resp_writer){.out = reply}, bytes_of(text, len));
    lua_pop(L, 1);
}

static void compare_with_originals(const char *script, const struct recipe recipes[TEXTS])
{
    struct script_engine *e = script_engine_create(SCRIPT_MEMORY_BYTES, SCRIPT_BLOCK_BYTES);
    lua_State *L = luaL_newstate();
    luaL_openlibs(L);
    lua_pushcfunction(L, luaopen_cjson);
    lua_call(L, 0, 1);
    lua_setglobal(L, "cjson");
    assert_int_equal(luaL_loadstring(L, script), 0);
    struct buf texts[TEXTS] = {0}, expected = {0};
    struct test_run run = {0};
    uint64_t random = seed;
    for (int round = 0; round < ROUNDS; round++) {
        struct bytes argv[TEXTS];
        for (int i = 0; i < TEXTS; i++) {
            argv[i] = draw_text(&random, &recipes[i], &texts[i]);
        }
        run.polls_left = UINT32_MAX;
        test_run_script(&run, e, bytes_from_text(script), argv, TEXTS);
        run_with_originals(L, argv, &expected);
        if (!bytes_equal(buf_bytes(&run.reply), buf_bytes(&expected))) {
            fail_msg("seed %llu: '%.*s', '%.*s':\n%s\nnot\n%.*s", (unsigned long long)seed, (int)argv[0].len,
                argv[0].data, (int)argv[1].len, argv[1].data, run.reply.data, (int)expected.len,
                expected.data);
        }
    }
    for (int i = 0; i < TEXTS; i++) {
        buf_deinit(&texts[i]);
    }
    buf_deinit(&expected);
    buf_deinit(&run.reply);
    lua_close(L);
    script_engine_destroy(e);
}

TEST(patterns_match_as_in_lua)
{
    static const char *const subjects[] = {
        "a", "a", "b", "b", "A", "1", " ", "(", ")", "]", "-", "^", "\xe4", ""};
    static const char *const patterns[] = {"a", "a", "b", ".", ".", "*", "*", "+", "-", "?", "(", "(", ")",
        ")", "()", "(a*)", "(.-)", "[", "]", "[ab]", "[^a]", "[a-", "^", "$", "%", "%a", "%S", "%z", "%1",
        "%2", "%0", "%b", "%b()", "%f", "%f[%w]", "\xe4", ""};
    static const char *const replacements[] = {"x", "%", "%0", "%1", "%2", "%%"};
    static const char *const starts[] = {"1", "2", "0", "-1", "-3", "-99", "5", "99"};
    compare_with_originals(
        SCRIPT(
            "local s, p, r, n = unpack(ARGV) "
            "add(pcall(string.find, s, p)) add(pcall(string.find, s, p, n)) "
            "add(pcall(string.find, s, p, n, true)) add(pcall(string.match, s, p, n)) "
            "add(pcall(string.gsub, s, p, r)) add(pcall(string.gsub, s, p, {a = 1, b = false, [2] = {}}, n)) "
            "add(pcall(string.gsub, s, p, function(a, b) return b end)) "
            "local each = s:gmatch(p) add(pcall(each)) add(pcall(each)) add(pcall(each))"),
        (struct recipe[]){RECIPE(subjects, 0, 8), RECIPE(patterns, 0, 8), RECIPE(replacements, 0, 4),
            RECIPE(starts, 1, 1)});
}

TEST(json_is_as_in_lua_cjson)
{
    static const char *const tokens[] = {"{", "}", "[", "[", "]", "]", ",", ",", ":", " \n", "\"a\"",
        "\"a\":", "{\"b\":[1,{}]}", "[[[2]],null]", "\"", "1", "0", "-", "+", ".5", "e3", "e999", "x1",
        "1234567890123456", "true", "false", "null", "nul", "nan", "Inf", "t", "i", ""};
    static const char *const characters[] = {"a", "\\", "\\n", "\\b", "\\/", "/", "\\\"", "\\\\", "\\u00e4",
        "\\u20AC", "\\u0000", "\\ud83d", "\\ude00", "\\ud83d\\ude00", "\\u12", "\x7f", "\x01", "\xe4", "\t",
        ""};
    static const char *const keys[] = {"1 ", "1 ", "2 ", "3 ", "5 ", "11 ", "40 ", "0 ", "1.5 ", "a "};
    static const char *const choices[] = {"1", "2", "3"};
    compare_with_originals(
        SCRIPT("local choice = tonumber(ARGV[4]) "
               "add(cjson.encode_sparse_array(choice == 1, choice - 1, 3)) "
               "add(cjson.encode_invalid_numbers(({false, 'on', 'null'})[choice])) "
               "add(cjson.decode_invalid_numbers(choice > 1), cjson.encode_number_precision(choice * 4)) "
               "add(cjson.encode_max_depth(choice + 1), cjson.decode_max_depth(5 - choice)) "
               "for _, text in ipairs({ARGV[1], '[' .. ARGV[1] .. ']', '\"' .. ARGV[2] .. '\"'}) do "
               "  local done, value = pcall(cjson.decode, text) add(done, pcall(cjson.encode, value)) "
               "end "
               "local t = {} for key in ARGV[3]:gmatch('%S+') do t[tonumber(key) or key] = ARGV[2] end "
               "add(pcall(cjson.encode, t)) add(pcall(cjson.encode, {[true] = 1}))"),
        (struct recipe[]){
            RECIPE(tokens, 0, 6), RECIPE(characters, 0, 4), RECIPE(keys, 0, 5), RECIPE(choices, 1, 1)});
}

int main(int argc, char **argv)
{
    seed = argc > 1 ? strtoull(argv[1], NULL, 10) : seed;
    return test_run_all(NULL, NULL);
}
