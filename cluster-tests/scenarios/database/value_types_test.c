/* Sets, sorted sets and lists in wb.entry: in SQL, after a load, and in the operator's tools. */
#include "cluster-tests/harness/tables/app.h"

#include <fnmatch.h>

#include "cluster-tests/harness/program.h"

#define IN_CLUSTER(format, argument) TEXT("%s/" format, a->cluster->dir, argument)
#define CLIENT                       WBCLIENT, "--cluster", a->cluster->addresses

#define ALL_ROWS "SELECT encode(key, 'escape'), type, translate(fields::text, '[]\"\\', '()') FROM "
#define THREE_ROWS                                                                                           \
    "recent|list|(c, b, a, c) tags|set|{red: , xff: } top|zset|{cy: -Infinity, ann: 10, bob: 0.1}"

static void expect_output(const char *const *argv, int status, const char *pattern)
{
    char output[16384];
    int found = program_run(argv, output, sizeof output);
    say("%s", output);
    if (found != status || fnmatch(pattern, output, FNM_NOESCAPE) != 0) {
        fail_msg("expected %d and \"%s\", found %d", status, pattern, found);
    }
}

static void write_three(struct app *a)
{
    cache(a, "ZADD top 10 ann 0.1 bob -inf cy", "3");
    cache(a, "SADD tags red", "1");
    cache(a, "EVAL redis.call('SADD',KEYS[1],'\\255') 1 tags", "nil"); /* no text */
    cache(a, "RPUSH recent c b a c", "4");
}

static void read_three(struct app *a)
{
    cache(a, "ZRANGE top 0 -1 WITHSCORES", "cy -inf bob 0.1* ann 10");
    cache(a, "EVAL return(redis.call('SMISMEMBER',KEYS[1],'red','\\255','green')) 1 tags", "1 1 0");
    cache(a, "LRANGE recent 0 -1", "c b a c");
}

static void forget_three(struct app *a)
{
    all_flushed(a);
    forgotten(a, "top");
    forgotten(a, "tags");
    forgotten(a, "recent");
}

SCENARIO_DEFAULTS(.rounds = 1);

APP_TEST(the_values_are_read_in_sql_and_loaded_again)
{
    struct app *a = *state;
    write_three(a);
    forget_three(a);
    sql(a, ALL_ROWS "wb.entry ORDER BY key", THREE_ROWS);
    sql(a,
        "SELECT m.key, m.value::float8 FROM wb.entry AS e, jsonb_each_text(e.fields) AS m "
        "WHERE e.key = 'top' ORDER BY 2 DESC",
        "ann|10 bob|0.1 cy|-Infinity");
    sql(a, "SELECT encode(key, 'escape') FROM wb.entry WHERE type = 'set' AND fields ? 'red'", "tags");
    cache_on_leaders(a, "SCAN TYPE zset", "top");
    read_three(a);
    expect_output(WORDS(CLIENT, "members", "top"), 0, "\"cy\" -Infinity\n\"bob\" 0.1\n\"ann\" 10\n");
    expect_output(WORDS(CLIENT, "type", "recent"), 0, "list\n");
    expect_output(WORDS(CLIENT, "hgetall", "tags"), 4, "*WRONG_TYPE*`members`*");

    say("types change within one batch, and a list expires");
    app_pause_flush(a, true);
    cache(a, "DEL tags", "1");
    cache(a, "HSET tags red 1", "1");
    cache(a, "SET top text", "OK");
    cache(a, "PEXPIRE recent 1", "1");
    app_pause_flush(a, false);
    sql_soon(a, "SELECT count(*) FROM wb.entry", "2");
    forget_three(a);
    cache(a, "HGETALL tags", "red=1");
    cache(a, "GET top", "text");
    expect_output(WORDS(CLIENT, "members", "tags"), 4, "*WRONG_TYPE*");
    expect_output(WORDS(CLIENT, "members", "recent"), 1, "*");
}

