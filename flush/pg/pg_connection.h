/* One asynchronous connection to PostgreSQL on a libuv loop. It uses libpq's pipeline mode, and knows
 * nothing of the flush. A shell. Threading: the loop's thread.
 *
 *     connecting (pg_dial.h) -> checking for a pooler -> setting up the session -> ready -> closed
 *
 * Any error ends in one `lost` event. The connection does not reconnect: its owner closes it and opens
 * another (see pg_client.h). */
#ifndef WB_FLUSH_PG_CONNECTION_H
#define WB_FLUSH_PG_CONNECTION_H

#include <libpq-fe.h>
#include <stddef.h>
#include <uv.h>

#include "flush/flush.h"
#include "flush/pg/pg_params.h"
#include "proto/base/list.h"
#include "proto/base/log.h"
#include "proto/maps/table_counts.h"

struct pg_connection;
struct pg_dial_memory;

/* Time limits of a session, in milliseconds. 0 means the default. */
struct pg_limits {
    /* How long to wait for each address of the DSN, and then for each answer during connection setup. Default
     * 5,000. */
    unsigned connect_timeout_ms;
    /* The server cancels a statement that waits this long for a lock (TRANSIENT). Default 5,000. */
    unsigned lock_timeout_ms;
    /* The server cancels a statement that runs this long (TRANSIENT). Default 30,000. */
    unsigned statement_timeout_ms;
    /* The server ends a session that is idle this long inside a transaction. Default 15,000. */
    unsigned idle_in_transaction_ms;
    /* The connection is lost if an answer is due and nothing arrives for this long, as with a frozen server.
     * Default: 5,000 more than the statement timeout, so that the server reports a slow statement first, but
     * at least 45,000. */
    unsigned answer_timeout_ms;
    /* The connection is lost if the network acknowledges nothing for this long (pg_link.h). The DSN's
     * tcp_user_timeout overrides it. Default 10,000. */
    unsigned tcp_user_timeout_ms;
    /* The longest time between two checks of a pooler or the server. Default 5,000. */
    unsigned check_interval_ms;
    /* The most connections that the flushes of all nodes use together; further groups take turns. Default: no
     * limit. */
    unsigned flush_connections;
};

struct pg_limits pg_limits_with_defaults(const struct pg_limits *given);

/* What a cluster that can grow needs at present. */
struct pg_cluster_size {
    uint32_t groups;
    unsigned flush_connections; /* as in pg_limits */
};

/* Periodic checks of the server (pg_server_check.c), for connections that do not flush. */
struct pg_checks {
    /* The number of groups in the cluster. If the server is full while a group has no connection for its
     * flush, this connection reports `lost`, so that the flush can connect instead. 0: no checks at all. */
    uint32_t group_count;
    /* If not NULL, each check takes the number of groups and connections from here instead. Borrowed. */
    const struct pg_cluster_size *size;
    /* Warn if an old snapshot keeps dead versions of the fence rows in this schema from being vacuumed. NULL:
     * no such check. */
    const char *schema;
};

/* The last result of wb.status_counts, which a connection with pg_checks.schema reads with each check. */
struct pg_counts {
    int64_t dropped, in_doubt, changes, held_by;
    char sequence_warning[1024]; /* "": none */
    uint64_t valid_until_ms;     /* by the loop's clock */
    struct pg_table_counts {     /* a row of wb.status_tables */
        int64_t map_id, dropped;
        char locking_pids[64];
    } tables[MAPS_MAX + 1];
    unsigned n_tables;
};

/* What all connections of one node share. It outlives their pg_connection_close. */
struct pg_site {
    char *dsn;           /* owned; new connections use it in place of their own */
    uint64_t refused_ms; /* when the server last had no free connection, by the loop's clock; 0: never */
    bool fence_acquired; /* set by each flush that has connected; the owner clears it */
    struct pg_counts counts;
    struct table_counts *tables; /* borrowed; may be NULL */
    struct id_marks young_ids;   /* read with the counts, but valid during an outage, too */
    struct list connections;     /* private: those that have passed the check for a pooler */
};
/* @dsn is copied. */
void pg_site_init(struct pg_site *site, const char *dsn);
void pg_site_deinit(struct pg_site *site);
bool pg_site_uses_pooler(const struct pg_site *site);
/* Fail each connection that leads through a pooler, so that its owner closes it. */
void pg_site_leave_pooler(struct pg_site *site);
/* Whether a connection has waited for an answer for some seconds. If so, and @start is not NULL, a dial with
 * the memory @start begins at that connection's address. */
