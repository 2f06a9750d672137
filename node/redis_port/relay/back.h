/* The back: runs the commands that fronts relay to this node, this node's own front included, and answers
 * them. Each client of a front has a connection without a socket here, whose commands take the usual way
 * through the dispatcher. So their order, their rights and their limits need no code of their own.
 *
 * Each message is complete in itself. The back keeps nothing that an election could lose, and never
 * relays. */
#ifndef WB_NODE_REDIS_PORT_BACK_H
#define WB_NODE_REDIS_PORT_BACK_H

#include "node/redis_port/dispatcher.h"

struct redis_back {
    struct redis_dispatcher *dispatcher;
    /* Deliver @answer to the front of @node_id. Called by redis_back_send_answers; with RELAY_RENEWED, in any
     * turn. */
    void (*answer)(void *data, uint64_t node_id, const struct relay_message *answer);
    void *data;

    /* private */
    struct hash_table by_id; /* of the clients */
    struct list clients;
    struct list running, answered, spare; /* requests */
    /* Answered requests that have written. They are sent after the others of their turn: a read between two
     * writes ends a moment after both, and the front would take it for overtaken. */
    struct list written;
    unsigned spare_n;
    size_t bytes;      /* of the other nodes' requests */
    uint64_t sweep_ms; /* when idle clients are dropped next */
};

/* `answer` and `data` must be set afterwards. */
void redis_back_init(struct redis_back *back, struct redis_dispatcher *dispatcher);
/* The groups must have ended all requests. */
void redis_back_deinit(struct redis_back *back);
/* Handle a RELAY_RUN, RELAY_QUESTION, RELAY_OPEN_SESSION or RELAY_CLIENT_GONE of the front of @node_id. @m is
 * borrowed until return. False: it is malformed, and was ignored. */
bool redis_back_receive(struct redis_back *back, uint64_t node_id, const struct relay_message *m);
/* The relay connection from @node_id has ended: drop its clients, and the answers to its requests. */
void redis_back_on_closed(struct redis_back *back, uint64_t node_id);
/* Send the answers that are ready. Call this after the groups' turns, or if redis_back_has_only_written. */
void redis_back_send_answers(struct redis_back *back);

/* Are all requests answered writes? Then the groups' turns can add no answer that would have to go first. */
static inline bool redis_back_has_only_written(const struct redis_back *back)
{
    return !list_empty(&back->written) && list_empty(&back->answered) && list_empty(&back->running);
}

static inline bool redis_back_has_answers(const struct redis_back *back)
{
    return !list_empty(&back->answered) || !list_empty(&back->written);
}
/* Return how many results of one session take a quarter of the memory for results in @group; 0: unknown. */
uint64_t redis_session_results_max(const struct group *group);

#endif
