/* Placements on real hosts: replicas that are seeded, dropped and opened again. The tests make the lists. */
#include <string.h>
#include <unistd.h>

#include "proto/test/test.h"
#include "raft/roster/nodes_survey.h"
#include "raft/roster/move_end.h"
#include "raft/raft_host_private.h"
#include "raft/replica/replica_private.h"
#include "raft/test/test_cluster.h"

enum { SEED_INDEX = 500, SEED_COUNT = 77, OFFSHOOT = 1 };

static struct test_cluster cluster;
static struct cluster_nodes list;

static struct roster *roster_of(unsigned node_id)
{
    return raft_host_roster(cluster.nodes[node_id - 1].host);
}

/* Give the next version of `list` to one node. Its reports bring it to the others. */
static void publish_list(unsigned node_id)
{
    list.version++;
    roster_set_nodes(roster_of(node_id), &list, 1);
    for (unsigned id = 1; id <= TEST_NODES; id++) {
        TEST_WAIT(&cluster,
            cluster.nodes[id - 1].host == NULL || roster_of(id)->copy.members.version == list.version);
    }
}

static void open_cluster_with_timeout(unsigned election_timeout_ms)
{
    test_cluster_open(&cluster, 1);
    cluster.config.election_timeout_ms = election_timeout_ms;
    test_cluster_open_nodes(&cluster);
    list = (struct cluster_nodes){.placement = {.replicas = 3, .born = 1, .n_replica_sets = 1}};
    for (unsigned id = 1; id <= TEST_NODES; id++) {
        cluster_nodes_insert(&list, id, cluster.nodes[id - 1].address, "client:1", NULL);
        roster_set_cluster_tag(roster_of(id), 7);
    }
    list.placement.replica_sets[0] = (struct replica_set){.nodes = {1, 2, 3}, .n_voters = 3, .n_nodes = 3};
    TEST_WAIT(&cluster, test_leader(&cluster, 0) != NULL);
    publish_list(1);
}

static int open_placed_cluster(void **state)
{
    open_cluster_with_timeout(500);
    return 0;
}

static int open_hasty_cluster(void **state)
{
    open_cluster_with_timeout(200);
    return 0;
}

static int close_placed_cluster(void **state)
{
    test_cluster_close(&cluster);
    return 0;
}

static void seed_offshoot(unsigned node_id)
{
    struct replica_seed seed = {
        .at.index = SEED_INDEX, .voters = {1, 2, 3}, .n_voters = 3, .campaigns = true};
    buf_append_be64(&seed.snapshot, SEED_COUNT);
    buf_append_be64(&seed.snapshot, 0);
    buf_append_be64(&seed.snapshot, TEST_SNAPSHOT_END);
    assert_true(roster_wants_seed(roster_of(node_id), OFFSHOOT, seed.voters, seed.n_voters));
    roster_seed(roster_of(node_id), OFFSHOOT, &seed);
}

static void count_offshoot(void)
{
    list.placement.replica_sets[OFFSHOOT] = list.placement.replica_sets[0];
    list.placement.replica_sets[OFFSHOOT].moving = true;
    list.placement.n_replica_sets++;
    publish_list(1);
}

static bool has_folder_of_offshoot(unsigned node_id)
{
    char path[256];
    snprintf(path, sizeof path, "%s/group-%d", cluster.nodes[node_id - 1].dir, OFFSHOOT);
    return access(path, F_OK) == 0;
}

static struct log_floor settled_floor(uint32_t group)
{
    static struct nodes_survey survey;
    struct test_node *leader = test_leader(&cluster, 0);
    if (leader == NULL || !nodes_survey_take(raft_host_roster(leader->host), &survey)) {
        return (struct log_floor){0};
    }
    return survey.groups[group].settled;
}

TEST_WITH(
    one_seed_is_enough_for_an_offshoot_that_the_list_has_counted, open_placed_cluster, close_placed_cluster)
{
    seed_offshoot(2);
    TEST_WAIT(&cluster, roster_slot_map(roster_of(1)).groups == 2);
    assert_null(raft_host_replica(cluster.nodes[0].host, OFFSHOOT)); /* no message opens a replica */
    count_offshoot();
    TEST_WAIT(&cluster, test_leader(&cluster, OFFSHOOT) != NULL);
    test_propose(&cluster, OFFSHOOT, 3, 8);
    TEST_WAIT(&cluster, test_applied(&cluster, OFFSHOOT, SEED_COUNT + 3));
    assert_true(cluster.nodes[0].groups[OFFSHOOT].last_index > SEED_INDEX);
    assert_false(roster_wants_seed(roster_of(1), OFFSHOOT, list.placement.replica_sets[0].nodes, 3));
    TEST_WAIT(&cluster, settled_floor(OFFSHOOT).index > SEED_INDEX);
}

