/* The cache state of one group's replica: the table of keys, the writes that PostgreSQL does not have yet
 * (the queue and the batches in flight), and the flushed index. Pure and deterministic: the replicated part
 * changes only through the state_apply_* calls, in log order. Clean entries and remembered absences belong to
 * this replica alone.
 *
 * An entry is
 *   absent       the database has no such key (known on this replica only; never dirty)
 *   clean        the same as in PostgreSQL
 *   queued       its newest value waits in the queue
 *   batched      one of its values is in a batch in flight; a newer write queues the key at the same time
 *   quarantined  the database refuses its newest value, which stays in memory; batched during a retry
 *   set aside    it waits outside the queue, mostly because its row is locked (state_aside.h)
 * and, in addition to any of these except absent,
 *   retained     the batch that wrote it is remembered: if the database goes back to a time before that
 *                batch, the entry becomes dirty again
 * A deleted key that PostgreSQL may still have, or may have again, is an entry without a value (a tombstone):
 * queued, batched, quarantined, set aside or retained.
 *
 * Memory: values are immutable and have a reference count. To keep one beyond the call, take a reference. */
#ifndef WB_NODE_STATE_H
#define WB_NODE_STATE_H

#include "node/state/rows/row_lives.h"
#include "node/state/sessions.h"
#include "node/state/write_ids.h"
#include "node/state/state_entry.h"
#include "proto/base/buf.h"
#include "proto/base/hash_table.h"
#include "proto/base/list.h"
#include "proto/base/status.h"
#include "proto/level.h"
#include "proto/limits.h"
#include "proto/maps/maps.h"
#include "proto/loss.h"
#include "proto/cluster/cluster_nodes.h"
#include "proto/id_marks.h"
#include "proto/servers.h"
#include "proto/slot.h"

/* A batch in flight: rows that are on their way to PostgreSQL, in one database transaction. Its id is the log
 * index of its FlushBegin. */
struct state_batch {
    struct list link; /* in state.flush.batches */
    uint64_t id;
    uint64_t term;      /* of its FlushBegin; 0 below level 6 */
    struct list places; /* of state_pin.batched.link, in the queue's order */
    uint32_t rows;
    uint64_t bytes;                       /* keys and values, when the batch began */
    bool retry;                           /* its rows come from the quarantine */
    uint64_t first_dirty, dirty_stamp_ms; /* of its oldest row, when the batch began */
};

/* A flushed batch, remembered in case the database goes back to a time before it. */
struct retained_batch {
    struct list link; /* in state.retained.batches, by id */
    uint64_t id;
    uint64_t first_dirty; /* of its oldest row: every write with a lower index is in earlier batches */
    uint64_t dirty_stamp_ms;
    uint64_t stamp_ms;  /* log timestamp of its Flushed entry */
    struct list places; /* of state_pin.retained: the rows that no later batch wrote */
    uint64_t trimmed;   /* rows whose retention has ended: a rewind cannot write them again */
    /* From level 6 on: the bits of enum loss_cause for these rows; and, in a merged record, the last batch
     * that had any of them, or 0 if that may be `id`. */
    uint32_t trimmed_causes;
    uint64_t trimmed_until;
    /* The database went back to a time before this batch. The batch's retained rows are dirty again, or a
     * later batch has flushed them. */
    bool undone;
    bool ancestor; /* from level 5 on: the present database is known to descend from this batch */
};

