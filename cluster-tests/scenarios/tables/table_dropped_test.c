/* An acknowledged write that does not reach its row is in wb.dropped, and only what is at fault is given
 * up. */
#include "cluster-tests/harness/tables/app.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/harness/group_sums.h"
#include "cluster-tests/harness/program.h"

static int dropped_setup(void **state)
{
    app_setup(state);
    sql(*state, "TRUNCATE wb.dropped, wb.dropped_tally", "");
    return 0;
}
#define DROPPED_TEST(name) TEST_WITH(name, dropped_setup, NULL)

/* When nothing waits any more, expect all records: key, reason, and the JSON without its quotes. */
static void recorded(struct app *a, const char *expected)
{
    all_flushed(a);
    sql(a,
        "SELECT translate(concat_ws(' ', key, reason, CASE WHEN deleted THEN 'DEL' END, fields, '+' || "
        "sums::text), '\"', '') || ';' FROM wb.dropped ORDER BY key COLLATE \"C\", reason, fields",
        expected);
}

static void wbclient(struct app *a, const char *const *words, int exit_code)
{
    int ended = program_wbclient(a->cluster, words, a->answer, sizeof a->answer);
    if (ended != exit_code) {
        fail_msg("wbclient %s ends with %d: %s", words[0], ended, a->answer);
    }
}

#define JOBS                                                                                                 \
    "CREATE TABLE job (id int PRIMARY KEY, name text, steps int NOT NULL DEFAULT 0, best int,"               \
    " gone timestamptz);"                                                                                    \
    "INSERT INTO job (id, name) VALUES (1, 'a'), (2, 'b'), (3, 'c');"
#define MAP_JOBS(more)                                                                                       \
    "SELECT wb.map('job:<id>', 'job', fields => '{name}', adds => '{steps}', highest => '{best}'" more ");"
#define SKIP "CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';"

static void delete_a_dirty_row(struct app *a)
{
    app_pause_flush(a, true);
    cache(a, "HINCRBY job:1 steps 5", "5");
    cache(a, "HSET job:1 best 9", "1");
    cache(a, "HDEL job:1 name", "1");
    sql(a, "DELETE FROM job WHERE id = 1", "");
}

DROPPED_TEST(the_cache_records_the_changes_of_a_row_that_sql_has_deleted)
{
    struct app *a = *state;
    app_change(a, JOBS MAP_JOBS(""));
    delete_a_dirty_row(a);
    cache_soon(a, "EXISTS job:1", "0");
    app_pause_flush(a, false);
    recorded(a, "job:1 deleted {id: 1, name: null} +{best: 9, steps: 5};");
    sql(a, "SELECT * FROM wb.dropped_counts", "job:<id>|deleted|1");
    sql(a, "SELECT count(*) FROM wb.entry", "0");
    verified(a, "job:2", "");
}

DROPPED_TEST(without_the_watch_the_batch_makes_the_same_record)
{
    struct app *a = *state;
    app_change(a, JOBS MAP_JOBS(", watch => false"));
    delete_a_dirty_row(a);
    app_pause_flush(a, false);
    recorded(a, "job:1 deleted {id: 1, name: null} +{best: 9, steps: 5};");

    say("an operator writes it after all");
    sql(a, "SELECT wb.dropped_sql(d) FROM wb.dropped AS d", "*");
    sql(a, TEXT("%s; SELECT name, steps, best FROM job WHERE id = 1", a->answer), "NULL|5|9");
    recorded(a, "");
    sql(a, "SELECT records FROM wb.dropped_counts", "1");
}

DROPPED_TEST(a_recorded_text_still_follows_its_value)
{
    struct app *a = *state;
    app_change(a,
        JOBS "SELECT wb.map('job:<id>', 'job', highest => '{best}', follows => '{name}', watch => false);"
             "ALTER TABLE job ADD CONSTRAINT short CHECK (length(name) < 4)");
    cache(a, "HGET job:1 name", "a");
    sql(a, "DELETE FROM job WHERE id = 1", "");
    cache(a, "HSET job:1 best 9 name one", "1");
    cache(a, "WB.ADD job:2 best 9 name long", "OK");
    quarantined(a, "job:2", "23514*");
    assert_int_equal(
        program_wbclient(a->cluster, WORDS("quarantine", "drop", "job:2", "--field", "best", "--yes"),
            a->answer, sizeof a->answer),
        0);
    recorded(a, "job:1 deleted {id: 1} +{best: 9, name: one, >name: 9}; "
                "job:2 operator {id: 2} +{best: 9, name: long, >name: 9};");
    sql(a, "ALTER TABLE job DROP CONSTRAINT short; INSERT INTO job VALUES (1, 'better', 0, 10)", "");
    sql(a, "SELECT string_agg(wb.dropped_sql(d), ';') FROM wb.dropped AS d", "*");
    sql(a, TEXT("%s; SELECT name, best FROM job WHERE id <= 2 ORDER BY id", a->answer), "better|10 long|9");
}

