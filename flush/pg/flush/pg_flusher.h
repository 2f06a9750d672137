/* A flusher (flusher.h) that writes to PostgreSQL. Each group of a node has one. A shell. Threading: the
 * loop's thread.
 *
 * `failed` also fires if an idle connection that holds the fence is lost: the fence must be acquired again
 * before the next batch. After inspect or claim, the loss of an idle connection causes no event, and the
 * next call opens another. It is a bug (CHECK) to call inspect, claim or acquire while another of them or a
 * batch is pending.
 *
 * With slots, the flusher waits for a slot before it connects, and releases the slot when it disconnects. */
#ifndef WB_FLUSH_PG_FLUSHER_H
#define WB_FLUSH_PG_FLUSHER_H

#include "flush/flush_slots.h"
#include "flush/flusher.h"
#include "flush/pg/pg_connection.h"

struct pg_flusher;

struct pg_flusher_config {
    const char *dsn;      /* of the server itself, or of a pooler in session mode; copied */
    const char *schema;   /* NULL: SCHEMA_DEFAULT_NAME; copied */
    struct pg_site *site; /* may be NULL; borrowed */
    uint64_t node_id;
    uint32_t group;
    struct pg_limits limits;
    const struct servers *servers; /* see struct pg_server_rule */
    struct flush_slots *slots;     /* limit the connections of all groups; NULL: no limit. Borrowed */
    const struct logger *logger;   /* may be NULL; borrowed */
};

/* The calls of flusher.h for a struct pg_flusher. */
extern const struct flusher_ops pg_flusher_ops;

/* Create a flusher, which connects with the first call. Heap object; NULL if the schema's name is not
 * valid (schema.h). @events and @data are borrowed. */
struct pg_flusher *pg_flusher_create(
    uv_loop_t *loop, const struct pg_flusher_config *config, const struct flusher_events *events, void *data);

/* How many connections the server allowed to the role when the fence was last acquired; 0 before. */
uint32_t pg_flusher_max_connections(const struct pg_flusher *f);

/* Disconnect, and free @f. No call may follow. @cb fires once, when all handles are closed. */
void pg_flusher_close(struct pg_flusher *f, void (*cb)(void *data), void *data);
/* Add the time that the running statement has taken so far to pg_site.tables. Each result does this, too. */
void pg_flusher_count_time(struct pg_flusher *f);

#endif
