/* A growing buffer that owns its bytes. After a failed allocation `failed` stays true and every append is
 * ignored, so the caller needs to check only once, at the end. A program that has called
 * alloc_abort_for_buffers aborts instead. */
#ifndef WB_PROTO_BASE_BUF_H
#define WB_PROTO_BASE_BUF_H

#include "proto/base/bytes.h"

struct buf {
    uint8_t *data;
    size_t len;
    size_t cap;
    bool failed;
};

void buf_init(struct buf *b);
void buf_deinit(struct buf *b);
/* Remove the content and keep the memory. */
void buf_clear(struct buf *b);
/* Make room for @more bytes after the content, without changing `len`. Returns where the room begins, or NULL
 * if the buffer has failed. */
uint8_t *buf_reserve(struct buf *b, size_t more);
void buf_append(struct buf *b, const void *data, size_t len);
/* Append as printf does. A 0 follows the content; `len` does not count it. */
void buf_printf(struct buf *b, const char *format, ...) __attribute__((format(printf, 2, 3)));
void buf_append_u8(struct buf *b, uint8_t v);
/* Append in big-endian order, which PostgreSQL's binary formats and our frames use. */
void buf_append_be16(struct buf *b, uint16_t v);
void buf_append_be32(struct buf *b, uint32_t v);
void buf_append_be64(struct buf *b, uint64_t v);
/* Remove the first @len bytes. */
void buf_consume(struct buf *b, size_t len);
/* Move the content of @from to @to, which must be empty; @from is empty then. */
void buf_move(struct buf *to, struct buf *from);

static inline struct bytes buf_bytes(const struct buf *b)
{
    return bytes_of(b->data, b->len);
}

/* Read and write integers at any alignment, in big-endian (be) or little-endian (le) order. */
uint32_t load_be32(const uint8_t *p);
uint64_t load_be64(const uint8_t *p);
uint32_t load_le32(const uint8_t *p);
uint64_t load_le64(const uint8_t *p);
void store_be32(uint8_t *p, uint32_t v);
void store_le32(uint8_t *p, uint32_t v);
void store_le64(uint8_t *p, uint64_t v);

#endif
