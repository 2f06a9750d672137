/* Test wb.suggest in a real server: what it proposes for each shape of table, and that wb.map accepts every
 * call that it prints. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/test/catalog_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/base/buf.h"
#include "proto/test/test.h"

#define SUGGEST(arguments) "SELECT string_agg(line, E'\\n') FROM wb.suggest(" arguments ") AS line"
#define NEWEST             "(SELECT max(oid) FROM pg_class WHERE relkind IN ('r', 'p', 'v'))"
#define STAMPS             "created_at timestamp NOT NULL, updated_at timestamp NOT NULL"

/* What follows CREATE TABLE, the arguments of wb.suggest after the table, and all the calls that it prints,
 * each without "SELECT wb.map(" and ");". */
struct shape {
    const char *table, *arguments, *calls;
};

#define EXISTING "creates => false, deletes => false\n"
#define COUNT    "int NOT NULL DEFAULT 0"

static const struct shape unnamed[] = {
    /* Names decide nothing: os_android is no id, and report_expired is no time. */
    {"t (link int PRIMARY KEY, os_android " COUNT ", report_expired " COUNT ")", "",
        "'t:<link>', 'public.t', adds => '{os_android,report_expired}', " EXISTING},
    {"payments (id int PRIMARY KEY, views int, password bigint DEFAULT 0::bigint)", "",
        "'payments:<id>', 'public.payments', adds => '{password}', " EXISTING},

    /* Only counters and times become writable. */
    {"t (id serial PRIMARY KEY, name text NOT NULL, is_admin bool NOT NULL DEFAULT false, twofa_key text,"
     " loggedin_at timestamptz)",
        "", "'t:<id>', 'public.t', highest => '{loggedin_at}', " EXISTING},
    {"t (id serial PRIMARY KEY, permitted inet[] NOT NULL DEFAULT '{}', uses " COUNT ", used_at timestamp)",
        "", "'t:<id>', 'public.t', adds => '{uses}', highest => '{used_at}', " EXISTING},
    {"t (id int PRIMARY KEY, n " COUNT " CHECK (n >= 0), usr bigint DEFAULT 0 REFERENCES users, pin int,"
     " place " COUNT " UNIQUE, no serial, role smallint DEFAULT 0, state " COUNT " CHECK (state IN (0, 1)),"
     " balance numeric DEFAULT 0, version int DEFAULT 1, g int GENERATED ALWAYS AS (0) STORED, born date,"
     " deleted_at timestamp, " STAMPS "); CREATE UNIQUE INDEX ON t (pin) WHERE deleted_at IS NULL",
        "", "'t:<id>', 'public.t', adds => '{n}', " EXISTING},
    {"t (id int PRIMARY KEY, ping timestamptz NOT NULL)", "",
        "'t:<id>', 'public.t', highest => '{ping}', " EXISTING},
    {"t (id uuid PRIMARY KEY, usr int, created_at timestamp DEFAULT now(), expires_at timestamp NOT NULL)",
        "", ""},
    {"t (usr int, role int, PRIMARY KEY (usr, role))", "", ""},

    /* Keys. */
    {"t (id serial PRIMARY KEY, usr int, day date, n " COUNT ", UNIQUE (usr, day))", "", ""},
    {"t (id serial PRIMARY KEY, usr int UNIQUE REFERENCES users, n " COUNT ")", "",
        "'t:<usr>', 'public.t', adds => '{n}', " EXISTING},
    {"t (id serial PRIMARY KEY, token text NOT NULL UNIQUE, n " COUNT ")", "",
        "'t:<id>', 'public.t', adds => '{n}', " EXISTING},
    {"t (host text, src inet, url text, no int, n " COUNT ", PRIMARY KEY (host, src, url, no))", "",
        "'t:<src>|<no>:<host>|<url>', 'public.t', adds => '{n}', " EXISTING},
    {"t (a numeric UNIQUE, b int UNIQUE, UNIQUE (b) DEFERRABLE, c int, d text, \"e<\" int UNIQUE,"
     " n " COUNT ");"
     "CREATE UNIQUE INDEX ON t (c) WHERE c > 0; CREATE UNIQUE INDEX ON t (d COLLATE \"POSIX\");"
     "CREATE UNIQUE INDEX ON t (c, lower(d))",
        "", ""},
    {"\"Users\" (id int PRIMARY KEY, n " COUNT "); SELECT wb.map('users:<id>', 'users', '{}')", "",
        "'users_:<id>', 'public.\"Users\"', adds => '{n}', " EXISTING},

    /* Logs. */
    {"t (id uuid PRIMARY KEY, time timestamptz NOT NULL, device text NOT NULL, f_cnt bigint NOT NULL)", "",
        "'t:<id>', 'public.t', highest => '{time}', " EXISTING
        "'t', 'public.t', appends => '{device,f_cnt,id,time}'\n"},
    {"t (id serial PRIMARY KEY, path text, seen bool DEFAULT false, m money, at timestamptz DEFAULT now())",
        "",
        "'t', 'public.t', appends => '{path}', stamps => 'at'\n"
        "'t:<id>', 'public.t', highest => '{at}', " EXISTING},
    {"t (sensor int, at timestamptz DEFAULT now(), celsius real, PRIMARY KEY (sensor, at))", "",
        "'t', 'public.t', appends => '{at,celsius,sensor}'\n"},
    {"t (id serial, at timestamptz DEFAULT now(), x text, PRIMARY KEY (id, at)) PARTITION BY RANGE (at)", "",
        "'t', 'public.t', appends => '{x}', stamps => 'at'\n"},
    {"t (at timestamptz NOT NULL, stored timestamptz DEFAULT CURRENT_TIMESTAMP, x text)", "",
        "'t', 'public.t', appends => '{at,x}', stamps => 'stored'\n"},

    /* No logs. */
    {"t (id serial PRIMARY KEY, title text, " STAMPS ")", "", ""},
    {"t (usr uuid, role uuid, at timestamptz DEFAULT now(), PRIMARY KEY (usr, role))", "",
        "'t:<usr>:<role>', 'public.t', highest => '{at}', " EXISTING},
    {"t (id serial PRIMARY KEY, email text, at timestamp NOT NULL); CREATE UNIQUE INDEX ON t (lower(email))",
        "", "'t:<id>', 'public.t', highest => '{at}', " EXISTING},
    {"t (id serial PRIMARY KEY, at timestamp NOT NULL); ALTER TABLE line ADD FOREIGN KEY (no) REFERENCES t",
        "", "'t:<id>', 'public.t', highest => '{at}', " EXISTING},
    {"t (site int, hour timestamptz, n " COUNT ", PRIMARY KEY (site, hour))", "", ""},
    {"t (at timestamptz NOT NULL, price money NOT NULL)", "", ""},

    /* Names stay text. */
    {"\"It's <a>\n{b}\" (\"K\n'=\" int PRIMARY KEY, \"a=b\" " COUNT ", \"*\" " COUNT ", \"NULL\" " COUNT ","
     " \"\\\"\",%s\x7f\" " COUNT ", \"x\nDROP\" " COUNT " CONSTRAINT \"c\nDROP\" CHECK (\"x\nDROP\" >= 0))",
        "",
        "E'it_s_a_b_:<K\\n''=>', E'public.\\\"It''s <a>\\n{b}\\\"', adds => E'{*=*,\\\"NULL\\\","
        "\\\"\\\\\\\\\\\\\\\",%s\x7f\\\",a=b,\\\"x\\nDROP\\\"}', " EXISTING},
};

