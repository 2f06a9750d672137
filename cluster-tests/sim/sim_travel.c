/* Time travel: the database is replaced by an older copy, and perhaps by the newer one again later. In a
 * switchover, the copy has everything.
 *
 * In most runs the server does not tell its id, so the cluster takes whatever answers. With sim_config.forks,
 * each copy is a new server, and the old primary may come back as the first host of the nodes' connection
 * string. Only one of the two servers is the fake database at a time: they are exchanged whenever a
 * connection would end at the other one. */
#include "cluster-tests/sim/tables/sim_tables.h"

enum { COPY_MAX_US = 500 * 1000, SWITCHOVER_EVERY = 4 };

static void copy_database(struct sim *sim, struct sim_copy *copy)
{
    fake_content_deinit(&copy->content);
    fake_content_copy(&copy->content, &sim->db.content);
    sim_history_copy_versions(&sim->history, copy->versions);
    copy->made = true;
    copy->made_us = sim->clock.now_us;
}

static void replace_database(struct sim *sim, const struct sim_copy *copy)
{
    struct fake_content before;
    fake_content_copy(&before, &sim->db.content);
    fake_db_become(&sim->db, &copy->content);
    sim_history_database_replaced(&sim->history, copy->versions);
    sim_tables_database_replaced(sim, &before);
    fake_content_deinit(&before);
    sim->result->travels++;
    sim->switchover = (struct sim_switchover){0};
    for (unsigned i = 0; i < SIM_COPIES && !sim->servers.abandoned_return; i++) {
        sim->copies[i].made = sim->copies[i].made && sim->copies[i].made_us <= copy->made_us;
    }
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        sim_trace(sim, "database: group %u is at batch %llu now", g,
            (unsigned long long)sim->db.content.fences[g].last_batch);
    }
}

/* ---- Two servers ---- */

static void answer_as(struct sim *sim, unsigned server)
{
    char text[SERVER_ID_TEXT_BYTES];
    sim->servers.parked = sim->servers.answering;
    sim->servers.answering = server;
    sim->db.id = sim->servers.ids[server];
    sim_trace(sim, "database: server %u answers, with the id %s", server, server_id_text(sim->db.id, text));
}

/* The copy that now answers is a promoted standby, perhaps the second one on its timeline; or a new system;
 * or a copy of the files. */
static void add_server(struct sim *sim)
{
    struct sim_servers *s = &sim->servers;
    struct server_id id = s->ids[s->n - 1];
    uint64_t kind = sim_random(&sim->clock, 10);
    s->parked_is_up = false;
    if (kind == 0 || (s->abandoned_return && sim_chance(&sim->clock, 400))) {
        sim->primary.made = s->abandoned_return;
        answer_as(sim, s->answering);
        return;
    }
    id.mark++;
    if (kind <= 2) {
        id.system++;
        id.timeline = 1;
    } else if (kind > 4) {
        id.timeline++;
    }
    s->ids[s->n] = id;
    answer_as(sim, s->n++);
}

static void exchange_servers(struct sim *sim)
{
    struct sim_copy answered = {0};
    copy_database(sim, &answered);
    replace_database(sim, &sim->primary);
    fake_content_deinit(&sim->primary.content);
    sim->primary = answered;
    answer_as(sim, sim->servers.parked);
    for (unsigned i = 0; i < SIM_COPIES && !sim->servers.abandoned_return; i++) {
        sim->copies[i].made = false;
    }
}

/* Was the parked server replaced before any node had used it? The cluster cannot refuse such a server, which
 * looks like a second standby that lagged less. */
static bool parked_server_was_skipped(const struct sim *sim)
{
    const struct sim_servers *s = &sim->servers;
    bool skipped = s->parked < s->answering && !s->used[s->parked] && s->reached[s->answering];
    for (unsigned i = 0; skipped && i < sim->n_nodes; i++) {
        skipped = servers_judge(&sim->nodes[i].host.siblings.servers, s->ids[s->parked]) == SERVER_NEW;
    }
    return skipped;
}

