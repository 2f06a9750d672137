/* Shared by the files flush_session*.c only. */
#ifndef WB_FLUSH_FLUSH_SESSION_INTERNAL_H
#define WB_FLUSH_FLUSH_SESSION_INTERNAL_H

#include "flush/flush_session.h"

/* ---- flush_session.c ---- */
/* Append @command to those that are to be proposed. */
void session_push(struct flush_session *s, struct flush_command command);
void session_set_error(struct flush_session *s, const struct flush_error *error);
void session_clear_error(struct flush_session *s);
void session_disconnect(struct flush_session *s, const struct flush_error *error);

/* ---- flush_session_claim.c ---- */
/* Group 0 claims the database for all groups. If that takes longer, the others inspect it, to report why. */
enum { CLAIM_PATIENCE_MS = 2000 };
void session_on_inspected(void *data, const struct flush_inspected *found);
void session_on_claimed(void *data);
/* Groups other than 0 adopt the identity of group 0, which claims the fence rows of all groups. */
void session_follow_claim(struct flush_session *s, const struct flush_view *view);
/* Group 0: inspect the database, propose the genesis, claim the fence rows, and propose CLAIMED. */
void session_claim(struct flush_session *s, const struct flush_view *view);

/* ---- flush_session_rows.c ---- */
void session_on_isolated(void *data, uint64_t batch, const struct flush_fault *faults, uint32_t n);
/* No batch is being isolated any more. */
void session_free_isolation(struct flush_session *s);
/* The connection is lost: also drop the faults and mappings that are still to be proposed. */
void session_abort_isolation(struct flush_session *s);
/* Propose the next part of the faults, once the part before has been proposed. */
void session_propose_faults(struct flush_session *s);
/* Is @error one that the next batches can avoid, by setting rows aside? Then they will. */
bool session_meet_lock(struct flush_session *s, const struct flush_error *error);
/* A batch failed: adapt the limits of the next ones. */
void session_tighten_limits(struct flush_session *s, const struct flush_error *error);
/* A batch was written: relax them step by step. */
void session_relax_limits(struct flush_session *s);

/* ---- flush_session_maps.c ---- */
void session_on_stored(void *data, uint64_t batch, struct bytes exact);
/* Has the log the database's mappings? If not, propose them, or halt. */
bool session_settle_maps(struct flush_session *s, const struct flush_view *view);

/* ---- flush_session_fresh.c ---- */
void session_on_heartbeat(void *data, int64_t clock_us);
/* Turn the clock that the server sent into a sample, if the lease is valid. */
void session_take_sample(struct flush_session *s, const struct flush_view *view);
uint64_t session_heartbeat_interval_ms(const struct flush_session *s);
/* Remember that the quarantine at @changes was sent, unless @copy is NULL. */
void session_quarantine_copied(
    struct flush_session *s, const struct flush_quarantine *copy, uint64_t changes);

#endif
