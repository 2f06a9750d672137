/* Keeps children from moving to another parent while a cascade is under way. Pure.
 *
 * Example: one client deletes folder 1, while another moves a document from folder 1 to folder 2. If the move
 * were acknowledged after the delete's ROUND_FLUSH (flush_rounds.h), the cascade would remove the document.
 *
 * So such a round has a *guard*. Each group raises the guard before it flushes, and lowers it when it has
 * done its part in the asker's next ROUND_REFLECT. Meanwhile *moves* wait: writes that change a foreign key
 * by which a cascade can reach their row. Other writes do not wait. A group whose own flush is stopped keeps
 * its guards, too, since the asker's cascade still reaches the group's rows.
 *
 * A stream of deletes must not starve the moves. So while moves wait, a guard is raised only if its number is
 * below that of a raised one. A guard thus waits only for lower numbers, which rules out a deadlock. */
#ifndef WB_NODE_CASCADE_GUARDS_H
#define WB_NODE_CASCADE_GUARDS_H

#include "node/group/requests/queue/request_queue.h"

/* A group may log cascades from the end of its guarded ROUND_FLUSH until its next ROUND_REFLECT begins. */
struct cascade_permit {
    uint64_t round, guard; /* 0: it may not */
    uint64_t until_ms;     /* when that ROUND_REFLECT is due */
    bool is_used;          /* another cascade may be under way */
    bool awaits_expiry;    /* that ROUND_REFLECT must not begin earlier */
};

struct cascade_guards {
    struct request_queue *queue;
    struct list raised;      /* at most one for each group; a guard's number names its group */
    struct list moves;       /* the requests that wait */
    uint64_t highest;        /* of all numbers so far */
    uint64_t yield_until_ms; /* moves are ready, and get their turn before the next guard */
    uint64_t own_lowered;    /* the guards of this group up to this number have been lowered */
    struct cascade_permit permit;
    bool expiry_wants_permit;
    bool expiry_has_used_permit; /* the last one */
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
/* Does this group still need one of its own guards with a number up to @upto? */
bool cascade_guards_hold_own(struct cascade_guards *c, uint64_t upto);
/* Call after the turn's requests. */
void cascade_guards_turn(struct cascade_guards *c);

/* A guarded round has ended. @permit has round, guard and is_used. @is_awaited: by a request. */
void cascade_guards_grant_permit(struct cascade_guards *c, struct cascade_permit permit, bool is_awaited);
/* May the request with @progress log its cascade now? If not, it needs another guarded round. */
bool cascade_guards_admit(struct cascade_guards *c, const struct request_progress *progress);
/* The expiry of a row that can cascade is about to be logged. */
void cascade_guards_note_expiry(struct cascade_guards *c);

#endif
