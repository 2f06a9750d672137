/* The lowest part of the Redis port: what every other part needs, which is the configuration, the time,
 * random numbers, the groups, and the work budget of the current turn of the event loop. */
#ifndef WB_NODE_REDIS_PORT_CONTEXT_H
#define WB_NODE_REDIS_PORT_CONTEXT_H

#include "node/group/group_slots.h"
#include "node/redis_port/commands/client.h"
#include "node/redis_port/commands/number.h"
#include "node/redis_port/commands/local/script_store.h"
#include "node/redis_port/redis_port.h"

struct redis_context {
    struct redis_port_config config;
    struct slot_map map;
    unsigned n_nodes;
    bool closing;    /* the node is stopping, so no further turn is certain to come */
    uint64_t now_ms; /* clock_boot_ms at the start of the current or last turn */
    uint64_t random;
    /* The work done in this turn outside of the groups, which have budgets of their own. The unit is about
     * the time that it takes to visit one key. */
    uint64_t local_work;
    struct script_store scripts;
};

/* The limit of local_work, about ten milliseconds. A client may send thousands of expensive commands at once,
 * and the node must still send the heartbeats of its groups in time. */
enum { REDIS_TURN_LOCAL_WORK_MAX = 20000 };

static inline bool redis_turn_work_is_spent(const struct redis_context *context)
{
    return context->local_work > REDIS_TURN_LOCAL_WORK_MAX;
}

static inline uint64_t redis_next_random(struct redis_context *context)
{
    return redis_random_next(&context->random);
}

/* Return the current time, on the same clock as resp_request.received_us. */
static inline uint64_t redis_now_us(const struct redis_context *context)
{
    return context->config.ops->now_us(context->config.data);
}

/* Call this before work on commands of @bytes. */
static inline void redis_announce_work(const struct redis_context *context, size_t bytes)
{
    if (bytes >= LIMIT_VALUE_BYTES && context->config.ops->announce_work != NULL) {
        context->config.ops->announce_work(context->config.data);
    }
}

static inline struct group *redis_group_at(const struct redis_context *context, uint32_t group)
{
    return context->config.ops->group(context->config.data, group);
}

static inline struct slot_map redis_map_of_group(const struct redis_context *context, uint32_t group)
{
    return group_slot_map(redis_group_at(context, group), context->map);
}

static inline bool redis_group_has_split(const struct redis_context *context, uint32_t group, uint32_t groups)
{
    return group_has_split_since(redis_map_of_group(context, group), group, groups);
}

/* May a transaction of @client use keys of different slots? */
static inline bool redis_any_keys_fit(const struct redis_context *context, const struct redis_client *client)
{
    return client->plain && context->map.groups == 1;
}

/* Return the user that @client is logged in as, or NULL if the client is unauthenticated. Do not keep the
 * result: a reload of the configuration can change the user while a command is pending. */
static inline const struct user *redis_user(const struct redis_context *context, struct redis_client *client)
{
    return access_user(context->config.access, &client->login);
}

#endif
