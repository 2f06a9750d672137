/* Opens and closes the replicas of a host, each with its folder and its raft_io. */
#include <inttypes.h>
#include <stdlib.h>

#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/cluster/mode.h"
#include "raft/libraft/background_free.h"
#include "raft/libraft/internals.h"
#include "raft/libraft/segment_fill.h"
#include "raft/raft_host_private.h"

enum {
    /* After a start, one turn applies this much log of all groups: a few milliseconds of work. */
    REPLAY_TURN_BYTES = 1024 * 1024,
    /* A step of a snapshot takes about 0.2 ms, but ten times as long if it touches many new pages. */
    SNAPSHOT_STEP_WORK = 256 * 1024,
    SNAPSHOT_TURN_MS = 2,
    /* The free space that a truncation of the log needs: two segments. One is the shortened copy of a
     * segment, the other is the next segment, which libraft prepares in advance. */
    TRUNCATE_ROOM_BYTES = 16 * 1024 * 1024,
    /* The three segments that libraft allocates for a replica, at the latest with its first entry. */
    REPLICA_ROOM_BYTES = 24 * 1024 * 1024,
};

static uint64_t host_boot_ms(void *data)
{
    return clock_boot_ms();
}

static const char *own_address(const struct raft_host *host)
{
    for (unsigned i = 0; i < host->n_peers; i++) {
        if (host->peers[i].id == host->config.node_id) {
            return host->peers[i].address;
        }
    }
    CHECK(!"our own id is in the list");
    return NULL;
}

static bool has_room_to_truncate(void *data)
{
    const struct raft_host *host = data;
    uint64_t free_bytes;
    return data_dir_free_bytes(&host->dir, &free_bytes) != STATUS_OK || free_bytes >= TRUNCATE_ROOM_BYTES;
}

/* Report it if a leader makes this node cut entries that were committed. libraft forgets its commit index at
 * a restart, so @index is compared with the mark: the commit index that we keep on disk (log_check.h). */
static void host_before_cut(void *data, uint32_t group, uint64_t index)
{
    struct raft_host *host = data;
    struct log_folder *folder = &host->groups[group].folder;
    if (index <= folder->mark_index) {
        roster_on_committed_cut(&host->roster, group, index, folder->mark_index);
        folder->mark_index = 0; /* so that the next mark is written although it is lower */
    }
}

_Noreturn void raft_host_disk_failed(const struct raft_host *host, const char *call, const char *errmsg)
{
    log_error(host->config.logger, "raft-disk-failed",
        "call=%s error=\"%s\" action=\"the node stops; repair the disk and start it again\"", call, errmsg);
    abort();
}

void raft_host_save_identity(void *data, const struct identity *identity)
{
    const struct raft_host *host = data;
    char errmsg[1024];
    if (data_dir_save(&host->dir, identity, errmsg, sizeof errmsg) != STATUS_OK) {
        raft_host_disk_failed(host, "identity", errmsg);
    }
}

/* Called at the start if a log lacks entries that this node may have acknowledged. The node then catches up
 * as after the loss of its folder. Otherwise its vote could elect a leader that lacks those entries. And a
 * leader that has the node's acknowledgements of them would fail an assertion in libraft. */
static void give_up_vote(void *data)
{
    struct raft_host *host = data;
    struct identity *identity = host->started ? &host->roster.identity : &host->dir.identity;
    identity->standing = STANDING_CATCHING_UP;
    raft_host_save_identity(host, identity);
    if (host->started) {
        raft_host_disk_failed(host, "open", "a log lacks entries that it had");
    }
}

