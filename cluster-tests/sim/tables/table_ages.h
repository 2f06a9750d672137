/* Runs with --max-age: some mapped tables have no triggers, and their copies a maximum age. A call must then
 * find each SQL commit that was that old when the call was sent, unless its node has counted an old copy. A
 * write that depends on a row, by the list in max-age.md, must find all earlier commits, without excuse. */
#ifndef WB_SIM_TABLE_AGES_H
#define WB_SIM_TABLE_AGES_H

#include "cluster-tests/sim/tables/table_calls.h"

/* Begin a run, and give some of the tables that can have a maximum age one. */
void table_ages_start(struct sim *sim, struct fake_schema *schema);
/* Draw anew whether @t has triggers or a maximum age. False: that has changed nothing. */
bool table_ages_redraw(struct sim *sim, const struct fake_schema *schema, struct fake_table *t);
/* A request that is sent to the leader @s at @sent_us finds the changes of @row before this time. */
uint64_t table_ages_known_us(const struct sim_replica *s, unsigned row, uint64_t sent_us);
/* Likewise if @call depends on @row, whose copy @exists or not. 0: no more is promised. */
uint64_t table_ages_firm_us(const struct sim_replica *s, const struct fake_schema *schema,
    const struct table_call *call, unsigned row, bool exists);
/* Does @g know that its copy of @row is too old to be read? */
bool table_ages_copy_is_old(const struct group_context *g, unsigned row);

#endif