static const char *full_folder; /* its disk has 1 MiB left; NULL: none */

__typeof__(data_dir_free_bytes) __real_data_dir_free_bytes, __wrap_data_dir_free_bytes;
enum status __wrap_data_dir_free_bytes(const struct data_dir *d, uint64_t *out)
{
    *out = 1 << 20;
    return full_folder != NULL && strcmp(d->path, full_folder) == 0 ? STATUS_OK
                                                                    : __real_data_dir_free_bytes(d, out);
}

static bool split_is_due(struct roster *r)
{
    uint32_t offshoot;
    return roster_split_is_due(r, 0, &offshoot) != NULL;
}

/* After a recovery, a group can have a leader although most of its voters still catch up. */
TEST_WITH(a_split_waits_until_its_offshoot_can_elect_a_leader, open_placed_cluster, close_placed_cluster)
{
    list.placement.groups_wanted = 2;
    list.placement.splitting = true;
    publish_list(1);
    TEST_WAIT(
        &cluster, split_is_due(roster_of(1)) || split_is_due(roster_of(2)) || split_is_due(roster_of(3)));
    struct roster *r = raft_host_roster(test_leader(&cluster, 0)->host);
    r->peers[0].standing = STANDING_CATCHING_UP;
    assert_true(split_is_due(r));
    r->peers[1].standing = STANDING_CATCHING_UP;
    assert_false(split_is_due(r));
}

TEST_WITH(a_new_replica_waits_for_room_on_the_disk, open_placed_cluster, close_placed_cluster)
{
    struct test_node *third = &cluster.nodes[2];
    full_folder = third->dir;
    for (unsigned id = 1; id <= TEST_NODES; id++) {
        seed_offshoot(id);
    }
    count_offshoot();
    TEST_WAIT(&cluster, test_leader(&cluster, OFFSHOOT) != NULL);
    assert_false(has_folder_of_offshoot(3));
    TEST_WAIT(&cluster, roster_of(3)->disk_low);
    test_node_close(third);
    test_node_open(third);
    assert_false(has_folder_of_offshoot(3));
    assert_non_null(raft_host_replica(third->host, 0));

    full_folder = NULL;
    TEST_WAIT(&cluster, test_applied(&cluster, OFFSHOOT, SEED_COUNT) && !roster_of(3)->disk_low);
    assert_int_equal(test_standing(third), STANDING_VOTER);
}

TEST_WITH(a_node_keeps_its_vote_after_it_has_dropped_a_replica_but_not_after_it_has_lost_one,
    open_placed_cluster, close_placed_cluster)
{
    struct test_node *third = &cluster.nodes[2];
    for (unsigned id = 1; id <= TEST_NODES; id++) {
        seed_offshoot(id);
    }
    count_offshoot();
    TEST_WAIT(&cluster, settled_floor(OFFSHOOT).index != 0);
    test_node_close(third);
    test_node_open(third);
    assert_int_equal(test_standing(third), STANDING_VOTER);
    TEST_WAIT(&cluster, roster_find_peer(roster_of(1), 3)->seen.position.entries > SEED_INDEX ||
                            (roster_greet_soon(roster_of(1), 3), false));

    list.placement.replica_sets[OFFSHOOT] =
        (struct replica_set){.nodes = {1, 2}, .n_voters = 2, .n_nodes = 2};
    publish_list(1);
    TEST_WAIT(&cluster, !has_folder_of_offshoot(3));
    assert_null(raft_host_replica(third->host, OFFSHOOT));
    TEST_WAIT(&cluster, test_leader(&cluster, OFFSHOOT) != NULL &&
                            raft_host_leader(third->host, OFFSHOOT) == test_leader(&cluster, OFFSHOOT)->id);
    test_node_close(third);
    test_node_open(third);
    TEST_WAIT(&cluster, roster_find_peer(roster_of(3), 1)->answered);
    assert_int_equal(test_standing(third), STANDING_VOTER);
    assert_false(test_logged(third, "folder-restored"));

    char from[256], to[256];
    test_node_close(third);
    snprintf(from, sizeof from, "%s/group-0", third->dir);
    snprintf(to, sizeof to, "%s/elsewhere", third->dir);
    assert_int_equal(rename(from, to), 0);
    test_node_open(third);
    assert_int_equal(test_standing(third), STANDING_CATCHING_UP);
    TEST_WAIT(&cluster, test_standing(third) == STANDING_VOTER);
}

