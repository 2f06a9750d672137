#include "raft/libraft/segment_scan.h"

#include <string.h>

#include "proto/base/buf.h"
#include "raft/libraft/crc.h"

enum {
    WORD_BYTES = 8,
    BATCH_PREFIX_BYTES = 16, /* the checksums and the number of entries */
    ENTRY_HEADER_BYTES = 16,
    ENTRY_TYPE_COMMAND = 1,
    ENTRY_TYPE_MAX = 3,
};

struct batch {
    uint64_t entries;
    uint64_t data_at;
    uint64_t end; /* may be beyond the file */
};

static const uint8_t *entry_header(struct bytes file, size_t batch_at, uint64_t i)
{
    return file.data + batch_at + BATCH_PREFIX_BYTES + i * ENTRY_HEADER_BYTES;
}

/* classify_tail tries this at every offset of a file, which must take linear time in total. So the types are
 * checked before the checksum is computed. That keeps long headers from overlapping: an inner header's number
 * of entries would lie in a type field of the outer header, and a type above 3 ends the loop. */
static bool parse_batch_header(struct bytes file, size_t at, struct batch *out)
{
    if (file.len - at < BATCH_PREFIX_BYTES) {
        return false;
    }
    uint64_t entries = load_le64(file.data + at + WORD_BYTES);
    if (entries == 0 || entries > (file.len - at - BATCH_PREFIX_BYTES) / ENTRY_HEADER_BYTES) {
        return false;
    }
    uint64_t data_bytes = 0;
    for (uint64_t i = 0; i < entries; i++) {
        uint32_t type = load_le32(entry_header(file, at, i) + 8);
        uint32_t len = load_le32(entry_header(file, at, i) + 12);
        if (type == 0 || type > ENTRY_TYPE_MAX || len % WORD_BYTES != 0) {
            return false;
        }
        data_bytes += len;
    }
    size_t header_bytes = WORD_BYTES + entries * ENTRY_HEADER_BYTES;
    if (crc_compute(file.data + at + WORD_BYTES, header_bytes, 0) != load_le32(file.data + at)) {
        return false;
    }
    size_t data_at = at + WORD_BYTES + header_bytes;
    *out = (struct batch){.entries = entries, .data_at = data_at, .end = data_at + data_bytes};
    return true;
}

static bool parse_batch(struct bytes file, size_t at, struct batch *out)
{
    return parse_batch_header(file, at, out) && out->end <= file.len &&
           crc_compute(file.data + out->data_at, out->end - out->data_at, 0) == load_le32(file.data + at + 4);
}

static bool only_zeros(struct bytes file, size_t from, size_t to)
{
    return from == to ||
           (file.data[from] == 0 && memcmp(file.data + from, file.data + from + 1, to - from - 1) == 0);
}

/* Is there a sector in [@from, @to) that is all zeros? Of the first sector, only the bytes from @from on
 * count. */
static bool has_zero_sector(struct bytes file, size_t from, size_t to)
{
    while (from < to) {
        size_t end = (from / SEGMENT_SECTOR_BYTES + 1) * SEGMENT_SECTOR_BYTES;
        if (end <= file.len && only_zeros(file, from, end)) {
            return true;
        }
        from = end;
    }
    return false;
}

/* Classify the bytes from @at on, where the valid batches end. */
static enum segment_tail classify_tail(struct bytes file, size_t at)
{
    if (only_zeros(file, at, file.len)) {
        return SEGMENT_TAIL_CLEAN;
    }
    /* Search for a valid batch header behind the bad batch. A client's value may look like a batch, so the
     * search skips the data of the bad batch if its length is known. */
    struct batch bad, behind;
    bool end_known = parse_batch_header(file, at, &bad);
    for (uint64_t next = end_known ? bad.end : at + WORD_BYTES; next < file.len; next += WORD_BYTES) {
        if (parse_batch_header(file, next, &behind)) {
            return has_zero_sector(file, at, end_known ? bad.end : next) ? SEGMENT_TAIL_HOLE
                                                                         : SEGMENT_TAIL_DAMAGED;
        }
    }
    return SEGMENT_TAIL_TORN;
}

static struct segment_scan scan_batches(struct bytes file, uint64_t nth, segment_visitor *visit, void *data)
{
    struct segment_scan scan = {0};
    if (file.len >= WORD_BYTES && load_le64(file.data) == LIBRAFT_DISK_FORMAT) {
        scan.valid_bytes = WORD_BYTES;
        for (struct batch batch; parse_batch(file, scan.valid_bytes, &batch); scan.valid_bytes = batch.end) {
            for (uint64_t i = 0, data_at = batch.data_at; i < batch.entries; i++, scan.entries++) {
                const uint8_t *header = entry_header(file, scan.valid_bytes, i);
                const struct segment_entry entry = {.term = load_le64(header),
                    .is_command = load_le32(header + 8) == ENTRY_TYPE_COMMAND,
                    .data = bytes_of(file.data + data_at, load_le32(header + 12))};
                data_at += entry.data.len;
                scan.last_term = entry.term;
                if (scan.entries == 0) {
                    scan.first_term = entry.term;
                }
                if (scan.entries == nth) {
                    scan.nth_term = entry.term;
                }
                if (visit != NULL) {
                    visit(data, &entry);
                }
            }
        }
    }
    scan.tail = classify_tail(file, scan.valid_bytes);
    return scan;
}

struct segment_scan segment_scan(struct bytes file, uint64_t nth)
{
    return scan_batches(file, nth, NULL, NULL);
}

struct segment_scan segment_visit(struct bytes file, segment_visitor *visit, void *data)
{
    return scan_batches(file, UINT64_MAX, visit, data);
}
