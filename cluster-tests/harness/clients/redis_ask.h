/* A Redis client in cluster mode: one command at a time, redirects are followed. Every call fails the
 * running cmocka test when there is no reply. Threading: the test's main thread. */
#ifndef WB_CLUSTER_TESTS_REDIS_ASK_H
#define WB_CLUSTER_TESTS_REDIS_ASK_H

#include "cluster-tests/harness/clients/redis_client.h"

enum { REDIS_ASK_WORDS_MAX = 64, REDIS_ASK_ADDRESSES_BYTES = 512 };

struct redis_ask {
    struct redis_client client;
    unsigned node; /* the one that answered last */
};

/* Copy the Redis addresses of the nodes, "HOST:PORT,HOST:PORT". */
void redis_ask_addresses(struct cluster *c, char out[REDIS_ASK_ADDRESSES_BYTES]);
/* The same for their plain ports. */
void redis_ask_plain_addresses(struct cluster *c, char out[REDIS_ASK_ADDRESSES_BYTES]);
void redis_ask_init(struct redis_ask *a, struct cluster *c);
void redis_ask_deinit(struct redis_ask *a);
/* Execute the command @words (NULL-terminated), also after MOVED and CLUSTERDOWN. The reply is valid until
 * the next call. */
struct reply redis_ask(struct redis_ask *a, const char *const *words);
/* The same; fails the test unless the reply is @reply and a line end. */
void redis_ask_expect(struct redis_ask *a, const char *const *words, const char *reply);

#endif
