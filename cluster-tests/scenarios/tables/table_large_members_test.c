/* Large mapped collections: their size limit, their memory, and planned changes of their leader. */
#include "cluster-tests/harness/tables/app.h"

enum { MEMORY_MAX_BYTES = 16 << 20, BOARD_MEMBERS = 1000, BOARDS = 180 };

/* With names of 500 bytes a member takes about 1 kB, so a board of 1,000 is large, and half of the limit. */
static void map_boards(struct app *a, unsigned boards, unsigned members)
{
    app_change(a, TEXT("CREATE TABLE scores (game int, player text COLLATE \"C\", points bigint NOT NULL,"
                       " PRIMARY KEY (game, player));"
                       "INSERT INTO scores SELECT g, rpad(n::text, 500, '.'), n"
                       " FROM generate_series(1, %u) AS g, generate_series(1, %u) AS n;"
                       "SELECT wb.map('board:<game>', 'scores', members => 'player', score => 'points')",
                      boards, members));
}

SCENARIO_DEFAULTS(.groups = "3");

APP_TEST(boards_of_ten_times_the_memory_are_used_in_turn)
{
    struct app *a = *state;
    map_boards(a, BOARDS, BOARD_MEMBERS);
    for (unsigned game = 1; game <= BOARDS; game++) {
        cache(a, TEXT("ZADD board:%u 0 ann", game), "1");
        cache(a, TEXT("ZREVRANK board:%u ann", game), TEXT("%d", BOARD_MEMBERS));
    }
    struct wbcache_status *status = cluster_status(a->cluster);
    uint64_t counted = 0;
    for (unsigned node = 1; node <= 3; node++) {
        assert_in_range(cluster_node(status, node)->cache_bytes, 0, MEMORY_MAX_BYTES + (2 << 20));
        counted += cluster_node(status, node)->cache_bytes;
    }
    assert_true(counted > MEMORY_MAX_BYTES / 2);
    wbcache_status_free(status);
    cache(a, "ZREVRANK board:1 ann", TEXT("%d", BOARD_MEMBERS));
    all_flushed(a);
    sql(a, "SELECT count(*) FROM scores WHERE player = 'ann'", TEXT("%d", BOARDS));
}

APP_TEST(a_board_ends_at_an_eighth_of_the_memory)
{
    struct app *a = *state;
    map_boards(a, 1, 2200);
    cache(a, "ZADD board:1 0 ann", "TOOBIG*an eighth of limits.memory_max*");
    cache(a, "ZREMRANGEBYRANK board:1 0 999", "1000");
    cache(a, "ZADD board:1 0 ann", "1");

    sql(a, "INSERT INTO scores SELECT 2, rpad(n::text, 500, '.'), n FROM generate_series(1, 5000) AS n", "*");
    cache(a, "ZCARD board:2", "TOOBIG*an eighth of limits.memory_max*");
    sql(a, "DELETE FROM scores WHERE game = 2 AND points > 3", "*");
    cache(a, "ZCARD board:2", "TOOBIG*"); /* remembered */
    cache(a, "WB.FORGET board:2", "*");
    cache(a, "ZCARD board:2", "3");
    all_flushed(a);
}

/* While the table is locked, only a leader that has loaded the board before can answer. */
static void assert_board_is_loaded(struct app *a, const char *points)
{
    sql(a, "BEGIN; LOCK TABLE scores", "*");
    cache_soon(a, "ZSCORE board:1 ann", points);
    cache(a, "ZCARD board:1", TEXT("%d", BOARD_MEMBERS + 1));
    sql(a, "COMMIT", "*");
}

APP_TEST(the_next_leader_loads_a_board_before_it_takes_over)
{
    struct app *a = *state;
    map_boards(a, 1, BOARD_MEMBERS);
    unsigned group = app_group_of(a, "board:1"), home = group + 1;
    for (unsigned leader = cluster_leader(a->cluster, group); leader != home;) {
        leader = cluster_other_leader(a->cluster, group, leader);
    }
    app_pause_flush(a, true);
    cache(a, "ZADD board:1 5 ann", "1");

    cluster_stop_node(a->cluster, home);
    unsigned next = cluster_other_leader(a->cluster, group, home);
    a->redis.node = next - 1;
    assert_board_is_loaded(a, "5");

    cache(a, "ZINCRBY board:1 1 ann", "6");
    cluster_restart(a->cluster, home);
    cluster_other_leader(a->cluster, group, next); /* by leader balancing */
    assert_board_is_loaded(a, "6");
    app_pause_flush(a, false);
    all_flushed(a);
    sql(a, "SELECT points FROM scores WHERE player = 'ann'", "6");
}

int main(int argc, char **argv)
{
    struct app a = {.unwatched = true, .settings = {"limits.memory_max=16MiB", "raft.spread_stable_ms=500"}};
    return app_main(&a, argc, argv);
}
