/* The network between simulated servers: latency, loss, and links that are cut in one direction or both.
 * Messages between two servers arrive in order, as over TCP; a lost message stays lost, as with a broken
 * connection. */
#ifndef WB_SIM_NET_H
#define WB_SIM_NET_H

#include <raft.h>

#include "cluster-tests/sim/sim_clock.h"
#include "raft/peer/link_codec.h"

enum { SIM_NODES_MAX = 16, SIM_GROUPS_MAX = 12 };

struct sim_io;

struct sim_net {
    struct sim_clock *clock;
    uint64_t latency_min_us, latency_max_us;
    unsigned loss_permille;
    bool cut[SIM_NODES_MAX][SIM_NODES_MAX];             /* [from][to] */
    uint64_t detour_us[SIM_NODES_MAX][SIM_NODES_MAX];   /* [from][to]: additional latency */
    struct sim_io *ends[SIM_GROUPS_MAX][SIM_NODES_MAX]; /* NULL: that server is down */
    /* by group; the last is for reports */
    uint64_t last_arrival_us[SIM_GROUPS_MAX + 1][SIM_NODES_MAX][SIM_NODES_MAX];
    struct list flying; /* messages on their way */
    uint64_t sent, lost;
    /* Does @node send Raft messages to @peer, or take them from it? NULL: always. */
    bool (*has_link)(void *data, unsigned node, unsigned peer, bool receives);
    void *data;
};

void sim_net_init(struct sim_net *net, struct sim_clock *clock);
/* Frees the messages on their way. */
void sim_net_deinit(struct sim_net *net);
void sim_net_cut(struct sim_net *net, unsigned from, unsigned to, bool cut);
void sim_net_heal(struct sim_net *net);
/* Draw the delay of a message sent now on a connection of its own. False: it is lost. */
bool sim_net_delay(struct sim_net *net, unsigned from, unsigned to, uint64_t *delay_us);
/* The same for a message that arrives after all earlier ones of its group and link. */
bool sim_net_arrival(struct sim_net *net, unsigned group, unsigned from, unsigned to, uint64_t *delay_us);

/* Send a copy of @message, or lose it. */
void sim_net_send(
    struct sim_net *net, unsigned group, unsigned from, unsigned to, const struct raft_message *message);

#endif
