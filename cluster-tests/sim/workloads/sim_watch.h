/* Runs with the product's watch (wbsim --watch), on top of sim_table.h: other programs write the table in
 * transactions, and nodes learn of that only from the record of fake_changes.h. Each function that takes a
 * `struct sim` or a node does nothing in other runs. */
#ifndef WB_SIM_WATCH_H
#define WB_SIM_WATCH_H

#include "cluster-tests/sim/workloads/sim_table.h"

/* What a row has been. */
struct row_version {
    struct fake_user user;
    uint64_t outdated_us; /* by the next commit of others, or by time travel; UINT64_MAX: not yet */
};

struct watched_row {
    struct row_version *versions;
    size_t n;
    uint64_t broken_us; /* when a leader last had it with a broken mapping */
};

struct watching_node {
    uint64_t first_ms;           /* of its first answer, by its clock */
    uint64_t epoch, unseen_from; /* after its last answer; the lowest id that it had not seen */
    bool has_failed;             /* its last question */
    uint64_t on_time_us;         /* its last turn with a lag within the promise */
};

struct sim_watch {
    struct sim *sim;
    struct sim_event step;
    uint64_t step_max_us;
    unsigned trim_permille, bulk_permille;
    uint32_t rows_max;
    uint64_t changed_us; /* of the last commit of others, or time travel */
    struct watched_row rows[FAKE_USERS];
    struct watching_node nodes[SIM_NODES_MAX];
};

/* ---- sim_watch.c: the run, and what other programs do ---- */

/* Call it after sim_table_start. */
void sim_watch_start(struct sim *sim);
void sim_watch_deinit(struct sim *sim);
void sim_watch_boot(struct sim_node *n);
void sim_watch_committed(struct sim *sim, const struct fake_commit *commit);
void sim_watch_database_replaced(struct sim *sim);

/* ---- sim_check_watch.c ---- */

/* Does the lag of @n reach back to the last change by others? */
bool sim_watch_is_behind(const struct sim_node *n);
/* After a turn: check the copies of the groups that @n leads against its lag. */
void sim_watch_check_copies(struct sim_node *n);
/* At the end of a period without faults. */
void sim_watch_check_lags(struct sim *sim);

#endif
