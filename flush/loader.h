/* How the node reads keys from the database that are not in memory. */
#ifndef WB_FLUSH_LOADER_H
#define WB_FLUSH_LOADER_H

#include "flush/changes.h"
#include "flush/flush.h"
#include "proto/fields.h"

struct load_row {
    struct bytes key;       /* borrowed until the event returns */
    struct bytes value;     /* for a hash: its encoded fields (proto/fields.h), already validated */
    uint8_t type;           /* enum value_type */
    uint64_t version;       /* 0 for a row of a mapped table that has no version */
    uint64_t expires_at_ms; /* 0: never */
    /* Only in load_result.null_rows: the row is marked as deleted. With map.keeps_columns it has a value. */
    bool hidden;
};

/* Rows of one mapped collection, in the order of the table's index. */
struct load_page {
    /* The name of each member, spelled as in a key, and the text of its score or value. The text is empty in
     * a set. Rows that have no key, whose value is NULL, or that are marked as deleted are left out. So a
     * page may be empty although another follows; also if its values did not fit beside those of others. */
    const struct field *members;
    uint32_t n;
    struct bytes after; /* where the next page begins; data is NULL if there is none */
    bool too_large;     /* only for a hash: its values exceed LIMIT_VALUE_BYTES, and were left out */
};

/* The result of one load: the rows that exist, in any order, and the fence row from the same SQL snapshot.
 * A key that is in none of the four arrays has no row. A load never puts all its keys into `later`, unless a
 * standby answered. Expired rows are included. All keys are borrowed until the event returns. */
struct load_result {
    const struct load_row *rows;
    uint32_t n;
    const struct bytes *later; /* load them again: their values did not fit into this result */
    uint32_t later_n;
    /* Keys whose rows are invalid, and so were not written by this cache: the value is missing or too long,
     * the fields are not a hash, or the version is below 1. */
    const struct bytes *bad;
    uint32_t bad_n;
    /* Rows whose keys do not exist for clients: rows that are marked as deleted, and rows of a string mapping
     * whose value is NULL. */
    const struct load_row *null_rows;
    uint32_t null_rows_n;
    /* The database has a fence row of this cluster and group count that describes this group
     * (flush_describing_group). */
    bool fence_found;
    bool in_recovery; /* a standby answered: treat it like an outage, and ignore the rest */
    uint64_t last_batch;
    uint64_t maps_generation;
    /* Only for list_keys. */
    const uint64_t *last_batches; /* of each fence row, if fence_found */
    uint32_t n_last_batches;      /* at least the number of groups at birth */
    /* Only for load_members: one for each key, in their order. */
    const struct load_page *pages;
    /* Only for read_changes, which sets nothing else. */
    const struct changes_answer *changes;
};

/* The first @rows_max keys from @first to @last, both included, in the order of bytes_compare. */
struct load_range {
    struct bytes first, last;
    uint32_t rows_max;
};

/* A page of the rows that expired before @before_ms (since 1970), the earliest first. */
struct expired_page {
    uint64_t before_ms;
    uint32_t keys_max;
    /* Begin behind the last row that the previous search of this table has found. A few rows may be passed
     * over, or found twice. Among thousands of rows with one expiry, the answer may then have the keys of
     * several pages; only the last page of all is short. */
    bool goes_on;
};

/* Each load is followed by exactly one `loaded` or `load_failed`, never from within the call. @token is the
 * value that the caller passed. */
struct loader_events {
    void (*loaded)(void *data, uint64_t token, const struct load_result *result);
    void (*load_failed)(void *data, uint64_t token, const struct flush_error *error);
    /* The result of find_expired: @n borrowed keys, of any group. @n is also 0 if the search failed. */
    void (*expired_found)(void *data, uint64_t token, const struct bytes *keys, uint32_t n);
    /* A notification has come, which the next read_changes will report. May be NULL. */
    void (*changes_notified)(void *data);
};

struct loader_ops {
    /* Load @keys (all different, at most LIMIT_REQUEST_KEYS; borrowed until return). The fence row of
     * @id->group is read by the same statement. Several loads may be pending, and finish in any order. */
    void (*load)(
        void *loader, uint64_t token, const struct flush_identity *id, const struct bytes *keys, uint32_t n);
    /* Find the keys of @page, of any group. Followed by expired_found, without keys if the database is down
     * or a standby. Rows that a load would call bad are left out. */
    void (*find_expired)(void *loader, uint64_t token, struct expired_page page);
    /* List the rows of @range (borrowed until return), of any group. The events are those of a load, but the
     * rows are sorted, and have only key, type and expiry. Keys longer than LIMIT_KEY_BYTES are left out. */
    void (*list)(
        void *loader, uint64_t token, const struct flush_identity *id, const struct load_range *range);
    /* Like list, but for the first @rows_max keys from @first on, and cheaper: the rows have only their keys.
     * The fence rows of all groups are read. */
    void (*list_keys)(
        void *loader, uint64_t token, const struct flush_identity *id, struct bytes first, uint32_t rows_max);
    /* Ask what others have changed. @question is borrowed until return. Only one may be pending. */
    void (*read_changes)(void *loader, uint64_t token, const struct changes_question *question);

    /* The next three calls are load, find_expired and list for the table of @map, which must not be broken.
     * The loader takes a reference to map->owner. Rows that are marked as deleted, or that have no key
     * (maps.h), count as absent. An error in one table fails no request for another table. */
    void (*load_table)(void *loader, uint64_t token, const struct flush_identity *id, const struct map *map,
        const struct bytes *keys, uint32_t n);
    void (*find_expired_in_table)(
        void *loader, uint64_t token, const struct map *map, struct expired_page page);
    /* List up to @rows_max rows after the key @after (empty: from the start), in an order that is fixed for
     * the table. In the result, `later` has the key to continue after; it is empty at the end of the
     * table. */
    void (*list_table)(void *loader, uint64_t token, const struct flush_identity *id, const struct map *map,
        struct bytes after, uint32_t rows_max);
    /* Load up to @rows_max rows of each of the @n different collections @keys, which are of @map. If
     * @after.data is not NULL, @n is 1, and @after is from the previous page. The result has `pages`. */
    void (*load_members)(void *loader, uint64_t token, const struct flush_identity *id, const struct map *map,
        const struct bytes *keys, uint32_t n, struct bytes after, uint32_t rows_max);
};

#endif
