/* The list of nodes, and the rules for its changes. */
#include <stdio.h>
#include <string.h>

#include "proto/cluster/cluster_nodes_change.h"
#include "proto/test/test.h"

/* A list is written with a letter for each id from 1 on: Voter, Standby, Joining, Drained, Leaving, or - for
 * gone. In lower case: the node does not answer. Both groups have followed the list. */
struct world {
    struct cluster_nodes m, next;
    struct cluster_nodes_group groups[2];
    struct cluster_nodes_view view;
    char why[LIMIT_REFUSAL_BYTES];
};

static const char letters[] = "JSDL";

static void world_init(struct world *w, const char *text)
{
    *w = (struct world){
        .m.version = 1, .groups[0].current = true, .view = {.groups = w->groups, .group_count = 2}};
    for (unsigned id = 1; id <= strlen(text); id++) {
        char peer[16], client[16], letter = (char)(text[id - 1] & ~0x20);
        snprintf(peer, sizeof peer, "n%u:1", id);
        snprintf(client, sizeof client, "n%u:2", id);
        struct cluster_node *node = cluster_nodes_insert(&w->m, id, peer, client, NULL);
        if (text[id - 1] == '-') {
            cluster_nodes_erase(&w->m, id);
            continue;
        }
        node->voter = letter == 'V';
        node->state = node->voter ? NODE_UP : (enum cluster_node_state)(strchr(letters, letter) - letters);
        node_ids_add(node->voter ? &w->groups[0].voters : &w->groups[0].standbys, id);
        if (letter == text[id - 1]) {
            node_ids_add(&w->view.answering, id);
        }
    }
    w->view.able = w->view.answering;
    w->groups[1] = w->groups[0];
}

static void assert_list(const struct cluster_nodes *m, const char *expected)
{
    char text[16] = "";
    for (uint64_t id = 1; id < cluster_nodes_next_id(m); id++) {
        const struct cluster_node *node = cluster_nodes_find(m, id);
        text[id - 1] = (char)(cluster_nodes_is_gone(m, id) ? '-' : node->voter ? 'V' : letters[node->state]);
    }
    assert_string_equal(text, expected);
}

static enum cluster_nodes_verdict decide(struct world *w, const struct cluster_nodes_change *change)
{
    return cluster_nodes_change(&w->m, change, &w->view, &w->next, w->why);
}

struct set {
    const char *before;
    struct cluster_nodes_change change;
    const char *result;
};

#define ON(what, ...) {.action = NODES_##what, .id = __VA_ARGS__}
#define NEW_ADDRESSES .peer = "new:1", .client = "[::1]:2"

TEST(a_change_is_made_once_however_often_it_is_asked_for)
{
    static const struct set replica_sets[] = {
        {"VVV", ON(ADD, 4, NEW_ADDRESSES), "VVVJ"},
        {"VVVj", ON(ADD, 5, NEW_ADDRESSES), "VVVJJ"},
        {"VVVj", ON(REMOVE, 4), "VVV-"},
        {"VVVSj", ON(DRAIN, 1), "DVVVJ"},
        {"VVVVV", ON(DRAIN, 2), "VDVVS"},
        {"vVVVV", ON(REMOVE, 5), "SVVVL"},
        {"VVVvv", ON(DRAIN, 4), "VVVDS"},
        {"vVVs", ON(DRAIN, 4), "VVVD"},
        {"DVVV", ON(UNDRAIN, 1), "SVVV"},
        {"LVVVS", ON(UNDRAIN, 1), "VVVVV"},
        {"VvV", ON(REPLACE, 2, .new_id = 4), "V-VJ"},
        {"vVVVVSSSS", ON(REPLACE, 1, .new_id = 10, NEW_ADDRESSES), "-VVVVVSSSJ"},
        {"VvV", ON(MOVE, 2, .peer = "new:1"), "VVV"},
    };
    for (size_t i = 0; i < sizeof replica_sets / sizeof *replica_sets; i++) {
        struct world w;
        world_init(&w, replica_sets[i].before);
        assert_int_equal(decide(&w, &replica_sets[i].change), NODES_CHANGED);
        assert_list(&w.next, replica_sets[i].result);
        w.m = w.next;
        assert_int_equal(decide(&w, &replica_sets[i].change), NODES_UNCHANGED);
        assert_int_equal(w.next.version, 2);
    }
}

