/* For tests of wb.map: a server whose schema wb belongs to the ordinary role "nodes", and one session of the
 * superuser. Role "app" has no rights on wb; both may use all tables of schema public. */
#ifndef WB_FLUSH_CATALOG_PROBE_H
#define WB_FLUSH_CATALOG_PROBE_H

#include "flush/pg/test/flusher_probe.h"

extern PGconn *catalog_session;
extern struct probe catalog_flusher; /* of role nodes */

/* Setup and teardown of the group of tests. */
int catalog_start(void **state);
int catalog_stop(void **state);
/* Setup of a test: no mappings, no entries, and the empty tables users and line. */
int catalog_reset(void **state);

/* Run @sql in the session. Returns its warnings, then "ERROR SQLSTATE message" or the first value; valid
 * until the next call. */
const char *catalog_try(const char *sql);
/* The same, but an error fails the test. */
const char *catalog_run(const char *sql);
/* Check that what catalog_try returns contains @words. */
void catalog_expect(const char *sql, const char *words);

/* SQL to run first, the arguments of a call of wb.map, and a part of its answer. */
struct map_call {
    const char *before, *arguments, *words;
};
/* Check each call, and roll it back. @level: "ERROR", "WARNING", or NULL for neither. wb.check_maps must
 * repeat a warning. */
void catalog_check_calls(const struct map_call *calls, size_t n, const char *level);
/* Check that the calls which wb.maps shows make the same mappings again. */
void catalog_check_shown_calls(void);
/* SQL that runs @sql for the numbers 1 to @n, which replace its %s. */
#define REPEAT(n, sql)                                                                                       \
    "DO $$ BEGIN FOR i IN 1 .. " #n " LOOP EXECUTE format($f$" sql "$f$, i); END LOOP; END $$"

/* What was notified, and then what was recorded, since the last call: keys, or "*" for more than a row, each
 * followed by a space. */
const char *catalog_reported(void);

/* Acquire the fence of group 0. The mappings are valid until the next call. */
struct maps *catalog_acquire(void);
/* The mappings as the session sees them, for the caller to unref. */
struct maps *catalog_read(void);

#endif
