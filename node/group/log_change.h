/* Decides which writes go into the log as a change (node/state/values/value_change.h) instead of a whole
 * value. An APPEND of ten bytes to a value of 100 KB then costs the log about ten bytes. Pure.
 *
 * Requests and the overlay know whole values only. The leader chooses the form when it proposes the entry. At
 * that moment each earlier log entry has either applied or was proposed by this leader. So the leader knows
 * the *base* of the change: the key's previous value. Every replica has the base as long as the key is dirty
 * or retained, also after a snapshot. So a write is logged whole if a command in flight could remove or
 * replace the base:
 *
 *   in flight                      the base is pending or queued    it is only batched, quarantined, retained
 *   Flushed, Trim, Forget, Reload  change                           whole
 *   QuarantineDrop, Maps           whole                            whole
 *
 * Mapped keys are always logged whole, because Reload and Maps alter their values. */
#ifndef WB_NODE_LOG_CHANGE_H
#define WB_NODE_LOG_CHANGE_H

#include "node/group/overlay.h"
#include "proto/log_entry.h"

struct log_changes {
    const struct state *state;
    const struct overlay *overlay;
    unsigned bytes_min; /* smaller values are always logged whole */
    /* The log index of the newest proposed command that could remove a base that is not queued (such as
     * Flushed), and of the newest that could remove any base (such as Maps). */
    uint64_t unqueued_unsafe_index, all_unsafe_index;
};

/* @bytes_min 0: VALUE_TRAILER_FROM_BYTES. */
void log_changes_init(
    struct log_changes *c, const struct state *state, const struct overlay *overlay, unsigned bytes_min);
/* Call this when the log has accepted @entry as @index. */
void log_changes_note_proposed(struct log_changes *c, const Wblog__Entry *entry, uint64_t index);
/* Is @value (may be NULL) of @key a candidate for a change? */
bool log_changes_may_encode(const struct log_changes *c, struct bytes key, const struct value *value);
/* Encode @w, a write of the entry that is proposed next, as a change in that entry's arena. False: @w must be
 * logged whole. */
bool log_changes_encode(const struct log_changes *c, const struct pending_write *w, struct bytes *out);

/* Return a reference to the value that results from the committed change @w; pass it to state_apply_write at
 * once. @proposed is that value if this node proposed it, else NULL. Returns NULL if @s lacks the key's
 * previous value, from which the change was made. */
struct value *log_change_apply(struct state *s, const Wblog__Write *w, struct value *proposed);

#endif
