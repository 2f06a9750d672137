/* Two replicas with counters and events, and a database that they flush to. Every state of the database is
 * remembered, so that any of them can come back. The rows "k:0", "k:1", ... have counters in the columns 3
 * and 4; the events are those of the stream "log:1". */
#ifndef WB_NODE_STATE_ADDITIONS_BENCH_H
#define WB_NODE_STATE_ADDITIONS_BENCH_H

#include "node/state/test/state_test_help.h"
#include "node/state/test/state_test_tables.h"

enum { BENCH_ROWS = 3, BENCH_COUNTERS = 2, BENCH_EVENTS = 64, BENCH_KEYS = BENCH_ROWS + BENCH_EVENTS };
enum { BENCH_FIRST_COLUMN = 3, BENCH_IN_FLIGHT = 2, BENCH_REPLICAS = 2 };
#define BENCH_FIELDS "title2 +a3 +b4"

struct bench_counter {
    __int128 value;
    unsigned sets; /* how many sets and deletes of clients the value includes */
};

struct bench_database {
    uint64_t last_batch;
    size_t parent; /* in bench.history */
    bool exists[BENCH_ROWS];
    struct bench_counter counters[BENCH_ROWS][BENCH_COUNTERS];
    uint8_t inserts[BENCH_EVENTS];
};

/* What a batch in flight sends for one key. */
struct bench_sent {
    uint64_t changed_columns;
    bool has_value;
    bool is_set[BENCH_COUNTERS];
    struct bench_counter counters[BENCH_COUNTERS]; /* what is set, or else added */
};

struct bench {
    struct state replicas[BENCH_REPLICAS];
    struct state *s; /* the first of them */
    struct bench_database *history;
    size_t n_history, present;
    struct bench_sent sent[BENCH_KEYS];
    struct bench_counter acknowledged[BENCH_ROWS][BENCH_COUNTERS];
    unsigned n_events;
    bool set_repeated[BENCH_ROWS]; /* a flush has set a counter of a database that had this set already */
    bool remade[BENCH_ROWS];       /* a batch was to delete the row and insert it again */
};

/* Keys are numbered: first the rows, then the events. The result is valid until the next call. */
const char *bench_key(unsigned key);
struct state_entry *bench_entry(const struct bench *b, unsigned key);
/* The field of @counter under the present mapping, or NULL. */
const struct map_field *bench_field(const struct bench *b, unsigned counter);
struct bench_database *bench_database(const struct bench *b);

void bench_init(struct bench *b);
void bench_deinit(struct bench *b);
/* Check the invariants, and that the replicas are equal. */
void bench_check(struct bench *b);
/* Restore the second replica from a snapshot of the first. */
void bench_restart(struct bench *b);
/* Begin a log entry. */
void bench_next_entry(struct bench *b);

/* Writes of clients. A @blind addition does not load its row. A set makes the counter 0. */
void bench_add(struct bench *b, unsigned row, unsigned counter, __int128 amount, bool blind);
void bench_set(struct bench *b, unsigned row, unsigned counter);
void bench_delete(struct bench *b, unsigned row);
unsigned bench_append(struct bench *b); /* returns the event's key */

/* Begin a batch from the queue, or with the quarantined @key. */
void bench_begin(struct bench *b, uint32_t rows_max);
void bench_retry(struct bench *b, unsigned key);
/* The oldest batch in flight that the database does not have, or NULL. */
struct state_batch *bench_uncommitted(const struct bench *b);
/* Take @key out of that batch, if it is there. */
void bench_refuse(struct bench *b, unsigned key);
void bench_set_aside(struct bench *b, unsigned key);
/* Let the database commit that batch. The log does not know yet. */
void bench_commit(struct bench *b);
/* Apply a Flushed for the oldest batch, if the database has it. */
void bench_confirm(struct bench *b);
/* Do what a new leader does: confirm and abort batches, or rewind. */
void bench_settle(struct bench *b);
/* Replace the database by its state @to, of bench.history, and settle. */
void bench_restore_database(struct bench *b, size_t to);
/* Flush what is queued or set aside, and retry the quarantine once. Returns the new state of the database. */
size_t bench_flush(struct bench *b);

/* Settle, and replace the mappings. bench_map_fields keeps the usual two, and gives the rows @fields. */
void bench_map(struct bench *b, const struct test_table *tables);
void bench_map_fields(struct bench *b, const char *fields);
/* Drop the quarantined @key, or only its @field unless that is NULL. False: nothing has changed. */
bool bench_drop(struct bench *b, unsigned key, const char *field);
/* Set the limits of the retention, and apply a Trim. */
void bench_retain(struct bench *b, uint64_t ms, uint64_t bytes, uint32_t rows_max);

#endif
