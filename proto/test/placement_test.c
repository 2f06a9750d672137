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
    struct members m, next;
    struct members_view view;
    struct members_group groups[LIMIT_GROUPS];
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

static bool row_has_voter(const struct placement_row *row, uint64_t id)
{
    for (unsigned i = 0; i < row->n_voters; i++) {
        if (row->nodes[i] == id) {
            return true;
        }
    }
    return false;
}

static void check_end_of_move(const struct cluster *c, uint32_t g)
{
    const struct placement *p = &c->m.placement;
    const struct placement_row *after = &c->next.placement.rows[g];
    assert_int_not_equal(c->groups[g].settled.index, 0);
    assert_int_equal(after->n_nodes, after->n_voters);
    assert_int_equal(after->version, p->rows[g].version);
    assert_true(
        after->floor.index >= c->groups[g].settled.index && after->floor.index >= p->rows[g].floor.index);
    assert_true(c->view.groups_known <= p->n_rows);
    for (uint32_t child = p->born; child < p->n_rows; child++) {
        assert_true(slot_parent(p->born, child) != g || p->rows[child].floor.index != 0);
    }
}

static void check_row_change(struct cluster *c, uint32_t g)
{
    const struct placement_row *before = &c->m.placement.rows[g], *after = &c->next.placement.rows[g];
    bool same_voters = before->n_voters == after->n_voters;
    for (unsigned i = 0; i < after->n_voters; i++) {
        uint64_t id = after->nodes[i];
        if (!row_has_voter(before, id)) {
            same_voters = false;
            c->moves++;
            assert_int_equal(members_find(&c->m, id)->state, MEMBER_UP);
            assert_true(member_ids_has(&c->view.able, id) && !member_ids_has(&c->view.disk_low, id));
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
        assert_true(placement_row_names(after, before->nodes[i]) || members_is_gone(&c->m, before->nodes[i]));
    }
}

static void check_splits(const struct cluster *c)
{
    const struct placement *before = &c->m.placement, *after = &c->next.placement;
    uint32_t parent = slot_parent(before->born, before->n_rows);
    const struct placement_row *row = &before->rows[parent];
    assert_int_equal(after->n_rows, before->n_rows + (c->view.groups_known > before->n_rows));
    if (after->n_rows > before->n_rows) {
        const struct placement_row *child = &after->rows[before->n_rows];
        assert_true(child->n_nodes == row->n_nodes && child->n_voters == row->n_voters);
        assert_memory_equal(child->nodes, row->nodes, row->n_nodes * sizeof *row->nodes);
        assert_true(child->moving && child->floor.index == 0 && child->version == c->next.version);
        assert_false(after->splitting);
    } else if (after->splitting && !before->splitting) {
        assert_true(!row->moving && c->groups[parent].leader_id != 0 && c->groups[parent].may_split);
        for (unsigned i = 0; i < row->n_voters; i++) {
            assert_false(member_ids_has(&c->view.disk_low, row->nodes[i]));
        }
        assert_true(!before->paused && before->n_rows < before->groups_wanted);
    }
}

static unsigned groups_held(const struct members *m, uint64_t id)
{
    unsigned n = 0;
    for (uint32_t g = 0; g < m->placement.n_rows; g++) {
        n += members_node_holds(m, id, g);
    }
    return n;
}

/* Check c->next, which the planner has made. */
static void check_plan(struct cluster *c)
{
    assert_true(placement_in_transition(&c->m) || c->view.groups_known > c->m.placement.n_rows);
    check_splits(c);
    for (uint32_t g = 0; g < c->m.placement.n_rows; g++) {
        check_row_change(c, g);
    }
    for (const struct member *node = c->m.nodes; node < c->m.nodes + c->m.n_nodes; node++) {
        unsigned held = groups_held(&c->next, node->id);
        assert_true(members_find(&c->next, node->id) != NULL || (held == 0 && node->state == MEMBER_LEAVING));
        c->holds_most = held > c->holds_most ? held : c->holds_most;
    }
}

/* ---- The model ---- */

static void see_nodes(struct cluster *c)
{
    c->view.able.n = 0;
    for (unsigned i = 0; i < c->m.n_nodes; i++) {
        if (!c->dead[c->m.nodes[i].id]) {
            member_ids_add(&c->view.able, c->m.nodes[i].id);
        }
    }
    c->view.answering = c->view.able;
}

/* Make c->next the list, by way of its encoding. */
static void take_next(struct cluster *c)
{
    assert_int_equal(c->next.version, c->m.version + 1);
    for (uint32_t g = 0; g < c->next.placement.n_rows; g++) {
        if (c->next.placement.rows[g].version == c->next.version) {
            c->groups[g].settled = (struct log_floor){0, 0};
        }
    }
    struct buf encoded = {0};
    members_encode(&c->next, &encoded);
    assert_true(members_decode(buf_bytes(&encoded), &c->m));
    buf_deinit(&encoded);
    if (members_are_placed(&c->m)) {
        c->view.group_count = c->m.placement.n_rows;
    }
    see_nodes(c);
}

static enum members_verdict operate(struct cluster *c, struct members_change change)
{
    enum members_verdict verdict = members_change(&c->m, &change, &c->view, &c->next, c->why);
    if (verdict == MEMBERS_CHANGED) {
        take_next(c);
    }
    return verdict;
}

#define OPERATE(c, what, ...) operate(c, (struct members_change){.action = MEMBERS_##what, __VA_ARGS__})
#define CHANGE(c, what, ...)  assert_int_equal(OPERATE(c, what, __VA_ARGS__), MEMBERS_CHANGED)

static void assert_refused(const struct cluster *c, enum members_verdict verdict, const char *words)
{
    if (verdict != MEMBERS_REFUSED || strstr(c->why, words) == NULL) {
        fail_msg("'%s' in the place of '%s'", c->why, words);
    }
}

static enum members_verdict add_node(struct cluster *c)
{
    char peer[32], client[32];
    unsigned id = (unsigned)members_next_id(&c->m);
    snprintf(peer, sizeof peer, "z%u:1%03u", id % c->zones, id);
    snprintf(client, sizeof client, "z%u:2%03u", id % c->zones, id);
    if (c->m.version == 0) {
        members_insert(&c->m, id, peer, client, NULL);
        return MEMBERS_CHANGED;
    }
    return OPERATE(c, ADD, .id = id, .peer = peer, .client = client);
}

static void add_nodes_up_to(struct cluster *c, unsigned n)
{
    while (c->m.n_nodes < n) {
        assert_int_equal(add_node(c), MEMBERS_CHANGED);
    }
}

/* A cluster without a placement, whose first five nodes vote. */
static struct cluster *cluster_init(void **state, unsigned nodes, unsigned zones, uint32_t born)
{
    struct cluster *c = memset(*state, 0, sizeof *c);
    c->zones = zones;
    c->now_ms = TICK_MS;
    c->view = (struct members_view){.groups = c->groups, .group_count = born, .groups_known = born};
    add_nodes_up_to(c, nodes);
    for (unsigned i = nodes < 5 ? 3 : 5; i < nodes; i++) {
        c->m.nodes[i].voter = false;
    }
    c->m.version = 1;
    see_nodes(c);
    return c;
}

/* Group @g does what its row asks for, as far as its nodes live. */
static void follow_row(struct cluster *c, uint32_t g)
{
    const struct placement_row *row = &c->m.placement.rows[g];
    struct members_group *group = &c->groups[g];
    bool all_live = true;
    group->leader_id = group->voters.n = 0;
    for (unsigned i = 0; i < row->n_voters; i++) {
        member_ids_add(&group->voters, row->nodes[i]);
        if (member_ids_has(&c->view.able, row->nodes[i])) {
            group->leader_id = row->nodes[i];
        } else {
            all_live = false;
        }
    }
    group->current = group->leader_id != 0;
    group->may_split = true;
    group->settled = (struct log_floor){1, all_live ? c->now_ms + 1 : 0};
}

static void follow_rows(struct cluster *c)
{
    for (uint32_t g = 0; g < c->m.placement.n_rows; g++) {
        follow_row(c, g);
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
        follow_rows(c);
        c->view.groups_known += c->m.placement.splitting && c->view.groups_known == c->m.placement.n_rows;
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
static void assert_row(const struct cluster *c, uint32_t g, const char *expected)
{
    const struct placement_row *row = &c->m.placement.rows[g];
    struct buf text = {0};
    for (unsigned i = 0; i < row->n_nodes; i++) {
        buf_printf(&text, i < row->n_voters ? " %u" : " (%u)", row->nodes[i]);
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
    assert_row(c, 0, "1 2 4 (3) (5) (6)");
    assert_row(c, 1, "2 1 5 (3) (4) (6)");
    const struct placement_row *row = &c->m.placement.rows[1];
    assert_true(row->moving && row->floor.index == 0 && row->version == c->m.version);
    assert_true(c->m.placement.born == 2 && c->m.placement.groups_wanted == 2 && c->m.nodes[5].voter);
    assert_int_equal(OPERATE(c, SCALE, .groups = 2, .replicas = 3), MEMBERS_UNCHANGED);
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
    assert_int_equal(OPERATE(c, MOVE, .id = 4, .zone = "east"), MEMBERS_UNCHANGED);
    run_to_rest(c);
    assert_row(c, 0, "1 2 4");
    kill_node(c, 4);
    CHANGE(c, REPLACE, .id = 4, .new_id = 5);
    assert_string_equal(members_find(&c->m, 5)->zone, "east");
    assert_to_do(c, "group 0 needs a node in the place of node 4; node 5 is joining");
    plan_all(c);
    assert_row(c, 0, "1 2 5");
}

CLUSTER_TEST(only_the_groups_of_a_dead_node_must_be_able_to_spare_it)
{
    struct cluster *c = placed_cluster(state, 6, 3, 2);
    const struct placement_row *rows = c->m.placement.rows;
    kill_node(c, rows[0].nodes[0]);
    kill_node(c, rows[0].nodes[1]);
    kill_node(c, rows[1].nodes[0]);
    assert_refused(c, OPERATE(c, REPLACE, .id = rows[0].nodes[0], .new_id = 7), "1 of 3 votes");
    CHANGE(c, REPLACE, .id = rows[1].nodes[0], .new_id = 7);
}

/* ---- Moves ---- */

/* One group on the nodes 1 to 3, which are in three zones. Node 4 is in the zone of node 1. */
static struct cluster *drain_in_three_zones(void **state)
{
    struct cluster *c = placed_cluster(state, 6, 3, 1);
    assert_row(c, 0, "1 2 3");
    CHANGE(c, DRAIN, .id = 1);
    return c;
}

CLUSTER_TEST(a_drain_waits_for_a_full_or_silent_node_rather_than_give_a_zone_a_majority)
{
    struct cluster *c = drain_in_three_zones(state);
    member_ids_add(&c->view.disk_low, 4);
    run_to_rest(c);
    assert_row(c, 0, "1 2 3");
    c->view.disk_low.n = 0;
    kill_node(c, 4);
    run_to_rest(c);
    assert_row(c, 0, "1 2 3");
    c->dead[4] = false;
    see_nodes(c);
    run_to_rest(c);
    assert_row(c, 0, "2 3 4");
}

CLUSTER_TEST(a_dead_voter_is_replaced_even_in_a_crowded_zone)
{
    struct cluster *c = drain_in_three_zones(state);
    member_ids_add(&c->view.disk_low, 4);
    kill_node(c, 1);
    run_to_rest(c);
    assert_row(c, 0, "2 3 5");
}

CLUSTER_TEST(a_group_does_not_split_while_one_of_its_nodes_is_short_of_disk)
{
    struct cluster *c = placed_cluster(state, 3, 3, 1);
    member_ids_add(&c->view.disk_low, 3);
    CHANGE(c, SCALE, .groups = 2);
    run_to_rest(c);
    assert_int_equal(c->m.placement.n_rows, 1);
    c->view.disk_low.n = 0;
    run_to_rest(c);
    assert_int_equal(c->m.placement.n_rows, 2);
}

CLUSTER_TEST(a_leaving_node_stays_until_its_groups_have_settled_elsewhere)
{
    struct cluster *c = placed_cluster(state, 4, 1, 1);
    struct log_floor floor = c->m.placement.rows[0].floor;
    CHANGE(c, REMOVE, .id = 1);
    member_ids_add(&c->view.disk_low, 4);
    plan_all(c);
    assert_row(c, 0, "1 2 3");
    c->view.disk_low.n = 0;
    plan_all(c);
    assert_row(c, 0, "2 3 4 (1)");
    assert_to_do(c, "group 0 is settling on nodes 2, 3, 4; node 1 is leaving");
    c->groups[0].settled = (struct log_floor){floor.term, floor.index - 1};
    plan_all(c);
    assert_row(c, 0, "2 3 4");
    assert_memory_equal(&c->m.placement.rows[0].floor, &floor, sizeof floor);
    assert_true(members_is_gone(&c->m, 1));
    assert_to_do(c, "");
}

CLUSTER_TEST(a_full_row_takes_only_nodes_that_it_names)
{
    struct cluster *c = cluster_init(state, LIMIT_REPLICAS, 1, 1);
    CHANGE(c, SCALE, .replicas = 3);
    add_nodes_up_to(c, LIMIT_REPLICAS + 1);
    for (uint64_t id = 3; id <= LIMIT_REPLICAS; id++) {
        kill_node(c, id);
    }
    CHANGE(c, DRAIN, .id = 3);
    plan_all(c);
    assert_row(c, 0, "1 2 3 (4) (5) (6) (7) (8) (9)");
    c->dead[9] = false;
    see_nodes(c);
    plan_all(c);
    assert_row(c, 0, "1 2 9 (4) (5) (6) (7) (8) (3)");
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
        assert_true(groups_held(&c->m, 4) == 0 && c->m.placement.n_rows == 3);
        CHANGE(c, DRAIN, .id = 1);
        run_to_rest(c);
        assert_int_equal(groups_held(&c->m, 1), 0);
        c->groups[2].flush_fails = false;
        assert_int_equal(OPERATE(c, RESUME, .id = 0), paused ? MEMBERS_CHANGED : MEMBERS_UNCHANGED);
        run_to_rest(c);
        assert_int_equal(c->m.placement.n_rows, 4);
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
        assert_int_equal(c->m.placement.n_rows, 1);
        assert_int_equal(OPERATE(c, SCALE, .replicas = 3), MEMBERS_UNCHANGED);
        if (forced) {
            CHANGE(c, SCALE, .groups = 2);
        } else {
            c->view.cross_slot = false;
        }
        run_to_rest(c);
        assert_int_equal(c->m.placement.n_rows, 2);
        c->view.cross_slot = true;
        CHANGE(c, SCALE, .groups = 3, .guarded = true);
        run_to_rest(c);
        assert_int_equal(c->m.placement.n_rows, 3);
    }
}

CLUSTER_TEST(a_late_child_is_counted_and_holds_back_the_move_of_its_parent)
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
    follow_row(c, 0);
    c->view.groups_known = 2;
    plan_all(c);
    assert_row(c, 0, "1 2 4 (3)");
    assert_row(c, 1, "1 2 4 (3)");
    follow_row(c, 1);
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
    assert_true(c->m.placement.splitting && !c->m.placement.rows[0].moving && c->m.placement.rows[1].moving);
    c->groups[0].may_split = false;
    plan_all(c);
    assert_true(!c->m.placement.splitting && c->m.placement.rows[0].moving);
}

CLUSTER_TEST(a_dead_node_stops_splits_only_at_a_group_that_has_never_settled)
{
    struct cluster *c = placed_cluster(state, 3, 3, 3);
    kill_node(c, 3);
    CHANGE(c, SCALE, .groups = 12);
    run_to_rest(c);
    assert_int_equal(c->m.placement.n_rows, 9); /* group 3 would be next */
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
    struct members_group *group = &c->groups[draw(c, c->m.placement.n_rows)];
    static const enum members_action actions[] = {
        MEMBERS_DRAIN, MEMBERS_UNDRAIN, MEMBERS_REMOVE, MEMBERS_REPLACE};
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
        OPERATE(c, SCALE, .groups = c->m.placement.n_rows + draw(c, 5), .replicas = draw(c, 3) == 0 ? 5 : 3);
        break;
    case 4:
        operate(c, (struct members_change){.action = draw(c, 3) == 0 ? MEMBERS_PAUSE : MEMBERS_RESUME});
        break;
    case 5:
        c->view.disk_low = (struct member_ids){{id}, draw(c, 2)};
        break;
    case 6:
        group->may_split = false;
        group->leader_id *= draw(c, 2);
        break;
    default:
        operate(c, (struct members_change){
                       .action = actions[draw(c, 4)], .id = id, .new_id = members_next_id(&c->m)});
    }
}

static void run_with_faults(struct cluster *c)
{
    bool asked = false; /* the split may come even after the list has withdrawn the request */
    for (int step = 0; step < 400; step++) {
        if (draw(c, 6) == 0) {
            disturb(c);
        }
        follow_row(c, draw(c, c->m.placement.n_rows));
        c->groups[0].flush_fails = draw(c, 20) == 0;
        asked = c->view.groups_known == c->m.placement.n_rows && (asked || c->m.placement.splitting);
        if (asked && draw(c, 4) == 0) {
            c->view.groups_known++;
            asked = false;
        }
        plan_once(c);
    }
    c->groups[0].flush_fails = false;
}

/* Count the voters of @row, or with NULL all UP nodes, but of each zone at most a minority of a group. */
static unsigned count_spread(const struct cluster *c, const struct placement_row *row)
{
    unsigned by_zone[IDS_MAX] = {0}, spread = 0;
    for (const struct member *node = c->m.nodes; node < c->m.nodes + c->m.n_nodes; node++) {
        bool counts = row != NULL ? row_has_voter(row, node->id) : node->state == MEMBER_UP;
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
    assert_true(p->n_rows >= p->groups_wanted);
    assert_to_do(c, "");
    for (const struct placement_row *row = p->rows; row < p->rows + p->n_rows; row++) {
        assert_int_equal(row->n_nodes, p->replicas);
        assert_int_equal(count_spread(c, row), possible);
        for (unsigned i = 0; i < row->n_nodes; i++) {
            assert_true(members_find(&c->m, row->nodes[i])->voter);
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
