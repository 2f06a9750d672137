/* The unmeasured work of `wbbench flush` in PostgreSQL: create the peer's tables, give each run the same
 * starting conditions, count rows, and read the server's processor time. All functions block. A function that
 * returns false has put the cause in `errmsg`. */
#ifndef WB_TOOLS_WBBENCH_FLUSH_DATABASE_H
#define WB_TOOLS_WBBENCH_FLUSH_DATABASE_H

#include <libpq-fe.h>
#include <stdbool.h>
#include <stdint.h>

struct flush_database {
    PGconn *conn;
    char *table;           /* the cluster's table `entry`, with its quoted schema */
    char *schema;          /* the quoted name of the cluster's schema */
    bool mapped;           /* flush_database_map has mapped the benchmark's table */
    bool made_schema;      /* this benchmark created the peer's schema, and must drop it */
    bool no_checkpoint;    /* CHECKPOINT has failed, and is not tried again */
    int postmaster;        /* the pid of the server's main process; 0 if it is not visible from here */
    const char *cpu_words; /* why there are no processor times, or NULL */
    char version[64];      /* "15.3" */
    char errmsg[512];
};

/* Connect, find the server's process, and create the peer's table with the same definition as the table
 * `entry` in @schema. Call flush_database_close even after a failure. */
bool flush_database_open(struct flush_database *d, const char *dsn, const char *schema);
/* Remove the mapping and the schema that this benchmark has created, and disconnect. */
void flush_database_close(struct flush_database *d);

/* Map FLUSH_MAPPED_USERS, and wait until all groups have the mapping. From then on, the functions below use
 * that table for the cluster, and FLUSH_PEER_USERS for the peer. */
bool flush_database_map(struct flush_database *d);
/* Vacuum both tables and make a checkpoint, so that every run starts from the same conditions. */
bool flush_database_settle(struct flush_database *d);
/* Delete all rows of the peer's table. */
bool flush_database_empty_peer(struct flush_database *d);
/* Count the benchmark's rows whose value begins with @mark, in the peer's table or in the cluster's. */
bool flush_database_count(struct flush_database *d, bool peer, uint32_t mark, uint64_t *count);
/* The processor seconds of all the server's processes, including ended ones. Negative if unknown. */
double flush_database_cpu_seconds(const struct flush_database *d);

#endif
