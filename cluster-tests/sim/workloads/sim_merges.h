/* Runs with merges (wbsim --merges): the clients and faults of sim_counters.h, on the table of fake_merges.h.
 *
 * Only clients write the first pages, so the log tells what a read of them must return. The application
 * writes the others, too. On those, clients set no counter and delete nothing, since the result would depend
 * on what the cache has loaded. */
#ifndef WB_SIM_MERGES_H
#define WB_SIM_MERGES_H

#include "cluster-tests/sim/workloads/sim_counters.h"

enum { PAGES_UNSHARED = 5 };

/* ---- sim_merges.c ---- */

/* Draw the mapping, and the rows that the table has at first. */
void sim_merges_start(struct sim_counters *c);
struct counter_command sim_merges_draw_command(struct sim_counters *c, unsigned id);
/* Set the operation of @client to that of its command. */
void sim_merges_prepare_operation(struct counter_client *client);
/* Let the application write the page @id. False: it has not. */
bool sim_merges_write_in_sql(struct sim_counters *c, unsigned id);
/* The page @id may be back after it was deleted. The commands so far may have come while it was away. */
void sim_merges_note_return(struct sim_counters *c, unsigned id);
void sim_merges_note_discard(struct sim_counters *c, const Wblog__Discard *discard);

/* ---- sim_check_merges.c ---- */

/* The model: execute @command on @row as one SQL statement. */
void sim_merges_execute(
    const struct sim_counters *c, const struct counter_command *command, struct merged_row *row);
/* Add the command of @proposal, which has applied, to the log of its page. */
void sim_merges_log(struct sim_counters *c, const struct counter_proposal *proposal);
/* Check the answer to @client, which is OK or INVALID. */
void sim_merges_check_answer(const struct counter_client *client);
void sim_merges_check_commit(struct sim_counters *c, const struct fake_commit *commit);
/* At the end of the run, when all is settled. */
void sim_merges_compare(struct sim_counters *c);

#endif
