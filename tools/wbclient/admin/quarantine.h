/* Print a row that PostgreSQL refuses. */
#ifndef WB_TOOLS_WBCLIENT_QUARANTINE_H
#define WB_TOOLS_WBCLIENT_QUARANTINE_H

#include <jansson.h>

#include "proto/base/bytes.h"
#include "rpc/client/wbcache.h"

/* What the library tells of a row beside its struct wbcache_quarantined. */
struct quarantine_details {
    struct bytes sums, at_least, at_most; /* lists of fields; may be empty */
    bool to_discard;
};

/* The result is valid as long as @row. */
struct quarantine_details quarantine_details(
    const struct wbcache *cache, const struct wbcache_quarantined *row);
/* Print PostgreSQL's error, the retries and the @details of @row, but not its key or value. */
void quarantine_print(const struct wbcache_quarantined *row, const struct quarantine_details *details);
/* All of @row as a JSON object, which the caller releases. */
json_t *quarantine_json(const struct wbcache_quarantined *row, const struct quarantine_details *details);

#endif
