/* Finds the keys and clients with the most requests on one port. The samples of a period grow only with the
 * logarithm of its requests: 4,000 of a million. They are counted by the Space-Saving algorithm, which keeps
 * every name that has more than one request in HOT_SLOTS. Reads no clock; times are boot times. */
#ifndef WB_NODE_HOT_SAMPLER_H
#define WB_NODE_HOT_SAMPLER_H

#include "node/latency/slow_log.h"
#include "proto/base/arena.h"
#include "proto/client.pb-c.h"

enum { HOT_PERIOD_MS = 5000, HOT_SLOTS = 64 };

struct hot_names {
    uint64_t hashes[HOT_SLOTS];
    uint64_t bounds[HOT_SLOTS]; /* `requests`, plus those of the names that had the slot before */
    struct hot_name {
        uint64_t requests;
        uint8_t len, data[SLOW_LOG_KEY_BYTES + 1];
    } names[HOT_SLOTS];
};

struct hot_period {
    uint64_t number; /* its time, divided by HOT_PERIOD_MS */
    uint64_t requests;
    struct hot_names keys, clients;
};

/* Begins zeroed. */
struct hot_sampler {
    uint32_t passed, gap; /* requests since the last sample, and until the next one */
    uint64_t period_ends_us, random;
    struct hot_period periods[2]; /* by the parity of their numbers */
};

/* Count a request with keys. True: pass it to hot_sampler_add. */
static inline bool hot_sampler_wants(struct hot_sampler *s, uint64_t now_us)
{
    return ++s->passed >= s->gap || now_us >= s->period_ends_us;
}
/* @key may be NULL. @peer is HOST:PORT; connections with the same host, @user and @name count together. */
void hot_sampler_add(struct hot_sampler *s, const struct bytes *key, const char *peer, const char *user,
    const char *name, uint64_t now_us);
/* Append to the hot keys and clients of @out those that had 1 % of the requests of the last whole period. */
void hot_sampler_report(
    const struct hot_sampler *s, uint64_t now_ms, struct arena *arena, Wbrpc__StatusReply *out);

#endif
