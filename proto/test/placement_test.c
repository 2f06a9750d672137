/* The planner, and operators' changes under a placement, against a model of groups that follow the list.
 * Each list that a test makes is checked against the rules of safety. */
#include <stdlib.h>
#include <string.h>

#include "proto/cluster/placement.h"
#include "proto/slot.h"
#include "proto/test/seed.h"
#include "proto/test/test.h"

enum { TICK_MS = 100, IDS_MAX = 256 };

struct cluster {
    struct cluster_nodes m, next;
    struct cluster_nodes_view view;
    struct cluster_nodes_group groups[LIMIT_GROUPS];
    struct placement_pace pace;
    uint64_t now_ms, random;
    unsigned zones; /* node N is in the zone N % zones */
    bool dead[IDS_MAX];
    unsigned moves, holds_most; /* so far; nodes that leave a group count as holding it */
    char why[LIMIT_REFUSAL_BYTES];
};

static int create_cluster(void **state)
{
    *state = malloc(sizeof(struct cluster));
    return *state == NULL;
}

static int destroy_cluster(void **state)
{
    free(*state);
    return 0;
}

#define CLUSTER_TEST(name) TEST_WITH(name, create_cluster, destroy_cluster)

/* ---- The rules ---- */

static bool replica_set_has_voter(const struct replica_set *set, uint64_t id)
{
    for (unsigned i = 0; i < set->n_voters; i++) {
        if (set->nodes[i] == id) {
            return true;
        }
    }
    return false;
}

static void check_end_of_move(const struct cluster *c, uint32_t g)
{
    const struct placement *p = &c->m.placement;
    const struct replica_set *after = &c->next.placement.replica_sets[g];
    assert_int_not_equal(c->groups[g].settled.index, 0);
    assert_int_equal(after->n_nodes, after->n_voters);
    assert_int_equal(after->version, p->replica_sets[g].version);
    assert_true(after->floor.index >= c->groups[g].settled.index &&
                after->floor.index >= p->replica_sets[g].floor.index);
    assert_true(c->view.groups_known <= p->n_replica_sets);
    for (uint32_t offshoot = p->born; offshoot < p->n_replica_sets; offshoot++) {
        assert_true(slot_origin(p->born, offshoot) != g || p->replica_sets[offshoot].floor.index != 0);
    }
}

static void check_set_change(struct cluster *c, uint32_t g)
{
    const struct replica_set *before = &c->m.placement.replica_sets[g],
                             *after = &c->next.placement.replica_sets[g];
    bool same_voters = before->n_voters == after->n_voters;
    for (unsigned i = 0; i < after->n_voters; i++) {
        uint64_t id = after->nodes[i];
        if (!replica_set_has_voter(before, id)) {
            same_voters = false;
            c->moves++;
            assert_int_equal(cluster_nodes_find(&c->m, id)->state, NODE_UP);
            assert_true(node_ids_has(&c->view.able, id) && !node_ids_has(&c->view.disk_low, id));
        }
    }
    assert_int_equal(after->version, same_voters ? before->version : c->next.version);
    if (before->moving && !after->moving) {
        check_end_of_move(c, g);
        return;
    }
    assert_int_equal(after->moving, before->moving || !same_voters);
    assert_memory_equal(&after->floor, &before->floor, sizeof after->floor);
    for (unsigned i = 0; i < before->n_nodes; i++) {
        assert_true(
            replica_set_names(after, before->nodes[i]) || cluster_nodes_is_gone(&c->m, before->nodes[i]));
    }
}