APP_TEST(an_export_in_each_format_brings_the_values_back)
{
    struct app *a = *state;
    write_three(a);
    cache(a, "PEXPIREAT top 4102444800000", "1");
    for (const char *const *name = WORDS("all.jsonl", "all.csv"); *name != NULL; name++) {
        const char *path = IN_CLUSTER("%s", *name);
        forget_three(a);
        expect_output(WORDS(CLIENT, "export", path), 0, "3 exported *");
        cache(a, "DEL top", "1");
        cache(a, "SET tags text", "OK");
        cache(a, "RPUSH recent more", "5");
        expect_output(WORDS(CLIENT, "import", "--merge", path), 4, "*only be replaced*3 refused*");
        expect_output(WORDS(CLIENT, "import", path), 0, "3 imported, 0 already expired, 0 refused\n");
        read_three(a);
        cache(a, "PEXPIRETIME top", "4102444800000");
    }
}

APP_TEST(verify_finds_and_repairs_changed_rows)
{
    struct app *a = *state;
    write_three(a);
    all_flushed(a);
    expect_output(WORDS(CLIENT, "--json", "verify"), 0, "*\"differences\":0*");
    sql(a,
        "BEGIN; SET LOCAL wbcache.flushing = on; UPDATE wb.entry SET type = NULL WHERE key = 'tags'; "
        "UPDATE wb.entry SET fields = fields || '{\"ann\": 11}' WHERE key = 'top'; "
        "UPDATE wb.entry SET fields = (fields - 0) || '[\"c\"]' WHERE key = 'recent'; COMMIT",
        "");
    expect_output(WORDS(CLIENT, "--json", "verify", "--repair"), 0, "*\"differences\":3*");
    all_flushed(a);
    sql(a, ALL_ROWS "wb.entry ORDER BY key", THREE_ROWS);
}

/* The last test: the cluster does not run after it. */
APP_TEST(refused_values_are_shown_and_survive_a_killed_leader_and_a_rescue)
{
    struct app *a = *state;
    sql(a, "ALTER TABLE wb.entry ADD CONSTRAINT untyped CHECK (type IS NULL) NOT VALID", "");
    write_three(a);
    sql_soon(a, ALL_ROWS "wb.quarantine ORDER BY key", THREE_ROWS);
    expect_output(WORDS(CLIENT, "quarantine", "show", "top"), 0, "*a zset:\n\"cy\" -Infinity\n*");
    expect_output(WORDS(CLIENT, "--json", "quarantine", "show", "recent"), 0,
        "*\"type\":\"list\",\"fields\":[[]\"c\",\"b\",\"a\",\"c\"]*");

    unsigned group = app_group_of(a, "top"), leader = cluster_leader(a->cluster, group);
    cluster_kill(a->cluster, leader);
    unsigned next = cluster_other_leader(a->cluster, group, leader);
    cluster_wait_ready(a->cluster);
    expect_output(WORDS(CLIENT, "members", "top"), 0, "\"cy\" -Infinity\n\"bob\" 0.1\n\"ann\" 10\n");

    cluster_wait_caught_up(a->cluster, next);
    cluster_kill(a->cluster, next);
    cluster_kill(a->cluster, 1 + 2 + 3 - leader - next);
    expect_output(WORDS(WBNODE, "--config", IN_CLUSTER("node-%u.conf", next), "--rescue"), 4,
        "*3 keys were NOT written*");
    const char *path = IN_CLUSTER("node-%u/not-written.jsonl", next);
    expect_output(WORDS("sort", path), 0,
        "*\"list\",\"fields\":[[]\"c\",\"b\",\"a\",\"c\"]*\"set\",\"fields_hex\":*\"ff\"*"
        "\"zset\",\"fields\":[[][[]\"cy\",\"-Infinity\"],[[]\"bob\",\"0.1\"],[[]\"ann\",\"10\"]]*");
    expect_output(WORDS(CLIENT, "import", "--dry-run", path), 0, "*3 would be imported*");
}

int main(int argc, char **argv)
{
    struct app a = {.settings = {"flush.note_ms=200"}};
    return app_main(&a, argc, argv);
}
