/* Requests of one connection to one key are done in the order in which they came, whatever some of them wait
 * for. */
#include "node/group/group_private.h"
#include "node/group/test/group_fixture.h"
#include "proto/test/test.h"

static void settle(struct fixture *f)
{
    do {
        fixture_turn(f);
    } while (fixture_commit(f, UINT32_MAX) > 0);
}

/* A later request stays behind, even if the load has ended before it came. */
GROUP_TEST(a_request_that_waited_for_a_load_is_before_later_ones)
{
    struct ask incr, set, get;
    ask_incr(f, &incr, "k", 1, 7);
    fixture_turn(f);
    assert_int_equal(f->loads, 1);
    ask_set(f, &set, "k", "100", 7);
    loader_answer(f, "k", "5", 0);
    settle(f);
    assert_done(&incr, STATUS_OK);
    assert_int_equal(incr.result.number, 6);
    assert_done(&set, STATUS_OK);
    ask_get(f, &get, "k", 7);
    settle(f);
    assert_got(&get, "100");
}

/* Also of requests that wait for several keys. */
GROUP_TEST(loads_that_end_in_any_order_keep_the_order_of_requests)
{
    const struct bytes keys[] = {bytes_from_text("k"), bytes_from_text("l")};
    const struct operation both[] = {{.kind = OPERATION_INCR, .key = keys[0], .delta = 1},
        {.kind = OPERATION_INCR, .key = keys[1], .delta = 1}};
    struct operation_result results[2] = {0};
    struct ask first, many = {0};
    ask_incr(f, &first, "k", 1, 7);
    fixture_turn(f);
    uint64_t load_of_k = f->load_token;
    ask_incr(f, &many, "l", 1, 7);
    many.r.n = 2;
    many.r.update.operations = both;
    many.r.results = results;
    fixture_pass(f, 2); /* misses gather this long */
    uint64_t load_of_l = f->load_token;
    assert_true(load_of_k != load_of_l);
    f->load_token = load_of_k;
    loader_answer(f, "k", "5", 0);
    f->load_token = load_of_l;
    loader_answer(f, "l", "8", 0);
    settle(f);
    assert_done(&first, STATUS_OK);
    assert_int_equal(first.result.number, 6);
    assert_done(&many, STATUS_OK);
    assert_int_equal(results[0].number, 7);
    assert_int_equal(results[1].number, 9);
}

/* The write makes the key known, but the connection's own earlier request still waits for the load. */
GROUP_TEST(a_write_of_another_connection_keeps_the_order_of_requests)
{
    struct ask incr, other, set, get;
    ask_incr(f, &incr, "k", 1, 7);
    fixture_turn(f);
    ask_set(f, &other, "k", "20", 8);
    ask_set(f, &set, "k", "100", 7);
    settle(f);
    assert_done(&other, STATUS_OK);
    assert_false(set.done);
    loader_answer(f, "k", "5", 0);
    settle(f);
    assert_done(&incr, STATUS_OK);
    assert_int_equal(incr.result.number, 21);
    assert_done(&set, STATUS_OK);
    ask_get(f, &get, "k", 7);
    settle(f);
    assert_got(&get, "100");
}

/* The newest load ends and finds no rows. Before its requests are evaluated, @key leaves memory again. */
static void load_in_vain(struct fixture *f, const char *key)
{
    struct load_result nothing = {.fence_found = true};
    group_loader_events.loaded(f->group, f->load_token, &nothing);
    group_invalidate_key(f->group, bytes_from_text(key));
}

GROUP_TEST(a_key_that_must_be_loaded_twice_keeps_the_order_of_requests)
{
    struct ask get, set;
    ask_get(f, &get, "k", 7);
    ask_set(f, &set, "k", "2", 7);
    fixture_turn(f);
    load_in_vain(f, "k");
    settle(f);
    assert_int_equal(f->loads, 2);
    assert_false(get.done || set.done);
    loader_answer(f, "k", "1", 0);
    settle(f);
    assert_got(&get, "1");
    assert_done(&set, STATUS_OK);
}

/* Another connection writes the key in the same turn: without care only the earlier request would wait. */
GROUP_TEST(a_write_while_a_key_is_loaded_again_keeps_the_order_of_requests)
{
    const struct operation both[] = {{.kind = OPERATION_INCR, .key = bytes_from_text("l"), .delta = 1},
        {.kind = OPERATION_SET, .key = bytes_from_text("k"), .value = bytes_from_text("20")}};
    struct operation_result results[2] = {0};
    struct ask incr, other, get;
    ask_incr(f, &incr, "k", 1, 7);
    ask_incr(f, &other, "l", 1, 8);
    other.r.n = 2;
    other.r.update.operations = both;
    other.r.results = results;
    ask_get(f, &get, "k", 7);
    fixture_turn(f);
    load_in_vain(f, "k");
    settle(f);
    assert_int_equal(f->loads, 2);
    assert_done(&other, STATUS_OK);
    assert_false(incr.done || get.done);
    loader_answer(f, "k", "5", 0);
    settle(f);
    assert_done(&incr, STATUS_OK);
    assert_int_equal(incr.result.number, 21);
    assert_got(&get, "21");
}

