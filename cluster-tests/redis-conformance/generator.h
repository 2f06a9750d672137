/* Random sequences of supported commands on a few keys. A sequence depends only on the arguments of
 * generator_sequence. Pure. */
#ifndef WB_CLUSTER_TESTS_REDIS_GENERATOR_H
#define WB_CLUSTER_TESTS_REDIS_GENERATOR_H

#include "cluster-tests/redis-conformance/step.h"

enum generator_option {
    GENERATOR_PLAIN = 1,  /* for the plain port, with changes of the database */
    GENERATOR_MAPPED = 2, /* on the collections of mapped_tables.h, whose keys contain the tag */
};

/* Return the protocol version of sequence @number. */
unsigned generator_protocol(uint64_t number);
/* Add the steps of a sequence to @out. Each key begins with @tag. The last generator_tail() steps end
 * transactions and delete the keys. @options are enum generator_option. */
void generator_sequence(uint64_t seed, uint64_t number, const char *tag, unsigned options, struct steps *out);
uint32_t generator_tail(void);

#endif
