/* The use of a whole cluster by table, key and client: the sums of its nodes' statuses. Pure. */
#ifndef WB_PROTO_USAGE_H
#define WB_PROTO_USAGE_H

#include "proto/client.pb-c.h"
#include "proto/maps/maps.h"

enum { USAGE_HOT_MAX = 64, USAGE_HOT_SHOWN = 5 };

/* As TableWork of client.proto. */
struct usage_work {
    double writes, rows_written, hits, loads, flush_ms;
};

struct usage_table {
    const char *table;
    const char *pattern; /* NULL: the keys without a mapping */
    struct usage_work total, per_second;
    uint64_t dirty_keys, oldest_dirty_ms, quarantined, dropped;
    const char *locked_key, *locking_pids; /* may be NULL */
};

struct usage_ranking {
    struct usage_hot {
        const char *name;
        double per_second;
    } all[USAGE_HOT_MAX];
    unsigned n;
};

/* Begins zeroed. Its texts are borrowed from the statuses. */
struct usage {
    struct usage_table tables[MAPS_MAX + 1];
    unsigned n_tables;
    bool lacks_old_nodes; /* releases before 0.5 report no figures */
    struct usage_ranking keys, clients;
};

/* @status may be NULL. */
void usage_add(struct usage *u, const Wbrpc__StatusReply *status);
/* Sort the tables: those in trouble first, then by their recent requests. Keep the USAGE_HOT_SHOWN hottest
 * keys and clients. */
void usage_rank(struct usage *u);

/* Has @t refused or locked rows? */
bool usage_is_troubled(const struct usage_table *t);

#endif
