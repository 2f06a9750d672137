/* What pg_loader.c and pg_loader_tables.c share. */
#ifndef WB_FLUSH_PG_LOADER_INTERNAL_H
#define WB_FLUSH_PG_LOADER_INTERNAL_H

#include "flush/pg/load/pg_load_request.h"
#include "flush/pg/load/pg_loader.h"
#include "flush/schema.h"

enum loader_state {
    LOADER_IDLE,  /* before the first call */
    LOADER_FIRST, /* connecting for the first time: requests wait */
    LOADER_UP,    /* requests are sent */
    LOADER_DOWN   /* requests fail; the loader waits for the next attempt to connect, or makes one */
};

struct pg_loader {
    struct pg_connection_config config; /* owned */
    const struct loader_events *events;
    void *data;
    char *sql[SCHEMA_SQL_COUNT];
    char find_limit[16];
    unsigned backoff_min_ms, backoff_max_ms, backoff_ms;

    enum loader_state state;
    struct pg_connection *conn;  /* NULL when there is none */
    bool set_up;                 /* conn has prepared the statements, and is not to a standby */
    struct flush_error error;    /* why it is down */
    struct list waiting;         /* requests that wait for the first connection */
    struct list sent;            /* requests without an answer, oldest first */
    struct list failed;          /* requests whose event will fire */
    uint32_t keys_per_load;      /* at most */
    bool find_error_logged;      /* until the next success */
    uint64_t bad_rows;           /* not logged yet */
    uint64_t bad_rows_logged_ms; /* 0: never */

    struct list held;   /* requests for mapped tables that cannot be sent yet */
    struct list tables; /* of this connection, the least recently used first */
    uint32_t n_tables;
    uint64_t tables_made;
    uv_timer_t lock_retry; /* until a locked table is tried again */

    uv_timer_t retry;    /* until the next attempt to connect */
    uv_timer_t report;   /* started with 0, to fire the events of `failed` from the loop */
    unsigned open_parts; /* timers and connections that are not closed */
    bool closing;
    void (*close_cb)(void *data);
    void *close_data;
};

/* ---- pg_loader.c ---- */

/* Take @r from its list; its event fires from the loop. */
void loader_fail_request(struct pg_loader *l, struct pg_load_request *r, const struct flush_error *error);
/* Disconnect, and fail all requests. */
void loader_go_down(struct pg_loader *l, const struct flush_error *error);
void loader_go_down_in_recovery(struct pg_loader *l);
/* Adapt *@keys_per_load to this answer. False if the answer reports no key: load again, with
 * fewer keys. */
bool loader_adapt_load_size(
    uint32_t *keys_per_load, const struct pg_load_request *r, const struct pg_load_answer *a);
/* Write @key in PostgreSQL's notation, for a query by hand; a long key is cut. */
void loader_key_as_hex(struct bytes key, char *out, size_t size);

/* ---- pg_loader_tables.c ---- */

/* Send or hold @r. The loader is up. */
void loader_add_table_request(struct pg_loader *l, struct pg_load_request *r);
void loader_on_table_result(struct pg_loader *l, struct pg_load_request *r, const PGresult *result);
/* Call when the connection ends. */
void loader_forget_tables(struct pg_loader *l);

#endif
