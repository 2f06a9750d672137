/* Creates, starts and closes a host, and connects its parts with each other by callbacks. The work after each
 * turn of the loop is in raft_host_poll.c, and single replicas are in raft_host_groups.c. */
#include "proto/cluster/mode.h"
#include "raft/raft_host_private.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/limits.h"
#include "raft/libraft/internals.h"

enum {
    SPREAD_COOLDOWN_TIMEOUTS = 2, /* in election timeouts: a transfer takes less than one */
};

/* ---- Messages and ticks ---- */

static void host_on_message(void *data, uint32_t group, struct raft_message *message)
{
    struct host_group *g = &((struct raft_host *)data)->groups[group];
    if (g->state == HOST_GROUP_OPEN) {
        group_io_receive(&g->io, message);
    } else {
        link_message_release(message);
    }
}

static bool host_group_installs(void *data, uint32_t group)
{
    struct raft_host *host = data;
    const struct replica *r = raft_host_replica(host, group);
    return r != NULL && (group_io_checks_snapshot(&host->groups[group].io) ||
                            libraft_installs_snapshot(&r->raft) || replica_restoring(r));
}

static raft_term host_group_term(void *data, uint32_t group)
{
    struct replica *r = raft_host_replica(data, group);
    return r != NULL ? raft_current_term(&r->raft) : 0;
}

/* A peer cannot lead a group whose snapshot it restores, and serves its other groups more slowly. Leader
 * balancing therefore gives the peer no group for a while. */
static void host_on_peer_restores(void *data, uint64_t node_id)
{
    spread_set_unstable(&((struct raft_host *)data)->spread, node_id);
}

static void host_be_patient(void *data)
{
    ((struct raft_host *)data)->patient_until_ms = clock_boot_ms() + REPLICA_PATIENCE_MS;
}

void raft_host_announce_work(struct raft_host *host)
{
    enum { REPEAT_MS = 100 };
    uint64_t now_ms = clock_boot_ms();
    if (host->started && !host->closing && now_ms >= host->announced_ms + REPEAT_MS) {
        host->announced_ms = now_ms;
        host_be_patient(host);
        links_tell_busy(host->links);
    }
}

/* Does @replica lead, or have a link to its leader? A closed link shows that the leader is gone, not busy. */
static bool leader_may_be_busy(struct raft_host *host, struct replica *replica)
{
    struct replica_info info;
    replica_info(replica, &info);
    return info.leader || links_peer_process(host->links, info.leader_id) != 0;
}

static void host_on_greeting(void *data, uint64_t node_id)
{
    links_on_greeting(((struct raft_host *)data)->links, node_id);
}

static void host_on_accepted(void *data, const struct handshake_hello *hello, struct peer_socket *socket)
{
    links_on_accepted(((struct raft_host *)data)->links, hello, socket);
}

static void host_on_flushed(void *data)
{
    struct raft_host *host = data;
    for (uint32_t g = 0; g < host->n_groups; g++) {
        group_io_write(&host->groups[g].io);
    }
}

static void host_on_link(void *data, uint64_t node_id)
{
    relays_on_link(((struct raft_host *)data)->relays, node_id);
}

static void host_tick_cb(uv_timer_t *timer)
{
    struct raft_host *host = timer->data;
    host->ticked = true;
    links_tick(host->links, host->config.heartbeat_ms);
    bool patient = clock_boot_ms() < host->patient_until_ms;
    relays_tick(host->relays, host->config.heartbeat_ms, patient ? REPLICA_PATIENCE_MS : 0);
    for (uint32_t g = 0; g < host->n_groups; g++) {
        if (host->groups[g].state == HOST_GROUP_OPEN) {
            replica_set_patient(
                &host->groups[g].replica, patient && leader_may_be_busy(host, &host->groups[g].replica));
            host->groups[g].io.tick(&host->groups[g].io.io);
        } else if (host->groups[g].state == HOST_GROUP_DROPPED) {
            raft_host_close_group(&host->groups[g]);
        }
    }
}

/* ---- The nodes of the cluster ---- */

static void host_add_node(struct raft_host *host, uint64_t id, const char *address)
{
    unsigned i = host->n_peers++;
    snprintf(host->addresses[i], sizeof host->addresses[i], "%s", address);
    host->peers[i] = (struct replica_peer){.id = id, .address = host->addresses[i]};
}

