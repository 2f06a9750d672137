#include "node/redis_port/commands/rights.h"

const char redis_error_noauth[] = "NOAUTH Authentication required.";
const char redis_error_wrongpass[] = "WRONGPASS invalid username-password pair or user is disabled.";

bool redis_may_run(
    const struct user *user, const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    unsigned rights = command->rights;
    if ((command->run == redis_set && redis_set_reads(args, n)) || (command->run == redis_delex && n > 2) ||
        (command->run == redis_zadd && redis_zadd_increments(args, n))) {
        rights |= RIGHT_READ;
    }
    return user_may(user, rights);
}

const struct bytes *redis_forbidden_key(
    const struct user *user, const struct redis_command *command, const struct bytes *args, uint32_t n)
{
    uint32_t keys = redis_command_keys(command, args, n, NULL, 0);
    for (uint32_t i = 0; i < keys; i++) {
        const struct bytes *key = &args[redis_command_key_at(command, i)];
        if (!user_has_key(user, *key)) {
            return key;
        }
    }
    return NULL;
}
