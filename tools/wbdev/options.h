/* The options of wbdev, and the environment variables that stand for them. */
#ifndef WB_TOOLS_WBDEV_OPTIONS_H
#define WB_TOOLS_WBDEV_OPTIONS_H

#include "tools/wbdev/wbdev.h"

enum { EXIT_USAGE = 2 };

/* Fill the zeroed @out, which borrows from @argv and the environment. Removes the options' variables from the
 * environment, so that a wbdev below this one does not inherit them. Returns an exit status, or -1 to go
 * on. */
int options_parse(int argc, char **argv, struct settings *out);
/* The name of the option that chooses @port, which is before PORT_PEER. */
const char *options_port_name(enum port port);

#endif