static void check_splits(const struct cluster *c)
{
    const struct placement *before = &c->m.placement, *after = &c->next.placement;
    uint32_t origin = slot_origin(before->born, before->n_replica_sets);
    const struct replica_set *set = &before->replica_sets[origin];
    assert_int_equal(
        after->n_replica_sets, before->n_replica_sets + (c->view.groups_known > before->n_replica_sets));
    if (after->n_replica_sets > before->n_replica_sets) {
        const struct replica_set *offshoot = &after->replica_sets[before->n_replica_sets];
        assert_true(offshoot->n_nodes == set->n_nodes && offshoot->n_voters == set->n_voters);
        assert_memory_equal(offshoot->nodes, set->nodes, set->n_nodes * sizeof *set->nodes);
        assert_true(offshoot->moving && offshoot->floor.index == 0 && offshoot->version == c->next.version);
        assert_false(after->splitting);
    } else if (after->splitting && !before->splitting) {
        assert_true(!set->moving && c->groups[origin].leader_id != 0 && c->groups[origin].may_split);
        for (unsigned i = 0; i < set->n_voters; i++) {
            assert_false(node_ids_has(&c->view.disk_low, set->nodes[i]));
        }
        assert_true(!before->paused && before->n_replica_sets < before->groups_wanted);
    }
}

static unsigned groups_held(const struct cluster_nodes *m, uint64_t id)
{
    unsigned n = 0;
    for (uint32_t g = 0; g < m->placement.n_replica_sets; g++) {
        n += cluster_node_holds(m, id, g);
    }
    return n;
}

/* Check c->next, which the planner has made. */
static void check_plan(struct cluster *c)
{
    assert_true(placement_in_transition(&c->m) || c->view.groups_known > c->m.placement.n_replica_sets);
    check_splits(c);
    for (uint32_t g = 0; g < c->m.placement.n_replica_sets; g++) {
        check_set_change(c, g);
    }
    for (const struct cluster_node *node = c->m.nodes; node < c->m.nodes + c->m.n_nodes; node++) {
        unsigned held = groups_held(&c->next, node->id);
        assert_true(
            cluster_nodes_find(&c->next, node->id) != NULL || (held == 0 && node->state == NODE_LEAVING));
        c->holds_most = held > c->holds_most ? held : c->holds_most;
    }
}

/* ---- The model ---- */

static void see_nodes(struct cluster *c)
{
    c->view.able.n = 0;
    for (unsigned i = 0; i < c->m.n_nodes; i++) {
        if (!c->dead[c->m.nodes[i].id]) {
            node_ids_add(&c->view.able, c->m.nodes[i].id);
        }
    }
    c->view.answering = c->view.able;
}

/* Make c->next the list, by way of its encoding. */
static void take_next(struct cluster *c)
{
    assert_int_equal(c->next.version, c->m.version + 1);
    for (uint32_t g = 0; g < c->next.placement.n_replica_sets; g++) {
        if (c->next.placement.replica_sets[g].version == c->next.version) {
            c->groups[g].settled = (struct log_floor){0, 0};
        }
    }
    struct buf encoded = {0};
    cluster_nodes_encode(&c->next, &encoded);
    assert_true(cluster_nodes_decode(buf_bytes(&encoded), &c->m));
    buf_deinit(&encoded);
    if (cluster_nodes_are_placed(&c->m)) {
        c->view.group_count = c->m.placement.n_replica_sets;
    }
    see_nodes(c);
}

static enum cluster_nodes_verdict operate(struct cluster *c, struct cluster_nodes_change change)
{
    enum cluster_nodes_verdict verdict = cluster_nodes_change(&c->m, &change, &c->view, &c->next, c->why);
    if (verdict == NODES_CHANGED) {
        take_next(c);
    }
    return verdict;
}

#define OPERATE(c, what, ...) operate(c, (struct cluster_nodes_change){.action = NODES_##what, __VA_ARGS__})
#define CHANGE(c, what, ...)  assert_int_equal(OPERATE(c, what, __VA_ARGS__), NODES_CHANGED)

static void assert_refused(const struct cluster *c, enum cluster_nodes_verdict verdict, const char *words)
{
    if (verdict != NODES_REFUSED || strstr(c->why, words) == NULL) {
        fail_msg("'%s' in the place of '%s'", c->why, words);
    }
}

