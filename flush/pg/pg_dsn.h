/* Check and take apart a DSN, which is libpq's connection string or URI. Like libpq, this reads the PG*
 * variables and the service file. It uses no network and resolves no name. */
#ifndef WB_FLUSH_PG_DSN_H
#define WB_FLUSH_PG_DSN_H

#include <stdbool.h>
#include <stddef.h>

/* Return false, with the cause in @errmsg, if libpq would refuse @dsn, or if a mistake has moved the password
 * into another parameter, which libpq or the server would quote in an error. The message has no value of
 * @dsn in it, and needs at most 256 bytes. */
bool pg_dsn_check(const char *dsn, char *errmsg, size_t len);

/* The passfile that @dsn itself names, malloc'd for the caller; or NULL. */
char *pg_dsn_passfile(const char *dsn);

/* An empty text means libpq's default. */
struct pg_dsn_host {
    char *name;
    char *address; /* numeric; empty for a unix socket; NULL if the name must be resolved */
    char *port;
};

/* The hosts of a checked @dsn, at least one. They are the caller's. */
struct pg_dsn_host *pg_dsn_hosts(const char *dsn, size_t *n);
void pg_dsn_hosts_free(struct pg_dsn_host *hosts, size_t n);

/* A checked @dsn with @host at @address in place of its hosts. malloc'd for the caller. */
char *pg_dsn_for_address(const char *dsn, const struct pg_dsn_host *host, const char *address);

#endif
