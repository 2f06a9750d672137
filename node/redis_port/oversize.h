/* Commands that are so long that the server has skipped them. They are answered with the server's error. With
 * delete_on_refused_set, a WB.UNSET of their keys first takes their place among the connection's commands. */
#ifndef WB_NODE_REDIS_PORT_OVERSIZE_H
#define WB_NODE_REDIS_PORT_OVERSIZE_H

#include "node/redis_port/meter.h"

/* Count and log @request, as on_too_big of resp_server_config gives it. True: it has become a WB.UNSET, which
 * the caller must dispatch. False: it was answered. */
bool redis_refuse_oversize(struct redis_meter *meter, struct resp_request *request);
/* Has @request become such a WB.UNSET? */
bool redis_is_oversize(const struct resp_request *request);

#endif
