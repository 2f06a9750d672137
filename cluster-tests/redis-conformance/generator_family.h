/* A family: the forms of the commands on one type of value, for generator.c. A sequence of a family has
 * mostly these commands, and some on strings, hashes and keys. Pure. */
#ifndef WB_CLUSTER_TESTS_REDIS_GENERATOR_FAMILY_H
#define WB_CLUSTER_TESTS_REDIS_GENERATOR_FAMILY_H

#include "cluster-tests/redis-conformance/generator_words.h"

enum form_flag {
    ODD_ENCODING = 1, /* afterwards OBJECT ENCODING depends on the key's history */
    /* The reply is random. The form names its key by <same>, and is preceded by the family's `dump`, whose
     * reply it is compared with. */
    DRAWN = 2,
    DIVERGES = 4, /* with DRAWN: the servers change the key in different ways, so it is deleted afterwards */
    NOT_IN_MULTI = 8,
    NOT_IN_PLAIN_MULTI = 16,
    NOT_MAPPED = 32, /* left out of sequences on mapped keys */
    VERBATIM = 64,   /* never gets wrong arguments */
};

/* A line of words. A word in <> is a placeholder for random arguments. */
struct form {
    unsigned weight;
    const char *words;
    enum compare_kind compare, compare_wide; /* compare_wide: in wide sequences */
    unsigned flags;
};

struct placeholder {
    const char *name;
    void (*add)(struct generator *g, struct step *step);
};

/* Besides its own placeholders, a family can use those of generator_words.c, among them:
 *
 *   <own>      a key that mostly has the family's type; in sequences on mapped keys, a mapped one
 *   <target>   a key that a command replaces as a whole; never a mapped one
 *   <member>   a name, mostly one of a few; <members> are several
 *   <same>     the key of a DRAWN form, or of `dump` */
struct family {
    const struct form *forms; /* the last has the weight 0. The first creates a key, and begins a sequence */
    const struct placeholder *placeholders; /* the last has no name; may be NULL */
    struct form dump;                       /* returns all of the key <same> */
};

extern const struct family family_hashes; /* is part of all sequences on keys that are not mapped */
extern const struct family family_bits, family_lists;
extern const struct family family_sets;
extern const struct family family_zsets;

#endif
