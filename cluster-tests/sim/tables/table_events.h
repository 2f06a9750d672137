/* Checks that each event reaches its table once, and in the order of its stream. */
#ifndef WB_SIM_TABLE_EVENTS_H
#define WB_SIM_TABLE_EVENTS_H

#include "cluster-tests/sim/sim_internal.h"
#include "cluster-tests/sim/tables/table_model.h"

struct table_event {
    uint64_t key_hash;
    unsigned stream; /* its row */
    struct fake_tuple tuple;
    bool in_transaction, was_refused, was_aside;
    bool is_excused; /* it is recorded in wb.dropped, or its stream was unmapped */
};

struct table_events {
    struct sim *sim;
    struct table_event all[FAKE_EVENTS_MAX];
    unsigned n;
    struct event_id {
        uint64_t ms, number;
    } last_ids[FAKE_ROWS];
};

/* The log has the event @key of the command @c. */
void table_events_add(struct table_events *events, struct bytes key, const struct fake_table *t,
    const struct table_command *c, bool in_transaction);
/* Check the id that the new leader @s would give out now. Few clients come within that millisecond. */
void table_events_check_leader(struct table_events *events, const struct sim_replica *s);
void table_events_excuse(struct table_events *events, struct bytes key);
void table_events_excuse_table(struct table_events *events, unsigned table);
/* Note which events are in the quarantine of @state, or are set aside. */
void table_events_note_delays(struct table_events *events, const struct state *state);
void table_events_check_commit(struct table_events *events, const struct fake_commit *commit);
/* At the end: how many events are neither in their table nor excused. */
uint64_t table_events_count_missing(struct table_events *events);

#endif
