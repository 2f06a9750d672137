/* Feature levels. A group's level determines what its log entries mean and what its snapshots contain. The
 * level rises by a log entry, and only when every node can run the new level. Nodes of different releases can
 * therefore work together, and every entry keeps the meaning that it had when it was written.
 * docs/internals/contributing.md says how to add a level. */
#ifndef WB_PROTO_LEVEL_H
#define WB_PROTO_LEVEL_H

#include <stdint.h>

/* Code tests the name of the feature that it needs, never a number or a LEVEL_RELEASE_*. */
enum {
    /* The level of a log in which no entry has set a level. Every release can run this level. */
    LEVEL_MIN = 1,
    /* The level at which a new cluster begins. Every release that speaks this peer protocol can run it. */
    LEVEL_OF_GENESIS = 2,

    /* Session ids depend on the cluster's id. */
    LEVEL_CLUSTER_SESSIONS = 2,
    /* Replicas compare their states. */
    LEVEL_STATE_CHECKS = 2,

    /* Keys can be rows of the application's tables (maps.h). */
    LEVEL_TABLES = 3,
    /* Retention also ends in a group that flushes nothing. */
    LEVEL_IDLE_TRIM = 3,
    /* The log can have the change of a large value instead of the value (log_change.h). */
    LEVEL_LOG_CHANGES = 3,

    /* Group 0 can have a list of nodes (cluster_nodes.h), and the voters of groups can change. */
    LEVEL_NODES = 4,

    LEVEL_RELEASE_0_3 = 5,
    /* Values can be sets, sorted sets and lists. */
    LEVEL_VALUE_TYPES = 5,
    /* A mapping can have counters, or append events. The mapping itself names the level that it needs. */
    LEVEL_ADDITIONS = 5,
    /* A mapping can have collections. The mapping itself names the level that it needs. */
    LEVEL_COLLECTIONS = 5,
    /* A batch sets aside rows that other programs have locked. */
    LEVEL_SET_ASIDE = 5,
    /* Creating a row never overwrites one that the application has inserted. */
    LEVEL_EXCLUSIVE_INSERTS = 5,
    /* After a database restore, deletes are repeated in their order (state_order.h). */
    LEVEL_DELETE_ORDER = 5,
    /* A group records where a rewind has forked the history of its batches. */
    LEVEL_TIMELINES = 5,
    /* One REWIND entry handles a database that returns with only some of the undone batches. */
    LEVEL_PARTIAL_RETURNS = 5,
    /* One field of a key can be dropped from the quarantine. */
    LEVEL_FIELD_DROPS = 5,
    /* The list of nodes can have a placement and zones (placement.h). */
    LEVEL_SCALING = 5,
    /* A group can give half of its slots to a new group. */
    LEVEL_SPLITS = 5,
    /* A group that has lost its majority can begin again from a survivor, or empty (recovery.h). */
    LEVEL_RECOVERY = 5,

