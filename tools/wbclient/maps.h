/* The cluster's mappings of keys to tables, for the commands that mention them. */
#ifndef WB_TOOLS_WBCLIENT_MAPS_H
#define WB_TOOLS_WBCLIENT_MAPS_H

#include "proto/maps.h"
#include "tools/wbclient/session.h"

/* The newest mappings in @status, or NULL. The caller calls maps_unref. */
struct maps *maps_from_status(const struct wbcache_status *status);
/* Add to the @object of `status` which mappings are broken or not watched. */
void maps_add_to_status_json(const struct wbcache_status *status, json_t *object);
/* Say which tables a listing of the keys with @prefix leaves out. With --json, return their names
 * instead, as an array that the caller releases. Else, or if there are none: NULL. */
json_t *maps_note_unlisted(struct session *s, struct bytes prefix);

#endif
