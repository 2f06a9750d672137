/* A client's connection to the plain port of some node (workloads/sim_relay.h). It stands for the socket and
 * for the server (rpc/server/resp_server.h), which passes replies on in the order of their commands. */
#ifndef WB_SIM_CONNECTION_H
#define WB_SIM_CONNECTION_H

#include "cluster-tests/sim/sim_internal.h"
#include "node/redis_port/redis_port.h"

enum { SIM_CONNECTIONS_MAX = 16 };

/* One command. */
struct sim_resp {
    struct resp_request resp;
    struct conn_gate gate;
    struct list link;
    struct sim_connection *connection; /* NULL: it has closed, and the reply frees the command */
    bool answered;
    void *data; /* the sender's; it may live in resp.arena */
};

struct sim_connection {
    struct sim *sim;
    unsigned place;        /* in sim_relay.connections */
    struct sim_node *node; /* NULL: it is closed */
    void *conn;
    uint64_t id;          /* new each time that it opens, and `place` modulo SIM_CONNECTIONS_MAX */
    struct list requests; /* oldest first; one leaves when it and all earlier ones are answered */
    unsigned n_requests;
    /* @reply is empty if the connection has closed. */
    void (*on_reply)(struct sim_resp *request, struct bytes reply);
};

void sim_connection_init(
    struct sim_connection *c, struct sim *sim, void (*on_reply)(struct sim_resp *, struct bytes));
/* Try to connect to any node. */
void sim_connection_open(struct sim_connection *c);
void sim_connection_close(struct sim_connection *c);
bool sim_connection_is_usable(const struct sim_connection *c);

/* The connection must be usable. Words are copied. */
struct sim_resp *sim_resp_create(struct sim_connection *c);
void sim_resp_add(struct sim_resp *request, struct bytes word);
void sim_resp_send(struct sim_resp *request);

/* ---- Replies ---- */

/* One element of a reply. */
struct sim_reply {
    char type; /* its first byte */
    int64_t number;
    struct bytes text; /* of a bulk string */
};

enum sim_reply_kind {
    SIM_REPLY_DONE,
    SIM_REPLY_REFUSED, /* for the cluster's state, and not for the command's words; nothing was done */
    SIM_REPLY_UNKNOWN
};

/* Take the first element off *@reply. */
struct sim_reply sim_reply_take(struct bytes *reply);
enum sim_reply_kind sim_reply_kind(struct bytes reply);
struct fake_description sim_reply_describe(struct bytes reply);

#endif
