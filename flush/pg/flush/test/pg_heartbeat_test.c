/* Test what fenced transactions store about the cluster, against a real server: the columns of the fence
 * row, the view `freshness`, and the quarantine copy. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/pg_time.h"
#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/test_database.h"
#include "proto/base/alloc.h"
#include "proto/test/test.h"

static void heartbeat(struct probe *p, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t last)
{
    probe_heartbeat(p, heartbeat, copy, last);
    if (probe_next(p) != PROBE_HEARTBEAT) {
        fail_msg("%s", p->error.message);
    }
}

static int64_t server_us(void)
{
    return number("SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint");
}

/* 2026-01-01 00:00:00 UTC, in seconds since 1970. */
enum { T = 1767225600 };

TEST(a_batch_stores_its_heartbeat_and_returns_the_servers_clock)
{
    struct probe p;
    int64_t before = server_us();
    probe_open_fresh(&p, server.dsn, 0, NULL);
    int64_t taken = p.row.clock_us;
    assert_true(before <= taken && taken <= server_us());
    struct flush_row row = probe_row("k", "v", 1);
    struct flush_batch batch;
    flush_batch_init(&batch);
    flush_batch_build(&batch, 3, 0, &row, 1);
    batch.heartbeat = (struct flush_heartbeat){
        .fresh_as_of_us = (int64_t)T * 1000000 + 7, .quarantined = 4, .lost = 5, .recovering = true};
    pg_flusher_ops.send(p.flusher, &batch);
    flush_batch_deinit(&batch);
    probe_assert_committed(&p, 3);
    assert_true(taken <= p.clock_us && p.clock_us <= server_us());
    assert_int_equal(
        number("SELECT count(*) FROM wb.flush_state WHERE group_id = 0 AND last_batch = 3 AND quarantined = 4"
               " AND lost = 5 AND recovering AND fresh_as_of = '2026-01-01 00:00:00.000007+00'"),
        1);
    assert_int_equal(
        number("SELECT count(*) FROM wb.flush_state WHERE group_id <> 0 AND fresh_as_of IS NULL"), 2);
    /* The next batch has no newer time. */
    probe_send(&p, 4, 3, NULL, 0);
    probe_assert_committed(&p, 4);
    assert_int_equal(
        number("SELECT count(*) FROM wb.flush_state WHERE group_id = 0 AND last_batch = 4 AND quarantined = 0"
               " AND lost = 0 AND NOT recovering AND fresh_as_of = '2026-01-01 00:00:00.000007+00'"),
        1);
    probe_close(&p);
}

TEST(a_heartbeat_does_not_change_the_last_batch)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    int64_t before = server_us();
    heartbeat(&p, &(struct flush_heartbeat){.fresh_as_of_us = (int64_t)T * 1000000}, NULL, 0);
    assert_true(before <= p.clock_us && p.clock_us <= server_us());
    /* Send it between pending batches. */
    struct flush_row row = probe_row("k", "v", 1);
    probe_send(&p, 2, 0, &row, 1);
    probe_send(&p, 3, 2, &row, 1);
    probe_heartbeat(&p, &(struct flush_heartbeat){.quarantined = 1}, NULL, 3);
    probe_send(&p, 4, 3, NULL, 0);
    probe_assert_committed(&p, 2);
    probe_assert_committed(&p, 3);
    assert_int_equal(probe_next(&p), PROBE_HEARTBEAT);
    probe_assert_committed(&p, 4);
    heartbeat(&p, &(struct flush_heartbeat){.quarantined = 1}, NULL, 4);
    assert_text("SELECT last_batch || ' ' || quarantined || ' ' || (fresh_as_of = '2026-01-01 00:00:00+00')"
                " FROM wb.flush_state WHERE group_id = 0",
        "4 1 true");
    probe_close(&p);
}