static const struct shape named[] = {
    {"t (link int, day date, os_android " COUNT ", report_expired " COUNT ", PRIMARY KEY (link, day))",
        ", '{os_android, report_expired}', creates => true",
        "'t:<link>:<day>', 'public.t', adds => '{os_android,report_expired}', deletes => false\n"},
    {"t (id serial PRIMARY KEY, email text UNIQUE, ip inet, seen timestamp NOT NULL, visits int, other " COUNT
     ", usr int REFERENCES users)",
        ", '{seen, visits, ip, usr}'",
        "'t:<id>', 'public.t', adds => '{visits}', fields => '{ip,usr}', highest => '{seen}', " EXISTING},
    {"t (id serial PRIMARY KEY, site int, day date, cost numeric, UNIQUE (site, day))",
        ", '{cost}', creates => true", "'t:<site>:<day>', 'public.t', adds => '{cost}', deletes => false\n"},
    {"t (id text PRIMARY KEY, usr int, day date, n int, UNIQUE (usr, day))", ", '{id, n}', creates => true",
        "'t:<usr>:<day>', 'public.t', adds => '{n}', once => '{id}', deletes => false\n"},
    {"t (id int PRIMARY KEY, seen timestamp UNIQUE)", ", '{seen}'",
        "'t:<id>', 'public.t', fields => '{seen}', " EXISTING},
    {"t (id serial PRIMARY KEY, name text, secret text, clock bigint)", ", '{name, clock}', creates => true",
        "'t', 'public.t', appends => '{clock,name}'\n"},
    {"t (id serial PRIMARY KEY, path text, at timestamptz DEFAULT now())", ", '{path}'",
        "'t', 'public.t', appends => '{path}', stamps => 'at'\n"
        "'t:<id>', 'public.t', fields => '{path}', " EXISTING},
};

