/* The login state of a connection, which a server and its handler share. The struct lives as long as the
 * connection or one of its requests.
 *
 * An unauthenticated client (`unauthenticated` in the code) is one that must log in before it may do
 * anything. Its requests are handled one at a time, it may hold little memory, and it is disconnected if it
 * does not log in soon. */
#ifndef WB_RPC_CONN_GATE_H
#define WB_RPC_CONN_GATE_H

#include "proto/login.h"

enum {
    UNAUTHENTICATED_BYTES_MAX = 16 * 1024, /* limit for an unfinished message, and for unsent answers */
    UNAUTHENTICATED_MS_MAX = 10 * 1000,    /* time to log in; frame_timeout_ms applies if that is shorter */
};

struct conn_gate {
    char peer[64]; /* HOST:PORT */
    struct login login;
    bool unauthenticated; /* the client must still log in; the handler updates this together with `login` */
    /* The handler's state while it checks a password, else NULL. No further request is handled until the
     * handler has cleared this and replied. */
    void *attempt;
};

/* Decides whether a client must still log in. Asked for each new connection, and for all connections when the
 * users have changed. */
struct gate_keeper {
    bool (*is_unauthenticated)(void *data, struct login *login); /* NULL: no client needs to log in */
    void *data;
};

#endif
