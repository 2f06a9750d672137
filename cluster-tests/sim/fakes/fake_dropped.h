/* The records that the cache sends to wb.dropped, and the sequence whose ids it may doubt. */
#ifndef WB_SIM_FAKE_DROPPED_H
#define WB_SIM_FAKE_DROPPED_H

#include "cluster-tests/sim/fakes/fake_schema.h"

enum { FAKE_MARKS_MAX = 16, FAKE_MARK_BYTES = 40, FAKE_RECORD_IDS = 4096 };

struct fake_record {
    char key[2 * MAP_EVENT_ID_BYTES];
    char reason[FAKE_TEXT_BYTES];
    unsigned id;                                      /* a hash, below FAKE_RECORD_IDS */
    int row;                                          /* see fake_row_of_key */
    int64_t sums[FAKE_COLUMNS], fields[FAKE_COLUMNS]; /* 0: none */
    uint64_t expires_ms;
    bool deleted, with_parent;
};

/* The sequence of the parent's ids, with wb.sequence_mark. A plain value. */
struct fake_sequence {
    unsigned next;
    uint32_t owners[FAKE_IDS]; /* for the checks: differs for each insert of the id; 0: never given out */
    uint8_t marks[FAKE_MARKS_MAX * FAKE_MARK_BYTES]; /* id_survey.rows */
    size_t marks_len;
};

/* Parse a record of node/state/state_dropped.h. */
struct fake_record fake_record_parse(struct bytes json);
/* What a heartbeat does. Each @incarnation is a site of its own. */
void fake_sequence_mark(struct fake_sequence *s, uint64_t incarnation);
/* What wb.map_mark_fork does after a switchover from @incarnation. False: that has left no mark. */
bool fake_sequence_mark_fork(struct fake_sequence *s, uint64_t incarnation);

#endif