TEST_WITH(
    an_offshoot_without_a_log_keeps_its_vote_across_a_restart, open_placed_cluster, close_placed_cluster)
{
    struct test_node *third = &cluster.nodes[2];
    struct raft_io *io = raft_host_open_replica(third->host, OFFSHOOT)->raft.io;
    assert_true(io->set_term(io, 7) == 0 && io->set_vote(io, 2) == 0);
    test_node_close(third);
    test_node_open(third);
    assert_null(raft_host_replica(third->host, OFFSHOOT));
    seed_offshoot(3);
    TEST_WAIT(&cluster, raft_host_replica(third->host, OFFSHOOT) != NULL &&
                            raft_last_index(&raft_host_replica(third->host, OFFSHOOT)->raft) == SEED_INDEX);
    const struct raft *raft = &raft_host_replica(third->host, OFFSHOOT)->raft;
    assert_true(raft->current_term == 7 && raft->voted_for == 2);
}

/* Group 0 is idle, and its lease is shorter than the time between two greetings. */
TEST_WITH(
    an_emptied_node_gets_its_vote_with_a_short_election_timeout, open_hasty_cluster, close_placed_cluster)
{
    list.placement.replica_sets[0] = (struct replica_set){.nodes = {1, 2}, .n_voters = 2, .n_nodes = 2};
    publish_list(1);
    TEST_WAIT(&cluster, raft_host_replica(cluster.nodes[2].host, 0) == NULL &&
                            test_leader(&cluster, 0) != NULL &&
                            !replica_lease_valid(raft_host_replica(test_leader(&cluster, 0)->host, 0)));
    /* As if the node had waited for this leader. Just after a start, greetings follow each other sooner. */
    roster_of(3)->identity.standing = STANDING_CATCHING_UP;
    TEST_WAIT(&cluster, test_standing(&cluster.nodes[2]) == STANDING_VOTER);
    assert_true(roster_of(3)->list_confirmed);
}

/* ---- A roster alone: that of node 4, which holds no group ---- */

static struct roster bystander;
static unsigned greetings;

static void count_greeting(void *data, uint64_t node_id)
{
    greetings++;
    roster_greeted(&bystander, node_id, true);
}

static void discard_report(void *data, uint64_t node_id, struct bytes report)
{
}

static struct replica *open_no_replica(void *data, uint32_t group)
{
    return NULL;
}

static void open_bystander_among(unsigned nodes)
{
    static const struct roster_ops ops = {
        .greet = count_greeting, .send_report = discard_report, .open_replica = open_no_replica};
    static struct stored_nodes copy;
    copy.members =
        (struct cluster_nodes){.version = 1, .placement = {.replicas = 3, .born = 1, .n_replica_sets = 1}};
    copy.members.placement.replica_sets[0] =
        (struct replica_set){.nodes = {1, 2, 3}, .n_voters = 3, .n_nodes = 3};
    for (unsigned id = 1; id <= nodes; id++) {
        cluster_nodes_insert(&copy.members, id, "peer:1", "client:1", NULL);
    }
    roster_init(&bystander,
        &(struct roster_config){.node_id = 4, .copy = &copy, .group_count = 1, .level_max = 5, .ops = &ops},
        &(struct identity){.standing = STANDING_VOTER, .level = 4}, 1);
    for (unsigned i = 0; i < bystander.n_peers; i++) {
        bystander.peers[i].answered = true;
    }
}

static int open_bystander(void **state)
{
    open_bystander_among(4);
    return 0;
}

static int close_bystander(void **state)
{
    roster_deinit(&bystander);
    return 0;
}

static void report_to_bystander(uint64_t node_id, uint64_t term, uint64_t leader_id)
{
    struct group_report held = {.term = term, .leader_id = leader_id};
    struct buf encoded = {0};
    report_encode(&(struct node_report){.list_version = 1, .level = 5, .held = &held, .n_held = 1}, &encoded);
    assert_true(roster_on_report(&bystander, node_id, buf_bytes(&encoded), 1));
    buf_deinit(&encoded);
}

static unsigned greetings_at(uint64_t now_ms)
{
    greetings = 0;
    roster_poll(&bystander, now_ms);
    return greetings;
}

