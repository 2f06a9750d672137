/* Starts the Redis port, and reports to it what clients can ask about this node and the cluster. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

#include "node/process/node_internal.h"
#include "node/redis_port/commands/local/cluster_view.h"
#include "proto/address.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/cluster/mode.h"
#include "raft/peer/links.h"

/* The process's memory is read from the kernel at most this often, not for each command. */
enum { RESIDENT_MS = 100 };

/* ---- What the Redis port can ask ---- */

static uint64_t node_redis_term(void *data, uint32_t group)
{
    return roster_group_term(raft_host_roster(((struct node *)data)->raft), group);
}

/* Return the index of the node with this id, or n_nodes. */
static unsigned redis_node_index(const struct node *n, uint64_t id)
{
    unsigned i = 0;
    while (i < n->redis.n_nodes && n->redis.ids[i] != id) {
        i++;
    }
    return i;
}

static int node_redis_leader(void *data, uint32_t group)
{
    const struct node *n = data;
    unsigned leader = redis_node_index(n, raft_host_leader(n->raft, group));
    return leader < n->redis.n_nodes ? (int)leader : -1;
}

/* Return the row of @group; for a group that the list has not counted yet, that of its nearest ancestor. */
static const struct replica_set *redis_replica_set_of(const struct node *n, uint32_t group)
{
    const struct placement *p = &n->members.placement;
    while (group >= p->n_replica_sets) {
        group = slot_origin(p->born, group);
    }
    return &p->replica_sets[group];
}

/* Enter @group in `holds` of its voters, and choose the node that is shown until its leader is known: clients
 * expect every slot to have a node. */
static void describe_group(struct node *n, uint32_t group)
{
    struct node_redis *r = &n->redis;
    if (!cluster_rules(&n->members)->homes_from_set) {
        r->leader[group] = group % r->n_homes;
        return;
    }
    const struct replica_set *set = redis_replica_set_of(n, group);
    r->leader[group] = r->self;
    for (unsigned i = set->n_voters; i-- > 0;) {
        unsigned node = redis_node_index(n, set->nodes[i]);
        if (node < r->n_nodes) {
            group_set_add(&r->nodes[node].holds, group);
            r->leader[group] = node;
        }
    }
}

static void follow_splits(struct node *n)
{
    struct node_redis *r = &n->redis;
    for (; r->n_groups < n->slot_map.groups; r->n_groups++) {
        describe_group(n, r->n_groups);
        r->leader[r->n_groups] = r->leader[slot_origin(n->slot_map.born, r->n_groups)];
    }
    n->slow_log.map = n->slot_map;
    redis_port_set_size(r->port, r->n_groups, r->n_nodes);
}

void node_redis_note_leaders(struct node *n, uint64_t now_ms)
{
    follow_splits(n);
    if (cluster_rules(&n->members)->homes_from_set) {
        return;
    }
    for (unsigned i = 0; i < n->redis.n_nodes && i < n->slot_map.groups; i++) {
        if (i != n->redis.self && node_redis_leader(n, i) == (int)i) {
            uint64_t age_ms = replica_contact_age_ms(node_group_replica(&n->groups[i]));
            n->redis.led_ms[i] = age_ms < now_ms ? now_ms - age_ms : 0;
        }
    }
}

/* Has @node just come up, so that leader balancing will soon give it a group? A stopping node also answers
 * and leads nothing, but only a restarted node has sent a greeting since it last led. For RECONNECT_MS after
 * its greeting the node need not answer yet, because the leaders reach it a little later. */
static bool node_is_returning(const struct node *n, unsigned node)
{
    enum { RECONNECT_MS = 1000 };
    if (n->config->raft.spread_stable_ms == 0 || node >= n->redis.n_homes) {
        return false;
    }
    const struct roster *roster = raft_host_roster(n->raft);
    if (node == n->redis.self) {
        return !n->stopping && !roster->disk_low && roster->database.lost_ms == 0;
    }
    const struct roster_peer *peer = roster_find_peer(roster, n->redis.ids[node]);
    return peer != NULL && !peer->disk_low && !peer->database_lost &&
           peer->heard_ms > n->redis.led_ms[node] &&
           (raft_host_peer_answers(n->raft, peer->node_id) ||
               clock_boot_ms() < peer->heard_ms + RECONNECT_MS);
}

