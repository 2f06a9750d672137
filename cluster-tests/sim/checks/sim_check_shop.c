/* Checks the tables of fake_shop.h against what the clerks have written. Of the cluster it uses only what a
 * user sees: the count of lost rows, the quarantine, and the copies that reads would return. */
#include "cluster-tests/sim/workloads/sim_shop.h"
#include "node/group/group_private.h"

enum { ARRIVAL_US = 1500 * 1000, REFUSED_WAIT_US = 15 * 1000 * 1000 };

static bool loss_is_counted(const struct sim *sim)
{
    for (uint32_t g = 0; g < sim->n_groups; g++) {
        if (sim->history.groups[g].lost > 0) {
            return true;
        }
    }
    return false;
}

void sim_shop_check_commit(struct sim_shop *shop, const struct fake_commit *commit)
{
    struct sim *sim = shop->sim;
    for (unsigned id = 0; id < SHOP_ROWS; id++) {
        struct shop_row before = sim->db.content.shop.rows[id], after = commit->shop->rows[id];
        bool deleted = before.life != 0 && after.inserted_us != before.inserted_us;
        if (!deleted && shop_rows_match(before, after)) {
            continue;
        }
        struct fake_text key = shop_key(id);
        sim_trace(sim, "%s: the batch %sleaves life %u, value %u", key.chars,
            deleted ? "deletes it, and " : "", after.life, after.value);
        if (before.life == SHOP_FOREIGN_LIFE) {
            sim_history_fail(&sim->history, "%s: batch %llu %s a row that the application has inserted",
                key.chars, (unsigned long long)commit->batch, deleted ? "deletes" : "overwrites");
        }
        /* What the cache has inserted since the database was replaced, it can insert again. */
        bool irreplaceable = shop->replaced_us == 0 || before.inserted_us < shop->replaced_us;
        if (deleted && irreplaceable && before.first_life == shop->wishes[id].row.life &&
            shop->damage[0] == '\0') {
            snprintf(shop->damage, sizeof shop->damage, "%s: batch %llu of group %u", key.chars,
                (unsigned long long)commit->batch, commit->group);
            sim_trace(sim, "%s: its unmapped columns are lost", key.chars);
        }
    }
}

/* Only orders that were never deleted are certainly tied to no other row. */
void sim_shop_check_progress(struct sim *sim)
{
    for (unsigned id = SHOP_FIRST_ORDER; sim->shop != NULL && id < SHOP_ROWS; id++) {
        const struct shop_wish *wish = &sim->shop->wishes[id];
        struct fake_text key = shop_key(id);
        if (wish->contested || wish->ended_us != 0 || wish->acknowledged_us < sim->fault_free_us ||
            wish->acknowledged_us + ARRIVAL_US > sim->clock.now_us ||
            fake_db_key_is_locked(&sim->db, bytes_from_text(key.chars))) {
            continue;
        }
        sim->result->rows_passed++;
        if (!shop_rows_match(wish->row, sim->db.content.shop.rows[id])) {
            sim_history_fail(&sim->history, "%s does not arrive while other rows are locked", key.chars);
        }
    }
}

bool sim_shop_deletes_may_wait(const struct sim *sim)
{
    const struct sim_shop *shop = sim->shop;
    if (shop == NULL || shop->replaced_us == 0 || shop->replaced_us + REFUSED_WAIT_US < sim->clock.now_us) {
        return false;
    }
    for (size_t i = 0; i < sim->db.content.n_quarantine; i++) {
        int id = shop_id(buf_bytes(&sim->db.content.quarantine[i].key));
        if (id >= 0 && shop_is_doc((unsigned)id)) {
            return true;
        }
    }
    return false;
}

/* ---- The end of the run ---- */

/* What is wrong with the row @id, or NULL. */
static const char *judge_row(const struct sim_shop *shop, unsigned id, const struct group *leader)
{
    const struct shop_wish *wish = &shop->wishes[id];
    struct shop_row row = shop->sim->db.content.shop.rows[id], copy = {0};
    struct fake_text key = shop_key(id);
    const struct state_entry *e = state_find(group_state(leader), bytes_from_text(key.chars));
    if (e != NULL && state_entry_quarantine(e) != NULL) {
        /* A document whose folder is gone is written again if the notification comes after a rewind. */
        bool orphan = shop_is_doc(id) && wish->row.life == 0;
        return row.life == SHOP_FOREIGN_LIFE || orphan ? NULL : "is in quarantine without a conflict";
    }
    struct key_lookup k;
    key_lookup(&leader->context, bytes_from_text(key.chars), VIEW_APPLIED, 0, &k);
    if (e != NULL && k.state != KEY_NOT_LOADED && !state_entry_needs_reload(e)) {
        copy = e->has_value ? shop_row_of_hash(value_bytes(state_entry_value(e))) : copy;
        if (!shop_rows_match(copy, row)) {
            return "differs from its copy";
        }
    }
    if (wish->contested) {
        return NULL;
    }
    if (wish->row.life != 0 && !shop_rows_match(wish->row, row)) {
        return row.life == 0 ? "is missing" : "lacks a write";
    }
    if (id >= SHOP_FIRST_ORDER && wish->row.life == 0 && row.life != 0) {
        return "is not deleted";
    }
    if (id >= SHOP_FIRST_ORDER && !wish->ends_row) {
        return NULL; /* below level 6, a key that is made anew before its delete is flushed keeps its row */
    }
    if (wish->cascaded && wish->row.life != 0) {
        return NULL; /* the cache knows of no delete that it could do again */
    }
    bool outlived = row.life != 0 && row.first_life != wish->row.life && row.inserted_us < wish->ended_us;
    return outlived ? "has outlived its delete" : NULL;
}

static bool notifications_are_delivered(const struct sim_shop *shop)
{
    for (unsigned i = 0; i < shop->sim->n_nodes * SHOP_ROWS; i++) {
        if (shop->unnotified[i / SHOP_ROWS][i % SHOP_ROWS]) {
            return false;
        }
    }
    return true;
}

const char *sim_shop_find_unsettled(struct sim *sim)
{
    struct sim_shop *shop = sim->shop;
    if (shop == NULL || loss_is_counted(sim)) {
        return NULL;
    }
    for (unsigned id = 0; id < SHOP_ROWS; id++) {
        const struct sim_replica *leader = sim_shop_leader(shop, id);
        const char *wrong = leader != NULL ? judge_row(shop, id, leader->group) : "has no leader";
        if (wrong != NULL) {
            struct fake_text key = shop_key(id);
            snprintf(shop->unsettled, sizeof shop->unsettled, "%s %s", key.chars, wrong);
            return shop->unsettled;
        }
    }
    if (shop->filing.step != CLERK_IDLE || shop->ordering.step != CLERK_IDLE) {
        return "a clerk still waits";
    }
    return notifications_are_delivered(shop) ? NULL : "notifications are under way";
}

void sim_shop_compare(struct sim *sim)
{
    if (sim->shop == NULL || loss_is_counted(sim)) {
        return;
    }
    if (sim->shop->replaced_us != 0) {
        sim->result->whole_after_rewind++;
    }
    if (sim->shop->damage[0] != '\0') {
        sim_history_fail(&sim->history,
            "%s has deleted the row with its unmapped columns, and no loss is counted", sim->shop->damage);
    }
}
