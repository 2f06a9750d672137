/* Runs with counters and events (wbsim --counters): the tables of fake_counters.h.
 *
 * The checks know each command in the log, and so what each page should be after each of its commands. Every
 * increment has a positive amount of its own, so a batch's sum tells which increments it has. Other programs
 * add multiples of FOREIGN_VISITS, which is more than all increments together.
 *
 * Each function that takes a `struct sim` or a replica does nothing in other runs. */
#ifndef WB_SIM_COUNTERS_H
#define WB_SIM_COUNTERS_H

#include "cluster-tests/sim/sim_internal.h"

#define FOREIGN_VISITS (INT64_C(1) << 48)
enum {
    PAGES_RESET = 3,      /* only the pages below this id are set and deleted */
    PAGES_READ = 9,       /* the pages from this id on get only blind additions, and are never read */
    COUNTER_CLIENTS = 13, /* the first one only appends an event whenever a leader is new */
};

enum counter_act {
    COUNTER_READ,
    COUNTER_ADD,
    COUNTER_INCREMENT,
    COUNTER_SET,
    COUNTER_DELETE,
    COUNTER_EVENT,
    /* only in runs with merges */
    COUNTER_UNSET,
    COUNTER_EXPIRE,
};

/* A write of one page or stream. Its number is its place in sim_counters.commands. */
struct counter_command {
    enum counter_act act;
    unsigned id;
    int64_t amount;
    bool marks;       /* it sets the field `mark` to its number */
    uint32_t partner; /* the other command of its transaction; 0: none */
    /* once it is in the log */
    uint64_t index;
    uint32_t position;           /* in the log of its key, from 1 on */
    struct fake_page after;      /* without the counts of others */
    bool ends_batch;             /* it was the newest command of its page when a batch took the page */
    bool was_refused, was_aside; /* it is an event that was in quarantine; that was set aside */
    /* in runs with merges */
    int64_t values[MERGED_COLUMNS]; /* MERGED_NULL: it does not name the column */
    uint64_t stamp_ms;              /* when it was evaluated */
    uint32_t level;                 /* in force when it applied */
    struct merged_row row;          /* like `after` */
    bool may_vanish;                /* its row may have been deleted or discarded before the flush */
};

struct counter_log {
    uint32_t group;
    uint32_t commands[COUNTER_COMMANDS_MAX]; /* by position; the first one only describes the initial row */
    uint32_t newest;
    uint32_t known;            /* the newest position that a client has seen */
    uint64_t id_ms, id_number; /* of a stream: the id of its newest event */
    bool was_quarantined;
    uint64_t refused_until_us;
    uint64_t stamp_ms; /* the time of its group's log */
};

struct counter_client {
    struct sim_counters *counters;
    enum { CLIENT_IDLE, CLIENT_SENDS, CLIENT_WAITS, CLIENT_ANSWERED } step;
    uint64_t sessions[SIM_GROUPS_MAX];
    uint64_t sequence;
    unsigned attempts;
    /* what it is doing */
    enum group_op op;
    unsigned id;
    uint32_t command; /* 0: it reads */
    uint32_t known;   /* of the key, when it began */
    bool stale;
    /* the request */
    struct group_request request;
    struct fake_text names[2];
    struct bytes keys[2];
    bool blind[2];
    struct operation operation;
    struct buf fields;
    struct operation_result result;
};

/* A command in an entry that was proposed. */
struct counter_proposal {
    uint32_t command, group;
    uint64_t index, term, stamp_ms;
};

struct sim_counters {
    struct sim *sim;
    struct counter_command commands[COUNTER_COMMANDS_MAX];
    uint32_t n_commands;
    struct counter_log logs[COUNTER_KEYS];
    struct counter_proposal *proposals;
    size_t n_proposals;
    struct counter_client clients[COUNTER_CLIENTS];
    struct sim_event tick, blackout;
    unsigned hot_page, last_stream;
    uint64_t tick_max_us;
    unsigned notify_permille; /* the chance that a node gets its notifications in a tick */
    bool unnotified[SIM_NODES_MAX][COUNTER_PAGES];
    bool forks;       /* as sim_config.forks */
    bool retains_all; /* the retention never ends */
    bool merges;      /* as sim_config.merges */
    bool removes;     /* with merges: the application deletes and restores pages */
    /* The newest batch of any abandoned database that has returned; 0: none has. Nobody can know whether it
     * has the commands before that batch. */
    uint64_t doubted[SIM_GROUPS_MAX];
    uint64_t lost_before[SIM_GROUPS_MAX]; /* what its ancestors had counted when the group split off */
    char unsettled[SIM_TRACE_BYTES];
};

/* ---- sim_counters.c: the run, and other programs ---- */

/* Call it before the nodes start: it changes the configuration. */
void sim_counters_start(struct sim *sim);
void sim_counters_deinit(struct sim *sim);
/* Call it before @content replaces the database. */
void sim_counters_replacing_database(struct sim *sim, const struct fake_content *content);
void sim_counters_leader_ready(struct sim_replica *s);
void sim_counters_applied(const struct sim_replica *s, uint64_t index, const Wblog__Entry *entry);
void sim_counters_split(const struct sim_replica *parent, uint32_t child);
/* Does the database refuse @w, a page or an event, at the moment? */
bool sim_counters_refused(struct sim *sim, const struct fake_write *w, struct fake_refusal *out);

/* ---- sim_counters_client.c ---- */

/* Handle the answer of @client, and send its request again or draw the next one. */
void counter_client_turn(struct counter_client *client);
/* Let @client, if it is idle, append an event to the stream @id. */
void counter_client_append(struct counter_client *client, unsigned id);
/* Note the commands of the entry that @s has proposed. */
void sim_counters_proposed(const struct sim_replica *s, uint64_t index);

/* ---- sim_check_counters.c ---- */

/* Add the command @number to the log of its key, unless it is there: a retry must have no effect. */
void sim_counters_log(struct sim_counters *c, uint32_t number, uint64_t index);
/* Check that the ids of the events in @writes go on rising. */
void sim_counters_check_ids(struct sim_counters *c, const Wblog__Writes *writes);
/* Check the answer to a read or a write of @client. */
void sim_counters_check_answer(const struct counter_client *client);
void sim_counters_check_commit(struct sim *sim, const struct fake_commit *commit);
/* At the end of the run: what is not yet as it must be, or NULL. Borrowed until the next call. */
const char *sim_counters_find_unsettled(struct sim *sim);
/* At the end of the run, when all is settled. */
void sim_counters_compare(struct sim *sim);

#endif
