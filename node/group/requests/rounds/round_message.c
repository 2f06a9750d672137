#include "node/group/requests/rounds/round_message.h"

enum { THOROUGH_BIT = 0x80 }; /* in the byte of the kind */

struct bytes round_message_encode(const struct round_message *m, uint8_t room[ROUND_MESSAGE_BYTES])
{
    room[0] = (uint8_t)((unsigned)m->kind | (m->is_thorough ? THOROUGH_BIT : 0));
    room[1] = (uint8_t)m->answer;
    store_be32(room + 2, m->asker);
    store_be32(room + 6, m->answerer);
    store_be32(room + 10, (uint32_t)(m->token >> 32));
    store_be32(room + 14, (uint32_t)m->token);
    store_be32(room + 18, m->pass);
    store_be32(room + 22, m->refused);
    store_be32(room + 26, (uint32_t)(m->guard >> 32));
    store_be32(room + 30, (uint32_t)m->guard);
    return bytes_of(room, ROUND_MESSAGE_BYTES);
}

bool round_message_decode(struct bytes encoded, struct round_message *out)
{
    if (encoded.len != ROUND_MESSAGE_BYTES || (encoded.data[0] & ~THOROUGH_BIT) >= ROUND_KINDS ||
        encoded.data[1] > ROUND_HELD) {
        return false;
    }
    *out = (struct round_message){.kind = encoded.data[0] & ~THOROUGH_BIT,
        .is_thorough = (encoded.data[0] & THOROUGH_BIT) != 0,
        .answer = encoded.data[1],
        .asker = load_be32(encoded.data + 2),
        .answerer = load_be32(encoded.data + 6),
        .token = load_be64(encoded.data + 10),
        .pass = load_be32(encoded.data + 18),
        .refused = load_be32(encoded.data + 22),
        .guard = load_be64(encoded.data + 26)};
    return out->asker < LIMIT_GROUPS && out->answerer < LIMIT_GROUPS;
}
