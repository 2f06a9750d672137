/* The private PostgreSQL. */
#ifndef WB_TOOLS_WBDEV_POSTGRES_H
#define WB_TOOLS_WBDEV_POSTGRES_H

#include "tools/wbdev/child.h"
#include "tools/wbdev/folder.h"
#include "tools/wbdev/wbdev.h"

struct postgres {
    struct child process;
    char url[160];
};

/* Start the server as @settings say, with its data in @folder, and wait until it takes connections. Complains
 * on failure, which includes a signal to stop. */
bool postgres_start(struct postgres *pg, const struct folder *folder, const struct settings *settings);
/* Stop what runs, also after a failed start. Without @keep_data there is no last checkpoint. */
void postgres_stop(struct postgres *pg, bool keep_data);

#endif
