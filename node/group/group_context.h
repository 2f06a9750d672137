/* What all parts of a group share: the configuration, the clocks, the cache state, the pending writes and
 * loads, and the call that proposes a log entry. This is the lowest layer of a group, and calls none of its
 * parts. Pure. */
#ifndef WB_NODE_GROUP_CONTEXT_H
#define WB_NODE_GROUP_CONTEXT_H

#include "flush/flush_age.h"
#include "node/group/collections/changed_members.h"
#include "node/group/database/copy_ages.h"
#include "node/group/database/loads.h"
#include "node/group/database/refresh.h"
#include "node/group/group.h"
#include "node/group/group_siblings.h"
#include "node/group/log_change.h"
#include "node/group/overlay.h"
#include "node/group/stamp.h"
#include "node/state/rows/state_additions.h"
#include "node/state/state_aside.h"
#include "proto/log_entry.h"

/* The place of an entry that this node has proposed. All zero: none. */
struct log_mark {
    uint64_t index, term;
};

struct group_context {
    struct group_config config;
    struct group_env env;
    struct group_siblings *siblings; /* NULL: the group has no host, as in unit tests */
    struct list awake_link;          /* in siblings->awake, unless the group sleeps */

    struct state state;     /* what has applied */
    struct overlay overlay; /* writes that this leader has evaluated, and that have not applied */
    struct refreshes refreshes;
    struct copy_ages ages;
    struct loads loads;             /* keys that are being read from the database */
    struct flush_session flush;     /* the leader's connection to the database */
    struct flush_age age;           /* of this leader */
    struct collections collections; /* of mapped collections */
    struct changed_members changed_members;
    struct near_limits near_limits;

    bool held; /* see group_set_held */
    bool leader_ready;
    uint64_t term;        /* of the leader that is ready */
    uint64_t ready_index; /* the applied index when it became ready */

    uint64_t now_ms, wall_ms; /* boot time and time of day of the present turn */
    uint64_t wake_ms;         /* when the next turn is due; lowered by group_wake_at during a turn */
    struct stamp_clock stamps;

    uint32_t maps_changes; /* how often the mappings have changed on this replica */
    uint32_t cursor_epoch; /* see group_cursor_epoch */
    bool doubts_copies;    /* the sweeps of a new leader have not ended: see database/invalidation.h */
    bool owes_doubt;       /* it began to lead while the database was away, so those sweeps are yet to come */
    bool drains;           /* the leader holds requests, and flushes the rest before a split */
    struct log_mark split; /* the last Split */
    struct log_mark
        large;            /* the last entry that needed fillers; no writes are proposed behind it in flight */
    struct log_mark hold; /* see group_requests_are_held */
    uint64_t
        fresh_after; /* later writes may be for a server that the flush has yet to reach: young_id_wait.h */
    uint64_t table_away_until_ms[MAPS_MAX]; /* see group_table_is_away */
    /* For each mapping, the bits of the fields that clients have incremented on this leader although they are
     * not in `adds`. */
    uint64_t incremented_fields[MAPS_MAX];
    /* Deletes that can cascade are set aside (flush_rounds.h); the group that they await, or LIMIT_GROUPS. */
    bool cascades_wait;
    bool cascades_wait_alone; /* without their transactions, for whose moves another group waits */
    uint32_t cascades_awaited_group;
    uint64_t settled_index, settled_stamp_ms; /* see round_work_settle */
    uint64_t skipped_waits;          /* of requests/rounds/row_order.h; also those that were cut short */
    struct state_entry *absence;     /* what key_lookup finds for a key that is absent without a load */
    uint64_t event_ms, events_in_ms; /* the time in the last event's id, and how many ids have that time */
    uint64_t writes_accepted;        /* as the leader, before they are coalesced */
    uint64_t table_writes;           /* those of them that the tables count: all but the inner keys */
    struct table_work uncounted;     /* see group_table_work */

    struct log_changes changes;
    struct buf encode_buf;
};

void group_context_init(
    struct group_context *g, const struct group_config *config, const struct group_env *env);
void group_context_deinit(struct group_context *g);

/* Where to count work for the table of @map, which may be NULL. */
static inline struct table_work *group_table_work(struct group_context *g, const struct map *map)
{
    return g->siblings != NULL ? &table_counts_of(&g->siblings->tables, map)->total : &g->uncounted;
}

/* ---- Time ---- */

