/* What pg_loader.c and pg_loader_tables.c share. */
#ifndef WB_FLUSH_PG_LOADER_INTERNAL_H
#define WB_FLUSH_PG_LOADER_INTERNAL_H

#include "flush/pg/load/pg_load_request.h"
#include "flush/pg/load/pg_loader.h"
#include "flush/pg/pg_client.h"
#include "flush/schema.h"

enum loader_state {
    LOADER_IDLE,  /* before the first call, or after pg_loader_rest */
    LOADER_FIRST, /* connecting for the first time since a rest or a lost session: requests wait */
    LOADER_UP,    /* requests are sent */
    LOADER_DOWN   /* requests fail; the loader is reconnecting, or waits to reconnect */
};

struct pg_loader {
    struct pg_client client;
    const struct loader_events *events;
    void *data;
    char *sql[SCHEMA_SQL_COUNT];
    /* The time limit of a search for expired rows, such as "2000ms". */
    char find_limit[16];
    struct pg_expired_place found; /* of the last search of table entry */

    enum loader_state state;
    bool set_up;                 /* the connection has prepared the statements, and its server is a primary */
    struct flush_error error;    /* why the loader is down */
    struct list waiting;         /* requests that wait in state LOADER_FIRST */
    struct list sent;            /* requests without an answer, oldest first */
    struct list failed;          /* failed requests whose event has not fired yet */
    uint32_t keys_per_load;      /* the current limit for table entry; see loader_adapt_load_size */
    bool find_error_logged;      /* log only the first failed search after a success */
    uint64_t bad_rows;           /* bad rows met since the last line in the log */
    uint64_t bad_rows_logged_ms; /* 0: never */

    struct pg_watcher *watcher;
    struct list watching; /* the request that the watcher has sent, if any */

    struct list held;   /* requests for mapped tables that cannot be sent yet */
    struct list tables; /* of struct loader_table, for this connection; least recently used first */
    uint32_t n_tables;
    /* Numbers the prepared loads, so that no name is used twice. */
    uint64_t tables_made;
    uv_timer_t lock_retry; /* runs until a locked table is tried again */

    uv_timer_t report; /* started with 0, to fire the events of `failed` from the loop */
};

/* ---- pg_loader.c ---- */

/* Move @r from its list to `failed`. Its event fires later, from the loop. */
void loader_fail_request(struct pg_loader *l, struct pg_load_request *r, const struct flush_error *error);
/* Disconnect, and fail all requests. */
void loader_go_down(struct pg_loader *l, const struct flush_error *error);
/* The session has ended with @error. Send the pending requests again on a new connection, or go down. */
void loader_lose_session(struct pg_loader *l, const struct flush_error *error);
/* Whether the error makes the session unusable. */
bool loader_error_ends_session(const PGresult *result, const struct flush_error *error);
void loader_go_down_in_recovery(struct pg_loader *l);
/* Adapt *@keys_per_load to the answer @a: double it if all values fitted, and halve it if none did. Returns
 * false in the second case: the caller must send the load again, with fewer keys. */
bool loader_adapt_load_size(
    uint32_t *keys_per_load, const struct pg_load_request *r, const struct pg_load_answer *a);
/* Write @key as a bytea literal, such as \x6b31, for an operator's query. A long key is cut. */
void loader_key_as_hex(struct bytes key, char *out, size_t size);

/* ---- pg_loader_tables.c ---- */

/* Send @r, or hold it until it can be sent. The loader must be up. */
void loader_add_table_request(struct pg_loader *l, struct pg_load_request *r);
void loader_on_table_result(struct pg_loader *l, struct pg_load_request *r, const PGresult *result);
/* Call when the connection ends. */
void loader_forget_tables(struct pg_loader *l);

#endif
