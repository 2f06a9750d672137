/* Read commands line by line: on a terminal with editing and history, or from a pipe. */
#ifndef WB_TOOLS_WBCLIENT_REPL_H
#define WB_TOOLS_WBCLIENT_REPL_H

#include "proto/base/bytes.h"
#include "tools/wbclient/session.h"

/* Both return an exit code. repl_pipe returns the highest code of all commands; repl_interactive ignores the
 * commands' codes. */
int repl_interactive(struct session *s);
int repl_pipe(struct session *s);

bool repl_is_quit(struct bytes word);

#endif
