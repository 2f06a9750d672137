#include "cluster-tests/sim/workloads/sim_shop.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/state_split.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    TICK_MAX_US = 8 * 1000,
    FILING_PAUSE_MAX_US = 60 * 1000,
    ORDERING_PAUSE_MAX_US = 60 * 1000,
    FOLDERS_KEPT = 3, /* a clerk makes more when there are fewer */
    DOCS_KEPT = 5,
    BUSY_ORDERS = 3,
    FIRST_CONNECTION = 200,
    RETENTION_MS = 600 * 1000,
};

static uint32_t group_of_row(const struct sim *sim, unsigned id)
{
    struct fake_text key = shop_key(id);
    return sim_group_of(sim, bytes_from_text(key.chars));
}

struct sim_replica *sim_shop_leader(const struct sim_shop *shop, unsigned id)
{
    return sim_ready_leader(shop->sim, group_of_row(shop->sim, id));
}

/* ---- A clerk's requests ---- */

/* Has the application inserted the row @value? Or is it an old row that is back, because the cache gave its
 * delete up for such an insert? To the cache, both are rows of others. */
static bool row_is_foreign(const struct shop_clerk *c, struct bytes value)
{
    uint32_t life = shop_row_of_hash(value).life;
    return life == SHOP_FOREIGN_LIFE || (c->shop->wishes[c->id].contested && life != c->own_life);
}

/* Clerks leave the rows of others alone. */
static enum status evaluate_write(struct group_request *request, struct transaction *t)
{
    const struct shop_clerk *c = list_entry(request, struct shop_clerk, request);
    struct transaction_value now;
    transaction_get(t, c->key, &now);
    bool absent = now.value == NULL;
    if (absent ? c->row.life == 0 : row_is_foreign(c, value_bytes(now.value))) {
        return STATUS_OK;
    }
    if (c->row.life == 0) {
        transaction_delete(t, c->key);
        return STATUS_OK;
    }
    const struct bytes names[] = {bytes_from_text("life"), bytes_from_text("value")};
    const struct transaction_change change = {.fields = names, .n_fields = 2, .step = 1};
    struct buf hash = {0};
    shop_hash_of_row(c->id, c->row, &hash);
    transaction_update(t, c->key, VALUE_HASH, value_create(buf_bytes(&hash)), 0, c->makes ? NULL : &change);
    buf_deinit(&hash);
    if (c->id >= SHOP_FIRST_ORDER && !c->shop->sim->db.content.table.catalog.has_sequence) {
        transaction_expect_absent(t, c->key);
    }
    return STATUS_OK;
}

/* In the middle of a time without faults, no round is given up. So the delete of a folder itself waits for
 * the documents that were moved out of it. */
static bool rounds_are_reliable(const struct sim *sim)
{
    enum { FROM_US = 3000 * 1000, UNTIL_US = 6000 * 1000 };
    bool reliable = sim->fault_free && sim->db.n_locked_keys == 0 && !sim_shop_deletes_may_wait(sim) &&
                    sim->clock.now_us > sim->fault_free_us + FROM_US &&
                    sim->clock.now_us < sim->fault_free_us + UNTIL_US;
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        reliable = reliable && sim->levels[g] >= LEVEL_FLUSH_ROUNDS;
    }
    return reliable;
}

static void on_request_done(struct group_request *request)
{
    struct shop_clerk *c = list_entry(request, struct shop_clerk, request);
    struct sim *sim = c->shop->sim;
    const struct state_entry *e = state_find(group_state(c->group), c->key);
    c->pending = false;
    if (request->status == STATUS_INVALID) {
        sim_history_fail(&sim->history, "%s: a request is refused: %s", c->name.chars, request->message);
    }
    if (request->status != STATUS_OK) {
        return;
    }
    if (c->step == CLERK_WRITES) {
        sim_trace(sim, "%s: acknowledged at %llu", c->name.chars, (unsigned long long)request->index);
        c->shop->wishes[c->id].acknowledged_us = sim->clock.now_us;
        bool trusts = shop_is_doc(c->id) && rounds_are_reliable(sim);
        sim->result->trusted_docs += trusts;
        c->step = c->id >= SHOP_FIRST_ORDER || c->hasty || trusts ? CLERK_IDLE : CLERK_AWAITS_FLUSH;
    } else if (state_owns_key(group_state(c->group), c->key) &&
               (e == NULL || state_entry_quarantine(e) == NULL)) {
        sim_trace(sim, "%s: answered as flushed", c->name.chars);
        sim->result->ordered_writes++;
        c->step = CLERK_IDLE;
    }
}

