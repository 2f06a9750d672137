/* A raft_io for the real libraft, with a virtual disk and a virtual network on the virtual clock.
 *
 * It follows libraft 0.22's uv backend. Appends, truncations and installed snapshots reach the disk in the
 * order of the calls. A snapshot that was taken (trailing > 0) comes after those before it, but delays
 * none behind it. Term and vote are durable when the call returns. Arguments stay the caller's until the
 * callback; results belong to libraft. No callback runs inside the call that caused it, except that of
 * send when the io is closing, refuses the message, or has copied its entries.
 *
 * A crash is sim_io_crash, then raft_close: unfinished writes are lost, but for a random prefix, and
 * nothing that happens between the two reaches disk or network. To restart, make a new sim_io on the same
 * disk. */
#ifndef WB_SIM_IO_H
#define WB_SIM_IO_H

#include <raft.h>

#include "cluster-tests/sim/sim_disk.h"
#include "cluster-tests/sim/sim_net.h"

enum { SIM_DISK_MIN_US = 100, SIM_DISK_MAX_US = 3000 };

struct sim_io {
    struct raft_io io; /* give this to libraft */
    struct sim_clock *clock;
    struct sim_net *net;
    struct sim_disk *disk;
    struct sim_process *process;
    unsigned group, node;              /* place in the network; the server's id is node + 1 */
    uint64_t time_offset_ms;           /* how far this machine's boot clock is ahead */
    uint64_t disk_min_us, disk_max_us; /* the duration of one operation; at first up to SIM_DISK_MAX_US */
    uint64_t heard_us;                 /* when the last message or disk result arrived; 0: never */
    uint64_t stored_us;                /* likewise, the last disk result */
    bool loses_all;                    /* a crash loses all unfinished writes */
    /* private */
    bool dead, closing;
    unsigned tick_ms;
    raft_io_tick_cb tick_cb;
    raft_io_recv_cb recv_cb;
    raft_io_close_cb close_cb;
    struct sim_event tick, close;
    uint64_t next_index;          /* of the next append */
    uint64_t last_done_us;        /* when the newest ordered operation is on the disk */
    uint64_t got_index, got_term; /* of the snapshot that libraft read last */
    struct list operations, gets, sends;
};

void sim_io_init(struct sim_io *s, struct sim_clock *clock, struct sim_net *net, struct sim_disk *disk,
    struct sim_process *process, unsigned group, unsigned node);
/* Call it after libraft's close callback, or if libraft never got this io. */
void sim_io_deinit(struct sim_io *s);
/* Crash the server. Close its raft after that. */
void sim_io_crash(struct sim_io *s);

/* For the network: can @s, which may be NULL, receive messages? Then deliver one, whose payload is taken
 * over. */
bool sim_io_listens(const struct sim_io *s);
void sim_io_receive(struct sim_io *s, struct raft_message *message);

/* The server's name in configurations. Static memory. */
const char *sim_io_address(unsigned node);

#endif
