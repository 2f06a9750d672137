/* The fence heartbeat, and what it publishes for SQL readers: how fresh the database is, and the quarantine
 * copy. */
#include <string.h>

#include "flush/flush_session_internal.h"

/* After a quarantine copy was sent, wait this long before a further change triggers a heartbeat of its
 * own. */
enum { COPY_AGAIN_MS = 500 };
/* A large copy takes long to write, so the pause grows with its rows. */
enum { COPY_ROWS_PER_MS = 2 };

/* ---- Freshness ---- */

/* Make room by dropping every second sample. The remaining samples are still true; fresh_as_of only advances
 * in larger steps. */
static void session_thin_samples(struct flush_freshness *f)
{
    for (uint32_t i = 0; i < FLUSH_SAMPLES_MAX / 2; i++) {
        f->samples[i] = f->samples[2 * i + 1];
    }
    f->n_samples = FLUSH_SAMPLES_MAX / 2;
}

/* The applied index is read after the server's time was received, and while the lease rules out another
 * leader. So every write that was acknowledged before that time is at or below this index. */
void session_take_sample(struct flush_session *s, const struct flush_view *view)
{
    struct flush_freshness *f = &s->freshness;
    if (f->clock_us == 0 || !view->lease_valid) {
        return;
    }
    struct flush_sample sample = {.clock_us = f->clock_us, .index = view->applied_index};
    f->clock_us = 0;
    if (!f->sampled && s->state == FLUSH_ACTIVE) { /* first sample: publish fresh_as_of by a heartbeat now */
        s->heartbeat.due_ms = s->now_ms;
    }
    f->sampled = true;
    if (f->n_samples == 0) {
        f->samples[f->n_samples++] = sample;
        return;
    }
    struct flush_sample *newest = &f->samples[f->n_samples - 1];
    if (newest->clock_us >= sample.clock_us) {
        return; /* the server's clock was set back */
    }
    if (newest->index == sample.index) {
        *newest = sample;
        return;
    }
    if (f->n_samples == FLUSH_SAMPLES_MAX) {
        session_thin_samples(f);
    }
    f->samples[f->n_samples++] = sample;
}

int64_t flush_session_fresh(struct flush_session *s, uint64_t index)
{
    struct flush_freshness *f = &s->freshness;
    uint32_t known = 0;
    while (known < f->n_samples && f->samples[known].index <= index) {
        known++;
    }
    if (known == 0) {
        return 0;
    }
    s->published.newest = f->samples[known - 1];
    f->n_samples -= known - 1; /* keep the published sample: it remains true */
    memmove(f->samples, f->samples + known - 1, f->n_samples * sizeof f->samples[0]);
    return s->published.newest.clock_us;
}

void session_confirm_freshness(struct flush_session *s, const struct flush_view *view)
{
    struct flush_published *p = &s->published;
    if (p->newest.index <= view->flushed_index) {
        p->awaited = p->newest;
    }
    if (p->awaited.index <= view->flushed_index) {
        p->holds_us = p->awaited.clock_us;
        p->awaited = p->newest;
    }
}

/* ---- The fence heartbeat and the quarantine copy ---- */

uint64_t session_heartbeat_interval_ms(const struct flush_session *s)
{
    return s->settings.note_ms == 0 ? 1000 : s->settings.note_ms;
}

bool flush_session_copy_outdated(const struct flush_session *s, uint64_t changes)
{
    return !s->heartbeat.copied || s->heartbeat.copied_changes != changes;
}

void session_quarantine_copied(struct flush_session *s, const struct flush_quarantine *copy, uint64_t changes)
{
    if (copy != NULL) {
        s->heartbeat.copied = true;
        s->heartbeat.copied_changes = changes;
        s->heartbeat.copy_after_ms = s->now_ms + COPY_AGAIN_MS + copy->n / COPY_ROWS_PER_MS;
    }
}

bool flush_session_heartbeat_due(const struct flush_session *s, const struct flush_view *view)
{
    const struct flush_heartbeat_state *h = &s->heartbeat;
    bool copy_due = flush_session_copy_outdated(s, view->quarantine_changes) && s->now_ms >= h->copy_after_ms;
    return s->state == FLUSH_ACTIVE && !h->pending && s->isolation.batch == 0 && !s->pacing.begin_pending &&
           (s->now_ms >= h->due_ms || copy_due);
}