static void clerk_send(struct shop_clerk *c)
{
    struct sim_replica *s = sim_shop_leader(c->shop, c->id);
    if (s == NULL || !sim_node_runs(s->node) || s->node->process.paused ||
        group_state(s->group)->maps == NULL) {
        return;
    }
    c->pending = true;
    c->group = s->group;
    c->request = (struct group_request){
        .op = GROUP_WAIT, .conn_id = FIRST_CONNECTION + (c == &c->shop->filing), .done = on_request_done};
    if (c->step == CLERK_WRITES) {
        c->request.op = GROUP_TRANSACTION;
        c->request.n = 1;
        c->request.keys = &c->key;
        c->request.transaction.evaluate = evaluate_write;
    }
    group_submit(s->group, &c->request);
    sim_node_schedule_turn(s->node);
}

static void clerk_begin(struct shop_clerk *c, unsigned id, struct shop_row row)
{
    struct shop_wish *wish = &c->shop->wishes[id];
    c->step = CLERK_WRITES;
    c->id = id;
    c->makes = wish->row.life == 0;
    c->own_life = row.life != 0 ? row.life : wish->row.life;
    c->row = wish->row = row;
    c->name = shop_key(id);
    c->key = bytes_from_text(c->name.chars);
    wish->acknowledged_us = 0;
    sim_trace(c->shop->sim, "%s (group %u): is to be life %u, value %u", c->name.chars,
        group_of_row(c->shop->sim, id), row.life, row.value);
}

/* Make the row @id, or change its value. */
static void clerk_write(struct shop_clerk *c, unsigned id, uint32_t value)
{
    const struct shop_wish *wish = &c->shop->wishes[id];
    if (wish->row.life == 0 && wish->ended_us != 0) {
        c->shop->sim->result->rows_remade++;
    }
    uint32_t life = wish->row.life != 0 ? wish->row.life : ++c->shop->serial;
    clerk_begin(c, id, (struct shop_row){.life = life, .value = value});
}

static void clerk_delete(struct shop_clerk *c, unsigned id)
{
    struct shop_wish *wishes = c->shop->wishes;
    clerk_begin(c, id, (struct shop_row){0});
    wishes[id].ended_us = c->shop->sim->clock.now_us;
    wishes[id].cascaded = false;
    wishes[id].ends_row = c->shop->sim->levels[group_of_row(c->shop->sim, id)] >= LEVEL_REMAKES;
    for (unsigned doc = SHOP_FIRST_DOC; doc < SHOP_FIRST_ORDER; doc++) {
        if (wishes[doc].row.life != 0 && wishes[doc].row.value == id) {
            wishes[doc] = (struct shop_wish){.ended_us = wishes[id].ended_us, .cascaded = true};
        }
    }
}

/* ---- What the clerks write ---- */

enum { ANY_VALUE = -1 };

/* Count the rows from @first to before @end that should exist and have @value, and draw *@one of them. */
static unsigned count_rows(struct sim_shop *shop, unsigned first, unsigned end, int value, unsigned *one)
{
    unsigned n = 0;
    for (unsigned id = first; id < end; id++) {
        const struct shop_row *row = &shop->wishes[id].row;
        if (row->life != 0 && (value == ANY_VALUE || row->value == (uint32_t)value) &&
            sim_random(&shop->sim->clock, ++n) == 0) {
            *one = id;
        }
    }
    return n;
}

/* The id of a new row from @first to before @end: that of the row deleted just now, or the next free one. */
static unsigned draw_free_id(struct sim_shop *shop, unsigned first, unsigned end, unsigned *last)
{
    unsigned id = shop->filing.id;
    if (id >= first && id < end && shop->wishes[id].row.life == 0 &&
        sim_chance(&shop->sim->clock, shop->remake_permille)) {
        return id;
    }
    do {
        *last = *last + 1 < end ? *last + 1 : first;
    } while (shop->wishes[*last].row.life != 0);
    return *last;
}

