/* A node's roster, as raft/raft_host.c and raft/peer/peer_port.c run it in the product: greetings over the
 * simulated network, and data folders that are lost.
 *
 * Raft messages need no handshake here. So more arrives than in the product: also what was sent to or from a
 * lost folder, and entries for a node that cannot run their level. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-tests/sim/workloads/sim_scale.h"
#include "proto/base/alloc.h"
#include "raft/roster/roster_private.h"

enum { CONNECT_TIMEOUT_US = 1000 * 1000 };

/* One connection: a hello, then its ack. It lives while something is on its way, or its timeout is set. */
struct sim_greeting {
    struct list link; /* in sim->greetings */
    struct sim_node *from, *to;
    uint64_t process_id, asked_ms; /* of the process that asked */
    struct greeting hello;
    bool answered; /* else the connection was refused */
    struct handshake_ack ack;
    struct sim_event travel, timeout;
};

/* ---- Greetings ---- */

static void greeting_free_if_idle(struct sim_greeting *g)
{
    if (!sim_scheduled(&g->travel) && !sim_scheduled(&g->timeout)) {
        list_remove(&g->link);
        free(g);
    }
}

static bool asker_runs(const struct sim_greeting *g)
{
    return sim_node_runs(g->from) && g->from->process_id == g->process_id;
}

static void greeting_send(
    struct sim_greeting *g, struct sim_node *from, struct sim_node *to, void (*arrive)(struct sim_event *))
{
    uint64_t delay_us;
    if (sim_net_delay(&from->sim->net, from->index, to->index, &delay_us)) {
        sim_schedule(&from->sim->clock, &g->travel, &to->process, delay_us, arrive);
    }
}

static void on_greeting_timeout(struct sim_event *event)
{
    struct sim_greeting *g = list_entry(event, struct sim_greeting, timeout);
    if (asker_runs(g)) {
        g->from->sim->result->greetings_timed_out++;
        roster_greeted(&g->from->roster, g->to->index + 1, false);
    }
    greeting_free_if_idle(g);
}

static void on_ack(struct sim_event *event)
{
    struct sim_greeting *g = list_entry(event, struct sim_greeting, travel);
    struct sim_node *n = g->from;
    uint64_t peer_id = g->to->index + 1;
    if (asker_runs(g) && sim_scheduled(&g->timeout) && !n->sim->net.cut[g->to->index][n->index]) {
        sim_cancel(&n->sim->clock, &g->timeout);
        enum handshake_verdict verdict = HANDSHAKE_NOT_READY;
        if (g->answered) {
            verdict = roster_on_ack(&n->roster, peer_id, &g->ack, g->asked_ms, sim_node_now_ms(n));
        }
        roster_greeted(&n->roster, peer_id, verdict == HANDSHAKE_ACCEPTED);
    }
    greeting_free_if_idle(g);
}

static void on_hello(struct sim_event *event)
{
    struct sim_greeting *g = list_entry(event, struct sim_greeting, travel);
    struct sim_node *n = g->to;
    if (!n->sim->net.cut[g->from->index][n->index]) {
        if (sim_node_runs(n) && n->sim->scale != NULL) {
            sim_members_follow_list(n); /* a real loop has a turn between an apply and a hello */
            /* All peers in the file of a wiped node may be gone. An operator then starts it with --join. */
            if (!roster_has_list(&n->roster) && g->hello.members.version > 0 &&
                (n->sim->faults_over || n->sim->fault_free)) {
                roster_set_cluster_tag(&n->roster, g->hello.cluster_tag);
            }
        }
        g->answered = sim_node_runs(n);
        if (g->answered) {
            roster_on_hello(&n->roster, g->from->index + 1, &g->hello, sim_node_now_ms(n), &g->ack);
            sim_level_note_offer(g->from, g->hello.level_max);
            sim_level_note_offer(n, g->ack.greeting.level_max);
        }
        greeting_send(g, n, g->from, on_ack);
    }
    greeting_free_if_idle(g);
}

