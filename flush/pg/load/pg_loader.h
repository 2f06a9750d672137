/* A loader (loader.h) that reads from PostgreSQL, over one connection that all groups of a node share. A
 * shell. Threading: the loop's thread.
 *
 * The loader connects by itself, and reconnects with back-off and jitter. Calls wait for the first
 * connection. If an established session ends, as when a pooler or firewall closes it, calls wait for one
 * attempt to connect, and are sent once more. While the database is down, loads fail at once (but never
 * inside the call) as OUTAGE with the last error's message, and searches find nothing. A server in recovery
 * counts as down. The loader disconnects from such a server, as the next attempt may reach another server of
 * the DSN. */
#ifndef WB_FLUSH_PG_LOADER_H
#define WB_FLUSH_PG_LOADER_H

#include "flush/loader.h"
#include "flush/pg/load/pg_watcher.h"
#include "flush/pg/pg_connection.h"

/* The server cancels a search for expired rows after this time, or after the statement timeout if that is
 * shorter. The limit is needed because loads queue behind the search on the same connection. */
enum { PG_LOADER_FIND_TIMEOUT_MS = 2000 };

/* For mapped tables. A page of a listing may take PG_LOADER_FIND_TIMEOUT_MS. */
enum {
    PG_LOADER_TABLE_FIND_TIMEOUT_MS = 500, /* shorter, because the column may have no index */
    PG_LOADER_LOCK_PATIENCE_MS = 2000,     /* requests fail once their table has been locked this long */
    PG_LOADER_TABLES_MAX = 128, /* tables with a prepared load; exceeded only while all have requests */
};

struct pg_loader;

struct pg_loader_config {
    const char *dsn;      /* of the server itself, or of a pooler in session mode; copied */
    const char *schema;   /* NULL: SCHEMA_DEFAULT_NAME; copied */
    struct pg_site *site; /* may be NULL; borrowed */
    uint64_t node_id;
    uint32_t group_count;               /* see struct pg_checks */
    const struct pg_cluster_size *size; /* likewise */
    struct pg_limits limits;
    const struct servers *servers; /* see struct pg_server_rule */
    unsigned backoff_min_ms;       /* the first delay before reconnecting; then doubled. 0: 50 */
    unsigned backoff_max_ms;       /* the longest delay. 0: 5,000 */
    const struct logger *logger;   /* may be NULL; borrowed */
    struct pg_watcher_config watch;
};

/* The calls of loader.h for a struct pg_loader. */
extern const struct loader_ops pg_loader_ops;

/* Create a loader, which connects with the first call. Heap object; NULL if the schema's name is not valid
 * (schema.h). @events and @data are borrowed. */
struct pg_loader *pg_loader_create(
    uv_loop_t *loop, const struct pg_loader_config *config, const struct loader_events *events, void *data);

/* Call when another connection has reached the database: if the loader waits for its next attempt, it
 * connects now. */
void pg_loader_wake(struct pg_loader *l);

/* Close the connection, unless a call is pending. The next call connects again. */
void pg_loader_rest(struct pg_loader *l);

/* Fail pending loads (OUTAGE), end pending searches without keys, and free @l. No call may follow. @cb
 * fires once, after those events, when all handles are closed. */
void pg_loader_close(struct pg_loader *l, void (*cb)(void *data), void *data);

/* Call when config.servers has changed. */
void pg_loader_follow_servers(struct pg_loader *l);

#endif
