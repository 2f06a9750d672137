/* How a session handles bad rows. After a batch has failed because of a row, batches are sent isolating: the
 * flusher reports the refused rows (faults), and the session proposes to quarantine them. Rows that other
 * applications have locked are found in the same way, and are set aside. If isolation cannot find the bad
 * row, as when only COMMIT refuses it, the session halves its batches until the row is alone. */
#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "flush/flush_session_internal.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* Faults are proposed in log entries of about this size. */
enum { FAULTS_ENTRY_BYTES = 128 * 1024, FAULT_FRAMING_BYTES = 32 };
/* How often a batch of one row may time out before the row is quarantined, so that other rows can go on. */
enum { SINGLE_SLOW_MAX = 3 };
/* How long the time of a batch decides the size of the next. Later, the rows may be of a slower table. */
enum { TIMING_VALID_MS = 1000 };
/* A retry tries each refused row, and other rows wait meanwhile. So it gets about this long, or this many
 * rows. */
enum { RETRY_MS = 500, RETRY_ROWS_MIN = 16 };

/* ---- Isolation ---- */

void session_free_isolation(struct flush_session *s)
{
    struct flush_isolation *i = &s->isolation;
    for (uint32_t k = 0; k < i->n_faults; k++) {
        free(i->faults[k].key);
        free(i->faults[k].message);
    }
    free(i->faults);
    *i = (struct flush_isolation){0};
}

void session_abort_isolation(struct flush_session *s)
{
    for (uint32_t n = s->commands.n; n > 0; n--) {
        struct flush_command command = *flush_session_command(s);
        flush_session_pop(s);
        if (command.kind != FLUSH_COMMAND_MAPS && command.kind != FLUSH_COMMAND_ID_MARKS &&
            command.kind != FLUSH_COMMAND_SET_ASIDE &&
            (command.kind != FLUSH_COMMAND_QUARANTINE || command.n == 0)) {
            session_push(s, command);
        }
    }
    session_free_isolation(s);
}

static bool fault_is_lock(const struct flush_session *s, const struct flush_fault *fault)
{
    return s->pacing.yields && strcmp(fault->sqlstate, SQLSTATE_LOCKED) == 0;
}

static bool has_untried_row(const struct flush_fault *faults, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (strncmp(faults[i].message, FLUSH_UNTRIED_TEXT, strlen(FLUSH_UNTRIED_TEXT)) == 0) {
            return true;
        }
    }
    return false;
}

void session_on_isolated(void *data, uint64_t batch, const struct flush_fault *faults, uint32_t n)
{
    struct flush_session *s = data;
    struct flush_isolation *i = &s->isolation;
    CHECK(batch == i->batch && !i->isolated);
    i->isolated = true;
    for (uint32_t k = 0; k < n; k++) {
        if (fault_is_lock(s, &faults[k])) {
            i->locked = true;
        }
        session_meet_missing_row(s, faults[k].sqlstate);
    }
    if (i->locked) {
        s->limits.lock_met = true;
    }
    i->faults = n == 0 ? NULL : xcalloc(n, sizeof *i->faults);
    for (uint32_t k = 0; k < n; k++) {
        if (i->locked && !fault_is_lock(s, &faults[k])) {
            continue; /* skip: the row may just depend on a locked row; a real fault will recur */
        }
        struct flush_session_fault *f = &i->faults[i->n_faults++];
        f->key = xmalloc(faults[k].key.len + 1);
        if (faults[k].key.len > 0) {
            memcpy(f->key, faults[k].key.data, faults[k].key.len);
        }
        f->key_len = (uint32_t)faults[k].key.len;
        memcpy(f->sqlstate, faults[k].sqlstate, sizeof f->sqlstate);
        f->message = xstrdup(faults[k].message);
    }
    if (!s->pacing.retry && !i->locked) {
        s->limits.refused = n;
        s->limits.gave_up = has_untried_row(faults, n);
    }
    if (n == 0 && !s->pacing.retry) {
        s->limits.isolate = false;
    }
}

void session_propose_faults(struct flush_session *s)
{
    struct flush_isolation *i = &s->isolation;
    if (!i->isolated || i->n_proposed == i->n_faults || s->commands.n > 0) {
        return;
    }
    uint32_t first = i->n_proposed;
    size_t bytes = 0;
    while (i->n_proposed < i->n_faults && bytes < FAULTS_ENTRY_BYTES) {
        const struct flush_session_fault *f = &i->faults[i->n_proposed++];
        bytes += f->key_len + strlen(f->message) + FAULT_FRAMING_BYTES;
    }
    session_push(
        s, (struct flush_command){.kind = i->locked ? FLUSH_COMMAND_SET_ASIDE : FLUSH_COMMAND_QUARANTINE,
               .batch = i->batch,
               .first = first,
               .n = i->n_proposed - first});
}

void flush_session_quarantined(struct flush_session *s, uint64_t batch, uint32_t n)
{
    if (s->isolation.isolated && batch == s->isolation.batch) {
        s->isolation.n_applied += n;
    }
}

bool flush_session_set_aside(struct flush_session *s, uint64_t batch, uint32_t n)
{
    struct flush_isolation *i = &s->isolation;
    flush_session_quarantined(s, batch, n);
    if (!i->locked || batch != i->batch || i->n_applied < i->n_faults) {
        return false;
    }
    session_free_isolation(s);
    i->batch = batch;
    return true;
}

