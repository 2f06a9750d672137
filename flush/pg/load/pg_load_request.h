/* The requests that a loader sends: a load of keys, a page of a listing, or a search for expired rows. */
#ifndef WB_FLUSH_PG_LOAD_REQUEST_H
#define WB_FLUSH_PG_LOAD_REQUEST_H

#include "flush/pg/pg_connection.h"
#include "flush/pg/load/pg_load_answer.h"
#include "proto/base/list.h"
#include "proto/maps.h"

/* The most bytes of values in one answer. To keep this bound, each of the n keys of a load may have a
 * value of 1/n of it; a running sum in SQL would cost more. A key with a longer value is reported as
 * `later`, to be loaded again among fewer keys. (A database in another encoding than UTF-8 measures fields
 * in its own, so they can be somewhat longer here.) */
enum { PG_LOAD_ANSWER_BYTES = 8 * 1024 * 1024 };

enum pg_load_kind { PG_LOAD_KEYS, PG_LOAD_LIST, PG_LOAD_EXPIRED };

struct pg_load_request {
    struct list link;         /* the owner's */
    struct flush_error error; /* the owner's */
    enum pg_load_kind kind;
    uint64_t token;
    /* PG_LOAD_KEYS */
    struct flush_identity id;
    struct buf keys; /* bytea[] */
    uint32_t n;      /* of keys */
    /* ... as last sent: */
    uint32_t asked;            /* the number of keys, from the first */
    uint32_t value_bytes_max;  /* each key's share of PG_LOAD_ANSWER_BYTES */
    uint32_t fields_bytes_max; /* the same for a hash */
    /* PG_LOAD_LIST, with `id` and `keys_max`: `keys` has the first key of the range, then the last */
    size_t first_len;
    /* PG_LOAD_EXPIRED. It has two results; the first is only that of setting the time limit. */
    uint64_t before_ms;
    uint32_t keys_max;
    bool limited; /* the first result has arrived; the owner's */
    bool refused; /* a result was an error; the owner's */
    /* For a mapped table. The range of a list has only the key to continue after. In a load, `keys_max` is
     * the most keys to ask for, or 0. */
    const struct map *map;      /* NULL: table entry */
    struct loader_table *table; /* the owner's */
    unsigned results_due;       /* the owner's */
    bool unreadable;            /* a load of the first key alone has failed */
};

/* @keys is borrowed until return; at most LIMIT_REQUEST_KEYS. Heap object, as the next. */
struct pg_load_request *pg_load_request_keys(
    uint64_t token, const struct flush_identity *id, const struct bytes *keys, uint32_t n);
struct pg_load_request *pg_load_request_list(
    uint64_t token, const struct flush_identity *id, const struct load_range *range);
struct pg_load_request *pg_load_request_expired(uint64_t token, uint64_t before_ms, uint32_t keys_max);
/* Direct @r to the table of @map, with a reference to its owner. Returns @r. */
struct pg_load_request *pg_load_request_for_table(struct pg_load_request *r, const struct map *map);
void pg_load_request_free(struct pg_load_request *r);

/* Queue the preparation of the statements that requests execute: five results. @sql is indexed by enum
 * schema_sql. */
void pg_load_request_prepare(struct pg_connection *c, const char *const *sql);
/* Send a load of at most @keys_max (not 0) of its keys, or a search with the time limit @limit, such as
 * "2000ms". A load may be sent again, but not with more keys than before. */
void pg_load_request_send(
    struct pg_load_request *r, struct pg_connection *c, uint32_t keys_max, const char *limit);
/* Queue SCHEMA_BEGIN_TABLE_READ. A @timeout_ms of 0 leaves that of the session. */
void pg_load_request_begin_table(struct pg_connection *c, unsigned timeout_ms);
/* Set `asked`, to at most @keys_max, and each key's share of the answer. */
void pg_load_request_ask_for(struct pg_load_request *r, uint32_t keys_max);
/* Add the three parameters that find the fence row. */
void pg_load_request_add_identity(const struct pg_load_request *r, struct pg_params *ps);
/* Add the keys that were not sent to `later`. They are borrowed from @r. */
void pg_load_request_add_unsent(const struct pg_load_request *r, struct pg_load_answer *answer);

#endif
