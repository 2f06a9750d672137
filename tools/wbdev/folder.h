/* The folder for the data and logs of the nodes and of the private PostgreSQL. */
#ifndef WB_TOOLS_WBDEV_FOLDER_H
#define WB_TOOLS_WBDEV_FOLDER_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

struct folder {
    char path[PATH_MAX]; /* absolute */
    pid_t cleaner;       /* the process that deletes a temporary folder; 0: none */
    int cleaner_pipe;
};

/* Create or open @path, and lock it. If @path is NULL, make a temporary folder, which is deleted even if
 * wbdev is killed. Complains on failure. */
bool folder_open(struct folder *folder, const char *path);
/* Call this when the servers have ended. */
void folder_close(struct folder *folder);

#endif
