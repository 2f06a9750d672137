/* The problems and the traffic on the page and in the metrics. */
#include <string.h>

#include "node/http_port/test/test_status.h"
#include "proto/test/test.h"

static bool page_has(const struct overview *o, bool sees_messages, const char *text)
{
    struct buf out = {0};
    overview_write_json(o, &(struct overview_viewer){.sees_messages = sees_messages}, 1000, &out);
    bool found = memmem(out.data, out.len, text, strlen(text)) != NULL;
    buf_deinit(&out);
    return found;
}

/* Fields of a packed message may be added at its end. */
static void tell_with(struct overview *o, Wbrpc__GroupStatus group, Wbrpc__StatusReply more)
{
    struct buf packed = {0};
    more.base.descriptor = &wbrpc__status_reply__descriptor;
    more.uptime_ms = 1000;
    more.group_count = 1;
    test_pack_status(1000, group, &packed);
    pb_pack(&more.base, &packed);
    overview_on_status(o, 2, buf_bytes(&packed), 1000);
    buf_deinit(&packed);
}

TEST(quotes_reach_only_those_who_may_see_them)
{
    struct overview o;
    test_overview_init(&o, 3);
    tell_with(&o, (Wbrpc__GroupStatus){.ready = 1, .flush_error = TEXT("a row")},
        (Wbrpc__StatusReply){.reload_error = TEXT("a secret")});
    assert_true(page_has(&o, false, "flush-fails") && page_has(&o, false, "reload-failed"));
    assert_true(page_has(&o, true, "a row"));
    assert_false(page_has(&o, false, "a row"));
    assert_false(page_has(&o, true, "a secret"));
    overview_deinit(&o);
}

TEST(a_status_keeps_its_process_when_an_earlier_node_is_removed)
{
    struct overview o;
    test_overview_init(&o, 3);
    test_tell(&o, 3, 0, (Wbrpc__GroupStatus){.ready = 1});
    o.nodes[1].process = 22;
    o.nodes[2].process = 33;
    const struct cluster_nodes list = {.n_nodes = 2, .nodes = {{.id = 1}, {.id = 3}}};
    overview_set_nodes(&o, &list, 1);
    assert_non_null(o.nodes[1].status);
    assert_int_equal(o.nodes[1].process, 33);
    overview_deinit(&o);
}

TEST(the_page_has_refusals_hits_and_latency)
{
    struct overview o;
    test_overview_init(&o, 3);
    test_tell(&o, 2, 0, (Wbrpc__GroupStatus){.ready = 1});
    Wbrpc__RefusalCount refusals = WBRPC__REFUSAL_COUNT__INIT;
    refusals.cause = TEXT("OVERLOADED");
    refusals.count = 7;
    tell_with(&o, (Wbrpc__GroupStatus){.ready = 1, .hits = 3, .misses = 1},
        (Wbrpc__StatusReply){.n_refusals = 1,
            .refusals = &(Wbrpc__RefusalCount *){&refusals},
            .n_latency_buckets = 4,
            .latency_buckets = (uint64_t[]){0, 9, 0, 1}});
    assert_true(page_has(&o, false, "\"refusals\":[[\"OVERLOADED\",7]]"));
    assert_true(page_has(&o, false, ",7,750,2,8]]"));
    overview_deinit(&o);
}

TEST(a_follower_tells_of_a_leader_that_this_node_does_not_hear)
{
    struct overview o;
    test_overview_init(&o, 3);
    test_tell(&o, 1, 0, (Wbrpc__GroupStatus){.term = 5});
    test_tell(&o, 2, 0, (Wbrpc__GroupStatus){.term = 5, .leader_id = 3});
    const Wbrpc__GroupStatus *groups[LIMIT_GROUPS];
    overview_groups(&o, 0, groups);
    assert_int_equal(groups[0]->leader_id, 3);
    overview_deinit(&o);
}

TEST(each_kind_of_problem_is_one_series)
{
    struct overview o;
    test_overview_init(&o, 3); /* nodes 2 and 3 have not answered */
    o.nodes[0].disk_low = true;
    struct buf out = {0};
    overview_write_problem_metrics(&o, 0, &out);
    assert_string_equal(strstr((char *)out.data, "gauge\n"),
        "gauge\n"
        "wbcache_problem{problem=\"no-majority\",severity=\"critical\"} 1\n"
        "wbcache_problem{problem=\"disk-low\",severity=\"critical\"} 1\n"
        "wbcache_problem{problem=\"no-answer\",severity=\"warning\"} 1\n");
    buf_deinit(&out);
    overview_deinit(&o);
}

/* Let @ticks pass, in which node 2 answers whenever it is asked. Returns how often it was. */
static unsigned count_rounds(struct overview *o, unsigned ticks)
{
    unsigned rounds = 0;
    for (unsigned i = 0; i < ticks; i++) {
        uint64_t now_ms = o->ticks * OVERVIEW_TICK_MS;
        if (overview_tick(o, now_ms)) {
            test_tell(o, 2, now_ms, (Wbrpc__GroupStatus){.ready = 1});
            rounds++;
        }
        assert_true(overview_hears(&o->nodes[1], now_ms + OVERVIEW_TICK_MS));
    }
    return rounds;
}

TEST(a_large_cluster_is_asked_each_second_only_while_somebody_watches)
{
    struct overview o;
    test_overview_init(&o, LIMIT_REPLICAS);
    assert_int_equal(count_rounds(&o, 100), 100);
    assert_true(overview_watch(&o));
    overview_deinit(&o);

    test_overview_init(&o, 48);
    count_rounds(&o, 10);
    assert_int_equal(count_rounds(&o, 100), 100 / OVERVIEW_RARE_TICKS);
    assert_false(overview_watch(&o));
    assert_int_equal(count_rounds(&o, 2), 2);
    assert_true(overview_watch(&o));
    assert_int_equal(
        count_rounds(&o, OVERVIEW_WATCH_TICKS + 100), OVERVIEW_WATCH_TICKS + 100 / OVERVIEW_RARE_TICKS);
    overview_deinit(&o);
}

TEST(statuses_stay_fresh_when_a_cluster_becomes_large_and_a_new_node_is_asked_at_once)
{
    struct overview o;
    test_overview_init(&o, LIMIT_REPLICAS);
    count_rounds(&o, 100);
    static struct cluster_nodes list;
    list = *o.list;
    for (unsigned id = LIMIT_REPLICAS + 1; id <= LIMIT_REPLICAS + 2; id++) {
        cluster_nodes_insert(&list, id, "a:2", "a:1", NULL);
        overview_set_nodes(&o, &list, 1);
        assert_int_equal(count_rounds(&o, 1), 1);
        assert_true(count_rounds(&o, 100) < 20);
    }
    overview_deinit(&o);
}

TEST(the_page_shows_a_group_of_which_nothing_is_heard)
{
    struct overview o;
    test_overview_init(&o, 3);
    o.states[1] = o.states[0];
    o.group_count = 2;
    test_tell(
        &o, 2, 0, (Wbrpc__GroupStatus){.group = 7, .ready = 1}); /* a group that this node does not know */
    assert_true(page_has(&o, false, "{\"group\":1,\"leader_id\":0,"));
    overview_deinit(&o);
}
