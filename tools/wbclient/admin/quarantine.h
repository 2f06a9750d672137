/* Print a row that PostgreSQL refuses. */
#ifndef WB_TOOLS_WBCLIENT_QUARANTINE_H
#define WB_TOOLS_WBCLIENT_QUARANTINE_H

#include <jansson.h>

#include "rpc/client/wbcache.h"

/* Print PostgreSQL's error and the retries of @row, but not its key or value. */
void quarantine_print(const struct wbcache_quarantined *row);
/* All of @row as a JSON object, which the caller releases. */
json_t *quarantine_json(const struct wbcache_quarantined *row);

#endif
