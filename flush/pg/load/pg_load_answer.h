/* Read the results of the loader's statements: those of SCHEMA_LOAD as a load_result, those of
 * SCHEMA_FIND_EXPIRED as keys. Every row is validated, as it may have been written by hand. */
#ifndef WB_FLUSH_PG_LOAD_ANSWER_H
#define WB_FLUSH_PG_LOAD_ANSWER_H

#include <libpq-fe.h>

#include "flush/loader.h"

/* The most bytes that the server sends for valid fields: the names and values, each with a length of 4 bytes.
 * The worst case is a name or value of one byte that is not text: 2 bytes in our format, and 8 from the
 * server (the length, \x and two digits). A score has 9 bytes in our format, and at most 28. */
enum { PG_LOAD_FIELDS_BYTES_MAX = 4 * LIMIT_LARGE_VALUE_BYTES };

struct pg_load_answer {
    struct load_result result; /* borrows from the PGresult and from the arrays below */
    uint32_t left_out;         /* rows whose values were too long for this answer; they are in `later` */
    uint32_t absent;           /* keys without a row */
    struct load_row *rows, *null_rows;
    struct bytes *later;
    struct bytes *bad;
    uint64_t *last_batches;
    struct load_page *pages;
    struct field *members; /* of all pages */
    struct buf *built;     /* storage for values and keys that had to be assembled from the PGresult */
    uint32_t n_built;
};

/* Read the answer to a load of @asked keys, in which strings were limited to @value_bytes_max bytes and
 * hashes to @fields_bytes_max. The caller may add up to @later_more keys to `later` afterwards. Returns false
 * if the columns are not those of SCHEMA_LOAD, or the fence row is invalid. Whatever the result, call
 * pg_load_answer_deinit() before PQclear(@result). */
bool pg_load_answer_read(struct pg_load_answer *a, const PGresult *result, uint32_t asked,
    uint32_t value_bytes_max, uint32_t fields_bytes_max, uint32_t later_more);
/* Like pg_load_answer_read, for the answer to SCHEMA_LIST. */
bool pg_list_answer_read(struct pg_load_answer *a, const PGresult *result);
/* ... and for the answer to SCHEMA_LIST_KEYS, in a cluster that was born with @group_count groups. */
bool pg_keys_answer_read(struct pg_load_answer *a, const PGresult *result, uint32_t group_count);
void pg_load_answer_deinit(struct pg_load_answer *a);
/* Allocate the arrays for @n rows. */
void pg_load_answer_reserve(struct pg_load_answer *a, size_t n, uint32_t later_more);
/* Read the columns of SCHEMA_LOAD_FENCE, with which all loads and lists begin. False if they are invalid. */
bool pg_load_answer_read_fence(const PGresult *result, struct load_result *out);
/* Add @key to `later`. Its bytes are borrowed, not copied. */
void pg_load_answer_add_later(struct pg_load_answer *a, struct bytes key);

/* Read the answer to SCHEMA_FIND_EXPIRED. *@keys is malloc'd for the caller, and its elements borrow from
 * @result. An answer without rows sets *@in_recovery to false. False if the columns are wrong; then
 * nothing was allocated. */
bool pg_expired_answer_read(const PGresult *result, struct bytes **keys, uint32_t *n, bool *in_recovery);

#endif
