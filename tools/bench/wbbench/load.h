/* The load loop of `wbbench` and `wbbench redis`: many closed-loop clients on one thread and one libuv loop.
 * ("Closed loop": a client sends a new request only when an earlier request has been answered.)
 *
 * This module owns what does not depend on the protocol: the connections, the stages of a run and their
 * times. A protocol (native/native_load.c, redis/redis_load.c) embeds a struct load, supplies a struct
 * load_protocol, and decides which requests to send and how to count the answers.
 *
 *   LOOKING -> WARMING -> MEASURING -> ENDING -> CLOSING       (a run may skip stages) */
#ifndef WB_TOOLS_WBBENCH_LOAD_H
#define WB_TOOLS_WBBENCH_LOAD_H

#include "tools/bench/wbbench/link.h"
#include "tools/bench/wbbench/node_list.h"

enum {
    LOAD_TICK_MS = 10,
    LOAD_PATIENCE_MS = 10000, /* how long a run waits for a cluster that does not answer */
    LOAD_KEY_DIGITS = 12,     /* a key is the prefix and its number in this many digits */
};
#define LOAD_FOREVER_MS UINT64_MAX

/* The options that both protocols have. Strings are borrowed from argv and the environment. */
struct load_options {
    const char *nodes; /* HOST:PORT,... */
    struct client_access access;
    unsigned clients;
    unsigned pipeline; /* requests that one client has in flight */
    unsigned rate;     /* requests a second, of all clients together; 0: no limit */
    unsigned keys;
    const char *key_prefix;
    unsigned value_bytes;
    uint64_t seed;
    bool fill; /* set every key once before the measured run */
    bool json;
};
#define LOAD_OPTIONS_DEFAULT                                                                                 \
    {.clients = 50, .pipeline = 1, .keys = 100000, .key_prefix = "key:", .value_bytes = 100, .seed = 1}

enum load_stage {
    LOAD_LOOKING, /* asking the cluster which node serves which keys */
    LOAD_WARMING, /* clients run, but nothing is timed */
    LOAD_MEASURING,
    LOAD_ENDING, /* no new requests; waiting for the last answers */
    LOAD_CLOSING,
};

struct load;
struct load_protocol {
    /* In client_events, link->data is set by the protocol. In control_events, it is the struct load. */
    struct link_events client_events;
    struct link_events control_events;
    /* Append the login request to the output of a new connection. */
    void (*log_in)(struct link *link, const struct client_access *access);
    /* Called on each tick of LOAD_LOOKING. The protocol calls load_start when it knows where to send keys. */
    void (*look)(struct load *load);
    /* Send the first requests of one client. */
    void (*start_client)(struct load *load, unsigned client);
    /* Called on each tick after LOAD_LOOKING, for retries and timeouts. */
    void (*tick)(struct load *load);
    /* Called when the measured time begins and ends. Both may be NULL. */
    void (*measuring_begins)(struct load *load);
    void (*measuring_ends)(struct load *load);
};

struct load {
    const struct load_protocol *protocol;
    const struct load_options *options;
    const struct node_list *nodes; /* owned by the protocol, which adds the nodes that it learns of */
    uint64_t warm_up_ms; /* the protocol sets these two before load_run; both may be LOAD_FOREVER_MS */
    uint64_t measured_ms;
    uint64_t busy; /* unfinished work, counted by the protocol; the run ends when this falls to 0 */

    enum load_stage stage;
    bool started;        /* the clients were started */
    uint64_t stage_ns;   /* when LOAD_LOOKING or LOAD_WARMING began */
    uint64_t start_ns;   /* when the measured time began */
    uint64_t end_ns;     /* when load_end stopped the measured time; 0 before */
    uint64_t last_ok_ns; /* when the latest successful answer arrived */
    uint64_t longest_pause_ns;

    struct link control; /* the connection that asks which node serves which keys */
    unsigned control_node;
    uint64_t asked_ms;    /* when load_ask last asked; the protocol resets it to 0 on the answer */
    uint64_t next_ask_ms; /* no new question before this time */
    bool denied;          /* a node refused the login or TLS, so further tries are useless */
    char error[512];      /* why the clients could not be started */

    /* private */
    uv_loop_t loop;
    uv_prepare_t prepare;
    uv_timer_t tick;
    struct link *links; /* LIMIT_NODES for each client; not touched until they are connected */
    struct list dirty;  /* links whose output is sent before the loop next waits */
    uint8_t *scratch;
    struct sockaddr_storage resolved[LIMIT_NODES];
    bool is_resolved[LIMIT_NODES];
};

/* All arguments are borrowed until load_run returns. */
void load_init(struct load *l, const struct load_protocol *protocol, const struct load_options *options,
    const struct node_list *nodes);
/* Run until the end, and free what load_init allocated. Blocks. Returns false, with the cause in l->error, if
 * the clients were never started. */
bool load_run(struct load *l);

/* Leave LOAD_LOOKING and start all clients. */
void load_start(struct load *l);
/* Stop the measured time and send no new requests. Does nothing if the run is already ending. */
void load_end(struct load *l);
/* Close all connections without waiting for answers. */
void load_close(struct load *l);
/* May the run have begun @requests requests by now? */
bool load_rate_allows(const struct load *l, uint64_t requests);
/* Record a successful answer, to find the longest pause between two answers. */
void load_note_ok(struct load *l, uint64_t now_ns);

/* The LIMIT_NODES links of @client, indexed like l->nodes. */
struct link *load_links(const struct load *l, unsigned client);
/* Look up the address of @node, unless it is known. Blocks. Returns false, with the cause in l->error. */
bool load_resolve(struct load *l, int node);
/* Connect the closed @link to @node, with TLS and a login if the options ask for them. Call load_resolve
 * first: a connection to an unresolved node fails like a refused connection. @data becomes link->data. */
void load_connect(struct load *l, struct link *link, int node, void *data);

/* Whether load_ask may be called: no question is unanswered, and the last call's @pause_ms is over. */
bool load_may_ask(const struct load *l);
/* Begin to ask which node serves which keys: connect the control link if necessary, and return the buffer to
 * which the caller appends its question. Returns NULL if the link cannot be used now. The next question is
 * allowed after @pause_ms. */
struct buf *load_ask(struct load *l, uint64_t pause_ms);
/* The `closed` event of every protocol's control link: the next question goes to the next node. */
void load_on_control_closed(struct link *link, bool was_open);

/* Write @key as LOAD_KEY_DIGITS decimal digits, without a final NUL. */
void load_write_digits(uint32_t key, char *out);
/* The value of all writes: options->value_bytes letters. The caller frees it. */
char *load_make_value(const struct load_options *options);

#endif
