/* An accepted list survives its encoding, and so does each change of it by an operator or the planner. */
#include "proto/base/check.h"
#include "proto/cluster/placement.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_round_trip(const struct cluster_nodes *m)
{
    struct buf first = {0}, second = {0};
    struct cluster_nodes again;
    cluster_nodes_encode(m, &first);
    CHECK(cluster_nodes_decode(buf_bytes(&first), &again));
    cluster_nodes_encode(&again, &second);
    CHECK(bytes_equal(buf_bytes(&first), buf_bytes(&second)));
    buf_deinit(&first);
    buf_deinit(&second);
}

enum { GROUPS_MAX = 16, STEPS_MAX = 64, STEP_BYTES = 5 };

/* Let the groups look as @bits says, and make the next list if one is due. */
static bool plan_by_bits(
    const struct cluster_nodes *m, uint8_t bits, struct cluster_nodes_view view, struct cluster_nodes *next)
{
    static struct cluster_nodes_group groups[LIMIT_GROUPS];
    const struct placement *p = &m->placement;
    if (cluster_nodes_are_placed(m)) {
        for (uint32_t g = 0; g < p->n_replica_sets; g++) {
            groups[g].leader_id = bits & 1;
            groups[g].may_split = (bits & 2) != 0;
            groups[g].settled = (struct log_floor){1, bits >> (3 + g % 5) & 1};
        }
        view.groups = groups;
        view.group_count = p->n_replica_sets;
        view.groups_known = p->n_replica_sets + ((bits & 4) != 0 && p->n_replica_sets < GROUPS_MAX);
    }
    if (cluster_nodes_are_recovering(m)) {
        for (uint32_t g = 0; g < p->born; g++) {
            groups[g] = view.groups[0];
            groups[g].applied_index = bits;
        }
        view.groups = groups;
    }
    return placement_advance(m, &view, &(struct placement_pace){0}, 0, next);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct cluster_nodes m = {0}, next;
    char why[LIMIT_REFUSAL_BYTES];
    if (!cluster_nodes_decode(bytes_of(data, size), &m)) {
        cluster_nodes_insert(&m, 1, "a:1", "a:2", NULL);
        cluster_nodes_insert(&m, 2, "b:1", "b:2", NULL);
        cluster_nodes_insert(&m, 3, "c:1", "c:2", NULL);
    }
    check_round_trip(&m);
    struct cluster_nodes_group group = {
        .current = true, .voters = {{1, 2, 3}, 3}, .standbys = {{4, 5, 6}, 3}};
    struct cluster_nodes_view view = {.answering = {{1, 2, 4, 5, 6, 7}, 6},
        .able = {{1, 2, 4, 5, 7}, 5},
        .groups = &group,
        .group_count = 1};
    for (size_t i = 0; i < STEPS_MAX && (i + 1) * STEP_BYTES <= size; i++) {
        const uint8_t *step = data + i * STEP_BYTES;
        char peer[] = "?:1", client[] = "?:2", zone[] = {(char)step[4], '\0'};
        peer[0] = client[0] = (char)step[3];
        struct cluster_nodes_change change = {.action = step[0] % 16,
            .id = step[1],
            .new_id = step[2],
            .peer = peer,
            .client = client,
            .zone = zone,
            .groups = step[2],
            .replicas = step[3]};
        if (cluster_nodes_change(&m, &change, &view, &next, why) == NODES_CHANGED ||
            plan_by_bits(&m, step[4], view, &next)) {
            check_round_trip(&next);
            m = next;
        }
    }
    (void)placement_describe(&m, why);
    return 0;
}
