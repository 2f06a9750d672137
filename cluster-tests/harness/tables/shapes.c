#include "cluster-tests/harness/tables/shapes.h"

enum { ROWS = 3, TRANSACTION_WRITES = 5 };

/* The random choices of one write. */
struct choice {
    unsigned id;  /* of a row that SQL writes, too; old rows have ids below 10 */
    unsigned own; /* of a row that only the cache writes */
    unsigned way; /* below 12 */
    int n;        /* from 1 to 9 */
    const char *time;
    const char *item;
};

/* A delete ends its transaction. A later write of the key in the same one would update the row instead, so
 * the columns of `once` and `created` would keep their values. */
static void delete_for_good(struct twins *t, const char *command, const char *statement)
{
    twins_by_cache(t, command, statement);
    twins_use_transactions(t, false);
}

/* ---- Soft-deleted rows ---- */

#define COUNT_VIEWS                                                                                          \
    "INSERT INTO page (id, views) VALUES (%u, %d) ON CONFLICT (id) DO UPDATE "                               \
    "SET views = page.views + excluded.views WHERE page.deleted_at IS NULL"

/* A page is hidden, and then gets a late view. It has had no other writes: a delete gives up those that are
 * not flushed. */
static void hide_page(struct twins *t, struct choice c)
{
    unsigned id = c.way < 6 ? c.own : c.id;
    const char *hide = TEXT("UPDATE page SET deleted_at = now() WHERE id = %u", id);
    if (id == c.own) {
        twins_by_cache(t, TEXT("DEL page:%u", id), hide);
    } else if (t->sql == TWINS_SQL_WRITES) {
        twins_by_cache(t, TEXT("EXISTS page:%u", id), "");
        twins_by_sql(t, hide);
    } else {
        return;
    }
    twins_by_cache(t, TEXT("WB.ADD page:%u views %d", id, c.n), TEXT(COUNT_VIEWS, id, c.n));
}

static void write_page(struct twins *t, struct choice c)
{
    if (c.id % 10 == 2) {
        hide_page(t, c);
    } else if (c.way < 8) {
        twins_by_either(t, TEXT("WB.ADD page:%u views %d", c.id, c.n), TEXT(COUNT_VIEWS, c.id, c.n));
    } else {
        twins_by_cache(t, TEXT("WB.ADD page:%u views 1 title %s", c.own, c.item),
            TEXT("INSERT INTO page VALUES (%u, '%s', 1) ON CONFLICT (id) DO UPDATE "
                 "SET views = page.views + 1, title = excluded.title WHERE page.deleted_at IS NULL",
                c.own, c.item));
    }
}

/* ---- Counters with a DEFAULT ---- */

static void write_download(struct twins *t, struct choice c)
{
    twins_by_either(t, TEXT("%s download:%u hits %d", c.way < 6 ? "WB.ADD" : "HINCRBY", c.id, c.n),
        TEXT("INSERT INTO download VALUES (%u, %d) ON CONFLICT (id) DO UPDATE "
             "SET hits = download.hits + excluded.hits",
            c.id, c.n));
}

static void write_account(struct twins *t, struct choice c)
{
    twins_by_either(t, TEXT("INCRBY credits:%u %d", c.id, -c.n),
        TEXT("INSERT INTO account VALUES (%u, 100 - %d) ON CONFLICT (id) DO UPDATE "
             "SET credits = coalesce(account.credits, 0) - %d",
            c.id, c.n, c.n));
}

/* ---- Prices as a program computes them ---- */

static void write_spend(struct twins *t, struct choice c)
{
    const char *price = TEXT("%.17g", 19.99 * c.n * (c.way % 2 == 0 ? 1 : 1.19));
    if (c.way < 8) {
        twins_by_either(t, TEXT("WB.ADD spend:%u cost %s total %s whole %s", c.id, price, price, price),
            TEXT("INSERT INTO spend VALUES (%u, %s, %s, %s) ON CONFLICT (id) DO UPDATE SET "
                 "cost = spend.cost + %s, total = spend.total + %s, whole = spend.whole + %s",
                c.id, price, price, price, price, price, price));
        return;
    }
    const char *column = c.way < 10 ? "cost" : "total";
    twins_by_either(t, TEXT("HINCRBYFLOAT spend:%u %s %s", c.id, column, price),
        TEXT("INSERT INTO spend (id, %s) VALUES (%u, %s) ON CONFLICT (id) DO UPDATE SET %s = spend.%s + %s",
            column, c.id, price, column, column, price));
}

