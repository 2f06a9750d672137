/* Keeps children from moving to another parent while a cascade is under way. Pure.
 *
 * Example: one client deletes folder 1, while another moves a document from folder 1 to folder 2. If the move
 * were acknowledged after the delete's ROUND_FLUSH (flush_rounds.h), the cascade would remove the document.
 *
 * So such a round has a *guard*. Each group raises the guard before it flushes, and lowers it when it has
 * done its part in the asker's next ROUND_REFLECT. Meanwhile *moves* wait: writes that change a foreign key
 * by which a cascade can reach their row. Other writes do not wait.
 *
 * A stream of deletes must not starve the moves. So while moves wait, a guard is raised only if its number is
 * below that of a raised one. A guard thus waits only for lower numbers, which rules out a deadlock. */
#ifndef WB_NODE_CASCADE_GUARDS_H
#define WB_NODE_CASCADE_GUARDS_H

#include "node/group/requests/request_queue.h"

struct cascade_guards {
    struct request_queue *queue;
    struct list raised;      /* at most one for each group; a guard's number names its group */
    struct list moves;       /* the requests that wait */
    uint64_t highest;        /* of all numbers so far */
    uint64_t yield_until_ms; /* moves are ready, and get their turn before the next guard */
};

void cascade_guards_init(struct cascade_guards *c, struct request_queue *queue);
void cascade_guards_clear(struct cascade_guards *c);

/* A number for a guard of this group, above all that it knows of. Never 0. */
uint64_t cascade_guards_draw_number(struct cascade_guards *c);
/* False: not yet, because moves come first. @with_move: a delete that will run under this guard also moves a
 * row of this group. */
bool cascade_guards_raise(struct cascade_guards *c, uint64_t number, bool with_move);
/* The round of the guard @number still makes progress. Without such news, a guard falls after some
 * seconds. */
void cascade_guards_renew(struct cascade_guards *c, uint64_t number);
/* Lower the guard of @group, unless its number is above @upto. */
void cascade_guards_lower(struct cascade_guards *c, uint32_t group, uint64_t upto);
/* Is any guard raised but the one with the number @except? */
bool cascade_guards_hold(const struct cascade_guards *c, uint64_t except);
/* Call after the turn's requests. */
void cascade_guards_turn(struct cascade_guards *c);

#endif
