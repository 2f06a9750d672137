/* The lease of the key filter (key_filter.h). It is renewed by the questions of change_watch.h. Pure.
 *
 * A key that wb.entry lacks may be a row of a mapping that the node does not know yet. So the filter answers
 * only under a lease. wb.map takes an advisory lock, and then waits for KEY_LEASE_MS. The lease runs from a
 * question that has found this lock free, and is granted when the next answer shows the same mappings; it is
 * renewed while new keys come. If the database is away, the filter of a sole writer answers without a lease.
 * A key that is created then never replaces the row of a new mapping: see state_pin.created. */
#ifndef WB_NODE_KEY_LEASE_H
#define WB_NODE_KEY_LEASE_H

#include "flush/changes.h"
#include "node/group/group_siblings.h"

enum { KEY_LEASE_MS = 250 }; /* less than wb.map_await_leases waits */

struct key_lease {
    uint64_t unlocked_ms; /* when the last question was sent, if it has found the lock free; else 0 */
    uint64_t renew_at_ms;
    uint64_t renew_until_ms; /* some time after the last new key */
};

/* When the lease is to be renewed; UINT64_MAX while none is wanted. Call it in each turn. */
uint64_t key_lease_due_ms(struct key_lease *lease, struct group_siblings *groups);
/* Take the answer to a question for a lease; @answer is NULL if it has failed. @informed: the filter has the
 * keys that others had inserted by @asked_ms. */
void key_lease_on_answer(struct key_lease *lease, struct group_siblings *groups, uint64_t asked_ms,
    const struct changes_answer *answer, bool informed);

#endif