/* Why a key is in quarantine. */
struct state_quarantine {
    struct list link; /* in state.quarantine.rows, the oldest first */
    struct state_entry *entry;
    uint64_t first_dirty; /* index of its oldest write that the database does not have */
    uint64_t dirty_stamp_ms;
    uint64_t refused_stamp_ms; /* of the last attempt */
    /* The version that was refused. Differs from the entry's version if the key was written since. 0: the key
     * was written during the attempt, or its mapping has changed. */
    uint64_t refused_version;
    /* Local to the leader; may be NULL. The address of the retry plan's pointer to this record. The state
     * updates that pointer when it replaces the record, and clears it when the key leaves the quarantine. */
    struct state_quarantine **holder;
    uint32_t attempts;
    bool retry_now;   /* local to the leader: an operator asked for a retry */
    bool postponed;   /* local: its last attempt has met a lock, and has not been refused */
    bool discardable; /* local: it will be given up if it is refused for long (rows/state_discard.c) */
    bool withheld;    /* it is never retried: see state_large.h */
    char sqlstate[6];
    char message[]; /* NUL-terminated */
};
enum { STATE_FAULT_MESSAGE_MAX = 400 }; /* bytes; longer ones are cut */

/* Flush settings of a group that operators have changed. */
struct state_control {
    bool paused;
    bool has_rows_per_second, has_batch_rows, has_batch_bytes, has_age_ms;
    uint32_t rows_per_second; /* 0: no limit */
    uint32_t batch_rows;
    uint64_t batch_bytes;
    uint32_t age_ms;
};

/* Tables are numbered by map.index. The table wb.entry, which has all unmapped keys, comes last. */
enum { STATE_TABLE_ENTRY = MAPS_MAX, STATE_TABLES };

/* Whom the state tells that it no longer has the entry of an unmapped key, whose row may exist. */
struct state_drops {
    void (*dropped)(void *data, struct bytes key); /* may be NULL; must not use the state */
    void *data;
};

/* The slots of a group that has split, or is an offshoot. All zero for any other group. See state_split.h. */
struct state_slots {
    uint32_t group;
    uint32_t groups;         /* the number of groups after the last split that this group took part in */
    uint64_t index;          /* of that Split */
    struct slot_range range; /* follows from `group` and `groups` */
};

/* The dirty keys on their way to the database. */
struct state_flush {
    uint64_t last_batch;      /* the newest batch known to be in the database; 0 at first */
    uint64_t newest_batch;    /* the newest batch ever begun */
    uint64_t steady_from;     /* local: the index at which a row last left its batch without being written */
    uint64_t reordered_index; /* from level 7 on: when state_large_order_queue last moved a row */
    /* A ring of the pins that were queued last, for prefetching; NULL: none, or freed since. */
    struct state_pin *recent[STATE_AHEAD];
    uint32_t recent_at;
    struct list queue;   /* of state_pin.queued.link, by first_dirty */
    struct list batches; /* of state_batch, in flight, oldest first */
    uint32_t batch_count;
    uint64_t queued, batched; /* entries */
    uint64_t tied;            /* queued entries that must be flushed together with other keys */
    uint64_t dirty_bytes;     /* keys and values of dirty entries, each counted once, and their additions */
    uint64_t table_bytes[STATE_TABLES]; /* local: the part of dirty_bytes that each table has */
    struct table_places {
        uint64_t n;        /* places of the table's keys in the queue and in batches */
        uint64_t since_ms; /* the lowest log timestamp of a place since `n` was last 0 */
    } tables[STATE_TABLES];
    uint64_t database_clock_us; /* the database's clock in the Flushed entry that is being applied */
};

/* The keys whose rows the database refuses. */
struct state_refused {
    struct list rows; /* of state_quarantine, the oldest first */
    uint64_t n;
    uint32_t of_table[STATE_TABLES];
    uint64_t withheld;   /* those with state_quarantine.withheld */
    uint64_t to_discard; /* local: those with state_quarantine.discardable */
    uint64_t changes;    /* local: changes whenever the quarantine may have changed */
};

/* The keys that are set aside: see state_aside.h. */
struct state_set_aside {
    struct list all;     /* of state_aside.link, by first_dirty */
    struct list waiting; /* of state_aside.waiting, in the order in which they began to wait */
    uint64_t n, n_waiting;
    uint32_t waiting_rows[STATE_TABLES]; /* waiting entries of each table */
};

