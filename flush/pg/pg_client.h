/* What the flusher, the loader and the migrator have in common: they open one pg_connection
 * after another with the same configuration, and may be freed only when all their libuv handles are closed.
 * Each of these owners embeds a pg_client. The events of a connection go straight to the owner, which decides
 * when to connect and when to disconnect. A shell. Threading: the loop's thread. */
#ifndef WB_FLUSH_PG_CLIENT_H
#define WB_FLUSH_PG_CLIENT_H

#include "flush/pg/pg_dial.h"

enum { PG_CLIENT_TIMERS_MAX = 2 };

struct pg_client {
    /* The owner may read these three fields. */
    struct pg_connection *conn;         /* NULL while there is no connection */
    struct pg_connection_config config; /* its texts are owned */
    bool closing;                       /* pg_client_close was called */
    /* Private. */
    const struct pg_connection_events *events;
    void *owner;
    void (*free_owner)(void *owner);
    struct pg_dial_memory memory;
    unsigned backoff_min_ms, backoff_max_ms;
    unsigned backoff_ms;  /* the next delay, before jitter */
    uv_timer_t reconnect; /* runs until the next attempt to connect */
    uv_timer_t *owner_timers[PG_CLIENT_TIMERS_MAX];
    unsigned n_owner_timers;
    unsigned open_parts; /* timers and connections that have not finished closing */
    void (*close_cb)(void *data);
    void *close_data;
};

/* @config is copied. @events is borrowed, and each event receives @owner. After pg_client_close, @free_owner
 * must free the owner, and with it @c. The client does not connect yet. */
void pg_client_init(struct pg_client *c, const struct pg_connection_config *config,
    const struct pg_connection_events *events, void *owner, void (*free_owner)(void *owner));

/* Initialize a timer of the owner, with the owner as its `data`. pg_client_close closes the timer. */
void pg_client_init_timer(struct pg_client *c, uv_timer_t *timer);

/* Open a connection. The client must have none. */
void pg_client_connect(struct pg_client *c);
/* Close the connection, if there is one. None of its events fires afterwards. */
void pg_client_disconnect(struct pg_client *c);

/* Set the first and the longest delay of pg_client_reconnect_later. 0 means the default: 50 and 5,000 ms. */
void pg_client_set_backoff(struct pg_client *c, unsigned min_ms, unsigned max_ms);
/* Connect after the back-off delay, with jitter, and double that delay. The client must be disconnected. */
void pg_client_reconnect_later(struct pg_client *c);
/* If the client is waiting to reconnect, end the wait in the next turn of the loop. */
void pg_client_reconnect_now(struct pg_client *c);
/* Call when the list of config.rule has changed: leave a server that is refused now, or end the wait. */
void pg_client_follow_servers(struct pg_client *c);
/* Return to the first delay. Call this when a connection has proved usable. */
void pg_client_reset_backoff(struct pg_client *c);

/* Disconnect, and close all timers. When everything is closed, the loop calls `free_owner` and then @cb,
 * which may be NULL. Neither is called inside this call. */
void pg_client_close(struct pg_client *c, void (*cb)(void *data), void *data);

#endif