static void on_exchange(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, servers.exchange);
    sim->result->servers_exchanged++;
    if (!sim->servers.abandoned_return && parked_server_was_skipped(sim)) {
        sim->servers.abandoned_return = true;
        sim->result->servers_skipped++;
    }
    exchange_servers(sim);
}

/* An operator's `wbclient flush use-server`. */
static void choose_server(struct sim *sim, unsigned server)
{
    struct sim_node *n = &sim->nodes[sim_random(&sim->clock, sim->n_nodes)];
    struct servers *list = &n->host.siblings.servers;
    if (sim_node_runs(n) && servers_judge(list, sim->servers.ids[server]) == SERVER_LEFT) {
        sim_trace(sim, "an operator chooses server %u", server);
        sim->result->servers_chosen++;
        sim->servers.overruled = true;
        servers_enter(list, sim->servers.ids[server]);
        sim_node_schedule_turn(n);
    }
}

/* Do what pg_dial.c does with two hosts, of which the older server is the first. */
static bool on_dial(void *data, const struct servers *list)
{
    struct sim *sim = data;
    struct sim_servers *s = &sim->servers;
    bool usable = servers_judge(list, s->ids[s->answering]) != SERVER_LEFT;
    bool parked_usable = sim->primary.made && servers_judge(list, s->ids[s->parked]) != SERVER_LEFT;
    bool parked_is_first = s->parked_is_up && s->parked < s->answering;
    if (parked_usable && (parked_is_first || !usable)) {
        if (!sim_scheduled(&s->exchange)) {
            sim_schedule(&sim->clock, &s->exchange, NULL, 1, on_exchange);
        }
        return false;
    }
    if (parked_is_first) {
        sim->result->servers_passed++;
    }
    if (!usable) {
        choose_server(sim, s->answering); /* the cluster waits for a server that is gone */
    }
    s->reached[s->answering] = s->reached[s->answering] || usable;
    return usable;
}

static void return_old_primary(struct sim *sim)
{
    struct sim_servers *s = &sim->servers;
    sim_trace(sim, "database: server %u is up again", s->parked);
    s->parked_is_up = true;
    if (s->parked == s->answering) {
        exchange_servers(sim);
    } else if (s->abandoned_return && sim_chance(&sim->clock, 700)) {
        choose_server(sim, s->parked);
    } else if (!sim->db.down) {
        fake_db_set_down(&sim->db, true); /* so that the nodes connect again */
        fake_db_set_down(&sim->db, false);
    }
}

/* While a node that has not heard of the newer server uses the older one, a copy would have batches that
 * other groups have abandoned. */
static bool may_replace_server(const struct sim *sim)
{
    const struct sim_servers *s = &sim->servers;
    return s->n < SIM_SERVERS_MAX && !sim_scheduled(&s->exchange) &&
           (s->abandoned_return || s->answering >= s->parked);
}

static bool servers_are_remembered(const struct sim *sim)
{
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        if (sim->levels[g] < LEVEL_SERVERS) {
            return false;
        }
    }
    return !sim->servers.unlogged;
}

void sim_travel_check_commit(struct sim *sim, uint32_t group)
{
    struct sim_servers *s = &sim->servers;
    if (s->left[group][s->answering] && !(s->overruled && s->abandoned_return)) {
        sim_history_fail(
            &sim->history, "group %u writes to server %u, which it has left", group, s->answering);
    }
    s->used[s->answering] = true;
    s->unlogged = sim->levels[group] < LEVEL_SERVERS;
    if (s->written[group] != s->answering) {
        s->left[group][s->written[group]] = s->used[s->written[group]];
        s->written[group] = s->answering;
    }
    const struct sim_replica *leader = sim_ready_leader(sim, group);
    /* Of a batch in a merged record, the group cannot know whether it was aborted. */
    if (s->n > 0 && !s->abandoned_return && leader != NULL && state_flushed_max() == STATE_FLUSHED_MAX &&
        (group_state(leader->group)->lost.causes & LOSS_RETURNED) != 0) {
        sim_history_fail(&sim->history, "group %u counts a loss for a database that it has left", group);
    }
}

/* ---- Copies ---- */

