/* For tests: builds segments in libraft's format (raft/libraft/segment_scan.h). */
#ifndef WB_RAFT_TEST_SEGMENT_H
#define WB_RAFT_TEST_SEGMENT_H

#include "proto/base/buf.h"
#include "raft/libraft/crc.h"
#include "raft/libraft/segment_scan.h"

static inline void test_append_words(struct buf *out, const uint64_t *words, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        uint8_t word[8];
        store_le64(word, words[i]);
        buf_append(out, word, sizeof word);
    }
}

/* A batch of one entry; before the first one, the format. @data.len is a multiple of 8. */
static inline void test_append_batch(struct buf *out, uint64_t term, struct bytes data)
{
    if (out->len == 0) {
        test_append_words(out, (const uint64_t[]){LIBRAFT_DISK_FORMAT}, 1);
    }
    size_t at = out->len;
    test_append_words(out, (const uint64_t[]){0, 1, term, 1 | (uint64_t)data.len << 32}, 4);
    store_le32(out->data + at, crc_compute(out->data + at + 8, 24, 0));
    store_le32(out->data + at + 4, crc_compute(data.data, data.len, 0));
    buf_append(out, data.data, data.len);
}

#endif
