/* The parameters and the results of the statements in flush/tables/table_read.h. */
#ifndef WB_FLUSH_PG_LOAD_TABLE_H
#define WB_FLUSH_PG_LOAD_TABLE_H

#include "flush/pg/load/pg_load_request.h"

/* Add a text[] to @ps for each of the first @n_arrays columns of the first @n keys of @r. The parameters
 * borrow from the empty @arrays, which the caller releases. */
void pg_load_table_add_keys(
    const struct pg_load_request *r, uint32_t n, struct buf *arrays, uint32_t n_arrays, struct pg_params *ps);

/* Each of the next four functions queues one statement for a request that has a mapping. @fence is the text
 * of SCHEMA_LOAD_FENCE, and @name is the name of the prepared load. */
void pg_load_table_prepare(
    const struct pg_load_request *r, struct pg_connection *c, const char *name, const char *fence);
/* Load at most @keys_max keys. If the first key is unreadable, load none, which reads only the fence row. */
void pg_load_table_send_keys(
    struct pg_load_request *r, struct pg_connection *c, const char *name, uint32_t keys_max);
void pg_load_table_send_list(const struct pg_load_request *r, struct pg_connection *c, const char *fence);
void pg_load_table_send_expired(const struct pg_load_request *r, struct pg_connection *c,
    const struct pg_expired_place *last, bool reads_ctid);

/* Read the answer to a load, a listing or a search, like pg_load_answer_read(). The answer also borrows from
 * @r. The keys that a search has found are in `later`. */
bool pg_load_table_read(struct pg_load_answer *a, const struct pg_load_request *r, const PGresult *result);

#endif