TEST(a_heartbeat_with_the_wrong_last_batch_is_refused)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    probe_heartbeat(&p, &(struct flush_heartbeat){.quarantined = 9}, NULL, 1);
    probe_assert_failed(&p, FLUSH_ERROR_PREDECESSOR, "the last one here is 0");
    assert_int_equal(number("SELECT sum(quarantined) FROM wb.flush_state"), 0);
    probe_close(&p);
}

TEST(an_old_leaders_heartbeat_is_fenced)
{
    struct probe old, new;
    struct flush_identity id = probe_open_fresh(&old, server.dsn, 0, NULL);
    probe_open(&new, server.dsn, 0, NULL);
    probe_acquire(&new, &id, 2);
    probe_heartbeat(&old, &(struct flush_heartbeat){.fresh_as_of_us = (int64_t)T * 1000000},
        &(struct flush_quarantine){0}, 0);
    probe_assert_failed(&old, FLUSH_ERROR_FENCED, "held by another");
    assert_int_equal(number("SELECT count(fresh_as_of) FROM wb.flush_state"), 0);
    probe_close(&old);
    probe_close(&new);
}

/* ---- the view ---- */

TEST(freshness_is_the_oldest_of_all_groups_or_unknown)
{
    static const struct {
        const char *change, *row;
    } steps[] = {
        {"SELECT 1", ",3,0,0,f"},
        {"UPDATE wb.flush_state SET fresh_as_of = '2026-01-02 00:00+00' WHERE group_id < 2", ",3,0,0,f"},
        {"UPDATE wb.flush_state SET fresh_as_of = '2026-01-01 00:00+00', lost = 7 WHERE group_id = 2",
            "\"2026-01-01 00:00:00+00\",3,0,7,f"},
        {"UPDATE wb.flush_state SET quarantined = group_id + 1", "\"2026-01-01 00:00:00+00\",3,6,7,f"},
        {"UPDATE wb.flush_state SET recovering = true WHERE group_id = 1", ",3,6,7,t"},
        {"UPDATE wb.flush_state SET recovering = false", "\"2026-01-01 00:00:00+00\",3,6,7,f"},
        {"DELETE FROM wb.flush_state WHERE group_id = 0", ",2,5,7,f"},
        {"DELETE FROM wb.flush_state", ",0,0,0,f"},
    };
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    probe_disconnect(&p);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        char row[64];
        snprintf(row, sizeof row, "(%s)", steps[i].row);
        execute(steps[i].change);
        assert_text("SET timezone = 'UTC'; SELECT f::text FROM wb.freshness AS f", row);
    }
    probe_close(&p);
}

/* ---- the quarantine copy ---- */

static const char quarantine_rows[] =
    "SET timezone = 'UTC'; SELECT coalesce(string_agg(encode(key, 'escape') || ' ' || group_id || ' ' ||"
    " coalesce(encode(value, 'escape'), CASE WHEN deleted THEN 'deleted' ELSE 'NULL' END) || ' ' || version"
    " || ' ' || sqlstate || ' ' || attempts, ', ' ORDER BY key), '') FROM wb.quarantine";

static struct flush_quarantined bad(const char *key, const char *value, uint64_t version)
{
    return (struct flush_quarantined){.key = bytes_from_text(key),
        .value = bytes_from_text(value),
        .version = version,
        .since_ms = (uint64_t)T * 1000,
        .refused_ms = (uint64_t)T * 1000 + 1500,
        .attempts = 1,
        .sqlstate = "23514",
        .message = "it's refused \xe2\x82\xac"};
}

