/* The recent clients of the plain port whose commands need a cluster of one group, such as a transaction over
 * several slots. The status names them, so that an operator can see whom a split would break. Pure. */
#ifndef WB_NODE_CROSS_SLOT_CLIENTS_H
#define WB_NODE_CROSS_SLOT_CLIENTS_H

#include <stdint.h>

#include "proto/base/arena.h"

enum { CROSS_SLOT_CLIENTS_MAX = 8, CROSS_SLOT_CLIENT_MS = 10 * 60 * 1000 };

/* Connections with the same host, user and name count as one client. Longer texts are cut. */
struct cross_slot_client {
    char host[64], user[72], name[64];
    uint64_t until_ms; /* when the client is no longer listed */
};

/* Zero it to begin. */
struct cross_slot_clients {
    struct cross_slot_client recent[CROSS_SLOT_CLIENTS_MAX];
};

/* @peer is HOST:PORT; @name is "" if the client has none. A new client replaces the least recent one. */
void cross_slot_clients_add(
    struct cross_slot_clients *all, const char *peer, const char *user, const char *name, uint64_t now_ms);
/* Name each client of the last CROSS_SLOT_CLIENT_MS by a text in @arena. Returns their number. */
unsigned cross_slot_clients_list(const struct cross_slot_clients *all, uint64_t now_ms, struct arena *arena,
    char *out[CROSS_SLOT_CLIENTS_MAX]);

#endif