TEST_WITH(the_term_of_a_failed_candidate_does_not_hide_the_leader, open_bystander, close_bystander)
{
    static struct nodes_survey survey;
    report_to_bystander(1, 5, 1);
    report_to_bystander(3, 6, 0);
    report_to_bystander(1, 5, 1);
    assert_int_equal(roster_hearsay_leader(&bystander, 0, 1), 1);
    nodes_survey_take(&bystander, &survey);
    assert_int_equal(survey.groups[0].leader_id, 1);

    report_to_bystander(2, 7, 2);
    report_to_bystander(1, 5, 1);
    assert_int_equal(roster_hearsay_leader(&bystander, 0, 1), 2);
    report_to_bystander(2, 8, 0);
    assert_int_equal(roster_hearsay_leader(&bystander, 0, 1), 0);
}

TEST_WITH(a_node_without_groups_does_not_greet_all_peers_each_second, open_bystander, close_bystander)
{
    assert_int_equal(greetings_at(1000), 3);
    report_to_bystander(1, 5, 1); /* no log of its own tells the node that the highest level is in force */
    assert_int_equal(greetings_at(2000), 0);

    roster_note_probe(&bystander, ROSTER_PROBE_FAILED, 2000, 2000);
    bystander.peers[0].database_lost = true;
    assert_int_equal(greetings_at(2500), 3); /* the news, once */
    assert_int_equal(greetings_at(3500), 0);
    bystander.copy.members.placement.replica_sets[0].nodes[2] = 4; /* now it shares a group with node 1 */
    assert_int_equal(greetings_at(4000), 1);
}

/* A removed node learns of its removal only by a greeting. */
TEST_WITH(frequent_greetings_of_one_peer_do_not_crowd_out_the_others, open_bystander, close_bystander)
{
    report_to_bystander(1, 5, 1);
    assert_int_equal(greetings_at(1000), 3);
    bystander.peers[0].standing = STANDING_CATCHING_UP;
    assert_int_equal(greetings_at(11000), 2);
    assert_int_equal(greetings_at(12000), 2);
    assert_int_equal(greetings_at(13000), 1);
}

/* Greetings are how a node notices that a peer comes back with an older copy of its folder. */
TEST(in_a_large_cluster_the_nodes_of_a_group_greet_each_other_every_ten_seconds)
{
    open_bystander_among(48);
    assert_int_equal(greetings_at(1000), 47);
    bystander.copy.members.placement.replica_sets[0].nodes[2] = 4;
    report_to_bystander(1, 5, 1);
    assert_int_equal(greetings_at(10900), 0);
    assert_int_equal(greetings_at(11000), 1);
    assert_int_equal(greetings_at(11100), 0);
    roster_deinit(&bystander);
}

static uint64_t version_that_added_servers(unsigned node_id, uint32_t group)
{
    struct configuration_view view;
    (void)replica_nodes(raft_host_replica(cluster.nodes[node_id - 1].host, group), &view);
    return view.version;
}

TEST_WITH(a_late_list_deletes_no_replica_that_a_newer_list_has_brought_back, open_placed_cluster,
    close_placed_cluster)
{
    static struct cluster_nodes late;
    struct replica_set *set = &list.placement.replica_sets[OFFSHOOT];
    for (unsigned id = 1; id <= 2; id++) {
        struct replica_seed seed = {.at.index = SEED_INDEX, .voters = {1, 2}, .n_voters = 2};
        buf_append_be64(&seed.snapshot, SEED_COUNT);
        buf_append_be64(&seed.snapshot, 0);
        buf_append_be64(&seed.snapshot, TEST_SNAPSHOT_END);
        roster_seed(roster_of(id), OFFSHOOT, &seed);
    }
    *set = (struct replica_set){.nodes = {1, 2, 3}, .n_voters = 2, .n_nodes = 3, .moving = true};
    list.placement.n_replica_sets++;
    publish_list(1);
    TEST_WAIT(&cluster, test_leader(&cluster, OFFSHOOT) != NULL && has_folder_of_offshoot(3));

    late = list;
    late.version++;
    late.placement.replica_sets[OFFSHOOT].n_nodes = 2;
    set->n_voters = 3;
    list.version = late.version;
    publish_list(1);
    TEST_WAIT(&cluster, version_that_added_servers(3, OFFSHOOT) == list.version);
    roster_of(3)->copy.members.version = late.version - 1; /* as if both lists were still on their way */
    roster_set_nodes(roster_of(3), &late, 1);
    raft_host_poll(cluster.nodes[2].host);
    assert_non_null(roster_of(3)->config.replicas[OFFSHOOT]);
}

