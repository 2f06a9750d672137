/* Decides when the cluster's feature level rises. The leader of group 0 decides; the other groups follow
 * group 0. Pure. */
#ifndef WB_NODE_UPGRADE_H
#define WB_NODE_UPGRADE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "proto/limits.h"

struct upgrade_node {
    uint64_t id;
    uint32_t level_max; /* the highest level that the node can run, by its last greeting; 0: unknown */
    bool answers;
    uint64_t answered_ms; /* how long it has answered without a break, and with this level_max */
};

struct upgrade_view {
    uint32_t level; /* in force */
    bool held;
    uint64_t wait_ms;                       /* every node must have answered for so long */
    int schema_version;                     /* of the database; 0: not known */
    struct upgrade_node nodes[LIMIT_NODES]; /* all nodes, including this one */
    unsigned n_nodes;
};

enum upgrade_state {
    UPGRADE_CURRENT,   /* no node can run a higher level */
    UPGRADE_HELD,      /* by an operator */
    UPGRADE_BLOCKED,   /* a node cannot run a higher level, or does not answer */
    UPGRADE_WAITING,   /* a node has not answered for long enough */
    UPGRADE_MIGRATING, /* the SQL schema must be migrated first */
    UPGRADE_RISING,    /* the next level is to be proposed */
};

struct upgrade_plan {
    enum upgrade_state state;
    uint32_t level;     /* WAITING, MIGRATING, RISING: the next level; else the level in force */
    int schema_version; /* the version that the database should have at least, now */
    uint64_t left_ms;   /* WAITING: until the level rises */
};

struct upgrade_plan upgrade_plan(const struct upgrade_view *view);

/* The word for @state in the client protocol. */
const char *upgrade_state_name(enum upgrade_state state);
/* Write a sentence for operators about the plan for @view. */
void upgrade_explain(const struct upgrade_view *view, char *out, size_t len);

#endif