DROPPED_TEST(an_addition_waits_for_a_row_that_is_not_committed)
{
    struct app *a = *state;
    app_change(a, JOBS MAP_JOBS(", creates => false"));
    PGconn *request = sql_connect_or_fail(a->cluster->database);
    sql_run_or_fail(request, "BEGIN; INSERT INTO job VALUES (7, 'new')");
    cache(a, "WB.ADD job:7 steps 5 name busy", "OK");
    cache(a, "WB.ADD job:8 steps 2", "OK");
    cache(a, "WB.ADD job:1 steps 1", "OK");
    quarantined(a, "job:7", "WB008 *");
    app_pause_flush(a, true);
    cache(a, "EXISTS job:7", "0");
    cache(a, "WB.ADD job:7 steps 1", "OK");
    cache(a, "HGET job:7 steps", "nil");
    sql_run_or_fail(request, "COMMIT");
    PQfinish(request);
    cache_soon(a, "HGET job:7 steps", "6");
    app_pause_flush(a, false);
    recorded(a, "job:8 missing {id: 8} +{steps: 2};");
    sql(a, "SELECT id, name, steps FROM job WHERE steps > 0 ORDER BY id", "1|a|1 7|busy|6");
}

DROPPED_TEST(additions_to_rows_that_are_marked_as_deleted_are_recorded)
{
    struct app *a = *state;
    app_change(a, JOBS "UPDATE job SET gone = now() WHERE id = 1;" MAP_JOBS(", deletes => 'gone'"));
    cache(a, "WB.ADD job:1 steps 5", "OK");
    cache(a, "DEL job:2", "1");
    cache(a, "WB.ADD job:2 steps 6", "OK");
    recorded(a, "job:1 deleted {id: 1} +{steps: 5}; job:2 deleted {id: 2} +{steps: 6};");
}

DROPPED_TEST(what_a_trigger_skips_is_recorded_unless_it_changes_nothing)
{
    struct app *a = *state;
    app_change(a,
        JOBS SKIP "CREATE TRIGGER skip BEFORE UPDATE OR DELETE ON job FOR EACH ROW EXECUTE FUNCTION skip();"
                  "CREATE TABLE note (job int, body text, data bytea);"
                  "CREATE TRIGGER skip BEFORE INSERT ON note FOR EACH ROW WHEN (NEW.body = 'spam')"
                  " EXECUTE FUNCTION skip();"
                  "SELECT wb.map('notes:<job>', 'note', appends => '{body, data}');" MAP_JOBS(""));
    app_pause_flush(a, true);
    cache(a, "HSET job:1 name other", "0");
    cache(a, "HSET job:2 name x", "0");
    cache(a, "HSET job:2 name b", "0");
    cache(a, "DEL job:3", "1");
    cache(a, "XADD notes:1 * body one", "*-*");
    cache(a, "XADD notes:1 * body spam data A", "*-*");
    cache(a, "XADD notes:1 * body two", "*-*");
    app_pause_flush(a, false);
    recorded(a, "job:1 skipped {id: 1, name: other}; job:3 skipped DEL {id: 3}; "
                "notes:1 skipped {job: 1, body: spam, data: ??x41};");
    sql(a, "SELECT body FROM note", "one two");
}

/* ON CONFLICT can name a plain @index. With any other, the nodes go by PostgreSQL's error. */
static void append_behind_the_sequence(struct app *a, const char *index)
{
    app_change(a, TEXT("CREATE TABLE charge (id serial PRIMARY KEY, request text, cents int);"
                       "CREATE UNIQUE INDEX ON charge (%s);"
                       "INSERT INTO charge SELECT i, 'old' || i, 0 FROM generate_series(1, 5000) AS i;"
                       "SELECT wb.map('charges', 'charge', appends => '{*}', discards => '{duplicates}')",
                      index));
    cache(a, "XADD charges * request new cents 5", "*-*");
    sql_soon(a, "SELECT message FROM wb.quarantine WHERE attempts > 2", "*charge_pkey*");
    sql(a, "SELECT setval('charge_id_seq', 5000)", "5000");
    recorded(a, "");
    cache(a, "XADD charges * request new cents 6", "*-*");
    cache(a, "XADD charges * id 7 request own cents 7", "*-*");
    cache(a, "XADD charges * request next cents 8", "*-*");
    all_flushed(a);
    sql(a, "SELECT reason, fields ->> 'cents' FROM wb.dropped ORDER BY 2", "duplicate|6 duplicate|7");
    sql(a, "SELECT cents FROM charge WHERE cents > 0 ORDER BY id", "5 8");
}

DROPPED_TEST(only_a_column_that_the_client_sends_makes_a_duplicate)
{
    append_behind_the_sequence(*state, "request");
}

DROPPED_TEST(an_index_on_an_expression_makes_duplicates_too)
{
    append_behind_the_sequence(*state, "lower(request)");
}

static void map_threads(struct app *a)
{
    app_change(a,
        JOBS "CREATE TABLE thread (id int PRIMARY KEY, title text, views int DEFAULT 0,"
             " latest int REFERENCES job); INSERT INTO thread VALUES (1, 'a', 100, 1);"
             "SELECT wb.map('thread:<id>', 'thread', adds => '{views}', fields => '{title, latest}',"
             " discards => '{orphans}')");
}

