/* The client port under a placement: clients that know fewer groups than the node, more, or nothing of
 * splits. */
#include "node/client_port/test/client_port_test_help.h"

#include <string.h>

/* Of two groups, the first has the slot 3300 of "b", and the second the slot 15495 of "a". */
static const char lower[] = "b", upper[] = "a";

static const Wbrpc__Response *ask_knowing(struct bench *b, Wbrpc__Request *msg, uint32_t groups)
{
    msg->has_groups_known = 1;
    msg->groups_known = groups;
    return bench_ask(b, msg);
}

CLIENT_PORT_TEST(group_that_has_split_is_refused_until_the_client_knows_its_offshoot)
{
    const Wbrpc__Request__OpCase ops[] = {WBRPC__REQUEST__OP_FLUSH, WBRPC__REQUEST__OP_SCAN};
    struct bench b;
    struct words w;
    bench_init(&b, 1);
    b.map.groups = 3; /* group 0 has split twice, group 1 never */
    for (size_t i = 0; i < sizeof ops / sizeof *ops; i++) {
        const Wbrpc__Response *answer = ask_knowing(&b, words(&w, ops[i], "", ""), 2);
        assert_int_equal(answer->status, STATUS_CROSS_GROUP);
        assert_int_equal(answer->group_count, 3);
    }
    const Wbrpc__Response *answer = ask_knowing(&b, WORDS(&w, SCAN, "", ""), 3);
    assert_int_equal(answer->status, STATUS_OK);
    assert_false(answer->has_group_count);
    w.scan.group = 1;
    answer = ask_knowing(&b, &w.msg, 2);
    assert_int_equal(answer->status, STATUS_OK);
    assert_int_equal(answer->group_count, 3);
    bench_deinit(&b);
}

CLIENT_PORT_TEST(client_that_knows_more_groups_than_the_node_is_told_to_try_again)
{
    struct bench b;
    struct words w;
    bench_init(&b, 1);
    assert_int_equal(ask_knowing(&b, WORDS(&w, GET, lower, ""), 2)->status, STATUS_OK);
    assert_int_equal(ask_knowing(&b, WORDS(&w, GET, upper, ""), 2)->status, STATUS_NOT_LEADER);
    WORDS(&w, FLUSH, "", "");
    w.flush.group = 1;
    assert_int_equal(ask_knowing(&b, &w.msg, 2)->status, STATUS_NOT_LEADER);
    assert_int_equal(ask_knowing(&b, &w.msg, 1)->status, STATUS_INVALID);
    assert_int_equal(ask_knowing(&b, WORDS(&w, GET, upper, ""), UINT32_MAX)->status, STATUS_OK);
    bench_deinit(&b);
}

CLIENT_PORT_TEST(request_that_waits_during_a_split_is_sent_to_the_leader_of_the_offshoot)
{
    struct bench b;
    struct words w;
    struct call c;
    bench_init(&b, 1);
    b.leader = "h3:7101";
    WORDS(&w, GET, upper, "");
    w.msg.has_groups_known = w.msg.groups_known = 1;
    bench_send(&b, &c, &w.msg);
    b.map.groups = 2;
    group_on_leader_ended(b.f.group);
    bench_settle(&b);
    assert_int_equal(c.answer->status, STATUS_NOT_LEADER);
    assert_int_equal(c.answer->group, 1);
    assert_int_equal(c.answer->group_count, 2);
    assert_int_equal(b.asked_group, 1);
    wbrpc__response__free_unpacked(c.answer, NULL);
    bench_deinit(&b);
}

CLIENT_PORT_TEST(cursor_ends_when_its_group_leaves_the_node)
{
    struct bench b;
    struct words w;
    bench_init(&b, 1);
    WORDS(&w, SCAN, "", "");
    w.scan.cursor = UINT64_C(1) << 63 | SCAN_TAG;
    assert_int_equal(ask_knowing(&b, &w.msg, 1)->status, STATUS_OK);
    group_on_leader_ended(b.f.group);
    group_set_held(b.f.group, false);
    assert_true(ask_knowing(&b, &w.msg, 1)->cursor_unknown);
    bench_deinit(&b);
}

CLIENT_PORT_TEST(old_client_is_refused_under_a_placement_and_its_retry_stays_in_doubt)
{
    struct bench b;
    struct words w;
    bench_init(&b, 1);
    b.list.placement.replicas = 3;
    b.map.groups = 2;
    const Wbrpc__Response *answer = ASK(&b, SET, lower, "v");
    assert_int_equal(answer->status, STATUS_INVALID);
    assert_non_null(strstr(answer->message, "upgrade libwbcache"));
    WORDS(&w, SET, lower, "v");
    w.msg.once = &w.once;
    w.once.has_retry = w.once.retry = 1;
    assert_int_equal(bench_ask(&b, &w.msg)->status, STATUS_SESSION_EXPIRED);
    /* An old library would ignore the true topology, and never send a request. */
    const Wbrpc__TopologyReply *topology = ASK(&b, TOPOLOGY, "", "")->topology;
    assert_int_equal(topology->group_count, 1);
    assert_int_equal(topology->n_nodes, 1);
    assert_int_equal(topology->groups[0]->leader_id, topology->nodes[0]->id);
    assert_false(topology->login_needed);
    assert_int_equal(ask_knowing(&b, WORDS(&w, STATUS, "", ""), 2)->node->old_client_refusals, 2);
    bench_deinit(&b);
}

CLIENT_PORT_TEST(status_names_the_last_eight_old_clients_for_ten_minutes)
{
    struct bench b;
    struct words w;
    bench_init(&b, 1);
    assert_int_equal(ask_knowing(&b, WORDS(&w, STATUS, "", ""), 1)->node->n_old_clients, 0);
    for (unsigned i = 0; i < 20; i++) { /* ten hosts, two connections of each */
        snprintf(b.gate.peer, sizeof b.gate.peer, "10.0.0.%u:%u", 10 - i / 2, 5000 + i);
        b.f.now_ms++;
        assert_int_equal(ASK(&b, TOPOLOGY, "", "")->status, STATUS_OK);
    }
    const Wbrpc__StatusReply *status = ask_knowing(&b, &w.msg, 1)->node;
    assert_int_equal(status->n_old_clients, RECENT_CLIENTS_MAX);
    assert_string_equal(status->old_clients[0], "10.0.0.2 (user default)");
    assert_string_equal(status->old_clients[1], "10.0.0.1 (user default)");
    b.f.now_ms += RECENT_CLIENT_MS;
    assert_int_equal(ask_knowing(&b, &w.msg, 1)->node->n_old_clients, 0);
    bench_deinit(&b);
}