static enum cluster_nodes_verdict add_node(struct cluster *c)
{
    char peer[32], client[32];
    unsigned id = (unsigned)cluster_nodes_next_id(&c->m);
    snprintf(peer, sizeof peer, "z%u:1%03u", id % c->zones, id);
    snprintf(client, sizeof client, "z%u:2%03u", id % c->zones, id);
    if (c->m.version == 0) {
        cluster_nodes_insert(&c->m, id, peer, client, NULL);
        return NODES_CHANGED;
    }
    return OPERATE(c, ADD, .id = id, .peer = peer, .client = client);
}

static void add_nodes_up_to(struct cluster *c, unsigned n)
{
    while (c->m.n_nodes < n) {
        assert_int_equal(add_node(c), NODES_CHANGED);
    }
}

/* A cluster without a placement, whose first five nodes vote. */
static struct cluster *cluster_init(void **state, unsigned nodes, unsigned zones, uint32_t born)
{
    struct cluster *c = memset(*state, 0, sizeof *c);
    c->zones = zones;
    c->now_ms = TICK_MS;
    c->view = (struct cluster_nodes_view){.groups = c->groups, .group_count = born, .groups_known = born};
    add_nodes_up_to(c, nodes);
    for (unsigned i = nodes < 5 ? 3 : 5; i < nodes; i++) {
        c->m.nodes[i].voter = false;
    }
    c->m.version = 1;
    see_nodes(c);
    return c;
}

/* Group @g does what its replica set asks for, as far as its nodes live. */
static void follow_replica_set(struct cluster *c, uint32_t g)
{
    const struct replica_set *set = &c->m.placement.replica_sets[g];
    struct cluster_nodes_group *group = &c->groups[g];
    bool all_live = true;
    group->leader_id = group->voters.n = 0;
    for (unsigned i = 0; i < set->n_voters; i++) {
        node_ids_add(&group->voters, set->nodes[i]);
        if (node_ids_has(&c->view.able, set->nodes[i])) {
            group->leader_id = set->nodes[i];
        } else {
            all_live = false;
        }
    }
    group->current = group->leader_id != 0;
    group->may_split = true;
    group->settled = (struct log_floor){1, all_live ? c->now_ms + 1 : 0};
}

static void follow_replica_sets(struct cluster *c)
{
    for (uint32_t g = 0; g < c->m.placement.n_replica_sets; g++) {
        follow_replica_set(c, g);
    }
}

static bool plan_once(struct cluster *c)
{
    c->now_ms += TICK_MS;
    if (!placement_advance(&c->m, &c->view, &c->pace, c->now_ms, &c->next)) {
        return false;
    }
    check_plan(c);
    take_next(c);
    return true;
}

/* Plan as far as possible, with groups that do nothing. */
static void plan_all(struct cluster *c)
{
    for (int lists = 0; plan_once(c); lists++) {
        assert_in_range(lists, 0, 1000);
    }
}

/* Run until there has been no new list for 2 seconds. Returns the time up to the last list. */
static uint64_t run_to_rest(struct cluster *c)
{
    uint64_t start_ms = c->now_ms, last_ms = c->now_ms;
    while (c->now_ms < last_ms + 2000) {
        assert_in_range(c->now_ms - start_ms, 0, 1000 * 1000);
        uint64_t version = c->m.version;
        follow_replica_sets(c);
        c->view.groups_known +=
            c->m.placement.splitting && c->view.groups_known == c->m.placement.n_replica_sets;
        plan_all(c);
        last_ms = c->m.version != version ? c->now_ms : last_ms;
    }
    return last_ms - start_ms;
}

/* A cluster at rest, with @nodes nodes and as many groups as at its birth. */
static struct cluster *placed_cluster(void **state, unsigned nodes, unsigned zones, uint32_t born)
{
    struct cluster *c = cluster_init(state, 3, zones, born);
    CHANGE(c, SCALE, .replicas = 3);
    add_nodes_up_to(c, nodes);
    run_to_rest(c);
    return c;
}

static void kill_node(struct cluster *c, uint64_t id)
{
    c->dead[id] = true;
    see_nodes(c);
}

