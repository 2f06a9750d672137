/* Whose is the cache's schema? Without --data, each run is a new cluster, which must adopt the schema of the
 * run before, but never that of a real cluster. So wbdev writes its cluster's id into the table `wbdev` of
 * the schema, and adopts only if the fence rows still have that id. All functions complain on failure. */
#ifndef WB_TOOLS_WBDEV_SCHEMA_H
#define WB_TOOLS_WBDEV_SCHEMA_H

#include <libpq-fe.h>
#include <stdbool.h>
#include <stdint.h>

enum schema_owner { SCHEMA_UNUSED, SCHEMA_OF_WBDEV, SCHEMA_OF_ANOTHER };

struct schema {
    const char *name; /* has only lower case letters, digits and '_' */
    const char *database;
    PGconn *connection;
    bool is_copy;            /* the database was restored, or copied, since a wbdev has marked it */
    bool was_left_unflushed; /* see schema_note_unflushed */
    char mark[40];           /* the id that schema_mark has recorded */
    enum schema_owner owner;
    char owner_id[40]; /* with SCHEMA_OF_WBDEV: the id of the cluster of the run before; else "" */
    char new_id[40];   /* from schema_draw_cluster_id; else "" */
};

/* Connect to @database, keep other wbdevs away from the schema until schema_close, and find the owner. Waits
 * up to @wait_s for a server or a database that is not there yet. */
bool schema_open(struct schema *schema, const char *database, const char *name, unsigned wait_s);
/* Another connection to the database, perhaps a failed one. The caller owns it. */
PGconn *schema_connect(const struct schema *schema);
/* Draw the id for a new cluster, and record it as wbdev's. So a start that ends at any moment after the nodes
 * have claimed the schema leaves it to the next wbdev. */
bool schema_draw_cluster_id(struct schema *schema);
/* Record @cluster_id, in hexadecimal digits, as wbdev's only one, and run calls.sql. Fails if the fence
 * rows have another id. */
bool schema_mark(struct schema *schema, const char *cluster_id);
/* Run demo.sql: create and map the table demo.users, and wait until the nodes have read the mapping. */
bool schema_add_demo(struct schema *schema);
/* The generation of the mappings; 0 if there has been none. */
bool schema_read_generation(struct schema *schema, uint64_t *generation);
/* Call this every moment after schema_mark. Fails if the schema was dropped or replaced; an outage is no
 * failure. *@call is a call of wbdev_await_maps that needs an answer, or 0. Does not wait for its query. */
bool schema_watch(struct schema *schema, uint64_t *call);
/* Answer the @call that schema_watch has just given. An empty @error means success. */
void schema_answer(struct schema *schema, uint64_t call, const char *error);
/* Record for the next wbdev whether PostgreSQL may lack writes of this one. Does not complain. */
void schema_note_unflushed(struct schema *schema, bool unflushed);
/* Also after a failure, or without schema_open if @schema is zeroed. */
void schema_close(struct schema *schema);

#endif
