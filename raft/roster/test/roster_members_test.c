/* Hosts that follow a list of members, with real folders and sockets. The test plays group 0's part. */
#include <string.h>
#include <unistd.h>

#include "proto/base/clock.h"
#include "proto/test/test.h"
#include "raft/roster/nodes_query.h"
#include "raft/raft_host_private.h"
#include "raft/test/test_cluster.h"

static struct test_cluster c;
static struct cluster_nodes list;

static struct roster *roster_of(struct test_node *n)
{
    return raft_host_roster(n->host);
}

static struct replica *replica_of(struct test_node *n)
{
    return raft_host_replica(n->host, 0);
}

static void apply_list(struct test_node *n)
{
    list.version++;
    roster_set_nodes(roster_of(n), &list, clock_boot_ms());
}

/* Returns the leader. */
static struct test_node *open_founders(void)
{
    test_cluster_open(&c, 1);
    test_cluster_open_nodes(&c);
    list = (struct cluster_nodes){0};
    for (unsigned i = 0; i < TEST_NODES; i++) {
        cluster_nodes_insert(&list, c.nodes[i].id, c.nodes[i].address, "client:1", NULL);
    }
    test_propose(&c, 0, 10, 64);
    TEST_WAIT(&c, test_applied(&c, 0, 10) && test_leader(&c, 0) != NULL);
    return test_leader(&c, 0);
}

static struct cluster_node *add_joining(uint64_t id, const char *address)
{
    struct cluster_node *added = cluster_nodes_insert(&list, id, address, "client:1", NULL);
    added->state = NODE_JOINING;
    added->voter = false;
    return added;
}

static enum handshake_verdict ask(const struct test_node *n, uint64_t as_id, struct stored_nodes *copy)
{
    struct cluster_nodes_query query = {
        .self = {.cluster_hash = handshake_cluster_hash("test"),
            .node_id = as_id,
            .group_count = 1,
            .election_timeout_ms = c.config.election_timeout_ms},
        .trust = &(struct peer_trust){0},
        .addresses = {n->address},
        .n_addresses = 1,
        .copy = copy,
    };
    do {
        cluster_nodes_query_run(&query, &c.loop);
    } while (strcmp(query.error, "no answer in time") == 0);
    assert_string_equal(query.error, "");
    return query.verdict;
}

/* Start the closed node @n as the new node @id, at the same address. Only @seed is told. */
static struct cluster_node *replace(struct test_node *n, uint64_t id, struct test_node *seed)
{
    struct stored_nodes copy = {0};
    assert_int_equal(ask(seed, id, &copy), HANDSHAKE_SENDER);
    cluster_nodes_erase(&list, n->id);
    struct cluster_node *added = add_joining(id, n->address);
    apply_list(seed);
    assert_int_equal(ask(seed, id, &copy), HANDSHAKE_ACCEPTED);
    test_node_wipe(n);
    n->id = c.peers[n - c.nodes].id = id;
    struct raft_host_config config = c.config;
    config.copy = &copy;
    test_node_open_as(n, &config);
    return added;
}

TEST(a_replacement_joins_and_has_no_vote_when_it_is_emptied_later)
{
    struct test_node *a = open_founders(), *n = test_other(&c, a), *b = test_other(&c, n);
    test_node_close(n);
    struct cluster_node *added = replace(n, 7, a);
    TEST_WAIT(&c, test_standing(n) == STANDING_VOTER && test_applied(&c, 0, 10));
    assert_true(test_logged(n, "reason=new-node"));
    added->state = NODE_UP;
    added->voter = true;
    apply_list(a);
    TEST_WAIT(
        &c, replica_role_of(replica_of(b), 7) == CONFIG_VOTER && roster_of(b)->copy.members.version == 2);
    TEST_WAIT(&c, replica_of(b)->raft.configuration.n == 3); /* the dead voter may go last */

    test_node_close(b);
    test_propose(&c, 0, 1, 64);
    TEST_WAIT(&c, test_applied(&c, 0, 11));
    test_node_close(a);
    test_node_close(n);
    test_node_wipe(n);
    test_node_open(n); /* its file has other nodes than the first ones */
    test_node_open(b);
    TEST_WAIT(
        &c, test_standing(n) == STANDING_CATCHING_UP && raft_state(&replica_of(b)->raft) == RAFT_CANDIDATE);
    assert_int_equal(raft_last_index(&replica_of(n)->raft), 0);
    uint64_t until_ms = clock_boot_ms() + c.config.election_timeout_ms;
    TEST_WAIT(&c, clock_boot_ms() > until_ms);
    assert_int_equal(raft_state(&replica_of(b)->raft), RAFT_CANDIDATE);
    test_node_open(a);
    TEST_WAIT(&c, test_standing(n) == STANDING_VOTER && test_applied(&c, 0, 11));
    test_cluster_close(&c);
}

