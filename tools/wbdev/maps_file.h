/* The file of --maps: plain SQL in UTF-8, without commands of psql. Both functions complain on failure. */
#ifndef WB_TOOLS_WBDEV_MAPS_FILE_H
#define WB_TOOLS_WBDEV_MAPS_FILE_H

#include <libpq-fe.h>

#include "proto/base/buf.h"

/* Fill the empty @sql with the file's text and a NUL. The caller frees @sql, also after a failure. */
bool maps_file_read(const char *path, struct buf *sql);
/* Run @sql. PostgreSQL's warnings go to standard error. A signal to stop is a failure. */
bool maps_file_run(const char *path, const struct buf *sql, PGconn *connection);

#endif
