/* Checks the rule of promises.md: a command is an SQL statement that arrives a little later, once.
 *
 * The oracle has the statements of all commands, in the order of the log. The database notes up to which log
 * index it has each row, and takes that along when it goes back in time. The later statements are *pending*.
 * The *view* is the database after its pending statements. Then:
 *
 *   - a batch does not change the view;
 *   - a row that the cache calls flushed has no pending statement with an effect;
 *   - commands find the rows of the view (table_calls.h).
 *
 * A statement ends without a batch only through a record for wb.dropped. After time travel, a row that breaks
 * these rules is *damaged*, and must be counted as lost. Where the manual makes no promise, the oracle adds
 * an SQL_UNKNOWN, which lasts until the row is flushed. */
#ifndef WB_SIM_TABLE_ORACLE_H
#define WB_SIM_TABLE_ORACLE_H

#include "cluster-tests/sim/sim_internal.h"
#include "cluster-tests/sim/tables/table_model.h"

struct logged_statement {
    struct row_statement sql;
    uint64_t index, logged_us;
    uint64_t sent_us;       /* by its client */
    uint64_t dropped_index; /* at which the cache has recorded it; 0: never */
    uint32_t call;          /* 0: it is of no client */
    bool has_own_record;    /* its call has written one for wb.dropped */
    uint32_t owner;         /* see fake_sequence.owners */
};

struct oracle_row {
    uint64_t newest_index; /* of its statements */
    /* What must happen before the leader's copy is sure to equal the view. */
    enum { COPY_CERTAIN, COPY_AWAITS_CLEAN, COPY_AWAITS_FLUSH } copy;
    uint64_t changed_us;    /* by SQL, a cascade or time travel */
    uint64_t linked_us;     /* when SQL last made the row, or set its foreign key */
    unsigned foreign_parts; /* that SQL or a cascade has ever written */
    uint32_t foreign_life;  /* rises with each of their inserts and deletes */
    bool rewound;           /* the database was replaced, and the row has not been clean since */
    uint64_t restored_us;   /* when `rewound` was last cleared */
    bool forgotten;         /* WB.FORGET may have ended its retention */
    bool damaged;
    bool unmodelled;        /* it has had a command or a mapping whose increments the oracle does not know */
    bool troubled;          /* PostgreSQL has had a reason to refuse it */
    uint64_t refused_index; /* the last one at which it was in quarantine */
    uint64_t dropped_index; /* of its last record for wb.dropped */
    int64_t added;          /* by all statements, to the columns in `adds` */
};

struct table_oracle {
    struct sim *sim;
    const struct fake_schema *schema;
    struct logged_statement *statements;
    size_t n, first_pending;
    struct table_view view;
    struct oracle_row rows[FAKE_ROWS];
    bool has_fence[SIM_GROUPS_MAX]; /* the group has written to the database since that was replaced */
    uint64_t returned_batch[SIM_GROUPS_MAX]; /* the newest one of any abandoned database that has come back */
    bool has_returned;
    uint64_t replaced_us; /* when the database was last replaced */
    uint32_t lives;
    uint64_t n_damaged;
    char first_damage[2 * SIM_TRACE_BYTES];
    /* Called when the view may have changed in the families @ids, which are bits. */
    void (*view_changed)(struct table_oracle *o, unsigned ids);
};

void oracle_init(struct table_oracle *o, struct sim *sim, const struct fake_schema *schema);
void oracle_deinit(struct table_oracle *o);

uint32_t oracle_group_of(const struct table_oracle *o, unsigned row);
const char *oracle_key(const struct table_oracle *o, unsigned row);
/* Must a leader that has heard of all commits before @known_us find @row as the view has it? */
bool oracle_row_is_certain(const struct table_oracle *o, unsigned row, uint64_t known_us);
/* @row breaks the rule. That ends the run, unless it may be a loss. */
void oracle_fail(struct table_oracle *o, unsigned row, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* ---- What happens ---- */

void oracle_add(struct table_oracle *o, struct logged_statement s);
/* No promise covers the @parts of @row until it is flushed. */
void oracle_doubt(struct table_oracle *o, unsigned row, unsigned parts);
/* PostgreSQL has refused @row in the @batch. */
void oracle_row_refused(struct table_oracle *o, unsigned row, uint64_t batch);
/* The entry @index has made a record for the unflushed writes of @row. */
void oracle_row_dropped(struct table_oracle *o, unsigned row, uint64_t index, const char *reason);
/* SQL has changed the database, which had the rows @before. */
void oracle_others_wrote(struct table_oracle *o, const struct fake_rows *before);
/* The database has replaced one that had the fence rows @before. */
void oracle_database_replaced(struct table_oracle *o, const struct fake_content *before);

/* ---- Checks ---- */

void oracle_check_commit(struct table_oracle *o, const struct fake_commit *commit);
/* Check the rows of @group. @state has applied the group's newest entry. */
void oracle_check_state(struct table_oracle *o, uint32_t group, const struct state *state);
/* The time of the oldest pending statement of @row; else UINT64_MAX. */
uint64_t oracle_pending_since_us(const struct table_oracle *o, unsigned row);
/* The row of the oldest pending upsert that has found no row; else -1. */
int oracle_find_pending_insert(const struct table_oracle *o);

#endif