/* @expected is like "1 2 4 (3)": the voters, and then the nodes that leave. */
static void assert_set(const struct cluster *c, uint32_t g, const char *expected)
{
    const struct replica_set *set = &c->m.placement.replica_sets[g];
    struct buf text = {0};
    for (unsigned i = 0; i < set->n_nodes; i++) {
        buf_printf(&text, i < set->n_voters ? " %u" : " (%u)", set->nodes[i]);
    }
    assert_string_equal((const char *)text.data + 1, expected);
    buf_deinit(&text);
}

static void assert_to_do(const struct cluster *c, const char *expected)
{
    char text[LIMIT_REFUSAL_BYTES];
    assert_int_equal(placement_describe(&c->m, text), expected[0] != '\0');
    assert_string_equal(text, expected);
}

/* The forecast for a list that is at rest describes that list. */
static struct placement_forecast outcome_of(const struct cluster *c)
{
    struct placement_forecast f;
    assert_false(placement_in_transition(&c->m));
    assert_true(placement_forecast(&c->m, 0, 0, 0, &f));
    assert_int_equal(f.splits + f.moves, 0);
    return f;
}

/* ---- Operators ---- */

CLUSTER_TEST(the_first_placement_keeps_working_voters_and_leaders_and_names_every_node)
{
    struct cluster *c = cluster_init(state, 6, 3, 2);
    kill_node(c, 3);
    CHANGE(c, SCALE, .groups = 0);
    assert_set(c, 0, "1 2 4 (3) (5) (6)");
    assert_set(c, 1, "2 1 5 (3) (4) (6)");
    const struct replica_set *set = &c->m.placement.replica_sets[1];
    assert_true(set->moving && set->floor.index == 0 && set->version == c->m.version);
    assert_true(c->m.placement.born == 2 && c->m.placement.groups_wanted == 2 && c->m.nodes[5].voter);
    assert_int_equal(OPERATE(c, SCALE, .groups = 2, .replicas = 3), NODES_UNCHANGED);
}

CLUSTER_TEST(a_refusal_to_scale_names_its_cause)
{
    struct cluster *c = cluster_init(state, 4, 1, 3);
    assert_refused(c, OPERATE(c, PAUSE, .id = 0), "has not begun");
    assert_refused(c, OPERATE(c, SCALE, .id = 1), "must be 0");
    assert_refused(c, OPERATE(c, SCALE, .groups = 2), "3 to 256 groups");
    assert_refused(c, OPERATE(c, SCALE, .groups = 257), "3 to 256 groups");
    assert_refused(c, OPERATE(c, SCALE, .replicas = 4), "3 or 5");
    assert_refused(c, OPERATE(c, SCALE, .replicas = 5), "4 are up");
    add_nodes_up_to(c, LIMIT_REPLICAS);
    assert_refused(c, add_node(c), "`wbclient scale`");
    CHANGE(c, SCALE, .groups = 256);
    add_nodes_up_to(c, LIMIT_NODES);
    assert_refused(c, add_node(c), "at most 128");
    c = cluster_init(state, 5, 1, 3);
    CHANGE(c, SCALE, .replicas = 5);
    assert_refused(c, OPERATE(c, DRAIN, .id = 1), "5 replicas need 5 nodes, 4 would be left");
}

CLUSTER_TEST(a_running_node_can_change_its_zone_and_a_replacement_inherits_it)
{
    struct cluster *c = placed_cluster(state, 4, 1, 1);
    assert_refused(c, OPERATE(c, MOVE, .id = 4, .zone = "a b"), "name of a zone");
    CHANGE(c, MOVE, .id = 4, .zone = "east");
    assert_int_equal(OPERATE(c, MOVE, .id = 4, .zone = "east"), NODES_UNCHANGED);
    run_to_rest(c);
    assert_set(c, 0, "1 2 4");
    kill_node(c, 4);
    CHANGE(c, REPLACE, .id = 4, .new_id = 5);
    assert_string_equal(cluster_nodes_find(&c->m, 5)->zone, "east");
    assert_to_do(c, "group 0 needs a node in the place of node 4; node 5 is joining");
    plan_all(c);
    assert_set(c, 0, "1 2 5");
}