static void note_reporting_nodes(struct node *n)
{
    struct node_redis *r = &n->redis;
    uint64_t now_ms = clock_boot_ms();
    for (unsigned i = 0; i < r->n_nodes; i++) {
        const struct roster_peer *peer = roster_find_peer(raft_host_roster(n->raft), r->ids[i]);
        r->nodes[i].heard = i == r->self || (peer != NULL && roster_peer_reports(peer, now_ms));
    }
}

/* Update each group's last known leader, and which nodes are reachable. Without a placement, a node that
 * leads no group hears only from its leaders, so it judges the other nodes by their links. Returns the sum of
 * the groups' terms. */
static uint64_t update_known_leaders(struct node *n)
{
    struct node_redis *r = &n->redis;
    const struct config *config = n->config;
    uint64_t terms = 0;
    bool leads = false, heard[LIMIT_NODES] = {false};
    for (uint32_t i = 0; i < r->n_groups; i++) {
        struct replica *replica = node_group_replica(&n->groups[i]);
        struct replica_info info = {0};
        if (replica != NULL) {
            replica_info(replica, &info);
        }
        unsigned leader = redis_node_index(n, raft_host_leader(n->raft, i));
        r->leader_known[i] = leader < n->redis.n_nodes;
        if (r->leader_known[i]) {
            r->leader[i] = leader;
            bool heard_by_peer = info.leader_id == 0;
            if (heard_by_peer || replica_contact_age_ms(replica) <= config->raft.election_timeout_ms) {
                heard[leader] = true;
            }
        }
        terms += node_redis_term(n, i);
        if (info.leader) {
            leads = true;
        }
    }
    if (cluster_rules(&n->members)->relies_on_reports) {
        note_reporting_nodes(n);
        return terms;
    }
    for (unsigned i = 0; i < n->redis.n_nodes; i++) {
        r->nodes[i].returning = node_is_returning(n, i);
        r->nodes[i].heard = i == r->self || r->nodes[i].returning || heard[i] ||
                            raft_host_peer_answers(n->raft, r->ids[i]) ||
                            (!leads && links_failure(raft_host_links(n->raft), r->ids[i]) == NULL);
    }
    return terms;
}

/* Count the log entries that each node lacks, in the groups that this node leads. Only a leader knows how far
 * its followers are. */
static void update_nodes_behind(struct node *n)
{
    struct node_redis *r = &n->redis;
    for (unsigned i = 0; i < n->redis.n_nodes; i++) {
        r->nodes[i].behind = 0;
    }
    for (uint32_t g = 0; g < n->slot_map.groups; g++) {
        struct replica *replica = node_group_replica(&n->groups[g]);
        struct replica_info info = {0};
        if (replica != NULL) {
            replica_info(replica, &info);
        }
        for (unsigned i = 0; info.leader && i < n->redis.n_nodes; i++) {
            if (!cluster_rules(&n->members)->each_node_holds_all && !group_set_has(&r->nodes[i].holds, g)) {
                continue;
            }
            uint64_t match = replica_match_index(replica, r->ids[i]);
            if (i != r->self && match < info.applied_index) {
                r->nodes[i].behind += info.applied_index - match;
            }
        }
    }
}

/* Return the smallest number of voters in any group. The numbers differ during a change of the list of
 * members, which the groups carry out one by one. */
static unsigned least_voters(const struct node *n)
{
    if (cluster_rules(&n->members)->voters_from_set) {
        unsigned least = n->members.placement.replicas;
        for (uint32_t g = 0; g < n->members.placement.n_replica_sets; g++) {
            unsigned voters = n->members.placement.replica_sets[g].n_voters;
            least = voters < least ? voters : least;
        }
        return least;
    }
    unsigned least = n->redis.n_homes;
    for (uint32_t g = 0; n->members.version > 0 && g < n->slot_map.groups; g++) {
        unsigned voters = 0;
        for (unsigned i = 0; i < n->redis.n_nodes; i++) {
            if (replica_role_of(node_group_replica(&n->groups[g]), n->redis.ids[i]) == CONFIG_VOTER) {
                voters++;
            }
        }
        least = voters < least ? voters : least;
    }
    return least;
}

static uint64_t node_redis_now_us(void *data)
{
    return clock_boot_ns() / 1000;
}

static double seconds(struct timeval t)
{
    return (double)t.tv_sec + (double)t.tv_usec / 1e6;
}

