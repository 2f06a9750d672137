#include "raft/peer/peer_log.h"

#include <inttypes.h>
#include <string.h>

#include "proto/base/clock.h"

enum { REFUSAL_TEXT_BYTES = 320 };

static struct peer_log_pauses *pauses_of(struct peer_log *log, uint64_t node_id)
{
    const struct handshake_node *node = handshake_find_node(log->self, node_id);
    return &log->peers[node != NULL ? node - log->self->nodes : LIMIT_NODES];
}

bool peer_log_allowed(struct peer_log_pause *pause, unsigned *suppressed)
{
    uint64_t now_ms = clock_boot_ms();
    if (now_ms < pause->until_ms) {
        pause->suppressed++;
        return false;
    }
    *suppressed = pause->suppressed;
    *pause = (struct peer_log_pause){.until_ms = now_ms + PEER_LOG_PAUSE_MS};
    return true;
}

/* The fields that both sides log about a refusal. @peer is the greeting of the other side. */
static void describe_refusal(const struct roster *roster, enum handshake_verdict verdict,
    const struct greeting *peer, char out[REFUSAL_TEXT_BYTES])
{
    int n = snprintf(out, REFUSAL_TEXT_BYTES, "reason=%s text=\"%s\"", handshake_verdict_name(verdict),
        handshake_verdict_text(verdict));
    if (verdict == HANDSHAKE_LEVEL) {
        snprintf(out + n, REFUSAL_TEXT_BYTES - (size_t)n,
            " level=%" PRIu32 " level_max=%" PRIu32 " peer_level=%" PRIu32 " peer_level_max=%" PRIu32,
            roster->identity.level, roster->config.level_max, peer->level, peer->level_max);
    }
}

void peer_log_refused_here(struct peer_log *log, const char *from, const struct peer_setup *o)
{
    unsigned suppressed;
    if (!peer_log_allowed(&pauses_of(log, o->peer_id)->refused_here[o->ack.verdict], &suppressed)) {
        return;
    }
    char refusal[REFUSAL_TEXT_BYTES], detail[PEER_SETUP_DETAIL_BYTES + 16] = "";
    describe_refusal(log->roster, o->ack.verdict, &o->hello.greeting, refusal);
    if (o->detail[0] != '\0') {
        snprintf(detail, sizeof detail, " detail=\"%s\"", o->detail);
    }
    log_warn(log->logger, "peer-refused", "from=%s sender=%" PRIu64 " %s%s suppressed=%u", from, o->peer_id,
        refusal, detail, suppressed);
}

static struct peer_failure failure_of_dial(const struct peer_connect_result *result)
{
    struct peer_failure failure = {0};
    if (result->error[0] != '\0') {
        failure.refused = result->distrusted;
        snprintf(failure.text, sizeof failure.text, "%s", result->error);
    } else if (result->ack.verdict != HANDSHAKE_ACCEPTED) {
        failure.refused = true;
        snprintf(failure.text, sizeof failure.text, "the peer refuses this node: %s",
            handshake_verdict_text(result->ack.verdict));
    }
    return failure;
}

const struct peer_failure *peer_log_failure(struct peer_log *log, uint64_t peer_id)
{
    return &pauses_of(log, peer_id)->failure;
}

void peer_log_dialed(struct peer_log *log, uint64_t peer_id, const struct peer_connect_result *result)
{
    struct peer_log_pauses *pauses = pauses_of(log, peer_id);
    pauses->failure = failure_of_dial(result);
    unsigned suppressed;
    if (result->error[0] != '\0') {
        if (peer_log_allowed(&pauses->unreachable, &suppressed)) {
            log_warn(log->logger, "peer-unreachable", "peer=%" PRIu64 " error=\"%s\" suppressed=%u", peer_id,
                result->error, suppressed);
        }
        return;
    }
    if (result->tls_error[0] != '\0' && result->socket.tls == NULL &&
        peer_log_allowed(&pauses->without_tls, &suppressed)) {
        log_warn(log->logger, "peer-without-tls", "peer=%" PRIu64 " error=\"%s\" suppressed=%u", peer_id,
            result->tls_error, suppressed);
    }
    if (result->ack.verdict == HANDSHAKE_ACCEPTED) {
        pauses->unreachable = (struct peer_log_pause){0};
    } else if (peer_log_allowed(&pauses->refused_there[result->ack.verdict], &suppressed)) {
        char refusal[REFUSAL_TEXT_BYTES];
        describe_refusal(log->roster, result->ack.verdict, &result->ack.greeting, refusal);
        log_warn(log->logger, "refused-by-peer", "peer=%" PRIu64 " %s suppressed=%u", peer_id, refusal,
            suppressed);
    }
}

void peer_log_dropped(struct peer_log *log, unsigned pending)
{
    unsigned suppressed;
    if (peer_log_allowed(&log->dropped, &suppressed)) {
        log_warn(log->logger, "peer-handshakes-dropped", "pending=%u suppressed=%u", pending, suppressed);
    }
}

void peer_log_accept_failed(struct peer_log *log, const char *error)
{
    unsigned suppressed;
    if (peer_log_allowed(&log->accept_failed, &suppressed)) {
        log_warn(log->logger, "peer-accept-failed", "error=\"%s\" suppressed=%u", error, suppressed);
    }
}

void peer_log_forget(struct peer_log *log)
{
    memset(log->peers, 0, sizeof log->peers);
}
