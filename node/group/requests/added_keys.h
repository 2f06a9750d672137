/* Keys that a transaction's function finds while it runs, such as those that a script computes. They join the
 * keys of its request, which then waits for their loads like any other request. Pure. */
#ifndef WB_NODE_ADDED_KEYS_H
#define WB_NODE_ADDED_KEYS_H

#include "node/group/request.h"

enum added_key {
    ADDED_KEY_KNOWN,   /* nothing has changed */
    ADDED_KEY_NEW,     /* the key is new, or was only written so far (blind) and is read now */
    ADDED_KEY_REFUSED, /* the request, or all requests of the group together, have too many keys */
};

/* Make @key one of the keys of @r, and set *@at to its index there. *@group_bytes is the size of the added
 * keys of all requests of the group, and is updated. */
enum added_key added_keys_use(
    struct group_request *r, struct bytes key, bool blind, size_t *group_bytes, uint32_t *at);
/* Give @r back the keys that it was submitted with. */
void added_keys_drop(struct group_request *r, size_t *group_bytes);

#endif
