/* The addresses of a cluster's nodes, in the order in which they became known. The rest of wbbench identifies
 * a node by its index in this list. Pure. */
#ifndef WB_TOOLS_WBBENCH_NODE_LIST_H
#define WB_TOOLS_WBBENCH_NODE_LIST_H

#include "proto/base/bytes.h"
#include "proto/limits.h"

enum { NODE_NONE = -1, NODE_ADDRESS_BYTES = 300 };

struct node_list {
    unsigned n;
    char addresses[LIMIT_NODES][NODE_ADDRESS_BYTES]; /* HOST:PORT */
};

/* Parse "HOST:PORT,HOST:PORT,...". Returns false if the list is empty or too long, or an address is too
 * long. */
bool node_list_init(struct node_list *l, const char *text);
/* Returns the index of @address, which is added if it is new. Returns NODE_NONE if the list is full, or the
 * address is empty, too long or contains a NUL byte. */
int node_list_add(struct node_list *l, struct bytes address);

#endif