/* Does the database belong to the cluster yet? Copies are made only after that. */
static bool database_is_claimed(const struct sim *sim)
{
    for (uint32_t g = 0; g < sim->n_born; g++) {
        if (!sim->db.content.fences[g].present) {
            return false;
        }
    }
    return true;
}

static void on_copy(struct sim_event *event)
{
    struct sim *sim = list_entry(event, struct sim, copying);
    if (database_is_claimed(sim)) {
        copy_database(sim, &sim->copies[sim_random(&sim->clock, SIM_COPIES)]);
    }
    sim_schedule(&sim->clock, &sim->copying, NULL, sim_between(&sim->clock, 1000, COPY_MAX_US), on_copy);
}

void sim_travel_start(struct sim *sim)
{
    struct sim_servers *s = &sim->servers;
    s->abandoned_return = sim_chance(&sim->clock, sim->history.has_table ? 350
                                                  : sim->config->forks   ? 500
                                                                         : 800);
    if (sim->config->forks) {
        s->ids[s->n++] = sim->db.id = (struct server_id){.system = 1, .timeline = 1, .mark = 1};
        sim->db.on_dial = on_dial;
    }
    if (sim->travels) {
        sim_trace(
            sim, "abandoned databases %s", s->abandoned_return ? "may return" : "are only old primaries");
        sim_schedule(&sim->clock, &sim->copying, NULL, COPY_MAX_US, on_copy);
    }
}

/* Put a standby that has everything in the place of the database, which sim.primary has a copy of. */
static void switch_over(struct sim *sim)
{
    const uint64_t incarnation = 1 + (uint64_t)sim->db.restores;
    sim_trace(sim, "database: a switchover");
    replace_database(sim, &sim->primary);
    if (fake_sequence_mark_fork(&sim->db.content.sequence, incarnation)) {
        sim->switchover = (struct sim_switchover){incarnation, sim->db.content.sequence.next};
    }
}

bool sim_travel(struct sim *sim, bool standby)
{
    const struct sim_copy *copy = &sim->copies[sim_random(&sim->clock, SIM_COPIES)];
    bool has_ids = sim->servers.n > 0;
    bool returns =
        (has_ids || sim->servers.abandoned_return) && sim->primary.made && sim_chance(&sim->clock, 300);
    if (!sim->travels || sim->db.standby || (!copy->made && !returns)) {
        return false;
    }
    if (has_ids && (!may_replace_server(sim) || !servers_are_remembered(sim))) {
        return false;
    }
    if (returns && has_ids) {
        return_old_primary(sim);
        return true;
    }
    if (returns) {
        sim_trace(sim, "database: the old primary returns");
        replace_database(sim, &sim->primary);
        return true;
    }
    copy_database(sim, &sim->primary);
    if (sim->history.has_table && sim->clock.now_us % SWITCHOVER_EVERY == 0) {
        switch_over(sim);
    } else {
        sim_trace(sim, standby ? "database: a standby answers" : "database: it goes back in time");
        replace_database(sim, copy);
    }
    if (has_ids) {
        add_server(sim);
    }
    fake_db_set_standby(&sim->db, standby);
    return true;
}

void sim_travel_end_standby(struct sim *sim)
{
    if (!sim->db.standby) {
        return;
    }
    bool promoted = !sim->servers.abandoned_return || sim_chance(&sim->clock, 500);
    sim_trace(sim, promoted ? "database: the standby is promoted" : "database: the primary is back");
    if (!promoted && sim->servers.n > 0) {
        exchange_servers(sim);
    } else if (!promoted) {
        replace_database(sim, &sim->primary);
    }
    fake_db_set_standby(&sim->db, false);
}

void sim_travel_stop(struct sim *sim)
{
    sim_cancel(&sim->clock, &sim->copying);
    sim_travel_end_standby(sim);
}

void sim_travel_deinit(struct sim *sim)
{
    sim_cancel(&sim->clock, &sim->copying);
    sim_cancel(&sim->clock, &sim->servers.exchange);
    for (unsigned i = 0; i < SIM_COPIES; i++) {
        fake_content_deinit(&sim->copies[i].content);
    }
    fake_content_deinit(&sim->primary.content);
}
