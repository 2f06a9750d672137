/* Decides whether two replies to one command are equal. They must be so byte for byte, except for a few
 * commands with a named comparer. An error is always compared byte for byte. Pure. */
#ifndef WB_CLUSTER_TESTS_REDIS_COMPARE_H
#define WB_CLUSTER_TESTS_REDIS_COMPARE_H

#include "cluster-tests/redis-conformance/reply.h"

enum compare_kind {
    COMPARE_EXACT,     /* byte for byte */
    COMPARE_ANY_ORDER, /* the same children in any order; a map's entries stay together */
    /* the same for an array of names and values in turn, which RESP2 has instead of a map */
    COMPARE_PAIRS,
    COMPARE_SCANNED,       /* [cursor, children in any order] */
    COMPARE_SCANNED_PAIRS, /* [cursor, names and values in turn] */
    COMPARE_SECONDS, /* numbers at most a minute apart, or both beyond the year 9999; exact up to 1000 */
    COMPARE_MILLISECONDS,
    COMPARE_SHAPE, /* the same types, down to the first child of lists of different length */
    COMPARE_KIND,  /* the same type of reply */
    COMPARE_DRAWN, /* the same shape, and each scalar of ours occurs in the reply to the command before */
    COMPARE_HELLO, /* exact but for the connection's id */
    /* COMMAND INFO: name, arity and positions of keys exact, flags and categories in any order */
    COMPARE_COMMANDS,
    COMPARE_HAS,      /* both contain the given word, and have the same type */
    COMPARE_GIVES,    /* ours is the given line; the reference is ignored */
    COMPARE_REFUSED,  /* ours is an error; the reference is not asked */
    COMPARE_ERROR_OF, /* ours is an error that begins with the given word; the reference is not asked */
    COMPARE_ACCEPTED, /* ours is no error; the reference is not asked */
    COMPARE_KINDS
};

/* Return the comparer's name in scripts, "" for exact. */
const char *compare_name(enum compare_kind kind);
/* Return the comparer with this name, or COMPARE_KINDS. */
enum compare_kind compare_by_name(struct bytes name);

/* Return whether @ours equals @reference. @word is for HAS, GIVES and ERROR_OF. @before is our reply to the
 * command before, for DRAWN. */
bool compare_replies(enum compare_kind kind, const struct reply *reference, const struct reply *ours,
    struct bytes word, const struct reply *before);

#endif