/* The same for a load that fails: a blind write waited for it for the sake of its place only. */
GROUP_TEST(a_failed_load_keeps_the_order_of_requests)
{
    struct ask get, first, second, last;
    ask_get(f, &get, "k", 7);
    ask_set(f, &first, "k", "1", 7);
    fixture_turn(f);
    ask_set(f, &second, "k", "2", 7);
    loader_fail(f, "no database");
    settle(f);
    assert_done(&get, STATUS_DATABASE_DOWN);
    assert_done(&first, STATUS_OK);
    assert_done(&second, STATUS_OK);
    ask_get(f, &last, "k", 7);
    settle(f);
    assert_got(&last, "2");
}

GROUP_TEST(requests_waiting_for_a_version_keep_their_place)
{
    const struct operation compare = {.kind = OPERATION_SET,
        .key = bytes_from_text("k"),
        .value = bytes_from_text("2"),
        .condition = CONDITION_VERSION,
        .if_version = 12345,
        .return_old = true};
    struct ask before, first, compared, last, get;
    ask_set(f, &before, "other", "0", 9);
    fixture_turn(f); /* in flight, so that the next entry stays open */
    ask_set(f, &first, "k", "1", 7);
    ask_update(f, &compared, &compare, 7);
    ask_set(f, &last, "k", "3", 7);
    settle(f);
    assert_done(&before, STATUS_OK);
    assert_done(&first, STATUS_OK);
    assert_done(&compared, STATUS_CONDITION_FAILED);
    assert_true(bytes_equal(value_bytes(compared.result.value), bytes_from_text("1")));
    operation_result_clear(&compared.result);
    assert_done(&last, STATUS_OK);
    ask_get(f, &get, "k", 7);
    settle(f);
    assert_got(&get, "3");
}

/* It is not left waiting when the entry, whose version it waits for, never was. */
GROUP_TEST(a_request_waiting_for_a_version_continues_when_the_log_refuses_the_entry)
{
    const struct operation compare = {.kind = OPERATION_SET,
        .key = bytes_from_text("k"),
        .value = bytes_from_text("2"),
        .condition = CONDITION_VERSION,
        .if_version = 12345};
    struct ask in_flight, first, compared, last;
    ask_set(f, &in_flight, "k", "0", 1);
    fixture_turn(f);
    ask_set(f, &first, "k", "1", 7);
    ask_update(f, &compared, &compare, 7);
    ask_set(f, &last, "k", "3", 7);
    fixture_turn(f);
    f->propose_status = STATUS_OVERLOADED;
    fixture_commit(f, 1);
    assert_done(&first, STATUS_OVERLOADED);
    f->propose_status = STATUS_OK;
    settle(f);
    assert_done(&compared, STATUS_CONDITION_FAILED);
    assert_done(&last, STATUS_OK);
}

/* The comparison proposes the open entry to learn the version of the blind write, which was all that made the
 * key known. */
GROUP_TEST(a_comparison_loads_its_key_when_the_log_refuses_the_write_that_it_saw)
{
    const struct operation compare = {.kind = OPERATION_SET,
        .key = bytes_from_text("k"),
        .value = bytes_from_text("2"),
        .condition = CONDITION_VERSION,
        .if_version = 12345};
    struct ask blind, compared;
    ask_set(f, &blind, "k", "1", 1);
    ask_update(f, &compared, &compare, 2);
    f->propose_status = STATUS_NO_SPACE;
    fixture_turn(f);
    assert_done(&blind, STATUS_NO_SPACE);
    assert_false(compared.done);
    f->propose_status = STATUS_OK;
    fixture_turn(f);
    loader_answer(f, "k", "row", 0);
    fixture_turn(f);
    assert_done(&compared, STATUS_CONDITION_FAILED);
    assert_true(compared.result.found);
}

/* It was executed by another try, and only waits for the flush now. */
TEST(later_requests_do_not_wait_for_the_flush_of_a_retry)
{
    const struct operation both[] = {{.kind = OPERATION_INCR, .key = bytes_from_text("k"), .delta = 1},
        {.kind = OPERATION_INCR, .key = bytes_from_text("l"), .delta = 1}};
    struct operation_result results[2][2] = {0};
    struct fixture f;
    struct ask tries[2], get;
    fixture_init(&f, 0, false, true);
    uint64_t session = open_session_now(&f);
    for (int i = 0; i < 2; i++) {
        ask_once(&f, &tries[i], both, session, 1, i > 0);
        tries[i].r.conn_id = 7 + (uint64_t)i;
        tries[i].r.n = 2;
        tries[i].r.update.operations = both;
        tries[i].r.results = results[i];
        tries[i].r.durability = GROUP_FLUSHED;
    }
    fixture_turn(&f);
    loader_answer(&f, "k", "5", 0);
    settle(&f);
    ask_get(&f, &get, "k", tries[1].r.conn_id);
    settle(&f);
    assert_false(tries[1].done);
    assert_got(&get, "6");
    fixture_deinit(&f);
    assert_done(&tries[1], STATUS_NOT_FLUSHED);
}

