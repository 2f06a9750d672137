/* The n'th increment of an id has the amount 4^n. So a sum names its increments, and shows one that it has
 * twice. */
#include "cluster-tests/sim/workloads/sim_signups.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/group/group_private.h"
#include "proto/base/alloc.h"

enum { SIGNUP_CLIENTS = 8, INCREMENTS_MAX = 28, RECENT_ACCOUNTS = 6, FIRST_SIGNUP_CONNECTION = 400 };
#define TWICE INT64_C(0x2aaaaaaaaaaaaaaa)

struct account_history {
    unsigned n;
    uint32_t owners[INCREMENTS_MAX]; /* for whom each increment was meant */
    int64_t acknowledged;
};

struct signup_client {
    struct sim_signups *signups;
    struct group_request request;
    const struct sim_replica *replica; /* NULL: the client is idle */
    unsigned id;
    int64_t amount;
    bool blind;
    struct fake_text name;
    struct bytes key;
};

struct sim_signups {
    struct sim *sim;
    struct sim_event tick;
    uint32_t owners;
    struct account_history histories[ACCOUNTS_MAX];
    struct signup_client clients[SIGNUP_CLIENTS];
};

static void check_owner(struct sim_signups *s, unsigned id, int64_t visits, const char *where)
{
    uint32_t owner = s->sim->db.content.accounts.all[id].owner;
    for (unsigned n = 0; n < s->histories[id].n; n++) {
        if ((visits >> 2 * n & 1) != 0 && s->histories[id].owners[n] != owner) {
            sim_history_fail(&s->sim->history, "account:%u: %s has increment %u of a stranger", id, where, n);
        }
    }
}

/* ---- Clients ---- */

/* The increment is meant for the id's current owner. Until a leader has noticed a failover, it cannot know
 * that its cached row belongs to an earlier owner. */
static enum status evaluate_increment(struct group_request *request, struct transaction *t)
{
    struct signup_client *client = list_entry(request, struct signup_client, request);
    struct sim_signups *s = client->signups;
    const struct fake_db *db = &s->sim->db;
    struct account_history *history = &s->histories[client->id];
    struct transaction_value now = {0};
    client->amount = 0;
    if (!client->blind) {
        transaction_get(t, client->key, &now);
    }
    if (now.value != NULL &&
        group_state(client->replica->group)->id_marks.incarnation == 1 + (uint64_t)db->restores) {
        check_owner(s, client->id, fake_page_of_hash(value_bytes(now.value)).visits, "a read");
    }
    if (client->id <= db->content.accounts.sequence && history->n < INCREMENTS_MAX) {
        sim_trace(s->sim, "account:%u: increment %u is evaluated", client->id, history->n);
        client->amount = INT64_C(1) << 2 * history->n;
        history->owners[history->n++] = db->content.accounts.all[client->id].owner;
        struct fake_text amount = fake_text_of((uint64_t)client->amount);
        const struct bytes pair[] = {bytes_from_text("visits"), bytes_from_text(amount.chars)};
        transaction_add(t, client->key, pair, 1);
    }
    return STATUS_OK;
}

static void on_increment_done(struct group_request *request)
{
    struct signup_client *client = list_entry(request, struct signup_client, request);
    if (request->status == STATUS_OK) {
        client->signups->histories[client->id].acknowledged += client->amount;
    }
    client->replica = NULL;
}

static void send_increment(struct sim_signups *s, unsigned i, unsigned id)
{
    struct signup_client *client = &s->clients[i];
    *client = (struct signup_client){
        .signups = s, .id = id, .blind = sim_chance(&s->sim->clock, 750), .name = account_key(id)};
    client->key = bytes_from_text(client->name.chars);
    struct sim_replica *replica = sim_client_draw_replica(s->sim, sim_group_of(s->sim, client->key), false);
    if (replica == NULL) {
        return;
    }
    client->replica = replica;
    client->request = (struct group_request){.op = GROUP_TRANSACTION,
        .conn_id = FIRST_SIGNUP_CONNECTION + i,
        .n = 1,
        .keys = &client->key,
        .transaction = {.evaluate = evaluate_increment, .blind = &client->blind},
        .done = on_increment_done};
    group_submit(replica->group, &client->request);
    sim_node_schedule_turn(replica->node);
}

/* ---- The application ---- */

static unsigned draw_account(struct sim *sim)
{
    unsigned last = sim->db.content.accounts.sequence;
    bool recent = last > RECENT_ACCOUNTS && sim_chance(&sim->clock, 850);
    return last - (unsigned)sim_random(&sim->clock, recent ? RECENT_ACCOUNTS : last);
}

/* Commit the insert of the account @id, or delete it. */
static void advance_account(struct sim *sim, unsigned id)
{
    struct fake_account *account = &sim->db.content.accounts.all[id];
    if (account->life == ACCOUNT_DELETED || (account->life == ACCOUNT_LIVE && sim_chance(&sim->clock, 900))) {
        return;
    }
    account->life = account->life == ACCOUNT_LIVE ? ACCOUNT_DELETED : ACCOUNT_LIVE;
    sim_trace(sim, "account:%u: it is %s", id, account->life == ACCOUNT_LIVE ? "committed" : "deleted");
    struct fake_text key = account_key(id);
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        if (sim_node_runs(&sim->nodes[i]) && sim_chance(&sim->clock, 700)) {
            group_host_invalidate_key(&sim->nodes[i].host, bytes_from_text(key.chars));
            sim_node_schedule_turn(&sim->nodes[i]);
        }
    }
}

