/* Print a row that PostgreSQL refuses. */
#ifndef WB_TOOLS_WBCLIENT_QUARANTINE_H
#define WB_TOOLS_WBCLIENT_QUARANTINE_H

#include <jansson.h>

#include "proto/base/bytes.h"
#include "rpc/client/wbcache.h"

/* wbcache_quarantined_sums, as bytes. */
struct bytes quarantine_sums(const struct wbcache *cache, const struct wbcache_quarantined *row);
/* Print PostgreSQL's error, the retries and the @sums of @row, but not its key or value. */
void quarantine_print(const struct wbcache_quarantined *row, struct bytes sums);
/* All of @row as a JSON object, which the caller releases. */
json_t *quarantine_json(const struct wbcache_quarantined *row, struct bytes sums);

#endif
