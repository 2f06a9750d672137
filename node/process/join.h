/* What comes before a node's start: it finds out its id and the list of members, from its folder and from
 * other nodes. So a new node learns its addresses, and a removed one ends before it opens a port. Nothing is
 * written here: after an interruption the next start asks again. */
#ifndef WB_NODE_JOIN_H
#define WB_NODE_JOIN_H

#include <uv.h>

#include "node/config/config.h"
#include "raft/disk/data_dir.h"

/* Read the folder into @out, and take the id from there if @config has none. False, with @errmsg: the folder
 * cannot be used, or neither it nor @config says which node this is and where the others are. */
bool join_read_folder(struct config *config, struct data_dir_contents *out, char *errmsg, size_t len);

/* Bring @folder->copy up to date, if other nodes may know more. A node that cannot start without an answer
 * tries for a while, or until a callback of @loop sets *@stop. False, with @errmsg: it has got none. */
bool join_ask_nodes(const struct config *config, struct data_dir_contents *folder, uv_loop_t *loop,
    const bool *stop, const struct logger *logger, char *errmsg, size_t len);

#endif