/* What was flushed, and is kept in case the database goes back in time. */
struct state_retention {
    bool has_limits; /* the log has set the next two */
    uint64_t max_ms, max_bytes;
    struct list batches; /* of retained_batch, by id */
    uint32_t n_batches;
    /* Where in `batches` trimming continues: earlier records have no keys left. NULL: at the first. */
    struct retained_batch *trimming;
    uint64_t n;            /* entries */
    uint64_t bytes;        /* their keys and values, plus STATE_RETAINED_BYTES each; and stored additions */
    struct list additions; /* of state_addition.stored, by stored_in: see state_additions.h */
    uint64_t n_additions;
    uint64_t cut_stamp_ms; /* local: the stamp of the last record that was trimmed, by age or for memory */
};

/* How the database has gone back in time. */
struct state_rewinds {
    uint64_t n;
    uint64_t stamp_ms; /* from level 5 on: log timestamp of the last rewind */
    /* How far the flush had come before it. The group is recovering until the flushed index is here again. */
    uint64_t recover_index;
    struct list rewrites, redeletes; /* of row_extra.undone, in no order: see state_order.h */
};

struct state_loss {
    /* An upper bound of the rows that rewinds could not write again. An acknowledgement lowers it. */
    uint64_t rows;
    uint64_t stamp_ms;
    uint32_t causes; /* from level 6 on: bits of enum loss_cause */
    struct {
        uint8_t key[LIMIT_KEY_BYTES];
        uint32_t key_len;
        uint64_t index;          /* local: of its log entry */
        uint64_t repaired_index; /* of the last write to a withheld key */
    } incomplete;                /* with LOSS_INCOMPLETE: the last value that lacked members */
};

/* Local: the counts of the keys in state.table, and other ways to them. */
struct state_keys {
    uint64_t entries;              /* present keys and tombstones, not absences */
    uint64_t present;              /* entries that have a value */
    uint64_t unlisted;             /* present entries whose mapping leaves them out of listings */
    uint64_t absences;             /* at most STATE_ABSENCES_MAX */
    struct list absent;            /* of absences' link, oldest first */
    struct state_entry **expiring; /* a binary heap with the earliest first */
    uint32_t expiring_n, expiring_cap;
    /* state_listed_keys and expiring_n, for each key_database */
    uint64_t listed_in[KEY_DATABASES], expiring_in[KEY_DATABASES];
};

/* Local. */
struct state_memory {
    /* Estimate of all memory in use: entries, values, pins, buckets, batches, the heap of expiries,
     * the eviction policy. Without the sessions, which count their own, and without the room in entry_pools,
     * which state_entries_compact bounds, and in `rows` and `small_additions`, which the node adds. */
    uint64_t bytes;
    uint64_t clean_bytes; /* part of `bytes`: what state_evict could free by evicting clean entries */
    struct evict *evict;
    struct pool *pins, *rows, *row_extras, *small_additions;
    struct pool *entry_pools[STATE_ENTRY_SIZES]; /* by size in units of POOL_ALIGN; NULL: none yet */
};

