/* The cluster's mappings of keys to tables, for the commands that mention them. */
#ifndef WB_TOOLS_WBCLIENT_MAPS_H
#define WB_TOOLS_WBCLIENT_MAPS_H

#include "proto/maps/maps.h"
#include "tools/wbclient/session.h"

/* The newest mappings in @status, or NULL. The caller calls maps_unref. */
struct maps *maps_from_status(const struct wbcache_status *status);
/* Set *@maps to the same from a new status. Returns the library's code; after a failure, *@maps is NULL. */
int maps_fetch(struct session *s, struct maps **maps);
/* Add the field "maps" to the JSON @object of `status`: the broken mappings, and whether any node is not
 * watching the tables for changes. */
void maps_add_to_status_json(const struct wbcache_status *status, json_t *object);
/* Tell the user which mapped tables a listing of @prefix leaves out, and return NULL. With --json, print
 * nothing and return the tables' names as an array that the caller releases, or NULL if there are none. */
json_t *maps_note_unlisted(struct session *s, struct bytes prefix);

#endif