/* Return the time for the command TIME, which needs microseconds; log timestamps have only milliseconds. */
static uint64_t wall_us(void)
{
    struct timespec t = {0};
    clock_gettime(CLOCK_REALTIME, &t);
    return (uint64_t)t.tv_sec * 1000000 + (uint64_t)t.tv_nsec / 1000;
}

struct server_counts node_redis_totals(const struct node *n)
{
    struct server_counts sum = {0};
    for (enum redis_listener i = 0; i < REDIS_LISTENERS; i++) {
        const struct resp_server *server = n->redis.servers[i];
        if (server == NULL) {
            continue;
        }
        struct server_counts counts = resp_server_info(server).counts;
        sum.connections += counts.connections;
        sum.client_bytes += counts.client_bytes;
        sum.connections_total += counts.connections_total;
        sum.connections_refused += counts.connections_refused;
        sum.requests += counts.requests;
        sum.input_bytes += counts.input_bytes;
        sum.output_bytes += counts.output_bytes;
    }
    return sum;
}

static unsigned redis_listener_port(const struct node_redis *r, enum redis_listener listener)
{
    return r->servers[listener] != NULL ? resp_server_info(r->servers[listener]).port : 0;
}

static void node_fill_redis_view(void *data, struct redis_node_view *out)
{
    struct node *n = data;
    struct node_redis *r = &n->redis;
    uint64_t now_ms = clock_boot_ms();
    struct rusage usage = {0};
    getrusage(RUSAGE_SELF, &usage);
    if (r->resident_ms == 0 || now_ms - r->resident_ms >= RESIDENT_MS) {
        r->resident_bytes = node_resident_bytes();
        r->resident_ms = now_ms;
    }
    uint64_t peak_bytes = (uint64_t)usage.ru_maxrss * 1024;
    struct server_counts totals = node_redis_totals(n);
    update_nodes_behind(n);
    *out = (struct redis_node_view){
        .nodes = r->nodes,
        .n_nodes = n->redis.n_nodes,
        .self = r->self,
        .map = {n->slot_map.born, r->n_groups},
        .placed = !cluster_rules(&n->members)->each_node_holds_all,
        .leader = r->leader,
        .leader_known = r->leader_known,
        .epoch = update_known_leaders(n),
        .replicas_acknowledged = least_voters(n) / 2,
        .cluster_name = n->config->cluster,
        .version = WB_VERSION,
        .process_id = (uint64_t)getpid(),
        .uptime_s = (now_ms - n->started_ms) / 1000,
        .now_us = wall_us(),
        .run_id = r->run_id,
        .connections = totals.connections,
        .connections_total = totals.connections_total,
        .connections_max = n->config->limits.connections,
        .commands_total = totals.requests,
        .connections_rejected = totals.connections_refused,
        .input_bytes_total = totals.input_bytes,
        .output_bytes_total = totals.output_bytes,
        .memory_bytes = r->resident_bytes,
        .memory_peak_bytes = peak_bytes > r->resident_bytes ? peak_bytes : r->resident_bytes,
        .memory_max_bytes = n->config->limits.memory_max,
        .cache_bytes = node_memory(n),
        .client_bytes = totals.client_bytes,
        .port = redis_listener_port(r, REDIS_CLUSTER_LISTENER),
        .plain_port = redis_listener_port(r, REDIS_PLAIN_LISTENER),
        .tls = n->tls.policy.mode != TLS_OFF,
        .config_file = n->config->path,
        .data_dir = n->config->data_dir,
        .idle_timeout_s = n->config->limits.idle_timeout_ms / 1000,
        .cpu_user_s = seconds(usage.ru_utime),
        .cpu_system_s = seconds(usage.ru_stime),
    };
    (void)node_cluster_id(n, out->cluster_id);
}

static uint64_t node_redis_leader_id(void *data, uint32_t group)
{
    return raft_host_leader(((struct node *)data)->raft, group);
}

static struct relays *node_relays(void *data)
{
    return raft_host_relays(((struct node *)data)->raft);
}

static enum relay_state node_relay_state(void *data, uint64_t node_id)
{
    return relays_state(node_relays(data), node_id);
}

static void node_relay_send(
    void *data, uint64_t node_id, enum relay_side side, struct bytes head, struct bytes body)
{
    relays_send(node_relays(data), node_id, side, head, body);
}

static size_t node_relay_unsent_bytes(void *data, uint64_t node_id, enum relay_side side)
{
    return relays_unsent_bytes(node_relays(data), node_id, side);
}

