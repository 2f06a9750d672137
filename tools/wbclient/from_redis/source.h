/* The Redis that an import reads: one server, or the masters of a Redis Cluster. A function that returns
 * false has set access.problem. A shell. */
#ifndef WB_TOOLS_WBCLIENT_SOURCE_H
#define WB_TOOLS_WBCLIENT_SOURCE_H

#include "proto/limits.h"
#include "tools/wbclient/from_redis/source_link.h"

enum { RUN_ID_BYTES = 41 };

/* A database that has keys. */
struct source_database {
    int number;
    uint64_t keys;
    bool fields_expire; /* some hash has a field with an expiry of its own */
};

struct source_server {
    struct source_link link; /* open only while the server is read, because Redis may close idle links */
    struct source_database *databases;
    size_t n_databases;
    /* From INFO, when the import began: rdb_changes_since_last_save, rdb_last_save_time, and run_id */
    uint64_t changes, saved_at;
    char run_id[RUN_ID_BYTES];
};

/* To begin, zero it and set `access`. */
struct source {
    struct source_access access;
    struct source_server *servers;
    size_t n_servers;
    bool is_cluster;
    uint16_t owners[SLOT_COUNT]; /* for each slot, an index into `servers` */
    json_t *calls;               /* for each command's name, how often the servers have run it */
};

/* Find the servers, their databases, and the commands that they have run. */
bool source_survey(struct source *source);
/* Call after the last key. Fails if keys may have moved between servers, and so may have been missed.
 * *@written: a client may have written to the source since the survey. */
bool source_confirm(struct source *source, bool *written);
/* Open the link of @server if it is closed, and select @database. If the server has no such database, the
 * call fails with the code NOT_FOUND, and the link stays usable. Also fails if the server has restarted. */
bool source_select(struct source_server *server, int database);
void source_deinit(struct source *source);

#endif