    LEVEL_RELEASE_0_4 = 6,
    /* The cluster remembers which PostgreSQL servers it has left (servers.h). */
    LEVEL_SERVERS = 6,
    /* A loss has causes (loss.h). A rewind counts no rows that the database surely has, and counts those
     * whose fate in a returned database is not known. */
    LEVEL_LOSS_CAUSES = 6,
    /* When a database of an earlier timeline returns, the additions that it has count as stored again. */
    LEVEL_ADDITIONS_FOLLOW_FORKS = 6,
    /* A list without a placement can carry a recovery (cluster_nodes.h). No level can rise without a leader,
     * so `wbclient recover` asks only that each remaining node can run this level. */
    LEVEL_UNPLACED_RECOVERY = 6,
    /* The schema records which nodes run with --adopt. */
    LEVEL_TAKEOVER_GUARD = 6,
    /* Each batch records in the fence row how far the flush has come (progress.h). */
    LEVEL_FLUSH_PROGRESS = 6,
    /* A write that creates a key without a mapping says so. A later mapping then inserts the key's row, and
     * never replaces one. */
    LEVEL_CREATED_KEYS = 6,
    /* The list of nodes can say that the first split waits for clients that it would break. */
    LEVEL_GUARDED_SPLIT = 6,
    /* A mapped key that is deleted and written again before a flush has its row deleted, and then
     * inserted. */
    LEVEL_REMAKES = 6,
    /* A write to a row that a delete may cascade to comes after that delete (row_order.h). */
    LEVEL_CASCADE_WAITS = 6,
    /* A node without a vote votes in the groups in which it has caught up. It only must be able to run this
     * level. */
    LEVEL_GROUP_VOTES = 6,
    /* All nodes read the record of changes by others, so triggers need not notify (change_watch.h). */
    LEVEL_CHANGE_RECORD = 6,
    /* A mapping can have merges, discards, and members with fields. The mapping itself names the level.
     * WB.ADD can write any mapped row. */
    LEVEL_MERGES = 6,
    /* A sum can have more than 18 decimals, or any size in a floating-point column (sums.h). */
    LEVEL_WIDE_SUMS = 6,
    /* A row remembers when a command has made it, and whether one may bring it back (state_rows.h). */
    LEVEL_ROW_BIRTHS = 6,
    /* A log entry, and so a value or a transaction, can have more than 1 MiB (limits.h). */
    LEVEL_LARGE_WRITES = 6,
    /* A hash, a set, a sorted set or a list above 1 MiB is stored in buckets (large_value.h). */
    LEVEL_LARGE_VALUES = 6,

    LEVEL_RELEASE_0_5 = 7,
    /* A write that is given up leaves a record (state_dropped.h). */
    LEVEL_DROP_RECORDS = 7,
    /* An addition to a missing row waits for that row. A discard gives up only what is at fault. */
    LEVEL_NARROW_DISCARDS = 7,
    /* After a failover, writes to ids that a sequence may give out again are in doubt (state_doubt.h). */
    LEVEL_ID_DOUBTS = 7,
    /* Large values stay whole through cut batches and rewinds (state_large.h); heads have new field names. */
    LEVEL_WHOLE_VALUES = 7,
    /* A rewind repeats the delete of a row that was first flushed after the backup, also without cascades. */
    LEVEL_UNSEEN_LIVES = 7,
    /* Write.spans_slots: a transaction over several slots is set aside as a whole. */
    LEVEL_TIES_ACROSS_SLOTS = 7,
    /* Sums carry the texts of columns in `follows`. */
    LEVEL_FOLLOWS = 7,
    /* A delete is not repeated in a database that may have it from an aborted batch. */
    LEVEL_ABORTED_DELETES = 7,
    /* An insert keeps a NULL from HDEL or from the table, instead of using the DEFAULT (state_row.nulls). */
    LEVEL_INSERTED_NULLS = 7,
    /* A soft delete tells an expiry from DEL, even if the expiry was never flushed (PAST_EXPIRED). */
    LEVEL_SOFT_EXPIRIES = 7,

