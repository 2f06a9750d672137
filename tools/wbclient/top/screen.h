/* The full-screen mode of `top`, on ncurses. */
#ifndef WB_TOOLS_WBCLIENT_TOP_SCREEN_H
#define WB_TOOLS_WBCLIENT_TOP_SCREEN_H

#include "tools/wbclient/session.h"
#include "tools/wbclient/top/page.h"

/* Show @page, which must have a sample, and update it until the user quits or s->signal is set. Returns
 * false, having shown nothing, if the terminal cannot position its cursor. */
bool top_screen_run(struct session *s, struct top_page *page, unsigned interval_ms);

#endif
