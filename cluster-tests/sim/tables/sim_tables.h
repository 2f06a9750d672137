/* Runs with mapped tables. README.md has the parts. Each function does nothing in other runs. */
#ifndef WB_SIM_TABLES_H
#define WB_SIM_TABLES_H

#include "cluster-tests/sim/sim_internal.h"

struct redis_pending;

/* Call it after sim_relay_start, before the nodes start. */
void sim_tables_start(struct sim *sim);
/* Call it when all nodes are gone. */
void sim_tables_deinit(struct sim *sim);

/* ---- What happens ---- */

void sim_tables_leader_ready(const struct sim_replica *s);
void sim_tables_evaluated(const struct sim_node *n, const struct redis_pending *p);
/* @s is the first to apply @entry: it is about to, and it has done so. */
void sim_tables_applying(const struct sim_replica *s, uint64_t index, struct bytes entry);
void sim_tables_applied(const struct sim_replica *s, const Wblog__Entry *entry);
void sim_tables_committed(struct sim *sim, const struct fake_commit *commit);
void sim_tables_fence_changed(struct sim *sim, uint32_t group);
void sim_tables_database_replaced(struct sim *sim, const struct fake_content *before);

/* ---- Faults ---- */

/* Draw the key of a row or a stream that clients use. It lives for ever. Only in runs with tables. */
struct bytes sim_tables_draw_key(struct sim *sim);
/* Let the database refuse a row for a while. */
void sim_tables_refuse_row(struct sim *sim);
/* The same for all rows of @table. */
void sim_tables_refuse_table(struct sim *sim, unsigned table, uint64_t duration_us);
bool sim_tables_refused(struct sim *sim, const struct fake_write *w, struct fake_refusal *out);
/* ALTER TABLE, wb.map or wb.unmap. */
void sim_tables_migrate(struct sim *sim);

/* ---- Checks ---- */

/* After a period without faults, in which rows were locked: check that the others have arrived. */
void sim_tables_check_progress(struct sim *sim);
/* May deletes still wait for a child that the database has refused since it went back? */
bool sim_tables_deletes_may_wait(const struct sim *sim);
/* At the end of the run: what is not yet as it must be, or NULL. Borrowed until the next call. */
const char *sim_tables_find_unsettled(struct sim *sim);
/* At the end of the run, when all is settled. */
void sim_tables_compare(struct sim *sim);

#endif
