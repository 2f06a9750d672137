/* A table whose ids come from a sequence, with wb.dropped and wb.sequence_mark. A plain value, so the
 * sequence goes back in time with the rows. Its keys are account:<id>, with the counter `visits` and creates
 * => false. */
#ifndef WB_CLUSTER_TESTS_FAKE_ACCOUNTS_H
#define WB_CLUSTER_TESTS_FAKE_ACCOUNTS_H

#include "cluster-tests/sim/fakes/fake_counters.h"

enum { ACCOUNTS_MAX = 256, ACCOUNT_MARKS_MAX = 16, ACCOUNT_MARK_BYTES = 40 };

struct fake_account {
    enum { ACCOUNT_UNCOMMITTED, ACCOUNT_LIVE, ACCOUNT_DELETED } life;
    uint32_t owner;   /* differs whenever the id is given out */
    int64_t visits;   /* stays after the delete */
    int64_t recorded; /* the sums of this key in wb.dropped */
};

struct fake_marks {
    uint8_t rows[ACCOUNT_MARKS_MAX * ACCOUNT_MARK_BYTES]; /* id_survey.rows */
    size_t len;
};

struct fake_accounts {
    struct fake_account all[ACCOUNTS_MAX];
    unsigned sequence; /* the last id that was given out */
    struct fake_marks marks;
    uint64_t doubted, missed, dropped_by_batch; /* how many records there are of each kind */
};

struct fake_text account_key(unsigned id);
/* -1: @key is that of no account. */
int account_id(struct bytes key);
/* The caller owns the reference. */
struct maps *fake_accounts_maps(const struct fake_catalog *catalog);

struct counter_write account_write_of(const struct flush_table_row *row);
void fake_accounts_apply(struct fake_accounts *a, const struct counter_write *w);
/* Store a record of node/state/state_dropped.h. */
void fake_accounts_record(struct fake_accounts *a, struct bytes json);
/* What a heartbeat does. Each @incarnation is a site of its own. */
void fake_accounts_mark(struct fake_accounts *a, uint64_t incarnation);

#endif