TEST(a_quarantine_copy_replaces_only_its_groups_rows)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    const struct flush_heartbeat two = {.quarantined = 2};
    execute("INSERT INTO wb.quarantine VALUES ('other', 1, false, 'o', 1, 9, '23505', 'm', 1, now(), now())");
    struct flush_quarantined rows[] = {bad("a", "1", 5), bad("b", "", 6), bad("c", "3", 7)};
    rows[1].deleted = true;
    heartbeat(&p, &two, &(struct flush_quarantine){.rows = rows, .n = 2}, 0);
    assert_text(quarantine_rows, "a 0 1 5 23514 1, b 0 deleted 6 23514 1, other 1 o 9 23505 1");
    assert_int_equal(
        number("SELECT count(*) FROM wb.quarantine WHERE key = 'a' AND since = '2026-01-01 00:00+00'"
               " AND refused_at = '2026-01-01 00:00:01.5+00' AND value_bytes = 1"
               " AND message = E'it''s refused \\u20ac'"),
        1);
    /* Remove "a", add "c", and keep "b", which must not be written again. */
    rows[1].attempts = 2;
    char *stays = query("SELECT ctid FROM wb.quarantine WHERE key = 'b'");
    rows[0] = bad("b", "", 6);
    rows[0].deleted = true;
    heartbeat(&p, &two,
        &(struct flush_quarantine){.rows = (struct flush_quarantined[]){rows[0], rows[2]}, .n = 2}, 0);
    assert_text(quarantine_rows, "b 0 deleted 6 23514 1, c 0 3 7 23514 1, other 1 o 9 23505 1");
    assert_text("SELECT ctid FROM wb.quarantine WHERE key = 'b'", stays);
    free(stays);
    heartbeat(&p, &two, &(struct flush_quarantine){.rows = &rows[1], .n = 1}, 0);
    assert_text(quarantine_rows, "b 0 deleted 6 23514 2, other 1 o 9 23505 1");
    rows[2] = bad("b", "written", 8);
    heartbeat(&p, &two, &(struct flush_quarantine){.rows = &rows[2], .n = 1}, 0);
    assert_text(quarantine_rows, "b 0 written 8 23514 1, other 1 o 9 23505 1");
    /* Without a copy all rows stay; an empty copy removes them. */
    heartbeat(&p, &two, NULL, 0);
    assert_text(quarantine_rows, "b 0 written 8 23514 1, other 1 o 9 23505 1");
    heartbeat(&p, &(struct flush_heartbeat){0}, &(struct flush_quarantine){0}, 0);
    assert_text(quarantine_rows, "other 1 o 9 23505 1");
    probe_close(&p);
}

/* The row may date from a time when the key belonged to another group. */
TEST(a_quarantine_copy_replaces_the_same_key_of_another_group)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    execute("INSERT INTO wb.quarantine VALUES ('a', 2, false, 'o', 1, 9, '23505', 'm', 1, now(), now())");
    struct flush_quarantined row = bad("a", "1", 5);
    heartbeat(
        &p, &(struct flush_heartbeat){.quarantined = 1}, &(struct flush_quarantine){.rows = &row, .n = 1}, 0);
    assert_text(quarantine_rows, "a 0 1 5 23514 1");
    probe_close(&p);
}

TEST(a_message_that_is_not_utf8_can_be_stored)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    struct flush_quarantined row = bad("a", "1", 5);
    row.message = "cut \xe2\x82";
    heartbeat(
        &p, &(struct flush_heartbeat){.quarantined = 1}, &(struct flush_quarantine){.rows = &row, .n = 1}, 0);
    assert_text("SELECT message FROM wb.quarantine", "cut ??");
    probe_close(&p);
}

TEST(a_quarantine_copy_can_have_ten_thousand_rows)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    struct flush_quarantined *rows = xcalloc(FLUSH_QUARANTINE_ROWS_MAX, sizeof *rows);
    uint8_t(*keys)[4] = xcalloc(FLUSH_QUARANTINE_ROWS_MAX, sizeof *keys);
    for (uint32_t i = 0; i < FLUSH_QUARANTINE_ROWS_MAX; i++) {
        store_be32(keys[i], i);
        rows[i] = bad("", "value", i);
        rows[i].key = bytes_of(keys[i], 4);
    }
    const struct flush_heartbeat many = {.quarantined = FLUSH_QUARANTINE_ROWS_MAX};
    heartbeat(&p, &many, &(struct flush_quarantine){.rows = rows, .n = FLUSH_QUARANTINE_ROWS_MAX}, 0);
    assert_int_equal(number("SELECT count(*) FROM wb.quarantine"), FLUSH_QUARANTINE_ROWS_MAX);
    heartbeat(
        &p, &many, &(struct flush_quarantine){.rows = rows + 5000, .n = FLUSH_QUARANTINE_ROWS_MAX - 5000}, 0);
    assert_int_equal(
        number("SELECT count(*) FROM wb.quarantine WHERE version >= 5000"), FLUSH_QUARANTINE_ROWS_MAX - 5000);
    assert_int_equal(number("SELECT count(*) FROM wb.quarantine"), FLUSH_QUARANTINE_ROWS_MAX - 5000);
    free(keys);
    free(rows);
    probe_close(&p);
}