DROPPED_TEST(a_stale_reference_does_not_cost_a_living_row_its_counts)
{
    struct app *a = *state;
    map_threads(a);
    cache(a, "WB.ADD thread:1 latest 9 views 15 title b", "OK");
    cache(a, "HSET thread:2 latest 9 title c", "2");
    cache(a, "HINCRBY thread:2 views 1", "1");
    recorded(
        a, "thread:1 orphan {id: 1, latest: 9}; thread:2 orphan {id: 2, title: c, latest: 9} +{views: 1};");
    sql(a, "SELECT * FROM thread", "1|b|115|1");
    cache(a, "HMGET thread:1 views latest", "115 1");
}

struct viewer {
    struct wbcache *cache;
    atomic_bool stops;
    unsigned views;
};

static void *count_views(void *data)
{
    struct viewer *v = data;
    int64_t sum;
    while (!v->stops && wbcache_hincr(v->cache, "thread:1", 8, "views", 5, 1, &sum, NULL) == WBCACHE_OK) {
        v->views++;
    }
    return NULL;
}

DROPPED_TEST(a_row_that_is_written_all_the_time_loses_its_stale_reference_too)
{
    struct app *a = *state;
    map_threads(a);
    static struct viewer viewer;
    viewer.cache = cluster_open_cache(a->cluster, APP_WAIT_MS);
    pthread_t thread;
    cache(a, "HSET thread:1 latest 9", "0");
    assert_int_equal(pthread_create(&thread, NULL, count_views, &viewer), 0);
    sql_soon(a, "SELECT views > 100 FROM thread", "t");
    viewer.stops = true;
    pthread_join(thread, NULL);
    wbcache_close(viewer.cache);
    recorded(a, "thread:1 orphan {id: 1, latest: 9};");
    sql(a, "SELECT views - 100 FROM thread", TEXT("%u", viewer.views));
}

DROPPED_TEST(the_children_of_a_parent_that_was_never_inserted_do_not_join_the_next)
{
    struct app *a = *state;
    app_change(a,
        JOBS MAP_JOBS(
            "") "CREATE TABLE label (job int REFERENCES job ON DELETE CASCADE, word text,"
                " PRIMARY KEY (job, word)); SELECT wb.map('{job:<job>}:labels', 'label', members => 'word')");
    transaction(
        a, "job:7", WORDS("HSET job:7 name old", "SADD {job:7}:labels old both", "DEL job:7"), "1 2 1");
    cache(a, "HSET job:7 name new", "1");
    cache(a, "SADD {job:7}:labels both", "?");
    recorded(a, "{job:7}:labels:both deleted *; {job:7}:labels:old deleted {job: 7, word: old};");
    sql(a, "SELECT * FROM label", "7|both");
    cache_soon(a, "SMEMBERS {job:7}:labels", "both");
}

static bool quarantine_is_dropped(struct cluster *c, void *data)
{
    const struct app *a = data;
    for (unsigned id = 1; id <= 4; id++) {
        const char *key = TEXT("job:%u", id);
        wbcache_quarantine_drop(a->library, &(struct wbcache_key){key, strlen(key)}, 1, NULL);
    }
    struct group_sums sums;
    return group_sums(c, &sums) && sums.dirty + sums.quarantined == 0;
}

DROPPED_TEST(a_record_that_is_written_after_all_does_what_its_flush_would_have_done)
{
    struct app *a = *state;
    app_change(a,
        "CREATE TABLE job (id int PRIMARY KEY, name text, steps int DEFAULT 1, seen timestamptz,"
        " until timestamptz, other text, at timestamp DEFAULT now());"
        "INSERT INTO job SELECT i, 'a', 2, NULL, '2999-01-01', 'x', NULL FROM generate_series(1, 3) AS i;"
        "CREATE TABLE twin (LIKE job INCLUDING ALL); INSERT INTO twin TABLE job;"
        "ALTER TABLE job ADD CONSTRAINT never CHECK (false) NOT VALID;"
        "SELECT wb.map(t || ':<id>', t::regclass, fields => '{name, seen}', nonnegative => '{steps}',"
        " from_zero => '{steps}', expires => 'until', time_zone => 'Asia/Tokyo')"
        " FROM unnest('{job, twin}'::text[]) t");
    app_pause_flush(a, true);
    for (const char *const *table = WORDS("job", "twin"); *table != NULL; table++) {
        cache(a, TEXT("PERSIST %s:1", *table), "1");
        cache(a, TEXT("HINCRBY %s:2 steps -5", *table), "0");
        cache(a, TEXT("HINCRBY %s:2 steps 1", *table), "1");
        cache(a, TEXT("DEL %s:3", *table), "1");
        cache(a, TEXT("HSET %s:3 name it's", *table), "1");
        cache(a, TEXT("HSET %s:4 seen 2030-01-01T10:00", *table), "1");
    }
    app_pause_flush(a, false);
    cluster_wait(a->cluster, "the keys are dropped", APP_WAIT_MS, quarantine_is_dropped, a);
    sql(a, "ALTER TABLE job DROP CONSTRAINT never", "");
    for (unsigned id = 1; id <= 4; id++) {
        sql(a, TEXT("SELECT wb.dropped_sql(d) FROM wb.dropped AS d WHERE key = 'job:%u'", id), "*");
        sql(a, TEXT("%s", a->answer), "job:?|applied|NULL");
    }
    static const char columns[] = "id, name, steps, seen, until, other, at > now() + interval '8h'";
    sql(a, TEXT("SELECT %s FROM twin ORDER BY id", columns), "1|a|2|NULL|NULL|x|NULL 2|a|1|*|t");
    sql(a, TEXT("SELECT %s FROM job ORDER BY id", columns), TEXT("%s", a->answer));
    recorded(a, "");
}