/* ---- Rows that are given up. The table post has only the even ids. ---- */

static void write_stat(struct twins *t, struct choice c)
{
    twins_by_either(t, TEXT("%s stat:%u views %d", c.way < 8 ? "WB.ADD" : "HINCRBY", c.id, c.n),
        TEXT("INSERT INTO stat SELECT id, %d FROM post WHERE id = %u ON CONFLICT (post) DO UPDATE "
             "SET views = stat.views + excluded.views",
            c.n, c.id));
}

static void write_click(struct twins *t, struct choice c)
{
    twins_by_either(t, TEXT("XADD clicks:%u * id %u-%s", c.id, c.id, c.item),
        TEXT("INSERT INTO click SELECT id, '%u-%s' FROM post WHERE id = %u ON CONFLICT DO NOTHING", c.id,
            c.item, c.id));
}

/* Row 1 has the address that each odd row asks for. */
static void write_signup(struct twins *t, struct choice c)
{
    unsigned mail = c.id % 2 == 0 ? c.id : 1;
    twins_by_either(t, TEXT("%s signup:%u mail m%u", c.way < 6 ? "WB.ADD" : "HSET", c.id, mail),
        TEXT("INSERT INTO signup VALUES (%u, 'm%u') ON CONFLICT DO NOTHING", c.id, mail));
}

/* ---- Members whose unique index begins with the member. SQL has the users from 10 on. ---- */

static void write_likes(struct twins *t, struct choice c)
{
    static const char like[] = "INSERT INTO likes VALUES (%d, %u, now()) ON CONFLICT DO NOTHING";
    static const char unlike[] = "DELETE FROM likes WHERE usr = %d AND post = %u";
    if (c.way < 6) {
        twins_by_cache(t, TEXT("SADD likes:%u %d", c.id, c.n % 4), TEXT(like, c.n % 4, c.id));
    } else if (c.way < 9) {
        delete_for_good(t, TEXT("SREM likes:%u %d", c.id, c.n % 4), TEXT(unlike, c.n % 4, c.id));
    } else {
        twins_by_sql(t, TEXT(c.way < 11 ? like : unlike, 10 + c.n % 2, c.id));
    }
}

/* ---- A key column that may be NULL ---- */

static void write_daily(struct twins *t, struct choice c)
{
    const char *country = c.n % 2 == 0 ? "no" : "se";
    if (c.way < 2) {
        twins_by_sql(t, TEXT("INSERT INTO daily VALUES (%u, NULL, %d)", c.id, c.n));
    } else if (c.way < 3) {
        twins_by_sql(t, "UPDATE daily SET views = views + 1 WHERE country IS NULL");
    } else {
        twins_by_either(t,
            TEXT("%s daily:%u:%s views %d", c.way < 8 ? "WB.ADD" : "HINCRBY", c.id, country, c.n),
            TEXT("INSERT INTO daily VALUES (%u, '%s', %d) ON CONFLICT (site, country) DO UPDATE "
                 "SET views = daily.views + excluded.views",
                c.id, country, c.n));
    }
}

/* ---- highest, lowest and nonnegative ---- */

static void write_error(struct twins *t, struct choice c)
{
    twins_by_either(t, TEXT("WB.ADD error:%u times 1 last_seen %s first_seen %s", c.id, c.time, c.time),
        TEXT("UPDATE error_group SET times = times + 1, last_seen = greatest(last_seen, '%s'), "
             "first_seen = least(first_seen, '%s') WHERE id = %u",
            c.time, c.time, c.id));
}

static void write_sensor(struct twins *t, struct choice c)
{
    const char *value = TEXT("%d.%03u", c.n - 5, c.way * 85);
    const char *fields = TEXT("high %s low %s day %.10s", value, value, c.time);
    static const char measure[] =
        "INSERT INTO sensor VALUES (%u, %s, %s, '%.10s') ON CONFLICT (id) DO UPDATE SET "
        "high = greatest(sensor.high, excluded.high), low = least(sensor.low, excluded.low), "
        "day = greatest(sensor.day, excluded.day)";
    const char *name = c.way % 2 == 0 ? "WB.ADD" : "HSET";
    if (c.way < 4) {
        twins_by_either(
            t, TEXT("%s sensor:%u %s", name, c.id, fields), TEXT(measure, c.id, value, value, c.time));
    } else if (c.way < 10) {
        twins_by_cache(
            t, TEXT("%s sensor:%u %s", name, c.own, fields), TEXT(measure, c.own, value, value, c.time));
    } else if (c.way < 11) {
        twins_by_cache(t, TEXT("HDEL sensor:%u high", c.own),
            TEXT("UPDATE sensor SET high = NULL WHERE id = %u", c.own));
    } else {
        twins_by_cache(t, TEXT("DEL sensor:%u", c.own), TEXT("DELETE FROM sensor WHERE id = %u", c.own));
    }
}

