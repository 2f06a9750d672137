/* The positions of clients' listings. A position has a key, but clients can only hold a number, so a port
 * remembers what its numbers stand for. Pure. */
#ifndef WB_NODE_CURSORS_H
#define WB_NODE_CURSORS_H

#include "proto/base/bytes.h"
#include "proto/base/list.h"

/* Cursors that were given and not used yet; beyond that the oldest is forgotten. Used ones are kept in the
 * remaining slots, so that a client can repeat a step, and a fast listing does not displace a slow one. */
enum { CURSORS_OPEN_MAX = 6144, CURSORS_SLOTS = 8192 };

/* Zero it to begin. */
struct cursors {
    struct cursor_slot *slots; /* NULL until the first cursor */
    struct list open, used;    /* oldest first */
    uint32_t open_n;
};

void cursors_deinit(struct cursors *c);
/* Copy @position, and return its cursor, which has 15 digits: a double holds it exactly. @random tells it
 * from earlier cursors, and from those of other processes. */
uint64_t cursors_add(struct cursors *c, struct bytes position, uint64_t random);
/* Copy the position of @cursor to @out, which has room for any that was added. False: it is unknown. */
bool cursors_use(struct cursors *c, uint64_t cursor, void *out);
/* Could cursors_add have returned @number? */
bool cursors_in_range(uint64_t number);

#endif
