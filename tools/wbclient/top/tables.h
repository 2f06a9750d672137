/* The figures of each table, as `top` and `maps` show them. */
#ifndef WB_TOOLS_WBCLIENT_TOP_TABLES_H
#define WB_TOOLS_WBCLIENT_TOP_TABLES_H

#include "proto/base/arena.h"
#include "proto/usage.h"
#include "rpc/client/wbcache.h"
#include "tools/wbclient/top/text.h"

enum tables_figures { TABLES_TOTALS, TABLES_RATES };

/* The texts of @out are in @arena. */
void tables_add_up(const struct wbcache_status *status, struct arena *arena, struct usage *out);
/* Write a heading and the first @n tables. */
void tables_write(const struct usage *u, unsigned n, enum tables_figures figures, struct top_text *t);

#endif
