/* Shared by the files flush_session*.c only. */
#ifndef WB_FLUSH_FLUSH_SESSION_INTERNAL_H
#define WB_FLUSH_FLUSH_SESSION_INTERNAL_H

#include "flush/flush_session.h"

/* ---- flush_session.c ---- */
/* Append @command to the commands that the caller is to propose. */
void session_push(struct flush_session *s, struct flush_command command);
void session_set_error(struct flush_session *s, const struct flush_error *error);
void session_clear_error(struct flush_session *s);
/* Close the connection, and handle @error as if the flusher had reported it. */
void session_disconnect(struct flush_session *s, const struct flush_error *error);
/* Does the fence row name a batch that the log has never begun, so that the flush must halt? */
bool session_log_is_older(const struct flush_session *s, const struct flush_view *view);

/* ---- flush_session_server.c ---- */
/* Call first in each turn. A SERVERS that this queues holds up the settling, like any command. */
void session_follow_servers(struct flush_session *s, const struct flush_view *view);

/* ---- flush_session_claim.c ---- */
/* Group 0 claims the database for all groups. If the claim takes longer than this, the other groups inspect
 * the database themselves, so that their status can show the cause. */
enum { CLAIM_PATIENCE_MS = 2000 };
void session_on_inspected(void *data, const struct flush_inspected *found);
void session_on_claimed(void *data);
/* Groups other than 0 adopt the identity of group 0, which claims the fence rows of all groups. */
void session_follow_claim(struct flush_session *s, const struct flush_view *view);
/* Group 0: inspect the database, propose the genesis, claim the fence rows, and propose CLAIMED. */
void session_claim(struct flush_session *s, const struct flush_view *view);

/* ---- flush_session_rows.c ---- */
void session_on_isolated(void *data, uint64_t batch, const struct flush_fault *faults, uint32_t n);
/* Forget the isolated batch and its faults. */
void session_free_isolation(struct flush_session *s);
/* Call when the connection is lost. Like session_free_isolation, but also drop the queued commands that carry
 * faults or mappings. */
void session_abort_isolation(struct flush_session *s);
/* Queue a QUARANTINE or SET_ASIDE for the next log entry's worth of faults, if no command is queued. */
void session_propose_faults(struct flush_session *s);
/* Set limits.lock_met if @error suggests that another application holds a lock. Returns true if the error
 * does not count as a failure, because the next batch will set the locked rows aside. */
bool session_meet_lock(struct flush_session *s, const struct flush_error *error);
/* Is @sqlstate that of an addition whose row is missing? That is no failure. More are likely to follow, and
 * an isolating batch reports them without an error. */
bool session_meet_missing_row(struct flush_session *s, const char *sqlstate);
void session_on_timed(void *data, uint32_t rows, int64_t held_us);
/* The isolated batch was written: adapt the size of the next ones to the time that it took. */
void session_time_search(struct flush_session *s);
/* A batch failed: adapt the limits of the next ones. */
void session_tighten_limits(struct flush_session *s, const struct flush_error *error);
/* A batch was written: relax the limits by one step. */
void session_relax_limits(struct flush_session *s);

/* ---- flush_session_heartbeat.c ---- */
void session_confirm_contact(struct flush_session *s);
void session_on_heartbeat(void *data, int64_t clock_us);
/* If the lease is valid, pair the server's last reported time with the applied index, as a flush_sample. */
void session_take_sample(struct flush_session *s, const struct flush_view *view);
/* Advance published.holds_us as far as the flushed index allows. */
void session_confirm_freshness(struct flush_session *s, const struct flush_view *view);
uint64_t session_heartbeat_interval_ms(const struct flush_session *s);
/* Remember that a quarantine copy, made at @changes, was sent. Does nothing if @copy is NULL. */
void session_quarantine_copied(
    struct flush_session *s, const struct flush_quarantine *copy, uint64_t changes);

#endif
