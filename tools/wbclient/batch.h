/* A batch of calls on different keys. The calls are sent together, and their results are kept in call order.
 *
 * The library may reorder calls when it retries them, so a key that is written must appear only once in a
 * batch. No call is in flight outside batch_run, so waiting for slow input or output cannot make a call miss
 * its deadline. */
#ifndef WB_TOOLS_WBCLIENT_BATCH_H
#define WB_TOOLS_WBCLIENT_BATCH_H

#include "proto/base/bytes.h"
#include "proto/base/hash_table.h"
#include "tools/wbclient/session.h"

enum { BATCH_CALLS = 1000 };

/* An operation on one key, and its result. */
struct key_call {
    struct wbcache_op op;
    const struct bytes *words; /* field names, each followed by its value if the operation takes values */
    size_t n_words;
    struct wbcache_result result;
    const char *message; /* the library's error message, or NULL */
    uint64_t line;       /* the input line that the call came from, for messages */
    /* Print the result. Returns an exit code. */
    int (*show)(struct session *s, const struct key_call *call);
};

/* Return the words of @call as *@n fields, which borrow their bytes. The caller frees the array. */
struct wbcache_field *key_call_fields(const struct key_call *call, size_t *n);

/* The operation that replaces a key by a value of @type, which is no string. */
enum wbcache_op_kind key_call_replace_kind(uint8_t type);
/* The operation that adds members to a value of @type, which is no string. */
enum wbcache_op_kind key_call_add_kind(uint8_t type);
/* Read all fields of @key into *@r, whatever type other than a string it has. Returns the result's code. */
int key_call_read_fields(struct wbcache *cache, struct bytes key, struct wbcache_result *r);

/* A zeroed batch is empty. A batch owns all bytes that its calls point to. */
struct batch {
    struct key_call calls[BATCH_CALLS];
    struct hash_link links[BATCH_CALLS];
    struct hash_table keys; /* the hashes of the calls' keys */
    size_t n;
    size_t bytes;       /* the estimated size of the requests and their answers */
    bool overload_told; /* the user has been told that the cluster is overloaded */
};

/* Whether the batch must be run and cleared before @op is added: the batch is full, or has a key with the
 * same hash as @op's key. */
bool batch_is_closed_to(const struct batch *b, const struct wbcache_op *op);
/* Add a copy of @call. The copy has the result code WBCACHE_AGAIN until it is run. */
void batch_add(struct batch *b, const struct key_call *call);
/* Send the calls whose code is AGAIN, and wait for all results. */
void batch_run(struct batch *b, struct wbcache *cache);
/* Like batch_run, but with retries, so the calls must be safe to execute twice. Calls that were refused as
 * OVERLOADED or got no answer are retried while the cluster is overloaded or other calls make progress. */
void batch_run_patiently(struct batch *b, struct session *s);
/* Is the result of @call one that batch_run_patiently retries? Then an earlier try may have been executed. */
bool batch_may_repeat(const struct key_call *call);
/* wbcache_scan_all, with a few retries. */
int batch_scan_all(struct wbcache *cache, struct wbcache_scan *scan);
/* Remove the calls, and free all memory. */
void batch_clear(struct batch *b);

#endif
