/* Print a row that PostgreSQL refuses. */
#ifndef WB_TOOLS_WBCLIENT_QUARANTINE_H
#define WB_TOOLS_WBCLIENT_QUARANTINE_H

#include <jansson.h>

#include "rpc/client/wbcache.h"

/* Print why and since when it is refused, without its key and value. */
void quarantine_print(const struct wbcache_quarantined *row);
/* The whole row; the caller releases the object. */
json_t *quarantine_json(const struct wbcache_quarantined *row);

#endif