static enum status init_io(struct host_group *g, char *errmsg, size_t len)
{
    struct raft_host *host = g->host;
    char *path = g->folder.path;
    segment_fill_link();
    if (!data_dir_group_path(&host->dir, g->group, path, sizeof g->folder.path)) {
        snprintf(errmsg, len, "the data folder's path is too long");
        return STATUS_INVALID;
    }
    g->folder.before_loss = give_up_vote;
    g->folder.data = host;
    bool votes = host->dir.identity.standing == STANDING_VOTER;
    bool by_set = host->started || !cluster_rules(&host->dir.copy.members)->each_node_holds_all;
    bool had_log = !host->started && (!by_set || identity_has_log(&host->dir.identity, g->group));
    g->folder.may_be_empty = !votes || by_set || host->dir.copy.members.version > 0;
    enum status status = by_set ? data_dir_make_group(&host->dir, g->group, errmsg, len) : STATUS_OK;
    if (status == STATUS_OK) {
        status = log_folder_recover(&g->folder, host->config.logger, errmsg, len);
    }
    if (status != STATUS_OK) {
        return status;
    }
    if (votes && had_log && g->folder.was_empty) { /* assume a lost log, not an interrupted join */
        give_up_vote(host);
    }
    const struct guarded_io_config guard = {
        .group = g->group,
        .logger = host->config.logger,
        .peers = host->peers,
        .n_peers = host->n_peers,
        .now_ms = raft_host_now_ms,
        .has_room = has_room_to_truncate,
        .room_data = host,
        .before_cut = host_before_cut,
    };
    if (group_io_init(&g->io, &guard, host->config.loop, path, host->links) != 0) {
        snprintf(errmsg, len, "group %" PRIu32 ": cannot use %s: %s", g->group, path, g->io.io.errmsg);
        return STATUS_IO;
    }
    return STATUS_OK;
}

static struct raft_host *host_of_replica(struct replica *r)
{
    return list_entry(r, struct host_group, replica)->host;
}

static void host_free_snapshot(struct replica *r, void *block, size_t len)
{
    background_free(host_of_replica(r)->config.loop, block, len);
}

enum status raft_host_init_group(struct raft_host *host, uint32_t group, char *errmsg, size_t len)
{
    struct host_group *g = &host->groups[group];
    *g = (struct host_group){.host = host, .group = group};
    if (group >= host->n_groups) {
        host->n_groups = group + 1;
    }
    enum status status = init_io(g, errmsg, len);
    if (status != STATUS_OK) {
        return status;
    }
    const struct raft_host_config *c = &host->config;
    /* In a new cluster the other nodes delay their first election, so that the group's home wins it.
     * Otherwise leader balancing would move the group seconds later, under the first clients. */
    bool defers = c->spread_stable_ms != 0 && !host->started &&
                  !cluster_rules(&host->dir.copy.members)->homes_from_set &&
                  host->peers[g->group % host->n_homes].id != c->node_id;
    unsigned seed;
    random_bytes(&seed, sizeof seed);
    const struct replica_config config = {
        .group = g->group,
        .node_id = c->node_id,
        .address = own_address(host),
        .election_timeout_ms = c->election_timeout_ms,
        .heartbeat_ms = c->heartbeat_ms,
        .snapshot_log_bytes = c->snapshot_log_bytes,
        .short_log = c->short_log,
        .snapshot_trailing = c->snapshot_trailing,
        .replay_slice_bytes = REPLAY_TURN_BYTES / c->group_count,
        .snapshot_step_work = SNAPSHOT_STEP_WORK,
        .snapshot_turn_ms = SNAPSHOT_TURN_MS,
        .first_election_delay_ms = defers ? 4 * c->election_timeout_ms : 0,
        .seed = seed,
        .start_delay_ms = c->election_timeout_ms,
        .logger = c->logger,
        .now_ms = host_boot_ms,
        .free_snapshot = host_free_snapshot,
    };
    status = replica_init(&g->replica, &config, &g->io.io, c->ops, c->group_data(c->data, g->group));
    if (status != STATUS_OK) {
        snprintf(errmsg, len, "group %" PRIu32 ": %s", g->group, replica_errmsg(&g->replica));
        raft_uv_close(&g->io.io);
        return status;
    }
    g->state = HOST_GROUP_OPEN;
    return STATUS_OK;
}

