/* Compares PostgreSQL with what was read through the Redis port: strings are in `value`, hashes in
 * `fields`, in the form that docs/reference/sql.md describes. */
#ifndef WB_CLUSTER_TESTS_REDIS_ROWS_H
#define WB_CLUSTER_TESTS_REDIS_ROWS_H

#include <libpq-fe.h>

#include "cluster-tests/harness/clients/redis_call.h"

/* The content of an object: each of its parts has @value, or none exists. */
struct redis_found {
    bool found;
    struct bytes value;
};

struct redis_rows_count {
    uint64_t strings, fields;
};

/* Return whether the rows whose keys contain @common are exactly the @n @objects with the content @found.
 * *@count: the strings and fields in PostgreSQL. False: @why is the first difference, or PostgreSQL's
 * error. */
bool redis_rows_equal(PGconn *conn, const char *common, const struct redis_object *objects,
    const struct redis_found *found, unsigned n, struct redis_rows_count *count, char *why, size_t why_len);

#endif
