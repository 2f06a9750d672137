/* Writes a file under a temporary name, and renames it only when it is complete and on disk. A failed export
 * thus never replaces a good file. */
#ifndef WB_TOOLS_WBCLIENT_WHOLE_FILE_H
#define WB_TOOLS_WBCLIENT_WHOLE_FILE_H

#include <stdbool.h>
#include <stdio.h>

struct whole_file {
    FILE *out;
    char *path, *partial; /* the final and the temporary name; NULL for a pipe or a device */
};

/* Returns 0 or an errno. A NULL @path means standard output. A new file is readable only by its owner; a
 * replaced file keeps its mode. */
int whole_file_open(struct whole_file *f, const char *path);
/* Returns 0 or an errno. If @complete is false, or on failure, the temporary file is removed and an earlier
 * file at the path stays. */
int whole_file_close(struct whole_file *f, bool complete);

#endif
