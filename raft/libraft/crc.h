/* A faster implementation of the checksum in libraft's disk format. Pure.
 *
 * libraft computes its CRC byte by byte, at 0.4 GB/s. Under load that is a fifth of a follower's processor
 * time, and the CRC of a snapshot stalls the loop for tens of milliseconds. libraft's archive is linked with
 * --wrap=byteCrc32 (see tools/cmake/WbRaft.cmake), so that it calls this implementation instead. It uses the
 * processor's carry-less multiplication, or a table if the processor has none. */
#ifndef WB_RAFT_CRC_H
#define WB_RAFT_CRC_H

#include <stddef.h>

/* CRC-32 of @buf, begun with @init: polynomial 0x04c11db7, highest bit first, nothing inverted. */
unsigned crc_compute(const void *buf, size_t size, unsigned init);
/* crc_compute under the name to which the linker redirects libraft's calls. */
unsigned __wrap_byteCrc32(const void *buf, size_t size, unsigned init);
/* libraft's own function, for tests. */
unsigned __real_byteCrc32(const void *buf, size_t size, unsigned init);

#endif
