#include "cluster-tests/sim/test/replica_world.h"

enum { WRITE_EVERY_MS = 5, RUN_MS_MAX = 30 * 1000 };

uint64_t world_now_ms(void *world)
{
    return ((struct world *)world)->clock.now_us / 1000;
}

static void on_apply(void *data, uint64_t index, struct bytes entry)
{
    struct server *s = data;
    struct world *w = s->world;
    assert_true(s->applied < WORLD_WRITES_MAX);
    if (s->applied == w->n_writes) {
        w->ledger[w->n_writes++] = load_be64(entry.data);
    }
    assert_int_equal(w->ledger[s->applied++], load_be64(entry.data));
}

static void on_snapshot(void *data, struct buf *out)
{
    buf_append_be64(out, ((struct server *)data)->applied);
}

static bool on_snapshot_step(void *data, uint64_t work)
{
    return !((struct server *)data)->slow;
}

static bool on_may_apply(void *data, struct bytes entry)
{
    return false;
}

static void on_snapshot_release(void *data)
{
    ((struct server *)data)->snapshots_given_up++;
}

static bool on_restore_step(void *data, struct bytes snapshot, uint64_t work)
{
    return !((struct server *)data)->slow;
}

static void on_barrier_done(void *data, uint64_t token)
{
    ((struct server *)data)->barriers_done++;
}

static enum status on_restore(void *data, struct bytes snapshot)
{
    struct server *s = data;
    s->applied = load_be64(snapshot.data);
    s->restored = true;
    return STATUS_OK;
}

static void on_leader_ready(void *data, uint64_t term)
{
    ((struct server *)data)->leads = true;
}

static void on_leader_ended(void *data)
{
    ((struct server *)data)->leads = false;
}

static void on_closed(struct replica *r)
{
    ((struct server *)r->data)->closed = true;
}

static void start_server(struct world *w, unsigned id, unsigned n_founders)
{
    static const struct replica_ops ops = {.apply = on_apply,
        .snapshot = on_snapshot,
        .snapshot_step = on_snapshot_step,
        .may_apply = on_may_apply,
        .snapshot_release = on_snapshot_release,
        .restore_step = on_restore_step,
        .restore = on_restore,
        .barrier_done = on_barrier_done,
        .leader_ready = on_leader_ready,
        .leader_ended = on_leader_ended};
    const struct replica_config config = {.node_id = id,
        .address = sim_io_address(id - 1),
        .seed = (unsigned)sim_random(&w->clock, UINT32_MAX),
        .election_timeout_ms = WORLD_ELECTION_MS,
        .heartbeat_ms = 30,
        .snapshot_log_bytes = w->snapshot_log_bytes != 0 ? w->snapshot_log_bytes : UINT32_MAX,
        .snapshot_trailing = 8,
        .snapshot_step_work = 1,
        .max_inflight = 4,
        .now_ms = world_now_ms,
        .now_data = w};
    struct replica_peer peers[LIMIT_REPLICAS];
    for (unsigned i = 0; i < n_founders; i++) {
        peers[i] = (struct replica_peer){.id = i + 1, .address = sim_io_address(i)};
    }
    struct server *s = &w->servers[id];
    *s = (struct server){.world = w, .disk = s->disk, .runs = true};
    sim_process_init(&s->process, s);
    sim_io_init(&s->io, &w->clock, &w->net, &s->disk, &s->process, 0, id - 1);
    assert_int_equal(replica_init(&s->replica, &config, &s->io.io, &ops, s), STATUS_OK);
    replica_set_target(&s->replica, &w->target);
    assert_int_equal(replica_start(&s->replica, peers, n_founders), STATUS_OK);
}

void world_start(struct world *w, unsigned id)
{
    start_server(w, id, 0);
}