static bool node_peer_can_run_level(void *data, uint64_t node_id, uint32_t level)
{
    const struct roster_peer *peer = roster_find_peer(raft_host_roster(((struct node *)data)->raft), node_id);
    return peer == NULL || peer->level_max >= level;
}

static void node_announce_work(void *data)
{
    raft_host_announce_work(((struct node *)data)->raft);
}

static const struct relays_ops node_relays_ops = {.opened = redis_port_on_relay_opened,
    .receive = redis_port_on_relay_frame,
    .closed = redis_port_on_relay_closed};

static bool node_client_has_room(void *data, const struct resp_request *request)
{
    return resp_request_has_room(request);
}

static const struct redis_port_ops redis_ops = {.group = node_group_at,
    .can_run_level = node_peer_can_run_level,
    .announce_work = node_announce_work,
    .view = node_fill_redis_view,
    .leader = node_redis_leader,
    .term = node_redis_term,
    .now_us = node_redis_now_us,
    .leader_id = node_redis_leader_id,
    .relay_state = node_relay_state,
    .relay_send = node_relay_send,
    .client_has_room = node_client_has_room,
    .relay_unsent_bytes = node_relay_unsent_bytes};

/* ---- Start ---- */

/* Every address in the member list has passed node_address_is_valid. */
static struct address parse_node_address(const char *text)
{
    struct address address;
    CHECK(address_parse(bytes_from_text(text), &address) == STATUS_OK);
    return address;
}

static void describe_nodes(struct node *n)
{
    struct node_redis *r = &n->redis;
    r->n_nodes = n->members.n_nodes;
    r->n_homes = raft_host_node_order(n->raft, r->ids);
    CHECK(r->n_homes > 0 || cluster_rules(&n->members)->homes_from_set);
    r->n_groups = n->slot_map.groups;
    r->self = redis_node_index(n, n->config->node_id);
    for (unsigned i = 0; i < r->n_nodes; i++) {
        const struct cluster_node *member = cluster_nodes_find(&n->members, r->ids[i]);
        /* A member lacks a Redis address if the nodes' configuration files disagreed about that port. */
        const char *address = member->redis[0] != '\0' ? member->redis : ":0";
        struct redis_view_node *node = &r->nodes[i];
        *node = (struct redis_view_node){.port = parse_node_address(address).port_number,
            .peer_port = parse_node_address(member->peer).port_number,
            .standby = !member->voter,
            .in_transit = member->state != NODE_UP};
        cluster_view_node_id(n->config->cluster, member->id, node->id);
        snprintf(node->host, sizeof node->host, "%s", parse_node_address(address).host);
        r->led_ms[i] = 0;
    }
    for (uint32_t g = 0; g < n->slot_map.groups; g++) {
        describe_group(n, g);
    }
}

void node_redis_follow_nodes(struct node *n)
{
    struct node_redis *r = &n->redis;
    const struct node_redis before = *r;
    describe_nodes(n);
    /* The new list may order the nodes differently. Carry over what is stored by index. */
    unsigned new_index[LIMIT_NODES];
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        unsigned index = i < before.n_nodes ? redis_node_index(n, before.ids[i]) : r->n_nodes;
        new_index[i] = index < r->n_nodes ? index : LIMIT_NODES;
        if (index < r->n_nodes) {
            r->led_ms[index] = before.led_ms[i];
        }
    }
    for (uint32_t g = 0; g < before.n_groups; g++) {
        if (new_index[before.leader[g]] < LIMIT_NODES) {
            r->leader[g] = new_index[before.leader[g]];
        }
    }
    redis_port_renumber_nodes(r->port, new_index);
}

static void choose_run_id(struct node_redis *r)
{
    uint8_t random[20];
    random_bytes(random, sizeof random);
    bytes_to_hex(bytes_of(random, sizeof random), r->run_id);
}

enum config_port node_redis_config_port(enum redis_listener listener)
{
    return listener == REDIS_PLAIN_LISTENER ? CONFIG_REDIS_PLAIN : CONFIG_REDIS;
}

