/* When may a call be retried? Pure: no sockets, no clock.
 *
 * A read can always be retried. A write is retried when it was certainly not executed:
 *
 *   - the request was not passed to the kernel completely (a node acts on complete frames only), or
 *   - the node said so: in an answer, or in a goodbye (its last message on a connection), which means that no
 *     unanswered request was executed.
 *
 * In a session (docs/reference/protocol.md) a write is also retried when it may have been executed. The retry
 * has the same sequence number, so the cluster executes the write only once. If a node refuses the retry, for
 * example with OVERLOADED, the first attempt may still have been executed. So at the deadline the result is
 * UNKNOWN, not the refusal.
 *
 * Without a session, a write that may have been executed is UNKNOWN at once. Only the application can decide
 * about a retry, because a retry could overwrite what others have written since. */
#ifndef WB_RPC_CALL_RULES_H
#define WB_RPC_CALL_RULES_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/base/status.h"

/* What the rules need to know about a call. */
struct call_traits {
    bool write;
    bool once;         /* the write has a sequence number in a session */
    bool perhaps_done; /* an earlier attempt may have been executed */
};

enum call_next {
    CALL_NEXT_REPORT,   /* end the call with `code` */
    CALL_NEXT_REDIRECT, /* retry at the leader that the answer names, or look for the leader */
    CALL_NEXT_RETRY,    /* retry after a pause; report `code` if the deadline passes first */
    CALL_NEXT_RENUMBER, /* the session has expired, and nothing was done: retry in a new session */
};
struct call_verdict {
    enum call_next next;
    int code;
    bool perhaps_done; /* the new value of call_traits.perhaps_done */
};

/* Judge a node's answer. @status may be a number that only a newer version knows. */
struct call_verdict call_judge_answer(struct call_traits call, uint32_t status);
/* The connection was lost before the answer. @perhaps_received: every byte of the request was passed to the
 * kernel, and the node said no goodbye. */
struct call_verdict call_judge_lost(struct call_traits call, bool perhaps_received);
/* The deadline has passed. @awaiting: a request was sent and not answered. @refusal: the last reason why
 * the call had to wait, or STATUS_OK. Returns the code to report. */
int call_judge_deadline(struct call_traits call, bool awaiting, int refusal);

/* The pause before retry number @attempt (from 0): doubles from @min_ms to @max_ms, and @random shortens it
 * by up to half, so that clients that failed together do not retry together. */
uint32_t backoff_ms(unsigned attempt, uint32_t min_ms, uint32_t max_ms, uint64_t random);

#endif
