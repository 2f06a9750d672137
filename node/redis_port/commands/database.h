/* The databases of SELECT, on the plain port. The key k of database n (1 to 15) is stored as ~dbn:k, and has
 * that name everywhere else: in SQL, on the other ports, for mappings and for users' prefixes. Pure. */
#ifndef WB_NODE_REDIS_DATABASE_H
#define WB_NODE_REDIS_DATABASE_H

#include "node/redis_port/commands/command.h"
#include "proto/key_database.h"

enum { REDIS_DATABASES = KEY_DATABASES };

/* Replace the keys among @args, in place, by their stored names in @database; these live in @arena. Call this
 * only once for a command. The option DB of COPY goes into the destination's name, and becomes DB 0. Returns
 * NULL, or the error to reply with: database 0 refuses the keys of others, and a name can be too long. */
const char *redis_database_store_keys(unsigned database, const struct redis_command *command,
    struct bytes *args, uint32_t n, struct arena *arena);
/* Parse the argument of SELECT. Returns NULL, or the error to reply with. */
const char *redis_database_parse(struct bytes text, unsigned *out);
/* Return what the stored names of @database begin with: nothing for database 0. The text is static. */
struct bytes redis_database_prefix(unsigned database);
/* Return the stored name of @key in @database. The name is @key itself, or lives in @arena. */
struct bytes redis_database_stored_name(unsigned database, struct bytes key, struct arena *arena);
/* Return the name that the key @stored has within its database. */
struct bytes redis_database_strip(struct bytes stored);

#endif
