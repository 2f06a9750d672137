/* The leader's part in keys that are set aside (node/state/state_aside.h): it decides when they are resumed.
 * Pure.
 *
 * A key is set aside while another program has locked its row. After the database went back in time, a delete
 * that can cascade is also set aside, until all groups have rewritten the rows that it could reach. If such a
 * delete must be repeated, later writes of those tables are set aside until it is done
 * (node/state/rows/state_order.h). After an outage, such deletes wait for a round (flush_rounds.h).
 *
 * A group whose leader is not heard cannot say whether it has rows to rewrite. It has none if all groups were
 * settled in the present incarnation of the database (proto/cluster/report.h). Otherwise the rows wait for
 * it. */
#ifndef WB_NODE_ASIDE_H
#define WB_NODE_ASIDE_H

#include "node/group/group_context.h"

struct aside_table {
    uint64_t resume_at_ms; /* 0: at once */
    /* Keys that waited before the last Resume; fewer now means progress. 0 once that was checked. */
    uint32_t waited;
    bool locked; /* a resumed row was found locked again */
};

struct aside {
    struct group_context *context;
    struct aside_table tables[STATE_TABLES];
    struct log_mark resume; /* the last Resume */
    /* For each group, the last batch that this node knew when this group last began to acquire its fence, or
     * found a new incarnation of the database. Owned. */
    struct aside_known {
        uint64_t batch;
        uint64_t in_flight; /* the newest batch in flight; 0: none, or not known */
        /* The group's last batch in the database when, in this incarnation, an earlier acquisition first
         * found the group aware; UINT64_MAX: none did. The newest acquisition would not do, because the
         * reports of a busy group are always behind that. */
        uint64_t aware_at;
        bool outdated; /* the group's leader was not heard, and may have flushed later batches */
    } *last_batches;
    uint32_t n_last_batches;
    uint64_t acquisitions;      /* flush_session.acquisitions at that time */
    uint64_t found_incarnation; /* flush_session.incarnation at that time */
    uint64_t incarnation;       /* of the database to which the batches in flight were sent; 0: not known */
    uint64_t refresh_at_ms;     /* when to acquire the fence again, to reread the other groups' fence rows */
};

void aside_deinit(struct aside *a);
/* Propose a Resume if one is due. */
void aside_turn(struct aside *a, const struct flush_view *view);
/* The log index of this leader's last Resume, or 0. Writes up to that index are flushed without delay. */
uint64_t aside_resumed_index(const struct aside *a);
/* The newest batch of the group with the state @s that the database must have, unless it went back in
 * time. */
uint64_t aside_expected_batch(const struct state *s);
/* See group_report.settled_in. */
uint64_t aside_settled_in(const struct group_context *g);
/* See group_awaits_other. */
bool aside_awaits_other(const struct aside *a, uint32_t *other);
/* Call this after each turn of the flush session. */
void aside_note_acquisition(struct aside *a);
/* Add to @begin which rows must wait for other groups, and propose it. */
enum status aside_propose_begin(struct aside *a, Wblog__FlushBegin *begin);
/* @key, of a batch that was sent @took_ms ago, is about to be set aside because its row is locked. */
void aside_note_locked(struct aside *a, struct bytes key, uint64_t took_ms);

#endif
