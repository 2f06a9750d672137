/* A file that gets its name only when it is complete and on disk. */
#ifndef WB_TOOLS_WBCLIENT_WHOLE_FILE_H
#define WB_TOOLS_WBCLIENT_WHOLE_FILE_H

#include <stdbool.h>
#include <stdio.h>

struct whole_file {
    FILE *out;
    char *path, *partial; /* NULL: a pipe or a device, which is written directly */
};

/* Both return 0 or an errno. @path NULL: standard output. A new file can be read by its owner only. */
int whole_file_open(struct whole_file *f, const char *path);
/* Without @complete, or on failure, an earlier file of that name stays. */
int whole_file_close(struct whole_file *f, bool complete);

#endif