/* The clerk has not waited for its last write, which was of a folder. */
static void continue_in_haste(struct sim_shop *shop)
{
    struct shop_clerk *c = &shop->filing;
    unsigned folder = c->id, docs = SHOP_FIRST_ORDER - SHOP_FIRST_DOC;
    if (shop->wishes[folder].row.life == 0) {
        clerk_write(c, folder, ++shop->serial);
        return;
    }
    c->hasty = false;
    c->step = CLERK_AWAITS_FLUSH;
    for (unsigned i = 0, first = (unsigned)sim_random(&shop->sim->clock, docs); i < docs; i++) {
        unsigned doc = SHOP_FIRST_DOC + (first + i) % docs;
        if (!shop->wishes[doc].cascaded) {
            clerk_write(c, doc, folder);
            shop->sim->result->hasty_docs++;
            return;
        }
    }
}

static void draw_filing(struct sim_shop *shop)
{
    struct sim_clock *clock = &shop->sim->clock;
    struct shop_clerk *c = &shop->filing;
    unsigned folder = 0, doc = 0;
    if (c->hasty) {
        continue_in_haste(shop);
    } else if (count_rows(shop, 0, SHOP_FIRST_DOC, ANY_VALUE, &folder) < FOLDERS_KEPT) {
        clerk_write(c, draw_free_id(shop, 0, SHOP_FIRST_DOC, &shop->last_folder), ++shop->serial);
        shop->victim = folder;
    } else if (count_rows(shop, SHOP_FIRST_DOC, SHOP_FIRST_ORDER, ANY_VALUE, &doc) < DOCS_KEPT) {
        clerk_write(c, draw_free_id(shop, SHOP_FIRST_DOC, SHOP_FIRST_ORDER, &shop->last_doc), folder);
    } else if (sim_chance(clock, 100)) {
        clerk_delete(c, doc);
    } else if (count_rows(shop, SHOP_FIRST_DOC, SHOP_FIRST_ORDER, (int)shop->victim, &doc) == 0 ||
               sim_chance(clock, 50)) {
        clerk_delete(c, shop->victim);
        c->hasty = shop->wishes[c->id].ends_row && sim_chance(clock, shop->remake_permille);
    } else if (folder != shop->victim) {
        clerk_write(c, doc, folder);
    }
}

static unsigned draw_order(struct sim_shop *shop)
{
    unsigned n = shop->order + (unsigned)sim_random(&shop->sim->clock, BUSY_ORDERS);
    return SHOP_FIRST_ORDER + n % (SHOP_ROWS - SHOP_FIRST_ORDER);
}

static void draw_ordering(struct sim_shop *shop)
{
    unsigned id = draw_order(shop);
    if (shop->wishes[id].row.life != 0 && sim_chance(&shop->sim->clock, 400)) {
        clerk_delete(&shop->ordering, id);
    } else {
        clerk_write(&shop->ordering, id, ++shop->serial);
    }
    if (sim_chance(&shop->sim->clock, 250)) {
        shop->order++;
    }
}

static void clerk_turn(struct shop_clerk *c, void (*draw)(struct sim_shop *), uint64_t pause_max_us)
{
    struct sim *sim = c->shop->sim;
    if (c->pending || sim->clock.now_us < c->next_us) {
        return;
    }
    if (c->step == CLERK_IDLE && !sim->faults_over) {
        draw(c->shop);
    }
    if (c->step != CLERK_IDLE) {
        clerk_send(c);
    }
    c->next_us = c->hasty ? 0 : sim->clock.now_us + sim_random(&sim->clock, pause_max_us);
}

unsigned sim_shop_draw_busy_row(struct sim_shop *shop)
{
    unsigned id = draw_order(shop);
    if (sim_chance(&shop->sim->clock, 600)) {
        count_rows(shop, 0, SHOP_FIRST_ORDER, ANY_VALUE, &id);
    }
    return id;
}

/* ---- The application ---- */

static void notify_nodes(struct sim_shop *shop, unsigned id)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        shop->unnotified[i][id] = true;
    }
}

static void deliver_notifications(struct sim_shop *shop, struct sim_node *n)
{
    for (unsigned id = 0; id < SHOP_ROWS; id++) {
        if (shop->unnotified[n->index][id] && sim_node_runs(n)) {
            struct fake_text key = shop_key(id);
            group_host_invalidate_key(&n->host, bytes_from_text(key.chars));
            sim_node_schedule_turn(n);
        }
        shop->unnotified[n->index][id] = false;
    }
}

void sim_shop_leader_ready(const struct sim_replica *s)
{
    if (s->node->sim->shop != NULL) {
        group_doubt_copies(s->group); /* as node/process/node_group.c does */
    }
}