bool raft_host_awaits_room(struct raft_host *host, uint32_t group)
{
    char path[sizeof host->groups->folder.path];
    uint64_t free_bytes, needed = REPLICA_ROOM_BYTES + TRUNCATE_ROOM_BYTES;
    if (!data_dir_group_path(&host->dir, group, path, sizeof path) || log_folder_has_log(path) ||
        data_dir_free_bytes(&host->dir, &free_bytes) != STATUS_OK) {
        return false;
    }
    for (const struct host_group *g = host->groups; g < host->groups + host->n_groups; g++) {
        if (g->state == HOST_GROUP_OPEN && g->folder.was_empty &&
            libraft_stored_index(&g->replica.raft) == 0) {
            needed += REPLICA_ROOM_BYTES;
        }
    }
    if (free_bytes >= needed) {
        return false;
    }
    if (!host->replica_waits && !host->replica_waited) {
        log_error(host->config.logger, "replica-waits",
            "group=%" PRIu32 " free=%" PRIu64 " needed=%" PRIu64
            " text=\"the disk has no room for another replica\" action=\"free space, or drain this node\"",
            group, free_bytes, needed);
    }
    host->replica_waits = true;
    return true;
}

enum status raft_host_delete_leftovers(struct raft_host *host, char *errmsg, size_t len)
{
    enum status status = STATUS_OK;
    for (uint32_t g = 0; g < host->dir.copy.members.placement.n_replica_sets && status == STATUS_OK; g++) {
        if (host->groups[g].state == HOST_GROUP_ABSENT) {
            status = data_dir_delete_group(&host->dir, g, errmsg, len);
        }
    }
    return status;
}

struct replica *raft_host_open_replica(void *data, uint32_t group)
{
    struct raft_host *host = data;
    struct host_group *g = &host->groups[group];
    char errmsg[1024];
    if (g->state != HOST_GROUP_ABSENT || raft_host_awaits_room(host, group)) {
        return NULL;
    }
    if (raft_host_init_group(host, group, errmsg, sizeof errmsg) != STATUS_OK) {
        raft_host_disk_failed(host, "open", errmsg);
    }
    if (replica_start(&g->replica, NULL, 0) != STATUS_OK) {
        raft_host_disk_failed(host, "open", replica_errmsg(&g->replica));
    }
    replica_set_disk_low(&g->replica, host->roster.disk_low);
    log_info(host->config.logger, "replica-opened", "group=%" PRIu32, group);
    return &g->replica;
}

void raft_host_drop_replica(void *data, uint32_t group)
{
    ((struct raft_host *)data)->groups[group].state = HOST_GROUP_DROPPED;
}

static void host_on_replica_closed(struct replica *r)
{
    struct host_group *g = list_entry(r, struct host_group, replica);
    struct raft_host *host = g->host;
    raft_uv_close(&g->io.io);
    g->state = HOST_GROUP_ABSENT;
    if (host->closing) {
        raft_host_part_closed(host); /* the next start deletes the folder of a dropped replica */
        return;
    }
    char errmsg[1024];
    folder_watch_forget(host->watch, g->group);
    if (data_dir_delete_group(&host->dir, g->group, errmsg, sizeof errmsg) != STATUS_OK) {
        raft_host_disk_failed(host, "delete", errmsg);
    }
    log_info(host->config.logger, "replica-deleted", "group=%" PRIu32, g->group);
    if (host->config.group_dropped != NULL) {
        host->config.group_dropped(host->config.data, g->group);
    }
}

void raft_host_close_group(struct host_group *g)
{
    bool is_open = g->state == HOST_GROUP_OPEN || g->state == HOST_GROUP_DROPPED;
    if (is_open &&
        (g->host->closing || (g->state == HOST_GROUP_DROPPED && list_empty(&g->io.sender.transfers)))) {
        g->state = HOST_GROUP_CLOSING;
        replica_close(&g->replica, host_on_replica_closed);
    }
}
