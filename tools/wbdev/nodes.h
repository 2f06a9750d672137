/* The cluster of wbdev: one group on three nodes. A single voter is refused (docs/internals/architecture.md),
 * and with two the status always warns. Clients are told the ports of node 1. All functions complain on
 * failure. */
#ifndef WB_TOOLS_WBDEV_NODES_H
#define WB_TOOLS_WBDEV_NODES_H

#include "rpc/client/wbcache.h"
#include "tools/wbdev/child.h"
#include "tools/wbdev/folder.h"
#include "tools/wbdev/wbdev.h"

enum { NODES = 3, CLUSTER_ID_CHARS = 32 };

/* All pointers are borrowed until nodes_stop. */
struct nodes_setup {
    const struct settings *settings;
    const struct folder *folder;
    const char *database;
    const char *adopt_id; /* the nodes may take the database over from this cluster, unless it is "" */
    const char *new_id;   /* the cluster's id, unless the folder has a cluster already */
    bool is_open;         /* false: the plain port stays closed until nodes_open */
};

struct nodes {
    struct nodes_setup setup;
    struct child processes[NODES];
    struct wbcache *cache;
    char cluster_id[CLUSTER_ID_CHARS + 1]; /* set by nodes_start */
};

/* Does @folder have the nodes' data from an earlier run? */
bool nodes_have_data(const struct folder *folder);
/* Start the nodes, and wait until they serve and hold the fence of the database. A signal to stop is a
 * failure. */
bool nodes_start(struct nodes *nodes, struct nodes_setup setup);
/* Open the plain port if it is closed, and wait as nodes_start does. */
bool nodes_open(struct nodes *nodes);
/* Wait until the leader uses the mappings of @generation. */
bool nodes_await_maps(struct nodes *nodes, uint64_t generation);
bool nodes_run(struct nodes *nodes);
/* Does not complain. */
bool nodes_have_leader(struct nodes *nodes);
/* Stop node 1, and wait until PostgreSQL has all writes. @kept: the nodes' folders will be kept. */
bool nodes_flush(struct nodes *nodes, bool kept);
/* Stop what runs, also after a failed start. */
void nodes_stop(struct nodes *nodes);

#endif
