/* Which bytes PostgreSQL accepts as UTF-8. Pure. */
#ifndef WB_PROTO_BASE_UTF8_H
#define WB_PROTO_BASE_UTF8_H

#include <stddef.h>
#include <stdint.h>

/* The length of the character at @p, or 0 if it is not valid UTF-8. @left bytes, at least 1, may be read.
 * Like PostgreSQL's pg_utf8_islegal, this refuses overlong forms, surrogates and code points above U+10FFFF.
 * NUL counts as valid here. */
static inline size_t utf8_character_bytes(const uint8_t *p, size_t left)
{
    size_t n = 4;
    if (p[0] < 0x80) {
        n = 1;
    } else if (p[0] < 0xe0) {
        n = 2;
    } else if (p[0] < 0xf0) {
        n = 3;
    }
    if ((p[0] >= 0x80 && p[0] < 0xc2) || p[0] > 0xf4 || n > left) {
        return 0;
    }
    for (size_t i = 1; i < n; i++) {
        if ((p[i] & 0xc0) != 0x80) {
            return 0;
        }
    }
    int refused = (p[0] == 0xe0 && p[1] < 0xa0) || (p[0] == 0xed && p[1] > 0x9f) ||
                  (p[0] == 0xf0 && p[1] < 0x90) || (p[0] == 0xf4 && p[1] > 0x8f);
    return refused ? 0 : n;
}

#endif
