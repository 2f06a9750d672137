/* Nodes that a test controls with a script: each has a thread with plain sockets, and uses the real frames
 * and messages. They share a description of the cluster, from which they answer Topology requests
 * themselves. */
#ifndef WB_RPC_FAKE_NODE_H
#define WB_RPC_FAKE_NODE_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "proto/client.pb-c.h"

enum { FAKE_NODES = 3 };

/* A constant text as a field of a message that is only packed. */
static inline char *fake_text(const char *text)
{
    return (char *)(uintptr_t)text;
}

struct fake_node;

enum fake_action {
    FAKE_ANSWER,
    FAKE_SILENCE, /* never answer this one */
    FAKE_DROP,    /* close the connection instead */
    FAKE_GARBAGE, /* send bytes that are no frame */
    FAKE_GOODBYE, /* say goodbye instead, and discard later requests on the connection */
};

/* Decide about a request that is neither Topology nor OpenSession. @response is prepared: it has the id,
 * status OK and, for requests with keys, one found Result per key, whose value is the key. Called in the
 * node's thread, with the cluster locked. */
typedef enum fake_action (*fake_script)(
    struct fake_node *node, const Wbrpc__Request *request, Wbrpc__Response *response);

struct fake_cluster;

struct fake_node {
    struct fake_cluster *cluster;
    /* It reads and sends in small pieces, with a pause after each: 1 MiB takes 640 ms. */
    atomic_bool slow;
    uint64_t moved_ms;         /* when the last piece was read or sent */
    uint64_t longest_pause_ms; /* on a busy machine more than intended; to be read when the node is stopped */
    unsigned id;               /* from 1 */
    unsigned port;
    char address[32];
    pthread_t thread;
    int listener;
    int wake[2];
    bool running;
    /* under the cluster's lock */
    bool stopping;
    bool leaving; /* it is to say goodbye on all its connections; false again when that is done */
    bool paused;  /* it reads nothing, like a stopped process whose kernel still accepts connections */
    bool topology_silent; /* does not answer Topology */
    unsigned requests;    /* passed to the script */
    unsigned topologies;  /* answered */
    size_t discarded;     /* bytes received after a goodbye */
    unsigned connections; /* accepted since the start */
    uint32_t last_deadline_ms;
};

struct fake_cluster {
    pthread_mutex_t lock;
    pthread_cond_t changed; /* some node's `leaving` */
    struct fake_node nodes[FAKE_NODES];
    unsigned group_count;
    unsigned
        groups_at_birth; /* not 0: there is a placement, and group g is on two nodes, from g % 3 + 1 on */
    uint64_t members_version, cluster_tag;
    unsigned unlisted;   /* the topology leaves out this many of the last nodes */
    unsigned leaders[8]; /* node ids, 0: not known */
    fake_script script;
    void *data; /* the test's */
    uint64_t version;
    uint64_t sessions;      /* opened so far; also the last id */
    bool scripted_sessions; /* the script handles OpenSession as well */
};

/* All nodes run; group g is led by node g % 3 + 1. */
void fake_cluster_start(struct fake_cluster *cluster, unsigned group_count, fake_script script, void *data);
void fake_cluster_stop(struct fake_cluster *cluster);
/* "127.0.0.1:p,127.0.0.1:p,127.0.0.1:p" */
const char *fake_cluster_addresses(const struct fake_cluster *cluster, char out[128]);
/* Stop the node as if killed: its connections are closed, and new ones refused. */
void fake_node_kill(struct fake_node *node);
/* Let the node say goodbye on all its connections, and go on working. Returns when that is sent. */
void fake_node_goodbye(struct fake_node *node);
/* Change the node's `paused`, or a group's leader. */
void fake_node_pause(struct fake_node *node, bool paused);
void fake_cluster_lead(struct fake_cluster *cluster, unsigned group, unsigned node_id);
unsigned fake_node_requests(struct fake_node *node);

#endif