/* Can @node be the home of groups (spread.h)? A voter can, and so can a joining node while there are fewer
 * than three voters. Otherwise, during the replacement of a voter, groups would move to the two other nodes,
 * and back again a moment later. */
static bool is_home(const struct cluster_node *node, unsigned n_voters)
{
    return node->voter || (n_voters < CONFIG_VOTERS_MIN && node->state == NODE_JOINING) || n_voters == 0;
}

/* Replace host->peers by the nodes of @list, with the homes first. */
static void host_take_nodes(struct raft_host *host, const struct cluster_nodes *list)
{
    uint64_t voters[LIMIT_NODES];
    unsigned n_voters = cluster_nodes_target_voters(list, voters);
    host->n_peers = 0;
    for (unsigned i = 0; i < list->n_nodes; i++) {
        if (is_home(&list->nodes[i], n_voters)) {
            host_add_node(host, list->nodes[i].id, list->nodes[i].peer);
        }
    }
    host->n_homes = host->n_peers;
    for (unsigned i = 0; i < list->n_nodes; i++) {
        if (!is_home(&list->nodes[i], n_voters)) {
            host_add_node(host, list->nodes[i].id, list->nodes[i].peer);
        }
    }
}

unsigned raft_host_node_order(const struct raft_host *host, uint64_t ids[LIMIT_NODES])
{
    for (unsigned i = 0; i < host->n_peers; i++) {
        ids[i] = host->peers[i].id;
    }
    return host->n_homes;
}

/* Tell all parts of the host @data which nodes the roster has now. */
static void host_follow_roster(void *data)
{
    struct raft_host *host = data;
    if (host->roster.copy.members.version > 0) {
        host_take_nodes(host, &host->roster.copy.members);
    }
    uint64_t ids[LIMIT_NODES];
    raft_host_node_order(host, ids);
    spread_set_nodes(&host->spread, ids, host->n_peers, host->n_homes);
    peer_port_set_peers(host->port, host->peers, host->n_peers);
    links_follow_roster(host->links);
    relays_follow_roster(host->relays);
    for (uint32_t g = 0; g < host->n_groups; g++) {
        if (host->groups[g].state == HOST_GROUP_OPEN) {
            guarded_io_set_peers(&host->groups[g].io.guard, host->peers, host->n_peers);
        }
    }
}

/* ---- Create and start ---- */

static enum status invalid(char *errmsg, size_t len, const char *text)
{
    snprintf(errmsg, len, "%s", text);
    return STATUS_INVALID;
}

static enum status check_config(const struct raft_host_config *c, char *errmsg, size_t len)
{
    if (c->n_peers < 2 || c->n_peers > LIMIT_NODES) {
        return invalid(errmsg, len, "a cluster has 2 to 128 nodes, and needs 3 to survive the loss of one");
    }
    if (c->group_count < 1 || c->group_count > LIMIT_GROUPS) {
        return invalid(errmsg, len, "a cluster has 1 to 256 groups");
    }
    if (c->heartbeat_ms == 0 || c->election_timeout_ms < 3 * c->heartbeat_ms) {
        return invalid(errmsg, len, "the election timeout must be at least three heartbeats");
    }
    bool self_found = false;
    for (unsigned i = 0; i < c->n_peers; i++) {
        size_t address_len = strlen(c->peers[i].address);
        if (c->peers[i].id == 0 || address_len == 0 || address_len > LIMIT_ADDRESS_BYTES) {
            return invalid(errmsg, len, "each node needs an id above 0 and a host of at most 255 bytes");
        }
        for (unsigned j = 0; j < i; j++) {
            if (c->peers[j].id == c->peers[i].id || strcmp(c->peers[j].address, c->peers[i].address) == 0) {
                return invalid(errmsg, len, "two nodes have the same id or the same peer address");
            }
        }
        if (c->peers[i].id == c->node_id) {
            self_found = true;
        }
    }
    if (!self_found) {
        return invalid(errmsg, len, "this node's id is not in the list of nodes");
    }
    return STATUS_OK;
}

