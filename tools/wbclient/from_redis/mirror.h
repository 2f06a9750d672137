/* Makes the cluster's keys those of a source. A function that returns false has set source->access.problem,
 * unless the writer has stopped. A shell. */
#ifndef WB_TOOLS_WBCLIENT_MIRROR_H
#define WB_TOOLS_WBCLIENT_MIRROR_H

#include "tools/wbclient/from_redis/source.h"
#include "tools/wbclient/transfer/import_writer.h"

/* To begin, zero it and set the fields above "results". */
struct mirror {
    struct source *source;
    struct import_writer *writer;
    struct bytes match; /* a pattern of Redis' SCAN */
    int into;           /* the database that gets all keys, or SOURCE_ALL_DATABASES: each keeps its own */
    /* results */
    uint64_t seen; /* keys that the scans have returned */
};

/* Whether the URL asks for the source's @database. */
static inline bool mirror_includes(const struct mirror *mirror, int database)
{
    int wanted = mirror->source->access.url.database;
    return wanted == SOURCE_ALL_DATABASES || wanted == database;
}

/* mirror_keys.c: give each key of the source to the writer, or report it there. */
bool mirror_keys(struct mirror *mirror);
/* mirror_prune.c: delete the keys that an import could have written, but that the source does not have.
 * `match` must be a prefix followed by '*'. */
bool mirror_prune(struct mirror *mirror);

#endif
