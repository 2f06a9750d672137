/* The parameters of one statement, in PostgreSQL's binary format and in libpq's arrays. Pure. */
#ifndef WB_FLUSH_PG_PARAMS_H
#define WB_FLUSH_PG_PARAMS_H

#include <libpq-fe.h>

#include "flush/pg/pg_array.h"
#include "proto/base/check.h"
#include "proto/limits.h"

/* The object IDs of types beside those of pg_array.h, from PostgreSQL's pg_type.dat. */
enum {
    PG_OID_TID = 27,
    PG_OID_BOOL_ARRAY = 1000,
    PG_OID_BYTEA_ARRAY = 1001,
    PG_OID_INT4_ARRAY = 1007,
    PG_OID_TEXT_ARRAY = 1009,
    PG_OID_INT8_ARRAY = 1016,
    PG_OID_TIMESTAMPTZ_ARRAY = 1185,
    PG_OID_UUID = 2950
};

enum { PG_PARAMS_MAX = 374 }; /* a mapped table has one for each field, and up to three for a counter */

/* Initialize it with n = 0. Do not copy the struct: `values` points into `numbers`. */
struct pg_params {
    int n;
    Oid types[PG_PARAMS_MAX];
    const char *values[PG_PARAMS_MAX]; /* NULL: SQL's NULL */
    int lengths[PG_PARAMS_MAX];
    int formats[PG_PARAMS_MAX];
    uint8_t numbers[PG_PARAMS_MAX][8];
};

/* Add a value, which is borrowed until the statement has been queued. */
static inline void pg_params_bytes(struct pg_params *ps, Oid type, struct bytes value)
{
    CHECK(ps->n < PG_PARAMS_MAX && value.len <= INT32_MAX);
    ps->types[ps->n] = type;
    ps->values[ps->n] = value.len == 0 ? "" : (const char *)value.data;
    ps->lengths[ps->n] = (int)value.len;
    ps->formats[ps->n] = 1; /* binary */
    ps->n++;
}

static inline void pg_params_text(struct pg_params *ps, const char *text)
{
    pg_params_bytes(ps, PG_OID_TEXT, bytes_from_text(text));
}

static inline void pg_params_uuid(struct pg_params *ps, const uint8_t cluster_id[CLUSTER_ID_BYTES])
{
    pg_params_bytes(ps, PG_OID_UUID, bytes_of(cluster_id, CLUSTER_ID_BYTES));
}

static inline void pg_params_null(struct pg_params *ps, Oid type)
{
    pg_params_bytes(ps, type, bytes_of(NULL, 0));
    ps->values[ps->n - 1] = NULL;
}

/* Add a number of @len bytes; @type may be any that PostgreSQL sends as a number. */
static inline void pg_params_number(struct pg_params *ps, Oid type, uint64_t v, size_t len)
{
    CHECK(ps->n < PG_PARAMS_MAX && len <= 8);
    uint8_t *number = ps->numbers[ps->n];
    for (size_t i = 0; i < len; i++) {
        number[i] = (uint8_t)(v >> 8 * (len - 1 - i));
    }
    pg_params_bytes(ps, type, bytes_of(number, len));
}

static inline void pg_params_bool(struct pg_params *ps, bool v)
{
    pg_params_number(ps, PG_OID_BOOL, v ? 1 : 0, 1);
}

static inline void pg_params_int4(struct pg_params *ps, uint32_t v)
{
    pg_params_number(ps, PG_OID_INT4, v, 4);
}

static inline void pg_params_int8(struct pg_params *ps, uint64_t v)
{
    pg_params_number(ps, PG_OID_INT8, v, 8);
}

/* @time is a timestamptz in the format of pg_time.h. */
static inline void pg_params_time(struct pg_params *ps, int64_t time)
{
    pg_params_number(ps, PG_OID_TIMESTAMPTZ, (uint64_t)time, 8);
}

#endif
