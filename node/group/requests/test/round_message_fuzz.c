/* A message of a round that is accepted names a kind and groups that exist, and has only one encoding. */
#include "node/group/requests/rounds/round_message.h"
#include "proto/base/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct round_message m;
    uint8_t room[ROUND_MESSAGE_BYTES];
    if (round_message_decode(bytes_of(data, size), &m)) {
        CHECK(m.kind < ROUND_KINDS && m.asker < LIMIT_GROUPS && m.answerer < LIMIT_GROUPS);
        CHECK(bytes_equal(round_message_encode(&m, room), bytes_of(data, size)));
    }
    return 0;
}