CLUSTER_TEST(only_the_groups_of_a_dead_node_must_be_able_to_spare_it)
{
    struct cluster *c = placed_cluster(state, 6, 3, 2);
    const struct replica_set *replica_sets = c->m.placement.replica_sets;
    kill_node(c, replica_sets[0].nodes[0]);
    kill_node(c, replica_sets[0].nodes[1]);
    kill_node(c, replica_sets[1].nodes[0]);
    assert_refused(c, OPERATE(c, REPLACE, .id = replica_sets[0].nodes[0], .new_id = 7), "1 of 3 votes");
    CHANGE(c, REPLACE, .id = replica_sets[1].nodes[0], .new_id = 7);
}

/* ---- Moves ---- */

/* One group on the nodes 1 to 3, which are in three zones. Node 4 is in the zone of node 1. */
static struct cluster *drain_in_three_zones(void **state)
{
    struct cluster *c = placed_cluster(state, 6, 3, 1);
    assert_set(c, 0, "1 2 3");
    CHANGE(c, DRAIN, .id = 1);
    return c;
}

CLUSTER_TEST(a_drain_waits_for_a_full_or_silent_node_rather_than_give_a_zone_a_majority)
{
    struct cluster *c = drain_in_three_zones(state);
    node_ids_add(&c->view.disk_low, 4);
    run_to_rest(c);
    assert_set(c, 0, "1 2 3");
    c->view.disk_low.n = 0;
    kill_node(c, 4);
    run_to_rest(c);
    assert_set(c, 0, "1 2 3");
    c->dead[4] = false;
    see_nodes(c);
    run_to_rest(c);
    assert_set(c, 0, "2 3 4");
}

CLUSTER_TEST(a_dead_voter_is_replaced_even_in_a_crowded_zone)
{
    struct cluster *c = drain_in_three_zones(state);
    node_ids_add(&c->view.disk_low, 4);
    kill_node(c, 1);
    run_to_rest(c);
    assert_set(c, 0, "2 3 5");
}

CLUSTER_TEST(a_group_does_not_split_while_one_of_its_nodes_is_short_of_disk)
{
    struct cluster *c = placed_cluster(state, 3, 3, 1);
    node_ids_add(&c->view.disk_low, 3);
    CHANGE(c, SCALE, .groups = 2);
    run_to_rest(c);
    assert_int_equal(c->m.placement.n_replica_sets, 1);
    c->view.disk_low.n = 0;
    run_to_rest(c);
    assert_int_equal(c->m.placement.n_replica_sets, 2);
}

CLUSTER_TEST(a_leaving_node_stays_until_its_groups_have_settled_elsewhere)
{
    struct cluster *c = placed_cluster(state, 4, 1, 1);
    struct log_floor floor = c->m.placement.replica_sets[0].floor;
    CHANGE(c, REMOVE, .id = 1);
    node_ids_add(&c->view.disk_low, 4);
    plan_all(c);
    assert_set(c, 0, "1 2 3");
    c->view.disk_low.n = 0;
    plan_all(c);
    assert_set(c, 0, "2 3 4 (1)");
    assert_to_do(c, "group 0 is settling on nodes 2, 3, 4; node 1 is leaving");
    c->groups[0].settled = (struct log_floor){floor.term, floor.index - 1};
    plan_all(c);
    assert_set(c, 0, "2 3 4");
    assert_memory_equal(&c->m.placement.replica_sets[0].floor, &floor, sizeof floor);
    assert_true(cluster_nodes_is_gone(&c->m, 1));
    assert_to_do(c, "");
}

CLUSTER_TEST(a_full_replica_set_takes_only_nodes_that_it_names)
{
    struct cluster *c = cluster_init(state, LIMIT_REPLICAS, 1, 1);
    CHANGE(c, SCALE, .replicas = 3);
    add_nodes_up_to(c, LIMIT_REPLICAS + 1);
    for (uint64_t id = 3; id <= LIMIT_REPLICAS; id++) {
        kill_node(c, id);
    }
    CHANGE(c, DRAIN, .id = 3);
    plan_all(c);
    assert_set(c, 0, "1 2 3 (4) (5) (6) (7) (8) (9)");
    c->dead[9] = false;
    see_nodes(c);
    plan_all(c);
    assert_set(c, 0, "1 2 9 (4) (5) (6) (7) (8) (3)");
}

