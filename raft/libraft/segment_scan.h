/* Reads one segment file of libraft 0.22.1, in time linear in its length. Pure.
 *
 *   segment   format (8 bytes), batches; an open segment has zeros behind them
 *   batch     CRC of the header (4), CRC of the data (4), header, data
 *   header    number of entries (8); for each one its term (8), type (4) and length (4)
 *
 * libraft has one write under way at a time, and that write may hold many batches. After a power cut, any of
 * its sectors may have reached the disk. The other sectors keep their old content, which is zeros from the
 * write's first offset on. */
#ifndef WB_RAFT_SEGMENT_SCAN_H
#define WB_RAFT_SEGMENT_SCAN_H

#include "proto/base/bytes.h"

enum { LIBRAFT_DISK_FORMAT = 1, SEGMENT_SECTOR_BYTES = 512 };

/* What follows the valid batches at the beginning of a segment. */
enum segment_tail {
    SEGMENT_TAIL_CLEAN,   /* nothing, or zeros */
    SEGMENT_TAIL_TORN,    /* a bad batch, and nothing valid behind it */
    SEGMENT_TAIL_HOLE,    /* a bad batch with a sector of zeros, then a valid one: a power cut or damage */
    SEGMENT_TAIL_DAMAGED, /* a bad batch without a sector of zeros, then a valid one */
};

struct segment_scan {
    size_t valid_bytes; /* where the tail begins */
    enum segment_tail tail;
    uint64_t entries;
    uint64_t first_term, last_term, nth_term; /* 0: there is no such entry */
};

/* Scan @file. nth_term gets the term of entry number @nth, counted from 0. */
struct segment_scan segment_scan(struct bytes file, uint64_t nth);

struct segment_entry {
    uint64_t term;
    bool is_command;   /* neither a barrier nor a configuration */
    struct bytes data; /* points into the file */
};
typedef void segment_visitor(void *data, const struct segment_entry *entry);

/* Scan @file, and call @visit (may be NULL) for each entry of the valid batches. */
struct segment_scan segment_visit(struct bytes file, segment_visitor *visit, void *data);

#endif
