/* Logs the connections between nodes that fail. A mistake in a configuration makes them fail several times a
 * second, so each kind of failure is logged at most once in PEER_LOG_PAUSE_MS for each peer. The last failure
 * to reach each peer is kept for the node's status. */
#ifndef WB_RAFT_PEER_LOG_H
#define WB_RAFT_PEER_LOG_H

#include "raft/peer/peer_connect.h"
#include "raft/peer/peer_port.h"

enum { PEER_LOG_PAUSE_MS = 30 * 1000 };

struct peer_log_pause {
    uint64_t until_ms;
    unsigned suppressed;
};

/* May a line be logged now? If so, *@suppressed is the number of lines that the last pause has suppressed. */
bool peer_log_allowed(struct peer_log_pause *pause, unsigned *suppressed);

/* Set the first three fields, which are borrowed, and zero the rest. */
struct peer_log {
    const struct logger *logger;
    const struct handshake_self *self;
    const struct roster *roster;
    struct peer_log_pauses {
        struct peer_log_pause refused_here[HANDSHAKE_VERDICTS], refused_there[HANDSHAKE_VERDICTS];
        struct peer_log_pause unreachable, without_tls;
        struct peer_failure failure;
    } peers[LIMIT_NODES + 1]; /* in the order of self->nodes; the last element is for unknown senders */
    struct peer_log_pause dropped, accept_failed;
};

/* This node has refused the connection @o from the IP address @from. */
void peer_log_refused_here(struct peer_log *log, const char *from, const struct peer_setup *o);
/* A dial has ended. Logs nothing if all went well. */
void peer_log_dialed(struct peer_log *log, uint64_t peer_id, const struct peer_connect_result *result);
const struct peer_failure *peer_log_failure(struct peer_log *log, uint64_t peer_id);
/* A connection was closed because the limit of @pending unfinished setups was exceeded. */
void peer_log_dropped(struct peer_log *log, unsigned pending);
void peer_log_accept_failed(struct peer_log *log, const char *error);
/* End all pauses and forget the failures, so that the first failure after a reload is logged at once. */
void peer_log_forget(struct peer_log *log);

#endif