TEST(a_refusal_names_its_cause)
{
    static const struct set replica_sets[] = {
        {"VVVJ", ON(DRAIN, 3), "3 replicas need 3 nodes, 2 would be left"},
        {"VVv", ON(REMOVE, 3), "node replace"},
        {"vVVS", ON(DRAIN, 2), "node 1 is needed, which does not answer"},
        {"vVVs", ON(REMOVE, 1), "node 4 is needed"},
        {"VVVJ", ON(DRAIN, 4), "has not joined"},
        {"VVVd", ON(UNDRAIN, 4), "does not answer"},
        {"VVV", ON(REMOVE, 4), "there is no node 4"},
        {"VVV", ON(ADD, 3, NEW_ADDRESSES), "such as 4"},
        {"V-VV", ON(ADD, 2, NEW_ADDRESSES), "never used again: take 5"},
        {"VVV", ON(ADD, 0, NEW_ADDRESSES), "from 1 to"},
        {"VVV", ON(ADD, UINT64_C(1) << 32, NEW_ADDRESSES), "from 1 to"},
        {"VVVVVSSSS", ON(ADD, 10, NEW_ADDRESSES), "at most 9"},
        {"VVV", ON(ADD, 4, .peer = "a:1"), "needs --client"},
        {"VVV", ON(ADD, 4, .peer = "a b:1"), "needs --peer"},
        {"VVV", ON(ADD, 4, .peer = "0.0.0.0:1"), "no other machine"},
        {"VVV", ON(ADD, 4, .peer = "a:1", .client = "N2:1"), "node 2 has the address"},
        {"VVV", ON(ADD, 4, .peer = "a:1", .client = "a:1"), "node 4 has the address"},
        {"VVV", ON(ADD, 4, NEW_ADDRESSES, .redis = "a:3"), "no Redis port"},
        {"VVV", ON(REPLACE, 2, .new_id = 4), "is running"},
        {"VvV", ON(REPLACE, 2, .new_id = 2), "another id"},
        {"Vvv", ON(REPLACE, 2, .new_id = 4), "1 of 3 votes"},
        {"V-VJ", ON(REPLACE, 2, .new_id = 5), "was removed"},
        {"VVV", ON(MOVE, 2, .peer = "a:1"), "stop it first"},
        {"VVV", {.id = 1}, "does not know"},
    };
    for (size_t i = 0; i < sizeof replica_sets / sizeof *replica_sets; i++) {
        struct world w;
        world_init(&w, replica_sets[i].before);
        if (decide(&w, &replica_sets[i].change) != NODES_REFUSED ||
            strstr(w.why, replica_sets[i].result) == NULL) {
            fail_msg("'%s' in the place of '%s'", w.why, replica_sets[i].result);
        }
    }
}

TEST(a_node_goes_only_when_every_group_can_spare_it)
{
    const struct cluster_nodes_change replace = ON(REPLACE, 3, .new_id = 5);
    struct world w;
    world_init(&w, "VVvl");
    w.groups[1].current = false;
    assert_int_equal(decide(&w, &replace), NODES_NOT_NOW);
    assert_false(cluster_nodes_advance(&w.m, &w.view, &w.next));
    w.groups[1].current = true;
    node_ids_add(&w.groups[1].voters, 4);
    assert_int_equal(decide(&w, &replace), NODES_REFUSED);
    assert_false(cluster_nodes_advance(&w.m, &w.view, &w.next));
    w.groups[1].voters.n--;
    assert_true(cluster_nodes_advance(&w.m, &w.view, &w.next));
    assert_list(&w.next, "VVV-");
}

TEST(a_node_is_up_when_it_has_caught_up_and_may_take_a_dead_ones_vote)
{
    struct world w;
    world_init(&w, "VvVjJ");
    w.view.able.n--;
    assert_false(cluster_nodes_advance(&w.m, &w.view, &w.next));
    w.view.able.n++;
    assert_true(cluster_nodes_advance(&w.m, &w.view, &w.next));
    assert_list(&w.next, "VSVJV");
}

TEST(a_standby_is_not_cut_off_if_its_promotion_would_end_the_quorum)
{
    struct world w;
    world_init(&w, "VvVs");
    assert_int_equal(decide(&w, &(struct cluster_nodes_change)ON(REPLACE, 4, .new_id = 5)), NODES_REFUSED);
    cluster_nodes_erase(&w.m, 4);
    assert_int_equal(decide(&w, &(struct cluster_nodes_change)ON(REPLACE, 2, .new_id = 5)), NODES_NOT_NOW);
    world_init(&w, "VvVl");
    cluster_nodes_erase(&w.m, 2);
    assert_false(cluster_nodes_advance(&w.m, &w.view, &w.next));
}

