/* Runs with a mapped table (wbsim --tables): beside all that other runs do, clients and other programs write
 * the rows of fake_table.h. Each function that takes a `struct sim` does nothing in other runs. */
#ifndef WB_SIM_TABLE_H
#define WB_SIM_TABLE_H

#include "cluster-tests/sim/sim_internal.h"

/* Who creates and deletes a row. In all rows, only the cache writes `visits` and `price`, and commands name
 * `note` only with the whole row. */
enum row_kind { ROW_PERMANENT, ROW_OF_CACHE, ROW_SHARED, ROW_KINDS };
static inline enum row_kind row_kind_of(unsigned id)
{
    return id % ROW_KINDS;
}

static inline struct fake_user user_of_value(const struct value *value, uint64_t expires_at_ms)
{
    return value != NULL ? fake_user_of_hash(value_bytes(value), expires_at_ms) : (struct fake_user){0};
}

enum row_act { ROW_READ, ROW_SET, ROW_UNSET, ROW_INCREMENT, ROW_EXPIRE, ROW_REPLACE, ROW_DELETE };

/* What a client asks of one row. */
struct row_command {
    unsigned id;
    enum row_act act;
    unsigned columns; /* a bit for each one that it lists */
    struct fake_text texts[COLUMNS];
    /* from its last evaluation */
    struct fake_user saw;
    bool wrote, deleted;
    unsigned unmapped; /* a bit for each column without a field */
    uint32_t position; /* how many writes were before it in its log entry */
    unsigned partners; /* a bit for each row that its transaction wrote */
};

/* What commands have asked of a row up to a log index. All numbers are log indexes; 0: never. */
struct row_wish {
    uint64_t index;
    struct fake_text texts[COLUMNS];
    uint64_t named[COLUMNS]; /* the flush may write the column, */
    uint64_t owed[COLUMNS];  /* ... and must */
    uint64_t expiry_set;
    uint64_t made, deleted, expired;
    bool gone; /* the last of these three was a delete or an expiry */
    /* From level 6 on: the last delete or expiry, after which the row must go even if the key is written
     * again. After an expiry, only if the row has expired in the table, too. */
    uint64_t ended, ended_by_expiry;
    uint64_t blind, blind_ms; /* the last write that could not look whether the row had expired; its time */
    uint64_t tied[FAKE_USERS];
};

struct sim_row {
    uint32_t group;
    struct row_wish *wishes; /* by index; the first has index 0 */
    size_t n;
    /* The newest log index ... */
    uint64_t excused;      /* up to which commands may be missing: dropped, counted as lost, or superseded */
    uint64_t unretained;   /* at which the row was not retained */
    uint64_t quarantined;  /* at which it was in quarantine */
    uint64_t set_aside;    /* at which it was set aside */
    uint64_t loosely_tied; /* of a command at a level that sets rows of different slots aside alone */
    uint64_t superseded;   /* at which another program inserted or deleted it, or set its expiry */
    uint64_t acknowledged; /* of a command whose client has the answer */
    uint64_t created;      /* at which it was created as a key without a mapping */
    uint64_t still_new;    /* at which that key expired in a batch: if refused, it stays taken for new */
    bool in_quarantine, in_batch;
    bool changed_by_others; /* since the last batch that had it */
};

struct sim_table {
    struct sim *sim;
    struct sim_row rows[FAKE_USERS];
    uint64_t rewound[SIM_GROUPS_MAX]; /* the index of the last REWIND */
    bool lossy[SIM_GROUPS_MAX];       /* rows were counted as lost */
    bool doubtful[SIM_GROUPS_MAX];    /* ... because a database has a batch that was taken for aborted */
    uint64_t serial;                  /* of the last text: each is different */
    /* clients */
    struct sim_event think;
    struct list proposals;
    unsigned hot_row, pending;
    uint64_t think_max_us;
    /* other programs */
    struct sim_event writing, altering;
    struct list notifications;
    struct fake_catalog mapped; /* by the last wb.map */
    bool watched;
    uint64_t write_max_us, alter_max_us, notify_max_us;
};

/* ---- sim_table.c: the run, and what other programs do ---- */

/* Call it before the nodes start: it changes the configuration. */
void sim_table_start(struct sim *sim);
void sim_table_deinit(struct sim *sim);
void sim_table_database_replaced(struct sim *sim);
void sim_table_leader_ready(const struct sim_replica *s);
void sim_table_split(const struct sim_replica *parent, uint32_t child);
/* Let another program write a row, if it finds one. Returns the id of the row. */
unsigned sim_table_write_as_other(struct sim_table *t);
/* Is the mapping in order, no row in quarantine or about to expire, and nothing under way? */
bool sim_table_settled(struct sim *sim);
/* Check the clean copies of leaders that have nothing left to learn about their rows. */
void sim_table_check_copies(struct sim_table *t);
/* At the end: check that reads return the rows. */
void sim_table_compare(struct sim *sim);

/* ---- sim_table_client.c ---- */

void sim_table_clients_start(struct sim_table *t);
void sim_table_clients_deinit(struct sim_table *t);
/* Read row @id at @leader, and compare the result with the table. */
void sim_table_read_back(struct sim_table *t, unsigned id, struct sim_replica *leader);
/* Note which commands are in the entry that @s has just proposed. */
void sim_table_proposed(const struct sim_replica *s, uint64_t index);
/* Check an entry that @s was the first to apply. */
void sim_table_applied(const struct sim_replica *s, uint64_t index, const Wblog__Entry *entry);

/* ---- sim_check_table.c ---- */

/* Check an @entry of writes, which has these @n @commands. */
void sim_table_check_writes(struct sim_table *t, uint64_t index, const Wblog__Entry *entry,
    const struct row_command *commands, size_t n);
/* Check the @state after any @entry. */
void sim_table_check_state(
    struct sim_table *t, uint32_t group, const Wblog__Entry *entry, const struct state *state);
void sim_table_check_commit(struct sim *sim, const struct fake_commit *commit);
/* Check a read that began when the row's command at the index @acknowledged had been answered. */
void sim_table_check_read(struct sim_table *t, const struct row_command *read, uint64_t acknowledged);
void sim_table_check_copy(struct sim_table *t, unsigned id, const struct fake_user *copy);
/* Excuse what the cache cannot write again after time travel. */
void sim_table_excuse_losses(struct sim_table *t, uint32_t group);
/* Describe @user in the trace. */
void sim_table_trace_row(struct sim_table *t, const char *what, unsigned id, const struct fake_user *user);

#endif
