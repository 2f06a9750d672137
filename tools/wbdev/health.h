/* How `wbdev --health` asks another wbdev. That wbdev listens on a socket in Linux's abstract namespace,
 * named after its plain port. Like the port, the name belongs to one network namespace, and vanishes with the
 * process: a container that was killed leaves no stale sign. */
#ifndef WB_TOOLS_WBDEV_HEALTH_H
#define WB_TOOLS_WBDEV_HEALTH_H

#include "tools/wbdev/nodes.h"

/* Open *@listener, which stays open until the process ends. Complains on failure. */
bool health_listen(const struct settings *settings, int *listener);
/* Tell the checks that wait at @listener whether @nodes have a leader. */
void health_answer(int listener, struct nodes *nodes);
/* Is the wbdev with the address and the plain port of @settings healthy? Complains if not. */
bool health_check(const struct settings *settings);

#endif
