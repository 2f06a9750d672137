/* Runs with --max-age: some mapped tables have no triggers, and their copies a maximum age. A call must then
 * find each SQL commit that was that old when the call was sent, unless its node has counted an old copy. */
#ifndef WB_SIM_TABLE_AGES_H
#define WB_SIM_TABLE_AGES_H

#include "cluster-tests/sim/tables/table_calls.h"

/* Give some of the tables that can have a maximum age one. */
void table_ages_draw(struct sim *sim, struct fake_schema *schema);
/* A request that is sent to the leader @n at @sent_us finds the changes of @row before this time. */
uint64_t table_ages_known_us(
    const struct sim_node *n, const struct fake_schema *schema, unsigned row, uint64_t sent_us);
/* Does @g know that its copy of @row is too old to be read? */
bool table_ages_copy_is_old(const struct group_context *g, const struct fake_schema *schema, unsigned row);

#endif
