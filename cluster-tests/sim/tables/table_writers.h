/* The application's SQL on the mapped tables. A transaction gets its id when it begins, and makes all its
 * writes at its COMMIT. */
#ifndef WB_SIM_TABLE_WRITERS_H
#define WB_SIM_TABLE_WRITERS_H

#include "cluster-tests/sim/tables/table_commands.h"
#include "cluster-tests/sim/tables/table_oracle.h"

enum writer_act {
    WRITER_UPDATE,
    WRITER_INCREMENT,
    WRITER_INSERT,
    WRITER_DELETE,
    WRITER_HIDE_OR_SHOW,
    WRITER_EXPIRE,
    WRITER_ELSEWHERE, /* only the watch hears of it */
    WRITER_ACTS
};

struct table_writers {
    struct table_oracle *oracle;
    const struct table_habits *habits;
    struct sim_event step;
    uint32_t owners;
    unsigned highest_id; /* that the sequence ever gave out; after time travel, the ids up to it go quickly */
    /* drawn from the seed */
    unsigned acts[WRITER_ACTS]; /* their weights */
    unsigned ids;               /* how many of them it writes */
    uint64_t step_max_us;
    unsigned trim_permille, bulk_permille;
    bool races; /* with the inserts of commands */
};

/* Give the tables their first rows. */
void table_writers_fill(struct sim *sim, const struct fake_schema *schema, const struct table_habits *habits);
void table_writers_start(
    struct table_writers *w, struct table_oracle *oracle, const struct table_habits *habits);

#endif
