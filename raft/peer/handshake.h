/* The handshake on a connection between two nodes. The node that connects sends a hello. The other node
 * answers with an ack, whose verdict accepts the connection or names the reason for refusing it. Raft's
 * messages follow only after the ack. TLS and authentication may come before the hello: see peer_setup.h.
 * Pure.
 *
 *   hello   magic (8 bytes), version (2), length of the address (2), election timeout in ms (4), hash of the
 *           cluster's name (8), group count (4), group (4), sender's id (8), intended receiver's id (8),
 *           length of the greeting (4), the sender's address, the greeting
 *   ack     magic (8), version (2), verdict (2), length of the greeting (4), the greeting
 *
 * Numbers are big endian. An ack has a greeting if handshake_verdict_has_greeting says so. */
#ifndef WB_RAFT_HANDSHAKE_H
#define WB_RAFT_HANDSHAKE_H

#include "proto/base/buf.h"
#include "proto/base/status.h"
#include "proto/limits.h"
#include "raft/peer/greeting.h"

enum {
    /* Nodes of different versions cannot talk, so a change forces a stop of the whole cluster. Add a field to
     * the greeting, or a feature level, instead. */
    HANDSHAKE_PROTOCOL = 3,
    HANDSHAKE_ADDRESS_BYTES_MAX = LIMIT_ADDRESS_BYTES,
    HANDSHAKE_HELLO_HEAD_BYTES = 52,
    HANDSHAKE_HELLO_BYTES_MAX = HANDSHAKE_HELLO_HEAD_BYTES + HANDSHAKE_ADDRESS_BYTES_MAX + GREETING_BYTES_MAX,
    HANDSHAKE_ACK_HEAD_BYTES = 16,
    HANDSHAKE_ACK_BYTES_MAX = HANDSHAKE_ACK_HEAD_BYTES + GREETING_BYTES_MAX,
    HANDSHAKE_NO_GROUP = INT32_MAX, /* a hello's `group` must be this, because a link serves all groups */
    HANDSHAKE_ANY_NODE = 0,         /* as the target: a query for the list of members (nodes_query.h) */
};

/* X(NAME, number on the wire, sentence for operators). In the sentences, "here" is the node that refused. */
#define HANDSHAKE_VERDICT_MAP(X)                                                                             \
    X(ACCEPTED, 0, "accepted")                                                                               \
    X(GARBAGE, 1, "the first bytes are not those of a peer")                                                 \
    X(VERSION, 2, "the versions of the peer protocol differ: stop all nodes, then start the newer release")  \
    X(CLUSTER, 3, "the cluster names differ")                                                                \
    X(GROUP_COUNT, 4, "the group counts differ: they are fixed when a cluster is created")                   \
    X(GROUP, 5, "there is no such group here")                                                               \
    X(SENDER, 6, "the sender's node id is not in the list of nodes here, or is this node's own")             \
    X(TARGET, 7, "another node id was meant: an address in the sender's list of nodes is wrong")             \
    X(ADDRESS, 8,                                                                                            \
        "the sender's own address is not the one in the list of nodes here; "                                \
        "if it was moved, restart it: it then asks for its new address")                                     \
    X(ELECTION_TIMEOUT, 9, "the election timeouts differ: they must be equal on all nodes")                  \
    X(NOT_READY, 10, "the group is not started yet, or is closing")                                          \
    X(LEVEL, 11, "one of the nodes cannot run the feature level in force: it needs a newer release")         \
    X(FOLDER, 12, "another data folder has taken the place of the sender's")                                 \
    X(PROOF, 13, "no accepted proof of being a node of this cluster: see docs/operate/peers.md")             \
    X(TLS_REQUIRED, 14, "TLS is required here: set tls.mode on the sender")                                  \
    X(TLS, 15, "the TLS handshake failed")                                                                   \
    X(GONE, 16, "the sender was removed from the cluster")                                                   \
    X(CLUSTER_ID, 17, "the data folders belong to different clusters of the same name")

enum handshake_verdict {
#define X(name, number, text) HANDSHAKE_##name = number,
    HANDSHAKE_VERDICT_MAP(X)
#undef X
        HANDSHAKE_VERDICTS /* how many there are */
};

struct handshake_hello {
    uint64_t cluster_hash;
    uint64_t sender_id;
    uint64_t target_id;
    uint32_t group_count;
    uint32_t group;
    uint32_t election_timeout_ms;
    char address[HANDSHAKE_ADDRESS_BYTES_MAX + 1];
    struct greeting greeting;
};

struct handshake_ack {
    enum handshake_verdict verdict;
    struct greeting greeting;
};

/* A node as the configuration or the list of members has it; @address is borrowed. */
struct handshake_node {
    uint64_t id;
    const char *address;
};

/* What the answering node compares a hello with. */
struct handshake_self {
    uint64_t cluster_hash;
    uint64_t node_id;
    uint32_t group_count;
    uint32_t election_timeout_ms;
    const struct handshake_node *nodes; /* all nodes, including this one; borrowed */
    unsigned n_nodes;
    const struct cluster_nodes *members; /* tells which nodes were removed; borrowed, may be NULL */
};

/* NULL: no node has this @id. */
const struct handshake_node *handshake_find_node(const struct handshake_self *self, uint64_t id);
uint64_t handshake_cluster_hash(const char *cluster);

/* Append a hello to @out. @hello->address has 1 to HANDSHAKE_ADDRESS_BYTES_MAX bytes. */
void handshake_hello_encode(const struct handshake_hello *hello, struct buf *out);

/* Could @input be the beginning of a hello? Compares only the magic, as far as @input reaches. */
bool handshake_may_be_hello(struct bytes input);
/* Decode a hello from the start of @input.
 * OK: @out is set, and the hello took *@size bytes.
 * AGAIN: call again when @input has *@size bytes, which is never more than HANDSHAKE_HELLO_BYTES_MAX.
 * CORRUPT: *@verdict is GARBAGE or VERSION. */
enum status handshake_hello_parse(
    struct bytes input, struct handshake_hello *out, size_t *size, enum handshake_verdict *verdict);

/* Do the sender's configuration and release fit this node's? The roster judges folders and levels
 * afterwards. */
enum handshake_verdict handshake_judge(
    const struct handshake_self *self, const struct handshake_hello *hello);

/* Does an ack with @verdict carry a greeting? Only senders that are nodes of this cluster get one. */
bool handshake_verdict_has_greeting(enum handshake_verdict verdict);
void handshake_ack_encode(const struct handshake_ack *ack, struct buf *out);
/* Returns the size of the ack at the start of @input, as far as the bytes so far tell it, and never more than
 * HANDSHAKE_ACK_BYTES_MAX. If @input has that many bytes, @out is set. Its verdict is GARBAGE if the bytes
 * are no ack, or if this release does not know the verdict's number. */
size_t handshake_ack_parse(struct bytes input, struct handshake_ack *out);

/* The name of @verdict, such as "ELECTION_TIMEOUT", and its sentence. Neither is ever NULL. */
const char *handshake_verdict_name(enum handshake_verdict verdict);
const char *handshake_verdict_text(enum handshake_verdict verdict);

#endif
