/* The command `import --from`: docs/start/from-redis.md. */
#ifndef WB_TOOLS_WBCLIENT_IMPORT_REDIS_H
#define WB_TOOLS_WBCLIENT_IMPORT_REDIS_H

#include "tools/wbclient/session.h"

/* Whether the arguments of `import` name a Redis, and not a file. */
bool import_redis_is_meant(const struct bytes *args, size_t n);
/* Returns an exit code. */
int import_redis(struct session *s, const struct bytes *args, size_t n);
/* If @path is an RDB file, by its name or its content, or else if @first_line is the beginning of one, say
 * how to import it, and return true. @path may be NULL. */
bool import_redis_explain_rdb(struct session *s, const char *path, struct bytes first_line);

#endif
