/* The sandbox: every script ends, within its memory, and leaves nothing behind. What scripts return is
 * compared with a real Redis in cluster-tests/redis-conformance. */
#include <string.h>

#include "node/redis_port/scripts/test/script_test_help.h"
#include "proto/test/test.h"

enum { MANY_POLLS = 1000 * 1000, FEW_POLLS = 3000 };

static struct script_engine *engine;
static struct test_run run;

static int create_engine(void **state)
{
    /* Lower limits than a node's are reached sooner. */
    engine = script_engine_create(SCRIPT_MEMORY_BYTES / 2, SCRIPT_BLOCK_BYTES / 4);
    return 0;
}

static int destroy_engine(void **state)
{
    script_engine_destroy(engine);
    buf_deinit(&run.reply);
    return 0;
}

static void assert_ends(const char *code, unsigned polls, enum script_end end)
{
    run.polls_left = polls;
    test_run_script(&run, engine, bytes_from_text(code), NULL, 0);
    if (run.end != end) {
        fail_msg("%s: ended with %d, not %d: %.100s", code, run.end, end, run.reply.data);
    }
}

static void assert_returns(const char *code, const char *beginning)
{
    assert_ends(code, MANY_POLLS, SCRIPT_DONE);
    if (!bytes_begin_with(buf_bytes(&run.reply), bytes_from_text(beginning))) {
        fail_msg("%s: \"%.200s\" does not begin with \"%s\"", code, run.reply.data, beginning);
    }
}

static void assert_all_end(const char *const *codes, unsigned polls, enum script_end end)
{
    for (; *codes != NULL; codes++) {
        assert_ends(*codes, polls, end);
        assert_returns("return ('a'):rep(2)", "$2\r\naa\r\n");
    }
}

#define DOUBLED "local t = {1} for i = 1, 100 do t = {t, t} end "

TEST(no_script_outlasts_its_polls)
{
    assert_all_end(
        (const char *const[]){"while true do end", "local function f() return f() end f()",
            "while true do pcall(function() while true do end end) end",
            "local function f() while true do end end xpcall(f, f)",
            "while true do coroutine.resume(coroutine.create(function() while true do end end)) end",
            "while true do redis.call('ping') end", "while true do collectgarbage() end",
            "load(function() return ' ' end)", "return ('a'):rep(40):find(('a*'):rep(40) .. 'b')",
            "return ('a'):rep(100000):gsub('.-b', '')", "return ('('):rep(100000):match('%b()')",
            "return ('a'):rep(100000):match('(.*)%1b')",
            "return ('a'):rep(10000):gsub('', ('%1'):rep(100000))", "table.insert({}, -2^31, 1)",
            "return cjson.decode('[' .. ('1,'):rep(200000) .. '1]')",
            "local s, t = ('x'):rep(500000), {} for i = 1, 5000 do t[i] = s end table.sort(t)",
            "local s, t = ('x'):rep(500000), {} for i = 1, 5000 do t[i] = s end table.sort(t, rawequal)",
            NULL},
        FEW_POLLS, SCRIPT_INTERRUPTED);
    assert_ends("loadstring('return a' .. (' or a'):rep(100000))", FEW_POLLS / 10, SCRIPT_INTERRUPTED);
}

#define EMPTIED                                                                                              \
    "local t, many = {}, {} for i = 1, 1e5 do t[i] = 1 end for i = 1, 1e5 do t[i] = nil end "                \
    "for i = 1, 100 do many[i] = t end "

/* Return how often a new engine polls for @before and @code together. */
static unsigned count_polls(const char *before, const char *code)
{
    char text[512];
    snprintf(text, sizeof text, "%s %s", before, code);
    destroy_engine(NULL);
    create_engine(NULL);
    assert_ends(text, MANY_POLLS, SCRIPT_DONE);
    return MANY_POLLS - run.polls_left;
}

TEST(slow_steps_on_large_values_are_polled)
{
    static const char compare[] =
        "local function compare(n) local a, x = ('1'):rep(2e6) for i = 1, n do x = a < a end end";
    assert_true(count_polls(compare, "compare(100)") > count_polls(compare, "compare(0)") + 100);
    assert_true(count_polls(compare, "coroutine.wrap(compare)(100)") >
                count_polls(compare, "coroutine.wrap(compare)(0)") + 100);
    assert_true(count_polls(EMPTIED, "cmsgpack.pack(many)") > count_polls(EMPTIED, "") + 15);
    assert_true(count_polls(EMPTIED, "cjson.encode(many)") > count_polls(EMPTIED, "") + 15);
}

