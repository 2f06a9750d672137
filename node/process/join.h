/* The step before a node's start: find out the node's id and the list of members, from the data folder and
 * from other nodes. This is how a new node learns its addresses, and how a removed node ends before it opens
 * a port. Nothing is written to disk here, so after an interruption the next start simply asks again. */
#ifndef WB_NODE_JOIN_H
#define WB_NODE_JOIN_H

#include <uv.h>

#include "node/config/config.h"
#include "raft/disk/data_dir.h"

/* The member that a node without node sections asks first, or NULL. */
const char *join_first_address(const struct config *config);

/* Read the data folder into @out, and take the node's id from it if @config has none. Returns false, with
 * @errmsg, if the folder cannot be used, or if neither the folder nor @config says which node this is and
 * where the other nodes are. */
bool join_read_folder(struct config *config, struct data_dir_contents *out, char *errmsg, size_t len);

/* Update @folder->copy by asking other nodes, if they may have a newer list. A node that cannot start without
 * an answer keeps asking for 30 seconds, or until a callback of @loop sets *@stop. Returns false, with
 * @errmsg, if such a node has received no list. */
bool join_ask_nodes(const struct config *config, struct data_dir_contents *folder, uv_loop_t *loop,
    const bool *stop, const struct logger *logger, char *errmsg, size_t len);

#endif
