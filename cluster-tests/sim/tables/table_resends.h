/* With sim_config.ids, many calls carry an id (WB.ONCE). Their client sends them again after an error, after
 * its connection has closed, or because it has missed the reply. table_calls.h finds a call that runs twice,
 * or gets another reply. */
#ifndef WB_SIM_TABLE_RESENDS_H
#define WB_SIM_TABLE_RESENDS_H

#include "cluster-tests/sim/tables/table_calls.h"
#include "node/redis_port/commands/client.h"

enum { CALL_REQUESTS_MAX = CALL_COMMANDS_MAX + 2 };

/* The words of a call with an id. */
struct table_resend {
    struct list link; /* in the client's list while the call waits to be sent again */
    struct table_call *call;
    struct arena arena;
    struct redis_queued requests[CALL_REQUESTS_MAX]; /* only their words; the last one has the reply */
    unsigned n, tries;
};

/* Maybe give @call, which table_calls_add has numbered, an id, and put that into its @n unsent @requests. */
void table_resend_draw(struct sim *sim, struct table_call *call, struct sim_resp **requests, unsigned n);
/* @call has got @reply. True: it has joined @waiting, and is not answered yet. */
bool table_resend_takes(
    struct table_calls *calls, struct table_call *call, struct bytes reply, struct list *waiting);
/* Send the first call of @waiting. */
void table_resend_send(struct list *waiting, struct sim_connection *connection);
/* End the calls of @waiting, with an unknown outcome. */
void table_resends_give_up(struct table_calls *calls, struct list *waiting);

#endif
