/* Random words and numbers for generator.c. Pure. */
#ifndef WB_CLUSTER_TESTS_REDIS_GENERATOR_WORDS_H
#define WB_CLUSTER_TESTS_REDIS_GENERATOR_WORDS_H

#include "cluster-tests/redis-conformance/step.h"

enum { GENERATOR_KEYS = 6, GENERATOR_ARGS_MAX = 48, GENERATOR_WORD_CHARS = 32 };

struct generator {
    uint64_t random;
    struct steps *out;
    const struct family *family; /* may be NULL */
    /* The first half has mostly strings, or the family's type, and the second mostly hashes. */
    struct bytes keys[GENERATOR_KEYS];
    struct bytes same; /* the key for <same> */
    bool wide;         /* hashes have no specified order */
    bool odd_encoding; /* from now on OBJECT ENCODING depends on a key's history */
    bool plain;        /* for the plain port */
    /* The first half of the keys are mapped collections, and their members have about member_bytes. */
    bool mapped;
    unsigned member_bytes;
    bool in_multi;
    unsigned relative; /* the last relative expiry, roughly in days */
    unsigned connection;
};

uint64_t generator_mix(uint64_t z);
/* Return a random number below @below. */
uint64_t generator_draw(struct generator *g, uint64_t below);
bool generator_chance(struct generator *g, unsigned percent);
/* Pick one element of an array. */
#define PICK(g, list) ((list)[generator_draw(g, sizeof(list) / sizeof(list)[0])])

/* Pick a key, mostly of the first half, or with @hash of the second. */
struct bytes generator_key(struct generator *g, bool hash);
bool generator_is_own_key(const struct generator *g, struct bytes arg);
/* Add a copy of an argument, unless the step has GENERATOR_ARGS_MAX already. */
void generator_add(struct generator *g, struct step *step, struct bytes arg);
void generator_add_text(struct generator *g, struct step *step, const char *text);
/* Add @word, or if it is a placeholder in <>, random arguments for it, possibly none. */
void generator_add_word(struct generator *g, struct step *step, const char *word);

#endif