TEST(no_script_outgrows_its_memory)
{
    assert_all_end(
        (const char *const[]){"local s = 'x' while true do s = s .. s end",
            "local s = 'x' while true do pcall(function() s = s .. s end) end", "return ('x'):rep(1e12)",
            "local t = {} while true do t[#t + 1] = 1 end", "local t while true do t = {t} end",
            "local t = {} while true do t[#t + 1] = coroutine.create(function() end) end",
            "local t = {} for i = 1, 99 do t[i] = ('x'):rep(1e6) end return table.concat(t)",
            /* the stack of another coroutine grows */
            "local big, t = {}, {} for i = 1, 7000 do big[i] = i end while true do "
            "local c = coroutine.wrap(function() coroutine.yield() end) t[#t + 1] = c "
            "c(unpack(big)) end",
            DOUBLED "return cjson.encode(t)",
            "local t = {('x'):rep(1000)} for i = 1, 15 do t = {t, t} end return cmsgpack.pack(t)",
            "cjson.encode_sparse_array(false, 0) return cjson.encode({[2e9] = 1})",
            "local s, t = ('x'):rep(1e6), {} for i = 1, 99 do t[i] = s end redis.pcall('mset', unpack(t))",
            "return cjson.decode('[' .. ('[],'):rep(690000) .. '1]')", NULL},
        MANY_POLLS, SCRIPT_NO_MEMORY);
}

TEST(no_reply_is_too_large_or_too_deep)
{
    assert_all_end(
        (const char *const[]){"local t = {} t[1] = t return t", "local t = {} t.map = {[t] = t} return t",
            "local s, t = ('x'):rep(1e6), {} for i = 1, 1000 do t[i] = s end return t", NULL},
        MANY_POLLS, SCRIPT_TOO_BIG);
    assert_ends(DOUBLED "return t", FEW_POLLS, SCRIPT_INTERRUPTED);
}

TEST(overflows_of_the_libraries_are_errors)
{
    assert_returns("return unpack({}, -2^31, 2^31 - 1)", "-ERR user_script:1: too many results");
    assert_returns("return bit.tohex(255, -2^31)", "$8\r\n000000FF");
    assert_returns("return ('a'):rep(1e5):find(('a?'):rep(1e5))", "-ERR user_script:1: pattern too complex");
    assert_returns("return ('a'):rep(1e5):find(('(a)'):rep(33))", "-ERR user_script:1: too many captures");
    assert_returns("return cmsgpack.unpack(('\\145'):rep(1e5))", "-ERR user_script:1: Too many nested");
    assert_returns(
        "cjson.decode_max_depth(1e9) cjson.decode(('['):rep(1e6))", "-ERR user_script:1: Found too");
    assert_returns("local function f() ('a'):gsub('.', f) end f()", "-ERR C stack overflow");
    assert_returns("return loadstring(('('):rep(1e5)) == nil", ":1");
    assert_returns("return #(''):rep(1e15)", ":0");
    assert_returns("error({})", "-ERR unknown error");
    assert_returns("load(function() collectgarbage() end, 'name')()", "$-1");
    assert_ends("\033Lua", MANY_POLLS, SCRIPT_INVALID);
}

TEST(a_script_leaves_nothing_for_the_next)
{
    assert_returns("cjson.encode_number_precision(1) cjson.encode_sparse_array(true) redis.setresp(3) "
                   "math.randomseed(7) ARGV.x = 1 return cjson.encode(1.25)",
        "$1\r\n1\r\n");
    assert_returns("return cjson.encode(1.25)", "$4\r\n1.25");
    assert_returns("return cjson.encode({[99] = 1})", "-ERR user_script:1: Cannot serialise");
    assert_returns("return {ARGV.x == nil, false}", "*2\r\n:1\r\n$-1\r\n");
    assert_returns("local a = math.random(1e9) math.randomseed(0) return a == math.random(1e9)", ":1");
    /* Nothing that can be reached from the globals can be written to. */
    assert_returns("local seen, n = {[KEYS] = true, [ARGV] = true}, 0 "
                   "local function visit(t) "
                   "  if type(t) ~= 'table' or seen[t] then return end "
                   "  seen[t], n = true, n + 1 "
                   "  assert(not pcall(rawset, t, 'x', 1) and not pcall(table.insert, t, 1)) "
                   "  assert(not pcall(setmetatable, t, {}) and not pcall(function() t.x = 1 end)) "
                   "  visit(getmetatable(t)) "
                   "  for k, v in pairs(t) do assert(not pcall(function() t[k] = 1 end)) visit(v) end "
                   "end "
                   "visit(_G) visit(getmetatable('')) return n",
        ":12\r\n");
}

TEST(server_is_the_table_redis_as_in_valkey)
{
    assert_returns("return server == redis and server.call('echo', 'a')", "$1\r\na\r\n");
    assert_returns("local a, b, c = server.VALKEY_VERSION:match('^(%d+)%.(%d+)%.(%d+)$') "
                   "return (a * 256 + b) * 256 + c == server.VALKEY_VERSION_NUM and server.SERVER_NAME",
        "$7\r\nwbcache\r\n");
}

TEST(compiled_scripts_do_not_use_up_the_memory)
{
    struct script_engine *small = script_engine_create(1024 * 1024, 256 * 1024);
    for (int i = 0; i < 10000; i++) {
        char code[32];
        snprintf(code, sizeof code, "return %d", i);
        run.polls_left = MANY_POLLS;
        test_run_script(&run, small, bytes_from_text(code), NULL, 0);
        assert_int_equal(run.end, SCRIPT_DONE);
    }
    script_engine_destroy(small);
}

int main(void)
{
    return test_run_all(create_engine, destroy_engine);
}