TEST(a_lagging_node_learns_the_list_from_a_node_that_it_never_heard_of)
{
    struct test_node *a = open_founders(), *n = test_other(&c, a), *lagging = test_other(&c, n);
    uint64_t old_id = n->id;
    test_node_close(lagging);
    test_node_close(n);
    replace(n, 7, a);
    test_node_close(a);
    c.peers[n - c.nodes].id = old_id;
    test_node_open(lagging);
    TEST_WAIT(&c, test_logged(lagging, "peer-connected peer=7"));
    test_node_close(n);
    test_node_close(lagging);
    test_node_open(lagging);
    assert_non_null(roster_find_peer(roster_of(lagging), 7));
    assert_null(roster_find_peer(roster_of(lagging), old_id));
    test_cluster_close(&c);
}

TEST(a_join_that_stops_between_its_first_term_and_its_first_entry_goes_on)
{
    struct test_node *a = open_founders(), *n = test_other(&c, a);
    test_node_close(n);
    replace(n, 7, a);
    struct raft_io *io = replica_of(n)->raft.io;
    assert_true(io->set_term(io, 1) == 0 && io->set_term(io, 2) == 0);
    struct identity identity = roster_of(n)->identity;
    identity.standing = STANDING_VOTER;
    assert_int_equal(data_dir_save(&n->host->dir, &identity, NULL, 0), STATUS_OK);
    test_node_close(n);
    test_node_open(n);
    assert_int_equal(test_standing(n), STANDING_CATCHING_UP);
    TEST_WAIT(&c, test_standing(n) == STANDING_VOTER && test_applied(&c, 0, 10));
    test_cluster_close(&c);
}

TEST(a_removed_node_is_told_and_its_folder_remembers)
{
    struct test_node *a = open_founders(), *n = test_other(&c, a);
    cluster_nodes_erase(&list, n->id);
    apply_list(a);
    assert_false(roster_on_message(roster_of(a), n->id, roster_of(n)->identity.folder_id));
    TEST_WAIT(&c, n->refused[0] != '\0');
    assert_string_equal(n->refused, roster_removed_text);
    test_node_close(n);
    struct stored_nodes copy = {0};
    assert_true(ask(a, n->id, &copy) == HANDSHAKE_GONE && copy.removed);

    const struct data_dir_owner anybody = {.cluster = "test", .group_count = 1};
    struct data_dir_contents found;
    char text[512];
    assert_int_equal(data_dir_check(n->dir, &anybody, &found, text, sizeof text), STATUS_OK);
    assert_true(found.node_id == n->id && found.copy.removed);
    snprintf(text, sizeof text, "%s/members", n->dir);
    assert_int_equal(truncate(text, STORED_NODES_HEAD_BYTES + 1), 0);
    assert_int_equal(data_dir_check(n->dir, &anybody, &found, text, sizeof text), STATUS_INVALID);
    assert_non_null(strstr(text, "members is damaged"));
    test_cluster_close(&c);
}

TEST(the_loss_of_voters_that_were_to_be_demoted_can_be_accepted)
{
    open_founders();
    list.nodes[1].voter = list.nodes[2].voter = false;
    apply_list(&c.nodes[0]);
    c.config.accept_loss = true;
    for (unsigned i = 0; i < TEST_NODES; i++) {
        test_node_close(&c.nodes[i]);
    }
    test_node_wipe(&c.nodes[1]);
    test_node_wipe(&c.nodes[2]);
    test_cluster_open_nodes(&c);
    TEST_WAIT(&c, test_applied(&c, 0, 10));
    assert_true(test_logged(&c.nodes[0], "majority-emptied"));
    test_cluster_close(&c);
}

