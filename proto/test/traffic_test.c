/* Refusals and latency from the differences of two statuses. */
#include <stdio.h>

#include "proto/test/test.h"
#include "proto/traffic.h"

static char down[] = "DATABASE_DOWN", overloaded[] = "OVERLOADED";

TEST(refusals_are_summed_by_cause_and_second)
{
    Wbrpc__RefusalCount old = {.cause = down, .count = 10};
    Wbrpc__RefusalCount new[] = {{.cause = overloaded, .count = 4}, {.cause = down, .count = 30}};
    Wbrpc__StatusReply before = {
        .uptime_ms = 1000, .n_refusals = 1, .refusals = (Wbrpc__RefusalCount *[]){&old}};
    Wbrpc__StatusReply now = {
        .uptime_ms = 3000, .n_refusals = 2, .refusals = (Wbrpc__RefusalCount *[]){&new[0], &new[1]}};
    struct traffic node = {0}, sum = {0};
    traffic_add_between(&node, NULL, &now);
    traffic_add_between(&node, &now, &before); /* restarted */
    assert_int_equal(node.n_causes, 0);
    traffic_add_between(&node, &before, &now);
    traffic_add(&sum, &node);
    traffic_add(&sum, &node);
    assert_int_equal(sum.refused, 24);
    assert_int_equal(sum.n_causes, 2);
    assert_string_equal(sum.causes[1].word, down);
    assert_int_equal(sum.causes[1].refused, 20);
}

TEST(causes_beyond_the_limit_count_in_the_sum)
{
    struct traffic sum = {0};
    for (unsigned i = 0; i <= TRAFFIC_CAUSES_MAX; i++) {
        struct traffic part = {.refused = 1, .n_causes = 1};
        snprintf(part.causes[0].word, TRAFFIC_CAUSE_BYTES, "%u", i);
        traffic_add(&sum, &part);
    }
    assert_int_equal(sum.n_causes, TRAFFIC_CAUSES_MAX);
    assert_int_equal(sum.refused, TRAFFIC_CAUSES_MAX + 1);
}

TEST(latency_is_that_of_the_new_requests)
{
    uint64_t old[TRAFFIC_BUCKETS] = {[3] = 9, [20] = 1000};
    uint64_t new[TRAFFIC_BUCKETS + 1] = {[6] = 98, [12] = 2, [20] = 1000, [TRAFFIC_BUCKETS] = 500};
    Wbrpc__StatusReply before = {.n_latency_buckets = TRAFFIC_BUCKETS, .latency_buckets = old};
    Wbrpc__StatusReply now = {
        .uptime_ms = 1000, .n_latency_buckets = TRAFFIC_BUCKETS + 1, .latency_buckets = new};
    struct traffic t = {0};
    assert_int_equal(traffic_latency_us(&t, 0.5), 0);
    traffic_add_between(&t, &before, &now);
    assert_int_equal(traffic_latency_us(&t, 0.5), 64);
    assert_int_equal(traffic_latency_us(&t, 0.99), 4096);
}
