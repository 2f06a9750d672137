#include "node/group/requests/commit_delay.h"

enum {
    CLIENTS_MIN = 8,
    ENOUGH_PERCENT = 85, /* of the expected clients: some send their next write to another group */
    ENOUGH_WRITES = 64,
    PENALTY_MAX = 256,
};

void commit_delay_on_applied(struct commit_delay *d, uint64_t clients)
{
    unsigned n = (unsigned)__builtin_popcountll(clients);
    d->expected = n >= CLIENTS_MIN && d->skip == 0 ? n * ENOUGH_PERCENT / 100 : 0;
    if (d->skip > 0) {
        d->skip--;
    }
    d->until_ms = 0;
}

uint64_t commit_delay_until_ms(
    struct commit_delay *d, uint64_t clients, uint32_t writes, uint64_t now_ms, unsigned wait_ms)
{
    if (d->expected == 0) {
        return 0;
    }
    if (d->until_ms == 0) {
        d->until_ms = now_ms + wait_ms;
    }
    if ((unsigned)__builtin_popcountll(clients) >= d->expected || writes >= ENOUGH_WRITES) {
        d->penalty = d->penalty * 3 / 4;
    } else if (now_ms < d->until_ms) {
        return d->until_ms;
    } else {
        d->penalty = d->penalty < PENALTY_MAX / 2 ? 2 * d->penalty + 2 : PENALTY_MAX;
        d->skip = d->penalty;
    }
    d->expected = 0;
    return 0;
}
