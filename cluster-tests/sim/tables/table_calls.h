/* Follows each *call* (a command, a MULTI or a script) from its client into the log, and checks its reply.
 *
 * A call that writes is judged at its place in the log, also if its client gets no reply. A call that writes
 * nothing must have a reply that the view gave between its start and its end, in the order of its pipeline.
 *
 * The relay carries no number of a call. So a call is recognised by its connection and its words, and the
 * case of the command's letters tells equal calls apart. An id begins with the number of its call. */
#ifndef WB_SIM_TABLE_CALLS_H
#define WB_SIM_TABLE_CALLS_H

#include "cluster-tests/sim/sim_connection.h"
#include "cluster-tests/sim/tables/table_events.h"
#include "cluster-tests/sim/tables/table_oracle.h"

enum { CALLS_PER_CONNECTION = 8 }; /* unanswered ones: "DEL" has eight spellings */

struct table_call {
    /* Set by the client. */
    struct table_command commands[CALL_COMMANDS_MAX];
    unsigned n;
    bool is_transaction, is_script;
    struct buf text;             /* for the trace */
    struct table_resend *resend; /* owned; NULL: it has no id */
    /* private */
    uint32_t number;
    uint64_t connection, words_hash;
    uint64_t generation; /* of the mappings for which it was made */
    unsigned rows;       /* as from model_command_rows */
    struct list link;    /* in table_calls.open until it is answered */
    uint64_t index;      /* in the log; 0: none */
    uint64_t reply_hash; /* of that evaluation */
    bool was_refused;
    bool was_resent;
    bool has_only_id; /* the log has its id and its reply, but no write */
    /* While it is not in the log. */
    struct buf possible; /* the replies that the view has given, each ending with a 0 */
    bool is_uncertain;
    bool is_overtaken; /* a later call of its pipeline has written its key */
    uint64_t known_us; /* see oracle_row_is_certain */
    uint64_t sent_us;  /* by its client */
};

struct table_calls {
    struct table_oracle *oracle;
    struct table_events *events;
    struct table_call **all;
    uint32_t n;
    struct list open;
    struct list proposed; /* evaluations that have gone into an entry */
    uint64_t
        redefined[FAKE_TABLES]; /* the last generation that has changed the meaning of a table's commands */
    uint64_t reshaped;          /* the last generation that has changed more than a maximum age */
};

void table_calls_init(struct table_calls *calls, struct table_oracle *oracle, struct table_events *events);
void table_calls_deinit(struct table_calls *calls);

/* @call (heap, taken over) is about to be sent. @words is NULL for a native request. */
void table_calls_add(struct table_calls *calls, struct table_call *call, uint64_t connection,
    const struct resp_request *words);
void table_calls_view_changed(struct table_calls *calls, unsigned ids);
/* Give the oracle the statements of the @entry of writes, before any replica applies it. */
void table_calls_logged(struct table_calls *calls, uint32_t group, uint64_t index, const Wblog__Entry *entry);
/* @call will be sent again, so it has no place in a pipeline any more. */
void table_call_leave_pipeline(struct table_call *call);
/* @reply is empty if the connection has closed. */
void table_calls_answered(struct table_calls *calls, struct table_call *call, struct bytes reply);

struct redis_pending;
/* The call that a port has made @p of; or NULL. */
struct table_call *table_calls_find(const struct table_calls *calls, const struct redis_pending *p);
/* The leader @s has evaluated @call as @r. @reply must stay valid until table_calls_end_evaluation. */
void table_calls_evaluated(struct table_calls *calls, struct table_call *call, const struct sim_replica *s,
    const struct group_request *r, const struct buf *reply);
/* The evaluation of @r has used a copy beyond its maximum age, and its node says so. */
void table_calls_excuse_copies(const struct group_request *r);
/* The group is done with the request that it has evaluated last. */
void table_calls_end_evaluation(void);

#endif