void flush_session_heartbeat(struct flush_session *s, const struct flush_heartbeat *heartbeat,
    const struct flush_quarantine *copy, uint64_t changes)
{
    s->heartbeat.pending = true;
    s->heartbeat.sent_ms = s->now_ms;
    s->heartbeat.due_ms = s->now_ms + session_heartbeat_interval_ms(s);
    session_quarantine_copied(s, copy, changes);
    s->flusher->heartbeat(s->flusher_data, heartbeat, copy, s->sent_batch);
}

void session_on_heartbeat(void *data, int64_t clock_us)
{
    struct flush_session *s = data;
    s->heartbeat.pending = false;
    s->heartbeat.checked_ms = s->heartbeat.sent_ms;
    s->heartbeat.answered = true;
    session_confirm_contact(s);
    s->freshness.clock_us = clock_us;
    s->shared.clock_us = clock_us;
}

/* ---- The heartbeat of a resting group ----
 * A resting group has no connection, so the heartbeat of another group checks its fence row as well. That
 * shared heartbeat only confirms that the row is unchanged, and advances fresh_as_of. If the row differs, or
 * if no other group sends a heartbeat, the resting session acquires the fence on a connection of its own. */

/* How late the next shared heartbeat may be before the resting group connects by itself. */
enum { CONFIRM_PATIENCE_MS = 2000 };
/* How often a resting group takes a sample. A sample needs a valid lease, and an idle group must commit a log
 * entry to renew its lease. */
enum { SAMPLE_EVERY_MS = 3500 };

bool flush_session_join(struct flush_session *s, const struct flush_session *sender,
    struct flush_heartbeat heartbeat, uint64_t changes, struct flush_resting *out)
{
    /* Make @s connect if its mappings differ from the sender's, or its quarantine copy is outdated: a shared
     * heartbeat checks only the sender's mappings, and carries only the sender's copy. */
    if (!maps_equal(s->maps, sender->maps) || flush_session_copy_outdated(s, changes)) {
        s->heartbeat.due_ms = s->now_ms;
        return false;
    }
    if (s->rest.server_us == 0) {
        heartbeat.fresh_as_of_us = 0; /* the samples so far may come from another server's clock */
    }
    *out = (struct flush_resting){.group = s->group,
        .term = s->term,
        .epoch = s->rest.epoch,
        .last_batch = s->fence_batch,
        .server_us = s->rest.server_us,
        .heartbeat = heartbeat};
    return true;
}

void flush_session_joined(
    struct flush_session *s, const struct flush_shared *shared, const struct flush_resting *row)
{
    if (s->state != FLUSH_RESTING || s->term != row->term || s->rest.epoch != row->epoch ||
        s->rest.server_us != row->server_us || s->heartbeat.due_ms <= s->now_ms) {
        return; /* the answer is outdated, or the session is about to connect */
    }
    if (!row->confirmed) {
        s->heartbeat.due_ms = s->now_ms;
        return;
    }
    s->heartbeat.answered = true;
    session_confirm_contact(s);
    s->heartbeat.due_ms = s->now_ms + session_heartbeat_interval_ms(s) + CONFIRM_PATIENCE_MS;
    if (s->rest.server_us == 0) {
        s->rest.server_us = shared->server_us;
        s->freshness = (struct flush_freshness){0};
    }
    if (s->now_ms >= s->rest.sample_at_ms) {
        s->rest.sample_at_ms = s->now_ms + SAMPLE_EVERY_MS;
        s->freshness.clock_us = shared->clock_us;
    }
}

/* ---- Contact ---- */

void session_confirm_contact(struct flush_session *s)
{
    s->contact.confirmed_ms = s->now_ms;
    s->contact.lost = false;
}

bool flush_session_has_contact(const struct flush_session *s, uint64_t now_ms)
{
    return !s->contact.lost &&
           now_ms < s->contact.confirmed_ms + session_heartbeat_interval_ms(s) + CONFIRM_PATIENCE_MS;
}

void flush_session_seek_contact(struct flush_session *s, uint64_t at_ms)
{
    uint64_t *due_ms = s->state == FLUSH_BACKOFF ? &s->backoff.retry_at_ms : &s->heartbeat.due_ms;
    if (!s->heartbeat.pending && *due_ms > at_ms) {
        *due_ms = at_ms;
    }
}
