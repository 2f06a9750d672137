/* The fake database's record of what others change, as in flush/sql/current/changes.sql. */
#ifndef WB_SIM_FAKE_CHANGES_H
#define WB_SIM_FAKE_CHANGES_H

#include "flush/changes.h"

enum { FAKE_XACTS_MAX = 6 };

/* A running transaction of another program. */
struct fake_xact {
    uint64_t id;
    bool records; /* it began under the lease */
    uint64_t due_us;
};

struct fake_changes {
    bool has_triggers;
    uint64_t switches; /* how often a table has changed its maximum age, of which wb.map notifies */
    uint64_t last_id, last_ended;
    struct fake_xact running[FAKE_XACTS_MAX]; /* by rising ids */
    unsigned n_running;
    struct change *rows; /* committed, by rising ids; the keys are borrowed */
    size_t n_rows;
    bool leased;
    uint64_t epoch, epochs; /* epoch 0: the record is not known to be complete */
    uint64_t complete_from, trim_next;
};

void fake_changes_deinit(struct fake_changes *c);
void fake_changes_begin(struct fake_changes *c, uint64_t due_us);
/* What a trigger does in running[@i]. End the transaction before the next read. */
void fake_changes_add(struct fake_changes *c, unsigned i, uint64_t map_id, struct bytes key);
void fake_changes_end(struct fake_changes *c, unsigned i);
/* Delete the rows of the transactions that were older than all running ones at the last trim. */
void fake_changes_trim(struct fake_changes *c);
void fake_changes_lapse(struct fake_changes *c);
/* The server restarts, which ends all transactions and empties the record. */
void fake_changes_restart(struct fake_changes *c);
/* As wb.change_keep: take the lease, or begin an epoch under it. */
void fake_changes_keep(struct fake_changes *c);
/* As wb.change_read. The caller frees `ended.open` and `recorded` of the answer. */
struct changes_answer fake_changes_read(const struct fake_changes *c, const struct changes_question *q);

#endif