/* What follows CREATE TABLE, the arguments after the table, and a part of the answer or the error. */
static const char *const answers[][3] = {
    {"t (id int PRIMARY KEY, n " COUNT ")", "",
        "-- 1. Existing rows: none is inserted or deleted; a WB.ADD without a row is dropped\n"
        "--    Clients can read these columns, set them (HSET) and clear them (HDEL): remove any that they"
        " must not\n"
        "--    n: WB.ADD adds to it, even below 0; a number that is no counter belongs in fields\n"
        "SELECT wb.map('t:<id>', 'public.t', adds => '{n}', creates => false, deletes => false);\n"
        "-- Write: WB.ADD \"t:<id>\" n <value>\n"
        "-- Try: HGETALL t:7\n\n"
        "-- For more, name the columns that the application writes often: wb.suggest('public.t', '{a, b}')\n"
        "-- For new rows, as of daily totals or a log: wb.suggest('public.t', '{a, b}', creates => true)"},
    {"t (day date PRIMARY KEY, n " COUNT ")", "", "-- public.t has a date in its key, so counts would be"},
    {"t (id int PRIMARY KEY, n " COUNT ", seen date NOT NULL)", ", '{n, seen}', creates => true",
        "-- Write: WB.ADD \"t:<id>\" n <value> seen <value>\n"},
    {"t (at timestamptz NOT NULL)", "", "-- 1. Events, only if this is a log: clients can insert any rows"},
    {"t (id int PRIMARY KEY, x text)", "", "-- public.t has no column that is clearly a counter or a time\n"},
    {"t (id int PRIMARY KEY, n " COUNT " CHECK (n >= 0))", "", "t_n_check: tested only at the flush"},
    {"t (id int PRIMARY KEY, email text UNIQUE)", ", '{email}'", "t_email_key: tested only at the flush"},
    {"t (id int PRIMARY KEY, n " COUNT "); CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW"
     " EXECUTE FUNCTION suppress_redundant_updates_trigger()",
        "", "trigger g: runs at the flush"},
    {"t (id int PRIMARY KEY, n " COUNT "); ALTER TABLE t ENABLE ROW LEVEL SECURITY", "",
        "row-level security: does not hold"},
    {"t (id int PRIMARY KEY, n " COUNT "); ALTER TABLE line ADD id int NOT NULL, ADD n " COUNT ", INHERIT t",
        "", "-- public.t has children by INHERITS\n"},

    {"t (id int PRIMARY KEY, n int)", ", '{m}'", "22023 public.t has no column \"m\": its columns are id, n"},
    {"t (id int PRIMARY KEY, n int)", ", '{NULL}'", "22023 public.t has no column \"\""},
    {"t (id int PRIMARY KEY, n int)", ", '{}', creates => true", "22023 name 1 to 56 columns"},
    {"t (id serial PRIMARY KEY)", ", '{id}'", "22023 public.t.id is generated, or has a type"},
    {"t (id int PRIMARY KEY, m money)", ", '{m}'", "that clients cannot write: leave it out"},
    {"t (id int PRIMARY KEY, n int)", ", '{id}'", "22023 public.t has these columns in its key: name others"},
    {"t (n int)", ", '{n}'", "22023 public.t has no key that a client could give: put a unique index"},
    {"t (id int PRIMARY KEY, n int, x text NOT NULL)", ", '{n}', creates => true",
        "22023 public.t needs x in a new row: name each such column, or give it a DEFAULT"},
};

/* SQL, and all that is said of the last table that it creates. */
static const char *const refusals[][2] = {
    {"CREATE VIEW \"v\n\" AS SELECT 1", "-- public.\"v \" is a view: map its table"},
    {"CREATE TABLE p (k int) PARTITION BY LIST (k); CREATE TABLE t PARTITION OF p DEFAULT",
        "-- public.t is a partition: map the partitioned table"},
    {"CREATE TABLE t (x int); SELECT wb.map('t', 't', appends => '{x}')",
        "-- public.t is mapped already: see wb.maps"},
};

