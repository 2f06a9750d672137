/* What the rules share: the facts that survey.c derives from the statuses, and help with the words. */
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
    /* The leader's; without one, that of the most advanced replica. */
    const Wbrpc__GroupStatus *status;
    uint32_t leader;   /* the node that has answered as the newest leader, or none */
    bool led;          /* also by a node that only the asker does not hear */
    uint32_t voters;   /* those of them that were asked */
    unsigned n_voters; /* with those that are gone */
    uint32_t silent;   /* they do not answer the leader */
    uint32_t unled;    /* they answer, and have not heard the leader for long */
    uint32_t behind;   /* they hear the leader, and lack much of the log */
};

struct survey {
    const struct problems_input *in;
    uint32_t asker, answering;
    uint32_t heard;                     /* by a node that answers */
    uint32_t running;                   /* also those that only refuse, or are refused */
    uint32_t links[PROBLEMS_NODES_MAX]; /* the other running nodes, unless the link is known to be cut */
    uint32_t cut_off;                   /* others run, and it has a link to none */
    uint32_t voteless;                  /* by their standing */
    uint32_t joining;
    uint32_t group_count;
    struct survey_group groups[LIMIT_GROUPS];
};

void survey_take(const struct problems_input *in, struct survey *s);
/* NULL: node @i has not reported @group. */
const Wbrpc__GroupStatus *survey_replica(const struct survey *s, unsigned i, uint32_t group);
/* What node @i says of node @j, or NULL. */
const Wbrpc__PeerStatus *survey_peer(const struct survey *s, unsigned i, unsigned j);
/* The set of the nodes with these ids. */
uint32_t survey_nodes(const struct survey *s, const uint64_t *ids, size_t n);
/* Has one of the @nodes links to so many others of them that they are a majority of the voters of @g? */
bool survey_has_quorum(const struct survey *s, const struct survey_group *g, uint32_t nodes);

/* ---- problems.c ---- */

/* Begin a problem that is about the set @nodes. The result is valid until the next call. */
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
/* Does a leader find PostgreSQL away? */
bool group_rules_see_outage(const struct survey *s);

#endif
