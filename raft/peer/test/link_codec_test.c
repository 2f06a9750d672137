/* The frames of a link. */
#include <stdlib.h>
#include <string.h>

#include "proto/test/test.h"
#include "raft/peer/test/test_messages.h"

static enum status decode_message(struct bytes input, struct link_frame *out)
{
    struct link_decoder decoder = {.group_count = 3, .snapshot_bytes_max = 11};
    enum status status;
    do {
        status = link_decode(&decoder, &input, out);
    } while (status == STATUS_OK && !out->has_message);
    assert_true(status != STATUS_OK || (input.len == 0 && out->group == 2));
    link_decoder_deinit(&decoder);
    return status;
}

/* Compare the payload, free it, and put the original's pointers in its place. */
static void expect_payload(struct raft_message *m)
{
    if (m->type == RAFT_APPEND_ENTRIES) {
        for (unsigned i = 0; i < 2; i++) {
            const struct raft_entry *got = &m->append_entries.entries[i], *sent = &test_entries[i];
            assert_true(got->term == sent->term && got->type == sent->type && got->buf.len == sent->buf.len);
            assert_memory_equal(got->buf.base, sent->buf.base, sent->buf.len);
        }
        link_message_release(m);
        m->append_entries.entries = test_entries;
    } else if (m->type == RAFT_INSTALL_SNAPSHOT) {
        struct raft_install_snapshot *s = &m->install_snapshot;
        assert_true(s->conf.servers->id == 7 && s->conf.servers->role == RAFT_VOTER);
        assert_string_equal(s->conf.servers->address, test_text);
        assert_memory_equal(s->data.base, test_text, 11);
        link_message_release(m);
        s->conf.servers = &test_server;
        s->data.base = test_text;
    }
}

TEST(every_message_arrives_as_it_was_with_its_last_byte)
{
    for (size_t i = 0; i < TEST_MESSAGES; i++) {
        struct buf wire = {0};
        struct link_frame frame;
        test_message_encode(&test_messages[i], &wire);
        for (size_t len = 0; len < wire.len; len++) {
            assert_int_equal(decode_message(bytes_of(wire.data, len), &frame), STATUS_AGAIN);
        }
        assert_int_equal(decode_message(buf_bytes(&wire), &frame), STATUS_OK);
        expect_payload(&frame.message);
        assert_memory_equal(&frame.message, &test_messages[i], sizeof frame.message);
        buf_deinit(&wire);
    }
}

TEST(a_body_of_another_length_is_refused)
{
    for (size_t i = 0; i < TEST_MESSAGES; i++) {
        struct buf wire = {0};
        struct link_frame frame;
        link_encode_message(2, &test_messages[i], &wire);
        buf_append_u8(&wire, 0);
        uint32_t right = load_be32(wire.data);
        for (uint32_t len = 0; len <= right; len++) {
            store_be32(wire.data, len + (len == right));
            assert_int_equal(decode_message(buf_bytes(&wire), &frame), STATUS_CORRUPT);
        }
        buf_deinit(&wire);
    }
}

TEST(a_field_beyond_its_limit_is_refused)
{
    static const struct {
        uint8_t message, at, value;
    } cases[] = {
        {TEST_RESULT, 0, 3},              /* length */
        {TEST_RESULT, 5, 3},              /* group */
        {TEST_RESULT, 6, LINK_ROUND + 1}, /* kind */
        {TEST_RESULT, 6, LINK_PIECE},     /* without a snapshot */
        {TEST_RESULT, 7, 7},              /* type */
        {TEST_APPEND, 41, 255},           /* count of entries */
        {TEST_APPEND, 53, 4},             /* an entry's type */
        {TEST_APPEND, 109, 2},            /* more servers than the configuration has */
        {TEST_APPEND, 116, 1},            /* likewise */
        {TEST_APPEND, 129, 3},            /* a server's role */
        {TEST_SNAPSHOT, 48, 12},          /* size */
        {TEST_SNAPSHOT, 48, 10},          /* less than its piece */
        {TEST_SNAPSHOT, 5, 1},            /* another group than its piece's */
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct buf wire = {0};
        struct link_frame frame;
        test_message_encode(&test_messages[cases[i].message], &wire);
        wire.data[cases[i].at] = cases[i].value;
        assert_int_equal(decode_message(buf_bytes(&wire), &frame), STATUS_CORRUPT);
        buf_deinit(&wire);
    }
}

TEST(parts_must_make_up_one_append_entries)
{
    enum { SECOND = LINK_HEAD_BYTES + 8 + 16 };
    static const struct {
        uint8_t message, at, value;
        enum status status;
    } cases[] = {
        {TEST_APPEND, 0, 0, STATUS_OK}, {TEST_SNAPSHOT, 0, 0, STATUS_CORRUPT},
        {TEST_APPEND, 3, 7, STATUS_CORRUPT},            /* too short for size and offset */
        {TEST_APPEND, 7, 2, STATUS_CORRUPT},            /* a size beyond the limit */
        {TEST_APPEND, 10, 15, STATUS_CORRUPT},          /* less than the part */
        {TEST_APPEND, 14, 1, STATUS_CORRUPT},           /* no beginning */
        {TEST_APPEND, SECOND + 5, 1, STATUS_CORRUPT},   /* another group */
        {TEST_APPEND, SECOND + 14, 15, STATUS_CORRUPT}, /* another offset */
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct buf wire = {0};
        struct link_frame frame;
        test_message_encode_parts(&test_messages[cases[i].message], &wire);
        wire.data[cases[i].at] = cases[i].value;
        assert_int_equal(decode_message(buf_bytes(&wire), &frame), cases[i].status);
        if (cases[i].status == STATUS_OK) {
            expect_payload(&frame.message);
        }
        buf_deinit(&wire);
    }
}