/* Begin a transaction, create @table, and return what wb.suggest says of it, as catalog_try does. */
static const char *suggest(const char *table, const char *arguments)
{
    char sql[1024];
    snprintf(sql, sizeof sql, "BEGIN; CREATE TABLE %s", table);
    catalog_run(sql);
    snprintf(sql, sizeof sql, SUGGEST(NEWEST "%s"), arguments);
    return catalog_try(sql);
}

/* Check that each line is empty, a comment, or a call that wb.map accepts and that can fill a new row, and
 * that each command to try only reads. Appends the calls to @calls. */
static void check_lines(const char *answer, struct buf *calls)
{
    static const char call[] = "SELECT wb.map(";
    char *lines = strdup(answer);
    for (char *rest, *line = strtok_r(lines, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
        if (strncmp(line, "-- ", 3) == 0) {
            assert_true(strstr(line, "-- Try: ") != line || strstr(line, "-- Try: HGETALL ") == line);
            continue;
        }
        if (strstr(line, call) != line) {
            fail_msg("neither a comment nor a call: %s", line);
        }
        catalog_run("SAVEPOINT unmapped");
        assert_null(strstr(catalog_run(line), "without a default"));
        catalog_run("ROLLBACK TO unmapped");
        buf_printf(calls, "%.*s\n", (int)(strlen(line) - strlen(call) - strlen(");")), line + strlen(call));
    }
    buf_append_u8(calls, '\0');
    free(lines);
}

static void check_shapes(const struct shape *shapes, size_t n)
{
    catalog_run("ALTER DEFAULT PRIVILEGES GRANT USAGE ON SEQUENCES TO nodes");
    for (const struct shape *shape = shapes; shape < shapes + n; shape++) {
        struct buf calls = {0};
        check_lines(suggest(shape->table, shape->arguments), &calls);
        if (strcmp((const char *)calls.data, shape->calls) != 0) {
            fail_msg("%s:\n%s", shape->table, calls.data);
        }
        buf_deinit(&calls);
        catalog_run("ROLLBACK");
    }
}

TEST_WITH(without_columns_it_offers_only_counters_times_and_events, catalog_reset, NULL)
{
    check_shapes(unnamed, sizeof unnamed / sizeof *unnamed);
}

TEST_WITH(it_maps_only_the_named_columns, catalog_reset, NULL)
{
    check_shapes(named, sizeof named / sizeof *named);
}

TEST_WITH(a_call_has_no_more_columns_than_a_mapping_can_write, catalog_reset, NULL)
{
    struct buf calls = {0};
    check_lines(suggest("t (id int PRIMARY KEY);" REPEAT(60, "ALTER TABLE t ADD c%s " COUNT), ""), &calls);
    assert_non_null(strstr((const char *)calls.data, "c56"));
    buf_deinit(&calls);
}

TEST_WITH(comments_and_errors_say_what_a_call_allows_and_how_to_go_on, catalog_reset, NULL)
{
    for (size_t i = 0; i < sizeof answers / sizeof *answers; i++) {
        const char *said = suggest(answers[i][0], answers[i][1]);
        if (strstr(said, answers[i][2]) == NULL) {
            fail_msg("%s: %s", answers[i][0], said);
        }
        catalog_run("ROLLBACK");
    }
}

TEST_WITH(one_line_says_why_a_table_has_no_suggestion, catalog_reset, NULL)
{
    for (size_t i = 0; i < sizeof refusals / sizeof *refusals; i++) {
        catalog_run("BEGIN");
        catalog_run(refusals[i][0]);
        assert_string_equal(catalog_run(SUGGEST(NEWEST)), refusals[i][1]);
        catalog_run("ROLLBACK");
    }
    assert_string_equal(catalog_run(SUGGEST("'wb.entry'")), "-- wb.entry is not a table of the application");
}

TEST_WITH(it_needs_no_right_on_any_table_no_lock_and_no_write, catalog_reset, NULL)
{
    catalog_run("CREATE TABLE t (id int PRIMARY KEY, likes int DEFAULT 0 CHECK (likes >= 0));"
                "SELECT wb.map('u:<id>', 'users', '{}');"
                "CREATE ROLE guest; GRANT USAGE ON SCHEMA wb, public TO guest");
    catalog_run("BEGIN; LOCK t");
    char *said = query("BEGIN READ ONLY; SET ROLE guest; SET lock_timeout = '1ms';" SUGGEST("'t'"));
    assert_non_null(strstr(said, "adds => '{likes}'"));
    free(said);
    assert_text("SET ROLE guest;" SUGGEST("'users'"), "-- public.users is mapped already: see wb.maps");
}

int main(void)
{
    return test_run_all(catalog_start, catalog_stop);
}