static void on_signups_tick(struct sim_event *event)
{
    struct sim_signups *s = list_entry(event, struct sim_signups, tick);
    struct sim *sim = s->sim;
    struct fake_accounts *accounts = &sim->db.content.accounts;
    for (unsigned id = 1; id <= accounts->sequence; id++) {
        check_owner(s, id, accounts->all[id].visits, "its row");
    }
    if (sim->faults_over) {
        sim->group_memory_bytes = UINT64_MAX;
        return;
    }
    if (fake_db_table_is_free(&sim->db)) {
        if (accounts->sequence + 1 < ACCOUNTS_MAX && sim_chance(&sim->clock, 150)) {
            accounts->all[++accounts->sequence].owner = ++s->owners;
            sim_trace(sim, "account:%u: the id is given out", accounts->sequence);
        }
        advance_account(sim, draw_account(sim));
    }
    for (unsigned i = 0; i < SIGNUP_CLIENTS; i++) {
        if (s->clients[i].replica == NULL && sim_chance(&sim->clock, sim->fault_free ? 20 : 150)) {
            send_increment(s, i, draw_account(sim));
        }
    }
    sim_schedule(&sim->clock, event, NULL, sim_random(&sim->clock, UINT64_C(30000)), on_signups_tick);
}

/* ---- The run ---- */

void sim_signups_start(struct sim *sim)
{
    if (!sim->config->signups) {
        return;
    }
    struct sim_signups *s = sim->signups = xcalloc(1, sizeof *s);
    s->sim = sim;
    sim->db.content.accounts.sequence = 1;
    sim->db.content.table.catalog = (struct fake_catalog){.generation = 1, .has_accounts = true};
    sim->history.has_table = true;
    sim->n_clients = 1; /* it only reads, so each counted loss is one of an account */
    sim->travels = sim_chance(&sim->clock, 800);
    sim->mixed = sim->operated = false; /* an operator could acknowledge a loss */
    sim->group_config.genesis_level = LEVEL_ID_DOUBTS;
    sim->group_config.dirty_bytes_max = 1000000;
    sim->group_config.flush.batch_rows *= 4;
    sim->group_config.flush.batch_bytes += 2000;
    if (sim_chance(&sim->clock, 800)) {
        sim->group_config.retention_ms = sim->group_config.retention_bytes = UINT32_MAX;
    }
    sim_schedule(&sim->clock, &s->tick, NULL, 1000, on_signups_tick);
}

void sim_signups_deinit(struct sim *sim)
{
    if (sim->signups != NULL) {
        sim_cancel(&sim->clock, &sim->signups->tick);
        free(sim->signups);
        sim->signups = NULL;
    }
}

void sim_signups_applied(const struct sim_replica *replica)
{
    const struct state *state = group_state(replica->group);
    if (maps_have_sequence(state->maps) && state->id_marks.incarnation == 0) {
        sim_history_fail(&replica->node->sim->history,
            "group %u maps ids of a sequence, but would not notice a failover", replica->index);
    }
}

bool sim_signups_are_settled(struct sim *sim)
{
    for (unsigned i = 0; sim->signups != NULL && i < SIGNUP_CLIENTS; i++) {
        if (sim->signups->clients[i].replica != NULL) {
            return false;
        }
    }
    for (uint32_t g = 0; sim->signups != NULL && g < sim->n_groups; g++) {
        const struct sim_replica *leader = sim_ready_leader(sim, g);
        if (leader == NULL || group_state(leader->group)->quarantine.n > 0) {
            return false;
        }
    }
    return true;
}

void sim_signups_compare(struct sim *sim)
{
    const struct fake_accounts *accounts = &sim->db.content.accounts;
    uint64_t lost = 0, lacking = 0;
    for (unsigned id = 1; sim->signups != NULL && id < ACCOUNTS_MAX; id++) {
        int64_t found = accounts->all[id].visits + accounts->all[id].recorded;
        int64_t lacks = sim->signups->histories[id].acknowledged & ~found;
        check_owner(sim->signups, id, accounts->all[id].visits, "its row");
        if ((found & TWICE) != 0) {
            sim_history_fail(&sim->history, "account:%u: an increment is there twice: %" PRIx64, id, found);
        }
        if (lacks != 0) {
            sim_trace(sim, "account:%u: it lacks the increments %" PRIx64, id, lacks);
            lacking++;
        }
    }
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        lost += sim->history.groups[g].lost;
    }
    if (lacking > lost) {
        sim_history_fail(&sim->history,
            "%" PRIu64 " accounts lack increments without a record, but %" PRIu64 " count as lost", lacking,
            lost);
    }
    sim->result->writes_in_doubt += accounts->doubted;
    sim->result->writes_dropped_by_cache += accounts->missed;
    sim->result->writes_dropped_by_batch += accounts->dropped_by_batch;
}