bool pg_site_find_silent(const struct pg_site *site, struct pg_dial_memory *start);
/* Fail each such connection whose server was replaced by the server of @probe, which is ready and has a
 * memory. The owner's next dial begins at the address of @probe. */
void pg_site_leave_silent(struct pg_site *site, const struct pg_connection *probe);

/* The servers that a connection may use. Other servers are passed over like those that do not answer. */
struct pg_server_rule {
    const struct servers *servers; /* the node's list, borrowed; NULL: any server, and none is identified */
    const char *schema;            /* copied */
    bool loads;                    /* refuse what servers_allow_loads refuses, and not only a left server */
};

struct pg_connection_config {
    uv_loop_t *loop;
    const char *dsn;              /* libpq's connection string or URI; pg_connection_open copies it */
    const char *application_name; /* copied */
    const char *setup_sql;        /* a statement to run once before `ready`, or NULL; copied */
    struct pg_limits limits;
    const struct logger *logger; /* may be NULL; borrowed */
    struct pg_checks checks;
    struct pg_site *site; /* may be NULL; borrowed */
    struct pg_server_rule rule;
    struct pg_dial_memory *memory; /* may be NULL; borrowed until the connection is closed */
    bool bare; /* only log in: accept a standby, and skip the checks and the session's settings */
};

/* No event fires inside a call, or after pg_connection_close(). Every event may close the connection. */
struct pg_connection_events {
    /* Statements may be sent. */
    void (*ready)(void *data);
    /* The result of the oldest unanswered statement, which may be an error. The callee must PQclear() it.
     * After an error, all results up to the next sync are PGRES_PIPELINE_ABORTED. There is exactly one result
     * for each statement and one `synced` for each sync, in the order of sending. If the server answers in
     * any other way, the connection is lost. */
    void (*result)(void *data, PGresult *result);
    /* The server has processed the oldest unanswered sync, and so has committed what was not in a
     * transaction block. May be NULL. */
    void (*synced)(void *data);
    /* A notification on a channel that this session listens to. Both texts are borrowed. May be NULL. */
    void (*notified)(void *data, const char *channel, const char *payload);
    /* The connection could not be made, or broke; the owner must close it. Fires at most once. An error while
     * connecting has the server's SQLSTATE and its class: a wrong password or database is HALT. */
    void (*lost)(void *data, const struct flush_error *error);
};

/* Copy @from together with its texts. */
struct pg_connection_config pg_connection_config_copy(const struct pg_connection_config *from);
/* Free what a copy owns. */
void pg_connection_config_free(struct pg_connection_config *copy);
/* Return the delay before the next attempt to connect: a random time between half of *@backoff_ms and all of
 * it. Then double *@backoff_ms, up to @max_ms. */
unsigned pg_connection_next_delay_ms(unsigned *backoff_ms, unsigned max_ms);

/* Start to connect. Heap object; never NULL. Even an immediate error is reported later, by `lost`. */
struct pg_connection *pg_connection_open(
    const struct pg_connection_config *config, const struct pg_connection_events *events, void *data);

/* Close the connection. @c must not be used afterwards; NULL is allowed. */
void pg_connection_close(struct pg_connection *c);
/* Close the connection, which is not NULL. The loop calls @cb once all its handles are closed. */
void pg_connection_close_then(struct pg_connection *c, void (*cb)(void *data), void *data);

/* Queue a statement; @params may be NULL. Allowed only once ready. Results come in binary format.
 * pg_connection_sync() sends what is queued, and must follow before the loop goes on. After an error that
 * `lost` will report, these calls do nothing. @sql must follow the rules of sql_qualify.h. */
void pg_connection_query(struct pg_connection *c, const char *sql, const struct pg_params *params);
void pg_connection_prepare(
    struct pg_connection *c, const char *name, const char *sql, const Oid *types, int n);
void pg_connection_execute(struct pg_connection *c, const char *name, const struct pg_params *params);
/* Have the server send the results so far, which would otherwise wait for the sync. */
void pg_connection_request_results(struct pg_connection *c);
/* End a pipeline: an error before the sync does not affect statements after it. */
void pg_connection_sync(struct pg_connection *c);

/* Call when the list of config.rule has changed. The connection is lost if its server is refused now. No
 * result of such a server is passed on, even before this call. */
void pg_connection_check_server(struct pg_connection *c);
/* All zero unless the connection has a rule, and is connected. */
struct flush_server pg_connection_server(const struct pg_connection *c);

/* The limits in force, with their defaults. */
const struct pg_limits *pg_connection_limits(const struct pg_connection *c);
/* The process ID of the server's backend, for logs; 0 if not connected. */
int pg_connection_backend_pid(const struct pg_connection *c);

#endif