/* Turn the @commands into records, by a constraint on the @tables that is gone afterwards. */
static void drop_writes(struct app *a, const char *const *tables, const char *const *commands)
{
    for (size_t i = 0; tables[i] != NULL; i++) {
        app_change(a, TEXT("ALTER TABLE %s ADD CONSTRAINT never CHECK (false) NOT VALID", tables[i]));
    }
    for (size_t i = 0; commands[i] != NULL; i++) {
        cache(a, commands[i], "[!E]*");
    }
    wbclient(a, WORDS("flush"), 0);
    wbclient(a, WORDS("quarantine", "drop", "--all", "--yes"), 0);
    all_flushed(a);
    for (size_t i = 0; tables[i] != NULL; i++) {
        app_change(a, TEXT("ALTER TABLE %s DROP CONSTRAINT never", tables[i]));
    }
}

#define CALL_APPLY(more) "wb.apply_dropped(ARRAY(SELECT id FROM wb.own_dropped)" more ")"
#define APPLY(more)      "SELECT key, outcome, needs FROM " CALL_APPLY(more) " ORDER BY key COLLATE \"C\", 2"
#define ASSUME_ALL       ", assume => '{same id, not deleted, only added, newest}'"

DROPPED_TEST(a_record_is_never_written_over_a_newer_write)
{
    struct app *a = *state;
    static const char jobs[] = "SELECT id, name, steps FROM job ORDER BY id";
    app_change(a, JOBS "INSERT INTO job (id, name) VALUES (4, 'd'), (5, 'e');" MAP_JOBS(
                      "") "CREATE TABLE label (job int, word text, PRIMARY KEY (job, word));"
                          "SELECT wb.map('labels:<job>', 'label', members => 'word')");
    drop_writes(a, WORDS("job", "label"),
        WORDS("WB.ADD job:1 name old steps 5", "WB.ADD job:2 name old steps 5", "WB.ADD job:3 name old",
            "WB.ADD job:4 name old steps 5", "WB.ADD job:5 steps 5", "WB.ADD job:6 name old",
            "SADD labels:1 old"));
    cache(a, "WB.ADD job:2 name new steps 1", "OK");
    cache(a, "SREM labels:1 old", "0");
    cache(a, "HSET job:6 name new", "1");
    sql(a, "UPDATE job SET name = 'new' WHERE id = 3; DELETE FROM job WHERE id = 4", "");
    sql(a, "UPDATE job SET steps = 0 WHERE id = 5", "");
    all_flushed(a);
#define LEFT                                                                                                 \
    "job:2|unsure|{\"only added\"} job:3|outdated|{} job:4|outdated|{} job:5|unsure|{\"only added\"} "       \
    "job:6|unsure|{newest} {labels:1}:old|unsure|{\"not deleted\"}"
    sql(a, APPLY(", dry_run => true"), "job:1|would be applied|{} " LEFT);
    sql(a, jobs, "1|a|0 2|new|1 3|new|0 5|e|0 6|new|0");
    sql(a, APPLY(""), "job:1|applied|{} " LEFT);
    sql(a, APPLY(""), LEFT);
    sql(a, jobs, "1|old|5 2|new|1 3|new|0 5|e|0 6|new|0");
    sql(a, "TABLE label", "");

    say("no assumption overrides what is known, and a part is applied once");
    sql(a, "DELETE FROM wb.dropped WHERE key IN ('job:5', 'job:6') OR key ~ 'labels'", "");
    sql(a, APPLY(ASSUME_ALL), "job:2|applied in part|{} job:3|outdated|{} job:4|outdated|{}");
    sql(a, APPLY(ASSUME_ALL), "job:2|outdated|{} job:3|outdated|{} job:4|outdated|{}");
    sql(a, jobs, "1|old|5 2|new|6 3|new|0 5|e|0 6|new|0");
    cache_soon(a, "HGET job:2 steps", "6");
    sql(a, APPLY(", assume => '{all}'"), "ERROR 22023 *");
}

DROPPED_TEST(an_erased_row_comes_back_only_on_demand_and_a_write_in_the_batch_of_its_record_is_newer)
{
    struct app *a = *state;
    app_change(a, JOBS MAP_JOBS(""));
    delete_a_dirty_row(a);
    cache(a, "HSET job:2 name old", "0");
    sql(a, "DELETE FROM job WHERE id = 2", "");
    cache_soon(a, "EXISTS job:2", "0");
    cache(a, "HSET job:2 name new", "1");
    app_pause_flush(a, false);
    recorded(a, "job:1 deleted *; job:2 deleted *;");
    sql(a, "SELECT evidence -> 'row' FROM wb.dropped ORDER BY key", "null NULL");
    sql(a, APPLY(", assume => '{not deleted, only added}'"), "job:1|unsure|{newest} job:2|unsure|{newest}");
    sql(a, "SELECT name FROM job ORDER BY id", "new c");
}