struct state {
    /* the log */
    uint64_t applied_index; /* of the last command applied */
    uint64_t stamp_ms;      /* the log timestamp of that command; never decreases */
    uint32_t level;         /* see level.h */
    bool level_held;        /* an operator keeps the level from rising */
    uint64_t log_hash;      /* of all commands since LEVEL_STATE_CHECKS came into force */
    struct sessions sessions;
    struct write_ids write_ids;
    struct snapshot_writer *writer; /* local: of the snapshot that is being taken; NULL: none */
    /* the group in its cluster */
    bool born;     /* the Genesis entry has applied */
    bool claimed;  /* the Claimed entry has applied: the database has this cluster's fence rows */
    bool unproven; /* the group was recovered, and waits for a second Claimed: see state_recovery.h */
    uint8_t cluster_id[CLUSTER_ID_BYTES];
    uint32_t group_count; /* at the cluster's birth */
    uint64_t version_base;
    struct cluster_nodes *members; /* the list of nodes: only in group 0, and NULL until it first changes */
    struct state_slots slots;
    /* the keys */
    struct state_table *table;
    struct state_keys keys;
    struct state_memory memory;
    struct state_drops drops; /* local */
    bool has_foreign; /* local: clean copies of the offshoot's keys may be left; see state_drop_outdated */
    unsigned doubt_epoch : DOUBT_EPOCH_BITS; /* local: changes when a new leader doubts all copies */
    /* the way to the database */
    struct state_control control;
    struct state_flush flush;
    struct state_refused quarantine;
    struct state_set_aside aside;
    struct {
        uint64_t orphans, duplicates;
    } discarded;           /* from level 6 on: the rows that the `discards` of mappings have given up */
    uint64_t records_made; /* local: by state_give_up */
    /* the database's past */
    struct state_retention retained;
    struct state_rewinds rewinds;
    struct state_loss lost;
    struct timeline timeline; /* from level 5 on */
    struct servers servers;   /* from level 6 on */
    struct id_marks id_marks; /* from level 7 on */
    /* mapped tables: see state_rows.h */
    struct maps *maps;
    unsigned maps_epoch : MAPS_EPOCH_BITS; /* local: changes when clean copies become outdated */
    struct list reloads;                   /* local: of state_row.reload; rows that a leader should load */
    struct hash_table collections;         /* local: private to state_collections.c, like the next */
    struct list sibling_rows;
};

/* The version of the write at position @ordinal in the log entry @index. Versions are unique and rise with
 * the log. */
static inline uint64_t state_version(const struct state *s, uint64_t index, uint32_t ordinal)
{
    return s->version_base + (index << 16 | ordinal);
}

static inline uint64_t state_index_of_version(const struct state *s, uint64_t version)
{
    return (version - s->version_base) >> 16;
}

/* The log index of the last write of @e, which is dirty. */
static inline uint64_t state_entry_written(const struct state *s, const struct state_entry *e)
{
    return state_index_of_version(s, e->version);
}

/* How many groups this one knows to exist. 0 before Genesis. */
static inline uint32_t state_groups_known(const struct state *s)
{
    return s->slots.groups != 0 ? s->slots.groups : s->group_count;
}

/* The overhead of a retained entry, as retained.bytes counts it. It is a fixed number and not a sizeof,
 * because all replicas must agree on it. */
enum { STATE_RETAINED_BYTES = 256 };
/* At most this many flushed batches are remembered. Beyond that, the two oldest records are merged. */
enum { STATE_FLUSHED_MAX = 4096 };
/* That number. The simulator replaces this function at link time. */
uint32_t state_flushed_max(void);

/* At most this many absences are remembered. Beyond that, the oldest is forgotten. */
enum { STATE_ABSENCES_MAX = 65536 };

void state_init(struct state *s, uint64_t hash_seed);
void state_deinit(struct state *s);

/* Prefetch the entries of @keys (at most STATE_FETCH_MAX), which are needed soon, so that their cache misses
 * overlap. Changes nothing. */
enum { STATE_FETCH_MAX = 32 };
void state_fetch(const struct state *s, const struct bytes *keys, uint32_t n);
/* Find the entry of @key, including tombstones and absences. NULL: nothing is known about the key in
 * memory. */
struct state_entry *state_find(const struct state *s, struct bytes key);
/* Memory that a clean key without expiry takes, with or without a value, as state.memory.bytes counts it. */
uint64_t state_memory_of_key(size_t key_len, bool has_value, size_t value_len);

/* ---- Applying the log. @index and @stamp_ms are those of the log entry. ---- */

/* Call this first for each log entry, whatever its command is. state.stamp_ms never decreases. Any key
 * entry may move. */
void state_apply_begin(struct state *s, uint64_t index, uint64_t stamp_ms);
/* Add the encoded log entry to log_hash. */
void state_apply_hash(struct state *s, struct bytes entry);
/* Raise the feature level, unless an operator holds it (level_held). The caller must not apply further
 * entries at a level that this build cannot run. */
