/* Lets a starting node wait until the host names that it listens on resolve to this machine. The name of a
 * new container appears late, and that of a restarted one may have the old address for a while. */
#ifndef WB_NODE_OWN_NAME_H
#define WB_NODE_OWN_NAME_H

#include <uv.h>

#include "node/config/config.h"

/* Run @loop until all names resolve to this machine. Returns false, with @errmsg, after name_wait_ms, or as
 * soon as a callback of the loop has set *@stop.
 *
 * For a port that listens on the name that it announces, config.listen gets the address that was found: a
 * second lookup might reach another name server, which still has the old address. */
bool own_name_wait(struct config *config, uv_loop_t *loop, const bool *stop, const struct logger *logger,
    char *errmsg, size_t len);

#endif
