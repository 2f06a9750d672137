/* The clients of the mapped tables. Each keeps a connection to the plain port of some node, and sends
 * pipelines of commands, MULTIs and scripts. Only a call with an id is sent again (table_resends.h). */
#ifndef WB_SIM_TABLE_CLIENTS_H
#define WB_SIM_TABLE_CLIENTS_H

#include "cluster-tests/sim/tables/table_calls.h"
#include "cluster-tests/sim/tables/table_commands.h"

enum { TABLE_CLIENTS = 6 };

enum call_form { FORM_SINGLE, FORM_MULTI, FORM_SCRIPT, FORM_SLOW_SCRIPT, FORM_FREE, FORM_NATIVE, CALL_FORMS };

struct table_client {
    struct table_clients *all;
    struct sim_connection connection;
    unsigned sent, answered; /* calls */
    struct list resends;
    bool leaves; /* a call has failed: the next ones go to another connection */
};

struct table_clients {
    struct table_calls *calls;
    const struct table_habits *habits;
    struct table_client all[TABLE_CLIENTS];
    struct sim_event think;
    unsigned events_sent;
    /* drawn from the seed */
    unsigned n, pipeline_max;
    unsigned forms[CALL_FORMS]; /* their weights */
    uint64_t think_max_us;
    bool is_careful; /* it sends only what PostgreSQL would accept at the moment */
};

void table_clients_start(
    struct table_clients *c, struct table_calls *calls, const struct table_habits *habits);
bool table_clients_are_idle(const struct table_clients *c);
/* At the end: read the key of @row, and wait for the reply. */
void table_clients_read(struct table_clients *c, unsigned row);

#endif