/* Another connection's write, which has not applied, was the reason for the answer before. */
GROUP_TEST(a_read_sees_what_the_request_before_it_has_seen)
{
    const struct operation create = {.kind = OPERATION_SET,
        .key = bytes_from_text("k"),
        .value = bytes_from_text("2"),
        .condition = CONDITION_ABSENT};
    struct ask del, set, created, get;
    set_now(f, "k", "0");
    ask_del(f, &del, "k", 7);
    settle(f);
    assert_done(&del, STATUS_OK);
    ask_set(f, &set, "k", "1", 7);
    ask_update(f, &created, &create, 8);
    ask_get(f, &get, "k", 8);
    settle(f);
    assert_done(&created, STATUS_CONDITION_FAILED);
    assert_got(&get, "1");
}

/* The first try is of another connection, and has not applied. */
GROUP_TEST(a_read_sees_the_write_of_a_retry_before_it)
{
    const struct operation set = {
        .kind = OPERATION_SET, .key = bytes_from_text("k"), .value = bytes_from_text("1")};
    struct ask first, retry, get;
    set_now(f, "k", "0");
    uint64_t session = open_session_now(f);
    ask_once(f, &first, &set, session, 1, false);
    fixture_turn(f);
    ask_once(f, &retry, &set, session, 1, true);
    retry.r.conn_id = 8;
    ask_get(f, &get, "k", 8);
    settle(f);
    assert_done(&retry, STATUS_OK);
    assert_got(&get, "1");
}

/* Expensive requests of others, which came later, are before the first request when the second is ready. */
GROUP_TEST(expensive_requests_of_others_do_not_change_the_order)
{
    enum { CONNECTIONS = 10, READS = 3 * CONNECTIONS, VALUE_BYTES = 1000 * 1000 };
    const struct operation both[] = {{.kind = OPERATION_INCR, .key = bytes_from_text("k"), .delta = 1},
        {.kind = OPERATION_INCR, .key = bytes_from_text("l"), .delta = 1}};
    static char large[VALUE_BYTES + 1];
    struct operation_result results[2] = {0};
    struct load_result nothing = {.fence_found = true};
    struct ask first, second, reads[READS];
    f->group->context.config.dirty_bytes_max = 64 << 20;
    memset(large, 'x', VALUE_BYTES);
    set_now(f, "large", large);
    ask_incr(f, &first, "k", 1, 7);
    fixture_turn(f);
    uint64_t load_of_k = f->load_token;
    ask_update(f, &second, both, 7);
    second.r.n = 2;
    second.r.update.operations = both;
    second.r.results = results;
    for (int i = 0; i < READS; i++) {
        ask_get(f, &reads[i], "large", 100 + (uint64_t)i % CONNECTIONS);
    }
    fixture_turn(f);
    fixture_turn(f);
    assert_false(list_empty(&f->group->queue.ready.expensive));
    group_loader_events.loaded(f->group, load_of_k, &nothing);
    f->group->queue.ready.turns = UINT64_MAX; /* in the next turn all connections count as cheap */
    fixture_turn(f);
    assert_int_equal(first.r.progress.state, REQUEST_READY);
    group_loader_events.loaded(f->group, f->load_token, &nothing);
    for (int i = 0; i < READS; i++) {
        settle(f);
    }
    assert_done(&first, STATUS_OK);
    assert_int_equal(first.result.number, 1);
    assert_done(&second, STATUS_OK);
    assert_int_equal(results[0].number, 2);
    for (int i = 0; i < READS; i++) {
        assert_got(&reads[i], large);
    }
}

/* The last write does not fit into the open entry, which the log then refuses. The read is evaluated again,
 * still before that write. */
GROUP_TEST(a_read_of_a_refused_entry_keeps_its_place)
{
    static char large[LIMIT_ENTRY_TARGET_BYTES + 1];
    struct ask first, get, last;
    set_now(f, "k", "0");
    memset(large, 'x', sizeof large - 1);
    ask_set(f, &first, "k", "1", 7);
    ask_get(f, &get, "k", 7);
    ask_set(f, &last, "k", large, 7);
    f->propose_status = STATUS_OVERLOADED;
    fixture_turn(f);
    assert_done(&first, STATUS_OVERLOADED);
    assert_false(get.done || last.done);
    f->propose_status = STATUS_OK;
    fixture_turn(f);
    assert_got(&get, "0");
    settle(f);
    assert_done(&last, STATUS_OK);
}
