/* PostgreSQL's binary timestamptz: microseconds since 2000-01-01 UTC; the largest number is 'infinity'. Pure.
 * See src/include/datatype/timestamp.h in PostgreSQL (DT_NOEND, END_TIMESTAMP, POSTGRES_EPOCH_JDATE). */
#ifndef WB_FLUSH_PG_TIME_H
#define WB_FLUSH_PG_TIME_H

#include <stdint.h>

#define PG_TIME_INFINITY       INT64_MAX
#define PG_TIME_MINUS_INFINITY INT64_MIN
/* The first microsecond that timestamptz_recv refuses: the year 294277. */
#define PG_TIME_END      INT64_C(9223371331200000000)
#define PG_TIME_EPOCH_MS UINT64_C(946684800000)

/* Convert milliseconds since 1970 (not 0) to a timestamptz. A time beyond PostgreSQL's calendar becomes
 * 'infinity': a single absurd time must not make the server refuse a whole batch. */
static inline int64_t pg_time_from_unix_ms(uint64_t ms)
{
    if (ms >= (uint64_t)(PG_TIME_END / 1000) + PG_TIME_EPOCH_MS) {
        return PG_TIME_INFINITY;
    }
    return ((int64_t)ms - (int64_t)PG_TIME_EPOCH_MS) * 1000;
}

/* Convert a timestamptz to milliseconds since 1970. 'infinity' becomes 0, which means never. A time before
 * 1970 becomes 1, the earliest value that does not mean never. */
static inline uint64_t pg_time_to_unix_ms(int64_t time)
{
    if (time == PG_TIME_INFINITY) {
        return 0;
    }
    /* Round towards the past: a time that another application has written may have microseconds. */
    int64_t ms = time / 1000 - (time % 1000 < 0 ? 1 : 0);
    if (ms <= -(int64_t)PG_TIME_EPOCH_MS) {
        return 1;
    }
    return (uint64_t)(ms + (int64_t)PG_TIME_EPOCH_MS);
}

/* Convert a finite timestamptz to microseconds since 1970, and back. */
static inline int64_t pg_time_to_unix_us(int64_t time)
{
    return time + (int64_t)PG_TIME_EPOCH_MS * 1000;
}

static inline int64_t pg_time_from_unix_us(int64_t us)
{
    return us - (int64_t)PG_TIME_EPOCH_MS * 1000;
}

#endif
