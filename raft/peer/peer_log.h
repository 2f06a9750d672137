/* What the peer port logs about connections that fail. They fail several times a second as long as a mistake
 * in a configuration stands, so each kind is logged for each peer at most once in PEER_LOG_PAUSE_MS.
 * The last failure is kept for the node's status. */
#ifndef WB_RAFT_PEER_LOG_H
#define WB_RAFT_PEER_LOG_H

#include "raft/peer/peer_connect.h"
#include "raft/peer/peer_port.h"

enum { PEER_LOG_PAUSE_MS = 30 * 1000 };

struct peer_log_pause {
    uint64_t until_ms;
    unsigned suppressed;
};

/* Set the first three fields, which are borrowed, and zero the rest. */
struct peer_log {
    const struct logger *logger;
    const struct handshake_self *self;
    const struct roster *roster;
    struct peer_log_pauses {
        struct peer_log_pause refused_here[HANDSHAKE_VERDICTS], refused_there[HANDSHAKE_VERDICTS];
        struct peer_log_pause unreachable, without_tls;
        struct peer_failure failure;
    } peers[LIMIT_NODES + 1]; /* the last: senders we don't know */
    struct peer_log_pause dropped, accept_failed;
};

void peer_log_refused_here(struct peer_log *log, const char *from, const struct peer_opening *o);
/* Says nothing about a dial that went well. */
void peer_log_dialed(
    struct peer_log *log, uint64_t peer_id, uint32_t group, const struct peer_connect_result *result);
const struct peer_failure *peer_log_failure(struct peer_log *log, uint64_t peer_id);
void peer_log_dropped(struct peer_log *log, unsigned pending);
void peer_log_accept_failed(struct peer_log *log, const char *error);
/* End the pauses: after a reload the next failure is news. */
void peer_log_forget(struct peer_log *log);

#endif
