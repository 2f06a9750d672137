/* Print a row that PostgreSQL refuses. */
#ifndef WB_TOOLS_WBCLIENT_QUARANTINE_H
#define WB_TOOLS_WBCLIENT_QUARANTINE_H

#include <jansson.h>

#include "tools/wbclient/admin/refused_list.h"

/* Print PostgreSQL's error, the retries and the @details of @row, but not its key or value. */
void quarantine_print(const struct wbcache_quarantined *row, const struct quarantine_details *details);
/* All of @row as a JSON object, which the caller releases. */
json_t *quarantine_json(const struct wbcache_quarantined *row, const struct quarantine_details *details);

#endif