void state_apply_level(struct state *s, uint32_t level);
void state_apply_level_hold(struct state *s, bool held);
/* Replace the list of nodes. False, and nothing changes, unless the list @encoded has the next version. */
bool state_apply_nodes(struct state *s, struct bytes encoded);
/* The id of the @ordinal'th session that the log entry opens; see sessions.h. */
uint64_t state_session_id(const struct state *s, uint32_t ordinal);
/* The index of the log entry that opened the session @id, if this cluster opened it. */
uint64_t state_session_index(const struct state *s, uint64_t id);
/* Return false, and change nothing, for a second Genesis or Claimed. */
bool state_apply_genesis(
    struct state *s, const uint8_t cluster_id[CLUSTER_ID_BYTES], uint32_t group_count, uint64_t version_base);
bool state_apply_claimed(struct state *s);
/* Apply the @ordinal'th write of the log entry. @value NULL deletes; otherwise its reference passes to the
 * state. Returns the version of the write. */
uint64_t state_apply_write(struct state *s, uint32_t ordinal, struct bytes key, uint8_t type,
    struct value *value, uint64_t expires_at_ms);
/* Mark @key, just written, as part of a transaction with several keys: all of them must reach the database in
 * one batch. */
void state_apply_tie(struct state *s, struct bytes key);
/* Call this after state_apply_tie if the keys are of several slots. */
void state_apply_span(struct state *s, struct bytes key);
/* Move the first rows of the queue into a new batch with id applied_index: at most @rows_max, at most
 * @bytes_max of keys and values (but at least one row), stopping before a key that is still in a batch. NULL:
 * there is no such row.
 *
 * While the queue has tied keys, a batch begins only when no other is in flight, and ends at a transaction
 * boundary: the last one within the limits, or else the first one beyond them. Without a boundary within
 * STATE_WHOLE_ROWS_MAX and STATE_WHOLE_BYTES_MAX, a transaction is split: a larger batch would stall the
 * event loop, because it is applied and sent in one turn. LEVEL_LARGE_WRITES doubles both numbers: the
 * largest transaction must fit together with the rows that lie between its keys in the queue. */
enum { STATE_WHOLE_ROWS_MAX = 65536, STATE_WHOLE_BYTES_MAX = 32 << 20 };
struct state_batch *state_apply_flush_begin(struct state *s, uint32_t rows_max, uint64_t bytes_max);
/* Like state_apply_flush_begin, but the batch may split transactions. The leader uses this to find the bad
 * row when the database refuses a batch as a whole. */
struct state_batch *state_apply_flush_begin_cut(struct state *s, uint32_t rows_max, uint64_t bytes_max);
/* Might one of the two reorder the queue? Then no snapshot may be under way. */
bool state_flush_begin_reorders(const struct state *s, uint32_t rows_max, uint64_t bytes_max, bool cut);
/* Begin a batch of retries, with those of @keys that are in quarantine and not in a batch. NULL: there is no
 * such key. */
struct state_batch *state_apply_flush_retry(struct state *s, const struct bytes *keys, uint32_t n);
/* Record that @batch is in the database, and set last_batch to it. Its keys leave the quarantine, are
 * retained, and become clean unless they were written again. Then forget what exceeds the retention limits.
 * Returns false, and changes nothing, unless @batch is the oldest in flight and @predecessor is
 * last_batch.
 * @exact has a bit for each mapped row that the database stored exactly as it was sent (see log.proto). The
 * leader will load the other rows. Until then their copies are not used, unless the key was written since. */
bool state_apply_flushed(struct state *s, uint64_t batch, uint64_t predecessor, struct bytes exact);
/* Return the rows of @from_batch and of all later batches to the queue's head, in order and with their old
 * first_dirty. A key that is also queued keeps one place, the older one. False: no batch in flight has an id
 * >= @from_batch. */