TEST(a_released_flusher_can_acquire_again)
{
    struct probe p;
    struct flush_identity id = probe_open_fresh(&p, server.dsn, 0, NULL);
    assert_false(pg_flusher_ops.wanted(p.flusher));
    pg_flusher_ops.release(p.flusher);
    while (number("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'wbcache node=7 group=0'") >
           0) {
        probe_turn(&p);
    }
    probe_acquire(&p, &id, 1);
    heartbeat(&p, &(struct flush_heartbeat){0}, NULL, 0);
    probe_close(&p);
}

TEST(a_resting_group_is_confirmed_only_if_its_row_is_unchanged)
{
    struct probe p;
    probe_open_fresh(&p, server.dsn, 0, NULL);
    execute("UPDATE wb.flush_state SET term = 2, epoch = 3, last_batch = 4 WHERE group_id > 0");
    PGconn *other = PQconnectdb(server.dsn);
    PQclear(PQexec(other, "BEGIN; SELECT FROM wb.flush_state WHERE group_id = 2 FOR UPDATE"));
    struct flush_resting rows[9];
    for (int i = 0; i < 9; i++) {
        rows[i] = (struct flush_resting){.group = 1,
            .term = 2,
            .epoch = 3,
            .last_batch = 4,
            .heartbeat.fresh_as_of_us = (int64_t)T * 1000000};
    }
    rows[0].term--;
    rows[1].epoch--;
    rows[2].last_batch++;
    rows[3].server_us = 1;
    rows[4].heartbeat.quarantined = 1;
    rows[5].heartbeat.lost = 1;
    rows[6].heartbeat.recovering = true;
    rows[7].group = 2;
    struct flush_shared shared = {.rows = rows, .n = 8};
    heartbeat(&p, &(struct flush_heartbeat){.shared = &shared}, NULL, 0);
    assert_int_equal(number("SELECT count(fresh_as_of) FROM wb.flush_state"), 0);
    shared.n = 9;
    heartbeat(&p, &(struct flush_heartbeat){.shared = &shared}, NULL, 0);
    for (int i = 0; i < 9; i++) {
        assert_int_equal(rows[i].confirmed, i == 8);
    }
    assert_int_equal(number("SELECT sum(extract(epoch FROM fresh_as_of))::bigint FROM wb.flush_state"), T);
    rows[3].server_us = shared.server_us;
    rows[3].heartbeat.fresh_as_of_us = rows[8].heartbeat.fresh_as_of_us = 1000000; /* of a slower sender */
    const char *const writer = "SELECT xmin::text::bigint FROM wb.flush_state WHERE group_id = 1";
    const int64_t last_writer = number(writer);
    heartbeat(&p, &(struct flush_heartbeat){.shared = &shared}, NULL, 0);
    assert_true(shared.server_us != 0 && rows[3].confirmed);
    assert_int_not_equal(number(writer), last_writer); /* or a rescue takes the group for dead */
    assert_int_equal(number("SELECT sum(extract(epoch FROM fresh_as_of))::bigint FROM wb.flush_state"), T);
    PQfinish(other);
    probe_close(&p);
}

int main(void)
{
    return test_run_all(start_server, destroy_server);
}
