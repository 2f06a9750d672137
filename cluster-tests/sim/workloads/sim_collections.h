/* Runs with mapped collections (wbsim --collections): the tables of fake_collections.h.
 *
 * Each transaction notes what it has found and left. At its place in the log, what it left becomes the next
 * *moment*: the content that all collections should have. Answers are compared with the moments, but only in
 * the *predictable* members, which change by commands alone.
 *
 * Each function that takes a `struct sim` or a replica does nothing in other runs. */
#ifndef WB_SIM_COLLECTIONS_H
#define WB_SIM_COLLECTIONS_H

#include "cluster-tests/sim/sim_internal.h"

enum {
    COLLECTION_CLIENTS = 10,
    COLLECTION_WRITES_MAX = 4096,
    COLLECTION_KEYS_MAX = 2,  /* of a transaction */
    COLLECTION_STEPS_MAX = 4, /* likewise */
    FIRST_SHARED_MEMBER = 6,  /* other programs write only the members from this one on */
};

enum collection_act {
    COLLECTION_PUT,
    COLLECTION_REMOVE,
    COLLECTION_INCREMENT,
    COLLECTION_POP,
    COLLECTION_DELETE,
    COLLECTION_EXPIRE, /* the mappings refuse it, and with it the whole transaction */
};

/* One command of a transaction. */
struct collection_step {
    enum collection_act act;
    unsigned key;     /* its place in the transaction's keys */
    unsigned members; /* as bits; an increment has one */
    int32_t value;
};

/* What the last evaluation of a request has found, and left. */
struct collection_effect {
    unsigned n;
    unsigned ids[COLLECTION_KEYS_MAX];
    struct fake_collection before[COLLECTION_KEYS_MAX], after[COLLECTION_KEYS_MAX];
    uint64_t versions[COLLECTION_KEYS_MAX]; /* of `before`; 0: unknown */
    bool wrote, refused;
};

struct collection_client {
    struct sim_collections *collections;
    enum { COLLECTION_CLIENT_IDLE, COLLECTION_CLIENT_SENDS, COLLECTION_CLIENT_WAITS } state;
    enum group_op op;
    bool stale;
    bool is_last; /* it reads at the end of the run, and must find what the table has */
    struct collection_step steps[COLLECTION_STEPS_MAX];
    unsigned n_steps; /* 0: it only reads */
    struct collection_effect effect;
    uint64_t number; /* of its request */
    uint32_t logged; /* the moment that its request has made; 0: none */
    uint32_t known;  /* of the group, when the request began */
    struct group_request request;
    struct fake_text names[COLLECTION_KEYS_MAX];
    struct bytes keys[COLLECTION_KEYS_MAX];
    struct operation_result result;
};

/* A transaction in an entry that was proposed. */
struct collection_proposal {
    struct collection_effect effect;
    struct collection_client *client;
    uint32_t group;
    uint64_t number, index, term;
};

struct collection_moment {
    struct fake_collection all[COLLECTIONS];
};

/* What the run knows of one collection. */
struct collection_facts {
    uint32_t group;
    unsigned predictable;               /* members, as bits */
    unsigned unnotified[SIM_NODES_MAX]; /* likewise */
    uint64_t seen_version;              /* the last one that a client got, */
    struct fake_collection seen;        /* ... with this content */
};

struct sim_collections {
    struct sim *sim;
    struct collection_facts facts[COLLECTIONS];
    struct collection_moment moments[COLLECTION_WRITES_MAX + 1]; /* the first has the initial rows */
    uint32_t newest;
    uint32_t known[SIM_GROUPS_MAX]; /* the newest moment that a client has seen */
    struct collection_proposal *proposals;
    size_t n_proposals;
    struct collection_client clients[COLLECTION_CLIENTS];
    uint64_t requests;
    uint32_t writes; /* requests that may write */
    unsigned hot;    /* a collection */
    uint64_t refused_until_us[MEMBER_ROWS];
    struct fake_text row_keys[MEMBER_ROWS];
    unsigned unnotified_tables[SIM_NODES_MAX]; /* a bit for each kind: any of its rows may have changed */
    uint64_t generation;                       /* of the last wb.map */
    struct sim_event tick;
    uint64_t tick_max_us;
    /* chances in a tick; without `foreign_permille`, nodes do not watch */
    unsigned foreign_permille, notify_permille, preload_permille, evict_permille, map_permille;
    unsigned log_full_permille; /* of an entry */
    bool forks;                 /* a database that was abandoned may return */
};

/* ---- sim_collections.c: the run, and other programs ---- */

/* Call it before the nodes start: it changes the configuration. */
void sim_collections_start(struct sim *sim);
void sim_collections_deinit(struct sim *sim);
void sim_collections_database_replaced(struct sim *sim);
void sim_collections_split(const struct sim_replica *parent, uint32_t child);
void sim_collections_leader_ready(const struct sim_replica *s);
/* Does the database refuse the member @w at the moment? */
bool sim_collections_refused(struct sim *sim, const struct fake_write *w, struct fake_refusal *out);
/* Does the log refuse the next entry? */
bool sim_collections_log_is_full(struct sim *sim);
/* Draw a row, often one of the hot collection. */
unsigned sim_collections_draw_row(struct sim_collections *c);
/* At the end of the run: what is not yet as it must be, or NULL. */
const char *sim_collections_find_unsettled(struct sim *sim);
/* At the end of the run, when all is settled. */
void sim_collections_compare(struct sim *sim);

/* ---- sim_collections_client.c ---- */

/* Perhaps draw the next request of @client, and send it. */
void collection_client_turn(struct collection_client *client);
/* Let the idle @client read the collection @id for the last time. */
void collection_client_read_last(struct collection_client *client, unsigned id);
/* Note the transactions of the entry that @s has proposed. */
void sim_collections_proposed(const struct sim_replica *s, uint64_t index);

/* ---- sim_check_collections.c ---- */

/* The content of @value (may be NULL), the collection @id. Checks its type, and its order. */
struct fake_collection sim_collections_decode(
    struct sim_collections *c, unsigned id, uint8_t type, struct value *value);
/* Fail with @words if @found differs from @expected in one of the @members of the collection @id. */
void sim_collections_expect(struct sim_collections *c, unsigned id, unsigned members,
    const struct fake_collection *found, const struct fake_collection *expected, const char *words);
void sim_collections_trace(
    struct sim_collections *c, unsigned id, const char *words, const struct fake_collection *content);
/* Call these before and after @s is the first to apply an entry, which answers requests. */
void sim_collections_applying(const struct sim_replica *s, uint64_t index, struct bytes raw);
void sim_collections_applied(const struct sim_replica *s, const Wblog__Entry *entry);
/* Compare the clean members in the leader's copy of @id with the table, if the leader can know the table. */
void sim_collections_check_copy(struct sim_collections *c, unsigned id);
/* Check the answer OK of @client. */
void sim_collections_check_answer(const struct collection_client *client);

#endif