DROPPED_TEST(a_record_inserts_the_row_that_the_flush_inserts)
{
    struct app *a = *state;
    static const char *const expiries[] = {"timestamptz DEFAULT now() + '1 day'",
        "timestamp NOT NULL DEFAULT '2001-01-01'", "bigint DEFAULT 4000000000000"};
    for (size_t i = 0; i < 3; i++) {
        app_change(
            a, TEXT("CREATE TABLE memo%zu (id int PRIMARY KEY, fixed text DEFAULT 'f', computed text DEFAULT"
                    " current_schema, body text, ends %s); SELECT wb.map('m%zu:<id>', 'memo%zu', fields =>"
                    " '{fixed, computed, body}', expires => 'ends', time_zone => 'UTC')",
                   i, expiries[i], i, i));
    }
    const char *commands[27 + 1] = {0};
    static const char *const steps[][2] = {{"HSET", "1 body b"}, {"HSET", "2 fixed a computed a body b"},
        {"HDEL", "2 fixed computed"}, {"HSET", "3 body b"}, {"PERSIST", "3"}, {"HSET", "4 body a"},
        {"EXPIRE", "4 900"}, {"DEL", "4"}, {"HSET", "4 body b"}};
    char texts[27][64];
    for (size_t i = 0; i < 27; i++) {
        snprintf(texts[i], sizeof texts[i], "%s m%zu:%s", steps[i % 9][0], i / 9, steps[i % 9][1]);
        commands[i] = texts[i];
        cache(a, commands[i], "[!E]*");
    }
    all_flushed(a);
    static const char rows[] = "SELECT id, fixed, computed, body, (ends > now())::text FROM memo0 UNION ALL"
                               " SELECT id + 10, fixed, computed, body, ends::text FROM memo1 UNION ALL"
                               " SELECT id + 20, fixed, computed, body, ends::text FROM memo2 ORDER BY 1";
    sql(a, rows, "1|f|public|b|true 2|NULL|NULL|b|true 3|f|public|b|NULL *");
    char *flushed = strdup(a->answer);
    for (unsigned i = 0; i < 12; i++) {
        cache(a, TEXT("DEL m%u:%u", i / 4, i % 4 + 1), "1");
    }
    all_flushed(a);
    drop_writes(a, WORDS("memo0", "memo1", "memo2"), commands);

    say("a record of an older node does not tell NULL from DEFAULT");
    sql(a, "BEGIN; UPDATE wb.dropped SET evidence = evidence - 'nulls' WHERE key = 'm0:2'", "");
    sql(a, "SELECT key, detail FROM " CALL_APPLY(ASSUME_ALL) " WHERE outcome <> 'applied'",
        "m0:2|write it by hand*");
    sql(a, "ROLLBACK", "");
    sql(a, "SELECT DISTINCT outcome FROM " CALL_APPLY(ASSUME_ALL), "applied");
    sql(a, rows, flushed);
    free(flushed);
}

DROPPED_TEST(a_soft_delete_outdates_only_the_records_before_it)
{
    struct app *a = *state;
    app_change(a, JOBS "UPDATE job SET gone = now() WHERE id < 3;" MAP_JOBS(", deletes => 'gone'"));
    drop_writes(a, WORDS("job"), WORDS("HSET job:1 name x", "HSET job:2 name x", "HSET job:3 name x"));
    sql(a, "UPDATE job SET gone = now() WHERE id > 1", "");
    sql(a, APPLY(ASSUME_ALL), "job:1|failed|{} job:2|outdated|{} job:3|outdated|{}");
}

DROPPED_TEST(a_recorded_delete_does_not_cascade)
{
    struct app *a = *state;
    app_change(a, JOBS "CREATE TABLE hold (job int REFERENCES job); INSERT INTO hold VALUES (1), (2), (3);"
                       "CREATE TABLE note (job int REFERENCES job ON DELETE CASCADE);"
                       "CREATE TABLE link (job int REFERENCES job ON DELETE SET NULL);" MAP_JOBS(""));
    drop_writes(a, WORDS("job"), WORDS("DEL job:1", "DEL job:2", "DEL job:3"));
    sql(a, "DELETE FROM hold; INSERT INTO note VALUES (1); INSERT INTO link VALUES (2)", "");
    sql(a, "SELECT outcome, detail FROM " CALL_APPLY(ASSUME_ALL) " ORDER BY key",
        "failed|*public.note* failed|*public.link* applied|NULL");
    sql(a, "SELECT * FROM note, link", "1|2");
}