static void insert_order(struct sim_shop *shop, unsigned id)
{
    struct sim *sim = shop->sim;
    struct shop_row *row = &sim->db.content.shop.rows[id];
    if (row->life == 0 && fake_db_table_is_free(&sim->db)) {
        *row = (struct shop_row){SHOP_FOREIGN_LIFE, ++shop->serial, SHOP_FOREIGN_LIFE, sim->clock.now_us};
        shop->wishes[id].contested = true;
        sim->result->foreign_inserts++;
        sim_trace(sim, "order:%u: the application inserts it", id);
        notify_nodes(shop, id);
    }
}

void sim_shop_committed(struct sim *sim, const struct fake_commit *commit)
{
    if (sim->shop == NULL) {
        return;
    }
    sim_shop_check_commit(sim->shop, commit);
    for (unsigned id = SHOP_FIRST_DOC; id < SHOP_FIRST_ORDER; id++) {
        const struct shop_row *before = &sim->db.content.shop.rows[id];
        if (before->life != 0 && commit->shop->rows[id].life == 0 &&
            commit->shop->rows[before->value].inserted_us !=
                sim->db.content.shop.rows[before->value].inserted_us) {
            sim->result->rows_cascaded++;
            notify_nodes(sim->shop, id);
        }
    }
}

void sim_shop_database_replaced(struct sim *sim)
{
    if (sim->shop != NULL) {
        sim->shop->replaced_us = sim->clock.now_us;
        memset(sim->shop->unnotified, true, sizeof sim->shop->unnotified); /* the watchers connect again */
    }
}

/* ---- The run ---- */

static void on_tick(struct sim_event *event)
{
    struct sim_shop *shop = list_entry(event, struct sim_shop, tick);
    struct sim *sim = shop->sim;
    for (unsigned i = 0; i < sim->n_nodes; i++) {
        if (!sim->nodes[i].process.paused && sim_chance(&sim->clock, shop->notify_permille)) {
            deliver_notifications(shop, &sim->nodes[i]);
        }
    }
    if (!sim->faults_over && sim_chance(&sim->clock, 10)) {
        insert_order(shop, draw_order(shop));
    }
    clerk_turn(&shop->filing, draw_filing, FILING_PAUSE_MAX_US);
    clerk_turn(&shop->ordering, draw_ordering, ORDERING_PAUSE_MAX_US);
    sim_schedule(&sim->clock, event, NULL, sim_random(&sim->clock, TICK_MAX_US), on_tick);
}

static void add_first_row(struct sim_shop *shop, unsigned id, uint32_t value)
{
    uint32_t life = ++shop->serial;
    shop->wishes[id].row = shop->sim->db.content.shop.rows[id] = (struct shop_row){life, value, life, 1};
}

void sim_shop_start(struct sim *sim)
{
    if (!sim->config->shop) {
        return;
    }
    struct sim_clock *clock = &sim->clock;
    struct sim_shop *shop = sim->shop = xcalloc(1, sizeof *shop);
    shop->sim = sim;
    shop->filing.shop = shop->ordering.shop = shop;
    shop->last_doc = SHOP_FIRST_DOC;
    shop->remake_permille = sim_chance(clock, 500) ? 0 : 400;
    shop->notify_permille = sim_chance(clock, 500) ? 1000 : 50;
    for (unsigned i = 0; i < FOLDERS_KEPT; i++) {
        add_first_row(shop, i, 0);
    }
    for (unsigned i = 0; i < DOCS_KEPT; i++) {
        add_first_row(shop, SHOP_FIRST_DOC + i, i % FOLDERS_KEPT);
    }
    sim->db.content.table.catalog =
        (struct fake_catalog){.generation = 1, .is_shop = true, .has_sequence = sim_chance(clock, 500)};
    sim->history.has_table = sim->history.retention_is_by_time = true;
    sim->n_clients = 2;
    sim->travels = true;
    sim->mixed = sim->operated = false; /* an operator could acknowledge a loss */
    sim->group_config.genesis_level = LEVEL_DELETE_ORDER;
    sim->group_config.dirty_bytes_max = 1000000;
    sim->group_config.retention_ms = RETENTION_MS;
    sim->group_config.retention_bytes = UINT32_MAX;
    sim_schedule(clock, &shop->tick, NULL, TICK_MAX_US, on_tick);
}

void sim_shop_deinit(struct sim *sim)
{
    if (sim->shop != NULL) {
        CHECK(!sim->shop->filing.pending && !sim->shop->ordering.pending);
        sim_cancel(&sim->clock, &sim->shop->tick);
        free(sim->shop);
        sim->shop = NULL;
    }
}
