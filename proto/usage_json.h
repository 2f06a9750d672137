/* The JSON of a struct usage, for wbclient and the page. Pure. */
#ifndef WB_PROTO_USAGE_JSON_H
#define WB_PROTO_USAGE_JSON_H

#include <jansson.h>

#include "proto/usage.h"

/* Give @object "tables" and "tables_lack_old_nodes", and @with_hot also "hot_keys" and "hot_clients". */
void usage_add_json(const struct usage *u, bool with_hot, json_t *object);

#endif