static void host_save_nodes(void *data, const struct stored_nodes *copy)
{
    const struct raft_host *host = data;
    char errmsg[1024];
    if (data_dir_save_nodes(&host->dir, copy, errmsg, sizeof errmsg) != STATUS_OK) {
        raft_host_disk_failed(host, "members", errmsg);
    }
}

static void host_save_history(void *data, const struct folder_history *history)
{
    const struct raft_host *host = data;
    char errmsg[1024];
    if (data_dir_save_history(&host->dir, history, errmsg, sizeof errmsg) != STATUS_OK) {
        raft_host_disk_failed(host, "starts", errmsg);
    }
}

static void host_save_sightings(void *data, const struct folder_sighting *sightings)
{
    data_dir_save_sightings(&((const struct raft_host *)data)->dir, sightings);
}

static void init_spread(struct raft_host *host)
{
    const struct raft_host_config *c = &host->config;
    uint64_t ids[LIMIT_NODES];
    for (unsigned i = 0; i < c->n_peers; i++) {
        ids[i] = c->peers[i].id;
    }
    spread_init(&host->spread,
        &(struct spread_config){
            .self_id = c->node_id,
            .group_count = c->group_count,
            .stable_ms = c->spread_stable_ms,
            .break_ms = c->election_timeout_ms,
            .cooldown_ms = (uint64_t)c->election_timeout_ms * SPREAD_COOLDOWN_TIMEOUTS,
        },
        ids, c->n_peers);
}

static uint64_t host_wall_ms(void *data)
{
    return clock_wall_ms();
}

static void host_greet(void *data, uint64_t node_id)
{
    peer_port_greet(((struct raft_host *)data)->port, node_id);
}

static void host_send_report(void *data, uint64_t node_id, struct bytes report)
{
    links_send_report(((struct raft_host *)data)->links, node_id, report);
}

static void host_refused(void *data, const char *why)
{
    const struct raft_host *host = data;
    host->config.refused(host->config.data, why);
}

static void host_removed(void *data, const char *why)
{
    const struct raft_host *host = data;
    host->config.removed(host->config.data, why);
}

static void init_roster(struct raft_host *host)
{
    static const struct roster_ops ops = {
        .save = raft_host_save_identity,
        .greet = host_greet,
        .wall_ms = host_wall_ms,
        .refused = host_refused,
        .save_nodes = host_save_nodes,
        .save_history = host_save_history,
        .save_sightings = host_save_sightings,
        .nodes_changed = host_follow_roster,
        .removed = host_removed,
        .open_replica = raft_host_open_replica,
        .drop_replica = raft_host_drop_replica,
        .send_report = host_send_report,
    };
    const struct raft_host_config *c = &host->config;
    struct roster_config config = {
        .node_id = c->node_id,
        .nodes = host->peers,
        .n_nodes = host->n_peers,
        .copy = &host->dir.copy,
        .group_count = c->group_count,
        .level_max = c->level_max,
        .election_timeout_ms = c->election_timeout_ms,
        .accept_loss = c->accept_loss,
        .logger = c->logger,
        .ops = &ops,
        .data = host,
    };
    for (uint32_t g = 0; g < host->n_groups; g++) {
        config.replicas[g] = raft_host_replica(host, g);
    }
    random_bytes(&config.process_id, sizeof config.process_id);
    roster_init(&host->roster, &config, &host->dir.identity, clock_boot_ms());
}

/* Open the data folder, and decide which list of members is in force: the newer of the folder's and the
 * caller's. */
static enum status host_open_folder(struct raft_host *host, char *errmsg, size_t len)
{
    const struct raft_host_config *c = &host->config;
    struct data_dir_owner owner = {
        .cluster = c->cluster, .node_id = c->node_id, .group_count = c->group_count};
    for (unsigned i = 0; i < c->n_peers; i++) {
        owner.node_ids[i] = c->peers[i].id;
    }
    enum status status = data_dir_open(&host->dir, c->data_dir, &owner, errmsg, len);
    if (status != STATUS_OK) {
        return status;
    }
    host->dir_ready = true;
    host->watch = folder_watch_create(c->loop, &host->dir, c->folder_lost, c->data);
    struct stored_nodes *copy = &host->dir.copy;
    if (c->copy != NULL && !copy->removed &&
        (c->copy->removed || c->copy->members.version > copy->members.version)) {
        if (!cluster_rules(&c->copy->members)->each_node_holds_all &&
            cluster_rules(&copy->members)->each_node_holds_all &&
            host->dir.identity.standing == STANDING_VOTER) {
            for (uint32_t g = 0; g < c->group_count; g++) {
                identity_set_log(&host->dir.identity, g, true); /* as roster_set_nodes would have */
            }
            raft_host_save_identity(host, &host->dir.identity);
        }
        *copy = *c->copy;
        status = data_dir_save_nodes(&host->dir, copy, errmsg, len);
    }
    if (copy->removed) {
        host_removed(host, roster_removed_text);
        return invalid(errmsg, len, roster_removed_text);
    }
    if (copy->members.version > 0) {
        host_take_nodes(host, &copy->members);
    }
    return status;
}

