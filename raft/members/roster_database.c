/* Which nodes reach the database, as far as leadership depends on it.
 *
 * A peer is in a better place only if these came one after another: a probe of this node failed, a probe of
 * the peer succeeded, another probe of this node failed. Neither the beginning nor the end of an outage that
 * hits all nodes looks like that. */
#include "raft/members/roster_private.h"

enum { EVIDENCE_MS = 10 * 1000 }; /* an older success proves nothing */

void roster_note_probe(struct roster *r, enum roster_probe result, uint64_t began_ms, uint64_t now_ms)
{
    struct roster_database *d = &r->database;
    d->reached_ms = result == ROSTER_PROBE_REACHED ? began_ms : 0;
    d->failed_ms = result == ROSTER_PROBE_FAILED ? began_ms : 0;
    if (result != ROSTER_PROBE_FAILED) {
        d->lost_ms = 0;
    } else if (d->lost_ms == 0) {
        d->lost_ms = now_ms;
    }
}

bool roster_wants_probe(const struct roster *r, uint64_t now_ms)
{
    for (unsigned i = 0; i < r->n_peers; i++) {
        const struct roster_peer *peer = &r->peers[i];
        if (peer->database_lost && peer->leads && roster_peer_answers(peer, now_ms)) {
            return true;
        }
    }
    return r->database.lost_ms != 0;
}

void roster_note_peer_probe(const struct roster *r, struct roster_peer *peer, const struct greeting *answer,
    uint64_t asked_ms, uint64_t now_ms)
{
    uint64_t age_ms = answer->database_age_ms; /* at some time after @asked_ms */
    if (r->database.lost_ms == 0 || age_ms == 0 || age_ms > EVIDENCE_MS ||
        asked_ms < r->database.lost_ms + age_ms) {
        peer->database_shown_ms = 0;
    } else if (peer->database_shown_ms <= r->database.lost_ms) {
        peer->database_shown_ms = now_ms;
    }
}

bool roster_only_peer_reaches_database(
    const struct roster *r, const struct roster_peer *peer, uint64_t now_ms)
{
    return r->database.lost_ms < peer->database_shown_ms && peer->database_shown_ms < r->database.failed_ms &&
           !peer->database_lost && roster_peer_answers(peer, now_ms);
}