TEST(an_edited_file_does_not_become_the_first_list)
{
    struct world w;
    world_init(&w, "VVV");
    w.m.version = 0;
    cluster_nodes_insert(&w.m, 4, "new:1", "[::1]:2", NULL);
    assert_int_equal(decide(&w, &(struct cluster_nodes_change)ON(ADD, 4, NEW_ADDRESSES)), NODES_REFUSED);
}

TEST(the_largest_list_is_encoded_and_forgets_no_removed_id)
{
    enum { REMOVED = 200 };
    char address[CLUSTER_NODE_ADDRESS_BYTES];
    snprintf(address, sizeof address, "%0*d:65535", LIMIT_HOST_BYTES, 0);
    struct cluster_nodes m = {.version = UINT64_MAX}, back;
    for (unsigned i = 0; i < REMOVED; i++) {
        cluster_nodes_erase(
            &m, cluster_nodes_insert(&m, UINT32_MAX - 1 - i * 37 % REMOVED, "a:1", "a:2", NULL)->id);
    }
    for (unsigned i = 0; i < LIMIT_REPLICAS; i++) {
        cluster_nodes_insert(&m, INT32_MAX - i, address, address, address);
    }
    struct buf encoded = {0};
    cluster_nodes_encode(&m, &encoded);
    assert_false(cluster_nodes_decode(bytes_of(encoded.data, encoded.len - 1), &back));
    assert_true(cluster_nodes_decode(buf_bytes(&encoded), &back));
    for (unsigned i = 0; i < REMOVED; i++) {
        assert_true(cluster_nodes_is_gone(&back, UINT32_MAX - 1 - i));
    }
    assert_false(cluster_nodes_is_gone(&back, INT32_MAX) || cluster_nodes_is_gone(&back, UINT32_MAX));
    assert_string_equal(back.nodes[8].redis, address);
    buf_deinit(&encoded);
}

static bool survives_encoding(const struct cluster_nodes *m, struct cluster_nodes *back)
{
    struct buf encoded = {0};
    cluster_nodes_encode(m, &encoded);
    bool valid = cluster_nodes_decode(buf_bytes(&encoded), back);
    buf_deinit(&encoded);
    return valid;
}

TEST(the_largest_placement_is_encoded_with_all_its_fields)
{
    static struct cluster_nodes m, back;
    char address[CLUSTER_NODE_ADDRESS_BYTES];
    snprintf(address, sizeof address, "%0*d:65535", LIMIT_HOST_BYTES, 0);
    for (unsigned i = 0; i < NODES_GONE_MAX; i++) {
        cluster_nodes_erase(&m, cluster_nodes_insert(&m, INT32_MAX - i, "a:1", "a:2", NULL)->id);
    }
    for (unsigned i = 0; i < LIMIT_NODES; i++) {
        struct cluster_node *node = cluster_nodes_insert(&m, UINT32_MAX - i, address, address, address);
        snprintf(node->zone, sizeof node->zone, "%0*u", NODE_ZONE_BYTES - 1, i);
    }
    struct placement *p = &m.placement;
    p->replicas = 5;
    p->born = 3;
    p->n_replica_sets = LIMIT_GROUPS;
    p->groups_wanted = 200;
    p->paused = true;
    for (uint32_t g = 0; g < LIMIT_GROUPS; g++) {
        struct replica_set *set = &p->replica_sets[g];
        for (; set->n_nodes < LIMIT_REPLICAS; set->n_nodes++) {
            set->nodes[set->n_nodes] = UINT32_MAX - (g + set->n_nodes) % LIMIT_NODES;
        }
        set->n_voters = 5;
        set->moving = true;
        set->version = UINT64_MAX - g;
        set->floor = (struct log_floor){UINT64_MAX - 1, UINT64_MAX - 2};
    }
    assert_true(survives_encoding(&m, &back));
    assert_memory_equal(&back.placement, p, sizeof *p);
    assert_string_equal(back.nodes[7].zone, m.nodes[7].zone);

    p->splitting = true; /* beyond the limit */
    assert_false(survives_encoding(&m, &back));
    p->n_replica_sets--;
    assert_true(survives_encoding(&m, &back) && back.placement.splitting);
    p->replica_sets[9].moving = false; /* although nodes leave */
    assert_false(survives_encoding(&m, &back));
    p->replica_sets[9] = (struct replica_set){.nodes = {1, 2, 1}, .n_voters = 3, .n_nodes = 3};
    assert_false(survives_encoding(&m, &back));
    p->replicas = 0; /* too many nodes for a list without a placement */
    assert_false(survives_encoding(&m, &back));
}
