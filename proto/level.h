/* Feature levels. A group's level says what its log entries mean and what its snapshots contain. It rises by
 * a log entry, and only when every node can run the new one; so releases can be mixed, and every entry keeps
 * the meaning that it had when it was written. docs/architecture.md says how to add a level. */
#ifndef WB_PROTO_LEVEL_H
#define WB_PROTO_LEVEL_H

#include <stdint.h>

enum {
    /* A log without a level. Every release can run it. */
    LEVEL_MIN = 1,
    /* Session ids depend on the cluster's id. Replicas compare their states. */
    LEVEL_STATE_CHECKS = 2,
    /* Keys can be rows of the application's tables (maps.h). */
    LEVEL_TABLES = 3,
    /* Group 0 can have a list of nodes (members.h), and the voters of groups can change. */
    LEVEL_MEMBERS = 4,
    /* Locked rows are set aside; new rows overwrite none; a rewind keeps deletes in order; more key types. */
    LEVEL_SHARED_TABLES = 5,
    /* New clusters begin here: every release that speaks this peer protocol can run it. */
    LEVEL_OF_GENESIS = 2,
};

/* Functions, so that the linker can give a test build one more level. */

/* The highest level that this build can run. */
uint32_t level_max(void);
/* The version to which the SQL schema is migrated before @level is in force. */
int level_schema_version(uint32_t level);

#endif
