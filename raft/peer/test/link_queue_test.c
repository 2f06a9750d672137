/* The order in which entries and heartbeats of several groups leave for a peer. */
#include <stdlib.h>
#include <string.h>

#include "proto/test/test.h"
#include "raft/peer/link_queue.h"

enum { GROUPS = 3, SMALL = 8, TWO_PARTS = LINK_PIECE_BYTES + 8, COMMIT = 7 };
enum { LARGE = LIMIT_SMALL_TRANSACTION_BYTES, LARGEST = LIMIT_ENTRY_BYTES };

static struct link_queue queue;
static struct link_decoder decoder;
static struct buf output, transcript;
static uint8_t content[LARGEST];
static raft_term term;

static int setup(void **state)
{
    for (size_t i = 0; i < sizeof content; i += i < LARGE ? 1 : 4099) {
        content[i] = (uint8_t)(i % 251);
    }
    term = 1000;
    link_queue_init(&queue, true);
    decoder = (struct link_decoder){.group_count = GROUPS};
    return 0;
}

static int teardown(void **state)
{
    link_queue_deinit(&queue);
    link_decoder_deinit(&decoder);
    buf_deinit(&output);
    buf_deinit(&transcript);
    return queue.bytes != 0;
}

/* @n entries behind the index @prev. An entry's term is its index. */
static bool add(uint32_t group, raft_index prev, unsigned n, size_t bytes)
{
    struct raft_entry entries[32];
    for (unsigned i = 0; i < n; i++) {
        entries[i] = (struct raft_entry){prev + 1 + i, RAFT_COMMAND, {content, bytes}, NULL};
    }
    const struct raft_message message = {
        RAFT_APPEND_ENTRIES, .append_entries = {0, term, prev, prev, COMMIT, entries, n}};
    return link_queue_add(&queue, group, message, &output);
}

/* Make one write. Returns its frames: "a10+2" for two entries of group 0 behind index 10, "b." for a part of
 * group 1 that is not the last. */
static const char *write_once(void)
{
    link_queue_take(&queue, &output);
    queue.writes_done = ++queue.writes_begun;
    buf_clear(&transcript);
    buf_printf(&transcript, "%s", "");
    for (struct bytes rest = buf_bytes(&output); rest.len > 0;) {
        struct link_frame frame;
        assert_int_equal(link_decode(&decoder, &rest, &frame), STATUS_OK);
        assert_true(queue.sends_parts || frame.kind == LINK_MESSAGE);
        buf_printf(&transcript, "%s%c", transcript.len > 0 ? " " : "", (int)('a' + frame.group));
        if (!frame.has_message) {
            buf_printf(&transcript, ".");
            continue;
        }
        const struct raft_append_entries *a = &frame.message.append_entries;
        assert_true(a->prev_log_term == a->prev_log_index && a->leader_commit == COMMIT);
        for (unsigned i = 0; i < a->n_entries; i++) {
            assert_int_equal(a->entries[i].term, a->prev_log_index + 1 + i);
            assert_memory_equal(a->entries[i].buf.base, content, a->entries[i].buf.len);
        }
        buf_printf(&transcript, "%llu+%u", a->prev_log_index, a->n_entries);
        link_message_release(&frame.message);
    }
    buf_clear(&output);
    return (const char *)transcript.data;
}

TEST_WITH(small_entries_are_not_queued, setup, teardown)
{
    add(0, 10, 2, SMALL);
    add(1, 20, 1, SMALL);
    add(0, 12, 0, 0);
    assert_true(link_queue_is_empty(&queue));
    assert_string_equal(write_once(), "a10+2 b20+1 a12+0");
}

TEST_WITH(groups_take_turns_and_each_keeps_its_order, setup, teardown)
{
    add(0, 10, 2, TWO_PARTS);
    add(0, 12, 1, SMALL);
    add(1, 20, 1, TWO_PARTS);
    assert_string_equal(write_once(), "a.");
    add(2, 30, 1, SMALL);
    assert_string_equal(write_once(), "c30+1 b.");
    assert_string_equal(write_once(), "a10+1 b20+1 a.");
    assert_string_equal(write_once(), "a11+1 a12+1");
    assert_true(link_queue_is_empty(&queue));
}

TEST_WITH(a_heartbeat_overtakes_entries_and_names_the_last_one_that_was_sent, setup, teardown)
{
    add(0, 10, 2, TWO_PARTS);
    add(0, 12, 0, 0);
    assert_string_equal(write_once(), "a10+0 a.");
    add(0, 12, 0, 0);
    add(0, 5, 0, 0);
    assert_string_equal(write_once(), "a10+0 a5+0 a10+1 a.");
    add(0, 12, 0, 0);
    assert_string_equal(write_once(), "a11+0 a11+1");
    add(0, 12, 0, 0);
    assert_string_equal(write_once(), "a12+0");
}

TEST_WITH(a_repeated_batch_becomes_a_heartbeat_until_it_is_written, setup, teardown)
{
    add(0, 10, 1, TWO_PARTS);
    assert_string_equal(write_once(), "a.");
    add(0, 10, 1, TWO_PARTS);
    add(0, 10, 2, SMALL);
    assert_string_equal(write_once(), "a10+0 a10+1 a11+1");
    add(0, 10, 2, SMALL); /* the peer may have dropped it */
    add(0, 10, 2, SMALL);
    assert_string_equal(write_once(), "a10+2 a12+0");
}

TEST_WITH(the_largest_entry_arrives_and_is_repeated_only_after_a_while, setup, teardown)
{
    add(0, 10, 1, LARGEST);
    while (strcmp(write_once(), "a.") == 0) {
    }
    assert_string_equal((const char *)transcript.data, "a10+1");
    link_queue_tick(&queue, 1999);
    add(0, 10, 1, LARGEST);
    assert_string_equal(write_once(), "a11+0");
    link_queue_tick(&queue, 1);
    add(0, 10, 1, LARGEST);
    assert_string_equal(write_once(), "a.");
}

TEST_WITH(an_earlier_batch_or_a_later_term_replaces_the_queue, setup, teardown)
{
    add(0, 10, 8, LARGE);
    assert_string_equal(write_once(), "a.");
    add(0, 9, 2, TWO_PARTS);
    assert_string_equal(write_once(), "a.");
    assert_string_equal(write_once(), "a9+1 a.");
    term++;
    add(0, 11, 0, 0);
    assert_string_equal(write_once(), "a11+0");
}

TEST_WITH(a_full_queue_loses_entries_of_its_group_only_and_leaves_no_gap, setup, teardown)
{
    assert_true(add(0, 0, 32, LARGE));
    assert_false(add(0, 32, 1, SMALL));
    assert_true(add(1, 20, 1, SMALL));
    assert_true(add(2, 30, 1, TWO_PARTS));
    assert_string_equal(write_once(), "a0+0 b20+1 a.");
    while (queue.bytes >= LINK_QUEUE_BYTES) {
        write_once();
    }
    assert_false(add(0, 33, 1, SMALL));
    assert_true(add(0, 32, 1, SMALL));
}

TEST_WITH(an_older_release_gets_whole_entries_in_turns, setup, teardown)
{
    link_queue_init(&queue, false);
    add(0, 10, 2, LARGE);
    add(1, 20, 1, LARGE);
    assert_string_equal(write_once(), "a10+1");
    add(0, 12, 0, 0);
    assert_string_equal(write_once(), "a11+0 b20+1");
    assert_string_equal(write_once(), "a11+1");
}
