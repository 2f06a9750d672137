/* Runs with large values (wbsim --large). Clients run the product's Redis commands on a few keys, whose
 * values grow and shrink across a small line.
 *
 * A model (sim_large_model.c) runs the same commands in the order of the log. What all keys have after a
 * transaction is a *moment*. Each function that takes a `struct sim` or a replica does nothing in other
 * runs. */
#ifndef WB_SIM_LARGE_H
#define WB_SIM_LARGE_H

#include "cluster-tests/sim/sim_internal.h"
#include "node/state/values/large_value.h"

enum {
    LARGE_KEYS = 6,
    LARGE_CLIENTS = LARGE_KEYS,
    LARGE_NAMES = 240, /* of members */
    LARGE_ITEMS_MAX = 1024,
    LARGE_COMMANDS_MAX = 4, /* of a transaction */
    LARGE_RUN_MAX = 60,     /* members of a command */
    LARGE_TEXT_BYTES = 32,
    LARGE_ERROR = -1, /* the result of a command that replies with an error */
};

/* The value of a key. Names and values are numbers, which stand for texts. */
struct large_content {
    uint8_t type;
    uint64_t expires_at_ms;
    uint32_t n; /* 0: the key is absent; a string has one item */
    struct large_item {
        uint16_t name, value;
    } items[LARGE_ITEMS_MAX];
};

enum large_act {
    /* for values of one type */
    LARGE_ADD,
    LARGE_REMOVE, /* from a list: pop */
    LARGE_TRIM,   /* lists: keep a range; sorted sets: remove a range */
    LARGE_INSERT, /* lists only */
    LARGE_STORE,  /* sets and sorted sets: the union of one key, into another */
    LARGE_COUNT,
    LARGE_HAS, /* hashes and sets: one member */
    LARGE_READ,
    /* for any value */
    LARGE_SET,
    LARGE_DELETE,
    LARGE_EXPIRE,
    LARGE_RENAME,
    LARGE_COPY,
};

struct large_command {
    enum large_act act;
    uint8_t type;
    unsigned key, other; /* `other` is the destination, or equals `key` */
    uint16_t first, n;   /* a run of names, or of ranks */
    uint16_t value;      /* of hashes and sorted sets; of LARGE_INSERT: the pivot's name */
    bool left;           /* the end of a list */
    uint64_t at_ms;
};

struct large_transaction {
    struct large_command commands[LARGE_COMMANDS_MAX];
    unsigned n, keys; /* the keys as bits */
    /* of its last evaluation */
    uint64_t now_ms;
    int64_t results[LARGE_COMMANDS_MAX]; /* an integer reply, or the digest of the members in a reply */
};

struct large_client {
    struct sim_large *large;
    enum { LARGE_CLIENT_IDLE, LARGE_CLIENT_SENDS, LARGE_CLIENT_WAITS } state;
    struct large_transaction sent;
    bool stale, is_last;
    bool is_long; /* it pauses its request, and runs a command at a time on a draft */
    struct transaction *draft;
    unsigned drafted; /* commands */
    struct sim_event slice;
    uint64_t number; /* of its request */
    uint32_t known;  /* the oldest moment that its request may see */
    uint32_t logged; /* the moment that its request has made; 0: none */
    struct sim_node *node;
    struct group_request request;
    struct bytes keys[LARGE_KEYS];
    bool blind[LARGE_KEYS];
};

enum { WHOLE_BATCHES = 64 };

/* The state of sim_check_whole.c. */
struct whole_check {
    uint64_t since[LARGE_KEYS]
                  [LARGE_NAMES]; /* the log index from which on a member has existed; 0: it does not */
    bool stored[LARGE_KEYS][LARGE_NAMES]; /* in the database, before the commit */
    /* The group at the beginning of a batch. */
    struct whole_batch {
        uint32_t group;
        uint64_t id, flushed_index;
        unsigned unflushed; /* keys, as bits, of whose slots rows stay in the queue */
        bool has_refusals, is_old, recovers;
    } batches[WHOLE_BATCHES], *committing;
    unsigned n_batches;
    bool is_torn[LARGE_KEYS]; /* since the last commit; it may stay so until its queued rows follow */
    bool was_torn;            /* a commit has left a value that is not whole, for an allowed reason */
    bool had_refusals;        /* so a backup may have buckets without their anchor: see wb.anchor_parts */
};