static enum status start_redis_listener(
    struct node *n, enum redis_listener listener, char *errmsg, size_t len)
{
    const struct config *config = n->config;
    struct node_redis *r = &n->redis;
    const char *address = config_listen_address(config, node_redis_config_port(listener));
    if (address == NULL || (listener == REDIS_CLUSTER_LISTENER && config_self(config)->redis == NULL)) {
        return STATUS_OK;
    }
    struct resp_server_config server = {
        .address = address,
        .connections_max = config->limits.connections,
        .requests_max = config->limits.requests_per_connection,
        .output_max = config->limits.output_bytes,
        .client_bytes_max = config->limits.client_bytes,
        .command_bytes_max = config_command_bytes(config),
        .short_memory_bytes = config->bounds.limit_bytes,
        .few_files = config->few_files,
        .idle_timeout_ms = config->limits.idle_timeout_ms,
        .frame_timeout_ms = config->limits.frame_timeout_ms,
        .tls = &n->tls,
        .logger = n->logger,
        .keeper = node_gate_keeper(n),
        .on_open = listener == REDIS_PLAIN_LISTENER ? redis_port_on_open_plain : redis_port_on_open,
        .on_request = redis_port_on_request,
        .on_refused = redis_port_on_refused,
        .on_too_big = redis_port_on_too_big,
        .on_error = redis_port_on_error,
        .on_close = redis_port_on_close,
        .on_abandoned = redis_port_on_abandoned,
        .data = r->port,
    };
    enum status status = resp_server_start(n->loop, &server, &r->servers[listener], errmsg, len);
    if (status == STATUS_OK) {
        redis_port_set_server(r->port, listener, r->servers[listener]);
    }
    return status;
}

enum status node_start_redis(struct node *n, char *errmsg, size_t len)
{
    const struct config *config = n->config;
    struct node_redis *r = &n->redis;
    describe_nodes(n);
    choose_run_id(r);
    struct redis_port_config port = {
        .ops = &redis_ops,
        .access = n->access,
        .data = n,
        .node_id = config->node_id,
        .group_count = config->groups,
        .plain_address = config_plain_address(config, r->plain_address),
        .request_timeout_ms = config->redis.request_timeout_ms,
        .leader_wait_ms = config->redis.leader_wait_ms,
        .slowlog_ms = config->redis.slowlog_ms,
        .slow_log = &n->slow_log,
        .logger = n->logger,
        .script_ms = config->redis.script_ms,
        .client_bytes = config->limits.client_bytes,
        .reply_bytes_max = config->bounds.reply_bytes,
        .script_bytes_max = config->bounds.script_bytes,
        .script_store_bytes = config->bounds.script_store_bytes,
        .round_bytes = REDIS_ROUND_BYTES,
        .allow_flushdb = config->allow_flushdb,
        .delete_on_refused_set = config->delete_on_refused_set,
    };
    random_bytes(&port.random_seed, sizeof port.random_seed);
    r->port = redis_port_create(&port);
    follow_splits(n);
    enum status status = STATUS_OK;
    for (enum redis_listener i = 0; status == STATUS_OK && i < REDIS_LISTENERS; i++) {
        status = start_redis_listener(n, i, errmsg, len);
    }
    if (status == STATUS_OK) {
        relays_serve(node_relays(n), r->servers[REDIS_PLAIN_LISTENER] != NULL, &node_relays_ops, r->port);
    }
    return status;
}

/* ---- Stop ---- */

/* Forget the server, because node_turn runs until all ports have closed, and must not use it. */
static void forget_redis_listener(struct node *n, enum redis_listener listener)
{
    n->redis.servers[listener] = NULL;
    redis_port_set_server(n->redis.port, listener, NULL);
    n->redis.closed(n);
}

static void node_on_cluster_listener_closed(void *data)
{
    forget_redis_listener(data, REDIS_CLUSTER_LISTENER);
}

static void node_on_plain_listener_closed(void *data)
{
    forget_redis_listener(data, REDIS_PLAIN_LISTENER);
}

unsigned node_close_redis(struct node *n, unsigned grace_ms, void (*cb)(void *node))
{
    static void (*const on_closed[REDIS_LISTENERS])(void *data) = {
        node_on_cluster_listener_closed, node_on_plain_listener_closed};
    unsigned closing = 0;
    n->redis.closed = cb;
    if (n->redis.port != NULL) { /* leave a part of the grace for sending the errors */
        redis_port_end_relays(n->redis.port, clock_boot_ms() + grace_ms * 3 / 4);
    }
    for (enum redis_listener i = 0; i < REDIS_LISTENERS; i++) {
        if (n->redis.servers[i] != NULL) {
            resp_server_close(n->redis.servers[i], grace_ms, on_closed[i], n);
            closing++;
        }
    }
    return closing;
}