bool state_apply_flush_abort(struct state *s, uint64_t from_batch);
/* Move @key, whose row in @batch (in flight) the database refuses, from the batch and the queue to the
 * quarantine, with its newest value. False: the key is not in that batch. @message is cut at
 * STATE_FAULT_MESSAGE_MAX. */
bool state_apply_quarantine(
    struct state *s, uint64_t batch, struct bytes key, const char *sqlstate, const char *message);
/* Walk over what keeps the value of @key out of the database: the quarantine of the key itself, and that of
 * its inner keys. If @key is not in memory, all inner keys of its slot count. Begin with @after NULL; NULL is
 * the end. */
const struct state_quarantine *state_next_refusal(
    const struct state *s, struct bytes key, const struct state_quarantine *after);
/* Give up the quarantined value of @key, and forget the key. False: the key is not in quarantine, is being
 * retried, or its newest version is not @version. */
bool state_apply_quarantine_drop(struct state *s, struct bytes key, uint64_t version);
/* Like state_apply_quarantine_drop, but only if the row is discardable; count the row. From level 7 on, a row
 * that exists loses only the fields that are at fault. */
bool state_apply_discard(struct state *s, struct bytes key, uint64_t version);
/* Like state_apply_quarantine_drop, but discard only the change of the field @name. The key stays in
 * quarantine, gets a new version, and is due for a retry. Also returns false unless the key is a mapped row
 * in which that field was changed. */
bool state_apply_quarantine_drop_field(
    struct state *s, struct bytes key, uint64_t version, struct bytes name);
/* The database's last batch is @last_batch, not state.flush.last_batch: it went back in time. Make dirty
 * again what later batches wrote, and abort the batches in flight. Returns false, and changes nothing, if
 * @last_batch is state.flush.last_batch, or newer than any batch ever begun. */
bool state_apply_rewind(struct state *s, uint64_t last_batch);
/* If that rewind would go beyond the retention: the oldest index whose writes it may lose. Else 0. */
uint64_t state_rewind_loses_from(const struct state *s, uint64_t last_batch);
void state_apply_control(struct state *s, const struct state_control *control);
/* An operator has acknowledged that @rows were lost. */
void state_apply_loss_acknowledged(struct state *s, uint64_t rows);
/* Merge the @encoded list into state.servers. */
void state_apply_servers(struct state *s, struct bytes encoded);
void state_apply_retention(struct state *s, uint64_t retention_ms, uint64_t retention_bytes);
/* The leader has reached the database, whose last batch is @last_batch. End the retention of at most
 * @rows_max keys that are too old. Ignored unless @last_batch is state.flush.last_batch. */
void state_apply_trim(struct state *s, uint64_t last_batch, uint32_t rows_max);
/* Forget the copy of @key, even a retained one. Returns false, and changes nothing, if the key is dirty or
 * its version is not @version. An absence has version 0; a tombstone has the version of its delete. */
bool state_apply_forget(struct state *s, struct bytes key, uint64_t version);

/* ---- This replica's own clean copies ---- */

/* Remember a row that was loaded from PostgreSQL; the reference to @value passes to the state. Ignored if the
 * key already has an entry other than an absence. */
void state_put_clean(struct state *s, struct bytes key, uint8_t type, struct value *value, uint64_t version,
    uint64_t expires_at_ms);
/* Remember that PostgreSQL has no row for @key. Ignored if the key has an entry. */
void state_put_absent(struct state *s, struct bytes key);
/* Likewise, for a row whose value is NULL. */
void state_put_null_row(struct state *s, struct bytes key, uint64_t expires_at_ms);
/* Forget @e, a clean entry or an absence. @e must not be retained. */
void state_forget(struct state *s, struct state_entry *e);
/* Evict clean entries, in the order of evict.h, then absences, until @bytes of memory are free or nothing is
 * left to evict. Returns the number of evicted entries. Any other entry may move. */
uint64_t state_evict(struct state *s, uint64_t bytes);
/* Tell the eviction policy that @e was read. Writes need no call: state_apply_write counts them. */
void state_touch(struct state_entry *e);