struct sim_large {
    struct sim *sim;
    struct large_client clients[LARGE_CLIENTS];
    uint64_t requests;
    struct sim_event tick;
    unsigned evict_permille, sweep_permille; /* in a tick */
    uint64_t refused_until_us;               /* the database refuses some rows */
    bool cuts, refuses; /* in this run: batches cut transactions; the database refuses rows */
    struct whole_check whole;

    /* sim_check_large.c */
    struct large_moment {
        const struct large_content *all[LARGE_KEYS]; /* in `contents` */
    } *moments;
    uint32_t newest;
    struct arena contents;
    uint32_t known[LARGE_KEYS]; /* the newest moment that a client has seen */
    unsigned lost;              /* keys, as bits, whose group has counted a loss */
    struct large_proposal *proposals;
    size_t n_proposals;
    struct large_head heads[LARGE_KEYS]; /* by the log; `serial` is 0 if the key has none */
    uint64_t expiries_ms[LARGE_KEYS];
    struct large_life *lives;
    size_t n_lives;
};

/* ---- sim_large.c: the run ---- */

/* Call it before the nodes start: it changes the configuration. */
void sim_large_start(struct sim *sim);
void sim_large_deinit(struct sim *sim);
bool sim_large_refused(struct sim *sim, const struct fake_write *w, struct fake_refusal *out);
/* At the end of the run: what is not yet as it must be, or NULL. */
const char *sim_large_find_unsettled(struct sim *sim);
/* At the end of the run, when all is settled. */
void sim_large_compare(struct sim *sim);

/* ---- sim_large_client.c ---- */

/* Perhaps draw the next request of @client, and send it. */
void large_client_turn(struct large_client *client);
/* Let the idle @client read all members of @key, which has @type, for the last time. */
void large_client_read_last(struct large_client *client, unsigned key, uint8_t type);
/* NULL: @r is no request of such a client. */
struct large_client *large_client_of(struct group_request *r);

/* ---- sim_large_model.c ---- */

struct bytes large_key(unsigned key);
struct bytes large_name(unsigned name, char room[LARGE_TEXT_BYTES]);
/* Append a member that was read. A @name that no client has written gets a number that none has. */
void large_content_append(struct large_content *content, struct bytes name, unsigned value);
/* Put the members of a hash or a set in the order of their names, and those of a sorted set in their own. */
void large_content_sort(struct large_content *content);
/* It depends on the members and their order, and is 0 if there are none. */
int64_t large_content_digest(const struct large_content *content);
/* Run @command on @all keys, none of which has expired at @now_ms. Returns its result. */
int64_t large_model_run(struct large_content *all, const struct large_command *command, uint64_t now_ms);

/* ---- sim_check_large.c ---- */

/* Note the transactions of the entry that @s has proposed. */
void sim_large_proposed(const struct sim_replica *s, uint64_t index);
/* Call these before and after @s is the first to apply an entry, which answers requests. */
void sim_large_applying(const struct sim_replica *s, uint64_t index, struct bytes raw);
void sim_large_applied(const struct sim_replica *s, const Wblog__Entry *entry);
/* Check the answer OK of @client. */
void sim_large_check_answer(const struct large_client *client);
/* Get the members that the database has for @key. The `serial` of the result is 0 if its row is no head. */
struct large_head sim_large_read_rows(const struct sim_large *l, unsigned key, struct large_content *out);
/* Compare the rows of @key with the model. */
void sim_large_check_rows(struct sim_large *l, unsigned key);
/* Find an inner row of the database that belongs to no head. A loss after a torn commit excuses its group. */
const struct fake_row *sim_large_find_orphan(const struct sim_large *l);

/* ---- sim_check_whole.c ---- */

/* @t has used @key at @index, and has made the newest moment. */
void sim_whole_note_write(
    struct sim_large *l, const struct large_transaction *t, unsigned key, uint64_t index);
void sim_whole_note_batch(struct sim_large *l, uint32_t group, const struct state *s);
void sim_whole_before_commit(struct sim *sim, const struct fake_commit *commit);
void sim_whole_after_commit(struct sim *sim);

#endif
