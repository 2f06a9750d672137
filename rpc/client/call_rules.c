#include "rpc/client/call_rules.h"

static struct call_verdict verdict_report(int code)
{
    return (struct call_verdict){.next = CALL_NEXT_REPORT, .code = code};
}

static struct call_verdict verdict_retry(struct call_traits call, int code)
{
    return (struct call_verdict){.next = CALL_NEXT_RETRY,
        .code = call.perhaps_done ? STATUS_UNKNOWN : code,
        .perhaps_done = call.perhaps_done};
}

/* The verdict when it is not known whether this attempt was executed. */
static struct call_verdict verdict_in_doubt(struct call_traits call)
{
    if (!call.write) {
        return verdict_retry(call, STATUS_UNAVAILABLE);
    }
    call.perhaps_done = true;
    if (!call.once) {
        return verdict_report(STATUS_UNKNOWN);
    }
    return verdict_retry(call, STATUS_UNKNOWN);
}

struct call_verdict call_judge_answer(struct call_traits call, uint32_t status)
{
    switch (status) {
    case STATUS_NOT_LEADER:
        return (struct call_verdict){.next = CALL_NEXT_REDIRECT,
            .code = call.perhaps_done ? STATUS_UNKNOWN : STATUS_NOT_LEADER,
            .perhaps_done = call.perhaps_done};
    case STATUS_UNAVAILABLE:
    case STATUS_OVERLOADED:
    case STATUS_SHUTTING_DOWN:
    case STATUS_NO_SPACE:
        return verdict_retry(call, (int)status); /* this attempt did nothing */
    case STATUS_UNKNOWN:
        return verdict_in_doubt(call);
    case STATUS_TIMEOUT:
    case STATUS_DATABASE_DOWN:
    case STATUS_HALTED:
    case STATUS_CORRUPT: /* a row that had to be read is damaged */
        /* This attempt failed before writing, so its answer says nothing about an earlier attempt. */
        if (call.perhaps_done) {
            return verdict_retry(call, (int)status);
        }
        return verdict_report((int)status);
    case STATUS_NOT_FLUSHED: /* the write is done; a retry in its session only waits for the flush again */
        if (!call.once) {
            return verdict_report(STATUS_NOT_FLUSHED);
        }
        return (struct call_verdict){
            .next = CALL_NEXT_RETRY, .code = STATUS_NOT_FLUSHED, .perhaps_done = true};
    case STATUS_SESSION_EXPIRED:
        if (call.perhaps_done || !call.once) {
            return verdict_report(call.write ? STATUS_UNKNOWN : (int)status);
        }
        return (struct call_verdict){.next = CALL_NEXT_RENUMBER, .code = STATUS_UNAVAILABLE};
    case STATUS_CROSS_GROUP: /* an earlier attempt may have come before a split */
    case STATUS_NO_AUTH:
    case STATUS_NO_PERMISSION: /* an earlier attempt may have been permitted, and executed */
        return verdict_report(call.perhaps_done ? STATUS_UNKNOWN : (int)status);
    case STATUS_OK:
    case STATUS_NOT_FOUND:
    case STATUS_INVALID:
    case STATUS_TOO_BIG:
    case STATUS_CONDITION_FAILED:
    case STATUS_NOT_A_NUMBER:
    case STATUS_OUT_OF_RANGE:
    case STATUS_WRONG_TYPE:
    case STATUS_QUARANTINED: /* the write is done, but PostgreSQL refuses its row: do not wait */
        return verdict_report((int)status);
    default:
        /* An error that does not say whether something was done. */
        return verdict_report(call.write ? STATUS_UNKNOWN : (int)status);
    }
}

struct call_verdict call_judge_lost(struct call_traits call, bool perhaps_received)
{
    if (call.write && perhaps_received) {
        return verdict_in_doubt(call);
    }
    return verdict_retry(call, STATUS_UNAVAILABLE);
}

int call_judge_deadline(struct call_traits call, bool awaiting, int refusal)
{
    if (refusal == STATUS_NOT_FLUSHED) {
        return refusal; /* the write is known to be done */
    }
    if (call.write && (awaiting || call.perhaps_done)) {
        return STATUS_UNKNOWN;
    }
    return awaiting || refusal == STATUS_OK ? STATUS_TIMEOUT : refusal;
}

uint32_t backoff_ms(unsigned attempt, uint32_t min_ms, uint32_t max_ms, uint64_t random)
{
    uint64_t pause = attempt < 20 ? (uint64_t)min_ms << attempt : max_ms;
    if (pause > max_ms) {
        pause = max_ms;
    }
    return (uint32_t)(pause - random % (pause / 2 + 1));
}
