/* Recognise Redis ports that were given in place of client ports. */
#ifndef WB_TOOLS_WBCLIENT_REDIS_PROBE_H
#define WB_TOOLS_WBCLIENT_REDIS_PROBE_H

#include <stdbool.h>

/* Whether at least one address in @cluster answers PING like a Redis server, and every other address does so
 * too or refuses the connection. Each address may take @wait_ms to connect, and @wait_ms to answer. */
bool redis_probe(const char *cluster, unsigned wait_ms);

#endif
