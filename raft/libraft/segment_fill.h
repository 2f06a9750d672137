/* Fills the segments of the log with zeros before libraft uses them.
 *
 * libraft prepares each segment in advance, in a thread of the pool, with posix_fallocate(). The file system
 * marks such blocks as unwritten. Each write to the log then changes the file system's metadata too, and
 * O_DSYNC waits for the journal. That takes twice as long as a write to blocks that were written before.
 *
 * libraft has no setting for this. So segment_fill.c defines posix_fallocate() itself, and the linker prefers
 * that definition to the C library's. It allocates the blocks as usual, and then writes zeros. Two kinds of
 * file get no zeros:
 * - Files without a name: libraft's snapshots while they are written, and its probes of the disk. They are
 *   written only once, from beginning to end.
 * - Files on btrfs, ZFS and bcachefs. These put a second write into new blocks, so the zeros would only use
 *   up the space that was reserved for the log.
 *
 * Threading: any thread. */
#ifndef WB_RAFT_SEGMENT_FILL_H
#define WB_RAFT_SEGMENT_FILL_H

/* Does nothing. Call this so that the linker includes our posix_fallocate(). */
void segment_fill_link(void);

#endif
