/* TLS in wbclient: its options, and what status says about it. */
#ifndef WB_TOOLS_WBCLIENT_TLS_H
#define WB_TOOLS_WBCLIENT_TLS_H

#include "tools/wbclient/session.h"

/* Add the options of @s to @settings. */
void tls_add_settings(const struct session *s, struct wbcache_settings *settings);

/* Print a table of the nodes' TLS settings. Prints nothing if no node uses TLS. */
void tls_print_status(const struct wbcache_status *status);
json_t *tls_status_json(const struct wbcache_node_details *node);

#endif