DROPPED_TEST(a_dropped_field_does_not_vouch_for_a_row_whose_other_writes_go_on)
{
    struct app *a = *state;
    map_threads(a);
    cache(a, "WB.ADD thread:1 latest 9 views 15", "OK");
    recorded(a, "thread:1 orphan *");
    sql(a, "INSERT INTO job (id) VALUES (9)", "");
    sql(a, APPLY(", assume => '{only added}'"), "thread:1|unsure|{newest}");
    sql(a, APPLY(ASSUME_ALL), "thread:1|applied|{}");
    sql(a, "SELECT latest, views FROM thread", "9|115");
}

DROPPED_TEST(two_operators_apply_the_records_of_a_key_once_and_in_their_order)
{
    struct app *a = *state;
    app_change(a, JOBS MAP_JOBS(""));
    drop_writes(a, WORDS("job"), WORDS("WB.ADD job:1 name first steps 5"));
    drop_writes(a, WORDS("job"), WORDS("WB.ADD job:1 name second steps 2"));
    sql(a, "SELECT string_agg(wb.dropped_sql(d), ';') FROM wb.dropped AS d", "*");
    const char *file = TEXT("%s", a->answer);
    PGconn *other = sql_connect_or_fail(a->cluster->database);
    sql(a, "BEGIN;" APPLY(""), "job:1|applied|{} job:1|applied|{}");
    assert_int_equal(PQsendQuery(other, "SELECT DISTINCT outcome FROM " CALL_APPLY(ASSUME_ALL)), 1);
    sql_soon(a, TEXT("SELECT pg_blocking_pids(%d) <> '{}'", PQbackendPID(other)), "t");
    sql(a, "COMMIT", "");
    PGresult *result = PQgetResult(other);
    assert_int_equal(PQntuples(result), 1);
    assert_string_equal(PQgetvalue(result, 0, 0), "not found");
    PQclear(result);
    PQfinish(other);
    sql(a, file, "NULL|not found|*");
    sql(a, "SELECT name, steps FROM job WHERE id = 1", "second|7");
}

DROPPED_TEST(an_owner_applies_its_records_with_the_settings_of_the_flush_and_parents_first)
{
    struct app *a = *state;
    app_change(a,
        JOBS MAP_JOBS("") "CREATE TABLE task (id int GENERATED BY DEFAULT AS IDENTITY (CACHE 20) PRIMARY KEY,"
                          " parent int REFERENCES task DEFERRABLE INITIALLY DEFERRED, due date);"
                          "CREATE FUNCTION look() RETURNS trigger LANGUAGE plpgsql"
                          " AS 'BEGIN PERFORM FROM task; RETURN NEW; END';"
                          "CREATE TRIGGER look BEFORE INSERT ON task FOR EACH ROW EXECUTE FUNCTION look();"
                          "SELECT wb.map('task:<id>', 'task', fields => '{parent, due}')");
    drop_writes(a, WORDS("job", "task"),
        WORDS("HSET job:1 name other", "HSET task:1 parent 15", "HSET task:15 due 01/02/2030",
            "HSET task:2 parent 99"));
    sql(a,
        "CREATE ROLE tasker; GRANT USAGE ON SCHEMA public TO tasker; ALTER TABLE task OWNER TO tasker;"
        "SELECT wb.allow_map('tasker'), nextval('task_id_seq')",
        "*|1");
    PGconn *other = sql_connect_or_fail(a->cluster->database);
    sql_run_or_fail(other, "SELECT nextval('task_id_seq')");
    PQfinish(other);
    sql(a, "SET LOCAL ROLE tasker; SET LOCAL DateStyle = 'SQL, DMY';" APPLY(", assume => '{not deleted}'"),
        "task:1|applied|{} task:15|applied|{} task:2|failed|{}");
    sql(a, "TABLE task ORDER BY id", "1|15|NULL 15|NULL|2030-01-02");
    sql(a, "SELECT last_value FROM task_id_seq", "40");
    sql(a, "SET LOCAL ROLE tasker; DELETE FROM wb.own_dropped RETURNING key", "task:2");
    sql(a, "REASSIGN OWNED BY tasker TO CURRENT_USER; DROP OWNED BY tasker; DROP ROLE tasker", "");
}

DROPPED_TEST(a_drop_from_the_quarantine_is_recorded_with_its_error)
{
    struct app *a = *state;
    app_change(a, JOBS "ALTER TABLE job ADD CONSTRAINT few CHECK (steps < 10);" MAP_JOBS(""));
    cache(a, "WB.ADD job:1 steps 11 name it's", "OK");
    cluster_wait(a->cluster, "the key is dropped", APP_WAIT_MS, quarantine_is_dropped, a);
    recorded(a, "job:1 operator {id: 1, name: it's} +{steps: 11};");
    sql(a, "SELECT detail FROM wb.dropped", "*\"few\"");
}