CLUSTER_TEST(a_node_receives_one_replica_at_a_time)
{
    struct cluster *c = placed_cluster(state, 3, 1, 12);
    add_nodes_up_to(c, 5);
    plan_all(c);
    assert_true(groups_held(&c->m, 4) == 1 && groups_held(&c->m, 5) == 1);
}

CLUSTER_TEST(only_repairs_go_on_while_scaling_is_paused_or_a_flush_fails)
{
    for (int paused = 0; paused <= 1; paused++) {
        struct cluster *c = placed_cluster(state, 3, 1, 3);
        c->groups[2].flush_fails = !paused;
        if (paused) {
            CHANGE(c, PAUSE, .id = 0);
        }
        CHANGE(c, SCALE, .groups = 4);
        add_nodes_up_to(c, 4);
        run_to_rest(c);
        assert_true(groups_held(&c->m, 4) == 0 && c->m.placement.n_replica_sets == 3);
        CHANGE(c, DRAIN, .id = 1);
        run_to_rest(c);
        assert_int_equal(groups_held(&c->m, 1), 0);
        c->groups[2].flush_fails = false;
        assert_int_equal(OPERATE(c, RESUME, .id = 0), paused ? NODES_CHANGED : NODES_UNCHANGED);
        run_to_rest(c);
        assert_int_equal(c->m.placement.n_replica_sets, 4);
    }
}

/* ---- Splits ---- */

CLUSTER_TEST(the_first_split_waits_for_clients_of_several_slots_unless_it_is_forced)
{
    for (int forced = 0; forced <= 1; forced++) {
        struct cluster *c = placed_cluster(state, 3, 1, 1);
        CHANGE(c, SCALE, .groups = 2, .guarded = true);
        c->view.cross_slot = true;
        run_to_rest(c);
        assert_int_equal(c->m.placement.n_replica_sets, 1);
        assert_int_equal(OPERATE(c, SCALE, .replicas = 3), NODES_UNCHANGED);
        if (forced) {
            CHANGE(c, SCALE, .groups = 2);
        } else {
            c->view.cross_slot = false;
        }
        run_to_rest(c);
        assert_int_equal(c->m.placement.n_replica_sets, 2);
        c->view.cross_slot = true;
        CHANGE(c, SCALE, .groups = 3, .guarded = true);
        run_to_rest(c);
        assert_int_equal(c->m.placement.n_replica_sets, 3);
    }
}

CLUSTER_TEST(a_late_offshoot_is_counted_and_holds_back_the_move_of_its_origin)
{
    struct cluster *c = placed_cluster(state, 4, 1, 1);
    CHANGE(c, SCALE, .groups = 2);
    plan_all(c);
    assert_to_do(c, "1 of 2 groups; group 0 is splitting");
    CHANGE(c, PAUSE, .id = 0);
    CHANGE(c, DRAIN, .id = 3);
    plan_all(c);
    assert_to_do(
        c, "1 of 2 groups; group 0 splits next; group 0 is settling on nodes 1, 2, 4; scaling is paused");
    follow_replica_set(c, 0);
    c->view.groups_known = 2;
    plan_all(c);
    assert_set(c, 0, "1 2 4 (3)");
    assert_set(c, 1, "1 2 4 (3)");
    follow_replica_set(c, 1);
    plan_all(c);
    assert_int_equal(groups_held(&c->m, 3), 0);
}

