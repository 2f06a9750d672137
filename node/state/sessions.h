/* Exactly-once execution: the replicated results of sessions' requests, so that a retry gets the answer of
 * the first attempt. Pure and deterministic: the log alone decides everything here.
 *
 * What is forgotten, and in which order:
 * - A session's results below the first sequence that the client still awaits, as soon as a newer request of
 *   the session applies. The walk begins at the session's oldest result, and stops at the first one that is
 *   still awaited.
 * - Over bytes_max: the oldest result of all sessions, in log order. The floor of its session rises above its
 *   sequence. A result that exceeds the limit by itself is dropped at once, and no other is dropped for it.
 * - Over sessions_max: the least recently used session, with its results. The same happens when the sessions
 *   alone take more than half of bytes_max, so that idle sessions leave room for results. One session always
 *   stays.
 * A sequence without a result below its session's floor, and any sequence of an unknown session, is EXPIRED:
 * it is unknown whether it was executed. */
#ifndef WB_NODE_SESSIONS_H
#define WB_NODE_SESSIONS_H

#include "proto/base/bytes.h"
#include "proto/base/hash_table.h"
#include "proto/base/list.h"

/* How a result and a session count against bytes_max: fixed numbers, so that all replicas agree. */
enum { SESSION_RESULT_BYTES = 96, SESSION_BYTES = 160, SESSIONS_DEFAULT = 10000 };
#define SESSION_BYTES_DEFAULT (UINT64_C(16) * 1024 * 1024)

struct session_result {
    struct list by_age;     /* in sessions.results, oldest first */
    struct list of_session; /* in session.results, oldest first */
    struct session *session;
    struct hash_link in_table;
    uint64_t sequence;
    uint64_t index; /* of the log entry that executed it */
    uint32_t status;
    uint32_t len;
    uint8_t data[]; /* see outcome.h */
};

struct session {
    struct list by_use; /* in sessions.by_use, least recently used first */
    struct list results;
    struct hash_link in_table;
    uint64_t id;      /* not 0 */
    uint64_t floor;   /* sequences below it without a result are EXPIRED; 1 at first */
    uint64_t claim;   /* local: 1 + the tag of the session's user; 0: not claimed. See sessions_claim */
    uint64_t highest; /* local: no higher sequence has a result */
};

struct sessions {
    struct list by_use;  /* of session */
    struct list results; /* of session_result */
    uint64_t count;
    uint64_t result_count;
    uint64_t bytes;        /* SESSION_BYTES for a session, SESSION_RESULT_BYTES and its data for a result */
    bool limits_set;       /* the log has set the limits; else they are the defaults */
    uint64_t sessions_max; /* at least 1 */
    uint64_t bytes_max;    /* at least 1 */
    /* Local: keeps clients from choosing sequences that collide in the tables. It can be set only while there
     * are no sessions. */
    uint64_t hash_seed;
    /* private */
    struct hash_table by_id;
    struct hash_table by_sequence;
    struct pool *small_results; /* NULL until the first */
};

/* Start without sessions, with the default limits. Allocates nothing yet. */
void sessions_init(struct sessions *s);
void sessions_deinit(struct sessions *s);
/* Move all of @from to the uninitialised @to. @from may only be passed to sessions_init afterwards. */
void sessions_move(struct sessions *to, struct sessions *from);

enum session_verdict { SESSION_NEW, SESSION_DONE, SESSION_EXPIRED };
/* Has (@id, @sequence) been executed? DONE: *@out is its result, valid until the next change. Valid sequences
 * are 1 to UINT64_MAX - 1; the others are EXPIRED. */
enum session_verdict sessions_look(
    const struct sessions *s, uint64_t id, uint64_t sequence, const struct session_result **out);

/* May the user who sent @sequence use session @id? Session ids can be guessed, so a session belongs to the
 * first user who uses it. On a node with users (@tagged), the upper half of each sequence is a tag that
 * stands for the user. Once a request has applied, the upper half of the session's floor has that tag on
 * every replica. Until then only the leader remembers the tag, in session.claim. */
enum { SESSION_TAG_SHIFT = 32 };
bool sessions_claim(struct sessions *s, uint64_t id, uint64_t sequence, bool tagged);

/* ---- Applying the log ---- */

/* Set the limits (0 counts as 1), and forget at once what exceeds them. */
void sessions_apply_limits(struct sessions *s, uint64_t sessions_max, uint64_t bytes_max);
/* Open the session @id (not 0, and never used before). It becomes the most recently used one. */
void sessions_apply_open(struct sessions *s, uint64_t id);
/* Record that log entry @index (not below that of the previous call) executed @sequence of session @id, with
 * @status and @results (copied; at most UINT32_MAX bytes). The session becomes the most recently used one,
 * and its floor at least @first_awaited. Returns false, and changes nothing, if the session is unknown, or if
 * its floor has risen above @sequence since the leader proposed the entry, because a result was dropped for
 * space. CHECKs that @sequence has no result yet: the leader verified this before it proposed. */
bool sessions_apply_result(struct sessions *s, uint64_t id, uint64_t sequence, uint64_t first_awaited,
    uint64_t index, uint32_t status, struct bytes results);

/* ---- Restoring a snapshot into an empty struct: first the limits (sessions_apply_limits, if they were set),
 * then all sessions, then all results, in the order of the lists. False, and nothing changes: the snapshot is
 * invalid. ---- */

/* False: the id or the floor is 0, the id exists already, or the limits allow no more. */
bool sessions_restore_session(struct sessions *s, uint64_t id, uint64_t floor);
/* False: the session is unknown, the sequence is invalid or has a result already, the index is 0 or below
 * that of the previous result, or the limits allow no more. */
bool sessions_restore_result(struct sessions *s, uint64_t id, uint64_t sequence, uint64_t index,
    uint32_t status, struct bytes results);

/* Abort, naming the broken rule, unless counts, sums, limits, lists and tables agree. Costs a pass over
 * everything. For tests. */
void sessions_check(const struct sessions *s);

#endif