/* ---- One host, whose peers the test plays ---- */

static struct roster *open_alone(void)
{
    test_cluster_open(&c, 1);
    test_node_open(&c.nodes[0]);
    list = (struct cluster_nodes){0};
    for (unsigned i = 0; i < TEST_NODES; i++) {
        cluster_nodes_insert(&list, c.nodes[i].id, c.nodes[i].address, "client:1", NULL);
    }
    return roster_of(&c.nodes[0]);
}

TEST(a_node_that_is_killed_before_its_first_term_starts_again)
{
    open_alone();
    struct test_node *n = &c.nodes[0];
    char segment[256], kept[256];
    snprintf(segment, sizeof segment, "%s/group-0/open-1", n->dir);
    snprintf(kept, sizeof kept, "%s/kept", n->dir);
    TEST_WAIT(&c, link(segment, kept) == 0);
    test_node_close(n); /* unlike a kill, this removes it */
    assert_int_equal(rename(kept, segment), 0);
    test_node_open(n);
    assert_int_equal(test_standing(n), STANDING_NEW);
    test_cluster_close(&c);
}

static void answer_with_clock(struct roster *r, uint64_t id, enum standing standing, uint64_t wall_ms)
{
    const struct handshake_ack ack = {
        .greeting = {
            .wall_ms = wall_ms, .folder_id = 100 + id, .standing = standing, .level = 1, .level_max = 2}};
    uint64_t now_ms = clock_boot_ms();
    assert_int_equal(roster_on_ack(r, id, &ack, now_ms, now_ms), HANDSHAKE_ACCEPTED);
    roster_poll(r, now_ms);
}

static void answer(struct roster *r, uint64_t id, enum standing standing)
{
    answer_with_clock(r, id, standing, 0);
}

TEST(with_a_list_empty_folders_found_no_cluster_and_only_voters_are_a_majority)
{
    struct roster *r = open_alone();
    add_joining(4, c.nodes[1].address);
    add_joining(5, c.nodes[2].address);
    apply_list(&c.nodes[0]);
    for (uint64_t id = 2; id <= 5; id++) {
        answer(r, id, STANDING_NEW);
    }
    assert_true(r->identity.standing == STANDING_NEW && raft_last_index(&r->config.replicas[0]->raft) == 0);
    for (uint64_t id = 3; id <= 5; id++) {
        answer(r, id, STANDING_CATCHING_UP);
    }
    assert_false(r->majority_emptied);
    answer(r, 2, STANDING_CATCHING_UP);
    answer(r, 4, STANDING_VOTER);
    answer(r, 5, STANDING_VOTER);
    assert_true(r->majority_emptied);
    test_cluster_close(&c);
}

TEST(nodes_that_come_and_go_leave_nothing_behind)
{
    struct roster *r = open_alone();
    answer(r, 2, STANDING_VOTER);
    for (uint64_t id = 4; id < 4 + 2 * LIMIT_REPLICAS; id++) {
        add_joining(id, c.nodes[1].address);
        apply_list(&c.nodes[0]);
        answer(r, id, STANDING_VOTER); /* and a greeting is under way */
        cluster_nodes_erase(&list, id);
        apply_list(&c.nodes[0]);
    }
    assert_true(r->n_peers == 2 && r->clock.n_peers == 1);
    assert_true(r->identity.peers[0].node_id == 2 && r->identity.peers[1].node_id == 0);
    TEST_WAIT(&c, !r->peers[0].greeting);
    test_cluster_close(&c);
}

TEST(older_lists_and_those_of_another_cluster_are_ignored)
{
    struct roster *r = open_alone();
    roster_set_cluster_tag(r, 11);
    apply_list(&c.nodes[0]);
    add_joining(4, c.nodes[1].address);
    struct greeting greeting = {.level_max = 2, .cluster_tag = 11, .members = list};
    assert_int_equal(roster_admit(r, 4, &greeting, 1), HANDSHAKE_SENDER);
    greeting.members.version++;
    greeting.cluster_tag = 12;
    assert_int_equal(roster_admit(r, 4, &greeting, 1), HANDSHAKE_CLUSTER_ID);
    assert_null(roster_find_peer(r, 4));
    greeting.cluster_tag = 11;
    assert_int_equal(roster_admit(r, 4, &greeting, 1), HANDSHAKE_ACCEPTED);
    test_cluster_close(&c);
}

