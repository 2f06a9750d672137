/* What the rules share: the facts that survey.c derives from the statuses, and helpers for the texts. */
#ifndef WB_PROTO_PROBLEMS_RULES_H
#define WB_PROTO_PROBLEMS_RULES_H

#include "proto/problems/problems.h"

/* ---- survey.c ---- */

/* Bit i stands for problems_input.nodes[i]. */
typedef unsigned __int128 node_set;
_Static_assert(LIMIT_NODES <= 128, "a node_set has a bit for each node");

static inline node_set node_bit(unsigned i)
{
    return (node_set)1 << i;
}

static inline unsigned node_set_size(node_set nodes)
{
    return (unsigned)(__builtin_popcountll((uint64_t)nodes) + __builtin_popcountll((uint64_t)(nodes >> 64)));
}

struct survey_group {
    /* The leader's status of the group; without a leader, that of the replica with the highest commit
     * index; without any replica, zeros. */
    const Wbrpc__GroupStatus *status;
    const struct replica_set *set; /* NULL: there is no placement. An uncounted offshoot has its origin's */
    node_set holders;              /* the nodes that should have a replica */
    bool electing;     /* under a placement: a leader is missing only just now, and all voters answer */
    node_set leader;   /* a set of at most one node: the leader with the highest term */
    bool led;          /* there is a leader, even if the asker has no status from it */
    node_set voters;   /* the voters that are in problems_input.nodes */
    unsigned n_voters; /* all voters, including removed nodes */
    node_set silent;   /* nodes that do not answer the leader */
    node_set unled;    /* nodes with a status that have not heard the leader for a long time */
    node_set behind;   /* nodes that hear the leader, but lack much of the log */
};

struct survey {
    const struct problems_input *in;
    const struct placement *placement; /* NULL: each node holds every group */
    node_set asker, answering;         /* the node that asked, if any; the nodes with a status */
    node_set heard;                    /* nodes to which an answering node is connected */
    node_set running; /* nodes that answer, are heard, or have refused a connection or a request */
    /* For each node: the other running nodes, except those to which its link is known to be cut. */
    node_set links[LIMIT_NODES];
    node_set cut_off;  /* nodes without any link, although other nodes run */
    node_set voteless; /* nodes whose standing is not "voter" */
    node_set emptied;  /* those of them that have lost their folders */
    node_set joining;
    bool founding; /* all nodes with a status have empty folders, and know only their configuration's nodes */
    uint32_t group_count;
    struct survey_group *groups; /* group_count of them, and at least one */
};

void survey_take(const struct problems_input *in, struct survey *s);
void survey_deinit(struct survey *s);
/* NULL: node @i has not reported @group. */
const Wbrpc__GroupStatus *survey_replica(const struct survey *s, unsigned i, uint32_t group);
/* What node @i reports about its connection to node @j, or NULL. */
const Wbrpc__PeerStatus *survey_peer(const struct survey *s, unsigned i, unsigned j);
/* The set of the nodes with these ids. */
node_set survey_nodes(const struct survey *s, const uint64_t *ids, size_t n);
/* The set of the first @n nodes of @set. */
node_set survey_set_nodes(const struct survey *s, const struct replica_set *set, unsigned n);
/* Could @nodes alone form a quorum of @g? True if some voter in @nodes has links to enough other voters in
 * @nodes to make a majority with them. */
bool survey_has_quorum(const struct survey *s, const struct survey_group *g, node_set nodes);

/* ---- problems.c ---- */

/* Add a problem about the set @nodes, with empty texts. The pointer is valid until the next problem_add. */
struct problem *problem_add(
    struct problems *out, enum problem_kind kind, const struct survey *s, node_set nodes);

void problem_set_nodes(struct problem *p, const struct survey *s, node_set nodes);

/* If there are more than a few problems of @kind, replace them with one about all their nodes and groups,
 * which has the first one's quote and no other text, and return it. Otherwise return NULL. */
struct problem *problems_sum_up(struct problems *out, enum problem_kind kind, const struct survey *s);

struct phrase {
    char s[128];
};
/* "node 3", "nodes 1, 2", "16 nodes (4-19)", "17 nodes" */
struct phrase problem_nodes(const struct problem *p);
/* The same for a set. */
struct phrase phrase_nodes(const struct survey *s, node_set nodes);
/* "group 0", "groups 0, 2", "17 groups", "all groups" */
struct phrase problem_groups(const struct problem *p, const struct survey *s);
/* "1 replica set", "2 replica sets" */
struct phrase phrase_count(uint64_t n, const char *noun);
/* "12 s", "3 min", "5 h" */
struct phrase phrase_duration(uint64_t ms);
/* Append @words, which may be NULL, to the quote. */
void problem_quote(struct problem *p, enum problem_readers readers, const char *words);
/* Each of these appends a sentence to the text, if the nodes' figures point to tables. */
void problem_name_slow_table(struct problem *p, const struct survey *s);
void problem_name_dirtiest_table(struct problem *p, const struct survey *s);
void problem_name_refusing_tables(struct problem *p, const struct survey *s);
void problem_name_locks(struct problem *p, const struct survey *s);

static inline bool word_is(const char *text, const char *word)
{
    return text != NULL && bytes_equal(bytes_from_text(text), bytes_from_text(word));
}

/* ---- The rules ---- */

void node_rules_apply(const struct survey *s, struct problems *out);
void group_rules_apply(const struct survey *s, struct problems *out);
/* Only for a cluster with a placement. */
void placement_rules_apply(const struct survey *s, struct problems *out);
/* Find the problems of @all that follow from others. Call this last: nothing may be added afterwards. */
void causes_apply(const struct survey *s, struct problems *all);
/* Does any leader report an outage of PostgreSQL? */
bool group_rules_see_outage(const struct survey *s);

#endif