static enum replica_vote vote_after_list(struct test_node *node)
{
    publish_list(3);
    raft_host_poll(node->host);
    return raft_host_replica(node->host, 0)->p->vote;
}

TEST_WITH(an_emptied_node_votes_only_in_a_recovery_that_its_seeder_began_after_its_start, open_placed_cluster,
    close_placed_cluster)
{
    static struct stored_nodes copy;
    struct test_node *third = &cluster.nodes[2];
    struct replica_set *set = &list.placement.replica_sets[0];
    test_node_close(&cluster.nodes[1]);
    test_node_close(third);
    test_node_wipe(third);
    copy = (struct stored_nodes){.cluster_tag = 7, .members = list}; /* as from a node that lags */
    set->moving = true;
    set->seeder = 1;
    set->floor = (struct log_floor){100, 100};
    set->version = list.version + 1;
    publish_list(1);
    cluster.config.copy = &copy;
    test_node_open(third);
    TEST_WAIT(&cluster, roster_find_peer(roster_of(3), 1)->answered);
    assert_int_equal(raft_host_replica(third->host, 0)->p->vote, REPLICA_VOTE_NONE);

    set->version = list.version + 1; /* as when a node of the replica set is drained */
    assert_int_equal(vote_after_list(third), REPLICA_VOTE_NONE);

    set->floor = (struct log_floor){200, 200};
    set->seeder = 2; /* which has not answered */
    assert_int_equal(vote_after_list(third), REPLICA_VOTE_NONE);
    set->seeder = 1;
    assert_int_equal(vote_after_list(third), REPLICA_VOTE_FOR_OTHERS);
}

TEST(a_move_ends_only_when_all_voters_have_its_list_and_its_configuration)
{
    const struct replica_set set = {.nodes = {1, 2, 4, 3}, .n_voters = 3, .n_nodes = 4, .version = 9};
    const struct group_report leader = {
        .term = 5, .configuration_index = 40, .servers = {4, 2, 1}, .n_voters = 3, .n_servers = 3};
    const struct surveyed_replica agrees = {leader, 9};
    struct surveyed_replica others[] = {agrees, agrees, agrees, {{0}, 0}};
    assert_true(move_may_end(&set, &leader, others));

    struct group_report with_standby = leader, with_leaver = leader;
    with_standby.servers[with_standby.n_servers++] = 3;
    with_leaver.servers[0] = 3;
    assert_false(move_may_end(&set, &with_standby, others));
    assert_false(move_may_end(&set, &with_leaver, others));

    others[2].list_version = 8;
    assert_false(move_may_end(&set, &leader, others));
    others[2] = agrees;
    others[2].report.configuration_index = 41;
    assert_false(move_may_end(&set, &leader, others));
    others[2] = agrees;
    others[2].report.term = 6;
    assert_false(move_may_end(&set, &leader, others));
}

/* @node_id leads @group, of two. */
static void report_settled(uint64_t node_id, uint32_t group, uint64_t settled_in, uint64_t of_all)
{
    struct group_report held = {.group = group,
        .term = 1,
        .leader_id = node_id,
        .groups_known = 2,
        .last_batch = 50 + group,
        .settled_in = settled_in};
    struct node_report report = {
        .list_version = 1, .groups_known = 2, .held = &held, .n_held = 1, .settled_in = of_all};
    struct buf encoded = {0};
    report_encode(&report, &encoded);
    assert_true(roster_on_report(&bystander, node_id, buf_bytes(&encoded), 1));
    buf_deinit(&encoded);
}

TEST_WITH(an_incarnation_is_settled_when_each_group_has_said_so, open_bystander, close_bystander)
{
    report_settled(1, 0, 7, 0);
    report_settled(2, 1, 0, 0);
    assert_int_equal(roster_last_heard(&bystander, 1).settled_in, 0);
    report_settled(1, 0, 7, 6); /* what node 1 knows from before this node's start */
    assert_int_equal(roster_last_heard(&bystander, 1).settled_in, 6);
    report_settled(2, 1, 7, 6);
    report_settled(1, 0, 8, 6);
    roster_on_link(&bystander, 2);
    assert_int_equal(roster_last_heard(&bystander, 1).settled_in, 7);
    assert_int_equal(roster_last_heard(&bystander, 1).last_batch, 51);
}
