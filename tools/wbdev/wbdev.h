/* What all parts of wbdev know: the settings of this run, and how to report a failure. */
#ifndef WB_TOOLS_WBDEV_WBDEV_H
#define WB_TOOLS_WBDEV_WBDEV_H

#include <stdbool.h>

/* Options can choose the ports before PORT_PEER. Those without a number are of node 1. */
enum port {
    PORT_PLAIN,
    PORT_CLIENT,
    PORT_HTTP,
    PORT_CLUSTER,
    PORT_POSTGRES,
    PORT_PEER,
    PORT_PEER_2,
    PORT_CLIENT_2,
    PORT_CLUSTER_2,
    PORT_PEER_3,
    PORT_CLIENT_3,
    PORT_CLUSTER_3,
    PORTS
};

enum { PASSWORD_CHARS_MAX = 64 };

struct settings {
    const char *listen; /* the IPv4 address of the ports before PORT_PEER; the others are on 127.0.0.1 */
    const char *host;   /* where this machine's clients find those ports */
    bool exposed;       /* @listen is not a loopback address */
    unsigned ports[PORTS];
    const char *database;          /* the given connection string; NULL: start a private PostgreSQL */
    const char *postgres_password; /* of the private PostgreSQL; NULL: a random one */
    unsigned wait_s;               /* for the given database, and again for the tables of @maps */
    const char *schema;
    const char *data; /* the given folder; NULL: keep nothing */
    const char *maps; /* the given file of SQL, or NULL */
    bool demo;
    bool until_stdin_closes;
    bool json;
    bool health;    /* only ask whether another wbdev is ready */
    char **command; /* ends with NULL; NULL: none */
};

/* Print "wbdev: " and a line to standard error. Returns false. */
bool complain(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
