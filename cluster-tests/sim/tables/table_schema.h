/* Draws the tables of a run, and the changes that migrations make to them. */
#ifndef WB_SIM_TABLE_SCHEMA_H
#define WB_SIM_TABLE_SCHEMA_H

#include "cluster-tests/sim/fakes/fake_schema.h"
#include "cluster-tests/sim/sim_clock.h"

enum table_change {
    CHANGE_NOTHING, /* wb.map with the same arguments */
    CHANGE_NAMES,   /* of fields, and their order */
    CHANGE_BREAK,   /* ALTER TABLE breaks the mapping */
    CHANGE_MEANING, /* of a column, or `creates`. From here on, map-changes.md replaces the usual promise */
    CHANGE_UNMAP,
    TABLE_CHANGES
};

/* The result has generation 0. */
struct fake_schema table_schema_draw(struct sim_clock *clock);
/* Make @change to @t. Also repair @t, and map it again. */
void table_schema_change(struct sim_clock *clock, struct fake_table *t, enum table_change change);

#endif
