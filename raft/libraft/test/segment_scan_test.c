#include <string.h>

#include "proto/test/test.h"
#include "raft/libraft/test/test_segment.h"

enum { BATCHES = 10, SECTORS = 10, FILE_BYTES = SECTORS * SEGMENT_SECTOR_BYTES };

struct sample {
    uint8_t file[FILE_BYTES];
    size_t ends[BATCHES + 1]; /* of the first n batches */
};

/* Each entry is itself a valid segment. */
static struct sample make_sample(void)
{
    struct sample s = {0};
    struct buf file = {0}, value = {0};
    for (unsigned i = 1; i <= BATCHES; i++) {
        test_append_batch(&value, 2, bytes_from_text("forty bytes that a client has sent to us"));
        test_append_batch(&file, 2, buf_bytes(&value));
        s.ends[i] = file.len;
    }
    memcpy(s.file, file.data, file.len);
    buf_deinit(&file);
    buf_deinit(&value);
    return s;
}

static struct segment_scan scan_sample(const struct sample *s)
{
    return segment_scan(bytes_of(s->file, FILE_BYTES), 0);
}

TEST(no_subset_of_a_writes_sectors_is_damage)
{
    const struct sample whole = make_sample();
    for (unsigned durable = 0; durable < BATCHES; durable++) {
        for (unsigned lost = 0; lost < 1u << SECTORS; lost++) {
            struct sample s = whole;
            for (size_t at = s.ends[durable]; at < FILE_BYTES; at += 8) {
                memset(s.file + at, 0, (lost >> at / SEGMENT_SECTOR_BYTES & 1) != 0 ? 8 : 0);
            }
            struct segment_scan scan = scan_sample(&s);
            assert_int_not_equal(scan.tail, SEGMENT_TAIL_DAMAGED);
            assert_in_range(scan.entries, durable, BATCHES);
            assert_memory_equal(s.file, whole.file, scan.valid_bytes);
        }
    }
}

TEST(every_flipped_bit_before_the_last_batch_is_damage)
{
    struct sample s = make_sample();
    for (size_t bit = 0; bit < 8 * s.ends[BATCHES - 1]; bit++) {
        s.file[bit / 8] ^= (uint8_t)(1u << bit % 8);
        assert_int_equal(scan_sample(&s).tail, SEGMENT_TAIL_DAMAGED);
        s.file[bit / 8] ^= (uint8_t)(1u << bit % 8);
    }
}

TEST(batches_inside_a_torn_one_do_not_count)
{
    struct sample s = make_sample();
    for (size_t end = s.ends[BATCHES] - 1; end > s.ends[BATCHES - 1]; end--) {
        s.file[end] = 0;
        assert_int_equal(scan_sample(&s).tail, SEGMENT_TAIL_TORN);
        assert_int_equal(segment_scan(bytes_of(s.file, end), 0).tail, SEGMENT_TAIL_TORN);
    }
}

/* A quadratic search would take hours. */
TEST(the_search_ends_when_long_headers_seem_to_begin_everywhere)
{
    struct buf file = {0};
    while (file.len < 32 * 1024 * 1024) {
        test_append_words(&file, (const uint64_t[]){0x100001, 1}, 2);
    }
    assert_int_equal(segment_scan(buf_bytes(&file), 0).tail, SEGMENT_TAIL_TORN);
    buf_deinit(&file);
}
