/* The requests that a loader sends: a load of keys, a page of a listing, pages of members, or a search
 * for expired rows. */
#ifndef WB_FLUSH_PG_LOAD_REQUEST_H
#define WB_FLUSH_PG_LOAD_REQUEST_H

#include "flush/pg/pg_connection.h"
#include "flush/pg/load/pg_load_answer.h"
#include "proto/base/list.h"
#include "proto/maps/maps.h"

/* The most bytes of values in one answer. Each of the n keys of a load may use 1/n of this limit, which is
 * cheaper to enforce in SQL than a running sum. A key with a longer value is reported in `later`, to be
 * loaded again among fewer keys, or alone: a single key may exceed the limit. (A database whose encoding is
 * not UTF-8 measures the fields in its own encoding, so an answer can be somewhat longer.) */
enum { PG_LOAD_ANSWER_BYTES = 8 * 1024 * 1024 };

enum pg_load_kind {
    PG_LOAD_KEYS,
    PG_LOAD_LIST,
    PG_LOAD_LIST_KEYS,
    PG_LOAD_EXPIRED,
    PG_LOAD_MEMBERS,
    PG_LOAD_CHANGES /* has only a token: the watcher keeps the question */
};

/* Where a search for expired rows has ended: the expiry and the ctid of its last row. An index keeps rows
 * with the same expiry in the order of their ctids, so going on from here needs no sorting. But a scan cannot
 * begin at a ctid: it reads the earlier rows with that expiry again. */
struct pg_expired_place {
    bool known;
    int64_t time; /* as in pg_time.h */
    uint8_t ctid[6];
    uint64_t ties;    /* the rows found so far with this expiry */
    size_t row_bytes; /* the average memory of a row in the last result */
};

struct pg_load_request {
    struct list link;         /* in one of the loader's lists */
    struct flush_error error; /* why the request has failed; set by the loader */
    bool repeated;            /* a session has ended under the request; set by the loader */
    enum pg_load_kind kind;
    uint64_t token;
    /* PG_LOAD_KEYS */
    struct flush_identity id;
    struct buf lineage; /* int4[]: the group and its ancestors */
    struct buf keys;    /* bytea[] */
    uint32_t n;         /* the number of keys */
    /* PG_LOAD_KEYS, as it was last sent */
    uint32_t asked;            /* only the first `asked` keys were sent */
    uint32_t value_bytes_max;  /* each key's share of PG_LOAD_ANSWER_BYTES */
    uint32_t fields_bytes_max; /* that share, for a hash */
    /* PG_LOAD_LIST, which also uses `id` and `keys_max`. `keys` holds the range's first key, of `first_len`
     * bytes, followed by its last key. PG_LOAD_LIST_KEYS has no last key. */
    size_t first_len;
    /* PG_LOAD_EXPIRED. A search has two results; the first only confirms that the time limit is set. */
    uint64_t before_ms;
    uint32_t keys_max;
    bool goes_on;
    bool limited; /* the first result has arrived; set by the loader */
    bool refused; /* a result was an error; set by the loader */
    /* PG_LOAD_MEMBERS, which has the fields of PG_LOAD_KEYS, and the rows of a page in `rows_max`. */
    struct buf after; /* a load_page.after, or empty */
    uint32_t rows_max;
    /* For a mapped table. In a listing, `keys` holds only the key to continue after. In a load, `keys_max`
     * limits how many keys are sent; 0 means no limit. */
    const struct map *map;      /* NULL: table entry */
    struct loader_table *table; /* set by the loader */
    unsigned results_due;       /* results that the loader still expects */
    bool flat;                  /* it is sent as table_read_flat_load_sql; set by the loader */
    bool single;                /* only its first key is sent (table_read.h); set by the loader */
    bool unreadable;            /* the first key has failed when loaded alone, and will be reported as bad */
};

/* These four functions return a heap object. @keys (at most LIMIT_REQUEST_KEYS) and @range are copied. */
struct pg_load_request *pg_load_request_create(enum pg_load_kind kind, uint64_t token);
struct pg_load_request *pg_load_request_keys(
    uint64_t token, const struct flush_identity *id, const struct bytes *keys, uint32_t n);
struct pg_load_request *pg_load_request_list(
    uint64_t token, const struct flush_identity *id, const struct load_range *range);
struct pg_load_request *pg_load_request_expired(uint64_t token, struct expired_page page);
/* Make @r a request for the table of @map, and take a reference to map->owner. Returns @r. */
struct pg_load_request *pg_load_request_for_table(struct pg_load_request *r, const struct map *map);
void pg_load_request_free(struct pg_load_request *r);
/* The first @n keys of a load, borrowed from @r. The array is malloc'd for the caller. */
struct bytes *pg_load_request_first_keys(const struct pg_load_request *r, uint32_t n);

/* Queue the preparation of the statements that requests execute: one result each. @sql is indexed by enum
 * schema_sql. */
void pg_load_request_prepare(struct pg_connection *c, const char *const *sql);
/* Send a load or a listing for table entry. A load asks for at most @keys_max (not 0) of its keys; it may be
 * sent again, but not with more keys than before. */
void pg_load_request_send(struct pg_load_request *r, struct pg_connection *c, uint32_t keys_max);
/* Send a search of table entry, with the time limit @limit, such as "2000ms". */
void pg_load_request_send_search(const struct pg_load_request *r, struct pg_connection *c, const char *limit,
    const struct pg_expired_place *last);
/* Add the two parameters that say where the search @r begins. The previous search has ended at @last. */
void pg_load_request_add_place(
    const struct pg_load_request *r, const struct pg_expired_place *last, struct pg_params *ps);
/* Return how many rows the search @r asks for: about as many as it must read again, in whole pages. So the
 * rows of one instant are read a few times each, and not once for each page. */
uint32_t pg_load_request_search_rows(const struct pg_load_request *r, const struct pg_expired_place *last);
/* Note where the search @r has ended, by the last two columns of its @result. */
void pg_load_request_note_place(
    const struct pg_load_request *r, const PGresult *result, struct pg_expired_place *last);
/* Queue SCHEMA_BEGIN_TABLE_READ. A @timeout_ms of 0 keeps the session's statement timeout. */
void pg_load_request_begin_table(struct pg_connection *c, unsigned timeout_ms);
/* Set `asked`, to at most @keys_max, and each key's share of the answer. */
void pg_load_request_ask_for(struct pg_load_request *r, uint32_t keys_max);
/* Add the three parameters that find the fence row. */
void pg_load_request_add_identity(const struct pg_load_request *r, struct pg_params *ps);
/* Add the keys that were not sent to `later`. They are borrowed from @r. */
void pg_load_request_add_unsent(const struct pg_load_request *r, struct pg_load_answer *answer);

#endif
