/* The cursors of clients' listings, such as those of SCAN. The position of a listing contains a key, but a
 * client can only hold a number. So a port remembers which position each number stands for. Pure. */
#ifndef WB_NODE_CURSORS_H
#define WB_NODE_CURSORS_H

#include "proto/base/bytes.h"
#include "proto/base/list.h"

/* A cursor is *open* until its client has used it. With more open cursors than the maximum, the oldest is
 * forgotten. Used cursors stay in the remaining slots, so that a client can repeat a step. Used cursors are
 * replaced first, so that a fast listing does not displace the cursor of a slow one. */
enum { CURSORS_OPEN_MAX = 6144, CURSORS_SLOTS = 8192 };

/* Zero it to begin. */
struct cursors {
    struct cursor_slot *slots; /* NULL until the first cursor */
    struct list open, used;    /* oldest first */
    uint32_t open_n;
};

void cursors_deinit(struct cursors *c);
/* Copy @position, and return its cursor, which has 15 digits: a double holds it exactly. @random makes it
 * differ from earlier cursors of the slot, and from cursors of other processes. */
uint64_t cursors_add(struct cursors *c, struct bytes position, uint64_t random);
/* Copy the position of @cursor to @out, which must have room for the largest position that was added. False:
 * it is unknown. */
bool cursors_use(struct cursors *c, uint64_t cursor, void *out);
/* Could cursors_add have returned @number? */
bool cursors_in_range(uint64_t number);

#endif