DROPPED_TEST(rows_are_listed_and_dropped_while_they_are_retried)
{
    enum { ROWS = 300 };
    struct app *a = *state;
    app_change(a, JOBS "ALTER TABLE job ADD CHECK (steps < 10);" MAP_JOBS(""));
    for (unsigned id = 0; id < ROWS; id++) {
        cache(a, TEXT("WB.ADD job:%u steps 11", id), "OK");
    }
    sql_soon(a, "SELECT quarantined FROM wb.freshness", TEXT("%d", ROWS));
    unsigned seen[ROWS] = {0};
    for (struct wbcache_quarantine list = {.count = 10}; !list.done;) {
        assert_int_equal(wbcache_quarantine_list(a->library, &list), WBCACHE_OK);
        char key[16] = "";
        for (size_t i = 0; i < list.n; i++) {
            snprintf(key, sizeof key, "%.*s", (int)list.rows[i].key_len, (const char *)list.rows[i].key);
            seen[strtoul(key + strlen("job:"), NULL, 10)]++;
        }
        if (list.n > 0) { /* a retry moves a listed row behind the others */
            wbclient(a, WORDS("quarantine", "retry", key), 7);
        }
    }
    for (unsigned id = 0; id < ROWS; id++) {
        assert_int_equal(seen[id], 1);
    }
    assert_int_equal(wbcache_quarantine_retry(a->library, NULL, 0, NULL), WBCACHE_OK);
    wbclient(a, WORDS("quarantine", "drop", "--table", "job", "--yes"), 0);
    all_flushed(a);
    sql(a, "SELECT count(*) FROM wb.dropped", TEXT("%d", ROWS));
}

DROPPED_TEST(erasing_a_key_reaches_the_quarantine_and_the_records)
{
    struct app *a = *state;
    app_change(a,
        JOBS "ALTER TABLE job ADD CHECK (steps < 10); CREATE TABLE hold (job int REFERENCES job);"
             "CREATE TABLE note (job int REFERENCES job ON DELETE CASCADE, body text CHECK (body = ''));"
             "CREATE TABLE label (job int, word text CHECK (word = ''), PRIMARY KEY (job, word));"
             "INSERT INTO hold VALUES (1); SELECT wb.map('notes', 'note', appends => '{job, body}'),"
             " wb.map('labels:<job>', 'label', members => 'word');" MAP_JOBS(""));
    for (int round = 0; round < 2; round++) {
        for (unsigned id = 1; id <= 2; id++) {
            cache(a, TEXT("WB.ADD job:%u steps 11 name secret", id), "OK");
            cache(a, TEXT("XADD notes * job %s%u body secret", id == 1 ? "+0" : "", id), "*-*");
            cache(a, TEXT("SADD labels:%u secret", id), "1");
        }
        wbclient(a, WORDS("flush"), 0);
        if (round == 0) {
            wbclient(a, WORDS("quarantine", "drop", "--all", "--yes"), 0);
        }
    }
    wbclient(a, WORDS("erase", "job:1", "labels:1"), 7);
    assert_non_null(strstr(a->answer, "hold_job_fkey"));
    sql(a, "DELETE FROM hold", "");
    wbclient(a, WORDS("erase", "job:1", "labels:1"), 0);
    sql(a, "SELECT id FROM job ORDER BY id", "2 3");
    static const char jobs[] = "SELECT coalesce(fields ->> 'id', fields ->> 'job') FROM wb.dropped";
    sql(a, jobs, "2 2 2");
    wbclient(a, WORDS("quarantine", "drop", "--all", "--yes"), 0);
    all_flushed(a);
    sql(a, jobs, "2 2 2 2 2 2");

    say("a row that the cache may not delete");
    app_change(a, MAP_JOBS(", deletes => 'gone', replaces => true"));
    wbclient(a, WORDS("erase", "job:3"), 5);
    app_pause_flush(a, true);
    cache(a, "HSET job:3 name secret", "0");
    sql(a, "DELETE FROM job WHERE id = 3", "");
    app_pause_flush(a, false);
    wbclient(a, WORDS("erase", "job:3"), 0);
    sql(a, jobs, "2 2 2 2 2 2");
}

/* The child's write does not name the job, so neither does its record. */
DROPPED_TEST(erasing_a_parent_leaves_no_record_of_the_refused_write_of_a_child)
{
    struct app *a = *state;
    app_change(a, JOBS "CREATE TABLE task (id int PRIMARY KEY, job int REFERENCES job ON DELETE CASCADE,"
                       " note text CHECK (note = '')); INSERT INTO task VALUES (1, 1), (2, 2), (3, 3);"
                       "SELECT wb.map('task:<id>', 'task', fields => '{job, note}');" MAP_JOBS(""));
    for (unsigned id = 1; id <= 3; id++) {
        cache(a, TEXT("HSET task:%u note secret", id), "1");
    }
    wbclient(a, WORDS("erase", "job:1"), 0);
    assert_non_null(strstr(a->answer, "record of task:<id> that lacks the field job is removed only if"));
    sql(a, "SELECT count(*) FROM wb.dropped", "0");
    app_change(a, MAP_JOBS(", deletes => false, replaces => true"));
    wbclient(a, WORDS("erase", "job:2"), 5);
    assert_non_null(strstr(a->answer, "job:2 still exists"));
    wbclient(a, WORDS("quarantine", "drop", "--all", "--yes"), 0);
    all_flushed(a);
    sql(a, "SELECT key FROM wb.dropped", "task:3");
}

static void *erase_job(void *data)
{
    static char output[1024];
    return program_wbclient(data, WORDS("erase", "job:1"), output, sizeof output) == 0 ? NULL : output;
}