static void on_greet(void *data, uint64_t node_id)
{
    struct sim_node *n = data;
    struct sim_greeting *g = xmalloc(sizeof *g);
    g->travel = g->timeout = (struct sim_event){0}; /* the greetings are too large to be zeroed */
    g->from = n;
    g->to = &n->sim->nodes[node_id - 1];
    g->process_id = n->process_id;
    g->asked_ms = sim_node_now_ms(n);
    roster_greeting(&n->roster, node_id, &g->hello);
    list_push_back(&n->sim->greetings, &g->link);
    sim_schedule(&n->sim->clock, &g->timeout, &n->process, CONNECT_TIMEOUT_US, on_greeting_timeout);
    greeting_send(g, n, g->to, on_hello);
}

void sim_greetings_deinit(struct sim *sim)
{
    list_for_each (link, tmp, &sim->greetings) {
        struct sim_greeting *g = list_entry(link, struct sim_greeting, link);
        sim_cancel(&sim->clock, &g->travel);
        sim_cancel(&sim->clock, &g->timeout);
        greeting_free_if_idle(g);
    }
}

/* ---- Folders ---- */

void sim_roster_wipe(struct sim_node *n)
{
    struct sim *sim = n->sim;
    sim_trace(sim, "node %u: its folder is wiped", n->index);
    bool took_part = sim->members == NULL || n->identity.standing != STANDING_NEW;
    sim->result->wipes++;
    sim->result->wipes_again += n->identity.standing != STANDING_VOTER;
    n->identity = identity_of_new_folder(sim_random(&sim->clock, UINT64_MAX));
    n->copy = (struct stored_nodes){0};
    n->folder_history = (struct folder_history){0};
    memset(n->sightings, 0, sizeof n->sightings);
    n->wiped = true;
    for (uint32_t g = 0; took_part && g < sim->n_groups; g++) {
        struct sim_replica *s = &n->replicas[g];
        if (sim->scale == NULL || sim_disk_next_index(&s->disk) > 1) {
            s->wiped_index = sim->history.groups[g].newest;
            s->wiped_term = sim->history.groups[g].term;
        }
    }
}

struct sim_node *sim_roster_find_without_vote(struct sim *sim)
{
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        if (sim_node_is_member(&sim->nodes[i]) && sim->nodes[i].identity.standing != STANDING_VOTER) {
            return &sim->nodes[i];
        }
    }
    return NULL;
}

void sim_roster_check_all_vote(struct sim *sim)
{
    const struct sim_node *n = sim_roster_find_without_vote(sim);
    if (n != NULL) {
        sim_history_fail(&sim->history, "node %u has no vote long after the last fault", n->index);
    }
}

/* Check that a voter has all that was committed when it lost its folder, and rejects the leader of that time,
 * which still counts on that folder. To lose a write takes more faults, which few runs have. */
static void check_replica_may_vote(const struct sim_replica *s)
{
    const struct sim_node *n = s->node;
    uint64_t stored = sim_disk_next_index(&s->disk) - 1;
    bool counts = n->sim->scale == NULL || sim_members_is_voter(s);
    if (counts && s->wiped_index != 0 && (stored < s->wiped_index || s->disk.term <= s->wiped_term)) {
        sim_history_fail(&n->sim->history,
            "node %u group %" PRIu32 " votes with index %" PRIu64 " in term %" PRIu64
            ", but lost its folder at index %" PRIu64 " in term %" PRIu64,
            n->index, s->index, stored, s->disk.term, s->wiped_index, s->wiped_term);
    }
}

static void check_may_vote(struct sim_node *n)
{
    for (uint32_t g = 0; g < n->sim->n_groups; g++) {
        check_replica_may_vote(&n->replicas[g]);
        n->replicas[g].wiped_index = 0;
    }
}

