/* Runs with the plain port. Each node has the product's Redis port: front, lanes and back. The clients of
 * mapped tables use it, and with sim_config.relay the *plain clients*, which send pipelines on unmapped keys
 * to any node. In other runs these functions do nothing.
 *
 * The clients' keys follow the other keys in sim_history, so the log and the database are checked for them,
 * too. They come in pairs of one slot. Each client has lists of its own, and all clients share the
 * counters. */
#ifndef WB_SIM_RELAY_H
#define WB_SIM_RELAY_H

#include "cluster-tests/sim/sim_connection.h"

enum {
    PLAIN_CLIENTS = 4,
    PLAIN_OWN_KEYS = 4,
    PLAIN_COUNTERS = 4, /* the first keys */
    PLAIN_TWINS = 2,    /* this counter and the next are only incremented together */
    PLAIN_KEYS = PLAIN_COUNTERS + PLAIN_CLIENTS * PLAIN_OWN_KEYS,
    PLAIN_STEPS_MAX = 3,
};

enum plain_act { PLAIN_GET, PLAIN_SET, PLAIN_SET_NX, PLAIN_SET_XX, PLAIN_APPEND, PLAIN_DEL, PLAIN_INCR };

/* What a command does with one key. */
struct plain_step {
    enum plain_act act;
    unsigned key;    /* below PLAIN_KEYS */
    uint64_t serial; /* of the text that it writes; 0: none */
    int64_t floor;   /* of a counter: the highest value that any client had seen when it was sent */
    uint64_t doubts; /* plain_client.doubts at that time */
};

/* A command whose reply has results; so not MULTI, WATCH, or one that is only queued. */
struct plain_call {
    unsigned n;
    struct plain_step steps[PLAIN_STEPS_MAX];
};

struct plain_client {
    struct sim_relay *relay;
    unsigned index;
    struct sim_connection connection;
    bool refused;  /* a command has failed since the last pipeline was sent */
    bool finished; /* after the last fault, it has read all its keys */
    bool reads_all;
    struct sim_event think;

    /* for sim_check_relay.c */
    int64_t seen[PLAIN_COUNTERS];
    struct plain_list {
        struct buf value;
        bool known;
    } lists[PLAIN_OWN_KEYS];
    uint64_t doubts;           /* how often its lists were put in doubt */
    uint64_t doubtful_conn_id; /* the newest connection that had a write with an unknown outcome */
};

struct plain_counter {
    int64_t seen;        /* the highest value in any reply */
    int64_t possible;    /* increments that were sent and not refused */
    struct buf answered; /* by value: 1 if an increment has returned it */
};

/* The connection that one node dials to another. The arrays are by the enum relay_side of an end. */
struct relay_link {
    uint64_t number; /* a new one for each connection */
    bool open[2];
    bool deaf[2];           /* a frame to this end was lost, and so are all later ones */
    uint64_t arrival_us[2]; /* of the newest frame to this end */
    unsigned notice_permille;
};

struct sim_relay {
    struct sim *sim;
    struct relay_node {
        struct redis_port *port; /* NULL: its process has had no turn yet, or is gone */
        struct slow_log slow_log;
        uint64_t stop_us; /* not 0: it is handing its groups over, and ends at this time */
    } nodes[SIM_NODES_MAX];
    struct redis_view_node view_nodes[SIM_NODES_MAX];
    unsigned view_leader[SIM_GROUPS_MAX];
    bool view_leader_known[SIM_GROUPS_MAX];
    struct sim_event tick;

    /* drawn from the seed */
    unsigned timeout_ms, leader_wait_ms, break_permille, stop_permille;
    size_t client_bytes;
    uint64_t think_max_us;

    struct relay_link links[SIM_NODES_MAX][SIM_NODES_MAX]; /* [front][back] */
    struct list frames;                                    /* on their way */

    struct plain_client clients[PLAIN_CLIENTS];
    struct plain_counter counters[PLAIN_COUNTERS];
    unsigned n_clients;
    struct sim_connection *connections[SIM_CONNECTIONS_MAX]; /* first those of the plain clients */
    unsigned n_connections;
    uint64_t opened; /* how often any of them has; the port needs rising ids */
};

static inline struct sim_key *sim_relay_key(const struct sim_relay *relay, unsigned key)
{
    return &relay->sim->history.keys[relay->sim->n_keys + key];
}

/* ---- sim_relay.c: the ports, and their faults ---- */

/* Call it after sim_scale_start, before the nodes start. */
void sim_relay_start(struct sim *sim);
/* Call it when all nodes are gone. */
void sim_relay_deinit(struct sim *sim);
/* Call these before and after the groups' turns. The second returns @wake_ms, or an earlier time. */
void sim_relay_begin_turn(struct sim_node *n, uint64_t now_ms);
uint64_t sim_relay_end_turn(struct sim_node *n, uint64_t wake_ms);
/* @parent was the first to apply a split. */
void sim_relay_split(const struct sim_replica *parent);
/* @n has crashed, and still has its groups; it has destroyed them. */
void sim_relay_crashed(struct sim_node *n);
void sim_relay_released(struct sim_node *n);
/* Do groups still split shortly after the faults have ended? Plain clients and stalls go on meanwhile. */
bool sim_relay_is_scaling(struct sim *sim);
/* The port of @n, if its process can handle an event now; else NULL. */
struct redis_port *sim_relay_awake_port(const struct sim_node *n);

/* ---- sim_relay_links.c: relay connections ---- */

/* Open connections, and let their ends notice those that have broken. */
void sim_relay_links_tick(struct sim_relay *relay);
/* Send a frame from the end @side of @from. */
void sim_relay_links_send(
    struct sim_node *from, struct sim_node *to, enum relay_side side, struct bytes head, struct bytes body);
void sim_relay_links_crashed(struct sim_node *n);
void sim_relay_links_deinit(struct sim_relay *relay);

/* ---- sim_relay_client.c: what plain clients send ---- */

void plain_client_init(struct sim_relay *relay, unsigned index);
/* Send a pipeline now, on one key of @group if the client has one. */
void plain_client_aim(struct plain_client *c, uint32_t group);

/* ---- sim_check_relay.c: what must hold ---- */

/* Note @step, which is about to be sent, and set its `floor` and `doubts`. */
void sim_relay_note_step(struct plain_client *c, struct plain_step *step);
/* Check the reply of @call, in the order of its connection. Empty: the connection has closed. False: the
 * command has failed, or may have. */
bool sim_relay_check_reply(struct plain_client *c, const struct plain_call *call, struct bytes reply);
/* Run until each client has read all its keys. */
void sim_relay_finish(struct sim *sim);

#endif