/* ---- Queries ---- */

/* The flushed index: every write up to this log index is in PostgreSQL, or was replaced there by a newer one,
 * or its key is in quarantine. */
uint64_t state_flushed_index(const struct state *s);
/* Like state_flushed_index, but keys that are set aside do not hold this index back. */
uint64_t state_passed_index(const struct state *s);
/* The number of dirty keys that are not in quarantine. A key that is both queued and in a batch counts
 * twice. */
static inline uint64_t state_unflushed_entries(const struct state *s)
{
    return s->flush.queued + s->flush.batched + s->aside.n_waiting;
}
/* Does PostgreSQL have all writes but those in quarantine, and is no batch in flight? */
bool state_is_flushed(const struct state *s);
/* Number of quarantined keys that are being retried. Looks at up to FLUSH_IN_FLIGHT_MAX batches. */
uint64_t state_retried(const struct state *s);
/* What the flushed index will be when every batch in flight is in PostgreSQL. */
uint64_t state_flushed_index_after_batches(const struct state *s);
/* Does the database still lack rows after it went back in time? */
bool state_recovering(const struct state *s);
/* The newest batch that was ever flushed, also if a rewind has undone it; 0: none. */
uint64_t state_newest_flushed(const struct state *s);
/* Is any retained key too old at @stamp_ms? */
bool state_trim_due(const struct state *s, uint64_t stamp_ms);
/* The log timestamp of the oldest write that is not flushed; 0: there is none. */
uint64_t state_oldest_dirty_stamp_ms(const struct state *s);
/* Find the batch @id in flight, or NULL. */
struct state_batch *state_batch_find(const struct state *s, uint64_t id);

/* How many keys in memory state_scan visits. */
static inline uint64_t state_listed_keys(const struct state *s)
{
    return s->keys.present - s->keys.unlisted;
}
/* The entry that expires first, whether that time has passed or not; NULL: none expires. */
struct state_entry *state_next_expiring(const struct state *s);
/* Visit present keys, but no unlisted ones, from @cursor on (0: from the start). Examines about @steps
 * entries (an empty bucket counts as one), so that the cost of a call is bounded. Returns the cursor for the
 * next call, 0 when all were visited. An entry that exists from the first call to the last is visited exactly
 * once, even if the table is resized in between. @visit must not change the state. A cursor is valid for this
 * state and hash seed only; any other number is harmless. */
uint64_t state_scan(const struct state *s, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data);
/* The same without the databases (key_database) whose bits are set in @skipped, which cost no steps. */
uint64_t state_scan_databases(const struct state *s, uint32_t skipped, uint64_t cursor, uint32_t steps,
    void (*visit)(void *data, const struct state_entry *e), void *data);

/* ---- Snapshots ---- */

/* Append the replicated part, framed with format and checksum, to @out. Equal states give equal bytes. */
void state_snapshot(const struct state *s, struct buf *out);
/* The feature level that the header of @snapshot names; 0: it names none. */
uint32_t state_snapshot_level(struct bytes snapshot);
/* Do length, checksum and level in the header of @snapshot fit its message? Reads all of it; any thread. */
bool state_snapshot_is_intact(struct bytes snapshot);
/* Replace the whole state, clean entries and absences included. CORRUPT; or HALTED, if this version cannot
 * read the snapshot's format. On failure nothing has changed. */
enum status state_restore(struct state *s, struct bytes snapshot);
/* Hash the replicated part: replicas at the same index have the same hash. Walks all dirty and retained keys,
 * and the sessions. */
uint64_t state_hash(const struct state *s);
/* Is the replicated part so small that state_hash neither stalls the event loop nor needs much memory? */
bool state_hash_is_cheap(const struct state *s);
/* What replicas compare: state_hash, or, if that would stall the event loop, a hash of the applied commands
 * and of the sizes of all lists. */
uint64_t state_digest(const struct state *s);

#endif