static struct greeting voter_greeting(uint64_t folder_id, uint64_t tag)
{
    return (struct greeting){.folder_id = folder_id,
        .standing = STANDING_VOTER,
        .level = 1,
        .level_max = 2,
        .cluster_tag = tag,
        .members = list};
}

static enum handshake_verdict hello(struct roster *r, uint64_t id, struct greeting greeting)
{
    struct handshake_ack ack;
    roster_on_hello(r, id, &greeting, clock_boot_ms(), &ack);
    return ack.verdict;
}

TEST(founders_of_a_second_cluster_do_not_replace_the_real_folders)
{
    struct roster *r = open_alone();
    r->identity.standing = STANDING_VOTER;
    answer(r, 2, STANDING_VOTER);
    const struct greeting real = voter_greeting(102, 0);
    const struct handshake_ack second = {.greeting = voter_greeting(202, 0)};
    roster_set_cluster_tag(r, 11);
    assert_int_equal(roster_on_ack(r, 2, &second, 1, 1), HANDSHAKE_CLUSTER_ID);
    assert_int_equal(hello(r, 2, voter_greeting(202, 12)), HANDSHAKE_CLUSTER_ID);
    assert_int_equal(roster_admit(r, 3, &second.greeting, 1), HANDSHAKE_ACCEPTED); /* it may only lag */
    apply_list(&c.nodes[0]);
    assert_int_equal(hello(r, 2, second.greeting), HANDSHAKE_CLUSTER_ID);
    assert_int_equal(hello(r, 3, second.greeting), HANDSHAKE_CLUSTER_ID);
    assert_int_equal(roster_on_ack(r, 2, &second, 1, 1), HANDSHAKE_CLUSTER_ID);
    assert_int_equal(hello(r, 2, real), HANDSHAKE_ACCEPTED);
    test_cluster_close(&c);
}

TEST(the_list_of_a_stranger_only_holds_off_founding)
{
    struct roster *r = open_alone();
    add_joining(4, c.nodes[1].address);
    list.version = 1;
    assert_int_equal(hello(r, 4, voter_greeting(104, 11)), HANDSHAKE_SENDER);
    answer(r, 2, STANDING_NEW);
    answer(r, 3, STANDING_NEW);
    assert_true(r->copy.cluster_tag == 0 && r->copy.members.version == 0);
    assert_int_equal(raft_last_index(&r->config.replicas[0]->raft), 0);
    TEST_WAIT(&c, test_logged(&c.nodes[0], "node 4 is of a cluster"));
    const struct handshake_ack ack = {.greeting = voter_greeting(102, 11)};
    assert_int_equal(roster_on_ack(r, 2, &ack, 1, 1), HANDSHAKE_ACCEPTED);
    assert_true(r->copy.cluster_tag == 11 && r->copy.members.version == 1);
    test_cluster_close(&c);
}

TEST(a_list_keeps_its_tag)
{
    struct roster *r = open_alone();
    roster_set_cluster_tag(r, 11);
    apply_list(&c.nodes[0]);
    roster_set_cluster_tag(r, 12);
    assert_int_equal(r->copy.cluster_tag, 11);
    assert_non_null(strstr(c.nodes[0].refused, "different clusters"));
    test_cluster_close(&c);
}

TEST(a_stray_hello_changes_nothing)
{
    struct roster *r = open_alone();
    roster_set_cluster_tag(r, 11);
    list.version = 1;
    hello(r, 2, voter_greeting(102, 0));
    hello(r, 9, voter_greeting(109, 11));
    struct greeting too_new = voter_greeting(102, 11);
    too_new.level = too_new.level_max = 99;
    hello(r, 2, too_new);
    cluster_nodes_erase(&list, 1);
    hello(r, 2, voter_greeting(102, 11));
    assert_true(r->copy.members.version == 0 && !r->copy.removed);
    test_cluster_close(&c);
}