static void write_board(struct twins *t, struct choice c)
{
    int points = c.n * 12 + (int)c.way;
    twins_by_either(t, TEXT("ZADD board:%u %d %s", c.id, points, c.item),
        TEXT("INSERT INTO board VALUES (%u, '%s', %d) ON CONFLICT (game, player) DO UPDATE "
             "SET points = greatest(board.points, excluded.points)",
            c.id, c.item, points));
}

/* Decrements alone give the same result in any order. */
static void write_stock(struct twins *t, struct choice c)
{
    static const char add[] = "INSERT INTO stock VALUES (%u, greatest(%d, 0)) ON CONFLICT (id) DO UPDATE "
                              "SET n = greatest(stock.n + %d, 0)";
    const char *name = c.way % 2 == 0 ? "WB.ADD" : "HINCRBY";
    int n = 2 * c.n - 11;
    if (c.way < 3) {
        twins_by_either(t, TEXT("%s stock:%u n %d", name, c.id, -c.n), TEXT(add, c.id, -c.n, -c.n));
    } else if (c.way < 11) {
        twins_by_cache(t, TEXT("%s stock:%u n %d", name, c.own, n), TEXT(add, c.own, n, n));
    } else {
        twins_by_cache(t, TEXT("HSET stock:%u n %d", c.own, c.n),
            TEXT("INSERT INTO stock VALUES (%u, %d) ON CONFLICT (id) DO UPDATE SET n = excluded.n", c.own,
                c.n));
    }
}

/* ---- Members with more columns ---- */

static void write_line(struct twins *t, struct choice c)
{
    static const char add[] = "INSERT INTO line (cart, item, quantity) VALUES (%u, '%s', %d) "
                              "ON CONFLICT (cart, item) DO UPDATE SET quantity = line.quantity + %d";
    const char *key = TEXT("{cart:%u}:%s", c.own, c.item);
    if (c.way < 2) {
        twins_by_either(
            t, TEXT("HINCRBY cart:%u %s %d", c.id, c.item, c.n), TEXT(add, c.id, c.item, c.n, c.n));
    } else if (c.way < 4) {
        twins_by_either(
            t, TEXT("WB.ADD {cart:%u}:%s quantity %d", c.id, c.item, c.n), TEXT(add, c.id, c.item, c.n, c.n));
    } else if (c.way < 5) {
        twins_by_cache(
            t, TEXT("HINCRBY cart:%u %s %d", c.own, c.item, c.n), TEXT(add, c.own, c.item, c.n, c.n));
    } else if (c.way < 6) {
        twins_by_cache(t, TEXT("HINCRBY %s quantity %d", key, c.n), TEXT(add, c.own, c.item, c.n, c.n));
    } else if (c.way < 9) {
        twins_by_cache(t, TEXT("HSET %s quantity %u price %d.50", key, c.way, c.n),
            TEXT("INSERT INTO line VALUES (%u, '%s', %u, %d.50) ON CONFLICT (cart, item) DO UPDATE "
                 "SET quantity = excluded.quantity, price = excluded.price",
                c.own, c.item, c.way, c.n));
    } else if (c.way < 10) {
        twins_by_cache(t, TEXT("HDEL %s price", key),
            TEXT("UPDATE line SET price = NULL WHERE cart = %u AND item = '%s'", c.own, c.item));
    } else {
        twins_by_cache(t, c.way < 11 ? TEXT("DEL %s", key) : TEXT("HDEL cart:%u %s", c.own, c.item),
            TEXT("DELETE FROM line WHERE cart = %u AND item = '%s'", c.own, c.item));
    }
}

/* ---- WB.ADD without a counter. SQL writes another column. ---- */