/* Have the host give the group a turn. Call this in every entry point that may cause work. */
void group_wake(struct group_context *g);
/* Ask for a turn at @at_ms at the latest. */
void group_wake_at(struct group_context *g, uint64_t at_ms);
/* The leader's log timestamp for now, in milliseconds since 1970. Keys expire by it. */
uint64_t group_stamp(struct group_context *g);
/* Make the id of a new event. Ids rise, also from one leader to the next. */
void group_next_event_id(struct group_context *g, char id[MAP_EVENT_ID_BYTES]);

/* ---- Proposing ---- */

/* A log entry with one command, for group_propose. Example: LOG_COMMAND(TRIM, trim, &trim). */
#define LOG_COMMAND(KIND, member, value)                                                                     \
    (&(Wblog__Entry){.base = PROTOBUF_C_MESSAGE_INIT(&wblog__entry__descriptor),                             \
        .command_case = WBLOG__ENTRY__COMMAND_##KIND,                                                        \
        .member = (value)})

/* On a nearly full disk the log accepts only essential entries: the flush needs them to make room. */
enum log_priority { LOG_ORDINARY, LOG_ESSENTIAL };

/* Give @entry to the log now. OK: *@mark (may be NULL) is its place. Any other status: it is not in the
 * log. */
enum status group_propose(
    struct group_context *g, Wblog__Entry *entry, enum log_priority priority, struct log_mark *mark);
/* Was the entry at @mark proposed in this term, and has it not applied yet? */
bool group_is_in_flight(const struct group_context *g, struct log_mark mark);

/* ---- What the leader may do now ---- */

/* Can this node answer requests as the group's leader? It must be ready, and the cluster must be set up. */
static inline bool group_serves(const struct group_context *g)
{
    return g->leader_ready && g->state.born && g->state.claimed && !g->state.unproven;
}
/* Does the lease prove that no other node has become leader? */
static inline bool group_lease_proves_reads(const struct group_context *g)
{
    return !g->config.quorum_reads && g->env.lease_valid(g->env.data);
}
/* True while new mappings, or a rewind of mapped rows, are about to be proposed or in flight, or the
 * QuarantineDrop of a mapped key is in flight. No request is evaluated meanwhile: a write would be checked
 * against mappings, or build on a value, that are gone when the write applies. Also true just before a split,
 * and while the Split is in flight: the offshoot may serve before this leader has applied that entry. */
bool group_requests_are_held(const struct group_context *g);
/* Can a rewind outdate what a write builds on? */
bool group_rewind_holds_requests(const struct group_context *g);
/* This node's replica of the group that has @key: @g or a sibling. It is empty unless the node holds it. */
const struct group_context *group_of_key(const struct group_context *g, struct bytes key);
/* Would @bytes and @entries more exceed the dirty budget? */
bool group_over_budget(const struct group_context *g, uint64_t bytes, uint64_t entries);

/* ---- The database ---- */

/* Get the cluster's identity in the database. False until Genesis and Claimed have applied. */
bool group_claimed_identity(const struct group_context *g, struct flush_identity *out);
/* Merge the state's list of servers into the node's. */
void group_share_servers(struct group_context *g);
/* The flush settings in force: those that operators have set, else those of the configuration. */
struct flush_settings group_flush_settings(const struct group_context *g);
/* The message of the flush's present error, or NULL. */
const char *group_flush_error(const struct group_context *g);
/* Is `sole_writer` set, and does wb.entry lack the trigger that reports other writers? */
bool group_is_sole_writer(const struct group_context *g);
/* Does the key filter prove that the database has no row for @key, which has no entry in the state? */
bool group_filter_lacks(const struct group_context *g, struct bytes key);
/* Let the key filter of a sole writer answer without a lease, until the database answers again. */
void group_filter_note_outage(struct group_context *g);
/* Tell the key filter that wb.entry may have a row for @key. */
void group_filter_add(struct group_context *g, struct bytes key);
/* Do not use the key filter for this group until the next scan has ended. */
void group_filter_uncover(struct group_context *g);
/* Does a sweep invalidate @e? With `sole_writer`, others may change only mapped rows. */
bool group_entry_is_swept(const struct group_context *g, const struct state_entry *e);
/* May another program have changed the row of @e since the copy was made? */
static inline bool group_doubts_entry(const struct group_context *g, const struct state_entry *e)
{
    return e->maybe_changed || (g->doubts_copies && e->doubt_epoch != g->state.doubt_epoch && !e->absent &&
                                   !state_entry_dirty(e) && group_entry_is_swept(g, e));
}
/* Drop the copy of @key, if it is a mapped collection. */
void group_drop_copy(struct group_context *g, struct bytes key);
/* Is a load from the table of @map expected to fail? Then a copy that needs a reload is used without one,
 * unless it may lack fields. */
bool group_table_is_away(const struct group_context *g, const struct map *map);

#endif
