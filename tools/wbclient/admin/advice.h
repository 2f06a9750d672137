/* The problems of the cluster (proto/problems/problems.h), for status, top and node list. */
#ifndef WB_TOOLS_WBCLIENT_ADVICE_H
#define WB_TOOLS_WBCLIENT_ADVICE_H

#include <jansson.h>

#include "proto/base/arena.h"
#include "proto/problems/problems.h"
#include "rpc/client/wbcache.h"

/* The answer of status->nodes[@node], in @arena; NULL: there is none. */
const Wbrpc__StatusReply *advice_reply(const struct wbcache_status *status, size_t node, struct arena *arena);
/* Release @out with problems_deinit. */
void advice_find(const struct wbcache_status *status, struct problems *out);
/* Append "NO VOTE: title. Text Quote Todo", with @separator between the parts. */
void advice_write(const struct problem *p, const char *separator, struct buf *out);
/* Print a paragraph for each problem. */
void advice_print(const struct wbcache_status *status);
/* An array, which the caller releases. */
json_t *advice_json(const struct wbcache_status *status);

#endif
