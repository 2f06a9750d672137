/* Find a server of a DSN that accepts a connection, and that config->rule admits. With a rule, a read-only
 * server is taken only if no writable one is found. A shell. Threading: the loop's thread.
 *
 * libpq's asynchronous calls block while they resolve a name, and wait for ever for an address that does not
 * answer. So this module resolves the names, and gives libpq one address at a time, with a deadline. libpq
 * also gets the host's name, which it needs for TLS and the password file. */
#ifndef WB_FLUSH_PG_DIAL_H
#define WB_FLUSH_PG_DIAL_H

#include "flush/pg/pg_connection.h"

enum { PG_DIAL_ADDRESS_BYTES = 64 }; /* IPv6 with the name of an interface */

struct pg_dial;

/* The address that accepted the last connection. If a dial had to wait for a silent server first, the dials
 * of the next minute begin at this address, and so skip that wait. Initialize it to zero. */
struct pg_dial_memory {
    size_t host;
    char address[PG_DIAL_ADDRESS_BYTES];
    bool avoid;        /* the address proved unusable: begin with the next one */
    uint64_t until_ms; /* by the loop's clock; afterwards the DSN's order holds again */
};

struct pg_dial_result {
    PGconn *conn;               /* the callback takes it over; NULL if no server accepts */
    const char *dsn;            /* if conn is set: a DSN that names only the connected address; borrowed */
    struct flush_server server; /* if conn is set */
    bool read_only;             /* likewise */
    struct flush_error error;   /* if conn is NULL */
};

/* Start to connect. @cb fires once, never inside the call; then the dial frees itself. @config is borrowed
 * until then, and its limits must have their defaults filled in. */
struct pg_dial *pg_dial_start(const struct pg_connection_config *config,
    void (*cb)(void *data, const struct pg_dial_result *result), void *data);
/* Cancel a dial whose @cb has not fired yet; @cb will not fire. NULL is allowed. */
void pg_dial_cancel(struct pg_dial *d);

/* Call if the last dial's server accepted the connection, but connection setup failed. The dials of the next
 * minute try the other addresses first. */
void pg_dial_avoid_last(const struct pg_connection_config *config);
/* Let the dials of the next minute with @memory begin at the last address of @from. */
void pg_dial_begin_at(struct pg_dial_memory *memory, const struct pg_dial_memory *from, uint64_t now_ms);

#endif
