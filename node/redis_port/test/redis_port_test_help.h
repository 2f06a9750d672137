/* Helpers for tests of the Redis port, with a real group and fake connections. Commands are written as people
 * type them (words separated by one space, no quotes), and replies are compared byte for byte. */
#ifndef WB_NODE_REDIS_PORT_TEST_HELP_H
#define WB_NODE_REDIS_PORT_TEST_HELP_H

#include <stdio.h>
#include <stdlib.h>

#include "node/redis_port/redis_port.h"
#include "node/group/test/group_fixture.h"
#include "proto/test/test.h"

/* SWEEP_MS: a request is certainly answered this long after its deadline. */
enum { TIMEOUT_MS = 5000, LEADER_WAIT_MS = 1500, SWEEP_MS = 1000, SLOWLOG_MS = 10, CALLS_MAX = 512 };
enum { SCRIPT_MS = 60 };

/* One command and its reply. */
struct redis_call_of_test {
    struct resp_request request;
    struct conn_gate gate;
    bool done, close_after;
    struct buf reply; /* with a terminator */
};

/* A frame that the port has sent on a relay connection. */
struct bench_frame {
    struct list link;
    uint64_t node_id;
    enum relay_side side;
    size_t len;
    uint8_t data[];
};

/* The node at index i of `nodes` has the id i + 1. */
struct redis_bench {
    struct fixture f;
    struct fixture *offshoot; /* NULL, or group 1 after a split, which commits in each turn; borrowed */
    struct redis_port *port;
    struct slow_log slow_log; /* without a logger */
    void *conn;               /* the connection that most tests use */
    struct redis_view_node nodes[3];
    unsigned leader; /* of all groups: index into nodes */
    bool leader_known;
    /* If `groups` is not 0, the view has so many, each with a leader of its own. */
    struct {
        uint32_t groups;
        unsigned leader[4];
        bool electing[4];
    } spread;
    bool answer_loads; /* the database answers loads at once, without rows */
    struct redis_call_of_test *calls[CALLS_MAX];
    unsigned calls_n;
    unsigned age_ms;                  /* of commands, when they reach the port */
    unsigned clock_readings;          /* by the port */
    uint64_t wall_ms;                 /* in the view */
    unsigned self;                    /* index into nodes */
    enum relay_state relay_states[3]; /* of the connections that this node dials */
    size_t unsent_bytes;              /* of each relay connection */
    const void *unread_conn;          /* the client that has no room for replies, or NULL */
    bool peers_are_old;               /* they cannot run LEVEL_LARGE_WRITES */
    struct list frames;
};

/* Create a port with @group_count groups, which are all the same one. It is ready and leads. */
void redis_bench_init(struct redis_bench *b, uint32_t group_count);
/* The same for another node than the first. */
void redis_bench_init_node(struct redis_bench *b, uint32_t group_count, unsigned self);
/* Closes `conn` as well. */
void redis_bench_deinit(struct redis_bench *b);
void *redis_bench_connect(struct redis_bench *b, uint64_t id);
void redis_bench_disconnect(struct redis_bench *b, void *conn);
/* Pass a command to the port without running a turn. */
struct redis_call_of_test *redis_bench_send(struct redis_bench *b, void *conn, const char *words);
struct redis_call_of_test *redis_bench_send_args(
    struct redis_bench *b, void *conn, const struct bytes *args, uint32_t n);
/* Run one turn of the loop; run several and commit all proposed entries; let @ms pass and run one. */
void redis_bench_turn(struct redis_bench *b);
void redis_bench_settle(struct redis_bench *b);
void redis_bench_pass(struct redis_bench *b, uint64_t ms);
/* Free all calls, which must be done. There is room for CALLS_MAX again. */
void redis_bench_forget(struct redis_bench *b);
/* Send a command, run turns, and return its reply, which must exist. */
const char *redis_bench_ask(struct redis_bench *b, void *conn, const char *words);
/* Do the same on `conn` and check the reply. */
void assert_asked(struct redis_bench *b, const char *words, const char *reply);
/* Check pairs of commands and replies, up to a NULL. */
void assert_transcript(struct redis_bench *b, const char *const *lines);
void assert_reply(const struct redis_call_of_test *call, const char *reply);
void assert_begins(const char *reply, const char *with);

#endif