static enum status host_open(struct raft_host *host, char *errmsg, size_t len)
{
    const struct raft_host_config *c = &host->config;
    enum status status = host_open_folder(host, errmsg, len);
    if (status != STATUS_OK) {
        return status;
    }
    const struct peer_port_config port = {
        .loop = c->loop,
        .node_id = c->node_id,
        .cluster = c->cluster,
        .peers = host->peers,
        .n_peers = host->n_peers,
        .group_count = c->group_count,
        .election_timeout_ms = c->election_timeout_ms,
        .listen_address = c->listen_address,
        .trust = c->trust,
        .roster = &host->roster,
        .logger = c->logger,
    };
    status = peer_port_open(&port, &host->port, errmsg, len);
    if (status != STATUS_OK) {
        return status;
    }
    host->links = links_create(&(struct links_config){
        .loop = c->loop,
        .node_id = c->node_id,
        .election_timeout_ms = c->election_timeout_ms,
        .port = host->port,
        .roster = &host->roster,
        .logger = c->logger,
        .receive = host_on_message,
        .installing = host_group_installs,
        .term = host_group_term,
        .peer_restores = host_on_peer_restores,
        .peer_is_busy = host_be_patient,
        .connected = host_on_link,
        .flushed = host_on_flushed,
        .data = host,
    });
    host->relays = relays_create(&(struct relays_config){
        .loop = c->loop,
        .election_timeout_ms = c->election_timeout_ms,
        .port = host->port,
        .links = host->links,
        .roster = &host->roster,
        .logger = c->logger,
    });
    const struct cluster_nodes *list = &host->dir.copy.members;
    for (uint32_t g = 0; g < LIMIT_GROUPS && status == STATUS_OK; g++) {
        if (!roster_starts_with(list, &host->dir.identity, c->node_id, c->group_count, g)) {
            continue;
        }
        bool is_new = !cluster_rules(list)->each_node_holds_all && !identity_has_log(&host->dir.identity, g);
        if (!is_new || !raft_host_awaits_room(host, g)) {
            status = raft_host_init_group(host, g, errmsg, len);
        }
    }
    return status == STATUS_OK ? raft_host_delete_leftovers(host, errmsg, len) : status;
}

enum status raft_host_create(
    const struct raft_host_config *config, struct raft_host **out, char *errmsg, size_t len)
{
    enum status status = check_config(config, errmsg, len);
    if (status != STATUS_OK) {
        return status;
    }
    struct raft_host *host = xcalloc(1, sizeof *host);
    host->config = *config;
    for (unsigned i = 0; i < config->n_peers; i++) {
        host_add_node(host, config->peers[i].id, config->peers[i].address);
    }
    host->n_homes = host->n_peers;
    host->groups = xcalloc(LIMIT_GROUPS, sizeof *host->groups);
    host->views = xcalloc(LIMIT_GROUPS, sizeof *host->views);
    CHECK(uv_timer_init(config->loop, &host->hand_over_timer) == 0);
    host->hand_over_timer.data = host;
    CHECK(uv_timer_init(config->loop, &host->tick_timer) == 0);
    host->tick_timer.data = host;
    init_spread(host);
    status = host_open(host, errmsg, len);
    host->config.data_dir = NULL; /* these five pointers were borrowed for this call only */
    host->config.cluster = NULL;
    host->config.trust = NULL;
    host->config.peers = NULL;
    host->config.copy = NULL;
    if (status != STATUS_OK) {
        raft_host_close(host, NULL, NULL);
        return status;
    }
    *out = host;
    return STATUS_OK;
}

