/* For tests: a loader, and mappings made by wb.map, in a database of the test server. Answers are texts, such
 * as "user:1{id=1,name=Ann} page:a=text later:user:2 bad:user:3", or "maps 42703" for an error. */
#ifndef WB_FLUSH_TABLE_LOAD_PROBE_H
#define WB_FLUSH_TABLE_LOAD_PROBE_H

#include "flush/pg/test/flusher_probe.h"
#include "flush/pg/test/loader_probe.h"

struct table_load_probe {
    struct loader_probe w;
    char dsn[256];
    PGconn *conn;      /* the application's */
    struct maps *maps; /* as last read */
    struct buf text;
};

/* Begin with new schemas wb and public. @options are added to the loader's DSN. */
void table_load_open(struct table_load_probe *t, const char *database, const char *options);
void table_load_close(struct table_load_probe *t);
void table_load_sql(struct table_load_probe *t, const char *sql);
/* Run @sql, then read the mappings. */
void table_load_map(struct table_load_probe *t, const char *sql);

/* Start to load @keys, which are of one mapping and separated by spaces. */
void table_load_start(struct table_load_probe *t, uint64_t token, const char *keys);
/* Wait for the next event, which is that of token 0. */
const char *table_load_answer(struct table_load_probe *t);
const char *table_load(struct table_load_probe *t, const char *keys);
/* These two are for the first mapping. The search is for the time before 2020. */
const char *table_load_list(struct table_load_probe *t, const char *after, uint32_t rows_max);
const char *table_load_expired(struct table_load_probe *t, uint32_t keys_max);

/* End all sessions. A backend reports its counters when it ends, before it leaves pg_stat_activity. */
void table_load_end_backends(void);

#endif
