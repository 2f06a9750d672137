/* Decides whether a user may run a command. The caller must have checked the number of arguments. Pure. */
#ifndef WB_NODE_REDIS_RIGHTS_H
#define WB_NODE_REDIS_RIGHTS_H

#include "node/redis_port/commands/command.h"

extern const char redis_error_noauth[], redis_error_wrongpass[];

bool redis_may_run(
    const struct user *user, const struct redis_command *command, const struct bytes *args, uint32_t n);
/* Return the first key that is outside the user's prefixes, or NULL. */
const struct bytes *redis_forbidden_key(
    const struct user *user, const struct redis_command *command, const struct bytes *args, uint32_t n);

/* If the command is a well-formed AUTH, or a HELLO with AUTH, set *@name and *@password and return true.
 * Defined in local_connection.c. */
bool redis_find_credentials(const struct redis_command *command, const struct bytes *args, uint32_t n,
    struct bytes *name, struct bytes *password);

#endif
