#include "node/group/near_limits.h"

#include <string.h>

void near_limits_deinit(struct near_limits *near)
{
    for (uint32_t i = 0; i < near->n; i++) {
        buf_deinit(&near->keys[i]);
    }
}

void near_limits_note(struct near_limits *near, struct bytes key, uint64_t bytes, uint64_t limit)
{
    if (!is_near_limit(bytes, limit)) {
        return;
    }
    uint32_t at = 0;
    while (at < near->n && !bytes_equal(buf_bytes(&near->keys[at]), key)) {
        at++;
    }
    if (at == near->n) {
        if (near->n < NEAR_LIMITS_MAX) {
            near->n++;
        }
        at = near->n - 1;
        buf_clear(&near->keys[at]);
        buf_append(&near->keys[at], key.data, key.len);
    }
    struct buf noted = near->keys[at];
    memmove(&near->keys[1], &near->keys[0], at * sizeof noted);
    near->keys[0] = noted;
}