static void write_token(struct twins *t, struct choice c)
{
    if (c.way < 3) {
        twins_by_sql(t, TEXT("UPDATE token SET owner = '%s' WHERE id = %u", c.item, c.id % ROWS));
        return;
    }
    twins_by_cache(t, TEXT("WB.ADD token:%u last_used %s", c.id, c.time),
        TEXT("INSERT INTO token (id, last_used) VALUES (%u, '%s') ON CONFLICT (id) DO UPDATE "
             "SET last_used = excluded.last_used",
            c.id, c.time));
}

/* ---- once and created ---- */

static void write_visitor(struct twins *t, struct choice c)
{
    static const char visit[] = "INSERT INTO visitor VALUES (%u, '%s', 1, now()) ON CONFLICT (id) DO UPDATE "
                                "SET hits = visitor.hits + 1";
    if (c.way < 3) {
        twins_by_either(t, TEXT("WB.ADD visitor:%u hits 1 referrer r%u", c.id, c.id),
            TEXT(visit, c.id, TEXT("r%u", c.id)));
    } else if (c.way < 8) {
        twins_by_cache(
            t, TEXT("WB.ADD visitor:%u hits 1 referrer %s", c.own, c.item), TEXT(visit, c.own, c.item));
    } else if (c.way < 11) {
        twins_by_cache(t, TEXT("HSET visitor:%u referrer %s", c.own, c.item),
            TEXT("INSERT INTO visitor VALUES (%u, '%s', 0, now()) ON CONFLICT DO NOTHING", c.own, c.item));
    } else {
        delete_for_good(t, TEXT("DEL visitor:%u", c.own), TEXT("DELETE FROM visitor WHERE id = %u", c.own));
    }
}

/* ---- The shapes ---- */

/* In a twin, the time of the command that has inserted the row. */
#define DURING "during int8range DEFAULT nullif(current_setting('twin.during', true), '')::int8range"