CLUSTER_TEST(a_group_moves_for_balance_only_when_its_split_is_withdrawn)
{
    struct cluster *c = placed_cluster(state, 3, 1, 2);
    CHANGE(c, SCALE, .groups = 3);
    plan_all(c);
    add_nodes_up_to(c, 6);
    plan_all(c);
    assert_true(c->m.placement.splitting && !c->m.placement.replica_sets[0].moving &&
                c->m.placement.replica_sets[1].moving);
    c->groups[0].may_split = false;
    plan_all(c);
    assert_true(!c->m.placement.splitting && c->m.placement.replica_sets[0].moving);
}

CLUSTER_TEST(a_dead_node_stops_splits_only_at_a_group_that_has_never_settled)
{
    struct cluster *c = placed_cluster(state, 3, 3, 3);
    kill_node(c, 3);
    CHANGE(c, SCALE, .groups = 12);
    run_to_rest(c);
    assert_int_equal(c->m.placement.n_replica_sets, 9); /* group 3 would be next */
}

/* ---- Growth ---- */

CLUSTER_TEST(each_node_comes_to_hold_three_groups_and_lead_one)
{
    static const struct {
        unsigned born, size, zones, moves, seconds;
    } cases[] = {{1, 6, 1, 3, 12}, {1, 12, 1, 9, 30}, {1, 12, 3, 9, 30}, {3, 12, 1, 15, 30},
        {3, 12, 2, 15, 30}, {3, 12, 3, 15, 30}, {3, 96, 3, 141, 240}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        unsigned size = cases[i].size;
        struct cluster *c = cluster_init(state, 3, cases[i].zones, cases[i].born);
        CHANGE(c, SCALE, .groups = size);
        add_nodes_up_to(c, size);
        struct placement_forecast told;
        assert_true(placement_forecast(&c->m, 0, 0, 0, &told));
        assert_in_range(run_to_rest(c), (size - cases[i].born - 1) * 1000, cases[i].seconds * 1000);
        assert_int_equal(c->moves, cases[i].moves);
        assert_in_range(c->holds_most, 3, 4);
        struct placement_forecast f = outcome_of(c);
        assert_true(f.nodes == size && f.zones == cases[i].zones);
        assert_true(f.holds_least == 3 && f.holds_most == 3 && f.leads_least == 1 && f.leads_most == 1);
        assert_in_range(f.slots_most, 3 * SLOT_COUNT / size, 3 * SLOT_COUNT / size + 3);
        assert_true(told.splits == size - cases[i].born && told.moves == c->moves && told.leads_most == 1);
    }
}

CLUSTER_TEST(nodes_that_come_after_the_splits_get_equal_shares_and_can_go_again)
{
    struct cluster *c = placed_cluster(state, 3, 1, 1);
    CHANGE(c, SCALE, .groups = 12);
    run_to_rest(c);
    add_nodes_up_to(c, 12);
    run_to_rest(c);
    struct placement_forecast f = outcome_of(c);
    assert_true(f.slots_most == SLOT_COUNT / 4 && f.leads_least == 1 && f.leads_most == 1);
    for (uint64_t id = 1; id <= 9; id++) {
        CHANGE(c, REMOVE, .id = id);
    }
    run_to_rest(c);
    f = outcome_of(c);
    assert_true(c->m.n_nodes == 3 && f.holds_least == 12 && f.leads_least >= 3);
}

CLUSTER_TEST(fewer_groups_than_nodes_have_different_homes)
{
    struct cluster *c = cluster_init(state, LIMIT_REPLICAS, 1, 1);
    struct placement_forecast f;
    for (uint32_t groups = 1; groups <= LIMIT_REPLICAS; groups++) {
        assert_true(placement_forecast(&c->m, 1, groups, 0, &f));
        assert_int_equal(f.leads_most, 1);
    }
    assert_false(placement_forecast(&c->m, 3, 2, 0, &f));
}

/* ---- Random histories ---- */

static unsigned draw(struct cluster *c, unsigned bound)
{
    c->random = c->random * 6364136223846793005U + 1442695040888963407U;
    return (unsigned)(c->random >> 33) % bound;
}