bool flush_session_may_send_again(const struct flush_session *s)
{
    return s->isolation.batch != 0 && s->pacing.yields;
}

bool flush_session_finish_due(const struct flush_session *s)
{
    const struct flush_isolation *i = &s->isolation;
    return s->state == FLUSH_ACTIVE && i->isolated && !i->finishing && i->n_applied == i->n_faults;
}

void flush_session_finish(struct flush_session *s, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t changes)
{
    CHECK(flush_session_finish_due(s));
    s->isolation.finishing = true;
    session_quarantine_copied(s, copy, changes);
    s->flusher->finish(s->flusher_data, heartbeat, copy);
}

/* ---- The limits of batches ---- */

static uint32_t *session_rows_max(struct flush_session *s)
{
    return s->pacing.retry ? &s->limits.retry_rows_max : &s->limits.rows_max;
}

void session_on_timed(void *data, uint32_t rows, int64_t held_us)
{
    struct flush_session *s = data;
    s->limits.locked_rows = rows;
    s->limits.held_us = held_us;
    s->limits.locked_rows_until_ms = s->now_ms + TIMING_VALID_MS;
}

void session_time_search(struct flush_session *s)
{
    const struct flush_pacing *p = &s->pacing;
    const uint64_t took_ms = s->now_ms - p->sent_ms;
    const uint32_t refused = s->isolation.n_faults;
    const bool many_refused = refused > RETRY_ROWS_MIN || refused > p->rows_sent / 8;
    if (!p->retry && s->limits.gave_up && took_ms > RETRY_MS) {
        s->limits.retry_rows_max = RETRY_ROWS_MIN; /* a retry gives up on no row, and these may be slow */
    }
    if (p->retry && many_refused && p->rows_sent >= RETRY_ROWS_MIN && took_ms > RETRY_MS) {
        const uint32_t rows = (uint32_t)((uint64_t)p->rows_sent * RETRY_MS / took_ms);
        s->limits.retry_rows_max = rows > RETRY_ROWS_MIN ? rows : RETRY_ROWS_MIN;
    } else if (!p->retry && refused > 0 && refused < p->rows_sent) {
        session_on_timed(s, p->rows_sent - refused, (int64_t)took_ms * 1000);
    }
}

uint32_t flush_session_locked_rows(const struct flush_session *s, uint64_t now_ms, unsigned most_ms)
{
    const struct flush_limits *l = &s->limits;
    return now_ms < l->locked_rows_until_ms ? flush_plan_locked_rows(l->locked_rows, l->held_us, most_ms)
                                            : FLUSH_LOCKED_ROWS_MIN;
}

bool session_meet_missing_row(struct flush_session *s, const char *sqlstate)
{
    enum { ISOLATE_MS = 10000 };
    if (strcmp(sqlstate, SQLSTATE_MISSING) != 0 || s->pacing.retry) {
        return false;
    }
    s->limits.isolate = true;
    s->limits.isolate_until_ms = s->now_ms + ISOLATE_MS;
    return true;
}

bool session_meet_lock(struct flush_session *s, const struct flush_error *error)
{
    const struct flush_pacing *p = &s->pacing;
    if (!p->yields || !error->in_rows) {
        return false;
    }
    /* Also suspect a lock if a batch times out that had more rows than asked for. Such a batch keeps a
     * client's transaction whole, so a lower limit of rows would not shorten it. */
    bool locked = strcmp(error->sqlstate, SQLSTATE_LOCKED) == 0;
    if (locked || (p->longer && strcmp(error->sqlstate, SQLSTATE_SLOW) == 0)) {
        s->limits.lock_met = true;
    }
    return locked && !p->contended;
}

void session_tighten_limits(struct flush_session *s, const struct flush_error *error)
{
    struct flush_limits *l = &s->limits;
    struct flush_pacing *p = &s->pacing;
    uint32_t *rows_max = session_rows_max(s);
    uint32_t rows = *rows_max == 0 || *rows_max > p->rows_sent ? p->rows_sent : *rows_max;
    if (p->longer && rows > s->settings.batch_rows) {
        rows = s->settings.batch_rows;
    }
    bool slow = error->in_rows && (strcmp(error->sqlstate, SQLSTATE_SLOW) == 0 ||
                                      strcmp(error->sqlstate, SQLSTATE_LOCKED) == 0);
    bool bad_row = error->class == FLUSH_ERROR_ROW, isolating = s->isolation.batch != 0;
    bool slow_single = slow && p->rows_sent == 1;
    if (slow_single) {
        l->single_slow++;
    }
    if (slow_single && l->single_slow >= SINGLE_SLOW_MAX) {
        l->single_slow = 0;
        l->condemned = s->sent_batch;
        l->condemned_by = *error;
    } else if (bad_row && !slow && !isolating) {
        l->isolate = true;
    } else if (bad_row && !slow && p->rows_sent == 1) {
        l->condemned = s->isolation.batch;
        l->condemned_by = *error;
    } else if (slow || bad_row) { /* too slow, or a bad row that only COMMIT refuses */
        *rows_max = rows > 1 ? rows / 2 : 1;
        if (bad_row && !slow && p->longer) {
            l->cut = true;
        }
    }
    p->longer = false; /* a further failure before the next send is not caused by this batch */
}

void session_relax_limits(struct flush_session *s)
{
    uint32_t *rows_max = session_rows_max(s);
    *rows_max = *rows_max >= s->settings.batch_rows / 2 ? 0 : *rows_max * 2;
    s->limits.single_slow = 0;
}
