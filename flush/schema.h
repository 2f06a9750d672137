/* The SQL that nodes execute, for a schema of any name. The texts are in flush/sql/, with their parameters
 * and results; the build embeds them. Pure. */
#ifndef WB_FLUSH_SCHEMA_H
#define WB_FLUSH_SCHEMA_H

#include <stdbool.h>

/* This code creates schemas of SCHEMA_VERSION. It works with every schema from SCHEMA_VERSION_BASE upward
 * whose meta.readable_from is at most SCHEMA_VERSION. */
enum { SCHEMA_VERSION_BASE = 4, SCHEMA_VERSION = 10 };
/* The first version with the columns quarantine.sums, quarantine.type and entry.type. */
enum { SCHEMA_VERSION_SUMS = 7 };

/* The first version with the tables dropped and sequence_mark. */
enum { SCHEMA_VERSION_DROPPED = 9 };
enum { SCHEMA_VERSION_CHECK_ALTERED = 9 };

/* How long a migration step waits for a lock. It is short because other sessions queue behind the waiting
 * step. */
enum { SCHEMA_STEP_LOCK_TIMEOUT_MS = 500 };

#define SCHEMA_DEFAULT_NAME "wb"

/* One SQL statement each, marked with its name in flush/sql/. */
enum schema_sql {
    /* statements/claim.sql */
    SCHEMA_SELECT_SERVER,
    SCHEMA_CLAIM_LOCK,
    SCHEMA_SCHEMA_EXISTS,
    SCHEMA_CREATE_SCHEMA,
    SCHEMA_BEGIN_IF_EMPTY,
    SCHEMA_SELECT_META,
    SCHEMA_SELECT_STATE,
    SCHEMA_SELECT_STATE_LOCKED,
    SCHEMA_DELETE_STATE,
    SCHEMA_DELETE_QUARANTINE,
    SCHEMA_INSERT_STATE,
    SCHEMA_NOTE_ADOPT_FLAG,
    /* statements/fence.sql */
    SCHEMA_END_HOLDERS,
    SCHEMA_MARK_BACKEND,
    SCHEMA_ADD_FENCES,
    SCHEMA_ACQUIRE_FENCE,
    SCHEMA_SELECT_FENCE,
    SCHEMA_SURVEY_FENCES,
    SCHEMA_OPEN_MAPS,
    SCHEMA_FETCH_MAPS,
    /* statements/flush.sql */
    SCHEMA_BEGIN,
    SCHEMA_COMMIT,
    SCHEMA_ADVANCE,
    SCHEMA_ADVANCE_BATCH,
    SCHEMA_CONFIRM_RESTING,
    SCHEMA_UPSERT,
    SCHEMA_UPSERT_HASHES,
    SCHEMA_UPSERT_TYPED,
    SCHEMA_INSERT_NEW,
    SCHEMA_DELETE,
    SCHEMA_CONSTRAINTS_IMMEDIATE,
    SCHEMA_ISOLATE,
    SCHEMA_TRIM_QUARANTINE,
    SCHEMA_UPSERT_QUARANTINE,
    SCHEMA_UPDATE_QUARANTINE_SUMS,
    SCHEMA_RECORD_DROPPED,
    SCHEMA_UPKEEP,
    /* statements/identify.sql */
    SCHEMA_IDENTIFY_SERVER,
    SCHEMA_FETCH_SERVER,
    SCHEMA_PROBE_STUCK,
    /* statements/load.sql */
    SCHEMA_LOAD_SETUP,
    SCHEMA_LOAD_FENCE,
    SCHEMA_BEGIN_TABLE_READ,
    SCHEMA_TRUST_POLICIES,
    SCHEMA_LOAD,
    SCHEMA_LIST,
    SCHEMA_LIST_KEYS,
    SCHEMA_LIMIT_TIME,
    SCHEMA_FIND_EXPIRED,
    /* statements/locks.sql */
    SCHEMA_LOCK_ENTRIES,
    /* statements/migrate.sql */
    SCHEMA_CATALOG_PATH,
    SCHEMA_MIGRATION_LOCK,
    /* statements/tables.sql */
    SCHEMA_CHECK_UNCHANGED,
    SCHEMA_CHECK_ALTERED,
    SCHEMA_TABLE_SETTINGS,
    /* statements/watch.sql */
    SCHEMA_LISTEN,
    SCHEMA_WATCHED,
    SCHEMA_WATCHED_MAPS,
    SCHEMA_KEEP_CHANGES,
    SCHEMA_READ_CHANGES,
    SCHEMA_ASK_LEASE,
    SCHEMA_IN_RECOVERY,
    /* statements/server.sql */
    SCHEMA_CROWDED_OUT,
    SCHEMA_PROBE_SESSIONS,
    SCHEMA_OLD_SNAPSHOT,
    SCHEMA_HAS_COUNTS,
    SCHEMA_YOUNG_IDS,
    SCHEMA_COUNTS,
    SCHEMA_SQL_COUNT,
};

/* Whether PostgreSQL can use this name, in quotes, without truncating it: 1 to 63 bytes. */
bool schema_name_valid(const char *schema);

/* The text of @which for the valid name @schema. malloc'd for the caller. Cannot fail. */
char *schema_sql(enum schema_sql which, const char *schema);

/* Return the NOTIFY channel for changes by other applications: "wbcache_" and the schema's name. If that is
 * too long for a channel, the name is shortened and a hash of it is appended. malloc'd for the caller. */
char *schema_channel(const char *schema);

/* Return one statement that creates all objects of SCHEMA_VERSION in the empty schema @schema. malloc'd for
 * the caller. */
char *schema_create_sql(const char *schema);

/* Return one statement that migrates a schema from version @to_version - 1 to @to_version. The step to
 * SCHEMA_VERSION_BASE creates the schema. malloc'd for the caller; NULL if there is no such step. */
char *schema_step_sql(int to_version, const char *schema);

/* SQL for psql that migrates a schema from @from_version to this version. Each step is a transaction: in one
 * for all, a step could hold the lock that a flush waits for, while a later step waits for that flush.
 * malloc'd for the caller; NULL unless SCHEMA_VERSION_BASE <= @from_version < SCHEMA_VERSION. */
char *schema_migration_sql(int from_version, const char *schema);

/* SQL for psql that creates @schema with an owner of its own, and lets @nodes_role flush to it. malloc'd for
 * the caller. */
char *schema_install_sql(const char *schema, const char *nodes_role);

/* The quoted name of the schema, or of its table @table unless that is NULL. malloc'd for the caller. */
char *schema_quoted(const char *schema, const char *table);

#endif