TEST(a_late_hello_of_a_lost_folder_does_not_replace_the_new_one)
{
    struct roster *r = open_alone();
    roster_set_cluster_tag(r, 11);
    apply_list(&c.nodes[0]);
    struct greeting emptied = voter_greeting(202, 11);
    emptied.standing = STANDING_CATCHING_UP;
    assert_int_equal(hello(r, 2, emptied), HANDSHAKE_ACCEPTED);
    hello(r, 2, voter_greeting(102, 11));
    assert_int_equal(hello(r, 2, emptied), HANDSHAKE_ACCEPTED);
    test_cluster_close(&c);
}

TEST(a_late_hello_does_not_replace_the_new_folder_of_a_joining_node)
{
    struct roster *r = open_alone();
    roster_set_cluster_tag(r, 11);
    list.nodes[1].state = NODE_JOINING;
    list.nodes[1].voter = false;
    apply_list(&c.nodes[0]);
    struct greeting emptied = voter_greeting(202, 11);
    emptied.standing = STANDING_NEW;
    assert_int_equal(hello(r, 2, emptied), HANDSHAKE_ACCEPTED);
    hello(r, 2, voter_greeting(102, 11));
    assert_int_equal(hello(r, 2, emptied), HANDSHAKE_ACCEPTED);
    assert_int_equal(hello(r, 2, voter_greeting(202, 11)), HANDSHAKE_ACCEPTED);
    assert_int_equal(hello(r, 2, voter_greeting(102, 11)), HANDSHAKE_FOLDER);
    test_cluster_close(&c);
}

TEST(advice_names_the_way_out)
{
    char text[ROSTER_TEXT_BYTES];
    roster_explain(&(struct roster){.majority_emptied = true}, text);
    assert_non_null(strstr(text, "`wbclient recover --dry-run`"));
    assert_non_null(strstr(handshake_verdict_text(HANDSHAKE_ADDRESS), "restart"));
}

/* Nodes 1, 2 and 3 get a zone each, and nodes 4 to 7 join the zone of @crowded_id. */
static struct roster *open_with_crowded_zone(uint64_t crowded_id)
{
    struct roster *r = open_alone();
    for (uint64_t id = 1; id <= 7; id++) {
        struct cluster_node *node = id <= 3 ? &list.nodes[id - 1] : add_joining(id, c.nodes[1].address);
        snprintf(node->zone, sizeof node->zone, "zone-%d", (int)(id <= 3 ? id : crowded_id));
    }
    apply_list(&c.nodes[0]);
    return r;
}

enum { DAY_MS = 24 * 3600 * 1000 };

TEST(the_wrong_clock_of_a_machine_with_most_nodes_is_not_used)
{
    for (uint64_t wrong_id = 1; wrong_id <= 2; wrong_id++) {
        struct roster *r = open_with_crowded_zone(wrong_id);
        uint64_t right_ms = clock_wall_ms(), wrong_ms = right_ms + DAY_MS;
        for (uint64_t id = 7; id >= 2; id--) {
            answer_with_clock(r, id, STANDING_NEW, id > 3 || id == wrong_id ? wrong_ms : right_ms);
            uint64_t used_ms =
                cluster_clock_wall_ms(&r->clock, wrong_id == 1 ? wrong_ms : right_ms, clock_boot_ms());
            assert_in_range(used_ms, id == 2 ? right_ms : 0, right_ms + DAY_MS / 2);
        }
        test_cluster_close(&c);
    }
}

TEST(clocks_are_counted_anew_when_zones_change)
{
    struct roster *r = open_with_crowded_zone(3);
    strcpy(list.nodes[1].zone, "zone-1");
    apply_list(&c.nodes[0]);
    for (uint64_t id = 2; id <= 7; id++) {
        answer(r, id, STANDING_NEW);
    }
    assert_int_equal(r->clock.n_peers, 6);
    strcpy(list.nodes[1].zone, "zone-2");
    apply_list(&c.nodes[0]);
    assert_int_equal(r->clock.n_peers, 2);
    test_cluster_close(&c);
}
