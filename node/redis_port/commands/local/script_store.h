/* The scripts that one node knows, by their SHA-1. It is a cache: a client that gets NOSCRIPT sends the
 * script again. Pure. */
#ifndef WB_NODE_REDIS_SCRIPT_STORE_H
#define WB_NODE_REDIS_SCRIPT_STORE_H

#include "proto/base/hash_table.h"
#include "proto/base/list.h"
#include "rpc/codec/resp_writer.h"

enum {
    SCRIPT_SHA_CHARS = 40,
    SCRIPT_BYTES_MAX = 1024 * 1024,
    /* The limit for all scripts from EVAL together. Those from SCRIPT LOAD may take as much again. */
    SCRIPT_STORE_BYTES = 16 * 1024 * 1024,
};

struct script {
    char sha[SCRIPT_SHA_CHARS + 1];
    struct bytes code;          /* its text without the shebang */
    bool no_writes, no_cluster; /* flags of the shebang */
    bool shared;                /* it came through a plain port, so all nodes get it */
    bool loaded;                /* the script was stored by SCRIPT LOAD */
    /* private */
    unsigned refs;
    size_t bytes;
    struct hash_link in_table;
    struct list by_use; /* in script_store.by_use; empty once the script has left the store */
    uint8_t text[];
};

/* Scripts from EVAL and from SCRIPT LOAD have separate limits. A program that builds its arguments into the
 * text sends endless different scripts with EVAL, and these must not evict the loaded ones. */
struct script_store {
    struct hash_table table;
    struct list by_use[2]; /* indexed by script.loaded; least recently used first */
    size_t bytes[2];
    size_t bytes_max; /* of each of the two; SCRIPT_STORE_BYTES at first */
    uint64_t hash_seed;
};

void script_store_init(struct script_store *s, uint64_t hash_seed);
/* Drop all scripts. A script that is still referenced lives until its last script_unref. */
void script_store_clear(struct script_store *s);
/* Return a new reference to the script with this SHA-1, or NULL. */
struct script *script_store_find(struct script_store *s, struct bytes sha);
/* Store a script unless it is stored already, and return a new reference. If the script is too large or has a
 * wrong shebang, write the error to @w and return NULL. */
struct script *script_store_add(
    struct script_store *s, struct bytes text, bool loaded, struct resp_writer *w);
void script_store_remove(struct script_store *s, struct script *script);
struct script *script_ref(struct script *script);
void script_unref(struct script *script); /* NULL is allowed */

/* Return the whole text of @script, with its shebang. */
static inline struct bytes script_text(const struct script *script)
{
    return bytes_of(script->text, script->bytes - sizeof *script);
}

void script_sha(struct bytes text, char out[SCRIPT_SHA_CHARS + 1]);

#endif
