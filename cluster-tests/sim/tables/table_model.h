/* What commands on mapped tables mean: the SQL statement that the manual gives for each, and its reply. The
 * model knows nothing of copies, masks, sums or batches. Pure. */
#ifndef WB_SIM_TABLE_MODEL_H
#define WB_SIM_TABLE_MODEL_H

#include "cluster-tests/sim/fakes/fake_rows.h"

enum { CALL_COMMANDS_MAX = 3, CALL_STATEMENTS_MAX = CALL_COMMANDS_MAX * FAKE_MEMBERS };

/* table_commands.c has the Redis command for each kind of table. */
enum table_verb {
    VERB_READ,
    VERB_EXPIRY_TIME,
    VERB_SET, /* from here on, a verb writes */
    VERB_SET_IF_ABSENT,
    VERB_CLEAR,
    VERB_INCREMENT,
    VERB_ADD,
    VERB_DELETE,
    VERB_DELETE_MEMBERS,
    VERB_EXPIRE,
    VERB_PERSIST,
    VERB_APPEND,
    VERB_OTHER, /* the model does not know the command */
    TABLE_VERBS
};

struct table_command {
    enum table_verb verb;
    enum fake_kind form; /* that of the table, or KIND_HASH for the own key of a member */
    unsigned row;
    unsigned columns; /* that it names, as bits */
    int64_t values[FAKE_COLUMNS];
    uint64_t ttl_ms; /* 0: none */
    bool is_whole;   /* a VERB_SET of a whole hash: it omits the columns whose value is NULL */
};

enum statement_verb {
    SQL_UPDATE,
    SQL_UPSERT,
    SQL_INSERT, /* it is refused if others have inserted the row */
    SQL_DELETE,
    SQL_DELETE_IF_EXPIRED,
    SQL_UNKNOWN, /* no promise says what becomes of the `parts` */
};

/* An SQL statement on one row. */
struct row_statement {
    enum statement_verb verb;
    unsigned row;
    unsigned parts;      /* that it writes */
    unsigned increments; /* the columns to which it adds */
    int64_t values[FAKE_COLUMNS];
    uint64_t time_ms; /* the new expiry; the present for SQL_DELETE_IF_EXPIRED */
    bool undeletes;
    bool is_whole;               /* an insert gives the DEFAULT to the columns whose value is NULL */
    bool is_addition;            /* WB.ADD never asks whether its row is new */
    bool was_live, finds_no_row; /* as far as the cache knew */
};

/* The tables after some statements. */
struct table_view {
    struct fake_rows rows;
    uint8_t unknown[FAKE_ROWS];     /* the parts for which there is no promise */
    uint8_t overwritten[FAKE_ROWS]; /* the parts that a statement has set, and not added to */
    bool cascaded[FAKE_ROWS];       /* a cascade has changed the row */
    bool undeleted[FAKE_ROWS];
    bool reinserted[FAKE_ROWS]; /* by a statement whose command met the row before SQL deleted it */
    bool outlived[FAKE_ROWS];   /* the row has survived an expiry */
    bool missed[FAKE_ROWS];     /* a statement has not found the row */
    bool taken[FAKE_ROWS];      /* SQL_INSERT was refused, and the later statements wait behind it */
    bool violates[FAKE_ROWS];   /* PostgreSQL would have refused a statement */
};

/* The commands of a MULTI or script, or a single one. All their rows are of one family. */
struct model_call {
    const struct fake_schema *schema;
    const struct table_command *commands;
    unsigned n;
    uint64_t stamp_ms;
    struct fake_tuple family[FAKE_FAMILY]; /* as the call finds the rows; it changes them */
    unsigned logged_rows;                  /* the places in the family that its log entry writes, as bits */
    /* The result. */
    struct buf reply; /* in the form of table_reply_tidy; the caller frees it */
    bool reply_is_unknown;
    struct row_statement statements[CALL_STATEMENTS_MAX];
    unsigned n_statements;
};

void model_run_call(struct model_call *call);
/* Does @s change @tuple, which is its row's? */
bool model_statement_has_effect(
    const struct fake_schema *schema, const struct row_statement *s, const struct fake_tuple *tuple);
void model_apply(struct table_view *view, const struct fake_schema *schema, const struct row_statement *s);
/* What a read shows of @tuple for certain: no unmapped column, and no computed DEFAULT. */
struct fake_tuple model_readable(const struct fake_table *t, const struct fake_tuple *tuple);
/* The rows that @c may use, as bits for their places in the family. */
unsigned model_command_rows(const struct table_command *c);

#endif
