/* How `wbdev --health` learns that another wbdev is ready. That wbdev binds a socket in Linux's abstract
 * namespace, named after its plain port. Like the port, the name belongs to one network namespace, and
 * vanishes with the process: a container that was killed leaves no stale sign. */
#ifndef WB_TOOLS_WBDEV_HEALTH_H
#define WB_TOOLS_WBDEV_HEALTH_H

#include "tools/wbdev/wbdev.h"

/* Be healthy from now on, until the process ends. Complains on failure. */
bool health_declare(const struct settings *settings);
/* Is the wbdev with the address and the plain port of @settings healthy? Complains if not. */
bool health_check(const struct settings *settings);

#endif