DROPPED_TEST(erasing_does_not_take_the_refusal_of_an_earlier_write_for_that_of_its_delete)
{
    struct app *a = *state;
    app_change(a, JOBS
        "ALTER TABLE job ADD CHECK (steps < 10); CREATE TABLE gate ();"
        "CREATE FUNCTION wait_at_gate() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN"
        " WHILE EXISTS (SELECT FROM public.gate) LOOP PERFORM pg_sleep(0.01); END LOOP; RETURN NEW; END';"
        "CREATE TRIGGER gate BEFORE UPDATE ON job FOR EACH ROW EXECUTE FUNCTION wait_at_gate();" MAP_JOBS(
            ""));
    cache(a, "HINCRBY job:1 steps 11", "11");
    quarantined(a, "job:1", "23514*");
    sql(a, "INSERT INTO gate DEFAULT VALUES", "");
    assert_int_equal(wbcache_quarantine_retry(a->library, NULL, 0, NULL), WBCACHE_OK);
    sql_soon(a, "SELECT count(*) > 0 FROM pg_stat_activity WHERE wait_event = 'PgSleep'", "t");
    pthread_t thread;
    assert_int_equal(pthread_create(&thread, NULL, erase_job, a->cluster), 0);
    cache_soon(a, "EXISTS job:1", "0");
    sql(a, "DELETE FROM gate", "");
    void *failure;
    pthread_join(thread, &failure);
    assert_null(failure);
    sql(a, "SELECT id FROM job ORDER BY id", "2 3");
    recorded(a, "");
}

static void change_the_mapping_of_dirty_rows(struct app *a, const char *statement)
{
    app_change(a, JOBS MAP_JOBS(""));
    app_pause_flush(a, true);
    cache(a, "WB.ADD job:1 steps 5 name x best 3", "OK");
    cache(a, "DEL job:2", "1");
    sql(a, statement, "job*");
    app_pause_flush(a, false);
}

DROPPED_TEST(a_new_mapping_records_the_fields_that_it_lacks)
{
    struct app *a = *state;
    change_the_mapping_of_dirty_rows(
        a, "SELECT wb.map('job:<id>', 'job', highest => '{best}', replaces => true)");
    recorded(a, "job:1 mapping {id: 1, name: x} +{steps: 5};");
    sql(a, "SELECT id, name, best FROM job ORDER BY id", "1|a|3 3|c|NULL");
}

DROPPED_TEST(unmap_records_what_has_not_reached_the_table)
{
    struct app *a = *state;
    change_the_mapping_of_dirty_rows(a, "SELECT wb.unmap('job:<id>')");
    recorded(a, "job:1 mapping {id: 1, name: x} +{best: 3, steps: 5}; job:2 mapping DEL {id: 2};");
    sql(a, "SELECT wb.dropped_sql(d) FROM wb.dropped AS d LIMIT 1", "SELECT * AS write_by_hand");
}

DROPPED_TEST(the_record_is_bounded_but_its_counts_and_doubts_stay)
{
    struct app *a = *state;
    sql(a,
        "SELECT wb.flush_drop(jsonb_agg(jsonb_build_object('key', i, 'dropped_at', now() - i * interval '1s',"
        " 'reason', CASE WHEN i > 100500 THEN 'in doubt' ELSE 'missing' END)))"
        " FROM generate_series(1, 100502) i",
        "100502");
    sql(a, "SELECT max(key::int), count(*) FROM wb.dropped WHERE reason = 'missing'", "100000|100000");
    sql(a, "UPDATE wb.dropped SET dropped_at = now() - interval '31 days' WHERE key::int > 99990", "");
    sql_soon(a, "SELECT reason, count(*) FROM wb.dropped GROUP BY 1 ORDER BY 1", "in doubt|2 missing|99990");
    sql(a, "SELECT sum(records) FROM wb.dropped_counts", "100502");
}

DROPPED_TEST(a_once_column_outlives_a_delete_within_a_transaction)
{
    struct app *a = *state;
    app_change(a, JOBS "SELECT wb.map('job:<id>', 'job', fields => '{steps}', once => '{name}')");
    app_pause_flush(a, true);
    for (unsigned id = 7; id <= 9; id++) {
        cache(a, TEXT("HSET job:%u name first", id), "1");
    }
    transaction(a, "job:1", WORDS("DEL job:1", "HSET job:1 name second", "HGET job:1 name"), "1 1 a");
    transaction(a, "job:7", WORDS("DEL job:7", "HSET job:7 name second"), "1 1");
    transaction(a, "job:8", WORDS("DEL job:8", "HSET job:8 steps 1"), "1 1");
    transaction(a, "job:9", WORDS("DEL job:9", "WB.ADD job:9 name second"), "1 OK");
    app_pause_flush(a, false);
    recorded(a, "");
    sql(a, "SELECT name FROM job ORDER BY id", "a b c first first first");
}

int main(int argc, char **argv)
{
    struct app app = {
        .settings = {"flush.quarantine_retry_min_ms=100", "flush.quarantine_retry_max_ms=6000"}};
    return app_main(&app, argc, argv);
}
