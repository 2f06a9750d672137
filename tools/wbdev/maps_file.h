/* The file of --maps: plain SQL in UTF-8, without commands of psql. */
#ifndef WB_TOOLS_WBDEV_MAPS_FILE_H
#define WB_TOOLS_WBDEV_MAPS_FILE_H

#include <libpq-fe.h>

#include "proto/base/buf.h"

enum { MAPS_ERROR_BYTES = 2048 };

struct maps_file {
    const char *path;
    struct buf sql;               /* the file's text and a NUL; the owner frees it */
    char error[MAPS_ERROR_BYTES]; /* why the last call has failed */
    bool was_read;
    bool may_fit_later; /* the failure is not one of reading the file, or of its syntax */
};

/* Read the file as it is now. A pipe, or a file that was deleted, keeps the text of the first call. */
bool maps_file_read(struct maps_file *file);
/* Run what was read last. PostgreSQL's warnings go to standard error. A signal to stop is a failure. A
 * @lock_timeout_ms of 0 is no limit. @connection is of no further use. With a second connection as @guard,
 * the file fails instead of getting into a deadlock. */
bool maps_file_run(struct maps_file *file, PGconn *connection, unsigned lock_timeout_ms, PGconn *guard);

#endif