enum status raft_host_start(struct raft_host *host, char *errmsg, size_t len)
{
    init_roster(host);
    host_follow_roster(host);
    if (!roster_reach_level(&host->roster, host->roster.identity.level)) {
        return invalid(errmsg, len, "this release cannot run the feature level of its data folder");
    }
    for (uint32_t g = 0; g < host->n_groups; g++) {
        struct replica *r = raft_host_replica(host, g);
        enum status status = r != NULL ? replica_start(r, NULL, 0) : STATUS_OK;
        if (status != STATUS_OK) {
            snprintf(errmsg, len, "%s", replica_errmsg(r));
            return status;
        }
    }
    roster_start(&host->roster, &host->dir.history, host->dir.sightings);
    static const struct peer_port_ops port_ops = {.greeted = host_on_greeting, .accepted = host_on_accepted};
    peer_port_serve(host->port, &port_ops, host);
    CHECK(uv_timer_start(&host->tick_timer, host_tick_cb, 0, host->config.heartbeat_ms) == 0);
    host->started = true;
    return STATUS_OK;
}

void raft_host_set_trust(struct raft_host *host, const struct peer_trust *trust)
{
    if (!host->closing && peer_port_set_trust(host->port, trust)) {
        links_renew(host->links);
        relays_renew(host->relays);
    }
}

struct replica *raft_host_replica(struct raft_host *host, uint32_t group)
{
    CHECK(group < LIMIT_GROUPS);
    return host->groups[group].state != HOST_GROUP_ABSENT ? &host->groups[group].replica : NULL;
}

void raft_host_set_log_bytes(struct raft_host *host, uint64_t snapshot_log_bytes)
{
    host->config.snapshot_log_bytes = snapshot_log_bytes;
    for (uint32_t g = 0; g < host->n_groups; g++) {
        host->groups[g].replica.config.snapshot_log_bytes = snapshot_log_bytes;
    }
}

int raft_host_listener(const struct raft_host *host)
{
    return peer_port_listener(host->port);
}

struct links *raft_host_links(struct raft_host *host)
{
    return host->links;
}

struct relays *raft_host_relays(struct raft_host *host)
{
    return host->relays;
}

struct roster *raft_host_roster(struct raft_host *host)
{
    return &host->roster;
}

/* ---- Close: the replicas, then the port, then the rest ---- */

static void host_timer_closed_cb(uv_handle_t *handle)
{
    struct raft_host *host = handle->data;
    if (--host->open > 0) {
        return;
    }
    if (host->dir_ready) {
        data_dir_close(&host->dir);
    }
    relays_destroy(host->relays);
    roster_deinit(&host->roster);
    free(host->groups);
    free(host->views);
    void (*cb)(void *) = host->close_cb;
    void *data = host->close_data;
    free(host);
    if (cb != NULL) {
        cb(data);
    }
}

static void port_closed(void *data)
{
    struct raft_host *host = data;
    host->open = 2;
    uv_close((uv_handle_t *)&host->tick_timer, host_timer_closed_cb);
    uv_close((uv_handle_t *)&host->hand_over_timer, host_timer_closed_cb);
}

void raft_host_part_closed(struct raft_host *host)
{
    if (--host->open > 0) {
        return;
    }
    if (host->port != NULL) {
        peer_port_close(host->port, port_closed, host);
    } else {
        port_closed(host);
    }
}

void raft_host_close(struct raft_host *host, void (*cb)(void *data), void *data)
{
    CHECK(!host->closing);
    host->closing = true;
    host->close_cb = cb;
    host->close_data = data;
    raft_host_end_hand_over(host);
    if (host->port != NULL) {
        peer_port_detach_roster(host->port);
        relays_close(host->relays);
        links_close(host->links);
    }
    uv_timer_stop(&host->tick_timer);
    folder_watch_destroy(host->watch);
    host->open = 1; /* keeps the count above 0 until every replica has been told to close */
    for (uint32_t g = 0; g < host->n_groups; g++) {
        if (host->groups[g].state != HOST_GROUP_ABSENT) {
            host->open++;
            raft_host_close_group(&host->groups[g]);
        }
    }
    raft_host_part_closed(host);
}
