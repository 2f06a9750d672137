/* A view of bytes that belong to somebody else. The bytes are never freed through this struct. */
#ifndef WB_PROTO_BASE_BYTES_H
#define WB_PROTO_BASE_BYTES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bytes {
    const uint8_t *data; /* may be NULL when len is 0 */
    size_t len;
};

static inline struct bytes bytes_of(const void *data, size_t len)
{
    return (struct bytes){.data = data, .len = len};
}

/* The bytes of a C string, without its terminator. */
struct bytes bytes_from_text(const char *text);
bool bytes_equal(struct bytes a, struct bytes b);
bool bytes_begin_with(struct bytes b, struct bytes prefix);
/* Compare as PostgreSQL compares bytea: by unsigned bytes, and "ab" sorts before "abc". */
int bytes_compare(struct bytes a, struct bytes b);
/* A 64-bit hash (XXH3). Input chosen by an attacker needs a secret @seed. */
uint64_t bytes_hash(struct bytes b, uint64_t seed);
/* Write @b as lower-case hexadecimal digits and a terminating 0. @out has room for 2 * b.len + 1 bytes. */
void bytes_to_hex(struct bytes b, char *out);

#endif
