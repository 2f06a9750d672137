/* Which PostgreSQL server a cluster uses, and which ones it has left. Pure.
 *
 * Every node has a list of the servers that the cluster has flushed into. Each server has a rank, and the
 * highest rank is the current server. A flush that reaches an unknown server, as after a failover, gives it
 * the next rank; an operator can do the same for a server that was left. Lists are merged by taking the
 * higher rank of each server. So nodes and groups agree without waiting for each other, in whatever order
 * they learn of a change, and also if two of them have reached different new servers at the same time.
 *
 * Each group stores the list in its log before it writes to a server, and nodes pass the list on in their
 * greetings. */
#ifndef WB_PROTO_SERVERS_H
#define WB_PROTO_SERVERS_H

#include <stdbool.h>

#include "proto/base/buf.h"

enum { SERVERS_MAX = 16, SERVER_ID_TEXT_BYTES = 48 };

/* A restart does not change a server's id, and a copy of its files has the same id. */
struct server_id {
    uint64_t system;   /* PostgreSQL's system identifier; 0: not known */
    uint32_t timeline; /* rises with each promotion */
    /* A random number in table server_mark, which tells apart two standbys that were promoted to the same
     * timeline. 0: the schema has no such table. */
    uint32_t mark;
};

struct ranked_server {
    struct server_id id;
    uint64_t rank;
};

/* All zero is the empty list. */
struct servers {
    struct ranked_server all[SERVERS_MAX]; /* the current one first; the lowest ranks are forgotten */
    uint32_t n;
    uint64_t changes; /* local: rises with each change of the list */
};

enum server_verdict {
    SERVER_CURRENT, /* also a server that was not identified */
    SERVER_NEW,
    SERVER_LEFT, /* also an earlier timeline than one that the cluster has used */
};

/* The id of a server that has told the id @told, and has run since @started_us. If @told is not known, the
 * start stands in for the system identifier: each restart then looks like a failover. */
struct server_id servers_identify(const struct servers *servers, struct server_id told, uint64_t started_us);
bool server_id_is_start(struct server_id id);

enum server_verdict servers_judge(const struct servers *servers, struct server_id id);
/* May the cluster load from @id? Only a flush moves the cluster to a new server. */
bool servers_allow_loads(const struct servers *servers, struct server_id id);

/* Make @id the current server, whatever its verdict. */
void servers_enter(struct servers *servers, struct server_id id);
void servers_merge(struct servers *into, const struct servers *from);
bool servers_equal(const struct servers *a, const struct servers *b);

void servers_encode(const struct servers *servers, struct buf *out);
/* Merge an encoded list into @into. False: @encoded is no list, and nothing was merged. */
bool servers_merge_encoded(struct servers *into, struct bytes encoded);

/* SYSTEM/TIMELINE/MARK, in decimal. Returns @text. */
const char *server_id_text(struct server_id id, char text[SERVER_ID_TEXT_BYTES]);
bool server_id_parse(const char *text, struct server_id *out);

#endif