static const struct shape {
    const char *create;
    const char *map; /* the arguments of wb.map */
    void (*write)(struct twins *t, struct choice c);
    const char *rows;  /* what is compared */
    const char *reads; /* for twins_expect_reads; may be NULL */
} shapes[] = {
    {"CREATE TABLE page (id int PRIMARY KEY, title text, views bigint NOT NULL DEFAULT 0, "
     "deleted_at timestamptz); "
     "INSERT INTO page VALUES (0, 'Home', 40, NULL), (1, 'Hidden', 500, now()), (100001, 'Gone', 7, now()); "
     "INSERT INTO page SELECT id + own, 'Old', 9 FROM generate_series(2, 9992, 10) id, "
     "unnest('{0, 100000}'::int[]) own",
        "'page:<id>', 'page', fields => '{title}', adds => '{views}', deletes => 'deleted_at'", write_page,
        "SELECT id, title, views, deleted_at IS NULL AS shown FROM page",
        "SELECT 'HGET page:' || id || ' views', CASE WHEN deleted_at IS NULL THEN views END FROM page "
        "WHERE title IS DISTINCT FROM 'Old' OR deleted_at IS NOT NULL"},
    {"CREATE TABLE download (id int PRIMARY KEY, hits int NOT NULL DEFAULT 1); "
     "INSERT INTO download VALUES (0)",
        "'download:<id>', 'download', adds => '{hits}', from_zero => '{hits}'", write_download,
        "SELECT * FROM download", "SELECT 'HGET download:' || id || ' hits', hits FROM download"},
    {"CREATE TABLE account (id int PRIMARY KEY, credits int DEFAULT 100); "
     "INSERT INTO account VALUES (0, NULL)",
        "'credits:<id>', 'account', value => 'credits', adds => '{credits}', from_zero => '{}'",
        write_account, "SELECT * FROM account", "SELECT 'GET credits:' || id, credits FROM account"},
    {"CREATE TABLE spend (id int PRIMARY KEY, cost numeric(12,2) NOT NULL DEFAULT 0, "
     "total float8 NOT NULL DEFAULT 0, whole int NOT NULL DEFAULT 0)",
        "'spend:<id>', 'spend', adds => '{cost, total, whole}'", write_spend,
        "SELECT id, cost, round(total::numeric, 6), whole FROM spend", /* a float sum depends on the order */
        "SELECT 'HGET spend:' || id || ' whole', whole FROM spend"},
    {"CREATE TABLE post (id int PRIMARY KEY); INSERT INTO post SELECT generate_series(0, 9998, 2); "
     "CREATE TABLE stat (post int PRIMARY KEY REFERENCES post, views bigint NOT NULL DEFAULT 0)",
        "'stat:<post>', 'stat', adds => '{views}', discards => '{orphans}'", write_stat, "SELECT * FROM stat",
        "SELECT 'HGET stat:' || post || ' views', views FROM stat"},
    {"CREATE TABLE click (post int NOT NULL REFERENCES post, id text PRIMARY KEY)",
        "'clicks:<post>', 'click', appends => '{id}', discards => '{orphans, duplicates}'", write_click,
        "SELECT * FROM click", NULL},
    {"CREATE TABLE signup (id int PRIMARY KEY, mail text UNIQUE); INSERT INTO signup VALUES (1, 'm1')",
        "'signup:<id>', 'signup', fields => '{mail}', discards => '{duplicates}'", write_signup,
        "SELECT * FROM signup", "SELECT 'HGET signup:' || id || ' mail', mail FROM signup"},
    {"CREATE TABLE likes (usr int NOT NULL, post int NOT NULL, created_at timestamptz NOT NULL, " DURING
     ", UNIQUE (usr, post)); CREATE INDEX ON likes (post)",
        "'likes:<post>', 'likes', members => 'usr', created => 'created_at'", write_likes,
        "SELECT usr, post FROM likes", "SELECT 'SCARD likes:' || post, count(*) FROM likes GROUP BY post"},
    {"CREATE TABLE daily (site int NOT NULL, country text, views int NOT NULL DEFAULT 0, "
     "UNIQUE (site, country)); INSERT INTO daily VALUES (0, NULL, 5)",
        "'daily:<site>:<country>', 'daily', adds => '{views}', listed => true", write_daily,
        "SELECT * FROM daily",
        "SELECT format('HGET daily:%s:%s views', site, country), views FROM daily WHERE country IS NOT NULL"},
    {"CREATE TABLE error_group (id int PRIMARY KEY, times int NOT NULL DEFAULT 0, last_seen timestamptz, "
     "first_seen timestamptz); INSERT INTO error_group SELECT generate_series(0, 9998, 2)",
        "'error:<id>', 'error_group', adds => '{times}', highest => '{last_seen}', lowest => '{first_seen}', "
        "creates => false",
        write_error, "SELECT * FROM error_group",
        "SELECT format('HMGET error:%s times last_seen first_seen', id), "
        "concat_ws(' ', times, last_seen, first_seen) FROM error_group WHERE times > 0"},
    {"CREATE TABLE sensor (id int PRIMARY KEY, high numeric(6,2), low float8 DEFAULT -99, "
     "day date NOT NULL DEFAULT '2030-01-01')",
        "'sensor:<id>', 'sensor', highest => '{high, day}', lowest => '{low}', listed => true", write_sensor,
        "SELECT * FROM sensor",
        "SELECT format('HMGET sensor:%s low day', id), concat_ws(' ', low, day) FROM sensor"},
    {"CREATE TABLE board (game int, player text, points int NOT NULL, PRIMARY KEY (game, player))",
        "'board:<game>', 'board', members => 'player', score => 'points', highest => '{points}'", write_board,
        "SELECT * FROM board",
        "SELECT format('ZRANGE board:%s 0 -1 WITHSCORES', game), "
        "string_agg(player || ' ' || points, ' ' ORDER BY points, player) FROM board GROUP BY game"},
    {"CREATE TABLE stock (id int PRIMARY KEY, n int NOT NULL DEFAULT 0 CHECK (n >= 0)); "
     "INSERT INTO stock VALUES (0, 20), (1, 60), (2, 1000)",
        "'stock:<id>', 'stock', nonnegative => '{n}'", write_stock, "SELECT * FROM stock",
        "SELECT 'HGET stock:' || id || ' n', n FROM stock"},
    {"CREATE TABLE line (cart int, item text, quantity int NOT NULL, price numeric(8,2), "
     "PRIMARY KEY (cart, item))",
        "'cart:<cart>', 'line', members => 'item', value => 'quantity', adds => '{quantity}', "
        "fields => '{price}'",
        write_line, "SELECT * FROM line",
        "SELECT format('HMGET {cart:%s}:%s quantity price', cart, item), "
        "quantity || ' ' || coalesce(price::text, 'nil') FROM line UNION ALL SELECT 'HGETALL cart:' || cart, "
        "string_agg(item || '=' || quantity, ' ' ORDER BY item) FROM line GROUP BY cart"},
    {"CREATE TABLE token (id int PRIMARY KEY, owner text, last_used timestamptz); "
     "INSERT INTO token SELECT generate_series(0, 2), 'ann'",
        "'token:<id>', 'token', fields => '{last_used}', reads => '{owner}'", write_token,
        "SELECT * FROM token", "SELECT 'HGET token:' || id || ' owner', owner FROM token"},
    {"CREATE TABLE visitor (id int PRIMARY KEY, referrer text NOT NULL, hits int NOT NULL DEFAULT 0, "
     "created_at timestamptz NOT NULL, " DURING ")",
        "'visitor:<id>', 'visitor', adds => '{hits}', once => '{referrer}', created => 'created_at'",
        write_visitor, "SELECT id, referrer, hits FROM visitor",
        "SELECT 'HGET visitor:' || id || ' referrer', referrer FROM visitor"},
};
enum { SHAPES = sizeof shapes / sizeof shapes[0] };