static void disturb(struct cluster *c)
{
    uint64_t id = c->m.nodes[draw(c, c->m.n_nodes)].id;
    struct cluster_nodes_group *group = &c->groups[draw(c, c->m.placement.n_replica_sets)];
    static const enum cluster_nodes_action actions[] = {
        NODES_DRAIN, NODES_UNDRAIN, NODES_REMOVE, NODES_REPLACE};
    switch (draw(c, 10)) {
    case 0:
    case 1:
        add_node(c);
        break;
    case 2:
        c->dead[id] = !c->dead[id];
        see_nodes(c);
        break;
    case 3:
        OPERATE(c, SCALE, .groups = c->m.placement.n_replica_sets + draw(c, 5),
            .replicas = draw(c, 3) == 0 ? 5 : 3);
        break;
    case 4:
        operate(c, (struct cluster_nodes_change){.action = draw(c, 3) == 0 ? NODES_PAUSE : NODES_RESUME});
        break;
    case 5:
        c->view.disk_low = (struct node_ids){{id}, draw(c, 2)};
        break;
    case 6:
        group->may_split = false;
        group->leader_id *= draw(c, 2);
        break;
    default:
        operate(c, (struct cluster_nodes_change){
                       .action = actions[draw(c, 4)], .id = id, .new_id = cluster_nodes_next_id(&c->m)});
    }
}

static void run_with_faults(struct cluster *c)
{
    bool asked = false; /* the split may come even after the list has withdrawn the request */
    for (int step = 0; step < 400; step++) {
        if (draw(c, 6) == 0) {
            disturb(c);
        }
        follow_replica_set(c, draw(c, c->m.placement.n_replica_sets));
        c->groups[0].flush_fails = draw(c, 20) == 0;
        asked = c->view.groups_known == c->m.placement.n_replica_sets && (asked || c->m.placement.splitting);
        if (asked && draw(c, 4) == 0) {
            c->view.groups_known++;
            asked = false;
        }
        plan_once(c);
    }
    c->groups[0].flush_fails = false;
}

/* Count the voters of @set, or with NULL all UP nodes, but of each zone at most a minority of a group. */
static unsigned count_spread(const struct cluster *c, const struct replica_set *set)
{
    unsigned by_zone[IDS_MAX] = {0}, spread = 0;
    for (const struct cluster_node *node = c->m.nodes; node < c->m.nodes + c->m.n_nodes; node++) {
        bool counts = set != NULL ? replica_set_has_voter(set, node->id) : node->state == NODE_UP;
        if (counts && ++by_zone[node->peer[1] - '0'] <= c->m.placement.replicas / 2) {
            spread++;
        }
    }
    return spread;
}

static void assert_all_is_repaired(const struct cluster *c)
{
    const struct placement *p = &c->m.placement;
    unsigned possible = count_spread(c, NULL) < p->replicas ? count_spread(c, NULL) : p->replicas;
    assert_true(p->n_replica_sets >= p->groups_wanted);
    assert_to_do(c, "");
    for (const struct replica_set *set = p->replica_sets; set < p->replica_sets + p->n_replica_sets; set++) {
        assert_int_equal(set->n_nodes, p->replicas);
        assert_int_equal(count_spread(c, set), possible);
        for (unsigned i = 0; i < set->n_nodes; i++) {
            assert_true(cluster_nodes_find(&c->m, set->nodes[i])->voter);
        }
    }
}

CLUSTER_TEST(after_any_faults_the_planner_comes_to_rest_and_repairs_all)
{
    print_message("WBCACHE_TEST_SEED=%llu\n", (unsigned long long)test_seed());
    for (unsigned round = 0; round < 60; round++) {
        struct cluster *c = cluster_init(state, 3 + round % 7, 1 + round % 4, 1 + round % 5);
        c->random = test_seed() * 1000 + round;
        CHANGE(c, SCALE, .groups = 8);
        run_with_faults(c);
        run_to_rest(c); /* with the dead nodes and the full disks */
        memset(c->dead, 0, sizeof c->dead);
        c->view.disk_low.n = 0;
        see_nodes(c);
        OPERATE(c, RESUME, .id = 0);
        run_to_rest(c);
        assert_all_is_repaired(c);
    }
}