    LEVEL_RELEASE_0_6 = 8,
    /* Leaders ask each other to flush before a write that does not commute (flush_rounds.h). */
    LEVEL_FLUSH_ROUNDS = 8,
    /* A soft delete carries the writes before it (state_last_copy.h). */
    LEVEL_LAST_COPIES = 8,
    /* A row that is deleted, written again and persisted before one flush gets no expiry (NULLS_EXPIRY). */
    LEVEL_REMOVED_EXPIRIES = 8,
    /* An HDEL that shares a log entry with a write of a `once` column leaves that column its DEFAULT. */
    LEVEL_ONCE_NOT_CLEARED = 8,
    /* A reload leaves a dirty row its place in the order of the commands (PAST_COMMANDED). */
    LEVEL_COMMAND_VERSIONS = 8,
    /* The delete of a parent that was never inserted also ends children whose keys had rows before. */
    LEVEL_RETURNING_ORPHANS = 8,
    /* These children leave the quarantine with the batch of that delete, and not with their next retry. */
    LEVEL_ORPHANS_JOIN_BATCH = 8,
    /* An expired row whose expiry is unflushed gets the record of a delete when it is given up. */
    LEVEL_EXPIRY_RECORDS = 8,
    /* A delete in doubt gets a record, also if it only cancels an insert that the database lacks. */
    LEVEL_CANCELLED_DELETE_RECORDS = 8,
    /* Events that were set aside keep their order through a rewind or an aborted batch. */
    LEVEL_EVENT_ORDER = 8,
    /* A delete on which no other row depends does not wait for the locked rows of its slot. */
    LEVEL_UNTIED_DELETES = 8,
    /* A rewind repeats no mapped row that the database has: not from the merged oldest record, nor if a
     * lost batch had only its reload. */
    LEVEL_STORED_ROWS = 8,
    /* An SADD that is given up gets a record, also if the further fields of its member were not loaded. */
    LEVEL_MEMBER_RECORDS = 8,
    /* After a rewind into the merged oldest record, one that goes further back counts its rows again. */
    LEVEL_RECOUNTED_LOSSES = 8,
    /* A rewind counts a blind SET that may have replaced an expired row. */
    LEVEL_BLIND_EXPIRIES = 8,
    /* A rewind repeats an unconditional write as such, also if an earlier life of its key was conditional. */
    LEVEL_UNCONDITIONAL_LIVES = 8,
    /* A rewind does not insert a row that is dirty only because a load was merged into it. */
    LEVEL_RELOADS_STAY_UNSENT = 8,
    /* A cascading delete follows each earlier move of its group, also after a lock, an abort or a refusal. */
    LEVEL_CASCADES_AFTER_MOVES = 8,
    /* An insert takes no columns from a row that others have inserted and deleted (state_own_copy.h). */
    LEVEL_OWN_COPIES = 8,
    /* The log tells which copies lack the columns that their rows have kept (state_row.revived). */
    LEVEL_REVIVED_COPIES = 8,
    /* The insert of a row compares the bound of a later write with the DEFAULT (sums.inserted). */
    LEVEL_BOUNDS_MEET_DEFAULTS = 8,
    /* A new row gets and keeps its DEFAULTs, also after a delete of its key, and in a rewind. */
    LEVEL_DEFAULTS_AFTER_DELETES = 8,
    /* An increment that creates a row under an id of a sequence undeletes no row of another program. */
    LEVEL_NEW_BARE_ROWS = 8,
    /* A key that only increments have made is added to the row of a new mapping (state_pin.counted). */
    LEVEL_COUNTED_KEYS = 8,
    /* Writes for the first rows of a new primary are not in doubt, unless others are (state_doubt.h). */
    LEVEL_FRESH_IDS = 8,
    /* A write can carry an id of the client's choice, whose reply is kept (write_ids.h). */
    LEVEL_WRITE_IDS = 8,
    /* Nodes tell each other the addresses of their plain ports. They only must be able to run this level. */
    LEVEL_PLAIN_ADDRESSES = 8,
    /* A record of wb.dropped names its ids in doubt, says if its row has further unflushed writes, and has
     * all that an insert needs. */
    LEVEL_RECORD_EVIDENCE = 8,
    /* An operator can erase the records of a key from wb.dropped. */
    LEVEL_ERASURES = 8,
    /* A mapping can give its copies a maximum age (copy_ages.h). */
    LEVEL_MAX_AGES = 8,
};

/* These are functions, not constants, so that a test build can replace them at link time and add a level. */

/* The highest level that this build can run. */
uint32_t level_max(void);
/* The version to which the SQL schema is migrated before @level is in force. */
int level_schema_version(uint32_t level);

#endif
