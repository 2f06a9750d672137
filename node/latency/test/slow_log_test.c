#include <stdlib.h>
#include <string.h>

#include "node/latency/slow_log.h"
#include "proto/test/test.h"

struct bench {
    char text[16384];
    struct logger logger;
    struct slow_log log;
};

static int set_up(void **state)
{
    struct bench *b = *state = calloc(1, sizeof *b);
    b->logger = (struct logger){.out = fmemopen(b->text, sizeof b->text, "w"), .level = LOG_INFO};
    b->log = (struct slow_log){.logger = &b->logger, .map = {1, 1}, .threshold_us = 1000};
    return 0;
}

static int tear_down(void **state)
{
    fclose(((struct bench *)*state)->logger.out);
    free(*state);
    return 0;
}

static void add(struct bench *b, const struct bytes *key, uint64_t at_ms, uint64_t duration_us)
{
    struct slow_request r = {.port = "redis",
        .command = "set",
        .result = "OK",
        .key = key,
        .received_us = at_ms * 1000,
        .duration_us = duration_us,
        .waits = {100, 200, 300}};
    slow_log_add(&b->log, &r);
}

static unsigned count(const struct bench *b, const char *part)
{
    unsigned n = 0;
    for (const char *at = b->text; (at = strstr(at, part)) != NULL; at++) {
        n++;
    }
    return n;
}

TEST_WITH(the_queue_has_the_rest_of_the_time, set_up, tear_down)
{
    add(*state, NULL, 0, 999);
    assert_int_equal(count(*state, "\n"), 0);
    add(*state, NULL, 0, 1000);
    assert_int_equal(count(*state, "key=\"\" group=- result=OK total_ms=1.000 queue_ms=0.400 disk_ms=0.100 "
                                   "quorum_ms=0.200 database_ms=0.300\n"),
        1);
}

TEST_WITH(any_key_stays_one_short_value, set_up, tear_down)
{
    uint8_t zeros[1024] = {0};
    struct bytes odd = bytes_from_text("a \"\n\033[2J%\x9b"), longest = bytes_of(zeros, sizeof zeros);
    add(*state, &odd, 0, 1000);
    add(*state, &longest, 0, 1000);
    assert_int_equal(count(*state, "key=\"a \\\"%0A%1B[2J%25%9B\" group=0 "), 1);
    assert_int_equal(count(*state, "%00"), SLOW_LOG_KEY_BYTES);
    assert_int_equal(count(*state, "%00...\" "), 1);
}

TEST_WITH(a_flood_gets_a_few_lines_and_a_count, set_up, tear_down)
{
    struct bench *b = *state;
    for (unsigned i = 0; i < 1000; i++) {
        add(b, NULL, i, i == 500 ? 7000 : 1000);
    }
    slow_log_turn(&b->log, SLOW_LOG_PERIOD_MS);
    assert_int_equal(count(b, "\n"), SLOW_LOG_LINES_PER_PERIOD);
    slow_log_turn(&b->log, SLOW_LOG_PERIOD_MS + 1);
    assert_int_equal(count(b, "slow-requests-skipped count=990 longest_ms=7.000\n"), 1);
    add(b, NULL, SLOW_LOG_PERIOD_MS + 1, 1000);
    slow_log_turn(&b->log, UINT64_MAX);
    assert_int_equal(count(b, "\n"), SLOW_LOG_LINES_PER_PERIOD + 2);
}
