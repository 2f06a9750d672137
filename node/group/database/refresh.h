/* Brings a change by others into a mapped row that has unflushed writes. Such a copy cannot be dropped, and
 * its next flush, which would notice the change, may be far off. So the leader loads the row in the
 * background, and reload.h merges it by a logged write. Requests do not wait for that. Pure.
 *
 *     DUE -> LOADING -> APPLYING -> ended, or DUE again: the row has changed again, or was in a batch
 *      ^--------/       the load has failed, or could not be merged
 *
 * A batch may have committed before the change, but its columns keep the copy's values in a merge. So a row
 * that was in a batch is refreshed once more when the batch has ended. */
#ifndef WB_NODE_REFRESH_H
#define WB_NODE_REFRESH_H

#include "proto/base/bytes.h"
#include "proto/base/hash_table.h"
#include "proto/base/list.h"

struct group_context;
struct maps;

struct refreshes {
    struct hash_table by_key;
    struct list all;    /* by rising heard_ms */
    struct list firsts; /* the first of `all` for each heard_ms, to find a place without passing all rows */
    uint64_t next_at_ms;
};

void refreshes_deinit(struct refreshes *r);
/* Refresh @key, if this node leads and watches, and the key is a mapped row with unflushed writes. The copy
 * reflects all commits up to @heard_ms (change_watch.h). */
void refreshes_add(struct group_context *g, struct bytes key, uint64_t heard_ms);
/* Is a table refreshed with the mappings @to, whose changes were ignored with @from? Each may be NULL. */
bool refreshes_begin_for_a_table(const struct maps *from, const struct maps *to);
/* A load of @key has been merged into its dirty copy, or has equalled it. */
void refreshes_on_merged(struct group_context *g, struct bytes key);
/* That merge has changed the copy. The collection of @key, if any, must follow before the lag may fall. */
void refreshes_note_changed_member(struct group_context *g, struct bytes key);
/* The log has refused an entry, which may have had merges. */
void refreshes_on_refused(struct refreshes *r);
/* Start loads, and end refreshes. @on_clean must invalidate a key that has no unflushed writes any more. */
void refreshes_turn(struct group_context *g, void (*on_clean)(struct group_context *g, struct bytes key));
/* The earliest heard_ms of a refresh that has not ended; UINT64_MAX if there is none. */
uint64_t refreshes_heard_ms(const struct refreshes *r);
/* Likewise, for that of @key. */
uint64_t refreshes_heard_of_key_ms(const struct group_context *g, struct bytes key);

#endif
