/* The group-commit delay: decides whether the open log entry waits a moment for more writes. Pure.
 *
 * Most of a write's cost is its share of an entry's messages and disk writes. Clients that were just answered
 * usually write again at once, but the next entry would leave just before they do, so each entry would have
 * only half of the clients. The entry therefore waits for most of the clients that were writing when the last
 * entry applied. The delay is skipped if there are few clients, or if recent delays gained nothing. */
#ifndef WB_NODE_COMMIT_DELAY_H
#define WB_NODE_COMMIT_DELAY_H

#include <stdint.h>

struct commit_delay {
    unsigned expected; /* the number of clients to wait for; 0: the entry does not wait */
    uint64_t until_ms; /* the end of the delay; 0: the entry has not begun to wait */
    unsigned skip;     /* entries that go without a delay, after a delay that timed out */
    unsigned penalty;  /* the last initial value of `skip`: doubles on a timeout, shrinks on success */
};

/* A set of clients is a 64-bit mask. Return the bit of @conn_id, which a hash selects. */
static inline uint64_t commit_delay_client_bit(uint64_t conn_id)
{
    return UINT64_C(1) << (conn_id * UINT64_C(0x9e3779b97f4a7c15) >> 58);
}

/* An entry has applied. @clients is the set of clients that wrote to it or to the open entry. */
void commit_delay_on_applied(struct commit_delay *d, uint64_t clients);
/* Return until when the open entry waits at most, or 0 to propose it now. The entry has @writes writes, from
 * the set @clients. @wait_ms is the longest delay. */
uint64_t commit_delay_until_ms(
    struct commit_delay *d, uint64_t clients, uint32_t writes, uint64_t now_ms, unsigned wait_ms);

#endif
