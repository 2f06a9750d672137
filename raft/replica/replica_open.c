/* Initialises, starts and closes a replica: libraft's settings, the first configuration, and the loading of
 * the log. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "raft/replica/replica_private.h"

enum {
    /* If a snapshot is lost on its way and the leader has taken a newer one since, libraft notices the loss
     * only by this timeout. The timeout does not cancel a slow transfer, because libraft sends again only to
     * a follower that answers. */
    INSTALL_SNAPSHOT_MS = 3000,
};

enum status replica_init(struct replica *r, const struct replica_config *config, struct raft_io *io,
    const struct replica_ops *ops, void *data)
{
    CHECK(config->heartbeat_ms > 0 && config->heartbeat_ms < config->election_timeout_ms);
    memset(r, 0, sizeof *r);
    r->config = *config;
    r->config.address = NULL; /* borrowed for this call only; libraft makes its own copy */
    r->ops = ops;
    r->data = data;
    replica_fsm_init(r, &r->fsm);
    int rv = raft_init(&r->raft, io, &r->fsm, config->node_id, config->address);
    if (rv != 0) {
        return rv == RAFT_NOMEM ? STATUS_NOMEM : STATUS_IO;
    }
    r->p = xcalloc(1, sizeof *r->p);
    list_init(&r->p->inflight);
    buf_init(&r->p->replay.queue);
    r->p->seen_state = -1;
    libraft_attach(&r->raft, r, replica_step_cb);
    raft_seed(&r->raft, config->seed);
    /* Set the election timeout before the heartbeat. In the other order, libraft would triple both if they
     * were 150 ms and 15 ms. */
    raft_set_election_timeout(&r->raft, config->election_timeout_ms);
    raft_set_heartbeat_timeout(&r->raft, config->heartbeat_ms);
    raft_set_pre_vote(&r->raft, true);
    /* Switch off libraft's check of the disks' capacity: an entry that it refuses can look acknowledged. */
    raft_set_capacity_threshold(&r->raft, 0);
    raft_set_snapshot_threshold(&r->raft, REPLICA_SNAPSHOT_NEVER);
    raft_set_snapshot_trailing(&r->raft, config->snapshot_trailing > 0 ? config->snapshot_trailing : 1);
    raft_set_install_snapshot_timeout(&r->raft, INSTALL_SNAPSHOT_MS);
    /* Let libraft give up a promotion to voter after one election timeout; it is then planned again. A
     * pending promotion blocks all other changes, and the reasons for it may become outdated. */
    raft_set_max_catch_up_rounds(&r->raft, 1);
    raft_set_max_catch_up_round_duration(&r->raft, config->election_timeout_ms);
    if (config->max_inflight != 0) {
        raft_set_max_inflight_entries(&r->raft, config->max_inflight);
    }
    lease_init(&r->lease, config->election_timeout_ms, UINT64_MAX);
    return STATUS_OK;
}

static enum status status_of(int rv)
{
    switch (rv) {
    case 0:
        return STATUS_OK;
    case RAFT_NOMEM:
        return STATUS_NOMEM;
    case RAFT_CORRUPT:
    case RAFT_MALFORMED:
        return STATUS_CORRUPT;
    default:
        return STATUS_IO;
    }
}

static enum status start_failed(struct replica *r, const char *what, int rv)
{
    struct replica_private *p = r->p;
    const char *detail = p->restore_errmsg[0] != '\0' ? p->restore_errmsg : raft_errmsg(&r->raft);
    enum status status = status_of(rv);
    if (status == STATUS_CORRUPT) {
        snprintf(p->errmsg, sizeof p->errmsg,
            "group %" PRIu32
            ": the log on disk is corrupt (%s): move this node's data folder aside and start it again. "
            "The other nodes then bring it up to date; see docs/operate/recovery.md",
            r->config.group, detail);
    } else {
        snprintf(p->errmsg, sizeof p->errmsg, "group %" PRIu32 ": %s failed: %s (%s)", r->config.group, what,
            raft_strerror(rv), detail);
    }
    return status;
}

/* Build a configuration in which all @peers are voters. Close @out also after a failure. */
static int first_configuration(
    const struct replica_peer *peers, unsigned n_peers, struct raft_configuration *out)
{
    raft_configuration_init(out);
    int rv = 0;
    for (unsigned i = 0; i < n_peers && rv == 0; i++) {
        rv = raft_configuration_add(out, peers[i].id, peers[i].address, RAFT_VOTER);
    }
    return rv;
}

void replica_found(struct replica *r, const struct replica_peer *peers, unsigned n_peers)
{
    CHECK(r->p->started && n_peers >= 2);
    if (raft_last_index(&r->raft) != 0 || raft_current_term(&r->raft) > 1) {
        return;
    }
    struct raft_configuration configuration;
    CHECK(first_configuration(peers, n_peers, &configuration) == 0);
    replica_store_first_configuration(r, &configuration);
    raft_configuration_close(&configuration);
}

/* Write the first configuration before the start. Does nothing if the log has content. */
static int bootstrap(struct replica *r, const struct replica_peer *peers, unsigned n_peers)
{
    struct raft_configuration configuration;
    int rv = first_configuration(peers, n_peers, &configuration);
    if (rv == 0) {
        rv = raft_bootstrap(&r->raft, &configuration);
    }
    raft_configuration_close(&configuration);
    return rv == RAFT_CANTBOOTSTRAP ? 0 : rv;
}

enum status replica_start(struct replica *r, const struct replica_peer *peers, unsigned n_peers)
{
    struct replica_private *p = r->p;
    if (n_peers == 1) {
        snprintf(p->errmsg, sizeof p->errmsg,
            "a cluster needs at least two nodes, and three to survive the loss of one");
        return STATUS_INVALID;
    }
    if (n_peers > 0) {
        int rv = bootstrap(r, peers, n_peers);
        if (rv != 0) {
            return start_failed(r, "writing the first configuration", rv);
        }
    }
    libraft_clear_errmsg(&r->raft);
    replica_intercept_io(r);
    replica_fsm_start(r);
    r->p->start_ms = libraft_now_ms(&r->raft);
    lease_init(&r->lease, r->config.election_timeout_ms, replica_now_ms(r) + r->config.start_delay_ms);
    int rv = raft_start(&r->raft);
    if (rv != 0) {
        return start_failed(r, "loading the log", rv);
    }
    /* Lower the heartbeat timeout to 1 ms, so that a write after an idle time is sent at once and not at the
     * next tick. The ticks keep their interval, heartbeat_ms, which libraft has read in raft_start. */
    raft_set_heartbeat_timeout(&r->raft, 1);
    p->replay.last_index = r->config.replay_slice_bytes != 0 ? raft_last_index(&r->raft) : 0;
    p->started = true;
    return STATUS_OK;
}

static void closed_cb(struct raft *raft)
{
    struct replica *r = libraft_user_data(raft);
    void (*cb)(struct replica *) = r->p->close_cb;
    replica_end_leadership(r);
    buf_deinit(&r->p->replay.queue);
    free(r->p);
    r->p = NULL;
    if (cb != NULL) {
        cb(r);
    }
}

void replica_close(struct replica *r, void (*cb)(struct replica *r))
{
    CHECK(!r->p->closing);
    r->p->closing = true;
    r->p->close_cb = cb;
    raft_close(&r->raft, closed_cb);
    replica_fsm_close(r);
}