void world_begin(struct world *w, unsigned n_founders, unsigned n_nodes)
{
    sim_clock_init(&w->clock, w->seed);
    sim_net_init(&w->net, &w->clock);
    for (unsigned id = 1; id <= SIM_NODES_MAX; id++) {
        sim_disk_init(&w->servers[id].disk);
        if (id <= n_nodes) {
            start_server(w, id, id <= n_founders ? n_founders : 0);
        }
    }
}

void world_kill(struct world *w, unsigned id)
{
    struct server *s = &w->servers[id];
    s->runs = false;
    replica_close(&s->replica, on_closed);
    while (!s->closed) {
        world_step(w);
    }
    sim_io_deinit(&s->io);
}

void world_end(struct world *w)
{
    for (unsigned id = 1; id <= SIM_NODES_MAX; id++) {
        if (w->servers[id].runs) {
            world_kill(w, id);
        }
        sim_disk_deinit(&w->servers[id].disk);
    }
    sim_net_deinit(&w->net);
    sim_clock_deinit(&w->clock);
}

void world_cut_off(struct world *w, unsigned id)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        sim_net_cut(&w->net, i, id - 1, true);
        sim_net_cut(&w->net, id - 1, i, true);
    }
}

void world_step(struct world *w)
{
    struct sim_process *process;
    assert_true(sim_step(&w->clock, &process) && world_now_ms(w) < RUN_MS_MAX);
    bool writes = w->writes && world_now_ms(w) >= w->next_write_ms;
    w->next_write_ms = writes ? world_now_ms(w) + WRITE_EVERY_MS : w->next_write_ms;
    for (struct server *s = w->servers; s <= w->servers + SIM_NODES_MAX; s++) {
        if (!s->runs) {
            continue;
        }
        replica_step_snapshot(&s->replica);
        replica_poll(&s->replica);
        assert_true(!replica_lease_valid(&s->replica) || s->slow || s->applied == w->n_writes);
        if (writes && s->leads) {
            uint64_t value = sim_random(&w->clock, UINT64_MAX);
            (void)replica_propose(&s->replica, bytes_of(&value, sizeof value), NULL); /* not in a transfer */
        }
    }
}

void world_run_for(struct world *w, uint64_t ms)
{
    for (uint64_t until_ms = world_now_ms(w) + ms; world_now_ms(w) < until_ms;) {
        world_step(w);
    }
}

unsigned world_leader(const struct world *w)
{
    unsigned id = SIM_NODES_MAX;
    while (id > 0 && !w->servers[id].leads) {
        id--;
    }
    return id;
}

void world_elect(struct world *w, unsigned id)
{
    for (unsigned leader; (leader = world_leader(w)) != id; world_step(w)) {
        if (leader != 0) {
            (void)replica_transfer(&w->servers[leader].replica, id); /* one may be under way */
        }
    }
}

void world_set_target(struct world *w, const char *roles)
{
    w->target = (struct configuration_target){.version = w->target.version + 1};
    for (unsigned i = 0; roles[i] != '\0'; i++) {
        if (roles[i] != '-') {
            w->target.nodes[w->target.n_nodes++] =
                (struct configuration_target_node){.id = i + 1, .voter = roles[i] == 'V'};
        }
    }
    for (unsigned id = 1; id <= SIM_NODES_MAX; id++) {
        if (w->servers[id].runs) {
            replica_set_target(&w->servers[id].replica, &w->target);
        }
    }
}

const char *world_roles(struct world *w, unsigned id)
{
    static char roles[SIM_NODES_MAX + 1];
    unsigned len = 0;
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        roles[i] = "-psV"[replica_role_of(&w->servers[id].replica, i + 1)];
        len = roles[i] != '-' ? i + 1 : len;
    }
    roles[len] = '\0';
    return roles;
}

void world_settle(struct world *w)
{
    for (unsigned i = 0; i < w->target.n_nodes;) {
        struct server *s = &w->servers[w->target.nodes[i++].id];
        struct configuration_view view;
        if (s->runs && replica_nodes(&s->replica, &view).wait != CONFIG_SETTLED) {
            world_step(w);
            i = 0;
        }
    }
}