void sim_roster_check_early_votes(const struct sim_node *n)
{
    for (uint32_t g = 0; sim_node_runs(n) && g < n->n_groups; g++) {
        if (n->replicas[g].held && replica_caught_up(&n->replicas[g].replica)) {
            check_replica_may_vote(&n->replicas[g]);
        }
    }
}

static uint64_t on_wall_ms(void *data)
{
    const struct sim_node *n = data;
    return sim_wall_ms(n->sim, n->wall_offset_ms);
}

static void on_save(void *data, const struct identity *identity)
{
    struct sim_node *n = data;
    if (!sim_node_runs(n)) {
        return;
    }
    if (identity->standing != n->identity.standing) {
        sim_trace(n->sim, "node %u: is %s", n->index, standing_name(identity->standing));
        n->sim->result->caught_up += n->identity.standing == STANDING_CATCHING_UP;
        if (n->identity.standing == STANDING_VOTER) {
            sim_history_fail(&n->sim->history, "node %u takes its folder for an older copy", n->index);
        }
        if (identity->standing == STANDING_VOTER) {
            check_may_vote(n);
        }
    }
    n->identity = *identity;
}

/* No folder ever comes back here, so only an old release may be refused. */
static void on_refused(void *data, const char *why)
{
    struct sim_node *n = data;
    struct sim *sim = n->sim;
    sim_trace(sim, "node %u: is refused: %s", n->index, why);
    if (n->level_max >= sim->levels[0]) {
        sim_history_fail(&sim->history, "node %u is refused: %s", n->index, why);
    }
    sim->result->nodes_refused++;
    sim_node_exit(n);
}

static void on_save_members(void *data, const struct stored_nodes *copy)
{
    struct sim_node *n = data;
    if (sim_node_runs(n)) {
        n->copy.removed = copy->removed;
        n->copy.cluster_tag = copy->cluster_tag;
        roster_copy_list(&n->copy.members, &copy->members);
    }
}

static void on_save_history(void *data, const struct folder_history *history)
{
    struct sim_node *n = data;
    if (sim_node_runs(n)) {
        n->folder_history = *history;
    }
}

static void on_save_sightings(void *data, const struct folder_sighting *sightings)
{
    struct sim_node *n = data;
    if (sim_node_runs(n)) {
        memcpy(n->sightings, sightings, sizeof n->sightings);
    }
}

static void on_removed(void *data, const char *why)
{
    struct sim_node *n = data;
    sim_trace(n->sim, "node %u: learns that it is gone", n->index);
    if (sim_node_is_member(n)) {
        sim_history_fail(&n->sim->history, "node %u ends as if it were removed", n->index);
    }
    n->sim->result->told_gone++;
    sim_node_exit(n);
}

void sim_roster_start(struct sim_node *n, const struct replica_peer *nodes, unsigned n_nodes)
{
    static const struct roster_ops ops = {.save = on_save,
        .save_nodes = on_save_members,
        .save_history = on_save_history,
        .save_sightings = on_save_sightings,
        .removed = on_removed,
        .greet = on_greet,
        .refused = on_refused,
        .wall_ms = on_wall_ms,
        .open_replica = sim_node_open_replica,
        .drop_replica = sim_node_drop_replica,
        .send_report = sim_links_send_report};
    struct roster_config config = {
        .node_id = n->index + 1,
        .nodes = nodes,
        .n_nodes = n_nodes,
        .copy = &n->copy,
        .group_count = n->sim->n_born,
        .level_max = n->level_max,
        .election_timeout_ms = n->sim->replica_config.election_timeout_ms,
        .ops = &ops,
        .data = n,
    };
    for (uint32_t g = 0; g < n->n_groups; g++) {
        config.replicas[g] = n->replicas[g].held ? &n->replicas[g].replica : NULL;
    }
    roster_init(&n->roster, &config, &n->identity, sim_node_now_ms(n));
    n->roster.servers = &n->host.siblings.servers;
    roster_reach_level(&n->roster, n->identity.level);
}
