/* Splits a plain client's command into pieces for single groups, and merges their replies. Each piece is
 * atomic, but the whole is not. Pure. */
#ifndef WB_NODE_RELAY_SPLIT_H
#define WB_NODE_RELAY_SPLIT_H

#include "node/redis_port/commands/command.h"
#include "proto/slot.h"

/* How the replies of the pieces make the reply. If a piece has failed, the reply is an error. */
enum relay_merge {
    RELAY_MERGE_NONE,   /* the command cannot be split */
    RELAY_MERGE_OK,     /* MSET, FLUSHDB */
    RELAY_MERGE_SUM,    /* DEL, EXISTS, DBSIZE */
    RELAY_MERGE_JOIN,   /* KEYS: all elements of the arrays */
    RELAY_MERGE_BY_KEY, /* MGET: the elements in the order of the keys */
    RELAY_MERGE_ANY, /* RANDOMKEY, SCRIPT KILL: a reply that is neither null nor an error, if there is one */
};

struct relay_piece {
    uint32_t group;
    struct bytes *args;
    uint32_t n;
    struct buf reply; /* empty: the piece has not run; the owner frees it */
};

struct relay_split {
    enum relay_merge merge;
    bool writes;
    /* The command was too large for one request. Its pieces must run one after the other, or they would load
     * too many keys at once. */
    bool in_turn;
    struct relay_piece *pieces;
    uint32_t n;
    uint32_t *piece_of_key;
    uint32_t n_keys;
};

/* Can @command be split by its keys? */
bool relay_splits_keys(const struct redis_command *command);
/* Split such a command by the groups of its keys. A DEL is also split if it is too large for one request.
 * Returns NULL, or the error to reply with. *@out borrows from @args, and lives in @arena. */
const char *relay_split_keys(const struct redis_command *command, const struct bytes *args, uint32_t n,
    struct slot_map map, struct arena *arena, struct relay_split *out);
/* Make one piece for each group of KEYS, DBSIZE, RANDOMKEY, FLUSHDB, FLUSHALL or SCRIPT KILL. */
void relay_split_groups(const struct redis_command *command, struct bytes *args, uint32_t n,
    uint32_t group_count, struct arena *arena, struct relay_split *out);

/* Write the reply of the whole command. The pieces' replies come from other nodes, and may be malformed. */
void relay_merge(const struct relay_split *split, uint64_t random, struct resp_writer *w);

#endif
