/* Helpers for the tests of the cache state: writing with C strings, and the queue and the batches as a line
 * of text. */
#ifndef WB_NODE_STATE_TEST_HELP_H
#define WB_NODE_STATE_TEST_HELP_H

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/state/evict.h"
#include "node/state/state.h"
#include "node/state/test/state_check.h"
#include "node/state/state_internal.h"
#include "proto/test/test.h"

/* In these tests the stamp of a log entry follows from its index. */
uint64_t stamp_of(uint64_t index);
void at(struct state *s, uint64_t index);
struct value *text_value(const char *text);
/* Apply a log entry at @index with one write; @value NULL deletes. */
uint64_t put(struct state *s, uint64_t index, const char *key, const char *value);
void put_clean_until(struct state *s, const char *key, const char *value, uint64_t expires_at_ms);
void put_clean(struct state *s, const char *key, const char *value);
void put_absent(struct state *s, const char *key);
struct state_entry *find(const struct state *s, const char *key);
/* Apply a FlushBegin without limits. */
struct state_batch *begin(struct state *s, uint64_t index);
bool flushed(struct state *s, uint64_t index, uint64_t batch, uint64_t predecessor);
bool flush_abort(struct state *s, uint64_t index, uint64_t from_batch);
/* Init @s so that flushed rows are retained for ever. */
void init_retaining(struct state *s);
/* Apply a Quarantine for @key's row in @batch. */
bool refuse(struct state *s, uint64_t index, uint64_t batch, const char *key);
/* Apply a FlushBegin that retries @key. */
struct state_batch *retry(struct state *s, uint64_t index, const char *key);
bool rewind_to(struct state *s, uint64_t index, uint64_t last_batch);
/* Write @keys, a letter each, in one transaction. */
void put_transaction(struct state *s, uint64_t index, const char *keys);
bool begin_rows(struct state *s, uint64_t index, uint32_t rows_max);
/* The memory of @s, without the eviction policy and the records of flushed batches, which depend on the
 * history. */
uint64_t memory(const struct state *s);
/* Assert the contents of batches and queue, such as "[7: a@1 b@2] [9: c@4] a@8 d@10": the batches with their
 * ids, then the queue, each key with its first_dirty. Also checks all invariants, and that stamps match
 * first_dirty. */
#define assert_flush(s, want) assert_flush_at(s, want, __FILE__, __LINE__)
void assert_flush_at(const struct state *s, const char *want, const char *file, int line);
/* Run @act in a child process and assert that it aborts with @text in its message. */
void assert_aborts(void (*act)(void *data), void *data, const char *text);

#endif
