/* What the rules share: the facts that survey.c derives from the statuses, and helpers for the texts. */
#ifndef WB_PROTO_PROBLEMS_RULES_H
#define WB_PROTO_PROBLEMS_RULES_H

#include "proto/problems/problems.h"

/* ---- survey.c ---- */

/* A set of nodes is a uint32_t, whose bit i stands for problems_input.nodes[i]. */
static inline uint32_t node_bit(unsigned i)
{
    return UINT32_C(1) << i;
}

struct survey_group {
    /* The leader's status of the group; without a leader, that of the replica with the highest commit
     * index. */
    const Wbrpc__GroupStatus *status;
    uint32_t leader;   /* a set of at most one node: the leader with the highest term */
    bool led;          /* there is a leader, even if the asker has no status from it */
    uint32_t voters;   /* the voters that are in problems_input.nodes */
    unsigned n_voters; /* all voters, including removed nodes */
    uint32_t silent;   /* nodes that do not answer the leader */
    uint32_t unled;    /* nodes with a status that have not heard the leader for a long time */
    uint32_t behind;   /* nodes that hear the leader, but lack much of the log */
};

struct survey {
    const struct problems_input *in;
    uint32_t asker, answering; /* the node that asked, if any; the nodes with a status */
    uint32_t heard;            /* nodes to which an answering node is connected */
    uint32_t running;          /* nodes that answer, are heard, or have refused a connection or a request */
    /* For each node: the other running nodes, except those to which its link is known to be cut. */
    uint32_t links[PROBLEMS_NODES_MAX];
    uint32_t cut_off;  /* nodes without any link, although other nodes run */
    uint32_t voteless; /* nodes whose standing is not "voter" */
    uint32_t joining;
    uint32_t group_count;
    struct survey_group groups[LIMIT_GROUPS];
};

void survey_take(const struct problems_input *in, struct survey *s);
/* NULL: node @i has not reported @group. */
const Wbrpc__GroupStatus *survey_replica(const struct survey *s, unsigned i, uint32_t group);
/* What node @i reports about its connection to node @j, or NULL. */
const Wbrpc__PeerStatus *survey_peer(const struct survey *s, unsigned i, unsigned j);
/* The set of the nodes with these ids. */
uint32_t survey_nodes(const struct survey *s, const uint64_t *ids, size_t n);
/* Could @nodes alone form a quorum of @g? True if some voter in @nodes has links to enough other voters in
 * @nodes to make a majority with them. */
bool survey_has_quorum(const struct survey *s, const struct survey_group *g, uint32_t nodes);

/* ---- problems.c ---- */

/* Add a problem about the set @nodes, with empty texts. The pointer is valid until the next problem_add. */
struct problem *problem_add(
    struct problems *out, enum problem_kind kind, const struct survey *s, uint32_t nodes);

struct phrase {
    char s[128];
};
/* "node 3", "nodes 1, 2" */
struct phrase problem_nodes(const struct problem *p);
/* "group 0", "groups 0, 2", "17 groups", "all groups" */
struct phrase problem_groups(const struct problem *p, const struct survey *s);
/* "1 row", "2 rows" */
struct phrase phrase_count(uint64_t n, const char *noun);
/* "12 s", "3 min", "5 h" */
struct phrase phrase_duration(uint64_t ms);
/* Append @words, which may be NULL, to the quote. */
void problem_quote(struct problem *p, enum problem_readers readers, const char *words);

static inline bool word_is(const char *text, const char *word)
{
    return text != NULL && bytes_equal(bytes_from_text(text), bytes_from_text(word));
}

/* ---- The rules ---- */

void node_rules_apply(const struct survey *s, struct problems *out);
void group_rules_apply(const struct survey *s, struct problems *out);
/* Does any leader report an outage of PostgreSQL? */
bool group_rules_see_outage(const struct survey *s);

#endif
