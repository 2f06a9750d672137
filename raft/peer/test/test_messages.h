/* One Raft message of each type, with every field set. */
#ifndef WB_RAFT_TEST_MESSAGES_H
#define WB_RAFT_TEST_MESSAGES_H

#include "raft/peer/link_codec.h"

enum { TEST_APPEND, TEST_SNAPSHOT, TEST_RESULT, TEST_VOTE, TEST_MESSAGES = 6 };

static char test_text[] = "0123456789abcdef";
static char test_configuration[24] = {1, 1, [9] = 7, [17] = 'a', ':', '1', 0, RAFT_VOTER};
static struct raft_entry test_entries[] = {{3, RAFT_BARRIER, {test_text + 8, 8}, NULL},
    {4, RAFT_COMMAND, {test_text, 16}, NULL}, {4, RAFT_CHANGE, {test_configuration, 24}, NULL}};
static struct raft_server test_server = {7, test_text, RAFT_VOTER};
static const struct raft_message test_messages[TEST_MESSAGES] = {
    {RAFT_APPEND_ENTRIES, .append_entries = {1, 2, 3, 4, 5, test_entries, 3}},
    {RAFT_INSTALL_SNAPSHOT, .install_snapshot = {1, 2, 3, 4, {&test_server, 1}, 5, {test_text, 11}}},
    {RAFT_APPEND_ENTRIES_RESULT, .append_entries_result = {1, UINT64_MAX, 3, 4, 5, UINT16_MAX}},
    {RAFT_REQUEST_VOTE, .request_vote = {1, 2, 3, 4, 5, true, true}},
    {RAFT_REQUEST_VOTE_RESULT, .request_vote_result = {1, 2, true, true, 3, 4}},
    {RAFT_TIMEOUT_NOW, .timeout_now = {1, 2, 3, 4}},
};

/* For group 2; a snapshot with its one piece. */
static inline void test_message_encode(const struct raft_message *m, struct buf *out)
{
    link_encode_message(2, m, out);
    if (m->type == RAFT_INSTALL_SNAPSHOT) {
        link_encode_piece(
            2, &(struct bytes){m->install_snapshot.data.base, m->install_snapshot.data.len}, out);
    }
}

/* For group 2, in two parts. The first has 16 bytes of the message's body. */
static inline void test_message_encode_parts(const struct raft_message *m, struct buf *out)
{
    struct buf frame = {0};
    link_encode_message(2, m, &frame);
    size_t start = out->len, offset = 0;
    link_encode_part(buf_bytes(&frame), &offset, out);
    store_be32(out->data + start, 8 + 16);
    out->len = start + LINK_HEAD_BYTES + 8 + 16;
    offset = 16;
    link_encode_part(buf_bytes(&frame), &offset, out);
    buf_deinit(&frame);
}

#endif
