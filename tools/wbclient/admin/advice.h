/* The problems of the cluster (proto/problems/problems.h), for status, top and node list. */
#ifndef WB_TOOLS_WBCLIENT_ADVICE_H
#define WB_TOOLS_WBCLIENT_ADVICE_H

#include <jansson.h>

#include "proto/base/arena.h"
#include "proto/problems/problems.h"
#include "rpc/client/wbcache.h"
#include "tools/wbclient/session.h"

/* Decode the status reply of status->nodes[@node] into @arena. Returns NULL if the node did not answer. */
const Wbrpc__StatusReply *advice_reply(const struct wbcache_status *status, size_t node, struct arena *arena);
/* Find the problems that @status shows. Release @out with problems_deinit. */
void advice_find(const struct wbcache_status *status, struct problems *out);
/* Append @p as text: its kind in capitals and its title ("NO VOTE: ..."), then p->text, p->quote and p->todo,
 * each after @separator, unless it is empty. */
void advice_write(const struct problem *p, const char *separator, struct buf *out);
/* Print a paragraph for each problem. */
void advice_print(const struct wbcache_status *status);
/* Report that the library's last call has failed with @code. If the cause is that a leader is missing, add
 * what the status says about that. Returns the exit code. */
int advice_report_failure(struct session *s, int code);
/* The problems as a JSON array, which the caller releases. */
json_t *advice_json(const struct wbcache_status *status);

#endif