void shapes_init(struct shapes *s, struct app *a)
{
    s->calls = 0;
    twins_init(&s->twins, a);
    for (unsigned i = 0; i < SHAPES; i++) {
        twins_by_sql(&s->twins, shapes[i].create);
    }
    sql_run_or_fail(a->conn, "BEGIN"); /* so the nodes read the mappings only once */
    for (unsigned i = 0; i < SHAPES; i++) {
        sql_run_or_fail(a->conn, "SELECT wb.map(%s)", shapes[i].map);
    }
    sql_run_or_fail(a->conn, "COMMIT");
    app_settle(a);
}

void shapes_deinit(struct shapes *s)
{
    twins_deinit(&s->twins);
}

static unsigned pick_id(struct shapes *s)
{
    struct scenario *scenario = s->twins.app->scenario;
    const unsigned tens[] = {0, s->calls - 1, s->calls};
    unsigned ten = tens[scenario_random(scenario, 3)];
    return 10 * ten + scenario_random(scenario, ROWS);
}

static void write_once(struct shapes *s, const struct shape *shape, unsigned id)
{
    static const char *const items[] = {"apple", "fig", "pear"};
    struct scenario *scenario = s->twins.app->scenario;
    struct choice c = {.id = id, .own = SHAPES_OWN + id};
    c.way = scenario_random(scenario, 12);
    c.n = 1 + (int)scenario_random(scenario, 9);
    c.item = items[scenario_random(scenario, 3)];
    c.time = TEXT("2027-01-%02uT10:00:0%d.25+0%u:00", 1 + scenario_random(scenario, 28), c.n, c.way % 3);
    shape->write(&s->twins, c);
}

void shapes_write(struct shapes *s, unsigned n)
{
    s->calls++;
    say("%u turns of writes to each table; the new rows have ids from %u", n, 10 * s->calls);
    for (unsigned i = 0; i < n * SHAPES; i++) {
        unsigned id = pick_id(s);
        unsigned writes = scenario_random(s->twins.app->scenario, 4) == 0 ? TRANSACTION_WRITES : 1;
        twins_use_transactions(&s->twins, writes > 1);
        while (writes-- > 0) {
            write_once(s, &shapes[i % SHAPES], id);
        }
    }
    twins_use_transactions(&s->twins, false);
}

void shapes_expect_rows(struct shapes *s)
{
    unsigned differences = 0;
    twins_replay(&s->twins);
    for (unsigned i = 0; i < SHAPES; i++) {
        differences += twins_count_differences(&s->twins, shapes[i].rows);
    }
    assert_int_equal(differences, 0);
    /* The leader's time is not exactly that of the machine. */
    sql(s->twins.app,
        "SELECT * FROM (SELECT usr, post, m.created_at, t.during FROM likes m JOIN twin.likes t "
        "USING (usr, post) WHERE usr < 10 UNION ALL SELECT id, NULL, m.created_at, t.during "
        "FROM visitor m JOIN twin.visitor t USING (id) WHERE id >= 100000) AS r, "
        "int8(extract(epoch FROM created_at) * 1000) AS ms WHERE NOT during && int8range(ms - 50, ms + 50) "
        "LIMIT 5",
        "");
}

void shapes_expect_reads(struct shapes *s)
{
    twins_replay(&s->twins);
    for (unsigned i = 0; i < SHAPES; i++) {
        if (shapes[i].reads != NULL) {
            twins_expect_reads(&s->twins, shapes[i].reads);
        }
    }
}
